//! Sends the [`Request`]s of the reconciler to the API server, and returns their [`Outcome`]s.
//!
//! A request has 65 s, because admission webhooks may be slow. It is abandoned when this replica loses the lease. Nothing
//! is retried here: a failure is an outcome too, and the next decision takes it into account.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::memory::{CheckQuery, Right};
use drainplan_model::api::DrainPlan;
use drainplan_model::api::names::{self, FIELD_MANAGER};
use drainplan_model::cluster::{OwnerRef, PodKey, Scale, Text, Watched, kinds};
use drainplan_planner::planner::{
    Evict, JobRequest, NodeChange, PodDeletion, PodPatch, Request, StatusWrite,
};
use drainplan_planner::reconciler::{EvictionAnswer, Failure, Outcome, causes};
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::policy::v1::Eviction;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{DeleteOptions, ObjectMeta, Preconditions};
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams, VersionMatch};
use kube::core::{DeserializeGuard, Status};
use kube::{Api, Client, Resource as _, ResourceExt as _};
use serde_json::json;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::chat::Notifier;
use super::command_plan::CommandPlan;
use super::leadership::{Leadership, ReleaseHandle};
use super::{eviction_cause, surge};
use crate::controller::hooks::{Hooks, jobs};
use crate::controller::process::metrics::{Metrics, drain_durations};
use crate::controller::transport::api_server::ApiServer;
use crate::controller::transport::call::{CallError, REQUEST_TIMEOUT, with_timeout, write_result};
use crate::controller::transport::observation::observed_plan;
use crate::controller::transport::rate_limit::RateLimit;
use crate::controller::transport::{permissions, scales};

/// How long a request may wait for the rate limit. After that it is not sent, because its decision is too old.
const RATE_LIMIT_TIMEOUT: Duration = Duration::from_secs(3);

/// Sends requests to the API server while this replica is the leader.
#[derive(Clone)]
pub struct ApiWorker {
    client: Client,
    leadership: watch::Receiver<Leadership>,
    metrics: Metrics,
    rate_limit: RateLimit,
    /// `None` in a command.
    lease: Option<ReleaseHandle>,
    /// The plan of a command; `None` in the controller.
    own_plan: Option<CommandPlan>,
    hooks: Hooks,
    notifier: Notifier,
    server: ApiServer,
    /// Ends the checks in progress, so that a slow one does not delay the shutdown.
    shutdown: CancellationToken,
}

impl From<CallError> for Failure {
    fn from(error: CallError) -> Self {
        Self { code: error.code(), message: error.to_string() }
    }
}

impl ApiWorker {
    pub fn new(
        client: Client,
        leadership: watch::Receiver<Leadership>,
        lease: ReleaseHandle,
        rate_limit: RateLimit,
        metrics: Metrics,
    ) -> Self {
        Self { lease: Some(lease), rate_limit, ..Self::plain(client, leadership, metrics) }
    }

    /// Returns the worker of a command that has no plan.
    pub fn plain(client: Client, leadership: watch::Receiver<Leadership>, metrics: Metrics) -> Self {
        let (rate_limit, hooks, notifier, shutdown) = Default::default();
        Self {
            client,
            leadership,
            metrics,
            rate_limit,
            lease: None,
            own_plan: None,
            hooks,
            notifier,
            server: ApiServer::default(),
            shutdown,
        }
    }

    /// Lets the worker reach Prometheus, Jobs and the receiver of notifications.
    pub(in crate::controller) fn reaching(
        self,
        hooks: Hooks,
        notifier: Notifier,
        shutdown: CancellationToken,
    ) -> Self {
        Self { hooks, notifier, shutdown, ..self }
    }

    /// Lets the worker leave out of a status what this server would refuse.
    pub(in crate::controller) fn writing_to(self, server: ApiServer) -> Self {
        Self { server, ..self }
    }

    /// Returns what is known about the API server.
    pub(in crate::controller) fn server(&self) -> &ApiServer {
        &self.server
    }

