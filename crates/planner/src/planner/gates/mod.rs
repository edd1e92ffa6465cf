//! May this node go on now? Each gate answers for one cause, and [`GATES`] has their order.
//!
//! `docs/development/recipes.md` says how to add a gate.

pub mod blocked_pods;
pub mod canary;
pub mod capacity;
pub mod check_queries;
pub mod checks;
pub mod clock;
pub mod control_plane;
pub mod daemon_budgets;
pub mod domain;
pub mod earlier_jobs;
pub mod karpenter;
pub mod kured;
pub mod lasting_room;
pub mod load_balancers;
pub mod maintainable;
pub mod members;
pub mod needed_node;
pub mod new_nodes;
pub mod other_plans;
pub mod predictions;
pub mod replacements;
pub mod round;
pub mod shared_checks;
pub mod signal;
pub mod slots;
pub mod soak;
pub mod spare_room;
pub mod stops;
pub mod unavailable;
pub mod unmodelled_pods;
pub mod version_skew;
pub mod window;

use drainplan_model::cluster::Node;

use self::replacements::Replacements;
use self::round::Round;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::{Ends, Hold, Moment};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::order::precedence::Precedence;

/// A gate: its name in `docs/reference/drainplan.md#gates`, when it is asked, and how.
pub struct Gate(
    #[allow(dead_code, reason = "a test compares the names with the manual")] pub &'static str,
    &'static [Moment],
    Ask,
);

enum Ask {
    /// Once in a decision, for all nodes of a plan.
    Once(fn(&PlanDraft<'_>, &Context<'_>) -> Option<Hold>),
    EachNode(fn(&mut Case<'_, '_>) -> Option<Hold>),
}

/// What a gate is asked about.
struct Case<'c, 'a> {
    draft: &'c PlanDraft<'c>,
    ctx: &'c Context<'a>,
    round: &'c mut Round<'a>,
    node: &'c Node,
    moment: Moment,
    /// The pods of the node, once a gate has judged them.
    pods: Option<EvictablePods>,
}

