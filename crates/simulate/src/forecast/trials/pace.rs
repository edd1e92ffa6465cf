//! Which change of the plan's `pace` would save time. Each change is simulated.

use std::collections::VecDeque;

use drainplan_model::api::{DrainPlan, NodePhase};
use drainplan_model::cluster::{Cluster, System};
use drainplan_planner::planner::{CordonedNode, selects};

use super::changes::{Summary, Trial, Trials};
use crate::forecast::answer::plan::FasterBy;
use crate::forecast::courses::plan::{Course, maintenance};
use crate::forecast::question::plan::Question;

/// So many nodes at once are tried, or twice as many as the plan allows, if it has so many.
const MANY: usize = 50;
/// A saving is named if it is at least this share of the time, in percent.
const WORTH_PERCENT: i64 = 2;
/// The advised number of nodes at once may be an eighth too high. Below 16 nodes the advice is exact.
const PRECISION: usize = 8;
const FASTEST: &str = "pace.order: Fastest";

/// What to change, and what not.
#[derive(Default)]
pub struct Advice {
    pub faster_by: Vec<FasterBy>,
    pub enough_nodes: Option<usize>,
    pub cordon_limit: Option<usize>,
}

/// Returns the trials that [`advice`] will probably begin with.
pub fn trials(question: &Question, plan: &DrainPlan, course: &Course) -> Vec<Trial> {
    let total = course.nodes.len();
    if total <= 1 || course.ended_at.is_none() {
        return Vec::new();
    }
    let limit = plan.spec.max_concurrent_nodes(total);
    let is_limited = may_take_more(&question.cluster, plan) && limit < total && course.most_nodes >= limit;
    let nodes = [(!plan.spec.is_fastest()).then_some(limit), is_limited.then(|| many(limit, total))];
    nodes.into_iter().flatten().map(Trial::Fastest).collect()
}

/// Tries the fastest order, and then more nodes at once. A change counts only if no node and no pod is worse off.
pub fn advice(question: &Question, plan: &DrainPlan, course: &Course, trials: &mut Trials<'_>) -> Advice {
    let mut advice = Advice::default();
    let total = course.nodes.len();
    if total <= 1 {
        return advice;
    }
    let Some((start, end)) = course.started_at.zip(course.ended_at) else { return advice };
    let worth = (end.duration_since(start.max(question.now)).as_secs() * WORTH_PERCENT / 100).max(1);
    let own = Summary::of(course);
    let saving = |other: Summary| other.saving_over(own);
    let limit = plan.spec.max_concurrent_nodes(total);
    let fastest = if plan.spec.is_fastest() { Some(own) } else { trials.get(&Trial::Fastest(limit)) };
    let saved = fastest.and_then(saving).unwrap_or(0).max(0);
    if saved > worth {
        advice.faster_by.push(FasterBy { change: FASTEST.to_owned(), seconds: saved });
    }
    let Some(fastest) = fastest else { return advice };
    if !may_take_more(&question.cluster, plan) {
        return advice;
    }
    let many = many(limit, total);
    let is_limited = limit < total && fastest.most_nodes >= limit;
    let widest = if is_limited { trials.get(&Trial::Fastest(many)) } else { Some(fastest) };
    let Some((mut nodes, most)) = widest.and_then(|widest| Some((widest.most_nodes, saving(widest)?))) else {
        return advice;
    };
    let is_ceiling = nodes == many && many < total;
    // The smallest number that is about as fast lies between `fewer` and `nodes`.
    let is_as_fast = |seconds: &i64| *seconds >= most - worth / 2;
    let mut fewer = limit;
    let mut seconds = most;
    if let Some(own) = saving(fastest).filter(is_as_fast) {
        fewer = 0;
        nodes = fastest.most_nodes;
        seconds = own;
    }
    let allowed = end.duration_since(start.max(question.now)).as_secs() - (most - worth / 2);
    fewer = fewer.max(too_few(question, plan, course, allowed));
    while is_open(fewer, nodes) && !trials.has_stopped {
        let middle = fewer.midpoint(nodes);
        if !trials.has(&Trial::Fastest(middle)) {
            trials.prepare(next_middles(fewer, nodes, trials.at_once()));
        }
        match trials.get(&Trial::Fastest(middle)).and_then(saving).filter(is_as_fast) {
            Some(its) => (nodes, seconds) = (middle, its),
            None => fewer = middle,
        }
    }
    if nodes > limit && seconds > saved + worth {
        let order = if plan.spec.is_fastest() { String::new() } else { format!(" with {FASTEST}") };
        advice
            .faster_by
            .push(FasterBy { change: format!("pace.maxConcurrentNodes: {nodes}{order}"), seconds });
    }
    advice.enough_nodes = Some(nodes).filter(|nodes| (1..total).contains(nodes) && !is_ceiling);
    advice.cordon_limit = advice.enough_nodes.and_then(|nodes| reached_limit(question, nodes));
    if advice.cordon_limit.is_some() {
        advice.enough_nodes = None;
    }
    advice
}

