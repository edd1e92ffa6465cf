//! Deprecated spellings in the schema.
//!
//! No field of the spec has a default in the schema: the API server would add it to a stored plan beside its other spelling.

use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, Schema};
use serde_json::{Value, json};

pub const BOTH_AFTER_DRAIN: &str = "handOff is the deprecated name of afterDrain: set only afterDrain";
pub const BOTH_TIMEOUTS: &str =
    "timeouts.handOff is the deprecated name of timeouts.maintenance: set only timeouts.maintenance";

/// Old values, each with its present one.
type Values = &'static [(&'static str, &'static str)];

const UNTIL: Values = &[
    ("Drained", "Nothing"),
    ("Released", "Release"),
    ("Rebooted", "Reboot"),
    ("Upgraded", "Upgrade"),
    ("Deleted", "Deletion"),
];
const ON_WINDOW_END: Values = &[("Return", "Uncordon")];
const ON_NODE_TIMEOUT: Values = &[("Return", "Uncordon"), ("Keep", "KeepCordoned")];

/// A field of the spec that has another spelling.
pub(super) struct Renamed {
    pub old: &'static str,
    pub new: &'static str,
    pub values: Values,
}

pub(super) const RENAMED: [Renamed; 6] = [
    Renamed { old: "handOff.until", new: "afterDrain.waitFor", values: UNTIL },
    Renamed { old: "handOff.then", new: "afterDrain.then", values: &[] },
    Renamed { old: "handOff.awaitVolumesDetached", new: "afterDrain.awaitVolumesDetached", values: &[] },
    Renamed { old: "timeouts.handOff", new: "timeouts.maintenance", values: &[] },
    Renamed { old: "onWindowEnd", new: "onWindowEnd", values: ON_WINDOW_END },
    Renamed { old: "onNodeTimeout", new: "onNodeTimeout", values: ON_NODE_TIMEOUT },
];

/// Adds the old spellings to the schema of the spec, whose enums are already described.
pub fn spec(schema: &mut Schema) {
    add_values(schema.pointer_mut("/properties/onWindowEnd"), ON_WINDOW_END);
    add_values(schema.pointer_mut("/properties/onNodeTimeout"), ON_NODE_TIMEOUT);

    let old = |path: &str| {
        let mut field = schema.pointer(&pointer(path)).cloned().unwrap_or_default();
        set(Some(&mut field), "description", json!(format!("Deprecated: use {path}.")));
        field
    };
    let mut until = json!({
        "description": "Deprecated: use afterDrain.waitFor.\n\nPossible enum values:", "type": "string", "enum": [],
    });
    add_values(Some(&mut until), UNTIL);
    let hand_off = json!({
        "description": "Deprecated: use afterDrain.",
        "type": "object",
        "properties": {
            "until": until,
            "then": old("afterDrain.then"),
            "awaitVolumesDetached": old("afterDrain.awaitVolumesDetached"),
        },
    });
    let timeout = old("timeouts.maintenance");
    set(schema.pointer_mut("/properties"), "handOff", hand_off);
    set(schema.pointer_mut("/properties/timeouts/properties"), "handOff", timeout);
}

/// Adds the old phase of nodes to the schema of the status, so that a stored status stays valid.
pub fn status(schema: &mut Schema) {
    add_values(
        schema.pointer_mut("/properties/nodes/items/properties/phase"),
        &[("HandedOff", "Maintenance")],
    );
}

fn pointer(path: &str) -> String {
    path.split('.').flat_map(|name| ["/properties/", name]).collect()
}

fn set(object: Option<&mut Value>, name: &str, value: Value) {
    if let Some(object) = object.and_then(Value::as_object_mut) {
        object.insert(name.to_owned(), value);
    }
}

fn add_values(field: Option<&mut Value>, values: Values) {
    let Some(field) = field else { return };
    for (old, new) in values {
        if let Some(Value::Array(names)) = field.get_mut("enum") {
            names.push(json!(old));
        }
        if let Some(Value::String(description)) = field.get_mut("description") {
            description.extend(["\n - `", old, "`: Deprecated name of ", new, "."]);
        }
    }
}

/// Returns the CEL expression for "the old and the new spec differ at most in their spelling".
///
/// CEL cannot leave fields out of a comparison of objects. So the expression compares each field of the spec `S`.
pub fn same_spec<S: JsonSchema>() -> String {
    let settings = SchemaSettings::default().with(|settings| settings.inline_subschemas = true);
    let schema = settings.into_generator().into_root_schema_for::<S>();
    comparisons(schema.as_value(), "").join(" && ")
}

/// Returns the comparisons for the fields of an object. `prefix` is its path with a dot, or empty for the spec.
fn comparisons(object: &Value, prefix: &str) -> Vec<String> {
    let fields = object.get("properties").and_then(Value::as_object).into_iter().flatten();
    let compare = |(name, field): (&String, &Value)| {
        let path = format!("{prefix}{name}");
        let inside = format!("{prefix}{name}.");
        if let Some(renamed) = RENAMED.iter().find(|renamed| renamed.new == path) {
            let is_boolean = field.get("type").is_some_and(|types| types.to_string().contains("boolean"));
            let [now, before] = ["self", "oldSelf"].map(|plan| renamed.value_in(plan, is_boolean));
            vec![format!("{now} == {before}")]
        } else if RENAMED.iter().any(|renamed| renamed.new.starts_with(&inside)) {
            comparisons(field, &inside)
        } else if RENAMED.iter().any(|renamed| renamed.old == path || renamed.old.starts_with(&inside)) {
            Vec::new()
        } else {
            let now = has("self", &path);
            let before = has("oldSelf", &path);
            vec![format!("({now} ? {before} && self.spec.{path} == oldSelf.spec.{path} : !({before}))")]
        }
    };
    fields.flat_map(compare).collect()
}

/// Returns the CEL expression for "the spec of this plan has the field".
fn has(plan: &str, path: &str) -> String {
    match path.rsplit_once('.') {
        Some((parent, _)) => format!("{} && has({plan}.spec.{path})", has(plan, parent)),
        None => format!("has({plan}.spec.{path})"),
    }
}

impl Renamed {
    /// Returns the CEL expression for the field's value in the present spelling, as a string. It is empty without the field.
    fn value_in(&self, plan: &str, is_boolean: bool) -> String {
        let value = |path: &str, values: Values| {
            let field = format!("{plan}.spec.{path}");
            let value = if is_boolean { format!("{field} ? 'true' : 'false'") } else { field.clone() };
            let value = values
                .iter()
                .fold(value, |rest, (old, new)| format!("{field} == '{old}' ? '{new}' : {rest}"));
            format!("{} ? ({value}) : ", has(plan, path))
        };
        let new = if self.new == self.old { String::new() } else { value(self.new, &[]) };
        format!("({}{new}'')", value(self.old, self.values))
    }
}
