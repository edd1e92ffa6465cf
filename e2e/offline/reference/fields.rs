//! The fields of a DrainPlan, from the descriptions in its CRD.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::markdown;

fn schema_of(part: &str) -> Value {
    json!(drainplan_model::api::crd())["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"][part]
        .clone()
}

fn properties(schema: &Value) -> impl Iterator<Item = (&String, &Value)> {
    schema["properties"].as_object().into_iter().flatten()
}

/// Returns the description of a field, and the name and the description of each of its values.
fn description(schema: &Value) -> (&str, Vec<(&str, &str)>) {
    let whole = schema["description"].as_str().unwrap_or_default();
    let (text, values) = whole.split_once("Possible enum values:").unwrap_or((whole, ""));
    let values = values.split(" - `").filter_map(|value| value.split_once("`: "));
    (text, values.filter(|(_, text)| !text.starts_with("Deprecated")).collect())
}

/// A field of the spec, with a path such as `pods.rules[].action`.
struct Field<'s> {
    path: String,
    schema: &'s Value,
    is_required: bool,
}

/// Returns the fields below an object. The deprecated ones have a table of their own.
fn fields<'s>(object: &'s Value, prefix: &str) -> Vec<Field<'s>> {
    let mut all = Vec::new();
    for (name, schema) in properties(object).filter(|(_, it)| !description(it).0.starts_with("Deprecated")) {
        let path = format!("{prefix}{name}");
        let is_required = object["required"].as_array().is_some_and(|names| names.contains(&json!(name)));
        all.push(Field { path: path.clone(), schema, is_required });
        let is_label_selector = schema["properties"]["matchLabels"].is_object();
        if !is_label_selector {
            all.extend(fields(schema, &format!("{path}.")));
            all.extend(fields(&schema["items"], &format!("{path}[].")));
        }
    }
    all
}

impl Field<'_> {
    fn is_in(&self, prefix: &str) -> bool {
        self.path.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    }

    /// Says what the schema demands.
    fn limits(&self) -> Vec<String> {
        let number = |key: &str| self.schema[key].as_i64();
        let range = match (number("minimum"), number("maximum")) {
            (Some(least), Some(most)) => Some(format!("from {least} to {most}")),
            (least, _) => least.map(|least| format!("at least {least}")),
        };
        let entries = number("maxItems").map(|most| format!("up to {most} entries"));
        [self.is_required.then(|| "required".to_owned()), range, entries].into_iter().flatten().collect()
    }
}

/// Lists the fields of one chapter. A chapter is a list of paths, and a field belongs to the longest path that it begins with.
pub fn spec(chapter: &str, chapters: &[&str]) -> String {
    let schema = schema_of("spec");
    let all = fields(&schema, "");
    let home = |field: &Field<'_>| {
        let paths = chapters.iter().flat_map(|chapter| chapter.split(' ')).filter(|path| field.is_in(path));
        paths
            .max_by_key(|path| path.len())
            .unwrap_or_else(|| panic!("docs/reference/drainplan.md has no chapter for {}", field.path))
    };
    let mut list = String::new();
    for field in chapter.split(' ').flat_map(|path| all.iter().filter(move |field| home(field) == path)) {
        let (text, values) = description(field.schema);
        let limits = field.limits().join(", ");
        let limits = if limits.is_empty() { limits } else { format!(" ({limits})") };
        writeln!(list, "- **`{}`**{limits}: {}", field.path, markdown::of(text)).unwrap();
        for (value, text) in values {
            writeln!(list, "  - `{value}`: {}", markdown::of(text)).unwrap();
        }
    }
    list
}

fn is_internal(schema: &Value) -> bool {
    description(schema).0.starts_with("Internal")
}

pub fn status() -> String {
    let schema = schema_of("status");
    let public = properties(&schema).filter(|(_, field)| !is_internal(field));
    let rows = public.map(|(name, field)| [format!("`status.{name}`"), markdown::of(description(field).0)]);
    markdown::table(["field", "content"], rows)
}

pub fn internal_status() -> String {
    let schema = schema_of("status");
    let internal = properties(&schema).filter(|(_, field)| is_internal(field));
    internal.map(|(name, _)| format!("`status.{name}`")).collect::<Vec<_>>().join(", ")
}

/// Lists the values of the field of the status at this JSON pointer.
pub fn phases(pointer: &str) -> String {
    let schema = schema_of("status");
    let (_, values) = description(schema.pointer(pointer).unwrap());
    markdown::table(
        ["phase", "meaning"],
        values.into_iter().map(|(name, text)| [format!("`{name}`"), markdown::of(text)]),
    )
}

/// Whether an object has the field at `path`. In a list, one entry with the field is enough.
fn sets(object: &Value, path: &str) -> bool {
    let Some((name, rest)) = path.split_once('.') else { return !object[path].is_null() };
    match name.strip_suffix("[]") {
        Some(list) => object[list].as_array().into_iter().flatten().any(|entry| sets(entry, rest)),
        None => sets(&object[name], rest),
    }
}

/// `e2e/cases/manual.rs` applies the examples to an API server.
#[test]
fn every_field_has_an_example_that_sets_it() {
    let blocks = include_str!("../../../docs/reference/drainplan.md")
        .split("```")
        .filter_map(|block| block.strip_prefix("yaml\n"));
    let examples: Vec<Value> = blocks.flat_map(|block| serde_saphyr::from_multiple(block).unwrap()).collect();
    let schema = schema_of("spec");
    for Field { path, .. } in fields(&schema, "") {
        assert!(examples.iter().any(|example| sets(&example["spec"], &path)), "no example sets spec.{path}");
    }
}
