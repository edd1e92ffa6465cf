//! Plays situations from public bug reports on real control planes. Compares the explanations of waiting pods, and the end
//! of a plan over the nodes, with the expected ones (`README.md`).

mod ask;
mod clean;
mod compare;
mod end;
mod ended;
mod expect;
mod falsify;
mod load;
mod mention;
mod offline;
mod plane;
mod play;
mod report;
mod steps;
mod subject;
mod world;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context as _, Result, bail, ensure};
use harness::in_repository;
use harness::schedule::Need;

use crate::runner::{Seat, Test};
use expect::Expected;
use plane::Plane;
use play::{Part, Situation};

/// Returns a test for each part of each situation. `SITUATIONS` names another directory than this one.
pub fn tests() -> Result<Vec<Test>> {
    let directory =
        std::env::var_os("SITUATIONS").map_or_else(|| in_repository("e2e/situations"), PathBuf::from);
    let test = |part: Part| Test {
        group: "situations",
        ..Test::new(part.title(), Need::Empty, |seat| Box::pin(run(part, seat)))
    };
    Ok(read(&directory)?.iter().flat_map(Situation::parts).map(test).collect())
}

/// Reads all situations.
fn read(directory: &Path) -> Result<Vec<Arc<Situation>>> {
    let entries = std::fs::read_dir(directory)
        .with_context(|| format!("cannot read the directory of the situations, {}", directory.display()))?;
    let mut found = Vec::new();
    for entry in entries {
        let path = entry?.path();
        let cluster = path.join("cluster.yaml");
        if path.join("expect.yaml").exists() || cluster.exists() {
            let expect = Expected::read(&path)?;
            // A wrong file is reported before any control plane starts.
            load::read(&cluster)?;
            found.push(Arc::new(Situation { expect, cluster }));
        }
    }
    ensure!(!found.is_empty(), "there are no situations in {}", directory.display());
    found.sort_by(|one, other| one.expect.id.cmp(&other.expect.id));
    Ok(found)
}

async fn run(part: Part, seat: &Seat) -> Result<()> {
    let report = part.play(&Plane::on(seat.installation().await?).await?).await?;
    if report.wrong.is_empty() {
        let (compared, noticed) = (report.compared, report.noticed);
        println!("{}: {compared} values compared, {noticed} changed expectations noticed", part.title());
        return Ok(());
    }
    let Expected { summary, source, note, .. } = &part.situation.expect;
    let note = note.as_deref().unwrap_or_default();
    bail!("{}\n{summary} ({source})\n{note}", report.wrong.join("\n"))
}
