//! The fields that no check sees, because they often have passwords. The author of a plan could guess those piece by piece.
//!
//! The rule goes by names, so it also holds for the pod templates of custom resources.

use serde_json::Value;

/// The fields with the environment and the command line of a container, a probe or a hook.
const FIELDS: [&str; 3] = ["env", "command", "args"];
/// The maps in which users choose the keys. The label `env` is common.
const LABELS: [&str; 5] = ["labels", "annotations", "matchLabels", "nodeSelector", "selector"];

/// Whether a field is hidden. `parent` is the name of the field that contains it.
pub fn is_hidden(parent: &str, field: &str) -> bool {
    // Such an annotation has a copy of the whole object. Some operators write one too, under their own prefix.
    field.contains("last-applied") || (FIELDS.contains(&field) && !LABELS.contains(&parent))
}

/// Removes the hidden fields from the value of the field `name`.
pub fn remove(name: &str, value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| remove(name, item)),
        Value::Object(fields) => {
            fields.retain(|field, _| !is_hidden(name, field));
            fields.iter_mut().for_each(|(field, value)| remove(field, value));
        }
        _ => {}
    }
}
