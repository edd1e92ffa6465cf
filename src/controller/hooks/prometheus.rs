//! Checks on Prometheus: an instant query, whose result must be empty although its selectors match series.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use drainplan_explain::memory::CheckAnswer;
use drainplan_model::api::words::list;
use drainplan_model::api::{CheckResult, visible_line};
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{HeaderValue, StatusCode};
use kube::Client;
use kube::client::Body;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;

use super::promql::{self, Selector};
use crate::controller::process::error_text::sentence;
use crate::controller::transport::connection::web::{WebClient, read_body};

const TIMEOUT: Duration = Duration::from_secs(10);
const MAX_BYTES: usize = 1 << 20;
/// The header by which Mimir and Cortex choose a tenant.
const TENANT: &str = "x-scope-orgid";
/// How a hint about the query begins. Prometheus 3 sends hints as `infos`; Thanos sends them as `warnings`.
const HINT: &str = "PromQL info:";
/// How the names of the alerts in `manifests/monitoring` begin.
const OWN_ALERTS: &str = "Drainplan";
/// The metrics that Prometheus writes itself, and that have series only while an alert is active.
const ALERT_METRICS: [&str; 2] = ["ALERTS", "ALERTS_FOR_STATE"];
/// The label that has the index of a selector without series.
const ABSENT: &str = "absent_selector";

/// The way to Prometheus, or to a server with the same API.
pub struct Prometheus {
    client: Client,
    /// The path of instant queries, with the parameters of the address.
    path: String,
    login: Option<Login>,
    tenant: Option<HeaderValue>,
}

/// The files with the credentials for Prometheus.
pub enum Login {
    Token(PathBuf),
    Basic { username_file: PathBuf, password_file: PathBuf },
}

#[derive(Deserialize)]
struct Response {
    status: String,
    data: Option<Data>,
    #[serde(default, rename = "errorType")]
    error_type: String,
    #[serde(default)]
    error: String,
    warnings: Option<Vec<String>>,
    /// Set by VictoriaMetrics when a storage node has not answered.
    #[serde(default, rename = "isPartial")]
    is_partial: bool,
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

impl Login {
    /// Returns the header. The files may have been renewed since the last query.
    fn header(&self) -> anyhow::Result<HeaderValue> {
        let value = match self {
            Self::Token(file) => format!("Bearer {}", line_of(file, "a token", str::trim)?),
            Self::Basic { username_file, password_file } => {
                let username = line_of(username_file, "a user name", str::trim)?;
                ensure!(
                    !username.contains(':'),
                    "the user name in {} must have no colon",
                    username_file.display()
                );
                // A password may begin or end with a space.
                let password =
                    line_of(password_file, "a password", |text| text.trim_end_matches(['\r', '\n']))?;
                format!("Basic {}", STANDARD.encode(format!("{username}:{password}")))
            }
        };
        let mut header = HeaderValue::try_from(value)?;
        header.set_sensitive(true);
        Ok(header)
    }
}

/// Reads a file that has one line. No error quotes it.
fn line_of(file: &Path, what: &str, trim: fn(&str) -> &str) -> anyhow::Result<String> {
    let text = std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
    let line = trim(text.trim_start_matches('\u{feff}'));
    ensure!(
        !line.is_empty() && !line.contains(char::is_control),
        "{} must have {what}, in one line",
        file.display()
    );
    Ok(line.to_owned())
}

impl Prometheus {
    /// Checks the address, the tenant and the files.
    pub fn new(
        url: &str,
        ca_file: Option<&Path>,
        login: Option<Login>,
        tenant: Option<&str>,
    ) -> anyhow::Result<Self> {
        let web = WebClient::new(url, ca_file)?;
        let (prefix, parameters) = web.path.split_at(web.path.find('?').unwrap_or(web.path.len()));
        // With a fixed `time` a query would pass for ever.
        for name in parameters.split(['?', '&']).filter_map(|parameter| parameter.split('=').next()) {
            ensure!(
                !["query", "time", "timeout"].contains(&name),
                "the address must not have the parameter {name}"
            );
        }
        let path = format!("{}/api/v1/query{parameters}", prefix.trim_end_matches('/'));
        let tenant =
            tenant.map(HeaderValue::try_from).transpose().context("the tenant must be one line of text")?;
        login.as_ref().map(Login::header).transpose()?;
        Ok(Self { client: web.client, path, login, tenant })
    }

