//! One picture of a drain: a headline, the nodes in progress, and what blocks them. It fits a window of any size.

use std::collections::BTreeSet;

use console::{Style, truncate_str};
use jiff::Timestamp;
use unicode_width::UnicodeWidthStr as _;

use super::times::relative;
use crate::api::words::span;
use crate::api::{
    DrainPlanStatus, NodePhase, NodeReason, NodeStage, NodeStatus, Outlook, PlanPhase, Reason, RemedyKind,
    condition, visible_line,
};
use crate::cli::status::{WaitingGroup, and_stalled, bar};
use crate::cli::table::{instant, lines_of, padded};

/// What a frame shows.
pub struct Subject<'a> {
    /// The name of the plan; `None` for `drain`.
    pub plan: Option<&'a str>,
    pub status: &'a DrainPlanStatus,
    /// Why the status may be out of date.
    pub problem: Option<&'a str>,
    /// Whether the user has ended the drain.
    pub is_interrupted: bool,
    /// The flags that select the cluster, for commands to copy.
    pub cluster_flags: &'a str,
}

/// Lines that belong together. If room is short, the details go first.
struct Block {
    head: Vec<String>,
    details: Vec<String>,
    remedy: Vec<String>,
}

/// Returns at most `height` lines of at most `width` columns.
pub fn frame(subject: &Subject<'_>, now: Timestamp, (width, height): (usize, usize)) -> Vec<String> {
    let mut lines = headline(subject, now, width);
    let blockers = blockers(subject, now, width.saturating_sub(4).min(160));
    let nodes = nodes(subject.status, now, width);
    // The nodes leave half of the window to the blockers, if these need it.
    let room = height.saturating_sub(lines.len() + 2);
    let needed: usize =
        blockers.iter().map(|block| block.head.len() + block.details.len() + block.remedy.len()).sum();
    let for_nodes = nodes.len().min(room.saturating_sub(needed.min(room / 2)));
    let nodes = first(nodes, for_nodes, "nodes");
    let blockers = fit(blockers, room.saturating_sub(nodes.len()));
    for part in [nodes, blockers].into_iter().filter(|part| !part.is_empty()) {
        lines.push(String::new());
        lines.extend(part);
    }
    lines.iter().take(height).map(|line| truncate_str(line, width, "…").into_owned()).collect()
}

fn paint(style: &Style, text: &str) -> String {
    style.apply_to(visible_line(text)).to_string()
}

fn dim(text: &str) -> String {
    paint(&Style::new().dim(), text)
}

/// Keeps the first lines, and counts the others in the last one.
fn first(mut lines: Vec<String>, most: usize, what: &str) -> Vec<String> {
    if lines.len() > most {
        let more = lines.split_off(most.saturating_sub(1)).len();
        lines.extend((most > 0).then(|| dim(&format!("and {more} more {what}"))));
    }
    lines
}

/// Shows as many blocks as fit with their remedies. The room that is left goes to the details, of the worst block first.
fn fit(blocks: Vec<Block>, room: usize) -> Vec<String> {
    let least = |block: &Block| block.head.len() + block.remedy.len();
    let all = blocks.len();
    let room = room.saturating_sub(usize::from(all > 1 && blocks.iter().map(least).sum::<usize>() > room));
    let mut used = 0;
    let fits = |(number, block): &(usize, Block)| {
        used += least(block);
        used <= room || *number == 0
    };
    let shown: Vec<Block> = blocks.into_iter().enumerate().take_while(fits).map(|(_, block)| block).collect();
    let more = all - shown.len();
    let mut spare = room.saturating_sub(shown.iter().map(least).sum());
    let mut lines = Vec::new();
    for Block { head, mut details, remedy } in shown {
        let is_cut = !details.split_off(spare.min(details.len())).is_empty();
        details.last_mut().filter(|_| is_cut).into_iter().for_each(|last| last.push_str(" …"));
        spare -= details.len();
        lines.extend(head.into_iter().chain(details).chain(remedy));
    }
    lines.truncate(room);
    lines.extend((more > 0).then(|| dim(&format!("and {more} more"))));
    lines
}

