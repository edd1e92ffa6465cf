//! Messages to a chat when a run starts, is blocked, stalls, fails or completes, and when the drain of another program is stuck.
//!
//! A message about a plan follows from one successful write of a status, so no other leader sends it again. A thread of its own sends the messages.
//! The address is a secret: no log line may have it, also none of a library.

use std::path::{Path, PathBuf};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::time::Duration;

use anyhow::Context as _;
use http::StatusCode;
use http::header::CONTENT_TYPE;
use kube::ResourceExt as _;
use kube::client::Body;

use super::chat_format::ChatFormat;
use super::chat_message::{ChatMessage, Line};
use crate::api::{DrainPlan, DrainPlanStatus, visible_line};
use crate::controller::transport::connection::web::WebClient;
use crate::planner::{PlanEvent, notices};

const TIMEOUT: Duration = Duration::from_secs(10);
/// The pauses before further attempts, if the receiver has certainly not shown the message.
const RETRIES: [Duration; 3] = [Duration::from_secs(1), Duration::from_secs(5), Duration::from_secs(20)];
const MAX_QUEUED: usize = 100;

/// The flags for notifications.
#[derive(Debug, Clone, Default)]
pub struct NotifyOptions {
    /// A file with the address of the receiver.
    pub url_file: Option<PathBuf>,
    pub cluster_name: Option<String>,
    /// Default: the format that the host of the address suggests.
    pub format: Option<ChatFormat>,
    pub ca_file: Option<PathBuf>,
}

impl NotifyOptions {
    /// Sends a test message once, and returns when the receiver has accepted it.
    pub async fn send_test(&self) -> anyhow::Result<()> {
        let message = ChatMessage {
            title: "This is a test of drainplan".to_owned(),
            lines: vec![Line::Prose(
                "",
                "Messages about plans and stuck drains will appear here.".to_owned(),
            )],
        };
        send(self, &message).await.map_err(|(why, _)| anyhow::anyhow!("the message was not delivered: {why}"))
    }

    /// Reads the address and the certificate. Their Secrets may have changed since the last message.
    fn receiver(&self) -> anyhow::Result<(WebClient, ChatFormat)> {
        let file = self
            .url_file
            .as_ref()
            .context("no chat is set up; set the value notifications.secret, or --notify-url-file")?;
        let (url, server) = read_address(file).context("cannot use --notify-url-file")?;
        let format = self.format.unwrap_or_else(|| ChatFormat::of_host(server.host().unwrap_or_default()));
        Ok((WebClient::new(&url, self.ca_file.as_deref())?, format))
    }
}

/// Returns the address in a file, and its server.
fn read_address(file: &Path) -> anyhow::Result<(String, http::Uri)> {
    let url = std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
    let url = url.trim_start_matches('\u{feff}').trim();
    Ok((url.to_owned(), WebClient::check(url)?.0))
}

/// Queues messages, and never waits. The default one drops them.
#[derive(Clone, Default)]
pub struct Notifier {
    queue: Option<SyncSender<ChatMessage>>,
}

impl Notifier {
    /// Checks the address and the certificate, and starts the thread.
    pub fn start(options: NotifyOptions) -> anyhow::Result<Self> {
        if options.url_file.is_none() {
            return Ok(Self::default());
        }
        options.receiver()?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let (queue, messages) = sync_channel(MAX_QUEUED);
        std::thread::Builder::new()
            .spawn(move || messages.iter().for_each(|message| deliver(&runtime, &options, &message)))?;
        Ok(Self { queue: Some(queue) })
    }

    /// Queues the messages about a status that was written, with its events.
    pub fn written(&self, before: &DrainPlan, status: &DrainPlanStatus, events: &[PlanEvent]) {
        for notice in notices(before, status, events) {
            self.say(
                Some(&before.name_any()),
                ChatMessage::of_plan(before, status, &notice, jiff::Timestamp::now()),
            );
        }
    }

    /// Queues a message, which may be about a plan.
    pub fn say(&self, plan: Option<&str>, message: ChatMessage) {
        let Some(queue) = &self.queue else { return };
        let title = message.title.clone();
        if queue.try_send(message).is_err() {
            tracing::warn!(plan, title, "a notification is dropped: {MAX_QUEUED} wait for the receiver");
        }
    }
}

fn deliver(runtime: &tokio::runtime::Runtime, options: &NotifyOptions, message: &ChatMessage) {
    let mut pauses = RETRIES.into_iter();
    loop {
        let quiet = tracing::subscriber::NoSubscriber::default();
        let Err((why, may_repeat)) =
            tracing::subscriber::with_default(quiet, || runtime.block_on(send(options, message)))
        else {
            return;
        };
        match pauses.next().filter(|_| may_repeat) {
            Some(pause) => std::thread::sleep(pause),
            None => return tracing::warn!("a notification was not delivered: {why}"),
        }
    }
}

