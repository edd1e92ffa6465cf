//! One function for each service, from a URL and a message to a request. The URLs are those of shoutrrr, which kured uses.
//!
//! No error has any part of the URL.

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::words::shorten;
use serde_json::json;

use super::address::{Address, unquoted, with_query};
use super::format::{ChatFormat, html, markdown, plain};
use super::generic;
use super::message::ChatMessage;
use super::post::Post;

const SCHEMES: &str = "the URL must begin with https, http, discord, slack, teams, mattermost, rocketchat, googlechat, telegram, ntfy, \
                       gotify, pushover or generic, and ://";

/// Returns the requests that deliver a message.
pub fn posts(url: &str, format: Option<ChatFormat>, message: &ChatMessage) -> Result<Vec<Post>> {
    let url = unquoted(url);
    let address = &Address::parse(url).context(SCHEMES)?;
    let titled = &message.prefixed(address.option(&["title"]));
    Ok(match &*address.scheme {
        "http" | "https" => {
            let host = address.host.split(':').next().unwrap_or_default();
            let format = format.filter(|format| *format != ChatFormat::Shoutrrr);
            vec![Post::json(
                url.to_owned(),
                format.unwrap_or_else(|| ChatFormat::of_host(host)).payload(message),
            )]
        }
        "discord" => vec![discord(address, titled)?],
        "slack" => vec![slack(address, titled)?],
        "teams" | "teams+https" => vec![teams(address, titled)?],
        "mattermost" => vec![mattermost(address, message)?],
        "rocketchat" => vec![rocket_chat(address, message)?],
        "googlechat" | "hangouts" => vec![google_chat(address, message)?],
        "telegram" => telegram(address, titled)?,
        "ntfy" => vec![ntfy(address, message)?],
        "gotify" => vec![gotify(address, message)?],
        "pushover" => vec![pushover(address, message)?],
        _ if address.is_generic() => vec![generic::post(address, format, message)?],
        other => bail!(instead_of(other).unwrap_or(SCHEMES)),
    })
}

/// Says what works in place of a service that only shoutrrr has.
fn instead_of(scheme: &str) -> Option<&'static str> {
    Some(match scheme {
        "smtp" => {
            "drainplan sends no mail; let Alertmanager mail the alerts of monitoring.alerts, or use ntfy://:TOKEN@HOST/TOPIC?email=ADDRESS"
        }
        "opsgenie" => {
            "drainplan has no URL for Opsgenie; let Alertmanager send it the alerts of monitoring.alerts"
        }
        "matrix" => {
            "drainplan does not log in to Matrix; use the https URL of a webhook of the bridge hookshot"
        }
        "zulip" => {
            "drainplan does not log in to Zulip; use the https URL of its Slack-compatible incoming webhook"
        }
        "bark" | "ifttt" | "join" | "pushbullet" => {
            "drainplan has no URL for this service; reach its web API or a relay with generic://HOST/PATH?template=json"
        }
        _ => return None,
    })
}

fn is_token(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_.".contains(letter))
}

fn discord(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    let Address { user: token, host: id, .. } = address;
    ensure!(is_token(token) && id.parse::<u64>().is_ok(), "the URL must look like discord://TOKEN@ID");
    let thread = address.option(&["thread_id"]).map(|thread| ("thread_id", thread));
    // Without `wait`, Discord also confirms a message that it does not save.
    let url = with_query(
        format!("https://discord.com/api/webhooks/{id}/{token}"),
        thread.into_iter().chain([("wait", "true")]),
    );
    let body = json!({
        "content": markdown(message, "**"),
        "allowed_mentions": {"parse": []},
        "username": address.option(&["username"]),
        "avatar_url": address.option(&["avatar", "avatarurl"]),
    });
    Ok(Post::json(url, body))
}

