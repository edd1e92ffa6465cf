//! The connection to the API server.
//!
//! kube's own client only speaks HTTP/1.1. There a dead connection looks like a slow server, for example one that waits for
//! an admission webhook. This client speaks HTTP/2 and sends pings. So it notices in seconds when a machine has lost power
//! or a load balancer has dropped the connection, and can still wait for a slow response.

mod batched_reads;
mod credential_errors;
mod kubeconfig;
pub(crate) mod url_path;

use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context as _;
use http::header::USER_AGENT;
use http::{HeaderValue, Request, StatusCode, Uri};
use hyper_rustls::{FixedServerNameResolver, HttpsConnectorBuilder, MaybeHttpsStream};
use hyper_util::client::legacy::connect::proxy::{SocksV5, Tunnel};
use hyper_util::client::legacy::connect::{Connect, Connection, HttpConnector};
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use kube::client::{Body, ConfigExt as _, RustlsTlsError};
use kube::{Client, Config};
use tokio::task::spawn_blocking;
use tokio::time::Instant;
use tower::{BoxError, ServiceBuilder, service_fn};

use crate::api::visible_line;
use crate::controller::process::error_text::sentence;
use crate::controller::process::metrics::Metrics;
use batched_reads::{BatchedReads, IsIdle};
use credential_errors::Plugin;
use kubeconfig::Selection;

pub(crate) use kubeconfig::NoConfiguration;

/// Timeout of a new connection, TLS handshake included.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// Minimum time between two attempts to read the credentials again.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(10);

/// The cluster to connect to, as named by the flags.
#[derive(Debug, Clone, Default)]
pub struct Access {
    /// The kubeconfig file. Default: `$KUBECONFIG`, `~/.kube/config`, or the pod's service account.
    pub kubeconfig: Option<PathBuf>,
    /// The context of the kubeconfig.
    pub context: Option<String>,
    /// The user to act as, and the groups of that user (`kubectl --as`).
    pub impersonate: Option<String>,
    pub impersonate_groups: Vec<String>,
}

/// When a silent connection is closed.
#[derive(Debug, Clone, Copy)]
pub struct Pings {
    /// A ping is sent when the server has been silent for so long.
    pub interval: Duration,
    /// The connection is closed when the server has not answered a ping for so long.
    pub timeout: Duration,
}

impl Pings {
    /// Short times for the lease, which has to be renewed every 2 s.
    pub const FAST: Self = Self { interval: Duration::from_secs(2), timeout: Duration::from_secs(3) };
}

impl Default for Pings {
    fn default() -> Self {
        Self { interval: Duration::from_secs(5), timeout: Duration::from_secs(10) }
    }
}

/// A cluster and a user. Both stay the same for all clients of a target, whatever happens to the kubeconfig.
#[derive(Clone)]
pub struct Target {
    pub config: Config,
    proxy: Option<Intercept>,
    /// `None` for the pod's service account.
    selection: Option<Selection>,
}

impl Access {
    /// Reads the kubeconfig, or the pod's service account. A program does this once.
    pub async fn target(&self) -> anyhow::Result<Target> {
        let Self { kubeconfig: file, context, .. } = self.clone();
        let select = move || kubeconfig::select(file.as_deref(), context.as_deref());
        let (mut config, selection) = spawn_blocking(select).await??;
        if self.impersonate.is_some() {
            config.auth_info.impersonate.clone_from(&self.impersonate);
            config.auth_info.impersonate_groups = Some(self.impersonate_groups.clone());
        }
        let configured = selection.as_ref().and_then(|selection| selection.proxy_url.as_deref());
        let proxy = proxy(&config.cluster_url, configured, |name| std::env::var(name).ok())?;
        Ok(Target { config, proxy, selection })
    }

    /// Returns the only client of a program. Several clients come from one [`Target`].
    pub async fn connect(
        &self,
        agent: &'static str,
        pings: Pings,
        metrics: Option<&Metrics>,
    ) -> anyhow::Result<Client> {
        self.target().await?.connect(agent, pings, metrics).await
    }
}

