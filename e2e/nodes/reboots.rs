//! The two ways to reboot nodes that the manual offers, and the pods that stay on them. Only the reboot command is replaced.

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, PlanPhase, names, shell_word};
use harness::{
    Check, PlanRun, Recorder, boot_id, cordoned, in_repository, is_ready, node_of, owned_by, ready_pods,
};
use k8s_openapi::api::core::v1::{Event, Node};
use kube::{Api, ResourceExt as _};
use serde_json::json;

use super::cluster::{CHART, Cluster, NODES, PUBLISHED_CHART, STATE, TIMEOUT, replaced};

const NAMESPACE: &str = "drainplan-reboot";
pub const COMPONENT: &str = "--set components.reboot=true";
/// The command of the testbed that boots a node again.
pub const RESTART: &str = "restart-this-node";
pub const GUIDE: &str = "docs/guides/reboots.md";

/// Fails unless n1, n2 and n3 were rebooted so many times.
pub fn ensure_reboots(expected: [usize; 3]) -> Result<()> {
    let mut reboots = Vec::new();
    for node in NODES {
        reboots.push(std::fs::read_to_string(format!("{STATE}/{node}/boots"))?.lines().count() - 1);
    }
    ensure!(reboots == expected, "the nodes were rebooted {reboots:?} times, not {expected:?}");
    Ok(())
}

/// Writes a sample with some texts replaced, and returns its path.
pub fn edited(sample: &str, replacements: &[(&str, &str)]) -> Result<String> {
    let path = format!("{STATE}/tmp/sample.yaml");
    std::fs::write(&path, replaced(&std::fs::read_to_string(in_repository(sample))?, replacements)?)?;
    Ok(path)
}

/// Waits until an event of the component has this text, and exactly the pods on these nodes are not Ready.
async fn says(cluster: &Cluster, text: &str, nodes: &[&str]) -> Result<()> {
    let events = Recorder::start(Api::<Event>::namespaced(cluster.client.clone(), NAMESPACE), None).await?;
    let what = format!("an event with {text:?}");
    let has_event = events.until(&what, TIMEOUT, |record| {
        let warnings = record.now.values().filter(|event| event.type_.as_deref() == Some("Warning"));
        let messages: Vec<&String> = warnings.filter_map(|event| event.message.as_ref()).collect();
        if messages.iter().any(|message| message.contains(text)) {
            Check::Found(())
        } else {
            Check::NotYet(format!("{messages:#?}"))
        }
    });
    has_event.await?;
    are_unready(cluster, nodes).await
}

/// Waits until the component has a pod on each node, and exactly those on these nodes are not Ready.
async fn are_unready(cluster: &Cluster, nodes: &[&str]) -> Result<()> {
    let pods = cluster.record_pods(NAMESPACE).await?;
    let what = format!("only the agents on {nodes:?} are not Ready");
    let found = pods.until(&what, TIMEOUT, |record| {
        let mut unready: Vec<&str> =
            record.now.values().filter(|pod| !is_ready(pod)).map(|pod| node_of(pod)).collect();
        unready.sort_unstable();
        if record.now.len() == NODES.len() && unready == nodes {
            Check::Found(())
        } else {
            Check::NotYet(format!("{unready:?}"))
        }
    });
    found.await
}

/// Pastes each command that `import kured` prints. Until kured is removed, `status` has an error, and the plan reboots nothing.
async fn follow_the_printed_steps(cluster: &Cluster) -> Result<()> {
    let to_file = format!("2>&1 > {STATE}/tmp/from-kured.yaml");
    let steps = cluster
        .follow("docs/guides/kured.md", "Import the settings", &[("> from-kured.yaml", &to_file)])
        .await?;
    std::fs::write(
        format!("{STATE}/tmp/webhook-url.txt"),
        "generic://10.200.0.1:8099/hook?disabletls=yes\n",
    )?;
    let ready = r#"kubectl get drainplan drainplan-reboot --output 'jsonpath={.status.conditions[?(@.type=="Ready")].reason}'"#;
    let waits =
        |test| format!("until [[ $({ready}) {test} KuredRuns ]]; do ((SECONDS < 120)); sleep 1; done");
    let mut kured_runs = true;
    for command in steps.lines().filter_map(|line| line.strip_prefix("     ")) {
        let pasted = format!("cd {STATE}/tmp; {}", command.replace(PUBLISHED_CHART, CHART));
        if command.starts_with("kubectl drainplan status") {
            cluster.sh(&waits(if kured_runs { "==" } else { "!=" })).await?;
            let said = cluster.sh(&format!("{pasted} || echo exit code $?")).await?;
            // The first drain may name a pod of kured that is still terminating.
            let signs = ["exit code 3", "kured still runs"].map(|text| said.contains(text));
            ensure!(signs == [kured_runs; 2], "{said}");
            continue;
        }
        if command.starts_with("kubectl delete") {
            ensure_reboots([0, 0, 0])?;
            kured_runs = false;
        }
        cluster.sh(&pasted).await?;
    }
    Ok(())
}

