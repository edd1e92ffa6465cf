//! Sentences about what a run costs even if it succeeds.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::words::{count, list};
use drainplan_model::api::{Command, ImpactKind, Message, Problem, Reason, Remedy};
use drainplan_model::cluster::Text;

/// Why a workload has no Ready pod for a while. The certain causes come first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outage {
    OneReplica,
    /// The only replica of a workload that no surge moves.
    OneFixedReplica,
    OneInstance,
    OnOneNode,
    NoRoom,
    Tied,
    NoController,
    Gathers,
    LaxBudget,
    SeveralNodes,
    NotAwaited,
    SlowStart,
    LittleRoom,
}

impl Outage {
    pub fn cause(self) -> &'static str {
        self.words().0
    }

    /// Returns the cause in words, and what avoids it.
    fn words(self) -> (&'static str, &'static str) {
        const PACE: &str = "give the replicas a PDB, or set pods.unbudgeted: OneAtATime in a plan";
        const ADD_NODE: &str = "add a node for the pods that find no room";
        match self {
            Self::OneReplica => {
                ("one replica", "run a second replica with a PDB, or set pods.surge: Singletons in a plan")
            }
            Self::OneFixedReplica => ("one replica", "drain at a time when that pause does no harm"),
            Self::OneInstance => ("one instance", "give the database a second instance"),
            Self::OnOneNode => ("all replicas on one node", PACE),
            Self::NoRoom => ("no room on other nodes", ADD_NODE),
            Self::Tied => ("tied to its node", "run a replica of a tied pod on another node"),
            Self::NoController => {
                ("no controller", "create a pod without a controller again after the drain")
            }
            Self::Gathers => ("replicas can gather on one node", PACE),
            Self::LaxBudget => ("its PDB keeps no pod", "let the PDB keep at least one replica"),
            Self::SeveralNodes => {
                ("its nodes can be drained together", "give the replicas a PDB, or drain one node at a time")
            }
            Self::NotAwaited => (
                "replacements are not awaited",
                "give the replicas a PDB, or set pace.awaitReplacements: true in a plan",
            ),
            Self::SlowStart => (
                "starts slowly",
                "remove pods.unbudgetedWait, or raise it above the time that the pods need to be Ready",
            ),
            Self::LittleRoom => ("room can run out", ADD_NODE),
        }
    }
}

/// Names the workloads that lose all their Ready pods, with one problem for each remedy. The certain outages come first.
pub fn workloads_down(outages: &BTreeMap<String, Outage>) -> Vec<Problem> {
    let causes: BTreeSet<Outage> = outages.values().copied().collect();
    let mut told = BTreeSet::new();
    let remedies = causes.into_iter().map(|why| why.words().1).filter(|text| told.insert(*text));
    let problem = |remedy: &str| {
        let mut helped: Vec<_> = outages.iter().filter(|(_, why)| why.words().1 == remedy).collect();
        helped.sort_by_key(|(_, why)| **why >= Outage::Gathers);
        let verb = if helped.iter().all(|(_, why)| **why < Outage::Gathers) { "will" } else { "may" };
        let summary = format!("{} {verb} have no Ready pod for a while", count(helped.len(), "workload"));
        let objects = helped.into_iter().map(|(name, why)| format!("{name} ({})", why.words().0)).collect();
        impact(ImpactKind::WorkloadDown, summary, objects, [Remedy::other(remedy)])
    };
    remedies.map(problem).collect()
}

/// A run has evicted the running pods of these workloads. A status remembers only the first ones.
pub fn work_cut_off(workloads: &[String]) -> Message {
    let at_least = if workloads.len() < Problem::MAX_OBJECTS { "" } else { "at least " };
    let text = Message::from(format!("the run has cut off the work of {at_least}{}", list(workloads)));
    text.with(Remedy::other("check that the work ran again; a rule with AwaitCompletion lets pods finish"))
}

/// All replicas of these workloads are on one node, if there are any.
pub fn replicas_share_node(workloads: &[String], restart: Option<Command>) -> Option<Message> {
    if workloads.is_empty() {
        return None;
    }
    let text = Message::from(format!("all replicas of {} now share one node", list(workloads)));
    Some(text.with(match restart {
        Some(restart) => Remedy::run("give them topologySpreadConstraints, or spread them once", restart),
        None => Remedy::other("give them topologySpreadConstraints"),
    }))
}

pub fn work_lost(workloads: Vec<String>) -> Problem {
    let summary = format!("the running work of {} will be lost", count(workloads.len(), "workload"));
    let remedy = "to let such pods finish, give a plan a rule with the action AwaitCompletion in pods.rules, and enough time in atMost and timeouts.node";
    impact(ImpactKind::WorkLost, summary, workloads, [Remedy::edit_plan(remedy)])
}

pub fn pods_preempted(workloads: Vec<String>) -> Problem {
    let summary = format!(
        "replacements with a higher priority may preempt pods of {}, whatever their PDBs say",
        count(workloads.len(), "workload")
    );
    let remedy = "add a node, so that the replacements find room, or give these workloads the same priority";
    impact(ImpactKind::PodsPreempted, summary, workloads, [Remedy::other(remedy)])
}

