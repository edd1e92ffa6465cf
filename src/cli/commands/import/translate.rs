//! Turns each flag of kured into values, or into a note.

use anyhow::{Context as _, Result};
use drainplan_model::api::{names, shell_word};
use serde_json::{Value, json};

use super::find::Kured;
use super::flags::{Flags, invalid};
use super::values::{Values, duration};
use super::{chat, monitoring, nodes, pod, sentinel, window};
use crate::cli::args::label_selector::PodLabels;

/// The flags that are only about kured's own process and lock. Since it uses shoutrrr, kured ignores those for Slack.
const WITHOUT_EFFECT: [&str; 8] = [
    "node-id",
    "ds-name",
    "ds-namespace",
    "log-format",
    "metrics-host",
    "metrics-port",
    "slack-username",
    "slack-channel",
];

/// Returns the values. `time_zone` is that of the machines.
pub fn values(kured: &Kured, flags: &Flags, time_zone: Option<&str>) -> Result<Values> {
    let mut all = Values::default();
    let values = &mut all;
    values.set("components.reboot", true);
    values.set("reboot.plan.enabled", true);
    window::translate(kured, flags, time_zone, values)?;
    nodes::translate(kured, values);
    sentinel::translate(kured, flags, values)?;
    drain(flags, values)?;
    pod_selectors(flags, values)?;
    pace(flags, values)?;
    labels_and_delays(flags, values)?;
    users_of_labels(kured, flags, values);
    alerts(flags, values);
    chat::translate(kured, flags, values);
    monitoring::translate(kured, values);
    pod::translate(kured, flags, values);
    others(kured, flags, values);
    Ok(all)
}

fn drain(flags: &Flags, values: &mut Values) -> Result<()> {
    for (field, loss) in [
        ("emptyDir", "the data in emptyDir volumes"),
        ("unmanaged", "pods without a controller, and nothing creates them again"),
    ] {
        values.plan(&format!("pods.{field}"), "Evict");
        values.deletes_data.push(format!("pods.{field}: Evict deletes {loss}."));
    }
    values.plan("pods.unbudgeted", "AllAtOnce");
    values.differ("unbudgeted: as under kured, replicas without a PDB leave together. Without that line they leave one at a time, which takes longer.");
    let grace = flags.parsed::<i32>("drain-grace-period")?.filter(|seconds| *seconds >= 0);
    values.plan("pods.gracePeriodSeconds", grace.map(|seconds| seconds.max(1)));
    if grace == Some(0) {
        values.differ("--drain-grace-period: pods get one second instead of none.");
    }
    match flags.seconds("drain-timeout")? {
        Some(timeout) => {
            values.plan("timeouts.node", duration(timeout));
            values.differ("--drain-timeout also limits the wait for volumes, and for replacements before the next node (timeouts.idle).");
        }
        None => values.hold(
            "After 30 minutes a node that is not empty is uncordoned, and tried again later (timeouts.node).",
        ),
    }
    values.hold("A running Job gets ten minutes (reboot.plan.awaitJobs), and the volumes of a node must be detached (afterDrain.awaitVolumesDetached). A pod with the label cluster.x-k8s.io/drain=wait-completed must finish.");
    if flags.is_on("force-reboot") {
        values.lose(format!(
            "--force-reboot: only an empty node is rebooted. To delete the pods that are left after timeouts.node, whatever their PDBs \
             say, set onNodeTimeout: DeletePods in reboot.plan.spec and components.deletePods: true, and give their namespaces the \
             label {}=true.",
            names::ALLOW_DELETE
        ));
    }
    if flags.parsed::<i32>("skip-wait-for-delete-timeout")?.is_some_and(i32::is_positive) {
        values.lose(
            "--skip-wait-for-delete-timeout: a pod that never ends keeps its node from being rebooted.",
        );
    }
    Ok(())
}

