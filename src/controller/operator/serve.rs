//! The HTTP server for `/livez`, `/readyz` and `/metrics`.

use std::collections::VecDeque;
use std::io;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::response::IntoResponse;
use axum::routing::get;
use axum::serve::Listener;
use futures::future::join_all;
use hyper::server::conn::http1;
use hyper_util::rt::TokioIo;
use hyper_util::service::TowerToHyperService;
use socket2::SockRef;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use crate::controller::process::health::Health;
use crate::controller::process::metrics::Metrics;

/// How long open requests may take during the shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);
/// Maximum number of open connections. A new one closes the oldest, so that silent clients cannot block a probe.
const MAX_CONNECTIONS: usize = 100;
/// Timeout of a connection, for its request and the response.
const CONNECTION_TIMEOUT: Duration = Duration::from_secs(30);
/// How many connections may wait to be accepted.
const BACKLOG: u32 = 1024;

/// The server, listening on its address.
pub struct Server {
    listener: TcpListener,
    address: SocketAddr,
}

impl Server {
    /// Listens on an address. Port 0 means any free port, and `[::]` all addresses of IPv6 and IPv4.
    pub async fn bind(address: SocketAddr) -> io::Result<Self> {
        let listener = if address.ip() == Ipv6Addr::UNSPECIFIED {
            listen_everywhere(address).await?
        } else {
            TcpListener::bind(address).await?
        };
        let address = listener.local_addr()?;
        Ok(Self { listener, address })
    }

    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Serves until the shutdown, and then finishes open requests, for 2 s at most.
    pub async fn run(mut self, health: Health, metrics: Metrics, shutdown: CancellationToken) {
        let app = Router::new()
            .route("/livez", get(livez))
            .route("/readyz", get(readyz))
            .route("/metrics", get(scrape))
            .with_state((health, metrics, shutdown.clone()));
        let mut connections: VecDeque<JoinHandle<()>> = VecDeque::with_capacity(MAX_CONNECTIONS);
        loop {
            let (stream, _) = tokio::select! {
                () = shutdown.cancelled() => break,
                accepted = Listener::accept(&mut self.listener) => accepted,
            };
            if connections.len() >= MAX_CONNECTIONS
                && let Some(oldest) = connections.pop_front()
            {
                oldest.abort();
            }
            connections.push_back(tokio::spawn(serve_connection(stream, app.clone())));
        }
        let _ = timeout(SHUTDOWN_TIMEOUT, join_all(&mut connections)).await;
        connections.iter().for_each(JoinHandle::abort);
    }
}

/// Listens on both families, whatever `net.ipv6.bindv6only` says. Listens on IPv4 alone if the machine has no IPv6.
async fn listen_everywhere(address: SocketAddr) -> io::Result<TcpListener> {
    let both = TcpSocket::new_v6().and_then(|socket| {
        SockRef::from(&socket).set_only_v6(false)?;
        socket.set_reuseaddr(true)?;
        socket.bind(address)?;
        socket.listen(BACKLOG)
    });
    match both {
        Err(error) if error.kind() != io::ErrorKind::AddrInUse => {
            tracing::info!(%error, "cannot listen on IPv6; using IPv4 only");
            TcpListener::bind((Ipv4Addr::UNSPECIFIED, address.port())).await
        }
        both => both,
    }
}

/// Answers one request and closes the connection. The kubelet opens a new connection for each probe anyway.
async fn serve_connection(stream: TcpStream, app: Router) {
    let connection = http1::Builder::new()
        .keep_alive(false)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(app));
    if let Ok(Err(error)) = timeout(CONNECTION_TIMEOUT, connection).await {
        tracing::debug!(%error, "a client of /livez, /readyz or /metrics got no response");
    }
}

type Shared = State<(Health, Metrics, CancellationToken)>;

async fn livez(State((health, _, _)): Shared) -> (StatusCode, String) {
    response(health.liveness())
}

async fn readyz(State((health, _, shutdown)): Shared) -> (StatusCode, String) {
    response(health.readiness(&shutdown))
}

fn response(state: Result<(), String>) -> (StatusCode, String) {
    match state {
        Ok(()) => (StatusCode::OK, "ok\n".to_owned()),
        Err(why) => (StatusCode::SERVICE_UNAVAILABLE, why + "\n"),
    }
}