/// Returns the largest number of nodes at once with which the maintenances alone take more than so many seconds. It needs no trial.
fn too_few(question: &Question, plan: &DrainPlan, course: &Course, seconds: i64) -> usize {
    let each = maintenance(plan, question).map_or(0, |setup| setup.takes.as_secs());
    let Some(rounds) = seconds.unsigned_abs().checked_div(each) else { return 0 };
    let to_come = course
        .nodes
        .values()
        .filter(|node| node.phase == Some(NodePhase::Done) && node.started_at >= Some(question.now));
    to_come.count().saturating_sub(1) / usize::try_from(rounds).unwrap_or(usize::MAX).max(1)
}

/// Whether the numbers between these two are worth a trial.
fn is_open(fewer: usize, more: usize) -> bool {
    more > fewer + (more / PRECISION).max(1)
}

/// Returns the limit of the controller, if so many nodes in progress reach it.
fn reached_limit(question: &Question, nodes: usize) -> Option<usize> {
    let all = question.cluster.node_count();
    let limit = question.settings.max_cordoned_nodes.of(all).filter(|limit| *limit < all)?.max(1);
    let cordoned = CordonedNode::all(&question.cluster);
    let kept = cordoned
        .iter()
        .filter(|node| !node.plan.is_empty() && node.reason != CordonedNode::IN_PROGRESS)
        .count();
    (nodes + kept >= limit).then_some(limit)
}

/// Whether more nodes at once are tried. A plan that does not wait for room would only take it from the pods. And two nodes of a
/// storage system may have all replicas of some data.
fn may_take_more(cluster: &Cluster, plan: &DrainPlan) -> bool {
    let members =
        cluster.pods().filter(|pod| System::of_member(pod).is_some_and(|system| system.check.is_some()));
    let mut nodes = members.filter_map(|pod| cluster.node(pod.node.as_ref()?));
    plan.spec.pace.as_ref().and_then(|pace| pace.await_capacity) != Some(false)
        && !nodes.any(|node| selects(&plan.spec.nodes, node))
}

fn many(limit: usize, total: usize) -> usize {
    MANY.max(2 * limit).min(total)
}

/// Returns the first numbers that a bisection may try, whichever way it goes: 8, then 4 and 12, and so on between 0 and 16. Only a
/// whole step is certain to save time, so these are 1, 3, 7 or more numbers.
fn next_middles(fewer: usize, more: usize, workers: usize) -> Vec<Trial> {
    let count = (1 << (workers + 1).ilog2()) - 1;
    let mut ranges = VecDeque::from([(fewer, more)]);
    let mut middles = Vec::new();
    while middles.len() < count
        && let Some((fewer, more)) = ranges.pop_front()
    {
        if is_open(fewer, more) {
            let middle = fewer.midpoint(more);
            middles.push(Trial::Fastest(middle));
            ranges.extend([(fewer, middle), (middle, more)]);
        }
    }
    middles
}
