//! Help for the drains of others: `kubectl drainplan unblock`, and the controller with `--unblock-namespaces`.

use std::process::{Child, Command, Output};

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{
    CaseEnv, FaultyProxy, Recorder, Template, command, ensure_always_ready, in_effect, in_repository,
    is_ready, node_of, uid,
};
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::events::v1::Event;
use kube::api::{DeleteParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::time::timeout;

use super::case::{Case, own, shared, slow};
use super::deletions::{allow, database};
use super::drain_command::{ended, start, text};
use super::metrics::value;
use super::new_plans::answers;
use super::support::TIMEOUT;
use super::surge::{
    as_controller, denied, deployments, ensure_only_pods_are_written, event, fix_scale, gated, install,
    is_moving, moves, open_gates, settled, with_surge,
};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(lets_kubectl_drain_pass_each_kind_of_budget),
        own!(hands_pods_back_when_a_move_has_lost_its_purpose),
        own!(leaves_serving_pods_when_it_is_killed),
        own!(the_controller_helps_in_the_selected_namespaces),
        own!(restarts_what_cannot_run_twice_and_starts_nothing_for_a_cordon),
        own!(says_when_it_loses_the_server_and_which_pods_it_leaves),
        shared!(commands_say_what_their_user_may_not_read),
        slow!(the_chart_limits_the_controller_to_the_selected_namespaces),
    ]
}

/// A running `unblock`, which ends with the case.
struct Unblock(Option<Child>);

impl Unblock {
    /// Starts it for the namespace of the case, with only the rights of its ClusterRole.
    async fn start(env: &CaseEnv) -> Result<Self> {
        Self::start_with(env, &[]).await
    }

    async fn start_with(env: &CaseEnv, flags: &[&str]) -> Result<Self> {
        let testbed = &env.installation.testbed;
        let role = harness::in_repository("manifests/plugin/unblock-role.yaml").display().to_string();
        testbed.kubectl(&["apply", "--server-side", "-f", &role]).await?;
        let (binding, account) = (env.named("unblock"), format!("--serviceaccount={}:default", env.name));
        testbed.kubectl(&["delete", "clusterrolebinding", &binding, "--ignore-not-found"]).await?;
        let bind = ["create", "clusterrolebinding", &binding, "--clusterrole=drainplan-unblock", &account];
        testbed.kubectl(&bind).await?;
        in_effect::rules(env.client()).await?;
        let kubeconfig = env.installation.kubeconfig_of(&env.name, "default").await?;
        Ok(Self(Some(start(
            &kubeconfig,
            "alice",
            &[&["unblock", "--yes", "-n", &env.name], flags].concat(),
        )?)))
    }

    /// Presses Ctrl-C, and returns all that the command has printed.
    async fn interrupt(self) -> Result<String> {
        self.end_by(&["INT"]).await
    }

    async fn end_by(self, signals: &[&str]) -> Result<String> {
        let output = self.signal(signals).await?;
        ensure!(output.status.success(), "{}: {}", output.status, text(&output));
        Ok(text(&output))
    }

    /// Sends signals, and waits for the end of the command.
    async fn signal(mut self, signals: &[&str]) -> Result<Output> {
        let child = self.0.take().context("no process")?;
        for signal in signals {
            ensure!(
                Command::new("sh")
                    .args(["-c", &format!("kill -{signal} {}", child.id())])
                    .status()?
                    .success()
            );
        }
        ended(child).await
    }
}

impl Drop for Unblock {
    fn drop(&mut self) {
        if let Some(mut child) = self.0.take() {
            drop(child.kill().and_then(|()| child.wait()));
        }
    }
}

async fn kubectl_drain(env: &CaseEnv, node: &str) -> Result<()> {
    let arguments = ["drain", node, "--ignore-daemonsets", "--timeout=4m"];
    env.installation.testbed.kubectl(&arguments).await.map(drop)
}

