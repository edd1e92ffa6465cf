//! The Events by which each team learns when a run begins, and what the run will do to its pods.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::explain::{Clock, PodLoss, Wait};
use drainplan_explain::memory::Memory;
use drainplan_model::api::words::list;
use drainplan_model::api::{DrainPlan, EventReason, PlanPhase, condition};
use drainplan_model::cluster::{Cluster, Node, OwnerRef, Pod, Text};
use jiff::Timestamp;
use kube::ResourceExt as _;

use crate::planner::context::Context;
use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::decision::input::Settings;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::blocked_pods;
use crate::planner::messages;
use crate::planner::messages::fates::{self as words, Fate};
use crate::planner::needs::selection::Selections;
use crate::planner::needs::survey::Survey;
use crate::planner::needs::watched::Watched;
use crate::planner::pods::prospects::{self, Prospect};
use crate::planner::pods::{deletions, impact};
use crate::planner::run::{preflight, rehearsal};
use crate::planner::stored::plan_state::PlanState;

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

    fn begins(self) -> Option<Timestamp> {
        if let Self::From(at) = self { Some(at) } else { None }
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
    pub fn of(plan: &Arc<DrainPlan>, cluster: &Cluster, now: Timestamp) -> Option<Self> {
        let time = RunTime::of(plan)?;
        let left = nodes_of_run(plan, cluster, now);
        Some(Self { plan: Arc::clone(plan), time, left, workloads: BTreeMap::new() })
    }

    /// Judges the pods of so many more nodes, as a preflight does. Returns whether no node is left.
    pub fn check_next(
        &mut self,
        nodes: usize,
        cluster: &Cluster,
        memory: &Memory,
        settings: &Settings,
        now: Timestamp,
    ) -> bool {
        let (new, clock) = (rehearsal::as_preflight(&self.plan), Clock::new(now));
        let (trial, ctx) =
            (PlanDraft::of(&new), Context::without_plans(cluster, memory, &clock, now, settings));
        for name in self.left.split_off(self.left.len().saturating_sub(nodes)) {
            if let Some(node) =
                cluster.node(&name).filter(|node| preflight::left_alone(&trial, node).is_none())
            {
                self.check_node(&trial, &ctx, node);
            }
        }
        self.left.is_empty()
    }

    fn check_node(&mut self, trial: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) {
        let mut pods = None;
        blocked_pods::hold(trial, ctx, node, &mut pods);
        let Some(mut pods) = pods else { return };
        // During a run, the room is in use by the pods of the nodes in progress.
        if self.time != RunTime::Now {
            blocked_pods::without_room(trial, ctx, node, &mut pods);
        }
        let stranded = prospects::stranded(trial, ctx, &pods);
        let until_run = self.time.begins().map_or_default(|at| ctx.now.duration_until(at));
        for judged in pods.pods.iter().filter(|judged| !judged.pod.terminating() && !judged.pod.finished()) {
            let pod = &*judged.pod;
            let stranded = stranded.iter().find(|(other, _)| other.uid == pod.uid);
            let fate = match (prospects::of(trial, ctx, judged, until_run), stranded) {
                (Some(Prospect::Stays(wait)), _) => Some(blocks(&wait)),
                (Some(Prospect::NeedsRepair(wait)), _) if self.is_foreseen(pod, &wait) => Some(blocks(&wait)),
                (Some(Prospect::Deleted), _) => Some(Fate::Deleted),
                (Some(Prospect::EndsInTime), _) => None,
                (_, Some((_, wait))) => Some(blocks(wait)),
                (_, None) => impact::fate(ctx, &trial.plan.spec, node, pod),
            };
            if let Some(fate) = fate {
                self.add(trial, ctx, judged, fate);
            }
        }
    }

    /// Whether the rehearsal names the cause of a wait. It knows which of them a drain in progress has caused.
    fn is_foreseen(&self, pod: &Pod, wait: &Wait) -> bool {
        let budgets = messages::budgets_of(wait.reason, &pod.namespace, &wait.budgets);
        let cause = messages::cause(wait.reason.as_str(), &budgets);
        self.plan.status.iter().any(|status| status.would_block.contains(&cause))
    }

    fn add(&mut self, trial: &PlanDraft<'_>, ctx: &Context<'_>, judged: &JudgedPod, fate: Fate) {
        let pod = &judged.pod;
        let itself = || OwnerRef {
            api_version: "v1".into(),
            kind: "Pod".into(),
            name: pod.name.clone(),
            uid: pod.uid.clone(),
        };
        let owner = ctx.cluster.workload_of(pod).map_or_else(itself, |owner| OwnerRef::clone(owner));
        let key = [pod.namespace.clone(), owner.kind.clone(), owner.name.clone()];
        let has_deadline = deletions::deletes(trial) && deletions::is_deleted(ctx, judged);
        let new = || Expected { owner, fate: fate.clone(), lost: BTreeSet::new(), has_deadline };
        let expected = self.workloads.entry(key).or_insert_with(new);
        if fate < expected.fate {
            expected.fate = fate;
        }
        let losses = ctx.explainer.losses(pod, &trial.policy);
        let of_data =
            losses.iter().filter(|loss| matches!(loss, PodLoss::EmptyDir(_) | PodLoss::NodeData(_)));
        expected.lost.extend(of_data.flat_map(PodLoss::details).map(str::to_owned));
    }

    /// Returns the Events, the worst first. The workloads of a namespace that are only evicted share one Event.
    #[must_use]
    pub fn into_events(self) -> Vec<PlanEvent> {
        let spec = &self.plan.spec;
        let lead = words::run_begins(&self.plan.name_any(), self.time.begins(), spec.time_zone().as_ref());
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

fn blocks(wait: &Wait) -> Fate {
    Fate::Blocks(messages::pod_message(wait, false))
}

/// Returns the nodes that the run in progress has not finished, or those of the next run.
fn nodes_of_run(plan: &DrainPlan, cluster: &Cluster, now: Timestamp) -> Vec<Text> {
    let written = PlanState::of(plan);
    let needs = plan.spec.has_needs().then(|| {
        let mut watched = Watched::default();
        watched.update(plan, cluster);
        Survey::of(plan, &written, false, &watched, now)
    });
    let run = if written.finished.is_some() { PlanState::default() } else { written };
    let mut selections = Selections::default();
    selections.select(plan, cluster, run.started_at);
    let is_left = |name: &&Text| match run.nodes.get(*name) {
        Some(state) => state.is_in_progress(),
        None => needs.as_ref().is_none_or(|needs| needs.wanted.contains_key(*name)),
    };
    selections.remaining(plan, &run.unlisted).by_name.iter().filter(is_left).cloned().collect()
}
