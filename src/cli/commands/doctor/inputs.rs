//! Reads the files and folders of `doctor --from`, and records what had to be assumed or left out.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};

use drainplan_model::cluster::{Manifest, Notes, adapted_manifests};
use drainplan_simulate::forecast::Workers;
use serde_json::Value;

use super::destinations::Destinations;
use super::variables::{self, Variables};
use super::versions;
use crate::cli::read::kustomize::LocalPart;
use crate::cli::read::manifests::{self, WorkloadName};
use crate::cli::read::object_fields;
use crate::cli::read::{bundle, folders, source};
use crate::cli::steps::threads::Threads;
use crate::cli::terminal::screen::Spinner;
use crate::cli::terminal::table;

/// The content of the files.
#[derive(Default)]
pub struct Inputs {
    pub manifests: Vec<Manifest>,
    /// The URLs, charts and plugins of kustomizations, and the kustomizations that cannot be rendered without them.
    pub not_read: BTreeSet<String>,
    /// How many of these are errors in hidden folders.
    pub hidden_errors: usize,
    /// The variables without a default that stand for a number of pods, by file and object.
    unknown_amounts: BTreeMap<(String, WorkloadName), String>,
    variable_defaults: BTreeSet<String>,
    variable_names: BTreeSet<String>,
    old_versions: BTreeSet<String>,
}

/// The content of one file or kustomization.
#[derive(Default)]
struct Input {
    objects: Vec<(Manifest, Changes)>,
    not_read: Vec<String>,
    notes: Notes,
}

/// How an object differs from its text.
struct Changes {
    old_version: Option<String>,
    variables: Variables,
}

impl Inputs {
    /// Reads files and folders, and notes what cannot be read. Fails if a file that is named cannot be read.
    pub fn read(paths: &[PathBuf], namespace: &str, notes: &mut Notes) -> anyhow::Result<Self> {
        let spinner = Spinner::start("looking for manifests");
        let files = folders::files(paths, notes)?;
        let begun = AtomicUsize::new(1);
        let threads: &dyn Workers = &Threads::for_pods(0, drop);
        let results = threads.map(&files, |file| {
            spinner.say(&format!(
                "reading file {} of {}",
                begun.fetch_add(1, Ordering::Relaxed),
                files.len()
            ));
            Input::read(file, paths.contains(file))
        });
        let mut inputs = Self::default();
        let objects = results.iter().flatten().flat_map(|input| &input.objects);
        let destinations = Destinations::of(objects.map(|(manifest, _)| &manifest.object));
        for (file, result) in files.iter().zip(results) {
            let mut input = match result {
                Ok(input) => input,
                Err(error) if paths.contains(file) => return Err(error),
                Err(error) => Input {
                    notes: Notes { skipped: vec![error.to_string()], ..Notes::default() },
                    ..Input::default()
                },
            };
            // Such a folder is often an archive, which nothing applies.
            if is_in_hidden_folder(file, paths) {
                inputs.hidden_errors += input.notes.skipped.len();
                input.not_read.append(&mut input.notes.skipped);
                input.notes.more_skipped = 0;
            }
            if bundle::cannot_matter(file) && !input.notes.skipped.is_empty() {
                input.not_read.push(format!("{}, which has no PDB and no workload", file.display()));
                input.notes = Notes::default();
            }
            destinations.apply(file, input.objects.iter_mut().map(|(manifest, _)| manifest));
            inputs.add(input, namespace, notes);
        }
        Ok(inputs)
    }

    fn add(&mut self, input: Input, namespace: &str, notes: &mut Notes) {
        // The limit of messages is for each file, so that every file with an error is named.
        notes.skipped.extend(input.notes.skipped);
        notes.more_skipped += input.notes.more_skipped;
        notes.unrendered.extend(input.notes.unrendered);
        self.not_read.extend(input.not_read);
        for (mut manifest, Changes { old_version, variables }) in input.objects {
            object_fields::set_namespace(std::slice::from_mut(&mut manifest), namespace);
            self.unknown_amounts.extend(variables.unknown_amount.map(|amount| (place(&manifest), amount)));
            self.variable_defaults.extend(variables.defaults);
            self.variable_names.extend(variables.names);
            self.old_versions.extend(old_version);
            self.manifests.push(manifest);
        }
    }

    /// Returns the variable without a default that an object has for its number of pods.
    pub fn unknown_amount(&self, manifest: &Manifest) -> Option<&str> {
        self.unknown_amounts.get(&place(manifest)).map(String::as_str)
    }

    /// Returns sentences about what was assumed.
    pub fn assumptions(&self) -> impl Iterator<Item = String> {
        let all = [
            (
                &self.variable_defaults,
                "Variables count with their defaults, although the cluster may set other values",
            ),
            (
                &self.variable_names,
                "In names and labels, a variable without a default is shown as var-NAME, and matches only itself",
            ),
            (
                &self.old_versions,
                "Objects in these versions are checked, but Kubernetes 1.25 and later refuse them",
            ),
        ];
        all.into_iter().filter(|(found, _)| !found.is_empty()).map(|(found, sentence)| {
            let found: Vec<String> = found.iter().cloned().collect();
            format!("{sentence}: {}.", table::names(&found).replace(',', ", "))
        })
    }
}

/// Whether a folder whose name begins with a dot lies between the named paths and a file.
fn is_in_hidden_folder(file: &Path, named: &[PathBuf]) -> bool {
    let is_hidden = |part: Component<'_>| matches!(part, Component::Normal(name) if name.as_encoded_bytes().starts_with(b"."));
    let mut below = named.iter().filter_map(|path| file.parent()?.strip_prefix(path).ok()).peekable();
    below.peek().is_some() && below.all(|folders| folders.components().any(is_hidden))
}

fn place(manifest: &Manifest) -> (String, WorkloadName) {
    (manifest.file.clone(), manifests::name(&manifest.object))
}

impl Input {
    fn read(file: &Path, is_named: bool) -> anyhow::Result<Self> {
        let mut input = Self::default();
        let (name, text) = match LocalPart::of(file) {
            Some(part) => (file.display().to_string(), input.render(file, &part)),
            None => source::read(file)?,
        };
        if let Some(gap) = bundle::missing_objects(file, &text) {
            input.notes.skip(|| gap);
        }
        let text = bundle::as_manifest(file, text);
        // A repository also has the files of other tools, in dialects such as JSON with comments.
        if is_named || text.contains("kind") || text.contains("apiVersion") {
            let adapt = |object: &mut Value| {
                let old_version = versions::upgrade(object);
                Changes { old_version, variables: variables::substitute(object) }
            };
            input.objects = adapted_manifests(&name, &text, &mut input.notes, adapt);
        }
        Ok(input)
    }

    /// Returns the local objects. A failure is no error in the files, because the whole kustomization may be valid.
    fn render(&mut self, file: &Path, part: &LocalPart) -> String {
        self.notes.unrendered.push(part.command());
        self.not_read.extend(part.left_out().map(ToString::to_string));
        part.render().unwrap_or_else(|why| {
            self.not_read
                .push(format!("all of {}, whose local part cannot be rendered: {why:#}", file.display()));
            String::new()
        })
    }
}
