//! `kubectl drainplan drain` and `doctor`, which need no controller.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{PlanPhase, names};
use drainplan_model::cluster::{Accept, Notes, manifests};
use futures::future::try_join_all;
use harness::{
    CaseEnv, FaultyProxy, Request, Template, cordoned, drainplan_keys, in_effect, nodes, program, uid,
};
use k8s_openapi::api::admissionregistration::v1::{
    ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
};
use k8s_openapi::api::core::v1::{Node, Pod, ServiceAccount};
use k8s_openapi::api::rbac::v1::{ClusterRole, ClusterRoleBinding};
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, shared, slow};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(killed_drain_leaves_only_its_cordon),
        shared!(commands_and_a_plan_share_nodes),
        shared!(drains_with_the_permissions_of_kubectl_drain),
        shared!(interrupted_drain_says_what_is_left),
        shared!(doctor_corrects_budgets),
        shared!(doctor_spares_an_only_pod),
        shared!(forecast_refuses_what_the_server_refuses),
        shared!(drain_ends_when_the_server_is_silent),
        shared!(reads_nulls_as_kubectl_apply_does),
        shared!(drain_fails_if_its_cordon_is_denied),
        slow!(drains_300_nodes_by_selector),
    ]
}

/// Starts `kubectl drainplan` for a user.
pub(super) fn start(kubeconfig: &Path, user: &str, arguments: &[&str]) -> Result<Child> {
    let mut command = Command::new(program("kubectl-drainplan")?);
    command.args(arguments).env("KUBECONFIG", kubeconfig).env("USER", user);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command.spawn().context("cannot start kubectl-drainplan")
}

pub(super) async fn ended(child: Child) -> Result<Output> {
    Ok(tokio::task::spawn_blocking(move || child.wait_with_output()).await??)
}

/// Runs `kubectl drainplan` as the administrator.
pub(super) async fn run(env: &CaseEnv, arguments: &[&str]) -> Result<Output> {
    ended(start(env.installation.testbed.kubeconfig(), "alice", arguments)?).await
}

pub(super) fn text(output: &Output) -> String {
    String::from_utf8_lossy(&[output.stdout.clone(), output.stderr.clone()].concat()).into_owned()
}

/// The accepted evictions in the case's namespace by `kubectl drainplan`. Fails when a pod was evicted twice by anybody.
fn evictions(env: &CaseEnv) -> Result<Vec<Request>> {
    let mut evictions = env.audit().evictions(&env.name)?;
    evictions.retain(|eviction| eviction.code == 201);
    let pods: BTreeSet<&str> = evictions.iter().filter_map(Request::precondition).collect();
    ensure!(pods.len() == evictions.len(), "a pod was evicted twice: {evictions:#?}");
    evictions.retain(|eviction| eviction.agent.starts_with("kubectl-drainplan/"));
    Ok(evictions)
}

pub(super) async fn node(env: &CaseEnv, name: &str) -> Result<Node> {
    Ok(Api::<Node>::all(env.client()).get(name).await?)
}

/// Returns a template for pods that need a while to start and to end.
fn slow() -> Template {
    Template::new().sim("ready-after", "1s").sim("terminate-after", "1s")
}

/// Creates pods, and a budget that lets one go at a time.
async fn service(env: &CaseEnv, replicas: u32, template: &Template) -> Result<Vec<Pod>> {
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", replicas, template).await?;
    let pods = env.namespace.releasing(env.namespace.all_ready("web", usize::try_from(replicas)?)).await?;
    env.namespace.budget_allows("web", i32::try_from(replicas)?, 1).await?;
    Ok(pods)
}

