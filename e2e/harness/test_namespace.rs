//! A namespace and the workloads in it.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::sync::Arc;

use anyhow::{Context as _, Result};
use k8s_openapi::api::apps::v1::{DaemonSet, Deployment, StatefulSet};
use k8s_openapi::api::batch::v1::Job;
use k8s_openapi::api::core::v1::{Namespace, Pod, ResourceQuota, ServiceAccount};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{Patch, PatchParams, PostParams};
use kube::core::NamespaceResourceScope;
use kube::{Api, Client, Resource, ResourceExt as _};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};

use super::objects::HELD;
use super::{
    Check, Record, Recorder, TIMEOUT, Template, allowed, describe_pods, in_effect, is_ready, node_of,
    owned_by, terminating, uid,
};

/// A namespace whose pods run only on nodes with certain labels.
#[derive(Clone)]
pub struct TestNamespace {
    pub name: String,
    client: Client,
    node_labels: Map<String, Value>,
}

impl TestNamespace {
    /// Creates the namespace. Returns when pods can be created in it.
    pub async fn create(client: Client, name: &str, node_labels: Map<String, Value>) -> Result<Self> {
        let namespaces: Api<Namespace> = Api::all(client.clone());
        let namespace: Namespace = serde_json::from_value(json!({"metadata": {"name": name}}))?;
        namespaces.create(&PostParams::default(), &namespace).await?;
        // Without this account pods are refused.
        let accounts: Api<ServiceAccount> = Api::namespaced(client.clone(), name);
        let recorder = Recorder::start(accounts, None).await?;
        recorder
            .until(&format!("namespace {name} has its service account"), TIMEOUT, |record| {
                if record.now.contains_key(&format!("{name}/default")) {
                    Check::Found(())
                } else {
                    Check::NotYet("there is none".to_owned())
                }
            })
            .await?;
        Ok(Self { name: name.to_owned(), client, node_labels })
    }

    /// Uses an existing namespace.
    pub fn of(client: Client, name: &str) -> Self {
        Self { name: name.to_owned(), client, node_labels: Map::new() }
    }

    fn api<K: Resource<Scope = NamespaceResourceScope, DynamicType = ()>>(&self) -> Api<K> {
        Api::namespaced(self.client.clone(), &self.name)
    }

    /// Returns the labels of the nodes for its pods.
    pub fn node_labels(&self) -> &Map<String, Value> {
        &self.node_labels
    }

    pub fn pods(&self) -> Api<Pod> {
        self.api()
    }

    pub fn budgets(&self) -> Api<PodDisruptionBudget> {
        self.api()
    }

    /// Creates any object in the namespace.
    pub async fn add<K>(&self, object: Value) -> Result<K>
    where
        K: Resource<Scope = NamespaceResourceScope, DynamicType = ()>
            + Clone
            + Debug
            + DeserializeOwned
            + Serialize,
    {
        let typed: K = serde_json::from_value(object)?;
        let name = typed.meta().name.clone().unwrap_or_default();
        let created = self.api::<K>().create(&PostParams::default(), &typed).await;
        created.with_context(|| format!("cannot create {} {}/{name}", K::kind(&()), self.name))
    }

    /// Creates the quota `full`, which allows no new pod. Returns when the server refuses one.
    pub async fn refuse_new_pods(&self) -> Result<()> {
        self.add::<ResourceQuota>(json!({"metadata": {"name": "full"}, "spec": {"hard": {"pods": "0"}}}))
            .await?;
        let mut pod: Pod = serde_json::from_value(self.template("probe", &Template::new()))?;
        pod.metadata.name = Some("probe".to_owned());
        let (pods, dry_run) = (self.pods(), PostParams { dry_run: true, ..PostParams::default() });
        in_effect::refusal("exceeded quota", || pods.create(&dry_run, &pod)).await
    }

    fn template(&self, app: &str, template: &Template) -> Value {
        template.json(&json!({"app": app}), &self.node_labels)
    }

