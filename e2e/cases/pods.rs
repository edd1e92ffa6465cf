//! Which pods are evicted, and which pods prevent a drain.

use anyhow::{Context as _, Result, bail, ensure};
use drainplan::controller::protobuf;
use drainplan_model::api::{NodeReason, NodeStatus, PlanPhase, WaitingPod};
use drainplan_model::cluster::{Watched, WireObject, kinds};
use futures::{Stream, StreamExt as _, TryStreamExt as _};
use harness::{CaseEnv, Check, Recorder, Template, in_effect, is_ready, node_of, terminating, uid};
use k8s_openapi::api::admissionregistration::v1::{
    ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
};
use k8s_openapi::api::node::v1::RuntimeClass;
use kube::api::{DeleteParams, Patch, PatchParams, PostParams};
use kube::runtime::watcher::{self, Config, Event, watcher};
use kube::{Api, Client, ResourceExt};
use serde_json::{Value, json};
use tokio::time::timeout;

use super::case::{Case, shared};
use super::support::{TIMEOUT, blocked_plan, idles, over, report, waiting, without_room};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(finished_pods_do_not_block_a_node),
        shared!(bare_pods_and_local_data_need_permission),
        shared!(finalizer_blocks_a_node_until_its_deadline),
        shared!(does_not_evict_a_pod_again_on_its_new_node),
        shared!(reads_pods_alike_from_protobuf_and_json),
    ]
}

/// A Job's finished pod stays, and the node is drained.
async fn finished_pods_do_not_block_a_node(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.job("report", &Template::new().sim("complete-after", "1s")).await?;
    let finished = env.namespace.pods_until("report", "Succeeded", |pods| {
        let phase = |pod: &k8s_openapi::api::core::v1::Pod| pod.status.as_ref()?.phase.clone();
        pods.len() == 1 && pods.iter().all(|pod| phase(pod).as_deref() == Some("Succeeded"))
    });
    let finished = finished.await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);
    let job = finished.first().context("no pod of the Job")?;
    let still = env.namespace.pods().get_opt(&job.name_any()).await?;
    ensure!(still.is_some_and(|pod| uid(&pod) == uid(job) && !terminating(&pod)), "the Job's pod is gone");
    Ok(())
}

/// A pod without a controller and one with an emptyDir: the plan refuses them at first, and evicts them when `spec.pods` allows it.
async fn bare_pods_and_local_data_need_permission(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    env.namespace.pod("bare", &Template::new().only_on(&[a])).await?;
    let cache = Template::new().only_on(&[b]).empty_dir("scratch");
    env.namespace.deployment("cache", 1, &cache).await?;
    let bare = env.namespace.all_ready("bare", 1).await?;
    let cache = env.namespace.all_ready("cache", 1).await?;
    let watched = env.record_nodes().await?;

    let refusing = blocked_plan(&env, "refusing", over(&nodes, "15m", "KeepCordoned")).await?;
    let blockers = [(a, &bare, "Unmanaged/NeverClears"), (b, &cache, "LocalData/NeverClears")];
    for (_, pods, row) in blockers {
        env.explains(row, &env.name, &pods.first().context("no pod")?.name_any()).await?;
    }
    refusing.times_out_after("node", idles(&refusing)).await?;
    let status = refusing.ends(PlanPhase::Failed, TIMEOUT).await?;
    for (node, pods, row) in blockers {
        let report = report(&status, node)?;
        let failed_as = report.reason.as_deref();
        ensure!(failed_as == Some(NodeReason::Blocked.as_str()), "node {node} failed as {failed_as:?}");
        let pod = pods.first().context("no pod")?.name_any();
        env.says_for_next_plan(row, waiting(report, &pod)?)?;
        env.ensure_untouched(&watched, node)?;
    }

    let mut allowing = without_room(over(&nodes, "15m", "KeepCordoned"));
    if let Some(spec) = allowing.as_object_mut() {
        spec.insert("pods".to_owned(), json!({"unmanaged": "Evict", "emptyDir": "Evict"}));
    }
    let allowing = env.plan("allowing", allowing).await?;
    allowing.ends(PlanPhase::Completed, TIMEOUT).await?;
    let mut accepted = env.accepted()?;
    let mut expected: Vec<String> = bare.iter().chain(&cache).map(uid).collect();
    accepted.sort();
    expected.sort();
    ensure!(accepted == expected, "evicted were {accepted:?}, and the pods are {expected:?}");
    Ok(())
}