/// All gates. The first one that holds a node is reported.
///
/// The soak comes late, because other reasons say more. The checks follow it, because their timeout counts only while nothing else
/// holds the plan. The search for room takes longest, so only the end of a window comes after it. That hold ends by itself, and would
/// stop the idle time of a plan that a later gate holds.
#[rustfmt::skip]
#[allow(clippy::enum_glob_use, reason = "a gate takes one line")]
pub const GATES: &[Gate] = { use {Ask::*, Moment::*}; &[
    Gate("nodes.when", &[Choice], EachNode(|c| signal::hold(c.draft, c.node))),
    Gate("in use by others", &[Preflight, Rehearsal, Choice, Maintenance], EachNode(|c| unavailable::held_by_others(c.draft, c.ctx, c.node, c.moment))),
    Gate("maintainable", &[Preflight, Choice], EachNode(|c| maintainable::hold(c.draft, c.ctx, c.node))),
    Gate("reboot needed", &[Choice], EachNode(|c| maintainable::needs_no_reboot(c.draft, c.ctx, c.node))),
    Gate("Karpenter", &[Preflight, Choice], EachNode(|c| karpenter::hold(c.draft, c.ctx, c.node, c.moment))),
    Gate("blocked pods", &[Preflight, Choice], EachNode(|c| blocked_pods::hold(c.draft, c.ctx, c.node, &mut c.pods))),
    Gate("reboot component", &[Choice], EachNode(|c| maintainable::lacks_component(c.draft, c.ctx, c.node))),
    Gate("clock", &[Rehearsal, Queue, Start], EachNode(|c| clock::hold(c.ctx))),
    Gate("bad update", &[Queue, Start, Maintenance], EachNode(|c| stops::hold(c.draft, c.ctx, c.node))),
    Gate("new nodes", &[Queue, Start], EachNode(|c| new_nodes::hold(c.draft, c.ctx, c.round.in_progress.len()))),
    Gate("control plane", &[Preflight, Queue, Start, Maintenance], EachNode(|c| control_plane::hold(c.draft, c.ctx, c.node))),
    Gate("version skew", &[Preflight, Queue, Start], EachNode(|c| version_skew::hold(c.draft, c.ctx, c.node, c.round.member.as_ref(), c.moment))),
    Gate("earlier work", &[Rehearsal, Queue, Start], EachNode(|c| c.round.earlier_work(c.draft, c.ctx, c.node, c.moment))),
    Gate("canary", &[Queue, Start], EachNode(|c| canary::hold(c.draft, c.ctx, c.node))),
    Gate("topology", &[Queue, Start], EachNode(|c| domain::hold(c.draft, c.ctx, c.node, &c.round.in_progress))),
    Gate("cordon limits", &[Rehearsal, Queue, Start], EachNode(|c| slots::cordon_limits(c.draft, c.ctx, c.node, &c.round.in_progress, c.moment))),
    Gate("node health", &[Rehearsal, Queue, Start], EachNode(|c| if stops::is_repair(c.draft, c.ctx, c.node) { None } else { c.draft.findings.health.hold(c.node) })),
    Gate("replacements", &[Queue, Start], EachNode(|c| c.round.replacements.hold(c.draft, c.ctx, c.node))),
    Gate("DaemonSet budgets", &[Preflight, Start, Maintenance], EachNode(|c| daemon_budgets::hold(c.draft, c.ctx, c.node, c.moment))),
    Gate("status size", &[Start], EachNode(|c| c.round.space_in_status(c.draft, c.ctx, c.node))),
    Gate("stranded pods", &[Preflight], EachNode(|c| blocked_pods::without_room(c.draft, c.ctx, c.node, c.pods.as_mut()?))),
    Gate("Jobs", &[Rehearsal, Start], Once(earlier_jobs::hold)),
    Gate("soak", &[Start], Once(soak::hold)),
    Gate("members", &[Start, Maintenance], EachNode(|c| members::hold(c.draft, c.ctx, c.node))),
    Gate("checks", &[Start], Once(checks::hold_start)),
    Gate("other plans", &[Start], EachNode(|c| c.round.other_plans(c.draft, c.ctx, c.node))),
    Gate("lasting capacity", &[Preflight, Start], EachNode(|c| c.round.lasting_room.hold(c.draft, c.ctx, c.node, c.moment))),
    Gate("capacity", &[Start], EachNode(|c| c.round.capacity(c.draft, c.ctx, c.node))),
    Gate("window", &[Queue, Start], EachNode(|c| window::hold(c.draft, c.ctx))),
    Gate("load balancers", &[Start], EachNode(|c| load_balancers::hold(c.draft, c.ctx, c.node, c.round.in_progress.len()))),
]};

/// Begins the starts of a decision. Asks the gates that answer for all nodes, if a slot is free.
pub fn begin<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>, has_slot: bool) -> Round<'a> {
    let mut round = Round { precedence: Precedence::of(draft, ctx, has_slot), ..Round::default() };
    if has_slot {
        round.replacements = Replacements::of(draft, ctx);
        let ask = |Gate(_, _, ask): &Gate| if let Ask::Once(ask) = ask { ask(draft, ctx) } else { None };
        round.answers = GATES.iter().map(ask).collect();
    }
    round
}

/// Returns the first hold of a node, and its pods if a gate has judged them. A rehearsal passes over those that time alone ends.
pub fn ask<'a>(
    draft: &PlanDraft<'_>,
    ctx: &Context<'a>,
    round: &mut Round<'a>,
    node: &Node,
    moment: Moment,
) -> (Option<Hold>, Option<EvictablePods>) {
    let mut case = Case { draft, ctx, round, node, moment, pods: None };
    let mut gates = GATES.iter().enumerate().filter(|(_, Gate(_, moments, _))| moments.contains(&moment));
    let hold = gates.find_map(|(row, Gate(_, _, ask))| {
        let hold = match ask {
            Ask::Once(ask) => case.round.answers.get(row).map_or_else(|| ask(draft, ctx), Clone::clone),
            Ask::EachNode(ask) => ask(&mut case),
        };
        hold.filter(|hold| moment != Moment::Rehearsal || hold.ends > Ends::ByItself)
    });
    (hold, case.pods)
}

/// Returns the first hold of a node that is not about to be started.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, moment: Moment) -> Option<Hold> {
    ask(draft, ctx, &mut Round::default(), node, moment).0
}
