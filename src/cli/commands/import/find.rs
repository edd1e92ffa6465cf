//! Finds the DaemonSet of kured, and the objects that its settings depend on.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result, bail, ensure};
use k8s_openapi::api::apps::v1::DaemonSet;
use k8s_openapi::api::core::v1::{ConfigMap, Container, Node, PodSpec, Secret};
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams, ObjectMeta, TypeMeta};
use kube::{Api, Client, ResourceExt as _};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::cli::args::Global;
use crate::cli::read::live::Live;
use crate::cli::read::object_fields::{kind, text};
use crate::cli::read::{folders, source};
use crate::cli::terminal::output::warn;
use crate::cluster::{self, Accept, Notes, manifests};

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
}

/// The group and the kind of objects that may monitor kured, or create its sentinel.
const NEIGHBOURS: [(&str, &str); 6] = [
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
    kured.nodes = Api::all(client.clone())
        .list(&ListParams::default())
        .await
        .map(|list| list.items)
        .unwrap_or_default();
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

pub fn in_files(global: &Global, name: Option<&str>) -> Result<Kured> {
    let (mut notes, mut objects) = (Notes::default(), Vec::new());
    let mut other_format = None;
    for path in folders::files(&global.from, &mut notes)? {
        let (file, text) = source::read(&path)?;
        let found = manifests(&file, &text, Accept::All, &mut notes);
        let is_yaml = path
            .extension()
            .is_none_or(|it| ["yaml", "yml", "json"].iter().any(|known| it.eq_ignore_ascii_case(known)));
        if found.is_empty() && !is_yaml {
            other_format.get_or_insert(file);
        }
        objects.extend(found.into_iter().map(|it| it.object));
    }
    let (found, skipped) = (among(&objects, global.namespace.as_deref(), name), source::skipped(&notes));
    if let (Err(_), Some(file)) = (&found, other_format) {
        bail!(
            "{file} is no Kubernetes manifest. Remove --from, so that the command reads kured from the cluster"
        );
    }
    ensure!(
        found.is_ok() || skipped.is_empty(),
        "kured may be in what cannot be read. For a template, remove --from, so that the command reads the cluster: {}",
        skipped.join("; ")
    );
    for warning in skipped {
        warn(&warning);
    }
    found
}

pub fn among(objects: &[Value], namespace: Option<&str>, name: Option<&str>) -> Result<Kured> {
    let found: Vec<DaemonSet> = of_kind(objects).collect();
    let are_valid = found.len() == objects.iter().filter(|object| kind(object) == "DaemonSet").count();
    let Some(mut kured) = only(found, namespace, name)? else {
        // The error of the decoder would quote the value.
        ensure!(
            are_valid,
            "a DaemonSet in the files is invalid; kubectl apply --dry-run=server names the field"
        );
        bail!(
            "the files have no DaemonSet that runs kured. For a HelmRelease or for values, remove --from, or pass the output of helm template"
        );
    };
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
    Ok(kured)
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
        crate::api::words::list(&found.iter().map(Kured::key).collect::<Vec<_>>())
    );
    Ok(found.pop())
}
