//! Which cases of an upgrade are simulated: the expected one, the worst ones, and after a failure the best ones.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::{Outlook, Reason};
use drainplan_model::cluster::{BudgetKey, Node, RestartPolicy};
use drainplan_planner::reconciler::Random;

use super::room;
use super::simulator::{PoolTrials, SPARE_PODS};
use super::suspects::{self, Suspect, Suspects};
use crate::forecast::answer::verdict::Verdict;
use crate::forecast::courses::causes::{Cause, Causes, Culprit};
use crate::forecast::courses::limits::Limit;
use crate::forecast::courses::upgrade::{Course, Trial};
use crate::forecast::question::pool::Pool;
use crate::simulate::{Case, Doubt, Doubts, Hold};

/// For how many kinds of budgets the worst order is simulated at least, and how many pods these trials may have together beyond that.
const SUSPECTS: usize = 64;
const MAX_SUSPECTED_PODS: usize = 500_000;
/// How many random orders are tried at most.
const MAX_SHUFFLES: usize = 8;
/// Few orders may pack the pods so badly that one is left without room.
const MAX_SHUFFLES_FOR_ROOM: usize = 256;
/// A pool that is short of room gets at least this many random orders for each spare simulation of the cluster.
const MORE_FOR_ROOM: usize = 3;

/// A trial, and what has happened in it.
pub type Tried<'q> = (Trial<'q>, Course);

/// The cases that have to fit for a promise.
pub struct Cases<'q> {
    pub expected: Course,
    /// The first one is the whole upgrade with the slowest pods, in the expected order.
    pub worst: Vec<Tried<'q>>,
    /// The worst trial of each budget that comes near the limit; `None` beyond the first ones of its kind.
    pub own: BTreeMap<BudgetKey, Option<Trial<'q>>>,
    /// Those for whose kind no trial was left.
    pub untried: Vec<BudgetKey>,
    /// Those that come near it, or block, as soon as their workloads have fewer pods.
    pub shrinking: Vec<BudgetKey>,
}

impl<'q> Cases<'q> {
    pub fn of(trials: &PoolTrials<'q>) -> Result<Self, Limit> {
        let PoolTrials { cluster, pool, .. } = *trials;
        let slowest = Trial::of(pool, Case::worst());
        let mut courses =
            trials.run_all(&[Trial::of(pool, Case::default()), slowest.clone()], &[])?.into_iter();
        let (expected, slow) = courses.next().zip(courses.next()).unwrap_or_default();

        // The bound of the suspects says nothing about room, for which any order may be the worst.
        let grows = room::grows(cluster, pool);
        let is_tight = !grows && room::is_tight(cluster, pool);
        let lacked_room = if grows { BTreeSet::new() } else { &expected.lacked_room | &slow.lacked_room };
        let lacks_room = is_tight || !lacked_room.is_empty();
        let has_room = |owner: Option<&_>| !is_tight && !lacked_room.contains(&owner.cloned());
        let Suspects { tried: mut suspects, shrinking } = suspects::of_budgets(trials, &has_room);
        let pods = pool.nodes.iter().map(|node| cluster.pod_count(&node.name)).sum::<usize>().max(1);
        let untried = suspects.split_off(suspects.len().min(SUSPECTS.max(MAX_SUSPECTED_PODS / pods)));
        let untried: Vec<BudgetKey> = untried.into_iter().flatten().map(|(key, _)| key).collect();

        let mut worst = vec![(slowest.clone(), slow)];
        worst.extend(try_suspects(trials, &suspects)?);
        let mut others = suspects::of_webhooks(trials);
        if lacks_room {
            let orders = room::extreme_orders(cluster, pool);
            others.extend(orders.map(|order| Trial { order: Some(order), ..slowest.clone() }));
        }
        if !suspects.is_empty() || !others.is_empty() || room::has_bound_pods(cluster, pool) {
            let (spare, most) = if lacks_room {
                ((SPARE_PODS / pods).max(MORE_FOR_ROOM * trials.spare()), MAX_SHUFFLES_FOR_ROOM)
            } else {
                (trials.spare(), MAX_SHUFFLES)
            };
            // These upgrades are the last check of a success. Beside a cause that counts they find little, unless room is short.
            let has_cause =
                !expected.causes.is_empty() || worst.iter().any(|(_, course)| !course.causes.is_empty());
            let is_decided = has_cause && !lacks_room && !trials.simulator.question.changes.has_excuses;
            let all = variations(pool, spare.clamp(1, most));
            if is_decided {
                others.extend(all.take(spare));
            } else {
                others.extend(all);
            }
        }
        let courses = trials.run_all(&others, &[])?;
        worst.extend(others.into_iter().zip(courses));
        let own =
            suspects.into_iter().flatten().chain(untried.iter().map(|key| (key.clone(), None))).collect();
        Ok(Self { expected, worst, own, untried, shrinking })
    }

    pub fn courses(&self) -> impl Iterator<Item = &Course> {
        [&self.expected].into_iter().chain(self.worst.iter().map(|(_, course)| course))
    }

    /// Returns the first cause of each culprit in any case.
    pub fn causes(&self) -> Causes {
        let mut causes = Causes::new();
        for (culprit, found) in self.courses().flat_map(|course| &course.causes) {
            causes.entry(culprit.clone()).or_insert_with(|| found.clone());
        }
        causes
    }
}

