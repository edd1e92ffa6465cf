//! The answer, as people and programs read it.

use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt;
use serde::Serialize;

use super::course::{Course, NodeCourse, WaitCourse, maintenance};
use super::gaps::{self, NotChecked};
use super::question::Question;
use super::unread::{absent_kinds, describe_absent};
use super::verdict::Verdict;
use crate::api::words::{count, list};
use crate::api::{DrainPlan, DrainPlanStatus, NodePhase, NodeReason, PlanWarning, Problem, WarningReason};
use crate::planner::{Calendar, impact_as_problems, refused_losses, remedies, selects};

/// When a plan will be done, and what holds it up. Programs read its JSON, so its keys stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Forecast {
    pub plan: String,
    pub result: Verdict,
    /// The time of the forecast.
    pub now: Timestamp,
    pub starts_at: Option<Timestamp>,
    /// `None` if the plan does not end.
    pub ends_at: Option<Timestamp>,
    /// Why the plan does not end.
    pub message: Option<String>,
    /// From the start to the end.
    pub seconds: Option<i64>,
    /// Whether the plan ends in the window in which it starts; `None` without windows.
    pub fits_window: Option<bool>,
    /// When that window closes.
    pub window_closes_at: Option<Timestamp>,
    /// In the order of their start. Blocked ones come last.
    pub nodes: Vec<NodeForecast>,
    /// The budgets that nodes wait on, those that cost the most time first.
    pub budgets: Vec<BudgetForecast>,
    /// Changes of the plan that save time. Each saving counts from the plan as it is.
    pub faster_by: Vec<FasterBy>,
    /// With `pace.order: Fastest`, more nodes at once than these do not make the plan end earlier.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enough_nodes: Option<usize>,
    /// The limit `--max-cordoned-nodes` of the controller, if it keeps the plan from taking more nodes at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cordon_limit: Option<usize>,
    /// Whether changes were not tried, because their simulations take too long.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub advice_stopped_early: bool,
    pub no_room_for: Vec<NoRoom>,
    /// The risks that the plan takes in order to go on.
    pub warnings: Vec<PlanWarning>,
    /// What the run costs even if it succeeds.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub impact: Vec<PlanWarning>,
    /// The same, with all objects that suffer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<Problem>,
    /// What has held nodes during the simulation.
    #[serde(skip)]
    pub errors: Vec<Problem>,
    /// What the cluster has that may change the answer, and that the forecast cannot judge.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_checked: Vec<NotChecked>,
    /// What was not read, and could change the result.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unread: Vec<Problem>,
    pub assumed: Assumed,
    /// The other end of the range, unless the plan does not end.
    pub slowest: Option<Slowest>,
    /// Why that end is missing, if its simulation has met a limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slowest_declined: Option<String>,
}

/// How the plan ends in the worst case: pods start slowly and use their whole grace period, and all that is in doubt goes wrong.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Slowest {
    /// `None` if the plan does not end then.
    pub ends_at: Option<Timestamp>,
    pub seconds: Option<i64>,
    pub fits_window: Option<bool>,
    pub blocked_nodes: usize,
    /// Why a node is blocked then or has its pods deleted, why the plan does not end, or what its new machines risk.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
}

impl Forecast {
    /// Sums up both ends of the range, and what was not read.
    pub(super) fn verdict(&self) -> Verdict {
        let is_bad = |ends_at: Option<Timestamp>, fits_window, blocked| {
            ends_at.is_none() || fits_window == Some(false) || blocked > 0
        };
        let is_slowest_bad = |slowest: &Slowest| {
            is_bad(slowest.ends_at, slowest.fits_window, slowest.blocked_nodes) || slowest.message.is_some()
        };
        if is_bad(self.ends_at, self.fits_window, self.blocked_nodes())
            || self.warnings.iter().any(PlanWarning::foresees_failure)
            || (self.nodes.is_empty() && self.problems.iter().any(Problem::is_error))
        {
            Verdict::Fails
        } else if self.describe_deletions().is_some() {
            Verdict::ForcesPods
        } else if self.slowest.as_ref().is_some_and(is_slowest_bad) {
            Verdict::MayFail
        } else if self.slowest.is_none() || !self.unread.is_empty() {
            Verdict::Unknown
        } else {
            Verdict::Succeeds
        }
    }

