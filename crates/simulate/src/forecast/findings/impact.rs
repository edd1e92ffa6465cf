//! The sentences about what even a successful upgrade costs.

use drainplan_model::api::{ImpactKind, Message, Problem, Reason, Remedy};
use drainplan_planner::planner::HelpedWorkload;

use crate::forecast::answer::objects::{ObjectName, PoolProblem, Shared};
use crate::forecast::answer::plan::span;
use crate::forecast::courses::outages::{Outage, Why};
use crate::forecast::courses::upgrade::Course;

/// Returns the problems of workloads that lose their Ready pods. `forces_pods` says whether the provider really deletes the pods that
/// are left.
pub fn problems(course: &Course, forces_pods: bool) -> Vec<PoolProblem> {
    let outages = course.outages.by_cause(forces_pods).into_values().flatten();
    let outages = outages.filter(|outage| !course.stranded.contains(&outage.workload)).map(of_outage);
    let stranded = course.stranded.iter().map(|workload| {
        let text =
            format!("{workload} would keep pods without a node, because no other pool has room for them");
        let remedy =
            Remedy::other("add a pool that suits these pods first, and delete this one in a later apply");
        PoolProblem::new(
            workload.clone(),
            Problem::error(Reason::ReplacementPending, Message::from(text).with(remedy)),
        )
    });
    let lost_work = course.outages.lost_work.iter().map(|workload| {
        of_workload(
            ImpactKind::WorkLost.as_str(),
            workload,
            "would lose the work of running pods",
            "upgrade when they have finished, or let them repeat their work",
        )
    });
    stranded.chain(outages).chain(lost_work).collect()
}

/// Says something that can be said of several workloads at once.
pub fn of_workload(reason: &str, workload: &ObjectName, what: &str, remedy: &str) -> PoolProblem {
    let problem =
        Problem::warning(reason, Message::from(format!("{workload} {what}")).with(Remedy::other(remedy)));
    let shared = Shared { what: what.to_owned(), entry: workload.to_string(), is_pause: false };
    PoolProblem { shared: Some(shared), ..PoolProblem::new(workload.clone(), problem) }
}

/// Says what the restart of a workload costs, if `unblock` restarts it.
pub fn of_restart(helped: &HelpedWorkload) -> Option<PoolProblem> {
    // `kubectl drain` cannot, and the providers do not say how they drain.
    let if_noticed = ", assuming that the provider tells each new pod from the old one of the same name";
    let if_noticed = if *helped.kind == *"StatefulSet" { if_noticed } else { "" };
    let what = format!("would be restarted by unblock, one pod at a time{if_noticed}");
    let cost = &helped.restart.as_ref().filter(|_| helped.obstacle.is_none())?.cost;
    let workload = ObjectName::new(&helped.kind, Some(&helped.namespace), &helped.name);
    let remedy = Remedy::other("to decide that itself, the team can write maxUnavailable: 1 into its PDB");
    let message = Message::from(format!("{workload} {what}; {cost}")).with(remedy);
    let shared = Shared { what, entry: format!("{workload} ({cost})"), is_pause: false };
    let problem = PoolProblem::new(workload, Problem::warning(ImpactKind::PodsRestarted, message));
    Some(PoolProblem { shared: Some(shared), ..problem })
}

/// Tells a team that `unblock` would move the pods of its workload.
pub fn of_move(helped: &HelpedWorkload) -> Option<PoolProblem> {
    if helped.obstacle.is_some() || helped.restart.is_some() || helped.held_pods == 0 {
        return None;
    }
    let what = "would be moved by unblock: each replacement starts before its pod leaves".to_owned();
    let workload = ObjectName::new(&helped.kind, Some(&helped.namespace), &helped.name);
    let problem = Problem::info(ImpactKind::PodsMoved, format!("{workload} {what}"));
    let shared = Shared { what, entry: workload.to_string(), is_pause: false };
    Some(PoolProblem { shared: Some(shared), ..PoolProblem::new(workload, problem) })
}

fn of_outage(Outage { workload, why, seconds, since }: &Outage) -> PoolProblem {
    const ADD_BUDGET: &str = "add a PDB with maxUnavailable: 1";
    let (of_one, of_several, remedy) = match why {
        Why::NoController => (
            "nothing creates it again",
            "nothing creates them again",
            "run each such pod by a Deployment, or create it again after the upgrade",
        ),
        Why::Tied => (
            "its pod is tied to its node",
            "their pods are tied to their nodes",
            "move each tied pod and its data to another pool before the upgrade",
        ),
        Why::NoRoom => (
            "its new pods find no node",
            "their new pods find no node",
            "add nodes before the upgrade, or relax the pods' affinity, topology spread, selector or requests",
        ),
        Why::Forced => (
            "its pods are deleted without an eviction",
            "their pods are deleted without an eviction",
            "let a drain evict these pods before their nodes end",
        ),
        Why::OneReplica => (
            "it has one replica",
            "each has one replica",
            "run a second replica, and add a PDB with maxUnavailable: 1",
        ),
        Why::OneVolume => (
            "it has one replica, on a volume for one node",
            "each has one replica, on a volume for one node",
            "upgrade at a time when that pause does no harm",
        ),
        Why::NeverTwice => (
            "it has one replica, which must not run twice",
            "each has one replica, which must not run twice",
            "upgrade at a time when that pause does no harm",
        ),
        Why::LaxBudget => (
            "its PDB lets all replicas go at once",
            "their PDBs let all replicas go at once",
            "let the PDB keep at least one replica, for example with maxUnavailable: 1",
        ),
        Why::OnOneNode => (
            "its replicas run on one node and have no PDB",
            "the replicas of each run on one node and have no PDB",
            ADD_BUDGET,
        ),
        Why::NotAwaited => (
            "it has no PDB that waits for its new pods",
            "they have no PDB that waits for their new pods",
            ADD_BUDGET,
        ),
    };
    let how_long = if since.is_some() { "for good".to_owned() } else { format!("for {}", span(*seconds)) };
    let text = match why {
        Why::NoController => format!("{workload} would be lost in the upgrade, because {of_one}"),
        _ => format!("{workload} would be down {how_long} in the upgrade, because {of_one}"),
    };
    let problem = Problem::warning(ImpactKind::WorkloadDown, Message::from(text).with(Remedy::other(remedy)));
    let shared = Shared {
        what: format!("would be down in the upgrade, because {of_several}"),
        entry: format!("{workload} ({how_long})"),
        is_pause: since.is_none() && matches!(why, Why::OneReplica | Why::OneVolume | Why::NeverTwice),
    };
    PoolProblem { shared: Some(shared), ..PoolProblem::new(workload.clone(), problem) }
}
