//! How does `drainplan-controller` run in a cluster?
//!
//! [`run`] starts the watches and the main loop, and ends them in order. [`lease`] elects the replica that acts. [`serve`]
//! answers probes and scrapes.

pub mod lease;
mod other_controller;
mod serve;

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::Context as _;
use drainplan_model::api::{DrainPlan, IntOrPercent, names};
use drainplan_model::cluster::{PodKey, Selector};
use drainplan_planner::planner::{Helper, Namespaces, Settings};
use kube::api::ListParams;
use kube::{Api, Client};
use lease::{Elector, Identity};
use serve::Server;
use tokio_util::sync::CancellationToken;

use crate::controller::hooks::{HookOptions, Hooks};
use crate::controller::process::error_text;
use crate::controller::process::health::Health;
use crate::controller::process::metrics::{Metrics, watched_kinds};
use crate::controller::process::shutdown::{self, BackgroundTasks};
use crate::controller::runtime::api_worker::ApiWorker;
use crate::controller::runtime::chat::{Notifier, NotifyOptions};
use crate::controller::runtime::events::Publisher;
use crate::controller::runtime::main_loop::MainLoop;
use crate::controller::transport::api_server::ApiServer;
use crate::controller::transport::call::{CallError, REQUEST_TIMEOUT, with_timeout};
use crate::controller::transport::clock::Clock;
use crate::controller::transport::connection::{Access, Pings};
use crate::controller::transport::pulse::Pulse;
use crate::controller::transport::rate_limit::RateLimit;
use crate::controller::transport::{heartbeats, watch};

/// After this time without a sign of life the main loop or a watch hangs. The loop runs at least every 30 s.
const MAX_SILENCE: Duration = Duration::from_mins(2);
/// How often the controller tries to list plans at the start.
const START_RETRY: Duration = Duration::from_secs(1);
/// The user agent, for audit logs and for the server's request priorities.
const USER_AGENT: &str = concat!("drainplan-controller/", env!("CARGO_PKG_VERSION"));

// The names of the tasks that the shutdown waits for.
const SERVER: &str = "the server for health and metrics";
const MAIN_LOOP: &str = "the main loop";
const EVENTS: &str = "the publisher of events";
const LEASE: &str = "the leader election";

/// The pod that the controller runs in.
pub struct OwnPod {
    pub namespace: String,
    pub name: String,
}

/// The flags of the controller.
pub struct Options {
    pub access: Access,
    /// The address for health and metrics.
    pub listen: SocketAddr,
    pub lease_namespace: String,
    pub lease_name: String,
    pub identity: Identity,
    pub own_pod: Option<OwnPod>,
    pub max_cordoned_nodes: IntOrPercent,
    /// Time between two events on a budget that would block the next drain; zero for none.
    pub budget_events: Duration,
    pub explains_other_drains: bool,
    /// The namespaces in which replacements start first in the drains of others.
    pub unblocked_namespaces: Option<Selector>,
    /// Whether it is an error if nodes need a reboot, and no repeating plan for reboots exists.
    pub requires_reboot_plan: bool,
    /// Whether the controller runs no plan, and writes only events and its Lease.
    pub is_read_only: bool,
    /// Requests per second, without watches and the lease; 0 means unlimited.
    pub kube_api_qps: u32,
    /// Checks start this program again, which must then call [`crate::controller::evaluator::serve`].
    pub outside: HookOptions,
    pub notify: NotifyOptions,
}

