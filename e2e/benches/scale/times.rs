//! How long measurements last, and how long they wait.

use std::time::Duration;

/// For how long pods are updated while there is no plan.
pub const UPDATING: Duration = Duration::from_secs(30);
/// Timeouts for the start of the controller, and for the drain.
pub const MAX_START: Duration = Duration::from_mins(5);
