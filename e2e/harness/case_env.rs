//! The part of a cluster that belongs to one case: a namespace, nodes for its pods only, and plans under its name.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use anyhow::{Result, ensure};
use drainplan_model::api::names;
use k8s_openapi::api::core::v1::Node;
use kube::api::{DeleteParams, Patch, PatchParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Map, Value, json};

use super::{
    Audit, Check, Installation, PlanRun, Recorder, Request, TIMEOUT, TestNamespace, cordoned,
    drainplan_conditions, drainplan_keys, nodes,
};

/// The label of a case's nodes.
const OF_CASE: &str = "e2e.drainplan.dev/case";

/// The part of a cluster that belongs to one case.
#[derive(Clone)]
pub struct CaseEnv {
    /// The name of the case. Names of its namespace, nodes and plans begin with it.
    pub name: String,
    pub installation: Arc<Installation>,
    pub namespace: TestNamespace,
    /// The rows of `reasons.yaml` that were compared in this case.
    pub(super) compared: Arc<Compared>,
}

/// The rows that were compared in one case: with a plan's status, and with `explain`.
#[derive(Default)]
pub(super) struct Compared {
    pub status: Mutex<BTreeSet<String>>,
    pub explain: Mutex<BTreeSet<String>>,
}

impl CaseEnv {
    /// Creates the namespace.
    pub async fn new(installation: Arc<Installation>, name: &str) -> Result<Self> {
        let namespace = TestNamespace::create(installation.client(), name, labels(name)).await?;
        Ok(Self { name: name.to_owned(), installation, namespace, compared: Arc::default() })
    }

    pub fn client(&self) -> Client {
        self.installation.client()
    }

    pub fn audit(&self) -> Audit {
        self.installation.audit()
    }

    /// Returns the name of a node or a plan of this case.
    pub fn named(&self, suffix: &str) -> String {
        format!("{}-{suffix}", self.name)
    }

    /// Creates one more namespace, whose pods run on the same nodes.
    pub async fn another_namespace(&self, suffix: &str) -> Result<TestNamespace> {
        TestNamespace::create(self.client(), &self.named(suffix), labels(&self.name)).await
    }

    /// Creates nodes for `room` pods each. Returns their names when pods can be scheduled there.
    pub async fn nodes<const N: usize>(&self, suffixes: [&str; N], room: u32) -> Result<[String; N]> {
        let names = suffixes.map(|suffix| self.named(suffix));
        nodes::create(self.client(), &names, &labels(&self.name), room).await?;
        Ok(names)
    }

    /// Cordons or uncordons a node, as an administrator would.
    pub async fn set_cordon(&self, name: &str, on: bool) -> Result<()> {
        let patch = json!({"spec": {"unschedulable": on.then_some(true)}});
        let nodes: Api<Node> = Api::all(self.client());
        nodes.patch(name, &PatchParams::default(), &Patch::Merge(patch)).await?;
        Ok(())
    }

    /// Deletes a node.
    pub async fn delete_node(&self, name: &str) -> Result<()> {
        let nodes: Api<Node> = Api::all(self.client());
        nodes.delete(name, &DeleteParams::default()).await?;
        Ok(())
    }

    /// Records all nodes of the cluster.
    pub async fn record_nodes(&self) -> Result<Recorder<Node>> {
        Recorder::start(Api::all(self.client()), None).await
    }

    /// Waits until a node is cordoned or not, and carries exactly these labels, annotations and taints of drainplan. A node
    /// that is not cordoned has no condition of drainplan either.
    pub async fn node_becomes(&self, name: &str, on: bool, ours: &[String]) -> Result<()> {
        let what =
            format!("node {name} is {} and carries {ours:?}", if on { "cordoned" } else { "schedulable" });
        self.node_until(name, &what, |node| {
            cordoned(node) == on
                && drainplan_keys(node) == ours
                && (on || drainplan_conditions(node).is_empty())
        })
        .await
    }

    /// Waits until drainplan has set exactly these conditions on a node.
    pub async fn node_has_conditions(&self, name: &str, conditions: &[&str]) -> Result<()> {
        let what = format!("node {name} has the conditions {conditions:?}");
        self.node_until(name, &what, |node| drainplan_conditions(node) == conditions).await
    }

    /// Annotates a node, as an administrator would.
    pub async fn annotate_node(&self, name: &str, annotation: &str, value: Option<&str>) -> Result<()> {
        let patch = json!({"metadata": {"annotations": {annotation: value}}});
        let nodes: Api<Node> = Api::all(self.client());
        nodes.patch(name, &PatchParams::default(), &Patch::Merge(patch)).await?;
        Ok(())
    }

