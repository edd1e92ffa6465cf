//! Workloads whose pods can never be evicted, each for a different reason, and the expected messages.

use std::time::Duration;

use anyhow::{Result, ensure};
use harness::{Check, Recorder, Template, TestNamespace, node_of, nodes};
use k8s_openapi::api::batch::v1::Job;
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::{Api, Client};
use serde_json::{Map, Value, json};

use super::screen::tell;

/// Where a Job has run. A plan would evict its finished pod from the node that it blocks.
const NODE_OF_JOB: &str = "worker-5";

/// A workload that blocks its node.
pub struct Held {
    pub node: &'static str,
    /// The namespace.
    pub namespace: &'static str,
    /// The Deployment.
    pub app: &'static str,
    pub replicas: u32,
    /// Its budgets: name, field and value.
    pub budgets: &'static [(&'static str, &'static str, u32)],
    /// A value for the first budget that allows evictions, for the self-check of the demo.
    pub lax: Option<u32>,
    /// A finished Job that the first budget also selects.
    pub job: Option<&'static str>,
    /// The expected reason for each of its pods.
    pub reason: &'static str,
    pub parts: &'static [&'static str],
    /// The expected status code of an eviction.
    pub code: u16,
}

/// All such workloads, by node.
pub const HELD: [Held; 5] = [
    Held {
        node: "worker-2",
        namespace: "billing",
        app: "ledger",
        replicas: 2,
        budgets: &[("ledger", "minAvailable", 2)],
        lax: Some(1),
        job: None,
        reason: "BudgetNeverAllows",
        parts: &["minAvailable 2 of 2", "write maxUnavailable: 1", "at least 3 replicas"],
        code: 429,
    },
    Held {
        node: "worker-3",
        namespace: "auth",
        app: "sessions",
        replicas: 3,
        budgets: &[("sessions", "maxUnavailable", 0)],
        lax: None,
        job: None,
        reason: "BudgetNeverAllows",
        parts: &["maxUnavailable 0 of 3", "write maxUnavailable: 1"],
        code: 429,
    },
    Held {
        node: "worker-5",
        namespace: "mail",
        app: "queue",
        replicas: 1,
        budgets: &[("queue", "minAvailable", 1)],
        lax: None,
        job: None,
        reason: "BudgetNeverAllows",
        parts: &["minAvailable 1 of 1", "at least 2 replicas"],
        code: 429,
    },
    Held {
        node: "worker-6",
        namespace: "reports",
        app: "api",
        replicas: 2,
        budgets: &[("reports", "maxUnavailable", 1)],
        lax: None,
        job: Some("export"),
        reason: "BudgetSyncFailed",
        parts: &["jobs.batch does not implement the scale subresource", "elete Job export"],
        code: 429,
    },
    Held {
        node: "worker-7",
        namespace: "media",
        app: "thumbs",
        replicas: 2,
        budgets: &[("chart", "maxUnavailable", 1), ("team", "minAvailable", 1)],
        lax: None,
        job: None,
        reason: "MultipleBudgets",
        parts: &["media/chart", "media/team"],
        code: 500,
    },
];

impl Held {
    /// Returns the Deployment as `namespace/name`.
    pub fn name(&self) -> String {
        format!("{}/{}", self.namespace, self.app)
    }

    /// Creates the workload and its node, which has no room for other pods. Returns the pods when they are Ready.
    pub async fn load(&self, client: Client, pool: &Map<String, Value>, load: Load) -> Result<Vec<Pod>> {
        let budgets: Vec<(&str, &str, u32)> = self
            .budgets
            .iter()
            .map(|(name, field, amount)| match (load, self.lax) {
                (Load::Lax, Some(lax)) => (*name, *field, lax),
                _ => (*name, *field, *amount),
            })
            .collect();
        tell(&self.name(), self.node, &self.describe(&budgets));

        nodes::create(client.clone(), &[self.node.to_owned()], pool, self.replicas).await?;
        let namespace = TestNamespace::create(client.clone(), self.namespace, Map::new()).await?;
        let apps: Vec<&str> = self.job.into_iter().chain([self.app]).collect();
        for (name, field, amount) in &budgets {
            namespace.budget(name, &apps, json!({*field: amount})).await?;
        }
        if let Some(job) = self.job {
            namespace.job(job, &Template::new().bound_to(NODE_OF_JOB).sim("complete-after", "0s")).await?;
            namespace.pods_until(job, "a finished pod", |all| all.iter().any(finished)).await?;
        }
        namespace.deployment(self.app, self.replicas, &Template::new()).await?;
        let pods = namespace.all_ready(self.app, usize::try_from(self.replicas)?).await?;
        let elsewhere = pods.iter().any(|pod| node_of(pod) != self.node);
        ensure!(!elsewhere, "pods of {} are not on {}", self.name(), self.node);
        if let Some(job) = self.job {
            job_ends(Api::namespaced(client, self.namespace), job).await?;
            for (name, ..) in &budgets {
                namespace.budget_until(name, "SyncFailed", sync_failed).await?;
            }
        }
        Ok(pods)
    }

    fn describe(&self, budgets: &[(&str, &str, u32)]) -> String {
        let replicas = if self.replicas == 1 { "replica" } else { "replicas" };
        let fields: Vec<String> =
            budgets.iter().map(|(_, field, amount)| format!("{field}: {amount}")).collect();
        let several = if fields.len() > 1 { "two budgets: " } else { "" };
        let job = if self.job.is_some() { ", a finished Job under the same budget" } else { "" };
        format!("{} {replicas}, {several}{}{job}", self.replicas, fields.join(" and "))
    }
}

fn finished(pod: &Pod) -> bool {
    pod.status.as_ref().and_then(|status| status.phase.as_deref()) == Some("Succeeded")
}

fn sync_failed(budget: &PodDisruptionBudget) -> bool {
    let conditions = budget.status.as_ref().and_then(|status| status.conditions.as_ref());
    conditions.into_iter().flatten().any(|condition| condition.reason == "SyncFailed")
}

/// Waits until the Job is complete, which is later than its pod. Until then the budget might recover.
async fn job_ends(jobs: Api<Job>, name: &str) -> Result<()> {
    let jobs = Recorder::start(jobs, None).await?;
    jobs.until(&format!("the Job {name} has ended"), Duration::from_mins(1), |record| {
        let ended = |job: &Job| job.status.as_ref().is_some_and(|status| status.completion_time.is_some());
        if record.now.values().any(|job| job.metadata.name.as_deref() == Some(name) && ended(job)) {
            Check::Found(())
        } else {
            Check::NotYet("not yet".to_owned())
        }
    })
    .await
}

/// Which budgets the demo creates.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Load {
    /// The budgets that the demo describes.
    Told,
    /// Budgets that allow more: that of the ledger allows evictions, and that of the shop two at once.
    Lax,
}
