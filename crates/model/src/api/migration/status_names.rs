//! The old names in a status. The old phase `HandedOff` is an alias in its enum.

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};

use crate::api::{NodeCounts, NodeReason, lenient};

/// Reads the reason of a node, also under its old name.
pub fn node_reason<'de, D: Deserializer<'de>>(from: D) -> Result<Option<String>, D::Error> {
    let reason: Option<String> = lenient::value(from)?;
    let is_old = reason.as_deref() == Some("HandOffTimedOut");
    Ok(if is_old { Some(NodeReason::MaintenanceTimedOut.to_string()) } else { reason })
}

/// Reads the numbers of nodes, of which `maintenance` was called `handedOff`.
pub fn node_counts<'de, D: Deserializer<'de>>(from: D) -> Result<NodeCounts, D::Error> {
    let mut counts = Map::deserialize(from)?;
    let old = counts.remove("handedOff").unwrap_or(0.into());
    counts.entry("maintenance").or_insert(old);
    NodeCounts::deserialize(Value::from(counts)).map_err(Error::custom)
}

/// The same for a report, which counts as absent if it is unreadable.
pub fn lenient_node_counts<'de, D: Deserializer<'de>>(from: D) -> Result<Option<NodeCounts>, D::Error> {
    Ok(node_counts(Value::deserialize(from)?).ok())
}

/// Reads the line of a remedy's command, which was a list of arguments.
pub fn words_of_command<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<String>, D::Error> {
    match Value::deserialize(from)? {
        Value::String(line) => shlex::split(&line).ok_or_else(|| Error::custom("a quote has no end")),
        list => Vec::deserialize(list).map_err(Error::custom),
    }
}
