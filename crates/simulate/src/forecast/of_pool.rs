//! The forecast of one pool, and what `kubectl drainplan unblock` would change about it. The cases are simulated again with it, before it
//! is advised.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_explain::explain::{Clock, Explainer, Need, policy_of_helper};
use drainplan_model::api::{Command, Remedy};
use drainplan_model::cluster::{BudgetKey, Text};
use drainplan_planner::planner::{HelpedWorkload, Helper, NO_DELETION_IN_SERVICE, preview_moves, remedies};

use super::answer::objects::PoolProblem;
use super::answer::plan::span;
use super::answer::upgrade::{HelpedUpgrade, PoolForecast};
use super::answer::verdict::Verdict;
use super::courses::limits::Limit;
use super::findings::losses::LocalVolumes;
use super::findings::{impact, verdict};
use super::question::pool::Pool;
use super::question::providers::Provider;
use super::trials::evidence::Evidence;
use super::trials::simulator::{PoolTrials, Simulator};

/// Returns the forecast of a pool, and how many nodes an autoscaler is expected to add.
pub fn forecast(
    simulator: &Simulator<'_>,
    pool: &Pool<'_>,
    volumes: &LocalVolumes<'_>,
) -> Result<(PoolForecast, usize), Limit> {
    let question = simulator.question;
    let unknown = verdict::unknown(question, pool, volumes);
    if pool.settings.as_ref().is_some_and(|settings| settings.strategy.is_err()) {
        return Ok((unknown, 0));
    }
    let mut trials = PoolTrials::new(simulator, pool);
    let evidence = Evidence::of(&trials)?.explained(&trials);
    let (mut alone, new_nodes) = verdict::of_pool(&trials, &evidence, unknown.clone());
    let held = held_budgets(simulator, &alone);
    if held.is_empty() || !pool.strategy.drains() {
        return Ok((alone, new_nodes));
    }
    let timeout = pool.strategy.timeout.filter(|limit| Some(*limit) != pool.provider.timeout());
    let timeout = timeout.map(jiff::SignedDuration::from_secs);
    let helper = Helper { timeout, restarts: question.changes.restarts, ..Helper::default() };
    let workloads = workloads(simulator, pool, &helper, &held);
    if workloads.iter().all(|workload| workload.obstacle.is_some()) {
        name_obstacles(&mut alone, &workloads, question.changes.unblocks);
        return Ok((alone, new_nodes));
    }

    trials.helper = Some((
        helper,
        Arc::new(workloads.iter().flat_map(keys).chain(evidence.cases.own.into_keys()).collect()),
    ));
    // Without `--unblock`, only the verdict and the culprits of these trials are shown.
    trials.asked = (!question.changes.unblocks).then_some(&held);
    let evidence = match Evidence::of(&trials) {
        evidence if question.changes.unblocks => evidence?.explained(&trials),
        Ok(evidence) => evidence,
        Err(_) => return Ok((alone, new_nodes)),
    };
    let (mut helped, new_nodes_with_help) = verdict::of_pool(&trials, &evidence, unknown);
    helped
        .problems
        .extend(workloads.iter().filter_map(|it| impact::of_restart(it).or_else(|| impact::of_move(it))));
    let still_held = held_budgets(simulator, &helped);
    let blocked: Vec<HelpedWorkload> = workloads
        .into_iter()
        .filter(|workload| keys(workload).any(|key| still_held.contains(&key)))
        .collect();
    if question.changes.unblocks {
        name_obstacles(&mut helped, &blocked, true);
        return Ok((helped, new_nodes_with_help));
    }
    let freed: BTreeSet<&BudgetKey> = held.difference(&still_held).collect();
    if freed.is_empty() || helped.result < alone.result {
        return Ok((alone, new_nodes));
    }
    let flags = timeout.map(|time| span(time.as_secs()).replace(' ', ""));
    let command = Command::drainplan(["unblock"]).and(flags.iter().flat_map(|time| ["--timeout", time]));
    let remedy = Remedy::run("let replacements start first during the upgrade", command);
    for problem in
        causes(&mut alone).filter(|problem| problem.object.budget().is_some_and(|key| freed.contains(&key)))
    {
        problem.problem.message.remedies.insert(0, remedy.clone());
    }
    name_obstacles(&mut alone, &blocked, true);
    match helped.result {
        Verdict::Succeeds => alone.summary += "; succeeds with unblock",
        _ if helped.result > alone.result => {
            alone.summary = format!("{}; with unblock: {}", alone.summary, helped.summary);
        }
        _ => {}
    }
    let PoolForecast { result, seconds, slowest_seconds, .. } = helped;
    alone.with_unblock = Some(HelpedUpgrade { result, seconds, slowest_seconds, blocked });
    Ok((alone, new_nodes))
}

