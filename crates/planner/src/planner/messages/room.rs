//! Sentences about pods that find no room.

use drainplan_explain::explain::Wait;
use drainplan_explain::scheduler::{Lack, Misfit, Scarce, Shortage};
use drainplan_model::api::{Message, MovedOwner, Outlook, Reason, Remedy, RemedyKind, compose};
use drainplan_model::cluster::{DEVICE_MARK, Pod, Unmodelled};

/// A preflight finds that a node would fail.
pub fn never_empty(why: &str) -> String {
    format!("would not become empty: {why}")
}

/// A preflight finds no node for a replacement that has to start first.
pub fn no_room_for_surge(pod: &Pod, awaits_surge: &Wait) -> Wait {
    Wait {
        reason: Reason::ReplacementPending,
        outlook: Outlook::MayClear,
        budgets: awaits_surge.budgets.clone(),
        message: compose!("The replacement of pod {}/{} would find no other node.", pod.namespace, pod.name),
        remedy: "add or uncordon a node that fits this pod".to_owned(),
        command: None,
        remedy_kind: RemedyKind::Other,
        offers_plan_edit: false,
    }
}

/// The cluster cannot spare one more node.
pub fn awaiting_capacity(node: &str, Shortage { pod, lack }: &Shortage) -> String {
    let (why, remedy) = cause(lack);
    format!(
        "waits for free capacity until a node in progress is back (pace.awaitCapacity). If {node} were drained now, pod {}/{} \
         might find no node: {why}. To drain more nodes at once, add a node that the pod can use, or {remedy}",
        pod.namespace, pod.name
    )
}

/// The pods of a node that takes none again would find no other.
pub fn no_room_for_good(Shortage { pod, lack }: &Shortage, is_deleted: bool) -> Message {
    let (why, remedy) = cause(lack);
    let fate = if is_deleted { "be deleted" } else { "stay cordoned" };
    let text = format!(
        "it would {fate} after its drain, and pod {}/{} might then find no node: {why}",
        pod.namespace, pod.name
    );
    Message::from(text).with(
        Remedy::other(format!(
            "add a node that the pod can use, or {remedy}; if pods may be left without a node, set spec.pace.awaitCapacity: false"
        ))
        .or_edit_plan(),
    )
}

/// An empty node waits for the node that an autoscaler was expected to add. `pod` is absent until it is created.
pub fn awaits_new_node(pod: Option<&Pod>) -> Message {
    let awaited = match pod {
        Some(pod) => format!("pod {}/{} has no node yet", pod.namespace, pod.name),
        None => "a replacement is not created yet".to_owned(),
    };
    let remedy =
        "check that the autoscaler runs, and that the node group is below its maximum size, or add a node";
    Message::from(format!("the drain has counted on a new node from the autoscaler, and {awaited}"))
        .with(Remedy::other(remedy))
}

/// Returns why a pod finds no node, and what helps beside a new one.
fn cause(lack: &Lack) -> (String, &'static str) {
    match lack {
        Lack::Resource(scarce) => (amounts(scarce), "lower the requests"),
        Lack::Node(misfit) => {
            let (why, remedy) = match misfit {
                Misfit::Cordon => ("all other nodes are cordoned", "uncordon one"),
                Misfit::Taint => (
                    "the other nodes are not Ready, or have taints that it does not tolerate",
                    "give it a toleration",
                ),
                Misfit::Selector => (
                    "its node selector or node affinity matches no other node that takes pods",
                    "label or uncordon one",
                ),
                Misfit::HostPort => ("its host port is in use on the other nodes", "drop the host port"),
                Misfit::Resources => ("the other nodes are full, or too small", "lower the requests"),
                Misfit::Volume => ("its volume is available on no other node", "move the volume"),
                Misfit::Spread => ("its topology spread constraint allows no other node", "raise maxSkew"),
                Misfit::Affinity => {
                    ("pod affinity or anti-affinity allows no other node", "make that rule a preference")
                }
            };
            (why.to_owned(), remedy)
        }
    }
}

fn amounts(Scarce { resource, size, free, arriving }: &Scarce) -> String {
    let pieces = if size + arriving <= *free { ", but perhaps not enough on any single node" } else { "" };
    let request = match resource.split_once(DEVICE_MARK) {
        Some((driver, _)) => format!("{} of the devices of {driver}", size / 1000),
        None => format!("{resource} {}", exact_amount(resource, *size)),
    };
    format!(
        "it requests {request}, other pods that move request {}, and the nodes that it can use have {} free{pieces}",
        amount(resource, *arriving),
        amount(resource, *free)
    )
}

