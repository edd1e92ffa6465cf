//! Pods are deleted only at the deadline of their node, and only where the plan and the namespace allow it.

use std::collections::BTreeMap;

use drainplan_model::api::{DrainPlanStatus, Eviction, OnNodeTimeout, names};
use drainplan_model::cluster::Pod;
use drainplan_simulate::simulate::{TraceEvent, World};
use jiff::Timestamp;

use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    NAMESPACE = "pods are deleted only in namespaces that allow it";
    POLICY = "pods are deleted only for plans that say so";
    AHEAD = "the status says first that pods are deleted";
    REFUSED = "no pod is deleted that the plan refuses to evict";
}

/// A request may arrive this long after the plan or its status has changed.
const ON_ITS_WAY: i64 = 5;

#[derive(Default)]
pub struct Deletions {
    /// Until when the status of a plan said that the pods of a node are deleted, by node.
    announced: BTreeMap<String, Timestamp>,
    /// Until when a plan allowed deletions, and evictions of pods without a controller and with local data.
    allowed: [Option<Timestamp>; 3],
}

impl Deletions {
    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            TraceEvent::StatusWritten { before, plan, .. } => {
                let statuses = before.iter().filter_map(|plan| plan.status.as_ref()).chain(&plan.status);
                self.announced.extend(statuses.flat_map(deleting).map(|node| (node, world.now())));
                Ok(())
            }
            TraceEvent::Deleted { pod, .. } => self.deleted(world, pod),
            _ => Ok(()),
        }
    }

    fn deleted(&self, world: &World, pod: &Pod) -> Verdict {
        let recently = |at: Option<&Timestamp>| {
            at.is_some_and(|at| world.now().duration_since(*at).as_secs() < ON_ITS_WAY)
        };
        let cluster = world.store().cluster();
        let namespace = cluster.namespace(&pod.namespace);
        let label = namespace.and_then(|namespace| namespace.labels.get(names::ALLOW_DELETE));
        let is_labelled = label.is_some_and(|value| &**value == "true");
        hold(NAMESPACE, is_labelled, || format!("{} is deleted in {}", pod.uid, pod.namespace))?;
        let [deletes, unmanaged, local] = &self.allowed;
        hold(POLICY, recently(deletes.as_ref()), || {
            format!("{} is deleted, and no plan has onNodeTimeout: DeletePods", pod.uid)
        })?;
        let node = pod.node.as_deref().unwrap_or_default();
        let mut plans = world.store().plans().filter_map(|plan| plan.status.as_ref());
        let announced = plans.any(|status| deleting(status).any(|of| of == node));
        hold(AHEAD, announced || recently(self.announced.get(node)), || {
            format!("{} is deleted on {node}, and no status says so", pod.uid)
        })?;
        let may = (pod.owner.is_some() || recently(unmanaged.as_ref()))
            && (pod.empty_dirs().next().is_none() || recently(local.as_ref()));
        hold(REFUSED, may && !pod.mirror, || format!("{} is deleted, and no plan evicts such pods", pod.uid))
    }

    /// Records what the plans allow.
    pub fn follow(&mut self, world: &World) {
        for plan in world.store().plans() {
            let policy = plan.spec.pod_policy();
            let allows = [
                plan.spec.on_node_timeout() == OnNodeTimeout::DeletePods,
                policy.unmanaged == Some(Eviction::Evict),
                policy.empty_dir == Some(Eviction::Evict),
            ];
            for (until, allows) in self.allowed.iter_mut().zip(allows) {
                if allows {
                    *until = Some(world.now());
                }
            }
        }
    }
}

/// Returns the nodes whose pods are deleted, according to a status.
fn deleting(status: &DrainPlanStatus) -> impl Iterator<Item = String> {
    status.nodes.iter().filter(|node| node.deleting_since.is_some()).map(|node| node.name.clone())
}
