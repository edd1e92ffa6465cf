//! Checks on objects.

use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{CheckResult, DrainPlanStatus, PlanPhase, condition, names};
use futures::{StreamExt as _, TryStreamExt as _};
use harness::{CaseEnv, Custom, PlanRun, in_effect, in_repository, program};
use k8s_openapi::api::admissionregistration::v1::{
    ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
};
use k8s_openapi::api::rbac::v1::ClusterRole;
use kube::Api;
use kube::api::{ApiResource, DeleteParams, DynamicObject, GroupVersionKind, Patch, PatchParams, PostParams};
use serde_json::{Value, json};
use tokio::io::AsyncWriteExt as _;

use super::case::{Case, alone, own, shared, slow};
use super::support::{TIMEOUT, over, says};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(a_check_on_objects_holds_the_next_node),
        own!(ready_checks_tell_healthy_from_unhealthy),
        alone!(a_bad_expression_stops_only_its_check),
        slow!(a_check_refuses_ten_thousand_objects),
        shared!(an_expression_passes_only_if_the_api_server_agrees),
        shared!(a_comparison_of_different_types_holds_the_plan),
        shared!(a_misspelt_or_hidden_field_makes_a_check_invalid),
    ]
}

const STORE: Custom = Custom { group: "checks.example.com", kind: "Store", plural: "stores", scaled: false };

/// Waits until the present status has this result for a check.
pub async fn has_result(
    plan: &PlanRun,
    name: &str,
    result: CheckResult,
    part: &str,
) -> Result<DrainPlanStatus> {
    plan.until(&format!("check {name} is {result:?}: {part}"), TIMEOUT, |status| {
        let found = status.checks.iter().find(|check| check.name == name);
        if found.is_some_and(|check| check.result == result && check.message.contains(part)) {
            harness::Check::Found(status.clone())
        } else {
            harness::Check::NotYet(format!("{found:?}"))
        }
    })
    .await
}

/// Lets the controller list a kind, as users do.
async fn allow(env: &CaseEnv, kind: &Custom) -> Result<()> {
    let role = json!({
        "metadata": {"name": env.named(kind.plural), "labels": {"drainplan.dev/aggregate-to-checks": "true"}},
        "rules": [{"apiGroups": [kind.group], "resources": [kind.plural], "verbs": ["list"]}],
    });
    Api::<ClusterRole>::all(env.client())
        .create(&PostParams::default(), &serde_json::from_value(role)?)
        .await?;
    Ok(())
}

fn objects(env: &CaseEnv, kind: &GroupVersionKind, plural: &str) -> Api<DynamicObject> {
    Api::namespaced_with(env.client(), &env.namespace.name, &ApiResource::from_gvk_with_plural(kind, plural))
}

fn store_check(env: &CaseEnv, duration: &str) -> Value {
    let objects = json!({"apiVersion": "checks.example.com/v1", "kind": "Store", "namespace": env.namespace.name,
        "selector": {"matchExpressions": [{"key": "ignored", "operator": "DoesNotExist"}]}});
    json!([{"name": "store", "objects": objects, "expression": "object.spec.health == 'green'", "for": duration}])
}

