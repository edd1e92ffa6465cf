//! The flags of `create`, `reboot` and `retry`, which describe a plan.

use std::str::FromStr;

use anyhow::{Context as _, ensure};
use clap::{Args, ValueEnum};
use drainplan_model::api::{
    DrainPlanSpec, IntOrPercent, PlanDuration, PodRule, RequirementOperator, names, syntax,
};
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::drain::DryRun;
use super::label_selector::PodLabels;

/// Arguments of `create`.
#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("which").args(["selector", "nodes"]).required(true))]
pub struct Create {
    /// Name of the new DrainPlan.
    #[arg(value_name = "PLAN", value_parser = plan_name)]
    pub name: String,
    /// Show the plan, and do not create it. Add -o yaml to get a manifest.
    ///
    /// With client, the command needs no cluster. With server, the API server validates the plan.
    #[arg(long, value_enum, value_name = "HOW", num_args = 0..=1, require_equals = true, default_value = "none", default_missing_value = "client")]
    pub dry_run: DryRun,
    #[command(flatten)]
    pub spec: SpecFlags,
}

/// Arguments of `reboot`.
#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("which").args(["names", "selector", "nodes"]))]
#[command(group = clap::ArgGroup::new("any").args(["names", "selector", "nodes", "plan"]).multiple(true).required(true))]
#[command(mut_args(hide_other_work))]
// clap would also list the hidden --nodes of the group.
#[command(
    override_usage = "kubectl drainplan reboot [OPTIONS] <NODE...|--selector <SELECTOR>|--plan <PLAN>>"
)]
pub struct Reboot {
    /// Names of the nodes, in the order of their reboots.
    #[arg(value_name = "NODE")]
    pub names: Vec<String>,
    /// Use all settings of this DrainPlan but its windows and exclusions. Without nodes, reboot those that need that plan.
    #[arg(long, value_name = "PLAN")]
    pub plan: Option<String>,
    /// Reboot only the nodes whose machine asks for a reboot, for example after a kernel update.
    #[arg(long)]
    pub if_required: bool,
    /// Show what would happen, and change nothing. Add -o yaml to get the plan.
    #[arg(long, value_enum, value_name = "HOW", num_args = 0..=1, require_equals = true, default_value = "none", default_missing_value = "client")]
    pub dry_run: DryRun,
    /// Do not ask for confirmation.
    #[arg(short, long)]
    pub yes: bool,
    /// Say why the nodes are rebooted, such as CVE-2027-1234. The chat and `nodes -o wide` show it with your user name.
    #[arg(long, value_name = "TEXT", value_parser = reason)]
    pub reason: Option<String>,
    /// Name of the new DrainPlan. Default: reboot-DATE-TIME.
    #[arg(long, value_name = "NAME", value_parser = plan_name)]
    pub name: Option<String>,
    #[command(flatten)]
    pub spec: SpecFlags,
}

fn reason(text: &str) -> Result<String, String> {
    let most = drainplan_planner::planner::Requester::MAX_TEXT;
    let is_usable = !text.trim().is_empty() && text.len() <= most;
    is_usable.then(|| text.to_owned()).ok_or_else(|| format!("write a text of at most {most} bytes"))
}

/// Hides the flags of `create` that describe something else than one reboot.
fn hide_other_work(flag: clap::Arg) -> clap::Arg {
    let hidden = ["nodes", "wait_for", "kubelet_version", "repeat", "when_needed", "preflight"];
    if hidden.contains(&flag.get_id().as_str()) { flag.hide(true) } else { flag }
}

impl Reboot {
    /// Returns the spec of the plan.
    pub fn to_spec(&self) -> anyhow::Result<Value> {
        self.spec.for_reboot(&self.names, self.if_required)?.to_spec(None)
    }

