//! Owners of pods as the API server sends them.

use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
use serde::Deserialize;
use smol_str::SmolStr;

use super::meta::{Condition, Meta, condition, or_default, writers};
use super::placement::{Affinity, Wanted, WireToleration};
use super::resources::{Amounts, Required};
use crate::api::names;
use crate::cluster::interner::Interner;
use crate::cluster::{DaemonSet, Job, Labels, Ordinals, Surge, Workload, WorkloadKind, runs_kured};

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WireWorkload {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: Spec,
    #[serde(deserialize_with = "or_default")]
    status: Status,
    /// The field managers of `spec.replicas`. Only for a Deployment.
    #[serde(skip)]
    scaled_by: Vec<SmolStr>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Spec {
    replicas: Option<i32>,
    #[serde(rename = "minReadySeconds", deserialize_with = "or_default")]
    min_ready_seconds: i32,
    #[serde(deserialize_with = "or_default")]
    template: Template,
    #[serde(rename = "podManagementPolicy", deserialize_with = "or_default")]
    pod_management: SmolStr,
    #[serde(deserialize_with = "or_default")]
    ordinals: WireOrdinals,
    #[serde(deserialize_with = "or_default")]
    strategy: Strategy,
    #[serde(rename = "updateStrategy", deserialize_with = "or_default")]
    update_strategy: Strategy,
}

/// How a Deployment or a StatefulSet replaces its pods.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Strategy {
    #[serde(rename = "type", deserialize_with = "or_default")]
    kind: SmolStr,
    #[serde(deserialize_with = "or_default")]
    rolling_update: RollingUpdate,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct RollingUpdate {
    max_surge: Option<IntOrString>,
    partition: Option<i32>,
}

impl Strategy {
    /// Whether a StatefulSet replaces all its pods after a change of its template.
    fn rolls_all_pods(&self) -> bool {
        self.kind != "OnDelete" && self.rolling_update.partition.unwrap_or(0) == 0
    }

    /// Returns how many more pods a rollout may run. A percentage is rounded up; the default is 25%.
    fn max_surge(&self, replicas: i32) -> u32 {
        if self.recreates() {
            return 0;
        }
        let positive = |number: i32| u32::try_from(number).unwrap_or(0);
        let share = |percent: u32| positive(replicas).saturating_mul(percent).div_ceil(100);
        match &self.rolling_update.max_surge {
            Some(IntOrString::Int(pods)) => positive(*pods),
            Some(IntOrString::String(percent)) => percent.trim_end_matches('%').parse().map_or(0, share),
            None => share(25),
        }
    }

    fn recreates(&self) -> bool {
        !matches!(self.kind.as_str(), "" | "RollingUpdate")
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct WireOrdinals {
    #[serde(deserialize_with = "or_default")]
    start: i32,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Template {
    #[serde(deserialize_with = "or_default")]
    metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: TemplateSpec,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct TemplateSpec {
    #[serde(deserialize_with = "or_default")]
    node_name: SmolStr,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Status {
    #[serde(deserialize_with = "or_default")]
    conditions: Vec<Condition>,
    #[serde(rename = "updateRevision", deserialize_with = "or_default")]
    update_revision: SmolStr,
    /// Only for a Job: how many of its pods have failed.
    #[serde(deserialize_with = "or_default")]
    failed: u32,
    /// The failed pods that the Job controller is about to add to that number.
    #[serde(rename = "uncountedTerminatedPods", deserialize_with = "or_default")]
    uncounted: Uncounted,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Uncounted {
    #[serde(deserialize_with = "or_default")]
    failed: Vec<SmolStr>,
}

impl WireWorkload {
    /// Decodes a workload. The managed fields are decoded only for a Deployment, the one kind with a strategy.
    pub(super) fn decode(json: &str) -> serde_json::Result<Self> {
        let workload = serde_json::from_str::<Self>(json)?;
        if workload.spec.strategy.kind.is_empty() {
            return Ok(workload);
        }
        let scaled_by =
            writers(json, |spec| spec.replicas).into_iter().map(|writer| writer.manager).collect();
        Ok(Self { scaled_by, ..workload })
    }
    pub(super) fn into_workload(self, kind: WorkloadKind, interner: &mut Interner) -> Workload {
        let Self { metadata, spec, status, scaled_by } = self;
        let replicas = spec.replicas.unwrap_or(1);
        let is_deployment = kind == WorkloadKind::Deployment;
        let failure = condition(&status.conditions, "ReplicaFailure").filter(|found| found.status == "True");
        let node = &spec.template.spec.node_name;
        Workload {
            kind,
            namespace: interner.text(&metadata.namespace),
            name: interner.text(&metadata.name),
            uid: interner.text(&metadata.uid(kind.name())),
            replicas,
            min_ready_seconds: u32::try_from(spec.min_ready_seconds).unwrap_or(0),
            owner: metadata.controller(interner, None),
            template_labels: spec.template.metadata.labels(interner),
            template_node: (!node.is_empty()).then(|| interner.text(node)),
            replica_failure: failure.map(|found| found.message.as_str().into()),
            update_revision: (!status.update_revision.is_empty()
                && spec.update_strategy.rolling_update.partition.unwrap_or(0) < replicas)
                .then(|| interner.text(&status.update_revision)),
            ordinals: Ordinals {
                start: spec.ordinals.start,
                parallel: spec.pod_management == "Parallel",
                rolls: spec.update_strategy.rolls_all_pods(),
            },
            surge: Surge {
                max: if is_deployment { spec.strategy.max_surge(replicas) } else { 0 },
                recreates: is_deployment && spec.strategy.recreates(),
                // A move begins with at least one replica, so the last one is never an extra one.
                extra_replica: replicas > 1 && scaled_by.iter().any(|by| by == names::SURGE_FIELD_MANAGER),
                unowned: is_deployment && scaled_by.is_empty(),
            },
        }
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WireDaemonSet {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: DaemonSetSpec,
    #[serde(deserialize_with = "or_default")]
    status: DaemonSetStatus,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct DaemonSetSpec {
    #[serde(deserialize_with = "or_default")]
    template: DaemonTemplate,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct DaemonTemplate {
    #[serde(deserialize_with = "or_default")]
    spec: DaemonPodSpec,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct DaemonPodSpec {
    #[serde(deserialize_with = "or_default")]
    node_selector: BTreeMap<SmolStr, SmolStr>,
    #[serde(deserialize_with = "or_default")]
    affinity: Affinity,
    #[serde(deserialize_with = "or_default")]
    tolerations: Vec<WireToleration>,
    #[serde(deserialize_with = "or_default")]
    containers: Vec<Program>,
}

/// What a container runs, and what it requests.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct Program {
    #[serde(deserialize_with = "or_default")]
    image: String,
    #[serde(deserialize_with = "or_default")]
    command: Vec<String>,
    #[serde(deserialize_with = "or_default")]
    args: Vec<String>,
    #[serde(deserialize_with = "or_default")]
    resources: Required,
}

impl Program {
    pub(super) fn is_kured(&self) -> bool {
        runs_kured(&self.image, self.command.iter().chain(&self.args).map(String::as_str))
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct DaemonSetStatus {
    #[serde(deserialize_with = "or_default")]
    desired_number_scheduled: i32,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WireJob {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: JobSpec,
    #[serde(deserialize_with = "or_default")]
    status: Status,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct JobSpec {
    ttl_seconds_after_finished: Option<i32>,
    parallelism: Option<i32>,
    completions: Option<i32>,
    suspend: Option<bool>,
    backoff_limit: Option<u32>,
    backoff_limit_per_index: Option<u32>,
    #[serde(deserialize_with = "or_default")]
    pod_failure_policy: FailurePolicy,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct FailurePolicy {
    #[serde(deserialize_with = "or_default")]
    rules: Vec<FailureRule>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct FailureRule {
    action: SmolStr,
    #[serde(deserialize_with = "or_default")]
    on_pod_conditions: Vec<Condition>,
    on_exit_codes: Option<ExitCodes>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct ExitCodes {
    #[serde(deserialize_with = "or_default")]
    operator: SmolStr,
    #[serde(deserialize_with = "or_default")]
    values: Vec<i32>,
}

/// The `backoffLimit` of a Job that has neither of the two limits.
const DEFAULT_RETRIES: u32 = 6;
/// The exit codes of a container that SIGKILL or SIGTERM has ended.
const KILLED: [i32; 2] = [137, 143];

impl FailureRule {
    /// Whether the rule matches each evicted pod. An eviction sets the condition DisruptionTarget.
    fn matches_eviction(&self) -> bool {
        let mut wanted = self.on_pod_conditions.iter();
        wanted.any(|it| it.kind == "DisruptionTarget" && matches!(&*it.status, "" | "True"))
    }

    /// Whether the rule can make the Job fail by the exit code of an evicted pod.
    fn may_fail_by_exit_code(&self) -> bool {
        let matches = |codes: &ExitCodes| {
            KILLED.iter().any(|code| codes.values.contains(code) == (codes.operator == "In"))
        };
        self.action.starts_with("Fail") && self.on_exit_codes.as_ref().is_some_and(matches)
    }
}

impl JobSpec {
    /// Returns how many more evictions the Job survives, and how many each index survives in all (`job_controller.go: syncJob`).
    fn retries(&self, status: &Status) -> (Option<u32>, Option<u32>) {
        let mut rules = self.pod_failure_policy.rules.iter();
        let rule = rules.find(|rule| rule.matches_eviction() || rule.may_fail_by_exit_code());
        match rule.map(|rule| rule.action.as_str()) {
            Some("Ignore") => (None, None),
            Some("FailJob" | "FailIndex") => (Some(0), None),
            _ => {
                let per_index = self.backoff_limit_per_index;
                let limit = self.backoff_limit.or(per_index.is_none().then_some(DEFAULT_RETRIES));
                let uncounted = u32::try_from(status.uncounted.failed.len()).unwrap_or(u32::MAX);
                (limit.map(|limit| limit.saturating_sub(status.failed).saturating_sub(uncounted)), per_index)
            }
        }
    }
}

impl WireDaemonSet {
    pub(super) fn into_daemon_set(self, interner: &mut Interner) -> DaemonSet {
        let DaemonPodSpec { node_selector, affinity, tolerations, containers } = self.spec.template.spec;
        let requests = Amounts::sum(containers.iter().map(|container| &container.resources)).read(interner);
        let wanted =
            Wanted { node_selector, affinity, tolerations: &tolerations, requests, ..Wanted::default() };
        DaemonSet {
            namespace: interner.text(&self.metadata.namespace),
            name: interner.text(&self.metadata.name),
            uid: interner.text(&self.metadata.uid("DaemonSet")),
            desired: self.status.desired_number_scheduled,
            placement: wanted.read(&Labels::default(), interner),
            runs_kured: containers.iter().any(Program::is_kured),
        }
    }
}

impl WireJob {
    pub(super) fn into_job(self, interner: &mut Interner) -> Job {
        let Self { metadata, spec, status } = self;
        let is_true = |kind| condition(&status.conditions, kind).is_some_and(|found| found.status == "True");
        let at_once = spec.parallelism.unwrap_or(1).min(spec.completions.unwrap_or(i32::MAX));
        let (retries_left, retries_per_index) = spec.retries(&status);
        Job {
            namespace: interner.text(&metadata.namespace),
            name: interner.text(&metadata.name),
            uid: interner.text(&metadata.uid("Job")),
            finished: is_true("Complete") || is_true("Failed"),
            ttl_seconds: spec.ttl_seconds_after_finished,
            parallelism: if spec.suspend == Some(true) { 0 } else { at_once },
            retries_left,
            retries_per_index,
        }
    }
}
