//! Invariants 10 and 11: how many machines are out of service, and how many an update breaks.
//!
//! They are checked against the machines themselves, not against their objects. They hold only where nobody else ends a maintenance
//! or switches a machine off, so only in the scenarios of `overnight.rs`.

use std::collections::BTreeSet;

use drainplan::api::{Canary, DrainPlan};
use drainplan::cluster::Amount;
use drainplan::simulate::{ScenarioStep, TraceEvent, World};

use super::verdict::{Verdict, hold};

const OUT: &str = "10 no more machines are out of service than maxConcurrentNodes";
const QUORUM: &str = "10 at most one member of the control plane is out of service";
const TWO_MEMBERS: &str = "10 one of two members of etcd goes down only with consent";
const DAEMONS: &str = "10 a budget over DaemonSet pods holds";
const BROKEN: &str = "11 a bad update breaks only nodes that were in progress together";

pub struct Machines {
    is_checked: bool,
    /// The machines that the maintenance has switched off at some time.
    touched: BTreeSet<String>,
    /// The members of the control plane. A machine stays one while its Node is deleted.
    members: BTreeSet<String>,
}

impl Machines {
    pub fn new(world: &World, is_checked: bool) -> Self {
        let members = world.store().cluster().control_plane_nodes().map(|node| node.name.to_string());
        Self { is_checked, touched: BTreeSet::new(), members: members.collect() }
    }

    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            _ if !self.is_checked => Ok(()),
            TraceEvent::StepApplied(
                ScenarioStep::Reboot { node, .. } | ScenarioStep::Upgrade { node, .. },
            ) => {
                self.touched.insert(node.clone());
                world.store().plans().try_for_each(|plan| self.goes_down(world, plan, node))
            }
            _ => Ok(()),
        }
    }

    fn goes_down(&self, world: &World, plan: &DrainPlan, node: &str) -> Verdict {
        let limit = plan.spec.max_concurrent_nodes(usize::MAX);
        // Canaries go together, even if one follows the other.
        let together = plan.spec.canary().map_or(limit, Canary::nodes);
        let broken: Vec<&String> = self.touched.iter().filter(|name| world.is_broken(name)).collect();
        hold(BROKEN, broken.len() <= together, || format!("{node} is updated, and {broken:?} are broken"))?;

        // A canary that is done may fail later. That is what it is for.
        let is_done_canary =
            |name: &str| plan.spec.canary().is_some() && world.is_broken(name) && name != node;
        let is_out = |name: &&String| !world.is_in_service(name) && !is_done_canary(name);
        let out: Vec<&String> = self.touched.iter().filter(is_out).collect();
        hold(OUT, out.len() <= limit, || format!("{node} goes down, and {out:?} are out of service"))?;
        let members = out.iter().filter(|name| self.members.contains(**name)).count();
        hold(QUORUM, members <= 1, || format!("{node} goes down, and {out:?} are out of service"))?;
        let has_spare = self.members.len() > 2 || !self.members.contains(node);
        hold(TWO_MEMBERS, has_spare || plan.spec.allows_control_plane_outage(), || {
            format!("{node} goes down")
        })?;
        // Each machine has one pod of the DaemonSet. A budget that allows none allows one.
        let budget = world.store().cluster().budgets().find(|budget| &*budget.name == "agent");
        let Some(Amount::Int(allowed)) = budget.and_then(|budget| budget.max_unavailable.as_ref()) else {
            return Ok(());
        };
        let allowed = usize::try_from(*allowed).unwrap_or(0).max(1);
        hold(DAEMONS, out.len() <= allowed, || {
            format!("{node} goes down, {out:?} are out, and {allowed} may be")
        })
    }
}
