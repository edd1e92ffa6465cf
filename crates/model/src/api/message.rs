//! Sentences that are not finished yet: their times are still times, and their commands are still lists of arguments.

use std::borrow::Cow;
use std::cell::RefCell;
use std::fmt;

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::remedy::{ClusterFlags, Remedy};
use super::visible::visible_line;
use super::words::{MAX_NAMES, capitalized, instant, shorten};

/// The bytes of an instant in a text.
const INSTANT: usize = "2026-12-05T22:00:00Z".len();
/// A line keeps remedies of so many bytes whole, and at least so many bytes of its text.
const MAX_REMEDIES: usize = 800;
const MIN_TEXT: usize = 128;

/// What is the case, and what helps.
#[derive(JsonSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// What is the case, as sentences.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    text: String,
    /// The byte offsets at which the text has a time in UTC, so that a client can show it in another time zone.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<i32>")]
    times: Vec<usize>,
    /// What helps. The first step is listed first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remedies: Vec<Remedy>,
}

/// Builds a [`Message`] as `format!` builds a `String`. Times and other messages keep their parts if they are passed as arguments.
#[doc(hidden)]
#[macro_export]
macro_rules! compose {
    ($template:literal $(, $part:expr)* $(,)?) => {{
        let builder = $crate::api::message::Builder::default();
        builder.build(format_args!($template $(, builder.place(&$part))*))
    }};
}
pub use compose;

impl Message {
    /// Returns the sentences without the remedies.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Whether there is no sentence. There may be remedies.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// Returns the sentences in one line of at most `limit` bytes, for a field that cannot keep the remedies.
    #[doc(hidden)]
    #[must_use]
    pub fn cause(&self, limit: usize) -> String {
        shorten(self.whole_cause(), limit)
    }

    /// Returns the sentences in one line, without the remedies.
    #[doc(hidden)]
    #[must_use]
    pub fn whole_cause(&self) -> String {
        visible_line(&self.text).into_owned()
    }

    /// Adds a remedy, unless the message has it.
    #[must_use]
    pub fn with(mut self, remedy: Remedy) -> Self {
        if !self.remedies.contains(&remedy) {
            self.remedies.push(remedy);
        }
        self
    }

    /// Adds a sentence, and ends the one before it.
    #[doc(hidden)]
    pub fn add_sentence(&mut self, sentence: &str) {
        self.text += if self.text.ends_with('.') { " " } else { ". " };
        self.text += sentence;
    }

    /// Whether a `String` could hold all of it.
    #[doc(hidden)]
    #[must_use]
    pub fn is_plain(&self) -> bool {
        self.times.is_empty() && self.remedies.is_empty()
    }

    /// Joins the parts that have a text.
    #[doc(hidden)]
    pub fn join(parts: impl IntoIterator<Item = Self>, separator: &str) -> Self {
        let mut joined = Self::default();
        for part in parts.into_iter().filter(|part| !part.text.is_empty()) {
            if !joined.text.is_empty() {
                joined.text.push_str(separator);
            }
            part.append_to(&mut joined);
        }
        joined
    }

    /// Describes the first items: `a, b and c`, or `a, b, c and 4 more`.
    #[doc(hidden)]
    pub fn list<T>(items: &[T], describe: impl FnMut(&T) -> Self) -> Self {
        let mut parts: Vec<Self> = items.iter().take(MAX_NAMES).map(describe).collect();
        if items.len() > MAX_NAMES {
            parts.push(format!("{} more", items.len() - MAX_NAMES).into());
        }
        let last = parts.pop().unwrap_or_default();
        Self::join([Self::join(parts, ", "), last], " and ")
    }

    /// Returns the words before each time, and those after the last one. An offset without a time is ignored.
    #[doc(hidden)]
    #[must_use]
    pub fn parts(&self) -> Vec<(&str, Option<Timestamp>)> {
        let mut parts = Vec::new();
        let mut from = 0;
        for &start in &self.times {
            let end = start.saturating_add(INSTANT);
            if let Some(words) = self.text.get(from..start)
                && let Some(at) = self.text.get(start..end).and_then(|time| time.parse().ok())
            {
                parts.push((words, Some(at)));
                from = end;
            }
        }
        parts.push((self.text.get(from..).unwrap_or_default(), None));
        parts
    }

    /// Shortens the text to `limit` bytes.
    #[doc(hidden)]
    #[must_use]
    pub fn shortened(mut self, limit: usize) -> Self {
        self.text = shorten(self.text, limit);
        self.times.retain(|start| start.saturating_add(INSTANT) <= self.text.len());
        self
    }

    /// Prepares the message for a status: escapes control characters, and shortens each text to `limit` bytes.
    #[doc(hidden)]
    #[must_use]
    pub fn bounded(mut self, limit: usize) -> Self {
        if let Cow::Owned(_) = visible_line(&self.text) {
            let mut escaped = Self::default();
            for (words, at) in self.parts() {
                escaped.text.push_str(&visible_line(words));
                at.append_to(&mut escaped);
            }
            self = Self { remedies: self.remedies, ..escaped };
        }
        for remedy in &mut self.remedies {
            remedy.text = shorten(visible_line(&remedy.text).into_owned(), limit);
            remedy.command.take_if(|command| command.line(&ClusterFlags::default()).is_none());
        }
        self.shortened(limit)
    }

