//! README.md, CONTRIBUTING.md and docs/ are complete: no empty code block, no broken link,
//! every page in the index, and only files and functions that exist.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test reports by failing")]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// README.md, and the pages of docs/ and e2e/.
fn pages() -> BTreeMap<PathBuf, String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let files = [
        "",
        "docs",
        "docs/start",
        "docs/guides",
        "docs/troubleshooting",
        "docs/reference",
        "docs/development",
        "e2e",
        "e2e/cases",
        "e2e/parity",
        "e2e/released",
        "e2e/situations",
        "e2e/systems",
    ]
    .into_iter()
    .flat_map(|folder| fs::read_dir(root.join(folder)).unwrap());
    let files = files.map(|entry| entry.unwrap().path());
    let pages = files.filter(|path| path.extension().is_some_and(|extension| extension == "md"));
    pages.map(|path| (path.clone(), fs::read_to_string(path).unwrap())).collect()
}

#[test]
fn the_readme_has_at_most_120_lines() {
    assert!(include_str!("../README.md").lines().count() <= 120);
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

/// The suite `losses` of the simulation runs the plans of `manifests/`.
#[test]
fn no_manifest_of_the_manual_deletes_data() {
    let values = [
        include_str!("../manifests/argocd/drainplan.yaml"),
        include_str!("../manifests/flux/drainplan/release.yaml"),
    ];
    let pages = pages();
    let blocks = pages.values().flat_map(|page| page.split("```").skip(1).step_by(2));
    for line in blocks.chain(values).flat_map(str::lines) {
        assert!(!line.contains("emptyDir: Evict"), "{line}");
    }
}

/// The anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.trim().to_lowercase().replace(' ', "-");
    kept.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

/// Whether a page has a heading.
fn has_anchor(page: &str, wanted: &str) -> bool {
    let mut headings = page.lines().filter(|line| line.starts_with('#'));
    headings.any(|line| anchor(line.trim_start_matches('#')) == wanted)
}

/// Returns the targets of the inline links of a page.
fn link_targets(page: &str) -> impl Iterator<Item = &str> {
    page.split("](").skip(1).filter_map(|rest| rest.split(')').next())
}

/// Returns the links to the reader's own machine: inline links, definitions of references, and autolinks.
fn local_links(page: &str) -> Vec<&str> {
    let starts = ["](", "]: ", "<"].into_iter().flat_map(|opening| page.split(opening).skip(1));
    let targets = starts.filter_map(|rest| rest.split([')', '>', ' ', '\n']).next());
    targets.filter(|target| target.contains("//127.0.0.1") || target.contains("//localhost")).collect()
}

#[test]
fn no_link_leads_to_localhost() {
    let sample =
        "[a](http://127.0.0.1:8000/) <http://localhost> `http://localhost:1`\n[b]: http://localhost/b";
    assert_eq!(local_links(sample), ["http://127.0.0.1:8000/", "http://localhost/b", "http://localhost"]);
    for (path, page) in pages() {
        let links = local_links(&page);
        assert!(links.is_empty(), "{}: {links:?}", path.display());
    }
}

#[test]
fn the_index_links_every_page() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs");
    let mut unlinked = pages();
    unlinked.retain(|path, _| path.starts_with(&docs));
    let index = unlinked.remove(&docs.join("README.md")).unwrap();
    assert!(unlinked.len() > 15, "only {} pages", unlinked.len());
    for file in link_targets(&index).filter_map(|target| target.split('#').next()) {
        unlinked.remove(&docs.join(file));
    }
    assert!(unlinked.is_empty(), "docs/README.md has no link to {:?}", unlinked.keys());
}

#[test]
fn links_lead_to_files_and_headings_that_exist() {
    let (pages, mut links, mut broken) = (pages(), 0, Vec::new());
    for (path, page) in &pages {
        for target in link_targets(page).filter(|target| !target.contains("://")) {
            links += 1;
            let (file, heading) = target.split_once('#').unwrap_or((target, ""));
            let file = if file.is_empty() { path.clone() } else { path.parent().unwrap().join(file) };
            let Ok(file) = file.canonicalize() else {
                broken.push(format!("{}: {target}", path.display()));
                continue;
            };
            if !heading.is_empty() && !pages.get(&file).is_some_and(|page| has_anchor(page, heading)) {
                broken.push(format!("{}: {target}", path.display()));
            }
        }
    }
    assert!(broken.is_empty(), "broken links:\n{}", broken.join("\n"));
    assert!(links > 50, "only {links} links");
}

#[test]
fn the_recipes_name_files_and_functions_that_exist() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let page = [include_str!("../CONTRIBUTING.md"), include_str!("../docs/development/recipes.md")].concat();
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

/// The workflows forbid Go to download a newer version of itself.
#[test]
fn the_workflows_install_a_go_that_builds_every_module() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let needed = newest_go(&root.join("e2e")).max(newest_go(&root.join("hack")));
    let mut steps = 0;
    for workflow in fs::read_dir(root.join(".github/workflows")).unwrap() {
        let text = fs::read_to_string(workflow.unwrap().path()).unwrap();
        for rest in text.split("go-version-file: ").skip(1) {
            let file = rest.split(',').next().unwrap();
            assert_eq!(newest_go(&root.join(file)), needed, "{file}");
            steps += 1;
        }
    }
    assert!(steps > 5 && needed.len() == 3, "{steps} steps, Go {needed:?}");
}

/// Returns the highest version of Go that a `go.mod` at or below a path asks for.
fn newest_go(path: &Path) -> Vec<u32> {
    if path.ends_with("go.mod") {
        let text = fs::read_to_string(path).unwrap();
        let version = text.lines().find_map(|line| line.strip_prefix("go ")).unwrap();
        return version.split('.').map(|number| number.parse().unwrap()).collect();
    }
    let Ok(entries) = fs::read_dir(path) else { return Vec::new() };
    entries.map(|entry| newest_go(&entry.unwrap().path())).max().unwrap_or_default()
}