    /// Returns the spec of one run with the settings of a plan. The flags change these settings.
    pub fn to_spec_like(&self, mut spec: Value) -> anyhow::Result<Value> {
        let model = DrainPlanSpec::deserialize(&spec)?;
        let is_reboot = model.wait_for() == drainplan_model::api::WaitFor::Reboot;
        ensure!(is_reboot, "that plan reboots no nodes: it lacks afterDrain.waitFor: Reboot");
        json_patch::merge(&mut spec, &one_run());
        json_patch::merge(&mut spec, &at_any_time());
        let mut changes = self.to_spec()?;
        if self.names.is_empty() && !self.spec.has_nodes() {
            json_patch::merge(
                &mut changes,
                &json!({"nodes": {"names": null}, "afterDrain": {"reboot": null}}),
            );
            // A standing plan also skips the cordoned nodes that it names, and its copy is no standing plan.
            if model.skips_cordoned() {
                json_patch::merge(&mut spec, &json!({"nodes": {"whenCordoned": "Skip"}}));
            }
        } else {
            json_patch::merge(&mut spec, &json!({"nodes": null}));
        }
        json_patch::merge(&mut spec, &changes);
        self.spec.set.iter().try_for_each(|field| field.apply(&mut spec))?;
        fit_rule_for_jobs(&model, &mut spec)?;
        Ok(spec)
    }
}

/// Lets the rule for Jobs in the copy of a spec take at most half of a shorter `timeouts.node`, as the chart does.
pub fn fit_rule_for_jobs(original: &DrainPlanSpec, copy: &mut Value) -> anyhow::Result<()> {
    let spec = DrainPlanSpec::deserialize(&*copy)?;
    let (timeout, rules) = (spec.node_timeout().value(), spec.pod_policy().rules);
    let is_too_long =
        |rule: &PodRule| rule.completion_limit().is_some_and(|limit| limit.value() > timeout / 2);
    if timeout < original.node_timeout().value()
        && let Some(index) = rules.iter().position(|rule| rule.is_for_jobs() && is_too_long(rule))
        && let Some(limit) = copy.pointer_mut(&format!("/pods/rules/{index}/atMost"))
    {
        *limit = json!(format!("{}s", (timeout.as_secs() / 2).max(1)));
    }
    Ok(())
}

/// Returns the merge patch that makes a copy of a spec run once.
pub fn one_run() -> Value {
    json!({"repeat": null, "suspend": null, "preflightOnly": null})
}

/// Returns the merge patch that removes the calendar from a spec.
pub fn at_any_time() -> Value {
    json!({"windows": null, "exclusions": null, "onWindowEnd": null})
}

/// Arguments of `retry`.
#[derive(Debug, Args)]
pub struct Retry {
    /// Name of the DrainPlan that has failed.
    #[arg(value_name = "PLAN", value_parser = existing_plan)]
    pub plan: String,
    /// Also include the nodes that the old plan never started because the plan ended early.
    #[arg(long)]
    pub unstarted: bool,
    /// Do not wait for a window. This also starts an earlier retry that waits for one.
    ///
    /// If an exclusion is in force, the command asks first.
    #[arg(long)]
    pub now: bool,
    /// Pass an exclusion without asking.
    #[arg(short, long, requires = "now")]
    pub yes: bool,
    /// Change a field of the spec in the new plan, such as timeouts.node=30m. You can repeat this flag.
    #[arg(long, value_name = "FIELD=VALUE")]
    pub set: Vec<Assignment>,
    /// Name of the new plan [default: PLAN-retry, or PLAN-run-N-retry if the plan repeats].
    #[arg(long, value_name = "NAME", value_parser = plan_name)]
    pub name: Option<String>,
    /// Show the new plan, and do not create it. Add -o yaml to get a manifest.
    ///
    /// With server, the API server validates the plan.
    #[arg(long, value_enum, value_name = "HOW", num_args = 0..=1, require_equals = true, default_value = "none", default_missing_value = "client")]
    pub dry_run: DryRun,
}

