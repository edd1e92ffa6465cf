//! README.md, CONTRIBUTING.md and docs/ are complete: no empty code block, no broken link, every finding about a budget,
//! every field of the resource with its default, and only files and functions that exist.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test reports by failing")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::JSONSchemaProps;

/// README.md, and the pages of docs/ and e2e/.
fn pages() -> BTreeMap<PathBuf, String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = ["", "docs", "e2e", "e2e/cases", "e2e/parity", "e2e/released", "e2e/situations"]
        .into_iter()
        .flat_map(|folder| fs::read_dir(root.join(folder)).unwrap());
    let files = files.map(|entry| entry.unwrap().path());
    let pages = files.filter(|path| path.extension().is_some_and(|extension| extension == "md"));
    pages.map(|path| (path.clone(), fs::read_to_string(path).unwrap())).collect()
}

#[test]
fn no_code_block_is_empty() {
    let mut blocks = 0;
    for (path, page) in pages() {
        let parts: Vec<&str> = page.split("```").collect();
        assert_eq!(parts.len() % 2, 1, "{}: a code block is not closed", path.display());
        for block in parts.iter().skip(1).step_by(2) {
            let text = block.split_once('\n').map_or("", |(_, text)| text);
            assert!(!text.trim().is_empty(), "{}: a code block is empty", path.display());
            blocks += 1;
        }
    }
    assert!(blocks > 20, "only {blocks} code blocks");
}

/// The anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.trim().to_lowercase().replace(' ', "-");
    kept.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

#[test]
fn links_lead_to_files_and_headings_that_exist() {
    let (pages, mut links, mut broken) = (pages(), 0, Vec::new());
    for (path, page) in &pages {
        let targets = page.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for target in targets.filter(|target| !target.contains("://")) {
            links += 1;
            let (file, heading) = target.split_once('#').unwrap_or((target, ""));
            let file = if file.is_empty() { path.clone() } else { path.parent().unwrap().join(file) };
            let Ok(file) = file.canonicalize() else {
                broken.push(format!("{}: {target}", path.display()));
                continue;
            };
            let headings = pages.get(&file).into_iter().flat_map(|page| page.lines());
            let mut headings =
                headings.filter(|line| line.starts_with('#')).map(|line| line.trim_start_matches('#'));
            if !heading.is_empty() && !headings.any(|found| anchor(found) == heading) {
                broken.push(format!("{}: {target}", path.display()));
            }
        }
    }
    assert!(broken.is_empty(), "broken links:\n{}", broken.join("\n"));
    assert!(links > 50, "only {links} links");
}

/// Collects the fields that need a row: those without subfields that have rows.
fn fields(
    schema: &JSONSchemaProps,
    path: &str,
    rows: &BTreeMap<String, String>,
    found: &mut BTreeMap<String, String>,
) {
    // docs/upgrade.md lists the old names.
    let is_old = |description: &str| description.starts_with("Deprecated: ");
    for (name, property) in schema.properties.iter().flatten() {
        let description = property.description.clone().unwrap_or_default();
        let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
        if rows.keys().any(|row| row.starts_with(&format!("{path}."))) {
            fields(property, &path, rows, found);
        } else if !is_old(&description) {
            found.insert(path, description);
        }
    }
}

#[test]
fn docs_explain_every_finding_about_a_budget() {
    let page = include_str!("../docs/find-blocking-budgets.md");
    for finding in drainplan::api::Finding::ALL {
        assert!(page.contains(&format!("\n| `{finding}` | ")), "{finding}");
    }
}

#[test]
fn docs_explain_every_phase() {
    let page = include_str!("../docs/fields.md");
    let crd = serde_json::to_value(drainplan::api::crd()).unwrap();
    let status = crd.pointer("/spec/versions/0/schema/openAPIV3Schema/properties/status/properties").unwrap();
    for (table, path) in [("plan", "/phase/enum"), ("node", "/nodes/items/properties/phase/enum")] {
        let table = page.split(&format!("| phase of a {table} | means |")).nth(1).unwrap();
        let lines = table.lines().skip(2).take_while(|line| line.starts_with('|'));
        let listed: Vec<&str> = lines.filter_map(|line| line.split('`').nth(1)).collect();
        let phases = status.pointer(path).unwrap().as_array().unwrap();
        assert_eq!(listed, phases.iter().filter_map(|phase| phase.as_str()).collect::<Vec<_>>());
    }
}

