//! The text of `status`.

use serde_json::{Value, json};

use crate::api::DrainPlan;
use crate::cli::status::{Layout, text};

fn table(plan: &DrainPlan, problem: Option<&str>, width: usize) -> String {
    text(plan, problem, &Layout { width, ..Layout::default() })
}

fn on_small_screen(plan: &DrainPlan) -> String {
    let layout = Layout { width: 80, height: Some(24), context: "context prod".into(), ..Layout::default() };
    let text = text(plan, None, &layout);
    assert!(text.lines().count() < 24 && text.lines().all(|line| line.chars().count() <= 80), "{text}");
    text
}

fn plan(status: &Value) -> DrainPlan {
    serde_json::from_value(json!({
        "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": "kernel", "generation": 2},
        "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"then": "Uncordon"}},
        "status": status,
    }))
    .unwrap()
}

fn waiting(pod: &str, reason: &str, outlook: &str) -> Value {
    json!({"namespace": "shop", "pod": pod, "budgets": ["web"], "reason": reason, "outlook": outlook,
        "message": format!("{reason} is why. Change it"), "since": "2026-12-05T22:01:00Z"})
}

#[test]
fn shows_a_running_plan() {
    let pods: Vec<Value> =
        (0..5).map(|number| waiting(&format!("web-{number}"), "BudgetExhausted", "WillClear")).collect();
    let text = table(
        &plan(&json!({
            "observedGeneration": 1, "phase": "Running", "startedAt": "2026-12-05T22:00:00Z",
            "nodeCounts": {"total": 4, "pending": 2, "draining": 1, "maintenance": 0, "done": 1, "failed": 0,
                "skipped": 0, "blocked": 1},
            "podCounts": {"evicted": 12, "waiting": 6, "terminating": 1},
            "conditions": [{"type": "Ready", "status": "False", "reason": "Draining", "message": "1 of 4 nodes done",
                "lastTransitionTime": "2026-12-05T22:00:00Z"}],
            "nodes": [
                {"name": "b", "phase": "Draining", "deadline": "2026-12-05T22:15:00Z", "podsLeft": 5, "podsEvicted": 5,
                    "stage": "Evicting", "waiting": pods, "moreWaiting": 2},
                {"name": "c", "phase": "Pending", "reason": "Blocked", "message": "not touched", "podsLeft": 1,
                    "podsEvicted": 0, "waiting": [waiting("db-0", "BudgetNeverAllows", "NeverClears")]},
                {"name": "a", "phase": "Done", "podsLeft": 0, "podsEvicted": 7},
            ],
        })),
        None,
        100,
    );
    let expected = "\
kernel is Running since 2026-12-05T22:00:00Z
  ! shop/db-0 on c: BudgetNeverAllows is why. Change it
██████░░░░░░░░░░░░░░░░░░ 1/4 nodes done, 1 draining, 2 pending, 1 of these blocked; pods: 12
evicted, 6 waiting, 1 terminating
    The controller has not processed the last change of the spec yet.

NODE   PHASE      REASON    PODS GONE                       DEADLINE               STAGE
b      Draining   -         ████████████░░░░░░░░░░░░ 5/10   2026-12-05T22:15:00Z   Evicting
c      Pending    Blocked   0/1                             -                      -

WAITING   REASON              BUDGET     OUTLOOK       SINCE
1 pod     BudgetNeverAllows   shop/web   NeverClears   2026-12-05T22:01:00Z
5 pods    BudgetExhausted     shop/web   WillClear     2026-12-05T22:01:00Z
    shop/web-0 on b, shop/web-1 on b, shop/web-2 on b, 2 more: BudgetExhausted is why. Change it
    and 2 more pods
";
    assert_eq!(text, expected);
}

