//! The state machine of a node's maintenance.
//!
//! A good reboot passes these states. The node is drained at 22:00, and its maintenance is `Empty`. All gates are open, so the plan
//! labels the node, and it is `Requested`. At 22:03 the node has a new boot ID and is Ready: it is `Returning`. Ten seconds after its
//! DaemonSet pods are Ready, the status says that the node is done, and it is `Releasing`. The next patch ends the claim and the cordon.
//! The node is then `Watched`, and at 23:04 its maintenance is `Over`.
//!
//! The [`status`] of the plan stores the state while the plan waits for the node, and the [`record`] on the Node stores it afterwards.
//! Both stores are needed, because a plan or a Node can vanish. Each decision does the same for each maintenance:
//!
//! 1. `maintenance_steps/look/` gathers the evidence about the machine. A look also does what stays within a state: it notes restarts, and runs Jobs.
//! 2. [`next`] maps the state, the evidence and the time to the next state and its effect. **Read this function first.**
//! 3. `maintenance_steps/write/` carries out the effect, and [`state`] stores the state.
//!
//! A new maintenance can begin while an earlier one has failed or is watched. It inherits that failure and that watch.
//!
//! [`marks`] reads the record of a Node, and [`request`] its request. [`stop`] says which plans a failure stops, and how it ends.
//! `docs/reference/drainplan.md#the-states-of-a-maintenance` draws the states.

pub mod marks;
pub mod next;
pub mod record;
pub mod request;
pub mod state;
pub mod status;
pub mod stop;
