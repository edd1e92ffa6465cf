//! The queries of the dashboard, on a real Prometheus that scrapes the controller.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::names;
use harness::{CaseEnv, Template, command, in_repository, nodes};
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::case::{Case, own};
use super::fleet::{boot, label, maintaining, set_crashing, with_agents};
use super::prometheus::start_prometheus;
use super::support::{TIMEOUT, apply_change};

pub fn cases() -> Vec<Case> {
    vec![own!(the_dashboard_answers_for_a_good_and_a_bad_night)]
}

/// The queries of the dashboard, by the title of their panel and their letter.
struct Dashboard {
    api: String,
    queries: BTreeMap<String, String>,
    unasked: BTreeSet<String>,
}

impl Dashboard {
    fn read(address: &str) -> Result<Self> {
        let file = std::fs::read_to_string(in_repository("manifests/monitoring/dashboard.json"))?;
        let file = file.replace("$plan", ".*").replace("$__rate_interval", "1m").replace("$__range", "1h");
        let dashboard: Value = serde_json::from_str(&file)?;
        let list = |value: &Value, key: &str| value[key].as_array().cloned().unwrap_or_default();
        let text = |value: &Value, key: &str| value[key].as_str().unwrap_or_default().to_owned();
        let mut queries = BTreeMap::new();
        let panels =
            list(&dashboard, "panels").into_iter().flat_map(|top| [list(&top, "panels"), vec![top]].concat());
        for panel in panels {
            for target in list(&panel, "targets") {
                let key = format!("{} {}", text(&panel, "title"), text(&target, "refId"));
                queries.insert(key, text(&target, "expr"));
            }
        }
        for annotation in list(&dashboard["annotations"], "list") {
            queries.insert(text(&annotation, "name"), text(&annotation, "expr"));
        }
        let unasked = queries.keys().cloned().collect();
        Ok(Self { api: format!("http://{address}/prom/api/v1"), queries, unasked })
    }

    async fn ask(&mut self, path: &str, panel: &str, more: &[String]) -> Result<Vec<Value>> {
        let query = self.queries.get(panel).with_context(|| format!("the dashboard has no query {panel}"))?;
        self.unasked.remove(panel);
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--show-error", "--noproxy", "*", &format!("{}/{path}", self.api)]);
        for field in more.iter().chain([&format!("query={query}")]) {
            curl.args(["--data-urlencode", field]);
        }
        let answer: Value = serde_json::from_str(&command(curl).await?)?;
        answer.pointer("/data/result").and_then(Value::as_array).cloned().with_context(|| answer.to_string())
    }

    /// Waits for rows that pass a test. A row has the values of its labels in the order of their names, and then its value.
    async fn until(&mut self, panel: &str, passes: impl Fn(&[String]) -> bool) -> Result<()> {
        let deadline = tokio::time::Instant::now() + TIMEOUT;
        // Prometheus has no watch.
        let mut tick = tokio::time::interval(Duration::from_millis(250));
        loop {
            let now = tick.tick().await;
            let rows =
                self.ask("query", panel, &[]).await.map(|series| rows(&series, |it| words(&it["value"][1])));
            if rows.as_ref().is_ok_and(|rows| passes(rows)) {
                return Ok(());
            }
            ensure!(now < deadline, "{panel} shows {rows:?}");
        }
    }

    async fn shows(&mut self, panel: &str, expected: &[&str]) -> Result<()> {
        self.until(panel, |rows| rows == expected).await.with_context(|| format!("expected {expected:?}"))
    }

    /// Waits for rows with these labels, whose values depend on the time.
    async fn lists(&mut self, panel: &str, expected: &[&str], is_right: impl Fn(f64) -> bool) -> Result<()> {
        let passes = |rows: &[String]| {
            let value = |(row, labels): (&String, &&str)| row.strip_prefix(labels)?.trim().parse().ok();
            rows.len() == expected.len()
                && rows.iter().zip(expected).all(|pair| value(pair).is_some_and(&is_right))
        };
        self.until(panel, passes).await.with_context(|| format!("expected {expected:?}"))
    }