/// `kubectl drainplan drain` is killed with SIGKILL: the next run finishes the drain. Without a next run the controller removes the expired
/// claim, and the cordon stays.
async fn killed_drain_leaves_only_its_cordon(env: CaseEnv) -> Result<()> {
    let [a] = &env.nodes(["a"], 110).await?;
    service(&env, 6, &Template::new().held()).await?;
    env.nodes(["spare"], 110).await?;
    let kubeconfig = env.installation.testbed.kubeconfig();

    let kill = || async {
        let mut drain = start(kubeconfig, "alice", &["drain", a])?;
        env.node_is_cordoned(a).await?;
        drain.kill()?;
        drain.wait()?;
        let claim = node(&env, a).await?.annotations().get(names::CLAIM).cloned();
        claim.context("the killed command has left no claim")
    };
    // Nobody runs the command again. The claim is made to end now, instead of in three minutes.
    let claim = kill().await?;
    let (head, _) = claim.rsplit_once('/').context("a claim without an end")?;
    env.annotate_node(a, names::CLAIM, Some(&format!("{head}/2026-01-01T00:00:00Z"))).await?;
    env.node_becomes(a, true, &[]).await?;

    // The next run takes over at once.
    env.set_cordon(a, false).await?;
    kill().await?;
    let output = env.namespace.releasing(run(&env, &["drain", a])).await?;
    ensure!(output.status.success(), "the next run has failed: {}", text(&output));
    env.node_becomes(a, true, &[]).await?;
    ensure!(evictions(&env)?.len() >= 6, "evictions: {:#?}", evictions(&env)?);
    Ok(())
}