/// Runs the controller until SIGTERM or SIGINT. Waits for an API server that cannot be used yet.
///
/// # Errors
/// When the kubeconfig cannot be used, the port is taken, another process has the same identity, or a task has ended
/// unexpectedly.
pub async fn run(options: Options) -> anyhow::Result<()> {
    let shutdown = shutdown::on_signals().context("cannot listen for signals")?;
    let jobs_namespace = options.outside.jobs_namespace.clone();
    let published = published_flags(&options);
    let hooks = Hooks::new(options.outside)?;
    let metrics = Metrics::new();
    let notifier = Notifier::start(options.notify, metrics.clone())?;
    let target = options.access.target().await?;
    tracing::info!("{}", target.describe());
    let server = target.server();

    // Three connections: watches and the lease do not wait behind evictions, and a dead connection affects only one of them.
    let client = target.connect(USER_AGENT, Pings::default(), Some(&metrics)).await?;
    let (report_idle, is_idle) = tokio::sync::watch::channel(false);
    let watch_client = target.connect_watches(USER_AGENT, is_idle, &metrics).await?;
    let lease_client = target.connect(USER_AGENT, Pings::FAST, Some(&metrics)).await?;
    let health = Health::new(MAX_SILENCE, watched_kinds());
    let listener =
        Server::bind(options.listen).await.with_context(|| format!("cannot listen on {}", options.listen))?;
    tracing::info!(address = %listener.address(), server, identity = options.identity.signature(), "starting");

    let mut tasks = BackgroundTasks::default();
    let serving = listener.run(health.clone(), metrics.clone(), shutdown.clone());
    tasks.spawn(SERVER, async {
        serving.await;
        Ok(())
    });
    tokio::select! {
        biased;
        result = tasks.run_until(&shutdown) => {
            result?;
            return tasks.finish(SERVER).await;
        }
        () = wait_for_plans(&client, &server, &health) => {}
    }

    if options.own_pod.is_none() && !options.is_read_only {
        other_controller::refuse(&client, &options.lease_namespace, &options.lease_name).await?;
    }
    let clock = Clock::default();
    let mut pulse =
        Pulse::new(client.clone(), &options.lease_namespace, &options.lease_name, Some(clock.clone()));
    // The first decision needs the server's time.
    pulse.beat().await;
    tasks.spawn("the pulse of requests", pulse.run());
    let pulse = Pulse::new(watch_client.clone(), &options.lease_namespace, &options.lease_name, None);
    tasks.spawn("the pulse of watches", pulse.run());
    let (members, reader) = heartbeats::start(client.clone(), clock.clone());
    tasks.spawn("the reader of heartbeats", reader);
    let (api_server, reader) = ApiServer::start(client.clone()).await;
    tasks.spawn("the reader of the API server's version and schema", reader);
    let rate_limit = RateLimit::per_second(options.kube_api_qps);
    let (publisher, events) =
        Publisher::new(client.clone(), options.identity.signature(), rate_limit.clone(), metrics.clone());
    let (elector, leadership) = Elector::new(
        lease_client,
        &options.lease_namespace,
        &options.lease_name,
        options.identity,
        health.clone(),
        metrics.clone(),
    );
    let elector = elector.publishing(published).reporting_chat(notifier.problem());
    let observations = watch::start(&watch_client, &metrics, &health, elector.etcd_restores(), &mut tasks);
    let own_pod =
        options.own_pod.map(|pod| PodKey { namespace: pod.namespace.into(), name: pod.name.into() });
    let main_loop = MainLoop::new(
        Settings {
            max_cordoned_nodes: options.max_cordoned_nodes,
            own_pod,
            jobs_namespace,
            is_read_only: options.is_read_only,
            helper: options.unblocked_namespaces.map(|selector| Helper {
                namespaces: Namespaces::Selected(selector),
                is_unattended: true,
                ..Helper::default()
            }),
            ..Settings::default()
        },
        observations,
        leadership.clone(),
        ApiWorker::new(client, leadership, elector.release_handle(), rate_limit, metrics.clone())
            .reaching(hooks, notifier.clone(), shutdown.clone())
            .writing_to(api_server),
        publisher,
        metrics,
        health,
    )
    .follow_control_plane(members, clock)
    .report_idle(report_idle)
    .review_budgets(options.budget_events)
    .require_reboot_plan(options.requires_reboot_plan.then(|| notifier.clone()))
    .explain_other_drains(options.explains_other_drains.then_some(notifier));
    let stop_events = CancellationToken::new();
    let loop_ended = stop_events.clone();
    tasks.spawn(EVENTS, async {
        events.run(stop_events.cancelled_owned()).await;
        Ok(())
    });
    run_to_end(tasks, main_loop, elector, loop_ended, shutdown).await
}