fn pod_selectors(flags: &Flags, values: &mut Values) -> Result<()> {
    let mut rules = Vec::new();
    for text in flags.texts("blocking-pod-selector") {
        let PodLabels(selector) =
            text.parse().ok().with_context(|| invalid("blocking-pod-selector", text))?;
        rules.push(json!({"podSelector": selector, "action": "AwaitCompletion"}));
    }
    if rules.is_empty() {
        values.plan("pods.protected", "Ignore");
        values.deletes_data.push(
            "pods.protected: Ignore evicts pods that an annotation protects from autoscalers.".to_owned(),
        );
    } else {
        values.lose(
            "--blocking-pod-selector: these pods are not evicted, but their node is drained and then waits for them, while no other \
             node starts. Pods of DaemonSets block nothing. To keep the node untouched, remove the rule, and annotate the pods with \
             karpenter.sh/do-not-disrupt=true.",
        );
    }
    if let Some(PodLabels(selector)) = flags.parsed("drain-pod-selector")? {
        rules.extend([json!({"podSelector": selector, "action": "Evict"}), json!({"action": "Skip"})]);
        values.deletes_data.push(
            "pods.rules: Skip lets all other pods stop with their machine, whatever their PDBs say."
                .to_owned(),
        );
    }
    values.plan("pods.rules", Some(rules).filter(|rules| !rules.is_empty()));
    Ok(())
}

fn pace(flags: &Flags, values: &mut Values) -> Result<()> {
    let at_once = flags.parsed::<u16>("concurrency")?.filter(|nodes| *nodes > 1);
    values.plan("pace.maxConcurrentNodes", at_once);
    values.set("maxCordonedNodes", at_once.map_or(json!("20%"), |nodes| json!(nodes)));
    let soak = flags.seconds("lock-release-delay")?.map(duration);
    values.differ(if soak.is_some() {
        "--lock-release-delay: the next node waits for pace.soak, and until the last node and its pods are back."
    } else {
        "The next node starts as soon as the last one and its pods are back. pace.soak adds a pause."
    });
    values.plan("pace.soak", soak);
    values.hold("A node that is not back after 20 minutes (timeouts.maintenance), or that breaks within an hour, stops all reboots until it recovers or you accept it. It is back only with its DaemonSet pods, CPUs and memory (afterDrain.awaitNodePods).");
    values.hold("The next node waits for the replacements of evicted pods (pace.awaitReplacements), while more than 10% of the nodes are unhealthy (pace.maxUnhealthyNodes), and at the limit maxCordonedNodes. A run ends after two nodes that could not be drained (maxFailedNodes).");
    values.hold("Control-plane nodes go one at a time, and only while the others are healthy. A node that is not Ready is not rebooted, and no node twice within 24 hours.");
    values.hold("A reboot waits for package managers, for the shutdown inhibitors of systemd, for the PDBs of DaemonSets, and for the Jobs of system-upgrade-controller.");
    if let Some(ttl) = flags.seconds("lock-ttl")? {
        values.lose(format!("--lock-ttl: kured went on after {} without a node that did not come back. drainplan stops after timeouts.maintenance, until that node recovers, or you accept or delete it.", duration(ttl)));
    }
    Ok(())
}

/// The usual purpose of these flags is to take a node out of its load balancers, for which a plan has a field.
fn labels_and_delays(flags: &Flags, values: &mut Values) -> Result<()> {
    let is_for_balancers =
        |label: &&str| label.starts_with("node.kubernetes.io/exclude-from-external-load-balancers=");
    for flag in ["pre-reboot-node-labels", "post-reboot-node-labels"] {
        if !flags.list(flag).iter().all(is_for_balancers) {
            values.lose(format!(
                "--{flag}: an empty node has the label drainplan.dev/state=drained. Other labels need a Job."
            ));
        }
    }
    let delays =
        [("drain-delay", flags.seconds("drain-delay")?), ("reboot-delay", flags.seconds("reboot-delay")?)];
    if flags.list("pre-reboot-node-labels").iter().any(is_for_balancers) {
        let time = delays.iter().filter_map(|(_, seconds)| *seconds).sum::<i64>().max(30);
        values.plan("afterDrain.leaveLoadBalancers", duration(time));
        values.plan("timeouts.maintenance", duration(2 * time + 20 * 60));
        values.differ("--pre-reboot-node-labels: afterDrain.leaveLoadBalancers sets the label, waits as long as both delays, and removes the label later.");
        return Ok(());
    }
    for (flag, _) in delays.iter().filter(|(_, seconds)| seconds.is_some()) {
        values.lose(format!("--{flag}: there is no fixed pause. The reboot waits until the pods have ended and their volumes are detached."));
    }
    Ok(())
}

