//! The manifests fit the programs: permissions, flags, names, labels and samples.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use drainplan_model::api::{DrainPlan, names};
use drainplan_model::cluster::ObjectKind;
use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::networking::v1::NetworkPolicy;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use k8s_openapi::api::rbac::v1::{ClusterRole, PolicyRule, Role};
use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

fn read(file: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests").join(file)).unwrap()
}

/// Returns the first object of a file.
fn object<T: DeserializeOwned>(file: &str) -> T {
    let first = read(file).split("\n---\n").next().map(str::to_owned).unwrap();
    serde_json::from_value(serde_saphyr::from_str::<Value>(&first).unwrap()).unwrap()
}

fn controller(arguments: &[String]) -> std::process::Output {
    Command::new(env!("CARGO_BIN_EXE_drainplan-controller")).args(arguments).output().unwrap()
}

/// Returns `group/resource` for all rules with a verb.
fn with_verb(rules: &[PolicyRule], verb: &str) -> BTreeSet<String> {
    let having = rules.iter().filter(|rule| rule.verbs.iter().any(|has| has == verb || has == "*"));
    having
        .flat_map(|rule| {
            let groups = rule.api_groups.clone().unwrap_or_default();
            let resources = rule.resources.clone().unwrap_or_default();
            groups.into_iter().flat_map(move |group| {
                resources.clone().into_iter().map(move |resource| format!("{group}/{resource}"))
            })
        })
        .collect()
}

#[test]
fn permissions_are_exactly_the_used_ones() {
    let rules = object::<ClusterRole>("cluster-role.yaml").rules.unwrap();
    let watched: BTreeSet<String> = ObjectKind::ALL
        .iter()
        .map(|kind| format!("{}/{}", kind.group(), kind.plural()))
        .chain(["drainplan.dev/drainplans".to_owned()])
        .collect();
    let set = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<BTreeSet<_>>();
    let intermediaries = set(&[
        "/resourcequotas",
        "/services",
        "admissionregistration.k8s.io/mutatingwebhookconfigurations",
        "admissionregistration.k8s.io/validatingwebhookconfigurations",
        "autoscaling/horizontalpodautoscalers",
        "resource.k8s.io/resourceslices",
        "resource.k8s.io/resourceclaims",
    ]);
    assert_eq!(with_verb(&rules, "list"), &watched | &intermediaries);
    assert_eq!(with_verb(&rules, "watch"), &watched | &intermediaries);
    assert_eq!(
        with_verb(&rules, "get"),
        &watched | &set(&["*/*/scale", "/services", "discovery.k8s.io/endpointslices"])
    );
    let patched = set(&[
        "/nodes",
        "/nodes/status",
        "drainplan.dev/drainplans",
        "drainplan.dev/drainplans/status",
        "events.k8s.io/events",
    ]);
    assert_eq!(with_verb(&rules, "patch"), patched);
    assert_eq!(with_verb(&rules, "create"), set(&["/pods/eviction", "events.k8s.io/events"]));
    for verb in ["update", "delete", "deletecollection", "escalate", "bind", "impersonate"] {
        assert_eq!(with_verb(&rules, verb), set(&[]), "{verb}");
    }
}

#[test]
fn the_read_only_role_reads_the_same_and_writes_only_events() {
    let rules = |file| object::<ClusterRole>(file).rules.unwrap();
    let (full, read_only) = (rules("cluster-role.yaml"), rules("../overlays/read-only/cluster-role.yaml"));
    for verb in read_only.iter().flat_map(|rule| &rule.verbs) {
        let expected = match verb.as_str() {
            "get" | "list" | "watch" => {
                // Only a controller that runs plans reads heartbeats.
                &with_verb(&full, verb) - &["discovery.k8s.io/endpointslices"].map(String::from).into()
            }
            "create" | "patch" => ["events.k8s.io/events".to_owned()].into(),
            _ => BTreeSet::new(),
        };
        assert_eq!(with_verb(&read_only, verb), expected, "{verb}");
    }
}

#[test]
fn the_admission_policy_knows_the_names_that_the_controller_writes() {
    let policy = read("admission-policy.yaml");
    for name in [
        names::PREFIX,
        names::NO_REMEDIATION,
        names::NO_LOAD_BALANCERS,
        names::SCALE_DOWN_DISABLED,
        names::DO_NOT_DISRUPT,
        names::PENDING_TAINT,
        names::DRAINING_TAINT,
        names::FINALIZER,
    ] {
        assert!(policy.contains(&format!("'{name}'")), "admission-policy.yaml lacks {name}");
    }
}

