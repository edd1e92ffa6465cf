//! `doctor --from` on files and folders, as people keep them.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::fs;
use std::os::unix::fs::symlink;
use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value, json};

/// A folder for one test.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str, files: &[(&str, &str)]) -> Self {
        let folder = Self(PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("doctor-{name}")));
        let _ = fs::remove_dir_all(&folder.0);
        for (file, text) in files {
            let path = folder.0.join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        folder
    }

    /// Returns the exit code, and all that was printed as one line.
    fn doctor(&self, flags: &[&str]) -> (i32, String) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-drainplan"));
        let output = command
            .env("PATH", "")
            .current_dir(&self.0)
            .arg("doctor")
            .args(flags)
            .args(["--from", "."])
            .output()
            .unwrap();
        let printed = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
        (output.status.code().unwrap(), printed.split_whitespace().collect::<Vec<_>>().join(" "))
    }

    #[track_caller]
    fn says(&self, code: i32, texts: &[&str]) {
        let (exit, printed) = self.doctor(&[]);
        assert!(exit == code && texts.iter().all(|text| printed.contains(text)), "exit {exit}: {printed}");
    }
}

const TEMPLATE: &str =
    "template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x}]}}";

fn workload(api_version: &str, kind: &str, spec: &str) -> String {
    format!(
        "---\napiVersion: {api_version}\nkind: {kind}\nmetadata: {{name: web}}\nspec:\n  {spec}\n  {TEMPLATE}\n"
    )
}

fn deployment(replicas: u8) -> String {
    workload("apps/v1", "Deployment", &format!("replicas: {replicas}"))
}

fn budget(spec: &str) -> String {
    format!(
        "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {{name: web}}\nspec:\n  {spec}\n  selector: {{matchLabels: {{app: web}}}}\n"
    )
}

fn app(replicas: u8) -> String {
    deployment(replicas) + &budget("minAvailable: 2")
}

#[test]
fn says_once_that_a_single_replica_is_down() {
    let folder = Folder::new("single", &[("app.yaml", &(deployment(1) + &budget("minAvailable: 1")))]);
    let (_, printed) = folder.doctor(&[]);
    assert_eq!(printed.matches("its only pod").count(), 1, "{printed}");
}

#[test]
fn knows_all_kinds_that_make_pods() {
    let (two, one) = (budget("minAvailable: 2"), budget("maxUnavailable: 1"));
    let job = |name: &str, spec: &str| {
        format!("---\napiVersion: batch/v1\nkind: Job\nmetadata: {{{name}}}\nspec: {{{spec}}}\n")
    };
    let cron = format!(
        "---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {{name: c}}\nspec: {{jobTemplate: {{spec: {{{TEMPLATE}}}}}}}\n"
    );
    let keda = |least: &str| {
        let scaler = "---\napiVersion: keda.sh/v1alpha1\nkind: ScaledObject\nmetadata: {name: web}\nspec:\n  scaleTargetRef: {name: web}\n";
        format!("{}{scaler}  {least}\n{two}", workload("apps/v1", "Deployment", ""))
    };
    let typed = format!(
        "apiVersion: apps/v1\nkind: DeploymentList\nitems: [{{metadata: {{name: web}}, spec: {{replicas: 2, {TEMPLATE}}}}}]\n"
    );
    let by_reference = "---\napiVersion: argoproj.io/v1alpha1\nkind: Rollout\nmetadata: {name: r}\nspec: {replicas: 2, workloadRef: {name: web}}\n";
    let rollout = |spec| workload("argoproj.io/v1alpha1", "Rollout", spec) + &two;
    for (text, code, said) in [
        (rollout("replicas: 2"), 3, "Rollout web (2 replicas)"),
        (rollout("replicas: 3"), 0, "1 PDB checked, and none"),
        (rollout(""), 3, "Rollout web (1 replica)"),
        (workload("example.com/v1", "Fleet", "") + &two, 3, "1 PDB not checked"),
        (app(3) + by_reference, 3, "(2 replicas)"),
        (budget("minAvailable: {{ .Values.least }}"), 1, "line 6 has a template"),
        (deployment(3) + &one + &job("name: web", TEMPLATE), 3, "SyncFailed"),
        (deployment(3) + &one + &cron, 3, "SyncFailed"),
        (app(3) + &job("generateName: migrate-", "template: {}"), 0, "1 PDB checked, and none"),
        (workload("apps/v1", "DaemonSet", "") + &budget("maxUnavailable: 0"), 0, "1 PDB checked, and none"),
        (keda("minReplicaCount: 3"), 0, "1 PDB checked, and none"),
        (keda(""), 3, "Deployment web (1 replica)"),
        (typed + &two, 3, "Deployment web (2 replicas)"),
        (
            app(3).replace("replicas: 3", "replicas: many"),
            1,
            "app.yaml, line 6, Deployment web is skipped: spec.replicas",
        ),
        (deployment(3) + &budget("minAvailable: 1\n  maxUnavailable: 1"), 1, "no PDB was checked; 1 error"),
        (app(2) + &deployment(3), 1, "defines Deployment default/web twice"),
    ] {
        Folder::new("kinds", &[("app.yaml", &text)]).says(code, &[said]);
    }
}

