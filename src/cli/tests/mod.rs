//! The output of the commands, word by word.

mod doctor;
mod forecast;
mod help;
mod long_names;
mod screens;

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::memory::Memory;
use drainplan_model::api::PodPolicy;
use drainplan_model::cluster::{Cluster, Files, Pod, only_plan};
use jiff::Timestamp;
use serde_json::json;

use super::args::Scope;
use super::args::{self, Command, Format};
use super::commands::{budgets, explain, windows};
use super::read::source;
use super::show::explain_report::ExplainReport;
use super::show::explain_table;
use super::terminal::output::Exit;
use crate::cli::terminal::layout::Layout;

const NOW: Timestamp = Timestamp::constant(1_796_119_200, 0);

fn shop() -> Cluster {
    let mut files = Files::default();
    files.add_text("shop.yaml", include_str!("shop.yaml")).unwrap();
    files.finish().0
}

fn pods(cluster: &Cluster) -> Vec<Arc<Pod>> {
    cluster.pods_on("node-a").cloned().collect()
}

#[test]
fn writes_budgets_as_json() {
    let (report, blocked) = budgets::report(&shop(), &Scope::All, NOW);
    assert!(blocked);
    let message = "PDB shop/web (minAvailable 1 of 1) can never allow an eviction: it requires 1 healthy pod, \
                   and StatefulSet web (1 replica) can have 1 at most.";
    let remedy = "in PDB shop/web write maxUnavailable: 1 instead of minAvailable: 1 (its only pod is then down \
                  while it is replaced), or run at least 2 replicas";
    assert_eq!(
        serde_json::to_value(&report).unwrap(),
        json!({"budgets": [{
            "namespace": "shop",
            "name": "web",
            "reported": {"expectedPods": 2, "currentHealthy": 1, "desiredHealthy": 1, "disruptionsAllowed": 0},
            "computed": {
                "expectedPods": 1,
                "currentHealthy": 1,
                "desiredHealthy": 1,
                "disruptionsAllowed": 0,
                "syncError": null,
            },
            "agrees": false,
            "findings": ["NeverAllows"],
            "details": [{"finding": "NeverAllows", "message": message, "remedy": remedy}],
        }]})
    );
    let (elsewhere, blocked) = budgets::report(&shop(), &Scope::One("tools".into()), NOW);
    assert_eq!((serde_json::to_value(&elsewhere).unwrap(), blocked), (json!({"budgets": []}), false));
}

#[test]
fn writes_budgets_as_a_table() {
    let table = |scope: Scope| budgets::table(&budgets::report(&shop(), &scope, NOW).0, &scope, 120);
    let expected = "\
NAMESPACE   NAME   ALLOWED   EXPECTED   HEALTHY   DESIRED   FINDINGS
shop        web    0         2→1        1         1         NeverAllows
    PDB shop/web (minAvailable 1 of 1) can never allow an eviction: it requires 1 healthy pod, and StatefulSet web (1
    replica) can have 1 at most.
  → in PDB shop/web write maxUnavailable: 1 instead of minAvailable: 1 (its only pod is then down while it is replaced),
    or run at least 2 replicas

    2→1: the PDB reports 2, but 1 is expected from its pods and their owners.
";
    assert_eq!(table(Scope::All), expected);
    assert_eq!(table(Scope::One("tools".into())), "No PodDisruptionBudgets found in namespace tools.\n");
}

