//! Messages to a chat when a run starts, is blocked, stalls, fails or completes, and when the drain of another program is stuck.
//!
//! A message about a plan follows from one successful write of a status, so no other leader sends it again. A thread of its own sends the messages.
//! The address is a secret: no log line may have it, also none of a library.

mod address;
pub(crate) mod format;
mod generic;
pub(crate) mod message;
#[cfg(test)]
mod mocks;
mod nodes;
mod post;
mod queue;
mod services;
#[cfg(test)]
mod tests;

use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use address::{Address, unquoted};
use anyhow::Context as _;
use backon::Retryable as _;
use drainplan_model::api::{DrainPlan, DrainPlanStatus};
use drainplan_planner::planner::chat_notices;
use format::ChatFormat;
use kube::ResourceExt as _;
use message::{ChatMessage, Line};
pub use nodes::NodeMessages;
use post::Post;
use queue::{Kind, MAX_QUEUED, Queue};
use tokio::runtime::Runtime;
use tokio::sync::{Notify, watch};
use tracing::subscriber::{NoSubscriber, with_default};

use crate::controller::process::metrics::Metrics;

/// The pauses before further attempts, if the receiver has certainly not shown the message.
const RETRIES: [Duration; 3] = [Duration::from_secs(1), Duration::from_secs(5), Duration::from_secs(20)];
/// How often the address is checked while there is nothing to send.
const RECHECK: Duration = Duration::from_secs(15);

/// The flags for notifications.
#[derive(Debug, Clone, Default)]
pub struct NotifyOptions {
    /// A file with the address of the receiver.
    pub url_file: Option<PathBuf>,
    pub cluster_name: Option<String>,
    /// Default: the format that the host of the address suggests.
    pub format: Option<ChatFormat>,
    pub ca_file: Option<PathBuf>,
    pub nodes: NodeMessages,
}

impl NotifyOptions {
    /// Sends a test message once, and returns when the receiver has accepted it.
    pub async fn send_test(&self) -> anyhow::Result<()> {
        let url = self.url()?;
        let message = self.only_json(&url).unwrap_or_else(|| ChatMessage {
            lines: vec![Line::Prose(
                "",
                "Messages about plans and stuck drains will appear here.".to_owned(),
            )],
            ..ChatMessage::titled("This is a test of drainplan")
        });
        for post in self.posts(&url, &message)? {
            let sent = post.send(self.ca_file.as_deref()).await;
            sent.map_err(|failure| anyhow::anyhow!("the message was not delivered: {}", failure.why))?;
        }
        Ok(())
    }

    /// Reads the address. Its Secret may have changed since the last message.
    fn url(&self) -> anyhow::Result<String> {
        let file = self
            .url_file
            .as_ref()
            .context("no chat is set up; set the value notifications.secret, or --notify-url-file")?;
        std::fs::read_to_string(file).with_context(|| {
            format!("cannot read {}, so check the name and the key of the Secret", file.display())
        })
    }

    /// Reads the address and checks it. A check builds a TLS client, so files that have passed are not checked again.
    fn usable_url(&self, checked: &mut Option<Files>) -> anyhow::Result<String> {
        let url = self.url()?;
        // The check reports a file that cannot be read.
        let ca = self.ca_file.as_ref().and_then(|file| std::fs::read(file).ok());
        let files = Files { url: url.clone(), ca };
        if checked.as_ref() != Some(&files) {
            self.check(&url)?;
            *checked = Some(files);
        }
        Ok(url)
    }

    fn posts(&self, url: &str, message: &ChatMessage) -> anyhow::Result<Vec<Post>> {
        services::posts(url, self.format, &message.prefixed(self.cluster_name.as_deref()))
    }

    /// Returns an example if the receiver gets JSON that the user has written. It would not understand any other message.
    fn only_json(&self, url: &str) -> Option<ChatMessage> {
        let is_body =
            Address::parse(unquoted(url)).is_some_and(|address| generic::posts_text_as_body(&address));
        if is_body && self.format == Some(ChatFormat::Shoutrrr) { self.nodes.example_in_json() } else { None }
    }

    fn is_for(&self, url: &str, message: &ChatMessage) -> bool {
        message.template.is_some() || !self.sends_only_templates(url)
    }

    /// Whether an address gets only the messages about single nodes.
    pub(crate) fn sends_only_templates(&self, url: &str) -> bool {
        self.only_json(url).is_some()
    }

    /// Says why a valid address may not do all that it did under kured.
    pub(crate) fn caveat(url: &str) -> Option<&'static str> {
        services::caveat(url)
    }

    /// Whether [`ChatFormat::Shoutrrr`] changes what an address gets.
    pub(crate) fn is_generic(url: &str) -> bool {
        Address::parse(unquoted(url)).is_some_and(|address| address.is_generic())
    }

    /// Fails if no message could be sent to an address. It sends nothing, but needs a runtime.
    pub(crate) fn check(&self, url: &str) -> anyhow::Result<()> {
        self.posts(url, &ChatMessage::titled(""))?
            .iter()
            .try_for_each(|post| post.prepare(self.ca_file.as_deref()).map(drop))
    }
}

/// The content of the files in [`NotifyOptions`], which may change at any time.
#[derive(PartialEq, Eq)]
struct Files {
    url: String,
    ca: Option<Vec<u8>>,
}