#[test]
fn derives_the_budget_of_a_database_with_one_instance() {
    let postgres = |spec: &str| {
        format!(
            "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {{name: db, namespace: shop}}\nspec: {{{spec}}}\n"
        )
    };
    for (spec, code, said) in [
        ("instances: 1", 3, "writes PDB shop/db-primary for Cluster db"),
        ("storage: {size: 1Gi}", 3, "1 of 1 PDB will block a drain"),
        ("instances: 2", 0, "no PDB was found"),
        ("instances: \"${N}\"", 0, "no PDB was checked; not checked: PDB db-primary"),
        ("instances: 1, enablePDB: false", 0, "no PDB was found"),
        ("instances: 1, nodeMaintenanceWindow: {inProgress: true}", 0, "no PDB was found"),
    ] {
        Folder::new("postgres", &[("db.yaml", &postgres(spec))]).says(code, &[said]);
    }
}

#[test]
fn ends_with_what_was_not_checked() {
    let release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web}\n";
    for (text, result) in [
        (release.to_owned(), "no PDB was checked"),
        (format!("{release}{}", app(3)), "1 PDB checked, and none blocks a drain"),
    ] {
        let said = Folder::new("unchecked", &[("app.yaml", &text)]).doctor(&[]).1;
        let end = format!(
            "{result}; not checked: 1 object of Flux or Argo CD; run doctor on the cluster for these"
        );
        assert!(said.trim_end().ends_with(&end), "{said}");
    }
}

#[test]
fn passes_the_budget_of_a_part_that_its_chart_does_not_render() {
    let labels =
        |component| format!("app.kubernetes.io/instance: bus, app.kubernetes.io/component: {component}");
    let chart = |selector: &str, more: &str| {
        let of_brokers = budget("maxUnavailable: 1")
            .replace("app: web", selector)
            .replace("name: web", "name: bus-broker");
        Folder::new(
            "chart",
            &[
                ("all.yaml", &(deployment(3).replace("app: web", &labels("controller")) + &of_brokers)),
                ("more.yaml", more),
            ],
        )
    };
    assert_eq!(chart(&labels("broker"), "").doctor(&["--strict"]).0, 0);
    let custom = "{apiVersion: example.com/v1, kind: Brokers, metadata: {name: bus}}";
    chart(&labels("broker"), custom).says(3, &["NoPods"]);
    let of_operator = labels("broker") + ", app.kubernetes.io/managed-by: operator";
    for unknown in [labels("controler"), of_operator] {
        chart(&unknown, "").says(3, &["NoPods"]);
    }
}

