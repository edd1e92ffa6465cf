//! The expected results, and the comparison with the real ones.

use std::collections::BTreeSet;

use anyhow::Result;
use drainplan_model::api::{DrainPlanStatus, NodePhase, Outlook, PlanPhase, WaitingPod};
use harness::{Check, Installation, Request, TIMEOUT, cordoned, drainplan_keys};
use kube::ResourceExt as _;

use super::held::{HELD, Held};
use super::screen::{Colour, judge, paint, say};
use super::story::{ON_EACH, PLAN, REPLICAS, Story, WITH_SHOP, fewest_ready};
use super::{server, upgrade};

/// An expectation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Expectation {
    Ended,
    Drained,
    Blocked,
    Untouched,
    Explained,
    Shown,
    OnlySlow,
    Refused,
    Moved,
    StayedReady,
    Uncordoned,
    Events,
}

use Expectation as E;

/// The result of an expectation with budgets that allow more.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Lax {
    Differs,
    Holds,
    /// Depends on when a status is written.
    Either,
}

/// All expectations, in the order of the output.
pub const EXPECTATIONS: [(Expectation, &str, Lax); 12] = [
    (E::Ended, "the plan ended Failed, 4 of 9 nodes drained", Lax::Differs),
    (E::Drained, "two pods each were evicted from worker-1, -4, -8 and -9, and no others", Lax::Differs),
    (E::Blocked, "worker-2, -3, -5, -6 and -7 failed as Blocked", Lax::Differs),
    (E::Untouched, "these five nodes were never cordoned or written to (audit log)", Lax::Differs),
    (E::Explained, "each of their pods has its reason, NeverClears, its budgets and a remedy", Lax::Differs),
    (
        E::Shown,
        "docs/troubleshooting/drain-stuck.md shows the same message for each of these services",
        Lax::Differs,
    ),
    (
        E::Refused,
        "the server refuses to evict each of these pods, with 500 for two budgets (dry run)",
        Lax::Differs,
    ),
    (E::OnlySlow, "shop/web only needed time: BudgetExhausted, always WillClear", Lax::Either),
    (
        E::Moved,
        "eight evictions accepted, one for each pod of the shop, none refused (audit log)",
        Lax::Differs,
    ),
    (E::StayedReady, "never fewer than 7 of 8 pods of shop/web Ready", Lax::Differs),
    (
        E::Uncordoned,
        "all nodes are schedulable at the end, without labels, taints and annotations of drainplan",
        Lax::Holds,
    ),
    (E::Events, "events for the start, every node's start and end, and the end", Lax::Differs),
];

/// Ok, or the real result if it differs.
type Finding = Result<(), String>;

/// Prints all expectations and the differences. Returns whether there are none.
pub async fn print(installation: &Installation, story: &Story, status: &DrainPlanStatus) -> Result<bool> {
    let audit = installation.audit();
    // Read this before the demo sends evictions itself.
    let evictions =
        audit.requests(|request| request.is_eviction() && request.namespace != upgrade::NAMESPACE)?;
    let mut written = Vec::new();
    for held in &HELD {
        written.extend(audit.node_writes(held.node)?.into_iter().filter(Request::is_from_controller));
    }
    let refused = server::refuses(installation.client(), story).await?;
    say!("\n{}", paint(Colour::Faint, "expected results"));
    let mut good = true;
    for (expectation, what, _) in EXPECTATIONS {
        let finding = match expectation {
            E::Ended => plan_ended(status),
            E::Drained => drained(status),
            E::Blocked => blocked(status),
            E::Untouched => untouched(story, &written),
            E::Explained => explained(story, status),
            E::Shown => shown(story, status),
            E::OnlySlow => only_slow(story),
            E::Refused => nothing_of(&refused),
            E::Moved => moved(story, &evictions),
            E::StayedReady => stayed_ready(story),
            E::Uncordoned => given_back(story).await,
            E::Events => events(story).await,
        };
        good &= judge(what, finding.err().as_slice());
    }
    Ok(good)
}