    /// Waits until a node is cordoned and carries the label of maintenance.
    pub async fn node_in_maintenance(&self, name: &str) -> Result<()> {
        let label = format!("{}={}", names::STATE, names::DRAINED);
        let what = format!("node {name} carries the label {label}");
        self.node_until(name, &what, |node| cordoned(node) && drainplan_keys(node).contains(&label)).await
    }

    /// Waits until a node is cordoned.
    pub async fn node_is_cordoned(&self, name: &str) -> Result<()> {
        self.node_until(name, &format!("node {name} is cordoned"), cordoned).await
    }

    /// Waits until a node is as wanted.
    pub async fn node_until(
        &self,
        name: &str,
        what: &str,
        mut look: impl FnMut(&Node) -> bool,
    ) -> Result<()> {
        let only = format!("metadata.name={name}");
        let recorder = Recorder::<Node>::start(Api::all(self.client()), Some(&only)).await?;
        recorder
            .until(what, TIMEOUT, |record| match record.now.get(name) {
                Some(node) if look(node) => Check::Found(()),
                Some(node) => {
                    let (keys, conditions) = (drainplan_keys(node), drainplan_conditions(node));
                    Check::NotYet(format!("cordoned {}, {keys:?}, {conditions:?}", cordoned(node)))
                }
                None => Check::Never("it is gone".to_owned()),
            })
            .await
    }

    /// Waits until no node of this case has a claim. Such a node would count toward the limits of later cases.
    pub async fn nodes_are_released(&self) -> Result<()> {
        let prefix = self.named("");
        let recorder = self.record_nodes().await?;
        recorder
            .until("the case has left no claim on a node", TIMEOUT, |record| {
                let ours = record.now.iter().filter(|(name, _)| name.starts_with(&prefix));
                let claimed = ours.filter(|(_, node)| node.annotations().contains_key(names::CLAIM));
                let claimed: Vec<&String> = claimed.map(|(name, _)| name).collect();
                if claimed.is_empty() { Check::Found(()) } else { Check::NotYet(format!("{claimed:?}")) }
            })
            .await
    }

    /// Fails when the node was ever cordoned, or when the controller wrote to it or evicted a pod of this case.
    pub fn ensure_untouched(&self, watched: &Recorder<Node>, node: &str) -> Result<()> {
        let was_cordoned = watched.with(|record| {
            record.events.iter().any(|seen| seen.object.name_any() == node && cordoned(&seen.object))
        });
        ensure!(!was_cordoned, "node {node} was cordoned");
        let written = self.audit().node_writes(node)?;
        let ours = written.iter().filter(|request| request.is_from_controller()).map(Request::line);
        let ours: Vec<String> = ours.collect();
        ensure!(ours.is_empty(), "the controller wrote to node {node}: {ours:#?}");
        let evictions = self.evictions()?;
        ensure!(evictions.is_empty(), "evictions were sent: {evictions:#?}");
        Ok(())
    }

    /// Creates a plan of this case.
    pub async fn plan(&self, suffix: &str, spec: Value) -> Result<PlanRun> {
        PlanRun::create(self.client(), &self.named(suffix), spec).await
    }

    /// Returns the controller's evictions in this case's namespace. Fails when somebody else sent one.
    pub fn evictions(&self) -> Result<Vec<Request>> {
        let evictions = self.audit().evictions(&self.name)?;
        for eviction in &evictions {
            ensure!(
                eviction.is_from_controller(),
                "an eviction that is not the controller's: {}",
                eviction.line()
            );
            // The server does not read the body of a forbidden request.
            let read = !eviction.body.is_null();
            ensure!(
                !read || eviction.precondition().is_some(),
                "an eviction without a uid: {}",
                eviction.line()
            );
        }
        Ok(evictions)
    }

    /// Returns the uids of the pods whose eviction was accepted. Fails when one was accepted twice.
    pub fn accepted(&self) -> Result<Vec<String>> {
        let mut accepted: Vec<String> = Vec::new();
        for eviction in self.evictions()?.iter().filter(|eviction| eviction.code == 201) {
            let uid = eviction.precondition().unwrap_or_default().to_owned();
            ensure!(!accepted.contains(&uid), "accepted a second time: {}", eviction.line());
            accepted.push(uid);
        }
        Ok(accepted)
    }
}

fn labels(case: &str) -> Map<String, Value> {
    Map::from_iter([(OF_CASE.to_owned(), json!(case))])
}