#[test]
fn explains_pods_as_json() {
    let cluster = shop();
    let report = ExplainReport::new(
        &cluster,
        &Memory::default(),
        &pods(&cluster),
        BTreeMap::new(),
        NOW,
        &PodPolicy::default(),
    );
    let pod = |namespace: &str, name: &str, action: &str, code: u16, budgets: &[&str]| {
        json!({
            "namespace": namespace,
            "name": name,
            "node": "node-a",
            "action": action,
            "eviction": {"code": code, "budgets": budgets},
            "reason": null,
            "outlook": null,
            "remedy": "",
        })
    };
    let mut expected = [
        pod("shop", "agent-x", "Ignore", 201, &[]),
        pod("shop", "lone", "Refuse", 201, &[]),
        pod("shop", "web-0", "Evict", 429, &["web"]),
        pod("tools", "free", "Evict", 201, &[]),
    ];
    let [agent, lone, web, free] = &mut expected;
    agent["message"] = json!("Left alone: it belongs to DaemonSet agent.");
    lone["reason"] = json!("Unmanaged");
    lone["outlook"] = json!("NeverClears");
    lone["message"] =
        json!("This pod has no controller that would replace it, and the plan does not allow its loss.");
    lone["remedy"] = json!(
        "delete the pod by hand, run it by a Deployment or another controller, or add a rule for it with allow: [Unmanaged] to spec.pods.rules"
    );
    web["reason"] = json!("BudgetNeverAllows");
    web["outlook"] = json!("NeverClears");
    web["message"] = json!(
        "PDB shop/web (minAvailable 1 of 1) can never allow an eviction: it requires 1 healthy pod, and \
         StatefulSet web (1 replica) can have 1 at most."
    );
    web["remedy"] = json!(
        "in PDB shop/web write maxUnavailable: 1 instead of minAvailable: 1 (its only pod is then down while it \
         is replaced), or run at least 2 replicas"
    );
    free["message"] = json!("Would be evicted: no PDB selects it.");
    assert_eq!(serde_json::to_value(&report).unwrap(), json!({ "pods": expected }));
}

#[test]
fn the_name_of_a_budget_stands_for_its_pods() {
    let named = |name: &str| {
        let key = drainplan_model::cluster::PodKey { namespace: "shop".into(), name: name.into() };
        let pods = explain::Selection::Pod(key).pods(&shop());
        pods.map(|pods| pods.iter().map(|pod| pod.name.to_string()).collect::<Vec<_>>()).ok()
    };
    assert_eq!((named("web"), named("typo")), (Some(vec!["web-0".to_owned()]), None));
}

#[test]
fn explains_pods_as_a_table() {
    let cluster = shop();
    let all = pods(&cluster);
    let report =
        ExplainReport::new(&cluster, &Memory::default(), &all, BTreeMap::new(), NOW, &PodPolicy::default());
    let expected = "\
NAMESPACE   POD     NODE     ACTION   EVICTION        BUDGETS   REASON              OUTLOOK
shop        web-0   node-a   Evict    refused (429)   web       BudgetNeverAllows   NeverClears
    PDB shop/web (minAvailable 1 of 1) can never allow an eviction: it requires 1 healthy pod, and StatefulSet web (1
    replica) can have 1 at most.
  → in PDB shop/web write maxUnavailable: 1 instead of minAvailable: 1 (its only pod is then down while it is replaced),
    or run at least 2 replicas
shop        lone    node-a   Refuse   allowed         -         Unmanaged           NeverClears
    This pod has no controller that would replace it, and the plan does not allow its loss.
  → delete the pod by hand, run it by a Deployment or another controller, or add a rule for it with allow: [Unmanaged]
    to spec.pods.rules

2 pods wait, 1 can be evicted now, 1 stays on its node.
";
    assert_eq!(explain_table::text(&report, false, &layout(120)), expected);
    let free: Vec<_> = all.into_iter().filter(|pod| &*pod.name == "free").collect();
    let report =
        ExplainReport::new(&cluster, &Memory::default(), &free, BTreeMap::new(), NOW, &PodPolicy::default());
    let expected = "\
NAMESPACE   POD    NODE     ACTION   EVICTION   BUDGETS   REASON   OUTLOOK
tools       free   node-a   Evict    allowed    -         -        -
    Would be evicted: no PDB selects it.
";
    assert_eq!(explain_table::text(&report, true, &layout(120)), expected);
}

/// Parses a command line that is written with spaces.
fn parse(line: &str) -> Result<args::Cli, clap::Error> {
    args::parse(line.split(' ').map(Into::into))
}