/// A pod with a finalizer is evicted once: FinalizerHolds, and the node is uncordoned at its deadline.
async fn finalizer_blocks_a_node_until_its_deadline(env: CaseEnv) -> Result<()> {
    const HELD_BY: &str = "e2e.drainplan.dev/hold";
    let nodes = env.nodes(["a"], 1).await?;
    let [node] = &nodes;
    env.namespace.deployment("web", 1, &Template::new().finalizer(HELD_BY)).await?;
    let pods = env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    plan.times_out_after("node", env.shows("FinalizerHolds/MayClear", &plan, "web-")).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let report = report(&status, node)?;
    let failed_as = report.reason.as_deref();
    ensure!(failed_as == Some(NodeReason::TimedOut.as_str()), "node {node} failed as {failed_as:?}");
    let pod = pods.first().context("no pod")?.name_any();
    env.says("FinalizerHolds/MayClear", waiting(report, &pod)?)?;
    env.explains("FinalizerHolds/MayClear", &env.name, &pod).await?;
    ensure!(
        env.accepted()? == pods.iter().map(uid).collect::<Vec<_>>(),
        "evictions: {:#?}",
        env.evictions()?
    );
    env.node_becomes(node, false, &[]).await
}

/// An eviction is denied, and the StatefulSet's pod is replaced on another node under the same name: the new pod is not evicted.
///
/// A policy denies the eviction, so that the controller retries. Meanwhile the pod is created again on another node.
async fn does_not_evict_a_pod_again_on_its_new_node(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 1).await?;
    let [node] = &nodes;
    env.namespace.stateful_set("db", 1, &Template::new()).await?;
    let pods = env.namespace.all_ready("db", 1).await?;
    let [held] = pods.as_slice() else { bail!("{} pods instead of 1", pods.len()) };
    env.nodes(["spare"], 110).await?;
    Denial::of(&env, "pods/eviction", "CREATE", DENIED, &[&env.name]).await?;
    let record = Recorder::start(env.namespace.pods(), None).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    let name = held.name_any();
    let refused = |_: &NodeStatus, it: &WaitingPod| it.pod == name && it.reason == "AdmissionDenied";
    plan.shows_waiting("the pod that is refused", TIMEOUT, refused).await?;
    env.namespace.pods().delete(&name, &DeleteParams::default()).await?;

    let key = format!("{}/{name}", env.name);
    let reborn = record.until("the pod is there again", TIMEOUT, |record| match record.now.get(&key) {
        Some(pod) if uid(&**pod) != uid(held) && is_ready(pod) => Check::Found(pod.clone()),
        _ => Check::NotYet("it is not".to_owned()),
    });
    let reborn = reborn.await?;
    ensure!(node_of(&reborn) == env.named("spare"), "it is on {}", node_of(&reborn));
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_is_cordoned(node).await?;

    let evictions = env.evictions()?;
    ensure!(!evictions.is_empty(), "no eviction was ever refused");
    for eviction in &evictions {
        ensure!(eviction.precondition() == Some(&uid(held)), "the pod was followed: {}", eviction.line());
    }
    let now = env.namespace.pods().get(&name).await?;
    ensure!(uid(&now) == uid(&*reborn) && !terminating(&now), "the reborn pod was evicted");
    Ok(())
}

/// The message of the policy.
const DENIED: &str = "evictions are frozen here";

