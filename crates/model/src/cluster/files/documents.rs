//! Splits a text into documents, and converts YAML to JSON as Kubernetes does.

use std::borrow::Cow;
use std::path::Path;

use serde_json::Value;
use serde_json::value::RawValue;
use serde_saphyr::budget::BudgetBreach;
use serde_saphyr::granit_parser::ErrorKind;
use serde_saphyr::{
    Budget, DuplicateKeyPolicy, Error as YamlError, ExternalMessageSource, NonFiniteFloatPolicy, Options,
};

use super::error::FileError;

/// The size of the largest YAML document. Its conversion needs about ten times as much memory.
const MAX_YAML_BYTES: usize = 256 << 20;
/// Aliases may make a YAML document so many times larger.
const MAX_EXPANSION: usize = 20;
/// Any document may grow to this size.
const SMALL_DOCUMENT: usize = 4096;

/// A JSON value, or a YAML document that is not empty.
pub(super) struct Document<'t> {
    /// Its number in the file, from 1.
    pub number: usize,
    /// The line in which `written` begins, from 1.
    pub line: usize,
    /// The text in the file.
    pub written: &'t str,
    pub json: Cow<'t, str>,
}

/// The documents of a text. A YAML document with a syntax error does not hide the next one.
pub(super) struct Documents<'t> {
    file: &'t str,
    rest: &'t str,
    line: usize,
    count: usize,
    is_json: bool,
}

impl<'t> Documents<'t> {
    /// `file` is the name of the text in messages.
    pub fn of(file: &'t str, text: &'t str) -> Self {
        let rest = text.strip_prefix('\u{feff}').unwrap_or(text);
        Self { file, rest, line: 1, count: 0, is_json: rest.trim_start().starts_with(['{', '[']) }
    }

    /// Takes so many bytes. Returns them with the line in which they begin.
    fn take(&mut self, bytes: usize) -> (usize, &'t str) {
        let (taken, rest) = self.rest.split_at_checked(bytes).unwrap_or((self.rest, ""));
        let line = self.line;
        self.rest = rest;
        // The lines of the last document matter to no other.
        self.line += if rest.trim_start().is_empty() { 0 } else { taken.matches('\n').count() };
        (line, taken)
    }

    fn syntax(&self, problem: String) -> FileError {
        FileError::Syntax { file: self.file.to_owned(), document: self.count, problem }
    }

    /// Reads a JSON value. JSON is also YAML, but this is ten times faster. As in kubectl, YAML may follow the first value, or
    /// look like it.
    fn next_json(&mut self) -> Option<Result<Document<'t>, FileError>> {
        let spaces = self.rest.len() - self.rest.trim_start().len();
        let mut values = serde_json::Deserializer::from_str(self.rest).into_iter::<&RawValue>();
        let error = match values.next()? {
            Ok(value) => {
                self.take(spaces);
                let (line, written) = self.take(value.get().len());
                self.count += 1;
                return Some(Ok(Document { number: self.count, line, written, json: written.into() }));
            }
            Err(error) => error,
        };
        let problem = with_line(&error.to_string(), error.line(), self.line);
        self.is_json = false;
        if self.count > 1 || error.is_eof() {
            self.count += 1;
        } else {
            let is_yaml = Path::new(self.file).extension().is_none_or(|end| end != "json");
            match self.next_yaml() {
                Some(Err(_)) if !is_yaml => {}
                other => return other,
            }
        }
        self.rest = "";
        Some(Err(self.syntax(problem)))
    }

    fn next_yaml(&mut self) -> Option<Result<Document<'t>, FileError>> {
        while !self.rest.is_empty() {
            let (line, written) = self.take(yaml_length(self.rest));
            if written.len() > MAX_YAML_BYTES {
                let file = format!("a YAML document of {}", self.file);
                return Some(Err(FileError::TooLarge {
                    file,
                    limit: "256 MiB",
                    remedy: "write it with -o json",
                }));
            }
            if written.lines().all(is_preamble) {
                continue;
            }
            let value = serde_saphyr::from_str_with_options::<Value>(written, yaml_options(written));
            if matches!(value, Ok(Value::Null)) {
                continue;
            }
            self.count += 1;
            return Some(match value {
                Ok(value) => {
                    Ok(Document { number: self.count, line, written, json: value.to_string().into() })
                }
                Err(error) => Err(self.syntax(yaml_problem(&error, written, line))),
            });
        }
        None
    }
}

impl<'t> Iterator for Documents<'t> {
    type Item = Result<Document<'t>, FileError>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.is_json { self.next_json() } else { self.next_yaml() }
    }
}

