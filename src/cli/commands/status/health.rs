//! Is all well with the controller and the plans? The first part of `kubectl drainplan status` without a name.

use drainplan_model::api::{DrainPlan, DrainPlanStatus, Message, PlanPhase, Problem, WarningReason};
use drainplan_model::cluster::Cluster;
use drainplan_planner::planner::Unplanned;
use jiff::Timestamp;
use kube::ResourceExt as _;
use kube::core::DeserializeGuard;
use serde::Serialize;

use super::later_plan;
use crate::cli::read::controller_lease;
use crate::cli::read::source::Source;
use crate::cli::show::frame::Subject;
use crate::cli::show::problems::{Pen, text_of};
use crate::cli::show::{headline, plan_problems};
use crate::cli::terminal::layout::Layout;

/// How many plans the text shows, and how many lines of problems: for the worst plan, and for each other one.
const MAX_PLANS: usize = 20;
const LINES_OF_WORST: usize = 17;
const LINES_OF_OTHER: usize = 6;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Health {
    /// Why no controller runs the plans.
    #[serde(serialize_with = "as_sentence")]
    controller_problem: Option<Message>,
    /// Why chat messages do not arrive.
    #[serde(serialize_with = "as_sentence", skip_serializing_if = "Option::is_none")]
    chat_problem: Option<Message>,
    /// What the user may not read.
    not_checked: Vec<&'static str>,
    /// All plans that have not completed, those that need attention first.
    plans: Vec<PlanHealth>,
    /// The nodes that need a reboot, and that no plan for reboots selects.
    nodes_without_plan: Vec<String>,
    /// What that means. It is an error if no repeating plan for reboots exists.
    #[serde(skip_serializing_if = "Option::is_none")]
    reboot_problem: Option<Problem>,
    /// Whether the plans could not be listed.
    #[serde(skip)]
    pub lacks_plans: bool,
    /// Whether a Lease shows a controller that runs the plans.
    #[serde(skip)]
    has_controller: bool,
    /// A reboot by hand that has completed since the last run of any plan.
    #[serde(skip)]
    last_reboot: Option<DrainPlan>,
}

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct PlanHealth {
    name: String,
    /// The phase, or `New`, `Deleting` or `Unreadable`.
    state: String,
    needs_attention: bool,
    next_window: Option<Timestamp>,
    expected_end: Option<Timestamp>,
    /// The worst cause comes first.
    messages: Vec<String>,
    /// What to run against that cause.
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy: Option<String>,
    #[serde(skip)]
    stopped_by: Vec<String>,
    problems: Vec<Problem>,
    /// Why the status cannot be up to date, although a controller runs.
    #[serde(skip)]
    doubt: Option<Message>,
    /// Whether the plan has failed, and a retry has taken its place. The text then leaves the plan out.
    #[serde(skip)]
    is_retried: bool,
    /// Absent if the plan is unreadable.
    #[serde(skip)]
    plan: Option<DrainPlan>,
}