/// Names the Plans of system-upgrade-controller that avoid a node by a label which kured sets.
fn users_of_labels(kured: &Kured, flags: &Flags, values: &mut Values) {
    let labels = [flags.list("pre-reboot-node-labels"), flags.list("post-reboot-node-labels")].concat();
    let keys: Vec<&str> = labels.iter().filter_map(|label| label.split('=').next()).collect();
    for plan in kured.neighbours("Plan") {
        let terms = plan.pointer("/spec/nodeSelector/matchExpressions").and_then(Value::as_array);
        let exact = plan.pointer("/spec/nodeSelector/matchLabels").and_then(Value::as_object);
        let in_terms = terms.into_iter().flatten().filter_map(|term| term.get("key")?.as_str());
        let mut used = in_terms.chain(exact.into_iter().flat_map(|labels| labels.keys().map(String::as_str)));
        if let Some(key) = used.find(|key| keys.contains(key)) {
            values.lose(format!(
                "Plan {} selects nodes by the label {key}, which nothing sets any more. Replace that term of its nodeSelector by \
                 {{key: {}, operator: DoesNotExist}}.",
                kured.key_of(plan),
                names::STATE
            ));
        }
    }
}

fn alerts(flags: &Flags, values: &mut Values) {
    let operator = if flags.is_on("alert-filter-match-only") { "=~" } else { "!~" };
    // kured searches the name for the expression, and Prometheus compares the whole name.
    let name = flags
        .text("alert-filter-regexp")
        .map(|filter| format!("alertname{operator}{}", json!(format!(".*(?:{filter}).*"))));
    let state = flags.is_on("alert-firing-only").then(|| r#"alertstate="firing""#.to_owned());
    if flags.settings("prometheus-url").last().is_none_or(|url| url.text.as_deref() == Some("")) {
        return;
    }
    // The check stays without its URL too, so that no reboot passes an alert.
    let mut matchers: Vec<String> = name.into_iter().chain(state).collect();
    // An alert about an overdue reboot must not prevent that reboot.
    matchers.push(r#"alertname!~"Drainplan.*""#.to_owned());
    values.plan("checks", [json!({"name": "alerts", "query": format!("ALERTS{{{}}}", matchers.join(", "))})]);
    values.hold("--prometheus-url: alerts must be gone for two minutes, except drainplan's own. After an hour of alerts the run fails, and is tried again (timeouts.checks).");
    match flags.text("prometheus-url") {
        Some(url) if url.contains(['@', '?']) => values.lose("--prometheus-url may contain a secret, so it is not printed. Set prometheus.url and prometheus.basicAuth yourself."),
        url => values.set("prometheus.url", url),
    }
}

/// Names all that is left. It must come last.
fn others(kured: &Kured, flags: &Flags, values: &mut Values) {
    if flags.is_on("annotate-nodes") {
        values.differ("--annotate-nodes: the annotations are drainplan.dev/reboot-required-since and drainplan.dev/plan.");
    }
    if let Some(taint) = flags.text("prefer-no-schedule-taint") {
        values.differ(format!(
            "--prefer-no-schedule-taint: the taint is drainplan.dev/pending. When kured is gone, remove its own: kubectl taint nodes --all {}",
            shell_word(&format!("{taint}-"))
        ));
    }
    let lock = flags.text("lock-annotation").unwrap_or("weave.works/kured-node-lock");
    if kured
        .metadata
        .annotations
        .as_ref()
        .and_then(|all| all.get(lock))
        .is_some_and(|it| it.contains("\"manual\""))
    {
        values.lose("Somebody has paused kured with its lock. To keep that, run kubectl drainplan suspend drainplan-reboot before you remove kured.");
    }
    for flag in flags.hidden() {
        values.not_read(format!(
            "--{flag} comes from a variable or a Secret, so its default is used. Correct the values yourself."
        ));
    }
    for flag in &flags.defaults {
        values.not_read(format!(
            "--{flag} comes from a variable. Its default is used, although the cluster may set another value."
        ));
    }
    values.not_read.extend_from_slice(&kured.not_read);
    values.differs.extend_from_slice(&kured.ignored);
    for flag in flags.unknown().filter(|flag| !WITHOUT_EFFECT.contains(&flag.as_str())) {
        values.lose(format!("--{flag} is unknown to this version of drainplan."));
    }
}
