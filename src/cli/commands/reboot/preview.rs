//! What a person should know before nodes are rebooted.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use drainplan_model::api::words::{count, list};
use drainplan_model::api::{
    Command, DrainPlan, Loss, NodeReason, Problem, Reason, Remedy, RemedyKind, Then, WaitFor, WarningReason,
    Wording, compose,
};
use drainplan_model::cluster::{Claim, Node};
use drainplan_planner::planner::{
    Claimant, CordonedNode, impact_as_problems, refused_losses, selects, shows,
};
use drainplan_simulate::forecast::{self, Forecast, NoForecast, NodeForecast, Question};
use kube::ResourceExt as _;

use super::other_plans;
use crate::cli::show::problems::Pen;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::screen::Spinner;
use crate::cli::terminal::table::paragraph;

pub struct Preview<'a> {
    question: &'a Question,
    plan: &'a DrainPlan,
    /// The nodes that the plan takes.
    nodes: Vec<&'a Node>,
    /// The selected nodes that it leaves alone for their cordon, and those that do not need it.
    cordoned: Vec<&'a str>,
    needless: Vec<&'a str>,
    forecast: Result<Forecast, NoForecast>,
}

impl<'a> Preview<'a> {
    pub fn of(question: &'a Question, plan: &'a DrainPlan) -> Self {
        let _spinner = Spinner::start("simulating the reboots");
        let forecast = forecast::watch(question, &mut |_, _| ControlFlow::Continue(()));
        let mut preview =
            Self { question, plan, nodes: Vec::new(), cordoned: Vec::new(), needless: Vec::new(), forecast };
        let signals = &plan.spec.nodes.when;
        for node in question.cluster.nodes().filter(|node| selects(&plan.spec.nodes, node)) {
            if !signals.is_empty() && !signals.iter().any(|signal| shows(node, signal)) {
                preview.needless.push(&node.name);
            } else if (Claimant { plan, node }).skips() {
                preview.cordoned.push(&node.name);
            } else {
                preview.nodes.push(node);
            }
        }
        preview
    }

    pub fn node_count(&self) -> usize {
        self.nodes.len()
    }

    fn names(&self) -> Vec<&str> {
        self.nodes.iter().map(|node| &*node.name).collect()
    }

    fn blocked(&self) -> Vec<&NodeForecast> {
        self.forecast.iter().flat_map(|forecast| &forecast.nodes).filter(|node| node.blocked).collect()
    }

    /// Whether a node will probably not be rebooted.
    pub fn is_blocked(&self) -> bool {
        !self.blocked().is_empty() || self.forecast.as_ref().is_ok_and(|forecast| forecast.ends_at.is_none())
    }

    /// Whether the plan has a node that its pods do not block for good.
    pub fn can_begin(&self) -> bool {
        let for_good = self
            .blocked()
            .into_iter()
            .filter(|node| node.reason.as_deref() == Some(NodeReason::Blocked.as_str()));
        for_good.count() < self.nodes.len()
    }

    pub fn text(&self, layout: &Layout) -> String {
        let Question { cluster, settings, now, .. } = self.question;
        let pen =
            Pen { layout, wording: layout.wording().with_nodes(cluster.nodes().map(|node| &*node.name)) };
        let mut text: String =
            self.selection().iter().map(|line| paragraph(&pen.wording.words(line), layout.width)).collect();
        if !self.nodes.is_empty() {
            let cordons = self.cordons().into_iter().map(|text| Problem::warning("Cordoned", text)).collect();
            text += &pen.all(
                &[self.blockers(), self.losses(), self.other_plans(), cordons, self.warnings()].concat(),
            );
        }
        if self.can_begin() {
            text += &pen.with_all_objects(&impact_as_problems(
                cluster,
                &self.plan.spec,
                self.names(),
                settings,
                *now,
            ));
            text += &paragraph(&self.end(&pen.wording), layout.width);
        }
        text
    }

