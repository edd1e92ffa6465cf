//! Reboots a small fleet on a real control plane: by a plan, and by as many loops of `kubectl drain`, reboot and `kubectl uncordon`.
//!
//! A minute of the simulated fleets is a second here. A reboot is a pause and a new boot ID.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail};
use drainplan_model::api::{PlanPhase, names};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use harness::{Check, Installation, PlanRun, Recorder, Template, TestNamespace, is_ready, nodes, uid};
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::{Api, ResourceExt as _};
use serde_json::{Map, json};

use super::fleet::{Fleet, REBOOT, SHAPES, STOP, Shape, USED_PERCENT};

const SHAPE: Shape = Shape { name: "real", nodes: 18, stateful_sets: 3, ..SHAPES[0] };
const AT_ONCE: usize = 4;
const SEED: u64 = 1;
/// The goal for the time of the plan ÷ that of the loops.
const GOAL: f64 = 0.8;
/// How long a pod of a StatefulSet takes to stop. If its name is back before the disruption controller has seen it end, its budget
/// counts it as evicted for two minutes.
const STATEFUL_STOP: &str = "2s";
/// On a busy machine that happens anyway. A run is discarded when a budget has counted a pod as evicted for so many seconds.
const STALE_SECONDS: i64 = 30;
const ATTEMPTS: usize = 4;
const NAMESPACE: &str = "fleet";
const TIMEOUT: Duration = Duration::from_mins(15);

#[derive(Clone, Copy, Debug)]
enum Way {
    Loops,
    Plan,
}

struct Measured {
    seconds: f64,
    evictions_a_pod: f64,
    /// The sum of the seconds from the scheduler's refusal of a pod until it had a node.
    without_node: f64,
}

/// Prints the table. Returns whether the goal holds.
pub async fn compare(controller: &Path) -> Result<bool> {
    let fleet = Fleet::draw(&SHAPE, SEED);
    println!(
        "\n{} nodes, {AT_ONCE} at once; {} pods of {} services\n",
        fleet.nodes,
        fleet.pods(),
        fleet.services.len()
    );
    println!("| rebooted by | wall time | × the loops | evictions a pod | seconds of pods without a node |");
    println!("| --- | --- | --- | --- | --- |");
    let loops = measure(&fleet, controller, Way::Loops).await?;
    let print = |name: &str, Measured { seconds, evictions_a_pod, without_node }: &Measured| {
        let ratio = seconds / loops.seconds;
        println!("| {name} | {seconds:.1} s | {ratio:.2} | {evictions_a_pod:.2} | {without_node:.0} |");
        ratio
    };
    print("loops of `kubectl drain`", &loops);
    let holds = print("a plan, `Fastest`", &measure(&fleet, controller, Way::Plan).await?) <= GOAL;
    println!("\n{}", if holds { "The goal holds." } else { "MISSED" });
    Ok(holds)
}

/// Returns the time that stands for so many seconds.
fn scaled(seconds: u32) -> Duration {
    Duration::from_secs(seconds.into()) / 60
}

/// Returns the first run that is not discarded.
async fn measure(fleet: &Fleet, controller: &Path, way: Way) -> Result<Measured> {
    for _ in 0..ATTEMPTS {
        if let Some(measured) = once(fleet, controller, way).await? {
            return Ok(measured);
        }
    }
    bail!("the disruption controller fell behind in {ATTEMPTS} runs: measure on an idle machine")
}

/// Reboots the fleet on a new control plane. Returns `None` if the run is discarded.
async fn once(fleet: &Fleet, controller: &Path, way: Way) -> Result<Option<Measured>> {
    let name = format!("fleet-{}", std::process::id());
    let installation = Installation::create(&name, false, controller.to_owned()).await?;
    let pods = load(&installation, fleet).await?;
    let budgets = Recorder::start(Api::namespaced(installation.client(), NAMESPACE), None).await?;
    let began = Instant::now();
    let work = async {
        match way {
            Way::Plan => by_plan(&installation).await,
            Way::Loops => by_loops(&installation, fleet).await,
        }
    };
    let mut without_node = Duration::ZERO;
    tokio::select! {
        done = work => done?,
        counted = count_without_node(&pods, &mut without_node) => counted?,
        pod = stale_eviction(&budgets) => {
            eprintln!("A run ({way:?}) is discarded: {pod} has been in disruptedPods for {STALE_SECONDS} s.");
            return Ok(None);
        }
    }
    let seconds = began.elapsed().as_secs_f64();
    let evictions = installation.audit().evictions(NAMESPACE)?;
    let accepted = u32::try_from(evictions.iter().filter(|eviction| eviction.code == 201).count())?;
    let evictions_a_pod = f64::from(accepted) / f64::from(fleet.pods());
    Ok(Some(Measured { seconds, evictions_a_pod, without_node: without_node.as_secs_f64() }))
}

/// Waits until a budget counts a pod as evicted for too long, and returns the pod's name.
async fn stale_eviction(budgets: &Recorder<PodDisruptionBudget>) -> String {
    let mut ticks = tokio::time::interval(Duration::from_secs(1));
    loop {
        ticks.tick().await;
        let limit = jiff::Timestamp::now().as_second() - STALE_SECONDS;
        let stale = budgets.with(|record| {
            let statuses = record.now.values().filter_map(|budget| budget.status.as_ref());
            let mut evicted = statuses.flat_map(|status| status.disrupted_pods.iter().flatten());
            evicted.find(|(_, at)| at.0.as_second() < limit).map(|(pod, _)| pod.clone())
        });
        if let Some(pod) = stale {
            return pod;
        }
    }
}