#[test]
fn never_passes_a_budget_without_its_pods() {
    for spec in ["maxUnavailable: 0", "minAvailable: 100%", ""] {
        Folder::new("alone", &[("pdb.yaml", &budget(spec))]).says(3, &["NeverAllows"]);
    }
    let folder = Folder::new("alone", &[("pdb.yaml", &budget("minAvailable: 2"))]);
    folder.says(3, &["NOT CHECKED default web NoPods", "1 PDB not checked"]);
    assert!(!folder.doctor(&[]).1.contains("no PDB was checked"));
    assert_eq!(folder.doctor(&["--strict"]).0, 3);
    assert_eq!(Folder::new("alone", &[("app.yaml", &app(3))]).doctor(&["--strict"]).0, 0);
}

#[test]
fn uses_the_status_of_budgets() {
    let stored = |name: &str, [expected, healthy, desired, allowed]: [u8; 4]| {
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name, "uid": name, "generation": 1},
            "spec": {"minAvailable": desired, "selector": {"matchLabels": {"app": name}}},
            "status": {"observedGeneration": 1, "expectedPods": expected, "currentHealthy": healthy, "desiredHealthy": desired,
                "disruptionsAllowed": allowed}})
    };
    let mut failed = stored("failed", [0, 0, 1, 0]);
    failed["status"]["conditions"] =
        json!([{"type": "DisruptionAllowed", "status": "False", "reason": "SyncFailed", "message": "no"}]);
    let mut edited = stored("edited", [3, 3, 2, 1]);
    edited["spec"]["minAvailable"] = json!(3);
    let items = [
        edited,
        stored("well", [3, 3, 2, 1]),
        stored("empty", [0, 0, 1, 0]),
        stored("never", [2, 2, 2, 0]),
        stored("crashing", [3, 2, 2, 0]),
        failed,
    ];
    let folder = Folder::new(
        "status",
        &[("pdb.json", &json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())],
    );
    folder.says(3, &["4 of 6 PDBs will block a drain", "only the status of 6 PDBs"]);
    let report: Value = serde_json::from_str(&folder.doctor(&["-o", "json"]).1).unwrap();
    let pairs = |list: &str, key: &str| -> Value {
        report[list].as_array().unwrap().iter().map(|of| json!([of["name"], of[key]])).collect()
    };
    assert_eq!(
        pairs("findings", "finding"),
        json!([["edited", "NeverAllows"], ["never", "NeverAllows"], ["failed", "SyncFailed"]])
    );
    assert_eq!(pairs("blockedNow", "reason"), json!([["crashing", "BudgetUnhealthy"]]));
}

#[test]
fn checks_environments_one_by_one() {
    let (two, three) = (app(2), app(3));
    for files in
        [[("a/app.yaml", &*two), ("b/app.yaml", &*three)], [("a/app.yaml", &*three), ("b/app.yaml", &*two)]]
    {
        let blocking = files.iter().find(|(_, text)| *text == two).unwrap().0;
        Folder::new("environments", &files)
            .says(3, &[&format!("{blocking}: PDB"), "1 of 2 PDBs", "one by one: a, b"]);
    }
    let (prod, staging, shared) = (deployment(3), deployment(1), budget("minAvailable: 2"));
    let files = [
        ("eu/prod.yaml", &*prod),
        ("us/prod.yaml", &*prod),
        ("us/staging.yaml", &*staging),
        ("pdb.yaml", &*shared),
    ];
    Folder::new("environments", &files).says(3, &["(1 replica)", "1 of 1 PDB will"]);
}

#[test]
fn needs_kubectl_only_for_a_kustomization_that_changes_something() {
    let with = |more: &str| Folder::new("kustomize", &[("app.yaml", &app(3)), ("kustomization.yaml", more)]);
    with("resources: [app.yaml]\nimages: []\n").says(0, &["1 PDB checked, and none"]);
    with("resources: [app.yaml]\nreplicas: [{name: web, count: 2}]\n")
        .says(1, &["cannot run kubectl", "kubectl kustomize . |"]);
    with("resources: [example.invalid/base]\n")
        .says(1, &["not read: example.invalid/base", "kubectl kustomize . |"]);
    with("resources: [../lost]\n").says(1, &["includes \"../lost\"", "fetches nothing"]);
    with("resources: [.]\nnamespace: shop\n").says(1, &["includes itself"]);
}