/// Returns the headline. What does not fit goes into further lines.
fn headline(subject: &Subject<'_>, now: Timestamp, width: usize) -> Vec<String> {
    let status = subject.status;
    let phase = status.phase.unwrap_or(PlanPhase::Pending);
    let title = match (subject.plan, phase) {
        (Some(plan), _) => format!("{plan} is {phase:?}{}", and_stalled(status)),
        (None, PlanPhase::Completed) => "Drained".to_owned(),
        (None, PlanPhase::Failed) => "Not drained".to_owned(),
        (None, _) if subject.is_interrupted => "Interrupted".to_owned(),
        (None, _) => "Draining".to_owned(),
    };
    let colour = match phase {
        PlanPhase::Completed => Style::new().green(),
        PlanPhase::Failed | PlanPhase::Invalid | PlanPhase::NoNodes => Style::new().red(),
        _ if status.stalled_reason().is_some() => Style::new().red(),
        _ => Style::new().cyan(),
    };
    let counts = status.node_counts.clone().unwrap_or_default();
    let evicted = status.pod_counts.as_ref().map_or(0, |pods| pods.evicted);
    let ended = status.finished_at.as_ref().or(status.ended_run().map(|run| &run.finished_at));
    let elapsed =
        status.started_at.as_ref().map(|at| span(ended.map_or(now, |end| end.0).duration_since(at.0)));
    let next = match (&status.expected_end, &status.next_window) {
        (_, Some(opens)) if phase == PlanPhase::Scheduled => {
            Some(format!("next window in {}", span(opens.0.duration_since(now))))
        }
        _ if ended.is_some() || subject.is_interrupted => None,
        (Some(end), _) if end.0 > now => Some(format!("ends in about {}", span(end.0.duration_since(now)))),
        (Some(_), _) => Some("later than expected".to_owned()),
        (None, _) => (phase == PlanPhase::Running).then(|| "end unknown".to_owned()),
    };
    let parts = [
        elapsed.map(|elapsed| match (&status.finished_at, ended) {
            (Some(_), _) => format!("took {elapsed}"),
            (None, Some(_)) => format!("last run took {elapsed}"),
            (None, None) => format!("for {elapsed}"),
        }),
        (counts.total > 0).then(|| format!("{}/{} nodes done", counts.done, counts.total)),
        (counts.failed > 0).then(|| format!("{} failed", counts.failed)),
        Some(format!("{evicted} {} evicted", if evicted == 1 { "pod" } else { "pods" })),
        next,
    ];
    let mut lines = vec![paint(&colour.bold(), &title)];
    for part in parts.into_iter().flatten() {
        match lines.last_mut().filter(|line| console::measure_text_width(line) + 3 + part.width() <= width) {
            Some(line) => line.extend([dim(" · "), part]),
            None => lines.push(part),
        }
    }
    lines
}

/// Returns a line for each node in progress.
fn nodes(status: &DrainPlanStatus, now: Timestamp, width: usize) -> Vec<String> {
    let nodes: Vec<&NodeStatus> = status.nodes.iter().filter(|node| node.phase.is_in_progress()).collect();
    let numbers = |node: &NodeStatus| {
        let (gone, all) = node.pods_gone();
        format!("{gone}/{all} pods")
    };
    let name_width = nodes.iter().map(|node| node.name.width()).max().unwrap_or(0).min(width / 3);
    let numbers_width = nodes.iter().map(|node| numbers(node).len()).max().unwrap_or(0);
    let line = |node: &&NodeStatus| {
        let (gone, all) = node.pods_gone();
        let worst = node.waiting().map(|pod| pod.outlook).max();
        let is_empty = node.phase == NodePhase::Maintenance && all == 0;
        let bar = paint(
            &colour(worst.unwrap_or(Outlook::WillClear)),
            &bar(if is_empty { (1, 1) } else { (gone, all) }, (width / 6).min(24)),
        );
        let since = node.started_at.as_ref().map(|at| format!("for {}", span(now.duration_since(at.0))));
        let doing = match (&node.message, node.reason.is_some() || node.phase == NodePhase::Maintenance) {
            (Some(message), true) => {
                // The cause comes before the deadline, because a narrow window cuts the line.
                let left =
                    node.deadline.as_ref().map(|at| format!("; {} left", span(at.0.duration_since(now))));
                relative(message, now) + &left.unwrap_or_default()
            }
            _ => node.waiting().next().map(|pod| pod.reason.clone()).unwrap_or_default(),
        };
        let doing =
            [node.stage.as_deref().unwrap_or_default(), &doing].into_iter().filter(|part| !part.is_empty());
        let doing = doing.collect::<Vec<_>>().join(": ");
        let name = padded(&truncate_str(&visible_line(&node.name), name_width, "…"), name_width);
        let numbers = numbers(node);
        let since = since.unwrap_or_default();
        format!("{name}  {bar}  {numbers:>numbers_width$}  {since:<15}  {}", dim(&doing))
            .trim_end()
            .to_owned()
    };
    nodes.iter().map(line).collect()
}

