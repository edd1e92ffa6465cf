//! How does `kubectl drainplan drain` run the plan of one person, without a controller in the cluster?
//!
//! The main loop, the planner and the requests are those of the controller. Only the plan is in this process instead of the API
//! server, and its claims on nodes expire when this process no longer renews them.

mod command_lock;
pub mod unblock;

use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::time::Duration;

use command_lock::CommandLock;
use drainplan_model::api::{DrainPlan, syntax};
use drainplan_model::cluster::{
    Claim, Cluster, Intermediaries, Kind, ObjectEvent, ObjectKind, Watched, WireObject, kinds,
};
use drainplan_planner::planner::Settings;
use foldhash::HashSet;
use futures::future::join_all;
use kube::core::DeserializeGuard;
use kube::runtime::watcher::Event;
use kube::{Api, Client, Resource};
use serde_json::json;
use tokio::sync::{mpsc, watch};
use tokio_util::sync::CancellationToken;

use crate::controller::process::health::Health;
use crate::controller::process::metrics::Metrics;
use crate::controller::process::shutdown::{self, BackgroundTasks};
use crate::controller::runtime::api_worker::ApiWorker;
use crate::controller::runtime::command_plan::CommandPlan;
pub use crate::controller::runtime::command_plan::DrainEvent;
use crate::controller::runtime::events::Publisher;
use crate::controller::runtime::leadership::Leadership;
use crate::controller::runtime::main_loop::MainLoop;
use crate::controller::transport::call::{SLOW_ANSWER, with_timeout};
use crate::controller::transport::connection::{Access, Pings, Target};
use crate::controller::transport::intermediaries;
use crate::controller::transport::observation::Observation;
use crate::controller::transport::rate_limit::RateLimit;
use crate::controller::transport::watch::{self as watches, Reach};

/// After this time without a sign of life a watch hangs.
const MAX_SILENCE: Duration = Duration::from_mins(2);
/// How often nodes are read that the user may get but not list.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// How long the reading of the admission webhooks may take: first their configurations, then their Services.
const WEBHOOKS_TIMEOUT: Duration = SLOW_ANSWER.saturating_mul(2);
/// How long an interrupted command tries to release its nodes: first a patch in progress is answered, then the release.
const MAX_RELEASE: Duration = SLOW_ANSWER.saturating_mul(2);

/// A plan that this process runs.
pub struct Command {
    client: Client,
    main_loop: MainLoop,
    observe: mpsc::Sender<Observation>,
    tasks: BackgroundTasks,
    health: Health,
    plan: CommandPlan,
    /// The main loop ends without it.
    leadership: watch::Sender<Leadership>,
}

impl Command {
    /// Connects to the cluster and starts to watch it. Returns also what will happen to the plan.
    ///
    /// # Errors
    /// When the kubeconfig cannot be used.
    pub async fn start(
        access: &Access,
        agent: &'static str,
        plan: DrainPlan,
    ) -> anyhow::Result<(Self, mpsc::UnboundedReceiver<DrainEvent>)> {
        Self::start_at(Settings::default().jobs_namespace, &access.target().await?, agent, plan, &[]).await
    }

