//! `pace.order: Fastest`: the next node is the one that its budgets let become empty soonest, with a head start for budgets that have
//! the longest remaining time. These would otherwise be left over, and move their pods in one wave after the other at the end.
//!
//! All times are estimates. They only choose among nodes that may start; the budgets themselves decide about each eviction.

use drainplan_model::api::NodePhase;
use drainplan_model::cluster::{Node, Pdb, Pod, PreStop, Startup, Text};
use foldhash::HashMap;

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;

/// The seconds until a pod is Ready, if none of its kind ever was.
const UNKNOWN_STARTUP: f64 = 20.0;
/// The head start for a pod of the budget with the longest remaining time, as a share of that budget's wave.
const HEAD_START: f64 = 0.3;

/// Pods that move in waves: those of a budget, or else those of an owner. Nothing makes the latter move in waves, but their nodes are
/// better not drained together either.
#[derive(Clone, Copy)]
enum DisruptionGroup<'a> {
    Budget(&'a Pdb),
    Owner(&'a Text),
}

type GroupKey<'a> = (&'a str, &'a str);

impl<'a> DisruptionGroup<'a> {
    fn of(ctx: &Context<'a>, pod: &'a Pod) -> Option<Self> {
        let budget = ctx.cluster.budgets_of(pod).next().map(|budget| Self::Budget(budget));
        budget.or_else(|| Some(Self::Owner(&ctx.cluster.workload_of(pod)?.uid)))
    }

    fn key(self) -> GroupKey<'a> {
        match self {
            Self::Budget(budget) => (&budget.namespace, &budget.name),
            Self::Owner(uid) => ("", uid),
        }
    }

    fn pods(self, ctx: &Context<'a>) -> Vec<&'a Pod> {
        let pods: Vec<&Pod> = match self {
            Self::Budget(budget) => ctx.cluster.pods_selected_by(budget).map(AsRef::as_ref).collect(),
            Self::Owner(uid) => ctx.cluster.pods_of(uid).map(AsRef::as_ref).collect(),
        };
        pods.into_iter().filter(|pod| !pod.finished()).collect()
    }
}

/// How the pods of a group move. Times are in seconds.
#[derive(Clone, Copy)]
struct Waves {
    /// How many pods go in one wave.
    spare: u32,
    /// From an eviction until the replacement is Ready.
    wave: f64,
    /// How many pods are on their way, and the time until the last of them is Ready.
    moving: u32,
    moving_for: f64,
}

impl Waves {
    fn of<'a>(ctx: &Context<'a>, group: DisruptionGroup<'a>) -> Self {
        let pods = group.pods(ctx);
        let startup = Startup::usual(ctx.cluster, pods.iter().copied());
        let startup = startup.map_or(UNKNOWN_STARTUP, |usual| usual.as_secs_f64()).max(1.0);
        // A pod with a fixed name is created again when the old one has ended.
        let stop = match pods.first().filter(|pod| !pod.name_is_generated).map(|pod| pod.pre_stop) {
            Some(PreStop::Pause(seconds)) => f64::from(seconds),
            _ => 0.0,
        };
        let present = || pods.iter().filter(|pod| !pod.terminating());
        let (spare, expected) = match group {
            DisruptionGroup::Budget(Pdb { status, .. }) => {
                (status.expected_pods.saturating_sub(status.desired_healthy), status.expected_pods)
            }
            // As many as a rollout takes.
            DisruptionGroup::Owner(_) => (i32::try_from(present().count().div_ceil(4)).unwrap_or(1), 0),
        };
        let missing = u32::try_from(expected).unwrap_or(0).saturating_sub(number(present().count()));
        let starting = || present().filter(|pod| !pod.ready).filter_map(|pod| pod.created);
        let left = starting().max().map_or(0.0, |at| startup - ctx.now.duration_since(at).as_secs_f64());
        Self {
            spare: u32::try_from(spare).unwrap_or(0).max(1),
            wave: startup + stop,
            moving: missing.saturating_add(number(starting().count())),
            moving_for: if missing > 0 { startup } else { left.clamp(0.0, startup) },
        }
    }

    /// Returns the time until the last of so many pods may be evicted.
    fn wait(self, pods: u32) -> f64 {
        let waves = self.moving.saturating_add(pods).saturating_sub(1) / self.spare;
        let full_waves = waves.saturating_sub(u32::from(self.moving > 0));
        self.moving_for + f64::from(full_waves) * self.wave
    }
}

