//! Plain requests to the real server, and evictions with their responses.

use anyhow::{Context as _, Result};
use drainplan_explain::budget::Cause;
use http::Request;
use kube::core::Status;
use kube::{Client, Error};
use serde_json::{Value, json};

/// A client that sends requests by path.
#[derive(Clone)]
pub struct Server(pub Client);

/// The response to an eviction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    pub code: u16,
    /// The cause, as far as the server distinguishes causes. All responses with 201 are the same.
    pub class: String,
    pub message: String,
}

impl Server {
    async fn send(&self, method: &str, path: &str, kind: &str, body: &Value) -> Result<Value, Error> {
        let request = Request::builder().method(method).uri(path).header("content-type", kind);
        self.0.request(request.body(body.to_string().into_bytes()).map_err(Error::HttpError)?).await
    }
    /// Creates an object.
    pub async fn create(&self, path: &str, object: &Value) -> Result<Value> {
        let name = object.pointer("/metadata/name").cloned().unwrap_or_default();
        self.send("POST", path, "application/json", object)
            .await
            .with_context(|| format!("create {name} in {path}"))
    }
    /// Creates an object unless it exists.
    pub async fn ensure(&self, path: &str, object: &Value) -> Result<()> {
        match self.send("POST", path, "application/json", object).await {
            Err(Error::Api(status)) if status.code == 409 => Ok(()),
            answer => answer.map(drop).with_context(|| format!("ensure {path}")),
        }
    }
    /// Returns the minor version of Kubernetes: 37 for 1.37.
    pub async fn minor_version(&self) -> Result<u32> {
        let version = self.get("/version").await?;
        let minor = version.get("minor").and_then(Value::as_str).unwrap_or_default().trim_end_matches('+');
        minor.parse().with_context(|| format!("version {version}"))
    }
    pub async fn get(&self, path: &str) -> Result<Value> {
        self.send("GET", path, "application/json", &Value::Null).await.with_context(|| format!("get {path}"))
    }
    /// Patches an object, unless it no longer exists.
    pub async fn merge(&self, path: &str, patch: &Value) -> Result<()> {
        match self.send("PATCH", path, "application/merge-patch+json", patch).await {
            Err(Error::Api(status)) if status.code == 404 => Ok(()),
            answer => answer.map(drop).with_context(|| format!("merge {patch} into {path}")),
        }
    }
    /// Deletes an object, and its dependents in the background.
    pub async fn delete(&self, path: &str) -> Result<()> {
        let options = json!({"propagationPolicy": "Background"});
        match self.send("DELETE", path, "application/json", &options).await {
            Err(Error::Api(status)) if status.code == 404 => Ok(()),
            answer => answer.map(drop).with_context(|| format!("delete {path}")),
        }
    }
    /// Evicts a pod, or does a dry run.
    pub async fn evict(
        &self,
        namespace: &str,
        name: &str,
        uid: Option<&str>,
        dry_run: bool,
    ) -> Result<Answer> {
        let mut options = json!({});
        if let Some(uid) = uid {
            options = json!({"preconditions": {"uid": uid}});
        }
        let body = json!({
            "apiVersion": "policy/v1", "kind": "Eviction",
            "metadata": {"namespace": namespace, "name": name}, "deleteOptions": options,
        });
        let query = if dry_run { "?dryRun=All" } else { "" };
        let path = format!("/api/v1/namespaces/{namespace}/pods/{name}/eviction{query}");
        match self.send("POST", &path, "application/json", &body).await {
            Ok(_) => Ok(Answer { code: 201, class: "evicted".to_owned(), message: String::new() }),
            Err(Error::Api(status)) => Ok(Answer::of(&status)),
            Err(error) => Err(error).context(path),
        }
    }
}

impl Answer {
    fn of(status: &Status) -> Self {
        let causes = status.details.as_ref().map_or_default(|details| details.causes.as_slice());
        let (reason, said) = causes.first().map_or(("", ""), |cause| (&*cause.reason, &*cause.message));
        let cause = match (status.code, reason) {
            (403, "NamespaceTerminating") => Some(Cause::NamespaceTerminating),
            (403, "DisruptionBudget") if said.contains("is negative") => Some(Cause::NegativeAllowance),
            (403, "DisruptionBudget") if said.contains("too many pending evictions") => {
                Some(Cause::TooManyDisruptedPods)
            }
            (429, "DisruptionBudget") if said.contains("still being processed") => {
                Some(Cause::StillProcessing)
            }
            (429, "DisruptionBudget") if said.contains("failed sync") => Some(Cause::SyncFailed),
            (429, "DisruptionBudget") => Some(Cause::Exhausted),
            // Before 1.35 these two have no cause.
            (403, "") if status.message.contains("disruptions allowed is negative") => {
                Some(Cause::NegativeAllowance)
            }
            (403, "") if status.message.contains("DisruptedPods map too big") => {
                Some(Cause::TooManyDisruptedPods)
            }
            (500, "") if status.message.contains("more than one PodDisruptionBudget") => {
                Some(Cause::SeveralBudgets)
            }
            _ => None,
        };
        let class =
            cause.map_or_else(|| format!("{} {reason}", status.reason), |cause| class(cause, u32::MAX));
        Self { code: status.code, class, message: format!("{} {said}", status.message) }
    }
}

/// Returns the cause, as far as a server with this minor version distinguishes causes.
pub fn class(cause: Cause, minor: u32) -> String {
    // Since 1.35 the response says that the budget could not be computed.
    let cause = if cause == Cause::SyncFailed && minor < 35 { Cause::Exhausted } else { cause };
    if cause.evicts() { "evicted".to_owned() } else { format!("{cause:?}") }
}

/// Returns a path inside a namespace.
pub fn path(root: &str, space: &str, resource: &str) -> String {
    format!("/{root}/namespaces/{space}/{resource}")
}
