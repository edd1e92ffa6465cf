//! What all strategies of the clouds do: they order machines, begin and end drains, and wait.
//!
//! A drain that reaches its limit loses its pods by force, also where the provider would give up. So one simulation finds the causes
//! on all nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::cluster::{Node, Text};

use super::causes::{self, Drainer, Overdue};
use super::drain::Drain;
use super::limits::Limit;
use super::new_node::Image;
use super::upgrade::Run;
use crate::forecast::answer::upgrade::NodeResult;
use crate::forecast::question::strategy::AtLimit;
use crate::simulate::Doubt;

/// A cloud during the upgrade of one pool.
pub struct Cloud<'u, 'r> {
    pub run: &'u mut Run<'r>,
    /// The seconds since the start.
    pub now: i64,
    /// Whether the caller needs more of the upgrade.
    pub goes_on: bool,
    image: &'r Image<'r>,
    /// The names of the new nodes, each with an old node of its zone, by the time at which they join.
    joining: BTreeMap<i64, Vec<(Text, Arc<Node>)>>,
}

impl<'u, 'r> Cloud<'u, 'r> {
    /// Returns `None` for a pool without nodes.
    pub fn new(run: &'u mut Run<'r>) -> Option<Self> {
        let image = run.image?;
        Some(Self { run, now: 0, goes_on: true, image, joining: BTreeMap::new() })
    }

    pub fn is_latest_first(&self) -> bool {
        let is_parallel = self.run.trial.at_once > 1 || self.run.pool.strategy.at_limit == AtLimit::GoesOn;
        is_parallel && self.run.world.assumes(Doubt::Order)
    }

    /// Orders a node, and returns when it joins. A node never joins in the second in which it was ordered.
    pub fn order_node(&mut self, name: Text, old: &Arc<Node>) -> i64 {
        let at = self.now + self.run.pool.join.max(1);
        self.joining.entry(at).or_default().push((name, Arc::clone(old)));
        at
    }

    pub fn order_replacement(&mut self, old: &Arc<Node>) -> i64 {
        self.order_node(format!("(replacement of {})", old.name).into(), old)
    }

    /// Lets the cluster go on until all ordered nodes have joined.
    pub fn await_nodes(&mut self) -> Result<(), Limit> {
        self.joining.keys().next_back().copied().map_or(Ok(()), |last| self.pass_time(last))
    }

    pub fn cordon_all(&mut self) {
        for node in self.run.order() {
            self.run.world.cordon(&node.name);
        }
    }

    /// Lets the cluster go on until a second, and adds the nodes that have joined by then.
    pub fn pass_time(&mut self, until: i64) -> Result<(), Limit> {
        self.now = until.max(self.now + 1);
        let until = self.run.time(self.now);
        while self.run.step(until)? {}
        let later = self.joining.split_off(&(self.now + 1));
        for (name, old) in std::mem::replace(&mut self.joining, later).into_values().flatten() {
            let new = self.image.node(self.run.world, &name, &old);
            self.run.world.add_node_like(self.run.before, self.image.newest, &new);
        }
        Ok(())
    }

    /// Returns the next second in which the cluster changes by itself, or a node joins.
    pub fn next_change(&self) -> Option<i64> {
        let of_cluster = self.run.world.next_event_at().map(|at| self.run.seconds(at) + 1);
        of_cluster.into_iter().chain(self.joining.keys().next().copied()).min()
    }

    /// Cordons a node, and returns its drain. If the strategy has none, the drain has ended already.
    pub fn begin_drain(&mut self, node: &Text, timeout: i64) -> Option<Drain> {
        self.run.world.cordon(node);
        let mut pods = self.run.world.pods_to_evict(node);
        if let Some(key) = &self.run.trial.only {
            pods.retain(|pod| {
                self.run.world.store().cluster().budgets_of(pod).any(|budget| budget.key() == *key)
            });
        }
        let mut drain = Drain::begin(node, pods, self.now, timeout, self.is_latest_first());
        if self.run.pool.strategy.drains() {
            return Some(drain);
        }
        let cluster = self.run.world.store().cluster();
        drain.left.retain(|pod| cluster.budgets_of(pod).next().is_some() && !pod.finished());
        self.end_drain(node, &drain);
        None
    }

    /// Sends the evictions that are due. Returns whether the drain goes on.
    pub fn advance_drain(&mut self, node: &Text, drain: &mut Drain) -> bool {
        drain.advance(self.run.world, self.now);
        let goes_on = !drain.left.is_empty() && self.now < drain.deadline;
        if !goes_on {
            self.end_drain(node, drain);
        }
        goes_on
    }

    /// Records the result of a drain, and deletes the pods that are left, unless their node is quarantined.
    pub fn end_drain(&mut self, node: &Text, drain: &Drain) {
        let run = &mut *self.run;
        let result = match run.pool.strategy.at_limit {
            _ if drain.left.is_empty() => NodeResult::Replaced,
            AtLimit::ForcesPods | AtLimit::GoesOn => NodeResult::Forced,
            AtLimit::Fails | AtLimit::Quarantines { .. } => NodeResult::Fails,
        };
        let seconds = self.now - drain.began;
        let by = if run.pool.strategy.drains() { Drainer::Cloud } else { Drainer::Nobody };
        let overdue = Overdue { node, pods: &drain.pods, left: &drain.left, seconds, by };
        causes::of_drain(&mut run.course.causes, run.before, run.world, &overdue);
        let stay = matches!(run.pool.strategy.at_limit, AtLimit::Quarantines { .. });
        for pod in drain.left.iter().filter(|pod| !pod.terminating() && !stay) {
            run.course.outages.force(run.world.store().cluster(), pod);
            run.world.delete_pod(pod);
        }
        self.goes_on &= run.end_drain(node, result, drain.began, self.now);
    }

    pub fn end_machine(&mut self, node: &Text) {
        self.run.world.terminate_node(node);
        self.run.course.ended = self.now;
    }
}
