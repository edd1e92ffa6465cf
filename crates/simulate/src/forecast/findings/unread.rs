//! What was not read, and could change a verdict. While there is any of it, nothing "succeeds".

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::words::list;
use drainplan_model::api::{Message, Problem, Remedy};
use drainplan_model::cluster::{Amount, ClosedWebhook, Cluster, NODE_POOL, Node, OwnerRef, Pdb, Pod, Scale};

/// The reason of each of these problems.
const NOT_READ: &str = "NotRead";
const GET_RIGHTS: &str =
    "ask for the ClusterRole drainplan-forecast of manifests/plugin/, which has the rights for a full answer";
const GET_DUMP: &str = "read the cluster itself, or a file from kubectl drainplan dump, which is complete";
/// Files without these kinds are taken to come from a cluster without them.
const OPTIONAL_KINDS: [&str; 6] = [
    "daemonsets",
    "horizontalpodautoscalers",
    "resourcequotas",
    "persistentvolumeclaims",
    "mutatingwebhookconfigurations",
    "validatingwebhookconfigurations",
];

/// Returns the kinds of which files have no object, and that would matter if the cluster had some.
pub fn absent_kinds(cluster: &Cluster) -> Vec<&'static str> {
    let absent = cluster.unread.absent_from_files.iter().flatten().copied();
    let has_karpenter = || cluster.nodes().any(|node| node.is_of_karpenter());
    absent
        .filter(|kind| OPTIONAL_KINDS.contains(kind) || (*kind == "nodeclaims" && has_karpenter()))
        .collect()
}

/// Says what is assumed about those kinds.
#[must_use]
pub fn describe_absent(kinds: &[&str]) -> Option<String> {
    (!kinds.is_empty())
        .then(|| format!("The cluster has none of the kinds that the files lack: {}.", kinds.join(", ")))
}

/// Returns all that is missing for a verdict about the drain of these nodes.
pub fn problems(cluster: &Cluster, nodes: &[&Arc<Node>], by_karpenter: bool) -> Vec<Problem> {
    let on_nodes = nodes.iter().flat_map(|node| cluster.pods_on(&node.name));
    let pods: Vec<&Arc<Pod>> = on_nodes.filter(|pod| !pod.stays() && !pod.finished()).collect();
    let guarded: Vec<&Arc<Pod>> =
        pods.iter().copied().filter(|pod| cluster.budgets_of(pod).next().is_some()).collect();
    let mut problems = Vec::from_iter(invalid_objects(cluster));
    problems.extend(unlisted_kinds(cluster, &pods, &guarded, by_karpenter));
    problems.extend(unread_scales(cluster, &guarded));
    if cluster.unread.absent_from_files.is_some() {
        problems.extend(missing_in_files(cluster, &pods, &guarded));
    }
    if by_karpenter && !cluster.unread.lacks("nodepools") {
        let pools = nodes.iter().filter_map(|node| node.labels.get(NODE_POOL));
        let missing = pools.filter(|pool| !cluster.intermediaries().node_pools.contains_key(*pool));
        problems.extend(of_missing(
            "The budgets and limits of these NodePools",
            missing.map(ToString::to_string),
        ));
    }
    problems
}

fn problem(text: String, remedy: &str) -> Problem {
    Problem::warning(NOT_READ, Message::from(text).with(Remedy::other(remedy)))
}

fn invalid_objects(cluster: &Cluster) -> Option<Problem> {
    // The notes about files name their invalid objects too.
    let mut all = cluster.unread.objects.clone();
    if cluster.unread.absent_from_files.is_none() {
        all.extend(
            cluster
                .bad_objects()
                .map(|bad| format!("{} {}/{}: {}", bad.kind.name(), bad.namespace, bad.name, bad.why)),
        );
    }
    let others = if all.len() > 1 { format!(" (and {} more)", all.len() - 1) } else { String::new() };
    let text = format!("Not all was read: {}{others}", all.first()?);
    Some(
        problem(text, "correct what the message names, or get the right to read it")
            .about(["objects".to_owned()]),
    )
}

