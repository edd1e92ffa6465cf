//! Operators that move their pods themselves when they see a drain, because their budgets never allow an eviction.
//!
//! Each behaves like a well-known operator during a drain, by that operator's documentation and public source. Those of
//! CloudNativePG and Rook follow what the real ones do in `make test-databases` and `make test-neighbours`.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result};
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use k8s_openapi::api::storage::v1::VolumeAttachment;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Map, Value, json};
use tokio::sync::watch;
use tokio::task::JoinHandle;

use super::{Recorder, Template, TestNamespace, cordoned, is_ready, node_of, owned_by, terminating};

/// The label of a pod's role in a database.
pub const ROLE: &str = "role";
/// The label `app` of pods that use a volume of [`Behavior::ReleaseNode`] without a claim.
pub const FILE_SERVER: &str = "file-server";
/// The label with the node that a pod of [`Behavior::ByHost`] is tied to.
pub const HOST: &str = "host";
/// How long a database has no primary in a switchover.
const PROMOTION: Duration = Duration::from_secs(2);
const PRIMARY: &str = "primary";
const REPLICA: &str = "replica";

/// How an operator moves its pods.
pub enum Behavior {
    /// CloudNativePG: a budget selects the primary. When the primary's node is cordoned and all replicas are Ready on other nodes,
    /// the primary loses its role. A replica gets it a moment later. A new pod has no role until it is Ready.
    SwitchOver,
    /// Zalando's operator: a pod on another node gets this role when the primary's node is cordoned. A StatefulSet owns the pods, and nobody owns the
    /// budget.
    GiveRole(String),
    /// Storage of an unknown product: a budget without an owner selects the only pod on a node. When the node is cordoned and no pod there
    /// has a volume, the operator deletes the budget. It creates the pod again when the node is uncordoned.
    ReleaseNode(String),
    /// KubeVirt: its webhook denies the eviction. The operator starts a second pod, and the first one finishes when
    /// that is Ready.
    Migrate(watch::Receiver<BTreeSet<String>>),
    /// Strimzi with its Drain Cleaner: its webhook denies the eviction. The operator deletes the pods one at a time.
    RollOneByOne(watch::Receiver<BTreeSet<String>>),
    /// Rook: a budget allows one eviction among pods that are tied to their nodes, and have the label [`HOST`]. While a pod is down,
    /// budgets for the other hosts replace it, which allow none.
    ByHost,
    /// Replicated storage: a budget selects the pods of a Deployment. It allows an eviction only while all pods are Ready and their
    /// data are clean.
    WhenClean(watch::Receiver<bool>),
}

/// The pods of an operator, with the label `app=<name>`.
pub struct Pool {
    pub namespace: TestNamespace,
    pub name: String,
    pub pods: usize,
    /// The custom resource, as an owner reference.
    pub owner: Value,
    pub template: Template,
    pub manner: Behavior,
}

/// A running operator.
pub struct Operator(JoinHandle<Result<()>>);

impl Drop for Operator {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl Operator {
    /// Creates budgets and pods, and manages them until it is dropped.
    pub async fn start(client: Client, pool: Pool) -> Result<Self> {
        let pods = Recorder::start(pool.namespace.pods(), None).await?;
        let nodes = Recorder::<Node>::start(Api::all(client), None).await?;
        pool.write_budgets().await?;
        Ok(Self(tokio::spawn(async move { pool.run(&pods, &nodes).await })))
    }

    /// Confirms each VolumeAttachment, as the attacher of a CSI driver does, until it is dropped.
    pub async fn attacher(client: Client) -> Result<Self> {
        let api = Api::<VolumeAttachment>::all(client);
        let record = Recorder::start(api.clone(), None).await?;
        Ok(Self(tokio::spawn(async move {
            let attached = Patch::Merge(json!({"status": {"attached": true}}));
            let mut changes = record.changes();
            loop {
                changes.borrow_and_update();
                let names: Vec<String> = record.with(|record| record.now.keys().cloned().collect());
                for name in names {
                    allow_code(404, api.patch_status(&name, &PatchParams::default(), &attached).await)?;
                }
                changes.changed().await?;
            }
        })))
    }

