//! What comes between a plan and its window: machines without power, a deleted plan, and Jobs.

use std::time::Duration;

use drainplan_model::api::{DrainPlan, PlanPhase};
use drainplan_model::cluster::Claim;
use drainplan_simulate::simulate::{Delay, OwnerKind, ScenarioStep, WorkloadSetup};
use kube::ResourceExt as _;

use super::cluster::{DATABASES, WORKERS};
use super::happenings::{DAY, Happening, MINUTE, Year};
use super::windows::is_for_reboots;

impl Year {
    /// Whether a node can fail for a cause that the API server does not show.
    pub fn has_hidden_cause(&self) -> bool {
        self.has_bad_update() || !self.locked.is_empty()
    }

    fn has_bad_update(&self) -> bool {
        self.kernels.flaw.is_some() || self.broken.is_some()
    }

    /// Whether no plan is at work, and no machine is broken.
    fn is_calm(&self) -> bool {
        let store = self.world.store();
        let mut phases = store.plans().filter_map(|plan| plan.status.as_ref()?.phase);
        !self.has_hidden_cause()
            && self.dead.is_empty()
            && self.power_cut.is_empty()
            && phases.all(|phase| phase != PlanPhase::Running)
            && store.cluster().nodes().all(|node| !node.unschedulable && Claim::on(node).is_none())
    }

    /// Switches two workers off for some days.
    pub fn switch_off(&mut self) {
        if !self.is_calm() {
            return;
        }
        let first = self.chance.number(u64::from(DATABASES.unsigned_abs()) + 1, WORKERS - 2);
        let days = self.chance.int(2, 9);
        for name in [first, first + 1].map(|number| format!("worker-{number:02}")) {
            self.dead.insert(name.clone());
            self.world.apply(ScenarioStep::KubeletDies(name.clone()));
            self.after(DAY * days, Happening::Repair(name));
        }
    }

    /// Sometimes cuts the power while the nodes of a run are watched.
    pub fn risk_power_cut(&mut self) {
        if self.chance.percent(10) {
            let minutes = self.chance.int(2, 20);
            self.after(MINUTE * minutes, Happening::PowerCut);
        }
    }

    pub fn cut_power(&mut self) {
        if !self.is_calm() {
            return;
        }
        for node in self.node_names() {
            self.power_cut.insert(node.clone());
            let (away, well) = (Duration::from_mins(3), Delay::millis(10_000));
            self.world.apply(ScenarioStep::Reboot { node, away, well });
        }
        self.after(DAY * 2, Happening::ForgetPowerCut);
    }

    fn stopped_plans(&self) -> Vec<String> {
        let plans = self.world.store().plans();
        let stopped = plans.filter(|plan| plan.status.as_ref().is_some_and(|it| !it.stopped_by.is_empty()));
        stopped.map(|plan| plan.name_any()).collect()
    }

    /// Forgets a power cut once it stops no plan. A deleted plan finds it only when that plan is back.
    pub fn forget_power_cut(&mut self) {
        let may_stop_plan = self.deleted.is_some() || !self.stopped_plans().is_empty();
        if !self.power_cut.is_empty() && may_stop_plan {
            self.after(DAY, Happening::ForgetPowerCut);
        } else {
            self.power_cut.clear();
        }
    }

    pub fn accept_rollback(&mut self) {
        if !self.has_bad_update() {
            for plan in self.stopped_plans() {
                self.world.apply(ScenarioStep::Accept(plan));
            }
        }
    }

    /// One command for each stopped plan must be enough: no node may fail for this power cut afterwards.
    pub fn accept_power_cut(&mut self) {
        if !self.power_cut.is_empty() && !self.has_bad_update() {
            for plan in self.stopped_plans() {
                self.world.apply(ScenarioStep::Accept(plan));
            }
            self.power_cut.clear();
        }
    }

    /// Deletes the plan for reboots, and brings it back from git some days later.
    pub fn delete_plan(&mut self) {
        let plan = self.world.store().plans().find(|plan| is_for_reboots(plan) && !plan.spec.suspend);
        let Some(plan) = plan else { return };
        if !self.is_calm() || self.deleted.is_some() {
            return;
        }
        let name = plan.name_any();
        self.deleted = Some(DrainPlan::new(&name, plan.spec.clone()));
        self.world.apply(ScenarioStep::DeletePlan(name));
        let days = self.chance.int(2, 9);
        self.after(DAY * days, Happening::RestorePlan);
    }

    /// Sometimes starts a Job of eight minutes on a node that needs a reboot.
    pub fn start_backup(&mut self) {
        let cluster = self.world.store().cluster();
        let is_in_service =
            |name: &&String| cluster.node(name).is_some_and(|it| it.is_ready() && !it.unschedulable);
        let nodes: Vec<String> = self.unpatched.iter().filter(is_in_service).cloned().collect();
        if nodes.is_empty() || !self.chance.percent(30) {
            return;
        }
        let name = format!("backup-{}", self.world.now().as_second());
        let mut job = WorkloadSetup { kind: OwnerKind::Job, ..WorkloadSetup::deployment("shop", &name, 1) };
        job.placed.extend(nodes.iter().find(|name| name.starts_with("worker")).or(nodes.first()).cloned());
        job.template.completes = Delay::millis(8 * 60_000);
        self.world.add_workload(job);
    }
}
