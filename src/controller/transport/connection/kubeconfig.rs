//! Selects the cluster and the user: from kubeconfig files, or the pod's service account.
//!
//! The files are found and merged as by client-go (`tools/clientcmd`). The service account counts only if they configure
//! nothing at all. A context, cluster or user that is named but not defined is an error, also where client-go would go on
//! with the service account or without credentials.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow, bail, ensure};
use kube::Config;
use kube::config::{AuthInfo, Context, Kubeconfig, KubeconfigError, NamedContext};

/// The error when there is no cluster to connect to.
#[derive(Debug, thiserror::Error)]
#[error("found neither a kubeconfig ({0}) nor a pod's service account")]
pub struct NoConfiguration(String);

/// The files that make up the kubeconfig.
#[derive(Clone)]
enum Files {
    /// The file of `--kubeconfig`. It must exist.
    Flag(PathBuf),
    /// The files of `$KUBECONFIG`, or `~/.kube/config`. Absent ones are skipped.
    Default(Vec<PathBuf>),
}

impl Files {
    fn of_environment() -> Self {
        Self::Default(match std::env::var_os("KUBECONFIG").filter(|list| !list.is_empty()) {
            Some(list) => std::env::split_paths(&list).filter(|path| !path.as_os_str().is_empty()).collect(),
            None => std::env::home_dir().map(|home| home.join(".kube/config")).into_iter().collect(),
        })
    }

    fn paths(&self) -> &[PathBuf] {
        match self {
            Self::Flag(path) => std::slice::from_ref(path),
            Self::Default(paths) => paths,
        }
    }

    /// Returns the paths, for messages.
    fn names(&self) -> String {
        let names: Vec<String> = self.paths().iter().map(|path| path.display().to_string()).collect();
        if names.is_empty() { "no file".to_owned() } else { names.join(", ") }
    }

    /// Reads and merges the files. The first one that sets a value wins.
    fn read(&self) -> anyhow::Result<Kubeconfig> {
        let mut merged = Kubeconfig::default();
        for path in self.paths() {
            let mut read = match Kubeconfig::read_from(path) {
                Ok(read) => read,
                Err(error) if is_absent(&error) && matches!(self, Self::Default(_)) => continue,
                Err(error) => return Err(unreadable(path, error)),
            };
            // kubectl writes an empty name where there is none.
            read.current_context.take_if(|name| name.is_empty());
            merged = merged.merge(read).map_err(|error| unreadable(path, error))?;
        }
        Ok(merged)
    }
}

fn is_absent(error: &KubeconfigError) -> bool {
    matches!(error, KubeconfigError::ReadConfig(cause, _)
        if matches!(cause.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory))
}

fn unreadable(path: &Path, error: KubeconfigError) -> anyhow::Error {
    let cause = match error {
        // The parser quotes the lines around the mistake, and these may have credentials.
        KubeconfigError::Parse(error) => match error.location() {
            Some(at) => anyhow!("it is not valid at line {}, column {}", at.line(), at.column()),
            None => anyhow!("it is not valid"),
        },
        other => other.into(),
    };
    cause.context(format!("cannot read the kubeconfig {}", path.display()))
}

/// The context that was selected at the start, with the names of its cluster and user at that time.
#[derive(Clone)]
pub struct Selection {
    files: Files,
    name: String,
    context: Context,
    /// The `proxy-url` of the cluster.
    pub proxy_url: Option<String>,
}

/// Returns the configuration that the flags select, and its context. The pod's service account has no context.
pub fn select(file: Option<&Path>, context: Option<&str>) -> anyhow::Result<(Config, Option<Selection>)> {
    let files = file.map_or_else(Files::of_environment, |path| Files::Flag(path.to_owned()));
    let kubeconfig = files.read()?;
    let Some(name) = context.or(kubeconfig.current_context.as_deref()).map(str::to_owned) else {
        let is_empty = kubeconfig.contexts.is_empty()
            && kubeconfig.clusters.is_empty()
            && kubeconfig.auth_infos.is_empty();
        ensure!(
            is_empty && file.is_none(),
            "the kubeconfig {} has no current-context; add --context NAME, or run kubectl config use-context NAME",
            files.names()
        );
        return Ok((service_account(&files)?, None));
    };
    let found = kubeconfig.contexts.iter().find(|named| named.name == name);
    let Some(context) = found.and_then(|named| named.context.clone()) else {
        bail!(
            "the kubeconfig {} has no context {name:?}; kubectl config get-contexts lists them",
            files.names()
        );
    };
    let cluster = kubeconfig.clusters.iter().find(|named| named.name == context.cluster);
    let proxy_url = cluster.and_then(|named| named.cluster.as_ref()?.proxy_url.clone());
    let selection = Selection { files, name, context, proxy_url: proxy_url.filter(|url| !url.is_empty()) };
    Ok((selection.config(kubeconfig)?, Some(selection)))
}

fn service_account(files: &Files) -> anyhow::Result<Config> {
    let is_set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    let missing = || NoConfiguration(files.names());
    ensure!(is_set("KUBERNETES_SERVICE_HOST") && is_set("KUBERNETES_SERVICE_PORT"), missing());
    Config::incluster().with_context(missing)
}

impl Selection {
    /// Returns the name of the context.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Reads the credentials of the same user again. The current context does not matter.
    ///
    /// # Errors
    /// When the cluster has another server by now. The credentials are then meant for that server.
    pub fn credentials(&self, at_start: &Config) -> anyhow::Result<AuthInfo> {
        let present = self.config(self.files.read()?)?;
        ensure!(
            present.cluster_url == at_start.cluster_url,
            "the cluster {:?} of the kubeconfig {} now has another server; start again to use it",
            self.context.cluster,
            self.files.names()
        );
        let user = &at_start.auth_info;
        Ok(AuthInfo {
            impersonate: user.impersonate.clone(),
            impersonate_uid: user.impersonate_uid.clone(),
            impersonate_groups: user.impersonate_groups.clone(),
            impersonate_user_extra: user.impersonate_user_extra.clone(),
            ..present.auth_info
        })
    }

    /// Looks up the cluster and the user in a kubeconfig.
    fn config(&self, mut kubeconfig: Kubeconfig) -> anyhow::Result<Config> {
        let Self { files, name, context, .. } = self;
        let lacks = |kind: &str, missing: &str| {
            format!(
                "the context {name:?} names the {kind} {missing:?}, which the kubeconfig {} does not have; \
                 kubectl config get-{kind}s lists them",
                files.names()
            )
        };
        let has_cluster = kubeconfig.clusters.iter().any(|named| named.name == context.cluster);
        ensure!(has_cluster, lacks("cluster", &context.cluster));
        // A context without a user sends no credentials, for example to `kubectl proxy`.
        if let Some(user) = context.user.as_ref().filter(|user| !user.is_empty()) {
            ensure!(kubeconfig.auth_infos.iter().any(|named| named.name == *user), lacks("user", user));
        }
        kubeconfig.contexts = vec![NamedContext {
            name: name.clone(),
            context: Some(context.clone()),
            ..NamedContext::default()
        }];
        kubeconfig.current_context = Some(name.clone());
        let mut config = Config::try_from(kubeconfig).with_context(|| {
            format!("cannot use the context {name:?} of the kubeconfig {}", files.names())
        })?;
        if config.default_namespace.is_empty() {
            "default".clone_into(&mut config.default_namespace);
        }
        Ok(config)
    }
}
