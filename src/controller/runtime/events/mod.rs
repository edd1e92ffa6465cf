//! Publishes Kubernetes Events, which `kubectl describe` and `kubectl get events` show.
//!
//! Each event is an object of its own. kube's `Recorder` is not used: it merges events with the same reason within six
//! minutes into a series and keeps only the first note. Here the notes differ: they name the budget and the numbers.
//!
//! The API server deletes an event an hour after its last write. An event about a lasting state is therefore renewed: [`Series`].

mod queued;
mod series;
#[cfg(test)]
mod tests;
mod writer;

use std::time::Duration;

use drainplan_planner::planner::PlanEvent;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use futures::{FutureExt as _, StreamExt as _};
use k8s_openapi::api::core::v1::ObjectReference;
use kube::Client;
use queued::QueuedEvent;
pub use series::{RENEWAL, Series, hash};
use tokio::sync::mpsc;
use tokio::time::timeout;
use tracing::warn;
use writer::Writer;

use crate::controller::process::metrics::{EventResult, Metrics};
use crate::controller::transport::rate_limit::RateLimit;

/// Length of the queue: every node of a large plan may change its phase at once.
const QUEUE: usize = 1024;
/// How many events are sent at once. With slow admission webhooks each takes seconds.
const PARALLEL: usize = 10;
/// How long the process still sends queued events when it shuts down.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(3);

/// Queue of events to publish. Publishing never waits and never fails: events are only for people, the status has
/// everything that counts.
#[derive(Clone)]
pub struct Publisher {
    queue: mpsc::Sender<QueuedEvent>,
    metrics: Metrics,
}

impl Publisher {
    /// Returns a publisher and its worker. `instance` is the name of this replica.
    #[must_use]
    pub fn new(client: Client, instance: &str, rate_limit: RateLimit, metrics: Metrics) -> (Self, Worker) {
        let (sender, receiver) = mpsc::channel(QUEUE);
        let writer = Writer { client, instance: instance.to_owned(), rate_limit };
        let worker =
            Worker { queue: receiver, in_flight: FuturesUnordered::new(), writer, metrics: metrics.clone() };
        (Self { queue: sender, metrics }, worker)
    }

    /// Queues an event about an object. When the queue is full, the event is dropped, logged and counted.
    pub fn publish(&self, regarding: ObjectReference, event: PlanEvent) {
        self.enqueue(QueuedEvent { regarding, event, series: None });
    }

    /// Queues the renewal of an event. The event is created if it does not exist.
    pub fn renew(&self, regarding: ObjectReference, event: PlanEvent, series: Series) {
        self.enqueue(QueuedEvent { regarding, event, series: Some(series) });
    }

    fn enqueue(&self, event: QueuedEvent) {
        if let Err(error) = self.queue.try_send(event) {
            self.metrics.event(EventResult::Dropped);
            let event = error.into_inner();
            warn!("dropped an event, the queue is full or closed: {}", event.log_line());
        }
    }
}

/// The task that sends the queued events to the API server.
pub struct Worker {
    queue: mpsc::Receiver<QueuedEvent>,
    /// The events that are being sent. They are kept here so that a shutdown does not cancel them.
    in_flight: FuturesUnordered<BoxFuture<'static, ()>>,
    writer: Writer,
    metrics: Metrics,
}

impl Worker {
    /// Sends events until `stop`, and then the queued ones, for 3 s at most.
    pub async fn run(mut self, stop: impl Future<Output = ()>) {
        tokio::select! {
            biased;
            () = stop => self.queue.close(),
            () = self.send_all() => return,
        }
        if timeout(FLUSH_TIMEOUT, self.send_all()).await.is_err() {
            self.report_unsent();
        }
    }

    /// Sends events until the queue is closed and empty. After a cancellation, another call continues the work.
    async fn send_all(&mut self) {
        loop {
            let has_room = self.in_flight.len() < PARALLEL;
            tokio::select! {
                biased;
                Some(()) = self.in_flight.next() => {}
                received = self.queue.recv(), if has_room => {
                    let Some(event) = received else { break };
                    self.in_flight.push(send(self.writer.clone(), self.metrics.clone(), event).boxed());
                }
            }
        }
        while self.in_flight.next().await.is_some() {}
    }

    fn report_unsent(&self) {
        let lost = self.in_flight.len() + self.queue.len();
        for _ in 0..lost {
            self.metrics.event(EventResult::Dropped);
        }
        warn!(
            "dropped {lost} events at shutdown: the API server did not accept them within {FLUSH_TIMEOUT:?}"
        );
    }
}

/// Sends an event once, and counts the result.
async fn send(writer: Writer, metrics: Metrics, event: QueuedEvent) {
    match writer.write(&event).await {
        Ok(()) => metrics.event(EventResult::Published),
        Err(error) => {
            metrics.event(EventResult::Failed);
            warn!("cannot publish an event: {error}: {}", event.log_line());
        }
    }
}
