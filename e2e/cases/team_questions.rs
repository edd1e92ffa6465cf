//! The questions of a platform team: reboot now, what is patched, what will it cost, and how to leave.

use anyhow::{Result, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{CaseEnv, PlanRun, Template, nodes};
use serde_json::{Value, json};

use super::case::{Case, own};
use super::new_plans::answers;
use super::support::TIMEOUT;

pub fn cases() -> Vec<Case> {
    vec![
        own!(reboots_now_and_shows_what_is_patched),
        own!(all_commands_report_the_same_impact),
        own!(removal_leaves_nothing_on_the_nodes),
    ]
}

async fn kubectl(env: &CaseEnv, line: &str) -> Result<String> {
    env.installation.testbed.kubectl(&line.split(' ').collect::<Vec<_>>()).await
}

/// Returns a standing plan that an exclusion holds.
fn frozen(nodes: &[&String]) -> Value {
    json!({"nodes": {"names": nodes, "when": [{"label": names::REBOOT_REQUIRED}]}, "repeat": "WhenNeeded",
        "windows": [{"schedule": "0 22 * * SAT", "duration": "8h", "timeZone": "Europe/Berlin"}],
        "exclusions": [{"start": "2020-01-01", "end": "2059-12-31"}],
        "pods": {"emptyDir": "Evict"}, "afterDrain": {"waitFor": "Reboot"}})
}

/// `reboot` refuses without the component or the controller, names cordons, flags and an exclusion, and follows its plan. `nodes` and the
/// metric show the result after that plan is deleted.
async fn reboots_now_and_shows_what_is_patched(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("cache", 1, &Template::new().empty_dir("data")).await?;
    env.namespace.all_ready("cache", 1).await?;
    let [b, c] = env.nodes(["b", "c"], 10).await?;
    answers(&env, &format!("reboot {a} --yes"), 1, &["the reboot component does not work on"]).await?;
    answers(&env, "reboot typo --yes", 1, &["there is no node typo"]).await?;
    answers(&env, "nodes", 0, &["unknown", "It is not known which nodes need maintenance"]).await?;

    kubectl(&env, &format!("annotate nodes --all {}=", names::REBOOT_AGENT)).await?;
    kubectl(&env, "label nodes --all pool=workers").await?;
    kubectl(&env, &format!("label node {b} {}=true", names::REBOOT_REQUIRED)).await?;
    env.annotate_node(&b, names::REBOOT_REQUIRED_SINCE, Some("2020-02-01T00:00:00Z")).await?;
    let weekly = env.plan("weekly", frozen(&[&a, &b, &c])).await?;
    weekly.shows("a need", TIMEOUT, |status| status.needs.as_ref().is_some_and(|it| it.needed == 1)).await?;
    let name = env.named("weekly");
    answers(
        &env,
        &format!("status {name}"),
        0,
        &["an exclusion pauses plan", "until Wed 2059-12-31 23:00 UTC"],
    )
    .await?;
    answers(&env, &format!("windows {name}"), 0, &["2060-01-03 21:00 UTC", "Sat 03 Jan 22:00 CET"]).await?;

    answers(&env, &format!("drain {c}"), 0, &[]).await?;
    answers(&env, &format!("reboot {c} --dry-run"), 0, &["will be uncordoned", "is in an exclusion until"])
        .await?;
    answers(&env, "reboot -l pool=workers --dry-run", 3, &["2 nodes", "Skipped for a cordon", "emptyDir"])
        .await?;
    answers(&env, "reboot -l pool=workers --if-required --dry-run", 0, &[&format!("Reboot: {b}.")]).await?;
    answers(&env, &format!("reboot {a} --yes"), 3, &["add --delete-emptydir-data", "Nothing was changed"])
        .await?;
    let reboot = format!("reboot {a} --delete-emptydir-data --name now");
    answers(&env, &reboot, 1, &["add --yes"]).await?;

    let plan = PlanRun::watch(env.client(), "now").await?;
    let machine = async {
        env.node_in_maintenance(&a).await?;
        nodes::tells(env.client(), &a, json!({"bootID": "another-boot", "kernelVersion": "6.12.9"})).await
    };
    let confirmed = format!("{reboot} --yes");
    tokio::try_join!(
        answers(&env, &confirmed, 0, &["one replica", "Expected end", "now has completed"]),
        machine
    )?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    for line in ["status".to_owned(), format!("status {name}")] {
        let said = answers(&env, &line, 0, &["and has rebooted 1 of 1 node"]).await?;
        ensure!(said.starts_with("now has completed at"), "{said}");
    }
    kubectl(&env, "delete drainplan now").await?;
    takes_what_people_type(&env, &a, &name).await?;

    answers(
        &env,
        "nodes",
        0,
        &[&format!("{a} 6.12.9 no - Succeeded"), "ago, now", "2060-01-03 21:00 UTC (22:00 CET)"],
    )
    .await?;
    answers(&env, &format!("nodes {a}"), 0, &["0 of 1 node"]).await?;
    answers(&env, "nodes typo", 1, &["there is no node typo"]).await?;
    answers(&env, "nodes --overdue 14d", 3, &[&b, "1 of 3 nodes is overdue"]).await?;
    let dump = env.installation.testbed.dir().join("nodes.json");
    std::fs::write(&dump, kubectl(&env, "get nodes,drainplans -o json").await?)?;
    let from_file = answers(&env, &format!("nodes -o json --from {}", dump.display()), 0, &[]).await?;
    ensure!(from_file == answers(&env, "nodes -o json", 0, &[]).await?, "the file gives {from_file}");
    let series = format!("drainplan_node_last_success_timestamp_seconds{{node=\"{a}\"}}");
    env.installation.controller.says("/metrics", &series, TIMEOUT).await?;

    env.installation.kill_controller().await?;
    kubectl(&env, "delete leases --namespace drainplan-system --all").await?;
    answers(&env, &confirmed, 1, &["a reboot needs the controller"]).await?;
    env.installation.controller.start().await
}

async fn takes_what_people_type(env: &CaseEnv, node: &str, plan: &str) -> Result<()> {
    let pods = env.namespace.pods().list(&kube::api::ListParams::default()).await?;
    let pod = kube::ResourceExt::name_any(&pods.items[0]);
    let version = drainplan::controller::VERSION;
    for (line, code, expected) in [
        (format!("status {node}"), 0, "0 of 1 node"),
        ("status typo".to_owned(), 1, "there is no DrainPlan typo"),
        (format!("explain {node}"), 0, "0 pods wait"),
        (format!("explain {pod}"), 0, "Would be evicted"),
        ("explain typo".to_owned(), 1, "there is no node and no pod typo"),
        ("version".to_owned(), 0, &format!("plugin: {version} controller: {version}")),
        ("__complete reboot --plan e".to_owned(), 0, plan),
        ("__complete reboot -l poo".to_owned(), 0, "pool=workers"),
    ] {
        answers(env, &line, code, &[expected]).await?;
    }
    Ok(())
}

/// Rehearsal, preflight, `forecast`, `reboot` and `drain --dry-run` print the same lines, and exit with 0. A check without an object is
/// reported in advance.
async fn all_commands_report_the_same_impact(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("cart", 1, &Template::new()).await?;
    env.namespace.all_ready("cart", 1).await?;
    env.nodes(["b"], 10).await?;
    kubectl(&env, &format!("annotate nodes --all {}=", names::REBOOT_AGENT)).await?;
    kubectl(&env, &format!("create service loadbalancer public --tcp=80 --namespace {}", env.name)).await?;

    let plan = env.plan("weekly", frozen(&[&a])).await?;
    plan.shows("two kinds of impact", TIMEOUT, |status| status.impact.len() == 2).await?;
    let impact = plan.statuses().pop().unwrap_or_default().impact;
    let problems = plan.statuses().pop().unwrap_or_default().problems().to_vec();
    let told: Vec<String> =
        problems.iter().map(|it| format!("{} {}", it.summary, it.message.whole_cause())).collect();
    let lines = [told[0].as_str(), &told[1]];
    let name = env.named("weekly");
    answers(&env, &format!("status {name}"), 0, &["a run can cause downtime for 1 workload and"]).await?;
    answers(&env, &format!("status {name} --all"), 0, &lines).await?;
    answers(&env, &format!("forecast {name}"), 0, &lines).await?;
    answers(&env, &format!("reboot {a} --dry-run"), 0, &lines).await?;
    answers(&env, &format!("drain {a} --dry-run"), 0, &lines[..1]).await?;

    let objects =
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "namespace": env.name, "name": "typo"});
    plan.change(json!({"checks": [{"name": "shop", "objects": objects, "expression": "true"}]})).await?;
    plan.shows("a warning", TIMEOUT, |status| !status.warnings.is_empty()).await?;
    answers(&env, &format!("status {name}"), 3, &["check shop would block the first node"]).await?;
    answers(&env, &format!("reboot {a} --dry-run"), 0, &["awaits the check shop between nodes"]).await?;
    plan.change(json!({"checks": null, "preflightOnly": true})).await?;
    plan.shows("the preflight", TIMEOUT, |status| {
        status.phase == Some(PlanPhase::Checked) && status.impact == impact
    })
    .await
}

