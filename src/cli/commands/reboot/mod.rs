//! `kubectl drainplan reboot`: shows what a reboot of nodes would do, asks once, and follows an ordinary plan.

mod other_plans;
mod preview;

use anyhow::{Context as _, bail, ensure};
use drainplan_model::api::words::{count, list};
use drainplan_model::api::{DrainPlan, JobStep, names};
use drainplan_model::cluster::Cluster;
use drainplan_planner::planner::{Claimant, has_reboot_agent, selects};
use drainplan_simulate::forecast::{Assumptions, Question, new_plan};
use jiff::Timestamp;
use k8s_openapi::api::authentication::v1::SelfSubjectReview;
use kube::api::PostParams;
use kube::{Api, ResourceExt as _};
use preview::Preview;
use serde_json::json;

use crate::cli::args::Global;
use crate::cli::args::drain::DryRun;
use crate::cli::args::plan_flags::Reboot;
use crate::cli::read::live::Live;
use crate::cli::read::plans::get_as_written;
use crate::cli::read::source::{self, Source};
use crate::cli::read::{controller_lease, node_names};
use crate::cli::steps::follow;
use crate::cli::steps::new_plan::{manifest, post};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome, confirm, say, warn};

const EXISTS: &str = "choose another --name";

pub async fn run(global: &Global, arguments: &Reboot) -> anyhow::Result<Outcome> {
    let now = Timestamp::now();
    let name = arguments.name.clone().unwrap_or_else(|| now.strftime("reboot-%Y%m%d-%H%M%S").to_string());

    let source = Source::open(global).await?;
    let Source::Live(live) = &source else { bail!("reboot needs a cluster: remove --from") };
    say(global.output, &live.context_line());
    let mut spec = match &arguments.plan {
        Some(model) => arguments.to_spec_like(get_as_written(live, model).await?.1)?,
        None => arguments.to_spec()?,
    };
    node_names::complete_in(live, &mut spec).await?;
    let mut manifest = manifest(&name, &spec)?;
    let annotations = json!({names::REQUESTED_BY: user_name(live).await, names::REASON: arguments.reason});
    json_patch::merge(&mut manifest, &json!({"metadata": {"annotations": annotations}}));
    ensure_controller(global, live).await?;
    if arguments.dry_run != DryRun::Client {
        post(live, &manifest, DryRun::Server, EXISTS).await?;
    }

    let cluster = source::for_forecast(&source).await?;
    let mut plans = source::plans_for_forecast(&source).await?.plans;
    let plan = new_plan(serde_json::from_value(manifest.clone())?, now);
    ensure_nodes(&cluster, &plan, now, &global.connection.cluster_flags())?;
    plans.retain(|other| other.name_any() != name);
    plans.push(plan.clone());
    let settings = source.settings().await.unwrap_or_default();
    let question =
        Question { cluster, plans, plan: name, now, settings, assumptions: Assumptions::default() };
    let preview = Preview::of(&question, &plan);
    say(global.output, &preview.text(&Layout::new(global)));

    if arguments.dry_run != DryRun::None || !preview.can_begin() {
        let exit = if preview.is_blocked() { Exit::Blocked } else { Exit::Success };
        return Outcome::of(global.output, &manifest, exit, || "Nothing was changed.\n".to_owned());
    }
    if !arguments.yes && !confirm(&format!("Drain and reboot {}?", count(preview.node_count(), "node")))? {
        say(global.output, "Nothing was changed.\n");
        return Ok(Outcome::success(String::new()));
    }
    let created = post(live, &manifest, DryRun::None, EXISTS).await?;
    follow(global, live, &created).await
}

/// Asks the API server who the user is. Every user may do that.
async fn user_name(live: &Live) -> Option<String> {
    let review = Api::all(live.once()).create(&PostParams::default(), &SelfSubjectReview::default()).await;
    review.ok()?.status?.user_info?.username
}

async fn ensure_controller(global: &Global, live: &Live) -> anyhow::Result<()> {
    let Some(leases) = controller_lease::read(live.once()).await else {
        warn(
            "you may not list Leases, so it is not known whether the controller runs, and how many nodes it allows at once",
        );
        return Ok(());
    };
    match controller_lease::problem_of(&leases, Timestamp::now()) {
        Some(problem) => bail!("a reboot needs the controller. {}", Layout::new(global).line(&problem)),
        None => Ok(()),
    }
}

/// Fails unless the nodes exist, and something would reboot them.
fn ensure_nodes(cluster: &Cluster, plan: &DrainPlan, now: Timestamp, flags: &str) -> anyhow::Result<()> {
    let missing: Vec<&String> =
        plan.spec.nodes.names.iter().filter(|name| cluster.node(name).is_none()).collect();
    ensure!(
        missing.is_empty(),
        "there is no node {}; kubectl get nodes{flags} lists the nodes",
        list(&missing)
    );
    let mut selected: Vec<_> = cluster.nodes().filter(|node| selects(&plan.spec.nodes, node)).collect();
    ensure!(!selected.is_empty(), "no node has these labels; kubectl get nodes --show-labels lists them");
    selected.retain(|node| node.is_ready() && !Claimant { plan, node }.skips());
    let lacking: Vec<_> =
        selected.iter().filter(|node| !has_reboot_agent(cluster, node, now)).map(|node| &node.name).collect();
    ensure!(
        lacking.is_empty() || plan.spec.job(JobStep::Maintenance).is_some(),
        "the reboot component does not work on {}, so nothing would reboot the machine. Install it (Helm: components.reboot=true), \
         or check its pods: kubectl -n drainplan-reboot get pods,events{flags}",
        list(&lacking)
    );
    Ok(())
}

/// Shows the plan until it has ended, or until Ctrl-C.
async fn follow(global: &Global, live: &Live, plan: &DrainPlan) -> anyhow::Result<Outcome> {
    let name = plan.name_any();
    say(global.output, &format!("Plan {name} is created. Ctrl-C ends only this view.\n"));
    tokio::select! {
        biased;
        signal = tokio::signal::ctrl_c() => signal.context("cannot listen for signals")?,
        outcome = Box::pin(follow::follow(global, Api::all(live.once()), plan, None)) => return outcome,
    }
    let flags = global.connection.cluster_flags();
    let text = format!(
        "\nThe plan goes on.\n  To follow it:  kubectl drainplan status {name} --watch{flags}\n  \
         To suspend it: kubectl drainplan suspend {name}{flags}\n"
    );
    say(global.output, &text);
    Ok(Outcome::blocked())
}
