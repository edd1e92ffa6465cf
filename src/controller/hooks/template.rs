//! Makes a Job from a CronJob, as `kubectl create job --from` does, but so that Kubernetes never runs it twice.

use std::collections::BTreeMap;

use drainplan_explain::memory::Template;
use drainplan_model::api::{JobStep, names};
use drainplan_model::cluster::{Text, placement_of};
use k8s_openapi::api::batch::v1::{CronJob, Job, JobSpec};
use k8s_openapi::api::core::v1::{
    Affinity, EnvVar, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, PodSpec,
    PreferredSchedulingTerm, Toleration,
};
use kube::core::ObjectMeta;
use serde_json::json;

/// What a Job is for.
pub struct Purpose<'a> {
    pub name: &'a str,
    pub plan: &'a str,
    pub node: &'a str,
    pub step: JobStep,
    /// The version that the plan upgrades to.
    pub kubelet_version: Option<&'a str>,
}

/// Returns what a template says about where its Job runs.
pub fn describe(template: &CronJob) -> Result<Template, String> {
    let job = template.spec.job_template.spec.as_ref();
    let pod = job.and_then(|job| job.template.spec.as_ref());
    Ok(Template {
        on_node: on_node(template)?,
        placement: placement_of(&json!({"metadata": {}, "spec": pod}).to_string()),
        os: pod.and_then(|pod| Some(pod.os.as_ref()?.name.clone())),
    })
}

/// Reads the annotation from the CronJob, or else from its job template, or else from its pod template.
///
/// A pod that can change its machine needs the annotation, because it would otherwise change a machine that is not drained.
fn on_node(template: &CronJob) -> Result<bool, String> {
    let job = &template.spec.job_template;
    let of_pod = job.spec.as_ref().and_then(|job| job.template.metadata.as_ref());
    let mut places = [Some(&template.metadata), job.metadata.as_ref(), of_pod].into_iter().flatten();
    let value = places.find_map(|metadata| metadata.annotations.as_ref()?.get(names::ON_NODE));
    let wrong = |_| format!("has the annotation {}, which must be \"true\" or \"false\"", names::ON_NODE);
    let pod = job.spec.as_ref().and_then(|job| job.template.spec.as_ref());
    match (value, pod.and_then(host_access)) {
        (Some(value), _) => value.parse().map_err(wrong),
        (None, None) => Ok(false),
        (None, Some(field)) => Err(format!(
            "has access to its host ({field}), and its Job would run on a node that is not drained: annotate the CronJob with {}: \
             \"true\" for the drained node, or with \"false\" for any other",
            names::ON_NODE
        )),
    }
}

/// Returns the first field by which a pod can change the machine that it runs on.
fn host_access(pod: &PodSpec) -> Option<&'static str> {
    let containers = pod.containers.iter().chain(pod.init_containers.iter().flatten());
    let mut contexts = containers.filter_map(|container| container.security_context.as_ref());
    let fields = [
        ("hostPID", pod.host_pid == Some(true)),
        ("hostPath", pod.volumes.iter().flatten().any(|volume| volume.host_path.is_some())),
        ("privileged", contexts.any(|context| context.privileged == Some(true))),
    ];
    fields.into_iter().find(|(_, is_set)| *is_set).map(|(field, _)| field)
}

/// Returns the affinity with which the pod of a Job stays away from some nodes; `None` if the pod is bound to a node.
///
/// A cordon does not stop a pod that tolerates it. The Job for a maintenance would then end with the reboot that it orders, so it must
/// avoid these nodes. The other Jobs only prefer that, because a cluster may have no other node.
pub fn affinity(job: &Job, step: JobStep, avoided: &[Text]) -> Option<Affinity> {
    let pod = job.spec.as_ref()?.template.spec.as_ref();
    let pod = pod.filter(|pod| pod.node_name.is_none() && !avoided.is_empty())?;
    // A requirement on a field has exactly one value.
    let names = avoided.iter().map(|name| NodeSelectorRequirement {
        key: "metadata.name".to_owned(),
        operator: "NotIn".to_owned(),
        values: Some(vec![name.to_string()]),
    });
    let others = NodeSelectorTerm { match_expressions: None, match_fields: Some(names.clone().collect()) };
    let mut affinity = pod.affinity.clone().unwrap_or_default();
    let nodes = affinity.node_affinity.get_or_insert_default();
    if step != JobStep::Maintenance {
        let preferred = nodes.preferred_during_scheduling_ignored_during_execution.get_or_insert_default();
        preferred.push(PreferredSchedulingTerm { weight: 100, preference: others });
    } else if let Some(required) = &mut nodes.required_during_scheduling_ignored_during_execution {
        for term in &mut required.node_selector_terms {
            term.match_fields.get_or_insert_default().extend(names.clone());
        }
    } else {
        nodes.required_during_scheduling_ignored_during_execution =
            Some(NodeSelector { node_selector_terms: vec![others] });
    }
    Some(affinity)
}

