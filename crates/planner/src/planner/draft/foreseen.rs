//! What a preflight or a rehearsal has found about the next run. `status.problems`, `warnings`, `impact` and `wouldBlock` all select from it.

use std::collections::BTreeSet;

use drainplan_model::api::words::MAX_NAMES;
use drainplan_model::api::{DrainPlanStatus, PlanWarning, Problem, WarningReason};

use super::impact::Impact;
use crate::planner::messages::{self, remedies};

/// How many causes a status names. It explains only a few, so that `kubectl describe` stays short.
const MAX_CAUSES: usize = 100;
const MAX_EXPLAINED: usize = 4;

/// The findings about the next run.
#[derive(Debug, Clone, Default)]
pub struct Foreseen {
    /// That nodes would be blocked, the other warnings, and the impact.
    pub problems: Vec<Problem>,
    /// Why nodes would be blocked, the most frequent first. Those that are not explained have only their reason and objects.
    pub causes: Vec<Problem>,
    /// The reasons without a PDB, each with one of the workloads that have it.
    pub workloads: BTreeSet<(String, String)>,
    /// How many causes and workloads have no name here.
    pub omitted: usize,
}

impl Foreseen {
    /// Reads it back. During a run, a status has only the sentences of the warnings.
    pub fn as_written(status: &DrainPlanStatus) -> Self {
        let listed = status.problems().iter().filter(|it| it.foreseen).cloned();
        let (explained, mut problems): (Vec<_>, Vec<_>) = listed.partition(Problem::is_foreseen_cause);
        let sentences = status.warnings.iter().filter(|it| it.is_of_rehearsal());
        let unlisted = sentences.filter(|warning| problems.iter().all(|it| it.reason != warning.reason));
        problems.extend(unlisted.map(Problem::from).collect::<Vec<_>>());
        let with_words = |cause: Problem| {
            explained.iter().find(|it| it.cause() == cause.cause()).cloned().unwrap_or(cause)
        };
        let workloads = status.would_block.iter().filter_map(|entry| workload_of_entry(entry)).collect();
        let causes = status.would_block.iter().filter(|entry| workload_of_entry(entry).is_none());
        let causes = causes.map(|entry| with_words(cause_of_entry(entry))).collect();
        let mut foreseen = Self { problems, causes, workloads, omitted: 0 };
        // `problems.omitted` counts the causes without words, and then those without a name.
        if let Some(stored) = status.problems.as_ref().filter(|_| status.would_block.len() >= MAX_CAUSES) {
            foreseen.omitted =
                usize::try_from(stored.omitted).unwrap_or(0).saturating_sub(foreseen.unexplained());
        }
        foreseen
    }

    /// Adds that nodes would be blocked. `explain` completes the words of the first cause with each reason, and then of the most frequent.
    pub fn add_failure(
        &mut self,
        failure: Problem,
        mut causes: Vec<Problem>,
        explain: impl Fn(&mut Problem),
    ) {
        self.problems.insert(0, Problem { foreseen: true, ..failure });
        self.omitted = causes.len().saturating_sub(MAX_CAUSES);
        causes.truncate(MAX_CAUSES);
        let mut reasons = BTreeSet::new();
        let (firsts, others): (Vec<_>, Vec<_>) =
            causes.iter_mut().partition(|it| reasons.insert(it.reason.clone()));
        for (rank, cause) in firsts.into_iter().chain(others).enumerate() {
            if rank < MAX_EXPLAINED {
                cause.foreseen = true;
                explain(cause);
            } else {
                *cause = Problem::error(&cause.reason, "").about(cause.objects.clone());
            }
        }
        self.causes = causes;
    }

    /// Names the workloads behind the causes without a PDB, as far as the causes leave room.
    pub fn add_workloads(&mut self, workloads: BTreeSet<(String, String)>) {
        let room = MAX_CAUSES.saturating_sub(self.causes.len());
        self.omitted += workloads.len().saturating_sub(room);
        self.workloads = workloads.into_iter().take(room).collect();
    }

    /// Adds the impact of a plan. A shortened list gets the command for the whole one.
    pub fn add_impact(&mut self, impact: &Impact, plan: &str) {
        for mut problem in impact.problems() {
            if problem.objects.len() > MAX_NAMES {
                problem.message.remedies.push(remedies::whole_impact(plan));
            }
            self.problems.push(problem.bounded());
        }
    }

