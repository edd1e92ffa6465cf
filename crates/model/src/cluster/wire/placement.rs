//! Node selectors, affinity, topology spread and tolerations as the API server sends them.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Deserialize;
use smol_str::SmolStr;

use super::meta::or_default;
use super::selector::{Expression, WireSelector, requirement};
use crate::cluster::interner::Interner;
use crate::cluster::{
    HostPort, Labels, NodeTerm, Operator, Placement, PodTerm, Requirement, Resources, Selector, Spread, Text,
    Toleration, Unmodelled,
};

/// The affinity of a pod, of which only the required one is read.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Affinity {
    #[serde(rename = "nodeAffinity", deserialize_with = "or_default")]
    nodes: NodeAffinity,
    #[serde(rename = "podAffinity", deserialize_with = "or_default")]
    near: PodAffinity,
    #[serde(rename = "podAntiAffinity", deserialize_with = "or_default")]
    apart: PodAffinity,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct NodeAffinity {
    #[serde(rename = "requiredDuringSchedulingIgnoredDuringExecution", deserialize_with = "or_default")]
    required: RequiredTerms,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct PodAffinity {
    #[serde(rename = "requiredDuringSchedulingIgnoredDuringExecution", deserialize_with = "or_default")]
    required: Vec<WirePodTerm>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct WirePodTerm {
    label_selector: Option<WireSelector>,
    #[serde(deserialize_with = "or_default")]
    namespaces: Vec<SmolStr>,
    namespace_selector: Option<WireSelector>,
    topology_key: SmolStr,
}

/// A topology spread constraint.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct WireSpread {
    max_skew: usize,
    topology_key: SmolStr,
    #[serde(deserialize_with = "or_default")]
    when_unsatisfiable: SmolStr,
    label_selector: Option<WireSelector>,
    /// Keys of labels whose value must be the one of the pod, such as `pod-template-hash`.
    #[serde(deserialize_with = "or_default")]
    match_label_keys: Vec<SmolStr>,
    min_domains: Option<usize>,
    #[serde(deserialize_with = "or_default")]
    node_affinity_policy: SmolStr,
    #[serde(deserialize_with = "or_default")]
    node_taints_policy: SmolStr,
}

/// The terms of a required node affinity.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct RequiredTerms {
    #[serde(deserialize_with = "or_default")]
    node_selector_terms: Vec<Term>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Term {
    #[serde(deserialize_with = "or_default")]
    match_expressions: Vec<Expression>,
    #[serde(deserialize_with = "or_default")]
    match_fields: Vec<Expression>,
}

/// A toleration.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct WireToleration {
    #[serde(deserialize_with = "or_default")]
    key: SmolStr,
    #[serde(deserialize_with = "or_default")]
    operator: SmolStr,
    #[serde(deserialize_with = "or_default")]
    value: SmolStr,
    #[serde(deserialize_with = "or_default")]
    effect: SmolStr,
}

/// What the spec of a pod says about its nodes.
#[derive(Debug, Default)]
pub(super) struct Wanted<'a> {
    pub(super) node_selector: BTreeMap<SmolStr, SmolStr>,
    pub(super) affinity: Affinity,
    pub(super) tolerations: &'a [WireToleration],
    pub(super) spread: Vec<WireSpread>,
    pub(super) requests: Resources,
    pub(super) ports: Vec<HostPort>,
    pub(super) priority: i32,
    pub(super) never_preempts: bool,
    pub(super) unmodelled: Option<Unmodelled>,
}