    /// Returns the worker of a command. The API server does not know its plan.
    pub fn for_command(
        client: Client,
        leadership: watch::Receiver<Leadership>,
        metrics: Metrics,
        plan: CommandPlan,
    ) -> Self {
        Self { own_plan: Some(plan), ..Self::plain(client, leadership, metrics) }
    }

    /// Returns the plan of a command.
    pub fn own_plan(&self) -> Option<&CommandPlan> {
        self.own_plan.as_ref()
    }

    /// Whether a command deletes the pods that the planner wants evicted.
    fn deletes_pods(&self) -> bool {
        self.own_plan.as_ref().is_some_and(CommandPlan::deletes_pods)
    }

    /// Sends one request within the rate limit.
    async fn send<T>(&self, request: impl Future<Output = Result<T, kube::Error>>) -> Result<T, CallError> {
        self.wait_for_rate_limit(1).await?;
        self.while_leader(request).await
    }

    async fn wait_for_rate_limit(&self, requests: u32) -> Result<(), CallError> {
        let may_send = self.rate_limit.wait(requests, RATE_LIMIT_TIMEOUT).await;
        if may_send { Ok(()) } else { Err(CallError::NotSent) }
    }

    /// Sends a request if this replica is the leader, and abandons it when the lease is lost.
    async fn while_leader<T>(
        &self,
        request: impl Future<Output = Result<T, kube::Error>>,
    ) -> Result<T, CallError> {
        if !self.leadership.borrow().is_leader() {
            return Err(CallError::NotSent);
        }
        tokio::select! {
            biased;
            response = with_timeout(REQUEST_TIMEOUT, request) => response,
            () = Leadership::lost(self.leadership.clone()) => Err(CallError::LeaseLost),
        }
    }

    /// Sends one request and returns its outcome.
    pub async fn carry_out(self, request: Request) -> Outcome {
        let request = match &self.own_plan {
            Some(plan) => match plan.carry_out(request) {
                Ok(outcome) => return outcome,
                Err(request) => *request,
            },
            None => request,
        };
        match request {
            Request::WriteStatus(write) => self.write_status(*write).await,
            Request::AddFinalizer(plan) => self.add_finalizer(&plan).await,
            Request::RemoveFinalizer(plan) => self.remove_finalizer(&plan).await,
            Request::MarkEnded { plan, value } => self.mark_ended(&plan, &value).await,
            Request::PatchNode { node, change, patch } => self.patch_node(node, change, patch).await,
            Request::ListPods { node, since } => self.list_pods(node, since).await,
            Request::ListPlans => self.list_plans().await,
            Request::ReadScale { namespace, owner } => self.read_scale(namespace, owner).await,
            Request::CheckPermission { right, namespace } => self.check_permission(right, namespace).await,
            Request::Delete(deletion) => self.delete(deletion).await,
            Request::PatchPod(patch) => self.patch_pod(patch).await,
            Request::Evict(eviction) => self.evict(eviction).await,
            Request::Probe { probe, at } => self.probe(probe, at).await,
            Request::Job(request) => self.step_job(&request).await,
            Request::HandOverLease { .. } => {
                if let Some(lease) = &self.lease {
                    lease.release().await;
                }
                Outcome::HandedOver
            }
        }
    }

