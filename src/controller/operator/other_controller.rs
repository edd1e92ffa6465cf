//! Refuses to start beside a controller with another Lease, because both would drain nodes.

use drainplan_explain::memory::Permission;
use drainplan_model::api::names;
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
use kube::api::ListParams;
use kube::{Api, Client, ResourceExt as _};

use crate::controller::transport::call::{REQUEST_TIMEOUT, with_timeout};
use crate::controller::transport::permissions::check_access;

/// Fails if another Lease has a leader that runs plans. This is for a person's kubeconfig. The installed controller may not list Leases,
/// so no tenant can stop it with one.
pub async fn refuse(client: &Client, namespace: &str, name: &str) -> anyhow::Result<()> {
    for lease in with_timeout(REQUEST_TIMEOUT, leases(client)).await.unwrap_or_default() {
        let its_namespace = lease.namespace().unwrap_or_default();
        let its_name = lease.name_any();
        anyhow::ensure!(
            (its_namespace == namespace && its_name == name) || !runs_plans(&lease),
            "another controller runs plans with the Lease {its_namespace}/{its_name}; stop that controller, or become its standby with \
             --lease-namespace {its_namespace} --lease-name {its_name}"
        );
    }
    Ok(())
}

async fn leases(client: &Client) -> Result<Vec<Lease>, kube::Error> {
    if check_access(client, ("coordination.k8s.io", "leases", None, "list"), None).await?
        != Permission::Granted
    {
        return Ok(Vec::new());
    }
    Ok(Api::all(client.clone()).list(&ListParams::default().labels(names::CONTROLLER_LEASE)).await?.items)
}

fn runs_plans(lease: &Lease) -> bool {
    let Some(spec) = &lease.spec else { return false };
    let lasts = i64::from(spec.lease_duration_seconds.unwrap_or_default());
    spec.holder_identity.as_ref().is_some_and(|holder| !holder.is_empty())
        && spec.renew_time.as_ref().is_some_and(|at| Timestamp::now().duration_since(at.0).as_secs() <= lasts)
        && lease.annotations().get(names::READ_ONLY).is_none_or(|value| value != "true")
}
