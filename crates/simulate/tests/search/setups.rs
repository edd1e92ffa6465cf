//! The clusters and plans that a search begins with.

use drainplan_model::api::{DrainPlan, names};
use drainplan_model::cluster::{Labels, Node, NodeCondition, Resources};
use serde_json::{Value, json};

use crate::state::{Machine, START, Shared, State};

/// The condition of a failing disk, and the plan that keeps such nodes out.
pub const DISK: &str = "ReadonlyFilesystem";
pub const DISKS: &str = "disks";
/// The plan whose update is bad, and its version.
pub const UPGRADE: &str = "upgrade";
pub const VERSION: &str = "v1.37.3";
/// The label with which a tool of the user asks for a reboot.
pub const OWN_LABEL: &str = "example.com/new-kernel";

/// What is special about the machines.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Healthy,
    /// They run a tool of the user, which records nothing and ignores an uncordon.
    OwnTool,
    FailingDisk,
    /// A reboot ends the signal of the disk.
    RepairableDisk,
    UpgradeFails,
    UpgradeBreaksNetwork,
    ControlPlane,
    /// A static pod has to start again after each reboot.
    StaticPod,
    /// A machine with the new kernel is never Ready. The second machine installs that kernel later.
    KernelDoesNotBoot,
    /// It loses its GPUs at some time after the boot.
    KernelLosesDevices,
}

impl Kind {
    /// A crash that can come at any time multiplies the states, so it counts as the second disturbance.
    pub fn disturbances(self, wanted: u8) -> u8 {
        if self == Self::KernelLosesDevices && wanted > 1 { wanted - 1 } else { wanted }
    }

    /// Says on a node whether its machine needs a reboot. The reboot component also signs the node.
    pub fn label(self, node: &mut Node, needs_reboot: bool) {
        let key = if self == Self::OwnTool { OWN_LABEL } else { names::REBOOT_REQUIRED };
        node.labels = node.labels.with(key, needs_reboot.then_some("true"));
        if self != Self::OwnTool {
            node.annotations.insert(names::REBOOT_AGENT.into(), "".into());
            node.annotated = true;
        }
    }

    pub fn has_bad_kernel(self) -> bool {
        matches!(self, Self::KernelDoesNotBoot | Self::KernelLosesDevices)
    }
}

