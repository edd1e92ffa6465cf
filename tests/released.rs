//! Today's programs read what releases have offered and stored (`e2e/released/`). End-to-end cases carry it to its end.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::collections::BTreeSet;
use std::fs;
use std::io::Write as _;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use drainplan_model::api::{DrainPlan, DrainPlanStatus, Problem, names};
use drainplan_model::cluster::Node;
use drainplan_planner::planner::NodeRecord;
use drainplan_planner::planner::agent::{self, Machine, Step};
use jiff::Timestamp;
use serde_json::{Value, json};

fn folder(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("e2e/released").join(release)
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path())
}

fn releases() -> Vec<PathBuf> {
    let releases: Vec<PathBuf> = entries(&folder("")).filter(|path| path.is_dir()).collect();
    assert!(releases.len() >= 2, "{releases:?}");
    releases
}

/// Returns the plans among the documents or the items of a file.
fn plans(file: &Path) -> Vec<Value> {
    let documents: Vec<Value> = serde_saphyr::from_multiple(&fs::read_to_string(file).unwrap()).unwrap();
    let items = |document: Value| document["items"].as_array().cloned().unwrap_or_else(|| vec![document]);
    documents.into_iter().flat_map(items).filter(|object| object["kind"] == "DrainPlan").collect()
}

/// Runs `kubectl drainplan` with a plan on its standard input.
fn run(arguments: &[&str], plan: &Value) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-drainplan"));
    command.args(arguments).args(["--file", "-", "--output", "json"]);
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(plan.to_string().as_bytes()).unwrap();
    child.wait_with_output().unwrap()
}

fn lab(mut request: Value, now: &Value) -> Value {
    request["now"] = now.clone();
    serde_json::from_str(&drainplan_simulate::lab::answer(&request.to_string(), None, &|| {
        ControlFlow::Continue(())
    }))
    .unwrap()
}

/// Returns the nodes that are drained in an answer of the lab.
fn drained(answer: &Value) -> Vec<&Value> {
    let nodes = answer["forecast"]["nodes"].as_array().into_iter().flatten();
    let drained = nodes.filter(|node| node["blocked"] == false && node["endsAt"].is_string());
    drained.map(|node| &node["name"]).collect()
}

/// Returns the objects of a release with at most one plan, and without the pods that are not Ready.
fn cluster_with(release: &Path, plan: Option<&str>) -> Value {
    let text = fs::read_to_string(release.join("cluster.yaml")).unwrap();
    let mut cluster: Value = serde_saphyr::from_str(&text).unwrap();
    cluster["items"].as_array_mut().unwrap().retain(|object| match object["kind"].as_str() {
        Some("DrainPlan") => object["metadata"]["name"].as_str() == plan,
        Some("Pod") => object["metadata"]["annotations"]["sim.drainplan.dev/ready"].is_null(),
        _ => true,
    });
    cluster
}

/// Fails unless `read` has every field of `stored`, with the same value or its present name.
fn assert_has(read: &Value, stored: &Value, path: &str) {
    match stored {
        Value::Object(fields) => {
            for (name, field) in fields {
                if name == "command" {
                    assert_eq!(json!(shlex::split(read["commandLine"].as_str().unwrap())), *field, "{path}");
                    continue;
                }
                let name = if name == "handedOff" { "maintenance" } else { name };
                assert_has(&read[name], field, &format!("{path}.{name}"));
            }
        }
        Value::Array(items) => {
            for (number, item) in items.iter().enumerate() {
                assert_has(&read[number], item, &format!("{path}[{number}]"));
            }
        }
        _ if stored == "HandedOff" => assert_eq!(read, "Maintenance", "{path}"),
        // Conditions are a report, which no decision reads.
        _ if stored == "HandOffTimedOut" && !path.contains(".conditions") => {
            assert_eq!(read, "MaintenanceTimedOut", "{path}");
        }
        _ => assert_eq!(read, stored, "{path}"),
    }
}

