//! The objects and timings of a simulated cluster.

use std::time::Duration;

use drainplan_model::cluster::{Amount, Labels, Resources, UnhealthyPolicy};

use super::case::Extremes;

/// The time from a cause to its effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Delay {
    /// The effect comes after this time.
    After(Duration),
    /// There is no effect.
    Never,
}

impl Delay {
    /// Creates a delay in milliseconds.
    #[must_use]
    pub const fn millis(millis: u64) -> Self {
        Self::After(Duration::from_millis(millis))
    }
}

/// A node and its kubelet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeSetup {
    pub name: String,
    pub labels: Vec<(String, String)>,
    /// What its pods can request together.
    pub allocatable: Resources,
    /// The node is cordoned from the start.
    pub cordoned: bool,
}

impl NodeSetup {
    /// Creates a node with a label `pool` and so many CPUs.
    #[must_use]
    pub fn new(name: &str, pool: &str, cpus: u32) -> Self {
        let labels = vec![
            ("pool".to_owned(), pool.to_owned()),
            ("kubernetes.io/hostname".to_owned(), name.to_owned()),
        ];
        Self { name: name.to_owned(), labels, allocatable: self::cpus(cpus), cordoned: false }
    }
}

/// A pod template, and how its pods behave.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct Template {
    pub labels: Vec<(String, String)>,
    /// How many CPUs a pod requests.
    pub requests: u32,
    /// The time until a bound pod is running. A pod that never starts stays Pending.
    pub starts: Delay,
    /// The time until a running pod is Ready.
    pub ready: Delay,
    /// The time until a running pod has succeeded.
    pub completes: Delay,
    /// The time until a deleted pod has stopped.
    pub terminates: Delay,
    pub grace_seconds: i64,
    /// The pod has a finalizer, which is removed this long after its end.
    pub finalizer: Option<Delay>,
    pub empty_dir: bool,
    /// The pod has data in a `hostPath` volume.
    pub host_data: bool,
    /// An annotation forbids the eviction of the pod.
    pub protected: bool,
    /// The `backoffLimit` of a Job. With `None`, evictions do not count.
    pub retries: Option<u32>,
    /// The number of PersistentVolumeClaims.
    pub claims: u32,
    /// The pod tolerates cordoned nodes.
    pub tolerates_cordon: bool,
    /// The label that its nodes must have.
    pub node_selector: Option<(String, String)>,
    /// A node has at most one pod of the owner.
    pub spread: bool,
    /// Each pod of a StatefulSet can run only on its node in `placed`, as with a local disk. The label `host` names that node.
    pub tied: bool,
    /// Pods with a higher one may preempt others.
    pub priority: i32,
    /// Only for the pods of a real cluster.
    pub extremes: Option<Extremes>,
}

impl Template {
    /// Creates a template whose pods start and stop quickly.
    #[must_use]
    pub fn new(app: &str) -> Self {
        Self {
            labels: vec![("app".to_owned(), app.to_owned())],
            requests: 1,
            starts: Delay::millis(200),
            ready: Delay::millis(1000),
            completes: Delay::Never,
            terminates: Delay::millis(300),
            grace_seconds: 30,
            finalizer: None,
            empty_dir: false,
            host_data: false,
            protected: false,
            retries: None,
            claims: 0,
            tolerates_cordon: false,
            node_selector: None,
            spread: false,
            tied: false,
            priority: 0,
            extremes: None,
        }
    }
}

/// The kind of a workload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OwnerKind {
    Deployment,
    ReplicaSet,
    /// `parallel` creates all pods at once.
    StatefulSet {
        parallel: bool,
    },
    Job,
    DaemonSet,
    /// A custom resource, with or without a scale subresource.
    Custom {
        has_scale: bool,
    },
    /// Pods without a controller.
    Nobody,
    /// Mirrors of static pods.
    Kubelet,
}

/// How an operator moves the pods of a workload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MoveStrategy {
    /// It deletes the pod some time after an eviction that was meant for it. The budget stays as it is.
    WhenAsked,
    /// The budget selects the one pod with a role, such as the primary of a database. A cordon moves the role to
    /// another pod.
    Role,
    /// A cordon makes it delete the budget when no other pod on the node has a volume. Storage does this.
    AfterVolumes,
    /// It denies evictions, starts a new pod and then stops the old one. Virtual machines migrate like this.
    Migrates,
    /// It denies evictions and deletes the pods one by one. Message brokers are restarted like this.
    OneByOne,
    /// The budget allows an eviction while all pods are Ready. Replicated storage does this.
    WhenWhole,
    /// The budget allows one eviction. While a tied pod is down, it protects only the pods of the other hosts. Rook does this.
    ByHost,
}

/// An operator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OperatorSetup {
    pub moves: MoveStrategy,
    /// The time until it reacts. An operator that never reacts has no webhook either.
    pub takes: Delay,
}

