//! What `--disable-eviction` does to the budgets.

use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::api::PodPolicy;
use crate::cluster::Cluster;
use crate::explain::{Clock, Explainer, Thresholds, Treatment};
use crate::memory::Memory;

/// Returns one sentence with each budget that loses more healthy pods than it allows.
pub fn sentence(cluster: &Cluster, nodes: &[String], policy: &PodPolicy, knows_budgets: bool) -> String {
    let (clock, memory, thresholds) =
        (Clock::new(Timestamp::now()), Memory::default(), Thresholds::default());
    let explainer = Explainer::new(cluster, &memory, &clock, &thresholds);
    let pods =
        nodes.iter().flat_map(|node| cluster.pods_on(node)).filter(|pod| pod.ready && !pod.terminating());
    let deleted = pods.filter(|pod| explainer.judge(pod, policy).treatment == Treatment::Evict);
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
