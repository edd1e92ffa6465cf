//! The reasons, from the comments of their enums, and the examples of `e2e/reasons.yaml`.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use drainplan_model::api::Reason;
use harness::rows::{self, EXAMPLE, Row};

use super::markdown;

/// The worst comes first.
const OUTLOOKS: [&str; 3] = ["NeverClears", "MayClear", "WillClear"];

pub fn in_order<'a>(kind: &str, all: impl IntoIterator<Item = (&'a str, &'a str)>) -> String {
    markdown::table(
        [kind, "meaning"],
        all.into_iter().map(|(name, text)| [format!("`{name}`"), markdown::of(text)]),
    )
}

pub fn by_name<'a>(kind: &str, all: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    in_order(kind, all.collect::<BTreeSet<_>>())
}

pub fn of_pods() -> String {
    let rows = rows::all().unwrap();
    let describe = |reason: &Reason| {
        let is_known = |outlook: &&str| {
            rows.values().any(|row| row.reason() == reason.as_str() && row.outlook() == *outlook)
        };
        let outlooks: Vec<&str> = OUTLOOKS.into_iter().filter(is_known).collect();
        [
            format!("[`{reason}`](#{})", reason.as_str().to_lowercase()),
            markdown::of(reason.meaning()),
            outlooks.join(", "),
        ]
    };
    markdown::table(["reason of a pod", "meaning", "possible outlooks"], Reason::ALL.iter().map(describe))
}

/// Gives each reason of a pod its section. The text between the heading and the example is edited in the page, and stays.
pub fn examples(page: &str) -> String {
    let rows = rows::all().unwrap();
    let mut text = String::new();
    for reason in Reason::ALL {
        let heading = format!("\n### {reason}\n");
        let explanation = page.split(&heading).nth(1).and_then(|section| section.split("\n**").next());
        // The example is the ordinary situation, if there is one, with the worst outlook.
        let rank =
            |row: &&Row| (row.when.is_some(), OUTLOOKS.iter().position(|outlook| *outlook == row.outlook()));
        let row = rows.values().filter(|row| row.reason() == reason.as_str()).min_by_key(rank);
        let row = row.unwrap_or_else(|| panic!("e2e/reasons.yaml has no row for {reason}"));
        let when = row.when.as_ref().map_or_default(|when| format!(", {when}"));
        let [message, remedy] =
            [&row.message, &row.remedy].map(|text| text.replace([EXAMPLE.0, EXAMPLE.1], ""));
        text.extend([&heading, explanation.unwrap_or_default()]);
        write!(text, "\n**{}**{when}\n\n> {message}\n>\n> → {remedy}\n", row.outlook()).unwrap();
    }
    text
}
