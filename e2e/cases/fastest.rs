//! `pace.awaitCapacity` and `pace.order: Fastest`.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, PlanPhase, names};
use harness::{CaseEnv, Check, Recorder, Template, is_ready, terminating};
use k8s_openapi::api::rbac::v1::ClusterRole;
use kube::ResourceExt as _;
use serde_json::{Value, json};

use super::case::{Case, alone, own, shared};
use super::fleet::ensure_order;
use super::support::{TIMEOUT, over, says};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(takes_only_the_nodes_that_the_cluster_can_spare),
        shared!(a_starting_replacement_holds_back_only_its_owner),
        // Such pods hold back the plans of other cases too.
        alone!(nodes_with_resource_claims_go_one_at_a_time),
        own!(free_devices_let_nodes_go_together),
        own!(a_second_profile_widens_the_plan_until_a_pod_finds_no_node),
        alone!(two_plans_take_turns_with_devices),
        alone!(volumes_stay_below_attach_limits),
    ]
}

/// Three nodes can spare one, and the plan allows all: the preflight warns, and with `pace.awaitCapacity` they go one at a time.
async fn takes_only_the_nodes_that_the_cluster_can_spare(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c"], 3).await?;
    env.namespace.deployment("web", 6, &Template::new()).await?;
    env.namespace.all_ready("web", 6).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["afterDrain"]["waitFor"] = json!("Release");
    spec["pace"] = json!({"maxConcurrentNodes": "100%"});
    spec["preflightOnly"] = json!(true);
    let plan = env.plan("plan", spec).await?;
    plan.shows("a warning that names the field", TIMEOUT, |status| {
        let mut warnings = status.warnings.iter();
        warnings.any(|of| of.reason == "CapacityExceeded" && of.message.contains("pace.awaitCapacity: true"))
    })
    .await?;

    plan.change(json!({"preflightOnly": false, "pace": {"awaitCapacity": true}})).await?;
    says(&plan, &["waits for free capacity until a node in progress is back (pace.awaitCapacity)"]).await?;
    for node in &nodes {
        plan.starts_maintenance(node, TIMEOUT).await?;
        env.namespace.all_ready("web", 6).await?;
        env.annotate_node(node, names::RELEASE, Some(&plan.name)).await?;
    }
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.warnings.is_empty(), "{:?}", status.warnings);
    let [a, b, c] = &nodes;
    ensure_order(&plan, &nodes, &[&[a], &[b], &[c]])
}

const GATE: &str = "e2e.drainplan.dev/open";

/// Waits for so many pods of `web` whose gate is closed, and returns their names.
async fn gated(env: &CaseEnv, count: usize) -> Result<Vec<String>> {
    let pods = Recorder::start(env.namespace.pods(), None).await?;
    pods.until("new pods of web have a node", TIMEOUT, |record| {
        let waiting = record.now.values().filter(|pod| {
            pod.name_any().starts_with("web-")
                && !harness::node_of(pod).is_empty()
                && !is_ready(pod)
                && !terminating(pod)
        });
        let names: Vec<String> = waiting.map(|pod| pod.name_any()).collect();
        if names.len() == count { Check::Found(names) } else { Check::NotYet(format!("{names:?}")) }
    })
    .await
}

