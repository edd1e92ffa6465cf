//! The Jobs of plans, with the real Job controller.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{JobPhase, JobStatus, JobStep, PlanPhase, names};
use harness::{CaseEnv, Check, Controller, PlanRun, Recorder, Template, TestNamespace, nodes};
use k8s_openapi::api::batch::v1::{CronJob, Job};
use k8s_openapi::api::core::v1::{Pod, ResourceQuota};
use kube::api::{DeleteParams, ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, own};
use super::support::{TIMEOUT, over, report, says};

pub fn cases() -> Vec<Case> {
    vec![
        own!(each_job_runs_once_whatever_crashes),
        own!(a_job_that_goes_wrong_says_why),
        own!(a_deadline_kills_no_job_that_has_started),
        own!(jobs_are_judged_by_their_result),
    ]
}

const NAMESPACE: &str = names::JOBS_NAMESPACE;

/// The component, a controller that uses it, and a record of the pods of all Jobs.
struct Jobs {
    env: CaseEnv,
    controller: Controller,
    pods: Recorder<Pod>,
}

impl Jobs {
    async fn install(env: &CaseEnv) -> Result<Self> {
        env.installation.add_component("jobs").await?;
        env.installation.kill_controller().await?;
        let controller = env.installation.controller.with(&["--jobs-namespace", NAMESPACE])?;
        controller.start().await?;
        let pods = Recorder::start(Api::namespaced(env.client(), NAMESPACE), None).await?;
        Ok(Self { env: env.clone(), controller, pods })
    }

    fn api(&self) -> Api<Job> {
        Api::namespaced(self.env.client(), NAMESPACE)
    }

    /// Creates a template whose pod runs on the node. Left to itself, Kubernetes would repeat its Job and remove it at once.
    async fn template(&self, name: &str, pod: &Template) -> Result<()> {
        self.template_with(name, pod, "true", &json!({})).await
    }

    /// Creates a template with this value of the annotation, and with more fields in the spec of its pod.
    async fn template_with(&self, name: &str, pod: &Template, on_node: &str, fields: &Value) -> Result<()> {
        let mut pod = pod.json(&json!({}), self.env.namespace.node_labels());
        json_patch::merge(&mut pod["spec"], fields);
        pod["spec"]["restartPolicy"] = json!("OnFailure");
        let job = json!({"spec": {"backoffLimit": 6, "ttlSecondsAfterFinished": 0, "template": pod}});
        let template = json!({"metadata": {"name": name, "annotations": {names::ON_NODE: on_node}},
            "spec": {"schedule": "@yearly", "suspend": true, "successfulJobsHistoryLimit": 0, "jobTemplate": job}});
        TestNamespace::of(self.env.client(), NAMESPACE).add::<CronJob>(template).await.map(drop)
    }

    /// Returns the steps of all pods that a node has had, in order.
    fn steps_on(&self, node: &str) -> Vec<String> {
        self.pods.with(|record| {
            let mut seen = BTreeSet::new();
            let pods =
                record.events.iter().map(|event| &event.object).filter(|pod| harness::node_of(pod) == node);
            let new = pods.filter(|pod| seen.insert(pod.uid()));
            new.filter_map(|pod| pod.labels().get(names::JOB).cloned()).collect()
        })
    }

    async fn plan(&self, node: &str, jobs: Value) -> Result<PlanRun> {
        self.plan_until("Nothing", node, jobs).await
    }

    async fn plan_until(&self, wait_for: &str, node: &str, jobs: Value) -> Result<PlanRun> {
        let nodes = self.env.nodes([node], 10).await?;
        let mut spec = over(&nodes, "15m", "Uncordon");
        (spec["jobs"], spec["afterDrain"]["waitFor"]) = (jobs, json!(wait_for));
        self.env.plan(node, spec).await
    }

