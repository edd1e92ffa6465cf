//! Replaces the variables of Flux in the objects that `doctor` reads. Only the cluster has their values.

use std::collections::BTreeSet;

use drainplan_model::cluster::ObjectKind;
use serde_json::{Value, json};

use crate::cli::read::flux_variables::{expand, with_defaults};
use crate::cli::read::manifests::{has_pods, scaled};
use crate::cli::read::object_fields::{kind, text};

/// The fields of a spec with a number or a percentage of pods.
const AMOUNTS: [&str; 5] = ["replicas", "minReplicas", "minReplicaCount", "minAvailable", "maxUnavailable"];

/// The fields of an object that have variables and decide about budgets, as they are written.
#[derive(Debug, Default)]
pub struct Variables {
    /// Those that count with their defaults.
    pub defaults: BTreeSet<String>,
    /// Names and labels without a default. `${app}` becomes `var-app`, so it matches only itself.
    pub names: BTreeSet<String>,
    /// A number of pods without a default. The object has 1 in its place.
    pub unknown_amount: Option<String>,
}

/// What a field means for budgets.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Amount,
    /// It says which objects belong together.
    Name,
    /// It has fields with the roles above. A variable in its place stays, so that the object is refused.
    Structure,
    Irrelevant,
}

impl Role {
    fn of(path: &[&str]) -> Self {
        match path {
            ["spec", field] if AMOUNTS.contains(field) => Self::Amount,
            ["metadata", "name" | "namespace"]
            | ["spec", "selector" | "scaleTargetRef" | "workloadRef", ..]
            | [.., "metadata", "labels", _] => Self::Name,
            [_] | [.., "jobTemplate" | "template" | "metadata" | "labels" | "spec" | "containers"] => {
                Self::Structure
            }
            _ => Self::Irrelevant,
        }
    }
}

/// Replaces the variables of an object that `doctor` reads. Fields that change no answer are removed, because their type is unknown.
pub fn substitute(object: &mut Value) -> Variables {
    let is_read = ObjectKind::of(text(object, "/apiVersion"), kind(object)).is_some()
        || has_pods(object)
        || scaled(object).is_some()
        || ["/spec/template", "/spec/workloadRef"].iter().any(|field| object.pointer(field).is_some());
    let is_disabled = ["labels", "annotations"].iter().any(|place| {
        text(object, &format!("/metadata/{place}/kustomize.toolkit.fluxcd.io~1substitute")) == "disabled"
    });
    let mut variables = Variables::default();
    if is_read && !is_disabled && text(object, "/metadata/uid").is_empty() {
        variables.replace(object, &[]);
    }
    variables
}

impl Variables {
    /// Replaces the variables in the field with these keys. Returns whether the field stays.
    fn replace(&mut self, value: &mut Value, path: &[&str]) -> bool {
        match value {
            Value::Object(fields) => {
                fields.retain(|key, field| self.replace(field, &[path, &[key.as_str()]].concat()));
            }
            Value::Array(items) => items.retain_mut(|item| self.replace(item, path)),
            Value::String(written) if written.contains("${") => match Role::of(path) {
                Role::Irrelevant => return false,
                Role::Structure => {}
                role => *value = self.value_of(std::mem::take(written), role),
            },
            _ => {}
        }
        true
    }

    fn value_of(&mut self, written: String, role: Role) -> Value {
        if let Some(text) = with_defaults(&written) {
            self.defaults.insert(written);
            if role == Role::Amount
                && let Ok(number) = text.parse::<i64>()
            {
                return Value::from(number);
            }
            return json!(text.trim_matches(['"', '\'']));
        }
        match expand(&written, |name| Some(format!("var-{}", name.to_lowercase().replace('_', "-")))) {
            Some(_) if role == Role::Amount => {
                self.unknown_amount = Some(written);
                json!(1)
            }
            Some(text) => {
                self.names.insert(written);
                json!(text)
            }
            None => json!(written),
        }
    }
}
