//! What a screen must know about its terminal and its cluster.

use drainplan_model::api::{ClusterFlags, Message, Wording};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::table;
use crate::cli::args::Global;

/// The lines of the smallest terminal. A pipe counts as one.
const MIN_HEIGHT: usize = 24;

/// How a screen is shown.
#[derive(Clone, Default)]
pub struct Layout {
    pub width: usize,
    /// The lines into which the screen has to fit; `None` shows all.
    pub height: Option<usize>,
    pub flags: ClusterFlags,
    pub is_ascii: bool,
    pub has_colour: bool,
    pub now: Timestamp,
    /// The time zone of the user; `None` is UTC.
    pub zone: Option<TimeZone>,
}

impl Layout {
    /// Returns the layout for plain text of any length.
    pub fn new(global: &Global) -> Self {
        let mut locales =
            ["LC_ALL", "LC_CTYPE", "LANG"].into_iter().filter_map(|name| std::env::var(name).ok());
        let locale = locales.find(|locale| !locale.is_empty());
        Self {
            width: table::width(),
            height: None,
            flags: ClusterFlags {
                kubectl: global.connection.cluster_flags(),
                helm: global.connection.helm_flags(),
            },
            is_ascii: locale.is_some_and(|locale| !locale.to_ascii_lowercase().contains("utf")),
            has_colour: false,
            now: Timestamp::now(),
            zone: TimeZone::try_system().ok(),
        }
    }

    /// Counts times from another instant, such as that of a dump.
    pub fn at(self, now: Timestamp) -> Self {
        Self { now, ..self }
    }

    /// Fits the screen into the terminal, above the line that names the cluster and the prompt.
    pub fn on_one_screen(self) -> Self {
        let rows = console::Term::stdout().size_checked().map_or(0, |(rows, _)| usize::from(rows));
        Self { height: Some(rows.max(MIN_HEIGHT) - 2), ..self }
    }

    /// Returns the layout for the next picture of a live view.
    pub fn live(&self, (width, height): (usize, usize), now: Timestamp) -> Self {
        Self { width: width.min(160), height: Some(height), has_colour: true, now, ..self.clone() }
    }

    /// Returns how times are written.
    pub fn wording(&self) -> Wording {
        Wording::new(self.zone.clone(), self.now)
    }

    /// Returns a message as one line.
    pub fn line(&self, message: &Message) -> String {
        let text = Message::from(self.wording().text(message));
        message.remedies.iter().cloned().fold(text, Message::with).line_for(&self.flags, usize::MAX)
    }

    /// Returns how many rows some lines take. The terminal wraps a long command.
    pub fn rows(&self, lines: &[String]) -> usize {
        lines.iter().map(|line| console::measure_text_width(line).div_ceil(self.width.max(1)).max(1)).sum()
    }

    /// Colours prose, and replaces its marks if the terminal lacks them. Each replacement is as wide as its mark.
    pub fn paint(&self, style: &console::Style, text: &str) -> String {
        let ascii = |mark| match mark {
            '✓' => '+',
            '✗' => 'x',
            '→' | '▸' => '>',
            '·' => '-',
            '█' => '#',
            '░' => '.',
            '…' => '~',
            '“' | '”' => '"',
            other => other,
        };
        let text = if self.is_ascii { text.chars().map(ascii).collect() } else { text.to_owned() };
        if self.has_colour { style.apply_to(text).to_string() } else { text }
    }
}
