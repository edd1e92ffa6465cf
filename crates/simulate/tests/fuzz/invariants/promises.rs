//! Invariants 19 and 20: a machine reboots only while its node is cordoned and empty, and a sick node stays out of service.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::names;
use drainplan_model::cluster::{Node, Text};
use drainplan_planner::planner::has_drained_label;
use drainplan_simulate::simulate::{ScenarioStep, TraceEvent, World};

use super::verdict::{Verdict, hold};
use crate::coverage::rules;
use crate::shared_nodes::DISKS;

rules! {
    EMPTY = "19 a reboot is ordered and begun only on a cordoned, empty node";
    PENDING = "19 drainplan uncordons no node whose reboot may still come";
    KEPT_OUT = "20 only a person uncordons a node that is kept out for a fault";
}

#[derive(Default)]
pub struct Promises {
    /// The boot ID at which the agent has asked for a reboot, by node.
    asked: BTreeMap<Text, Text>,
    /// The nodes that a person or the plan for sick nodes keeps out. No scenario repairs them.
    kept_out: BTreeSet<Text>,
}

impl Promises {
    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        let cluster = world.store().cluster();
        match fact {
            TraceEvent::RebootAsked { node } => {
                self.asked.insert(node.name.clone(), node.boot_id.clone());
                let is_empty = cluster.pods_on(&node.name).all(|pod| pod.stays());
                return hold(EMPTY, node.unschedulable && is_empty, || format!("the agent reboots {node:?}"));
            }
            TraceEvent::NodePatched { before, after, .. } | TraceEvent::CommandPatched { before, after } => {
                return self.patched(before, after);
            }
            TraceEvent::StepApplied(ScenarioStep::Veto(name)) => {
                self.kept_out.extend(
                    cluster.node(name).filter(|node| node.unschedulable).map(|node| node.name.clone()),
                );
            }
            TraceEvent::StepApplied(ScenarioStep::Uncordon(name)) => _ = self.kept_out.remove(name.as_str()),
            _ => {}
        }
        Ok(())
    }

    fn patched(&mut self, before: &Node, after: &Node) -> Verdict {
        let change = || format!("{before:?} becomes {after:?}");
        let is_ordered = has_drained_label(after) && !has_drained_label(before);
        hold(EMPTY, !is_ordered || after.unschedulable, change)?;
        if before.unschedulable && !after.unschedulable {
            hold(PENDING, self.asked.get(&after.name) != Some(&after.boot_id), change)?;
            hold(KEPT_OUT, !self.kept_out.contains(&after.name), change)?;
        }
        if after.unschedulable
            && after.annotations.get(names::KEPT_CORDONED).is_some_and(|plan| **plan == *DISKS)
        {
            self.kept_out.insert(after.name.clone());
        }
        Ok(())
    }
}
