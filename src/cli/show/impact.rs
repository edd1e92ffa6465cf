//! The impact of a waiting plan is the same on most days, so a status gives it one line, until a run has shown that it is acceptable.

use drainplan_model::api::words::count;
use drainplan_model::api::{DrainPlan, ImpactKind, Message, Problem, Remedy};
use drainplan_planner::planner::is_usual_impact;
use drainplan_planner::planner::remedies;
use kube::ResourceExt as _;

/// Replaces the impact by its two worst kinds, and the command that shows all of it.
pub fn in_one_line(plan: &DrainPlan, problems: Vec<Problem>) -> Vec<Problem> {
    // A stored impact without objects cannot be counted, so it keeps its own line.
    let (mut impact, mut others): (Vec<_>, Vec<_>) =
        problems.into_iter().partition(|it| it.is_impact() && !it.objects.is_empty());
    let is_usual = |kind| plan.status.as_ref().is_some_and(|status| is_usual_impact(status, kind));
    impact.retain(|it| !it.impact_kind().is_some_and(is_usual));
    let Some(worst) = impact.first() else { return others };
    let kinds: Vec<String> = impact.chunk_by(|a, b| a.reason == b.reason).filter_map(phrase).collect();
    let text = match kinds.as_slice() {
        [first, second, _, ..] => format!("a run can {first}, {second}, and more"),
        _ => format!("a run can {}", kinds.join(" and ")),
    };
    let whole = Remedy { text: String::new(), ..remedies::whole_impact(&plan.name_any()) };
    let is_lasting = [ImpactKind::CheckMissing, ImpactKind::PodsNotRecreated, ImpactKind::DataLeftBehind]
        .into_iter()
        .any(|kind| worst.has(kind));
    let new = if is_lasting { Problem::warning } else { Problem::info };
    others.push(new(&worst.reason, Message::from(text).with(whole)));
    others.sort_by_key(|problem| problem.severity);
    others
}

/// Says in a few words what the problems of one kind do.
fn phrase(problems: &[Problem]) -> Option<String> {
    let is_cut = problems.iter().any(|it| it.objects.len() >= Problem::MAX_OBJECTS);
    let number: usize = problems.iter().map(|it| it.objects.len()).sum();
    let some = |noun| if is_cut { format!("{number}+ {noun}s") } else { count(number, noun) };
    Some(match problems.first()?.impact_kind()? {
        ImpactKind::WorkloadDown => format!("cause downtime for {}", some("workload")),
        ImpactKind::WorkLost => format!("cut off the work of {}", some("workload")),
        ImpactKind::LoadBalancerTarget => format!("reboot targets of {}", some("load balancer")),
        ImpactKind::CheckMissing => "go on before replicated data has recovered".to_owned(),
        ImpactKind::MembersShareNode => format!("evict members of {} together", some("workload")),
        ImpactKind::NeedsNewNodes => format!("need new nodes for {}", some("workload")),
        ImpactKind::PodsPreempted => format!("have pods of {} preempted", some("workload")),
        ImpactKind::PodsNotRecreated => format!("leave {} without some pods", some("StatefulSet")),
        ImpactKind::DataLeftBehind => format!("leave the data of {} behind", some("workload")),
        ImpactKind::PodsRestarted => format!("restart the pods of {}", some("workload")),
        ImpactKind::PodsMoved => format!("move the pods of {}", some("workload")),
        ImpactKind::PodsDeleted => format!("delete pods of {} at a deadline", some("workload")),
        ImpactKind::DataDeleted => format!("delete emptyDir data of {}", some("workload")),
    })
}
