//! Compares the model of budgets with the real disruption controller and Eviction API, in a random cluster.
//!
//! `make case NAME=parity [N=30] [SEED=…]`. Creates N namespaces, changes them, and waits until nothing changes.
//! Then compares every number of every budget, and the response to a dry-run eviction of every pod. Repeats this for a
//! few namespaces without a controller manager. Prints the seed, both sides of every difference, and a census. Fails
//! with a difference, or when the census has too few cases. With `MUTATE` the model has a deliberate error, which must
//! be found.

mod apps;
mod census;
mod churn;
mod compare;
mod live;
mod load;
mod mutate;
mod objects;
mod outage;
mod rng;
mod server;
mod world;

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, Result, bail, ensure};
use census::Census;
use compare::Mismatches;
use drainplan::controller::scales;
use drainplan_explain::budget;
use drainplan_model::cluster::Pdb;
use harness::Testbed;
use live::{Live, PAUSE};
use serde_json::json;
use server::Server;
use world::Space;

const CONTROLLER_MANAGER: &str = "kube-controller-manager";
/// The cluster rests when no event has arrived for this time.
const REST: Duration = Duration::from_secs(5);
/// Maximum number of printed differences.
const MAX_SHOWN: usize = 10;

pub fn number<T: std::str::FromStr>(name: &str, default: T) -> Result<T> {
    match std::env::var(name) {
        Ok(text) if !text.is_empty() => {
            text.parse().ok().with_context(|| format!("{name}={text} is not a number that can be used"))
        }
        _ => Ok(default),
    }
}

/// Runs the comparison: by default on 30 namespaces, from seed 1. `SEED=random` draws a new seed.
pub async fn run() -> Result<()> {
    let started = Instant::now();
    let say = |what: &str| eprintln!("parity: {:6.1} s  {what}", started.elapsed().as_secs_f64());
    let clock = SystemTime::now().duration_since(UNIX_EPOCH).map_or(1, |now| now.as_secs());
    let is_random = std::env::var("SEED").is_ok_and(|seed| seed == "random");
    let (count, seed) = (number("N", 30)?, if is_random { clock } else { number("SEED", 1)? });
    if mutate::chosen() != [0] && !cfg!(feature = "planted") {
        bail!("MUTATE needs the deliberate errors: make test-planted");
    }
    println!("parity: N={count} SEED={seed}");
    let spaces = world::world(count, seed);
    let keep = std::env::var_os("KEEP").is_some();
    let testbed = Testbed::up(&format!("parity-{}", std::process::id()), keep).await?;
    if keep {
        say(&format!("the cluster {} stays: {}", testbed.name(), testbed.kubeconfig().display()));
    }
    let client = testbed.client();
    let server = Server(client.clone());
    let live = Live::start(&client);

    say("nodes and custom kinds");
    // The controller manager discovers new kinds every 30 s, and when it starts.
    testbed.component("stop", CONTROLLER_MANAGER).await?;
    load::define(&server).await?;
    testbed.component("start", CONTROLLER_MANAGER).await?;
    load::nodes(&server).await?;
    load::kinds_are_known(&server, &live).await?;
    say("namespaces and early budgets");
    load::early(&server, &spaces).await?;
    live.until("every early budget is synced", |cluster| {
        cluster.budgets().all(|budget| budget.status.has_condition)
    })
    .await?;
    say("owners, pods and late budgets");
    load::late(&server, &spaces).await?;
    live.quiet(PAUSE).await?;
    say("changes while it runs");
    churn::churn(&server, &live, &spaces).await?;
    live.quiet(PAUSE).await?;
    say("charged budgets");
    churn::charge(&server, &live, &spaces).await?;
    churn::touch(&server, &spaces).await?;
    live.quiet(REST).await?;
    say("all rests; comparing budgets");

    let mut census = Census::default();
    let mut mismatches = Mismatches::new();
    read_scales(&client, &live, &spaces).await;
    let now = jiff::Timestamp::now();
    live.read(|cluster| {
        compare::budgets(cluster, now, &mut mismatches);
        census.budgets(cluster, count);
    });
    say("comparing evictions");
    let asked = compare::evictions(&server, &live, |_| true, &mut mismatches).await?;
    live.read(|cluster| census.pods(cluster, &asked, count));
    if count >= 300 {
        say("charges expire");
        live.until("no budget is charged", |cluster| {
            // After a failed sync the status keeps its old disruptedPods.
            let settled =
                |budget: &Pdb| budget.status.sync_failed.is_some() || budget.status.disrupted_pods.is_empty();
            cluster.budgets().all(|budget| settled(budget))
        })
        .await?;
        live.quiet(PAUSE).await?;
        let now = jiff::Timestamp::now();
        live.read(|cluster| compare::budgets(cluster, now, &mut mismatches));
    }
    say("the controller manager stops");
    testbed.component("stop", CONTROLLER_MANAGER).await?;
    let asked = outage::outage(&server, &live, &spaces, &mut mismatches).await?;
    census.outage(&asked, count);
    say("done");
    drop(live);
    drop(testbed);
    ensure!(verdict(&census, &mismatches), "N={count} SEED={seed}: see the mismatches and the census above");
    Ok(())
}

/// Reads the scales of owners that are not watched, as the controller does.
async fn read_scales(client: &kube::Client, live: &Live, spaces: &[Space]) {
    for space in spaces {
        for (namespace, owner) in live.read(|cluster| budget::scales_wanted(cluster, &space.name)) {
            let scale = scales::read(client, &namespace, &owner).await;
            live.write(|cluster| cluster.record_scale(owner.uid.clone(), scale));
        }
    }
}

/// Prints the results. Returns whether all are as expected.
fn verdict(census: &Census, mismatches: &Mismatches) -> bool {
    let short = census.print();
    let mut good = true;
    for number in mutate::chosen() {
        let found = mismatches.get(&number).map_or_default(Vec::as_slice);
        let shown = if number == 0 { MAX_SHOWN } else { 1 };
        for mismatch in found.iter().take(shown) {
            println!("MISMATCH {mismatch}");
        }
        if number == 0 {
            println!("{} mismatches", found.len());
            good &= found.is_empty();
        } else {
            println!(
                "deliberate error {number}: {}",
                json!({"mismatches": found.len(), "found": !found.is_empty()})
            );
            good &= !found.is_empty();
        }
    }
    if !short.is_empty() {
        println!("the census is short: {}", short.join(", "));
    }
    good && short.is_empty()
}
