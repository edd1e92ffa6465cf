//! What can go wrong when new machines take the place of some nodes, and no simulation shows.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::words::list;
use drainplan_model::api::{ImpactKind, Message, NodeReason, Problem, Remedy};
use drainplan_model::cluster::{ClosedWebhook, Cluster, NODE_POOL, Node, Pod};
use jiff::{SignedDuration, Timestamp};

/// The priority of `system-node-critical`.
const NODE_CRITICAL: i32 = 2_000_001_000;
/// The storage drivers that keep the replicas of a volume on the disks of the nodes, and no drain until they have made new ones.
const REPLICATING_DRIVERS: [&str; 4] =
    ["io.openebs.csi-mayastor", "jiva.csi.openebs.io", "cstor.csi.openebs.io", "linstor.csi.linbit.com"];
/// Mayastor keeps replicas only on the nodes with this label.
const STORAGE_NODE: &str = "openebs.io/engine";
/// A node that is not Ready after this time has not come up.
const JOINS: SignedDuration = SignedDuration::from_mins(15);

/// Returns these risks as warnings.
pub fn risks(cluster: &Cluster, nodes: &[&Arc<Node>], now: Timestamp) -> Vec<Problem> {
    let all = [
        failed_machine(nodes, now),
        broken_daemon_sets(cluster, nodes),
        broken_karpenter(cluster, nodes),
        replicated_volumes(cluster, nodes),
    ];
    all.into_iter().flatten().collect()
}

fn risk(reason: &str, text: String, remedy: &str) -> Problem {
    Problem::warning(reason, Message::from(text).with(Remedy::other(remedy)))
}

/// Returns the newest machine, if it has never been Ready.
fn failed_machine(nodes: &[&Arc<Node>], now: Timestamp) -> Option<Problem> {
    let newest = nodes.iter().max_by_key(|node| node.created).filter(|node| !node.is_ready())?;
    let (created, unready) = newest.created.zip(newest.unready_since)?;
    let text = format!("New nodes may never be Ready, like the newest one, {}", newest.name);
    (now.duration_since(created) > JOINS && unready.duration_since(created) < JOINS).then(|| {
        risk(NodeReason::NodeNotReady.as_str(), text, "find out first what that node lacks")
            .on([&newest.name])
    })
}

/// Returns the DaemonSets without which no node works, and that would get no working pod on a new node.
fn broken_daemon_sets(cluster: &Cluster, nodes: &[&Arc<Node>]) -> Option<Problem> {
    let is_down = |webhook: &&ClosedWebhook| {
        let servers = webhook
            .servers
            .as_ref()
            .map(|servers| cluster.pods_matching(&webhook.service.namespace, servers));
        servers.is_some_and(|servers| servers.iter().all(|pod| !pod.ready))
    };
    let down: Vec<_> = cluster.intermediaries().admission.webhooks.iter().filter(is_down).collect();
    let broken = cluster.daemon_sets().filter_map(|set| {
        let pods = || cluster.pods_of(&set.uid).filter(|pod| !pod.terminating());
        if pods().next()?.priority() < NODE_CRITICAL || !nodes.iter().any(|node| set.wants(node, false)) {
            return None;
        }
        let newest = pods().max_by_key(|pod| pod.created)?;
        let has_run =
            |pod: &Arc<Pod>| pod.ready && pod.revision().is_some_and(|own| Some(own) == newest.revision());
        let fails = newest.has_failed_container() && !pods().any(has_run);
        let is_refused = down.iter().any(|webhook| webhook.guards_creation(cluster, newest));
        (fails || is_refused).then(|| format!("DaemonSet {}/{}", set.namespace, set.name))
    });
    let broken = Vec::from_iter(broken.collect::<BTreeSet<_>>());
    let text = format!(
        "{} may keep new nodes from working, because new pods of it fail or are refused by a webhook",
        list(&broken)
    );
    (!broken.is_empty())
        .then(|| risk(NodeReason::NodeNotReady.as_str(), text, "repair that first").about(broken))
}

fn broken_karpenter(cluster: &Cluster, nodes: &[&Arc<Node>]) -> Option<Problem> {
    let name = nodes.iter().find_map(|node| node.labels.get(NODE_POOL))?;
    let own = cluster.workloads().filter(|it| {
        it.template_labels.get("app.kubernetes.io/name").is_some_and(|name| **name == *"karpenter")
    });
    let runs = own.map(|workload| cluster.pods_of(&workload.uid).any(|pod| pod.ready)).max();
    let text = if runs == Some(false) {
        "Karpenter may replace no node, because none of its pods is Ready".to_owned()
    } else if cluster.intermediaries().node_pools.get(name)?.registers_no_nodes {
        format!(
            "The new machines of NodePool {name} may not join, because its condition NodeRegistrationHealthy is False"
        )
    } else {
        return None;
    };
    Some(risk("KarpenterUnhealthy", text, "repair that first"))
}

fn replicated_volumes(cluster: &Cluster, nodes: &[&Arc<Node>]) -> Option<Problem> {
    let volumes = cluster.volumes.persistent().filter(|volume| volume.claim.is_some() && !volume.released);
    let driver = volumes
        .filter_map(|volume| volume.driver.as_deref())
        .filter(|driver| REPLICATING_DRIVERS.contains(driver))
        .min()?;
    let stores = |node: &Arc<Node>| node.labels.get(STORAGE_NODE).is_some();
    let text =
        format!("Volumes may lose their data, because {driver} keeps its replicas on the disks of nodes");
    let remedy = "move these replicas to other nodes first, or replace the nodes one by one, and wait for the storage after each";
    (nodes.iter().any(|node| stores(node)) || !cluster.nodes().any(stores))
        .then(|| risk(ImpactKind::DataLeftBehind.as_str(), text, remedy))
}
