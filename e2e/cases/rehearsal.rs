//! What a new user learns before the first window, on a cluster with the usual add-ons.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, PlanPhase, names};
use harness::operators::{Behavior, Operator};
use harness::{CaseEnv, Check, Custom, PlanRun, Template, in_repository};
use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscaler;
use kube::api::{Patch, PatchParams};
use serde_json::{Value, json};

use super::case::{Case, own, shared};
use super::chat::Chat;
use super::fleet::label;
use super::manual::whole_plans;
use super::new_plans::answers;
use super::operators::{claim, kind, operate};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        own!(status_says_today_what_would_fail_in_the_window),
        own!(each_plan_of_the_manual_completes_beside_add_ons),
        shared!(doctor_renders_the_overlays_of_a_repository),
        shared!(a_plan_waits_for_the_replacements_of_another_plan),
        own!(explains_a_node_that_somebody_else_drains),
        own!(forecasts_agree_beside_volumes_and_a_database),
        own!(previews_judge_at_the_minimum_of_an_autoscaler),
    ]
}

/// Returns six nodes with the add-ons, and the operators, which run until they are dropped.
async fn add_ons(env: &CaseEnv) -> Result<([String; 6], [Operator; 2])> {
    let (nodes, testbed) = (env.nodes(["a", "b", "c", "d", "e", "f"], 110).await?, &env.installation.testbed);
    testbed.kubectl(&["label", "nodes", "--all", "pool=workers"]).await?;
    testbed
        .kubectl(&["apply", "-n", &env.name, "-f", &in_repository("e2e/add-ons.yaml").to_string_lossy()])
        .await?;
    let pods = [
        ("gitops-controller", 1),
        ("gitops-repositories", 1),
        ("gitops-cache", 1),
        ("monitoring", 2),
        ("alerts", 3),
        ("operators", 3),
        ("node-metrics", 6),
        ("secrets", 3),
        ("mesh", 2),
        ("metrics-server", 1),
        ("shop", 6),
    ];
    for (app, count) in pods {
        env.namespace.all_ready(app, count).await?;
    }
    for (budget, healthy) in [("monitoring", 2), ("alerts", 3), ("secrets", 3), ("mesh", 2)] {
        env.namespace.budget_allows(budget, healthy, 1).await?;
    }
    Ok((nodes, stateful_add_ons(env).await?))
}

/// Adds a database, and two pods whose volumes the real attach-detach controller attaches.
async fn stateful_add_ons(env: &CaseEnv) -> Result<[Operator; 2]> {
    const CLUSTERS: Custom = Custom { scaled: true, ..kind("sql.example.dev", "Cluster", "clusters") };
    let managed = "volumes.kubernetes.io/controller-managed-attach-detach=true";
    env.installation.testbed.kubectl(&["annotate", "nodes", "--all", "--overwrite", managed]).await?;
    let attacher = Operator::attacher(env.client()).await?;
    for name in ["logs", "registry"] {
        claim(env, name).await?;
        env.namespace.stateful_set(name, 1, &Template::new().claim(name)).await?;
    }
    // A primary can only hand its role to an instance on another node.
    let database = operate(env, &CLUSTERS, ("db", 3), Template::new().apart(), Behavior::SwitchOver).await?;
    env.namespace.budget_allows("db", 2, 1).await?;
    for name in ["logs", "registry"] {
        env.namespace.all_ready(name, 1).await?;
    }
    let nodes = env.record_nodes().await?;
    nodes
        .until("both volumes are attached", TIMEOUT, |record| {
            let statuses = record.now.values().filter_map(|node| node.status.as_ref());
            match statuses.filter_map(|status| status.volumes_attached.as_ref()).flatten().count() {
                2 => Check::Found(()),
                attached => Check::NotYet(format!("{attached} are attached")),
            }
        })
        .await?;
    Ok([attacher, database])
}