    /// Returns the text and the remedies in one line of about `limit` bytes, for an Event or a condition. No command is cut.
    #[must_use]
    pub fn line(&self, limit: usize) -> String {
        self.line_for(&ClusterFlags::default(), limit)
    }

    /// Returns that line with the commands for one cluster.
    #[doc(hidden)]
    #[must_use]
    pub fn line_for(&self, flags: &ClusterFlags, limit: usize) -> String {
        let mut remedies = String::new();
        for remedy in &self.remedies {
            let sentence = capitalized(&visible_line(&remedy.line(flags)));
            if remedies.len() + sentence.len() <= MAX_REMEDIES.max(limit.saturating_sub(MIN_TEXT + 2)) {
                remedies.extend([". ", &sentence]);
            }
        }
        let text = if remedies.is_empty() { &self.text } else { self.text.trim_end_matches('.') };
        shorten(visible_line(text).into_owned(), limit.saturating_sub(remedies.len()).max(MIN_TEXT))
            + &remedies
    }

    /// Returns the text and the remedies in one line.
    #[must_use]
    pub fn whole(&self) -> String {
        self.line(usize::MAX)
    }

    /// Estimates the bytes of the message as JSON.
    #[doc(hidden)]
    pub fn size(&self) -> usize {
        40 + self.text.len() + 5 * self.times.len() + self.remedies.iter().map(Remedy::size).sum::<usize>()
    }
}

/// The text without the remedies.
// This and the comparison with a string are for other programs. Our own code asks for the reason.
impl std::ops::Deref for Message {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

/// Writes [`Message::whole`].
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.whole())
    }
}

impl PartialEq<&str> for Message {
    fn eq(&self, other: &&str) -> bool {
        self.text == *other
    }
}

impl From<String> for Message {
    fn from(text: String) -> Self {
        Self { text, ..Self::default() }
    }
}

impl From<Timestamp> for Message {
    fn from(at: Timestamp) -> Self {
        compose!("{}", at)
    }
}

impl From<&str> for Message {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

/// An argument of `compose!`.
pub trait Part {
    fn append_to(&self, message: &mut Message);
}

impl Part for Message {
    fn append_to(&self, message: &mut Message) {
        let start = message.text.len();
        message.times.extend(self.times.iter().map(|offset| offset.saturating_add(start)));
        message.text.push_str(&self.text);
        *message = self.remedies.iter().cloned().fold(std::mem::take(message), Message::with);
    }
}

impl Part for Timestamp {
    fn append_to(&self, message: &mut Message) {
        message.times.push(message.text.len());
        message.text.push_str(&instant(*self));
    }
}

impl<T: Part> Part for Option<T> {
    fn append_to(&self, message: &mut Message) {
        if let Some(part) = self {
            part.append_to(message);
        }
    }
}

impl<T: Part + ?Sized> Part for &T {
    fn append_to(&self, message: &mut Message) {
        (**self).append_to(message);
    }
}

macro_rules! plain_parts {
    ($($type:ty),*) => {$(
        impl Part for $type {
            fn append_to(&self, message: &mut Message) {
                // Writing to a string never fails.
                let _ = fmt::write(&mut message.text, format_args!("{self}"));
            }
        }
    )*};
}
plain_parts!(str, String, std::sync::Arc<str>, i32, i64, u16, u32, usize);

/// Receives the words of a template and the parts between them, in their order.
#[derive(Default)]
pub struct Builder(RefCell<Message>);

impl Builder {
    pub fn place<'a>(&'a self, part: &'a dyn Part) -> impl fmt::Display + 'a {
        fmt::from_fn(|_| {
            part.append_to(&mut self.0.borrow_mut());
            Ok(())
        })
    }

    pub fn build(&self, template: fmt::Arguments<'_>) -> Message {
        // Neither the parts nor this writer fail.
        let _ = fmt::write(&mut &*self, template);
        self.0.take()
    }
}

impl fmt::Write for &Builder {
    fn write_str(&mut self, words: &str) -> fmt::Result {
        self.0.borrow_mut().text.push_str(words);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::Command;

    const AT: Timestamp = Timestamp::constant(1_800_000_000, 0);

    #[test]
    fn times_and_commands_survive_nesting_and_escaping() {
        let foreign = "wéb\u{1b} 2020-01-01T00:00:00Z";
        let inner =
            compose!("{foreign} since {}", AT).with(Remedy::run("look", Command::kubectl(["get", "a b"])));
        let outer = compose!("node a: {}; it waits", inner).bounded(200);
        assert_eq!(
            outer.parts(),
            [("node a: wéb<U+001B> 2020-01-01T00:00:00Z since ", Some(AT)), ("; it waits", None)]
        );
        assert!(outer.whole().ends_with("2027-01-15T08:00:00Z; it waits. Look: kubectl get 'a b'"));
    }

    #[test]
    fn only_prose_is_shortened() {
        let long =
            Message::from("word ".repeat(400)).with(Remedy::run("look", Command::kubectl(["get", "pods"])));
        let line = long.line(200);
        assert!(line.len() <= 200 && line.ends_with("word …. Look: kubectl get pods"), "{line}");
    }

    #[test]
    fn wrong_offsets_lose_no_text() {
        let stored = serde_json::json!({"text": "é 2027-01-15T08:00:00Z", "times": [1, 3, 3, 0, u64::MAX]});
        let message: Message = serde_json::from_value(stored).unwrap();
        assert_eq!(message.parts(), [("é ", Some(AT)), ("", None)]);
    }
}
