//! Compares the model of the scheduler with the real one: does this pod fit, and where not?
//!
//! `make case NAME="--slow kube_scheduler" [PODS=2000] [SEED=1]`. Each round draws new nodes, and creates one random pod after the other. A pod that is
//! bound must fit its node in the model. A pod that preempts must fit no node, and the model must know that node as a candidate. A pod
//! that is refused must fit nowhere, also not by preemption, and the scheduler's message must count the same nodes for each reason.

mod draw;
mod stage;

use std::collections::BTreeMap;

use anyhow::{Context as _, Result, ensure};
use drainplan_explain::scheduler::{Fit, Load, Misfit, Moves, Scene};
use drainplan_model::cluster::{Cluster, PodKey};
use drainplan_planner::reconciler::Random;
use draw::Draw;
use harness::node_of;
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use serde_json::json;
use stage::{Outcome, Stage};

use crate::parity::number;

const PODS_PER_ROUND: usize = 50;
/// Each outcome and each reason must be seen so often in 1,000 pods. Otherwise the comparison shows too little.
const LEAST_PER_THOUSAND: usize = 10;

/// Words in the scheduler's message for each reason. All other nodes lack resources: one of them may lack several.
const WORDS: [(&str, Misfit); 9] = [
    ("were unschedulable", Misfit::Cordon),
    ("untolerated taint", Misfit::Taint),
    ("Pod's node affinity/selector", Misfit::Selector),
    ("satisfy plugin(s) [NodeAffinity]", Misfit::Selector),
    ("free ports", Misfit::HostPort),
    ("PersistentVolume's node affinity", Misfit::Volume),
    ("topology spread constraints", Misfit::Spread),
    ("affinity rules", Misfit::Affinity),
    ("volume node affinity conflict", Misfit::Volume),
];

/// What the model says about each node: why the pod does not fit, and whether a preemption helps.
type Verdicts = BTreeMap<String, (Option<Misfit>, bool)>;

pub async fn run() -> Result<()> {
    let (pods, seed): (usize, u64) = (number("PODS", 2000)?, number("SEED", 1)?);
    let (mut stage, mut draw) = (Stage::up().await?, Draw(Random::new(seed)));
    let (mut census, mut mismatches) = (BTreeMap::<String, usize>::new(), Vec::new());
    for number in 0..pods {
        change_nodes(&mut stage, &mut draw, number % PODS_PER_ROUND).await?;
        let (before, written) = (stage.pods(), draw.pod(&format!("pod-{number}"), &stage.nodes));
        let pod = stage.create(written.clone()).await.with_context(|| written.to_string())?;
        let verdicts = judge(&stage.cluster(before.iter().map(AsRef::as_ref).chain([&pod]))?, &pod)?;
        let outcome = stage.outcome(&pod, &before).await?;
        let (kind, agrees) = compare(&outcome, &verdicts);
        *census.entry(kind.to_owned()).or_default() += 1;
        if let Outcome::Refused(_) = outcome {
            stage.delete(&pod).await?;
            for misfit in verdicts.values().filter_map(|(misfit, _)| *misfit) {
                *census.entry(format!("nodes with {misfit:?}")).or_default() += 1;
            }
        }
        if !agrees {
            mismatches.push(format!("{written}\n  scheduler: {outcome:?}\n  model: {verdicts:?}"));
        }
    }
    println!("scheduler: seed {seed}, {} mismatches in {pods} pods: {census:?}", mismatches.len());
    ensure!(mismatches.is_empty(), "{}", mismatches[..mismatches.len().min(8)].join("\n"));
    let is_seen = |count: &usize| count * 1000 >= pods * LEAST_PER_THOUSAND;
    ensure!(
        census.values().filter(|count| is_seen(count)).count() == 3 + 8,
        "some outcomes or reasons are too rare"
    );
    Ok(())
}

/// Begins a round with new nodes and no pods. In its middle, nodes that have pods get other cordons and taints.
async fn change_nodes(stage: &mut Stage, draw: &mut Draw, place: usize) -> Result<()> {
    if place == 0 {
        for pod in stage.pods() {
            stage.delete(&pod).await?;
        }
    } else if place != PODS_PER_ROUND / 2 {
        return Ok(());
    }
    for node in &stage.nodes {
        let patch = if place == 0 { draw.node() } else { json!({"spec": draw.node_spec()}) };
        stage.change_node(node, patch, (place == 0).then(|| draw.allocatable())).await?;
    }
    stage.synchronize().await
}

fn judge(cluster: &Cluster, pod: &Pod) -> Result<Verdicts> {
    let key = PodKey { namespace: pod.namespace().unwrap_or_default().into(), name: pod.name_any().into() };
    let moves = Moves::default();
    let mut fit = Fit::new(
        Scene { cluster, moves: &moves, drained: None },
        cluster.pod(&key).context("the pod is not read")?,
    );
    let verdicts = cluster.nodes().map(|node| {
        let load = Load::of(cluster.pods_on(&node.name).map(AsRef::as_ref));
        (node.name.to_string(), (fit.misfit(node, &load), fit.preemption(node, &load).is_some()))
    });
    Ok(verdicts.collect())
}

/// Returns the kind of an outcome, and whether the model agrees with it.
fn compare(outcome: &Outcome, verdicts: &Verdicts) -> (&'static str, bool) {
    let fits_nowhere = verdicts.values().all(|(misfit, _)| misfit.is_some());
    match outcome {
        Outcome::Bound(node) => ("bound", verdicts[node].0.is_none()),
        Outcome::Preempted(victims) => {
            ("preempting", fits_nowhere && victims.iter().all(|pod| verdicts[node_of(pod)].1))
        }
        Outcome::Refused(message) => {
            let can_preempt = verdicts.values().any(|(_, helps)| *helps);
            ("refused", fits_nowhere && !can_preempt && counts_alike(message, verdicts))
        }
    }
}

/// Whether the scheduler's message has the same number of nodes for each reason as the model.
fn counts_alike(message: &str, verdicts: &Verdicts) -> bool {
    // For a pod that names its nodes, the scheduler drops all others before it looks at cordons and taints.
    let names_nodes = message.contains("[NodeAffinity]");
    let merged = |misfit: Misfit| if names_nodes { misfit.max(Misfit::Selector) } else { misfit };
    let mut difference: BTreeMap<Misfit, i32> = BTreeMap::new();
    for misfit in
        verdicts.values().filter_map(|(misfit, _)| *misfit).filter(|misfit| *misfit != Misfit::Resources)
    {
        *difference.entry(merged(misfit)).or_default() += 1;
    }
    let reasons = message.split_once(": ").and_then(|(_, rest)| rest.split(". ").next()).unwrap_or_default();
    for (count, reason) in reasons.split(", ").filter_map(|part| part.split_once(' ')) {
        match (count.parse::<i32>(), WORDS.iter().find(|(words, _)| reason.contains(words))) {
            (Ok(count), Some((_, misfit))) => *difference.entry(merged(*misfit)).or_default() -= count,
            (Ok(_), None) if reason.starts_with("Insufficient") || reason.starts_with("Too many pods") => {}
            _ => return false,
        }
    }
    difference.values().all(|difference| *difference == 0)
}