#[test]
fn names_the_autoscaler_that_decides_about_the_replicas() {
    Folder::new("hpa-advice", &[("app.yaml", &app(3)), ("hpa.yaml", &autoscaler(2))])
        .says(3, &["raise minReplicas of HorizontalPodAutoscaler web to at least 3"]);
}

#[test]
fn ends_in_loops_of_links_and_names_dangling_ones() {
    let folder = Folder::new("links", &[("a/app.yaml", &app(2)), ("b/values.yaml", "replicas: 3\n")]);
    for (target, link) in [(".", "again"), ("../..", "a/up"), ("../a", "b/a"), ("../b", "a/b")] {
        symlink(target, folder.0.join(link)).unwrap();
    }
    folder.says(3, &["NeverAllows"]);
    symlink("nowhere", folder.0.join("gone.yaml")).unwrap();
    folder.says(1, &["cannot follow the link ./gone.yaml", "NeverAllows"]);
}

/// The crashing pod may be evicted, so the budget has no mistake. The two others wait.
#[test]
fn reports_a_budget_that_blocks_because_a_pod_crashes() {
    let metadata = |name: &str| json!({"name": name, "uid": name, "generation": 1, "labels": {"app": "web"}});
    let pod = |name: &str, ready: &str, state: Value| {
        let mut metadata = metadata(name);
        metadata["ownerReferences"] = json!([{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "set", "uid": "set", "controller": true}]);
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"nodeName": "a", "volumes": [{"name": "tmp", "emptyDir": {}}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}], "containerStatuses": [{"state": state}]}})
    };
    let items = [
        json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": metadata("set"), "spec": {"replicas": 3, "template": {"metadata": {"labels": {"app": "web"}}}}}),
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata("web"),
            "spec": {"minAvailable": 2, "selector": {"matchLabels": {"app": "web"}}},
            "status": {"observedGeneration": 1, "expectedPods": 3, "currentHealthy": 2, "desiredHealthy": 2, "disruptionsAllowed": 0}}),
        pod("web-1", "True", json!({})),
        pod("web-2", "True", json!({})),
        pod("web-3", "False", json!({"waiting": {"reason": "CrashLoopBackOff"}})),
    ];
    let folder = Folder::new(
        "crash",
        &[("dump.json", &json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())],
    );
    folder.says(
        3,
        &["BLOCKS NOW default web BudgetUnhealthy", "repair web-3", "3 LocalData", "1 of 1 PDB will block"],
    );
}

fn autoscaler(least: u8) -> String {
    let head = "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}";
    format!("{head}\nspec: {{minReplicas: {least}, scaleTargetRef: {{kind: Deployment, name: web}}}}\n")
}

#[test]
fn an_environment_may_be_spread_over_several_places() {
    let (two, three, one_up, three_up) = (app(2), app(3), autoscaler(1), autoscaler(3));
    let files = [
        ("apps/prod/web.yaml", &*three),
        ("apps/dev/web.yaml", &*three),
        ("hpa/prod/web.yaml", &*one_up),
        ("hpa/dev/web.yaml", &*three_up),
    ];
    Folder::new("spread", &files).says(3, &["1 of 2 PDBs", "environment prod", "fewest replicas"]);
    let files = [("web-prod.yaml", &*two), ("web-dev.yaml", &*two), ("hpa-prod.yaml", &*three_up)];
    Folder::new("spread", &files).says(3, &["1 of 2 PDBs", "environment dev"]);
    let files = [
        ("web-prod.yaml", &*three),
        ("web-dev.yaml", &*three),
        ("hpa-live.yaml", &*one_up),
        ("hpa-test.yaml", &*one_up),
    ];
    Folder::new("spread", &files)
        .says(1, &["hpa-live.yaml scales Deployment web in an environment that is unknown"]);
}

