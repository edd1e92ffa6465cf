//! The custom resource `DrainPlan`: its spec, its status, its reasons, and the names of its labels and annotations.
//!
//! The doc comments of fields are their descriptions in the CRD, which `kubectl explain drainplan.spec` prints.
//! The documentation of the crate `drainplan` has an example.

mod after_drain;
mod capacity;
mod checks;
pub mod condition;
mod defaults;
mod duration;
mod enum_values;
mod event_reasons;
mod history;
mod int_or_percent;
mod jobs;
mod known_reasons;
mod lenient;
mod maintenance_state;
mod maintenance_status;
#[doc(hidden)]
pub mod message;
#[doc(hidden)]
pub mod migration;
mod moved_owner;
mod name_rules;
pub mod names;
mod needs;
mod node_counts;
mod node_life;
mod node_names;
mod notes;
mod pace;
mod pod_rules;
mod pods;
mod predictions;
mod problem;
mod problem_reasons;
mod reasons;
mod remedy;
mod replacement;
mod selector;
mod shared;
mod signal_rules;
mod signals;
mod spec;
#[allow(
    dead_code,
    reason = "KubeSchema copies the status with its `remote`, and nothing serializes the copy"
)]
mod status;
pub mod syntax;
mod version;
mod visible;
mod window;
mod wording;
#[doc(hidden)]
pub mod words;

#[doc(hidden)]
pub use after_drain::Method;
pub use after_drain::{AfterDrain, Reboot, Then, WaitFor};
pub use capacity::Capacity;
pub use checks::{Check, CheckResult, CheckStatus, CheckedObjects};
#[doc(hidden)]
pub use duration::after;
pub use duration::{DurationOrZero, PlanDuration};
pub use event_reasons::EventReason;
pub use history::{LastRun, LongestWait, PlanPhase, ReportedProblem};
pub use int_or_percent::IntOrPercent;
pub use jobs::{JobPhase, JobStatus, JobStep, Jobs};
use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::{
    CustomResourceDefinition, JSON, JSONSchemaProps, JSONSchemaPropsOrArray,
};
use kube::CustomResourceExt as _;
pub use maintenance_state::MaintenanceState;
pub use maintenance_status::{
    BrokenNode, CanaryPhase, MaintainedNode, MaintenanceStatus, NewNodes, NodeUpdate, PlanWarning,
    StoppingNode, WorseNode,
};
pub use message::Message;
#[doc(hidden)]
pub use message::compose;
pub use moved_owner::MovedOwner;
pub use needs::{NeedState, Needs, NodeNeed};
pub use node_counts::NodeCounts;
pub use node_life::{NodePhase, NodeStage, WaitingFor};
pub use node_names::{NodeNames, except};
#[doc(hidden)]
pub use notes::Notes;
pub use notes::{UnansweredNode, YieldedNode};
pub use pace::{Canary, NodeOrder, Pace};
pub use pod_rules::{Loss, PodAction, PodRequirement, PodRule, PodSelector};
pub use pods::{
    CountsOn, DaemonSetBudgets, Eviction, NodeFate, PodPolicy, Protected, Surge, Unbudgeted, WhenBlocked,
};
pub use predictions::Predictions;
pub(crate) use problem::shared_domain;
pub use problem::{Problem, ProblemSeverity, Problems};
pub use problem_reasons::ProblemReason;
pub use reasons::{
    Finding, ImpactKind, NodeReason, Outlook, Reason, RemedyKind, StallReason, StopEnd, WarningReason,
};
pub use remedy::{ClusterFlags, Command, Remedy};
pub use selector::{NodeRequirement, NodeSelector, Nodes, RequirementOperator, WhenCordoned, WhenNone};
pub use signals::NodeSignal;
pub use spec::{DrainPlan, DrainPlanSpec, OnNodeTimeout, Timeouts};
pub use status::{
    BudgetNumbers, BudgetStatus, Columns, DrainPlanStatus, NodeStatus, PodCounts, ReturnedPod,
    SurgedDeployment, WaitingPod,
};
pub use version::KubeletVersion;
pub use visible::{kubectl_object, shell_word, visible, visible_json, visible_line};
pub use window::{Exclusion, OnWindowEnd, Repeat, Window};
#[doc(hidden)]
pub use wording::Wording;

/// Returns the `CustomResourceDefinition`.
///
/// No field is nullable. The API server then treats null as an absent field, and no rule has to consider it.
///
/// A new plan gets a status with `observedGeneration: -1`. Without any status, tools that follow kstatus would consider
/// the plan complete (`pkg/kstatus/status` of cli-utils).
#[must_use]
pub fn crd() -> CustomResourceDefinition {
    let mut crd = DrainPlan::crd();
    for version in &mut crd.spec.versions {
        if let Some(schema) = version.schema.as_mut().and_then(|schema| schema.open_api_v3_schema.as_mut()) {
            forbid_null(schema);
            let status = schema.properties.as_mut().and_then(|properties| properties.get_mut("status"));
            if let Some(status) = status {
                status.default = Some(JSON(serde_json::json!({"observedGeneration": -1})));
            }
        }
    }
    crd
}

fn forbid_null(schema: &mut JSONSchemaProps) {
    schema.nullable = None;
    for property in schema.properties.iter_mut().flat_map(|properties| properties.values_mut()) {
        forbid_null(property);
    }
    match &mut schema.items {
        Some(JSONSchemaPropsOrArray::Schema(item)) => forbid_null(item),
        Some(JSONSchemaPropsOrArray::Schemas(items)) => items.iter_mut().for_each(forbid_null),
        None => {}
    }
}
