//! What do checks find, and how does a Job run?
//!
//! The planner asks by a request, and this folder answers with a plain value. [`objects`] lists the objects of a check, and passes
//! them to the [`evaluator`]: a process of its own that runs the [`expression`], after comparing its fields with the [`schema`] of the
//! kind. [`prometheus`] sends queries, and [`promql`] finds their selectors. [`jobs`] creates, starts and reads Jobs, which [`template`]
//! builds and [`job_state`] judges.

pub mod evaluator;
mod expression;
mod job_state;
pub(super) mod jobs;
mod objects;
mod prometheus;
mod promql;
mod schema;
mod template;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use drainplan_explain::memory::{CheckAnswer, CheckQuery};
use drainplan_model::api::CheckResult;
use kube::Client;
use prometheus::{Login, Prometheus};
use schema::Schemas;

/// How long one query may take.
const QUERY_TIMEOUT: Duration = Duration::from_secs(30);

/// The flags for checks and Jobs.
#[derive(Debug, Clone, Default)]
pub struct HookOptions {
    pub prometheus_url: Option<String>,
    pub prometheus_ca_file: Option<PathBuf>,
    pub prometheus_token_file: Option<PathBuf>,
    pub prometheus_username_file: Option<PathBuf>,
    pub prometheus_password_file: Option<PathBuf>,
    pub prometheus_tenant: Option<String>,
    /// The namespace of all Jobs and their templates.
    pub jobs_namespace: Option<String>,
}

/// The ways to Prometheus and to Jobs.
#[derive(Clone, Default)]
pub(super) struct Hooks {
    prometheus: Option<Arc<Prometheus>>,
    schemas: Schemas,
    pub jobs_namespace: Option<Arc<str>>,
}

impl Hooks {
    /// Checks the flags. Nothing is connected yet.
    pub fn new(options: HookOptions) -> anyhow::Result<Self> {
        let files = (
            options.prometheus_token_file,
            options.prometheus_username_file,
            options.prometheus_password_file,
        );
        let login = match files {
            (None, None, None) => None,
            (Some(file), None, None) => Some(Login::Token(file)),
            (None, Some(username_file), Some(password_file)) => {
                Some(Login::Basic { username_file, password_file })
            }
            _ => anyhow::bail!(
                "set either --prometheus-token-file, or both --prometheus-username-file and --prometheus-password-file"
            ),
        };
        let ca_file = options.prometheus_ca_file.as_deref();
        let tenant = options.prometheus_tenant.as_deref();
        let prometheus = options.prometheus_url.map(|url| Prometheus::new(&url, ca_file, login, tenant));
        let prometheus = prometheus.transpose().context("cannot use the flags for Prometheus")?.map(Arc::new);
        Ok(Self {
            prometheus,
            schemas: Schemas::default(),
            jobs_namespace: options.jobs_namespace.map(Into::into),
        })
    }

    /// Answers a query. Each failure is an answer too.
    pub async fn answer(&self, client: &Client, query: &CheckQuery) -> CheckAnswer {
        let answer = async {
            match (query, &self.prometheus) {
                (CheckQuery::Objects(objects), _) => objects::check(client, &self.schemas, objects).await,
                (CheckQuery::Query(promql), Some(prometheus)) => prometheus.check(promql).await,
                (CheckQuery::Query(_), None) => CheckAnswer::new(
                    CheckResult::Invalid,
                    "the controller has no --prometheus-url (chart value prometheus.url)",
                ),
                (CheckQuery::Template(name), _) => {
                    jobs::try_template(client, self.jobs_namespace.as_deref(), name).await
                }
            }
        };
        let late = |_| {
            CheckAnswer::new(CheckResult::Error, format!("no result within {} s", QUERY_TIMEOUT.as_secs()))
        };
        tokio::time::timeout(QUERY_TIMEOUT, answer).await.unwrap_or_else(late)
    }
}
