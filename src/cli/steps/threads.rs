//! Runs the simulations of a forecast on several cores.

use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use drainplan_simulate::forecast::{Progress, Workers};

/// A forecast has no use for more threads.
const MAX_THREADS: usize = 8;
/// How many pods the simulations may have together, because each one copies the cluster. One simulation always runs.
const MAX_PODS: usize = 200_000;
/// The stack of a thread is as large as that of the main thread.
const STACK_BYTES: usize = 8 << 20;

/// Threads, and what to do with their progress.
pub struct Threads<F> {
    count: usize,
    /// How many more threads may start. Work that runs further jobs takes only those that are left.
    spare: AtomicUsize,
    report: F,
}

impl<F> Threads<F> {
    /// Takes the cores of this machine, or fewer for a cluster with very many pods.
    pub fn for_pods(pods: usize, report: F) -> Self {
        Self::new(count(thread::available_parallelism().map_or(1, NonZero::get), pods), report)
    }

    fn new(count: usize, report: F) -> Self {
        Self { count, spare: AtomicUsize::new(count - 1), report }
    }
}

fn count(cores: usize, pods: usize) -> usize {
    cores.min(MAX_PODS / pods.max(1)).clamp(1, MAX_THREADS)
}

impl<F: Fn(Progress) + Sync> Workers for Threads<F> {
    fn count(&self) -> usize {
        self.count
    }

    fn run(&self, jobs: usize, work: &(dyn Fn(usize) + Sync)) {
        let next = AtomicUsize::new(0);
        let take_all = || {
            std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed))
                .take_while(|job| *job < jobs)
                .for_each(work);
        };
        let help = || {
            take_all();
            self.spare.fetch_add(1, Ordering::Relaxed);
        };
        let has_spare = || {
            self.spare.try_update(Ordering::Relaxed, Ordering::Relaxed, |spare| spare.checked_sub(1)).is_ok()
        };
        thread::scope(|scope| {
            for _ in (1..jobs).take_while(|_| has_spare()) {
                // This thread works too, so a thread that cannot be started only costs time.
                _ = thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, help);
            }
            take_all();
        });
    }

    fn report(&self, progress: Progress) {
        (self.report)(progress);
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;
    use std::sync::Barrier;

    use super::*;

    #[test]
    fn works_on_all_threads_at_once_and_keeps_the_order() {
        let threads: &dyn Workers = &Threads::new(3, drop::<Progress>);
        let together = Barrier::new(3);
        let results = threads.map(&[1, 2, 3, 4, 5, 6], |number| {
            together.wait();
            (number * 10, thread::current().id())
        });
        let (numbers, ids): (Vec<i32>, HashSet<_>) = results.into_iter().unzip();
        assert_eq!((numbers, ids.len()), (vec![10, 20, 30, 40, 50, 60], 3));
    }

    #[test]
    fn a_large_cluster_gets_fewer_threads() {
        let counts =
            [(2, 0), (64, 3_000), (64, 60_000), (64, 500_000)].map(|(cores, pods)| count(cores, pods));
        assert_eq!(counts, [2, 8, 3, 1]);
    }
}
