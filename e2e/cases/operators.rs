//! Pods that are moved by their operators, and machines that fail.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, PlanPhase, WaitingPod};
use harness::operators::{Behavior, HOST, Operator, Pool, ROLE};
use harness::{
    CaseEnv, Check, Custom, Recorder, Template, Webhook, is_ready, node_of, owned_by, terminating,
};
use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{DeleteParams, Patch, PatchParams, PostParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};
use tokio::sync::watch;

use super::case::{Case, shared};
use super::new_plans::answers;
use super::support::{TIMEOUT, over, report, without_room};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(database_operator_switches_the_primary),
        shared!(storage_operator_releases_the_node),
        shared!(virtual_machine_operator_migrates_the_pod),
        shared!(broker_operator_replaces_pods_one_by_one),
        shared!(waits_until_storage_is_clean),
        shared!(uncordons_when_an_operator_never_reacts),
        shared!(evict_others_empties_a_failing_machine),
        shared!(budgets_never_block_finishing_pods_forever),
        shared!(storage_operator_replaces_its_budget),
        shared!(names_a_single_instance_in_advance),
    ]
}

pub const fn kind(group: &'static str, kind: &'static str, plural: &'static str) -> Custom {
    Custom { group, kind, plural, scaled: false }
}

/// Defines a custom resource and starts an operator for its pods.
pub async fn operate(
    env: &CaseEnv,
    custom: &Custom,
    (name, pods): (&str, usize),
    template: Template,
    manner: Behavior,
) -> Result<Operator> {
    custom.define(env.client()).await?;
    let owner = custom.create(env.client(), &env.name, name, json!({"replicas": pods})).await?;
    let namespace = env.namespace.clone();
    let pool = Pool { namespace, name: name.to_owned(), pods, owner, template, manner };
    let operator = Operator::start(env.client(), pool).await?;
    if pods > 0 {
        env.namespace.releasing(env.namespace.all_ready(name, pods)).await?;
    }
    Ok(operator)
}

/// Returns the smallest number of Ready pods at any event of the record.
fn min_ready(record: &Recorder<Pod>, counts: impl Fn(&Pod) -> bool) -> usize {
    let mut fewest = usize::MAX;
    record.with(|seen| {
        seen.replay(record.listed(), |pods, _| {
            let ready = pods.values().filter(|pod| counts(pod) && is_ready(pod) && !terminating(pod));
            fewest = fewest.min(ready.count());
        });
    });
    fewest
}

async fn record_pods(env: &CaseEnv) -> Result<Recorder<Pod>> {
    Recorder::start(env.namespace.pods(), None).await
}

/// Fails unless `accepted` evictions were accepted, and at most `refused` were refused.
fn ensure_evictions(env: &CaseEnv, accepted: usize, refused: usize) -> Result<()> {
    let all = env.evictions()?;
    let refusals = all.iter().filter(|eviction| eviction.code == 429).count();
    ensure!(env.accepted()?.len() == accepted && refusals <= refused, "evictions: {all:#?}");
    Ok(())
}

/// Fails if drainplan has published a Warning Event in the namespace.
async fn ensure_no_warning(env: &CaseEnv) -> Result<()> {
    let output =
        r#"--output=jsonpath={range .items[*]}{.reportingComponent} {.reason} {.message}{"\n"}{end}"#;
    let query = ["get", "events", "-n", &env.name, "--field-selector=type=Warning", output];
    let events = env.installation.testbed.kubectl(&query).await?;
    ensure!(!events.lines().any(|line| line.starts_with("drainplan")), "{events}");
    Ok(())
}

/// As CloudNativePG: three instances share a node. The replicas leave one at a time, then the role moves, and only then the operator's pod
/// is evicted. There is no Warning Event.
///
/// All three instances and the operator's own pod share a node.
async fn database_operator_switches_the_primary(env: CaseEnv) -> Result<()> {
    const CLUSTERS: Custom = Custom { scaled: true, ..kind("sql.example.dev", "Cluster", "clusters") };
    let nodes = env.nodes(["a"], 110).await?;
    let template = Template::new().sim("ready-after", "1s");
    let operator = operate(&env, &CLUSTERS, ("db", 3), template, Behavior::SwitchOver).await?;
    env.namespace.deployment("operator", 1, &Template::new()).await?;
    env.namespace.all_ready("operator", 1).await?;
    env.namespace.budget_allows("db-primary", 1, 0).await?;
    env.namespace.budget_allows("db", 2, 1).await?;
    let [spare] = env.nodes(["spare"], 110).await?;

    let watched = record_pods(&env).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 4, "evictions: {:#?}", env.evictions()?);
    let promoted = first_event(&watched, |pod| {
        node_of(pod) == spare && pod.labels().get(ROLE).is_some_and(|role| role == "primary")
    })?;
    let stopped = first_event(&watched, |pod| owned_by(pod, "operator") && terminating(pod))?;
    ensure!(promoted < stopped, "the operator's pod has left before the end of the switchover");
    ensure!(min_ready(&watched, |pod| owned_by(pod, "db")) == 2, "two instances were down together");
    ensure_no_warning(&env).await?;
    operator.stop().await?;
    CLUSTERS.delete_definition(env.client()).await
}

