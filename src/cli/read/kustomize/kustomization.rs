//! Reads a kustomization, and finds what it includes.

use std::collections::BTreeSet;
use std::fmt;
use std::path::{Path, PathBuf};

use anyhow::bail;
use drainplan_model::cluster::{read_text, yaml_documents};
use serde_json::{Map, Value};

const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// The fields that change no name, label or number of pods.
const HARMLESS: [&str; 9] = [
    "apiVersion",
    "kind",
    "metadata",
    "resources",
    "images",
    "commonAnnotations",
    "configMapGenerator",
    "secretGenerator",
    "generatorOptions",
];
/// The fields that list manifests and other kustomizations.
const RESOURCES: [&str; 3] = ["resources", "bases", "components"];
/// The fields that list the settings of plugins, or kustomizations of such settings.
const PLUGINS: [&str; 3] = ["generators", "transformers", "validators"];
/// The other fields with paths.
const FILES: [&str; 9] = [
    "configMapGenerator",
    "configurations",
    "crds",
    "openapi",
    "patches",
    "patchesJson6902",
    "patchesStrategicMerge",
    "replacements",
    "secretGenerator",
];

/// The kustomization of a folder.
#[derive(Clone)]
pub struct Kustomization {
    pub file: PathBuf,
    pub(super) folder: PathBuf,
    /// The fields without the external parts; `None` if the file cannot be read. kubectl then says why.
    pub(super) fields: Option<Map<String, Value>>,
    pub(super) external: Vec<External>,
}

/// A part of a kustomization that needs the network or another program.
#[derive(Clone)]
pub enum External {
    Address(String),
    Chart(String),
    Plugin(String),
}

impl External {
    /// Returns what the settings of a plugin need, unless kustomize does the work itself.
    fn of_plugin(settings: &Value) -> Option<Self> {
        match settings.get("kind")?.as_str()? {
            "HelmChartInflationGenerator" => Some(Self::chart(settings)),
            kind => (settings.get("apiVersion")? != "builtin").then(|| Self::Plugin(kind.to_owned())),
        }
    }

    fn chart(settings: &Value) -> Self {
        let name = settings.get("name").or(settings.get("chartName"));
        Self::Chart(name.and_then(Value::as_str).unwrap_or("without a name").to_owned())
    }

    /// Returns the flag that `kubectl kustomize` needs for it, followed by a space.
    pub(super) fn flag(&self) -> &'static str {
        match self {
            Self::Address(_) => "",
            Self::Chart(_) => "--enable-helm ",
            Self::Plugin(_) => "--enable-alpha-plugins ",
        }
    }
}

impl fmt::Display for External {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Address(address) => out.write_str(address),
            Self::Chart(name) => write!(out, "the Helm chart {name}"),
            Self::Plugin(kind) => write!(out, "the output of the plugin {kind}"),
        }
    }
}

pub fn is_kustomization(file: &Path) -> bool {
    NAMES.iter().any(|name| file.ends_with(name))
}

impl Kustomization {
    pub fn of(folder: &Path) -> Option<Self> {
        let file = NAMES.iter().map(|name| folder.join(name)).find(|file| file.is_file())?;
        let json = read_text(&file).ok().and_then(|text| yaml_documents(&text).next()?.ok());
        let mut fields: Option<Map<String, Value>> = json.and_then(|json| serde_json::from_str(&json).ok());
        let empty = Self { file, folder: folder.to_owned(), fields: None, external: Vec::new() };
        let external = fields.as_mut().map_or_default(|fields| empty.take_external(fields));
        Some(Self { fields, external, ..empty })
    }

    /// Removes the external parts from the fields, and returns them.
    fn take_external(&self, fields: &mut Map<String, Value>) -> Vec<External> {
        let mut external = Vec::new();
        for charts in
            ["helmCharts", "helmChartInflationGenerator"].iter().filter_map(|name| fields.remove(*name))
        {
            external.extend(charts.as_array().into_iter().flatten().map(External::chart));
        }
        edit_paths(fields, &mut |path| {
            let is_remote = is_address(path) && !self.folder.join(path).exists();
            external.extend(is_remote.then(|| External::Address(path.to_owned())));
            (!is_remote).then(|| path.to_owned())
        });
        for name in PLUGINS {
            let Some(Value::Array(list)) = fields.get_mut(name) else { continue };
            list.retain(|entry| {
                let before = external.len();
                let settings = self.documents(entry.as_str().unwrap_or_default());
                external.extend(settings.iter().filter_map(External::of_plugin));
                external.len() == before
            });
        }
        external
    }

    /// Returns the documents of an entry that is a path or YAML, or none if one of them cannot be read.
    pub(super) fn documents(&self, entry: &str) -> Vec<Value> {
        let file = self.folder.join(entry);
        let text = if file.is_file() { read_text(&file).unwrap_or_default() } else { entry.to_owned() };
        let documents = yaml_documents(&text).map(|json| serde_json::from_str(&json.ok()?).ok());
        documents.collect::<Option<_>>().unwrap_or_default()
    }

    /// Fails for a missing resource, which kubectl may take for a URL, and for a device, which it may read without end.
    pub(super) fn check_paths(&self) -> anyhow::Result<()> {
        let mut wrong = self.resources().find(|path| !self.folder.join(path).exists()).map(str::to_owned);
        edit_paths(&mut self.fields.clone().unwrap_or_default(), &mut |path| {
            if self.folder.join(path).metadata().is_ok_and(|found| !found.is_file() && !found.is_dir()) {
                wrong = Some(path.to_owned());
            }
            Some(path.to_owned())
        });
        if let Some(path) = wrong {
            bail!("it includes {path:?}, which is no local file or folder, and drainplan fetches nothing");
        }
        Ok(())
    }

