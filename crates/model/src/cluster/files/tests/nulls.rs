//! Keys without a value. The end-to-end case `reads_nulls_as_kubectl_apply_does` asks kubectl and the API server.

use serde_json::json;

use super::read;
use crate::cluster::{Accept, Notes, manifests, only_plan};

#[test]
fn a_key_without_a_value_is_absent() {
    let text = "
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {team: }, annotations: {drainplan.dev/note: }}
spec:
  replicas:
  selector: {matchLabels: {app: web, tier: }}
  template:
    metadata: {labels: {version: , app: web}}
    spec: {nodeSelector: {pool: ~}, containers: [{name: c, resources: {requests: {cpu: null}}}]}
";
    let mut notes = Notes::default();
    let objects = manifests("web.yaml", text, Accept::Valid, &mut notes);
    assert_eq!(notes, Notes::default());
    let pod = json!({"nodeSelector": {}, "containers": [{"name": "c", "resources": {"requests": {}}}]});
    let template = json!({"metadata": {"labels": {"app": "web"}}, "spec": pod});
    assert_eq!(
        objects[0].object["spec"],
        json!({"selector": {"matchLabels": {"app": "web"}}, "template": template})
    );
    assert_eq!(
        objects[0].object["metadata"],
        json!({"name": "web", "labels": {}, "annotations": {"drainplan.dev/note": ""}})
    );
}

#[test]
fn an_edited_dump_may_have_nulls_too() {
    let text = r#"{"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "a", "uid": "a", "creationTimestamp": null,
       "labels": {"app": "web", "version": null}}},
      {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"namespace": "shop", "name": "web", "uid": "b"},
       "spec": {"selector": {"matchLabels": {"tier":
           null}, "matchExpressions": [{"key": "app", "operator": "In", "values": [null, "web"]}]}}}]}"#;
    let (cluster, notes) = read(&[("dump.json", text)]).unwrap();
    assert_eq!(notes, Notes::default());
    let (pod, budget) = (cluster.pods().next().unwrap(), cluster.budgets().next().unwrap());
    assert!(budget.selects(&pod.labels));
}

#[test]
fn a_plan_loses_the_nulls_of_its_maps_only() {
    let plan = |selector: &str| {
        let head =
            "apiVersion: drainplan.dev/v1alpha1\nkind: DrainPlan\nmetadata: {name: a, labels: {team: }}\n";
        only_plan("plan.yaml", &format!("{head}spec: {{suspend: , nodes: {{selector: {selector}}}}}\n"))
    };
    assert_eq!(
        plan("{matchLabels: {pool: a, zone: }}").unwrap().spec,
        plan("{matchLabels: {pool: a}}").unwrap().spec
    );
    assert!(plan("{matchExpressions: [{key: pool, operator: In, values: [null]}]}").is_err());
}