    /// Names the nodes on which the plan deletes pods without asking their PDBs.
    #[must_use]
    pub fn describe_deletions(&self) -> Option<String> {
        let nodes: Vec<&String> =
            self.nodes.iter().filter(|node| node.deletes_pods).map(|node| &node.name).collect();
        (!nodes.is_empty()).then(|| {
            format!(
                "the plan deletes the pods that are left at the deadline of {} (onNodeTimeout: DeletePods)",
                list(&nodes)
            )
        })
    }

    /// Returns why the plan fails in the worst case, if it does so only there.
    #[must_use]
    pub fn worst_failure(&self) -> Option<&str> {
        if self.result == Verdict::MayFail { self.slowest.as_ref()?.message.as_deref() } else { None }
    }

    /// Returns how many nodes are not drained when the plan ends.
    #[must_use]
    pub fn blocked_nodes(&self) -> usize {
        self.nodes.iter().filter(|node| node.blocked).count()
    }

    /// Says which changes of the plan save time, and which do not.
    #[must_use]
    pub fn describe_pace(&self) -> Option<String> {
        let faster =
            self.faster_by.iter().map(|faster| format!("{} saves {}.", faster.change, span(faster.seconds)));
        let enough = self.enough_nodes.map(|nodes| match nodes {
            1 => "In the fastest order, more than 1 node at once gains nothing.".to_owned(),
            _ => format!("In the fastest order, more than {nodes} nodes at once gain nothing."),
        });
        let limit = self.cordon_limit.map(|limit| {
            format!(
                "The controller allows {limit} (maxCordonedNodes), so more nodes at once need a higher limit."
            )
        });
        let stopped = self.advice_stopped_early.then(|| "The search for advice has stopped early, because its simulations take long. To try a change, forecast the changed plan, or a changed PDB with --with.".to_owned());
        let sentences: Vec<String> = faster.chain(enough).chain(limit).chain(stopped).collect();
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Says how the plan ends in the worst case, unless that makes no difference.
    #[must_use]
    pub fn describe_slowest(&self) -> Option<String> {
        if let Some(limit) = &self.slowest_declined {
            return Some(format!("There is no forecast of the worst case: {limit}."));
        }
        let slowest = self.slowest.as_ref()?;
        let blocked = self.blocked_nodes();
        let result = match slowest.seconds {
            None => "does not end".to_owned(),
            Some(_) if slowest.blocked_nodes > blocked => {
                format!(
                    "fails, with {} of {} blocked",
                    slowest.blocked_nodes,
                    count(self.nodes.len(), "node")
                )
            }
            Some(seconds) if slowest.fits_window == Some(false) && self.fits_window == Some(true) => {
                format!("takes {}, and does not fit its window", span(seconds))
            }
            Some(seconds) if Some(seconds) > self.seconds => format!("takes {}", span(seconds)),
            Some(_) => return None,
        };
        Some(format!("In the worst case, the plan {result}."))
    }
}

/// What cannot be known.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Assumed {
    /// How long pods take to stop; `None`: as long as their preStop hook and a moment.
    pub termination_seconds: Option<u64>,
    /// How long the maintenance of a node takes, if the plan waits for it.
    pub maintenance_seconds: Option<u64>,
    /// Plans that run at the same time, and may be in the way.
    pub other_plans: Vec<String>,
    /// The kinds of which the files have no object.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub absent_kinds: Vec<&'static str>,
}