#[test]
fn stored_statuses_are_read_whole() {
    for release in releases() {
        let stored = plans(&release.join("cluster.yaml"));
        assert_eq!(stored.len(), plans(&release.join("plans.yaml")).len());
        for plan in stored {
            let read: DrainPlan = serde_json::from_value(plan.clone()).unwrap();
            let path = format!("{} {}: status", release.display(), plan["metadata"]["name"]);
            let written_again: DrainPlanStatus = serde_json::from_value(json!(read.status)).unwrap();
            let mut fields = json!(written_again);
            json_patch::merge(&mut fields, &json!(written_again.notes));
            assert_has(&fields, &plan["status"], &path);
        }
    }
}

#[test]
fn a_stored_failure_is_a_problem_as_soon_as_it_is_read() {
    for release in releases() {
        let stored = plans(&release.join("cluster.yaml"));
        let failed = stored.iter().filter(|plan| plan["status"]["phase"] == "Failed");
        let statuses: Vec<DrainPlanStatus> =
            failed.map(|plan| serde_json::from_value(plan["status"].clone()).unwrap()).collect();
        assert!(!statuses.is_empty(), "{}", release.display());
        for status in statuses {
            assert!(status.problems().iter().any(Problem::is_error), "{}: {status:?}", release.display());
        }
    }
}

#[test]
fn stored_rules_are_read_whole() {
    for release in releases() {
        for plan in plans(&release.join("cluster.yaml")) {
            let read: DrainPlan = serde_json::from_value(plan.clone()).unwrap();
            let path = format!("{} {}: spec.pods", release.display(), plan["metadata"]["name"]);
            assert_has(&json!(read.spec.pods), &plan["spec"]["pods"], &path);
        }
    }
}

#[test]
fn the_agent_carries_out_the_order_of_a_released_controller() {
    let cluster = cluster_with(&folder("06d7518"), Some("ordered"));
    let [node, plan] = ["Node", "DrainPlan"].map(|kind| {
        let mut objects = cluster["items"].as_array().unwrap().iter();
        objects
            .find(|object| object["kind"] == kind && object["metadata"]["name"] == "ordered")
            .unwrap()
            .to_string()
    });
    let (node, plan) = (Node::from_json(&node).unwrap(), serde_json::from_str(&plan).unwrap());
    let step =
        |needs_reboot| agent::next(&node, Some(&plan), &Machine { needs_reboot, boot_id: "first-boot" });
    assert!(matches!(step(true), Step::Record(_)));
    assert!(
        matches!(step(false), Step::Decline(_)),
        "that controller would give up a node without the label"
    );
}

#[test]
fn old_spellings_mean_the_same_as_the_present_ones() {
    let specs = |release: &str| {
        let text = |plan: Value| plan.to_string().replace("europe/berlin", "Europe/Berlin");
        let plans = plans(&folder(release).join("plans.yaml")).into_iter();
        let plans = plans.filter(|plan| plan["metadata"]["name"] != "surge");
        plans.map(|plan| serde_json::from_str::<DrainPlan>(&text(plan)).unwrap().spec).collect::<Vec<_>>()
    };
    assert_eq!(specs("3cfe0d1"), specs("4b890a5"));
}

#[test]
fn windows_reads_the_manifests_of_releases() {
    for release in releases() {
        let files = entries(&release.join("samples")).chain([release.join("plans.yaml")]);
        for plan in files.flat_map(|file| plans(&file)) {
            let output = run(&["windows"], &plan);
            assert!(output.status.success(), "{plan}: {}", String::from_utf8_lossy(&output.stderr));
        }
    }
}