#[test]
fn accepts_options_before_and_after_the_command() {
    let cli = parse("kubectl-drainplan --from a.yaml b.json explain --all -o json").unwrap();
    assert_eq!(cli.global.from.len(), 2);
    assert_eq!(cli.global.output, Format::Json);
    assert!(matches!(cli.command, Command::Explain(args::Explain { all: true, .. })));
    let cli = parse("kubectl-drainplan explain node n1 --from a.yaml b.json").unwrap();
    assert_eq!(cli.global.from.len(), 2);
    assert!(parse("kubectl-drainplan explain pod shop/web-0 --verify -n shop").is_ok());
    assert!(parse("kubectl-drainplan budgets -A").unwrap().global.all_namespaces);
}

#[test]
fn refuses_contradicting_arguments() {
    for line in [
        "kubectl-drainplan",
        "kubectl-drainplan nonsense",
        "kubectl-drainplan explain",
        "kubectl-drainplan explain --all node n1",
        "kubectl-drainplan budgets -A -n shop",
        "kubectl-drainplan budgets -o wide",
        "kubectl-drainplan explain --all --verify --from a.yaml",
        "kubectl-drainplan budgets --from a.yaml --context c",
        "kubectl-drainplan status kernel --watch --from a.yaml",
        "kubectl-drainplan windows -f plan.yaml --from a.yaml",
        "kubectl-drainplan crd --from a.yaml",
    ] {
        let error = parse(line).expect_err(line);
        assert!(error.use_stderr(), "{line}");
    }
    assert!(!parse("kubectl-drainplan --help").unwrap_err().use_stderr());
}

#[test]
fn counts_the_pods_that_can_be_evicted_together() {
    let mut items = vec![json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"namespace": "shop", "name": "web", "uid": "s"},
        "spec": {"replicas": 3, "template": {"metadata": {"labels": {"app": "web"}}}}})];
    for number in 0..3 {
        items.push(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"namespace": "shop", "name": format!("web-{number}"), "uid": format!("p{number}"),
                "labels": {"app": "web"}, "creationTimestamp": "2026-11-01T10:00:00Z", "ownerReferences": [
                    {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web", "uid": "s", "controller": true}]},
            "spec": {"nodeName": "a", "containers": []},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}));
    }
    let table = |items: &[serde_json::Value]| {
        let mut files = Files::default();
        let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
        files.add_text("all.json", &list.to_string()).unwrap();
        let cluster = files.finish().0;
        let pods: Vec<_> = cluster.pods().cloned().collect();
        explain_table::text(
            &ExplainReport::new(
                &cluster,
                &Memory::default(),
                &pods,
                BTreeMap::new(),
                NOW,
                &PodPolicy::default(),
            ),
            false,
            &layout(120),
        )
    };
    assert_eq!(table(&items), "0 pods wait, 3 can be evicted now, 0 stay on their nodes.\n");
    for (most, limit) in [(1, " but their PDBs allow no more than 1 of them at once,"), (3, "")] {
        let mut items = items.clone();
        items.push(json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"namespace": "shop", "name": "web", "uid": "b", "generation": 1},
            "spec": {"maxUnavailable": most, "selector": {"matchLabels": {"app": "web"}}},
            "status": {"observedGeneration": 1, "expectedPods": 3, "currentHealthy": 3, "desiredHealthy": 3 - most,
                "disruptionsAllowed": most}}));
        assert_eq!(
            table(&items),
            format!("0 pods wait, 3 can be evicted now,{limit} 0 stay on their nodes.\n")
        );
    }
}

#[test]
fn needs_the_namespace_of_a_pod() {
    let parsed = |words: &str| parse(&format!("kubectl-drainplan explain pod {words}"));
    for words in ["web-0", "web-0 -n shop", "shop/web-0", "shop/web-0 -n shop", "shop/web-0 -A"] {
        assert!(parsed(words).is_ok(), "{words}");
    }
    assert!(parsed("web-0 -n shop --from a.yaml").is_ok() && parsed("shop/web-0 --from a.yaml").is_ok());
    for words in
        ["web-0 --from a.yaml", "web-0 -A", "shop/web-0 -n other", "a/b/c", "/web-0", "shop/", "a/b/c -n a"]
    {
        let error = parsed(words).expect_err(words);
        assert!(error.use_stderr() && error.exit_code() == 2, "{words}");
    }
}

