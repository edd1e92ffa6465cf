//! A client for a server that is not the API server, such as Prometheus. It follows no redirect, and repeats no request.

use std::path::Path;

use anyhow::{Context as _, ensure};
use http::Uri;
use http_body_util::{BodyExt as _, LengthLimitError, Limited};
use kube::client::Body;
use kube::{Client, Config};
use tower::BoxError;

use super::client::{self, Pings};
use super::identity::certificates;
use super::proxy::proxy;

/// A client, and the path of the address that it was made for.
#[derive(Clone)]
pub(crate) struct WebClient {
    pub client: Client,
    /// The path with its query.
    pub path: String,
}

impl WebClient {
    /// Creates a client. Without `ca_file` it trusts the public authorities that browsers trust.
    ///
    /// # Errors
    /// When the address or the file cannot be used. No error quotes the address: it may be a secret.
    pub fn new(url: &str, ca_file: Option<&Path>) -> anyhow::Result<Self> {
        let (server, path) = Self::check(url)?;
        let mut config = Config::new(server);
        let roots = match ca_file {
            Some(file) => {
                let pem = std::fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
                let roots = certificates(&pem);
                ensure!(!roots.is_empty(), "{} has no certificate in PEM format", file.display());
                roots
            }
            None => webpki_root_certs::TLS_SERVER_ROOT_CERTS.to_vec(),
        };
        config.root_cert = Some(roots.iter().map(|der| der.to_vec()).collect());
        let proxy = proxy(&config.cluster_url, None, |name| std::env::var(name).ok())?;
        let client = client::connect(&config, proxy, None, Pings::default(), None)?;
        Ok(Self { client, path })
    }

    /// Checks an address, and returns its server and its path.
    pub fn check(url: &str) -> anyhow::Result<(Uri, String)> {
        const FORM: &str = "the address must look like http://HOST:PORT or https://HOST/PATH";
        let url: Uri = url.parse().ok().context(FORM)?;
        let scheme = url.scheme_str().filter(|scheme| ["http", "https"].contains(scheme));
        let (scheme, host) = scheme.zip(url.authority()).context(FORM)?;
        ensure!(!host.as_str().contains('@'), "the address must have no user name or password");
        let path = url.path_and_query().map_or("/", |path| path.as_str());
        Ok((format!("{scheme}://{host}").parse().ok().context(FORM)?, path.to_owned()))
    }
}

/// Reads a body; `None` if it has more than `limit` bytes.
pub(crate) async fn read_body(body: Body, limit: usize) -> Result<Option<Vec<u8>>, BoxError> {
    match Limited::new(body, limit).collect().await {
        Ok(body) => Ok(Some(body.to_bytes().into())),
        Err(error) if error.is::<LengthLimitError>() => Ok(None),
        Err(error) => Err(error),
    }
}
