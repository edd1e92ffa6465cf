//! The tests that need the harness, but no control plane.

mod gitops;
mod reasons;
mod reference;
mod schedule;
