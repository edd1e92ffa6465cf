//! The workloads whose losses a plan does not allow, each with the rule that would allow its loss.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_explain::explain::{Clock, Explainer, PodLoss};
use drainplan_explain::memory::Memory;
use drainplan_model::api::words::MAX_NAMES;
use drainplan_model::api::{DrainPlanSpec, Loss, Message, PodPolicy, Problem};
use drainplan_model::cluster::{Cluster, Pod, RestartPolicy};
use jiff::Timestamp;

use super::impact::{is_hook_of_chart, workload_name};
use super::workload_rule::WorkloadRule;
use crate::planner::decision::input::Settings;
use crate::planner::messages::{losses, remedies};

/// The namespace, the name and the kind of a workload.
type Workload<'a> = [&'a str; 3];

/// These workloads, by their loss.
#[derive(Default)]
pub struct RefusedLosses<'a>(BTreeMap<Loss, BTreeMap<Workload<'a>, Refused<'a>>>);

struct Refused<'a> {
    /// One of its pods.
    pod: &'a Pod,
    details: BTreeSet<String>,
}

/// Returns one problem for each kind of loss that blocks these nodes, with the rules for all workloads.
pub fn problems<'n>(
    cluster: &Cluster,
    spec: &DrainPlanSpec,
    nodes: impl IntoIterator<Item = &'n str>,
    settings: &Settings,
    now: Timestamp,
) -> BTreeMap<Loss, Problem> {
    let (memory, clock) = (Memory::default(), Clock::new(now));
    let explainer = Explainer::new(cluster, &memory, &clock, &settings.thresholds)
        .with_jobs_in(settings.jobs_namespace.as_deref());
    let policy = spec.pod_policy();
    let mut refused = RefusedLosses::default();
    for pod in nodes.into_iter().flat_map(|name| cluster.pods_on(name)).filter(|pod| !is_hook_of_chart(pod)) {
        refused.add(cluster, pod, &explainer.refused_losses(pod, &policy));
    }
    refused.0.iter().map(|(loss, workloads)| (*loss, problem(cluster, *loss, workloads))).collect()
}

fn problem(cluster: &Cluster, loss: Loss, workloads: &BTreeMap<Workload<'_>, Refused<'_>>) -> Problem {
    let stays = |it: &Refused<'_>| {
        let expires = loss == Loss::Protected && it.pod.protected_until().is_some();
        it.pod.restart_policy == RestartPolicy::Always && !expires
    };
    let lines = lines(cluster, workloads.values().take(PodPolicy::MAX_RULES).map(|it| (loss, it)));
    losses::refused(loss, workloads.len(), workloads.values().any(stays), lines)
}

impl<'a> RefusedLosses<'a> {
    /// Notes what a pod may not lose.
    pub fn add(&mut self, cluster: &'a Cluster, pod: &'a Pod, losses: &[PodLoss]) {
        for loss in losses {
            let workload: Workload<'a> = match cluster.workload_of(pod) {
                Some(owner) => [&pod.namespace, &owner.name, &owner.kind],
                None => [&pod.namespace, &pod.name, ""],
            };
            let new = || Refused { pod, details: BTreeSet::new() };
            let details =
                &mut self.0.entry(loss.kind()).or_default().entry(workload).or_insert_with(new).details;
            for detail in loss.details() {
                if !details.contains(detail) {
                    details.insert(detail.to_owned());
                }
            }
        }
    }

    /// Adds the first rules to the first remedy in a message of a plan's status, and the command that prints all rules if there are more.
    pub fn add_rules_to(&self, message: &mut Message, cluster: &Cluster, plan: &str) {
        let all = self.0.iter().flat_map(|(loss, workloads)| workloads.values().map(|it| (*loss, it)));
        // `NodeData` is the rarest loss, and the most serious one.
        let (serious, others): (Vec<_>, Vec<_>) = all.partition(|(loss, _)| *loss == Loss::NodeData);
        let workloads = serious.len() + others.len();
        if let Some(remedy) = message.remedies.first_mut().filter(|_| workloads > 0) {
            remedy.lines = lines(cluster, serious.into_iter().chain(others).take(MAX_NAMES));
            message.remedies.extend((workloads > MAX_NAMES).then(|| remedies::all_rules(plan)));
        }
    }
}

/// Returns the rules, each below a comment that names its workloads. Workloads with the same labels share a rule.
fn lines<'r, 'a: 'r>(cluster: &Cluster, all: impl Iterator<Item = (Loss, &'r Refused<'a>)>) -> Vec<String> {
    let mut rules: Vec<(Vec<String>, Option<String>)> = Vec::new();
    for (loss, Refused { pod, details }) in all {
        let rule = WorkloadRule::of(cluster, pod);
        let other = rule.as_ref().and_then(|rule| rule.also_selects).map(|pod| workload_name(cluster, pod));
        let comment =
            losses::comment(&workload_name(cluster, pod), details, rule.is_some(), other.as_deref());
        let line = rule.map(|rule| rule.allowing(loss));
        match rules.iter_mut().find(|(_, known)| known.is_some() && *known == line) {
            Some((comments, _)) => comments.push(comment),
            None => rules.push((vec![comment], line)),
        }
    }
    // Above another rule, the comment of a pod without one would seem to belong to that rule.
    rules.sort_by_key(|(_, line)| line.is_none());
    rules.into_iter().flat_map(|(comments, line)| comments.into_iter().chain(line)).collect()
}
