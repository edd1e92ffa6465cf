//! What drainplan knows: the custom resource in [`api`], and the objects of a cluster in [`cluster`].
//!
//! This crate is an inner part of `drainplan`. Other programs use `drainplan::api`.

pub mod api;
pub mod cluster;
