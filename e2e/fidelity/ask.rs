//! Asks `kubectl drainplan forecast`.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use anyhow::{Context as _, Result, ensure};
use harness::CaseEnv;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::{Value, json};

use super::course::{Times, seconds};

/// What is compared of `kubectl drainplan forecast -o json`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Forecast {
    pub seconds: Option<f64>,
    starts_at: Option<Timestamp>,
    nodes: Vec<ForecastNode>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct ForecastNode {
    name: String,
    blocked: bool,
    starts_at: Option<Timestamp>,
    ends_at: Option<Timestamp>,
}

impl Forecast {
    /// Returns the nodes that will not be drained, without the prefix of their names.
    pub fn blocked(&self, prefix: &str) -> BTreeSet<String> {
        let blocked = self.nodes.iter().filter(|node| node.blocked);
        blocked.map(|node| node.name.strip_prefix(prefix).unwrap_or(&node.name).to_owned()).collect()
    }

    /// Describes when each node starts and ends, and when it really did.
    pub fn beside(&self, real: &BTreeMap<String, Times>, prefix: &str) -> String {
        let show = |(start, end): Times| {
            let show = |time: Option<i64>| time.map_or_else(|| "never".to_owned(), |time| time.to_string());
            format!("{}-{}", show(start), show(end))
        };
        let nodes = self.nodes.iter().map(|node| {
            let name = node.name.strip_prefix(prefix).unwrap_or(&node.name);
            let here = show(seconds([node.starts_at, node.ends_at], self.starts_at));
            let there = real.get(name).map_or_else(|| "unknown".to_owned(), |times| show(*times));
            format!("{name} {there} s, forecast {here} s")
        });
        nodes.collect::<Vec<_>>().join("; ")
    }
}

/// Asks for the forecast of a plan that does not exist yet, as a user would, with more flags.
pub async fn ask(env: &CaseEnv, spec: &Value, flags: &'static [&str]) -> Result<Forecast> {
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": env.named("plan")}, "spec": spec});
    let kubeconfig = env.installation.testbed.simulator();
    let run = move || -> Result<Output> {
        let mut command = Command::new(harness::program("kubectl-drainplan")?)
            .args(["forecast", "-f", "-", "-o", "json", "--kubeconfig"])
            .arg(kubeconfig)
            .args(flags)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()?;
        command.stdin.take().context("no standard input")?.write_all(plan.to_string().as_bytes())?;
        Ok(command.wait_with_output()?)
    };
    let output = tokio::task::spawn_blocking(run).await??;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(matches!(output.status.code(), Some(0 | 3)), "the forecast fails: {error}");
    serde_json::from_slice(&output.stdout).context("the forecast is not the expected JSON")
}
