//! Could its pods run on the node again? A Ready node keeps them away by a lost label, a new taint, or a new pressure condition.
//!
//! Say a Deployment selects `disk=ssd`, which a person has set on each node. A machine registers anew after its reboot, and lacks that
//! label. Its DaemonSet pods are Ready, and yet the plan must stop, or no node would be left for the Deployment.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use drainplan_model::api::{Remedy, names};
use drainplan_model::cluster::{Cluster, Node, NodeTerm, OUT_OF_SERVICE, Operator, Pod, Taint, Text};
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::maintenance::record::{AcceptedChanges, Baseline, NodeRecord};
use crate::planner::messages::remedies;

/// The labels that pods select, each with the values that all of them accept. An empty list accepts any value.
pub type SelectedLabels = BTreeMap<String, Vec<String>>;

/// How many bytes the labels of a baseline may take, and how many its taints.
const MAX_BYTES: usize = 768;
/// A requirement with more values counts as one that accepts any.
const MAX_VALUES: usize = 8;

/// Something that keeps pods away from a node, and that the node did not have before.
pub enum Change<'a> {
    /// A key, and the values that the pods accept.
    Label(&'a str, &'a [String]),
    Taint(&'a str),
    Pressure(&'a str),
}

/// A record stores an accepted change in these words.
impl fmt::Display for Change<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Label(key, _) => write!(f, "label {key}"),
            Self::Taint(key) => write!(f, "taint {key}"),
            Self::Pressure(kind) => write!(f, "condition {kind}"),
        }
    }
}

impl Change<'_> {
    pub fn describe(&self) -> String {
        match self {
            Self::Label(_, [value]) => {
                format!("the node lacks the {self}={value} that its evicted pods select")
            }
            Self::Label(..) => format!("the node lacks the {self} that its evicted pods select"),
            Self::Taint(_) | Self::Pressure(_) => format!("the node has the {self}"),
        }
    }

    /// Returns the command that undoes the change, if one can.
    pub fn remedy(&self, node: &str) -> Option<Remedy> {
        match self {
            Self::Label(key, [value, ..]) => Some(remedies::restore_label(node, key, value)),
            Self::Label(..) | Self::Taint(_) | Self::Pressure(_) => None,
        }
    }
}

/// Adds the labels without which a pod could not run on its node.
pub fn note_labels(cluster: &Cluster, node: &Node, pod: &Pod, selected: &mut SelectedLabels) {
    let volumes = pod.lasting_claims().filter_map(|claim| cluster.volumes.of_claim(&claim));
    let mut terms: Vec<&NodeTerm> = volumes.filter_map(|volume| only_match(&volume.nodes, node)).collect();
    let mut selectors = Vec::new();
    if let Some(placement) = &pod.placement {
        selectors.push(&placement.labels);
        terms.extend(only_match(&placement.terms, node));
        let near = placement.near.iter().map(|term| &term.topology_key);
        for key in placement.spread.iter().map(|spread| &spread.topology_key).chain(near) {
            note_label(node, key, &[], selected);
        }
    }
    for term in terms {
        selectors.push(&term.labels);
        term.numbers.iter().for_each(|(key, ..)| note_label(node, key, &[], selected));
    }
    for wanted in selectors.into_iter().flat_map(|selector| &selector.requirements) {
        if matches!(wanted.operator, Operator::In | Operator::Exists) {
            note_label(node, &wanted.key, &wanted.values, selected);
        }
    }
}

/// Returns the term of a node affinity that the node meets, unless it meets another one too.
fn only_match<'t>(terms: &'t [NodeTerm], node: &Node) -> Option<&'t NodeTerm> {
    let mut met = terms.iter().filter(|term| term.matches(node));
    let first = met.next()?;
    met.next().is_none().then_some(first)
}

fn note_label(node: &Node, key: &str, values: &[Text], selected: &mut SelectedLabels) {
    // A pod keeps running on a node that has lost its label long ago.
    let is_met = node.labels.get(key).is_some_and(|value| values.is_empty() || values.contains(value));
    if !is_met || key.starts_with(names::PREFIX) {
        return;
    }
    let values = if values.len() > MAX_VALUES { &[] } else { values };
    match selected.get_mut(key) {
        Some(_) if values.is_empty() => {}
        Some(known) if !known.is_empty() => known.retain(|old| values.iter().any(|value| **value == **old)),
        _ => {
            let earlier = selected.insert(key.to_owned(), values.iter().map(ToString::to_string).collect());
            if size_of_labels(selected) > MAX_BYTES {
                selected.remove(key);
                selected.extend(earlier.map(|any| (key.to_owned(), any)));
            }
        }
    }
}