impl Assumed {
    /// Says what is assumed.
    #[must_use]
    pub fn describe(&self) -> String {
        let span = |seconds: u64| span(i64::try_from(seconds).unwrap_or(i64::MAX));
        let termination = self.termination_seconds.map_or_else(
            || "soon after their preStop hook".to_owned(),
            |seconds| format!("within {}", span(seconds)),
        );
        let maintenance = self
            .maintenance_seconds
            .map(|seconds| format!(" It counts {} for the maintenance of a node.", span(seconds)));
        let others = (!self.other_plans.is_empty()).then(|| {
            format!(" Other plans go on meanwhile, and may be in the way: {}.", self.other_plans.join(", "))
        });
        format!(
            "The forecast assumes that no webhook refuses a request, that new pods start as fast as the old ones, and that pods stop \
             {termination}.{}{}{}",
            maintenance.unwrap_or_default(),
            others.unwrap_or_default(),
            describe_absent(&self.absent_kinds).map_or_default(|absent| format!(" {absent}"))
        )
    }
}

/// What will happen to a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeForecast {
    pub name: String,
    pub starts_at: Option<Timestamp>,
    pub ends_at: Option<Timestamp>,
    /// The plan ends before the node is drained.
    pub blocked: bool,
    /// The plan deletes the pods that are left at its deadline (`onNodeTimeout: DeletePods`).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub deletes_pods: bool,
    /// Why the node is blocked or is left out, as one word and as a sentence.
    pub reason: Option<String>,
    pub message: Option<String>,
    pub waits: Vec<Wait>,
}

/// A time in which pods of a node wait.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Wait {
    pub from: Timestamp,
    pub until: Timestamp,
    pub reason: String,
    /// Namespace and name of the budget, if the pods have one.
    pub budget: Option<String>,
    pub pods: usize,
    pub message: String,
}

/// A budget that nodes wait on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BudgetForecast {
    pub namespace: String,
    pub name: String,
    /// How long at least one node waits on it.
    pub seconds: i64,
    pub faster_by: Vec<FasterBy>,
}

/// A change that saves time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FasterBy {
    /// The field to write, such as `maxUnavailable: 2`.
    pub change: String,
    /// By how much the plan ends earlier.
    pub seconds: i64,
}

/// Pods that find no node for a while, or at all.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NoRoom {
    pub namespace: String,
    /// Kind and name of their workload.
    pub owner: String,
    /// The largest number at the same time.
    pub pods: usize,
    pub from: Timestamp,
    /// `None` if they find none until the plan ends.
    pub until: Option<Timestamp>,
    /// How long they wait for a node, without the times between.
    pub seconds: i64,
}

impl NoRoom {
    /// Says how long they wait for a node.
    #[must_use]
    pub fn how_long(&self) -> String {
        self.until.map_or_else(|| "until another node fits".to_owned(), |_| span(self.seconds))
    }
}

