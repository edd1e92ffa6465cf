//! What a run has learnt about pods with resource claims or another scheduler.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Internal: whether pods with resource claims or another scheduler have found the room that their requests suggested.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Predictions {
    /// The nodes whose pods are not scheduled yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub open: Vec<String>,
    /// For how many nodes all pods were scheduled.
    #[serde(default)]
    pub confirmed: i32,
    /// The uids of the owners for whose pods no room was expected.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub without_room: Vec<String>,
    /// Whether another pod has found no node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub failed: bool,
}
