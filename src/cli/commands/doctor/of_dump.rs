//! `doctor --from` with nothing but a dump. A dump has all pods, so it is examined like its cluster.

use std::collections::BTreeSet;

use anyhow::ensure;
use drainplan_model::cluster::Dump;
use drainplan_model::cluster::{Files, Manifest};

use super::examination::Examination;
use super::report::DoctorReport;
use super::{pre_stop, repairs};
use crate::cli::args::{Global, Scope};
use crate::cli::read::dumped;
use crate::cli::read::manifests;
use crate::cli::terminal::output::warn;

/// Returns the report, if all objects are from one file that `dump` has written.
pub fn report(global: &Global, objects: &[Manifest]) -> anyhow::Result<Option<DoctorReport>> {
    let paths: BTreeSet<&str> = objects.iter().map(|of| &*of.file).collect();
    if paths.len() != 1 || !objects.last().is_some_and(|of| Dump::is_record(&of.object)) {
        return Ok(None);
    }
    let mut files = Files::default();
    for Manifest { object, file, document } in objects {
        files.add_object_of(file, *document, &object.to_string());
    }
    let (cluster, notes) = files.finish();
    let Some(dump) = notes.dump else { return Ok(None) };
    dumped::introduce(&dump);
    let scope = global.namespace.clone().map_or(Scope::All, Scope::One);
    let cluster = dumped::narrow(cluster, &dump, &scope);

    let objects = Vec::from_iter(objects);
    let mut budgets = manifests::budgets(&objects);
    budgets.retain(|key, _| scope.contains(&key.namespace));
    if let Scope::One(name) = &scope {
        let is_dumped = if dump.namespaces.is_empty() {
            cluster.namespace(name).is_some()
        } else {
            dump.namespaces.contains(name)
        };
        ensure!(is_dumped || !budgets.is_empty(), "the dump has no namespace {name}");
    }
    if let Some(why) = dump.unread.get("services") {
        warn(&format!("preStop pauses are not checked: {why}"));
    }
    let remarks = pre_stop::remarks(&cluster, &pre_stop::services(&objects));
    let diagnoses = repairs::diagnose(&cluster, &budgets, dump.taken_at);
    let examination = Examination { budgets, diagnoses };
    Ok(Some(examination.report(global, &[], &cluster, remarks, dump.taken_at)))
}