    /// Does the same as [`Self::start`], for a cluster and nodes that are selected already.
    pub(crate) async fn start_at(
        jobs_namespace: Option<String>,
        target: &Target,
        agent: &'static str,
        plan: DrainPlan,
        nodes: &[String],
    ) -> anyhow::Result<(Self, mpsc::UnboundedReceiver<DrainEvent>)> {
        let metrics = Metrics::new();
        let client = target.connect(agent, Pings::default(), None).await?;
        let watch_client = target.connect(agent, Pings::default(), None).await?;
        let health = Health::new(MAX_SILENCE, ObjectKind::ALL.map(ObjectKind::name));
        let mut tasks = BackgroundTasks::default();
        let webhooks = with_timeout(WEBHOOKS_TIMEOUT, intermediaries::webhooks(&client));
        let (reach, webhooks) = tokio::join!(Box::pin(Reach::of(&watch_client, nodes)), Box::pin(webhooks));
        let (observe, observations) =
            watches::start_for_command(&watch_client, &metrics, &health, reach, &mut tasks);
        let webhooks =
            webhooks.inspect_err(|error| tracing::debug!(%error, "cannot read the admission webhooks"));
        let intermediaries =
            Intermediaries { webhooks: webhooks.unwrap_or_default(), ..Intermediaries::default() };
        observe.send(Observation::Intermediaries(intermediaries)).await?;
        let (leadership, receiver) = watch::channel(Leadership::of_command());
        let (plan, news) = CommandPlan::new(plan);
        let worker = ApiWorker::for_command(client.clone(), receiver.clone(), metrics.clone(), plan.clone());
        // The user sees what happens. Nobody sends events.
        let (publisher, _) = Publisher::new(client.clone(), agent, RateLimit::default(), metrics.clone());
        let settings = Settings { is_command: true, jobs_namespace, ..Settings::default() };
        let main_loop =
            MainLoop::new(settings, observations, receiver, worker, publisher, metrics, health.clone());
        Ok((Self { client, main_loop, observe, tasks, health, plan, leadership }, news))
    }

    /// Waits until everything was listed that the user may list. `nodes` are read one by one if nodes may not be listed.
    ///
    /// # Errors
    /// When the user may not list pods, or when a watch has ended.
    pub async fn sync(&mut self, nodes: &[String]) -> anyhow::Result<()> {
        tokio::select! {
            () = self.main_loop.sync() => {}
            error = self.tasks.unexpected_end() => return Err(error),
        }
        let forbidden = self.health.forbidden_kinds();
        let is_forbidden = |kind: ObjectKind| forbidden.contains(&kind.name());
        anyhow::ensure!(
            !is_forbidden(ObjectKind::Pod),
            "no permission to list pods in all namespaces, which every drain needs"
        );
        if is_forbidden(ObjectKind::Node) {
            let client = self.client.clone();
            let observe = self.observe.clone();
            let nodes = nodes.to_vec();
            read_all::<kinds::Node>(&Api::all(client.clone()), &nodes, &observe).await;
            self.tasks.spawn("the reader of nodes", async move {
                while !observe.is_closed() {
                    tokio::time::sleep(POLL_INTERVAL).await;
                    read_all::<kinds::Node>(&Api::all(client.clone()), &nodes, &observe).await;
                }
                Ok(())
            });
        }
        if is_forbidden(ObjectKind::DaemonSet) {
            self.read_daemon_sets(nodes).await;
        }
        self.main_loop.observe_queued();
        let ended = ended_commands(self.main_loop.cluster(), &self.plan.read());
        self.main_loop.take_over(ended);
        Ok(())
    }

    /// Reads the DaemonSets of the pods on some nodes.
    async fn read_daemon_sets(&self, nodes: &[String]) {
        let cluster = self.main_loop.cluster();
        let owners = nodes.iter().flat_map(|node| cluster.pods_on(node)).filter_map(|pod| {
            let owner = pod.daemon_set()?;
            // An owner reference may have any text, but no DaemonSet has another name.
            syntax::is_subdomain(&owner.name).then(|| (pod.namespace.to_string(), owner.name.to_string()))
        });
        let read = |(namespace, name): (String, String)| async move {
            let api: Api<Watched<kinds::DaemonSet>> = Api::namespaced(self.client.clone(), &namespace);
            let daemon_set = if let Ok(found) = api.get_opt(&name).await {
                found.map(Watched::into_object)
            } else {
                // It may not be read. Its pods say that there is one.
                let uid = format!("{namespace}/{name}");
                let object = json!({"metadata": {"namespace": namespace, "name": name, "uid": uid}});
                Some(WireObject::decode(ObjectKind::DaemonSet, &object.to_string()))
            };
            if let Some(daemon_set) = daemon_set {
                let event = Box::new(ObjectEvent::Applied(daemon_set));
                let _ = self.observe.send(Observation::Object { kind: ObjectKind::DaemonSet, event }).await;
            }
        };
        join_all(owners.collect::<BTreeSet<_>>().into_iter().map(read)).await;
    }

