//! Nodes that are not drained because a flag is missing, as with `kubectl drain`.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::explain::{Clock, Explainer, Treatment};
use drainplan_model::api::{Loss, PodPolicy};
use drainplan_model::cluster::{Cluster, Pod};
use jiff::Timestamp;

use crate::cli::args::drain::Drain;
use crate::cli::terminal::table::names;

/// Returns what is missing for which node.
pub fn find(
    cluster: &Cluster,
    nodes: &[String],
    arguments: &Drain,
    policy: &PodPolicy,
) -> BTreeMap<String, String> {
    let clock = Clock::new(Timestamp::now());
    let explainer = Explainer::without_memory(cluster, &clock);
    let problem = |node: &String| {
        let mut of_daemon_sets = Vec::new();
        let mut refused: BTreeMap<Loss, Vec<String>> = BTreeMap::new();
        let is_selected =
            |pod: &&Arc<Pod>| arguments.pod_selector.as_ref().is_none_or(|labels| labels.select(&pod.labels));
        for pod in cluster.pods_on(node).filter(|pod| !pod.finished() && !pod.mirror).filter(is_selected) {
            let judgement = explainer.judge(pod, policy);
            let stays = judgement.treatment == Treatment::Ignore && pod.daemon_set().is_some();
            if stays && !pod.terminating() && !arguments.ignore_daemonsets {
                of_daemon_sets.push(name(pod));
            }
            for loss in &judgement.refused {
                refused.entry(loss.kind()).or_default().push(name(pod));
            }
        }
        let mut losing = |loss| refused.remove(&loss).unwrap_or_default();
        let problems = [
            (of_daemon_sets, "DaemonSets own", "--ignore-daemonsets leaves them there"),
            (
                losing(Loss::Unmanaged),
                "no controller owns",
                "--force evicts them, and nothing creates them again",
            ),
            (
                losing(Loss::EmptyDir),
                "emptyDir volumes have data of",
                "--delete-emptydir-data evicts them and deletes that data",
            ),
            (
                losing(Loss::NodeData),
                "hostPath volumes have data of",
                "--delete-emptydir-data evicts them, and their replacements do not get that data",
            ),
        ];
        let problems = problems.into_iter().filter(|(pods, ..)| !pods.is_empty());
        let problems: Vec<String> =
            problems.map(|(pods, what, flag)| format!("{what} {} ({flag})", names(&pods))).collect();
        (!problems.is_empty()).then(|| (node.clone(), problems.join("; ")))
    };
    nodes.iter().filter_map(problem).collect()
}

fn name(pod: &Pod) -> String {
    format!("{}/{}", pod.namespace, pod.name)
}
