//! Drains beside an imitated Longhorn.

mod imitation;

use anyhow::{Result, ensure};
use drainplan_model::api::{NodePhase, PlanPhase};
use drainplan_simulate::simulate::{DrainPolicy, Longhorn};
use harness::{CaseEnv, Template};
use imitation::Imitation;
use jiff::SignedDuration;
use serde_json::json;

use super::case::{Case, alone};
use super::new_plans::answers;
use super::operators::claim;
use super::paste::paste;
use super::support::{TIMEOUT, over};

const COPY: SignedDuration = SignedDuration::from_secs(3);

pub fn cases() -> Vec<Case> {
    vec![
        alone!(the_last_replica_of_a_volume_holds_only_its_node),
        alone!(each_drain_policy_lets_a_replicated_volume_move),
    ]
}

/// Starts a database with the claim `data`.
async fn database(env: &CaseEnv) -> Result<()> {
    claim(env, "data").await?;
    env.namespace.stateful_set("db", 1, &Template::new().claim("data")).await?;
    env.namespace.all_ready("db", 1).await.map(drop)
}

/// Beside an imitated Longhorn, nine of ten nodes are drained while the first has the only replica of a volume. `drain --dry-run` names the
/// operator and its check.
async fn the_last_replica_of_a_volume_holds_only_its_node(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"], 110).await?;
    let [blocked, ..] = &nodes;
    database(&env).await?;
    let longhorn = Imitation::install(&env, &nodes).await?;
    let volumes =
        Longhorn::new(DrainPolicy::BlockIfContainsLastReplica, COPY).with_volume("data", &[blocked]);
    let work = async {
        let dry_run = format!("drain {blocked} --dry-run=client");
        answers(&env, &dry_run, 3, &["AwaitingOperator", "manifests/checks/longhorn.yaml"]).await?;
        let mut spec = over(&nodes, "15m", "Uncordon");
        spec["timeouts"]["operator"] = json!("20s");
        let plan = env.plan("plan", spec).await?;
        plan.shows("nine nodes that are done", TIMEOUT, |status| {
            status.nodes.iter().filter(|node| node.phase == NodePhase::Done && node.name != *blocked).count()
                == 9
        })
        .await?;
        let evicted = env.accepted()?;
        ensure!(
            !evicted.iter().any(|pod| pod.contains(blocked) || pod.contains("backing-image")),
            "{evicted:?}"
        );
        paste(&env, &plan, "replicas.longhorn.io").await?;
        plan.delete().await
    };
    Box::pin(longhorn.beside(volumes, work)).await?;
    longhorn.uninstall().await
}

/// A plan completes under each of Longhorn's five drain policies.
async fn each_drain_policy_lets_a_replicated_volume_move(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c"], 110).await?;
    let [with_replicas @ .., _] = &nodes;
    database(&env).await?;
    let longhorn = Imitation::install(&env, &nodes).await?;
    for (number, policy) in DrainPolicy::ALL.into_iter().enumerate() {
        let work = async {
            let plan = env.plan(&format!("plan-{number}"), over(with_replicas, "15m", "Uncordon")).await?;
            plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
        };
        Box::pin(longhorn.beside(Longhorn::new(policy, COPY).with_volume("data", with_replicas), work))
            .await?;
    }
    longhorn.uninstall().await
}
