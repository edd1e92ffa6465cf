//! The plans as last observed or written, and which object is the newer one.

use std::sync::Arc;

use drainplan_model::api::{DrainPlan, DrainPlanStatus, PlanPhase};
use drainplan_model::cluster::is_older_version;
use foldhash::{HashMap, HashSet};
use kube::ResourceExt as _;
use kube::core::ObjectMeta;

use crate::planner::{Plans, UnreadablePlan};

/// Whether this process has read the plans since it last could not decide.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PlansRead {
    No,
    /// The watch may lack the last writes of the last leader, so the plans are read first. Has the versions that were known at the
    /// request, by the uid of the plan.
    Reading(HashMap<String, String>),
    Yes,
}

/// A plan as a watch brings it.
#[derive(Debug, Clone)]
pub enum ObservedPlan {
    Readable(Arc<DrainPlan>),
    /// Only its metadata can be read.
    Unreadable(Box<UnreadablePlan>),
}

impl ObservedPlan {
    fn name(&self) -> String {
        match self {
            Self::Readable(plan) => plan.name_any(),
            Self::Unreadable(plan) => plan.name().to_owned(),
        }
    }

    fn uid(&self) -> String {
        match self {
            Self::Readable(plan) => plan.uid().unwrap_or_default(),
            Self::Unreadable(plan) => plan.uid().to_owned(),
        }
    }
}

/// An event from the watch of plans.
#[derive(Debug, Clone)]
pub enum PlanChange {
    /// A list begins. The known plans stay until it is complete.
    Listing,
    /// One plan of the list.
    Listed(ObservedPlan),
    /// The list is complete. Plans that it lacks are gone.
    Complete,
    /// A plan is new or has changed.
    Applied(ObservedPlan),
    /// A plan was deleted.
    Deleted {
        /// Its name.
        name: String,
        /// Its uid.
        uid: Option<String>,
    },
}

/// The plans by name, and the progress of a list.
#[derive(Debug, Default)]
pub struct PlanStore {
    readable: HashMap<String, Arc<DrainPlan>>,
    unreadable: HashMap<String, Arc<UnreadablePlan>>,
    listing: HashSet<String>,
    /// The plans that were written or read since the last list began. For these the newer version wins, for all others the list: it is
    /// older after etcd was restored.
    answered: HashSet<String>,
    listed: bool,
}

impl PlanStore {
    /// Takes in an event from the watch.
    pub fn observe(&mut self, change: PlanChange) {
        match change {
            PlanChange::Listing => {
                self.listing.clear();
                self.answered.clear();
            }
            PlanChange::Listed(plan) => {
                let name = plan.name();
                if !self.answered.contains(&name) {
                    self.forget(&name);
                }
                self.listing.insert(name);
                self.see(plan);
            }
            PlanChange::Complete => {
                self.readable.retain(|name, _| self.listing.contains(name));
                self.unreadable.retain(|name, _| self.listing.contains(name));
                self.listed = true;
            }
            PlanChange::Applied(plan) => self.see(plan),
            PlanChange::Deleted { name, uid } => self.delete(&name, uid.as_deref()),
        }
    }

    /// Whether a first list is complete.
    #[must_use]
    pub fn is_listed(&self) -> bool {
        self.listed
    }

    /// Whether a plan has work to do. A plan has none after its end, and while it waits for a window to start a run.
    #[must_use]
    pub fn any_in_progress(&self) -> bool {
        let awaits_run = |status: &DrainPlanStatus| {
            status.phase == Some(PlanPhase::Scheduled)
                && (status.started_at.is_none() || status.run_has_ended())
        };
        let is_idle = |plan: &DrainPlan| {
            let Some(status) = &plan.status else { return false };
            let has_ended = !plan.spec.repeats() && status.finished_at.is_some();
            plan.metadata.deletion_timestamp.is_none() && (has_ended || awaits_run(status))
        };
        !self.unreadable.is_empty() || self.readable.values().any(|plan| !is_idle(plan))
    }

    fn see(&mut self, plan: ObservedPlan) {
        match plan {
            ObservedPlan::Readable(plan) => self.apply(plan),
            ObservedPlan::Unreadable(plan) => {
                self.readable.remove(plan.name());
                self.unreadable.insert(plan.name().to_owned(), Arc::from(plan));
            }
        }
    }