pub async fn replaces_kured(cluster: &Cluster) -> Result<()> {
    cluster.create("web,kured").await?;
    cluster.publish("0.1.0").await?;
    cluster.rolled_out("web").await?;
    cluster.sh("for node in n1 n3; do testbed exec $node touch /var/run/reboot-required; done").await?;
    let nodes = Recorder::start(Api::<Node>::all(cluster.client.clone()), None).await?;

    let (receiver, received) = std::sync::mpsc::channel();
    let chat = axum::Router::new().fallback(async move |text: String| _ = receiver.send(text));
    tokio::spawn(axum::serve(tokio::net::TcpListener::bind("10.200.0.1:8099").await?, chat).into_future());
    let (plan, answers) = super::requests::during(cluster, "web", async {
        follow_the_printed_steps(cluster).await?;
        let plan = PlanRun::watch(cluster.client.clone(), "drainplan-reboot").await?;
        plan.shows("the end of a run", TIMEOUT, DrainPlanStatus::run_has_ended).await?;
        Ok(plan)
    })
    .await?;
    cluster.nodes_are_clean().await?;
    plan.needs_nothing(TIMEOUT).await?;
    are_unready(cluster, &[]).await?;
    ensure_reboots([1, 0, 1])?;
    answers.none_failed("two reboots")?;
    let told: Vec<String> = received.try_iter().collect();
    let of_n3: Vec<&String> =
        told.iter().filter(|text| text.contains("n3") && !text.starts_with("nodes: DrainPlan")).collect();
    ensure!(
        of_n3 == ["⏳ node n3", "Rebooting node n3", "Node n3 rebooted & uncordoned successfully!"],
        "{told:#?}"
    );

    // Each state has the label, the cordon, and whether the node has rebooted.
    let all = [
        (false, false, false),
        (true, false, false),
        (true, true, false),
        (true, true, true),
        (false, false, true),
    ];
    for (name, expected) in [("n1", &all[..]), ("n2", &all[..1]), ("n3", &all[..])] {
        let mut states: Vec<_> = nodes.with(|record| {
            let versions =
                || record.events.iter().map(|seen| &*seen.object).filter(|node| node.name_any() == name);
            let first = versions().next().and_then(boot_id);
            versions()
                .map(|node| {
                    (
                        node.labels().contains_key(names::REBOOT_REQUIRED),
                        cordoned(node),
                        boot_id(node) != first,
                    )
                })
                .collect()
        });
        // The agent may remove the label before the plan does.
        states.retain(|state| *state != (false, true, true));
        states.dedup();
        ensure!(states == expected, "(label, cordon, rebooted) of {name} went through {states:?}");
    }
    Ok(())
}

pub async fn a_broken_reboot_component_says_so(cluster: &Cluster) -> Result<()> {
    // The sentinel command is missing on n1, and n2 needs a reboot, which fails.
    let values = json!({"components": {"reboot": true}, "reboot": {
        "sentinelCommand": "case $(hostname) in n1) no-such-program ;; *) test -e /run/reboot-required ;; esac",
        "rebootCommand": "echo inhibited >&2; exit 3",
    }});
    std::fs::write(format!("{STATE}/tmp/values.json"), values.to_string())?;
    cluster.sh("testbed exec n2 touch /run/reboot-required").await?;
    cluster.install(&format!("--values {STATE}/tmp/values.json")).await?;
    says(cluster, "the sentinel command has failed with exit code 127", &["n1"]).await?;

    let label = r"jsonpath={.metadata.labels.drainplan\.dev/reboot-required}";
    cluster.sh(&format!("kubectl wait node/n2 --for='{label}' --timeout=3m")).await?;
    cluster.plan("reboot", json!({"nodes": {"names": ["n2"]}, "afterDrain": {"waitFor": "Reboot"}})).await?;
    says(cluster, "the reboot command has failed with exit code 3: inhibited", &["n1", "n2"]).await?;

    // A new agent finds out that it has no permission, although its machine needs no reboot.
    cluster
        .sh(&format!(
            r#"kubectl patch clusterrole {NAMESPACE} --type=json --patch '[{{"op": "replace", "path": "/rules/0/verbs", "value": ["get"]}}]'
            kubectl delete pods --namespace {NAMESPACE} --field-selector spec.nodeName=n3"#
        ))
        .await?;
    says(cluster, &format!("cannot change the label {}", names::REBOOT_REQUIRED), &NODES).await?;
    ensure_reboots([0, 0, 0])
}