#[test]
fn a_kustomization_has_only_the_files_that_it_lists() {
    let files = [
        ("app.YAML", &*app(2)),
        ("hpa.yaml", &*autoscaler(3)),
        ("kustomization.yaml", "resources: [./app.YAML]"),
    ];
    Folder::new("unlisted", &files).says(3, &["NeverAllows"]);
}

#[test]
fn does_not_pass_what_flux_would_patch() {
    let flux = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: apps}\nspec: {patches: [{patch: x}]}\n";
    let folder = Folder::new("flux", &[("app.yaml", &app(3)), ("flux.yaml", flux)]);
    folder.says(0, &["Not checked: the paths, patches and charts of 1 object of Flux"]);
    assert_eq!(folder.doctor(&["--strict"]).0, 3);
}

#[test]
fn charts_and_remote_bases_are_not_checked_and_no_errors() {
    let files = [
        ("app.yaml", &*app(3)),
        ("chart/Chart.yaml", "name: shop\n"),
        ("chart/templates/pdb.yaml", "{{ .Values.budget }}\n"),
        ("remote/kustomization.yaml", "resources: ['https://example.invalid/base']\n"),
        ("with-chart/kustomization.yaml", "helmCharts: [{name: shop}]\n"),
    ];
    Folder::new("unrendered", &files).says(
        0,
        &[
            "plugins of 3 folders",
            "Not read: https://example.invalid/base",
            "Not read: the Helm chart shop",
            "helm template ./chart |",
            "1 PDB checked",
        ],
    );
}

#[test]
fn reads_yaml_beyond_the_default_limits_of_the_parser() {
    for data in [
        format!("\n{}  - a", "  # a comment\n".repeat(1000)),
        format!("[&a a{}]", ", *a".repeat(101)),
        format!("[{}]", "&a a, *a, ".repeat(50_001)),
        format!("[&a {{a: b}}{}]", ", {<<: *a}".repeat(10_001)),
        format!("{}{}{}", "&a [".repeat(30), "a, ".repeat(35_000), "]".repeat(30)),
        "[.inf, .nan, 12e4567]".to_owned(),
    ] {
        let text = format!("apiVersion: example.com/v1\nkind: Settings\ndata: {data}\n{}", app(3));
        Folder::new("parser", &[("app.yaml", &text)]).says(0, &["1 PDB checked, and none"]);
    }
}

#[test]
fn ignores_the_files_of_other_tools() {
    let files = [
        ("app.yaml", &*app(3)),
        ("values.yaml", "kind: DaemonSet\n"),
        ("grafana.yaml", "apiVersion: 1\ndatasources: []\n"),
        ("lint.yaml", "metadata: [kind]\n"),
        ("settings.json", "{\n  // a comment: [\n  \"a\": 1,\n}\n"),
    ];
    Folder::new("foreign", &files).says(0, &["1 PDB checked, and none"]);
    Folder::new("foreign", &[("app.yaml", &app(3).replace("apiVersion: policy/v1\n", ""))])
        .says(1, &["it has no apiVersion"]);
}

#[test]
fn takes_the_defaults_of_variables_and_guesses_no_number() {
    let with = |replicas: &str, spec: &str| {
        workload("apps/v1", "Deployment", &format!("replicas: {replicas}")) + &budget(spec)
    };
    let scaler = |least: &str| "---\n".to_owned() + &autoscaler(7).replace('7', least);
    let (one, passes) = ("minAvailable: 1", "1 PDB checked, and none");
    let disabled = "{name: web, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}}";
    for (text, code, said) in [
        (with("${n:=2}", one), 0, "the cluster may set other values: ${n:=2}."),
        (with("${n:-1}", one), 3, "(1 replica)"),
        (with("${n:=${m=2}}", one), 0, passes),
        (with("2", "minAvailable: ${n:=100}%"), 3, "NeverAllows"),
        (with("${n}", one), 3, "depends on ${n}, which has no default"),
        (with("3", "minAvailable: ${n}"), 3, "VariableUnknown"),
        (with("${n}", "maxUnavailable: 0"), 3, "NeverAllows"),
        (with("3", one) + &scaler("'${n}'"), 3, "VariableUnknown"),
        (with("${n}", one) + &scaler("2"), 0, passes),
        (app(2).replace("web", "'${APP}'"), 3, "Deployment var-app (2 replicas)"),
        (app(3).replacen("app: web", "app: '${APP}'", 1), 3, "1 PDB not checked"),
        (app(3).replace("image: x", "resources: {requests: {cpu: '${cpu}'}}"), 0, passes),
        (with("${n", one), 1, "is no number of pods"),
        (with("$${n:=2}", one), 1, "is no number of pods"),
        (with("${n:=2}", one).replace("{name: web}", disabled), 1, "is no number of pods"),
    ] {
        Folder::new("variables", &[("app.yaml", &text)]).says(code, &[said]);
    }
    assert_eq!(Folder::new("variables", &[("app.yaml", &with("${n}", one))]).doctor(&["--strict"]).0, 3);
}