impl Health {
    /// `plans` is `None` if they may not be listed.
    pub async fn of(
        source: &Source,
        cluster: &Cluster,
        plans: Option<&[DeserializeGuard<DrainPlan>]>,
    ) -> Self {
        let now = source.now();
        let mut health = Self {
            plans: plans.into_iter().flatten().filter_map(|plan| PlanHealth::of(plan, now)).collect(),
            lacks_plans: plans.is_none(),
            ..Self::default()
        };
        if plans.is_none() {
            health
                .not_checked
                .push("you may not list DrainPlans, so plans show only by the nodes that they reserve");
        }
        let has_work = health.plans.iter().any(PlanHealth::needs_controller);
        // Files without plans may have left them out.
        let mut requires_plan = plans.is_some_and(|plans| !plans.is_empty());
        if !source.may_lack_objects() {
            let leases = source.leases().await;
            requires_plan = leases.as_deref().is_none_or(controller_lease::requires_reboot_plan);
            health.chat_problem = leases.as_deref().and_then(controller_lease::chat_problem);
            match leases {
                Some(leases) if has_work => {
                    health.controller_problem = controller_lease::problem_of(&leases, now);
                    health.has_controller = health.controller_problem.is_none();
                }
                Some(leases) if !leases.is_empty() => {
                    health.controller_problem = controller_lease::why_not_running(&leases, now);
                }
                None if has_work => health
                    .not_checked
                    .push("you may not list Leases, so it is not known whether the controller runs"),
                _ => {}
            }
        }
        let readable =
            plans.and_then(|all| all.iter().map(|it| it.0.as_ref().ok()).collect::<Option<Vec<_>>>());
        if let Some(plans) = readable {
            let is_listed = |plan: &&DrainPlan| health.plans.iter().any(|it| it.name == plan.name_any());
            health.last_reboot = later_plan::reboot(&plans, now).filter(|plan| !is_listed(plan)).cloned();
            for listed in health.plans.iter_mut().filter(|listed| listed.state == "Failed") {
                let failed = listed.plan.as_ref().filter(|plan| !awaits_workload(plan));
                listed.is_retried = failed.is_some_and(|plan| later_plan::retry(&plans, plan).is_some());
            }
            let unplanned = Unplanned::of(cluster, plans, requires_plan);
            health.nodes_without_plan = unplanned.nodes.iter().map(ToString::to_string).collect();
            health.reboot_problem = unplanned.problem();
        }
        for plan in &mut health.plans {
            if health.controller_problem.is_some() && plan.needs_controller() {
                plan.needs_attention = true;
                plan.messages.insert(0, "no controller runs this plan, so its status may be old".to_owned());
            } else if !source.may_lack_objects()
                && let Some(why) = plan.plan.as_ref().and_then(|it| plan_problems::overdue(it, now))
            {
                plan.needs_attention = true;
                plan.messages.insert(0, why.whole());
                plan.problems.insert(0, Problem::error("Outdated", why.clone()));
                plan.doubt = Some(why);
            }
        }
        health.plans.sort_by_key(|plan| {
            (!plan.needs_attention, plan.stopped_by.is_empty(), !plan.needs_controller())
        });
        health
    }

    pub fn needs_attention(&self) -> bool {
        self.plans.iter().any(|plan| plan.needs_attention)
            || self.reboot_problem.as_ref().is_some_and(Problem::is_error)
    }

    /// Whether a plan waits for a window or a signal.
    pub fn has_waiting_plan(&self) -> bool {
        self.plans.iter().any(|plan| plan.state == "Scheduled")
    }

    /// Whether the cause of a plan names a node already.
    pub fn is_stopped_by(&self, node: &str) -> bool {
        self.plans.iter().flat_map(|plan| &plan.stopped_by).any(|name| name == node)
    }

    pub fn text(&self, layout: &Layout) -> Option<String> {
        let wording =
            headline::with_windows(layout.wording(), self.plans.iter().filter_map(|it| it.plan.as_ref()));
        let pen = Pen { layout, wording };
        let new = if self.needs_attention() { Problem::error } else { Problem::info };
        let mut general = Vec::from_iter(self.controller_problem.clone().map(|why| new("NoController", why)));
        general.extend(self.reboot_problem.clone());
        general.extend(self.chat_problem.clone().map(|why| Problem::warning("ChatBroken", why)));
        general.extend(
            self.not_checked.iter().map(|why| Problem::warning("NotChecked", format!("Not checked: {why}"))),
        );
        let mut parts = vec![pen.all(&general)];
        parts.extend(self.last_reboot.as_ref().map(|plan| later_plan::text(plan, layout)));
        let rooms = std::iter::once(LINES_OF_WORST).chain(std::iter::repeat(LINES_OF_OTHER));
        let shown: Vec<&PlanHealth> = self.plans.iter().filter(|plan| !plan.is_retried).collect();
        parts.extend(shown.iter().take(MAX_PLANS).zip(rooms).map(|(plan, room)| plan.text(&pen, room)));
        if shown.len() > MAX_PLANS {
            parts.push(format!(
                "and {} more: kubectl drainplan list{}\n",
                shown.len() - MAX_PLANS,
                layout.flags.kubectl
            ));
        }
        if self.has_controller {
            parts.push(text_of(&pen.cut_prose("✓ ", &console::Style::new(), "the controller runs", 1)));
        }
        parts.retain(|part| !part.is_empty());
        (!parts.is_empty()).then(|| parts.join("\n"))
    }
}

