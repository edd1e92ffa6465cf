//! Finds the files of manifests in folders.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use serde_json::Value;

use crate::api::shell_word;
use crate::cluster::{Notes, read_text, yaml_documents};

/// How many files and folders are looked at. Links can make a few folders look like millions.
const MAX_ENTRIES: usize = 200_000;
/// How deep folders may be nested.
const MAX_DEPTH: usize = 64;

const KUSTOMIZATIONS: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// The fields of a kustomization that change no name, label or number of pods.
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

/// Returns these files, and the manifests in these folders. Notes what cannot be read without another tool.
pub(super) fn files(paths: &[PathBuf], notes: &mut Notes) -> anyhow::Result<Vec<PathBuf>> {
    let mut walk = Walk { files: Vec::new(), around: Vec::new(), entries: 0, notes };
    for path in paths {
        if path.is_dir() {
            walk.folder(path)?;
        } else if KUSTOMIZATIONS.iter().any(|name| path.ends_with(name)) {
            walk.folder(path.parent().filter(|parent| parent.is_dir()).unwrap_or(Path::new(".")))?;
        } else {
            walk.files.push(path.clone());
        }
    }
    let mut seen = foldhash::HashSet::default();
    walk.files.retain(|file| seen.insert(file.clone()));
    Ok(walk.files)
}

struct Walk<'n> {
    files: Vec<PathBuf>,
    /// The real paths of the folders that the walk is in.
    around: Vec<PathBuf>,
    entries: usize,
    notes: &'n mut Notes,
}

impl Walk<'_> {
    fn folder(&mut self, folder: &Path) -> anyhow::Result<()> {
        let unreadable = || format!("cannot read the folder {}", folder.display());
        let real = folder.canonicalize().with_context(unreadable)?;
        // A link that leads back has nothing new.
        if self.around.iter().any(|around| around.starts_with(&real)) {
            return Ok(());
        }
        let listed = match listed(folder) {
            Ok(listed) => listed,
            Err(problem) => {
                self.notes.skip(|| problem);
                return Ok(());
            }
        };
        ensure!(
            self.around.len() < MAX_DEPTH,
            "{} is nested in more than {MAX_DEPTH} folders",
            folder.display()
        );
        let entries = fs::read_dir(folder).with_context(unreadable)?.take(MAX_ENTRIES + 1);
        let entries: Result<Vec<PathBuf>, _> = entries.map(|entry| entry.map(|entry| entry.path())).collect();
        let mut entries = entries.with_context(unreadable)?;
        self.entries += entries.len();
        ensure!(
            self.entries <= MAX_ENTRIES,
            "the folders have more than {MAX_ENTRIES} entries; name fewer folders"
        );
        entries.sort();
        self.around.push(real);
        // Other folders may have overlays.
        let is_listed = |entry: &Path| {
            listed.as_ref().is_none_or(|listed| entry.is_dir() || listed.iter().any(|file| file == entry))
        };
        let is_read = |entry: &&PathBuf| !entry.ends_with(".git") && is_listed(entry);
        entries.iter().filter(is_read).try_for_each(|entry| self.entry(entry))?;
        self.around.pop();
        Ok(())
    }

    fn entry(&mut self, entry: &Path) -> anyhow::Result<()> {
        let is_manifest = entry
            .extension()
            .is_some_and(|end| ["yaml", "yml", "json"].iter().any(|known| end.eq_ignore_ascii_case(known)));
        match entry.metadata() {
            Ok(found) if found.is_dir() => self.folder(entry)?,
            Ok(found) if is_manifest && found.is_file() => self.files.push(entry.to_owned()),
            Ok(_) if is_manifest => self.notes.skip(|| format!("{} is no regular file", entry.display())),
            // A link without an extension may have led to a folder.
            Err(error) if is_manifest || entry.extension().is_none() => {
                self.notes.skip(|| {
                    format!("cannot follow the link {}: {error}; repair or remove it", entry.display())
                });
            }
            _ => {}
        }
        Ok(())
    }
}

/// Returns the resources that the kustomization of a folder lists, if it has one. The error says how to render a folder whose
/// files are not what is applied.
fn listed(folder: &Path) -> Result<Option<Vec<PathBuf>>, String> {
    let name = folder.display().to_string();
    let then = format!("{} | kubectl drainplan doctor --from -", shell_word(&name));
    if folder.join("Chart.yaml").exists() {
        return Err(format!("{name} is a Helm chart: helm template {then}"));
    }
    let Some(file) = KUSTOMIZATIONS.iter().map(|name| folder.join(name)).find(|file| file.is_file()) else {
        return Ok(None);
    };
    let refusal = |why: &str| format!("{name} is a kustomization that {why}: kubectl kustomize {then}");
    let json = read_text(&file).ok().and_then(|text| yaml_documents(&text).next()?.ok());
    let Some(Value::Object(fields)) = json.and_then(|json| serde_json::from_str(&json).ok()) else {
        return Err(refusal("cannot be read"));
    };
    if let Some(key) = fields.keys().find(|key| !HARMLESS.contains(&key.as_str())) {
        return Err(refusal(&format!("changes its objects ({key})")));
    }
    let inside = |resource: &Value| {
        let path = resource.as_str().filter(|path| !path.contains("..") && Path::new(path).is_relative());
        path.map(|path| folder.join(path))
            .filter(|path| path.exists())
            .ok_or_else(|| refusal(&format!("includes {resource}")))
    };
    fields
        .get("resources")
        .and_then(Value::as_array)
        .into_iter()
        .flatten()
        .map(inside)
        .collect::<Result<_, _>>()
        .map(Some)
}
