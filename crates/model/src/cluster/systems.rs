//! All that drainplan knows about single operators. Any other operator gets the general rules of `budget/operator.rs`.
//!
//! The next operator is one row in [`SYSTEMS`], and one line in the test below.

use serde_json::Value;

use super::pod::Pod;
use crate::api::Check;

/// A product whose pods an operator runs.
#[derive(Debug)]
pub struct System {
    pub name: &'static str,
    /// The pods that hold its data.
    members: &'static [Sign],
    /// Other pods of a storage system. Their work is not lost when they stop.
    helpers: &'static [Sign],
    /// The pods that its operator puts back on a cordoned node.
    returning: &'static [Sign],
    /// Its operator ties each pod with data to its node. The `hostPath` volumes of the other pods have logs and programs.
    ties_its_data: bool,
    /// Its operator changes the PDB, or moves the pod, when a member that is tied to its node waits for a drain.
    adapts_budget: bool,
    /// The custom resource of which each node has one, with one member. It has no scale.
    per_node: Option<&'static str>,
    /// Set if its data can be at risk although all its pods are Ready.
    pub check: Option<ReadyCheck>,
    pub single_instance: SingleInstance,
    pub release: Option<Release>,
    /// A clause that says when its operator ignores a cordon.
    pub ignores_cordon: Option<&'static str>,
    /// Returns the name of the PDB that its operator writes for a custom resource, if that PDB never allows an eviction.
    blocking_budget: Option<fn(&Value) -> Option<String>>,
}

