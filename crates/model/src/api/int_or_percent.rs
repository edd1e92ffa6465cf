//! A number or a percentage.

use std::borrow::Cow;
use std::str::FromStr;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};

/// A number or a percentage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum IntOrPercent {
    /// A number, such as `2`.
    Int(i32),
    /// A percentage, such as `50%`.
    Percent(String),
}

impl IntOrPercent {
    /// Returns the number, or the percentage of `total` rounded down; `None` for any other text.
    #[must_use]
    pub fn of(&self, total: usize) -> Option<usize> {
        self.hundredths(total).map(|hundredths| hundredths / 100)
    }

    /// Returns the number, or the percentage of `total` rounded up; `None` for any other text.
    #[must_use]
    pub fn rounded_up(&self, total: usize) -> Option<usize> {
        self.hundredths(total).map(|hundredths| hundredths.div_ceil(100))
    }

    fn hundredths(&self, total: usize) -> Option<usize> {
        match self {
            Self::Int(number) => usize::try_from(*number).ok().map(|number| number.saturating_mul(100)),
            Self::Percent(text) => {
                let percent: usize = text.strip_suffix('%')?.parse().ok()?;
                Some(total.saturating_mul(percent))
            }
        }
    }
}

impl FromStr for IntOrPercent {
    type Err = String;

    /// Reads the value of a command-line flag.
    fn from_str(text: &str) -> Result<Self, String> {
        let number = text.strip_suffix('%').unwrap_or(text);
        let max = if text.ends_with('%') { 100 } else { i32::MAX };
        match number.parse::<i32>() {
            Ok(number) if (0..=max).contains(&number) => {
                Ok(if text.ends_with('%') { Self::Percent(text.to_owned()) } else { Self::Int(number) })
            }
            _ => {
                Err("must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%"
                    .to_owned())
            }
        }
    }
}

impl JsonSchema for IntOrPercent {
    fn schema_name() -> Cow<'static, str> {
        "IntOrPercent".into()
    }

    fn inline_schema() -> bool {
        true
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "x-kubernetes-int-or-string": true,
            "maxLength": 4,
            "x-kubernetes-validations": [{
                "rule": "type(self) == int ? self >= 0 && self <= 2147483647 : self.matches('^(100|[0-9]{1,2})%$')",
                "message": "must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%",
            }],
        })
    }
}
