//! Checks that GitOps tools read every status of every plan correctly.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Result, anyhow, ensure};
use drainplan_model::api::DrainPlan;
use futures::StreamExt as _;
use kube::api::{ApiResource, DynamicObject, ListParams, WatchEvent, WatchParams};
use kube::{Api, Client, Resource as _};
use serde_json::Value;
use tokio::task::AbortHandle;
use tokio::time::sleep;

use super::{gitops, rows};

/// Delay before a new watch. One case deletes the custom resource definition for a while.
const RETRY_DELAY: Duration = Duration::from_millis(100);

/// The states of the plans on any number of clusters.
#[derive(Clone, Default)]
pub struct GitOpsCheck {
    /// All states, by uid and resourceVersion.
    states: Arc<Mutex<BTreeMap<(String, String), Value>>>,
}

/// Records the plans of one cluster until it is dropped.
pub struct Recording(AbortHandle);

impl Drop for Recording {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl GitOpsCheck {
    /// Starts to record a cluster.
    pub fn record(&self, client: Client) -> Recording {
        Recording(tokio::spawn(follow(client, Arc::clone(&self.states))).abort_handle())
    }

    /// Whether no plan was seen.
    pub fn is_empty(&self) -> bool {
        self.states.lock().unwrap_or_else(PoisonError::into_inner).is_empty()
    }

    /// Returns how often kstatus and Argo CD read which status. Fails when one is wrong, or when `reasons.yaml` lacks
    /// a reason.
    pub fn judge(&self) -> Result<String> {
        let states = self.states.lock().unwrap_or_else(PoisonError::into_inner);
        let (wrong, read) = judge_all(states.values())?;
        ensure!(wrong.is_empty(), "{} states are read wrongly:\n{}", wrong.len(), wrong.join("\n"));
        let unknown = without_row(states.values())?;
        ensure!(unknown.is_empty(), "e2e/reasons.yaml has no row for what was said: {unknown:?}");
        Ok(format!("{} states of plans by kstatus / Argo CD: {read}", states.len()))
    }
}

async fn follow(client: Client, states: Arc<Mutex<BTreeMap<(String, String), Value>>>) {
    let api: Api<DynamicObject> = Api::all_with(client, &ApiResource::erase::<DrainPlan>(&()));
    let keep = |plan: DynamicObject| {
        let meta = plan.meta();
        let key = (meta.uid.clone().unwrap_or_default(), meta.resource_version.clone().unwrap_or_default());
        if let Ok(plan) = serde_json::to_value(plan) {
            states.lock().unwrap_or_else(PoisonError::into_inner).insert(key, plan);
        }
    };
    loop {
        if let Ok(list) = api.list(&ListParams::default()).await {
            let version = list.metadata.resource_version.clone().unwrap_or_default();
            list.items.into_iter().for_each(keep);
            if let Ok(stream) = api.watch(&WatchParams::default(), &version).await {
                let mut stream = std::pin::pin!(stream);
                while let Some(Ok(event)) = stream.next().await {
                    match event {
                        WatchEvent::Added(plan) | WatchEvent::Modified(plan) => keep(plan),
                        WatchEvent::Deleted(_) | WatchEvent::Bookmark(_) => {}
                        WatchEvent::Error(_) => break,
                    }
                }
            }
        }
        sleep(RETRY_DELAY).await;
    }
}

/// Returns the reasons and outlooks of waiting pods that `reasons.yaml` lacks.
fn without_row<'v>(plans: impl IntoIterator<Item = &'v Value>) -> Result<BTreeSet<String>> {
    let rows = rows::all().map_err(|error| anyhow!(error))?;
    let known: BTreeSet<String> =
        rows.values().map(|row| format!("{} with {}", row.reason(), row.outlook())).collect();
    let list = |of: &'v Value, field: &str| of.pointer(field).and_then(Value::as_array).into_iter().flatten();
    let mut unknown = BTreeSet::new();
    for waits in
        plans.into_iter().flat_map(|plan| list(plan, "/status/nodes")).flat_map(|node| list(node, "/waiting"))
    {
        let of = |field| waits.get(field).and_then(Value::as_str).unwrap_or_default();
        unknown.insert(format!("{} with {}", of("reason"), of("outlook")));
    }
    Ok(&unknown - &known)
}

/// Returns what is wrong with these plans, and how often each status was read.
fn judge_all<'v>(plans: impl IntoIterator<Item = &'v Value>) -> Result<(Vec<String>, String)> {
    let script = gitops::Script::load()?;
    let mut wrong = BTreeSet::new();
    let mut read: BTreeMap<String, usize> = BTreeMap::new();
    for plan in plans {
        let (health, _) = script.health(plan)?;
        *read.entry(format!("{} / {health}", gitops::kstatus(plan))).or_default() += 1;
        if let Some(broken) = gitops::judge(&script, plan)? {
            let name = gitops::text(plan, "/metadata/name").unwrap_or_default();
            let said = plan.get("status").map_or_default(ToString::to_string);
            wrong.insert(format!("plan {name}: {broken}; its status is {said}"));
        }
    }
    let counts: Vec<String> = read.iter().map(|(what, count)| format!("{count} {what}")).collect();
    Ok((wrong.into_iter().collect(), counts.join(", ")))
}
