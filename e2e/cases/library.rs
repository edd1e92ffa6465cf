//! The example in the documentation of `drainplan_model::api`.

#[path = "../../examples/drain_node.rs"]
#[allow(dead_code, reason = "the case has a client of its own, and does not call main")]
mod example;

use anyhow::{Result, ensure};
use harness::{CaseEnv, Template};

use super::case::{Case, own};
use super::support::TIMEOUT;

pub fn cases() -> Vec<Case> {
    vec![own!(the_example_of_the_api_drains_a_node)]
}

/// The program in the documentation of `api` counts the evictions, and fails for an unknown node.
async fn the_example_of_the_api_drains_a_node(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;
    env.nodes(["b"], 10).await?;
    let evicted = tokio::time::timeout(TIMEOUT, example::drain(env.client(), &a)).await??;
    ensure!(evicted == 2, "{evicted} pods were evicted");
    let missing = tokio::time::timeout(TIMEOUT, example::drain(env.client(), "typo")).await?;
    ensure!(missing.is_err_and(|error| error.to_string().contains("status drain-typo")), "a typo passes");
    Ok(())
}
