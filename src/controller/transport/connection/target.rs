//! Which cluster to connect to, and as which user.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::visible_line;
use hyper_util::client::proxy::matcher::Intercept;
use kube::Config;
use tokio::task::spawn_blocking;

use super::credentials::Credentials;
use super::kubeconfig::{self, Selection};
use super::overrides::Overrides;
use super::proxy::proxy;
use super::url_password::without_password;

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

/// A cluster and a user. Both stay the same for all clients of a target, whatever happens to the kubeconfig.
#[derive(Clone)]
pub struct Target {
    pub config: Config,
    pub(super) proxy: Option<Intercept>,
    pub(super) credentials: Arc<Credentials>,
    pub(super) request_timeout: Option<Duration>,
    /// `None` for the pod's service account.
    selection: Option<Selection>,
}

impl Access {
    /// Reads the kubeconfig, or the pod's service account. A program does this once.
    pub async fn target(&self) -> anyhow::Result<Target> {
        self.target_with(Overrides::default()).await
    }

    /// Does the same, with the values of more flags.
    pub(crate) async fn target_with(&self, overrides: Overrides) -> anyhow::Result<Target> {
        let Self { kubeconfig: file, context, impersonate, impersonate_groups } = self.clone();
        let request_timeout = overrides.request_timeout;
        let overrides = Overrides { impersonate, impersonate_groups, ..overrides };
        let select = move || kubeconfig::select(file.as_deref(), context.as_deref(), overrides);
        let (config, selection) = spawn_blocking(select).await??;
        let stored = selection.as_ref().and_then(|selection| selection.stored.clone());
        let credentials = Arc::new(Credentials::of(config.auth_info.clone(), stored));
        let configured = selection.as_ref().and_then(|selection| selection.proxy_url.as_deref());
        let proxy = proxy(&config.cluster_url, configured, |name| std::env::var(name).ok())?;
        Ok(Target { config, proxy, credentials, request_timeout, selection })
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
            Some(selection) => format!("{} ({server})", visible_line(&selection.describe())),
            None => {
                format!("no context: there is no kubeconfig, so the pod's service account is used ({server})")
            }
        }
    }

    /// Returns the name of the context in the kubeconfig.
    pub(crate) fn context_name(&self) -> Option<&str> {
        self.selection.as_ref()?.name.as_deref()
    }

    /// Returns the same target with the user's present credentials.
    pub(super) async fn renewed(mut self) -> anyhow::Result<Self> {
        if let Some(selection) = self.selection.clone() {
            let at_start = self.config.clone();
            self.config.auth_info = spawn_blocking(move || selection.credentials(&at_start)).await??;
        }
        self.credentials.replace(self.config.auth_info.clone()).await?;
        Ok(self)
    }
}
