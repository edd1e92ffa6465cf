//! Plays an upgrade in which a cloud takes one node after the other.
//!
//! On EKS with three zones, three new nodes join after 180 s, and all old nodes are cordoned. The first one is drained until 400 s,
//! and deleted after a pause at 460 s. The second drain begins then, and the replacement of the first node joins at 640 s.

use std::collections::VecDeque;
use std::sync::Arc;

use drainplan_model::cluster::{Node, Text};

use super::cloud::Cloud;
use super::drain::Drain;
use super::limits::Limit;
use super::upgrade::Run;
use crate::forecast::question::pool::zone;
use crate::forecast::question::strategy::{AtLimit, NewNodes};

/// A node that the provider works on.
struct Slot {
    node: Arc<Node>,
    /// When the node joins that was ordered for it beforehand.
    surge_joins: Option<i64>,
    stage: Stage,
}

enum Stage {
    /// Its drain begins at this time, when a new node has joined.
    Waiting(i64),
    Draining(Drain),
    /// It is empty, and its machine ends at this time.
    Pausing(i64),
    /// It is back with a new image at this time.
    Returning(i64),
}

struct Upgrade<'u, 'r> {
    cloud: Cloud<'u, 'r>,
    new_nodes: NewNodes,
    waiting: VecDeque<Arc<Node>>,
    /// The additional nodes that the provider removes at the end.
    temporary: Vec<Text>,
    slots: Vec<Slot>,
}

/// Plays the upgrade to its end.
pub fn run(run: &mut Run<'_>) -> Result<(), Limit> {
    let new_nodes = run.pool.strategy.new_nodes;
    let mut waiting: Vec<Arc<Node>> = run.order().iter().copied().cloned().collect();
    if matches!(new_nodes, NewNodes::BeforeEach { .. }) {
        let mut zones: Vec<&str> = Vec::new();
        for zone in run.order().iter().map(|node| zone(node)) {
            zones.extend((!zones.contains(&zone)).then_some(zone));
        }
        waiting.sort_by_key(|node| zones.iter().position(|other| *other == zone(node)));
    }
    let Some(cloud) = Cloud::new(run) else { return Ok(()) };
    Upgrade { cloud, new_nodes, waiting: waiting.into(), temporary: Vec::new(), slots: Vec::new() }.play()
}

impl Upgrade<'_, '_> {
    fn play(mut self) -> Result<(), Limit> {
        self.prepare()?;
        loop {
            self.advance_slots();
            while self.cloud.goes_on && self.start_next_nodes() {
                self.advance_slots();
            }
            match self.next_step() {
                Some(next) if self.cloud.goes_on => self.cloud.pass_time(next)?,
                _ => return Ok(()),
            }
        }
    }

    /// Adds the nodes that come before the first drain.
    fn prepare(&mut self) -> Result<(), Limit> {
        let Run { pool, trial, .. } = *self.cloud.run;
        for (number, old) in pool
            .first_new_nodes(trial.at_once.min(self.waiting.len()), trial.order.as_deref())
            .into_iter()
            .enumerate()
        {
            let name: Text = format!("(additional node {})", number + 1).into();
            if self.new_nodes == NewNodes::Temporary {
                self.temporary.push(name.clone());
            }
            self.cloud.order_node(name, old);
        }
        self.cloud.await_nodes()?;
        if matches!(self.new_nodes, NewNodes::InEachZone | NewNodes::AfterEach) {
            self.cloud.cordon_all();
        }
        Ok(())
    }

    /// Returns the next second in which something happens.
    fn next_step(&self) -> Option<i64> {
        let of_slots = self.slots.iter().map(|slot| match &slot.stage {
            Stage::Waiting(until) | Stage::Pausing(until) | Stage::Returning(until) => *until,
            Stage::Draining(drain) => drain.next_step(self.cloud.run.world, self.cloud.now),
        });
        of_slots.chain(self.cloud.next_change()).min()
    }

    /// Gives the free slots to the next nodes. Returns whether one has started.
    fn start_next_nodes(&mut self) -> bool {
        let before = self.slots.len();
        if self.waiting.is_empty() && self.slots.is_empty() {
            let cluster = self.cloud.run.world.store().cluster();
            self.waiting.extend(self.temporary.drain(..).filter_map(|name| cluster.node(&name).cloned()));
        }

        while self.slots.len() < self.cloud.run.trial.at_once
            && let Some(node) = self.waiting.pop_front()
        {
            let (mut begins, mut surge_joins) = (self.cloud.now, None);
            if let NewNodes::BeforeEach { in_place, is_awaited } = self.new_nodes {
                if self.slots.first().is_some_and(|other| zone(&other.node) != zone(&node)) {
                    self.waiting.push_front(node);
                    break;
                }
                if self.slots.iter().filter(|slot| slot.surge_joins.is_none()).count()
                    >= in_place.of(self.cloud.run.trial.at_once)
                {
                    let joins = self.cloud.order_replacement(&node);
                    (begins, surge_joins) = (if is_awaited { joins } else { begins }, Some(joins));
                }
            }
            let place = if self.cloud.is_latest_first() { 0 } else { self.slots.len() };
            self.slots.insert(place, Slot { node, surge_joins, stage: Stage::Waiting(begins) });
        }
        self.slots.len() > before
    }

    fn advance_slots(&mut self) {
        for slot in std::mem::take(&mut self.slots) {
            let slot = self.advance(slot);
            self.slots.extend(slot);
        }
    }

    /// Takes a node through all stages that are due. Returns `None` when the provider is done with it.
    fn advance(&mut self, mut slot: Slot) -> Option<Slot> {
        let (now, strategy) = (self.cloud.now, &self.cloud.run.pool.strategy);
        let pausing = Stage::Pausing(now + strategy.pause);
        slot.stage = match &mut slot.stage {
            Stage::Waiting(until) if *until <= now => {
                self.cloud.begin_drain(&slot.node.name, strategy.timeout?).map_or(pausing, Stage::Draining)
            }
            Stage::Draining(drain) => {
                if self.cloud.advance_drain(&slot.node.name, drain) {
                    return Some(slot);
                }
                if self.cloud.run.trial.only.is_some() {
                    return None;
                }
                if matches!(strategy.at_limit, AtLimit::Quarantines { .. }) && !drain.left.is_empty() {
                    Stage::Returning(self.cloud.order_replacement(&slot.node))
                } else {
                    pausing
                }
            }
            Stage::Pausing(until) if *until <= now => Stage::Returning(self.end_machine(&slot)),
            Stage::Returning(until) if *until <= now => return None,
            _ => return Some(slot),
        };
        self.advance(slot)
    }

    /// Returns when the provider can take the next node.
    fn end_machine(&mut self, Slot { node, surge_joins, .. }: &Slot) -> i64 {
        self.cloud.end_machine(&node.name);
        match (self.new_nodes, surge_joins) {
            (_, Some(joins)) => *joins,
            _ if self.cloud.run.before.node(&node.name).is_none() => self.cloud.now,
            (NewNodes::InEachZone, _) => {
                self.cloud.order_replacement(node);
                self.cloud.now
            }
            (NewNodes::AfterEach, _) => self.cloud.order_replacement(node),
            _ => self.cloud.order_node(node.name.clone(), node),
        }
    }
}