    /// Writes a plan's status. The resourceVersion makes the server refuse the write if the plan has changed.
    async fn write_status(self, write: StatusWrite) -> Outcome {
        let StatusWrite { plan, status, counted, mut events } = write;
        let name = plan.name_any();
        let patch = json!({
            "apiVersion": DrainPlan::api_version(&()),
            "kind": DrainPlan::kind(&()),
            "metadata": {"resourceVersion": plan.resource_version()},
            "status": self.server.storable(json!(status)),
        });
        let plans: Api<DrainPlan> = Api::all(self.client.clone());
        let params = PatchParams::apply(FIELD_MANAGER).force();
        let result = self.send(plans.patch_status(&name, &params, &Patch::Apply(&patch))).await;
        self.metrics.status_write(write_result(&result));
        if let Err(error) = &result {
            self.server.note_refusal(&error.to_string());
        }
        if result.as_ref().is_ok_and(|stored| stored.status == plan.status) {
            // A webhook or an older schema has dropped the change. Each repetition would report it again.
            events.clear();
        } else if result.is_ok() {
            self.notifier.written(&plan, &status);
            for took in drain_durations(plan.status.as_ref(), &status) {
                self.metrics.node_drained(took);
            }
        }
        let uid = plan.uid().unwrap_or_default();
        Outcome::Status { uid, counted, events, result: result.map(Arc::new).map_err(Failure::from) }
    }

    async fn add_finalizer(self, plan: &ObjectMeta) -> Outcome {
        let mut finalizers = plan.finalizers.clone().unwrap_or_default();
        finalizers.push(names::FINALIZER.to_owned());
        self.set_finalizers(plan, finalizers).await
    }

    async fn remove_finalizer(self, plan: &ObjectMeta) -> Outcome {
        let mut finalizers = plan.finalizers.clone().unwrap_or_default();
        finalizers.retain(|finalizer| finalizer != names::FINALIZER);
        self.set_finalizers(plan, finalizers).await
    }

    async fn set_finalizers(self, plan: &ObjectMeta, finalizers: Vec<String>) -> Outcome {
        // A merge patch replaces the whole list.
        let result = self.patch_metadata(plan, "finalizers", json!(finalizers)).await;
        Outcome::Finalizer { uid: plan.uid.clone().unwrap_or_default(), result }
    }

    async fn mark_ended(self, plan: &ObjectMeta, value: &str) -> Outcome {
        let result = self.patch_metadata(plan, "annotations", json!({names::ENDED: value})).await;
        Outcome::MarkedEnded { uid: plan.uid.clone().unwrap_or_default(), result }
    }

    /// Merges one field into the metadata of a plan. The resourceVersion makes the server refuse that if the plan has changed.
    async fn patch_metadata(
        self,
        plan: &ObjectMeta,
        field: &str,
        value: serde_json::Value,
    ) -> Result<Option<Arc<DrainPlan>>, Failure> {
        let patch = json!({"metadata": {"resourceVersion": plan.resource_version, field: value}});
        let plans: Api<DeserializeGuard<DrainPlan>> = Api::all(self.client.clone());
        let name = plan.name.clone().unwrap_or_default();
        let params = PatchParams { field_manager: Some(FIELD_MANAGER.into()), ..Default::default() };
        match self.send(plans.patch(&name, &params, &Patch::Merge(&patch))).await {
            Err(error) if error.code() == Some(404) => Ok(None),
            other => other.map(|plan| plan.0.ok().map(Arc::new)).map_err(Failure::from),
        }
    }

    async fn patch_node(self, name: Text, change: NodeChange, patch: serde_json::Value) -> Outcome {
        let nodes: Api<Watched<kinds::Node>> = Api::all(self.client.clone());
        let manager = if self.own_plan.is_some() { names::COMMAND_FIELD_MANAGER } else { FIELD_MANAGER };
        let params = PatchParams { field_manager: Some(manager.into()), ..PatchParams::default() };
        let result = match serde_json::from_value(patch) {
            Ok(patch) => self.send(nodes.patch(&name, &params, &Patch::Json::<()>(patch))).await,
            Err(error) => Err(CallError::Kube(Box::new(kube::Error::SerdeError(error)))),
        };
        self.metrics.node_patch(write_result(&result));
        if result.is_ok()
            && let Some(plan) = &self.own_plan
        {
            plan.patched(&name, &change);
        }
        Outcome::Node {
            name,
            change,
            result: result.map(|node| Box::new(node.into_object())).map_err(Failure::from),
        }
    }

