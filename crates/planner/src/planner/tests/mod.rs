//! Plans on small clusters, one decision after the other.
//!
//! [`World`] is the obedient server: it takes every decision's status and requests at their word.

mod audit;
mod autoscalers;
mod bad_updates;
mod canary;
mod capacity;
mod changed_nodes;
mod checks;
mod claims;
mod command;
mod consent;
mod control_plane;
mod controller_pod;
mod daemon_budgets;
mod databases;
mod deadlock;
mod deletions;
mod endings;
mod faster_order;
mod fastest;
mod finished_pods;
mod gates;
mod health;
mod healthy_machines;
mod helpers;
mod history;
mod idle;
mod impact;
mod jobs;
mod karpenter;
mod last_pods;
mod last_ready_pod;
mod load_balancers;
mod losses;
mod lost_capacity;
mod machines;
mod maintenance;
mod marks;
mod members;
mod messages;
mod missing_names;
mod moved_owners;
mod node_by_node;
mod node_pods;
mod not_back;
mod not_begun;
mod operators;
mod own_cordon;
mod ownership;
mod pace;
mod peers;
mod pending_taint;
mod permissions;
mod predictions;
mod preflight;
mod reboot_component;
mod recovery;
mod rehearsal;
mod rehearsed_gates;
mod repeat;
mod restarts;
mod results;
mod retired_nodes;
mod returning_pods;
mod room;
mod rules;
mod running_jobs;
mod shared_checks;
mod sharing;
mod sick_nodes;
mod small_clusters;
mod standing;
mod states;
mod status;
mod surge;
mod table;
mod unmodelled_pods;
mod unordered_boots;
mod unwanted_moves;
mod vanished;
mod versions;
mod volumes;
mod waiting_for;
mod webhooks;
mod windows;
mod work_requests;
mod worse;

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::budget::recompute;
use drainplan_explain::memory::{Memory, Permission, Right};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase, NodeStatus, PlanPhase, names};
use drainplan_model::cluster::{
    Amount, BudgetKey, Cluster, Labels, LocalKind, LocalVolume, Node, Operator, Ordinals, OwnerRef, Pdb,
    PdbStatus, Pod, PodPhase, Requirement, Selector, Text, UnhealthyPolicy, Workload, WorkloadKind,
};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::planner::{Cache, Decisions, Evict, NodeChange, Plans, Request, Settings, decide};
use crate::planner::{announce, chat_notices, events_between};

const START: Timestamp = Timestamp::constant(1_800_000_000, 0);

struct World {
    cluster: Cluster,
    memory: Memory,
    plans: Plans,
    now: Timestamp,
    settings: Settings,
    /// Every eviction that was accepted, in order.
    evicted: Vec<String>,
    /// Every change of a node, in order.
    changes: Vec<(String, NodeChange)>,
    /// Every chat message, in order.
    chat: Vec<String>,
    /// The result of all checks; `None` if they get no answer.
    answer: Option<drainplan_model::api::CheckResult>,
    /// What all templates say.
    template: drainplan_explain::memory::Template,
    /// Whether the Jobs that a plan settles still run, and may be changing their machines.
    has_busy_jobs: bool,
}

impl World {
    fn new() -> Self {
        let mut memory = Memory::default();
        memory.permissions.record(None, Permission::Granted, START);
        Self {
            cluster: Cluster::with_news(),
            memory,
            plans: Plans::default(),
            now: START,
            // Few of these plans have something that would reboot their nodes.
            settings: Settings { rehearses: false, ..Settings::default() },
            evicted: vec![],
            changes: vec![],
            chat: vec![],
            answer: None,
            template: drainplan_explain::memory::Template::default(),
            has_busy_jobs: false,
        }
    }

    fn node(mut self, name: &str) -> Self {
        self.set_node(name, |_| {});
        self
    }

    fn set_node(&mut self, name: &str, edit: impl FnOnce(&mut Node)) {
        let old = self.cluster.node(name).map_or_else(|| new_node(name), |node| Node::clone(node));
        self.put_node(old.edited(edit));
    }

    fn put_node(&mut self, mut node: Node) {
        let version: u64 = node.resource_version.parse().unwrap();
        node.resource_version = (version + 1).to_string().into();
        self.cluster.apply_node(node);
    }

    /// A Deployment's pods, Ready, on these nodes, and a budget over them.
    fn service(mut self, name: &str, nodes: &[&str], budget: Option<(&str, i32)>) -> Self {
        let replicas = i32::try_from(nodes.len()).unwrap();
        self.cluster.apply_workload(workload(name, replicas));
        for (number, node) in nodes.iter().enumerate() {
            self.cluster.apply_pod(pod(&format!("{name}-{number}"), name, Some(node)));
        }
        if let Some((field, value)) = budget {
            self.cluster.apply_budget(pdb(name, field, value));
            self.report_budgets();
        }
        self
    }

