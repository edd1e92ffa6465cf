//! A control plane on which one pod after the other meets the real scheduler.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result};
use drainplan_model::cluster::{Cluster, Files};
use harness::{Check, Recorder, Testbed, node_of, nodes};
use k8s_openapi::api::core::v1::{Node, PersistentVolumeClaim, Pod};
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Map, Value, json};

use super::draw::{CLASSES, NAMESPACES, ZONES};

const NODES: usize = 7;
/// A node for no random pod. A pod that is bound to it shows that the scheduler has seen all earlier changes of nodes.
const CLOCK: &str = "clock";
const TIMEOUT: Duration = Duration::from_mins(1);

/// What the real scheduler has done with a pod.
#[derive(Debug)]
pub enum Outcome {
    Bound(String),
    /// It has deleted these pods first.
    Preempted(Vec<Arc<Pod>>),
    /// Its message.
    Refused(String),
}

pub struct Stage {
    pub nodes: Vec<String>,
    client: Client,
    version: String,
    pods: Recorder<Pod>,
    /// The namespaces and volumes, and the nodes, as JSON.
    fixed: String,
    listed_nodes: String,
    ticks: u32,
    _testbed: Testbed,
}

/// Returns the objects that all rounds share.
fn fixed_objects() -> Vec<Value> {
    let class = |(name, value, policy)| json!({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}, "value": value, "preemptionPolicy": policy});
    let mut objects = CLASSES.map(class).to_vec();
    for (namespace, team) in NAMESPACES {
        objects.push(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace, "labels": {"team": team}}}));
        for zone in ZONES {
            let (name, size) = (format!("{namespace}-{zone}"), json!({"storage": "1Gi"}));
            let term = json!({"matchExpressions": [{"key": "zone", "operator": "In", "values": [zone]}]});
            objects.push(
                json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": {
                "accessModes": ["ReadWriteMany"], "capacity": size, "hostPath": {"path": "/data"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}}),
            );
            objects.push(json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": namespace, "name": zone},
                "spec": {"accessModes": ["ReadWriteMany"], "storageClassName": "", "volumeName": name, "resources": {"requests": size}}}));
        }
    }
    objects
}

impl Stage {
    pub async fn up() -> Result<Self> {
        let testbed = Testbed::up(&format!("scheduler-{}", std::process::id()), false).await?;
        let client = testbed.simulator_client().await?;
        let file = testbed.dir().join("objects.json");
        std::fs::write(
            &file,
            json!({"apiVersion": "v1", "kind": "List", "items": fixed_objects()}).to_string(),
        )?;
        testbed.kubectl(&["create", "-f", &file.to_string_lossy()]).await?;
        let names: Vec<String> = (0..NODES).map(|number| format!("node-{number}")).collect();
        nodes::create(client.clone(), &[&names[..], &[CLOCK.to_owned()]].concat(), &Map::new(), 110).await?;
        let claims = Recorder::start(Api::<PersistentVolumeClaim>::all(client.clone()), None).await?;
        let is_bound = |claim: &Arc<PersistentVolumeClaim>| {
            claim.status.as_ref().is_some_and(|of| of.phase.as_deref() == Some("Bound"))
        };
        claims
            .until("all claims are bound", TIMEOUT, |record| {
                if record.now.values().all(is_bound) {
                    Check::Found(())
                } else {
                    Check::NotYet("some are not".to_owned())
                }
            })
            .await?;
        for (namespace, _) in NAMESPACES {
            testbed.kubectl(&["wait", "--for=create", "serviceaccount/default", "-n", namespace]).await?;
        }
        let fixed = testbed.kubectl(&["get", "namespaces,persistentvolumes", "-o", "json"]).await?;
        let pods = Recorder::start(Api::all(client.clone()), None).await?;
        Ok(Self {
            version: client.apiserver_version().await?.git_version,
            nodes: names,
            client,
            pods,
            fixed,
            listed_nodes: String::new(),
            ticks: 0,
            _testbed: testbed,
        })
    }

    /// Changes a node. The scheduler knows that after [`Self::synchronize`].
    pub async fn change_node(&self, name: &str, patch: Value, allocatable: Option<Value>) -> Result<()> {
        let (nodes, params) = (Api::<Node>::all(self.client.clone()), PatchParams::default());
        nodes.patch(name, &params, &Patch::Merge(patch)).await?;
        if let Some(amounts) = allocatable {
            let status = json!({"status": {"capacity": amounts, "allocatable": amounts}});
            nodes.patch_status(name, &params, &Patch::Merge(status)).await?;
        }
        Ok(())
    }