/// Returns a suspended Job. It has no owner: the CronJob would delete it before its result is read, and so would a deleted plan.
pub fn job(template: CronJob, purpose: &Purpose<'_>) -> Result<Job, String> {
    let is_on_node = on_node(&template)?;
    let template = template.spec;
    if template.suspend != Some(true) {
        return Err(
            "is not suspended, so Kubernetes runs it without a plan: set spec.suspend: true".to_owned()
        );
    }
    let metadata = template.job_template.metadata;
    let spec = template.job_template.spec;
    let metadata = metadata.unwrap_or_default();
    let mut spec = spec.unwrap_or_default();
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
    let mut ours = vec![("NODE_NAME", purpose.node), ("PLAN_NAME", purpose.plan)];
    ours.extend(purpose.kubelet_version.map(|version| ("KUBELET_VERSION", version)));
    for container in pod.containers.iter_mut().chain(pod.init_containers.iter_mut().flatten()) {
        let theirs = container.env.take().into_iter().flatten();
        let theirs = theirs.filter(|variable| ours.iter().all(|(name, _)| variable.name != *name));
        let variable = |(name, value): (&str, &str)| EnvVar {
            name: name.to_owned(),
            value: Some(value.to_owned()),
            value_from: None,
        };
        // A variable can refer only to earlier ones.
        container.env = Some(ours.iter().copied().map(variable).chain(theirs).collect());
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
        let purpose =
            Purpose { name: "j", plan: "p", node: "n", step: JobStep::Maintenance, kubelet_version: None };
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

    fn cron_job(job_template: &Value) -> CronJob {
        let spec = json!({"schedule": "@yearly", "suspend": true, "jobTemplate": job_template});
        serde_json::from_value(json!({"metadata": {}, "spec": spec})).unwrap()
    }

    #[test]
    fn the_annotation_also_counts_on_the_job_template_and_the_pod_template() {
        let metadata = json!({"annotations": {names::ON_NODE: "true"}});
        let pod = json!({"containers": [{"name": "c"}]});
        for template in [
            json!({"metadata": metadata, "spec": {"template": {"spec": pod}}}),
            json!({"spec": {"template": {"metadata": metadata, "spec": pod}}}),
        ] {
            let kubelet_version = Some("v1.35.2");
            let purpose =
                Purpose { name: "j", plan: "p", node: "n", step: JobStep::Maintenance, kubelet_version };
            let job = job(cron_job(&template), &purpose).unwrap();
            assert_eq!(affinity(&job, JobStep::Maintenance, &["n".into()]), None);
            let pod = &json!(job)["spec"]["template"]["spec"];
            assert_eq!(pod["nodeName"], "n");
            assert_eq!(
                pod["containers"][0]["env"][2],
                json!({"name": "KUBELET_VERSION", "value": "v1.35.2"})
            );
        }
    }

    #[test]
    fn finds_what_reaches_the_host() {
        for (pod, field) in [
            (json!({"containers": [], "hostPID": true}), Some("hostPID")),
            (
                json!({"containers": [], "volumes": [{"name": "v", "hostPath": {"path": "/"}}]}),
                Some("hostPath"),
            ),
            (
                json!({"containers": [{"name": "c", "securityContext": {"privileged": true}}]}),
                Some("privileged"),
            ),
            (json!({"containers": [{"name": "c"}], "hostNetwork": true}), None),
        ] {
            let mut template = json!({"spec": {"template": {"spec": pod}}});
            match (describe(&cron_job(&template)), field) {
                (Err(error), Some(field)) => assert!(error.contains(field), "{error}"),
                (described, _) => assert!(!described.unwrap().on_node && field.is_none()),
            }
            template["metadata"] = json!({"annotations": {names::ON_NODE: "false"}});
            assert!(!describe(&cron_job(&template)).unwrap().on_node);
        }
    }

    #[test]
    fn each_term_of_a_required_affinity_avoids_the_nodes() {
        let term = |zone| json!({"matchExpressions": [{"key": "zone", "operator": "In", "values": [zone]}]});
        let required = json!({"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term("a"), term("b")]}});
        let pod = json!({"containers": [], "affinity": {"nodeAffinity": required}});
        let job: Job = serde_json::from_value(json!({"spec": {"template": {"spec": pod}}})).unwrap();
        let placement = |step| {
            let affinity = affinity(&job, step, &["n1".into(), "n2".into()]);
            placement_of(&json!({"metadata": {}, "spec": {"affinity": affinity}}).to_string()).unwrap()
        };
        let excepted =
            |step| placement(step).terms.iter().map(|term| term.except.join(",")).collect::<Vec<_>>();
        assert_eq!(excepted(JobStep::Maintenance), ["n1,n2", "n1,n2"]);
        assert_eq!(excepted(JobStep::AfterReturn), ["", ""]);
    }
}