    /// Returns the problem that nodes would be blocked.
    pub fn failure(&self) -> Option<&Problem> {
        self.problems.iter().find(|it| it.has(WarningReason::NodesWouldBlock))
    }

    fn explained(&self) -> impl Iterator<Item = &Problem> {
        self.causes.iter().filter(|it| !it.message.is_empty())
    }

    /// Returns how many causes `status.problems` lacks.
    pub fn unexplained(&self) -> usize {
        self.causes.len() - self.explained().count() + self.omitted
    }

    /// Returns what `status.problems` lists. The causes follow the failure.
    pub fn listed(&self) -> impl Iterator<Item = &Problem> {
        let others = self.problems.iter().filter(|it| !it.has(WarningReason::NodesWouldBlock));
        self.failure().into_iter().chain(self.explained()).chain(others)
    }

    /// Returns the PDBs that would block the run, and the reasons of its other obstacles. The most frequent is first.
    pub fn blockers(&self) -> Vec<&str> {
        let names = self
            .causes
            .iter()
            .flat_map(|it| it.objects.iter().chain(it.objects.is_empty().then_some(&it.reason)));
        let mut seen = BTreeSet::new();
        names.map(String::as_str).filter(|name| seen.insert(*name)).collect()
    }

    /// Returns the entries of `status.warnings`.
    pub fn warnings(&self) -> impl Iterator<Item = PlanWarning> {
        let warnings = self.problems.iter().filter(|it| it.warning_reason().is_some());
        warnings.map(|problem| {
            if problem.has(WarningReason::NodesWouldBlock) && problem.message.is_empty() {
                let explained: Vec<&Problem> = self.explained().collect();
                let message = messages::with_causes(&problem.summary, &explained, self.causes.len());
                PlanWarning { reason: problem.reason.clone(), message }
            } else {
                problem.to_warning()
            }
        })
    }

    /// Returns `status.impact`.
    pub fn impact(&self) -> Vec<PlanWarning> {
        Problem::to_impact(&self.problems.iter().filter(|it| it.is_impact()).cloned().collect::<Vec<_>>())
    }

    /// Returns `status.wouldBlock`.
    pub fn would_block(&self) -> Vec<String> {
        let causes =
            self.causes.iter().map(Problem::cause).map(|(reason, objects)| messages::cause(reason, objects));
        let workloads = self
            .workloads
            .iter()
            .map(|(reason, workload)| messages::cause(reason, std::slice::from_ref(workload)));
        causes.chain(workloads).take(MAX_CAUSES).collect()
    }

    /// Returns only what is said about blocked nodes.
    pub fn about_blocked_nodes(self) -> Self {
        Self { problems: Vec::from_iter(self.failure().cloned()), ..self }
    }

    /// Whether a node may have one of the causes. Only an explained cause has its nodes, and that list can be cut.
    pub fn may_block(&self, node: &str) -> bool {
        self.causes
            .iter()
            .any(|it| it.nodes.is_empty() || it.is_on(node) || it.nodes.len() >= Problem::MAX_NODES)
    }

    /// Adds the causes of an earlier result about blocked nodes. Without a new cause, that result stays as it is.
    pub fn keep_causes_of(&mut self, earlier: &Self) {
        let has = |of: &Self, cause: &Problem| of.causes.iter().any(|it| it.cause() == cause.cause());
        if self.causes.iter().all(|cause| has(earlier, cause)) {
            self.clone_from(earlier);
            return;
        }
        let missing: Vec<Problem> = earlier.causes.iter().filter(|it| !has(self, it)).cloned().collect();
        self.causes.extend(missing);
        self.workloads.extend(earlier.workloads.iter().cloned());
        self.causes.truncate(MAX_CAUSES);
    }
}

/// Reads an entry of `status.wouldBlock`, such as `MultipleBudgets of shop/a and shop/b`. No name has a space.
fn cause_of_entry(entry: &str) -> Problem {
    let mut words = entry.split([' ', ',']);
    let reason = words.next().unwrap_or_default();
    Problem::error(reason, "").about(words.filter(|word| word.contains('/')).map(str::to_owned))
}

/// Reads an entry such as `LocalData of Deployment shop/cart`. A kind has no slash, and each PDB has one.
fn workload_of_entry(entry: &str) -> Option<(String, String)> {
    let (reason, workload) = entry.split_once(" of ")?;
    let (kind, _) = workload.split_once(' ')?;
    (!kind.contains('/')).then(|| (reason.to_owned(), workload.to_owned()))
}
