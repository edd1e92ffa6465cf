//! Escapes control characters in text of other programs, such as messages of webhooks, before users read it.
//!
//! Such characters can move the cursor of a terminal, change its colours, or reverse the direction of writing.

use std::borrow::Cow;
use std::fmt::Write as _;

/// Returns the text with control characters written as `<U+001B>`. Line breaks stay.
#[must_use]
pub fn visible(text: &str) -> Cow<'_, str> {
    escape(text, |found| found != '\n' && is_control(found))
}

/// Returns one line of text with control characters, including line breaks, written as `<U+000A>`.
#[must_use]
pub fn visible_line(text: &str) -> Cow<'_, str> {
    escape(text, is_control)
}

fn escape(text: &str, is_escaped: impl Fn(char) -> bool) -> Cow<'_, str> {
    // Most texts are plain ASCII, and bytes are compared much faster than characters. Unlike `all`, `fold` compares many at once.
    let is_plain = text.bytes().fold(true, |is_plain, byte| is_plain & matches!(byte, b' '..=b'~'));
    if is_plain || !text.contains(&is_escaped) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len() + 16);
    for found in text.chars() {
        if is_escaped(found) {
            // Writing to a string never fails.
            let _ = write!(escaped, "<U+{:04X}>", u32::from(found));
        } else {
            escaped.push(found);
        }
    }
    Cow::Owned(escaped)
}

/// Whether the character is a control character, a direction mark, or invisible. Joiners are part of some scripts and
/// stay.
fn is_control(found: char) -> bool {
    found.is_control()
        || matches!(found,
            '\u{ad}' | '\u{61c}' | '\u{180e}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{fff9}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_control_characters_and_keeps_other_text() {
        assert_eq!(visible("a\u{1b}[31mred\u{7}\nb\r\0"), "a<U+001B>[31mred<U+0007>\nb<U+000D><U+0000>");
        assert_eq!(visible_line("a\nb\tc"), "a<U+000A>b<U+0009>c");
        assert_eq!(
            visible("\u{9b}2J \u{7f} \u{202e}live \u{2066}"),
            "<U+009B>2J <U+007F> <U+202E>live <U+2066>"
        );
        let harmless = "名前空間 wéb → “x” … ████ נמל 👩\u{200d}🚀\n";
        assert!(matches!(visible(harmless), Cow::Borrowed(same) if same == harmless));
        for code in (0..0x20).chain(0x7f..0xa0).chain(0x202a..=0x202e).chain(0x2066..=0x2069) {
            let found = char::from_u32(code).unwrap();
            assert!(!visible_line(&format!("a{found}b")).contains(found), "{code:x}");
        }
    }
}
