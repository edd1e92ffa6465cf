//! A message in the markup of each service. In no format can text from the cluster mention a person or become a link.

use serde_json::{Value, json};

use super::message::{ChatMessage, Line};

/// Discord accepts 2,000 characters.
const MAX_CHARACTERS: usize = 2000;
/// Where the workflows and the connectors of Teams receive messages.
const TEAMS_DOMAINS: [&str; 3] = [".logic.azure.com", ".api.powerplatform.com", ".webhook.office.com"];

/// The format of a webhook.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum ChatFormat {
    /// Slack, Mattermost, Rocket.Chat and Discord
    Slack,
    /// Microsoft Teams
    Teams,
    /// Google Chat
    GoogleChat,
    /// For a generic URL, the requests that kured sends. Other URLs keep their format
    Shoutrrr,
}

impl ChatFormat {
    pub(super) fn of_host(host: &str) -> Self {
        let host = host.to_ascii_lowercase();
        if host == "chat.googleapis.com" {
            Self::GoogleChat
        } else if TEAMS_DOMAINS.iter().any(|domain| host.ends_with(domain)) {
            Self::Teams
        } else {
            Self::Slack
        }
    }

    pub(crate) fn payload(self, message: &ChatMessage) -> Value {
        match self {
            Self::Slack | Self::Shoutrrr => slack(message),
            Self::Teams => teams(message),
            // Google Chat refuses unknown keys.
            Self::GoogleChat => json!({"text": markdown(message, "*")}),
        }
    }
}

/// Breaks mentions and addresses with a space of no width. Some receivers find them even in code.
fn defused(text: &str) -> String {
    text.replace('@', "@\u{200b}").replace("://", ":\u{200b}//").replace('<', "<\u{200b}").replace('`', "'")
}

/// Returns prose in which no dialect of Markdown finds markup or a domain. They differ in their escapes, but all have `code`.
fn inert(text: &str) -> String {
    let is_plain = |word: &str| {
        let has_domain = word.split('.').skip(1).any(|rest| rest.starts_with(char::is_alphabetic));
        let is_harmless = |letter: char| !letter.is_ascii_punctuation() || "-.,;:!()'\"/%=".contains(letter);
        word == "&" || (word.chars().all(is_harmless) && !has_domain && word.matches(':').count() < 2)
    };
    let text = defused(text);
    let as_code = |word: &str| {
        // The punctuation of the sentence stays outside.
        let rest = word.trim_start_matches('(');
        let code = rest.trim_end_matches([')', ':', ',', ';', '.']);
        match (word.strip_suffix(rest), rest.strip_prefix(code)) {
            (Some(before), Some(after)) if !is_plain(code) => format!("{before}`{code}`{after}"),
            _ => format!("`{word}`"),
        }
    };
    let words = text.split(' ').map(|word| if is_plain(word) { word.to_owned() } else { as_code(word) });
    words.collect::<Vec<_>>().join(" ")
}

/// Returns as many whole lines as fit. `bold` stands on both sides of the title.
pub(super) fn markdown(message: &ChatMessage, bold: &str) -> String {
    let lines = message.lines.iter().map(|line| match line {
        Line::Prose(label, prose) => format!("{label}{}", inert(prose)),
        Line::Command(command) => format!("```\n{}\n```", defused(command)),
    });
    fitting(format!("{bold}{}{bold}", inert(&message.title)), lines, MAX_CHARACTERS)
}

/// Returns the HTML that Telegram reads. It finds links and commands for bots in all text but code.
pub(super) fn html(message: &ChatMessage, limit: usize) -> String {
    let prose = |text: &str| {
        let text = escaped(&inert(text));
        let parts = text.split('`').enumerate();
        parts
            .map(|(at, part)| if at % 2 == 1 { format!("<code>{part}</code>") } else { part.to_owned() })
            .collect::<String>()
    };
    let lines = message.lines.iter().map(|line| match line {
        Line::Prose(label, text) => format!("{label}{}", prose(text)),
        Line::Command(command) => format!("<pre>{}</pre>", escaped(command)),
    });
    fitting(prose(&message.title), lines, limit)
}

/// Returns a message without markup.
pub(super) fn plain(message: &ChatMessage, limit: usize) -> String {
    let lines = message.lines.iter().map(|line| match line {
        Line::Prose(label, prose) => format!("{label}{}", defused(prose)),
        Line::Command(command) => defused(command),
    });
    fitting(defused(&message.title), lines, limit)
}

