//! Finds kured in files and folders: as a DaemonSet, or as the values of its chart.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::words::list;
use drainplan_model::cluster::Dump;
use drainplan_model::cluster::{Accept, Notes, manifests, read_text};
use serde_json::Value;

use super::chart::{self, Release};
use super::find::{Kured, among};
use super::release::{self, Document};
use crate::cli::args::Global;
use crate::cli::read::kustomize::{self, LocalPart};
use crate::cli::read::object_fields::kind;
use crate::cli::read::{folders, source};
use crate::cli::terminal::output::warn;

/// The words of the command, for the hints that render a folder.
const COMMAND: &str = "import kured";

/// The content of the files.
#[derive(Default)]
pub struct Files {
    objects: Vec<Value>,
    documents: Vec<Document>,
    notes: Notes,
    /// The first file that is neither YAML nor JSON.
    other_format: Option<String>,
}

pub fn find(global: &Global, name: Option<&str>) -> Result<Kured> {
    let mut files = Files::default();
    let paths: Vec<PathBuf> = global.from.iter().map(|path| values_of_chart(path)).collect();
    for path in folders::files(&paths, &mut files.notes)? {
        files.read(&path)?;
    }
    ensure!(
        !files.objects.iter().any(Dump::is_record),
        "a dump lacks the settings of kured, because they can have passwords: remove --from, so that the command reads the cluster"
    );
    let are_named = paths.iter().all(|path| !path.is_dir());
    let skipped = source::skipped(&files.notes);
    match files.kured(global.namespace.as_deref(), name, are_named)? {
        Some(kured) => {
            for warning in &skipped {
                warn(warning);
            }
            Ok(kured)
        }
        None => bail!(files.why_not_found(&skipped)),
    }
}

/// The folder of a chart stands for its values.
fn values_of_chart(path: &Path) -> PathBuf {
    let values = path.join("values.yaml");
    if path.join("Chart.yaml").is_file() && values.is_file() { values } else { path.to_owned() }
}

impl Files {
    fn read(&mut self, path: &Path) -> Result<()> {
        let Some(part) = LocalPart::of(path) else {
            let (file, text) = if kustomize::is_kustomization(path) {
                (path.display().to_string(), kustomize::render(path, COMMAND)?)
            } else {
                source::read(path)?
            };
            let is_yaml = path
                .extension()
                .is_none_or(|it| ["yaml", "yml", "json"].iter().any(|known| it.eq_ignore_ascii_case(known)));
            if !is_yaml {
                self.other_format.get_or_insert(file.clone());
            }
            self.add(&file, &text);
            return Ok(());
        };
        self.notes.unrendered.push(part.command());
        let file = path.display().to_string();
        let own = Document::all(&file, &read_text(path)?);
        let charts = own.iter().filter_map(|it| it.content.get("helmCharts")?.as_array()).flatten();
        for values in charts
            .flat_map(release::files_of_values)
            .map(|name| path.with_file_name(name))
            .filter(|it| it.is_file())
        {
            self.add(&values.display().to_string(), &read_text(&values)?);
        }
        self.documents.extend(own);
        // The local part may have rules that use the metric of kured.
        self.add(&file, &part.render().unwrap_or_default());
        Ok(())
    }

    pub fn add(&mut self, file: &str, text: &str) {
        let objects = manifests(file, text, Accept::All, &mut self.notes).into_iter().map(|it| it.object);
        let objects: Vec<Value> = objects.collect();
        let others = Document::all(file, text).into_iter().filter(|it| kind(&it.content).is_empty());
        self.documents.extend(
            objects.iter().map(|it| Document { file: file.to_owned(), content: it.clone() }).chain(others),
        );
        self.objects.extend(objects);
    }

    /// Prefers a DaemonSet to an object that installs the chart, and that to a file of values.
    pub fn kured(
        &self,
        namespace: Option<&str>,
        name: Option<&str>,
        are_named: bool,
    ) -> Result<Option<Kured>> {
        if let Some(kured) = among(&self.objects, namespace, name)? {
            return Ok(Some(kured));
        }
        let mut releases = release::in_objects(&self.documents);
        releases.retain(|it| {
            name.is_none_or(|name| name == it.name)
                && namespace.zip(it.namespace.as_deref()).is_none_or(|(a, b)| a == b)
        });
        let sources: Vec<&str> = releases.iter().map(|it| &*it.source).collect();
        ensure!(
            sources.len() < 2,
            "kured is installed several times, by {}. Name only the files of one cluster with --from",
            list(&sources)
        );
        let release = match releases.pop() {
            Some(release) => Some(release),
            None => release::in_values(&self.documents, are_named)?,
        };
        release.map(|release| self.of_release(release, namespace)).transpose()
    }

    fn of_release(&self, release: Release, namespace: Option<&str>) -> Result<Kured> {
        let mut rendered = chart::render(&release);
        rendered.objects.extend(self.objects.iter().cloned());
        let invalid = || format!("{} has values of which the chart makes no valid DaemonSet", release.source);
        let kured =
            among(&rendered.objects, namespace, Some(&release.name)).ok().flatten().with_context(invalid)?;
        let not_read = [release.not_read, rendered.not_read].concat();
        Ok(Kured { source: release.source, ignored: rendered.ignored, not_read, ..kured })
    }

    fn why_not_found(&self, skipped: &[String]) -> String {
        const CLUSTER: &str = "remove --from, so that the command reads kured from the cluster";
        if let Some(command) = self.notes.unrendered.first() {
            format!(
                "kured may be in a chart or a remote base, which drainplan does not fetch. Either {CLUSTER}, or run: {command} | kubectl drainplan {COMMAND} --from -"
            )
        } else if let Some(file) = &self.other_format {
            format!("{file} is no Kubernetes manifest: {CLUSTER}")
        } else if !skipped.is_empty() {
            format!("kured may be in what cannot be read. For a template, {CLUSTER}: {}", skipped.join("; "))
        } else {
            format!("the files have neither a DaemonSet that runs kured, nor values for its chart: {CLUSTER}")
        }
    }
}
