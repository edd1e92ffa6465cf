//! Prints the output of a command.

use std::io::{IsTerminal as _, Write as _};
use std::process::ExitCode;

use anyhow::Context as _;
use drainplan_model::api::{visible, visible_json, visible_line};
use serde::Serialize;

use super::screen::around;
use crate::cli::args::Format;
use crate::controller::process::log::VisibleFields;

/// The exit status of a command that has printed its output.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    Success = 0,
    /// The output reports an error.
    Error = 1,
    /// Waiting alone does not help.
    Blocked = 3,
}

/// The output of a command, and its exit status.
pub struct Outcome {
    text: String,
    exit: Exit,
    /// Whether the text goes to the standard error if the standard output is a closed pipe.
    must_be_seen: bool,
}

impl Outcome {
    /// Creates a successful outcome.
    pub fn success(text: String) -> Self {
        Self { text, exit: Exit::Success, must_be_seen: false }
    }
    /// Creates the outcome of a command that has said why it cannot succeed.
    pub fn blocked() -> Self {
        Self { text: String::new(), exit: Exit::Blocked, must_be_seen: false }
    }
    /// Returns the text to print.
    pub fn text(&self) -> &str {
        &self.text
    }
    /// Returns the exit status.
    #[cfg(test)]
    pub fn exit(&self) -> Exit {
        self.exit
    }
    /// Returns the same text with the exit status of an error.
    pub fn failed(self) -> Self {
        Self { exit: Exit::Error, ..self }
    }
    /// Returns the same outcome, for a text that the user needs even if the reader of a pipe has ended.
    pub fn must_be_seen(self) -> Self {
        Self { must_be_seen: true, ..self }
    }
    /// Removes the text, because it was printed already.
    pub fn printed(self) -> Self {
        Self { text: String::new(), ..self }
    }
    /// Creates the outcome of a page for a browser.
    pub fn page(text: String, exit: Exit) -> Self {
        Self { text, exit, must_be_seen: false }
    }
    /// Formats a report.
    pub fn of<T: Serialize>(
        format: Format,
        report: &T,
        exit: Exit,
        table: impl FnOnce() -> String,
    ) -> anyhow::Result<Self> {
        let text = match format {
            Format::Table | Format::Wide | Format::Html | Format::Markdown => visible(&table()).into_owned(),
            Format::Json => {
                let json = serde_json::to_string_pretty(report).context("cannot write the report as JSON")?;
                visible_json(&json).into_owned() + "\n"
            }
            // YAML escapes control characters, but not those that reverse the direction of writing.
            Format::Yaml => {
                visible(&serde_saphyr::to_string(report).context("cannot write the report as YAML")?)
                    .into_owned()
            }
        };
        Ok(Self { text, exit, must_be_seen: false })
    }
}

/// Prints an outcome. A closed pipe is not an error.
pub fn print(outcome: &Outcome) -> ExitCode {
    let code = ExitCode::from(outcome.exit as u8);
    let mut out = std::io::stdout().lock();
    match out.write_all(outcome.text.as_bytes()).and_then(|()| out.flush()) {
        Ok(()) => code,
        Err(error) if error.kind() == std::io::ErrorKind::BrokenPipe => {
            if outcome.must_be_seen {
                say_on_stderr(&outcome.text);
            }
            code
        }
        Err(error) => {
            eprintln!("error: cannot write the output: {error}");
            ExitCode::from(1)
        }
    }
}

/// Tells the user what happens. The standard output has nothing else if the result is a table.
pub fn say(format: Format, text: &str) {
    let text = visible(text);
    if text.is_empty() {
        return;
    }
    let written = around(|| match format {
        Format::Table | Format::Wide | Format::Html | Format::Markdown => {
            std::io::stdout().lock().write_all(text.as_bytes())
        }
        Format::Json | Format::Yaml => std::io::stderr().lock().write_all(text.as_bytes()),
    });
    // The command goes on when nobody reads any more.
    drop(written);
}

/// Tells the user something before the report, which alone is on the standard output.
pub fn say_on_stderr(text: &str) {
    let mut out = std::io::stderr().lock();
    // An error on a closed output cannot be reported anywhere.
    let _ = out.write_all(visible(text).as_bytes()).and_then(|()| out.flush());
}

/// Prints a warning to the standard error.
pub fn warn(warning: &str) {
    let line = format!("warning: {}", visible_line(warning));
    let width = console::Term::stderr().size_checked().map_or(usize::MAX, |(_, columns)| columns.into());
    around(|| say_on_stderr(&super::table::fitted(&line, width)));
}

/// Shows the log on the standard error: with `-v` 4 or 5 each step, from 6 on each request. Problems with credentials are always shown.
pub fn start_log(verbosity: u32) {
    let filter = match verbosity {
        0..4 => "drainplan::controller::transport::connection=warn",
        4..6 => "drainplan=debug",
        6.. => "drainplan=trace",
    };
    let log = tracing_subscriber::fmt().log_internal_errors(false).with_env_filter(filter);
    log.with_writer(std::io::stderr).with_ansi(false).with_target(false).fmt_fields(VisibleFields).init();
}

/// Asks on the terminal whether to go on.
pub fn confirm(question: &str) -> anyhow::Result<bool> {
    anyhow::ensure!(
        std::io::stdin().is_terminal(),
        "the standard input is not a terminal, so nobody can be asked: add --yes to make these changes"
    );
    // What was typed before the question is no answer to it.
    #[cfg(unix)]
    rustix::termios::tcflush(std::io::stdin(), rustix::termios::QueueSelector::IFlush)
        .context("cannot discard what was typed before the question")?;
    write!(std::io::stderr(), "{} [y/N] ", visible_line(question))?;
    let mut answer = String::new();
    std::io::stdin().read_line(&mut answer).context("cannot read the answer")?;
    Ok(matches!(answer.trim().to_lowercase().as_str(), "y" | "yes"))
}
