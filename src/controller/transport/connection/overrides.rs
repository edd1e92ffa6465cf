//! The flags of kubectl that replace values of the kubeconfig, as in client-go (`tools/clientcmd/client_config.go`).

use std::collections::HashMap;
use std::time::Duration;

use kube::config::{AuthInfo, Cluster};
use secrecy::{ExposeSecret as _, SecretString};

/// Values that count instead of those in the kubeconfig.
#[derive(Clone, Default)]
pub struct Overrides {
    /// The names of a cluster and a user of the kubeconfig, instead of those that the context names.
    pub cluster_name: Option<String>,
    pub user_name: Option<String>,
    pub server: Option<String>,
    pub tls_server_name: Option<String>,
    pub certificate_authority: Option<String>,
    pub insecure_skip_tls_verify: bool,
    pub client_certificate: Option<String>,
    pub client_key: Option<String>,
    pub token: Option<SecretString>,
    pub username: Option<String>,
    pub password: Option<SecretString>,
    pub impersonate: Option<String>,
    pub impersonate_groups: Vec<String>,
    pub impersonate_uid: Option<String>,
    pub impersonate_extra: HashMap<String, Vec<String>>,
    /// How long a request waits for its response. Watches have no such limit.
    pub request_timeout: Option<Duration>,
    pub kuberc: Option<std::path::PathBuf>,
}

impl Overrides {
    /// Returns a cluster of the kubeconfig with these values.
    pub(super) fn on_cluster(&self, mut cluster: Cluster) -> Cluster {
        // An empty value in a kubeconfig is none.
        for text in [
            &mut cluster.server,
            &mut cluster.certificate_authority,
            &mut cluster.certificate_authority_data,
            &mut cluster.tls_server_name,
            &mut cluster.proxy_url,
        ] {
            text.take_if(|text| text.is_empty());
        }
        if self.insecure_skip_tls_verify || self.certificate_authority.is_some() {
            cluster.insecure_skip_tls_verify = Some(self.insecure_skip_tls_verify);
            cluster.certificate_authority.clone_from(&self.certificate_authority);
            cluster.certificate_authority_data = None;
        }
        // The name in the kubeconfig belongs to its own server.
        if self.server.is_some() || self.tls_server_name.is_some() {
            cluster.tls_server_name.clone_from(&self.tls_server_name);
        }
        let with_scheme = |url: String| if url.contains("://") { url } else { format!("https://{url}") };
        Cluster { server: self.server.clone().or(cluster.server).map(with_scheme), ..cluster }
    }

    /// Returns a user of the kubeconfig with these values.
    pub(super) fn on_user(&self, mut user: AuthInfo) -> AuthInfo {
        for text in [
            &mut user.token_file,
            &mut user.client_certificate,
            &mut user.client_certificate_data,
            &mut user.client_key,
            &mut user.username,
            &mut user.impersonate,
            &mut user.impersonate_uid,
        ] {
            text.take_if(|text| text.is_empty());
        }
        for secret in [&mut user.token, &mut user.client_key_data] {
            secret.take_if(|secret| secret.expose_secret().is_empty());
        }
        if self.token.is_some() {
            user.token.clone_from(&self.token);
            user.token_file = None;
        }
        if self.client_certificate.is_some() {
            user.client_certificate.clone_from(&self.client_certificate);
            user.client_certificate_data = None;
        }
        if self.client_key.is_some() {
            user.client_key.clone_from(&self.client_key);
            user.client_key_data = None;
        }
        if self.impersonate.is_some() {
            user.impersonate.clone_from(&self.impersonate);
            user.impersonate_groups = Some(self.impersonate_groups.clone());
            user.impersonate_uid.clone_from(&self.impersonate_uid);
            user.impersonate_user_extra = Some(self.impersonate_extra.clone());
        }
        let username = self.username.clone();
        let password = self.password.clone();
        AuthInfo { username: username.or(user.username), password: password.or(user.password), ..user }
    }
}
