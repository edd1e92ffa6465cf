//! The database `db` and its operator, CloudNativePG.

use std::collections::BTreeSet;
use std::sync::Arc;

use anyhow::{Context as _, Result, ensure};
use harness::{Check, Record, Recorder, is_ready, node_of, terminating};
use k8s_openapi::api::core::v1::Pod;
use kube::{Api, ResourceExt as _};
use serde_json::json;

use super::writer::{self, Writes};
use crate::cluster::{Cluster, TIMEOUT};
use crate::reboots::{COMPONENT, RESTART};
use crate::volumes::Volumes;

const OPERATOR_NAMESPACE: &str = "cnpg-system";

/// The part that a pod plays for the database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Primary,
    Replica,
    Operator,
}

impl Role {
    fn of(pod: &Pod) -> Option<Self> {
        match pod.labels().get("cnpg.io/instanceRole").map(String::as_str) {
            Some("primary") => Some(Self::Primary),
            Some("replica") => Some(Self::Replica),
            _ => (pod.namespace()? == OPERATOR_NAMESPACE).then_some(Self::Operator),
        }
    }

    /// Whether a pod has this role, is Ready, and is not terminating.
    fn is_served_by(self, pod: &Pod) -> bool {
        Self::of(pod) == Some(self) && is_ready(pod) && !terminating(pod)
    }

    fn pods(self, record: &Record<Pod>) -> impl Iterator<Item = &Arc<Pod>> {
        record.now.values().filter(move |pod| self.is_served_by(pod))
    }
}

pub struct Database<'c> {
    cluster: &'c Cluster,
    instances: usize,
    /// The address of the Service for writes.
    pub address: String,
    pods: Recorder<Pod>,
}

impl<'c> Database<'c> {
    /// Installs drainplan with its reboot component, the operator and a database. Returns when the database is healthy.
    pub async fn install(cluster: &'c Cluster, instances: usize, volumes: Volumes) -> Result<Self> {
        install_drainplan(cluster).await?;
        Self::install_alone(cluster, instances, volumes).await
    }

    /// Installs the operator and a database, but not drainplan.
    pub async fn install_alone(cluster: &'c Cluster, instances: usize, volumes: Volumes) -> Result<Self> {
        tokio::try_join!(install_operator(cluster), volumes.create(cluster))?;
        cluster.sh("e2e/nodes/databases/record start").await?;
        let address = create(cluster, instances).await?;
        // Replicas find their primary by the name of its Service.
        let dns = format!(
            "$PACKAGES/databases/bin/dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --local=/#/ \
             --bind-interfaces --listen-address=10.200.0.1 --host-record=db-rw,{address}"
        );
        cluster.launch("dns", &dns).await?;
        let pods = Recorder::start(Api::all(cluster.client.clone()), None).await?;
        let database = Self { cluster, instances, address, pods };
        // The instances start one after the other, and each gets its own time.
        for count in 1..instances {
            database.has_pods(Role::Replica, count).await?;
        }
        database.is_healthy().await?;
        Ok(database)
    }

    /// Waits until all instances and the operator are Ready, and the operator has nothing to do.
    pub async fn is_healthy(&self) -> Result<()> {
        self.has_pods(Role::Operator, 1).await?;
        self.has_pods(Role::Primary, 1).await?;
        self.has_pods(Role::Replica, self.instances - 1).await?;
        self.reports("readyInstances", &self.instances.to_string()).await?;
        self.reports("phase", "Cluster in healthy state").await
    }

    /// Waits for a field in the status of the Cluster.
    async fn reports(&self, field: &str, value: &str) -> Result<()> {
        let wait =
            format!("kubectl wait cluster/db --for='jsonpath={{.status.{field}}}={value}' --timeout=4m");
        self.cluster.sh(&wait).await.map(drop)
    }

    async fn has_pods(&self, role: Role, count: usize) -> Result<()> {
        let what = format!("{count} pods with the role {role:?} are Ready");
        let has_enough = |record: &Record<Pod>| match role.pods(record).count() {
            ready if ready >= count => Check::Found(()),
            ready => Check::NotYet(format!("{ready} pods")),
        };
        self.pods.until(&what, TIMEOUT, has_enough).await
    }

    /// Waits until a Ready pod with a role is on a node.
    async fn runs_on(&self, role: Role, node: &str) -> Result<()> {
        let is_there = |record: &Record<Pod>| {
            let nodes: Vec<&str> = role.pods(record).map(|pod| node_of(pod)).collect();
            if nodes.contains(&node) { Check::Found(()) } else { Check::NotYet(format!("{nodes:?}")) }
        };
        self.pods.until(&format!("{role:?} runs on {node}"), TIMEOUT, is_there).await
    }

    fn pod(&self, role: Role) -> Result<Arc<Pod>> {
        self.pods
            .with(|record| role.pods(record).next().cloned())
            .with_context(|| format!("no {role:?} is Ready"))
    }

    fn pod_on(&self, role: Role, node: &str) -> Option<Arc<Pod>> {
        self.pods.with(|record| role.pods(record).find(|pod| node_of(pod) == node).cloned())
    }

    pub fn node_of_primary(&self) -> Result<String> {
        self.pod(Role::Primary).map(|pod| node_of(&pod).to_owned())
    }

