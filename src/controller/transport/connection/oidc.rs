//! The `auth-provider` oidc of a kubeconfig: renews the ID token with the refresh token, and stores both, as kubectl does.
//!
//! kube's own refresh knows no `idp-certificate-authority`, needs a client secret, and stores nothing. Most providers accept a refresh
//! token once, so the user would be logged out afterwards.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine as _};
use http::header::CONTENT_TYPE;
use http::{Request, Uri};
use jiff::Timestamp;
use kube::Config;
use kube::client::Body;
use kube::config::Kubeconfig;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::client::{self, Pings};
use super::identity::{certificates, data_or_file};
use super::proxy::proxy;
use crate::controller::process::error_text::sentence;

const ID_TOKEN: &str = "id-token";
const REFRESH_TOKEN: &str = "refresh-token";
const ISSUER: &str = "idp-issuer-url";
const CLIENT_ID: &str = "client-id";
/// A token is renewed so many seconds before it expires.
const MARGIN_SECONDS: i64 = 10;
/// Timeout of a request to the provider.
const TIMEOUT: Duration = Duration::from_secs(30);

/// The `config` of the auth-provider.
type Settings = HashMap<String, String>;

/// The place of a user in the kubeconfig.
#[derive(Clone)]
pub struct Stored {
    pub file: PathBuf,
    pub user: String,
}

#[derive(Deserialize)]
struct Discovery {
    token_endpoint: String,
}

#[derive(Deserialize)]
struct Tokens {
    id_token: String,
    refresh_token: Option<String>,
}

/// Returns a valid ID token, and until when it is used. `settings` get the new tokens.
pub async fn id_token(
    settings: &mut Settings,
    stored: Option<&Stored>,
) -> anyhow::Result<(String, Option<Timestamp>)> {
    let token =
        |settings: &Settings| setting(settings, ID_TOKEN).map(|token| (token.to_owned(), expiry(token)));
    let is_valid = |(_, expiry): &(String, Option<Timestamp>)| expiry.is_none_or(|at| at > Timestamp::now());
    // kubectl may have used the refresh token meanwhile.
    if !token(settings).as_ref().is_some_and(is_valid)
        && let Some(present) = stored.and_then(|stored| newer(stored, settings))
    {
        *settings = present;
    }
    if let Some(valid) = token(settings).filter(is_valid) {
        return Ok(valid);
    }
    let tokens =
        refresh(settings).await.context("cannot renew the OIDC token of the kubeconfig; log in again")?;
    settings.insert(ID_TOKEN.to_owned(), tokens.id_token);
    let refresh_token = tokens.refresh_token.filter(|token| !token.is_empty());
    settings.extend(refresh_token.map(|token| (REFRESH_TOKEN.to_owned(), token)));
    if let Some(Err(error)) = stored.map(|stored| store(stored, settings)) {
        tracing::warn!(
            "the renewed OIDC tokens are not stored, so you may have to log in again: {}",
            sentence(&error)
        );
    }
    token(settings).context("the OIDC provider has returned an empty id_token")
}

fn setting<'s>(settings: &'s Settings, key: &str) -> Option<&'s str> {
    settings.get(key).map(String::as_str).filter(|value| !value.is_empty())
}

/// Returns when a token has to be renewed, if it says so.
fn expiry(token: &str) -> Option<Timestamp> {
    let claims = BASE64_URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?.trim_end_matches('=')).ok()?;
    let seconds = serde_json::from_slice::<Value>(&claims).ok()?.get("exp")?.as_f64()?;
    let since_1970 = jiff::SignedDuration::try_from_secs_f64(seconds).ok()?;
    Timestamp::from_second(since_1970.as_secs().saturating_sub(MARGIN_SECONDS)).ok()
}

/// Returns the settings in the file, if they are for the same client of the same provider and have a later token.
fn newer(stored: &Stored, known: &Settings) -> Option<Settings> {
    let users = Kubeconfig::read_from(&stored.file).ok()?.auth_infos;
    let present = users.into_iter().find(|user| user.name == stored.user)?.auth_info?.auth_provider?.config;
    let is_same = [ISSUER, CLIENT_ID].iter().all(|key| present.get(*key) == known.get(*key));
    let until = |settings: &Settings| setting(settings, ID_TOKEN).and_then(expiry);
    (is_same && until(&present) > until(known)).then_some(present)
}

