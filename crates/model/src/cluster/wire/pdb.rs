//! PodDisruptionBudgets as the API server sends them.

use std::collections::BTreeMap;
use std::fmt;

use jiff::Timestamp;
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer};
use smol_str::SmolStr;

use super::meta::{Condition, Meta, condition, or_default};
use super::selector::WireSelector;
use crate::cluster::interner::Interner;
use crate::cluster::{Amount, Pdb, PdbStatus, UnhealthyPolicy};

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WirePdb {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: Spec,
    #[serde(deserialize_with = "or_default")]
    status: Status,
    /// When anything but the status was last written.
    #[serde(skip)]
    written: Option<Timestamp>,
}

/// The managed fields, which tell when the spec was written.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Managed {
    #[serde(deserialize_with = "or_default")]
    metadata: ManagedFields,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct ManagedFields {
    #[serde(deserialize_with = "or_default")]
    managed_fields: Vec<Writer>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Writer {
    #[serde(deserialize_with = "or_default")]
    subresource: SmolStr,
    time: Option<Timestamp>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Spec {
    selector: Option<WireSelector>,
    min_available: Option<WireAmount>,
    max_unavailable: Option<WireAmount>,
    #[serde(deserialize_with = "or_default")]
    unhealthy_pod_eviction_policy: SmolStr,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Status {
    #[serde(deserialize_with = "or_default")]
    observed_generation: i64,
    #[serde(deserialize_with = "or_default")]
    expected_pods: i32,
    #[serde(deserialize_with = "or_default")]
    current_healthy: i32,
    #[serde(deserialize_with = "or_default")]
    desired_healthy: i32,
    #[serde(deserialize_with = "or_default")]
    disruptions_allowed: i32,
    #[serde(deserialize_with = "or_default")]
    disrupted_pods: BTreeMap<SmolStr, Timestamp>,
    #[serde(deserialize_with = "or_default")]
    conditions: Vec<Condition>,
}

/// A number or a string.
#[derive(Debug, Clone)]
enum WireAmount {
    Int(i32),
    Text(String),
}

impl<'de> Deserialize<'de> for WireAmount {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Either;
        impl Visitor<'_> for Either {
            type Value = WireAmount;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("a 32-bit number or a string")
            }
            fn visit_i64<E: de::Error>(self, value: i64) -> Result<Self::Value, E> {
                let number = i32::try_from(value);
                number
                    .map(WireAmount::Int)
                    .map_err(|_| E::invalid_value(de::Unexpected::Signed(value), &self))
            }
            fn visit_u64<E: de::Error>(self, value: u64) -> Result<Self::Value, E> {
                let number = i32::try_from(value);
                number
                    .map(WireAmount::Int)
                    .map_err(|_| E::invalid_value(de::Unexpected::Unsigned(value), &self))
            }
            fn visit_str<E: de::Error>(self, value: &str) -> Result<Self::Value, E> {
                Ok(WireAmount::Text(value.to_owned()))
            }
        }
        deserializer.deserialize_any(Either)
    }
}

impl WirePdb {
    /// Decodes a budget and then its managed fields. Reading the text twice is cheap because budgets are few.
    pub(super) fn decode(json: &str) -> serde_json::Result<Self> {
        let budget = serde_json::from_str::<Self>(json)?;
        let writers = serde_json::from_str::<Managed>(json).unwrap_or_default().metadata.managed_fields;
        let written =
            writers.iter().filter(|writer| writer.subresource != "status").filter_map(|writer| writer.time);
        Ok(Self { written: written.max(), ..budget })
    }
    pub(super) fn into_pdb(self, interner: &mut Interner) -> Pdb {
        let Self { metadata, spec, status, written } = self;
        let (selector, invalid_selector) = match spec.selector.map(|selector| selector.read(interner)) {
            None => (None, None),
            Some(Ok(selector)) => (Some(selector), None),
            Some(Err(message)) => (None, Some(message.into())),
        };
        let mut amount = |amount| match amount {
            WireAmount::Int(number) => Amount::Int(number),
            WireAmount::Text(text) => Amount::Text(interner.text(&text)),
        };
        let min_available = spec.min_available.map(&mut amount);
        let max_unavailable = spec.max_unavailable.map(&mut amount);
        Pdb {
            namespace: interner.text(&metadata.namespace),
            name: metadata.name.as_str().into(),
            uid: metadata.uid("PodDisruptionBudget"),
            resource_version: metadata.resource_version.as_str().into(),
            generation: metadata.generation,
            operator: metadata.custom_owner(interner),
            // The first spec is as old as the object.
            spec_since: if metadata.generation <= 1 {
                metadata.creation_timestamp.or(written)
            } else {
                written
            },
            selector,
            invalid_selector,
            min_available,
            max_unavailable,
            unhealthy_policy: policy(&spec.unhealthy_pod_eviction_policy),
            status: status.read(interner),
        }
    }
}