/// With `pace.order: Fastest` the node of another owner goes on. After a good replacement a node starts early, and its pod stays while the
/// next one starts or crashes.
async fn a_starting_replacement_holds_back_only_its_owner(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c", "d"], 1).await?;
    let [a, b, c, d] = &nodes;
    env.namespace.deployment("other", 1, &Template::new().only_on(&[d, &env.named("spare")])).await?;
    env.namespace.all_ready("other", 1).await?;
    // Its replacements are overdue after a minute.
    env.namespace.deployment("web", 3, &Template::new().gate(GATE).sim("ready-after", "15s")).await?;
    for pod in gated(&env, 3).await? {
        env.namespace.open_gate(&pod, GATE).await?;
    }
    env.namespace.all_ready("web", 3).await?;
    env.nodes(["spare"], 110).await?;
    let mut spec = over(&nodes, "10m", "KeepCordoned");
    spec["pace"] = json!({"order": "Fastest"});
    let plan = env.plan("plan", spec).await?;
    says(&plan, &["2 of 4 nodes done", "Deployment web has 2 of 3 pods Ready"]).await?;
    ensure_order(&plan, &nodes, &[&[a], &[d]])?;

    // When a replacement has shown that the pods start, the last node is taken early. Its pod stays.
    env.namespace.open_gate(gated(&env, 1).await?.first().context("no pod")?, GATE).await?;
    env.shows("AwaitingReplacement/WillClear/fastest", &plan, "web-").await?;
    ensure_order(&plan, &nodes, &[&[a], &[d], &[b], &[c]])?;
    env.namespace.break_pod(gated(&env, 1).await?.first().context("no pod")?).await?;
    env.shows("AwaitingReplacement/MayClear/fastest", &plan, "web-").await?;
    ensure!(env.accepted()?.len() == 3, "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

async fn minor_version(env: &CaseEnv) -> Result<u32> {
    Ok(env.client().apiserver_version().await?.minor.trim_end_matches('+').parse()?)
}

/// Creates objects, and returns the file that has them.
async fn create(env: &CaseEnv, file: &str, objects: Vec<Value>) -> Result<String> {
    let file = env.installation.testbed.dir().join(env.named(file)).to_string_lossy().into_owned();
    std::fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string())?;
    env.installation.testbed.kubectl(&["create", "-n", &env.name, "-f", &file]).await?;
    Ok(file)
}

async fn delete(env: &CaseEnv, file: &str) -> Result<()> {
    env.installation.testbed.kubectl(&["delete", "--wait=false", "-n", &env.name, "-f", file]).await.map(drop)
}

fn object(api_version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec})
}

