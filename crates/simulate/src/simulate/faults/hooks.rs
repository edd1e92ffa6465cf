//! Checks and Jobs. A forecast needs neither: it assumes that checks pass, and treats Jobs as any other maintenance.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::memory::{CheckAnswer, CheckQuery, JobView, Template};
use drainplan_model::api::{CheckResult, JobStatus, JobStep, after};
use drainplan_model::cluster::placement_of;
use drainplan_planner::planner::{JobAction, JobRequest};
use jiff::SignedDuration;

use super::pending::Job;
use crate::simulate::components::WorkStep;
use crate::simulate::kubelet::work_later;
use crate::simulate::state::WorldState;
use crate::simulate::trace::TraceEvent;

/// Takes the place of the template in a Job whose pod was ended before its start.
const WITHDRAWN: &str = "withdrawn";
const NO_IMAGE: &str = "its pod waits (ImagePullBackOff)";
/// How long a Job that hangs runs beyond its deadline.
const OVERRUN: SignedDuration = SignedDuration::from_mins(3);

/// Answers the query of a check.
pub fn answer(world: &WorldState, probe: &CheckQuery) -> CheckAnswer {
    match probe {
        CheckQuery::Query(query) if world.faults.hooks.failing.contains(query) => {
            CheckAnswer::new(CheckResult::Failing, "an alert fires")
        }
        CheckQuery::Template(name) if world.faults.hooks.failing.contains(name) => {
            CheckAnswer::new(CheckResult::Invalid, "it is missing")
        }
        CheckQuery::Template(name) if name == "picky" => {
            let placement = placement_of(r#"{"metadata": {}, "spec": {"nodeSelector": {"zone": "east"}}}"#);
            let template = Template { on_node: true, placement, ..Template::default() };
            CheckAnswer {
                template: Some(Arc::new(template)),
                ..CheckAnswer::new(CheckResult::Passing, "it is usable")
            }
        }
        _ => CheckAnswer::new(CheckResult::Passing, "all is well"),
    }
}

/// Takes a step with a Job, as the API server and the Job controller would.
pub fn step_job(world: &mut WorldState, request: &JobRequest) -> JobView {
    let JobRequest { plan, job: listed, action, undo, .. } = request;
    let undo = undo.as_ref().zip(listed.undone_by.as_ref());
    let hooks = &world.faults.hooks;
    let found =
        hooks.jobs.get(&listed.name).filter(|job| listed.uid.as_ref().is_none_or(|uid| *uid == job.uid));
    let found = found.map(|job| (job.uid.clone(), job.template.clone(), job.ends_at));
    let created = |uid| JobView::Created { namespace: "jobs".to_owned(), uid, is_on_node: false };
    match (action, found) {
        (JobAction::Create, Some((uid, ..))) => created(uid),
        (JobAction::Create, None) => {
            let has_undo = undo.is_none_or(|(name, template)| create(world, name, template).is_some());
            let uid = has_undo.then(|| create(world, &listed.name, &listed.template)).flatten();
            uid.map_or_else(|| JobView::Unknown("no template".to_owned()), created)
        }
        (JobAction::Run | JobAction::Withdraw, Some((_, template, _))) if template == WITHDRAWN => {
            JobView::NotStarted(NO_IMAGE.to_owned())
        }
        (JobAction::Withdraw, Some((.., None))) if hooks.is_image_missing => {
            world
                .faults
                .hooks
                .jobs
                .entry(listed.name.clone())
                .and_modify(|job| WITHDRAWN.clone_into(&mut job.template));
            JobView::Running(Some(NO_IMAGE.to_owned()))
        }
        (JobAction::Run, Some((.., None))) if hooks.is_image_missing => {
            JobView::Running(Some(NO_IMAGE.to_owned()))
        }
        (JobAction::Run | JobAction::Withdraw, Some((_, template, None))) => {
            start(world, plan, listed, &template)
        }
        (JobAction::Run | JobAction::Withdraw, Some((_, template, Some(end)))) if end <= world.now => {
            match template.as_str() {
                "fails" => JobView::Failed { how: "exit code 1".to_owned(), is_cut_off: false },
                "works" => JobView::Failed { how: "exit code 143".to_owned(), is_cut_off: true },
                "completes" => JobView::Complete,
                _ => JobView::Succeeded,
            }
        }
        (JobAction::Run | JobAction::Withdraw, Some(_)) => JobView::Running(None),
        (JobAction::Run | JobAction::Withdraw, None) => JobView::Deleted,
        (JobAction::Settle, Some((.., Some(end)))) if listed.may_change_machine() && world.now < end => {
            JobView::Running(None)
        }
        // The worst case: the Job is removed as soon as that is allowed.
        (JobAction::Settle, found) => {
            if found.is_some() {
                world.faults.hooks.jobs.remove(&listed.name);
            }
            if listed.uid.is_none()
                && let Some((name, _)) = undo
            {
                world.faults.hooks.jobs.remove(name);
            }
            JobView::Settled
        }
    }
}

/// Creates a Job unless it exists, and returns its uid; `None` if its template is missing.
fn create(world: &mut WorldState, name: &str, template: &str) -> Option<String> {
    if !world.faults.hooks.jobs.contains_key(name) && !world.faults.hooks.failing.contains(template) {
        let job =
            Job { uid: world.store.new_uid(name).to_string(), template: template.to_owned(), ends_at: None };
        world.faults.hooks.jobs.insert(name.to_owned(), job);
    }
    world.faults.hooks.jobs.get(name).map(|job| job.uid.clone())
}

fn start(world: &mut WorldState, plan: &str, listed: &JobStatus, template: &str) -> JobView {
    let takes = Duration::from_millis(world.random(&listed.name).below(4000));
    let ends_at = if template == "hangs" { after(listed.deadline.0, OVERRUN) } else { world.later(takes) };
    world.faults.hooks.jobs.entry(listed.name.clone()).and_modify(|job| job.ends_at = Some(ends_at));
    world.record(TraceEvent::JobStarted { plan: plan.to_owned(), job: listed.clone(), ends_at });
    let works = ["works", "orders"].contains(&template) && listed.step == JobStep::Maintenance;
    let delay = if template == "orders" {
        Duration::from_millis(world.random(&listed.node).below(8000))
    } else {
        Duration::ZERO
    };
    if works && let Some(node) = world.store.cluster().node(&listed.node).cloned() {
        work_later(world, &node, takes + delay, WorkStep::Begin(plan.to_owned()));
    }
    JobView::Running(None)
}

/// Lets a query return something or a template be missing, or ends that.
pub(super) fn set_failing(world: &mut WorldState, name: String, fails: bool) {
    world.count_fault("check or template changed");
    if fails {
        world.faults.hooks.failing.insert(name);
    } else {
        world.faults.hooks.failing.remove(&name);
    }
}

/// Deletes all Jobs.
pub(super) fn delete_jobs(world: &mut WorldState) {
    if !std::mem::take(&mut world.faults.hooks.jobs).is_empty() {
        world.count_fault("Jobs deleted");
    }
}
