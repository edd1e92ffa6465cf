//! The old names in the schema. The API server would drop them from a stored plan if the schema lacked them.
//!
//! No field of the spec has a default in the schema: the API server would add it to a stored plan beside its other spelling.

use schemars::Schema;
use serde_json::{Value, json};

pub const BOTH_AFTER_DRAIN: &str = "handOff is an old name of afterDrain: set only afterDrain";
pub const BOTH_TIMEOUTS: &str =
    "timeouts.handOff is an old name of timeouts.maintenance: set only timeouts.maintenance";

/// Old values, each with its present one.
type Values = &'static [(&'static str, &'static str)];

pub(super) const UNTIL: Values = &[
    ("Drained", "Nothing"),
    ("Released", "Release"),
    ("Rebooted", "Reboot"),
    ("Upgraded", "Upgrade"),
    ("Deleted", "Deletion"),
];
pub(super) const ON_WINDOW_END: Values = &[("Return", "Uncordon")];
pub(super) const ON_NODE_TIMEOUT: Values = &[("Return", "Uncordon"), ("Keep", "KeepCordoned")];

/// Adds the old spellings to the schema of the spec, whose enums are already described.
pub fn spec(schema: &mut Schema) {
    for (name, values) in [("onWindowEnd", ON_WINDOW_END), ("onNodeTimeout", ON_NODE_TIMEOUT)] {
        add_values(schema.pointer_mut(&pointer(name)), values);
        for (old, new) in values {
            let message = format!("{old} is an old name: write {name}: {new}");
            refuse(schema.pointer_mut(&pointer(name)), &format!("self == '{old}'"), &message);
        }
    }

    let old = |path: &str| {
        let mut field = schema.pointer(&pointer(path)).cloned().unwrap_or_default();
        set(Some(&mut field), "description", json!(format!("Deprecated: use {path}.")));
        field
    };
    let mut until = json!({
        "description": "Deprecated: use afterDrain.waitFor.\n\nPossible enum values:", "type": "string", "enum": [],
    });
    add_values(Some(&mut until), UNTIL);
    for (old, new) in UNTIL {
        let message = format!("{old} is an old name: write afterDrain.waitFor: {new}");
        refuse(Some(&mut until), &format!("self == '{old}'"), &message);
    }
    let mut hand_off = json!({
        "description": "Deprecated: use afterDrain.",
        "type": "object",
        "properties": {
            "until": until,
            "then": old("afterDrain.then"),
            "awaitVolumesDetached": old("afterDrain.awaitVolumesDetached"),
        },
    });
    refuse(Some(&mut hand_off), "true", "handOff is an old name: write afterDrain");
    let mut timeout = old("timeouts.maintenance");
    refuse(Some(&mut timeout), "true", "timeouts.handOff is an old name: write timeouts.maintenance");
    set(schema.pointer_mut("/properties"), "handOff", hand_off);
    set(schema.pointer_mut("/properties/timeouts/properties"), "handOff", timeout);
}

/// Adds the old names to the schema of the status, so that a stored status stays valid and whole.
pub fn status(schema: &mut Schema) {
    add_values(
        schema.pointer_mut("/properties/nodes/items/properties/phase"),
        &[("HandedOff", "Maintenance")],
    );
    let handed_off =
        json!({"description": "Deprecated: use maintenance.", "type": "integer", "format": "int32"});
    for run in ["", "/properties/lastRun", "/properties/earlierRuns/items"] {
        let counts = schema.pointer_mut(&format!("{run}/properties/nodeCounts/properties"));
        set(counts, "handedOff", handed_off.clone());
    }
}

/// Adds the old form of a command to the schema of a remedy.
pub fn remedy(schema: &mut Schema) {
    let command =
        json!({"description": "Deprecated: use commandLine.", "type": "array", "items": {"type": "string"}});
    set(schema.pointer_mut("/properties"), "command", command);
}

/// Adds a rule to a field. It refuses the values for which `is_old` holds, unless the stored plan has that very value.
fn refuse(field: Option<&mut Value>, is_old: &str, message: &str) {
    let Some(field) = field.and_then(Value::as_object_mut) else { return };
    if let Value::Array(rules) = field.entry("x-kubernetes-validations").or_insert(json!([])) {
        let rule = format!("!({is_old}) || (oldSelf.hasValue() && self == oldSelf.value())");
        rules.push(json!({"rule": rule, "message": message, "optionalOldSelf": true}));
    }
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
