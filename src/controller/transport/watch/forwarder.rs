//! Forwards the events of one watch to the main loop.

use std::time::Duration;

use futures::StreamExt as _;
use kube::runtime::watcher;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;

use super::backoff::Backoff;
use super::continuity::Continuity;
use super::objects::Events;
use super::requests::WATCH_SECONDS;
use crate::controller::process::error_text::with_causes;
use crate::controller::process::health::Health;
use crate::controller::process::metrics::Metrics;
use crate::controller::transport::observation::Observation;

/// How often a command lists objects that its user may list but not watch.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// How often the log tells the progress of a long list.
const LIST_REPORTS: Duration = Duration::from_secs(5);
/// Up to so many objects are listed again after a failure. They fit on one page, which arrives sooner than a watch catches up.
const FEW_OBJECTS: usize = 500;

/// Forwards the events of one watch to the main loop, and restarts the watch when it fails.
pub struct Forwarder {
    pub kind: &'static str,
    pub continuity: Continuity,
    pub sender: mpsc::Sender<Observation>,
    pub metrics: Metrics,
    pub health: Health,
    pub etcd_restores: watch::Receiver<u32>,
    /// Whether a person runs the watch, who may lack permissions.
    pub is_command: bool,
    /// Whether events may arrive only when their watch ends.
    pub is_held_back: bool,
}

/// One start of the watch. It begins with a list.
struct Attempt<T> {
    events: Events<T>,
    is_streamed: bool,
    list: ListProgress,
}

/// What the attempts so far have shown.
struct History {
    was_listed: bool,
    failures: Backoff,
    /// A server that answers 410 works again, so the failures before that do not delay the list.
    expiries: Backoff,
}

/// What follows an event.
enum Next {
    Continue,
    /// A new attempt.
    List {
        may_stream: bool,
    },
    End,
}

