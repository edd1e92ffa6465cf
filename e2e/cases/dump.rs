//! `kubectl drainplan dump`: what it leaves out, and what it keeps.

use std::fs;
use std::time::Duration;

use anyhow::{Result, ensure};
use harness::operators::Behavior;
use harness::{CaseEnv, Custom, Template, in_repository};
use kube::api::{Patch, PatchParams};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::case::{Case, own};
use super::drain_command::{run, text};
use super::new_plans::answers;
use super::operators::{claim, kind, operate};
use super::support::TIMEOUT;

const PASSWORD: &str = "hunter2";
const POLL_INTERVAL: Duration = Duration::from_millis(200);

pub fn cases() -> Vec<Case> {
    vec![own!(a_dump_has_no_password_and_gives_the_same_answers)]
}

/// Pods and workloads have a password in each place that can have one. The dump has none, and each command answers from it as from
/// the cluster, also for a user who may list only the most necessary kinds.
async fn a_dump_has_no_password_and_gives_the_same_answers(env: CaseEnv) -> Result<()> {
    const CLUSTERS: Custom = Custom { scaled: true, ..kind("sql.example.dev", "Cluster", "clusters") };
    let testbed = &env.installation.testbed;
    let kubectl = async |line: &str| testbed.kubectl(&line.split(' ').collect::<Vec<_>>()).await;
    let [a, _, _] = env.nodes(["a", "b", "c"], 30).await?;
    kubectl("label nodes --all pool=workers eks.amazonaws.com/nodegroup=workers").await?;
    let planted = plant_passwords(&env).await?;
    claim(&env, "logs").await?;
    env.namespace.stateful_set("logs", 1, &Template::new().claim("logs")).await?;
    let _database =
        operate(&env, &CLUSTERS, ("db", 3), Template::new().apart(), Behavior::SwitchOver).await?;
    for (app, pods) in [("web", 2), ("queue", 1), ("old", 1), ("reboots", 3), ("logs", 1)] {
        env.namespace.all_ready(app, pods).await?;
    }
    env.namespace.budget("all-instances", &["db"], json!({"maxUnavailable": 1})).await?;
    env.namespace.budget_allows("web", 2, 0).await?;
    env.set_cordon(&a, true).await?;
    // The forecasts begin when this window opens, whenever they are made.
    let opens =
        (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(12)).strftime("0 %H * * *").to_string();
    let spec = json!({"nodes": {"selector": {"matchLabels": {"pool": "workers"}}}, "afterDrain": {"then": "Uncordon"},
        "windows": [{"schedule": opens, "duration": "8h"}]});
    let plan = env.plan("plan", spec).await?;
    plan.shows("a phase", TIMEOUT, |status| status.phase.is_some()).await?;

    let kinds = "pods,deploy,rs,rc,sts,ds,jobs,pdb,svc,hpa";
    let whole = kubectl(&format!("get {kinds} -A -o json --show-managed-fields")).await?;
    for place in
        planted.split(|it: char| !it.is_alphanumeric() && it != '-').filter(|word| word.starts_with(PASSWORD))
    {
        ensure!(whole.contains(place), "the cluster lacks {place}");
    }
    let dump = answers(&env, "dump", 0, &[]).await?;
    let leaks: Vec<&str> = dump.lines().filter(|line| line.contains(PASSWORD)).collect();
    ensure!(leaks.is_empty(), "the dump has passwords: {leaks:#?}");
    for kept in [
        r#""seconds":17"#,
        r#""image":"kured""#,
        "/srv/data",
        "/var/lib/data",
        r#""replicas":{"replicas":3"#,
        r#""unread":{}"#,
    ] {
        ensure!(dump.contains(kept), "the dump lacks {kept}:\n{dump}");
    }

    let namespace = &env.name;
    let commands = [
        "budgets -A".to_owned(),
        "doctor".to_owned(),
        format!("doctor -n {namespace}"),
        "explain --all".to_owned(),
        format!("explain {a}"),
        format!("explain {namespace}/logs-0"),
        "status".to_owned(),
        "nodes".to_owned(),
        "forecast".to_owned(),
    ];
    let of_plan = ["forecast", "status"].map(|command| format!("{command} {}", plan.name));
    for command in commands.iter().chain(&of_plan) {
        agrees(&env, command, "").await?;
    }

    let necessary = "pods,pdb,deploy,rs,rc,sts,ds,jobs,nodes,namespaces";
    kubectl(&format!("create clusterrole necessary --verb=list,watch --resource={necessary}")).await?;
    kubectl("create clusterrolebinding necessary --clusterrole=necessary --user=viewer").await?;
    for command in &commands {
        agrees(&env, command, " --as viewer").await?;
    }
    answers(
        &env,
        "dump --as viewer",
        0,
        &["could not be listed: drainplans, horizontalpodautoscalers, leases"],
    )
    .await?;
    Ok(())
}