    /// Says which nodes the plan takes, and how many at once.
    fn selection(&self) -> Vec<String> {
        let mut sentences = vec![match self.nodes.len() {
            0 => "There is no node to reboot.".to_owned(),
            1 => format!("Reboot: {}.", list(&self.names())),
            all => format!("Reboot: {all} nodes ({}), {}.", list(&self.names()), self.limit()),
        }];
        if !self.needless.is_empty() {
            sentences.push(format!("Not needed: {}.", list(&self.needless)));
        }
        if !self.cordoned.is_empty() {
            sentences.push(format!(
                "Skipped for a cordon: {}. To reboot such a node, name it.",
                list(&self.cordoned)
            ));
        }
        sentences
    }

    /// Says how many nodes go at once, and what decides that.
    fn limit(&self) -> String {
        let Question { cluster, settings, .. } = self.question;
        let selected = self.nodes.len() + self.cordoned.len() + self.needless.len();
        let wanted = self.plan.spec.max_concurrent_nodes(selected).min(self.nodes.len());
        let allowed = settings.max_cordoned_nodes.of(cluster.node_count()).unwrap_or(usize::MAX).max(1);
        let names = self.names();
        let mut others = CordonedNode::all(cluster);
        others.retain(|node| !node.plan.is_empty() && !names.contains(&node.name.as_str()));
        let free = allowed.saturating_sub(others.len());
        if free >= wanted {
            return format!("at most {wanted} at a time (--concurrency)");
        }
        let used = if others.is_empty() {
            String::new()
        } else {
            format!(", and other plans have {}", others.len())
        };
        let pace =
            if free == 0 { "but none can start now".to_owned() } else { format!("at most {free} at a time") };
        format!(
            "{pace}, because the controller allows {} (maxCordonedNodes){used}",
            count(allowed, "cordoned node")
        )
    }

    /// Says what becomes of each cordon that a node has now.
    fn cordons(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for node in self.nodes.iter().filter(|node| node.unschedulable) {
            let name = &node.name;
            let why = CordonedNode::of(node)
                .map_or_else(|| "somebody else has cordoned it".to_owned(), |cordon| cordon.message);
            if Claim::on(node).is_some() {
                sentences.push(format!("{name} has to wait, because {why}."));
            } else if self.plan.spec.then() == Some(Then::Uncordon)
                && (Claimant { plan: self.plan, node }).may_uncordon()
            {
                sentences.push(format!(
                    "{name} will be uncordoned if it is healthy after its reboot, although {why}."
                ));
            } else {
                sentences.push(format!("{name} stays cordoned after its reboot, because {why}."));
            }
        }
        sentences
    }

    /// Returns the other plans for the same nodes.
    fn others(&self) -> impl Iterator<Item = &DrainPlan> {
        self.question
            .plans
            .iter()
            .filter(|other| other.name_any() != self.question.plan && !other.has_ended())
            .filter(|other| self.nodes.iter().any(|node| selects(&other.spec.nodes, node)))
    }

    /// Names those that may not work now.
    fn other_plans(&self) -> Vec<Problem> {
        self.others().filter_map(|it| other_plans::warning(it, &self.plan.spec, self.question.now)).collect()
    }

    /// Returns the warnings of the plan that have no sentence of their own here.
    fn warnings(&self) -> Vec<Problem> {
        use WarningReason::{ConcurrencyLimited, CordonedByOther, WasKeptCordoned, WasLeftCordoned};
        let all = self.forecast.iter().flat_map(|forecast| &forecast.warnings);
        let is_stopped = |plan: &DrainPlan| plan.status.as_ref().is_some_and(|it| !it.stopped_by.is_empty());
        let names_failure = self.others().any(is_stopped);
        let new = all.filter(|warning| match warning.known_reason() {
            Some(ConcurrencyLimited | CordonedByOther | WasKeptCordoned | WasLeftCordoned) => false,
            Some(WarningReason::FailurePassedOver) => !names_failure,
            _ => true,
        });
        new.map(Problem::from).collect()
    }