/// An admission policy that denies an operation in some namespaces.
pub struct Denial {
    name: String,
    client: Client,
}

impl Denial {
    /// Creates a policy with the name of the case that denies an operation on a resource. Returns when it is in effect.
    pub async fn of(
        env: &CaseEnv,
        resource: &str,
        operation: &str,
        words: &str,
        namespaces: &[&str],
    ) -> Result<Self> {
        Self::named(env, env.name.clone(), resource, operation, words, namespaces).await
    }

    /// Does the same with another name.
    pub async fn named(
        env: &CaseEnv,
        name: String,
        resource: &str,
        operation: &str,
        words: &str,
        namespaces: &[&str],
    ) -> Result<Self> {
        let denial = Self { name, client: env.client() };
        let policy = json!({
            "metadata": {"name": denial.name},
            "spec": {
                "failurePolicy": "Fail",
                "matchConstraints": {"resourceRules": [{
                    "apiGroups": [""], "apiVersions": ["v1"], "operations": [operation], "resources": [resource],
                }]},
                "validations": [{"expression": "false", "message": words}],
            },
        });
        let policies: Api<ValidatingAdmissionPolicy> = Api::all(env.client());
        policies.create(&PostParams::default(), &serde_json::from_value(policy)?).await?;
        let binding = json!({
            "metadata": {"name": denial.name},
            "spec": {
                "policyName": denial.name,
                "validationActions": ["Deny"],
                "matchResources": {"namespaceSelector": {"matchExpressions": [
                    {"key": "kubernetes.io/metadata.name", "operator": "In", "values": namespaces},
                ]}},
            },
        });
        denial.bindings().create(&PostParams::default(), &serde_json::from_value(binding)?).await?;
        in_effect::rules(env.client()).await?;
        Ok(denial)
    }

    /// Deletes the policy.
    pub async fn lift(self) -> Result<()> {
        self.bindings().delete(&self.name, &DeleteParams::default()).await?;
        in_effect::rules(self.client).await
    }

    fn bindings(&self) -> Api<ValidatingAdmissionPolicyBinding> {
        Api::all(self.client.clone())
    }
}

