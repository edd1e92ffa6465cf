//! What the page gets for a small cluster.

use std::ops::ControlFlow;

use serde_json::{Value, json};

const PLAN: &str = "
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: p}
spec:
  nodes: {names: [a]}
  afterDrain: {then: Uncordon}
";

/// Two nodes. Both pods of a ReplicaSet are on the first one, and took 40 s to be Ready.
fn cluster(budget: &Value) -> Value {
    let node = |name: &str| {
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "uid": name},
            "status": {"allocatable": {"pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let set = json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "web", "controller": true});
    let pod = |name: &str| {
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"namespace": "shop", "name": name, "uid": name, "labels": {"app": "web"}, "ownerReferences": [set]},
            "spec": {"nodeName": "a", "terminationGracePeriodSeconds": 2},
            "status": {"phase": "Running", "conditions": [
                {"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T00:00:00Z"},
                {"type": "Ready", "status": "True", "lastTransitionTime": "2026-01-01T00:00:40Z"}]}})
    };
    let mut spec = budget.clone();
    spec["selector"] = json!({"matchLabels": {"app": "web"}});
    json!({"apiVersion": "v1", "kind": "List", "items": [
        node("a"), node("b"), pod("web-1"), pod("web-2"),
        {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"namespace": "shop", "name": "web", "uid": "web"},
            "spec": {"replicas": 2, "template": {"metadata": {"labels": {"app": "web"}}}}},
        {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"namespace": "shop", "name": "web", "uid": "budget", "generation": 1}, "spec": spec},
    ]})
}

fn ask(cluster: &Value, plan: &str, more: &Value) -> Value {
    let mut request = json!({"now": "2026-01-02T00:00:00Z", "files": [{"name": "dump.json", "text": cluster.to_string()}],
        "plan": {"manifest": plan}});
    for (name, value) in more.as_object().into_iter().flatten() {
        request[name] = value.clone();
    }
    let answer = super::answer(&request.to_string(), None, &|| ControlFlow::Continue(()));
    serde_json::from_str(&answer).unwrap()
}

#[test]
fn tells_the_drain_step_by_step() {
    let answer = ask(&cluster(&json!({"maxUnavailable": 1})), PLAN, &json!({"want": "steps"}));
    let steps = answer["steps"].as_array().unwrap();
    let story: Vec<(&str, &str, i64)> = steps
        .iter()
        .flat_map(|step| {
            let happenings = step["happenings"].as_array().unwrap().iter();
            let allowed = step["budgets"][0]["allowed"].as_i64().unwrap();
            happenings
                .map(move |found| (found["kind"].as_str().unwrap(), found["text"].as_str().unwrap(), allowed))
        })
        .collect();
    assert_eq!(
        story,
        [
            ("progress", "a is cordoned", 1),
            ("progress", "web-1 is evicted from a", 0),
            ("progress", "web (new pod 1) starts on b", 0),
            ("slow", "web-2 has to wait: the Eviction API answers 429", 0),
            ("progress", "web (new pod 1) is Ready on b", 1),
            ("progress", "PDB web has disruptionsAllowed: 1 again", 1),
            ("progress", "web-2 is evicted from a", 0),
            ("progress", "web (new pod 2) starts on b", 0),
            ("progress", "a is drained", 0),
        ]
    );
    let why = steps
        .iter()
        .flat_map(|step| step["happenings"].as_array().unwrap())
        .find_map(|found| found["why"].as_str());
    assert!(
        why.unwrap().starts_with("PDB shop/web (maxUnavailable 1 of 2) allows no eviction now"),
        "{why:?}"
    );
    assert!(answer["html"].as_str().unwrap().contains("<svg"));
}

