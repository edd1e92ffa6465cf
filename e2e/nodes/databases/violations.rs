//! Assertions that do not end their case.

use anyhow::{Result, ensure};

use crate::cluster::Cluster;

/// The violated assertions of a case. A case takes minutes, so it goes on for as long as it can.
#[derive(Default)]
pub struct Violations(Vec<String>);

impl Violations {
    pub fn check(&mut self, subject: &str, result: Result<()>) {
        if let Err(error) = result {
            self.0.push(format!("- {subject}: {error:#}"));
        }
    }

    /// Saves the logs, and fails if an assertion was violated.
    pub async fn conclude(mut self, cluster: &Cluster) -> Result<()> {
        self.check("logs", cluster.sh("e2e/nodes/databases/record save").await.map(drop));
        ensure!(self.0.is_empty(), "these assertions are violated:\n{}", self.0.join("\n"));
        Ok(())
    }
}
