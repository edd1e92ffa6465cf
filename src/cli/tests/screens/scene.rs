//! A simulated cluster with the chart's plan, and all that its user would see.

use std::fmt::Write as _;

use drainplan_model::api::{ClusterFlags, DrainPlan, IntOrPercent, names};
use drainplan_planner::planner::chat_notices;
use drainplan_planner::planner::{Audit, Settings};
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, NodeSetup, OwnerKind, ScenarioStep, Timing, TraceEvent, WorkloadSetup, World,
};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::cli::commands::nodes;
use crate::cli::show::frame::Subject;
use crate::cli::show::plan_problems::is_blocked;
use crate::cli::show::plan_status;
use crate::cli::show::problems::text_of;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::table;
use crate::controller::{ChatFormat, ChatMessage};

pub const PLAN: &str = "drainplan-reboot";
pub const OLD: &str = "6.8.0-1021";
const NEW: &str = "6.8.0-1024";
/// Saturday, 21:40 in Berlin. The window opens at 22:00.
const START: &str = "2027-01-02T20:40:00Z";

/// Returns a name of 44 characters.
pub fn node(number: usize) -> String {
    format!("ip-10-0-25-{}.eu-central-1.compute.internal", 100 + number)
}

pub struct Scene {
    pub world: World,
    nodes: usize,
    /// The messages since the last snapshot.
    chat: Vec<String>,
}

impl Scene {
    /// Starts workers with a web shop and a network plugin.
    pub fn new(nodes: usize) -> Self {
        let settings =
            Settings { max_cordoned_nodes: IntOrPercent::Percent("20%".into()), ..Settings::default() };
        let mut scene = Self {
            world: World::new(START.parse().unwrap(), Timing::default(), settings, 1),
            nodes,
            chat: Vec::new(),
        };
        for number in 0..nodes {
            scene.world.add_node(&NodeSetup::new(&node(number), "workers", 16));
            scene.boot(number, OLD);
        }
        scene.wait(2);
        let mut web = WorkloadSetup::deployment("shop", "web", 8);
        web.template.ready = Delay::millis(40_000);
        scene.world.add_workload(web);
        scene.world.add_budget(&BudgetSetup::max_unavailable("shop", "web", 1));
        if nodes <= 10 {
            scene.world.add_workload(WorkloadSetup {
                kind: OwnerKind::DaemonSet,
                ..WorkloadSetup::deployment("kube-system", "cilium", 1)
            });
        }
        scene.wait(1);
        scene.world.add_process();
        scene
    }

    /// Reboots a machine by hand.
    pub fn boot(&mut self, number: usize, kernel: &str) {
        self.world.apply(ScenarioStep::InstallKernel(node(number), kernel.into()));
        self.world.apply(ScenarioStep::Reboot {
            node: node(number),
            away: std::time::Duration::from_secs(20),
            well: Delay::millis(1000),
        });
    }

    /// Installs a new kernel on all machines.
    pub fn update(&mut self) -> &mut Self {
        for number in 0..self.nodes {
            self.world.apply(ScenarioStep::InstallKernel(node(number), NEW.into()));
            self.world.apply(ScenarioStep::SignAgent(node(number)));
            self.world.apply(ScenarioStep::RequireReboot(node(number)));
        }
        self
    }

    /// Creates the plan, with changes to its spec.
    pub fn plan(&mut self, changes: &Value) -> &mut Self {
        let mut spec = json!({"repeat": "WhenNeeded", "afterDrain": {"waitFor": "Reboot"}, "timeouts": {"maintenance": "20m"},
            "nodes": {"selector": {"matchLabels": {"pool": "workers"}}, "when": [{"label": names::REBOOT_REQUIRED}]},
            "windows": [{"schedule": "0 22 * * SAT", "duration": "6h", "timeZone": "Europe/Berlin"}]});
        json_patch::merge(&mut spec, changes);
        let labels = json!({"app.kubernetes.io/name": "drainplan", "app.kubernetes.io/managed-by": "Helm"});
        self.create(json!({"metadata": {"name": PLAN, "labels": labels}, "spec": spec}))
    }

    pub fn create(&mut self, plan: Value) -> &mut Self {
        self.then(ScenarioStep::CreatePlan(Box::new(serde_json::from_value(plan).unwrap())))
    }

    pub fn then(&mut self, step: ScenarioStep) -> &mut Self {
        self.world.apply(step);
        self
    }

