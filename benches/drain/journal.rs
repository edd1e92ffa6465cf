//! Output that is also written to the page of results.

use std::path::Path;

use anyhow::{Context as _, Result};

/// The heading above the results, which are the end of the page.
const HEADING: &str = "## Results of the drains\n";

/// All lines so far.
#[derive(Default)]
pub struct Journal(String);

impl Journal {
    /// Prints a line.
    pub fn say(&mut self, line: &str) {
        println!("{line}");
        self.0.push_str(line.trim_end());
        self.0.push('\n');
    }

    /// Replaces the results in the page.
    pub fn record(&self, page: &Path, command: &str) -> Result<()> {
        let shown = page.display();
        let text = std::fs::read_to_string(page).with_context(|| format!("cannot read {shown}"))?;
        let (before, _) = text.split_once(HEADING).with_context(|| format!("{shown} has no {HEADING:?}"))?;
        let text = format!("{before}{HEADING}\n```console\n$ {command}\n{}```\n", self.0);
        std::fs::write(page, text).with_context(|| format!("cannot write {shown}"))
    }
}
