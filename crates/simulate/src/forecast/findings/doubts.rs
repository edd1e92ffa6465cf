//! What decides whether an upgrade fails that does not fail in each case.

use std::collections::BTreeSet;

use drainplan_model::api::{ImpactKind, Message, Problem, ProblemSeverity, Reason, Remedy};
use drainplan_model::cluster::{BudgetKey, Pod, RestartPolicy};

use super::problems::{Writer, held};
use crate::forecast::answer::objects::{ObjectName, PoolProblem};
use crate::forecast::answer::plan::span;
use crate::forecast::courses::causes::{Cause, Culprit, Found};
use crate::forecast::courses::upgrade::Trial;
use crate::forecast::question::pool::{Pool, seconds};
use crate::forecast::question::strategy::{AtLimit, NewNodes};
use crate::forecast::trials::cases::{Cases, Tried};
use crate::forecast::trials::evidence::{Doubted, Evidence};
use crate::forecast::trials::simulator::Simulator;
use crate::simulate::{Doubt, Hold, Refusal};

/// What has to come true for a failure, and how a user can rule it out.
type Condition = (String, Option<Remedy>);

/// Describes each culprit of the worst cases that the expected one does not have.
pub fn of_worst_cases(
    simulator: &Simulator<'_>,
    writer: &Writer<'_>,
    evidence: &Evidence<'_>,
) -> Vec<PoolProblem> {
    let Evidence { cases, doubted, .. } = evidence;
    let describe = |Doubted { culprit, found, trial, is_examined }: &Doubted<'_>| {
        let conditions =
            if *is_examined { conditions(simulator, writer.pool, trial, found) } else { Vec::new() };
        let (phrases, remedies): (Vec<String>, Vec<_>) = conditions.into_iter().unzip();
        let when = if phrases.is_empty() {
            "in the worst case".to_owned()
        } else {
            format!("if {}", phrases.join(", and "))
        };
        doubt(writer, culprit, found, &when, remedies.into_iter().flatten())
    };
    let mut problems: Vec<PoolProblem> = doubted.iter().map(describe).collect();
    let known = cases.causes();
    let is_new = |key: &&BudgetKey| !known.contains_key(&Culprit::Budget((*key).clone()));
    problems.extend(cases.shrinking.iter().filter(is_new).map(of_shrinking));
    let preempted: BTreeSet<&BudgetKey> = cases.courses().flat_map(|course| &course.preempted).collect();
    problems.extend(preempted.into_iter().map(|key| {
        of_budget(
            ImpactKind::PodsPreempted.as_str(),
            key,
            "may lose more pods than it allows, because replacements with a higher priority preempt them",
            "add nodes before the upgrade, or give the pods equal priorities",
        )
    }));
    problems.extend(cases.untried.iter().filter(is_new).map(|key| {
        of_budget(
            Reason::BudgetExhausted.as_str(),
            key,
            "comes near the time limit, like more PDBs than the forecast simulates",
            "let it allow more evictions, or give the real times with forecast --termination and --startup",
        )
    }));
    problems
}

fn of_budget(reason: &str, key: &BudgetKey, what: &str, remedy: &str) -> PoolProblem {
    let object = ObjectName::of_budget(key);
    let message = Message::from(format!("{object} {what}")).with(Remedy::other(remedy));
    PoolProblem::new(object, Problem::warning(reason, message))
}

fn of_shrinking(key: &BudgetKey) -> PoolProblem {
    let object = ObjectName::of_budget(key);
    let title = format!("{object} may block a drain for too long, if its workload has fewer pods than now");
    let text = "It allows enough evictions only with the pods of a Job, of a rollout, of a move, or beyond the minimum of an autoscaler.";
    let remedy = Remedy::other(
        "let it allow more evictions of the lasting pods, with maxUnavailable, or raise that minimum",
    );
    PoolProblem::new(
        object,
        Problem::warning(Reason::BudgetExhausted, Message::from(text).with(remedy)).titled(title),
    )
}

/// Describes the culprits of the expected case, after a better one has succeeded.
pub fn of_expected_case(writer: &Writer<'_>, cases: &Cases<'_>, (best, _): &Tried<'_>) -> Vec<PoolProblem> {
    let provider = writer.pool.provider.name();
    let describe = |(culprit, found): (&Culprit, &Found)| {
        let pod = pod_of(&found.cause);
        let when = if best.at_once != writer.pool.at_once {
            format!("unless {provider} drains {} nodes at once", best.at_once)
        } else if !best.case.is_best {
            format!("depending on the order in which {provider} takes the nodes")
        } else if matches!(found.cause, Cause::NoRoom(_)) {
            format!("depending on the new nodes that {provider} gets, and on the order")
        } else if pod.is_some_and(|pod| pod.restart_policy != RestartPolicy::Always) {
            "unless its pods finish in time".to_owned()
        } else {
            "unless its pods start as fast as they can, and leave in the best order".to_owned()
        };
        doubt(writer, culprit, found, &when, [])
    };
    cases.expected.causes.iter().map(describe).collect()
}

