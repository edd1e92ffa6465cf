//! Makes a Job from a CronJob, as `kubectl create job --from` does, but so that Kubernetes never runs it twice.

use std::collections::BTreeMap;

use k8s_openapi::api::batch::v1::{CronJob, Job, JobSpec};
use k8s_openapi::api::core::v1::{EnvVar, PodSpec, Toleration};
use kube::ResourceExt as _;
use kube::core::ObjectMeta;

use crate::api::{JobStep, names};

/// What a Job is for.
pub struct Purpose<'a> {
    pub name: &'a str,
    pub plan: &'a str,
    pub node: &'a str,
    pub step: JobStep,
}

/// Returns a suspended Job. It has no owner: the CronJob would delete it before its result is read, and so would a deleted plan.
pub fn job(template: CronJob, purpose: &Purpose<'_>) -> Result<Job, String> {
    let is_on_node = match template.annotations().get(names::ON_NODE).map(String::as_str) {
        Some("true") => true,
        Some("false") | None => false,
        Some(_) => {
            return Err(format!(
                "has the annotation {}, which must be \"true\" or \"false\"",
                names::ON_NODE
            ));
        }
    };
    let template = template.spec;
    if template.suspend != Some(true) {
        return Err(
            "is not suspended, so Kubernetes runs it without a plan: set spec.suspend: true".to_owned()
        );
    }
    let (metadata, spec) = (template.job_template.metadata, template.job_template.spec);
    let (metadata, mut spec) = (metadata.unwrap_or_default(), spec.unwrap_or_default());
    let label = |labels: &mut Option<BTreeMap<String, String>>| {
        labels.get_or_insert_default().insert(names::JOB.to_owned(), purpose.step.label().to_owned());
    };
    let pod_metadata = spec.template.metadata.get_or_insert_default();
    label(&mut pod_metadata.labels);
    // Autoscalers must not end the pod either.
    let annotations = pod_metadata.annotations.get_or_insert_default();
    annotations.insert(names::DO_NOT_DISRUPT.to_owned(), "true".to_owned());
    annotations.insert("cluster-autoscaler.kubernetes.io/safe-to-evict".to_owned(), "false".to_owned());
    prepare_pod(spec.template.spec.get_or_insert_default(), purpose, is_on_node);
    let mut metadata = ObjectMeta {
        name: Some(purpose.name.to_owned()),
        labels: metadata.labels,
        annotations: metadata.annotations,
        ..ObjectMeta::default()
    };
    label(&mut metadata.labels);
    if let Some(annotations) = &mut metadata.annotations {
        annotations.retain(|key, _| ![names::JOB_STARTED, names::JOB_RAN].contains(&key.as_str()));
    }
    // All other fields repeat pods, run several, or remove the Job.
    let spec = JobSpec {
        template: spec.template,
        active_deadline_seconds: spec.active_deadline_seconds,
        backoff_limit: Some(0),
        suspend: Some(true),
        ..JobSpec::default()
    };
    Ok(Job { metadata, spec: Some(spec), status: None })
}

fn prepare_pod(pod: &mut PodSpec, purpose: &Purpose<'_>, is_on_node: bool) {
    pod.restart_policy = Some("Never".to_owned());
    let ours = [("NODE_NAME", purpose.node), ("PLAN_NAME", purpose.plan)];
    for container in pod.containers.iter_mut().chain(pod.init_containers.iter_mut().flatten()) {
        let theirs = container.env.take().into_iter().flatten();
        let theirs = theirs.filter(|variable| ours.iter().all(|(name, _)| variable.name != *name));
        let variable = |(name, value): (&str, &str)| EnvVar {
            name: name.to_owned(),
            value: Some(value.to_owned()),
            value_from: None,
        };
        // A variable can refer only to earlier ones.
        container.env = Some(ours.into_iter().map(variable).chain(theirs).collect());
    }
    if is_on_node {
        pod.node_name = Some(purpose.node.to_owned());
        pod.tolerations =
            Some(vec![Toleration { operator: Some("Exists".to_owned()), ..Toleration::default() }]);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn made(annotations: &Value, suspend: bool) -> Result<Value, String> {
        let pod = json!({"restartPolicy": "OnFailure", "initContainers": [{"name": "i"}], "containers":
            [{"name": "c", "env": [{"name": "HOST", "value": "$(NODE_NAME)"}, {"name": "NODE_NAME", "value": "x"}]}]});
        let spec = json!({"backoffLimit": 6, "ttlSecondsAfterFinished": 0, "parallelism": 2, "completions": 2,
            "activeDeadlineSeconds": 60, "podFailurePolicy": {"rules": [{"action": "Ignore"}]}, "template": {"spec": pod}});
        let template = json!({"metadata": {"name": "t", "annotations": annotations}, "spec": {"schedule": "@yearly",
            "suspend": suspend, "jobTemplate": {"metadata": {"labels": {"team": "a"}}, "spec": spec}}});
        let purpose = Purpose { name: "j", plan: "p", node: "n", step: JobStep::Maintenance };
        job(serde_json::from_value(template).unwrap(), &purpose).map(|job| json!(job))
    }

    #[test]
    fn a_job_has_one_pod_that_runs_once() {
        let mut job = made(&json!({names::ON_NODE: "true"}), true).unwrap();
        let pod = job["spec"].as_object_mut().unwrap().remove("template").unwrap();
        assert_eq!(job["spec"], json!({"activeDeadlineSeconds": 60, "backoffLimit": 0, "suspend": true}));
        assert_eq!(job["metadata"], json!({"name": "j", "labels": {"team": "a", names::JOB: "maintenance"}}));
        assert_eq!(pod["metadata"]["labels"], json!({names::JOB: "maintenance"}));
        let ours = [json!({"name": "NODE_NAME", "value": "n"}), json!({"name": "PLAN_NAME", "value": "p"})];
        let all = json!([ours[0], ours[1], {"name": "HOST", "value": "$(NODE_NAME)"}]);
        let expected = json!({"restartPolicy": "Never", "nodeName": "n", "tolerations": [{"operator": "Exists"}],
            "initContainers": [{"name": "i", "env": ours}], "containers": [{"name": "c", "env": all}]});
        assert_eq!(pod["spec"], expected);
    }

    #[test]
    fn only_the_annotation_puts_a_job_on_the_node() {
        let pod = &made(&json!({}), true).unwrap()["spec"]["template"]["spec"];
        assert_eq!((pod.get("nodeName"), pod.get("tolerations")), (None, None));
        assert!(made(&json!({names::ON_NODE: "yes"}), true).unwrap_err().contains("must be \"true\""));
        assert!(made(&json!({}), false).unwrap_err().contains("is not suspended"));
    }
}