/// Creates a Deployment with one pod under `maxUnavailable: 0`. Its replacement waits for [`open_gates`].
async fn blocked(env: &CaseEnv, app: &str) -> Result<()> {
    env.namespace.budget(app, &[app], json!({"maxUnavailable": 0})).await?;
    gated(env, app, 1).await?;
    env.namespace.budget_allows(app, 1, 0).await
}

/// Beside `unblock`, the real `kubectl drain` empties a node despite ten kinds of blocking PDB. No workload loses a Ready pod, and only pods
/// are written.
async fn lets_kubectl_drain_pass_each_kind_of_budget(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 110).await?;
    let kinds: [(&str, u32, Value); 10] = [
        ("one", 1, json!({"minAvailable": 1})),
        ("two", 2, json!({"minAvailable": 2})),
        ("none-of-one", 1, json!({"maxUnavailable": 0})),
        ("none-of-three", 3, json!({"maxUnavailable": 0})),
        ("all", 2, json!({"minAvailable": "100%"})),
        ("most", 2, json!({"minAvailable": "80%"})),
        ("with-job", 2, json!({"maxUnavailable": 1})),
        ("scaled", 1, json!({"minAvailable": 1})),
        ("twice", 2, json!({"maxUnavailable": 1})),
        ("crashing", 1, json!({"minAvailable": 1})),
    ];
    for (app, replicas, budget) in &kinds {
        let apps: &[&str] = if *app == "with-job" { &[app, "job"] } else { &[app] };
        env.namespace.budget(app, apps, budget.clone()).await?;
        env.namespace.deployment(app, *replicas, &Template::new().sim("ready-after", "1s")).await?;
    }
    for (app, replicas, _) in &kinds {
        env.namespace.all_ready(app, usize::try_from(*replicas)?).await?;
    }
    env.namespace.budget("again", &["twice"], json!({"maxUnavailable": 1})).await?;
    fix_scale(&env, "scaled").await?;
    let crashing = env.namespace.all_ready("crashing", 1).await?.pop().context("no pod")?;
    env.namespace.break_pod(&crashing.name_any()).await?;
    env.namespace.pods_until("crashing", "a crash", |pods| !pods.iter().any(is_ready)).await?;
    let [spare] = env.nodes(["spare"], 110).await?;
    env.namespace.job("job", &Template::new().only_on(&[&spare]).sim("complete-after", "100ms")).await?;
    let has_ended = |pod: &Pod| pod.status.as_ref().and_then(|of| of.phase.as_deref()) == Some("Succeeded");
    env.namespace.pods_until("job", "its end", |pods| pods.iter().any(has_ended)).await?;
    env.namespace.budget_allows("with-job", 2, 0).await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let events = Recorder::start(Api::<Event>::namespaced(env.client(), &env.name), None).await?;
    let unblock = Unblock::start(&env).await?;
    // kubectl does not repeat the eviction of a pod under two PDBs. No pod of this node can be evicted, so the cordon starts their moves.
    env.set_cordon(&a, true).await?;
    let has_left = |pods: &[Pod]| pods.iter().all(|pod| node_of(pod) == spare);
    env.namespace.pods_until("twice", "both pods on the spare node", has_left).await?;
    let drained = kubectl_drain(&env, &a).await;
    let printed = unblock.interrupt().await?;
    drained.context(printed.clone())?;
    ensure!(printed.ends_with("replacements first.\n"), "{printed}");
    event(&events, "PodMoving", "Deployment none-of-three").await?;
    for (app, replicas, _) in kinds {
        let replicas = usize::try_from(replicas)?;
        ensure_always_ready(&watched, app, if app == "crashing" { 0 } else { replicas })?;
        let pods = settled(&env, app, replicas).await?;
        ensure!(pods.iter().all(|pod| node_of(pod) == spare), "{app} has not moved");
    }
    ensure_only_pods_are_written(&env)
}

