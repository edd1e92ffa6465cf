//! `spec.windows` and `spec.exclusions`: when a plan may start nodes and evict pods.

use std::collections::BTreeSet;

use jiff::civil::Date;
use jiff::tz::{TimeZone, TimeZoneDatabase};
use jiff::{Timestamp, ToSpan as _};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use kube::core::{Message, Rule};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};

use super::PlanDuration;

/// A maintenance window that opens on a schedule.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Window {
    /// When the window opens, as five cron fields like in a CronJob, or a shortcut such as @daily. SAT#1 is the first Saturday of the
    /// month, and SAT#L is the last. One of the two day fields must have a star.
    #[schemars(length(max = 100))]
    #[x_kube(validation = Rule::new(r"self.matches('^\\s*(([0-9A-Za-z*/,?-]+\\s+){4}[0-9A-Za-z*/,?#-]+|@(hourly|daily|midnight|weekly|monthly|yearly|annually))\\s*$')")
        .message("must be five cron fields (minute, hour, day of month, month, day of week), such as 0 22 * * SAT"))]
    pub schedule: String,
    /// How long the window stays open, in real time even if the clocks change. The value must be at least timeouts.node, except with
    /// onWindowEnd: Finish.
    pub duration: PlanDuration,
    /// IANA time zone of the schedule, such as Europe/Berlin. Default: UTC.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 64))]
    #[x_kube(validation = Rule::new(is_time_zone())
        .message("must be an IANA time zone, such as Europe/Berlin or UTC"))]
    pub time_zone: Option<String>,
}

impl Window {
    /// Returns the time zone, unless that is UTC.
    pub(super) fn zone(&self) -> Option<TimeZone> {
        let name = self.time_zone.as_deref().filter(|name| !name.eq_ignore_ascii_case("UTC"))?;
        TimeZoneDatabase::bundled().get(name).ok()
    }
}

/// Returns the rule of the spec that refuses a schedule with two day fields, such as `0 22 1-7 * SAT`.
///
/// The rule accepts the stored windows while they stay unchanged. Some API servers also apply it to each write of the status.
pub(super) fn one_day_field() -> Rule {
    let third_field = |pattern: &str| format!(r"w.schedule.matches(r'^\s*(\S+\s+){{2}}{pattern}')");
    let has_both = third_field(r"[^*?\s]+\s+\S+\s+[^*?\s]+\s*$");
    // The API server gives no optional `oldSelf` to the expression for a message.
    // Kubernetes 1.38 knows no size of a list in an optional `oldSelf`, and refuses a CRD whose rule loops over that list.
    let is_stored =
        "oldSelf.hasValue() && has(oldSelf.value().windows) && oldSelf.value().windows == self.windows";
    let weeks = [
        (r"(2[2-9]|3)\S*-31\s", 'L'),
        (r"(0?[89]|1[0-4])\b", '2'),
        (r"(1[5-9]|2[01])\b", '3'),
        (r"[23]\d", '4'),
    ];
    let week = weeks.map(|(days, week)| format!("{} ? '{week}' : ", third_field(days))).concat();
    let [minute, hour, month] = [0, 1, 3].map(|field| format!(r"w.schedule.findAll(r'\S+')[{field}]"));
    let weekday = r"w.schedule.find(r'\S+\s*$').find(r'^\w*')";
    let text = r#"the schedule "%s" restricts both the day of the month and the day of the week, and cron takes the days of either field: you probably mean "%s %s * %s %s#%s". Write two windows if you mean both"#;
    let message = format!(
        "self.windows.map(w, {has_both}, '{text}'.format([w.schedule, {minute}, {hour}, {month}, {weekday}, {week}'1']))[0]"
    );
    Rule::new(format!("!has(self.windows) || !self.windows.exists(w, {has_both}) || ({is_stored})"))
        .optional_old_self(true)
        .field_path(".windows")
        .message(Message::Expression(message))
}

