//! Where the repository and its programs are.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};

/// Returns the path of a file of the repository.
pub fn in_repository(file: &str) -> PathBuf {
    let harness = Path::new(env!("CARGO_MANIFEST_DIR"));
    harness.ancestors().nth(2).unwrap_or(harness).join(file)
}

/// Returns the path of a program of this build.
pub fn program(name: &str) -> Result<PathBuf> {
    let here = std::env::current_exe()?;
    // target/debug/deps/e2e-…
    let of_build = here.parent().and_then(|deps| deps.parent()).context("no directory of programs")?;
    Ok(of_build.join(name))
}
