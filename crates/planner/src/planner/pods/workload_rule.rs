//! The entry of `spec.pods.rules` that selects one workload, also after its next rollout.

use std::collections::BTreeMap;

use drainplan_model::api::{Loss, names};
use drainplan_model::cluster::{Cluster, Operator, Pod, Requirement, Selector, Text};

/// The labels by which charts and people name a workload.
const NAMING: [&str; 9] = [
    "app",
    "app.kubernetes.io/component",
    "app.kubernetes.io/instance",
    "app.kubernetes.io/name",
    "component",
    "k8s-app",
    "name",
    "release",
    "run",
];
/// The ends of the keys of labels that change with a rollout, with a failover, or from one replica to the next.
const CHANGING: [&str; 9] =
    ["chart", "generation", "hash", "index", "pod-name", "revision", "role", "uid", "version"];
/// The schema allows a selector so many labels, and as many expressions.
const MAX_TERMS: usize = 8;
/// So many replicas show which labels all of them share.
const MAX_REPLICAS: usize = 100;

/// The labels that select the pods of a workload.
pub struct WorkloadRule<'a> {
    namespace: &'a str,
    labels: BTreeMap<&'a Text, &'a Text>,
    /// The keys of labels that only the pods of other workloads have.
    absent: Vec<&'a Text>,
    /// A pod of another workload that no label tells apart.
    pub also_selects: Option<&'a Pod>,
}

impl<'a> WorkloadRule<'a> {
    /// Returns the rule for the workload of a pod; `None` if its pods share no lasting label.
    pub fn of(cluster: &'a Cluster, pod: &'a Pod) -> Option<Self> {
        let lasting = lasting_labels(cluster, pod);
        let has_name = lasting.keys().any(|key| NAMING.contains(&key.as_ref()));
        let labels = lasting.iter().filter(|(key, _)| !has_name || NAMING.contains(&key.as_ref()));
        let labels = labels.take(MAX_TERMS).map(|(key, value)| (*key, *value)).collect();
        let mut rule = Self { namespace: &pod.namespace, labels, absent: Vec::new(), also_selects: None };
        if rule.labels.is_empty() {
            return None;
        }
        let mut others = cluster.pods_matching(&pod.namespace, &rule.selector());
        others.retain(|other| {
            !other.stays() && !other.finished() && workload_uid(cluster, other) != workload_uid(cluster, pod)
        });
        others.sort_by_key(|other| &other.name);
        for other in others {
            rule.leave_out(other, pod, &lasting);
        }
        Some(rule)
    }

    fn selector(&self) -> Selector {
        let requirement = |(key, value): (&&Text, &&Text)| Requirement {
            key: Text::clone(key),
            operator: Operator::In,
            values: vec![Text::clone(value)],
        };
        Selector { requirements: self.labels.iter().map(requirement).collect() }
    }

    /// Narrows the rule, so that it selects `own` but not `other`.
    fn leave_out(&mut self, other: &'a Pod, own: &Pod, lasting: &BTreeMap<&'a Text, &'a Text>) {
        let differs = |(key, value): &(&&'a Text, &&'a Text)| other.labels.get(key) != Some(**value);
        let is_left_out = self.labels.iter().any(|label| differs(&label))
            || self.absent.iter().any(|key| other.labels.get(key).is_some());
        if is_left_out {
            return;
        }
        let mut foreign = other.labels.iter().map(|(key, _)| key).filter(|key| own.labels.get(key).is_none());
        if let Some((key, value)) = lasting.iter().find(differs)
            && self.labels.len() < MAX_TERMS
        {
            self.labels.insert(key, value);
        } else if let Some(key) = foreign.find(|key| is_lasting(key))
            && self.absent.len() < MAX_TERMS
        {
            self.absent.push(key);
        } else {
            self.also_selects.get_or_insert(other);
        }
    }

    /// Returns the rule as an item of a list in YAML.
    pub fn allowing(&self, loss: Loss) -> String {
        let labels: Vec<String> =
            self.labels.iter().map(|(key, value)| format!("{}: {}", scalar(key), scalar(value))).collect();
        let absent: Vec<String> = self
            .absent
            .iter()
            .map(|key| format!("{{key: {}, operator: DoesNotExist}}", scalar(key)))
            .collect();
        let expressions = if absent.is_empty() {
            String::new()
        } else {
            format!(", matchExpressions: [{}]", absent.join(", "))
        };
        format!(
            "- {{namespaceSelector: {{matchLabels: {{{}: {}}}}}, podSelector: {{matchLabels: {{{}}}{expressions}}}, allow: [{loss:?}]}}",
            names::NAMESPACE_NAME,
            scalar(self.namespace),
            labels.join(", ")
        )
    }
}

/// Returns the uid of a pod's workload, or of the pod itself if it has none.
pub fn workload_uid<'a>(cluster: &'a Cluster, pod: &'a Pod) -> &'a Text {
    cluster.workload_of(pod).map_or(&pod.uid, |owner| &owner.uid)
}

fn is_lasting(key: &str) -> bool {
    let key = key.to_lowercase();
    !CHANGING.iter().any(|end| key.ends_with(end))
}

/// Returns the labels of a pod that its replicas have too, and that its successors will have.
fn lasting_labels<'a>(cluster: &'a Cluster, pod: &'a Pod) -> BTreeMap<&'a Text, &'a Text> {
    let replicas: Vec<_> = cluster.pods_of(workload_uid(cluster, pod)).take(MAX_REPLICAS).collect();
    let is_shared =
        |key: &Text, value: &Text| replicas.iter().all(|other| other.labels.get(key) == Some(value));
    pod.labels.iter().filter(|(key, value)| is_lasting(key) && is_shared(key, value)).collect()
}

/// Quotes a text unless each reader of YAML takes it for a string.
fn scalar(text: &str) -> String {
    const KEYWORDS: [&str; 9] = ["false", "n", "no", "null", "off", "on", "true", "y", "yes"];
    let is_plain = text.starts_with(|first: char| first.is_ascii_alphabetic())
        && text.chars().all(|it| it.is_ascii_alphanumeric() || "./-_".contains(it))
        && !KEYWORDS.contains(&text.to_lowercase().as_str());
    if is_plain { text.to_owned() } else { serde_json::Value::from(text).to_string() }
}
