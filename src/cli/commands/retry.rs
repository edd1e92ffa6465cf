//! `kubectl drainplan retry`: a new plan for the nodes that have failed. The spec of an ended plan cannot change.

use std::collections::BTreeSet;

use anyhow::{Context as _, bail, ensure};
use drainplan_model::api::names::{IF_REQUIRED, LEFT_CORDONED, MAINTENANCE, REPLACEMENT_REQUIRED};
use drainplan_model::api::{
    DrainPlan, DrainPlanSpec, DrainPlanStatus, NeedState, NodePhase, PlanPhase, StopEnd, StoppingNode,
    WaitFor, shell_word,
};
use drainplan_planner::planner::Calendar;
use drainplan_planner::planner::NodeRecord;
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Node;
use kube::Api;
use kube::api::{ListParams, ObjectMeta, PartialObjectMeta};
use serde_json::{Value, json};

use crate::cli::args::Global;
use crate::cli::args::drain::DryRun;
use crate::cli::args::plan_flags::{Retry, at_any_time, fit_rule_for_jobs, one_run};
use crate::cli::read::live::Live;
use crate::cli::read::plans::{self, excluded_until};
use crate::cli::steps::change_plan;
use crate::cli::steps::new_plan;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome, confirm, say, warn};
use crate::controller::transport::connection::url_path::segment;

pub async fn run(global: &Global, arguments: &Retry) -> anyhow::Result<Outcome> {
    let name = &arguments.plan;
    let flags = global.connection.cluster_flags();
    let live = Live::connect(global).await?;
    say(global.output, &live.context_line());
    let (plan, mut spec) = plans::get_as_written(&live, name).await?;
    let Some(status) =
        plan.status.as_ref().filter(|status| status.run_has_ended() || !status.stopped_by.is_empty())
    else {
        bail!("plan {name} has not ended; `kubectl drainplan status {name}{flags}` says what it waits for")
    };
    let stops = if plan.spec.repeats() { status.stopped_by.as_slice() } else { &[] };
    ensure!(
        stops.is_empty() || stops.iter().any(|node| node.end() != Some(StopEnd::Acceptance)),
        "plan {name} is stalled, and no retry can change that, because its failed node was rolled back or deleted. Remove or correct the update on \
         the other nodes, then run: kubectl drainplan resume {name} --accept{flags}"
    );
    let ended = status.ended_run().map(|run| run.phase).or(status.phase);
    let (failed, unstarted) = nodes(&live, &plan, status).await?;
    if let Some(node) = status.stopped_by.iter().find(|node| failed.is_empty() && node.plan != *name) {
        bail!(held_by_other_plan(&live, name, node, &flags).await?);
    }
    ensure!(
        ended != Some(PlanPhase::Completed) || !failed.is_empty(),
        "{} has completed, so there is nothing to retry",
        if plan.spec.repeats() { format!("the last run of plan {name}") } else { format!("plan {name}") }
    );
    let names = choose(arguments, status, (failed, unstarted), !stops.is_empty())?;

    json_patch::merge(&mut spec, &one_run());
    json_patch::merge(&mut spec, &json!({"nodes": null}));
    if arguments.now {
        if !may_pass_exclusion(global, &plan, arguments)? {
            return Ok(Outcome::success("Nothing was changed.\n".to_owned()));
        }
        json_patch::merge(&mut spec, &at_any_time());
    }
    // Karpenter replaces only nodes that still have their drift.
    let when = plan.spec.method().follows_drift.then_some(&plan.spec.nodes.when);
    let nodes = json!({"names": names, "whenCordoned": plan.spec.nodes.when_cordoned, "when": when});
    json_patch::merge(&mut spec, &json!({"nodes": nodes}));
    arguments.set.iter().try_for_each(|field| field.apply(&mut spec))?;
    fit_rule_for_jobs(&plan.spec, &mut spec)?;
    let names: Vec<String> = spec
        .pointer("/nodes/names")
        .and_then(|names| serde_json::from_value(names.clone()).ok())
        .unwrap_or_default();
    let run = if plan.spec.repeats() { status.run } else { None };
    let mut new_name = arguments.name.clone().unwrap_or_else(|| next_name(name, run));
    while let Some(earlier) = Api::<DrainPlan>::all(live.once()).get_opt(segment(&new_name)?).await? {
        if !earlier.has_ended()
            && arguments.now
            && earlier.spec.nodes.names.iter().any(|node| names.contains(node))
        {
            return start_now(global, &live, &new_name, arguments).await;
        }
        let has_failed =
            earlier.status.as_ref().is_some_and(|status| status.phase == Some(PlanPhase::Failed));
        if arguments.name.is_some() || !earlier.has_ended() {
            break;
        }
        ensure!(
            has_failed || !stops.is_empty(),
            "plan {new_name} has retried these nodes and has completed, so there is nothing to retry"
        );
        new_name = next_name(&new_name, None);
    }
    ensure!(
        !(starts_at_once(&spec) && are_all_down(&live, &plan, &names).await),
        "a retry of {} would fail at once, because no reboot or upgrade begins on a node that is not Ready. Repair the machine or \
         delete its Node, and then run: kubectl drainplan status {name}{flags}",
        count(&names)
    );
    let mut new = new_plan::manifest(&new_name, &spec)?;
    if plan.reboots_if_required() {
        json_patch::merge(&mut new, &json!({"metadata": {"annotations": {IF_REQUIRED: "true"}}}));
    }
    announce(global, &plan, &names);
    if !starts_at_once(&spec) && arguments.name.is_none() {
        say(
            global.output,
            &format!(
                "Work that is left waits for a window. To start it now: kubectl drainplan retry {name} --now{flags}\n"
            ),
        );
    }
    let exists =
        format!("choose another --name, or see what it does: kubectl drainplan status {new_name}{flags}");
    if !stops.is_empty() {
        say(
            global.output,
            &format!("Afterwards, see how plan {name} goes on: kubectl drainplan status {name}{flags}\n"),
        );
    }
    new_plan::send(global, Some(&live), (&new, arguments.dry_run), &exists).await
}