/// With attached volumes and a database among the add-ons, the ETA, `forecast` and `forecast --from` give the same end.
///
/// The plan waits for its window, so all three simulate the same cluster from the same instant. The operator of that database is unknown, so the plan may fail.
async fn forecasts_agree_beside_volumes_and_a_database(env: CaseEnv) -> Result<()> {
    let (_, _operators) = add_ons(&env).await?;
    let testbed = &env.installation.testbed;
    let opens =
        (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(12)).strftime("0 %H * * *").to_string();
    let spec = json!({"nodes": {"selector": {"matchLabels": {"pool": "workers"}}}, "pods": {"emptyDir": "Evict"},
        "windows": [{"schedule": opens, "duration": "8h"}], "afterDrain": {"then": "Uncordon"}});
    let plan = env.plan("plan", spec).await?;
    let eta = plan
        .until("has an ETA", TIMEOUT, |status| match &status.expected_end {
            Some(end) => Check::Found(end.0),
            None => Check::NotYet(harness::describe_status(status)),
        })
        .await?;
    let kinds = "pods,pdb,deploy,rs,sts,ds,nodes,namespaces,pv,volumeattachments,drainplans";
    let dump = testbed.dir().join("dump.json");
    fs::write(&dump, testbed.kubectl(&["get", kinds, "--all-namespaces", "--output=json"]).await?)?;
    for source in [String::new(), format!(" --from {}", dump.display())] {
        // The reason of the wait for the switchover depends on where the scheduler has put the replicas. Its budget does not.
        let printed =
            answers(&env, &format!("forecast {} -o json{source}", plan.name), 3, &["db-primary", "MayFail"])
                .await?;
        let answer: Value = serde_json::from_str(&printed)?;
        let end: jiff::Timestamp = answer["endsAt"].as_str().context("no end")?.parse()?;
        ensure!(
            end.duration_since(eta).as_secs().abs() <= 3,
            "the ETA is {eta}, but forecast{source} says {printed}"
        );
        ensure!(!printed.contains("AdmissionDenied"), "{printed}");
    }
    Ok(())
}

fn weekly_spec(changes: &Value) -> Result<Value> {
    let sample = fs::read_to_string(harness::in_repository("manifests/samples/weekly-reboots.yaml"))?;
    let mut plan: Value = serde_saphyr::from_str(&sample)?;
    let mut spec = plan["spec"].take();
    json_patch::merge(&mut spec, changes);
    Ok(spec)
}

async fn warns(plan: &PlanRun, reasons: &[&str]) -> Result<()> {
    plan.shows(&format!("the warnings {reasons:?}"), TIMEOUT, |status| {
        status.phase.is_some() && status.warnings.iter().map(|warning| &warning.reason).eq(reasons)
    })
    .await
}

