//! `pace.awaitReplacements`: what an owner holds back while it has fewer available pods than before the plan moved them.
//!
//! By name it holds back all nodes. With `pace.order: Fastest` that depends on how its replacements do:
//!
//! | the replacements | hold back |
//! | --- | --- |
//! | one is overdue, crashes, has no node, or is not created | all nodes |
//! | they are starting as usual | the nodes with pods of the owner |
//! | the same, and an earlier one has become available in this run | only these pods: their nodes start, and the other pods leave |

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use drainplan_model::api::{Message, MovedOwner, NodeReason, Then, after, compose};
use drainplan_model::cluster::{Node, Placement, Pod, Startup, Text};
use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::fault_on;
use crate::planner::pods::moved_owners;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::PlanState;

/// A replacement is overdue after twice the usual time of its owner's pods, and this much for its image.
const MARGIN: SignedDuration = SignedDuration::from_secs(30);

/// The nodes that replacements hold back.
#[derive(Debug, Default)]
pub struct Replacements {
    all: Option<Message>,
    /// Whether the awaited pods are starting, once a hold has needed to know.
    are_starting: OnceCell<bool>,
    nodes: HashMap<Text, Rc<ShortOwner>>,
}

/// An owner that holds back nodes.
#[derive(Debug)]
struct ShortOwner {
    owner: Arc<MovedOwner>,
    /// How many available pods it needs.
    awaited: i32,
    message: OnceCell<Message>,
}

impl Replacements {
    /// Checks the owners whose pods the plan has moved.
    pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Self {
        let mut held = Self::default();
        if !draft.plan.spec.awaits_replacements() || draft.state.moved.is_empty() {
            return held;
        }
        let mut is_too_new = false;
        for (owner, awaited) in short_owners(draft, ctx, &draft.state) {
            if owner.gone_since.is_some() {
                return Self { all: Some(describe(ctx, "this plan", owner, awaited)), ..Self::default() };
            }
            let pods = draft.plan.spec.is_fastest().then(|| Pods::of(draft, ctx, owner));
            let Some(pods) = pods.filter(|pods| pods.start_as_usual(ctx, awaited)) else {
                let why = describe(ctx, "this plan", owner, awaited);
                let why = if draft.plan.spec.is_fastest() { messages::unusual_start(&why) } else { why };
                return Self { all: Some(why), ..Self::default() };
            };
            // The node must be able to tell them from the replacements of its own pods, by their age.
            let are_older = pods.starting.iter().all(|pod| is_older(pod, ctx.now));
            is_too_new |= !are_older;
            // An operator reacts to the cordon, so its replica must be back before that.
            let only_pods_wait =
                are_older && owner.role_label.is_none() && pods.are_proven(draft, ctx, awaited);
            let holding =
                pods.starting.iter().chain(if only_pods_wait { &[][..] } else { &pods.available[..] });
            let short = Rc::new(ShortOwner { owner: Arc::clone(owner), awaited, message: OnceCell::new() });
            for node in holding.filter_map(|pod| pod.node.clone()) {
                held.nodes.entry(node).or_insert_with(|| Rc::clone(&short));
            }
        }
        if is_too_new {
            ctx.wake(Timestamp::from_second(ctx.now.as_second() + 1).unwrap_or(Timestamp::MAX));
        }
        held
    }

    /// Whether no node can start.
    pub fn hold_all(&self) -> bool {
        self.all.is_some()
    }

    /// Holds a node for the replacements of an owner.
    pub fn hold(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
        let own = || {
            let ShortOwner { owner, awaited, message } = &**self.nodes.get(&node.name)?;
            Some(message.get_or_init(|| describe(ctx, "this plan", owner, *awaited)).clone())
        };
        self.all.clone().or_else(own).map(|message| self.waiting(draft, ctx, message))
    }

    /// Returns a hold that ends when replacements are available. Their time counts only after the last node in progress has ended.
    pub fn waiting(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>, message: impl Into<Message>) -> Hold {
        let will_have = |(owner, awaited): (&Arc<MovedOwner>, i32)| {
            owner.gone_since.is_some() || ctx.explainer.will_have(&moved_owners::reference(owner), awaited)
        };
        let are_starting = || {
            draft.state.in_progress().next().is_some()
                || (ctx.waits_until(overdue_at(&draft.state, ctx))
                    && short_owners(draft, ctx, &draft.state).all(will_have))
        };
        let ends = Ends::by_itself_if(*self.are_starting.get_or_init(are_starting));
        Hold::new(NodeReason::AwaitingReplacements, Scope::NodeAndLater, ends, message)
    }
}

