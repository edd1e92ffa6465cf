//! The value of `--timeout`.

use std::fmt;
use std::str::FromStr;

use drainplan_model::api::PlanDuration;
use drainplan_model::cluster::go_duration;

/// How long to try for each node; `None` is for ever.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Timeout(pub Option<PlanDuration>);

impl FromStr for Timeout {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let duration = go_duration::parse(text).filter(|duration| !duration.is_negative());
        let duration = duration.ok_or("write a duration such as 10m or 1h30m")?;
        if duration.is_zero() {
            return Ok(Self(None));
        }
        if let Ok(duration) = text.parse() {
            return Ok(Self(Some(duration)));
        }
        let hours = duration.as_secs() / 3600;
        let seconds = duration.as_secs() % 3600;
        let text = format!("{hours}h{seconds}s{}ms", duration.subsec_millis());
        text.parse().map(|duration| Self(Some(duration))).map_err(|_| "it is too long".to_owned())
    }
}

impl fmt::Display for Timeout {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Some(duration) => duration.fmt(f),
            None => f.write_str("0s"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_durations_as_kubectl_does() {
        let seconds = |text: &str| {
            text.parse::<Timeout>().map(|timeout| timeout.0.map(|duration| duration.value().as_secs()))
        };
        assert_eq!(
            ["0", "0s", "300s", "1.5h", "100000s"].map(seconds),
            [None, None, Some(300), Some(5400), Some(100_000)].map(Ok)
        );
        assert!(["", "300", "-5m", "soon", "9999999h"].map(seconds).iter().all(Result::is_err));
    }
}
