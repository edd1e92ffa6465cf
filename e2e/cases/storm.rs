//! A long drain with many faults: dead webhooks, silent connections, crashes of the controller and of the API server.

use std::time::Duration;

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlan, PlanPhase};
use drainplan_planner::reconciler::Random;
use harness::{CaseEnv, FaultyProxy, PlanRun, Request, Template, Webhook, describe_status};
use jiff::Timestamp;
use kube::Api;
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::case::{Case, slow};
use super::network::{BUSY_MARGIN, behind_proxy};
use super::support::{TIMEOUT, over, random_seed};

pub fn cases() -> Vec<Case> {
    vec![slow!(survives_a_storm_of_faults)]
}

/// The controller must work again within this time after a fault, and never act on an older view.
const RECOVERY_LIMIT: Duration = Duration::from_secs(30);
const NODES: usize = 40;
/// Each application has a budget, and a pod on every node.
const APPS: [&str; 5] = ["web", "api", "db", "queue", "cache"];
/// The server waits this long for the dead webhook.
const WEBHOOK_SECONDS: u32 = 10;
/// Duration of each suspension. It is longer than evictions may continue.
const SUSPENDED: Duration = Duration::from_secs(45);
/// Number of faults between two suspensions.
const FAULTS_BETWEEN: usize = 10;
/// Timeout for the whole drain.
const LIMIT: Duration = Duration::from_mins(25);
/// Interval between two reads of the audit log, which has no watch.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

#[derive(Debug, Clone, Copy)]
enum Fault {
    /// All connections go silent.
    Silence,
    /// The connections are reset, and requests on new ones are not answered for some seconds.
    Hang,
    /// All connections are reset.
    Reset,
    /// The webhook for evictions never responds, until the next fault of this kind removes it.
    Webhook,
    /// The controller is killed.
    Kill,
    /// The API server is killed.
    Server,
}

/// All faults, as often as they occur in the storm.
const FAULTS: [Fault; 12] = [
    Fault::Silence,
    Fault::Hang,
    Fault::Reset,
    Fault::Webhook,
    Fault::Kill,
    Fault::Server,
    Fault::Silence,
    Fault::Silence,
    Fault::Silence,
    Fault::Silence,
    Fault::Webhook,
    Fault::Kill,
];
/// The first of these faults are all different.
const KINDS: usize = 6;

struct Storm {
    env: CaseEnv,
    plan: PlanRun,
    proxy: FaultyProxy,
    webhook: Webhook,
    registered: bool,
    random: Random,
}

/// 40 nodes and 120 pods. Every few seconds connections go silent, hang or are reset, a webhook on evictions dies, or the controller or API
/// server is killed: the plan completes, and no pod is evicted later than 30 s after a suspension. Prints the recovery time of each kind of
/// fault; `E2E_SEED` repeats the faults of a run.
async fn survives_a_storm_of_faults(env: CaseEnv) -> Result<()> {
    let seed = random_seed()?;
    println!("E2E_SEED={seed} has the same storm");
    let nodes = full_nodes(&env).await?;
    let (proxy, webhook) = (behind_proxy(&env).await?, Webhook::silent().await?);
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["pace"] = json!({"maxConcurrentNodes": 2});
    let plan = env.plan("plan", spec).await?;
    let random = Random::new(seed);
    let mut storm = Storm { env, plan, proxy, webhook, registered: false, random };
    storm.measure().await?;
    storm.cause_faults().await?;
    storm.env.accepted()?;
    Ok(())
}

/// Creates nodes with a pod of each application, and room for the pods elsewhere.
async fn full_nodes(env: &CaseEnv) -> Result<[String; NODES]> {
    let names: [String; NODES] = std::array::from_fn(|number| format!("n{number:02}"));
    let room = u32::try_from(APPS.len())?;
    let nodes = env.nodes(names.each_ref().map(String::as_str), room).await?;
    let template = Template::new().sim("ready-after", "4s").apart();
    for app in APPS {
        env.namespace.budget(app, &[app], json!({"maxUnavailable": "10%"})).await?;
        env.namespace.deployment(app, u32::try_from(NODES)?, &template).await?;
    }
    for app in APPS {
        env.namespace.all_ready(app, NODES).await?;
        env.namespace.budget_allows(app, i32::try_from(NODES)?, i32::try_from(NODES / 10)?).await?;
    }
    let spares: [String; 8] = std::array::from_fn(|number| format!("spare-{number}"));
    env.nodes(spares.each_ref().map(String::as_str), 110).await?;
    Ok(nodes)
}

