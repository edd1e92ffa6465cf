//! One state of the search: the objects, the writes on their way, and the truth about the machines.

#![allow(clippy::struct_excessive_bools, reason = "independent facts")]

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::Deref;
use std::sync::Arc;

use drainplan_explain::memory::JobView;
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::Node;
use jiff::{SignedDuration, Timestamp};

pub const START: Timestamp = Timestamp::constant(1_800_000_000, 0);
/// The clock jumps by the length of a deadline.
const TICK: SignedDuration = SignedDuration::from_mins(10);
/// The places of two more plans: one that a person creates for the first node, and that of the command.
pub const RETRY: usize = 2;
pub const COMMAND: usize = 3;

/// An object that many states share, with its hash.
#[derive(Debug, Clone)]
pub struct Shared<T>(u64, pub Arc<T>);

impl<T: Debug> Shared<T> {
    pub fn new(value: T) -> Self {
        Self(digest(&format!("{value:?}")), Arc::new(value))
    }
}

impl<T> Hash for Shared<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.hash(hasher);
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.1
    }
}

pub fn digest(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Actor {
    Controller,
    Command,
}

/// What a write changes. An actor has at most one write on its way to each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Target {
    Node(usize),
    Status(usize),
    Finalizer(usize),
    Pod(usize),
    Job,
}

/// A write, as the object that it results in.
#[derive(Debug, Clone, PartialEq, Hash)]
pub enum Write {
    Node(usize, Shared<Node>),
    Plan(usize, Shared<DrainPlan>),
    Evict(usize),
    Job(String, Shared<JobView>),
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Power {
    #[default]
    Up,
    /// The machine has got its reboot command, and its node is still Ready.
    Stopping,
    Down,
}

/// What is true of a machine, whatever the marks of its node say.
#[derive(Debug, Clone, Default, PartialEq, Hash)]
pub struct Machine {
    pub power: Power,
    pub needs_reboot: bool,
    pub has_pod: bool,
    pub has_bad_update: bool,
    /// Its node shows that the bad kernel has broken it.
    pub is_broken: bool,
    /// Its order was given, or on its way, when another node showed the bad kernel.
    pub was_ordered_in_time: bool,
    /// The plan whose order the agent has last carried out.
    pub rebooted_by: String,
    /// A deadline has passed while a plan had its node.
    pub was_late: bool,
    pub has_static_pod: bool,
    /// It has died by itself. Its Node stays Ready until time passes.
    pub is_dead: bool,
    /// Its Node has registered again, and the controller has not written to it yet.
    pub has_lost_marks: bool,
    pub is_kept_by_person: bool,
    pub is_kept_for_disk: bool,
}

#[derive(Debug, Clone, Default, PartialEq, Hash)]
pub struct State {
    pub ticks: i32,
    pub nodes: Vec<Shared<Node>>,
    pub machines: Vec<Machine>,
    pub plans: [Option<Shared<DrainPlan>>; 4],
    pub jobs: BTreeMap<String, Shared<JobView>>,
    pub writes: BTreeMap<(Actor, Target), Write>,
    pub disturbances: u8,
    /// A person has uncordoned the first node, or has created a plan for it.
    pub person_has_decided: bool,
    /// A person has accepted what the bad update has done.
    pub person_has_accepted: bool,
    /// No controller runs, until nothing else happens and two deadlines have passed.
    pub controller_is_away: bool,
    /// The promise that the last step has broken.
    pub broken: Option<&'static str>,
}

impl State {
    pub fn now(&self) -> Timestamp {
        START + TICK * self.ticks
    }

    /// Replaces a node. The patches on their way fail, because they test its resourceVersion.
    pub fn set_node(&mut self, index: usize, node: Shared<Node>) {
        self.nodes[index] = node;
        self.writes.retain(|(_, target), _| *target != Target::Node(index));
    }

    pub fn edit_node(&mut self, index: usize, edit: impl FnOnce(&mut Node)) {
        self.set_node(index, Shared::new(self.nodes[index].edited(edit)));
    }

    /// Replaces a plan. The writes on their way fail. A plan that is over and has no finalizer can do nothing more, and is removed.
    pub fn set_plan(&mut self, index: usize, plan: Option<Shared<DrainPlan>>) {
        self.plans[index] = plan.filter(|plan| {
            let has_ended = plan.status.as_ref().is_some_and(|status| status.finished_at.is_some());
            plan.metadata.finalizers.is_some() || !(has_ended || plan.metadata.deletion_timestamp.is_some())
        });
        self.writes
            .retain(|(_, target), _| ![Target::Status(index), Target::Finalizer(index)].contains(target));
    }

    pub fn edit_plan(&mut self, index: usize, edit: impl FnOnce(&mut DrainPlan)) {
        let mut plan = DrainPlan::clone(self.plans[index].as_ref().expect("a plan"));
        edit(&mut plan);
        plan.metadata.generation = Some(plan.metadata.generation.unwrap_or_default() + 1);
        self.set_plan(index, Some(Shared::new(plan)));
    }

    /// Records that a promise is broken, unless it `holds`.
    pub fn check(&mut self, promise: &'static str, holds: bool) {
        self.check_unless(promise, false, holds);
    }

    /// Checks a promise that has an excuse now and then.
    pub fn check_unless(&mut self, promise: &'static str, has_excuse: bool, holds: bool) {
        if !crate::coverage::passes(promise, holds, has_excuse) {
            self.broken.get_or_insert(promise);
        }
    }
}
