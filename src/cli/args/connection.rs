//! The flags that all commands of kubectl have: which cluster, which user, and how to connect.

use std::collections::HashMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use drainplan_model::api::shell_word;
use drainplan_model::cluster::go_duration;

use super::go_flags::{Switch as _, given};
use crate::controller::transport::connection::{Access, Overrides};

/// kubectl's global flags. `-h` shows the usual ones, and `--help` all that have an effect.
#[derive(Debug, Clone, Default, Args)]
#[allow(clippy::struct_excessive_bools, reason = "these are flags")]
pub struct Connection {
    /// Path to the kubeconfig file [default: $KUBECONFIG, ~/.kube/config, or the service account of the pod].
    #[arg(long, global = true, value_name = "FILE")]
    kubeconfig: Option<OsString>,
    /// Use this context of the kubeconfig.
    #[arg(long, global = true, value_name = "NAME")]
    context: Option<String>,
    /// Impersonate this user.
    #[arg(long = "as", global = true, value_name = "USER")]
    impersonate: Option<String>,
    /// Impersonate this group. You can repeat this flag.
    #[arg(long = "as-group", global = true, value_name = "GROUP", requires = "impersonate")]
    impersonate_groups: Vec<String>,
    /// Impersonate this UID.
    #[arg(long, global = true, hide_short_help = true, value_name = "UID", requires = "impersonate")]
    as_uid: Option<String>,
    /// Add an extra field to the impersonated user. You can repeat this flag.
    #[arg(long, global = true, hide_short_help = true, value_name = "KEY=VALUE", requires = "impersonate", value_parser = pair)]
    as_user_extra: Vec<(String, String)>,
    /// Use this cluster of the kubeconfig instead of the context's cluster.
    #[arg(long, global = true, hide_short_help = true, value_name = "NAME")]
    cluster: Option<String>,
    /// Use this user of the kubeconfig instead of the context's user.
    #[arg(long, global = true, hide_short_help = true, value_name = "NAME")]
    user: Option<String>,
    /// Address of the API server.
    #[arg(short, long, global = true, hide_short_help = true, value_name = "URL")]
    server: Option<String>,
    /// Expect this name in the API server's certificate instead of the host name.
    #[arg(long, global = true, hide_short_help = true, value_name = "NAME")]
    tls_server_name: Option<String>,
    /// File with the certificate authority (CA) that has signed the API server's certificate.
    #[arg(long, global = true, hide_short_help = true, value_name = "FILE")]
    certificate_authority: Option<String>,
    /// Do not verify the API server's certificate. This makes the connection insecure.
    #[arg(long, global = true, hide_short_help = true, switch = ())]
    insecure_skip_tls_verify: bool,
    /// File with your TLS client certificate.
    #[arg(long, global = true, hide_short_help = true, value_name = "FILE")]
    client_certificate: Option<String>,
    /// File with the private key of your TLS client certificate.
    #[arg(long, global = true, hide_short_help = true, value_name = "FILE")]
    client_key: Option<String>,
    /// Bearer token for authentication with the API server.
    #[arg(long, global = true, hide_short_help = true, allow_hyphen_values = true)]
    token: Option<String>,
    /// User name for basic authentication.
    #[arg(long, global = true, hide_short_help = true, value_name = "NAME")]
    username: Option<String>,
    /// Password for basic authentication.
    #[arg(long, global = true, hide_short_help = true, allow_hyphen_values = true)]
    password: Option<String>,
    /// How long one request may wait for its response, such as 30s.
    #[arg(long, global = true, hide_short_help = true, value_name = "DURATION", value_parser = request_timeout)]
    request_timeout: Option<Duration>,
    /// Print a log. Level 4 shows each step, and level 6 also shows each request.
    #[arg(
        short = 'v',
        long = "v",
        global = true,
        hide_short_help = true,
        value_name = "LEVEL",
        default_value_t = 0
    )]
    pub verbosity: u32,
    /// File with kubectl's preferences. Only its policy for credential plugins applies.
    #[arg(long, global = true, hide_short_help = true, value_name = "FILE")]
    kuberc: Option<String>,
    /// These are about kubectl's own cache and log.
    #[arg(long = "cache-dir", global = true, hide = true, aliases = ["log-flush-frequency", "profile", "profile-output", "vmodule"])]
    _without_effect: Option<OsString>,
    #[arg(long = "disable-compression", global = true, hide = true, aliases = ["match-server-version", "warnings-as-errors"], switch = ())]
    _switches_without_effect: bool,
}