/// A missing kind, a missing right, no object and a missing field each hold the first node. A check that is green at the uncordon and turns
/// red holds the second. Red after the last node fails the plan. No status has a value of the object.
async fn a_check_on_objects_holds_the_next_node(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 10).await?;
    let nodes = env.record_nodes().await?;
    let mut spec = over(&[a.clone(), b.clone()], "15m", "Uncordon");
    (spec["checks"], spec["afterDrain"]["waitFor"]) = (store_check(&env, "0s"), json!("Release"));
    let plan = env.plan("plan", spec).await?;
    has_result(
        &plan,
        "store",
        CheckResult::NoObjects,
        "the cluster has no kind Store in checks.example.com/v1",
    )
    .await?;
    STORE.define(env.client()).await?;
    has_result(&plan, "store", CheckResult::Forbidden, "may not list stores.checks.example.com").await?;
    allow(&env, &STORE).await?;
    has_result(
        &plan,
        "store",
        CheckResult::NoObjects,
        "there is no Store with the labels !ignored in namespace",
    )
    .await?;
    STORE.create(env.client(), &env.namespace.name, "main", json!({})).await?;
    has_result(&plan, "store", CheckResult::Failing, "/main (the field health is missing)").await?;
    env.ensure_untouched(&nodes, &a)?;

    let stores = objects(&env, &GroupVersionKind::gvk(STORE.group, "v1", STORE.kind), STORE.plural);
    let turn = async |health: &str| {
        stores
            .patch("main", &PatchParams::default(), &Patch::Merge(json!({"spec": {"health": health}})))
            .await
    };
    turn("green").await?;
    env.node_in_maintenance(&a).await?;
    // The check is green at the uncordon, and turns red within its time.
    plan.change(json!({"checks": store_check(&env, "30m")})).await?;
    env.annotate_node(&a, names::RELEASE, Some(&plan.name)).await?;
    says(&plan, &["1 of 2 nodes done", "check store passes, and must go on passing until"]).await?;
    turn("crimson").await?;
    has_result(&plan, "store", CheckResult::Failing, "is not true for Store").await?;
    let generation = plan.change(json!({"checks": store_check(&env, "1s")})).await?.metadata.generation;
    plan.shows("the shorter time", TIMEOUT, |status| status.observed_generation == generation).await?;
    let mut status = tokio::process::Command::new(program("kubectl-drainplan")?);
    let status = status
        .args(["status", &plan.name])
        .env("KUBECONFIG", env.installation.testbed.kubeconfig())
        .output()
        .await?;
    let text = String::from_utf8(status.stdout)?;
    ensure!(
        text.contains("check store does not pass") && status.status.code() == Some(3),
        "{}: {text}",
        status.status
    );
    let is_cordon = |node: &k8s_openapi::api::core::v1::Node| {
        node.metadata.name.as_ref() == Some(&b) && harness::cordoned(node)
    };
    ensure!(
        !nodes.with(|record| record.events.iter().any(|seen| is_cordon(&seen.object))),
        "{b} was cordoned"
    );

    turn("green").await?;
    env.node_in_maintenance(&b).await?;
    turn("crimson").await?;
    plan.change(json!({"timeouts": {"checks": "8s"}})).await?;
    env.annotate_node(&b, names::RELEASE, Some(&plan.name)).await?;
    plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    says(&plan, &["2 of 2 nodes done; the checks did not pass within 8s (timeouts.checks)"]).await?;
    ensure!(
        !serde_json::to_string(&plan.statuses())?.contains("crimson"),
        "a status has a value of the object"
    );
    Ok(())
}

fn documents(file: &str) -> Result<Vec<Value>> {
    let text = std::fs::read_to_string(in_repository(file))?;
    text.split("\n---\n").map(|document| serde_saphyr::from_str(document).context(file.to_owned())).collect()
}

/// The checks and ClusterRoles in `manifests/checks` judge each object in [`checks/`](checks) as its name says, and each preflight passes
/// beside the pods of its product.
async fn ready_checks_tell_healthy_from_unhealthy(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c"], 50).await?;
    let projects = ["rook", "longhorn", "cloudnative-pg", "elasticsearch", "strimzi"];
    let all = projects.map(|project| ready_check(&env, &nodes, project));
    futures::future::try_join_all(all).await?;

    create_workloads(&env, &nodes).await?;
    for file in std::fs::read_dir(in_repository("manifests/checks"))? {
        passes_its_preflight(&env, &file?.file_name().to_string_lossy()).await?;
    }
    Ok(())
}

/// Applies objects in the namespace of the case. Calls at the same time need different names.
async fn apply(env: &CaseEnv, name: &str, items: &[Value]) -> Result<()> {
    let testbed = &env.installation.testbed;
    let file = testbed.dir().join(format!("{name}.json"));
    std::fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())?;
    testbed.kubectl(&["apply", "-n", &env.namespace.name, "-f", &file.display().to_string()]).await.map(drop)
}