    /// Waits until the pod of a plan's Job exists.
    async fn runs(&self, plan: &PlanRun, step: JobStep) -> Result<JobStatus> {
        let job = plan.until("runs a Job", TIMEOUT, |status| {
            let job = status.jobs.iter().find(|job| job.step == step && job.phase == JobPhase::Running);
            job.map_or_else(|| Check::NotYet(format!("{:?}", status.jobs)), |job| Check::Found(job.clone()))
        });
        let job = job.await?;
        let has_pod = |record: &harness::Record<Pod>| {
            let found = record.now.values().any(|pod| pod.name_any().starts_with(&job.name));
            if found { Check::Found(()) } else { Check::NotYet("no pod".to_owned()) }
        };
        self.pods.until("the pod of the Job", TIMEOUT, has_pod).await?;
        Ok(job)
    }

    /// Waits until the controller has seen that the containers of a Job run.
    async fn has_started(&self, job: &JobStatus) -> Result<()> {
        let has_run = r"--for=jsonpath={.metadata.annotations.drainplan\.dev/ran}";
        let wait = ["wait", "-n", NAMESPACE, &format!("job/{}", job.name), "--timeout=5m", has_run];
        self.env.installation.testbed.kubectl(&wait).await.map(drop)
    }

    /// Ends the pod of a Job with this state of its container, as its kubelet would. Returns the pod.
    async fn end_pod(&self, job: &JobStatus, phase: &str, mut terminated: Value) -> Result<Pod> {
        let pods: Api<Pod> = Api::namespaced(self.env.client(), NAMESPACE);
        let of_job = ListParams::default().labels(&format!("job-name={}", job.name));
        let pod = pods.list(&of_job).await?.items.pop().context("the Job has no pod")?;
        terminated["startedAt"] = json!(pod.metadata.creation_timestamp);
        let name = &json!(pod)["spec"]["containers"][0]["name"];
        let container = json!({"name": name, "image": "i", "imageID": "", "ready": false, "restartCount": 0,
            "state": {"terminated": terminated}});
        let ended = Patch::Merge(json!({"status": {"phase": phase, "containerStatuses": [container]}}));
        Ok(pods.patch_status(&pod.name_any(), &PatchParams::default(), &ended).await?)
    }
}

fn quick() -> Template {
    Template::new().sim("complete-after", "100ms")
}

