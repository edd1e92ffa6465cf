//! The patch day of a small cluster with a shipped plan, and what its incident does.

use std::collections::BTreeSet;
use std::time::Duration;

use drainplan_model::api::{DrainPlan, StallReason, names};
use drainplan_model::cluster::Claim;
use drainplan_planner::planner::Settings;
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, OwnerKind, ScenarioStep, Timing, TraceEvent, Work, WorkloadSetup, World,
};
use serde_json::json;

use super::incident::Incident;
use crate::chance::Chance;
use crate::observer::{Observer, chat};
use crate::run::{START, later};
use crate::scenario::plan;
use crate::verdict::Wrong;
use crate::year::cluster;

const PLAN: &str = "patch";
const NETWORK: &str = "system/network";
/// A label that a person has given each node.
const DISK: &str = "disk";

/// How a day has ended.
pub struct Outcome {
    pub harmed: usize,
    /// Whether all machines are patched and in service.
    pub is_finished: bool,
    pub is_stalled: bool,
}

pub struct Day {
    incident: Incident,
    world: World,
    chance: Chance,
    nodes: Vec<String>,
    /// The machines that have booted their update.
    updated: BTreeSet<String>,
    /// The nodes that the plan has brought a bad update, or that an autoscaler has taken from under it.
    harmed: BTreeSet<String>,
    /// The node at which Kubernetes has stopped a rollout.
    stuck_at: Option<String>,
}

impl Day {
    pub fn new(incident: Incident, seed: u64) -> Self {
        let mut chance = Chance::new(seed);
        let mut world =
            World::new(START, Timing::default(), Settings { rehearses: false, ..Settings::default() }, seed);
        let count = chance.int(4, 10);
        let nodes: Vec<String> = (0..count).map(|number| format!("worker-{number}")).collect();
        for name in &nodes {
            let mut node = cluster::node(name, "workers");
            node.labels.push((DISK.to_owned(), "ssd".to_owned()));
            world.add_node(&node);
        }
        // The nodes are more than half full, and one can be spared.
        let mut web = WorkloadSetup::deployment("shop", "web", 5 * count);
        if incident == Incident::LostLabel {
            web.template.node_selector = Some((DISK.to_owned(), "ssd".to_owned()));
        }
        world.add_workload(web);
        world.add_budget(&BudgetSetup::max_unavailable("shop", "web", 5));
        let mut network =
            WorkloadSetup { kind: OwnerKind::DaemonSet, ..WorkloadSetup::deployment("system", "network", 1) };
        network.template.requests = 0;
        world.add_workload(network);
        world.set_maintenance(PLAN, cluster::job(Work::Upgrade, true));
        world.run(later(START, Duration::from_mins(2)));
        world.add_process();
        Self {
            incident,
            world,
            chance,
            nodes,
            updated: BTreeSet::new(),
            harmed: BTreeSet::new(),
            stuck_at: None,
        }
    }

    fn plan(&mut self) -> DrainPlan {
        let mut spec = cluster::spec_of_chart();
        let changes = match self.incident {
            Incident::MissingImage => json!({"nodes": {"when": null}, "jobs": {"maintenance": "orders"},
                "afterDrain": {"waitFor": "Upgrade", "kubeletVersion": "v1.37.3"}}),
            Incident::LongJob => {
                json!({"pods": {"rules": [{"podSelector": {"matchLabels": {"app": "build"}}, "action": "AwaitCompletion"}]}})
            }
            // The death shows before the next node starts. The autoscaler is faster than this deadline.
            Incident::DeathBesideAutoscaler | Incident::DeathAndDeletion => {
                json!({"pace": {"soak": "3m"}, "timeouts": {"maintenance": "1h"}})
            }
            _ if self.chance.percent(30) => json!({"pace": {"canary": {"soak": "15m"}}}),
            _ if self.chance.percent(30) => {
                json!({"repeat": "EachWindow", "windows": [{"schedule": "0 * * * *", "duration": "50m"}]})
            }
            _ => json!({}),
        };
        json_patch::merge(&mut spec, &changes);
        plan(PLAN, &spec)
    }

