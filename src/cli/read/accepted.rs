//! The file of `--ignore`: findings that somebody has accepted, with the reason and a last day.

use std::cell::Cell;
use std::path::Path;

use anyhow::{Context as _, anyhow, ensure};
use drainplan_model::api::{Finding, ImpactKind, Reason};
use drainplan_model::cluster::{read_text, yaml_documents};
use drainplan_simulate::forecast::upgrade::ObjectName;
use jiff::Zoned;
use jiff::civil::Date;
use serde::Deserialize;
use serde_json::Value;

const FORM: &str =
    "write a list of entries such as: - {object: PDB shop/api, reason: moves in March, until: 2027-03-31}";

/// An entry, as it is written.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    object: String,
    reason: String,
    finding: Option<String>,
    until: Option<String>,
}

struct Entry {
    object: ObjectName,
    /// The only reason of a finding that it accepts.
    finding: Option<String>,
    until: Option<Date>,
    is_used: Cell<bool>,
}

/// The entries of a file. Without a file there are none.
#[derive(Default)]
pub struct Accepted {
    file: String,
    entries: Vec<Entry>,
    today: Date,
}

impl Accepted {
    pub fn read(path: Option<&Path>) -> anyhow::Result<Self> {
        let Some(path) = path else { return Ok(Self::default()) };
        let file = path.display().to_string();
        let mut entries = Vec::new();
        for document in yaml_documents(&read_text(path)?) {
            let document = document.map_err(|problem| anyhow!("{file}: {problem}"))?;
            let written: Vec<Value> =
                serde_json::from_str(&document).map_err(|_| anyhow!("{file} has no list; {FORM}"))?;
            for written in written {
                entries.push(
                    Entry::of(written).map_err(|problem| {
                        anyhow!("{file}, entry {}: {problem}; {FORM}", entries.len() + 1)
                    })?,
                );
            }
        }
        // The day of a dump does not count: an old dump would keep an entry alive.
        Ok(Self { file, entries, today: Zoned::now().date() })
    }

    /// Whether an entry accepts the finding of an object with this reason.
    pub fn accepts(&self, object: &ObjectName, reason: &str) -> bool {
        // Nobody should accept a loss of data, or all that concerns a whole pool, without knowing it.
        let must_be_named = reason == ImpactKind::DataLeftBehind.as_str() || object.kind == ObjectName::POOL;
        let is_meant = |entry: &&Entry| {
            let ObjectName { kind, namespace, name } = &entry.object;
            (kind.eq_ignore_ascii_case(&object.kind)
                && *namespace == object.namespace
                && *name == object.name)
                && entry
                    .finding
                    .as_deref()
                    .map_or(!must_be_named, |finding| common_name(finding) == common_name(reason))
                && !self.has_expired(entry)
        };
        self.entries.iter().filter(is_meant).inspect(|entry| entry.is_used.set(true)).count() > 0
    }

    fn has_expired(&self, entry: &Entry) -> bool {
        entry.until.is_some_and(|until| until < self.today)
    }

    /// Names the entries that have expired or have accepted nothing, among those for objects that were examined.
    pub fn unused(&self, was_examined: impl Fn(&ObjectName) -> bool) -> Vec<String> {
        let unused = self.entries.iter().filter(|entry| !entry.is_used.get() && was_examined(&entry.object));
        let describe = |entry: &Entry| {
            let why = match entry.until {
                Some(until) if self.has_expired(entry) => format!("has expired after {until}"),
                _ if entry.finding.is_none() && entry.object.kind == ObjectName::POOL => {
                    "matches nothing; an entry for a pool needs the key finding".to_owned()
                }
                _ => "matches nothing".to_owned(),
            };
            format!("the entry for {} in {} {why}", entry.object, self.file)
        };
        unused.map(describe).collect()
    }
}

/// Returns the same word for a finding of `doctor` and for the reason that a forecast has for it.
fn common_name(finding: &str) -> &str {
    if finding == Reason::MultipleBudgets.as_str() {
        Finding::Overlaps.as_str()
    } else {
        finding.trim_start_matches("Budget")
    }
}

impl Entry {
    fn of(written: Value) -> anyhow::Result<Self> {
        let Written { object, reason, finding, until } = Written::deserialize(written)?;
        ensure!(!reason.trim().is_empty(), "its reason is empty");
        let wrong = || format!("{object} is not KIND NAMESPACE/NAME, or NodePool NAME");
        let (kind, rest) = object.trim().split_once([' ', '/']).with_context(wrong)?;
        let is = |name: &str| kind.eq_ignore_ascii_case(name);
        let object = match rest.trim().split_once('/') {
            Some((namespace, name)) if is("PDB") || is(ObjectName::BUDGET) => {
                ObjectName::new(ObjectName::BUDGET, Some(namespace), name)
            }
            Some((namespace, name)) => ObjectName::new(kind, Some(namespace), name),
            None if is(ObjectName::POOL) => ObjectName::new(ObjectName::POOL, None, rest.trim()),
            None => return Err(anyhow!(wrong())),
        };
        let until = until.map(|day| {
            day.parse().map_err(|_| anyhow!("until is {day}, which is no day in the form YEAR-MONTH-DAY"))
        });
        Ok(Self { object, finding, until: until.transpose()?, is_used: Cell::new(false) })
    }
}
