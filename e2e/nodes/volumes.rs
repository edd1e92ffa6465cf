//! Local and attachable volumes. The kubelets and the attach-detach controller are real; the driver and its attacher are mocks.

use std::time::Duration;

use anyhow::{Context as _, Result};
use futures::TryStreamExt as _;
use k8s_openapi::api::storage::v1::VolumeAttachment;
use kube::api::{Patch, PatchParams};
use kube::runtime::{WatchStreamExt as _, watcher};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use crate::cluster::{Cluster, NODES};

/// The name under which `testbed.d/disks.go` registers.
pub const DRIVER: &str = "disks.example.com";
/// How long a volume takes to detach.
const DETACHING: Duration = Duration::from_secs(5);

/// The kind of a database's volumes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Volumes {
    /// The first instance can run only on n1, the second on n2, and the third on n3.
    Local,
    /// A volume follows its pod to any node.
    Attachable,
}

impl Volumes {
    /// Creates a volume for each of the claims db-1, db-2 and db-3.
    pub async fn create(self, cluster: &Cluster) -> Result<()> {
        if self == Self::Attachable {
            start_driver(cluster).await?;
        }
        for (number, node) in (1..).zip(NODES) {
            let name = format!("db-{number}");
            let mut spec = match self {
                Self::Local => local_directory(cluster, node).await?,
                Self::Attachable => json!({"csi": {"driver": DRIVER, "volumeHandle": name}}),
            };
            spec["capacity"] = json!({"storage": "1Gi"});
            spec["accessModes"] = json!(["ReadWriteOnce"]);
            spec["claimRef"] = json!({"namespace": "default", "name": name});
            let volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": spec});
            cluster.apply(&volume).await?;
        }
        Ok(())
    }
}

/// Creates a directory on a node, and returns the spec of its volume.
async fn local_directory(cluster: &Cluster, node: &str) -> Result<Value> {
    let path = "/var/lib/database";
    cluster.sh(&format!("testbed exec {node} mkdir {path}")).await?;
    let on_node = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": [node]});
    let terms = json!([{"matchExpressions": [on_node]}]);
    Ok(json!({"local": {"path": path}, "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}}))
}

/// Starts the driver of the attachable volumes.
pub async fn start_driver(cluster: &Cluster) -> Result<()> {
    let driver = json!({
        "apiVersion": "storage.k8s.io/v1",
        "kind": "CSIDriver",
        "metadata": {"name": DRIVER},
        "spec": {"fsGroupPolicy": "File"},
    });
    cluster.apply(&driver).await?;
    for node in NODES {
        cluster.launch("disks", &format!("disks {node}")).await?;
    }
    tokio::spawn(run_attacher(Api::all(cluster.client.clone())));
    let registered = "kubectl wait csinodes --all --for='jsonpath={.spec.drivers[0].name}' --timeout=2m";
    cluster.sh(registered).await.map(drop)
}

/// Attaches and detaches volumes until the case ends.
async fn run_attacher(api: Api<VolumeAttachment>) {
    loop {
        let changes = watcher(api.clone(), watcher::Config::default()).applied_objects().err_into();
        if let Err(error) = changes.try_for_each_concurrent(None, |changed| reconcile(&api, changed)).await {
            eprintln!("the attacher starts again: {error:#}");
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    }
}

async fn reconcile(api: &Api<VolumeAttachment>, attachment: VolumeAttachment) -> Result<()> {
    let name = attachment.name_any();
    let params = PatchParams::default();
    if attachment.metadata.deletion_timestamp.is_some() {
        tokio::time::sleep(DETACHING).await;
        // The next attachment of this volume to this node has the same name.
        let release = json!({"metadata": {"uid": attachment.uid(), "finalizers": null}});
        api.patch(&name, &params, &Patch::Merge(release)).await.context("cannot detach")?;
    } else if attachment.finalizers().is_empty() {
        let hold = json!({"metadata": {"finalizers": ["example.com/attached"]}});
        api.patch(&name, &params, &Patch::Merge(hold)).await?;
    } else if !attachment.status.is_some_and(|status| status.attached) {
        api.patch_status(&name, &params, &Patch::Merge(json!({"status": {"attached": true}}))).await?;
    }
    Ok(())
}