/// Two people and a plan drain the same nodes at once: all finish, no pod is evicted twice, and nothing but the cordons is left.
async fn commands_and_a_plan_share_nodes(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    service(&env, 6, &slow()).await?;
    env.nodes(["spare"], 110).await?;
    let kubeconfig = env.installation.testbed.kubeconfig();
    // A plan that named the nodes would lift the cordon of a command that was faster.
    let hosts = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": nodes});
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["nodes"] = json!({"selector": {"matchExpressions": [hosts]}});
    let plan = env.plan("plan", spec).await?;
    let drains = ["alice", "alice", "bob"].map(|user| start(kubeconfig, user, &["drain", a, b]));
    let drains = drains.into_iter().collect::<Result<Vec<Child>>>()?;
    for output in try_join_all(drains.into_iter().map(ended)).await? {
        ensure!(output.status.success(), "a drain has failed: {}", text(&output));
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    for node in &nodes {
        env.node_becomes(node, true, &[]).await?;
    }
    evictions(&env).map(drop)
}

/// Creates a service account with the permissions of `kubectl drain`, but with these verbs on nodes and on evictions.
pub(super) async fn grant_drain(
    env: &CaseEnv,
    user: &str,
    on_nodes: &[&str],
    on_evictions: &[&str],
) -> Result<()> {
    env.namespace.add::<ServiceAccount>(json!({"metadata": {"name": user}})).await?;
    let name = format!("{}-{user}", env.name);
    let role = json!({"metadata": {"name": name}, "rules": [
        {"apiGroups": [""], "resources": ["nodes"], "verbs": on_nodes},
        {"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "list"]},
        {"apiGroups": [""], "resources": ["pods/eviction"], "verbs": on_evictions},
        {"apiGroups": ["apps"], "resources": ["daemonsets"], "verbs": ["get"]},
    ]});
    let binding = json!({
        "metadata": {"name": name},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": name},
        "subjects": [{"kind": "ServiceAccount", "name": user, "namespace": env.name}],
    });
    let params = PostParams::default();
    Api::<ClusterRole>::all(env.client()).create(&params, &serde_json::from_value(role)?).await?;
    Api::<ClusterRoleBinding>::all(env.client()).create(&params, &serde_json::from_value(binding)?).await?;
    harness::in_effect::rules(env.client()).await
}

/// A user who may only do what `kubectl drain` does: the node is drained although its budgets cannot be read, and only its own pods are
/// listed.
async fn drains_with_the_permissions_of_kubectl_drain(env: CaseEnv) -> Result<()> {
    let [a] = &env.nodes(["a"], 110).await?;
    env.namespace.daemon_set("agent", &Template::new()).await?;
    service(&env, 3, &slow()).await?;
    env.nodes(["spare"], 110).await?;
    grant_drain(&env, "operator", &["get", "patch"], &["create"]).await?;
    grant_drain(&env, "guest", &["get"], &["create"]).await?;

    // Somebody who may not cordon the node is told so.
    let guest = env.installation.kubeconfig_of(&env.name, "guest").await?;
    let output =
        ended(start(&guest, "carol", &["drain", a, "--ignore-daemonsets", "--timeout=20s"])?).await?;
    let said = text(&output);
    let wanted = [format!("node/{a}: the node could not be cordoned: "), format!("node/{a} is in service")];
    ensure!(
        output.status.code() == Some(3) && wanted.iter().all(|line| said.contains(line)),
        "{}: {said}",
        output.status
    );

    let kubeconfig = env.installation.kubeconfig_of(&env.name, "operator").await?;

    let output = ended(start(&kubeconfig, "carol", &["drain", a, "--ignore-daemonsets"])?).await?;
    let said = text(&output);
    ensure!(output.status.success(), "the drain has failed: {said}");
    ensure!(said.contains("no permission to list"), "it does not say what it cannot see: {said}");
    env.node_becomes(a, true, &[]).await?;
    ensure!(evictions(&env)?.len() == 3, "evictions: {:#?}", evictions(&env)?);
    let user = format!("system:serviceaccount:{}:operator", env.name);
    let lists = env
        .audit()
        .requests(|request| request.user == user && request.verb == "list" && request.resource == "pods")?;
    let is_small = |list: &Request| list.uri.contains("spec.nodeName") || list.uri.ends_with("limit=1");
    ensure!(!lists.is_empty() && lists.iter().all(is_small), "it has listed all pods: {lists:#?}");

    // The command cannot read the budget that blocks it, and shows what the API server says.
    let [b] = &env.nodes(["b"], 110).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("db", 1, &Template::new().only_on(&[b])).await?;
    env.namespace.all_ready("db", 1).await?;
    env.namespace.budget_allows("db", 1, 0).await?;
    let arguments = ["drain", b, "--ignore-daemonsets", "--timeout=20s"];
    let output = ended(start(&kubeconfig, "carol", &arguments)?).await?;
    let said = text(&output);
    ensure!(
        output.status.code() == Some(3)
            && said.contains("A PodDisruptionBudget does not allow this eviction (429)"),
        "{}: {said}",
        output.status
    );
    Ok(())
}

/// Ctrl-C during a drain: no more pods are evicted, the claim is removed, and the output says which node still has pods.
async fn interrupted_drain_says_what_is_left(env: CaseEnv) -> Result<()> {
    let [a] = &env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    // Ctrl-C also ends the reader of a pipe.
    for is_reader_gone in [false, true] {
        let mut drain = start(env.installation.testbed.kubeconfig(), "alice", &["drain", a])?;
        env.node_is_cordoned(a).await?;
        if is_reader_gone {
            drop(drain.stdout.take());
        }
        let interrupted = Command::new("sh").args(["-c", &format!("kill -INT {}", drain.id())]).status()?;
        ensure!(interrupted.success(), "the drain had ended already");
        let output = ended(drain).await?;
        let (said, wanted) =
            (text(&output), format!("node/{a} is cordoned and still has 1 pod; kubectl uncordon {a}"));
        ensure!(output.status.code() == Some(1) && said.contains(&wanted), "{}: {said}", output.status);
        env.node_becomes(a, true, &[]).await?;
        env.installation.testbed.kubectl(&["uncordon", a]).await?;
    }
    ensure!(evictions(&env)?.is_empty(), "evictions: {:#?}", evictions(&env)?);
    Ok(())
}

/// Five budgets that block drains: `doctor --fix --yes` corrects them, a plan drains their nodes, and `doctor --restore` writes them back.
async fn doctor_corrects_budgets(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let budgets = [
        ("ledger", "ledger", json!({"minAvailable": 2})),
        ("sessions", "sessions", json!({"maxUnavailable": 0})),
        // Kubernetes computes mostly the older one of them, and doctor keeps the other one.
        ("team", "thumbs", json!({"minAvailable": 1})),
        ("chart", "thumbs", json!({"maxUnavailable": 1})),
    ];
    for (name, app, fields) in budgets {
        env.namespace.budget(name, &[app], fields).await?;
    }
    env.namespace.budget("reports", &["api", "export"], json!({"maxUnavailable": 1})).await?;
    env.namespace.job("export", &Template::new().sim("complete-after", "0s")).await?;
    for app in ["ledger", "sessions", "thumbs", "api"] {
        env.namespace.deployment(app, 2, &Template::new()).await?;
        env.namespace.all_ready(app, 2).await?;
    }
    env.nodes(["spare"], 110).await?;
    let specs = || async {
        let all = env.namespace.budgets().list(&ListParams::default()).await?;
        anyhow::Ok(
            all.items.into_iter().map(|budget| (budget.name_any(), budget.spec)).collect::<BTreeMap<_, _>>(),
        )
    };
    let before = specs().await?;

    // The backup is written to the working directory.
    let directory = env.installation.testbed.dir().join(&env.name);
    std::fs::create_dir_all(&directory)?;
    let doctor = |arguments: Vec<String>| {
        let (program, directory) = (program("kubectl-drainplan"), directory.clone());
        let (kubeconfig, namespace) = (env.installation.testbed.kubeconfig().to_owned(), env.name.clone());
        async move {
            let mut command = Command::new(program?);
            command.args(["doctor", "--namespace", &namespace]).args(arguments).current_dir(directory);
            command.env("KUBECONFIG", kubeconfig);
            anyhow::Ok(tokio::task::spawn_blocking(move || command.output()).await??)
        }
    };
    let found = doctor(vec![]).await?;
    ensure!(
        found.status.code() == Some(3) && text(&found).contains("corrects 5 of them"),
        "{}",
        text(&found)
    );
    ensure!(specs().await? == before, "doctor has changed a budget without --fix");
    let fixed = doctor(vec!["--fix".to_owned(), "--yes".to_owned()]).await?;
    ensure!(
        fixed.status.success() && text(&fixed).contains("5 PDBs checked, and none blocks a drain"),
        "{}",
        text(&fixed)
    );

    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let backup = std::fs::read_dir(&directory)?.next().context("there is no backup")??.path();
    let restored = doctor(vec!["--restore".to_owned(), backup.display().to_string()]).await?;
    ensure!(restored.status.success(), "{}", text(&restored));
    let after = specs().await?;
    ensure!(after == before, "the budgets were {before:#?} and are {after:#?}");
    Ok(())
}

/// `doctor --fix --yes` corrects the PDB of two replicas, and leaves alone those that hold an only pod: its own, one for two workloads, and one for
/// a pod without an owner. The printed commands correct these. Each run leaves its own backup.
async fn doctor_spares_an_only_pod(env: CaseEnv) -> Result<()> {
    let [node] = env.nodes(["a"], 110).await?;
    for (app, replicas) in [("pair", 2), ("single", 1), ("left", 1), ("right", 1)] {
        env.namespace.deployment(app, replicas, &Template::new()).await?;
        env.namespace.all_ready(app, usize::try_from(replicas)?).await?;
    }
    let bare = json!({"metadata": {"name": "bare", "labels": {"app": "bare"}},
        "spec": {"nodeName": node, "containers": [{"name": "c", "image": "x"}]}});
    env.namespace.add::<k8s_openapi::api::core::v1::Pod>(bare).await?;
    env.namespace.all_ready("bare", 1).await?;
    let budgets: [(&str, &[&str], i32); 4] = [
        ("bare", &["bare"], 1),
        ("pair", &["pair"], 2),
        ("shared", &["left", "right"], 2),
        ("single", &["single"], 1),
    ];
    for (name, apps, pods) in budgets {
        env.namespace.budget(name, apps, json!({"minAvailable": pods})).await?;
        env.namespace.budget_allows(name, pods, 0).await?;
    }
    let changed = async || {
        let all = env.namespace.budgets().list(&ListParams::default()).await?;
        let changed = all.into_iter().filter(|budget| budget.metadata.generation > Some(1));
        anyhow::Ok(changed.map(|budget| budget.name_any()).collect::<Vec<_>>())
    };
    let (code, mut said) = super::paste::plugin(&env, &format!("doctor --fix --yes -n {}", env.name)).await?;
    ensure!(code == Some(3) && changed().await? == ["pair"], "{said}");

    let commands = said.lines().filter(|line| line.starts_with("    kubectl drainplan doctor --fix --yes"));
    let (code, more) = super::paste::shell(&env, &commands.collect::<Vec<_>>().join(" &&")).await?;
    ensure!(code == Some(0) && changed().await?.len() == budgets.len(), "{said}{more}");

    said += &more;
    for file in said.split("--restore ").skip(1).filter_map(|rest| rest.split(' ').next()) {
        let (code, restored) = super::paste::plugin(&env, &format!("doctor --restore {file}")).await?;
        ensure!(code == Some(0), "{restored}");
    }
    for (name, _, pods) in budgets {
        env.namespace.budget_allows(name, pods, 0).await?;
    }
    Ok(())
}

/// `kubectl drainplan forecast` with a plan, a budget and a Deployment that the API server would refuse: each is refused with the server's
/// reason.
async fn forecast_refuses_what_the_server_refuses(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;
    let directory = env.installation.testbed.dir().join(&env.name);
    std::fs::create_dir_all(&directory)?;
    let write = |name: &str, object: Value| {
        let file = directory.join(name);
        std::fs::write(&file, object.to_string())?;
        anyhow::Ok(file.display().to_string())
    };
    let plan = |pace: Value| {
        let mut spec = over(&nodes, "15m", "Uncordon");
        spec["pace"] = pace;
        json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "all"}, "spec": spec})
    };
    let good = write("plan.json", plan(json!({})))?;
    let forecast = async |file: &str, with: Option<&str>| {
        let with = with.into_iter().flat_map(|file| ["--with", file]);
        let arguments = ["forecast", "--namespace", &env.name, "-f", file].into_iter().chain(with);
        run(&env, &arguments.collect::<Vec<_>>()).await
    };
    let output = forecast(&write("pace.json", plan(json!({"maxConcurrentNodes": 0})))?, None).await?;
    let wanted = "refuses DrainPlan all: ";
    ensure!(output.status.code() == Some(1) && text(&output).contains(wanted), "{}", text(&output));

    let deployment = |replicas: i32| json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": replicas}});
    let typo = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web"}, "spec": {"maxUnavailble": 1}});
    // The reader of files does not check this field.
    let mut never_ready = deployment(4);
    never_ready["spec"]["minReadySeconds"] = json!(-1);
    for (object, wanted) in [
        (typo, "PodDisruptionBudget web is refused: spec.maxUnavailble: unknown field"),
        (deployment(-3), "Deployment web is refused: spec.replicas: "),
        (never_ready, "the API server refuses Deployment web: "),
    ] {
        let output = forecast(&good, Some(&write("with.json", object)?)).await?;
        ensure!(output.status.code() == Some(1) && text(&output).contains(wanted), "{}", text(&output));
    }
    let output = forecast(&good, Some(&write("with.json", deployment(4))?)).await?;
    ensure!(output.status.success(), "{}", text(&output));
    Ok(())
}

