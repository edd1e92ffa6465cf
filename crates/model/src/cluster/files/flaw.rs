//! What is wrong with an object, in which field, and in which line of its file.

use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_saphyr::Spanned;

use super::documents::yaml_options;

/// A document is parsed once more to find a line. In larger ones, the number of the item has to do.
const MAX_SEARCHED_BYTES: usize = 2 << 20;

/// A reason why an object cannot be used.
#[derive(Debug)]
pub(super) struct Flaw {
    /// The keys and indexes that lead to the field; empty for the whole object.
    pub field: Vec<String>,
    pub problem: String,
}

impl Flaw {
    /// Creates a flaw of the field with this JSON pointer.
    pub fn at(pointer: &str, problem: impl Into<String>) -> Self {
        Self { field: pointer.split('/').skip(1).map(str::to_owned).collect(), problem: problem.into() }
    }

    /// Creates a flaw of a member of the field. Its key may have any characters.
    pub fn of_member(pointer: &str, key: &str, problem: impl Into<String>) -> Self {
        let mut flaw = Self::at(pointer, problem);
        flaw.field.push(key.to_owned());
        flaw
    }

    /// Converts the message of `serde_json` about a text. That text is part of the object, at `pointer`.
    pub fn of_decoder(pointer: &str, json: &str, message: &str) -> Self {
        let position = message.rsplit_once(" at line ").and_then(|(problem, position)| {
            let (line, column) = position.split_once(" column ")?;
            let lines = json.split_inclusive('\n').take(line.parse::<usize>().ok()?.saturating_sub(1));
            Some((problem, lines.map(str::len).sum::<usize>() + column.parse::<usize>().ok()?))
        });
        let (problem, offset) = position.unwrap_or((message, 0));
        // A wrong value in the last field of an object is reported behind that object.
        let is_behind = json.get(..offset).is_some_and(|read| read.ends_with("\"}"))
            && !problem.starts_with("missing field");
        let offset = offset - usize::from(is_behind);
        let problem = problem.replace("expected i32", "expected a whole number");
        let mut flaw = Self::at(pointer, format!("{problem}; correct the field"));
        flaw.field.extend(field_at(json, offset));
        flaw
    }
}

impl fmt::Display for Flaw {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (number, step) in self.field.iter().enumerate() {
            match (number, step.parse::<usize>()) {
                (0, _) => write!(out, "{step}")?,
                (_, Ok(index)) => write!(out, "[{index}]")?,
                (_, Err(_)) => write!(out, ".{step}")?,
            }
        }
        write!(out, "{}{}", if self.field.is_empty() { "" } else { ": " }, self.problem)
    }
}

/// Returns the field that a JSON text is in after so many bytes.
fn field_at(json: &str, offset: usize) -> Vec<String> {
    enum Step<'j> {
        Key(Option<&'j str>),
        Index(usize),
    }
    let mut steps = Vec::new();
    let mut text = "";
    let mut bytes = json.bytes().enumerate().take(offset);
    while let Some((at, byte)) = bytes.next() {
        match (byte, steps.last_mut()) {
            (b'"', _) => {
                let mut is_escaped = false;
                let mut is_end = |byte| {
                    !std::mem::replace(&mut is_escaped, false) && {
                        is_escaped = byte == b'\\';
                        byte == b'"'
                    }
                };
                let end = bytes.find(|(_, byte)| is_end(*byte));
                text = end.and_then(|(end, _)| json.get(at + 1..end)).unwrap_or_default();
            }
            (b'{', _) => steps.push(Step::Key(None)),
            (b'[', _) => steps.push(Step::Index(0)),
            (b'}' | b']', _) => drop(steps.pop()),
            (b':', Some(Step::Key(key))) => *key = Some(text),
            (b',', Some(Step::Key(key))) => *key = None,
            (b',', Some(Step::Index(index))) => *index += 1,
            _ => {}
        }
    }
    let name = |step| match step {
        Step::Key(key) => key.map(str::to_owned),
        Step::Index(index) => Some(index.to_string()),
    };
    steps.into_iter().filter_map(name).collect()
}

/// Returns the line of a field in a document, from 1. For a field that is missing, it is the line of the field around it.
pub(super) fn line_of(document: &str, field: &[String]) -> Option<usize> {
    if document.len() > MAX_SEARCHED_BYTES {
        return None;
    }
    let mut line = 1;
    let search = Search { field, line: &mut line };
    // The search ends with an error at a value that has no members.
    let _ = serde_saphyr::with_deserializer_from_str_with_options(document, yaml_options(document), |yaml| {
        search.deserialize(yaml)
    });
    usize::try_from(line).ok()
}

/// Follows a field through a document, and notes the line of each key on the way.
struct Search<'a> {
    field: &'a [String],
    line: &'a mut u64,
}

impl<'de> DeserializeSeed<'de> for Search<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Search<'_> {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a map or a list")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let mut is_first = true;
        while let Some(key) = map.next_key::<Spanned<String>>()? {
            let rest = self.field.split_first().filter(|(step, _)| **step == key.value).map(|(_, rest)| rest);
            if std::mem::take(&mut is_first) || rest.is_some() {
                *self.line = key.referenced.line();
            }
            match rest {
                Some([]) => break,
                Some(field) => return map.next_value_seed(Search { field, line: self.line }),
                None => map.next_value::<IgnoredAny>().map(drop)?,
            }
        }
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        let Some((step, field)) = self.field.split_first() else { return Ok(()) };
        for _ in 0..step.parse::<usize>().unwrap_or(0) {
            if list.next_element::<IgnoredAny>()?.is_none() {
                return Ok(());
            }
        }
        list.next_element_seed(Search { field, line: self.line }).map(drop)
    }
}
