//! The admission policy that warns of a PDB which can never allow an eviction.

use anyhow::{Result, ensure};
use harness::CaseEnv;
use serde_json::{Value, json};

use super::case::{Case, shared};

pub fn cases() -> Vec<Case> {
    vec![shared!(kubectl_warns_of_a_budget_that_allows_nothing)]
}

/// Whether `kubectl apply` of a PDB with these changes prints the warning.
async fn warns(env: &CaseEnv, name: &str, changes: Value) -> Result<bool> {
    let mut budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"namespace": env.name, "name": name}, "spec": {"selector": {"matchLabels": {"app": name}}}});
    json_patch::merge(&mut budget, &changes);
    let testbed = &env.installation.testbed;
    let file = testbed.dir().join(env.named("budget.json"));
    std::fs::write(&file, budget.to_string())?;
    match testbed.kubectl(&["apply", "--warnings-as-errors", "-f", &file.display().to_string()]).await {
        Err(error) if format!("{error:#}").contains("can never allow an eviction") => Ok(true),
        result => result.map(|_| false),
    }
}

/// `kubectl apply` prints a warning for maxUnavailable 0 or 0% and for minAvailable 100%, and stores the PDB. The PDBs of operators get
/// none, and neither does an update that leaves the spec alone.
async fn kubectl_warns_of_a_budget_that_allows_nothing(env: CaseEnv) -> Result<()> {
    let shut = json!({"maxUnavailable": 0});
    let owned = |api_version: &str, kind: &str| {
        let owner = json!({"apiVersion": api_version, "kind": kind, "name": "x", "uid": "1"});
        json!({"metadata": {"ownerReferences": [owner]}, "spec": shut})
    };
    for (name, changes, expected) in [
        ("zero", json!({"spec": shut}), true),
        ("zero", json!({"metadata": {"labels": {"team": "a"}}, "spec": shut}), false),
        ("no-share", json!({"spec": {"maxUnavailable": "0%"}}), true),
        ("all", json!({"spec": {"minAvailable": "100%"}}), true),
        ("one", json!({"spec": {"maxUnavailable": 1}}), false),
        ("one", json!({"spec": shut}), true),
        ("hundred", json!({"spec": {"minAvailable": 100}}), false),
        ("db-primary", owned("postgresql.cnpg.io/v1", "Cluster"), false),
        ("bus-kafka", owned("kafka.strimzi.io/v1", "Kafka"), false),
        ("rook-ceph-mon-pdb", json!({"spec": shut}), false),
    ] {
        ensure!(warns(&env, name, changes.clone()).await? == expected, "PDB {name} with {changes}");
    }
    env.installation.testbed.kubectl(&["get", "pdb", "-n", &env.name, "zero"]).await.map(drop)
}
