//! An event that waits to be sent, and the Event object that it becomes.

use drainplan_model::api::visible_line;
use drainplan_model::api::words::shorten;
use drainplan_planner::planner::{PlanEvent, Severity};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::ObjectReference;
use k8s_openapi::api::events::v1::Event;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{MicroTime, ObjectMeta};

use super::series::Series;

/// `reportingController` of every event.
const REPORTER: &str = "drainplan.dev/controller";
/// Namespace for events on cluster-scoped objects.
const CLUSTER_NAMESPACE: &str = "default";
/// Maximum length of a note, in bytes.
const NOTE_LIMIT: usize = 1024;
/// The bytes of a name that leave room for the time in the 58 that the server keeps of a `generateName`.
const PREFIX_LIMIT: usize = 42;
/// Maximum length of `reportingInstance`, in bytes.
const INSTANCE_LIMIT: usize = 128;

/// An event in the queue.
pub struct QueuedEvent {
    /// The object that the event is about. With the object's uid, `kubectl describe` finds the event.
    pub regarding: ObjectReference,
    pub event: PlanEvent,
    /// `None` for an event that is written only once.
    pub series: Option<Series>,
}

impl QueuedEvent {
    /// Returns the Event object, within the limits of the API server. `instance` is the name of this replica.
    pub fn to_object(&self, instance: &str, now: Timestamp) -> Event {
        let Self { regarding, event, .. } = self;
        Event {
            metadata: ObjectMeta {
                generate_name: Some(generate_name(regarding.name.as_deref().unwrap_or("drainplan"), now)),
                namespace: Some(self.namespace().to_owned()),
                ..ObjectMeta::default()
            },
            event_time: Some(MicroTime(now)),
            reporting_controller: Some(REPORTER.to_owned()),
            reporting_instance: Some(shorten(instance.to_owned(), INSTANCE_LIMIT)),
            regarding: Some(regarding.clone()),
            type_: Some(event_type(event.severity).to_owned()),
            reason: Some(event.reason.to_owned()),
            action: Some(event.action.to_owned()),
            note: Some(shorten(visible_line(&event.note).into_owned(), NOTE_LIMIT)),
            ..Event::default()
        }
    }

    /// Returns the namespace of the Event object.
    pub fn namespace(&self) -> &str {
        self.regarding.namespace.as_deref().unwrap_or(CLUSTER_NAMESPACE)
    }

    /// Describes the event for the log, which is the only trace of a lost one.
    pub fn log_line(&self) -> String {
        let kind = self.regarding.kind.as_deref().unwrap_or("object");
        let name = self.regarding.name.as_deref().unwrap_or("without a name");
        format!("{} of {kind} {name}: {}", self.event.reason, self.event.note)
    }
}

const fn event_type(severity: Severity) -> &'static str {
    match severity {
        Severity::Normal => "Normal",
        Severity::Warning => "Warning",
    }
}

/// Returns a `generateName` for an object's name. The server accepts only a valid name with a dash at its end.
///
/// It has the time, because `kubectl describe` leaves events of this API in the order of their names.
fn generate_name(name: &str, now: Timestamp) -> String {
    let start = name.get(..name.floor_char_boundary(PREFIX_LIMIT)).unwrap_or_default();
    format!("{}-{:014x}-", start.trim_end_matches(['.', '-']), now.as_microsecond())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_names_are_valid_and_in_the_order_of_time() {
        let long = format!("{}.example.com", "a".repeat(41));
        let [first, second] =
            [15, 16].map(|micros| generate_name(&long, Timestamp::from_microsecond(micros).unwrap()));
        assert_eq!(first, format!("{}-0000000000000f-", "a".repeat(41)));
        assert!(first < second);
    }

    #[test]
    fn cuts_a_long_note_between_characters() {
        let note = "é".repeat(600);
        let short = shorten(note, NOTE_LIMIT);
        assert!(short.len() <= NOTE_LIMIT && short.ends_with("é …"), "{}", short.len());
        assert_eq!(shorten("short".to_owned(), NOTE_LIMIT), "short");
        assert_eq!(shorten("x".repeat(NOTE_LIMIT), NOTE_LIMIT).len(), NOTE_LIMIT);
    }
}