/// What shows that a pod belongs to a system.
#[derive(Debug)]
enum Sign {
    /// The API group of its owner.
    Group(&'static str),
    /// The API group and the kind of its owner.
    Owner(&'static str, &'static str),
    Label(&'static str, &'static str),
    HasLabel(&'static str),
}

/// A file in `manifests/checks/`, and what a check for the same system reads.
#[derive(Debug)]
pub struct ReadyCheck {
    pub file: &'static str,
    group: &'static str,
    metric_prefix: &'static str,
}

/// What an operator does with the only instance of a database when its node is cordoned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SingleInstance {
    Unknown,
    /// It keeps the pod, unless this setting turns off the PDB.
    Blocks(&'static str),
    /// It deletes the pod, so the database is down for a while.
    Moves,
}

/// How an operator lets go of a member whose PDB allows no eviction.
#[derive(Debug)]
pub struct Release {
    /// A sentence that says when.
    pub when: &'static str,
    /// What helps if the pod stays. It leads to a list of `resource` with the node's name in `node_label`.
    pub remedy: &'static str,
    pub resource: &'static str,
    pub node_label: &'static str,
}

const GENERAL: System = System {
    name: "",
    members: &[],
    helpers: &[],
    returning: &[],
    ties_its_data: false,
    adapts_budget: false,
    per_node: None,
    check: None,
    single_instance: SingleInstance::Unknown,
    release: None,
    ignores_cordon: None,
    blocking_budget: None,
};

const SYSTEMS: &[System] = &[
    System {
        name: "CloudNativePG",
        members: &[Sign::Owner("postgresql.cnpg.io", "Cluster")],
        adapts_budget: true,
        single_instance: SingleInstance::Blocks("spec.enablePDB: false"),
        blocking_budget: Some(budget_of_only_postgres),
        ..GENERAL
    },
    System {
        name: "Elasticsearch",
        members: &[Sign::HasLabel("elasticsearch.k8s.elastic.co/statefulset-name")],
        check: Some(ReadyCheck {
            file: "elasticsearch.yaml",
            group: "elasticsearch.k8s.elastic.co",
            metric_prefix: "elasticsearch_",
        }),
        ..GENERAL
    },
    System {
        name: "Longhorn",
        members: &[Sign::Owner("longhorn.io", "InstanceManager")],
        helpers: &[Sign::Group("longhorn.io")],
        ties_its_data: true,
        adapts_budget: true,
        per_node: Some("instancemanagers.longhorn.io"),
        returning: &[
            Sign::Owner("longhorn.io", "BackingImageManager"),
            Sign::Owner("longhorn.io", "BackingImageDataSource"),
        ],
        check: Some(ReadyCheck { file: "longhorn.yaml", group: "longhorn.io", metric_prefix: "longhorn_" }),
        release: Some(Release {
            when: "Longhorn deletes this PDB when the node is cordoned, no volume is attached to it, and the setting \
                   node-drain-policy allows that. By default the node must not have the last healthy replica of a volume.",
            remedy: "give each volume a healthy replica on another node, or set node-drain-policy: allow-if-replica-is-stopped if the node \
                     comes back with its disks; if Longhorn is still copying replicas, as with \
                     block-for-eviction, a plan needs a longer timeouts.operator and timeouts.node, because an uncordon cancels \
                     the copy; to list the replicas of this node, run",
            resource: "replicas.longhorn.io",
            node_label: "longhornnode",
        }),
        ..GENERAL
    },
    System {
        name: "Rook",
        members: &[Sign::Label("app", "rook-ceph-osd"), Sign::Label("app", "rook-ceph-mon")],
        helpers: &[Sign::HasLabel("rook_cluster")],
        ties_its_data: true,
        adapts_budget: true,
        check: Some(ReadyCheck { file: "rook.yaml", group: "ceph.rook.io", metric_prefix: "ceph_" }),
        ..GENERAL
    },
    System {
        name: "Strimzi",
        members: &[Sign::Label("strimzi.io/component-type", "kafka")],
        check: Some(ReadyCheck { file: "strimzi.yaml", group: "kafka.strimzi.io", metric_prefix: "kafka_" }),
        ..GENERAL
    },
    System {
        name: "Zalando's Postgres operator",
        members: &[Sign::Label("application", "spilo")],
        single_instance: SingleInstance::Moves,
        ignores_cordon: Some(
            "it ignores a cordon while the node has its node_readiness_label, and since 1.15 outside the maintenanceWindows of the database",
        ),
        ..GENERAL
    },
];

/// CloudNativePG protects its primary, and cannot switch over with one instance (`internal/controller/cluster_create.go`).
fn budget_of_only_postgres(object: &Value) -> Option<String> {
    let text = |pointer| object.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    let is_on =
        |pointer, default| object.pointer(pointer).map_or(Some(default), Value::as_bool) == Some(true);
    // A patch has neither field.
    let has_one_instance = match object.pointer("/spec/instances") {
        Some(instances) => instances == 1,
        None => object.pointer("/spec/storage").is_some(),
    };
    let is_in_maintenance = is_on("/spec/nodeMaintenanceWindow/inProgress", false)
        && is_on("/spec/nodeMaintenanceWindow/reusePVC", true);
    let blocks = is_in(text("/apiVersion"), "postgresql.cnpg.io")
        && text("/kind") == "Cluster"
        && has_one_instance
        && is_on("/spec/enablePDB", true)
        && !is_in_maintenance
        && text("/metadata/annotations/cnpg.io~1hibernation") != "on";
    blocks.then(|| format!("{}-primary", text("/metadata/name")))
}

impl System {
    /// Returns the system whose operator will write a PDB for a custom resource that never allows an eviction, and the name of that PDB.
    #[must_use]
    pub fn with_blocking_budget(object: &Value) -> Option<(&'static Self, String)> {
        SYSTEMS.iter().find_map(|system| Some((system, system.blocking_budget?(object)?)))
    }

    /// Returns the system whose data a pod holds.
    #[must_use]
    pub fn of_member(pod: &Pod) -> Option<&'static Self> {
        SYSTEMS.iter().find(|system| any_on(system.members, pod))
    }

    /// Returns the system that would put a pod back on its cordoned node.
    #[must_use]
    pub fn that_puts_back(pod: &Pod) -> Option<&'static Self> {
        SYSTEMS.iter().find(|system| any_on(system.returning, pod))
    }

    /// Returns the resource that owns a pod, if its system runs one such member for each node.
    #[must_use]
    pub fn per_node_resource(pod: &Pod) -> Option<&'static str> {
        SYSTEMS.iter().find(|system| system.per_node.is_some() && any_on(system.members, pod))?.per_node
    }

    /// Whether a pod belongs to a system.
    #[must_use]
    pub fn runs(pod: &Pod) -> bool {
        SYSTEMS.iter().any(|system| system.has(pod))
    }

    /// Whether a pod belongs to a system that ties each pod with data to its node.
    #[must_use]
    pub fn ties_data_of(pod: &Pod) -> bool {
        SYSTEMS.iter().any(|system| system.ties_its_data && system.has(pod))
    }

    /// Whether a pod belongs to a system that makes way for a drain, although several of its pods are tied to the node.
    #[must_use]
    pub fn adapts_budget_of(pod: &Pod) -> bool {
        SYSTEMS.iter().any(|system| system.adapts_budget && system.has(pod))
    }

    fn has(&self, pod: &Pod) -> bool {
        any_on(self.members, pod) || any_on(self.helpers, pod)
    }
}