pub async fn the_component_checks_its_machine_and_waits_for_locks(cluster: &Cluster) -> Result<()> {
    // No node has a hook for kernels, and only n1 has the reboot command.
    let prepare = format!(
        "for node in n1 n2 n3; do testbed exec $node sh -c 'test ! -d /etc/kernel || mount -t tmpfs none /etc/kernel'; done
        testbed exec n1 sh -c 'ln -s $(command -v {RESTART}) /run/{RESTART}'
        testbed exec n2 touch /run/reboot-required"
    );
    cluster.sh(&prepare).await?;
    let values = "reboot.sentinelIntervalSeconds=3,reboot.resources.limits.memory=300Mi";
    cluster.install(&format!("{COMPONENT} --set reboot.rebootCommand=/run/{RESTART},{values}")).await?;
    says(cluster, "no kernel update creates /var/run/reboot-required", &NODES).await?;
    says(cluster, &format!("cannot run the reboot command, because it has no /run/{RESTART}"), &NODES)
        .await?;
    cluster
        .prints(&format!("kubectl get nodes --selector {} --output name", names::REBOOT_REQUIRED), "")
        .await?;
    let set = "{..containers[1].resources.limits.memory} {..containers[1].env[2].value}";
    cluster
        .prints(
            &format!("kubectl get daemonsets --namespace {NAMESPACE} --output 'jsonpath={set}'"),
            "300Mi 3",
        )
        .await?;

    let lock = "/run/unattended-upgrades.lock";
    let hold = format!(
        "testbed exec n1 flock {lock} sh -c 'touch /run/busy; while test -e /run/busy; do sleep 0.1; done'"
    );
    cluster.sh(&format!("{hold} &>/dev/null & testbed exec n1 timeout 60 sh -c 'until test -e /run/busy; do sleep 0.1; done'")).await?;
    let spec = json!({"nodes": {"names": ["n1"]}, "afterDrain": {"waitFor": "Reboot", "reboot": "Always"}});
    let plan = cluster.plan("reboot", spec).await?;
    let names_lock = |status: &DrainPlanStatus| {
        status.nodes.iter().flat_map(|node| &node.message).any(|message| message.contains(lock))
    };
    plan.shows("the lock", TIMEOUT, names_lock).await?;
    ensure_reboots([0, 0, 0])?;
    cluster.sh("testbed exec n1 rm /run/busy").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_reboots([1, 0, 0])
}

/// The pod has hostPID, and /proc shows each user the files and the variables of its own processes.
pub async fn the_agent_reads_nothing_of_other_pods(cluster: &Cluster) -> Result<()> {
    install_without_need(cluster).await?;
    let first = "--selector app.kubernetes.io/name=drainplan --output 'jsonpath={.items[0].spec.nodeName}'";
    let node = cluster.sh(&format!("kubectl get pods --namespace drainplan-system {first}")).await?;
    let script = r#"
        agent=$(pgrep -of '^/drainplan-controller reboot-agent') controller=$(pgrep -of '^/drainplan-controller --')
        for reader in $agent $controller; do
            for file in root/var/run/secrets/kubernetes.io/serviceaccount/token environ; do
                ! setpriv --reuid $(stat -c %u /proc/$reader) --regid $(stat -c %g /proc/$reader) --clear-groups \
                    cat /proc/$controller/$file &>/dev/null || echo -n "${file##*/} "
            done
            echo -n '| '
        done"#;
    let read = cluster.sh(&format!("testbed exec {} bash -ec {}", node.trim(), shell_word(script))).await?;
    ensure!(
        read.trim() == "| token environ |",
        "the agent, and then the controller itself, can read: {read}"
    );
    Ok(())
}

/// Installs drainplan with a reboot component whose machines need no reboot.
async fn install_without_need(cluster: &Cluster) -> Result<()> {
    cluster
        .install(&format!(
            "{COMPONENT} --set reboot.rebootCommand={RESTART} --set reboot.sentinelCommand='exit 1'"
        ))
        .await?;
    are_unready(cluster, &[]).await
}

/// Installs drainplan, and applies the plan that reboots each node once.
async fn apply_sample(cluster: &Cluster) -> Result<PlanRun> {
    install_without_need(cluster).await?;
    let plan = PlanRun::watch(cluster.client.clone(), "reboot").await?;
    cluster.sh("kubectl apply -f manifests/samples/reboot.yaml").await?;
    Ok(plan)
}

