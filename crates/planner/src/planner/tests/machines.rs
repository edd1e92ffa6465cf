//! Machines with pods that stay on them, for the tests of maintenance. The plan is called `p`.

use drainplan_model::api::condition;
use drainplan_model::cluster::{ContainerTrouble, DaemonSet, PodKey, Running, Taint};

use super::*;

/// Returns a plan over all nodes, with changes to its spec.
pub fn fleet_plan(wait_for: &str, changes: &Value) -> Value {
    let mut spec = json!({
        "nodes": {"selector": {"matchLabels": {"pool": "workers"}}},
        "timeouts": {"node": "60s", "maintenance": "10m"},
        "afterDrain": {"waitFor": wait_for},
    });
    json_patch::merge(&mut spec, changes);
    spec
}

/// Returns nodes that each run a pod of the DaemonSet `agent`, and a plan over them.
pub fn fleet(nodes: &[&str], wait_for: &str, changes: &Value) -> World {
    let mut world = nodes.iter().fold(World::new(), |world, node| world.node(node));
    world.cluster.apply_daemon_set(agents(i32::try_from(nodes.len()).unwrap()));
    for node in nodes {
        world.cluster.apply_pod(agent(node));
    }
    world.plan("p", &fleet_plan(wait_for, changes))
}

pub fn agents(desired: i32) -> DaemonSet {
    DaemonSet {
        namespace: "shop".into(),
        name: "agent".into(),
        uid: "agent".into(),
        desired,
        placement: None,
        runs_kured: false,
    }
}

/// Returns the Ready pod `agent-NODE`.
pub fn agent(node: &str) -> Pod {
    let owner = OwnerRef { kind: "DaemonSet".into(), ..owner("agent") };
    let running = Running { since: 100, ready_since: 101 };
    Pod { owner: Some(Arc::new(owner)), running, ..pod(&format!("agent-{node}"), "agent", Some(node)) }
}

pub fn key(name: &str) -> PodKey {
    PodKey { namespace: "shop".into(), name: name.into() }
}

impl World {
    /// Lets time pass, and the plan do all that it can.
    pub fn after(&mut self, seconds: i64) {
        self.wait(seconds);
        self.run(None);
    }

    pub fn set_pod(&mut self, name: &str, edit: impl FnOnce(&mut Pod)) {
        let mut pod = Pod::clone(self.cluster.pod(&key(name)).unwrap());
        edit(&mut pod);
        self.cluster.apply_pod(pod);
    }

    /// The kubelet reports a new boot and a new version. The pods still have their old status.
    pub fn reboot(&mut self, node: &str) {
        self.set_node(node, |node| {
            node.boot_id = format!("{}+", node.boot_id).into();
            node.kubelet_version = "v1.38.0".into();
        });
        self.run(None);
    }

    /// The pod is Ready with a new container.
    pub fn restart(&mut self, pod: &str) {
        self.set_pod(pod, |pod| {
            pod.ready = true;
            pod.running.since += 1;
            pod.trouble.iter_mut().for_each(|trouble| trouble.waiting = None);
        });
        self.run(None);
    }

    pub fn crash(&mut self, pod: &str) {
        self.set_pod(pod, |pod| {
            let (restarts, waiting) = (pod.restarts() + 1, Some("CrashLoopBackOff".into()));
            pod.ready = false;
            pod.trouble = Some(Box::new(ContainerTrouble {
                restarts,
                waiting,
                unready_since: None,
                previous_run: Some(5),
            }));
        });
        self.run(None);
    }

    /// Does a maintenance that ends well.
    pub fn maintain(&mut self, node: &str) {
        assert!(
            self.announced(node),
            "{node} is not handed over: {}",
            self.condition_message(condition::READY)
        );
        self.reboot(node);
        self.restart(&format!("agent-{node}"));
        self.after(10);
    }

    /// Gives a pod a node selector for its present node.
    pub fn tie(&mut self, name: &str) {
        let node = self.cluster.pod(&key(name)).unwrap().node.clone().unwrap();
        self.add_label(&node, "host", &node);
        let host = Requirement { key: "host".into(), operator: Operator::In, values: vec![node] };
        let placement = drainplan_model::cluster::Placement {
            labels: Selector { requirements: vec![host] },
            ..Default::default()
        };
        self.set_pod(name, |pod| pod.placement = Some(Arc::new(placement)));
    }

    /// Returns the reasons of the Warning Events that the present status has caused.
    pub fn warning_events(&self) -> Vec<&'static str> {
        let events = events_between("p", None, self.status("p"));
        events
            .iter()
            .filter(|it| it.severity == crate::planner::Severity::Warning)
            .map(|it| it.reason)
            .collect()
    }

    pub fn add_label(&mut self, node: &str, key: &str, value: &str) {
        self.set_node(node, |node| node.labels = node.labels.with(key, Some(value)));
    }

    pub fn add_taint(&mut self, node: &str, key: &str) {
        let taint = Taint { key: key.into(), value: Text::default(), effect: "NoSchedule".into() };
        self.set_node(node, |node| node.taints.push(taint));
    }

    /// Adds a node that is younger than the run.
    pub fn join(&mut self, name: &str) {
        self.wait(1);
        let (created, uid) = (Some(self.now), format!("uid-{name}-{}", self.now).into());
        self.cluster.apply_node(Node { uid, created, ..new_node(name) });
    }

    /// Returns the nodes in progress.
    pub fn in_progress(&self) -> Vec<&str> {
        let nodes = self.status("p").nodes.iter().filter(|node| node.phase.is_in_progress());
        nodes.map(|node| node.name.as_str()).collect()
    }

    /// Returns phase and reason of a node.
    pub fn state(&self, node: &str) -> String {
        let node = self.node_status("p", node);
        format!("{:?} {}", node.phase, node.reason.as_deref().unwrap_or("-"))
    }

    /// Returns the reasons of the warnings.
    pub fn warned(&self) -> Vec<&str> {
        self.status("p").warnings.iter().map(|warning| warning.reason.as_str()).collect()
    }

    /// Returns the reason for which the next node of a plan waits, and the message.
    pub fn awaited_by(&self, plan: &str) -> String {
        let waiting = self.status(plan).waiting_for.as_ref();
        waiting.map_or_else(String::new, |waiting| format!("{}: {}", waiting.reason, waiting.message))
    }

    /// Returns the errors in the status, for which `kubectl drainplan status` does not exit with 0.
    pub fn errors(&self) -> String {
        let errors = self.status("p").problems().iter().filter(|problem| problem.is_error());
        errors.map(|it| format!("{}: {}", it.reason, it.to_message().whole())).collect::<Vec<_>>().join("\n")
    }

    pub fn set_version(&mut self, node: &str, version: &str) {
        self.set_node(node, |node| node.kubelet_version = version.into());
    }

    /// Returns the message of a condition.
    pub fn condition_message(&self, type_: &str) -> &str {
        self.status("p")
            .conditions
            .iter()
            .find(|found| found.type_ == type_)
            .map_or("", |found| &found.message)
    }

    #[track_caller]
    pub fn assert_says(&self, text: &str) {
        assert!(
            self.condition_message(condition::READY).contains(text),
            "{text:?} is not in {:?}",
            self.condition_message(condition::READY)
        );
    }
}