    fn plan(mut self, name: &str, spec: &Value) -> Self {
        self.plans.readable.push(Arc::new(plan(name, spec)));
        self
    }

    fn edit_plan(&mut self, name: &str, edit: impl FnOnce(&mut DrainPlan)) {
        let plan = self.plans.readable.iter_mut().find(|plan| plan.metadata.name.as_deref() == Some(name));
        edit(Arc::make_mut(plan.unwrap()));
    }

    fn status(&self, name: &str) -> &DrainPlanStatus {
        let plan = self.plans.readable.iter().find(|plan| plan.metadata.name.as_deref() == Some(name));
        plan.unwrap().status.as_ref().unwrap()
    }

    fn status_of(&self, name: &str) -> Option<DrainPlanStatus> {
        let plan = self.plans.readable.iter().find(|plan| plan.metadata.name.as_deref() == Some(name));
        plan.and_then(|plan| plan.status.clone())
    }

    fn phase(&self, plan: &str) -> PlanPhase {
        self.status(plan).phase.unwrap()
    }

    fn node_status(&self, plan: &str, node: &str) -> &NodeStatus {
        let status = self.status(plan);
        status
            .nodes
            .iter()
            .find(|of| of.name == node)
            .unwrap_or_else(|| panic!("{node} is not in {status:#?}"))
    }

    /// The controller's memory takes in all changes of the cluster so far.
    fn catch_up(&mut self) {
        self.memory.catch_up(&mut self.cluster);
    }

    fn decide(&self) -> Decisions {
        let mut memory = self.memory.clone();
        memory.catch_up(&mut self.cluster.clone());
        let decide =
            || decide(&self.plans, &self.cluster, &memory, self.now, &self.settings, &mut Cache::default());
        let decisions = decide();
        assert_eq!(decisions, decide(), "deterministic");
        decisions
    }

    /// One decision, done to the letter.
    fn step(&mut self) -> Vec<Request> {
        self.memory.attempts.expire(&self.cluster, self.now);
        let mut decisions = self.decide();
        self.catch_up();
        self.memory.first_seen.update(std::mem::take(&mut decisions.anomalies), self.now);
        self.catch_up();
        let counted = self.memory.evictions.unreported();
        self.catch_up();
        self.memory.evictions.reported(&counted, |_| true);
        let mut done: Vec<Request> = decisions.cleanup.iter().chain(&decisions.taints).cloned().collect();
        for decision in decisions.plans {
            let plan =
                self.plans.readable.iter_mut().find(|plan| plan.metadata.uid.as_ref() == Some(&decision.uid));
            let plan = Arc::make_mut(plan.unwrap());
            if let Some(mut status) = decision.status {
                announce(plan, &mut status, self.now);
                self.chat.extend(
                    chat_notices(plan, &status).iter().map(|it| format!("{}: {}", it.verb, it.sentence)),
                );
                // As the server keeps it: times have whole seconds.
                plan.status = serde_json::from_value(serde_json::to_value(status).unwrap()).unwrap();
            }
            for action in &decision.requests {
                match action {
                    Request::AddFinalizer(_) => {
                        plan.metadata.finalizers = Some(vec![names::FINALIZER.to_owned()]);
                    }
                    Request::RemoveFinalizer(_) => plan.metadata.finalizers = None,
                    Request::MarkEnded { value, .. } => {
                        plan.metadata
                            .annotations
                            .get_or_insert_default()
                            .insert(names::ENDED.into(), value.clone());
                    }
                    _ => {}
                }
            }
            done.extend(decision.requests);
        }
        for action in done.clone() {
            match action {
                Request::PatchNode { node, change, patch } => self.patch(&node, change, &patch),
                // The budget, or a webhook before it, refuses what an operator is to move itself.
                Request::Evict(evict) if evict.signals_operator => self.refuse(&evict),
                Request::Evict(evict) => self.evict(&evict),
                Request::Delete(deletion) => self.delete(&deletion),
                Request::Probe { probe, at } => self.probe(probe, at),
                Request::Job(request) => self.step_job(&request),
                Request::PatchPod(patch) => self.patch_pod(&patch),
                Request::ListPods { node, since } => {
                    self.catch_up();
                    self.memory.evictions.check_empty(node.clone(), since);
                    self.catch_up();
                    self.memory.evictions.confirm_empty(&node, since);
                }
                Request::AddFinalizer(_)
                | Request::RemoveFinalizer(_)
                | Request::MarkEnded { .. }
                | Request::HandOverLease { .. } => {}
                other => panic!("the planner does not send {other:?}"),
            }
        }
        done
    }

