//! The decision for one plan while it is being made: what is known about the plan, and what it will do.

use drainplan_model::api::{DrainPlan, DrainPlanStatus, Message, PodPolicy, StallReason, except};
use drainplan_model::cluster::Text;

use super::evictable_pods::JudgedPod;
use super::findings::{Findings, Stall};
use super::hold::{Hold, Scope};
use super::parts::{Actions, EvictableByNode, Notes, Targets, Waiting};
use crate::planner::stored::plan_state::{KnownPlan, PlanState};

/// The decision for one plan while it is being made.
///
/// Any function may read all of it. Only `run/` and `decide` may change all of it: any other step gets the parts that it changes, or returns
/// its result.
pub struct PlanDraft<'a> {
    /// The plan as the API server has it. `plan` and `written` are its two halves.
    pub known: &'a KnownPlan,
    pub plan: &'a DrainPlan,
    pub written: &'a PlanState,
    pub policy: PodPolicy,

    /// The written state, changed by this decision.
    pub state: PlanState,
    pub findings: Findings,
    pub targets: Targets,
    pub pods: EvictableByNode,
    pub waiting: Waiting,
    pub notes: Notes,
    pub actions: Actions,
}

impl<'a> PlanDraft<'a> {
    /// Reads a plan and its status.
    pub fn of(known: &'a KnownPlan) -> Self {
        Self {
            known,
            plan: &known.plan,
            written: &known.state,
            policy: known.plan.spec.pod_policy(),
            state: PlanState::clone(&known.state),
            findings: Findings::default(),
            targets: Targets::default(),
            pods: EvictableByNode::new(),
            waiting: Waiting::default(),
            notes: Notes::default(),
            actions: Actions::default(),
        }
    }

