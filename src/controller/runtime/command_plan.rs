//! The plan of a command. It exists only in this process: the API server never sees it.

use std::sync::{Arc, Mutex, PoisonError};

use drainplan_model::api::{DrainPlan, DrainPlanStatus, names};
use drainplan_model::cluster::{Cluster, PodKey, Text};
use drainplan_planner::planner::{Evict, NodeChange, Request, StatusWrite};
use drainplan_planner::reconciler::{Failure, ObservedPlan, Outcome};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{ObjectMeta, Time};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

/// What a command can tell its user.
#[derive(Debug)]
pub enum DrainEvent {
    /// The status has changed.
    Status(Box<DrainPlanStatus>),
    /// A pod was evicted from a node.
    Evicted { pod: PodKey, node: String },
    /// An evicted pod is gone.
    Gone(PodKey),
    /// A node has the claim of the command, and is cordoned.
    Cordoned(String),
    /// The command has taken back its cordon.
    Uncordoned(String),
}

/// The plan of a command. Clones share it.
#[derive(Clone)]
pub struct CommandPlan {
    plan: Arc<Mutex<DrainPlan>>,
    news: mpsc::UnboundedSender<DrainEvent>,
    /// The evicted pods that may still exist, with their uids.
    leaving: Arc<Mutex<Vec<(PodKey, Text)>>>,
    /// Cancelled when the plan has ended and holds no node.
    over: CancellationToken,
}

impl CommandPlan {
    /// Returns a plan, and what happens to it.
    pub fn new(plan: DrainPlan) -> (Self, mpsc::UnboundedReceiver<DrainEvent>) {
        let (news, receiver) = mpsc::unbounded_channel();
        (
            Self {
                plan: Arc::new(Mutex::new(plan)),
                news,
                leaving: Arc::default(),
                over: CancellationToken::new(),
            },
            receiver,
        )
    }

    /// Returns the plan as it is now.
    pub fn read(&self) -> DrainPlan {
        self.plan.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns a token that is cancelled when the plan has ended and holds no node.
    pub fn over(&self) -> CancellationToken {
        self.over.clone()
    }

    /// Selects the nodes of the plan.
    pub fn select(&self, nodes: Vec<String>) -> DrainPlan {
        self.change(|plan| plan.spec.nodes.names = nodes)
    }

    /// Deletes the plan: no more pods are evicted, and its nodes are released.
    pub fn delete(&self) -> DrainPlan {
        self.change(|plan| plan.metadata.deletion_timestamp = Some(Time(Timestamp::now())))
    }

    /// Changes the plan as the API server would.
    fn change(&self, change: impl FnOnce(&mut DrainPlan)) -> DrainPlan {
        let mut plan = self.plan.lock().unwrap_or_else(PoisonError::into_inner);
        let version =
            plan.metadata.resource_version.as_deref().and_then(|version| version.parse::<u64>().ok());
        change(&mut plan);
        plan.metadata.resource_version = Some((version.unwrap_or(0) + 1).to_string());
        let holds_nodes = plan.metadata.finalizers.iter().flatten().next().is_some();
        if (plan.has_ended() || plan.metadata.deletion_timestamp.is_some()) && !holds_nodes {
            self.over.cancel();
        }
        plan.clone()
    }

    /// Carries out a request about the plan. Returns other requests: they are for the API server.
    pub fn carry_out(&self, request: Request) -> Result<Outcome, Box<Request>> {
        match request {
            Request::WriteStatus(write) => Ok(self.write_status(*write)),
            Request::AddFinalizer(plan) => Ok(self.set_finalizers(&plan, vec![names::FINALIZER.to_owned()])),
            Request::RemoveFinalizer(plan) => Ok(self.set_finalizers(&plan, Vec::new())),
            Request::ListPlans => Ok(Outcome::Plans(Ok(vec![ObservedPlan::Readable(Arc::new(self.read()))]))),
            other => Err(Box::new(other)),
        }
    }

    fn write_status(&self, write: StatusWrite) -> Outcome {
        let StatusWrite { plan, status, counted, events } = write;
        // As the API server keeps it: times have whole seconds.
        let kept = serde_json::to_value(&status).and_then(serde_json::from_value::<DrainPlanStatus>);
        let result = match kept {
            Ok(kept) => {
                // The receiver is gone only when the command ends.
                let _ = self.news.send(DrainEvent::Status(Box::new(kept.clone())));
                Ok(Arc::new(self.change(|plan| plan.status = Some(kept))))
            }
            Err(error) => Err(Failure { code: None, message: error.to_string() }),
        };
        Outcome::Status { uid: plan.metadata.uid.clone().unwrap_or_default(), counted, events, result }
    }

    fn set_finalizers(&self, plan: &ObjectMeta, finalizers: Vec<String>) -> Outcome {
        let plan_after = self.change(|plan| plan.metadata.finalizers = Some(finalizers));
        Outcome::Finalizer {
            uid: plan.uid.clone().unwrap_or_default(),
            result: Ok(Some(Arc::new(plan_after))),
        }
    }

    /// Reports an accepted eviction.
    pub fn evicted(&self, eviction: &Evict) {
        let pod = eviction.pod.clone();
        let node = eviction.node.to_string();
        self.leaving.lock().unwrap_or_else(PoisonError::into_inner).push((pod.clone(), eviction.uid.clone()));
        let _ = self.news.send(DrainEvent::Evicted { pod, node });
    }

    /// Reports the evicted pods that a cluster no longer has.
    pub fn report_gone(&self, cluster: &Cluster) {
        let mut leaving = self.leaving.lock().unwrap_or_else(PoisonError::into_inner);
        for (pod, _) in
            leaving.extract_if(.., |(key, uid)| cluster.pod(key).is_none_or(|pod| pod.uid != *uid))
        {
            let _ = self.news.send(DrainEvent::Gone(pod));
        }
    }

    /// Reports an accepted patch of a node.
    pub fn patched(&self, node: &str, change: &NodeChange) {
        let news = match change {
            NodeChange::Claim { .. } => DrainEvent::Cordoned(node.to_owned()),
            NodeChange::Uncordon => DrainEvent::Uncordoned(node.to_owned()),
            _ => return,
        };
        let _ = self.news.send(news);
    }

    /// Whether pods are deleted instead of evicted.
    pub fn deletes_pods(&self) -> bool {
        let plan = self.plan.lock().unwrap_or_else(PoisonError::into_inner);
        plan.spec.pods.as_ref().is_some_and(|policy| policy.deletes_pods)
    }
}
