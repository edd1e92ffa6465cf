//! The watches: one for each kind of object. Their events go to the main loop as [`Observation`]s.
//!
//! A failed watch is retried within 5 s. Nothing is decided until it has proved that it is current ([`continuity`]), and
//! `/readyz` says so after 10 s. A new list removes the objects that have vanished.
//!
//! A dead connection looks like a watch without news. So the server ends each watch after 15 s, and the
//! watch continues from there. After a longer silence [`Health`] reports the view of the cluster as too old.

mod backoff;
mod continuity;
mod forwarder;
mod objects;
mod reach;
mod requests;
#[cfg(test)]
mod tests;

use std::time::Duration;

use continuity::Continuity;
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{Kind, ObjectKind, Watched, WireObject, kinds};
use forwarder::Forwarder;
use futures::{FutureExt as _, StreamExt as _};
use kube::core::DeserializeGuard;
use kube::runtime::watcher;
use kube::{Api, Client, Resource};
use objects::Events;
pub use objects::{object_event, watch};
pub use reach::Reach;
pub use requests::{WATCH_SECONDS, client};
use tokio::sync::{mpsc, watch};
use tokio_util::sync::CancellationToken;

use super::call::SLOW_ANSWER;
use super::intermediaries;
use super::observation::Observation;
use crate::controller::process::health::Health;
use crate::controller::process::metrics::{Metrics, PLAN_KIND};
use crate::controller::process::shutdown::BackgroundTasks;

/// Length of the queue to the main loop. When the queue is full, the watches wait.
const QUEUE: usize = 1024;
/// How long the plans wait for the first reading of webhooks, autoscalers and devices. That needs three answers in a row.
const FIRST_READ_TIMEOUT: Duration = SLOW_ANSWER.saturating_mul(3);

/// Starts all watches. They end when the receiver is dropped, and list everything again when `etcd_restores` changes.
pub fn start(
    client: &Client,
    metrics: &Metrics,
    health: &Health,
    etcd_restores: watch::Receiver<u32>,
    tasks: &mut BackgroundTasks,
) -> mpsc::Receiver<Observation> {
    let (sender, receiver) = mpsc::channel(QUEUE);
    let were_read = CancellationToken::new();
    let reader = intermediaries::watch(client.clone(), sender.clone(), were_read.clone());
    tasks.spawn("the watch of webhooks and autoscalers", reader);
    let devices_were_read = CancellationToken::new();
    let reader = super::devices::watch(client.clone(), sender.clone(), devices_were_read.clone());
    tasks.spawn("the watch of devices", reader);
    let claims_were_read = CancellationToken::new();
    let reader = super::karpenter::watch(client.clone(), sender.clone(), claims_were_read.clone());
    tasks.spawn("the watch of NodeClaims", reader);
    let mut watches = Watches { client, sender, metrics, health, etcd_restores, tasks, command: None };
    let plans = move |plans: Api<DeserializeGuard<DrainPlan>>, config| {
        // Nothing is decided before the plans are listed.
        let reads =
            [&were_read, &devices_were_read, &claims_were_read].map(|token| token.clone().cancelled_owned());
        let first = tokio::time::timeout(FIRST_READ_TIMEOUT, futures::future::join_all(reads));
        first.map(|_| watcher(plans, config)).flatten_stream().boxed()
    };
    watches.forward(PLAN_KIND, plans, |event| Observation::Plan(Box::new(event)));
    watch_objects(&mut watches);
    receiver
}

/// Starts the watches of a command. Its user may lack permissions: kinds that cannot be listed count as empty, and kinds that cannot
/// be watched are listed again and again. Returns also where to send the plan of the command.
pub fn start_for_command(
    client: &Client,
    metrics: &Metrics,
    health: &Health,
    reach: Reach,
    tasks: &mut BackgroundTasks,
) -> (mpsc::Sender<Observation>, mpsc::Receiver<Observation>) {
    let (sender, receiver) = mpsc::channel(QUEUE);
    let to_loop = sender.clone();
    let etcd_restores = watch::channel(0).1;
    let mut watches = Watches { client, sender, metrics, health, etcd_restores, tasks, command: Some(reach) };
    watch_objects(&mut watches);
    (to_loop, receiver)
}

fn watch_objects(watches: &mut Watches<'_>) {
    watches.watch::<kinds::Node>();
    watches.watch::<kinds::Namespace>();
    match watches.command.as_ref().and_then(|reach| reach.only_pods_of.clone()) {
        Some(nodes) => {
            let list = move |pods: Api<Watched<kinds::Pod>>, _| reach::pods_of(pods, nodes.clone());
            watches.forward(ObjectKind::Pod.name(), list, observation::<kinds::Pod>);
        }
        None => watches.watch::<kinds::Pod>(),
    }
    watches.watch::<kinds::PodDisruptionBudget>();
    watches.watch::<kinds::ReplicationController>();
    watches.watch::<kinds::ReplicaSet>();
    watches.watch::<kinds::Deployment>();
    watches.watch::<kinds::StatefulSet>();
    watches.watch::<kinds::DaemonSet>();
    watches.watch::<kinds::Job>();
    watches.watch::<kinds::PersistentVolume>();
    watches.watch::<kinds::VolumeAttachment>();
}

fn observation<K: Kind>(event: watcher::Event<WireObject>) -> Observation {
    Observation::Object { kind: K::KIND, event: Box::new(objects::object_event(K::KIND, event)) }
}

/// Starts watches with what they share.
struct Watches<'a> {
    client: &'a Client,
    sender: mpsc::Sender<Observation>,
    metrics: &'a Metrics,
    health: &'a Health,
    etcd_restores: watch::Receiver<u32>,
    tasks: &'a mut BackgroundTasks,
    /// `None` in the controller.
    command: Option<Reach>,
}

impl Watches<'_> {
    fn watch<K: Kind>(&mut self) {
        self.forward(K::KIND.name(), objects::watch::<K>, observation::<K>);
    }

    /// Starts the watch of all objects of a kind.
    fn forward<K, T>(
        &mut self,
        kind: &'static str,
        watch: impl Fn(Api<K>, watcher::Config) -> Events<T> + Send + Sync + 'static,
        observation: impl Fn(watcher::Event<T>) -> Observation + Send + Sync + 'static,
    ) where
        K: Resource<DynamicType = ()> + Clone + Send + 'static,
        T: Send + 'static,
    {
        let continuity = Continuity::new(kind, self.sender.clone(), self.health.clone());
        let objects: Api<K> = Api::all(continuity.client(requests::client(self.client)));
        let forwarder = Forwarder {
            kind,
            continuity,
            sender: self.sender.clone(),
            metrics: self.metrics.clone(),
            health: self.health.clone(),
            etcd_restores: self.etcd_restores.clone(),
            is_command: self.command.is_some(),
            is_held_back: self.command.as_ref().is_some_and(|reach| reach.is_held_back),
        };
        let start = move |config| watch(objects.clone(), config);
        self.tasks.spawn(format!("the {kind} watch"), forwarder.run(start, observation));
    }
}
