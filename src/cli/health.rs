//! Is all well with the controller and the plans? The first part of `kubectl drainplan status` without a name.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use kube::ResourceExt as _;
use kube::core::DeserializeGuard;
use serde::Serialize;

use super::source::Source;
use super::status::cause::{self, Cause};
use super::table::{Table, instant, paragraph};
use super::{controller_lease, status};
use crate::api::words::{count, plural};
use crate::api::{DrainPlan, PlanPhase};

/// How many plans the text shows, and how many lines of a message.
const MAX_PLANS: usize = 20;
const MAX_LINES: usize = 14;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Health {
    /// Why no controller runs the plans.
    controller_problem: Option<String>,
    /// What the user may not read.
    not_checked: Vec<&'static str>,
    /// All plans that have not completed, those that need attention first.
    plans: Vec<PlanHealth>,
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
    #[serde(skip)]
    zone: Option<TimeZone>,
}

impl Health {
    /// `plans` is `None` if they may not be listed.
    pub async fn of(source: &Source, plans: Option<&[DeserializeGuard<DrainPlan>]>) -> Self {
        let mut health = Self {
            plans: plans.into_iter().flatten().filter_map(PlanHealth::of).collect(),
            ..Self::default()
        };
        if plans.is_none() {
            health
                .not_checked
                .push("you may not list DrainPlans, so plans show only by the nodes that they hold");
        }
        let has_work = health.plans.iter().any(PlanHealth::needs_controller);
        if let Source::Live(live) = source {
            match controller_lease::read(live.once()).await {
                Some(leases) if has_work => health.controller_problem = controller_lease::problem_of(&leases),
                Some(leases) if !leases.is_empty() => {
                    health.controller_problem = controller_lease::describe(&leases, Timestamp::now());
                }
                None if has_work => health
                    .not_checked
                    .push("you may not list Leases, so it is not known whether the controller runs"),
                _ => {}
            }
        }
        for plan in &mut health.plans {
            if health.controller_problem.is_some() && plan.needs_controller() {
                plan.needs_attention = true;
                plan.messages.insert(0, "no controller runs this plan, so its status may be old".to_owned());
            }
        }
        health.plans.sort_by_key(|plan| {
            (!plan.needs_attention, plan.stopped_by.is_empty(), !plan.needs_controller())
        });
        health
    }

    pub fn needs_attention(&self) -> bool {
        self.plans.iter().any(|plan| plan.needs_attention)
    }

    /// Whether the cause of a plan names a node already.
    pub fn is_stopped_by(&self, node: &str) -> bool {
        self.plans.iter().flat_map(|plan| &plan.stopped_by).any(|name| name == node)
    }

    pub fn text(&self, width: usize, cluster_flags: &str) -> Option<String> {
        let bad = self.plans.iter().filter(|plan| plan.needs_attention).count();
        let verdict = (bad > 0).then(|| {
            format!(
                "{bad} of {} {} attention (!).",
                count(self.plans.len(), "plan"),
                plural(bad, "needs", "need")
            )
        });
        let unknown = self.not_checked.iter().map(|why| format!("Not checked: {why}."));
        let head: String = self
            .controller_problem
            .iter()
            .cloned()
            .chain(verdict)
            .chain(unknown)
            .map(|text| paragraph(&text, width))
            .collect();

        let mut table = Table::new(&["PLAN", "STATE", "NEXT WINDOW", "ETA"], width);
        for plan in self.plans.iter().take(MAX_PLANS) {
            let [window, end] =
                [plan.next_window, plan.expected_end].map(|at| at.map_or_else(|| "-".to_owned(), instant));
            table.set_zone(plan.zone.clone());
            table.row(vec![
                plan.name.clone(),
                format!("{}{}", plan.state, if plan.needs_attention { " (!)" } else { "" }),
                window,
                end,
            ]);
            // A plan that needs attention must stay on the screen.
            let is_brief = plan.remedy.is_some() || (bad > 0 && !plan.needs_attention);
            let count = if is_brief && self.controller_problem.is_none() { 1 } else { usize::MAX };
            for message in plan.messages.iter().take(count) {
                table.shortened(
                    "- ",
                    message,
                    MAX_LINES,
                    &format!("kubectl drainplan status {} --all", plan.name),
                );
            }
            if let Some(remedy) = &plan.remedy {
                table.command(format!("{remedy}{cluster_flags}"));
            }
        }
        if self.plans.len() > MAX_PLANS {
            table.sentence(&format!("and {} more; -o json lists all plans", self.plans.len() - MAX_PLANS));
        }
        let parts: Vec<String> = [head, table.render()].into_iter().filter(|part| !part.is_empty()).collect();
        (!parts.is_empty()).then(|| parts.join("\n"))
    }
}

impl PlanHealth {
    fn of(DeserializeGuard(plan): &DeserializeGuard<DrainPlan>) -> Option<Self> {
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
                    messages: vec![message],
                    ..Self::default()
                });
            }
        };
        let state = match plan.status.as_ref().and_then(|status| status.phase) {
            _ if plan.metadata.deletion_timestamp.is_some() => "Deleting".to_owned(),
            Some(PlanPhase::Completed) => return None,
            Some(phase) => format!("{phase:?}"),
            None => "New".to_owned(),
        };
        let cause = Cause::of(plan);
        Some(Self {
            name: plan.name_any(),
            state,
            // A plan that has failed for good is history. The nodes that it has left cordoned are listed by themselves.
            needs_attention: !plan.has_ended() && status::is_blocked(plan),
            next_window: status::next_window(plan),
            expected_end: plan.status.as_ref().and_then(|status| Some(status.expected_end.as_ref()?.0)),
            messages: messages(plan, cause.as_ref()),
            remedy: cause.and_then(|cause| cause.remedy),
            stopped_by: plan
                .status
                .iter()
                .flat_map(|status| &status.stopped_by)
                .map(|node| node.name.clone())
                .collect(),
            zone: plan.spec.time_zone(),
        })
    }

    fn needs_controller(&self) -> bool {
        self.state != "Failed"
    }
}

/// Says what a plan does, why its next node waits, and what to change.
fn messages(plan: &DrainPlan, cause: Option<&Cause<'_>>) -> Vec<String> {
    let mut messages = Vec::from_iter(cause.map(|cause| cause.message.clone()));
    if plan.status.as_ref().and_then(|status| status.observed_generation) < plan.metadata.generation {
        messages.push("no controller has processed the present spec yet".to_owned());
    }
    let Some(status) = &plan.status else { return messages };
    match status.phase {
        _ if plan.metadata.deletion_timestamp.is_some() => {}
        Some(PlanPhase::Suspended) => messages.push(format!(
            "the plan drains nothing until you run: kubectl drainplan resume {}",
            plan.name_any()
        )),
        Some(PlanPhase::NoNodes) => messages.push(format!(
            "compare the selector {} with: kubectl get nodes --show-labels",
            serde_json::json!(plan.spec.nodes.selector)
        )),
        Some(PlanPhase::Checked) => {
            messages.push("the plan drains nothing until you remove spec.preflightOnly".to_owned());
        }
        Some(PlanPhase::Running | PlanPhase::Failed) => {
            messages.extend(status.node_counts.as_ref().map(ToString::to_string));
        }
        _ => {}
    }
    messages.extend(cause::sentences(plan, status, cause));
    messages
}
