//! Keeps the Events `DrainAnnounced` alive until a run has ended. Nothing is stored: the name of an Event follows from its note.

use std::time::Duration;

use drainplan_planner::planner::{Announcement, PlanEvent, RunTime, Severity, Subject};
use drainplan_planner::reconciler::{Now, Reconciler};
use foldhash::{HashMap, HashSet};

use super::events::{RENEWAL, Series, hash};

/// How many nodes one step looks at, and the pause after it. Decisions wait for a step.
const STEP: usize = 5;
const STEP_PAUSE: Duration = Duration::from_millis(50);
/// The pause after a pass grows with the cluster, within these limits.
const PAUSE_PER_NODE: Duration = Duration::from_millis(200);
const MIN_PAUSE: Duration = Duration::from_secs(20);
const MAX_PAUSE: Duration = Duration::from_mins(5);
/// How many Events one pass writes, and how many are kept alive. The harmless ones are left out first.
const MAX_WRITTEN: usize = 250;
const MAX_ALIVE: usize = 1000;

/// Passes over all plans, in steps.
#[derive(Default)]
pub struct Announcer {
    /// A digest of the specs and the times of the runs. A change begins a new pass at once.
    runs: u64,
    due: Duration,
    left: Vec<Announcement>,
    found: Vec<PlanEvent>,
    /// The last write of each Event, by its id.
    sent: HashMap<u64, (Duration, Series)>,
    /// Those that have been true since that write. Any other one is written again when it returns, because the latest Event counts.
    current: HashSet<u64>,
}

impl Announcer {
    /// Returns when the next step has work to do.
    pub fn next_step(&self) -> Option<Duration> {
        (!self.left.is_empty()).then_some(self.due)
    }

    /// Looks at some more nodes. Returns the Events that are due, when a pass ends.
    pub fn step(&mut self, reconciler: &Reconciler, now: Now) -> Vec<(PlanEvent, Series)> {
        let (cluster, settings) = (reconciler.cluster(), reconciler.settings());
        let plans = reconciler.plans().view().readable;
        let runs = plans
            .iter()
            .filter_map(|plan| Some((&plan.metadata.uid, plan.metadata.generation, RunTime::of(plan)?)));
        // The plans come in no order.
        let runs = runs.fold(0, |digest, run| digest ^ hash(&run));
        let has_changed = std::mem::replace(&mut self.runs, runs) != runs;
        if !has_changed && now.steady < self.due {
            return Vec::new();
        }
        if has_changed || self.left.is_empty() {
            self.left = plans.iter().filter_map(|plan| Announcement::of(plan, cluster, now.wall)).collect();
            self.found.clear();
        }
        let memory = reconciler.memory();
        let complete = self.left.pop_if(|it| it.check_next(STEP, cluster, memory, settings, now.wall));
        self.found.extend(complete.into_iter().flat_map(Announcement::into_events));
        if !self.left.is_empty() {
            self.due = now.steady + STEP_PAUSE;
            return Vec::new();
        }
        let nodes = u32::try_from(cluster.node_count()).unwrap_or(u32::MAX);
        self.due = now.steady + PAUSE_PER_NODE.saturating_mul(nodes).clamp(MIN_PAUSE, MAX_PAUSE);
        let found = std::mem::take(&mut self.found);
        self.due_events(found, now.steady)
    }

    /// Returns the Events that are new, or have to be renewed.
    fn due_events(&mut self, mut found: Vec<PlanEvent>, now: Duration) -> Vec<(PlanEvent, Series)> {
        self.sent.retain(|_, (at, _)| now < *at + RENEWAL * 2);
        found.sort_by_key(|event| event.severity != Severity::Warning);
        let mut due = Vec::new();
        let before = std::mem::take(&mut self.current);
        for event in found.into_iter().take(MAX_ALIVE) {
            let Subject::Workload { namespace, .. } = &event.subject else { continue };
            let identity = (namespace, &event.note);
            let id = hash(&identity);
            let last = self.sent.get(&id).copied();
            let is_current = before.contains(&id) || self.current.contains(&id);
            let is_due = !is_current || last.is_none_or(|(at, _)| at + RENEWAL <= now);
            let is_written = is_due && due.len() < MAX_WRITTEN;
            self.current.extend((is_current || is_written).then_some(id));
            if is_written {
                let series = Series::next(&identity, last.map(|(_, series)| series));
                self.sent.insert(id, (now, series));
                due.push((event, series));
            }
        }
        due
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::OwnerRef;

    use super::*;

    fn events(count: usize) -> Vec<PlanEvent> {
        let owner = OwnerRef {
            api_version: "apps/v1".into(),
            kind: "Deployment".into(),
            name: "a".into(),
            uid: "a".into(),
        };
        let event = |number| PlanEvent {
            subject: Subject::Workload { namespace: format!("team-{number}"), owner: owner.clone() },
            severity: Severity::Normal,
            reason: "DrainAnnounced",
            action: "Announce",
            note: "one note for all".to_owned(),
        };
        (0..count).map(event).collect()
    }

    #[test]
    fn a_warning_of_a_later_plan_comes_before_harmless_events() {
        let mut found = events(MAX_ALIVE + 1);
        found.last_mut().unwrap().severity = Severity::Warning;
        let due = Announcer::default().due_events(found, Duration::ZERO);
        assert_eq!(due[0].0.severity, Severity::Warning);
    }

    #[test]
    fn a_note_that_is_true_again_is_written_again() {
        let mut announcer = Announcer::default();
        let mut counts = |note: &str, minute| {
            let found = events(1).into_iter().map(|event| PlanEvent { note: note.to_owned(), ..event });
            let due = announcer.due_events(found.collect(), Duration::from_mins(minute));
            Vec::from_iter(due.into_iter().map(|(_, series)| series.count))
        };
        let written = [counts("moves", 0), counts("blocks", 1), counts("moves", 2), counts("moves", 3)];
        assert_eq!(written, [vec![1], vec![1], vec![2], vec![]]);
    }

    #[test]
    fn many_events_take_turns_and_are_renewed_before_they_expire() {
        let mut announcer = Announcer::default();
        let mut written = |minute| announcer.due_events(events(300), Duration::from_mins(minute));
        assert_eq!([0, 5, 10, 15].map(|minute| written(minute).len()), [MAX_WRITTEN, 50, 0, 0]);
        let renewed = written(20);
        assert!(renewed.len() == MAX_WRITTEN && renewed.iter().all(|(_, series)| series.count == 2));
    }
}
