//! What a workload has lost, read from its template and from the fate of its pods. This file asks the product nothing.

use std::collections::BTreeSet;

use drainplan_model::api::Problem;
use drainplan_model::cluster::Text;
use drainplan_simulate::simulate::{OwnerKind, WorkloadSetup, World};

/// The losses, as `pods.rules[].allow` names them.
pub const LOSSES: [&str; 4] = ["EmptyDir", "NodeData", "Unmanaged", "Protected"];
/// The failure of a Job, which a rule with an action allows.
pub const JOB: &str = "its Job";

/// One workload during a trial.
pub struct Watched {
    pub setup: WorkloadSetup,
    /// What somebody has allowed it to lose.
    pub allowed: BTreeSet<&'static str>,
    /// Whether a rule leaves its pods on their nodes.
    pub is_skipped: bool,
    /// The uids of the nodes on which its pods ran at the start.
    homes: BTreeSet<Text>,
    /// The uids of its pods that were running at the last look, and of those that were stopped before their end.
    running: BTreeSet<Text>,
    stopped: BTreeSet<Text>,
}

impl Watched {
    pub fn new(world: &World, setup: WorkloadSetup) -> Self {
        let mut watched = Self {
            homes: nodes_of(world, &setup),
            setup,
            allowed: BTreeSet::new(),
            is_skipped: false,
            running: BTreeSet::new(),
            stopped: BTreeSet::new(),
        };
        watched.look(world);
        watched
    }

    pub fn stopped_pods(&self) -> usize {
        self.stopped.len()
    }

    /// Notes the pods that were deleted, or whose node was.
    pub fn look(&mut self, world: &World) {
        let cluster = world.store().cluster();
        let mut earlier = std::mem::take(&mut self.running);
        for pod in world.pods_of(&self.setup.key()) {
            let has_node = pod.node.as_ref().is_some_and(|name| cluster.node(name).is_some());
            if pod.finished_by_itself() {
                earlier.remove(&pod.uid);
            } else if has_node && !pod.terminating() {
                earlier.remove(&pod.uid);
                self.running.insert(pod.uid.clone());
            }
        }
        self.stopped.extend(earlier);
    }

    /// Returns what it has lost so far.
    pub fn losses(&self, world: &World) -> Vec<&'static str> {
        let template = &self.setup.template;
        let was_stopped = !self.stopped.is_empty();
        let has_left_home = || {
            let exists = |uid: &Text| world.store().cluster().nodes().any(|node| node.uid == *uid);
            !self.homes.iter().all(exists) || !nodes_of(world, &self.setup).is_subset(&self.homes)
        };
        let all = [
            ("EmptyDir", template.empty_dir && was_stopped),
            ("NodeData", template.host_data && has_left_home()),
            ("Unmanaged", self.setup.kind == OwnerKind::Nobody && was_stopped),
            ("Protected", template.protected && was_stopped),
            (JOB, template.retries.is_some_and(|retries| self.stopped.len() > retries as usize)),
        ];
        all.into_iter().filter(|(_, is_lost)| *is_lost).map(|(loss, _)| loss).collect()
    }

    /// Returns the data that it loses when all its nodes are deleted.
    pub fn data(&self) -> Vec<&'static str> {
        let template = &self.setup.template;
        let all = [("EmptyDir", template.empty_dir), ("NodeData", template.host_data)];
        all.into_iter().filter(|(_, has)| *has).map(|(loss, _)| loss).collect()
    }

    /// Fails if a loss is one of data, and the preview has not named the workload for it.
    pub fn is_foreseen(&self, loss: &str, preview: &[Problem]) -> Result<(), String> {
        let reason = match loss {
            "EmptyDir" => "DataDeleted",
            "NodeData" => "DataLeftBehind",
            _ => return Ok(()),
        };
        let key = self.setup.key();
        let mut named = preview.iter().filter(|it| it.reason == reason).flat_map(|it| &it.objects);
        if named.any(|object| object.contains(&key)) {
            Ok(())
        } else {
            Err(format!("{key} loses {loss}, and the preview has not named it"))
        }
    }
}

fn nodes_of(world: &World, workload: &WorkloadSetup) -> BTreeSet<Text> {
    let cluster = world.store().cluster();
    let pods = world.pods_of(&workload.key());
    pods.iter().filter_map(|pod| Some(cluster.node(pod.node.as_ref()?)?.uid.clone())).collect()
}
