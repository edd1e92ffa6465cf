//! What the terminal, the lab and the reports all say about an upgrade, in their order and words.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{Command, ImpactKind, Message, Problem, Remedy, RemedyKind};

use crate::forecast::answer::objects::{ObjectName, PoolProblem};
use crate::forecast::answer::plan::span;
use crate::forecast::answer::upgrade::{Excuse, PoolForecast, UpgradeForecast};
use crate::forecast::answer::verdict::Verdict;
use crate::forecast::findings::unread::describe_absent;
use crate::forecast::question::strategies;

/// Problems, each with the first pool that has it.
pub type Listed<'r> = Vec<(&'r PoolForecast, PoolProblem)>;

/// The problems of all pools.
pub struct Outline<'r> {
    pub errors: Listed<'r>,
    pub doubts: Listed<'r>,
    pub unread: Listed<'r>,
    /// What even a successful upgrade costs.
    pub costs: Listed<'r>,
}

impl UpgradeForecast {
    /// Returns the verdict about all pools.
    #[must_use]
    pub fn headline(&self) -> String {
        let upgraded: Vec<&PoolForecast> = self.pools.iter().filter(|pool| pool.is_upgraded()).collect();
        let all = count(upgraded.len(), "node pool");
        let kept = self.pools.len() - upgraded.len();
        let rest = if kept > 0 {
            format!("; the plan of Terraform leaves {kept} more as {}", plural(kept, "it is", "they are"))
        } else {
            String::new()
        };
        let failing: Vec<&PoolForecast> = upgraded.iter().copied().filter(|pool| !pool.passes()).collect();
        let has_accepted = upgraded.iter().any(|pool| pool.not_counted == Some(Excuse::Accepted));
        let is_own = |pool: &&&PoolForecast| pool.findings().any(|it| it.object.namespace.is_some());
        let verdict = match (&self.namespace, failing.as_slice()) {
            _ if upgraded.is_empty() => {
                return format!("The plan of Terraform replaces no node of {}", count(kept, "node pool"));
            }
            (None, []) if has_accepted => format!("The next upgrade of {all} has only accepted findings"),
            (None, []) => format!("The next upgrade of {all} would succeed"),
            (None, _) => of_results(&failing, &all),
            (Some(name), []) if has_accepted => {
                format!("Namespace {name} has only accepted findings for the next upgrade of {all}")
            }
            (Some(name), []) => format!("Nothing in namespace {name} blocks the next upgrade of {all}"),
            (Some(name), _) => match failing.iter().filter(is_own).count() {
                0 => format!(
                    "The next upgrade of {} of {all} could not be checked for namespace {name}",
                    failing.len()
                ),
                own => format!("Namespace {name} has findings for the next upgrade of {own} of {all}"),
            },
        };
        verdict + &rest
    }

    /// Returns each problem once. Without `has_all_pools`, those of the pools that a plan of Terraform leaves alone are left out.
    #[must_use]
    pub fn outline(&self, has_all_pools: bool) -> Outline<'_> {
        let listed = |list: fn(&PoolForecast) -> &[PoolProblem]| -> Listed<'_> {
            let mut told = BTreeSet::new();
            let pools = self.pools.iter().filter(|pool| has_all_pools || pool.is_upgraded());
            let all = pools.flat_map(|pool| list(pool).iter().map(move |problem| (pool, problem)));
            all.filter(|(_, problem)| told.insert(problem.problem.identity()))
                .map(|(pool, it)| (pool, it.clone()))
                .collect()
        };
        let (errors, costs): (Listed<'_>, _) =
            listed(|pool| &pool.problems).into_iter().partition(|(_, it)| it.is_error());
        let causes = once_for_each_budget([errors, listed(|pool| &pool.doubts)].concat());
        let (errors, doubts) = causes.into_iter().partition(|(_, it)| it.is_error());
        Outline { errors, costs, doubts, unread: listed(|pool| &pool.unread) }
    }

    /// Returns the sentences about accepted findings, and about what was not checked.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let accepted = self.pools.iter().filter(|pool| pool.is_upgraded()).flat_map(|pool| &pool.accepted);
        let accepted: BTreeSet<_> = accepted.map(|it| (&it.object, &it.reason)).collect();
        let objects: BTreeSet<String> = accepted.iter().map(|(object, _)| object.to_string()).collect();
        let accepted = (!accepted.is_empty()).then(|| {
            let are = plural(accepted.len(), "is", "are");
            format!(
                "{} {are} accepted, of {}.",
                count(accepted.len(), "finding"),
                list(&Vec::from_iter(objects))
            )
        });
        accepted
            .into_iter()
            .chain(self.not_checked.iter().map(|gap| format!("Note: {}.", gap.message)))
            .collect()
    }

    /// Returns the steps that were simulated, and what is taken for granted.
    #[must_use]
    pub fn assumptions(&self) -> Vec<String> {
        let mut pools: BTreeMap<(bool, &str), Vec<&str>> = BTreeMap::new();
        for pool in self.pools.iter().filter(|pool| pool.is_upgraded()) {
            pools.entry((!pool.assumed.from_file, &pool.assumed.text)).or_default().push(&pool.name);
        }
        let has_files = self.pools.iter().any(|pool| pool.assumed.from_file);
        let of_pools = pools.into_iter().map(|((is_assumed, text), names)| match (is_assumed, has_files) {
            (true, false) => format!("Assumed: {text}"),
            (true, true) => format!("Assumed for {}: {text}", list(&names)),
            (false, _) => format!("With the settings of {}: {text}", list(&names)),
        });
        let mut changed: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for pool in &self.pools {
            if let Some(attribute) = &pool.changed_attribute {
                changed.entry(attribute).or_default().push(&pool.name);
            }
        }
        let of_terraform = changed.into_iter().map(|(attribute, names)| {
            format!("Terraform changes {attribute}, which may replace the nodes of {}.", list(&names))
        });
        let general = "New pods start as fast as the old ones, nobody deploys, and no webhook or policy refuses a request that it gets.";
        of_terraform
            .chain(of_pools)
            .chain([general.to_owned()])
            .chain(describe_absent(&self.absent_kinds))
            .collect()
    }
}

