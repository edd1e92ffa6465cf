//! What is in the cluster: nodes, pods, budgets and owners as small structs with shared strings.
//!
//! Watch events and files fill a [`Cluster`] through the same functions, so live and offline answers are equal.
//!
//! | file | content |
//! | --- | --- |
//! | `node.rs` `pod.rs` `pdb.rs` `workload.rs` `volumes.rs` | the structs, with the fields that drainplan reads |
//! | `wire/` | the JSON of the API server, decoded into these structs |
//! | `index.rs` | [`Cluster`]: finds pods by node, by budget and by owner |
//! | `observe.rs` | applies watch events to a [`Cluster`] |
//! | `systems.rs` | what is known about single operators, such as Longhorn |
//! | `peers.rs` | recognizes kured and system-upgrade-controller |
//! | `files/` | fills a [`Cluster`] from YAML and JSON files |
//! | `leases.rs` | what the controller publishes in its Lease |
//! | `dump/` | what `kubectl drainplan dump` writes into such a file |

mod admission;
mod autoscaler_queries;
mod avoiding_pods;
mod claim;
mod clouds;
mod devices;
mod drain_sign;
mod dump;
mod files;
mod git_manager;
mod index;
mod intermediaries;
mod interner;
#[cfg(test)]
mod job_tests;
mod karpenter;
mod kind;
mod labels;
pub mod leases;
mod list_progress;
mod local_volume;
mod moves;
mod neighbour_queries;
mod news;
mod node;
mod node_autoscalers;
mod node_indexes;
mod node_pool;
mod node_queries;
mod node_writes;
mod object;
mod observe;
mod pdb;
mod peers;
mod placement;
mod pod;
mod pod_autoscalers;
mod pod_indexes;
mod pods_by_label;
mod resources;
mod revisions;
mod scaled_up;
mod selector_index;
mod startup;
mod surge_index;
mod systems;
#[cfg(test)]
mod tests;
mod unread;
mod volume_users;
mod volumes;
mod webhook_scope;
mod wire;
mod workload;

pub use admission::{Admission, ClosedWebhook, Quota};
pub use claim::Claim;
pub use clouds::Cloud;
pub use devices::Devices;
pub use drain_sign::DrainSign;
pub use drain_sign::{FOREIGN_DRAIN, REMOVAL_TAINTS};
pub use dump::{Dump, DumpedKind, Need};
pub use files::{
    Accept, FileError, Files, Manifest, Notes, adapted_manifests, manifests, only_plan, read_text, text_of,
    yaml_documents,
};
pub use git_manager::GitManager;
pub use index::Cluster;
pub use intermediaries::{Intermediaries, LoadBalancer, RevisionService, Webhook};
pub use karpenter::{Karpenter, Machine, NODE_POOL, NodeBudget, NodeClaim, Refusal};
pub use kind::ObjectKind;
pub use labels::value_of;
pub use labels::{Labels, Operator, Requirement, SameAs, Selector, Text};
pub use list_progress::BadObject;
pub use local_volume::{LocalKind, LocalVolume};
pub use news::News;
pub use node::{Cordon, MAINTENANCE_CONDITIONS, Namespace, Node, NodeCondition, OUT_OF_SERVICE, Taint, ZONE};
pub use node_pool::NodePool;
pub use object::Object;
pub use observe::{ObjectEvent, ObservedObject, is_older_version};
pub use pdb::{Amount, BudgetKey, Pdb, PdbStatus, UnhealthyPolicy};
pub use peers::{is_kured, runs_kured};
pub use placement::{HostPort, NodeTerm, Placement, PodTerm, Spread, Toleration, Unmodelled};
pub use pod::{
    ContainerTrouble, Deletion, JOB_FINALIZER, Move, Mover, OwnerRef, Pod, PodKey, PodPhase, PreStop,
    Protection, RestartPolicy, Running, Start,
};
pub use pod_autoscalers::{Autoscaler, Autoscalers, ScaleTarget};
pub use pod_indexes::PodsOfOwner;
pub use resources::{DEVICE_MARK, Resources, Specified, quantity};
pub use selector_index::SelectorIndex;
pub use startup::Startup;
pub use systems::{SingleInstance, System};
pub use unread::Unread;
pub use volume_users::VolumeUsers;
pub use volumes::{PersistentVolume, VolumeAttachment, Volumes};
pub use wire::{DeviceObjects, Kind, Watched, WireObject, go_duration, kinds, placement_of};
pub use workload::{DaemonSet, Job, Ordinals, Scale, Surge, Workload, WorkloadKind};
