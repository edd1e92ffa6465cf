//! The flags of `drain`. Names, defaults and meaning are those of `kubectl drain`.

use clap::{Args, ValueEnum};
use drainplan_model::api::IntOrPercent;

use super::go_flags::Switch as _;
use super::label_selector::PodLabels;
use super::timeout::Timeout;

/// Arguments of `drain`.
#[derive(Debug, Args)]
#[allow(clippy::struct_excessive_bools, reason = "these are flags")]
pub struct Drain {
    /// Names of the nodes.
    #[arg(value_name = "NODE", required_unless_present = "selector", value_parser = node_name)]
    pub nodes: Vec<String>,
    /// Drain the nodes with these labels, such as pool=workers.
    #[arg(short = 'l', long, value_name = "SELECTOR")]
    selector: Option<String>,
    /// Drain a node even if it has DaemonSet pods, which stay.
    #[arg(long, switch = ())]
    pub ignore_daemonsets: bool,
    /// Also evict pods with data in emptyDir or hostPath volumes. Their replacements do not get that data.
    #[arg(long, switch = ())]
    pub delete_emptydir_data: bool,
    /// Also evict pods without a controller, which nothing replaces.
    #[arg(long, switch = ())]
    pub force: bool,
    /// Time for each pod to end; -1 is its own grace period.
    #[arg(long, value_name = "SECONDS", default_value_t = -1, allow_negative_numbers = true)]
    pub grace_period: i64,
    /// Give up on a node after this time; 0s is no limit.
    #[arg(long, value_name = "DURATION", default_value = "0s")]
    pub timeout: Timeout,
    /// Evict only the pods with these labels, such as app=web.
    #[arg(long, value_name = "SELECTOR")]
    pub pod_selector: Option<PodLabels>,
    /// Ignore pods whose deletion is this overdue; 0 is never.
    #[arg(long, value_name = "SECONDS", default_value_t = 0, allow_negative_numbers = true)]
    pub skip_wait_for_delete_timeout: i32,
    /// Delete the pods, which ignores PodDisruptionBudgets.
    #[arg(long, switch = ())]
    pub disable_eviction: bool,
    /// Change nothing: client only reads, and server tries the evictions.
    #[arg(long, value_enum, value_name = "HOW", hide_default_value = true, hide_possible_values = true, num_args = 0..=1, require_equals = true, default_value = "none", default_missing_value = "client")]
    pub dry_run: DryRun,
    /// Uncordon at the end, unless a person or a fault keeps the node out.
    #[arg(long, switch = ())]
    pub uncordon: bool,
    /// Nodes at once, such as 2 or 25% [default: all, up to 200].
    #[arg(long, value_name = "N", value_parser = node_limit, allow_negative_numbers = true)]
    pub concurrency: Option<IntOrPercent>,
    /// All commands read in pages of a good size.
    #[arg(long = "chunk-size", hide = true, allow_negative_numbers = true)]
    _chunk_size: Option<i64>,
}

/// What `drain --dry-run` does. Earlier versions of kubectl had a boolean here.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum DryRun {
    #[value(aliases = ["false", "False", "FALSE", "f", "F", "0"])]
    None,
    #[value(aliases = ["true", "True", "TRUE", "t", "T", "1"])]
    Client,
    Server,
}

impl Drain {
    /// Returns the selector. An empty one is none.
    pub fn selector(&self) -> Option<&str> {
        self.selector.as_deref().filter(|selector| !selector.trim().is_empty())
    }

    /// Checks that either names or a selector say which nodes to drain.
    pub fn check(&self) -> Result<(), &'static str> {
        match (self.nodes.is_empty(), self.selector()) {
            (true, None) => Err("--selector is empty, and would select every node of the cluster"),
            (false, Some(_)) => Err("write either names of nodes or --selector"),
            _ => Ok(()),
        }
    }
}

pub fn node_limit(text: &str) -> Result<IntOrPercent, &'static str> {
    let limit = text.parse::<IntOrPercent>().ok().filter(|limit| limit.of(100) > Some(0));
    limit.ok_or(
        "write a number of nodes from 1 on, such as 2, or a whole percentage from 1% to 100%, such as 25%",
    )
}

/// Returns the name of a node, which may be written as `node/NAME`.
fn node_name(text: &str) -> Result<String, String> {
    let is_node = |kind: &str| matches!(kind.to_lowercase().as_str(), "node" | "nodes" | "no");
    match text.rsplit_once('/') {
        None if text.is_empty() => Err("the name of the node is empty".to_owned()),
        None => Ok(text.to_owned()),
        Some((kind, name)) if is_node(kind) && !name.is_empty() => Ok(name.to_owned()),
        Some((kind, _)) => Err(format!("drain takes nodes, not {kind}")),
    }
}
