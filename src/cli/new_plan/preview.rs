//! What a person should know before nodes are rebooted.

use std::ops::ControlFlow;

use kube::ResourceExt as _;

use super::other_plans;
use crate::api::words::{count, instant, list};
use crate::api::{DrainPlan, Eviction, NodeReason, Reason, Then, WarningReason};
use crate::cli::table::{self, paragraph};
use crate::cli::view::screen::Spinner;
use crate::cluster::Node;
use crate::explain::{Clock, Explainer};
use crate::forecast::{self, Forecast, NoForecast, NodeForecast, Question};
use crate::memory::Memory;
use crate::planner::{Claim, Claimant, CordonedNode, impact_of, selects, shows};

/// How many blocked nodes are explained.
const MAX_BLOCKED: usize = 3;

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

    pub fn text(&self, width: usize) -> String {
        let mut sentences = self.selection();
        if !self.nodes.is_empty() {
            sentences.extend(self.cordons());
            sentences.extend(self.other_plans());
            sentences.extend(self.warnings());
            sentences.extend(self.blockers());
            sentences.extend(self.missing_flags());
        }
        let mut text: String = sentences.iter().map(|sentence| paragraph(sentence, width)).collect();
        if self.can_begin() {
            let Question { cluster, settings, now, .. } = self.question;
            for impact in impact_of(cluster, &self.plan.spec, self.names(), settings, *now) {
                text += &table::impact(&impact, width);
            }
            text += &paragraph(&self.end(), width);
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
        format!(
            "at most {free} at a time, because the controller allows {} (maxCordonedNodes){used}",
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
                sentences.push(format!("Cordon: {name} has to wait, because {why}."));
            } else if self.plan.spec.then() == Some(Then::Uncordon)
                && (Claimant { plan: self.plan, node }).may_uncordon()
            {
                sentences.push(format!(
                    "Cordon: {name} will be uncordoned if it is healthy after its reboot, although {why}."
                ));
            } else {
                sentences.push(format!("Cordon: {name} stays cordoned after its reboot, because {why}."));
            }
        }
        sentences
    }

    /// Names the plans for the same nodes that may not work now.
    fn other_plans(&self) -> Vec<String> {
        self.question
            .plans
            .iter()
            .filter(|other| other.name_any() != self.question.plan && !other.has_ended())
            .filter(|other| self.nodes.iter().any(|node| selects(&other.spec.nodes, node)))
            .filter_map(|other| other_plans::warning(other, &self.plan.spec, self.question.now))
            .collect()
    }

    /// Returns the warnings of the plan that have no sentence of their own here.
    fn warnings(&self) -> Vec<String> {
        use WarningReason::{ConcurrencyLimited, CordonedByOther, WasKeptCordoned, WasLeftCordoned};
        let all = self.forecast.iter().flat_map(|forecast| &forecast.warnings);
        let new = all.filter(|warning| {
            !matches!(
                WarningReason::parse(&warning.reason),
                Some(ConcurrencyLimited | CordonedByOther | WasKeptCordoned | WasLeftCordoned)
            )
        });
        new.map(|warning| format!("Warning: {}.", warning.message)).collect()
    }

    fn blockers(&self) -> Vec<String> {
        let blocked = self.blocked();
        let mut sentences = Vec::new();
        for node in blocked.iter().take(MAX_BLOCKED) {
            sentences.push(format!(
                "Blocked: {}: {}",
                node.name,
                node.message.as_deref().unwrap_or("it will not be drained")
            ));
        }
        let more: Vec<&String> = blocked.iter().skip(MAX_BLOCKED).map(|node| &node.name).collect();
        if !more.is_empty() {
            sentences
                .push(format!("Blocked: {}. kubectl drainplan explain node NODE says why.", list(&more)));
        }
        sentences
    }

    /// Names all flags that the pods need, so that the second try is the last.
    fn missing_flags(&self) -> Vec<String> {
        let Question { cluster, settings, now, .. } = self.question;
        let memory = Memory::default();
        let clock = Clock::new(*now);
        let explainer = Explainer::new(cluster, &memory, &clock, &settings.thresholds);
        let mut policy = self.plan.spec.pod_policy();
        let mut sentences = Vec::new();
        for (reason, flag, loss) in [
            (Reason::Unmanaged, "--force", "Nothing replaces such a pod"),
            (Reason::LocalData, "--delete-emptydir-data", "The data in emptyDir volumes is lost"),
        ] {
            let pods = self.nodes.iter().flat_map(|node| cluster.pods_on(&node.name));
            let refused = pods
                .filter(|pod| explainer.judge(pod, &policy).wait.is_some_and(|wait| wait.reason == reason));
            let names: Vec<String> = refused.map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect();
            if !names.is_empty() {
                sentences.push(format!("Add {flag} to evict {}. {loss}.", list(&names)));
            }
            // A pod without a controller may have an emptyDir volume too.
            policy.unmanaged = Some(Eviction::Evict);
        }
        sentences
    }

    fn end(&self) -> String {
        let checks =
            if self.plan.spec.checks.is_empty() { "" } else { " and the checks pass, which was not tested" };
        match &self.forecast {
            Ok(Forecast { ends_at: Some(end), assumed, .. }) => format!(
                "Expected end: in {}, at {}, if a reboot takes {}{checks}.",
                forecast::span(end.duration_since(self.question.now).as_secs()),
                instant(*end),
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