fn check(good: bool, instead: impl FnOnce() -> String) -> Finding {
    if good { Ok(()) } else { Err(instead()) }
}

fn nothing_of(differences: &[String]) -> Finding {
    check(differences.is_empty(), || differences.join(", "))
}

fn plan_ended(status: &DrainPlanStatus) -> Finding {
    let phase = status.phase.map_or_default(|phase| format!("{phase:?}"));
    let progress = status.progress.as_deref().unwrap_or("-");
    check(status.phase == Some(PlanPhase::Failed) && progress == "4/9", || format!("{phase} {progress}"))
}

fn drained(status: &DrainPlanStatus) -> Finding {
    let done = status.nodes.iter().filter(|node| node.phase == NodePhase::Done);
    let done: Vec<String> = done.map(|node| format!("{} of {}", node.name, node.pods_evicted)).collect();
    check(done == WITH_SHOP.map(|worker| format!("{worker} of {ON_EACH}")), || format!("{done:?}"))
}

fn blocked(status: &DrainPlanStatus) -> Finding {
    let failed = status.nodes.iter().filter(|node| node.phase == NodePhase::Failed);
    let failed: Vec<String> =
        failed.map(|node| format!("{} {}", node.name, node.reason.as_deref().unwrap_or("-"))).collect();
    check(failed == HELD.map(|held| format!("{} Blocked", held.node)), || format!("{failed:?}"))
}

fn untouched(story: &Story, written: &[Request]) -> Finding {
    let cordoned: BTreeSet<String> = story.nodes.with(|record| {
        let cordoned = record.events.iter().filter(|seen| cordoned(&seen.object));
        cordoned.map(|seen| seen.object.name_any()).collect()
    });
    check(cordoned.iter().eq(WITH_SHOP.iter()) && written.is_empty(), || {
        let written: Vec<String> = written.iter().map(Request::line).collect();
        format!("cordoned were {cordoned:?}, and written was {written:?}")
    })
}

fn explained(story: &Story, status: &DrainPlanStatus) -> Finding {
    let mut otherwise = Vec::new();
    for (held, pods) in &story.held {
        for pod in pods {
            let of_node = status.nodes.iter().filter(|node| node.name == held.node);
            let said = of_node.flat_map(|node| &node.waiting).find(|said| said.pod == pod.name_any());
            if !said.is_some_and(|said| says(held, said)) {
                let instead = said.map_or_else(
                    || "not mentioned".to_owned(),
                    |said| {
                        format!("{} {:?} of {:?}: {}", said.reason, said.outlook, said.budgets, said.message)
                    },
                );
                otherwise.push(format!("{}/{} on {}: {instead}", held.namespace, pod.name_any(), held.node));
            }
        }
    }
    nothing_of(&otherwise)
}

fn says(held: &Held, said: &WaitingPod) -> bool {
    said.namespace == held.namespace
        && said.reason == held.reason
        && said.outlook == Outlook::NeverClears
        && said.budgets.iter().eq(held.budgets.iter().map(|(name, ..)| name))
        && held.parts.iter().all(|part| said.message.contains(part))
}

/// The manual must show the output of this version.
fn shown(story: &Story, status: &DrainPlanStatus) -> Finding {
    let page = comparable(include_str!("../../docs/troubleshooting/drain-stuck.md"));
    let mut otherwise = Vec::new();
    for (held, _) in &story.held {
        let of_node = status.nodes.iter().filter(|node| node.name == held.node);
        match of_node.flat_map(|node| &node.waiting).next() {
            Some(said) if page.contains(&comparable(&said.message)) => {}
            Some(said) => otherwise.push(format!("the page lacks “{}”", said.message)),
            None => otherwise.push(format!("no message for {}", held.name())),
        }
    }
    nothing_of(&otherwise)
}

