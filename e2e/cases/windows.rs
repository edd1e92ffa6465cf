//! Exclusions, with the real clock.

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, PlanPhase, condition};
use harness::{CaseEnv, Check, Request, Template, describe_status, uid};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::case::{Case, shared};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![shared!(exclusion_uncordons_a_node)]
}

/// Returns the spec of a plan over these nodes with more fields.
fn timed(nodes: &[String], timeout: &str, more: Value) -> Value {
    let mut spec = over(nodes, timeout, "Uncordon");
    if let (Some(spec), Value::Object(more)) = (spec.as_object_mut(), more) {
        spec.extend(more);
    }
    spec
}

/// Creates a service of four pods on one node that leave one at a time, and room elsewhere. Their replacements are held.
async fn four_slow_ones(env: &CaseEnv) -> Result<[String; 1]> {
    let nodes = env.nodes(["a"], 4).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", 4, &Template::new().sim("ready-after", "1s").held()).await?;
    env.namespace.releasing(env.namespace.all_ready("web", 4)).await?;
    env.namespace.budget_allows("web", 4, 1).await?;
    env.nodes(["spare"], 110).await?;
    Ok(nodes)
}

/// Returns the time in so many seconds, without fractions, as schedules and exclusions need it.
pub fn from_now(seconds: i64) -> Timestamp {
    let now = Timestamp::now().as_second();
    Timestamp::from_second(now.saturating_add(seconds)).unwrap_or(Timestamp::MAX)
}

/// Waits until the plan waits for this opening.
async fn waits_for(plan: &harness::PlanRun, opens: Timestamp) -> Result<DrainPlanStatus> {
    plan.until("waits for its window", TIMEOUT, |status| {
        let next = status.next_window.as_ref().map(|time| time.0);
        if status.phase == Some(PlanPhase::Scheduled) && next == Some(opens) {
            Check::Found(status.clone())
        } else {
            Check::NotYet(describe_status(status))
        }
    })
    .await
}

fn condition_of(status: &DrainPlanStatus, type_: &str) -> (String, String, String) {
    let found = status.conditions.iter().find(|condition| condition.type_ == type_);
    found.map_or_else(Default::default, |it| (it.status.clone(), it.reason.clone(), it.message.clone()))
}

/// An exclusion starts during a drain: the node is uncordoned, no pod is evicted, and the status says when the plan continues, which it
/// does.
async fn exclusion_uncordons_a_node(env: CaseEnv) -> Result<()> {
    let nodes = four_slow_ones(&env).await?;
    let pods: Vec<String> = env.namespace.all_ready("web", 4).await?.iter().map(uid).collect();
    let plan = env.plan("plan", timed(&nodes, "15m", json!({}))).await?;
    plan.shows_waiting("its first pod evicted", TIMEOUT, |node, _| node.pods_evicted > 0).await?;
    // If the exclusion had existed from the start, the node's timeout would not have fitted before it.
    let (start, end) = (from_now(2), from_now(3600));
    plan.change(timed(&nodes, "15m", json!({"exclusions": [{"start": start, "end": end}]}))).await?;

    let status = waits_for(&plan, end).await?;
    let ready = condition_of(&status, condition::READY);
    ensure!((ready.0.as_str(), ready.1.as_str()) == ("False", "AwaitingWindow"), "Ready is {ready:?}");
    let open = condition_of(&status, condition::WINDOW_OPEN);
    ensure!(open.0 == "False" && open.2.contains(&end.to_string()), "WindowOpen is {open:?}");
    env.node_becomes(&nodes[0], false, &[]).await?;
    // The budget allows an eviction again, but the controller sends none.
    env.namespace.releasing(env.namespace.budget_allows("web", 4, 1)).await?;

    let end = from_now(3);
    plan.change(json!({"exclusions": [{"start": start, "end": end}]})).await?;
    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    env.node_becomes(&nodes[0], false, &[]).await?;
    let evictions = env.evictions()?;
    let refused = |eviction: &&Request| eviction.code != 201;
    ensure!(evictions.iter().find(refused).is_none(), "some were refused: {evictions:#?}");
    let excluded = |at: Timestamp| start <= at && at < end;
    let meanwhile: Vec<String> =
        evictions.iter().filter(|eviction| excluded(eviction.received)).map(Request::line).collect();
    ensure!(meanwhile.is_empty(), "evicted between {start} and {end}: {meanwhile:#?}");
    let (before, after): (Vec<&Request>, Vec<&Request>) =
        evictions.iter().partition(|eviction| eviction.received < start);
    ensure!(
        !before.is_empty() && !after.is_empty(),
        "{} were evicted before the exclusion, {} after",
        before.len(),
        after.len()
    );
    let accepted = env.accepted()?;
    ensure!(pods.iter().all(|pod| accepted.contains(pod)), "of {pods:?} the server evicted {accepted:?}");
    Ok(())
}
