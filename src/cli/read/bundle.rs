//! Reads the files that were found in a folder, such as a support bundle. Other tools keep their own files beside the objects.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use drainplan_model::api::words::count;
use drainplan_model::cluster::{Cluster, DumpedKind, Files, read_text};

/// The folder in which the collector of troubleshoot.sh keeps the objects.
const RESOURCES: &str = "cluster-resources";
/// Its names for some kinds.
const SHORT_NAMES: [&str; 3] = ["pvs", "pvcs", "resourcequota"];
/// How many folders with skipped files are named.
const MAX_NAMED: usize = 20;

/// The files of folders, as far as they are no objects of the cluster.
#[derive(Default)]
pub struct Found {
    /// Those that cannot have what commands read, by their folder.
    harmless: BTreeMap<PathBuf, Vec<PathBuf>>,
    is_bundle: bool,
}

impl Found {
    /// Adds the objects of a file. If it may have had others that matter, the notes of `files` say so.
    pub fn add(&mut self, files: &mut Files, path: &Path) {
        self.is_bundle |= is_in_bundle(path);
        let before = (files.notes().skipped.len(), files.notes().more_skipped);
        let mut is_foreign = false;
        match read_text(path) {
            Ok(text) => {
                is_foreign = files.add_found(&path.display().to_string(), &text) || is_cut_off(path, &text);
            }
            Err(error) => files.notes().skip(|| error.to_string()),
        }
        let notes = files.notes();
        if let Some(gap) = gap(path) {
            if is_foreign {
                notes.skip(|| gap);
            }
            return;
        }
        if cannot_matter(path) && before != (notes.skipped.len(), notes.more_skipped) {
            notes.skipped.truncate(before.0);
            (notes.more_skipped, is_foreign) = (before.1, true);
        }
        if is_foreign {
            self.harmless.entry(path.parent().unwrap_or(path).to_owned()).or_default().push(path.to_owned());
        }
    }

    /// Names the skipped files that do not matter.
    pub fn describe(&self) -> Option<String> {
        let name = |(folder, files): (&PathBuf, &Vec<PathBuf>)| match files.as_slice() {
            [only] => only.display().to_string(),
            all => format!("{} in {}", count(all.len(), "file"), folder.display()),
        };
        let mut names: Vec<String> = self.harmless.iter().take(MAX_NAMED).map(name).collect();
        let more = self.harmless.len().saturating_sub(MAX_NAMED);
        names.extend((more > 0).then(|| format!("and files in {} more", count(more, "folder"))));
        (!names.is_empty()).then(|| {
            format!("these files have nothing that drainplan reads, and are skipped: {}", names.join(", "))
        })
    }

    /// Says that a bundle seems to be of some namespaces only. Nothing in it records that.
    pub fn missing_namespaces(&self, cluster: &Cluster) -> Option<String> {
        let is_partial = self.is_bundle && !cluster.pods().any(|pod| *pod.namespace == *"kube-system");
        is_partial.then(|| {
            "the support bundle has no pod of kube-system, so it may lack other namespaces too".to_owned()
        })
    }
}

/// Says what is missing if a file has no objects, although it is named after a kind that commands read, as `pods-errors.json` is, or
/// is in the folder of such a kind.
fn gap(file: &Path) -> Option<String> {
    let names = [file.file_stem(), file.parent().and_then(Path::file_name)];
    let kinds = DumpedKind::all();
    let kind = names.into_iter().flatten().filter_map(|name| name.to_str()).find_map(|name| {
        // The name of a custom resource ends with its group.
        let name = name.split('.').next()?.trim_end_matches("-errors");
        let plural = name.replace('-', "");
        (SHORT_NAMES.contains(&&*plural) || kinds.iter().any(|kind| kind.plural == plural)).then_some(name)
    })?;
    Some(format!("{} has no Kubernetes objects, so some {kind} may be missing", file.display()))
}

/// Whether a file of a bundle is empty. The collector writes a list also for a namespace without objects.
fn is_cut_off(file: &Path, text: &str) -> bool {
    is_in_bundle(file) && !is_error_list(file) && text.trim().is_empty()
}

/// Whether a file is the list of what the collector could not read.
fn is_error_list(file: &Path) -> bool {
    file.file_stem().and_then(|name| name.to_str()).is_some_and(|name| name.ends_with("-errors"))
}

/// Says what a bundle lacks if this file stands in the place of its objects.
pub fn missing_objects(file: &Path, text: &str) -> Option<String> {
    let has_errors = is_in_bundle(file) && is_error_list(file) && text.contains('"');
    (has_errors || is_cut_off(file, text)).then(|| gap(file)).flatten()
}

/// Whether a file is in a bundle, and has no kind that commands read. A bundle sorts its objects by kind, and its redactors break
/// some files.
pub fn cannot_matter(file: &Path) -> bool {
    is_in_bundle(file) && gap(file).is_none()
}

/// Returns the text of a file as `kubectl apply` takes it. A bundle has some kinds in a bare list.
pub fn as_manifest(file: &Path, text: String) -> String {
    let is_bare = is_in_bundle(file)
        && !is_error_list(file)
        && text.trim_start().starts_with('[')
        && gap(file).is_some();
    if is_bare { format!(r#"{{"apiVersion": "v1", "kind": "List", "items": {text}}}"#) } else { text }
}

fn is_in_bundle(file: &Path) -> bool {
    file.components().any(|part| part.as_os_str() == RESOURCES)
}
