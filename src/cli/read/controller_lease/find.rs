//! Finds the Leases of controllers, whose namespace and name the command does not know.

use drainplan_model::api::names;
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
use kube::api::ListParams;
use kube::{Api, Client};

use super::renewal::{LEASE, why_not_running};

/// The usual namespace of the controller.
pub const NAMESPACE: &str = "drainplan-system";

/// Returns the Leases of controllers; `None` if they may not be listed.
pub async fn read(client: Client) -> Option<Vec<Lease>> {
    let api: Api<Lease> = Api::all(client);
    // The name comes first, because the roles for users allow no other list.
    let by_name = ListParams::default().fields(&format!("metadata.name={LEASE}"));
    let mut leases = api.list(&by_name).await.ok()?.items;
    if why_not_running(&leases, Timestamp::now()).is_some() {
        // The controller may run with another `--lease-name`.
        let by_label = ListParams::default().labels(names::CONTROLLER_LEASE);
        if let Ok(labelled) = api.list(&by_label).await {
            leases.extend(labelled.items);
        } else if leases.is_empty() {
            return None;
        }
    }
    Some(trusted(leases))
}

/// Keeps only the Leases in the usual namespace, if it has any. A tenant may write such a Lease in its own namespace.
pub fn trusted(mut leases: Vec<Lease>) -> Vec<Lease> {
    if leases.iter().any(is_in_usual_namespace) {
        leases.retain(is_in_usual_namespace);
    }
    leases
}

fn is_in_usual_namespace(lease: &Lease) -> bool {
    lease.metadata.namespace.as_deref() == Some(NAMESPACE)
}
