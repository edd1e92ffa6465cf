//! The limits that RBAC and the admission policies set for each account.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use harness::{CaseEnv, Testbed, in_effect};
use serde::Deserialize;

use super::case::{Case, alone, own};

pub fn cases() -> Vec<Case> {
    vec![own!(each_account_has_only_its_documented_rights), alone!(a_kubelet_has_only_its_documented_rights)]
}

/// The requests of one account, as arguments of kubectl. Its writes are dry runs on the server.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Step {
    /// Commands that the administrator runs first. Later steps see their effect too.
    prepare: Vec<String>,
    /// The arguments of `kubectl create token`, for a service account.
    token: Option<String>,
    /// The flags that impersonate any other account.
    flags: String,
    allowed: Vec<String>,
    /// Refused requests, by some words of the refusal.
    refused: BTreeMap<String, Vec<String>>,
}

/// The shipped ServiceAccounts and a tenant send the requests of `accounts.yaml`. The API server refuses what
/// `docs/reference/security.md` rules out. The node has 1,000 labels.
async fn each_account_has_only_its_documented_rights(env: CaseEnv) -> Result<()> {
    // The controller would remove the marks of the test's nodes.
    env.installation.kill_controller().await?;
    follow(&env, &env.installation.testbed, include_str!("accounts.yaml")).await
}

/// A kubelet sends the requests of `kubelet.yaml` to an API server with NodeRestriction.
async fn a_kubelet_has_only_its_documented_rights(env: CaseEnv) -> Result<()> {
    let plugin = "kube-apiserver:enable-admission-plugins=NodeRestriction";
    let flags = ["--no-controller-manager", "--no-scheduler", "--no-kwok", "--arg", plugin];
    let testbed = Testbed::up_with(&format!("kubelet-{}", std::process::id()), &flags).await?;
    follow(&env, &testbed, include_str!("kubelet.yaml")).await
}

/// Runs the steps of a table, and reports all wrong answers.
async fn follow(env: &CaseEnv, testbed: &Testbed, table: &str) -> Result<()> {
    let steps: Vec<Step> = serde_saphyr::from_str(table)?;
    let mut wrong = Vec::new();
    for step in steps {
        for line in &step.prepare {
            kubectl(testbed, &[], line).await?;
        }
        in_effect::rules(testbed.client()).await?;
        let mut account: Vec<String> = step.flags.split_whitespace().map(str::to_owned).collect();
        if let Some(arguments) = &step.token {
            let token = kubectl(testbed, &[], &format!("create token {arguments}")).await?;
            let path = env.installation.kubeconfig_with("guarded", token.trim())?;
            account.push(format!("--kubeconfig={}", path.display()));
        }
        for line in &step.allowed {
            wrong.extend(refusal(testbed, &account, line).await);
        }
        for (words, lines) in &step.refused {
            for line in lines {
                let answer = refusal(testbed, &account, line).await;
                if !answer.as_ref().is_some_and(|text| text.contains(words.as_str())) {
                    wrong.push(format!("{line}: expected the refusal \"{words}\", but got {answer:?}"));
                }
            }
        }
    }
    ensure!(wrong.is_empty(), "{}", wrong.join("\n"));
    Ok(())
}

/// Tries a request, and returns its error.
async fn refusal(testbed: &Testbed, account: &[String], line: &str) -> Option<String> {
    let dry_run = if line.starts_with("get ") { "" } else { "--dry-run=server" };
    kubectl(testbed, account, &format!("{line} {dry_run}")).await.err().map(|error| format!("{error:#}"))
}

/// Runs a line of a table. `$ROOT` is the repository, and `$MANY_KEYS` tests the cost limit of the policies.
async fn kubectl(testbed: &Testbed, account: &[String], line: &str) -> Result<String> {
    let mut arguments = account.to_vec();
    for word in line.split_whitespace() {
        if word == "$MANY_KEYS" {
            arguments.extend((0..1000).map(|number| format!("feature.example.dev/number-{number}=true")));
        } else if let Some(path) = word.strip_prefix("$ROOT/") {
            arguments.push(harness::in_repository(path).display().to_string());
        } else {
            arguments.push(word.to_owned());
        }
    }
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    testbed.kubectl(&arguments).await
}
