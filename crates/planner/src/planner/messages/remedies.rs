//! The remedies for nodes and plans that have a command. `e2e/cases/remedies.rs` runs those that change something.

use drainplan_explain::explain::deletion_consent;
use drainplan_model::api::{
    Command, DrainPlan, JobStatus, Problem, Reason, Remedy, RemedyKind, StopEnd, StoppingNode, names,
};
use drainplan_model::cluster::{GitManager, Pod};
use kube::ResourceExt as _;
use serde_json::{Value, json};

use crate::planner::decision::helper::{HelpedRestart, HelpedWorkload};

// --- commands that only read ---

#[must_use]
pub fn look_at_pod(pod: &Pod) -> Remedy {
    let on_pod = |verb| Command::on_object(verb, "pod", &pod.namespace, &pod.name);
    if pod.restarts() > 0 {
        Remedy::run("read its log", on_pod("logs").and(["--all-containers"]))
    } else {
        Remedy::run("read its events", on_pod("describe"))
    }
}

#[must_use]
pub fn look_at_node(node: &str) -> Remedy {
    Remedy::run("look at the node", Command::kubectl(["describe", "node", node]))
}

/// Events outlast a Job that is deleted at its deadline.
#[must_use]
pub fn look_at_job(job: &JobStatus) -> Remedy {
    Remedy::run("read the events", Command::kubectl(["events", "-n", &job.namespace, "--types=Warning"]))
}

#[must_use]
pub fn log_of_job(job: &JobStatus) -> Remedy {
    let command =
        Command::kubectl(["logs", "-n", &job.namespace, &format!("job/{}", job.name), "--all-containers"]);
    Remedy::run("while the Job exists, read its log", command)
}

#[must_use]
pub fn look_at_plan(plan: &str) -> Remedy {
    Remedy::run("see what that plan waits for", Command::drainplan(["status", plan]))
}

#[must_use]
pub fn explain_node(node: &str) -> Remedy {
    Remedy::run("see what blocks its pods now", Command::drainplan(["explain", "node", node]))
}

#[must_use]
pub fn list_nodes() -> Remedy {
    Remedy::run("compare it with the nodes", Command::kubectl(["get", "nodes", "--show-labels"]))
}

#[must_use]
pub fn forecast(plan: &str) -> Remedy {
    Remedy::run("see why", Command::drainplan(["forecast", plan]))
}

#[must_use]
pub fn whole_impact(plan: &str) -> Remedy {
    Remedy::run("list all of them", Command::drainplan(["forecast", plan, "--all"]))
}

#[must_use]
pub fn all_rules(plan: &str) -> Remedy {
    Remedy { text: "print the rules for all such workloads".to_owned(), ..whole_impact(plan) }
}

#[must_use]
pub fn check_reboot_component() -> Remedy {
    Remedy::run(
        "install or upgrade the reboot component (Helm: components.reboot=true), or check its pods",
        // Only an Event tells of a pod that cannot be created.
        Command::kubectl(["-n", "drainplan-reboot", "get", "pods,events"]),
    )
}

// --- nodes ---

#[must_use]
pub fn uncordon(node: &str) -> Remedy {
    Remedy::run("when the node is healthy and may take pods again", Command::kubectl(["uncordon", node]))
}

#[must_use]
pub fn keep_pods_away(node: &str) -> Remedy {
    Remedy::run("to keep new pods away until you uncordon the node", Command::kubectl(["cordon", node]))
}

#[must_use]
pub fn cordon_again(node: &str) -> Remedy {
    Remedy::run(
        "to go on, cordon the node, and uncordon it yourself afterwards",
        Command::kubectl(["cordon", node]),
    )
}

#[must_use]
pub fn release(node: &str, plan: &str) -> Remedy {
    let command =
        Command::kubectl(["annotate", "node", node, &format!("{}={plan}", names::RELEASE), "--overwrite"]);
    Remedy::run(format!("when the work on {node} is done"), command)
}

#[must_use]
pub fn remove_record(node: &str) -> Remedy {
    let command = Command::kubectl(["annotate", "node", node, &format!("{}-", names::MAINTENANCE)]);
    Remedy::run("check the node, and then remove the annotation", command)
}

#[must_use]
pub fn reboot(node: &str) -> Remedy {
    Remedy::run(format!("to reboot {node} now"), Command::drainplan(["reboot", node]))
}

// --- plans ---

#[must_use]
pub fn resume(plan: &str) -> Remedy {
    Remedy::run("to go on", Command::drainplan(["resume", plan]))
}

#[must_use]
pub fn run_restored(plan: &str) -> Remedy {
    let command = Command::kubectl(["annotate", "drainplan", plan, &format!("{}-", names::ENDED)]);
    Remedy::run("to run it again, on the nodes that it selects now", command)
}

#[must_use]
pub fn accept_resize(plan: &str) -> Remedy {
    Remedy::run("if you have resized the machines", Command::drainplan(["resume", plan, "--accept"]))
}

