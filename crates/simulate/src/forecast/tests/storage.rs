//! Attached volumes, databases and storage.

use super::*;

const NODES: [&str; 3] = ["a", "b", "c"];

fn custom_owner() -> Value {
    json!([{"apiVersion": "example.dev/v1", "kind": "Cluster", "name": "main", "uid": "main", "controller": true}])
}

impl Objects {
    fn attachment(mut self, volume: &str, node: &str) -> Self {
        self.0.push(json!({"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttachment", "metadata": {"name": volume},
            "spec": {"nodeName": node, "source": {"persistentVolumeName": volume}}, "status": {"attached": true}}));
        self
    }

    /// Gives a pod a claim and its volume.
    fn volume(mut self, pod: &str, claim: &str) -> Self {
        self.0.push(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim},
            "spec": {"claimRef": {"namespace": "shop", "name": claim}, "csi": {"driver": "disks", "volumeHandle": claim}}}));
        self.change(
            "Pod",
            pod,
            &json!({"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]}}),
        )
    }

    fn owned_budget(self, app: &str, spec: &Value) -> Self {
        self.budget(app, spec).change(
            "PodDisruptionBudget",
            app,
            &json!({"metadata": {"ownerReferences": custom_owner()}}),
        )
    }

    /// Adds a database in the shape of CloudNativePG. As in most dumps, its custom resource is missing.
    fn database(mut self, on: &[&str], is_local: bool) -> Self {
        self = self.service("db", on, 5).owned_budget("primary", &json!({"minAvailable": 1}));
        self = self.owned_budget("replica", &json!({"minAvailable": 1}));
        for (number, node) in on.iter().enumerate() {
            let name = format!("db-{number}");
            let role = if number == 0 { "primary" } else { "replica" };
            let metadata = json!({"metadata": {"labels": {"app": role}, "ownerReferences": custom_owner()}});
            self = self.change("Pod", &name, &metadata).volume(&name, &name);
            let term = json!({"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}]});
            let local = json!({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}});
            self = if is_local {
                self.change("PersistentVolume", &name, &local)
            } else {
                self.attachment(&name, node)
            };
        }
        self
    }
}

fn reboots(objects: Objects) -> Forecast {
    let all = json!({"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]});
    forecast(&objects.ask(&json!({"nodes": {"selector": all}, "afterDrain": {"waitFor": "Reboot"}}))).unwrap()
}

fn assert_done(forecast: &Forecast) {
    assert!(forecast.blocked_nodes() == 0 && forecast.seconds.is_some_and(|it| it < 1200), "{forecast:#?}");
    assert!(!format!("{forecast:?}").contains("dmission"), "{forecast:#?}");
    assert!(forecast.budgets.iter().all(|budget| budget.faster_by.is_empty()), "{forecast:#?}");
}

#[test]
fn a_volume_is_detached_from_each_node_that_its_pod_leaves() {
    let web = || Objects::nodes(&["a", "b"]).service("web", &["a"], 1).volume("web-0", "disk");
    let in_use = json!({"status": {"volumesInUse": ["kubernetes.io/csi/disks^disk"]}});
    let attached = reboots(web().attachment("disk", "a").change("Node", "a", &in_use));
    let more = attached.seconds.unwrap() - reboots(web()).seconds.unwrap();
    assert!((9..=11).contains(&more) && attached.warnings.is_empty(), "{more} s more: {attached:#?}");
}

#[test]
fn a_leaked_attachment_is_named() {
    let forecast = reboots(Objects::nodes(&NODES).service("web", &["a"], 1).attachment("gone", "c"));
    assert_done(&forecast);
    assert!(forecast.warnings[0].message.contains("VolumeAttachment gone"), "{forecast:#?}");
}

#[test]
fn a_database_switches_over_once() {
    for (on, is_local) in [(NODES, true), (NODES, false), (["a", "a", "b"], false)] {
        let forecast = reboots(Objects::nodes(&NODES).database(&on, is_local));
        assert_done(&forecast);
        let switches = forecast.nodes.iter().filter(|node| format!("{node:?}").contains("switching over"));
        assert_eq!(switches.map(|node| &*node.name).collect::<Vec<_>>(), ["a"], "{forecast:#?}");
    }
}

#[test]
fn a_single_instance_blocks_its_node() {
    let forecast = reboots(Objects::nodes(&NODES).database(&["a"], false));
    let blocked: Vec<_> = forecast.nodes.iter().filter(|node| node.blocked).collect();
    assert!(blocked.len() == 1 && format!("{blocked:?}").contains("a second instance"), "{forecast:#?}");
}

#[test]
fn two_disks_of_a_node_leave_if_their_operator_reacts() {
    let mut objects = Objects::nodes(&NODES).owned_budget("disk", &json!({"maxUnavailable": 1}));
    for (number, node) in NODES.iter().chain(&NODES).enumerate() {
        let name = format!("disk{number}");
        let labels = json!({"labels": {"app": "disk", "rook_cluster": "shop"}});
        let tied = json!({"metadata": labels, "spec": {"nodeSelector": {"kubernetes.io/hostname": node}}});
        objects = objects.service(&name, &[node], 5).change("Pod", &format!("{name}-0"), &tied);
        objects = objects.change("ReplicaSet", &name, &json!({"spec": {"template": {"metadata": labels}}}));
    }
    let forecast = reboots(objects);
    assert_done(&forecast);
    assert!(forecast.not_checked.iter().any(|gap| gap.reason == "Operators"), "{forecast:#?}");
}