    /// Returns the cluster as far as the user may see it.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        self.main_loop.cluster()
    }

    /// Returns the health of the watches.
    #[must_use]
    pub fn health(&self) -> Health {
        self.health.clone()
    }

    /// Drains these nodes. Returns when the plan has ended and holds no node. When `interrupt` is cancelled, no more pods are evicted, and the nodes are
    /// released. Returns the plan as it is then.
    ///
    /// # Errors
    /// When a watch or a request has ended abnormally.
    pub async fn run(self, nodes: Vec<String>, interrupt: CancellationToken) -> anyhow::Result<DrainPlan> {
        let Self { main_loop, observe, mut tasks, plan: own_plan, leadership, .. } = self;
        let guard = |plan| DeserializeGuard(Ok(plan));
        let plan = own_plan.select(nodes);
        let lock = plan.metadata.uid.as_deref().and_then(CommandLock::take);
        for event in [Event::Init, Event::InitApply(guard(plan)), Event::InitDone] {
            observe.send(Observation::Plan(Box::new(event))).await?;
        }
        let deletes_plan = async {
            interrupt.cancelled().await;
            let deleted = Event::Apply(guard(own_plan.delete()));
            // The loop has ended by itself if nobody receives this.
            let _ = observe.send(Observation::Plan(Box::new(deleted))).await;
            std::future::pending::<()>().await;
        };
        let gives_up = async {
            interrupt.cancelled().await;
            tokio::time::sleep(MAX_RELEASE).await;
        };
        tokio::select! {
            result = main_loop.run(own_plan.over().cancelled_owned()) => drop(result?),
            error = tasks.unexpected_end() => return Err(error),
            () = deletes_plan => {}
            () = gives_up => {}
        }
        drop(leadership);
        let plan = own_plan.read();
        // A plan has its finalizer as long as it holds a node.
        if let Some(lock) = lock
            && plan.metadata.finalizers.iter().flatten().next().is_none()
        {
            lock.remove();
        }
        Ok(plan)
    }
}

/// Reads objects one by one. An error leaves an object as it was last seen.
async fn read_all<K: Kind>(api: &Api<Watched<K>>, names: &[String], observe: &mpsc::Sender<Observation>)
where
    Watched<K>: Resource<DynamicType = ()>,
{
    for name in names {
        if let Ok(Some(object)) = api.get_opt(name).await {
            let event = Box::new(ObjectEvent::Applied(object.into_object()));
            let _ = observe.send(Observation::Object { kind: K::KIND, event }).await;
        }
    }
}

/// Returns the uids of earlier commands on this machine by the same user that have certainly ended.
fn ended_commands(cluster: &Cluster, plan: &DrainPlan) -> HashSet<String> {
    let claims = cluster.nodes().filter_map(|node| Claim::on(node));
    let earlier =
        claims.filter(|claim| claim.expires.is_some() && Some(claim.plan) == plan.metadata.name.as_deref());
    earlier.filter(|claim| command_lock::has_ended(claim.uid)).map(|claim| claim.uid.to_owned()).collect()
}

/// Returns a new uid for the plan of this process.
#[must_use]
pub fn new_uid() -> String {
    format!("{}-{:016x}", std::process::id(), RandomState::new().build_hasher().finish())
}

/// Returns a token that the first Ctrl-C cancels. The second one ends the process at once.
///
/// # Errors
/// When the process cannot listen for signals.
pub fn on_interrupt() -> std::io::Result<CancellationToken> {
    shutdown::on_signals()
}