impl SingleInstance {
    #[must_use]
    pub fn of(pod: &Pod) -> Self {
        System::of_member(pod).map_or(Self::Unknown, |system| system.single_instance)
    }
}

impl ReadyCheck {
    /// Whether one of these checks reads the objects or the metrics of the system.
    pub fn is_among(&self, checks: &[Check]) -> bool {
        checks.iter().any(|check| {
            check.objects.as_ref().is_some_and(|objects| is_in(&objects.api_version, self.group))
                || check.query.as_ref().is_some_and(|query| query.contains(self.metric_prefix))
        })
    }
}

fn any_on(signs: &[Sign], pod: &Pod) -> bool {
    let owner_in = |group| pod.owner.as_ref().filter(|owner| is_in(&owner.api_version, group));
    signs.iter().any(|sign| match *sign {
        Sign::Group(group) => owner_in(group).is_some(),
        Sign::Owner(group, kind) => owner_in(group).is_some_and(|owner| &*owner.kind == kind),
        Sign::Label(key, value) => pod.labels.get(key).is_some_and(|own| &**own == value),
        Sign::HasLabel(key) => pod.labels.get(key).is_some(),
    })
}

fn is_in(api_version: &str, group: &str) -> bool {
    api_version.strip_prefix(group).is_some_and(|rest| rest.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::api::DrainPlan;
    use crate::cluster::{Labels, OwnerRef};

    fn owned(api_version: &str, kind: &str) -> Pod {
        let owner = OwnerRef {
            api_version: api_version.into(),
            kind: kind.into(),
            name: "x".into(),
            uid: "x".into(),
        };
        Pod { owner: Some(Arc::new(owner)), ..Pod::default() }
    }

    fn labelled(key: &str, value: &str) -> Pod {
        Pod { labels: Labels::new([(key.into(), value.into())]), ..Pod::default() }
    }

    #[test]
    fn recognizes_the_members_and_not_their_neighbours() {
        for (name, member, other) in [
            (
                "CloudNativePG",
                owned("postgresql.cnpg.io/v1", "Cluster"),
                owned("cluster.x-k8s.io/v1", "Cluster"),
            ),
            (
                "Elasticsearch",
                labelled("elasticsearch.k8s.elastic.co/statefulset-name", "logs"),
                labelled("kibana.k8s.elastic.co/name", "logs"),
            ),
            (
                "Longhorn",
                owned("longhorn.io/v1beta2", "InstanceManager"),
                owned("longhorn.io.example/v1", "InstanceManager"),
            ),
            ("Rook", labelled("app", "rook-ceph-osd"), labelled("app", "rook-ceph-operator")),
            (
                "Strimzi",
                labelled("strimzi.io/component-type", "kafka"),
                labelled("strimzi.io/component-type", "kafka-connect"),
            ),
            (
                "Zalando's Postgres operator",
                labelled("application", "spilo"),
                labelled("application", "db-connection-pooler"),
            ),
        ] {
            assert_eq!(System::of_member(&member).unwrap().name, name);
            assert!(!System::runs(&other), "{name}");
        }
    }

    #[test]
    fn each_ready_check_counts_for_its_own_system_only() {
        let all = || SYSTEMS.iter().filter_map(|system| system.check.as_ref());
        for check in all() {
            let path = format!("{}/../../manifests/checks/{}", env!("CARGO_MANIFEST_DIR"), check.file);
            let text = std::fs::read_to_string(path).unwrap();
            let plan: DrainPlan = serde_saphyr::from_str(text.rsplit("\n---\n").next().unwrap()).unwrap();
            let counted: Vec<_> =
                all().filter(|it| it.is_among(&plan.spec.checks)).map(|it| it.file).collect();
            assert_eq!(counted, [check.file]);
        }
    }
}