    /// Returns the name of the plan.
    pub fn name(&self) -> &'a str {
        self.known.name()
    }

    /// Returns the uid of the plan.
    pub fn uid(&self) -> &'a str {
        self.known.uid()
    }

    /// Whether the plan only checks its nodes. A run that has started is not stopped by `preflightOnly`.
    pub fn is_preflight(&self) -> bool {
        self.plan.spec.preflight_only && self.state.started_at.is_none() && self.state.finished.is_none()
    }

    /// Whether a preflight has found that a node could be drained.
    pub fn passes_preflight(&self, node: &Text) -> bool {
        self.is_preflight()
            && self.waiting.holds.get(node).is_some_and(|hold| hold.scope == Scope::Turn)
            && !self.keeps_pod(node)
    }

    /// Whether a pod never leaves a node. With `whenBlocked: EvictOthers` the node starts all the same, and then fails.
    pub fn keeps_pod(&self, node: &Text) -> bool {
        self.pods.get(node).is_some_and(|pods| pods.pods.iter().any(JudgedPod::never_clears))
    }

    // --- runs: with `repeat: EachWindow` a new one starts whenever a window opens, with `WhenNeeded` when a node needs it ---

    /// Whether another run follows each run.
    pub fn repeats(&self) -> bool {
        self.plan.spec.repeats()
    }

    /// Whether the status says that a run has ended and the next one has not started.
    pub fn is_between_runs(&self) -> bool {
        self.state.finished.is_some() && self.plan.status.as_ref().is_some_and(DrainPlanStatus::run_has_ended)
    }

    /// Whether a standing plan is before its first run, or between two runs.
    pub fn stands_by(&self) -> bool {
        self.plan.spec.is_standing()
            && !self.is_preflight()
            && (self.state.finished.is_some() || self.state.started_at.is_none())
    }

    /// Whether a standing plan has no run, and no node needs one. Its status then has nothing that changes by itself.
    pub fn is_at_rest(&self) -> bool {
        self.stands_by() && self.targets.needs.as_ref().is_some_and(|needs| needs.status.needed == 0)
    }

    /// Whether the plan waits for a window or a signal.
    pub fn is_waiting(&self) -> bool {
        if self.state.finished.is_some() {
            self.repeats() && self.is_between_runs()
        } else {
            self.stands_by() || self.is_scheduled()
        }
    }

    /// Whether the next run may start: a window has opened since the last one ended, or a node needs a standing plan.
    pub fn is_next_run_due(&self) -> bool {
        if self.plan.spec.suspend || !self.repeats() {
            return false;
        }
        if self.plan.spec.is_standing() {
            return self.stands_by() && self.findings.standby.is_none();
        }
        let Some((ended, _)) = self.state.finished else { return false };
        self.findings.window.open.and_then(|open| open.opens).is_some_and(|opened| opened > ended)
    }

    /// Whether the plan has more to do, now or in a later run.
    pub fn continues(&self) -> bool {
        self.state.finished.is_none() || self.repeats()
    }

    /// Returns the number of the run, if there may be several.
    pub fn run_number(&self) -> Option<i32> {
        let has_none = self.stands_by() && self.state.last.is_none() && self.state.finished.is_none();
        let has_several = self.repeats() || self.state.last.is_some();
        if has_several && !has_none { Some(self.state.run) } else { None }
    }

    // --- nodes ---

    /// Returns how many nodes may be in progress.
    pub fn slots(&self) -> usize {
        self.plan.spec.max_concurrent_nodes(
            self.targets.needs.as_ref().map_or(self.targets.total, |needs| needs.selected),
        )
    }

    /// Returns the selected nodes that were not started, by name.
    pub fn pending_nodes(&self) -> impl Iterator<Item = &Text> {
        except(self.targets.remaining.by_name.iter(), self.state.nodes.keys())
    }

    /// Whether a node is selected, and was not started.
    pub fn is_pending(&self, node: &Text) -> bool {
        self.targets.remaining.contains(node) && !self.state.nodes.contains_key(node)
    }

    /// Returns how many selected nodes were not started.
    pub fn pending_count(&self) -> usize {
        let started = self.state.nodes.keys().filter(|node| self.targets.remaining.contains(node));
        self.targets.remaining.by_name.len() - started.count()
    }

    /// Returns why each pending node is not started, by name.
    pub fn holds(&self) -> impl Iterator<Item = (&Text, &Hold)> {
        self.pending_nodes().filter_map(|name| Some((name, self.hold_of(name)?)))
    }

    fn hold_of(&self, pending_node: &Text) -> Option<&Hold> {
        self.waiting.holds.get(pending_node).or(self.waiting.others.as_ref())
    }

    /// Returns the holds of the pending nodes. Thousands of them may share `waiting.others`, which comes only once.
    pub fn distinct_holds(&self) -> impl Iterator<Item = &Hold> {
        let has_others = self.pending_count() > self.waiting.holds.len();
        self.waiting.holds.values().chain(if has_others { self.waiting.others.as_ref() } else { None })
    }

    /// Returns why the next node does not start, and its name if the hold is its own. If no node is next, that is the hold with the best
    /// prospect.
    pub fn next_hold(&self) -> Option<(Option<&Text>, &Hold)> {
        if self.pending_count() == 0 {
            return None;
        }
        let best = || self.waiting.holds.iter().min_by_key(|(_, hold)| hold.ends).map(|(name, _)| name);
        match self
            .waiting
            .next_node
            .as_ref()
            .or_else(best)
            .and_then(|name| self.waiting.holds.get_key_value(name))
        {
            Some((name, hold)) => {
                Some((matches!(hold.scope, Scope::Unavailable | Scope::Node).then_some(name), hold))
            }
            None => Some((None, self.waiting.others.as_ref()?)),
        }
    }

    /// Stalls the plan, unless an earlier step has. Each other reason comes before an outdated CRD, which lets the plan end.
    pub fn stall(&mut self, reason: StallReason, message: impl Into<Message>) {
        self.findings.stalled.take_if(|Stall(earlier, _)| *earlier == StallReason::OutdatedCrd);
        self.findings.stalled.get_or_insert(Stall(reason, message.into()));
    }

    /// Whether the plan allows evictions now: it is not suspended or stalled, and no window has ended its drains.
    pub fn allows_evictions(&self) -> bool {
        !self.plan.spec.suspend && self.finishes_nodes() && !self.must_stop_for_window()
    }

    /// Whether the nodes in progress go on. Too many signals and an outdated CRD only keep further nodes from starting.
    pub fn finishes_nodes(&self) -> bool {
        self.findings.stalled.as_ref().is_none_or(|Stall(reason, _)| {
            matches!(reason, StallReason::TooManySignals | StallReason::OutdatedCrd)
        })
    }

    /// Whether nodes that are being drained must be uncordoned, because the window has closed. Windows that are invalid or never
    /// open stall the plan, so it cannot finish these nodes either.
    pub fn must_stop_for_window(&self) -> bool {
        let window = &self.findings.window;
        let is_stalled = window.is_never_open() && !self.finishes_nodes();
        !window.is_open() && (!self.plan.spec.finishes_after_window() || is_stalled)
    }

    /// Whether the plan waits for a window and holds no node.
    pub fn is_scheduled(&self) -> bool {
        let is_ending = self.state.awaiting_checks_since.is_some() && self.state.finished.is_none();
        !self.findings.window.is_open()
            && self.state.in_progress().next().is_none()
            && self.state.jobs.is_empty()
            && !is_ending
    }
}
