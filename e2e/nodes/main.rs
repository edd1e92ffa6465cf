//! Cases on real nodes: the shipped image, chart and reboot component on real kubelets. `README.md` says how to run them.
//!
//! Each case gets a cluster of its own. Nothing outside of its namespaces can reach that cluster, so this program starts itself
//! again inside them.

#![allow(clippy::indexing_slicing, reason = "a test fails when something is missing")]

mod chart;
mod cluster;
mod databases;
mod failures;
mod forecasts;
mod installation;
mod isolation;
mod jobs;
mod kubeadm;
#[path = "../machine/cases.rs"]
mod machine;
mod pods;
mod reboots;
mod requests;
mod restarts;
mod standing;
mod volumes;
mod waits;
mod watch;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use cluster::Cluster;
use databases::{bench, race};
use futures::future::LocalBoxFuture;
use kubeadm::{controllers, members, routine, small};
use libtest_mimic::{Arguments, Conclusion, Trial};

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

/// The cases of `make test-nodes`, the longest first.
const CASES: &[Case] = cases![
    reboots::a_slow_daemon_set_never_misses_two_pods,
    watch::a_node_that_registers_without_its_label_holds_the_others,
    watch::a_late_failure_stops_the_reboots_until_a_retry,
    watch::a_store_on_the_second_node_stops_nothing,
    jobs::a_failed_job_stops_the_plan_and_a_good_one_upgrades_kubelets,
    chart::the_plan_follows_its_values_with_helm_3,
    chart::the_plan_follows_its_values_with_helm_4,
    watch::work_that_never_begins_leaves_no_cordon,
    waits::a_refused_replacement_keeps_the_last_pod,
    waits::a_running_job_ends_before_its_node_is_drained,
    reboots::replaces_kured,
    reboots::the_command_reboots_nodes_now,
    forecasts::forecasts_after_restarts_of_kubelets,
    installation::installs_drains_upgrades_and_removes,
    failures::survives_a_power_cut_of_the_leader,
    reboots::a_broken_reboot_component_says_so,
    reboots::the_component_checks_its_machine_and_waits_for_locks,
    requests::surge_and_drain_lose_no_request,
    standing::a_condition_reboots_one_node_but_not_all,
    jobs::a_job_updates_each_node_and_reboots_if_needed,
    jobs::an_upgrade_restarts_the_runtime_under_its_job,
    reboots::the_sample_reboots_each_node_once,
    reboots::a_crashing_daemon_set_stops_the_plan_at_one_node,
    pods::drains_nine_kinds_of_pods,
    pods::names_a_replacement_that_cannot_mount,
    reboots::the_agent_reads_nothing_of_other_pods,
    failures::works_with_ipv6_first,
    isolation::the_cluster_reaches_nothing_outside,
];

/// The cases of `make test-nodes NAME=--quick`: the install, one reboot, and one bad update.
const QUICK: &[Case] = cases![
    reboots::replaces_kured,
    installation::installs_drains_upgrades_and_removes,
    reboots::a_crashing_daemon_set_stops_the_plan_at_one_node,
];

/// The cases of `make test-nodes NAME=--slow`. They wait for the real minutes of a recovery.
const SLOW: &[Case] = cases![watch::a_stuck_rollout_reaches_one_more_node_and_its_stop_ends_by_itself];

/// The cases of `make test-databases`, the longest first.
const WITH_DATABASES: &[Case] = cases![
    databases::three_weekly_runs_on_attachable_volumes,
    databases::three_weekly_runs_on_local_volumes,
    databases::drains_a_primary_beside_its_replica,
    databases::names_a_single_instance_in_advance,
];

/// The two sides of `make bench NAME=database`.
const BENCHMARK: &[Case] = cases![bench::reboots_by_plan, bench::reboots_by_kubectl];

/// The three sides of `make bench NAME=restarts`, the longest first.
const UPGRADES: &[Case] =
    cases![restarts::upgrade_by_deletions, restarts::upgrade_by_restarts, restarts::upgrade_beside_unblock];

