//! Flags as kubectl reads them (Go's `pflag`).

use std::ffi::OsString;

use clap::{Arg, ArgAction};

/// Parses a boolean in each of Go's spellings.
pub fn boolean(text: &str) -> Result<bool, &'static str> {
    match text {
        "true" | "True" | "TRUE" | "t" | "T" | "1" => Ok(true),
        "false" | "False" | "FALSE" | "f" | "F" | "0" => Ok(false),
        _ => Err("write true or false"),
    }
}

/// Lets a flag stand alone, or have a value behind `=`.
pub trait Switch {
    fn switch(self, _: ()) -> Self;
}

impl Switch for Arg {
    fn switch(self, (): ()) -> Self {
        let with_value = self.action(ArgAction::Set).value_name("BOOL").num_args(0..=1).require_equals(true);
        let with_defaults = with_value.default_missing_value("true").default_value("false").required(false);
        with_defaults.hide_default_value(true).value_parser(boolean)
    }
}

/// Corrects a flag such as `--ignore_daemonsets`. Its value stays as it is.
pub fn with_dashes(word: OsString) -> OsString {
    let Some(flag) = word.to_str().filter(|word| word.starts_with("--")) else { return word };
    let (name, value) = flag.split_at(flag.find('=').unwrap_or(flag.len()));
    (name.replace('_', "-") + value).into()
}

/// Returns the value of a flag. An empty one is none, as from a variable that is not set.
pub fn given(value: Option<&String>) -> Option<String> {
    value.filter(|value| !value.is_empty()).cloned()
}
