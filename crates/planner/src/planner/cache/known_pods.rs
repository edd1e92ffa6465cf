//! The pods of the nodes that the last decision has checked.

use std::sync::Arc;

use drainplan_explain::explain::{Explainer, Revision};
use drainplan_model::cluster::Text;
use foldhash::HashMap;
use jiff::Timestamp;

use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};

/// The checked pods of each node, by the uid of the plan. They hold until something in a namespace of these pods changes.
#[derive(Debug, Default)]
pub struct KnownPods {
    /// The number of the present decision.
    decision: u64,
    nodes: HashMap<(String, Text), KnownNode>,
}

#[derive(Debug)]
struct KnownNode {
    pods: EvictablePods,
    /// The last decision that has used them.
    used: u64,
    generation: Option<i64>,
    /// How many pods the node has, also those that may stay.
    count: usize,
    /// The namespaces of all these pods.
    namespaces: Vec<(Text, Revision)>,
    since: Timestamp,
    /// When time alone changes why a pod waits.
    until: Option<Timestamp>,
}

impl KnownPods {
    /// Begins a decision. Forgets what the last one has not used.
    pub fn begin_decision(&mut self) {
        self.nodes.retain(|_, node| node.used == self.decision);
        self.decision += 1;
    }

    /// Returns the pods of a node that has `count` pods, if nothing about them has changed.
    pub fn get(
        &mut self,
        (plan, generation): (&str, Option<i64>),
        node: &Text,
        count: usize,
        explainer: &Explainer<'_>,
    ) -> Option<EvictablePods> {
        let known = self.nodes.get_mut(&(plan.to_owned(), node.clone()))?;
        let now = explainer.now();
        let is_same = (known.generation, known.count) == (generation, count)
            && known.since <= now
            && known.until.is_none_or(|until| until > now)
            && known.namespaces.iter().all(|(namespace, of)| explainer.revision(namespace) == Some(*of));
        is_same.then(|| {
            known.used = self.decision;
            known.pods.clone()
        })
    }

    /// Stores the pods of a node, unless more than their namespaces decides why they wait. `judged` has all pods of the node.
    pub fn insert(
        &mut self,
        (plan, generation): (&str, Option<i64>),
        node: &Text,
        judged: &[JudgedPod],
        pods: &EvictablePods,
        explainer: &Explainer<'_>,
    ) {
        let mut namespaces: Vec<(Text, Revision)> = Vec::with_capacity(judged.len());
        for JudgedPod { pod, judgement, .. } in judged {
            let is_certain = judgement.follows_from_namespace && judgement.anomalies.is_empty();
            let (Some(revision), true) = (explainer.revision(&pod.namespace), is_certain) else { return };
            // The pods are sorted by namespace.
            if namespaces.last().is_none_or(|(last, _)| !Arc::ptr_eq(last, &pod.namespace)) {
                namespaces.push((pod.namespace.clone(), revision));
            }
        }
        let known = KnownNode {
            pods: pods.clone(),
            used: self.decision,
            generation,
            count: judged.len(),
            namespaces,
            since: explainer.now(),
            until: judged.iter().filter_map(|judged| judged.judgement.changes_at).min(),
        };
        self.nodes.insert((plan.to_owned(), node.clone()), known);
    }
}
