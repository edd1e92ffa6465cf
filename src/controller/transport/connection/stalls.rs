//! When to give up a connection that is open. Behind a load balancer, a new one may reach another API server.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use futures::{Stream, StreamExt as _, stream};
use http::{Request, Response};
use kube::client::Body;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// A request has stalled if it ends without a result after at least this time. No caller waits less.
const STALL: Duration = Duration::from_secs(3);
const MAX_STALLS: u32 = 2;
pub const STALLED: &str =
    "the API server does not answer reads of Leases or Nodes; it may have lost its etcd";

/// Counts the reads in a row that have stalled on one connection. Clones share the state.
#[derive(Clone, Default)]
pub struct Stalls {
    in_a_row: Arc<AtomicU32>,
    given_up: CancellationToken,
}

impl Stalls {
    pub fn is_given_up(&self) -> bool {
        self.given_up.is_cancelled()
    }

    /// Sends a request. A read fails when the connection is given up. A write goes on, because the server may still carry it out.
    pub async fn follow<F>(
        &self,
        request: Request<Body>,
        send: impl FnOnce(Request<Body>) -> F,
    ) -> kube::Result<Response<Body>>
    where
        F: Future<Output = kube::Result<Response<Body>>>,
    {
        if request.method() != http::Method::GET {
            return send(request).await;
        }
        let mut read = Read { stalls: self, sent: Instant::now(), counts: needs_only_etcd(&request) };
        let response = self.given_up.run_until_cancelled(send(request)).await.ok_or_else(stalled)??;
        if read.counts && !response.status().is_server_error() {
            read.counts = false;
            self.in_a_row.store(0, Ordering::Relaxed);
        }
        Ok(response)
    }

    /// Lets the body of a response fail when the connection is given up. A watch would otherwise stay on it.
    pub fn cut<T, S>(&self, body: S) -> impl Stream<Item = kube::Result<T>> + use<T, S>
    where
        S: Stream<Item = kube::Result<T>>,
    {
        let given_up = self.given_up.clone();
        let end = stream::iter([()])
            .filter_map(move |()| std::future::ready(given_up.is_cancelled().then(|| Err(stalled()))));
        body.take_until(self.given_up.clone().cancelled_owned()).chain(end)
    }
}

fn stalled() -> kube::Error {
    kube::Error::Service(STALLED.into())
}

/// No webhook delays the read of one Lease or Node, and no cache answers it.
fn needs_only_etcd(request: &Request<Body>) -> bool {
    let path: Vec<&str> = request.uri().path().split('/').collect();
    matches!(path.as_slice(), [.., "api", "v1", "nodes", _] | [.., "namespaces", _, "leases", _])
}

/// A read in progress. A caller whose timeout has passed drops it.
struct Read<'a> {
    stalls: &'a Stalls,
    sent: Instant,
    counts: bool,
}

impl Drop for Read<'_> {
    fn drop(&mut self) {
        let has_stalled = self.counts && self.sent.elapsed() >= STALL;
        if has_stalled && self.stalls.in_a_row.fetch_add(1, Ordering::Relaxed) + 1 >= MAX_STALLS {
            self.stalls.given_up.cancel();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODE: &str = "/api/v1/nodes/a";
    const LEASE: &str = "/apis/coordination.k8s.io/v1/namespaces/drainplan/leases/a";

    async fn read(stalls: &Stalls, path: &str, takes: u64) {
        let answer = stalls.follow(Request::get(path).body(Body::empty()).unwrap(), async |_| {
            tokio::time::sleep(Duration::from_secs(takes)).await;
            Ok(Response::new(Body::empty()))
        });
        let _ = tokio::time::timeout(Duration::from_secs(5), answer).await;
    }

    #[tokio::test(start_paused = true)]
    async fn two_stalled_reads_in_a_row_end_the_watches() {
        let stalls = Stalls::default();
        let mut watch = stalls.cut(stream::pending::<kube::Result<()>>()).boxed();
        for (path, takes) in [
            (NODE, 9),
            (LEASE, 4),
            (LEASE, 9),
            ("/api/v1/pods", 9),
            ("/api/v1/namespaces/nodes/pods", 9),
            ("/api/v1/namespaces/leases/pods", 9),
            ("/api/v1/nodes?watch=true", 0),
        ] {
            read(&stalls, path, takes).await;
        }
        assert!(!stalls.is_given_up());
        read(&stalls, NODE, 9).await;
        assert!(watch.next().await.unwrap().unwrap_err().to_string().contains("lost its etcd"));
    }
}
