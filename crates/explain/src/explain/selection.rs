//! Which entries of `spec.pods.rules` apply to a pod.

use drainplan_model::api::{PodPolicy, PodRequirement, PodRule, PodSelector, names};
use drainplan_model::cluster::{Cluster, Operator, Pod, Text};

/// Returns the first rule that matches a pod, among those that pass a test.
pub fn first_rule<'p>(
    cluster: &Cluster,
    pod: &Pod,
    policy: &'p PodPolicy,
    among: impl Fn(&PodRule) -> bool,
) -> Option<&'p PodRule> {
    // The API server gives each namespace its name as a label, but a file may lack it.
    let of_namespace = |key: &str| match key {
        names::NAMESPACE_NAME => Some(&pod.namespace),
        _ => cluster.namespace(&pod.namespace)?.labels.get(key),
    };
    policy.rules.iter().find(|rule| {
        among(rule)
            && rule.pod_selector.as_ref().is_none_or(|selector| matches(selector, |key| pod.labels.get(key)))
            && rule.namespace_selector.as_ref().is_none_or(|selector| matches(selector, of_namespace))
    })
}

/// Returns the rule from which a pod gets its action.
pub fn rule_with_action<'p>(cluster: &Cluster, pod: &Pod, policy: &'p PodPolicy) -> Option<&'p PodRule> {
    first_rule(cluster, pod, policy, |rule| rule.action.is_some())
}

/// Returns the order of a pod's eviction on its node.
pub fn order(cluster: &Cluster, pod: &Pod, policy: &PodPolicy) -> i32 {
    first_rule(cluster, pod, policy, |rule| rule.order.is_some()).and_then(|rule| rule.order).unwrap_or(0)
}

fn matches<'l>(selector: &PodSelector, label: impl Fn(&str) -> Option<&'l Text>) -> bool {
    let equal = |(key, value): (&String, &String)| label(key).is_some_and(|own| **own == **value);
    selector.match_labels.iter().all(equal)
        && selector.match_expressions.iter().all(|requirement| holds(requirement, label(&requirement.key)))
}

fn holds(requirement: &PodRequirement, value: Option<&Text>) -> bool {
    let listed = |value: &Text| requirement.values.iter().any(|wanted| **wanted == **value);
    Operator::from(requirement.operator).holds(value, listed)
}
