//! Dumps of clusters as people have them: several pools, workloads of all sizes, and some PDBs that block a drain or are too slow for it.

use std::collections::BTreeSet;

use drainplan_planner::reconciler::Random;
use drainplan_simulate::forecast::upgrade::Provider;
use serde_json::{Value, json};

pub const TAKEN_AT: &str = "2027-01-08T09:00:00Z";
const HOSTNAME: &str = "kubernetes.io/hostname";
const ZONE: &str = "topology.kubernetes.io/zone";
/// The replicas of a workload are one of these numbers.
const REPLICAS: [usize; 12] = [1, 1, 2, 2, 2, 3, 3, 4, 6, 8, 12, 30];
/// The CPU that a pod requests on average, in thousandths.
const MEAN_REQUEST: usize = 150;

/// What a cluster is like. The same value gives the same dump.
#[derive(Debug, Clone, Copy)]
pub struct Mixed {
    pub provider: Provider,
    pub nodes: usize,
    pub pools: usize,
    pub pods_per_node: usize,
    /// How much of the CPU of the nodes is requested, in percent.
    pub load: usize,
    /// One workload in so many has a PDB that blocks or is slow, in turn. With 0, none has.
    pub trouble_in: usize,
    /// Whether each of these PDBs is slow.
    pub only_slow: bool,
    /// Whether the first ten workloads have one pod on each node.
    pub on_each_node: bool,
    pub seed: u64,
}

struct Workload {
    name: String,
    namespace: String,
    is_stateful: bool,
    replicas: usize,
    /// The seconds until a pod is Ready.
    start: usize,
    max_unavailable: Option<usize>,
    spec: Value,
}

impl Mixed {
    /// Returns three pools with 30 pods a node, in which one workload in a hundred is in the way.
    #[must_use]
    pub fn usual(provider: Provider, nodes: usize) -> Self {
        Self {
            provider,
            nodes,
            pools: 3,
            pods_per_node: 30,
            load: 60,
            trouble_in: 100,
            only_slow: false,
            on_each_node: false,
            seed: 1,
        }
    }

    /// Returns a cluster of up to 24 nodes, whose other numbers follow from a seed.
    #[must_use]
    pub fn small(seed: u64) -> Self {
        let random = &mut Random::new(seed);
        Self {
            provider: pick(random, &Provider::ALL),
            nodes: pick(random, &[3, 4, 6, 9, 15, 24]),
            pools: pick(random, &[1, 1, 2]),
            pods_per_node: pick(random, &[4, 8, 16]),
            load: pick(random, &[40, 60, 85, 95]),
            trouble_in: pick(random, &[0, 4, 10, 20]),
            only_slow: pick(random, &[false, true]),
            on_each_node: false,
            seed,
        }
    }

    /// Returns the dump, as a list in JSON.
    #[must_use]
    pub fn dump(&self) -> String {
        let random = &mut Random::new(self.seed);
        let mut items: Vec<String> = (0..self.nodes).map(|number| self.node(number).to_string()).collect();
        if self.provider == Provider::Karpenter {
            items.extend((0..self.pools).map(|number| node_pool(number).to_string()));
        }
        let mut namespaces = BTreeSet::new();
        let mut pods = 0;
        for number in 0.. {
            if pods >= self.nodes * self.pods_per_node {
                break;
            }
            let workload = self.workload(number, random);
            items.extend(workload.owners().iter().chain(&workload.budget()).map(Value::to_string));
            // A large prime spreads the pods of a workload, and fills all nodes alike.
            let nodes = (pods..).map(|pod| node_name(pod * 7919 % self.nodes));
            items.extend(
                (0..workload.replicas)
                    .zip(nodes)
                    .map(|(replica, node)| workload.pod(replica, &node).to_string()),
            );
            pods += workload.replicas;
            namespaces.insert(workload.namespace);
        }
        let namespace =
            |name| json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "uid": name}});
        items.extend(namespaces.iter().map(|name| namespace(name).to_string()));
        items.push(
            json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "Dump", "takenAt": TAKEN_AT}).to_string(),
        );
        format!("{{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":[\n{}\n]}}\n", items.join(",\n"))
    }

    fn node(&self, number: usize) -> Value {
        let name = node_name(number);
        let (pool, zone) = (number % self.pools, number / self.pools % 3);
        let cpu = self.pods_per_node * MEAN_REQUEST * 100 / self.load;
        json!({"apiVersion": "v1", "kind": "Node",
            "metadata": {"name": name, "uid": name, "creationTimestamp": "2026-11-01T00:00:00Z",
                "labels": {HOSTNAME: name, ZONE: format!("zone-{zone}"), self.provider.pool_label(): format!("pool-{pool}")}},
            "status": {"allocatable": {"cpu": format!("{cpu}m"), "memory": "64Gi", "pods": "110"},
                "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2026-11-01T00:01:00Z"}]}})
    }

    fn workload(&self, number: usize, random: &mut Random) -> Workload {
        let name = format!("app-{number}");
        let resources =
            json!({"requests": {"cpu": pick(random, &["100m", "150m", "200m"]), "memory": "256Mi"}});
        let mut workload = Workload {
            namespace: format!("team-{}", number / 20),
            is_stateful: random.below(12) == 0,
            replicas: pick(random, &REPLICAS),
            start: pick(random, &[5, 10, 20, 30]),
            max_unavailable: None,
            spec: json!({"terminationGracePeriodSeconds": 30, "containers": [{"name": "main", "resources": resources,
                "readinessProbe": {"tcpSocket": {"port": 80}, "periodSeconds": 10}}]}),
            name,
        };
        workload.max_unavailable =
            (workload.replicas > 1 && random.below(4) > 0).then_some(workload.replicas.div_ceil(8));
        if self.on_each_node && number < 10 {
            (workload.replicas, workload.max_unavailable) = (self.nodes, Some(1));
        } else if number.checked_rem(self.trouble_in) == Some(self.trouble_in / 2) {
            if self.only_slow || number / self.trouble_in % 2 == 1 {
                (workload.replicas, workload.start) =
                    (pick(random, &[6, 12, 20]), pick(random, &[120, 240, 480]));
                workload.max_unavailable = Some(1);
            } else {
                workload.max_unavailable = Some(0);
            }
        }
        if random.below(7) == 0 && workload.replicas < self.nodes {
            let apart = json!([{"topologyKey": HOSTNAME, "labelSelector": workload.selector()}]);
            let affinity =
                json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}});
            json_patch::merge(&mut workload.spec, &json!({"affinity": affinity}));
        }
        workload
    }
}