    /// Stops the operator. Fails if it had failed before, because its pods would then have stayed for that reason.
    pub async fn stop(mut self) -> Result<()> {
        if !self.0.is_finished() {
            self.0.abort();
            return Ok(());
        }
        (&mut self.0).await.context("the operator")?.context("the operator")
    }
}

/// The pods of a pool at one moment, and which of their nodes are cordoned.
struct Now {
    pods: Vec<Arc<Pod>>,
    all: Vec<Arc<Pod>>,
    cordoned: BTreeSet<String>,
}

impl Now {
    fn is_leaving(&self, pod: &Pod) -> bool {
        self.cordoned.contains(node_of(pod))
    }
    fn named(&self, name: &str) -> Option<&Arc<Pod>> {
        self.pods.iter().find(|pod| pod.name_any() == name)
    }
}

fn well(pod: &Pod) -> bool {
    is_ready(pod) && !terminating(pod)
}

fn finished(pod: &Pod) -> bool {
    pod.status.as_ref().is_some_and(|status| status.phase.as_deref() == Some("Succeeded"))
}

/// Treats an error with this code as success.
fn allow_code<T>(code: u16, answer: kube::Result<T>) -> Result<()> {
    match answer {
        Err(kube::Error::Api(status)) if status.code == code => Ok(()),
        answer => Ok(answer.map(drop)?),
    }
}

fn has_volume(pod: &Pod) -> bool {
    let volumes = pod.spec.as_ref().and_then(|spec| spec.volumes.as_ref());
    volumes.into_iter().flatten().any(|volume| volume.persistent_volume_claim.is_some())
}

impl Pool {
    async fn run(self, pods: &Recorder<Pod>, nodes: &Recorder<Node>) -> Result<()> {
        let (mut pods_change, mut nodes_change) = (pods.changes(), nodes.changes());
        let mut asked = match &self.manner {
            Behavior::Migrate(asked) | Behavior::RollOneByOne(asked) => asked.clone(),
            _ => watch::channel(BTreeSet::new()).1,
        };
        let mut clean = match &self.manner {
            Behavior::WhenClean(clean) => clean.clone(),
            _ => watch::channel(true).1,
        };
        loop {
            pods_change.borrow_and_update();
            nodes_change.borrow_and_update();
            let wanted = asked.borrow_and_update().clone();
            let is_clean = *clean.borrow_and_update();
            let all: Vec<Arc<Pod>> = pods.with(|record| record.now.values().cloned().collect());
            let leaving = |record: &super::Record<Node>| {
                record.now.iter().filter(|(_, node)| cordoned(node)).map(|(name, _)| name.clone()).collect()
            };
            let own = all.iter().filter(|pod| owned_by(pod, &self.name)).cloned().collect();
            let now = Now { pods: own, all, cordoned: nodes.with(leaving) };
            match &self.manner {
                Behavior::SwitchOver => self.run_database(&now).await?,
                Behavior::GiveRole(primary) => self.give_role(&now, primary).await?,
                Behavior::ByHost => self.protect_hosts(&now).await?,
                Behavior::ReleaseNode(node) => self.release(&now, node).await?,
                Behavior::Migrate(_) => self.migrate(&now, &wanted).await?,
                Behavior::RollOneByOne(_) => self.roll(&now, &wanted).await?,
                Behavior::WhenClean(_) => self.give_room(&now, is_clean).await?,
            }
            tokio::select! {
                changed = pods_change.changed() => changed?,
                changed = nodes_change.changed() => changed?,
                Ok(()) = asked.changed() => {}
                Ok(()) = clean.changed() => {}
            }
        }
    }

    async fn write_budgets(&self) -> Result<()> {
        let selector = |labels: Value| json!({"matchLabels": labels});
        let all = selector(json!({"app": self.name}));
        let role = |role: &str| selector(json!({"app": self.name, ROLE: role}));
        let pods = match &self.manner {
            Behavior::SwitchOver => {
                let primary = json!({"minAvailable": 1, "selector": role(PRIMARY)});
                self.write_budget(&format!("{}-{PRIMARY}", self.name), primary, true).await?;
                let replicas =
                    json!({"minAvailable": self.pods.saturating_sub(2), "selector": role(REPLICA)});
                return self.write_budget(&self.name, replicas, true).await;
            }
            Behavior::ReleaseNode(_) | Behavior::Migrate(_) | Behavior::RollOneByOne(_) => {
                json!({"minAvailable": self.pods, "selector": all})
            }
            Behavior::GiveRole(_) | Behavior::ByHost => return Ok(()),
            Behavior::WhenClean(_) => json!({"maxUnavailable": 0, "selector": all}),
        };
        self.write_budget(&self.name, pods, !matches!(self.manner, Behavior::ReleaseNode(_))).await
    }