/// Fields of a Deployment with a null inside, and their values.
const NULLS: &[(&str, &str)] = &[
    ("/metadata/annotations", r#"{"a": "b", "drainplan.dev/note": null}"#),
    ("/metadata/labels", r#"{"a": "b", "version": null}"#),
    ("/spec/selector", r#"{"matchLabels": {"app": "web", "tier": null}, "matchExpressions": null}"#),
    (
        "/spec/selector",
        r#"{"matchExpressions": [{"key": "app", "operator": "In", "values": [null, "web"]}]}"#,
    ),
    ("/spec/selector", r#"{"matchLabels": {"app": "web"}, "matchExpressions": [null]}"#),
    ("/spec/template/metadata/labels", r#"{"app": "web", "version": null}"#),
    ("/spec/template/metadata/labels", r#"{"app": null}"#),
    ("/spec/template/metadata/annotations", r#"{"a": "b", "karpenter.sh/do-not-disrupt": null}"#),
    ("/spec/template/spec/nodeSelector", r#"{"a": "b", "pool": null}"#),
    ("/spec/template/spec/tolerations", r#"[{"key": null, "operator": "Exists", "effect": null}]"#),
    ("/spec/template/spec/tolerations", "[null]"),
    (
        "/spec/template/spec/affinity",
        r#"{"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [null]}}}"#,
    ),
    (
        "/spec/template/spec/containers/0/resources",
        r#"{"requests": {"cpu": null, "memory": "1Gi"}, "limits": null}"#,
    ),
    ("/spec/template/spec/containers/0/lifecycle", r#"{"preStop": {"exec": {"command": ["sleep", null]}}}"#),
];

/// Labels, annotations, selectors and other fields without a value: `doctor --from` reads what the API server stores after `kubectl apply`,
/// and skips what it refuses.
async fn reads_nulls_as_kubectl_apply_does(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let file = testbed.dir().join(format!("{}.json", env.name)).display().to_string();
    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web"},
        "spec": {"minAvailable": 2, "maxUnavailable": null, "selector": {"matchLabels": {"app": "web", "tier": null}}}});
    for (pointer, value) in NULLS {
        let labels = json!({"app": "web"});
        let pod = json!({"metadata": {"labels": labels}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}});
        let mut deployment = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
            "spec": {"replicas": 2, "selector": {"matchLabels": labels}, "template": pod}});
        let change = json!([{"op": "add", "path": pointer, "value": serde_json::from_str::<Value>(value)?}]);
        json_patch::patch(&mut deployment, &serde_json::from_value::<json_patch::Patch>(change)?)?;
        let written = format!("{deployment}\n{budget}");
        std::fs::write(&file, &written)?;

        let apply =
            ["apply", "--namespace", &env.namespace.name, "--dry-run=server", "-o", "json", "-f", &file];
        let applied = testbed.kubectl(&apply).await;
        let doctor = run(&env, &["doctor", "--from", &file]).await?;
        let code = if applied.is_ok() { 3 } else { 1 };
        ensure!(doctor.status.code() == Some(code), "{pointer}: {value}: {applied:?}\n{}", text(&doctor));
        let Ok(applied) = applied else { continue };
        let mut stored: Value = serde_json::from_str(&applied)?;
        let own =
            json!({"metadata": {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": null}}});
        json_patch::merge(&mut stored["items"][0], &own);
        let read = manifests(&file, &written, Accept::Valid, &mut Notes::default());
        for (item, pointer) in [(0, *pointer), (1, "/spec")] {
            let (ours, theirs) = (read[item].object.pointer(pointer), stored["items"][item].pointer(pointer));
            ensure!(ours == theirs, "{pointer}: we read {ours:?}, and the API server stores {theirs:?}");
        }
    }
    Ok(())
}

/// `kubectl drainplan drain --timeout` behind connections that go silent: it ends and says so.
async fn drain_ends_when_the_server_is_silent(env: CaseEnv) -> Result<()> {
    let [a] = &env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    let testbed = &env.installation.testbed;
    let server = testbed.server()?;
    let proxy = FaultyProxy::to(server).await?;
    let original = std::fs::read_to_string(testbed.kubeconfig())?;
    let kubeconfig = testbed.dir().join(format!("{}-kubeconfig", env.name));
    std::fs::write(&kubeconfig, original.replace(&server.to_string(), &proxy.address().to_string()))?;
    let drain = start(&kubeconfig, "alice", &["drain", a, "--timeout=20s"])?;
    env.node_is_cordoned(a).await?;
    proxy.hang();
    proxy.silence();
    let output = ended(drain).await?;
    let said = text(&output);
    let wanted = "the API server has not answered for";
    ensure!(output.status.code() == Some(1) && said.contains(wanted), "{}: {said}", output.status);
    // The command could not remove its claim.
    env.delete_node(a).await
}

/// `kubectl drainplan drain --selector` empties 300 nodes with 600 pods; every pod is evicted once.
async fn drains_300_nodes_by_selector(env: CaseEnv) -> Result<()> {
    const NODES: u32 = 300;
    let names: Vec<String> = (0..NODES).map(|number| env.named(&format!("{number:03}"))).collect();
    let mut labels = env.namespace.node_labels().clone();
    labels.insert("pool".to_owned(), json!(env.name));
    nodes::create(env.client(), &names, &labels, 2).await?;
    let mut originals = BTreeSet::new();
    for service in 0..NODES / 10 {
        let name = format!("web-{service}");
        env.namespace.budget(&name, &[&name], json!({"maxUnavailable": "25%"})).await?;
        env.namespace.deployment(&name, 20, &Template::new()).await?;
        originals.extend(env.namespace.all_ready(&name, 20).await?.iter().map(uid));
    }
    for spare in 0..6 {
        env.nodes([&*format!("spare-{spare}")], 110).await?;
    }
    let output = run(&env, &["drain", "--selector", &format!("pool={}", env.name)]).await?;
    ensure!(output.status.success(), "the drain has failed: {}", text(&output));
    let evicted: BTreeSet<String> =
        evictions(&env)?.iter().filter_map(Request::precondition).map(str::to_owned).collect();
    ensure!(evicted == originals, "{} pods were evicted, of {}", evicted.len(), originals.len());
    let all = Api::<Node>::all(env.client())
        .list(&ListParams::default().labels(&format!("pool={}", env.name)))
        .await?;
    let wrong = all.items.iter().find(|node| !cordoned(node) || !drainplan_keys(node).is_empty());
    ensure!(wrong.is_none(), "a node is not cordoned, or has keys left: {wrong:#?}");
    Ok(())
}

/// An admission policy denies the cordon: `drain` without a timeout ends with the server's message, and evicts no pod.
async fn drain_fails_if_its_cordon_is_denied(env: CaseEnv) -> Result<()> {
    const WHY: &str = "no cordon during the sale";
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    let name = env.named("no-cordon");
    let rule = json!({"apiGroups": [""], "apiVersions": ["v1"], "operations": ["UPDATE"], "resources": ["nodes"], "resourceNames": [a]});
    let policy = json!({"metadata": {"name": name}, "spec": {"matchConstraints": {"resourceRules": [rule]},
        "validations": [{"expression": "!has(object.spec.unschedulable)", "message": WHY}]}});
    let binding =
        json!({"metadata": {"name": name}, "spec": {"policyName": name, "validationActions": ["Deny"]}});
    let policies = Api::<ValidatingAdmissionPolicy>::all(env.client());
    let bindings = Api::<ValidatingAdmissionPolicyBinding>::all(env.client());
    policies.create(&PostParams::default(), &serde_json::from_value(policy)?).await?;
    bindings.create(&PostParams::default(), &serde_json::from_value(binding)?).await?;
    let (nodes, dry_run) = (Api::<Node>::all(env.client()), PatchParams::default().dry_run());
    let cordon = Patch::Merge(json!({"spec": {"unschedulable": true}}));
    in_effect::refusal(WHY, || nodes.patch(&a, &dry_run, &cordon)).await?;

    let output = tokio::time::timeout(TIMEOUT, run(&env, &["drain", &a])).await??;
    let said = text(&output).split_whitespace().collect::<Vec<_>>().join(" ");
    ensure!(!output.status.success() && said.contains(WHY), "{}: {said}", output.status);
    ensure!(evictions(&env)?.is_empty(), "a pod was evicted");
    bindings.delete(&name, &DeleteParams::default()).await?;
    policies.delete(&name, &DeleteParams::default()).await?;
    Ok(())
}