/// A rollout, a scale to zero, the deletion of the Deployment, an uncordon and Ctrl-C each end a move, and leave the right pods.
async fn hands_pods_back_when_a_move_has_lost_its_purpose(env: CaseEnv) -> Result<()> {
    let [b] = env.nodes(["b"], 1).await?;
    blocked(&env, "uncordoned").await?;
    let [a] = env.nodes(["a"], 4).await?;
    let apps = ["rolled", "stopped", "deleted", "interrupted", "uncordoned"];
    for app in apps.into_iter().filter(|app| *app != "uncordoned") {
        blocked(&env, app).await?;
    }
    env.nodes(["spare"], 110).await?;
    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let unblock = Unblock::start(&env).await?;
    env.set_cordon(&a, true).await?;
    env.set_cordon(&b, true).await?;
    for app in apps {
        moves(&env, app).await?;
    }

    let version = json!({"spec": {"template": {"metadata": {"labels": {"version": "2"}}}}});
    deployments(&env).patch("rolled", &PatchParams::default(), &Patch::Merge(version)).await?;
    let is_new = |pod: &Pod| pod.labels().contains_key("version");
    let has_both = |pods: &[Pod]| pods.len() == 2 && pods.iter().any(is_new) && !pods.iter().any(is_moving);
    env.namespace.pods_until("rolled", "one pod of each version", has_both).await?;
    open_gates(&env, "rolled", 2).await?;
    ensure!(settled(&env, "rolled", 1).await?.iter().all(is_new), "the old version stays");

    env.namespace.scale("stopped", 0).await?;
    settled(&env, "stopped", 0).await?;
    deployments(&env).delete("deleted", &DeleteParams::default()).await?;
    settled(&env, "deleted", 0).await?;

    let first = moves(&env, "uncordoned").await?;
    env.set_cordon(&b, false).await?;
    ensure!(settled(&env, "uncordoned", 1).await?.iter().map(uid).eq([uid(&first)]));

    let first = moves(&env, "interrupted").await?;
    let printed = unblock.interrupt().await?;
    ensure!(printed.contains("Started 5 replacements first and handed 1 pod back"), "{printed}");
    ensure!(settled(&env, "interrupted", 1).await?.iter().map(uid).eq([uid(&first)]));
    ["rolled", "uncordoned", "interrupted"]
        .into_iter()
        .try_for_each(|app| ensure_always_ready(&watched, app, 1))
}

/// `unblock` is killed during two moves. `status` shows the moving pods, the next `unblock` ends the move on an uncordoned node, which
/// `doctor` has named. It ends the other one when its terminal is closed. `clean-nodes` ends a move too.
async fn leaves_serving_pods_when_it_is_killed(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 1).await?;
    blocked(&env, "cart").await?;
    let [b] = env.nodes(["b"], 1).await?;
    blocked(&env, "ledger").await?;
    env.nodes(["spare"], 110).await?;
    let line = format!("unblock --dry-run -n {}", env.name);
    answers(&env, &line, 0, &["can start first for 2 workloads", "1 pod under PDB cart"]).await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let unblock = Unblock::start(&env).await?;
    for (node, app) in [(&a, "cart"), (&b, "ledger")] {
        env.set_cordon(node, true).await?;
        moves(&env, app).await?;
    }
    drop(unblock);
    answers(&env, "status", 0, &["2 moving pods"]).await?;
    env.set_cordon(&a, false).await?;
    let pod = moves(&env, "cart").await?.name_any();
    answers(&env, "status", 0, &["no program seems to look after it"]).await?;
    answers(&env, "doctor", 3, &[&pod]).await?;

    let unblock = Unblock::start(&env).await?;
    settled(&env, "cart", 1).await?;
    unblock.end_by(&["HUP", "HUP"]).await?;
    settled(&env, "ledger", 1).await?;

    let unblock = Unblock::start(&env).await?;
    moves(&env, "ledger").await?;
    drop(unblock);
    answers(&env, "clean-nodes --yes", 0, &[]).await?;
    settled(&env, "ledger", 1).await?;
    ["cart", "ledger"].into_iter().try_for_each(|app| ensure_always_ready(&watched, app, 1))
}