    async fn write_budget(&self, name: &str, spec: Value, owned: bool) -> Result<()> {
        let owners = if owned { json!([self.owner]) } else { json!([]) };
        let budget = json!({"metadata": {"name": name, "ownerReferences": owners}, "spec": spec});
        self.namespace.add::<PodDisruptionBudget>(budget).await.map(drop)
    }

    async fn change_budget(&self, spec: Value) -> Result<()> {
        let patch = Patch::Merge(json!({"spec": spec}));
        self.namespace.budgets().patch(&self.name, &PatchParams::default(), &patch).await?;
        Ok(())
    }

    /// Creates a pod. It may exist already, because the list may be out of date.
    async fn create(&self, name: &str) -> Result<()> {
        let pod = self.template.json(&json!({"app": self.name}), self.namespace.node_labels());
        let mut pod: Pod = serde_json::from_value(pod)?;
        pod.metadata.name = Some(name.to_owned());
        pod.metadata.owner_references = Some(vec![serde_json::from_value(self.owner.clone())?]);
        allow_code(409, self.namespace.pods().create(&PostParams::default(), &pod).await)
    }

    /// Changes a pod, unless it no longer exists.
    async fn patch(&self, pod: &str, metadata: Value) -> Result<()> {
        let patch = Patch::Merge(json!({"metadata": metadata}));
        allow_code(404, self.namespace.pods().patch(pod, &PatchParams::default(), &patch).await)
    }

    /// Returns the names of missing pods.
    fn missing(&self, now: &Now) -> Vec<String> {
        let names = (0..self.pods).map(|number| format!("{}-{number}", self.name));
        names.filter(|name| now.named(name).is_none()).collect()
    }

    async fn run_database(&self, now: &Now) -> Result<()> {
        for name in self.missing(now) {
            self.create(&name).await?;
        }
        // The known pods may lack the last changes of roles.
        let own = ListParams::default().labels(&format!("app={}", self.name));
        let mut ready = self.namespace.pods().list(&own).await?.items;
        ready.retain(well);
        let mut primary = ready.iter().find(|pod| pod.labels().get(ROLE).is_some_and(|role| role == PRIMARY));
        let successor = ready.iter().find(|pod| !now.is_leaving(pod));
        if let Some(old) = primary
            && now.is_leaving(old)
            && successor.is_some()
            && ready.iter().filter(|pod| node_of(pod) != node_of(old)).count() + 1 == self.pods
        {
            self.patch(&old.name_any(), json!({"labels": {ROLE: "unhealthy"}})).await?;
            tokio::time::sleep(PROMOTION).await;
            primary = None;
        }
        let Some(primary) = primary.or(successor) else { return Ok(()) };
        self.patch(&primary.name_any(), json!({"labels": {ROLE: PRIMARY}})).await?;
        for replica in ready.iter().filter(|pod| pod.uid() != primary.uid()) {
            self.patch(&replica.name_any(), json!({"labels": {ROLE: REPLICA}})).await?;
        }
        Ok(())
    }

    /// Creates the new budgets before it deletes the old ones, as Rook does.
    async fn protect_hosts(&self, now: &Now) -> Result<()> {
        let mut wanted = Map::new();
        if let Some(down) = now.pods.iter().find(|pod| node_of(pod).is_empty()) {
            for host in
                now.pods.iter().map(|pod| &pod.labels()[HOST]).filter(|host| **host != down.labels()[HOST])
            {
                let spec = json!({"maxUnavailable": 0, "selector": {"matchLabels": {HOST: host}}});
                wanted.insert(format!("{}-{host}", self.name), spec);
            }
        } else if now.pods.iter().filter(|pod| well(pod)).count() == self.pods {
            wanted.insert(
                self.name.clone(),
                json!({"maxUnavailable": 1, "selector": {"matchLabels": {"app": self.name}}}),
            );
        } else {
            return Ok(());
        }
        let present = self.namespace.budgets().list(&ListParams::default()).await?;
        let present: Vec<String> = present.iter().map(PodDisruptionBudget::name_any).collect();
        for (name, spec) in wanted.iter().filter(|(name, _)| !present.contains(name)) {
            self.write_budget(name, spec.clone(), true).await?;
        }
        for name in present.iter().filter(|name| name.starts_with(&self.name) && !wanted.contains_key(*name))
        {
            self.namespace.budgets().delete(name, &DeleteParams::default()).await?;
        }
        Ok(())
    }

