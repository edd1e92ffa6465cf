//! The risks of an upgrade that no simulation shows.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::words::list;
use drainplan_model::api::{Message, Outlook, PodPolicy, Problem, ProblemSeverity, Reason, Remedy, Surge};
use drainplan_model::cluster::{BudgetKey, Cluster, Pod};
use drainplan_planner::other_drains::policy_of_any_drainer;
use drainplan_planner::planner::remedies;

use super::impact::of_workload;
use super::problems::Writer;
use super::{minimum, new_machines};
use crate::forecast::answer::objects::{ObjectName, PoolProblem};
use crate::forecast::answer::plan::span;
use crate::forecast::courses::causes;
use crate::forecast::question::pool::Pool;
use crate::forecast::question::providers::Provider;

/// Returns these risks, unless a simulation has named their object already.
pub fn of_pool(writer: &Writer<'_>, named: &[&PoolProblem]) -> Vec<PoolProblem> {
    let Writer { cluster, pool, .. } = *writer;
    let on_nodes = pool.nodes.iter().flat_map(|node| cluster.pods_on(&node.name));
    let moving: Vec<&Arc<Pod>> = on_nodes.filter(|pod| !pod.stays() && !pod.finished()).collect();
    let mut problems = at_minimum(writer, true);
    if !writer.is_helped {
        problems.extend(stuck_drains(writer, &moving));
    }
    problems.retain(|problem| named.iter().all(|other| other.object != problem.object));
    problems.extend(returning_pods(cluster, pool, &moving));
    let of_nodes = unready_nodes(cluster, pool, &moving).into_iter().chain(sick_pool(pool));
    let of_nodes = of_nodes.chain(new_machines::risks(cluster, &pool.nodes, writer.now));
    problems.extend(of_nodes.map(|problem| PoolProblem::of_pool(pool.name, problem)));
    problems
}

fn sick_pool(pool: &Pool<'_>) -> Option<Problem> {
    let health = pool.settings.as_ref()?.sickness.as_ref()?;
    let text = format!(
        "Pool {} may get no working nodes, because {} reports “{health}”",
        pool.name,
        pool.provider.name()
    );
    let message = Message::from(text).with(Remedy::other("repair the pool before the upgrade"));
    Some(Problem::warning("PoolUnhealthy", message).about([pool.name.to_owned()]))
}

/// Returns the risk that Terraform gives up an upgrade that takes so many seconds.
pub fn of_terraform(pool: &Pool<'_>, seconds: i64) -> Option<PoolProblem> {
    let patience = pool.patience.filter(|patience| *patience < seconds)?;
    let text = format!(
        "Terraform gives up after {}, and the upgrade of pool {} may take {}",
        span(patience),
        pool.name,
        span(seconds)
    );
    let remedy = Remedy::other(format!(
        "write {}h into timeouts.update of the resource that the plan changes",
        seconds / 3600 + 2
    ));
    let problem =
        Problem::warning("TerraformTimeout", Message::from(text).with(remedy)).about([pool.name.to_owned()]);
    Some(PoolProblem::of_pool(pool.name, problem))
}

fn returning_pods(cluster: &Cluster, pool: &Pool<'_>, moving: &[&Arc<Pod>]) -> Vec<PoolProblem> {
    let fails = pool.strategy.fails_for_returning_pods;
    let comes_back = |pod: &Pod| {
        let Some(owner) = &pod.owner else { return false };
        // Several pods that end with one machine can be more than their PDB allows. The provider answers for its own ones.
        let may_gather = || {
            pod.placement
                .as_ref()
                .is_some_and(|placement| placement.apart.is_empty() && placement.ports.is_empty())
                && cluster.budgets_of(pod).any(|budget| budget.status.desired_healthy > 0)
                && *pod.namespace != *"kube-system"
        };
        cluster.workload(&owner.uid).is_some_and(|workload| workload.template_node.is_some())
            || (pod.tolerates_cordon() && pool.provider != Provider::Karpenter && (fails || may_gather()))
    };
    let effect = if fails {
        format!("which lets the upgrade fail on {}", pool.provider.name())
    } else {
        "and end with that machine".to_owned()
    };
    let what = format!("may come back to a node that is being drained, {effect}");
    let remedy =
        "let these pods tolerate only the taints that they need, and remove any nodeName from their template";
    let pods = moving.iter().filter(|pod| comes_back(pod));
    let workloads: BTreeSet<ObjectName> = pods.map(|pod| ObjectName::of_workload(cluster, pod)).collect();
    workloads
        .iter()
        .map(|workload| of_workload(Reason::ReturnsToNode.as_str(), workload, &what, remedy))
        .collect()
}

fn unready_nodes(cluster: &Cluster, pool: &Pool<'_>, moving: &[&Arc<Pod>]) -> Option<Problem> {
    let is_unready = |name: &&str| cluster.node(name).is_some_and(|node| &*node.ready == "False");
    let unready: BTreeSet<&str> =
        moving.iter().filter_map(|pod| pod.node.as_deref()).filter(is_unready).collect();
    if unready.is_empty() || pool.provider == Provider::Karpenter {
        return None;
    }
    let text =
        format!("The pods on nodes that are not Ready may never end: {}", list(&Vec::from_iter(&unready)));
    let remedy = Remedy::other("repair or remove these nodes before the upgrade");
    Some(Problem::warning(Reason::KubeletUnreachable, Message::from(text).with(remedy)).on(unready))
}

/// Returns the drains that `status` calls stuck for good.
fn stuck_drains(writer: &Writer<'_>, moving: &[&Arc<Pod>]) -> Vec<PoolProblem> {
    let cluster = writer.cluster;
    let mut judged = BTreeSet::new();
    let drained =
        moving.iter().filter(|pod| pod.node.as_ref().is_some_and(|node| cluster.has_drain_sign(node)));
    let stuck = drained.filter_map(|pod| {
        let key = cluster
            .budgets_of(pod)
            .next()
            .map(|budget| budget.key())
            .filter(|key| judged.insert(key.clone()))?;
        let wait = causes::lasting_wait(cluster, pod, writer.now)
            .filter(|wait| wait.outlook == Outlook::NeverClears)?;
        let object = ObjectName::of_budget(&key);
        let remedy = remedies::for_pod(wait.next_step(), wait.reason, &pod.namespace, &wait.budgets);
        let problem = Problem::warning(wait.reason, wait.message.with(remedy));
        Some(PoolProblem::new(
            object.clone(),
            problem.titled(format!("{object} blocks a drain that has begun")),
        ))
    });
    stuck.collect()
}

/// Returns the budgets that block while an autoscaler is at its minimum, on the nodes whose drain has a time limit or on the others.
/// Without a limit, Karpenter waits until the workload has grown again.
pub fn at_minimum(writer: &Writer<'_>, has_limit: bool) -> Vec<PoolProblem> {
    let Writer { cluster, pool, .. } = *writer;
    let nodes =
        pool.nodes.iter().copied().filter(|node| pool.timeout_of(cluster, &node.name).is_some() == has_limit);
    let policy =
        PodPolicy { surge: writer.is_helped.then_some(Surge::WhenBlocked), ..policy_of_any_drainer() };
    let problems = minimum::blockers(cluster, nodes, &policy, writer.now);
    let warn = |(key, problem): (BudgetKey, Problem)| {
        PoolProblem::new(
            ObjectName::of_budget(&key),
            Problem { severity: ProblemSeverity::Warning, ..problem },
        )
    };
    problems.into_iter().map(warn).collect()
}
