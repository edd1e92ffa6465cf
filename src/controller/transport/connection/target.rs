//! Which cluster to connect to, and as which user.

use std::path::PathBuf;

use hyper_util::client::proxy::matcher::Intercept;
use kube::Config;
use tokio::task::spawn_blocking;

use super::kubeconfig::{self, Selection};
use super::proxy::proxy;
use super::url_password::without_password;
use crate::api::visible_line;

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

    /// Returns the same target with the user's present credentials. Each new client reads a service account's token itself.
    pub(super) fn renewed(mut self) -> anyhow::Result<Self> {
        if let Some(selection) = &self.selection {
            self.config.auth_info = selection.credentials(&self.config)?;
        }
        Ok(self)
    }
}