fn slack(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    // The early form is slack://NAME@A/B/C.
    let is_early = address.path.len() > 1;
    let token = if is_early {
        [address.host, address.path].concat()
    } else {
        format!("{}:{}", address.user, address.password)
    };
    let parts: Vec<&str> = token.split([':', '-', '/', ',']).filter(|part| !part.is_empty()).collect();
    let early_name = Some(address.user.as_str()).filter(|name| is_early && !name.is_empty());
    let icon = address.option(&["icon", "icon_emoji", "icon_url"]);
    let mut body = ChatFormat::Slack.payload(message);
    let options = json!({
        "username": address.option(&["botname", "username"]).or(early_name),
        "icon_url": icon.filter(|icon| icon.contains("://")),
        "icon_emoji": icon.filter(|icon| !icon.contains("://")),
        "thread_ts": address.option(&["thread_ts"]),
        "channel": Some(address.host).filter(|channel| !is_early && *channel != "webhook"),
    });
    json_patch::merge(&mut body, &options);
    match parts[..] {
        [kind, _, ..] if kind.starts_with("xox") && body.get("channel").is_some() => {
            let post = Post::json("https://slack.com/api/chat.postMessage".to_owned(), body);
            Ok(Post {
                answers_ok: true,
                ..post.with("authorization", Some(format!("Bearer {}", parts.join("-"))))
            })
        }
        ["hook", team, bot, key] | [team, bot, key] if team != "hook" => {
            Ok(Post::json(format!("https://hooks.slack.com/services/{team}/{bot}/{key}"), body))
        }
        _ => bail!("the URL must look like slack://hook:A-B-C@webhook or slack://xoxb:TOKEN@CHANNEL"),
    }
}

/// Says why a valid URL may not do all that it did under kured.
pub fn caveat(url: &str) -> Option<&'static str> {
    let address = Address::parse(unquoted(url))?;
    match &*address.scheme {
        "teams" if workflow(&address).is_none() => Some(
            "Microsoft has retired the connectors that this form of teams:// names. Use the https URL of a workflow",
        ),
        "ntfy" if is_anonymous_mail(&address) => Some(
            "ntfy.sh sends no mail without a token, so you get only the push message. Write ntfy://:TOKEN@ntfy.sh/TOPIC",
        ),
        _ => None,
    }
}

/// Returns the URL of a workflow, which the maintained shoutrrr takes as the option `host`.
fn workflow(address: &Address<'_>) -> Option<String> {
    let url = address.option(&["host"]).filter(|url| url.starts_with("https://"))?;
    // If that URL was not encoded, its further parameters look like options.
    let own = address.pairs().filter(|(key, _)| ["sp", "sv", "sig"].contains(key));
    let query = with_query(String::new(), own).replacen('?', "&", 1);
    Some(format!("{url}{query}"))
}

/// ntfy.sh refuses the whole message if it asks for a mail without a login.
fn is_anonymous_mail(address: &Address<'_>) -> bool {
    ["", "ntfy.sh"].contains(&address.host)
        && address.basic_login().is_none()
        && address.option(&["email"]).is_some()
}

/// `teams+https://` stands before the URL of a webhook. `teams://` has that of a workflow, or the parts of that of a connector in one of
/// two orders.
fn teams(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    const FORM: &str = "the URL must be the https URL of a workflow, or look like teams://?host=ENCODED_URL";
    const OLD_HOST: &str = "outlook.office.com";
    let Address { user, password, host, path, .. } = address;
    let url = if let Some(url) = workflow(address) {
        url
    } else if address.scheme == "teams" {
        let hook = if password.is_empty() {
            format!("{user}@{host}/IncomingWebhook{path}")
        } else {
            format!("{user}/IncomingWebhook/{password}/{host}")
        };
        let hook = hook.trim_end_matches('/');
        ensure!(hook.split(['@', '/']).count() >= 5 && hook.split(['@', '/']).all(is_token), FORM);
        let host = address.option(&["host"]).unwrap_or(OLD_HOST);
        format!("https://{host}/{}/{hook}", if host == OLD_HOST { "webhook" } else { "webhookb2" })
    } else {
        let is_ours = |key: &str| ["title", "color", "host"].contains(&&*key.to_ascii_lowercase());
        with_query(format!("https://{host}{path}"), address.pairs().filter(|(key, _)| !is_ours(key)))
    };
    Ok(Post::json(url, ChatFormat::Teams.payload(message)))
}

fn mattermost(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    let mut path = address.segments();
    let token = path.next().filter(|token| is_token(token));
    let token = token.context("the URL must look like mattermost://HOST/TOKEN")?;
    let icon = address.option(&["icon", "icon_emoji", "icon_url"]);
    let body = json!({
        "text": markdown(message, "**"),
        "username": address.name(),
        "channel": path.next(),
        "icon_url": icon.filter(|icon| icon.contains("://")),
        "icon_emoji": icon.filter(|icon| !icon.contains("://")),
    });
    Ok(Post::json(format!("{}://{}/hooks/{token}", address.web_scheme(), address.host), body))
}