/// Formats thousandths of a resource as a manifest would have them, such as `1250m` or `2500Mi`.
fn exact_amount(resource: &str, thousandths: i128) -> String {
    let decimal: &[_] = if is_bytes(resource) { &[("G", 1_000_000_000), ("M", 1_000_000)] } else { &[] };
    let mut units = binary_units(resource).chain(decimal.iter().copied()).chain([("", 1)]);
    let unit = units.find(|(_, size)| thousandths % (size * 1000) == 0);
    unit.map_or_else(
        || format!("{thousandths}m"),
        |(suffix, size)| format!("{}{suffix}", thousandths / 1000 / size),
    )
}

fn is_bytes(resource: &str) -> bool {
    matches!(resource, "memory" | "ephemeral-storage") || resource.starts_with("hugepages-")
}

/// Returns the suffixes for amounts of a resource, the largest first.
fn binary_units(resource: &str) -> impl Iterator<Item = (&'static str, i128)> {
    const UNITS: &[(&str, i128)] = &[("Ti", 1 << 40), ("Gi", 1 << 30), ("Mi", 1 << 20)];
    if is_bytes(resource) { UNITS } else { &[] }.iter().copied()
}

/// Formats thousandths of a resource as a quantity. It is rounded, so that the message seldom changes.
fn amount(resource: &str, thousandths: i128) -> String {
    let unit = binary_units(resource).find(|(_, bytes)| thousandths / 1000 >= *bytes);
    let (suffix, divisor) = unit.unwrap_or(("", 1));
    let exact = thousandths.max(0) / divisor;
    let step = 10_i128.pow(exact.checked_ilog10().unwrap_or(0).saturating_sub(1).min(3));
    match if exact < 1000 { exact } else { (exact + step / 2) / step * step } {
        rounded @ 1..1000 => format!("{rounded}m"),
        rounded if rounded % 1000 == 0 => format!("{}{suffix}", rounded / 1000),
        rounded => format!("{}.{}{suffix}", rounded / 1000, rounded % 1000 / 100),
    }
}

/// The plan takes more nodes than the cluster can spare.
pub fn capacity_exceeded(nodes: usize, pod: &Pod) -> String {
    format!(
        "with {nodes} nodes in progress, pods such as {}/{} find no free capacity until one of these nodes is back; set \
         pace.awaitCapacity: true to drain only as many nodes as the cluster can spare",
        pod.namespace, pod.name
    )
}

/// The model of the scheduler cannot place a pod.
pub fn unknown_room(pod: &Pod, what: Unmodelled) -> String {
    let (_, needs, _) = what.words();
    format!("pod {}/{} {needs}, so it is not known where it fits", pod.namespace, pod.name)
}

/// A node waits for such a pod of another node.
pub fn awaiting_binding(unknown: &str) -> String {
    format!("waits until a replacement pod is scheduled (pace.awaitCapacity): {unknown}")
}

/// A node waits for the test of the predictions.
pub fn awaiting_predicted(nodes: &[String]) -> String {
    format!(
        "waits until the pods of {} are scheduled (pace.awaitCapacity): they have resource claims or another scheduler, so the plan takes \
         more such nodes only as their pods find room",
        drainplan_model::api::words::list(nodes)
    )
}

/// A prediction was wrong.
pub fn mispredicted(pod: &Pod) -> String {
    format!(
        "pod {}/{} has found no node, although its requests seemed to fit; for the rest of this run, nodes whose pods have resource \
         claims or another scheduler go one at a time (pace.awaitCapacity)",
        pod.namespace, pod.name
    )
}

/// An owner has no pod that shows what the next one needs.
pub fn awaiting_creation(owner: &MovedOwner) -> String {
    format!(
        "waits until {} {}/{} has a pod again (pace.awaitCapacity): the plan does not know how much capacity the new pod needs",
        owner.kind, owner.namespace, owner.name
    )
}

/// The plan moves such a pod.
pub fn capacity_unknown(unknown: &str, awaits_capacity: bool) -> String {
    if awaits_capacity {
        format!("{unknown}; nodes with such pods go one at a time (pace.awaitCapacity)")
    } else {
        format!("{unknown}; set pace.awaitCapacity: true to take nodes with such pods one at a time")
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::quantity;

    use super::*;

    #[test]
    fn writes_a_request_as_its_manifest_has_it() {
        for (resource, written) in
            [("cpu", "1250m"), ("cpu", "2"), ("memory", "2500Mi"), ("memory", "4Gi"), ("memory", "500M")]
        {
            assert_eq!(exact_amount(resource, quantity(written).unwrap().into()), written);
        }
    }

    #[test]
    fn writes_amounts_as_rounded_quantities() {
        for (resource, exact, written) in [
            ("cpu", "0", "0"),
            ("cpu", "250m", "250m"),
            ("cpu", "1549m", "1.5"),
            ("cpu", "9960m", "10"),
            ("cpu", "134400m", "134"),
            ("memory", "512Mi", "512Mi"),
            ("memory", "1536Mi", "1.5Gi"),
            ("example.com/gpu", "2048", "2048"),
        ] {
            assert_eq!(amount(resource, quantity(exact).unwrap().into()), written);
        }
    }
}
