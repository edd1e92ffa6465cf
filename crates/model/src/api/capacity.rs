//! The size of a machine, which a maintenance must not reduce.

use kube::KubeSchema;
use serde::{Deserialize, Serialize};

/// The CPUs and the memory in the capacity of a node. A value of 0 is unknown.
#[derive(KubeSchema, Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Capacity {
    /// Number of CPUs.
    #[serde(default)]
    pub cpus: i64,
    /// Memory in bytes.
    #[serde(default)]
    pub memory: i64,
}

impl Capacity {
    /// Returns the larger value of each resource.
    #[must_use]
    pub fn max(self, other: Self) -> Self {
        Self { cpus: self.cpus.max(other.cpus), memory: self.memory.max(other.memory) }
    }
}