    /// Returns each series with the values that it has had, one after the other.
    async fn history(&mut self, panel: &str, start: Timestamp) -> Result<Vec<String>> {
        // The steps count from the start. Only a step after the present is sure to have the latest scrape.
        let step = Duration::from_millis(500);
        let end = Timestamp::now().checked_add(step)?;
        let range = [format!("start={start}"), format!("end={end}"), format!("step={}", step.as_secs_f64())];
        let series = self.ask("query_range", panel, &range).await?;
        Ok(rows(&series, |it| {
            let mut values: Vec<String> =
                it["values"].as_array().into_iter().flatten().map(|it| words(&it[1])).collect();
            values.dedup();
            values.join(" ")
        }))
    }
}

fn words(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn rows(series: &[Value], value: impl Fn(&Value) -> String) -> Vec<String> {
    let row = |it: &Value| {
        let labels: BTreeMap<_, _> = it["metric"].as_object().into_iter().flatten().collect();
        labels.into_values().map(words).chain([value(it)]).collect::<Vec<_>>().join(" ")
    };
    series.iter().map(row).collect::<BTreeSet<_>>().into_iter().collect()
}

const TIMELINE: &str = "What each node did A";

/// A real Prometheus records a blocked plan, two reboots and a bad update. Each query of the dashboard returns the expected rows.
async fn the_dashboard_answers_for_a_good_and_a_bad_night(env: CaseEnv) -> Result<()> {
    let start = Timestamp::now();
    let all = with_agents(&env, ["a", "b", "c"]).await?;
    let [a, b, c] = &all;
    for node in &all {
        nodes::tells(env.client(), node, json!({"kernelVersion": "6.1", "kubeletVersion": "v9.9.9"})).await?;
        env.annotate_node(node, names::REBOOT_AGENT, Some("")).await?;
    }
    env.installation.kill_controller().await?;
    let controller = env.installation.controller.with(&["--budget-events=1s"])?;
    controller.start().await?;
    // On another address of the loopback no other test takes the port while it is free.
    let address = TcpListener::bind("127.0.36.7:0").await?.local_addr()?.to_string();
    let _prometheus = start_prometheus(&env, &address, controller.address()).await?;
    let board = &mut Dashboard::read(&address)?;

    // The day before: two nodes wait for their window.
    for node in [a, b] {
        label(&env, node, names::REBOOT_REQUIRED, Some("true")).await?;
    }
    let weekly = json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": names::REBOOT_REQUIRED}]},
        "windows": [{"schedule": "0 3 29 2 *", "duration": "1h"}], "exclusions": [{"start": "2020-01-01", "end": "2059-12-31"}]});
    let plan = env.plan("weekly", maintaining(&all, "Reboot", &weekly)).await?;
    let name = &plan.name;
    let is_recent = |milliseconds: f64| milliseconds / 1000.0 >= start.as_duration().as_secs_f64().floor();
    let needs = [a, b].map(|node| format!("{node} {name} Reboot"));
    board.lists("Nodes that need a maintenance A", &[&needs[0], &needs[1]], is_recent).await?;
    let opens = "2060-02-29T03:00:00Z".parse::<Timestamp>()?.as_millisecond();
    let windows = needs.map(|row| format!("{row} {opens}"));
    board.shows("Nodes that need a maintenance B", &[&windows[0], &windows[1]]).await?;
    board.lists("Oldest need A", &[""], |seconds| seconds > 0.0 && seconds < 3600.0).await?;
    for (panel, value) in
        [("Leader A", "1"), ("Nodes that need a reboot A", "2"), ("Nodes in progress A", "0")]
    {
        board.shows(panel, &[value]).await?;
    }

    a_pdb_blocks(&env, board, a, &[b, c], apply_change(&plan, json!({"windows": null, "exclusions": null})))
        .await?;

    // A good night.
    let machine = async |board: &mut Dashboard, node: &str| {
        board.shows(TIMELINE, &[&format!("{node} 2")]).await?;
        board.shows("Nodes in progress A", &["1"]).await?;
        set_crashing(&env, "agent", node, true).await?;
        nodes::tells(env.client(), node, json!({"kernelVersion": "6.2"})).await?;
        boot(&env, node).await?;
        label(&env, node, names::REBOOT_REQUIRED, None).await?;
        board.shows(TIMELINE, &[&format!("{node} 3")]).await
    };
    for node in [a, b] {
        machine(board, node).await?;
        set_crashing(&env, "agent", node, false).await?;
    }
    board.shows("Nodes that need a maintenance A", &[]).await?;
    board.lists("Kernel and kubelet of each node B", &[a, b], is_recent).await?;
    let versions =
        [("6.1", c), ("6.2", a), ("6.2", b)].map(|(kernel, node)| format!("{kernel} v9.9.9 {node} 1"));
    board.shows("Kernel and kubelet of each node A", &[&versions[0], &versions[1], &versions[2]]).await?;
    for panel in ["Errors A", "Nodes that need a reboot A", "Oldest need A", "Nodes kept cordoned A"] {
        board.shows(panel, &["0"]).await?;
    }

    // A bad night.
    label(&env, c, names::REBOOT_REQUIRED, Some("true")).await?;
    plan.times_out_after("maintenance", machine(board, c)).await?;
    board.shows(TIMELINE, &[&format!("{c} 4")]).await?;
    board
        .until("What needs attention A", |rows| rows.contains(&format!("{name} NodeNotBack Error 1")))
        .await?;
    board.shows("Errors A", &["1"]).await?;
    board.shows("Nodes kept cordoned A", &["1"]).await?;

    // A scrape may or may not have seen the short drains.
    let night: Vec<String> =
        board.history(TIMELINE, start).await?.iter().map(|row| row.replacen(" 1 ", " ", 1)).collect();
    // Grafana shows an error for a timeline without any series.
    let idle = "all nodes 0".to_owned();
    ensure!(night == [idle, format!("{a} 2 3"), format!("{b} 2 3"), format!("{c} 2 3 4")], "{night:?}");
    let runs = board.history("Runs", start).await?;
    ensure!(runs == [format!("{name} 1 2")], "{runs:?}");
    the_controller_is_healthy(board).await?;
    ensure!(board.unasked.is_empty(), "nothing asserts the rows of {:?}", board.unasked);
    Ok(())
}

