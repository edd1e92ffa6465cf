//! Measures memory per pod of the observed cluster, and the time of an update.
//!
//! Fails when 150,000 pods need more than 1 KiB of resident memory each, when a median update takes more than three
//! times as long as with 1,000 pods. With `--hour` it fails when the memory grows in an hour of changes: memory that was freed
//! before would hide that, so it needs a process of its own.

use std::fs;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::cluster::{Cluster, ObjectEvent, ObjectKind, Watched, WireObject, kinds};
use drainplan_planner::planner::Settings;
use drainplan_planner::reconciler::{Now, Outcome, PlanChange, Reconciler};
use harness::large::objects;
use jiff::Timestamp;
use kube::core::WatchEvent;
use objects::{REPLICAS, pod, replica_set};

const FEW_PODS: usize = 1_000;
const NODES: usize = 5_000;
const MANY_PODS: usize = 150_000;
const UPDATES: usize = 20_000;

const MAX_BYTES_PER_POD: usize = 1024;
const MAX_RATIO: f64 = 3.0;

/// The changes in the hour, each second.
const UPDATES_PER_SECOND: usize = 100;
const REPLACED_PER_SECOND: usize = 10;
const CHANGING_PODS: usize = 15_000;
/// How much the memory may grow after the first ten minutes.
const MAX_GROWTH: f64 = 1.05;

fn main() -> ExitCode {
    let hour = std::env::args().any(|argument| argument == "--hour");
    match if hour { measure_hour() } else { measure() } {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn measure() -> Result<bool> {
    let few = median_update(&mut loaded(FEW_PODS), FEW_PODS)?;
    let before = resident()?;
    let mut cluster = loaded(MANY_PODS);
    let bytes = resident()?.saturating_sub(before) / MANY_PODS;
    let many = median_update(&mut cluster, MANY_PODS)?;
    let times = many.whole.as_secs_f64() / few.whole.as_secs_f64();
    let holds = |good| if good { "holds" } else { "DOES NOT HOLD" };
    let (small, quick) = (bytes <= MAX_BYTES_PER_POD, times <= MAX_RATIO);
    println!(
        "resident memory a pod at {MANY_PODS} pods: {bytes} B, at most {MAX_BYTES_PER_POD} B: {}",
        holds(small)
    );
    println!(
        "median update, from the line of a watch: {} ns at {FEW_PODS} pods, {} ns at {MANY_PODS} pods, {times:.2} times, at most \
         {MAX_RATIO}: {}",
        few.whole.as_nanos(),
        many.whole.as_nanos(),
        holds(quick)
    );
    println!(
        "  of these, once it is decoded: {} ns and {} ns",
        few.observing.as_nanos(),
        many.observing.as_nanos()
    );
    Ok(small && quick)
}

fn measure_hour() -> Result<bool> {
    let (early, late) = hour_of_changes()?;
    let is_steady = late <= early * MAX_GROWTH;
    let holds = if is_steady { "holds" } else { "DOES NOT HOLD" };
    println!(
        "resident memory after 10 minutes of changes: {early:.1} MB, after an hour: {late:.1} MB, at most {MAX_GROWTH} times: {holds}"
    );
    Ok(is_steady)
}

/// Lets a controller without plans see an hour of changes. Returns its memory after ten minutes and at the end, in MB.
fn hour_of_changes() -> Result<(f64, f64)> {
    let now = |second: usize| {
        let steady = Duration::from_secs(u64::try_from(second).unwrap_or_default());
        Now { wall: Timestamp::UNIX_EPOCH + steady, steady }
    };
    let before = resident()?;
    let mut reconciler = Reconciler::new(loaded(CHANGING_PODS), Settings::default(), 0);
    for kind in ObjectKind::ALL {
        reconciler.observe(ObjectEvent::ListCompleted(kind), now(0));
    }
    reconciler.observe_plan(PlanChange::Complete, now(0));
    reconciler.decide(true, now(0));
    reconciler.take_requests();
    reconciler.conclude(Outcome::Plans(Ok(Vec::new())), now(0));
    let megabytes = || -> Result<f64> {
        let kilobytes = u32::try_from(resident()?.saturating_sub(before) / 1000)?;
        Ok(f64::from(kilobytes) / 1000.0)
    };
    let mut early = 0.0;
    for second in 1..=3_600 {
        for update in 0..UPDATES_PER_SECOND {
            let number = (second * UPDATES_PER_SECOND + update) * 7919 % CHANGING_PODS;
            let text = generation_of(number, number_of_replacements(number, second - 1), second % 2 == 1);
            reconciler.observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Pod, &text)), now(second));
        }
        for replaced in 0..REPLACED_PER_SECOND {
            let number = (second * REPLACED_PER_SECOND + replaced) % CHANGING_PODS;
            let generation = number_of_replacements(number, second);
            let pod =
                |generation| WireObject::decode(ObjectKind::Pod, &generation_of(number, generation, true));
            reconciler.observe(ObjectEvent::Deleted(pod(generation - 1)), now(second));
            reconciler.observe(ObjectEvent::Applied(pod(generation)), now(second));
        }
        let decisions = reconciler.decide(true, now(second)).context("the controller does not decide")?;
        reconciler.follow(decisions, Duration::from_millis(1), now(second));
        if second == 600 {
            early = megabytes()?;
        }
    }
    ensure!(reconciler.cluster().pod_count_of_all() == CHANGING_PODS, "pods are left over, or missing");
    Ok((early, megabytes()?))
}

