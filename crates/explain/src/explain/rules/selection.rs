//! Which entry of `spec.pods.rules` applies to a pod.

use crate::api::{PodPolicy, PodRequirement, PodRule, PodSelector};
use crate::cluster::{Cluster, Labels, Operator, Pod, Text};

/// Returns the first rule that matches a pod.
pub fn rule<'p>(cluster: &Cluster, pod: &Pod, policy: &'p PodPolicy) -> Option<&'p PodRule> {
    if policy.rules.is_empty() {
        return None;
    }
    let none = Labels::default();
    let namespace = cluster.namespace(&pod.namespace).map_or(&none, |namespace| &namespace.labels);
    policy.rules.iter().find(|rule| {
        rule.namespace_selector.as_ref().is_none_or(|selector| matches(selector, namespace))
            && rule.pod_selector.as_ref().is_none_or(|selector| matches(selector, &pod.labels))
    })
}

fn matches(selector: &PodSelector, labels: &Labels) -> bool {
    let equal = |(key, value): (&String, &String)| labels.get(key).is_some_and(|own| **own == **value);
    selector.match_labels.iter().all(equal)
        && selector.match_expressions.iter().all(|requirement| holds(requirement, labels))
}

fn holds(requirement: &PodRequirement, labels: &Labels) -> bool {
    let listed = |value: &Text| requirement.values.iter().any(|wanted| **wanted == **value);
    Operator::from(requirement.operator).holds(labels.get(&requirement.key), listed)
}