/// Returns a pod with every field of the spec that drainplan reads.
fn pod_with_every_field(env: &CaseEnv) -> Value {
    let expression = json!({"key": "disk", "operator": "In", "values": ["ssd", "nvme"]});
    let selector = json!({"matchLabels": {"app": "web"}, "matchExpressions": [expression]});
    let near = json!({"requiredDuringSchedulingIgnoredDuringExecution": [
        {"labelSelector": selector, "namespaces": ["a", "b"], "namespaceSelector": {}, "topologyKey": "zone"}]});
    let container = |name: &str| json!({"name": name, "image": "any", "env": [{"name": "A", "value": "b"}], "resources": {"requests": {"cpu": "1500m", "memory": "1Gi"}}});
    let sidecar = json!({"name": "sidecar", "image": "any", "restartPolicy": "Always",
        "volumeMounts": [{"name": "scratch", "mountPath": "/scratch"}, {"name": "host", "mountPath": "/host"}],
        "ports": [{"containerPort": 53, "hostPort": 5353, "protocol": "UDP", "hostIP": "10.0.0.1"}, {"containerPort": 80}],
        "readinessProbe": {"tcpSocket": {"port": 80}, "initialDelaySeconds": 7, "periodSeconds": 3},
        "lifecycle": {"preStop": {"exec": {"command": ["sleep", "4"]}}}});
    json!({
        "metadata": {
            "generateName": "web-", "labels": {"app": "web", "revision": "7", "empty": ""}, "finalizers": ["example.com/wait", "example.com/too"],
            "annotations": {"cluster-autoscaler.kubernetes.io/safe-to-evict": "false", "note": "\"\\\n\u{e9}\u{1f980}"},
            "ownerReferences": [
                {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "1", "controller": true},
                {"apiVersion": "example.com/v1", "kind": "Web", "name": "web", "uid": "2"},
            ],
        },
        "spec": {
            // No scheduler and no kubelet changes this pod.
            "nodeName": env.named("unknown"),
            "runtimeClassName": env.name, "priorityClassName": "system-cluster-critical", "schedulerName": "other",
            "resourceClaims": [{"name": "gpu", "resourceClaimName": "gpu"}],
            "restartPolicy": "Always", "terminationGracePeriodSeconds": 0, "nodeSelector": {"pool": "any"}, "hostUsers": false,
            "volumes": [
                {"name": "scratch", "emptyDir": {"sizeLimit": "1Gi"}},
                {"name": "data", "persistentVolumeClaim": {"claimName": "data"}},
                {"name": "own", "ephemeral": {"volumeClaimTemplate": {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}}},
                {"name": "host", "hostPath": {"path": "/data", "type": "Directory"}},
                {"name": "settings", "configMap": {"name": "settings"}},
                {"name": "aws", "awsElasticBlockStore": {"volumeID": "1"}},
                {"name": "azure", "azureDisk": {"diskName": "1", "diskURI": "https://example.com/1"}},
                {"name": "cinder", "cinder": {"volumeID": "1"}},
                {"name": "gce", "gcePersistentDisk": {"pdName": "1"}},
                {"name": "iscsi", "iscsi": {"targetPortal": "10.0.0.1", "iqn": "iqn.2026-01.com.example:1", "lun": 0}},
                {"name": "portworx", "portworxVolume": {"volumeID": "1"}},
                {"name": "rbd", "rbd": {"monitors": ["10.0.0.1"], "image": "1"}},
                {"name": "vsphere", "vsphereVolume": {"volumePath": "1"}},
            ],
            "initContainers": [sidecar, container("first")], "containers": [container("web"), container("log")],
            "resources": {"requests": {"cpu": "4"}},
            "affinity": {
                "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
                    {"matchExpressions": [expression], "matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a"]}]}]}},
                "podAffinity": near, "podAntiAffinity": near,
            },
            "tolerations": [{"key": "gpu", "operator": "Equal", "value": "yes", "effect": "NoSchedule"}],
            "topologySpreadConstraints": [{"maxSkew": 2, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector, "matchLabelKeys": ["revision"],
                "minDomains": 3, "nodeAffinityPolicy": "Ignore", "nodeTaintsPolicy": "Honor"}],
        },
    })
}