/// With `--unblock-namespaces` and the component surge, `kubectl drain` empties a node. An Event and the metrics show the move. A pod in a
/// namespace without the label does not move.
async fn the_controller_helps_in_the_selected_namespaces(env: CaseEnv) -> Result<()> {
    install(&env, "surge").await?;
    let [b] = env.nodes(["b"], 1).await?;
    let other = env.another_namespace("other").await?;
    other.budget("db", &["db"], json!({"minAvailable": 1})).await?;
    other.deployment("db", 1, &Template::new()).await?;
    other.all_ready("db", 1).await?;
    let [a] = env.nodes(["a"], 1).await?;
    blocked(&env, "cart").await?;
    env.nodes(["spare"], 110).await?;
    env.installation.testbed.kubectl(&["label", "namespace", &env.name, "unblock=true"]).await?;
    env.set_cordon(&b, true).await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let events = Recorder::start(Api::<Event>::namespaced(env.client(), &env.name), None).await?;
    env.installation.kill_controller().await?;
    let controller = env.installation.controller.with(&["--unblock-namespaces", "unblock=true"])?;
    controller.start().await?;
    let measures = async |extra_pods: f64| {
        let is_expected = |text: &str| {
            value(text, "drainplan_extra_pods") == Some(extra_pods)
                && value(text, "drainplan_move_steps_total{step=\"begun\"}") == Some(1.0)
        };
        controller.answers("/metrics", &format!("{extra_pods} moving pods"), TIMEOUT, is_expected).await
    };
    let replace = async {
        event(&events, "PodMoving", "its replacement starts first").await?;
        measures(1.0).await?;
        open_gates(&env, "cart", 2).await
    };
    tokio::try_join!(kubectl_drain(&env, &a), replace)?;
    measures(0.0).await?;
    ensure_always_ready(&watched, "cart", 1)?;
    ensure!(!other.all_ready("db", 1).await?.iter().any(is_moving), "a pod of another namespace moves");
    ensure_only_pods_are_written(&env)
}

/// A cordon starts nothing while the node has a pod that can be evicted. Beside `unblock --restart`, `kubectl drain` then empties the node
/// of a StatefulSet of three, of which two pods are always Ready.
async fn restarts_what_cannot_run_twice_and_starts_nothing_for_a_cordon(env: CaseEnv) -> Result<()> {
    let [b] = env.nodes(["b"], 1).await?;
    blocked(&env, "witness").await?;
    let [a] = env.nodes(["a"], 110).await?;
    // kubectl tries every 5 s, and would miss a pod that is back under its name by then.
    database(&env, &Template::new().sim("ready-after", "1s").sim("terminate-after", "8s")).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;
    let line = format!("unblock --dry-run --restart -n {}", env.name);
    answers(&env, &line, 3, &["stays blocked by PDB db", "allow-delete=true"]).await?;
    allow(&env, &env.name).await?;
    answers(&env, &line, 0, &["restart of 3 pods under PDB db", "short of one pod", "only by its name"])
        .await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let unblock = Unblock::start_with(&env, &["--restart"]).await?;
    env.set_cordon(&a, true).await?;
    // The move on the node that is cordoned later shows that the command has seen both cordons.
    env.set_cordon(&b, true).await?;
    moves(&env, "witness").await?;
    ensure_always_ready(&watched, "db", 3)?;
    env.set_cordon(&b, false).await?;
    let drained = kubectl_drain(&env, &a).await;
    let printed = unblock.interrupt().await?;
    drained.context(printed.clone())?;
    ensure!(printed.contains("restarted 3 pods"), "{printed}");
    let events = format!(
        "get events -n {} --field-selector reason=PodRestarted,involvedObject.name=db -o name",
        env.name
    );
    let events = env.installation.testbed.kubectl(&events.split(' ').collect::<Vec<_>>()).await?;
    ensure!(events.lines().count() == 3, "the PDB has these Events: {events}");
    ensure_always_ready(&watched, "db", 2)?;
    ensure_only_pods_are_written(&env)
}