#[test]
fn forecast_follows_old_spellings_and_refuses_mixtures() {
    let cluster = format!("{}/released-cluster.json", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&cluster, cluster_with(&folder("3cfe0d1"), None).to_string()).unwrap();
    let forecast = |mut spec: Value| {
        spec["nodes"] = json!({"names": ["surge"]});
        spec["pods"] = json!({"rules": [{"action": "Skip"}]});
        let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "new"}, "spec": spec});
        run(&["forecast", "--maintenance", "7m", "--from", &cluster], &plan)
    };
    let output = forecast(json!({"handOff": {"until": "Rebooted"}, "timeouts": {"handOff": "30m"}}));
    assert!(output.status.success(), "{output:?}");
    let answer: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert!(answer["seconds"].as_i64() >= Some(7 * 60), "{answer}");

    for (spec, error) in [
        (
            json!({"handOff": {"until": "Rebooted"}, "afterDrain": {"waitFor": "Reboot"}}),
            "set only afterDrain",
        ),
        (json!({"afterDrain": {"until": "Rebooted"}}), "spec.afterDrain.until"),
        (json!({"handOff": {"waitFor": "Reboot"}}), "spec.handOff.waitFor"),
    ] {
        let output = forecast(spec);
        assert!(
            !output.status.success() && String::from_utf8_lossy(&output.stderr).contains(error),
            "{output:?}"
        );
    }
}

#[test]
fn the_lab_finishes_a_stored_drain() {
    for release in releases() {
        let cluster = cluster_with(&release, Some("mid-drain"));
        let plan = cluster["items"].as_array().unwrap().last().unwrap();
        let files = json!([{"name": "cluster.json", "text": cluster.to_string()}]);
        let answer =
            lab(json!({"files": files, "plan": {"name": "mid-drain"}}), &plan["status"]["startedAt"]);
        assert_eq!(drained(&answer), ["mid-drain", "next"], "{answer}");
    }
}

#[test]
fn the_lab_answers_the_links_of_releases() {
    let links: Vec<String> = releases()
        .iter()
        .filter_map(|release| fs::read_to_string(release.join("lab-link.txt")).ok())
        .collect();
    assert!(!links.is_empty());
    for link in links {
        let packed = BASE64_URL_SAFE_NO_PAD.decode(link.trim().split_once("#cluster=").unwrap().1).unwrap();
        let request =
            serde_json::from_slice(&miniz_oxide::inflate::decompress_to_vec(&packed).unwrap()).unwrap();
        let answer = lab(request, &json!(Timestamp::now()));
        assert_eq!(drained(&answer), ["mid-drain", "surge"], "{answer}");
    }
}

/// Compares and removes the keys that have another form in a record without a version.
fn compare_first_format(read: &Value, stored: &mut Value, path: &str) {
    let phase = stored.as_object_mut().unwrap().remove("state").unwrap();
    assert_eq!((&read["watch"], read["begun"] == true), (&phase["Watched"], phase == "Begun"), "{path}");
    if let Some(failure) = stored.get_mut("failure").and_then(Value::as_object_mut) {
        let is_in_service = matches!(read["failure"]["state"].as_str(), Some("OnTrial" | "RolledBack"));
        assert_eq!(failure.remove("retried").unwrap(), is_in_service, "{path}");
    }
}

#[test]
fn stored_records_are_read_whole() {
    let mut states = BTreeSet::new();
    for release in releases() {
        for node in cluster_with(&release, None)["items"].as_array().unwrap() {
            let Some(text) = node["metadata"]["annotations"][names::MAINTENANCE].as_str() else { continue };
            let path = format!("{} {}", release.display(), node["metadata"]["name"]);
            let read = NodeRecord::parse(text).expect(&path);
            assert_eq!(NodeRecord::parse(&read.to_json()).unwrap(), read, "{path}");
            let (read, mut stored) = (json!(read), serde_json::from_str::<Value>(text).unwrap());
            if stored.get("version").is_none() {
                compare_first_format(&read, &mut stored, &path);
            }
            assert_has(&read, &stored, &path);
            states.insert(read["state"].as_str().unwrap().to_owned());
        }
    }
    assert_eq!(
        Vec::from_iter(states),
        ["Failed", "OnTrial", "Recovering", "Requested", "Unhealthy", "Watched"]
    );
}