    /// Steps until nothing is done any more; pods that were evicted go at once and come back on `spare`, Ready.
    fn run(&mut self, spare: Option<&str>) {
        for _ in 0..300 {
            let before = self.plans.readable.clone();
            let done = self.step();
            self.replace_going(spare);
            let is_unanswered = |request: &Request| matches!(request, Request::Probe { probe, .. } if self.answer.is_none() && matches!(**probe, drainplan_explain::memory::CheckQuery::Query(_)));
            if done.iter().all(is_unanswered)
                && before.iter().zip(&self.plans.readable).all(|(a, b)| a.status == b.status)
            {
                return;
            }
        }
        panic!("it does not come to rest: {:#?}", self.decide());
    }

    fn wait(&mut self, seconds: i64) {
        self.now += SignedDuration::from_secs(seconds);
    }

    fn evict(&mut self, evict: &Evict) {
        let mut pod = Pod::clone(self.cluster.pod(&evict.pod).unwrap());
        assert_eq!(pod.uid, evict.uid);
        self.evicted.push(pod.name.to_string());
        pod.was_evicted = true;
        self.catch_up();
        self.memory.evictions.sent(evict.in_flight());
        self.catch_up();
        self.memory.evictions.accepted(&evict.uid, self.now);
        if let Some(owner) = &pod.owner {
            self.catch_up();
            self.memory.evictions.owner_evicted(owner.uid.clone(), self.now);
        }
        pod.deletion = Some(drainplan_model::cluster::Deletion {
            at: self.now + SignedDuration::from_secs(30),
            grace_seconds: 30,
            cut_short: true,
        });
        self.cluster.apply_pod(pod);
        self.report_budgets();
    }

    /// Terminating pods end; with a spare node their replacements are Ready there.
    fn replace_going(&mut self, spare: Option<&str>) {
        let going: Vec<Arc<Pod>> = self.cluster.pods().filter(|pod| pod.terminating()).cloned().collect();
        for old in going {
            self.cluster.delete_pod(&old.key());
            if let (Some(spare), Some(owner)) = (spare, &old.owner) {
                let name = format!("{}-again", old.name);
                self.cluster.apply_pod(pod(&name, &owner.name, Some(spare)));
            }
        }
        self.report_budgets();
    }

    /// What the disruption controller does.
    fn report_budgets(&mut self) {
        let budgets: Vec<Arc<Pdb>> = self.cluster.budgets().cloned().collect();
        for budget in budgets {
            let computed = recompute(&self.cluster, &budget, self.now).numbers;
            let mut budget = Pdb::clone(&budget);
            budget.status.expected_pods = computed.expected_pods;
            budget.status.current_healthy = computed.current_healthy;
            budget.status.desired_healthy = computed.desired_healthy;
            budget.status.disruptions_allowed = computed.disruptions_allowed;
            self.catch_up();
            self.memory.evictions.expire(self.now + SignedDuration::from_secs(5));
            self.cluster.apply_budget(budget);
        }
    }

    /// Does to the node what the JSON patch says.
    fn patch(&mut self, name: &str, change: NodeChange, patch: &Value) {
        self.changes.push((name.to_owned(), change));
        let ops = patch.as_array().unwrap().clone();
        let node = self.cluster.node(name).unwrap();
        assert_eq!(
            ops[0],
            json!({"op": "test", "path": "/metadata/resourceVersion", "value": &*node.resource_version})
        );
        let manager =
            if self.settings.is_command { names::COMMAND_FIELD_MANAGER } else { names::FIELD_MANAGER };
        self.put_node(node.patched(patch, manager).unwrap());
    }

    fn cordoned(&self, node: &str) -> bool {
        self.cluster.node(node).unwrap().unschedulable
    }

    /// Returns the annotations of a node, without its record. The details of a cordon count only if their cordon is gone.
    fn marks(&self, node: &str) -> BTreeMap<Text, Text> {
        let mut marks = self.cluster.node(node).unwrap().annotations.clone();
        marks.remove(names::MAINTENANCE);
        marks.retain(|key, _| **key != *names::CORDON_DETAILS || !self.cordoned(node));
        marks
    }

    fn marked(&self, node: &str) -> bool {
        let taints = &self.cluster.node(node).unwrap().taints;
        taints.iter().any(|taint| {
            &*taint.key == names::PENDING_TAINT
                && &*taint.effect == "PreferNoSchedule"
                && taint.value.is_empty()
        })
    }

