//! The plan that does what the flags say.

use drainplan_model::api::{
    AfterDrain, DrainPlan, DrainPlanSpec, IntOrPercent, Loss, Nodes, OnNodeTimeout, Pace, PlanDuration,
    PodAction, PodPolicy, PodRule, Then, Timeouts, WhenBlocked,
};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{ObjectMeta, Time};

use crate::cli::args::drain::Drain;
use crate::controller::command::new_uid;

/// Ten years: a duration has no word for ever.
const FOREVER: &str = "87600h";

/// Returns the plan of a command. Its nodes are still missing.
pub fn of(arguments: &Drain) -> DrainPlan {
    let all = || IntOrPercent::Percent("100%".to_owned());
    let forever = FOREVER.parse::<PlanDuration>().ok();
    let uncordon = arguments.uncordon;
    let spec = DrainPlanSpec {
        checks: Vec::new(),
        jobs: None,
        nodes: Nodes { are_found_by_labels: arguments.selector().is_some(), ..Nodes::default() },
        suspend: false,
        preflight_only: false,
        repeat: None,
        pace: Some(Pace {
            max_concurrent_nodes: Some(arguments.concurrency.clone().unwrap_or_else(all)),
            max_unhealthy_nodes: Some(all()),
            await_replacements: Some(false),
            await_capacity: Some(false),
            ..Pace::default()
        }),
        windows: Vec::new(),
        exclusions: Vec::new(),
        on_window_end: None,
        timeouts: Some(Timeouts { node: arguments.timeout.0.clone().or(forever), ..Timeouts::default() }),
        on_node_timeout: Some(if uncordon { OnNodeTimeout::Uncordon } else { OnNodeTimeout::KeepCordoned }),
        max_failed_nodes: None,
        pods: Some(policy(arguments)),
        after_drain: Some(AfterDrain {
            await_volumes_detached: Some(false),
            then: Some(if uncordon { Then::Uncordon } else { Then::KeepCordoned }),
            ..AfterDrain::default()
        }),
    };
    let metadata = ObjectMeta {
        name: Some(format!("{}@{}", user(), host())),
        uid: Some(new_uid()),
        generation: Some(1),
        creation_timestamp: Some(Time(Timestamp::now())),
        ..ObjectMeta::default()
    };
    DrainPlan { metadata, spec, status: None }
}

/// `kubectl drain` knows no annotations and labels that protect pods.
fn policy(arguments: &Drain) -> PodPolicy {
    let mut allow = vec![Loss::Protected];
    if arguments.force {
        allow.push(Loss::Unmanaged);
    }
    if arguments.delete_emptydir_data {
        allow.extend([Loss::EmptyDir, Loss::NodeData]);
    }
    let selected = arguments.pod_selector.as_ref().map(|labels| labels.0.clone());
    let others = selected.is_some().then(|| PodRule { action: Some(PodAction::Skip), ..PodRule::default() });
    let evict =
        PodRule { pod_selector: selected, allow, action: Some(PodAction::Evict), ..PodRule::default() };
    PodPolicy {
        grace_period_seconds: Some(arguments.grace_period).filter(|seconds| *seconds >= 0),
        when_blocked: Some(WhenBlocked::EvictOthers),
        rules: std::iter::once(evict).chain(others).collect(),
        is_command: true,
        deletes_pods: arguments.disable_eviction,
        skip_terminating_after: u32::try_from(arguments.skip_wait_for_delete_timeout)
            .ok()
            .filter(|seconds| *seconds > 0),
        ..PodPolicy::default()
    }
}

/// Returns who runs the command, as other plans and commands name it. A claim separates its parts by slashes.
fn user() -> String {
    let name = ["USER", "LOGNAME", "USERNAME"].into_iter().find_map(|name| std::env::var(name).ok());
    name.filter(|name| !name.is_empty()).unwrap_or_else(|| "somebody".to_owned()).replace('/', "-")
}

fn host() -> String {
    let name = hostname::get().ok().map(|name| name.to_string_lossy().trim().replace('/', "-"));
    name.filter(|name| !name.is_empty()).unwrap_or_else(|| "localhost".to_owned())
}
