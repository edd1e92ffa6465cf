//! Which nodes are patched, and why not the others? The past comes from the record on each Node, and the future from the plans.

use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, Message, NeedState, NodeNeed, NodePhase, NodeReason, NodeStatus, Outlook,
    Problem, ProblemReason, StallReason, WaitFor, WarningReason, compose, condition, names,
};
use drainplan_model::cluster::{Claim, Cluster, Node};
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;
use serde::Serialize;

use crate::planner::cordon::report::CordonedNode;
use crate::planner::draft::evictable_pods::rank_in_status;
use crate::planner::maintenance::record::{NodeRecord, reboot_required_since};
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::{is_up_to_date, matcher, shows};
use crate::planner::stored::last_result;
use crate::planner::windows::calendar::Calendar;

/// The maintenance of one node. Scripts read its JSON, so its keys stay. An absent value is unknown.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeReport {
    pub name: String,
    pub kernel_version: String,
    pub kubelet_version: String,
    pub last_maintenance: Option<LastMaintenance>,
    pub last_success: Option<Timestamp>,
    /// It stays after the node has recovered.
    pub last_failure: Option<PastFailure>,
    /// Whether the node needs a maintenance.
    pub needed: Option<bool>,
    pub needed_since: Option<Timestamp>,
    /// The plan that would take the node next.
    pub next_plan: Option<String>,
    /// When that plan's window opens, unless it is open.
    pub next_window: Option<Timestamp>,
    pub blocker: Option<Blocker>,
    /// When the node was last rebooted by a plan, or else created.
    #[serde(skip)]
    patched_at: Option<Timestamp>,
}

/// The work that a node waits for.
#[derive(Debug, Clone, Copy)]
pub struct NeededWork<'a> {
    pub work: WaitFor,
    /// The plan that would take the node next.
    pub plan: Option<&'a str>,
    pub since: Option<Timestamp>,
}

/// The last work on a node.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LastMaintenance {
    /// Its end, or its start while it goes on.
    pub time: Timestamp,
    pub plan: String,
    pub wait_for: Option<WaitFor>,
    pub result: String,
    pub kernel_before: String,
    /// Who has asked for the plan, and why.
    pub requested_by: Option<String>,
    pub reason: Option<String>,
}

/// The last maintenance of a node that has failed.
#[derive(Debug, Serialize)]
pub struct PastFailure {
    pub time: Timestamp,
    pub plan: String,
    pub cause: String,
    /// What that maintenance had changed, such as `kernel 6.2 (before: 6.1)`.
    pub update: Option<String>,
}

/// Why a node does not get its maintenance.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Blocker {
    pub reason: String,
    pub message: String,
    /// The same, for a terminal.
    #[serde(skip)]
    pub problem: Problem,
}

impl Blocker {
    fn new(reason: &str, message: impl Into<Message>) -> Self {
        Self::of(reason, Problem::error(reason, message))
    }

    fn of(reason: &str, problem: Problem) -> Self {
        Self { reason: reason.to_owned(), message: problem.to_message().whole(), problem }
    }
}

impl NodeReport {
    /// Whether the node has needed a maintenance for so long. If that is unknown, its last reboot or its creation counts.
    #[must_use]
    pub fn is_overdue(&self, limit: SignedDuration, now: Timestamp) -> bool {
        let since = self.needed_since.or(self.patched_at);
        self.needed != Some(false) && since.is_none_or(|since| now.duration_since(since) >= limit)
    }
}

/// Returns the end of the last maintenance of a node that has succeeded.
#[must_use]
pub fn last_success(node: &Node) -> Option<Timestamp> {
    NodeRecord::on(node).ok()??.last_success()
}

/// A plan that may still maintain nodes.
struct ComingPlan<'a> {
    plan: &'a DrainPlan,
    selects: Box<dyn Fn(&Node) -> bool + 'a>,
    /// When its window opens, unless it is open.
    opens: Option<Timestamp>,
}

/// The plans of a cluster, prepared for questions about many nodes.
pub struct Audit<'a> {
    /// The plan that opens first comes first.
    plans: Vec<ComingPlan<'a>>,
    /// All plans, if they could be read.
    all: Option<&'a [DrainPlan]>,
    /// The pods of the reboot component, if they were read.
    agents: Option<&'a Cluster>,
}

impl<'a> Audit<'a> {
    /// `plans` is `None` if they could not be read.
    #[must_use]
    pub fn new(plans: Option<&'a [DrainPlan]>, now: Timestamp) -> Self {
        Self { all: plans, ..Self::of_needs(plans.into_iter().flatten(), now) }
    }