impl Forwarder {
    /// Runs until the main loop has ended. `start` starts a watch, which begins with a list.
    pub async fn run<T: Send + 'static>(
        mut self,
        start: impl Fn(watcher::Config) -> Events<T>,
        observation: impl Fn(watcher::Event<T>) -> Observation + Sync,
    ) -> anyhow::Result<()> {
        let mut history = History { was_listed: false, failures: Backoff::new(), expiries: Backoff::new() };
        let mut attempt = self.begin(&start, true);
        loop {
            let next = tokio::select! {
                event = attempt.events.next() => self.take_in(event, &mut attempt, &mut history, &observation).await,
                Ok(()) = self.etcd_restores.changed() => {
                    self.continuity.interrupt().await;
                    Next::List { may_stream: true }
                }
            };
            match next {
                Next::Continue => {}
                Next::List { may_stream } => attempt = self.begin(&start, may_stream),
                Next::End => return Ok(()),
            }
        }
    }

    /// Prefers a streamed list, which the API server answers from its memory. It reads each page of a list from etcd, except the first.
    fn begin<T>(&self, start: impl Fn(watcher::Config) -> Events<T>, may_stream: bool) -> Attempt<T> {
        let is_streamed = may_stream && !self.is_held_back;
        let config = watcher::Config::default().timeout(if self.is_held_back { 1 } else { WATCH_SECONDS });
        let events = start(if is_streamed { config.streaming_lists() } else { config });
        Attempt { events, is_streamed, list: ListProgress::new() }
    }

    async fn take_in<T>(
        &self,
        event: Option<watcher::Result<watcher::Event<T>>>,
        attempt: &mut Attempt<T>,
        history: &mut History,
        observation: &(impl Fn(watcher::Event<T>) -> Observation + Sync),
    ) -> Next {
        let kind = self.kind;
        if attempt.is_streamed && attempt.list.has_failed(event.as_ref()) {
            tracing::debug!(kind, "the API server does not stream the whole list; reading it page by page");
            return Next::List { may_stream: false };
        }
        match event {
            None => Next::End,
            Some(Ok(event)) => {
                self.health.watch_active(kind);
                attempt.list.take_in(&event, kind, &self.health);
                let ends_list = matches!(event, watcher::Event::InitDone);
                if self.sender.send(observation(event)).await.is_err() {
                    return Next::End;
                }
                if ends_list {
                    history.was_listed = true;
                    self.continuity.listed(attempt.list.started).await;
                }
                Next::Continue
            }
            Some(Err(watcher::Error::InitialListFailed(error)))
                if self.is_command && !history.was_listed && is_forbidden(&error) =>
            {
                self.health.list_forbidden(kind);
                for event in [watcher::Event::Init, watcher::Event::InitDone] {
                    attempt.list.take_in(&event, kind, &self.health);
                    // The wait below ends at once if the main loop has ended.
                    _ = self.sender.send(observation(event)).await;
                }
                self.stay_without_list().await;
                Next::End
            }
            Some(Err(watcher::Error::WatchStartFailed(error))) if self.is_command && is_forbidden(&error) => {
                self.await_next_poll().await;
                Next::List { may_stream: attempt.is_streamed }
            }
            Some(Err(error)) => {
                let backoff = if has_expired(&error) { &mut history.expiries } else { &mut history.failures };
                tokio::time::sleep(self.fail(&error, backoff).await).await;
                let lists_again = needs_list(&error) || attempt.list.has_few_objects();
                if lists_again { Next::List { may_stream: true } } else { Next::Continue }
            }
        }
    }

    /// A list is the best view for a user who may not watch. But a restarted API server may refuse every user for a moment.
    async fn await_next_poll(&self) {
        if self.continuity.follows_list() {
            self.continuity.confirm().await;
        } else {
            self.continuity.interrupt().await;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }

    /// Reports a failure. Returns how long to wait.
    async fn fail(&self, error: &watcher::Error, backoff: &mut Backoff) -> Duration {
        let kind = self.kind;
        let why = why(error);
        let wait = backoff.next();
        self.continuity.interrupt().await;
        self.metrics.watch_restart(kind);
        if backoff.is_first() {
            tracing::warn!(kind, why, "a watch failed; retrying until it works");
        } else {
            tracing::debug!(kind, why, "a watch failed again");
        }
        self.health.watch_failed(kind, why);
        wait
    }

    /// Keeps the view of a kind fresh that the user may not list.
    async fn stay_without_list(&self) {
        while !self.sender.is_closed() {
            self.continuity.confirm().await;
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

/// Whether the user has no permission.
pub fn is_forbidden(error: &kube::Error) -> bool {
    matches!(error, kube::Error::Api(status) if status.code == 403)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ListState {
    Requested,
    Started,
    Complete,
}

/// The progress of the list that a watch begins with.
struct ListProgress {
    state: ListState,
    objects: usize,
    started: Instant,
    reported: Instant,
}

impl ListProgress {
    fn new() -> Self {
        let now = Instant::now();
        Self { state: ListState::Requested, objects: 0, started: now, reported: now }
    }

    /// Whether a streamed list has ended early, or cannot be had: the API server is too old, the user may list but not watch, or
    /// something between them holds back watches.
    fn has_failed<T>(&self, event: Option<&watcher::Result<watcher::Event<T>>>) -> bool {
        match event {
            Some(Ok(watcher::Event::Init)) => self.state == ListState::Started,
            Some(Err(_)) => self.state != ListState::Complete,
            _ => false,
        }
    }

    fn has_few_objects(&self) -> bool {
        self.state == ListState::Complete && self.objects <= FEW_OBJECTS
    }

    /// Reports the progress of long lists.
    fn take_in<T>(&mut self, event: &watcher::Event<T>, kind: &'static str, health: &Health) {
        match event {
            watcher::Event::Init => {
                *self = Self { state: ListState::Started, ..Self::new() };
                health.watch_listing(kind, Some(0));
            }
            watcher::Event::InitApply(_) => {
                self.objects += 1;
                if self.objects.is_multiple_of(500) {
                    health.watch_listing(kind, Some(self.objects));
                }
                if self.reported.elapsed() > LIST_REPORTS {
                    self.reported = Instant::now();
                    tracing::info!(kind, objects = self.objects, "listing");
                }
            }
            watcher::Event::InitDone => {
                self.state = ListState::Complete;
                tracing::debug!(kind, objects = self.objects, "listed in {:.1?}", self.started.elapsed());
                health.watch_listing(kind, None);
            }
            watcher::Event::Apply(_) | watcher::Event::Delete(_) => {}
        }
    }
}

/// Whether the server refuses to continue the watch. The resource may have been deleted and created again; then no event
/// names the objects that have vanished, so the watch has to start with a new list. `kube` goes on after an event that it cannot
/// read, so that needs a list too.
fn needs_list(error: &watcher::Error) -> bool {
    has_expired(error)
        || matches!(error, watcher::Error::WatchFailed(error) if !matches!(error, kube::Error::ReadEvents(_)))
        || matches!(error, watcher::Error::WatchStartFailed(kube::Error::Api(status)) if matches!(status.code, 400 | 404))
}

/// Whether the watch cannot continue from its last version.
fn has_expired(error: &watcher::Error) -> bool {
    use watcher::Error::{WatchError, WatchStartFailed};
    matches!(error, WatchError(status) | WatchStartFailed(kube::Error::Api(status)) if status.code == 410)
}

fn why(error: &watcher::Error) -> String {
    match error {
        watcher::Error::InitialListFailed(error)
        | watcher::Error::WatchStartFailed(error)
        | watcher::Error::WatchFailed(error) => with_causes(error),
        watcher::Error::WatchError(status) => format!("{} ({})", status.message, status.code),
        watcher::Error::NoResourceVersion => error.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;
    use std::sync::{Arc, Mutex};

    use drainplan_model::api::DrainPlan;
    use futures::stream;
    use kube::core::{DeserializeGuard, Status};
    use kube::runtime::watcher::InitialListStrategy;
    use tokio_util::sync::CancellationToken;

    use super::*;
    use crate::controller::process::metrics::PLAN_KIND;

    type Item = watcher::Result<watcher::Event<DeserializeGuard<DrainPlan>>>;

    fn status(code: u16) -> Box<Status> {
        Box::new(Status { code, ..Status::default() })
    }

    type Starts = Arc<Mutex<Vec<InitialListStrategy>>>;

    /// Runs a watch with one script for each start. After its script a watch stays silent.
    fn run(scripts: Vec<Vec<Item>>) -> (mpsc::Receiver<Observation>, Health, Starts) {
        run_with(watch::channel(0).1, false, scripts)
    }

    fn run_with(
        etcd_restores: watch::Receiver<u32>,
        is_command: bool,
        scripts: Vec<Vec<Item>>,
    ) -> (mpsc::Receiver<Observation>, Health, Starts) {
        let (sender, receiver) = mpsc::channel(100);
        let health = Health::new(Duration::from_hours(1), ["DrainPlan"]);
        health.watch_listed("DrainPlan");
        let forwarder = Forwarder {
            kind: PLAN_KIND,
            continuity: Continuity::new(PLAN_KIND, sender.clone(), health.clone()),
            sender,
            metrics: Metrics::new(),
            health: health.clone(),
            etcd_restores,
            is_command,
            is_held_back: false,
        };
        let starts = Starts::default();
        let scripts = Mutex::new(VecDeque::from(scripts));
        let log = Arc::clone(&starts);
        let start = move |config: watcher::Config| {
            log.lock().unwrap().push(config.initial_list_strategy);
            let script = scripts.lock().unwrap().pop_front().unwrap_or_default();
            stream::iter(script).chain(stream::pending()).boxed()
        };
        tokio::spawn(forwarder.run(start, |event| Observation::Plan(Box::new(event))));
        (receiver, health, starts)
    }

    async fn until_listed(receiver: &mut mpsc::Receiver<Observation>) {
        loop {
            let observation = tokio::time::timeout(Duration::from_hours(1), receiver.recv()).await;
            if observation.expect("no list").expect("no watch").completed_list().is_some() {
                // The forwarder first polls the next event of its script.
                tokio::task::yield_now().await;
                return;
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn lists_again_after_the_resource_was_deleted() {
        use watcher::Error::WatchStartFailed;
        use watcher::Event::{Init, InitDone};
        let gone = || kube::Error::Api(status(404));
        let mut scripts = vec![vec![Ok(Init), Ok(InitDone), Err(WatchStartFailed(gone()))]];
        scripts.extend((0..20).map(|_| vec![Err(WatchStartFailed(gone()))]));
        scripts.push(vec![Ok(Init), Ok(InitDone)]);
        let (mut receiver, health, starts) = run(scripts);
        let shutdown = CancellationToken::new();
        until_listed(&mut receiver).await;
        let start = Instant::now();
        tokio::time::advance(Duration::from_secs(12)).await;
        tokio::task::yield_now().await;
        assert!(health.readiness(&shutdown).unwrap_err().starts_with("not in sync: DrainPlan for "));
        until_listed(&mut receiver).await;
        assert_eq!(starts.lock().unwrap().len(), 22);
        // 21 failures, at most 5 s each.
        assert!(start.elapsed() <= Duration::from_secs(105), "{:?}", start.elapsed());
    }

    #[tokio::test(start_paused = true)]
    async fn lists_again_after_a_restore_of_etcd() {
        use watcher::Event::{Init, InitDone};
        let script = || vec![Ok(Init), Ok(InitDone)];
        let (restored, etcd_restores) = watch::channel(0);
        let (mut receiver, _, starts) = run_with(etcd_restores, false, vec![script(), script()]);
        until_listed(&mut receiver).await;
        restored.send_replace(1);
        until_listed(&mut receiver).await;
        assert_eq!(starts.lock().unwrap().len(), 2);
    }

    #[tokio::test(start_paused = true)]
    async fn lists_again_at_once_when_a_watch_has_expired() {
        use watcher::Error::WatchError;
        use watcher::Event::{Init, InitDone};
        let expires = vec![Ok(Init), Ok(InitDone), Err(WatchError(status(410)))];
        let (mut receiver, _, starts) = run(vec![expires, vec![Ok(Init), Ok(InitDone)]]);
        until_listed(&mut receiver).await;
        let start = Instant::now();
        until_listed(&mut receiver).await;
        assert!(start.elapsed() <= Duration::from_millis(250), "{:?}", start.elapsed());
        assert_eq!(starts.lock().unwrap().len(), 2);
    }

    /// Kubernetes 1.31 has no streamed lists. A newer API server may end one early.
    #[tokio::test(start_paused = true)]
    async fn reads_page_by_page_when_the_list_is_not_streamed() {
        use watcher::Error::WatchStartFailed;
        use watcher::Event::{Init, InitDone};
        let refused = vec![Err(WatchStartFailed(kube::Error::Api(status(422))))];
        let cut_off = vec![Ok(Init), Ok(Init), Ok(InitDone)];
        for first in [refused, cut_off] {
            let (mut receiver, _, starts) = run(vec![first, vec![Ok(Init), Ok(InitDone)]]);
            until_listed(&mut receiver).await;
            let expected = [InitialListStrategy::StreamingList, InitialListStrategy::ListWatch];
            assert_eq!(*starts.lock().unwrap(), expected);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_command_goes_on_without_what_its_user_may_not_list() {
        use watcher::Error::{InitialListFailed, WatchStartFailed};
        use watcher::Event::Init;
        let forbidden = || kube::Error::Api(status(403));
        let scripts = vec![
            vec![Err(WatchStartFailed(forbidden()))],
            vec![Ok(Init), Err(InitialListFailed(forbidden()))],
        ];
        let (mut receiver, health, _) = run_with(watch::channel(0).1, true, scripts);
        until_listed(&mut receiver).await;
        tokio::time::sleep(Duration::from_mins(1)).await;
        assert_eq!((health.stale_view(), health.forbidden_kinds()), (None, vec![PLAN_KIND]));
    }

    /// An API server may refuse everything for a moment after its start.
    #[tokio::test(start_paused = true)]
    async fn a_command_lists_again_after_a_permission_has_returned() {
        use watcher::Error::{InitialListFailed, WatchStartFailed};
        use watcher::Event::{Init, InitDone};
        let forbidden = || kube::Error::Api(status(403));
        let scripts = vec![
            vec![Ok(Init), Ok(InitDone), Err(WatchStartFailed(forbidden()))],
            vec![Err(WatchStartFailed(forbidden()))],
            vec![Ok(Init), Err(InitialListFailed(forbidden())), Ok(Init), Ok(InitDone)],
        ];
        let (mut receiver, health, _) = run_with(watch::channel(0).1, true, scripts);
        until_listed(&mut receiver).await;
        until_listed(&mut receiver).await;
        assert_eq!(health.forbidden_kinds(), Vec::<&str>::new());
    }
}