/// Adds whole lines to a title, while the text has at most so many bytes.
fn fitting(mut text: String, lines: impl Iterator<Item = String>, limit: usize) -> String {
    for line in lines {
        if text.len() + line.len() >= limit {
            break;
        }
        text.extend(["\n", &line]);
    }
    text
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

/// Slack shows the rich text, which is never parsed. Its relatives show the Markdown.
fn slack(message: &ChatMessage) -> Value {
    let run =
        |text: &str, is_bold| json!({"type": "text", "text": defused(text), "style": {"bold": is_bold}});
    let mut parts = vec![json!({"type": "rich_text_section", "elements": [run(&message.title, true)]})];
    parts.extend(message.lines.iter().map(|line| match line {
        Line::Prose("", prose) => json!({"type": "rich_text_section", "elements": [run(prose, false)]}),
        Line::Prose(label, prose) => {
            json!({"type": "rich_text_section", "elements": [run(label, true), run(prose, false)]})
        }
        Line::Command(command) => {
            json!({"type": "rich_text_preformatted", "elements": [run(command, false)]})
        }
    }));
    json!({
        "text": escaped(&markdown(message, "")),
        "blocks": [{"type": "rich_text", "elements": parts}],
        "unfurl_links": false,
        "unfurl_media": false,
    })
}

/// An Adaptive Card. Unlike a TextBlock, a TextRun is not read as Markdown.
fn teams(message: &ChatMessage) -> Value {
    let run =
        |text: &str, key: &str, value: &str| json!({"type": "TextRun", "text": defused(text), key: value});
    let lines = message.lines.iter().map(|line| match line {
        Line::Prose("", prose) => vec![run(prose, "weight", "Default")],
        Line::Prose(label, prose) => vec![run(label, "weight", "Bolder"), run(prose, "weight", "Default")],
        Line::Command(command) => vec![run(command, "fontType", "Monospace")],
    });
    let lines = std::iter::once(vec![run(&message.title, "weight", "Bolder")]).chain(lines);
    let body: Vec<Value> =
        lines.map(|inlines| json!({"type": "RichTextBlock", "inlines": inlines})).collect();
    let card = json!({"type": "AdaptiveCard", "version": "1.2", "body": body, "msteams": {"width": "Full"}});
    json!({"type": "message", "attachments": [{"contentType": "application/vnd.microsoft.card.adaptive", "content": card}]})
}

#[cfg(test)]
mod tests {
    use drainplan_model::api::{Command, Message, Problem, Remedy, Wording};

    use super::*;

    fn message(text: &str, problems: usize) -> ChatMessage {
        let cause =
            Message::from(text).with(Remedy::run("look", Command::kubectl(["describe", "node", "a.lan"])));
        let wording = Wording::new(None, jiff::Timestamp::UNIX_EPOCH);
        ChatMessage::new(
            "p has failed".into(),
            &vec![Problem::error("Any", cause); problems],
            &wording,
            &Command::drainplan(["status"]),
        )
    }

    #[test]
    fn text_from_the_cluster_stays_text() {
        let message = message(
            "denied: <!channel> @everyone <users/all> ``` *a* [x](https://example.com) example.com &lt; \u{1b}",
            1,
        );
        let formats = [ChatFormat::Slack, ChatFormat::Teams, ChatFormat::GoogleChat];
        let payloads = formats.map(|format| format.payload(&message).to_string().replace('\u{200b}', "¦"));
        insta::assert_snapshot!(payloads.join("\n\n"));
    }

    #[test]
    fn punctuation_stays_outside_of_code() {
        assert_eq!(
            inert("3m (timeouts.maintenance): set pods.surge:"),
            "3m (`timeouts.maintenance`): set `pods.surge`:"
        );
    }

    #[test]
    fn a_long_message_keeps_its_commands_whole() {
        let text = markdown(&message(&"é".repeat(5000), 20), "");
        assert!(text.chars().count() <= MAX_CHARACTERS);
        assert!(
            text.ends_with(
                "kubectl describe node a.lan\n```\nand 18 more problems\n```\nkubectl drainplan status\n```"
            ),
            "{text}"
        );
    }

    #[test]
    fn the_host_decides_the_format() {
        for (host, format) in [
            ("Chat.googleapis.com", ChatFormat::GoogleChat),
            ("prod-1.westeurope.logic.azure.com", ChatFormat::Teams),
            ("a.1.environment.api.powerplatform.com", ChatFormat::Teams),
            ("chat.example.com", ChatFormat::Slack),
        ] {
            assert_eq!(ChatFormat::of_host(host), format);
        }
    }
}
