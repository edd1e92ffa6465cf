//! The requests for Jobs. Each may be repeated, or arrive late, without a second run of the Job.

use std::sync::Arc;

use drainplan_explain::memory::{CheckAnswer, JobView, Template};
use drainplan_model::api::{CheckResult, JobPhase, JobStatus, JobStep, names, syntax};
use drainplan_planner::planner::{JobAction, JobRequest};
use k8s_openapi::api::batch::v1::{CronJob, Job};
use k8s_openapi::api::core::v1::Pod;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, PostParams, Preconditions};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Value, json};

use super::job_state;
use super::template::{self, Purpose};
use crate::controller::process::error_text::with_causes;

/// How long a Job and its logs stay after it has succeeded, and after it has failed.
const SUCCEEDED_SECONDS: i32 = 3600;
const FAILED_SECONDS: i32 = 7 * 24 * 3600;
const NO_NAMESPACE: &str =
    "the controller has no --jobs-namespace: install manifests/components/jobs (chart value components.jobs)";

/// Finds out whether a Job can be made from a template. The API server checks the Job, and stores nothing.
pub async fn try_template(client: &Client, namespace: Option<&str>, name: &str) -> CheckAnswer {
    let Some(namespace) = namespace else { return CheckAnswer::new(CheckResult::Invalid, NO_NAMESPACE) };
    let plan = "dry-run";
    let node = "dry-run";
    let step = JobStep::Maintenance;
    let purpose = Purpose { name: "drainplan-dry-run", plan, node, step, kubelet_version: None };
    match create(client, namespace, name, &purpose, true).await {
        Ok((_, template)) => CheckAnswer {
            template: Some(Arc::new(template)),
            ..CheckAnswer::new(CheckResult::Passing, "the template can be used")
        },
        Err(verdict) => verdict,
    }
}

/// Takes a step with a Job, and returns its state.
pub async fn carry_out(
    client: &Client,
    namespace: Option<&str>,
    request: &JobRequest,
) -> Result<JobView, kube::Error> {
    let JobRequest { job, action, .. } = request;
    // A Job that exists is followed to its end, even if the flag has changed.
    let namespace =
        Some(job.namespace.as_str()).filter(|namespace| syntax::is_dns_label(namespace)).or(namespace);
    let Some(namespace) = namespace else { return Ok(JobView::Unknown(NO_NAMESPACE.to_owned())) };
    if !syntax::is_dns_label(&job.name) {
        return Ok(JobView::Unknown("its name in the status is not valid".to_owned()));
    }
    let jobs: Api<Job> = Api::namespaced(client.clone(), namespace);
    let found =
        jobs.get_opt(&job.name).await?.filter(|found| job.uid.is_none() || found.metadata.uid == job.uid);
    match (action, found) {
        (JobAction::Create, Some(found)) => Ok(created(&found)),
        (JobAction::Create, None) => create_with_undo(client, &jobs, namespace, request).await,
        (JobAction::Run | JobAction::Withdraw, Some(found)) => run(client, &jobs, &found, request).await,
        (JobAction::Run | JobAction::Withdraw, None) => Ok(JobView::Deleted),
        (JobAction::Settle, found) => {
            // A Job that was never started needs no undo.
            if job.uid.is_none()
                && let Some(undo) = request.undo.as_ref()
                && let Some(undo) = jobs.get_opt(undo).await?
            {
                delete(&jobs, &undo).await?;
            }
            let Some(found) = found else { return Ok(JobView::Settled) };
            settle(client, &jobs, job, &found).await
        }
    }
}

fn created(job: &Job) -> JobView {
    let pod = job.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
    JobView::Created {
        namespace: job.namespace().unwrap_or_default(),
        uid: job.uid().unwrap_or_default(),
        is_on_node: pod.is_some_and(|pod| pod.node_name.is_some()),
    }
}

