//! The input of the decision about moves, and its report.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::SignedDuration;

use crate::api::{EventReason, Loss, PodPolicy, PodRule};
use crate::cluster::{Cluster, Node, Pod, Text};
use crate::explain::{Clock, Explainer, Need, Owners};
use crate::memory::{Attempts, Place};
use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::decision::helper::{HelpedWorkload, Helper};
use crate::planner::decision::pod_patch::{MoveEnd, MoveStep, PodPatch};
use crate::planner::messages;
use crate::planner::stored::claims::Claim;

pub struct Scene<'s, 'a> {
    pub cluster: &'a Cluster,
    pub clock: &'a Clock,
    pub explainer: &'s Explainer<'a>,
    pub attempts: &'s Attempts,
    pub helper: Option<&'s Helper>,
    /// The rules for the nodes that others drain.
    pub policy: Arc<PodPolicy>,
}

/// How far the drain of a node has come. The most urgent stage is first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Somebody evicts its pods.
    Emptied,
    /// Its drain may come much later. EKS cordons all old nodes at once.
    Cordoned,
    /// It still takes pods. Karpenter would begin if its PDBs allowed an eviction.
    Drifted,
}

/// A node whose pods may move.
pub struct LeavingNode<'a> {
    pub node: &'a Node,
    pub stage: Stage,
    /// How long its drain may take.
    pub limit: SignedDuration,
    pub policy: Arc<PodPolicy>,
    /// Whether a plan drains it. That plan has already left out the pods that it may not evict.
    pub is_of_plan: bool,
    pub pods: Vec<Arc<Pod>>,
}

/// A pod that needs a move, and can have one.
pub struct Wanted<'w, 'a> {
    pub pod: &'w Arc<Pod>,
    pub on: &'w LeavingNode<'a>,
    pub need: Need,
    pub owners: Owners<'a>,
}

impl Wanted<'_, '_> {
    pub fn place(&self) -> Place {
        (self.owners.deployment.uid.clone(), self.on.node.name.clone())
    }
}

impl<'s, 'a> Scene<'s, 'a> {
    pub fn new(explainer: &'s Explainer<'a>, attempts: &'s Attempts, helper: Option<&'s Helper>) -> Self {
        let mut policy = crate::explain::policy_of_helper();
        if helper.is_some_and(|helper| helper.deletes_data) {
            policy.rules.push(PodRule { allow: vec![Loss::NodeData], ..PodRule::default() });
        }
        let policy = Arc::new(policy);
        Self { cluster: explainer.cluster(), clock: explainer.clock(), explainer, attempts, helper, policy }
    }

    /// Whether a HorizontalPodAutoscaler would add replicas for as long as an extra pod stays.
    pub fn grows_with_extra_pod(&self, owners: Owners<'_>) -> bool {
        self.cluster.autoscaler_of(owners.deployment).is_some_and(|autoscaler| autoscaler.counts_memory)
    }

    /// Returns the patch for a step, with its events.
    pub fn patch(&self, pod: &Pod, step: MoveStep) -> PodPatch {
        let node = pod.node.clone().unwrap_or_default();
        let deployment = self.cluster.deployment_of(pod);
        let name = format!("{}/{}", pod.namespace, pod.name);
        let told = match &step {
            MoveStep::HandOver { deployment, .. } => Some((
                Severity::Normal,
                EventReason::PodMoving,
                messages::move_begins(&name, &deployment.name, &node),
            )),
            MoveStep::HandBack { end: MoveEnd::Removal, .. } => {
                Some((Severity::Normal, EventReason::PodMoving, messages::move_removes(&name)))
            }
            MoveStep::HandBack { end, .. } => {
                let severity =
                    if matches!(end, MoveEnd::Failed(_)) { Severity::Warning } else { Severity::Normal };
                Some((severity, EventReason::PodNotMoved, messages::move_ends(&name, end)))
            }
            MoveStep::DeleteFirst(_) => None,
        };
        let claim = self.cluster.node(&node).and_then(|node| Claim::on(node));
        let plan = claim.filter(|claim| claim.expires.is_none()).map(|claim| claim.uid.to_owned());
        let on_pod = Subject::Pod { namespace: pod.namespace.to_string(), name: pod.name.to_string() };
        let subjects = plan.iter().map(|_| Subject::Plan).chain([on_pod]);
        let event = |subject| {
            let (severity, reason, note) = told.clone()?;
            Some(PlanEvent { subject, severity, reason: reason.as_str(), action: "Surge", note })
        };
        let events = subjects.filter_map(event).collect();
        let place = (deployment.map_or_default(|of| of.uid.clone()), node);
        PodPatch { pod: pod.key(), uid: pod.uid.clone(), place, step, plan, events }
    }
}

/// The workloads by namespace, name and kind.
#[derive(Default)]
pub struct Report(BTreeMap<[Text; 3], HelpedWorkload>);

impl Report {
    /// Returns the entry for the workload of a pod.
    pub fn of(&mut self, cluster: &Cluster, pod: &Pod) -> &mut HelpedWorkload {
        let (kind, name) = match cluster.workload_of(pod) {
            Some(owner) => (owner.kind.clone(), owner.name.clone()),
            None => ("Pod".into(), pod.name.clone()),
        };
        let namespace = pod.namespace.clone();
        let entry = self.0.entry([namespace.clone(), name.clone(), kind.clone()]);
        let workload =
            entry.or_insert_with(|| HelpedWorkload { namespace, kind, name, ..HelpedWorkload::default() });
        workload.budgets.extend(cluster.budgets_of(pod).map(|budget| budget.name.clone()));
        workload
    }

    pub fn into_workloads(self) -> Vec<HelpedWorkload> {
        self.0.into_values().collect()
    }
}
