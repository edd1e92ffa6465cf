//! Plans and resource definitions of other versions, and manual changes.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase, PlanPhase, StallReason, names};
use harness::{
    CaseEnv, Check, Installation, PlanRun, Recorder, Template, cordoned, drainplan_keys, in_effect, nodes,
};
use k8s_openapi::api::core::v1::Node;
use k8s_openapi::api::events::v1::Event;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams};
use kube::core::{ObjectMeta, PartialObjectMeta};
use kube::{Api, Client, ResourceExt as _};
use serde_json::json;

use super::case::{Case, alone, own, shared};
use super::chat::Chat;
use super::fleet::{boot, maintaining};
use super::paste::{paste, plugin};
use super::support::{TIMEOUT, over, report, says};

pub fn cases() -> Vec<Case> {
    vec![
        alone!(unreadable_plan_keeps_its_nodes),
        alone!(recovers_when_the_crd_is_deleted),
        own!(an_outdated_crd_starts_no_node),
        shared!(a_restored_plan_stays_ended),
        // Earlier cases leave control-plane nodes behind.
        own!(no_kubelet_gets_ahead_of_the_api_server),
        own!(a_stored_schedule_with_two_day_fields_starts_no_node),
    ]
}

/// Changes the CRD to that of another version.
const NEWER: &str = r#"[{"op": "add", "path": "/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/nodes/items/properties/phase/enum/-", "value": "Cooling"}]"#;

/// A status has a time that cannot be parsed: the node gets a new deadline. A status has an unknown phase: a Warning event says so, the
/// node stays as it is, and other plans continue. When the plan is deleted, its node is uncordoned.
async fn unreadable_plan_keeps_its_nodes(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 3).await?;
    let slow = Template::new().sim("terminate", "never");
    env.namespace.deployment("web", 1, &slow).await?;
    env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;
    // No pod fits on this node, so it is drained at once.
    let others = env.nodes(["b"], 0).await?;
    let plan = env.plan("plan", over(&nodes, "10m", "KeepCordoned")).await?;
    let draining = |status: &DrainPlanStatus| match report(status, &nodes[0]) {
        Ok(node) if node.phase == NodePhase::Draining && node.started_at.is_some() => Check::Found(()),
        _ => Check::NotYet(format!("{:?}", status.nodes)),
    };
    plan.until("is draining", TIMEOUT, draining).await?;
    env.node_is_cordoned(&nodes[0]).await?;

    // The schema allows this time, but it cannot be parsed. The node gets a new deadline.
    write_status(
        &env,
        &plan.name,
        json!({"op": "replace", "path": "/status/nodes/0/startedAt", "value": "9999-12-31T23:59:59Z"}),
    )
    .await?;
    let lost = |status: &DrainPlanStatus| {
        status.nodes.iter().any(|node| node.phase == NodePhase::Draining && node.started_at.is_none())
    };
    plan.shows("no clock of the node", TIMEOUT, lost).await?;
    plan.until("has a clock again", TIMEOUT, draining).await?;

    // This version does not know the phase. It changes nothing and reports the problem.
    let events: Api<Event> = Api::all(env.client());
    let events = Recorder::start(events, None).await?;
    env.installation.testbed.kubectl(&["patch", "crd", CRD, "--type=json", "-p", NEWER]).await?;
    let cooling = json!({"op": "replace", "path": "/status/nodes/0/phase", "value": "Cooling"});
    in_effect::acceptance(|| write_status(&env, &plan.name, cooling.clone())).await?;
    let name = plan.name.clone();
    drop(plan);
    let note = events.until("has an event about the plan", TIMEOUT, |record| {
        let ours = record.now.values().find(|event| {
            event.reason.as_deref() == Some("Unreadable")
                && event.regarding.as_ref().and_then(|object| object.name.as_ref()) == Some(&name)
        });
        match ours {
            Some(event) => Check::Found((event.type_.clone(), event.note.clone().unwrap_or_default())),
            None => Check::NotYet(format!("{} events", record.now.len())),
        }
    });
    let (kind, note) = note.await?;
    ensure!(kind.as_deref() == Some("Warning"), "the event is {kind:?}");
    for part in [format!("cannot read plan {name}"), "Cooling".to_owned(), "delete the plan".to_owned()] {
        ensure!(note.contains(&part), "\"{part}\" is missing in: {note}");
    }
    env.plan("other", over(&others, "15m", "Uncordon")).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    let node = Api::<Node>::all(env.client()).get(&nodes[0]).await?;
    ensure!(cordoned(&node) && !drainplan_keys(&node).is_empty(), "node {} was uncordoned", nodes[0]);

    // When the plan is deleted, its node is uncordoned.
    let gone = Recorder::start(plans(env.client()), Some(&format!("metadata.name={name}"))).await?;
    plans(env.client()).delete(&name, &DeleteParams::default()).await?;
    env.node_becomes(&nodes[0], false, &[]).await?;
    gone.until("the plan is gone", TIMEOUT, |record| {
        if record.now.is_empty() { Check::Found(()) } else { Check::NotYet("it is still there".to_owned()) }
    })
    .await?;
    apply_crd(&env.installation).await
}