/// Returns the text in one line, without the random five characters at the end of pod names.
fn comparable(text: &str) -> String {
    let word = |word: &str| match word.rsplit_once('-') {
        Some((name, end)) if end.len() == 5 => format!("{name}-…"),
        _ => word.to_owned(),
    };
    text.split_whitespace().map(word).collect::<Vec<_>>().join(" ")
}

fn only_slow(story: &Story) -> Finding {
    let (mut exhausted, mut otherwise) = (false, BTreeSet::new());
    for node in story.plan.statuses().iter().flat_map(|status| &status.nodes) {
        for pod in node.waiting.iter().filter(|pod| pod.namespace == "shop") {
            exhausted |= pod.reason == "BudgetExhausted";
            if pod.outlook != Outlook::WillClear {
                otherwise.insert(format!("{} {:?}", pod.reason, pod.outlook));
            }
        }
    }
    check(exhausted && otherwise.is_empty(), || format!("BudgetExhausted {exhausted}, {otherwise:?}"))
}

fn moved(story: &Story, evictions: &[Request]) -> Finding {
    let ours = |eviction: &&Request| eviction.code == 201 && eviction.is_from_controller();
    let accepted: Vec<&str> = evictions.iter().filter(ours).filter_map(Request::precondition).collect();
    let each = story.originals.iter().all(|uid| accepted.contains(&uid.as_str()));
    check(each && accepted.len() == story.originals.len() && evictions.len() == accepted.len(), || {
        let other = evictions.iter().filter(|eviction| !story.is_original(eviction));
        let other: Vec<String> =
            other.map(|it| format!("{}/{} {}", it.namespace, it.name, it.code)).collect();
        format!("{} accepted of {} sent; other pods: {other:?}", accepted.len(), evictions.len())
    })
}

fn stayed_ready(story: &Story) -> Finding {
    let fewest = fewest_ready(&story.shop, "web");
    check(fewest + 1 >= story.originals.len(), || format!("only {fewest} of {REPLICAS} at some moment"))
}

/// Waits until no node has a cordon or a mark of drainplan.
pub async fn given_back(story: &Story) -> Finding {
    let clean = story.nodes.until("uncordoned", TIMEOUT, |record| {
        let left = record.now.values().filter(|node| cordoned(node) || !drainplan_keys(node).is_empty());
        let left: Vec<String> =
            left.map(|node| format!("{} {:?}", node.name_any(), drainplan_keys(node))).collect();
        if left.is_empty() { Check::Found(()) } else { Check::NotYet(left.join(", ")) }
    });
    clean.await.map_err(|error| error.to_string())
}

async fn events(story: &Story) -> Finding {
    const WANTED: [(&str, usize); 6] = [
        ("Running", 1),
        ("NodeBlocked", HELD.len()),
        ("NodeDraining", WITH_SHOP.len()),
        ("NodeDrained", WITH_SHOP.len()),
        ("NodeFailed", HELD.len()),
        ("Failed", 1),
    ];
    let all = story.events.until("events", TIMEOUT, |record| {
        let about = |reason: &str| {
            let events = record.now.values().filter(|event| event.reason.as_deref() == Some(reason));
            let regarding = events.filter_map(|event| event.regarding.as_ref());
            regarding.filter(|object| object.name.as_deref() == Some(PLAN)).count()
        };
        let short: Vec<String> = WANTED
            .iter()
            .filter(|(reason, wanted)| about(reason) != *wanted)
            .map(|(reason, wanted)| format!("{} {reason} instead of {wanted}", about(reason)))
            .collect();
        if short.is_empty() {
            Check::Found(())
        } else if WANTED.iter().any(|(reason, wanted)| about(reason) > *wanted) {
            Check::Never(short.join(", "))
        } else {
            Check::NotYet(short.join(", "))
        }
    });
    all.await.map_err(|error| error.to_string())
}