impl Target {
    /// Returns the address of the API server, for messages.
    #[must_use]
    pub fn server(&self) -> String {
        without_password(&self.config.cluster_url.to_string())
    }

    /// Names the context and its server: `context staging (https://10.0.0.1:6443)`.
    #[must_use]
    pub fn describe(&self) -> String {
        let server = self.server();
        let server = server.trim_end_matches('/');
        match &self.selection {
            Some(selection) => format!("context {} ({server})", visible_line(selection.name())),
            None => {
                format!("no context: there is no kubeconfig, so the pod's service account is used ({server})")
            }
        }
    }

    /// Returns a client with this user agent. It never retries, and reads its credentials again when the server rejects
    /// them.
    pub async fn connect(
        &self,
        agent: &'static str,
        pings: Pings,
        metrics: Option<&Metrics>,
    ) -> anyhow::Result<Client> {
        Connector { target: self.clone(), agent, pings, is_idle: None }.into_client(metrics.cloned()).await
    }

    /// Returns such a client for the watches of the controller. It reads in batches while no plan is in progress.
    pub(in crate::controller) async fn connect_watches(
        &self,
        agent: &'static str,
        is_idle: IsIdle,
        metrics: &Metrics,
    ) -> anyhow::Result<Client> {
        let connector =
            Connector { target: self.clone(), agent, pings: Pings::default(), is_idle: Some(is_idle) };
        connector.into_client(Some(metrics.clone())).await
    }

    /// Returns the same target with the user's present credentials. Each new client reads a service account's token itself.
    fn renewed(mut self) -> anyhow::Result<Self> {
        if let Some(selection) = &self.selection {
            self.config.auth_info = selection.credentials(&self.config)?;
        }
        Ok(self)
    }
}

/// Returns a URL without its `user:password@`.
fn without_password(url: &str) -> String {
    let Some((before, host)) = url.rsplit_once('@') else { return url.to_owned() };
    before.split_once("://").map_or_else(|| host.to_owned(), |(scheme, _)| format!("{scheme}://{host}"))
}

/// Creates clients with the current credentials.
struct Connector {
    target: Target,
    agent: &'static str,
    pings: Pings,
    is_idle: Option<IsIdle>,
}

impl Connector {
    /// Returns a client that always uses the newest credentials.
    async fn into_client(self, metrics: Option<Metrics>) -> anyhow::Result<Client> {
        let namespace = self.target.config.default_namespace.clone();
        let client = self.connect(self.target.clone()).await?;
        let session = Session { client, created_at: Instant::now(), renewal_tried_at: None };
        let (session, connector) = (SharedSession(Arc::new(Mutex::new(session))), Arc::new(self));
        let service = service_fn(move |request: Request<Body>| {
            let (session, connector) = (session.clone(), Arc::clone(&connector));
            let metrics = metrics.clone();
            async move {
                let (client, created_at) = session.client();
                let (method, start) = (request.method().clone(), Instant::now());
                let response = client.send(request).await;
                if let Some(metrics) = metrics {
                    let code = response.as_ref().ok().map(|response| response.status().as_u16());
                    metrics.api_request(&method, code, start.elapsed());
                }
                let response = response?;
                if response.status() == StatusCode::UNAUTHORIZED && session.may_renew(created_at) {
                    session.renew(&connector).await;
                }
                Ok::<_, kube::Error>(response)
            }
        });
        Ok(Client::new(service, namespace))
    }

    /// Returns a new client. Credential plugins run as processes, so this runs on a thread for blocking work.
    async fn connect(&self, target: Target) -> anyhow::Result<Client> {
        let (agent, pings, is_idle) = (self.agent, self.pings, self.is_idle.clone());
        let client = spawn_blocking(move || connect(target, agent, pings, is_idle)).await?;
        client.context("cannot set up the connection that the kubeconfig describes")
    }
}

/// The client with the newest credentials.
struct Session {
    client: Client,
    created_at: Instant,
    renewal_tried_at: Option<Instant>,
}