/// Defines a kind of an operator, with any fields. Only the kind of CloudNativePG has a scale.
async fn define(env: &CaseEnv, kind: &GroupVersionKind, plural: &str) -> Result<()> {
    let name = format!("{plural}.{}", kind.group);
    let schema = json!({"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}});
    let mut version = json!({"name": kind.version, "served": true, "storage": true, "schema": schema});
    if name == "clusters.postgresql.cnpg.io" {
        version["subresources"] = json!({"scale": {"specReplicasPath": ".spec.instances", "statusReplicasPath": ".status.instances"}});
    }
    let definition = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": name},
        "spec": {"group": kind.group, "scope": "Namespaced", "names": {"kind": kind.kind, "plural": plural},
            "versions": [version]}});
    apply(env, &name, &[definition]).await?;
    env.installation.testbed.crds_established().await
}

/// Creates the objects of `checks/workloads.yaml`, and waits until their pods are Ready.
async fn create_workloads(env: &CaseEnv, nodes: &[String]) -> Result<()> {
    define(env, &GroupVersionKind::gvk("longhorn.io", "v1beta2", "InstanceManager"), "instancemanagers")
        .await?;
    define(env, &GroupVersionKind::gvk("core.strimzi.io", "v1", "StrimziPodSet"), "strimzipodsets").await?;
    let mut pods = 0;
    for document in documents("e2e/cases/checks/workloads.yaml")? {
        let (template, mut items) = (document.to_string(), Vec::new());
        let copies = if template.contains("NODE") { nodes.len() } else { 1 };
        for (node, role) in nodes.iter().zip(["primary", "replica", "replica"]).take(copies) {
            let mut object: Value =
                serde_json::from_str(&template.replace("NODE", node).replace("ROLE", role))?;
            if let Some(owner) = object.pointer_mut("/metadata/ownerReferences/0") {
                let uid = uid_of(env, owner).await?;
                owner["uid"] = json!(uid);
            }
            let replicas = object.pointer("/spec/replicas").and_then(Value::as_u64);
            pods += if object["kind"] == "Pod" { 1 } else { usize::try_from(replicas.unwrap_or(0))? };
            items.push(object);
        }
        apply(env, "workloads", &items).await?;
    }
    let recorder = harness::Recorder::start(env.namespace.pods(), None).await?;
    recorder
        .until(&format!("{pods} pods are Ready"), TIMEOUT, |record| {
            let ready = record.now.values().filter(|pod| harness::is_ready(pod)).count();
            if ready == pods {
                harness::Check::Found(())
            } else {
                harness::Check::NotYet(format!("{ready} are Ready"))
            }
        })
        .await
}

/// Returns the uid of the object that an owner reference names.
async fn uid_of(env: &CaseEnv, owner: &Value) -> Result<String> {
    let text = |field: &str| owner[field].as_str().with_context(|| format!("{owner} has no {field}"));
    let (group, version) = text("apiVersion")?.split_once('/').context("no group")?;
    let kind = GroupVersionKind::gvk(group, version, text("kind")?);
    let owners = objects(env, &kind, &ApiResource::from_gvk(&kind).plural);
    owners.get(text("name")?).await?.metadata.uid.context("no uid")
}

/// Runs the plan of a file in `manifests/checks`, for the objects named `healthy`. This case has no Prometheus, so queries are left out.
async fn passes_its_preflight(env: &CaseEnv, file: &str) -> Result<()> {
    let mut sample = documents(&format!("manifests/checks/{file}"))?.pop().context("no plan")?;
    let checks = sample["spec"]["checks"].as_array_mut().context("no checks")?;
    checks.retain(|check| check.get("objects").is_some());
    for check in checks {
        check["objects"]["name"] = json!("healthy");
    }
    // These systems keep scratch data in emptyDir volumes, so a user adds the line that the file has as a comment.
    sample["spec"]["pods"]["emptyDir"] = json!("Evict");
    let plan =
        env.plan(sample["metadata"]["name"].as_str().context("no name")?, sample["spec"].clone()).await?;
    let passes = |status: &DrainPlanStatus| {
        status
            .condition(condition::PREFLIGHT_PASSED)
            .is_some_and(|found| found.status == "True" && found.message.contains("3 of 3 nodes"))
    };
    plan.shows("a preflight that passes", TIMEOUT, passes).await?;
    plan.delete().await
}

