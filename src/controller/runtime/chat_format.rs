//! The JSON that each chat service expects. In no format can text from the cluster mention a person or become a link.

use serde_json::{Value, json};

use crate::api::visible_line;

/// Discord accepts 2,000 characters.
const MAX_CHARACTERS: usize = 1500;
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

    pub(super) fn payload(self, title: &str, sentence: &str) -> Value {
        let mut text: String = format!("{}\n{}", visible_line(title), visible_line(sentence));
        // The remedy is at the end, so a long text loses its middle.
        if let Some((from, _)) = text.char_indices().nth(MAX_CHARACTERS / 2)
            && let Some((to, _)) = text.char_indices().nth_back(MAX_CHARACTERS / 2)
            && from < to
        {
            text.replace_range(from..to, " … ");
        }
        // Some receivers find mentions and addresses even in code. A space of no width breaks both.
        let text = text.replace('@', "@\u{200b}").replace("://", ":\u{200b}//").replace('`', "'");
        match self {
            Self::Slack => slack(&text),
            Self::Teams => teams(&text),
            // Google Chat refuses unknown keys, and reads <users/all> as a mention.
            Self::GoogleChat => json!({"text": format!("```\n{}\n```", text.replace('<', "<\u{200b}"))}),
        }
    }
}

/// Slack shows the block, which is never parsed. Its relatives show the text, as code.
fn slack(text: &str) -> Value {
    let text = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let short: String = text.chars().take(3000).collect();
    json!({
        "text": format!("```\n{text}\n```"),
        "blocks": [{"type": "section", "text": {"type": "plain_text", "text": short, "emoji": false}}],
        "unfurl_links": false,
        "unfurl_media": false,
    })
}

/// An Adaptive Card. Unlike a TextBlock, a TextRun is not read as Markdown.
fn teams(text: &str) -> Value {
    let paragraphs: Vec<Value> = text
        .lines()
        .zip(["Bolder", "Default"])
        .map(|(line, weight)| json!({"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": line, "weight": weight}]}))
        .collect();
    let card =
        json!({"type": "AdaptiveCard", "version": "1.2", "body": paragraphs, "msteams": {"width": "Full"}});
    json!({"type": "message", "attachments": [{"contentType": "application/vnd.microsoft.card.adaptive", "content": card}]})
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_from_the_cluster_stays_text() {
        let message = ChatFormat::Slack.payload(
            "p has failed",
            "denied: <!channel> @everyone <@U1> ``` [x](https://example.com) &lt; \u{1b}",
        );
        let expected = "p has failed\ndenied: &lt;!channel&gt; @\u{200b}everyone &lt;@\u{200b}U1&gt; ''' [x](https:\u{200b}//example.com) &amp;lt; &lt;U+001B&gt;";
        assert_eq!(
            message["blocks"][0]["text"],
            json!({"type": "plain_text", "text": expected, "emoji": false})
        );
        assert_eq!(message["text"], format!("```\n{expected}\n```"));
        assert!(
            ChatFormat::Slack.payload("p", &"é".repeat(5000))["text"].as_str().unwrap().chars().count()
                < 2000
        );
    }

    #[test]
    fn a_long_message_keeps_its_remedy() {
        let message = ChatFormat::Slack.payload("p", &format!("{} kubectl uncordon a", "é".repeat(5000)));
        assert!(message["text"].as_str().unwrap().ends_with("kubectl uncordon a\n```"));
    }

    #[test]
    fn the_host_decides_the_format() {
        let payload = |host| ChatFormat::of_host(host).payload("a", "<users/all>");
        assert_eq!(payload("Chat.googleapis.com"), json!({"text": "```\na\n<\u{200b}users/all>\n```"}));
        for host in ["prod-1.westeurope.logic.azure.com", "a.1.environment.api.powerplatform.com"] {
            let run = &payload(host)["attachments"][0]["content"]["body"][1]["inlines"][0];
            assert_eq!((&run["type"], &run["text"]), (&json!("TextRun"), &json!("<users/all>")));
        }
        assert_eq!(ChatFormat::of_host("chat.example.com"), ChatFormat::Slack);
    }
}
