//! Finds the values of kured's chart where people keep them: in a HelmRelease, an Application, a HelmChart, a kustomization, or a file.
//!
//! Say a HelmRelease takes `configuration.notifyUrl` from a Secret. The values then get `$(VALUE_1)` there, and the pod gets a variable
//! with that name. So the flags find the Secret in the same way as for a DaemonSet.

use std::path::Path;

use anyhow::{Result, ensure};
use drainplan_model::api::words::list;
use drainplan_model::cluster::yaml_documents;
use serde_json::{Value, json};

use super::chart::{Release, are_values};
use crate::cli::read::object_fields::{kind, text};

/// No list of values is longer.
const MAX_INDEX: usize = 100;

/// A document of a file. It need not be a Kubernetes object.
pub struct Document {
    pub file: String,
    pub content: Value,
}

impl Document {
    /// Returns the documents of a text that can be read.
    pub fn all(file: &str, text: &str) -> Vec<Self> {
        let contents = yaml_documents(text).filter_map(|json| serde_json::from_str(&json.ok()?).ok());
        contents.map(|content| Self { file: file.to_owned(), content }).collect()
    }

    /// Returns the values for kured, if this is a file of values: of its own chart, or of a chart around it.
    fn values(&self) -> Option<&Value> {
        if !kind(&self.content).is_empty() {
            return None;
        }
        nested(&self.content).or(are_values(&self.content).then_some(&self.content))
    }
}

/// Returns the values that a parent chart passes to kured.
fn nested(values: &Value) -> Option<&Value> {
    let mut charts = values.as_object()?.iter();
    charts
        .find(|(name, inner)| inner.is_object() && (*name == "kured" || are_values(inner)))
        .map(|(_, inner)| inner)
}

fn is_kured(chart: &str) -> bool {
    chart
        .trim_end_matches('/')
        .rsplit('/')
        .next()
        .is_some_and(|name| name == "kured" || name.starts_with("kured-"))
}

fn items<'v>(object: &'v Value, pointer: &str) -> &'v [Value] {
    object.pointer(pointer).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// Returns the installations that objects describe.
pub fn in_objects(documents: &[Document]) -> Vec<Release> {
    let mut all = Vec::new();
    for Document { file, content: object } in documents {
        match kind(object) {
            "HelmRelease" => all.extend(of_helm_release(object, documents)),
            "HelmChart" => all.extend(of_helm_chart(object)),
            "Application" => {
                let sources =
                    object.pointer("/spec/source").into_iter().chain(items(object, "/spec/sources"));
                all.extend(sources.filter_map(|source| of_application(object, source, documents)));
            }
            _ => all.extend(
                items(object, "/helmCharts")
                    .iter()
                    .filter_map(|chart| of_kustomization(file, object, chart, documents)),
            ),
        }
    }
    all
}

/// Returns the installation that files of values describe. As with Helm, a later file takes precedence, if the user has `named` them.
pub fn in_values(documents: &[Document], named: bool) -> Result<Option<Release>> {
    let found: Vec<(&str, &Value)> =
        documents.iter().filter_map(|it| Some((&*it.file, it.values()?))).collect();
    let files: Vec<&str> = found.iter().map(|(file, _)| *file).collect();
    ensure!(
        named || files.len() < 2,
        "several files have values for kured: {}. Name those of one cluster with --from, in the order of Helm",
        list(&files)
    );
    let mut release = Release {
        name: "kured".to_owned(),
        source: format!("the values in {}", list(&files)),
        ..Release::default()
    };
    for (_, values) in &found {
        release.merge(values);
    }
    Ok((!found.is_empty()).then_some(release))
}

