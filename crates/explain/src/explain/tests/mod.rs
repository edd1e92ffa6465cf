//! Small clusters, and every word of the waits in them.

mod anomalies;
mod autoscalers;
mod exhausted;
mod findings;
mod garbage_collection;
mod never_allows;
mod operators;
mod refused;
mod remedies;
mod replacements;
mod rows;
mod rules;
mod terminating;
mod treatment;

use std::sync::Arc;

use drainplan_model::api::{Eviction, Outlook, PodPolicy, Reason};
use drainplan_model::cluster::{
    Amount, Autoscaler, BudgetKey, Cluster, ContainerTrouble, DaemonSet, Deletion, Job, Labels, LocalKind,
    LocalVolume, Namespace, Node, Operator, Ordinals, OwnerRef, Pdb, PdbStatus, Pod, PodKey, PodPhase,
    Requirement, Scale, Selector, Text, UnhealthyPolicy, Workload, WorkloadKind,
};
use jiff::{SignedDuration, Timestamp};

use super::rules::RULES;
use super::{Clock, Explainer, Judgement, Thresholds, Treatment};
use crate::budget;
use crate::memory::Memory;

const NOW: Timestamp = Timestamp::constant(1_796_119_200, 0); // 2026-12-01T10:00:00Z

fn ago(seconds: i64) -> Timestamp {
    NOW - SignedDuration::from_secs(seconds)
}

fn labels(pairs: &[(&str, &str)]) -> Labels {
    Labels::new(pairs.iter().map(|(key, value)| ((*key).into(), (*value).into())))
}

fn key(name: &str) -> PodKey {
    PodKey { namespace: "shop".into(), name: name.into() }
}

fn owner(api_version: &str, kind: &str, name: &str) -> OwnerRef {
    let uid = format!("{kind}-{name}");
    OwnerRef { api_version: api_version.into(), kind: kind.into(), name: name.into(), uid: uid.into() }
}

/// Namespace `shop` with nodes `node-a` and `node-b`; all pods carry `app: web` and sit on `node-a`.
struct World {
    cluster: Cluster,
    memory: Memory,
    policy: PodPolicy,
}

impl World {
    fn new() -> Self {
        let mut cluster = Cluster::with_news();
        for name in ["node-a", "node-b"] {
            cluster.apply_node(Node { name: name.into(), ready: "True".into(), ..Node::default() });
        }
        Self { cluster, memory: Memory::default(), policy: PodPolicy::default() }
    }

    /// A StatefulSet with that many replicas and all of its pods, Ready for a day.
    fn stateful_set(mut self, name: &str, replicas: i32) -> Self {
        self.cluster.apply_workload(workload(WorkloadKind::StatefulSet, name, replicas, None));
        for number in 0..replicas {
            self = self.pod(&format!("{name}-{number}"), Some(owner("apps/v1", "StatefulSet", name)));
        }
        self
    }

    /// A Deployment whose ReplicaSet is `<name>-7d`, and its pods `<name>-7d-0`, ….
    fn deployment(mut self, name: &str, replicas: i32) -> Self {
        let of = owner("apps/v1", "Deployment", name);
        let set = format!("{name}-7d");
        self.cluster.apply_workload(workload(WorkloadKind::Deployment, name, replicas, None));
        self.cluster.apply_workload(workload(WorkloadKind::ReplicaSet, &set, replicas, Some(of)));
        for number in 0..replicas {
            self = self.pod(&format!("{set}-{number}"), Some(owner("apps/v1", "ReplicaSet", &set)));
        }
        self
    }

    /// A Running and Ready pod of a day's age.
    fn pod(mut self, name: &str, owner: Option<OwnerRef>) -> Self {
        self.cluster.apply_pod(Pod {
            namespace: "shop".into(),
            name: name.into(),
            uid: format!("uid-{name}").into(),
            created: Some(ago(86_400)),
            labels: labels(&[("app", "web")]),
            node: Some("node-a".into()),
            phase: PodPhase::Running,
            ready: true,
            owner: owner.map(Arc::new),
            ..Pod::default()
        });
        self
    }

    fn change(mut self, name: &str, edit: impl FnOnce(&mut Pod)) -> Self {
        let mut pod = Pod::clone(self.cluster.pod(&key(name)).expect("the pod is there"));
        edit(&mut pod);
        self.cluster.apply_pod(pod);
        self
    }

    fn without(mut self, name: &str) -> Self {
        self.cluster.delete_pod(&key(name));
        self
    }

    /// New, and in ContainerCreating for so many seconds.
    fn creating(self, name: &str, seconds: i64) -> Self {
        self.change(name, |pod| {
            (pod.ready, pod.created) = (false, Some(ago(seconds)));
            let (waiting, unready_since) = (Some("ContainerCreating".into()), Some(ago(seconds)));
            pod.trouble =
                Some(Box::new(ContainerTrouble { restarts: 0, waiting, unready_since, previous_run: None }));
        })
    }

    /// Not Ready, and in a crash loop.
    fn crashing(self, name: &str) -> Self {
        self.change(name, |pod| {
            pod.ready = false;
            pod.trouble = Some(Box::new(ContainerTrouble {
                restarts: 5,
                waiting: Some("CrashLoopBackOff".into()),
                ..ContainerTrouble::default()
            }));
        })
    }

