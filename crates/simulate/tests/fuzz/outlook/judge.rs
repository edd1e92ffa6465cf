//! Records the messages about pods, and checks whether they come true.
//!
//! These exceptions exist on real clusters too:
//!
//! - If budgets share pods, only `NeverClears` is checked, because the disruption controller updates only one of them.
//! - Pods that wait for an absent operator, or for the end of a Job, may stay.
//! - For an owner without a scale, `NeverClears` may come too early while a pod is being replaced.
//! - If an owner has too many pods, only the final state is checked.
//!
//! Rules of plans, and owners whose pods have different labels, are left to unit tests.

use std::collections::{BTreeMap, HashSet};
use std::fmt;

use drainplan_explain::budget;
use drainplan_explain::explain::{Clock, Explainer, Judgement, Thresholds, Treatment, Wait};
use drainplan_explain::memory::{FirstSeen, Memory};
use drainplan_model::api::{Outlook, PodPolicy, Reason};
use drainplan_model::cluster::{Cluster, Pdb, Pod, PodKey, PodPhase, RestartPolicy, Scale, Text, Workload};
use drainplan_simulate::simulate::World;

use super::super::operators;

/// An outlook that did not come true.
#[derive(Debug, Clone)]
pub struct Confused {
    /// The violated rule.
    pub rule: &'static str,
    /// The pod and its messages.
    pub message: String,
}

impl fmt::Display for Confused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.rule, self.message)
    }
}

/// Number of messages by reason and outlook.
pub type Said = BTreeMap<(Reason, Outlook), u64>;

/// An observer that remembers since when a suspicious state lasts.
pub struct Watch {
    policy: PodPolicy,
    anomalies: FirstSeen,
}

/// The messages about all pods at one moment.
pub struct Look(Vec<Asked>);

struct Asked {
    key: PodKey,
    uid: Text,
    judgement: Judgement,
    /// Whether pods of its budgets are terminating that may or may not be replaced, because their owner has no scale.
    uncertain: bool,
    /// Number of pods that its budgets select and whose owners have no scale.
    unscaled: usize,
    /// How many of these are not terminating.
    staying: usize,
    /// Whether an owner of its budgets' pods has too many pods. Nobody knows which ones will be deleted, and when.
    surplus: bool,
}

impl Watch {
    pub fn new(policy: PodPolicy) -> Self {
        Self { policy, anomalies: FirstSeen::default() }
    }

    /// Records the messages about every pod on a node.
    pub fn look(&mut self, world: &World) -> Look {
        let cluster = world.store().cluster();
        let memory = Memory { first_seen: self.anomalies.clone(), ..Memory::default() };
        let thresholds = Thresholds::default();
        let clock = Clock::new(world.now());
        let explainer = Explainer::new(cluster, &memory, &clock, &thresholds);
        let on_nodes = world.store().pods().filter(|pod| pod.node.is_some());
        let judged = on_nodes.map(|pod| Asked {
            key: pod.key(),
            uid: pod.uid.clone(),
            judgement: explainer.judge(pod, &self.policy),
            uncertain: unscaled(cluster, pod).any(Pod::terminating),
            unscaled: unscaled(cluster, pod).count(),
            staying: unscaled(cluster, pod).filter(|pod| !pod.terminating()).count(),
            surplus: has_surplus(cluster, pod),
        });
        let judged: Vec<Asked> =
            judged.filter(|asked| asked.judgement.treatment != Treatment::Ignore).collect();
        let pods = judged.iter().filter_map(|asked| Some((cluster.pod(&asked.key)?, &asked.judgement)));
        let follow_up = explainer.follow_up(pods.map(|(pod, judgement)| (&**pod, judgement)));
        self.anomalies.update(follow_up.anomalies, world.now());
        Look(judged)
    }
}

/// The present state of a pod from an earlier check.
enum Now<'w> {
    /// The pod is deleted or terminating.
    Gone,
    /// The pod has finished, and may stay.
    Finished,
    There(&'w Pod),
}

fn now<'w>(world: &'w World, asked: &Asked) -> Now<'w> {
    match world.store().pod_of(&asked.key, &asked.uid) {
        None => Now::Gone,
        Some(pod) if pod.terminating() => Now::Gone,
        Some(pod) if pod.finished() => Now::Finished,
        Some(pod) => Now::There(pod),
    }
}

fn evictable(world: &World, pod: &Pod) -> bool {
    budget::verdict(world.store().cluster(), pod).cause.evicts()
}

impl Look {
    /// Returns the number of messages, by reason and outlook.
    pub fn said(&self) -> Said {
        let mut said = Said::new();
        for wait in self.0.iter().filter_map(|asked| asked.judgement.wait.as_ref()) {
            *said.entry((wait.reason, wait.outlook)).or_default() += 1;
        }
        said
    }