#[derive(Clone)]
struct SharedSession(Arc<Mutex<Session>>);

impl SharedSession {
    fn with<T>(&self, act: impl FnOnce(&mut Session) -> T) -> T {
        act(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn client(&self) -> (Client, Instant) {
        self.with(|session| (session.client.clone(), session.created_at))
    }

    /// Whether to read the credentials again: the rejected client is still the newest one, and the last attempt was at
    /// least 10 s ago.
    fn may_renew(&self, created_at: Instant) -> bool {
        self.with(|session| {
            let now = Instant::now();
            let is_due = session.renewal_tried_at.is_none_or(|tried| now >= tried + RENEWAL_INTERVAL);
            let may_renew = session.created_at == created_at && is_due;
            if may_renew {
                session.renewal_tried_at = Some(now);
            }
            may_renew
        })
    }

    async fn renew(&self, connector: &Connector) {
        let target = connector.target.clone();
        let client = async { connector.connect(spawn_blocking(|| target.renewed()).await??).await };
        match client.await {
            Ok(client) => {
                tracing::info!("the API server rejected the credentials; they were read again");
                self.with(|session| (session.client, session.created_at) = (client, Instant::now()));
            }
            Err(error) => {
                tracing::warn!(
                    "the API server rejects the credentials, and reading them again failed: {}",
                    sentence(&error)
                );
            }
        }
    }
}

fn connect(
    target: Target,
    agent: &'static str,
    pings: Pings,
    is_idle: Option<IsIdle>,
) -> Result<Client, kube::Error> {
    let Target { mut config, proxy, .. } = target;
    config.headers.push((USER_AGENT, HeaderValue::from_static(agent)));
    let mut tcp = HttpConnector::new();
    tcp.enforce_http(false);
    tcp.set_nodelay(true);
    // For servers that only speak HTTP/1.1, where no pings exist.
    tcp.set_keepalive(Some(pings.interval));
    tcp.set_keepalive_interval(Some(pings.interval));
    #[cfg(target_os = "linux")]
    tcp.set_tcp_user_timeout(Some(pings.interval + pings.timeout));
    let Some(proxy) = proxy else { return client_over(tcp, &config, pings, is_idle) };
    let proxy_url = proxy.uri().clone();
    match proxy_url.scheme_str() {
        Some("socks5" | "socks5h") => {
            let mut socks = SocksV5::new(proxy_url, tcp);
            if let Some((user, password)) = proxy.raw_auth() {
                socks = socks.with_auth(user.to_owned(), password.to_owned());
            }
            client_over(socks, &config, pings, is_idle)
        }
        Some("http") => client_over(tunnel(&proxy, tcp), &config, pings, is_idle),
        Some("https") => {
            let tls = config.rustls_https_connector_with_connector(tcp)?;
            client_over(tunnel(&proxy, tls), &config, pings, is_idle)
        }
        _ => Err(kube::Error::ProxyProtocolUnsupported { proxy_url: Box::new(proxy_url) }),
    }
}

fn tunnel<C>(proxy: &Intercept, connector: C) -> Tunnel<C> {
    let tunnel = Tunnel::new(proxy.uri().clone(), connector);
    match proxy.basic_auth() {
        Some(authorization) => tunnel.with_auth(authorization.clone()),
        None => tunnel,
    }
}

/// Returns a client whose connections `connector` opens: directly or through a proxy.
fn client_over<C>(
    connector: C,
    config: &Config,
    pings: Pings,
    is_idle: Option<IsIdle>,
) -> Result<Client, kube::Error>
where
    C: tower::Service<Uri> + Clone + Send + Sync + 'static,
    C::Response: hyper::rt::Read + hyper::rt::Write + Connection + Send + Unpin + 'static,
    C::Future: Send + 'static,
    C::Error: Into<BoxError>,
{
    let mut tls =
        HttpsConnectorBuilder::new().with_tls_config(config.rustls_client_config()?).https_or_http();
    if let Some(name) = &config.tls_server_name {
        let name = name.clone().try_into().map_err(RustlsTlsError::InvalidServerName);
        tls = tls
            .with_server_name_resolver(FixedServerNameResolver::new(name.map_err(kube::Error::RustlsTls)?));
    }
    let connector = tls.enable_all_versions().wrap_connector(connector);
    let in_batches = move |connection: MaybeHttpsStream<C::Response>| {
        // With HTTP/1.1 each watch has its own connection, and pauses would change the order of events.
        let is_idle = is_idle.filter(|_| connection.connected().is_negotiated_h2());
        TokioIo::new(BatchedReads::new(TokioIo::new(connection), is_idle))
    };
    let connector = ServiceBuilder::new()
        .map_future(Box::pin)
        .map_response(in_batches)
        .timeout(CONNECT_TIMEOUT)
        .service(connector);
    let plugin = Plugin::of(config);
    let credentials = config.auth_layer().map_err(|error| plugin.at_start(error))?;
    let service = ServiceBuilder::new()
        .map_err(move |error| plugin.in_request(error))
        .layer(config.base_uri_layer())
        .option_layer(credentials)
        .layer(config.extra_headers_layer()?)
        .map_err(BoxError::from)
        .service(http_client(connector, pings));
    Ok(Client::new(service, config.default_namespace.clone()))
}

fn http_client<C: Connect + Clone>(
    connector: C,
    pings: Pings,
) -> hyper_util::client::legacy::Client<C, Body> {
    hyper_util::client::legacy::Client::builder(TokioExecutor::new())
        .timer(TokioTimer::new())
        .pool_timer(TokioTimer::new())
        .http2_keep_alive_interval(pings.interval)
        .http2_keep_alive_timeout(pings.timeout)
        .http2_keep_alive_while_idle(true)
        .build(connector)
}

/// Returns the proxy that kubectl would use: the one in the kubeconfig, or the one in the environment. The latter is
/// ignored if `NO_PROXY` names the server, or if the server runs on this machine.
fn proxy(
    server: &Uri,
    configured: Option<&str>,
    environment: impl Fn(&str) -> Option<String>,
) -> anyhow::Result<Option<Intercept>> {
    if let Some(url) = configured {
        let proxy = Matcher::builder().all(url.to_owned()).build().intercept(server);
        return proxy.map(Some).with_context(|| {
            let url = without_password(url);
            format!("cannot use the proxy-url {url:?} of the kubeconfig; write http://HOST:PORT")
        });
    }
    if is_this_machine(server.host().unwrap_or_default()) {
        return Ok(None);
    }
    let read = |name: &str| {
        let value = environment(name).filter(|value| !value.is_empty());
        value.or_else(|| environment(&name.to_lowercase())).unwrap_or_default()
    };
    let port = server.port_u16().unwrap_or(443).to_string();
    let exceptions: Vec<String> =
        read("NO_PROXY").split(',').map(|host| without_port(host.trim(), &port).to_owned()).collect();
    let matcher =
        Matcher::builder().http(read("HTTP_PROXY")).https(read("HTTPS_PROXY")).no(exceptions.join(","));
    Ok(matcher.build().intercept(server))
}

/// Removes the port of an entry in `NO_PROXY` if it is the server's port. Any other port makes the entry match nothing.
fn without_port<'a>(host: &'a str, port: &str) -> &'a str {
    match host.rsplit_once(':') {
        // An IPv6 address has a port only after brackets.
        Some((name, entry_port)) if entry_port == port && host.parse::<IpAddr>().is_err() => {
            name.trim_matches(['[', ']'])
        }
        _ => host,
    }
}

