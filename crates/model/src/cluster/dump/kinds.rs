//! The kinds in a dump, and their fields. A field is left out unless a struct in `wire/` or a list here has it.

use serde_json::{Value, json};

use crate::cluster::wire::{DeviceObjects, is_of_kind, read_fields, read_fields_of_plan};
use crate::cluster::{NodeClaim, NodePool, ObjectKind};

/// A kind of object that commands read.
#[derive(Debug, Clone)]
pub struct DumpedKind {
    pub api_version: String,
    pub kind: &'static str,
    pub plural: &'static str,
    pub is_namespaced: bool,
    pub need: Need,
    fields: Fields,
}

/// Whether commands work without a kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Need {
    Always,
    /// Only the commands for one namespace work without it.
    ForAllNamespaces,
    Optional,
}

#[derive(Debug, Clone, Copy)]
enum Fields {
    OfStruct(ObjectKind),
    OfPlan,
    /// Paths with dots. A path passes through each item of a list, and keeps all below its end.
    Listed(&'static [&'static str]),
}

const IDENTITY: &[&str] = &["metadata.namespace", "metadata.name", "metadata.uid"];
const AUTOSCALER: &[&str] = &[
    "metadata.ownerReferences.kind",
    "metadata.ownerReferences.name",
    "spec.scaleTargetRef",
    "spec.minReplicas",
    "spec.maxReplicas",
    "spec.behavior.scaleDown.selectPolicy",
    "spec.metrics.type",
    "spec.metrics.resource",
    "spec.metrics.containerResource",
];
const SERVICE: &[&str] = &[
    "spec.type",
    "spec.selector",
    "spec.clusterIP",
    "spec.externalTrafficPolicy",
    "spec.allocateLoadBalancerNodePorts",
];
const WEBHOOKS: &[&str] = &[
    "webhooks.name",
    "webhooks.failurePolicy",
    "webhooks.namespaceSelector",
    "webhooks.objectSelector",
    "webhooks.matchConditions.name",
    "webhooks.rules.scope",
    "webhooks.rules.apiGroups",
    "webhooks.rules.operations",
    "webhooks.rules.resources",
    "webhooks.clientConfig.service.namespace",
    "webhooks.clientConfig.service.name",
];
const QUOTA: &[&str] = &["spec.hard", "spec.scopes", "spec.scopeSelector", "status.used"];
const VOLUME_CLAIM: &[&str] = &["metadata.deletionTimestamp"];
const NODE_CLAIM: &[&str] = &[
    "metadata.creationTimestamp",
    "metadata.deletionTimestamp",
    "spec.terminationGracePeriod",
    "spec.expireAfter",
    "status.nodeName",
    "status.conditions.type",
    "status.conditions.status",
];
const NODE_POOL: &[&str] = &[
    "spec.disruption.budgets",
    "spec.replicas",
    "spec.limits",
    "spec.template.metadata.labels",
    "spec.template.spec.taints",
    "spec.template.spec.requirements",
    "spec.template.spec.terminationGracePeriod",
    "status.resources",
    "status.conditions.type",
    "status.conditions.status",
];
const SLICE: &[&str] = &[
    "spec.driver",
    "spec.nodeName",
    "spec.pool.name",
    "spec.pool.generation",
    "spec.devices.name",
    "spec.devices.attributes",
    "spec.devices.capacity",
    "spec.devices.allowMultipleAllocations",
    "spec.devices.consumesCounters.counterSet",
    "spec.devices.taints.effect",
];
const CLAIM: &[&str] = &[
    "metadata.ownerReferences.uid",
    "spec.devices.constraints.matchAttribute",
    "spec.devices.requests.exactly.allocationMode",
    "spec.devices.requests.exactly.adminAccess",
    "spec.devices.requests.exactly.selectors.cel.expression",
    "status.reservedFor.uid",
    "status.allocation.devices.results.driver",
    "status.allocation.devices.results.pool",
    "status.allocation.devices.results.device",
    "status.allocation.devices.results.adminAccess",
];

