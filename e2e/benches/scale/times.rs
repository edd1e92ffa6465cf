//! How long measurements last, and how long they wait.

use std::time::Duration;

use anyhow::Result;
use jiff::Timestamp;
use serde_json::{Value, json};

/// For how long pods are updated while there is no plan.
pub const UPDATING: Duration = Duration::from_secs(30);
/// Timeouts for the start of the controller, and for the drain.
pub const MAX_START: Duration = Duration::from_mins(5);

/// Returns a window that does not open during the benchmark.
pub fn closed_window() -> Result<Value> {
    let opens = Timestamp::now().checked_add(Duration::from_hours(12))?;
    Ok(json!({"schedule": opens.strftime("0 %-H * * *").to_string(), "duration": "1h", "timeZone": "UTC"}))
}
