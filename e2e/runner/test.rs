//! A test that needs a control plane.

use anyhow::Result;
use futures::future::LocalBoxFuture;
use harness::schedule::Need;

use super::pool::Seat;

/// The body of a test.
type Run = Box<dyn for<'s> FnOnce(&'s Seat) -> LocalBoxFuture<'s, Result<()>> + Send>;

/// A test that needs a control plane.
pub struct Test {
    pub name: String,
    /// A name that selects all tests of this kind, such as `situations`.
    pub group: &'static str,
    pub need: Need,
    /// Whether the test runs with --slow only.
    pub slow: bool,
    /// Whether `make test` runs it.
    pub is_first_tier: bool,
    pub run: Run,
}

impl Test {
    /// Creates a test that is in no group, and not slow.
    pub fn new(
        name: impl Into<String>,
        need: Need,
        run: impl for<'s> FnOnce(&'s Seat) -> LocalBoxFuture<'s, Result<()>> + Send + 'static,
    ) -> Self {
        Self { name: name.into(), group: "", need, slow: false, is_first_tier: false, run: Box::new(run) }
    }
}
