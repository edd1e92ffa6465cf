//! All interleavings of two helpers, two drainers, a ReplicaSet and a person, for one Deployment with a pod on each of two nodes.
//!
//! The helpers make the real decision. Each is killed after each decision, so it remembers nothing, and its patches arrive at any later
//! time or never. The status of a PDB is always up to date here; the fuzzer has its delay.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use drainplan_explain::budget;
use drainplan_explain::explain::{Clock, Explainer, Thresholds};
use drainplan_explain::memory::Memory;
use drainplan_model::api::names;
use drainplan_model::cluster::{
    Amount, Cluster, Labels, Move, Node, Ordinals, OwnerRef, Pdb, PdbStatus, Pod, PodPhase, Running,
    Selector, Surge, Workload, WorkloadKind,
};
use drainplan_planner::planner::{Helper, MoveEnd, MoveStep, PodPatch, decide_moves};
use jiff::Timestamp;
use stateright::{Checker as _, Model, Property};

const PROMISES: &str = "promises";
const NOW: Timestamp = Timestamp::constant(1_000_000, 0);
/// The last node is never cordoned.
const NODES: [&str; 3] = ["a", "b", "spare"];
const MAX_SURGE: usize = 1;

#[derive(Clone, Copy)]
pub struct Setup {
    pub name: &'static str,
    budgets: usize,
    helpers: usize,
}

