//! Escapes control characters in text of other programs, such as messages of webhooks, before users read it.
//!
//! Such characters can move the cursor of a terminal, change its colours, or reverse the direction of writing. Names in commands
//! that users paste are quoted too.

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

/// Returns JSON with the same value, in which all control characters are written as `\u009b`. JSON requires that only for some.
#[must_use]
pub fn visible_json(json: &str) -> Cow<'_, str> {
    let write = |escaped: &mut String, found: char| {
        found.encode_utf16(&mut [0; 2]).iter().try_for_each(|unit| write!(escaped, "\\u{unit:04x}"))
    };
    escape_with(json, |found| found != '\n' && is_control(found), write)
}

/// Returns a text as one argument of a shell command, in quotes if it needs them.
#[must_use]
pub fn shell_word(text: &str) -> Cow<'_, str> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_./:@=".contains(&byte);
    // zsh expands a word that begins with an equals sign.
    if !text.is_empty() && !text.starts_with('=') && text.bytes().all(is_plain) {
        return Cow::Borrowed(text);
    }
    Cow::Owned(format!("'{}'", text.replace('\'', "'\\''")))
}

/// Returns the arguments that name an object for kubectl: `pdb web`, or `'pdb/$(web)'`. No text becomes a command or a flag.
#[must_use]
pub fn kubectl_object(kind: &str, name: &str) -> String {
    let is_plain = |word: &str| !word.starts_with('-') && shell_word(word) == word;
    if is_plain(kind) && is_plain(name) {
        return format!("{kind} {name}");
    }
    shell_word(&format!("{}/{name}", kind.trim_start_matches('-'))).into_owned()
}

fn escape(text: &str, is_escaped: impl Fn(char) -> bool) -> Cow<'_, str> {
    escape_with(text, is_escaped, |escaped, found| write!(escaped, "<U+{:04X}>", u32::from(found)))
}

fn escape_with(
    text: &str,
    is_escaped: impl Fn(char) -> bool,
    write: impl Fn(&mut String, char) -> std::fmt::Result,
) -> Cow<'_, str> {
    // Most texts are plain ASCII, and bytes are compared much faster than characters. Unlike `all`, `fold` compares many at once.
    let is_plain = text.bytes().fold(true, |is_plain, byte| is_plain & matches!(byte, b' '..=b'~'));
    if is_plain || !text.contains(&is_escaped) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len() + 16);
    for found in text.chars() {
        if is_escaped(found) {
            // Writing to a string never fails.
            let _ = write(&mut escaped, found);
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
    fn keeps_the_value_of_json() {
        let value = serde_json::json!({"a": "\u{1b} \u{7f} \u{9b} \\\u{202e} \u{e0041}\n é"});
        let json = serde_json::to_string_pretty(&value).unwrap();
        let escaped = visible_json(&json);
        assert_eq!(visible(&escaped), escaped);
        assert_eq!(serde_json::from_str::<serde_json::Value>(&escaped).unwrap(), value);
    }

    #[test]
    fn quotes_names_for_a_shell() {
        assert_eq!(kubectl_object("pdb", "web.v2"), "pdb web.v2");
        assert_eq!(kubectl_object("pdb", "$(id)'x"), "'pdb/$(id)'\\''x'");
        assert_eq!(kubectl_object("pdb", "--all"), "pdb/--all");
        assert_eq!(kubectl_object("--server=x", "web"), "server=x/web");
        assert_eq!(shell_word(""), "''");
    }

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