/// The spec of a plan.
#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "The plan")]
#[group(id = "spec")]
#[allow(clippy::struct_excessive_bools, reason = "these are flags")]
pub struct SpecFlags {
    /// Drain the nodes with these labels, such as pool=workers.
    #[arg(short = 'l', long, value_name = "SELECTOR", conflicts_with = "nodes")]
    selector: Option<PodLabels>,
    /// Drain these nodes, in this order.
    #[arg(long, value_name = "NODE,…", value_delimiter = ',')]
    nodes: Vec<String>,
    /// Drain a selected node only if it has this condition, such as KernelDeadlock or GpuHealthy=False.
    ///
    /// You can repeat and combine --when-condition, --when-taint and --when-label. One match is enough.
    #[arg(long, value_name = "TYPE[=STATUS]")]
    when_condition: Vec<String>,
    /// Drain a selected node only if it has this taint. You can repeat this flag.
    #[arg(long, value_name = "KEY[=VALUE]")]
    when_taint: Vec<String>,
    /// Drain a selected node only if it has this label. You can repeat this flag.
    #[arg(long, value_name = "KEY[=VALUE]")]
    when_label: Vec<String>,
    /// Run the plan again whenever a node needs it.
    ///
    /// A node needs maintenance if it matches --when-condition, --when-taint or --when-label, or lacks --kubelet-version.
    #[arg(long, conflicts_with = "repeat")]
    when_needed: bool,
    /// Wait for this maintenance on each drained node [default: Nothing].
    ///
    /// This flag does not cause a reboot or an upgrade. A Job, the reboot component or your own tool has to do that.
    ///
    /// To reboot nodes now, use `kubectl drainplan reboot`.
    #[arg(long, value_enum, ignore_case = true, value_name = "WHAT")]
    wait_for: Option<WaitFor>,
    /// Wait until each kubelet is upgraded to this version, such as v1.35.2.
    ///
    /// The plan does not drain nodes that already have the version. This flag implies --wait-for Upgrade.
    #[arg(long, value_name = "VERSION")]
    kubelet_version: Option<String>,
    /// What to do with each node after its drain and maintenance [default: Uncordon].
    ///
    /// The command `create` requires this flag if the plan waits for no maintenance (--wait-for).
    #[arg(long, value_enum, ignore_case = true, value_name = "WHAT")]
    then: Option<Then>,
    /// Work on this many nodes at once: a number, or a percentage such as 25%. The limit is 200 nodes [default: 1].
    #[arg(long, value_name = "N")]
    concurrency: Option<IntOrPercent>,
    /// How the plan chooses the next node.
    ///
    /// ByName follows the order of --nodes, or sorts the selected nodes by name.
    ///
    /// Fastest chooses the node that PodDisruptionBudgets allow to be drained soonest.
    ///
    /// The default is Fastest if you use --selector with more than one node at once. Otherwise the default is ByName.
    #[arg(long, value_enum, ignore_case = true, value_name = "ORDER", conflicts_with = "fastest")]
    order: Option<Order>,
    /// Short form of --order Fastest.
    #[arg(long)]
    fastest: bool,
    /// How long the drain of each node may take [default: 15m].
    #[arg(long, value_name = "DURATION")]
    timeout: Option<PlanDuration>,
    /// Drain only in a maintenance window that opens on this cron schedule, such as '0 22 * * SAT' [default: at any time].
    #[arg(long, value_name = "CRON", requires = "window_duration")]
    window: Option<String>,
    /// How long the window stays open, such as 6h.
    #[arg(long, value_name = "DURATION", requires = "window")]
    window_duration: Option<PlanDuration>,
    /// Time zone of the window, such as Europe/Berlin [default: UTC].
    #[arg(long, value_name = "ZONE", requires = "window")]
    time_zone: Option<String>,
    /// Run the plan again each time the window opens.
    #[arg(long, requires = "window")]
    repeat: bool,
    /// Also evict pods with emptyDir volumes. The data in these volumes is lost.
    #[arg(long)]
    delete_emptydir_data: bool,
    /// Also evict pods that have no controller, such as a ReplicaSet. Nothing replaces these pods.
    #[arg(long)]
    force: bool,
    /// Let the plan only check whether the nodes can be drained. The plan cordons no node and evicts no pod.
    #[arg(long)]
    preflight: bool,
    /// Set any field of the spec to a YAML value, such as pace.canary.soak=1h. You can repeat this flag.
    #[arg(long, value_name = "FIELD=VALUE")]
    set: Vec<Assignment>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
#[value(rename_all = "verbatim")]
enum WaitFor {
    Nothing,
    Release,
    Reboot,
    Upgrade,
    Deletion,
    Replacement,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
#[value(rename_all = "verbatim")]
enum Then {
    Uncordon,
    #[value(alias = "keep-cordoned")]
    KeepCordoned,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
#[value(rename_all = "verbatim")]
enum Order {
    #[value(alias = "by-name")]
    ByName,
    Fastest,
}

pub fn plan_name(name: &str) -> Result<String, &'static str> {
    const RULE: &str = "a name has lower-case letters, digits, dashes and dots, with a letter or digit at both ends, such as kernel-patch";
    syntax::is_subdomain(name).then(|| name.to_owned()).ok_or(RULE)
}

/// A value for a field of the spec.
#[derive(Debug, Clone)]
pub struct Assignment {
    path: String,
    value: Value,
}

impl FromStr for Assignment {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (path, value) = text.split_once('=').ok_or("write FIELD=VALUE, such as timeouts.node=30m")?;
        let path = path.trim().strip_prefix("spec.").unwrap_or(path.trim());
        if path.split('.').any(|name| name.is_empty() || !name.chars().all(char::is_alphanumeric)) {
            return Err("a field is names with dots between them; write a list or labels as one value, such as windows='[{…}]'".to_owned());
        }
        let value =
            serde_saphyr::from_str(value).map_err(|error| format!("the value is no YAML: {error}"))?;
        Ok(Self { path: path.to_owned(), value })
    }
}

impl Assignment {
    /// Sets the field. The value null removes it.
    pub fn apply(&self, spec: &mut Value) -> anyhow::Result<()> {
        let nested = |value: Value| self.path.rsplit('.').fold(value, |inner, name| json!({name: inner}));
        // A merge alone would keep parts of the old value.
        json_patch::merge(spec, &nested(Value::Null));
        json_patch::merge(spec, &nested(self.value.clone()));
        DrainPlanSpec::deserialize(&*spec)
            .map(drop)
            .map_err(|error| anyhow::anyhow!("{}: {error}", self.path))
    }
}

impl SpecFlags {
    /// Whether the flags select nodes.
    pub fn has_nodes(&self) -> bool {
        self.selector.is_some() || !self.nodes.is_empty()
    }