pub const SETUPS: [Setup; 4] = [
    Setup { name: "moves, one helper", budgets: 1, helpers: 1 },
    Setup { name: "moves, two helpers", budgets: 1, helpers: 2 },
    Setup { name: "moves, two PDBs", budgets: 2, helpers: 1 },
    Setup { name: "moves, two PDBs and two helpers", budgets: 2, helpers: 2 },
];

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Replica {
    id: u8,
    set: usize,
    node: usize,
    ready: bool,
    is_moving: bool,
    is_deleted_first: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Step {
    HandOver,
    HandBack { removes: bool },
    DeleteFirst(bool),
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct State {
    /// The oldest first.
    pods: Vec<Replica>,
    /// The replicas of the Deployment, and those of its old and its new ReplicaSet.
    replicas: usize,
    sets: [usize; 2],
    rolls_out: bool,
    /// Whether each node is cordoned; `None` before its drain.
    cordoned: [Option<bool>; 2],
    /// The patches of each helper that have not arrived.
    sent: [Vec<(u8, Step)>; 2],
    disturbances: u8,
    broken: Option<&'static str>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Action {
    Decide(usize),
    Arrive(usize),
    Lose(usize),
    SyncSet(usize),
    SyncDeployment,
    BecomeReady(u8),
    Cordon(usize),
    Evict(u8),
    Uncordon(usize),
    RollOut,
    ScaleDown,
}

struct Search(Setup, u8, Mutex<HashMap<Objects, Arc<Answers>>>);

/// The pods, the replicas, the ReplicaSets and the cordons of a state. Many states differ only in the patches that are on their way.
type Objects = (Vec<Replica>, usize, [usize; 2], [Option<bool>; 2]);

/// What a helper and the API server make of these objects.
struct Answers {
    patches: Vec<(u8, Step)>,
    /// The pods whose eviction would succeed.
    evictable: Vec<u8>,
}

impl State {
    fn of_set(&self, set: usize) -> impl Iterator<Item = &Replica> {
        self.pods.iter().filter(move |pod| pod.set == set && !pod.is_moving)
    }

    fn is_cordoned(&self, node: usize) -> bool {
        self.cordoned.get(node) == Some(&Some(true))
    }

    /// Returns the replicas that the Deployment controller gives its ReplicaSets. No rollout may make a pod unavailable.
    fn wanted_sets(&self) -> [usize; 2] {
        if !self.rolls_out {
            return [self.replicas, 0];
        }
        let ready = self.of_set(1).filter(|pod| pod.ready).count();
        [self.sets[0].min(self.replicas.saturating_sub(ready)), self.replicas]
    }

    fn check(&mut self, promise: &'static str, holds: bool) {
        self.broken = self.broken.or((!holds).then_some(promise));
    }

    fn delete(&mut self, id: u8) {
        let was_ready = self.pods.iter().any(|pod| pod.id == id && pod.ready);
        self.pods.retain(|pod| pod.id != id);
        self.sent.iter_mut().for_each(|patches| patches.retain(|(pod, _)| *pod != id));
        let ready = self.pods.iter().filter(|pod| pod.ready).count();
        // A rollout counts on the pods that an eviction takes at the same time, with or without a move.
        self.check("no PDB is undercut", !was_ready || ready >= self.replicas || self.rolls_out);
    }

    fn sync_set(&mut self, set: usize) {
        if self.of_set(set).count() < self.sets[set] {
            let id = (0..u8::MAX).find(|id| self.pods.iter().all(|pod| pod.id != *id)).expect("a free id");
            return self.pods.push(Replica {
                id,
                set,
                node: 2,
                ready: false,
                is_moving: false,
                is_deleted_first: false,
            });
        }
        let last =
            self.of_set(set).enumerate().max_by_key(|(age, pod)| (!pod.ready, pod.is_deleted_first, *age));
        self.delete(last.expect("a surplus").1.id);
    }

    fn cluster(&self, setup: Setup) -> Cluster {
        let mut cluster = Cluster::new();
        for (node, name) in NODES.into_iter().enumerate() {
            let unschedulable = self.is_cordoned(node);
            cluster.apply_node(Node {
                name: name.into(),
                ready: "True".into(),
                unschedulable,
                ..Node::default()
            });
        }
        let count = |pods: usize| i32::try_from(pods).expect("few pods");
        cluster.apply_workload(workload(&deployment(), count(self.replicas), None));
        for (set, pods) in self.sets.into_iter().enumerate() {
            cluster.apply_workload(workload(&record(0, set).owner(), count(pods), Some(deployment())));
        }
        for (age, pod) in self.pods.iter().enumerate() {
            cluster.apply_pod(pod.object(count(age)));
        }
        for number in 0..setup.budgets {
            let mut budget = Pdb {
                namespace: "shop".into(),
                name: format!("web-{number}").into(),
                selector: Some(Selector::default()),
                max_unavailable: Some(Amount::Int(0)),
                ..Pdb::default()
            };
            let budget::Numbers { expected_pods, current_healthy, desired_healthy, disruptions_allowed } =
                budget::recompute(&cluster, &budget, NOW).numbers;
            budget.status = PdbStatus {
                expected_pods,
                current_healthy,
                desired_healthy,
                disruptions_allowed,
                ..PdbStatus::default()
            };
            cluster.apply_budget(budget);
        }
        cluster
    }

    fn decide(cluster: &Cluster) -> Vec<(u8, Step)> {
        let (memory, clock, thresholds) = (Memory::default(), Clock::new(NOW), Thresholds::default());
        let explainer = Explainer::new(cluster, &memory, &clock, &thresholds);
        let step = |patch: PodPatch| {
            let step = match patch.step {
                MoveStep::HandOver { .. } => Step::HandOver,
                MoveStep::HandBack { end, .. } => Step::HandBack { removes: end == MoveEnd::Removal },
                MoveStep::DeleteFirst(is_set) => Step::DeleteFirst(is_set),
                MoveStep::Mark(_) => unreachable!("these helpers restart no pod"),
            };
            (patch.uid.parse().expect("an id"), step)
        };
        decide_moves(&explainer, &memory.attempts, Some(&Helper::default()))
            .patches
            .into_iter()
            .map(step)
            .collect()
    }

    fn arrive(&mut self, setup: Setup, (id, step): (u8, Step)) {
        let pod = self.pods.iter_mut().find(|pod| pod.id == id).expect("the pod of a patch");
        let (record, object) = (record(id, pod.set), pod.object(0));
        let step = match step {
            Step::HandOver => MoveStep::HandOver { record, deployment: Arc::new(deployment()) },
            Step::HandBack { removes } => {
                MoveStep::HandBack { record, end: if removes { MoveEnd::Removal } else { MoveEnd::Stop } }
            }
            Step::DeleteFirst(is_set) => MoveStep::DeleteFirst(is_set),
        };
        let patch = PodPatch {
            pod: object.key(),
            uid: object.uid.clone(),
            place: Default::default(),
            step,
            plan: None,
            events: Vec::new(),
        };
        let Some(patched) = patch.applied_to(&object) else { return };
        (pod.is_moving, pod.is_deleted_first) = (patched.moving.is_some(), patched.is_deleted_first());
        // Two helpers that have seen different nodes cordoned can each begin a move. One of them then ends.
        let extra = self.pods.iter().filter(|pod| pod.is_moving).count();
        self.check("no move begins beyond maxSurge", extra <= MAX_SURGE * setup.helpers);
    }

    fn at_rest(&mut self) {
        let pods = self.pods.clone();
        self.check("each drain ends", pods.iter().all(|pod| !self.is_cordoned(pod.node)));
        self.check(
            "no mark of a move is left",
            pods.iter().all(|pod| !pod.is_moving && !pod.is_deleted_first),
        );
        self.check(
            "no pod of an old version outlives its rollout",
            !self.rolls_out || pods.iter().all(|pod| pod.set == 1),
        );
        self.check("the Deployment has its replicas", pods.len() == self.replicas);
    }
}

impl Replica {
    fn object(&self, age: i32) -> Pod {
        let record = record(self.id, self.set);
        Pod {
            namespace: "shop".into(),
            name: record.pod_uid.clone(),
            uid: record.pod_uid.clone(),
            created: Timestamp::from_second(NOW.as_second() - 30 + i64::from(age)).ok(),
            node: Some(NODES[self.node].into()),
            phase: PodPhase::Running,
            ready: self.ready,
            running: Running::default(),
            owner: Some(Arc::new(if self.is_moving { deployment() } else { record.owner() })),
            deletion_cost: if self.is_deleted_first { names::DELETED_FIRST } else { 0 },
            moving: self.is_moving.then(|| Box::new(record)),
            ..Pod::default()
        }
    }
}

fn record(id: u8, set: usize) -> Move {
    let set: Arc<str> = format!("web-{set}").into();
    Move {
        pod_uid: id.to_string().into(),
        replica_set: Arc::clone(&set),
        replica_set_uid: set,
        pod_template_hash: None,
        since: NOW,
        replicas: 1,
        awaits_karpenter: false,
        for_speed: false,
        by: None,
    }
}

fn deployment() -> OwnerRef {
    OwnerRef {
        api_version: "apps/v1".into(),
        kind: "Deployment".into(),
        name: "web".into(),
        uid: "web".into(),
    }
}

fn workload(own: &OwnerRef, replicas: i32, owner: Option<OwnerRef>) -> Workload {
    Workload {
        kind: if owner.is_some() { WorkloadKind::ReplicaSet } else { WorkloadKind::Deployment },
        namespace: "shop".into(),
        name: own.name.clone(),
        uid: own.uid.clone(),
        replicas,
        min_ready_seconds: 0,
        owner: owner.map(Arc::new),
        template_labels: Labels::default(),
        template_node: None,
        replica_failure: None,
        update_revision: None,
        ordinals: Ordinals::default(),
        surge: Surge { max: u32::try_from(MAX_SURGE).expect("a small number"), ..Surge::default() },
    }
}

impl Search {
    fn answers(&self, state: &State) -> Arc<Answers> {
        let objects = (state.pods.clone(), state.replicas, state.sets, state.cordoned);
        let mut known = self.2.lock().expect("no panic");
        let answers = known.entry(objects).or_insert_with(|| {
            let cluster = state.cluster(self.0);
            let evictable = cluster.pods().filter(|pod| budget::verdict(&cluster, pod).cause.evicts());
            let evictable = evictable.map(|pod| pod.uid.parse().expect("an id")).collect();
            Arc::new(Answers { patches: State::decide(&cluster), evictable })
        });
        Arc::clone(answers)
    }

    /// Returns what happens by itself.
    fn natural(&self, state: &State) -> Vec<Action> {
        let answers = self.answers(state);
        let has_patches = !answers.patches.is_empty();
        let mut actions = Vec::new();
        for (helper, sent) in state.sent.iter().enumerate().take(self.0.helpers) {
            actions.extend(if sent.is_empty() {
                has_patches.then_some(Action::Decide(helper))
            } else {
                Some(Action::Arrive(helper))
            });
        }
        actions
            .extend((0..2).filter(|set| state.of_set(*set).count() != state.sets[*set]).map(Action::SyncSet));
        actions.extend((state.sets != state.wanted_sets()).then_some(Action::SyncDeployment));
        actions.extend((0..2).filter(|node| state.cordoned[*node].is_none()).map(Action::Cordon));
        for pod in &state.pods {
            actions.extend((!pod.ready).then_some(Action::BecomeReady(pod.id)));
            let is_evicted = state.is_cordoned(pod.node) && answers.evictable.contains(&pod.id);
            actions.extend(is_evicted.then_some(Action::Evict(pod.id)));
        }
        actions
    }
}

impl Model for Search {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let pod = |id: u8| Replica {
            id,
            set: 0,
            node: id.into(),
            ready: true,
            is_moving: false,
            is_deleted_first: false,
        };
        let (cordoned, sent) = Default::default();
        vec![State {
            pods: vec![pod(0), pod(1)],
            replicas: 2,
            sets: [2, 0],
            rolls_out: false,
            cordoned,
            sent,
            disturbances: 0,
            broken: None,
        }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        actions.extend(self.natural(state));
        actions.extend((0..2).filter(|helper| !state.sent[*helper].is_empty()).map(Action::Lose));
        if state.disturbances < self.1 {
            actions.extend((0..2).filter(|node| state.is_cordoned(*node)).map(Action::Uncordon));
            actions.extend((!state.rolls_out).then_some(Action::RollOut));
            actions.extend((state.replicas > 0).then_some(Action::ScaleDown));
        }
    }

    fn next_state(&self, before: &State, action: Action) -> Option<State> {
        let mut state = before.clone();
        match action {
            Action::Decide(helper) => state.sent[helper].clone_from(&self.answers(before).patches),
            Action::Arrive(helper) => {
                let patch = state.sent[helper].remove(0);
                state.arrive(self.0, patch);
            }
            Action::Lose(helper) => state.sent[helper].clear(),
            Action::SyncSet(set) => state.sync_set(set),
            Action::SyncDeployment => state.sets = state.wanted_sets(),
            Action::BecomeReady(id) => state.pods.iter_mut().for_each(|pod| pod.ready |= pod.id == id),
            Action::Cordon(node) => state.cordoned[node] = Some(true),
            Action::Evict(id) => state.delete(id),
            Action::Uncordon(node) => state.cordoned[node] = Some(false),
            Action::RollOut => state.rolls_out = true,
            Action::ScaleDown => state.replicas -= 1,
        }
        state.disturbances +=
            u8::from(matches!(action, Action::Uncordon(_) | Action::RollOut | Action::ScaleDown));
        if self.natural(&state).is_empty() {
            state.at_rest();
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always(PROMISES, |_, state: &State| state.broken.is_none())]
    }
}

/// Returns the number of states, or the broken promise in one line and then the way to it.
pub fn search(setup: Setup, disturbances: u8) -> Result<usize, String> {
    let checker = Search(setup, disturbances, Mutex::default()).checker().spawn_bfs().join();
    let Some(path) = checker.discovery(PROMISES) else { return Ok(checker.unique_state_count()) };
    let broken = path.last_state().broken.unwrap_or_default();
    Err(format!(
        "{broken}\n{:#?}",
        path.into_actions().iter().map(|action| format!("{action:?}")).collect::<Vec<_>>()
    ))
}
