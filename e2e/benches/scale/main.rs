//! Measures the controller on large clusters: with a real etcd, API server and disruption controller, and 30 pods of about
//! 8 kB for each node. This program does the work of the kubelets and of the ReplicaSet controller.
//!
//! `--controller FILE [--churn MINUTES] [--pods PODS] [--only standing,others,drains] [NODES…]`

mod churn;
mod kubelets;
mod others;
mod probe;
mod process;
mod requests;
mod size;
mod standing;
mod times;
mod watch;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::large::{load, objects};
use harness::{Installation, PlanRun, Testbed, unless_interrupted};
use http::Request;
use http_body_util::BodyExt as _;
use jiff::Timestamp;
use kube::Client;
use kube::client::Body;
use kubelets::Startup;
use load::Etcd;
use objects::{REPLICAS, node_name};
use process::Usage;
use serde_json::json;
use size::Size;
use times::{MAX_START, UPDATING};

const SIZES: [usize; 3] = [500, 1_500, 5_000];
/// The pods of a node by default, and the most that a kubelet runs.
const PODS_PER_NODE: usize = 30;
const MAX_PODS_PER_NODE: usize = 110;
/// How many nodes are drained at once.
const DRAINED: usize = 20;
/// The drains, by the pool of their nodes. With real pods, the API server is not always busy. The second drain shows what it
/// can do.
const DRAINS: [(&str, Startup); 2] = [
    ("slow-starts", Startup { seconds: (5, 25), at_once: DRAINED * MAX_PODS_PER_NODE }),
    ("instant-starts", Startup { seconds: (0, 0), at_once: 16 }),
];
const MAX_DRAIN: Duration = Duration::from_mins(10);

fn main() -> ExitCode {
    let measured = tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .build()
        .map_err(anyhow::Error::from)
        .and_then(|runtime| runtime.block_on(unless_interrupted(run())));
    match measured {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::FAILURE
        }
    }
}

async fn run() -> Result<()> {
    harness::enter_repository()?;
    let (mut controller, mut minutes, mut pods, mut sizes) = (PathBuf::new(), 0, None, Vec::new());
    let mut only = Vec::new();
    let mut words = std::env::args().skip(1);
    while let Some(word) = words.next() {
        match word.as_str() {
            "--controller" => controller = words.next().context("--controller wants a file")?.into(),
            "--churn" => minutes = words.next().context("--churn wants minutes")?.parse()?,
            "--pods" => {
                let number = words.next().and_then(|pods| pods.parse().ok());
                pods = Some(number.context("--pods wants a number")?);
            }
            "--only" => {
                only = words.next().unwrap_or_default().split(',').map(str::to_owned).collect();
                let is_known = |part: &String| matches!(part.as_str(), "standing" | "others" | "drains");
                ensure!(only.iter().all(is_known), "--only wants standing, others or drains, with commas");
            }
            // `cargo bench` adds this argument.
            "--bench" => {}
            nodes => sizes.push(nodes.parse().with_context(|| format!("{nodes} is no number of nodes"))?),
        }
    }
    ensure!(controller.is_file(), "--controller names no program: {}", controller.display());
    if sizes.is_empty() {
        sizes = SIZES.to_vec();
    }
    let sizes = sizes.iter().map(|&nodes| Size { nodes, pods: pods.unwrap_or(nodes * PODS_PER_NODE) });
    for Size { nodes, pods } in sizes.clone() {
        ensure!(nodes > 2 * DRAINS.len() * DRAINED, "{nodes} nodes are too few");
        let most = nodes * MAX_PODS_PER_NODE;
        ensure!(
            (nodes..=most).contains(&pods) && pods.is_multiple_of(REPLICAS),
            "{pods} pods do not fit {nodes} nodes: choose a multiple of {REPLICAS} from {nodes} to {most}"
        );
    }
    for size in sizes {
        let measured = measure(size, minutes, &only, &controller).await;
        measured.with_context(|| format!("with {} nodes", size.nodes))?;
    }
    Ok(())
}