/// Sends a message once. The error has no part of the address, and says whether another attempt makes sense.
async fn send(options: &NotifyOptions, message: &ChatMessage) -> Result<(), (String, bool)> {
    let wrong = |error: anyhow::Error| (format!("{error:#}"), false);
    let (web, format) = options.receiver().map_err(wrong)?;
    let cluster = options.cluster_name.as_ref().map(|name| format!("{name}: ")).unwrap_or_default();
    let message = format.payload(&ChatMessage {
        title: format!("{}{}", visible_line(&cluster), message.title),
        ..message.clone()
    });
    let request = http::Request::post(&web.path)
        .header(CONTENT_TYPE, "application/json")
        .header(http::header::USER_AGENT, concat!("drainplan/", env!("CARGO_PKG_VERSION")));
    let request =
        request.body(Body::from(message.to_string().into_bytes())).map_err(|error| wrong(error.into()))?;
    match tokio::time::timeout(TIMEOUT, web.client.send(request))
        .await
        .map(|response| response.map(|response| response.status()))
    {
        Ok(Ok(code)) if code.is_success() => Ok(()),
        Ok(Ok(code)) => Err((
            format!("the receiver answers {code}"),
            code.is_server_error() || code == StatusCode::TOO_MANY_REQUESTS,
        )),
        Ok(Err(error)) => {
            let is_connect = |cause: &(dyn std::error::Error + 'static)| {
                cause
                    .downcast_ref::<hyper_util::client::legacy::Error>()
                    .is_some_and(hyper_util::client::legacy::Error::is_connect)
            };
            let is_unsent = anyhow::Chain::new(&error).any(is_connect);
            let why = if is_unsent {
                "no connection to the receiver: check its name, its certificate and the network"
            } else {
                "the connection broke"
            };
            Err((why.to_owned(), is_unsent))
        }
        Err(_) => Err((format!("the receiver did not answer within {} s", TIMEOUT.as_secs()), false)),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::api::NodeCounts;
    use crate::planner::events_between;

    #[test]
    fn only_changes_are_worth_a_message() {
        let status = |phase: &str, changes: Value| {
            let counts = json!({"total": 1, "pending": 1, "draining": 0, "maintenance": 0, "done": 0, "failed": 0, "skipped": 0, "blocked": 0});
            let mut status = json!({"phase": phase, "startedAt": "2026-12-05T22:00:00Z", "nodeCounts": counts, "conditions": [{"type": "Ready",
                "status": "False", "reason": "Any", "message": "m", "lastTransitionTime": "2026-12-05T22:00:00Z"}]});
            json_patch::merge(&mut status, &changes);
            serde_json::from_value::<DrainPlanStatus>(status).unwrap()
        };
        let verbs = |old: Option<&DrainPlanStatus>, new: &DrainPlanStatus| {
            let plan = json!({"metadata": {"name": "p"}, "spec": {"nodes": {"names": ["a"]}}, "status": old});
            notices(&serde_json::from_value(plan).unwrap(), new, &events_between("p", old, new))
                .into_iter()
                .map(|notice| notice.verb)
                .collect::<Vec<_>>()
        };
        let running = status("Running", json!({}));
        let end = json!({"finishedAt": "2026-12-05T23:00:00Z"});
        assert_eq!(verbs(None, &running), ["has started"]);
        assert_eq!(verbs(Some(&running), &status("Running", json!({"run": 2}))), ["has started"]);
        assert!(verbs(Some(&running), &running).is_empty());
        assert!(verbs(Some(&status("Suspended", json!({}))), &running).is_empty());
        assert_eq!(verbs(Some(&running), &status("Failed", end.clone())), ["has failed"]);
        assert_eq!(verbs(None, &status("Completed", end)), ["has completed"]);
        assert!(
            verbs(
                None,
                &status(
                    "Completed",
                    json!({"finishedAt": "2026-12-05T23:00:00Z", "nodeCounts": {"total": 0}})
                )
            )
            .is_empty()
        );
    }

    #[test]
    fn the_log_names_the_plan_of_a_dropped_message() {
        let file = std::env::temp_dir().join(format!("drainplan-dropped-{}.log", std::process::id()));
        let log =
            tracing_subscriber::fmt().json().with_writer(std::fs::File::create(&file).unwrap()).finish();
        let nodes = NodeCounts { total: 1, pending: 1, ..NodeCounts::default() };
        let plan = json!({"metadata": {"name": "kernel"}, "spec": {"nodes": {"names": ["a"]}}});
        let status = json!({"phase": "Running", "startedAt": "2026-12-05T22:00:00Z", "nodeCounts": nodes});
        let (queue, _unread) = sync_channel(0);
        let notifier = Notifier { queue: Some(queue) };
        tracing::subscriber::with_default(log, || {
            notifier.written(
                &serde_json::from_value(plan).unwrap(),
                &serde_json::from_value(status).unwrap(),
                &[],
            );
        });
        let line = std::fs::read_to_string(&file).unwrap();
        std::fs::remove_file(file).unwrap();
        assert!(line.contains("is dropped") && line.contains(r#""plan":"kernel""#), "{line}");
    }
}
