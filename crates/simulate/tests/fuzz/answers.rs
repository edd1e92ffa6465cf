//! Asks each preview about the tenants of a random cluster, and then drains that cluster. No answer may differ from what has happened.
//!
//! The judge knows only pods: a tenant has blocked the run if one of its first pods is still there at the end.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::explain::{Clock, Explainer};
use drainplan_explain::memory::Memory;
use drainplan_model::api::{DrainPlan, Outlook, condition};
use drainplan_model::cluster::{Cluster, Pod, Text};
use drainplan_planner::other_drains::nodes_held_by;
use drainplan_planner::planner::{Announcement, Helper, MoveStep, Settings, Subject, preview_moves};
use drainplan_simulate::simulate::{
    BudgetSetup, NodeSetup, OwnerKind, ScenarioStep, Timing, TraceEvent, WorkloadSetup, World,
};
use serde_json::json;

use super::chance::Chance;
use super::run::{START, later};
use super::scenario::plan;

const OLD: [&str; 2] = ["old-0", "old-1"];
/// The simulated namespace without the label that allows deletions.
const UNLABELLED: &str = "back";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Healthy,
    Shut,
    TwoBudgets,
    ShutWithoutSurge,
    ShutStatefulSet,
    /// Its PDB can spare one pod, and two can only run on one node.
    Tied,
    EmptyDir,
    /// Its PDB allows no eviction, and no node would take a replacement.
    ShutWithoutRoom,
}

const KINDS: [Kind; 8] = [
    Kind::Healthy,
    Kind::Shut,
    Kind::TwoBudgets,
    Kind::ShutWithoutSurge,
    Kind::ShutStatefulSet,
    Kind::Tied,
    Kind::EmptyDir,
    Kind::ShutWithoutRoom,
];

struct Tenant {
    kind: Kind,
    setup: WorkloadSetup,
}

/// What has happened to a tenant, or what an Event has told it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fate {
    Blocks,
    Restarted,
    Moved,
    Evicted,
}

/// Runs so many clusters from a seed on. Returns the figures, or the first wrong answer.
pub fn run(first: u64, clusters: u64) -> Result<String, String> {
    let mut fates = Vec::new();
    for seed in first..first + clusters {
        let again = |why| format!("FAILED {why}\nagain: make simulate NAME=answers CLUSTERS=1 SEED={seed}");
        let (found, advised) = play(seed, &BTreeSet::new()).map_err(again)?;
        fates.extend(found);
        if !advised.is_empty() {
            play(seed, &advised).map_err(again)?;
        }
    }
    let counts = [Fate::Blocks, Fate::Restarted, Fate::Moved, Fate::Evicted]
        .map(|fate| (fate, fates.iter().filter(|it| **it == fate).count()));
    let figures = format!("{clusters} clusters from seed {first} on: each answer was right about {counts:?}");
    let has_all = clusters < 10 || counts.iter().all(|(_, count)| *count > 0);
    if has_all { Ok(figures) } else { Err(figures + ", so too little was tested") }
}

/// The `corrected` tenants have followed the advice for their PDB. Returns the fates, and the tenants that get that advice.
fn play(seed: u64, corrected: &BTreeSet<String>) -> Result<(Vec<Fate>, BTreeSet<String>), String> {
    let chance = &mut Chance::new(seed);
    let (mut world, tenants) = draw(chance, seed);
    for tenant in tenants.iter().filter(|tenant| corrected.contains(&tenant.setup.key())) {
        let budget = BudgetSetup::max_unavailable(&tenant.setup.namespace, &tenant.setup.name, 1);
        world.apply(ScenarioStep::PutBudget(budget));
    }
    let (moves, restarts) = (chance.percent(60), chance.percent(60));
    let opens = later(START, Duration::from_hours(1));
    let mut spec = json!({"nodes": {"names": OLD}, "afterDrain": {"then": "Uncordon"}, "maxFailedNodes": 2, "timeouts": {"node": "8m"},
        "pods": {"whenBlocked": "EvictOthers", "surge": moves.then_some("WhenBlocked"),
            "rules": Vec::from_iter(restarts.then(|| json!({"allow": ["Restart"]})))},
        "windows": [{"schedule": opens.strftime("%M %H * * *").to_string(), "duration": "4h"}]});
    world.add_process();
    world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &spec))));
    spec["windows"] = json!([]);
    spec["preflightOnly"] = json!(true);
    world.apply(ScenarioStep::CreatePlan(Box::new(plan("preflight", &spec))));
    world.run(later(world.now(), Duration::from_mins(2)));

    let stored = |name| Arc::clone(world.store().plan(name).expect("a plan"));
    let (before, waiting, preflight) = (world.store().cluster().clone(), stored("p"), stored("preflight"));
    let (memory, clock, settings) = (Memory::default(), Clock::new(world.now()), Settings::default());
    let explainer = Explainer::new(&before, &memory, &clock, &settings.thresholds);
    let fates = drain(&mut world, &before, &tenants)?;

    let mut advised = BTreeSet::new();
    for (tenant, fate) in tenants.iter().zip(&fates) {
        let wrong = |answer: &str| {
            format!(
                "{answer} is wrong about {} ({:?}), which {fate:?}\n{spec}",
                tenant.setup.key(),
                tenant.kind
            )
        };
        let note = announced(&waiting, &explainer, tenant).ok_or_else(|| wrong("the missing Event"))?;
        if read(&note) != *fate {
            return Err(wrong(&format!("the Event “{note}”")));
        }
        let blocks = *fate == Fate::Blocks;
        let answers = answers(&waiting, &explainer, tenant, (moves, restarts));
        if let Some((answer, _)) = answers.iter().find(|(_, says_blocked)| *says_blocked != blocks) {
            return Err(format!("{}\n{:#?}", wrong(answer), waiting.status.as_ref().map(|it| &it.warnings)));
        }
        if blocks && corrected.contains(&tenant.setup.key()) {
            return Err(wrong("the remedy"));
        }
        advised.extend((blocks && note.contains("maxUnavailable: 1")).then(|| tenant.setup.key()));
    }
    for plan in [waiting, preflight] {
        let passed = plan.status.as_ref().and_then(|status| status.condition(condition::PREFLIGHT_PASSED));
        if passed.is_some_and(|it| it.status == "False") != fates.contains(&Fate::Blocks) {
            return Err(format!(
                "plan {:?} has {passed:?}, and the run {fates:?}\n{spec}",
                plan.metadata.name
            ));
        }
    }
    Ok((fates, advised))
}

