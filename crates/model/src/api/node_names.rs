//! Sorted names of nodes.

use std::borrow::Cow;
use std::ops::Deref;
use std::sync::Arc;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Sorted names of nodes. Thousands of them stay the same from one status to the next, so all copies share them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NodeNames(Arc<Vec<Arc<str>>>);

impl NodeNames {
    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether a node is among them.
    #[must_use]
    pub fn has(&self, node: &str) -> bool {
        self.0.binary_search_by(|name| (**name).cmp(node)).is_ok()
    }

    /// Adds a name.
    pub fn insert(&mut self, node: &str) {
        if let Err(at) = self.0.binary_search_by(|name| (**name).cmp(node)) {
            Arc::make_mut(&mut self.0).insert(at, node.into());
        }
    }

    /// Returns the names that are not in another list.
    pub fn added_to<'a>(&'a self, known: &'a Self) -> impl Iterator<Item = &'a str> {
        // Mostly both are the same list.
        let is_same = Arc::ptr_eq(&self.0, &known.0);
        let added = (!is_same).then(|| except(self.iter(), known.iter()));
        added.into_iter().flatten().map(AsRef::as_ref)
    }
}

/// Returns the names in one sorted list that are not in another one.
pub fn except<'n>(
    names: impl Iterator<Item = &'n Arc<str>>,
    others: impl Iterator<Item = &'n Arc<str>>,
) -> impl Iterator<Item = &'n Arc<str>> {
    let mut others = others.peekable();
    names.filter(move |name| {
        while others.next_if(|other| other < name).is_some() {}
        others.peek() != Some(name)
    })
}

impl<N: AsRef<str>> FromIterator<N> for NodeNames {
    fn from_iter<I: IntoIterator<Item = N>>(names: I) -> Self {
        let mut names: Vec<Arc<str>> = names.into_iter().map(|name| name.as_ref().into()).collect();
        names.sort_unstable();
        names.dedup();
        Self(Arc::new(names))
    }
}

impl Deref for NodeNames {
    type Target = [Arc<str>];

    fn deref(&self) -> &[Arc<str>] {
        &self.0
    }
}

impl Serialize for NodeNames {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter().map(AsRef::as_ref))
    }
}

impl<'de> Deserialize<'de> for NodeNames {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Vec::<String>::deserialize(deserializer)?.into_iter().collect())
    }
}

impl JsonSchema for NodeNames {
    fn schema_name() -> Cow<'static, str> {
        "NodeNames".into()
    }

    fn inline_schema() -> bool {
        true
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Vec::<String>::json_schema(generator)
    }
}