    /// Sends a query. An empty result passes only if its series exist, because a misspelt metric or label returns nothing too.
    pub async fn check(&self, query: &str) -> CheckAnswer {
        let answer = async {
            let answer = judge(query, self.ask(query).await?);
            if answer.result == CheckResult::Passing {
                self.ensure_series(query).await?;
            }
            Ok(answer)
        };
        answer.await.unwrap_or_else(|refusal| refusal)
    }

    /// Fails unless each selector of a query matches a series now.
    async fn ensure_series(&self, query: &str) -> Result<(), CheckAnswer> {
        let selectors: Vec<Selector<'_>> =
            promql::selectors(query).into_iter().filter(needs_series).collect();
        if selectors.is_empty() {
            return Ok(());
        }
        let test = |(index, selector)| {
            format!(r#"label_replace(absent({selector}), "{ABSENT}", "{index}", "", "")"#)
        };
        let tests: Vec<String> = selectors.iter().enumerate().map(test).collect();
        let Found { series, gap } = self.ask(&tests.join(" or ")).await?;
        let indexes = series.iter().filter_map(|series| series.metric.get(ABSENT)?.parse::<usize>().ok());
        let absent: BTreeSet<&Selector<'_>> = indexes.filter_map(|index| selectors.get(index)).collect();
        let Some(first) = absent.first() else { return gap.map_or(Ok(()), Err) };
        let names: Vec<String> = absent.iter().map(ToString::to_string).collect();
        let why = format!(
            "Prometheus has no series of {}: correct the name or the labels, or repair the exporter. If the series exist only during a \
             problem, write {}",
            list(&names),
            first.with_pattern_as_name()
        );
        Err(CheckAnswer::new(CheckResult::NoObjects, visible_line(&why)))
    }

    async fn ask(&self, query: &str) -> Result<Found, CheckAnswer> {
        match tokio::time::timeout(TIMEOUT, self.send(query)).await {
            Ok(Ok((code, body))) => read(code, body.as_deref()),
            Ok(Err(cause)) => {
                Err(error(&format!("cannot ask the Prometheus of --prometheus-url: {}", sentence(&cause))))
            }
            Err(_) => Err(error(&format!("Prometheus did not answer within {} s", TIMEOUT.as_secs()))),
        }
    }

    async fn send(&self, query: &str) -> anyhow::Result<(StatusCode, Option<Vec<u8>>)> {
        let form =
            format!("timeout={}s&query={}", TIMEOUT.as_secs(), utf8_percent_encode(query, NON_ALPHANUMERIC));
        let mut request =
            http::Request::post(&self.path).header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        if let Some(login) = &self.login {
            request = request.header(AUTHORIZATION, login.header()?);
        }
        if let Some(tenant) = &self.tenant {
            request = request.header(TENANT, tenant);
        }
        let response = self.client.send(request.body(Body::from(form.into_bytes()))?).await?;
        let code = response.status();
        Ok((code, read_body(response.into_body(), MAX_BYTES).await.map_err(anyhow::Error::from_boxed)?))
    }
}

/// Whether a selector must match a series. A pattern as the name says that the series exist only during a problem.
fn needs_series(selector: &Selector<'_>) -> bool {
    !selector.has_pattern_as_name() && selector.name().is_none_or(|name| !ALERT_METRICS.contains(&name))
}

/// The result of a query.
struct Found {
    series: Vec<Series>,
    /// The error for an empty result, if series may be missing.
    gap: Option<CheckAnswer>,
}

fn error(why: &str) -> CheckAnswer {
    CheckAnswer::new(CheckResult::Error, visible_line(why))
}

/// Reads a response. `body` is `None` if it is too large.
fn read(code: StatusCode, body: Option<&[u8]>) -> Result<Found, CheckAnswer> {
    if [StatusCode::UNAUTHORIZED, StatusCode::FORBIDDEN].contains(&code) {
        return Err(CheckAnswer::new(
            CheckResult::Forbidden,
            format!(
                "Prometheus answers {code}: check --prometheus-token-file, --prometheus-password-file and --prometheus-tenant"
            ),
        ));
    }
    if code.is_redirection() {
        return Err(error(&format!(
            "Prometheus answers {code}, and redirects are not followed: check --prometheus-url"
        )));
    }
    let body = body.ok_or_else(|| {
        error("the response of Prometheus has more than 1 MB: narrow the query, or wrap it in count()")
    })?;
    let foreign =
        || error(&format!("the server answers {code}, but not as Prometheus does: check --prometheus-url"));
    let response = serde_json::from_slice::<Response>(body).map_err(|_| foreign())?;
    let data = match response.data {
        Some(data) if response.status == "success" && code.is_success() => data,
        _ if response.error_type == "bad_data" => {
            return Err(CheckAnswer::new(
                CheckResult::Invalid,
                visible_line(&format!("Prometheus refuses the query: {}", response.error)),
            ));
        }
        _ if response.error.is_empty() => return Err(foreign()),
        _ => return Err(error(&format!("Prometheus answers {code}: {}", response.error))),
    };
    if ["scalar", "string"].contains(&data.result_type.as_str()) {
        return Err(CheckAnswer::new(
            CheckResult::Invalid,
            "the query returns a single value, which is never empty: write a filter such as up == 0",
        ));
    }
    let series = serde_json::from_value(data.result).map_err(|_| foreign())?;
    let gap = if response.is_partial {
        Some(error("the result is empty, but incomplete: the server marks it as partial (isPartial)"))
    } else {
        let warning = response.warnings.iter().flatten().find(|warning| !warning.starts_with(HINT));
        warning.map(|warning| error(&format!("the result is empty, but may be incomplete: {warning}")))
    };
    Ok(Found { series, gap })
}

/// Judges a result. Only an empty and complete one passes.
fn judge(query: &str, Found { mut series, gap }: Found) -> CheckAnswer {
    let has_any = !series.is_empty();
    series.retain(|series| !is_own_alert(query, series));
    match gap {
        _ if !series.is_empty() => CheckAnswer::new(CheckResult::Failing, visible_line(&returned(&series))),
        Some(error) => error,
        None if has_any => {
            CheckAnswer::new(CheckResult::Passing, "the query returns only alerts of drainplan")
        }
        None => CheckAnswer::new(CheckResult::Passing, "the query returns nothing"),
    }
}

/// Whether a series is an alert of drainplan that the query does not name, by its name or by a pattern such as `Drainplan.*`. The alert
/// about a failed node would otherwise hold the retry of that node.
fn is_own_alert(query: &str, series: &Series) -> bool {
    let has_pattern = query.split(OWN_ALERTS).skip(1).any(|rest| !rest.starts_with(char::is_alphanumeric));
    let name = series.metric.get("alertname").filter(|name| name.starts_with(OWN_ALERTS));
    name.is_some_and(|name| !query.contains(name) && !has_pattern)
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
    use axum::Router;
    use axum::extract::Request;
    use tokio::net::TcpListener;
    use tokio::sync::mpsc;

    use super::*;

    const EMPTY: &str = r#""status":"success","data":{"resultType":"vector","result":[]}"#;

    /// Starts a server that always sends this body. Returns its address and the requests. It ends with the test's runtime.
    async fn serve(body: String) -> (String, mpsc::UnboundedReceiver<http::request::Parts>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let (sender, requests) = mpsc::unbounded_channel();
        let routes = Router::new().fallback(async move |request: Request| {
            let (head, form) = request.into_parts();
            axum::body::to_bytes(form, MAX_BYTES).await.unwrap();
            sender.send(head).unwrap();
            body
        });
        tokio::spawn(axum::serve(listener, routes).into_future());
        (url, requests)
    }

    /// A file that is removed at the end of a test.
    struct File(PathBuf);

    impl File {
        fn new(name: &str, text: &str) -> Self {
            let path =
                std::env::temp_dir().join(format!("drainplan-prometheus-{}-{name}", std::process::id()));
            std::fs::write(&path, text).unwrap();
            Self(path)
        }
    }

    impl Drop for File {
        fn drop(&mut self) {
            let _ = std::fs::remove_file(&self.0);
        }
    }

    fn basic(username: &File, password: &File) -> Login {
        Login::Basic { username_file: username.0.clone(), password_file: password.0.clone() }
    }

    #[tokio::test]
    async fn a_partial_result_does_not_pass_and_a_hint_does() {
        use CheckResult::{Error, Failing, Passing};
        let hint = r#""PromQL info: metric might not be a counter""#;
        let alert = EMPTY.replace("[]", r#"[{"metric":{"alertname":"Down"}}]"#);
        for (fields, result, part) in [
            (format!(r#"{EMPTY},"isPartial":true"#), Error, "isPartial"),
            (format!(r#"{EMPTY},"isPartial":true,"warnings":[{hint}]"#), Error, "isPartial"),
            (format!(r#"{EMPTY},"isPartial":"true""#), Error, "not as Prometheus does"),
            (format!(r#"{alert},"isPartial":true"#), Failing, "Down"),
            (format!(r#"{EMPTY},"isPartial":false,"warnings":null"#), Passing, ""),
            (format!(r#"{EMPTY},"warnings":[{hint}]"#), Passing, ""),
            (format!(r#"{EMPTY},"infos":[{hint}]"#), Passing, ""),
            (format!(r#"{EMPTY},"warnings":[{hint},"store b is down"]"#), Error, "store b is down"),
            (format!(r#"{EMPTY},"warnings":["store b: PromQL info: down"]"#), Error, "store b"),
            (format!(r#"{EMPTY},"warnings":["PromQL warning: mixed samples"]"#), Error, "mixed samples"),
        ] {
            let (url, _requests) = serve(format!("{{{fields}}}")).await;
            let verdict = Prometheus::new(&url, None, None, None).unwrap().check("up == 0").await;
            assert!(verdict.result == result && verdict.message.contains(part), "{fields}: {verdict:?}");
        }
    }

    #[tokio::test]
    async fn an_empty_result_passes_only_if_each_selector_has_series() {
        use CheckResult::{Error, NoObjects, Passing};
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let routes = Router::new().fallback(async |form: String| {
            let form = percent_encoding::percent_decode_str(&form).decode_utf8_lossy();
            let tests = form.split("label_replace(absent(").skip(1);
            let absent = tests.filter(|test| test.contains("typo") || test.contains("ALERTS"));
            // The last arguments are the value of the label, and two empty strings.
            let series: Vec<_> =
                absent.map(|test| serde_json::json!({"metric": {ABSENT: test.rsplit('"').nth(5)}})).collect();
            let is_partial = form.contains("absent") && form.contains("remote");
            let data = serde_json::json!({"resultType": "vector", "result": series});
            serde_json::json!({"status": "success", "data": data, "isPartial": is_partial}).to_string()
        });
        tokio::spawn(axum::serve(listener, routes).into_future());
        let prometheus = Prometheus::new(&url, None, None, None).unwrap();
        for (query, result, part) in [
            ("up == 0 or rate(typo[5m]) > 0", NoObjects, "no series of typo:"),
            ("remote > 0", Error, "isPartial"),
            (r#"up{job="typo"} == 0"#, NoObjects, r#"no series of up{job="typo"}:"#),
            (r#"up{job="kafka"} == 0 or up{job=~"typo$"} == 0"#, NoObjects, r#"of up{job=~"typo$"}:"#),
            (r#"{job="typo"} == 0"#, NoObjects, r#"write {__name__=~".+", job="typo"}"#),
            (r#"up{job="kafka"} == 0"#, Passing, ""),
            (r#"{__name__=~"errors", code="typo"} > 0"#, Passing, ""),
            (r#"{__name__=~"typo"} > 0"#, Passing, ""),
            (r#"ALERTS{severity="critical"} or up == 0"#, Passing, ""),
        ] {
            let verdict = prometheus.check(query).await;
            assert!(verdict.result == result && verdict.message.contains(part), "{query}: {verdict:?}");
        }
    }

    #[tokio::test]
    async fn keeps_the_prefix_and_the_parameters_of_the_address() {
        let (url, mut requests) = serve(format!("{{{EMPTY}}}")).await;
        for (rest, expected) in [
            ("", "/api/v1/query"),
            ("?partial_response=false", "/api/v1/query?partial_response=false"),
            ("/select/0/?extra_label=a%3Db&path=/", "/select/0/api/v1/query?extra_label=a%3Db&path=/"),
        ] {
            let verdict =
                Prometheus::new(&format!("{url}{rest}"), None, None, None).unwrap().check("ALERTS").await;
            assert_eq!(verdict.result, CheckResult::Passing, "{rest}: {verdict:?}");
            let request = requests.recv().await.unwrap();
            assert_eq!(request.uri, expected);
            assert!(!request.headers.contains_key(TENANT) && !request.headers.contains_key(AUTHORIZATION));
        }
    }

    #[tokio::test]
    async fn sends_the_tenant_and_the_present_credentials() {
        let (url, mut requests) = serve(format!("{{{EMPTY}}}")).await;
        let username = File::new("user", "ops\n");
        let password = File::new("password", "a:b \r\n");
        let prometheus = Prometheus::new(&url, None, Some(basic(&username, &password)), Some("a|b")).unwrap();
        for expected in ["ops:a:b ", "ops:renewed"] {
            assert_eq!(prometheus.check("ALERTS").await.result, CheckResult::Passing);
            let headers = requests.recv().await.unwrap().headers;
            assert_eq!(headers["X-Scope-OrgID"], "a|b");
            assert_eq!(headers[AUTHORIZATION], format!("Basic {}", STANDARD.encode(expected)));
            std::fs::write(&password.0, "renewed").unwrap();
        }
        std::fs::write(&password.0, "hunter2\nhunter2").unwrap();
        let verdict = prometheus.check("ALERTS").await;
        assert!(verdict.result == CheckResult::Error && !verdict.message.contains("hunter"), "{verdict:?}");

        let token = File::new("token", "\u{feff}abc\n");
        Prometheus::new(&url, None, Some(Login::Token(token.0.clone())), None).unwrap().check("ALERTS").await;
        assert_eq!(requests.recv().await.unwrap().headers[AUTHORIZATION], "Bearer abc");
    }

    #[tokio::test]
    async fn refuses_wrong_settings_without_quoting_them() {
        let (url, _requests) = serve(String::new()).await;
        let good = File::new("good", "a");
        let colon = File::new("colon", "a:hunter2");
        let empty = File::new("empty", "\n");
        for (url, login, tenant, part) in [
            (format!("{url}?key=hunter2&time=0"), None, None, "must not have the parameter time"),
            (format!("{url}/?query=up"), None, None, "must not have the parameter query"),
            (url.replace("//", "//a:hunter2@"), None, None, "no user name or password"),
            (url.clone(), Some(basic(&colon, &good)), None, "must have no colon"),
            (url.clone(), Some(basic(&good, &empty)), None, "must have a password"),
            (url.clone(), None, Some("a\nb"), "the tenant must be one line"),
        ] {
            let error = sentence(&Prometheus::new(&url, None, login, tenant).err().unwrap());
            assert!(error.contains(part) && !error.contains("hunter"), "{error}");
        }
    }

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
            let found = read(StatusCode::from_u16(code).unwrap(), Some(body.as_bytes()));
            let verdict = found.map_or_else(|refusal| refusal, |found| judge("up", found));
            assert!(verdict.result == result && verdict.message.contains(part), "{body}: {verdict:?}");
        }
    }

    #[test]
    fn own_alerts_fail_only_a_query_that_names_them() {
        for (query, alerts, result) in [
            ("ALERTS", vec!["DrainplanNodesFailed"], CheckResult::Passing),
            ("ALERTS", vec!["DrainplanNodesFailed", "CephDown"], CheckResult::Failing),
            (r#"ALERTS{alertname!="DrainplanNoLeader"}"#, vec!["DrainplanNodesFailed"], CheckResult::Passing),
            (
                r#"ALERTS{alertname="DrainplanNodesFailed"}"#,
                vec!["DrainplanNodesFailed"],
                CheckResult::Failing,
            ),
            (r#"ALERTS{alertname=~"Drainplan.*"}"#, vec!["DrainplanNodesFailed"], CheckResult::Failing),
        ] {
            let series: Vec<_> =
                alerts.iter().map(|name| serde_json::json!({"metric": {"alertname": name}})).collect();
            let body =
                serde_json::json!({"status": "success", "data": {"resultType": "vector", "result": series}});
            let answer = judge(query, read(StatusCode::OK, Some(body.to_string().as_bytes())).unwrap());
            assert_eq!(answer.result, result, "{query} {alerts:?}");
        }
    }
}