/// Creates a DaemonSet that behaves differently after a reboot.
pub async fn with_daemon_set(cluster: &Cluster, name: &str) -> Result<()> {
    cluster.sh("for node in n1 n2 n3; do testbed exec $node sh -c 'mkdir /run/boot; touch /run/boot/first-boot'; done").await?;
    cluster.create(name).await?;
    cluster
        .sh(&format!("kubectl rollout status daemonset/{name} --namespace kube-system --timeout=3m"))
        .await
        .map(drop)
}

pub async fn a_crashing_daemon_set_stops_the_plan_at_one_node(cluster: &Cluster) -> Result<()> {
    with_daemon_set(cluster, "fragile").await?;
    let plan = apply_sample(cluster).await?;
    // The kubelet restarts the container at once, and then after 10 s. So the pod has been Ready three times by then.
    let pods = cluster.record_pods("kube-system").await?;
    let has_crashed = pods.until("the pod has crashed three times", TIMEOUT, |record| {
        let statuses =
            record.now.values().filter(|pod| owned_by(pod, "fragile")).filter_map(|pod| pod.status.as_ref());
        let mut containers = statuses.filter_map(|status| status.container_statuses.as_ref()).flatten();
        if containers.any(|container| container.restart_count >= 3 && !container.ready) {
            Check::Found(())
        } else {
            Check::NotYet("it has not".to_owned())
        }
    });
    has_crashed.await?;
    plan.change(json!({"timeouts": {"maintenance": "1s"}})).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("0/3"), "{status:?}");
    let said = cluster.sh("kubectl drainplan status reboot || true").await?;
    ensure!(said.contains("kube-system/fragile-"), "the pod is not named in:\n{said}");
    println!("{said}");
    cluster.sh("kubectl wait node/n1 --for='jsonpath={.metadata.annotations.drainplan\\.dev/left-cordoned}=reboot' --timeout=1m").await?;
    ensure_reboots([1, 0, 0])
}

pub async fn a_slow_daemon_set_never_misses_two_pods(cluster: &Cluster) -> Result<()> {
    with_daemon_set(cluster, "slow").await?;
    let pods = cluster.record_pods("kube-system").await?;
    let status = apply_sample(cluster).await?.ends(PlanPhase::Completed, TIMEOUT * 2).await?;
    let mut fewest = NODES.len();
    pods.with(|record| {
        record.replay(pods.listed(), |pods, _| {
            fewest = fewest.min(ready_pods(pods.values().map(AsRef::as_ref), "slow"));
        });
    });
    ensure!(fewest == NODES.len() - 1, "at worst {fewest} pods were Ready");
    for node in &status.nodes {
        let took = node
            .finished_at
            .as_ref()
            .zip(node.drained_at.as_ref())
            .map(|(end, start)| end.0.duration_since(start.0));
        ensure!(took.is_some_and(|took| took.as_secs() >= 70), "{} was done after {took:?}", node.name);
    }
    ensure_reboots([1, 1, 1])
}

pub async fn the_sample_reboots_each_node_once(cluster: &Cluster) -> Result<()> {
    apply_sample(cluster).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    cluster.nodes_are_clean().await?;
    ensure_reboots([1, 1, 1])
}

pub async fn the_command_reboots_nodes_now(cluster: &Cluster) -> Result<()> {
    cluster.create("web").await?;
    let sentinel = "--set reboot.sentinelCommand='test -e /run/reboot-required'";
    cluster.install(&format!("{COMPONENT} --set reboot.rebootCommand={RESTART} {sentinel}")).await?;
    cluster.rolled_out("web").await?;
    let update = r"testbed exec n3 touch /run/reboot-required
        kubectl wait node/n3 --for='jsonpath={.metadata.annotations.drainplan\.dev/reboot-required-since}' --timeout=3m";
    cluster.sh(update).await?;
    are_unready(cluster, &[]).await?;
    println!("{}", cluster.sh("kubectl drainplan reboot n1 --yes && kubectl drainplan nodes").await?);
    ensure_reboots([1, 0, 0])?;

    let plan = PlanRun::watch(cluster.client.clone(), "required").await?;
    let interrupt = "kubectl drainplan reboot -l pool=workers --if-required --yes --name required &
        kubectl wait node/n3 --for='jsonpath={.spec.unschedulable}' --timeout=3m
        kill -INT $!; wait $! || echo exit code $?";
    let said = cluster.sh(interrupt).await?;
    ensure!(said.contains("kubectl drainplan suspend required") && said.contains("exit code 3"), "{said}");
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    cluster.nodes_are_clean().await?;
    are_unready(cluster, &[]).await?;
    let said = cluster.sh("kubectl delete drainplans --all; kubectl drainplan nodes").await?;
    ensure!(said.matches("Succeeded").count() == 2 && said.contains("0 of 3 nodes need"), "{said}");
    ensure_reboots([1, 0, 1])
}