fn is_this_machine(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    host.eq_ignore_ascii_case("localhost") || address.is_ok_and(|address| address.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn proxy_for(server: &str, configured: Option<&str>, environment: &[(&str, &str)]) -> Option<String> {
        let read = |name: &str| {
            environment.iter().find(|(variable, _)| *variable == name).map(|(_, value)| (*value).to_owned())
        };
        let proxy = proxy(&server.parse().unwrap(), configured, read).unwrap();
        proxy.map(|proxy| proxy.uri().to_string())
    }

    /// The token in the kubeconfig expires, and another program writes a new one into the file.
    #[tokio::test]
    async fn reads_rejected_credentials_again() {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let server = format!("http://{}", listener.local_addr().unwrap());
        let version = async |headers: http::HeaderMap| {
            let is_new = headers.get(http::header::AUTHORIZATION).is_some_and(|token| token == "Bearer new");
            if is_new { StatusCode::OK } else { StatusCode::UNAUTHORIZED }
        };
        let router = axum::Router::new().route("/version", axum::routing::get(version));
        let serving = tokio::spawn(axum::serve(listener, router).into_future());

        let path = std::env::temp_dir().join(format!("drainplan-token-{}", std::process::id()));
        let write = |token: &str| {
            let kubeconfig = serde_json::json!({
                "apiVersion": "v1", "kind": "Config", "current-context": "a",
                "clusters": [{"name": "a", "cluster": {"server": server}}],
                "users": [{"name": "a", "user": {"token": token}}],
                "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            });
            std::fs::write(&path, kubeconfig.to_string()).unwrap();
        };
        write("old");
        let access = Access { kubeconfig: Some(path.clone()), ..Access::default() };
        let client = access.connect("test", Pings::default(), None).await.unwrap();
        write("new");
        let get = async || {
            let request = Request::get("/version").body(Body::empty()).unwrap();
            client.send(request).await.unwrap().status()
        };
        assert_eq!((get().await, get().await), (StatusCode::UNAUTHORIZED, StatusCode::OK));
        std::fs::remove_file(path).unwrap();
        serving.abort();
    }

    #[test]
    fn uses_the_same_proxy_as_kubectl() {
        const SERVER: &str = "https://api.example.com:6443";
        let https = ("HTTPS_PROXY", "http://proxy:3128");
        for (server, configured, environment, expected) in [
            (SERVER, None, vec![], None),
            (SERVER, None, vec![https], Some("http://proxy:3128/")),
            (SERVER, None, vec![("https_proxy", "proxy:3128")], Some("http://proxy:3128/")),
            (SERVER, None, vec![("HTTP_PROXY", "http://proxy:3128")], None),
            (SERVER, None, vec![https, ("NO_PROXY", "other, .example.com,")], None),
            (SERVER, None, vec![https, ("no_proxy", "api.example.com:6443")], None),
            (SERVER, None, vec![https, ("NO_PROXY", "api.example.com:443")], Some("http://proxy:3128/")),
            (SERVER, None, vec![https, ("NO_PROXY", "proxy")], Some("http://proxy:3128/")),
            ("https://10.1.2.3", None, vec![https, ("NO_PROXY", "10.0.0.0/8")], None),
            ("https://[fd00::1]:6443", None, vec![https, ("NO_PROXY", "[fd00::1]:6443")], None),
            ("https://[fd00::1:443]", None, vec![https, ("NO_PROXY", "fd00::1:443")], None),
            ("https://127.0.0.1:6443", None, vec![https], None),
            ("https://localhost:6443", None, vec![https], None),
            ("https://[::1]:6443", None, vec![https], None),
            ("https://127.0.0.1:6443", Some("socks5://proxy:1080"), vec![], Some("socks5://proxy:1080/")),
            (SERVER, Some("http://a:1"), vec![https, ("NO_PROXY", "*")], Some("http://a:1/")),
        ] {
            let expected = expected.map(str::to_owned);
            let proxy = proxy_for(server, configured, &environment);
            assert_eq!(proxy, expected, "{server} {configured:?} {environment:?}");
        }
        let error = proxy(&SERVER.parse().unwrap(), Some("ftp://alice:secret@x"), |_| None).unwrap_err();
        assert!(error.to_string().contains("proxy-url \"ftp://x\""), "{error}");
    }
}
