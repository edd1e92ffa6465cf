//! A plan and every status it ever had.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context as _, Result};
use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, NeedState, NodePhase, NodeStatus, PlanPhase, WaitingPod, condition, names,
};
use kube::api::{DeleteParams, Patch, PatchParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Value, json};

use super::{Check, Record, Recorder};

/// A plan and the record of its events, from before its creation on.
pub struct PlanRun {
    pub name: String,
    api: Api<DrainPlan>,
    recorder: Recorder<DrainPlan>,
}

impl PlanRun {
    /// Creates a plan.
    pub async fn create(client: Client, name: &str, spec: Value) -> Result<Self> {
        let run = Self::watch(client, name).await?;
        let plan = json!({
            "apiVersion": "drainplan.dev/v1alpha1",
            "kind": "DrainPlan",
            "metadata": {"name": name},
            "spec": spec,
        });
        let plan: DrainPlan = serde_json::from_value(plan)?;
        run.api.create(&PostParams::default(), &plan).await.with_context(|| format!("plan {name}"))?;
        Ok(run)
    }

    /// Watches a plan that somebody else will create.
    pub async fn watch(client: Client, name: &str) -> Result<Self> {
        let api: Api<DrainPlan> = Api::all(client);
        let recorder = Recorder::start(api.clone(), Some(&format!("metadata.name={name}"))).await?;
        Ok(Self { name: name.to_owned(), api, recorder })
    }

    /// Waits for a status of the plan.
    pub async fn until<T>(
        &self,
        what: &str,
        within: Duration,
        mut look: impl FnMut(&DrainPlanStatus) -> Check<T>,
    ) -> Result<T> {
        self.recorder
            .until(&format!("plan {}: {what}", self.name), within, |record: &Record<DrainPlan>| {
                let plan = record.now.get(&self.name);
                // Before the controller's first write the status has only the server's defaults.
                let said = |status: &&DrainPlanStatus| status.phase.is_some();
                match plan.and_then(|plan| plan.status.as_ref()).filter(said) {
                    Some(status) => look(status),
                    None if plan.is_some() => Check::NotYet("it has no status yet".to_owned()),
                    None if record.events.is_empty() => Check::NotYet("nothing of it".to_owned()),
                    None => Check::Never("it is gone".to_owned()),
                }
            })
            .await
    }

    /// Waits until the condition Ready is True, because no node needs maintenance.
    pub async fn needs_nothing(&self, within: Duration) -> Result<DrainPlanStatus> {
        self.until("has nothing to do", within, |status| match status.condition(condition::READY) {
            Some(ready) if ready.status == "True" && ready.reason == condition::NOTHING_NEEDED => {
                Check::Found(status.clone())
            }
            ready => Check::NotYet(format!("{ready:?}; {}", describe_status(status))),
        })
        .await
    }

    /// Waits until `status.needs` lists exactly these nodes and states. `expected` is sorted.
    pub async fn lists_needs(
        &self,
        expected: &[(&str, NeedState)],
        within: Duration,
    ) -> Result<DrainPlanStatus> {
        self.until(&format!("lists the needs {expected:?}"), within, |status| {
            let nodes = status.needs.iter().flat_map(|needs| &needs.nodes);
            let mut listed: Vec<_> = nodes.map(|node| (node.name.as_str(), node.state)).collect();
            listed.sort_unstable();
            if listed == expected {
                Check::Found(status.clone())
            } else {
                Check::NotYet(format!("{listed:?}; {}", describe_status(status)))
            }
        })
        .await
    }

    /// Waits until the plan has ended, and fails when it ended in another phase.
    pub async fn ends(&self, phase: PlanPhase, within: Duration) -> Result<DrainPlanStatus> {
        self.until(&format!("ends {phase:?}"), within, |status| match status.phase {
            Some(now) if now == phase && status.finished_at.is_some() => Check::Found(status.clone()),
            _ if status.finished_at.is_some() => {
                Check::Never(format!("it ended otherwise: {}", describe_status(status)))
            }
            _ => Check::NotYet(describe_status(status)),
        })
        .await
    }

    /// Waits for a waiting pod that `wanted` accepts, in any status since the creation of the plan.
    pub async fn shows_waiting(
        &self,
        what: &str,
        within: Duration,
        wanted: impl Fn(&NodeStatus, &WaitingPod) -> bool,
    ) -> Result<(NodeStatus, WaitingPod)> {
        let what = format!("plan {}: shows a waiting pod with {what}", self.name);
        self.recorder
            .until(&what, within, |record| {
                let mut last = "no waiting pod".to_owned();
                for status in record.events.iter().filter_map(|seen| seen.object.status.as_ref()) {
                    for node in &status.nodes {
                        if let Some(pod) = node.waiting().find(|pod| wanted(node, pod)) {
                            return Check::Found((node.clone(), pod.clone()));
                        }
                    }
                    last = describe_status(status);
                }
                let ended = record
                    .now
                    .values()
                    .any(|plan| plan.status.as_ref().is_some_and(|status| status.finished_at.is_some()));
                if ended { Check::Never(format!("it has ended: {last}")) } else { Check::NotYet(last) }
            })
            .await
    }