    /// Explains the blocked nodes by their causes. The plan does not exist yet, so no command can edit it.
    fn blockers(&self) -> Vec<Problem> {
        let blocked = self.blocked();
        let errors = self.forecast.iter().flat_map(|forecast| &forecast.errors);
        let mut problems: Vec<Problem> =
            errors.filter(|it| blocked.iter().any(|node| it.is_on(&node.name))).cloned().collect();
        for remedy in problems
            .iter_mut()
            .flat_map(|it| &mut it.message.remedies)
            .filter(|it| it.kind == RemedyKind::EditPlan)
        {
            remedy.command = None;
        }
        let others: Vec<_> =
            blocked.iter().filter(|node| !problems.iter().any(|it| it.is_on(&node.name))).collect();
        if let Some(first) = others.iter().min_by_key(|node| node.starts_at.is_none()) {
            let names: Vec<&str> = others.iter().map(|node| &*node.name).collect();
            let text = compose!(
                "node {}: {}",
                first.name,
                first.message.as_deref().unwrap_or("it will not be drained")
            );
            problems.push(
                Problem::error("Blocked", text).titled(format!("{} would not be rebooted", list(&names))),
            );
        }
        // Losses have problems of their own.
        problems.retain(|it| {
            !matches!(it.pod_reason(), Some(Reason::LocalData | Reason::Unmanaged | Reason::Protected))
        });
        problems
    }

    /// Returns the problem of each kind of loss that a plan would refuse on these nodes.
    fn refused_by(&self, plan: &DrainPlan) -> BTreeMap<Loss, Problem> {
        let Question { cluster, settings, now, .. } = self.question;
        refused_losses(cluster, &plan.spec, self.names(), settings, *now)
    }

    /// Offers the settings of a repeating plan that allows a loss for all these pods.
    fn other_settings(&self, loss: Loss) -> Option<Remedy> {
        let plan = self.question.plans.iter().find(|other| {
            other.spec.repeats()
                && other.spec.wait_for() == WaitFor::Reboot
                && self.nodes.iter().all(|node| selects(&other.spec.nodes, node))
                && !self.refused_by(other).contains_key(&loss)
        })?;
        let command = Command::drainplan(["reboot", "--plan", &plan.name_any()]).and(self.names());
        Some(Remedy::run(
            format!("or use the settings of plan {}, which allows that", plan.name_any()),
            command,
        ))
    }

    /// Names all losses that the reboot may not cause, so that the second try is the last.
    fn losses(&self) -> Vec<Problem> {
        let mut problems = Vec::new();
        for (loss, mut problem) in self.refused_by(self.plan) {
            let flag = match loss {
                Loss::EmptyDir => Some("--delete-emptydir-data"),
                Loss::Unmanaged => Some("--force"),
                Loss::NodeData | Loss::Protected | Loss::Restart => None,
            };
            let remedies = &mut problem.message.remedies;
            if let Some(rules) = remedies.first_mut() {
                rules.text += " of the plan that you name with --plan";
            }
            remedies.extend(
                flag.map(|flag| Remedy::other(format!("or add {flag}, which allows that for all pods"))),
            );
            remedies.extend(self.other_settings(loss));
            problems.push(problem);
        }
        problems
    }

    fn end(&self, wording: &Wording) -> String {
        if self.blocked().len() >= self.nodes.len() {
            return "Expected end: none, because no node would be rebooted.".to_owned();
        }
        let checks =
            if self.plan.spec.checks.is_empty() { "" } else { " and the checks pass, which was not tested" };
        match &self.forecast {
            Ok(Forecast { ends_at: Some(end), assumed, .. }) => format!(
                "Expected end: in {}, at {}, if a reboot takes {}{checks}.",
                forecast::span(end.duration_since(self.question.now).as_secs()),
                wording.time(*end),
                forecast::span(assumed.maintenance_seconds.unwrap_or_default().cast_signed())
            ),
            Ok(forecast) => format!(
                "Expected end: none, because {}.",
                forecast.message.as_deref().unwrap_or("no drain can begin")
            ),
            Err(error) => format!("The end and the blockers are unknown: {error}."),
        }
    }
}