/// The two sides of `make bench NAME=kured`.
const RACE: &[Case] = cases![race::with_drainplan, race::with_kured];

/// The cases of `make test-machine`, in their order. The last one removes the reboot component from the guest.
const ON_MACHINE: &[Case] = cases![
    machine::weekly_reboots_evict_and_reboot,
    machine::waits_for_apt_and_for_an_inhibitor,
    machine::without_privileges_waits_for_apt_too,
    machine::an_uncordon_prevents_the_reboot,
    machine::the_sample_reboots_once_with_a_graceful_shutdown,
    machine::the_update_job_succeeds_and_reboots,
];

/// The cases of `make test-kubeadm` that share a cluster, in their order. The first ones need members that are not watched after a reboot.
const ON_KUBEADM: &[Case] = cases![
    controllers::a_wrong_clock_fails_no_node_and_starts_none,
    controllers::the_controller_leaves_an_api_server_without_etcd,
    members::etcd_is_dead_on_a_ready_node,
    members::a_member_dies_while_a_reboot_waits_for_a_lock,
    members::a_member_hangs_right_after_its_return,
    routine::weekly_reboots_of_all_nodes,
    routine::an_upgrade_stops_at_its_first_member_and_then_completes,
];

/// The cases of `make test-kubeadm` with a single control-plane node. The index of a case is the number of its workers.
const SMALL: &[Case] = cases![
    small::small_cluster_of_one_node,
    small::small_cluster_with_one_worker,
    small::small_cluster_with_two_agents,
];

fn main() -> Result<ExitCode> {
    harness::enter_repository()?;
    if let [_, inside, name] = &std::env::args().collect::<Vec<_>>()[..]
        && inside == INSIDE
    {
        return run_inside(name).map(|()| ExitCode::SUCCESS);
    }
    // The flag of a suite takes the place of the program's name.
    let after_flag = || Arguments::from_iter(std::env::args().skip(1));
    match std::env::args().nth(1).as_deref() {
        Some("--machine") => {
            run_on_machine(&std::env::args().nth(2).unwrap_or_default()).map(|()| ExitCode::SUCCESS)
        }
        Some("--kubeadm") => {
            run_on_kubeadm(&std::env::args().nth(2).unwrap_or_default()).map(|()| ExitCode::SUCCESS)
        }
        Some("--all-kubeadm") => run_all_kubeadm(&std::env::args().nth(2).unwrap_or_default()),
        Some("--quick") => Ok(run_all(QUICK, after_flag()).exit_code()),
        Some("--slow") => Ok(run_all(SLOW, after_flag()).exit_code()),
        Some("--databases") => Ok(run_all(WITH_DATABASES, after_flag()).exit_code()),
        Some("--bench-kured") => Ok(run_all(RACE, after_flag()).exit_code()),
        Some("--bench-restarts") => {
            run_all(UPGRADES, after_flag()).exit_if_failed();
            restarts::compare(&directory().join("logs")).map(|()| ExitCode::SUCCESS)
        }
        Some("--bench-database") => {
            run_all(BENCHMARK, after_flag()).exit_if_failed();
            bench::compare(&directory().join("logs")).map(|()| ExitCode::SUCCESS)
        }
        _ => Ok(run_all(CASES, Arguments::from_args()).exit_code()),
    }
}

/// Runs the cases that the arguments select, each on a new cluster.
fn run_all(cases: &[Case], mut arguments: Arguments) -> Conclusion {
    arguments.test_threads.get_or_insert(CLUSTERS);
    let trial = |(name, _): &Case| {
        let name = *name;
        Trial::test(name, move || on_new_cluster(name).map_err(|error| format!("{error:#}").into()))
    };
    libtest_mimic::run(&arguments, cases.iter().map(trial).collect())
}

