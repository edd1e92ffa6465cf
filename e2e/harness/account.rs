//! The controller's names in the shipped manifests.

pub const NAMESPACE: &str = "drainplan-system";
/// The name of its Deployment, service account and Lease.
pub const NAME: &str = "drainplan-controller";

/// Returns the user name of the controller.
pub fn user() -> String {
    format!("system:serviceaccount:{NAMESPACE}:{NAME}")
}
