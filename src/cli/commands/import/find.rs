//! Finds the DaemonSet of kured, and the objects that its settings depend on.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::cluster;
use k8s_openapi::api::apps::v1::DaemonSet;
use k8s_openapi::api::core::v1::{ConfigMap, Container, Node, PodSpec, Secret};
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, ObjectMeta, TypeMeta};
use kube::{Api, Client, ResourceExt as _};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::cli::args::Global;
use crate::cli::read::live::Live;
use crate::cli::read::object_fields::{kind, text};

/// A Secret or a ConfigMap in the namespace of kured.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Store {
    pub is_secret: bool,
    pub name: String,
}

pub struct Kured {
    pub namespace: String,
    pub name: String,
    pub metadata: ObjectMeta,
    pub pod: PodSpec,
    pub pod_metadata: ObjectMeta,
    pub container: Container,
    /// The content of those that could be read.
    pub stores: BTreeMap<Store, BTreeMap<String, String>>,
    /// Empty if they could not be read.
    pub nodes: Vec<Node>,
    /// The objects of [`NEIGHBOURS`].
    pub neighbours: Vec<Value>,
    /// The kinds of them that the cluster has, and that could not be read.
    pub unread: Vec<&'static str>,
    /// The name of the context in the kubeconfig.
    pub context: Option<String>,
    /// Where the settings are, such as `HelmRelease kured`.
    pub source: String,
    /// Sentences about values of the chart that have no effect, and about those that the files do not have.
    pub ignored: Vec<String>,
    pub not_read: Vec<String>,
}

/// The group and the kind of objects that may monitor kured, create its sentinel, or rely on its labels.
const NEIGHBOURS: [(&str, &str); 7] = [
    ("upgrade.cattle.io", "Plan"),
    ("apps", "DaemonSet"),
    ("batch", "CronJob"),
    ("", "Service"),
    ("monitoring.coreos.com", "ServiceMonitor"),
    ("monitoring.coreos.com", "PodMonitor"),
    ("monitoring.coreos.com", "PrometheusRule"),
];

impl Kured {
    fn of(daemon_set: DaemonSet, default_namespace: &str) -> Option<Self> {
        let (name, namespace) =
            (daemon_set.name_any(), daemon_set.namespace().unwrap_or_else(|| default_namespace.to_owned()));
        let pod = daemon_set.spec.template.spec?;
        let runs_kured = |container: &&Container| {
            let words = container.command.iter().chain(&container.args).flatten();
            cluster::runs_kured(container.image.as_deref().unwrap_or_default(), words.map(String::as_str))
        };
        let container = pod.containers.iter().find(runs_kured)?.clone();
        Some(Self {
            source: format!("DaemonSet {namespace}/{name}"),
            ignored: Vec::new(),
            not_read: Vec::new(),
            namespace,
            name,
            metadata: daemon_set.metadata,
            pod,
            pod_metadata: daemon_set.spec.template.metadata.unwrap_or_default(),
            container,
            stores: BTreeMap::new(),
            nodes: Vec::new(),
            neighbours: Vec::new(),
            unread: Vec::new(),
            context: None,
        })
    }

    pub fn key(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }

    /// Returns the neighbours of a kind, without kured itself.
    pub fn neighbours(&self, wanted: &'static str) -> impl Iterator<Item = &Value> {
        let is_other = move |object: &Value| wanted != "DaemonSet" || self.key_of(object) != self.key();
        self.neighbours.iter().filter(move |object| kind(object) == wanted && is_other(object))
    }

    /// Returns the namespace and the name of a neighbour. In a file it may lack the namespace, as kured does.
    pub fn key_of(&self, object: &Value) -> String {
        let namespace = Some(text(object, "/metadata/namespace")).filter(|it| !it.is_empty());
        format!("{}/{}", namespace.unwrap_or(&self.namespace), text(object, "/metadata/name"))
    }

    fn add_config_map(&mut self, map: ConfigMap) {
        self.stores.insert(Store { is_secret: false, name: map.name_any() }, map.data.unwrap_or_default());
    }

    fn add_secret(&mut self, secret: Secret) {
        let store = Store { is_secret: true, name: secret.name_any() };
        let data = secret
            .data
            .into_iter()
            .flatten()
            .map(|(key, bytes)| (key, String::from_utf8_lossy(&bytes.0).into_owned()));
        self.stores.insert(store, data.chain(secret.string_data.into_iter().flatten()).collect());
    }

    /// Returns the stores of which all keys are variables, each with their prefix.
    pub fn whole_stores(&self) -> impl Iterator<Item = (Store, &str)> {
        self.container.env_from.iter().flatten().filter_map(|from| {
            let secret = from.secret_ref.as_ref().map(|it| &it.name);
            let name = secret.or(from.config_map_ref.as_ref().map(|it| &it.name))?.clone();
            Some((Store { is_secret: secret.is_some(), name }, from.prefix.as_deref().unwrap_or_default()))
        })
    }
}

/// Returns the store and the key that a variable refers to.
pub fn key_of(variable: &k8s_openapi::api::core::v1::EnvVar) -> Option<(Store, &str)> {
    let from = variable.value_from.as_ref()?;
    let secret = from.secret_key_ref.as_ref().map(|it| (&it.name, &it.key));
    let (name, key) = secret.or(from.config_map_key_ref.as_ref().map(|it| (&it.name, &it.key)))?;
    Some((Store { is_secret: secret.is_some(), name: name.clone() }, key))
}

