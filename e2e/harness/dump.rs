//! Everything that helps to find out why a case failed.

use std::fmt::{Debug, Write as _};

use drainplan_model::api::DrainPlan;
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::ListParams;
use kube::{Api, Resource, ResourceExt as _};
use serde::de::DeserializeOwned;

use super::{CaseEnv, cordoned, describe_pods, drainplan_keys};

/// Number of lines of the controller's log to show.
const LOG_LINES: usize = 60;

/// Returns the plans, nodes, pods, budgets and events of the case, the end of the controller's log, and the evictions
/// and node writes in the audit log.
pub async fn dump(env: &CaseEnv) -> String {
    let mut out = String::new();
    let mut say = |line: &str| {
        let _ = writeln!(out, "{line}");
    };
    let ours = |name: &str| name.starts_with(&env.name);
    say("---- plans");
    for mut plan in items::<DrainPlan>(Api::all(env.client())).await {
        if !ours(&plan.name_any()) {
            continue;
        }
        plan.metadata.managed_fields = None;
        say(&serde_saphyr::to_string(&plan).unwrap_or_else(|error| format!("{}: {error}", plan.name_any())));
    }
    say("---- nodes");
    for node in items::<Node>(Api::all(env.client())).await.iter().filter(|node| ours(&node.name_any())) {
        say(&format!("{} cordoned {} {:?}", node.name_any(), cordoned(node), drainplan_keys(node)));
    }
    say("---- pods");
    say(&describe_pods(&items::<Pod>(env.namespace.pods()).await).replace("; ", "\n"));
    say("---- budgets");
    for budget in items::<PodDisruptionBudget>(env.namespace.budgets()).await {
        say(&serde_json::to_string(&budget).unwrap_or_default());
    }
    say("---- events");
    let events =
        ["get", "events", "--all-namespaces", "--sort-by=.metadata.creationTimestamp", "--no-headers"];
    let events = env.installation.testbed.kubectl(&events).await.unwrap_or_else(|error| format!("{error:#}"));
    events.lines().filter(|line| line.contains(&env.name)).for_each(&mut say);
    say(if env.installation.controller.runs() { "---- the controller runs" } else { "---- no controller" });
    say(&env.installation.controller.log_tail(LOG_LINES));
    say("---- the audit log's evictions in the namespace, and writes to the nodes");
    let requests = env.audit().requests(|request| {
        (request.subresource == "eviction" && request.namespace == env.name)
            || (request.resource == "nodes" && ours(&request.name) && request.verb != "get")
    });
    match requests {
        Ok(requests) => requests.iter().for_each(|request| say(&request.line())),
        Err(error) => say(&format!("{error:#}")),
    }
    say("----");
    out
}

async fn items<K>(api: Api<K>) -> Vec<K>
where
    K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned,
{
    match api.list(&ListParams::default()).await {
        Ok(list) => list.items,
        Err(error) => {
            eprintln!("cannot list {}: {error}", K::plural(&()));
            Vec::new()
        }
    }
}
