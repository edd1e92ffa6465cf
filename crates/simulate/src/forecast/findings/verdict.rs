//! The result of a pool.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::api::words::count;
use drainplan_model::api::{Message, Problem, Remedy};
use drainplan_model::cluster::Node;

use super::losses::{LocalVolumes, deleted_empty_dirs};
use super::problems::Writer;
use super::{assumed, doubts, impact, risks, unread};
use crate::forecast::answer::objects::PoolProblem;
use crate::forecast::answer::plan::span;
use crate::forecast::answer::upgrade::{Excuse, NodeResult, NodeUpgrade, PoolForecast};
use crate::forecast::answer::verdict::Verdict;
use crate::forecast::courses::upgrade::Course;
use crate::forecast::question::pool::{Pool, UpgradeQuestion};
use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::AtLimit;
use crate::forecast::trials::evidence::Evidence;
use crate::forecast::trials::simulator::PoolTrials;

/// The reason of a setting that the forecast cannot follow.
const SETTING_UNKNOWN: &str = "SettingUnknown";

/// Sums up the trials of a pool. Also returns how many nodes an autoscaler is expected to add.
pub fn of_pool(
    trials: &PoolTrials<'_>,
    evidence: &Evidence<'_>,
    unknown: PoolForecast,
) -> (PoolForecast, usize) {
    let (PoolTrials { simulator, cluster, pool, .. }, Evidence { cases, best, faster, .. }) =
        (trials, evidence);
    let now = simulator.question.now;
    let course = best.as_ref().map_or(&cases.expected, |(_, course)| course);
    let writer = Writer { cluster, now, pool, faster, is_helped: trials.helper.is_some() };

    let mut problems = unknown.problems;
    let is_deleted = |node: &&NodeUpgrade| matches!(node.result, NodeResult::Replaced | NodeResult::Forced);
    let with_data = course
        .nodes
        .iter()
        .filter(is_deleted)
        .filter(|node| problems.iter().any(|it| it.is_on(&node.name)))
        .count();
    problems.extend(errors(&writer, course));
    let mut doubts = best.as_ref().map_or_default(|best| doubts::of_expected_case(&writer, cases, best));
    doubts.extend(doubts::of_worst_cases(simulator, &writer, evidence));
    doubts.extend(risks::of_pool(&writer, &problems.iter().chain(&doubts).collect::<Vec<_>>()));

    let (mut nodes, failure) = until_failure(course, pool);
    let slowest = cases.courses().filter(|other| other.result() >= course.result()).map(|other| other.ended);
    let slowest = slowest.fold(course.ended, i64::max);
    doubts.extend(risks::of_terraform(pool, slowest).filter(|_| failure.is_none()));
    problems.extend(risks::at_minimum(&writer, false));
    problems.extend(impact::problems(course, course.result() != Verdict::Fails));
    problems.extend(deleted_empty_dirs(cluster, pool, now));
    let stranded = course.stranded.len();
    let (result, summary) = match course.result() {
        _ if with_data > 0 => (Verdict::LosesData, format!("loses the data on {}", count(with_data, "node"))),
        Verdict::Succeeds if stranded > 0 => {
            (Verdict::Fails, format!("leaves pods of {} without a node", count(stranded, "workload")))
        }
        Verdict::Succeeds if !doubts.is_empty() => (Verdict::MayFail, "may fail".to_owned()),
        Verdict::Succeeds if !unknown.unread.is_empty() => (Verdict::Unknown, "unknown".to_owned()),
        result => (result, summary(pool, &nodes, failure.as_ref())),
    };
    // The additional nodes of AKS are drained too, but the user does not know them.
    nodes.retain(|node| cluster.node(&node.name).is_some());
    let failed_after = failure.and_then(|node| node.ends_after);
    let forecast = PoolForecast {
        result,
        summary,
        seconds: failed_after.unwrap_or(course.ended),
        slowest_seconds: failed_after.unwrap_or(slowest),
        nodes,
        problems,
        doubts,
        ..unknown
    };
    (forecast, course.autoscaled_nodes)
}

