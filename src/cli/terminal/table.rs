//! Tables with aligned columns, and sentences below the rows that they explain.

use drainplan_model::api::words::MAX_NAMES;
use drainplan_model::api::{ClusterFlags, Remedy, visible_line};
use unicode_width::UnicodeWidthStr as _;

/// The most columns for sentences.
const MAX_WIDTH: usize = 120;
/// The fewest columns for sentences.
pub const MIN_WIDTH: usize = 60;

/// Returns the width for sentences: `COLUMNS` or that of the terminal, at most 120.
pub fn width() -> usize {
    let columns = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
    let columns =
        columns.or_else(|| console::Term::stdout().size_checked().map(|(_, columns)| columns.into()));
    columns.map_or(MAX_WIDTH, width_for)
}

/// Returns the width in a terminal. Tables fold their last columns below [`MAX_WIDTH`], so only a very wide terminal gets that.
pub fn width_for(columns: usize) -> usize {
    if columns >= 180 { MAX_WIDTH } else { columns.min(MAX_WIDTH - 1) }
}

/// Formats names for a cell: `web,api,db +2`, or a dash.
pub fn names(names: &[String]) -> String {
    let (shown, more) = names.split_at(names.len().min(MAX_NAMES));
    match (shown.join(","), more.len()) {
        (shown, 0) if shown.is_empty() => "-".to_owned(),
        (shown, 0) => shown,
        (shown, more) => format!("{shown} +{more}"),
    }
}

/// Rows of cells, with sentences between them.
pub struct Table {
    header: Vec<&'static str>,
    lines: Vec<Line>,
    width: usize,
}

enum Line {
    Row(Vec<String>),
    Sentence {
        mark: &'static str,
        text: String,
    },
    /// A sentence of at most `most` lines; `whole` says where the full text is.
    Shortened {
        mark: &'static str,
        text: String,
        most: usize,
        whole: String,
    },
    /// A command to copy: one line, however long.
    Command(String),
    Blank,
}

impl Table {
    pub fn new(header: &[&'static str], width: usize) -> Self {
        Self { header: header.to_vec(), lines: Vec::new(), width: width.max(MIN_WIDTH) }
    }

    pub fn row(&mut self, cells: Vec<String>) {
        let cells = cells.into_iter().map(|cell| visible_line(&cell).into_owned()).collect();
        self.lines.push(Line::Row(cells));
    }
    /// Adds a sentence about the rows above it.
    pub fn sentence(&mut self, text: &str) {
        self.lines.push(Line::Sentence { mark: "  ", text: text.to_owned() });
    }
    /// Adds a sentence that says what to do.
    pub fn remedy(&mut self, text: &str) {
        self.lines.push(Line::Sentence { mark: "→ ", text: text.to_owned() });
    }
    /// Adds a sentence of at most `most` lines; `whole` says where the full text is.
    pub fn shortened(&mut self, mark: &'static str, text: &str, most: usize, whole: &str) {
        self.lines.push(Line::Shortened { mark, text: text.to_owned(), most, whole: whole.to_owned() });
    }
    /// Adds a command that says what to do. It stays in one line, so that it can be copied.
    pub fn command(&mut self, text: String) {
        self.lines.push(Line::Command(text));
    }
    /// Adds a remedy with its command.
    pub fn step(&mut self, remedy: &Remedy, flags: &ClusterFlags) {
        self.remedy(&remedy.text);
        self.command_of(remedy, flags);
    }
    pub fn command_of(&mut self, remedy: &Remedy, flags: &ClusterFlags) {
        self.lines.extend(remedy.command.as_ref().and_then(|command| command.line(flags)).map(Line::Command));
    }
    pub fn blank(&mut self) {
        self.lines.push(Line::Blank);
    }
    /// Returns how many columns fit a narrow terminal. The other cells go below their row. A pipe gets all columns.
    fn fitting_columns(&self, widths: &[usize]) -> usize {
        if self.width >= MAX_WIDTH {
            return widths.len();
        }
        let fits = |columns: &usize| {
            widths.iter().take(*columns).map(|width| width + 3).sum::<usize>() <= self.width + 3
        };
        (1..=widths.len()).rfind(fits).unwrap_or(1)
    }

    /// Formats the table. Without rows it has no header.
    pub fn render(&self) -> String {
        let rows: Vec<&Vec<String>> = self
            .lines
            .iter()
            .filter_map(|line| match line {
                Line::Row(cells) => Some(cells),
                _ => None,
            })
            .collect();
        let mut widths: Vec<usize> = self
            .header
            .iter()
            .enumerate()
            .map(|(at, name)| {
                let cells = rows.iter().filter_map(|row| row.get(at)).map(|cell| cell.width());
                cells.chain([name.width()]).max().unwrap_or_default()
            })
            .collect();
        widths.truncate(self.fitting_columns(&widths));
        let mut text = String::new();
        if !rows.is_empty() {
            text += &aligned(self.header.iter().copied(), &widths);
        }
        for line in &self.lines {
            match line {
                Line::Row(cells) => {
                    text += &aligned(cells.iter().map(String::as_str), &widths);
                    let rest = self
                        .header
                        .iter()
                        .zip(cells)
                        .skip(widths.len())
                        .filter(|(_, cell)| !["", "-"].contains(&cell.as_str()));
                    let rest: Vec<String> =
                        rest.map(|(name, cell)| format!("{}: {cell}", name.to_lowercase())).collect();
                    text += &marked("  ", &lines_of(&rest.join(", "), self.width.saturating_sub(4)));
                }
                Line::Sentence { mark, text: sentence } => {
                    text += &marked(mark, &lines_of(sentence, self.width.saturating_sub(4)));
                }
                Line::Shortened { mark, text: sentence, most, whole } => {
                    let lines = lines_of(sentence, self.width.saturating_sub(4));
                    text += &marked(mark, &first(lines, *most, whole));
                }
                Line::Command(command) => text.extend(["  → ", &visible_line(command), "\n"]),
                Line::Blank => text.push('\n'),
            }
        }
        text
    }
}

/// Formats a row, with three spaces between cells as kubectl has them.
fn aligned<'c>(cells: impl Iterator<Item = &'c str>, widths: &[usize]) -> String {
    let padded: Vec<String> = cells.zip(widths).map(|(cell, width)| padded(cell, *width)).collect();
    format!("{}\n", padded.join("   ").trim_end())
}

