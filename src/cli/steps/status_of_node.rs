//! `status NODE` stands for another command: `nodes NODE`, or with `--watch` the status of the plan that holds the node.

use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::Claim;
use kube::Api;

use crate::cli::args::{Command, Global, Nodes, Status};
use crate::cli::read::live::Live;
use crate::cli::read::source::whole_name;
use crate::controller::transport::connection::url_path::segment;

/// Returns that command, if the name is that of a node and of no plan. Any error is left to `status`.
pub async fn instead(global: &Global, status: &Status) -> Option<Command> {
    let name = status.plan.as_deref()?;
    let live = Live::connect(global).await.ok()?;
    let written = name.strip_prefix("node/");
    if written.is_none()
        && !matches!(
            Api::<DrainPlan>::all(live.once()).get_metadata_opt(segment(name).ok()?).await,
            Ok(None) | Err(kube::Error::Api(_))
        )
    {
        return None;
    }
    let cluster = live.read_nodes().await.ok()?;
    let node = cluster.node(whole_name(&cluster, written.unwrap_or(name)).ok()?)?;
    if !status.watch {
        return Some(Command::Nodes(Nodes {
            names: vec![node.name.to_string()],
            selector: None,
            overdue: None,
        }));
    }
    let plan = Claim::on(node).filter(|claim| claim.expires.is_none()).map(|claim| claim.plan.to_owned());
    Some(Command::Status(Status { plan, ..*status }))
}
