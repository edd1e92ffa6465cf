//! Renders the part of a kustomization that needs no network, no Helm and no plugin.
//!
//! kustomize cannot leave anything out. So it gets copies of the kustomizations in a temporary folder, which list only local files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use drainplan_model::api::shell_word;
use drainplan_model::cluster::{Accept, Notes, manifests, read_text};
use serde_json::{Map, Value, json};

use super::kubectl;
use super::kustomization::{External, Kustomization, edit_paths, folder_of, is_kustomization};

/// The fields that generate objects, and the kind of these objects.
const GENERATORS: [(&str, &str); 2] = [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")];

/// A kustomization that also has external parts.
pub struct LocalPart {
    folder: PathBuf,
    /// The kustomization, followed by those that it includes.
    all: Vec<Kustomization>,
}

impl LocalPart {
    /// Returns `None` for other files, and for a kustomization that is all local.
    pub fn of(file: &Path) -> Option<Self> {
        let folder = is_kustomization(file).then(|| folder_of(file))?;
        let part = Self { folder: folder.to_owned(), all: Kustomization::of(folder)?.with_bases() };
        let is_partial = part.left_out().next().is_some();
        is_partial.then_some(part)
    }

    /// Returns the parts that are not rendered.
    pub fn left_out(&self) -> impl Iterator<Item = &External> {
        self.all.iter().flat_map(|base| &base.external)
    }

    /// Returns the command that renders the whole kustomization.
    pub fn command(&self) -> String {
        let flags: BTreeSet<&str> = self.left_out().map(External::flag).collect();
        let folder = self.folder.display().to_string();
        format!("kubectl kustomize {}{}", String::from_iter(flags), shell_word(&folder))
    }

    /// Returns the local objects as YAML.
    pub fn render(&self) -> anyhow::Result<String> {
        self.all.iter().try_for_each(Kustomization::check_paths)?;
        let own: Vec<Names> = self.all.iter().map(Names::of).collect::<anyhow::Result<_>>()?;
        if own.iter().all(|names| names.by_kind.is_empty()) {
            return Ok(String::new());
        }
        let numbers =
            self.all.iter().enumerate().map(|(number, base)| Ok((base.folder.canonicalize()?, number)));
        let numbers: BTreeMap<PathBuf, usize> = numbers.collect::<std::io::Result<_>>()?;
        let copies = tempfile::Builder::new().prefix("drainplan-").tempdir()?;
        for (number, base) in self.all.iter().enumerate() {
            let copy = copies.path().join(number.to_string());
            fs::create_dir(&copy)?;
            let Some(mut fields) = base.fields.clone() else {
                anyhow::bail!("{} is no valid kustomization", base.file.display());
            };
            let own_of = |of: &Kustomization| own.get(*numbers.get(&of.folder.canonicalize().ok()?)?);
            // A component changes the objects of the kustomization that includes it.
            let local = LocalObjects(if base.is_component() {
                own.iter().collect()
            } else {
                base.clone().with_bases().iter().filter_map(own_of).collect()
            });
            local.keep_their_changes(base, &mut fields);
            edit_paths(&mut fields, &mut |path| {
                let Ok(real) = base.folder.join(path).canonicalize() else { return Some(path.to_owned()) };
                Some(numbers.get(&real).map_or_else(|| real.display().to_string(), |of| format!("../{of}")))
            });
            // kustomize refuses a kustomization without any field.
            fields.entry("resources").or_insert(json!([]));
            fs::write(copy.join("kustomization.yaml"), Value::Object(fields).to_string())?;
        }
        // An error begins with the chain of the copies, whose paths tell the user nothing.
        kubectl::run(&copies.path().join("0")).map_err(|error| {
            anyhow::anyhow!("{}", format!("{error:#}").rsplit("': ").next().unwrap_or_default())
        })
    }
}

/// The names that one kustomization gives, without those of its bases.
#[derive(Default)]
struct Names {
    by_kind: BTreeMap<String, BTreeSet<String>>,
    /// The prefixes and suffixes that it adds. A patch may use the longer name.
    affixes: Vec<String>,
}

impl Names {
    fn of(base: &Kustomization) -> anyhow::Result<Self> {
        let mut names = Self::default();
        let mut add = |kind: &str, name: &str| {
            names.by_kind.entry(kind.to_owned()).or_default().insert(name.to_owned())
        };
        let mut notes = Notes::default();
        let transformers = base.list("transformers").filter_map(Value::as_str);
        let mut objects: Vec<Value> = transformers.flat_map(|entry| base.documents(entry)).collect();
        for file in base.resources().map(|path| base.folder.join(path)).filter(|path| path.is_file()) {
            let read = manifests(&file.display().to_string(), &read_text(&file)?, Accept::All, &mut notes);
            objects.extend(read.into_iter().map(|manifest| manifest.object));
        }
        anyhow::ensure!(notes.skipped.is_empty(), "{}", notes.skipped.join("; "));
        for object in &objects {
            add(text(object, "/kind"), text(object, "/metadata/name"));
        }
        for (field, kind) in GENERATORS {
            for generator in base.list(field).filter(|generator| creates(generator)) {
                add(kind, text(generator, "/name"));
            }
        }
        let of_transformers = objects.iter().flat_map(|of| [of.get("prefix"), of.get("suffix")]);
        let affixes = of_transformers.chain([base.field("namePrefix"), base.field("nameSuffix")]);
        names.affixes = affixes.filter_map(|affix| Some(affix?.as_str()?.to_owned())).collect();
        Ok(names)
    }
}

/// The local objects that a kustomization can change.
struct LocalObjects<'n>(Vec<&'n Names>);