    /// Whether a flag chooses the order of the nodes.
    pub(super) fn has_order(&self) -> bool {
        self.order.is_some() || self.fastest || self.set.iter().any(|field| field.path == "pace.order")
    }

    /// Returns the flags of a plan that reboots nodes once.
    pub fn for_reboot(&self, nodes: &[String], if_required: bool) -> anyhow::Result<Self> {
        let mut flags = self.clone();
        for name in nodes.iter().flat_map(|names| names.split(',')) {
            let name = name.strip_prefix("node/").unwrap_or(name).to_owned();
            if !flags.nodes.contains(&name) {
                flags.nodes.push(name);
            }
        }
        flags.wait_for.get_or_insert(WaitFor::Reboot);
        if if_required {
            flags.when_label.push(names::REBOOT_REQUIRED.to_owned());
        } else {
            flags.set.insert(0, Assignment { path: "afterDrain.reboot".to_owned(), value: json!("Always") });
        }
        let spec = DrainPlanSpec::deserialize(flags.to_spec(Some("Uncordon"))?)?;
        ensure!(
            !spec.preflight_only,
            "to check a reboot without doing it, write --dry-run instead of --preflight"
        );
        ensure!(
            spec.wait_for() == drainplan_model::api::WaitFor::Reboot
                && spec.target_version().is_none()
                && !spec.repeats(),
            "reboot reboots nodes once; for any other plan, write kubectl drainplan create"
        );
        Ok(flags)
    }

