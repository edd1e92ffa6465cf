//! Which cordons a plan may lift, and which nodes it leaves alone. `docs/reference/drainplan.md#which-nodes-stay-cordoned` has the table.

use drainplan_model::api::{DrainPlan, NodeSignal, Then, WhenCordoned};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;

use super::selection::shows;
use crate::planner::stored::keepers::{self, Keeper};
use crate::planner::stored::last_result;

/// A plan or a command that takes a node.
#[derive(Clone, Copy)]
pub struct Claimant<'a> {
    pub plan: &'a DrainPlan,
    pub node: &'a Node,
}

impl<'a> Claimant<'a> {
    /// Whether its success can end the cordon of a keeper. The node must also be healthy then, and without the signal.
    #[must_use]
    pub(in crate::planner) fn may_lift(self, keeper: &Keeper<'_>) -> bool {
        match keeper {
            Keeper::Foreign => false,
            Keeper::Command => self.names_node(),
            Keeper::Plan { plan, since } => {
                let is_newer = self.is_command() || since.is_none_or(|since| self.was_created_after(since));
                self.is(plan) || (is_newer && (self.names_node() || self.is_single_plan()))
            }
            Keeper::Signal { signals, .. } if signals.is_empty() => false,
            Keeper::Signal { plan, since, signals } => {
                self.is(plan)
                    || self.is_retry_after(*since)
                    || signals.iter().any(|signal| self.repairs(signal))
            }
            Keeper::Failure { plan, since } => self.tries_again(plan) || self.is_retry_after(*since),
        }
    }

    /// Whether a person has created the plan for this node after its failure.
    pub(in crate::planner) fn retries_failure(self) -> bool {
        let is_retried =
            |keeper| matches!(keeper, Keeper::Failure { since, .. } if self.is_retry_after(since));
        self.plan.spec.then() == Some(Then::Uncordon) && keepers::of(self.node).into_iter().any(is_retried)
    }

    /// Whether its success can uncordon the node.
    #[must_use]
    pub fn may_uncordon(self) -> bool {
        keepers::of(self.node).iter().all(|keeper| self.may_lift(keeper))
    }

    /// Whether the plan leaves the node alone because of its cordon.
    #[must_use]
    pub fn skips(self) -> bool {
        self.yields_to().is_some()
    }

    /// Returns the keeper for whose sake the plan does not take an unclaimed node.
    pub(in crate::planner) fn yields_to(self) -> Option<Keeper<'a>> {
        if Claim::on(self.node).is_some() {
            return None;
        }
        let spec = &self.plan.spec;
        keepers::of(self.node).into_iter().find(|keeper| match keeper {
            Keeper::Foreign | Keeper::Command => spec.skips_cordoned(),
            Keeper::Signal { plan, .. }
                if self.is(plan) && last_result::failed_drain(self.node, plan).is_some() =>
            {
                false
            }
            Keeper::Signal { signals, .. }
                if signals.iter().any(|signal| self.repairs(signal) && shows(self.node, signal)) =>
            {
                spec.nodes.when_cordoned == Some(WhenCordoned::Skip)
            }
            Keeper::Plan { plan, .. } | Keeper::Signal { plan, .. } => {
                spec.skips_cordoned() || (spec.repeats() && !self.is(plan))
            }
            Keeper::Failure { .. } => (spec.skips_cordoned() || spec.repeats()) && !self.may_lift(keeper),
        })
    }

    fn is(self, plan: &str) -> bool {
        self.plan.metadata.name.as_deref() == Some(plan)
    }

    /// Whether it is the plan whose maintenance has failed. A plan that has lost its maintenance by an edit would succeed at once,
    /// although the overdue reboot may still come.
    fn tries_again(self, plan: &str) -> bool {
        self.is(plan) && self.plan.spec.has_maintenance()
    }

    /// Whether it is a plan with `repeat: Once`, and no command.
    fn is_single_plan(self) -> bool {
        !self.plan.spec.repeats() && !self.is_command()
    }

    fn is_command(self) -> bool {
        self.plan.spec.pods.as_ref().is_some_and(|pods| pods.is_command)
    }

    fn was_created_after(self, event: Timestamp) -> bool {
        self.plan.metadata.creation_timestamp.as_ref().is_some_and(|created| created.0 >= event)
    }

    /// Whether a person has asked for this very node. The names in a repeating plan were written before anything happened to it.
    fn names_node(self) -> bool {
        let nodes = &self.plan.spec.nodes;
        !self.plan.spec.repeats()
            && !nodes.are_found_by_labels
            && nodes.names.iter().any(|name| **name == *self.node.name)
    }

    /// Whether a person has created the plan for this node after something has happened.
    pub(in crate::planner) fn is_retry_after(self, event: Timestamp) -> bool {
        self.is_single_plan() && self.names_node() && self.was_created_after(event)
    }

    /// Whether the plan has a maintenance for a signal.
    fn repairs(self, signal: &NodeSignal) -> bool {
        let key = (&signal.condition, &signal.taint, &signal.label);
        self.plan.spec.has_maintenance()
            && self.plan.spec.nodes.when.iter().any(|own| (&own.condition, &own.taint, &own.label) == key)
    }
}
