//! Types of conditions.

/// Whether the plan has completed.
pub const READY: &str = "Ready";
/// Present, and True, while the plan runs.
pub const RECONCILING: &str = "Reconciling";
/// Present, and True, when the plan cannot go on until a person changes something.
pub const STALLED: &str = "Stalled";
/// Whether a pod waits for something that time alone does not resolve; the message names the budgets.
pub const DRAIN_BLOCKED: &str = "DrainBlocked";
/// Whether a window is open. Present when the plan has windows or exclusions.
pub const WINDOW_OPEN: &str = "WindowOpen";
/// Whether no more nodes are unhealthy than `pace.maxUnhealthyNodes` allows. Present until the plan ends.
pub const NODES_HEALTHY: &str = "NodesHealthy";
/// Whether all checks pass now. Present when the plan has checks, until it ends.
pub const CHECKS_PASSED: &str = "ChecksPassed";
/// Whether no node is blocked. Present while `preflightOnly` is true, and while a plan waits for a run that would be blocked.
pub const PREFLIGHT_PASSED: &str = "PreflightPassed";

/// The reason of `Stalled` while a node of the last run is not back from its maintenance.
pub const NODE_NOT_BACK: &str = "NodeNotBack";
/// The reason of `Ready` while no node needs a standing plan.
pub const NOTHING_NEEDED: &str = "NothingNeeded";
/// A plan for Karpenter that runs once waits for its first drifted node.
pub const AWAITING_DRIFT: &str = "AwaitingDrift";
/// The reason of `Ready` while a standing plan may take none of the nodes that need it.
pub const NODES_HELD: &str = "NodesHeld";
/// The reason of `Ready` while a standing plan pauses after its last run.
pub const AWAITING_RETRY: &str = "AwaitingRetry";
