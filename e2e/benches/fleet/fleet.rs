//! Draws the services of a fleet, and computes the time that its reboot needs at least.

use drainplan_planner::reconciler::Random;

/// The seconds in which a pod stops, and in which a node reboots.
pub const STOP: u32 = 10;
pub const REBOOT: u32 = 300;
/// The least seconds for which a node takes no pods.
const NODE_TIME: u32 = STOP + REBOOT;
/// The CPU of a node in thousandths, and the percentage that the pods request.
pub const NODE_CPU: u32 = 16_000;
pub const USED_PERCENT: u32 = 70;
/// Small Deployments are more common than large ones.
const REPLICAS: [u32; 10] = [2, 2, 3, 3, 3, 4, 6, 8, 12, 20];
const CPU: [u32; 4] = [100, 250, 500, 1_000];
const STATEFUL_CPU: u32 = 2_000;

/// A kind of fleet. Deployments take the CPU that its StatefulSets leave.
pub struct Shape {
    pub name: &'static str,
    pub nodes: u32,
    pub stateful_sets: u32,
    /// How many such fleets are drawn.
    pub seeds: u64,
    /// For each of [`PERCENTS`], the highest time ÷ tight bound of `Fastest` that passes.
    pub limits: [f64; 4],
}

impl Shape {
    /// Returns the same shape in another size.
    pub fn with_nodes(&self, nodes: u32) -> Self {
        Self { nodes, stateful_sets: self.stateful_sets * nodes / self.nodes, ..*self }
    }
}

/// The percentages of the nodes that may be in progress.
pub const PERCENTS: [u32; 4] = [5, 10, 20, 50];

pub static SHAPES: [Shape; 3] = [
    Shape { name: "mixed", nodes: 60, stateful_sets: 10, seeds: 10, limits: [1.05, 1.17, 1.33, 1.20] },
    Shape { name: "stateful", nodes: 60, stateful_sets: 60, seeds: 10, limits: [1.05, 1.13, 1.27, 1.30] },
    Shape { name: "large", nodes: 500, stateful_sets: 83, seeds: 2, limits: [1.10, 1.15, 1.20, 1.15] },
];

/// A Deployment, or a StatefulSet whose pods avoid each other. Each has a budget.
pub struct Service {
    pub name: String,
    pub is_stateful: bool,
    pub replicas: u32,
    pub cpu: u32,
    /// The seconds until a pod is Ready.
    pub startup: u32,
}

impl Service {
    /// Returns the `maxUnavailable` of its budget.
    pub fn max_unavailable(&self) -> serde_json::Value {
        if self.replicas < 8 { 1.into() } else { "25%".into() }
    }

    /// Returns how many of its pods may be unavailable.
    pub fn spare(&self) -> u32 {
        if self.replicas < 8 { 1 } else { self.replicas.div_ceil(4) }
    }

    /// Returns the seconds in which its budget lets all pods move.
    fn chain(&self) -> u32 {
        self.replicas.div_ceil(self.spare()) * self.turn()
    }

    /// Returns the seconds until all its pods are on rebooted nodes, and the node of the last one is back.
    ///
    /// A pod that moves before the first node is back has to move again. So the first turn that counts ends one startup after that.
    fn chain_between_reboots(&self) -> u32 {
        let further_turns = self.replicas.div_ceil(self.spare()).checked_sub(2);
        2 * NODE_TIME + further_turns.map_or(0, |turns| self.startup + turns * self.turn())
    }

    /// Returns the seconds from an eviction until the replacement is Ready.
    fn turn(&self) -> u32 {
        self.startup + if self.is_stateful { STOP } else { 0 }
    }
}

/// Nodes and their services.
pub struct Fleet {
    pub nodes: u32,
    pub services: Vec<Service>,
}

impl Fleet {
    pub fn draw(shape: &Shape, seed: u64) -> Self {
        let mut random = Random::new(seed);
        let mut below = |bound: u32| u32::try_from(random.below(bound.into())).unwrap_or(0);
        let (mut services, mut used) = (Vec::new(), 0);
        for number in 0.. {
            if used >= shape.nodes * NODE_CPU / 100 * USED_PERCENT {
                break;
            }
            let service = if number < shape.stateful_sets {
                let (replicas, startup) = (3 + 2 * below(2), 120 + below(181));
                Service {
                    name: format!("db-{number}"),
                    is_stateful: true,
                    replicas,
                    cpu: STATEFUL_CPU,
                    startup,
                }
            } else {
                let mut pick = |of: &[u32]| {
                    let index = below(u32::try_from(of.len()).unwrap_or(1));
                    of.get(index as usize).copied().unwrap_or(1)
                };
                let (replicas, cpu) = (pick(&REPLICAS), pick(&CPU));
                Service {
                    name: format!("web-{number}"),
                    is_stateful: false,
                    replicas,
                    cpu,
                    startup: 5 + below(86),
                }
            };
            used += service.replicas * service.cpu;
            services.push(service);
        }
        Self { nodes: shape.nodes, services }
    }

    pub fn pods(&self) -> u32 {
        self.services.iter().map(|service| service.replicas).sum()
    }

    pub fn node_names(&self) -> Vec<String> {
        (0..self.nodes).map(|number| format!("node-{number:03}")).collect()
    }

    /// Returns the longer of the rounds of nodes and the chain of the slowest budget, in seconds.
    pub fn bound(&self, at_once: u32) -> u32 {
        let chain = self.services.iter().map(Service::chain).max().unwrap_or(0);
        chain.max(self.nodes.div_ceil(at_once) * NODE_TIME)
    }

    /// Returns that bound if no more nodes are out than the requests allow.
    pub fn bound_with_room(&self, at_once: u32) -> u32 {
        let requested: u32 = self.services.iter().map(|service| service.replicas * service.cpu).sum();
        let spare = self.nodes.saturating_sub(requested.div_ceil(NODE_CPU)).max(1);
        self.bound(at_once.min(spare))
    }

    /// Returns the bound with room if the pods must also end on rebooted nodes.
    pub fn tight_bound(&self, at_once: u32) -> u32 {
        let chains = self.services.iter().map(Service::chain_between_reboots);
        chains.fold(self.bound_with_room(at_once), u32::max)
    }
}