/// Runs the cases of `make test-kubeadm` with a word in their name, on one cluster at a time.
fn run_all_kubeadm(word: &str) -> Result<ExitCode> {
    let selects = |cases: &[Case]| cases.iter().any(|(name, _)| name.contains(word));
    ensure!(selects(SMALL) || selects(ON_KUBEADM), "no case has {word} in its name");
    let arguments =
        Arguments { filter: Some(word.to_owned()), test_threads: Some(1), ..Arguments::default() };
    let small = run_all(SMALL, arguments);
    if selects(ON_KUBEADM) {
        harness::build_programs()?;
        let mut testbed = Command::new(harness::in_repository("e2e/nodes/testbed"));
        testbed.env("KUBEADM", "1").env_remove("WORKERS");
        testbed.args(["run", "--logs"]).arg(directory().join("logs/kubeadm"));
        let status = testbed.arg(std::env::current_exe()?).args(["--kubeadm", word]).status()?;
        ensure!(status.success(), "a case on the shared cluster has failed");
    }
    Ok(small.exit_code())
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
    if let Some(workers) = SMALL.iter().position(|(small, _)| *small == name) {
        testbed.env("KUBEADM", "1").env("WORKERS", workers.to_string());
    }
    let output = testbed.stdin(Stdio::null()).output().context("cannot run e2e/nodes/testbed")?;
    let complaint = String::from_utf8_lossy(&output.stderr);
    let printed = String::from_utf8_lossy(&output.stdout);
    ensure!(output.status.success(), "{printed}{}\nthe logs are in {}", complaint.trim(), logs.display());
    let after = isolation::machine();
    ensure!(before == after, "the machine has changed from {before:#?} to {after:#?}");
    print!("{name} took {} s\n{printed}", began.elapsed().as_secs());
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn run_inside(name: &str) -> Result<()> {
    let mut cases = [CASES, SLOW, WITH_DATABASES, BENCHMARK, UPGRADES, RACE, SMALL].into_iter().flatten();
    let (_, case) = cases.find(|(known, _)| *known == name).context("no such case")?;
    let cluster = Cluster::connect(directory().join("packages")).await?;
    let result = case(&cluster).await;
    if result.is_err() {
        cluster.save_state().await;
    }
    result
}

/// Runs the cases with a word in their name, under `e2e/machine/testbed run`. They share the guest, so the first failure ends them.
#[tokio::main(flavor = "current_thread")]
async fn run_on_machine(word: &str) -> Result<()> {
    ensure!(std::env::var_os("TESTBED_HAS_GUEST").is_some(), "there is no guest: run make test-machine");
    let cases: Vec<&Case> = ON_MACHINE.iter().filter(|(name, _)| name.contains(word)).collect();
    ensure!(!cases.is_empty(), "no case has {word} in its name");
    let cluster = Cluster::connect(directory().join("packages")).await?;
    let mut controller = machine::set_up(&cluster).await?;
    for (name, case) in cases {
        let began = Instant::now();
        case(&cluster).await.context(*name)?;
        println!("{name} has passed in {} s", began.elapsed().as_secs());
    }
    Ok(controller.kill()?)
}

/// Runs the cases with a word in their name, under `KUBEADM=1 e2e/nodes/testbed run`. The first failure ends them.
#[tokio::main(flavor = "current_thread")]
async fn run_on_kubeadm(word: &str) -> Result<()> {
    ensure!(Path::new(cluster::STATE).join("n4").exists(), "there is no such cluster: run make test-kubeadm");
    let cases: Vec<&Case> = ON_KUBEADM.iter().filter(|(name, _)| name.contains(word)).collect();
    ensure!(!cases.is_empty(), "no case has {word} in its name");
    let cluster = Cluster::connect(directory().join("packages")).await?;
    kubeadm::set_up(&cluster).await?;
    for (name, case) in cases {
        let began = Instant::now();
        if let Err(error) = kubeadm::judge(case(&cluster)).await {
            cluster.save_state().await;
            return Err(error.context(*name));
        }
        println!("{name} has passed in {} s", began.elapsed().as_secs());
    }
    Ok(())
}
