//! A case: one numbered test of the shipped programs, in its own namespace and on its own nodes.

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
    pub number: u16,
    pub name: &'static str,
    pub need: Need,
    /// Whether the case runs with --slow only.
    pub slow: bool,
    /// Options of `e2e/testbed up`, for a control plane of its own.
    pub options: &'static [&'static str],
    pub run: fn(CaseEnv) -> BoxFuture<'static, Result<()>>,
}

impl Case {
    /// Returns the name of the test, such as `e2e_03_budget_that_never_allows`.
    fn title(&self) -> String {
        format!("e2e_{:02}_{}", self.number, self.name)
    }

    pub fn into_test(self) -> Test {
        let (title, need, slow) = (self.title(), self.need, self.slow);
        Test { group: "cases", slow, ..Test::new(title, need, |seat| Box::pin(self.run_on(seat))) }
    }

    /// Runs the case until its timeout. The error of a failed case shows its objects and the logs.
    async fn run_on(self, seat: &Seat) -> Result<()> {
        let env =
            CaseEnv::new(seat.installation_with(self.options).await?, &format!("e2e-{:02}", self.number))
                .await?;
        let limit = if self.slow { SLOW_TIMEOUT } else { TIMEOUT };
        let whole = async {
            (self.run)(env.clone()).await?;
            if self.need == Need::Own { Ok(()) } else { env.nodes_are_released().await }
        };
        let result = match timeout(limit, AssertUnwindSafe(whole).catch_unwind()).await {
            Ok(Ok(result)) => result.and_then(|()| env.ensure_all_compared(self.number)),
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
    ($number:literal, $name:ident, $need:ident, $slow:literal) => {
        crate::cases::case::Case {
            number: $number,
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
    ($number:literal, $name:ident) => {
        crate::cases::case::case!($number, $name, Shared, false)
    };
}

/// A case that would disturb other cases, but leaves its control plane in working order.
macro_rules! alone {
    ($number:literal, $name:ident) => {
        crate::cases::case::case!($number, $name, Alone, false)
    };
}

/// A case with a new control plane of its own.
macro_rules! own {
    ($number:literal, $name:ident) => {
        crate::cases::case::case!($number, $name, Own, false)
    };
}

/// A case of `make test-slow`, with a control plane of its own.
macro_rules! slow {
    ($number:literal, $name:ident) => {
        crate::cases::case::case!($number, $name, Own, true)
    };
}

pub(crate) use {alone, case, own, shared, slow};
