//! Schema rules that refuse names of nodes and labels which cannot exist.
//!
//! Each rule applies to one item, not to the whole list: the API server limits the cost of one evaluation, and 5,000
//! names would exceed it. `syntax` has the same rules for the controller; the end-to-end cases compare the two.

use schemars::Schema;
use serde_json::{Value, json};

const NODE_NAME: &str = "must be a node name: lower-case letters, digits, dashes and dots, with a letter or digit at both ends, such as node-1.example";
const LABEL_KEY: &str = "must be a label key: up to 63 letters, digits, dashes, underscores and dots, after an optional domain and slash, such as pool or kubernetes.io/hostname";
const LABEL_VALUE: &str = "must be a label value: up to 63 letters, digits, dashes, underscores and dots, with a letter or digit at both ends, such as workers";

/// The pattern of a DNS subdomain.
macro_rules! subdomain {
    () => {
        "[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*"
    };
}
/// The pattern of a label value that is not empty, and of the last part of a label key.
macro_rules! qualified {
    () => {
        "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?"
    };
}

const IS_NODE_NAME: &str = concat!("self.matches('^", subdomain!(), "$')");
const IS_LABEL_KEY: &str =
    concat!("self.matches('^(", subdomain!(), "/)?", qualified!(), "$') && self.indexOf('/') <= 253");
const ARE_LABEL_KEYS: &str = concat!(
    "self.all(key, key.matches('^(",
    subdomain!(),
    "/)?",
    qualified!(),
    "$') && key.indexOf('/') <= 253)"
);
/// The selectors of 500 rules have too many keys and values for the budget of CEL. A pattern costs nothing, but has no message of its own.
pub const LABEL_KEY_PATTERN: &str = concat!("^(", subdomain!(), "/)?", qualified!(), "$");
pub const LABEL_VALUE_PATTERN: &str = concat!("^(", qualified!(), ")?$");
const IS_LABEL_VALUE: &str = concat!("self.matches('^(", qualified!(), ")?$')");

/// Adds the rule to a list of node names.
pub fn node_names(schema: &mut Schema) {
    add(schema, "/items", IS_NODE_NAME, NODE_NAME);
}

/// Adds the rule to a label key.
pub fn label_key(schema: &mut Schema) {
    add(schema, "", IS_LABEL_KEY, LABEL_KEY);
}

/// Adds the part of that rule which [`LABEL_KEY_PATTERN`] cannot express.
pub fn label_prefix(schema: &mut Schema) {
    add(schema, "", "self.indexOf('/') <= 253", LABEL_KEY);
}

/// Adds the rule for a string that is a label value.
pub fn label_value(schema: &mut Schema) {
    add(schema, "", IS_LABEL_VALUE, LABEL_VALUE);
}

/// Adds the rule to a list of label values.
pub fn label_values(schema: &mut Schema) {
    add(schema, "/items", IS_LABEL_VALUE, LABEL_VALUE);
}

/// Adds the rules to a map of labels.
pub fn labels(schema: &mut Schema) {
    let values = schema.pointer_mut("/additionalProperties");
    if let Some(Value::Object(values)) = values {
        values.insert("maxLength".to_owned(), json!(63));
    }
    add(schema, "/additionalProperties", IS_LABEL_VALUE, LABEL_VALUE);
    add(schema, "", ARE_LABEL_KEYS, LABEL_KEY);
}

fn add(schema: &mut Schema, at: &str, rule: &str, message: &str) {
    if let Some(Value::Object(schema)) = schema.pointer_mut(at) {
        schema.insert("x-kubernetes-validations".to_owned(), json!([{"rule": rule, "message": message}]));
    }
}
