//! The compared drains: those of some end-to-end cases, and that of the demo.

use std::time::Duration;

use anyhow::{Context as _, Result};
use drainplan_model::cluster::{Amount, UnhealthyPolicy};
use drainplan_simulate::simulate::{BudgetSetup, Delay, OwnerKind, WorkloadSetup};
use serde_json::{Value, json};

/// Pods that fit on a node with enough room.
pub const ROOMY: u32 = 110;
/// The time that the testbed's simulated kubelet needs for an immediate change.
pub const PROMPT: Duration = Duration::from_millis(40);
/// The namespace of all workloads.
pub const NAMESPACE: &str = "shop";

/// Nodes that are full with these workloads.
pub struct Group {
    pub nodes: Vec<&'static str>,
    pub room: u32,
    pub workloads: Vec<WorkloadSetup>,
}

/// A plan, its nodes and its workloads.
pub struct Drain {
    /// The name in the table. It begins with the number of the case.
    pub name: String,
    pub groups: Vec<Group>,
    pub budgets: Vec<BudgetSetup>,
    /// Whether there is a node outside the plan.
    pub spare: bool,
    /// Whether the nodes get more room when the pods exist.
    pub roomy: bool,
    /// The plan's spec without its nodes.
    rest: Value,
}

impl Drain {
    pub fn new(name: &str, timeout: &str, then: &str) -> Self {
        let rest = json!({"timeouts": {"node": timeout}, "afterDrain": {"then": then}});
        Self {
            name: name.to_owned(),
            groups: Vec::new(),
            budgets: Vec::new(),
            spare: true,
            roomy: false,
            rest,
        }
    }

