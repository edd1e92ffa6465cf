//! docs/fields.md has a row, the default and an example for each field of the spec, and names each field of the status.
//! `e2e/cases/manual.rs` applies the examples to an API server.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test reports by failing")]

use std::collections::BTreeMap;

use serde_json::{Value, json};

const PAGE: &str = include_str!("../docs/fields.md");

/// Returns the schema of `spec` or `status`.
fn schema_of(part: &str) -> Value {
    let crd = json!(drainplan::api::crd());
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"][part].clone()
}

fn description(schema: &Value) -> String {
    schema["description"].as_str().unwrap_or_default().replace('\n', " ")
}

/// Returns the descriptions of the fields that need a row, by a path such as `pods.rules[].action`.
fn fields(schema: &Value, prefix: &str) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    for (name, property) in schema["properties"].as_object().into_iter().flatten() {
        // The old names have a table of their own.
        if description(property).starts_with("Deprecated: ") {
            continue;
        }
        let path = format!("{prefix}{name}");
        let is_label_selector = property["properties"]["matchLabels"].is_object();
        if !is_label_selector {
            found.extend(fields(property, &format!("{path}.")));
            found.extend(fields(&property["items"], &format!("{path}[].")));
        }
        // An object such as `pace` only groups fields, and is a chapter of the page.
        let is_group = prefix.is_empty() && property["properties"].is_object();
        if !is_group {
            found.insert(path, description(property));
        }
    }
    found
}

/// The documentation of one field.
struct Row {
    default: &'static str,
    /// The chapter with the table, which also has the example.
    chapter: &'static str,
}

/// Returns the row of each field.
fn rows() -> BTreeMap<&'static str, Row> {
    let mut found = BTreeMap::new();
    for chapter in PAGE.split("\n## ") {
        let Some((_, table)) = chapter.split_once("| field | default | meaning |") else { continue };
        for line in table.lines().skip(2).take_while(|line| line.starts_with('|')) {
            let cells: Vec<&str> = line.split('|').map(str::trim).collect();
            let field = cells[1].trim_matches('`');
            assert!(!cells[3].is_empty(), "{field} has no meaning");
            let earlier = found.insert(field, Row { default: cells[2], chapter });
            assert!(earlier.is_none(), "{field} has two rows");
        }
    }
    found
}

/// Returns the defaults that docs/fields.md gives as a value in backticks, and not in words such as "none".
pub fn documented_defaults() -> BTreeMap<String, String> {
    let defaults = rows().into_iter().filter_map(|(field, row)| {
        let rest = row.default.strip_prefix('`')?;
        Some((field.to_owned(), rest.split('`').next()?.to_owned()))
    });
    defaults.collect()
}

/// Whether an object has the field at `path`. In a list, one entry with the field is enough.
fn sets(object: &Value, path: &str) -> bool {
    let Some((name, rest)) = path.split_once('.') else { return !object[path].is_null() };
    match name.strip_suffix("[]") {
        Some(list) => object[list].as_array().into_iter().flatten().any(|entry| sets(entry, rest)),
        None => sets(&object[name], rest),
    }
}

#[test]
fn every_field_has_a_row() {
    let (fields, rows) = (fields(&schema_of("spec"), ""), rows());
    let missing: Vec<_> = fields.keys().filter(|field| !rows.contains_key(field.as_str())).collect();
    assert!(missing.is_empty(), "docs/fields.md has no row for {missing:?}");
    for field in rows.into_keys() {
        assert!(fields.contains_key(field), "the spec has no field {field}");
    }
    assert!(fields.len() > 70, "only {} fields", fields.len());
}

#[test]
fn every_field_has_the_default_of_its_description() {
    for (field, row) in rows() {
        assert!(!row.default.is_empty(), "{field} has no default");
    }
    let fields = fields(&schema_of("spec"), "");
    for (field, default) in documented_defaults() {
        let description = &fields[&field];
        let says_default = ["Default: ", "default is "]
            .into_iter()
            .flat_map(|before| description.split(before).skip(1))
            .filter_map(|text| text.strip_prefix(default.as_str()))
            .any(|rest| rest.starts_with(['.', ';']) || rest.starts_with(" for a condition"));
        assert!(says_default, "the default of {field} is {default}; its description is: {description}");
    }
}

#[test]
fn every_field_has_an_example_that_sets_it() {
    for (field, row) in rows() {
        let is_set = row
            .chapter
            .split("```")
            .filter_map(|block| block.strip_prefix("yaml\n"))
            .filter_map(|block| serde_saphyr::from_multiple::<Value>(block).ok())
            .flatten()
            .any(|example| sets(&example["spec"], field));
        assert!(is_set, "no valid YAML in the chapter of {field} sets spec.{field}");
    }
}

#[test]
fn a_field_of_the_same_name_in_another_place_is_no_example() {
    let spec = json!({"pace": {"canary": {"soak": "1h"}}, "checks": [{"name": "a"}, {"for": "1m"}]});
    assert!(sets(&spec, "pace.canary.soak") && sets(&spec, "checks[].for"));
    for field in ["pace.soak", "checks[].objects.name", "nodes.when[].for"] {
        assert!(!sets(&spec, field), "{field}");
    }
}

#[test]
fn every_field_of_the_status_is_documented() {
    let (for_users, internal) = PAGE.split_once("\n## Internal fields\n").unwrap();
    let status = schema_of("status");
    for (name, property) in status["properties"].as_object().unwrap() {
        let text = if description(property).starts_with("Internal") { internal } else { for_users };
        assert!(text.contains(&format!("`status.{name}`")), "docs/fields.md lacks `status.{name}`");
    }
}
