//! The rows of `e2e/reasons.yaml`: what users read for every reason. Unit tests and end-to-end cases compare real messages with them.
//!
//! The text of a row is compared word by word, except for examples between ‹ and ›. There, any text of the same kind
//! fits: a time for a time, a number for a number, a name for a name, a quotation for a quotation. The same example
//! must stand for the same text everywhere in a row.

#![allow(
    clippy::disallowed_methods,
    clippy::must_use_candidate,
    reason = "only tests use it, and they may rewrite the file"
)]

use std::collections::BTreeMap;

use drainplan_model::api::RemedyKind;
use serde::Deserialize;

/// The content of the file.
pub const FILE: &str = include_str!("../../../../e2e/reasons.yaml");
/// The brackets around an example.
pub const EXAMPLE: (char, char) = ('‹', '›');

/// The expected message for one reason and outlook, in one situation.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Row {
    /// `Reason/Outlook`, and `/situation` if there are several.
    #[serde(rename = "row")]
    pub name: String,
    /// The situation, in words for the reader, if the reason alone does not say it.
    pub when: Option<String>,
    /// The budgets of the pod, by name.
    #[serde(default)]
    pub budgets: Vec<String>,
    pub message: String,
    /// One line that says what to change.
    pub remedy: String,
    /// What the remedy asks for first.
    pub kind: RemedyKind,
    /// The end-to-end case that shows this message on a real control plane.
    pub case: Option<String>,
    /// Why only a unit test can show this message.
    pub unit: Option<String>,
    /// What `kubectl drainplan explain` prints for this pod.
    #[serde(default)]
    pub explain: Explain,
}

/// What `kubectl drainplan explain` prints for the pod of a row.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Explain {
    /// The same message.
    #[default]
    Same,
    /// The same message, but only with `--verify`, because only the server knows.
    Verify,
    /// Another message, because `explain` knows neither the plan nor how long a state has lasted.
    Otherwise,
    /// Not compared, because the state is too short.
    Unasked,
}

/// A message about a pod. The remedy may be part of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Said {
    pub reason: String,
    pub outlook: String,
    pub budgets: Vec<String>,
    pub message: String,
    pub remedy: Option<String>,
}

/// Returns all rows, by name.
pub fn all() -> Result<BTreeMap<String, Row>, String> {
    let rows: Vec<Row> =
        serde_saphyr::from_str(FILE).map_err(|error| format!("e2e/reasons.yaml: {error}"))?;
    let mut named = BTreeMap::new();
    for row in rows {
        if row.case.is_some() == row.unit.is_some() {
            return Err(format!("{}: write either case or unit", row.name));
        }
        if let Some(twice) = named.insert(row.name.clone(), row) {
            return Err(format!("{} stands there twice", twice.name));
        }
    }
    Ok(named)
}

impl Row {
    pub fn reason(&self) -> &str {
        self.name.split('/').next().unwrap_or_default()
    }

    pub fn outlook(&self) -> &str {
        self.name.split('/').nth(1).unwrap_or_default()
    }

    /// Returns the message as a status shows it, with the remedy as its second sentence.
    fn with_remedy(&self) -> String {
        let mut letters = self.remedy.chars();
        let first = letters.next().map(char::to_uppercase).into_iter().flatten();
        let remedy: String = first.chain(letters).collect();
        format!("{}. {remedy}", self.message.trim_end_matches('.'))
    }

    /// Returns the first difference between the row and a message.
    pub fn differs(&self, said: &Said) -> Option<String> {
        if (self.reason(), self.outlook()) != (&said.reason, &said.outlook) {
            return Some(format!("it is {} with {}, not {}", said.reason, said.outlook, self.name));
        }
        if self.budgets != said.budgets {
            return Some(format!("the budgets are {:?}, not {:?}", said.budgets, self.budgets));
        }
        let wanted = match said.remedy {
            Some(_) => self.message.clone(),
            None => self.with_remedy(),
        };
        let mut known = BTreeMap::new();
        if !fits(&wanted, &said.message, &mut known) {
            return Some(format!("it says\n  {}\nnot\n  {wanted}", said.message));
        }
        let remedy = said.remedy.as_ref()?;
        (!fits(&self.remedy, remedy, &mut known))
            .then(|| format!("the remedy is\n  {remedy}\nnot\n  {}", self.remedy))
    }

    /// Compares a message with the row. Then changes every part of the row in turn, and fails when the comparison does
    /// not notice.
    pub fn compare(&self, said: &Said) -> Result<(), String> {
        if let Some(difference) = self.differs(said) {
            return Err(difference);
        }
        for (part, changed) in self.mutants() {
            if changed.differs(said).is_none() {
                return Err(format!("{}: the comparison does not notice a change of its {part}", self.name));
            }
        }
        Ok(())
    }

    /// Compares a real message with the row. With `INSTA_UPDATE=always`, a new remedy is written into the table instead.
    pub fn compare_or_update(&self, said: &Said) -> Result<(), String> {
        let may_write = std::env::var("INSTA_UPDATE").as_deref() == Ok("always");
        if may_write
            && self.differs(said).is_some()
            && let Some(remedy) = self.reworded(said)
        {
            return self.write_remedy(&remedy).map_err(|error| error.to_string());
        }
        self.compare(said)
    }