/// Returns the number of the first event with such a pod.
fn first_event(record: &Recorder<Pod>, wanted: impl Fn(&Pod) -> bool) -> Result<usize> {
    record.with(|record| record.events.iter().position(|seen| wanted(&seen.object))).context("no such event")
}

/// `doctor`, a preflight and `forecast` name a database with one instance, and its remedy. The plan still tries, and completes without the
/// budget.
async fn names_a_single_instance_in_advance(env: CaseEnv) -> Result<()> {
    const CLUSTERS: Custom = Custom { scaled: true, ..kind("single.example.dev", "Cluster", "clusters") };
    let nodes = env.nodes(["a"], 110).await?;
    claim(&env, "data").await?;
    let operator =
        operate(&env, &CLUSTERS, ("db", 1), Template::new().claim("data"), Behavior::SwitchOver).await?;
    env.namespace.budget_allows("db-primary", 1, 0).await?;
    env.nodes(["spare"], 110).await?;

    answers(&env, &format!("doctor -n {}", env.name), 3, &["BLOCKS NOW", "second instance"]).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["preflightOnly"] = json!(true);
    let plan = env.plan("plan", spec).await?;
    env.shows_and_explains("AwaitingOperator/MayClear/single", &plan, "db-0").await?;
    answers(&env, &format!("forecast {}", plan.name), 3, &["second instance"]).await?;

    plan.change(json!({"preflightOnly": false})).await?;
    env.node_is_cordoned(&nodes[0]).await?;
    env.namespace.budgets().delete("db-primary", &DeleteParams::default()).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    operator.stop().await?;
    CLUSTERS.delete_definition(env.client()).await
}