/// Beside [add-ons](../add-ons.yaml), `status` and the chat name the emptyDir volumes, a misspelt label and the missing agent. The forecast
/// of a window in three days ends, and names the limit of the controller.
async fn status_says_today_what_would_fail_in_the_window(env: CaseEnv) -> Result<()> {
    let (nodes, _operators) = add_ons(&env).await?;
    let (mut chat, _controller) = Chat::with_controller(&env, &["--max-cordoned-nodes", "1"]).await?;
    let opens =
        (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(72)).strftime("0 %H * * %w").to_string();
    let mistakes = json!({"pods": null, "nodes": {"when": [{"label": "drainplan.dev/reboot-requried"}]}, "windows": [{"schedule": opens, "duration": "8h"}]});
    let plan = env.plan("weekly", weekly_spec(&mistakes)?).await?;
    warns(&plan, &["NodesWouldBlock", "UnknownLabel"]).await?;
    let listed = ["have emptyDir volumes", "/monitoring: config, data", "allow: [EmptyDir]}"];
    answers(&env, &format!("forecast {} --all", env.named("weekly")), 3, &listed).await?;
    let said = [
        "would fail at",
        "6 of 6 nodes would be blocked",
        "allow: [EmptyDir]}",
        "nearest label is drainplan.dev/reboot-required",
    ];
    answers(&env, "status", 3, &said).await?;
    ensure!(env.installation.testbed.kubectl(&["get", "drainplans"]).await?.contains("LocalData"));
    let failed = format!("drainplan/{}", env.named("weekly"));
    env.installation.testbed.kubectl(&["wait", &failed, "--for=condition=PreflightPassed=False"]).await?;

    plan.change(
        json!({"pods": {"emptyDir": "Evict"}, "nodes": {"when": [{"label": names::REBOOT_REQUIRED}]}}),
    )
    .await?;
    warns(&plan, &["NoRebootAgent"]).await?;
    answers(&env, "status", 3, &["6 of 6 nodes have no working reboot component"]).await?;
    answers(&env, &format!("forecast {}", env.named("weekly")), 3, &["no working reboot component"]).await?;
    // What one rehearsal finds is one message, and each finding is told once.
    let findings = [
        "would be blocked",
        "nearest label",
        "no working reboot component",
        "no Ready pod for a while",
        "will be deleted",
    ];
    let mut told = chat.has(2).await?;
    while !findings.iter().all(|finding| told.concat().contains(finding)) {
        told = chat.has(told.len() + 1).await?;
    }
    let is_told_once = |finding: &&str| told.iter().filter(|text| text.contains(finding)).count() == 1;
    ensure!(told.len() < findings.len() && findings.iter().all(is_told_once), "{told:#?}");

    for node in &nodes {
        env.annotate_node(node, names::REBOOT_AGENT, Some("")).await?;
    }
    env.installation
        .testbed
        .kubectl(&["label", "nodes", "--all", "drainplan.dev/reboot-required=true"])
        .await?;
    plan.change(json!({"pace": {"maxConcurrentNodes": 3, "order": "Fastest"}})).await?;
    warns(&plan, &["ConcurrencyLimited"]).await?;
    plan.shows("six nodes", TIMEOUT, |status| status.needs.iter().any(|needs| needs.needed == 6)).await?;
    answers(&env, "status", 0, &["6 nodes need maintenance", "the next one opens at"]).await?;
    answers(
        &env,
        &format!("forecast {}", env.named("weekly")),
        3,
        &["it will be done", "(AwaitingOperator)", "allows 1 (maxCordonedNodes)"],
    )
    .await
    .map(drop)
}

/// With `pods.emptyDir: Evict` as its only further setting, the sample for weekly reboots reboots six nodes with these add-ons. Each complete plan of the manual ends well in a forecast,
/// with these nodes in place of its own.
async fn each_plan_of_the_manual_completes_beside_add_ons(env: CaseEnv) -> Result<()> {
    let (nodes, _operators) = add_ons(&env).await?;
    let testbed = &env.installation.testbed;
    testbed.kubectl(&["annotate", "nodes", "--all", &format!("{}=", names::REBOOT_AGENT)]).await?;
    testbed.kubectl(&["label", "nodes", "--all", "drainplan.dev/reboot-required=true"]).await?;
    // The forecast plays the windows, checks, Jobs and machines.
    let (plans, file) = (whole_plans()?, testbed.dir().join("plan.json"));
    ensure!(plans.len() >= 10, "only {} plans", plans.len());
    let mut failures = Vec::new();
    let drifted = format!("{}=true", names::REPLACEMENT_REQUIRED);
    testbed.kubectl(&["label", "nodes", &nodes[0], &nodes[1], &drifted]).await?;
    for (place, mut plan) in plans {
        let spec = &mut plan["spec"];
        let when = (spec["afterDrain"]["waitFor"] == "Replacement").then(|| spec["nodes"]["when"].clone());
        let come_back =
            spec["afterDrain"]["then"] != "KeepCordoned" && spec["afterDrain"]["waitFor"] != "Deletion";
        let taken = if come_back { &nodes[..] } else { &nodes[..2] };
        json_patch::merge(
            spec,
            &json!({"repeat": null, "exclusions": null, "afterDrain": {"kubeletVersion": null}}),
        );
        spec["pods"]["emptyDir"] = json!("Evict");
        // A cordoned node still counts for the topology spread of the shop, so one of its pods stays Pending.
        if !come_back {
            spec["pace"]["awaitCapacity"] = json!(false);
        }
        spec["nodes"] = json!({"names": taken});
        json_patch::merge(spec, &json!({"nodes": {"when": when}}));
        fs::write(&file, plan.to_string())?;
        let line = format!("forecast -f {} --termination 1s --maintenance 30s", file.display());
        let printed = answers(&env, &line, 0, &[]).await.unwrap_or_else(|error| error.to_string());
        // A plan may need two windows, depending on the time of this test.
        if !printed.contains(" will be done at ") {
            failures.push(format!("{place}: {printed}"));
        }
    }
    ensure!(failures.is_empty(), "{}", failures.join("\n"));

    let plan =
        env.plan("weekly", weekly_spec(&json!({"windows": null, "pods": {"emptyDir": "Evict"}}))?).await?;
    let mut left = nodes.to_vec();
    while !left.is_empty() {
        let node = plan
            .until("the next maintenance", TIMEOUT, |status| {
                let next = status
                    .nodes
                    .iter()
                    .find(|node| node.phase == NodePhase::Maintenance && left.contains(&node.name));
                next.map_or_else(
                    || Check::NotYet(format!("{left:?} are left")),
                    |node| Check::Found(node.name.clone()),
                )
            })
            .await?;
        left.retain(|other| *other != node);
        env.node_in_maintenance(&node).await?;
        testbed.run(&in_repository("e2e/testbed"), &["reboot", testbed.name(), &node]).await?;
        // A simulated kubelet restarts no container.
        testbed
            .kubectl(&[
                "delete",
                "pods",
                "-n",
                &env.name,
                "--field-selector",
                &format!("spec.nodeName={node}"),
            ])
            .await?;
    }
    plan.shows("six nodes that are done", TIMEOUT, |status| {
        status.last_run.iter().any(|run| run.phase == PlanPhase::Completed && run.node_counts.done == 6)
    })
    .await
}

