//! Output for a terminal.

use std::io::{IsTerminal as _, Write as _};

/// The mark before a wrong result.
pub const DIFFERS: &str = "✗";
/// The text between an expectation and the real result.
pub const INSTEAD: &str = "; instead: ";

/// A colour of the terminal.
#[derive(Clone, Copy)]
pub enum Colour {
    Green,
    Yellow,
    Red,
    Faint,
    Bold,
}

/// Colours the text, if the output is a terminal.
pub fn paint(colour: Colour, text: &str) -> String {
    if !std::io::stdout().is_terminal() || std::env::var_os("NO_COLOR").is_some() {
        return text.to_owned();
    }
    let code = match colour {
        Colour::Green => "32",
        Colour::Yellow => "33",
        Colour::Red => "31",
        Colour::Faint => "2",
        Colour::Bold => "1",
    };
    format!("\x1b[{code}m{text}\x1b[0m")
}

/// Prints a line.
pub fn print_line(line: &str) {
    // The reader of the output may have ended. The cluster must still be removed.
    let _ = writeln!(std::io::stdout(), "{line}");
}

macro_rules! say {
    ($($argument:tt)*) => { crate::screen::print_line(&format!($($argument)*)) };
}
pub(crate) use say;

/// Prints a command as if somebody had typed it.
pub fn typed(command: &str) {
    say!("{}", paint(Colour::Faint, &format!("$ {command}")));
}

/// Prints an expectation, and how the real result differs. Returns whether it does not differ.
pub fn judge(expected: &str, differences: &[String]) -> bool {
    if differences.is_empty() {
        say!("  {} {expected}", paint(Colour::Green, "✓"));
    } else {
        say!("  {} {expected}{INSTEAD}{}", paint(Colour::Red, DIFFERS), differences.join(", "));
    }
    differences.is_empty()
}

/// Shortens the text to a width.
pub fn cut(text: &str, width: usize) -> String {
    if text.chars().count() <= width {
        return text.to_owned();
    }
    let cut: String = text.chars().take(width.saturating_sub(1)).collect();
    format!("{}…", cut.trim_end())
}

/// Wraps the text at a width.
pub fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + 1 + word.chars().count() <= width => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// Prints a workload and its node in one line.
pub fn tell(workload: &str, node: &str, what: &str) {
    say!("  {workload:<15} {node:<21} {what}");
}