#[must_use]
pub fn accept_change(plan: &str) -> Remedy {
    let when = "if all nodes may come back like this, even if some pods then find no node";
    Remedy::run(when, Command::drainplan(["resume", plan, "--accept"]))
}

#[must_use]
pub fn restore_label(node: &str, key: &str, value: &str) -> Remedy {
    Remedy::run(
        "set it again",
        Command::kubectl(["label", "node", node, &format!("{key}={value}"), "--overwrite"]),
    )
}

#[must_use]
pub fn reboot_now(plan: &str) -> Remedy {
    Remedy::run("if the reboots cannot wait", Command::drainplan(["reboot", "--plan", plan]))
}

fn retry(plan: &DrainPlan) -> Command {
    let may_wait = !plan.spec.windows.is_empty() || !plan.spec.exclusions.is_empty();
    Command::drainplan(["retry", &plan.name_any()]).and(may_wait.then_some("--now"))
}

/// Returns the way on after the maintenance of a node has failed in a repeating plan.
#[must_use]
pub fn retry_node(plan: &DrainPlan) -> Remedy {
    Remedy::run(
        "the plan is stalled. If the update is bad, roll it back on all nodes. When the node is healthy, retry it",
        retry(plan),
    )
}

/// Returns the way on after a run has failed.
#[must_use]
pub fn retry_run(plan: &DrainPlan, has_unstarted: bool) -> Remedy {
    let command = retry(plan).and(has_unstarted.then_some("--unstarted"));
    Remedy::run("when the cause is corrected, make a new plan for these nodes", command)
}

/// What is known about a rollback on a failed node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Rollback {
    NoSign,
    /// The node has booted after a time of silence, as after a power cut. A retry lets the other nodes go on.
    Possible,
    /// Somebody has booted the node, and its versions show no rollback. The other nodes wait beyond a retry.
    Booted,
    /// The node has its earlier kernel or kubelet again. The other nodes wait beyond a retry.
    Seen,
}

/// Only a plan that leaves the decision to the machine can return a node without its maintenance.
fn retry_after_rollback(plan: &DrainPlan, retry: Command) -> Remedy {
    let what = if plan.reboots_if_required() {
        "return only this node to service"
    } else {
        "maintain only this node again"
    };
    Remedy::run(format!("to {what} once it is healthy"), retry)
}

/// Returns what ends the stop of a plan. `author` has maintained the node, unless it is deleted.
#[must_use]
pub fn end_stop(
    stopped: &str,
    author: Option<&DrainPlan>,
    node: &StoppingNode,
    rollback: Rollback,
) -> Vec<Remedy> {
    if let Some(retry) = &node.retried_by {
        return vec![look_at_plan(retry)];
    }
    let accept = |text| Remedy::run(text, Command::drainplan(["resume", stopped, "--accept"]));
    let is_healthy = node.problem.is_none();
    match (node.end(), author) {
        (Some(StopEnd::Acceptance), _) => {
            vec![
                Remedy::other("remove or correct the update on the other nodes"),
                accept("then let the plan go on"),
            ]
        }
        (_, None) => {
            vec![Remedy::other("repair the node, and check the update"), accept("then let the plan go on")]
        }
        (Some(StopEnd::Recovery), Some(_)) if is_healthy => Vec::new(),
        (Some(StopEnd::Recovery), Some(plan)) => {
            vec![Remedy::run(
                "if the update is bad, roll it back on all nodes. After any reboot by hand, run",
                retry(plan),
            )]
        }
        (_, Some(plan)) if rollback == Rollback::Possible && is_healthy => vec![
            Remedy::other("if you have undone an update, remove or correct it on the other nodes first"),
            Remedy::run("then return this node to service, which lets the other nodes go on", retry(plan)),
        ],
        (_, Some(plan)) if rollback == Rollback::Booted => {
            vec![retry_after_rollback(plan, retry(plan)), accept("when the other nodes may get their update")]
        }
        // Accepting the node would hand the update to the other nodes, so the retry comes first.
        (_, Some(plan)) if rollback == Rollback::Seen => {
            vec![retry_after_rollback(plan, retry(plan))]
        }
        (_, Some(plan)) => vec![
            Remedy::run(
                "if the update is bad, roll it back on all nodes. When the node is healthy, retry it",
                retry(plan),
            ),
            accept("or accept the node as it is, so that the other nodes get the same update"),
        ],
    }
}

/// Returns what ends the stop for a machine that came back late, with the same kernel.
#[must_use]
pub fn accept_late_node(stopped: &str) -> Vec<Remedy> {
    vec![
        Remedy::other(
            "check that the machine runs its newest installed kernel. If not, remove or correct that kernel on all nodes",
        ),
        Remedy::run("then let the plan go on", Command::drainplan(["resume", stopped, "--accept"])),
    ]
}

/// Returns a remedy that sets one field of a plan.
fn set(plan: &str, text: &str, field: &str, value: Value) -> Remedy {
    let patch = json!({"spec": field.rsplit('.').fold(value, |inner, name| json!({name: inner}))});
    Remedy::edit_plan(text).by(Command::kubectl([
        "patch",
        "drainplan",
        plan,
        "--type=merge",
        "-p",
        &patch.to_string(),
    ]))
}

