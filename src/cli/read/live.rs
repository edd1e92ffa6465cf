//! Reads a cluster once, from the API server.

use std::collections::BTreeSet;
use std::time::Duration;

use drainplan_explain::budget;
use drainplan_model::cluster::DumpedKind;
use drainplan_model::cluster::{Cluster, Files, Intermediaries, Quota, Text, kinds};
use futures::future::join_all;
use futures::{StreamExt as _, stream};
use http::Request;
use kube::client::Body;
use kube::client::retry::RetryPolicy;
use kube::{Api, Client};
use tokio::time::timeout;
use tower::retry::RetryLayer;
use tower::{BoxError, ServiceBuilder, service_fn};

use super::lists::Lists;
use super::pages::Pages;
use crate::cli::args::connection::Connection;
use crate::cli::args::{Global, Scope};
use crate::cli::terminal::output::warn;
use crate::cli::terminal::screen::Spinner;
use crate::controller::transport::connection::url_path::segment;
use crate::controller::transport::connection::{NoConfiguration, Pings, Target};
use crate::controller::transport::{intermediaries, scales};

/// The user agent, which the audit log shows.
pub const USER_AGENT: &str = concat!("kubectl-drainplan/", env!("CARGO_PKG_VERSION"));
/// How many scales are read at the same time.
const MAX_PARALLEL: usize = 8;
/// A kind whose page takes longer counts as not read.
const PAGE_TIMEOUT: Duration = Duration::from_mins(1);

/// A connection to an API server.
pub struct Live {
    client: Client,
    /// A client without retries: a refused eviction must not be repeated.
    once: Client,
    target: Target,
    server: String,
}

impl Live {
    pub async fn connect(global: &Global) -> anyhow::Result<Self> {
        Self::connect_to(&global.connection).await
    }

    pub async fn connect_to(flags: &Connection) -> anyhow::Result<Self> {
        let target = flags.access().target_with(flags.overrides()).await.map_err(|error| {
            if error.is::<NoConfiguration>() {
                error.context("no cluster is configured: add --kubeconfig FILE, or read files with --from")
            } else {
                error
            }
        })?;
        let once = target.connect(USER_AGENT, Pings::default(), None).await?;
        Ok(Self { client: with_retries(once.clone()), once, server: target.server(), target })
    }

    pub fn default_namespace(&self) -> &str {
        &self.target.config.default_namespace
    }

    /// Returns the cluster and the user, for more clients.
    pub fn target(&self) -> &Target {
        &self.target
    }

    /// Returns the first line of a command that changes something.
    pub fn context_line(&self) -> String {
        self.target.describe() + "\n"
    }

    /// Returns the address of the API server.
    pub fn server(&self) -> &str {
        &self.server
    }

    /// Returns a client that repeats a request when the API server is busy. It is for reading.
    pub fn reader(&self) -> Client {
        self.client.clone()
    }

    /// Returns a client without retries.
    pub fn once(&self) -> Client {
        self.once.clone()
    }

    /// Reads all objects that decide about evictions in some namespaces.
    pub async fn read(&self, scope: &Scope) -> anyhow::Result<Cluster> {
        let _spinner = Spinner::start("reading the cluster");
        let mut cluster = Cluster::new();
        let mut lists = Lists::new(self.client.clone(), &self.server, scope);
        lists.read_cluster_scoped::<kinds::Node>();
        lists.read_cluster_scoped::<kinds::Namespace>();
        lists.read::<kinds::Pod>();
        lists.read::<kinds::PodDisruptionBudget>();
        lists.read::<kinds::ReplicationController>();
        lists.read::<kinds::ReplicaSet>();
        lists.read::<kinds::Deployment>();
        lists.read::<kinds::StatefulSet>();
        lists.read::<kinds::DaemonSet>();
        lists.read::<kinds::Job>();
        lists.add_to(&mut cluster).await?;
        // A cluster has nodes. An empty list means that they may not be listed.
        if cluster.nodes().next().is_none() {
            cluster.mark_nodes_incomplete();
        }
        for bad in cluster.bad_objects() {
            warn(&format!("{} {}/{} is skipped: {}", bad.kind.name(), bad.namespace, bad.name, bad.why));
        }
        self.read_scales(&mut cluster).await;
        let autoscalers = match scope {
            Scope::All => Api::all(self.reader()),
            Scope::One(namespace) => Api::namespaced(self.reader(), segment(namespace)?),
        };
        match intermediaries::read_autoscalers(autoscalers).await {
            Some(autoscalers) => {
                cluster.set_intermediaries(Intermediaries { autoscalers, ..Intermediaries::default() });
            }
            None => drop(cluster.unread.kinds.insert("horizontalpodautoscalers".to_owned())),
        }
        Ok(cluster)
    }

    /// Reads only the nodes.
    pub async fn read_nodes(&self) -> anyhow::Result<Cluster> {
        let _spinner = Spinner::start("reading the nodes");
        let mut cluster = Cluster::new();
        let mut lists = Lists::new(self.client.clone(), &self.server, &Scope::All);
        lists.read_cluster_scoped::<kinds::Node>();
        lists.add_to(&mut cluster).await?;
        for bad in cluster.bad_objects() {
            warn(&format!("node {} is skipped: {}", bad.name, bad.why));
        }
        Ok(cluster)
    }