/// The address that has lost the last message, and why.
struct Loss {
    url: String,
    why: String,
}

/// Queues messages, and never waits. The default one drops them.
#[derive(Clone, Default)]
pub struct Notifier(Arc<Outbox>);

#[derive(Default)]
struct Outbox {
    options: NotifyOptions,
    queue: Mutex<Queue>,
    arrival: Notify,
    problem: watch::Sender<Option<String>>,
}

impl Notifier {
    /// Starts the thread. A wrong address is no error, because plans matter more than their messages.
    pub fn start(options: NotifyOptions, metrics: Metrics) -> anyhow::Result<Self> {
        let outbox = Arc::new(Outbox { options, ..Outbox::default() });
        if outbox.options.url_file.is_some() {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            let outbox = Arc::clone(&outbox);
            std::thread::Builder::new().spawn(move || outbox.serve(&runtime, &metrics))?;
        }
        Ok(Self(outbox))
    }

    /// Returns why messages do not arrive, from now on.
    pub fn problem(&self) -> watch::Receiver<Option<String>> {
        self.0.problem.subscribe()
    }

    /// Queues the messages about a status that was written.
    pub fn written(&self, before: &DrainPlan, status: &DrainPlanStatus) {
        let of_plan = chat_notices(before, status).into_iter();
        let of_plan = of_plan.map(|notice| {
            (Kind::Important, ChatMessage::of_plan(before, status, &notice, jiff::Timestamp::now()))
        });
        let of_nodes = self.0.options.nodes.between(before, status).into_iter().map(|it| (Kind::Routine, it));
        // A run starts before its first node, and ends after its last one.
        let all: Vec<_> = if status.run_has_ended() {
            of_nodes.chain(of_plan).collect()
        } else {
            of_plan.chain(of_nodes).collect()
        };
        for (kind, message) in all {
            self.push(Some(&before.name_any()), kind, message);
        }
    }

    /// Queues a message that is about no plan.
    pub fn say(&self, message: ChatMessage) {
        self.push(None, Kind::Important, message);
    }

    fn push(&self, plan: Option<&str>, kind: Kind, message: ChatMessage) {
        let title = message.title.clone();
        if self.0.options.url_file.is_some() && !self.0.queue().push(kind, message) {
            tracing::warn!(plan, title, "a notification is dropped: {MAX_QUEUED} wait for the receiver");
        }
        self.0.arrival.notify_one();
    }
}

impl Outbox {
    fn queue(&self) -> MutexGuard<'_, Queue> {
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends the messages, and keeps the problem up to date.
    fn serve(&self, runtime: &Runtime, metrics: &Metrics) {
        let mut checked = None;
        let mut lost = None;
        loop {
            let next = self.queue().pop();
            match quietly(runtime, async { self.options.usable_url(&mut checked) }) {
                Ok(url) => {
                    if let Some((kind, message)) =
                        next.as_ref().filter(|(_, it)| self.options.is_for(&url, it))
                    {
                        lost = None;
                        if let Err(why) = quietly(runtime, self.deliver(&url, *kind, message)) {
                            tracing::warn!("a notification was not delivered: {why}");
                            lost = Some(Loss { url: url.clone(), why });
                        }
                    }
                    self.report_usable(&url, lost.as_ref(), metrics);
                }
                Err(error) => self.report_unusable(&error, metrics),
            }
            if next.is_none() {
                _ = quietly(runtime, async { tokio::time::timeout(RECHECK, self.arrival.notified()).await });
            }
        }
    }

    /// Clears the problem, unless this address has lost the last message.
    fn report_usable(&self, url: &str, lost: Option<&Loss>, metrics: &Metrics) {
        let problem = match lost {
            Some(loss) if loss.url == url => {
                Some(format!("the last chat message was not delivered: {}", loss.why))
            }
            _ => None,
        };
        metrics.set_chat_broken(problem.is_some());
        self.problem.send_replace(problem);
    }

    /// Sets the problem. Each check finds it again, so only a new one is logged.
    fn report_unusable(&self, error: &anyhow::Error, metrics: &Metrics) {
        let problem = format!("no chat message can be sent: {error:#}");
        metrics.set_chat_broken(true);
        let before = self.problem.send_replace(Some(problem.clone()));
        if before.as_ref() != Some(&problem) {
            tracing::warn!("{problem}");
        }
    }

    /// Tries each receiver of the address, also after one has failed.
    async fn deliver(&self, url: &str, kind: Kind, message: &ChatMessage) -> Result<(), String> {
        let gives_way = || kind == Kind::Routine && self.queue().count(Kind::Important) > 0;
        let mut result = Ok(());
        for post in self.options.posts(url, message).map_err(|error| error.to_string())? {
            let send = || post.send(self.options.ca_file.as_deref());
            let sent = send
                .retry(RETRIES.into_iter())
                .when(|failure| failure.retry.is_some() && !gives_way())
                .adjust(|failure, pause| Some(pause?.max(failure.retry?)))
                .await;
            if let Err(failure) = sent {
                result = Err(failure.why);
            }
        }
        result
    }
}

/// Runs a future without a log, also for the tasks that it starts.
fn quietly<T>(runtime: &Runtime, work: impl Future<Output = T>) -> T {
    with_default(NoSubscriber::default(), || runtime.block_on(work))
}