/// Applies the ClusterRole of a ready check, and evaluates its expression for each object in `checks/`.
async fn ready_check(env: &CaseEnv, nodes: &[String], project: &str) -> Result<()> {
    let [role, sample] = <[Value; 2]>::try_from(documents(&format!("manifests/checks/{project}.yaml"))?)
        .ok()
        .context(project.to_owned())?;
    let check = &sample["spec"]["checks"][0];
    let text = |value: &Value| value.as_str().map(ToOwned::to_owned).context("no text");
    let (version, plural) =
        (text(&check["objects"]["apiVersion"])?, text(&role["rules"][0]["resources"][0])?);
    let (group, version) = version.split_once('/').context("no group")?;
    let kind = GroupVersionKind::gvk(group, version, &text(&check["objects"]["kind"])?);
    apply(env, project, std::slice::from_ref(&role)).await?;
    define(env, &kind, &plural).await?;

    let (mut checks, mut expected) = (Vec::new(), Vec::new());
    for object in documents(&format!("e2e/cases/checks/{project}.yaml"))? {
        let name = text(&object["metadata"]["name"])?;
        objects(env, &kind, &plural).create(&PostParams::default(), &serde_json::from_value(object)?).await?;
        let mut of_object = check.clone();
        (of_object["name"], of_object["objects"]["name"]) = (json!(name), json!(name));
        checks.push(of_object);
        expected.push(name);
    }
    let mut spec = over(nodes, "15m", "Uncordon");
    spec["checks"] = json!(checks);
    // One failing object holds the plan. It asks more often than a preflight, and so sees the new permission sooner.
    let plan = env.plan(project, spec).await?;
    ensure!(expected.iter().any(|name| name == "healthy") && expected.len() >= 3, "{expected:?}");
    for name in expected {
        let result = if name.starts_with("healthy") { CheckResult::Passing } else { CheckResult::Failing };
        let status = has_result(&plan, &name, result, "").await?;
        ensure!(
            status.checks.iter().all(|check| !check.message.contains('(')),
            "an error: {:?}",
            status.checks
        );
    }
    plan.delete().await
}

/// Returns the spec of a plan for one node.
pub fn with_checks(node: &String, checks: Value) -> Value {
    let mut spec = over(std::slice::from_ref(node), "15m", "Uncordon");
    spec["checks"] = checks;
    spec
}

fn node_check(name: &str, node: &str, expression: &str) -> Value {
    json!({"name": name, "objects": {"apiVersion": "v1", "kind": "Node", "name": node}, "expression": expression, "for": "0s"})
}

/// A wrong expression makes the plan Invalid, with line and column. Expressions that need endless time or memory are stopped; other checks
/// and plans go on.
async fn a_bad_expression_stops_only_its_check(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 10).await?;
    let nodes = env.record_nodes().await?;
    let wrong = env
        .plan(
            "wrong",
            with_checks(&a, json!([node_check("typo", &a, "has(object.spec) &&\n  status.ready")])),
        )
        .await?;
    says(&wrong, &["check typo: the expression is wrong at line 2, column 3: status is unknown"]).await?;
    let last = wrong.statuses().pop().context("no status")?;
    ensure!((last.phase, last.started_at) == (Some(PlanPhase::Invalid), None), "{:?}", last.phase);

    let doubled = |times| ".map(x, x + x)".repeat(times);
    let long = format!("[[1]]{}[0]", doubled(16));
    let checks = json!([
        node_check("time", &a, &format!("{long}.all(a, {long}.all(b, a == b))")),
        node_check("memory", &a, &format!("['a']{}.size() > 0", doubled(60))),
        node_check("good", &a, "has(object.metadata.uid)"),
    ]);
    let endless = env.plan("endless", with_checks(&a, checks)).await?;
    let good = env.plan("good", with_checks(&b, json!([node_check("good", &b, "has(object.spec)")]))).await?;
    good.ends(PlanPhase::Completed, TIMEOUT).await?;
    // On a busy machine the probe's own timeout comes first.
    has_result(&endless, "time", CheckResult::Error, "").await?;
    has_result(&endless, "memory", CheckResult::Error, "the expression was stopped").await?;
    has_result(&endless, "good", CheckResult::Passing, "").await?;
    ensure!(env.installation.controller.runs(), "the controller has ended");
    endless.delete().await?;
    env.ensure_untouched(&nodes, &a)
}