    /// Returns an audit that is only asked for [`Self::need`].
    pub fn of_needs(plans: impl IntoIterator<Item = &'a DrainPlan>, now: Timestamp) -> Self {
        let mut coming = Vec::new();
        for plan in plans {
            if plan.has_ended()
                || plan.spec.preflight_only
                || !plan.spec.has_maintenance()
                || plan.metadata.deletion_timestamp.is_some()
            {
                continue;
            }
            let is_between_windows =
                !plan.spec.is_standing() && plan.status.as_ref().is_some_and(DrainPlanStatus::run_has_ended);
            let opens = match Calendar::of(&plan.spec).map(|calendar| calendar.around(now)) {
                Ok((open, Some(next))) if open.is_none() || is_between_windows => next.opens,
                _ => None,
            };
            coming.push(ComingPlan { plan, selects: Box::new(matcher(&plan.spec.nodes)), opens });
        }
        coming.sort_by_key(|it| (it.plan.spec.suspend, it.opens));
        Self { plans: coming, all: None, agents: None }
    }

    /// Returns the work that a node waits for. That is a reboot or a replacement if its labels ask for one, even if no plan would do it.
    #[must_use]
    pub fn need(&self, node: &Node) -> Option<NeededWork<'a>> {
        let mut plans = self.plans.iter().filter(|it| (it.selects)(node));
        let asks_for_reboot = node.labels.get(names::REBOOT_REQUIRED).is_some();
        let (next, work) = if asks_for_reboot {
            (
                plans.find(|it| it.plan.spec.wait_for() != WaitFor::Upgrade && it.would_take(node)),
                WaitFor::Reboot,
            )
        } else if node.needs_replacement() {
            (plans.find(|it| it.replaces(node)), WaitFor::Replacement)
        } else {
            let next = plans.find(|it| it.is_needed_by(node))?;
            (Some(next), next.plan.spec.wait_for())
        };
        let since = reboot_required_since(node)
            .or(node.replacement_required_since())
            .or_else(|| next?.needed_since(node));
        Some(NeededWork { work, plan: next.and_then(|it| it.plan.metadata.name.as_deref()), since })
    }

    /// Adds the pods of the reboot component. Without them, nothing says whether a node lacks its label because it needs no reboot.
    #[must_use]
    pub fn with_agents(self, cluster: &'a Cluster) -> Self {
        Self { agents: Some(cluster), ..self }
    }

    /// Whether the reboot component has looked at the machine, and still works. An agent outside of a pod signs with no name.
    fn has_answer(&self, node: &Node) -> bool {
        let Some(sign) = node.annotations.get(names::REBOOT_AGENT) else { return false };
        let has_pod = |all: &Cluster| all.pods_on(&node.name).any(|pod| pod.name == *sign && pod.ready);
        node.is_ready() && (sign.is_empty() || self.agents.is_some_and(has_pod))
    }

    /// Whether a node needs no maintenance. No other plan answers in place of a reboot component that is broken.
    fn needs_nothing(&self, node: &Node, plans: &[&ComingPlan<'_>]) -> bool {
        if node.annotations.contains_key(names::REBOOT_AGENT)
            || plans.iter().any(|it| it.plan.spec.reboots_if_required())
        {
            return self.has_answer(node);
        }
        plans.iter().any(|it| it.watches_reboots())
    }

    /// Returns what a plan says about a node.
    fn told(&self, node: &Node, reason: &str) -> Option<(&'a DrainPlanStatus, &'a Problem)> {
        let mut statuses = self.plans.iter().filter_map(|it| it.plan.status.as_ref());
        statuses.find_map(|status| {
            Some((status, status.problems().iter().find(|it| it.reason == reason && it.is_on(&node.name))?))
        })
    }

    fn failure_of(&self, node: &Node, record: &NodeRecord) -> Option<Blocker> {
        let failure = record.failure.as_ref().filter(|failure| failure.needs_cordon())?;
        if let Some((status, problem)) = self.told(node, StallReason::NodeNotBack.as_str()) {
            let reason = match status.stopped_by.iter().find(|it| *it.name == *node.name) {
                Some(stop) if stop.recovers_at.is_some() => "Recovering",
                Some(stop) if stop.problem.is_none() && failure.work_done => "WaitsForYou",
                _ => "NeedsRepair",
            };
            return Some(Blocker::of(reason, problem.clone()));
        }
        let author =
            self.all.into_iter().flatten().find(|plan| plan.metadata.name.as_ref() == Some(&failure.plan));
        let way_back =
            author.map_or_else(|| remedies::uncordon(&node.name), |plan| remedies::retry_run(plan, false));
        let message =
            compose!("the maintenance failed ({})", failure.cause).with(remedies::look_at_node(&node.name));
        Some(Blocker::new("NeedsRepair", message.with(way_back)))
    }

    #[must_use]
    pub fn report(&self, node: &Node) -> NodeReport {
        let record = NodeRecord::on(node);
        let is_unreadable = record.is_err();
        let record = record.ok().flatten();
        let plans: Vec<&ComingPlan<'_>> = self.plans.iter().filter(|it| (it.selects)(node)).collect();
        let next = plans.iter().find(|it| it.would_take(node));
        let failure = record.as_ref().and_then(|record| self.failure_of(node, record));
        let needed = if failure.is_some()
            || node.labels.get(names::REBOOT_REQUIRED).is_some()
            || node.needs_replacement()
            || plans.iter().any(|it| it.is_needed_by(node))
        {
            Some(true)
        } else if next.is_none() && self.needs_nothing(node, &plans) {
            Some(false)
        } else {
            None
        };
        let stored = [
            record.as_ref().and_then(NodeRecord::unmet_need),
            reboot_required_since(node),
            node.replacement_required_since(),
        ];
        let times = stored.into_iter().chain(plans.iter().map(|it| it.needed_since(node)));
        let blocker = if is_unreadable {
            messages::records_unreadable(&[&node.name])
                .map(|message| Blocker::new("RecordUnreadable", message))
        } else if failure.is_some() && Claim::on(node).is_none() {
            failure
        } else if let Some((_, problem)) = self
            .told(node, WarningReason::WatchedNodeUnhealthy.as_str())
            .or_else(|| self.told(node, ProblemReason::NodeUnhealthy.as_str()))
        {
            Some(Blocker::of("Unhealthy", problem.clone()))
        } else if let Some(since) = record.as_ref().and_then(NodeRecord::unhealthy_since) {
            let message = compose!(
                "the node has been unhealthy since {}, soon after its maintenance, so routine work waits",
                since
            );
            Some(Blocker::new("Unhealthy", message))
        } else if let Some(next) = next {
            next.blocker(node)
        } else if node.needs_replacement() && self.all.is_some() {
            Some(Blocker::new(
                "NoPlan",
                "its NodeClaim has drifted, and no plan says when Karpenter replaces the node",
            ))
        } else if needed == Some(true) && self.all.is_some() {
            Some(Blocker::new(
                "NoPlan",
                compose!("no plan will take the node").with(remedies::reboot(&node.name)),
            ))
        } else {
            None
        };
        NodeReport {
            name: node.name.to_string(),
            kernel_version: node.kernel_version.to_string(),
            kubelet_version: node.kubelet_version.to_string(),
            last_maintenance: record.as_ref().and_then(last_maintenance),
            last_success: record.as_ref().and_then(NodeRecord::last_success),
            last_failure: record.as_ref().and_then(last_failure),
            needed,
            needed_since: if needed == Some(true) { times.flatten().min() } else { None },
            next_plan: next.map(|it| it.plan.name_any()),
            next_window: next.and_then(|it| it.opens),
            blocker,
            patched_at: record.as_ref().and_then(NodeRecord::last_reboot).or(node.created),
        }
    }
}