/// Says which pods an owner lacks after the evictions of a plan.
pub fn describe(ctx: &Context<'_>, plan: &str, owner: &MovedOwner, awaited: i32) -> Message {
    let lacks = if owner.gone_since.is_some() {
        compose!("{} {} was deleted, and may be created again", owner.kind, owner.name)
    } else if let Some((pod, label)) =
        moved_owners::without_role(ctx, owner).next().zip(owner.role_label.as_ref())
    {
        compose!(
            "{} is Ready, but its operator has not given it the label {label} yet (timeouts.operator)",
            pod.name
        )
    } else {
        ctx.explainer.lacks(&moved_owners::reference(owner), awaited)
    };
    compose!(
        "pods that {plan} moved are not back (pace.awaitReplacements), namespace {}: {}",
        owner.namespace,
        lacks
    )
}

/// The pods of an owner. Those that were broken before the run are left out.
struct Pods<'a> {
    owner: &'a str,
    available: Vec<&'a Pod>,
    starting: Vec<&'a Pod>,
    terminating: Vec<&'a Pod>,
}

impl<'a> Pods<'a> {
    fn of(draft: &PlanDraft<'_>, ctx: &'a Context<'_>, moved: &'a MovedOwner) -> Self {
        let owner = moved.uid.as_str();
        let mut pods = Self { owner, available: Vec::new(), starting: Vec::new(), terminating: Vec::new() };
        for pod in ctx.cluster.pods_of(owner).filter(|pod| !pod.finished_by_itself()) {
            if pod.terminating() {
                pods.terminating.push(pod);
            } else if moved_owners::is_available(ctx, pod, owner)
                && !moved_owners::awaits_role(ctx, moved, pod)
            {
                pods.available.push(pod);
            } else if is_of_run(draft, pod) {
                pods.starting.push(pod);
            }
        }
        pods
    }

    /// Returns how many more pods must be created.
    fn missing(&self, awaited: i32) -> usize {
        usize::try_from(awaited).unwrap_or(0).saturating_sub(self.available.len() + self.starting.len())
    }

    /// Returns how long a pod usually takes until it is available.
    fn usual(&self, ctx: &Context<'_>) -> Option<SignedDuration> {
        let ready = Startup::usual(ctx.cluster, self.available.iter().chain(&self.terminating).copied())?;
        Some(ready + moved_owners::min_ready(ctx.cluster, self.owner))
    }

    /// Whether nothing suggests that the owner will not get its pods. A StatefulSet creates a pod when the old one has ended.
    fn start_as_usual(&self, ctx: &Context<'_>, awaited: i32) -> bool {
        let is_in_time = |pod: &Pod| {
            let age = pod.created.map_or(SignedDuration::MAX, |created| ctx.now.duration_since(created));
            age < MARGIN || self.usual(ctx).is_none_or(|usual| age < usual * 2 + MARGIN)
        };
        let starts = |pod: &&Pod| pod.node.is_some() && ctx.explainer.is_starting(pod) && is_in_time(pod);
        let ends =
            |pod: &&&Pod| pod.deletion.is_some_and(|deletion| ctx.now.duration_since(deletion.at) < MARGIN);
        self.starting.iter().all(starts)
            && self.missing(awaited) <= self.terminating.iter().filter(ends).count()
    }

    /// Whether a node can afford to wait for them: they exist, pods of the owner have started in this run, and soon enough.
    fn are_proven(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>, awaited: i32) -> bool {
        self.missing(awaited) == 0
            && self.available.iter().any(|pod| is_of_run(draft, pod))
            && self.usual(ctx).is_some_and(|usual| usual <= draft.plan.spec.node_timeout().value() / 2)
    }
}

fn is_of_run(draft: &PlanDraft<'_>, pod: &Pod) -> bool {
    draft.state.started_at.is_none_or(|started| !is_older(pod, started))
}

/// Whether a pod was created in an earlier second. Objects have no finer times.
fn is_older(pod: &Pod, than: Timestamp) -> bool {
    pod.created.is_none_or(|created| created.as_second() < than.as_second())
}

/// Holds back the pods of a node that was started at `since`, while replacements from before that are not available.
pub fn hold_back_pods(draft: &PlanDraft<'_>, ctx: &Context<'_>, since: Timestamp, pods: &mut EvictablePods) {
    if !draft.plan.spec.is_fastest() || !draft.plan.spec.awaits_replacements() {
        return;
    }
    // A budget that refuses the eviction says more.
    for judged in pods.pods.iter_mut().filter(|judged| judged.judgement.verdict.code == 201) {
        let is_next = judged.is_free() && judged.pod.ready && !judged.pod.terminating();
        let owner = if is_next { judged.judgement.owner.as_ref() } else { None };
        let Some(owner) = owner.and_then(|owner| draft.state.moved.get(&owner.uid)) else { continue };
        let is_awaited =
            |pod: &&Pod| is_older(pod, since) && pod.node.is_some() && pod.node != judged.pod.node;
        let awaited = moved_owners::awaited_pods(ctx, owner)
            .and_then(|_| Pods::of(draft, ctx, owner).starting.into_iter().find(is_awaited));
        if let Some(awaited) = awaited {
            judged.set_wait(ctx.explainer.behind_replacement(&judged.pod, awaited));
        }
    }
}