/// Asks the provider for new tokens.
async fn refresh(settings: &Settings) -> anyhow::Result<Tokens> {
    let needed =
        |key: &str| setting(settings, key).with_context(|| format!("its auth-provider has no {key}"));
    let refresh_token = needed(REFRESH_TOKEN)?;
    let client_id = needed(CLIENT_ID)?;
    let url = format!("{}/.well-known/openid-configuration", needed(ISSUER)?.trim_end_matches('/'));
    let Discovery { token_endpoint } = ask(settings, &url, Request::get("/"), String::new()).await?;
    let escaped = |text: &str| utf8_percent_encode(text, NON_ALPHANUMERIC).to_string();
    let id = escaped(client_id);
    let secret = setting(settings, "client-secret").map(escaped);
    let form = format!("grant_type=refresh_token&refresh_token={}", escaped(refresh_token));
    let post = || Request::post("/").header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    let Some(secret) = secret else {
        return ask(settings, &token_endpoint, post(), format!("{form}&client_id={id}")).await;
    };
    // A provider wants the secret either in the header or in the form (RFC 6749, 2.3.1).
    let basic = base64::prelude::BASE64_STANDARD.encode(format!("{id}:{secret}"));
    let in_header = post().header(http::header::AUTHORIZATION, format!("Basic {basic}"));
    if let Ok(tokens) = ask(settings, &token_endpoint, in_header, form.clone()).await {
        return Ok(tokens);
    }
    ask(settings, &token_endpoint, post(), format!("{form}&client_id={id}&client_secret={secret}")).await
}

/// Sends a request to the provider. No error quotes the response.
async fn ask<T: DeserializeOwned>(
    settings: &Settings,
    url: &str,
    request: http::request::Builder,
    body: String,
) -> anyhow::Result<T> {
    let url: Uri = url.parse().context("the address of the provider is no URL")?;
    let (scheme, host) =
        url.scheme().zip(url.authority()).context("the address of the provider has no host")?;
    let mut config = Config::new(format!("{scheme}://{host}").parse()?);
    let field = "idp-certificate-authority";
    let authority =
        data_or_file(field, setting(settings, &format!("{field}-data")), setting(settings, field))?;
    config.root_cert = authority.map(|pem| certificates(&pem).iter().map(|der| der.to_vec()).collect());
    let proxy = proxy(&config.cluster_url, None, |name| std::env::var(name).ok())?;
    let client = client::connect(&config, proxy, None, Pings::default(), None)?;
    let path = url.path_and_query().map_or("/", |path| path.as_str());
    let request = request.uri(path).body(Body::from(body.into_bytes()))?;
    let answer = async {
        let response = client.send(request).await?;
        ensure!(
            response.status().is_success(),
            "{} answers {}",
            url.host().unwrap_or_default(),
            response.status()
        );
        let body = response.into_body().collect_bytes().await?;
        serde_json::from_slice(&body).ok().with_context(|| format!("the answer to {path} lacks a field"))
    };
    tokio::time::timeout(TIMEOUT, answer).await.context("the provider does not answer")?
}

/// Writes the tokens into the kubeconfig. Its other values stay.
fn store(stored: &Stored, settings: &Settings) -> anyhow::Result<()> {
    let path = fs::canonicalize(&stored.file)?;
    // kubectl does not write while this file exists.
    let lock = path.with_added_extension("lock");
    let file = File::create_new(&lock).with_context(|| format!("cannot create {}", lock.display()))?;
    let written =
        write_changed(file, &path, &stored.user, settings).and_then(|()| Ok(fs::rename(&lock, &path)?));
    written.inspect_err(|_| drop(fs::remove_file(&lock)))
}

fn write_changed(mut copy: File, path: &Path, user: &str, settings: &Settings) -> anyhow::Result<()> {
    copy.set_permissions(fs::metadata(path)?.permissions())?;
    let text = std::fs::read_to_string(path).context("it cannot be read as UTF-8")?;
    let mut config: Value = serde_saphyr::from_str(&text).ok().context("it is not one YAML document")?;
    let users = config.get_mut("users").and_then(Value::as_array_mut).into_iter().flatten();
    let named = users.into_iter().find(|named| named.get("name").is_some_and(|name| name == user));
    let provider = named.and_then(|named| named.pointer_mut("/user/auth-provider/config"));
    let tokens = json!({ID_TOKEN: settings.get(ID_TOKEN), REFRESH_TOKEN: settings.get(REFRESH_TOKEN)});
    json_patch::merge(provider.context("it no longer has the user")?, &tokens);
    copy.write_all(serde_saphyr::to_string(&config)?.as_bytes())?;
    Ok(copy.sync_all()?)
}
