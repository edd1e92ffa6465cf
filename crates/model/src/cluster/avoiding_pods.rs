//! Index of the pods with a required anti-affinity. They keep new pods away, whatever those want themselves.

use std::sync::Arc;

use foldhash::HashMap;

use super::{Pod, PodTerm, Text};

/// The pods by their uid, under their namespace. Those that avoid pods of other namespaces are under the empty name.
#[derive(Debug, Default, Clone)]
pub(super) struct AvoidingPods(HashMap<Text, HashMap<Text, Arc<Pod>>>);

impl AvoidingPods {
    /// Replaces the old state of a pod by the new one.
    pub(super) fn update_pod(&mut self, old: Option<&Pod>, new: Option<&Arc<Pod>>) {
        if let Some((old, scope)) = old.zip(old.and_then(scope))
            && let Some(pods) = self.0.get_mut(scope)
        {
            pods.remove(&old.uid);
            if pods.is_empty() {
                self.0.remove(scope);
            }
        }
        if let Some((new, scope)) = new.zip(new.and_then(|new| scope(new))) {
            self.0.entry(scope.into()).or_default().insert(new.uid.clone(), Arc::clone(new));
        }
    }

    /// Returns the pods that may avoid those of a namespace, in no order.
    pub(super) fn of<'a>(&'a self, namespace: &str) -> impl Iterator<Item = &'a Arc<Pod>> + use<'a> {
        let own = self.0.get(namespace).filter(|_| !namespace.is_empty());
        own.into_iter().chain(self.0.get("")).flat_map(HashMap::values)
    }
}

fn scope(pod: &Pod) -> Option<&str> {
    let terms = pod.placement.as_ref().map(|placement| &placement.apart).filter(|terms| !terms.is_empty())?;
    let is_local = |term: &PodTerm| term.namespaces.is_empty() && term.namespace_selector.is_none();
    Some(if terms.iter().all(is_local) { &pod.namespace } else { "" })
}