    /// Patches the conditions of a node. A strategic merge patch changes only the listed ones.
    pub async fn patch_conditions(
        self,
        node: &str,
        conditions: Vec<serde_json::Value>,
    ) -> Result<(), Failure> {
        let nodes: Api<Watched<kinds::Node>> = Api::all(self.client.clone());
        let patch = json!({"status": {"conditions": conditions}});
        let params = PatchParams { field_manager: Some(FIELD_MANAGER.into()), ..PatchParams::default() };
        let result = self.send(nodes.patch_status(node, &params, &Patch::Strategic(&patch))).await;
        self.metrics.node_patch(write_result(&result));
        result.map(drop).map_err(Failure::from)
    }

    /// Lists the pods of a node from the server instead of the watch.
    async fn list_pods(self, node: Text, since: jiff::Timestamp) -> Outcome {
        let pods: Api<Pod> = Api::all(self.client.clone());
        let listed = async {
            // Servers before 1.31 answer a consistent list by node with a read of every pod from etcd. So this reads one pod
            // for the current resourceVersion; then the server's cache answers once it has reached that version.
            let newest = pods.list_metadata(&ListParams::default().limit(1)).await?;
            let version = newest.metadata.resource_version.unwrap_or_default();
            let of_node = ListParams::default().fields(&format!("spec.nodeName={node}"));
            let cached = of_node.clone().at(&version).matching(VersionMatch::NotOlderThan);
            match pods.list_metadata(&cached).await {
                // These servers learn of a new version only with the next change of a pod, or when etcd reports its progress.
                Err(kube::Error::Api(status))
                    if causes(&status).any(|cause| cause == "ResourceVersionTooLarge") =>
                {
                    pods.list_metadata(&of_node).await
                }
                listed => listed,
            }
        };
        let listed = self.send(listed).await;
        let uids = listed.map(|list| list.items.into_iter().filter_map(|pod| pod.metadata.uid).collect());
        Outcome::Listed { node, since, pods: uids.map_err(Failure::from) }
    }

    /// Lists the plans from the server instead of the watch.
    async fn list_plans(self) -> Outcome {
        let plans: Api<DeserializeGuard<DrainPlan>> = Api::all(self.client.clone());
        let listed = self.send(plans.list(&ListParams::default())).await;
        let plans = listed
            .map(|list| list.items.into_iter().map(|plan| observed_plan(plan, &self.metrics)).collect());
        Outcome::Plans(plans.map_err(Failure::from))
    }

    async fn read_scale(self, namespace: Text, owner: OwnerRef) -> Outcome {
        let read = async { Ok(scales::read(&self.client, &namespace, &owner).await) };
        let scale = self.send(read).await.unwrap_or_else(|error| Scale::Unreadable(error.to_string().into()));
        Outcome::Scale { owner: owner.uid, scale }
    }

    async fn check_permission(self, right: Right, namespace: Option<Text>) -> Outcome {
        let needed = match right {
            _ if self.deletes_pods() => permissions::DELETE,
            Right::Surge if self.lease.is_some() => permissions::MOVE_AS_CONTROLLER,
            right => permissions::accesses(right),
        };
        let answer = self.send(permissions::check_all(&self.client, needed, namespace.as_deref())).await;
        Outcome::Permission { right, namespace, answer: answer.map_err(Failure::from) }
    }

    async fn delete(self, deletion: Box<PodDeletion>) -> Outcome {
        let result = self.send(surge::delete_pod(&self.client, &deletion)).await;
        Outcome::Deletion { deletion, result: result.map_err(Failure::from) }
    }

    async fn patch_pod(self, patch: Box<PodPatch>) -> Outcome {
        let manager = if self.lease.is_some() { names::FIELD_MANAGER } else { names::COMMAND_FIELD_MANAGER };
        let result = self.send(surge::patch_pod(&self.client, &patch, manager)).await;
        if result.is_ok() {
            self.metrics.move_step(patch.step.name());
        }
        Outcome::PodPatched { patch, result: result.map_err(Failure::from) }
    }