    fn after(&mut self, wait: Duration, step: ScenarioStep) {
        self.world.schedule(later(self.world.now(), wait), step);
    }

    fn minutes(&mut self, least: u64, most: u64) -> Duration {
        self.chance.millis(least * 60_000, most * 60_000)
    }

    /// Lets a fault begin now, and end after a while.
    fn for_a_while(&mut self, step: impl Fn(bool) -> ScenarioStep) {
        self.world.apply(step(true));
        let time = self.minutes(10, 150);
        self.after(time, step(false));
    }

    fn begin_incident(&mut self) {
        let node = self.chance.pick(&self.nodes).expect("a node").clone();
        let autoscaler = ScenarioStep::StartAutoscaler(cluster::node("scaled", "workers"));
        match self.incident {
            Incident::StuckRollout => {
                self.for_a_while(|is_bad| ScenarioStep::UpdateDaemonSet {
                    workload: NETWORK.to_owned(),
                    revision: if is_bad { "bad" } else { "good" }.to_owned(),
                    ready: if is_bad { Delay::Never } else { Delay::millis(2000) },
                });
                self.world.run(later(self.world.now(), Duration::from_mins(2)));
                self.stuck_at = self.with_bad_revision().pop();
            }
            Incident::Outage => {
                let (begins, lasts) = (self.minutes(0, 15), self.minutes(1, 150));
                for node in self.nodes.clone() {
                    self.after(begins, ScenarioStep::SetNodePodsBroken(node.clone(), true));
                    self.after(begins + lasts, ScenarioStep::SetNodePodsBroken(node, false));
                }
            }
            Incident::Lock => self.for_a_while(|is_locked| ScenarioStep::SetLocked(node.clone(), is_locked)),
            Incident::MissingImage => self.for_a_while(ScenarioStep::SetImageMissing),
            Incident::LongJob => {
                let mut build =
                    WorkloadSetup { kind: OwnerKind::Job, ..WorkloadSetup::deployment("ci", "build", 1) };
                build.placed = vec![node];
                build.template.completes = Delay::After(self.minutes(22, 28));
                self.world.apply(ScenarioStep::AddWorkload(Box::new(build)));
                self.world.apply(autoscaler);
            }
            Incident::DeathBesideAutoscaler => self.world.apply(autoscaler),
            // The others begin with a boot.
            _ => {}
        }
    }

    pub fn play(mut self, observer: &mut Observer) -> Result<Outcome, Wrong> {
        self.begin_incident();
        for node in self.nodes.clone() {
            self.world.apply(ScenarioStep::InstallKernel(node.clone(), "new".to_owned()));
            self.world.apply(ScenarioStep::RequireReboot(node));
        }
        let plan = self.plan();
        self.world.apply(ScenarioStep::CreatePlan(Box::new(plan)));
        // Each passing fault is over after three hours. Then the plan has time for its pauses.
        for hour in 1..=12 {
            while self.world.step(later(START, Duration::from_hours(hour))) {
                for fact in observer.look(&mut self.world)? {
                    self.follow(&fact);
                }
            }
            if hour >= 3 && (self.is_finished() || self.incident.lasts()) {
                break;
            }
        }
        let status = self.world.store().plan(PLAN).and_then(|plan| plan.status.as_ref()).expect("a status");
        let is_stalled = status.stalled_reason() == Some(StallReason::NodeNotBack.as_str());
        Ok(Outcome { harmed: self.harmed.len(), is_finished: self.is_finished() && !is_stalled, is_stalled })
    }

    fn is_finished(&self) -> bool {
        let mut nodes = self.nodes.iter().filter_map(|name| self.world.store().cluster().node(name));
        nodes.all(|node| {
            self.updated.contains(&*node.name) && !node.unschedulable && self.world.is_in_service(&node.name)
        })
    }

