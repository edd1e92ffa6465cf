//! Turns each flag of kured into values, or into a note.

use std::path::Path;

use anyhow::{Context as _, Result, bail};
use serde_json::json;

use super::find::Kured;
use super::flags::{Flags, invalid};
use super::values::{Values, duration};
use super::{nodes, window};
use crate::api::shell_word;
use crate::cli::args::label_selector::PodLabels;
use crate::controller::NotifyOptions;

pub const CHAT_SECRET: &str = "drainplan-chat";
/// The flags that are only about kured's own process and lock. Since it uses shoutrrr, kured ignores those for Slack.
const WITHOUT_EFFECT: [&str; 9] = [
    "node-id",
    "ds-name",
    "ds-namespace",
    "lock-annotation",
    "log-format",
    "metrics-host",
    "metrics-port",
    "slack-username",
    "slack-channel",
];
/// SIGRTMIN+5.
const REBOOT_SIGNAL: u8 = 39;

pub fn values(kured: &Kured, flags: &Flags) -> Result<Values> {
    let mut all = Values::default();
    let values = &mut all;
    values.set("components.reboot", true);
    values.set("reboot.plan.enabled", true);
    window::translate(flags, values)?;
    nodes::translate(kured, values);
    sentinel(kured, flags, values)?;
    reboot(flags, values)?;
    drain(flags, values)?;
    pod_selectors(flags, values)?;
    pace(flags, values)?;
    labels_and_delays(flags, values)?;
    alerts(flags, values);
    chat(flags, values);
    others(kured, flags, values);
    Ok(all)
}

fn sentinel(kured: &Kured, flags: &Flags, values: &mut Values) -> Result<()> {
    let period = flags.seconds("period")?.unwrap_or(3600);
    let file = flags.text("reboot-sentinel").unwrap_or("/var/run/reboot-required");
    if let Some(command) = command(flags, "reboot-sentinel-command", "reboot.sentinelCommand", values)? {
        values.set("reboot.sentinelCommand", command);
        values.set("reboot.sentinelIntervalSeconds", period.min(86_400));
        values
            .differ("--reboot-sentinel-command: an exit code other than 0 and 1 is an error, and not a no.");
        return Ok(());
    }
    let mounted = on_machine(kured, Path::new(file));
    let file = mounted.clone().unwrap_or_else(|| format!("/{}", file.trim_matches('/')));
    if file.trim_start_matches("/var") == "/run/reboot-required" {
        values.differ("sentinelFile: like kured, drainplan now trusts that something creates this file. Without that line, it checks on each node that kernel updates do.");
    } else if mounted.is_none() {
        values.differ("--reboot-sentinel: no hostPath volume has this path, so it is taken as a path of the machine. Check reboot.sentinelFile.");
    }
    values.set("reboot.sentinelFile", file);
    Ok(())
}

/// Returns the path on the machine for a path in the container.
fn on_machine(kured: &Kured, file: &Path) -> Option<String> {
    let mounts = kured.container.volume_mounts.iter().flatten();
    let mount = mounts
        .filter(|mount| file.starts_with(&mount.mount_path))
        .max_by_key(|mount| mount.mount_path.len())?;
    let volume = kured.pod.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
    let parts = [
        &volume.host_path.as_ref()?.path,
        mount.sub_path.as_deref().unwrap_or_default(),
        file.strip_prefix(&mount.mount_path).ok()?.to_str()?,
    ];
    Some(
        parts
            .iter()
            .flat_map(|part| part.split('/'))
            .filter(|name| !name.is_empty())
            .flat_map(|name| ["/", name])
            .collect(),
    )
}

/// Returns a command for a shell. kured only splits its commands into words, so each word is quoted again.
fn command(flags: &Flags, flag: &str, value: &str, values: &mut Values) -> Result<Option<String>> {
    let Some(text) = flags.text(flag) else { return Ok(None) };
    if ["://", "curl ", "wget ", "token", "passw", "secret", "key="]
        .iter()
        .any(|sign| text.to_lowercase().contains(sign))
    {
        values.lose(format!(
            "--{flag} may contain a secret, so it is not printed. Copy it into {value} yourself."
        ));
        return Ok(None);
    }
    let words = shlex::split(text).filter(|words| !words.is_empty()).with_context(|| invalid(flag, text))?;
    Ok(Some(words.iter().map(|word| shell_word(word)).collect::<Vec<_>>().join(" ")))
}

