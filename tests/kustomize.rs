//! `doctor --from` on kustomizations that the real `kubectl kustomize` renders.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::fs;
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use super::Test;

pub const TESTS: &[Test] = &[
    ("checks_local_resources_and_fetches_no_url", checks_local_resources_and_fetches_no_url),
    ("applies_only_the_changes_of_local_objects", applies_only_the_changes_of_local_objects),
    ("tells_a_renamed_object_from_a_remote_one", tells_a_renamed_object_from_a_remote_one),
    ("leaves_out_charts_and_plugins", leaves_out_charts_and_plugins),
    ("names_a_kustomization_that_needs_its_chart", names_a_kustomization_that_needs_its_chart),
    ("reads_files_outside_the_folder_but_no_device", reads_files_outside_the_folder_but_no_device),
];

/// A PDB that blocks only if a kustomization takes a replica away.
const APP: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {replicas: 2, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x}]}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
";
const ONE_REPLICA: &str = "replicas: [{name: web, count: 1}]";
const WITH_CHART: (&str, &str) =
    ("base/kustomization.yaml", "resources: [app.yaml]\nhelmCharts: [{name: db}]");

pub fn obstacle() -> Option<String> {
    which::which("kubectl").err().map(|_| "these tests need kubectl on the PATH".to_owned())
}

/// Returns the report about these files and `base/app.yaml`.
#[track_caller]
fn doctor(name: &str, files: &[(&str, &str)], code: i32) -> Value {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("kustomize-{name}"));
    let _ = fs::remove_dir_all(&folder);
    for (file, text) in files.iter().chain(&[("base/app.yaml", APP)]) {
        fs::create_dir_all(folder.join(file).parent().unwrap()).unwrap();
        fs::write(folder.join(file), text).unwrap();
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-drainplan"));
    let output = command.current_dir(folder).args(["doctor", "--from", ".", "-o", "json"]).output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{output:?}");
    serde_json::from_slice(&output.stdout).unwrap_or_default()
}

fn checks_local_resources_and_fetches_no_url() {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    server.set_nonblocking(true).unwrap();
    let [a, b, c, d] =
        ["a", "b", "c", "d"].map(|path| format!("http://{}/{path}?ref=v1", server.local_addr().unwrap()));
    let base = format!("resources: [app.yaml, '{a}']\nconfigMapGenerator: [{{name: m, files: ['key={b}']}}]");
    let prod =
        format!("resources: [../base]\ncomponents: ['{c}']\npatches: [{{path: '{d}'}}]\n{ONE_REPLICA}");
    let report = doctor("urls", &[("base/kustomization.yaml", &base), ("prod/kustomization.yaml", &prod)], 3);
    assert_eq!(report["findings"][0]["file"], "./prod/kustomization.yaml");
    assert_eq!(report["notRead"], json!([a, b, c, d]));
    assert_eq!(report["unrendered"], json!(["kubectl kustomize ./prod"]));
    assert!(server.accept().is_err());
}

fn applies_only_the_changes_of_local_objects() {
    let patch = |name| {
        format!(
            "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\nspec: {{replicas: 1}}\n"
        )
    };
    let patches = patch("db") + &patch("web");
    for changes in [
        "patches: [{path: small.yaml}]\nconfigMapGenerator: [{name: db, behavior: merge, literals: [a=b]}]",
        "patchesStrategicMerge: [small.yaml]",
        "replicas: [{name: db, count: 1}, {name: web, count: 1}]",
    ] {
        let prod = format!("resources: [../base]\nnamespace: prod\n{changes}");
        let report = doctor(
            "changes",
            &[WITH_CHART, ("prod/kustomization.yaml", &prod), ("prod/small.yaml", &patches)],
            3,
        );
        assert_eq!(report["findings"][0]["namespace"], "prod");
    }
}

fn tells_a_renamed_object_from_a_remote_one() {
    let files = [
        ("base/kustomization.yaml", "resources: [app.yaml]\nnamePrefix: eu-"),
        ("db/kustomization.yaml", &*format!("helmCharts: [{{name: db}}]\n{ONE_REPLICA}")),
        (
            "prod/kustomization.yaml",
            "resources: [../base, ../db]\nreplicas: [{name: eu-web, count: 1}, {name: db-web, count: 1}]",
        ),
    ];
    assert_eq!(doctor("renamed", &files, 3)["findings"][0]["name"], "eu-web");
}

fn leaves_out_charts_and_plugins() {
    let files = [
        (
            "base/kustomization.yaml",
            &*format!("resources: [app.yaml]\ngenerators: [db.yaml, keys.yaml]\n{ONE_REPLICA}"),
        ),
        (
            "base/db.yaml",
            "{apiVersion: builtin, kind: HelmChartInflationGenerator, metadata: {name: a}, name: db}",
        ),
        ("base/keys.yaml", "{apiVersion: viaduct.ai/v1, kind: ksops, metadata: {name: b}}"),
    ];
    assert_eq!(
        doctor("plugins", &files, 3)["notRead"],
        json!(["the Helm chart db", "the output of the plugin ksops"])
    );
}

fn names_a_kustomization_that_needs_its_chart() {
    let prod = "resources: [../base]
replacements: [{source: {name: db, fieldPath: spec.replicas}, targets: [{select: {kind: Deployment}, fieldPaths: [spec.replicas]}]}]";
    let report = doctor("needs", &[WITH_CHART, ("prod/kustomization.yaml", prod), ("other.yaml", APP)], 0);
    assert!(report["notRead"][0].as_str().unwrap().starts_with("all of ./prod/kustomization.yaml"));
}

fn reads_files_outside_the_folder_but_no_device() {
    for (more, code) in [("", 3), (", /dev/null", 1)] {
        let prod = format!("resources: [../base/app.yaml{more}]\n{ONE_REPLICA}");
        doctor("outside", &[("prod/kustomization.yaml", &prod)], code);
    }
}
