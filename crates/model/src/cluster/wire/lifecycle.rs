//! Probes and preStop hooks of containers as the API server sends them.

use serde::Deserialize;

use super::meta::or_default;
use crate::cluster::PreStop;

/// The period of a probe whose spec has none.
const DEFAULT_PERIOD_SECONDS: i64 = 10;
const DEFAULT_FAILURES: i64 = 3;

#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Probe {
    #[serde(deserialize_with = "or_default")]
    initial_delay_seconds: i64,
    #[serde(deserialize_with = "or_default")]
    period_seconds: i64,
    #[serde(deserialize_with = "or_default")]
    failure_threshold: i64,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Lifecycle {
    pre_stop: Option<Hook>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Hook {
    #[serde(deserialize_with = "or_default")]
    exec: Exec,
    sleep: Option<Sleep>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Exec {
    #[serde(deserialize_with = "or_default")]
    command: Vec<String>,
}

#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(default)]
struct Sleep {
    #[serde(deserialize_with = "or_default")]
    seconds: i64,
}

/// Limits a number of seconds to 18 hours.
pub(super) fn short_seconds(seconds: i64) -> u16 {
    u16::try_from(seconds.max(0)).unwrap_or(u16::MAX)
}

impl Probe {
    pub(super) fn delay(self) -> u16 {
        short_seconds(self.initial_delay_seconds)
    }

    pub(super) fn period(self) -> u16 {
        short_seconds(if self.period_seconds > 0 { self.period_seconds } else { DEFAULT_PERIOD_SECONDS })
    }

    /// Returns the seconds after which a probe that never passes has failed.
    pub(super) fn limit(self) -> u16 {
        let failures = if self.failure_threshold > 0 { self.failure_threshold } else { DEFAULT_FAILURES };
        self.period().saturating_mul(short_seconds(failures)).saturating_add(self.delay())
    }
}

impl Lifecycle {
    pub(super) fn pre_stop(&self) -> PreStop {
        let Some(hook) = &self.pre_stop else { return PreStop::None };
        let pause = hook.sleep.map(|sleep| sleep.seconds).or_else(|| slept(&hook.exec.command));
        pause.map_or(PreStop::Other, |seconds| PreStop::Pause(short_seconds(seconds)))
    }
}

/// Returns the seconds of the first `sleep 5` in a command or in its script.
fn slept(command: &[String]) -> Option<i64> {
    let words = command.iter().flat_map(|part| part.split(|c: char| !c.is_ascii_alphanumeric()));
    let time = words.filter(|word| !word.is_empty()).skip_while(|word| *word != "sleep").nth(1)?;
    time.strip_suffix('s').unwrap_or(time).parse().ok()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn finds_the_pause_of_a_hook() {
        let exec = |command: &[&str]| json!({"preStop": {"exec": {"command": command}}});
        for (lifecycle, expected) in [
            (json!({"postStart": {"sleep": {"seconds": 5}}}), PreStop::None),
            (json!({"preStop": {"sleep": {"seconds": 5}}}), PreStop::Pause(5)),
            (json!({"preStop": {"sleep": {"seconds": i64::MAX}}}), PreStop::Pause(u16::MAX)),
            (exec(&["/bin/sleep", "15"]), PreStop::Pause(15)),
            (exec(&["sh", "-c", "touch /tmp/down && sleep 20s; nginx -s quit"]), PreStop::Pause(20)),
            (exec(&["sh", "-c", "sleep $DELAY"]), PreStop::Other),
            (exec(&["/wait-shutdown"]), PreStop::Other),
            (json!({"preStop": {"httpGet": {"port": 80}}}), PreStop::Other),
        ] {
            let read: Lifecycle = serde_json::from_value(lifecycle.clone()).unwrap();
            assert_eq!(read.pre_stop(), expected, "{lifecycle}");
        }
    }
}
