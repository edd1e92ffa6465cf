//! The one model of Karpenter's answer to a drift, for the forecasts of upgrades and of plans.
//!
//! Every ten seconds Karpenter takes the drifted nodes that nothing holds, as far as the budgets of their NodePools allow. It taints a
//! node. If the pods fit nowhere else, it starts a machine, and gives up when that has not joined after ten minutes. Then it drains the
//! node, and deletes it. A hold that comes after the taint changes nothing.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::words::number;
use drainplan_model::api::{IntOrPercent, after};
use drainplan_model::cluster::{Karpenter, Machine, Node, NodeBudget, ObjectEvent, Taint, Text};
use jiff::{SignedDuration, Timestamp};

use super::calls::send_requests;
use super::case::Doubt;
use super::components::NodeStep;
use super::karpenter_drain::{self, Next};
use super::karpenter_state::{DISRUPTED, Drift, Hold, KarpenterState, Report, Stage};
use super::nodes::apply_node_step;
use super::setup::{Delay, NodeSetup};
use super::state::{Event, Origin, WorldState};
use super::store::whole_second;
use super::{
    karpenter_holds, karpenter_machines, karpenter_pools, machines, maintenance, node_images, scheduler,
};

const POLL: SignedDuration = SignedDuration::from_secs(10);
/// How soon Karpenter reacts to a change.
const REACTION: Duration = Duration::from_secs(2);
const GIVES_UP: Duration = Duration::from_mins(10);
/// An annotation that lasts for longer counts as one without an end.
const LONGEST_WAIT: SignedDuration = SignedDuration::from_hours(30 * 24);
/// A node that only its expiry frees, and later than this, counts as left.
const AWAITED_EXPIRY: SignedDuration = SignedDuration::from_hours(24);

/// Changes the image of some NodePools. Exactly these nodes have then drifted, in this order.
pub(super) fn drift(world: &mut WorldState, nodes: &[Text], drift: Drift) {
    let (cluster, now) = (world.store.cluster(), whole_second(world.now));
    let earlier = world.karpenter.take();
    let since = |name: &Text| {
        let known = earlier.as_ref().and_then(|model| model.drifted.get(name).copied());
        known.or_else(|| cluster.node(name)?.replacement_required_since()).unwrap_or(now)
    };
    let drifted = nodes.iter().map(|name| (name.clone(), since(name))).collect();
    let (commands, machines) = earlier.map_or_default(|model| (model.commands, model.machines));
    let is_taken = |node: &&Arc<Node>| commands.iter().any(|(taken, _)| taken.name == node.name);
    let mut waiting: Vec<&Arc<Node>> =
        nodes.iter().filter_map(|name| cluster.node(name)).filter(|node| !is_taken(node)).collect();
    // Karpenter begins with the empty nodes.
    waiting.sort_by_cached_key(|node| !karpenter_holds::moving_pods(cluster, node).is_empty());
    let expiry = |node: &&Arc<Node>| {
        let of_claim = || cluster.intermediaries().node_claims.get(&node.name)?.expires_at;
        Some((node.has_removal_taint().then_some(now).or_else(of_claim)?, node.name.clone()))
    };
    let mut pools = BTreeMap::new();
    for name in waiting.iter().map(|node| karpenter_pools::name_of(node)) {
        pools.entry(name).or_insert_with_key(|name| karpenter_pools::load(cluster, name));
    }
    let mut model = KarpenterState {
        drift,
        drifted,
        expiring: waiting.iter().filter_map(expiry).collect(),
        waiting: waiting.iter().map(|node| node.name.clone()).collect(),
        awaits_expiry_until: after(now, AWAITED_EXPIRY),
        commands,
        pools,
        expected: BTreeMap::new(),
        machines,
        next_poll: Some(now),
        last_poll: now,
        due: None,
        has_news: false,
        reports: Vec::new(),
    };
    wake_at(world, &mut model, world.later(REACTION));
    world.karpenter = Some(model);
    publish(world);
}

/// Lets Karpenter look soon, because the cluster has changed.
pub(super) fn notice_change(world: &mut WorldState) {
    let soon = world.later(REACTION);
    let Some(model) = &mut world.karpenter else { return };
    let poll = after(model.last_poll, POLL);
    model.next_poll = Some(model.next_poll.map_or(poll, |planned| planned.min(poll)));
    let has_work = !model.waiting.is_empty() || !model.commands.is_empty();
    if has_work && model.due.is_none_or(|due| soon < due) {
        model.due = Some(soon);
        world.at(soon, Event::Karpenter);
    }
}

fn wake_at(world: &mut WorldState, model: &mut KarpenterState, at: Timestamp) {
    let at = at.max(world.now);
    if model.due.is_none_or(|due| at < due) {
        model.due = Some(at);
        world.at(at, Event::Karpenter);
    }
}

