//! docs/reasons.md lists exactly the reasons that the program knows, in their order, and shows one message for each from
//! e2e/reasons.yaml. docs/how-a-plan-works.md lists the reasons of the gates, and the phases and stages of a node.

#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::collections::BTreeSet;
use std::fmt::Write as _;

use drainplan::api::{NodePhase, NodeReason, NodeStage, Outlook, Reason};
use harness::rows;
use rows::{EXAMPLE, Explain, Row, Said};

const PAGE: &str = include_str!("../../docs/reasons.md");
const LIFE: &str = include_str!("../../docs/how-a-plan-works.md");
const CASES: &str = include_str!("../cases/README.md");
/// The generated part of the page is between these headings.
const MADE: (&str, &str) = ("## Each reason of a pod, with an example\n", "\n## Warnings\n");
const OUTLOOKS: [Outlook; 3] = [Outlook::NeverClears, Outlook::MayClear, Outlook::WillClear];

fn listed(page: &str, heading: &str) -> Vec<Vec<String>> {
    let table = page.split(heading).nth(1).unwrap_or_default();
    let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
    rows.map(|row| row.split(" | ").map(|cell| cell.trim_matches(['|', ' ']).to_owned()).collect()).collect()
}

fn name(cells: &[String]) -> String {
    cells[0].split('`').nth(1).unwrap().to_owned()
}

#[test]
fn the_page_lists_the_reasons_of_pods() {
    let known: Vec<&str> = Reason::ALL.iter().map(|reason| reason.as_str()).collect();
    let written: Vec<String> = listed(PAGE, "| reason of a pod ").iter().map(|cells| name(cells)).collect();
    assert_eq!(written, known);
}

#[test]
fn the_page_lists_the_other_reasons_of_problems() {
    let known: Vec<&str> = drainplan::api::ProblemReason::ALL.iter().map(|reason| reason.as_str()).collect();
    let written: Vec<String> =
        listed(PAGE, "| reason of a problem ").iter().map(|cells| name(cells)).collect();
    assert_eq!(written, known);
}

#[test]
fn the_page_lists_the_reasons_of_nodes() {
    let mut known: Vec<&str> = NodeReason::ALL.iter().map(|reason| reason.as_str()).collect();
    let mut written: Vec<String> =
        listed(PAGE, "| reason of a node ").iter().map(|cells| name(cells)).collect();
    let gates = listed(LIFE, "| gate | reason ");
    written.extend(gates.iter().flat_map(|cells| cells[1].split('`').skip(1).step_by(2)).map(str::to_owned));
    known.sort_unstable();
    written.sort_unstable();
    written.dedup();
    assert_eq!(written, known);
}

#[test]
fn the_diagram_shows_all_transitions_of_a_node() {
    let chapter = LIFE.split("\n### All changes of phase\n").nth(1).unwrap();
    let diagram = chapter.split("```text\n").nth(1).unwrap().lines().take_while(|line| *line != "```");
    let (mut from, mut drawn) = ("", BTreeSet::new());
    for (left, right) in diagram.filter_map(|line| line.split_once('▶')) {
        from = left.split(' ').next().filter(|word| !word.is_empty()).unwrap_or(from);
        drawn.insert(format!("{from} {}", right.split_whitespace().next().unwrap()));
    }
    let (mut allowed, mut reached) = (BTreeSet::new(), vec![NodePhase::Pending]);
    while let Some(from) = reached.pop() {
        reached.extend(from.successors().iter().filter(|to| allowed.insert(format!("{from:?} {to:?}"))));
    }
    assert_eq!(drawn, allowed);
}

#[test]
fn the_manual_lists_the_stages_of_a_node() {
    let rows = LIFE
        .split("\n| stage | phase ")
        .nth(1)
        .unwrap()
        .lines()
        .skip(2)
        .take_while(|line| line.starts_with('|'));
    let listed: Vec<&str> = rows.filter_map(|row| row.split('`').nth(1)).collect();
    assert_eq!(listed, NodeStage::ALL.iter().map(|stage| stage.as_str()).collect::<Vec<_>>());
}

/// The table and the rows have the same outlooks for each reason.
#[test]
fn every_reason_has_a_row_for_each_of_its_outlooks() {
    let mut of_table = BTreeSet::new();
    for cells in listed(PAGE, "| reason of a pod ") {
        let outlooks = OUTLOOKS.iter().map(|outlook| format!("{outlook:?}"));
        let said: Vec<String> = outlooks.filter(|outlook| cells[2].contains(outlook.as_str())).collect();
        assert!(!said.is_empty(), "no outlook in {cells:?}");
        of_table.extend(said.into_iter().map(|outlook| format!("{}/{outlook}", name(&cells))));
    }
    let rows = rows::all().unwrap();
    let of_rows: BTreeSet<String> =
        rows.values().map(|row| format!("{}/{}", row.reason(), row.outlook())).collect();
    assert_eq!(of_rows, of_table);
}

#[test]
fn every_row_has_a_case_and_a_short_remedy() {
    let cases: BTreeSet<u16> =
        CASES.lines().filter_map(|line| line.split('|').nth(1)?.trim().parse().ok()).collect();
    for (name, row) in rows::all().unwrap() {
        assert!(row.case.is_none_or(|case| cases.contains(&case)), "{name}: no case {:?}", row.case);
        // A remedy is one line without a period at the end. A message must fit into a status.
        assert!(!row.remedy.contains('\n') && !row.remedy.ends_with('.'), "{name}: {}", row.remedy);
        assert!(row.message.chars().count() <= 600, "{name} is too long");
        let has_no_budget = row.message.contains("surge: Singletons");
        let about_budgets = Reason::parse(row.reason()).unwrap().is_about_budgets() && !has_no_budget;
        assert!(!about_budgets || !row.budgets.is_empty(), "{name}");
        for budget in &row.budgets {
            let named = format!("shop/{budget}");
            assert!(!about_budgets || row.message.contains(&named), "{name} does not name {named}");
        }
        if row.outlook() == "WillClear" && row.explain != Explain::Verify {
            let nothing = row.remedy.starts_with("nothing to change") || row.reason() == "Protected";
            assert!(nothing, "{name} clears by itself: {}", row.remedy);
        }
    }
}

