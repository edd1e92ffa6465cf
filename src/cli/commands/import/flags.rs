//! The flags of kured, as the kubelet passes them and as kured reads them.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::cluster::is_kured;
use jiff::SignedDuration;

use super::find::{Kured, Store, key_of};
use crate::cli::read::flux_variables::with_defaults;

/// The flags that take no separate value.
const SWITCHES: [&str; 4] =
    ["force-reboot", "annotate-nodes", "alert-firing-only", "alert-filter-match-only"];
/// The signs of a template, of the Vault plugin of Argo CD, and of SOPS.
const PLACEHOLDERS: [&str; 3] = ["{{", "<path:", "ENC["];
/// Linux passes no longer argument. Variables that repeat each other could grow without this limit.
const MAX_TEXT: usize = 128 * 1024;

/// Where a person finds a value.
#[derive(Clone)]
pub enum Origin {
    DaemonSet,
    Key(Store, String),
    /// The value is put together from variables, or is in a store that could not be read.
    Mixed,
}

/// A value of a flag or a variable. It has no `Debug`, because it may be a secret.
#[derive(Clone)]
pub struct Setting {
    /// Absent if the value could not be read.
    pub text: Option<String>,
    pub is_secret: bool,
    pub origin: Origin,
}

/// Remembers which flags were asked for, so that no other one is dropped in silence.
#[derive(Default)]
pub struct Flags {
    all: BTreeMap<String, Vec<Setting>>,
    pub variables: BTreeMap<String, Setting>,
    /// The flags that count with the default of a variable.
    pub defaults: BTreeSet<String>,
    known: RefCell<BTreeSet<String>>,
    hidden: RefCell<BTreeSet<String>>,
    /// The variables that are part of a flag, or of another variable.
    inserted: RefCell<BTreeSet<String>>,
}