#[test]
fn checks_objects_in_removed_versions() {
    let folder = |text: &str| Folder::new("versions", &[("app.yaml", text)]);
    folder(&app(2).replace("/v1", "/v1beta1"))
        .says(3, &["NeverAllows", "refuse them: apps/v1beta1, policy/v1beta1."]);
    for empty in ["{}", "{matchLabels: {}, matchExpressions: []}"] {
        let text = app(2).replace("{matchLabels: {app: web}}", empty);
        folder(&text).says(3, &["NeverAllows"]);
        folder(&text.replace("policy/v1", "policy/v1beta1")).says(0, &["1 PDB checked, and none"]);
    }
}

#[test]
fn reads_only_the_definitions_of_workloads_and_names_an_error_once() {
    let definition = |spec: &str| {
        format!(
            "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {{name: a}}\nspec: {spec}\n"
        )
    };
    let fleet = workload("example.com/v1", "Fleet", "replicas: 3") + &budget("minAvailable: 2");
    let with = |spec| {
        Folder::new(
            "definitions",
            &[("a/app.yaml", &fleet), ("b/app.yaml", &fleet), ("crd.yaml", &definition(spec))],
        )
    };
    with("{conversion: {strategy: Webhook}}").says(0, &["2 PDBs checked, and none"]);
    with("{names: {kind: Fleet}}").says(1, &["1 error in the files"]);
}

#[test]
fn names_each_file_with_an_error() {
    let wrong = budget("minAvailable: many");
    Folder::new("errors", &[("a.yaml", &wrong.repeat(30)), ("b.yaml", &wrong)])
        .says(1, &["./b.yaml, line 6", "and 10 more"]);
}

#[test]
fn the_namespace_comes_from_argo_cd_or_flux() {
    let budget = "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\n\
                  spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}\n";
    let application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web}\n\
                       spec: {destination: {namespace: mail}, source: {path: apps/web}}";
    let kustomization = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: web}\n\
                         spec: {targetNamespace: mail, path: ./apps}";
    for (name, deployer, written) in [("argo", application, "mail"), ("flux", kustomization, "other")] {
        let objects =
            deployment(1).replace("{name: web}", &format!("{{name: web, namespace: {written}}}")) + budget;
        Folder::new(name, &[("site/web.yaml", deployer), ("apps/web/all.yaml", &objects)])
            .says(3, &["PDB mail/web"]);
    }
}

#[test]
fn a_hidden_folder_that_cannot_be_rendered_is_not_checked() {
    let budget = "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\n\
                  spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}\n";
    let (broken, good, blocking) =
        ("resources: [../../removed]", deployment(2) + budget, deployment(1) + budget);
    let archive = Folder::new("archive", &[("web.yaml", &good), (".archive/old/kustomization.yaml", broken)]);
    archive.says(0, &["Not read: cannot render ./.archive/old"]);
    assert_eq!(archive.doctor(&["--strict"]).0, 3);
    Folder::new("visible", &[("web.yaml", &good), ("old/kustomization.yaml", broken)])
        .says(1, &["cannot render"]);
    Folder::new("hidden", &[(".deploy/web.yaml", &blocking)]).says(3, &["NeverAllows"]);
}
