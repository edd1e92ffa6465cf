//! Draws on a terminal: lines that replace each other, and a spinner. Both keep the cursor and the main screen, so any end of the
//! process leaves the terminal in order.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;

use console::Term;
use drainplan_model::api::visible_line;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use tracing::level_filters::LevelFilter;

use crate::cli::args::Format;

/// Work that takes less time gets no spinner.
const SPINNER_DELAY: Duration = Duration::from_millis(500);

/// The lines that are on the terminal now.
static SHOWN: Mutex<Option<ProgressBar>> = Mutex::new(None);

fn show(lines: Option<ProgressBar>) -> Option<ProgressBar> {
    std::mem::replace(&mut SHOWN.lock().unwrap_or_else(PoisonError::into_inner), lines)
}

/// Prints something that stays: above the view or the spinner, if there is one.
pub fn around<T>(print: impl FnOnce() -> T) -> T {
    let shown = SHOWN.lock().unwrap_or_else(PoisonError::into_inner).clone();
    match shown {
        Some(lines) => lines.suspend(print),
        None => print(),
    }
}

/// Whether a terminal can move its cursor, and no log writes between the lines.
fn can_redraw(term: &Term) -> bool {
    term.is_term()
        && LevelFilter::current() <= LevelFilter::WARN
        && std::env::var("TERM").as_deref() != Ok("dumb")
}

/// `ProgressDrawTarget::stdout` would show nothing at all with `NO_COLOR`.
fn lines_on(term: &Term, template: &str) -> ProgressBar {
    let lines = ProgressBar::with_draw_target(None, ProgressDrawTarget::term_like(Box::new(term.clone())));
    lines.with_style(
        ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_spinner()),
    )
}

/// The live view on the standard output. It is removed with this value.
pub struct Screen {
    term: Term,
    lines: ProgressBar,
    /// Rows and columns at the last drawing.
    size: (u16, u16),
}

impl Screen {
    /// Returns a screen if the output is a table on a terminal.
    pub fn open(format: Format) -> Option<Self> {
        let term = Term::buffered_stdout();
        if format != Format::Table || !can_redraw(&term) {
            return None;
        }
        let lines = lines_on(&term, "{msg}");
        show(Some(lines.clone()));
        Some(Self { size: term.size(), term, lines })
    }

    /// Replaces the lines. `frame` gets the width and the height that they may have.
    pub fn draw(&mut self, frame: impl FnOnce((usize, usize)) -> Vec<String>) {
        let (rows, columns) = self.term.size();
        let text =
            frame((usize::from(columns).saturating_sub(1), usize::from(rows).saturating_sub(1))).join("\n");
        if std::mem::replace(&mut self.size, (rows, columns)) != (rows, columns) {
            // Each terminal wraps the old lines in its own way, so nobody knows where they are now.
            self.lines.set_message("");
            self.lines.suspend(|| drop(self.term.clear_screen().and_then(|()| self.term.flush())));
        }
        if self.lines.message() != text {
            self.lines.set_message(text);
        }
    }

    /// Ends the view, and leaves its last lines on the terminal.
    pub fn keep(self) {
        let text = self.lines.message();
        let term = self.term.clone();
        drop(self);
        drop(term.write_line(&text).and_then(|()| term.flush()));
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        show(None);
        self.lines.finish_and_clear();
    }
}

/// Says on the standard error what takes long, and for how long. It is removed with this value.
pub struct Spinner {
    what: Arc<Mutex<String>>,
    thread: Option<(mpsc::Sender<()>, JoinHandle<()>)>,
}

impl Spinner {
    /// Starts a spinner if the standard error is a terminal. It has a thread, because the work may block this one.
    pub fn start(what: &'static str) -> Self {
        let term = Term::buffered_stderr();
        let what = Arc::new(Mutex::new(what.to_owned()));
        if !can_redraw(&term) {
            return Self { what, thread: None };
        }
        let shared = Arc::clone(&what);
        let message = move || shared.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let (running, ended) = mpsc::channel();
        let thread = std::thread::Builder::new().spawn(move || {
            if ended.recv_timeout(SPINNER_DELAY) != Err(RecvTimeoutError::Timeout) {
                return;
            }
            let line = lines_on(&term, "{spinner} {msg} ({elapsed})").with_message(message());
            show(Some(line.clone()));
            while ended.recv_timeout(Duration::from_millis(100)) == Err(RecvTimeoutError::Timeout) {
                line.set_message(message());
                line.tick();
            }
            show(None);
            line.finish_and_clear();
        });
        Self { what, thread: thread.ok().map(|thread| (running, thread)) }
    }

    /// Replaces the text. The next drawing shows it, so any number of calls is cheap.
    pub fn say(&self, what: &str) {
        *self.what.lock().unwrap_or_else(PoisonError::into_inner) = visible_line(what).into_owned();
    }
}

impl Drop for Spinner {
    fn drop(&mut self) {
        if let Some((running, thread)) = self.thread.take() {
            drop(running);
            drop(thread.join());
        }
    }
}
