//! Small clusters, and the budgets and verdicts computed for them.

mod best_case;
mod evictions;
mod numbers;
mod properties;

use std::sync::Arc;

use drainplan_model::cluster::{
    Amount, Cluster, Labels, Namespace, Operator, Ordinals, OwnerRef, Pdb, PdbStatus, Pod, PodPhase,
    Requirement, Scale, Selector, Text, UnhealthyPolicy, Workload, WorkloadKind,
};
use jiff::Timestamp;

use super::{BudgetState, Computed, Numbers, Verdict, recompute, state, verdict};
use crate::memory::Evictions;

pub const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

pub fn owner(api_version: &str, kind: &str, name: &str, uid: &str) -> OwnerRef {
    OwnerRef { api_version: api_version.into(), kind: kind.into(), name: name.into(), uid: uid.into() }
}

pub fn labels(pairs: &[(&str, &str)]) -> Labels {
    Labels::new(pairs.iter().map(|(key, value)| ((*key).into(), (*value).into())))
}

/// A Running and Ready pod with the label `app=web`.
pub fn pod(name: &str, owner: Option<OwnerRef>) -> Pod {
    Pod {
        namespace: "shop".into(),
        name: name.into(),
        uid: format!("uid-{name}").into(),
        created: Some(NOW),
        labels: labels(&[("app", "web")]),
        node: Some("node-a".into()),
        phase: PodPhase::Running,
        ready: true,
        owner: owner.map(Arc::new),
        ..Pod::default()
    }
}

/// An owner whose template is `app=web`; its uid is its name.
pub fn workload(kind: WorkloadKind, name: &str, replicas: i32, owner: Option<OwnerRef>) -> Workload {
    Workload {
        kind,
        namespace: "shop".into(),
        name: name.into(),
        uid: name.into(),
        replicas,
        owner: owner.map(Arc::new),
        template_labels: labels(&[("app", "web")]),
        min_ready_seconds: 0,
        template_node: None,
        update_revision: None,
        replica_failure: None,
        ordinals: Ordinals::default(),
        surge: drainplan_model::cluster::Surge::default(),
    }
}

/// A budget over `app=web` with neither field, observed.
pub fn budget() -> Pdb {
    Pdb {
        namespace: "shop".into(),
        name: "web".into(),
        uid: "uid-pdb".into(),
        resource_version: "1".into(),
        generation: 1,
        spec_since: None,
        selector: Some(Selector { requirements: vec![equals("app", "web")] }),
        invalid_selector: None,
        operator: None,
        min_available: None,
        max_unavailable: None,
        unhealthy_policy: UnhealthyPolicy::IfHealthyBudget,
        status: PdbStatus { observed_generation: 1, has_condition: true, ..PdbStatus::default() },
    }
}

pub fn equals(key: &str, value: &str) -> Requirement {
    Requirement { key: key.into(), operator: Operator::In, values: vec![value.into()] }
}

pub fn amount(text: &str) -> Amount {
    text.parse().map_or_else(|_| Amount::Text(text.into()), Amount::Int)
}

pub fn min_available(text: &str) -> Pdb {
    Pdb { min_available: Some(amount(text)), ..budget() }
}

pub fn max_unavailable(text: &str) -> Pdb {
    Pdb { max_unavailable: Some(amount(text)), ..budget() }
}

/// A cluster with a StatefulSet `db` of that scale and as many pods `db-0`, `db-1`, ….
pub fn stateful_set(replicas: i32, pods: usize) -> Cluster {
    let mut cluster = Cluster::new();
    cluster.apply_workload(workload(WorkloadKind::StatefulSet, "db", replicas, None));
    for number in 0..pods {
        cluster.apply_pod(pod(&format!("db-{number}"), Some(owner("apps/v1", "StatefulSet", "db", "db"))));
    }
    cluster
}

/// Changes a pod in place.
pub fn change(cluster: &mut Cluster, name: &str, edit: impl FnOnce(&mut Pod)) {
    let key = drainplan_model::cluster::PodKey { namespace: "shop".into(), name: name.into() };
    let mut pod = Pod::clone(cluster.pod(&key).expect("the pod is there"));
    edit(&mut pod);
    cluster.apply_pod(pod);
}

pub fn computed(cluster: &Cluster, budget: &Pdb) -> Computed {
    recompute(cluster, budget, NOW)
}

/// Returns the state of a budget with no eviction in flight.
pub fn state_of(cluster: &Cluster, budget: &Pdb) -> BudgetState {
    state(cluster, &Evictions::default(), budget, &[], NOW)
}

/// expected, healthy, desired, allowed.
pub fn four(cluster: &Cluster, budget: &Pdb) -> (i32, i32, i32, i32) {
    let computed = computed(cluster, budget);
    assert_eq!(computed.sync_error, None);
    assert_eq!(computed.unread_scales, Vec::new());
    let Numbers { expected_pods, current_healthy, desired_healthy, disruptions_allowed } = computed.numbers;
    (expected_pods, current_healthy, desired_healthy, disruptions_allowed)
}

pub fn sync_error(cluster: &Cluster, budget: &Pdb) -> String {
    computed(cluster, budget).sync_error.expect("the budget cannot be computed")
}

/// Writes the recomputed numbers into the status, as the controller would, and adds the budget to the cluster.
pub fn report(cluster: &mut Cluster, mut budget: Pdb) -> Pdb {
    let computed = computed(cluster, &budget);
    budget.status.expected_pods = computed.numbers.expected_pods;
    budget.status.current_healthy = computed.numbers.current_healthy;
    budget.status.desired_healthy = computed.numbers.desired_healthy;
    budget.status.disruptions_allowed = computed.numbers.disruptions_allowed;
    budget.status.sync_failed = computed.sync_error.map(Text::from);
    cluster.apply_budget(budget.clone());
    budget
}

pub fn answer(cluster: &Cluster, name: &str) -> Verdict {
    let key = drainplan_model::cluster::PodKey { namespace: "shop".into(), name: name.into() };
    verdict(cluster, cluster.pod(&key).expect("the pod is there"))
}

pub fn terminating_namespace() -> Namespace {
    Namespace { name: "shop".into(), terminating: true, ..Namespace::default() }
}

pub fn scale(uid: &str, replicas: i32) -> Scale {
    Scale::Replicas { uid: uid.into(), replicas }
}
