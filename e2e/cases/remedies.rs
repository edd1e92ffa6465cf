//! Each printed command that changes something ends its problem.

use anyhow::{Result, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{CaseEnv, PlanRun, Template, cordoned};
use serde_json::{Value, json};

use super::case::{Case, alone, own, shared};
use super::fleet::{boot, label, maintaining, make_members, reboot, set_crashing, with_agents};
use super::new_plans::answers;
use super::paste::{paste, printed, run_confirmed};
use super::support::{TIMEOUT, blocked_plan, idles, over};

pub fn cases() -> Vec<Case> {
    vec![
        alone!(pasted_commands_correct_a_first_install),
        shared!(pasted_commands_let_a_node_go_on),
        shared!(a_pasted_retry_starts_one_that_waits),
        // The status offers `reboot --plan` only while no node of the cluster is going down.
        own!(pasted_commands_reboot_for_a_cve),
        shared!(a_pasted_uncordon_returns_a_node_that_was_kept_out),
        shared!(a_reboot_takes_short_names_and_keeps_its_reason),
        shared!(a_pasted_cordon_keeps_pods_off_a_broken_node),
    ]
}

/// A window that opens on the 29th of February.
fn closed_window() -> Value {
    json!([{"schedule": "0 3 29 2 *", "duration": "1h"}])
}

/// The commands and rules that `status` prints correct a PDB, allow emptyDir, a bare pod and the only control-plane node, and end the preflight.
async fn pasted_commands_correct_a_first_install(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a"], 10).await?;
    env.namespace.deployment("cache", 1, &Template::new().empty_dir("data")).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.pod("bare", &Template::new()).await?;
    env.namespace.budget("web", &["web"], json!({"minAvailable": 2})).await?;
    for (app, pods) in [("cache", 1), ("web", 2), ("bare", 1)] {
        env.namespace.all_ready(app, pods).await?;
    }
    env.nodes(["b"], 10).await?;
    // This PDB blocks another node, so the remedy must leave it alone.
    env.set_cordon(&all[0], true).await?;
    env.namespace.deployment("other", 1, &Template::new()).await?;
    env.namespace.budget("other", &["other"], json!({"minAvailable": 1})).await?;
    env.namespace.all_ready("other", 1).await?;
    env.set_cordon(&all[0], false).await?;
    make_members(&env, &all, "control-plane").await?;
    let mut spec = over(&all, "5m", "Uncordon");
    spec["preflightOnly"] = json!(true);
    let plan = env.plan("plan", spec).await?;
    paste(&env, &plan, "doctor --fix").await?;
    let status = plan.statuses().pop().unwrap_or_default();
    let remedies = status.problems().iter().flat_map(|problem| &problem.message.remedies);
    let lines: Vec<&str> = remedies.flat_map(|remedy| &remedy.lines).map(String::as_str).collect();
    let rules: serde_json::Value = serde_saphyr::from_str(&lines.join("\n"))?;
    plan.change(json!({"pods": {"rules": rules}})).await?;
    for word in ["allowControlPlaneOutage", "preflightOnly"] {
        paste(&env, &plan, word).await?;
    }
    answers(&env, "doctor other", 3, &["1 of 1 PDB will block", "doctor --fix other"]).await?;
    answers(&env, "doctor --fix typo", 1, &["there is no PDB typo"]).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// They resume a plan, remove an unreadable record, cordon a node again, and release it.
async fn pasted_commands_let_a_node_go_on(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a"], 10).await?;
    let [a] = &all;
    env.annotate_node(a, names::MAINTENANCE, Some("no JSON")).await?;
    let plan = env.plan("plan", maintaining(&all, "Release", &json!({"suspend": true}))).await?;
    paste(&env, &plan, "resume").await?;
    paste(&env, &plan, names::MAINTENANCE).await?;
    env.node_in_maintenance(a).await?;
    env.set_cordon(a, false).await?;
    paste(&env, &plan, "kubectl cordon").await?;
    env.node_in_maintenance(a).await?;
    paste(&env, &plan, names::RELEASE).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// `retry --now` removes the window of an earlier retry.
async fn a_pasted_retry_starts_one_that_waits(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a"], 10).await?;
    env.namespace.deployment("cache", 1, &Template::new().empty_dir("data")).await?;
    env.namespace.all_ready("cache", 1).await?;
    env.nodes(["b"], 10).await?;
    let mut spec = over(&all, "5m", "Uncordon");
    spec["exclusions"] = json!([{"start": "2020-01-01", "end": "2020-01-02"}]);
    let plan = blocked_plan(&env, "plan", spec).await?;
    plan.times_out_after("node", idles(&plan)).await?;
    plan.ends(PlanPhase::Failed, TIMEOUT).await?;

    let later = closed_window().to_string().replace(' ', "\\t");
    answers(
        &env,
        &format!("retry {} --set windows={later} --set timeouts.node=5m", plan.name),
        0,
        &["--now"],
    )
    .await?;
    let retry = PlanRun::watch(env.client(), &format!("{}-retry", plan.name)).await?;
    retry.shows("the wait", TIMEOUT, |status| status.phase == Some(PlanPhase::Scheduled)).await?;
    env.installation.testbed.kubectl(&["delete", "deployment", "cache", "--namespace", &env.name]).await?;
    paste(&env, &plan, "--now").await?;
    retry.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// `nodes` offers `reboot`, and `status` offers `reboot --plan`, which names the exclusion and takes only the node that needs it.
async fn pasted_commands_reboot_for_a_cve(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("cache", 1, &Template::new().empty_dir("data")).await?;
    env.namespace.all_ready("cache", 1).await?;
    let [b, c] = env.nodes(["b", "c"], 10).await?;
    for node in [&a, &b, &c] {
        env.annotate_node(node, names::REBOOT_AGENT, Some("")).await?;
    }
    let machine = async |node| {
        boot(&env, node).await?;
        label(&env, node, names::REBOOT_REQUIRED, None).await
    };
    label(&env, &c, names::REBOOT_REQUIRED, Some("true")).await?;
    let without_plan = printed(&env, &format!("nodes {c}"), "reboot").await?;
    tokio::try_join!(run_confirmed(&env, &without_plan), machine(&c))?;

    label(&env, &a, names::REBOOT_REQUIRED, Some("true")).await?;
    let weekly = json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": names::REBOOT_REQUIRED}]}, "pods": {"emptyDir": "Evict"},
        "windows": closed_window(), "exclusions": [{"start": "2020-01-01", "end": "2059-12-31"}]});
    let plan = env.plan("weekly", maintaining(&[a.clone(), b], "Reboot", &weekly)).await?;
    plan.shows("the wait for the window", TIMEOUT, |status| {
        status.columns.as_ref().is_some_and(|of| of.next_node.is_some())
    })
    .await?;
    let row = env.installation.testbed.kubectl(&["get", "drainplan", &plan.name, "--no-headers"]).await?;
    ensure!(row.contains(" Scheduled ") && row.contains(" 2060-02-29T03:00:00Z "), "{row}");
    let (said, ()) = tokio::try_join!(paste(&env, &plan, "reboot --plan"), machine(&a))?;
    ensure!(said.contains("is in an exclusion") && said.contains("1 of 1 node done"), "{said}");
    plan.shows("no need", TIMEOUT, |status| status.needs.as_ref().is_some_and(|needs| needs.needed == 0))
        .await?;
    plan.delete().await
}

/// The warning about the cordon ends.
async fn a_pasted_uncordon_returns_a_node_that_was_kept_out(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 10).await?;
    label(&env, &a, "example.com/disk", Some("failing")).await?;
    let spec = json!({"repeat": "WhenNeeded", "nodes": {"names": [a, b], "when": [{"label": "example.com/disk"}]},
        "afterDrain": {"then": "KeepCordoned"}});
    let plan = env.plan("disk", spec).await?;
    plan.shows("the cordon", TIMEOUT, |status| {
        status.needs.as_ref().is_some_and(|needs| needs.kept_out == 1)
    })
    .await?;
    label(&env, &a, "example.com/disk", None).await?;
    paste(&env, &plan, "uncordon").await?;
    env.node_until(&a, "it is uncordoned", |node| !cordoned(node)).await?;
    plan.shows("no problem", TIMEOUT, |status| status.run_has_ended() && status.problems().is_empty())
        .await?;
    plan.delete().await
}

/// `drain`, `forecast`, `create`, `reboot` and `nodes` accept a name without its domain. The user and `--reason` outlive the plan.
async fn a_reboot_takes_short_names_and_keeps_its_reason(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a.example.com"], 10).await?;
    let short = a.trim_end_matches(".example.com");
    env.annotate_node(&a, names::REBOOT_AGENT, Some("")).await?;
    answers(&env, &format!("drain {short} --dry-run"), 0, &[&format!("node/{a} drained")]).await?;
    answers(&env, &format!("forecast --nodes {short}"), 0, &["will be done"]).await?;
    let create =
        format!("create {} --nodes {short} --then Uncordon --dry-run=server -o yaml", env.named("new"));
    answers(&env, &create, 0, &[&a]).await?;

    let reboot = format!("reboot {short} --reason CVE-2027-1 --yes --name {}", env.named("cve"));
    tokio::try_join!(answers(&env, &reboot, 0, &["1 of 1 node done"]), boot(&env, &a))?;
    env.node_until(&a, "it is uncordoned", |node| !cordoned(node)).await?;
    let kubectl = &env.installation.testbed;
    kubectl.kubectl(&["delete", "drainplan", &env.named("cve")]).await?;
    let user = kubectl.kubectl(&["auth", "whoami", "-o", "jsonpath={.status.userInfo.username}"]).await?;
    answers(&env, &format!("nodes {short} -o wide"), 0, &[&format!("{user}: CVE-2027-1")]).await.map(drop)
}

/// A pod crashes after the uncordon. The problem offers the cordon, and stays after it.
async fn a_pasted_cordon_keeps_pods_off_a_broken_node(env: CaseEnv) -> Result<()> {
    let [a, b] = with_agents(&env, ["a", "b"]).await?;
    env.annotate_node(&a, names::REBOOT_AGENT, Some("")).await?;
    label(&env, &a, names::REBOOT_REQUIRED, Some("true")).await?;
    let weekly = json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": names::REBOOT_REQUIRED}]}});
    let plan = env.plan("weekly", maintaining(&[a.clone(), b], "Reboot", &weekly)).await?;
    reboot(&env, "agent", &a).await?;
    label(&env, &a, names::REBOOT_REQUIRED, None).await?;
    env.node_until(&a, "it is uncordoned", |node| !cordoned(node)).await?;
    set_crashing(&env, "agent", &a, true).await?;
    paste(&env, &plan, "kubectl cordon").await?;
    plan.shows("the problem without that step", TIMEOUT, |status| {
        let is_since_cordon =
            status.problems().iter().all(|it| !it.message.whole().contains("kubectl cordon"));
        is_since_cordon && status.problems().iter().any(|it| it.is_trouble() && it.is_on(&a))
    })
    .await?;
    plan.delete().await
}
