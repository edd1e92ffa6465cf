//! How Karpenter replaces drifted nodes. Its settings are in the cluster.

use crate::forecast::question::strategy::{NewNodes, Strategy, percent};

const SOURCE: &str = "https://github.com/kubernetes-sigs/karpenter/tree/v1.16.0/pkg/controllers/disruption";

pub fn drift() -> Strategy {
    Strategy {
        at_once: percent(10),
        longer_timeout: Some("raise terminationGracePeriod in the NodePool, which applies to its new nodes"),
        ..Strategy::new("drift", NewNodes::WhenNeeded, SOURCE)
    }
}