/// Whether a workload has not recovered from the plan's drains. That is no history, even if the plan has ended.
fn awaits_workload(plan: &DrainPlan) -> bool {
    let mut problems = plan.status.iter().flat_map(DrainPlanStatus::problems);
    problems.any(|problem| problem.has(WarningReason::WorkloadNotBack))
}

impl PlanHealth {
    fn of(DeserializeGuard(plan): &DeserializeGuard<DrainPlan>, now: Timestamp) -> Option<Self> {
        let plan = match plan {
            Ok(plan) => plan,
            Err(invalid) => {
                let name = invalid.metadata.name.clone().unwrap_or_default();
                let message = format!(
                    "cannot read plan {name} ({}): upgrade the plugin, or correct it with kubectl edit drainplan {name}",
                    invalid.error
                );
                return Some(Self {
                    name,
                    state: "Unreadable".to_owned(),
                    needs_attention: true,
                    problems: vec![Problem::error("Unreadable", message.as_str())],
                    messages: vec![message],
                    ..Self::default()
                });
            }
        };
        let state = match plan.status.as_ref().and_then(|status| status.phase) {
            _ if plan.metadata.deletion_timestamp.is_some() => "Deleting".to_owned(),
            Some(PlanPhase::Completed) if !awaits_workload(plan) => return None,
            Some(phase) => format!("{phase:?}"),
            None => "New".to_owned(),
        };
        let problems = plan_problems::of_plan(plan, now);
        Some(Self {
            name: plan.name_any(),
            state,
            // A plan that has failed for good is history. The nodes that it has left cordoned are listed by themselves.
            needs_attention: !plan.has_ended() && plan_problems::is_blocked(plan),
            next_window: headline::next_window(plan, now),
            expected_end: plan.status.as_ref().and_then(|status| Some(status.expected_end.as_ref()?.0)),
            messages: problems.iter().map(|problem| problem.to_message().whole()).collect(),
            remedy: problems
                .first()
                .filter(|worst| worst.is_error())
                .and_then(|worst| worst.message.remedies.first())
                .map(ToString::to_string),
            stopped_by: plan
                .status
                .iter()
                .flat_map(|status| &status.stopped_by)
                .map(|node| node.name.clone())
                .collect(),
            problems,
            doubt: None,
            is_retried: false,
            plan: Some(plan.clone()),
        })
    }

    fn text(&self, pen: &Pen<'_>, room: usize) -> String {
        let Some(plan) = &self.plan else { return pen.all(&self.problems) };
        let none = DrainPlanStatus::default();
        let status = plan.status.as_ref().unwrap_or(&none);
        let pen = &Pen { layout: pen.layout, wording: pen.wording.clone().with_nodes_of(status) };
        let subject = Subject { plan: Some(plan), status, doubt: self.doubt.as_ref(), is_interrupted: false };
        let (mut lines, problems) = subject.head(pen);
        if !plan.has_ended() || awaits_workload(plan) {
            lines.extend(subject.problems(pen, &problems, room));
        }
        text_of(&lines)
    }

    fn needs_controller(&self) -> bool {
        !matches!(self.state.as_str(), "Failed" | "Completed")
    }
}

#[allow(clippy::ref_option, reason = "serde asks for a reference")]
fn as_sentence<S: serde::Serializer>(message: &Option<Message>, to: S) -> Result<S::Ok, S::Error> {
    message.as_ref().map(Message::whole).serialize(to)
}
