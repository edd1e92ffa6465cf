//! A report as Markdown or HTML. Each text stays text, because names and messages come from the cluster.

use drainplan_model::api::visible_line;

/// The style sheet of the page.
pub const STYLE: &str = include_str!("page.css");

/// A part of a report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Block {
    Title(String),
    Heading(String),
    Note(String),
    Table(&'static [&'static str], Vec<Vec<String>>),
    Problem { is_error: bool, lead: String, text: String, steps: Vec<Step> },
}

/// A remedy, and its command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    pub text: String,
    pub command: Option<String>,
}

/// Returns the content of a page.
#[must_use]
pub fn html(blocks: &[Block]) -> String {
    let tag = |name: &str, text: &str| format!("<{name}>{}</{name}>", escape(text));
    let block = |block: &Block| match block {
        Block::Title(text) => tag("h1", text),
        Block::Heading(text) => tag("h2", text),
        Block::Note(text) => paragraph("note", text),
        Block::Table(header, rows) => table(
            "pools",
            header,
            &Vec::from_iter(rows.iter().map(|row| row.iter().map(|cell| escape(cell)).collect())),
        ),
        Block::Problem { is_error, lead, text, steps } => {
            let step = |Step { text, command }: &Step| {
                format!(
                    "<li>{}{}</li>",
                    escape(text),
                    command.as_ref().map_or_default(|line| tag("pre", line))
                )
            };
            let class = if *is_error { " class=\"bad\"" } else { "" };
            let steps: String = steps.iter().map(step).collect();
            format!(
                "<div class=\"problem\"><p><strong{class}>{}</strong> {}</p><ul>{steps}</ul></div>",
                escape(lead),
                escape(text)
            )
        }
    };
    blocks.iter().map(|it| block(it).trim_end().to_owned() + "\n").collect()
}

/// Returns a page with this content.
#[must_use]
pub fn page_with(title: &str, body: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n\
         <title>{}: forecast</title>\n<style>\n{STYLE}</style>\n<main>\n{body}</main>\n</html>\n",
        escape(title),
    )
}

pub(super) fn paragraph(class: &str, text: &str) -> String {
    format!("<p{}>{}</p>\n", of_class(class), escape(text))
}

/// Returns a table whose cells are HTML already.
pub(super) fn table(class: &str, header: &[&str], rows: &[Vec<String>]) -> String {
    let rows = rows.iter().map(|cells| format!("<tr><td>{}</td></tr>\n", cells.join("</td><td>")));
    format!(
        "<table{}>\n<tr><th>{}</th></tr>\n{}</table>\n",
        of_class(class),
        header.join("</th><th>"),
        String::from_iter(rows)
    )
}

fn of_class(class: &str) -> String {
    if class.is_empty() { String::new() } else { format!(" class=\"{class}\"") }
}

pub(super) fn escape(text: &str) -> String {
    visible_line(text).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// Returns a document in the Markdown of GitHub and GitLab.
#[must_use]
pub fn markdown(blocks: &[Block]) -> String {
    let block = |block: &Block| match block {
        Block::Title(text) => format!("# {}\n", inline(text)),
        Block::Heading(text) => format!("## {}\n", inline(text)),
        Block::Note(text) => inline(text) + "\n",
        Block::Table(header, rows) => {
            let row = |cells: Vec<String>| format!("| {} |\n", cells.join(" | "));
            let cell = |text: &String| inline(text).replace('|', "\\|");
            let rows: String = rows.iter().map(|cells| row(cells.iter().map(cell).collect())).collect();
            format!("| {} |\n|{}\n{rows}", header.join(" | "), " --- |".repeat(header.len()))
        }
        Block::Problem { lead, text, steps, .. } => {
            let step = |Step { text, command }: &Step| {
                let command =
                    command.as_ref().map(|line| format!("  {0}\n  {line}\n  {0}\n", fence(line, 3)));
                format!("- {}\n{}", inline(text), command.unwrap_or_default())
            };
            let steps: String = steps.iter().map(step).collect();
            format!(
                "**{}** {}\n{}{steps}",
                inline(lead),
                inline(text),
                if steps.is_empty() { "" } else { "\n" }
            )
        }
    };
    blocks.iter().map(block).collect::<Vec<_>>().join("\n")
}

/// Writes each word as code that could be markup, a link, a mention, a reference to an issue or an emoji.
fn inline(text: &str) -> String {
    let word = |word: &str| {
        let is_markup = |letter: char| letter.is_ascii_punctuation() && !".,:;/%()'\"=+-?".contains(letter);
        // A colon inside a word may be that of a scheme or of an emoji, except in a time of day.
        let has_colon = word.trim_end_matches(':').contains(':') && word.contains(char::is_alphabetic);
        if word == "!" || !(word.contains(is_markup) || has_colon || word.to_lowercase().contains("www.")) {
            return word.to_owned();
        }
        let (core, end) = word.split_at(word.trim_end_matches(['.', ',']).len());
        let space = if core.contains('`') { " " } else { "" };
        format!("{0}{space}{core}{space}{0}{end}", fence(core, 1))
    };
    visible_line(text).split_whitespace().map(word).collect::<Vec<_>>().join(" ")
}

/// Returns more backticks than a text has in a row.
fn fence(text: &str, least: usize) -> String {
    let longest = text.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    "`".repeat(least.max(longest + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn foreign_text_is_no_markup() {
        let foreign = "<b>x</b> [a](b) *b* @all #1 https://e.example www.e.example :tada: a|b `c`\n# d";
        let step = Step { text: foreign.to_owned(), command: Some("kubectl get '```<i>'".to_owned()) };
        let blocks = [
            Block::Table(&["Pool"], vec![vec!["a|b".to_owned()]]),
            Block::Problem {
                is_error: true,
                lead: "PDB shop/web-1 blocks it.".to_owned(),
                text: "At 10:30: 50%".to_owned(),
                steps: vec![step],
            },
        ];
        assert_eq!(
            markdown(&blocks),
            "| Pool |\n| --- |\n| `a\\|b` |\n\n**PDB shop/web-1 blocks it.** At 10:30: 50%\n\n\
             - `<b>x</b>` `[a](b)` `*b*` `@all` `#1` `https://e.example` `www.e.example` `:tada:` `a|b` `` `c`<U+000A># `` d\n  \
             ````\n  kubectl get '```<i>'\n  ````\n"
        );
        let page = html(&blocks);
        assert!(page.contains("&lt;b&gt;x") && !page.contains("<b>") && !page.contains("<i>"), "{page}");
    }
}