fn reboot(flags: &Flags, values: &mut Values) -> Result<()> {
    let is_default = |command: &String| {
        command.trim_start_matches("/usr").trim_start_matches("/bin/") == "systemctl reboot"
    };
    let command = command(flags, "reboot-command", "reboot.rebootCommand", values)?
        .filter(|command| !is_default(command));
    let signal = flags.parsed("reboot-signal")?.unwrap_or(REBOOT_SIGNAL);
    match flags.text("reboot-method").unwrap_or("command") {
        "command" => values.set("reboot.rebootCommand", command),
        "signal" if signal == REBOOT_SIGNAL && flags.text("reboot-sentinel-command").is_none() => {
            values.set("reboot.privileged", false);
        }
        "signal" => {
            values.set("reboot.rebootCommand", format!("kill -{signal} 1"));
            values
                .differ("--reboot-method: with another signal or a sentinel command, the pod is privileged.");
        }
        other => bail!(invalid("reboot-method", other)),
    }
    Ok(())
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
        None => values.differ(
            "After 30 minutes a node that is not empty is uncordoned, and tried again later (timeouts.node).",
        ),
    }
    if flags.is_on("force-reboot") {
        values.lose("--force-reboot: only an empty node is rebooted. To leave a pod running until the reboot, write a rule with Skip in pods.rules.");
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
    values.differ("Reboots wait for package managers, for the PDBs of DaemonSets, and while a rebooted node is unhealthy.");
    if flags.seconds("lock-ttl")?.is_some() {
        values.differ("--lock-ttl: there is no lock. A node that does not come back stops the plan until it recovers, or you accept or delete it.");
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
    values.differ("--prometheus-url: alerts must be gone for two minutes, except drainplan's own. After an hour of alerts the run fails, and is tried again (timeouts.checks).");
    match flags.text("prometheus-url") {
        Some(url) if url.contains(['@', '?']) => values.lose("--prometheus-url may contain a secret, so it is not printed. Set prometheus.url and prometheus.basicAuth yourself."),
        url => values.set("prometheus.url", url),
    }
}

fn chat(flags: &Flags, values: &mut Values) {
    let templates = ["drain", "reboot", "uncordon"]
        .map(|step| (step, flags.texts(&format!("message-template-{step}")).pop()));
    let urls = ["notify-url", "slack-hook-url"].map(|flag| flags.settings(flag).last());
    let Some(url) = urls.into_iter().flatten().find(|url| url.text.as_deref() != Some("")) else { return };
    match url.text.as_deref().map(|url| NotifyOptions::default().check(url)) {
        Some(Err(error)) => return values.lose(format!("--notify-url: no message is sent, because {error}.")),
        Some(Ok(())) => {}
        None => values.differ("--notify-url was not read, so it is not known whether drainplan has its service. The test message shows that."),
    }
    values.chat = Some(url.origin.clone());
    values.set("notifications", json!({"secret": CHAT_SECRET, "eachNode": {"enabled": true}}));
    for (step, template) in templates {
        values.set(&format!("notifications.eachNode.{step}"), template);
    }
    values.differ("Messages also tell of whole runs and of failures. They have no colour, and markup or mentions in a template stay plain text.");
}

/// Names all that is left. It must come last.
fn others(kured: &Kured, flags: &Flags, values: &mut Values) {
    if flags.is_on("annotate-nodes") {
        values.differ("--annotate-nodes: the annotations are drainplan.dev/reboot-required-since and drainplan.dev/plan.");
    }
    if flags.text("prefer-no-schedule-taint").is_some() {
        values.differ("--prefer-no-schedule-taint: the taint is drainplan.dev/pending. Remove kured's taint from nodes that still have it.");
    }
    values.differ("The metric kured_reboot_required ends. monitoring.podMonitor and monitoring.alerts bring metrics and alerts about overdue nodes.");
    if flags.variables.keys().any(|name| name.eq_ignore_ascii_case("HTTPS_PROXY")) {
        values.lose(
            "HTTPS_PROXY may contain a secret, so it is not printed. Set proxy.url or proxy.secret yourself.",
        );
    }
    for container in kured
        .pod
        .containers
        .iter()
        .chain(kured.pod.init_containers.iter().flatten())
        .filter(|it| it.name != kured.container.name)
    {
        values.lose(format!("The container {} ends with kured's pod.", container.name));
    }
    for (store, _) in kured.whole_stores().filter(|(store, _)| !kured.stores.contains_key(store)) {
        values.lose(format!(
            "envFrom: {} could not be read, so its KURED_ variables are missing here.",
            store.name
        ));
    }
    for flag in flags.hidden() {
        values.lose(format!("--{flag} comes from a Secret or could not be read, so its default is used. Correct the values yourself."));
    }
    for flag in flags.unknown().filter(|flag| !WITHOUT_EFFECT.contains(&flag.as_str())) {
        values.lose(format!("--{flag} is unknown to this version of drainplan."));
    }
}
