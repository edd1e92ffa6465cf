//! The order in which pending nodes start.
//!
//! The retry of a node that stops the plan comes first. In an upgrade the control plane follows, and a canary is a node without broken pods. Sick nodes go before routine work.
//! Each node gets its first try with an operator before any gets a second. Nodes
//! whose last drain has failed come late, the latest failure last, and so do nodes that were uncordoned to resolve a deadlock. Then the
//! domain in progress counts. With a selector, a worker is rebooted before the first control-plane node.
//! Nodes with the primary of a database follow the others, so that the database switches
//! over once. Among nodes that are equal in all this, `pace.order` decides.

use std::cell::OnceCell;

use drainplan_explain::budget;
use drainplan_model::api::WaitFor;
use drainplan_model::cluster::Text;
use foldhash::{HashMap, HashSet};
use jiff::Timestamp;

use super::{canaries, domains, upgrades};
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::needs::selection::fault_on;
use crate::planner::pods::silent_operators;
use crate::planner::stored::last_result;

/// Nodes of a lower class start first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(clippy::struct_excessive_bools, reason = "each field is a rule of its own")]
pub struct Class {
    follows_retry: bool,
    follows_control_plane: bool,
    is_doubtful_canary: bool,
    is_routine: bool,
    unanswered_tries: i32,
    failed_at: Option<Timestamp>,
    yielded: Option<usize>,
    is_in_other_domain: bool,
    follows_first_worker: bool,
    has_primary: bool,
}

/// What counts more than `pace.order`.
#[derive(Default)]
pub struct Precedence {
    domain: Option<(String, Text)>,
    chooses_canary: bool,
    awaits_first_worker: bool,
    /// When the last drain of a pending node has failed.
    failed: HashMap<Text, Timestamp>,
    /// The pending nodes with the primary of a database. Finding them takes a look at each PDB, and few decisions ask.
    primaries: OnceCell<HashSet<Text>>,
}

impl Precedence {
    /// Looks at the nodes that the plan has started.
    pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>, has_slot: bool) -> Self {
        Self {
            domain: domains::current_domain(draft, ctx),
            chooses_canary: has_slot && canaries::is_chosen_next(draft, ctx),
            awaits_first_worker: awaits_first_worker(draft, ctx),
            failed: failed_before(draft, ctx),
            primaries: OnceCell::new(),
        }
    }

    fn primaries(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>) -> &HashSet<Text> {
        self.primaries.get_or_init(|| nodes_with_primaries(draft, ctx))
    }

    /// Returns the class of a node.
    pub fn class(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> Class {
        let spec = &draft.plan.spec;
        Class {
            follows_retry: draft.findings.stops.is_empty()
                || !(ctx.found.failures.contains_key(node) || ctx.found.unhealthy.contains_key(node)),
            follows_control_plane: !upgrades::goes_first(&draft.plan.spec, ctx, node),
            is_doubtful_canary: self.chooses_canary && canaries::is_doubtful(ctx, node),
            is_routine: spec.nodes.watches_faults()
                && ctx.cluster.node(node).is_none_or(|node| fault_on(spec, node).is_none()),
            unanswered_tries: ctx.cluster.node(node).map_or(0, |node| silent_operators::tries(draft, node)),
            failed_at: self.failed.get(node).copied(),
            yielded: draft.state.yielded.iter().position(|yielded| *yielded.name == **node),
            is_in_other_domain: domains::is_in_other_domain(ctx, self.domain.as_ref(), node),
            follows_first_worker: self.awaits_first_worker && ctx.cluster.is_control_plane(node),
            has_primary: self.primaries(draft, ctx).contains(node),
        }
    }

    /// Returns the pending nodes by class, if there are several classes.
    pub fn other_order(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Vec<Text>> {
        let mut members = ctx.cluster.control_plane_nodes().map(|member| &member.name);
        let has_first =
            members.any(|name| upgrades::goes_first(&draft.plan.spec, ctx, name) && draft.is_pending(name));
        let has_last = !draft.state.yielded.is_empty()
            || !draft.state.unanswered.is_empty()
            || !self.failed.is_empty()
            || !self.primaries(draft, ctx).is_empty();
        if self.domain.is_none()
            && !has_first
            && draft.findings.stops.is_empty()
            && !has_last
            && !self.chooses_canary
            && !self.awaits_first_worker
            && !draft.plan.spec.nodes.watches_faults()
        {
            return None;
        }
        let mut nodes: Vec<&Text> = draft.pending_nodes().collect();
        nodes.sort_by_cached_key(|node| {
            (self.class(draft, ctx, node), draft.targets.selection.position(node))
        });
        Some(nodes.into_iter().cloned().collect())
    }
}

/// Whether no worker of this run has shown yet that the new kernel boots. After that, control-plane nodes get their usual turn.
fn awaits_first_worker(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let spec = &draft.plan.spec;
    spec.nodes.selector.is_some()
        && spec.wait_for() == WaitFor::Reboot
        && ctx.cluster.control_plane_nodes().any(|member| draft.is_pending(&member.name))
        && !draft
            .state
            .nodes
            .iter()
            .any(|(name, state)| state.was_done() && !ctx.cluster.is_control_plane(name))
}

fn nodes_with_primaries(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> HashSet<Text> {
    if draft.plan.spec.nodes.selector.is_none() {
        return HashSet::default();
    }
    let primaries = ctx.cluster.budgets().filter_map(|budget| {
        budget::primary(ctx.cluster, budget).or_else(|| budget::only_instance(ctx.cluster, budget))
    });
    primaries.filter_map(|pod| pod.node.clone()).filter(|node| draft.is_pending(node)).collect()
}

/// Reads from the pending nodes when their last drain has failed. Otherwise the same nodes could end each run before the others start.
fn failed_before(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> HashMap<Text, Timestamp> {
    let has_failures = draft.state.last.as_ref().is_some_and(|last| last.node_counts.failed > 0);
    if !has_failures && !draft.plan.spec.is_standing() {
        return HashMap::default();
    }
    let nodes = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
    nodes
        .filter_map(|node| Some((node.name.clone(), last_result::failed_drain(node, draft.name())?)))
        .collect()
}