/// As Rook: two disks are tied to each node under one budget, which the operator replaces during a drain. The disks leave after their user,
/// and never from two nodes together.
///
/// Each node has two disks, and the first one also a pod that is tied to it.
async fn storage_operator_replaces_its_budget(env: CaseEnv) -> Result<()> {
    const CLUSTERS: Custom = kind("disks.example.dev", "Cluster", "clusters");
    let nodes = env.nodes(["a", "b"], 110).await?;
    for (number, node) in nodes.iter().chain(&nodes).enumerate() {
        let labels = json!({"app": "osd", "rook_cluster": "disks", HOST: node, "id": number.to_string()});
        let pod = json!({"nodeSelector": {"kubernetes.io/hostname": node}, "containers": [{"name": "osd", "image": "osd"}]});
        let spec = json!({"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}});
        env.namespace
            .add::<Deployment>(json!({"metadata": {"name": format!("osd-{number}")}, "spec": spec}))
            .await?;
    }
    env.namespace
        .deployment("user", 1, &Template::new().only_on(&[&nodes[0]]).sim("terminate-after", "2s"))
        .await?;
    env.namespace.all_ready("user", 1).await?;
    env.namespace.all_ready("osd", 4).await?;
    let operator = operate(&env, &CLUSTERS, ("osd", 4), Template::new(), Behavior::ByHost).await?;
    env.namespace.budget_allows("osd", 4, 1).await?;

    let watched = record_pods(&env).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let unmounted = watched
        .with(|record| record.events.iter().position(|seen| seen.deleted && owned_by(&seen.object, "user")));
    let stopped = first_event(&watched, |pod| owned_by(pod, "osd") && terminating(pod))?;
    ensure!(unmounted.is_some_and(|at| at < stopped), "a disk has left before its user");
    ensure!(min_ready(&watched, |pod| owned_by(pod, "osd")) == 2, "disks of both nodes were down together");
    ensure_no_warning(&env).await?;
    operator.stop().await?;
    CLUSTERS.delete_definition(env.client()).await
}

/// Creates a claim with a volume that any node can mount.
pub async fn claim(env: &CaseEnv, name: &str) -> Result<()> {
    let volume = env.named(name);
    let volumes: Api<PersistentVolume> = Api::all(env.client());
    let common = json!({"accessModes": ["ReadWriteOnce"], "storageClassName": ""});
    let with = |more: Value| {
        let mut spec = common.clone();
        if let (Some(spec), Value::Object(more)) = (spec.as_object_mut(), more) {
            spec.extend(more);
        }
        spec
    };
    let spec = with(json!({
        "capacity": {"storage": "1Gi"},
        "csi": {"driver": "disks.example.dev", "volumeHandle": volume},
        "claimRef": {"namespace": env.name, "name": name},
    }));
    let object = json!({"metadata": {"name": volume}, "spec": spec});
    volumes.create(&PostParams::default(), &serde_json::from_value(object)?).await?;
    let spec = with(json!({"volumeName": volume, "resources": {"requests": {"storage": "1Gi"}}}));
    env.namespace.add::<PersistentVolumeClaim>(json!({"metadata": {"name": name}, "spec": spec})).await?;
    Ok(())
}

/// As Longhorn: a budget selects the storage pod of a node, and is deleted when no other pod there has a volume. So the other pods are
/// evicted first.
///
/// The storage pod can be evicted only when no other pod on the node has a volume.
async fn storage_operator_releases_the_node(env: CaseEnv) -> Result<()> {
    const MANAGERS: Custom = kind("storage.example.dev", "Manager", "managers");
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    claim(&env, "data").await?;
    env.namespace.stateful_set("db", 1, &Template::new().claim("data")).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    for app in ["db", "web"] {
        env.namespace.all_ready(app, 1).await?;
    }
    let template = Template::new().only_on(&[a]);
    let operator =
        operate(&env, &MANAGERS, ("engine", 1), template, Behavior::ReleaseNode(a.clone())).await?;
    env.namespace.budget_allows("engine", 1, 0).await?;
    env.explains("AwaitingOperator/MayClear/runs", &env.name, "engine-0").await?;
    env.nodes(["spare"], 110).await?;

    let watched = record_pods(&env).await?;
    let plan = env.plan("plan", without_room(over(&nodes, "15m", "KeepCordoned"))).await?;
    env.shows("AwaitingOperator/MayClear/runs", &plan, "engine-0").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_evictions(&env, 3, 1)?;
    let order = watched.with(|record| {
        let gone = record.events.iter().filter(|seen| seen.deleted && node_of(&seen.object) == a);
        gone.map(|seen| seen.object.labels().get("app").cloned().unwrap_or_default()).collect::<Vec<_>>()
    });
    // The other two are evicted together, and either may be gone first.
    let place = |app: &str| order.iter().position(|gone| gone == app).unwrap_or(usize::MAX);
    ensure!(place("db") < place("engine"), "they went in this order: {order:?}");
    let last = env.evictions()?.into_iter().rfind(|eviction| eviction.code == 201);
    ensure!(last.is_some_and(|last| last.name == "engine-0"), "evictions: {:#?}", env.evictions()?);
    operator.stop().await?;
    MANAGERS.delete_definition(env.client()).await
}

/// Registers a webhook for evictions in this case's namespace.
async fn denying(env: &CaseEnv, message: &'static str) -> Result<Webhook> {
    let testbed = &env.installation.testbed;
    let webhook = Webhook::denying(testbed, 429, message).await?;
    webhook.register(testbed, &env.name, None).await?;
    Ok(webhook)
}

/// As KubeVirt: a webhook denies the eviction and starts a second pod, then the first one finishes. The node is drained without an accepted
/// eviction, always with a Ready pod.
async fn virtual_machine_operator_migrates_the_pod(env: CaseEnv) -> Result<()> {
    const MACHINES: Custom = kind("vm.example.dev", "Machine", "machines");
    const MIGRATES: &str = "the eviction has started a migration of the virtual machine";
    let nodes = env.nodes(["a"], 110).await?;
    let webhook = denying(&env, MIGRATES).await?;
    let template = Template::new().empty_dir("run").never_restarted().sim("ready-after", "1s");
    let operator = operate(&env, &MACHINES, ("vm", 1), template, Behavior::Migrate(webhook.denied())).await?;
    env.namespace.budget_allows("vm", 1, 0).await?;
    env.nodes(["spare"], 110).await?;

    let watched = record_pods(&env).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["pods"] = json!({"emptyDir": "Evict"});
    let plan = env.plan("plan", spec).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_evictions(&env, 0, 1)?;
    ensure!(min_ready(&watched, |_| true) == 1, "the machine did not run for a moment");
    operator.stop().await?;
    Webhook::unregister(env.client(), &env.name).await?;
    MACHINES.delete_definition(env.client()).await
}

/// As Strimzi: a webhook denies evictions, and the operator deletes the pods one at a time. Three nodes are drained at once, with at least
/// two Ready pods.
async fn broker_operator_replaces_pods_one_by_one(env: CaseEnv) -> Result<()> {
    const BROKERS: Custom = kind("kafka.example.dev", "PodSet", "podsets");
    const ROLLED: &str = "the pod will be rolled by its operator";
    let nodes = env.nodes(["a", "b", "c"], 1).await?;
    let webhook = denying(&env, ROLLED).await?;
    let template = Template::new().sim("ready-after", "1s").held();
    let manner = Behavior::RollOneByOne(webhook.denied());
    let operator = operate(&env, &BROKERS, ("broker", 3), template, manner).await?;
    env.namespace.budget_allows("broker", 3, 0).await?;
    env.explains("AwaitingOperator/MayClear/answered", &env.name, "broker-0").await?;
    env.nodes(["spare"], 110).await?;

    let watched = record_pods(&env).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["pace"] = json!({"maxConcurrentNodes": 3});
    let plan = env.plan("plan", spec).await?;
    env.shows("AwaitingOperator/MayClear/answered", &plan, "broker-").await?;
    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    ensure_evictions(&env, 0, 3)?;
    ensure!(min_ready(&watched, |_| true) == 2, "they were not rolled one by one");
    operator.stop().await?;
    Webhook::unregister(env.client(), &env.name).await?;
    BROKERS.delete_definition(env.client()).await
}

/// As replicated storage: a budget allows no eviction until the data are clean. No pod is evicted before, and one at a time after that.
///
/// The operator's budget for a Deployment allows no eviction until the data are on all nodes.
async fn waits_until_storage_is_clean(env: CaseEnv) -> Result<()> {
    const CLUSTERS: Custom = kind("files.example.dev", "Cluster", "clusters");
    let nodes = env.nodes(["a", "b"], 1).await?;
    env.namespace.deployment("osd", 2, &Template::new().label("rook_cluster", "files")).await?;
    env.namespace.all_ready("osd", 2).await?;
    let (clean, is_clean) = watch::channel(false);
    let operator =
        operate(&env, &CLUSTERS, ("osd", 2), Template::new(), Behavior::WhenClean(is_clean)).await?;
    env.namespace.budget_allows("osd", 2, 0).await?;

    let watched = record_pods(&env).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    let refused = |_: &_, pod: &WaitingPod| pod.reason == "AwaitingOperator";
    plan.shows_waiting("its operator", TIMEOUT, refused).await?;
    ensure!(env.accepted()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    clean.send_replace(true);
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_evictions(&env, 2, 2)?;
    ensure!(min_ready(&watched, |_| true) == 1, "both were away for a moment");
    operator.stop().await?;
    CLUSTERS.delete_definition(env.client()).await
}

/// timeouts.operator: the node is uncordoned with all pods but a replica, Blocked. It is drained when the budget is deleted.
///
/// Two budgets never allow an eviction: one has a custom resource as its owner, one selects a role. No operator moves
/// the pods, so the node is uncordoned with its other pods, and tried again after a change.
async fn uncordons_when_an_operator_never_reacts(env: CaseEnv) -> Result<()> {
    const CLUSTERS: Custom = kind("silent.example.dev", "Cluster", "clusters");
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    CLUSTERS.define(env.client()).await?;
    let owner = CLUSTERS.create(env.client(), &env.name, "db", json!({})).await?;
    for (budget, labels, owners) in [
        ("db", json!({"app": "db"}), json!([owner])),
        ("sql", json!({"app": "sql", ROLE: "primary"}), json!([])),
    ] {
        let spec = json!({"minAvailable": 1, "selector": {"matchLabels": labels}});
        let budget = json!({"metadata": {"name": budget, "ownerReferences": owners}, "spec": spec});
        env.namespace.add::<PodDisruptionBudget>(budget).await?;
    }
    env.namespace.stateful_set("db", 1, &Template::new()).await?;
    env.namespace.stateful_set("sql", 2, &Template::new()).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    for (app, pods) in [("db", 1), ("sql", 2), ("web", 2)] {
        env.namespace.all_ready(app, pods).await?;
    }
    let primary = Patch::Merge(json!({"metadata": {"labels": {ROLE: "primary"}}}));
    env.namespace.pods().patch("sql-0", &PatchParams::default(), &primary).await?;
    for budget in ["db", "sql"] {
        env.namespace.budget_allows(budget, 1, 0).await?;
    }
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.shows_and_explains("AwaitingOperator/MayClear", &plan, "db-0").await?;
    env.shows_and_explains("AwaitingOperator/MayClear/role", &plan, "sql-0").await?;
    env.namespace
        .pods_until("sql", "the replica has moved", |pods| {
            pods.iter().any(|pod| pod.name_any() == "sql-1" && node_of(pod) != a)
        })
        .await?;
    plan.times_out_after("operator", env.shows("AwaitingOrder/MayClear/operators", &plan, "web-")).await?;
    let uncordoned = plan.until("uncordons the node", TIMEOUT, |status| match report(status, a) {
        Ok(node) if node.phase == NodePhase::Pending => Check::Found(node.clone()),
        Ok(node) if node.phase == NodePhase::Draining => Check::NotYet("it is being drained".to_owned()),
        other => Check::Never(format!("{other:?}")),
    });
    let node = uncordoned.await?;
    let message = node.message.unwrap_or_default();
    let says = "an operator did not move its pod within 1s (timeouts.operator)";
    ensure!(
        node.reason.as_deref() == Some("Blocked") && message.contains(says),
        "{:?}: {message}",
        node.reason
    );
    env.shows("AwaitingOperator/MayClear/timedOut", &plan, "db-0").await?;
    env.node_becomes(a, false, &[]).await?;
    // The replica has left the node of its primary.
    ensure_evictions(&env, 1, 2)?;

    for budget in ["db", "sql"] {
        env.namespace.budgets().delete(budget, &DeleteParams::default()).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_evictions(&env, 5, 3)?;
    CLUSTERS.delete_definition(env.client()).await
}

/// pods.whenBlocked EvictOthers: three of four pods are evicted, and the status names the one whose budget never allows it.
///
/// All pods are evicted that can be. Neither a budget nor a silent operator stops the others.
async fn evict_others_empties_a_failing_machine(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 0})).await?;
    for (app, pods) in [("db", 1), ("web", 3)] {
        env.namespace.deployment(app, pods, &Template::new()).await?;
        env.namespace.all_ready(app, usize::try_from(pods)?).await?;
    }
    env.namespace.budget_allows("db", 1, 0).await?;
    env.nodes(["spare"], 110).await?;

    let mut spec = over(&nodes, "15m", "KeepCordoned");
    spec["pods"] = json!({"whenBlocked": "EvictOthers"});
    spec["onNodeTimeout"] = json!("KeepCordoned");
    let plan = env.plan("plan", spec).await?;
    let one_is_left = plan.shows_waiting("no other pod left", TIMEOUT, |node, _| node.pods_left == 1);
    plan.times_out_after("node", one_is_left).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let node = report(&status, a)?;
    ensure!(node.reason.as_deref() == Some("TimedOut") && node.pods_left == 1, "{node:?}");
    let named: Vec<&str> = node.waiting.iter().map(|pod| pod.reason.as_str()).collect();
    ensure!(named == ["BudgetNeverAllows"], "it waits for {named:?}");
    ensure_evictions(&env, 3, 0)?;
    env.namespace.all_ready("web", 3).await?;
    let stays = env.namespace.all_ready("db", 1).await?;
    ensure!(stays.iter().all(|pod| node_of(pod) == a), "the pod under the budget has moved");
    Ok(())
}

/// Pods that may finish, under two budgets, under one that never allows an eviction, and under one that counts no pod: each has its row,
/// none NeverClears.
///
/// A pod that may finish is never reported as NeverClears.
async fn budgets_never_block_finishing_pods_forever(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    for budget in ["import", "again"] {
        env.namespace.budget(budget, &["import"], json!({"minAvailable": 0})).await?;
    }
    env.namespace.budget("report", &["report"], json!({"minAvailable": 1})).await?;
    env.namespace.budget("task", &["task"], json!({"maxUnavailable": 1})).await?;
    env.namespace.job("import", &Template::new()).await?;
    env.namespace.job("report", &Template::new()).await?;
    env.namespace.pod("task", &Template::new().never_restarted()).await?;
    for app in ["import", "report", "task"] {
        env.namespace.all_ready(app, 1).await?;
    }
    env.namespace.budget_allows("report", 1, 0).await?;

    let spec = json!({"preflightOnly": true, "pods": {"unmanaged": "Evict"}});
    let mut plan = over(&nodes, "15m", "Uncordon");
    if let (Some(plan), Value::Object(spec)) = (plan.as_object_mut(), spec) {
        plan.extend(spec);
    }
    let plan = env.plan("plan", plan).await?;
    env.shows_and_explains("MultipleBudgets/MayClear", &plan, "import-").await?;
    env.shows_and_explains("BudgetNeverAllows/MayClear", &plan, "report-").await?;
    env.shows("BudgetCountsNone/MayClear", &plan, "task").await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}
