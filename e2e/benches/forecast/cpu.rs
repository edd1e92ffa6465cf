//! CPU times, and their comparison with a limit.

use anyhow::{Context as _, Result};

const RUNS: usize = 3;
/// Work that takes more hundredths of a second is measured once.
const LONG: u32 = 2_000;

pub fn compare(what: &str, times: f64, limit: f64) -> bool {
    let holds = times <= limit;
    println!("{what}: {times:.2} times, at most {limit}: {}", if holds { "holds" } else { "DOES NOT HOLD" });
    holds
}

/// Returns the least CPU time of some work in seconds, with that of the programs that it runs. Work that is too short for the clock
/// is repeated.
pub fn least_time(repeats: u32, mut work: impl FnMut() -> Result<()>) -> Result<f64> {
    let mut least = u32::MAX;
    for _ in 0..RUNS {
        let before = ticks()?;
        (0..repeats).try_for_each(|_| work())?;
        least = least.min(ticks()? - before);
        if least > LONG {
            break;
        }
    }
    Ok(f64::from(least) / 100.0 / f64::from(repeats))
}

/// Returns the CPU time of this process and its ended children in hundredths of a second (`man proc`: utime to cstime).
fn ticks() -> Result<u32> {
    let stat = std::fs::read_to_string("/proc/self/stat").context("read /proc/self/stat")?;
    let (_, after_name) = stat.rsplit_once(')').context("no name in /proc/self/stat")?;
    after_name.split_whitespace().skip(11).take(4).map(|field| Ok(field.parse::<u32>()?)).sum()
}