/// Lets a PDB hold the first node when the window opens, and then removes that PDB.
async fn a_pdb_blocks(
    env: &CaseEnv,
    board: &mut Dashboard,
    node: &str,
    others: &[&String],
    open_window: impl Future<Output = Result<()>>,
) -> Result<()> {
    let namespace = &env.namespace;
    for other in others {
        env.set_cordon(other, true).await?;
    }
    namespace.deployment("web", 1, &Template::new()).await?;
    namespace.all_ready("web", 1).await?;
    namespace.budget("web", &["web"], json!({"minAvailable": 1})).await?;
    let pdb = format!("web {}", env.name);
    board
        .shows("PDBs that will block the next drain A", &[&format!("web NeverAllows {} 1", env.name)])
        .await?;
    board.shows("Nodes that PDBs keep from being drained A", &[&format!("{pdb} 1")]).await?;
    board.shows("Nodes that no drain could empty today A", &["BudgetNeverAllows 1"]).await?;
    // The cordons keep the other nodes from starting first.
    open_window.await?;
    board.lists("PDBs that block a drain now A", &[&pdb], |seconds| seconds > 0.0).await?;
    board.shows("Waiting pods by reason A", &["NeverClears BudgetNeverAllows 1"]).await?;
    namespace.budgets().delete("web", &kube::api::DeleteParams::default()).await?;
    env.node_in_maintenance(node).await?;
    for other in others {
        env.set_cordon(other, false).await?;
    }
    board.shows("Nodes that no drain could empty today A", &["BudgetNeverAllows 0"]).await?;
    board.shows("PDBs that block a drain now A", &[]).await
}

async fn the_controller_is_healthy(board: &mut Dashboard) -> Result<()> {
    board
        .until("Evictions per minute by answer A", |rows| rows.iter().any(|row| row.starts_with("none ")))
        .await?;
    board
        .until("Requests to the API server per second A", |rows| {
            rows.iter().any(|row| row.starts_with("PATCH "))
        })
        .await?;
    for panel in ["Time to drain a node A", "Time to drain a node B", "Duration of decisions A"] {
        board.lists(panel, &[""], |seconds| seconds > 0.0).await?;
    }
    board.shows("Watches that failed A", &[]).await
}