/// An optional that is compared with a string makes the plan Invalid, with the right spelling. A quantity that is compared with a number
/// fails. A Node has `kind` and `apiVersion`.
async fn a_comparison_of_different_types_holds_the_plan(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    let nodes = env.record_nodes().await?;
    let checks = |expression| json!([node_check("node", &a, expression)]);
    let plan = env.plan("plan", with_checks(&a, checks("object.status.?phase != 'Failed'"))).await?;
    has_result(&plan, "node", CheckResult::Invalid, "write object.status.?phase.orValue('')").await?;
    plan.shows("the phase Invalid", TIMEOUT, |status| status.phase == Some(PlanPhase::Invalid)).await?;
    plan.change(json!({"checks": checks("object.status.capacity.pods != 0")})).await?;
    has_result(&plan, "node", CheckResult::Failing, "(cannot compare string with int)").await?;
    env.ensure_untouched(&nodes, &a)?;
    let right = "object.kind == 'Node' && object.apiVersion == 'v1' && object.status.capacity.pods != '0'";
    plan.change(json!({"checks": checks(right)})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// A field that a built-in kind or a custom resource lacks makes a check Invalid, and so do `env` and the last-applied annotation. The right
/// spellings get their results. A field becomes valid when its CRD gets it.
async fn a_misspelt_or_hidden_field_makes_a_check_invalid(env: CaseEnv) -> Result<()> {
    use CheckResult::{Failing, Invalid, Passing};
    const VAULT: Custom =
        Custom { group: "fields.example.com", kind: "Vault", plural: "vaults", scaled: false };
    let [a] = env.nodes(["a"], 10).await?;
    let nodes = env.record_nodes().await?;
    let define = async |status: Value| {
        let open = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
        let schema = json!({"type": "object", "properties": {"spec": open, "status": {"type": "object", "properties": status}}});
        let definition = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": {"name": "vaults.fields.example.com"},
            "spec": {"group": VAULT.group, "scope": "Namespaced", "names": {"kind": VAULT.kind, "plural": VAULT.plural},
                "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": schema}}]}});
        apply(&env, "vaults", &[definition]).await?;
        env.installation.testbed.crds_established().await
    };
    define(json!({"phase": {"type": "string"}})).await?;
    allow(&env, &VAULT).await?;
    VAULT.create(env.client(), &env.namespace.name, "main", json!({})).await?;
    // No node has this label, so the pod stays unavailable.
    let container = json!({"name": "c", "image": "x", "env": [{"name": "PASSWORD", "value": "hunter2"}]});
    let template = json!({"metadata": {"labels": {"env": "prod"}}, "spec": {"nodeSelector": {"no": "node"}, "containers": [container]}});
    let deployment = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "broken"},
        "spec": {"selector": {"matchLabels": {"env": "prod"}}, "template": template}});
    apply(&env, "broken", &[deployment]).await?;

    let (deployments, pods, vaults) =
        (("apps/v1", "Deployment"), ("v1", "Pod"), ("fields.example.com/v1", "Vault"));
    let unseen = "object.spec.template.spec.containers[0].all(key, key != 'env') && object.spec.template.metadata.labels.env == 'prod' \
                  && object.metadata.annotations.all(key, !key.startsWith('kubectl'))";
    let applied =
        "object.metadata.annotations['kubectl.kubernetes.io/last-applied-configuration'].contains('hunter')";
    let rows = [
        (
            "misspelt",
            deployments,
            "object.?status.?unavailableReplica.orValue(0) == 0",
            Invalid,
            "no field unavailableReplica in status",
        ),
        ("correct", deployments, "object.?status.?unavailableReplicas.orValue(0) == 0", Failing, "/broken"),
        (
            "in-a-loop",
            pods,
            "object.?status.?conditions.orValue([]).all(c, !has(c.reasons))",
            Invalid,
            "no field reasons in conditions",
        ),
        ("env", pods, "object.spec.containers[0].env[0].value.startsWith('h')", Invalid, "may not read env"),
        ("applied", deployments, applied, Invalid, "may not read kubectl"),
        ("unseen", deployments, unseen, Passing, ""),
        (
            "custom",
            vaults,
            "!has(object.status) || !has(object.status.sealed)",
            Invalid,
            "Vault has no field sealed",
        ),
        (
            "open",
            vaults,
            "!object.?spec.?any.?thing.hasValue() && object.metadata.name == 'main' && object.kind == 'Vault'",
            Passing,
            "",
        ),
    ];
    let checks = rows.map(|(name, (version, kind), expression, ..)| {
        let objects = json!({"apiVersion": version, "kind": kind, "namespace": env.namespace.name});
        json!({"name": name, "objects": objects, "expression": expression, "for": "0s"})
    });
    let plan = env.plan("plan", with_checks(&a, json!(checks))).await?;
    for (name, _, _, result, part) in rows {
        has_result(&plan, name, result, part).await?;
    }
    plan.shows("the phase Invalid", TIMEOUT, |status| status.phase == Some(PlanPhase::Invalid)).await?;
    define(json!({"sealed": {"type": "boolean"}})).await?;
    has_result(&plan, "custom", Passing, "").await?;
    plan.delete().await?;
    env.ensure_untouched(&nodes, &a)
}

