//! `spec.jobs`: Jobs that prepare, maintain and test each node.

use std::fmt;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::lenient;

/// The templates of the Jobs for each node: names of suspended CronJobs in the namespace --jobs-namespace of the controller.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Jobs {
    /// The CronJob whose Job runs before the plan cordons the node, within timeouts.node. If the Job fails, the node fails. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 52), regex(pattern = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"))]
    pub before_drain: Option<String>,
    /// The CronJob whose Job runs when the node is empty, within timeouts.maintenance. If the Job fails, the run ends. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 52), regex(pattern = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"))]
    pub maintenance: Option<String>,
    /// The CronJob whose Job runs after the maintenance, before the plan uncordons the node. The Job also runs if the plan gives up a node
    /// after beforeDrain. If the Job fails, the run ends. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 52), regex(pattern = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"))]
    pub after_return: Option<String>,
}

/// When a Job runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
pub enum JobStep {
    /// The Job runs before the plan cordons the node.
    BeforeDrain,
    /// The Job runs when the node is empty.
    Maintenance,
    /// The Job runs after the maintenance, or after the plan has given up the node.
    AfterReturn,
}

impl JobStep {
    /// All values, in their order.
    pub const ALL: [Self; 3] = [Self::BeforeDrain, Self::Maintenance, Self::AfterReturn];

    /// Returns the word for names and labels of Jobs.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::BeforeDrain => "before-drain",
            Self::Maintenance => "maintenance",
            Self::AfterReturn => "after-return",
        }
    }
}

/// Writes the path of the field.
impl fmt::Display for JobStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::BeforeDrain => "jobs.beforeDrain",
            Self::Maintenance => "jobs.maintenance",
            Self::AfterReturn => "jobs.afterReturn",
        })
    }
}

/// A Job for a node. The status lists it before it is created, and until the plan is finished with the node.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct JobStatus {
    /// Name of the Job.
    pub name: String,
    /// Namespace of the Job, once it exists.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub namespace: String,
    /// UID of the Job. The Job is created suspended, and started only after the status has this field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uid: Option<String>,
    /// Name of the node.
    pub node: String,
    /// When the Job runs.
    pub step: JobStep,
    /// Internal: the attempt that the Job belongs to. Each time the plan starts a node, the number grows by one.
    pub attempt: i32,
    /// Name of the CronJob that the Job is made from.
    pub template: String,
    /// Internal: name of the CronJob that undoes this beforeDrain Job. The plan uses that CronJob even if jobs.afterReturn is
    /// removed from the spec.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub undone_by: Option<String>,
    /// Phase of the Job.
    pub phase: JobPhase,
    /// Since when the Job is in this phase.
    #[serde(deserialize_with = "lenient::time")]
    pub since: Time,
    /// When the Job must have ended. A Job that has not ended by then has failed. The controller deletes that Job, unless it is a
    /// maintenance or afterReturn Job that has started: such a Job may be changing the machine, and keeps running.
    #[serde(deserialize_with = "lenient::time")]
    pub deadline: Time,
    /// Why the Job has not succeeded.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub message: String,
    /// Whether the Job has succeeded with the termination message "complete". With this message, a Job says that the node needs
    /// no reboot and no upgrade.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub complete: bool,
    /// Whether the Job has failed before any of its containers had started.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub not_started: bool,
    /// Internal: whether the node has failed because of this Job, so that its message names the Job already.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub reported: bool,
}

impl JobStatus {
    /// Whether the Job may change its machine, or may have changed it. `beforeDrain` only prepares a node that still has its pods.
    #[must_use]
    pub fn may_change_machine(&self) -> bool {
        self.step != JobStep::BeforeDrain && self.uid.is_some() && !self.not_started
    }

    /// Whether the Job may change its machine, and has failed by its deadline. Such a Job is left running.
    #[must_use]
    pub fn is_overdue(&self) -> bool {
        self.may_change_machine() && self.phase == JobPhase::Failed && self.since >= self.deadline
    }
}

/// Phase of a Job.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum JobPhase {
    /// The Job has not been started.
    Pending,
    /// The Job has been started.
    Running,
    /// The Job has succeeded.
    Succeeded,
    /// A Unix signal or a shutdown ended the Job. The Job counts as successful if the awaited reboot or upgrade follows.
    Interrupted,
    /// The Job has failed, was deleted, or had not ended at its deadline.
    Failed,
    /// The plan gave up the node before the Job was started.
    Cancelled,
}

impl JobPhase {
    /// Whether the Job has a result.
    #[must_use]
    pub fn has_ended(self) -> bool {
        !matches!(self, Self::Pending | Self::Running)
    }
}