/// `unblock` says that the API server is gone, and shows its rows again when the server is back. A second Ctrl-C names the pod that it leaves.
async fn says_when_it_loses_the_server_and_which_pods_it_leaves(env: CaseEnv) -> Result<()> {
    const OPEN: &str = "the PDB now allows an eviction";
    const LOST: &str = "The API server does not answer";
    let [a] = env.nodes(["a"], 110).await?;
    blocked(&env, "cart").await?;
    env.nodes(["spare"], 110).await?;
    let testbed = &env.installation.testbed;
    let (server, kubeconfig) = (testbed.server()?, testbed.dir().join(env.named("kubeconfig")));
    let proxy = FaultyProxy::to(server).await?;
    let original = std::fs::read_to_string(testbed.kubeconfig())?;
    std::fs::write(&kubeconfig, original.replace(&server.to_string(), &proxy.address().to_string()))?;
    let mut child = start(&kubeconfig, "alice", &["unblock", "--yes", "-n", &env.name])?;
    let stdout = tokio::process::ChildStdout::from_std(child.stdout.take().context("no output")?)?;
    let unblock = Unblock(Some(child));
    let mut lines = BufReader::new(stdout).lines();
    let mut prints = async |text: &str| {
        while let Some(line) = timeout(TIMEOUT, lines.next_line()).await.context(text.to_owned())?? {
            if line.contains(text) {
                return Ok(());
            }
        }
        bail!("the command has ended without {text:?}")
    };

    env.set_cordon(&a, true).await?;
    let pod = moves(&env, "cart").await?.name_any();
    open_gates(&env, "cart", 2).await?;
    prints(OPEN).await?;
    proxy.hang();
    proxy.reset();
    prints(LOST).await?;
    proxy.heal();
    proxy.reset();
    prints(OPEN).await?;

    proxy.hang();
    proxy.reset();
    prints(LOST).await?;
    let said = text(&unblock.signal(&["INT", "TERM"]).await?);
    ensure!(said.contains(&format!("not handed back: {}/{pod}", env.name)), "{said}");
    Ok(())
}

