//! The rules of the schema for `afterDrain.waitFor: Replacement`. Plans in files get the same rules.

use super::{DrainPlanSpec, PodAction, PodPolicy, PodRule, Then, names};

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

impl DrainPlanSpec {
    /// Returns why the schema would refuse this plan for Karpenter.
    #[doc(hidden)]
    #[must_use]
    pub fn replacement_problem(&self) -> Option<&'static str> {
        if !self.method().follows_drift {
            return None;
        }
        let after_drain = self.after_drain.as_ref()?;
        if !matches!(&self.nodes.when[..], [signal] if signal.label.as_deref() == Some(names::REPLACEMENT_REQUIRED))
        {
            return Some(NEEDS_LABEL);
        }
        let has_drain_fields = self.pods.as_ref().is_some_and(steers_evictions)
            || self.jobs.is_some()
            || self.on_node_timeout.is_some()
            || self.timeouts.as_ref().is_some_and(|it| it.operator.is_some() || it.termination.is_some())
            || self.pace.as_ref().is_some_and(|it| it.order.is_some() || it.await_capacity.is_some())
            || after_drain.await_volumes_detached.is_some()
            || after_drain.leave_load_balancers.is_some()
            || after_drain.then == Some(Then::KeepCordoned);
        has_drain_fields.then_some(NO_DRAIN_FIELDS)
    }
}

/// Whether a policy says more than which nodes Karpenter may take.
fn steers_evictions(pods: &PodPolicy) -> bool {
    let keeps_pods =
        |rule: &PodRule| matches!(rule.action, Some(PodAction::Skip | PodAction::AwaitCompletion));
    pods.grace_period_seconds.is_some()
        || pods.when_blocked.is_some()
        || pods.unbudgeted.is_some()
        || pods.unbudgeted_wait.is_some()
        || pods.rules.iter().any(keeps_pods)
}
