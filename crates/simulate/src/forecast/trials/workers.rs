//! Who runs the simulations of a forecast. Threads are the caller's business, because WebAssembly has none.

use std::fmt;
use std::sync::OnceLock;

use drainplan_model::api::words::{count, list};

/// A way to run simulations that do not depend on each other.
pub trait Workers: Sync {
    /// Returns how many simulations run at once.
    fn count(&self) -> usize;

    /// Calls `work` for each number below `jobs`, the first ones first. The work may run further jobs.
    fn run(&self, jobs: usize, work: &(dyn Fn(usize) + Sync));

    /// Takes in what is being simulated now.
    fn report(&self, _progress: Progress) {}
}

impl dyn Workers + '_ {
    /// Calls `work` for each item. The results are in the order of the items.
    pub fn map<'t, T: Sync, R: Send + Sync>(
        &self,
        items: &'t [T],
        work: impl Fn(&'t T) -> R + Sync,
    ) -> Vec<R> {
        let results: Vec<OnceLock<R>> = items.iter().map(|_| OnceLock::new()).collect();
        self.run(items.len(), &|job| {
            if let Some((item, result)) = items.get(job).zip(results.get(job)) {
                result.get_or_init(|| work(item));
            }
        });
        results.into_iter().filter_map(OnceLock::into_inner).collect()
    }
}

/// The calling thread alone.
pub struct OneByOne;

impl Workers for OneByOne {
    fn count(&self) -> usize {
        1
    }

    fn run(&self, jobs: usize, work: &(dyn Fn(usize) + Sync)) {
        (0..jobs).for_each(work);
    }
}

/// What is being simulated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Progress {
    /// The plan as it is. So many of its nodes have ended.
    Plan { ended: i32, total: i32 },
    /// The worst case of the plan.
    Slowest,
    /// Changes that may save time, such as `8 nodes at once`.
    Advice(Vec<String>),
    /// The upgrade of a pool. So many simulations of all pools have ended.
    Upgrade { pool: String, ended: u64 },
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Plan { ended, total } => {
                write!(f, "simulating the plan: {ended} of {}", count(*total, "node"))
            }
            Self::Slowest => f.write_str("simulating the worst case"),
            Self::Advice(changes) => write!(f, "trying {}", list(changes)),
            Self::Upgrade { pool, ended } => {
                write!(f, "simulating the upgrade of pool {pool}: attempt {}", ended + 1)
            }
        }
    }
}
