//! Budgets over DaemonSet pods. Nobody evicts these pods, but they go down with their node.
//!
//! Kubernetes cannot compute most of these budgets, because a DaemonSet has no scale. Here `desiredNumberScheduled` is its scale.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

use drainplan_explain::budget::scaled;
use drainplan_model::api::{NodeReason, Problem, WarningReason};
use drainplan_model::cluster::{Cluster, DaemonSet, Node, Pdb, Pod, Text};
use foldhash::HashMap;

use crate::planner::context::{BudgetPods, Context};
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::health::comparison::daemon_set_key;
use crate::planner::messages;

/// Returns the budgets over the Ready DaemonSet pods of a node, each once.
fn budgets_on<'a>(draft: &PlanDraft<'_>, cluster: &'a Cluster, node: &Node) -> Vec<&'a Arc<Pdb>> {
    if !(draft.plan.spec.has_maintenance() || draft.written.is_in_maintenance(&node.name))
        || !draft.policy.honors_daemon_set_budgets()
    {
        return Vec::new();
    }
    let pods =
        cluster.pods_on(&node.name).filter(|pod| pod.daemon_set().is_some() && is_healthy(cluster, pod));
    let budgets: BTreeMap<_, _> =
        pods.flat_map(|pod| cluster.budgets_of(pod)).map(|budget| (budget.key(), budget)).collect();
    budgets.into_values().collect()
}

fn is_healthy(cluster: &Cluster, pod: &Pod) -> bool {
    let node = pod.node.as_ref().and_then(|name| cluster.node(name));
    pod.ready && !pod.terminating() && node.is_some_and(|node| node.is_ready())
}

/// Counts the pods of a budget, once in a decision.
fn count(ctx: &Context<'_>, budget: &Pdb) -> Rc<BudgetPods> {
    let cluster = ctx.cluster;
    let count = || {
        let mut pods = BudgetPods::default();
        // A DaemonSet counts a new node a moment later than it creates the pod.
        let mut of_sets: HashMap<&Text, (&DaemonSet, i32)> = HashMap::default();
        for pod in cluster.pods_selected_by(budget).filter(|pod| !pod.finished()) {
            let is_live =
                !pod.terminating() && pod.node.as_ref().is_none_or(|node| cluster.node(node).is_some());
            match pod.daemon_set().and_then(|owner| cluster.daemon_set(&owner.uid)) {
                Some(set) => of_sets.entry(&set.uid).or_insert((set, 0)).1 += i32::from(is_live),
                None => pods.expected += i32::from(is_live),
            }
            if let Some(node) = pod.node.as_ref()
                && is_healthy(cluster, pod)
            {
                *pods.healthy_by_node.entry(node.clone()).or_default() += 1;
                pods.healthy += 1;
            } else if is_live {
                pods.unready.push(Arc::clone(pod));
            }
        }
        let expected = |(set, live): (&DaemonSet, i32)| {
            let vanished = ctx.found.vanished_pods.get(&daemon_set_key(&set.namespace, &set.name));
            set.desired.max(live).saturating_add(vanished.copied().unwrap_or(0))
        };
        let of_sets = of_sets.into_values().map(expected);
        pods.expected = of_sets.fold(pods.expected, i32::saturating_add);
        Rc::new(pods)
    };
    Rc::clone(ctx.cache.daemon_budgets.borrow_mut().entry(budget.key()).or_insert_with(count))
}

/// Returns how many pods a budget wants healthy. An invalid value wants all.
fn desired_healthy(budget: &Pdb, expected: i32) -> i32 {
    match (&budget.max_unavailable, &budget.min_available) {
        (Some(amount), _) => expected.saturating_sub(scaled(amount, expected).unwrap_or(0)),
        (None, Some(amount)) => scaled(amount, expected).unwrap_or(expected),
        (None, None) => 0,
    }
}

impl BudgetPods {
    fn healthy_on(&self, node: &Text) -> i32 {
        self.healthy_by_node.get(node).copied().unwrap_or(0)
    }
}

/// Holds a node that a budget needs. The pods of nodes that went before it count as down already.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, moment: Moment) -> Option<Hold> {
    let down = match moment {
        Moment::Preflight | Moment::Rehearsal | Moment::Choice => &BTreeSet::new(),
        Moment::Queue | Moment::Start => &ctx.taken.going_down,
        Moment::Maintenance => &ctx.taken.in_maintenance,
    };
    budgets_on(draft, ctx.cluster, node).into_iter().find_map(|budget| {
        let pods = count(ctx, budget);
        let own = pods.healthy_on(&node.name);
        // A budget that could never allow one node allows one.
        let desired = desired_healthy(budget, pods.expected).min(pods.expected.saturating_sub(own));
        let others = down.iter().filter(|name| **name != node.name);
        let left = pods.healthy - own - others.clone().map(|name| pods.healthy_on(name)).sum::<i32>();
        if left >= desired {
            return None;
        }
        let is_down = |name: &Text| others.clone().any(|other| other == name);
        let has_pod = |name: &&Text| {
            pods.healthy_on(name) > 0 || pods.unready.iter().any(|pod| pod.node.as_ref() == Some(*name))
        };
        let nodes: Vec<&Text> = others.clone().filter(has_pod).collect();
        let unready = pods.unready.iter().find(|pod| !pod.node.as_ref().is_some_and(is_down));
        let unready = unready.map(|pod| ctx.explainer.not_ready(pod));
        let message =
            messages::daemon_budget(budget, (left, desired, pods.expected), &nodes, unready.as_deref());
        Some(Hold::new(
            NodeReason::AwaitingDaemonSet,
            Scope::Node,
            Ends::by_itself_if(!ctx.taken.going_down.is_empty()),
            message,
        ))
    })
}

/// Returns a warning for each budget that could never allow this node.
pub fn warnings(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Vec<Problem> {
    let never_allows = |budget: &&Arc<Pdb>| {
        let pods = count(ctx, budget);
        desired_healthy(budget, pods.expected) > pods.expected.saturating_sub(pods.healthy_on(&node.name))
    };
    let warning = |budget: &Arc<Pdb>| {
        Problem::warning(WarningReason::DaemonSetBudgetExceeded, messages::daemon_budget_exceeded(budget))
            .about([format!("{}/{}", budget.namespace, budget.name)])
    };
    budgets_on(draft, ctx.cluster, node).into_iter().filter(never_allows).map(warning).collect()
}
