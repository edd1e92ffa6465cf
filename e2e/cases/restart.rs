//! Crashes and restarts of the controller.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, PlanPhase};
use harness::{CaseEnv, Check, PlanRun, Template, node_of, uid};
use k8s_openapi::api::coordination::v1::LeaseSpec;
use kube::ResourceExt as _;
use serde_json::json;
use tokio::time::sleep;

use super::case::{Case, alone, shared, slow};
use super::support::{TIMEOUT, over, random_seed};

pub fn cases() -> Vec<Case> {
    vec![
        alone!(continues_after_a_crash),
        alone!(continues_after_many_crashes),
        slow!(continues_after_crashes_at_random_moments),
        alone!(counts_evictions_before_a_shutdown),
        shared!(second_controller_with_same_name_exits),
    ]
}

/// Fails when a deadline or start time of a node ever changed.
fn ensure_times_unchanged(plan: &PlanRun) -> Result<()> {
    let mut clocks: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for status in plan.statuses() {
        for node in status.nodes.iter().filter(|node| node.phase == NodePhase::Draining) {
            let clock = format!("started {:?}, deadline {:?}", node.started_at, node.deadline);
            clocks.entry(node.name.clone()).or_default().insert(clock);
        }
    }
    ensure!(!clocks.is_empty(), "no node was ever Draining");
    for (node, clocks) in &clocks {
        ensure!(clocks.len() == 1, "node {node} had more than one clock: {clocks:#?}");
    }
    let starts: BTreeSet<String> = plan
        .statuses()
        .iter()
        .filter_map(|status| status.started_at.as_ref().map(|at| format!("{at:?}")))
        .collect();
    ensure!(starts.len() == 1, "the plan started more than once: {starts:?}");
    Ok(())
}

/// The controller is killed during a drain. A new one finishes it with the same deadline, and evicts no pod twice.
async fn continues_after_a_crash(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 3).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    // A pod that is still terminating when the new controller starts could be evicted twice.
    let slow = Template::new().sim("ready-after", "1s").sim("terminate", "never").held();
    env.namespace.deployment("web", 3, &slow).await?;
    let pods = env.namespace.releasing(env.namespace.all_ready("web", 3)).await?;
    env.namespace.budget_allows("web", 3, 1).await?;
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    let originals: BTreeSet<String> = pods.iter().map(uid).collect();
    env.namespace
        .pods_until("web", "the first of the three is evicted", |now| {
            let left = now
                .iter()
                .filter(|pod| originals.contains(&uid(*pod)) && pod.metadata.deletion_timestamp.is_none());
            left.count() < 3
        })
        .await?;
    plan.drains(&nodes[0], TIMEOUT).await?;
    env.installation.controller.kill()?;
    let before =
        plan.until("is Draining when the controller is killed", TIMEOUT, |status| match status.phase {
            Some(PlanPhase::Running) => Check::Found(status.clone()),
            phase => Check::Never(format!("it is {phase:?}")),
        });
    let before = before.await?;
    ensure!(before.nodes.iter().any(|node| node.phase == NodePhase::Draining && node.deadline.is_some()));
    ensure!(env.accepted()?.len() < 3, "all evictions were accepted before the controller was killed");
    env.installation.controller.start().await?;

    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    ensure_times_unchanged(&plan)?;
    let accepted = accepted_or_cut_off(&env)?;
    ensure!(accepted == originals, "the server accepted {accepted:?}, and the pods were {originals:?}");
    for node in &nodes {
        env.node_becomes(node, false, &[]).await?;
    }
    Ok(())
}

/// Returns the uids of the pods whose eviction was accepted, or cut off by a kill. The server logs such a request with 504, although
/// it may have deleted the pod.
fn accepted_or_cut_off(env: &CaseEnv) -> Result<BTreeSet<String>> {
    let evictions = env.evictions()?;
    let cut_off = evictions.iter().filter(|eviction| eviction.code == 504);
    let cut_off = cut_off.filter_map(|eviction| eviction.precondition().map(ToOwned::to_owned));
    Ok(env.accepted()?.into_iter().chain(cut_off).collect())
}

/// The controller gets SIGTERM right after an eviction, and starts again: the status counts every evicted pod.
async fn counts_evictions_before_a_shutdown(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 6).await?;
    // The node does not become empty, so no status is urgent.
    env.namespace.deployment("web", 6, &Template::new().sim("terminate", "never")).await?;
    env.namespace.all_ready("web", 6).await?;
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.namespace
        .pods_until("web", "one is evicted", |now| {
            now.iter().any(|pod| pod.metadata.deletion_timestamp.is_some())
        })
        .await?;
    env.installation.controller.terminate()?;
    env.installation.controller.ends(TIMEOUT).await?;
    // Forgets the process that has ended.
    env.installation.controller.kill()?;
    env.installation.controller.start().await?;
    let status = env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    let evicted = status.pod_counts.map_or(0, |counts| counts.evicted);
    ensure!(evicted == 6, "the status counts {evicted} of 6 evictions");
    Ok(())
}

