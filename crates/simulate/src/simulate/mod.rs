//! A simulated cluster and clock, with the controller in it. `make simulate NAME=fuzz` searches for errors with it.
//!
//! The controller runs the same [`drainplan_planner::planner::decide`] and [`drainplan_planner::reconciler::Reconciler`] as in production. Around it
//! are simple models of the API server, the disruption controller, the controllers that create pods, the scheduler and the
//! kubelets. A seed and a list of `ScenarioStep`s determine all events, so every simulation can be repeated.
//!
//! The way through the files:
//!
//! | file | content |
//! | --- | --- |
//! | `setup.rs` `trace.rs` | what goes in (objects) and what comes out, as data |
//! | `load.rs` `rewind.rs` `case.rs` | a copy of a real cluster instead of new objects, the way back to its start, and what it leaves open |
//! | `store.rs` `server.rs` `admission.rs` | the API server: its objects, its responses, and its quotas and webhooks |
//! | `state.rs` `components.rs` `process.rs` `call.rs` | the state of everything else, and the events to come |
//! | `disruption.rs` `surges.rs` `helper.rs` `workloads.rs` `operators.rs` `databases.rs` `scheduler.rs` `room.rs` `new_nodes.rs` `node_images.rs` `machines.rs` `kubelet.rs` `volumes.rs` | the components of the cluster |
//! | `karpenter.rs` `karpenter_state.rs` `karpenter_pools.rs` `karpenter_machines.rs` `karpenter_holds.rs` `karpenter_drain.rs` | Karpenter: its loop, its NodePools, their new machines, the nodes that it leaves alone, and its drain |
//! | `process_start.rs` `process_stop.rs` `calls.rs` `watches.rs` | the controller's processes, their requests and watches |
//! | `maintenance.rs` `nodes.rs` | the maintenance of drained nodes |
//! | `provider.rs` | what a cloud provider does to nodes and pods, without a plan |
//! | `faults/` | scenarios: what people, machines and networks do, with an imitated autoscaler and Longhorn. Only with the feature `faults`, which tests turn on |
//! | `world.rs` | [`World`]: handles one event after the other |

mod admission;
mod call;
mod calls;
mod case;
mod components;
mod databases;
mod disruption;
#[cfg(any(test, feature = "faults"))]
mod faults;
mod helper;
mod idle_drains;
mod karpenter;
mod karpenter_drain;
mod karpenter_holds;
mod karpenter_machines;
mod karpenter_pools;
mod karpenter_state;
mod kubelet;
mod load;
mod machines;
mod maintenance;
mod new_nodes;
mod node_images;
mod nodes;
mod operators;
mod owners;
mod process;
mod process_start;
mod process_stop;
mod provider;
mod rewind;
mod room;
mod scheduler;
mod server;
mod setup;
mod state;
mod store;
mod surges;
#[cfg(test)]
mod tests;
mod trace;
mod volumes;
mod watches;
mod workloads;
mod world;

pub use call::CallKind;
pub use case::{Case, Doubt, Doubts, Extremes};
pub(crate) use components::Refusal;
#[cfg(any(test, feature = "faults"))]
pub use faults::{CallFault, DrainPolicy, Longhorn, NewPods, PlanEdit, ScenarioStep, StorageNode, Update};
pub(crate) use karpenter_state::{Drift, Hold, Report, Unplaceable};
pub use load::PodTimes;
pub(crate) use new_nodes::NEW_NODE;
pub use process::{Process, Stream};
pub(crate) use provider::karpenter_timeout;
pub(crate) use rewind::Rewindable;
pub use setup::{
    BudgetSetup, Delay, MaintenanceSetup, MoveStrategy, NodeSetup, OperatorSetup, OwnerKind, Span, Template,
    Timing, Work, WorkloadSetup,
};
pub use store::Store;
pub use trace::TraceEvent;
pub use world::World;