#[test]
fn selects_the_pods_of_a_node_in_one_namespace() {
    let cluster = shop();
    let names = |scope: Scope| {
        let pods = explain::Selection::Node("node-a".into(), scope).pods(&cluster).unwrap();
        pods.iter().map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect::<Vec<_>>()
    };
    assert_eq!(names(Scope::All), ["shop/agent-x", "shop/lone", "shop/web-0", "tools/free"]);
    assert_eq!(names(Scope::One("tools".into())), ["tools/free"]);
    assert_eq!(names(Scope::One("empty".into())), [""; 0], "the node exists");
    let missing =
        |scope| explain::Selection::Node("node-x".into(), scope).pods(&cluster).unwrap_err().to_string();
    assert!(missing(Scope::All).starts_with("there is no node node-x;"));
    let of_namespace = missing(Scope::One("tools".into()));
    assert!(of_namespace.starts_with("namespace tools has no pod on node node-x,"), "{of_namespace}");
}

#[test]
fn warns_about_missing_owners_in_files() {
    let lacking = |text: &str| {
        let mut files = Files::default();
        files.add_text("dump.yaml", text).unwrap();
        source::missing(&files.finish().0)
    };
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: web-1, ownerReferences: [{apiVersion: apps/v1, \
               kind: ReplicaSet, name: web, uid: r, controller: true}]}\n";
    assert_eq!(
        lacking(pod),
        ["the files have pods of ReplicaSets but no ReplicaSet: these ReplicaSets count as deleted"]
    );
    let other =
        "---\napiVersion: apps/v1\nkind: ReplicaSet\nmetadata: {namespace: shop, name: other, uid: o}\n";
    assert_eq!(lacking(&format!("{pod}{other}")), [""; 0], "one of them may be gone");
    let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {namespace: shop, name: web}\nspec: {}\n";
    assert_eq!(lacking(budget), ["the files have PDBs but no pods: the PDBs count as empty"]);
}

#[test]
fn lists_the_windows_of_a_plan() {
    let read = |text: &str| only_plan("plan.yaml", text);
    let plan = "apiVersion: drainplan.dev/v1alpha1\nkind: DrainPlan\nmetadata: {name: night}\nspec: {nodes: {names: [a]}, \
                windows: [{schedule: 0 22 * * *, duration: 10m}]}\n";
    let report = |next| windows::report(&read(plan).unwrap(), NOW, next).unwrap();
    let table = windows::table(&read(plan).unwrap(), &report(0), NOW, &layout(120));
    assert!(table.starts_with("At Tue 2026-12-01 10:00 UTC, no window of night is open.\n"), "{table}");
    assert!(table.contains("The API server refuses this plan: window 0 22 * * * lasts 10m"), "{table}");
    let one = serde_json::to_value(report(1)).unwrap();
    assert_eq!(
        (&one["open"], &one["closesAt"], &one["upcoming"]),
        (
            &json!(false),
            &json!(null),
            &json!([{"opens": "2026-12-01T22:00:00Z", "closes": "2026-12-01T22:10:00Z"}])
        )
    );
    let other = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n";
    assert_eq!(read(&format!("{plan}{other}")).unwrap().metadata.name.as_deref(), Some("night"));
    assert!(read(other).unwrap_err().to_string().contains("has no DrainPlan"));
    assert!(read(&format!("{plan}---\n{plan}")).unwrap_err().to_string().contains("has 2 DrainPlans"));
    assert!(read("a: [").is_err());
    let typos = plan.replace("windows:", "timeouts: {nodes: 5m}, window:");
    let message = read(&typos).unwrap_err().to_string();
    assert!(message.contains("fields that do not exist: spec.timeouts.nodes, spec.window;"), "{message}");
}