fn last_maintenance(record: &NodeRecord) -> Option<LastMaintenance> {
    // The marks of a cordon say only that something has failed.
    if record.claim.is_empty() {
        return None;
    }
    Some(LastMaintenance {
        time: record.finished_at.unwrap_or(record.ordered_at),
        plan: record.plan.clone(),
        wait_for: record.kind,
        result: record.result_name(),
        kernel_before: record.before.kernel.clone(),
        requested_by: record.requester.as_ref().and_then(|it| it.user.clone()),
        reason: record.requester.as_ref().and_then(|it| it.reason.clone()),
    })
}

fn last_failure(record: &NodeRecord) -> Option<PastFailure> {
    let last = record.last_failure.as_deref()?;
    let update = messages::failed_update(last);
    Some(PastFailure { time: last.at, plan: last.plan.clone(), cause: last.cause.clone(), update })
}

impl ComingPlan<'_> {
    fn name(&self) -> &str {
        self.plan.metadata.name.as_deref().unwrap_or_default()
    }

    /// Whether the plan tells nodes that need a reboot from the others. A plan for upgrades knows only versions.
    fn watches_reboots(&self) -> bool {
        let spec = &self.plan.spec;
        // Without an agent, nothing sets our own label.
        let mut labels = spec.nodes.when.iter().filter_map(|signal| signal.label.as_deref());
        let stall = self.plan.status.as_ref().and_then(DrainPlanStatus::stall);
        spec.wait_for() != WaitFor::Upgrade
            && labels.any(|label| label != names::REBOOT_REQUIRED)
            && stall != Some(StallReason::NodeClaimsUnreadable)
    }

    fn replaces(&self, node: &Node) -> bool {
        self.plan.spec.expects_new_nodes() && self.would_take(node)
    }

    fn would_take(&self, node: &Node) -> bool {
        let spec = &self.plan.spec;
        if Claim::on(node).is_some_and(|claim| claim.plan == self.name()) {
            return true;
        }
        let has_signal =
            spec.nodes.when.is_empty() || spec.nodes.when.iter().any(|signal| shows(node, signal));
        has_signal && !is_up_to_date(spec, node) && (spec.repeats() || !self.has_done(node))
    }

    fn has_done(&self, node: &Node) -> bool {
        self.plan.status.as_ref().is_some_and(|status| status.more_done.has(&node.name))
            || self.listed(node).is_some_and(|listed| listed.phase == NodePhase::Done)
    }

    /// Whether something else than the calendar makes the plan take the node.
    fn is_needed_by(&self, node: &Node) -> bool {
        let spec = &self.plan.spec;
        let has_cause = !spec.repeats() || !spec.nodes.when.is_empty() || spec.target_version().is_some();
        self.would_take(node) && (has_cause || last_result::failed_drain(node, self.name()).is_some())
    }

    fn needed_since(&self, node: &Node) -> Option<Timestamp> {
        if !self.is_needed_by(node) {
            return None;
        }
        let Some(needs) = &self.plan.status.as_ref()?.needs else {
            let created = self.plan.creation_timestamp().map(|at| at.0);
            return if self.plan.spec.repeats() { None } else { created };
        };
        Some(needs.node(&node.name).map(|need| &need.since).or(needs.unlisted_since.as_ref())?.0)
    }

    fn listed(&self, node: &Node) -> Option<&NodeStatus> {
        self.plan.status.as_ref()?.nodes.iter().find(|listed| *listed.name == *node.name)
    }

    fn blocker(&self, node: &Node) -> Option<Blocker> {
        let status = self.plan.status.as_ref()?;
        self.blocker_of_plan(status).or_else(|| self.blocker_of_node(status, node))
    }

    fn blocker_of_plan(&self, status: &DrainPlanStatus) -> Option<Blocker> {
        let name = self.name();
        if let Some(failed) = status.stopped_by.first() {
            let message = compose!("plan {name} is stalled, because node {} has failed", failed.name)
                .with(remedies::look_at_plan(name));
            return Some(Blocker::of("PlanStopped", Problem::warning("PlanStopped", message)));
        }
        if self.plan.spec.suspend {
            let message = compose!("plan {name} is suspended").with(remedies::resume(name));
            return Some(Blocker::of("Suspended", Problem::warning("Suspended", message)));
        }
        let stalled = status.condition(condition::STALLED)?;
        StallReason::parse(&stalled.reason).filter(|stall| *stall != StallReason::AllBlocked)?;
        Some(Blocker::new(
            &stalled.reason,
            compose!("plan {name}: {}", said(status, &stalled.reason, &stalled.message)),
        ))
    }

    fn blocker_of_node(&self, status: &DrainPlanStatus, node: &Node) -> Option<Blocker> {
        let is_dead = status.need_of(&node.name) == Some(NeedState::NotReady);
        let mut errors = status.problems().iter().filter(|it| it.is_error() && !is_dead);
        if let Some(problem) = errors.find(|it| it.is_on(&node.name)) {
            let reason = if problem.pod_reason().is_some() { "Blocked" } else { &problem.reason };
            if problem.foreseen || !status.run_has_ended() {
                return Some(Blocker::of(reason, problem.clone()));
            }
        }
        let listed = self.listed(node);
        let worst = listed.into_iter().flat_map(NodeStatus::waiting).min_by_key(|pod| rank_in_status(pod));
        if let Some(pod) = worst.filter(|pod| pod.outlook != Outlook::WillClear) {
            let cause = messages::cause_of(pod);
            if !status.run_has_ended() || status.would_block.contains(&cause) {
                return Some(Blocker::new(
                    "Blocked",
                    format!("{cause}: {}", pod.remedy.as_ref().unwrap_or(&pod.message)),
                ));
            }
        }
        if Claim::on(node).is_some() {
            return None;
        }
        if let Some(need) = status.needs.as_ref().and_then(|needs| needs.node(&node.name))
            && need.state > NeedState::Observed
            && need.state != NeedState::KeptOut
        {
            return Some(self.blocker_of_need(need, listed, node));
        }
        if self.plan.spec.repeats()
            && let Some(cordoned) = CordonedNode::of(node)
        {
            return Some(Blocker::new(cordoned.reason, cordoned.message));
        }
        if let Some(at) = last_result::failed_drain(node, self.name()) {
            let message = compose!("the drain failed at {}", at).with(remedies::explain_node(&node.name));
            return Some(Blocker::new("DrainFailed", message));
        }
        if status.run_has_ended() || self.opens.is_some() {
            return None;
        }
        if let Some(listed) = listed
            && let Some((reason, message)) = listed.reason.as_ref().zip(listed.said())
        {
            return Some(Blocker::new(reason, message));
        }
        self.blocker_of_turn(status, listed.is_some())
    }

    /// Says why a standing plan does not take a node that needs it.
    fn blocker_of_need(&self, need: &NodeNeed, listed: Option<&NodeStatus>, node: &Node) -> Blocker {
        const ONCE_A_DAY: &str = "a standing plan maintains a node at most once in 24 hours";
        let reason = format!("{:?}", need.state);
        let held = messages::need_is_held(need);
        let withdrawn = listed.filter(|it| it.has(NodeReason::MaintenanceNotBegun));
        let was_done =
            need.state == NeedState::AwaitingRetry && last_result::failed_drain(node, self.name()).is_none();
        if was_done && withdrawn.is_none() {
            // The problem names no node, so that the nodes of one run share a line.
            let problem = Problem::warning(&reason, ONCE_A_DAY);
            return Blocker { reason, message: compose!("{}, because {ONCE_A_DAY}", held).whole(), problem };
        }
        let why = withdrawn.and_then(NodeStatus::said).map(|why| compose!("; {}", why));
        Blocker::of(&reason, Problem::error(&reason, compose!("{}{}", held, why)).on([&node.name]))
    }

    /// Says what a run waits for before it starts another node.
    fn blocker_of_turn(&self, status: &DrainPlanStatus, is_listed: bool) -> Option<Blocker> {
        let slot = NodeReason::AwaitingSlot.as_str();
        let in_progress = status.nodes.iter().filter(|node| node.phase.is_in_progress()).count();
        let (reason, message) = match status
            .waiting_for
            .as_ref()
            .filter(|next| next.known_reason() != Some(NodeReason::Blocked))
        {
            // A higher limit would be the wrong answer to a node that its maintenance has broken.
            Some(next)
                if next.reason == slot
                    && let Some(node) = unhealthy_node(status) =>
            {
                (slot, compose!("not started yet, because node {node} is unhealthy after its maintenance"))
            }
            // The wait for a slot that the plan uses itself is no problem, and its finished sentence may have a command.
            Some(next) if next.reason == slot && in_progress > 0 => {
                (slot, said(status, slot, &messages::awaiting_slot(in_progress)))
            }
            Some(next) => (&*next.reason, said(status, &next.reason, &next.message)),
            None if in_progress > 0 && !is_listed => (
                slot,
                compose!(
                    "plan {} has other nodes in progress, and its run does not have this one",
                    self.name()
                ),
            ),
            None => return None,
        };
        Some(Blocker::of(reason, Problem::info(reason, message)))
    }
}

/// Returns a node in maintenance that lacks something since its work.
fn unhealthy_node(status: &DrainPlanStatus) -> Option<&str> {
    let problems = status.problems().iter();
    let unhealthy = problems
        .filter(|it| it.has(WarningReason::WatchedNodeUnhealthy) || it.has(ProblemReason::NodeUnhealthy));
    let is_in_maintenance = |name: &&String| {
        status.nodes.iter().any(|it| it.name == **name && it.phase == NodePhase::Maintenance)
    };
    unhealthy.flat_map(|it| &it.nodes).find(is_in_maintenance).map(String::as_str)
}

/// Returns the message of a reason with its parts. Without such a problem, that is the finished one.
fn said(status: &DrainPlanStatus, reason: &str, finished: &str) -> Message {
    status
        .problems()
        .iter()
        .find(|it| it.reason == reason)
        .map_or_else(|| finished.into(), Problem::to_message)
}