    /// Returns the spec, with only the fields that the flags set or imply. `then` applies if they do not say what happens to an empty node.
    pub fn to_spec(&self, then: Option<&str>) -> anyhow::Result<Value> {
        let name = |value: &dyn std::fmt::Debug| json!(format!("{value:?}"));
        let if_set = |is_set: bool, value: Value| is_set.then_some(value);
        let window = self.window.as_ref().map(|schedule| {
            let mut window = json!({"schedule": schedule, "duration": self.window_duration});
            json_patch::merge(&mut window, &json!({"timeZone": self.time_zone}));
            json!([window])
        });
        let wait_for = self.wait_for.or(self.kubelet_version.as_ref().map(|_| WaitFor::Upgrade));
        let fields = [
            ("afterDrain.waitFor", wait_for.map(|what| name(&what))),
            ("afterDrain.kubeletVersion", self.kubelet_version.as_ref().map(|version| json!(version))),
            ("afterDrain.then", self.then.map(|what| name(&what))),
            ("pace.maxConcurrentNodes", self.concurrency.as_ref().map(|limit| json!(limit))),
            ("pace.order", self.order.map(|order| name(&order))),
            ("pace.order", if_set(self.fastest, json!("Fastest"))),
            ("timeouts.node", self.timeout.as_ref().map(|timeout| json!(timeout))),
            ("windows", window),
            ("repeat", if_set(self.repeat, json!("EachWindow"))),
            ("repeat", if_set(self.when_needed, json!("WhenNeeded"))),
            ("nodes.when", Some(self.signals()).filter(|signals| !signals.is_empty()).map(Value::Array)),
            ("pods.emptyDir", if_set(self.delete_emptydir_data, json!("Evict"))),
            ("pods.unmanaged", if_set(self.force, json!("Evict"))),
            ("preflightOnly", if_set(self.preflight, json!(true))),
        ];
        let fields = fields
            .into_iter()
            .filter_map(|(path, value)| Some(Assignment { path: path.to_owned(), value: value? }));
        let mut spec = json!({"nodes": self.selected_nodes()?});
        fields.chain(self.set.iter().cloned()).try_for_each(|field| field.apply(&mut spec))?;
        let waits = spec.pointer("/afterDrain/waitFor").is_some_and(|what| what != "Nothing");
        if !waits && spec.pointer("/afterDrain/then").is_none() {
            let then = then.context("say what happens to an empty node: --wait-for Reboot, --then Uncordon or --then KeepCordoned")?;
            json_patch::merge(&mut spec, &json!({"afterDrain": {"then": then}}));
        }
        let limit = spec.pointer("/pace/maxConcurrentNodes");
        ensure!(limit.is_none_or(|limit| limit != 0 && limit != "0%"), "--concurrency must be at least 1");
        let takes_several = limit.is_some_and(|limit| limit.is_string() || limit.as_i64() > Some(1));
        // A list of names is an order too, and `--set pace.order=null` asks for the default of the API.
        let has_order = spec.pointer("/pace/order").or(spec.pointer("/nodes/names")).is_some()
            || self.set.iter().any(|field| field.path == "pace.order");
        if takes_several && !has_order {
            json_patch::merge(&mut spec, &json!({"pace": {"order": "Fastest"}}));
        }
        Ok(spec)
    }

