//! `kubectl drainplan create`.

use drainplan_model::api::{DrainPlan, WaitFor};
use k8s_openapi::api::core::v1::Node;
use kube::api::ListParams;
use kube::{Api, ResourceExt as _};

use crate::cli::args::Global;
use crate::cli::args::drain::DryRun;
use crate::cli::args::plan_flags::Create;
use crate::cli::read::live::Live;
use crate::cli::read::node_names;
use crate::cli::steps::new_plan::{manifest, selected, send};
use crate::cli::terminal::output::{Outcome, say, warn};

pub async fn run(global: &Global, arguments: &Create) -> anyhow::Result<Outcome> {
    let spec = arguments.spec.to_spec(None)?;
    // The manifest comes first, so that wrong flags are reported even without a cluster.
    let mut plan = manifest(&arguments.name, &spec)?;
    let live = match arguments.dry_run {
        DryRun::Client => None,
        DryRun::None | DryRun::Server => Some(Live::connect(global).await?),
    };
    if let Some(live) = &live {
        say(global.output, &live.context_line());
        if let Some(spec) = plan.get_mut("spec") {
            node_names::complete_in(live, spec).await?;
        }
        warn_of_typos(live, &serde_json::from_value(plan.clone())?).await;
    }
    let exists = format!(
        "`kubectl delete drainplan {}{}` removes it",
        arguments.name,
        global.connection.cluster_flags()
    );
    send(global, live.as_ref(), (&plan, arguments.dry_run), &exists).await
}

/// Warns of a selector or a name without a node. The plan waits for it, as it does for a reboot that nothing causes.
async fn warn_of_typos(live: &Live, plan: &DrainPlan) {
    let Ok(all) = Api::<Node>::all(live.reader()).list_metadata(&ListParams::default()).await else { return };
    let names = selected(plan, &all.items.iter().collect::<Vec<_>>()).unwrap_or_default();
    if names.is_empty() && !plan.spec.nodes.may_be_none() {
        warn(
            "no node has these labels, so the plan waits for one; kubectl get nodes --show-labels lists them",
        );
    }
    for name in names.iter().filter(|name| all.items.iter().all(|node| node.name_any() != **name)).take(3) {
        warn(&format!(
            "there is no node {name}, so the plan does not start; kubectl get nodes lists the nodes"
        ));
    }
    let spec = &plan.spec;
    let leaves_reboot_to_others = spec.wait_for() == WaitFor::Reboot
        && !spec.always_reboots()
        && !spec.reboots_if_required()
        && spec.jobs.is_none();
    if leaves_reboot_to_others {
        warn(
            "this plan only waits for reboots, and the reboot component skips machines that need none. To reboot nodes now, write \
             kubectl drainplan reboot",
        );
    }
}
