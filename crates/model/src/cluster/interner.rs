//! Shares equal strings, labels, owner references, placements and lists of volumes between objects.

use std::sync::Arc;

use foldhash::HashSet;

use super::{Labels, LocalVolume, OwnerRef, Placement, Text};

/// Pools of shared values. A pool that has grown drops the values that nothing else uses.
#[derive(Debug, Clone, Default)]
pub(crate) struct Interner {
    texts: Pool<Text>,
    labels: Pool<Labels>,
    owners: Pool<Arc<OwnerRef>>,
    placements: Pool<Arc<Placement>>,
    volumes: Pool<Arc<[LocalVolume]>>,
}

#[derive(Debug, Clone)]
struct Pool<T> {
    values: HashSet<T>,
    /// Drop unused values at this size.
    sweep_at: usize,
}

impl<T> Default for Pool<T> {
    fn default() -> Self {
        Self { values: HashSet::default(), sweep_at: 1024 }
    }
}

impl<T: Clone + Eq + std::hash::Hash> Pool<T> {
    fn share(&mut self, value: T, in_use: impl Fn(&T) -> bool) -> T {
        if let Some(known) = self.values.get(&value) {
            return known.clone();
        }
        if self.values.len() >= self.sweep_at {
            self.values.retain(in_use);
            self.sweep_at = (self.values.len() * 2).max(1024);
        }
        self.values.insert(value.clone());
        value
    }
}

impl Interner {
    /// Returns the shared copy of a string.
    pub(super) fn text(&mut self, text: &str) -> Text {
        if let Some(known) = self.texts.values.get(text) {
            return known.clone();
        }
        self.texts.share(text.into(), |text| Arc::strong_count(text) > 1)
    }
    /// Returns the shared copy of labels.
    pub(super) fn labels<'a>(&mut self, pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Labels {
        let labels = Labels::new(pairs.into_iter().map(|(key, value)| (self.text(key), self.text(value))));
        self.labels.share(labels, |labels| labels.reference_count() > 1)
    }
    /// Returns the shared copy of a placement.
    pub(super) fn placement(&mut self, placement: Placement) -> Arc<Placement> {
        self.placements.share(Arc::new(placement), |placement| Arc::strong_count(placement) > 1)
    }
    /// Returns the shared copy of a pod's local volumes.
    pub(super) fn volumes(&mut self, volumes: Vec<LocalVolume>) -> Arc<[LocalVolume]> {
        if volumes.is_empty() {
            return Arc::default();
        }
        self.volumes.share(volumes.into(), |volumes| Arc::strong_count(volumes) > 1)
    }
    /// Returns the shared copy of an owner reference.
    pub(super) fn owner(&mut self, owner: OwnerRef) -> Arc<OwnerRef> {
        self.owners.share(Arc::new(owner), |owner| Arc::strong_count(owner) > 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shares_equal_values_and_drops_unused_ones() {
        let mut interner = Interner::default();
        let kept = interner.labels([("app", "web")]);
        assert_eq!(interner.labels([("app", "web")]).reference_count(), 3, "two users and the pool");
        for number in 0..10_000 {
            interner.labels([("pod", &*format!("p{number}"))]);
        }
        assert!(interner.labels.values.len() <= 2048, "{} label sets", interner.labels.values.len());
        // Labels keep their strings until they are dropped.
        assert!(interner.texts.values.len() <= 4096, "{} texts", interner.texts.values.len());
        assert!(interner.labels.values.contains(&kept));
    }
}