/// Returns a Deployment or a StatefulSet whose pods have more in their spec.
fn workload(env: &CaseEnv, kind: &str, name: &str, replicas: usize, more: &Value) -> Value {
    let mut template = Template::new().json(&json!({"app": name}), env.namespace.node_labels());
    json_patch::merge(&mut template["spec"], more);
    let spec =
        json!({"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template});
    object("apps/v1", kind, name, &spec)
}

const DRA: &str = "resource.k8s.io/v1";

/// Returns a DeviceClass with the name of the case, and a ResourceSlice with one GPU for each node.
fn gpus(env: &CaseEnv, nodes: &[String]) -> Vec<Value> {
    let driver = format!("{}.example.com", env.name);
    let selectors = json!({"selectors": [{"cel": {"expression": format!("device.driver == '{driver}'")}}]});
    let slice = |node: &String| {
        let pool = json!({"name": node, "generation": 1, "resourceSliceCount": 1});
        let spec = json!({"driver": driver, "nodeName": node, "pool": pool, "devices": [{"name": "gpu"}]});
        object(DRA, "ResourceSlice", node, &spec)
    };
    nodes.iter().map(slice).chain([object(DRA, "DeviceClass", &env.name, &selectors)]).collect()
}

/// Returns a plan that may take all its nodes at once, and waits for room and for their release.
fn all_at_once(nodes: &[String]) -> Value {
    let mut spec = over(nodes, "15m", "Uncordon");
    spec["afterDrain"]["waitFor"] = json!("Release");
    spec["pace"] = json!({"maxConcurrentNodes": nodes.len(), "awaitCapacity": true});
    spec
}

fn warns(status: &DrainPlanStatus, of: &str) -> bool {
    status.warnings.iter().any(|warning| warning.reason == "CapacityUnknown" && warning.message.contains(of))
}

/// Four nodes with one GPU each, three pods with claims, and a plan for three nodes at once: all pods are Ready during each maintenance.
/// Needs Kubernetes 1.34.
async fn nodes_with_resource_claims_go_one_at_a_time(env: CaseEnv) -> Result<()> {
    ensure!(
        minor_version(&env).await? >= 34,
        "this case needs Kubernetes 1.34, which has resource.k8s.io/v1"
    );
    let nodes = env.nodes(["a", "b", "c"], 110).await?;
    let apps = ["one", "two", "three"];
    let mut objects = gpus(&env, &nodes);
    objects.extend(claiming(&env, &apps));
    let file = create(&env, "objects.json", objects).await?;
    for app in apps {
        env.namespace.all_ready(app, 1).await?;
    }
    env.nodes(["d"], 110).await?;
    let last_gpu =
        create(&env, "gpu.json", gpus(&env, &[env.named("d")]).into_iter().take(1).collect()).await?;

    let plan = env.plan("plan", all_at_once(&nodes)).await?;
    let [a, b, c] = &nodes;
    says(&plan, &["waits for free capacity", "it requests 1 of the devices of"]).await?;
    for node in &nodes {
        plan.starts_maintenance(node, TIMEOUT).await?;
        for app in apps {
            env.namespace.all_ready(app, 1).await?;
        }
        env.annotate_node(node, names::RELEASE, Some(&plan.name)).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_order(&plan, &nodes, &[&[a], &[b], &[c]])?;
    delete(&env, &file).await?;
    delete(&env, &last_gpu).await
}

/// Returns Deployments whose one pod claims a GPU, and the template of the claims.
fn claiming(env: &CaseEnv, apps: &[&str]) -> Vec<Value> {
    let request = json!({"name": "gpu", "exactly": {"deviceClassName": env.name}});
    let template =
        object(DRA, "ResourceClaimTemplate", "gpu", &json!({"spec": {"devices": {"requests": [request]}}}));
    let claims = json!({"resourceClaims": [{"name": "gpu", "resourceClaimTemplateName": "gpu"}]});
    [template]
        .into_iter()
        .chain(apps.iter().map(|app| workload(env, "Deployment", app, 1, &claims)))
        .collect()
}

/// With three free GPUs, three of four nodes are in maintenance together. Without the rights to read devices, the plan is careful again,
/// and a node that had devices stays out. Needs Kubernetes 1.34.
async fn free_devices_let_nodes_go_together(env: CaseEnv) -> Result<()> {
    let (nodes, apps) = (env.nodes(["a", "b", "c", "d"], 110).await?, ["one", "two", "three", "four"]);
    create(&env, "objects.json", [gpus(&env, &nodes), claiming(&env, &apps)].concat()).await?;
    for app in apps {
        env.namespace.all_ready(app, 1).await?;
    }
    let spare = env.nodes(["x", "y", "z"], 110).await?;
    create(&env, "spare.json", gpus(&env, &spare).into_iter().take(spare.len()).collect()).await?;
    let plan = env.plan("plan", all_at_once(&nodes)).await?;
    says(&plan, &["3 in maintenance", "it requests 1 of the devices of"]).await?;
    for app in apps {
        env.namespace.all_ready(app, 1).await?;
    }
    let (testbed, controller) = (&env.installation.testbed, &env.installation.controller);
    let forecast =
        testbed.run(&harness::program("kubectl-drainplan")?, &["forecast", &plan.name, "-o", "json"]).await?;
    ensure!(forecast.contains("other kinds of devices"), "{forecast}");

    // A kubelet deletes the slices of its node when it starts.
    testbed.kubectl(&["delete", "resourceslice", &nodes[0]]).await?;
    let forecast =
        testbed.run(&harness::program("kubectl-drainplan")?, &["forecast", &plan.name, "-o", "json"]).await?;
    ensure!(forecast.contains("lists no devices during its maintenance"), "{forecast}");

    // A role that users maintain themselves may lack `list` or `watch`.
    let roles = kube::Api::<ClusterRole>::all(env.client());
    for (verb, refused) in [("list", "cannot watch resource"), ("get", "cannot list resource")] {
        let mut role = roles.get("drainplan-controller").await?;
        let mut rules = role.rules.iter_mut().flatten();
        let rule = rules.find(|rule| rule.api_groups == Some(vec!["resource.k8s.io".to_owned()]));
        rule.context("no rule for devices")?.verbs = vec![verb.to_owned()];
        roles.replace("drainplan-controller", &kube::api::PostParams::default(), &role).await?;
        harness::in_effect::rules(env.client()).await?;
        env.installation.kill_controller().await?;
        controller.start().await?;
        says(&plan, &["uses resource claims, so it is not known where it fits"]).await?;
        let log = controller.log_tail(200);
        ensure!(log.contains(refused), "{log}");
    }
    ensure!(env.accepted()?.len() == 3, "evictions: {:#?}", env.evictions()?);

    // Devices that cannot be read are not taken for present.
    env.annotate_node(&nodes[0], names::RELEASE, Some(&plan.name)).await?;
    let is_unread = |message: &String| message.contains("cannot list and watch resourceslices");
    plan.shows("the wait for the slices", TIMEOUT, |status| {
        status.nodes.iter().filter_map(|node| node.message.as_ref()).any(is_unread)
    })
    .await
    .map(drop)
}

/// Pods of a second profile of kube-scheduler leave three nodes together. After the profile has refused a node that seemed to fit, nodes go
/// one at a time.
async fn a_second_profile_widens_the_plan_until_a_pod_finds_no_node(env: CaseEnv) -> Result<()> {
    // No pod shows that this profile avoids a node.
    let testbed = &env.installation.testbed;
    let terms = json!({"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "NotIn", "values": [env.named("hidden")]}]}]});
    let affinity = json!({"name": "NodeAffinity", "args": {"addedAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}});
    let config = json!({"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
        "clientConnection": {"kubeconfig": testbed.dir().join("kube-scheduler.kubeconfig")}, "leaderElection": {"leaderElect": false},
        "profiles": [{"schedulerName": "default-scheduler"}, {"schedulerName": "second", "pluginConfig": [affinity]}]});
    let file = testbed.dir().join("profiles.json");
    std::fs::write(&file, config.to_string())?;
    testbed.component("stop", "kube-scheduler").await?;
    let flag = format!("--config={}", file.display());
    testbed
        .run(&harness::in_repository("e2e/testbed"), &["start", testbed.name(), "kube-scheduler", &flag])
        .await?;

    let nodes = env.nodes(["a", "b", "c", "d", "e"], 1).await?;
    create(
        &env,
        "objects.json",
        vec![workload(&env, "Deployment", "train", 5, &json!({"schedulerName": "second"}))],
    )
    .await?;
    env.namespace.all_ready("train", 5).await?;
    env.nodes(["spare"], 3).await?;
    let mut spec = all_at_once(&nodes);
    spec["pace"]["awaitReplacements"] = json!(false);
    let plan = env.plan("plan", spec).await?;
    says(&plan, &["3 in maintenance", "waits for free capacity"]).await?;
    env.namespace.all_ready("train", 5).await?;

    env.nodes(["hidden"], 1).await?;
    plan.shows("the fall back", TIMEOUT, |status| warns(status, "has found no node")).await?;
    env.nodes(["large"], 110).await?;
    env.namespace.all_ready("train", 5).await?;
    says(&plan, &["4 in maintenance", &format!("waits until node {} is back", nodes[0])]).await?;
    for node in &nodes {
        plan.starts_maintenance(node, TIMEOUT).await?;
        env.annotate_node(node, names::RELEASE, Some(&plan.name)).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// Pods request an extended resource from a DeviceClass. The second plan waits for the node of the first, and names its pod. Needs
/// Kubernetes 1.36.
async fn two_plans_take_turns_with_devices(env: CaseEnv) -> Result<()> {
    ensure!(
        minor_version(&env).await? >= 36,
        "this case needs Kubernetes 1.36, which takes extended resources from devices: run TESTBED_K8S=newest e2e/testbed build"
    );
    let nodes = env.nodes(["a", "b"], 110).await?;
    let gpu = json!({format!("deviceclass.resource.kubernetes.io/{}", env.name): 1});
    let container = json!({"name": "main", "image": "registry.example/main:1", "resources": {"limits": gpu}});
    let mut objects = gpus(&env, &nodes);
    objects.push(workload(&env, "Deployment", "train", 2, &json!({"containers": [container]})));
    let file = create(&env, "objects.json", objects).await?;
    env.namespace.all_ready("train", 2).await?;

    // No GPU is free, so the first replacement is Pending until its node is back.
    let [a, b] = &nodes;
    let first = env.plan("first", all_at_once(std::slice::from_ref(a))).await?;
    first.starts_maintenance(a, TIMEOUT).await?;
    // The wait for the replacement of the first plan would come before the one for devices.
    let mut spec = all_at_once(std::slice::from_ref(b));
    spec["pace"]["awaitReplacements"] = json!(false);
    let second = env.plan("second", spec).await?;
    says(&second, &[&format!("waits until node {a} is back"), "requests a resource from a DeviceClass"])
        .await?;
    ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);
    env.annotate_node(a, names::RELEASE, Some(&first.name)).await?;
    second.starts_maintenance(b, TIMEOUT).await?;
    env.namespace.pods_until("train", "a Ready pod", |pods| pods.iter().any(is_ready)).await?;
    env.annotate_node(b, names::RELEASE, Some(&second.name)).await?;
    second.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.namespace.all_ready("train", 2).await?;
    delete(&env, &file).await
}

/// Nine volumes, and three nodes that attach seven each: two nodes go one after the other, with a warning.
async fn volumes_stay_below_attach_limits(env: CaseEnv) -> Result<()> {
    const PODS: usize = 9;
    let nodes = env.nodes(["a", "b", "c"], 110).await?;
    let driver = format!("{}.example.com", env.name);
    let limit = |node: &String| {
        let drivers = json!({"drivers": [{"name": driver, "nodeID": node, "allocatable": {"count": 7}}]});
        object("storage.k8s.io/v1", "CSINode", node, &drivers)
    };
    let mut objects: Vec<Value> = nodes.iter().map(limit).collect();
    let wanted = json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}});
    for number in 0..PODS {
        let (name, claim) = (env.named(&number.to_string()), format!("data-db-{number}"));
        let spec = json!({"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"],
            "csi": {"driver": driver, "volumeHandle": name}, "claimRef": {"namespace": env.name, "name": claim}});
        objects.push(object("v1", "PersistentVolume", &name, &spec));
    }
    let mut set = workload(&env, "StatefulSet", "db", PODS, &json!({}));
    set["spec"]["podManagementPolicy"] = json!("Parallel");
    set["spec"]["volumeClaimTemplates"] = json!([{"metadata": {"name": "data"}, "spec": wanted}]);
    objects.push(set);
    let file = create(&env, "objects.json", objects).await?;
    env.namespace.all_ready("db", PODS).await?;

    // One node has room for all pods, but cannot attach their volumes.
    let [a, b, _] = nodes;
    let nodes = [a, b];
    let plan = env.plan("plan", all_at_once(&nodes)).await?;
    plan.shows("a warning", TIMEOUT, |status| warns(status, "may exceed the attach limits")).await?;
    for node in &nodes {
        plan.starts_maintenance(node, TIMEOUT).await?;
        env.namespace.all_ready("db", PODS).await?;
        env.annotate_node(node, names::RELEASE, Some(&plan.name)).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let [a, b] = &nodes;
    ensure_order(&plan, &nodes, &[&[a], &[b]])?;
    delete(&env, &file).await
}