impl LocalObjects<'_> {
    fn has(&self, kind: &str, name: &str) -> bool {
        let is_added = |part: &str| {
            part.is_empty()
                || self.0.iter().flat_map(|of| &of.affixes).any(|affix| part.contains(affix.as_str()))
        };
        let is_meant = |local: &String| {
            let splits = [name.split_once(local.as_str()), name.rsplit_once(local.as_str())];
            splits.into_iter().flatten().any(|(before, after)| is_added(before) && is_added(after))
        };
        self.0.iter().filter_map(|of| of.by_kind.get(kind)).flatten().any(is_meant)
    }

    /// Removes the changes of all other objects, because kustomize fails if it does not find their object.
    fn keep_their_changes(&self, base: &Kustomization, fields: &mut Map<String, Value>) {
        for (field, list) in fields {
            let Some(list) = list.as_array_mut() else { continue };
            match (field.as_str(), GENERATORS.iter().find(|(name, _)| name == field)) {
                (_, Some((_, kind))) => list.retain(|of| self.has(kind, text(of, "/name"))),
                ("vars", _) => list.retain(|of| self.has(text(of, "/objref/kind"), text(of, "/objref/name"))),
                ("replicas", _) => list.retain(|of| {
                    let kinds = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];
                    kinds.iter().any(|kind| self.has(kind, text(of, "/name")))
                }),
                ("patches" | "patchesStrategicMerge", _) => {
                    *list = list.iter().flat_map(|patch| self.local_patches(base, patch)).collect();
                }
                _ => {}
            }
        }
    }

    /// Returns the documents of a patch that are for local objects. A patch with a `target` may match nothing, so it stays whole.
    fn local_patches(&self, base: &Kustomization, patch: &Value) -> Vec<Value> {
        let source = patch.get("path").or(patch.get("patch")).unwrap_or(patch);
        let documents = base.documents(source.as_str().unwrap_or_default());
        let is_local = |of: &Value| {
            let name = text(of, "/metadata/name");
            name.is_empty() || self.has(text(of, "/kind"), name)
        };
        // Several documents are always split, because kustomize 5.6 crashes if they delete several objects.
        if patch.get("target").is_some() || (documents.len() < 2 && documents.iter().all(is_local)) {
            return vec![patch.clone()];
        }
        let inline = |text: String| if patch.is_string() { json!(text) } else { json!({"patch": text}) };
        documents.into_iter().filter(is_local).map(|document| inline(document.to_string())).collect()
    }
}

/// Whether a generator makes a new object, instead of changing one.
fn creates(generator: &Value) -> bool {
    !matches!(text(generator, "/behavior"), "merge" | "replace")
}

fn text<'v>(value: &'v Value, pointer: &str) -> &'v str {
    value.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}
