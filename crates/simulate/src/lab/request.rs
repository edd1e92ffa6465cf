//! What the page asks.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// A plan, and the cluster that it drains.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Request {
    /// The time of the page.
    pub now: Timestamp,
    /// The objects of the cluster, as kubectl prints them. Without files, the cluster that was loaded before.
    #[serde(default)]
    pub files: Vec<File>,
    /// What to simulate.
    pub plan: Plan,
    /// What to change about budgets before.
    #[serde(default)]
    pub budgets: Vec<Change>,
    /// After how many seconds a new pod of a plan is Ready, if no pod of its workload shows that.
    pub startup: Option<u16>,
    /// What to answer beside the forecast.
    #[serde(default)]
    pub want: Want,
}

/// A file of objects.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct File {
    pub name: String,
    pub text: String,
}

/// The plan in question.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Plan {
    Manifest(String),
    Name(String),
    /// The next upgrade by the provider of the nodes. If they have none, the plan with this manifest.
    UpgradeOr(String),
}

/// A budget that allows another number of unavailable pods.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Change {
    pub namespace: String,
    pub name: String,
    pub unavailable: i32,
}

/// What to answer beside the forecast.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Want {
    /// Nothing, which is the fastest.
    #[default]
    Forecast,
    /// Each step of the drain. For small clusters.
    Steps,
    /// What would make the plan faster.
    Savings,
    /// The files as a link holds them.
    Link,
}
