//! The nodes on which kured runs. The component and the plan must keep to the same ones.

use std::collections::BTreeSet;

use drainplan_model::api::words::list;
use drainplan_model::cluster;
use drainplan_planner::planner::Outage;
use k8s_openapi::api::core::v1::{Node, PodSpec, Taint};
use kube::ResourceExt as _;
use serde_json::{Value, json};

use super::find::Kured;
use super::values::Values;

const HOSTNAME: &str = "kubernetes.io/hostname";

pub fn translate(kured: &Kured, values: &mut Values) {
    let pod = &kured.pod;
    values.set("reboot.nodeSelector", &pod.node_selector);
    // An empty list would tolerate all taints. Each DaemonSet tolerates the cordon anyway.
    let only_cordon =
        json!([{"key": "node.kubernetes.io/unschedulable", "operator": "Exists", "effect": "NoSchedule"}]);
    values.set(
        "reboot.tolerations",
        pod.tolerations.as_ref().filter(|all| !all.is_empty()).map_or(only_cordon, |all| json!(all)),
    );
    let placement =
        json!({"metadata": {}, "spec": {"nodeSelector": pod.node_selector, "affinity": pod.affinity}});
    let placement = cluster::placement_of(&placement.to_string()).unwrap_or_default();
    let (selected, others): (Vec<&Node>, Vec<&Node>) =
        kured.nodes.iter().partition(|node| decoded(node).is_some_and(|it| placement.selects(&it)));
    let unreached = selected.iter().filter(|node| barrier(pod, node).is_some()).chain(&others);
    values.left_out = unreached.map(|node| node.name_any()).collect();
    let mut expressions = of_affinity(kured, &others, values);
    expressions.extend(of_taints(pod, &selected, values));
    if !expressions.is_empty() {
        values.plan("nodes.selector.matchExpressions", expressions);
    }
    values.plan("nodes.whenCordoned", "Drain");

    if kured.nodes.is_empty() {
        values.differ("The nodes were not read. If a taint keeps kured from some, nothing reboots them, and the status names them until you leave them out of the plan's nodes.selector.");
    }
    let mut rebooted = selected.iter().filter(|node| barrier(pod, node).is_none());
    let members = members(kured);
    if kured.nodes.is_empty() || rebooted.any(|node| stops_api_server(node, &members)) {
        values.plan("pace.allowControlPlaneOutage", true);
        values.differ("allowControlPlaneOutage: with one API server, or fewer than three members of etcd, a reboot stops the API server, as under kured. With more, remove that line.");
    }
}

fn members(kured: &Kured) -> Vec<cluster::Node> {
    kured
        .nodes
        .iter()
        .filter_map(decoded)
        .filter(|node| node.has_api_role() || node.has_etcd_role())
        .collect()
}

/// The pods were not read. So unless some node has the role of etcd, each member is taken to run it, as with kubeadm.
fn stops_api_server(node: &Node, members: &[cluster::Node]) -> bool {
    let Some(member) = members.iter().find(|member| *member.name == node.name_any()) else { return false };
    let is_stacked = !members.iter().any(cluster::Node::has_etcd_role);
    Outage::without(member, &Vec::from_iter(members), |it| is_stacked || it.has_etcd_role()).is_some()
}

fn decoded(node: &Node) -> Option<cluster::Node> {
    cluster::Node::from_json(&json!(node).to_string()).ok()
}

fn without(hosts: &[&String]) -> Option<Value> {
    (!hosts.is_empty()).then(|| json!({"key": HOSTNAME, "operator": "NotIn", "values": hosts}))
}

/// Returns the affinity as a label selector. If there is none that says the same, it leaves out `others` one by one.
fn of_affinity(kured: &Kured, others: &[&Node], values: &mut Values) -> Vec<Value> {
    let affinity = kured.pod.affinity.as_ref().and_then(|it| it.node_affinity.as_ref());
    values.set("reboot.affinity.nodeAffinity", affinity);
    let Some(required) =
        affinity.and_then(|it| it.required_during_scheduling_ignored_during_execution.as_ref())
    else {
        return Vec::new();
    };
    if let [term] = &required.node_selector_terms[..]
        && let (Some(expressions), None) = (&term.match_expressions, &term.match_fields)
        && expressions.iter().all(|it| it.operator != "Gt" && it.operator != "Lt")
    {
        return expressions.iter().map(|it| json!(it)).collect();
    }
    values.differ("affinity: the component keeps it, but no label selector says the same. The plan's nodes.selector leaves out the other nodes by name, as far as they were read, so add those that join later.");
    let hosts: Vec<&String> = others.iter().filter_map(|node| node.labels().get(HOSTNAME)).collect();
    Vec::from_iter(without(&hosts))
}

/// Leaves out the nodes with a taint that kured does not tolerate: by the label of the same name, or else one by one.
fn of_taints(pod: &PodSpec, nodes: &[&Node], values: &mut Values) -> Vec<Value> {
    let reached = nodes.iter().filter(|node| barrier(pod, node).is_none());
    let labels_of_reached: BTreeSet<&String> = reached.flat_map(|node| node.labels().keys()).collect();
    let (mut names, mut labels, mut hosts) = (Vec::new(), BTreeSet::new(), Vec::new());
    for node in nodes {
        let Some(Taint { key, .. }) = barrier(pod, node) else { continue };
        names.push(node.name_any());
        if node.labels().contains_key(key) && !labels_of_reached.contains(key) {
            labels.insert(key);
        } else {
            hosts.extend(node.labels().get(HOSTNAME));
        }
    }
    if !names.is_empty() {
        values.differ(format!("tolerations: taints keep kured from {}, so the plan's selector leaves them out, and nothing reboots them.", list(&names)));
    }
    labels
        .into_iter()
        .map(|key| json!({"key": key, "operator": "DoesNotExist"}))
        .chain(without(&hosts))
        .collect()
}

/// Returns a lasting taint that keeps the pod from a node.
fn barrier<'n>(pod: &PodSpec, node: &'n Node) -> Option<&'n Taint> {
    let only_tolerations = json!({"metadata": {}, "spec": {"tolerations": pod.tolerations}});
    let taints = node.spec.as_ref()?.taints.as_ref()?;
    let placement = cluster::placement_of(&only_tolerations.to_string()).unwrap_or_default();
    taints.iter().find(|taint| {
        taint.effect != "PreferNoSchedule"
            && !taint.key.starts_with("node.kubernetes.io/")
            && !placement.tolerates(&taint.key, taint.value.as_deref().unwrap_or_default(), &taint.effect)
    })
}
