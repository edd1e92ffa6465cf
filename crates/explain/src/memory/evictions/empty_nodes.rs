//! Whether a list of pods has confirmed that a node is empty.

use drainplan_model::cluster::Text;
use jiff::Timestamp;

use super::state::{EmptyCheck, Evictions};

impl Evictions {
    /// Records that the pods of a node that looks empty are being listed.
    pub fn check_empty(&mut self, node: Text, since: Timestamp) {
        self.empty_checks.insert(node, EmptyCheck { since, confirmed: false });
    }
    /// Records that the list has shown no pod that the watch lacks. It has no effect if a pod has appeared on the node meanwhile.
    pub fn confirm_empty(&mut self, node: &str, since: Timestamp) {
        let check = self.empty_checks.get_mut(node).filter(|check| check.since == since);
        if let Some(check) = check {
            check.confirmed = true;
        }
    }
    /// Records that a pod has appeared on a node.
    pub fn pod_bound(&mut self, node: &str) {
        self.empty_checks.remove(node);
    }
    /// Whether a list has confirmed that the node is empty since it started draining.
    #[must_use]
    pub fn is_empty_confirmed(&self, node: &str, since: Timestamp) -> bool {
        self.empty_checks.get(node) == Some(&EmptyCheck { since, confirmed: true })
    }
}