/// Returns how often a pod was replaced until the end of a second.
fn number_of_replacements(number: usize, second: usize) -> usize {
    // Pod n is replaced with the n-th, the (n + 15,000)-th, … replacement. The first second begins with number 10.
    let replaced = (second + 1) * REPLACED_PER_SECOND;
    let all = (replaced + CHANGING_PODS - 1 - number) / CHANGING_PODS;
    all - usize::from(number < REPLACED_PER_SECOND)
}

/// Returns a pod that was replaced so many times. The new one has another name and uid.
fn generation_of(number: usize, generation: usize, ready: bool) -> String {
    let text = pod(number, ready, NODES);
    if generation == 0 {
        return text;
    }
    let name = format!("-{number:05x}\"");
    text.replace(&name, &format!("-{number:05x}-{generation}\""))
        .replace("-3333-", &format!("-{generation:04}-"))
}

/// Returns the resident memory of this process, in bytes.
fn resident() -> Result<usize> {
    let status = fs::read_to_string("/proc/self/status").context("read /proc/self/status")?;
    let line = status
        .lines()
        .find_map(|line| line.strip_prefix("VmRSS:"))
        .context("no VmRSS in /proc/self/status")?;
    let kibibytes: usize = line.trim().trim_end_matches(" kB").parse().context("VmRSS is no number")?;
    Ok(kibibytes * 1024)
}

/// Returns a cluster with so many pods and their owners, decoded one by one from JSON as from a watch.
fn loaded(pods: usize) -> Cluster {
    let mut cluster = Cluster::new();
    for number in 0..pods.div_ceil(REPLICAS) {
        cluster
            .observe(ObjectEvent::Listed(WireObject::decode(ObjectKind::ReplicaSet, &replica_set(number))));
    }
    for number in 0..pods {
        cluster.observe(ObjectEvent::Listed(WireObject::decode(ObjectKind::Pod, &pod(number, true, NODES))));
    }
    cluster
}

/// Median times of an update.
struct Update {
    whole: Duration,
    /// The part without decoding.
    observing: Duration,
}

/// Updates pods that become unready or Ready again, as a watch reports them.
fn median_update(cluster: &mut Cluster, pods: usize) -> Result<Update> {
    let (mut whole, mut observing) = (Vec::new(), Vec::new());
    for update in 0..UPDATES {
        // This step and the number of pods have no common factor, so the pods are visited in a scattered order.
        let number = update * 7919 % pods;
        let line =
            format!(r#"{{"type": "MODIFIED", "object": {}}}"#, pod(number, update / pods % 2 == 1, NODES));
        let started = Instant::now();
        let WatchEvent::Modified(object) = serde_json::from_str::<WatchEvent<Watched<kinds::Pod>>>(&line)?
        else {
            bail!("the line is another event");
        };
        let decoded = Instant::now();
        cluster.observe(ObjectEvent::Applied(object.into_object()));
        whole.push(started.elapsed());
        observing.push(decoded.elapsed());
    }
    Ok(Update { whole: median(whole), observing: median(observing) })
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort_unstable();
    times.get(times.len() / 2).copied().unwrap_or_default()
}
