//! The check before `terraform apply`: three pools and three teams, from a failing pipeline to a passing one.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use super::upgrades::{run, says};

/// Writes a file, and returns its path.
fn file(name: &str, content: impl AsRef<[u8]>) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("teams").join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, content).unwrap();
    path.display().to_string()
}

/// Returns the objects of a dump with three nodes, moved to another pool and namespace.
fn team(dump: &str, pool: &str, namespace: &str) -> Vec<Value> {
    let text = fs::read_to_string(format!("{}/tests/dumps/{dump}.json", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut text = serde_json::from_str::<Value>(&text).unwrap().to_string();
    for (old, new) in [
        ("\"ng\"", format!("\"{pool}\"")),
        ("\"apps\"", format!("\"{pool}\"")),
        ("\"acme\"", format!("\"{namespace}\"")),
        ("\"d\"", format!("\"{namespace}\"")),
        ("\"uid\":\"", format!("\"uid\":\"{pool}-")),
    ] {
        text = text.replace(old, &new);
    }
    for node in ["n1", "n2", "n3"] {
        text = text.replace(&format!("\"{node}\""), &format!("\"{pool}-{node}\""));
    }
    serde_json::from_str::<Value>(&text).unwrap()["items"].as_array().unwrap().clone()
}

/// PDB shop/jvm is too slow, PDB billing/one blocks, and mail has a single replica.
fn cluster(test: &str) -> String {
    let items = [
        team("slow", "jvm", "shop"),
        team("verdicts/blocked", "general", "billing"),
        team("verdicts/one-volume", "small", "mail"),
    ];
    file(
        &format!("{test}/cluster.json"),
        json!({"apiVersion": "v1", "kind": "List", "items": items.concat()}).to_string(),
    )
}

/// Returns a plan that gives these pools a new version.
fn plan(rolled: &[&str]) -> String {
    let resource = |name: &str| {
        let group = |version: &str| json!({"node_group_name": name, "version": version, "update_config": [{"max_unavailable": 1}], "tags": {"key": "secret"}});
        let (action, version) = if rolled.contains(&name) { ("update", "1.34") } else { ("no-op", "1.33") };
        json!({"mode": "managed", "type": "aws_eks_node_group", "change": {"actions": [action], "before": group("1.33"), "after": group(version)}})
    };
    let resources = ["jvm", "general", "small", "empty"].map(resource);
    json!({"format_version": "1.2", "resource_changes": resources}).to_string()
}

#[test]
fn a_correction_and_an_accepted_finding_let_the_pipeline_pass() {
    let check = format!(
        "forecast --from {} --pools {}",
        cluster("pipeline"),
        file("pipeline/plan.json", plan(&["jvm", "general", "small"]))
    );
    let texts = [
        "2 of 3 node pools would fail",
        "1 pool of the files (empty) has no node",
        "1 workload with one replica pauses",
    ];
    assert!(!says(&check, 3, &texts).contains("secret"));
    let texts = [
        "# 2 of 3 node pools would fail",
        "## Namespace shop **PDB shop/jvm blocks the upgrade of pool jvm.**",
        "kubectl patch pdb/jvm -n shop",
    ];
    says(&format!("{check} -o markdown"), 3, &texts);

    let budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {namespace: shop, name: jvm}, spec: {maxUnavailable: 4, selector: {matchLabels: {app: jvm}}}}";
    let check = format!("{check} --with {}", file("pipeline/pdb.yaml", budget));
    says(
        &format!("{check} -o html"),
        3,
        &["<h1>1 of 3 node pools would fail", "pdb.yaml is applied (--with)"],
    );
    let entry = |until: &str| {
        format!(
            "- object: PDB billing/one\r\n  reason: the team stops it first\r\n  until: {until}\r\n- {{object: Deployment old/gone, reason: x}}\r\n"
        )
    };
    let texts = [
        "has only accepted findings",
        "1 finding is accepted, of PDB billing/one",
        "Deployment old/gone in",
        "matches nothing",
    ];
    says(&format!("{check} --ignore {}", file("pipeline/accepted.yaml", entry("2999-01-01"))), 0, &texts);
    says(
        &format!("{check} --ignore {}", file("pipeline/expired.yaml", entry("2020-01-01"))),
        3,
        &["has expired after 2020-01-01"],
    );
}

#[test]
fn a_plan_comes_through_a_pipe() {
    let cluster = cluster("pipe");
    // A `terraform show` that has failed prints nothing.
    for (json, code, text) in [
        (plan(&["jvm"]), 3, "would fail"),
        (plan(&["small"]), 0, "would succeed"),
        (String::new(), 1, "standard input"),
    ] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-drainplan"));
        command.env_clear().args(["forecast", "--from", &cluster, "--pools", "-"]);
        let mut child =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        child.stdin.take().unwrap().write_all(json.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        let printed = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
        assert!(output.status.code() == Some(code) && printed.contains(text), "{}: {printed}", output.status);
    }
}

/// The JSON of a plan has secrets.
#[test]
fn the_manual_pipes_each_plan() {
    for page in [include_str!("../docs/guides/pipeline.md"), include_str!("../examples/check_upgrade.yaml")] {
        let commands: Vec<&str> = page.lines().filter(|line| line.contains("show -json")).collect();
        assert!(!commands.is_empty() && commands.iter().all(|line| line.contains(" |")), "{commands:?}");
        assert_eq!(page.matches("--pools ").count(), page.matches("--pools -").count());
    }
}

#[test]
fn only_the_pools_that_a_plan_rolls_count_also_if_windows_has_saved_it() {
    let utf16: Vec<u8> =
        format!("\u{feff}{}\r\n", plan(&["small"])).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let check = format!("forecast --from {} --pools {}", cluster("rolled"), file("rolled/plan.json", utf16));
    let texts = [
        "1 node pool would succeed; the plan of Terraform leaves 2 more as they are",
        "keeps its nodes; a later upgrade: fails",
    ];
    assert!(!says(&check, 0, &texts).contains("shop/jvm"));
    says(&format!("{check} --all"), 0, &["shop/jvm"]);
}

#[test]
fn the_files_of_another_cluster_do_not_pass() {
    says(
        &format!("forecast --from slow.json --pools {}", file("other/plan.json", plan(&[]))),
        1,
        &["of the same cluster"],
    );
    says(
        &format!("forecast --from slow.json --pools {}", file("other/plan.out", b"PK\x03\x04\0\0")),
        1,
        &["terraform show -json"],
    );
}

#[test]
fn a_team_gets_only_its_own_problems() {
    let cluster = cluster("teams");
    let check = format!("forecast --from {cluster} -n");
    let printed = says(
        &format!("{check} shop"),
        3,
        &["Namespace shop has findings for the next upgrade of 1 of 3", "PDB shop/jvm"],
    );
    assert!(!printed.contains("billing"), "{printed}");
    says(&format!("{check} mail"), 0, &["Nothing in namespace mail blocks"]);
    says(&format!("{check} mial"), 1, &["there is no namespace mial"]);
    let report: Value = serde_json::from_str(&says(&format!("{check} billing -o json"), 3, &[])).unwrap();
    let problem = &report["pools"][0]["problems"][0];
    assert_eq!(
        json!([problem["kind"], problem["namespace"], problem["name"]]),
        json!(["PodDisruptionBudget", "billing", "one"])
    );
}

#[test]
fn doctor_accepts_findings_and_a_team_without_budgets() {
    let accepted = file(
        "doctor/accepted.yaml",
        "- {object: pdb/d/one, reason: known, finding: BudgetNeverAllows}\n- {object: Deployment d/cart, reason: for forecast}",
    );
    let printed = says(
        &format!("doctor --from verdicts/blocked.json --ignore {accepted}"),
        0,
        &["the findings of 1 PDB are accepted"],
    );
    assert!(!printed.contains("matches nothing"), "{printed}");
    let app =
        file("doctor/app.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: mail, name: a}}");
    says(&format!("doctor --from verdicts/blocked.json {app} -n mail"), 0, &["no PDB was found"]);
    says(
        "doctor --from verdicts/blocked.json -n mial",
        1,
        &["no object of these files is in namespace mial"],
    );
}

#[test]
fn a_loss_of_data_is_accepted_only_by_its_name() {
    let report: Value =
        serde_json::from_str(&run("forecast --from verdicts/host-data.json -o json").1).unwrap();
    let lost = &report["pools"][0]["problems"][0];
    let object = format!("{} d/{}", lost["kind"].as_str().unwrap(), lost["name"].as_str().unwrap());
    for (name, finding, code) in [("any", "", 3), ("named", ", finding: DataLeftBehind", 0)] {
        let accepted =
            file(&format!("loss/{name}.yaml"), format!("- {{object: {object}, reason: a cache{finding}}}"));
        says(&format!("forecast --from verdicts/host-data.json --ignore {accepted}"), code, &[]);
    }
}

#[test]
fn a_wrong_entry_is_refused() {
    for (number, (entry, said)) in [
        ("object: PDB a/b", "has no list"),
        ("- object: PDB a/b", "missing field `reason`"),
        ("- {object: web, reason: x}", "KIND NAMESPACE/NAME"),
        ("- {object: PDB a/b, reason: x, until: soon}", "YEAR-MONTH-DAY"),
        ("- {object: PDB a/b, reason: x, untill: 2020-01-01}", "unknown field `untill`"),
    ]
    .into_iter()
    .enumerate()
    {
        says(
            &format!("forecast --from slow.json --ignore {}", file(&format!("wrong/{number}.yaml"), entry)),
            1,
            &[said],
        );
    }
}

#[test]
fn a_support_bundle_is_read_as_it_is() {
    let objects = team("verdicts/healthy", "main", "kube-system");
    for (name, more, content, code, said) in [
        (
            "whole",
            "custom-resources/engines.longhorn.io/a.yaml",
            "a: ***HIDDEN***",
            0,
            "engines.longhorn.io/a.yaml",
        ),
        (
            "refused",
            "pod-disruption-budgets-errors.json",
            r#"{"shop": "forbidden"}"#,
            3,
            "some pod-disruption-budgets may be missing",
        ),
        (
            "broken",
            "pods/shop.json",
            r#"{"kind": "PodList", "items": [***HIDDEN***]}"#,
            3,
            "could not be checked",
        ),
        ("empty", "pod-disruption-budgets/shop.json", "", 3, "some pod-disruption-budgets may be missing"),
    ] {
        let write = |path: &str, content: &str| file(&format!("{name}/cluster-resources/{path}"), content);
        write("auth-cani-list/shop.json", r#"[{"verbs": ["get"]}]"#);
        write(more, content);
        let all = write("pods/all.json", &json!(objects).to_string());
        let folder = all.trim_end_matches("/cluster-resources/pods/all.json");
        says(&format!("forecast --from {folder}"), code, &[said, "auth-cani-list/shop.json"]);
        says(&format!("status --from {folder}"), 0, &[]);
        says(&format!("doctor --from {folder}"), code.min(1), &[]);
    }
}

#[test]
fn doctor_advises_no_forecast_of_two_clusters_at_once() {
    let dump = include_str!("dumps/slow.json");
    let record = r#"{"apiVersion": "drainplan.dev/v1alpha1", "kind": "Dump"}"#;
    file("clusters/prod/dump.json", format!("{dump}{record}"));
    let folder = file(
        "clusters/test/dump.json",
        dump.replace("\"uid\": \"", "\"uid\": \"2").replace("\"uid\":\"", "\"uid\":\"2") + record,
    );
    let folder = folder.trim_end_matches("/test/dump.json");
    says(&format!("forecast --from {folder} --provider aks"), 3, &["is a second dump"]);
    let printed = says(&format!("doctor --from {folder}"), 0, &[]);
    assert!(!printed.contains("forecast --from"), "{printed}");
}

#[test]
fn a_budget_that_blocks_two_pools_is_one_finding() {
    let mut items = team("slow", "jvm", "shop");
    let last = items.iter_mut().rfind(|object| object["kind"] == "Node").unwrap();
    last["metadata"]["labels"]["eks.amazonaws.com/nodegroup"] = json!("other");
    let dump = file(
        "two-pools/cluster.json",
        json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string(),
    );
    let printed =
        says(&format!("forecast --from {dump}"), 3, &["2 of 2 node pools", "It also blocks pool other."]);
    assert_eq!(printed.matches("PDB shop/jvm lets").count(), 1, "{printed}");
}