    /// Creates a Deployment. Its pods have the label `app=<name>`.
    pub async fn deployment(&self, name: &str, replicas: u32, template: &Template) -> Result<Deployment> {
        self.add(json!({
            "metadata": {"name": name},
            "spec": {
                "replicas": replicas,
                "selector": {"matchLabels": {"app": name}},
                "template": self.template(name, template),
            },
        }))
        .await
    }

    /// Scales a Deployment.
    pub async fn scale(&self, name: &str, replicas: u32) -> Result<()> {
        let patch = Patch::Merge(json!({"spec": {"replicas": replicas}}));
        self.api::<Deployment>().patch(name, &PatchParams::default(), &patch).await?;
        Ok(())
    }

    /// Creates a StatefulSet. Its pods have the label `app=<name>`.
    pub async fn stateful_set(&self, name: &str, replicas: u32, template: &Template) -> Result<StatefulSet> {
        self.add(json!({
            "metadata": {"name": name},
            "spec": {
                "replicas": replicas,
                "serviceName": name,
                "podManagementPolicy": "Parallel",
                "selector": {"matchLabels": {"app": name}},
                "template": self.template(name, template),
            },
        }))
        .await
    }

    /// Creates a DaemonSet. Its pods have the label `app=<name>`.
    pub async fn daemon_set(&self, name: &str, template: &Template) -> Result<DaemonSet> {
        self.add(json!({
            "metadata": {"name": name},
            "spec": {"selector": {"matchLabels": {"app": name}}, "template": self.template(name, template)},
        }))
        .await
    }

    /// Creates a Job. Its pods have the label `app=<name>`.
    pub async fn job(&self, name: &str, template: &Template) -> Result<Job> {
        let template = self.template(name, &template.clone().never_restarted());
        self.add(json!({"metadata": {"name": name}, "spec": {"template": template}})).await
    }

    /// Creates a pod without a controller, with the label `app=<name>`.
    pub async fn pod(&self, name: &str, template: &Template) -> Result<Pod> {
        let mut pod = self.template(name, template);
        if let Some(metadata) = pod.get_mut("metadata").and_then(Value::as_object_mut) {
            metadata.insert("name".to_owned(), json!(name));
        }
        self.add(pod).await
    }

    /// Sets the condition of a pod's readiness gate to True.
    pub async fn open_gate(&self, pod: &str, condition: &str) -> Result<()> {
        let opened = json!({"status": {"conditions": [{"type": condition, "status": "True"}]}});
        self.pods().patch_status(pod, &PatchParams::default(), &Patch::Strategic(opened)).await?;
        Ok(())
    }

    /// Makes the simulated container of a pod crash again and again, so that it is never Ready.
    pub async fn break_pod(&self, name: &str) -> Result<()> {
        self.sim(name, "ready", Some("never")).await
    }

    /// Changes what the simulated kubelet does with a pod. `None` removes the hint.
    pub async fn sim(&self, pod: &str, hint: &str, value: Option<&str>) -> Result<()> {
        let patch = json!({"metadata": {"annotations": {format!("sim.drainplan.dev/{hint}"): value}}});
        self.pods().patch(pod, &PatchParams::default(), &Patch::Merge(patch)).await?;
        Ok(())
    }

    /// Waits for `work`. Meanwhile pods of a [held](Template::held) template become Ready, and those with `terminate: never` end.
    pub async fn releasing<T>(&self, work: impl Future<Output = Result<T>>) -> Result<T> {
        let pods = Recorder::start(self.pods(), None).await?;
        let (mut work, mut changes) = (std::pin::pin!(work), pods.changes());
        let mut released = BTreeSet::new();
        loop {
            changes.borrow_and_update();
            let held: Vec<Arc<Pod>> =
                pods.with(|record| record.now.values().filter(|pod| is_held(pod)).cloned().collect());
            for pod in held {
                if released.insert((uid(&*pod), terminating(&pod))) {
                    self.release(&pod).await?;
                }
            }
            tokio::select! {
                result = &mut work => return result,
                changed = changes.changed() => changed.context("the watch of pods has ended")?,
            }
        }
    }