/// Says where the patches of a problem belong if a tool manages the plan, and would take them back.
pub fn for_manager(plan: &DrainPlan, problem: &mut Problem) {
    for remedy in &mut problem.message.remedies {
        let has_rules = !remedy.lines.is_empty();
        let Some(field) = has_rules.then(|| "spec.pods.rules".to_owned()).or_else(|| patched_field(remedy))
        else {
            continue;
        };
        let label = |key| plan.labels().get(key).map(String::as_str);
        let is_of_helm = label("app.kubernetes.io/managed-by") == Some("Helm");
        let place = match GitManager::of_metadata(&plan.metadata) {
            _ if is_of_helm && label("app.kubernetes.io/name") == Some("drainplan") => {
                // The values have the spec two levels deeper than a plan.
                remedy.lines.iter_mut().for_each(|line| line.insert_str(0, "    "));
                format!("Helm manages this plan, so change reboot.plan.{field} in your values")
            }
            Some(GitManager { tool, .. }) => format!("{tool} manages this plan, so change {field} in git"),
            None if is_of_helm => format!("Helm manages this plan, so change {field} in its chart"),
            None => continue,
        };
        let meanwhile = if has_rules { "" } else { ". Until that is applied" };
        remedy.text = format!("{}. {place}{meanwhile}", remedy.text);
    }
}

/// Returns the path of the field that a remedy of [`set`] changes, such as `spec.pace.allowControlPlaneOutage`.
fn patched_field(remedy: &Remedy) -> Option<String> {
    let [_, verb, kind, .., patch] = remedy.command.as_ref()?.words() else { return None };
    if (verb.as_str(), kind.as_str()) != ("patch", "drainplan") {
        return None;
    }
    let patch: Value = serde_json::from_str(patch).ok()?;
    let (mut keys, mut inner) = (Vec::new(), &patch);
    while let Some((key, value)) = inner.as_object().and_then(|fields| fields.iter().next()) {
        keys.push(key.as_str());
        inner = value;
    }
    Some(keys.join("."))
}

#[must_use]
pub fn allow_outage(plan: &str) -> Remedy {
    let text = "add a member, remove this node from the plan, or accept an outage of the API server with \
                spec.pace.allowControlPlaneOutage: true";
    set(plan, text, "pace.allowControlPlaneOutage", json!(true))
}

#[must_use]
pub fn leave_kured(namespace: &str) -> Remedy {
    Remedy::run(
        "to remove kured, follow only the last step that this prints",
        Command::drainplan(["import", "kured", "-n", namespace]),
    )
}

#[must_use]
pub fn end_preflight(plan: &str) -> Remedy {
    set(plan, "to drain the nodes, remove spec.preflightOnly", "preflightOnly", Value::Null)
}

// --- pods ---

/// Adds the command to the remedy of a waiting pod.
#[must_use]
pub fn for_pod(remedy: Remedy, reason: Reason, namespace: &str, budgets: &[impl AsRef<str>]) -> Remedy {
    let is_correctable = matches!(reason, Reason::BudgetNeverAllows | Reason::BudgetCountsNone);
    if !is_correctable || remedy.kind != RemedyKind::EditBudget {
        return remedy;
    }
    // No name may become a flag.
    let word =
        |name: &str| if name.starts_with('-') { format!("{namespace}/{name}") } else { name.to_owned() };
    let names: Vec<String> = budgets.iter().map(|name| word(name.as_ref())).collect();
    remedy.by(Command::drainplan(["doctor", "--fix", "-n", namespace]).and(names.iter().map(String::as_str)))
}

#[must_use]
pub fn allow_deletions(namespace: &str) -> Remedy {
    Remedy::run("to allow the deletion", deletion_consent(namespace))
}

/// Offers the restart of a workload that stays blocked only for lack of consent.
#[must_use]
pub fn restart(workload: &HelpedWorkload) -> Option<Remedy> {
    let HelpedWorkload { namespace, name, restart, .. } = workload;
    let HelpedRestart { cost, needs_flag, needs_label, .. } = restart.as_ref()?;
    let offer = format!("restart the pods of {namespace}/{name} one at a time, if you accept that {cost}");
    match (needs_flag, needs_label) {
        (false, false) => None,
        (true, false) => Some(Remedy::run(offer, Command::drainplan(["unblock", "--restart"]))),
        (false, true) => Some(Remedy {
            text: format!("{offer}. Its namespace has to allow that"),
            ..allow_deletions(namespace)
        }),
        (true, true) => Some(Remedy {
            text: format!("{offer}. Run unblock with --restart, after its namespace has allowed that"),
            ..allow_deletions(namespace)
        }),
    }
}

#[must_use]
pub fn look_at_pods(namespace: &str) -> Remedy {
    Remedy::run("look at the pods", Command::kubectl(["get", "pods", "-n", namespace, "-o", "wide"]))
}