    fn signals(&self) -> Vec<Value> {
        let kinds = [
            ("condition", "status", &self.when_condition),
            ("taint", "value", &self.when_taint),
            ("label", "value", &self.when_label),
        ];
        let signals = kinds.into_iter().flat_map(|(kind, detail, flags)| {
            flags.iter().map(move |flag| match flag.split_once('=') {
                Some((name, value)) => json!({kind: name, detail: value}),
                None => json!({kind: flag}),
            })
        });
        let mut signals: Vec<Value> = signals.collect();
        if signals.is_empty() && matches!(self.wait_for, Some(WaitFor::Replacement)) {
            signals.push(json!({"label": names::REPLACEMENT_REQUIRED}));
        }
        signals
    }

    fn selected_nodes(&self) -> anyhow::Result<Value> {
        let Some(PodLabels(selector)) = &self.selector else {
            let wrong = self.nodes.iter().find(|name| !syntax::is_subdomain(name));
            ensure!(wrong.is_none(), "{:?} cannot be the name of a node", wrong.map_or("", String::as_str));
            return Ok(json!({"names": self.nodes}));
        };
        ensure!(
            !selector.match_expressions.is_empty(),
            "--selector is empty, and would select every node of the cluster"
        );
        // People write `pool=workers` as matchLabels.
        let mut short = drainplan_model::api::PodSelector::default();
        for requirement in &selector.match_expressions {
            match requirement.values.as_slice() {
                [value]
                    if requirement.operator == RequirementOperator::In
                        && !short.match_labels.contains_key(&requirement.key) =>
                {
                    short.match_labels.insert(requirement.key.clone(), value.clone());
                }
                _ => short.match_expressions.push(requirement.clone()),
            }
        }
        Ok(json!({"selector": short}))
    }
}

/// Returns the name of a plan. Users also write it as kubectl prints it, such as `drainplan/weekly`.
#[allow(clippy::unnecessary_wraps, reason = "clap asks for a Result")]
pub fn existing_plan(word: &str) -> Result<String, std::convert::Infallible> {
    let name = match word.split_once('/') {
        Some(("drainplan" | "drainplans" | "drainplan.drainplan.dev", name)) => name,
        _ => word,
    };
    Ok(name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::args::{Command, parse};
    use crate::cli::steps::new_plan::manifest;

    fn spec(flags: &str) -> Result<Value, String> {
        let words = ["kubectl-drainplan", "create", "p"].into_iter().chain(flags.split('|'));
        let Command::Create(create) =
            parse(words.map(Into::into)).map_err(|error| error.to_string())?.command
        else {
            panic!()
        };
        let plan = create.spec.to_spec(None).and_then(|spec| manifest("p", &spec));
        plan.map(|plan| plan["spec"].clone()).map_err(|error| format!("{error:#}"))
    }

    #[test]
    fn flags_become_fields() {
        let flags = "-l|pool=workers,!spot|--wait-for|reboot|--concurrency|25%|--fastest|--window|0 22 * * SAT|--window-duration|6h|\
                     --repeat|--force|--set|spec.pace.canary={soak: 1h}|--set|maxFailedNodes=2";
        let expected = json!({
            "nodes": {"selector": {"matchLabels": {"pool": "workers"}, "matchExpressions": [{"key": "spot", "operator": "DoesNotExist"}]}},
            "afterDrain": {"waitFor": "Reboot"}, "pace": {"maxConcurrentNodes": "25%", "order": "Fastest", "canary": {"soak": "1h"}},
            "windows": [{"schedule": "0 22 * * SAT", "duration": "6h"}], "repeat": "EachWindow", "pods": {"unmanaged": "Evict"},
            "maxFailedNodes": 2,
        });
        assert_eq!(spec(flags), Ok(expected));
        assert_eq!(
            spec("--nodes|a|--kubelet-version|1.35.2").unwrap()["afterDrain"],
            json!({"waitFor": "Upgrade", "kubeletVersion": "1.35.2"})
        );
        assert_eq!(
            spec("--nodes|a,b|--then|KeepCordoned"),
            Ok(json!({"nodes": {"names": ["a", "b"]}, "afterDrain": {"then": "KeepCordoned"}}))
        );
    }

    #[test]
    fn several_nodes_at_once_go_in_the_fastest_order() {
        for (flags, expected) in [
            ("-l|a=b|--concurrency|2", Some("Fastest")),
            ("-l|a=b|--concurrency|10%", Some("Fastest")),
            ("-l|a=b|--set|pace={maxConcurrentNodes: 3}", Some("Fastest")),
            ("-l|a=b", None),
            ("-l|a=b|--concurrency|1", None),
            ("-l|a=b|--concurrency|2|--order|ByName", Some("ByName")),
            ("-l|a=b|--concurrency|2|--set|pace.order=ByName", Some("ByName")),
            ("-l|a=b|--concurrency|2|--set|pace.order=null", None),
            ("--nodes|b,a,c|--concurrency|2", None),
            ("--nodes|b,a,c|--order|fastest", Some("Fastest")),
        ] {
            let spec = spec(&format!("{flags}|--then|Uncordon")).unwrap();
            assert_eq!(spec["pace"]["order"].as_str(), expected, "{flags}");
        }
    }

    #[test]
    fn flags_become_signals() {
        let flags = "--nodes|a|--then|KeepCordoned|--when-needed|--when-condition|GpuHealthy=False|--when-taint|disk|--when-label|patch=now";
        let spec = spec(flags).unwrap();
        let when = json!([{"condition": "GpuHealthy", "status": "False"}, {"taint": "disk"}, {"label": "patch", "value": "now"}]);
        assert_eq!((&spec["nodes"]["when"], &spec["repeat"]), (&when, &json!("WhenNeeded")));
    }

    #[test]
    fn refuses_flags_that_make_no_plan() {
        for (flags, expected) in [
            ("--then|Uncordon", "--selector"),
            ("--nodes|a", "say what happens to an empty node"),
            ("-l||--then|Uncordon", "would select every node"),
            ("--nodes|A|--then|Uncordon", "\"A\" cannot be the name of a node"),
            ("--nodes|a|--then|Uncordon|--concurrency|0", "at least 1"),
            ("--nodes|a|--then|Uncordon|--order|ByName|--fastest", "cannot be used with"),
            ("--nodes|a|--then|Uncordon|--set|pace.sook=1m", "spec.pace.sook"),
            ("--nodes|a|--then|Uncordon|--set|timeouts.node=30", "timeouts.node: invalid type"),
            ("--nodes|a|--then|Uncordon|--window|22:00|--window-duration|6h", "22:00"),
            ("--nodes|a|--then|Uncordon|--window|0 0 * * *|--window-duration|6h|--time-zone|CEST", "CEST"),
            (
                "--nodes|a|--then|Uncordon|--window|0 0 * * *|--window-duration|5m",
                "shorter than timeouts.node (15m)",
            ),
            (
                "--nodes|a|--then|Uncordon|--window|0 0 * * *|--window-duration|6h|--set|timeouts.idle=8h",
                "shorter than timeouts.idle",
            ),
            ("--nodes|a|--then|Uncordon|--repeat", "--window"),
            ("--nodes|a|--then|Uncordon|--when-needed", "set nodes.when or afterDrain.kubeletVersion"),
            ("--nodes|a|--then|Uncordon|--when-condition|Ready", "no eviction ends"),
            ("--nodes|a|--kubelet-version|1.35", "must be a whole version"),
            ("--nodes|a|--kubelet-version|1.35.2|--wait-for|Reboot", "set afterDrain.waitFor: Upgrade"),
            (
                "--nodes|a|--then|Uncordon|--set|pods.rules=[{action: AwaitCompletion, atMost: 4h}]",
                "atMost of a rule is a part of timeouts.node (15m)",
            ),
        ] {
            let error = spec(flags).unwrap_err();
            assert!(error.contains(expected), "{flags}: {error}");
        }
    }
}
