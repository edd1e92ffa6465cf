//! Objects as the API server sends them. Only the fields that drainplan reads are decoded. Most objects are JSON. Pods are
//! also read from protobuf, which `controller/transport/protobuf` does through the same structs.
//!
//! The types of `k8s-openapi` decode every field, also `managedFields`, which is 40 % of a pod. With 150,000 pods of
//! 8 KB in pages of 500 they need four times as much CPU time and 1.2 times as much memory:
//!
//! | types | CPU time of the list | peak memory | CPU time of a watch event |
//! | --- | --- | --- | --- |
//! | these | 11 s | 148 MiB | 77 µs |
//! | `k8s-openapi` | 45 s | 174 MiB | 288 µs |
//! | `k8s-openapi`, one bad object does not stop the others | 52 s | 177 MiB | 321 µs |
//! | `k8s-openapi` in `kube`'s `DeserializeGuard` | 95 s | 171 MiB | 949 µs |

mod devices;
pub mod go_duration;
mod host_paths;
mod lifecycle;
mod meta;
mod node;
mod node_features;
mod object;
mod pdb;
mod placement;
mod pod;
mod read_fields;
mod resources;
mod selector;
mod sidecars;
mod volumes;
mod watched;
mod workload;

pub use devices::DeviceObjects;
pub(super) use devices::is_of_kind;
pub(super) use meta::uid_or_name;
pub use object::{WireObject, placement_of};
pub(super) use read_fields::{read_fields, read_fields_of_plan};
pub(crate) use selector::{label_problem, selector_of};
pub use watched::{Kind, Watched, kinds};
