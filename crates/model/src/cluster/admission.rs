//! What can keep the replacement of a pod from being created or scheduled, apart from the nodes.

use std::collections::BTreeSet;

use serde_json::Value;

use super::wire::selector_of;
use super::{Pod, PodKey, Resources, Selector, Text};

/// The objects that have a say about new pods. The controller reads only the quotas.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Admission {
    pub webhooks: Vec<ClosedWebhook>,
    pub quotas: Vec<Quota>,
    /// The PersistentVolumeClaims that are being deleted. Each goes with its last pod.
    pub deleted_claims: BTreeSet<PodKey>,
}

/// A webhook with `failurePolicy: Fail` that sees new pods or evictions, and that a Service of the cluster serves.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct ClosedWebhook {
    pub name: Text,
    pub service: PodKey,
    /// The selector of its Service; `None` if that Service is not known.
    pub servers: Option<Selector>,
    pub sees_pods: bool,
    pub sees_evictions: bool,
    pub sees_deletions: bool,
    /// It has `matchConditions`, so it may see fewer requests than its selectors say.
    pub has_conditions: bool,
    pub(super) namespaces: Selector,
    pub(super) objects: Selector,
}

/// The resources of a rule that include pods.
const PODS: [&str; 4] = ["pods", "pods/*", "*", "*/*"];

impl ClosedWebhook {
    /// Reads one item of `webhooks` in a configuration, without its servers.
    pub(super) fn of(webhook: &Value) -> Option<Self> {
        let text = |path: &str| webhook.pointer(path).and_then(Value::as_str);
        let items = |path: &str| webhook.pointer(path).and_then(Value::as_array).into_iter().flatten();
        let has = |rule: &Value, field: &str, wanted: &[&str]| {
            let values = rule.get(field).and_then(Value::as_array).into_iter().flatten();
            values.filter_map(Value::as_str).any(|value| wanted.contains(&value))
        };
        let sees = |operation: &str, resources: &[&str]| {
            items("/rules").any(|rule| {
                has(rule, "apiGroups", &["", "*"])
                    && has(rule, "operations", &[operation, "*"])
                    && has(rule, "resources", resources)
                    && rule.get("scope").is_none_or(|scope| scope != "Cluster")
            })
        };
        let selector =
            |field: &str| webhook.get(field).and_then(|it| selector_of(it).ok()).unwrap_or_default();
        let service = |field: &str| text(&format!("/clientConfig/service/{field}")).map(Text::from);
        let read = Self {
            name: text("/name")?.into(),
            service: PodKey { namespace: service("namespace")?, name: service("name")? },
            servers: None,
            sees_pods: sees("CREATE", &PODS) || sees("CREATE", &["pods/binding"]),
            sees_deletions: sees("DELETE", &PODS),
            sees_evictions: sees("CREATE", &["pods/eviction", "pods/*", "*/eviction", "*/*"]),
            has_conditions: items("/matchConditions").next().is_some(),
            namespaces: selector("namespaceSelector"),
            objects: selector("objectSelector"),
        };
        (text("/failurePolicy") != Some("Ignore")
            && (read.sees_pods || read.sees_evictions || read.sees_deletions))
            .then_some(read)
    }
}

/// A ResourceQuota that limits pods.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Quota {
    pub namespace: Text,
    pub name: Text,
    /// `spec.hard`, with only the resources that pods use.
    pub hard: Resources,
    pub used: Resources,
    /// It has scopes, so it may not count each pod of its namespace.
    pub has_scopes: bool,
}

impl Quota {
    pub const PLURAL: &str = "resourcequotas";

    /// Returns `None` for a quota that limits only other objects.
    #[must_use]
    pub fn of(object: &Value) -> Option<Self> {
        let text = |path: &str| object.pointer(path).and_then(Value::as_str);
        let of_pods = |path: &str| {
            let all = Resources::of_json(object.pointer(path));
            let kept = all.iter().filter(|(name, _)| Self::pod_resource(name).is_some());
            Resources::new(kept.map(|(name, amount)| (name.clone(), amount)))
        };
        let quota = Self {
            namespace: text("/metadata/namespace").unwrap_or("default").into(),
            name: text("/metadata/name")?.into(),
            hard: of_pods("/spec/hard"),
            used: of_pods("/status/used"),
            has_scopes: ["/spec/scopes/0", "/spec/scopeSelector"]
                .iter()
                .any(|at| object.pointer(at).is_some()),
        };
        (!quota.hard.is_empty()).then_some(quota)
    }

    /// Returns what a pod takes of an entry, in thousandths; `None` for a limit, because the limits of pods are not read.
    #[must_use]
    pub fn need(entry: &str, pod: &Pod) -> Option<i64> {
        match Self::pod_resource(entry) {
            Some("pods") => Some(1000),
            _ if entry.starts_with("limits.") => None,
            name => Some(pod.placement.as_ref().zip(name).map_or(0, |(of, name)| of.requests.amount(name))),
        }
    }

    /// Returns an entry that certainly has no room for a second pod like this one, even after the pods in `leaving` have gone.
    #[must_use]
    pub fn exceeded_by_twin(&self, pod: &Pod, leaving: &[&Pod]) -> Option<&Text> {
        if self.namespace != pod.namespace || self.has_scopes {
            return None;
        }
        let is_exceeded = |(entry, hard): &(&Text, i64)| {
            let freed = leaving.iter().filter_map(|other| Self::need(entry, other));
            let used = freed.fold(self.used.amount(entry), i64::saturating_sub);
            Self::need(entry, pod).is_some_and(|need| need > 0 && used.saturating_add(need) > *hard)
        };
        self.hard.iter().find(is_exceeded).map(|(entry, _)| entry)
    }

    /// Returns the resource of a pod that an entry limits, such as `cpu` for `requests.cpu`, or `pods`.
    #[must_use]
    pub fn pod_resource(entry: &str) -> Option<&str> {
        match entry {
            "pods" | "count/pods" => Some("pods"),
            "cpu" | "memory" | "ephemeral-storage" => Some(entry),
            "requests.storage" => None,
            _ if entry.starts_with("hugepages-") => Some(entry),
            _ => entry.strip_prefix("requests.").or_else(|| entry.strip_prefix("limits.")),
        }
    }
}
