//! Controllers whose own pods run on the nodes that they drain.
//!
//! The pods are simulated, but each has a real process. The test starts and ends the processes, and sets the pods
//! Ready, as a kubelet would.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodeReason, PlanPhase};
use harness::{CaseEnv, Check, Controller, Recorder, Request, Template, node_of, owned_by, terminating, uid};
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use kube::api::DeleteParams;
use serde_json::json;

use super::case::{Case, alone, slow};
use super::support::{TIMEOUT, blocked_plan, idles, over, report, waiting};

pub fn cases() -> Vec<Case> {
    vec![
        alone!(hands_over_before_its_own_pod_is_evicted),
        alone!(single_replica_evicts_itself_last),
        alone!(does_not_evict_itself_without_another_node),
        slow!(leads_again_when_the_other_replica_is_dead),
    ]
}

/// The label and the budget of the controller's pods.
const APP: &str = "drainplan";
/// The condition of the readiness gate: True when the process is ready.
const RUNS: &str = "e2e.drainplan.dev/runs";

/// The processes of the controller's pods, by pod name.
struct Processes<'a> {
    env: &'a CaseEnv,
    running: BTreeMap<String, Controller>,
    /// The logs of ended processes.
    logs: BTreeMap<String, String>,
}

impl Processes<'_> {
    /// Starts the process of a pod. Makes the pod Ready when the process is.
    async fn start(&mut self, pod: &str) -> Result<()> {
        let process = self.env.installation.controller.in_pod(&self.env.namespace.name, pod)?;
        process.start().await?;
        self.running.insert(pod.to_owned(), process);
        self.env.namespace.open_gate(pod, RUNS).await
    }

    /// Starts the process of a pod and waits until it is the leader.
    async fn lead(&mut self, pod: &str) -> Result<()> {
        self.start(pod).await?;
        let process = self.running.get(pod).context("it has started")?;
        process.says("/metrics", "\ndrainplan_leader 1\n", TIMEOUT).await
    }

    /// Ends the process of a pod, then lets the server delete the pod.
    async fn end(&mut self, pod: &str) -> Result<()> {
        self.stop(pod).await?;
        let confirmed = DeleteParams { grace_period_seconds: Some(0), ..DeleteParams::default() };
        self.env.namespace.pods().delete(pod, &confirmed).await?;
        Ok(())
    }

    async fn stop(&mut self, pod: &str) -> Result<()> {
        let process = self.running.remove(pod).with_context(|| format!("no process of pod {pod}"))?;
        process.terminate()?;
        let ended = process.ends(TIMEOUT).await?;
        ensure!(ended.success(), "the controller of {pod} ended with {ended}: {}", process.log_tail(20));
        self.logs.insert(pod.to_owned(), process.log_tail(usize::MAX));
        Ok(())
    }

    /// Does the work of the kubelets until an error.
    async fn run_kubelets(&mut self) -> Result<Infallible> {
        let record = Recorder::start(self.env.namespace.pods(), None).await?;
        loop {
            let (name, ends) = record
                .until("a pod of the controller comes or goes", TIMEOUT, |record| {
                    let started = |pod: &Pod| self.running.contains_key(&pod.name_any());
                    let to_do = record.now.values().find(|pod| {
                        owned_by(pod, APP) && !node_of(pod).is_empty() && started(pod) == terminating(pod)
                    });
                    match to_do {
                        Some(pod) => Check::Found((pod.name_any(), terminating(pod))),
                        None => Check::NotYet("nothing to do".to_owned()),
                    }
                })
                .await?;
            if ends { self.end(&name).await? } else { self.start(&name).await? }
        }
    }

    /// Returns the log of a pod's process so far.
    fn log(&self, pod: &str) -> String {
        let running = self.running.get(pod).map(|process| process.log_tail(usize::MAX));
        running.or_else(|| self.logs.get(pod).cloned()).unwrap_or_default()
    }

    /// Ends all processes, so that the Lease is free.
    async fn stop_all(&mut self) -> Result<()> {
        while let Some(pod) = self.running.keys().next().cloned() {
            self.stop(&pod).await?;
        }
        Ok(())
    }
}

/// Returns the template of a controller pod. The test, not the simulated kubelet, controls its readiness and its end.
fn replica() -> Template {
    Template::new().gate(RUNS).sim("terminate", "never").apart()
}

/// Creates pods of the controller on nodes, without processes.
async fn bound(env: &CaseEnv, count: usize) -> Result<Vec<Pod>> {
    env.namespace
        .pods_until(APP, &format!("{count} bound pods"), |pods| {
            pods.len() == count && pods.iter().all(|pod| !node_of(pod).is_empty())
        })
        .await
}

/// Returns every holder of the Lease, with the time since when.
fn holders(leases: &Recorder<Lease>) -> Vec<(Option<Timestamp>, String)> {
    let mut holders: Vec<(Option<Timestamp>, String)> = Vec::new();
    leases.with(|record| {
        for spec in record.events.iter().filter_map(|seen| seen.object.spec.clone()) {
            let holder = spec.holder_identity.unwrap_or_default();
            if holders.last().is_none_or(|(_, last)| *last != holder) {
                let since = if holder.is_empty() { spec.renew_time } else { spec.acquire_time };
                holders.push((since.map(|time| time.0), holder));
            }
        }
    });
    holders
}

