//! An imitated Longhorn on a control plane. `drainplan_simulate::simulate::Longhorn` has its rules, and this file keeps its pods and PDBs.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::time::Duration;

use anyhow::Result;
use drainplan_simulate::simulate::{Longhorn, StorageNode};
use harness::{CaseEnv, Custom, Template, cordoned, is_ready, node_of, terminating};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::api::{DeleteParams, ListParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use crate::cases::operators::kind;

const INSTANCES: Custom = kind("longhorn.io", "InstanceManager", "instancemanagers");
const IMAGES: Custom = kind("longhorn.io", "BackingImageManager", "backingimagemanagers");
const REPLICAS: Custom = kind("longhorn.io", "Replica", "replicas");
/// Copies end by the clock, so the imitation looks at the cluster in intervals.
const INTERVAL: Duration = Duration::from_millis(500);

/// The custom resources of some nodes.
pub struct Imitation<'e> {
    env: &'e CaseEnv,
    /// The references to the instance manager and the manager of backing images, by node.
    owners: BTreeMap<String, [Value; 2]>,
}

impl<'e> Imitation<'e> {
    pub async fn install(env: &'e CaseEnv, nodes: &[String]) -> Result<Self> {
        for custom in [INSTANCES, IMAGES, REPLICAS] {
            custom.define(env.client()).await?;
        }
        let mut owners = BTreeMap::new();
        for node in nodes {
            let instances = INSTANCES.create(env.client(), &env.name, &manager_of(node), json!({})).await?;
            let images =
                IMAGES.create(env.client(), &env.name, &format!("backing-image-{node}"), json!({})).await?;
            owners.insert(node.clone(), [instances, images]);
        }
        Ok(Self { env, owners })
    }

    pub async fn uninstall(self) -> Result<()> {
        for custom in [INSTANCES, IMAGES, REPLICAS] {
            custom.delete_definition(self.env.client()).await?;
        }
        Ok(())
    }

    /// Manages these volumes during some work, which begins when each node has its PDB.
    pub async fn beside(&self, volumes: Longhorn, work: impl Future<Output = Result<()>>) -> Result<()> {
        let work = async {
            for node in self.owners.keys() {
                self.env.namespace.budget_allows(&manager_of(node), 1, 0).await?;
            }
            work.await
        };
        tokio::select! {
            result = work => result,
            Err(error) = self.run(volumes) => Err(error.context("the imitation of Longhorn")),
        }
    }

    async fn run(&self, mut volumes: Longhorn) -> Result<Infallible> {
        let namespace = &self.env.namespace;
        let mut ticks = tokio::time::interval(INTERVAL);
        loop {
            ticks.tick().await;
            let pods = namespace.pods().list(&ListParams::default()).await?.items;
            let nodes = self.observe(&pods).await?;
            volumes.advance(&nodes, Timestamp::now());
            for ((name, node), [instances, images]) in nodes.iter().zip(self.owners.values()) {
                let manager = manager_of(name);
                match (node.has_budget, volumes.protects(&nodes, name)) {
                    (false, true) => {
                        namespace.budget(&manager, &[&manager], json!({"minAvailable": 1})).await?;
                    }
                    (true, false) => {
                        _ = namespace.budgets().delete(&manager, &DeleteParams::default()).await?;
                    }
                    _ => {}
                }
                if !node.is_cordoned {
                    self.keep_pod(&pods, instances, name).await?;
                }
                self.keep_pod(&pods, images, name).await?;
            }
        }
    }

    async fn observe(&self, pods: &[Pod]) -> Result<BTreeMap<String, StorageNode>> {
        let nodes = Api::<Node>::all(self.env.client()).list(&ListParams::default()).await?;
        let budgets = self.env.namespace.budgets().list(&ListParams::default()).await?;
        let observe = |name: &String| {
            let here = || pods.iter().filter(|pod| node_of(pod) == name);
            let volumes = here().flat_map(|pod| &pod.spec).flat_map(|spec| spec.volumes.iter().flatten());
            StorageNode {
                is_cordoned: nodes.iter().any(|node| node.name_any() == *name && cordoned(node)),
                runs: here()
                    .any(|pod| pod.name_any() == manager_of(name) && is_ready(pod) && !terminating(pod)),
                has_budget: budgets.iter().any(|budget| budget.name_any() == manager_of(name)),
                claims: volumes
                    .filter_map(|it| Some(it.persistent_volume_claim.as_ref()?.claim_name.clone()))
                    .collect(),
            }
        };
        Ok(self.owners.keys().map(|name| (name.clone(), observe(name))).collect())
    }

    /// Creates the pod of an owner on its node, unless it exists.
    async fn keep_pod(&self, pods: &[Pod], owner: &Value, node: &str) -> Result<()> {
        let name = &owner["name"];
        if pods.iter().all(|pod| *name != pod.name_any()) {
            let template = Template::new().bound_to(node).never_restarted();
            let mut pod = template.json(&json!({"app": name}), self.env.namespace.node_labels());
            pod["metadata"]["name"] = name.clone();
            pod["metadata"]["ownerReferences"] = json!([owner]);
            self.env.namespace.add::<Pod>(pod).await?;
        }
        Ok(())
    }
}

/// Returns the name of a node's instance manager, which its pod and its PDB have too.
fn manager_of(node: &str) -> String {
    format!("instance-manager-{node}")
}