/// Returns the CEL expression for "the programs know this time zone".
///
/// The programs ignore the case of a name, such as `utc`. The API server's own database does not, so the rule lists the names.
fn is_time_zone() -> String {
    let zones = TimeZoneDatabase::bundled();
    let names: BTreeSet<String> =
        zones.available().map(|name| format!("'{}'", name.as_str().to_ascii_lowercase())).collect();
    format!("self.lowerAscii() in [{}]", Vec::from_iter(names).join(", "))
}

/// A period without maintenance, such as a freeze over the holidays.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new(format!("{START} < {END}"))
    .message("the end of an exclusion must be after its start"))]
// The schema accepts later times, which this program cannot read.
#[x_kube(validation = Rule::new(format!("{END} < timestamp('9999-01-01T00:00:00Z') && {START} > timestamp('1000-01-01T00:00:00Z')"))
    .message("an exclusion must be between the years 1000 and 9999"))]
pub struct Exclusion {
    /// The first day of the exclusion, such as 2026-12-24, or the time at which it begins, such as 2026-12-24T12:00:00Z. A day
    /// is in the time zone of the first window, or else in UTC.
    #[schemars(schema_with = "day_or_time")]
    pub start: Time,
    /// The last day of the exclusion, or the time from which the plan may work again.
    #[schemars(schema_with = "day_or_time")]
    pub end: Time,
}

/// The two ends of an exclusion, in CEL.
const START: &str = "timestamp(size(self.start) == 10 ? self.start + 'T00:00:00Z' : self.start)";
const END: &str = "timestamp(size(self.end) == 10 ? self.end + 'T23:59:59Z' : self.end)";

fn day_or_time(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"type": "string", "maxLength": 64, "anyOf": [{"format": "date-time"}, {"format": "date"}]})
}

/// An exclusion as it is written.
#[derive(Deserialize)]
pub(super) struct WrittenExclusion {
    start: String,
    end: String,
}

impl WrittenExclusion {
    /// Turns its days into instants.
    pub(super) fn read(&self, zone: &TimeZone) -> Result<Exclusion, String> {
        match (instant(&self.start, 0, zone), instant(&self.end, 1, zone)) {
            (Ok(start), Ok(end)) => Ok(Exclusion { start: Time(start), end: Time(end) }),
            (Err(error), _) | (_, Err(error)) => Err(format!(
                "exclusions need days such as 2026-12-24, or times such as 2026-12-24T12:00:00Z: {error}"
            )),
        }
    }
}

/// Reads a time. For a day, it returns the midnight so many days later.
fn instant(text: &str, days: i8, zone: &TimeZone) -> Result<Timestamp, jiff::Error> {
    if text.len() != "2026-12-24".len() {
        return text.parse();
    }
    Ok(text.parse::<Date>()?.checked_add(days.days())?.to_zoned(zone.clone())?.timestamp())
}

/// How often a plan runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum Repeat {
    /// Run once.
    #[default]
    Once,
    /// Start a run each time a window opens, if the previous run has ended. This value needs windows with gaps between them, and excludes
    /// KeepCordoned.
    EachWindow,
    /// Start a run whenever a node matches nodes.when, or is older than afterDrain.kubeletVersion. If the plan has windows, one must be
    /// open. See docs/reference/drainplan.md#standing-plans.
    WhenNeeded,
}

/// What happens to nodes that are being drained when a window ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum OnWindowEnd {
    /// Uncordon these nodes, and drain them again in the next window. A drain starts only if timeouts.node fits into the rest of the
    /// window.
    #[default]
    #[serde(alias = "Return")]
    Uncordon,
    /// Continue until these nodes are done. Drains start until the window closes.
    Finish,
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::api::DrainPlanSpec;

    #[test]
    fn days_are_whole_days_in_the_time_zone_of_the_window() {
        let spec = json!({"nodes": {"names": ["a"]}, "exclusions": [{"start": "2027-03-27", "end": "2027-03-28"}],
            "windows": [{"schedule": "0 22 * * SAT", "duration": "8h", "timeZone": "Europe/Berlin"}]});
        let spec: DrainPlanSpec = serde_json::from_value(spec).unwrap();
        assert_eq!(
            json!(spec.exclusions),
            json!([{"start": "2027-03-26T23:00:00Z", "end": "2027-03-28T22:00:00Z"}])
        );
    }
}
