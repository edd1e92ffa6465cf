//! Instants, lists and numbers as all messages write them.

use jiff::Timestamp;

/// How many names a list has before "and 2 more".
pub const MAX_NAMES: usize = 3;

/// Formats an instant as a status has it, in whole seconds.
pub fn instant(at: Timestamp) -> String {
    at.strftime("%Y-%m-%dT%H:%M:%SZ").to_string()
}

/// Formats a list: `a, b, c and 4 more`.
pub fn list(names: &[impl AsRef<str>]) -> String {
    list_first(names, names.len())
}

/// Formats a list of `all` names, of which only the first ones are given.
pub fn list_first(names: &[impl AsRef<str>], all: usize) -> String {
    let named = names.iter().take(MAX_NAMES).map(AsRef::as_ref).collect::<Vec<_>>().join(", ");
    match all.saturating_sub(MAX_NAMES) {
        0 => named,
        more => format!("{named} and {more} more"),
    }
}

/// Formats a number with its noun: `1 pod`, `2 pods`.
pub fn count(number: impl TryInto<i64>, noun: &str) -> String {
    let number = number.try_into().unwrap_or(i64::MAX);
    if number == 1 { format!("1 {noun}") } else { format!("{number} {noun}s") }
}

/// Returns `one` for 1 and `many` for other numbers.
pub fn plural(number: usize, one: &'static str, many: &'static str) -> &'static str {
    if number == 1 { one } else { many }
}