impl DumpedKind {
    /// Returns all kinds, in the order in which to list them. Pods come first, so that their owners and nodes are not older.
    #[must_use]
    pub fn all() -> Vec<Self> {
        let mut watched = ObjectKind::ALL;
        watched.sort_by_key(|kind| *kind != ObjectKind::Pod);
        let optional = |api_version: &str, kind, plural, is_namespaced, fields| Self {
            api_version: api_version.to_owned(),
            kind,
            plural,
            is_namespaced,
            need: Need::Optional,
            fields,
        };
        let namespaced =
            |version, kind, plural, paths| optional(version, kind, plural, true, Fields::Listed(paths));
        let global =
            |version, kind, plural, paths| optional(version, kind, plural, false, Fields::Listed(paths));
        let admission = "admissionregistration.k8s.io/v1";
        let others = [
            namespaced("autoscaling/v2", "HorizontalPodAutoscaler", "horizontalpodautoscalers", AUTOSCALER),
            namespaced("v1", "Service", "services", SERVICE),
            namespaced("v1", "ResourceQuota", "resourcequotas", QUOTA),
            namespaced("v1", "PersistentVolumeClaim", "persistentvolumeclaims", VOLUME_CLAIM),
            global(admission, "MutatingWebhookConfiguration", "mutatingwebhookconfigurations", WEBHOOKS),
            global(admission, "ValidatingWebhookConfiguration", "validatingwebhookconfigurations", WEBHOOKS),
            global(DeviceObjects::API_VERSION, "ResourceSlice", "resourceslices", SLICE),
            namespaced(DeviceObjects::API_VERSION, "ResourceClaim", "resourceclaims", CLAIM),
            global("karpenter.sh/v1", NodeClaim::KIND, "nodeclaims", NODE_CLAIM),
            global("karpenter.sh/v1", NodePool::KIND, "nodepools", NODE_POOL),
            optional("drainplan.dev/v1alpha1", "DrainPlan", "drainplans", false, Fields::OfPlan),
        ];
        watched.into_iter().map(Self::watched).chain(others).collect()
    }

    /// Whether its objects become the [`crate::cluster::Intermediaries`] of a cluster.
    #[must_use]
    pub fn is_intermediary(&self) -> bool {
        matches!(self.fields, Fields::Listed(_)) && self.api_version != DeviceObjects::API_VERSION
    }

    fn watched(kind: ObjectKind) -> Self {
        let need = match kind {
            ObjectKind::Node | ObjectKind::Namespace => Need::ForAllNamespaces,
            ObjectKind::PersistentVolume | ObjectKind::VolumeAttachment => Need::Optional,
            _ => Need::Always,
        };
        Self {
            api_version: if kind.group().is_empty() {
                "v1".to_owned()
            } else {
                format!("{}/v1", kind.group())
            },
            kind: kind.name(),
            plural: kind.plural(),
            is_namespaced: need == Need::Always,
            need,
            fields: Fields::OfStruct(kind),
        }
    }

    /// Returns the fields of an object that commands read. Of an object that they cannot read only the name stays, and they cannot
    /// read the result either.
    ///
    /// # Errors
    /// The text is not JSON.
    pub fn reduce(&self, json: &str) -> serde_json::Result<Value> {
        let read = match self.fields {
            Fields::OfStruct(kind) => read_fields(kind, json),
            Fields::OfPlan => read_fields_of_plan(json),
            Fields::Listed(paths) => listed(json, paths),
        };
        let mut object = match read {
            Ok(object) => object,
            Err(_) => with(listed(json, &[])?, &json!({"status": "dump could not read this object"})),
        };
        if self.kind == "ResourceSlice" {
            remove_identifiers(&mut object);
        }
        Ok(with(object, &json!({"apiVersion": self.api_version, "kind": self.kind})))
    }
}

fn with(mut object: Value, fields: &Value) -> Value {
    json_patch::merge(&mut object, fields);
    object
}

fn listed(json: &str, paths: &[&str]) -> serde_json::Result<Value> {
    let mut object = serde_json::from_str(json)?;
    keep(&mut object, &[IDENTITY, paths].concat());
    Ok(object)
}

fn keep(value: &mut Value, paths: &[&str]) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| keep(item, paths)),
        Value::Object(fields) => fields.retain(|name, field| {
            let below: Vec<&str> =
                paths.iter().filter_map(|path| path.strip_prefix(name.as_str())?.strip_prefix('.')).collect();
            if !below.is_empty() {
                keep(field, &below);
            }
            !below.is_empty() || paths.contains(&name.as_str())
        }),
        _ => {}
    }
}

/// Removes the attributes that tell devices of one kind apart, such as serial numbers.
fn remove_identifiers(slice: &mut Value) {
    for device in slice.pointer_mut("/spec/devices").and_then(Value::as_array_mut).into_iter().flatten() {
        if let Some(Value::Object(attributes)) = device.get_mut("attributes") {
            attributes.retain(|name, _| is_of_kind(name));
        }
    }
}