pub struct Setup {
    pub name: &'static str,
    pub kind: Kind,
    /// The first plan is the older one, and the one that people disturb.
    plans: [(&'static str, Value); 2],
}

pub fn all() -> Vec<Setup> {
    let reboot = json!({"waitFor": "Reboot"});
    let once = || ("once", json!({"afterDrain": reboot}));
    let job = ("job", json!({"afterDrain": reboot, "jobs": {"maintenance": "update"}}));
    let standing = |signal: Value, after: &Value| json!({"repeat": "WhenNeeded", "nodes": {"when": [signal]}, "afterDrain": after});
    let weekly = || ("weekly", standing(json!({"label": names::REBOOT_REQUIRED}), &reboot));
    let sick = json!({"condition": DISK, "for": "0s"});
    let disks = || (DISKS, standing(sick.clone(), &json!({"then": "KeepCordoned"})));
    let upgrade = || {
        (
            UPGRADE,
            json!({"repeat": "WhenNeeded", "afterDrain": {"waitFor": "Upgrade", "kubeletVersion": VERSION}}),
        )
    };
    let second = (
        "second",
        json!({"nodes": {"selector": null, "names": ["b"], "when": [{"label": names::REBOOT_REQUIRED}]}, "afterDrain": reboot}),
    );
    let drain_first = (
        "drain",
        json!({"nodes": {"selector": {"matchLabels": {"name": "a"}}}, "afterDrain": {"then": "Uncordon"}}),
    );
    let twin = ("daily", weekly().1);
    let setups = [
        ("two plans reboot a node", Kind::Healthy, [once(), weekly()]),
        ("weekly reboots and a drain", Kind::Healthy, [weekly(), drain_first.clone()]),
        ("a Job reboots a node", Kind::Healthy, [job, weekly()]),
        (
            "a tool of the user",
            Kind::OwnTool,
            [once(), ("weekly", standing(json!({"label": OWN_LABEL}), &reboot))],
        ),
        ("a failing disk and a reboot", Kind::FailingDisk, [disks(), once()]),
        (
            "a failing disk and its repair",
            Kind::RepairableDisk,
            [disks(), ("repair", standing(sick.clone(), &reboot))],
        ),
        ("a failed upgrade and a drain", Kind::UpgradeFails, [upgrade(), drain_first]),
        ("an upgrade without a network", Kind::UpgradeBreaksNetwork, [upgrade(), weekly()]),
        ("a node with a static pod", Kind::StaticPod, [weekly(), twin.clone()]),
        ("a kernel that does not boot", Kind::KernelDoesNotBoot, [weekly(), twin.clone()]),
        ("a kernel that breaks later", Kind::KernelLosesDevices, [weekly(), twin]),
        ("three control-plane nodes", Kind::ControlPlane, [weekly(), second]),
    ];
    setups.into_iter().map(|(name, kind, plans)| Setup { name, kind, plans }).collect()
}

impl Setup {
    pub fn start(&self) -> State {
        let (names, needing): (&[&str], usize) = match self.kind {
            Kind::ControlPlane => (&["a", "b", "c"], 2),
            Kind::UpgradeFails
            | Kind::UpgradeBreaksNetwork
            | Kind::KernelDoesNotBoot
            | Kind::KernelLosesDevices => (&["a", "b"], 1),
            _ => (&["a"], 1),
        };
        let mut state = State::default();
        for (index, name) in names.iter().enumerate() {
            let (mut node, needs_reboot) = (self.node(name), index < needing);
            if needs_reboot {
                self.kind.label(&mut node, true);
            }
            state.nodes.push(Shared::new(node));
            state.machines.push(Machine {
                needs_reboot,
                has_pod: names.len() == 1,
                has_static_pod: self.kind == Kind::StaticPod,
                ..Machine::default()
            });
        }
        for (index, (name, spec)) in self.plans.iter().enumerate() {
            let age = jiff::SignedDuration::from_mins(if index == 0 { 2 } else { 1 });
            state.plans[index] = Some(Shared::new(plan(name, spec, START - age)));
        }
        state
    }

    /// Returns a Node as it registers.
    pub fn node(&self, name: &str) -> Node {
        let labels = Labels::default().with("pool", Some("all")).with("name", Some(name));
        let is_sick = matches!(self.kind, Kind::FailingDisk | Kind::RepairableDisk);
        Node {
            name: name.into(),
            uid: name.into(),
            resource_version: "1".into(),
            labels: labels.with(
                "node-role.kubernetes.io/control-plane",
                (self.kind == Kind::ControlPlane).then_some(""),
            ),
            ready: "True".into(),
            conditions: if is_sick { condition(DISK) } else { Box::default() },
            allocatable: gpus(if self.kind == Kind::KernelLosesDevices { 4 } else { 0 }),
            boot_id: "boot".into(),
            kubelet_version: "v1.37.2".into(),
            ..Node::default()
        }
    }

    /// Whether the first node is cordoned in the end, if nobody disturbs the plans.
    pub fn ends_cordoned(&self) -> bool {
        matches!(self.kind, Kind::FailingDisk | Kind::UpgradeFails | Kind::UpgradeBreaksNetwork)
    }
}

pub fn gpus(amount: i64) -> Resources {
    Resources::new([("nvidia.com/gpu".into(), amount * 1000)])
}

pub fn condition(kind: &str) -> Box<[NodeCondition]> {
    Box::new([NodeCondition { kind: kind.into(), status: "True".into(), ..NodeCondition::default() }])
}

/// Returns a plan over all nodes, with changes to that spec.
pub fn plan(name: &str, changes: &Value, created: jiff::Timestamp) -> DrainPlan {
    let mut spec = json!({
        "nodes": {"selector": {"matchLabels": {"pool": "all"}}},
        "pace": {"soak": "0s", "awaitReplacements": false, "maxUnhealthyNodes": "100%"},
        "pods": {"unmanaged": "Evict"},
        "timeouts": {"node": "10m", "maintenance": "10m", "idle": "24h"},
    });
    json_patch::merge(&mut spec, changes);
    let metadata = json!({"name": name, "uid": name, "creationTimestamp": created});
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": metadata, "spec": spec});
    serde_json::from_value(plan).expect("a plan")
}
