//! How long each test takes. The longest start first, so that none is left to run at the end by itself.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, Result};

/// Lines of seconds and name, as [`Durations::save`] has written them in an earlier run.
const RECORDED: &str = include_str!("../durations.txt");
/// The seconds of a test that has no line.
const UNKNOWN: u64 = 60;

/// The seconds of all tests: as measured in this run, or else as recorded.
pub struct Durations(Mutex<BTreeMap<String, u64>>);

impl Durations {
    /// Reads the recorded durations of these tests.
    pub fn of<'n>(names: impl Iterator<Item = &'n str>) -> Result<Self> {
        let read = |line: &'static str| {
            let (seconds, name) = line.trim().split_once(' ')?;
            Some((name, seconds.parse().ok()?))
        };
        let recorded: Option<BTreeMap<&str, u64>> = RECORDED.lines().map(read).collect();
        let recorded = recorded.context("each line of e2e/durations.txt needs seconds and a name")?;
        let known = names.filter_map(|name| Some((name.to_owned(), *recorded.get(name)?)));
        Ok(Self(Mutex::new(known.collect())))
    }

    pub fn seconds(&self, name: &str) -> u64 {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).get(name).copied().unwrap_or(UNKNOWN)
    }

    pub fn measured(&self, name: &str, took: Duration) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(name.to_owned(), took.as_secs());
    }

    /// Writes them to `durations/e2e.txt` in the build directory.
    pub fn save(&self) -> Result<()> {
        let mut lines = String::new();
        for (name, seconds) in self.0.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            writeln!(lines, "{seconds:>4} {name}")?;
        }
        let directory = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("durations");
        std::fs::create_dir_all(&directory)?;
        Ok(std::fs::write(directory.join("e2e.txt"), lines)?)
    }
}
