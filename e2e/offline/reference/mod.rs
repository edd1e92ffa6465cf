//! Generates the reference in the manual, and the table of the cases. `make generate` writes it, and otherwise the test fails if it is out of date.
//!
//! A page has the lines `<!-- generated: NAME -->` and `<!-- end -->` around each such part.

#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test says so by failing")]

mod cases;
mod commands;
mod fields;
mod labels;
mod markdown;
mod reasons;
mod values;

use std::fs;

use drainplan_model::api::{
    EventReason, Finding, NodeReason, NodeStage, ProblemReason, StallReason, WarningReason,
};
use harness::in_repository;

const BEGIN: &str = "<!-- generated: ";
const END: &str = "<!-- end -->";

/// Returns the part with this name. `page` is its page as it is now.
fn generate(name: &str, page: &str) -> String {
    macro_rules! meanings {
        ($kind:ty) => {
            <$kind>::ALL.iter().map(|it| (it.as_str(), it.meaning()))
        };
    }
    match name {
        "cases" => cases::table(&["shared!(", "alone!(", "own!("]),
        "slow cases" => cases::table(&["slow!("]),
        "commands" => commands::all(),
        "status" => fields::status(),
        "internal status" => fields::internal_status(),
        "phases of a plan" => fields::phases("/properties/phase"),
        "phases of a node" => fields::phases("/properties/nodes/items/properties/phase"),
        "reasons of pods" => reasons::of_pods(),
        "examples" => reasons::examples(page),
        "reasons of nodes" => reasons::by_name("reason of a node", meanings!(NodeReason)),
        "warnings" => reasons::by_name("warning", meanings!(WarningReason)),
        "problems" => reasons::by_name("reason of a problem", meanings!(ProblemReason)),
        "stalls" => reasons::by_name("reason", meanings!(StallReason)),
        "findings" => reasons::in_order("finding", meanings!(Finding)),
        "events" => reasons::in_order("reason", meanings!(EventReason)),
        "labels" => labels::table(),
        "values" => values::table(),
        "stages" => reasons::in_order("stage", meanings!(NodeStage)),
        _ => {
            let chapters: Vec<&str> = names(page).filter_map(|name| name.strip_prefix("spec ")).collect();
            fields::spec(
                name.strip_prefix("spec ").unwrap_or_else(|| panic!("no part is called {name}")),
                &chapters,
            )
        }
    }
}

fn names(page: &str) -> impl Iterator<Item = &str> {
    page.lines().filter_map(|line| line.strip_prefix(BEGIN)?.strip_suffix(" -->"))
}

fn regenerated(page: &str) -> String {
    let mut parts = page.split(BEGIN);
    let mut new = parts.next().unwrap().to_owned();
    for (name, part) in names(page).zip(parts) {
        let (_, after) = part.split_once(END).unwrap_or_else(|| panic!("the part {name} lacks {END}"));
        new.extend([BEGIN, name, " -->\n\n", generate(name, page).trim(), "\n\n", END, after]);
    }
    new
}

#[test]
fn the_reference_is_that_of_the_code() {
    let pages = ["chart", "commands", "drainplan", "labels", "reasons"];
    let pages = pages.map(|name| format!("docs/reference/{name}"));
    for name in pages.iter().map(String::as_str).chain(["e2e/cases/README"]) {
        let path = in_repository(&format!("{name}.md"));
        let page = fs::read_to_string(&path).unwrap();
        assert!(page.contains(BEGIN), "{name}.md has no generated part");
        let new = regenerated(&page);
        if std::env::var_os("GENERATE").is_some() {
            fs::write(path, new).unwrap();
        } else {
            assert!(
                page == new,
                "{name}.md is not what the code says: correct the comment in the code, and run make generate"
            );
        }
    }
}
