//! Turns a comment of the code into Markdown.

use std::fs;

use harness::in_repository;

/// Marks the names of fields, labels and flags as code, and makes a link of each page of the manual.
pub fn of(text: &str) -> String {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let parts = text.split('`').enumerate().map(|(at, part)| {
        if at % 2 == 1 {
            format!("`{part}`")
        } else {
            part.split(' ').map(word).collect::<Vec<_>>().join(" ")
        }
    });
    parts.collect::<String>().replace('|', "\\|")
}

fn word(word: &str) -> String {
    let start = word.trim_end_matches(['.', ',', ';', ':', ')', '"']);
    let core = start.trim_start_matches('(');
    let (before, after) = (&word[..start.len() - core.len()], &word[start.len()..]);
    match core.strip_prefix("docs/") {
        Some(target) => {
            // All generated pages are in the folder `reference`.
            let link =
                target.strip_prefix("reference/").map_or_else(|| format!("../{target}"), str::to_owned);
            format!("{before}[{}]({link}){after}", title(target))
        }
        None if is_code(core) => format!("{before}`{core}`{after}"),
        None => word.replace('<', "&lt;").replace('*', "\\*"),
    }
}

/// Whether a word is like `maxFailedNodes`, `timeouts.node`, `drainplan.dev/state` or `--force`.
fn is_code(word: &str) -> bool {
    let is_name = word.starts_with(|first: char| first.is_ascii_lowercase())
        && word.contains(|next: char| next.is_ascii_uppercase() || "./=".contains(next));
    is_name || word.starts_with("--")
}

/// Returns the heading that a link leads to.
fn title(target: &str) -> String {
    let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
    let page = fs::read_to_string(in_repository(&format!("docs/{file}"))).unwrap_or_default();
    let mut headings =
        page.lines().filter(|line| line.starts_with('#')).map(|line| line.trim_start_matches(['#', ' ']));
    let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
    let found = headings.find(|heading| anchor.is_empty() || letters(heading) == letters(anchor));
    found
        .unwrap_or_else(|| panic!("a comment in the code names docs/{target}, which does not exist"))
        .to_owned()
}

pub fn table<const N: usize>(header: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let lines = [header.join(" | "), ["---"; N].join(" | ")]
        .into_iter()
        .chain(rows.into_iter().map(|row| row.join(" | ")));
    lines.flat_map(|line| ["| ".to_owned(), line, " |\n".to_owned()]).collect()
}

#[test]
fn names_become_code_and_pages_become_links() {
    assert_eq!(
        of(
            "Set timeouts.node (or --force), as\n in `a.b c`. See docs/reference/drainplan.md#control-planes."
        ),
        "Set `timeouts.node` (or `--force`), as in `a.b c`. See [Control planes](drainplan.md#control-planes)."
    );
}
