//! The result of `drain`: what state each node is in.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{DrainPlanStatus, NodePhase, NodeStatus};
use futures::{StreamExt as _, stream};
use k8s_openapi::api::core::v1::Node;
use kube::Api;
use serde::Serialize;

use crate::cli::args::Global;
use crate::cli::terminal::output::{Exit, Outcome};

/// How many nodes are read at the same time.
const MAX_PARALLEL: usize = 32;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub struct DrainReport {
    nodes: Vec<DrainedNode>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct DrainedNode {
    name: String,
    drained: bool,
    /// Whether the node is cordoned at the end.
    cordoned: bool,
    pods_evicted: i32,
    pods_left: i32,
    message: String,
    #[serde(skip)]
    state: Undrained,
}

/// What has become of a node that is not drained.
#[derive(Debug, PartialEq, Eq)]
enum Undrained {
    Untouched,
    Started,
    Deleted,
}

impl DrainReport {
    /// Returns the state of all nodes: those that were not touched, and those of the plan.
    pub fn new(
        refused: &BTreeMap<String, String>,
        nodes: &[String],
        status: Option<&DrainPlanStatus>,
        cordoned_before: &BTreeSet<String>,
        uncordons: bool,
    ) -> Self {
        let untouched = |name: &String, message: &str| DrainedNode {
            name: name.clone(),
            drained: false,
            cordoned: cordoned_before.contains(name),
            pods_evicted: 0,
            pods_left: 0,
            message: message.to_owned(),
            state: Undrained::Untouched,
        };
        let refused = refused.iter().map(|(name, problem)| untouched(name, problem));
        let known: BTreeMap<&str, &NodeStatus> =
            status.iter().flat_map(|status| &status.nodes).map(|node| (node.name.as_str(), node)).collect();
        let is_done = |name: &String| status.is_some_and(|status| status.more_done.has(name));
        let of_plan = nodes.iter().map(|name| match known.get(name.as_str()) {
            Some(node) if node.phase != NodePhase::Pending => DrainedNode {
                drained: node.phase == NodePhase::Done,
                cordoned: cordoned_before.contains(name) || (!uncordons && node.started_at.is_some()),
                pods_evicted: node.pods_evicted,
                pods_left: node.pods_left,
                state: if node.started_at.is_some() { Undrained::Started } else { Undrained::Untouched },
                ..untouched(name, node.message.as_deref().unwrap_or_default())
            },
            None if is_done(name) => {
                let cordoned = !uncordons || cordoned_before.contains(name);
                DrainedNode { drained: true, cordoned, ..untouched(name, "") }
            }
            other => untouched(name, other.and_then(|node| node.message.as_deref()).unwrap_or("not started")),
        });
        Self { nodes: refused.chain(of_plan).collect() }
    }

    /// Adds how many pods the nodes have that were not touched.
    pub fn with_untouched(mut self, pods: &BTreeMap<String, usize>) -> Self {
        for node in self.nodes.iter_mut().filter(|node| !node.drained && node.state == Undrained::Untouched) {
            node.pods_left = pods.get(&node.name).map_or(0, |pods| i32::try_from(*pods).unwrap_or(i32::MAX));
        }
        self
    }

    /// Reads what has become of the nodes that are not drained. A cordon may have been refused, and a node may be gone.
    ///
    /// With `--uncordon` it reads the drained nodes too, because a person or a plan may keep them cordoned.
    pub async fn look_at_nodes(&mut self, nodes: &Api<Node>, uncordons: bool) {
        let unclear = self
            .nodes
            .iter_mut()
            .filter(|node| if node.drained { uncordons } else { node.state == Undrained::Started });
        let looks = unclear.map(|node| async move {
            if let Ok(found) = nodes.get_opt(&node.name).await {
                if found.is_none() {
                    node.state = Undrained::Deleted;
                }
                node.cordoned = found.and_then(|found| found.spec?.unschedulable).unwrap_or(false);
            }
        });
        stream::iter(looks).buffer_unordered(MAX_PARALLEL).collect::<()>().await;
    }

    /// Returns the outcome of the command. The table has the nodes that are not drained, and after an interruption all.
    pub fn outcome(&self, global: &Global, is_interrupted: bool) -> anyhow::Result<Outcome> {
        let exit = match self.nodes.iter().all(|node| node.drained) {
            true => Exit::Success,
            false if is_interrupted => Exit::Error,
            false => Exit::Blocked,
        };
        Outcome::of(global.output, self, exit, || {
            let unclear =
                |node: &&DrainedNode| is_interrupted || (!node.drained && node.state != Undrained::Untouched);
            self.nodes
                .iter()
                .filter(unclear)
                .map(|node| node.sentence(&global.connection.cluster_flags()))
                .collect()
        })
    }
}

impl DrainedNode {
    /// Says what state the node is in.
    fn sentence(&self, cluster_flags: &str) -> String {
        let name = &self.name;
        let back = format!("kubectl uncordon {name}{cluster_flags} puts it back into service");
        match (self.drained, self.cordoned) {
            _ if self.state == Undrained::Deleted => {
                format!("node/{name} is gone: it was deleted while it was drained\n")
            }
            (true, true) => format!("node/{name} is drained and cordoned\n"),
            (true, false) => format!("node/{name} was drained and is in service again\n"),
            (false, true) if self.state == Undrained::Started => {
                format!("node/{name} is cordoned and still has {}; {back}\n", pods(self.pods_left))
            }
            (false, false) if self.state == Undrained::Started => {
                format!("node/{name} is in service and still has {}\n", pods(self.pods_left))
            }
            (false, _) => format!("node/{name} was not touched: {}\n", self.message),
        }
    }
}

fn pods(count: i32) -> String {
    if count == 1 { "1 pod".to_owned() } else { format!("{count} pods") }
}
