//! One line about many nodes.

use std::borrow::Cow;

use crate::api::Message;

use crate::api::words::{count, list};

/// How many reasons a line shows. Each names [`MAX_NAMES`] nodes.
pub const MAX_GROUPS: usize = 3;

/// The longest text of all groups together, in bytes.
const MAX_BYTES: usize = 480;

/// Groups nodes by reason: `a, b, c and 4 more: this; d: that; and 2 more nodes`.
pub fn group<'a>(nodes: impl Iterator<Item = (&'a str, Cow<'a, Message>)>, not_listed: usize) -> String {
    let mut groups: Vec<(Cow<'_, Message>, Vec<&str>)> = Vec::new();
    for (name, why) in nodes {
        match groups.iter_mut().find(|(known, _)| *known == why) {
            Some((_, names)) => names.push(name),
            None => groups.push((why, vec![name])),
        }
    }
    let rest: usize = groups.iter().skip(MAX_GROUPS).map(|(_, names)| names.len()).sum();
    let each = MAX_BYTES / groups.len().clamp(1, MAX_GROUPS);
    let mut parts: Vec<String> = groups
        .into_iter()
        .take(MAX_GROUPS)
        .map(|(why, names)| format!("{}: {}", list(&names), why.line(each)))
        .collect();
    if rest + not_listed > 0 {
        parts.push(format!("and {}", count(rest + not_listed, "more node")));
    }
    parts.join("; ")
}