const AGGREGATE_TO_CHECKS: &str = "drainplan.dev/aggregate-to-checks";

#[test]
fn the_role_for_checks_leaves_its_rules_to_kubernetes() {
    let role = object::<Value>("checks-role.yaml");
    assert_eq!(role.get("rules"), None, "each upgrade would overwrite the collected rules");
    let selectors = json!([{"matchLabels": {AGGREGATE_TO_CHECKS: "true"}}]);
    assert_eq!(role["aggregationRule"]["clusterRoleSelectors"], selectors);
}

#[test]
fn ready_checks_only_look_and_may_list_only_their_kind() {
    let documents = documents("checks");
    let plans: Vec<_> = documents.iter().filter(|(_, written)| written["kind"] == "DrainPlan").collect();
    for (file, written) in &plans {
        let plan: DrainPlan = serde_json::from_value(written.clone()).unwrap();
        assert!(plan.spec.max_concurrent_nodes(100) == 1 || plan.spec.is_fastest(), "{file}");
        assert_eq!(&serde_json::to_value(plan).unwrap(), written, "{file}");
        assert_eq!(written["spec"]["preflightOnly"], true, "{file}");

        let checks = written["spec"]["checks"].as_array().unwrap();
        let versions = checks.iter().filter_map(|check| check["objects"]["apiVersion"].as_str());
        let groups: Vec<&str> = versions.map(|version| version.split_once('/').unwrap().0).collect();
        let roles: Vec<_> =
            documents.iter().filter(|(other, role)| other == file && role["kind"] == "ClusterRole").collect();
        assert_eq!(roles.len(), groups.len(), "{file}");
        for ((_, role), group) in roles.into_iter().zip(groups) {
            assert_eq!(role["metadata"]["labels"][AGGREGATE_TO_CHECKS], "true", "{file}");
            let resource = &role["rules"][0]["resources"][0];
            let rules = json!([{"apiGroups": [group], "resources": [resource], "verbs": ["list"]}]);
            assert_eq!(role["rules"], rules, "{file}");
        }
    }
    assert!(plans.len() >= 6, "{plans:?}");
}

