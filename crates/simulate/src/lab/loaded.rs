//! The cluster that the lab answers about.

use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{self, Accept, Cluster, Dump, DumpedKind, Files, Notes};
use drainplan_planner::planner::Settings;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::request::File;
use crate::forecast::new_plan;

/// A cluster, and the plans in it.
#[derive(Debug, Clone, Default)]
pub struct Loaded {
    pub cluster: Cluster,
    pub plans: Vec<DrainPlan>,
    /// Those of the controller.
    pub settings: Settings,
    /// The time of a dump.
    pub taken_at: Option<Timestamp>,
    /// The context, or the files.
    pub name: String,
    /// Objects that were skipped, and why.
    pub warnings: Vec<String>,
    /// Why plans were not read. That leaves the forecast of a plan open, but not that of an upgrade.
    pub unread_plans: Vec<String>,
}

impl Loaded {
    pub(super) fn read(read: &[File], now: Timestamp) -> Result<Self, String> {
        let mut files = Files::default();
        for file in read {
            files.add_text(&file.name, &file.text).map_err(|error| error.to_string())?;
        }
        let (cluster, notes) = files.finish();
        let plans = notes.plans.iter().map(|json| serde_json::from_str(json));
        let plans: Vec<DrainPlan> =
            plans.collect::<Result<_, _>>().map_err(|error| format!("a DrainPlan is invalid: {error}"))?;
        // A manifest was never created.
        let created = |plan: DrainPlan| if plan.metadata.uid.is_none() { new_plan(plan, now) } else { plan };
        let names: Vec<&str> = read.iter().map(|file| &*file.name).collect();
        let mut loaded = Self {
            cluster,
            plans: plans.into_iter().map(created).collect(),
            name: names.join(", "),
            warnings: notes.skipped,
            ..Self::default()
        };
        if let Some(dump) = notes.dump {
            if let Some(missing) = dump.missing_namespaces() {
                return Err(format!("a forecast needs all namespaces, but {missing}"));
            }
            loaded.warnings.extend(dump.missing_kinds());
            (loaded.settings, loaded.taken_at) = (Settings::of_leases(&dump.leases), Some(dump.taken_at));
        }
        Ok(loaded)
    }
}

/// Returns a file with only the fields that a dump has, so without commands and variables, which may be secret.
pub fn reduced(file: &File) -> File {
    let kinds = DumpedKind::all();
    let reduce = |object: Value| {
        let group = |version: &str| version.rsplit_once('/').map(|(group, _)| group.to_owned());
        let text = |key: &str| object.get(key).and_then(Value::as_str).unwrap_or_default();
        let is_its_kind = |kind: &&DumpedKind| {
            kind.kind == text("kind") && group(&kind.api_version) == group(text("apiVersion"))
        };
        match kinds.iter().find(is_its_kind) {
            Some(kind) => kind.reduce(&object.to_string()).ok(),
            None if Dump::is_record(&object) => Some(object),
            // A budget may count from the replicas of a custom resource.
            None => {
                let [namespace, name, uid] =
                    ["namespace", "name", "uid"].map(|key| object.get("metadata")?.get(key));
                let replicas = object.pointer("/spec/replicas")?.as_i64()?;
                Some(json!({"apiVersion": text("apiVersion"), "kind": text("kind"),
                    "metadata": {"namespace": namespace, "name": name, "uid": uid}, "spec": {"replicas": replicas}}))
            }
        }
    };
    let objects = cluster::manifests(&file.name, &file.text, Accept::All, &mut Notes::default());
    let items: Vec<Value> = objects.into_iter().filter_map(|manifest| reduce(manifest.object)).collect();
    File {
        name: file.name.clone(),
        text: json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string(),
    }
}
