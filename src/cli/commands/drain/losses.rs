//! What a drain destroys because its flags allow it: pods, data, Jobs and budgets.

use std::collections::BTreeMap;

use drainplan_explain::explain::losses::losses;
use drainplan_explain::explain::{Clock, Explainer, PodLoss, Treatment};
use drainplan_model::api::{Loss, PodPolicy};
use drainplan_model::cluster::{Cluster, Pod};
use jiff::Timestamp;

use crate::cli::terminal::table::names;

/// Returns the pods that have to leave a node.
pub fn leaving<'c>(cluster: &'c Cluster, node: &'c str, policy: &PodPolicy) -> Vec<&'c Pod> {
    let clock = Clock::new(Timestamp::now());
    let explainer = Explainer::without_memory(cluster, &clock);
    let pods = cluster.pods_on(node).map(AsRef::as_ref);
    pods.filter(|pod| explainer.judge(pod, policy).treatment != Treatment::Ignore).collect()
}

fn running<'c>(cluster: &'c Cluster, nodes: &'c [String], policy: &PodPolicy) -> Vec<&'c Pod> {
    let pods = nodes.iter().flat_map(|node| leaving(cluster, node, policy));
    pods.filter(|pod| !pod.finished() && !pod.terminating()).collect()
}

/// Returns one sentence for each kind of loss: of pods, of data, and of Jobs.
pub fn sentences(cluster: &Cluster, nodes: &[String], policy: &PodPolicy) -> Vec<String> {
    let pods = running(cluster, nodes, policy);
    let sentence = |loss: &str, has: &dyn Fn(&Pod) -> bool| {
        let lost: Vec<String> =
            pods.iter().filter(|pod| has(pod)).map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect();
        (!lost.is_empty()).then(|| format!("{loss}: {}", names(&lost)))
    };
    let loses = |kind: Loss| move |pod: &Pod| of(cluster, pod, policy).iter().any(|loss| loss.kind() == kind);
    let losses = [
        sentence("no controller creates these pods again", &loses(Loss::Unmanaged)),
        sentence("these pods lose the data in their emptyDir volumes", &loses(Loss::EmptyDir)),
        sentence("these pods leave the data in their hostPath volumes behind", &loses(Loss::NodeData)),
        sentence("the Jobs of these pods fail, because they have no retry left", &|pod| {
            cluster.job_that_fails_with(pod).is_some()
        }),
    ];
    losses.into_iter().flatten().collect()
}

/// Returns what a pod loses if the drain evicts it now.
pub fn of(cluster: &Cluster, pod: &Pod, policy: &PodPolicy) -> Vec<PodLoss> {
    losses(cluster, pod, true, policy.node_fate, &Clock::new(Timestamp::now()))
}

/// Returns one sentence with each budget that loses more healthy pods than it allows.
pub fn broken_budgets(
    cluster: &Cluster,
    nodes: &[String],
    policy: &PodPolicy,
    knows_budgets: bool,
) -> String {
    let deleted = running(cluster, nodes, policy).into_iter().filter(|pod| pod.ready);
    let mut losses = BTreeMap::new();
    for budget in deleted.flat_map(|pod| cluster.budgets_of(pod)) {
        let allowed = budget.status.disruptions_allowed.max(0);
        losses.entry((&budget.namespace, &budget.name)).or_insert((0, allowed)).0 += 1;
    }
    let broken = losses.into_iter().filter(|(_, (lost, allowed))| lost > allowed);
    let broken: Vec<String> = broken
        .map(|((namespace, name), (lost, allowed))| {
            format!("{namespace}/{name} (loses {lost}, allows {allowed})")
        })
        .collect();
    let effect = match broken.as_slice() {
        [] if knows_budgets => "none of them is broken as they are now".to_owned(),
        [] => "you may not list them, so any may be broken".to_owned(),
        broken => format!("this breaks {}", broken.join(", ")),
    };
    format!("--disable-eviction deletes pods without asking their PodDisruptionBudgets: {effect}")
}
