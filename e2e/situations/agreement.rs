//! Asks `doctor`, a preflight and `forecast`, and then runs the plan. If one of them has said "fine", the plan must complete, or the
//! answer must have named what it could not check. The real `kubectl drain` then tries each node that the plan could not empty.

use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_explain::explain::NOT_FORESEEN;
use drainplan_model::api::{DrainPlanStatus, NodeReason, PlanPhase, Reason, WaitingPod, condition};
use harness::{Check, PlanRun, describe_status, program};
use serde_json::{Map, Value, json};

use super::end;
use super::expect::{End, Expected};
use super::world::World;

const TIMEOUT: Duration = Duration::from_mins(5);
const ONLY_BUDGETS: &str = "Only PDBs were checked";
/// How `doctor`, a preflight and `forecast` say what they cannot know.
const UNKNOWN: [&str; 3] = [ONLY_BUDGETS, NOT_FORESEEN, "The forecast assumes that no webhook refuses"];
/// How `doctor` and a preflight leave the room on the nodes to the forecast.
const ROOM: [&str; 2] = [ONLY_BUDGETS, "find room"];
/// The reasons for which a plan may keep a pod that kubectl evicts (`docs/reference/drainplan.md#where-kubectl-drain-goes-further`).
const STRICTER: [Reason; 5] = [
    Reason::Protected,
    Reason::AwaitingCompletion,
    Reason::ReturnsToNode,
    Reason::BudgetShrunk,
    Reason::BudgetStale,
];

/// What one of the three has said.
struct Answer {
    by: &'static str,
    is_fine: bool,
    /// In one line.
    text: String,
}

impl Answer {
    /// Whether the answer has named the reason why a pod stayed on its node. `has_evicted` tells whether the plan has evicted any pod.
    fn names(&self, pod: &WaitingPod, has_evicted: bool) -> bool {
        let says = |words: &str| self.text.contains(words);
        let is_unforeseen = match Reason::parse(&pod.reason) {
            Some(Reason::AdmissionDenied | Reason::AdmissionUnavailable | Reason::Terminating) => true,
            Some(
                Reason::ReplacementMissing
                | Reason::BudgetShrunk
                | Reason::BudgetExhausted
                | Reason::BudgetUnhealthy,
            ) => has_evicted,
            Some(reason) => reason.is_terminating() && has_evicted,
            None => false,
        };
        let is_about_room = pod.reason == Reason::ReplacementPending.as_str() && self.by != "forecast";
        let is_about_operator =
            pod.reason == Reason::AwaitingOperator.as_str() && says("assumes that they react");
        says(&pod.reason)
            || (is_unforeseen && UNKNOWN.into_iter().any(says))
            || (is_about_room && ROOM.into_iter().any(says))
            || is_about_operator
    }
}

/// Compares the three answers with the end of a plan. Returns a line about them.
pub async fn check(
    world: &World<'_>,
    expect: &Expected,
    plan: &Map<String, Value>,
    end: &End,
) -> Result<String> {
    let (name, spec) = (expect.id.to_lowercase(), end::spec(&expect.nodes, plan, &[], end));
    let file = world.plane.testbed().dir().join("plan.json");
    let manifest = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": name}, "spec": spec});
    std::fs::write(&file, manifest.to_string())?;
    let answers = [
        ask(world, "doctor", &[]).await?,
        preflight(world, &name, &spec).await?,
        ask(world, "forecast", &["-f", &file.to_string_lossy()]).await?,
    ];
    let run = PlanRun::create(world.plane.testbed().client(), &name, spec.clone()).await?;
    let ends = |status: &DrainPlanStatus| match &status.finished_at {
        Some(_) => Check::Found(status.clone()),
        None => Check::NotYet(describe_status(status)),
    };
    let status = run.until("ends", TIMEOUT, ends).await?;
    let has_completed = status.phase == Some(PlanPhase::Completed);
    let has_evicted = status.pod_counts.as_ref().is_some_and(|pods| pods.evicted > 0);
    // The pods of each node are listed with the worst first.
    let stayed: Vec<&WaitingPod> = status.nodes.iter().filter_map(|node| node.waiting().next()).collect();
    for answer in answers.iter().filter(|answer| answer.is_fine && !has_completed) {
        ensure!(
            !stayed.is_empty() && stayed.iter().all(|pod| answer.names(pod, has_evicted)),
            "{} says: {}\nbut the plan fails: {}",
            answer.by,
            answer.text,
            describe_status(&status)
        );
    }
    run.holds_nothing(TIMEOUT).await?;
    let emptied = emptied_by_kubectl(world, &spec, &status).await?;
    let said =
        answers.map(|answer| format!("{} {}", answer.by, if answer.is_fine { "fine" } else { "warns" }));
    let reasons: Vec<&str> = stayed.iter().map(|pod| &*pod.reason).collect();
    Ok(format!(
        "{}; the plan {}",
        said.join(", "),
        if has_completed {
            "completes".to_owned()
        } else {
            format!("fails {reasons:?}, and kubectl then empties {emptied:?}")
        }
    ))
}