    pub fn wait(&mut self, minutes: i64) -> &mut Self {
        self.wait_seconds(minutes * 60)
    }

    pub fn wait_seconds(&mut self, seconds: i64) -> &mut Self {
        let end = self.world.now() + SignedDuration::from_secs(seconds);
        while self.step(end) {}
        self
    }

    /// Waits until a node has reached a stage.
    pub fn until(&mut self, number: usize, stage: &str) -> &mut Self {
        let end = self.world.now() + SignedDuration::from_hours(2);
        while !self
            .stored()
            .status
            .iter()
            .flat_map(|it| &it.nodes)
            .any(|it| it.name == node(number) && it.stage.as_deref() == Some(stage))
        {
            assert!(self.step(end), "{:#?}", self.stored().status);
        }
        self
    }

    fn step(&mut self, end: Timestamp) -> bool {
        let goes_on = self.world.step(end);
        for fact in self.world.take_trace() {
            if let TraceEvent::StatusWritten { before: Some(before), plan, .. } = &fact
                && let Some(status) = &plan.status
            {
                for notice in chat_notices(before, status) {
                    let payload = ChatFormat::GoogleChat.payload(&ChatMessage::of_plan(
                        before,
                        status,
                        &notice,
                        self.world.now(),
                    ));
                    self.chat.push(payload["text"].as_str().unwrap().to_owned());
                }
            }
        }
        goes_on
    }

    /// Returns the plan without its expected end, for which the simulation draws a random time.
    pub fn stored(&self) -> DrainPlan {
        let mut plan = DrainPlan::clone(self.world.store().plan(PLAN).unwrap());
        plan.status.iter_mut().for_each(|status| status.expected_end = None);
        plan
    }

    pub fn layout(&self, columns: usize) -> Layout {
        let flags = ClusterFlags { kubectl: " --context prod".into(), ..ClusterFlags::default() };
        Layout {
            width: table::width_for(columns),
            height: Some(22),
            flags,
            now: self.world.now(),
            zone: jiff::tz::TimeZone::get("Europe/Berlin").ok(),
            ..Layout::default()
        }
    }

    /// Compares all screens with their snapshot. `exit` is the exit code of `status`.
    #[track_caller]
    pub fn shows(&mut self, name: &str, exit: u8) -> &mut Self {
        let plans = [self.stored()];
        let [plan] = &plans;
        let cluster = self.world.store().cluster();
        let audit = Audit::new(Some(&plans), self.world.now()).with_agents(cluster);
        let reports: Vec<_> = cluster.nodes().take(10).map(move |node| audit.report(node)).collect();
        let subject = Subject {
            plan: Some(plan),
            status: plan.status.as_ref().unwrap(),
            doubt: None,
            is_interrupted: false,
        };
        let mut screens = String::new();
        for columns in [80, 100] {
            let layout = self.layout(columns);
            let text = plan_status::text(plan, None, &layout);
            assert!(layout.rows(&text.lines().map(str::to_owned).collect::<Vec<_>>()) <= 22, "{text}");
            let is_quiet = plan.status.iter().all(|status| {
                status.needs.as_ref().is_some_and(|needs| needs.needed == 0)
                    && status.problems().iter().all(|it| it.foreseen && !it.is_error())
            });
            // The line with the context follows.
            assert!(!is_quiet || text.lines().count() < 10, "{text}");
            let live = text_of(&subject.draw_live(&Layout { is_ascii: true, ..layout.clone() }));
            assert!(live.is_ascii(), "{live}");
            let nodes =
                nodes::text(&reports, &nodes::summary(&reports), (cluster, &plans), columns > 80, &layout);
            for (title, screen) in [
                ("status", text),
                ("live view in ASCII", live),
                (if columns > 80 { "nodes -o wide" } else { "nodes" }, nodes),
            ] {
                let is_to_paste =
                    |line: &str| line.ends_with("--context prod") || line.trim().starts_with("- {");
                assert!(
                    screen.lines().all(|line| line.chars().count() <= columns || is_to_paste(line)),
                    "{screen}"
                );
                write!(screens, "=== {title}, {columns} columns\n{screen}\n").unwrap();
            }
        }
        write!(screens, "=== chat\n{}", std::mem::take(&mut self.chat).join("\n\n")).unwrap();
        insta::with_settings!({prepend_module_to_snapshot => false, omit_expression => true}, {
            insta::assert_snapshot!(name, screens);
        });
        assert_eq!(is_blocked(plan), exit == 3, "{name}");
        self
    }
}