const CRD: &str = "drainplans.drainplan.dev";

fn plans(client: Client) -> Api<PartialObjectMeta<DrainPlan>> {
    Api::all(client)
}

/// Writes a status that the controller did not write.
async fn write_status(env: &CaseEnv, name: &str, change: serde_json::Value) -> Result<()> {
    let patch: json_patch::Patch = serde_json::from_value(json!([change]))?;
    let written = plans(env.client())
        .patch_subresource("status", name, &PatchParams::default(), &Patch::Json::<()>(patch))
        .await;
    written.with_context(|| format!("forging the status of plan {name}")).map(drop)
}

async fn apply_crd(installation: &Installation) -> Result<()> {
    let crd = harness::in_repository("crds/drainplan.yaml").display().to_string();
    let testbed = &installation.testbed;
    testbed.kubectl(&["apply", "--server-side", "--force-conflicts", "-f", &crd]).await?;
    testbed.crds_established().await
}

/// The CRD is deleted and applied again: /readyz names the failed watch, and the controller recovers without a restart.
///
/// The CRD is deleted with all plans, and applied again. The watch recovers without a restart, and /readyz reports the
/// state.
async fn recovers_when_the_crd_is_deleted(env: CaseEnv) -> Result<()> {
    let controller = &env.installation.controller;
    let nodes = env.nodes(["a"], 10).await?;
    // Earlier cases have left plans, which may be about to vanish.
    plans(env.client()).delete_collection(&DeleteParams::default(), &ListParams::default()).await?;
    env.installation.testbed.kubectl(&["delete", "crd", CRD]).await?;
    controller.says("/readyz", "not in sync: DrainPlan for ", TIMEOUT).await?;
    apply_crd(&env.installation).await?;
    controller.says("/readyz", "HTTP/1.1 200", TIMEOUT).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// Two plans are stored with `1-31 * SAT` under an earlier CRD. Today's CRD refuses that schedule in a new plan, but these plans get a status
/// that says what to write, and start no node. One of them is corrected and completes. The other one can be changed, except for its
/// windows, and is deleted.
async fn a_stored_schedule_with_two_day_fields_starts_no_node(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let nodes = env.nodes(["a"], 10).await?;
    let watched = env.record_nodes().await?;
    // In cron this window is always open.
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["windows"] = json!([{"schedule": "0 * 1-31 * SAT", "duration": "2h"}]);
    let plans: Api<DrainPlan> = Api::all(env.client());
    let create = async |name: &str, dry_run: bool| {
        let plan =
            DrainPlan::new(name, serde_json::from_value(spec.clone()).map_err(kube::Error::SerdeError)?);
        plans.create(&PostParams { dry_run, ..PostParams::default() }, &plan).await
    };
    env.installation.kill_controller().await?;
    let old = harness::in_repository("e2e/released/4b8324a2/crd.yaml").display().to_string();
    testbed.kubectl(&["replace", "-f", &old]).await?;
    for name in ["corrected", "deleted"] {
        in_effect::acceptance(|| async { Ok(create(name, false).await.map(drop)?) }).await?;
    }
    testbed
        .kubectl(&["replace", "-f", &harness::in_repository("crds/drainplan.yaml").display().to_string()])
        .await?;
    in_effect::refusal("0 * * * SAT#1", || create("new", true)).await?;
    env.installation.controller.start().await?;

    let corrected = PlanRun::watch(env.client(), "corrected").await?;
    let deleted = PlanRun::watch(env.client(), "deleted").await?;
    for plan in [&corrected, &deleted] {
        says(plan, &["for the first Saturday write \"0 * * * SAT#1\""]).await?;
    }
    let (_, shown) = plugin(&env, "status deleted").await?;
    ensure!(shown.contains("SAT#1"), "{shown}");
    let longer = json!({"windows": [{"schedule": "0 * 1-31 * SAT", "duration": "3h"}]});
    in_effect::refusal("0 * * * SAT#1", || deleted.change(longer.clone())).await?;
    deleted.change(json!({"timeouts": {"node": "20m"}})).await?;
    deleted.shows("the new spec", TIMEOUT, |status| status.observed_generation == Some(2)).await?;
    deleted.delete().await?;
    env.ensure_untouched(&watched, &nodes[0])?;

    corrected.change(json!({"windows": [{"schedule": "0 * 1-31 * *", "duration": "2h"}]})).await?;
    corrected.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// The CRD of the last release is applied during a run. The node in progress is finished, and no other one starts. `status`, an Event
/// and the chat name the CRD. With today's CRD the plan goes on. A deadline that no controller has acted on is an error in `status`.
async fn an_outdated_crd_starts_no_node(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let nodes = env.nodes(["a", "b"], 10).await?;
    let [a, b] = &nodes;
    let (mut chat, controller) = Chat::with_controller(&env, &[]).await?;
    let events = Recorder::start(Api::<Event>::all(env.client()), None).await?;
    let watched = env.record_nodes().await?;
    let name = env.plan("plan", maintaining(&nodes, "Reboot", &json!({}))).await?.name;
    env.node_in_maintenance(a).await?;

    let old = harness::in_repository("e2e/released/4b8324a2/crd.yaml").display().to_string();
    testbed.kubectl(&["replace", "-f", &old]).await?;
    let is_published = async {
        let document = ["get", "--raw", "/openapi/v3/apis/drainplan.dev/v1alpha1"];
        while testbed.kubectl(&document).await?.contains("newNodes") {}
        anyhow::Ok(())
    };
    tokio::time::timeout(TIMEOUT, is_published)
        .await
        .context("the server still publishes the new schema")??;
    // A controller reads the published schema when it starts, and then only once a minute.
    controller.kill()?;
    env.installation.end_lease().await?;
    controller.start().await?;
    // A change of the CRD ends each watch.
    let plan = PlanRun::watch(env.client(), &name).await?;
    plan.shows("the stall", TIMEOUT, |status| {
        status.stalled_reason() == Some(StallReason::OutdatedCrd.as_str())
    })
    .await?;
    boot(&env, a).await?;
    env.node_becomes(a, false, &[]).await?;
    let (code, said) = plugin(&env, &format!("status {name}")).await?;
    ensure!(
        code == Some(3) && said.contains(CRD) && said.contains("status.nodes.maintenance.labels"),
        "{code:?}: {said}"
    );
    plan.shows("no ETA", TIMEOUT, |status| status.expected_end.is_none()).await?;
    let has_event = events.until("an Event names the CRD", TIMEOUT, |record| {
        let is_named =
            record.now.values().any(|event| event.note.as_ref().is_some_and(|note| note.contains(CRD)));
        if is_named { Check::Found(()) } else { Check::NotYet(format!("{} events", record.now.len())) }
    });
    has_event.await?;
    let told = chat.has(2).await?;
    ensure!(told.iter().any(|text| text.contains(CRD)), "{told:?}");
    // The node had the pending taint before the stall.
    let is_cordoned = |node: &Node| node.name_any() == *b && cordoned(node);
    ensure!(
        !watched.with(|record| record.events.iter().any(|seen| is_cordoned(&seen.object))),
        "node {b} was cordoned"
    );

    apply_crd(&env.installation).await?;
    env.node_in_maintenance(b).await?;
    controller.kill()?;
    write_status(
        &env,
        &plan.name,
        json!({"op": "replace", "path": "/status/nodes/0/deadline", "value": "2020-01-01T00:00:00Z"}),
    )
    .await?;
    // The Lease is still valid.
    let (code, said) = plugin(&env, &format!("status {name}")).await?;
    ensure!(code == Some(3) && said.contains("the deadline of node"), "{code:?}: {said}");
    env.installation.end_lease().await?;
    controller.start().await?;
    let plan = PlanRun::watch(env.client(), &name).await?;
    boot(&env, b).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// A completed plan is created again as a backup has it: with its annotations, and without its status. It starts nothing until a person
/// runs the command in its status.
async fn a_restored_plan_stays_ended(env: CaseEnv) -> Result<()> {
    env.nodes(["old"], 10).await?;
    let spec = json!({"nodes": {"selector": {"matchLabels": env.namespace.node_labels()}}, "afterDrain": {"then": "KeepCordoned"},
        "pace": {"maxUnhealthyNodes": "100%"}});
    let name = env.plan("plan", spec).await?.name;
    let all: Api<DrainPlan> = Api::all(env.client());
    let recorded = Recorder::start(all.clone(), Some(&format!("metadata.name={name}"))).await?;
    let ended = recorded.until("the plan is annotated", TIMEOUT, |record| {
        match record.now.values().find(|plan| plan.annotations().contains_key(names::ENDED)) {
            Some(plan) => Check::Found(DrainPlan::clone(plan)),
            None => Check::NotYet("it has not ended".to_owned()),
        }
    });
    let DrainPlan { metadata, spec, .. } = ended.await?;
    all.delete(&name, &DeleteParams::default()).await?;

    let nodes = env.nodes(["new"], 10).await?;
    let watched = env.record_nodes().await?;
    let metadata =
        ObjectMeta { name: metadata.name, annotations: metadata.annotations, ..ObjectMeta::default() };
    all.create(&PostParams::default(), &DrainPlan { metadata, spec, status: None }).await?;
    let plan = PlanRun::watch(env.client(), &name).await?;
    plan.shows("the stall", TIMEOUT, |status| {
        status.stalled_reason() == Some(StallReason::Restored.as_str())
    })
    .await?;
    env.ensure_untouched(&watched, &nodes[0])?;
    paste(&env, &plan, "annotate").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// No member of the control plane is a Node, so a plan compares its target with the version of the API server. So does `forecast`.
async fn no_kubelet_gets_ahead_of_the_api_server(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 10).await?;
    let server = env.client().apiserver_version().await?.git_version;
    nodes::tells(env.client(), &nodes[0], json!({"kubeletVersion": server})).await?;
    let watched = env.record_nodes().await?;
    let plan = env
        .plan("plan", maintaining(&nodes, "Upgrade", &json!({"afterDrain": {"kubeletVersion": "1.99.0"}})))
        .await?;
    says(&plan, &[&format!("the API server is {server}")]).await?;
    let (code, said) = plugin(&env, &format!("forecast {}", plan.name)).await?;
    ensure!(code == Some(3) && said.contains(&server), "{code:?}: {said}");
    env.ensure_untouched(&watched, &nodes[0])
}