    fn with_bad_revision(&self) -> Vec<String> {
        let mut pods = self.world.pods_of(NETWORK);
        pods.retain(|pod| pod.labels.get("controller-revision-hash").is_some_and(|it| &**it == "bad"));
        pods.iter().filter_map(|pod| Some(pod.node.as_ref()?.to_string())).collect()
    }

    fn follow(&mut self, fact: &TraceEvent) {
        match fact {
            TraceEvent::StepApplied(
                ScenarioStep::Reboot { node, away, .. } | ScenarioStep::Upgrade { node, away, .. },
            ) if self.updated.insert(node.clone()) => self.boot_update(node, *away),
            TraceEvent::StepApplied(ScenarioStep::Taint(name, _)) => {
                let is_claimed =
                    self.world.store().cluster().node(name).is_some_and(|it| Claim::on(it).is_some());
                self.harmed.extend(is_claimed.then(|| name.clone()));
            }
            TraceEvent::StatusWritten { before: Some(before), plan, .. } => {
                let spread =
                    self.with_bad_revision().into_iter().filter(|it| Some(it) != self.stuck_at.as_ref());
                self.harmed.extend(spread);
                if std::env::var_os("TRACE").is_some() {
                    for notice in chat(before, plan) {
                        println!("{} {}: {}", self.world.now(), notice.verb, notice.sentence);
                    }
                }
            }
            _ => {}
        }
    }

    /// Lets the update do its harm to a machine that has just gone down.
    fn boot_update(&mut self, node: &str, away: Duration) {
        let name = || node.to_owned();
        self.harmed.extend(self.incident.lasts().then(name));
        match self.incident {
            Incident::SlowBoot if self.updated.len() == 2 => {
                let time = self.minutes(25, 90);
                self.after(away + Duration::from_millis(1), ScenarioStep::KubeletDies(name()));
                self.after(time, ScenarioStep::KubeletReturns(name()));
            }
            Incident::Rollback => {
                let at = self.minutes(3, 45);
                self.after(away, ScenarioStep::SetNodePodsBroken(name(), true));
                self.after(at, ScenarioStep::InstallKernel(name(), String::new()));
                self.after(at, ScenarioStep::Reboot { node: name(), away, well: Delay::millis(0) });
                self.after(at + away * 2, ScenarioStep::SetNodePodsBroken(name(), false));
            }
            Incident::PackageRollback => {
                let at = self.minutes(3, 45);
                self.after(away, ScenarioStep::SetNodePodsBroken(name(), true));
                self.after(at, ScenarioStep::Reboot { node: name(), away, well: Delay::millis(0) });
                self.after(at + away * 2, ScenarioStep::SetNodePodsBroken(name(), false));
                self.after(at + Duration::from_mins(5), ScenarioStep::CreatePlan(Box::new(retry(node))));
            }
            Incident::LostLabel => self.after(away, ScenarioStep::Unlabel(name(), DISK.to_owned())),
            Incident::NewTaint => self.after(away, ScenarioStep::Taint(name(), "unprepared".to_owned())),
            Incident::FullDisk => self.after(away, ScenarioStep::NodePressed(name())),
            Incident::DeathBesideAutoscaler | Incident::DeathAndDeletion => {
                self.after(away + Duration::from_mins(1), ScenarioStep::KubeletDies(name()));
                if self.incident == Incident::DeathAndDeletion {
                    let at = self.minutes(5, 75);
                    self.after(at, ScenarioStep::DeleteNode(name()));
                    self.after(at, ScenarioStep::AddNode(cluster::node(&format!("{node}-new"), "workers")));
                }
            }
            _ => {}
        }
    }
}

/// Returns the plan that `kubectl drainplan retry --now` creates for a node.
fn retry(node: &str) -> DrainPlan {
    let spec = json!({"nodes": {"names": [node]}, "afterDrain": {"waitFor": "Reboot"}});
    let mut retry = plan(&format!("retry-{node}"), &spec);
    retry.metadata.annotations = Some([(names::IF_REQUIRED.to_owned(), "true".to_owned())].into());
    retry
}
