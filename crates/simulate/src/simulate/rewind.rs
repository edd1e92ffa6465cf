//! A copied cluster that is simulated again and again. Going back to its start costs only as much as the last simulation has changed.

use std::mem::take;
use std::sync::Arc;

use drainplan_model::api::after;
use drainplan_model::cluster::{BudgetKey, Cluster, Pdb, Pod, Workload};
use drainplan_planner::planner::Settings;
use jiff::{SignedDuration, Timestamp};

use super::case::Case;
use super::components::Admissions;
use super::load::{self, PodTimes, Templates};
use super::setup::Timing;
use super::state::{Origin, WorldState};
use super::store::Touched;
use super::world::{World, react};
use super::{disruption, operators, owners, scheduler};

/// The time in which the disruption controller brings all budgets up to date.
const SETTLING: SignedDuration = SignedDuration::from_secs(1);

/// A world without a controller of drainplan, and its start.
pub(crate) struct Rewindable {
    world: World,
    /// The cluster at the start, with budgets that are up to date.
    before: Arc<Cluster>,
    start: Timestamp,
    templates: Templates,
    /// What changes from the start on, without anybody's help.
    moving_pods: Vec<Arc<Pod>>,
    moving_owners: Vec<String>,
    moving_budgets: Vec<BudgetKey>,
}

impl Rewindable {
    pub fn new(now: Timestamp, timing: Timing, cluster: Cluster, times: impl Fn(&Pod) -> PodTimes) -> Self {
        let (state, templates) =
            load::at_rest(WorldState::new(now, timing, Settings::default(), 0), cluster, times);
        let mut world = World { state };
        let start = after(now, SETTLING);
        disruption::wake_all_budgets(&mut world.state);
        world.run(start);
        let before = Arc::new(world.store().cluster().clone());
        let is_incomplete = |key: &str| {
            let pods = before.pods_of(key).filter(|pod| !pod.finished()).count();
            let is_moving = |pod: &Arc<Pod>| pod.terminating() || pod.finished();
            pods != world.state.replicas(key) || before.pods_of(key).any(is_moving)
        };
        let moving_owners = world.state.sorted_owners().map(|(key, _)| key).filter(|key| is_incomplete(key));
        let moving_budgets =
            world.store().budgets().filter(|budget| !budget.status.disrupted_pods.is_empty());
        Self {
            moving_pods: load::in_motion(&before).into_iter().cloned().collect(),
            moving_owners: moving_owners.cloned().collect(),
            moving_budgets: moving_budgets.map(|budget| budget.key()).collect(),
            world,
            before,
            start,
            templates,
        }
    }

    pub fn before(&self) -> &Arc<Cluster> {
        &self.before
    }

    /// Returns the world at its start, for a simulation of this case.
    pub fn begin(&mut self, case: Case) -> &mut World {
        // A simulation may have ended before the components have learnt of its last changes.
        react(&mut self.world.state);
        let touched = self.world.state.store.take_touched();
        let mut world = self.without_history();
        world.case = case;
        self.restore(&mut world, &touched);
        world.store.cluster_mut().forget_evictions();
        for pod in &self.moving_pods {
            load::set_in_motion(&mut world, pod, &self.templates);
        }
        self.moving_owners.iter().for_each(|key| owners::wake_owner(&mut world, key));
        self.moving_budgets.iter().for_each(|key| disruption::wake_budget(&mut world, key));
        operators::wake_all_operators(&mut world);
        scheduler::wake_scheduler(&mut world);
        self.world.state = world;
        &mut self.world
    }

    /// Returns a new world with the objects of the old one, and with what its components know of them.
    fn without_history(&mut self) -> WorldState {
        let old = &mut self.world.state;
        for uid in take(&mut old.reserved) {
            old.room.remove_pod(&uid);
        }
        old.operators.values_mut().for_each(|operator| operator.requested.clear());
        let Admissions { quotas, pods_at_start, stuck_pods, common_disks, .. } = take(&mut old.admissions);
        WorldState {
            origin: Origin::Copy,
            store: take(&mut old.store),
            owners: take(&mut old.owners),
            operators: take(&mut old.operators),
            kubelets: take(&mut old.kubelets),
            pods: take(&mut old.pods),
            room: {
                // A pod that is about to be bound has room already.
                old.assumed.keys().for_each(|uid| old.room.remove_pod(uid));
                take(&mut old.room)
            },
            admissions: Admissions {
                quotas,
                pods_at_start,
                stuck_pods,
                common_disks,
                ..Admissions::default()
            },
            ..WorldState::new(self.start, old.timing.clone(), Settings::default(), 0)
        }
    }

    fn restore(&self, world: &mut WorldState, touched: &Touched) {
        let before = &self.before;
        for key in &touched.pods {
            if let Some(pod) = world.store.cluster().pod(key).cloned() {
                world.pods.remove(&pod.uid);
                world.room.remove_pod(&pod.uid);
                if before.pod(key).is_none() {
                    world.store.cluster_mut().delete_pod(key);
                }
            }
        }
        for name in &touched.nodes {
            if let Some(node) = before.node(name) {
                world.store.cluster_mut().apply_node(node.as_ref().clone());
                load::add_node(world, node);
            } else {
                world.store.cluster_mut().delete_node(name);
                world.room.remove_node(name);
                world.kubelets.remove(name);
            }
        }
        let pods: Vec<&Arc<Pod>> = touched.pods.iter().filter_map(|key| before.pod(key)).collect();
        for pod in &pods {
            world.store.cluster_mut().apply_pod(Arc::clone(pod));
            load::add_pod_at_rest(world, pod, &self.templates);
        }
        let cluster = world.store.cluster_mut();
        for budget in touched.budgets.iter().filter_map(|key| before.budget(key)) {
            cluster.apply_budget(Pdb::clone(budget));
        }
        for uid in &touched.owners {
            before
                .workload(uid)
                .into_iter()
                .for_each(|workload| cluster.apply_workload(Workload::clone(workload)));
            before.job(uid).into_iter().for_each(|job| cluster.apply_job(job.clone()));
        }
        let of_pods = pods.iter().filter_map(|pod| Some(&*pod.owner.as_ref()?.uid));
        for key in of_pods.chain(self.moving_owners.iter().map(String::as_str)) {
            if let Some(owner) = world.owners.get_mut(key) {
                owner.created = 0;
                owner.succeeded.clear();
                owner.failed.clear();
            }
        }
    }
}
