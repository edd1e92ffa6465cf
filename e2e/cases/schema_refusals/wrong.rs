//! A plan with one error, and what its refusal must say.

use serde_json::{Map, Value, json};

/// A plan with one error.
pub struct Wrong {
    pub spec: Value,
    /// The expected error message.
    pub says: String,
}

/// Returns a valid spec with some changed fields. Null removes a field.
pub fn spec(changes: Value) -> Value {
    let mut spec = json!({
        "nodes": {"names": ["nowhere"]},
        "suspend": true,
        "afterDrain": {"then": "KeepCordoned"},
    });
    merge(&mut spec, changes);
    spec
}

pub fn merge(into: &mut Value, changes: Value) {
    let (Some(fields), Value::Object(changes)) = (into.as_object_mut(), changes.clone()) else {
        *into = changes;
        return;
    };
    for (name, change) in changes {
        if change.is_null() {
            fields.remove(&name);
        } else {
            merge(fields.entry(name).or_insert_with(|| Value::Object(Map::new())), change);
        }
    }
}

pub fn wrong(changes: Value, says: &str) -> Wrong {
    Wrong { spec: spec(changes), says: says.to_owned() }
}

pub const MAY_BE_ZERO: &str =
    "must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or 0s for none";
