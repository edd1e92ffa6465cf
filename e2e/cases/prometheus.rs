//! Checks with a query, on a real Prometheus and on a server that imitates one.

use std::fmt::Write as _;
use std::net::SocketAddr;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context as _, Result, ensure};
use axum::Router;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::Html;
use axum::routing::{any, get, post};
use drainplan_model::api::{CheckResult, PlanPhase};
use harness::{CaseEnv, in_repository};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::process::{Child, Command};
use tokio::sync::watch;
use tokio::task::JoinSet;

use super::case::{Case, own};
use super::checks::{has_result, with_checks};
use super::support::{TIMEOUT, says};

pub fn cases() -> Vec<Case> {
    vec![own!(an_alert_holds_a_plan_back), own!(a_query_holds_and_releases_a_plan)]
}

/// Serves routes until the set is dropped.
async fn serve(servers: &mut JoinSet<()>, address: &str, routes: Router) -> Result<SocketAddr> {
    let listener = TcpListener::bind(address).await?;
    let address = listener.local_addr()?;
    servers.spawn(async { drop(axum::serve(listener, routes).await) });
    Ok(address)
}

/// A server that imitates Prometheus asks for a tenant, a password and a parameter. An alert and a partial result hold the plan; an empty
/// result with a hint lets it complete.
async fn a_query_holds_and_releases_a_plan(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    let nodes = env.record_nodes().await?;
    let success = |series: Value, field: &str, value: Value| json!({"status": "success", "data": {"resultType": "vector", "result": series}, field: value});
    let alert = json!([{"metric": {"alertname": "DiskBroken"}, "value": [1, "1"]}]);
    let (answer, present) = watch::channel(success(alert, "isPartial", json!(false)));
    let query = post(async move |uri: Uri, headers: HeaderMap, form: String| {
        let has = |name: &str, value: &str| headers.get(name).is_some_and(|found| found == value);
        // The credentials are ops:hunter2.
        let is_allowed = has("authorization", "Basic b3BzOmh1bnRlcjI=") && has("x-scope-orgid", "platform");
        if is_allowed && uri.query() == Some("dedup=true") && form.ends_with("query=ALERTS") {
            (StatusCode::OK, present.borrow().to_string())
        } else {
            (StatusCode::UNAUTHORIZED, String::new())
        }
    });
    let mut servers = JoinSet::new();
    let address =
        serve(&mut servers, "127.0.0.1:0", Router::new().route("/prom/api/v1/query", query)).await?;
    let dir = env.installation.testbed.dir();
    std::fs::write(dir.join("username"), "ops")?;
    std::fs::write(dir.join("password"), "hunter2\n")?;
    env.installation.kill_controller().await?;
    let controller = env.installation.controller.with(&[
        &format!("--prometheus-url=http://{address}/prom?dedup=true"),
        &format!("--prometheus-username-file={}", dir.join("username").display()),
        &format!("--prometheus-password-file={}", dir.join("password").display()),
        "--prometheus-tenant=platform",
    ])?;
    controller.start().await?;

    let plan = env
        .plan("plan", with_checks(&a, json!([{"name": "alerts", "query": "ALERTS", "for": "0s"}])))
        .await?;
    has_result(&plan, "alerts", CheckResult::Failing, "DiskBroken").await?;
    answer.send(success(json!([]), "isPartial", json!(true)))?;
    has_result(&plan, "alerts", CheckResult::Error, "isPartial").await?;
    env.ensure_untouched(&nodes, &a)?;
    answer.send(success(json!([]), "warnings", json!(["PromQL info: metric might not be a counter"])))?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// Starts Prometheus under a path prefix, with one target and one alert.
pub(super) async fn start_prometheus(env: &CaseEnv, address: &str, target: SocketAddr) -> Result<Child> {
    let program = Command::new(in_repository("e2e/testbed")).arg("prometheus").output().await?;
    ensure!(program.status.success(), "{}", String::from_utf8_lossy(&program.stderr));
    let dir = env.installation.testbed.dir();
    let rule = json!({"alert": "DiskBroken", "expr": "disk_broken == 1", "labels": {"severity": "critical"}});
    std::fs::write(
        dir.join("rules.yaml"),
        json!({"groups": [{"name": "test", "rules": [rule]}]}).to_string(),
    )?;
    let config = json!({"global": {"scrape_interval": "2s", "evaluation_interval": "1s"}, "rule_files": ["rules.yaml"],
        "scrape_configs": [{"job_name": "test", "static_configs": [{"targets": [target.to_string()]}]}]});
    std::fs::write(dir.join("prometheus.yml"), config.to_string())?;
    let mut command = Command::new(String::from_utf8(program.stdout)?.trim());
    command.current_dir(dir).args([
        "--config.file=prometheus.yml",
        "--storage.tsdb.path=metrics",
        "--web.route-prefix=/prom",
    ]);
    command.arg(format!("--web.listen-address={address}")).stdout(Stdio::null());
    Ok(command.stderr(std::fs::File::create(dir.join("logs/prometheus.log"))?).kill_on_drop(true).spawn()?)
}

/// A real Prometheus with an alert rule holds a plan and lets it go on. A wrong query, a misspelt metric, a huge result, and a server that
/// is down, silent or answers with HTML each block.
async fn an_alert_holds_a_plan_back(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 10).await?;
    let nodes = env.record_nodes().await?;
    // A result of more than 1 MB needs few series if their labels are long.
    let wide = (0..600).fold(String::new(), |mut text, number| {
        let _ = writeln!(text, "wide{{n=\"{number:02000}\"}} 1");
        text
    });
    let (is_broken, mut target) = (Arc::new(AtomicBool::new(true)), JoinSet::new());
    let state = Arc::clone(&is_broken);
    let metrics = get(move || {
        std::future::ready(format!("disk_broken {}\n{wide}", u8::from(state.load(Ordering::Relaxed))))
    });
    let exporter = serve(&mut target, "127.0.0.1:0", Router::new().route("/metrics", metrics)).await?;

    let faults =
        json!([{"name": "huge", "query": "wide or absent(wide)"}, {"name": "alerts", "query": "ALERTS"}]);
    let faulty = env.plan("faulty", with_checks(&b, faults)).await?;
    has_result(&faulty, "huge", CheckResult::Invalid, "the controller has no --prometheus-url").await?;
    // On another address of the loopback no other test takes the port while it is free.
    let address = TcpListener::bind("127.0.36.3:0").await?.local_addr()?.to_string();
    env.installation.kill_controller().await?;
    let controller =
        env.installation.controller.with(&["--prometheus-url", &format!("http://{address}/prom/")])?;
    controller.start().await?;
    has_result(&faulty, "huge", CheckResult::Error, "Connection refused").await?;
    let mut prometheus = start_prometheus(&env, &address, exporter).await?;
    has_result(&faulty, "huge", CheckResult::Error, "has more than 1 MB").await?;
    has_result(&faulty, "alerts", CheckResult::Failing, "DiskBroken").await?;
    let wrong = env.plan("wrong", with_checks(&b, json!([{"name": "typo", "query": "up{job=="}]))).await?;
    says(&wrong, &["check typo: Prometheus refuses the query:", "1:8: parse error"]).await?;

    let spellings = json!([
        {"name": "misspelt", "query": "disk_broken > 1 or disk_brokn > 1 or rate(errors_totl[1m]) > 0"},
        {"name": "correct", "query": "sum by (job) (disk_broken) > 1 unless on (job) up == 0"},
        {"name": "label", "query": "up{job=\"test\"} == 0 or up{job=~\"tset$\"} == 0 or up{job=\"tset\"} == 0"},
        {"name": "rare-label", "query": "{__name__=~\"up\", job=\"repair\"} == 1"},
        {"name": "rare", "query": "{__name__=~\"disk_errors\"} > 0"},
    ]);
    let spellings = env.plan("spellings", with_checks(&b, spellings)).await?;
    has_result(&spellings, "misspelt", CheckResult::NoObjects, "no series of disk_brokn and errors_totl:")
        .await?;
    let absent = r#"no series of up{job="tset"} and up{job=~"tset$"}:"#;
    has_result(&spellings, "label", CheckResult::NoObjects, absent).await?;
    for name in ["correct", "rare", "rare-label"] {
        has_result(&spellings, name, CheckResult::Passing, "returns nothing").await?;
    }
    spellings.delete().await?;

    let sample: Value =
        serde_saphyr::from_str(&std::fs::read_to_string(in_repository("manifests/checks/alerts.yaml"))?)?;
    let mut checks = sample.pointer("/spec/checks").cloned().context("no checks")?;
    checks[0]["for"] = json!("1s");
    let plan = env.plan("plan", with_checks(&a, checks)).await?;
    says(&plan, &["does not pass", "the query returns 1 series: DiskBroken"]).await?;
    env.ensure_untouched(&nodes, &a)?;
    is_broken.store(false, Ordering::Relaxed);
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;

    prometheus.kill().await?;
    let is_slow = Arc::new(AtomicBool::new(false));
    let state = Arc::clone(&is_slow);
    let page = any(async move || {
        if state.load(Ordering::Relaxed) {
            std::future::pending::<()>().await;
        }
        Html("<h1>Log in</h1>")
    });
    serve(&mut target, &address, Router::new().fallback(page)).await?;
    has_result(&faulty, "alerts", CheckResult::Error, "answers 200 OK, but not as Prometheus does").await?;
    is_slow.store(true, Ordering::Relaxed);
    has_result(&faulty, "alerts", CheckResult::Error, "Prometheus did not answer within 10 s").await?;
    env.ensure_untouched(&nodes, &b)
}
