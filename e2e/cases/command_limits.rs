//! The commands touch only what they were asked to: no other cluster, no other object, and no node of a running drain.

use std::io::ErrorKind;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{CaseEnv, Custom, Request, Template, command, cordoned, program};
use k8s_openapi::api::core::v1::{Pod, ServiceAccount};
use k8s_openapi::api::rbac::v1::ClusterRoleBinding;
use kube::api::{DeleteParams, PostParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::case::{Case, own, shared, slow};
use super::drain_command::{ended, node, run, start, text};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(drain_stays_with_its_cluster_after_a_401),
        shared!(running_drain_keeps_its_nodes),
        own!(odd_names_reach_no_other_object),
        shared!(labels_of_a_tenant_veto_no_drain),
        // It needs user namespaces.
        slow!(pod_uses_its_service_account_only_without_a_kubeconfig),
    ]
}

/// A command that is killed when a case fails before its end.
struct Background(Option<Child>);

impl Background {
    async fn succeeds(mut self) -> Result<String> {
        let deadline = Instant::now() + TIMEOUT;
        let child = self.0.as_mut().context("no process")?;
        while child.try_wait()?.is_none() && Instant::now() < deadline {
            sleep(Duration::from_millis(100)).await;
        }
        child.kill()?;
        let output = ended(self.0.take().context("no process")?).await?;
        ensure!(output.status.success(), "{}: {}", output.status, text(&output));
        Ok(text(&output))
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        if let Some(child) = &mut self.0 {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

/// Creates a node with a pod that its budget `web` holds, and room for the replacement.
async fn blocked_node(env: &CaseEnv) -> Result<String> {
    let [a] = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;
    Ok(a)
}

async fn unblock(env: &CaseEnv) -> Result<()> {
    env.namespace.budgets().delete("web", &DeleteParams::default()).await?;
    Ok(())
}

/// Creates the service account `admin` with all permissions. Returns its kubeconfig when the permissions have taken effect.
pub(super) async fn administrator(env: &CaseEnv) -> Result<PathBuf> {
    env.namespace.add::<ServiceAccount>(json!({"metadata": {"name": "admin"}})).await?;
    let binding = json!({
        "metadata": {"name": env.name},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
        "subjects": [{"kind": "ServiceAccount", "name": "admin", "namespace": env.name}],
    });
    let bindings = Api::<ClusterRoleBinding>::all(env.client());
    bindings.create(&PostParams::default(), &serde_json::from_value(binding)?).await?;
    let kubeconfig = env.installation.kubeconfig_of(&env.name, "admin").await?;
    until_server(env, &kubeconfig, Result::is_ok).await?;
    Ok(kubeconfig)
}

/// Waits until the server gives a kubeconfig the wanted answer. No watch shows that.
async fn until_server(
    env: &CaseEnv,
    kubeconfig: &Path,
    is_wanted: fn(&Result<String>) -> bool,
) -> Result<()> {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        let mut kubectl = Command::new(env.installation.testbed.dir().join("bin/kubectl"));
        kubectl.args(["get", "--raw=/api/v1/nodes?limit=1"]).env("KUBECONFIG", kubeconfig);
        let answer = command(kubectl).await;
        if is_wanted(&answer) {
            return Ok(());
        }
        ensure!(Instant::now() < deadline, "the server still answers {answer:?}");
        sleep(Duration::from_millis(500)).await;
    }
}

fn read(kubeconfig: &Path) -> Result<Value> {
    Ok(serde_json::from_str(&std::fs::read_to_string(kubeconfig)?)?)
}

/// The token of a running `drain` expires, and the kubeconfig has a new one and another current context: the drain ends on its own cluster,
/// and the other one gets no connection.
async fn drain_stays_with_its_cluster_after_a_401(env: CaseEnv) -> Result<()> {
    let a = &blocked_node(&env).await?;
    let old = administrator(&env).await?;
    let kubeconfig = old.with_extension("of-drain");
    std::fs::copy(&old, &kubeconfig)?;
    let drain = Background(Some(start(&kubeconfig, "alice", &["drain", a, "--timeout=100s"])?));
    env.node_is_cordoned(a).await?;

    // The user logs in again, and goes on to work on another cluster.
    let prod = TcpListener::bind("127.0.0.1:0")?;
    prod.set_nonblocking(true)?;
    let accounts = Api::<ServiceAccount>::namespaced(env.client(), &env.name);
    let expired = old.with_extension("expired");
    std::fs::copy(&old, &expired)?;
    accounts.delete("admin", &DeleteParams::default()).await?;
    env.namespace.add::<ServiceAccount>(json!({"metadata": {"name": "admin"}})).await?;
    let mut config = read(&env.installation.kubeconfig_of(&env.name, "admin").await?)?;
    let context = config["current-context"].as_str().context("no context")?.to_owned();
    let server = json!({"name": "prod", "cluster": {"server": format!("http://{}", prod.local_addr()?)}});
    config["clusters"].as_array_mut().context("no clusters")?.push(server);
    let contexts = config["contexts"].as_array_mut().context("no contexts")?;
    contexts.push(json!({"name": "prod", "context": {"cluster": "prod"}}));
    config["current-context"] = json!("prod");
    std::fs::write(&kubeconfig, config.to_string())?;
    until_server(&env, &expired, Result::is_err).await?;

    unblock(&env).await?;
    let said = drain.succeeds().await;
    let is_untouched = prod.accept().is_err_and(|error| error.kind() == ErrorKind::WouldBlock);
    ensure!(is_untouched, "the drain has connected to the other cluster: {said:?}");
    let (said, first) =
        (said?, format!("context {context} (https://{})\n", env.installation.testbed.server()?));
    ensure!(said.starts_with(&first), "{said}");
    env.node_becomes(a, true, &[]).await
}

/// A second `drain` of the same user, without other programs or with another temporary directory: it waits for the first one.
async fn running_drain_keeps_its_nodes(env: CaseEnv) -> Result<()> {
    let a = &blocked_node(&env).await?;
    let kubeconfig = env.installation.testbed.kubeconfig();
    let first = Background(Some(start(kubeconfig, "alice", &["drain", a])?));
    env.node_is_cordoned(a).await?;
    let holder = async || {
        let claim = node(&env, a).await?.annotations().get(names::CLAIM).cloned();
        anyhow::Ok(claim.and_then(|claim| Some(claim.split('/').nth(1)?.to_owned())))
    };
    let before = holder().await?;

    // The same user without any other program, and with the temporary directory of another container.
    for (variable, value) in [("PATH", "/nonexistent"), ("TMPDIR", "/nonexistent")] {
        let log = env.installation.testbed.dir().join(env.named(variable));
        let mut second = Command::new(program("kubectl-drainplan")?);
        second.args(["drain", a]).env("KUBECONFIG", kubeconfig).env("USER", "alice").env(variable, value);
        let _second =
            Background(Some(second.stdin(Stdio::null()).stdout(std::fs::File::create(&log)?).spawn()?));
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let said = std::fs::read_to_string(&log)?;
            ensure!(holder().await? == before, "with {variable}={value} it has taken the node: {said}");
            if said.contains("reserved by `kubectl drainplan drain` of alice@") {
                break;
            }
            ensure!(Instant::now() < deadline, "it does not say who holds the node: {said}");
            sleep(Duration::from_millis(100)).await;
        }
    }
    unblock(&env).await?;
    first.succeeds().await?;
    let lock = std::env::temp_dir().join(format!("drainplan-{}.lock", before.context("no claim")?));
    ensure!(!lock.exists(), "{} is left", lock.display());
    Ok(())
}

/// Owner references and a budget with `../` and `?` in their names: no other object is read or changed, and `doctor --fix` corrects that
/// budget.
async fn odd_names_reach_no_other_object(env: CaseEnv) -> Result<()> {
    const WIDGET: Custom =
        Custom { group: "odd.example.com", kind: "Widget", plural: "widgets", scaled: true };
    let [a] = &env.nodes(["a"], 110).await?;
    WIDGET.define(env.client()).await?;
    let owner = WIDGET.create(env.client(), &env.name, "other", json!({"replicas": 1})).await?;
    let odd = [
        ("up", "name", "../widgets/other"),
        ("query", "name", "other/scale?x"),
        ("cut", "name", "other?x"),
        ("version", "apiVersion", "odd.example.com/v1?x"),
    ];
    // The garbage collector would remove references to owners that do not exist.
    env.installation.testbed.component("pause", "kube-controller-manager").await?;
    for (app, field, value) in odd {
        let mut reference = owner.clone();
        (reference[field], reference["uid"]) = (json!(value), json!(app));
        // Later it would delete a pod without an existing owner.
        let mut existing = owner.clone();
        existing["controller"] = json!(false);
        let pod = json!({
            "metadata": {"name": app, "labels": {"app": app}, "ownerReferences": [reference, existing]},
            "spec": {"nodeName": a, "containers": [{"name": "c", "image": "x"}]},
        });
        env.namespace.add::<Pod>(pod).await?;
        env.namespace.budget(app, &[app], json!({"maxUnavailable": 1})).await?;
    }
    let output = run(&env, &["budgets", "--namespace", &env.name]).await?;
    let asked = env.audit().requests(|request| {
        request.agent.starts_with("kubectl-drainplan/")
            && request.namespace == env.name
            && request.resource == "widgets"
    })?;
    // Only one of these names can be escaped.
    let is_escaped = |request: &Request| request.name == "other?x" && request.subresource == "scale";
    ensure!(
        !asked.is_empty() && asked.iter().all(is_escaped),
        "it has asked for {asked:#?}: {}",
        text(&output)
    );

    env.installation.testbed.component("resume", "kube-controller-manager").await?;

    // The server accepts such a name for a budget. Its neighbour must stay as it is.
    let namespace = env.another_namespace("budgets").await?;
    namespace.deployment("web", 2, &Template::new()).await?;
    namespace.all_ready("web", 2).await?;
    namespace.budget("web", &["none"], json!({"maxUnavailable": 5})).await?;
    namespace.budget("web?$(id)", &["web"], json!({"maxUnavailable": 0})).await?;
    namespace.budget_allows("web?$(id)", 2, 0).await?;
    let mut doctor = Command::new(program("kubectl-drainplan")?);
    let directory = env.installation.testbed.dir().join(&env.name);
    std::fs::create_dir_all(&directory)?;
    doctor.args(["doctor", "--fix", "--yes", "--namespace", &namespace.name]).current_dir(directory);
    doctor.env("KUBECONFIG", env.installation.testbed.kubeconfig());
    let fixed = command(doctor).await;
    let neighbour = namespace.budgets().get("web").await?;
    ensure!(neighbour.metadata.generation == Some(1), "another budget was changed: {neighbour:#?}");
    fixed?;
    namespace.budget_allows("web?$(id)", 2, 1).await
}

/// Puts a service account where a pod has it, in a mount namespace of its own. Then runs the arguments.
const IN_POD: &str = r#"mount -t tmpfs pod /var/run && mkdir -p /var/run/secrets/kubernetes.io &&
    ln -s "$PWD" /var/run/secrets/kubernetes.io/serviceaccount && exec "$@""#;

/// `drain` with the files of a pod, in a user namespace: an absent file in `KUBECONFIG` or a mistyped context drains no node of the pod's
/// cluster.
async fn pod_uses_its_service_account_only_without_a_kubeconfig(env: CaseEnv) -> Result<()> {
    let [a] = &env.nodes(["a"], 110).await?;
    let testbed = &env.installation.testbed;
    let config = read(&administrator(&env).await?)?;
    let directory = testbed.dir().join(&env.name);
    std::fs::create_dir_all(&directory)?;
    std::fs::write(
        directory.join("token"),
        config["users"][0]["user"]["token"].as_str().context("no token")?,
    )?;
    std::fs::write(directory.join("namespace"), &env.name)?;
    let authority = ["get", "configmap", "kube-root-ca.crt", "-n", "default", r"-o=jsonpath={.data.ca\.crt}"];
    std::fs::write(directory.join("ca.crt"), testbed.kubectl(&authority).await?)?;

    // The other cluster is the same server, which refuses this user.
    let mut other = config.clone();
    other["users"][0]["user"]["token"] = json!("unknown");
    std::fs::write(directory.join("other"), other.to_string())?;
    other["current-context"] = json!("typo");
    std::fs::write(directory.join("mistyped"), other.to_string())?;
    let server = testbed.server()?;
    for (kubeconfig, wanted) in [
        ("absent:other", "(401)"),
        ("mistyped", "has no context \"typo\""),
        ("", "the pod's service account is used"),
    ] {
        let mut drain = Command::new("unshare");
        drain.args(["--user", "--map-root-user", "--mount", "sh", "-c", IN_POD, "sh"]);
        drain.arg(program("kubectl-drainplan")?).args(["drain", a]).current_dir(&directory);
        drain.env("KUBERNETES_SERVICE_HOST", server.ip().to_string());
        drain.env("KUBERNETES_SERVICE_PORT", server.port().to_string());
        drain.env("KUBECONFIG", kubeconfig).env("HOME", &directory);
        let output = tokio::task::spawn_blocking(move || drain.output()).await??;
        let (said, is_drained) = (text(&output), cordoned(&node(&env, a).await?));
        ensure!(
            is_drained == kubeconfig.is_empty() && said.contains(wanted),
            "KUBECONFIG={kubeconfig}: {said}"
        );
    }
    Ok(())
}

/// Pods with the label of Jobs and with each mark that protects a pod are evicted by `drain --force`, and by a plan that overrides the
/// marks.
async fn labels_of_a_tenant_veto_no_drain(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["command", "plan"], 110).await?;
    for node in &nodes {
        let labels =
            json!({"app": "squatter", names::JOB: "maintenance", "cluster.x-k8s.io/drain": "wait-completed"});
        let mut pod = Template::new()
            .annotation(names::DO_NOT_DISRUPT, "true")
            .json(&labels, env.namespace.node_labels());
        let place = json!({"metadata": {"name": node}, "spec": {"nodeName": node, "restartPolicy": "Never"}});
        json_patch::merge(&mut pod, &place);
        env.namespace.add::<Pod>(pod).await?;
    }
    env.namespace.all_ready("squatter", 2).await?;
    let output = run(&env, &["drain", &nodes[0], "--force", "--timeout=5m"]).await?;
    ensure!(output.status.success(), "{}", text(&output));
    let mut spec = over(&nodes[1..], "15m", "Uncordon");
    spec["pods"] = json!({"unmanaged": "Evict", "protected": "Ignore", "rules": [{"action": "Evict"}]});
    env.plan("plan", spec).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.namespace.pods_until("squatter", "no pod is left", <[Pod]>::is_empty).await.map(drop)
}
