mod nulls;
mod spellings;

use std::path::Path;

use super::*;
use crate::cluster::{DaemonSet, PodKey, WorkloadKind};

const DEPLOYMENT: &str = r"
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: shop, name: web, uid: d1}
spec: {replicas: 2, template: {metadata: {labels: {app: web}}}}
---
# an empty document is passed over
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  namespace: shop
  name: web-1
  uid: r1
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d1, controller: true}]
spec: {replicas: 2}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: other}
";

const LIST: &str = r#"{"apiVersion": "v1", "kind": "List", "items": [
  {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "web-1-a", "uid": "p1",
   "labels": {"app": "web"}, "ownerReferences": [
     {"apiVersion": "v1", "kind": "Node", "name": "n", "uid": "x"},
     {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-1", "uid": "r1", "controller": true}]},
   "spec": {"nodeName": "node-a", "volumes": [{"name": "tmp", "emptyDir": {}}, {"name": "c", "configMap": {}}]},
   "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}},
  {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"namespace": "shop", "name": "web"},
   "spec": {"maxUnavailable": "50%", "selector": {"matchLabels": {"app": "web"}}}}
]}
{"apiVersion": "v1", "kind": "PodList", "items": [
  {"metadata": {"namespace": "shop", "name": "web-1-b"}, "status": null}]}"#;

fn read(texts: &[(&str, &str)]) -> Result<(Cluster, Notes), FileError> {
    let mut files = Files::default();
    for (name, text) in texts {
        files.add_text(name, text)?;
    }
    Ok(files.finish())
}

fn failure(name: &str, text: &str) -> String {
    read(&[(name, text)]).expect_err("the text is wrong").to_string()
}

#[test]
fn reads_documents_lists_and_typed_lists() {
    let (cluster, notes) = read(&[("a.yaml", DEPLOYMENT), ("b.json", LIST)]).expect("both can be read");
    let other_kinds = BTreeMap::from([("ConfigMap".to_owned(), 1)]);
    assert_eq!(notes, Notes { other_kinds, ..Notes::default() });
    assert_eq!(cluster.not_listed().count(), 0);
    let pod = cluster.pod(&PodKey { namespace: "shop".into(), name: "web-1-a".into() }).expect("the pod");
    assert_eq!(pod.empty_dirs().map(|volume| &*volume.name).collect::<Vec<_>>(), ["tmp"]);
    assert_eq!(pod.owner.as_ref().map(|owner| &*owner.name), Some("web-1"));
    assert!(pod.ready);
    assert_eq!(cluster.pods_in("shop").count(), 2);
    let budget = cluster.budgets_in("shop").next().expect("the budget");
    assert!(budget.selects(&pod.labels));
    let replica_set = cluster.workload("r1").expect("the ReplicaSet");
    assert_eq!(replica_set.owner.as_ref().map(|owner| &*owner.uid), Some("d1"));
    assert_eq!(cluster.workload("d1").map(|deployment| deployment.replicas), Some(2));
}

#[test]
fn reads_the_same_objects_from_yaml_and_json() {
    let documents: Vec<String> = yaml_documents(DEPLOYMENT).map(|json| json.expect("valid")).collect();
    let (yaml, _) = read(&[("a.yaml", DEPLOYMENT)]).expect("valid");
    let (json, _) = read(&[("a.json", &documents.join("\n"))]).expect("valid");
    let workloads = |cluster: &Cluster| {
        let mut all: Vec<_> = cluster.workloads().cloned().collect();
        all.sort_by(|a, b| a.uid.cmp(&b.uid));
        all
    };
    assert_eq!(workloads(&yaml), workloads(&json));
    assert_eq!(workloads(&yaml).len(), 2);
}

/// Returns the messages about skipped objects of a text.
fn skipped(name: &str, text: &str) -> Vec<String> {
    read(&[(name, text)]).expect("the text itself can be read").1.skipped
}

#[test]
fn names_file_and_document_in_errors() {
    let message = failure("x.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n---\na: [\n");
    assert!(message.starts_with("x.yaml, document 2: "), "{message}");
    let message = failure("x.json", "{\"apiVersion\": ");
    assert!(message.starts_with("x.json, document 1: EOF while parsing"), "{message}");
    let message = failure("x.json", "[1]");
    assert!(message.starts_with("x.json, document 1: this is not a Kubernetes object"), "{message}");
    let missing = read_text(Path::new("/nowhere/x.yaml")).expect_err("no such file").to_string();
    assert!(missing.starts_with("cannot read /nowhere/x.yaml: "), "{missing}");
}