fn doubt(
    writer: &Writer<'_>,
    culprit: &Culprit,
    found: &Found,
    when: &str,
    more: impl IntoIterator<Item = Remedy>,
) -> PoolProblem {
    let error = writer.error(culprit, found);
    let verb = if matches!(found.cause, Cause::Slow(_) | Cause::Stops(_)) {
        "may be too slow for"
    } else {
        "may block"
    };
    let summary = format!("{} {verb} {}, {when}", error.object, held(found));
    let message = more.into_iter().fold(error.message.clone(), Message::with);
    let problem = Problem { severity: ProblemSeverity::Warning, summary, message, ..error.problem };
    PoolProblem { problem, ..error }
}

fn pod_of(cause: &Cause) -> Option<&Pod> {
    match cause {
        Cause::Slow(slow) => Some(&slow.pod),
        Cause::Waits(pod, _) | Cause::NoRoom(pod) | Cause::NotCreated(pod, _) | Cause::Stops(pod) => {
            Some(pod)
        }
        Cause::Held(Hold::Pod(pod) | Hold::Budget(pod)) => Some(pod),
        Cause::NotEvicted(_) | Cause::DiesWithNode | Cause::Held(_) => None,
    }
}

fn conditions(
    simulator: &Simulator<'_>,
    pool: &Pool<'_>,
    trial: &Trial<'_>,
    found: &Found,
) -> Vec<Condition> {
    let provider = pool.provider.name();
    let mut conditions: Vec<Condition> = Vec::new();
    if let Some((_, tool)) = pool.strategy.common_percent
        && trial.at_once > pool.at_once
    {
        let flags = format!("--provider {} --concurrency {}", provider.to_lowercase(), pool.at_once);
        let remedy = Remedy::other(format!(
            "or give your real setting with forecast --pools FILE, or as in forecast {flags}"
        ));
        conditions.push((
            format!("{provider} drains {} nodes at once, as {tool} sets by default", trial.at_once),
            Some(remedy),
        ));
    } else if pool.strategy.at_limit == AtLimit::GoesOn && trial.case.doubts.has(Doubt::Order) {
        conditions.push((format!("{provider} waits only for the soak times, and not for the drains"), None));
    } else if trial.order.is_some() || (trial.at_once > 1 && trial.case.doubts.has(Doubt::Order)) {
        let has_any_zones =
            pool.strategy.new_nodes == NewNodes::Temporary && matches!(found.cause, Cause::NoRoom(_));
        let zones = if has_any_zones { ", or adds its surge nodes in other zones" } else { "" };
        conditions.push((format!("{provider} takes the nodes in an unlucky order{zones}"), None));
    }
    let pod = pod_of(&found.cause);
    let phrase = |text: &str| Some((text.to_owned(), None));
    conditions.extend(trial.case.doubts.iter().filter_map(|doubt| match doubt {
        Doubt::SlowStart if let Some(pod) = pod.filter(|pod| simulator.learner.guesses_start(pod)) => {
            let time = span(seconds(simulator.learner.times(pod).extremes.slowest_start));
            let remedy = Remedy::other(
                "or give the real time, which the pods do not show, as in forecast --startup 30s",
            );
            Some((format!("its pods take {time} to start"), Some(remedy)))
        }
        Doubt::SlowStart => phrase("pods start as slowly as the slowest one did"),
        Doubt::SlowStop => {
            let remedy = Remedy::other("or give the real time to stop, as in forecast --termination 10s");
            Some(("pods use their whole grace period".to_owned(), Some(remedy)))
        }
        Doubt::BrokenReplacement => phrase("new pods are broken like the one that is not Ready now"),
        Doubt::Admission
            if matches!(found.cause, Cause::NotCreated(_, Refusal::Webhook(..)) | Cause::NotEvicted(_)) =>
        {
            phrase("the API server calls a webhook that has lost its last pod")
        }
        Doubt::Admission => phrase("a pod gets no working replacement"),
        Doubt::Scheduling => phrase("the scheduler finds no node for a new pod"),
        Doubt::Finalizer => phrase("nobody removes a finalizer"),
        Doubt::Operator => phrase("no operator moves the pod"),
        Doubt::Autoscaler => phrase("the autoscaler adds no node"),
        Doubt::NewNodes => {
            phrase("new nodes are like the least suitable node of the pool, in their labels, taints or size")
        }
        Doubt::Order => None,
    }));
    conditions
}