    /// Waits until the scheduler has seen all changes of nodes.
    pub async fn synchronize(&mut self) -> Result<()> {
        self.ticks += 1;
        let tick = json!({CLOCK: self.ticks.to_string()});
        let patch = json!({"metadata": {"labels": tick}, "spec": {"taints": [{"key": CLOCK, "effect": "NoSchedule"}]}});
        self.change_node(CLOCK, patch, None).await?;
        let pod = json!({"metadata": {"namespace": NAMESPACES[0].0, "name": format!("{CLOCK}-{}", self.ticks)}, "spec": {
            "nodeSelector": tick, "tolerations": [{"key": CLOCK, "operator": "Exists"}], "containers": [{"name": "main", "image": "any"}]}});
        let pod = self.create(pod).await?;
        self.until(&pod, "is bound", |pod| pod.filter(|pod| !node_of(pod).is_empty()).map(drop)).await?;
        self.delete(&pod).await?;
        let mut nodes = Api::<Node>::all(self.client.clone()).list(&ListParams::default()).await?;
        "NodeList".clone_into(&mut nodes.types.kind);
        self.listed_nodes = serde_json::to_string(&nodes)?;
        Ok(())
    }

    /// Returns all pods.
    pub fn pods(&self) -> Vec<Arc<Pod>> {
        self.pods.with(|record| record.now.values().cloned().collect())
    }

    pub async fn create(&self, pod: Value) -> Result<Pod> {
        let pod: Pod = serde_json::from_value(pod)?;
        Ok(self.api(&pod).create(&PostParams::default(), &pod).await?)
    }

    /// Deletes a pod, and waits until the record shows that.
    pub async fn delete(&self, pod: &Pod) -> Result<()> {
        self.api(pod).delete(&pod.name_any(), &DeleteParams::default().grace_period(0)).await?;
        self.until(pod, "is gone", |pod| pod.is_none().then_some(())).await
    }

    /// Waits until the scheduler has bound a pod, or has given it up. `before` has the pods from before its creation.
    pub async fn outcome(&self, pod: &Pod, before: &[Arc<Pod>]) -> Result<Outcome> {
        let decided = |pod: Option<&Pod>| {
            let (pod, status) = pod.and_then(|pod| Some((pod, pod.status.as_ref()?)))?;
            if !node_of(pod).is_empty() {
                return Some(Outcome::Bound(node_of(pod).to_owned()));
            }
            if status.nominated_node_name.is_some() {
                return None;
            }
            let refusal =
                status.conditions.iter().flatten().find(|of| of.reason.as_deref() == Some("Unschedulable"));
            refusal?.message.clone().map(Outcome::Refused)
        };
        let outcome = self.until(pod, "is bound or refused", decided).await?;
        let now = self.pods();
        let victims: Vec<_> =
            before.iter().filter(|old| now.iter().all(|pod| pod.uid() != old.uid())).cloned().collect();
        Ok(if victims.is_empty() { outcome } else { Outcome::Preempted(victims) })
    }

    /// Returns the cluster with these pods, as drainplan reads it.
    pub fn cluster<'p>(&self, pods: impl Iterator<Item = &'p Pod>) -> Result<Cluster> {
        let mut files = Files::default();
        files.add_text("fixed.json", &self.fixed)?;
        files.add_text("nodes.json", &self.listed_nodes)?;
        for pod in pods {
            files.add_text("pod.json", &serde_json::to_string(pod)?)?;
        }
        let (mut cluster, notes) = files.finish();
        cluster.server_version = Some(self.version.as_str().into());
        notes.skipped.is_empty().then_some(cluster).with_context(|| notes.skipped.join("\n"))
    }

    fn api(&self, pod: &Pod) -> Api<Pod> {
        Api::namespaced(self.client.clone(), &pod.namespace().unwrap_or_default())
    }

    async fn until<T>(&self, pod: &Pod, what: &str, look: impl Fn(Option<&Pod>) -> Option<T>) -> Result<T> {
        self.pods
            .until(&format!("pod {} {what}", pod.name_any()), TIMEOUT, |record| {
                let now = record
                    .now
                    .values()
                    .find(|other| other.metadata.uid == pod.metadata.uid)
                    .map(AsRef::as_ref);
                look(now)
                    .map_or_else(|| Check::NotYet(format!("{:?}", now.map(|pod| &pod.status))), Check::Found)
            })
            .await
    }
}