/// Returns a text without the brackets around examples.
fn example(text: &str) -> String {
    text.replace([EXAMPLE.0, EXAMPLE.1], "")
}

/// Returns the text between the heading of a reason and its example. It is edited in the page, and `make docs` keeps it.
fn explanation(reason: &str) -> &'static str {
    let section = PAGE.split(&format!("\n### {reason}\n")).nth(1).unwrap_or_default();
    section.split("\n**").next().unwrap_or_default()
}

/// Returns 0 for the worst outlook.
fn outlook_rank(row: &Row) -> usize {
    OUTLOOKS.iter().position(|outlook| format!("{outlook:?}") == row.outlook()).unwrap()
}

/// Returns the generated part of the page.
fn examples() -> String {
    let rows = rows::all().unwrap();
    let mut page = String::from("\nThe line after the arrow is the remedy, which says what to change.\n");
    for reason in Reason::ALL {
        let _ = write!(page, "\n### {reason}\n{}", explanation(reason.as_str()));
        // The example is the ordinary situation, if there is one, with the worst outlook.
        let of_reason = rows.values().filter(|row| row.reason() == reason.as_str());
        let row = of_reason.min_by_key(|row| (row.when.is_some(), outlook_rank(row))).unwrap();
        let when = row.when.as_ref().map_or_else(String::new, |when| format!(", {when}"));
        let (outlook, message, remedy) = (row.outlook(), example(&row.message), example(&row.remedy));
        let _ = write!(page, "\n**{outlook}**{when}\n\n> {message}\n>\n> → {remedy}\n");
    }
    page
}

#[test]
fn the_page_shows_the_messages() {
    let (before, rest) = PAGE.split_once(MADE.0).unwrap_or_else(|| panic!("no {}", MADE.0));
    let (now, after) = rest.split_once(MADE.1).unwrap_or_else(|| panic!("no {}", MADE.1));
    if std::env::var_os("MAKE_DOCS").is_some() {
        let page = [before, MADE.0, &examples(), MADE.1, after].concat();
        std::fs::write(harness::in_repository("docs/reasons.md"), page).unwrap();
        return;
    }
    assert!(now == examples(), "docs/reasons.md is not what e2e/reasons.yaml says: run make docs");
}

mod comparing {
    use super::*;

    fn row(message: &str) -> Row {
        Row {
            name: "BudgetExhausted/WillClear".to_owned(),
            when: None,
            budgets: vec!["web".to_owned()],
            message: message.to_owned(),
            remedy: "wait for ‹7d4f8-x2k1p›".to_owned(),
            kind: drainplan::api::RemedyKind::Wait,
            case: Some(1),
            unit: None,
            explain: Explain::Same,
        }
    }

    fn said(message: &str, remedy: Option<&str>) -> Said {
        Said {
            reason: "BudgetExhausted".to_owned(),
            outlook: "WillClear".to_owned(),
            budgets: vec!["web".to_owned()],
            message: message.to_owned(),
            remedy: remedy.map(str::to_owned),
        }
    }

    #[test]
    fn an_example_fits_any_text_of_its_kind() {
        let row = row("web-‹7d4f8-x2k1p› of ‹3› since ‹2026-12-01T10:00:00Z›: “‹some words›”.");
        let fits = |message: &str| row.compare(&said(message, Some("wait for 99-z"))).is_ok();
        assert!(fits("web-99-z of 12 since 2027-01-01T00:00:01Z: “others, or so”."));
        assert!(!fits("web-99-z of many since 2027-01-01T00:00:01Z: “others, or so”."));
        assert!(!fits("web-99-z of 12 since yesterday: “others, or so”."));
        assert!(!fits("web-99-z of 12 since 2027-01-01T00:00:01Z: “others, or” so”."));
        assert!(!fits("web-99 z of 12 since 2027-01-01T00:00:01Z: “others, or so”."));
        assert!(
            !fits("web-98-z of 12 since 2027-01-01T00:00:01Z: “others, or so”."),
            "another pod in the remedy"
        );
        assert!(!fits("web-99-z of 12 since 2027-01-01T00:00:01Z: “others, or so”. And more."));
    }

    #[test]
    fn the_remedy_may_follow_the_message() {
        assert_eq!(row("Web waits.").differs(&said("Web waits. Wait for abc-1", None)), None);
        assert!(row("Web waits.").differs(&said("Web waits. Hurry", None)).is_some());
        assert!(row("Web waits.").differs(&said("Web waits.", None)).is_some());
    }

    #[test]
    fn every_part_of_a_message_is_compared() {
        let (row, right) = (row("Web waits."), said("Web waits.", Some("wait for abc-1")));
        assert_eq!(row.compare(&right), Ok(()));
        for wrong in [
            Said { reason: "BudgetStale".to_owned(), ..right.clone() },
            Said { outlook: "MayClear".to_owned(), ..right.clone() },
            Said { budgets: Vec::new(), ..right.clone() },
            Said { message: "Web rests.".to_owned(), ..right.clone() },
            Said { remedy: Some("hurry".to_owned()), ..right.clone() },
        ] {
            assert!(row.compare(&wrong).is_err(), "{wrong:?}");
        }
    }
}
