//! What each simulation with a controller does with its trace: it checks the promises, and can print a digest.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use drainplan_model::api::DrainPlan;
use drainplan_planner::planner::{
    NodeChange, Notice, PlanEvent, chat_notices, events_between, left_cordoned,
};
use drainplan_simulate::simulate::{TraceEvent, World};
use jiff::Timestamp;
use kube::ResourceExt as _;

use crate::promises::{Promises, Sight};
use crate::verdict::{Verdict, Wrong};

pub struct Observer {
    promises: Promises,
    /// A hash of all that drainplan has done and said, with its times. Only `DIGESTS=1` asks for it.
    digest: Option<DefaultHasher>,
}

impl Observer {
    pub fn new(sight: Sight) -> Self {
        let digest = std::env::var_os("DIGESTS").map(|_| DefaultHasher::new());
        Self { promises: Promises::new(sight), digest }
    }

    /// Sees what has happened since the last look, and returns it for further judges.
    pub fn look(&mut self, world: &mut World) -> Result<Vec<TraceEvent>, Wrong> {
        let facts = world.take_trace();
        facts.iter().try_for_each(|fact| self.see(world, fact))?;
        Ok(facts)
    }

    pub fn see(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        if let Some(digest) = &mut self.digest {
            (world.now(), describe(world.now(), fact), contents(fact)).hash(digest);
        }
        self.promises.judge(world, fact)
    }

    pub fn print_digest(&self, name: &str) {
        if let Some(digest) = &self.digest {
            println!("digest of {name}: {:016x}", digest.finish());
        }
    }
}

/// Returns the chat messages about a status that was written.
pub fn chat(before: &DrainPlan, after: &DrainPlan) -> Vec<Notice> {
    chat_notices(before, after.status.as_ref().expect("a status"))
}

/// Returns what a user can see of a fact, beyond the line that describes it.
fn contents(fact: &TraceEvent) -> Vec<String> {
    let event = |PlanEvent { subject, severity, reason, action, note }| {
        format!("{subject:?} {severity:?} {reason} {action} {note}")
    };
    let mut contents = Vec::new();
    match fact {
        TraceEvent::Requested { what, .. } => contents.push(what.clone()),
        TraceEvent::NodePatched { after, .. } | TraceEvent::CommandPatched { after, .. } => {
            contents.push(format!("{:?} {:?}", after.labels, after.taints));
            if let TraceEvent::NodePatched { change: NodeChange::LeaveCordoned { plan }, .. } = fact {
                contents.extend(left_cordoned(plan, after).into_iter().map(event));
            }
        }
        TraceEvent::StatusWritten { before, plan, .. } => {
            let status = plan.status.as_ref().expect("a status");
            let old = before.as_ref().and_then(|before| before.status.as_ref());
            contents.push(serde_json::to_string(status).expect("JSON"));
            contents.extend(events_between(&plan.name_any(), old, status).into_iter().map(event));
            for notice in before.iter().flat_map(|before| chat(before, plan)) {
                contents.push(
                    serde_json::to_string(&(notice.verb, notice.sentence, notice.problems)).expect("JSON"),
                );
            }
        }
        _ => {}
    }
    contents
}

/// Describes an event in one line.
pub fn describe(now: Timestamp, fact: &TraceEvent) -> Option<String> {
    let what = match fact {
        TraceEvent::StepApplied(act) => format!("acted: {act:?}"),
        TraceEvent::Decided { .. } | TraceEvent::Requested { .. } => return None,
        TraceEvent::EvictionSent { process, eviction } => {
            format!("process {process} sends the eviction of {} on {}", eviction.uid, eviction.node)
        }
        TraceEvent::Evicted { process, eviction, code, charged, .. } => {
            format!("eviction of {} by process {process}: {code}, charged {charged:?}", eviction.uid)
        }
        TraceEvent::OperatorReacted { pod } => format!("the operator of {pod} denies its eviction"),
        TraceEvent::EvictionConcluded { process, eviction, accepted } => {
            format!("process {process} learns: eviction of {} accepted {accepted}", eviction.uid)
        }
        TraceEvent::NodePatched { process, change, after, .. } => format!(
            "process {process} patches {}: {change:?}, now unschedulable {}, {:?}",
            after.name, after.unschedulable, after.annotations
        ),
        TraceEvent::CommandPatched { after, .. } => {
            format!(
                "a command patches {}: now unschedulable {}, {:?}",
                after.name, after.unschedulable, after.annotations
            )
        }
        TraceEvent::RebootAsked { node } => format!("the agent asks for the reboot of {}", node.name),
        TraceEvent::Deleted { process, pod, .. } => format!("process {process:?} deletes {}", pod.uid),
        TraceEvent::PodPatched { process, patch } => {
            format!("process {process:?} patches {}: {:?}", patch.pod.name, patch.step)
        }
        TraceEvent::JobStarted { job, .. } => format!("Job {} starts", job.name),
        TraceEvent::Listed { node } => format!("pods of {node} listed"),
        TraceEvent::StatusWritten { process, plan, .. } => {
            let status = plan.status.as_ref()?;
            let nodes: Vec<String> = status
                .nodes
                .iter()
                .map(|node| {
                    format!("{} {:?} {}", node.name, node.phase, node.reason.as_deref().unwrap_or(""))
                })
                .collect();
            let jobs: Vec<_> = status.jobs.iter().map(|job| (&job.name, job.phase)).collect();
            let name = plan.metadata.name.as_deref().unwrap_or_default();
            let awaited = status.waiting_for.as_ref().map_or("", |awaited| &awaited.reason);
            format!(
                "process {process} writes the status of {name}: {:?} {nodes:?} {jobs:?} {awaited}",
                status.phase
            )
        }
        TraceEvent::Leads { process } => format!("process {process} leads"),
    };
    Some(format!("{now} {what}"))
}
