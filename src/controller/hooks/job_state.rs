//! What a Job and its pod say about how the Job goes, or how it has ended.

use drainplan_explain::memory::JobView;
use drainplan_model::api::names;
use k8s_openapi::api::batch::v1::{Job, JobCondition};
use k8s_openapi::api::core::v1::{ContainerStateTerminated, ContainerStatus, Pod, PodStatus};
use kube::ResourceExt as _;

/// Returns the condition with which a Job has ended.
pub fn ending(job: &Job) -> Option<&JobCondition> {
    let mut conditions = job.status.as_ref()?.conditions.iter().flatten();
    conditions.find(|found| ["Complete", "Failed"].contains(&found.type_.as_str()) && found.status == "True")
}

/// Whether a Job has succeeded.
pub fn has_succeeded(job: &Job) -> bool {
    ending(job).is_some_and(|ending| ending.type_ == "Complete")
}

/// Judges a Job that has been started.
pub fn view(job: &Job, pod: Option<&Pod>) -> JobView {
    match ending(job) {
        None => JobView::Running(problem(job, pod)),
        Some(_) if has_succeeded(job) && pod.is_some_and(says_complete) => JobView::Complete,
        Some(_) if has_succeeded(job) => JobView::Succeeded,
        Some(_) if is_untouched(job, pod) && pod.is_none_or(was_ended_by_kubelet) => JobView::NotStarted(
            job.annotations().get(names::JOB_WITHDRAWN).cloned().unwrap_or_else(|| why_not_started(job, pod)),
        ),
        Some(ending) if ending.reason.as_deref() == Some("DeadlineExceeded") => JobView::Failed {
            how: "it ran longer than its activeDeadlineSeconds".to_owned(),
            is_cut_off: false,
        },
        Some(_) => match pod {
            Some(pod) if !has_run(job) && !has_started(pod) => never_started(pod),
            Some(pod) => failure(pod),
            None => JobView::Failed { how: "its pod is gone".to_owned(), is_cut_off: has_run(job) },
        },
    }
}

/// Whether a container has ended with the termination message `complete`.
fn says_complete(pod: &Pod) -> bool {
    let ended = pod
        .status
        .iter()
        .flat_map(containers)
        .filter_map(|container| container.state.as_ref()?.terminated.as_ref());
    ended.filter_map(|ended| ended.message.as_deref()).any(|message| message.trim() == names::JOB_COMPLETE)
}

/// Whether the controller has seen that the containers of the Job have started.
pub fn has_run(job: &Job) -> bool {
    job.annotations().contains_key(names::JOB_RAN)
}

/// Whether all containers of a pod have started, and not only its init containers.
pub fn has_started(pod: &Pod) -> bool {
    let containers = pod.status.as_ref().and_then(|status| status.container_statuses.as_deref());
    containers.is_some_and(|containers| !containers.is_empty() && containers.iter().all(was_started))
}

/// The kubelet reports a container that never started like one that it has lost: as `ContainerStatusUnknown`, with the exit code 137.
/// Only for the lost one it also counts a restart, or keeps a last state (`kubelet_pods.go: convertToAPIContainerStatuses`).
fn was_started(container: &ContainerStatus) -> bool {
    let state = container.state.as_ref();
    let since = state.and_then(|state| state.terminated.as_ref()?.started_at.as_ref());
    state.is_some_and(|state| state.running.is_some())
        || since.is_some_and(|since| since.0.as_second() > 0)
        || container.last_state.as_ref().is_some_and(|last| last.terminated.is_some())
        || container.restart_count > 0
}

/// Whether no container of a Job has started so far, not even an init container. A Job without a pod must never have had one.
pub fn is_untouched(job: &Job, pod: Option<&Pod>) -> bool {
    let Some(status) = &job.status else { return false };
    if has_run(job) {
        return false;
    }
    if let Some(pod) = pod {
        return !pod.status.iter().flat_map(containers).any(was_started);
    }
    // The Job controller counts no pod that a suspension has removed.
    let is_suspended = job.spec.as_ref().is_some_and(|spec| spec.suspend == Some(true));
    let counts = [status.active, status.terminating, status.failed, status.succeeded];
    status.start_time.is_some() && !is_suspended && counts.into_iter().flatten().all(|pods| pods == 0)
}

