//! The keys of one pool in a file, and what they say. Files also have secrets, so messages repeat only the health of a pool.

use std::time::Duration;

use drainplan_model::api::IntOrPercent;
use jiff::SignedDuration;
use serde_json::Value;

use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::Strategy;

/// Longer times count as this one, so that no sum of them overflows.
pub const LONGEST: Duration = Duration::from_hours(400 * 24);

pub const SHRINKS: &str = "the plan takes nodes out of the pool, and the forecast cannot know which";

/// What a file says about one pool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PoolSettings {
    pub provider: Provider,
    pub name: String,
    /// The error says what the forecast cannot follow.
    pub strategy: Result<Strategy, String>,
    /// What the simulation of that strategy leaves out.
    pub gaps: Vec<String>,
    /// `None` unless the file is a plan of Terraform.
    pub planned: Option<Planned>,
    /// The first attribute that the plan updates, and that may replace nodes.
    pub changed_attribute: Option<String>,
    /// The new maximum of its nodes, if a plan lowers that.
    pub most_nodes: Option<usize>,
    /// After so many seconds Terraform gives up the update that rolls the pool.
    pub patience: Option<i64>,
    /// What the provider reports, if it calls the pool failed or degraded.
    pub sickness: Option<String>,
}

impl PoolSettings {
    pub(super) fn new(provider: Provider, name: &str, strategy: Result<Strategy, String>) -> Self {
        let (name, gaps) = (name.to_owned(), Vec::new());
        Self {
            provider,
            name,
            strategy,
            gaps,
            planned: None,
            changed_attribute: None,
            most_nodes: None,
            patience: None,
            sickness: None,
        }
    }

    /// Quotes the state of a pool and the reasons for it, if the state is one of these.
    pub(super) fn sick_in<'v>(
        self,
        sick: &[&str],
        state: &'v str,
        reasons: impl Iterator<Item = &'v str>,
    ) -> Self {
        let words = [state].into_iter().chain(reasons.filter(|reason| !reason.is_empty()));
        Self { sickness: sick.contains(&state).then(|| Vec::from_iter(words).join(": ")), ..self }
    }

    /// Whether these are the settings of a pool that exists already.
    #[must_use]
    pub fn exists(&self) -> bool {
        matches!(self.planned, None | Some(Planned::Keeps | Planned::Replaces))
    }

    /// Notes a change that disturbs the pods of the pool in a way that the forecast cannot simulate.
    pub(crate) fn disturb(&mut self, how: &str) {
        if self.planned.replace(Planned::Replaces) == Some(Planned::Replaces) {
            self.gaps.push(how.to_owned());
        } else {
            self.strategy = Err(how.to_owned());
        }
    }
}

/// What a plan of Terraform does to the nodes of a pool.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Planned {
    Creates,
    Keeps,
    Replaces,
    /// These are the settings of no pool, but of a cluster whose change may replace the nodes of all its pools.
    ChangesCluster,
    /// The same for a cluster whose nodes the plan leaves alone.
    KeepsCluster,
}

/// An object with settings, or a part of it. It may be absent.
#[derive(Debug, Clone, Copy)]
pub struct Keys<'v>(pub &'v Value);

impl<'v> Keys<'v> {
    /// Returns the part at a path such as `updateConfig.maxUnavailable`. Terraform has the same keys in snake case, and a list around
    /// each block.
    pub fn at(self, path: &str) -> Self {
        path.split('.').fold(self, |keys, wanted| {
            let block = keys.0.get(0).unwrap_or(keys.0);
            let letters = |key: &str| key.replace('_', "").to_lowercase();
            let mut fields = block.as_object().into_iter().flatten();
            Self(
                fields
                    .find(|(key, _)| letters(key) == letters(wanted))
                    .map_or(&Value::Null, |(_, value)| value),
            )
        })
    }

    pub fn items(self) -> impl Iterator<Item = Self> {
        self.0.as_array().into_iter().flatten().map(Self)
    }

    /// Whether it has a value. Tools also write `null`, `""` and `[]` for none.
    pub fn is_set(self) -> bool {
        !(self.0.is_null() || self.0 == "" || self.0.as_array().is_some_and(Vec::is_empty))
    }

    /// Returns a text, or an empty one.
    pub fn text(self, path: &str) -> &'v str {
        self.at(path).0.as_str().unwrap_or_default()
    }

    pub fn is_true(self, path: &str) -> bool {
        self.at(path).0 == true
    }

    /// Reads a value that is set.
    fn read<T>(self, path: &str, read: impl Fn(&Value) -> Option<T>) -> Result<Option<T>, String> {
        let found = self.at(path);
        found.is_set().then(|| read(found.0).ok_or_else(|| unknown(path))).transpose()
    }

    /// Returns a number that is not 0, which Terraform writes for none.
    pub fn number(self, path: &str) -> Result<Option<u16>, String> {
        let number = self.read(path, |value| u16::try_from(value.as_u64()?).ok())?;
        Ok(number.filter(|number| *number > 0))
    }

    /// Returns a text such as `2` or `10%`, unless it stands for no node.
    pub fn amount(self, path: &str) -> Result<Option<IntOrPercent>, String> {
        let amount = self.read(path, |value| value.as_str()?.parse::<IntOrPercent>().ok())?;
        Ok(amount.filter(|amount| amount.rounded_up(1) != Some(0)))
    }

    /// Returns a share from 0 to 1 that is not 0.
    pub fn share(self, path: &str) -> Result<Option<IntOrPercent>, String> {
        let share = self.read(path, |value| value.as_f64().filter(|share| (0.0..=1.0).contains(share)))?;
        Ok(share
            .filter(|share| *share > 0.0)
            .map(|share| IntOrPercent::Percent(format!("{:.0}%", share * 100.0))))
    }

    /// Returns a text such as `3600s` as seconds.
    pub fn seconds(self, path: &str) -> Result<Option<i64>, String> {
        self.read(path, |value| {
            let time = value.as_str()?.parse::<SignedDuration>().ok()?;
            Duration::try_from(time).is_ok_and(|time| time <= LONGEST).then(|| time.as_secs())
        })
    }

    /// Returns a number of minutes as seconds.
    pub fn minutes(self, path: &str) -> Result<Option<i64>, String> {
        self.read(path, |value| Some(i64::from(u16::try_from(value.as_u64()?).ok()?) * 60))
    }
}