#[test]
fn shows_a_new_plan_and_a_finished_one() {
    let new = plan(&json!({"observedGeneration": -1}));
    assert!(table(&new, None, 100).contains("no controller has processed it"));
    let ended = plan(&json!({
        "observedGeneration": 2, "phase": "Failed", "startedAt": "2026-12-05T22:00:00Z", "run": 3,
        "finishedAt": "2026-12-05T23:00:00Z",
        "nodeCounts": {"total": 300, "pending": 0, "draining": 0, "maintenance": 0, "done": 299, "failed": 1,
            "skipped": 0, "blocked": 0},
        "nodes": [{"name": "x", "phase": "Failed", "reason": "TimedOut", "message": "1 pod left", "podsLeft": 1,
            "podsEvicted": 2}],
    }));
    let expected = "\
kernel is Failed, from 2026-12-05T22:00:00Z to 2026-12-05T23:00:00Z, run 3
  ███████████████████████░  299/300 nodes done, 1 failed

NODE   PHASE    TOOK   DRAIN   PODS   LONGEST WAIT
x      Failed   -      -       2      -
    TimedOut: 1 pod left
";
    assert_eq!(table(&ended, None, 100), expected);
}

#[test]
fn counts_terminating_pods_as_not_gone() {
    let suspended = plan(&json!({
        "observedGeneration": 2, "phase": "Suspended", "startedAt": "2026-12-05T22:00:00Z",
        "suspendedAt": "2026-12-05T22:03:00Z",
        "nodes": [{"name": "x", "phase": "Draining", "podsLeft": 1, "podsTerminating": 1, "podsEvicted": 4}],
    }));
    let text = table(&suspended, None, 100);
    assert!(text.starts_with("kernel is Suspended since 2026-12-05T22:03:00Z\n"), "{text}");
    assert!(text.contains(" 3/4 "), "{text}");
}

#[test]
fn shortens_the_longest_status() {
    let long = "worker-0.zone-a.example.com ".repeat(36);
    let nodes = (0..200).map(|number| {
        let pods = (0..20).map(|pod| {
            let reason = ["BudgetUnhealthy", "BudgetNeverAllows", "Terminating", "AdmissionDenied"][pod % 4];
            let outlook = ["MayClear", "NeverClears", "WillClear", "MayClear"][pod % 4];
            let budgets: Vec<String> = (0..pod % 7).map(|budget| format!("budget-of-a-team-{budget}")).collect();
            json!({"namespace": "shop", "pod": format!("web-{number}-{pod}"), "budgets": budgets, "reason": reason,
                "outlook": outlook, "message": long, "since": "2026-12-05T22:01:00Z"})
        });
        json!({"name": format!("node-{number}"), "phase": "Draining", "podsLeft": 25, "podsEvicted": 5,
            "message": long, "waiting": pods.collect::<Vec<_>>(), "moreWaiting": 5})
    });
    let status = json!({"observedGeneration": 2, "phase": "Running", "startedAt": "2026-12-05T22:00:00Z",
        "nodes": nodes.collect::<Vec<_>>()});
    let text = table(&plan(&status), None, 120);
    assert!(on_small_screen(&plan(&status)).contains("--all shows"));
    assert!(text.lines().count() <= 120, "{} lines\n{text}", text.lines().count());
    let mut sentences = text.lines().filter(|line| line.starts_with("    "));
    assert!(sentences.all(|line| line.chars().count() <= 120), "{text}");
    assert!(text.contains("and 180 more"), "{text}");
    assert!(text.contains("… (kubectl drainplan explain pod shop/web-0-5)"), "{text}");
    let outlooks: Vec<&str> = text
        .lines()
        .filter_map(|line| ["NeverClears", "MayClear", "WillClear"].into_iter().find(|of| line.contains(of)))
        .collect();
    assert!(outlooks.is_sorted_by_key(|outlook| std::cmp::Reverse(outlook.len() == 11)), "{outlooks:?}");
    assert!(text.contains("budget-of-a-team-2 +3"), "{text}");
}

#[test]
fn draws_no_progress_before_the_first_node_is_done() {
    let status = plan(&json!({
        "observedGeneration": 2, "phase": "Running", "startedAt": "2026-12-05T22:00:00Z",
        "nodeCounts": {"total": 1, "pending": 0, "draining": 1, "maintenance": 0, "done": 0, "failed": 0, "skipped": 0,
            "blocked": 0},
    }));
    let text = table(&status, Some("No controller seems to be running"), 100);
    assert!(text.contains(&format!("  {}  0/1 nodes done, 1 draining", "░".repeat(24))), "{text}");
    assert!(text.contains("\n  ! No controller seems to be running\n"), "{text}");
}