    /// Adds nodes with room for exactly these workloads.
    pub fn on(mut self, nodes: &[&'static str], workloads: Vec<WorkloadSetup>) -> Self {
        let stay = workloads.iter().filter(|workload| workload.template.completes == Delay::Never);
        let pods: i32 = stay.map(|workload| workload.replicas).sum();
        let room = u32::try_from(pods).unwrap_or(0) / u32::try_from(nodes.len()).unwrap_or(1);
        self.groups.push(Group { nodes: nodes.to_vec(), room: room.max(1), workloads });
        self
    }

    pub fn budget(mut self, name: &str, apps: &[&str], change: impl FnOnce(&mut BudgetSetup)) -> Self {
        let mut budget = BudgetSetup::max_unavailable(NAMESPACE, name, 1);
        budget.apps = apps.iter().map(|app| (*app).to_owned()).collect();
        change(&mut budget);
        self.budgets.push(budget);
        self
    }

    pub fn with(mut self, field: &str, value: Value) -> Self {
        if let Some(rest) = self.rest.as_object_mut() {
            rest.insert(field.to_owned(), value);
        }
        self
    }

    /// Gives the nodes more room when the pods exist.
    pub fn roomy(mut self) -> Self {
        self.roomy = true;
        self
    }

    pub fn workloads(&self) -> impl Iterator<Item = &WorkloadSetup> {
        self.groups.iter().flat_map(|group| &group.workloads)
    }

    /// Returns the workload of a pod, by its name.
    pub fn workload_of(&self, pod: &str) -> &str {
        let names = self.workloads().map(|workload| workload.name.as_str());
        names.filter(|name| pod.starts_with(name)).max_by_key(|name| name.len()).unwrap_or("?")
    }

    /// Returns the plan's spec, with nodes whose names begin with `prefix`.
    pub fn spec(&self, prefix: &str) -> Value {
        let nodes = self.groups.iter().flat_map(|group| &group.nodes);
        let mut names: Vec<String> = nodes.map(|node| format!("{prefix}{node}")).collect();
        names.sort();
        let mut spec = self.rest.clone();
        if let Some(spec) = spec.as_object_mut() {
            spec.insert("nodes".to_owned(), json!({"names": names}));
            // Each new node of another drain is unhealthy for a moment, and would stop this one.
            let pace = spec.entry("pace").or_insert_with(|| json!({}));
            if let Some(pace) = pace.as_object_mut() {
                pace.insert("maxUnhealthyNodes".to_owned(), json!("100%"));
            }
        }
        spec
    }
}

/// Returns a Deployment whose pods are Ready after so many milliseconds.
pub fn app(name: &str, replicas: i32, ready: u64) -> WorkloadSetup {
    let mut workload = WorkloadSetup::deployment(NAMESPACE, name, replicas);
    workload.template.starts = Delay::After(PROMPT);
    workload.template.ready = Delay::millis(ready);
    workload.template.terminates = Delay::After(PROMPT);
    workload.template.grace_seconds = 5;
    workload
}

pub fn of_kind(kind: OwnerKind, mut workload: WorkloadSetup) -> WorkloadSetup {
    workload.kind = kind;
    workload
}

pub fn finished_job(name: &str) -> WorkloadSetup {
    let mut job = of_kind(OwnerKind::Job, app(name, 1, 0));
    job.template.completes = Delay::After(PROMPT * 2);
    job
}

pub fn max_unavailable(pods: i32) -> impl FnOnce(&mut BudgetSetup) {
    move |budget| budget.max_unavailable = Some(Amount::Int(pods))
}

pub fn min_available(pods: i32) -> impl FnOnce(&mut BudgetSetup) {
    move |budget| {
        budget.max_unavailable = None;
        budget.min_available = Some(Amount::Int(pods));
    }
}

/// Returns all compared drains.
pub fn all() -> Result<Vec<Drain>> {
    let mut all = cases();
    all.push(demo()?);
    Ok(all)
}

fn cases() -> Vec<Drain> {
    let mut stuck = app("app-b", 2, 0);
    stuck.template.terminates = Delay::Never;
    let mut held = app("web", 1, 0);
    held.template.finalizer = Some(Delay::Never);
    let mut cache = app("cache", 1, 0);
    cache.template.empty_dir = true;
    let mut slow_end = app("web", 4, 500);
    slow_end.template.terminates = Delay::millis(2000);
    let allowed = json!({"unmanaged": "Evict", "emptyDir": "Evict"});
    let mut no_spare = Drain::new("drains_without_a_spare_node", "2m", "Uncordon")
        .on(&["a", "b", "c"], vec![app("web", 6, 1000)]);
    (no_spare.spare, no_spare.roomy) = (false, true);
    let eight = |name, pace: &str| {
        let apps = vec![app("web", 4, 1500), app("api", 4, 1500)];
        let drain = Drain::new(name, "2m", "Uncordon").on(&["a", "b", "c", "d"], apps);
        let drain = drain.budget("web", &["web"], max_unavailable(1));
        let drain = drain.budget("api", &["api"], max_unavailable(1)).roomy();
        drain.with(
            "pace",
            json!({"maxConcurrentNodes": pace.parse::<i32>().map_or(json!(pace), |n| json!(n))}),
        )
    };
    vec![
        Drain::new("drains_three_nodes_within_the_budget", "2m", "KeepCordoned")
            .on(&["a", "b", "c"], vec![app("web", 6, 1000)])
            .budget("web", &["web"], max_unavailable(1)),
        no_spare.budget("web", &["web"], max_unavailable(1)),
        Drain::new("leaves_node_alone_when_budget_never_allows", "5s", "KeepCordoned")
            .on(&["a"], vec![app("web", 2, 0)])
            .budget("web", &["web"], max_unavailable(0)),
        Drain::new("waits_for_slow_replacement", "2m", "KeepCordoned")
            .on(&["a"], vec![app("web", 2, 3000)])
            .budget("web", &["web"], max_unavailable(1)),
        Drain::new("min_available_equal_to_replicas_never_allows", "5s", "KeepCordoned")
            .on(&["a"], vec![app("web", 3, 0)])
            .budget("web", &["web"], min_available(3)),
        Drain::new("two_budgets_on_a_pod_block_it", "5s", "KeepCordoned")
            .on(&["a"], vec![app("web", 2, 0)])
            .budget("gold", &["web"], max_unavailable(1))
            .budget("silver", &["web", "other"], min_available(1)),
        Drain::new("finished_pods_do_not_block_a_node", "2m", "KeepCordoned")
            .on(&["a"], vec![finished_job("report"), app("web", 3, 2000)])
            .budget("web", &["web"], max_unavailable(1)),
        Drain::new("bare_pods_and_local_data_need_permission", "4s", "KeepCordoned")
            .on(&["a"], vec![of_kind(OwnerKind::Nobody, app("bare", 1, 0))])
            .on(&["b"], vec![cache.clone()]),
        Drain::new("pods_that_the_plan_allows", "2m", "KeepCordoned")
            .on(&["a"], vec![of_kind(OwnerKind::Nobody, app("bare", 1, 0))])
            .on(&["b"], vec![cache, app("web", 2, 2000)])
            .budget("web", &["web"], max_unavailable(1))
            .with("pods", allowed),
        Drain::new("finalizer_blocks_a_node_until_its_deadline", "5s", "KeepCordoned").on(&["a"], vec![held]),
        Drain::new("stateful_pods", "2m", "KeepCordoned")
            .on(&["a", "b"], vec![of_kind(OwnerKind::StatefulSet { parallel: true }, app("db", 4, 1500))])
            .budget("db", &["db"], min_available(3)),
        Drain::new("other_nodes_are_drained_beside_a_stuck_one", "5s", "Uncordon")
            .on(&["a"], vec![app("app-a", 2, 0)])
            .on(&["b"], vec![stuck])
            .on(&["c"], vec![app("app-c", 2, 0)])
            .on(&["d"], vec![app("app-d", 2, 0)]),
        Drain::new("slow_ends", "2m", "KeepCordoned").on(&["a", "b"], vec![slow_end]).budget(
            "web",
            &["web"],
            |budget| {
                budget.max_unavailable = Some(Amount::Text("50%".into()));
                budget.unhealthy_policy = UnhealthyPolicy::AlwaysAllow;
            },
        ),
        eight("pending_taint_moves_every_pod_once", "1"),
        eight("drains_half_of_the_nodes_at_once", "50%"),
    ]
}

/// Returns the workloads and the plan of the demo.
fn demo() -> Result<Drain> {
    let path = harness::in_repository("manifests/samples/drain-each-node.yaml");
    let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    let sample: Value = serde_saphyr::from_str(&text)?;
    let mut rest = sample.get("spec").cloned().context("the sample has no spec")?;
    if let Some(rest) = rest.as_object_mut() {
        rest.remove("nodes");
    }
    let shop = ["worker-1", "worker-4", "worker-8", "worker-9"];
    let mut drain = Drain::new("demo", "1m", "Uncordon")
        .on(&shop, vec![app("web", 8, 2000)])
        .on(&["worker-2"], vec![app("ledger", 2, 0)])
        .on(&["worker-3"], vec![app("sessions", 3, 0)])
        .on(&["worker-5"], vec![finished_job("export"), app("queue", 1, 0)])
        .on(&["worker-6"], vec![app("reports-api", 2, 0)])
        .on(&["worker-7"], vec![app("thumbs", 2, 0)])
        .budget("web", &["web"], max_unavailable(1))
        .budget("ledger", &["ledger"], min_available(2))
        .budget("sessions", &["sessions"], max_unavailable(0))
        .budget("queue", &["queue"], min_available(1))
        .budget("reports", &["export", "reports-api"], max_unavailable(1))
        .budget("chart", &["thumbs"], max_unavailable(1))
        .budget("team", &["thumbs"], min_available(1));
    drain.rest = rest;
    Ok(drain)
}