pub fn report(
    plan: &DrainPlan,
    question: &Question,
    course: Course,
    budgets: Vec<BudgetForecast>,
) -> Forecast {
    let maintenance = maintenance(plan, question).map(|setup| setup.takes.as_secs());
    let is_other = |other: &&DrainPlan| {
        let has_ended = other.status.as_ref().is_some_and(DrainPlanStatus::run_has_ended);
        other.name_any() != question.plan && !other.spec.suspend && !other.spec.preflight_only && !has_ended
    };
    let other_plans = question.plans.iter().filter(is_other).map(ResourceExt::name_any).collect();
    let not_checked = gaps::of(&question.cluster, plan, &course);
    let starts_at = course.started_at;
    let ends_at = course.ended_at;
    let calendar = Calendar::of(&plan.spec).ok().filter(|calendar| !calendar.is_always_open());
    let window = calendar.and_then(|calendar| calendar.open_at(starts_at?));
    let closes_at = window.and_then(|window| window.closes);
    let mut nodes: Vec<NodeForecast> =
        course.nodes.into_iter().map(|(name, course)| node(name, course, ends_at)).collect();
    // Causes come before their consequences, because readers show only the first blocked nodes.
    nodes.sort_by_cached_key(|node| {
        let is_consequence = node.reason.as_deref() == Some(NodeReason::PlanEnded.as_str());
        (node.blocked, is_consequence, node.starts_at, node.name.clone())
    });
    let mut warnings = course.warnings;
    // `faster_by` has the present saving.
    warnings.retain(|warning| warning.known_reason() != Some(WarningReason::FasterOrder));
    let (refused, problems) = impact(plan, question, &nodes);
    Forecast {
        plan: plan.name_any(),
        result: Verdict::Unknown,
        unread: Vec::new(),
        now: question.now,
        starts_at,
        ends_at,
        message: course.message,
        warnings,
        impact: Problem::to_impact(&problems),
        problems: [refused, problems].concat(),
        errors: course.errors.into_values().collect(),
        not_checked,
        seconds: ends_at.zip(starts_at).map(|(end, start)| end.duration_since(start).as_secs()),
        fits_window: window.map(|_| closes_at.is_none_or(|closes| ends_at.is_some_and(|end| end <= closes))),
        window_closes_at: closes_at,
        nodes,
        budgets,
        faster_by: Vec::new(),
        enough_nodes: None,
        cordon_limit: None,
        advice_stopped_early: false,
        no_room_for: course
            .without_room
            .into_iter()
            .map(|((namespace, owner), unplaced)| NoRoom {
                namespace: namespace.to_string(),
                owner,
                pods: unplaced.pods,
                from: unplaced.since,
                until: unplaced.until,
                seconds: unplaced.total.as_secs(),
            })
            .collect(),
        assumed: Assumed {
            termination_seconds: question.assumptions.termination.map(|time| time.as_secs()),
            maintenance_seconds: maintenance,
            other_plans,
            absent_kinds: absent_kinds(&question.cluster),
        },
        slowest: None,
        slowest_declined: None,
    }
}

/// Formats seconds, such as `1h 4m`. Seconds are left out of longer times.
#[must_use]
pub fn span(seconds: i64) -> String {
    crate::api::words::span(SignedDuration::from_secs(seconds))
}

fn node(name: String, course: NodeCourse, plan_ends: Option<Timestamp>) -> NodeForecast {
    let blocked = course.phase != Some(NodePhase::Done) && course.phase != Some(NodePhase::Skipped);
    let (reason, message) =
        if blocked || course.started_at.is_none() { (course.reason, course.message) } else { (None, None) };
    NodeForecast {
        name,
        starts_at: course.started_at,
        ends_at: course.ended_at,
        blocked,
        deletes_pods: course.deletes_pods,
        reason,
        message,
        waits: course.waits.into_iter().map(|of| wait(of, plan_ends)).collect(),
    }
}

fn wait(of: WaitCourse, plan_ends: Option<Timestamp>) -> Wait {
    Wait {
        from: of.from,
        until: of.until.or(plan_ends).unwrap_or(of.from),
        reason: of.cause.reason,
        budget: of.cause.budget.map(|(namespace, name)| format!("{namespace}/{name}")),
        pods: of.pods,
        message: of.message,
    }
}

/// Returns the losses that the plan refuses, and the impact of the nodes that are still to be drained. If no node needs maintenance yet,
/// any of them may.
fn impact(plan: &DrainPlan, question: &Question, nodes: &[NodeForecast]) -> (Vec<Problem>, Vec<Problem>) {
    let Question { cluster, settings, now, .. } = question;
    let selected = cluster.nodes().filter(|node| selects(&plan.spec.nodes, node));
    let selected: Vec<&str> = selected.map(|node| &*node.name).collect();
    let coming =
        nodes.iter().filter(|node| node.ends_at.is_none_or(|end| end.as_second() >= now.as_second()));
    let coming = coming.filter(|node| node.blocked || node.reason.is_none()).map(|node| node.name.as_str());
    let coming = if nodes.is_empty() { selected.clone() } else { coming.collect() };
    // A later run takes the other nodes, and one paste should cover them too.
    let in_any_run = if plan.spec.repeats() { selected } else { coming.clone() };
    let mut refused =
        Vec::from_iter(refused_losses(cluster, &plan.spec, in_any_run, settings, *now).into_values());
    for problem in &mut refused {
        remedies::for_manager(plan, problem);
    }
    (refused, impact_as_problems(cluster, &plan.spec, coming, settings, *now))
}