/// The garbage collector also fails the pods of a dead node, but it knows nothing about their containers, and gives no reason.
fn was_ended_by_kubelet(pod: &Pod) -> bool {
    let status = pod.status.as_ref();
    status.is_some_and(|status| status.phase.as_deref() == Some("Failed") && status.reason.is_some())
        && pod.metadata.deletion_timestamp.is_none()
}

/// Says why no container has started.
pub fn why_not_started(job: &Job, pod: Option<&Pod>) -> String {
    if let Some(reason) = pod.and_then(|pod| pod.status.as_ref()?.reason.as_ref()) {
        return format!("the kubelet has ended its pod ({reason})");
    }
    problem(job, pod).or_else(|| pod.map(|_| waiting_pod("ContainerCreating"))).unwrap_or_default()
}

/// A Job that has not done its work has failed, whatever happens to its node.
fn never_started(pod: &Pod) -> JobView {
    let cause = pod.status.as_ref().map_or_else(String::new, |status| {
        match failed_container(status).filter(|ended| !is_made_up(ended)) {
            Some(ended) => format!(": {}", exit_code(status, ended)),
            None => status.reason.as_ref().map_or_default(|reason| format!(" ({reason})")),
        }
    });
    JobView::Failed { how: format!("its container never started{cause}"), is_cut_off: false }
}

/// Returns a container that has failed. The kubelet makes up a failure for containers that it did not find, so those come last.
fn failed_container(status: &PodStatus) -> Option<&ContainerStateTerminated> {
    let ended = containers(status).filter_map(|container| container.state.as_ref()?.terminated.as_ref());
    ended.filter(|ended| ended.exit_code != 0).min_by_key(|ended| is_made_up(ended))
}

fn is_made_up(ended: &ContainerStateTerminated) -> bool {
    ended.reason.as_deref() == Some("ContainerStatusUnknown")
}

fn reason<'a>(status: &'a PodStatus, failed: &'a ContainerStateTerminated) -> Option<&'a str> {
    status.reason.as_deref().or(failed.reason.as_deref()).filter(|reason| *reason != "Error")
}

fn exit_code(status: &PodStatus, failed: &ContainerStateTerminated) -> String {
    let reason = reason(status, failed).map_or_default(|reason| format!(" ({reason})"));
    format!("exit code {}{reason}", failed.exit_code)
}

fn containers(status: &PodStatus) -> impl Iterator<Item = &ContainerStatus> {
    status.container_statuses.iter().chain(&status.init_container_statuses).flatten()
}

/// A shell reports a signal as 128 and its number. After a reboot the runtime reports 255, or the kubelet 137.
fn failure(pod: &Pod) -> JobView {
    let status = pod.status.clone().unwrap_or_default();
    let is_shutdown = matches!(status.reason.as_deref(), Some("Terminated" | "NodeShutdown"));
    let Some(failed) = failed_container(&status) else {
        let reason = status.reason.as_deref().unwrap_or("no reason");
        return JobView::Failed {
            how: format!("its pod ended without an exit code ({reason})"),
            is_cut_off: is_shutdown,
        };
    };
    let is_signal = match reason(&status, failed) {
        Some("OOMKilled" | "Evicted") => false,
        Some("Unknown" | "ContainerStatusUnknown") => true,
        _ => (129..=192).contains(&failed.exit_code),
    };
    JobView::Failed { how: exit_code(&status, failed), is_cut_off: is_signal || is_shutdown }
}