fn unlisted_kinds(
    cluster: &Cluster,
    pods: &[&Arc<Pod>],
    guarded: &[&Arc<Pod>],
    by_karpenter: bool,
) -> Option<Problem> {
    let has_claims = |pods: &[&Arc<Pod>]| pods.iter().any(|pod| pod.lasting_claims().next().is_some());
    let matters = |kind: &&String| match kind.as_str() {
        "persistentvolumes" => has_claims(pods),
        "persistentvolumeclaims" => has_claims(guarded),
        "horizontalpodautoscalers" | "resourcequotas" => !guarded.is_empty(),
        "mutatingwebhookconfigurations" | "validatingwebhookconfigurations" => !pods.is_empty(),
        "services" => !cluster.intermediaries().admission.webhooks.is_empty(),
        "nodeclaims" | "nodepools" => by_karpenter,
        _ => false,
    };
    let kinds: Vec<String> = cluster.unread.kinds.iter().filter(matters).cloned().collect();
    let text = format!("These kinds could change the result, and could not be listed: {}", kinds.join(", "));
    (!kinds.is_empty()).then(|| problem(text, GET_RIGHTS).about(kinds))
}

/// A budget with a percentage or with `maxUnavailable` counts from the replicas of a custom resource.
fn unread_scales(cluster: &Cluster, guarded: &[&Arc<Pod>]) -> Option<Problem> {
    let needs_scale = |budget: &Arc<Pdb>| !matches!(budget.min_available, Some(Amount::Int(_)));
    let owners = guarded.iter().filter(|pod| cluster.budgets_of(pod).any(needs_scale)).filter_map(|pod| {
        let owner = pod.owner.as_ref().filter(|owner| owner.is_custom())?;
        matches!(cluster.scale(&owner.uid), None | Some(Scale::Unreadable(_))).then(|| name_of(pod, owner))
    });
    let owners = Vec::from_iter(owners.collect::<BTreeSet<_>>());
    let text = format!("A PDB counts from the replicas of {}, which were not read", list(&owners));
    let remedy = if cluster.unread.absent_from_files.is_some() { GET_DUMP } else { GET_RIGHTS };
    (!owners.is_empty()).then(|| problem(text, remedy).about(owners))
}

fn name_of(pod: &Pod, owner: &OwnerRef) -> String {
    format!("{} {}/{}", owner.kind, pod.namespace, owner.name)
}

fn missing_in_files(cluster: &Cluster, pods: &[&Arc<Pod>], guarded: &[&Arc<Pod>]) -> Vec<Problem> {
    let claims = pods
        .iter()
        .flat_map(|pod| pod.lasting_claims())
        .filter(|claim| cluster.volumes.of_claim(claim).is_none());
    let owners = guarded.iter().flat_map(|pod| {
        let is_missing = |owner: &&Arc<OwnerRef>| {
            !owner.is_custom() && cluster.workload(&owner.uid).is_none() && cluster.job(&owner.uid).is_none()
        };
        pod.owner.iter().chain(cluster.workload_of(pod)).filter(is_missing).map(|owner| name_of(pod, owner))
    });
    let webhooks =
        cluster.intermediaries().admission.webhooks.iter().filter(|webhook| webhook.servers.is_none());
    let orphaned = cluster.budgets().filter(|budget| {
        budget.status.current_healthy > 0 && cluster.pods_selected_by(budget).next().is_none()
    });
    let needs_namespaces =
        cluster.intermediaries().admission.webhooks.iter().any(ClosedWebhook::needs_namespaces);
    let namespaces = pods
        .iter()
        .map(|pod| &pod.namespace)
        .filter(|name| needs_namespaces && cluster.namespace(name).is_none());
    let of_all = |is_missing: bool, what: &str| {
        is_missing.then(|| problem(format!("The files {what}"), GET_DUMP).about([what.to_owned()]))
    };
    [
        of_all(cluster.budgets().next().is_none(), "have no PDB at all"),
        of_all(cluster.pods().next().is_none(), "have no pod at all"),
        of_all(!cluster.knows_all_nodes(), "lack nodes on which their pods run"),
        of_missing(
            "The PersistentVolumes of these claims",
            claims.map(|claim| format!("{}/{}", claim.namespace, claim.name)),
        ),
        of_missing(
            "The healthy pods of these PDBs",
            orphaned.map(|budget| format!("{}/{}", budget.namespace, budget.name)),
        ),
        of_missing("The replicas of these owners", owners),
        of_missing("The labels of these Namespaces", namespaces.map(ToString::to_string)),
        of_missing("The Services of these webhooks", webhooks.map(|webhook| webhook.name.to_string())),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn of_missing(what: &str, names: impl Iterator<Item = String>) -> Option<Problem> {
    let names = Vec::from_iter(names.collect::<BTreeSet<_>>());
    (!names.is_empty())
        .then(|| problem(format!("{what} were not read: {}", list(&names)), GET_DUMP).about(names))
}
