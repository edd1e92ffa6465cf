//! Pods that wait until their replacement has started.

use drainplan_model::api::{Outlook, Reason, Remedy, compose};
use drainplan_model::cluster::{Cluster, Pod, Startup};

use super::case::Case;
use crate::budget::Cause;
use crate::explain::facts::moves::{Need, Owners};
use crate::explain::facts::unready;
use crate::explain::judgement::Explanation;
use crate::explain::messages;
use crate::memory::Permission;

/// The replacement starts first, because the budget of the pod can never allow its eviction, or because it is the only pod.
pub fn awaiting_surge(case: &Case<'_, '_>) -> Option<Explanation> {
    let (need, owners) = awaited(case)?;
    let cluster = case.snapshot.cluster;
    let is_moving = cluster.extra_pods_of(&owners.deployment.uid).next().is_some();
    let starting: Vec<&Pod> =
        owners.active_pods(cluster).map(AsRef::as_ref).filter(|pod| is_moving && !pod.ready).collect();
    let slow = starting.iter().copied().find(|pod| unready::is_slow_to_create(&case.snapshot, pod));
    let trouble = if is_moving { owners.trouble(cluster) } else { None };
    let starting = if let Some(trouble) = &trouble {
        format!(" But {trouble}.")
    } else if starting.is_empty() {
        String::new()
    } else {
        format!(" The new pod is not Ready yet: {}.", messages::list(&starting, |pod| messages::pod(pod)))
    };
    let (by, remedy) = if case.policy.surges() {
        ("spec.pods.surge", "nothing to change: the plan does this while it drains the node")
    } else {
        ("kubectl drainplan unblock", "nothing to change: wait for the replacement")
    };
    Some(Explanation {
        outlook: if slow.is_some() || trouble.is_some() { Outlook::MayClear } else { Outlook::WillClear },
        message: compose!(
            "{}. So a replacement starts first ({by}), and Deployment {} runs one pod more until that one is Ready{}. Then {}.{starting}",
            cause(case, need),
            owners.deployment.name,
            startup(cluster, owners),
            if need == Need::Removal { "its ReplicaSet deletes this pod" } else { "this pod can be evicted" },
        ),
        remedy: if let Some(trouble) = &trouble {
            let quota = Owners::full_quota(cluster, case.pod, case.snapshot.clock);
            let quota = quota.filter(|quota| quota.is_cause_in(trouble));
            let step = quota.as_ref().map_or("remove what keeps the new pod from starting", |it| &it.remedy);
            Remedy::other(format!("{step}; otherwise the move is undone, and this pod stays on its node"))
        } else {
            slow.map_or_else(|| Remedy::wait(remedy), unready::read_events)
        },
    })
}

/// The controller has no permission to hand the pod to its Deployment.
pub fn forbidden(case: &Case<'_, '_>) -> Option<Explanation> {
    let Permission::Denied { user, .. } = case.snapshot.memory.surge_permissions.of(&case.pod.namespace)?
    else {
        return None;
    };
    awaited(case)?;
    if !case.policy.surges() {
        return None;
    }
    let who = if user.is_empty() { "the user of the controller".to_owned() } else { format!("user {user}") };
    Some(Explanation {
        outlook: Outlook::NeverClears,
        message: format!(
            "The plan starts the replacement of this pod first (spec.pods.surge: {:?}), but {who} may not patch pods in \
             namespace {}.",
            case.policy.surge.unwrap_or_default(),
            case.pod.namespace
        )
        .into(),
        remedy: Remedy::other(
            "install the component manifests/components/surge (Helm: components.surge=true), or set \
                 spec.pods.surge: Never",
        )
        .or_edit_plan(),
    })
}

/// Whether the pod waits for its replacement, or would with the permission for a move.
pub fn is_moved(case: &Case<'_, '_>) -> bool {
    awaited(case).is_some()
}

/// Adds why the replacement cannot start first, where the plan would otherwise start it.
pub fn with_obstacle(case: &Case<'_, '_>, reason: Reason, found: Explanation) -> Explanation {
    match (&case.surge, reason) {
        (
            Some((_, Err(why))),
            Reason::MultipleBudgets | Reason::BudgetNeverAllows | Reason::BudgetSyncFailed,
        ) if case.policy.surges() => Explanation {
            message: compose!(
                "{} Its replacement cannot start first (spec.pods.surge): {why}.",
                found.message
            ),
            ..found
        },
        _ => found,
    }
}

/// Returns the need and the owners of a pod that cannot leave before a replacement has started.
fn awaited<'a>(case: &Case<'_, 'a>) -> Option<(Need, Owners<'a>)> {
    let (need, owners) = case.surge.as_ref()?;
    let owners = *owners.as_ref().ok()?;
    let (cluster, clock) = (case.snapshot.cluster, case.snapshot.clock);
    let is_available = |pod: &Pod| owners.is_available(pod, clock);
    let waits = match need {
        Need::Removal => !case.verdict.cause.evicts() || case.budget().is_some(),
        Need::OnlyPod => case.pod.moving.is_none() || !owners.has_all(cluster, is_available),
        Need::ExtraPod | Need::Speed => {
            let is_new = || owners.active_pods(cluster).any(|pod| pod.ready && !is_available(pod));
            case.budget().is_some() || (case.policy.surges() && is_new())
        }
    };
    (waits && !case.snapshot.memory.evictions.is_in_flight(&case.pod.uid)).then_some((*need, owners))
}

/// Says why the pod is not simply evicted.
pub fn cause(case: &Case<'_, '_>, need: Need) -> String {
    let pod = case.pod;
    let Some(budget) = case.snapshot.cluster.budgets_of(pod).next() else {
        return "This is the only pod of its Deployment, and no PDB selects it".to_owned();
    };
    if case.verdict.cause == Cause::SeveralBudgets {
        let names = messages::list(&case.verdict.budgets, |name| format!("{}/{name}", pod.namespace));
        return format!(
            "{} PDBs select this pod ({names}), and the Eviction API refuses every pod with more than one PDB",
            case.verdict.budgets.len()
        );
    }
    let name = format!("PDB {} ({})", messages::budget(budget), messages::field(budget));
    if !pod.ready {
        format!("This pod is broken, and {name} allows no eviction without it")
    } else if need == Need::Removal && budget.status.sync_failed.is_some() {
        format!("Kubernetes cannot compute {name}")
    } else if case
        .budget()
        .is_some_and(|details| details.state.best_case.healthy > details.state.best_case.required)
    {
        format!("{name} allows no eviction while some of its pods are broken")
    } else {
        format!("{name} can never allow an eviction")
    }
}

/// ` (about 40 s)`, as long as the slowest of the present pods took.
fn startup(cluster: &Cluster, owners: Owners<'_>) -> String {
    let times = cluster.pods_of(&owners.deployment.uid).filter_map(|pod| Startup::of(cluster, pod)?.seen());
    times.max().map_or_else(String::new, |seconds| format!(" (about {} s)", seconds.max(1)))
}
