//! Owners of evicted pods that are deleted, and created again under their name.
//!
//! LeaderWorkerSet does this with the StatefulSet of a group that has lost a pod. Until the new one has its pods, the group is down.

use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_model::api::MovedOwner;
use drainplan_model::cluster::{Cluster, Scale, Text};

use crate::planner::context::Context;
use crate::planner::stored::plan_state::PlanState;
use crate::planner::stored::seconds::as_stored;

/// Notes since when owners are gone, and gives their entries to their successors.
pub fn follow(ctx: &Context<'_>, plan_state: &mut PlanState) {
    let gone: Vec<_> = plan_state.moved.extract_if(.., |_, owner| is_gone(ctx.cluster, owner)).collect();
    for (uid, owner) in gone {
        let mut owner = Arc::unwrap_or_clone(owner);
        let successor = successor(ctx.cluster, &owner);
        let since = owner.gone_since.take().unwrap_or_else(|| as_stored(ctx.now));
        owner.gone_since = successor.is_none().then_some(since);
        let uid = successor.unwrap_or(uid);
        owner.uid = uid.to_string();
        let listed = plan_state.moved.get(&uid).map_or(0, |listed| listed.ready_before);
        owner.ready_before = owner.ready_before.max(listed);
        plan_state.moved.insert(uid, Arc::new(owner));
    }
}

fn is_gone(cluster: &Cluster, owner: &MovedOwner) -> bool {
    if cluster.workload(&owner.uid).is_some() {
        return false;
    }
    match cluster.scale(&owner.uid) {
        Some(Scale::Gone) => true,
        Some(Scale::Replicas { uid, .. }) => **uid != *owner.uid,
        Some(Scale::NoScale(_) | Scale::Unreadable(_)) | None => {
            !budget::only_scale_tells(&owner.api_version, &owner.kind)
        }
    }
}

/// Returns the uid of the owner that has the name now.
fn successor(cluster: &Cluster, owner: &MovedOwner) -> Option<Text> {
    if let Some(Scale::Replicas { uid, .. }) = cluster.scale(&owner.uid) {
        return Some(uid.clone());
    }
    let is_watched = !budget::only_scale_tells(&owner.api_version, &owner.kind);
    let mut named =
        cluster.workloads().filter(|new| *new.name == *owner.name && *new.namespace == *owner.namespace);
    named.find(|new| is_watched && new.kind.name() == owner.kind).map(|new| new.uid.clone())
}