/// Returns the nodes to retry, and warns of those that the run has not started.
fn choose(
    arguments: &Retry,
    status: &DrainPlanStatus,
    (failed, unstarted): (Vec<String>, Vec<String>),
    is_stalled: bool,
) -> anyhow::Result<Vec<String>> {
    let name = &arguments.plan;
    let hint = format!("plan {name} did not start {}; --unstarted takes those too", count(&unstarted));
    let mut names = if arguments.unstarted { [failed, unstarted.clone()].concat() } else { failed };
    names.sort_by_cached_key(|name| was_unanswered(status, name));
    ensure!(!names.is_empty() || unstarted.is_empty(), "no node has failed, but {hint}");
    ensure!(
        !names.is_empty(),
        "plan {name} has no failed node that still exists and needs it, so there is nothing to retry"
    );
    if is_stalled && arguments.unstarted && !unstarted.is_empty() {
        warn(&format!(
            "--unstarted also gives the update to {}, although a node has failed with it",
            count(&unstarted)
        ));
    } else if !is_stalled && !arguments.unstarted && !unstarted.is_empty() {
        warn(&hint);
    }
    Ok(names)
}

/// Whether a window of this spec is open. The API server judges a spec that cannot be read.
fn starts_at_once(spec: &Value) -> bool {
    let spec = serde_json::from_value::<DrainPlanSpec>(spec.clone()).ok();
    let calendar = spec.and_then(|spec| Calendar::of(&spec).ok());
    calendar.is_some_and(|calendar| calendar.around(Timestamp::now()).0.is_some())
}

/// Whether a plan needs Ready nodes, and none of these is. If they cannot be read, the new plan finds that out.
async fn are_all_down(live: &Live, plan: &DrainPlan, names: &[String]) -> bool {
    if !matches!(plan.spec.wait_for(), WaitFor::Reboot | WaitFor::Upgrade) {
        return false;
    }
    let Ok(cluster) = live.read_nodes().await else { return false };
    names.iter().all(|name| cluster.node(name).is_some_and(|node| !node.is_ready()))
}

/// Says that the node which stalls a plan has failed in another one, and what to run instead.
async fn held_by_other_plan(
    live: &Live,
    name: &str,
    node: &StoppingNode,
    flags: &str,
) -> anyhow::Result<String> {
    let exists = Api::<DrainPlan>::all(live.once()).get_metadata_opt(segment(&node.plan)?).await?.is_some();
    let other = shell_word(node.plan.trim_start_matches('-'));
    let step = if exists {
        format!("Run: kubectl drainplan retry {other}{flags}")
    } else {
        format!(
            "That plan is deleted, so repair the node, and then run: kubectl drainplan resume {name} --accept{flags}"
        )
    };
    Ok(format!("plan {name} is stalled by node {}, which has failed in plan {other}. {step}", node.name))
}