/// Runs the main loop and the election beside the other tasks, and ends them all.
async fn run_to_end(
    mut tasks: BackgroundTasks,
    main_loop: MainLoop,
    elector: Elector,
    loop_ended: CancellationToken,
    shutdown: CancellationToken,
) -> anyhow::Result<()> {
    // The order of the shutdown: first the main loop ends, then the lease is released and the last events are sent. If a
    // request has no response yet, the server may still carry it out. Then the lease is not released, but expires.
    let all_answered = CancellationToken::new();
    let release_lease = all_answered.clone().cancelled_owned();
    tasks.spawn(LEASE, async { Ok(elector.run(release_lease).await?) });
    let stop_loop = shutdown.clone().cancelled_owned();
    let is_answered = all_answered.clone();
    tasks.spawn(MAIN_LOOP, async move {
        let _ended = loop_ended.drop_guard();
        if Box::pin(main_loop.run(stop_loop)).await? {
            is_answered.cancel();
        }
        Ok(())
    });

    let mut result = tasks.run_until(&shutdown).await;
    if let Err(error) = &result {
        tracing::error!("shutting down: {}", error_text::sentence(error));
    }
    shutdown.cancel();
    result = result.and(tasks.finish(MAIN_LOOP).await);
    if all_answered.is_cancelled() {
        result = result.and(tasks.finish(LEASE).await);
    }
    result = result.and(tasks.finish(EVENTS).await);
    result.and(tasks.finish(SERVER).await)
}

/// Returns the flags that the commands need for the same answers as the controller.
fn published_flags(options: &Options) -> Vec<(String, String)> {
    let limit = match &options.max_cordoned_nodes {
        IntOrPercent::Int(nodes) => nodes.to_string(),
        IntOrPercent::Percent(text) => text.clone(),
    };
    vec![
        (names::MAX_CORDONED_NODES.to_owned(), limit),
        (names::JOBS_IN.to_owned(), options.outside.jobs_namespace.clone().unwrap_or_default()),
        (names::VERSION.to_owned(), super::process::VERSION.to_owned()),
        (names::READ_ONLY.to_owned(), options.is_read_only.to_string()),
        (names::REQUIRES_REBOOT_PLAN.to_owned(), options.requires_reboot_plan.to_string()),
    ]
}

/// Waits until the server lists DrainPlans. Meanwhile `/readyz` and the log say what is missing.
async fn wait_for_plans(client: &Client, server: &str, health: &Health) {
    let plans: Api<DrainPlan> = Api::all(client.clone());
    let mut last_reason = None;
    loop {
        let reason = match with_timeout(REQUEST_TIMEOUT, plans.list(&ListParams::default().limit(1))).await {
            Ok(_) => break,
            // A plan that cannot be read does not affect the others. Its watch reports the error.
            Err(CallError::Kube(error)) if matches!(*error, kube::Error::SerdeError(_)) => break,
            Err(error) if error.code() == Some(404) => format!(
                "waiting for the DrainPlan resource: {server} does not serve it; \
                 install it with `kubectl drainplan crd | kubectl apply --server-side -f -`"
            ),
            Err(error) if error.code() == Some(403) => {
                format!(
                    "waiting for the permission to list DrainPlans on {server}; apply manifests/: {error}"
                )
            }
            Err(error) => format!("waiting for the API server {server}: {error}"),
        };
        if last_reason.as_ref() != Some(&reason) {
            tracing::warn!("{reason}");
        }
        health.set_waiting_for(Some(reason.clone()));
        last_reason = Some(reason);
        tokio::time::sleep(START_RETRY).await;
    }
    health.set_waiting_for(None);
}