/// Advances the replacements, and begins the next ones.
pub(super) fn work(world: &mut WorldState) {
    let now = world.now;
    let Some(mut model) = world.karpenter.take_if(|model| model.due.is_some_and(|due| due <= now)) else {
        return;
    };
    model.due = None;
    take_expired(world, &mut model);
    if model.next_poll.is_some_and(|poll| poll <= now) {
        poll(world, &mut model);
    }
    let mut commands = std::mem::take(&mut model.commands);
    let is_reversed = commands.len() > 1 && world.assumes(Doubt::Order);
    if is_reversed {
        commands.reverse();
    }
    for (node, stage) in commands {
        let present = world.store.cluster().node(&node.name).cloned();
        model.has_news |= present.is_none();
        let stage = present.and_then(|node| advance(world, &mut model, &node, stage));
        model.commands.extend(stage.map(|stage| (node, stage)));
    }
    if is_reversed {
        model.commands.reverse();
    }
    if let Some(poll) = model.next_poll
        && !model.waiting.is_empty()
    {
        wake_at(world, &mut model, poll);
    }
    if let Some((at, _)) =
        model.expiring.first().filter(|(at, _)| *at <= model.awaits_expiry_until && !model.waiting.is_empty())
    {
        let at = *at;
        wake_at(world, &mut model, at);
    }
    let has_news = std::mem::take(&mut model.has_news);
    if !world.processes.is_empty() {
        // Only a plan reads the NodeClaims, and only a forecast of an upgrade the reports.
        model.reports.clear();
    }
    world.karpenter = Some(model);
    if has_news {
        publish(world);
    }
}

/// Drains the nodes that have expired or are being deleted. No hold and no budget prevents that, and no machine is started first.
fn take_expired(world: &mut WorldState, model: &mut KarpenterState) {
    while model.expiring.first().is_some_and(|(at, _)| *at <= world.now)
        && let Some((_, name)) = model.expiring.pop_first()
    {
        let Some(at) = model.waiting.iter().position(|waiting| *waiting == name) else { continue };
        model.waiting.remove(at);
        if let Some(node) = world.store.cluster().node(&name).cloned() {
            set_taint(world, &node, true);
            model.count(&node, -1);
            let stage = begin_drain(world, model, &node);
            model.commands.push((node, stage));
        }
    }
}

/// Takes each node that may be taken now.
fn poll(world: &mut WorldState, model: &mut KarpenterState) {
    (model.last_poll, model.next_poll) = (world.now, None);
    let mut full: Vec<Text> = Vec::new();
    let mut waiting = std::mem::take(&mut model.waiting).into_iter();
    while full.len() < model.pools.len()
        && let Some(name) = waiting.next()
    {
        let Some(node) = world.store.cluster().node(&name).cloned() else {
            model.has_news = true;
            continue;
        };
        let pool = karpenter_pools::name_of(&node);
        if full.contains(&pool) || !take(world, model, &node, &mut full) {
            model.waiting.push(name);
        }
    }
    model.waiting.extend(waiting);
}

/// Takes a node, unless something holds it. If the budget of its pool does, the pool is added to `full`.
fn take(world: &mut WorldState, model: &mut KarpenterState, node: &Arc<Node>, full: &mut Vec<Text>) -> bool {
    let now = world.now;
    let poll_at = |model: &mut KarpenterState, at: Option<Timestamp>| {
        model.next_poll = model.next_poll.into_iter().chain(at).min();
    };
    if !node.has_removal_taint() {
        let hold = karpenter_holds::of_node(world, model, node).next();
        if let Some(hold) = hold {
            if let Hold::Pod(pod) = hold {
                poll_at(
                    model,
                    pod.kept_from_karpenter_until(now).filter(|until| *until <= after(now, LONGEST_WAIT)),
                );
            }
            return false;
        }
        let opens = budget_opens(world, model, node);
        if opens != Some(now) {
            poll_at(model, opens);
            full.push(karpenter_pools::name_of(node));
            return false;
        }
    }
    let Some(stage) = begin(world, model, node) else { return false };
    model.commands.push((Arc::clone(node), stage));
    true
}

/// Returns from when on the budgets of its pool allow one more node, if nothing else changes.
fn budget_opens(world: &WorldState, model: &KarpenterState, node: &Node) -> Option<Timestamp> {
    let pool = karpenter_pools::name_of(node);
    let unready = karpenter_pools::unready_nodes(world, &pool).count();
    if let Some(most) = model.drift.at_once {
        return (model.commands.len() + unready < most).then_some(world.now);
    }
    let taken = model.commands.iter().filter(|(other, _)| karpenter_pools::name_of(other) == pool).count();
    model.pools.get(&pool)?.allows_more_than(taken + unready, world.now)
}

