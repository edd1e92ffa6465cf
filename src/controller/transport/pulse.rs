//! An API server that has lost its etcd answers pings, and serves watches from its cache. So each connection regularly carries a read
//! that needs etcd. The client connects anew when such reads stay unanswered, and its watches must then prove that they are current.

use std::time::Duration;

use http::Request;
use kube::Client;
use kube::client::Body;

use super::call::{CallError, REQUEST_TIMEOUT, with_timeout};
use super::clock::Clock;

const INTERVAL: Duration = Duration::from_secs(5);
const MIN_TIMEOUT: Duration = Duration::from_secs(5);

/// Reads the controller's Lease. Any answer will do, also that the Lease does not exist.
pub struct Pulse {
    client: Client,
    path: String,
    timeout: Duration,
    /// The clock that learns the server's time from the answers.
    clock: Option<Clock>,
}

impl Pulse {
    pub fn new(client: Client, namespace: &str, lease: &str, clock: Option<Clock>) -> Self {
        let path = format!("/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases/{lease}");
        Self { client, path, timeout: MIN_TIMEOUT, clock }
    }

    /// Reads once. Returns false after a timeout. The timeout grows, so that a server that is only slow can answer in the end.
    pub async fn beat(&mut self) -> bool {
        let Ok(request) = Request::get(&self.path).body(Body::empty()) else { return true };
        let sent = tokio::time::Instant::now();
        match with_timeout(self.timeout, self.client.send(request)).await {
            Ok(response) => {
                self.timeout = (sent.elapsed() * 2).clamp(MIN_TIMEOUT, REQUEST_TIMEOUT);
                if let Some((clock, date)) =
                    self.clock.as_ref().zip(response.headers().get(http::header::DATE))
                {
                    clock.observe(date.as_bytes());
                }
                // A body that is dropped unread would close a connection with HTTP/1.1.
                let _ = with_timeout(self.timeout, response.into_body().collect_bytes()).await;
                true
            }
            Err(CallError::Timeout(_)) => {
                self.timeout = (self.timeout * 5 / 4).min(REQUEST_TIMEOUT);
                false
            }
            Err(_) => true,
        }
    }

    /// Reads until the process ends.
    pub async fn run(mut self) -> anyhow::Result<()> {
        loop {
            if self.beat().await {
                tokio::time::sleep(INTERVAL).await;
            }
        }
    }
}
