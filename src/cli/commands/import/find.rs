//! Finds the DaemonSet of kured, and the objects that its settings depend on.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result, bail, ensure};
use k8s_openapi::api::apps::v1::DaemonSet;
use k8s_openapi::api::core::v1::{ConfigMap, Container, Node, PodSpec, Secret};
use kube::api::{ListParams, ObjectMeta};
use kube::{Api, ResourceExt as _};
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::cli::args::Global;
use crate::cli::read::live::Live;
use crate::cli::read::object_fields::kind;
use crate::cli::read::{folders, source};
use crate::cli::terminal::output::warn;
use crate::cluster::{Accept, Notes, manifests};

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
    pub container: Container,
    /// The place of the container in the pod.
    pub index: usize,
    /// The content of those that could be read.
    pub stores: BTreeMap<Store, BTreeMap<String, String>>,
    /// Empty if they could not be read.
    pub nodes: Vec<Node>,
}

impl Kured {
    fn of(daemon_set: DaemonSet, default_namespace: &str) -> Option<Self> {
        let (name, namespace) =
            (daemon_set.name_any(), daemon_set.namespace().unwrap_or_else(|| default_namespace.to_owned()));
        let pod = daemon_set.spec.template.spec?;
        let index = pod.containers.iter().position(|container| {
            let mut names =
                container.image.iter().chain(container.command.iter().flatten()).chain([&container.name]);
            names.any(|name| is_kured(name))
        })?;
        let container = pod.containers.get(index)?.clone();
        Some(Self {
            namespace,
            name,
            metadata: daemon_set.metadata,
            pod,
            container,
            index,
            stores: BTreeMap::new(),
            nodes: Vec::new(),
        })
    }

    pub fn key(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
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

/// Whether an image or a path names kured.
pub fn is_kured(name: &str) -> bool {
    name.rsplit('/').next().and_then(|last| last.split([':', '@']).next()) == Some("kured")
}

pub async fn in_cluster(global: &Global, name: Option<&str>) -> Result<Kured> {
    let client = Live::connect(global).await?.reader();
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
        Api::all(client).list(&ListParams::default()).await.map(|list| list.items).unwrap_or_default();
    Ok(kured)
}

pub fn in_files(global: &Global, name: Option<&str>) -> Result<Kured> {
    let (mut notes, mut objects) = (Notes::default(), Vec::new());
    for path in folders::files(&global.from, &mut notes)? {
        let (file, text) = source::read(&path)?;
        objects.extend(manifests(&file, &text, Accept::All, &mut notes).into_iter().map(|it| it.object));
    }
    let (found, skipped) = (among(&objects, global.namespace.as_deref(), name), source::skipped(&notes));
    ensure!(
        found.is_ok() || skipped.is_empty(),
        "kured may be in what cannot be read: {}",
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
