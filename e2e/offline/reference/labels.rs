//! The labels, annotations, taints and finalizers of drainplan, from the comments of their constants.

use std::collections::BTreeSet;

use drainplan_model::api::names::PREFIX;

use super::markdown;

const NAMES: &str = include_str!("../../../crates/model/src/api/names.rs");

pub fn table() -> String {
    let (mut rows, mut comment) = (BTreeSet::new(), Vec::new());
    for line in NAMES.lines() {
        if let Some(words) = line.strip_prefix("/// ") {
            comment.push(words);
            continue;
        }
        let text = std::mem::take(&mut comment).join(" ");
        let name = line.strip_prefix("pub const ").and_then(|rest| rest.split('"').nth(1));
        let Some(name) = name.filter(|name| name.starts_with(PREFIX) && *name != PREFIX) else { continue };
        let parts =
            text.split_once(": ").and_then(|(place, meaning)| Some((place.split_once(" on ")?, meaning)));
        let ((kind, object), meaning) =
            parts.unwrap_or_else(|| panic!("the comment of {name} must begin like `Label on a Node: `"));
        rows.insert([object.to_owned(), format!("`{name}`"), kind.to_lowercase(), markdown::of(meaning)]);
    }
    let rows =
        rows.into_iter().map(|[object, name, kind, meaning]| [name, format!("{kind} on {object}"), meaning]);
    markdown::table(["name", "kind", "meaning"], rows)
}
