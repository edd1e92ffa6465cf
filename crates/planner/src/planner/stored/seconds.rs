//! A status stores times in whole seconds.

use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

/// Rounds a time down, as the API server stores it. A time that each decision computes anew would otherwise never equal the stored
/// one.
pub fn as_stored(at: Timestamp) -> Time {
    Time(Timestamp::from_second(at.as_second()).unwrap_or(at))
}

/// Rounds a time up, so that a wait does not become shorter.
pub fn next_second(now: Timestamp) -> Time {
    let second = now.as_second() + i64::from(now.subsec_nanosecond() > 0);
    Time(Timestamp::from_second(second).unwrap_or(now))
}