fn causes(forecast: &mut PoolForecast) -> impl Iterator<Item = &mut PoolProblem> {
    forecast.problems.iter_mut().filter(|problem| problem.is_error()).chain(&mut forecast.doubts)
}

/// Returns the budgets that keep an upgrade from succeeding in each case.
fn held_budgets(simulator: &Simulator<'_>, forecast: &PoolForecast) -> BTreeSet<BudgetKey> {
    let causes = forecast.problems.iter().filter(|problem| problem.is_error()).chain(&forecast.doubts);
    let keys = causes.filter_map(|problem| problem.object.budget());
    keys.filter(|key| simulator.before.budget(key).is_some()).collect()
}

fn keys(workload: &HelpedWorkload) -> impl Iterator<Item = BudgetKey> {
    workload
        .budgets
        .iter()
        .map(|name| BudgetKey { namespace: workload.namespace.clone(), name: name.clone() })
}

/// Returns the workloads that the helper would look at: those that it lists beforehand, and the others under the budgets that hold the
/// upgrade.
fn workloads(
    simulator: &Simulator<'_>,
    pool: &Pool<'_>,
    helper: &Helper,
    held: &BTreeSet<BudgetKey>,
) -> Vec<HelpedWorkload> {
    let cluster = &*simulator.before;
    let clock = Clock::new(simulator.question.now);
    let explainer = Explainer::without_memory(cluster, &clock);
    let mut workloads = preview_moves(&explainer, helper, pool.nodes.iter().map(|node| &***node));
    let mut known: BTreeSet<(Text, Text)> =
        workloads.iter().map(|it| (it.namespace.clone(), it.name.clone())).collect();
    for budget in held.iter().filter_map(|key| cluster.budget(key)) {
        for pod in cluster.pods_selected_by(budget).filter(|pod| pod.is_active()) {
            let Some(owner) = cluster.workload_of(pod) else { continue };
            if known.insert((pod.namespace.clone(), owner.name.clone())) {
                workloads.push(HelpedWorkload {
                    namespace: pod.namespace.clone(),
                    kind: owner.kind.clone(),
                    name: owner.name.clone(),
                    budgets: [budget.name.clone()].into(),
                    obstacle: explainer.movable(pod, &policy_of_helper(), Need::Speed).err(),
                    ..HelpedWorkload::default()
                });
            }
        }
    }
    if pool.provider == Provider::Karpenter
        && pool.nodes.iter().any(|node| pool.timeout_of(cluster, &node.name).is_none())
    {
        for workload in workloads.iter_mut().filter(|workload| workload.deletes || workload.restart.is_some())
        {
            workload.restart = None;
            workload.obstacle.get_or_insert_with(|| NO_DELETION_IN_SERVICE.to_owned());
        }
    }
    workloads
}

/// Says in each problem why its workloads stay blocked, if the reader has `unblock` in mind.
fn name_obstacles(forecast: &mut PoolForecast, blocked: &[HelpedWorkload], is_asked: bool) {
    if !is_asked {
        return;
    }
    for problem in causes(forecast) {
        let Some(key) = problem.object.budget() else { continue };
        let Some(workload) = blocked.iter().find(|workload| keys(workload).any(|other| other == key)) else {
            continue;
        };
        let HelpedWorkload { kind, namespace, name, obstacle, .. } = workload;
        let why = obstacle.as_ref().map_or_default(|why| format!(": {why}"));
        problem
            .problem
            .message
            .add_sentence(&format!("{kind} {namespace}/{name} stays blocked with unblock{why}."));
        problem.problem.message.remedies.extend(remedies::restart(workload));
    }
}
