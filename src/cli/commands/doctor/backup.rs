//! Keeps budgets in a file before they are changed, and writes them back.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Write as _};
use std::path::Path;

use anyhow::{Context as _, bail, ensure};
use drainplan_model::api::names::COMMAND_FIELD_MANAGER;
use drainplan_model::api::visible_line;
use drainplan_model::cluster::BudgetKey;
use drainplan_model::cluster::{Accept, Notes, manifests};
use jiff::Timestamp;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::Api;
use kube::api::{Patch, PatchParams};
use serde_json::{Value, json};

use crate::cli::read::live::Live;
use crate::cli::read::manifests::{Budgets, key};
use crate::cli::read::source;
use crate::cli::terminal::output::{Outcome, warn};
use crate::controller::transport::connection::url_path::segment;

/// The annotation of a kept budget that has the merge patch of `doctor --fix`.
const CHANGE: &str = "drainplan.dev/change";
/// How many backups of one second a directory may have.
const MAX_FILES: u32 = 1000;

/// Writes the budgets that are about to change to a new file, with their changes. Returns its name.
pub fn write(changes: &BTreeMap<&BudgetKey, &Value>, budgets: &Budgets) -> anyhow::Result<String> {
    let kept = changes.iter().filter_map(|(key, change)| {
        let spec = budgets.get(*key)?.get("spec")?;
        Some(json!({
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": {
                "namespace": &*key.namespace, "name": &*key.name, "annotations": {CHANGE: change.to_string()},
            },
            "spec": spec,
        }))
    });
    let list = json!({"apiVersion": "v1", "kind": "List", "items": kept.collect::<Vec<_>>()});
    let name = format!("drainplan-backup-{}", Timestamp::now().strftime("%Y%m%dT%H%M%SZ"));
    write_new(&name, &serde_saphyr::to_string(&list)?).with_context(|| {
        format!("nothing was changed: cannot write the backup {name}.yaml into this directory")
    })
}

/// Writes `NAME.yaml`, or `NAME-2.yaml` and so on if that file exists. Returns the name of the file.
fn write_new(name: &str, text: &str) -> io::Result<String> {
    for number in 1..=MAX_FILES {
        let path = if number == 1 { format!("{name}.yaml") } else { format!("{name}-{number}.yaml") };
        match File::create_new(&path) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            file => return file?.write_all(text.as_bytes()).map(|()| path),
        }
    }
    Err(io::ErrorKind::AlreadyExists.into())
}

/// Takes back the changes of the budgets in a backup. A budget that somebody has changed since then stays as it is.
pub async fn restore(live: &Live, file: &Path) -> anyhow::Result<Outcome> {
    let (name, text) = source::read(file)?;
    let mut notes = Notes::default();
    // The API server may have stored a budget that it would refuse today.
    let manifests = manifests(&name, &text, Accept::All, &mut notes);
    ensure!(notes.skipped.is_empty(), "nothing was changed: {}", notes.skipped.join("; "));
    let kept: Option<Vec<(Value, Value)>> = manifests
        .into_iter()
        .map(|manifest| {
            let annotations = manifest.object.pointer("/metadata/annotations");
            let change = serde_json::from_str(annotations?.get(CHANGE)?.as_str()?).ok()?;
            Some((manifest.object, change))
        })
        .collect();
    let Some(kept) = kept.filter(|kept| !kept.is_empty()) else {
        bail!("{} is no backup: name the file that doctor --fix has written", file.display());
    };
    let mut text = String::new();
    let mut is_complete = true;
    for (budget, change) in kept {
        let key = key(&budget);
        let name = format!("{}/{}", key.namespace, key.name);
        match restore_one(live, &key, &budget, &change).await {
            Ok(None) => text.extend(["PDB ", &visible_line(&name), " is as it was before doctor --fix\n"]),
            Ok(Some(problem)) => {
                is_complete = false;
                warn(&format!("PDB {name} {problem}"));
            }
            Err(error) => return Err(error).with_context(|| format!("cannot restore PDB {name}")),
        }
    }
    let outcome = Outcome::success(text);
    Ok(if is_complete { outcome } else { outcome.failed() })
}

/// Takes back the change of one budget. Returns why not, if it has other values by now.
async fn restore_one(
    live: &Live,
    key: &BudgetKey,
    before: &Value,
    change: &Value,
) -> anyhow::Result<Option<&'static str>> {
    let api: Api<PodDisruptionBudget> = Api::namespaced(live.once(), segment(&key.namespace)?);
    let in_path = segment(&key.name)?;
    let Some(present) = api.get_opt(in_path).await? else {
        return Ok(Some("was deleted meanwhile, and stays so"));
    };
    let present = serde_json::to_value(present)?;
    let field =
        |budget: &Value, field: &str| budget.pointer(&format!("/spec/{field}")).cloned().unwrap_or_default();
    let changed = change.get("spec").and_then(Value::as_object).into_iter().flatten();
    let changed: Vec<(&String, &Value)> = changed.collect();
    if changed.iter().all(|(name, _)| field(&present, name) == field(before, name)) {
        return Ok(None);
    }
    if changed.iter().any(|(name, value)| field(&present, name) != **value) {
        return Ok(Some("was changed by somebody since then, and stays as it is"));
    }
    // JSON Patch replaces a selector as a whole, and does nothing if the budget has changed meanwhile.
    let version = present.pointer("/metadata/resourceVersion");
    let mut patch = vec![json!({"op": "test", "path": "/metadata/resourceVersion", "value": version})];
    patch.extend(changed.iter().filter_map(|(name, value)| {
        let path = format!("/spec/{name}");
        match field(before, name) {
            Value::Null if value.is_null() => None,
            Value::Null => Some(json!({"op": "remove", "path": path})),
            before => Some(json!({"op": "add", "path": path, "value": before})),
        }
    }));
    let params = PatchParams { field_manager: Some(COMMAND_FIELD_MANAGER.into()), ..PatchParams::default() };
    let patch = serde_json::from_value(Value::Array(patch))?;
    api.patch(in_path, &params, &Patch::Json::<()>(patch)).await?;
    Ok(None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn three_backups_of_one_second_are_three_files() {
        let directory = tempfile::tempdir().unwrap();
        let name = directory.path().join("backup").display().to_string();
        let files = ["a", "b", "c"].map(|text| write_new(&name, text).unwrap());
        assert_eq!(files, ["", "-2", "-3"].map(|number| format!("{name}{number}.yaml")));
        assert_eq!(files.map(|file| std::fs::read_to_string(file).unwrap()), ["a", "b", "c"]);
    }
}
