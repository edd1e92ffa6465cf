//! Pods behind a Service that stop without a pause.
//!
//! A deleted pod gets SIGTERM at once, but the nodes need a moment to stop sending it requests. Those requests fail, with any tool
//! that drains nodes, unless a preStop hook or the program itself waits.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::cluster::{Cluster, Labels, Manifest, Pod, PreStop, Selector, SelectorIndex};
use k8s_openapi::api::core::v1::Service;
use kube::api::ListParams;
use kube::{Api, ResourceExt as _};
use serde::Serialize;

use crate::cli::args::Scope;
use crate::cli::read::live::Live;
use crate::cli::read::object_fields;
use crate::cli::read::request_errors;
use crate::cli::terminal::output::warn;
use crate::controller::transport::connection::url_path::segment;

/// A workload that may lose requests in a drain. It blocks nothing. Scripts read its JSON, so its keys stay.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Unpaused {
    pub namespace: String,
    pub kind: String,
    pub name: String,
    /// Always `NoPreStopPause`.
    pub remark: &'static str,
    /// The Services that select its pods.
    pub services: BTreeSet<String>,
}

/// Returns the remarks about a cluster. Warns if its Services cannot be read.
pub async fn of_live(live: &Live, scope: &Scope, cluster: &Cluster) -> anyhow::Result<Vec<Unpaused>> {
    if !cluster.pods().any(|pod| stops_at_once(pod)) {
        return Ok(Vec::new());
    }
    let api: Api<Service> = match scope {
        Scope::All => Api::all(live.once()),
        Scope::One(namespace) => Api::namespaced(live.once(), segment(namespace)?),
    };
    match api.list(&ListParams::default()).await {
        Ok(services) => Ok(remarks(cluster, &services.items)),
        Err(error) => {
            warn(&format!(
                "preStop pauses are not checked: {}",
                request_errors::listing("services", live.server(), error)
            ));
            Ok(Vec::new())
        }
    }
}

/// Returns the Services among the objects of files.
pub fn services(manifests: &[&Manifest]) -> Vec<Service> {
    let objects = manifests.iter().map(|manifest| &manifest.object);
    let services = objects.filter(|object| object_fields::kind(object) == "Service");
    services.filter_map(|object| serde_json::from_value(object.clone()).ok()).collect()
}

/// Returns the workloads whose pods these Services select, and that have no preStop hook.
pub fn remarks(cluster: &Cluster, services: &[Service]) -> Vec<Unpaused> {
    let mut by_namespace: BTreeMap<String, Vec<(Selector, String)>> = BTreeMap::new();
    for service in services {
        let balanced = balanced_pods(service).map(|selector| (selector, service.name_any()));
        by_namespace.entry(service.namespace().unwrap_or_default()).or_default().extend(balanced);
    }
    let mut remarks = Vec::new();
    for (namespace, services) in by_namespace {
        let mut workloads: BTreeMap<(&str, &str), foldhash::HashSet<&Labels>> = BTreeMap::new();
        for pod in cluster.pods_in(&namespace).filter(|pod| stops_at_once(pod)) {
            let workload = cluster.workload_of(pod).map_or(("Pod", &*pod.name), |of| (&*of.kind, &*of.name));
            workloads.entry(workload).or_default().insert(&pod.labels);
        }
        let services = SelectorIndex::new(services.iter().map(|(selector, name)| (selector, name)));
        for ((kind, name), labels) in workloads {
            let services: BTreeSet<String> =
                labels.into_iter().flat_map(|labels| services.matching(labels)).cloned().collect();
            if !services.is_empty() {
                let namespace = namespace.clone();
                let kind = kind.to_owned();
                let name = name.to_owned();
                remarks.push(Unpaused { namespace, kind, name, remark: "NoPreStopPause", services });
            }
        }
    }
    remarks
}

/// Whether a drain would evict the pod, and nothing delays its SIGTERM.
fn stops_at_once(pod: &Pod) -> bool {
    let stays = pod.stays() || pod.is_pinned();
    matches!(pod.pre_stop, PreStop::None | PreStop::Pause(0))
        && !stays
        && !pod.finished()
        && !pod.terminating()
}

/// Selects the pods to which a Service passes requests on. The clients of a headless one choose pods themselves.
fn balanced_pods(service: &Service) -> Option<Selector> {
    let spec = service.spec.as_ref()?;
    if spec.cluster_ip.as_deref() == Some("None") || spec.type_.as_deref() == Some("ExternalName") {
        return None;
    }
    Selector::of_service(service)
}
