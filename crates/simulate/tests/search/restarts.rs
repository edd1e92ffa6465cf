//! All interleavings of two processes that restart the three pods of a StatefulSet, each on a node of its own.
//!
//! The processes make the real decision, and the real check of the list before a deletion. Each has its own view of the cluster, which can
//! be as old as any earlier state. Each request arrives at any later time or never, and a mark may be a minute old at any time.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex};

use drainplan_explain::explain::{Clock, Explainer, Thresholds};
use drainplan_explain::memory::Memory;
use drainplan_model::api::names;
use drainplan_model::cluster::{
    Amount, Cluster, Deletion, Labels, Namespace, Node, Operator, Ordinals, OwnerRef, Pdb, Pod, PodPhase,
    Requirement, Running, Selector, Surge, Workload, WorkloadKind,
};
use drainplan_planner::planner::{Helper, MoveStep, Moves, decide_moves};
use jiff::Timestamp;
use stateright::{Checker as _, Model, Property};

pub const NAME: &str = "restarts, two processes";
const PROMISES: &str = "promises";
const NOW: Timestamp = Timestamp::constant(1_000_000, 0);
/// The process that drains the node of each old pod.
const DRAINERS: [&str; 3] = ["1", "0", "1"];

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Member {
    Unmarked,
    Marked,
    MarkedLongAgo,
    Terminating,
    Missing,
    Starting,
    Replaced,
}

type Members = [Member; 3];