/// The controller gets a SIGKILL after each change of a Job or of its entry: two nodes get three pods each, in order.
async fn each_job_runs_once_whatever_crashes(env: CaseEnv) -> Result<()> {
    let jobs = Jobs::install(&env).await?;
    jobs.template("quick", &quick()).await?;
    let nodes = env.nodes(["a", "b"], 10).await?;
    let created = Recorder::start(jobs.api(), None).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["jobs"] = json!({"beforeDrain": "quick", "maintenance": "quick", "afterReturn": "quick"});
    let plan = env.plan("plan", spec).await?;

    // Each write for a Job is followed by a SIGKILL: of its entry in the status, or of the Job.
    let (mut kills, mut changes) = (0, created.changes());
    let mut listed = Vec::new();
    loop {
        let written = plan.until("changes its Jobs", TIMEOUT, |status| {
            if status.jobs != listed || status.finished_at.is_some() {
                Check::Found(status.clone())
            } else {
                Check::NotYet(format!("{listed:?}"))
            }
        });
        tokio::select! {
            status = written => {
                let status = status?;
                if status.finished_at.is_some() {
                    break;
                }
                listed = status.jobs;
            }
            changed = changes.changed() => changed?,
        }
        jobs.controller.kill()?;
        env.installation.end_lease().await?;
        changes.mark_unchanged();
        jobs.controller.spawn()?;
        kills += 1;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(kills >= 12, "only {kills} crashes");
    for node in &nodes {
        let steps = jobs.steps_on(node);
        ensure!(steps == JobStep::ALL.map(JobStep::label), "after {kills} crashes {node} has had {steps:?}");
    }
    let all = jobs.api().list(&ListParams::default()).await?.items;
    let times: Vec<_> = all.iter().map(|job| job.spec.as_ref()?.ttl_seconds_after_finished).collect();
    ensure!(times == [Some(3600); 6], "times to live: {times:?}");
    Ok(())
}

/// No component, no template, a quota, and Jobs that fail, hang, are deleted or outlast their plan. `afterReturn` follows `beforeDrain`
/// each time.
async fn a_job_that_goes_wrong_says_why(env: CaseEnv) -> Result<()> {
    let without = env.nodes(["without"], 10).await?;
    let mut spec = over(&without, "15m", "Uncordon");
    spec["jobs"] = json!({"maintenance": "late"});
    let late = env.plan("late", spec).await?;
    says(&late, &["jobs.maintenance: the controller has no --jobs-namespace"]).await?;
    let nodes = env.record_nodes().await?;
    let jobs = Jobs::install(&env).await?;
    says(&late, &["jobs.maintenance: CronJob drainplan-jobs/late does not exist"]).await?;
    env.ensure_untouched(&nodes, &without[0])?;
    jobs.template("late", &quick()).await?;
    jobs.template("quick", &quick()).await?;
    jobs.template("fails", &quick().sim("exit-code", "7")).await?;
    jobs.template("hangs", &Template::new()).await?;
    jobs.template("pending", &Template::new().sim("start", "never")).await?;
    tokio::try_join!(
        fails(&jobs),
        hangs_before_the_drain(&jobs),
        is_deleted(&jobs),
        outlasts_its_plan(&jobs),
        never_starts(&jobs),
        loses_its_pod(&jobs)
    )?;
    late.ends(PlanPhase::Completed, TIMEOUT).await?;

    let quota = json!({"metadata": {"name": "none"}, "spec": {"hard": {"count/jobs.batch": "0"}}});
    TestNamespace::of(env.client(), NAMESPACE).add::<ResourceQuota>(quota).await?;
    let wait = ["wait", "-n", NAMESPACE, "quota/none", "--timeout=5m", "--for=jsonpath={.status.hard}"];
    env.installation.testbed.kubectl(&wait).await?;
    jobs.template("refused", &quick()).await?;
    let refused = jobs.plan("refused", json!({"beforeDrain": "refused"})).await?;
    says(&refused, &["CronJob drainplan-jobs/refused gives a Job that the API server refuses", "quota"])
        .await?;
    env.ensure_untouched(&nodes, &env.named("refused"))
}

/// Waits until a plan has failed, and checks reason and message of its node.
async fn ends_with(plan: &PlanRun, reason: &str, part: &str) -> Result<()> {
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let node = report(&status, &plan.name)?;
    let message = node.message.as_deref().context("no message")?;
    ensure!(node.reason.as_deref() == Some(reason) && message.contains(part), "{:?}: {message}", node.reason);
    Ok(())
}

async fn fails(jobs: &Jobs) -> Result<()> {
    let plan = jobs
        .plan("fails", json!({"beforeDrain": "quick", "maintenance": "fails", "afterReturn": "quick"}))
        .await?;
    ends_with(
        &plan,
        "MaintenanceJobFailed",
        "failed: exit code 7. While the Job exists, read its log: kubectl logs -n drainplan-jobs job/",
    )
    .await?;
    jobs.env.node_becomes(&plan.name, true, &[format!("{}={}", names::LEFT_CORDONED, plan.name)]).await?;
    let steps = jobs.steps_on(&plan.name);
    ensure!(steps == JobStep::ALL.map(JobStep::label), "{steps:?}");
    Ok(())
}

async fn hangs_before_the_drain(jobs: &Jobs) -> Result<()> {
    let plan = jobs.plan("hangs", json!({"beforeDrain": "hangs"})).await?;
    let job = plan.times_out_after("node", jobs.runs(&plan, JobStep::BeforeDrain)).await?;
    ends_with(&plan, "JobFailed", "had not ended at its deadline, and is deleted").await?;
    ensure!(jobs.api().get_opt(&job.name).await?.is_none(), "the Job still exists");
    Ok(())
}

/// The machine reboots for another reason, and its kubelet has rejected the pod.
async fn never_starts(jobs: &Jobs) -> Result<()> {
    let plan = jobs.plan_until("Reboot", "rejected", json!({"maintenance": "pending"})).await?;
    let job = jobs.runs(&plan, JobStep::Maintenance).await?;
    let pods: Api<Pod> = Api::namespaced(jobs.env.client(), NAMESPACE);
    nodes::tells(jobs.env.client(), &plan.name, json!({"bootID": "second-boot"})).await?;
    let rejected = Patch::Merge(json!({"status": {"phase": "Failed", "reason": "NodeShutdown"}}));
    for pod in pods.list(&ListParams::default().labels(&format!("job-name={}", job.name))).await? {
        pods.patch_status(&pod.name_any(), &PatchParams::default(), &rejected).await?;
    }
    ends_with(&plan, "MaintenanceJobFailed", "never started: the kubelet has ended its pod (NodeShutdown)")
        .await
}

/// The Job reboots the machine, and its pod is removed meanwhile.
async fn loses_its_pod(jobs: &Jobs) -> Result<()> {
    let plan = jobs.plan_until("Reboot", "collected", json!({"maintenance": "hangs"})).await?;
    let job = jobs.runs(&plan, JobStep::Maintenance).await?;
    jobs.has_started(&job).await?;
    let testbed = &jobs.env.installation.testbed;
    testbed
        .kubectl(&["delete", "pods", "-n", NAMESPACE, &format!("--selector=job-name={}", job.name)])
        .await?;
    nodes::tells(jobs.env.client(), &plan.name, json!({"bootID": "second-boot"})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

async fn is_deleted(jobs: &Jobs) -> Result<()> {
    let plan = jobs.plan("deleted", json!({"beforeDrain": "hangs", "afterReturn": "quick"})).await?;
    let job = jobs.runs(&plan, JobStep::BeforeDrain).await?;
    jobs.api().delete(&job.name, &DeleteParams::background()).await?;
    ends_with(&plan, "JobFailed", "was deleted before its result was known, and is not run again").await?;
    let steps = jobs.steps_on(&plan.name);
    ensure!(steps == ["before-drain", "after-return"], "{steps:?}");
    Ok(())
}

async fn outlasts_its_plan(jobs: &Jobs) -> Result<()> {
    let plan = jobs
        .plan("gone", json!({"beforeDrain": "quick", "maintenance": "hangs", "afterReturn": "quick"}))
        .await?;
    let job = jobs.runs(&plan, JobStep::Maintenance).await?;
    let testbed = &jobs.env.installation.testbed;
    // As Argo CD deletes.
    testbed.kubectl(&["delete", "drainplan", &plan.name, "--cascade=foreground", "--wait=false"]).await?;
    let of_job = format!("--selector=job-name={}", job.name);
    testbed
        .kubectl(&["annotate", "pods", "-n", NAMESPACE, &of_job, "sim.drainplan.dev/complete-after=100ms"])
        .await?;
    plan.gone(TIMEOUT).await?;
    jobs.env.node_becomes(&plan.name, false, &[]).await?;
    let steps = jobs.steps_on(&plan.name);
    ensure!(steps == JobStep::ALL.map(JobStep::label), "{steps:?}");
    Ok(())
}

/// A Job that runs at its deadline keeps its pod, and neither `afterReturn` nor another plan begins before its end. A Job that has never
/// started is deleted.
async fn a_deadline_kills_no_job_that_has_started(env: CaseEnv) -> Result<()> {
    let jobs = Jobs::install(&env).await?;
    jobs.template("quick", &quick()).await?;
    jobs.template("hangs", &Template::new()).await?;
    jobs.template("pending", &Template::new().sim("start", "never")).await?;
    tokio::try_join!(outlasts_its_deadline(&jobs), has_not_started_at_its_deadline(&jobs)).map(drop)
}

async fn outlasts_its_deadline(jobs: &Jobs) -> Result<()> {
    let all = json!({"beforeDrain": "quick", "maintenance": "hangs", "afterReturn": "quick"});
    let plan = jobs.plan("slow", all).await?;
    let job = jobs.runs(&plan, JobStep::Maintenance).await?;
    plan.times_out_after("maintenance", jobs.has_started(&job)).await?;
    let node = [plan.name.clone()];
    jobs.env.node_becomes(&node[0], true, &[format!("{}={}", names::LEFT_CORDONED, plan.name)]).await?;
    let is_busy = "has not ended, and may be changing the machine";
    says(&plan, &[is_busy]).await?;

    let mut spec = over(&node, "15m", "Uncordon");
    spec["jobs"] = json!({"maintenance": "quick"});
    let retry = jobs.env.plan("retry", spec).await?;
    says(&retry, &[is_busy]).await?;
    let steps = jobs.steps_on(&node[0]);
    ensure!(steps == ["before-drain", "maintenance"], "{steps:?}");

    let pod = jobs.end_pod(&job, "Succeeded", json!({"exitCode": 0})).await?;
    ensure!(pod.metadata.deletion_timestamp.is_none(), "the pod of the Job was deleted");
    ends_with(&plan, "MaintenanceJobFailed", "had not ended at its deadline, and keeps running").await?;
    let kept = jobs.api().get(&job.name).await?.spec.and_then(|spec| spec.ttl_seconds_after_finished);
    ensure!(kept == Some(7 * 24 * 3600), "the Job and its log stay for {kept:?} seconds");
    retry.ends(PlanPhase::Completed, TIMEOUT).await?;
    let steps = jobs.steps_on(&node[0]);
    ensure!(steps == ["before-drain", "maintenance", "after-return", "maintenance"], "{steps:?}");
    Ok(())
}

/// The pod of the last Job never runs, as on a dead machine. That Job must not keep its plan from ending.
async fn has_not_started_at_its_deadline(jobs: &Jobs) -> Result<()> {
    let plan = jobs.plan("idle", json!({"maintenance": "quick", "afterReturn": "pending"})).await?;
    let job = jobs.runs(&plan, JobStep::AfterReturn).await?;
    plan.change(json!({"timeouts": {"node": "1s", "maintenance": "1s"}})).await?;
    ends_with(&plan, "MaintenanceJobFailed", &job.name).await?;
    ensure!(jobs.api().get_opt(&job.name).await?.is_none(), "the Job still exists");
    Ok(())
}

/// An upgrade kills its Job, and one node is up to date. An update needs no reboot. A plan is deleted with its templates before its reboot.
/// A tolerant Job avoids the drained node. A Windows Job blocks a Linux node.
async fn jobs_are_judged_by_their_result(env: CaseEnv) -> Result<()> {
    let jobs = Jobs::install(&env).await?;
    jobs.template("quick", &quick()).await?;
    jobs.template("pending", &Template::new().sim("start", "never")).await?;
    tokio::try_join!(
        is_killed_by_its_upgrade(&jobs),
        needs_no_reboot(&jobs),
        is_pruned_with_its_templates(&jobs),
        does_not_fit_its_node(&jobs)
    )?;
    // Its pods run on any other node, where the parts above would count them as their own.
    stays_away_from_its_node(&jobs).await
}

/// The Job restarts the runtime under itself, as that of k3s does. One node has the version already.
async fn is_killed_by_its_upgrade(jobs: &Jobs) -> Result<()> {
    let env = &jobs.env;
    let nodes = env.nodes(["new", "old"], 10).await?;
    let [new, old] = &nodes;
    let upgraded = json!({"kubeletVersion": "v1.99.1+k3s1"});
    nodes::tells(env.client(), new, upgraded.clone()).await?;
    // No plan raises a kubelet above the minor version of the API server.
    nodes::tells(env.client(), old, json!({"kubeletVersion": "v1.99.0+k3s1"})).await?;
    let watched = env.record_nodes().await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["jobs"] = json!({"maintenance": "pending"});
    spec["afterDrain"] = json!({"waitFor": "Upgrade", "kubeletVersion": "1.99.1"});
    let plan = env.plan("upgrade", spec).await?;
    let job = jobs.runs(&plan, JobStep::Maintenance).await?;
    let pod = jobs.end_pod(&job, "Failed", json!({"exitCode": 255, "reason": "Unknown"})).await?;
    let variable = &json!(pod)["spec"]["containers"][0]["env"][2];
    ensure!(*variable == json!({"name": "KUBELET_VERSION", "value": "v1.99.1"}), "{variable}");
    says(&plan, &["was cut off (exit code 255 (Unknown)), and the kubelet is not v1.99.1"]).await?;
    nodes::tells(env.client(), old, upgraded).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(report(&status, new)?.is_up_to_date() && jobs.steps_on(new).is_empty(), "{status:?}");
    env.ensure_untouched(&watched, new)
}

async fn needs_no_reboot(jobs: &Jobs) -> Result<()> {
    let plan = jobs.plan_until("Reboot", "current", json!({"maintenance": "pending"})).await?;
    let job = jobs.runs(&plan, JobStep::Maintenance).await?;
    jobs.end_pod(&job, "Succeeded", json!({"exitCode": 0, "message": "complete\n"})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// The plan and its templates are removed from git after the Job has ordered the reboot.
async fn is_pruned_with_its_templates(jobs: &Jobs) -> Result<()> {
    jobs.template("pruned", &quick()).await?;
    let all = json!({"beforeDrain": "pruned", "maintenance": "pruned", "afterReturn": "pruned"});
    let plan = jobs.plan_until("Reboot", "pruned", all).await?;
    jobs.env.node_in_maintenance(&plan.name).await?;
    let testbed = &jobs.env.installation.testbed;
    testbed.kubectl(&["delete", "cronjob", "-n", NAMESPACE, "pruned"]).await?;
    testbed.kubectl(&["delete", "drainplan", &plan.name, "--wait=false"]).await?;
    says(&plan, &["the plan is deleted when node", "waits for a reboot"]).await?;
    jobs.env.node_is_cordoned(&plan.name).await?;
    nodes::tells(jobs.env.client(), &plan.name, json!({"bootID": "second-boot"})).await?;
    plan.gone(TIMEOUT).await?;
    jobs.env.node_becomes(&plan.name, false, &[]).await?;
    let steps = jobs.steps_on(&plan.name);
    ensure!(steps == JobStep::ALL.map(JobStep::label), "{steps:?}");
    Ok(())
}

/// The pod tolerates everything, and likes the drained node best.
async fn stays_away_from_its_node(jobs: &Jobs) -> Result<()> {
    jobs.env.nodes(["elsewhere"], 10).await?;
    let node = jobs.env.named("avoided");
    let tolerant = json!({"tolerations": [{"operator": "Exists"}]});
    jobs.template_with("tolerant", &quick().drawn_to(&node), "false", &tolerant).await?;
    let plan = jobs.plan("avoided", json!({"maintenance": "tolerant", "afterReturn": "tolerant"})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let steps = jobs.steps_on(&node);
    ensure!(!steps.contains(&"maintenance".to_owned()), "{steps:?}");
    Ok(())
}

async fn does_not_fit_its_node(jobs: &Jobs) -> Result<()> {
    jobs.template_with("windows", &quick(), "true", &json!({"os": {"name": "windows"}})).await?;
    let watched = jobs.env.record_nodes().await?;
    let plan = jobs.plan("linux", json!({"maintenance": "windows"})).await?;
    says(&plan, &["the Job of the template windows (jobs.maintenance) has to run on this node, and its os"])
        .await?;
    jobs.env.ensure_untouched(&watched, &plan.name)
}