impl Storm {
    /// Causes each kind of fault once, and prints the time until the next eviction.
    async fn measure(&mut self) -> Result<()> {
        println!("from a fault until the next pod is evicted:");
        for fault in FAULTS.into_iter().take(KINDS) {
            self.next_eviction(Timestamp::now()).await?;
            self.cause(fault).await?;
            let took = self.next_eviction(Timestamp::now()).await?;
            println!("  {:<8}{:>5.1} s", format!("{fault:?}"), took.as_secs_f64());
            let most = match fault {
                Fault::Webhook => RECOVERY_LIMIT + Duration::from_secs(WEBHOOK_SECONDS.into()),
                _ => RECOVERY_LIMIT,
            };
            ensure!(took <= most + BUSY_MARGIN, "{fault:?}: the next pod was evicted only after {took:.1?}");
            if self.registered {
                self.cause(Fault::Webhook).await?;
            }
        }
        Ok(())
    }

    /// Waits until the server accepts a new eviction, and returns how long that took.
    async fn next_eviction(&self, since: Timestamp) -> Result<Duration> {
        let start = Instant::now();
        loop {
            let evictions = self.env.evictions()?;
            let next = evictions.iter().find(|eviction| eviction.code == 201 && eviction.received > since);
            if let Some(next) = next {
                return Ok(Duration::try_from(next.answered.duration_since(since))?);
            }
            ensure!(start.elapsed() < TIMEOUT, "no pod is evicted any more");
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Causes a fault every few seconds until the drain ends, and suspends the plan now and then.
    async fn cause_faults(&mut self) -> Result<()> {
        let plans: Api<DrainPlan> = Api::all(self.env.client());
        let start = Instant::now();
        let mut faults = 0;
        let mut suspensions: Vec<(Timestamp, Timestamp)> = Vec::new();
        let status = loop {
            sleep(Duration::from_millis(1000 + self.random.below(7000))).await;
            ensure!(self.env.installation.controller.runs(), "the controller has ended by itself");
            let status = plans.get(&self.plan.name).await?.status.unwrap_or_default();
            if status.finished_at.is_some() {
                break status;
            }
            ensure!(
                start.elapsed() < LIMIT,
                "not done after {} s: {}",
                LIMIT.as_secs(),
                describe_status(&status)
            );
            if faults % FAULTS_BETWEEN == 0 {
                suspensions.extend(self.suspend().await?);
            }
            let drawn = self.random.below(FAULTS.len() as u64);
            self.cause(FAULTS[usize::try_from(drawn)?]).await?;
            faults += 1;
        };
        println!("{faults} more faults and {} suspensions in {:.0?}", suspensions.len(), start.elapsed());
        ensure!(
            status.phase == Some(PlanPhase::Completed),
            "it ended otherwise: {}",
            describe_status(&status)
        );

        ensure!(faults >= FAULTS_BETWEEN, "the drain ended after {faults} faults");
        let evictions = self.env.evictions()?;
        for (since, until) in suspensions {
            let late =
                |eviction: &&Request| eviction.received > since + RECOVERY_LIMIT && eviction.received < until;
            let late: Vec<String> = evictions.iter().filter(late).map(Request::line).collect();
            ensure!(
                late.is_empty(),
                "evictions over {RECOVERY_LIMIT:?} after a suspension at {since}: {late:#?}"
            );
        }
        Ok(())
    }

    /// Suspends the plan for a while, at the moment when the connections go silent. Returns the start and end of the
    /// suspension, or None when the plan has ended.
    async fn suspend(&mut self) -> Result<Option<(Timestamp, Timestamp)>> {
        self.proxy.silence();
        let suspended = self.set_suspended(true).await?;
        let since = Timestamp::now();
        sleep(SUSPENDED).await;
        let until = Timestamp::now();
        let resumed = self.set_suspended(false).await?;
        Ok((suspended && resumed).then_some((since, until)))
    }

    /// Suspends or resumes the plan. Returns false when the plan has ended.
    async fn set_suspended(&self, on: bool) -> Result<bool> {
        match self.plan.change(json!({"suspend": on})).await {
            Ok(_) => Ok(true),
            Err(kube::Error::Api(status)) if status.code == 422 => Ok(false),
            Err(error) => Err(error.into()),
        }
    }

    /// Causes a fault. Returns when the fault is over, or has begun to last.
    async fn cause(&mut self, fault: Fault) -> Result<()> {
        let installation = &self.env.installation;
        match fault {
            Fault::Silence => self.proxy.silence(),
            Fault::Hang => {
                self.proxy.hang();
                self.proxy.reset();
                sleep(Duration::from_millis(self.random.below(8000))).await;
                self.proxy.heal();
            }
            Fault::Reset => self.proxy.reset(),
            Fault::Webhook if self.registered => {
                Webhook::unregister(self.env.client(), "dead").await?;
                self.registered = false;
            }
            Fault::Webhook => {
                let testbed = &installation.testbed;
                self.webhook.register_ignored(testbed, "dead", "pods/eviction", WEBHOOK_SECONDS).await?;
                self.registered = true;
            }
            Fault::Kill => {
                installation.controller.kill()?;
                installation.controller.spawn()?;
            }
            Fault::Server => {
                installation.testbed.component("stop", "kube-apiserver").await?;
                installation.testbed.component("start", "kube-apiserver").await?;
            }
        }
        Ok(())
    }
}