/// Returns all that keeps Karpenter from a node, when nothing changes any more.
pub(super) fn holds(world: &WorldState, node: &Node) -> Vec<Hold> {
    let Some(model) = &world.karpenter else { return Vec::new() };
    let (cluster, pool) = (world.store.cluster(), karpenter_pools::name_of(node));
    let mut holds: Vec<Hold> = karpenter_holds::of_node(world, model, node).collect();
    if budget_opens(world, model, node).is_none() {
        let unready: Vec<Text> =
            karpenter_pools::unready_nodes(world, &pool).map(|it| it.name.clone()).collect();
        let is_shut = model.drift.at_once.is_none()
            && model.pools.get(&pool).is_some_and(|state| state.allows_more_than(0, world.now).is_none());
        holds.push(if is_shut { Hold::PoolBudget } else { Hold::UnreadyNodes(unready) });
    }
    if holds.is_empty() {
        holds.push(karpenter_holds::of_limits(cluster, model, node).unwrap_or(Hold::SlowMachine));
    }
    holds
}

fn set_taint(world: &mut WorldState, node: &Node, is_set: bool) {
    world.store.edit_node(&node.name, |node| {
        if !is_set {
            node.taints.retain(|taint| &*taint.key != DISRUPTED);
        } else if !node.has_removal_taint() {
            node.taints.push(Taint { key: DISRUPTED.into(), value: "".into(), effect: "NoSchedule".into() });
        }
    });
    if let Some(node) = world.store.cluster().node(&node.name) {
        world.room.update_node(node);
    }
}

/// Taints a node, and starts a machine if its pods need one. Returns `None` if the limits of the pool forbid that machine.
fn begin(world: &mut WorldState, model: &mut KarpenterState, node: &Node) -> Option<Stage> {
    let is_static = karpenter_pools::pool_of(world.store.cluster(), node).is_some_and(|pool| pool.is_static);
    let has_room = !is_static && reserve_room(world, model, node);
    if !has_room && karpenter_holds::of_limits(world.store.cluster(), model, node).is_some() {
        return None;
    }
    set_taint(world, node, true);
    if has_room {
        model.count(node, -1);
        return Some(begin_drain(world, model, node));
    }
    model.machines += 1;
    model.has_news = true;
    let number = model.machines;
    let claim = if world.origin == Origin::Copy {
        format!("(new machine {number})")
    } else {
        format!("new-{number}")
    };
    let machine = Machine {
        claim: claim.into(),
        pool: karpenter_pools::name_of(node),
        created: whole_second(world.now),
        unready: Some("Node not registered with cluster".to_owned()),
        ..Machine::default()
    };
    Some(Stage::Starting { machine, joins: model.drift.joins })
}

/// Returns whether the other nodes have room for the pods of a node, and for those of other drains that were to come to it.
fn reserve_room(world: &mut WorldState, model: &mut KarpenterState, node: &Node) -> bool {
    let mut pods = model.expected.remove(&node.name).unwrap_or_default();
    pods.retain(|pod| world.pod(&pod.key(), &pod.uid).is_some_and(|pod| !pod.terminating()));
    pods.extend(karpenter_holds::planned_pods(world, node));
    let Some(nodes) = scheduler::reserve(world, &pods, &node.name) else { return false };
    for (node, pod) in nodes.into_iter().zip(pods) {
        model.expected.entry(node).or_default().push(pod);
    }
    true
}

fn begin_drain(world: &WorldState, model: &mut KarpenterState, node: &Node) -> Stage {
    model.reports.push(Report::DrainBegan(node.name.clone()));
    let timeout = karpenter_holds::timeout(world.store.cluster(), model.drift.timeout, node);
    Stage::Draining(karpenter_drain::begin(world, node, timeout))
}

