//! Messages to a chat.

use anyhow::{Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::nodes::{DEADLOCK, report_deadlock};
use harness::{CaseEnv, Template};
use serde_json::json;

use super::case::{Case, own};
use super::chat::{Chat, SECRET};
use super::paste::shell;
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        own!(a_chat_hears_of_each_change_once),
        own!(a_chat_hears_of_the_breaker_and_of_a_node_that_is_kept_out),
        own!(a_test_message_reaches_a_chat_with_a_private_ca),
        own!(an_unusable_url_is_a_warning_until_it_is_corrected),
    ]
}

/// `test-chat` fails without the CA, and sends a card for Teams with it. No log line has the address.
async fn a_test_message_reaches_a_chat_with_a_private_ca(env: CaseEnv) -> Result<()> {
    let (sender, received) = std::sync::mpsc::channel();
    let receive =
        async move |headers: http::HeaderMap, body: String| _ = sender.send(format!("{headers:?} {body}"));
    let testbed = &env.installation.testbed;
    let chat = harness::Https::start(testbed, |_| axum::Router::new().fallback(receive)).await?;
    std::fs::write(testbed.dir().join("webhook"), format!("{}/{SECRET}", chat.url()))?;
    let controller = harness::program("drainplan-controller")?;
    let send = async |flags: &[&str]| {
        let mut command = tokio::process::Command::new(&controller);
        command
            .current_dir(testbed.dir())
            .args(["test-chat", "--notify-url-file=webhook", "--log=trace"])
            .args(flags);
        command.output().await.map(|output| (output.status.success(), format!("{output:?}")))
    };
    let (is_sent, said) = send(&[]).await?;
    ensure!(!is_sent && said.contains("its certificate") && !said.contains(SECRET), "{said}");
    let (is_sent, said) =
        send(&["--notify-ca-file=pki/ca.crt", "--notify-format=teams", "--cluster-name=lab"]).await?;
    ensure!(is_sent && !said.contains(SECRET), "{said}");
    let request = received.try_recv()?;
    ensure!(
        ["\"drainplan/", "AdaptiveCard", "lab: This is a test"].iter().all(|part| request.contains(part)),
        "{request}"
    );
    Ok(())
}

/// Start, blocked, failed, stalled and completed each give one message, also across a SIGKILL. A plan completes while the receiver is
/// silent. No debug log has the address.
async fn a_chat_hears_of_each_change_once(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    env.namespace.deployment("db", 1, &Template::new()).await?;
    env.namespace.budget("db", &["db"], json!({"minAvailable": 1})).await?;
    env.namespace.all_ready("db", 1).await?;
    env.namespace.budget_allows("db", 1, 0).await?;
    let [spare] = env.nodes(["spare"], 110).await?;

    let flags = ["--cluster-name", "lab", "--log", "debug,drainplan=trace"];
    let (mut chat, controller) = Chat::with_controller(&env, &flags).await?;
    let (file, address) = (chat.file.clone(), chat.address);

    let mut titles = async |count: usize| -> Result<Vec<String>> {
        let all = chat.has(count).await?;
        Ok(all.iter().map(|text| text.replace(&format!("lab: DrainPlan {}-", env.name), "")).collect())
    };
    let mut spec = over(std::slice::from_ref(&a), "15m", "Uncordon");
    spec["pods"] = json!({"whenBlocked": "EvictOthers"});
    let plan = env.plan("one", spec).await?;
    let blocked = titles(2).await?.remove(1);
    plan.shows_waiting(&format!("the message in {blocked}"), TIMEOUT, |_, pod| {
        blocked.contains(&pod.pod) && blocked.contains("kubectl drainplan doctor --fix")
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
    let first_lines: Vec<&str> = all.iter().filter_map(|text| text.split([':', '\n']).next()).collect();
    let expected = [
        "one has started",
        "one has to wait",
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

/// Two of two nodes have a condition: the message about the stalled plan names both. One recovers, and the message about the run names the
/// other.
async fn a_chat_hears_of_the_breaker_and_of_a_node_that_is_kept_out(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 10).await?;
    for node in [&a, &b] {
        report_deadlock(env.client(), node, true).await?;
    }
    let (mut chat, _controller) = Chat::with_controller(&env, &[]).await?;
    let spec = json!({
        "nodes": {"names": [a, b], "when": [{"condition": DEADLOCK, "for": "0s"}]},
        "repeat": "WhenNeeded", "pace": {"soak": "0s"}, "afterDrain": {"then": "KeepCordoned"},
    });
    env.plan("sick", spec).await?;
    let stalled = chat.has(1).await?.remove(0);
    ensure!(["is stalled", &a, &b, "maxSignalled"].iter().all(|part| stalled.contains(part)), "{stalled}");

    report_deadlock(env.client(), &b, false).await?;
    let mut all = chat.has(2).await?;
    while !all.iter().any(|text| text.contains("has completed")) {
        all = chat.has(all.len() + 1).await?;
    }
    let is_told = |text: &String| text.contains("has completed") && text.contains(&a) && !text.contains(&b);
    ensure!(all.len() <= 3 && all.last().is_some_and(is_told), "{all:#?}");
    Ok(())
}

/// With an `smtp://` URL the controller runs its plan; `status` and a metric warn, and neither they nor the log show the URL.
async fn an_unusable_url_is_a_warning_until_it_is_corrected(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 10).await?;
    let (chat, controller) = Chat::with_controller(&env, &["--log", "debug"]).await?;
    controller.kill()?;
    env.installation.end_lease().await?;
    std::fs::write(&chat.file, format!("smtp://me:{SECRET}@{}", chat.address))?;
    controller.start().await?;
    env.plan("one", over(&nodes, "15m", "Uncordon")).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    controller.says("/metrics", "drainplan_chat_broken 1", TIMEOUT).await?;
    let said = status_until(&env, |said| said.contains("no chat message can be sent")).await?;
    ensure!(!said.contains(SECRET), "{said}");

    std::fs::write(&chat.file, format!("generic+http://{}/{SECRET}", chat.address))?;
    controller.says("/metrics", "drainplan_chat_broken 0", TIMEOUT).await?;
    status_until(&env, |said| !said.contains("chat message")).await?;
    ensure!(!controller.log_tail(usize::MAX).contains(SECRET), "the log has the address");
    Ok(())
}

/// Repeats `status`, which reads what the leader has written with its last renewal of the Lease.
async fn status_until(env: &CaseEnv, holds: fn(&str) -> bool) -> Result<String> {
    let status = format!(
        "kubectl drainplan status --kubeconfig '{}'",
        env.installation.testbed.kubeconfig().display()
    );
    let deadline = tokio::time::Instant::now() + TIMEOUT;
    loop {
        let (code, said) = shell(env, &status).await?;
        if code == Some(0) && holds(&said) {
            return Ok(said);
        }
        ensure!(tokio::time::Instant::now() < deadline, "{said}");
    }
}
