//! Finds the files of manifests in folders.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use drainplan_model::api::shell_word;
use drainplan_model::cluster::Notes;

use super::kustomize::{Kustomization, is_kustomization};

/// How many files and folders are looked at. Links can make a few folders look like millions.
const MAX_ENTRIES: usize = 200_000;
/// How deep folders may be nested.
const MAX_DEPTH: usize = 64;

/// Returns these files, and the manifests in these folders. A kustomization that has to be rendered stands for its inputs.
pub fn files(paths: &[PathBuf], notes: &mut Notes) -> anyhow::Result<Vec<PathBuf>> {
    let mut walk = Walk { files: Vec::new(), inputs: BTreeSet::new(), around: Vec::new(), entries: 0, notes };
    for path in paths {
        if path.is_dir() {
            walk.folder(path)?;
        } else if is_kustomization(path) {
            walk.folder(path.parent().filter(|parent| parent.is_dir()).unwrap_or(Path::new(".")))?;
        } else {
            walk.files.push(path.clone());
        }
    }
    let mut seen = foldhash::HashSet::default();
    walk.files.retain(|file| {
        seen.insert(file.clone()) && !file.canonicalize().is_ok_and(|real| walk.inputs.contains(&real))
    });
    Ok(walk.files)
}

struct Walk<'n> {
    files: Vec<PathBuf>,
    /// The real paths of the files that kustomizations change. They are not applied as they are written.
    inputs: BTreeSet<PathBuf>,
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
        if folder.join("Chart.yaml").exists() {
            self.notes
                .unrendered
                .push(format!("helm template {}", shell_word(&folder.display().to_string())));
            return Ok(());
        }
        let listed = match self.listed(folder) {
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

    /// Returns the files of a folder that are read as they are, if it has a kustomization.
    fn listed(&mut self, folder: &Path) -> Result<Option<Vec<PathBuf>>, String> {
        let name = folder.display().to_string();
        let Some(kustomization) = Kustomization::of(folder) else { return Ok(None) };
        if let Some(resources) = kustomization.plain_resources() {
            return Ok(Some(resources));
        }
        if Kustomization::is_circular(folder) {
            return Err(format!("{name} is a kustomization that includes itself"));
        }
        if !kustomization.is_component() {
            self.files.push(kustomization.file.clone());
        }
        self.inputs.extend(kustomization.inputs());
        Ok(Some(Vec::new()))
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