/// Says what the new plan does. Only some plans can find that a node needs no more work.
fn announce(global: &Global, plan: &DrainPlan, names: &[String]) {
    say(global.output, &format!("retrying {}\n", count(names)));
    let may_need_nothing = plan.spec.target_version().is_some() || plan.reboots_if_required();
    if plan.spec.has_maintenance() && plan.spec.method().evicts && !may_need_nothing {
        say(global.output, "The plan drains each of these nodes, and requests its maintenance again.\n");
    }
}

/// Names an exclusion that is in force, and asks.
fn may_pass_exclusion(global: &Global, plan: &DrainPlan, arguments: &Retry) -> anyhow::Result<bool> {
    let wording = Layout::new(global).wording();
    let Some(end) = excluded_until(&plan.spec, wording.now) else { return Ok(true) };
    warn(&format!("plan {} is in an exclusion until {}", arguments.plan, wording.time(end)));
    Ok(arguments.yes || arguments.dry_run != DryRun::None || confirm("Retry during this exclusion?")?)
}

/// Removes the calendar of a retry that has not ended.
async fn start_now(global: &Global, live: &Live, name: &str, arguments: &Retry) -> anyhow::Result<Outcome> {
    let flags = global.connection.cluster_flags();
    let (_, mut spec) = plans::get_as_written(live, name).await?;
    json_patch::merge(&mut spec, &at_any_time());
    let mut changed = spec.clone();
    arguments.set.iter().try_for_each(|field| field.apply(&mut changed))?;
    ensure!(
        changed == spec,
        "plan {name} retries these nodes with other settings. Remove --set, or run: kubectl delete drainplan {name}{flags}"
    );
    if arguments.dry_run == DryRun::None {
        change_plan::merge(live, name, &json!({"spec": at_any_time()})).await?;
    }
    Outcome::of(global.output, &new_plan::manifest(name, &spec)?, Exit::Success, || match arguments.dry_run {
        DryRun::None => format!(
            "plan {name} waits for no window\nTo follow it: kubectl drainplan status {name} --watch{flags}\n"
        ),
        DryRun::Client | DryRun::Server => format!("plan {name} waits for no window (dry run)\n"),
    })
}

/// Counts and names nodes: `5 nodes (a, b, c, …)`.
fn count(names: &[String]) -> String {
    let first: Vec<&str> =
        names.iter().map(String::as_str).take(3).chain((names.len() > 3).then_some("…")).collect();
    format!("{} {} ({})", names.len(), if names.len() == 1 { "node" } else { "nodes" }, first.join(", "))
}

/// Returns the nodes that have failed, and those that were never started. Deleted nodes are left out, and so are those whose drift has
/// ended, because a plan for them would wait for the next one.
async fn nodes(
    live: &Live,
    plan: &DrainPlan,
    status: &DrainPlanStatus,
) -> anyhow::Result<(Vec<String>, Vec<String>)> {
    let all = Api::<Node>::all(live.reader())
        .list_metadata(&ListParams::default())
        .await
        .context("cannot list the nodes")?
        .items;
    let needs_work = |node: &&PartialObjectMeta<Node>| {
        !plan.spec.method().follows_drift
            || kube::ResourceExt::labels(*node).contains_key(REPLACEMENT_REQUIRED)
    };
    let existing: BTreeSet<String> = all.iter().filter(needs_work).map(kube::ResourceExt::name_any).collect();
    // A plan takes no node that has joined since its start.
    let older: Vec<_> =
        all.iter().filter(|node| node.metadata.creation_timestamp <= status.started_at).collect();
    let selected = new_plan::selected(plan, &older)?;
    let listed =
        status.nodes.iter().filter(|node| node.phase == NodePhase::Failed).map(|node| node.name.clone());
    let mut failed: Vec<String> = listed.chain(status.more_failed.iter().map(ToString::to_string)).collect();
    // A node can fail after its run has ended. Of many such nodes only the first ones are cordoned.
    let is_stopped =
        !status.stopped_by.is_empty() || all.iter().any(|node| has_failed_for(&node.metadata, plan));
    let holds_plan =
        |node: &ObjectMeta| has_failed_for(node, plan) || (is_stopped && is_worse_after(node, plan));
    for node in all.iter().filter(|node| holds_plan(&node.metadata)) {
        let name = kube::ResourceExt::name_any(node);
        if !failed.contains(&name) {
            failed.push(name);
        }
    }
    failed.retain(|name| existing.contains(name));
    failed.sort_by_cached_key(|name| selected.iter().position(|other| other == name));
    let has_ended = |name: &String| {
        [&status.more_done, &status.more_failed, &status.more_skipped]
            .into_iter()
            .any(|names| names.has(name))
            || status.nodes.iter().any(|node| node.name == *name && node.phase.has_ended())
    };
    let has_pending = status.node_counts.as_ref().is_some_and(|counts| counts.pending > 0);
    let is_due = |name: &str| {
        status
            .needs
            .as_ref()
            .is_none_or(|needs| needs.node(name).is_some_and(|need| need.state == NeedState::Due))
    };
    let unstarted = selected
        .into_iter()
        .filter(|name| has_pending && existing.contains(name) && !has_ended(name) && is_due(name));
    // The new plan names its nodes, so it would take a cordoned one that this plan leaves alone.
    let skipped = if plan.spec.skips_cordoned() { cordoned(live).await? } else { BTreeSet::new() };
    let unstarted = unstarted.filter(|name| !failed.contains(name) && !skipped.contains(name)).collect();
    Ok((failed, unstarted))
}

