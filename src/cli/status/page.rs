//! What all parts of the text of a status share.

use super::cause::Cause;
use crate::api::{DrainPlan, DrainPlanStatus};
use crate::cli::args::Global;
use crate::cli::table::{self, Table};

/// The lines of the smallest terminal. A pipe counts as one.
const MIN_HEIGHT: usize = 24;
/// The width of a progress bar.
pub const BAR_WIDTH: usize = 24;

/// How the text of a status is shown.
#[derive(Default)]
pub struct Layout {
    pub width: usize,
    /// The lines of the terminal, into which the text has to fit; `None` shows all.
    pub height: Option<usize>,
    /// The line that names the cluster.
    pub context: String,
    /// The flags that select the cluster, for commands to paste.
    pub cluster_flags: String,
}

impl Layout {
    pub fn new(global: &Global, context: String, shows_all: bool) -> Self {
        let rows = console::Term::stdout().size_checked().map_or(0, |(rows, _)| usize::from(rows));
        Self {
            width: table::width(),
            height: if shows_all { None } else { Some(rows.max(MIN_HEIGHT)) },
            context,
            cluster_flags: global.connection.cluster_flags(),
        }
    }
}

/// The plan that is shown.
pub struct Page<'a> {
    pub plan: &'a DrainPlan,
    pub status: &'a DrainPlanStatus,
    pub cause: Option<Cause<'a>>,
    pub layout: &'a Layout,
}

impl Page<'_> {
    pub fn table(&self, header: &[&'static str]) -> Table {
        let mut table = Table::new(header, self.layout.width);
        table.set_zone(self.plan.spec.time_zone());
        table
    }

    pub fn is_narrow(&self) -> bool {
        self.layout.width < 100
    }

    pub fn is_stopped_by(&self, node: &str) -> bool {
        self.status.stopped_by.iter().any(|stopping| stopping.name == node)
    }
}

/// Draws a progress bar. It is full only when everything is done, and empty only when nothing is.
pub fn bar((done, total): (i32, i32), width: usize) -> String {
    let done = usize::try_from(done).unwrap_or(0);
    let total = usize::try_from(total).unwrap_or(0);
    let filled = match done {
        0 => 0,
        _ if done >= total => width,
        _ => (done * width / total).max(1).min(width),
    };
    "█".repeat(filled) + &"░".repeat(width - filled)
}