/// A pod with every field that drainplan reads is the same in lists and watches of both formats; so is a refusal.
async fn reads_pods_alike_from_protobuf_and_json(env: CaseEnv) -> Result<()> {
    let class: Value =
        json!({"metadata": {"name": env.name}, "handler": "any", "overhead": {"podFixed": {"cpu": "250m"}}});
    let classes: Api<RuntimeClass> = Api::all(env.client());
    classes.create(&PostParams::default(), &serde_json::from_value(class)?).await?;
    let created: k8s_openapi::api::core::v1::Pod = env.namespace.add(pod_with_every_field(&env)).await?;
    let since = "2026-12-01T10:00:00Z";
    let statuses = json!([
        {"name": "web", "image": "any", "imageID": "", "ready": false, "restartCount": 7, "state": {"waiting": {"reason": "CrashLoopBackOff"}}},
        {"name": "log", "image": "any", "imageID": "", "ready": false, "restartCount": 0, "state": {"terminated": {"exitCode": 1, "finishedAt": since}}},
    ]);
    let status = json!({"status": {
        "phase": "Running", "startTime": since, "containerStatuses": statuses, "initContainerStatuses": [{"name": "first", "image": "any", "imageID": "", "ready": true, "restartCount": 1}],
        "conditions": [{"type": "Ready", "status": "False", "reason": "ContainersNotReady", "message": "two of two", "lastTransitionTime": since}],
    }});
    let (pods, name) = (env.namespace.pods(), created.name_any());
    pods.patch_status(&name, &PatchParams::default(), &Patch::Strategic(status)).await?;
    // Its finalizers keep it.
    pods.delete(&name, &DeleteParams::default()).await?;
    classes.delete(&env.name, &DeleteParams::default()).await?;

    let api: Api<Watched<kinds::Pod>> = Api::namespaced(env.client(), &env.namespace.name);
    let in_json = |config| {
        let pods = watcher(api.clone(), config).map_ok(|event| match event {
            Event::InitApply(pod) => Event::InitApply(pod.into_object()),
            Event::Delete(pod) => Event::Delete(pod.into_object()),
            _ => Event::Init,
        });
        Box::pin(pods)
    };
    let in_protobuf = |config| Box::pin(protobuf::watcher(api.clone(), config));
    let (mut json, mut protobuf) = (in_json(Config::default()), in_protobuf(Config::default()));
    let mut listed = vec![next_pod(&mut json).await?, next_pod(&mut protobuf).await?];
    // Older API servers send no list in parts.
    let minor = env.client().apiserver_version().await?.minor;
    if minor.trim_end_matches('+').parse::<u32>()? >= 33 {
        listed.push(next_pod(&mut in_protobuf(Config::default().streaming_lists())).await?);
    }
    ensure!(
        listed[0].contains("CrashLoopBackOff") && listed[0].contains("\"/data\""),
        "not the pod: {listed:#?}"
    );
    ensure!(listed.iter().all(|pod| *pod == listed[0]), "{listed:#?}");

    // The times of its start are read only when it is Ready.
    let at = |second: u8| format!("2026-12-01T10:01:{second:02}Z");
    let is_true =
        |kind: &str, second| json!({"type": kind, "status": "True", "lastTransitionTime": at(second)});
    let running = json!({"name": "web", "image": "any", "imageID": "", "ready": true, "restartCount": 7, "state": {"running": {"startedAt": at(10)}}});
    let ready = json!({"status": {"containerStatuses": [running], "conditions": [is_true("PodScheduled", 0), is_true("Ready", 30)]}});
    pods.patch_status(&name, &PatchParams::default(), &Patch::Merge(ready)).await?;
    let without_finalizers = json!({"metadata": {"finalizers": null}});
    pods.patch(&name, &PatchParams::default(), &Patch::Merge(without_finalizers)).await?;
    let deleted = [next_pod(&mut json).await?, next_pod(&mut protobuf).await?];
    ensure!(deleted[0].contains("started_at: Some(2026-12-01T10:01:10Z)"), "not the Ready pod: {deleted:#?}");
    ensure!(deleted[0] == deleted[1], "{deleted:#?}");

    // Failures are also messages of protobuf.
    let wrong = Config::default().labels("a=b=c");
    let refused = [refusal(&mut in_json(wrong.clone())).await?, refusal(&mut in_protobuf(wrong)).await?];
    ensure!(refused[0] == refused[1], "{refused:#?}");
    Ok(())
}

type Pods<'a> = &'a mut (dyn Stream<Item = watcher::Result<Event<WireObject>>> + Send + Unpin);

/// Returns the next pod that is listed or deleted.
async fn next_pod(pods: Pods<'_>) -> Result<String> {
    loop {
        match timeout(TIMEOUT, pods.next()).await?.context("the watch has ended")?? {
            Event::InitApply(pod) | Event::Delete(pod) => return Ok(format!("{pod:?}")),
            _ => {}
        }
    }
}

/// Returns why the pods cannot be listed.
async fn refusal(pods: Pods<'_>) -> Result<String> {
    loop {
        if let Err(error) = timeout(TIMEOUT, pods.next()).await?.context("the watch has ended")? {
            let watcher::Error::InitialListFailed(kube::Error::Api(status)) = error else {
                return Err(error.into());
            };
            return Ok(format!("{} {} {}", status.code, status.reason, status.message));
        }
    }
}