/// Creates a Job, and before it the Job that undoes it: GitOps tools delete a plan together with its templates.
async fn create_with_undo(
    client: &Client,
    jobs: &Api<Job>,
    namespace: &str,
    request: &JobRequest,
) -> Result<JobView, kube::Error> {
    let JobRequest { plan, job, undo, kubelet_version, .. } = request;
    let kubelet_version = kubelet_version.as_deref();
    let purpose = Purpose { name: &job.name, plan, node: &job.node, step: job.step, kubelet_version };
    if let Some((name, template)) = undo.as_ref().zip(job.undone_by.as_ref())
        && jobs.get_opt(name).await?.is_none()
    {
        let purpose = Purpose { name, step: JobStep::AfterReturn, ..purpose };
        if let Err(refusal) = create(client, namespace, template, &purpose, false).await {
            return Ok(JobView::Unknown(refusal.message));
        }
    }
    let result = create(client, namespace, &job.template, &purpose, false).await;
    Ok(result.map_or_else(|refusal| JobView::Unknown(refusal.message), |(job, _)| created(&job)))
}

async fn create(
    client: &Client,
    namespace: &str,
    template: &str,
    purpose: &Purpose<'_>,
    dry_run: bool,
) -> Result<(Job, Template), CheckAnswer> {
    let invalid =
        |why: &str| CheckAnswer::new(CheckResult::Invalid, format!("CronJob {namespace}/{template} {why}"));
    let refused = |error: kube::Error, what: &str| match &error {
        kube::Error::Api(status) if [400, 403, 422].contains(&status.code) => {
            invalid(&format!("{what}: {}", with_causes(&error)))
        }
        _ => CheckAnswer::new(CheckResult::Error, with_causes(&error)),
    };
    if !syntax::is_subdomain(template) {
        return Err(invalid("cannot exist"));
    }
    let found = Api::<CronJob>::namespaced(client.clone(), namespace).get_opt(template).await;
    let found = found.map_err(|error| {
        refused(error, "cannot be read (does --jobs-namespace name the namespace of the component?)")
    })?;
    let found = found.ok_or_else(|| invalid("does not exist: create it, or correct the name"))?;
    let described = template::describe(&found).map_err(|why| invalid(&why))?;
    let job = template::job(found, purpose).map_err(|why| invalid(&why))?;
    let params = PostParams { dry_run, field_manager: Some(names::FIELD_MANAGER.to_owned()) };
    let result = Api::<Job>::namespaced(client.clone(), namespace).create(&params, &job).await;
    Ok((result.map_err(|error| refused(error, "gives a Job that the API server refuses"))?, described))
}

/// Starts a Job once, and reads its state. A Job that somebody suspends later is not started again: it would get a new pod.
async fn run(
    client: &Client,
    jobs: &Api<Job>,
    job: &Job,
    request: &JobRequest,
) -> Result<JobView, kube::Error> {
    let step = request.job.step;
    if job_state::has_succeeded(job) && step != JobStep::Maintenance {
        return Ok(JobView::Succeeded);
    }
    if job_state::ending(job).is_none() && job.metadata.deletion_timestamp.is_some() {
        return Ok(JobView::Deleted);
    }
    if job_state::ending(job).is_none() && !job.annotations().contains_key(names::JOB_STARTED) {
        let metadata = json!({"uid": job.metadata.uid, "annotations": {names::JOB_STARTED: "true"}});
        // The affinity can change until the first start, and only now the nodes in progress are known.
        let is_new = job.status.as_ref().is_none_or(|status| status.start_time.is_none());
        let spec = match template::affinity(job, step, &request.avoided) {
            Some(affinity) if is_new => {
                json!({"suspend": false, "template": {"spec": {"affinity": affinity}}})
            }
            _ => json!({"suspend": false}),
        };
        patch(jobs, job, &json!({"metadata": metadata, "spec": spec})).await?;
        return Ok(JobView::Running(None));
    }
    let pods: Api<Pod> = Api::namespaced(client.clone(), &job.namespace().unwrap_or_default());
    let pod = pod_of(&pods, job).await?;
    let pod = pod.as_ref();
    if request.action == JobAction::Withdraw
        && job_state::ending(job).is_none()
        && job_state::is_untouched(job, pod)
    {
        withdraw(jobs, &pods, job, pod).await?;
    }
    if job_state::ending(job).is_none() && !job_state::has_run(job) && pod.is_some_and(job_state::has_started)
    {
        let metadata = json!({"uid": job.metadata.uid, "annotations": {names::JOB_RAN: "true"}});
        patch(jobs, job, &json!({"metadata": metadata})).await?;
    }
    Ok(job_state::view(job, pod))
}

