//! Messages to a chat.

use anyhow::{Context as _, Result, ensure};
use axum::Router;
use axum::http::StatusCode;
use axum::routing::post;
use drainplan::api::PlanPhase;
use harness::{CaseEnv, Template};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::time::timeout;

use super::case::{Case, own};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![own!(373, a_chat_hears_of_each_change_once)]
}

const SECRET: &str = "T0K3N-of-the-hook";

async fn a_chat_hears_of_each_change_once(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("db", 1, &Template::new()).await?;
    env.namespace.budget("db", &["db"], json!({"minAvailable": 1})).await?;
    env.namespace.all_ready("db", 1).await?;
    env.namespace.budget_allows("db", 1, 0).await?;
    let [spare] = env.nodes(["spare"], 110).await?;

    let (received, mut messages) = watch::channel(Vec::<String>::new());
    let hook = post(async move |body: String| {
        let text = serde_json::from_str::<Value>(&body)
            .ok()
            .and_then(|json| Some(json["blocks"][0]["text"]["text"].as_str()?.to_owned()));
        received.send_modify(|all| all.push(text.unwrap_or(body)));
        StatusCode::OK
    });
    let routes = Router::new().route(&format!("/{SECRET}"), hook).fallback(std::future::pending::<()>);
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let address = listener.local_addr()?;
    let mut servers = tokio::task::JoinSet::new();
    servers.spawn(axum::serve(listener, routes).into_future());
    let file = env.installation.testbed.dir().join("url");
    std::fs::write(&file, format!("http://{address}/{SECRET}\r\n"))?;
    env.installation.kill_controller().await?;
    let flags = [
        "--notify-url-file",
        &file.display().to_string(),
        "--cluster-name",
        "lab",
        "--log",
        "debug,drainplan=trace",
    ];
    let controller = env.installation.controller.with(&flags)?;
    controller.start().await?;

    let mut titles = async |count: usize| -> Result<Vec<String>> {
        let all = timeout(TIMEOUT, messages.wait_for(|all| all.len() >= count))
            .await
            .context("too few messages")??;
        Ok(all.iter().map(|text| text.replace(&format!("lab: DrainPlan {}-", env.name), "")).collect())
    };
    let mut spec = over(std::slice::from_ref(&a), "15m", "Uncordon");
    spec["pods"] = json!({"whenBlocked": "EvictOthers"});
    let plan = env.plan("one", spec).await?;
    let blocked = titles(2).await?.remove(1);
    plan.shows_waiting(&format!("the message in {blocked}"), TIMEOUT, |_, pod| {
        blocked.contains(&pod.message)
    })
    .await?;

    // A new leader finds the same pod waiting.
    controller.kill()?;
    env.installation.end_lease().await?;
    controller.start().await?;
    plan.change(json!({"timeouts": {"node": "1s"}, "onNodeTimeout": "Uncordon"})).await?;
    titles(3).await?;
    env.plan("two", over(&["nowhere".to_owned()], "15m", "Uncordon")).await?;
    titles(4).await?;
    env.plan("three", over(std::slice::from_ref(&spare), "15m", "Uncordon")).await?;
    let all = titles(6).await?;
    let first_lines: Vec<&str> = all.iter().filter_map(|text| text.lines().next()).collect();
    let expected = [
        "one has started",
        "one is blocked",
        "one has failed",
        "two is stalled",
        "three has started",
        "three has completed",
    ];
    ensure!(first_lines == expected, "{all:#?}");

    // The receiver never answers at the new address.
    std::fs::write(&file, format!("http://{address}/{SECRET}/silent"))?;
    env.plan("four", over(&[spare], "15m", "Uncordon")).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    let deadline = tokio::time::Instant::now() + TIMEOUT;
    while !controller
        .log_tail(usize::MAX)
        .contains("a notification was not delivered: the receiver did not answer")
    {
        ensure!(tokio::time::Instant::now() < deadline, "the log does not say that a message is lost");
        tokio::time::sleep(std::time::Duration::from_millis(500)).await;
    }
    let log = controller.log_tail(usize::MAX);
    ensure!(!log.contains(SECRET) && !log.contains(&address.to_string()), "the log has the address");
    Ok(())
}