    /// Returns the new remedy with the examples of the message, if nothing else differs.
    fn reworded(&self, said: &Said) -> Option<String> {
        let mut known = BTreeMap::new();
        let mut remedy = if let Some(remedy) = &said.remedy {
            fits(&self.message, &said.message, &mut known).then(|| remedy.clone())?
        } else {
            let mut parts = said.message.match_indices(". ").map(|(at, _)| said.message.split_at(at));
            let (_, rest) =
                parts.find(|(message, _)| fits(self.message.trim_end_matches('.'), message, &mut known))?;
            rest.get(2..3)?.to_lowercase() + rest.get(3..)?
        };
        for (example, value) in known.iter().filter(|(example, _)| Kind::of(example) == Kind::Name) {
            remedy = remedy.replace(value, &format!("{}{example}{}", EXAMPLE.0, EXAMPLE.1));
        }
        Self { remedy: remedy.clone(), ..self.clone() }.differs(said).is_none().then_some(remedy)
    }

    fn write_remedy(&self, remedy: &str) -> std::io::Result<()> {
        static WRITING: std::sync::Mutex<()> = std::sync::Mutex::new(());
        let _turn = WRITING.lock();
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../e2e/reasons.yaml");
        let mut file = std::fs::read_to_string(path)?;
        let row = file.find(&format!("- row: {}\n", self.name));
        let [from, to] = ["\n  remedy:", "\n  kind:"].map(|key| Some(row? + file.get(row?..)?.find(key)?));
        let (from, to) = from.zip(to).ok_or(std::io::ErrorKind::NotFound)?;
        file.replace_range(from..to, &format!("\n  remedy: >-\n    {remedy}"));
        std::fs::write(path, file)
    }

    fn mutants(&self) -> Vec<(&'static str, Self)> {
        let named =
            |reason: &str, outlook: &str| Self { name: format!("{reason}/{outlook}"), ..self.clone() };
        let (reason, outlook) = (self.reason(), self.outlook());
        let other_reason = if reason == "ServerError" { "BudgetExhausted" } else { "ServerError" };
        let mut mutants = vec![("reason", named(other_reason, outlook))];
        for other in ["WillClear", "MayClear", "NeverClears"].iter().filter(|other| **other != outlook) {
            mutants.push(("outlook", named(reason, other)));
        }
        let more = self.budgets.iter().cloned().chain(["another".to_owned()]).collect();
        mutants.push(("budgets", Self { budgets: more, ..self.clone() }));
        if !self.budgets.is_empty() {
            mutants.push(("budgets", Self { budgets: Vec::new(), ..self.clone() }));
        }
        mutants.push(("message", Self { message: format!("But {}", self.message), ..self.clone() }));
        mutants.push(("remedy", Self { remedy: format!("{} at once", self.remedy), ..self.clone() }));
        mutants
    }
}

/// Whether a text fits the text of a row, including its examples.
fn fits(written: &str, said: &str, known: &mut BTreeMap<String, String>) -> bool {
    let Some((before, rest)) = written.split_once(EXAMPLE.0) else { return written == said };
    let (Some(said), Some((example, rest))) = (said.strip_prefix(before), rest.split_once(EXAMPLE.1)) else {
        return false;
    };
    if let Some(same) = known.get(example).cloned() {
        return said.strip_prefix(same.as_str()).is_some_and(|said| fits(rest, said, known));
    }
    // Tries the longest match first.
    let kind = Kind::of(example);
    let longest = said.find(|letter| !kind.allows(letter)).unwrap_or(said.len());
    let mut ends: Vec<usize> = said.char_indices().map(|(at, _)| at).chain([said.len()]).collect();
    ends.retain(|end| (1..=longest).contains(end));
    for end in ends.into_iter().rev() {
        let (value, after) = said.split_at(end);
        if kind == Kind::Time && Kind::of(value) != Kind::Time {
            continue;
        }
        let mut then = known.clone();
        then.insert(example.to_owned(), value.to_owned());
        if fits(rest, after, &mut then) {
            *known = then;
            return true;
        }
    }
    false
}

/// The kind of an example.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Time,
    Number,
    Name,
    /// A quotation, up to its closing mark.
    Words,
}

impl Kind {
    fn of(text: &str) -> Self {
        let shape: String = text.chars().map(|it| if it.is_ascii_digit() { '0' } else { it }).collect();
        if shape == "0000-00-00T00:00:00Z" {
            Self::Time
        } else if text.chars().all(|it| it.is_ascii_digit()) {
            Self::Number
        } else if text.contains(' ') {
            Self::Words
        } else {
            Self::Name
        }
    }

    fn allows(self, letter: char) -> bool {
        match self {
            Self::Time => letter.is_ascii_digit() || "-:TZ".contains(letter),
            Self::Number => letter.is_ascii_digit(),
            Self::Name => letter.is_ascii_lowercase() || letter.is_ascii_digit() || "-.".contains(letter),
            Self::Words => letter != '”',
        }
    }
}
