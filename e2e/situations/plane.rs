//! A control plane with drainplan installed, for one test after the other.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use harness::{Audit, Controller, Installation, TIMEOUT, Testbed};
use k8s_openapi::api::core::v1::Pod;
use kube::api::{ApiResource, DeleteParams, DynamicObject, GroupVersionKind, ListParams, Patch, PatchParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::json;
use tokio::time::{Instant, sleep};

/// The component that updates budgets, replaces pods and deletes namespaces.
pub const MANAGER: &str = "kube-controller-manager";
/// Interval between two checks.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The kinds that a situation may create: group, version, kind, plural.
const KINDS: [(&str, &str, &str, &str); 12] = [
    ("", "v1", "Node", "nodes"),
    ("", "v1", "Namespace", "namespaces"),
    ("", "v1", "Pod", "pods"),
    ("", "v1", "PersistentVolume", "persistentvolumes"),
    ("policy", "v1", "PodDisruptionBudget", "poddisruptionbudgets"),
    ("storage.k8s.io", "v1", "StorageClass", "storageclasses"),
    ("storage.k8s.io", "v1", "VolumeAttachment", "volumeattachments"),
    ("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions"),
    ("admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicy", "validatingadmissionpolicies"),
    (
        "admissionregistration.k8s.io",
        "v1",
        "ValidatingWebhookConfiguration",
        "validatingwebhookconfigurations",
    ),
    ("admissionregistration.k8s.io", "v1", "MutatingWebhookConfiguration", "mutatingwebhookconfigurations"),
    ("drainplan.dev", "v1alpha1", "DrainPlan", "drainplans"),
];

/// A running control plane and controller.
pub struct Plane {
    installation: Arc<Installation>,
    /// A client with all permissions whose requests are not in the audit log.
    pub simulator: Client,
    /// The objects that existed before any situation.
    before: BTreeSet<String>,
}

impl Plane {
    /// Takes a control plane that has no objects of other tests.
    pub async fn on(installation: Arc<Installation>) -> anyhow::Result<Self> {
        let simulator = installation.testbed.simulator_client().await?;
        let before = census(&simulator).await?;
        Ok(Self { installation, simulator, before })
    }

    pub fn testbed(&self) -> &Testbed {
        &self.installation.testbed
    }

    pub fn controller(&self) -> &Controller {
        &self.installation.controller
    }

    pub fn audit(&self) -> Audit {
        self.installation.audit()
    }

    /// Waits until only the objects from before any situation exist, among those that `of` selects. Ends pods, which would
    /// otherwise stay.
    pub async fn gone(&self, what: &str, of: impl Fn(&str) -> bool) -> anyhow::Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let now = census(&self.simulator).await?;
            let left: Vec<&String> = now.difference(&self.before).filter(|name| of(name)).collect();
            if left.is_empty() {
                return Ok(());
            }
            ensure!(Instant::now() < deadline, "{what}: not gone after {} s: {left:?}", TIMEOUT.as_secs());
            if left.iter().any(|name| name.starts_with("Pod ")) {
                self.end_pods().await?;
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Deletes all pods, with their finalizers.
    async fn end_pods(&self) -> anyhow::Result<()> {
        let pods = Api::<Pod>::all(self.simulator.clone()).list(&ListParams::default()).await?;
        for pod in pods.items {
            let name = pod.name_any();
            let api = Api::<Pod>::namespaced(self.simulator.clone(), &pod.namespace().unwrap_or_default());
            if !pod.finalizers().is_empty() {
                let patch = Patch::Merge(json!({"metadata": {"finalizers": null}}));
                ignore_missing(api.patch(&name, &PatchParams::default(), &patch).await)?;
            }
            let params = DeleteParams { grace_period_seconds: Some(0), ..DeleteParams::default() };
            ignore_missing(api.delete(&name, &params).await)?;
        }
        Ok(())
    }
}

/// Returns all objects of these kinds, as "Kind namespace/name".
async fn census(client: &Client) -> anyhow::Result<BTreeSet<String>> {
    let mut all = BTreeSet::new();
    for (group, version, kind, plural) in KINDS {
        let resource =
            ApiResource::from_gvk_with_plural(&GroupVersionKind::gvk(group, version, kind), plural);
        let api: Api<DynamicObject> = Api::all_with(client.clone(), &resource);
        let list = api.list_metadata(&ListParams::default()).await;
        for object in list.with_context(|| format!("cannot list {plural}"))? {
            all.insert(format!("{kind} {}/{}", object.namespace().unwrap_or_default(), object.name_any()));
        }
    }
    Ok(all)
}

/// Treats an object that is already gone as deleted.
pub fn ignore_missing<T>(answer: Result<T, kube::Error>) -> anyhow::Result<()> {
    match answer {
        Err(kube::Error::Api(status)) if status.is_not_found() => Ok(()),
        answer => Ok(answer.map(drop)?),
    }
}
