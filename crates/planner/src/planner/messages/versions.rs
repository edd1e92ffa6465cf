//! Sentences about the versions of kubelets.

use drainplan_model::api::KubeletVersion;
use drainplan_model::api::words::{list, plural};

/// A node needs no upgrade.
pub fn up_to_date(version: &str) -> String {
    format!("the kubelet is {version} already")
}

/// Nodes are ahead of the plan.
pub fn newer_version(nodes: &[String], target: KubeletVersion<'_>) -> String {
    let is = plural(nodes.len(), "is", "are");
    format!("{} {is} newer than afterDrain.kubeletVersion {target}, and {is} not downgraded", list(nodes))
}

/// All nodes are ahead of the target.
pub fn version_too_old(target: KubeletVersion<'_>, example: &str) -> String {
    format!(
        "afterDrain.kubeletVersion {target} is older than the version of all selected nodes, such as {example}. No node is downgraded, \
         so the plan does nothing: correct the version"
    )
}

/// An upgrade without a target has nodes with different versions.
pub fn versions_differ(versions: &[&str]) -> String {
    format!(
        "the nodes have different versions ({}), so the plan may wait for an upgrade of a node that is already upgraded: set \
         afterDrain.kubeletVersion",
        list(versions)
    )
}

/// Workers wait for the upgrade of another plan. `obstacle` says why that plan does not go on.
pub fn awaiting_other_upgrade(plan: &str, member: &str, obstacle: Option<&str>) -> String {
    let but = obstacle.map_or_default(|state| format!(", but that plan is {state}"));
    format!(
        "plan {plan} upgrades control-plane node {member} first{but}: no kubelet may be newer than an API server"
    )
}

/// Workers would get a higher minor version than the control plane.
pub fn target_too_new(target: KubeletVersion<'_>, member: &str, version: &str) -> String {
    format!(
        "control-plane node {member} is {version}, and no kubelet may have a newer minor version than an API server: upgrade the \
         control plane before the workers get {target}"
    )
}

/// The same for a control plane without Nodes.
pub fn newer_than_server(target: KubeletVersion<'_>, version: &str) -> String {
    format!(
        "the API server is {version}, and no kubelet may have a newer minor version: upgrade the control plane before the nodes get {target}"
    )
}

/// Workers wait for a control-plane node whose Job has not succeeded.
pub fn member_not_upgraded(target: KubeletVersion<'_>, member: &str, version: &str, plan: &str) -> String {
    format!(
        "control-plane node {member} is still {version}, and the work of plan {plan} on it has not succeeded: upgrade that node before \
         the workers get {target}"
    )
}

/// The upgrade of a control-plane node would leave out a minor version.
pub fn skips_minor(target: KubeletVersion<'_>, version: &str, skipped: &str) -> String {
    format!(
        "a control-plane node cannot go from {version} to {target}, because that skips a minor version: upgrade to {skipped} first \
         (afterDrain.kubeletVersion)"
    )
}