impl Connection {
    /// Returns the flags among some words that are being completed.
    pub fn among(words: &[String]) -> Self {
        let value = |flag: &str| words.iter().zip(words.iter().skip(1)).find(|(word, _)| *word == flag);
        let value = |flag: &str| value(flag).map(|(_, value)| value.clone());
        Self {
            kubeconfig: value("--kubeconfig").map(OsString::from),
            context: value("--context"),
            impersonate: value("--as"),
            ..Self::default()
        }
    }

    /// Returns which kubeconfig and context to read.
    pub fn access(&self) -> Access {
        Access {
            kubeconfig: self.kubeconfig.as_ref().filter(|path| !path.is_empty()).map(PathBuf::from),
            context: given(self.context.as_ref()),
            impersonate: given(self.impersonate.as_ref()),
            impersonate_groups: self.impersonate_groups.clone(),
        }
    }

    /// Returns the values that count instead of those in the kubeconfig.
    pub fn overrides(&self) -> Overrides {
        let mut impersonate_extra: HashMap<String, Vec<String>> = HashMap::new();
        for (key, value) in self.as_user_extra.clone() {
            impersonate_extra.entry(key).or_default().push(value);
        }
        Overrides {
            cluster_name: given(self.cluster.as_ref()),
            user_name: given(self.user.as_ref()),
            server: given(self.server.as_ref()),
            tls_server_name: given(self.tls_server_name.as_ref()),
            certificate_authority: given(self.certificate_authority.as_ref()),
            insecure_skip_tls_verify: self.insecure_skip_tls_verify,
            client_certificate: given(self.client_certificate.as_ref()),
            client_key: given(self.client_key.as_ref()),
            token: given(self.token.as_ref()).map(Into::into),
            username: given(self.username.as_ref()),
            password: given(self.password.as_ref()).map(Into::into),
            impersonate_uid: given(self.as_uid.as_ref()),
            impersonate_extra,
            request_timeout: self.request_timeout.filter(|timeout| !timeout.is_zero()),
            kuberc: given(self.kuberc.as_ref()).map(PathBuf::from),
            ..Overrides::default()
        }
    }

    /// Returns the flags that select the cluster, each behind a space. A suggested command needs them to reach the same cluster.
    /// Tokens and passwords are left out.
    pub fn cluster_flags(&self) -> String {
        let kubeconfig = self.kubeconfig.as_ref().map(|path| path.display().to_string());
        let server = self.server.as_ref().and_then(|url| url.rsplit('@').next().map(str::to_owned));
        let flags = [
            ("--kubeconfig", &kubeconfig),
            ("--context", &self.context),
            ("--cluster", &self.cluster),
            ("--user", &self.user),
            ("--server", &server),
            ("--tls-server-name", &self.tls_server_name),
            ("--certificate-authority", &self.certificate_authority),
            ("--client-certificate", &self.client_certificate),
            ("--client-key", &self.client_key),
        ];

        flags.into_iter().filter_map(flag).collect()
    }

    /// Returns the same for Helm, which has other names for them.
    pub fn helm_flags(&self) -> String {
        let kubeconfig = self.kubeconfig.as_ref().map(|path| path.display().to_string());
        let flags = [("--kubeconfig", &kubeconfig), ("--kube-context", &self.context)];
        flags.into_iter().filter_map(flag).collect()
    }
}

fn pair(text: &str) -> Result<(String, String), &'static str> {
    text.split_once('=').map(|(key, value)| (key.to_owned(), value.to_owned())).ok_or("write KEY=VALUE")
}

/// Parses a duration, or a number of seconds.
fn request_timeout(text: &str) -> Result<Duration, &'static str> {
    let seconds = if text.is_empty() { Some(0) } else { text.parse().ok() };
    let duration = || Duration::try_from(go_duration::parse(text)?).ok();
    seconds.map(Duration::from_secs).or_else(duration).ok_or("write a duration such as 30s")
}

fn flag((name, value): (&str, &Option<String>)) -> Option<String> {
    Some(format!(" {name} {}", shell_word(&given(value.as_ref())?)))
}
