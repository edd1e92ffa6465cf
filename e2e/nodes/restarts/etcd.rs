//! The three members of etcd in `tenants.yaml`, and a client that writes to them.

use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, ensure};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use futures::FutureExt as _;
use futures::future::join_all;
use harness::{Recorder, owned_by};
use k8s_openapi::api::core::v1::Pod;
use serde_json::json;
use tokio::task::JoinSet;
use tokio::time::Instant;

use crate::cluster::{Cluster, NODES, TIMEOUT};
use crate::requests::{get, post};
use crate::volumes::{DRIVER, start_driver};

/// The Service for clients, which has only the Ready members.
const CLIENTS: &str = "10.96.0.99:2379";
/// The Services of the single members.
const MEMBERS: [&str; 3] = ["10.96.0.100", "10.96.0.101", "10.96.0.102"];
/// The time between two writes, and between two counts of the members.
const INTERVAL: Duration = Duration::from_millis(200);

/// Provides the image, the volumes and the addresses of the members.
pub async fn prepare(cluster: &Cluster) -> Result<()> {
    for node in NODES {
        let import =
            format!("testbed exec {node} ctr --namespace k8s.io images import $PROGRAMS/../etcd.tar");
        cluster.sh(&import).await?;
    }
    start_driver(cluster).await?;
    for (index, address) in MEMBERS.into_iter().enumerate() {
        let name = format!("etcd-{index}");
        let volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": {
            "csi": {"driver": DRIVER, "volumeHandle": name},
            "capacity": {"storage": "1Gi"},
            "accessModes": ["ReadWriteOnce"],
            "claimRef": {"namespace": "shop", "name": format!("data-{name}")},
        }});
        cluster.apply(&volume).await?;
        let service = json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": "shop"}, "spec": {
            "clusterIP": address,
            "publishNotReadyAddresses": true,
            "selector": {"statefulset.kubernetes.io/pod-name": name},
            "ports": [{"name": "client", "port": 2379}, {"name": "peer", "port": 2380}],
        }});
        cluster.apply(&service).await?;
    }
    Ok(())
}

/// What the client has seen.
pub struct Writes {
    sent: usize,
    acknowledged: usize,
    /// The acknowledged keys that etcd does not have in the end.
    pub lost: usize,
    /// The fewest members that have answered at the same time.
    pub fewest_members: usize,
    /// The longest time between two acknowledged writes.
    longest_pause: Duration,
}

impl fmt::Display for Writes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { sent, acknowledged, lost, fewest_members, longest_pause } = self;
        write!(
            f,
            "at least {fewest_members} members; {acknowledged} of {sent} writes acknowledged, {lost} lost; "
        )?;
        write!(f, "at most {longest_pause:.1?} without one")
    }
}

/// Writes keys and counts the members for as long as `work` takes. No request is repeated.
pub async fn during<T>(pods: &Recorder<Pod>, work: impl Future<Output = Result<T>>) -> Result<(T, Writes)> {
    let mut ticks = tokio::time::interval(INTERVAL);
    let reachable = async {
        while members(pods).await < MEMBERS.len() || put(0).await.is_none() {
            ticks.tick().await;
        }
    };
    ensure!(tokio::time::timeout(TIMEOUT, reachable).await.is_ok(), "etcd never answers");

    let (mut work, mut puts, mut counts) = (std::pin::pin!(work), JoinSet::new(), JoinSet::new());
    ticks.reset();
    let result = loop {
        tokio::select! {
            result = &mut work => break result?,
            _ = ticks.tick() => {
                puts.spawn(put(puts.len() + 1));
                counts.spawn(members(pods));
            }
        }
    };
    let sent = puts.len();
    let acknowledged: Vec<(Instant, String)> = puts.join_all().await.into_iter().flatten().collect();
    let times = Vec::from_iter(acknowledged.iter().map(|(time, _)| *time).collect::<BTreeSet<_>>());
    let stored = keys().await?;
    let writes = Writes {
        sent,
        acknowledged: acknowledged.len(),
        lost: acknowledged.iter().filter(|(_, key)| !stored.contains(key)).count(),
        fewest_members: counts.join_all().await.into_iter().min().unwrap_or(0),
        longest_pause: times
            .windows(2)
            .map(|pair| pair[1] - pair[0])
            .max()
            .context("no write was acknowledged")?,
    };
    Ok((result, writes))
}

/// Writes a key. Returns when etcd has acknowledged that, and the key as etcd lists it.
async fn put(number: usize) -> Option<(Instant, String)> {
    let key = BASE64_STANDARD.encode(number.to_string());
    post(CLIENTS, "/v3/kv/put", &json!({"key": key})).await.ok()?;
    Some((Instant::now(), key))
}

/// Returns all keys, as the quorum has them.
async fn keys() -> Result<BTreeSet<String>> {
    let all = BASE64_STANDARD.encode([0]);
    let range = json!({"key": all, "range_end": all, "keys_only": true});
    let answer = post(CLIENTS, "/v3/kv/range", &range).await.map_err(|error| anyhow!(error))?;
    let listed = answer["kvs"].as_array().context("etcd has no keys")?;
    Ok(listed.iter().filter_map(|entry| Some(entry["key"].as_str()?.to_owned())).collect())
}

/// Returns how many members answer now. It asks the pods themselves, because a Service learns of a new pod a moment later.
fn members(pods: &Recorder<Pod>) -> impl Future<Output = usize> + use<> {
    let addresses: Vec<String> = pods.with(|record| {
        let members = record.now.values().filter(|pod| owned_by(pod, "etcd"));
        members.filter_map(|pod| pod.status.as_ref()?.pod_ip.clone()).collect()
    });
    let answers = addresses.into_iter().map(|address| get(format!("{address}:2379"), "/livez"));
    join_all(answers).map(|answers| answers.into_iter().flatten().count())
}
