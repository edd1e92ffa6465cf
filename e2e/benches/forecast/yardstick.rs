//! The verdicts and culprits of small random clusters. A faster forecast must keep them, unless one of them is shown to be wrong.
//!
//! Each line of `yardstick.txt` has the seed of a cluster, and for each pool its result, its result with `unblock`, and its culprits.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context as _, Result};
use harness::mixed::Mixed;
use serde_json::Value;

use super::plugin::{run, write};

/// Prints each line that the plugin answers differently. Returns whether there is none.
pub fn agrees(plugin: &Path) -> Result<bool> {
    let mut differing = 0;
    let lines = include_str!("yardstick.txt").lines();
    for line in lines.clone() {
        let (seed, kept) = line.split_once(' ').context("a line without a seed")?;
        let answer = run(plugin, &["forecast", "-o", "json"], &write(&Mixed::small(seed.parse()?))?)?.answer;
        let present =
            Vec::from_iter(items(&answer, "pools").map(summary).collect::<BTreeSet<_>>()).join("; ");
        if present != kept {
            println!("cluster {seed} had {kept}\ncluster {seed} has {present}");
            differing += 1;
        }
    }
    println!("{differing} of {} clusters differ from the yardstick", lines.count());
    Ok(differing == 0)
}

fn summary(pool: &Value) -> String {
    let errors = items(pool, "problems").filter(|problem| text(problem, "/severity") == "Error");
    let culprits: BTreeSet<&str> = errors.chain(items(pool, "doubts")).map(|it| text(it, "/name")).collect();
    let results = ["/name", "/result", "/withUnblock/result"].map(|at| text(pool, at));
    Vec::from_iter(results.into_iter().chain(culprits)).join(" ")
}

fn items<'v>(of: &'v Value, key: &str) -> impl Iterator<Item = &'v Value> + use<'v> {
    of.get(key).and_then(Value::as_array).into_iter().flatten()
}

fn text<'v>(of: &'v Value, at: &str) -> &'v str {
    of.pointer(at).and_then(Value::as_str).unwrap_or("-")
}