    /// Waits for a status that `wanted` accepts, among all since the creation of the plan.
    pub async fn shows(
        &self,
        what: &str,
        within: Duration,
        wanted: impl Fn(&DrainPlanStatus) -> bool,
    ) -> Result<()> {
        self.recorder
            .until(&format!("plan {}: shows {what}", self.name), within, |record| {
                let statuses = || record.events.iter().filter_map(|seen| seen.object.status.as_ref());
                if statuses().any(&wanted) {
                    Check::Found(())
                } else {
                    Check::NotYet(
                        statuses().next_back().map_or_else(|| "no status".to_owned(), describe_status),
                    )
                }
            })
            .await
    }

    /// Returns every status of the plan, in order.
    pub fn statuses(&self) -> Vec<DrainPlanStatus> {
        self.recorder
            .with(|record| record.events.iter().filter_map(|seen| seen.object.status.clone()).collect())
    }

    /// Waits until the plan no longer exists.
    pub async fn gone(&self, within: Duration) -> Result<()> {
        self.recorder
            .until(&format!("plan {} is gone", self.name), within, |record| {
                match record.now.get(&self.name) {
                    Some(plan) => Check::NotYet(format!("finalizers {:?}", plan.metadata.finalizers)),
                    None => Check::Found(()),
                }
            })
            .await
    }

    /// Waits until the plan has no finalizer, and so holds no node.
    pub async fn holds_nothing(&self, within: Duration) -> Result<()> {
        self.recorder
            .until(&format!("plan {} holds no node", self.name), within, |record| {
                let Some(plan) = record.now.get(&self.name) else {
                    return Check::Never("it is gone".to_owned());
                };
                let holds = plan.finalizers().iter().any(|finalizer| finalizer == names::FINALIZER);
                if holds { Check::NotYet("its finalizer is there".to_owned()) } else { Check::Found(()) }
            })
            .await
    }

    /// Deletes the plan. Its finalizer may keep the object for a while.
    pub async fn delete(&self) -> Result<()> {
        self.api.delete(&self.name, &DeleteParams::default()).await?;
        Ok(())
    }

    /// Waits until the node is being drained.
    pub async fn drains(&self, node: &str, within: Duration) -> Result<NodeStatus> {
        self.until(&format!("drains {node}"), within, |status| {
            let of_node = status.nodes.iter().find(|it| it.name == node);
            match of_node {
                Some(now) if now.phase == NodePhase::Draining => Check::Found(now.clone()),
                Some(now) if now.phase != NodePhase::Pending => Check::Never(describe_status(status)),
                _ => Check::NotYet(describe_status(status)),
            }
        })
        .await
    }

    /// Waits until the node is in maintenance.
    pub async fn starts_maintenance(&self, node: &str, within: Duration) -> Result<NodeStatus> {
        self.until(&format!("starts maintenance of {node}"), within, |status| {
            let of_node = status.nodes.iter().find(|it| it.name == node);
            match of_node {
                Some(now) if now.phase == NodePhase::Maintenance => Check::Found(now.clone()),
                Some(now) if !matches!(now.phase, NodePhase::Pending | NodePhase::Draining) => {
                    Check::Never(describe_status(status))
                }
                _ => Check::NotYet(describe_status(status)),
            }
        })
        .await
    }

    /// Waits for a state, and then lets a deadline pass: shortens this field of `timeouts`, such as `node`, to one second.
    pub async fn times_out_after<T>(&self, field: &str, state: impl Future<Output = Result<T>>) -> Result<T> {
        let reached = state.await?;
        self.change(json!({"timeouts": {field: "1s"}})).await?;
        Ok(reached)
    }

    /// Changes the spec with a merge patch.
    pub async fn change(&self, spec: Value) -> Result<DrainPlan, kube::Error> {
        self.api.patch(&self.name, &PatchParams::default(), &Patch::Merge(json!({"spec": spec}))).await
    }
}

/// Describes a status in one line.
pub fn describe_status(status: &DrainPlanStatus) -> String {
    let phase = status.phase.map_or_else(|| "no phase".to_owned(), |phase| format!("{phase:?}"));
    let mut text = format!("{phase} {}", status.progress.as_deref().unwrap_or("-"));
    for node in &status.nodes {
        let reason = node.reason.as_deref().unwrap_or("-");
        let _ = write!(text, "; {} {:?} {reason} {} left", node.name, node.phase, node.pods_left);
        if let Some(message) = &node.message {
            let _ = write!(text, " ({message})");
        }
        for pod in &node.waiting {
            let _ = write!(text, ", {} {}: {}", pod.pod, pod.reason, pod.message);
        }
    }
    text
}
