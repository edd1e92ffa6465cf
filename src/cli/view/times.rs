//! Times as people say them: "for 40s", "in 3m".

use jiff::Timestamp;

use crate::api::words::span;

/// The length of an instant in a message: `2026-12-05T22:00:00Z`.
const INSTANT: usize = 20;

/// Replaces the instants in a message: "since INSTANT" becomes "for 40s".
pub fn relative(message: &str, now: Timestamp) -> String {
    let mut text = String::new();
    let mut rest = message;
    while let Some(next) = rest.chars().next() {
        let instant = rest
            .get(..INSTANT)
            .filter(|word| word.ends_with('Z'))
            .and_then(|word| word.parse::<Timestamp>().ok());
        let Some(at) = instant else {
            text.push(next);
            rest = rest.get(next.len_utf8()..).unwrap_or_default();
            continue;
        };
        let distance = span(at.duration_since(now).abs());
        let (word, phrase) = match () {
            () if text.ends_with("since ") => ("since ", format!("for {}", span(now.duration_since(at)))),
            () if text.ends_with("until ") && at > now => ("until ", format!("for another {distance}")),
            () if at > now => ("at ", format!("in {distance}")),
            () => ("at ", format!("{distance} ago")),
        };
        text.truncate(text.strip_suffix(word).map_or(text.len(), str::len));
        text.push_str(&phrase);
        rest = rest.get(INSTANT..).unwrap_or_default();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn says_times_relative_to_now() {
        let now = "2026-12-05T22:00:00Z".parse().unwrap();
        for (message, expected) in [
            ("wéb (starting since 2026-12-05T21:59:20Z).", "wéb (starting for 40s)."),
            ("since 2026-12-05T22:00:05Z", "for 0s"),
            ("in maintenance until 2026-12-05T22:03:05Z: x", "in maintenance for another 3m 5s: x"),
            ("fails at 2026-12-06T00:00:59Z", "fails in 2h"),
            ("uncordoned at 2026-12-02T21:00:00Z", "uncordoned 3d 1h ago"),
            ("2026-13-05T21:59:20Z 名前", "2026-13-05T21:59:20Z 名前"),
        ] {
            assert_eq!(relative(message, now), expected);
        }
    }
}
