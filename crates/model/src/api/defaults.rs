//! The values of a spec, with the defaults of absent fields.

use jiff::SignedDuration;

use super::{
    Canary, CountsOn, DrainPlan, DrainPlanSpec, DurationOrZero, JobStep, KubeletVersion, Method, NodeFate,
    NodeOrder, OnNodeTimeout, OnWindowEnd, PlanDuration, PodAction, PodPolicy, PodRule, Reboot, Repeat, Then,
    Unbudgeted, WaitFor, WhenCordoned, names, replacement,
};

impl DrainPlan {
    /// Whether the status says that the plan has ended for good. A plan that waits for its next run has not.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.status.as_ref().is_some_and(|status| status.finished_at.is_some())
    }

    /// Whether a node is done without a reboot if its machine needs none. A retry has that from its original, by an annotation.
    #[must_use]
    pub fn reboots_if_required(&self) -> bool {
        let annotation = self.metadata.annotations.as_ref().and_then(|all| all.get(names::IF_REQUIRED));
        self.spec.reboots_if_required()
            || (annotation.is_some_and(|value| value == "true") && self.spec.leaves_reboot_to_machine())
    }
}

impl DrainPlanSpec {
    /// Returns the part of a machine whose version `status.nodes[].update` has.
    #[doc(hidden)]
    #[must_use]
    pub fn updated_part(&self) -> &'static str {
        if self.wait_for() == WaitFor::Upgrade { "kubelet" } else { "kernel" }
    }

    /// The most nodes that a plan has in progress. Its status has no room for more.
    pub const MAX_CONCURRENT_NODES: usize = 200;

    /// Returns the time zone of the first window, unless that is UTC.
    #[must_use]
    pub fn time_zone(&self) -> Option<jiff::tz::TimeZone> {
        self.windows.first()?.zone()
    }

    /// Returns how long draining a node may take.
    #[must_use]
    pub fn node_timeout(&self) -> PlanDuration {
        let written = self.timeouts.as_ref().and_then(|timeouts| timeouts.node.clone());
        written.unwrap_or_else(|| PlanDuration::minutes(15))
    }

    /// Returns how long the plan may be unable to start a node.
    #[must_use]
    pub fn idle_timeout(&self) -> PlanDuration {
        let written = self.timeouts.as_ref().and_then(|timeouts| timeouts.idle.clone());
        written.unwrap_or_else(|| self.node_timeout())
    }

    /// Returns what to do with a node that is not empty at its deadline.
    ///
    /// `EvictOthers` is meant for a machine that is failing, which should stay cordoned.
    #[must_use]
    pub fn on_node_timeout(&self) -> OnNodeTimeout {
        let is_failing = self.pod_policy().evicts_others() && self.repeat != Some(Repeat::EachWindow);
        self.on_node_timeout.unwrap_or(if is_failing {
            OnNodeTimeout::KeepCordoned
        } else {
            OnNodeTimeout::Uncordon
        })
    }

    /// Returns how long operators that move their own pods may take to react.
    #[must_use]
    pub fn operator_timeout(&self) -> PlanDuration {
        let written = self.timeouts.as_ref().and_then(|timeouts| timeouts.operator.clone());
        written.unwrap_or_else(|| PlanDuration::minutes(5))
    }

    /// Returns how long pods may take to go that are deleted at the deadline of their node.
    #[must_use]
    pub fn termination_timeout(&self) -> PlanDuration {
        let written = self.timeouts.as_ref().and_then(|timeouts| timeouts.termination.clone());
        written.unwrap_or_else(|| PlanDuration::minutes(10))
    }

    /// Whether nodes that are being drained go on when a window ends.
    #[must_use]
    pub fn finishes_after_window(&self) -> bool {
        self.on_window_end == Some(OnWindowEnd::Finish)
    }

    /// Whether another run follows when a run has ended.
    #[must_use]
    pub fn repeats(&self) -> bool {
        self.repeat.is_some_and(|repeat| repeat != Repeat::Once)
    }

    /// Whether a run starts whenever a node needs maintenance.
    #[must_use]
    pub fn is_standing(&self) -> bool {
        self.repeat == Some(Repeat::WhenNeeded)
    }

    /// Whether a run takes only those of the selected nodes that need it.
    #[doc(hidden)]
    #[must_use]
    pub fn has_needs(&self) -> bool {
        self.is_standing() || !self.nodes.when.is_empty()
    }

    /// Whether the plan leaves nodes alone that somebody else has cordoned.
    ///
    /// A maintenance could ruin a repair, so by default it takes such a node only if the plan names that node.
    #[must_use]
    pub fn skips_cordoned(&self) -> bool {
        let default = self.is_standing() || (self.has_maintenance() && self.nodes.selector.is_some());
        self.nodes.when_cordoned.map_or(default, |written| written == WhenCordoned::Skip)
    }

    /// Returns how many of `selected` nodes may have a condition or a taint of `nodes.when`.
    #[must_use]
    pub fn max_signalled(&self, selected: usize) -> usize {
        let written = self.nodes.max_signalled.as_ref().and_then(|limit| limit.rounded_up(selected));
        written.unwrap_or_else(|| selected.div_ceil(5))
    }

    /// Whether it is a standing plan whose nodes stay cordoned when they are done.
    #[must_use]
    pub fn keeps_nodes_out(&self) -> bool {
        self.is_standing() && self.then() == Some(Then::KeepCordoned) && self.wait_for() != WaitFor::Deletion
    }

    /// Whether it is a standing plan whose nodes stay cordoned when they are done, or when they time out.
    #[must_use]
    pub fn may_keep_nodes_out(&self) -> bool {
        self.keeps_nodes_out()
            || (self.is_standing() && self.on_node_timeout() == OnNodeTimeout::KeepCordoned)
    }

    /// Returns how many of `total` nodes may fail before the plan gives up.
    #[must_use]
    pub fn max_failed_nodes(&self, total: usize) -> usize {
        self.max_failed_nodes.as_ref().and_then(|limit| limit.of(total)).unwrap_or(total)
    }

    /// Returns `spec.pods`, or its defaults.
    #[must_use]
    pub fn pod_policy(&self) -> PodPolicy {
        let mut policy = self.pods.clone().unwrap_or_default();
        if !self.method().evicts {
            policy.unbudgeted = Some(Unbudgeted::AllAtOnce);
        }
        policy.node_fate = if self.expects_new_nodes() {
            NodeFate::Deleted
        } else if self.nodes_return() || policy.is_command {
            NodeFate::Returns
        } else {
            NodeFate::StaysCordoned
        };
        policy.counts_on = if self.may_strand_pods() || self.nodes.watches_faults() {
            CountsOn::All
        } else if self.nodes_return() {
            CountsOn::Returning
        } else {
            CountsOn::None
        };
        policy
    }

    /// Returns how many nodes may be in progress at once when the plan selects `selected` nodes.
    #[must_use]
    pub fn max_concurrent_nodes(&self, selected: usize) -> usize {
        let written = self.pace.as_ref().and_then(|pace| pace.max_concurrent_nodes.as_ref());
        written.and_then(|limit| limit.of(selected)).unwrap_or(1).clamp(1, Self::MAX_CONCURRENT_NODES)
    }

    /// Returns the minimum time between the end of a node that is done and the start of the next node.
    #[must_use]
    pub fn soak(&self) -> SignedDuration {
        let written = self.pace.as_ref().and_then(|pace| pace.soak.as_ref());
        let default =
            if self.nodes.watches_faults() { SignedDuration::from_mins(10) } else { SignedDuration::ZERO };
        written.map_or(default, DurationOrZero::value)
    }

    /// Returns how many nodes of a cluster with `total` nodes may be unhealthy when a node is started.
    #[must_use]
    pub fn max_unhealthy_nodes(&self, total: usize) -> usize {
        let written = self.pace.as_ref().and_then(|pace| pace.max_unhealthy_nodes.as_ref());
        written.and_then(|limit| limit.rounded_up(total)).unwrap_or_else(|| total.div_ceil(10))
    }

    /// Whether a node is started only when the replacements of evicted pods are Ready.
    #[must_use]
    pub fn awaits_replacements(&self) -> bool {
        self.pace.as_ref().and_then(|pace| pace.await_replacements).unwrap_or(true)
    }

    /// Whether the budgets decide which node is next.
    #[must_use]
    pub fn is_fastest(&self) -> bool {
        self.pace.as_ref().and_then(|pace| pace.order) == Some(NodeOrder::Fastest)
    }

    /// Whether a node waits while its pods would find room only on the nodes in progress.
    #[must_use]
    pub fn awaits_capacity(&self) -> bool {
        self.pace.as_ref().and_then(|pace| pace.await_capacity).unwrap_or_else(|| self.is_fastest())
    }

    /// Whether the plan starts a node that takes no pods again, although its pods fit on no other. Karpenter makes room by itself.
    #[must_use]
    pub fn may_strand_pods(&self) -> bool {
        self.pace.as_ref().and_then(|pace| pace.await_capacity) == Some(false)
            || self.method().adds_nodes_first
    }

    /// Whether the nodes of the plan take pods again.
    #[must_use]
    pub fn nodes_return(&self) -> bool {
        self.then() == Some(Then::Uncordon) && !self.expects_new_nodes()
    }

    /// Returns the nodes that go first and alone. With one slot, each node goes alone without being a canary.
    #[must_use]
    pub fn canary(&self) -> Option<&Canary> {
        let Some(written) = &self.pace.as_ref()?.canary else {
            let has_several_slots = self.max_concurrent_nodes(Self::MAX_CONCURRENT_NODES) > 1;
            return (self.has_routine_work() && has_several_slots).then(Canary::without_soak);
        };
        (written.nodes() > 0).then_some(written)
    }

    /// Whether the plan reboots, upgrades or runs a maintenance Job on nodes that have no fault.
    #[must_use]
    pub fn has_routine_work(&self) -> bool {
        let when = &self.nodes.when;
        (self.awaits_restart() || self.is_maintained_by_job())
            && (when.is_empty() || when.iter().any(|signal| !signal.is_fault()))
    }

    /// Whether the plan may take a control-plane node without which the API server is down.
    #[must_use]
    pub fn allows_control_plane_outage(&self) -> bool {
        self.pace.as_ref().and_then(|pace| pace.allow_control_plane_outage).unwrap_or(false)
    }

    /// Returns the label key whose values are finished one after the other.
    #[must_use]
    pub fn topology_key(&self) -> Option<&str> {
        self.pace.as_ref().and_then(|pace| pace.topology_key.as_deref())
    }

    /// Returns the maintenance that the plan waits for on each empty node.
    #[must_use]
    pub fn wait_for(&self) -> WaitFor {
        self.after_drain.as_ref().and_then(|after_drain| after_drain.wait_for).unwrap_or_default()
    }

    /// Returns the version that an upgrade ends at.
    #[must_use]
    pub fn target_version(&self) -> Option<KubeletVersion<'_>> {
        let written = self.after_drain.as_ref()?.kubelet_version.as_deref()?;
        if self.wait_for() == WaitFor::Upgrade { KubeletVersion::parse(written) } else { None }
    }

    /// Whether the plan waits for a reboot or an upgrade. Both end the programs on the node, and so may end the Job that causes them.
    #[must_use]
    pub fn awaits_restart(&self) -> bool {
        self.wait_for().restarts()
    }

    /// Whether the plan asks for the reboot of machines that need none.
    #[must_use]
    pub fn always_reboots(&self) -> bool {
        self.after_drain.as_ref().is_some_and(|after| after.reboot == Some(Reboot::Always))
    }

    /// Returns the name of the template for a Job.
    #[must_use]
    pub fn job(&self, step: JobStep) -> Option<&str> {
        let jobs = self.jobs.as_ref()?;
        match step {
            JobStep::BeforeDrain => jobs.before_drain.as_deref(),
            JobStep::Maintenance => jobs.maintenance.as_deref(),
            JobStep::AfterReturn => jobs.after_return.as_deref(),
        }
    }

    /// Whether a Job does the maintenance, or a forecast in its place.
    #[must_use]
    pub fn is_maintained_by_job(&self) -> bool {
        self.job(JobStep::Maintenance).is_some()
            || self.after_drain.as_ref().is_some_and(|after| after.has_simulated_job)
    }

    /// Whether an empty node has the phase Maintenance: the plan waits for others, or for a Job.
    #[must_use]
    pub fn has_maintenance(&self) -> bool {
        self.wait_for() != WaitFor::Nothing
            || self.job(JobStep::Maintenance).or(self.job(JobStep::AfterReturn)).is_some()
    }

    /// Returns how long the plan may wait for its checks.
    #[must_use]
    pub fn checks_timeout(&self) -> PlanDuration {
        let written = self.timeouts.as_ref().and_then(|timeouts| timeouts.checks.clone());
        written.unwrap_or_else(|| PlanDuration::minutes(60))
    }

    /// Returns what to do with a node that is done; `None` if the spec lacks a required `then`.
    #[must_use]
    pub fn then(&self) -> Option<Then> {
        let written = self.after_drain.as_ref().and_then(|after_drain| after_drain.then);
        written.or_else(|| (self.wait_for() != WaitFor::Nothing).then_some(Then::Uncordon))
    }

    /// Whether a node counts as empty only when its volumes are detached.
    #[must_use]
    pub fn awaits_volumes_detached(&self) -> bool {
        self.after_drain.as_ref().and_then(|after_drain| after_drain.await_volumes_detached).unwrap_or(true)
    }

    /// Whether the machine of a node works again after its maintenance. One that is released and kept cordoned may be off.
    #[must_use]
    pub fn expects_return(&self) -> bool {
        match self.wait_for() {
            WaitFor::Reboot | WaitFor::Upgrade => true,
            WaitFor::Release | WaitFor::Nothing => {
                self.has_maintenance() && self.then() != Some(Then::KeepCordoned)
            }
            WaitFor::Deletion | WaitFor::Replacement => false,
        }
    }

    /// Returns how the nodes of the plan are emptied.
    #[doc(hidden)]
    #[must_use]
    pub fn method(&self) -> Method {
        if self.wait_for() == WaitFor::Replacement { Method::KARPENTER } else { Method::DRAIN }
    }

    /// Whether new nodes take the place of the plan's nodes.
    #[doc(hidden)]
    #[must_use]
    pub fn expects_new_nodes(&self) -> bool {
        matches!(self.wait_for(), WaitFor::Deletion | WaitFor::Replacement)
    }

    /// Whether a node is back only with its DaemonSet pods and static pods.
    #[must_use]
    pub fn awaits_node_pods(&self) -> bool {
        !self.ignores_node_pods() && self.expects_return()
    }

    /// Whether the plan says that pods and devices do not count for the health of a node.
    #[must_use]
    pub fn ignores_node_pods(&self) -> bool {
        self.after_drain.as_ref().is_some_and(|after| after.await_node_pods == Some(false))
    }

    /// Whether the plan uncordons a node after its Job, without waiting for a reboot.
    #[must_use]
    pub fn may_miss_reboot(&self) -> bool {
        self.job(JobStep::Maintenance).is_some()
            && self.wait_for() != WaitFor::Reboot
            && self.then() == Some(Then::Uncordon)
    }

    /// Whether the plan only has the reboot component reboot the nodes that it has labelled.
    #[must_use]
    pub fn reboots_if_required(&self) -> bool {
        let key = names::REBOOT_REQUIRED;
        let is_signal = self.nodes.when.iter().any(|signal| signal.label.as_deref() == Some(key));
        let is_selected = self.nodes.selector.as_ref().is_some_and(|selector| {
            selector.match_labels.contains_key(key)
                || selector.match_expressions.iter().any(|it| it.key == key)
        });
        (is_signal || is_selected) && self.leaves_reboot_to_machine()
    }

    fn leaves_reboot_to_machine(&self) -> bool {
        self.wait_for() == WaitFor::Reboot
            && !self.always_reboots()
            && self.job(JobStep::Maintenance).is_none()
    }

    /// Returns how long an empty node is out of load balancers before its maintenance begins.
    #[must_use]
    pub fn leave_load_balancers(&self) -> Option<SignedDuration> {
        self.after_drain.as_ref()?.leave_load_balancers.as_ref().map(PlanDuration::value)
    }

    /// Returns how long the maintenance of a node may take.
    #[must_use]
    pub fn maintenance_timeout(&self) -> PlanDuration {
        let written = self.timeouts.as_ref().and_then(|timeouts| timeouts.maintenance.clone());
        written.unwrap_or_else(|| PlanDuration::minutes(60))
    }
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
            return Some(replacement::NEEDS_LABEL);
        }
        let has_drain_fields = self.pods.as_ref().is_some_and(steers_evictions)
            || self.jobs.is_some()
            || self.on_node_timeout.is_some()
            || self.timeouts.as_ref().is_some_and(|it| it.operator.is_some() || it.termination.is_some())
            || self.pace.as_ref().is_some_and(|it| it.order.is_some() || it.await_capacity.is_some())
            || after_drain.await_volumes_detached.is_some()
            || after_drain.leave_load_balancers.is_some()
            || after_drain.then == Some(Then::KeepCordoned);
        has_drain_fields.then_some(replacement::NO_DRAIN_FIELDS)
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
