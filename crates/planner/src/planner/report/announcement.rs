//! The Events by which each team learns when a run begins, and what the run will do to its pods.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use kube::ResourceExt as _;

use super::drain::Drain;
use super::fates;
use crate::api::words::list;
use crate::api::{DrainPlan, DrainPlanStatus, EventReason, PlanPhase, condition};
use crate::cluster::{Cluster, Node, OwnerRef, Pod, Text};
use crate::explain::{Explainer, PodLoss};
use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::decision::input::Settings;
use crate::planner::messages::fates::{self as words, Fate};
use crate::planner::needs::selection::{is_up_to_date, matcher, shows};

/// When the run of a plan drains nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum RunTime {
    Now,
    From(Timestamp),
}

impl RunTime {
    /// Reads it from the status; `None` if no run is in sight.
    #[must_use]
    pub fn of(plan: &DrainPlan) -> Option<Self> {
        let status = plan.status.as_ref().filter(|status| status.stopped_by.is_empty())?;
        if plan.has_ended()
            || plan.spec.suspend
            || plan.spec.preflight_only
            || plan.metadata.deletion_timestamp.is_some()
        {
            return None;
        }
        let is_closed = status.condition(condition::WINDOW_OPEN).is_some_and(|it| it.status == "False");
        if status.phase == Some(PlanPhase::Running) && !is_closed {
            return Some(Self::Now);
        }
        Some(Self::From(status.next_window.as_ref()?.0))
    }
}

/// What the pods of one workload have to expect.
struct Expected {
    owner: OwnerRef,
    fate: Fate,
    /// The volumes whose data is lost.
    lost: BTreeSet<String>,
    has_deadline: bool,
}

/// The announcement of one run. It is put together in steps, because a plan may have thousands of nodes.
pub struct Announcement {
    plan: Arc<DrainPlan>,
    time: RunTime,
    /// The nodes that have not been looked at yet.
    left: Vec<Text>,
    /// By namespace, kind and name.
    workloads: BTreeMap<[Text; 3], Expected>,
}

impl Announcement {
    /// Returns `None` if no run is in sight.
    #[must_use]
    pub fn of(plan: &Arc<DrainPlan>, cluster: &Cluster) -> Option<Self> {
        let (time, status) = (RunTime::of(plan)?, plan.status.as_ref()?);
        let is_selected = matcher(&plan.spec.nodes);
        let when = &plan.spec.nodes.when;
        let is_taken = |node: &&Arc<Node>| {
            is_selected(node)
                && (when.is_empty() || when.iter().any(|signal| shows(node, signal)))
                && !is_up_to_date(&plan.spec, node)
                && !is_finished(status, &node.name)
        };
        let left = cluster.nodes().filter(is_taken).map(|node| node.name.clone()).collect();
        Some(Self { plan: Arc::clone(plan), time, left, workloads: BTreeMap::new() })
    }

    /// Looks at so many more nodes. Returns whether none is left.
    pub fn check_next(&mut self, nodes: usize, explainer: &Explainer<'_>, settings: &Settings) -> bool {
        let (cluster, plan) = (explainer.cluster(), Arc::clone(&self.plan));
        let (spec, is_selected) = (&plan.spec, &matcher(&plan.spec.nodes));
        for name in self.left.split_off(self.left.len().saturating_sub(nodes)) {
            let Some(node) = cluster.node(&name) else { continue };
            let drain =
                Drain { cluster, explainer, spec, settings, policy: spec.pod_policy(), node, is_selected };
            for pod in drain.running_pods() {
                self.add(&drain, pod);
            }
        }
        self.left.is_empty()
    }

    fn add(&mut self, drain: &Drain<'_, '_>, pod: &Pod) {
        let Some(fate) = fates::of(drain, pod) else { return };
        let itself = || OwnerRef {
            api_version: "v1".into(),
            kind: "Pod".into(),
            name: pod.name.clone(),
            uid: pod.uid.clone(),
        };
        let owner = drain.cluster.workload_of(pod).map_or_else(itself, |owner| OwnerRef::clone(owner));
        let key = [pod.namespace.clone(), owner.kind.clone(), owner.name.clone()];
        let has_deadline = fates::deletes_at_deadline(drain, pod);
        let new = || Expected { owner, fate: fate.clone(), lost: BTreeSet::new(), has_deadline };
        let expected = self.workloads.entry(key).or_insert_with(new);
        if fate < expected.fate {
            expected.fate = fate;
        }
        let losses = drain.losses(pod);
        let of_data =
            losses.iter().filter(|loss| matches!(loss, PodLoss::EmptyDir(_) | PodLoss::NodeData(_)));
        expected.lost.extend(of_data.flat_map(PodLoss::details).map(str::to_owned));
    }

    /// Returns the Events, the worst first. The workloads of a namespace that are only evicted share one Event.
    #[must_use]
    pub fn into_events(self) -> Vec<PlanEvent> {
        let spec = &self.plan.spec;
        let begins = if let RunTime::From(at) = self.time { Some(at) } else { None };
        let lead = words::run_begins(&self.plan.name_any(), begins, spec.time_zone().as_ref());
        let mut workloads = Vec::from_iter(self.workloads);
        workloads.sort_by(|(_, one), (_, other)| one.fate.cmp(&other.fate));
        let mut calm_namespaces = BTreeSet::new();
        let event = |([namespace, kind, name], expected): ([Text; 3], Expected)| {
            let Expected { owner, fate, lost, has_deadline } = expected;
            let mut sentences = vec![lead.clone()];
            if fate != Fate::Evicted || !lost.is_empty() {
                sentences.push(fate.sentence(&format!("{kind} {name}")));
            } else if calm_namespaces.insert(namespace.clone()) {
                sentences.push(words::ALL_EVICTED.to_owned());
            } else {
                return None;
            }
            if !matches!(fate, Fate::Blocks(_)) {
                sentences.extend((!lost.is_empty()).then(|| words::loses_data(&list(&Vec::from_iter(lost)))));
                sentences.extend(has_deadline.then(|| words::deleted_after(&spec.node_timeout())));
            }
            Some(PlanEvent {
                subject: Subject::Workload { namespace: namespace.to_string(), owner },
                severity: if fate.is_warning() { Severity::Warning } else { Severity::Normal },
                reason: EventReason::DrainAnnounced.as_str(),
                action: "Announce",
                note: sentences.join(" "),
            })
        };
        workloads.into_iter().filter_map(event).collect()
    }
}

/// Whether the run in progress is through with a node.
fn is_finished(status: &DrainPlanStatus, node: &str) -> bool {
    let is_listed = status.nodes.iter().any(|it| it.name == node && it.phase.has_ended());
    let lists = [&status.more_done, &status.more_failed, &status.more_skipped];
    !status.run_has_ended() && (is_listed || lists.iter().any(|names| names.has(node)))
}