    async fn probe(self, probe: Arc<CheckQuery>, at: jiff::Timestamp) -> Outcome {
        let answer = self.send(async { Ok(Box::pin(self.hooks.answer(&self.client, &probe)).await) });
        let verdict = self.shutdown.run_until_cancelled(answer).await.unwrap_or(Err(CallError::NotSent));
        Outcome::Probe { probe, at, verdict: verdict.map_err(Failure::from) }
    }

    async fn step_job(self, request: &JobRequest) -> Outcome {
        let step = Box::pin(jobs::carry_out(&self.client, self.hooks.jobs_namespace.as_deref(), request));
        Outcome::Job { name: request.job.name.clone(), view: self.send(step).await.map_err(Failure::from) }
    }

    async fn evict(self, eviction: Evict) -> Outcome {
        let answer = self.send_eviction(&eviction).await;
        let (code, cause) = eviction_cause::labels(&answer, eviction.signals_operator);
        self.metrics.eviction(code, cause);
        if let (Some(plan), Ok(EvictionAnswer::Accepted)) = (&self.own_plan, &answer) {
            plan.evicted(&eviction);
        }
        let answer = answer.unwrap_or_else(|error| match error {
            CallError::NotSent => EvictionAnswer::NotSent,
            other => EvictionAnswer::Unanswered(other.into()),
        });
        Outcome::Eviction { eviction, answer }
    }

    /// Evicts a pod. After an error it may be unknown whether the pod was evicted.
    async fn send_eviction(&self, eviction: &Evict) -> Result<EvictionAnswer, CallError> {
        match self.check_and_evict(eviction).await {
            Err(CallError::Kube(error)) => match *error {
                kube::Error::Api(status) if eviction_cause::is_pod_gone(&status) => {
                    Ok(EvictionAnswer::PodNotFound)
                }
                kube::Error::Api(status) => Ok(EvictionAnswer::Refused(status)),
                other => Err(CallError::Kube(Box::new(other))),
            },
            answer => answer,
        }
    }

    /// Evicts exactly the pod that the decision was about: its uid is a precondition.
    async fn check_and_evict(&self, eviction: &Evict) -> Result<EvictionAnswer, CallError> {
        let PodKey { namespace, name } = &eviction.pod;
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        // Both requests wait for the rate limit together, so that the pod is read right before its eviction.
        self.wait_for_rate_limit(1 + u32::from(eviction.check_first)).await?;
        if eviction.check_first {
            match self.while_leader(pods.get_metadata_opt(name)).await? {
                Some(pod) if is_still(&pod.metadata, eviction) => {}
                Some(pod) if pod.metadata.uid.as_deref() == Some(&*eviction.uid) => {
                    return Ok(EvictionAnswer::AlreadyTerminating);
                }
                _ => return Ok(EvictionAnswer::PodNotFound),
            }
        }
        if self.deletes_pods() {
            let grace_period_seconds =
                eviction.grace_period_seconds.map(|seconds| u32::try_from(seconds).unwrap_or(u32::MAX));
            self.while_leader(
                pods.delete(name, &DeleteParams { grace_period_seconds, ..exactly(&eviction.uid) }),
            )
            .await?;
            return Ok(EvictionAnswer::Accepted);
        }
        let body = Eviction {
            metadata: ObjectMeta {
                name: Some(name.to_string()),
                namespace: Some(namespace.to_string()),
                ..ObjectMeta::default()
            },
            delete_options: Some(DeleteOptions {
                preconditions: Some(Preconditions {
                    uid: Some(eviction.uid.to_string()),
                    resource_version: None,
                }),
                grace_period_seconds: eviction.grace_period_seconds,
                ..DeleteOptions::default()
            }),
        };
        let params = PostParams::default();
        let request = pods.create_subresource::<_, Status>("eviction", name, &params, &body);
        self.while_leader(request).await?;
        Ok(EvictionAnswer::Accepted)
    }
}