async fn scrape(State((_, metrics, _)): Shared) -> impl IntoResponse {
    match metrics.encode() {
        Ok(text) => {
            let kind = "application/openmetrics-text; version=1.0.0; charset=utf-8";
            (StatusCode::OK, [(CONTENT_TYPE, kind)], text).into_response()
        }
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, format!("cannot write the metrics: {error}\n"))
            .into_response(),
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::time::Instant;

    use super::*;

    const LOOPBACK: SocketAddr = SocketAddr::new(std::net::IpAddr::V4(Ipv4Addr::LOCALHOST), 0);

    struct Serving {
        address: SocketAddr,
        shutdown: CancellationToken,
        task: JoinHandle<()>,
    }

    async fn serve(health: &Health, metrics: &Metrics) -> Serving {
        let server = Server::bind(LOOPBACK).await.unwrap();
        let address = server.address();
        let shutdown = CancellationToken::new();
        let task = tokio::spawn(server.run(health.clone(), metrics.clone(), shutdown.clone()));
        Serving { address, shutdown, task }
    }

    async fn request(address: SocketAddr, path: &str) -> String {
        let mut stream = TcpStream::connect(address).await.unwrap();
        let head = format!("GET {path} HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n");
        stream.write_all(head.as_bytes()).await.unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).await.unwrap();
        response
    }

    #[tokio::test]
    async fn readyz_names_the_kinds_that_are_not_listed() {
        let health = Health::new(Duration::from_mins(1), ["nodes", "pods"]);
        let serving = serve(&health, &Metrics::new()).await;
        let response = request(serving.address, "/readyz").await;
        assert!(
            response.starts_with("HTTP/1.1 503 ") && response.ends_with("waiting for: nodes, pods\n"),
            "{response}"
        );
        health.watch_listed("nodes");
        let response = request(serving.address, "/readyz").await;
        assert!(
            response.starts_with("HTTP/1.1 503 ") && response.ends_with("waiting for: pods\n"),
            "{response}"
        );
        health.watch_listed("pods");
        assert!(request(serving.address, "/readyz").await.starts_with("HTTP/1.1 200 "));
        serving.shutdown.cancel();
        timeout(Duration::from_secs(10), serving.task).await.unwrap().unwrap();
    }

    #[tokio::test]
    async fn livez_fails_when_the_main_loop_hangs() {
        let health = Health::new(Duration::ZERO, []);
        let serving = serve(&health, &Metrics::new()).await;
        let response = request(serving.address, "/livez").await;
        assert!(response.starts_with("HTTP/1.1 503 ") && response.contains("has not run"), "{response}");
    }

    #[tokio::test]
    async fn serves_metrics_in_the_openmetrics_format() {
        let metrics = Metrics::new();
        metrics.set_leader(true);
        let serving = serve(&Health::new(Duration::from_mins(1), []), &metrics).await;
        let response = request(serving.address, "/metrics").await;
        assert!(response.contains("content-type: application/openmetrics-text; version=1.0.0"), "{response}");
        assert!(response.contains("\ndrainplan_leader 1\n") && response.ends_with("# EOF\n"), "{response}");
        assert!(request(serving.address, "/").await.starts_with("HTTP/1.1 404 "));
    }

    /// Opens connections that never send a request.
    async fn stay_silent(address: SocketAddr, count: usize) -> Vec<TcpStream> {
        let mut silent = Vec::with_capacity(count);
        for _ in 0..count {
            silent.push(TcpStream::connect(address).await.unwrap());
        }
        silent
    }

    #[tokio::test]
    async fn silent_clients_do_not_block_a_probe() {
        rlimit::increase_nofile_limit(4096).unwrap();
        let serving = serve(&Health::new(Duration::from_mins(1), []), &Metrics::new()).await;
        let mut silent = stay_silent(serving.address, 1100).await;
        let response = timeout(Duration::from_secs(1), request(serving.address, "/livez")).await.unwrap();
        assert!(response.starts_with("HTTP/1.1 200 "), "{response}");
        // Only the newest 100 connections are open, so a low limit of open files is no problem.
        silent.truncate(1000);
        for mut closed in silent {
            assert_eq!(timeout(SHUTDOWN_TIMEOUT, closed.read(&mut [0])).await.unwrap().unwrap(), 0);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn closes_a_silent_connection_after_the_timeout() {
        let serving = serve(&Health::new(Duration::from_mins(1), []), &Metrics::new()).await;
        let mut silent = stay_silent(serving.address, 1).await.remove(0);
        let start = Instant::now();
        assert_eq!(silent.read(&mut [0]).await.unwrap(), 0);
        assert_eq!(start.elapsed().as_secs(), CONNECTION_TIMEOUT.as_secs());
    }

    #[tokio::test]
    async fn a_silent_client_does_not_delay_the_shutdown() {
        let serving = serve(&Health::new(Duration::from_mins(1), []), &Metrics::new()).await;
        let mut silent = TcpStream::connect(serving.address).await.unwrap();
        silent.write_all(b"GET /livez HTTP/1.1\r\n").await.unwrap();
        // The server has received half of the first request when it answers a later one.
        request(serving.address, "/livez").await;
        serving.shutdown.cancel();
        timeout(Duration::from_secs(30), serving.task).await.unwrap().unwrap();
    }
}