/// Fails unless each of the pods was evicted exactly once and no eviction was refused.
fn ensure_moved_once(env: &CaseEnv, pods: &[&Pod]) -> Result<Vec<Request>> {
    let evictions = env.evictions()?;
    let refused: Vec<String> = evictions.iter().filter(|it| it.code != 201).map(Request::line).collect();
    ensure!(refused.is_empty(), "refused: {refused:#?}");
    let accepted: BTreeSet<String> = env.accepted()?.into_iter().collect();
    let uids: BTreeSet<String> = pods.iter().map(|pod| uid(*pod)).collect();
    ensure!(accepted == uids, "the server accepted {accepted:?}, and the pods were {uids:?}");
    Ok(evictions)
}

/// Returns the eviction of a pod. Fails unless it came after those of the other pods on its node.
fn last_of_its_node<'a>(evictions: &'a [Request], own: &Pod, others: &[Pod]) -> Result<&'a Request> {
    let of = |pod: &Pod| evictions.iter().find(|it| it.precondition() == Some(uid(pod).as_str()));
    let last = of(own).with_context(|| format!("{} was not evicted", own.name_any()))?;
    for other in others.iter().filter(|other| node_of(other) == node_of(own)) {
        let earlier = of(other).with_context(|| format!("{} was not evicted", other.name_any()))?;
        ensure!(
            earlier.answered < last.received,
            "{} was evicted before {}",
            own.name_any(),
            other.name_any()
        );
    }
    Ok(last)
}

/// Two controllers run in pods on two nodes that are drained: each hands over its lease when only its own pod is left on the node, and the
/// other one evicts that pod.
async fn hands_over_before_its_own_pod_is_evicted(env: CaseEnv) -> Result<()> {
    env.nodes(["a", "b"], 3).await?;
    env.namespace.budget(APP, &[APP], json!({"maxUnavailable": 1})).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment(APP, 2, &replica()).await?;
    let own = bound(&env, 2).await?;
    env.namespace.deployment("web", 4, &Template::new().sim("ready-after", "500ms")).await?;
    let web = env.namespace.all_ready("web", 4).await?;
    env.namespace.budget_allows("web", 4, 1).await?;
    env.nodes(["spare"], 110).await?;

    env.installation.kill_controller().await?;
    let mut processes = Processes { env: &env, running: BTreeMap::new(), logs: BTreeMap::new() };
    let [first, second] = own.as_slice() else { anyhow::bail!("{} pods of the controller", own.len()) };
    processes.lead(&first.name_any()).await?;
    processes.start(&second.name_any()).await?;
    env.namespace.all_ready(APP, 2).await?;
    env.namespace.budget_allows(APP, 2, 1).await?;
    let leases = Recorder::start(env.installation.leases(), None).await?;

    let order = [node_of(first).to_owned(), node_of(second).to_owned()];
    let drained = async {
        let plan = env.plan("plan", over(&order, "15m", "Uncordon")).await?;
        plan.ends(PlanPhase::Completed, TIMEOUT).await
    };
    tokio::select! {
        status = drained => { status?; }
        failed = processes.run_kubelets() => { failed?; }
    }

    let originals: Vec<&Pod> = web.iter().chain(&own).collect();
    let evictions = ensure_moved_once(&env, &originals)?;
    let held = holders(&leases);
    let names: Vec<&str> =
        held.iter().map(|(_, holder)| holder.rsplit_once('_').map_or("", |(name, _)| name)).collect();
    let last = names.last().copied().unwrap_or_default();
    let expected = [&first.name_any(), "", &second.name_any(), "", last];
    ensure!(names == expected && last.starts_with(APP), "the lease was held by {names:?}");
    for (own, by, taken) in [(first, second.name_any(), 2), (second, last.to_owned(), 4)] {
        let evicted = last_of_its_node(&evictions, own, &web)?;
        let since = held.get(taken).and_then(|(since, _)| *since).context("the lease was never taken")?;
        ensure!(since < evicted.received, "{} was evicted before {by} took the lease", own.name_any());
        let line = format!("evicting pod={}", own.name_any());
        ensure!(processes.log(&by).contains(&line), "{by} has not logged \"{line}\"");
        ensure!(!processes.log(&own.name_any()).contains(&line), "{} has evicted itself", own.name_any());
    }
    for node in &order {
        env.node_becomes(node, false, &[]).await?;
    }
    processes.stop_all().await
}

