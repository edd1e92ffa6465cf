//! Which requests about a pod the API server sends to a webhook.

use super::{ClosedWebhook, Cluster, Labels, Pod};
use crate::api::names::NAMESPACE_NAME;

impl ClosedWebhook {
    /// Whether the API server calls it for the creation of this pod.
    #[must_use]
    pub fn guards_creation(&self, cluster: &Cluster, pod: &Pod) -> bool {
        self.sees_pods && self.objects.matches(&pod.labels) && self.covers(cluster, &pod.namespace)
    }

    /// Whether the API server calls it for the eviction of this pod, which has no labels, or for the kubelet's deletion after that.
    #[must_use]
    pub fn guards_eviction(&self, cluster: &Cluster, pod: &Pod) -> bool {
        let sees_eviction = self.sees_evictions && self.objects.matches(&Labels::default());
        (sees_eviction || (self.sees_deletions && self.objects.matches(&pod.labels)))
            && self.covers(cluster, &pod.namespace)
    }

    /// Whether it chooses namespaces by more than their names.
    #[must_use]
    pub fn needs_namespaces(&self) -> bool {
        self.namespaces.requirements.iter().any(|wanted| *wanted.key != *NAMESPACE_NAME)
    }

    fn covers(&self, cluster: &Cluster, namespace: &str) -> bool {
        match cluster.namespace(namespace).map(|known| &known.labels) {
            Some(labels) if labels.get(NAMESPACE_NAME).is_some() => self.namespaces.matches(labels),
            labels => self
                .namespaces
                .matches(&labels.cloned().unwrap_or_default().with(NAMESPACE_NAME, Some(namespace))),
        }
    }
}
