//! Metadata, conditions and other parts that all kinds share.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use jiff::Timestamp;
use serde::de::{DeserializeOwned, Error, IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use smol_str::SmolStr;

use crate::api::names;
use crate::cluster::interner::Interner;
use crate::cluster::pod::is_custom;
use crate::cluster::{Labels, OwnerRef, Text};

/// Marks the mirror of a static pod.
pub(super) const MIRROR: &str = "kubernetes.io/config.mirror";
/// Read by the cluster autoscaler: `true` or `false`.
pub(super) const SAFE_TO_EVICT: &str = "cluster-autoscaler.kubernetes.io/safe-to-evict";
/// Read by the cluster autoscaler: names of volumes, with commas.
pub(super) const SAFE_VOLUMES: &str = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";
/// How many earlier pods of the same index of a Job have failed.
pub(super) const INDEX_FAILURES: &str = "batch.kubernetes.io/job-index-failure-count";
/// The labels and annotations that put a pod into a gang of Volcano, KAI, YuniKorn, Koordinator, Kueue or the coscheduling plugin.
pub(super) const GANGS: [&str; 7] = [
    "scheduling.k8s.io/group-name",
    "pod-group-name",
    "yunikorn.apache.org/task-group-name",
    "gang.scheduling.koordinator.sh/name",
    "kueue.x-k8s.io/pod-group-name",
    "scheduling.x-k8s.io/pod-group",
    "pod-group.scheduling.sigs.k8s.io/name",
];
/// The prefix of the annotations that drainplan writes.
pub(super) const OURS: &str = "drainplan.dev/";

/// The managed fields of an object, which tell who has written what.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Managed {
    metadata: ManagedFields,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct ManagedFields {
    managed_fields: Vec<Writer>,
}

/// A program that has written some of the fields.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Writer {
    pub(super) manager: SmolStr,
    pub(super) operation: SmolStr,
    #[serde(rename = "fieldsV1", deserialize_with = "or_default")]
    fields: Fields,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Fields {
    #[serde(rename = "f:spec", deserialize_with = "or_default")]
    spec: SpecFields,
}

/// The fields of the spec that a program has written. Those that drainplan does not read are skipped without a copy.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct SpecFields {
    #[serde(rename = "f:replicas", deserialize_with = "is_present")]
    pub(super) replicas: bool,
    #[serde(rename = "f:unschedulable", deserialize_with = "is_present")]
    pub(super) unschedulable: bool,
}

fn is_present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<bool, D::Error> {
    IgnoredAny::deserialize(deserializer).map(|_| true)
}

/// Returns who has written a field of the spec.
pub(super) fn writers(json: &str, field: fn(&SpecFields) -> bool) -> Vec<Writer> {
    let writers = serde_json::from_str::<Managed>(json).unwrap_or_default().metadata.managed_fields;
    writers.into_iter().filter(|writer| field(&writer.fields.spec)).collect()
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Meta {
    #[serde(deserialize_with = "or_default")]
    pub(crate) name: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(crate) generate_name: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(crate) namespace: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(crate) uid: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(crate) resource_version: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(super) generation: i64,
    #[serde(deserialize_with = "time")]
    pub(super) creation_timestamp: Option<Timestamp>,
    #[serde(deserialize_with = "time")]
    pub(super) deletion_timestamp: Option<Timestamp>,
    pub(crate) deletion_grace_period_seconds: Option<i64>,
    #[serde(deserialize_with = "or_default")]
    pub(super) labels: BTreeMap<SmolStr, SmolStr>,
    #[serde(deserialize_with = "or_default")]
    pub(super) annotations: Annotations,
    #[serde(deserialize_with = "or_default")]
    pub(super) owner_references: Vec<Owner>,
    #[serde(deserialize_with = "or_default")]
    pub(super) finalizers: Vec<SmolStr>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Owner {
    api_version: SmolStr,
    kind: SmolStr,
    name: SmolStr,
    uid: SmolStr,
    controller: Option<bool>,
}

/// The annotations that drainplan reads. Others are skipped without a copy.
#[derive(Debug, Clone, Default)]
pub(super) struct Annotations {
    pub(super) kept: BTreeMap<SmolStr, SmolStr>,
    /// The object has any annotation, kept or not.
    pub(super) any: bool,
}

impl<'de> Deserialize<'de> for Annotations {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct KeptOnly;
        impl<'de> Visitor<'de> for KeptOnly {
            type Value = Annotations;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("a map of annotations")
            }
            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
                let mut found = Annotations::default();
                while let Some(key) = map.next_key::<SmolStr>()? {
                    found.any = true;
                    let read = [
                        MIRROR,
                        SAFE_TO_EVICT,
                        SAFE_VOLUMES,
                        INDEX_FAILURES,
                        names::DO_NOT_DISRUPT,
                        names::SCALE_DOWN_DISABLED,
                        names::DELETION_COST,
                    ];
                    if read.contains(&key.as_str()) || GANGS.contains(&key.as_str()) || key.starts_with(OURS)
                    {
                        found.kept.insert(key, map.next_value()?);
                    } else {
                        map.next_value::<IgnoredAny>()?;
                    }
                }
                Ok(found)
            }
        }
        deserializer.deserialize_map(KeptOnly)
    }
}