/// Returns the nodes that only `kubectl drain` empties. Fails unless the manual lists the reason why the plan has not.
async fn emptied_by_kubectl(
    world: &World<'_>,
    spec: &Value,
    status: &DrainPlanStatus,
) -> Result<Vec<String>> {
    let testbed = world.plane.testbed();
    let force = format!("--force={}", spec["pods"]["unmanaged"] == "Evict");
    let data = format!("--delete-emptydir-data={}", spec["pods"]["emptyDir"] == "Evict");
    // The gates between nodes are not compared.
    let reasons = [NodeReason::Blocked, NodeReason::TimedOut].map(NodeReason::as_str);
    let mut emptied = Vec::new();
    for node in
        status.nodes.iter().filter(|node| node.reason.as_deref().is_some_and(|it| reasons.contains(&it)))
    {
        let drain = ["drain", &node.name, "--ignore-daemonsets", "--timeout=20s", &force, &data];
        if testbed.kubectl(&drain).await.is_ok() {
            let reason = node.waiting().next().and_then(|pod| Reason::parse(&pod.reason));
            ensure!(
                reason.is_some_and(|it| STRICTER.contains(&it)),
                "only kubectl empties {}: {}",
                node.name,
                describe_status(status)
            );
            emptied.push(node.name.clone());
        }
        testbed.kubectl(&["uncordon", &node.name]).await?;
    }
    Ok(emptied)
}

async fn ask(world: &World<'_>, by: &'static str, arguments: &[&str]) -> Result<Answer> {
    let mut command = Command::new(program("kubectl-drainplan")?);
    command.arg(by).args(arguments).arg("--kubeconfig").arg(world.plane.testbed().simulator());
    let output = tokio::task::spawn_blocking(move || command.output()).await??;
    let code = output.status.code().filter(|code| [0, 3].contains(code));
    let code = code.with_context(|| format!("{by} fails: {}", String::from_utf8_lossy(&output.stderr)))?;
    let text = String::from_utf8_lossy(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ");
    Ok(Answer { by, is_fine: code == 0, text })
}

async fn preflight(world: &World<'_>, name: &str, spec: &Value) -> Result<Answer> {
    let mut spec = spec.clone();
    spec["preflightOnly"] = json!(true);
    let run = PlanRun::create(world.plane.testbed().client(), &format!("{name}-preflight"), spec).await?;
    let result = |status: &DrainPlanStatus| match status
        .conditions
        .iter()
        .find(|found| found.type_ == condition::PREFLIGHT_PASSED)
    {
        Some(found) => Check::Found(Answer {
            by: "preflight",
            is_fine: found.status == "True",
            text: found.message.clone(),
        }),
        None => Check::NotYet(describe_status(status)),
    };
    let answer = run.until("has a result", TIMEOUT, result).await?;
    run.delete().await?;
    run.gone(TIMEOUT).await?;
    Ok(answer)
}
