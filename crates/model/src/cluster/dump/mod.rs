//! What `kubectl drainplan dump` writes: a List of objects, each with only the fields that commands read, and then one [`Dump`].

mod kinds;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
pub use kinds::{DumpedKind, Need};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Scale, Text};
use crate::api::words::list;

/// The last item of a dump. It tells a dump from other files: a kind without objects has none in the cluster, unless it is `unread`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Dump {
    /// The version of the plugin.
    pub written_by: String,
    /// When the last object was read.
    pub taken_at: Timestamp,
    /// The namespaces that were read; empty for all.
    pub namespaces: BTreeSet<String>,
    /// Why a kind could not be listed, by its plural, such as `persistentvolumes`.
    pub unread: BTreeMap<String, String>,
    pub server_version: Option<Text>,
    /// The scales of the custom resources whose pods have a budget, by their uids.
    pub scales: BTreeMap<Text, Scale>,
    /// The Leases of controllers.
    pub leases: Vec<Lease>,
}

impl Dump {
    pub const API_VERSION: &str = "drainplan.dev/v1alpha1";
    pub const KIND: &str = "Dump";

    /// Whether an object is the record of a dump.
    #[must_use]
    pub fn is_record(object: &Value) -> bool {
        let has = |field: &str, value: &str| object.get(field).is_some_and(|found| found == value);
        has("apiVersion", Self::API_VERSION) && has("kind", Self::KIND)
    }

    /// Whether the kind with this plural could not be listed.
    #[must_use]
    pub fn lacks(&self, plural: &str) -> bool {
        self.unread.contains_key(plural)
    }

    /// Names the kinds that could not be listed, if there are any.
    #[must_use]
    pub fn missing_kinds(&self) -> Option<String> {
        let kinds: Vec<&str> = self.unread.keys().map(String::as_str).collect();
        (!kinds.is_empty())
            .then(|| format!("the dump lacks the kinds that could not be listed: {}", kinds.join(", ")))
    }

    /// Says which namespaces it has, if these are not all.
    #[must_use]
    pub fn missing_namespaces(&self) -> Option<String> {
        let names: Vec<&str> = self.namespaces.iter().map(String::as_str).collect();
        (!names.is_empty()).then(|| format!("the dump has no other namespace than {}", list(&names)))
    }

    /// Adds the record of another file, such as the dump of another namespace.
    pub(super) fn add(&mut self, other: Self) {
        self.taken_at = self.taken_at.max(other.taken_at);
        self.namespaces.extend(other.namespaces);
        self.unread.extend(other.unread);
        self.scales.extend(other.scales);
        self.leases.extend(other.leases);
    }
}