    /// A budget over `app: web`, with a status as the controller would write it now.
    fn budget(self, name: &str, field: &str) -> Self {
        let (key, value) = field.split_once(": ").unwrap_or(("", ""));
        let amount = || value.parse().map_or_else(|_| Amount::Text(value.into()), Amount::Int);
        let requirement =
            Requirement { key: "app".into(), operator: Operator::In, values: vec!["web".into()] };
        self.reported(Pdb {
            namespace: "shop".into(),
            name: name.into(),
            uid: format!("uid-{name}").into(),
            generation: 1,
            selector: Some(Selector { requirements: vec![requirement] }),
            min_available: (key == "minAvailable").then(amount),
            max_unavailable: (key == "maxUnavailable").then(amount),
            status: PdbStatus { observed_generation: 1, has_condition: true, ..PdbStatus::default() },
            ..Pdb::default()
        })
    }

    /// A HorizontalPodAutoscaler of a Deployment, with at most 10 replicas.
    fn autoscaler(mut self, deployment: &str, min_replicas: i32) -> Self {
        let mut known = self.cluster.intermediaries().clone();
        let autoscaler = Autoscaler {
            name: deployment.into(),
            min_replicas,
            max_replicas: Some(10),
            scaled_object: None,
            scales_down: true,
            counts_memory: false,
        };
        known.autoscalers.insert(("shop".into(), "Deployment".into(), deployment.into()), autoscaler);
        self.cluster.set_intermediaries(known);
        self
    }

    /// Writes the numbers of now into the budget's status.
    fn reported(mut self, mut budget: Pdb) -> Self {
        let computed = budget::recompute(&self.cluster, &budget, NOW);
        budget.status.expected_pods = computed.numbers.expected_pods;
        budget.status.current_healthy = computed.numbers.current_healthy;
        budget.status.desired_healthy = computed.numbers.desired_healthy;
        budget.status.disruptions_allowed = computed.numbers.disruptions_allowed;
        budget.status.sync_failed = computed.sync_error.map(Text::from);
        self.cluster.apply_budget(budget);
        self
    }

    /// Changes the budget `web` as it stands, its status included.
    fn change_budget(mut self, edit: impl FnOnce(&mut Pdb)) -> Self {
        let key = BudgetKey { namespace: "shop".into(), name: "web".into() };
        let mut budget = Pdb::clone(self.cluster.budget(&key).expect("the PDB is there"));
        edit(&mut budget);
        self.cluster.apply_budget(budget);
        self
    }

    /// The controller's memory, which has seen all changes of the cluster so far.
    fn memory(&mut self) -> &mut Memory {
        self.memory.catch_up(&mut self.cluster);
        &mut self.memory
    }

    fn present_memory(&self) -> Memory {
        let mut memory = self.memory.clone();
        memory.catch_up(&mut self.cluster.clone());
        memory
    }

    fn judge(&self, pod: &str) -> Judgement {
        let (thresholds, memory) = (Thresholds::default(), self.present_memory());
        let clock = Clock::new(NOW);
        let explainer = Explainer::new(&self.cluster, &memory, &clock, &thresholds);
        explainer.judge(self.cluster.pod(&key(pod)).expect("the pod is there"), &self.policy)
    }

    /// The anomalies of the pod's budget have been seen for this many seconds.
    fn seen_for(mut self, seconds: i64, pod: &str) -> Self {
        let (thresholds, memory) = (Thresholds::default(), self.present_memory());
        let clock = Clock::new(NOW);
        let explainer = Explainer::new(&self.cluster, &memory, &clock, &thresholds);
        let pod = self.cluster.pod(&key(pod)).expect("the pod is there");
        let follow_up = explainer.follow_up(std::iter::once((&**pod, &explainer.judge(pod, &self.policy))));
        self.memory().first_seen.update(follow_up.anomalies, ago(seconds));
        self
    }

    fn reason(&self, pod: &str) -> Option<Reason> {
        self.judge(pod).wait.map(|wait| wait.reason)
    }

    /// The pod is evicted and does not wait.
    #[track_caller]
    fn goes(&self, pod: &str) {
        let judgement = self.judge(pod);
        assert_eq!(judgement.treatment, Treatment::Evict);
        assert_eq!(judgement.wait, None);
    }

    /// The pod waits for this reason, with these texts.
    #[track_caller]
    fn waits(&self, pod: &str, reason: Reason, outlook: Outlook, message: &str, remedy: &str) {
        let wait = self.judge(pod).wait.expect("the pod waits");
        assert_eq!(wait.message.to_string(), message);
        assert_eq!(wait.next_step().to_string(), remedy);
        assert_eq!((wait.reason, wait.outlook), (reason, outlook));
    }
}

fn workload(kind: WorkloadKind, name: &str, replicas: i32, of: Option<OwnerRef>) -> Workload {
    Workload {
        kind,
        namespace: "shop".into(),
        name: name.into(),
        uid: format!("{kind:?}-{name}").into(),
        replicas,
        owner: of.map(Arc::new),
        template_labels: labels(&[("app", "web")]),
        min_ready_seconds: 0,
        template_node: None,
        update_revision: None,
        replica_failure: None,
        ordinals: Ordinals::default(),
        surge: drainplan_model::cluster::Surge::default(),
    }
}

#[test]
fn rules_have_the_order_of_the_reasons() {
    let ruled: Vec<Reason> = RULES.iter().map(|(reason, _)| *reason).collect();
    assert_eq!(ruled, Reason::ALL);
}

/// Returns emptyDir volumes with these names.
fn empty_dirs(names: &[&str]) -> Arc<[LocalVolume]> {
    names.iter().map(|name| LocalVolume::named(name, LocalKind::EmptyDir)).collect()
}
