//! The rules of the schema for `afterDrain.waitFor: Replacement`. `defaults.rs` applies the same rules to plans in files.

use super::names;

const IS_OTHER_PLAN: &str =
    "!has(self.afterDrain) || !has(self.afterDrain.waitFor) || self.afterDrain.waitFor != 'Replacement'";

pub(super) const NEEDS_LABEL: &str = "Karpenter replaces only nodes that have drifted: with afterDrain.waitFor: Replacement, set \
    nodes.when: [{label: drainplan.dev/replacement-required}]";
pub(super) const NO_DRAIN_FIELDS: &str = "Karpenter drains and deletes these nodes: with afterDrain.waitFor: Replacement, remove jobs, \
    onNodeTimeout, timeouts.operator, timeouts.termination, pace.order, pace.awaitCapacity, afterDrain.awaitVolumesDetached, \
    afterDrain.leaveLoadBalancers, afterDrain.then: KeepCordoned, pods.gracePeriodSeconds, pods.whenBlocked, pods.unbudgeted, \
    pods.unbudgetedWait, and the rules with Skip or AwaitCompletion";
const POD_FIELDS: [&str; 4] = ["gracePeriodSeconds", "whenBlocked", "unbudgeted", "unbudgetedWait"];

pub(super) fn needs_label() -> String {
    format!(
        "{IS_OTHER_PLAN} || (has(self.nodes.when) && size(self.nodes.when) == 1 && has(self.nodes.when[0].label) && \
         self.nodes.when[0].label == '{}')",
        names::REPLACEMENT_REQUIRED
    )
}

pub(super) fn has_no_drain_fields() -> String {
    let pods = POD_FIELDS.map(|field| format!("has(self.pods.{field})")).join(" || ");
    format!(
        "{IS_OTHER_PLAN} || !((has(self.pods) && ({pods} || \
         (has(self.pods.rules) && self.pods.rules.exists(rule, has(rule.action) && !(rule.action in ['Evict', 'AwaitOperator']))))) || has(self.jobs) || has(self.onNodeTimeout) || \
         (has(self.timeouts) && (has(self.timeouts.operator) || has(self.timeouts.termination))) || \
         (has(self.pace) && (has(self.pace.order) || has(self.pace.awaitCapacity))) || \
         has(self.afterDrain.awaitVolumesDetached) || has(self.afterDrain.leaveLoadBalancers) || \
         (has(self.afterDrain.then) && self.afterDrain.then == 'KeepCordoned'))"
    )
}