fn of_helm_release(object: &Value, documents: &[Document]) -> Option<Release> {
    let mut release = Release::of(object, "helm.toolkit.fluxcd.io/name", "/spec/chart/spec/version");
    let (single, whole): (Vec<&Value>, Vec<&Value>) =
        items(object, "/spec/valuesFrom").iter().partition(|from| from.get("targetPath").is_some());
    let key_of = |from| Some(text(from, "/valuesKey")).filter(|key| !key.is_empty()).unwrap_or("values.yaml");
    for from in whole {
        let (store, name) = (kind(from), text(from, "/name"));
        let stored = documents
            .iter()
            .map(|it| &it.content)
            .find(|it| kind(it) == "ConfigMap" && store == "ConfigMap" && text(it, "/metadata/name") == name);
        // Without the ConfigMap, a kustomization generates it from a file.
        let generated = documents.iter().filter(|it| store == "ConfigMap" && it.values().is_some());
        let generated: Vec<_> = generated.collect();
        match (stored.and_then(|map| map.get("data")?.get(key_of(from))?.as_str()), generated.as_slice()) {
            (Some(yaml), _) => release.merge_text(yaml, &format!("ConfigMap {name}")),
            (None, [only]) => release.merge(&only.content),
            (None, _) => release.not_read.push(format!("The values in {store} {name} are missing here. Remove --from, so that the command reads the cluster.")),
        }
    }
    object.pointer("/spec/values").into_iter().for_each(|values| release.merge(values));
    for from in single {
        let variable = format!("VALUE_{}", release.variables.len() + 1);
        let reference = if kind(from) == "Secret" { "secretKeyRef" } else { "configMapKeyRef" };
        let path = text(from, "/targetPath");
        if path.contains("configuration.") || path.contains("extraArgs.") {
            release.set(path, json!(format!("$({variable})")));
            release.variables.push(json!({"name": variable, "valueFrom": {reference: {"name": text(from, "/name"), "key": key_of(from)}}}));
        } else {
            release.not_read.push(format!(
                "The value {path} comes from {} {}.",
                kind(from),
                text(from, "/name")
            ));
        }
    }
    if object.pointer("/spec/postRenderers/0").is_some() {
        release.not_read.push(
            "postRenderers may change the DaemonSet. Remove --from, so that the command reads the cluster."
                .to_owned(),
        );
    }
    let chart = ["/spec/chart/spec/chart", "/spec/chartRef/name"].map(|field| text(object, field));
    release.of_chart(chart.into_iter().any(is_kured))
}

fn of_application(object: &Value, source: &Value, documents: &[Document]) -> Option<Release> {
    let mut release = Release::of(object, "argocd.argoproj.io/instance", "");
    release.namespace =
        Some(text(object, "/spec/destination/namespace").to_owned()).filter(|it| !it.is_empty());
    release.version = Some(text(source, "/targetRevision").to_owned());
    for file in items(source, "/helm/valueFiles").iter().filter_map(Value::as_str) {
        release.merge_file(file, documents);
    }
    match source.pointer("/helm/valuesObject") {
        Some(values) => release.merge(values),
        None => release.merge_text(text(source, "/helm/values"), "helm.values"),
    }
    for parameter in items(source, "/helm/parameters") {
        release.set_text(text(parameter, "/name"), parameter.get("value"));
    }
    release.of_chart(
        is_kured(text(source, "/chart"))
            || (text(source, "/repoURL").starts_with("oci://") && is_kured(text(source, "/repoURL"))),
    )
}

/// The HelmChart of k3s and RKE2.
fn of_helm_chart(object: &Value) -> Option<Release> {
    let mut release = Release::of(object, "", "/spec/version");
    release.merge_text(text(object, "/spec/valuesContent"), "valuesContent");
    for (path, value) in object.pointer("/spec/set").and_then(Value::as_object).into_iter().flatten() {
        release.set_text(path, Some(value));
    }
    for secret in items(object, "/spec/valuesSecrets") {
        release.not_read.push(format!("The values in Secret {} are missing here.", text(secret, "/name")));
    }
    release.of_chart(is_kured(text(object, "/spec/chart")))
}

fn of_kustomization(
    file: &str,
    kustomization: &Value,
    chart: &Value,
    documents: &[Document],
) -> Option<Release> {
    let namespace = [chart, kustomization].into_iter().find_map(|it| it.get("namespace")?.as_str());
    let mut release = Release {
        name: "kured".to_owned(),
        namespace: namespace.map(str::to_owned),
        source: format!("the chart in {file}"),
        version: Some(text(chart, "/version").to_owned()),
        ..Release::default()
    };
    for name in files_of_values(chart) {
        release.merge_file(name, documents);
    }
    chart.get("valuesInline").into_iter().for_each(|values| release.merge(values));
    if ["patches", "patchesStrategicMerge", "patchesJson6902"]
        .iter()
        .any(|field| kustomization.get(field).is_some())
    {
        release.not_read.push("The patches of the kustomization may change the DaemonSet. Remove --from, so that the command reads the cluster.".to_owned());
    }
    release.of_chart(is_kured(text(chart, "/name")))
}