    /// Whether the label tells that it is in maintenance.
    fn announced(&self, node: &str) -> bool {
        self.cluster.node(node).unwrap().labels.get(names::STATE).map(AsRef::as_ref) == Some(names::DRAINED)
    }

    fn claimed(&self, node: &str) -> bool {
        self.marks(node).contains_key(names::CLAIM)
    }
}

fn new_node(name: &str) -> Node {
    Node {
        name: name.into(),
        uid: format!("uid-{name}").into(),
        resource_version: "1".into(),
        created: Some(START - SignedDuration::from_secs(3600)),
        labels: Labels::new([("pool".into(), "workers".into())]),
        ready: "True".into(),
        boot_id: "boot".into(),
        kubelet_version: "v1.37.2".into(),
        ..Node::default()
    }
}

fn owner(name: &str) -> OwnerRef {
    OwnerRef { api_version: "apps/v1".into(), kind: "ReplicaSet".into(), name: name.into(), uid: name.into() }
}

fn pod(name: &str, of: &str, node: Option<&str>) -> Pod {
    Pod {
        namespace: "shop".into(),
        name: name.into(),
        uid: format!("uid-{name}").into(),
        created: Some(START - SignedDuration::from_secs(3600)),
        labels: Labels::new([("app".into(), of.into())]),
        node: node.map(Text::from),
        phase: PodPhase::Running,
        ready: true,
        owner: Some(Arc::new(owner(of))),
        ..Pod::default()
    }
}

fn workload(name: &str, replicas: i32) -> Workload {
    Workload {
        kind: WorkloadKind::ReplicaSet,
        namespace: "shop".into(),
        name: name.into(),
        uid: name.into(),
        replicas,
        owner: None,
        template_labels: Labels::new([("app".into(), name.into())]),
        min_ready_seconds: 0,
        template_node: None,
        update_revision: None,
        replica_failure: None,
        ordinals: Ordinals::default(),
        surge: drainplan_model::cluster::Surge::default(),
    }
}

fn pdb(name: &str, field: &str, value: i32) -> Pdb {
    let requirement = Requirement { key: "app".into(), operator: Operator::In, values: vec![name.into()] };
    Pdb {
        namespace: "shop".into(),
        name: name.into(),
        uid: format!("uid-{name}").into(),
        resource_version: "1".into(),
        generation: 1,
        spec_since: None,
        selector: Some(Selector { requirements: vec![requirement] }),
        invalid_selector: None,
        operator: None,
        min_available: (field == "minAvailable").then_some(Amount::Int(value)),
        max_unavailable: (field == "maxUnavailable").then_some(Amount::Int(value)),
        unhealthy_policy: UnhealthyPolicy::IfHealthyBudget,
        status: PdbStatus { observed_generation: 1, has_condition: true, ..PdbStatus::default() },
    }
}

fn plan(name: &str, spec: &Value) -> DrainPlan {
    let object = json!({
        "apiVersion": "drainplan.dev/v1alpha1",
        "kind": "DrainPlan",
        "metadata": {"name": name, "uid": format!("uid-{name}"), "generation": 1, "resourceVersion": "1",
            "creationTimestamp": "2027-01-15T07:00:00Z"},
        "spec": spec,
    });
    serde_json::from_value(object).unwrap()
}

/// A plan over nodes by name, with changes to the usual spec.
fn over(nodes: &[&str], changes: &Value) -> Value {
    let mut spec =
        json!({"nodes": {"names": nodes}, "timeouts": {"node": "60s"}, "afterDrain": {"then": "Uncordon"}});
    for (key, value) in changes.as_object().unwrap() {
        spec[key] = value.clone();
    }
    // Most tests let pods go without anything in their place.
    if spec["pace"]["awaitReplacements"].is_null() {
        spec["pace"]["awaitReplacements"] = json!(false);
    }
    spec
}

/// Returns these changes of a spec, with which the replicas of a workload without a budget leave together.
fn all_at_once(changes: &Value) -> Value {
    let mut changes = changes.clone();
    json_patch::merge(&mut changes, &json!({"pods": {"unbudgeted": "AllAtOnce"}}));
    changes
}

fn evictions(requests: &[Request]) -> Vec<&str> {
    let names = requests.iter().filter_map(|action| match action {
        Request::Evict(evict) => Some(&*evict.pod.name),
        _ => None,
    });
    names.collect()
}

/// Returns emptyDir volumes with these names.
fn empty_dirs(names: &[&str]) -> Arc<[LocalVolume]> {
    names.iter().map(|name| LocalVolume::named(name, LocalKind::EmptyDir)).collect()
}
