//! The notes of a status, each of which had a field of its own.

use schemars::JsonSchema;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};

use crate::api::Notes;

/// The notes in either form.
#[derive(JsonSchema, Deserialize)]
pub struct StoredNotes {
    /// Internal: the controller's own notes, as one line of JSON.
    notes: Option<String>,
    #[serde(flatten)]
    fields: Notes,
}

impl StoredNotes {
    pub fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Notes, D::Error> {
        let Self { notes, fields } = Self::deserialize(from)?;
        let unreadable = |error| D::Error::custom(format!("status.notes: {error}"));
        notes.map_or(Ok(fields), |line| serde_json::from_str(&line).map_err(unreadable))
    }
}