#[test]
fn the_component_for_jobs_has_permissions_in_the_namespace_of_its_flag() {
    let role = object::<Value>("components/jobs/role.yaml");
    assert_eq!(role["kind"], "Role");
    let rules = json!([
        {"apiGroups": ["batch"], "resources": ["cronjobs"], "verbs": ["get"]},
        {"apiGroups": ["batch"], "resources": ["jobs"], "verbs": ["get", "create", "patch", "delete"]},
        {"apiGroups": [""], "resources": ["pods"], "verbs": ["patch"]},
    ]);
    assert_eq!(role["rules"], rules);
    let namespace = role["metadata"]["namespace"].as_str().unwrap();
    assert_eq!(object::<Value>("components/jobs/namespace.yaml")["metadata"]["name"], namespace);
    let flag = format!("--jobs-namespace={namespace}");
    assert!(read("components/jobs/kustomization.yaml").contains(&format!("value: {flag}\n")));
    let output = controller(&[flag, "--help".to_owned()]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test]
fn the_role_allows_the_lease_in_use() {
    let role = object::<Role>("role.yaml");
    let named: BTreeSet<String> =
        role.rules.unwrap().into_iter().flat_map(|rule| rule.resource_names.unwrap_or_default()).collect();
    let help = String::from_utf8(controller(&["--help".to_owned()]).stdout).unwrap();
    let of_lease = help.split("--lease-name <").nth(1).unwrap();
    let default = of_lease.split("[default: ").nth(1).unwrap().split(']').next().unwrap();
    assert_eq!(named, BTreeSet::from([default.to_owned()]));
}

#[test]
fn the_controller_accepts_the_arguments_of_the_deployment() {
    let pod = object::<Deployment>("deployment.yaml").spec.template.spec.unwrap();
    let mut arguments = pod.containers[0].args.clone().unwrap();
    arguments.push("--help".to_owned());
    let output = controller(&arguments);
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    let help = String::from_utf8(output.stdout).unwrap();
    let variables = pod.containers[0].env.clone().unwrap();
    for name in variables.into_iter().map(|variable| variable.name) {
        assert!(help.contains(&format!("[env: {name}")), "the program does not read {name}");
    }
}

#[test]
fn the_budget_selects_the_replicas() {
    let deployment = object::<Deployment>("deployment.yaml");
    let labels = deployment.spec.template.metadata.unwrap().labels.unwrap();
    let budget = object::<PodDisruptionBudget>("pod-disruption-budget.yaml");
    for selector in [deployment.spec.selector, budget.spec.unwrap().selector.unwrap()] {
        assert_eq!(selector.match_labels.as_ref(), Some(&labels));
        assert!(selector.match_expressions.is_none());
    }
    assert!(deployment.spec.replicas > Some(1), "a budget of one replica would never let it go");
}

#[test]
fn the_network_policy_limits_only_incoming_connections() {
    let template = object::<Deployment>("deployment.yaml").spec.template;
    let policy = object::<NetworkPolicy>("network-policy.yaml").spec.unwrap();
    assert_eq!(policy.pod_selector.unwrap().match_labels, template.metadata.unwrap().labels);
    assert_eq!(policy.policy_types.unwrap(), ["Ingress"], "the controller must reach the API server");
    let [rule] = &policy.ingress.unwrap()[..] else { panic!("more than one rule") };
    assert!(!rule.from.as_ref().unwrap().is_empty(), "everybody may connect");
    let open: Vec<_> = rule.ports.iter().flatten().map(|port| port.port.clone().unwrap()).collect();
    let ports = template.spec.unwrap().containers.remove(0).ports.unwrap();
    assert_eq!(open, [IntOrString::Int(ports[0].container_port)]);
}

#[test]
fn the_kustomization_contains_every_manifest() {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests")).unwrap();
    let listed = read("kustomization.yaml");
    for path in files.map(|entry| entry.unwrap().path()).filter(|path| path.is_file()) {
        let file = path.file_name().unwrap().to_str().unwrap();
        let applied = file == "kustomization.yaml" || listed.contains(&format!("\n- {file}\n"));
        assert!(applied, "kustomization.yaml does not list {file}");
    }
}

/// Returns the documents of all YAML files in a folder of `manifests`, with their file names.
fn documents(folder: &str) -> Vec<(String, Value)> {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests").join(folder)).unwrap();
    let files = files.map(|entry| entry.unwrap().path());
    let yaml = files.filter(|path| path.extension().is_some_and(|end| end == "yaml"));
    let documents = yaml.flat_map(|path| {
        let text = fs::read_to_string(&path).unwrap();
        let name = path.display().to_string();
        let documents = text.split("\n---\n").map(|text| serde_saphyr::from_str(text).unwrap());
        documents.map(|document| (name.clone(), document)).collect::<Vec<_>>()
    });
    documents.collect()
}

#[test]
fn samples_use_only_existing_fields() {
    let samples = [documents("samples"), documents("samples/jobs")].concat();
    let plans: Vec<_> = samples.iter().filter(|(_, written)| written["kind"] == "DrainPlan").collect();
    for (file, written) in &plans {
        let plan: DrainPlan = serde_json::from_value(written.clone()).unwrap();
        assert_eq!(&serde_json::to_value(plan).unwrap(), written, "{file}");
    }
    assert!(plans.len() >= 5, "{plans:?}");
}

#[test]
fn samples_limit_failed_nodes() {
    let samples = [documents("samples"), documents("samples/jobs"), documents("gitops")].concat();
    let plans: Vec<_> = samples.iter().filter(|(_, written)| written["kind"] == "DrainPlan").collect();
    for (file, written) in &plans {
        let spec = &written["spec"];
        assert!(
            matches!(spec["maxFailedNodes"].as_u64(), Some(0 | 1)),
            "{file}: set maxFailedNodes to 0 or 1"
        );
    }
    assert!(plans.len() >= 15, "only {} plans", plans.len());
}

#[test]
fn each_first_values_file_limits_the_cordoned_nodes() {
    for page in [
        include_str!("../docs/start/install.md"),
        include_str!("../docs/guides/reboots.md"),
        include_str!("../charts/drainplan/README.md"),
    ] {
        let file = page.split("```").find_map(|block| block.strip_prefix("yaml\n# drainplan-values.yaml\n"));
        let values: Value = serde_saphyr::from_str(file.unwrap()).unwrap();
        assert_eq!(values["maxCordonedNodes"], "20%", "{page}");
    }
}

/// A value that only one command sets would be lost with the next command.
#[test]
fn the_manual_has_one_helm_command_for_all_values() {
    let expected = "$ helm upgrade --install drainplan oci://$REGISTRY/charts/drainplan --version $VERSION \
                    --namespace drainplan-system --create-namespace --values drainplan-values.yaml";
    let mut commands = 0;
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs");
    let folders = ["start", "guides", "troubleshooting", "reference"];
    let entries = folders.into_iter().flat_map(|folder| fs::read_dir(docs.join(folder)).unwrap());
    for path in entries.map(|entry| entry.unwrap().path()) {
        let page = fs::read_to_string(&path).unwrap().replace("\\\n>     ", "");
        for line in page.lines() {
            if line.starts_with("$ helm install ") || line.starts_with("$ helm upgrade ") {
                assert_eq!(line, expected, "{}", path.display());
                commands += 1;
            }
        }
    }
    assert_eq!(commands, 1, "the other pages link to the command");
}

#[test]
fn standing_samples_are_valid_and_have_their_templates() {
    let samples = [documents("samples"), documents("samples/jobs")].concat();
    let standing: Vec<_> =
        samples.iter().filter(|(_, plan)| plan["spec"]["repeat"] == "WhenNeeded").collect();
    for (file, written) in &standing {
        let with_version = written.to_string().replace("vX.Y.Z", "v1.37.2");
        let spec = serde_json::from_str::<DrainPlan>(&with_version).unwrap().spec;
        assert_eq!((spec.signal_problem(), spec.replacement_problem()), (None, None), "{file}");
        if let Some(job) = written["spec"]["jobs"]["maintenance"].as_str() {
            let is_template =
                |object: &Value| object["kind"] == "CronJob" && object["metadata"]["name"] == job;
            assert!(samples.iter().any(|(other, object)| other == file && is_template(object)), "{file}");
        }
    }
    assert_eq!(standing.len(), 10);
}

/// The setting for all pods would also give up the data of each workload that comes later.
#[test]
fn samples_show_a_rule_for_the_data_of_one_workload() {
    let samples = ["samples", "samples/jobs", "checks", "gitops"].map(documents).concat();
    let mut rules = 0;
    for file in samples.iter().map(|(file, _)| file).collect::<BTreeSet<_>>() {
        let text = fs::read_to_string(file).unwrap();
        assert!(!text.contains("emptyDir: Evict"), "{file}");
        let starts =
            ["# pods:\n", "#   rules:", "# rules:", "#   - {namespaceSelector", "# - {namespaceSelector"];
        let edited = starts.iter().fold(text.clone(), |text, start| text.replace(start, &start[2..]));
        if edited != text {
            let written: Value = serde_saphyr::from_str(edited.rsplit("\n---\n").next().unwrap()).unwrap();
            let plan = serde_json::to_value(serde_json::from_value::<DrainPlan>(written).unwrap()).unwrap();
            let rule = &plan["spec"]["pods"]["rules"][0];
            assert!(
                rule["podSelector"].is_object() && rule["allow"] == json!(["EmptyDir"]),
                "{file}: {rule}"
            );
            rules += 1;
        }
    }
    assert!(rules >= 20, "only {rules} samples have a rule");
}

/// A preset version would upgrade the cluster of everybody who tries the file.
#[test]
fn samples_for_upgrades_are_refused_until_they_have_a_version() {
    let mut upgrades = 0;
    for (file, written) in [documents("samples"), documents("samples/jobs")].concat() {
        let image = &written["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["image"];
        if let Some((_, tag)) = image.as_str().and_then(|image| image.split_once("-upgrade:")) {
            assert!(tag.starts_with("vX.Y.Z-"), "{file}: {image}");
        }
        if written["spec"]["afterDrain"]["waitFor"] == "Upgrade" {
            let after = serde_json::from_value::<DrainPlan>(written).unwrap().spec.after_drain.unwrap();
            assert!(after.problem().is_some_and(|why| why.contains("must be a whole version")), "{file}");
            upgrades += 1;
        }
    }
    assert_eq!(upgrades, 7);
}

/// Only the script of `upgrade-kubelet.yaml` runs in tests.
#[test]
fn both_samples_upgrade_a_kubelet_in_the_same_way() {
    let template = |name: &str| object::<Value>(&format!("samples/jobs/{name}.yaml"))["spec"].clone();
    assert_eq!(template("kubelet-version"), template("upgrade-kubelet"));
}

/// Only the script of `upgrade-k3s.yaml` runs in tests.
#[test]
fn both_samples_upgrade_k3s_in_the_same_way() {
    let template = |name: &str| object::<Value>(&format!("samples/jobs/{name}.yaml"))["spec"].clone();
    assert_eq!(template("upgrade-k3s-by-role"), template("upgrade-k3s"));
}

#[test]
fn samples_select_nodes_by_the_maintenance_label() {
    let script = read("samples/maintenance.sh");
    for name in [format!("{}={}", names::STATE, names::DRAINED), format!("{}=", names::RELEASE)] {
        assert!(script.contains(&name), "{name}");
    }
}

#[test]
fn refuses_to_allow_no_cordoned_node() {
    for limit in ["0", "0%"] {
        let refused = controller(&["--max-cordoned-nodes".to_owned(), limit.to_owned()]);
        let error = String::from_utf8(refused.stderr).unwrap();
        assert!(refused.status.code() == Some(2) && error.contains("must be above zero"), "{error}");
    }
}

#[test]
fn alerts_and_dashboard_use_existing_metrics() {
    let page =
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/reference/metrics.md")).unwrap();
    let (rules, dashboard) = (read("monitoring/prometheus-rule.yaml"), read("monitoring/dashboard.json"));
    let mut used = BTreeSet::new();
    for text in [&rules, &dashboard] {
        for rest in text.split("drainplan_").skip(1) {
            let end = rest.find(|c: char| !c.is_ascii_lowercase() && c != '_').unwrap();
            let name = &rest[..end];
            let of_histogram = ["_bucket", "_sum", "_count"].iter().find_map(|end| name.strip_suffix(end));
            used.insert(of_histogram.unwrap_or(name));
        }
        assert!(used.len() > 5, "{used:?}");
    }
    for name in used {
        assert!(
            page.contains(&format!("| `drainplan_{name}` |")),
            "docs/reference/metrics.md has no drainplan_{name}"
        );
    }
    let alerts: Vec<&str> = rules.lines().filter_map(|line| line.trim().strip_prefix("- alert: ")).collect();
    let tests = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("hack/monitoring/alerts.yaml"))
        .unwrap();
    assert!(alerts.len() > 5, "{alerts:?}");
    for alert in alerts {
        let guide = include_str!("../docs/guides/monitoring.md");
        assert!(
            guide.contains(&format!("| `{alert}` |")),
            "docs/guides/monitoring.md lacks the alert {alert}"
        );
        assert!(
            tests.contains(&format!("alertname: {alert}")),
            "hack/monitoring/alerts.yaml does not test {alert}"
        );
    }
}

#[test]
fn the_sample_for_deadlocks_has_a_monitor_that_notices_other_runtimes_than_docker() {
    let monitor: Value =
        serde_json::from_str(include_str!("../manifests/node-problem-detector/runtime-hung.json")).unwrap();
    let [condition, pattern] = ["condition", "pattern"].map(|key| monitor["rules"][0][key].as_str().unwrap());
    assert!(
        include_str!("../manifests/samples/jobs/kernel-deadlock.yaml")
            .contains(&format!("- condition: {condition}"))
    );
    // node-problem-detector wants the match at the end of the line.
    let pattern = regex::Regex::new(&format!("{pattern}$")).unwrap();
    for (task, is_runtime) in [
        ("containerd", true),
        ("containerd-shim", true),
        ("runc:[2:INIT]", true),
        ("crio", true),
        ("java", false),
    ] {
        assert_eq!(
            pattern.is_match(&format!("INFO: task {task}:812 blocked for more than 120 seconds.")),
            is_runtime,
            "{task}"
        );
    }
}

#[test]
fn each_key_for_k9s_is_a_command_of_the_plugin() {
    let file: Value = object("k9s/plugins.yaml");
    for (name, key) in file["plugins"].as_object().unwrap() {
        let words: Vec<String> = serde_json::from_value(key["args"].clone()).unwrap();
        // The last `sh` is the `$0` of the script, which passes the other words on.
        let arguments = words.rsplit(|word| word == "sh").next().unwrap();
        let arguments = arguments.iter().map(|word| word.replace('$', "").to_lowercase());
        let mut plugin = Command::new(env!("CARGO_BIN_EXE_kubectl-drainplan"));
        let output = plugin.args(arguments).arg("--kubeconfig=absent").output().unwrap();
        let error = String::from_utf8(output.stderr).unwrap();
        assert!(error.contains("cannot read the kubeconfig absent"), "{name}: {error}");
    }
}