fn colour(outlook: Outlook) -> Style {
    match outlook {
        Outlook::WillClear => Style::new().green(),
        Outlook::MayClear => Style::new().yellow(),
        Outlook::NeverClears => Style::new().red(),
    }
}

/// Returns what holds the drain up, each cause once, the worst first.
fn blockers(subject: &Subject<'_>, now: Timestamp, width: usize) -> Vec<Block> {
    let status = subject.status;
    let wrapped = |text: &str| lines_of(&relative(text, now), width.saturating_sub(2));
    let note = |style: Style, head: &str, text: &str| Block {
        head: vec![paint(&style.bold(), head)],
        details: wrapped(text).iter().map(|line| format!("  {line}")).collect(),
        remedy: Vec::new(),
    };
    let mut blocks: Vec<Block> = subject
        .problem
        .map(|why| note(Style::new().red(), "This view may be old", why))
        .into_iter()
        .collect();
    let groups = WaitingGroup::all(status);
    let is_idle = status.nodes.iter().all(|node| !node.phase.is_in_progress());
    let next = next_node(status, is_idle).map(|(head, text)| note(Style::new().yellow(), &head, &text));
    // Nothing else says what a preflight or a closed window waits for. A controller of an earlier version writes no `waitingFor`.
    let ready = status.condition(condition::READY).filter(|_| is_idle && next.is_none());
    let is_standing_by = status.needs.is_some() && status.finished_at.is_none() && status.run_has_ended();
    if let Some(ready) = ready.filter(|_| is_standing_by || (groups.is_empty() && !status.run_has_ended())) {
        let style = match (status.stalled_reason(), ready.status.as_str()) {
            (Some(_), _) => Style::new().red(),
            (None, "True") => Style::new().green(),
            (None, _) => Style::new().yellow(),
        };
        blocks.push(note(style, &ready.reason, &ready.message));
    }
    let mut with_command = BTreeSet::new();
    for group in &groups {
        let Some((mut block, worst)) = of_pods(group, now, width + 4, &wrapped).zip(group.worst()) else {
            continue;
        };
        // One command repairs all budgets of a namespace. It helps where a change of the budget does.
        let reason = Reason::parse(group.reason);
        let is_repairable = matches!(reason, Some(Reason::BudgetNeverAllows | Reason::BudgetCountsNone))
            && worst.remedy_kind.is_none_or(|kind| kind == RemedyKind::EditBudget);
        if is_repairable && with_command.insert(&worst.namespace) {
            let command =
                format!("kubectl drainplan doctor --fix -n {}{}", worst.namespace, subject.cluster_flags);
            block.remedy.push(format!("  → {}", paint(&Style::new().bold(), &command)));
        }
        blocks.push(block);
    }
    let is_unexplained = |node: &&NodeStatus| {
        node.waiting.is_empty() && matches!(node.phase, NodePhase::Failed | NodePhase::Pending)
    };
    for node in
        status.nodes.iter().filter(is_unexplained).filter(|node| node.phase == NodePhase::Failed || !is_idle)
    {
        let (style, verb) = if node.phase == NodePhase::Failed {
            (Style::new().red(), "failed")
        } else {
            (Style::new().yellow(), "waits")
        };
        let head = format!("{} {verb}: {}", node.name, node.reason.as_deref().unwrap_or_default());
        blocks.push(note(style, &head, node.message.as_deref().unwrap_or_default()));
    }
    for node in status.nodes.iter().filter(|node| needs_whole_message(node, width)) {
        blocks.extend(node.message.as_ref().map(|text| note(Style::new().yellow(), &node.name, text)));
    }
    blocks.extend(next);
    blocks
}