/// The API server cuts the prefix of a generated name at this length (`apiserver/storage/names: simpleNameGenerator`).
const MAX_PREFIX: usize = 58;
/// The number of random characters that it appends.
const RANDOM_SUFFIX: usize = 5;

impl Meta {
    /// Whether the API server has generated the name: `generateName` and five random characters. An object with a name
    /// of its own may have the field too.
    pub(super) fn has_generated_name(&self) -> bool {
        let prefix = self.name.len().checked_sub(RANDOM_SUFFIX).and_then(|end| self.name.get(..end));
        let wanted = self.generate_name.get(..MAX_PREFIX).unwrap_or(&self.generate_name);
        !wanted.is_empty() && prefix == Some(wanted)
    }
    /// Returns the uid, or a substitute made from the name for objects of hand-written files.
    pub(super) fn uid(&self, kind: &str) -> Text {
        uid_or_name(&self.uid, kind, &self.namespace, &self.name).as_ref().into()
    }
    pub(super) fn labels(&self, interner: &mut Interner) -> Labels {
        interner.labels(self.labels.iter().map(|(key, value)| (key.as_str(), value.as_str())))
    }
    /// Returns the first owner with `controller: true` (`apimachinery: GetControllerOf`). It is shared with `known` if it
    /// is the same.
    pub(super) fn controller(
        &self,
        interner: &mut Interner,
        known: Option<&Arc<OwnerRef>>,
    ) -> Option<Arc<OwnerRef>> {
        let owner = self.owner_references.iter().find(|owner| owner.controller == Some(true))?;
        if let Some(known) = known.filter(|known| owner.equals(known)) {
            return Some(Arc::clone(known));
        }
        let owner = self.reference(owner, interner);
        Some(interner.owner(owner))
    }
    /// Returns the first owner that is a custom resource, whether it is the controller or not.
    pub(super) fn custom_owner(&self, interner: &mut Interner) -> Option<Arc<OwnerRef>> {
        let owner = self.owner_references.iter().find(|owner| is_custom(&owner.api_version))?;
        let owner = self.reference(owner, interner);
        Some(interner.owner(owner))
    }
    fn reference(&self, owner: &Owner, interner: &mut Interner) -> OwnerRef {
        OwnerRef {
            api_version: interner.text(&owner.api_version),
            kind: interner.text(&owner.kind),
            name: interner.text(&owner.name),
            uid: interner.text(&uid_or_name(&owner.uid, &owner.kind, &self.namespace, &owner.name)),
        }
    }
}

/// Returns the uid of an object or of a reference to it. Where it is absent, both get the same substitute.
pub(crate) fn uid_or_name<'u>(uid: &'u str, kind: &str, namespace: &str, name: &str) -> Cow<'u, str> {
    if uid.is_empty() { format!("{kind}/{namespace}/{name}").into() } else { uid.into() }
}

impl Owner {
    fn equals(&self, known: &OwnerRef) -> bool {
        *self.uid == *known.uid
            && *self.name == *known.name
            && *self.kind == *known.kind
            && *self.api_version == *known.api_version
    }
}

/// A status condition.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct Condition {
    #[serde(rename = "type")]
    pub(super) kind: SmolStr,
    pub(super) status: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(super) reason: SmolStr,
    #[serde(deserialize_with = "or_default")]
    pub(super) message: SmolStr,
    #[serde(rename = "lastTransitionTime", deserialize_with = "time")]
    pub(super) since: Option<Timestamp>,
}

/// Returns the first condition of a type.
pub(super) fn condition<'a>(conditions: &'a [Condition], kind: &str) -> Option<&'a Condition> {
    conditions.iter().find(|condition| condition.kind == kind)
}

/// Reads `null` like an absent field.
pub(super) fn or_default<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: DeserializeOwned + Default,
{
    Ok(Option::<T>::deserialize(deserializer)?.unwrap_or_default())
}

/// Reads a time: a text in JSON, and seconds since 1970 in protobuf.
pub(super) fn time<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Timestamp>, D::Error> {
    struct TextOrSeconds;
    impl Visitor<'_> for TextOrSeconds {
        type Value = Option<Timestamp>;

        fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
            formatter.write_str("a time such as 2026-12-01T10:00:00Z")
        }
        fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
            text.parse().map(Some).map_err(E::custom)
        }
        fn visit_i64<E: Error>(self, seconds: i64) -> Result<Self::Value, E> {
            Timestamp::from_second(seconds).map(Some).map_err(E::custom)
        }
        fn visit_unit<E: Error>(self) -> Result<Self::Value, E> {
            Ok(None)
        }
    }
    deserializer.deserialize_any(TextOrSeconds)
}