    /// Adds the pods of one namespace.
    pub async fn read_pods(&self, namespace: &str, cluster: &mut Cluster) -> anyhow::Result<()> {
        let mut lists = Lists::new(self.client.clone(), &self.server, &Scope::One(namespace.to_owned()));
        lists.read::<kinds::Pod>();
        lists.add_to(cluster).await
    }

    /// Adds what else decides where pods fit: the PersistentVolumes, their attachments, and the version of the scheduler's rules.
    /// Continues without the volumes if they may not be listed.
    pub async fn read_placement(&self, cluster: &mut Cluster) -> anyhow::Result<()> {
        // The scope allows it to go on without permission.
        let mut lists = Lists::new(self.client.clone(), &self.server, &Scope::One(String::new()));
        lists.read_cluster_scoped::<kinds::PersistentVolume>();
        lists.read_cluster_scoped::<kinds::VolumeAttachment>();
        lists.add_to(cluster).await?;
        cluster.server_version = self.read_version().await;
        let unread: Vec<String> = cluster.not_listed().map(|kind| kind.plural().to_owned()).collect();
        cluster.unread.kinds.extend(unread);
        Ok(())
    }

    /// Adds the webhooks, quotas and all else that has a say when pods are replaced. They are read as from a dump, so both give one answer.
    pub async fn read_intermediaries(&self, cluster: &mut Cluster) {
        let read = self.read_dumped(cluster, DumpedKind::is_intermediary).await;
        cluster.set_intermediaries(read);
    }

    /// Adds the ResourceQuotas, and keeps the other intermediaries.
    pub async fn read_quotas(&self, cluster: &mut Cluster) {
        let mut known = cluster.intermediaries().clone();
        known.admission.quotas =
            self.read_dumped(cluster, |kind| kind.plural == Quota::PLURAL).await.admission.quotas;
        cluster.set_intermediaries(known);
    }

    /// Adds the NodeClaims, and keeps the other intermediaries.
    pub async fn read_node_claims(&self, cluster: &mut Cluster) {
        let mut known = cluster.intermediaries().clone();
        known.node_claims = self.read_dumped(cluster, |kind| kind.plural == "nodeclaims").await.node_claims;
        cluster.set_intermediaries(known);
    }

    /// Returns the intermediaries of some kinds, and notes in the cluster what could not be read.
    async fn read_dumped(&self, cluster: &mut Cluster, is_meant: fn(&DumpedKind) -> bool) -> Intermediaries {
        let kinds: Vec<DumpedKind> = DumpedKind::all().into_iter().filter(is_meant).collect();
        let lists = join_all(kinds.iter().map(|kind| self.read_fields(kind))).await;
        let mut files = Files::default();
        for (kind, objects) in kinds.iter().zip(lists) {
            match objects {
                Some(objects) => {
                    for object in &objects {
                        files.add_object_of(kind.plural, 1, object);
                    }
                }
                None => drop(cluster.unread.kinds.insert(kind.plural.to_owned())),
            }
        }
        let (read, _) = files.finish();
        cluster.unread.objects.extend_from_slice(&read.unread.objects);
        read.intermediaries().clone()
    }

    /// Returns the objects of a kind with the fields that a dump has; `None` if they cannot be listed.
    async fn read_fields(&self, kind: &DumpedKind) -> Option<Vec<String>> {
        let mut pages = Pages::of(self.reader(), kind, None);
        let mut objects = Vec::new();
        loop {
            match timeout(PAGE_TIMEOUT, pages.next()).await.ok()? {
                Ok(Some(items)) => {
                    for item in items {
                        objects.push(kind.reduce(item.get()).ok()?.to_string());
                    }
                }
                Ok(None) => return Some(objects),
                // The cluster does not have this kind.
                Err(kube::Error::Api(status)) if status.code == 404 => return Some(objects),
                Err(_) => return None,
            }
        }
    }

    /// Returns the version of the API server, if it can be read.
    pub async fn read_version(&self) -> Option<Text> {
        self.once.apiserver_version().await.ok().map(|it| it.git_version.into())
    }

    /// Adds the scales of the custom resources whose pods have a budget.
    pub async fn read_scales(&self, cluster: &mut Cluster) {
        let namespaces: BTreeSet<_> = cluster.budgets().map(|budget| budget.namespace.clone()).collect();
        let wanted: Vec<_> =
            namespaces.iter().flat_map(|namespace| budget::scales_wanted(cluster, namespace)).collect();
        let read = stream::iter(wanted).map(|(namespace, owner)| async move {
            let scale = scales::read(&self.client, &namespace, &owner).await;
            (owner.uid, scale)
        });
        let read: Vec<_> = read.buffer_unordered(MAX_PARALLEL).collect().await;
        for (uid, scale) in read {
            cluster.record_scale(uid, scale);
        }
    }
}

/// Adds retries for the responses of a busy API server.
fn with_retries(client: Client) -> Client {
    let send = service_fn(move |request: Request<Body>| {
        let client = client.clone();
        async move { client.send(request).await.map_err(BoxError::from) }
    });
    let retry = RetryLayer::new(RetryPolicy::server_retry());
    Client::new(ServiceBuilder::new().layer(retry).service(send), "")
}