/// Whether the line of a node would cut the command that releases it, or most of what its maintenance waits for.
fn needs_whole_message(node: &NodeStatus, width: usize) -> bool {
    node.stage.as_deref() == Some(NodeStage::AwaitingRelease.as_str())
        || (node.phase == NodePhase::Maintenance && width < 100)
}

/// Returns what the next node of a running plan waits for, unless the nodes in progress or the blocked pods show that.
fn next_node(status: &DrainPlanStatus, is_idle: bool) -> Option<(String, String)> {
    let waiting = status.waiting_for.as_ref().filter(|_| status.phase == Some(PlanPhase::Running))?;
    let is = |reason: NodeReason| waiting.reason == reason.as_str();
    let is_listed = status
        .nodes
        .iter()
        .any(|node| node.phase == NodePhase::Pending && node.reason.as_ref() == Some(&waiting.reason));
    let is_shown = is(NodeReason::Blocked) || (!is_idle && (is_listed || is(NodeReason::AwaitingSlot)));
    let fails = waiting.fails_at.as_ref().map(|at| format!("the pending nodes fail at {}", instant(at.0)));
    let parts: Vec<String> = (!is_shown).then(|| waiting.message.clone()).into_iter().chain(fails).collect();
    (!parts.is_empty()).then(|| (format!("The next node waits: {}", waiting.reason), parts.join("; ")))
}