async fn pod_of(pods: &Api<Pod>, job: &Job) -> Result<Option<Pod>, kube::Error> {
    let of_job = format!("batch.kubernetes.io/controller-uid={}", job.uid().unwrap_or_default());
    Ok(pods.list(&ListParams::default().labels(&of_job)).await?.items.pop())
}

/// Ends a Job by a deadline that has passed. Its pod gets that deadline itself: the kubelet then ends it, and the pod stays to show
/// whether a container has started after all. The Job controller would delete it.
async fn withdraw(jobs: &Api<Job>, pods: &Api<Pod>, job: &Job, pod: Option<&Pod>) -> Result<(), kube::Error> {
    let expired = json!({"activeDeadlineSeconds": 1});
    if !job.annotations().contains_key(names::JOB_WITHDRAWN) {
        let why = job_state::why_not_started(job, pod);
        let metadata = json!({"uid": job.metadata.uid, "annotations": {names::JOB_WITHDRAWN: why}});
        let spec = if pod.is_none() { &expired } else { &json!({}) };
        patch(jobs, job, &json!({"metadata": metadata, "spec": spec})).await?;
    }
    let has_time = |pod: &&Pod| pod.spec.as_ref().is_some_and(|spec| spec.active_deadline_seconds != Some(1));
    let Some(pod) = pod.filter(has_time) else { return Ok(()) };
    let change = json!({"metadata": {"resourceVersion": pod.metadata.resource_version}, "spec": expired});
    match patch(pods, pod, &change).await {
        // The right is optional. Without it, the maintenance fails at its deadline.
        Err(kube::Error::Api(status)) if [403, 409].contains(&status.code) => Ok(()),
        result => result,
    }
}

/// Lets an ended Job expire, and deletes any other, unless it may be changing a machine. Half an update is worse than a late one.
async fn settle(
    client: &Client,
    jobs: &Api<Job>,
    listed: &JobStatus,
    job: &Job,
) -> Result<JobView, kube::Error> {
    if job_state::ending(job).is_some() {
        let is_in_order = job_state::has_succeeded(job) && listed.phase == JobPhase::Succeeded;
        let seconds = if is_in_order { SUCCEEDED_SECONDS } else { FAILED_SECONDS };
        let change =
            json!({"metadata": {"uid": job.metadata.uid}, "spec": {"ttlSecondsAfterFinished": seconds}});
        patch(jobs, job, &change).await?;
        return Ok(JobView::Settled);
    }
    if listed.may_change_machine() && job.metadata.deletion_timestamp.is_none() {
        let pods: Api<Pod> = Api::namespaced(client.clone(), &job.namespace().unwrap_or_default());
        if pod_of(&pods, job).await?.is_some_and(|pod| !job_state::is_untouched(job, Some(&pod))) {
            return Ok(JobView::Running(None));
        }
    }
    delete(jobs, job).await?;
    Ok(if listed.uid.is_some() { JobView::Stopping } else { JobView::Settled })
}

/// Deletes a Job in the foreground, so that it is gone only with its pod.
async fn delete(jobs: &Api<Job>, job: &Job) -> Result<(), kube::Error> {
    if job.metadata.deletion_timestamp.is_none() {
        let preconditions = Some(Preconditions { uid: job.uid(), resource_version: None });
        jobs.delete(&job.name_any(), &DeleteParams { preconditions, ..DeleteParams::foreground() }).await?;
    }
    Ok(())
}

/// The API server refuses a patch with another UID.
async fn patch<K>(api: &Api<K>, object: &K, change: &Value) -> Result<(), kube::Error>
where
    K: kube::Resource + Clone + serde::de::DeserializeOwned + std::fmt::Debug,
{
    let params =
        PatchParams { field_manager: Some(names::FIELD_MANAGER.to_owned()), ..PatchParams::default() };
    api.patch_metadata(&object.name_any(), &params, &Patch::Merge(change)).await.map(drop)
}