    async fn release(&self, pod: &Pod) -> Result<()> {
        let name = pod.name_any();
        let released = if terminating(pod) {
            self.sim(&name, "terminate", None).await
        } else {
            self.open_gate(&name, HELD).await
        };
        match released.as_ref().err().and_then(|error| error.downcast_ref::<kube::Error>()) {
            Some(kube::Error::Api(status)) if status.is_not_found() => Ok(()),
            _ => released,
        }
    }

    /// Creates a budget that selects the pods of these workloads.
    pub async fn budget(&self, name: &str, apps: &[&str], fields: Value) -> Result<()> {
        let mut spec = json!({"selector": {"matchExpressions": [
            {"key": "app", "operator": "In", "values": apps},
        ]}});
        if let (Some(spec), Value::Object(fields)) = (spec.as_object_mut(), fields) {
            spec.extend(fields);
        }
        self.add::<PodDisruptionBudget>(json!({"metadata": {"name": name}, "spec": spec})).await?;
        Ok(())
    }

    /// Waits until the workload has exactly `count` pods and all are Ready.
    pub async fn all_ready(&self, app: &str, count: usize) -> Result<Vec<Pod>> {
        self.pods_until(app, &format!("{count} Ready pods"), |all| {
            all.len() == count && all.iter().all(|pod| is_ready(pod) && !terminating(pod))
        })
        .await
    }

    /// Waits for a state of the workload's pods.
    pub async fn pods_until(
        &self,
        app: &str,
        what: &str,
        mut look: impl FnMut(&[Pod]) -> bool,
    ) -> Result<Vec<Pod>> {
        let pods = Recorder::start(self.pods(), None).await?;
        pods.until(&format!("{}/{app}: {what}", self.name), TIMEOUT, |record| {
            let all = of_app(record, app);
            if look(&all) { Check::Found(all) } else { Check::NotYet(describe_pods(&all)) }
        })
        .await
    }

    /// Waits until the status of the budget has these numbers, for its present spec.
    pub async fn budget_allows(&self, name: &str, expected_pods: i32, allows: i32) -> Result<()> {
        self.budget_until(name, &format!("{expected_pods} expected, {allows} allowed"), |budget| {
            let expected = budget.status.as_ref().and_then(|status| status.expected_pods);
            allowed(budget) == Some(allows) && expected == Some(expected_pods)
        })
        .await
    }

    /// Waits for a state of a budget.
    pub async fn budget_until(
        &self,
        name: &str,
        what: &str,
        mut look: impl FnMut(&PodDisruptionBudget) -> bool,
    ) -> Result<()> {
        let budgets = Recorder::start(self.budgets(), None).await?;
        let key = format!("{}/{name}", self.name);
        budgets
            .until(&format!("budget {key}: {what}"), TIMEOUT, |record| match record.now.get(&key) {
                Some(budget) if look(budget) => Check::Found(()),
                Some(budget) => Check::NotYet(format!("{:?}", budget.status)),
                None => Check::NotYet("it is not there".to_owned()),
            })
            .await
    }
}

/// Whether a pod waits for the test to let it end, or become Ready.
fn is_held(pod: &Pod) -> bool {
    if terminating(pod) {
        return pod.annotations().contains_key("sim.drainplan.dev/terminate");
    }
    let mut gates = pod.spec.iter().flat_map(|spec| spec.readiness_gates.iter().flatten());
    !node_of(pod).is_empty() && !is_ready(pod) && gates.any(|gate| gate.condition_type == HELD)
}

fn of_app(record: &Record<Pod>, app: &str) -> Vec<Pod> {
    record.now.values().filter(|pod| owned_by(pod, app)).map(|pod| (**pod).clone()).collect()
}
