//! Bad kernels, and what they do to the machines that boot them.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_simulate::simulate::{Delay, ScenarioStep, World};
use jiff::Timestamp;

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Flaw {
    /// The kubelet dies before the pods have started.
    NoBoot,
    /// The DaemonSet pods stop working some minutes after the boot.
    LateCrash,
}

#[derive(Default)]
pub struct Kernels {
    /// The flaw of the kernel that machines install now.
    pub flaw: Option<Flaw>,
    /// The machines that have booted it, and when that shows.
    pub hit: BTreeMap<String, Timestamp>,
    /// The machines whose last reboot was the repair of a fault.
    pub repaired: BTreeSet<String>,
    /// When the pods of the corrected machines have started again.
    pub well_at: BTreeMap<String, Timestamp>,
}

impl Kernels {
    /// Lets a machine that goes down boot the present kernel.
    pub fn boot(&mut self, world: &mut World, node: &str, away: Duration, delay: Duration) {
        let (wait, step) = match self.flaw {
            None => return,
            Some(Flaw::NoBoot) => (Duration::from_millis(1), ScenarioStep::KubeletDies(node.to_owned())),
            Some(Flaw::LateCrash) => (delay, ScenarioStep::SetNodePodsBroken(node.to_owned(), true)),
        };
        let at = world.now() + away + wait;
        self.hit.entry(node.to_owned()).or_insert(at);
        world.schedule(at, step);
    }

    /// Gives all machines a good kernel. Their nodes stay cordoned.
    pub fn correct(&mut self, world: &mut World) {
        let flaw = self.flaw.take();
        for (node, shows_at) in std::mem::take(&mut self.hit) {
            self.well_at.insert(node.clone(), shows_at.max(world.now()) + Duration::from_secs(30));
            let step = match flaw {
                Some(Flaw::LateCrash) => ScenarioStep::SetNodePodsBroken(node, false),
                _ => ScenarioStep::Reboot { node, away: Duration::from_secs(1), well: Delay::millis(0) },
            };
            world.schedule(shows_at.max(world.now()), step);
        }
    }
}
