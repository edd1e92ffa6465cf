//! All end-to-end cases, with one file for each theme.

mod answers;
mod bounded;
mod command_limits;
mod dead_nodes;
mod deletions;
mod drain_command;
mod endings;
mod explained;
mod forecasts;
mod gates;
mod gentle;
mod gitops;
mod lasting;
mod maintenance;
mod metrics;
mod network;
mod operators;
mod own_pod;
mod ownership;
mod pace;
mod pod_gc;
mod pods;
mod reasons;
mod reboots;
mod refusals;
mod released;
mod removal;
mod restart;
mod rights;
mod rules;
mod runs;
mod spellings;
mod storm;
mod surge;
mod together;
mod versions;
mod windows;

use std::time::Duration;

use anyhow::{Context as _, Result};
use drainplan::api::{DrainPlanStatus, NodeStatus, WaitingPod};
use serde_json::{Value, json};

use crate::runner::Case;

/// Timeout for everything that a case waits for.
const TIMEOUT: Duration = Duration::from_mins(2);

/// Returns all cases, by number.
pub fn all() -> Vec<Case> {
    let themes = [
        answers::cases(),
        bounded::cases(),
        gentle::cases(),
        gitops::cases(),
        explained::cases(),
        forecasts::cases(),
        pods::cases(),
        lasting::cases(),
        own_pod::cases(),
        ownership::cases(),
        dead_nodes::cases(),
        deletions::cases(),
        drain_command::cases(),
        command_limits::cases(),
        endings::cases(),
        restart::cases(),
        reasons::cases(),
        reboots::cases(),
        refusals::cases(),
        released::cases(),
        removal::cases(),
        rights::cases(),
        pace::cases(),
        gates::cases(),
        pod_gc::cases(),
        rules::cases(),
        runs::cases(),
        together::cases(),
        versions::cases(),
        windows::cases(),
        maintenance::cases(),
        metrics::cases(),
        operators::cases(),
        network::cases(),
        spellings::cases(),
        storm::cases(),
        surge::cases(),
    ];
    let mut all: Vec<Case> = themes.into_iter().flatten().collect();
    all.sort_by_key(|case| case.number);
    all
}

/// Returns the spec of a plan over these nodes.
fn over(nodes: &[String], node_timeout: &str, then: &str) -> Value {
    json!({"nodes": {"names": nodes}, "timeouts": {"node": node_timeout}, "afterDrain": {"then": then}})
}

/// Returns the status of a node.
fn report<'a>(status: &'a DrainPlanStatus, node: &str) -> Result<&'a NodeStatus> {
    status.nodes.iter().find(|it| it.name == node).with_context(|| format!("node {node} is not reported"))
}

/// Returns the status of a waiting pod.
fn waiting<'a>(node: &'a NodeStatus, pod: &str) -> Result<&'a WaitingPod> {
    let found = node.waiting().find(|it| it.pod == pod);
    found.with_context(|| format!("pod {pod} is not reported on {}: {:?}", node.name, node.waiting))
}

/// A case that runs at the same time as others.
macro_rules! shared {
    ($number:literal, $name:ident) => {
        crate::runner::Case {
            number: $number,
            name: stringify!($name),
            alone: false,
            own_cluster: false,
            slow: false,
            run: |env| Box::pin($name(env)),
        }
    };
}

/// A case that runs alone, because it disturbs the shared cluster.
macro_rules! alone {
    ($number:literal, $name:ident) => {
        crate::runner::Case {
            number: $number,
            name: stringify!($name),
            alone: true,
            own_cluster: false,
            slow: false,
            run: |env| Box::pin($name(env)),
        }
    };
}

/// A case with a cluster of its own.
macro_rules! own {
    ($number:literal, $name:ident) => {
        crate::runner::Case { own_cluster: true, ..super::shared!($number, $name) }
    };
}

/// A case that takes minutes.
macro_rules! slow {
    ($number:literal, $name:ident) => {
        crate::runner::Case { slow: true, ..super::shared!($number, $name) }
    };
}

pub(crate) use {alone, own, shared, slow};