/// A request that has not arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Sent {
    Mark(usize, bool),
    List(usize),
    /// Its precondition holds until the pod is written.
    Delete {
        pod: usize,
        is_current: bool,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct State {
    members: Members,
    views: [Members; 2],
    /// A process that is killed leaves its request on the way.
    sent: [Vec<Sent>; 2],
    disturbances: u8,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Action {
    Watch(usize),
    Send(usize, Sent),
    Arrive(usize, usize),
    Lose(usize),
    /// The kubelet or the StatefulSet takes the next step with a pod.
    Replace(usize),
    MarkGetsOld(usize),
}

struct Search(u8);

fn pod(index: usize, member: Member) -> Option<Pod> {
    let is_new = matches!(member, Member::Starting | Member::Replaced);
    let deletion = Deletion { at: NOW, grace_seconds: 30, cut_short: true };
    (member != Member::Missing).then(|| Pod {
        namespace: "shop".into(),
        name: format!("db-{index}").into(),
        uid: if is_new { format!("new-{index}") } else { index.to_string() }.into(),
        node: Some(if is_new { "spare".to_owned() } else { format!("old-{index}") }.into()),
        phase: PodPhase::Running,
        ready: member != Member::Starting,
        deletion: (member == Member::Terminating).then_some(deletion),
        restart_mark: match member {
            Member::Marked => Some(Running::seconds(NOW)),
            Member::MarkedLongAgo => Some(Running::seconds(NOW) - 60),
            _ => None,
        },
        owner: Some(Arc::new(OwnerRef {
            api_version: "apps/v1".into(),
            kind: "StatefulSet".into(),
            name: "db".into(),
            uid: "db".into(),
        })),
        ..Pod::default()
    })
}

fn pods(members: Members) -> Vec<Pod> {
    members.iter().enumerate().filter_map(|(index, member)| pod(index, *member)).collect()
}

fn cluster(members: Members) -> Cluster {
    let mut cluster = Cluster::new();
    let labels = Labels::new([(names::ALLOW_DELETE.into(), "true".into())]);
    cluster.apply_namespace(Namespace { name: "shop".into(), labels, ..Namespace::default() });
    cluster.apply_node(Node { name: "spare".into(), ready: "True".into(), ..Node::default() });
    for (index, drainer) in DRAINERS.into_iter().enumerate() {
        let (name, labels) =
            (format!("old-{index}").into(), Labels::new([("drainer".into(), drainer.into())]));
        cluster.apply_node(Node {
            name,
            labels,
            ready: "True".into(),
            unschedulable: true,
            ..Node::default()
        });
    }
    cluster.apply_workload(Workload {
        kind: WorkloadKind::StatefulSet,
        namespace: "shop".into(),
        name: "db".into(),
        uid: "db".into(),
        replicas: 3,
        min_ready_seconds: 0,
        owner: None,
        template_labels: Labels::default(),
        template_node: None,
        replica_failure: None,
        update_revision: None,
        ordinals: Ordinals::default(),
        surge: Surge::default(),
    });
    for pod in pods(members) {
        cluster.apply_pod(pod);
    }
    let (selector, max_unavailable) = (Some(Selector::default()), Some(Amount::Int(0)));
    cluster.apply_budget(Pdb {
        namespace: "shop".into(),
        name: "db".into(),
        selector,
        max_unavailable,
        ..Pdb::default()
    });
    cluster
}

fn decide(process: usize, view: Members) -> Moves {
    let own = Requirement {
        key: "drainer".into(),
        operator: Operator::In,
        values: vec![process.to_string().into()],
    };
    let helper = Helper { nodes: Selector { requirements: vec![own] }, restarts: true, ..Helper::default() };
    let (cluster, memory, clock, thresholds) =
        (cluster(view), Memory::default(), Clock::new(NOW), Thresholds::default());
    decide_moves(&Explainer::new(&cluster, &memory, &clock, &thresholds), &memory.attempts, Some(&helper))
}

/// Returns what a process sends with a view. There are few views, and many states.
fn requests(process: usize, view: Members) -> Vec<Sent> {
    type Known = HashMap<(usize, Members), Vec<Sent>>;
    static KNOWN: LazyLock<Mutex<Known>> = LazyLock::new(Mutex::default);
    KNOWN.lock().expect("no panic").entry((process, view)).or_insert_with(|| decided(process, view)).clone()
}

fn decided(process: usize, view: Members) -> Vec<Sent> {
    let Moves { patches, deletions, .. } = decide(process, view);
    let index = |uid: &str| uid.parse().expect("an old pod");
    let marks = patches.iter().map(|it| Sent::Mark(index(&it.uid), it.step != MoveStep::Mark(None)));
    marks.chain(deletions.iter().map(|it| Sent::List(index(&it.uid)))).collect()
}

impl State {
    fn write(&mut self, index: usize, member: Member) {
        self.members[index] = member;
        for sent in self.sent.iter_mut().flatten() {
            if let Sent::Delete { pod, is_current } = sent {
                *is_current &= *pod != index;
            }
        }
    }

    fn arrive(&mut self, process: usize, place: usize) {
        let is_marked = |member| matches!(member, Member::Marked | Member::MarkedLongAgo);
        match self.sent[process].remove(place) {
            Sent::Mark(index, true) if self.members[index] == Member::Unmarked => {
                self.write(index, Member::Marked);
            }
            Sent::Mark(index, false) if is_marked(self.members[index]) => self.write(index, Member::Unmarked),
            Sent::List(index) => {
                // Each view that leads to this deletion gives the same quorum.
                let mut view = [Member::Unmarked; 3];
                view[index] = Member::Marked;
                let deletion = decide(process, view).deletions.pop().expect("a deletion");
                let listed = pods(self.members);
                let listed = Vec::from_iter(&listed);
                if deletion.quorums.iter().all(|quorum| deletion.is_allowed_by(quorum, &listed, NOW)) {
                    self.sent[process].insert(place, Sent::Delete { pod: index, is_current: true });
                }
            }
            Sent::Delete { pod, is_current: true } => self.write(pod, Member::Terminating),
            Sent::Mark(..) | Sent::Delete { .. } => {}
        }
    }

    /// Returns what happens by itself.
    fn natural(&self) -> Vec<Action> {
        let mut actions = Vec::new();
        for process in 0..2 {
            actions.extend((self.views[process] != self.members).then_some(Action::Watch(process)));
            actions.extend((0..self.sent[process].len()).map(|place| Action::Arrive(process, place)));
            if self.sent[process].is_empty() {
                actions.extend(
                    requests(process, self.views[process]).into_iter().map(|it| Action::Send(process, it)),
                );
            }
        }
        actions.extend((0..3).filter(|index| is_down(self.members[*index])).map(Action::Replace));
        actions
    }

    fn broken_promise(&self) -> Option<&'static str> {
        if self.members.iter().filter(|member| is_down(**member)).count() > 1 {
            return Some("no two pods of a PDB are down");
        }
        (self.members != [Member::Replaced; 3] && self.natural().is_empty()).then_some("each drain ends")
    }
}

fn is_down(member: Member) -> bool {
    matches!(member, Member::Terminating | Member::Missing | Member::Starting)
}

impl Model for Search {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let members = [Member::Unmarked; 3];
        vec![State { members, views: [members; 2], sent: Default::default(), disturbances: 0 }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        actions.extend(state.natural());
        actions.extend((0..2).filter(|process| !state.sent[*process].is_empty()).map(Action::Lose));
        if state.disturbances < self.0 {
            actions.extend(
                (0..3).filter(|index| state.members[*index] == Member::Marked).map(Action::MarkGetsOld),
            );
            for process in (0..2).filter(|process| state.sent[*process].len() == 1) {
                actions.extend(
                    requests(process, state.views[process]).into_iter().map(|it| Action::Send(process, it)),
                );
            }
        }
    }

    fn next_state(&self, before: &State, action: Action) -> Option<State> {
        let mut state = before.clone();
        match action {
            Action::Watch(process) => state.views[process] = state.members,
            Action::Send(process, sent) => {
                state.disturbances += u8::from(!state.sent[process].is_empty());
                state.sent[process].push(sent);
            }
            Action::Arrive(process, place) => state.arrive(process, place),
            Action::Lose(process) => drop(state.sent[process].pop()),
            Action::Replace(index) => {
                let next = match state.members[index] {
                    Member::Terminating => Member::Missing,
                    Member::Missing => Member::Starting,
                    _ => Member::Replaced,
                };
                state.write(index, next);
            }
            // Time passes, and nothing is written.
            Action::MarkGetsOld(index) => {
                state.members[index] = Member::MarkedLongAgo;
                state.disturbances += 1;
            }
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always(PROMISES, |_, state: &State| state.broken_promise().is_none())]
    }
}

/// Returns the number of states, or the broken promise in one line and then the way to it.
pub fn search(disturbances: u8) -> Result<usize, String> {
    let checker = Search(disturbances).checker().spawn_bfs().join();
    let Some(path) = checker.discovery(PROMISES) else { return Ok(checker.unique_state_count()) };
    let broken = path.last_state().broken_promise().unwrap_or_default();
    Err(format!(
        "{broken}\n{:#?}",
        path.into_actions().iter().map(|action| format!("{action:?}")).collect::<Vec<_>>()
    ))
}