    /// Returns the waits of pods whose eviction neither the plan nor a scale-down prevents.
    fn held(&self) -> impl Iterator<Item = (&Asked, &Wait)> {
        let evicted =
            self.0.iter().filter(|asked| asked.judgement.treatment == Treatment::Evict && !asked.surplus);
        evicted.filter_map(|asked| Some((asked, asked.judgement.wait.as_ref()?)))
    }

    /// Checks that NeverClears never clears, not even for a moment.
    pub fn still_refused(&self, world: &World) -> Result<(), Confused> {
        for (asked, wait) in self.held().filter(|(_, wait)| wait.outlook == Outlook::NeverClears) {
            if let Now::There(pod) = now(world, asked)
                && evictable(world, pod)
                // An owner without a scale counts with its present pods. Nobody could know that it will have more, or fewer.
                && (asked.staying..=asked.unscaled).contains(&unscaled(world.store().cluster(), pod).count())
            {
                let message = format!("{} may go at {}", said(&asked.key, wait), world.now());
                return Err(Confused { rule: "NeverClears is refused until the end", message });
            }
        }
        Ok(())
    }

    /// Returns the waiting pods that can be evicted now, or are deleted.
    pub fn free<'w>(&'w self, world: &'w World) -> impl Iterator<Item = &'w Text> {
        let free = |asked: &&Asked| match now(world, asked) {
            Now::There(pod) => evictable(world, pod),
            Now::Gone | Now::Finished => true,
        };
        self.held().map(|(asked, _)| asked).filter(free).map(|asked| &asked.uid)
    }

    /// Checks after all faults have ended: pods with WillClear or MayClear could be evicted at some time.
    pub fn came_true(&self, world: &World, free: &HashSet<Text>) -> Result<(), Confused> {
        for (asked, wait) in self.held().filter(|(_, wait)| wait.reason.is_about_budgets()) {
            let Now::There(pod) = now(world, asked) else { continue };
            // Nobody could know that an owner without a scale wants fewer pods than it has.
            if unscaled(world.store().cluster(), pod).count() < asked.staying {
                continue;
            }
            let rule = match wait.outlook {
                Outlook::NeverClears => continue,
                Outlook::WillClear | Outlook::MayClear if may_last(world, pod, wait) => continue,
                Outlook::WillClear => "WillClear clears",
                Outlook::MayClear if asked.uncertain => continue,
                Outlook::MayClear => "MayClear clears after all faults",
            };
            if !free.contains(&asked.uid) && !is_counted_late(world, pod) && !is_outdated(world, pod) {
                let verdict = budget::verdict(world.store().cluster(), pod);
                let message =
                    format!("{} could never be evicted; at the end: {verdict:?}", said(&asked.key, wait));
                return Err(Confused { rule, message });
            }
        }
        Ok(())
    }

    /// Checks that a delay without budgets has ended: the pod is deleted, or has no reason to wait.
    pub fn has_passed(&self, world: &World, last: &Self) -> Result<(), Confused> {
        for asked in &self.0 {
            let Some(wait) = asked.judgement.wait.as_ref() else { continue };
            if wait.outlook != Outlook::WillClear || wait.reason.is_about_budgets() {
                continue;
            }
            let there = world.store().pod_of(&asked.key, &asked.uid).is_some_and(|pod| !pod.finished());
            let still =
                last.0.iter().find(|now| now.uid == asked.uid).and_then(|now| now.judgement.wait.as_ref());
            if there && let Some(still) = still {
                let message = format!("{} waits at the end: {}", said(&asked.key, wait), still.message);
                return Err(Confused { rule: "delays have ended at the end", message });
            }
        }
        Ok(())
    }

    /// Checks at the end, when only configuration can hold a pod: exactly the waiting pods are refused.
    pub fn is_about_configuration(&self, world: &World) -> Result<(), Confused> {
        for asked in &self.0 {
            let Asked { key, judgement, .. } = asked;
            let Now::There(pod) = now(world, asked) else { continue };
            let counts = judgement.treatment == Treatment::Evict && pod.phase == PodPhase::Running;
            if !counts || is_counted_late(world, pod) {
                continue;
            }
            let held = !evictable(world, pod);
            let (rule, said) = match &judgement.wait {
                None if held => ("every refused pod has a reason", format!("{}/{}", key.namespace, key.name)),
                Some(wait) if wait.reason.is_about_budgets() && is_outdated(world, pod) => continue,
                Some(wait) if !held => ("a pod that can be evicted does not wait", said(&asked.key, wait)),
                // Its operator moves the pod during the next drain.
                Some(wait) if wait.reason == Reason::AwaitingOperator => continue,
                Some(wait) if wait.outlook != Outlook::NeverClears && !may_last(world, pod, wait) => {
                    ("without faults only NeverClears remains", said(&asked.key, wait))
                }
                _ => continue,
            };
            return Err(Confused { rule, message: format!("{said}, at the end") });
        }
        Ok(())
    }
}

