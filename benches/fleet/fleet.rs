//! Draws the services of a fleet, and computes the time that its reboot needs at least.

use drainplan::reconciler::Random;

/// The seconds in which a pod stops, and in which a node reboots.
pub const STOP: u32 = 10;
pub const REBOOT: u32 = 300;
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
}

pub static SHAPES: [Shape; 3] = [
    Shape { name: "mixed", nodes: 60, stateful_sets: 10 },
    Shape { name: "stateful", nodes: 60, stateful_sets: 60 },
    Shape { name: "large", nodes: 500, stateful_sets: 83 },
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
        self.replicas.div_ceil(self.spare()) * (self.startup + if self.is_stateful { STOP } else { 0 })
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
        chain.max(self.nodes.div_ceil(at_once) * (STOP + REBOOT))
    }
}
