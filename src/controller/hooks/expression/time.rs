//! Timestamps and durations. Those of the CEL crate need a second database of time zones, and read `'1h30'` as one hour.

use std::any::Any;
use std::cmp::Ordering;

use cel::common::traits::{Adder, Comparer, Subtractor, Zeroer};
use cel::common::types::{CelInt, CelString, DURATION_TYPE, STRING_TYPE, TIMESTAMP_TYPE, Type};
use cel::common::value::{CowVal, StaticVal, Val};
use cel::{DeclarationError, Env, ExecutionError};
use drainplan_model::cluster::go_duration;

use super::functions::no_overload;

const SECOND: i128 = 1_000_000_000;
/// The years 1 to 9999, as in CEL.
const TIMESTAMPS: std::ops::Range<i128> = -62_135_596_800 * SECOND..253_402_300_800 * SECOND;

/// A value in nanoseconds.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Time {
    /// Counted from 1970.
    Timestamp(i128),
    Duration(i128),
}

/// Adds the functions.
pub fn extension(env: &mut Env) -> Result<(), DeclarationError> {
    env.add_overload("timestamp", "timestamp", vec![STRING_TYPE], |text| {
        parse("timestamp", &text, timestamp)
    })?;
    env.add_overload("duration", "duration", vec![STRING_TYPE], |text| parse("duration", &text, duration))?;
    env.add_overload("int", "seconds", vec![TIMESTAMP_TYPE], |time| count(&time, SECOND))?;
    env.add_member_overload("getSeconds", "s", DURATION_TYPE, Vec::new(), |time| count(&time, SECOND))?;
    env.add_member_overload("getMinutes", "m", DURATION_TYPE, Vec::new(), |time| count(&time, 60 * SECOND))?;
    env.add_member_overload("getHours", "h", DURATION_TYPE, Vec::new(), |time| count(&time, 3600 * SECOND))
}

type Evaluated<'b, 'v> = Result<CowVal<'b, 'v>, ExecutionError>;

fn parse<'b, 'v>(
    name: &str,
    arguments: &[CowVal<'b, 'v>],
    read: fn(&str) -> Option<Time>,
) -> Evaluated<'b, 'v> {
    let text = arguments.first().and_then(|text| text.downcast_ref::<CelString<'_>>());
    in_range(name, text.and_then(|text| read(text.inner())))
}

/// Reads RFC 3339. jiff alone also takes other forms of ISO 8601, and leap seconds.
fn timestamp(text: &str) -> Option<Time> {
    let form = text.replace(|digit: char| digit.is_ascii_digit(), "9");
    let zone = form.strip_prefix("9999-99-99T99:99:99")?;
    let zone = zone.strip_prefix(".9").map_or(zone, |fraction| fraction.trim_start_matches('9'));
    let is_valid = ["Z", "+99:99", "-99:99"].contains(&zone) && text.get(17..19) != Some("60");
    if !is_valid {
        return None;
    }
    let time = text.parse::<jiff::Timestamp>().ok()?;
    Some(Time::Timestamp(time.as_nanosecond()))
}

fn duration(text: &str) -> Option<Time> {
    go_duration::parse(text).map(|duration| Time::Duration(duration.as_nanos()))
}

/// Returns the number of whole units.
fn count<'b, 'v>(arguments: &[CowVal<'b, 'v>], unit: i128) -> Evaluated<'b, 'v> {
    let units = arguments.first().and_then(|time| time.downcast_ref::<Time>()).map(|time| match time {
        Time::Timestamp(nanoseconds) => nanoseconds.div_euclid(unit),
        Time::Duration(nanoseconds) => nanoseconds / unit,
    });
    let units =
        units.and_then(|units| i64::try_from(units).ok()).ok_or_else(|| no_overload("int", arguments))?;
    Ok(CowVal::owned(CelInt::from(units)))
}

fn in_range<'b, 'v>(function: &str, time: Option<Time>) -> Evaluated<'b, 'v> {
    let time = time.filter(|time| match time {
        Time::Timestamp(nanoseconds) => TIMESTAMPS.contains(nanoseconds),
        Time::Duration(nanoseconds) => i64::try_from(*nanoseconds).is_ok(),
    });
    time.map(CowVal::owned).ok_or_else(|| ExecutionError::function_error(function, "no such time"))
}

impl Adder for Time {
    fn add<'b, 'v>(&'b self, other: &(dyn Val + 'v)) -> Evaluated<'b, 'v>
    where
        Self: 'v,
    {
        let sum = match (self, other.downcast_ref::<Self>()) {
            (Self::Duration(a), Some(Self::Duration(b))) => Some(Self::Duration(a + b)),
            (Self::Timestamp(a), Some(Self::Duration(b))) | (Self::Duration(a), Some(Self::Timestamp(b))) => {
                Some(Self::Timestamp(a + b))
            }
            _ => None,
        };
        in_range("+", sum)
    }
}

impl Subtractor for Time {
    fn sub<'b, 'v>(&'b self, other: &(dyn Val + 'v)) -> Evaluated<'b, 'v>
    where
        Self: 'v,
    {
        let difference = match (self, other.downcast_ref::<Self>()) {
            (Self::Timestamp(a), Some(Self::Duration(b))) => Some(Self::Timestamp(a - b)),
            (Self::Timestamp(a), Some(Self::Timestamp(b))) | (Self::Duration(a), Some(Self::Duration(b))) => {
                Some(Self::Duration(a - b))
            }
            _ => None,
        };
        in_range("-", difference)
    }
}

impl Comparer for Time {
    fn compare(&self, other: &dyn Val) -> Result<Ordering, ExecutionError> {
        match (self, other.downcast_ref::<Self>()) {
            (Self::Timestamp(a), Some(Self::Timestamp(b))) | (Self::Duration(a), Some(Self::Duration(b))) => {
                Ok(a.cmp(b))
            }
            _ => Err(ExecutionError::function_error("<", "different types")),
        }
    }
}

impl Zeroer for Time {
    fn is_zero_value(&self) -> bool {
        [Self::Duration(0), Self::Timestamp(TIMESTAMPS.start)].contains(self)
    }
}

impl StaticVal for Time {}

impl Val for Time {
    fn get_type(&self) -> &Type {
        match self {
            Self::Timestamp(_) => &TIMESTAMP_TYPE,
            Self::Duration(_) => &DURATION_TYPE,
        }
    }

    /// Only the crate's macros call this, and they are not used here.
    fn cel_type() -> &'static Type {
        &TIMESTAMP_TYPE
    }

    fn as_adder<'b, 'v>(&'b self) -> Option<&'b (dyn Adder + 'v)>
    where
        Self: 'v,
    {
        Some(self)
    }

    fn as_subtractor<'b, 'v>(&'b self) -> Option<&'b (dyn Subtractor + 'v)>
    where
        Self: 'v,
    {
        Some(self)
    }

    fn as_comparer(&self) -> Option<&dyn Comparer> {
        Some(self)
    }

    fn as_zeroer(&self) -> Option<&dyn Zeroer> {
        Some(self)
    }

    fn equals(&self, other: &dyn Val) -> bool {
        other.downcast_ref::<Self>() == Some(self)
    }

    fn clone_as_boxed<'v>(&self) -> Box<dyn Val + 'v>
    where
        Self: 'v,
    {
        Box::new(*self)
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }
}