/// Adds the labels of an earlier baseline, as far as they fit.
pub fn inherit_labels(earlier: &SelectedLabels, selected: &mut SelectedLabels) {
    if size_of_labels(earlier) + size_of_labels(selected) <= 2 * MAX_BYTES {
        selected.extend(earlier.clone());
    }
}

/// Returns about how many bytes these labels have as JSON.
pub fn size_of_labels(labels: &SelectedLabels) -> usize {
    labels.iter().map(|(key, values)| key.len() + 6 + size_of_texts(values)).sum()
}

pub fn size_of_texts(texts: &[String]) -> usize {
    texts.iter().map(|text| text.len() + 3).sum()
}

/// Returns the keys of the taints for a baseline; `None` if they are too many, so that no taint counts.
pub fn present_taints(node: &Node) -> Option<Vec<String>> {
    let keys: Vec<String> = taints(node).map(str::to_owned).collect();
    (size_of_texts(&keys) <= MAX_BYTES).then_some(keys)
}

/// Kubernetes sets its own taints for cordons and conditions, which count by themselves.
fn taints(node: &Node) -> impl Iterator<Item = &str> {
    let counts = |taint: &&Taint| {
        let is_of_kubernetes = taint.key.starts_with("node.kubernetes.io/") && *taint.key != *OUT_OF_SERVICE;
        let is_ignored =
            is_of_kubernetes || taint.key.starts_with(names::PREFIX) || taint.announces_removal();
        &*taint.effect != "PreferNoSchedule" && !is_ignored
    };
    node.taints.iter().filter(counts).map(|taint| &*taint.key)
}

fn changes<'a>(node: &'a Node, baseline: &'a Baseline) -> impl Iterator<Item = Change<'a>> {
    let is_new =
        |old: Option<&Vec<String>>, name: &str| old.is_some_and(|old| old.iter().all(|it| it != name));
    let has = |key: &str, values: &[String]| {
        node.labels.get(key).is_some_and(|value| values.is_empty() || values.iter().any(|it| **it == **value))
    };
    let labels = baseline.labels.iter().filter(move |(key, values)| !has(key, values));
    let taints = taints(node).filter(move |key| is_new(baseline.taints.as_ref(), key));
    let pressure = node.pressure.iter().filter(move |kind| is_new(baseline.conditions.as_ref(), kind));
    let labels = labels.map(|(key, values)| Change::Label(key, values));
    labels.chain(taints.map(Change::Taint)).chain(pressure.map(|kind| Change::Pressure(kind)))
}

/// Returns the first change of a node that nobody has accepted.
pub fn first_change<'a>(ctx: &Context<'_>, node: &'a Node, baseline: &'a Baseline) -> Option<Change<'a>> {
    changes(node, baseline).find(|change| !is_accepted(ctx, node, &change.to_string()))
}

/// Returns the changes that a person accepts together with a node, if it has any.
pub fn accepted(node: &Node, record: &NodeRecord, at: Timestamp) -> Option<AcceptedChanges> {
    let (plan, baseline) = record.demands();
    let mut bytes = 0;
    let fits = |change: &String| {
        bytes += change.len();
        bytes <= 2 * MAX_BYTES
    };
    let changes: BTreeSet<String> =
        changes(node, baseline).map(|it| it.to_string()).take_while(fits).collect();
    (!changes.is_empty()).then(|| AcceptedChanges { plan: plan.to_owned(), at, changes })
}

/// Whether a person has accepted the same change on a node of the same plan. That covers the first maintenance after the acceptance.
fn is_accepted(ctx: &Context<'_>, node: &Node, change: &str) -> bool {
    let records = &ctx.cache.records.all;
    let Some(own) = records.get(&node.name) else { return false };
    records.values().filter_map(|record| record.accepted_changes.as_deref()).any(|accepted| {
        own.has_work_of(&accepted.plan)
            && own.earlier_success < Some(accepted.at)
            && accepted.changes.contains(change)
    })
}