/// Tells a PDB that holds several pools for the same reason once, and names the other pools.
fn once_for_each_budget(causes: Listed<'_>) -> Listed<'_> {
    let mut others: BTreeMap<(ObjectName, String), Listed<'_>> = BTreeMap::new();
    let mut firsts = Vec::new();
    for (pool, problem) in causes {
        let key = (problem.object.clone(), problem.reason.clone());
        if let Some(others) = others.get_mut(&key).filter(|_| problem.object.budget().is_some()) {
            others.push((pool, problem));
        } else {
            others.insert(key, Vec::new());
            firsts.push((pool, problem));
        }
    }
    for (own, first) in &mut firsts {
        let others = others.remove(&(first.object.clone(), first.reason.clone())).unwrap_or_default();
        for (verb, is_error) in [("also blocks", true), ("may also block", false)] {
            let pools = others.iter().filter(|(pool, it)| it.is_error() == is_error && pool.name != own.name);
            let pools = Vec::from_iter(pools.map(|(pool, _)| &pool.name).collect::<BTreeSet<_>>());
            if !pools.is_empty() {
                let sentence =
                    format!("It {verb} {} {}.", plural(pools.len(), "pool", "pools"), list(&pools));
                first.problem.message.add_sentence(&sentence);
            }
        }
        let pools = others.iter().map(|(pool, problem)| (*pool, problem));
        let unblock = unblock_for_all(&Vec::from_iter([(*own, &*first)].into_iter().chain(pools)));
        advise_for_all(first, &others);
        let remedies = &mut first.problem.message.remedies;
        remedies.retain(|remedy| !is_unblock(remedy));
        remedies.splice(..0, unblock);
    }
    firsts
}

/// Returns the offer of `unblock` for a PDB that blocks these pools. It names the pools that it helps, unless it helps all.
fn unblock_for_all(blocked: &[(&PoolForecast, &PoolProblem)]) -> Option<Remedy> {
    let offer = |problem: &PoolProblem| problem.message.remedies.iter().find(|it| is_unblock(it)).cloned();
    let mut remedy = blocked.iter().find_map(|(_, problem)| offer(problem))?;
    let (helped, others): (Vec<_>, Vec<_>) =
        blocked.iter().partition(|(_, problem)| offer(problem).is_some());
    if !others.is_empty() {
        let pools = Vec::from_iter(helped.iter().map(|(pool, _)| &pool.name).collect::<BTreeSet<_>>());
        let only =
            format!("which is enough only for {} {}", plural(pools.len(), "pool", "pools"), list(&pools));
        remedy.text = format!("{}, {only}", remedy.text);
    }
    Some(remedy)
}

fn is_unblock(remedy: &Remedy) -> bool {
    remedy
        .command
        .as_ref()
        .is_some_and(|command| command.words().starts_with(Command::drainplan(["unblock"]).words()))
}

/// Advises the change of a slow PDB that its slowest pool needs, and what helps the pools in which no change is enough.
fn advise_for_all(first: &mut PoolProblem, others: &Listed<'_>) {
    for (_, other) in others {
        let remedies = &mut first.problem.message.remedies;
        if first.advised_allowance < other.advised_allowance {
            first.advised_allowance = other.advised_allowance;
            let is_edit = |remedy: &Remedy| remedy.kind == RemedyKind::EditBudget;
            remedies.retain(|remedy| !is_edit(remedy));
            remedies.extend(other.message.remedies.iter().filter(|remedy| is_edit(remedy)).cloned());
            remedies.sort_by_key(|remedy| remedy.command.is_none());
        } else if first.advised_allowance.is_some() && other.advised_allowance.is_none() {
            let lacking = other.message.remedies.iter().filter(|remedy| !remedies.contains(remedy));
            remedies.extend(Vec::from_iter(lacking.cloned()));
        }
    }
}

/// Counts the pools by their results.
fn of_results(pools: &[&PoolForecast], all: &str) -> String {
    let mut parts = Vec::new();
    for alike in pools.chunk_by(|one, other| one.result == other.result) {
        let (what, link) = match alike.first().map(|pool| pool.result) {
            Some(Verdict::LosesData) => ("would lose data", Some(" in")),
            Some(Verdict::Fails) => ("would fail", Some("")),
            Some(Verdict::LeavesNodes) => ("would keep old nodes", Some(" after")),
            Some(Verdict::ForcesPods) => ("would lose pods by force", Some(" in")),
            Some(Verdict::MayFail) => ("may fail", Some("")),
            _ => ("could not be checked", None),
        };
        let number = alike.len();
        let upgrade = link.map(|link| format!("{link} {} next upgrade", plural(number, "its", "their")));
        parts.push(if parts.is_empty() {
            format!("{number} of {all} {what}{}", upgrade.unwrap_or_default())
        } else {
            format!("{number} {what}")
        });
    }
    if let [_, .., last] = parts.as_mut_slice() {
        last.insert_str(0, "and ");
    }
    parts.join(", ")
}

impl PoolForecast {
    /// Returns the provider, and its strategy unless that is the default.
    #[must_use]
    pub fn how(&self) -> String {
        let is_default = self.assumed.strategy == strategies::default(self.provider).name;
        let provider = self.provider.name();
        if is_default { provider.to_owned() } else { format!("{provider} {}", self.assumed.strategy) }
    }

    /// Returns the time of an upgrade that ends, from the expected case to the slowest one.
    #[must_use]
    pub fn takes(&self) -> String {
        if !matches!(self.result, Verdict::Succeeds | Verdict::MayFail | Verdict::ForcesPods) {
            return "-".to_owned();
        }
        // Seconds would promise too much.
        let [expected, slowest] =
            [self.seconds + 30, self.slowest_seconds + 59].map(|seconds| span((seconds / 60).max(1) * 60));
        match self.result {
            Verdict::MayFail => format!("{expected} or more"),
            _ if expected == slowest => expected,
            _ => format!("{expected} to {slowest}"),
        }
    }

    /// Returns the result, and why it does not count.
    #[must_use]
    pub fn outcome(&self) -> String {
        let excuse = match self.not_counted {
            None => "",
            Some(Excuse::Accepted) => "accepted: ",
            Some(Excuse::OtherNamespaces) => "not for this namespace: ",
            Some(Excuse::NotInPlan) => "keeps its nodes; a later upgrade: ",
        };
        format!("{excuse}{}", self.summary)
    }

    /// Returns the sign in front of its name.
    #[must_use]
    pub fn mark(&self) -> &'static str {
        match self.result {
            _ if self.not_counted.is_some() => "i ",
            Verdict::Succeeds => "✓ ",
            Verdict::MayFail => "! ",
            Verdict::Unknown => "? ",
            _ => "✗ ",
        }
    }
}

