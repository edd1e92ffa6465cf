//! Checks on Prometheus: an instant query, whose result must be empty.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{HeaderValue, StatusCode};
use kube::client::Body;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;

use crate::api::{CheckResult, visible_line};
use crate::controller::process::error_text::sentence;
use crate::controller::transport::connection::web::{WebClient, read_body};
use crate::memory::Verdict;

const TIMEOUT: Duration = Duration::from_secs(10);
const MAX_BYTES: usize = 1 << 20;

/// The way to Prometheus, or to a server with the same API.
pub struct Prometheus {
    web: WebClient,
    token_file: Option<PathBuf>,
}

#[derive(Deserialize)]
struct Response {
    status: String,
    data: Option<Data>,
    #[serde(default, rename = "errorType")]
    error_type: String,
    #[serde(default)]
    error: String,
    #[serde(default)]
    warnings: Vec<String>,
}

#[derive(Deserialize)]
struct Data {
    #[serde(rename = "resultType")]
    result_type: String,
    result: serde_json::Value,
}

#[derive(Deserialize)]
struct Series {
    #[serde(default)]
    metric: BTreeMap<String, String>,
}

impl Prometheus {
    /// Checks the address and the files.
    pub fn new(url: &str, ca_file: Option<&Path>, token_file: Option<PathBuf>) -> anyhow::Result<Self> {
        let prometheus = Self { web: WebClient::new(url, ca_file)?, token_file };
        ensure!(!prometheus.web.path.contains('?'), "the address must have no query");
        prometheus.authorization()?;
        Ok(prometheus)
    }

    /// Reads the token. It may have been renewed since the last query.
    fn authorization(&self) -> anyhow::Result<Option<HeaderValue>> {
        let Some(file) = &self.token_file else { return Ok(None) };
        let token =
            std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
        let token = token.trim_start_matches('\u{feff}').trim();
        let header = HeaderValue::try_from(format!("Bearer {token}")).ok().filter(|_| !token.is_empty());
        let mut header =
            header.with_context(|| format!("{} must have a token, in one line", file.display()))?;
        header.set_sensitive(true);
        Ok(Some(header))
    }

    /// Sends a query.
    pub async fn check(&self, query: &str) -> Verdict {
        match tokio::time::timeout(TIMEOUT, self.send(query)).await {
            Ok(Ok((code, body))) => judge(code, body.as_deref()),
            Ok(Err(error)) => Verdict::new(
                CheckResult::Error,
                format!("cannot ask the Prometheus of --prometheus-url: {}", sentence(&error)),
            ),
            Err(_) => Verdict::new(
                CheckResult::Error,
                format!("Prometheus did not answer within {} s", TIMEOUT.as_secs()),
            ),
        }
    }

    async fn send(&self, query: &str) -> anyhow::Result<(StatusCode, Option<Vec<u8>>)> {
        let path = format!("{}/api/v1/query", self.web.path.trim_end_matches('/'));
        let form =
            format!("timeout={}s&query={}", TIMEOUT.as_secs(), utf8_percent_encode(query, NON_ALPHANUMERIC));
        let mut request = http::Request::post(path).header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        if let Some(authorization) = self.authorization()? {
            request = request.header(AUTHORIZATION, authorization);
        }
        let response = self.web.client.send(request.body(Body::from(form.into_bytes()))?).await?;
        let code = response.status();
        Ok((code, read_body(response.into_body(), MAX_BYTES).await.map_err(anyhow::Error::from_boxed)?))
    }
}