/// An owner and its pods.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WorkloadSetup {
    pub namespace: String,
    pub name: String,
    pub kind: OwnerKind,
    pub replicas: i32,
    pub template: Template,
    /// The operator that moves its pods.
    pub operator: Option<OperatorSetup>,
    /// The nodes of its first pods. Later pods are scheduled.
    pub placed: Vec<String>,
    /// The `maxSurge` of a Deployment.
    pub max_surge: u32,
}

impl WorkloadSetup {
    /// Creates a Deployment whose pods have the label `app: <name>`.
    #[must_use]
    pub fn deployment(namespace: &str, name: &str, replicas: i32) -> Self {
        Self {
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            kind: OwnerKind::Deployment,
            replicas,
            template: Template::new(name),
            operator: None,
            placed: Vec::new(),
            max_surge: 1,
        }
    }

    /// Returns its namespace and name, as steps refer to it.
    #[must_use]
    pub fn key(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }
}

/// A budget.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BudgetSetup {
    pub namespace: String,
    pub name: String,
    /// The values of the label `app` that it selects. An empty list selects all pods of the namespace.
    pub apps: Vec<String>,
    pub min_available: Option<Amount>,
    pub max_unavailable: Option<Amount>,
    pub unhealthy_policy: UnhealthyPolicy,
}

impl BudgetSetup {
    /// Creates a budget with `maxUnavailable` for the workload of the same name.
    #[must_use]
    pub fn max_unavailable(namespace: &str, app: &str, pods: i32) -> Self {
        Self {
            namespace: namespace.to_owned(),
            name: app.to_owned(),
            apps: vec![app.to_owned()],
            min_available: None,
            max_unavailable: Some(Amount::Int(pods)),
            unhealthy_policy: UnhealthyPolicy::IfHealthyBudget,
        }
    }
}

/// The minimum and maximum of a duration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Span {
    pub least: Duration,
    pub most: Duration,
}

impl Span {
    /// Creates a span in milliseconds.
    #[must_use]
    pub const fn millis(least: u64, most: u64) -> Self {
        Self { least: Duration::from_millis(least), most: Duration::from_millis(most) }
    }
}

/// How long the components of the cluster take.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Timing {
    /// From a change until a watch reports it.
    pub watch: Span,
    /// A request to the API server, or its response.
    pub request: Span,
    /// From a change until a controller reacts.
    pub controller: Span,
    /// From a controller's reaction until its write arrives.
    pub write: Span,
    /// From a change until the scheduler reacts, and from its choice until the pod is bound.
    pub scheduler: Span,
    /// From the last report of a kubelet until its node is Unknown.
    pub unreachable: Duration,
    /// From then until the pods of the node are deleted.
    pub unreachable_eviction: Duration,
    /// From the deletion of a node until its pods are deleted.
    pub garbage: Duration,
    /// From the last renewal of the lease until its holder stops being the leader.
    pub lease_act: Duration,
    pub lease: Duration,
    /// How long a restarted process waits before it takes the lease of its predecessor.
    pub lease_inherited: Duration,
    /// How long a decision of the controller takes. It then pauses as long.
    pub decision: Duration,
    /// The controller decides only at multiples of this time, unless it is zero.
    pub tick: Duration,
}

impl Default for Timing {
    /// As measured on the testbed, and the control plane's defaults.
    fn default() -> Self {
        Self {
            watch: Span::millis(1, 6),
            request: Span::millis(1, 4),
            controller: Span::millis(2, 20),
            write: Span::millis(1, 5),
            scheduler: Span::millis(5, 30),
            unreachable: Duration::from_secs(40),
            unreachable_eviction: Duration::from_mins(5),
            garbage: Duration::from_mins(1),
            lease_act: Duration::from_secs(10),
            lease: Duration::from_secs(15),
            lease_inherited: Duration::from_millis(3500),
            decision: Duration::ZERO,
            tick: Duration::ZERO,
        }
    }
}

/// How the drained nodes of a plan are maintained.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MaintenanceSetup {
    /// From the label on the node until the maintenance starts.
    pub begins: Delay,
    pub work: Work,
    /// How long the work takes.
    pub takes: Duration,
    /// From the end of the work until the node is Ready.
    pub well: Delay,
}

/// A kind of maintenance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Work {
    Reboot,
    Upgrade,
    /// At the end of the work, the node is deleted and created again.
    Delete,
    /// The node is not Ready during the work, and is released at the end.
    Release,
}

/// Returns so many CPUs as resources.
pub(super) fn cpus(cpus: u32) -> Resources {
    Resources::new([("cpu".into(), i64::from(cpus) * 1000)])
}

pub(super) fn labels(pairs: &[(String, String)]) -> Labels {
    Labels::new(pairs.iter().map(|(key, value)| (key.as_str().into(), value.as_str().into())))
}
