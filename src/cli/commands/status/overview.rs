//! `kubectl drainplan status` without a name: whether all is well, and all drains in progress, whoever performs them.

use std::collections::BTreeMap;

use drainplan_explain::explain::{Clock, Explainer};
use drainplan_explain::memory::Attempts;
use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{Command, DrainPlan, Outlook, PlanPhase, Remedy, shell_word};
use drainplan_model::cluster::{Claim, Cluster, DrainSign};
use drainplan_planner::other_drains::{Blocker, MarkedNode, Stuck};
use drainplan_planner::planner::{CordonedNode, decide_moves, remedies};
use drainplan_simulate::forecast::span;
use drainplan_simulate::forecast::upgrade::Provider;
use jiff::Timestamp;
use serde::Serialize;

use super::health::Health;
use crate::cli::args::{Global, Scope};
use crate::cli::read::request_errors;
use crate::cli::read::source::{DUMP, Source};
use crate::cli::show::plan_problems;
use crate::cli::show::plan_summary::PlanSummary;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome, warn};
use crate::cli::terminal::table::{self, Table, paragraph};

/// How many nodes and how many blockers the text shows.
const MAX_NODES: usize = 20;
const MAX_BLOCKERS: usize = 12;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainsReport {
    /// The plans that are running, or that hold a node.
    plans: Vec<PlanSummary>,
    nodes: Vec<NodeReport>,
    health: Health,
    /// The nodes that drainplan keeps cordoned, although nothing works on them.
    kept_cordoned: Vec<CordonedNode>,
    /// The pods that have left their ReplicaSet, each as `NAMESPACE/NAME on NODE`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extra_pods: Vec<String>,

    /// Whether a helper would hand one of them back now.
    #[serde(skip)]
    has_overdue_move: bool,
    #[serde(skip)]
    stuck: Vec<Stuck>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct NodeReport {
    name: String,
    state: DrainState,
    /// What was seen on the node: `plan kernel`, `kubectl drainplan drain`, `cordon`, `taint KEY` or `condition TYPE`.
    sign: String,
    /// The pods that wait on a node which somebody else drains.
    waiting: Vec<PodReport>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
enum DrainState {
    /// Somebody else seems to drain the node, and pods wait.
    Waiting,
    /// drainplan has claimed the node, or somebody else drains it and no pod waits.
    InProgress,
    /// The node has only the pods that stay.
    Empty,
    /// The node has pods that could be evicted now, and no sign that anybody does so.
    Cordoned,
}

#[derive(Debug, Serialize)]
struct PodReport {
    namespace: String,
    name: String,
    budgets: Vec<String>,
    reason: &'static str,
    outlook: Outlook,
    message: String,
    remedy: String,
}

fn has_overdue_move(cluster: &Cluster, now: Timestamp) -> bool {
    let clock = Clock::new(now);
    let explainer = Explainer::without_memory(cluster, &clock);
    !decide_moves(&explainer, &Attempts::default(), None).endings.is_empty()
}

pub async fn run(global: &Global, source: &Source) -> anyhow::Result<Outcome> {
    source.ensure_all_namespaces()?;
    let mut cluster = match source.read(&Scope::All).await {
        Err(error) if request_errors::is_forbidden(&error) => anyhow::bail!(
            "status reads all namespaces, whatever -n says, and you may not do that. To see what blocks the pods of one namespace, run: \
             kubectl drainplan explain --all -n {}",
            shell_word(global.namespace.as_deref().unwrap_or("NAMESPACE"))
        ),
        read => read?,
    };
    if source.may_lack_objects() && cluster.budgets().next().is_none() {
        warn(&format!("the files have no PDBs, so no pod counts as blocked; {DUMP}"));
    }
    anyhow::ensure!(
        cluster.node_count() > 0,
        "no node was found, so it is not known which ones are being drained: status needs the permission to list nodes, or files \
         that have them"
    );
    if let Source::Live(live) = source
        && cluster.nodes_with_drain_sign().any(|node| node.is_of_karpenter())
    {
        live.read_node_claims(&mut cluster).await;
    }
    let plans = source.plans().await?;
    let health = Health::of(source, &cluster, plans.as_deref()).await;
    let mut running: Vec<DrainPlan> = plans.into_iter().flatten().filter_map(|plan| plan.0.ok()).collect();
    let holds_node = |plan: &DrainPlan| {
        let mut claims = cluster.marked_nodes().filter_map(|node| Claim::on(node));
        claims.any(|claim| plan.metadata.uid.as_deref() == Some(claim.uid))
    };
    running.retain(|plan| {
        plan.status.as_ref().is_some_and(|status| status.phase == Some(PlanPhase::Running))
            || holds_node(plan)
    });
    let mut report = DrainsReport::new(&cluster, &running, source.now());

    report.health = health;
    let is_blocked = report.is_blocked()
        || report.health.needs_attention()
        || running.iter().any(plan_problems::is_blocked);
    let exit = if is_blocked { Exit::Blocked } else { Exit::Success };
    let context = match source {
        Source::Live(live) => table::fitted(&live.target().describe(), table::width()),
        Source::Files { .. } => String::new(),
    };
    Outcome::of(global.output, &report, exit, || {
        report.text(&Layout::new(global).at(source.now())) + &context
    })
}

impl DrainsReport {
    pub fn new(cluster: &Cluster, plans: &[DrainPlan], now: Timestamp) -> Self {
        let ours = cluster.marked_nodes().filter_map(|node| {
            let claim = Claim::on(node)?;
            let sign = match claim.expires {
                None => format!("plan {}", claim.plan),
                Some(expires) if expires > now => "kubectl drainplan drain".to_owned(),
                Some(_) => "kubectl drainplan drain, which has ended".to_owned(),
            };
            Some(NodeReport {
                name: node.name.to_string(),
                state: DrainState::InProgress,
                sign,
                waiting: Vec::new(),
            })
        });
        let mut nodes: Vec<NodeReport> = ours.collect();
        let clock = Clock::new(now);
        let explainer = Explainer::without_memory(cluster, &clock).with_jobs_in(None);
        let mut stuck = BTreeMap::new();
        // `kubectl drainplan drain` has no status that would explain its pods.
        let commands = cluster
            .marked_nodes()
            .filter(|node| Claim::on(node).is_some_and(|claim| claim.expires > Some(now)));
        let commands =
            commands.map(|node| MarkedNode::with_sign(cluster, &explainer, node, DrainSign::Condition));
        for marked in cluster
            .nodes_with_drain_sign()
            .filter_map(|node| MarkedNode::of(cluster, &explainer, node))
            .chain(commands)
        {
            for (pod, wait) in marked.waits() {
                for blocker in Blocker::all_of(marked.node, pod, wait) {
                    let stuck = stuck.entry(blocker.clone()).or_insert_with(|| Stuck::new(blocker, now));
                    stuck.add(marked.node, &marked.sign, pod, wait);
                }
            }
            let report = NodeReport::of(&marked);
            match Claim::on(marked.node)
                .and_then(|_| nodes.iter_mut().find(|known| known.name == report.name))
            {
                Some(known) => known.waiting = report.waiting,
                None => nodes.push(report),
            }
        }
        nodes.sort_by_key(|node| node.state);
        // A pod with several budgets is listed under the first one.
        let mut stuck: Vec<Stuck> = stuck.into_values().filter(|stuck| !stuck.waits.is_empty()).collect();
        stuck.sort_by_key(|stuck| std::cmp::Reverse(stuck.first.first().map(|held| held.wait.outlook)));
        let mut kept_cordoned = CordonedNode::all(cluster);
        kept_cordoned.retain(|node| node.reason != CordonedNode::IN_PROGRESS);
        Self {
            plans: plans.iter().map(PlanSummary::of).collect(),
            nodes,
            health: Health::default(),
            kept_cordoned,
            extra_pods: cluster
                .moving_pods()
                .filter(|pod| pod.is_extra())
                .map(|pod| {
                    format!("{}/{} on {}", pod.namespace, pod.name, pod.node.as_deref().unwrap_or_default())
                })
                .collect(),
            has_overdue_move: has_overdue_move(cluster, now),
            stuck,
        }
    }

    /// Whether a pod waits for more than time.
    pub fn is_blocked(&self) -> bool {
        self.nodes.iter().flat_map(|node| &node.waiting).any(|pod| pod.outlook != Outlook::WillClear)
    }

    pub fn text(&self, layout: &Layout) -> String {
        let width = layout.width;
        let mut parts: Vec<String> = [
            self.health.text(layout),
            self.nodes_text(layout),
            self.waits_text(layout),
            self.extra_text(layout),
            self.kept_text(layout),
        ]
        .into_iter()
        .flatten()
        .collect();
        if self.plans.is_empty()
            && self.nodes.is_empty()
            && self.kept_cordoned.is_empty()
            && !self.health.needs_attention()
        {
            let nothing = if self.health.lacks_plans {
                "No node has a cordon or another sign of a drain."
            } else {
                "No drain is in progress: no plan is running, and no node has a cordon or another sign of a drain."
            };
            parts.push(if self.health.has_waiting_plan() {
                // Its rehearsal has looked at the PDBs.
                "No drain is in progress.\n".to_owned()
            } else {
                paragraph(nothing, width) + &to_doctor(layout)
            });
        }
        parts.join("\n")
    }

    fn nodes_text(&self, layout: &Layout) -> Option<String> {
        let width = layout.width;
        let (cordoned, shown): (Vec<_>, Vec<_>) =
            self.nodes.iter().partition(|node| node.state == DrainState::Cordoned);
        let mut table = Table::new(&["NODE", "STATE", "MARKED BY", "WAITING"], width);
        for node in shown.iter().take(MAX_NODES) {
            let waiting =
                if node.waiting.is_empty() { "-".to_owned() } else { count(node.waiting.len(), "pod") };
            table.row(vec![node.name.clone(), format!("{:?}", node.state), node.sign.clone(), waiting]);
        }
        if shown.len() > MAX_NODES {
            table.sentence(&format!("and {} more", shown.len() - MAX_NODES));
        }
        let mut text = table.render();
        if !cordoned.is_empty() {
            let names: Vec<&str> = cordoned.iter().map(|node| &*node.name).collect();
            let sentence = format!(
                "{} {} cordoned, with pods that could be evicted now: {}. PDBs may still block them when it is their turn.",
                count(names.len(), "node"),
                plural(names.len(), "is", "are"),
                list(&names),
            );
            text += &paragraph(&sentence, width);
            text += &to_doctor(layout);
        }
        (!self.nodes.is_empty()).then_some(text)
    }

    fn extra_text(&self, layout: &Layout) -> Option<String> {
        let pods = self.extra_pods.len();
        let remedy = " A move should have ended, so no program seems to look after it. kubectl drainplan unblock ends it.";
        let text = format!(
            "{} {} beside a replacement: {}.{}",
            count(pods, "moving pod"),
            plural(pods, "runs", "run"),
            list(&self.extra_pods),
            if self.has_overdue_move { remedy } else { "" }
        );
        (pods > 0).then(|| paragraph(&text, layout.width))
    }

    fn kept_text(&self, layout: &Layout) -> Option<String> {
        let width = layout.width;
        let mut table = Table::new(&["STAYS CORDONED", "REASON"], width);
        let kept: Vec<_> =
            self.kept_cordoned.iter().filter(|node| !self.health.is_stopped_by(&node.name)).collect();
        for node in kept.iter().take(MAX_NODES) {
            table.row(vec![node.name.clone(), node.reason.to_owned()]);
            table.sentence(&node.message);
            table.step(&remedies::uncordon(&node.name), &layout.flags);
        }
        if kept.len() > MAX_NODES {
            table.sentence(&format!("and {} more; -o json lists all nodes", kept.len() - MAX_NODES));
        }
        (!kept.is_empty()).then(|| table.render())
    }

    fn waits_text(&self, layout: &Layout) -> Option<String> {
        let width = layout.width;
        let mut table = Table::new(&["WAITING", "REASON", "BUDGET", "OUTLOOK"], width);
        for stuck in self.stuck.iter().take(MAX_BLOCKERS) {
            let Some(first) = stuck.first.first() else { continue };
            let budget = match &stuck.blocker {
                Blocker::Budget(budget) => format!("{}/{}", budget.namespace, budget.name),
                Blocker::Node(_) => "-".to_owned(),
            };
            let pod = &first.pod;
            let wait = &first.wait;
            table.row(vec![
                count(stuck.pods, "pod"),
                wait.reason.to_string(),
                budget,
                format!("{:?}", wait.outlook),
            ]);
            table.sentence(&format!(
                "{}/{} on {}: {}",
                pod.namespace,
                pod.name,
                first.node.name,
                layout.wording().text(&wait.message)
            ));
            table.step(
                &remedies::for_pod(wait.next_step(), wait.reason, &pod.namespace, &wait.budgets),
                &layout.flags,
            );
        }
        if self.stuck.len() > MAX_BLOCKERS {
            table.sentence(&format!("and {} more; -o json lists all pods", self.stuck.len() - MAX_BLOCKERS));
        }
        if let Some(step) = self.stuck.iter().find_map(to_forecast) {
            table.step(&step, &layout.flags);
        }
        (!self.stuck.is_empty()).then(|| table.render())
    }
}

impl NodeReport {
    fn of(marked: &MarkedNode<'_>) -> Self {
        let waiting = marked.waits().map(|(pod, wait)| PodReport {
            namespace: pod.namespace.to_string(),
            name: pod.name.to_string(),
            budgets: wait.budgets.iter().map(ToString::to_string).collect(),
            reason: wait.reason.as_str(),
            outlook: wait.outlook,
            message: wait.message.whole(),
            remedy: wait.next_step().to_string(),
        });
        let state = match (marked.looks_drained(), marked.waiting.is_empty(), marked.has_evictable) {
            (false, ..) => DrainState::Cordoned,
            (true, false, _) => DrainState::Waiting,
            (true, true, true) => DrainState::InProgress,
            (true, true, false) if marked.has_pods => DrainState::Cordoned,
            (true, true, false) => DrainState::Empty,
        };
        Self {
            name: marked.node.name.to_string(),
            state,
            sign: marked.sign.to_string(),
            waiting: waiting.collect(),
        }
    }
}

/// Leads to the forecast if pods wait only for time, and the provider of their node limits that time.
fn to_forecast(stuck: &Stuck) -> Option<Remedy> {
    let held = stuck.first.first().filter(|held| held.wait.outlook == Outlook::WillClear)?;
    if Claim::on(&held.node).is_some() {
        return None;
    }
    let provider = Provider::of(&held.node)?;
    let text = format!(
        "in an upgrade, {} waits only {} for a node; find out whether that is enough",
        provider.name(),
        span(provider.timeout()?)
    );
    Some(Remedy::run(text, Command::drainplan(["forecast"])))
}

fn to_doctor(layout: &Layout) -> String {
    let mut table = Table::new(&[], layout.width);
    table.step(
        &Remedy::run("find the PDBs that will block the next drain", Command::drainplan(["doctor"])),
        &layout.flags,
    );
    table.render()
}

#[cfg(test)]
mod tests {
    use drainplan_model::api::names;
    use drainplan_planner::other_drains::fleet::{Fleet, cordon, taint};
    use serde_json::json;

    use super::*;

    #[test]
    fn says_why_a_node_stays_cordoned_without_a_plan() {
        let mut fleet = Fleet::default();
        fleet.node("a", &json!({"metadata": {"annotations": {names::LEFT_CORDONED: "gone"}}, "spec": {"unschedulable": true}}));
        let report = DrainsReport::new(&fleet.node("b", &cordon()).cluster, &[], Timestamp::UNIX_EPOCH);
        let text = report.text(&Layout { width: 200, ..Layout::default() });
        assert!(
            text.contains("plan gone keeps the node cordoned") && text.contains("kubectl uncordon a"),
            "{text}"
        );
        assert!(!text.contains("kubectl uncordon b"), "{text}");
        assert_eq!(serde_json::to_value(report).unwrap()["keptCordoned"][0]["reason"], "LeftCordoned");
    }

    #[test]
    fn a_wait_that_will_clear_leads_to_the_forecast_where_a_provider_has_a_limit() {
        let starting = json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}});
        for (label, is_told) in [("eks.amazonaws.com/nodegroup", true), ("pool", false)] {
            let mut fleet = Fleet::default();
            fleet.node(
                "a",
                &json!({"metadata": {"labels": {label: "main"}}, "spec": {"unschedulable": true}}),
            );
            fleet
                .node("b", &json!({}))
                .budget("db", 2, 1, 1)
                .pod("db", 0, "a", &json!({}))
                .pod("db", 1, "b", &starting);
            let report = DrainsReport::new(&fleet.cluster, &[], fleet.clock().wall);
            let text = report.text(&Layout { width: 200, ..Layout::default() });
            assert!(text.contains("WillClear"), "{text}");
            assert_eq!(
                text.contains("EKS waits only 15m") && text.contains("drainplan forecast"),
                is_told,
                "{text}"
            );
        }
    }

    #[test]
    fn lists_the_drains_of_everybody() {
        let mut fleet = Fleet::default();
        let report = |fleet: &Fleet| DrainsReport::new(&fleet.cluster, &[], fleet.clock().wall);
        fleet.node("well", &json!({})).held("queue", "well");
        assert!(
            report(&fleet)
                .text(&Layout { width: 200, ..Layout::default() })
                .starts_with("No drain is in progress")
                && !report(&fleet).is_blocked()
        );

        let claim = json!({"metadata": {"annotations": {names::CLAIM: "kernel/uid/1/2027-01-01T00:00:00Z"}}});
        fleet.node("a", &claim).node("b", &cordon()).node("c", &cordon()).pod("web", 0, "c", &json!({}));
        fleet.node("d", &taint("karpenter.sh/disrupted")).held("db", "d");
        let text = report(&fleet)
            .text(&Layout { width: 200, ..Layout::default() })
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ");
        let expected = "NODE STATE MARKED BY WAITING d Waiting taint karpenter.sh/disrupted 1 pod a InProgress plan kernel - b Empty cordon - \
                        1 node is cordoned, with pods that could be evicted now: c.";
        assert!(text.starts_with(expected), "{text}");
        assert!(
            text.contains("1 pod BudgetNeverAllows shop/db NeverClears shop/db-0 on d: PDB shop/db"),
            "{text}"
        );
        assert!(
            text.contains("maxUnavailable: 1") && !text.contains("queue") && report(&fleet).is_blocked(),
            "{text}"
        );
        assert!(text.contains("kubectl drainplan doctor"), "{text}");
        let json = serde_json::to_value(report(&fleet)).unwrap();
        assert_eq!(json["nodes"][0]["waiting"][0]["budgets"], json!(["db"]));
    }
}
