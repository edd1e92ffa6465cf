//! The results that `--record` writes to a page. All details go only to the terminal.

use std::path::Path;

use anyhow::{Context as _, Result};

/// The heading above the results, which end at the next heading.
const HEADING: &str = "### Results\n";
/// The head of the table.
const COLUMNS: &str = "\
| workload | drained by | wall time | × `kubectl drain -l` | × bound | refused | per pod | reaction p50/p95 | requests |
| --- | --- | --- | --- | --- | --- | --- | --- | --- |";

/// The results so far.
#[derive(Default)]
pub struct Journal {
    conditions: Vec<String>,
    rows: Vec<String>,
    notes: Vec<String>,
}

impl Journal {
    /// Prints a condition of the measurement, and keeps it for the line above the table.
    pub fn condition(&mut self, text: String) {
        println!("{text}");
        self.conditions.push(text);
    }

    /// Adds a row to the table.
    pub fn row(&mut self, cells: [&str; 9]) {
        self.rows.push(format!("| {} |", cells.join(" | ")));
    }

    /// Adds a note below the table.
    pub fn note(&mut self, text: &str) {
        self.notes.push(format!("- {text}"));
    }

    /// Replaces the results in the page.
    pub fn record(&self, page: &Path, command: &str) -> Result<()> {
        let shown = page.display();
        let text = std::fs::read_to_string(page).with_context(|| format!("cannot read {shown}"))?;
        let (before, rest) =
            text.split_once(HEADING).with_context(|| format!("{shown} has no {HEADING:?}"))?;
        let (_, after) = rest.split_at(rest.find("\n#").unwrap_or(rest.len()));
        let conditions = self.conditions.join("; ");
        let (rows, notes) = (self.rows.join("\n"), self.notes.join("\n"));
        let results = format!("`{command}`: {conditions}\n\n{COLUMNS}\n{rows}\n\n{notes}");
        std::fs::write(page, format!("{before}{HEADING}\n{results}\n{after}"))
            .with_context(|| format!("cannot write {shown}"))
    }
}
