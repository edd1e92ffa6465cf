//! Whether a controller still renews its Lease.

use drainplan_model::api::{Command, Message, Remedy, compose};
use drainplan_model::cluster::leases::{last_renewed, renewed_at};
use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::coordination::v1::Lease;
use kube::ResourceExt as _;

/// The default of `--lease-name`.
pub const LEASE: &str = "drainplan-controller";
/// How much later than promised a renewal may be. It covers clocks that differ and a change of the leader.
const TOLERANCE: SignedDuration = SignedDuration::from_secs(30);

/// Returns why no controller seems to be running; `None` if one is.
pub fn why_not_running(leases: &[Lease], now: Timestamp) -> Option<Message> {
    let Some(lease) = last_renewed(leases) else { return Some(not_installed()) };
    let Some(renewed) = renewed_at(lease) else { return Some(not_installed()) };
    if now.duration_since(renewed) <= duration(lease) + TOLERANCE {
        return None;
    }
    Some(expired(lease, renewed))
}

fn duration(lease: &Lease) -> SignedDuration {
    let Some(spec) = &lease.spec else { return SignedDuration::ZERO };
    SignedDuration::from_secs(i64::from(spec.lease_duration_seconds.unwrap_or_default()))
}

fn not_installed() -> Message {
    compose!("No controller seems to be running: there is no Lease {LEASE}. Install drainplan-controller.")
}

fn expired(lease: &Lease, renewed: Timestamp) -> Message {
    let namespace = lease.namespace().unwrap_or_default();
    let remedy = Remedy::run("check its pods", Command::kubectl(["get", "pods", "-n", &namespace]));
    compose!("No controller seems to be running: Lease {namespace}/{LEASE} was last renewed at {}", renewed)
        .with(remedy)
}