#[test]
fn shows_each_warning_once() {
    for message in ["suspended", "0 of 1 nodes done; warning: it opens too often"] {
        let ready = json!({"type": "Ready", "status": "False", "reason": "Any", "message": message,
            "lastTransitionTime": "2026-12-05T22:00:00Z"});
        let warning = json!({"reason": "ScheduleMatchesEitherDay", "message": "it opens too often"});
        let text = table(
            &plan(&json!({"phase": "Scheduled", "conditions": [ready], "warnings": [warning]})),
            None,
            120,
        );
        assert_eq!(text.matches("it opens too often").count(), 1, "{text}");
    }
}

#[test]
fn a_dead_node_comes_first_and_once() {
    let at = "2026-12-05T22:20:00Z";
    let need = |number| {
        let state = if number == 2 { "KeptOut" } else { "Due" };
        json!({"name": format!("worker-{number}"), "state": state, "cause": "label drainplan.dev/reboot-required", "since": at})
    };
    let mut plan = plan(&json!({
        "observedGeneration": 2, "phase": "Scheduled", "run": 1, "lastRun": {"run": 1, "finishedAt": at, "phase": "Failed"},
        "stoppedBy": [{"name": "worker-2", "plan": "kernel", "failedAt": at, "cause": "old", "problem": "the node is not Ready"}],
        "conditions": [{"type": "Stalled", "status": "True", "reason": "NodeNotBack", "message": "worker-2", "lastTransitionTime": at}],
        "warnings": [{"reason": "FasterOrder", "message": "Fastest saves 1m 11s"}],
        "needs": {"needed": 9, "keptOut": 1, "nodes": (0..10).map(need).collect::<Vec<_>>()},
        "nodes": [
            {"name": "worker-1", "phase": "Failed", "podsLeft": 1, "podsEvicted": 0, "waiting": [waiting("db-1", "BudgetUnhealthy", "MayClear")]},
            {"name": "worker-2", "phase": "Failed", "podsLeft": 1, "podsEvicted": 0, "reason": "MaintenanceTimedOut"},
        ],
    }));
    let window = json!({"schedule": "0 22 * * SAT", "duration": "8h", "timeZone": "Europe/Berlin"});
    plan.spec.windows.push(serde_json::from_value(window).unwrap());
    let text = on_small_screen(&plan);
    let expected = "\
kernel is Scheduled, and stalled, run 1
  ! The plan has stopped, because the maintenance of node worker-2 failed at
    2026-12-05 23:20 CET. Now the node is not Ready.
  → Repair the node, then run: kubectl drainplan retry kernel
";
    assert!(text.starts_with(expected) && text.ends_with("context prod\n"), "{text}");
    assert_eq!([text.matches("worker-2").count(), text.matches("kubectl").count()], [1, 1], "{text}");
    assert!(!text.contains("Fastest") && !text.contains("db-1") && !text.contains("--all"), "{text}");
    let all = table(&plan, None, 80);
    assert!(all.contains("History: these pods") && !all.contains("Change it"), "{all}");
}

#[test]
fn a_node_that_never_rebooted_is_retried_and_not_uncordoned() {
    let mut status = json!({"observedGeneration": 2, "phase": "Scheduled",
        "stoppedBy": [{"name": "a", "plan": "kernel", "failedAt": "2026-12-05T22:20:00Z", "cause": "no reboot"}]});
    assert!(
        on_small_screen(&plan(&status))
            .contains("→ Correct the cause, then run: kubectl drainplan retry kernel\n")
    );
    status["stoppedBy"][0]["retriedBy"] = json!("again");
    assert!(
        on_small_screen(&plan(&status)).contains("→ Wait for its retry: kubectl drainplan status again\n")
    );
}
