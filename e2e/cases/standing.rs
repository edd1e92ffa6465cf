//! Plans that run whenever a node needs them.

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlan, NeedState, PlanPhase, names};
use harness::nodes::{DEADLOCK, report_deadlock, times_cordoned};
use harness::{CaseEnv, PlanRun, Request, Template, cordoned};
use k8s_openapi::api::core::v1::Node;
use kube::api::{Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::json;

use super::case::{Case, alone};
use super::metrics::{scrape, value};
use super::new_plans::answers;
use super::support::{TIMEOUT, apply_change, says};

pub fn cases() -> Vec<Case> {
    vec![alone!(standing_plan_keeps_a_sick_node_out)]
}

/// A suspended plan that lists a node while it has a label. Its status shows that the controller has decided after a change.
struct Marker {
    plan: PlanRun,
    nodes: Api<Node>,
    node: String,
}

impl Marker {
    const LABEL: &str = "example.com/marked";

    async fn on(env: &CaseEnv, node: &str) -> Result<Self> {
        let spec = json!({
            "nodes": {"names": [node], "when": [{"label": Self::LABEL}]},
            "repeat": "WhenNeeded", "suspend": true, "afterDrain": {"then": "Uncordon"},
        });
        let plan = env.plan("marker", spec).await?;
        Ok(Self { plan, nodes: Api::all(env.client()), node: node.to_owned() })
    }

    /// Sets and removes the label. The second status follows the pause between two reports, which other plans have too.
    async fn passes(&self) -> Result<()> {
        for (value, listed) in [(Some("yes"), &[(&*self.node, NeedState::Due)][..]), (None, &[])] {
            let patch = json!({"metadata": {"labels": {Self::LABEL: value}}});
            self.nodes.patch(&self.node, &PatchParams::default(), &Patch::Merge(patch)).await?;
            self.plan.lists_needs(listed, TIMEOUT).await?;
        }
        Ok(())
    }

    /// Fails if the controller writes to a plan or a node because of `change`, or because of the marker's label.
    async fn ensure_no_write(
        &self,
        env: &CaseEnv,
        (plan, node): (&str, &str),
        change: impl Future<Output = Result<()>>,
    ) -> Result<()> {
        let plans = Api::<DrainPlan>::all(env.client());
        let is_write = |it: &Request| it.is_write_of_controller() && [plan, node].contains(&&*it.name);
        self.passes().await?;
        let (before, earlier) = (plans.get(plan).await?, env.audit().requests(is_write)?.len());
        change.await?;
        self.passes().await?;
        let writes: Vec<String> =
            env.audit().requests(is_write)?.iter().skip(earlier).map(Request::line).collect();
        let after = plans.get(plan).await?;
        ensure!(
            writes.is_empty() && after.resource_version() == before.resource_version(),
            "the controller has written {writes:#?}, from {:#?} to {:#?}",
            before.status,
            after.status
        );
        Ok(())
    }
}

/// Waits until so many nodes need maintenance, since some time, and are kept out, and until the breaker has this state.
async fn measures(env: &CaseEnv, plan: &PlanRun, needed: u8, kept_out: u8, too_many: u8) -> Result<()> {
    let what = format!("{needed} needed, {kept_out} kept out, and {too_many} for too many signals");
    let is_expected = |text: &str| {
        let of = |name: &str| value(text, &format!("drainplan_plan_{name}{{plan=\"{}\"}}", plan.name));
        ["nodes_needed", "nodes_kept_out", "too_many_signals"].map(of)
            == [needed, kept_out, too_many].map(|number| Some(f64::from(number)))
            && of("oldest_need_seconds").is_some_and(|seconds| (seconds > 0.0) == (needed > 0))
    };
    scrape(env, &what, is_expected).await.map(drop)
}

/// Waits until so many runs have completed, and the last one has kept the node out.
async fn keeps_out(plan: &PlanRun, node: &str, runs: usize) -> Result<()> {
    plan.shows(&format!("{runs} completed runs"), TIMEOUT, |status| {
        status.runs().iter().filter(|run| run.phase == PlanPhase::Completed).count() == runs
    })
    .await?;
    plan.lists_needs(&[(node, NeedState::KeptOut)], TIMEOUT).await?;
    plan.needs_nothing(TIMEOUT).await?;
    plan.holds_nothing(TIMEOUT).await
}

/// A plan from `create --when-needed` writes nothing while it is idle, and its forecast says so. A condition drains a node once and keeps
/// it out, which `status` and the metrics show. A restart of the controller changes nothing. A manual uncordon wins until the condition has
/// cleared once.
async fn standing_plan_keeps_a_sick_node_out(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    let [b] = env.nodes(["b"], 10).await?;
    let nodes = env.record_nodes().await?;
    let name = env.named("plan");
    let plan = PlanRun::watch(env.client(), &name).await?;
    let flags = format!("--when-condition {DEADLOCK} --when-needed --then KeepCordoned --set pace.soak=0s");
    let create = format!("create {name} -l e2e.drainplan.dev/case={} {flags}", env.name);
    answers(&env, &create, 0, &["created"]).await?;

    let idle = plan.needs_nothing(TIMEOUT).await?;
    ensure!(idle.phase == Some(PlanPhase::Scheduled), "{idle:#?}");
    let marker = Marker::on(&env, &b).await?;
    marker.ensure_no_write(&env, (&name, &a), report_deadlock(env.client(), &a, false)).await?;
    answers(&env, &format!("forecast {name}"), 0, &["has nothing to do now"]).await?;
    measures(&env, &plan, 0, 0, 0).await?;

    // By default a condition must last five minutes.
    report_deadlock(env.client(), &a, true).await?;
    plan.lists_needs(&[(&a, NeedState::Observed)], TIMEOUT).await?;
    env.ensure_untouched(&nodes, &a)?;
    apply_change(&plan, json!({"nodes": {"when": [{"condition": DEADLOCK, "for": "1s"}]}})).await?;
    keeps_out(&plan, &a, 1).await?;
    let row = format!("{a} KeptOut condition {DEADLOCK}");
    answers(&env, &format!("status {name}"), 0, &["NEEDED BY STATE CAUSE", &row]).await?;
    measures(&env, &plan, 0, 1, 0).await?;

    // A node that is kept out counts for the limit, which is one of two nodes.
    report_deadlock(env.client(), &b, true).await?;
    plan.lists_needs(&[(&a, NeedState::KeptOut), (&b, NeedState::Due)], TIMEOUT).await?;
    measures(&env, &plan, 1, 1, 1).await?;
    report_deadlock(env.client(), &b, false).await?;
    keeps_out(&plan, &a, 1).await?;

    // An edit renews the rehearsal, as the restart will.
    apply_change(&plan, json!({"timeouts": {"node": "20m"}})).await?;
    plan.shows("the new impact", TIMEOUT, |status| {
        status.impact.iter().any(|it| it.message.contains("no room"))
    })
    .await?;
    let restart = async {
        env.installation.kill_controller().await?;
        env.installation.controller.start().await
    };
    marker.ensure_no_write(&env, (&name, &a), restart).await?;
    apply_change(&plan, json!({"timeouts": {"node": "25m"}})).await?;

    env.set_cordon(&a, false).await?;
    plan.lists_needs(&[(&a, NeedState::UncordonedByHand)], TIMEOUT).await?;
    says(&plan, &[&format!("somebody has uncordoned {a}"), "has cleared once"]).await?;
    marker.passes().await?;
    env.node_becomes(&a, false, &[]).await?;
    measures(&env, &plan, 1, 0, 0).await?;
    ensure!(times_cordoned(&nodes, &a) == 1, "{a} was cordoned again");

    report_deadlock(env.client(), &a, false).await?;
    let has_cleared = |node: &Node| {
        node.annotations().get(names::LAST_RESULT).is_some_and(|text| text.contains("UncordonedAndCleared"))
    };
    env.node_until(&a, "the node remembers that its condition has cleared", has_cleared).await?;
    report_deadlock(env.client(), &a, true).await?;
    keeps_out(&plan, &a, 2).await?;
    marker.passes().await?;
    ensure!(cordoned(&marker.nodes.get(&a).await?), "{a} is not kept out");
    let cordons = [&a, &b].map(|node| times_cordoned(&nodes, node));
    ensure!(cordons == [2, 0], "the nodes were cordoned {cordons:?} times");
    ensure!(env.accepted()?.len() == 1, "{:#?}", env.evictions()?);

    // Later cases use this controller, and these plans would never end.
    marker.plan.delete().await?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}