/// `doctor --from` checks two overlays with the real `kubectl kustomize`, and not their base. A misspelt namespace is an error.
async fn doctor_renders_the_overlays_of_a_repository(env: CaseEnv) -> Result<()> {
    let testbed = env.installation.testbed.dir();
    let patch = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: mesh}, spec: {replicas: 1}}";
    for (file, text) in [
        ("base/all.yaml", &*fs::read_to_string(in_repository("e2e/add-ons.yaml"))?),
        ("base/kustomization.yaml", "resources: [all.yaml]"),
        ("prod/kustomization.yaml", "{namespace: prod, resources: [../base]}"),
        (
            "test/kustomization.yaml",
            "{namespace: test, resources: [../base], patches: [{path: patches/small.yaml}]}",
        ),
        ("test/patches/small.yaml", patch),
    ] {
        let path = testbed.join("repository").join(file);
        fs::create_dir_all(path.parent().context("no folder")?)?;
        fs::write(path, text)?;
    }
    let mut doctor = tokio::process::Command::new(harness::program("kubectl-drainplan")?);
    let output = doctor
        .env("PATH", testbed.join("bin"))
        .args(["doctor", "--from"])
        .arg(testbed.join("repository"))
        .output()
        .await?;
    let printed = String::from_utf8_lossy(&output.stdout);
    ensure!(
        output.status.code() == Some(3)
            && printed.contains("test/mesh")
            && printed.contains("1 of 8 PDBs will block"),
        "{output:?}"
    );
    answers(&env, "doctor -n no-such-namespace --strict", 1, &["there is no namespace no-such-namespace"])
        .await
        .map(drop)
}