/// After a removal in the middle of a reboot, `clean-nodes` leaves only the cordon and the marks of others.
async fn removal_leaves_nothing_on_the_nodes(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 10).await?;
    kubectl(&env, &format!("label nodes --all {}=true", names::REBOOT_REQUIRED)).await?;
    env.annotate_node(&a, names::DO_NOT_DISRUPT, Some("true")).await?;
    kubectl(&env, &format!("taint node {b} dedicated=db:NoSchedule")).await?;
    env.plan("plan", json!({"nodes": {"names": [a, b]}, "afterDrain": {"waitFor": "Reboot"}})).await?;
    env.node_in_maintenance(&a).await?;
    kubectl(&env, &format!("wait node/{a} --for=condition=Drained")).await?;
    answers(&env, "clean-nodes --yes", 1, &["delete them first"]).await?;

    // Somebody removes everything at once, in the middle of a reboot.
    env.installation.kill_controller().await?;
    let name = env.named("plan");
    kubectl(
        &env,
        &format!(r#"patch drainplan {name} --type=merge --patch={{"metadata":{{"finalizers":null}}}}"#),
    )
    .await?;
    kubectl(&env, "delete drainplans --all").await?;
    answers(&env, "clean-nodes --dry-run", 0, &[names::ORDER, names::SCALE_DOWN_DISABLED, "Drained"]).await?;
    answers(&env, "clean-nodes --yes", 0, &[&format!("Still cordoned: {a}.")]).await?;
    let left = kubectl(&env, "get nodes -o json").await?;
    for gone in ["\"drainplan.dev/", "DrainPlan", names::SCALE_DOWN_DISABLED, names::NO_REMEDIATION] {
        ensure!(!left.contains(gone), "{gone} is left in {left}");
    }
    ensure!(
        left.contains(names::DO_NOT_DISRUPT) && left.contains("dedicated"),
        "the marks of others are gone: {left}"
    );
    env.installation.controller.start().await
}
