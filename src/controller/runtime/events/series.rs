//! The identity of an event about a lasting state, which every leader renews under the same name.

use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::time::Duration;

/// Time between two writes of an event that is renewed. It lives for an hour after each, so one write may fail.
pub const RENEWAL: Duration = Duration::from_mins(20);

/// One occurrence of an event that is renewed. All occurrences with one `id` share an event object, and must have the same note.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Series {
    pub id: u64,
    /// The number of this occurrence, from 1.
    pub count: i32,
}

impl Series {
    /// Returns the next occurrence of the event with this identity, which must include its note.
    pub fn next(identity: &impl Hash, last: Option<Self>) -> Self {
        let id = hash(identity);
        match last {
            Some(last) if last.id == id => Self { id, count: last.count.saturating_add(1) },
            _ => Self { id, count: 1 },
        }
    }
}

/// Returns a hash that is the same in all replicas.
pub fn hash(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
