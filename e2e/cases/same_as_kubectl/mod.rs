//! Runs the same command line with `kubectl drain` and with `kubectl drainplan drain`, on two nodes with the same pods.

mod flags;
mod kubeconfigs;
pub(super) mod servers;
mod twin;

use flags::drains_as_kubectl_drain_does;
use kubeconfigs::connects_as_kubectl_does;

use super::case::{Case, own};

pub fn cases() -> Vec<Case> {
    vec![own!(drains_as_kubectl_drain_does), own!(connects_as_kubectl_does)]
}