const SAMPLE: Custom =
    Custom { group: "expressions.example.com", kind: "Sample", plural: "samples", scaled: false };

/// What a check or an admission policy says about an expression.
#[derive(Debug, PartialEq)]
enum Outcome {
    True,
    False,
    /// The expression does not compile, or its evaluation fails.
    Refused(String),
}

/// A check and an admission policy get each expression of [a table](checks/expressions.yaml). Where they differ, the check refuses.
async fn an_expression_passes_only_if_the_api_server_agrees(env: CaseEnv) -> Result<()> {
    let table = documents("e2e/cases/checks/expressions.yaml")?.pop().context("no table")?;
    let mut rows = Vec::new();
    for group in ["passes", "fails", "invalid", "errors"] {
        for row in table[group].as_array().context(group)? {
            rows.push((group, row.as_str().or(row[0].as_str()).context("no expression")?.to_owned()));
        }
    }
    SAMPLE.define(env.client()).await?;
    SAMPLE.create(env.client(), &env.namespace.name, "sample", json!({})).await?;
    let samples = objects(&env, &GroupVersionKind::gvk(SAMPLE.group, "v1", SAMPLE.kind), SAMPLE.plural);
    let sample = samples.patch("sample", &PatchParams::default(), &Patch::Merge(&table["object"])).await?;
    let list = json!({"items": [sample]});

    let expressions: Vec<&str> = rows.iter().map(|(_, expression)| expression.as_str()).collect();
    let theirs = outcomes_in_a_policy(&env, &samples, &expressions).await?;
    let mut wrong = Vec::new();
    for ((group, expression), theirs) in rows.iter().zip(theirs) {
        let ours = outcome_in_a_check(expression, &list).await?;
        let is_right = match (*group, &ours) {
            ("passes", Outcome::True) | ("fails", Outcome::False) => ours == theirs,
            ("invalid" | "errors", Outcome::Refused(_)) => true,
            _ => false,
        };
        wrong.extend(
            (!is_right).then(|| format!("{group}: {expression}\n  check: {ours:?}\n  policy: {theirs:?}")),
        );
    }
    ensure!(wrong.is_empty(), "{}", wrong.join("\n"));
    Ok(())
}

/// Evaluates an expression as the controller does: in its evaluator, which answers each line with a line.
async fn outcome_in_a_check(expression: &str, list: &Value) -> Result<Outcome> {
    let mut command = tokio::process::Command::new(program("drainplan-controller")?);
    command.arg(drainplan::controller::evaluator::ARGUMENT).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut process = command.kill_on_drop(true).spawn()?;
    let schema = json!({"kind": SAMPLE.kind, "root": {}, "definitions": {}});
    let lines = format!("{}\n{schema}\n{list}\n", json!(expression));
    process.stdin.take().context("no pipe")?.write_all(lines.as_bytes()).await?;
    let output = process.wait_with_output().await?;
    ensure!(output.status.success(), "{expression}: {}", output.status);
    let reply: Value =
        serde_json::from_str(String::from_utf8(output.stdout)?.lines().last().context("no reply")?)?;
    Ok(match (reply["Ok"]["objects"].as_u64(), reply["Ok"]["named"][0].as_str()) {
        (Some(1), None) => Outcome::True,
        (Some(1), Some(name)) if name.ends_with("/sample") => Outcome::False,
        _ => Outcome::Refused(reply.to_string()),
    })
}