async fn cordoned(live: &Live) -> anyhow::Result<BTreeSet<String>> {
    let only_cordoned = ListParams::default().fields("spec.unschedulable=true");
    let nodes = Api::<Node>::all(live.reader()).list_metadata(&only_cordoned).await;
    Ok(nodes.context("cannot list the nodes")?.iter().map(kube::ResourceExt::name_any).collect())
}

/// Whether an operator has not reacted on a node. Such nodes go last, because they would hold the others again.
fn was_unanswered(status: &DrainPlanStatus, name: &str) -> bool {
    status.nodes.iter().any(|node| node.name == name && node.times_unanswered > 0)
}

/// Whether a node was left cordoned for a failure of this plan, or this plan has retried that failure in vain.
fn has_failed_for(node: &ObjectMeta, plan: &DrainPlan) -> bool {
    let Some(first) = node.annotations.as_ref().and_then(|all| all.get(LEFT_CORDONED)) else { return false };
    Some(first) == plan.metadata.name.as_ref() || record_of(node, plan).is_some()
}

/// Whether a node is in service, and counts as unhealthy after its maintenance by this plan.
fn is_worse_after(node: &ObjectMeta, plan: &DrainPlan) -> bool {
    record_of(node, plan).is_some_and(|record| record.unhealthy_since().is_some())
}

/// Returns the record of a node, if this plan has maintained it last.
fn record_of(node: &ObjectMeta, plan: &DrainPlan) -> Option<NodeRecord> {
    let record = NodeRecord::parse(node.annotations.as_ref()?.get(MAINTENANCE)?).ok()?;
    (Some(&record.plan) == plan.metadata.name.as_ref()).then_some(record)
}

/// Returns the name of the new plan. The same command gives the same name, so two retries never run at once.
fn next_name(name: &str, run: Option<i32>) -> String {
    let earlier = name.rsplit_once("-retry").and_then(|(first, number)| match number {
        "" => Some((first, 1)),
        _ => Some((first, number.strip_prefix('-')?.parse::<u16>().ok()?)),
    });
    let (first, end) = match (run, earlier) {
        (Some(run), _) => (name, format!("-run-{run}-retry")),
        (None, Some((first, number))) => (first, format!("-retry-{}", u32::from(number) + 1)),
        (None, None) => (name, "-retry".to_owned()),
    };
    let first: String = first.chars().take(253 - end.len()).collect();
    format!("{}{end}", first.trim_end_matches(['-', '.']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_count_the_retries() {
        let names =
            [("k", None), ("k-retry", None), ("k-retry-9", None), ("k-retrying", None), ("k", Some(3))];
        let expected = ["k-retry", "k-retry-2", "k-retry-10", "k-retrying-retry", "k-run-3-retry"];
        assert_eq!(names.map(|(name, run)| next_name(name, run)), expected);
        assert!(drainplan_model::api::syntax::is_subdomain(&next_name(&"a.".repeat(127)[..253], None)));
    }
}