fn pods_of<'c>(cluster: &'c Cluster, tenant: &'c Tenant) -> impl Iterator<Item = &'c Arc<Pod>> {
    let pods = cluster.pods_in(&tenant.setup.namespace);
    pods.filter(|pod| pod.labels.get("app").is_some_and(|app| **app == *tenant.setup.name))
}

/// Runs the plan to its end, and returns the fate of each tenant.
fn drain(world: &mut World, before: &Cluster, tenants: &[Tenant]) -> Result<Vec<Fate>, String> {
    let (mut moved, mut restarted) = (BTreeSet::<Text>::new(), BTreeSet::<Text>::new());
    let until = later(START, Duration::from_hours(3));
    while !world.store().plan("p").is_some_and(|plan| plan.has_ended()) {
        if !world.step(until) {
            return Err("the plan does not end".to_owned());
        }
        for fact in world.take_trace() {
            match fact {
                TraceEvent::PodPatched { patch, .. } if matches!(patch.step, MoveStep::HandOver { .. }) => {
                    moved.insert(patch.uid);
                }
                TraceEvent::Deleted { pod, .. } => drop(restarted.insert(pod.uid.clone())),
                _ => {}
            }
        }
    }
    let left: BTreeSet<Text> = world.store().pods().map(|pod| pod.uid.clone()).collect();
    let fate = |tenant| {
        let ways = [(Fate::Blocks, &left), (Fate::Restarted, &restarted), (Fate::Moved, &moved)];
        let mut ways =
            ways.into_iter().filter(|(_, uids)| pods_of(before, tenant).any(|pod| uids.contains(&pod.uid)));
        ways.next().map_or(Fate::Evicted, |(fate, _)| fate)
    };
    Ok(tenants.iter().map(fate).collect())
}

/// Returns the note of the Event that names a tenant, or else of the one for its whole namespace.
fn announced(plan: &Arc<DrainPlan>, explainer: &Explainer<'_>, tenant: &Tenant) -> Option<String> {
    let (cluster, now) = (explainer.cluster(), explainer.now());
    let mut announcement = Announcement::of(plan, cluster, now)?;
    announcement.check_next(OLD.len(), cluster, &Memory::default(), &Settings::default(), now);
    let mut events = announcement.into_events();
    events.retain(|event| matches!(&event.subject, Subject::Workload { namespace, .. } if *namespace == tenant.setup.namespace));
    let with =
        |part: &str| events.iter().find(|event| event.note.contains(part)).map(|event| event.note.clone());
    let kind = if tenant.setup.kind == OwnerKind::Deployment { "Deployment" } else { "StatefulSet" };
    let own =
        [format!(". {kind} {} blocks", tenant.setup.name), format!("pods of {kind} {}", tenant.setup.name)];
    own.iter().find_map(|part| with(part)).or_else(|| with("pods of this namespace"))
}

fn read(note: &str) -> Fate {
    let phrases = [
        ("blocks the run", Fate::Blocks),
        ("The run restarts", Fate::Restarted),
        ("The run moves", Fate::Moved),
    ];
    phrases.into_iter().find(|(phrase, _)| note.contains(phrase)).map_or(Fate::Evicted, |(_, fate)| fate)
}