/// The controller is killed at 20 random moments of a drain: same result, same deadlines, no pod evicted twice.
async fn continues_after_many_crashes(env: CaseEnv) -> Result<()> {
    crash_often(env, 1).await
}

/// The case `continues_after_many_crashes` with a new seed in each run; `E2E_SEED` repeats one.
async fn continues_after_crashes_at_random_moments(env: CaseEnv) -> Result<()> {
    crash_often(env, random_seed()?).await
}

/// Kills the controller at moments that are drawn from the seed.
async fn crash_often(env: CaseEnv, seed: u64) -> Result<()> {
    /// A kill may interrupt an eviction after the server has reduced the budget and before it deletes the pod. The
    /// disruption controller then counts the pod as evicted for 2 minutes, and the budget allows nothing else.
    const INTERRUPTED_EVICTION: Duration = Duration::from_mins(2);
    const KILLS: u32 = 20;
    const LONGEST_LIFE: u64 = 1500;
    let again = || format!("E2E_SEED={seed} has the same moments");

    let nodes = env.nodes(["a", "b"], 8).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    // 16 pods of 2 s each take longer than 20 processes of 0.75 s on average.
    env.namespace
        .deployment("web", 16, &Template::new().sim("ready-after", "2s").sim("terminate-after", "1s"))
        .await?;
    let pods = env.namespace.all_ready("web", 16).await?;
    env.namespace.budget_allows("web", 16, 1).await?;
    env.nodes(["spare"], 110).await?;

    // On a slow machine the kills take longer than the drain. This pod keeps the last node in progress.
    let last = pods.iter().find(|pod| node_of(pod) == nodes[1]).context("no pod on the last node")?;
    env.namespace.sim(&last.name_any(), "terminate", Some("never")).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    let mut random = seed;
    for kill in 1..=KILLS {
        random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        sleep(Duration::from_millis((random >> 33) % LONGEST_LIFE)).await;
        env.installation.kill_controller().await?;
        let ended = plan.statuses().last().is_some_and(|status| status.finished_at.is_some());
        ensure!(!ended, "the plan had ended before the {kill}th of {KILLS} kills; {}", again());
        env.installation.controller.spawn()?;
    }
    env.installation.controller.ready().await?;

    env.namespace
        .releasing(plan.ends(PlanPhase::Completed, INTERRUPTED_EVICTION + TIMEOUT))
        .await
        .with_context(again)?;
    ensure_times_unchanged(&plan).with_context(again)?;
    let originals: BTreeSet<String> = pods.iter().map(uid).collect();
    let accepted = accepted_or_cut_off(&env).with_context(again)?;
    ensure!(
        accepted == originals,
        "the server accepted {accepted:?}, and the pods were {originals:?}; {}",
        again()
    );
    for node in &nodes {
        env.node_becomes(node, false, &[]).await.with_context(again)?;
    }
    Ok(())
}

/// A second controller has the same name as the leader: it exits with an error that says what to do.
///
/// Of two processes with the same name only one may be the leader. The second one reports the problem.
async fn second_controller_with_same_name_exits(env: CaseEnv) -> Result<()> {
    let first = &env.installation.controller;
    first.says("/metrics", "\ndrainplan_leader 1\n", TIMEOUT).await?;
    let before = env.installation.lease().await?;
    let second = first.another()?;
    second.spawn()?;
    let ended = second.ends(TIMEOUT).await?;
    ensure!(ended.code() == Some(1), "the second ended with {ended}");
    let log = second.log_tail(1);
    for part in ["another process uses the identity e2e", "give each replica its own --identity"] {
        ensure!(log.contains(part), "\"{part}\" is missing at the end of its log: {log}");
    }
    let after = env.installation.lease().await?;
    let who = |lease: &LeaseSpec| (lease.holder_identity.clone(), lease.lease_transitions);
    ensure!(who(&before) == who(&after), "the lease was {:?} and is {:?}", who(&before), who(&after));
    ensure!(after.renew_time > before.renew_time, "the first has not renewed its lease meanwhile");
    let metrics = first.get("/metrics").await?;
    ensure!(metrics.contains("\ndrainplan_leader 1\n"), "the first is no longer the leader: {metrics}");
    Ok(())
}
