//! Measures the plugin as the README installs it: forecasts of whole clusters, and `doctor --from` with many PDBs.
//! [NODES, by default 5000, is the largest cluster]
//!
//! Each figure is the least CPU time of a few runs. The benchmark fails if one of its ratios exceeds the limit.

mod cpu;
mod doctor;
mod mixed;
mod plugin;
mod yardstick;

use std::process::ExitCode;

use anyhow::Result;

fn main() -> ExitCode {
    match measure() {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn measure() -> Result<bool> {
    let largest = std::env::args().find_map(|size| size.parse().ok()).unwrap_or(5_000);
    let plugin = plugin::install()?;
    let results = [
        yardstick::agrees(&plugin)?,
        mixed::measure_upgrades(&plugin, largest)?,
        mixed::measure_plans(&plugin, largest)?,
        doctor::measure(&plugin)?,
    ];
    Ok(results.into_iter().all(|holds| holds))
}