/// Creates the objects of `passwords.yaml`, and adds what no manifest can have. Returns the text of both.
async fn plant_passwords(env: &CaseEnv) -> Result<String> {
    let file = in_repository("e2e/cases/passwords.yaml");
    // A client-side apply repeats each object in an annotation.
    env.installation.testbed.kubectl(&["apply", "-n", &env.name, "-f", &file.to_string_lossy()]).await?;
    let debugger = json!({"spec": {"ephemeralContainers": [{"name": "debug", "image": "registry.example/debug:1",
        "command": ["hunter2-debug-command"], "env": [{"name": "PASSWORD", "value": "hunter2-debug-variable"}]}]}});
    let status = json!({"status": {
        "message": "hunter2-status",
        "conditions": [{"type": "example.dev/gate", "status": "False", "message": "hunter2-condition"}],
        "containerStatuses": [{"name": "main", "image": "main", "imageID": "", "ready": false, "restartCount": 1,
            "state": {"waiting": {"reason": "CrashLoopBackOff", "message": "hunter2-waiting"}},
            "lastState": {"terminated": {"exitCode": 1, "message": "hunter2-termination"}}}],
    }});
    for (subresource, patch) in [("ephemeralcontainers", &debugger), ("status", &status)] {
        let (pods, params) = (env.namespace.pods(), PatchParams::default());
        pods.patch_subresource(subresource, "crashed", &params, &Patch::Strategic(patch)).await?;
    }
    Ok(format!("{} {debugger} {status}", fs::read_to_string(file)?))
}

/// Requires that a command answers from a new dump as from the cluster. The cluster may still change, so it tries again.
async fn agrees(env: &CaseEnv, command: &str, user: &str) -> Result<()> {
    let file = env.installation.testbed.dir().join("dump.json");
    let plugin = async |line: String| run(env, &line.split(' ').collect::<Vec<_>>()).await;
    let deadline = Instant::now() + TIMEOUT;
    loop {
        fs::write(&file, plugin(format!("dump{user}")).await?.stdout)?;
        let (live, dumped) = tokio::try_join!(
            plugin(format!("{command} -o json{user}")),
            plugin(format!("{command} -o json --from {}", file.display()))
        )?;
        let [one, other] = [&live, &dumped].map(|output| {
            let report = String::from_utf8_lossy(&output.stdout).replace(user, "");
            let mut report: Value = serde_json::from_str(&report).ok()?;
            report.as_object_mut()?.remove("now");
            // A forecast names its source: the context or the file.
            report.pointer_mut("/inputs/cluster").map(Value::take);
            Some((output.status.code(), report))
        });
        if one.is_some() && one == other {
            return Ok(());
        }
        ensure!(
            Instant::now() < deadline,
            "{command}{user}: {}\nbut from the dump: {}",
            text(&live),
            text(&dumped)
        );
        sleep(POLL_INTERVAL).await;
    }
}