    /// Makes one Ready pod the primary, on a node that is not cordoned if there is one.
    async fn give_role(&self, now: &Now, primary: &str) -> Result<()> {
        let is_primary = |pod: &&&Arc<Pod>| pod.labels().get(ROLE).is_some_and(|role| role == primary);
        let (leaving, staying): (Vec<_>, Vec<_>) = now.pods.iter().partition(|pod| now.is_leaving(pod));
        if staying.iter().any(|pod| is_primary(&pod)) {
            for old in leaving.iter().filter(is_primary) {
                self.patch(&old.name_any(), json!({"labels": {ROLE: REPLICA}})).await?;
            }
        } else if let Some(next) = staying.iter().find(|pod| well(pod)) {
            self.patch(&next.name_any(), json!({"labels": {ROLE: primary}})).await?;
        }
        Ok(())
    }

    async fn release(&self, now: &Now, node: &str) -> Result<()> {
        let budget = self.namespace.budgets().get_opt(&self.name).await?;
        if now.cordoned.contains(node) {
            let attached = now
                .all
                .iter()
                .any(|pod| node_of(pod) == node && (has_volume(pod) || owned_by(pod, FILE_SERVER)));
            if budget.is_some() && !attached {
                self.namespace.budgets().delete(&self.name, &DeleteParams::default()).await?;
            }
            return Ok(());
        }
        if now.pods.is_empty() {
            self.create(&format!("{}-0", self.name)).await?;
        }
        if budget.is_none() { self.write_budgets().await } else { Ok(()) }
    }

    async fn migrate(&self, now: &Now, asked: &BTreeSet<String>) -> Result<()> {
        let running: Vec<&Arc<Pod>> = now.pods.iter().filter(|pod| !finished(pod)).collect();
        let leaving = running.iter().find(|pod| asked.contains(&pod.name_any()));
        let next = format!("{}-{}", self.name, now.pods.len());
        match (leaving, running.len()) {
            (_, 0) => self.create(&next).await,
            (Some(_), 1) => {
                // Protects both pods meanwhile.
                self.change_budget(json!({"minAvailable": 2})).await?;
                self.create(&next).await
            }
            (Some(old), 2) if running.iter().all(|pod| well(pod)) => {
                let finish = json!({"annotations": {"sim.drainplan.dev/complete-after": "1s"}});
                self.patch(&old.name_any(), finish).await
            }
            (None, 1) => self.change_budget(json!({"minAvailable": 1})).await,
            _ => Ok(()),
        }
    }

    async fn roll(&self, now: &Now, asked: &BTreeSet<String>) -> Result<()> {
        for name in self.missing(now) {
            self.create(&name).await?;
        }
        // A replacement has the same name as the deleted pod, but runs on another node.
        let next = now.pods.iter().find(|pod| asked.contains(&pod.name_any()) && now.is_leaving(pod));
        let Some(next) = next else { return Ok(()) };
        // The known pods may lack the one that was deleted last.
        let present = self.namespace.pods().list(&ListParams::default()).await?.items;
        let ready = present.iter().filter(|pod| owned_by(pod, &self.name) && well(pod)).count();
        if ready == self.pods {
            allow_code(404, self.namespace.pods().delete(&next.name_any(), &DeleteParams::default()).await)?;
        }
        Ok(())
    }

    async fn give_room(&self, now: &Now, clean: bool) -> Result<()> {
        let room = clean && now.pods.len() == self.pods && now.pods.iter().all(|pod| well(pod));
        self.change_budget(json!({"maxUnavailable": usize::from(room)})).await
    }
}
