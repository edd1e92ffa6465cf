//! Plays situations from public bug reports on real control planes. Compares the explanations of waiting pods, and the end
//! of a plan over the nodes, with the expected ones (`README.md`).

mod agreement;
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
mod random;
mod report;
mod steps;
mod subject;
mod world;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context as _, Result, bail, ensure};
use expect::Expected;
use harness::in_repository;
use harness::schedule::Need;
use plane::Plane;
use play::{Part, Situation};

use crate::runner::{Seat, Test};

/// In so many random clusters the answers before a plan are compared with its end.
const RANDOM_CLUSTERS: u64 = 30;

/// Returns a test for each part of each situation, and a slow one for each plan. `SITUATIONS` names another directory than this one.
pub fn tests() -> Result<Vec<Test>> {
    let directory =
        std::env::var_os("SITUATIONS").map_or_else(|| in_repository("e2e/situations"), PathBuf::from);
    let test = |part: Part| Test {
        group: "situations",
        ..Test::new(part.title(), Need::Empty, |seat| Box::pin(run(part, seat)))
    };
    let situations = read(&directory)?;
    let mut tests: Vec<Test> = situations.iter().flat_map(Situation::parts).map(test).collect();
    let random = (1..=RANDOM_CLUSTERS)
        .map(|seed| random::draw(seed).map(|(expect, waves)| Arc::new(Situation { expect, waves })));
    let all = [situations, random.collect::<Result<_>>()?].concat();
    let agreement = |part: Part| Test {
        slow: true,
        ..Test::new(format!("agreement_{}", part.title()), Need::Empty, |seat| Box::pin(agree(part, seat)))
    };
    tests.extend(
        all.iter().flat_map(Situation::parts).filter(|part| part.undisturbed_plan().is_some()).map(agreement),
    );
    Ok(tests)
}

async fn agree(part: Part, seat: &Seat) -> Result<()> {
    println!("{}: {}", part.title(), part.agree(&Plane::on(seat.installation().await?).await?).await?);
    Ok(())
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
            found.push(Arc::new(Situation { expect, waves: load::read(&cluster)? }));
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
