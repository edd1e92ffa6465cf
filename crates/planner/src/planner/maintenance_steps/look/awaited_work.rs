//! Whether the work that `afterDrain.waitFor` names has been done on a node.

use drainplan_model::api::{DrainPlanSpec, Message, NodeStage, WaitFor, names};
use drainplan_model::cluster::Node;

use crate::planner::messages;
use crate::planner::stored::plan_state::NodeState;

/// The state of the work, with a sentence for the status.
pub enum AwaitedWork {
    Done(String),
    Missing(NodeStage, Message),
}

impl AwaitedWork {
    /// Looks at a node. `is_complete` means that the Job has said that its update needs no reboot and no upgrade.
    pub fn on(plan: &str, spec: &DrainPlanSpec, node: &Node, state: &NodeState, is_complete: bool) -> Self {
        let target = state.target_version(spec);
        match spec.wait_for() {
            WaitFor::Nothing if spec.has_maintenance() => Self::Done("maintained by Jobs".to_owned()),
            WaitFor::Nothing => Self::Done("the plan no longer waits for maintenance".to_owned()),
            WaitFor::Release => match node.annotations.get(names::RELEASE).map(AsRef::as_ref) {
                Some(released) if released == plan => Self::Done("released".to_owned()),
                other => {
                    Self::Missing(NodeStage::AwaitingRelease, messages::not_released(&node.name, plan, other))
                }
            },
            WaitFor::Deletion | WaitFor::Replacement => {
                Self::Missing(NodeStage::AwaitingDeletion, "waits for the deletion of the Node object".into())
            }
            WaitFor::Reboot if state.has_rebooted(node) => Self::Done("rebooted".to_owned()),
            WaitFor::Reboot if is_complete && !spec.always_reboots() => {
                Self::Done("the Job needed no reboot".to_owned())
            }
            WaitFor::Reboot => {
                Self::Missing(NodeStage::AwaitingReboot, messages::not_rebooted(&node.boot_id).into())
            }
            WaitFor::Upgrade if state.has_awaited_restart(spec, node) => Self::Done(messages::upgraded(
                state.kubelet_version.as_deref().unwrap_or_default(),
                &node.kubelet_version,
            )),
            WaitFor::Upgrade if is_complete && target.is_none() => {
                Self::Done("the Job needed no upgrade".to_owned())
            }
            WaitFor::Upgrade => Self::Missing(
                NodeStage::AwaitingUpgrade,
                messages::not_upgraded(&node.kubelet_version, target, is_complete).into(),
            ),
        }
    }

    pub fn is_done(&self) -> bool {
        matches!(self, Self::Done(_))
    }
}