/// Returns the fields in the tables of docs/fields.md, each with its default. That is empty for a field without one.
pub fn documented_defaults() -> BTreeMap<String, String> {
    let page = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/fields.md")).unwrap();
    let tables = page.split("| field | means | default |").skip(1);
    let lines = tables.flat_map(|table| table.lines().skip(2).take_while(|line| line.starts_with('|')));
    lines
        .flat_map(|line| {
            let cells: Vec<&str> = line.trim_matches('|').split(" | ").map(str::trim).collect();
            let names = cells[0].split(',').map(|name| name.trim().trim_matches('`').to_owned());
            let default = cells[2].split('`').nth(1).unwrap_or_default().to_owned();
            names.map(move |name| (name, default.clone())).collect::<Vec<_>>()
        })
        .collect()
}

#[test]
fn docs_list_every_field_with_the_default_of_its_description() {
    let rows = documented_defaults();
    let crd = drainplan::api::crd();
    let schema = crd.spec.versions[0].schema.as_ref().unwrap().open_api_v3_schema.as_ref().unwrap();
    let mut found = BTreeMap::new();
    fields(&schema.properties.as_ref().unwrap()["spec"], "", &rows, &mut found);
    assert_eq!(rows.keys().collect::<BTreeSet<_>>(), found.keys().collect::<BTreeSet<_>>());
    for (field, default) in rows.iter().filter(|(_, default)| !default.is_empty()) {
        let description = found[field].replace('\n', " ");
        let mut texts =
            ["Default: ", "default is "].into_iter().flat_map(|before| description.split(before).skip(1));
        let says_default = texts
            .any(|text| text.strip_prefix(default.as_str()).is_some_and(|rest| rest.starts_with(['.', ';'])));
        assert!(says_default, "the default of {field} is {default}; its description is: {description}");
    }
}

#[test]
fn contributing_names_files_and_functions_that_exist() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let page = fs::read_to_string(root.join("CONTRIBUTING.md")).unwrap();
    let names = page.split('`').skip(1).step_by(2);
    let files: Vec<&str> = names.filter(|name| name.contains('/') && !name.contains(' ')).collect();
    let missing: Vec<&&str> = files.iter().filter(|file| !root.join(file).exists()).collect();
    assert!(files.len() > 30 && missing.is_empty(), "missing: {missing:?}; found: {files:?}");

    let table = page.split("| what happens | file | function |").nth(1).unwrap();
    let rows: Vec<&str> = table.lines().skip(2).take_while(|line| line.starts_with('|')).collect();
    assert!(rows.len() > 8, "{rows:?}");
    for row in rows {
        let names: Vec<&str> = row.split('`').skip(1).step_by(2).collect();
        let source = fs::read_to_string(root.join(names[0])).unwrap();
        let exists = ["(", "<"].iter().any(|next| source.contains(&format!("fn {}{next}", names[1])));
        assert!(exists, "{} has no function {}", names[0], names[1]);
    }
}

#[test]
fn each_tested_version_of_kubernetes_is_tested_every_night() {
    let claim = include_str!("../README.md").split("The tested versions are ").nth(1).unwrap();
    let claim = claim.lines().next().unwrap().trim_end_matches('.').replace(" and ", ", ");
    let nightly: serde_json::Value =
        serde_saphyr::from_str(include_str!("../.github/workflows/nightly.yml")).unwrap();
    let versions: Vec<&str> = claim.split(", ").collect();
    assert_eq!(nightly["jobs"]["conformance"]["strategy"]["matrix"]["k8s"], serde_json::json!(versions));
}

#[test]
fn examples_with_several_nodes_at_once_have_the_fastest_order() {
    let mut examples = 0;
    for (path, page) in pages() {
        for block in page.split("```").skip(1).step_by(2).filter(|block| block.starts_with("yaml")) {
            let Some((_, rest)) = block.split_once("maxConcurrentNodes: ") else { continue };
            let is_one = rest.split([',', '}', ' ', '\n']).next() == Some("1");
            assert!(is_one || block.contains("order: Fastest"), "{}:\n{block}", path.display());
            examples += 1;
        }
    }
    assert!(examples >= 3, "only {examples} examples");
}