#[test]
fn fails_for_a_plan_that_the_api_server_refuses() {
    let file = std::env::temp_dir().join(format!("drainplan-refused-{}.yaml", std::process::id()));
    let exit = |duration: &str| {
        let plan = format!(
            "apiVersion: drainplan.dev/v1alpha1\nkind: DrainPlan\nmetadata: {{name: night}}\nspec: {{nodes: {{names: [a]}}, \
             windows: [{{schedule: 0 22 * * *, duration: {duration}}}]}}\n"
        );
        std::fs::write(&file, plan).unwrap();
        let cli = parse(&format!("kubectl-drainplan windows -f {}", file.display())).unwrap();
        let Command::Windows(arguments) = &cli.command else { panic!("another command") };
        super::wait_for(windows::run(&cli.global, arguments)).unwrap().exit()
    };
    assert_eq!((exit("10m"), exit("1h")), (Exit::Error, Exit::Success));
    std::fs::remove_file(&file).unwrap();
}

#[test]
fn names_the_plan_that_drains_the_node() {
    let node = "apiVersion: v1\nkind: Node\nmetadata: {name: a, annotations: {drainplan.dev/plan: \
                kernel/uid/1/2026-12-01T10:00:00Z}}\n---\n";
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: web, ownerReferences: [{apiVersion: apps/v1, \
               kind: ReplicaSet, name: web, uid: r, controller: true}]}\nspec: {nodeName: a}\nstatus: {phase: Running}\n";
    let mut files = Files::default();
    files.add_text("dump.yaml", &format!("{node}{pod}")).unwrap();
    let cluster = files.finish().0;
    let pods: Vec<_> = cluster.pods().cloned().collect();
    let report =
        ExplainReport::new(&cluster, &Memory::default(), &pods, BTreeMap::new(), NOW, &PodPolicy::default());
    for is_one in [true, false] {
        let text = explain_table::text(&report, is_one, &layout(120));
        assert!(text.contains("Plan kernel drains a and may delay pods"), "{text}");
    }
}

#[test]
fn suggests_the_command_for_other_words() {
    let problem = |line: &str| parse(line).unwrap_err().to_string();
    for (word, command) in [
        ("stop", "suspend PLAN"),
        ("pause", "suspend PLAN"),
        ("get", "list"),
        ("pdb", "budgets"),
        ("fix", "doctor"),
    ] {
        let error = problem(&format!("kubectl-drainplan {word} x"));
        assert!(
            error.contains(&format!("there is no command {word}: write kubectl drainplan {command}")),
            "{error}"
        );
    }
    assert!(problem("kubectl-drainplan statsu x").contains("'status'"));
}

#[test]
fn reads_the_flags_of_kubectl_drain() {
    let drain = |line: &str| match parse(&format!("kubectl-drainplan drain {line}")).unwrap().command {
        Command::Drain(drain) => drain,
        other => panic!("{other:?}"),
    };
    let all = drain(
        "a b --ignore-daemonsets --force=true --delete-emptydir-data=false --grace-period=-1 --timeout 300s",
    );
    assert_eq!(
        (all.nodes.len(), all.ignore_daemonsets, all.force, all.delete_emptydir_data),
        (2, true, true, false)
    );
    assert_eq!((all.grace_period, all.timeout.to_string().as_str()), (-1, "300s"));
    let last = drain(
        "a --force=T --force=0 --ignore_daemonsets=1 --timeout=1s --timeout=2s --selector= --token=a_b",
    );
    assert_eq!((last.force, last.ignore_daemonsets, last.timeout.to_string().as_str()), (false, true, "2s"));
    let none = drain("-l pool=a,zone!=b");
    assert_eq!((none.selector(), none.timeout.0.clone(), none.force), (Some("pool=a,zone!=b"), None, false));
    assert!(parse("kubectl-drainplan drain").is_err() && parse("kubectl-drainplan drain a -l b=c").is_err());
}

fn layout(width: usize) -> Layout {
    Layout { width, now: NOW, ..Layout::default() }
}