/// Returns what can be said about a pool without a simulation.
pub fn unknown(question: &UpgradeQuestion, pool: &Pool<'_>, volumes: &LocalVolumes<'_>) -> PoolForecast {
    let gaps = pool.gaps.iter().map(|gap| {
        let remedy = format!(
            "check that yourself, and accept the finding {SETTING_UNKNOWN} of NodePool {} with forecast --ignore",
            pool.name
        );
        Problem::warning(
            SETTING_UNKNOWN,
            Message::from(format!("For pool {}, {gap}", pool.name)).with(Remedy::other(remedy)),
        )
        .about([gap.clone(), pool.name.to_owned()])
    });
    let unread = unread::problems(&question.cluster, &pool.nodes, pool.provider == Provider::Karpenter);
    let unseen = |node: &&Arc<Node>| NodeUpgrade {
        name: node.name.to_string(),
        result: NodeResult::NotReached,
        starts_after: None,
        ends_after: None,
    };
    PoolForecast {
        name: pool.name.to_owned(),
        provider: pool.provider,
        result: Verdict::Unknown,
        summary: "unknown".to_owned(),
        not_counted: pool.is_kept.then_some(Excuse::NotInPlan),
        changed_attribute: pool.changed_attribute.clone(),
        seconds: 0,
        slowest_seconds: 0,
        nodes: pool.nodes.iter().map(unseen).collect(),
        problems: volumes.problems(&question.cluster, pool, question.now),
        doubts: Vec::new(),
        unread: gaps.chain(unread).map(|problem| PoolProblem::of_pool(pool.name, problem)).collect(),
        accepted: Vec::new(),
        with_unblock: None,
        assumed: assumed::of_pool(pool),
    }
}

/// Returns one error for each culprit. Those of the first node come first.
fn errors(writer: &Writer<'_>, course: &Course) -> Vec<PoolProblem> {
    let turns: BTreeMap<&str, usize> =
        course.nodes.iter().enumerate().map(|(turn, node)| (node.name.as_str(), turn)).collect();
    let mut causes = Vec::from_iter(&course.causes);
    causes.sort_by_cached_key(|(_, found)| found.nodes.iter().filter_map(|node| turns.get(&**node)).min());
    causes.into_iter().map(|(culprit, found)| writer.error(culprit, found)).collect()
}

/// Returns the nodes in the order of their drains, as far as the provider gets, and the node at which it gives up.
fn until_failure(course: &Course, pool: &Pool<'_>) -> (Vec<NodeUpgrade>, Option<NodeUpgrade>) {
    let mut nodes = course.nodes.clone();
    nodes.sort_by_key(|node| (node.starts_after.is_none(), node.starts_after));
    let mut failures: Vec<&NodeUpgrade> =
        nodes.iter().filter(|node| node.result == NodeResult::Fails).collect();
    failures.sort_by_key(|node| node.ends_after);
    let tolerated = match &pool.strategy.at_limit {
        AtLimit::Quarantines { most } => most.rounded_up(pool.nodes.len()).unwrap_or(0),
        _ => 0,
    };
    let failure = failures.get(tolerated).copied().cloned();
    if let Some(failure) = &failure {
        for node in nodes.iter_mut().filter(|node| node.ends_after > failure.ends_after) {
            (node.result, node.starts_after, node.ends_after) = (NodeResult::NotReached, None, None);
        }
    }
    (nodes, failure)
}

fn summary(pool: &Pool<'_>, nodes: &[NodeUpgrade], failure: Option<&NodeUpgrade>) -> String {
    let with = |result| nodes.iter().filter(|node| node.result == result).count();
    if let Some(node) = failure {
        let done = with(NodeResult::Replaced) + with(NodeResult::Forced);
        let place =
            if done == 0 { "at the first node".to_owned() } else { format!("after {}", count(done, "node")) };
        let waited = node.ends_after.zip(node.starts_after).map_or(0, |(end, start)| end - start);
        return match pool.strategy.timeout {
            Some(_) => format!("fails {place}, when a drain has taken {}", span(waited)),
            None => format!("never ends the drain of {}", node.name),
        };
    }
    match (with(NodeResult::Untouched), with(NodeResult::Forced)) {
        _ if with(NodeResult::Fails) > 0 => {
            format!("fails, and leaves {} quarantined", count(with(NodeResult::Fails), "node"))
        }
        (0, 0) => "succeeds".to_owned(),
        (0, forced) => format!("deletes pods on {}", count(forced.min(pool.nodes.len()), "node")),
        (untouched, _) => format!("leaves {} untouched", count(untouched, "node")),
    }
}
