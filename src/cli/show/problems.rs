//! Problems on a terminal: a mark and one line for each, then its details and its next steps. Only prose is wrapped or shortened.

use console::Style;
use drainplan_model::api::words::capitalized;
use drainplan_model::api::{Message, Problem, ProblemSeverity, Remedy, Wording, visible_line};

use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::table::lines_of;

/// The lines that a text keeps when room is short.
const FEW_LINES: usize = 2;

/// How much of a problem is shown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Extent {
    Nothing,
    Head,
    /// The head and the remedies.
    Steps,
    Whole,
}

/// Writes the lines of one screen.
pub struct Pen<'a> {
    pub layout: &'a Layout,
    pub wording: Wording,
}

/// The lines of the problems that have found room.
pub struct Fitted {
    pub lines: Vec<String>,
    pub hidden: usize,
    pub is_whole: bool,
}

/// The mark of what was not read.
const UNKNOWN: &str = "? ";

/// Returns the mark and the colour of a severity.
pub fn mark(severity: ProblemSeverity) -> (&'static str, Style) {
    match severity {
        ProblemSeverity::Error => ("✗ ", Style::new().red()),
        ProblemSeverity::Warning => ("! ", Style::new().yellow()),
        ProblemSeverity::Info => ("i ", Style::new()),
    }
}

/// Ends each line.
pub fn text_of(lines: &[String]) -> String {
    lines.iter().flat_map(|line| [line, "\n"]).collect()
}

impl Pen<'_> {
    /// Wraps prose behind a mark.
    pub fn prose(&self, mark: &str, style: &Style, text: &str) -> Vec<String> {
        self.behind(mark, style, &lines_of(text, self.width_behind(mark)))
    }

    /// Wraps prose behind a mark, and cuts it after `most` lines.
    pub fn cut_prose(&self, mark: &str, style: &Style, text: &str, most: usize) -> Vec<String> {
        let whole = self.prose(mark, style, text);
        if whole.len() <= most {
            return whole;
        }
        let mut lines = lines_of(text, self.width_behind(mark).saturating_sub(2));
        lines.truncate(most);
        if let Some(last) = lines.last_mut() {
            last.push_str(" …");
        }
        self.behind(mark, style, &lines)
    }

    fn width_behind(&self, mark: &str) -> usize {
        self.layout.width.saturating_sub(mark.chars().count())
    }

    /// Puts a mark before the first line, and indents the others as far.
    fn behind(&self, mark: &str, style: &Style, lines: &[String]) -> Vec<String> {
        let indent = mark.chars().count();
        let marks = std::iter::once(mark).chain(std::iter::repeat(""));
        lines
            .iter()
            .zip(marks)
            .map(|(line, mark)| self.layout.paint(style, &format!("{mark:indent$}{line}")))
            .collect()
    }

    /// Returns a step. Its command and its YAML are not wrapped, so that they can be pasted.
    pub fn remedy(&self, remedy: &Remedy) -> Vec<String> {
        let command = remedy.command.as_ref().and_then(|command| command.line(&self.layout.flags));
        if remedy.text.is_empty()
            && let Some(command) = &command
        {
            return vec![format!("{}{command}", self.layout.paint(&Style::new(), "  → "))];
        }
        let goes_on = command.is_some() || !remedy.lines.is_empty();
        let text = capitalized(&self.wording.words(&remedy.text)) + if goes_on { ":" } else { "" };
        let mut lines = self.prose("  → ", &Style::new(), &text);
        lines.extend(remedy.lines.iter().map(|line| format!("    {}", visible_line(line))));
        lines.extend(command.map(|command| format!("    {command}")));
        lines
    }

    fn problem(&self, problem: &Problem, extent: Extent) -> Vec<String> {
        if extent == Extent::Nothing {
            return Vec::new();
        }
        let (mark, style) = mark(problem.severity);
        let text = self.wording.text(&problem.message);
        let summary = self.wording.words(&problem.summary);
        let head: &str = if summary.is_empty() { &text } else { &summary };
        let mut lines = if extent == Extent::Whole {
            self.prose(mark, &style, head)
        } else {
            self.cut_prose(mark, &style, head, FEW_LINES)
        };
        if extent == Extent::Whole && !summary.is_empty() {
            lines.extend(self.prose("  ", &Style::new(), &text));
        }
        if extent >= Extent::Steps {
            lines.extend(problem.message.remedies.iter().flat_map(|remedy| self.remedy(remedy)));
        }
        lines
    }

    /// Returns all of some problems.
    pub fn all(&self, problems: &[Problem]) -> String {
        text_of(&problems.iter().flat_map(|it| self.problem(it, Extent::Whole)).collect::<Vec<_>>())
    }

    /// Returns what was not read, and how to supply it.
    pub fn unknown(&self, problems: &[Problem]) -> String {
        let lines = problems.iter().flat_map(|Problem { message, .. }| {
            let text = self.prose(UNKNOWN, &Style::new(), &self.wording.text(message));
            text.into_iter().chain(message.remedies.iter().flat_map(|remedy| self.remedy(remedy)))
        });
        text_of(&lines.collect::<Vec<_>>())
    }

    /// Returns all of an impact that the plugin has computed, with each object that suffers.
    pub fn with_all_objects(&self, impact: &[Problem]) -> String {
        let mut impact = impact.to_vec();
        for problem in impact.iter_mut().filter(|problem| !problem.objects.is_empty()) {
            let remedies = std::mem::take(&mut problem.message.remedies);
            problem.message = remedies.into_iter().fold(problem.objects.join(", ").into(), Message::with);
        }
        self.all(&impact)
    }

    /// Fits problems, of which the worst comes first, into so many rows. The first one always keeps its steps.
    pub fn fit(&self, problems: &[Problem], room: usize) -> Fitted {
        let mut blocks: Vec<Vec<String>> =
            problems.iter().map(|it| self.problem(it, Extent::Whole)).collect();
        let mut rows: usize = blocks.iter().map(|block| self.layout.rows(block)).sum();
        let is_whole = rows <= room;
        let mut hidden = 0;
        // Each pass takes something from the errors or from the others, the last problem first.
        let passes = [
            (false, Extent::Head),
            (true, Extent::Steps),
            (false, Extent::Nothing),
            (true, Extent::Head),
            (true, Extent::Nothing),
        ];
        for (of_errors, extent) in passes {
            let others = problems.iter().zip(&mut blocks).skip(usize::from(extent < Extent::Steps));
            for (problem, block) in others.rev().filter(|(problem, _)| problem.is_error() == of_errors) {
                if rows > room {
                    let longer = std::mem::replace(block, self.problem(problem, extent));
                    rows = rows + self.layout.rows(block) - self.layout.rows(&longer);
                    hidden += usize::from(extent == Extent::Nothing);
                }
            }
        }
        Fitted { lines: blocks.concat(), hidden, is_whole }
    }
}
