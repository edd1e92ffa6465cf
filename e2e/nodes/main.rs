//! Cases on real nodes: the shipped image, chart and reboot component on real kubelets. `README.md` says how to run them.
//!
//! Each case gets a cluster of its own. Nothing outside of its namespaces can reach that cluster, so this program starts itself
//! again inside them.

#![allow(clippy::indexing_slicing, reason = "a test fails when something is missing")]

mod cluster;
mod failures;
mod forecasts;
mod installation;
mod isolation;
mod jobs;
mod pods;
mod reboots;
mod requests;
mod standing;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use futures::future::LocalBoxFuture;
use libtest_mimic::{Arguments, Trial};

use cluster::Cluster;

/// Clusters that run at the same time, unless --test-threads says otherwise. Each needs 1.5 GB of memory.
const CLUSTERS: usize = 3;
/// The first argument of this program inside the namespaces. The name of a case follows.
const INSIDE: &str = "--inside";

type Case = (&'static str, fn(&Cluster) -> LocalBoxFuture<'_, Result<()>>);

macro_rules! cases {
    ($($module:ident::$case:ident),* $(,)?) => {
        &[$((stringify!($case), |cluster| Box::pin($module::$case(cluster)))),*]
    };
}

/// All cases, the longest first.
const CASES: &[Case] = cases![
    reboots::a_slow_daemon_set_never_misses_two_pods,
    jobs::a_failed_job_stops_the_plan_and_a_good_one_upgrades_kubelets,
    reboots::replaces_kured,
    forecasts::forecasts_after_restarts_of_kubelets,
    installation::installs_drains_upgrades_and_removes,
    failures::survives_a_power_cut_of_the_leader,
    reboots::a_broken_reboot_component_says_so,
    requests::surge_and_drain_lose_no_request,
    standing::a_condition_reboots_one_node_but_not_all,
    jobs::a_job_updates_each_node_and_reboots_if_needed,
    jobs::an_upgrade_restarts_the_runtime_under_its_job,
    reboots::the_sample_reboots_each_node_once,
    reboots::a_crashing_daemon_set_stops_the_plan_at_one_node,
    pods::drains_nine_kinds_of_pods,
    pods::names_a_replacement_that_cannot_mount,
    failures::works_with_ipv6_first,
    isolation::the_cluster_reaches_nothing_outside,
];

fn main() -> Result<ExitCode> {
    if let [_, inside, name] = &std::env::args().collect::<Vec<_>>()[..]
        && inside == INSIDE
    {
        return run_inside(name).map(|()| ExitCode::SUCCESS);
    }
    let mut arguments = Arguments::from_args();
    arguments.test_threads.get_or_insert(CLUSTERS);
    let trial = |(name, _): &Case| {
        let name = *name;
        Trial::test(name, move || on_new_cluster(name).map_err(|error| format!("{error:#}").into()))
    };
    Ok(libtest_mimic::run(&arguments, CASES.iter().map(trial).collect()).exit_code())
}

/// Returns the directory with the packages and the logs.
fn directory() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("nodes")
}

/// Runs a case on a new cluster, and prints what it has measured.
fn on_new_cluster(name: &str) -> Result<()> {
    let (began, before) = (Instant::now(), isolation::machine());
    let logs = directory().join("logs").join(name);
    if logs.exists() {
        std::fs::remove_dir_all(&logs)?;
    }
    let mut testbed = Command::new(harness::in_repository("e2e/nodes/testbed"));
    testbed.args(["run", "--logs"]).arg(&logs).arg(std::env::current_exe()?).args([INSIDE, name]);
    let output = testbed.stdin(Stdio::null()).output().context("cannot run e2e/nodes/testbed")?;
    let complaint = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{}\nthe logs are in {}", complaint.trim(), logs.display());
    let after = isolation::machine();
    ensure!(before == after, "the machine has changed from {before:#?} to {after:#?}");
    print!("{name} took {} s\n{}", began.elapsed().as_secs(), String::from_utf8_lossy(&output.stdout));
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn run_inside(name: &str) -> Result<()> {
    let (_, case) = CASES.iter().find(|(known, _)| *known == name).context("no such case")?;
    let cluster = Cluster::connect(directory().join("packages")).await?;
    let result = case(&cluster).await;
    if result.is_err() {
        cluster.save_state().await;
    }
    result
}
