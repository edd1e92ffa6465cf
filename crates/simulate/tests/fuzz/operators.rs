//! Workloads whose operators move the pods, in each of the known ways.

use drainplan_simulate::simulate::{Delay, MoveStrategy, OperatorSetup, OwnerKind, WorkloadSetup};
use serde_json::{Value, json};

use super::chance::Chance;

const MOVES: [MoveStrategy; 5] = [
    MoveStrategy::Role,
    MoveStrategy::AfterVolumes,
    MoveStrategy::Migrates,
    MoveStrategy::OneByOne,
    MoveStrategy::WhenWhole,
];

/// Returns a workload with an operator. A quarter of the operators never react.
pub fn workload(chance: &mut Chance, number: u64) -> WorkloadSetup {
    let moves = *chance.pick(&MOVES).unwrap_or(&MoveStrategy::Role);
    let replicas = match moves {
        MoveStrategy::AfterVolumes | MoveStrategy::WhenAsked => 1,
        MoveStrategy::Role | MoveStrategy::Migrates => chance.int(1, 3),
        MoveStrategy::OneByOne | MoveStrategy::WhenWhole | MoveStrategy::ByHost => chance.int(2, 4),
    };
    let mut workload = WorkloadSetup::deployment("shop", &format!("op-{number}"), replicas);
    workload.kind = match moves {
        // A budget for a role over the pods of a StatefulSet has no owner.
        MoveStrategy::Role if chance.percent(50) => OwnerKind::StatefulSet { parallel: chance.percent(50) },
        MoveStrategy::Role => OwnerKind::Custom { has_scale: true },
        MoveStrategy::WhenWhole => OwnerKind::Deployment,
        _ => OwnerKind::Custom { has_scale: false },
    };
    if workload.kind == OwnerKind::Deployment {
        give_to_rook(&mut workload);
    }
    workload.template.ready = Delay::After(chance.millis(50, 4_000));
    workload.template.terminates = Delay::After(chance.millis(20, 2_000));
    workload.template.claims = u32::from(moves != MoveStrategy::AfterVolumes && chance.percent(50));
    let takes = if chance.percent(25) { Delay::Never } else { Delay::After(chance.millis(20, 5_000)) };
    workload.operator = Some(OperatorSetup { moves, takes });
    workload
}

/// Labels the pods as Rook does. Only a known operator is awaited for the pods of a Deployment, or for several tied pods.
pub fn give_to_rook(workload: &mut WorkloadSetup) {
    let label = ("rook_cluster".to_owned(), workload.namespace.clone());
    if !workload.template.labels.contains(&label) {
        workload.template.labels.push(label);
    }
}

/// Whether the operator reacts and can move the pod: a role needs another pod for it.
pub fn moves_pods(workload: &WorkloadSetup) -> bool {
    workload.operator.is_some_and(|OperatorSetup { moves, takes }| {
        takes != Delay::Never && (moves != MoveStrategy::Role || workload.replicas > 1)
    })
}

/// Whether the workload with this label has an operator.
pub fn is_operated(app: &str) -> bool {
    app.starts_with("op-")
}

/// Sets how long a plan waits for operators, if at all.
pub fn patience(chance: &mut Chance, spec: &mut Value) {
    spec["timeouts"]["operator"] = json!(format!("{}s", chance.number(1, 20)));
    if chance.percent(10) {
        spec["pods"]["whenBlocked"] = json!("EvictOthers");
    }
}
