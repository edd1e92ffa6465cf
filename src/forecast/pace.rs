//! Which change of the plan's `pace` would save time. Each change is simulated.

use kube::ResourceExt as _;

use super::course::{self, Course};
use super::question::Question;
use super::report::FasterBy;
use crate::api::{DrainPlan, IntOrPercent, NodeOrder, NodePhase};

/// So many nodes at once are tried, or twice as many as the plan allows.
const MANY: usize = 50;
/// A saving is named if it is at least this share of the time, in percent.
const WORTH_PERCENT: i64 = 2;
/// In a larger cluster the smallest number of nodes that is enough is not searched for: each try is a simulation.
const MAX_SEARCHED_PODS: usize = 2_000;
const FASTEST: &str = "pace.order: Fastest";

/// What to change, and what not.
#[derive(Default)]
pub struct Advice {
    pub faster_by: Vec<FasterBy>,
    pub enough_nodes: Option<usize>,
}

/// Tries the fastest order, and then more nodes at once. A change counts only if no node and no pod is worse off.
pub fn advice(question: &Question, plan: &DrainPlan, course: &Course) -> Advice {
    let (mut advice, total) = (Advice::default(), course.nodes.len());
    let Some((start, end)) = course.started_at.zip(course.ended_at).filter(|_| total > 1) else {
        return advice;
    };
    let worth = (end.duration_since(start.max(question.now)).as_secs() * WORTH_PERCENT / 100).max(1);
    let saving = |other: &Course| {
        let is_safe = done(other) >= done(course) && without_room(other) <= without_room(course);
        Some(end.duration_since(other.ended_at?).as_secs()).filter(|_| is_safe)
    };
    let limit = plan.spec.max_concurrent_nodes(total);
    let tried = if plan.spec.is_fastest() { None } else { run_fastest(question, plan, limit) };
    let fastest = if plan.spec.is_fastest() { Some(course) } else { tried.as_ref() };
    let saved = fastest.and_then(saving).unwrap_or(0).max(0);
    if saved > worth {
        advice.faster_by.push(FasterBy { change: FASTEST.to_owned(), seconds: saved });
    }
    // A plan that does not wait for room would only take it from the pods.
    if plan.spec.pace.as_ref().and_then(|pace| pace.await_capacity) == Some(false) {
        return advice;
    }
    let Some(fastest) = fastest else { return advice };
    let many = MANY.max(2 * limit);
    let is_limited = limit < total && fastest.most_nodes >= limit;
    let wider = is_limited.then(|| run_fastest(question, plan, many));
    let widest = wider.as_ref().map_or(Some(fastest), Option::as_ref);
    let Some((mut nodes, most)) = widest.and_then(|widest| Some((widest.most_nodes, saving(widest)?))) else {
        return advice;
    };
    let is_ceiling = nodes == many && many < total;
    // The smallest number that is about as fast lies between `fewer` and `nodes`.
    let is_as_fast = |seconds: &i64| *seconds >= most - worth / 2;
    let (mut fewer, mut seconds) = (limit, most);
    if let Some(own) = saving(fastest).filter(is_as_fast) {
        (fewer, nodes, seconds) = (0, fastest.most_nodes, own);
    }
    while nodes > fewer + 1 && question.cluster.pod_count_of_all() <= MAX_SEARCHED_PODS {
        let middle = fewer.midpoint(nodes);
        match run_fastest(question, plan, middle).as_ref().and_then(saving).filter(is_as_fast) {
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
    advice
}

/// Simulates the plan in the fastest order, with so many nodes at once.
fn run_fastest(question: &Question, plan: &DrainPlan, nodes: usize) -> Option<Course> {
    let mut plan = plan.clone();
    let pace = plan.spec.pace.get_or_insert_default();
    pace.order = Some(NodeOrder::Fastest);
    pace.max_concurrent_nodes = Some(IntOrPercent::Int(i32::try_from(nodes).ok()?));
    let mut question = question.clone();
    *question.plans.iter_mut().find(|other| other.name_any() == plan.name_any())? = plan.clone();
    course::run(&question, &plan).ok()
}

fn done(course: &Course) -> usize {
    course.nodes.values().filter(|node| node.phase == Some(NodePhase::Done)).count()
}

/// Returns how many pods wait for a node at some time.
fn without_room(course: &Course) -> usize {
    course.without_room.values().map(|unplaced| unplaced.pods).sum()
}
