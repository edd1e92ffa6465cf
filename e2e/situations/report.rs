//! The result of a part.

/// The result of a part.
#[derive(Default)]
pub struct Report {
    /// All differences.
    pub wrong: Vec<String>,
    /// Number of compared values.
    pub compared: usize,
    /// Number of changed expectations that were noticed.
    pub noticed: usize,
}

impl Report {
    /// Adds the differences. If there are none, adds the changed expectations that were not noticed.
    pub fn judge(
        &mut self,
        about: &str,
        mut wrong: Vec<String>,
        falsified: impl Iterator<Item = (String, Vec<String>)>,
    ) {
        if wrong.is_empty() {
            for (what, noticed) in falsified {
                if noticed.is_empty() {
                    wrong.push(format!("a wrong {what} is not noticed"));
                } else {
                    self.noticed += 1;
                }
            }
        }
        self.wrong.extend(wrong.into_iter().map(|wrong| format!("{about}: {wrong}")));
    }
}