/// Tells the problems that several workloads share as one. Those that only pause come last, in one sentence.
#[must_use]
pub fn together(problems: &Listed<'_>) -> Vec<Problem> {
    let is_pause = |it: &&PoolProblem| it.shared.as_ref().is_some_and(|shared| shared.is_pause);
    let (pauses, others): (Vec<_>, Vec<_>) = problems.iter().map(|(_, it)| it).partition(is_pause);
    let (empty_dirs, others): (Vec<_>, Vec<_>) =
        others.into_iter().partition(|it| it.has(ImpactKind::DataDeleted));
    let mut groups: Vec<Vec<&PoolProblem>> = Vec::new();
    let mut places = BTreeMap::new();
    for problem in others {
        let next = groups.len();
        let place =
            problem.shared.as_ref().map_or(next, |shared| *places.entry(&shared.what).or_insert(next));
        match groups.get_mut(place) {
            Some(group) => group.push(problem),
            None => groups.push(vec![problem]),
        }
    }
    let tell = |group: &Vec<&PoolProblem>| {
        let first = group.first()?;
        let shared = match &first.shared {
            Some(shared) if group.len() > 1 => shared,
            _ => return Some(first.problem.clone()),
        };
        let entries: Vec<&str> =
            group.iter().filter_map(|it| Some(it.shared.as_ref()?.entry.as_str())).collect();
        let message =
            first.message.remedies.iter().cloned().fold(Message::from(list(&entries)), Message::with);
        let summary = format!("{} {}", count(group.len(), "workload"), shared.what);
        Some(
            Problem { summary, message, ..first.problem.clone() }
                .about(entries.into_iter().map(str::to_owned)),
        )
    };
    let pauses = (!pauses.is_empty()).then(|| {
        let verb = plural(pauses.len(), "pauses while its", "pause while their");
        let text = format!(
            "{} with one replica {verb} pod moves; --all lists them",
            count(pauses.len(), "workload")
        );
        Problem::info(ImpactKind::WorkloadDown, text)
    });
    let empty_dirs = (!empty_dirs.is_empty()).then(|| {
        let workloads = count(empty_dirs.len(), "workload");
        let text =
            format!("The upgrade deletes the data in the emptyDir volumes of {workloads}; --all lists them");
        Problem::info(ImpactKind::DataDeleted, text)
    });
    groups.iter().filter_map(tell).chain(pauses).chain(empty_dirs).collect()
}
