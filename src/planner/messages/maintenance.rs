//! Sentences about nodes in maintenance.

use jiff::Timestamp;

use super::words::{count, instant, list};
use crate::api::{PlanDuration, names};

/// The node is empty and the plan waits for its maintenance.
pub fn in_maintenance(awaited: &str, deadline: Option<Timestamp>) -> String {
    match deadline {
        Some(deadline) => format!("in maintenance until {}: {awaited}", instant(deadline)),
        None => format!("in maintenance: {awaited}"),
    }
}

/// Pods have arrived on a node in maintenance.
pub fn pods_arrived(pods: &[String], is_announced: bool, awaited: &str) -> String {
    let then = if is_announced {
        format!("The maintenance may interrupt them; {awaited}")
    } else {
        format!("The node gets the label {} only without them", names::STATE)
    };
    format!(
        "the node is no longer empty: the cordon did not keep away {} ({}). {then}",
        count(pods.len(), "pod"),
        list(pods)
    )
}

/// Maintenance was not over at its deadline.
pub fn maintenance_timed_out(timeout: &PlanDuration, node: &str, is_ready: bool, awaited: &str) -> String {
    let stays = if is_ready {
        String::new()
    } else {
        format!(". The node stays cordoned until somebody runs `kubectl uncordon {node}`")
    };
    format!("maintenance took longer than {timeout} (timeouts.maintenance): {awaited}{stays}")
}

/// The node has not rebooted yet.
pub fn not_rebooted(boot_id: &str) -> String {
    if boot_id.is_empty() {
        return "waits for a reboot; the kubelet reports no boot ID".to_owned();
    }
    format!("waits for a reboot; the boot ID is still {boot_id}")
}

/// The kubelet has not been upgraded yet.
pub fn not_upgraded(version: &str) -> String {
    format!("waits for an upgrade; the kubelet is still {version}")
}

/// The kubelet was upgraded.
pub fn upgraded(before: &str, now: &str) -> String {
    format!("kubelet upgraded from {before} to {now}")
}

/// Maintenance is over, but the node is not Ready.
pub fn not_ready(so_far: &str, ready: &str) -> String {
    format!(
        "{so_far}, but the node is not Ready (condition Ready is {ready}); it is uncordoned when it is Ready"
    )
}

/// Nobody has released the node for this plan.
pub fn not_released(node: &str, plan: &str, released_for: Option<&str>) -> String {
    let (other, overwrite) = match released_for {
        Some(other) => (format!(" (it is released for plan {other})"), " --overwrite"),
        None => (String::new(), ""),
    };
    format!("waits for a release{other}: kubectl annotate{overwrite} node {node} {}={plan}", names::RELEASE)
}

/// The node stays cordoned after maintenance.
pub fn left_cordoned(node: &str, plan: &str, ready: &str) -> String {
    format!(
        "node {node} stays cordoned after maintenance by plan {plan}, because it is not Ready (condition Ready is {ready}). \
         When it is healthy: kubectl uncordon {node}"
    )
}