/// Appends spaces up to a width.
pub fn padded(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}

/// Indents lines. The first one starts with the mark.
pub fn marked(mark: &str, lines: &[String]) -> String {
    let marks = std::iter::once(mark).chain(std::iter::repeat("  "));
    lines.iter().zip(marks).flat_map(|(line, mark)| ["  ", mark, line, "\n"]).collect()
}

/// Returns the first lines, and where the full text is. It does not end within a broken word.
pub fn first(mut lines: Vec<String>, most: usize, whole: &str) -> Vec<String> {
    if lines.len() > most {
        lines.truncate(most.saturating_sub(1));
        let ended = lines.iter().rposition(|line| !line.ends_with('\\'));
        lines.truncate(ended.map_or(lines.len(), |at| at + 1));
        lines.push(format!("… ({whole})"));
    }
    lines
}

/// Wraps a text like [`lines_of`], and ends its last line.
pub fn paragraph(text: &str, width: usize) -> String {
    lines_of(text, width).join("\n") + "\n"
}

/// Ends a line, and wraps it only if a narrow terminal would break it.
pub fn fitted(line: &str, width: usize) -> String {
    if line.width() <= width || width >= MAX_WIDTH { format!("{line}\n") } else { paragraph(line, width) }
}

/// Wraps a text at words. A word that is too long is broken, and a backslash marks the break, which textwrap cannot do.
pub fn lines_of(text: &str, width: usize) -> Vec<String> {
    let width = width.max(3);
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let word = visible_line(word);
        match lines.last_mut() {
            Some(line) if line.width() + 1 + word.width() <= width => {
                line.push(' ');
                line.push_str(&word);
            }
            _ => lines.extend(broken(&word, width)),
        }
    }
    lines
}