/// Returns the files that an entry of `helmCharts` names.
pub fn files_of_values(chart: &Value) -> impl Iterator<Item = &str> {
    chart
        .get("valuesFile")
        .into_iter()
        .chain(items(chart, "/additionalValuesFiles"))
        .filter_map(Value::as_str)
}

impl Release {
    /// Begins with the name of an object. Its tool marks what it installs with `label`, and `version` is a path in the object.
    fn of(object: &Value, label: &str, version: &str) -> Self {
        let name = text(object, "/metadata/name");
        Self {
            name: name.to_owned(),
            namespace: Some(text(object, "/metadata/namespace").to_owned()).filter(|it| !it.is_empty()),
            source: format!("{} {name}", kind(object)),
            labels: if label.is_empty() { json!({}) } else { json!({label: name}) },
            version: Some(text(object, version).to_owned()),
            ..Self::default()
        }
    }

    /// Returns the release if it installs kured, by itself or below another chart.
    fn of_chart(mut self, is_kured: bool) -> Option<Self> {
        if !are_values(&self.values)
            && let Some(inner) = nested(&self.values).cloned()
        {
            let is_enabled = inner.get("enabled") != Some(&json!(false));
            (self.values, self.version) = (inner, None);
            return is_enabled.then_some(self);
        }
        (is_kured || are_values(&self.values)).then_some(self)
    }

    /// Unlike a merge patch, this keeps null, which later removes a default of the chart.
    fn merge(&mut self, values: &Value) {
        fn merge(old: &mut Value, new: &Value) {
            match (old, new) {
                (Value::Object(old), Value::Object(new)) => {
                    for (key, new) in new {
                        merge(old.entry(key).or_insert(Value::Null), new);
                    }
                }
                (old, new) => new.clone_into(old),
            }
        }
        if values.is_object() {
            merge(&mut self.values, values);
        }
    }

    fn merge_text(&mut self, yaml: &str, place: &str) {
        match Document::all(place, yaml).first() {
            Some(document) if document.content.is_object() => self.merge(&document.content),
            _ if yaml.lines().all(|line| line.trim().is_empty() || line.trim().starts_with('#')) => {}
            _ => self.not_read.push(format!("{place} is a template, or no valid YAML.")),
        }
    }

    /// Merges the document whose path ends most like this one. The root of the repository is unknown.
    fn merge_file(&mut self, file: &str, documents: &[Document]) {
        let shared = |document: &&Document| {
            Path::new(&document.file)
                .iter()
                .rev()
                .zip(Path::new(file).iter().rev())
                .take_while(|(a, b)| a == b)
                .count()
        };
        let plain = documents.iter().filter(|it| kind(&it.content).is_empty() && shared(it) > 0);
        match plain.max_by_key(|it| (shared(it), it.values().is_some())) {
            Some(document) => self.merge(&document.content),
            None => {
                self.not_read
                    .push(format!("The values in {file} are missing here. Add that file to --from."));
            }
        }
    }

    /// Sets a value as `helm --set` does, which gives texts their types.
    fn set_text(&mut self, path: &str, value: Option<&Value>) {
        let typed = |text: &str| match text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) {
            Some(items) => json!(items.split(',').collect::<Vec<_>>()),
            None => serde_json::from_str(text)
                .ok()
                .filter(|it: &Value| it.is_boolean() || it.is_i64() || it.is_null())
                .unwrap_or(json!(text)),
        };
        self.set(path, value.map_or_default(|value| value.as_str().map_or_else(|| value.clone(), typed)));
    }

    /// Sets a value by a path such as `configuration.rebootDays[0]`, in which `\.` is a dot within a key.
    fn set(&mut self, path: &str, value: Value) {
        let mut place = &mut self.values;
        for part in path.replace("\\.", "\0").split('.').take(MAX_INDEX) {
            let (key, index) = part
                .split_once('[')
                .map_or((part, None), |(key, rest)| (key, rest.trim_end_matches(']').parse::<usize>().ok()));
            if !place.is_object() {
                *place = json!({});
            }
            let Value::Object(fields) = place else { return };
            place = fields.entry(key.replace('\0', ".")).or_insert(Value::Null);
            if let Some(index) = index.map(|index| index.min(MAX_INDEX)) {
                let mut items = place.as_array().cloned().unwrap_or_default();
                items.resize(items.len().max(index + 1), Value::Null);
                *place = Value::Array(items);
                let Some(item) = place.get_mut(index) else { return };
                place = item;
            }
        }
        *place = value;
    }
}
