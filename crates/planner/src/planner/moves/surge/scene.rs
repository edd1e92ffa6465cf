//! The input of the decision about moves and restarts, and its report.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::explain::{Clock, Explainer, Need, Owners, policy_of_helper};
use drainplan_explain::memory::{Attempts, Place};
use drainplan_model::api::{EventReason, PodPolicy};
use drainplan_model::cluster::{Claim, Cluster, Node, Pod, Text};
use jiff::SignedDuration;

use crate::planner::decision::event::{PlanEvent, Severity, Subject};
use crate::planner::decision::helper::{Focus, HelpedWorkload, Helper, Namespaces};
use crate::planner::decision::pod_patch::{MoveEnd, MoveStep, PodPatch};
use crate::planner::messages;

pub struct Scene<'s, 'a> {
    pub cluster: &'a Cluster,
    pub clock: &'a Clock,
    pub explainer: &'s Explainer<'a>,
    pub attempts: &'s Attempts,
    pub helper: Option<&'s Helper>,
    pub focus: Option<&'s Focus>,
    /// The rules for the nodes that others drain.
    pub policy: Arc<PodPolicy>,
    /// The same where the helper has a pod deleted.
    pub policy_to_delete: PodPolicy,
    /// The rules of all plans by their uids, if this process is the controller.
    pub plans: Option<BTreeMap<&'s str, &'s PodPolicy>>,
}

/// What shows that a node is being emptied. The clearest sign is first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// It has a claim or the taint of a drainer, or has lost a pod by an eviction since its cordon.
    Drained,
    /// It is cordoned, and has no pod that could be evicted. The requests of a drainer are not visible.
    Held,
    /// It still takes pods. Karpenter would begin if its PDBs allowed an eviction.
    Drifted,
    /// Nothing does. A preview asks what its drain would need.
    Previewed,
}

/// A node whose pods may be moved or restarted.
pub struct LeavingNode<'a> {
    pub node: &'a Node,
    pub stage: Stage,
    /// How long its drain may take.
    pub limit: SignedDuration,
    pub policy: Arc<PodPolicy>,
    /// The uid of the plan that drains it. That plan has already left out the pods that it may not evict.
    pub plan: Option<Text>,
    pub pods: Vec<Arc<Pod>>,
}

/// The pods that need help and can get it, in the order in which every helper takes them.
#[derive(Default)]
pub struct Wanted<'w, 'a> {
    pub moves: Vec<WantedMove<'w, 'a>>,
    pub restarts: Vec<WantedRestart<'w, 'a>>,
}

pub struct WantedMove<'w, 'a> {
    pub pod: &'w Arc<Pod>,
    pub on: &'w LeavingNode<'a>,
    pub need: Need,
    pub owners: Owners<'a>,
}

pub struct WantedRestart<'w, 'a> {
    pub pod: &'w Arc<Pod>,
    pub on: &'w LeavingNode<'a>,
    /// What it costs, in words.
    pub cost: String,
}

impl WantedMove<'_, '_> {
    pub fn place(&self) -> Place {
        (self.owners.deployment.uid.clone(), self.on.node.name.clone())
    }
}

impl<'s, 'a> Scene<'s, 'a> {
    pub fn new(explainer: &'s Explainer<'a>, attempts: &'s Attempts, helper: Option<&'s Helper>) -> Self {
        let policy_to_delete = helper.unwrap_or(&Helper::default()).policy_to_delete();
        let (cluster, clock, policy) = (explainer.cluster(), explainer.clock(), Arc::new(policy_of_helper()));
        Self {
            cluster,
            clock,
            explainer,
            attempts,
            helper,
            focus: None,
            policy,
            policy_to_delete,
            plans: None,
        }
    }

    /// Whether the helper is the controller.
    pub fn is_unattended(&self) -> bool {
        self.helper.is_some_and(|helper| helper.is_unattended)
    }

    /// Whether this process may change a pod. A command that is limited to some namespaces changes nothing in others.
    pub fn may_change(&self, pod: &Pod) -> bool {
        match self.helper.map(|helper| &helper.namespaces) {
            Some(Namespaces::Named(names)) if !names.contains(&pod.namespace) => false,
            _ => !pod.terminating(),
        }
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
            MoveStep::DeleteFirst(_) | MoveStep::Mark(_) => None,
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
