//! One watch event, and how the reconciler takes it in.

use std::sync::Arc;

use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::Karpenter;
use drainplan_model::cluster::{Devices, Intermediaries, ObjectEvent, ObjectKind, Unread};
use drainplan_planner::planner::UnreadablePlan;
use drainplan_planner::reconciler::{Now, ObservedPlan, PlanChange, Reconciler};
use kube::ResourceExt as _;
use kube::core::DeserializeGuard;
use kube::runtime::watcher::Event;

use crate::controller::process::metrics::{Metrics, PLAN_KIND};

/// One event of a watch.
pub enum Observation {
    Object {
        kind: ObjectKind,
        event: Box<ObjectEvent>,
    },
    Plan(Box<Event<DeserializeGuard<DrainPlan>>>),
    Intermediaries(Intermediaries),
    Unread(Unread),
    Devices(Devices),
    Karpenter(Option<Arc<Karpenter>>),
    /// The watch of this kind may miss changes from now on.
    WatchInterrupted(&'static str),
    /// The observations before this one contain all changes that the watch of this kind had missed.
    WatchCaughtUp(&'static str),
}

impl Observation {
    /// Returns the kind whose list is complete with this event.
    pub fn completed_list(&self) -> Option<&'static str> {
        match self {
            Self::Object { kind, event } => {
                matches!(**event, ObjectEvent::ListCompleted(_)).then(|| kind.name())
            }
            Self::Plan(event) => matches!(**event, Event::InitDone).then_some(PLAN_KIND),
            Self::Intermediaries(_)
            | Self::Unread(_)
            | Self::Devices(_)
            | Self::Karpenter(_)
            | Self::WatchInterrupted(_)
            | Self::WatchCaughtUp(_) => None,
        }
    }

    /// Passes the event on to the reconciler. An object that cannot be read is counted, logged and skipped.
    pub fn pass_to(self, reconciler: &mut Reconciler, metrics: &Metrics, now: Now) {
        match self {
            Self::Plan(event) => {
                metrics.watch_event(PLAN_KIND);
                reconciler.observe_plan(plan_change(*event, metrics), now);
            }
            Self::Intermediaries(all) => drop(reconciler.observe(ObjectEvent::Intermediaries(all), now)),
            Self::Unread(gaps) => drop(reconciler.observe(ObjectEvent::Unread(gaps), now)),
            Self::Devices(all) => drop(reconciler.observe(ObjectEvent::Devices(all), now)),
            Self::Karpenter(all) => drop(reconciler.observe(ObjectEvent::Karpenter(all), now)),
            Self::WatchInterrupted(kind) => reconciler.watch_interrupted(kind),
            Self::WatchCaughtUp(kind) => reconciler.watch_caught_up(kind, now),
            Self::Object { kind, event } => {
                metrics.watch_event(kind.name());
                let Some(observed) = reconciler.observe(*event, now) else { return };
                if let Some(bad) = reconciler.cluster().bad_objects().find(|bad| {
                    (bad.kind, &bad.namespace, &bad.name)
                        == (observed.kind, &observed.namespace, &observed.name)
                }) {
                    tracing::warn!(kind = kind.name(), namespace = %bad.namespace, name = %bad.name, why = bad.why,
                        "cannot read the object; it is skipped");
                    metrics.undecodable(kind.name());
                }
            }
        }
    }
}

fn plan_change(event: Event<DeserializeGuard<DrainPlan>>, metrics: &Metrics) -> PlanChange {
    match event {
        Event::Init => PlanChange::Listing,
        Event::InitApply(plan) => PlanChange::Listed(observed_plan(plan, metrics)),
        Event::InitDone => PlanChange::Complete,
        Event::Apply(plan) => PlanChange::Applied(observed_plan(plan, metrics)),
        Event::Delete(plan) => PlanChange::Deleted { name: plan.name_any(), uid: plan.uid() },
    }
}

/// Returns the plan, or only its metadata when the rest cannot be read.
pub fn observed_plan(plan: DeserializeGuard<DrainPlan>, metrics: &Metrics) -> ObservedPlan {
    match plan.0 {
        Ok(plan) => ObservedPlan::Readable(Arc::new(plan)),
        Err(error) => {
            let plan = UnreadablePlan { metadata: error.metadata, why: error.error };
            tracing::warn!(plan = plan.name(), "{}", plan.message());
            metrics.undecodable(PLAN_KIND);
            ObservedPlan::Unreadable(Box::new(plan))
        }
    }
}
