//! Which nodes are started: one domain after the other, within the limit for cordons, and only with permission to
//! evict.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase};
use drainplan_model::cluster::{Claim, Cluster, Node, Pod, Text};
use drainplan_planner::planner::{Decisions, Plans};
use drainplan_simulate::simulate::{CallKind, ScenarioStep, TraceEvent, World};
use jiff::{SignedDuration, Timestamp};

use super::nodes::is_marked_as_kept;
use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    DOMAIN = "1 all nodes in progress have the same value of pace.topologyKey";
    CORDONS = "1 no more nodes are cordoned than --max-cordoned-nodes allows";
    RIGHT = "no node is started without permission to evict";
}
/// The controller remembers a permission for ten seconds, and the response may take five.
const KNOWN: SignedDuration = SignedDuration::from_secs(16);

pub struct Pace {
    /// Maximum number of cordoned nodes.
    most: Option<usize>,
    /// Nodes that plans have cordoned, and since when.
    cordoned: BTreeMap<Text, Timestamp>,
    /// Since when permission to evict is missing.
    denied: Option<Timestamp>,
    /// Whether the response about the permission may have been lost.
    unsure: bool,
}

impl Pace {
    pub fn new(most: Option<u32>) -> Self {
        let most = most.and_then(|most| usize::try_from(most).ok());
        Self { most, cordoned: BTreeMap::new(), denied: None, unsure: false }
    }

    /// Records the cordoned nodes.
    pub fn follow(&mut self, world: &World) {
        if self.most.is_none() {
            return;
        }
        let in_progress: BTreeSet<&str> = world.store().plans().flat_map(|plan| drained(plan)).collect();
        let counts = |node: &Node| {
            let held = Claim::on(node).is_some_and(|claim| lives(world, claim.uid));
            held || is_kept(node) || in_progress.contains(&*node.name)
        };
        let nodes = world.store().cluster().nodes().filter(|node| counts(node));
        self.cordoned = nodes
            .map(|node| {
                let since = self.cordoned.get(&node.name).copied().unwrap_or(world.now());
                (node.name.clone(), since)
            })
            .collect();
    }

    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            TraceEvent::StepApplied(ScenarioStep::RevokePermission) => {
                self.denied = self.denied.or(Some(world.now()));
            }
            TraceEvent::StepApplied(ScenarioStep::GrantPermission | ScenarioStep::FaultsStop) => {
                self.denied = None;
            }
            TraceEvent::StepApplied(
                ScenarioStep::Call(CallKind::Permission, _) | ScenarioStep::Partition(..),
            ) => self.unsure = true,
            TraceEvent::Decided { process, moment, decisions } => {
                let Some(decider) = world.processes().get(*process) else { return Ok(()) };
                let plans = decider.reconciler().plans().view();
                let started = started(&plans, decisions);
                let (cluster, memory) = (decider.reconciler().cluster(), decider.reconciler().memory());
                let denied = |pod: &Pod| memory.permissions.denied(&pod.namespace);
                let useless = started.iter().find(|(node, plan)| has_pods(cluster, plan, node, denied));
                hold(RIGHT, useless.is_none(), || format!("{useless:?} is started, and that is known"))?;
                let all = cluster.nodes().count();
                // A late failure cordons its node also beyond the limit. The start of such a node adds no cordon.
                let mut started: Vec<&str> = started.iter().map(|(node, _)| node.as_str()).collect();
                started.retain(|name| !cluster.node(name).is_some_and(|node| is_kept(node)));
                let limit = self.most.filter(|most| *most < all && !started.is_empty());
                if let Some(limit) = limit {
                    let known = decider.behind_since(moment.wall);
                    let before = self.cordoned.iter().filter(|(_, since)| **since < known);
                    let mut cordoned: BTreeSet<&str> = before.map(|(name, _)| &**name).collect();
                    cordoned.extend(&started);
                    hold(CORDONS, cordoned.len() <= limit, || {
                        format!("{started:?} are started, and {cordoned:?} are cordoned then, of {limit}")
                    })?;
                }
            }
            TraceEvent::StatusWritten { process, before, plan } => {
                let Some(status) = &plan.status else { return Ok(()) };
                let new = new(before.as_ref().and_then(|plan| plan.status.as_ref()), status);
                if new.is_empty() {
                    return Ok(());
                }
                one_domain(world, plan, &new)?;
                let since = self.denied.map(|at| at.max(world.led_since(*process)));
                let long = since.is_some_and(|since| world.now().duration_since(since) > KNOWN);
                let cluster = world.store().cluster();
                let useless = new.iter().find(|node| has_pods(cluster, plan, node, |_| true));
                hold(RIGHT, self.unsure || !long || useless.is_none(), || {
                    format!("{useless:?} is started for {:?}", plan.metadata.name)
                })?;
            }
            _ => {}
        }
        Ok(())
    }
}