/// Drains the node of the controller's own pod. Each pod is evicted once, that one last.
async fn drains_its_own_node(
    env: &CaseEnv,
    processes: &mut Processes<'_>,
    node: &str,
    own: &Pod,
    web: &[Pod],
) -> Result<()> {
    let drained = async {
        let plan = env.plan("plan", over(&[node.to_owned()], "15m", "Uncordon")).await?;
        plan.ends(PlanPhase::Completed, TIMEOUT).await
    };
    tokio::select! {
        status = drained => { status?; }
        failed = processes.run_kubelets() => { failed?; }
    }
    let originals: Vec<&Pod> = web.iter().chain([own]).collect();
    let evictions = ensure_moved_once(env, &originals)?;
    last_of_its_node(&evictions, own, web).map(drop)
}

/// The only controller runs on the drained node: it evicts its own pod last and exits in order, and its replacement completes the plan.
async fn single_replica_evicts_itself_last(env: CaseEnv) -> Result<()> {
    let [node] = env.nodes(["a"], 3).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment(APP, 1, &replica()).await?;
    let own = bound(&env, 1).await?.pop().context("a pod of the controller")?;
    env.namespace.deployment("web", 2, &Template::new().sim("ready-after", "500ms")).await?;
    let web = env.namespace.all_ready("web", 2).await?;
    env.namespace.budget_allows("web", 2, 1).await?;
    env.nodes(["spare"], 110).await?;

    env.installation.kill_controller().await?;
    let mut processes = Processes { env: &env, running: BTreeMap::new(), logs: BTreeMap::new() };
    processes.lead(&own.name_any()).await?;
    let leases = Recorder::start(env.installation.leases(), None).await?;
    drains_its_own_node(&env, &mut processes, &node, &own, &web).await?;
    let line = "released the lease";
    ensure!(processes.log(&own.name_any()).contains(line), "it has not logged \"{line}\"");
    let held: Vec<String> = holders(&leases).into_iter().map(|(_, holder)| holder).collect();
    ensure!(held.len() == 3 && held.get(1).is_some_and(String::is_empty), "the lease was held by {held:?}");
    env.node_becomes(&node, false, &[]).await?;
    processes.stop_all().await
}

/// The only controller's pod fits on no other node: ReturnsToNode, the node is not touched, and the plan fails at its timeout.
async fn does_not_evict_itself_without_another_node(env: CaseEnv) -> Result<()> {
    let [node] = env.nodes(["a"], 3).await?;
    env.namespace.deployment(APP, 1, &replica()).await?;
    let own = bound(&env, 1).await?.pop().context("a pod of the controller")?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    env.installation.kill_controller().await?;
    let mut processes = Processes { env: &env, running: BTreeMap::new(), logs: BTreeMap::new() };
    processes.lead(&own.name_any()).await?;
    let watched = env.record_nodes().await?;

    let plan = blocked_plan(&env, "plan", over(std::slice::from_ref(&node), "15m", "Uncordon")).await?;
    plan.times_out_after("node", idles(&plan)).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    env.ensure_untouched(&watched, &node)?;
    let of_node = report(&status, &node)?;
    ensure!(of_node.reason.as_deref() == Some(NodeReason::Blocked.as_str()), "{:?}", of_node.reason);
    env.says_for_next_plan("ReturnsToNode/NeverClears/controller", waiting(of_node, &own.name_any())?)?;
    processes.stop_all().await
}

/// The other replica's pod is Ready, but its process is dead: the lease is handed over once, comes back, and the controller evicts its own
/// pod last.
///
/// The other replica's pod is Ready, but its process hangs. So the first replica becomes the leader again.
async fn leads_again_when_the_other_replica_is_dead(env: CaseEnv) -> Result<()> {
    let [node] = env.nodes(["a"], 2).await?;
    env.namespace.deployment(APP, 1, &replica()).await?;
    let own = bound(&env, 1).await?.pop().context("a pod of the controller")?;
    env.namespace.deployment("web", 1, &Template::new().sim("ready-after", "500ms")).await?;
    let web = env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare", "another"], 110).await?;
    env.installation.kill_controller().await?;
    let mut processes = Processes { env: &env, running: BTreeMap::new(), logs: BTreeMap::new() };
    processes.lead(&own.name_any()).await?;
    env.namespace.scale(APP, 2).await?;
    let both = bound(&env, 2).await?;
    let other = both.iter().find(|pod| uid(*pod) != uid(&own)).context("another pod")?;
    processes.start(&other.name_any()).await?;
    env.namespace.all_ready(APP, 2).await?;
    processes.running.get(&other.name_any()).context("it has started")?.kill()?;
    let leases = Recorder::start(env.installation.leases(), None).await?;

    drains_its_own_node(&env, &mut processes, &node, &own, &web).await?;
    let held: Vec<String> = holders(&leases).into_iter().map(|(_, holder)| holder).collect();
    let [first, free, again, ..] = held.as_slice() else { anyhow::bail!("the lease was held by {held:?}") };
    ensure!(free.is_empty() && first == again, "the lease was held by {held:?}");
    let log = processes.log(&own.name_any());
    let handed_over = log.matches("handing over to another replica").count();
    ensure!(handed_over == 1, "it was handed over {handed_over} times");
    processes.running.remove(&other.name_any());
    processes.stop_all().await
}