/// Returns the parameters that delete only the pod with this uid.
fn exactly(uid: &str) -> DeleteParams {
    let preconditions = kube::api::Preconditions { uid: Some(uid.to_owned()), resource_version: None };
    DeleteParams { preconditions: Some(preconditions), ..DeleteParams::default() }
}

fn is_still(pod: &ObjectMeta, eviction: &Evict) -> bool {
    eviction.is_about(pod.uid.as_deref(), pod.deletion_timestamp.is_some())
}

#[cfg(test)]
mod tests {
    use drainplan_planner::planner::{PlanEvent, Severity, Subject};
    use tokio::time::Instant;

    use super::*;
    use crate::controller::operator::lease::{Elector, Identity};
    use crate::controller::process::health::Health;
    use crate::controller::transport::fake::FakeApi;

    impl ApiWorker {
        /// Returns a worker that never loses its lease.
        pub fn leading(client: Client) -> Self {
            let (sender, leadership) = watch::channel(Leadership::of_command());
            tokio::spawn(async move { sender.closed().await });
            Self::plain(client, leadership, Metrics::new())
        }
    }

    #[tokio::test]
    async fn a_status_that_the_server_drops_has_no_events() {
        let plan = |phase: &str| {
            json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
                "metadata": {"name": "p", "resourceVersion": "7"}, "spec": {"nodes": {"names": ["a"]}},
                "status": {"phase": phase}})
        };
        for (stored, expected) in [("Running", 0), ("Completed", 1)] {
            let api = FakeApi::default();
            api.restore("/apis/drainplan.dev/v1alpha1/drainplans/p", plan(stored));
            let subject = Subject::Plan;
            let severity = Severity::Normal;
            let write = StatusWrite {
                plan: Arc::new(serde_json::from_value(plan("Running")).unwrap()),
                status: serde_json::from_value(json!({"phase": "Completed"})).unwrap(),
                counted: foldhash::HashSet::default(),
                events: vec![PlanEvent {
                    subject,
                    severity,
                    reason: "Completed",
                    action: "End",
                    note: String::new(),
                }],
            };
            let outcome = ApiWorker::leading(api.client().0).write_status(write).await;
            let Outcome::Status { events, result: Ok(_), .. } = outcome else { panic!("{outcome:?}") };
            assert_eq!(events.len(), expected, "the server has stored {stored}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn the_rate_limit_applies_to_requests_and_not_to_the_lease() {
        let api = FakeApi::default();
        let metrics = Metrics::new();
        let identity = Identity::of_host("a");
        let health = Health::new(Duration::from_mins(1), []);
        let (elector, leadership) =
            Elector::new(api.client().0, "system", "lease", identity, health, metrics.clone());
        let lease = elector.release_handle();
        tokio::spawn(elector.run(std::future::pending()));
        leadership.clone().wait_for(Leadership::is_leader).await.unwrap();
        let rate_limit = RateLimit::per_second(1);
        let worker = ApiWorker::new(api.client().0, leadership.clone(), lease, rate_limit, metrics);
        let start = Instant::now();
        let outcomes = (0..10).map(|_| worker.clone().carry_out(Request::ListPlans));
        let mut not_sent = 0;
        for outcome in futures::future::join_all(outcomes).await {
            let Outcome::Plans(Err(failure)) = outcome else {
                panic!("the server lists nothing: {outcome:?}")
            };
            not_sent += usize::from(failure.message.contains("--kube-api-qps"));
        }
        assert_eq!((not_sent, start.elapsed().as_secs()), (10 - 5, 3), "a burst of two, then one per second");
        let log = api.take_log();
        let count = |method: &str| log.iter().filter(|line| line.starts_with(method)).count();
        assert_eq!(count("GET /apis/drainplan.dev"), 5, "{log:?}");
        assert!(count("PUT /apis/coordination.k8s.io") >= 1, "no renewal in 3 s: {log:?}");
        assert!(leadership.borrow().is_leader());
    }
}