fn is_kept(node: &Node) -> bool {
    node.unschedulable && is_marked_as_kept(node)
}

fn lives(world: &World, uid: &str) -> bool {
    world.store().plans().any(|plan| plan.metadata.uid.as_deref() == Some(uid))
}

/// Returns the nodes that a plan's status calls Draining.
fn drained(plan: &DrainPlan) -> impl Iterator<Item = &str> {
    plan.status.iter().flat_map(in_progress)
}

fn in_progress(status: &DrainPlanStatus) -> impl Iterator<Item = &str> {
    let busy = |phase| matches!(phase, NodePhase::Draining | NodePhase::Maintenance);
    status.nodes.iter().filter(move |node| busy(node.phase)).map(|node| node.name.as_str())
}

/// Returns the nodes that this status starts.
fn new<'s>(before: Option<&DrainPlanStatus>, status: &'s DrainPlanStatus) -> Vec<&'s str> {
    let old: BTreeSet<&str> = before.into_iter().flat_map(in_progress).collect();
    in_progress(status).filter(|name| !old.contains(name)).collect()
}

/// Returns the nodes that a decision starts, with their plans.
fn started(plans: &Plans, decisions: &Decisions) -> Vec<(String, Arc<DrainPlan>)> {
    let mut started = Vec::new();
    for decision in &decisions.plans {
        let known = plans.readable.iter().find(|plan| plan.metadata.uid.as_ref() == Some(&decision.uid));
        if let (Some(status), Some(plan)) = (&decision.status, known) {
            let new = new(plan.status.as_ref(), status).into_iter();
            started.extend(new.map(|node| (node.to_owned(), Arc::clone(plan))));
        }
    }
    started
}

/// Checks that all nodes in progress are in one domain when a node is started.
fn one_domain(world: &World, plan: &DrainPlan, new: &[&str]) -> Verdict {
    let Some(key) = plan.spec.topology_key() else { return Ok(()) };
    let node = |name: &str| world.store().cluster().node(name);
    let domain = |name| node(name).map(|node| node.labels.get(key).map_or("", AsRef::as_ref));
    let domains: BTreeSet<&str> = drained(plan).filter_map(domain).collect();
    hold(DOMAIN, domains.len() <= 1, || {
        format!("{new:?} are started for {:?}, and nodes of {domains:?} are in progress", plan.metadata.name)
    })
}

/// Whether the node has such pods of a Deployment. Plans without rules evict them.
fn has_pods(cluster: &Cluster, plan: &DrainPlan, node: &str, such: impl Fn(&Pod) -> bool) -> bool {
    let of = |pod: &Pod| {
        let kind = pod.owner.as_ref().map_or("", |owner| &*owner.kind);
        kind == "ReplicaSet" && !pod.terminating() && !pod.finished() && pod.empty_dirs().next().is_none()
    };
    plan.spec.pod_policy().rules.is_empty() && cluster.pods_on(node).any(|pod| of(pod) && such(pod))
}
