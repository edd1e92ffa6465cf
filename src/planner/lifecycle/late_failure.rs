//! Nodes that fail after they were done: a canary breaks, or a Job reboots its machine too late.

use jiff::{SignedDuration, Timestamp};

use super::transition::{self, Next};
use crate::api::{DrainPlanSpec, JobStep, NodePhase, NodeReason, Then, WaitFor, after};
use crate::cluster::Text;
use crate::planner::context::Context;
use crate::planner::cordon::{keepers, release};
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::state::plan_state::{NodeState, has_changed};

/// How long the cordon of a failed node is tried.
const CORDON_TIME: SignedDuration = SignedDuration::from_secs(30);
/// For so long after its uncordon, the reboot of a node counts as the work of its Job.
const AFTERMATH: SignedDuration = SignedDuration::from_mins(10);

/// Cordons a node that fails by `deadline`. Returns whether the node is cordoned, or `None` while that is tried.
///
/// The cordon comes before the failure, because a plan that has ended changes only the nodes that it has claimed.
pub fn cordon(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    name: &str,
    state: &NodeState,
    deadline: Timestamp,
) -> Option<bool> {
    let Some(node) = ctx.cluster.node(name).filter(|node| *node.uid == *state.uid) else {
        return Some(false);
    };
    if keepers::is_left(node) {
        return Some(true);
    }
    // A controller that was away at the deadline still tries once.
    draft.requests.push(release::leave_cordoned(node, draft.name(), ctx.now));
    (!ctx.is_before(after(deadline, CORDON_TIME))).then_some(node.unschedulable)
}

/// Whether the plan uncordons a node after its Job, without waiting for a reboot.
pub fn may_miss_reboot(spec: &DrainPlanSpec) -> bool {
    spec.job(JobStep::Maintenance).is_some()
        && spec.wait_for() != WaitFor::Reboot
        && spec.then() == Some(Then::Uncordon)
}

/// Fails the nodes that reboot soon after their Job. The next nodes would reboot with pods on them too.
pub fn find_reboots(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if !may_miss_reboot(&draft.plan.spec) {
        return;
    }
    let uid = draft.uid();
    let mut rebooted: Vec<(Text, NodeState, Timestamp)> = Vec::new();
    for (name, state) in draft.state.nodes.iter_mut().filter(|(_, state)| state.phase == NodePhase::Done) {
        let until = after(state.finished_at.unwrap_or_default(), AFTERMATH);
        let boot_id = ctx.cluster.node(name).map_or("", |node| &node.boot_id);
        match ctx.taken.holders.get(name) {
            // Another plan may reboot the node.
            Some(holder) if holder.uid != uid => state.maintenance.last_boot_id = None,
            None if ctx.now < until && has_changed(state.maintenance.last_boot_id.as_deref(), boot_id) => {
                rebooted.push((name.clone(), state.clone(), until));
            }
            Some(_) | None => {}
        }
    }
    for (name, mut state, until) in rebooted {
        if let Some(stays) = cordon(draft, ctx, &name, &state, until) {
            state.maintenance.left_cordoned = stays;
            let failure =
                Next::Fail(NodeReason::MaintenanceJobFailed, messages::rebooted_after_job(&name, stays));
            transition::apply(&mut draft.state, &name, state, failure, ctx.now);
        }
    }
}