async fn measure(size: Size, churn_minutes: usize, only: &[String], program: &Path) -> Result<()> {
    let Size { nodes, pods } = size;
    let parts = [
        "--no-scheduler",
        "--no-kwok",
        "--arg",
        "kube-controller-manager:controllers=disruption,serviceaccount",
    ];
    let testbed = Testbed::up_with(&format!("scale-{}", std::process::id()), &parts).await?;
    let installation = Installation::on(testbed, program.to_owned()).await?;
    // It starts again when all objects are there, as in a cluster that is in use.
    installation.kill_controller().await?;
    // The requests of this client are not in the audit log.
    let client = installation.testbed.simulator_client().await?;
    let filling = Instant::now();
    // All pods of some services are on these nodes, so the budgets matter.
    let drained: Vec<String> =
        (0..DRAINS.len() * DRAINED).map(|number| objects::node_of(number, nodes)).collect();
    let mut others: Vec<String> = (0..nodes).map(node_name).collect();
    others.retain(|node| !drained.contains(node));
    let etcd = Etcd::of(installation.testbed.dir())?;
    for (nodes, (pool, _)) in drained.chunks(DRAINED).zip(DRAINS) {
        etcd.nodes(nodes, pool).await?;
    }
    etcd.nodes(&others, "others").await?;
    etcd.pods(nodes, pods, |pod| kubelets::prepare(pod, &drained)).await?;
    println!("{nodes} nodes, {pods} pods (created in {:.0} s)", filling.elapsed().as_secs_f64());
    // The API server has to take in all these objects first.
    list_pods(&client).await?;
    println!("  the API server lists all pods in {:.1} s", list_pods(&client).await?.as_secs_f64());

    let starting = Instant::now();
    installation.controller.spawn()?;
    let is_ready = |answer: &str| answer.starts_with("HTTP/1.1 200");
    installation.controller.answers("/readyz", "200", MAX_START, is_ready).await?;
    println!("  ready after {:.1} s", starting.elapsed().as_secs_f64());

    let process = installation.controller.process()?;
    // It checks all budgets once after its start.
    process::until_idle(process).await?;
    for part in only {
        match part.as_str() {
            "standing" => standing::measure(&installation, &client, size).await?,
            "others" => others::measure(&installation, &client, size).await?,
            _ => drains(&installation, &client, &others).await?,
        }
    }
    if !only.is_empty() {
        return Ok(());
    }
    let server =
        std::fs::read_to_string(installation.testbed.dir().join("pids/kube-apiserver.pid"))?.parse()?;
    let (before, server_before) = (Usage::of(process)?, Usage::of(server)?);
    churn::update(&client, size, UPDATING).await?;
    let (after, server_after) = (Usage::of(process)?, Usage::of(server)?);
    println!(
        "  {:.1} % of a core with {} updates of pods a second and no plan; {:.0} MB of memory, at most {:.0} MB",
        after.percent_of_core(&before, UPDATING),
        churn::UPDATES_PER_SECOND,
        after.megabytes,
        after.peak
    );
    let server_cpu = server_after.percent_of_core(&server_before, UPDATING);
    println!("    the API server needs {server_cpu:.0} % of a core and {:.0} MB", server_after.megabytes);
    churn::replace_and_update(&client, size, &others, churn_minutes, process).await?;
    wait_for_window(&installation, &client, size).await?;
    standing::measure(&installation, &client, size).await?;
    others::measure(&installation, &client, size).await?;
    drains(&installation, &client, &others).await?;
    println!("  {:.0} MB of memory after the drains", Usage::of(process)?.megabytes);

    let (took, peak) =
        process::run(&program.with_file_name("kubectl-drainplan"), installation.testbed.kubeconfig()).await?;
    println!("  budgets -A: {:.1} s, at most {peak:.0} MB", took.as_secs_f64());
    Ok(())
}

/// Updates pods while a plan waits for its window. Prints what that costs.
async fn wait_for_window(installation: &Installation, client: &Client, size: Size) -> Result<()> {
    let spec = json!({
        "nodes": {"names": [node_name(0)]},
        "windows": [times::closed_window()?],
        "afterDrain": {"then": "Uncordon"},
    });
    let plan = PlanRun::create(installation.client(), "later", spec).await?;
    let process = installation.controller.process()?;
    process::until_idle(process).await?;
    let before = Usage::of(process)?;
    churn::update(client, size, UPDATING).await?;
    let percent = Usage::of(process)?.percent_of_core(&before, UPDATING);
    let phase = plan.statuses().pop().and_then(|status| status.phase);
    ensure!(phase == Some(PlanPhase::Scheduled), "the plan does not wait for its window: {phase:?}");
    println!("  {percent:.1} % of a core with these updates while a plan waits for its window");
    plan.delete().await?;
    plan.gone(MAX_START).await
}

/// Drains one pool after the other, beside the probe.
async fn drains(installation: &Installation, client: &Client, others: &[String]) -> Result<()> {
    probe::start(installation.testbed.kubeconfig().to_owned());
    for (pool, startup) in DRAINS {
        drain(installation, client, others, pool, startup).await?;
    }
    Ok(())
}

/// Drains the nodes of a pool at once. Prints how that went.
async fn drain(
    installation: &Installation,
    client: &Client,
    others: &[String],
    pool: &str,
    startup: Startup,
) -> Result<()> {
    let (since, before) = (Timestamp::now(), requests::decisions(&installation.controller).await?);
    let spec = json!({
        "nodes": {"selector": {"matchLabels": {"pool": pool}}},
        "pace": {"maxConcurrentNodes": DRAINED, "awaitReplacements": false},
        "pods": {"emptyDir": "Evict"},
        "afterDrain": {"waitFor": "Nothing", "then": "KeepCordoned"},
    });
    let plan = PlanRun::create(installation.client(), pool, spec).await?;
    tokio::select! {
        ended = plan.ends(PlanPhase::Completed, MAX_DRAIN) => drop(ended?),
        ended = kubelets::run(client.clone(), others.to_vec(), startup) => ended?,
    }
    let (took, (shortest, longest)) = (Timestamp::now().duration_since(since), startup.seconds);
    println!(
        "  {DRAINED} nodes drained at once, new pods Ready after {shortest} to {longest} s: {:.1} s",
        took.as_secs_f64()
    );
    let after = requests::decisions(&installation.controller).await?;
    println!("    a decision takes {}", requests::describe(&before, &after));
    println!("    {}", requests::evictions(&installation.audit(), since)?);
    Ok(())
}

/// Lists all pods. Returns how long the API server needs for that.
async fn list_pods(client: &Client) -> Result<Duration> {
    let started = Instant::now();
    let mut list = client.send(Request::get("/api/v1/pods").body(Body::empty())?).await?.into_body();
    while let Some(part) = list.frame().await {
        part?;
    }
    Ok(started.elapsed())
}
