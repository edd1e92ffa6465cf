//! Retries: each task is in progress at most once, and waits longer after each failure.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::memory::{CheckQuery, Right};
use drainplan_model::cluster::Text;
use foldhash::HashMap;

use super::Random;

/// The first and the longest wait after a failure.
const FIRST_WAIT: Duration = Duration::from_millis(100);
const LONGEST_WAIT: Duration = Duration::from_secs(15);

/// Something that one request at a time may do.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Task {
    /// Write the status of the plan with this uid.
    Status(String),
    /// Change the finalizers of the plan with this uid.
    Finalizer(String),
    /// Annotate the plan with this uid as ended.
    MarkEnded(String),
    /// Patch the node with this name.
    Node(String),
    /// List the pods of the node with this name.
    List(String),
    /// List the plans.
    Plans,
    /// Read the scale of the owner with this uid.
    Scale(String),
    /// Check a permission in this namespace; in the whole cluster if empty.
    Permission(Right, String),
    /// Delete the pod with this uid.
    Delete(Text),
    /// Patch the pod with this uid for its move or its restart.
    Surge(Text),
    /// Evict the pod with this uid.
    Evict(Text),
    /// Evaluate a check, or try a template.
    Probe(Arc<CheckQuery>),
    /// Take a step with the Job of this name.
    Job(String),
}

/// The state of all tasks. Times count from the start of the process.
///
/// A task also waits if it has succeeded for this version of the object and is requested again. Then it had no effect, or the watch is
/// late. A request for another version does not wait for that.
#[derive(Debug, Default)]
pub struct Tasks {
    states: HashMap<Task, TaskState>,
}

#[derive(Debug)]
enum TaskState {
    InProgress { failures: u32, since: Duration, version: Option<Text> },
    // With a version, only requests for this version wait.
    Waiting { failures: u32, until: Duration, version: Option<Text> },
    Done { failures: u32, since: Duration, version: Text },
}

impl Tasks {
    /// Starts a task. Returns false if it is in progress or waits after a failure.
    pub fn begin(&mut self, task: Task, now: Duration) -> bool {
        self.begin_for(task, None, now)
    }

    /// Starts a task that changes this version of an object.
    pub fn begin_for(&mut self, task: Task, version: Option<Text>, now: Duration) -> bool {
        let failures = match self.states.get(&task) {
            Some(TaskState::InProgress { .. }) => return false,
            Some(TaskState::Waiting { version: Some(done), .. }) if version.as_ref() != Some(done) => 0,
            Some(TaskState::Waiting { until, .. }) if *until > now => return false,
            Some(TaskState::Waiting { failures, .. }) => *failures,
            Some(TaskState::Done { failures, version: done, .. }) if version.as_ref() == Some(done) => {
                let failures = failures.saturating_add(1);
                let until = now + doubled(FIRST_WAIT, failures, LONGEST_WAIT);
                self.states.insert(task, TaskState::Waiting { failures, until, version });
                return false;
            }
            Some(TaskState::Done { .. }) | None => 0,
        };
        self.states.insert(task, TaskState::InProgress { failures, since: now, version });
        true
    }

    /// Records a success.
    pub fn succeed(&mut self, task: &Task) {
        let Some((task, state)) = self.states.remove_entry(task) else { return };
        if let TaskState::InProgress { failures, since, version: Some(version) } = state {
            self.states.insert(task, TaskState::Done { failures, since, version });
        }
    }

    /// Records a failure. The task waits, twice as long as after the last failure.
    pub fn fail(&mut self, task: Task, now: Duration, random: &mut Random) {
        let failures = match self.states.get(&task) {
            Some(TaskState::InProgress { failures, .. } | TaskState::Waiting { failures, .. }) => {
                failures.saturating_add(1)
            }
            Some(TaskState::Done { .. }) | None => 1,
        };
        let until = now + jittered(doubled(FIRST_WAIT, failures, LONGEST_WAIT), random);
        self.states.insert(task, TaskState::Waiting { failures, until, version: None });
    }

    /// Returns when the next waiting task may start.
    pub fn next(&self, now: Duration) -> Option<Duration> {
        let waiting = self.states.values().filter_map(|state| match state {
            TaskState::Waiting { until, .. } if *until > now => Some(*until),
            _ => None,
        });
        waiting.min()
    }

    /// Forgets tasks that nobody has wanted for a while.
    pub fn forget_old(&mut self, now: Duration) {
        self.states.retain(|_, state| match state {
            TaskState::InProgress { .. } => true,
            TaskState::Waiting { until: since, .. } | TaskState::Done { since, .. } => {
                *since + LONGEST_WAIT > now
            }
        });
    }
}

/// Returns `first`, doubled for each failure after the first, and at most `longest`.
pub fn doubled(first: Duration, failures: u32, longest: Duration) -> Duration {
    first.saturating_mul(2_u32.saturating_pow(failures.saturating_sub(1).min(20))).min(longest)
}

/// Adds up to 20 %, so that requests which failed together are not retried together.
pub fn jittered(wait: Duration, random: &mut Random) -> Duration {
    let thousandths = u32::try_from(random.below(200)).unwrap_or(0);
    wait + wait.mul_f64(f64::from(thousandths) / 1000.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_task_runs_once_at_a_time_and_waits_longer_after_each_failure() {
        let mut tasks = Tasks::default();
        let mut random = Random::new(1);
        let task = || Task::Node("node-a".to_owned());
        let start = Duration::ZERO;
        assert!(tasks.begin(task(), start));
        assert!(!tasks.begin(task(), start));
        tasks.fail(task(), start, &mut random);
        assert!(!tasks.begin(task(), start));
        let again = tasks.next(start).unwrap();
        assert!(again >= start + FIRST_WAIT && again <= start + FIRST_WAIT * 2);
        assert!(tasks.begin(task(), again));
        tasks.fail(task(), again, &mut random);
        assert!(tasks.next(again).unwrap() >= again + FIRST_WAIT * 2);
        tasks.succeed(&task());
        assert!(tasks.begin(task(), again));
    }

    #[test]
    fn waits_have_an_upper_limit() {
        let mut random = Random::new(1);
        assert_eq!(doubled(FIRST_WAIT, 1, LONGEST_WAIT), FIRST_WAIT);
        assert_eq!(doubled(FIRST_WAIT, u32::MAX, LONGEST_WAIT), LONGEST_WAIT);
        assert!((0..1000).all(|_| jittered(LONGEST_WAIT, &mut random) <= LONGEST_WAIT.mul_f64(1.2)));
    }
}