/// Returns why the pod of a Job does not run.
fn problem(job: &Job, pod: Option<&Pod>) -> Option<String> {
    let Some(pod) = pod else {
        let is_suspended = job.spec.as_ref().is_some_and(|spec| spec.suspend == Some(true));
        return Some(if is_suspended {
            "somebody has suspended it".to_owned()
        } else {
            "it has no pod".to_owned()
        });
    };
    let status = pod.status.as_ref()?;
    let waiting = containers(status)
        .filter_map(|container| container.state.as_ref()?.waiting.as_ref()?.reason.as_deref());
    let waiting =
        waiting.into_iter().find(|reason| !["ContainerCreating", "PodInitializing"].contains(reason));
    let mut conditions = status.conditions.iter().flatten();
    let unscheduled = conditions.find(|found| found.type_ == "PodScheduled" && found.status == "False");
    let reason = waiting.or(unscheduled.and_then(|found| found.reason.as_deref()))?;
    Some(waiting_pod(reason))
}

fn waiting_pod(reason: &str) -> String {
    format!("its pod waits ({reason})")
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn seen(conditions: &Value, pod: Option<Value>) -> JobView {
        let metadata = json!({"name": "j", "namespace": "n"});
        let job = serde_json::from_value(json!({"metadata": metadata, "status": {"conditions": conditions}}))
            .unwrap();
        let pod = pod
            .map(|status| serde_json::from_value(json!({"metadata": metadata, "status": status})).unwrap());
        view(&job, pod.as_ref())
    }

    fn container(state: &Value) -> Value {
        json!([{"name": "c", "image": "", "imageID": "", "ready": false, "restartCount": 0, "state": state}])
    }

    #[test]
    fn only_signals_and_shutdowns_cut_a_job_off() {
        let failed = json!([{"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded"}]);
        for (code, reason, of_pod, how, is_cut_off) in [
            (1, "Error", None, "exit code 1", false),
            (128, "StartError", None, "exit code 128 (StartError)", false),
            (255, "Error", None, "exit code 255", false),
            (137, "OOMKilled", None, "exit code 137 (OOMKilled)", false),
            (137, "Error", Some("Evicted"), "exit code 137 (Evicted)", false),
            (143, "Error", None, "exit code 143", true),
            (255, "Unknown", None, "exit code 255 (Unknown)", true),
            (1, "Error", Some("Terminated"), "exit code 1 (Terminated)", true),
        ] {
            let state = json!({"terminated": {"exitCode": code, "reason": reason, "startedAt": "2027-01-15T08:00:00Z"}});
            let pod = json!({"reason": of_pod, "containerStatuses": container(&state)});
            assert_eq!(seen(&failed, Some(pod)), JobView::Failed { how: how.to_owned(), is_cut_off });
        }
        let refused = seen(&failed, Some(json!({"reason": "OutOfcpu"})));
        assert!(matches!(refused, JobView::Failed { how, is_cut_off: false } if how.contains("OutOfcpu")));
    }

    #[test]
    fn a_job_whose_container_never_started_is_not_cut_off() {
        let failed = json!([{"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded"}]);
        let made_up =
            container(&json!({"terminated": {"exitCode": 137, "reason": "ContainerStatusUnknown"}}));
        let killed =
            container(&json!({"terminated": {"exitCode": 143, "startedAt": "2027-01-15T08:00:00Z"}}));
        let pulling = container(&json!({"waiting": {"reason": "ImagePullBackOff"}}));
        for (pod, cause) in [
            (json!({"reason": "NodeShutdown"}), " (NodeShutdown)"),
            (json!({"reason": "NodeShutdown", "containerStatuses": made_up}), " (NodeShutdown)"),
            (json!({"reason": "Terminated", "containerStatuses": pulling}), " (Terminated)"),
            (json!({"containerStatuses": made_up}), ""),
            (json!({"containerStatuses": made_up, "initContainerStatuses": killed}), ": exit code 143"),
            (json!({"containerStatuses": [killed[0], made_up[0]]}), ": exit code 143"),
        ] {
            let how = format!("its container never started{cause}");
            assert_eq!(seen(&failed, Some(pod)), JobView::Failed { how, is_cut_off: false });
        }
        // After a reboot the kubelet may not find a container that was running.
        for sign in [json!({"restartCount": 1}), json!({"lastState": {"terminated": {"exitCode": 137}}})] {
            let mut lost = made_up.clone();
            json_patch::merge(&mut lost[0], &sign);
            let view = seen(&failed, Some(json!({"containerStatuses": lost})));
            assert!(matches!(view, JobView::Failed { is_cut_off: true, .. }), "{view:?}");
        }
    }

    #[test]
    fn only_the_kubelet_can_say_that_no_container_has_started() {
        let failed = json!([{"type": "Failed", "status": "True"}]);
        let made_up =
            container(&json!({"terminated": {"exitCode": 137, "reason": "ContainerStatusUnknown"}}));
        let ran = container(&json!({"terminated": {"exitCode": 0, "startedAt": "2027-01-15T08:00:00Z"}}));
        for (changes, is_proven) in [
            (json!({}), true),
            (json!({"initContainerStatuses": ran}), false),
            (json!({"reason": null}), false),
            (json!({"phase": "Pending"}), false),
        ] {
            let mut pod =
                json!({"phase": "Failed", "reason": "DeadlineExceeded", "containerStatuses": made_up});
            json_patch::merge(&mut pod, &changes);
            assert_eq!(matches!(seen(&failed, Some(pod)), JobView::NotStarted(_)), is_proven, "{changes}");
        }
        for pods in [0, 1] {
            let job = json!({"status": {"startTime": "2027-01-15T08:00:00Z", "failed": pods, "conditions": failed}});
            assert_eq!(
                matches!(view(&serde_json::from_value(job).unwrap(), None), JobView::NotStarted(_)),
                pods == 0
            );
        }
    }

    #[test]
    fn a_pod_that_is_gone_was_cut_off_only_if_it_was_seen_running() {
        for (annotations, is_cut_off) in [(json!({}), false), (json!({names::JOB_RAN: "true"}), true)] {
            let status = json!({"conditions": [{"type": "Failed", "status": "True"}]});
            let job = json!({"metadata": {"annotations": annotations}, "status": status});
            let how = "its pod is gone".to_owned();
            assert_eq!(
                view(&serde_json::from_value(job).unwrap(), None),
                JobView::Failed { how, is_cut_off }
            );
        }
    }

    #[test]
    fn the_message_complete_counts_only_after_a_success() {
        let ended = |code, message| {
            let state = json!({"terminated": {"exitCode": code, "message": message, "startedAt": "2027-01-15T08:00:00Z"}});
            Some(json!({"containerStatuses": container(&state)}))
        };
        let succeeded = json!([{"type": "Complete", "status": "True"}]);
        assert_eq!(seen(&succeeded, ended(0, "complete\n")), JobView::Complete);
        assert_eq!(seen(&succeeded, ended(0, "not complete")), JobView::Succeeded);
        assert_eq!(seen(&succeeded, None), JobView::Succeeded);
        let failed = json!([{"type": "Failed", "status": "True"}]);
        assert!(matches!(seen(&failed, ended(1, "complete")), JobView::Failed { .. }));
    }

    #[test]
    fn says_why_a_pod_does_not_run() {
        let waiting =
            |reason| Some(json!({"containerStatuses": container(&json!({"waiting": {"reason": reason}}))}));
        assert_eq!(seen(&json!([]), waiting("ContainerCreating")), JobView::Running(None));
        let why = "its pod waits (ImagePullBackOff)";
        assert_eq!(seen(&json!([]), waiting("ImagePullBackOff")), JobView::Running(Some(why.to_owned())));
        assert!(
            matches!(seen(&json!([]), None), JobView::Running(Some(why)) if why.starts_with("it has no pod"))
        );
    }
}