impl Workload {
    fn selector(&self) -> Value {
        json!({"matchLabels": {"app": self.name}})
    }

    fn object(&self, api_version: &str, kind: &str, name: &str, owner: Option<&str>) -> Value {
        let owners = owner.map(|kind| {
            json!([{"apiVersion": "apps/v1", "kind": kind, "name": self.name, "uid": format!("{kind}-{}", self.name), "controller": true}])
        });
        json!({"apiVersion": api_version, "kind": kind, "metadata": {"namespace": self.namespace, "name": name,
            "uid": format!("{kind}-{name}"), "generation": 1, "labels": {"app": self.name}, "ownerReferences": owners.unwrap_or(json!([]))}})
    }

    fn owners(&self) -> Vec<Value> {
        let owner = |(kind, owner): &(&str, Option<&str>)| {
            let mut object = self.object("apps/v1", kind, &self.name, *owner);
            let template = json!({"metadata": {"labels": {"app": self.name}}, "spec": self.spec});
            json_patch::merge(
                &mut object,
                &json!({"spec": {"replicas": self.replicas, "selector": self.selector(), "template": template}}),
            );
            object
        };
        let kinds: &[_] = if self.is_stateful {
            &[("StatefulSet", None)]
        } else {
            &[("Deployment", None), ("ReplicaSet", Some("Deployment"))]
        };
        kinds.iter().map(owner).collect()
    }

    fn budget(&self) -> Option<Value> {
        let allowed = self.max_unavailable?;
        let mut budget = self.object("policy/v1", "PodDisruptionBudget", &self.name, None);
        let status = json!({"observedGeneration": 1, "expectedPods": self.replicas, "currentHealthy": self.replicas,
            "desiredHealthy": self.replicas - allowed, "disruptionsAllowed": allowed});
        json_patch::merge(
            &mut budget,
            &json!({"spec": {"selector": self.selector(), "maxUnavailable": allowed}, "status": status}),
        );
        Some(budget)
    }

    fn pod(&self, replica: usize, node: &str) -> Value {
        let owner = if self.is_stateful { "StatefulSet" } else { "ReplicaSet" };
        let mut pod = self.object("v1", "Pod", &format!("{}-{replica}", self.name), Some(owner));
        let at = |seconds: usize| {
            format!("2026-12-{:02}T10:{:02}:{:02}Z", replica % 28 + 1, seconds / 60, seconds % 60)
        };
        let status = json!({"phase": "Running",
            "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": at(0)},
                {"type": "Ready", "status": "True", "lastTransitionTime": at(self.start)}],
            "containerStatuses": [{"name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": at(self.start - 3)}}}]});
        json_patch::merge(
            &mut pod,
            &json!({"metadata": {"creationTimestamp": at(0)}, "spec": self.spec, "status": status}),
        );
        json_patch::merge(&mut pod, &json!({"spec": {"nodeName": node}}));
        pod
    }
}

fn node_pool(number: usize) -> Value {
    json!({"apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": {"name": format!("pool-{number}"), "uid": format!("pool-{number}")},
        "spec": {"disruption": {"budgets": [{"nodes": "10%"}]}, "template": {"spec": {"requirements": []}}}})
}

fn node_name(number: usize) -> String {
    format!("node-{number:04}")
}

#[allow(clippy::indexing_slicing, reason = "the index is below the length")]
fn pick<T: Copy>(random: &mut Random, values: &[T]) -> T {
    let below = u64::try_from(values.len()).unwrap_or(1);
    values[usize::try_from(random.below(below)).unwrap_or(0)]
}