/// Says that the forecast cannot follow the value of a key.
pub fn unknown(path: &str) -> String {
    format!("the forecast does not know the value that {path} has")
}

/// The change of one pool in a plan of Terraform.
#[derive(Debug, Clone, Copy)]
pub struct Change<'v> {
    pub before: Keys<'v>,
    pub after: Keys<'v>,
    /// It has `true` for each value that only the apply will show.
    pub unknown: Keys<'v>,
}

impl Change<'_> {
    pub fn at(self, path: &str) -> Self {
        Self { before: self.before.at(path), after: self.after.at(path), unknown: self.unknown.at(path) }
    }

    /// Whether the plan has another value at a path.
    pub fn sets(self, path: &str) -> bool {
        let Self { before, after, unknown } = self.at(path);
        differs(before.0, after.0, unknown.0)
    }

    /// Whether the value at a path changes, or may change.
    pub fn may_set(self, path: &str) -> bool {
        self.sets(path) || self.is_unknown(path)
    }

    /// Whether only the apply will show the value at a path, or a part of it.
    pub fn is_unknown(self, path: &str) -> bool {
        let part = path
            .split('.')
            .try_fold(self.unknown, |keys, key| Some(keys.at(key)).filter(|part| part.0 != true));
        part.is_none_or(|part| has_true(part.0))
    }

    /// Returns the first path apart from these that changes, or may change.
    pub fn first_change_except(self, harmless: &[&str]) -> Option<String> {
        let blocks = [self.before, self.after, self.unknown].map(|keys| keys.0.get(0).unwrap_or(keys.0));
        let keys = blocks.into_iter().filter_map(Value::as_object).flat_map(|block| block.keys());
        keys.filter(|key| !harmless.contains(&key.as_str())).find_map(|key| {
            let inner = harmless.iter().filter_map(|path| path.strip_prefix(key.as_str())?.strip_prefix('.'));
            let inner = Vec::from_iter(inner);
            let part = self.at(key);
            if inner.is_empty() || part.unknown.0 == true {
                self.may_set(key).then(|| key.clone())
            } else {
                part.first_change_except(&inner).map(|path| format!("{key}.{path}"))
            }
        })
    }

    /// Returns the new value of a number that gets smaller.
    pub fn lowered(self, path: &str) -> Option<usize> {
        let Self { before, after, .. } = self.at(path);
        let (before, after) = before.0.as_u64().zip(after.0.as_u64())?;
        if after < before { usize::try_from(after).ok() } else { None }
    }

    /// Whether the taints at a path have a further one that evicts pods, whatever their PDBs say.
    pub fn adds_eviction(self, path: &str) -> bool {
        let Self { before, after, .. } = self.at(path);
        let evicts = |taint: &Keys<'_>| {
            taint.text("effect") == "NO_EXECUTE"
                || taint.0.as_str().is_some_and(|text| text.ends_with(":NoExecute"))
        };
        after.items().filter(evicts).any(|taint| before.items().all(|known| known.0 != taint.0))
    }

    /// Says that the new nodes are not like the old ones, if one of these paths changes.
    pub fn other_nodes(self, paths: &[&str]) -> Option<String> {
        let path = paths.iter().find(|path| self.sets(path))?;
        Some(format!("the plan changes {path}, and the forecast takes the new nodes to be like the old ones"))
    }
}

/// Compares the known parts of two values. A value that is absent equals an empty one.
fn differs(before: &Value, after: &Value, unknown: &Value) -> bool {
    let part = |value, key: &str| Value::get(value, key).unwrap_or(&Value::Null);
    let is_empty = |value: &Value| {
        !Keys(value).is_set()
            || value == 0
            || value == false
            || value.as_object().is_some_and(serde_json::Map::is_empty)
    };
    match (before, after) {
        _ if unknown == true => false,
        (Value::Object(old), Value::Object(new)) => old
            .keys()
            .chain(new.keys())
            .any(|key| differs(part(before, key), part(after, key), part(unknown, key))),
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            let mut pairs = old.iter().zip(new).enumerate();
            pairs.any(|(place, (old, new))| differs(old, new, unknown.get(place).unwrap_or(&Value::Null)))
        }
        _ => before != after && !(is_empty(before) && is_empty(after)),
    }
}

fn has_true(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(has_true),
        Value::Object(fields) => fields.values().any(has_true),
        _ => value == true,
    }
}
