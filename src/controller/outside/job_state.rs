//! What a Job and its pod say about how the Job goes, or how it has ended.

use k8s_openapi::api::batch::v1::{Job, JobCondition};
use k8s_openapi::api::core::v1::{ContainerStatus, Pod, PodStatus};
use kube::ResourceExt as _;

use crate::memory::JobView;

/// Returns the condition with which a Job has ended.
pub fn ending(job: &Job) -> Option<&JobCondition> {
    let mut conditions = job.status.as_ref()?.conditions.iter().flatten();
    conditions.find(|found| ["Complete", "Failed"].contains(&found.type_.as_str()) && found.status == "True")
}

/// Whether a Job has succeeded.
pub fn has_succeeded(job: &Job) -> bool {
    ending(job).is_some_and(|ending| ending.type_ == "Complete")
}

/// Judges a Job that has been started and has not succeeded.
pub fn view(job: &Job, pod: Option<&Pod>) -> JobView {
    match ending(job) {
        None => JobView::Running(problem(job, pod)),
        Some(ending) if ending.reason.as_deref() == Some("DeadlineExceeded") => JobView::Failed {
            how: "it ran longer than its activeDeadlineSeconds".to_owned(),
            is_cut_off: false,
        },
        Some(_) => match pod {
            Some(pod) => failure(pod),
            None => JobView::Failed { how: "its pod is gone".to_owned(), is_cut_off: true },
        },
    }
}

fn containers(status: &PodStatus) -> impl Iterator<Item = &ContainerStatus> {
    status.container_statuses.iter().chain(&status.init_container_statuses).flatten()
}

/// A shell reports a signal as 128 and its number. After a reboot the runtime reports 255, or the kubelet 137.
fn failure(pod: &Pod) -> JobView {
    let status = pod.status.clone().unwrap_or_default();
    let ended = containers(&status).filter_map(|container| container.state.as_ref()?.terminated.as_ref());
    let failed = ended.into_iter().find(|ended| ended.exit_code != 0);
    let is_shutdown = matches!(status.reason.as_deref(), Some("Terminated" | "NodeShutdown"));
    let Some(failed) = failed else {
        let reason = status.reason.as_deref().unwrap_or("no reason");
        return JobView::Failed {
            how: format!("its pod ended without an exit code ({reason})"),
            is_cut_off: is_shutdown,
        };
    };
    let reason = status.reason.as_deref().or(failed.reason.as_deref()).filter(|reason| *reason != "Error");
    let is_signal = match reason {
        Some("OOMKilled" | "Evicted") => false,
        Some("Unknown" | "ContainerStatusUnknown") => true,
        _ => (129..=192).contains(&failed.exit_code),
    };
    let reason = reason.map(|reason| format!(" ({reason})")).unwrap_or_default();
    JobView::Failed {
        how: format!("exit code {}{reason}", failed.exit_code),
        is_cut_off: is_signal || is_shutdown,
    }
}

/// Returns why the pod of a Job does not run. Events outlast a Job that is deleted at its deadline.
fn problem(job: &Job, pod: Option<&Pod>) -> Option<String> {
    let describe = format!(
        "see `kubectl events -n {} --for job/{}`",
        job.namespace().unwrap_or_default(),
        job.name_any()
    );
    let Some(pod) = pod else {
        let is_suspended = job.spec.as_ref().is_some_and(|spec| spec.suspend == Some(true));
        return Some(if is_suspended {
            "somebody has suspended it".to_owned()
        } else {
            format!("it has no pod; {describe}")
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
    Some(format!(
        "its pod waits ({reason}); see `kubectl events -n {} --for pod/{}`",
        pod.namespace()?,
        pod.name_any()
    ))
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
            let state = json!({"terminated": {"exitCode": code, "reason": reason}});
            let pod = json!({"reason": of_pod, "containerStatuses": container(&state)});
            assert_eq!(seen(&failed, Some(pod)), JobView::Failed { how: how.to_owned(), is_cut_off });
        }
        let refused = seen(&failed, Some(json!({"reason": "OutOfcpu"})));
        assert!(matches!(refused, JobView::Failed { how, is_cut_off: false } if how.contains("OutOfcpu")));
    }

    #[test]
    fn says_why_a_pod_does_not_run() {
        let waiting =
            |reason| Some(json!({"containerStatuses": container(&json!({"waiting": {"reason": reason}}))}));
        assert_eq!(seen(&json!([]), waiting("ContainerCreating")), JobView::Running(None));
        let why = "its pod waits (ImagePullBackOff); see `kubectl events -n n --for pod/j`";
        assert_eq!(seen(&json!([]), waiting("ImagePullBackOff")), JobView::Running(Some(why.to_owned())));
        assert!(
            matches!(seen(&json!([]), None), JobView::Running(Some(why)) if why.starts_with("it has no pod"))
        );
    }
}
