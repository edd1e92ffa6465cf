//! Runs `kubectl drainplan unblock`: the reconciler of the controller, with a helper and without any plan.

use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use drainplan_explain::memory::{Permission, Right};
use drainplan_model::api::words::{count, list};
use drainplan_model::cluster::{Cluster, ObjectKind, Pod};
use drainplan_planner::planner::{
    HelpedWorkload, Helper, HelperMode, Namespaces, PodDeletion, PodPatch, Request, Settings,
};
use drainplan_planner::reconciler::{Failure, Now, Outcome, PlanChange, Reconciler};
use jiff::Timestamp;
use kube::Client;
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout};
use tokio_util::sync::CancellationToken;

use crate::controller::process::health::Health;
use crate::controller::process::metrics::Metrics;
use crate::controller::process::shutdown::{self, BackgroundTasks};
use crate::controller::runtime::api_worker::ApiWorker;
use crate::controller::runtime::events::Publisher;
use crate::controller::runtime::leadership::Leadership;
use crate::controller::runtime::plan_events::{self, EventCooldown};
use crate::controller::transport::connection::{Pings, Target};
use crate::controller::transport::observation::Observation;
use crate::controller::transport::rate_limit::RateLimit;
use crate::controller::transport::watch::{self as watches, Reach};
use crate::controller::transport::{intermediaries, karpenter, permissions};

/// After this time without a sign of life a watch hangs.
const MAX_SILENCE: Duration = Duration::from_mins(2);
/// How long the end may take. A drainer first gets 15 s to use a moving pod.
const MAX_HAND_BACK: Duration = Duration::from_mins(1);
/// How often the loop checks whether a stale view of the cluster is fresh again.
const STALE_VIEW_CHECK: Duration = Duration::from_millis(500);
/// A helper works without these kinds. It then moves no pod with a volume.
const OPTIONAL: [ObjectKind; 3] =
    [ObjectKind::Namespace, ObjectKind::PersistentVolume, ObjectKind::VolumeAttachment];
/// Without these it would move pods that a Service then loses, or for which an autoscaler keeps adding replicas.
const INTERMEDIARIES: [(&str, &str); 2] = [("", "services"), ("autoscaling", "horizontalpodautoscalers")];

const STILL_SERVING: &str =
    "These pods go on serving, and the next kubectl drainplan unblock continues their moves";

/// What has happened.
pub enum News {
    /// The workloads that wait or move now.
    Decided(Vec<HelpedWorkload>),
    Patched(Box<PodPatch>, Result<(), Failure>),
    Restarted(Box<PodDeletion>, Result<(), Failure>),
    /// The user lacks a permission, in these words.
    Forbidden(String),
    /// The view of the cluster may be out of date, so nothing is decided until the next `Decided`.
    Disconnected,
}

/// A helper that this process runs.
pub struct Unblocker {
    client: Client,
    reconciler: Reconciler,
    observations: mpsc::Receiver<Observation>,
    worker: ApiWorker,
    /// Tells the teams about moves and restarts until `events_end` is cancelled, if the user may create Events.
    publisher: Option<Publisher>,
    events_end: CancellationToken,
    events_sent: JoinSet<()>,
    in_progress: JoinSet<Outcome>,
    tasks: BackgroundTasks,
    health: Health,
    metrics: Metrics,
    started: Instant,
    is_disconnected: bool,
    /// The names of the moving pods that this process would hand back.
    own_pods: watch::Sender<Vec<String>>,
    /// The worker sends nothing without it.
    _leadership: watch::Sender<Leadership>,
}

