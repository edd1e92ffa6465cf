//! Pods that stay because they would lose something, and nobody has allowed that.

use drainplan_model::api::{
    Eviction, Loss, Message, NodeFate, Outlook, PodAction, Remedy, RemedyKind, compose,
};
use drainplan_model::cluster::{LocalVolume, Protection};

use super::case::Case;
use crate::explain::judgement::Explanation;
use crate::explain::losses::PodLoss;
use crate::explain::messages;

fn refuses(case: &Case<'_, '_>, loss: Loss) -> bool {
    case.refused.iter().any(|it| it.kind() == loss)
}

/// Says how a plan allows these losses for one pod.
fn add_rule(losses: &[Loss]) -> String {
    let names: Vec<String> = losses.iter().map(|loss| format!("{loss:?}")).collect();
    format!("add a rule for it with allow: [{}] to spec.pods.rules", names.join(", "))
}

/// An annotation asks not to evict the pod.
pub fn protected(case: &Case<'_, '_>) -> Option<Explanation> {
    let pod = case.pod;
    let protection = pod.protection.as_ref().filter(|_| refuses(case, Loss::Protected))?;
    let allow = add_rule(&[Loss::Protected]);
    if protection.is_by_responder() {
        return Some(Explanation {
            outlook: Outlook::NeverClears,
            message: compose!(
                "{} names {}, which expects to move this pod itself. An eviction would pass over that responder, so the plan treats the \
                 pod as protected.",
                Protection::RESPONDERS,
                messages::quote(&protection.value)
            ),
            remedy: Remedy::other(format!(
                "let the responder move the pod, for example with an EvictionRequest, or {allow}"
            ))
            .or_edit_plan(),
        });
    }
    let annotation = format!("{}: {}", protection.annotation, messages::quote(&protection.value));
    // The pod template of a Job cannot be changed.
    let has_template = pod.owner.as_ref().is_some_and(|owner| &*owner.kind != "Job");
    let template = if has_template { " (and from the pod template, for new pods)" } else { "" };
    let (outlook, until) = match pod.protected_until() {
        Some(until) => (Outlook::WillClear, compose!(" until {}", until)),
        None if protection.lasts.is_some() => (Outlook::MayClear, " for that time after its start".into()),
        None => (Outlook::NeverClears, Message::default()),
    };
    let kind = if outlook == Outlook::WillClear { RemedyKind::Wait } else { RemedyKind::Other };
    let remedy = format!("once eviction is safe, remove the annotation from this pod{template}, or {allow}");
    Some(Explanation {
        outlook,
        message: compose!(
            "The annotation {annotation} protects this pod{}, and the plan honours that.",
            until
        ),
        remedy: Remedy::new(kind, remedy).or_edit_plan(),
    })
}

/// No controller would create the pod again.
pub fn unmanaged(case: &Case<'_, '_>) -> Option<Explanation> {
    if !refuses(case, Loss::Unmanaged) {
        return None;
    }
    let why = match &case.pod.owner {
        Some(owner) => format!("{} {} is gone, so nothing would replace this pod", owner.kind, owner.name),
        None => "This pod has no controller that would replace it".to_owned(),
    };
    let remedy = |allow: &str| {
        Remedy::other(format!(
            "delete the pod by hand, run it by a Deployment or another controller, or {allow}"
        ))
    };
    let (refusal, remedy) = if case.policy.is_command {
        ("this drain does not evict such pods without --force", remedy("run the drain again with --force"))
    } else {
        ("the plan does not allow its loss", remedy(&add_rule(&[Loss::Unmanaged])).or_edit_plan())
    };
    Some(Explanation { outlook: Outlook::NeverClears, message: compose!("{why}, and {refusal}."), remedy })
}

/// The pod would lose data that it keeps on its node.
pub fn local_data(case: &Case<'_, '_>) -> Option<Explanation> {
    let sentences = case.refused.iter().filter_map(|loss| match loss {
        PodLoss::EmptyDir(volumes) => Some((Loss::EmptyDir, of_empty_dirs(case, volumes))),
        PodLoss::NodeData(volumes) => Some((Loss::NodeData, of_node_data(case, volumes))),
        PodLoss::Unmanaged | PodLoss::Protected(_) => None,
    });
    let (losses, sentences): (Vec<Loss>, Vec<String>) = sentences.unzip();
    if losses.is_empty() {
        return None;
    }
    let (refusal, remedy) = if case.policy.is_command {
        let flag =
            "if all pods on its nodes may lose such data, run the drain again with --delete-emptydir-data";
        ("This drain does not allow that without --delete-emptydir-data", Remedy::other(flag))
    } else {
        ("The plan does not allow that", for_plan(case, &losses))
    };
    let message = compose!("{} {refusal}.", sentences.join(" "));
    Some(Explanation { outlook: Outlook::NeverClears, message, remedy })
}

fn of_empty_dirs(case: &Case<'_, '_>, volumes: &[LocalVolume]) -> String {
    let cause = if case.action == PodAction::Skip { "The deletion of its node" } else { "An eviction" };
    let name = |volume: &LocalVolume| match &*volume.path {
        "" => volume.name.to_string(),
        path => format!("{} ({path})", volume.name),
    };
    let noun = if volumes.len() == 1 { "volume" } else { "volumes" };
    format!("{cause} deletes the data in this pod's emptyDir {noun} {}.", messages::list(volumes, name))
}

fn of_node_data(case: &Case<'_, '_>, volumes: &[String]) -> String {
    let loss = match case.policy.node_fate {
        NodeFate::Deleted => "that data is deleted with the node",
        NodeFate::Returns | NodeFate::StaysCordoned => {
            "its replacement can start on another node, without that data"
        }
    };
    format!(
        "This pod keeps data on its node, in {}, and {loss}.",
        messages::list(volumes, ToString::to_string)
    )
}

fn for_plan(case: &Case<'_, '_>, losses: &[Loss]) -> Remedy {
    let allow = format!("if the pod may lose this data, {}", add_rule(losses));
    if losses.contains(&Loss::NodeData) {
        let tie = match case.policy.node_fate {
            NodeFate::Returns => {
                "tie the pod to its node with a nodeSelector for kubernetes.io/hostname, or "
            }
            NodeFate::StaysCordoned | NodeFate::Deleted => "",
        };
        Remedy::other(format!("{tie}move the data to a volume that other nodes can use; {allow}"))
            .or_edit_plan()
    } else if case.policy.empty_dir == Some(Eviction::IfMarkedSafe) {
        Remedy::edit_plan(format!(
            "{allow}, or list each such volume in the pod's annotation \
             cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes, with commas between them"
        ))
    } else {
        Remedy::edit_plan(allow)
    }
}