/// Returns for each answer whose subject the tenant is, whether it calls the tenant blocked.
fn answers(
    plan: &DrainPlan,
    explainer: &Explainer<'_>,
    tenant: &Tenant,
    (moves, restarts): (bool, bool),
) -> Vec<(&'static str, bool)> {
    let (cluster, policy) = (explainer.cluster(), plan.spec.pod_policy());
    let cause = tenant.setup.key();
    let mut causes = plan.status.iter().flat_map(|status| &status.would_block);
    let mut waits = pods_of(cluster, tenant).filter_map(|pod| explainer.judge_with_node(pod, &policy).wait);
    let mut answers = vec![
        ("status.wouldBlock", causes.any(|it| it.contains(&cause))),
        ("explain", waits.any(|wait| wait.outlook == Outlook::NeverClears)),
    ];
    // With these settings the pod waits for its replacement, and `explain` judges only the present wait.
    if tenant.kind == Kind::ShutWithoutRoom && (moves || restarts) {
        answers.retain(|(answer, _)| *answer != "explain");
    }
    // The other answers are only about PDBs.
    if tenant.kind == Kind::EmptyDir {
        return answers;
    }
    let budgets = || pods_of(cluster, tenant).flat_map(|pod| cluster.budgets_of(pod));
    if moves {
        let helper = Helper { restarts, ..Helper::default() };
        let workloads =
            preview_moves(explainer, &helper, OLD.iter().filter_map(|name| Some(&**cluster.node(name)?)));
        let is_blocked = workloads.iter().any(|it| *it.name == *tenant.setup.name && it.obstacle.is_some());
        answers.push(("unblock --dry-run", is_blocked));
    } else if !restarts {
        answers.push((
            "the metric",
            budgets().any(|budget| !nodes_held_by(cluster, explainer, budget).is_empty()),
        ));
        let mut findings = budgets().flat_map(|budget| explainer.problems(budget));
        // `doctor` judges the configuration of a PDB, and not where its pods run.
        answers.extend(
            (tenant.kind != Kind::Tied).then(|| ("doctor", findings.any(|it| it.finding.blocks_drains()))),
        );
    }
    answers
}

fn draw(chance: &mut Chance, seed: u64) -> (World, Vec<Tenant>) {
    let mut world = World::new(START, Timing::default(), Settings::default(), seed);
    for name in OLD {
        world.add_node(&NodeSetup::new(name, "old", 32));
    }
    world.add_node(&NodeSetup::new("new", "new", 64));
    let tenants: Vec<Tenant> = (0..chance.number(2, 5)).map(|number| tenant(chance, number)).collect();
    for Tenant { kind, setup } in &tenants {
        let is_shut = matches!(
            kind,
            Kind::Shut | Kind::ShutWithoutSurge | Kind::ShutStatefulSet | Kind::ShutWithoutRoom
        );
        let budget = BudgetSetup::max_unavailable(&setup.namespace, &setup.name, i32::from(!is_shut));
        world.add_budget(&budget);
        if *kind == Kind::TwoBudgets {
            world.add_budget(&BudgetSetup { name: format!("{}-too", setup.name), ..budget });
        }
        world.add_workload(setup.clone());
    }
    world.run(later(START, Duration::from_mins(15)));
    (world, tenants)
}

fn tenant(chance: &mut Chance, number: u64) -> Tenant {
    let kind = *chance.pick(&KINDS).expect("a kind");
    let namespace = if chance.percent(25) { UNLABELLED } else { "shop" };
    let mut setup = WorkloadSetup::deployment(namespace, &format!("app{number}"), chance.int(1, 3));
    setup.placed = (0..setup.replicas).filter_map(|_| Some((*chance.pick(&OLD)?).to_owned())).collect();
    setup.template.node_selector = Some(("pool".to_owned(), "new".to_owned()));
    match kind {
        Kind::Healthy | Kind::Shut | Kind::TwoBudgets => {}
        Kind::ShutWithoutSurge => setup.max_surge = 0,
        Kind::ShutStatefulSet => setup.kind = OwnerKind::StatefulSet { parallel: chance.percent(50) },
        Kind::EmptyDir => setup.template.empty_dir = true,
        Kind::ShutWithoutRoom => {
            (setup.replicas, setup.placed) = (1, vec![OLD[1].to_owned()]);
            setup.template.node_selector = Some(("pool".to_owned(), "none".to_owned()));
        }
        Kind::Tied => {
            setup.kind = OwnerKind::StatefulSet { parallel: true };
            (setup.replicas, setup.placed) = (2, vec![OLD[1].to_owned(); 2]);
            (setup.template.tied, setup.template.node_selector) = (true, None);
        }
    }
    Tenant { kind, setup }
}
