//! One simulated upgrade of one pool: the case that it follows, and what has happened in it.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::after;
use drainplan_model::cluster::{BudgetKey, Cluster, Node, Text};
use jiff::{SignedDuration, Timestamp};

use super::causes::Causes;
use super::limits::Limit;
use super::new_node::Image;
use super::outages::Outages;
use crate::forecast::answer::objects::ObjectName;
use crate::forecast::answer::upgrade::{NodeResult, NodeUpgrade};
use crate::forecast::answer::verdict::Verdict;
use crate::forecast::question::pool::Pool;
use crate::simulate::{Case, Doubts, World};

/// One way in which an upgrade may go.
#[derive(Clone, PartialEq)]
pub struct Trial<'q> {
    pub case: Case,
    /// The nodes in another order than by name, or only some of them.
    pub order: Option<Vec<&'q Arc<Node>>>,
    pub at_once: usize,
    /// If it is set, the trial ends with the drains of so many nodes from the start of its order.
    pub watched: Option<usize>,
    /// If it is set, only the pods of this PDB leave, and no machine ends. The others change nothing if all drains begin at once.
    pub only: Option<BudgetKey>,
}

impl<'q> Trial<'q> {
    /// Returns the whole upgrade, by name and with the usual number of nodes at once.
    pub fn of(pool: &Pool<'q>, case: Case) -> Self {
        Self { case, order: None, at_once: pool.at_once, watched: None, only: None }
    }

    pub fn is_whole(&self) -> bool {
        self.watched.is_none()
    }
}

/// What has happened in an upgrade.
#[derive(Default)]
pub struct Course {
    /// In the order in which their drains have ended. Those that were not drained come last.
    pub nodes: Vec<NodeUpgrade>,
    /// When the last machine has ended, in seconds.
    pub ended: i64,
    pub causes: Causes,
    /// Only for a case without doubts.
    pub outages: Outages,
    /// How many nodes an autoscaler has added for pods without room.
    pub autoscaled_nodes: usize,
    /// The owners of the pods that have had to wait for a node.
    pub lacked_room: BTreeSet<Option<Text>>,
    /// The workloads with pods that find no node after the deletion of their pool.
    pub stranded: BTreeSet<ObjectName>,
    pub doubts_met: Doubts,
    /// The budgets of which the scheduler has preempted more pods than they allow.
    pub preempted: Vec<BudgetKey>,
}

impl Course {
    /// Returns the seconds of the longest drain.
    pub fn longest_drain(&self) -> Option<i64> {
        self.nodes.iter().filter_map(|node| Some(node.ends_after? - node.starts_after?)).max()
    }

    /// Returns the verdict if this were the only case.
    pub fn result(&self) -> Verdict {
        let of_node = |node: &NodeUpgrade| match node.result {
            NodeResult::Fails | NodeResult::NotReached => Verdict::Fails,
            NodeResult::Untouched => Verdict::LeavesNodes,
            NodeResult::Forced => Verdict::ForcesPods,
            NodeResult::Replaced => Verdict::Succeeds,
        };
        self.nodes.iter().map(of_node).min().unwrap_or(Verdict::Succeeds)
    }
}

/// An upgrade in progress.
pub struct Run<'r> {
    pub pool: &'r Pool<'r>,
    pub trial: &'r Trial<'r>,
    /// The cluster at the start.
    pub before: &'r Cluster,
    pub image: Option<&'r Image<'r>>,
    pub world: &'r mut World,
    pub start: Timestamp,
    pub steps: std::ops::Range<u64>,
    /// Whether the caller knows enough.
    pub is_enough: &'r dyn Fn(&Causes) -> bool,
    pub course: Course,
}

impl<'r> Run<'r> {
    pub fn order(&self) -> &'r [&'r Arc<Node>] {
        self.trial.order.as_deref().unwrap_or(&self.pool.nodes)
    }

    /// Returns the seconds from the start until a time.
    pub fn seconds(&self, at: Timestamp) -> i64 {
        at.duration_since(self.start).as_secs()
    }

    pub fn time(&self, seconds: i64) -> Timestamp {
        after(self.start, SignedDuration::from_secs(seconds))
    }

    /// Handles the next event of the cluster. Returns false if there is none before `until`.
    pub fn step(&mut self, until: Timestamp) -> Result<bool, Limit> {
        self.steps.next().ok_or(Limit::Steps(self.steps.end))?;
        let Course { outages, lacked_room, .. } = &mut self.course;
        let (before, counts_outages) = (self.before, self.trial.case.doubts == Doubts::default());
        Ok(self.world.step_watching(until, |cluster, pod, now| {
            lacked_room
                .extend(pod.finds_no_node().then(|| pod.owner.as_ref().map(|owner| owner.uid.clone())));
            if counts_outages {
                outages.see(before, cluster, pod, now);
            }
        }))
    }

    /// Records the end of a drain. Returns whether the upgrade has to go on.
    pub fn end_drain(&mut self, node: &str, result: NodeResult, began: i64, ended: i64) -> bool {
        let nodes = &mut self.course.nodes;
        nodes.push(NodeUpgrade {
            name: node.to_owned(),
            result,
            starts_after: Some(began),
            ends_after: Some(ended),
        });
        let has_ended = |node: &&Arc<Node>| self.course.nodes.iter().any(|ended| *ended.name == *node.name);
        let are_all_seen =
            self.trial.watched.is_some_and(|watched| self.order().iter().take(watched).all(has_ended));
        !are_all_seen && !(self.is_enough)(&self.course.causes)
    }
}