/// Tries the most suspect budget first, because its trial may show others too. Those that the caller does not ask about can only add a
/// doubt, so they are left out beside another cause.
fn try_suspects<'q>(trials: &PoolTrials<'q>, suspects: &[Suspect<'q>]) -> Result<Vec<Tried<'q>>, Limit> {
    let is_asked = |key: &BudgetKey| trials.asked.is_none_or(|asked| asked.contains(key));
    let (asked, others): (Vec<_>, Vec<_>) =
        suspects.iter().partition(|suspect| suspect.iter().any(|(key, _)| is_asked(key)));
    let (first, further) = asked.split_at(asked.len().min(1));
    let mut all: Vec<Tried<'q>> = Vec::new();
    for (group, is_needed) in [(first, true), (further, true), (&others, false)] {
        if is_needed || all.iter().all(|(_, course)| course.causes.is_empty()) {
            let tried =
                trials.simulator.workers.map(group, |suspect| until_one_passes(trials, suspect, &all));
            all.extend(tried.into_iter().collect::<Result<Vec<_>, _>>()?.into_iter().flatten());
        }
    }
    Ok(all)
}

/// Runs the trials of budgets that are alike, unless they have failed before. If one passes, so would the others.
fn until_one_passes<'q>(
    trials: &PoolTrials<'q>,
    suspect: &Suspect<'q>,
    before: &[Tried<'q>],
) -> Result<Vec<Tried<'q>>, Limit> {
    let has_failed = |key: &BudgetKey, tried: &[Tried<'q>]| {
        let culprit = Culprit::Budget(key.clone());
        before.iter().chain(tried).any(|(_, course)| course.causes.contains_key(&culprit))
    };
    let mut tried = Vec::new();
    for (key, trial) in suspect.iter().filter_map(|(key, trial)| Some((key, trial.as_ref()?))) {
        if !has_failed(key, &tried) {
            tried.push((trial.clone(), trials.run(trial, &[], &|_| false)?));
        }
        if !has_failed(key, &tried) {
            break;
        }
    }
    Ok(tried)
}

/// Returns the worst case with the most nodes at once, and in so many random orders.
fn variations<'q>(pool: &'q Pool<'q>, orders: usize) -> impl Iterator<Item = Trial<'q>> {
    let at_once = pool.most_at_once;
    let by_name = (at_once > pool.at_once).then(|| Trial { at_once, ..Trial::of(pool, Case::worst()) });
    // Pods that stop soon free their room, and take that of others, in another order.
    let hasty = Case { doubts: Doubts::ALL.without(Doubt::SlowStop), ..Case::default() };
    let cases = [Case::worst(), Case::worst(), hasty.clone(), hasty].into_iter().cycle();
    let shuffled =
        shuffles(pool, orders).into_iter().zip(cases.zip([at_once, pool.at_once].into_iter().cycle()));
    by_name.into_iter().chain(shuffled.map(|(order, (case, at_once))| Trial {
        order: Some(order),
        at_once,
        ..Trial::of(pool, case)
    }))
}

/// Returns up to so many random orders, which are the same each time.
fn shuffles<'q>(pool: &Pool<'q>, most: usize) -> Vec<Vec<&'q Arc<Node>>> {
    let mut random = Random::new(1);
    let names = |order: &[&'q Arc<Node>]| order.iter().map(|node| &node.name).collect::<Vec<_>>();
    let mut known = BTreeSet::from([names(&pool.nodes)]);
    let orders = (0..4 * most).map(|_| {
        let mut order = pool.nodes.clone();
        order.sort_by_cached_key(|_| random.draw());
        order
    });
    orders.filter(|order| known.insert(names(order))).take(most).collect()
}

/// Looks for a case in which an upgrade succeeds although the expected one does not. The most likely cases come first.
pub fn best<'q>(trials: &PoolTrials<'q>, expected: &Course) -> Result<Option<Tried<'q>>, Limit> {
    let pool = trials.pool;
    if expected.result() == Verdict::Succeeds
        || expected.causes.values().any(|it| is_certain(trials, &it.cause))
    {
        return Ok(None);
    }
    let is_culprit = |key: &BudgetKey| expected.causes.contains_key(&Culprit::Budget(key.clone()));
    let best_order = suspects::best_order(trials.cluster, pool, is_culprit);
    let best = Trial::of(pool, Case { is_best: true, ..Case::default() });
    let mut all =
        vec![Trial { order: Some(best_order.clone()), ..Trial::of(pool, Case::default()) }, best.clone()];
    for order in [best_order].into_iter().chain(shuffles(pool, trials.spare().clamp(1, MAX_SHUFFLES))) {
        let numbers = BTreeSet::from([pool.at_once, pool.most_at_once]).into_iter();
        all.extend(numbers.map(|at_once| Trial { order: Some(order.clone()), at_once, ..best.clone() }));
    }
    for trial in all {
        let course = trials.run(&trial, &[], &|causes| !causes.is_empty())?;
        if course.result() == Verdict::Succeeds {
            return Ok(Some((trial, course)));
        }
    }
    Ok(None)
}

/// Whether a cause holds in each order and at each speed: it is written in an object of the real cluster.
fn is_certain(trials: &PoolTrials<'_>, cause: &Cause) -> bool {
    let PoolTrials { cluster, pool, .. } = *trials;
    let Cause::Waits(pod, wait) = cause else {
        return matches!(cause, Cause::Held(Hold::Node | Hold::PoolBudget));
    };
    let is_written = matches!(wait.reason, Reason::BudgetNeverAllows | Reason::MultipleBudgets)
        && wait.outlook == Outlook::NeverClears;
    let siblings = || cluster.budgets_of(pod).flat_map(|budget| cluster.pods_selected_by(budget));
    let is_in_pool = |name| pool.nodes.binary_search_by_key(&name, |node| &node.name).is_ok();
    is_written
        && siblings()
            .all(|other| other.restart_policy == RestartPolicy::Always && other.ready && other.is_active())
        && siblings().any(|other| {
            other.owner == pod.owner
                && other.node.as_ref().is_some_and(is_in_pool)
                && !trials.gets_help(other)
        })
}