/// Lets the API server compile each expression, and evaluate it for the sample.
async fn outcomes_in_a_policy(
    env: &CaseEnv,
    samples: &Api<DynamicObject>,
    expressions: &[&str],
) -> Result<Vec<Outcome>> {
    const IS_FALSE: &str = "the expression is false";
    let name = env.named("expressions");
    let policy = |validations: Value| {
        let rule = json!({"apiGroups": [SAMPLE.group], "apiVersions": ["v1"], "operations": ["UPDATE"], "resources": [SAMPLE.plural]});
        let spec = json!({"matchConstraints": {"resourceRules": [rule]}, "validations": validations});
        serde_json::from_value(json!({"metadata": {"name": name}, "spec": spec}))
    };
    let policies = Api::<ValidatingAdmissionPolicy>::all(env.client());
    // One policy has all expressions that compile. An annotation of the request chooses one of them.
    let validation = |row: &str, expression: &str| json!({"expression": format!("object.metadata.annotations.row != '{row}' || ({expression})"), "message": IS_FALSE});
    let (mut validations, mut refusals) = (vec![validation("probe", "false")], Vec::new());
    let dry_run = PostParams { dry_run: true, ..PostParams::default() };
    for (row, expression) in expressions.iter().enumerate() {
        match policies.create(&dry_run, &policy(json!([{"expression": expression}]))?).await {
            Ok(_) => {
                validations.push(validation(&row.to_string(), expression));
                refusals.push(None);
            }
            Err(kube::Error::Api(status)) if status.code == 422 => refusals.push(Some(status.message)),
            Err(error) => return Err(error.into()),
        }
    }
    policies.create(&PostParams::default(), &policy(json!(validations))?).await?;
    let bindings = Api::<ValidatingAdmissionPolicyBinding>::all(env.client());
    let binding =
        json!({"metadata": {"name": name}, "spec": {"policyName": name, "validationActions": ["Deny"]}});
    bindings.create(&PostParams::default(), &serde_json::from_value(binding)?).await?;

    let ask = |row: String| async move {
        let patch = Patch::Merge(json!({"metadata": {"annotations": {"row": row}}}));
        samples.patch("sample", &PatchParams::default().dry_run(), &patch).await
    };
    in_effect::refusal(IS_FALSE, || ask("probe".to_owned())).await?;
    let mut outcomes = Vec::new();
    for (row, refusal) in refusals.into_iter().enumerate() {
        outcomes.push(match refusal {
            Some(why) => Outcome::Refused(why),
            None => match ask(row.to_string()).await {
                Ok(_) => Outcome::True,
                Err(kube::Error::Api(status)) if status.message.ends_with(IS_FALSE) => Outcome::False,
                Err(kube::Error::Api(status)) if status.code == 422 => Outcome::Refused(status.message),
                Err(error) => return Err(error.into()),
            },
        });
    }
    bindings.delete(&name, &DeleteParams::default()).await?;
    policies.delete(&name, &DeleteParams::default()).await?;
    Ok(outcomes)
}

/// A check passes on 5,000 objects, and blocks with a remedy on 10,000.
async fn a_check_refuses_ten_thousand_objects(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 10).await?;
    STORE.define(env.client()).await?;
    allow(&env, &STORE).await?;
    let create = |numbers: std::ops::Range<u32>| {
        let env = env.clone();
        futures::stream::iter(numbers).map(Ok).try_for_each_concurrent(16, move |number| {
            let env = env.clone();
            async move {
                STORE
                    .create(
                        env.client(),
                        &env.namespace.name,
                        &format!("s-{number}"),
                        json!({"health": "green"}),
                    )
                    .await
                    .map(drop)
            }
        })
    };
    create(0..5000).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["checks"] = store_check(&env, "30m");
    let plan = env.plan("plan", spec).await?;
    has_result(&plan, "store", CheckResult::Passing, "true for 5000 Store objects").await?;
    create(5000..10_000).await?;
    has_result(
        &plan,
        "store",
        CheckResult::Error,
        "more than 5000 Store objects match: set a namespace or a selector",
    )
    .await
    .map(drop)
}