impl Unblocker {
    /// Returns when the cluster is read. Nothing is changed before the first call of [`Self::next`].
    ///
    /// # Errors
    /// When the kubeconfig cannot be used, or the user may not list all that a move depends on.
    pub async fn start(target: &Target, agent: &'static str, helper: Helper) -> anyhow::Result<Self> {
        let metrics = Metrics::new();
        let client = target.connect(agent, Pings::default(), None).await?;
        let watch_client = target.connect(agent, Pings::default(), None).await?;
        let mut unread = Vec::new();
        for (group, resource) in INTERMEDIARIES {
            if permissions::check_access(&client, (group, resource, None, "watch"), None).await?
                != Permission::Granted
            {
                unread.push(resource);
            }
        }
        let events = ("events.k8s.io", "events", None, "create");
        let only_namespace = match &helper.namespaces {
            Namespaces::Named(names) if names.len() == 1 => names.first().map(|name| &**name),
            _ => None,
        };
        let may_publish =
            permissions::check_access(&client, events, only_namespace).await? == Permission::Granted;
        let health = Health::new(MAX_SILENCE, ObjectKind::ALL.map(ObjectKind::name));
        let mut tasks = BackgroundTasks::default();
        let (observe, observations) =
            watches::start_for_command(&watch_client, &metrics, &health, Reach::default(), &mut tasks);
        let were_read = [CancellationToken::new(), CancellationToken::new()];
        let [others, claims] = were_read.clone();
        tasks.spawn(
            "the watch of Services and autoscalers",
            intermediaries::watch(watch_client.clone(), observe.clone(), others),
        );
        tasks.spawn("the watch of NodeClaims", karpenter::watch(watch_client, observe, claims));
        let (leadership, receiver) = watch::channel(Leadership::of_command());
        let settings = Settings { is_command: true, helper: Some(helper), ..Settings::default() };
        let (publisher, events) =
            Publisher::new(client.clone(), agent, RateLimit::default(), metrics.clone());
        let (events_end, mut events_sent) = (CancellationToken::new(), JoinSet::new());
        events_sent.spawn(events.run(events_end.clone().cancelled_owned()));
        let mut this = Self {
            publisher: may_publish.then_some(publisher),
            events_end,
            events_sent,
            worker: ApiWorker::plain(client.clone(), receiver, metrics.clone()),
            client,
            reconciler: Reconciler::new(
                Cluster::with_news(),
                settings,
                RandomState::new().build_hasher().finish(),
            ),
            observations,
            in_progress: JoinSet::new(),
            tasks,
            health,
            metrics,
            started: Instant::now(),
            is_disconnected: false,
            own_pods: watch::Sender::default(),
            _leadership: leadership,
        };
        this.read(were_read).await?;
        this.reconciler.adopt_moves();
        let forbidden = this.health.forbidden_kinds();
        let needed = ObjectKind::ALL.into_iter().filter(|kind| !OPTIONAL.contains(kind));
        unread.extend(needed.filter(|kind| forbidden.contains(&kind.name())).map(ObjectKind::plural));
        ensure!(
            unread.is_empty(),
            "you may not list and watch {} in all namespaces, so it is not known which pods can move; \
             manifests/plugin/unblock-role.yaml has the rights",
            list(&unread)
        );
        Ok(this)
    }