/// Judges a response. Only an empty result without a warning passes. `body` is `None` if it is too large.
fn judge(code: StatusCode, body: Option<&[u8]>) -> Verdict {
    let error = |why: String| Verdict::new(CheckResult::Error, visible_line(&why));
    if [StatusCode::UNAUTHORIZED, StatusCode::FORBIDDEN].contains(&code) {
        return Verdict::new(
            CheckResult::Forbidden,
            format!("Prometheus answers {code}: check --prometheus-token-file"),
        );
    }
    if code.is_redirection() {
        return error(format!(
            "Prometheus answers {code}, and redirects are not followed: check --prometheus-url"
        ));
    }
    let Some(body) = body else {
        return error(
            "the response of Prometheus has more than 1 MB: narrow the query, or wrap it in count()"
                .to_owned(),
        );
    };
    let foreign =
        || error(format!("the server answers {code}, but not as Prometheus does: check --prometheus-url"));
    let Ok(response) = serde_json::from_slice::<Response>(body) else { return foreign() };
    let data = match response.data {
        Some(data) if response.status == "success" && code.is_success() => data,
        _ if response.error_type == "bad_data" => {
            return Verdict::new(
                CheckResult::Invalid,
                visible_line(&format!("Prometheus refuses the query: {}", response.error)),
            );
        }
        _ if response.error.is_empty() => return foreign(),
        _ => return error(format!("Prometheus answers {code}: {}", response.error)),
    };
    if ["scalar", "string"].contains(&data.result_type.as_str()) {
        return Verdict::new(
            CheckResult::Invalid,
            "the query returns a single value, which is never empty: write a filter such as up == 0",
        );
    }
    let Ok(series) = serde_json::from_value::<Vec<Series>>(data.result) else { return foreign() };
    match response.warnings.first() {
        _ if !series.is_empty() => Verdict::new(CheckResult::Failing, visible_line(&returned(&series))),
        Some(warning) => error(format!("the result is empty, but may be incomplete: {warning}")),
        None => Verdict::new(CheckResult::Passing, "the query returns nothing"),
    }
}

/// Describes series by the names of their alerts or metrics.
fn returned(series: &[Series]) -> String {
    let names =
        series.iter().filter_map(|series| series.metric.get("alertname").or(series.metric.get("__name__")));
    let names: BTreeSet<&str> = names.map(String::as_str).collect();
    let more = if names.len() > 3 { " and more" } else { "" };
    let colon = if names.is_empty() { "" } else { ": " };
    let names: Vec<&str> = names.into_iter().take(3).collect();
    format!("the query returns {} series{colon}{}{more}", series.len(), names.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_empty_result_without_a_warning_passes() {
        use CheckResult::{Error, Failing, Forbidden, Invalid, Passing};
        let data = |rest: &str| format!(r#"{{"status":"success","data":{{"resultType":{rest}}}"#);
        let alert =
            r#""vector","result":[{"metric":{"alertname":"Disk\u001b","node":"a"},"value":[1,"1"]}]}"#;
        let refusal = |kind| format!(r#"{{"status":"error","errorType":"{kind}","error":"1:3: why"}}"#);
        for (code, body, result, part) in [
            (200, data(r#""vector","result":[]}"#), Passing, "returns nothing"),
            (200, data(alert), Failing, "returns 1 series: Disk<U+001B>"),
            (200, data(r#""vector","result":[]},"warnings":["store b is down"]"#), Error, "store b is down"),
            (200, data(r#""scalar","result":[1,"0"]}"#), Invalid, "single value"),
            (200, data(r#""vector","result":null}"#), Error, "not as Prometheus does"),
            (500, data(r#""vector","result":[]}"#), Error, "answers 500"),
            (200, r#"{"status":"success"}"#.to_owned(), Error, "not as Prometheus does"),
            (200, "<html>Log in</html>".to_owned(), Error, "not as Prometheus does"),
            (200, String::new(), Error, "not as Prometheus does"),
            (302, String::new(), Error, "redirects are not followed"),
            (401, String::new(), Forbidden, "--prometheus-token-file"),
            (400, refusal("bad_data"), Invalid, "1:3: why"),
            (503, refusal("timeout"), Error, "1:3: why"),
        ] {
            let verdict = judge(StatusCode::from_u16(code).unwrap(), Some(body.as_bytes()));
            assert!(verdict.result == result && verdict.message.contains(part), "{body}: {verdict:?}");
        }
    }
}
