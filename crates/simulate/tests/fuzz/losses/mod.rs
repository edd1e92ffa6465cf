//! Takes pods from their nodes in each way that drainplan has, in random clusters with local data, Jobs, full nodes and slow pods. Some
//! workloads have a rule that allows a loss, sets an order, or skips them. Whatever a drain achieves, these promises hold:
//!
//! 1. No pod loses what nobody has allowed for it, and no Job fails in a plan. `judge.rs` says what a loss is.
//! 2. The preview has named each workload that loses data, also where Karpenter or a provider evicts the pods.
//! 3. While the cluster has room, a plan leaves a workload with several replicas a Ready pod.
//! 4. In the end each pod has a node, unless the plan has drained a node for a fault. No autoscaler adds a node here.
//! 5. `drain` takes the pods of a workload without a PDB from one node at a time.

mod judge;
mod trial;
mod ways;

use trial::Trial;
use ways::Way;

/// Takes each way in so many clusters from a seed on. Returns the figures, or the first loss of each way.
pub fn run(first: u64, clusters: u64) -> Result<String, String> {
    let ways = ways::all();
    let (mut failures, mut moved) = (Vec::new(), 0);
    for (number, (name, way, plan)) in (0..).zip(&ways) {
        let trial = |seed: u64| {
            let again = format!("again: make simulate NAME=losses CLUSTERS=1 SEED={seed}");
            Trial::draw(seed * 1000 + number, *way, plan)
                .play()
                .map_err(|why| format!("FAILED {name}: {why}; {again}"))
        };
        match (first..first + clusters).map(trial).sum::<Result<usize, String>>() {
            Ok(0) if clusters >= 10 && *way != Way::Provider && ways::moves_pods(plan) => {
                failures.push(format!("FAILED {name} has moved no pod"));
            }
            Ok(pods) => moved += pods,
            Err(failure) => failures.push(failure),
        }
    }
    if !failures.is_empty() {
        return Err(failures.join("\n"));
    }
    Ok(format!(
        "{} drains in {clusters} clusters each from seed {first} on: {moved} pods have moved, and nothing was lost without consent",
        ways.len()
    ))
}