    async fn read(&mut self, were_read: [CancellationToken; 2]) -> anyhow::Result<()> {
        for change in [PlanChange::Listing, PlanChange::Complete] {
            self.reconciler.observe_plan(change, self.now());
        }
        loop {
            let unread = were_read.iter().find(|token| !token.is_cancelled());
            if unread.is_none() && self.reconciler.synced() {
                self.observe_queued();
                return Ok(());
            }
            tokio::select! {
                Some(observation) = self.observations.recv() => self.observe(observation),
                Some(()) = futures::future::OptionFuture::from(unread.map(CancellationToken::cancelled)) => {}
                error = self.tasks.unexpected_end() => return Err(error),
            }
        }
    }

    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        self.reconciler.cluster()
    }

    /// Whether the user has a right in a namespace, or in all.
    ///
    /// # Errors
    /// When the API server does not answer.
    pub async fn may(&self, right: Right, namespace: Option<&str>) -> anyhow::Result<bool> {
        Ok(permissions::check(&self.client, right, namespace).await? == Permission::Granted)
    }

    /// Returns a token that the first Ctrl-C cancels. The second one passes a sentence about the pods that are left to `say`, and ends
    /// the process.
    ///
    /// # Errors
    /// When the process cannot listen for signals.
    pub fn on_interrupt(&self, say: fn(&str)) -> std::io::Result<CancellationToken> {
        let pods = self.own_pods.subscribe();
        shutdown::on_signals_with(move || {
            let pods = pods.borrow();
            if !pods.is_empty() {
                say(&format!("not handed back: {}. {STILL_SERVING}", pods.join(", ")));
            }
        })
    }

    /// Works until something has happened. The future can be dropped at any time.
    ///
    /// # Errors
    /// When a watch or a request has ended abnormally.
    pub async fn next(&mut self) -> anyhow::Result<News> {
        loop {
            self.send_requests();
            let is_stale = self.health.stale_view().is_some();
            self.own_pods.send_replace(self.names_of_left(HelperMode::HandBackOwn));
            let is_disconnected = is_stale || self.reconciler.is_interrupted();
            if std::mem::replace(&mut self.is_disconnected, is_disconnected) != is_disconnected {
                self.reconciler.decide_soon(self.now());
                if is_disconnected {
                    return Ok(News::Disconnected);
                }
            }
            let due = self.started + self.reconciler.decide_at();
            if !is_stale && due <= Instant::now() {
                match self.decide() {
                    Some(workloads) => return Ok(News::Decided(workloads)),
                    None => continue,
                }
            }
            tokio::select! {
                Some(observation) = self.observations.recv() => self.observe(observation),
                Some(outcome) = self.in_progress.join_next() => {
                    if let Some(news) = self.conclude(outcome.context("a request ended abnormally")?) {
                        return Ok(news);
                    }
                }
                error = self.tasks.unexpected_end() => return Err(error),
                () = sleep_until(if is_stale { Instant::now() + STALE_VIEW_CHECK } else { due }) => {}
            }
        }
    }

    /// Begins no more moves, and hands back the pods that a mode means. Returns how many it has handed back.
    ///
    /// # Errors
    /// When pods are left after a minute.
    pub async fn hand_back(&mut self, mode: HelperMode) -> anyhow::Result<usize> {
        self.reconciler.set_helper_mode(mode, self.now());
        let before = self.left(mode).count();
        let mut refusal = None;
        let work = async {
            while self.left(mode).next().is_some() || self.reconciler.has_traces_of_help() {
                match self.next().await? {
                    News::Patched(_, Err(failure)) if !failure.has_changed() => {
                        refusal = Some(failure.message);
                    }
                    News::Forbidden(why) => refusal = Some(why),
                    News::Patched(..) | News::Restarted(..) | News::Decided(_) | News::Disconnected => {}
                }
            }
            anyhow::Ok(())
        };
        timeout(MAX_HAND_BACK, work).await.unwrap_or(Ok(()))?;
        self.events_end.cancel();
        self.events_sent.join_next().await;
        let left = self.names_of_left(mode);
        ensure!(
            left.is_empty(),
            "cannot hand back {} ({}): {}. {STILL_SERVING}",
            count(left.len(), "pod"),
            list(&left),
            refusal.as_deref().unwrap_or("the API server does not answer")
        );
        Ok(before)
    }

    fn left(&self, mode: HelperMode) -> impl Iterator<Item = &Pod> {
        let attempts = &self.reconciler.memory().attempts;
        let pods = self.cluster().moving_pods().map(AsRef::as_ref).filter(|pod| !pod.terminating());
        pods.filter(move |pod| mode == HelperMode::HandBackAll || attempts.is_own(&pod.uid))
    }

    fn names_of_left(&self, mode: HelperMode) -> Vec<String> {
        self.left(mode).map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect()
    }

    fn now(&self) -> Now {
        Now { wall: Timestamp::now(), steady: self.started.elapsed() }
    }

    fn observe(&mut self, observation: Observation) {
        let (listed, now) = (observation.completed_list(), self.now());
        observation.pass_to(&mut self.reconciler, &self.metrics, now);
        if let Some(kind) = listed {
            self.health.watch_listed(kind);
        }
    }

    fn observe_queued(&mut self) {
        for _ in 0..self.observations.len() {
            let Ok(observation) = self.observations.try_recv() else { break };
            self.observe(observation);
        }
    }

    fn decide(&mut self) -> Option<Vec<HelpedWorkload>> {
        self.observe_queued();
        let (started, now) = (Instant::now(), self.now());
        let mut decisions = self.reconciler.decide(true, now)?;
        let workloads = std::mem::take(&mut decisions.helped);
        self.reconciler.follow(decisions, started.elapsed(), now);
        self.send_requests();
        Some(workloads)
    }

    fn send_requests(&mut self) {
        for request in self.reconciler.take_requests() {
            match request {
                Request::ListPlans => {
                    self.in_progress.spawn(std::future::ready(Outcome::Plans(Ok(Vec::new()))))
                }
                request => self.in_progress.spawn(self.worker.clone().carry_out(request)),
            };
        }
    }

    fn conclude(&mut self, outcome: Outcome) -> Option<News> {
        self.observe_queued();
        let news = match &outcome {
            Outcome::PodPatched { patch, result } => Some(News::Patched(patch.clone(), result.clone())),
            Outcome::Deletion { deletion, result } => Some(News::Restarted(deletion.clone(), result.clone())),
            Outcome::Permission {
                right,
                namespace: Some(namespace),
                answer: Ok(Permission::Denied { .. }),
            } => {
                let verb = if *right == Right::Delete { "delete" } else { "patch" };
                Some(News::Forbidden(format!("you may not {verb} pods in namespace {namespace}")))
            }
            _ => None,
        };
        let events = self.reconciler.conclude(outcome, self.now());
        if let Some((events, publisher)) = events.zip(self.publisher.as_ref()) {
            plan_events::publish(publisher, self.cluster(), &mut EventCooldown::default(), events);
        }
        news
    }
}

/// Ends all moves, whoever has begun them.
///
/// # Errors
/// When the cluster cannot be read, or pods are left.
pub async fn hand_back_all(target: &Target, agent: &'static str) -> anyhow::Result<()> {
    let mode = HelperMode::HandBackAll;
    let mut unblocker =
        Box::pin(Unblocker::start(target, agent, Helper { mode, ..Helper::default() })).await?;
    unblocker.hand_back(mode).await.map(drop)
}