/// Returns the pods in a pod's budgets whose owner has no scale. Nobody knows how many pods such an owner wants.
fn unscaled<'c>(cluster: &'c Cluster, pod: &'c Pod) -> impl Iterator<Item = &'c Pod> {
    let unscaled = |pod: &&Pod| {
        pod.owner.as_ref().is_some_and(|owner| {
            let scale = cluster.scale(&owner.uid);
            cluster.workload(&owner.uid).is_none() && !matches!(scale, Some(Scale::Replicas { .. }))
        })
    };
    let selected = cluster.budgets_of(pod).flat_map(|budget| budget::selected(cluster, budget));
    selected.map(|pod| &**pod).filter(|pod| !pod.finished()).filter(unscaled)
}

fn has_surplus(cluster: &Cluster, pod: &Pod) -> bool {
    let mut pods: BTreeMap<&Text, usize> = BTreeMap::new();
    let selected = cluster.budgets_of(pod).flat_map(|budget| budget::selected(cluster, budget));
    for owner in selected.filter(|pod| !pod.finished()).filter_map(|pod| pod.owner.as_deref()) {
        *pods.entry(&owner.uid).or_default() += 1;
    }
    pods.into_iter().any(|(uid, count)| {
        let above = |of: &Workload| of.owner.as_ref().and_then(|owner| cluster.workload(&owner.uid)).cloned();
        let wants = match (cluster.workload(uid), cluster.scale(uid)) {
            (Some(workload), _) => above(workload).as_ref().unwrap_or(workload).replicas,
            (None, Some(Scale::Replicas { replicas, .. })) => *replicas,
            _ => return false,
        };
        usize::try_from(wants).is_ok_and(|wants| wants < count)
    })
}

/// When a pod changes, the disruption controller updates only one of its budgets (`disruption.go: getPdbForPod`). So a
/// budget that shares pods with another may have old numbers until another of its pods changes.
fn is_counted_late(world: &World, pod: &Pod) -> bool {
    let cluster = world.store().cluster();
    let mut budgets = cluster.budgets_of(pod);
    let (Some(budget), None) = (budgets.next(), budgets.next()) else { return false };
    budget::selected(cluster, budget).any(|pod| cluster.budgets_of(pod).count() > 1)
}

/// Whether the wait may last although all pods are healthy. For example, a budget that cannot be computed for a Job's
/// pods waits until the Job ends or somebody deletes them.
fn may_last(world: &World, pod: &Pod, wait: &Wait) -> bool {
    let cluster = world.store().cluster();
    let of_job = |pod: &Pod| pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "Job");
    let mut selected = cluster.budgets_of(pod).flat_map(|budget| budget::selected(cluster, budget));
    // Pods that may finish need not do so.
    let finishes = pod.restart_policy != RestartPolicy::Always;
    finishes
        || is_left_alone(pod, wait)
        || (wait.reason == Reason::BudgetSyncFailed && selected.any(|pod| of_job(pod)))
}

/// Whether a custom resource without an operator owns the pod.
fn is_left_alone(pod: &Pod, wait: &Wait) -> bool {
    let operated = pod.labels.get("app").is_some_and(|app| operators::is_operated(app));
    wait.reason == Reason::AwaitingOperator && !operated
}

fn said(key: &PodKey, wait: &Wait) -> String {
    let reason: Reason = wait.reason;
    format!("{}/{} ({reason} {:?}: {})", key.namespace, key.name, wait.outlook, wait.message)
}

/// Whether a budget of the pod reports wrong numbers or a past failure, and may select the same pods as another budget.
/// The disruption controller updates only one of several budgets of a pod (`disruption.go: getPdbForPod`), so this may last.
fn is_outdated(world: &World, pod: &Pod) -> bool {
    let cluster = world.store().cluster();
    cluster.budgets_of(pod).any(|budget| {
        let computed = budget::recompute(cluster, budget, world.now());
        let is_wrong = budget.status.disruptions_allowed != computed.numbers.disruptions_allowed
            || (budget.status.sync_failed.is_some() && computed.sync_error.is_none());
        let mut others = cluster.budgets_in(&budget.namespace).filter(|other| other.name != budget.name);
        is_wrong && others.any(|other| may_share_pods(budget, other))
    })
}

/// Whether two budgets select the same value of the label `app`. A budget without values selects all pods.
fn may_share_pods(one: &Pdb, other: &Pdb) -> bool {
    let apps = |budget: &Pdb| -> HashSet<Text> {
        let requirements = budget.selector.iter().flat_map(|selector| &selector.requirements);
        requirements.flat_map(|requirement| &requirement.values).cloned().collect()
    };
    let (one, other) = (apps(one), apps(other));
    one.is_empty() || other.is_empty() || !one.is_disjoint(&other)
}