/// Creates the fleet, and returns when its budgets allow evictions. The room of a node is a number of pods.
async fn load(installation: &Installation, fleet: &Fleet) -> Result<Recorder<Pod>> {
    let client = installation.client();
    let room = (fleet.pods() * 100).div_ceil(USED_PERCENT * fleet.nodes);
    nodes::create(
        client.clone(),
        &fleet.node_names(),
        &Map::from_iter([("pool".into(), json!("fleet"))]),
        room,
    )
    .await?;
    for node in fleet.node_names() {
        nodes::tells(client.clone(), &node, json!({"bootID": "first"})).await?;
    }
    let namespace = TestNamespace::create(client, NAMESPACE, Map::new()).await?;
    let millis = |seconds| format!("{}ms", scaled(seconds).as_millis());
    for service in &fleet.services {
        let pods = Template::new()
            .sim("ready-after", &millis(service.startup))
            .sim("terminate-after", &millis(STOP));
        if service.is_stateful {
            namespace
                .stateful_set(
                    &service.name,
                    service.replicas,
                    &pods.apart().sim("terminate-after", STATEFUL_STOP),
                )
                .await?;
        } else {
            namespace.deployment(&service.name, service.replicas, &pods).await?;
        }
        namespace
            .budget(&service.name, &[&service.name], json!({"maxUnavailable": service.max_unavailable()}))
            .await?;
    }
    for service in &fleet.services {
        namespace
            .budget_allows(&service.name, service.replicas.try_into()?, service.spare().try_into()?)
            .await?;
    }
    let (pods, all) = (Recorder::start(namespace.pods(), None).await?, usize::try_from(fleet.pods())?);
    pods.until("all pods are Ready", TIMEOUT, |record| {
        match record.now.values().filter(|pod| is_ready(pod)).count() {
            ready if ready == all => Check::Found(()),
            ready => Check::NotYet(format!("{ready} of {all}")),
        }
    })
    .await?;
    Ok(pods)
}

async fn reboot(installation: &Installation, node: &str) -> Result<()> {
    tokio::time::sleep(scaled(REBOOT)).await;
    nodes::tells(installation.client(), node, json!({"bootID": "second"})).await
}

async fn by_loops(installation: &Installation, fleet: &Fleet) -> Result<()> {
    let testbed = &installation.testbed;
    let nodes = stream::iter(fleet.node_names()).map(Ok);
    nodes
        .try_for_each_concurrent(AT_ONCE, |node| async move {
            testbed.kubectl(&["drain", &node]).await?;
            reboot(installation, &node).await?;
            testbed.kubectl(&["uncordon", &node]).await.map(drop)
        })
        .await
}

/// Runs a plan, and reboots each node that it hands over.
async fn by_plan(installation: &Installation) -> Result<()> {
    let nodes = Recorder::start(Api::<Node>::all(installation.client()), None).await?;
    let handed_over = stream::try_unfold(BTreeSet::new(), |mut seen: BTreeSet<String>| async {
        let next = nodes.until("a node is handed over", TIMEOUT, |record| {
            let is_new =
                |node: &Node| node.labels().contains_key(names::STATE) && !seen.contains(&node.name_any());
            let found = record.now.values().find(|node| is_new(node));
            found.map_or_else(|| Check::NotYet("none".to_owned()), |node| Check::Found(node.name_any()))
        });
        let next = next.await?;
        seen.insert(next.clone());
        anyhow::Ok(Some((next, seen)))
    });
    let reboots =
        handed_over.try_for_each_concurrent(None, |node| async move { reboot(installation, &node).await });
    let spec = json!({"nodes": {"selector": {"matchLabels": {"pool": "fleet"}}}, "afterDrain": {"waitFor": "Reboot"},
        "pace": {"maxConcurrentNodes": AT_ONCE, "order": "Fastest", "canary": {"nodes": 0}}});
    let plan = PlanRun::create(installation.client(), "reboot", spec).await?;
    tokio::select! {
        ended = plan.ends(PlanPhase::Completed, TIMEOUT) => ended.map(drop),
        rebooted = reboots => rebooted,
    }
}

/// Adds up the times in which the scheduler finds no node for a pod, until it is dropped.
async fn count_without_node(pods: &Recorder<Pod>, sum: &mut Duration) -> Result<()> {
    let is_refused = |pod: &Pod| {
        let mut conditions = pod.status.iter().flat_map(|status| status.conditions.iter().flatten());
        conditions.any(|condition| condition.type_ == "PodScheduled" && condition.status == "False")
    };
    let (mut changes, mut read) = (pods.changes(), pods.with(|record| record.events.len()));
    let mut since: BTreeMap<String, Instant> = BTreeMap::new();
    loop {
        changes.changed().await.context("the watch of pods has ended")?;
        pods.with(|record| {
            for seen in record.events.iter().skip(read) {
                if is_refused(&seen.object) && !seen.deleted {
                    since.entry(uid(&*seen.object)).or_insert_with(Instant::now);
                } else if let Some(since) = since.remove(&uid(&*seen.object)) {
                    *sum += since.elapsed();
                }
            }
            read = record.events.len();
        });
    }
}