#[test]
fn skips_and_names_an_object_that_cannot_be_read() {
    let good =
        |name: &str| format!("apiVersion: v1\nkind: Pod\nmetadata: {{namespace: shop, name: {name}}}\n---\n");
    let with = |bad: &str| {
        let text = format!("{}{bad}\n---\n{}", good("a"), good("b"));
        let (cluster, notes) = read(&[("x.yaml", &text)]).expect("the rest can be read");
        assert_eq!(cluster.pods_in("shop").count(), 2, "{bad}");
        let [skipped] = notes.skipped.as_slice() else { panic!("{:?}", notes.skipped) };
        skipped.clone()
    };
    assert_eq!(
        with("kind: Pod\nmetadata: {name: b}"),
        "x.yaml, line 5, Pod b is skipped: it has no apiVersion; add it"
    );
    assert_eq!(
        with("apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop}"),
        "x.yaml, line 5, Pod is skipped: it has no metadata.name; add it"
    );
    for (bad, told) in [
        (
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {namespace: shop, name: web}\nspec: {replicas: many}",
            "x.yaml, line 8, Deployment shop/web is skipped: spec.replicas: \"many\" is no number of pods",
        ),
        (
            "apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: c, creationTimestamp: 9999-12-31T23:59:59Z}",
            "Pod shop/c is skipped: metadata.creationTimestamp: ",
        ),
        (
            "apiVersion: example.com/v1\nkind: Fleet\nmetadata: {name: 7}",
            "line 7 is skipped: metadata.name: invalid type: integer `7`",
        ),
    ] {
        let message = with(bad);
        assert!(message.contains(told), "{message}");
    }
    let list = r#"{"apiVersion": "v1", "kind": "List", "items": [null, {"kind": "Pod"}]}"#;
    assert_eq!(
        skipped("x.json", list),
        [
            format!("x.json, line 1, item 1 is skipped: {NO_OBJECT}"),
            "x.json, line 1, item 2, Pod is skipped: it has no apiVersion; add it".to_owned()
        ]
    );
}

#[test]
fn lists_bad_objects_as_for_a_live_cluster() {
    let bad = "apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: c, uid: c, labels: 7}\n";
    let (cluster, _) = read(&[("x.yaml", bad)]).expect("valid YAML");
    let known: Vec<_> = cluster.bad_objects().map(|bad| (bad.kind, &*bad.namespace, &*bad.name)).collect();
    assert_eq!(known, [(ObjectKind::Pod, "shop", "c")]);
}

#[test]
fn names_at_most_twenty_skipped_objects() {
    let items = vec!["null"; 25].join(", ");
    let text = format!(r#"{{"apiVersion": "v1", "kind": "List", "items": [{items}]}}"#);
    let notes = read(&[("x.json", &text)]).expect("a list").1;
    assert_eq!((notes.skipped.len(), notes.more_skipped), (20, 5));
}

#[test]
fn skips_deeply_nested_lists() {
    let nested = |depth: usize| {
        let start = r#"{"apiVersion": "v1", "kind": "List", "items": ["#.repeat(depth);
        let pod = r#"{"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "a"}}"#;
        format!("{start}{pod}{}", "]}".repeat(depth))
    };
    let (cluster, notes) = read(&[("x.json", &nested(16))]).expect("a list");
    assert_eq!((cluster.pods().count(), notes), (1, Notes::default()));
    for depth in [17, 8_000] {
        let (cluster, notes) = read(&[("x.json", &nested(depth))]).expect("a list");
        assert_eq!(cluster.pods().count(), 0);
        assert_eq!(
            notes.skipped,
            ["x.json, line 1, item 1, List is skipped: it is nested in more than 16 lists"]
        );
    }
    let deep = |depth: usize| format!("a: {}{}\n", "[".repeat(depth), "]".repeat(depth));
    assert!(failure("x.yaml", &deep(10_000)).contains("nested more than 64 levels"));
}

#[test]
fn names_mistyped_pods_and_budgets() {
    let of = |api_version: &str, kind: &str| {
        let list = r#"{"apiVersion": "v1", "kind": "List", "items": [
            {"apiVersion": "VERSION", "kind": "KIND", "metadata": {"namespace": "shop", "name": "web", "uid": "u"}}]}"#;
        skipped("x.json", &list.replace("VERSION", api_version).replace("KIND", kind))
    };
    assert_eq!(
        of("policy/v1beta1", "PodDisruptionBudget"),
        ["x.json, line 2, item 1, PodDisruptionBudget shop/web is skipped: its apiVersion is \
          policy/v1beta1, but drainplan reads PodDisruptionBudget as policy/v1; correct its apiVersion"]
    );
    assert_eq!(
        of("policy/v1", "PodDisruptionBudgets"),
        [
            "x.json, line 2, item 1, PodDisruptionBudgets shop/web is skipped: its kind is PodDisruptionBudgets; if \
          PodDisruptionBudget of policy/v1 is meant, correct its kind"
        ]
    );
    assert_eq!(of("v1", "ConfigMap"), [""; 0]);
    assert_eq!(of("batch.volcano.sh/v1alpha1", "Job"), [""; 0]);
    let typed = r#"{"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudgetList", "items": [{"metadata": {"name": "b"}}]}"#;
    assert_eq!(skipped("x.json", typed).len(), 1);
    assert_eq!(skipped("x.json", &typed.replace("BudgetList", "Budgetlist")).len(), 1);
    assert_eq!(
        skipped("x.json", r#"{"apiVersion": "v1", "kind": "list", "items": []}"#),
        ["x.json, line 1, list is skipped: it has items, but list is not a List; correct its kind"]
    );
}