fn of_pods(
    group: &WaitingGroup<'_>,
    now: Timestamp,
    width: usize,
    wrapped: &impl Fn(&str) -> Vec<String>,
) -> Option<Block> {
    let worst = group.worst()?;
    let outlook = match worst.outlook {
        Outlook::WillClear => "waiting helps",
        Outlook::MayClear => "waiting may help",
        Outlook::NeverClears => "waiting does not help",
    };
    let cause = std::iter::once(group.reason)
        .chain(group.budgets.iter().map(String::as_str))
        .collect::<Vec<_>>()
        .join(" ");
    let since = span(now.duration_since(group.since()?));
    let verdict = format!("· {} for {since} · {outlook}", group.count());
    let fits = cause.width() + 1 + verdict.width() <= width;
    let cause = paint(&colour(worst.outlook).bold(), &cause);
    let verdict = dim(&verdict);
    let head = if fits { vec![format!("{cause} {verdict}")] } else { vec![cause, format!("  {verdict}")] };
    if worst.outlook == Outlook::WillClear {
        return Some(Block { head, details: Vec::new(), remedy: Vec::new() });
    }
    // Without the field `remedy`, as from a controller of an earlier version, the whole message stays together.
    let remedy = worst.remedy.as_deref().unwrap_or_default();
    let why = worst.message.strip_suffix(remedy).unwrap_or(&worst.message).trim_end();
    let details = wrapped(&format!("{}: {why}", group.names())).into_iter().map(|line| format!("  {line}"));
    let marks = std::iter::once("→").chain(std::iter::repeat(" "));
    let remedy: Vec<String> =
        wrapped(remedy).iter().zip(marks).map(|(line, mark)| format!("  {mark} {line}")).collect();
    Some(Block { head, details: details.collect(), remedy })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// A drain of many nodes, each with a budget that never allows an eviction and one that is exhausted.
    fn shown(nodes: usize, size: (usize, usize)) -> Vec<String> {
        let since = "2026-12-05T21:59:20Z";
        let node = |number| {
            let pod = |budget: &str, reason, outlook, message| {
                json!({"namespace": "shop", "pod": "web\u{1b}[2J", "budgets": [budget],
                "reason": reason, "outlook": outlook, "since": since, "message": message,
                "remedy": "In the budget write maxUnavailable: 1", "remedyKind": "EditBudget"})
            };
            let never = format!(
                "It needs 1 pod since {since}{}. In the budget write maxUnavailable: 1",
                " and 名前".repeat(number)
            );
            json!({"name": format!("worker-{number}"), "phase": "Draining", "startedAt": since, "podsLeft": 2, "podsEvicted": 6,
                "waiting": [pod(&format!("db-{number}"), "BudgetNeverAllows", "NeverClears", never), pod("web", "BudgetExhausted", "WillClear", String::new())]})
        };
        let status = json!({"phase": "Running", "startedAt": "2026-12-05T21:58:48Z", "expectedEnd": "2026-12-05T22:15:00Z",
            "nodes": (0..nodes).map(node).collect::<Vec<_>>(), "podCounts": {"evicted": 43, "waiting": 2, "terminating": 0},
            "nodeCounts": {"total": 5, "pending": 2, "draining": 1, "maintenance": 0, "done": 2, "failed": 0, "skipped": 0, "blocked": 0}});
        let status = serde_json::from_value(status).unwrap();
        let subject = Subject {
            plan: None,
            status: &status,
            problem: None,
            is_interrupted: false,
            cluster_flags: " --context lab",
        };
        let lines = frame(&subject, "2026-12-05T22:00:00Z".parse().unwrap(), size);
        lines.iter().map(|line| console::strip_ansi_codes(line).trim_end().to_owned()).collect()
    }

    #[test]
    fn shows_headline_nodes_and_blockers() {
        let expected = "\
Draining · for 1m 12s · 2/5 nodes done · 43 pods evicted · ends in about 15m

worker-0  ████████████░░░░  6/8 pods  for 40s          BudgetNeverAllows

BudgetNeverAllows shop/db-0 · 1 pod for 40s · waiting does not help
  shop/web<U+001B>[2J on worker-0: It needs 1 pod for 40s.
  → In the budget write maxUnavailable: 1
  → kubectl drainplan doctor --fix -n shop --context lab
BudgetExhausted shop/web · 1 pod for 40s · waiting helps";
        assert_eq!(shown(1, (100, 24)).join("\n"), expected);
    }

    #[test]
    fn never_cuts_off_the_verdict() {
        assert!(shown(1, (60, 24)).iter().any(|line| line.ends_with("waiting does not help")));
    }

    fn lines_of_status(status: serde_json::Value) -> Vec<String> {
        let status = serde_json::from_value(status).unwrap();
        let subject = Subject {
            plan: Some("p"),
            status: &status,
            problem: None,
            is_interrupted: false,
            cluster_flags: "",
        };
        let lines = frame(&subject, "2026-12-05T22:00:00Z".parse().unwrap(), (160, 50));
        lines.iter().map(|line| console::strip_ansi_codes(line).trim().to_owned()).collect()
    }

    #[test]
    fn says_why_a_standing_plan_starts_no_run() {
        let time = "2026-12-05T21:00:00Z";
        let condition = |kind, status| json!({"type": kind, "status": status, "reason": "TooManySignals", "message": "3 of 3 nodes", "lastTransitionTime": time});
        let counts = json!({"total": 1, "pending": 0, "draining": 0, "maintenance": 0, "done": 1, "failed": 0, "skipped": 0, "blocked": 0});
        let lines = lines_of_status(
            json!({"phase": "Scheduled", "run": 1, "startedAt": time, "nodeCounts": counts, "needs": {"needed": 3},
            "lastRun": {"run": 1, "phase": "Completed", "startedAt": time, "finishedAt": time, "nodeCounts": counts},
            "conditions": [condition("Ready", "False"), condition("Stalled", "True")]}),
        );
        assert!(lines[0].starts_with("p is Scheduled, and stalled · last run took"), "{lines:?}");
        assert_eq!(lines[2..], ["TooManySignals", "3 of 3 nodes"]);
    }

    /// A controller of an earlier version writes only the message.
    #[test]
    fn points_at_the_whole_remedy_of_each_real_message() {
        let rows = harness::rows::all().unwrap();
        for (row, has_fields) in rows
            .values()
            .filter(|row| row.outlook() != "WillClear")
            .flat_map(|row| [(row, true), (row, false)])
        {
            let mut pod = json!({"namespace": "shop", "pod": "web", "reason": row.reason(), "outlook": row.outlook(),
                "message": format!("{} {}", row.message, row.remedy), "since": "2026-12-05T21:59:20Z"});
            if has_fields {
                pod["remedy"] = json!(row.remedy);
                pod["remedyKind"] = json!(row.kind);
            }
            let node =
                json!({"name": "a", "phase": "Draining", "podsLeft": 1, "podsEvicted": 0, "waiting": [pod]});
            let text = lines_of_status(json!({"phase": "Running", "nodes": [node]})).join(" ");
            let remedy = relative(&row.remedy, "2026-12-05T22:00:00Z".parse().unwrap());
            assert_eq!(text.matches(&remedy).count(), 1, "{text}");
            assert_eq!(text.contains(&format!("→ {remedy}")), has_fields, "{text}");
            assert_eq!(
                text.contains("doctor --fix"),
                ["BudgetNeverAllows", "BudgetCountsNone"].contains(&row.reason()),
                "{text}"
            );
        }
    }

    #[test]
    fn shows_the_stage_and_what_the_next_node_waits_for() {
        let node = json!({"name": "a", "phase": "Maintenance", "stage": "AwaitingReboot", "message": "waits for a reboot",
            "deadline": "2026-12-05T22:10:00Z", "podsLeft": 0, "podsEvicted": 0});
        let waiting = |reason| json!({"reason": reason, "message": "b is not Ready", "failsAt": "2026-12-05T22:05:00Z"});
        let slot = json!({"reason": "AwaitingSlot", "message": "waits for its turn"});
        let lines = lines_of_status(json!({"phase": "Running", "nodes": [node], "waitingFor": slot}));
        assert!(
            lines.last().unwrap().ends_with("AwaitingReboot: waits for a reboot; 10m left"),
            "{lines:#?}"
        );
        let lines = lines_of_status(json!({"phase": "Running", "waitingFor": waiting("AwaitingHealth")}));
        assert_eq!(
            lines[2..],
            ["The next node waits: AwaitingHealth", "b is not Ready; the pending nodes fail in 5m"]
        );
        let lines = lines_of_status(json!({"phase": "Running", "waitingFor": waiting("Blocked")}));
        assert_eq!(lines[2..], ["The next node waits: Blocked", "the pending nodes fail in 5m"]);
    }

    #[test]
    fn shows_the_whole_command_that_releases_a_node() {
        let message =
            format!("waits for a release: kubectl annotate node a drainplan.dev/release={}", "p".repeat(63));
        let node = json!({"name": "a", "phase": "Maintenance", "stage": "AwaitingRelease", "message": message,
            "podsLeft": 0, "podsEvicted": 0});
        assert_eq!(lines_of_status(json!({"phase": "Running", "nodes": [node]})).last(), Some(&message));
    }

    #[test]
    fn fits_any_window_and_keeps_the_worst_remedy() {
        for nodes in [0, 1, 7, 60] {
            for (width, height) in [0, 1, 7, 40, 79, 199]
                .into_iter()
                .flat_map(|width| [0, 1, 5, 12, 23, 49].map(|height| (width, height)))
            {
                let lines = shown(nodes, (width, height));
                assert!(
                    lines.len() <= height && lines.iter().all(|line| line.width() <= width.max(1)),
                    "{lines:#?}"
                );
                let has_remedy = lines.iter().any(|line| line.contains("doctor --fix"));
                assert!(has_remedy || nodes == 0 || width < 79 || height < 12, "{lines:#?}");
            }
        }
    }
}