fn broken(word: &str, width: usize) -> Vec<String> {
    let mut left = word;
    let mut lines = Vec::new();
    while left.width() > width {
        let ends = left.char_indices().map(|(at, _)| at).chain([left.len()]).skip(1);
        // A character is at most two cells wide, and a line has room for two: something always fits.
        let fits = |end: &usize| left.get(..*end).is_some_and(|part| part.width() < width);
        let first = left.chars().next().map_or(left.len(), char::len_utf8);
        let (line, rest) = left.split_at(ends.take_while(fits).last().unwrap_or(first));
        lines.push(format!("{line}\\"));
        left = rest;
    }
    lines.push(left.to_owned());
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn aligns_columns_and_wraps_sentences() {
        let mut table = Table::new(&["NAMESPACE", "POD"], 60);
        table.row(vec!["shop".into(), "wéb-0".into()]);
        table.row(vec!["a-longer-namespace".into(), "x".into()]);
        table.sentence("PDB shop/web allows no eviction now: expected 3, healthy 2, desired 2.");
        table.remedy("repair web-2");
        table.blank();
        table.sentence("Done.");
        let expected = "\
NAMESPACE            POD
shop                 wéb-0
a-longer-namespace   x
    PDB shop/web allows no eviction now: expected 3, healthy
    2, desired 2.
  → repair web-2

    Done.
";
        assert_eq!(table.render(), expected);
        assert_eq!(Table::new(&["A"], 60).render(), "");
    }

    #[test]
    fn puts_cells_below_their_row_in_a_narrow_terminal() {
        let mut table = Table::new(&["NODE", "PHASE", "REASON", "STAGE"], 60);
        let name = "n".repeat(45);
        table.row(vec![name.clone(), "Draining".into(), "-".into(), "Evicting".into()]);
        assert_eq!(table.render(), format!("{:48}PHASE\n{name}   Draining\n    stage: Evicting\n", "NODE"));
    }

    #[test]
    fn breaks_words_that_are_too_long() {
        let long = "x".repeat(80);
        let first = "x".repeat(55);
        let second = "x".repeat(25);
        let lines = lines_of(&format!("a {long} b"), 56);
        assert_eq!(marked("→ ", &lines), format!("  → a\n    {first}\\\n    {second} b\n"));
        let name = "worker-0.example.com";
        let lines = lines_of(name, 9);
        assert_eq!(lines, ["worker-0\\", ".example\\", ".com"]);
        assert_eq!(lines.concat().replace('\\', ""), name, "nothing is lost");
    }

    #[test]
    fn counts_wide_characters_as_two_columns() {
        let mut table = Table::new(&["POD", "NODE"], 60);
        table.row(vec!["名前".into(), "a".into()]);
        table.row(vec!["web".into(), "b".into()]);
        assert_eq!(table.render(), "POD    NODE\n名前   a\nweb    b\n");
        let message = "名前空間は凍結されています。".repeat(40);
        let lines = lines_of(&format!("denied: {message} ok"), 56);
        assert!(lines.len() > 15 && lines.iter().all(|line| line.width() <= 56), "{lines:?}");
        assert_eq!(lines.concat().replace(['\\', ' '], ""), format!("denied:{message}ok"), "nothing is lost");
        assert_eq!(lines_of("名前", 3), ["名\\", "前"]);
    }

    #[test]
    fn escapes_control_characters() {
        let mut table = Table::new(&["POD"], 60);
        table.row(vec!["web\u{1b}[2J\n".into()]);
        table.sentence("denied: \u{202e}evil\r\nnew\u{8}\u{0}nul");
        let expected = "POD\nweb<U+001B>[2J<U+000A>\n    denied: <U+202E>evil new<U+0008><U+0000>nul\n";
        assert_eq!(table.render(), expected);
    }

    #[test]
    fn shortens_texts_at_words() {
        let lines = |text: &str| first(lines_of(text, 9), 3, "look there");
        assert_eq!(lines("one two three four five"), ["one two", "three", "four five"]);
        assert_eq!(lines("one two three four five six"), ["one two", "three", "… (look there)"]);
        assert_eq!(lines("one worker-0.example.com six"), ["one", "… (look there)"]);
    }

    #[test]
    fn shows_three_names_in_a_cell() {
        let names = |count: usize| super::names(&(0..count).map(|n| format!("b{n}")).collect::<Vec<_>>());
        assert_eq!([names(0), names(1), names(3), names(5)], ["-", "b0", "b0,b1,b2", "b0,b1,b2 +2"]);
    }
}
