//! The entries of `status.jobs`.

use drainplan_model::api::{JobStatus, JobStep};
use drainplan_model::cluster::Pod;

/// Returns the Job of a node for a step.
pub fn find<'j>(jobs: &'j [JobStatus], node: &str, step: JobStep) -> Option<&'j JobStatus> {
    jobs.iter().find(|job| job.node == node && job.step == step)
}

/// Whether a pod belongs to a Job.
pub fn owns(job: &JobStatus, pod: &Pod) -> bool {
    job.namespace == *pod.namespace
        && pod.owner.as_ref().is_some_and(|owner| job.uid.as_deref() == Some(&*owner.uid))
}