/// Returns when the replacements have had their time to start. It counts from the end of the last node, not from the creation of a
/// pod: a pod that is deleted every few minutes is always young.
pub fn overdue_at(state: &PlanState, ctx: &Context<'_>) -> Timestamp {
    let ended = state.nodes.values().filter_map(|node| node.finished_at);
    let released =
        state.yielded.iter().map(|node| node.at.0).chain(state.unanswered.iter().map(|node| node.at.0));
    let since = ended.chain(released).chain(state.started_at).max().unwrap_or(ctx.now);
    let min_ready = state.moved.keys().map(|owner| moved_owners::min_ready(ctx.cluster, owner)).max();
    let time = ctx.settings.thresholds.starting.saturating_add(min_ready.unwrap_or_default());
    after(since, time)
}

/// Returns the owners with too few available pods, and how many each needs.
pub fn short_owners<'r>(
    draft: &'r PlanDraft<'_>,
    ctx: &'r Context<'_>,
    evicting: &'r PlanState,
) -> impl Iterator<Item = (&'r Arc<MovedOwner>, i32)> {
    let cordoned = cordoned_for(draft, ctx);
    let owners = evicting.moved.values();
    let short = owners.filter_map(|owner| Some((owner, moved_owners::awaited_pods(ctx, owner)?)));
    short.filter(move |(owner, awaited)| {
        let is_caused_here = waits_for_this_plan(ctx, &cordoned, owner, *awaited)
            || waits_on_sick_nodes(draft, ctx, owner, *awaited);
        owner.gone_since.is_some() || !is_caused_here
    })
}

/// Whether the missing pods are those on the sick nodes that the plan is about to drain. Only that drain helps them.
fn waits_on_sick_nodes(draft: &PlanDraft<'_>, ctx: &Context<'_>, owner: &MovedOwner, awaited: i32) -> bool {
    let spec = &draft.plan.spec;
    if !spec.nodes.watches_faults() {
        return false;
    }
    let unready =
        ctx.cluster.pods_of(&owner.uid).filter(|pod| !pod.ready && !pod.finished() && !pod.terminating());
    let nodes = unready.filter_map(|pod| ctx.cluster.node(pod.node.as_ref()?));
    let sick = nodes.filter(|node| draft.is_pending(&node.name) && fault_on(spec, node).is_some()).count();
    i32::try_from(sick).unwrap_or(i32::MAX)
        >= awaited.saturating_sub(moved_owners::available(ctx, &owner.uid))
}

/// Returns the nodes that are cordoned for the plan: those in progress, and those that it left cordoned.
fn cordoned_for(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> BTreeSet<Text> {
    let in_progress = draft.state.in_progress().map(|(name, _)| name);
    let claimed = ctx.found.claimed.get(draft.uid()).into_iter().flatten();
    // The pods of a node that is about to be uncordoned will start again.
    let uncordons = draft.plan.spec.then() == Some(Then::Uncordon);
    let claimed =
        claimed.filter(|name| !uncordons || !draft.state.node(name).is_some_and(|state| state.was_done()));
    let is_kept = |node: &&Arc<Node>| keepers::is_kept_by(node, draft.name());
    let kept = ctx.cluster.marked_nodes().filter(is_kept).map(|node| &node.name);
    in_progress.chain(claimed).chain(kept).cloned().collect()
}

/// Whether the missing pods fit only nodes that this plan has cordoned. Then the plan would wait for itself.
fn waits_for_this_plan(
    ctx: &Context<'_>,
    cordoned: &BTreeSet<Text>,
    owner: &MovedOwner,
    awaited: i32,
) -> bool {
    if ctx.cluster.count_pods_of(&owner.uid).unbound == 0 {
        return false;
    }
    let missing = awaited.saturating_sub(moved_owners::available(ctx, &owner.uid));
    let is_unscheduled = |pod: &&Pod| pod.finds_no_node() && !pod.terminating();
    let pods = ctx.cluster.pods_of(&owner.uid).map(AsRef::as_ref).filter(is_unscheduled);
    let ours = pods.filter(|pod| fits_only(ctx, cordoned, pod)).count();
    i32::try_from(ours).unwrap_or(i32::MAX) >= missing
}

fn fits_only(ctx: &Context<'_>, cordoned: &BTreeSet<Text>, pod: &Pod) -> bool {
    let placement = pod.placement.as_deref();
    let admits =
        |node: &Node| &*node.ready == "True" && placement.is_none_or(|placement| placement.admits(node));
    let is_open = |node: &Node| !node.unschedulable || placement.is_some_and(Placement::tolerates_cordon);
    let mut ours = cordoned.iter().filter_map(|name| ctx.cluster.node(name));
    let mut others = ctx.cluster.nodes().filter(|node| !cordoned.contains(&node.name));
    !others.any(|node| is_open(node) && admits(node)) && ours.any(|node| admits(node))
}
