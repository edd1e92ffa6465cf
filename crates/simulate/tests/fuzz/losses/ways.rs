//! The ways in which a pod can leave its node, each with the plans that take it.

use std::collections::BTreeSet;

use drainplan_model::api::{DrainPlan, Repeat};
use drainplan_model::cluster::yaml_documents;
use serde_json::{Value, json};

use crate::scenario::plan;
use crate::year::cluster::spec_of_chart;

pub const PLAN: &str = "p";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    /// A plan evicts the pods, or lets Karpenter do that.
    Plan,
    /// A plan starts replacements first.
    Move,
    /// A plan deletes the pods at the deadline.
    Deadline,
    /// `kubectl drainplan drain` takes several nodes at once.
    Command,
    /// A helper opens the PDBs for the drain of another program.
    Helper,
    /// A provider deletes all nodes, so drainplan can only predict the losses.
    Provider,
}

impl Way {
    /// Whether pods leave only past a PDB that allows no eviction.
    pub fn needs_shut_budgets(self) -> bool {
        matches!(self, Self::Move | Self::Deadline | Self::Helper)
    }
}

/// Returns each way with a name and a plan. For a helper and a provider, that plan only selects the nodes.
pub fn all() -> Vec<(String, Way, DrainPlan)> {
    let plans = [with_defaults(), shipped()].concat();
    let plans = plans.into_iter().map(|(name, plan)| (name, Way::Plan, at_once(&plan)));
    let uncordons = json!({"afterDrain": {"then": "Uncordon"}});
    let command = json!({
        "nodes": {"names": ["n0", "n1"]},
        "afterDrain": {"then": "KeepCordoned"},
        "pace": {"maxConcurrentNodes": "100%", "awaitReplacements": false, "awaitCapacity": false},
        "pods": {"whenBlocked": "EvictOthers"},
    });
    let others = [
        (Way::Move, json!({"afterDrain": {"waitFor": "Reboot"}, "pods": {"surge": "WhenBlocked"}})),
        (Way::Move, json!({"afterDrain": {"waitFor": "Deletion"}, "pods": {"surge": "Singletons"}})),
        (Way::Deadline, json!({"afterDrain": {"waitFor": "Reboot"}, "onNodeTimeout": "DeletePods"})),
        (Way::Command, command),
        (Way::Helper, uncordons.clone()),
        (Way::Provider, uncordons),
    ];
    let others = others.into_iter().map(|(way, mut spec)| {
        if spec["nodes"].is_null() {
            spec["nodes"] = workers();
        }
        (format!("{way:?} with {}", spec["afterDrain"]), way, plan(PLAN, &spec))
    });
    plans.chain(others).collect()
}

/// Whether the plan has no rule that skips all pods.
pub fn moves_pods(plan: &DrainPlan) -> bool {
    plan.spec.pod_policy().rules.iter().all(|rule| rule.pod_selector.is_some())
}

fn workers() -> Value {
    json!({"selector": {"matchLabels": {"pool": "workers"}}})
}

/// Returns the plans that set only `nodes` and `afterDrain`.
fn with_defaults() -> Vec<(String, DrainPlan)> {
    let all = [
        json!({"then": "Uncordon"}),
        json!({"then": "KeepCordoned"}),
        json!({"waitFor": "Reboot"}),
        json!({"waitFor": "Release", "then": "KeepCordoned"}),
        json!({"waitFor": "Deletion"}),
    ];
    all.map(|after| (after.to_string(), plan(PLAN, &json!({"nodes": workers(), "afterDrain": after})))).into()
}

/// Returns the plan of the chart, and all plans in `manifests/`.
fn shipped() -> Vec<(String, DrainPlan)> {
    let mut plans = vec![("the chart's plan".to_owned(), plan(PLAN, &spec_of_chart()))];
    for folder in ["samples", "samples/jobs", "checks", "gitops"] {
        let entries = std::fs::read_dir(format!("{}/../../manifests/{folder}", env!("CARGO_MANIFEST_DIR")));
        let files: BTreeSet<_> = entries.expect(folder).map(|entry| entry.expect("a file").path()).collect();
        for file in files.iter().filter(|file| file.extension().is_some_and(|end| end == "yaml")) {
            let text = std::fs::read_to_string(file).expect("a text");
            let objects = yaml_documents(&text).map(|json| serde_json::from_str(&json.expect("YAML")));
            for object in objects.map(|object: Result<Value, _>| object.expect("JSON")) {
                if object["kind"] == "DrainPlan" {
                    plans.push((
                        format!("{folder}: {}", object["metadata"]["name"]),
                        plan(PLAN, &object["spec"]),
                    ));
                }
            }
        }
    }
    plans
}

/// Returns the plan without what only delays its drains. The simulation does the work of its Jobs.
fn at_once(plan: &DrainPlan) -> DrainPlan {
    let mut plan = plan.clone();
    let spec = &mut plan.spec;
    (spec.windows, spec.checks, spec.jobs, spec.on_window_end) = (Vec::new(), Vec::new(), None, None);
    spec.after_drain.iter_mut().for_each(|after| after.kubelet_version = None);
    spec.nodes.selector.iter_mut().for_each(|selector| selector.match_expressions.clear());
    spec.repeat = spec.repeat.filter(|repeat| *repeat == Repeat::WhenNeeded && !spec.nodes.when.is_empty());
    spec.preflight_only = false;
    plan
}
