//! The pods and PDBs of an imitated Longhorn. Each node has an instance manager, which returns only after the uncordon, and a
//! manager of backing images, which returns at once.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::cluster::{
    Amount, BudgetKey, Cluster, Node, OwnerRef, Pod, PodKey, RestartPolicy, Text,
};

use super::longhorn_volumes::{Longhorn, StorageNode};
use super::pending::FaultEvent;
use crate::simulate::components::PodState;
use crate::simulate::disruption::put_budget;
use crate::simulate::setup::{BudgetSetup, Template, labels};
use crate::simulate::state::{Event, WorldState};
use crate::simulate::store::whole_second;

const NAMESPACE: &str = "longhorn-system";
const INTERVAL: Duration = Duration::from_secs(3);

pub(super) fn start(world: &mut WorldState, longhorn: Box<Longhorn>) {
    world.store.put_namespace(NAMESPACE);
    reconcile(world, longhorn);
}

pub(super) fn reconcile(world: &mut WorldState, mut longhorn: Box<Longhorn>) {
    let cluster = world.store.cluster();
    let nodes: BTreeMap<String, StorageNode> =
        cluster.nodes().map(|node| (node.name.to_string(), observe(cluster, node))).collect();
    longhorn.advance(&nodes, world.now);
    for (name, node) in &nodes {
        let key = budget_of(name);
        if !longhorn.protects(&nodes, name) {
            world.store.delete_budget(&key);
        } else if !node.has_budget {
            let any = BudgetSetup::max_unavailable(NAMESPACE, &key.name, 0);
            put_budget(
                world,
                &BudgetSetup { min_available: Some(Amount::Int(1)), max_unavailable: None, ..any },
            );
        }
        if !node.is_cordoned {
            keep_pod(world, "InstanceManager", key.name, name);
        }
        keep_pod(world, "BackingImageManager", format!("backing-image-manager-{name}").into(), name);
    }
    world.after(INTERVAL, Event::Fault(FaultEvent::Longhorn(longhorn)));
}

/// The PDB has the name of its pod.
fn budget_of(node: &str) -> BudgetKey {
    BudgetKey { namespace: NAMESPACE.into(), name: format!("instance-manager-{node}").into() }
}

fn observe(cluster: &Cluster, node: &Node) -> StorageNode {
    let key = budget_of(&node.name);
    let pods = || cluster.pods_on(&node.name).filter(|pod| !pod.finished());
    StorageNode {
        is_cordoned: node.unschedulable,
        runs: pods().any(|pod| pod.name == key.name && pod.ready && !pod.terminating()),
        has_budget: cluster.budget(&key).is_some(),
        claims: pods().flat_map(|pod| &pod.claims).map(ToString::to_string).collect(),
    }
}

/// Creates a pod that is bound to its node, unless it exists.
fn keep_pod(world: &mut WorldState, kind: &str, name: Text, node: &str) {
    if world.store.cluster().pod(&PodKey { namespace: NAMESPACE.into(), name: name.clone() }).is_some() {
        return;
    }
    let template = Template::new(&name);
    let owner = OwnerRef {
        api_version: "longhorn.io/v1beta2".into(),
        kind: kind.into(),
        name: name.clone(),
        uid: name.clone(),
    };

    let pod = Pod {
        namespace: NAMESPACE.into(),
        uid: world.store.new_uid(&name),
        name,
        created: Some(whole_second(world.now)),
        labels: labels(&template.labels),
        node: Some(node.into()),
        owner: Some(Arc::new(owner)),
        restart_policy: RestartPolicy::Never,
        ..Pod::default()
    };
    world.pods.insert(pod.uid.clone(), PodState::new(Arc::new(template), None));
    world.store.put_pod(pod);
}