    /// Moves a replica or the operator to a node, unless one is there.
    pub async fn place(&self, role: Role, node: &str) -> Result<()> {
        if self.pod_on(role, node).is_some() {
            return Ok(());
        }
        let pod = self.pod(role)?;
        let namespace = pod.namespace().unwrap_or_default();
        // A cordon could cause a switchover.
        let taint = format!("kubectl taint nodes --selector kubernetes.io/hostname!={node} full:NoSchedule");
        self.cluster.sh(&taint).await?;
        self.cluster
            .sh(&format!("kubectl delete pod --namespace {namespace} {} --timeout=4m", pod.name_any()))
            .await?;
        self.runs_on(role, node).await?;
        self.cluster.sh(&format!("{taint}-")).await?;
        self.is_healthy().await
    }

    /// Makes the instance on a node the primary, as `kubectl cnpg promote` does.
    pub async fn promote(&self, node: &str) -> Result<()> {
        if let Some(replica) = self.pod_on(Role::Replica, node) {
            let patch = json!({"status": {
                "targetPrimary": replica.name_any(),
                "targetPrimaryTimestamp": format!("{:.6}", jiff::Timestamp::now()),
                "phase": "Switchover in progress",
            }});
            self.cluster
                .sh(&format!("kubectl patch cluster/db --subresource status --type merge --patch '{patch}'"))
                .await?;
        }
        self.runs_on(Role::Primary, node).await?;
        self.is_healthy().await
    }

    /// Writes until `work` has ended and the database is healthy again. The writes are counted even if `work` fails.
    pub async fn write_during(&self, work: impl Future<Output = Result<()>>) -> Result<(Result<()>, Writes)> {
        let until_healthy = async {
            work.await?;
            self.is_healthy().await
        };
        writer::during(&self.address, Box::pin(until_healthy)).await
    }

    /// Starts a record of all pods, for [`ensure_operator_stayed`].
    pub async fn record_pods(&self) -> Result<Recorder<Pod>> {
        Recorder::start(Api::all(self.cluster.client.clone()), None).await
    }
}

/// Fails if a pod of the operator was evicted while no other node had a Ready primary.
pub fn ensure_operator_stayed(pods: &Recorder<Pod>) -> Result<()> {
    let mut evicted = BTreeSet::new();
    let mut too_early = Vec::new();
    pods.with(|record| {
        record.replay(pods.listed(), |all, seen| {
            let pod = &*seen.object;
            let is_eviction =
                Role::of(pod) == Some(Role::Operator) && terminating(pod) && evicted.insert(pod.uid());
            let mut elsewhere = all.values().filter(|other| node_of(other) != node_of(pod));
            if is_eviction && !elsewhere.any(|other| Role::Primary.is_served_by(other)) {
                too_early.push(format!("{} on {}", pod.name_any(), node_of(pod)));
            }
        });
    });
    ensure!(too_early.is_empty(), "the operator was evicted before the switchover had ended: {too_early:?}");
    Ok(())
}

async fn install_drainplan(cluster: &Cluster) -> Result<()> {
    let commands =
        format!("reboot.rebootCommand={RESTART},reboot.sentinelCommand='test -e /run/reboot-required'");
    cluster.install(&format!("{COMPONENT} --set {commands},reboot.sentinelIntervalSeconds=3")).await?;
    cluster.sh("kubectl rollout status daemonsets --namespace drainplan-reboot --timeout=4m").await.map(drop)
}

async fn install_operator(cluster: &Cluster) -> Result<()> {
    let script = format!(
        "for node in n1 n2 n3; do for image in operator postgres; do
            testbed exec $node ctr --namespace k8s.io images import - <$PACKAGES/databases/$image.tar
        done; done
        kubectl apply --server-side --filename $PACKAGES/databases/operator.yaml
        kubectl rollout status deployments --namespace {OPERATOR_NAMESPACE} --timeout=4m"
    );
    cluster.sh(&script).await.map(drop)
}

/// Creates the Cluster, and returns the address of its Service for writes.
async fn create(cluster: &Cluster, instances: usize) -> Result<String> {
    let version = cluster.sh("cat $PACKAGES/databases/postgres.version").await?;
    let database = json!({
        "apiVersion": "postgresql.cnpg.io/v1",
        "kind": "Cluster",
        "metadata": {"name": "db"},
        "spec": {
            "instances": instances,
            "imageName": format!("testbed.invalid/postgres:{version}"),
            "storage": {"size": "1Gi"},
            // On a busy machine the API server answers late, and this check would stop a healthy primary.
            "probes": {"liveness": {"isolationCheck": {"enabled": false}}},
            "postgresql": {"pg_hba": ["host app app all trust"], "parameters": {"jit": "off"}},
        },
    });
    // The Service of the operator's webhook works a moment after its pod is Ready.
    let script = format!(
        "until kubectl apply --filename - <<<'{database}'; do ((SECONDS < 90)); sleep 1; done
        kubectl wait --for=create service/db-rw --timeout=4m"
    );
    cluster.sh(&script).await?;
    cluster.sh("kubectl get service db-rw --output 'jsonpath={.spec.clusterIP}'").await
}