fn number(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

/// What one decision knows about the groups. Each is looked at when it first matters.
#[derive(Default)]
pub struct Ranking<'a> {
    /// How many pods of each group are on nodes that are being drained.
    queued: HashMap<GroupKey<'a>, u32>,
    waves: HashMap<GroupKey<'a>, Waves>,
    /// How many pods of each group are on pending nodes.
    left: HashMap<GroupKey<'a>, u32>,
    /// The groups on each node, with their numbers of pods there.
    groups: HashMap<Text, Vec<(DisruptionGroup<'a>, u32)>>,
}

impl<'a> Ranking<'a> {
    /// Counts the pods on the nodes that are being drained, by any plan.
    pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Self {
        let mut ranking = Self::default();
        let is_draining = |name: &&Text| {
            draft.state.nodes.get(*name).is_none_or(|state| state.phase == NodePhase::Draining)
        };
        for name in ctx.taken.holders.keys().filter(is_draining) {
            ranking.start(ctx, name);
        }
        ranking
    }

    /// Counts the pods of a node that is drained from now on.
    pub fn start(&mut self, ctx: &Context<'a>, node: &Text) {
        for (group, pods) in self.groups_on(ctx, node) {
            *self.queued.entry(group.key()).or_default() += pods;
            self.left.entry(group.key()).and_modify(|left| *left = left.saturating_sub(pods));
        }
    }

    /// Returns a budget for which a node would spend most of its time behind the nodes in progress, and might miss its deadline.
    pub fn long_queue(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> Option<&'a Pdb> {
        if self.queued.is_empty() {
            return None;
        }
        let longest = draft.plan.spec.node_timeout().value().as_secs_f64() / 2.0;
        self.groups_on(ctx, &node.name).into_iter().find_map(|(group, pods)| {
            let DisruptionGroup::Budget(budget) = group else { return None };
            let queued = *self.queued.get(&group.key())?;
            let is_long = self.waves(ctx, group).wait(queued + pods) > longest;
            is_long.then_some(budget)
        })
    }

    /// Returns the nodes with their indexes, the best first.
    pub fn rank<'n>(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        nodes: &[&'n Node],
    ) -> Vec<(usize, &'n Node)> {
        // For each group on each node: how long the node waits for the group, the time that all its pending pods need, and the time of one wave.
        let mut times: Vec<Vec<(f64, f64, f64)>> = Vec::new();
        for node in nodes {
            let groups = self.groups_on(ctx, &node.name).into_iter().map(|(group, pods)| {
                let waves = self.waves(ctx, group);
                let queued = self.queued.get(&group.key()).copied();
                let remaining = f64::from(self.left(draft, ctx, group).div_ceil(waves.spare)) * waves.wave;
                (waves.wait(queued.unwrap_or(0) + pods), remaining, waves.wave)
            });
            times.push(groups.collect());
        }
        let slowest = times.iter().flatten().max_by(|a, b| a.1.total_cmp(&b.1));
        let (longest, wave) = slowest.map_or((0.0, 0.0), |(_, remaining, wave)| (*remaining, *wave));
        // No budget is urgent while the nodes need many more rounds than it needs waves.
        let rounds =
            draft.pending_count().div_ceil(draft.plan.spec.max_concurrent_nodes(draft.targets.total).max(1));
        let longest = longest.max(f64::from(number(rounds)) * wave).max(1.0);
        let cost = |groups: &Vec<(f64, f64, f64)>| {
            let wait = groups.iter().map(|(wait, ..)| *wait).fold(0.0, f64::max);
            let urgency: f64 =
                groups.iter().map(|(_, remaining, _)| (remaining / longest) * (remaining / longest)).sum();
            wait - HEAD_START * wave * urgency
        };
        // The members of the control plane go one at a time, which takes long too. A worker shows first that the work is harmless.
        let has_done = draft.state.count(NodePhase::Done) > 0;
        let is_later = |node: &Node| ctx.cluster.is_control_plane(&node.name) != has_done;
        let mut ranked: Vec<(f64, (usize, &Node))> =
            times.iter().map(cost).zip(nodes.iter().copied().enumerate()).collect();
        ranked.sort_by(|(a, (_, this)), (b, (_, that))| {
            is_later(this).cmp(&is_later(that)).then(a.total_cmp(b))
        });
        ranked.into_iter().map(|(_, node)| node).collect()
    }

    fn groups_on(&mut self, ctx: &Context<'a>, node: &Text) -> Vec<(DisruptionGroup<'a>, u32)> {
        let find = || {
            let leaves = |pod: &&Pod| !pod.stays() && !pod.finished() && !pod.terminating();
            let pods = ctx.cluster.pods_on(node).map(AsRef::as_ref).filter(leaves);
            let mut groups: Vec<DisruptionGroup<'a>> =
                pods.filter_map(|pod| DisruptionGroup::of(ctx, pod)).collect();
            groups.sort_by_key(|group| group.key());
            let same = groups.chunk_by(|a, b| a.key() == b.key());
            same.filter_map(|same| Some((*same.first()?, number(same.len())))).collect()
        };
        self.groups.entry(node.clone()).or_insert_with(find).clone()
    }

    fn waves(&mut self, ctx: &Context<'a>, group: DisruptionGroup<'a>) -> Waves {
        *self.waves.entry(group.key()).or_insert_with(|| Waves::of(ctx, group))
    }

    fn left(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, group: DisruptionGroup<'a>) -> u32 {
        let is_pending = |node: &&Text| draft.is_pending(node);
        let count = || group.pods(ctx).iter().filter_map(|pod| pod.node.as_ref()).filter(is_pending).count();
        *self.left.entry(group.key()).or_insert_with(|| number(count()))
    }
}