/// Returns what is left of a command.
fn advance(world: &mut WorldState, model: &mut KarpenterState, node: &Node, stage: Stage) -> Option<Stage> {
    match stage {
        Stage::Starting { machine, joins } => {
            let joins = match joins {
                Delay::After(wait) if wait <= GIVES_UP => Some(wait),
                _ => None,
            };
            let ends = machine.created + joins.unwrap_or(GIVES_UP);
            if world.now < ends {
                wake_at(world, model, ends);
                return Some(Stage::Starting { machine, joins: joins.map_or(Delay::Never, Delay::After) });
            }
            model.has_news = true;
            if joins.is_none() {
                set_taint(world, node, false);
                // Without a plan nobody corrects the image, so the next attempt would end in the same way.
                let tries_again = !world.processes.is_empty() && model.drifted.contains_key(&node.name);
                model.waiting.extend(tries_again.then(|| node.name.clone()));
                return None;
            }
            join(world, node, &machine.claim);
            reserve_room(world, model, node);
            let stage = begin_drain(world, model, node);
            wake_at(world, model, world.later(REACTION));
            Some(stage)
        }
        Stage::Draining(mut drain) => {
            match karpenter_drain::advance(world, node, &mut drain, &mut model.reports) {
                Next::Look(at) => {
                    if let Some(at) =
                        at.filter(|at| *at <= after(world.now, LONGEST_WAIT) || Some(*at) <= drain.deadline)
                    {
                        wake_at(world, model, at);
                    }
                    Some(Stage::Draining(drain))
                }
                Next::End => {
                    model.reports.push(Report::DrainEnded(node.name.clone()));
                    let ends = world.later(model.drift.pause);
                    wake_at(world, model, ends);
                    Some(Stage::Ending(ends))
                }
            }
        }
        Stage::Ending(at) if world.now < at => {
            wake_at(world, model, at);
            Some(stage)
        }
        Stage::Ending(_) => {
            for pod in karpenter_holds::moving_pods(world.store.cluster(), node) {
                scheduler::release(world, &pod);
            }
            if let Some(pool) = model.pools.get_mut(&karpenter_pools::name_of(node)) {
                pool.last_ended = Some(node.clone());
            }
            machines::terminate_node(world, &node.name);
            model.reports.push(Report::MachineEnded);
            model.has_news = true;
            None
        }
    }
}

/// Gives a limit to the drains that have none, and that wait for something that never comes. Returns their nodes.
pub(super) fn end_endless_drains(world: &mut WorldState) -> Vec<Text> {
    let Some(mut model) = world.karpenter.take() else { return Vec::new() };
    let mut ended = Vec::new();
    for (node, stage) in &mut model.commands {
        if let Stage::Draining(drain) = stage {
            (drain.deadline, drain.idle_until) = (Some(world.now), world.now);
            ended.push(node.name.clone());
        }
    }
    if !ended.is_empty() {
        wake_at(world, &mut model, world.now);
    }
    world.karpenter = Some(model);
    ended
}

fn join(world: &mut WorldState, old: &Node, name: &Text) {
    if world.origin == Origin::Copy {
        let new = karpenter_machines::successor(world.store.cluster(), old, name);
        let daemons = node_images::staying_pods(world.store.cluster(), old, &new);
        return node_images::add_node_like(world, &new, daemons, name);
    }
    let mut setup = NodeSetup { name: name.to_string(), ..maintenance::as_new(old) };
    for (_, value) in setup.labels.iter_mut().filter(|(key, _)| key == "kubernetes.io/hostname") {
        *value = name.to_string();
    }
    apply_node_step(world, NodeStep::Add(setup));
}

/// Returns the NodeClaims that matter to a plan: those of these nodes that have drifted, and those that have not joined.
pub(super) fn view<'n>(
    model: &KarpenterState,
    world: &WorldState,
    nodes: impl Iterator<Item = &'n Text>,
) -> Karpenter {
    let cluster = world.store.cluster();
    let mut view = Karpenter::default();
    for (node, since) in
        nodes.filter_map(|name| model.drifted.get(name).and_then(|since| Some((cluster.node(name)?, since))))
    {
        view.add_claim(Machine {
            claim: node.name.clone(),
            node: Some(node.name.clone()),
            pool: karpenter_pools::name_of(node),
            drifted_since: Some(*since),
            drain_limit: karpenter_holds::timeout(cluster, model.drift.timeout, node)
                .and_then(|limit| limit.try_into().ok()),
            ..Machine::default()
        });
    }
    for pool in model.pools.keys() {
        let given = model
            .drift
            .at_once
            .map(|nodes| vec![NodeBudget { nodes: IntOrPercent::Int(number(nodes)), times: None }]);
        let read = || cluster.intermediaries().node_pools.get(pool).map(|pool| pool.budgets.clone());
        view.budgets.insert(pool.clone(), given.or_else(read).unwrap_or_default());
    }
    for (_, stage) in &model.commands {
        if let Stage::Starting { machine, .. } = stage {
            view.add_claim(machine.clone());
        }
    }
    view
}

fn publish(world: &mut WorldState) {
    for process in 0..world.processes.len() {
        if world.processes.get(process).is_some_and(|it| world.is_running(process, it.life)) {
            tell(world, process);
            send_requests(world, process);
        }
    }
}

/// Shows the NodeClaims to a process.
pub(super) fn tell(world: &mut WorldState, process: usize) {
    let Some(view) = world.karpenter.as_ref().map(|model| Arc::new(view(model, world, model.drifted.keys())))
    else {
        return;
    };
    let moment = world.clocks(process);
    if let Some(process) = world.processes.get_mut(process) {
        process.reconciler.observe(ObjectEvent::Karpenter(Some(view)), moment);
    }
}
