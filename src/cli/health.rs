//! Is all well with the controller and the plans? The first part of `kubectl drainplan status` without a name.

use jiff::Timestamp;
use kube::ResourceExt as _;
use kube::core::DeserializeGuard;
use serde::Serialize;

use super::source::Source;
use super::table::{Table, instant, paragraph};
use super::{controller_lease, status};
use crate::api::words::{count, plural};
use crate::api::{DrainPlan, Outlook, PlanPhase, condition};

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

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct PlanHealth {
    name: String,
    /// The phase, or `New`, `Deleting` or `Unreadable`.
    state: String,
    needs_attention: bool,
    next_window: Option<Timestamp>,
    expected_end: Option<Timestamp>,
    messages: Vec<String>,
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
        health.plans.sort_by_key(|plan| (!plan.needs_attention, !plan.needs_controller()));
        health
    }

    pub fn needs_attention(&self) -> bool {
        self.plans.iter().any(|plan| plan.needs_attention)
    }

    pub fn text(&self, width: usize) -> Option<String> {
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
            table.row(vec![
                plan.name.clone(),
                format!("{}{}", plan.state, if plan.needs_attention { " (!)" } else { "" }),
                window,
                end,
            ]);
            for message in &plan.messages {
                table.shortened("- ", message, MAX_LINES, &format!("kubectl drainplan status {}", plan.name));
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
                    next_window: None,
                    expected_end: None,
                    messages: vec![message],
                });
            }
        };
        let state = match plan.status.as_ref().and_then(|status| status.phase) {
            _ if plan.metadata.deletion_timestamp.is_some() => "Deleting".to_owned(),
            Some(PlanPhase::Completed) => return None,
            Some(phase) => format!("{phase:?}"),
            None => "New".to_owned(),
        };
        Some(Self {
            name: plan.name_any(),
            state,
            // A plan that has failed for good is history. The nodes that it has left cordoned are listed by themselves.
            needs_attention: !status::has_ended(plan) && status::is_blocked(plan),
            next_window: status::next_window(plan),
            expected_end: plan.status.as_ref().and_then(|status| Some(status.expected_end.as_ref()?.0)),
            messages: messages(plan),
        })
    }

    fn needs_controller(&self) -> bool {
        self.state != "Failed"
    }
}

/// Says what a plan does, why its next node waits, and what to change.
fn messages(plan: &DrainPlan) -> Vec<String> {
    let mut messages = Vec::new();
    if plan.status.as_ref().and_then(|status| status.observed_generation) < plan.metadata.generation {
        messages.push("no controller has processed the present spec yet".to_owned());
    }
    let Some(status) = &plan.status else { return messages };
    let ready = status.condition(condition::READY).map_or("", |ready| &ready.message);
    for warning in status.warnings.iter().filter(|warning| !ready.contains(&warning.message)) {
        messages.push(format!("warning: {}", warning.message));
    }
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
        _ => messages.extend(
            status
                .waiting_for
                .iter()
                .filter(|next| !ready.contains(&next.message))
                .map(|next| format!("next node: {}", next.message)),
        ),
    }
    if !ready.is_empty() {
        messages.push(ready.to_owned());
    }
    messages.extend(status::idle_deadline(status));
    let worst = status.nodes.iter().flat_map(|node| &node.waiting).rev().max_by_key(|pod| pod.outlook);
    if let Some(pod) = worst
        && pod.outlook != Outlook::WillClear
        && !status.run_has_ended()
    {
        messages.push(format!("pod {}/{}: {}", pod.namespace, pod.pod, pod.message));
    }
    messages
}
