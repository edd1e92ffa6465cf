//! CPU time and memory of a process.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};

/// How often the memory of a running command is read.
const INTERVAL: Duration = Duration::from_millis(50);

/// What a process has used so far.
pub struct Usage {
    pub cpu: Duration,
    pub megabytes: f64,
    /// The most memory so far.
    pub peak: f64,
}

impl Usage {
    /// Reads the user and system time, and the resident memory (`man proc`).
    pub fn of(process: u32) -> Result<Self> {
        let stat = std::fs::read_to_string(format!("/proc/{process}/stat"))?;
        let (_, fields) = stat.rsplit_once(')').context("no name in stat")?;
        let ticks: u64 =
            fields.split_whitespace().skip(11).take(2).filter_map(|it| it.parse::<u64>().ok()).sum();
        Ok(Self {
            cpu: Duration::from_millis(ticks * 10),
            megabytes: megabytes(process, "VmRSS:")?,
            peak: megabytes(process, "VmHWM:")?,
        })
    }

    /// Returns how much of a core the process has used in the time since an earlier reading.
    pub fn percent_of_core(&self, earlier: &Self, time: Duration) -> f64 {
        100.0 * self.cpu.saturating_sub(earlier.cpu).div_duration_f64(time)
    }
}

/// Waits for a second in which the process needs less than 1 % of a core.
pub async fn until_idle(process: u32) -> Result<()> {
    let mut before = Usage::of(process)?.cpu;
    loop {
        tokio::time::sleep(Duration::from_secs(1)).await;
        let now = Usage::of(process)?.cpu;
        if now.saturating_sub(std::mem::replace(&mut before, now)) <= Duration::from_millis(10) {
            return Ok(());
        }
    }
}

fn megabytes(process: u32, field: &str) -> Result<f64> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status"))?;
    let line =
        status.lines().find_map(|line| line.strip_prefix(field)).with_context(|| format!("no {field}"))?;
    Ok(line.trim().trim_end_matches(" kB").parse::<f64>()? / 1000.0)
}

/// Runs `budgets -A`. Returns its time, and its most memory in megabytes.
pub async fn run(program: &Path, kubeconfig: &Path) -> Result<(Duration, f64)> {
    let mut command = Command::new(program);
    command.args(["budgets", "-A", "-o", "json", "--kubeconfig"]).arg(kubeconfig).stdout(Stdio::null());
    let (started, mut child) = (Instant::now(), command.spawn()?);
    let mut peak = 0.0_f64;
    loop {
        if let Some(status) = child.try_wait()? {
            // Exit code 3 means that a budget has a problem.
            ensure!(matches!(status.code(), Some(0 | 3)), "budgets -A ended with {status}");
            return Ok((started.elapsed(), peak));
        }
        peak = peak.max(megabytes(child.id(), "VmHWM:").unwrap_or_default());
        tokio::time::sleep(INTERVAL).await;
    }
}