/// Two plans do not take a Deployment without a PDB to zero pods.
async fn a_plan_waits_for_the_replacements_of_another_plan(env: CaseEnv) -> Result<()> {
    // Each node has room for one pod, so the replacement has none until the spare node comes.
    let [a, b] = env.nodes(["a", "b"], 1).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;
    let first =
        env.plan("first", json!({"nodes": {"names": [a]}, "afterDrain": {"waitFor": "Release"}})).await?;
    first.starts_maintenance(&a, TIMEOUT).await?;
    let second = env.plan("second", over(&[b], "15m", "Uncordon")).await?;
    second
        .shows("the other plan", TIMEOUT, |status| {
            status.waiting_for.iter().any(|wait| wait.message.contains("-first moved are not back"))
        })
        .await?;
    env.nodes(["spare"], 110).await?;
    second.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.annotate_node(&a, names::RELEASE, Some(&env.named("first"))).await?;
    first.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// Without a plan, `explain` names the PDB of a pod with an emptyDir. `status` names a pod that has started on a cordoned node.
async fn explains_a_node_that_somebody_else_drains(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("db", 1, &Template::new().empty_dir("tmp")).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 0})).await?;
    env.namespace.budget_allows("db", 1, 0).await?;
    let printed = answers(&env, &format!("explain node {a}"), 3, &["BudgetNeverAllows"]).await?;
    ensure!(!printed.contains("the plan") && !printed.contains("emptyDir"), "{printed}");

    env.set_cordon(&a, true).await?;
    env.node_until(&a, "the taint of the cordon", |node| node.spec.iter().any(|spec| spec.taints.is_some()))
        .await?;
    env.namespace.deployment("mesh", 1, &Template::new()).await?;
    let tolerates =
        json!({"spec": {"template": {"spec": {"tolerations": [{"operator": "Exists"}]}}}}).to_string();
    env.installation
        .testbed
        .kubectl(&["-n", &env.name, "patch", "deployment/mesh", "-p", &tolerates])
        .await?;
    env.namespace.all_ready("mesh", 1).await?;
    answers(&env, "status", 3, &["ReturnsToNode", "remove the toleration"]).await.map(drop)
}

/// A PDB blocks only at `minReplicas`: `doctor`, the forecast of an upgrade by EKS and the rehearsal name it, a drain now completes, and
/// the printed remedy clears it.
async fn previews_judge_at_the_minimum_of_an_autoscaler(env: CaseEnv) -> Result<()> {
    const CAUSE: &str = "whenever HorizontalPodAutoscaler web is at its minimum";
    let nodes = env.nodes(["a"], 110).await?;
    label(&env, &nodes[0], "eks.amazonaws.com/nodegroup", Some("general")).await?;
    env.namespace.budget("web", &["web"], json!({"minAvailable": 2})).await?;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    // Without metrics, the autoscaler leaves the three replicas alone.
    let target = json!({"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"});
    let autoscaler = json!({"metadata": {"name": "web"}, "spec": {"minReplicas": 2, "maxReplicas": 9, "scaleTargetRef": target}});
    env.namespace.add::<HorizontalPodAutoscaler>(autoscaler).await?;
    env.namespace.all_ready("web", 3).await?;
    env.namespace.budget_allows("web", 3, 1).await?;
    env.nodes(["spare"], 110).await?;
    answers(&env, "doctor -A", 3, &[CAUSE, "kubectl drainplan forecast"]).await?;
    answers(
        &env,
        "forecast",
        3,
        &["general EKS", CAUSE, "raise minReplicas of HorizontalPodAutoscaler web to at least 3"],
    )
    .await?;

    let opens =
        (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(72)).strftime("0 %H * * %w").to_string();
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["windows"] = json!([{"schedule": opens, "duration": "8h"}]);
    let plan = env.plan("weekly", spec).await?;
    warns(&plan, &["NodesWouldBlock"]).await?;
    answers(&env, &format!("status {}", plan.name), 3, &[CAUSE]).await?;
    // A drain that happens now is not held.
    plan.change(json!({"windows": null})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;

    let autoscalers = kube::Api::<HorizontalPodAutoscaler>::namespaced(env.client(), &env.namespace.name);
    autoscalers
        .patch("web", &PatchParams::default(), &Patch::Merge(json!({"spec": {"minReplicas": 3}})))
        .await?;
    env.namespace.budget_allows("web", 3, 1).await?;
    answers(&env, "doctor -A", 0, &[]).await?;
    answers(&env, "forecast", 0, &["1 node pool would succeed"]).await.map(drop)
}