fn shards(subresources: &str, spec: &str) -> String {
    format!(
        "apiVersion: apiextensions.k8s.io/v1\n\
         kind: CustomResourceDefinition\n\
         metadata: {{name: shards.example.com}}\n\
         spec:\n\
         \x20 group: example.com\n\
         \x20 names: {{kind: Shard, plural: shards}}\n\
         \x20 versions: [{{name: v1, served: true, subresources: {subresources}}}]\n\
         ---\n\
         apiVersion: example.com/v1\n\
         kind: Shard\n\
         metadata: {{namespace: shop, name: a, uid: s1}}\n\
         spec: {spec}\n\
         ---\n\
         apiVersion: v1\n\
         kind: Pod\n\
         metadata:\n\
         \x20 {{namespace: shop, name: a-0, labels: {{app: a}}, ownerReferences: [{{apiVersion: example.com/v1, kind: Shard, \
         name: a, uid: s1, controller: true}}]}}\n"
    )
}

#[test]
fn reads_scales_of_custom_resources() {
    let scale = |text: &str| {
        let (cluster, _) = read(&[("x.yaml", text)]).expect("valid");
        cluster.scale("s1").cloned()
    };
    let with = "{scale: {specReplicasPath: .spec.size.pods}}";
    assert_eq!(
        scale(&shards(with, "{size: {pods: 3}}")),
        Some(super::super::Scale::Replicas { uid: "s1".into(), replicas: 3 })
    );
    assert_eq!(
        scale(&shards(with, "{}")),
        Some(super::super::Scale::NoScale(
            "Internal error occurred: the spec replicas field \".spec.size.pods\" does not exist".into()
        ))
    );
    assert_eq!(
        scale(&shards("{}", "{}")),
        Some(super::super::Scale::NoScale(
            "shards.example.com does not implement the scale subresource".into()
        ))
    );
    let unserved = shards(with, "{size: {pods: 3}}")
        .replace("apiVersion: example.com/v1, kind", "apiVersion: example.com/v2, kind");
    assert_eq!(
        scale(&unserved),
        Some(super::super::Scale::NoScale(
            "no matches for kind \"Shard\" in version \"example.com/v2\"".into()
        ))
    );
}

#[test]
fn reads_large_yaml() {
    let annotations: Vec<String> = (0..40).map(|number| format!("k{number}: v")).collect();
    let annotations = annotations.join(", ");
    let pod = |number| {
        format!("apiVersion: v1\nkind: Pod\nmetadata:\n  name: p{number}\n  annotations: {{{annotations}}}\n")
    };
    let text = (0..1_100).map(pod).collect::<Vec<_>>().join("---\n");
    let (cluster, _) = read(&[("big.yaml", &text)]).expect("valid");
    assert_eq!(cluster.pods().count(), 1_100);
}

#[test]
fn finds_owners_without_uids_by_name() {
    let without = |text: &str| text.replace(", uid: d1", "").replace("  uid: r1\n", "");
    let pods = LIST.replace(", \"uid\": \"r1\"", "");
    let custom = r"
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: stores.db.example.dev}
spec:
  group: db.example.dev
  names: {kind: Store, plural: stores}
  versions: [{name: v1, served: true, subresources: {scale: {specReplicasPath: .spec.replicas}}}]