pub fn pods_restarted(workloads: &BTreeMap<String, String>) -> Option<Problem> {
    let summary = format!(
        "the pods of {} will be restarted one at a time, past their PDBs",
        count(workloads.len(), "workload")
    );
    let objects: Vec<String> = workloads.iter().map(|(name, cost)| format!("{name} ({cost})")).collect();
    let remedy = "to decide that themselves, their teams can write maxUnavailable: 1 into these PDBs";
    (!objects.is_empty())
        .then(|| impact(ImpactKind::PodsRestarted, summary, objects, [Remedy::other(remedy)]))
}

pub fn pods_deleted(workloads: Vec<String>) -> Problem {
    let summary = format!(
        "the pods of {} will be deleted at the deadline of their node, past their PDBs",
        count(workloads.len(), "workload")
    );
    let remedy = "to spare each node that wait, set spec.pods.surge, or add a rule with allow: [Restart]";
    impact(ImpactKind::PodsDeleted, summary, workloads, [Remedy::edit_plan(remedy)])
}

pub fn pods_not_recreated(workloads: Vec<String>) -> Problem {
    let summary = format!(
        "{} will not create evicted pods again, because an earlier pod is not Ready",
        count(workloads.len(), "StatefulSet")
    );
    let remedy = "repair that pod before the run, or give the StatefulSet a PDB";
    impact(ImpactKind::PodsNotRecreated, summary, workloads, [Remedy::other(remedy)])
}

pub fn data_left_behind(workloads: Vec<String>) -> Problem {
    let summary = format!(
        "{} can start on another node, without the data in hostPath or local volumes",
        count(workloads.len(), "workload")
    );
    let remedy = "if the data matters, do not let a rule or a flag allow its loss, or move the data to volumes that other nodes can use";
    impact(ImpactKind::DataLeftBehind, summary, workloads, [Remedy::other(remedy)])
}

/// Names each workload with the mount paths of its emptyDir volumes, if there are any.
pub fn data_deleted(workloads: &BTreeMap<String, BTreeSet<Text>>) -> Option<Problem> {
    let summary =
        format!("the data in the emptyDir volumes of {} will be deleted", count(workloads.len(), "workload"));
    let object = |(name, paths): (&String, &BTreeSet<Text>)| {
        format!("{name} ({})", paths.iter().cloned().collect::<Vec<_>>().join(", "))
    };
    let remedy = "if the data matters, move it to a PersistentVolume";
    let objects: Vec<String> = workloads.iter().map(object).collect();
    (!objects.is_empty()).then(|| impact(ImpactKind::DataDeleted, summary, objects, [Remedy::other(remedy)]))
}

pub fn load_balancer_targets(services: Vec<String>) -> Problem {
    let summary = format!(
        "nodes will reboot while they are targets of {}",
        count(services.len(), "LoadBalancer Service")
    );
    let remedy = "set afterDrain.leaveLoadBalancers, such as 3m";
    impact(ImpactKind::LoadBalancerTarget, summary, services, [Remedy::edit_plan(remedy)])
}

/// Each of the `systems` names its ready check.
pub fn checks_missing(systems: Vec<String>) -> Problem {
    let summary = "no check waits between two nodes until replicated data has recovered".to_owned();
    let remedy = "apply the named file of drainplan, and copy its checks into a plan, as docs/guides/databases.md shows";
    impact(ImpactKind::CheckMissing, summary, systems, [Remedy::edit_plan(remedy)])
}

pub fn members_share_node(workloads: Vec<String>) -> Problem {
    let summary = format!(
        "members of {} can share a node, and then leave with no check between them",
        count(workloads.len(), "workload")
    );
    let remedy = "give the members a required pod anti-affinity on kubernetes.io/hostname";
    impact(ImpactKind::MembersShareNode, summary, workloads, [Remedy::other(remedy)])
}

pub fn needs_new_nodes(workloads: Vec<String>) -> Problem {
    let summary =
        format!("room for {} depends on new nodes from the autoscaler", count(workloads.len(), "workload"));
    let remedy = "check that the autoscaler runs, and that the node group is below its maximum size";
    impact(ImpactKind::NeedsNewNodes, summary, workloads, [Remedy::other(remedy)])
}

fn impact(
    kind: ImpactKind,
    summary: String,
    objects: Vec<String>,
    remedies: impl IntoIterator<Item = Remedy>,
) -> Problem {
    let message = remedies.into_iter().fold(Message::from(list(&objects)), Message::with);
    Problem { objects, summary, ..Problem::warning(kind.as_str(), message) }
}

/// A command would wait for replacements that find no node.
pub fn drain_lacks_room(node: &str, budgets: Vec<String>) -> Problem {
    let message = Message::from(format!(
        "the drain of {node} would not end: the replacements that PDB {} waits for fit on no other node",
        list(&budgets)
    ));
    let message = message.with(Remedy::other("add or uncordon a node that fits these pods"));
    Problem { objects: budgets, ..Problem::error(Reason::ReplacementPending, message) }.on([node])
}
