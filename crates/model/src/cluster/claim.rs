//! Claims on nodes: the annotation that says which plan holds a node.

use std::fmt;

use jiff::{SignedDuration, Timestamp};

use super::Node;
use crate::api::words::instant;
use crate::api::{after, names};

/// How long the claim of a command lasts, and when the command renews it.
const LIFETIME: SignedDuration = SignedDuration::from_mins(3);
const RENEWAL: SignedDuration = SignedDuration::from_mins(1);

/// A claim on a node. The annotation is `<plan name>/<plan uid>/<run>/<since>`, and `/<expires>` if a command holds the node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Claim<'a> {
    pub plan: &'a str,
    pub uid: &'a str,
    pub run: &'a str,
    /// When the run started the node.
    pub since: &'a str,
    /// When the claim ends unless it is renewed. Only claims of commands end: nobody else knows whether a command still runs.
    pub expires: Option<Timestamp>,
}

impl<'a> Claim<'a> {
    /// Returns the claim on a node, if there is a valid one.
    #[must_use]
    pub fn on(node: &'a Node) -> Option<Self> {
        Self::parse(node.annotations.get(names::CLAIM)?)
    }

    /// Reads the value of the annotation.
    #[must_use]
    pub fn parse(value: &'a str) -> Option<Self> {
        let mut parts = value.split('/');
        let [plan, uid, run, since] = [parts.next()?, parts.next()?, parts.next()?, parts.next()?];
        let expires = parts.next().map(str::parse).transpose().ok()?;
        (parts.next().is_none() && !uid.is_empty()).then_some(Self { plan, uid, run, since, expires })
    }

    /// Returns the annotation's value for a new claim. `renewed` is the present time if a command makes the claim.
    #[must_use]
    pub fn value(plan: &str, uid: &str, run: i32, since: Timestamp, renewed: Option<Timestamp>) -> String {
        let expires = renewed.map(|now| after(now, LIFETIME));
        Claim { plan, uid, run: &run.to_string(), since: &instant(since), expires }.to_string()
    }

    /// Returns when the command that made the claim renews it.
    #[must_use]
    pub fn renew_at(&self) -> Option<Timestamp> {
        self.expires?.checked_sub(LIFETIME - RENEWAL).ok()
    }
}

impl fmt::Display for Claim<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}/{}/{}", self.plan, self.uid, self.run, self.since)?;
        self.expires.map_or(Ok(()), |expires| write!(f, "/{}", instant(expires)))
    }
}
