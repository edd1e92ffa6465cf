//! The watches: one for each kind of object. Their events go to the main loop as [`Observation`]s.
//!
//! A failed watch is retried within 5 s. Until it works again, the cluster stays as it was last seen, and `/readyz` says
//! so after 10 s. A new list removes the objects that have vanished.
//!
//! A dead connection looks like a watch without news. So the server ends each watch after 15 s with a bookmark, and the
//! watch continues from there. After a longer silence [`Health`] reports the view of the cluster as too old.

mod backoff;
mod forwarder;
mod objects;
mod requests;

use futures::StreamExt as _;
use kube::core::DeserializeGuard;
use kube::runtime::watcher;
use kube::{Api, Client, Resource};
use tokio::sync::{mpsc, watch};

use super::observation::Observation;
use crate::api::DrainPlan;
use crate::cluster::{Kind, kinds};
use crate::controller::process::health::Health;
use crate::controller::process::metrics::{Metrics, PLAN_KIND};
use crate::controller::process::shutdown::BackgroundTasks;
use forwarder::Forwarder;
use objects::Events;
pub use objects::{object_event, watch};
pub use requests::{WATCH_SECONDS, client};

/// Length of the queue to the main loop. When the queue is full, the watches wait.
const QUEUE: usize = 1024;

/// Starts all watches. They end when the receiver is dropped, and list everything again when `etcd_restores` changes.
pub fn start(
    client: &Client,
    metrics: &Metrics,
    health: &Health,
    etcd_restores: watch::Receiver<u32>,
    tasks: &mut BackgroundTasks,
) -> mpsc::Receiver<Observation> {
    let (sender, receiver) = mpsc::channel(QUEUE);
    let mut watches = Watches { client, sender, metrics, health, etcd_restores, tasks, is_command: false };
    watches.forward(
        PLAN_KIND,
        |plans: Api<DeserializeGuard<DrainPlan>>, config| watcher(plans, config).boxed(),
        |event| Observation::Plan(Box::new(event)),
    );
    watch_objects(&mut watches);
    receiver
}

/// Starts the watches of a command. Its user may lack permissions: kinds that cannot be listed count as empty, and kinds that cannot
/// be watched are listed again and again. Returns also where to send the plan of the command.
pub fn start_for_command(
    client: &Client,
    metrics: &Metrics,
    health: &Health,
    tasks: &mut BackgroundTasks,
) -> (mpsc::Sender<Observation>, mpsc::Receiver<Observation>) {
    let (sender, receiver) = mpsc::channel(QUEUE);
    let (to_loop, etcd_restores) = (sender.clone(), watch::channel(0).1);
    let mut watches = Watches { client, sender, metrics, health, etcd_restores, tasks, is_command: true };
    watch_objects(&mut watches);
    (to_loop, receiver)
}

fn watch_objects(watches: &mut Watches<'_>) {
    watches.watch::<kinds::Node>();
    watches.watch::<kinds::Namespace>();
    watches.watch::<kinds::Pod>();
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

/// Starts watches with what they share.
struct Watches<'a> {
    client: &'a Client,
    sender: mpsc::Sender<Observation>,
    metrics: &'a Metrics,
    health: &'a Health,
    etcd_restores: watch::Receiver<u32>,
    tasks: &'a mut BackgroundTasks,
    is_command: bool,
}

impl Watches<'_> {
    fn watch<K: Kind>(&mut self) {
        self.forward(K::KIND.name(), objects::watch::<K>, |event| {
            let event = Box::new(objects::object_event(K::KIND, event));
            Observation::Object { kind: K::KIND, event }
        });
    }

    /// Starts the watch of all objects of a kind.
    fn forward<K, T>(
        &mut self,
        kind: &'static str,
        watch: fn(Api<K>, watcher::Config) -> Events<T>,
        observation: impl Fn(watcher::Event<T>) -> Observation + Send + 'static,
    ) where
        K: Resource<DynamicType = ()> + Clone + Send + 'static,
        T: Send + 'static,
    {
        let objects: Api<K> = Api::all(requests::client(self.client, kind, self.health));
        let forwarder = Forwarder {
            kind,
            sender: self.sender.clone(),
            metrics: self.metrics.clone(),
            health: self.health.clone(),
            etcd_restores: self.etcd_restores.clone(),
            is_command: self.is_command,
        };
        let start = move |config| watch(objects.clone(), config);
        self.tasks.spawn(format!("the {kind} watch"), forwarder.run(start, observation));
    }
}
