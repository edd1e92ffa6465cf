//! The parts of a URL in the forms of shoutrrr. A stricter parser would refuse some, and change the case of a token in the host.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use percent_encoding::percent_decode_str;

/// It has no `Debug`, because each part may be a secret.
#[derive(Clone)]
pub struct Address<'a> {
    pub scheme: String,
    pub user: String,
    pub password: String,
    pub host: &'a str,
    /// The path as it is written, with its first slash.
    pub path: &'a str,
    pub options: Vec<(String, String)>,
}

impl<'a> Address<'a> {
    pub fn parse(url: &'a str) -> Option<Self> {
        let (scheme, rest) = url.split_once("://")?;
        let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (login, host) = authority.rsplit_once('@').unwrap_or(("", authority));
        let (user, password) = login.split_once(':').unwrap_or((login, ""));
        let [user, password] =
            [user, password].map(|part| percent_decode_str(part).decode_utf8_lossy().into_owned());
        let options = form_urlencoded::parse(query.as_bytes()).into_owned().collect();
        Some(Self { scheme: scheme.to_ascii_lowercase(), user, password, host, path, options })
    }

    /// Returns the option with one of these names, in any case.
    pub fn option(&self, names: &[&str]) -> Option<&str> {
        let (_, value) = self.options.iter().find(|(key, _)| names.contains(&&*key.to_ascii_lowercase()))?;
        Some(value.as_str()).filter(|value| !value.is_empty())
    }

    pub fn switch(&self, name: &str) -> Option<bool> {
        self.option(&[name]).map(|value| ["yes", "y", "true", "1"].contains(&&*value.to_ascii_lowercase()))
    }

    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.options.iter().map(|(key, value)| (key.as_str(), value.as_str()))
    }

    /// Returns the decoded parts of the path that are not empty.
    pub fn segments(&self) -> impl Iterator<Item = String> {
        let parts = self.path.split('/').filter(|part| !part.is_empty());
        parts.map(|part| percent_decode_str(part).decode_utf8_lossy().into_owned())
    }

    /// Returns the user, if there is one.
    pub fn name(&self) -> Option<&str> {
        Some(self.user.as_str()).filter(|user| !user.is_empty())
    }

    pub fn is_generic(&self) -> bool {
        ["generic", "generic+http", "generic+https"].contains(&&*self.scheme)
    }

    pub fn web_scheme(&self) -> &'static str {
        if self.scheme.ends_with("+http") || self.switch("disabletls") == Some(true) {
            "http"
        } else {
            "https"
        }
    }

    /// Returns the value of the header `Authorization`.
    pub fn basic_login(&self) -> Option<String> {
        let login = format!("{}:{}", self.user, self.password);
        (login != ":").then(|| format!("Basic {}", BASE64_STANDARD.encode(login)))
    }
}

/// Returns the URL in the text of a file. kured accepts quotes around it.
pub fn unquoted(text: &str) -> &str {
    text.trim_start_matches('\u{feff}').trim().trim_matches(['"', '\''])
}

pub fn with_query<'a>(url: String, pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> String {
    let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
    if query.is_empty() { url } else { format!("{url}?{query}") }
}
