//! A case: one test of the shipped programs, in its own namespace and on its own nodes.

use std::panic::AssertUnwindSafe;
use std::time::Duration;

use anyhow::{Result, anyhow, bail};
use futures::FutureExt as _;
use futures::future::BoxFuture;
use harness::schedule::Need;
use harness::{CaseEnv, dump};
use tokio::time::timeout;

use crate::runner::{Seat, Test};

const TIMEOUT: Duration = Duration::from_mins(15);
const SLOW_TIMEOUT: Duration = Duration::from_mins(30);

/// One end-to-end case.
pub struct Case {
    pub name: &'static str,
    pub need: Need,
    /// Whether the case runs with --slow only.
    pub slow: bool,
    /// Options of `e2e/testbed up`, for a control plane of its own.
    pub options: &'static [&'static str],
    pub run: fn(CaseEnv) -> BoxFuture<'static, Result<()>>,
}

impl Case {
    /// The names of the case's namespace and nodes begin with `prefix`.
    pub fn into_test(self, prefix: String) -> Test {
        let (name, need, slow) = (self.name, self.need, self.slow);
        Test { group: "cases", slow, ..Test::new(name, need, |seat| Box::pin(self.run_on(seat, prefix))) }
    }

    /// Runs the case until its timeout. The error of a failed case shows its objects and the logs.
    async fn run_on(self, seat: &Seat, prefix: String) -> Result<()> {
        let env = CaseEnv::new(seat.installation_with(self.options).await?, &prefix).await?;
        let limit = if self.slow { SLOW_TIMEOUT } else { TIMEOUT };
        let whole = async {
            (self.run)(env.clone()).await?;
            if self.need == Need::Own { Ok(()) } else { env.nodes_are_released().await }
        };
        let result = match timeout(limit, AssertUnwindSafe(whole).catch_unwind()).await {
            Ok(Ok(result)) => result.and_then(|()| env.ensure_all_compared(self.name)),
            Ok(Err(_)) => Err(anyhow!("the case panicked")),
            Err(_) => Err(anyhow!("the case did not end within {} s", limit.as_secs())),
        };
        match result {
            Ok(()) => Ok(()),
            Err(error) => bail!("{error:#}\n{}", dump(&env).await),
        }
    }
}

macro_rules! case {
    ($name:ident, $need:ident, $slow:literal) => {
        crate::cases::case::Case {
            name: stringify!($name),
            need: harness::schedule::Need::$need,
            slow: $slow,
            options: &[],
            run: |env| Box::pin($name(env)),
        }
    };
}

/// A case that shares its control plane with others.
macro_rules! shared {
    ($name:ident) => {
        crate::cases::case::case!($name, Shared, false)
    };
}

/// A case that would disturb other cases, but leaves its control plane in working order.
macro_rules! alone {
    ($name:ident) => {
        crate::cases::case::case!($name, Alone, false)
    };
}

/// A case with a new control plane of its own.
macro_rules! own {
    ($name:ident) => {
        crate::cases::case::case!($name, Own, false)
    };
}

/// A case of `make test-slow`, with a control plane of its own.
macro_rules! slow {
    ($name:ident) => {
        crate::cases::case::case!($name, Own, true)
    };
}

pub(crate) use {alone, case, own, shared, slow};
