//! `forecast` on the dumps of `tests/dumps/verdicts/`. Each has one fault, which the text must name. A twin without that fault must succeed.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use serde_json::{Value, json};

use self::Twin::{Flags, Patch};
use super::upgrades::says;

/// How the twin of a dump differs.
enum Twin {
    /// The command has these flags.
    Flags(&'static str),
    /// Each object of this kind has this merge patch.
    Patch(&'static str, Value),
}

/// Takes the name of a dump, and perhaps flags after it.
#[track_caller]
fn gets(input: &str, result: &str, text: &str) {
    let (name, flags) = input.split_at(input.find(' ').unwrap_or(input.len()));
    let command = format!("forecast --from verdicts/{name}.json{flags}");
    let exit = if result == "Succeeds" { 0 } else { 3 };
    says(&format!("{command} -o json"), exit, &[&format!(r#""result": "{result}", "summary""#)]);
    says(&command, exit, &[text]);
}

#[track_caller]
fn check(name: &str, result: &str, text: &str, twin: Twin) {
    gets(name, result, text);
    let command = format!("forecast --from verdicts/{name}.json");
    let command = match twin {
        Flags(flags) => format!("{command} {flags}"),
        Patch(kind, patch) => {
            let path = format!("{}/tests/dumps/verdicts/{name}.json", env!("CARGO_MANIFEST_DIR"));
            let mut dump: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
            let objects = dump["items"].as_array_mut().unwrap().iter_mut();
            objects
                .filter(|object| object["kind"] == kind)
                .for_each(|object| json_patch::merge(object, &patch));
            let twin = format!("{}/twin-of-{name}.json", env!("CARGO_TARGET_TMPDIR"));
            std::fs::write(&twin, dump.to_string()).unwrap();
            format!("forecast --from {twin}")
        }
    };
    says(&command, 0, &["would succeed"]);
}

fn allowing(pods: i32) -> Twin {
    Patch(
        "PodDisruptionBudget",
        json!({"spec": {"maxUnavailable": pods, "minAvailable": null}, "status": null}),
    )
}

fn without(field: &str) -> Twin {
    Patch("Pod", json!({"spec": {field: null}}))
}

#[test]
fn an_upgrade_may_fail_by_the_order_or_by_a_setting_that_nobody_has_given() {
    check("order", "MayFail", "if EKS takes the nodes in an unlucky order", allowing(2));
    check("broken-pod", "MayFail", "order", allowing(2));
    check("nine-nodes", "MayFail", "if EKS drains 3 nodes at once", Flags("--provider eks --concurrency 1"));
    check("comes-back", "MayFail", "may come back", without("tolerations"));
}

#[test]
fn an_upgrade_may_fail_by_the_times_of_its_pods() {
    check("renewed-ready", "MayFail", "if its pods take 5m to start", Flags("--startup 30s"));
    check("slow-stop", "MayFail", "if pods use their whole grace period", Flags("--termination 10s"));
    check(
        "min-ready",
        "MayFail",
        "minReadySeconds",
        Patch("StatefulSet", json!({"spec": {"minReadySeconds": 0}})),
    );
    says("forecast --from verdicts/one-flap.json", 0, &["would succeed"]);
}

#[test]
fn a_slow_budget_fails_whoever_owns_it() {
    check("slow-start", "Fails", "lets 1 pod go every 11m", allowing(3));
    check("owned-budget", "Fails", "lets 1 pod go every 20m", Flags("--provider eks --timeout 30m"));
}

#[test]
fn a_replacement_must_be_possible() {
    let harmless = Patch("MutatingWebhookConfiguration", json!({"webhooks": []}));
    check("own-webhook", "MayFail", "pods.gate.example.com fails closed", harmless);
    check(
        "already-stuck",
        "Fails",
        "its controller fails already",
        Patch("ReplicaSet", json!({"status": null})),
    );
    check(
        "quota",
        "Fails",
        "exceeded quota: cap, for",
        Patch("ResourceQuota", json!({"spec": {"hard": {"pods": "3"}}})),
    );
    let labelled = json!({"metadata": {"labels": {"failure-domain.beta.kubernetes.io/zone": "a"}}});
    check(
        "zone-label",
        "Fails",
        "requires the node label failure-domain.beta.kubernetes.io/zone",
        Patch("Node", labelled),
    );
}

#[test]
fn what_was_not_read_gives_no_promise() {
    check("unreadable-budget", "Unknown", "PodDisruptionBudget d/ledger is skipped", allowing(1));
    check("no-volumes", "Unknown", "The PersistentVolumes of these claims were not read", without("volumes"));
}

#[test]
fn a_node_with_data_loses_it() {
    let anywhere = || Patch("PersistentVolume", json!({"spec": {"local": null, "nodeAffinity": null}}));
    check("local-data", "LosesData", "PersistentVolume pv0 (claim v-db-0)", anywhere());
    check("karpenter-disk", "LosesData", "StatefulSet d/db loses its data", anywhere());
    check("host-data", "LosesData", "hostPath volume v (/srv/pg)", without("volumes"));
}

#[test]
fn karpenter_follows_its_node_pool() {
    let node_pool = |spec: Value| Patch("NodePool", json!({"spec": spec}));
    check(
        "karpenter-budget",
        "LeavesNodes",
        "spec.disruption.budgets",
        node_pool(json!({"disruption": null})),
    );
    check("karpenter-limit", "LeavesNodes", "spec.limits.nodes", node_pool(json!({"limits": {"nodes": 4}})));
}

#[test]
fn karpenter_forces_pods_out() {
    check(
        "karpenter-grace",
        "ForcesPods",
        "minus their own grace period of 1h",
        without("terminationGracePeriodSeconds"),
    );
    check(
        "karpenter-duration",
        "ForcesPods",
        "karpenter.sh/do-not-disrupt",
        Patch("Pod", json!({"metadata": {"annotations": null}})),
    );
    check("karpenter-tolerated", "ForcesPods", "tolerate the taint", without("tolerations"));
}

#[test]
fn no_second_replica_is_advised_on_a_volume_for_one_node() {
    let printed = says("forecast --from verdicts/one-volume.json --all", 0, &["on a volume for one node"]);
    assert!(!printed.contains("second replica"), "{printed}");
}

#[test]
fn a_new_workload_takes_part() {
    says(
        "forecast --from verdicts/one-volume.json --with verdicts/new-app.yaml",
        3,
        &["PDB acme/fresh blocks"],
    );
}

#[test]
fn a_plan_among_the_files_needs_no_uid() {
    says("forecast kernel --from workers.json kernel.yaml", 0, &["kernel will be done"]);
}

#[test]
fn the_forecast_of_a_plan_follows_the_same_rules() {
    let plan = |file: &str| format!("forecast --from verdicts/{file}.json --nodes n1");
    says(&plan("slow-stop"), 3, &["may fail", "In the worst case"]);
    says(&(plan("slow-stop") + " --termination 10s"), 0, &["will be done"]);
    says(&plan("no-volumes"), 3, &["could not be checked", "were not read"]);
    says(&(plan("already-stuck").replace("n1", "n2")), 3, &["will fail"]);
}

#[test]
fn a_plan_that_deletes_pods_does_not_succeed() {
    let plan = "forecast --from verdicts/blocked.json --nodes n1 --set onNodeTimeout=DeletePods";
    says(plan, 3, &["will delete pods", "left at the deadline of n1"]);
    says(&format!("{plan} -o json"), 3, &[r#""result": "ForcesPods""#]);
}

#[test]
fn no_flag_shortens_what_a_spec_proves() {
    gets("long-hook --termination 10s", "Fails", "takes longer to stop");
    gets("long-delay --startup 30s", "Fails", "lets 1 pod go every 10m");
}

#[test]
fn each_pod_has_its_whole_times() {
    gets("init-restart", "Fails", "lets 1 pod go every 10m");
    gets("unlike-pods", "Fails", "takes longer to stop");
    gets("sidecar-restart", "MayFail", "to start");
    gets("grown-data", "MayFail", "to start");
    check("common-outage", "MayFail", "to start", Flags("--startup 15s"));
    gets("stuck-finalizer", "Fails", "is terminating already");
}

#[test]
fn the_names_of_the_nodes_hide_no_bad_order() {
    gets(
        "database",
        "MayFail",
        "PDB d/pg-primary may block node n3, if EKS takes the nodes in an unlucky order",
    );
    gets("ordered-set --provider eks --concurrency 1", "MayFail", "unlucky order");
    gets("affinity-order", "MayFail", "unlucky order");
    gets("room-order", "MayFail", "unlucky order");
    gets("surge-zone", "MayFail", "surge nodes in other zones");
    gets("slow-webhook", "MayFail", "PDB");
    gets("quota-rival", "MayFail", "exceeded quota");
    gets("mutual-webhooks", "MayFail", "a webhook that has lost its last pod");
}

#[test]
fn a_budget_does_not_count_on_pods_that_pass() {
    check(
        "job-slack",
        "MayFail",
        "fewer pods than now",
        Patch("PodDisruptionBudget", json!({"spec": {"minAvailable": 0, "maxUnavailable": null}})),
    );
    gets("rollout-slack", "MayFail", "fewer pods than now");
    check(
        "slow-at-minimum",
        "MayFail",
        "fewer pods than now",
        Patch("HorizontalPodAutoscaler", json!({"spec": {"minReplicas": 8}})),
    );
}

#[test]
fn a_replacement_must_work() {
    let shared = Patch("PersistentVolume", json!({"spec": {"accessModes": ["ReadWriteMany"]}}));
    check("common-disk", "Fails", "keeps the disk of claim uploads attached", shared);
    check(
        "untried-template",
        "MayFail",
        "rolls out its changed template",
        Patch("StatefulSet", json!({"status": null})),
    );
    check("run-once", "MayFail", "its pods run once", without("restartPolicy"));
    gets("quota-limits", "MayFail", "requires limits.cpu");
    gets("image-gone", "MayFail", "if new pods are broken");
    gets("webhook-for-deletions", "MayFail", "g.example.com fails closed");
    gets("node-name", "MayFail", "end with that machine");
    gets("preemption", "MayFail", "PDB d/lo may lose more pods than it allows");
}

#[test]
fn new_nodes_may_differ_from_the_old_ones() {
    for name in ["label-values", "image-label", "role-label"] {
        check(name, "MayFail", "least suitable node", without("nodeSelector"));
    }
    gets("mixed-sizes", "MayFail", "least suitable node");
    gets("broken-cni", "MayFail", "may keep new nodes from working");
    gets("webhook-for-daemons", "MayFail", "may keep new nodes from working");
    gets("karpenter-no-pool", "MayFail", "if the autoscaler adds no node");
    gets("failed-node", "MayFail", "like the newest one, n4");
    gets("karpenter-registration", "MayFail", "NodeRegistrationHealthy");
    says(
        "forecast --from verdicts/broken-cni.json --nodes n1 --wait-for Deletion",
        3,
        &["may keep new nodes from working"],
    );
}

#[test]
fn some_pools_have_other_steps() {
    let regular = json!({"metadata": {"labels": {"kubernetes.azure.com/scalesetpriority": null}}});
    check("aks-spot", "ForcesPods", "AKS does not drain a Spot pool", Patch("Node", regular));
    check("gke-autopilot", "MayFail", "as Autopilot sets", Flags("--provider gke --concurrency 1"));
}

#[test]
fn data_on_nodes_is_found_by_each_sign() {
    gets("claim-prefix", "LosesData", "claim pg-1-wal");
    gets("daemon-data", "LosesData", "claim d/store-data");
    gets("local-by-label", "LosesData", "claim data-db-0");
    gets("replicated-data", "MayFail", "keeps its replicas on the disks of nodes");
    gets("longhorn", "MayFail", "if no operator moves the pod");
    gets("rook-degraded", "MayFail", "no operator moves the pod");
}

#[test]
fn karpenter_must_be_able_to_place_each_pod() {
    let any_machine = || Patch("NodePool", json!({"spec": {"template": {"spec": {"requirements": []}}}}));
    check("karpenter-zone", "LeavesNodes", "fits no zone", any_machine());
    check("karpenter-arch", "LeavesNodes", "does not accept the labels", any_machine());
    check("karpenter-spread", "LeavesNodes", "fits no zone", without("topologySpreadConstraints"));
    check("karpenter-affinity", "LeavesNodes", "fits no zone", without("affinity"));
    check("karpenter-role", "LeavesNodes", "does not accept the labels", without("nodeSelector"));
    gets("karpenter-size", "LeavesNodes", "does not fit the machines");
    gets("karpenter-no-claim", "LeavesNodes", "only nodes with an initialized NodeClaim");
    gets("karpenter-down", "MayFail", "none of its pods is Ready");
    check("karpenter-smaller", "LeavesNodes", "does not fit the machines", any_machine());
    check("karpenter-family", "MayFail", "does not fit the machines", any_machine());
}

#[test]
fn files_that_lack_what_an_object_refers_to_give_no_promise() {
    gets("pods-missing", "Unknown", "The healthy pods of these PDBs were not read: d/one");
    gets("no-namespaces", "Unknown", "The labels of these Namespaces");
}

#[test]
fn no_change_of_a_manifest_is_dropped() {
    gets("healthy", "Succeeds", "would succeed");
    gets("healthy --with verdicts/with-template.json", "Fails", "takes longer to stop");
    gets("healthy --with verdicts/with-slow-new.json", "Fails", "lets 1 pod go every 15m");
    gets(
        "healthy --with verdicts/with-hpa.json",
        "Unknown",
        "--with cannot apply HorizontalPodAutoscaler web",
    );
}

#[test]
fn what_only_looks_like_a_fault_raises_no_alarm() {
    let names = [
        "finished-scratch",
        "karpenter-database",
        "karpenter-larger",
        "karpenter-other-pool",
        "karpenter-third-zone",
        "managed-add-on",
        "partition",
        "quick-at-minimum",
        "starting-node",
        "suitable-types",
    ];
    for name in names {
        gets(name, "Succeeds", "would succeed");
    }
}

#[test]
fn a_plan_sees_a_drift_that_no_controller_has_labelled() {
    says(
        "forecast --from verdicts/karpenter-drifted.json --nodes n1,n2,n3 --wait-for Replacement",
        3,
        &["1 of 3 nodes blocked"],
    );
}

#[test]
fn long_starts_that_disagree_or_end_together_count_in_the_worst_case() {
    check("slow-database", "MayFail", "if its pods take 40m to start", Flags("--startup 30s"));
    check("common-blip", "MayFail", "if its pods take 20m to start", Flags("--startup 30s"));
}

#[test]
fn a_manifest_without_replicas_leaves_their_number_alone() {
    gets("no-replicas --with verdicts/no-replicas.with.json", "Succeeds", "would succeed");
}

#[test]
fn a_pool_that_its_provider_calls_degraded_may_fail() {
    gets("sick-group", "Succeeds", "would succeed");
    let health = "DEGRADED: NodeCreationFailure: two machines did not join";
    gets("sick-group --pools verdicts/sick-group.pools.json", "MayFail", health);
}

#[test]
fn karpenter_adds_a_node_to_a_pool_that_has_lost_its_last_one() {
    assert!(!says("forecast --from verdicts/auto-mode.json", 3, &["by force"]).contains("for good"));
}

#[test]
fn a_pool_counts_unless_its_change_is_known_to_be_harmless() {
    for (cluster, plan) in [("aks", "proxy"), ("aks", "subnet"), ("gke", "zones")] {
        let command =
            format!("forecast --from verdicts/{cluster}.json --pools verdicts/{plan}.terraform.json");
        let printed = says(&command, 3, &["1 of 1 node pool"]);
        assert!(!printed.contains("keeps its nodes") && !printed.contains("az aks"), "{printed}");
        assert!(printed.contains("Terraform changes "), "{printed}");
    }
}
