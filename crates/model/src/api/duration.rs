//! Durations as users write them: `15m`, `1h30m`, `500ms`.

use std::borrow::Cow;
use std::fmt;
use std::str::FromStr;

use jiff::SignedDuration;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The accepted form, as a regular expression for the schema.
const PATTERN: &str = "^([0-9]{1,5}(h|m|s|ms)){1,4}$";

/// A duration above zero. The original text is kept, so that a plan reads back as it was applied.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanDuration {
    text: String,
    value: SignedDuration,
}

impl PlanDuration {
    /// Returns the length.
    #[must_use]
    pub fn value(&self) -> SignedDuration {
        self.value
    }

    /// Creates a duration of whole minutes, for defaults.
    #[must_use]
    pub fn minutes(minutes: u16) -> Self {
        Self { text: format!("{minutes}m"), value: SignedDuration::from_secs(i64::from(minutes) * 60) }
    }
}

impl fmt::Display for PlanDuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// The error for a text that is not an accepted duration.
#[derive(Debug, thiserror::Error, PartialEq, Eq)]
pub enum InvalidDuration {
    #[error("{0:?} is not a duration: use numbers up to 99999 with h, m, s or ms, such as 15m or 1h30m")]
    Form(String),
    #[error("the duration {0:?} must be above zero, such as 15m")]
    Zero(String),
}

/// Returns the milliseconds of a text in the accepted form.
fn milliseconds(text: &str) -> Option<i64> {
    let mut total: i64 = 0;
    let mut rest = text;
    let mut parts = 0;
    while !rest.is_empty() {
        let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
        let (number, after) = rest.split_at_checked(digits)?;
        let letters = after.bytes().take_while(u8::is_ascii_lowercase).count();
        let (unit, after) = after.split_at_checked(letters)?;
        let factor = match unit {
            "h" => 3_600_000,
            "m" => 60_000,
            "s" => 1_000,
            "ms" => 1,
            _ => return None,
        };
        parts += 1;
        if !(1..=5).contains(&digits) || parts > 4 {
            return None;
        }
        total += number.parse::<i64>().ok()? * factor;
        rest = after;
    }
    (parts > 0).then_some(total)
}

impl FromStr for PlanDuration {
    type Err = InvalidDuration;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match milliseconds(text) {
            None => Err(InvalidDuration::Form(text.to_owned())),
            Some(0) => Err(InvalidDuration::Zero(text.to_owned())),
            Some(value) => Ok(Self { text: text.to_owned(), value: SignedDuration::from_millis(value) }),
        }
    }
}

impl Serialize for PlanDuration {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text)
    }
}

impl<'de> Deserialize<'de> for PlanDuration {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

impl JsonSchema for PlanDuration {
    fn schema_name() -> Cow<'static, str> {
        "Duration".into()
    }

    fn inline_schema() -> bool {
        true
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        // The second rule applies only when the first one holds, so that users read exactly one message.
        json_schema!({
            "type": "string",
            "maxLength": 20,
            "x-kubernetes-validations": [
                {
                    "rule": format!("self.matches('{PATTERN}')"),
                    "message": "must be a duration of numbers up to 99999 with h, m, s or ms, such as 15m or 1h30m",
                },
                {
                    "rule": format!("!self.matches('{PATTERN}') || duration(self) > duration('0s')"),
                    "message": "must be a duration above zero, such as 15m",
                },
            ],
        })
    }
}

/// A duration that may be zero.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct DurationOrZero(PlanDuration);

impl DurationOrZero {
    /// Returns the length.
    #[must_use]
    pub fn value(&self) -> SignedDuration {
        self.0.value
    }
}

impl fmt::Display for DurationOrZero {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl FromStr for DurationOrZero {
    type Err = InvalidDuration;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let value = milliseconds(text).map(SignedDuration::from_millis);
        let value = value.ok_or_else(|| InvalidDuration::Form(text.to_owned()))?;
        Ok(Self(PlanDuration { text: text.to_owned(), value }))
    }
}

impl<'de> Deserialize<'de> for DurationOrZero {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

impl JsonSchema for DurationOrZero {
    fn schema_name() -> Cow<'static, str> {
        "DurationOrZero".into()
    }

    fn inline_schema() -> bool {
        true
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "string",
            "maxLength": 20,
            "x-kubernetes-validations": [{
                "rule": format!("self.matches('{PATTERN}')"),
                "message": "must be a duration of numbers up to 99999 with h, m, s or ms, such as 90s, or 0s for none",
            }],
        })
    }
}

/// Returns the instant some time after another one, or the last possible instant if that is earlier.
#[must_use]
pub fn after(start: jiff::Timestamp, time: SignedDuration) -> jiff::Timestamp {
    start.saturating_add(time).unwrap_or(jiff::Timestamp::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_durations_that_the_schema_accepts() {
        for (text, millis) in [("15m", 900_000), ("1h30m", 5_400_000), ("500ms", 500), ("1m1h", 3_660_000)] {
            assert_eq!(text.parse::<PlanDuration>().unwrap().value(), SignedDuration::from_millis(millis));
        }
    }

    #[test]
    fn accepts_zero_only_where_allowed() {
        assert_eq!("0s".parse::<DurationOrZero>().unwrap().value(), SignedDuration::ZERO);
        assert_eq!("1m30s".parse::<DurationOrZero>().unwrap().value(), SignedDuration::from_secs(90));
        assert!(["", "s", "-1s"].iter().all(|text| text.parse::<DurationOrZero>().is_err()));
    }

    #[test]
    fn refuses_other_texts() {
        for text in ["", "0s", "15", "m", "-1m", "1.5h", "1d", "123456s", "1h1m1s1ms1h", "1m ", "1é"] {
            assert!(text.parse::<PlanDuration>().is_err(), "{text}");
        }
    }

    #[test]
    fn says_why_a_duration_is_refused() {
        let error = |text: &str| text.parse::<PlanDuration>().unwrap_err().to_string();
        assert!(error("99999999h").contains("use numbers up to 99999"));
        assert!(error("0s").contains("must be above zero"));
    }
}