impl Flags {
    pub fn of(kured: &Kured) -> Result<Self> {
        let mut flags = Self::default();
        flags.read_variables(kured);
        let (command, args) =
            (kured.container.command.iter().flatten(), kured.container.args.iter().flatten());
        let is_direct = command.clone().next().is_none()
            || command.clone().chain(args.clone()).any(|word| is_kured(word));
        ensure!(
            is_direct,
            "a script starts kured, so its flags are unknown; write them as args into a copy, and pass that with --from"
        );
        let mut words = command.chain(args).peekable();
        while let Some(word) = words.next() {
            let Some(flag) = word.strip_prefix("--") else { continue };
            let (name, value) = flag.split_once('=').unwrap_or_else(|| {
                let value = words.next_if(|next| !SWITCHES.contains(&flag) && !next.starts_with("--"));
                (flag, value.map_or("true", String::as_str))
            });
            let is_name = name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter));
            ensure!(is_name, "an argument has no = between its flag and its value, which kured refuses too");
            let mut setting = flags.expand(value);
            // The shell of a command has variables of its own.
            if kured.metadata.uid.is_none() && !name.ends_with("-command") {
                flags.hide_placeholder(name, &mut setting);
            }
            flags.all.entry(name.to_owned()).or_default().push(setting);
        }
        // A variable replaces a flag, or adds to a list.
        for (variable, mut setting) in flags.variables.clone() {
            let Some(name) = variable.strip_prefix("KURED_") else { continue };
            let name = name.to_ascii_lowercase().replace('_', "-");
            if kured.metadata.uid.is_none() && !name.ends_with("-command") {
                flags.hide_placeholder(&name, &mut setting);
            }
            flags.all.entry(name).or_default().push(setting);
        }
        Ok(flags)
    }

    /// Removes a value that a tool replaces on its way into the cluster. A variable of Flux counts with its default, if it has one.
    fn hide_placeholder(&mut self, flag: &str, setting: &mut Setting) {
        let is_placeholder = |text: &String| {
            PLACEHOLDERS.iter().any(|sign| text.contains(sign)) && !flag.starts_with("message-template")
        };
        let Some(written) = setting.text.take_if(|text| is_placeholder(text) || text.contains("${")) else {
            return;
        };
        setting.text = with_defaults(&written).filter(|text| !is_placeholder(text));
        setting.origin = Origin::Mixed;
        self.defaults.extend(setting.text.is_some().then(|| flag.to_owned()));
    }

    fn read_variables(&mut self, kured: &Kured) {
        let stored = |store: &Store, key: &str| Setting {
            text: kured.stores.get(store).and_then(|data| data.get(key)).cloned(),
            is_secret: store.is_secret,
            origin: Origin::Key(store.clone(), key.to_owned()),
        };
        for (store, prefix) in kured.whole_stores() {
            let keys = kured.stores.get(&store).into_iter().flat_map(BTreeMap::keys);
            self.variables.extend(keys.map(|key| (format!("{prefix}{key}"), stored(&store, key))));
        }
        for variable in kured.container.env.iter().flatten() {
            let setting = match key_of(variable) {
                Some((store, key)) => stored(&store, key),
                None if variable.value_from.is_some() => {
                    Setting { text: None, is_secret: false, origin: Origin::Mixed }
                }
                None => self.expand(variable.value.as_deref().unwrap_or_default()),
            };
            self.variables.insert(variable.name.clone(), setting);
        }
    }

    /// Replaces `$(NAME)` and `$$`, as the kubelet does.
    fn expand(&self, written: &str) -> Setting {
        let mut setting = Setting { text: Some(String::new()), is_secret: false, origin: Origin::DaemonSet };
        let mut rest = written;
        while let Some((before, after)) = rest.split_once('$') {
            let reference = after.strip_prefix('(').and_then(|inner| inner.split_once(')'));
            let inserted = if let Some((name, after)) = reference
                && let Some(variable) = self.variables.get(name)
            {
                self.inserted.borrow_mut().insert(name.to_owned());
                setting.is_secret |= variable.is_secret;
                setting.origin = if written.len() == name.len() + "$()".len() {
                    variable.origin.clone()
                } else {
                    Origin::Mixed
                };
                rest = after;
                variable.text.as_deref()
            } else {
                rest = after.strip_prefix('$').unwrap_or(after);
                Some("$")
            };
            setting.text = setting
                .text
                .zip(inserted)
                .map(|(text, inserted)| text + before + inserted)
                .filter(|text| text.len() < MAX_TEXT);
        }
        Setting { text: setting.text.map(|text| text + rest), ..setting }
    }

    /// Returns all values of a flag, secret or not.
    pub fn settings(&self, name: &str) -> &[Setting] {
        self.known.borrow_mut().insert(name.to_owned());
        self.all.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns all values of a flag, or none if one may not be printed.
    pub fn texts(&self, name: &str) -> Vec<&str> {
        let texts: Option<Vec<&str>> = self
            .settings(name)
            .iter()
            .map(|it| if it.is_secret { None } else { it.text.as_deref() })
            .collect();
        if texts.is_none() {
            self.hidden.borrow_mut().insert(name.to_owned());
        }
        texts.unwrap_or_default()
    }

    /// Whether the last value of a flag is unknown, or may not be printed.
    pub fn is_hidden(&self, name: &str) -> bool {
        self.settings(name).last().is_some_and(|it| it.text.is_none() || it.is_secret)
    }

    pub fn text(&self, name: &str) -> Option<&str> {
        self.texts(name).pop().filter(|text| !text.is_empty())
    }

    /// Returns the items of a flag that may be repeated, and may have commas.
    pub fn list(&self, name: &str) -> Vec<&str> {
        let items = self.texts(name).into_iter().flat_map(|text| text.split(','));
        items.map(|item| item.trim_matches('"')).filter(|item| !item.is_empty()).collect()
    }

    pub fn is_on(&self, name: &str) -> bool {
        self.text(name).is_some_and(|text| ["1", "t", "true"].contains(&&*text.to_ascii_lowercase()))
    }

    pub fn parsed<T: FromStr>(&self, name: &str) -> Result<Option<T>> {
        self.text(name).map(|text| text.parse().ok().with_context(|| invalid(name, text))).transpose()
    }

    /// Returns a duration in seconds, unless it is zero.
    pub fn seconds(&self, name: &str) -> Result<Option<i64>> {
        let duration: Option<SignedDuration> =
            if self.text(name) == Some("0") { None } else { self.parsed(name)? };
        Ok(duration.filter(SignedDuration::is_positive).map(|it| it.as_secs().clamp(1, 365 * 86_400)))
    }

    /// Returns the flags that nobody has asked for.
    pub fn unknown(&self) -> impl Iterator<Item = &String> {
        self.all.keys().filter(|name| !self.known.borrow().contains(*name))
    }

    /// Returns the variables that are neither a flag nor a part of one.
    pub fn other_variables(&self) -> impl Iterator<Item = &String> {
        self.variables
            .keys()
            .filter(|name| !name.starts_with("KURED_") && !self.inserted.borrow().contains(*name))
    }

    /// Returns the flags whose values were asked for in vain.
    pub fn hidden(&self) -> BTreeSet<String> {
        self.hidden.borrow().clone()
    }
}

pub fn invalid(flag: &str, value: &str) -> String {
    format!("{value:?} is no valid value of --{flag}")
}