impl Status {
    fn read(self, interner: &mut Interner) -> PdbStatus {
        let allowed = condition(&self.conditions, "DisruptionAllowed");
        // The API server checks the same (`eviction.go: checkAndDecrement`).
        let failed = allowed.filter(|found| {
            found.status == "False" && found.reason == "SyncFailed" && !found.message.is_empty()
        });
        PdbStatus {
            observed_generation: self.observed_generation,
            expected_pods: self.expected_pods,
            current_healthy: self.current_healthy,
            desired_healthy: self.desired_healthy,
            disruptions_allowed: self.disruptions_allowed,
            sync_failed: failed.map(|found| found.message.as_str().into()),
            reason: allowed.map_or_default(|found| interner.text(&found.reason)),
            has_condition: allowed.is_some(),
            disrupted_pods: self
                .disrupted_pods
                .into_iter()
                .map(|(name, since)| (name.into(), since))
                .collect(),
        }
    }
}

fn policy(text: &str) -> UnhealthyPolicy {
    match text {
        "" | "IfHealthyBudget" => UnhealthyPolicy::IfHealthyBudget,
        "AlwaysAllow" => UnhealthyPolicy::AlwaysAllow,
        _ => UnhealthyPolicy::Other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spec_since(generation: i64, fields: &str) -> Option<String> {
        let json = format!(
            r#"{{"metadata": {{"name": "web", "generation": {generation}, "creationTimestamp": "2026-12-01T10:00:00Z",
            "managedFields": {fields}}}}}"#
        );
        let budget = WirePdb::decode(&json).unwrap().into_pdb(&mut Interner::default());
        budget.spec_since.map(|time| time.to_string())
    }

    #[test]
    fn finds_an_owning_custom_resource_that_is_not_the_controller() {
        let operator = |owners: &str| {
            let json = format!(r#"{{"metadata": {{"name": "kafka", "ownerReferences": [{owners}]}}}}"#);
            let budget = WirePdb::decode(&json).unwrap().into_pdb(&mut Interner::default());
            budget.operator.map(|owner| owner.kind.to_string())
        };
        let built_in = |version: &str| {
            format!(
                r#"{{"apiVersion": "{version}", "kind": "Any", "name": "x", "uid": "1", "controller": true}}"#
            )
        };
        let custom = r#"{"apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "name": "x", "uid": "2"}"#;
        assert_eq!(operator(""), None);
        for version in ["v1", "apps/v1", "batch/v1", "policy/v1"] {
            assert_eq!(operator(&built_in(version)), None);
            assert_eq!(operator(&format!("{}, {custom}", built_in(version))).as_deref(), Some("Kafka"));
        }
    }

    #[test]
    fn dates_a_spec_by_its_last_write() {
        let fields = r#"[{"time": "2026-12-01T11:00:00Z", "fieldsV1": {"f:spec": {}}},
            {"time": "2026-12-01T10:30:00Z"}, {"time": "2026-12-01T12:00:00Z", "subresource": "status"}]"#;
        assert_eq!(spec_since(1, fields).as_deref(), Some("2026-12-01T10:00:00Z"));
        assert_eq!(spec_since(2, fields).as_deref(), Some("2026-12-01T11:00:00Z"));
        // Many dumps have no managed fields.
        assert_eq!(spec_since(2, "null"), None);
        assert_eq!(spec_since(2, "\"nonsense\""), None);
    }
}
