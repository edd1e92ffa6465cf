//! Nodes that are not drained because a flag is missing, as with `kubectl drain`.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;

use crate::api::{PodPolicy, Reason};
use crate::cli::args::drain::Drain;
use crate::cli::terminal::table::names;
use crate::cluster::{Cluster, Pod};
use crate::explain::{Clock, Explainer, Thresholds, Treatment, kept_data};
use crate::memory::Memory;

/// Returns what is missing for which node.
pub fn find(
    cluster: &Cluster,
    nodes: &[String],
    arguments: &Drain,
    policy: &PodPolicy,
) -> BTreeMap<String, String> {
    let clock = Clock::new(Timestamp::now());
    let memory = Memory::default();
    let thresholds = Thresholds::default();
    let explainer = Explainer::new(cluster, &memory, &clock, &thresholds);
    let problem = |node: &String| {
        let mut of_daemon_sets = Vec::new();
        let mut unmanaged = Vec::new();
        let mut with_data = Vec::new();
        let mut with_host_data = Vec::new();
        let is_selected =
            |pod: &&Arc<Pod>| arguments.pod_selector.as_ref().is_none_or(|labels| labels.select(&pod.labels));
        for pod in cluster.pods_on(node).filter(|pod| !pod.finished() && !pod.mirror).filter(is_selected) {
            let judgement = explainer.judge(pod, policy);
            let reason = judgement.wait.as_ref().map(|wait| wait.reason);
            match judgement.treatment {
                Treatment::Ignore
                    if pod.daemon_set().is_some() && !pod.terminating() && !arguments.ignore_daemonsets =>
                {
                    of_daemon_sets.push(name(pod));
                }
                Treatment::Refuse => {
                    if reason == Some(Reason::Unmanaged) {
                        unmanaged.push(name(pod));
                    }
                    let kept = kept_data(cluster, pod, policy);
                    with_data.extend((!kept.empty_dirs.is_empty()).then(|| name(pod)));
                    with_host_data.extend((!kept.others.is_empty()).then(|| name(pod)));
                }
                Treatment::Ignore | Treatment::Evict => {}
            }
        }
        let problems = [
            (of_daemon_sets, "DaemonSets own", "--ignore-daemonsets leaves them there"),
            (unmanaged, "no controller owns", "--force evicts them, and nothing creates them again"),
            (
                with_data,
                "emptyDir volumes have data of",
                "--delete-emptydir-data evicts them and deletes that data",
            ),
            (
                with_host_data,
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