fn rocket_chat(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    let mut path = address.segments();
    let tokens = path.next().zip(path.next()).filter(|(id, token)| is_token(id) && is_token(token));
    let (id, token) = tokens.context("the URL must look like rocketchat://HOST/ID/TOKEN")?;
    let channel = path
        .next()
        .map(|name| if name.starts_with('@') { name } else { format!("#{}", name.trim_start_matches('#')) });
    let body = json!({"text": markdown(message, "*"), "username": address.name(), "channel": channel});
    Ok(Post::json(format!("{}://{}/hooks/{id}/{token}", address.web_scheme(), address.host), body))
}

fn google_chat(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    let login = address.option(&["key"]).zip(address.option(&["token"]));
    let (key, token) = login.context("the URL must look like googlechat://HOST/PATH?key=KEY&token=TOKEN")?;
    let url =
        with_query(format!("https://{}{}", address.host, address.path), [("key", key), ("token", token)]);
    Ok(Post::json(url, ChatFormat::GoogleChat.payload(message)))
}

fn telegram(address: &Address<'_>, message: &ChatMessage) -> Result<Vec<Post>> {
    let Address { user: bot, password: key, .. } = address;
    let chats = if is_token(bot) && is_token(key) { address.option(&["chats", "channels"]) } else { None };
    let chats = chats.context("the URL must look like telegram://TOKEN@telegram?chats=CHAT")?;
    let post = |chat: &str| {
        let (chat, thread) = chat.split_once(':').unwrap_or((chat, ""));
        let body = json!({
            "chat_id": chat,
            "message_thread_id": thread.parse::<i64>().ok(),
            "text": html(message, 4096),
            "parse_mode": "HTML",
            "link_preview_options": {"is_disabled": true},
            "disable_notification": address.switch("notification") == Some(false),
        });
        Post::json(format!("https://api.telegram.org/bot{bot}:{key}/sendMessage"), body)
    };
    Ok(chats.split(',').map(post).collect())
}

fn ntfy(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    const OPTIONS: [&str; 12] = [
        "title", "priority", "tags", "actions", "click", "attach", "filename", "delay", "at", "in", "email",
        "icon",
    ];
    ensure!(address.path.len() > 1, "the URL must look like ntfy://HOST/TOPIC");
    let scheme = address.option(&["scheme"]).unwrap_or_else(|| address.web_scheme());
    let host = if address.host.is_empty() { "ntfy.sh" } else { address.host };
    let names = OPTIONS.into_iter().filter(|name| *name != "email" || !is_anonymous_mail(address));
    let options = names.filter_map(|name| Some((name, address.option(&[name])?)));
    let off = ["cache", "firebase"].into_iter().filter(|name| address.switch(name) == Some(false));
    let url =
        with_query(format!("{scheme}://{host}{}", address.path), options.chain(off.map(|name| (name, "no"))));
    Ok(Post::new(url, "text/plain; charset=utf-8", plain(message, 4096))
        .with("authorization", address.basic_login()))
}

fn gotify(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    let parts = address.path.trim_end_matches('/').rsplit_once('/').filter(|(_, token)| is_token(token));
    let (path, token) = parts.context("the URL must look like gotify://HOST/TOKEN")?;
    let body = json!({"title": address.option(&["title"]), "message": plain(message, usize::MAX), "priority": priority(address)?});
    let url = format!("{}://{}{path}/message", address.web_scheme(), address.host);
    Ok(Post::json(url, body).with("x-gotify-key", Some(token.to_owned())))
}

fn pushover(address: &Address<'_>, message: &ChatMessage) -> Result<Post> {
    ensure!(
        is_token(&address.password) && is_token(address.host),
        "the URL must look like pushover://shoutrrr:TOKEN@USER"
    );
    let body = json!({
        "token": address.password,
        "user": address.host,
        "device": address.option(&["devices"]),
        "title": address.option(&["title"]).map(|title| shorten(title.to_owned(), 250)),
        "message": plain(message, 1024),
        // Priority 2 needs more settings, and rings until somebody answers.
        "priority": priority(address)?.map(|priority| priority.clamp(-2, 1)),
    });
    Ok(Post::json("https://api.pushover.net/1/messages.json".to_owned(), body))
}

fn priority(address: &Address<'_>) -> Result<Option<i32>> {
    address
        .option(&["priority"])
        .map(|text| text.parse().ok().context("the priority in the URL must be a number"))
        .transpose()
}
