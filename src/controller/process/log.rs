//! Escapes control characters in log lines. Names and messages of other programs cannot forge a line or steer a terminal.

use std::{fmt, io};

use drainplan_model::api::{visible_json, visible_line};
use tracing_subscriber::field::RecordFields;
use tracing_subscriber::fmt::FormatFields;
use tracing_subscriber::fmt::format::{DefaultFields, Writer};

/// The format of the message and the fields in a line of text.
pub struct VisibleFields;

impl<'writer> FormatFields<'writer> for VisibleFields {
    fn format_fields<R: RecordFields>(&self, mut writer: Writer<'writer>, fields: R) -> fmt::Result {
        let mut text = String::new();
        DefaultFields::new().format_fields(Writer::new(&mut text), fields)?;
        writer.write_str(&visible_line(&text))
    }
}

/// The standard error, for lines of JSON. The log writes each line in one piece.
pub struct VisibleJson;

impl io::Write for VisibleJson {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        io::stderr().write_all(visible_json(&String::from_utf8_lossy(line)).as_bytes())?;
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().flush()
    }
}

#[cfg(test)]
mod tests {
    use std::io::BufRead as _;
    use std::sync::Mutex;

    use super::*;

    #[test]
    fn escapes_messages_and_fields() {
        let (reader, writer) = io::pipe().unwrap();
        let log = tracing_subscriber::fmt().without_time().with_ansi(false).with_target(false);
        let log = log.with_writer(Mutex::new(writer)).fmt_fields(VisibleFields).finish();
        tracing::subscriber::with_default(log, || tracing::warn!(owner = %"\u{1b}[2J", "a\nb"));
        let line = io::BufReader::new(reader).lines().next().unwrap().unwrap();
        assert_eq!(line, " WARN a<U+000A>b owner=<U+001B>[2J");
    }
}
