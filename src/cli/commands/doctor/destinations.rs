//! The namespaces that Argo CD and Flux give to the manifests of a folder.
//!
//! Say an Application has the path `apps/queue` and the destination `mail`. A PDB in `site/apps/queue/pdb.yaml` without a namespace is
//! then in `mail`. The root of the repository is unknown, so a folder counts if its path ends with that of the Application.

use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};

use drainplan_model::cluster::Manifest;
use serde_json::{Value, json};

use crate::cli::read::object_fields::{kind, set_namespace, text};

struct Destination {
    namespace: String,
    /// Flux also replaces a namespace that is written.
    replaces: bool,
}

/// The destinations by their paths.
pub struct Destinations(BTreeMap<PathBuf, Destination>);

impl Destinations {
    pub fn of<'o>(objects: impl Iterator<Item = &'o Value>) -> Self {
        let mut all = BTreeMap::new();
        for object in objects {
            let (namespace, replaces) = match (text(object, "/apiVersion").split('/').next(), kind(object)) {
                (Some("argoproj.io"), "Application") => (text(object, "/spec/destination/namespace"), false),
                (Some("kustomize.toolkit.fluxcd.io"), "Kustomization") => {
                    (text(object, "/spec/targetNamespace"), true)
                }
                _ => continue,
            };
            let sources = object.pointer("/spec/sources").and_then(Value::as_array).into_iter().flatten();
            for source in
                ["/spec", "/spec/source"].into_iter().filter_map(|field| object.pointer(field)).chain(sources)
            {
                let path: PathBuf = Path::new(text(source, "/path"))
                    .components()
                    .filter(|part| matches!(part, Component::Normal(_)))
                    .collect();
                if !namespace.is_empty() && !namespace.contains("${") && !path.as_os_str().is_empty() {
                    all.entry(path)
                        .or_insert_with(|| Destination { namespace: namespace.to_owned(), replaces });
                }
            }
        }
        Self(all)
    }

    /// Gives the objects of a file the namespace of its nearest folder that has one.
    pub fn apply<'m>(&self, file: &Path, manifests: impl Iterator<Item = &'m mut Manifest>) {
        let Some(Destination { namespace, replaces }) = self.of_file(file) else { return };
        for manifest in manifests {
            if *replaces {
                json_patch::merge(&mut manifest.object, &json!({"metadata": {"namespace": null}}));
            }
            set_namespace(std::slice::from_mut(manifest), namespace);
        }
    }

    fn of_file(&self, file: &Path) -> Option<&Destination> {
        if self.0.is_empty() {
            return None;
        }
        let file = std::path::absolute(file).ok()?;
        file.ancestors().skip(1).find_map(|folder| {
            let mut ends = (0..folder.components().count())
                .map(|start| folder.components().skip(start).collect::<PathBuf>());
            ends.find_map(|end| self.0.get(&end))
        })
    }
}
