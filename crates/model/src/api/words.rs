//! Instants, durations, lists and numbers as all messages write them.

use jiff::{SignedDuration, Timestamp};

/// Converts a count to the type of the API.
#[must_use]
pub fn number(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}

/// How many names a list has before "and 2 more".
pub const MAX_NAMES: usize = 3;

/// Formats an instant as a status has it, in whole seconds.
#[must_use]
pub fn instant(at: Timestamp) -> String {
    at.strftime("%Y-%m-%dT%H:%M:%SZ").to_string()
}

/// Formats an instant for people whose windows have this time zone: `2026-12-05 23:00 CET`.
#[must_use]
pub fn local_instant(at: Timestamp, zone: Option<&jiff::tz::TimeZone>) -> String {
    match zone {
        Some(zone) => at.to_zoned(zone.clone()).strftime("%Y-%m-%d %H:%M %Z").to_string(),
        None => instant(at),
    }
}

/// Formats a duration by its two largest units: `1m 12s`. A negative one is zero, because clocks differ.
#[must_use]
pub fn span(duration: SignedDuration) -> String {
    let seconds = duration.as_secs().max(0);
    let ((large, unit), (small, small_unit)) = match seconds {
        0..60 => return format!("{seconds}s"),
        60..3600 => ((seconds / 60, 'm'), (seconds % 60, 's')),
        3600..172_800 => ((seconds / 3600, 'h'), (seconds / 60 % 60, 'm')),
        _ => ((seconds / 86_400, 'd'), (seconds / 3600 % 24, 'h')),
    };
    if small == 0 { format!("{large}{unit}") } else { format!("{large}{unit} {small}{small_unit}") }
}

/// Formats a list: `a, b and c`, or `a, b, c and 4 more`.
pub fn list(names: &[impl AsRef<str>]) -> String {
    list_first(names, names.len())
}

/// Formats a list of `all` names, of which only the first ones are given.
pub fn list_first(names: &[impl AsRef<str>], all: usize) -> String {
    let mut named: Vec<&str> = names.iter().take(MAX_NAMES).map(AsRef::as_ref).collect();
    let more = format!("{} more", all.saturating_sub(MAX_NAMES));
    named.extend((all > MAX_NAMES).then_some(&*more));
    match named.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => named.concat(),
    }
}

/// Formats a number with its noun: `1 pod`, `2 pods`.
pub fn count(number: impl TryInto<i64>, noun: &str) -> String {
    let number = number.try_into().unwrap_or(i64::MAX);
    if number == 1 { format!("1 {noun}") } else { format!("{number} {noun}s") }
}

/// Returns `one` for 1 and `many` for other numbers.
#[must_use]
pub fn plural(number: usize, one: &'static str, many: &'static str) -> &'static str {
    if number == 1 { one } else { many }
}

/// Shortens a text to `limit` bytes. It ends behind a word if that leaves more than half of the text: half a name would mislead.
pub fn shorten(text: String, limit: usize) -> String {
    const MARK: &str = " …";
    if text.len() <= limit {
        return text;
    }
    let Some(end) = limit.checked_sub(MARK.len()) else { return String::new() };
    let kept = text.get(..text.floor_char_boundary(end)).unwrap_or_default();
    let words = kept.rfind(char::is_whitespace).and_then(|at| kept.get(..at));
    format!("{}{MARK}", words.filter(|words| words.len() > kept.len() / 2).unwrap_or(kept))
}

/// Begins a sentence with a capital letter.
pub fn capitalized(text: &str) -> String {
    let mut text = text.to_owned();
    text.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    text
}
