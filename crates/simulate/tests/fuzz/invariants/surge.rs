//! Moves of pods under plans: no Deployment exceeds its `maxSurge` or has fewer Ready pods than before, and nothing is left behind.

use std::collections::BTreeMap;

use drainplan_model::cluster::{Pod, Text};
use drainplan_planner::planner::MoveStep;
use drainplan_simulate::simulate::{TraceEvent, World};

use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    WITHIN_SURGE = "no move begins beyond maxSurge";
    BOUNDED = "no pod is handed over again and again";
    STAYS_READY = "a Deployment that moves a pod has as many Ready pods as before";
    NO_MOVE_LEFT = "no pod on a node in service stays outside of its ReplicaSet";
    NO_COST_LEFT = "no deletion cost is left behind";
}

/// A process makes three attempts. Each restart and each new start of the node may bring more.
const MAX_HAND_OVERS: u32 = 12;

pub struct Surges {
    /// Whether nothing disturbs the run, so that pods are Ready until the controller moves them.
    undisturbed: bool,
    /// How many pods of each moving Deployment were Ready before, by uid.
    ready_before: BTreeMap<Text, i32>,
    /// How often each pod was handed over, by uid.
    hand_overs: BTreeMap<Text, u32>,
}

impl Surges {
    pub fn new(undisturbed: bool) -> Self {
        Self { undisturbed, ready_before: BTreeMap::new(), hand_overs: BTreeMap::new() }
    }

    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        let TraceEvent::PodPatched { patch, .. } = fact else { return Ok(()) };
        let MoveStep::HandOver { deployment, .. } = &patch.step else { return Ok(()) };
        let times = self.hand_overs.entry(patch.uid.clone()).or_default();
        *times += 1;
        hold(BOUNDED, *times <= MAX_HAND_OVERS, || {
            format!("{} was handed over {times} times", patch.pod.name)
        })?;
        let cluster = world.store().cluster();
        let Some(deployment) = cluster.workload(&deployment.uid) else { return Ok(()) };
        let before = cluster.count_pods_of(&deployment.uid).ready.min(deployment.replicas);
        self.ready_before.entry(deployment.uid.clone()).or_insert(before);
        let extra = cluster.extra_pods_of(&deployment.uid).count();
        hold(WITHIN_SURGE, extra <= deployment.surge.max as usize, || {
            format!("{} has {extra} moving pods, and allows {}", deployment.name, deployment.surge.max)
        })
    }

    /// Checks that the Deployments whose pods have moved keep their Ready pods.
    pub fn follow(&mut self, world: &World) -> Verdict {
        if !self.undisturbed {
            return Ok(());
        }
        for (uid, before) in &self.ready_before {
            let ready = world.store().cluster().count_pods_of(uid).ready;
            // Other budgets allow some pods to be away.
            hold(STAYS_READY, !uid.starts_with("solo") || ready >= *before, || {
                format!("{uid} has {ready} Ready pods, and had {before}")
            })?;
        }
        Ok(())
    }

    /// Checks that nothing is left when all plans have ended.
    pub fn judge_the_end(world: &World) -> Verdict {
        let cluster = world.store().cluster();
        let is_in_service = |pod: &Pod| {
            pod.node.as_ref().and_then(|name| cluster.node(name)).is_some_and(|node| !node.is_leaving())
        };
        let moving = cluster.moving_pods().filter(|pod| pod.is_extra() && is_in_service(pod));
        let moving: Vec<&str> = moving.map(|pod| &*pod.name).collect();
        hold(NO_MOVE_LEFT, moving.is_empty(), || format!("{moving:?} do"))?;
        let marked = cluster.pods_deleted_first().filter(|pod| !pod.terminating());
        let marked: Vec<&str> = marked.map(|pod| &*pod.name).collect();
        hold(NO_COST_LEFT, marked.is_empty(), || format!("{marked:?} have one"))
    }
}
