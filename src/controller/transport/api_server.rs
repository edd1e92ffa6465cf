//! What the API server says about itself: its version, and the schema of the DrainPlan that it serves. Each user may read both.
//!
//! The API server refuses a whole status for one field that its CRD lacks. So the controller leaves such fields out, and can then still
//! finish its nodes in progress, and say what is wrong.

use std::collections::BTreeSet;
use std::time::Duration;

use drainplan_model::cluster::Text;
use http::header::{ETAG, IF_NONE_MATCH};
use http::{HeaderValue, Request};
use kube::Client;
use kube::client::Body;
use serde_json::Value;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::call::{SLOW_ANSWER, with_timeout};
use super::status_schema;

const DOCUMENT: &str = "/openapi/v3/apis/drainplan.dev/v1alpha1";
/// The time between two readings, and that while the CRD is outdated.
const INTERVAL: Duration = Duration::from_mins(1);
const INTERVAL_IF_OUTDATED: Duration = Duration::from_secs(5);
/// The document follows a CRD after a moment, so a lack counts only if it lasts for so long.
const PUBLICATION: Duration = Duration::from_secs(3);
/// For so long a refused field is left out, unless the document changes. A cluster may hide that document.
const AFTER_REFUSAL: Duration = Duration::from_mins(10);

/// What is known about the API server.
#[derive(Clone, Default, PartialEq)]
pub struct Facts {
    pub version: Option<Text>,
    /// The fields of a status that the document lacks.
    undeclared: BTreeSet<String>,
    /// The fields that a refusal has named, and when the last one came.
    refused: Option<(BTreeSet<String>, Instant)>,
}

impl Facts {
    /// Returns the fields of a status that the server does not store.
    pub fn unstored_fields(&self) -> Vec<String> {
        let refused = self.refused.iter().flat_map(|(fields, _)| fields);
        self.undeclared.iter().chain(refused).cloned().collect::<BTreeSet<_>>().into_iter().collect()
    }
}

/// Clones share the facts.
#[derive(Clone, Default)]
pub struct ApiServer {
    facts: watch::Sender<Facts>,
}

impl ApiServer {
    /// Reads the facts once. Returns them, and the task that keeps them up to date.
    pub async fn start(client: Client) -> (Self, impl Future<Output = anyhow::Result<()>>) {
        let server = Self::default();
        let mut reader = Reader { client, server: server.clone(), etag: None };
        reader.read().await;
        (server, reader.run())
    }

    pub fn subscribe(&self) -> watch::Receiver<Facts> {
        self.facts.subscribe()
    }

    /// Returns a status without the fields that the server would refuse.
    pub fn storable(&self, mut status: Value) -> Value {
        for field in self.facts.borrow().unstored_fields() {
            status_schema::remove(&mut status, &field);
        }
        status
    }

    /// Takes in the error of a status write, which may name such fields.
    pub fn note_refusal(&self, message: &str) {
        let mut fields = status_schema::refused(message);
        if !fields.is_empty() {
            self.update(|facts| {
                fields.extend(facts.refused.take().into_iter().flat_map(|(earlier, _)| earlier));
                facts.refused = Some((fields, Instant::now()));
            });
        }
    }

    fn update(&self, change: impl FnOnce(&mut Facts)) {
        self.facts.send_if_modified(|facts| {
            let before = facts.clone();
            change(facts);
            let fields = facts.unstored_fields();
            if !fields.is_empty() && fields != before.unstored_fields() {
                tracing::error!(
                    ?fields,
                    "the DrainPlan CRD is older than this controller; apply the CRD of this version"
                );
            }
            *facts != before
        });
    }
}

struct Reader {
    client: Client,
    server: ApiServer,
    /// The version of the document that was read last.
    etag: Option<HeaderValue>,
}

impl Reader {
    async fn run(mut self) -> anyhow::Result<()> {
        loop {
            let is_outdated = !self.server.facts.borrow().unstored_fields().is_empty();
            sleep(if is_outdated { INTERVAL_IF_OUTDATED } else { INTERVAL }).await;
            self.read().await;
        }
    }

    /// What cannot be read stays as it was.
    async fn read(&mut self) {
        let version = with_timeout(SLOW_ANSWER, self.client.apiserver_version()).await;
        let mut undeclared = self.read_schema().await;
        if undeclared.as_ref().is_some_and(|fields| !fields.is_empty()) {
            sleep(PUBLICATION).await;
            undeclared = self.read_schema().await.or(undeclared);
        }
        self.server.update(|facts| {
            if let Ok(version) = version {
                facts.version = Some(version.git_version.into());
            }
            facts.refused.take_if(|(_, at)| undeclared.is_some() || at.elapsed() > AFTER_REFUSAL);
            if let Some(undeclared) = undeclared {
                facts.undeclared = undeclared;
            }
        });
    }

    /// Returns the fields that the document lacks, if it has changed.
    async fn read_schema(&mut self) -> Option<BTreeSet<String>> {
        let mut request = Request::get(DOCUMENT).body(Body::empty()).ok()?;
        request.headers_mut().extend(self.etag.clone().map(|etag| (IF_NONE_MATCH, etag)));
        let (head, body) = with_timeout(SLOW_ANSWER, self.client.send(request)).await.ok()?.into_parts();
        let body = with_timeout(SLOW_ANSWER, body.collect_bytes()).await.ok()?;
        let undeclared = status_schema::undeclared(&serde_json::from_slice(&body).ok()?)?;
        self.etag = head.headers.get(ETAG).cloned();
        Some(undeclared)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::controller::transport::fake::FakeApi;

    #[tokio::test(start_paused = true)]
    async fn a_server_without_the_document_teaches_by_its_refusals_for_a_while() {
        let (server, reader) = ApiServer::start(FakeApi::default().client().0).await;
        tokio::spawn(reader);
        let status = json!({"phase": "Running", "columns": {}});
        server.note_refusal(".status.columns: field not declared in schema");
        assert_eq!(server.storable(status.clone()), json!({"phase": "Running"}));
        server.subscribe().wait_for(|facts| facts.unstored_fields().is_empty()).await.unwrap();
        assert_eq!(server.storable(status.clone()), status);
    }
}
