//! The connection to the API server.
//!
//! kube's own client only speaks HTTP/1.1. There a dead connection looks like a slow server, for example one that waits for
//! an admission webhook. This client speaks HTTP/2 and sends pings. So it notices in seconds when a machine has lost power
//! or a load balancer has dropped the connection, and can still wait for a slow response.

mod batched_reads;
mod client;
mod credential_errors;
mod credentials;
mod exec_plugin;
mod identity;
mod kubeconfig;
mod kuberc;
mod oidc;
mod overrides;
mod own_task;
mod proxy;
mod resolver;
mod session;
mod stalls;
mod target;
mod url_password;
pub(crate) mod url_path;
pub(crate) mod web;

pub use client::Pings;
pub(crate) use kubeconfig::NoConfiguration;
pub(crate) use overrides::Overrides;
pub use target::{Access, Target};
