//! `kubectl drainplan resume --accept`: lists the nodes that hold a plan, asks, and takes them as they are.

use anyhow::{Context as _, bail};
use drainplan_model::api::words::count;
use drainplan_model::api::{DrainPlan, DrainPlanStatus, StallReason, names};
use drainplan_model::cluster;
use drainplan_planner::planner::Acceptance;
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Node;
use kube::Api;
use kube::api::Patch;
use serde_json::json;

use crate::cli::args::Global;
use crate::cli::read::live::Live;
use crate::cli::read::plans;
use crate::cli::read::source::Source;
use crate::cli::steps::change_plan;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Outcome, confirm, say};
use crate::cli::terminal::table::{self, paragraph};
use crate::controller::transport::connection::url_path::segment;

/// How often a node is read again that somebody else has changed meanwhile.
const ATTEMPTS: usize = 5;

pub async fn run(global: &Global, name: &str, yes: bool) -> anyhow::Result<Outcome> {
    let source = Source::open_unchecked(global).await?;
    let Source::Live(live) = &source else { bail!("plans are in a cluster: remove --from") };
    say(global.output, &live.context_line());
    let plan = plans::get(live, name).await?;
    let all = source
        .plans()
        .await?
        .context("you may not list DrainPlans, so it is not known which nodes have a fault")?;
    let all: Vec<DrainPlan> = plans::Known::readable(all).plans;
    let judge = |node: &cluster::Node| Acceptance::of(&plan, &all, node, Timestamp::now());
    let nodes = live.read_nodes().await?;
    let listed: Vec<Acceptance> = nodes.nodes().filter_map(|node| judge(node)).collect();
    let problems = plan.status.iter().flat_map(DrainPlanStatus::problems);
    let stalls = problems.filter(|problem| problem.has(StallReason::NewNodeUnhealthy) && !plan.has_ended());
    let new: Vec<_> = stalls.flat_map(|problem| &problem.nodes).filter_map(|name| nodes.node(name)).collect();
    let lost = plan
        .status
        .iter()
        .flat_map(|status| &status.notes.worse_nodes)
        .find(|node| node.stops && !plan.has_ended());
    let broken = plan.status.as_ref().and_then(|status| status.notes.new_nodes.as_ref()?.broken.as_ref());
    let gone =
        broken.filter(|node| node.lost_at.is_some() && nodes.node(&node.name).is_none() && !plan.has_ended());

    let wording = Layout::new(global).wording();
    let tell = |text: String| say(global.output, &paragraph(&text, table::width()));
    for Acceptance { node, problem, effect, patch } in &listed {
        let problem = wording.text(problem);
        let condition = if patch.is_some() { "If you accept it," } else { "But" };
        tell(format!("{node}: {problem}. {condition} {effect}."));
    }
    if let Some(node) = lost {
        tell(format!("{}: it was deleted while it was unhealthy.", node.name));
    }
    if let Some(node) = gone {
        tell(format!("{}: it was a broken new node, and is gone.", node.name));
    }
    for node in &new {
        tell(format!("{}: it is a new node, and is not healthy.", node.name));
    }
    let (possible, busy): (Vec<_>, Vec<_>) = listed.iter().partition(|it| it.patch.is_some());
    let number = possible.len() + usize::from(lost.is_some()) + usize::from(gone.is_some()) + new.len();
    let question = format!(
        "The other nodes then go on, with any update that they have. Accept {}?",
        count(number, "node")
    );
    if number > 0 && !yes && !confirm(&question)? {
        return Ok(Outcome::success("Nothing was changed.\n".to_owned()));
    }

    for shown in possible {
        accept(live, shown, judge).await.with_context(|| format!("cannot accept node {}", shown.node))?;
    }
    let lost_at = lost.and_then(|node| Some(node.lost_at.as_ref()?.0));
    let created = new.iter().filter_map(|node| node.created).chain(gone.map(|node| node.created_at.0));
    if let Some(until) = created.chain(lost_at).max() {
        change_plan::merge(
            live,
            name,
            &json!({"metadata": {"annotations": {names::LOSSES_ACCEPTED: until}}}),
        )
        .await?;
    }
    tell(if number > 0 {
        format!("Accepted {}.", count(number, "node"))
    } else {
        "There is no node to accept.".to_owned()
    });
    if plan.spec.suspend && !plan.has_ended() {
        change_plan::merge(live, name, &json!({"spec": {"suspend": false}})).await?;
        tell(format!("Plan {name} is no longer suspended."));
    }
    let flags = global.connection.cluster_flags();
    say(global.output, &format!("To see what comes next: kubectl drainplan status {name}{flags}\n"));
    Ok(if busy.is_empty() { Outcome::success(String::new()) } else { Outcome::blocked() })
}

/// Patches a node, unless that would now have another effect than the one that the person has agreed to.
async fn accept(
    live: &Live,
    shown: &Acceptance,
    judge: impl Fn(&cluster::Node) -> Option<Acceptance>,
) -> anyhow::Result<()> {
    let nodes: Api<Node> = Api::all(live.once());
    let name = segment(&shown.node)?;
    let mut attempts = 0;
    loop {
        attempts += 1;
        let Some(node) = nodes.get_opt(name).await? else { return Ok(()) };
        let Some(now) = judge(&cluster::Node::from_json(&serde_json::to_string(&node)?)?) else {
            return Ok(());
        };
        let patch = match now.patch {
            Some(patch) if now.effect == shown.effect => patch,
            _ => bail!("it has changed; run the command again"),
        };
        match nodes
            .patch(name, &change_plan::as_command(), &Patch::Json::<()>(serde_json::from_value(patch)?))
            .await
        {
            // The test of the resourceVersion has failed.
            Err(kube::Error::Api(status)) if [409, 422].contains(&status.code) && attempts < ATTEMPTS => {}
            result => return Ok(result.map(drop)?),
        }
    }
}
