//! The rows of e2e/reasons.yaml, and the diagram of phases in docs/reference/drainplan.md#phases.

#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::collections::BTreeSet;

use drainplan_model::api::{NodePhase, Reason};
use harness::rows::{self, Explain, Row, Said};

const STATES: &str = include_str!("../../docs/reference/drainplan.md");
const CASES: &str = include_str!("../cases/README.md");

#[test]
fn the_diagram_shows_all_transitions_of_a_node() {
    let chapter = STATES.split("\n## Phases\n").nth(1).unwrap();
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
fn every_row_has_a_case_and_a_short_remedy() {
    for (name, row) in rows::all().unwrap() {
        assert!(
            row.case.iter().all(|case| CASES.contains(&format!("[{case}]"))),
            "{name}: no case {:?}",
            row.case
        );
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

mod comparing {
    use super::*;

    fn row(message: &str) -> Row {
        Row {
            name: "BudgetExhausted/WillClear".to_owned(),
            when: None,
            budgets: vec!["web".to_owned()],
            message: message.to_owned(),
            remedy: "wait for ‹7d4f8-x2k1p›".to_owned(),
            kind: drainplan_model::api::RemedyKind::Wait,
            case: Some("drains".to_owned()),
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