    pub(super) fn list(&self, name: &str) -> std::slice::Iter<'_, Value> {
        self.field(name).and_then(Value::as_array).map_or_default(|list| list.iter())
    }

    pub(super) fn field(&self, name: &str) -> Option<&Value> {
        self.fields.as_ref()?.get(name)
    }

    /// Whether it is only a part of other kustomizations.
    pub fn is_component(&self) -> bool {
        self.field("kind").is_some_and(|kind| kind == "Component")
    }

    pub(super) fn resources(&self) -> impl Iterator<Item = &str> {
        RESOURCES.iter().flat_map(|name| self.list(name)).filter_map(Value::as_str)
    }

    /// Returns its resources, if they are in its folder and are applied as they are written.
    pub fn plain_resources(&self) -> Option<Vec<PathBuf>> {
        if self.is_component()
            || !self.external.is_empty()
            || !self.fields.as_ref()?.keys().all(|key| HARMLESS.contains(&key.as_str()))
        {
            return None;
        }
        let is_inside = |path: &str| {
            !path.contains("..") && Path::new(path).is_relative() && self.folder.join(path).exists()
        };
        self.resources().map(|path| is_inside(path).then(|| self.folder.join(path))).collect()
    }

    /// Returns itself, and all kustomizations that it includes.
    pub(super) fn with_bases(self) -> Vec<Self> {
        let mut open = vec![self];
        let mut all = Vec::new();
        let mut seen = BTreeSet::new();
        while let Some(next) = open.pop() {
            if seen.insert(next.folder.canonicalize().ok()) {
                let plugins = PLUGINS.iter().flat_map(|name| next.list(name)).filter_map(Value::as_str);
                open.extend(
                    next.resources().chain(plugins).filter_map(|path| Self::of(&next.folder.join(path))),
                );
                all.push(next);
            }
        }
        all
    }

    /// Returns the real paths of the files that go into it: resources, patches and other kustomizations.
    pub fn inputs(self) -> BTreeSet<PathBuf> {
        let own = self.file.canonicalize().ok();
        let mut inputs = Vec::new();
        for base in self.with_bases() {
            // The values of charts and the settings of plugins are no manifests either.
            let written = base.documents(&base.file.file_name().unwrap_or_default().to_string_lossy());
            let Self { file, folder, .. } = base;
            let mut values: Vec<&Value> = written.iter().collect();
            while let Some(value) = values.pop() {
                match value {
                    // A generator may write KEY=FILE.
                    Value::String(text) => {
                        inputs.extend(text.rsplit('=').next().map(|path| folder.join(path)));
                    }
                    Value::Array(list) => values.extend(list),
                    Value::Object(fields) => values.extend(fields.values()),
                    _ => {}
                }
            }
            inputs.push(file);
        }
        inputs
            .iter()
            .filter_map(|path| path.canonicalize().ok())
            .filter(|path| Some(path) != own.as_ref())
            .collect()
    }

    /// Whether one of the kustomizations that it includes includes it again.
    pub fn is_circular(folder: &Path) -> bool {
        let real = folder.canonicalize().ok();
        let all = Self::of(folder).map_or_default(Self::with_bases);
        all.iter().any(|base| base.resources().any(|path| base.folder.join(path).canonicalize().ok() == real))
    }
}

pub(super) fn folder_of(file: &Path) -> &Path {
    file.parent().filter(|parent| parent.is_dir()).unwrap_or(Path::new("."))
}

/// Returns the replacement of a path, or `None` to remove its entry.
type Edit<'e> = &'e mut dyn FnMut(&str) -> Option<String>;

/// Edits each path and URL in the fields of a kustomization. Some fields may have YAML in the place of a path.
pub(super) fn edit_paths(fields: &mut Map<String, Value>, edit: Edit<'_>) {
    let has_paths =
        |name: &str| RESOURCES.contains(&name) || PLUGINS.contains(&name) || FILES.contains(&name);
    fields.retain(|name, value| !has_paths(name) || edit_entry(name, value, edit));
}

/// Returns whether the entry stays.
fn edit_entry(field: &str, entry: &mut Value, edit: Edit<'_>) -> bool {
    match entry {
        Value::String(text) => {
            // A generator may write KEY=FILE.
            let start = if field == "files" { text.find('=').map_or(0, |at| at + 1) } else { 0 };
            let Some(path) = text.get(start..).and_then(edit) else { return false };
            text.replace_range(start.., &path);
        }
        Value::Array(list) => list.retain_mut(|entry| edit_entry(field, entry, edit)),
        Value::Object(fields) => {
            let stays = |name: &str| fields.get_mut(name).is_none_or(|value| edit_entry(name, value, edit));
            return ["path", "files", "envs", "env"].into_iter().all(stays);
        }
        _ => {}
    }
    true
}

/// Whether an entry begins with a scheme or a host. Any other missing path is a mistake.
fn is_address(entry: &str) -> bool {
    let is_host = |first: &str| !first.starts_with(['.', '{']) && first.contains([':', '.']);
    !entry.contains(char::is_whitespace) && entry.split_once('/').is_some_and(|(first, _)| is_host(first))
}
