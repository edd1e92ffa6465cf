//! What happens to a cluster in a year, and what is true of its machines.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{Claim, Text};
use drainplan_planner::planner::NodeChange;
use drainplan_simulate::simulate::{BudgetSetup, Delay, PlanEdit, ScenarioStep, TraceEvent, Work, World};
use jiff::{SignedDuration, Timestamp};

use super::cluster::{self, DATABASES, UPGRADES, WORKERS};
use super::kernels::{Flaw, Kernels};
use crate::chance::Chance;

pub const DISK: &str = "ReadonlyFilesystem";
const DEADLOCK: &str = "RuntimeHung";
pub const DAY: SignedDuration = SignedDuration::from_hours(24);
pub const MINUTE: SignedDuration = SignedDuration::from_mins(1);

#[derive(Debug, Clone)]
pub enum Happening {
    Step(ScenarioStep),
    /// All machines install a kernel: at once, or one by one within an hour.
    PatchDay,
    Patch(String),
    BadKernel(Flaw),
    /// A person replaces a bad kernel, also on the machines that have it.
    CorrectKernel,
    /// Git changes a field of each plan that corrects nothing.
    HarmlessEdit,
    /// The DaemonSet gets a new revision, node by node.
    RollOut,
    RollOutOn(String, u64),
    /// The cloud takes back a spot machine, and deletes its Node much later.
    Reclaim(String),
    /// Git gets the next version, which may break each machine.
    Version {
        is_bad: bool,
    },
    /// apt holds its lock on a worker for up to a day.
    Lock,
    /// A worker gets a condition.
    Fault(&'static str),
    /// The autoscaler adds a node, and removes it some days later.
    ScaleUp,
    ScaleDown(String),
    /// The budget of a workload begins to block.
    Block(&'static str),
    /// The team of the workload is asked to correct that, which takes up to three weeks.
    AskTeam(&'static str),
    Unblock(&'static str),
    /// Git suspends a plan for a day.
    Freeze,
    /// A person repairs a machine, and uncordons its node.
    Repair(String),
    /// A person replaces a bad version.
    CorrectVersion,
    SwitchOff,
    PowerCut,
    /// A person who knows of a power cut runs `resume --accept` for each plan that it has stopped.
    AcceptPowerCut,
    /// A person has corrected the update, and runs the `resume --accept` that a message about a node in service asks for.
    AcceptRollback,
    ForgetPowerCut,
    /// A person deletes the plan for reboots by mistake.
    DeletePlan,
    RestorePlan,
}

impl Happening {
    /// Returns the node or workload about which it could be news. The name is empty if it concerns all.
    fn subject(&self) -> Option<&str> {
        match self {
            Self::Patch(node)
            | Self::Repair(node)
            | Self::Reclaim(node)
            | Self::ScaleDown(node)
            | Self::RollOutOn(node, _)
            | Self::Step(
                ScenarioStep::SetLocked(node, _)
                | ScenarioStep::KubeletDies(node)
                | ScenarioStep::DeleteNode(node),
            ) => Some(node),
            Self::Block(workload) | Self::Unblock(workload) => Some(workload),
            // These are no news, or become news by what they do to single nodes.
            Self::Step(ScenarioStep::CrashAfterCalls(..))
            | Self::AskTeam(_)
            | Self::PatchDay
            | Self::BadKernel(_)
            | Self::RollOut
            | Self::Fault(_)
            | Self::ScaleUp
            | Self::ForgetPowerCut
            | Self::Lock => None,
            _ => Some(""),
        }
    }
}

pub struct Year {
    pub world: World,
    pub end: Timestamp,
    /// What is printed: nothing, `chat` or `all`.
    pub trace: String,
    /// The nodes whose machines need a reboot.
    pub unpatched: BTreeSet<String>,
    /// The nodes that the bad version has reached, while git has one.
    pub broken: Option<BTreeSet<String>>,
    pub kernels: Kernels,
    /// The nodes whose kubelet has died of a fault, until their repair.
    pub dead: BTreeSet<String>,
    /// The nodes whose package manager holds its lock.
    pub locked: BTreeSet<String>,
    /// The nodes that a power cut has booted, until a person has accepted them.
    pub power_cut: BTreeSet<String>,
    /// The plan that only git has.
    pub deleted: Option<DrainPlan>,
    /// The workloads whose budgets block, and whether their teams know.
    pub blocked: BTreeMap<&'static str, bool>,
    /// When something has last happened that could be news, by its node or workload. The key of what concerns all is empty.
    changed_at: BTreeMap<String, Timestamp>,
    /// The boot that each machine has last shut down.
    ended_boots: BTreeMap<Text, Text>,
    /// The machines whose reboot the agent has asked for. Only these reboots boot a bad kernel.
    rebooting: BTreeSet<String>,
    patch_version: u32,
    pub chance: Chance,
    agenda: BTreeMap<Timestamp, Vec<Happening>>,
}

impl Year {
    pub fn new(seed: u64, weeks: u64) -> Self {
        let mut chance = Chance::new(seed);
        let world = cluster::world(&mut chance, seed);
        let (now, weeks) = (world.now(), i32::try_from(weeks).expect("some weeks"));
        let mut year = Self {
            world,
            end: now + DAY * 7 * weeks,
            trace: std::env::var("TRACE").unwrap_or_default(),
            unpatched: BTreeSet::new(),
            broken: None,
            kernels: Kernels::default(),
            dead: BTreeSet::new(),
            locked: BTreeSet::new(),
            power_cut: BTreeSet::new(),
            deleted: None,
            blocked: BTreeMap::new(),
            changed_at: BTreeMap::new(),
            ended_boots: BTreeMap::new(),
            rebooting: BTreeSet::new(),
            patch_version: 2,
            chance,
            agenda: BTreeMap::new(),
        };
        for (number, plan) in (0..).zip(cluster::plans(&mut year.chance)) {
            year.after(MINUTE * number, Happening::Step(ScenarioStep::CreatePlan(Box::new(plan))));
        }
        year.after(MINUTE * 10, Happening::PatchDay);
        for week in 0..weeks {
            year.draw_week(DAY * 7 * week);
        }
        year
    }

    fn draw_week(&mut self, start: SignedDuration) {
        let crash =
            ScenarioStep::CrashAfterCalls(self.chance.int(1, 60).unsigned_abs(), Duration::from_secs(20));
        let percentages = [
            (30, Happening::PatchDay),
            (8, Happening::Version { is_bad: false }),
            (4, Happening::Version { is_bad: true }),
            (10, Happening::Fault(DISK)),
            (10, Happening::Fault(DEADLOCK)),
            (25, Happening::ScaleUp),
            (3, Happening::Block("db")),
            (3, Happening::Block("queue")),
            (8, Happening::Freeze),
            (2, Happening::BadKernel(Flaw::NoBoot)),
            (3, Happening::BadKernel(Flaw::LateCrash)),
            (5, Happening::HarmlessEdit),
            (20, Happening::RollOut),
            (20, Happening::Lock),
            (6, Happening::SwitchOff),
            (4, Happening::DeletePlan),
            (50, Happening::Step(crash)),
        ];
        for (percent, happening) in percentages {
            if self.chance.percent(percent) {
                // Half of all happens on Saturday night, when the windows open.
                let minute = if self.chance.percent(50) {
                    self.chance.int(36 * 60, 38 * 60 + 20)
                } else {
                    self.chance.int(20, 7 * 24 * 60)
                };
                self.after(start + MINUTE * minute, happening);
            }
        }
    }

    pub fn after(&mut self, wait: SignedDuration, happening: Happening) {
        self.agenda.entry(self.world.now() + wait).or_default().push(happening);
    }

    pub fn next_happening(&self) -> Timestamp {
        self.agenda.keys().next().copied().unwrap_or(self.end)
    }

    pub fn log(&self, line: impl FnOnce() -> String) {
        if !self.trace.is_empty() {
            println!("{} {}", self.world.now(), line());
        }
    }

    /// Lets everything happen that is due.
    pub fn let_happen(&mut self) {
        while let Some(due) = self.agenda.first_entry().filter(|entry| *entry.key() <= self.world.now()) {
            for happening in due.remove() {
                self.log(|| format!("{happening:?}"));
                if let Some(subject) = happening.subject() {
                    self.note_change(subject);
                }
                self.happen(happening);
            }
        }
    }

    fn note_change(&mut self, subject: &str) {
        self.changed_at.insert(subject.to_owned(), self.world.now());
    }

    /// Whether something has happened to a subject of a message since a time. A message that names no node may be about any.
    pub fn has_changed_for(&self, message: &str, since: Timestamp) -> bool {
        let names_node = super::cluster::nodes_in(message).next().is_some();
        self.changed_at.iter().any(|(subject, at)| *at > since && (!names_node || message.contains(subject)))
    }

    fn happen(&mut self, happening: Happening) {
        if matches!(happening, Happening::AskTeam("db") | Happening::Unblock("db")) {
            self.give_the_database_nodes();
        }
        match happening {
            // Promise 3 does not cover the deletion of a broken Node, so the cloud waits until the version is corrected. The case `two_lost_nodes_stop_the_plan_until_a_person_accepts` tests that limit.
            Happening::Step(ScenarioStep::DeleteNode(name))
                if self.broken.as_ref().is_some_and(|broken| broken.contains(&name)) =>
            {
                self.after(DAY, Happening::Step(ScenarioStep::DeleteNode(name)));
            }
            Happening::Step(step) => self.world.apply(step),
            Happening::PatchDay => self.patch_all(),
            Happening::Patch(name) => self.patch(name),
            Happening::BadKernel(flaw) => {
                self.kernels.flaw.get_or_insert(flaw);
                self.patch_all();
            }
            Happening::CorrectKernel => self.kernels.correct(&mut self.world),
            Happening::HarmlessEdit => {
                let timeout = PlanEdit::NodeTimeout(self.chance.number(15 * 60, 16 * 60));
                for plan in self.plan_names() {
                    self.world.apply(ScenarioStep::EditPlan(plan, timeout.clone()));
                }
            }
            Happening::RollOut => {
                let revision = self.chance.number(0, 999_999);
                for (minute, name) in (0..).zip(self.node_names()) {
                    self.after(MINUTE * minute, Happening::RollOutOn(name, revision));
                }
            }
            // The new pod would be as broken as the old one.
            Happening::RollOutOn(node, _) if self.kernels.hit.contains_key(&node) => {}
            Happening::RollOutOn(node, revision) => {
                let workload = "system/network".to_owned();
                self.world.apply(ScenarioStep::RollOut { workload, node, revision: revision.to_string() });
            }
            Happening::Reclaim(name) => self.reclaim(name),
            Happening::Version { is_bad } if self.broken.is_none() => self.publish(is_bad),
            Happening::CorrectVersion if self.broken.is_some() => self.publish(false),
            Happening::Lock => {
                let node = format!("worker-{:02}", self.chance.number(0, WORKERS - 1));
                self.after(MINUTE, Happening::Step(ScenarioStep::SetLocked(node.clone(), true)));
                let hours = self.chance.int(1, 24);
                self.after(MINUTE * 60 * hours, Happening::Step(ScenarioStep::SetLocked(node, false)));
            }
            Happening::Fault(kind) => self.sicken(kind),
            Happening::ScaleUp => {
                let name = format!("scaled-{:06}", self.chance.number(0, 999_999));
                self.note_change(&name);
                self.world.apply(ScenarioStep::AddNode(cluster::node(&name, "workers")));
                self.world.apply(ScenarioStep::SignAgent(name.clone()));
                let hours = self.chance.int(1, 14 * 24);
                self.after(MINUTE * 60 * hours, Happening::ScaleDown(name));
            }
            Happening::ScaleDown(name) => self.scale_down(name),
            Happening::Block(workload) => {
                self.blocked.entry(workload).or_insert(false);
                self.world.apply(set_blocking(workload, true));
            }
            Happening::AskTeam(workload) if self.blocked.get(workload) == Some(&false) => {
                self.blocked.insert(workload, true);
                let days = self.chance.int(0, 21);
                self.after(DAY * days, Happening::Unblock(workload));
            }
            Happening::Unblock(workload) => {
                self.blocked.remove(workload);
                self.world.apply(set_blocking(workload, false));
            }
            Happening::Freeze => {
                let plans = self.plan_names();
                let Some(plan) = self.chance.pick(&plans).cloned() else { return };
                self.world.apply(ScenarioStep::EditPlan(plan.clone(), PlanEdit::Suspend(true)));
                self.after(DAY, Happening::Step(ScenarioStep::EditPlan(plan, PlanEdit::Suspend(false))));
            }
            Happening::Repair(name) => self.repair(name),
            Happening::SwitchOff => self.switch_off(),
            Happening::PowerCut => self.cut_power(),
            Happening::AcceptPowerCut => self.accept_power_cut(),
            Happening::AcceptRollback => self.accept_rollback(),
            Happening::ForgetPowerCut => self.forget_power_cut(),
            Happening::DeletePlan => self.delete_plan(),
            Happening::RestorePlan => {
                let plan = self.deleted.take().expect("a deleted plan");
                self.world.apply(ScenarioStep::CreatePlan(Box::new(plan)));
            }
            Happening::Version { .. } | Happening::CorrectVersion | Happening::AskTeam(_) => {}
        }
    }

    /// Whether a node has only pods that belong to it, or that have finished.
    pub fn is_empty(&self, node: &str) -> bool {
        self.world.store().cluster().pods_on(node).all(|pod| pod.stays() || pod.finished_by_itself())
    }

    fn plan_names(&self) -> Vec<String> {
        self.world.store().plans().filter_map(|plan| plan.metadata.name.clone()).collect()
    }

    pub fn node_names(&self) -> Vec<String> {
        self.world.store().cluster().nodes().map(|node| node.name.to_string()).collect()
    }

    fn patch_all(&mut self) {
        let latest = if self.chance.percent(50) { 0 } else { 60 };
        for name in self.node_names() {
            let minute = self.chance.int(0, latest);
            self.after(MINUTE * minute, Happening::Patch(name));
        }
    }

    /// A machine that is down installs nothing.
    fn patch(&mut self, name: String) {
        let node = self.world.store().cluster().node(&name);
        if node.is_some_and(|node| self.ended_boots.get(&node.name) != Some(&node.boot_id)) {
            self.unpatched.insert(name.clone());
            self.world.apply(ScenarioStep::RequireReboot(name));
        }
    }

    fn reclaim(&mut self, name: String) {
        let is_in_service = self.world.store().cluster().node(&name).is_some_and(|node| !node.unschedulable);
        if is_in_service && !self.kernels.hit.contains_key(&name) {
            let notice = "cloud.google.com/impending-node-termination".to_owned();
            self.world.apply(ScenarioStep::Taint(name.clone(), notice));
            self.after(MINUTE, Happening::Step(ScenarioStep::KubeletDies(name.clone())));
            self.after(MINUTE * 40, Happening::Step(ScenarioStep::DeleteNode(name)));
        }
    }

    /// Lets things happen at the worst moment of a maintenance.
    fn interfere(&mut self, fact: &TraceEvent) {
        match fact {
            TraceEvent::NodePatched { change: NodeChange::Claim { .. }, after, .. }
                if self.chance.percent(2) =>
            {
                self.note_change(&after.name);
                self.unpatched.remove(&*after.name);
                self.world.apply(ScenarioStep::RequireNoReboot(after.name.to_string()));
            }
            TraceEvent::RebootAsked { node } => {
                self.rebooting.insert(node.name.to_string());
                self.kernels.repaired.remove(&*node.name);
                if Claim::on(node).is_some_and(|claim| claim.plan == "kernel-deadlock") {
                    self.kernels.repaired.insert(node.name.to_string());
                }
                let soon = MINUTE * self.chance.int(2, 50);
                if self.kernels.flaw.is_some() {
                    self.after(soon * 5, Happening::HarmlessEdit);
                } else if self.chance.percent(1) {
                    self.note_change("");
                    self.world.apply(ScenarioStep::Crash(0, Duration::from_mins(45)));
                } else if self.chance.percent(2) {
                    self.after(soon, Happening::RollOut);
                } else if node.name.starts_with("scaled") && self.chance.percent(50) {
                    self.after(soon, Happening::Reclaim(node.name.to_string()));
                }
            }
            TraceEvent::StepApplied(ScenarioStep::SetLocked(node, true)) => {
                self.locked.insert(node.clone());
            }
            TraceEvent::StepApplied(ScenarioStep::SetLocked(node, false)) => _ = self.locked.remove(node),
            TraceEvent::StepApplied(ScenarioStep::Reboot { node, away, .. })
                if self.rebooting.remove(node) =>
            {
                let delay = self.chance.millis(15_000, 240_000);
                self.kernels.boot(&mut self.world, node, *away, delay);
            }
            _ => {}
        }
    }

    fn publish(&mut self, is_bad: bool) {
        self.patch_version += 1;
        self.broken = is_bad.then(BTreeSet::new);
        self.world.set_maintenance(UPGRADES, cluster::job(Work::Upgrade, !is_bad));
        let version = PlanEdit::KubeletVersion(format!("v1.37.{}", self.patch_version));
        self.world.apply(ScenarioStep::EditPlan(UPGRADES.to_owned(), version));
    }

    fn sicken(&mut self, kind: &str) {
        let node = format!("worker-{:02}", self.chance.number(0, WORKERS - 1));
        self.note_change(&node);
        self.world.apply(ScenarioStep::SetCondition(node.clone(), kind.to_owned(), true));
        if self.chance.percent(15) {
            self.dead.insert(node.clone());
            self.world.apply(ScenarioStep::KubeletDies(node));
        }
    }

    /// The messages about the database ask for a node that fits. Its team repairs the dead ones that no plan looks after.
    fn give_the_database_nodes(&mut self) {
        for name in cluster::storage_nodes() {
            let node = self.world.store().cluster().node(&name);
            if node.is_some_and(|node| !node.is_ready() && !node.unschedulable) {
                self.after(MINUTE, Happening::Repair(name));
            }
        }
    }

    /// The autoscaler removes only a node without work.
    fn scale_down(&mut self, name: String) {
        let cluster = self.world.store().cluster();
        if cluster.node(&name).is_some_and(|node| node.unschedulable)
            || self.kernels.hit.contains_key(&name)
            || !self.is_empty(&name)
        {
            return self.after(DAY * 3, Happening::ScaleDown(name));
        }
        self.world.apply(ScenarioStep::DeleteNode(name));
    }

    /// The person first looks whether the node still needs help.
    fn repair(&mut self, name: String) {
        let Some(node) = self.world.store().cluster().node(&name) else { return };
        if Claim::on(node).is_some() {
            return self.after(MINUTE * 37, Happening::Repair(name));
        }
        if !node.is_ready() {
            self.world.apply(ScenarioStep::Reboot {
                node: name.clone(),
                away: Duration::from_secs(1),
                well: Delay::millis(0),
            });
        }
        self.dead.remove(&name);
        if self.kernels.hit.contains_key(&name) {
            self.kernels.correct(&mut self.world);
        }
        for kind in [DISK, DEADLOCK] {
            self.world.apply(ScenarioStep::SetCondition(name.clone(), kind.to_owned(), false));
        }
        self.world.apply(ScenarioStep::Uncordon(name));
    }

    /// Notes what a reboot or an upgrade does to a machine. It ends most deadlocks.
    pub fn follow(&mut self, fact: &TraceEvent) {
        self.interfere(fact);
        let TraceEvent::StepApplied(
            ScenarioStep::Reboot { node, well, .. } | ScenarioStep::Upgrade { node, well, .. },
        ) = fact
        else {
            return;
        };
        self.unpatched.remove(node);
        if let Some(node) = self.world.store().cluster().node(node) {
            self.ended_boots.insert(node.name.clone(), node.boot_id.clone());
        }
        if let (Some(broken), Delay::Never) = (&mut self.broken, well) {
            broken.insert(node.clone());
        }
        if self.chance.percent(70) {
            self.world.apply(ScenarioStep::SetCondition(node.clone(), DEADLOCK.to_owned(), false));
        }
    }
}

/// The budget of the queue can never allow an eviction. That of the database waits for a pod without room, so its drains time out.
fn set_blocking(workload: &str, blocks: bool) -> ScenarioStep {
    match workload {
        "db" => ScenarioStep::Scale("shop/db".to_owned(), if blocks { DATABASES + 2 } else { DATABASES }),
        _ => ScenarioStep::PutBudget(BudgetSetup::max_unavailable("shop", workload, i32::from(!blocks))),
    }
}