---
apiVersion: db.example.dev/v1
kind: Store
metadata: {namespace: shop, name: kv}
spec: {replicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  namespace: shop
  name: kv-0
  ownerReferences: [{apiVersion: db.example.dev/v1, kind: Store, name: kv, controller: true}]
";
    let files = [("a.yaml", &*without(DEPLOYMENT)), ("b.json", &*pods), ("c.yaml", custom)];
    let (cluster, _) = read(&files).expect("all can be read");
    let owner = |name: &str| {
        let key = PodKey { namespace: "shop".into(), name: name.into() };
        cluster.pod(&key).and_then(|pod| pod.owner.clone()).expect("it has an owner")
    };
    let set = cluster.workload(&owner("web-1-a").uid).expect("its ReplicaSet");
    let deployment = set.owner.as_ref().and_then(|owner| cluster.workload(&owner.uid));
    assert_eq!(deployment.map(|deployment| &*deployment.name), Some("web"));
    let store = owner("kv-0");
    assert!(matches!(cluster.scale(&store.uid), Some(crate::cluster::Scale::Replicas { replicas: 3, .. })));
}

/// A pod on an unknown node shows that nodes are missing. A terminating or finished pod may outlive its node.
#[test]
fn notices_missing_nodes() {
    let node = r#"{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-a"}}"#;
    let pod = |node: &str, rest: &str| {
        format!(
            r#"{{"apiVersion": "v1", "kind": "Pod", "metadata": {{"namespace": "shop", "name": "web"{rest}}},
            "spec": {{"nodeName": "{node}"}}}}"#
        )
    };
    let knows = |texts: &[&str]| {
        let texts: Vec<_> = texts.iter().map(|text| ("a.json", *text)).collect();
        read(&texts).expect("they can be read").0.knows_all_nodes()
    };
    assert!(knows(&[node]));
    assert!(knows(&[node, &pod("node-a", "")]));
    assert!(!knows(&[node, &pod("node-b", "")]));
    assert!(knows(&[node, &pod("node-b", r#", "deletionTimestamp": "2026-12-01T10:00:00Z""#)]));
    assert!(!knows(&[&pod("node-a", "")]));
}

/// An owner may be missing in files. It is gone only if they have another one with its name.
#[test]
fn notices_missing_owners() {
    let (mut cluster, _) = read(&[("a.yaml", DEPLOYMENT)]).expect("they can be read");
    let may_exist = |cluster: &Cluster, name: &str| cluster.may_exist("shop", WorkloadKind::ReplicaSet, name);
    assert!(!may_exist(&cluster, "web-1"));
    assert!(may_exist(&cluster, "web-2"));
    assert!(cluster.daemon_set_exists("shop", "agent"));
    cluster.apply_daemon_set(DaemonSet {
        namespace: "shop".into(),
        name: "other".into(),
        uid: "d".into(),
        ..Default::default()
    });
    assert!(!cluster.daemon_set_exists("shop", "agent"));
    assert!(!may_exist(&Cluster::new(), "web-2"), "a server has all");
}

#[test]
fn names_line_and_field_of_what_the_api_server_refuses() {
    let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n  name: web\nspec:\n  maxUnavailable: 1\n  \
                  selector:\n    matchLabels:\n      app: web\n";
    let deployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 2\n  selector:\n    \
                      matchLabels: {app: web}\n  template:\n    metadata:\n      labels:\n        app: web\n    spec:\n      \
                      containers:\n      - name: a\n      - resources:\n          requests: {cpu: 1}\n";
    let one = "maxUnavailable: 1";
    for (valid, written, instead, line, told) in [
        (
            budget,
            one,
            "minAvailable: 1\n  maxUnavailable: 1",
            7,
            "spec.maxUnavailable: the API server refuses",
        ),
        (budget, one, "maxUnavailable: \"1\"", 6, "spec.maxUnavailable: \"1\" is neither"),
        (budget, one, "minAvailable: 101%", 6, "spec.minAvailable: \"101%\" is neither"),
        (budget, one, "minAvailable: -1", 6, "spec.minAvailable: -1 is neither"),
        (budget, one, "minAvailabe: 1", 6, "spec.minAvailabe: unknown field"),
        (budget, one, "unhealthyPodEvictionPolicy: Always", 6, "spec.unhealthyPodEvictionPolicy: \"Always\""),
        (budget, "matchLabels:\n      app", "app", 8, "spec.selector.app: unknown field"),
        (budget, "app: web", "app: yes", 9, "spec.selector.matchLabels.app: true is no string"),
        (budget, "app: web", "app: ${APP}", 9, "spec.selector.matchLabels.app: \"${APP}\" is no value"),
        (deployment, "replicas: 2", "replicas: ${N}", 6, "spec.replicas: \"${N}\" is no number"),
        (deployment, "replicas: 2", "replicas: -1", 6, "spec.replicas: -1 is no number"),
        (deployment, "replicas: 2", "replica: 2", 6, "spec.replica: unknown field; write replicas"),
        (deployment, "name: web", "name: Web", 4, "metadata.name: \"Web\" is no name"),
        (
            deployment,
            "  app: web",
            "  app: api",
            11,
            "spec.template.metadata.labels: spec.selector does not match",
        ),
        (
            deployment,
            "cpu: 1",
            "cpu: 1 core",
            17,
            "spec.template.spec.containers[1].resources.requests.cpu: \"1 core\"",
        ),
        (
            deployment,
            "- name: a",
            "- restartPolicy: 17",
            15,
            "spec.template.spec.containers[0].restartPolicy: invalid type",
        ),
    ] {
        assert_eq!(skipped("x.yaml", valid), [""; 0]);
        let found =
            skipped("x.yaml", &format!("# two lines before\n---\n{}", valid.replacen(written, instead, 1)));
        let [message] = found.as_slice() else { panic!("{instead}: {found:?}") };
        assert!(message.starts_with(&format!("x.yaml, line {}, ", line + 2)), "{message}");
        assert!(message.contains(&format!(" is skipped: {told}")), "{message}");
    }
    let message = failure("x.yaml", &format!("{budget}---\na: b\n c: d\n"));
    assert!(message.contains("line 12"), "{message}");
}

#[test]
fn reads_yaml_as_kubernetes_does() {
    let text = "a: yes\nb: Off\nc: 0755\nd: 1_000\ne: 1\ne: 2\nf: &f {g: 1}\nh: {<<: *f, i: 2}\n1: ~\n";
    let json: Vec<_> = yaml_documents(text).collect();
    let expected = r#"{"1":null,"a":true,"b":false,"c":493,"d":1000,"e":2,"f":{"g":1},"h":{"g":1,"i":2}}"#;
    let value = |json: &str| serde_json::from_str::<Value>(json).expect("JSON");
    assert_eq!(value(json[0].as_ref().expect("YAML")), value(expected));
    assert_eq!(text_of("x", &b"# caf\xe9\na: b"[..]).expect("Latin-1"), "# caf\u{fffd}\na: b");
}

#[test]
fn refuses_an_endless_stream_of_zeros_at_once() {
    assert!(matches!(text_of("x", std::io::repeat(0)), Err(FileError::NotText { .. })));
}

#[test]
fn refuses_utf32_and_utf16_without_a_byte_order_mark() {
    let utf16: Vec<u8> = "a: b".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let utf32: Vec<u8> = "\u{feff}a: b".chars().map(u32::from).flat_map(u32::to_le_bytes).collect();
    for bytes in [utf16, utf32] {
        assert!(matches!(text_of("x", bytes.as_slice()), Err(FileError::NotText { .. })));
    }
}

#[test]
fn says_when_a_budget_replaces_another() {
    let budget = |uid| {
        format!("apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {{name: web, uid: {uid}}}\n")
    };
    let notes = |uid| read(&[("a.yaml", &budget("one")), ("b.yaml", &budget(uid))]).expect("valid").1.skipped;
    assert_eq!(notes("one"), [""; 0]);
    assert_eq!(
        notes("two"),
        ["b.yaml, line 1, PodDisruptionBudget web replaces the budget with this name in a.yaml"]
    );
}

#[test]
fn a_wrong_duration_is_reported_with_its_line() {
    let text = "apiVersion: drainplan.dev/v1alpha1\nkind: DrainPlan\nmetadata: {name: p}\nspec:\n  nodes: {names: [a]}\n  timeouts:\n    node: soon\n";
    let error = crate::cluster::only_plan("plan.yaml", text).unwrap_err().to_string();
    assert!(error.contains("line 7, spec.timeouts.node: ") && !error.contains("column"), "{error}");
}

#[test]
fn an_error_about_no_single_field_of_a_plan_has_no_place() {
    let plan = "apiVersion: drainplan.dev/v1alpha1\nkind: DrainPlan\nmetadata: {name: p}\nspec:\n  nodes: {names: [a]}\n  \
        afterDrain: {then: Uncordon}\n  exclusions: [{start: 12-20, end: 2028-01-02}]\n";
    let message = super::only_plan("x.yaml", plan).unwrap_err().to_string();
    assert!(message.starts_with("x.yaml has an invalid DrainPlan: exclusions need days"), "{message}");
}