pub async fn in_cluster(global: &Global, name: Option<&str>) -> Result<Kured> {
    let live = Live::connect(global).await?;
    let client = live.reader();
    let api = global
        .namespace
        .as_ref()
        .map_or_else(|| Api::all(client.clone()), |only| Api::namespaced(client.clone(), only));
    let all = api
        .list(&ListParams::default())
        .await
        .context("cannot list DaemonSets; -n limits that to one namespace")?;
    let mut kured =
        only(all.items, global.namespace.as_deref(), name)?.context("found no DaemonSet that runs kured")?;
    let referred = kured.container.env.iter().flatten().filter_map(key_of).chain(kured.whole_stores());
    // The values name whatever cannot be read here.
    for Store { is_secret, name } in referred.map(|(store, _)| store).collect::<BTreeSet<_>>() {
        if is_secret {
            _ = Api::namespaced(client.clone(), &kured.namespace)
                .get(&name)
                .await
                .map(|it| kured.add_secret(it));
        } else {
            _ = Api::namespaced(client.clone(), &kured.namespace)
                .get(&name)
                .await
                .map(|it| kured.add_config_map(it));
        }
    }
    kured.nodes =
        Api::all(client.clone()).list(&ListParams::default()).await.map_or_default(|list| list.items);
    add_neighbours(&client, &mut kured).await;
    kured.context = live.target().context_name().map(str::to_owned);
    Ok(kured)
}

/// Monitors and rules are often in the namespace of Prometheus. Without the right for all namespaces, kured's own has to do.
async fn add_neighbours(client: &Client, kured: &mut Kured) {
    for (group, kind) in NEIGHBOURS {
        let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(group, "v1", kind));
        let beside = Api::<DynamicObject>::namespaced_with(client.clone(), &kured.namespace, &resource);
        let everywhere = (kind != "Service").then(|| Api::all_with(client.clone(), &resource));
        let mut listed = everywhere.as_ref().unwrap_or(&beside).list(&ListParams::default()).await;
        if matches!(&listed, Err(kube::Error::Api(status)) if status.code == 404) {
            continue;
        }
        if listed.is_err() {
            kured.unread.push(kind);
            listed = beside.list(&ListParams::default()).await;
        }
        for mut object in listed.into_iter().flatten() {
            object.types =
                Some(TypeMeta { api_version: resource.api_version.clone(), kind: kind.to_owned() });
            kured.neighbours.push(json!(object));
        }
    }
}

/// Returns the kured of some objects, if they have its DaemonSet.
pub fn among(objects: &[Value], namespace: Option<&str>, name: Option<&str>) -> Result<Option<Kured>> {
    let found: Vec<DaemonSet> = of_kind(objects).collect();
    let are_valid = found.len() == objects.iter().filter(|object| kind(object) == "DaemonSet").count();
    let Some(mut kured) = only(found, namespace, name)? else {
        // The error of the decoder would quote the value.
        ensure!(
            are_valid,
            "a DaemonSet in the files is invalid; kubectl apply --dry-run=server names the field"
        );
        return Ok(None);
    };
    ensure!(
        kured.container.image.is_some(),
        "{} has no image, so it is only a patch, and lacks the other settings. Name the folder of its kustomization, or remove --from",
        kured.source
    );
    let own = kured.namespace.clone();
    let is_beside =
        |metadata: &ObjectMeta| metadata.namespace.as_ref().is_none_or(|namespace| *namespace == own);
    of_kind::<ConfigMap>(objects)
        .filter(|it| is_beside(&it.metadata))
        .for_each(|it| kured.add_config_map(it));
    of_kind::<Secret>(objects).filter(|it| is_beside(&it.metadata)).for_each(|it| kured.add_secret(it));
    kured.nodes = of_kind(objects).collect();
    let is_neighbour = |object: &&Value| NEIGHBOURS.iter().any(|(_, wanted)| kind(object) == *wanted);
    kured.neighbours = objects.iter().filter(is_neighbour).cloned().collect();
    Ok(Some(kured))
}

/// Returns the valid objects of a kind, without those that SOPS has encrypted.
fn of_kind<K: k8s_openapi::Resource + DeserializeOwned>(objects: &[Value]) -> impl Iterator<Item = K> {
    objects
        .iter()
        .filter(|object| kind(object) == K::KIND && object.get("sops").is_none())
        .filter_map(|object| K::deserialize(object).ok())
}

fn only(all: Vec<DaemonSet>, namespace: Option<&str>, name: Option<&str>) -> Result<Option<Kured>> {
    let mut found: Vec<Kured> =
        all.into_iter().filter_map(|it| Kured::of(it, namespace.unwrap_or("kube-system"))).collect();
    found.retain(|it| {
        namespace.is_none_or(|wanted| wanted == it.namespace) && name.is_none_or(|wanted| wanted == it.name)
    });
    ensure!(
        found.len() < 2,
        "several DaemonSets run kured: {}. The chart has one plan, so choose one with import kured NAME -n NAMESPACE",
        drainplan_model::api::words::list(&found.iter().map(Kured::key).collect::<Vec<_>>())
    );
    Ok(found.pop())
}