#[test]
fn changes_budgets_as_their_sliders_say() {
    let cluster = cluster(&json!({"minAvailable": 1}));
    let slow = ask(&cluster, PLAN, &json!({}));
    let slider = json!({"namespace": "shop", "name": "web", "pods": 2, "unavailable": 1, "real": 1,
        "field": "minAvailable", "isOperated": false});
    assert_eq!(slow["sliders"], json!([slider]));
    let change = json!({"budgets": [{"namespace": "shop", "name": "web", "unavailable": 2}]});
    let fast = ask(&cluster, PLAN, &change);
    assert_eq!(fast["sliders"][0]["unavailable"], 2, "a slider that was moved stays");
    assert_eq!(
        fast["patches"],
        json!([r#"kubectl patch pdb/web -n shop --type merge -p '{"spec":{"minAvailable":0}}'"#])
    );
    let saved = slow["forecast"]["seconds"].as_i64().unwrap() - fast["forecast"]["seconds"].as_i64().unwrap();
    assert!((35..45).contains(&saved), "{saved}");
    let never =
        ask(&cluster, PLAN, &json!({"budgets": [{"namespace": "shop", "name": "web", "unavailable": 0}]}));
    assert_eq!(never["forecast"]["nodes"][0]["blocked"], true);
    assert_eq!(never["sliders"][0]["name"], "web", "a budget that blocks a node has a slider, too");
}

#[test]
fn says_what_is_wrong_with_the_input() {
    let budget = json!({"maxUnavailable": 1});
    let error =
        |cluster: &Value, plan: &str| ask(cluster, plan, &json!({}))["error"].as_str().unwrap().to_owned();
    assert_eq!(
        error(&json!({"apiVersion": "v1", "kind": "List", "items": []}), PLAN),
        "There are no nodes to drain. kubectl drainplan dump writes a file with all that the lab needs."
    );
    let wrong = error(&cluster(&budget), "apiVersion: v1\nkind: ConfigMap");
    assert!(wrong.starts_with("the text has no DrainPlan"), "{wrong}");
    let wrong = error(&cluster(&budget), &PLAN.replace("names: [a]", "names: a"));
    assert!(wrong.starts_with("the text has an invalid DrainPlan: "), "{wrong}");
    assert!(error(&cluster(&budget), "a: b: c").contains("the text, document 1"));
    let answer = super::answer("{}", None, &|| ControlFlow::Continue(()));
    assert!(answer.contains("the page sent an invalid request"), "{answer}");
}

#[test]
fn declines_a_cluster_that_wants_too_many_pods() {
    let error = |replicas: i32, want: &str| {
        let mut cluster = cluster(&json!({"maxUnavailable": 1}));
        cluster["items"][4]["spec"]["replicas"] = json!(replicas);
        ask(&cluster, PLAN, &json!({"want": want}))["error"].as_str().unwrap().to_owned()
    };
    for want in ["forecast", "steps", "savings"] {
        let error = error(i32::MAX, want);
        assert!(
            error.starts_with("no forecast for DrainPlan p: ReplicaSet shop/web lacks 2147483645 pods"),
            "{error}"
        );
    }
    assert_eq!(
        error(4000, "steps"),
        "the steps of DrainPlan p are shown only for clusters with at most 1000 pods"
    );
}

#[test]
fn every_blocking_budget_gets_a_slider() {
    let one = cluster(&json!({"minAvailable": 2})).to_string();
    let copy = |number| {
        one.replace("shop", &format!("shop{number}")).replace("\"uid\":\"", &format!("\"uid\":\"{number}"))
    };
    let copies: Vec<Value> = (0..8).map(|number| serde_json::from_str(&copy(number)).unwrap()).collect();
    let answer = ask(&json!({"apiVersion": "v1", "kind": "List", "items": copies}), PLAN, &json!({}));
    assert_eq!(answer["sliders"].as_array().unwrap().len(), 8, "{answer}");
}

/// Returns a cluster whose nodes are a node group of EKS.
fn of_eks(mut cluster: Value) -> Value {
    for node in 0..2 {
        cluster["items"][node]["metadata"]["labels"] = json!({"eks.amazonaws.com/nodegroup": "main"});
    }
    cluster
}

#[test]
fn the_nodes_of_a_provider_get_its_upgrade_first() {
    let (blocked, first) = (cluster(&json!({"minAvailable": 2})), json!({"plan": {"upgradeOr": PLAN}}));
    assert_eq!(ask(&blocked, PLAN, &first)["forecast"]["result"], "Fails");
    let answer = ask(&of_eks(blocked), PLAN, &first);
    assert_eq!(
        (&answer["upgrade"]["result"], &answer["sliders"][0]["name"]),
        (&json!("Fails"), &json!("web"))
    );
    assert!(answer["html"].as_str().unwrap().starts_with("<h1>1 of 1 node pool would fail"), "{answer}");
}

#[test]
fn a_stricter_budget_keeps_the_warning_about_an_autoscaler() {
    let mut cluster = cluster(&json!({"maxUnavailable": 1}));
    cluster["items"][5]["spec"] = json!({"minAvailable": 0, "selector": {"matchLabels": {"app": "web"}}});
    let target = json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web"});
    cluster["items"].as_array_mut().unwrap().push(json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
        "metadata": {"namespace": "shop", "name": "web"}, "spec": {"minReplicas": 1, "maxReplicas": 5, "scaleTargetRef": target}}));
    let answer =
        ask(&cluster, PLAN, &json!({"budgets": [{"namespace": "shop", "name": "web", "unavailable": 1}]}));
    assert!(answer["html"].as_str().unwrap().contains("is at its minimum"), "{answer}");
}

#[test]
fn no_wait_is_blamed_on_a_budget_that_refuses_nothing() {
    let answer =
        ask(&cluster(&json!({"maxUnavailable": "100%"})), &PLAN.replace("[a]", "[a, b]"), &json!({}));
    assert_eq!(answer["forecast"]["nodes"][1]["waits"][0]["reason"], "AwaitingReplacements");
    assert_eq!(answer["forecast"]["budgets"], json!([]));
}

#[test]
fn a_number_of_nodes_is_no_word() {
    let plan = format!("{PLAN}  pace: {{maxConcurrentNodes: banana}}");
    let answer = ask(&cluster(&json!({"maxUnavailable": 1})), &plan, &json!({}));
    assert!(
        answer["error"].as_str().unwrap().contains("spec.pace.maxConcurrentNodes must be a number"),
        "{answer}"
    );
}

#[test]
fn a_link_has_what_the_forecast_reads_and_no_secret() {
    let mut cluster = of_eks(cluster(&json!({"maxUnavailable": 1})));
    let hook = json!({"preStop": {"exec": {"command": ["sh", "-c", "curl -u secret; sleep 15"]}}});
    cluster["items"][2]["spec"]["volumes"] = json!([{"name": "data", "hostPath": {"path": "/data"}}]);
    cluster["items"][2]["spec"]["containers"] = json!([{"name": "main", "args": ["--password=secret"], "lifecycle": hook,
        "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]);
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}, "stringData": {"key": "secret"}});
    cluster["items"].as_array_mut().unwrap().push(secret);
    let files = &ask(&cluster, PLAN, &json!({"plan": {"upgradeOr": PLAN}, "want": "link"}))["files"];
    assert!(!files.to_string().contains("secret"), "{files}");
    let opened = ask(&Value::Null, PLAN, &json!({"plan": {"upgradeOr": PLAN}, "files": files}));
    assert_eq!(opened["upgrade"]["result"], "LosesData", "{opened}");
}