impl Document<'_> {
    /// Says which key the document has twice in one mapping. Kubernetes silently drops the first of them.
    pub fn duplicate_key(&self) -> Option<String> {
        let mut options = yaml_options(self.written);
        options.duplicate_keys = DuplicateKeyPolicy::Error;
        let error = serde_saphyr::from_str_with_options::<Value>(self.written, options).err()?;
        let YamlError::DuplicateMappingKey { key, location } = error else { return None };
        let line = usize::try_from(location.line()).unwrap_or(1) + self.line - 1;
        Some(format!(
            "line {line} repeats the key {}, and only the last one would count; join them",
            key.unwrap_or_default()
        ))
    }
}

/// Returns the length of the first YAML document: it ends before the next line that begins with `---`.
fn yaml_length(text: &str) -> usize {
    let is_marker = |at: &usize| {
        let after = text.get(at + "\n---".len()..).unwrap_or_default();
        after.chars().next().is_none_or(char::is_whitespace)
    };
    text.match_indices("\n---").map(|(at, _)| at).find(is_marker).map_or(text.len(), |at| at + 1)
}

/// Whether a line has no content: it is empty, a comment, a directive or a bare marker.
fn is_preamble(line: &str) -> bool {
    let content = line.strip_prefix("---").unwrap_or(line).trim();
    content.is_empty() || content.starts_with('#') || line.starts_with("%YAML")
}

/// Returns the rules of `sigs.k8s.io/yaml`: YAML 1.1, where `yes` is true and `0755` is octal. Of two equal keys the last counts.
pub(super) fn yaml_options(document: &str) -> Options {
    let most = document.len().max(SMALL_DOCUMENT).saturating_mul(MAX_EXPANSION);
    // Valid files exceed the default limits. Only depth and growth by aliases need one: the size of the text bounds all else.
    let mut budget = Budget::default();
    budget.max_reader_input_bytes = None;
    budget.max_events = usize::MAX;
    budget.max_nodes = usize::MAX;
    budget.max_aliases = usize::MAX;
    budget.max_anchors = usize::MAX;
    budget.max_merge_keys = usize::MAX;
    budget.enforce_alias_anchor_ratio = false;
    budget.max_recorded_anchor_events = most;
    budget.max_recorded_anchor_bytes = most;
    budget.max_total_scalar_bytes = most;
    let mut options = Options::default();
    options.budget = Some(budget);
    options.alias_limits.max_total_replayed_events = most;
    options.duplicate_keys = DuplicateKeyPolicy::LastWins;
    options.legacy_octal_numbers = true;
    // Comments count against limits only if the parser keeps them.
    options.emit_comments = false;
    // JSON has no `.inf`, and a commit such as 12e4567 is too large for a number.
    options.non_finite_float_policy = NonFiniteFloatPolicy::AsString;
    options.with_snippet = false;
    options
}

/// Returns the error of a YAML document without the terms of the parser.
fn yaml_problem(error: &YamlError, document: &str, first_line: usize) -> String {
    let line = error.location().and_then(|at| usize::try_from(at.line()).ok()).unwrap_or(1);
    let in_file = (line + first_line).saturating_sub(1);
    let mut cause = error;
    while let YamlError::AliasError { error: inner, .. } = cause {
        cause = inner.as_ref();
    }
    if is_too_deep(cause) {
        format!("it is nested more than 64 levels deep at line {in_file}")
    } else if matches!(cause, YamlError::Budget { .. } | YamlError::AliasReplayLimitExceeded { .. }) {
        format!("it uses more YAML anchors than a Kubernetes object does at line {in_file}")
    } else if document.lines().nth(line.saturating_sub(1)).is_some_and(|line| line.contains("{{")) {
        format!(
            "line {in_file} has a template ({{{{ … }}}}), which a tool such as helm template has to render first"
        )
    } else if matches!(cause, YamlError::MultipleDocuments { .. }) {
        format!("another document begins at line {in_file}, without a line --- that ends with LF or CRLF")
    } else {
        with_line(&error.to_string(), line, first_line)
    }
}

/// Whether a document is nested too deeply. The parser reads ahead, so it may reach its own limit before that of the budget.
fn is_too_deep(error: &YamlError) -> bool {
    match error {
        YamlError::Budget { breach: BudgetBreach::Depth { .. }, .. } => true,
        YamlError::ExternalMessage { source, .. } => matches!(
            source.as_ref(),
            ExternalMessageSource::Parser(scan) if matches!(scan.kind(), ErrorKind::RecursionLimitExceeded)
        ),
        _ => false,
    }
}

/// Replaces a line of a document in a message by the line of the file.
fn with_line(message: &str, line: usize, first_line: usize) -> String {
    message.replace(&format!("line {line}"), &format!("line {}", (line + first_line).saturating_sub(1)))
}

/// Returns the documents of a YAML text as JSON, without empty ones.
pub fn yaml_documents(text: &str) -> impl Iterator<Item = Result<String, String>> {
    Documents::of("the text", text).map(|document| match document {
        Ok(document) => Ok(document.json.into_owned()),
        Err(FileError::Syntax { problem, .. }) => Err(problem),
        Err(other) => Err(other.to_string()),
    })
}