impl Wanted<'_> {
    /// Returns the nodes that a pod with these labels may run on; `None` if its spec allows all and requests nothing.
    pub(super) fn read(self, labels: &Labels, interner: &mut Interner) -> Option<Arc<Placement>> {
        let selected = self.node_selector.into_iter();
        let selected = selected.map(|(key, value)| requirement(&key, Operator::In, &[value], interner));
        let selected = Selector { requirements: selected.collect() };
        let Affinity { nodes, near, apart } = self.affinity;
        let hard = self.spread.into_iter().filter(|spread| spread.when_unsatisfiable != "ScheduleAnyway");
        let compares = self.tolerations.iter().any(|toleration| matches!(&*toleration.operator, "Gt" | "Lt"));
        let placement = Placement {
            ports: self.ports,
            priority: self.priority,
            never_preempts: self.never_preempts,
            unmodelled: if compares { Some(Unmodelled::ComparingToleration) } else { self.unmodelled },
            labels: selected,
            terms: nodes.required.read(interner),
            tolerations: self.tolerations.iter().map(|toleration| toleration.read(interner)).collect(),
            requests: self.requests,
            near: near.required.into_iter().map(|term| term.read(interner)).collect(),
            apart: apart.required.into_iter().map(|term| term.read(interner)).collect(),
            spread: hard.map(|spread| spread.read(labels, interner)).collect(),
        };
        (placement != Placement::default()).then(|| interner.placement(placement))
    }
}

impl RequiredTerms {
    pub(super) fn read(self, interner: &mut Interner) -> Vec<NodeTerm> {
        self.node_selector_terms.into_iter().map(|term| term.read(interner)).collect()
    }
}

/// Reads a selector of pods. A missing one selects none, and the API server refuses an invalid one.
fn pods(selector: Option<WireSelector>, interner: &mut Interner) -> Selector {
    let read = selector.and_then(|selector| selector.read(interner).ok());
    read.unwrap_or_else(|| Selector { requirements: vec![requirement("", Operator::In, &[], interner)] })
}

impl WirePodTerm {
    fn read(self, interner: &mut Interner) -> PodTerm {
        PodTerm {
            pods: pods(self.label_selector, interner),
            namespace_selector: self.namespace_selector.and_then(|selector| selector.read(interner).ok()),
            namespaces: self.namespaces.iter().map(|name| interner.text(name)).collect(),
            topology_key: interner.text(&self.topology_key),
        }
    }
}

impl WireSpread {
    fn read(self, labels: &Labels, interner: &mut Interner) -> Spread {
        let mut pods = pods(self.label_selector, interner);
        let own = self.match_label_keys.iter().filter_map(|key| Some((key, labels.get(key)?)));
        pods.requirements.extend(own.map(|(key, value)| Requirement {
            key: interner.text(key),
            operator: Operator::In,
            values: vec![value.clone()],
        }));
        Spread {
            pods,
            topology_key: interner.text(&self.topology_key),
            max_skew: self.max_skew.max(1),
            min_domains: self.min_domains.unwrap_or(1),
            ignores_affinity: self.node_affinity_policy == "Ignore",
            honors_taints: self.node_taints_policy == "Honor",
        }
    }
}

impl Term {
    fn read(self, interner: &mut Interner) -> NodeTerm {
        let is_empty = self.match_expressions.is_empty() && self.match_fields.is_empty();
        // An empty term allows no node.
        let mut term = NodeTerm { names: is_empty.then(Vec::new), ..NodeTerm::default() };
        for Expression { key, operator, values } in self.match_expressions {
            let order = if operator == "Gt" { Ordering::Greater } else { Ordering::Less };
            match (Operator::parse(&operator), values.first().and_then(|value| value.parse().ok())) {
                (Some(operator), _) => {
                    term.labels.requirements.push(requirement(&key, operator, &values, interner));
                }
                (None, Some(number)) => term.numbers.push((interner.text(&key), order, number)),
                (None, None) => term.names = Some(Vec::new()),
            }
        }
        for field in self.match_fields.iter().filter(|field| field.key == "metadata.name") {
            let names: Vec<Text> = field.values.iter().map(|name| name.as_str().into()).collect();
            match &mut term.names {
                _ if field.operator != "In" => term.except.extend(names),
                Some(allowed) => allowed.retain(|name| names.contains(name)),
                None => term.names = Some(names),
            }
        }
        term
    }
}

impl WireToleration {
    fn read(&self, interner: &mut Interner) -> Toleration {
        Toleration {
            key: interner.text(&self.key),
            exists: self.operator == "Exists",
            value: interner.text(&self.value),
            effect: interner.text(&self.effect),
        }
    }
}
