//! What drainplan knows: the custom resource in [`api`], and the objects of a cluster in [`cluster`].
//!
//! This crate is a part of `drainplan`, which exports its modules. Other programs use `drainplan::api`.

pub mod api;
pub mod cluster;