/// With a selector in `unblockNamespaces`, the API server lets the controller move only the pods of these namespaces, unless plans need
/// `components.surge`. A move ends when its namespace loses the label. `HELM` names a ready Helm.
async fn the_chart_limits_the_controller_to_the_selected_namespaces(env: CaseEnv) -> Result<()> {
    const REFUSAL: &str = "set components.surge=true";
    let testbed = &env.installation.testbed;
    let [a] = env.nodes(["a"], 110).await?;
    blocked(&env, "cart").await?;
    let pod = settled(&env, "cart", 1).await?.pop().context("no pod")?.name_any();
    env.nodes(["spare"], 110).await?;
    testbed.kubectl(&["label", "namespace", &env.name, "team=shop", "example.com/tier=1"]).await?;

    let pods: Api<Pod> = Api::namespaced(as_controller(&env).await?, &env.name);
    let set =
        env.namespace.pods().get(&pod).await?.owner_references().first().context("no owner")?.uid.clone();
    let hand_over = json!({"metadata": {
        "labels": {names::TEMPLATE_HASH: null},
        "annotations": {names::MOVE: json!({"replicaSetUID": set}).to_string()},
        "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "cart", "uid": "1", "controller": true}],
    }});
    for (selector, has_surge, is_allowed) in [
        ("team=mail", false, false),
        ("team=mail", true, true),
        ("*", false, true),
        ("team == shop", false, true),
        ("team!=shop", false, false),
        ("team in (mail, shop),example.com/tier, !legacy,zone!=a,zone notin (a,b)", false, true),
        ("team notin (mail,shop)", false, false),
        ("team,!example.com/tier", false, false),
        ("team=shop,legacy", false, false),
        ("zone=", false, false),
    ] {
        apply_components(&env, selector, has_surge).await?;
        let answer = pods.patch(&pod, &PatchParams::default().dry_run(), &Patch::Merge(&hand_over)).await;
        let result = if is_allowed { answer.map(drop).map_err(Into::into) } else { denied(answer, REFUSAL) };
        result.with_context(|| format!("unblockNamespaces: {selector}, components.surge: {has_surge}"))?;
    }

    apply_components(&env, "team=shop", false).await?;
    env.installation.kill_controller().await?;
    let controller = env.installation.controller.with(&["--unblock-namespaces", "team=shop"])?;
    controller.start().await?;
    env.set_cordon(&a, true).await?;
    moves(&env, "cart").await?;
    testbed.kubectl(&["label", "namespace", &env.name, "team-"]).await?;
    ensure!(settled(&env, "cart", 1).await?.iter().all(|left| left.name_any() == pod), "pod {pod} is gone");
    env.set_cordon(&a, false).await?;

    let plan = env.plan("plan", with_surge(std::slice::from_ref(&a), "15m")).await?;
    plan.shows_waiting("the refusal", TIMEOUT, |_, pod| pod.message.contains(REFUSAL)).await?;
    apply_components(&env, "team=shop", true).await?;
    // A new spec ends the pause after a failed attempt.
    plan.change(json!({"timeouts": {"node": "20m"}})).await?;
    open_gates(&env, "cart", 2).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// Applies the roles and the policies that the chart renders for `unblockNamespaces` and `components.surge`.
async fn apply_components(env: &CaseEnv, selector: &str, has_surge: bool) -> Result<()> {
    let mut helm = if let Some(program) = std::env::var_os("HELM") {
        Command::new(program)
    } else {
        let mut tool = Command::new(in_repository("hack/tool"));
        tool.arg("helm");
        tool
    };
    helm.args(["template", "drainplan", "--kube-version=1.30.0"]).arg(in_repository("charts/drainplan"));
    helm.args(["--namespace=drainplan-system", "--show-only=templates/options.yaml"]);
    helm.arg(format!("--set-literal=unblockNamespaces={selector}"));
    helm.arg(format!("--set=components.surge={has_surge}"));
    let file = env.installation.testbed.dir().join("components.yaml");
    std::fs::write(&file, command(helm).await?)?;
    env.installation.testbed.kubectl(&["apply", "--server-side", "-f", &file.display().to_string()]).await?;
    in_effect::rules(env.client()).await
}

/// Without the rights, `forecast -n` gives no advice to use `-n`, and `unblock --dry-run` promises no move. `dump` refuses a misspelt namespace.
async fn commands_say_what_their_user_may_not_read(env: CaseEnv) -> Result<()> {
    env.nodes(["a"], 110).await?;
    blocked(&env, "web").await?;
    env.nodes(["spare"], 110).await?;
    let kubeconfig = env.installation.kubeconfig_of(&env.name, "default").await?;
    let says = async |arguments: &[&str], code: i32, part: &str| {
        let output = ended(start(&kubeconfig, "alice", arguments)?).await?;
        let words = text(&output).split_whitespace().collect::<Vec<_>>().join(" ");
        ensure!(output.status.code() == Some(code) && words.contains(part), "{}: {words}", output.status);
        Ok(())
    };
    says(&["forecast", "-n", &env.name], 1, "whatever -n says").await?;

    let (testbed, role) = (&env.installation.testbed, env.named("no-quotas"));
    let kinds = "--resource=nodes,namespaces,pods,services,replicationcontrollers,poddisruptionbudgets,replicasets,deployments,\
                 statefulsets,daemonsets,jobs,horizontalpodautoscalers";
    testbed.kubectl(&["create", "clusterrole", &role, "--verb=get,list,watch", kinds]).await?;
    let (role_flag, account) =
        (format!("--clusterrole={role}"), format!("--serviceaccount={}:default", env.name));
    testbed.kubectl(&["create", "clusterrolebinding", &role, &role_flag, &account]).await?;
    in_effect::rules(env.client()).await?;
    says(&["unblock", "--dry-run", "-n", &env.name], 3, &format!("? {}/web", env.name)).await?;
    says(&["dump", "-n", &env.named("misspelt")], 1, "there is no namespace").await
}