    /// Takes in the response to our own write, unless the plan was deleted meanwhile.
    pub fn written(&mut self, plan: Arc<DrainPlan>) {
        if plan.uid().is_some_and(|uid| self.by_uid(&uid).is_some()) {
            self.answered.insert(plan.name_any());
            self.apply(plan);
        }
    }

    /// Stores a plan, unless a newer version is known: the response to a write arrives before its watch event.
    fn apply(&mut self, plan: Arc<DrainPlan>) {
        let name = plan.name_any();
        self.unreadable.remove(&name);
        let version = |plan: &DrainPlan| plan.metadata.resource_version.clone().unwrap_or_default();
        let stale = self.readable.get(&name).is_some_and(|known| {
            known.uid() == plan.uid() && is_older_version(&version(&plan), &version(known))
        });
        if !stale {
            self.readable.insert(name, plan);
        }
    }

    /// Returns the resourceVersion of each plan, readable or not, by uid.
    #[must_use]
    pub fn versions(&self) -> HashMap<String, String> {
        let readable = self.readable.values().map(|plan| &plan.metadata);
        let all = readable.chain(self.unreadable.values().map(|plan| &plan.metadata));
        all.filter_map(|of| Some((of.uid.clone()?, of.resource_version.clone().unwrap_or_default())))
            .collect()
    }

    /// Takes in a consistent list. It replaces each plan that has not changed here since the request, even by an older version,
    /// and removes those that it lacks.
    pub fn reread(&mut self, listed: Vec<ObservedPlan>, asked: &HashMap<String, String>) {
        let there: HashSet<String> = listed.iter().map(ObservedPlan::uid).collect();
        let stays = |uid: &String| there.contains(uid) || !asked.contains_key(uid);
        self.readable.retain(|_, plan| plan.uid().is_none_or(|uid| stays(&uid)));
        self.unreadable.retain(|_, plan| stays(&plan.uid().to_owned()));
        let known = self.versions();
        for plan in listed {
            let name = plan.name();
            let uid = plan.uid();
            if known.get(&uid) == asked.get(&uid) {
                self.forget(&name);
            }
            self.answered.insert(name);
            self.see(plan);
        }
    }

    fn forget(&mut self, name: &str) {
        self.readable.remove(name);
        self.unreadable.remove(name);
    }

    /// Removes a plan, unless a new plan has its name.
    fn delete(&mut self, name: &str, uid: Option<&str>) {
        if self.readable.get(name).is_some_and(|known| known.uid().as_deref() == uid) {
            self.readable.remove(name);
            self.answered.remove(name);
        }
        if self.unreadable.get(name).is_some_and(|known| uid == Some(known.uid())) {
            self.unreadable.remove(name);
        }
    }

    /// Returns the plan with this uid, if it can be read.
    #[must_use]
    pub fn by_uid(&self, uid: &str) -> Option<&Arc<DrainPlan>> {
        self.readable.values().find(|plan| plan.metadata.uid.as_deref() == Some(uid))
    }

    /// Returns the plan with this name, if it can be read.
    #[must_use]
    pub fn by_name(&self, name: &str) -> Option<&Arc<DrainPlan>> {
        self.readable.get(name)
    }

    /// Returns the name of the plan with this uid, readable or not.
    #[must_use]
    pub fn name_of(&self, uid: &str) -> Option<&str> {
        self.metadata_of(uid)?.name.as_deref()
    }

    /// Returns the metadata of the plan with this uid, readable or not.
    #[must_use]
    pub fn metadata_of(&self, uid: &str) -> Option<&ObjectMeta> {
        let readable = self.by_uid(uid).map(|plan| &plan.metadata);
        let unreadable = || self.unreadable().find(|plan| plan.uid() == uid).map(|plan| &plan.metadata);
        readable.or_else(unreadable)
    }

    /// Returns the plans that cannot be read.
    pub fn unreadable(&self) -> impl Iterator<Item = &Arc<UnreadablePlan>> {
        self.unreadable.values()
    }

    /// Returns all plans, for a decision.
    #[must_use]
    pub fn view(&self) -> Plans {
        Plans {
            readable: self.readable.values().cloned().collect(),
            unreadable: self.unreadable.values().cloned().collect(),
            ..Plans::default()
        }
    }
}
