//! The result of an import: the values of the chart, and what a person must know about them.

use drainplan_model::api::visible_line;
use serde::Serialize;
use serde_json::{Value, json};

use super::flags::Origin;
use crate::cli::terminal::table::lines_of;

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Values {
    #[serde(rename = "values")]
    pub chart: Value,
    /// The settings whose effect the values do not have.
    pub lost: Vec<String>,
    /// The settings that are in a variable, a Secret or a missing file. They may be lost too.
    pub not_read: Vec<String>,
    pub differs: Vec<String>,
    pub deletes_data: Vec<String>,
    /// The defaults of drainplan that can hold a reboot which kured would do.
    pub holds: Vec<String>,
    /// Where the URL of the chat is, if the values use one.
    #[serde(skip)]
    pub chat: Option<Origin>,
    /// What has to stay when kured is removed.
    #[serde(skip)]
    pub keep: Option<String>,
    /// The nodes on which kured does not run.
    #[serde(skip)]
    pub left_out: Vec<String>,
}

impl Values {
    /// Sets a value by a path with dots. `None` sets nothing.
    pub fn set(&mut self, path: &str, value: impl Serialize) {
        let value = json!(value);
        if !value.is_null() {
            json_patch::merge(
                &mut self.chart,
                &path.rsplit('.').fold(value, |inner, name| json!({name: inner})),
            );
        }
    }

    /// Sets a field of the plan.
    pub fn plan(&mut self, path: &str, value: impl Serialize) {
        self.set(&format!("reboot.plan.spec.{path}"), value);
    }

    pub fn lose(&mut self, note: impl Into<String>) {
        self.lost.push(note.into());
    }

    pub fn not_read(&mut self, note: impl Into<String>) {
        self.not_read.push(note.into());
    }

    pub fn differ(&mut self, note: impl Into<String>) {
        self.differs.push(note.into());
    }

    pub fn hold(&mut self, note: impl Into<String>) {
        self.holds.push(note.into());
    }

    pub fn yaml(&self) -> anyhow::Result<String> {
        Ok(serde_saphyr::to_string(&self.chart)?)
    }

    /// Returns the comments at the top of the file.
    pub fn comments(&self, source: &str) -> String {
        let mut text = format!("# Values for the chart drainplan, from {}.\n", visible_line(source));
        for (heading, notes) in [
            ("Lost", &self.lost),
            ("Not read", &self.not_read),
            ("Deletes data, as kured does", &self.deletes_data),
            ("Can delay a reboot that kured would do", &self.holds),
            ("Differs", &self.differs),
        ] {
            if !notes.is_empty() {
                text.extend(["#\n# ", heading, ":\n"]);
            }
            for note in notes {
                text.extend(["# - ", &lines_of(note, 110).join("\n#   "), "\n"]);
            }
        }
        text
    }
}

/// Writes seconds as a duration of a plan.
pub fn duration(seconds: i64) -> String {
    let parts = [(seconds / 3600, "h"), (seconds / 60 % 60, "m"), (seconds % 60, "s")];
    parts.iter().filter(|(number, _)| *number > 0).map(|(number, unit)| number.to_string() + unit).collect()
}
