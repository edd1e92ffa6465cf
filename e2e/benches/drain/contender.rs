//! The compared ways to drain nodes.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use drainplan_model::api::PlanPhase;
use harness::{Installation, PlanRun, Testbed};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::workload::{TARGETS, Workload};

/// Timeout for a plan.
const LIMIT: Duration = Duration::from_mins(10);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Contender {
    /// `kubectl drain NODE`, one node after the other.
    KubectlEach,
    /// `kubectl drain --selector`.
    KubectlAll,
    /// A plan, one node at a time.
    PlanEach,
    /// A plan, all nodes at once.
    PlanAll,
    /// `kubectl drainplan drain --selector`, without a controller.
    Command,
}

pub const ALL: [Contender; 5] = [
    Contender::KubectlEach,
    Contender::KubectlAll,
    Contender::PlanEach,
    Contender::PlanAll,
    Contender::Command,
];

impl Contender {
    pub fn name(self) -> &'static str {
        match self {
            Self::KubectlEach => "kubectl drain, node by node",
            Self::KubectlAll => "kubectl drain -l",
            Self::PlanEach => "plan, maxConcurrentNodes 1",
            Self::PlanAll => "plan, maxConcurrentNodes 100%",
            Self::Command => "kubectl drainplan drain -l",
        }
    }

    /// Returns the user agent of its requests.
    pub fn agent(self) -> &'static str {
        match self {
            Self::KubectlEach | Self::KubectlAll => "kubectl/",
            Self::PlanEach | Self::PlanAll => "drainplan-controller/",
            Self::Command => "kubectl-drainplan/",
        }
    }

    /// Prepares the cluster before the drain.
    pub async fn prepare(self, testbed: Testbed, controller: &Path) -> Result<Ready> {
        match self {
            Self::KubectlEach | Self::KubectlAll | Self::Command => Ok(Ready::Testbed(testbed)),
            Self::PlanEach | Self::PlanAll => {
                Installation::on(testbed, controller.to_owned()).await.map(Ready::Installation)
            }
        }
    }

    /// Drains the targets. Returns the start time when the drain has ended.
    pub async fn drain(self, ready: &Ready, workload: &Workload, controller: &Path) -> Result<Timestamp> {
        let began = Timestamp::now();
        match self {
            Self::KubectlEach => {
                for node in workload.target_names() {
                    ready.testbed().kubectl(&["drain", &node]).await?;
                }
            }
            Self::KubectlAll => {
                let selector = format!("pool={TARGETS}");
                ready.testbed().kubectl(&["drain", "--selector", &selector]).await?;
            }
            Self::Command => {
                // Both programs are in one directory.
                let program = controller.with_file_name("kubectl-drainplan");
                ready.testbed().run(&program, &["drain", "--selector", &format!("pool={TARGETS}")]).await?;
            }
            Self::PlanEach | Self::PlanAll => {
                let plan = PlanRun::create(ready.testbed().client(), "bench", self.spec()).await?;
                plan.ends(PlanPhase::Completed, LIMIT).await.context("the plan")?;
            }
        }
        Ok(began)
    }

    fn spec(self) -> Value {
        let nodes = if self == Self::PlanAll { json!("100%") } else { json!(1) };
        json!({
            "nodes": {"selector": {"matchLabels": {"pool": TARGETS}}},
            // kubectl does not wait for replacements between nodes either.
            "pace": {"maxConcurrentNodes": nodes, "awaitReplacements": false},
            "afterDrain": {"waitFor": "Nothing", "then": "KeepCordoned"},
        })
    }
}

/// A cluster, with a running controller if plans drain.
pub enum Ready {
    Testbed(Testbed),
    Installation(Installation),
}

impl Ready {
    pub fn testbed(&self) -> &Testbed {
        match self {
            Self::Testbed(testbed) => testbed,
            Self::Installation(installation) => &installation.testbed,
        }
    }

    /// Fails when the controller has ended.
    pub fn ensure_alive(&self) -> Result<()> {
        match self {
            Self::Installation(installation) if !installation.controller.runs() => {
                bail!("the controller has ended: {}", installation.controller.log_tail(20))
            }
            _ => Ok(()),
        }
    }
}
