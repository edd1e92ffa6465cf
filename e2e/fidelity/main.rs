//! Compares simulated drains, and forecasts, with the same drains on a real control plane.
//!
//! `make test-slow` runs all. `cargo test --workspace --test fidelity -- WORD` runs the drains with that word in their name, or only the
//! `forecasts` or the `eta`. The nodes must end in the same way, the same pods must be moved, by owner and node, and waiting pods must have
//! the same reasons. The median difference of the durations must be at most 15%. Exits 1 otherwise.

mod ask;
mod course;
mod drains;
mod forecasts;
mod kinds;
mod real;
mod simulated;

use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context as _, Result};
use course::Course;
use harness::{Installation, unless_interrupted};

/// Maximum median difference of the durations.
const MAX_DIFFERENCE: f64 = 0.15;

fn main() -> Result<ExitCode> {
    let only: Vec<String> = std::env::args().skip(1).collect();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    let alike = runtime.block_on(unless_interrupted(compare(&only)));
    Ok(match alike {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("fidelity: {error:#}");
            ExitCode::FAILURE
        }
    })
}

async fn compare(only: &[String]) -> Result<bool> {
    harness::build_programs()?;
    let program = harness::program("drainplan-controller")?;
    let name = format!("fidelity-{}", std::process::id());
    let installation = Arc::new(Installation::create(&name, false, program).await?);
    // The control plane is slower on a busy machine. That says nothing about the drains.
    let (theirs, ours) = (real::replacement_time(&installation).await?, simulated::replacement_time()?);
    // By now the control plane is as fast as it will be.
    if only == ["forecasts"] {
        return forecasts::compare(&installation).await;
    }
    if only == ["eta"] {
        return forecasts::eta(&installation).await;
    }
    println!(
        "a deleted pod is replaced in {} ms, virtually in {} ms: virtual pods start later by the difference",
        theirs.as_millis(),
        ours.as_millis()
    );
    let delay = theirs.saturating_sub(ours);
    println!("{:<44} {:>9} {:>9} {:>6}  ends, pods moved, reasons", "", "real", "virtual", "");
    let mut apart = Vec::new();
    let mut alike = true;
    let wanted = |drain: &drains::Drain| only.is_empty() || only.iter().any(|word| drain.name.contains(word));
    for (number, drain) in drains::all()?.iter().enumerate().filter(|(_, drain)| wanted(drain)) {
        let played = real::play(&installation, &format!("fid-{number:02}"), drain, &[]).await;
        let (real, placed, forecast) = played.with_context(|| format!("{} on the testbed", drain.name))?;
        let virtual_ =
            simulated::play(drain, &placed, delay).with_context(|| format!("{} simulated", drain.name))?;
        alike &= print(&drain.name, &real, &virtual_, &mut apart);
        let blocked = forecast.blocked(&format!("fid-{number:02}-"));
        if blocked != real.foreseeably_not_drained() {
            alike = false;
            println!("    the forecast calls other nodes blocked: {blocked:?}");
        }
    }
    apart.sort_by(f64::total_cmp);
    let median = apart.get(apart.len() / 2).copied().context("nothing was played")?;
    let within = median <= MAX_DIFFERENCE;
    println!(
        "durations of the {} that evict are {:.1}% apart as a median, {:.1}% at most; {}",
        apart.len(),
        median * 100.0,
        apart.last().unwrap_or(&0.0) * 100.0,
        if alike && within { "alike" } else { "NOT ALIKE" }
    );
    if !only.is_empty() {
        return Ok(alike && within);
    }
    Ok(forecasts::compare(&installation).await? && alike && within)
}

/// Prints one line, and the differences if there are any.
fn print(name: &str, real: &Course, virtual_: &Course, apart: &mut Vec<f64>) -> bool {
    let (there, here) = (real.took.as_secs_f64(), virtual_.took.as_secs_f64());
    // Without evictions, the duration depends on deadlines only.
    if !real.moved.is_empty() {
        apart.push((here / there - 1.0).abs());
    }
    let differences = real.differences(virtual_);
    println!(
        "{name:<44} {there:>7.2} s {here:>7.2} s {:>+5.1}%  {}",
        (here / there - 1.0) * 100.0,
        if differences.is_empty() { real.describe() } else { "DIFFERENT".to_owned() }
    );
    for difference in &differences {
        println!("    {difference}");
    }
    differences.is_empty()
}
