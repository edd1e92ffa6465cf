//! Compares forecasts with the drains that follow them.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result};
use drainplan_model::api::{DrainPlanStatus, PlanPhase};
use drainplan_planner::reconciler::Random;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use harness::{CaseEnv, Installation, Template};
use jiff::Timestamp;
use serde_json::json;

use super::drains::{Drain, ROOMY};
use super::kinds::{Draw, KINDS};
use super::real;

/// The seeds that are the same in each run. One more is new each time.
const KNOWN_SEEDS: [u64; 2] = [1, 2];
/// How many drains run at the same time.
const PARALLEL: usize = 4;
/// The largest differences of the durations: as a median, and of any drain.
const MEDIAN: f64 = 0.10;
const MOST: f64 = 0.25;
/// How many nodes the plan has whose ETA is checked, how far that may be off, and how long the plan may take.
const NODES: usize = 40;
const ETA_OFF: f64 = 0.20;
const ETA_LIMIT: Duration = Duration::from_mins(15);

/// Compares drains of all kinds of clusters with their forecasts.
pub async fn compare(installation: &Arc<Installation>) -> Result<bool> {
    let new = std::env::var("SEED").ok().and_then(|seed| seed.parse().ok());
    let new = new.unwrap_or_else(|| Timestamp::now().as_second().cast_unsigned() % 1_000_000);
    println!("\nforecasts of {} kinds of clusters; new this time: SEED={new}", KINDS.len());
    // First, because the controller forecasts less often while many drains run.
    let eta = eta(installation).await?;
    let seeds = KNOWN_SEEDS.into_iter().chain([new]);
    let drains = seeds.flat_map(|seed| {
        KINDS.iter().map(move |(name, kind)| (seed, kind(&mut Draw(Random::new(seed).split(name)))))
    });
    let played = stream::iter(drains.enumerate())
        .map(|(number, (seed, drain))| async move { play(installation, number, seed, &drain).await })
        .buffer_unordered(PARALLEL);
    let played: Vec<(bool, f64)> = played.try_collect().await?;
    let mut apart: Vec<f64> = played.iter().map(|(_, apart)| *apart).collect();
    apart.sort_by(f64::total_cmp);
    let median = apart.get(apart.len() / 2).copied().context("nothing was played")?;
    let most = apart.last().copied().unwrap_or_default();
    let is_good = eta && played.iter().all(|(alike, _)| *alike) && median <= MEDIAN && most <= MOST;
    println!(
        "durations of {} drains are {:.1}% apart from their forecast as a median, {:.1}% at most; {}",
        apart.len(),
        median * 100.0,
        most * 100.0,
        if is_good { "good" } else { "NOT GOOD" }
    );
    Ok(is_good)
}

/// Drains 40 nodes, and compares the end that the controller expects with the real one, once a quarter of them is done.
pub async fn eta(installation: &Arc<Installation>) -> Result<bool> {
    let env = CaseEnv::new(Arc::clone(installation), "fore-eta").await?;
    let names: [String; NODES] = std::array::from_fn(|number| format!("n{number:02}"));
    env.nodes(names.each_ref().map(String::as_str), 1).await?;
    let pods = Template::new().sim("ready-after", "4s").sim("terminate-after", "5s");
    env.namespace.deployment("web", u32::try_from(NODES)?, &pods).await?;
    env.namespace.all_ready("web", NODES).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.nodes(["spare"], ROOMY).await?;
    let names = names.map(|name| env.named(&name)).to_vec();
    let plan =
        env.plan("plan", json!({"nodes": {"names": names}, "afterDrain": {"then": "Uncordon"}})).await?;
    let last = plan.ends(PlanPhase::Completed, ETA_LIMIT).await?;
    let times = last.started_at.zip(last.finished_at).context("the plan has no times")?;
    let took = times.1.0.duration_since(times.0.0).as_secs_f64();
    let is_late = |status: &&DrainPlanStatus| {
        let done = status.node_counts.as_ref().map_or(0, |counts| counts.done);
        usize::try_from(done).is_ok_and(|done| done * 4 >= NODES)
    };
    let statuses = plan.statuses();
    let expected = statuses.iter().filter(is_late).filter_map(|status| status.expected_end.as_ref());
    let off = expected.map(|end| end.0.duration_since(times.1.0).as_secs_f64().abs() / took);
    let off = off.max_by(f64::total_cmp).context("no status has an expected end")?;
    println!("ETA of {NODES} nodes in {took:.0} s: at most {:.1}% off", off * 100.0);
    let mut changes: Vec<_> = statuses
        .iter()
        .filter_map(|status| status.expected_end.as_ref().zip(status.progress.as_ref()))
        .collect();
    changes.dedup_by_key(|(end, _)| end.0);
    for (end, progress) in changes {
        println!("    from {progress} nodes on: {:+} s", end.0.duration_since(times.1.0).as_secs());
    }
    Ok(off <= ETA_OFF)
}

/// Plays a drain. Returns whether the same nodes were blocked, and how far the durations are apart.
async fn play(
    installation: &Arc<Installation>,
    number: usize,
    seed: u64,
    drain: &Drain,
) -> Result<(bool, f64)> {
    let title = format!("{} {seed}", drain.name);
    // These pods use up their grace period, which no forecast can know.
    let played = real::play(installation, &format!("fore-{number:02}"), drain, &["--termination=5s"]).await;
    let (real, _, forecast) = played.with_context(|| format!("{title} on the testbed"))?;
    let forecast_time = forecast.seconds.with_context(|| format!("{title}: the forecast has no end"))?;
    let took = real.took.as_secs_f64();
    let apart = (forecast_time / took - 1.0).abs();
    let prefix = format!("fore-{number:02}-");
    let blocked = forecast.blocked(&prefix);
    let alike = blocked == real.not_drained();
    println!(
        "{title:<32} {took:>6.1} s, forecast {forecast_time:>6.1} s {:>+6.1}%  {}",
        (forecast_time / took - 1.0) * 100.0,
        if alike {
            format!("blocked: {}", blocked.len())
        } else {
            format!("BLOCKED {:?}, FORECAST {blocked:?}", real.not_drained())
        }
    );
    if apart > MEDIAN {
        println!("    {}", forecast.beside(&real.times, &prefix));
    }
    Ok((alike, apart))
}
