//! The live view in a pseudo-terminal, and the same commands without one.

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, Template, program};
use pty_process::{Command, Pty, Size};
use serde_json::json;
use tokio::io::AsyncReadExt as _;
use tokio::process::Child;
use tokio::time::timeout;

use super::case::{Case, shared};
use super::drain_command::{ended, run, start, text};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![shared!(drain_has_a_live_view), shared!(status_has_a_live_view_or_lines)]
}

/// A command in a terminal, and what the terminal shows.
struct Terminal {
    pty: Pty,
    child: Child,
    parser: vt100::Parser,
    has_colours: bool,
}

impl Terminal {
    fn open(
        env: &CaseEnv,
        (columns, rows): (u16, u16),
        variables: &[(&str, &str)],
        arguments: &[&str],
    ) -> Result<Self> {
        let (pty, pts) = pty_process::open()?;
        pty.resize(Size::new(rows, columns))?;
        let command =
            Command::new(program("kubectl-drainplan")?).args(arguments).env_clear().kill_on_drop(true);
        let command =
            command.env("KUBECONFIG", env.installation.testbed.kubeconfig()).env("TERM", "xterm-256color");
        let child = command.envs(variables.iter().copied()).spawn(pts)?;
        Ok(Self {
            pty,
            child,
            parser: vt100::Parser::new(rows.try_into()?, columns.try_into()?, 1000),
            has_colours: false,
        })
    }

    fn resize(&mut self, (columns, rows): (u16, u16)) -> Result<()> {
        self.parser.screen_mut().set_size(rows.try_into()?, columns.try_into()?);
        Ok(self.pty.resize(Size::new(rows, columns))?)
    }

    /// Returns the rows of the window. A line that is too long takes two.
    fn rows(&self) -> Vec<String> {
        let screen = self.parser.screen();
        screen.rows(0, screen.size().1.get()).map(|row| row.trim_end().to_owned()).collect()
    }

    /// Reads what the command has written. Returns false when it has ended.
    async fn read(&mut self) -> Result<bool> {
        let mut bytes = vec![0; 1 << 16];
        let read =
            timeout(TIMEOUT, self.pty.read(&mut bytes)).await.with_context(|| self.rows().join("\n"))?;
        let Some(length) = read.ok().filter(|length| *length > 0) else { return Ok(false) };
        self.parser.process(&bytes[..length]);
        let screen = self.parser.screen();
        let is_coloured =
            |row| screen.cell(row, 0).is_some_and(|cell| cell.fgcolor() != vt100::Color::Default);
        self.has_colours |= (0..screen.size().0.get()).any(is_coloured);
        Ok(true)
    }

    /// Waits until the window shows each of these texts exactly once, and each within one row.
    async fn shows(&mut self, parts: &[&str]) -> Result<()> {
        let deadline = tokio::time::Instant::now() + TIMEOUT;
        while !parts.iter().all(|part| self.rows().iter().filter(|row| row.contains(part)).count() == 1) {
            if tokio::time::Instant::now() > deadline || !self.read().await? {
                bail!("the terminal does not show each of {parts:?} once:\n{}", self.rows().join("\n"));
            }
        }
        Ok(())
    }

    /// Waits for the end of the command, and returns its exit status.
    async fn ends(&mut self) -> Result<Option<i32>> {
        while self.read().await? {}
        Ok(self.child.wait().await?.code())
    }
}

/// Creates six applications with one pod and a budget that never allows its eviction: more than a small window can explain.
async fn blocked_node(env: &CaseEnv) -> Result<String> {
    let [node] = env.nodes(["a"], 20).await?;
    for app in APPS {
        env.namespace.deployment(app, 1, &Template::new()).await?;
        env.namespace.budget(app, &[app], json!({"minAvailable": 1})).await?;
    }
    for app in APPS {
        env.namespace.all_ready(app, 1).await?;
        env.namespace.budget_allows(app, 1, 0).await?;
    }
    env.nodes(["spare"], 110).await?;
    Ok(node)
}

const APPS: [&str; 6] = ["auth", "cart", "db", "mail", "queue", "web"];

/// Runs a line of `doctor --fix`. Its backup goes into the directory of the testbed.
async fn fix(env: &CaseEnv, line: &str) -> Result<()> {
    let testbed = &env.installation.testbed;
    let mut command = tokio::process::Command::new(program("kubectl-drainplan")?);
    command
        .args(line.split(' '))
        .arg("--yes")
        .env("KUBECONFIG", testbed.kubeconfig())
        .current_dir(testbed.dir());
    let fixed = command.output().await?;
    ensure!(fixed.status.success(), "{}", text(&fixed));
    Ok(())
}

/// In a pseudo-terminal the view fits 80×24, follows a resize to 200×50 and back, and shows each blocker once. Its `doctor --fix` command
/// corrects one PDB.
async fn drain_has_a_live_view(env: CaseEnv) -> Result<()> {
    let node = blocked_node(&env).await?;
    let mut terminal = Terminal::open(&env, (80, 24), &[], &["drain", &node, "--ignore-daemonsets"])?;
    let first = format!("Draining: PDB {}/auth blocks", env.name);
    let small = [first.as_str(), "0/6 pods"];
    terminal.shows(&small).await?;
    terminal.resize((200, 50))?;
    let remedy = format!("In PDB {}/web write maxUnavailable: 1 instead of minAvailable: 1", env.name);
    terminal.shows(&[small[0], small[1], &remedy]).await?;
    terminal.resize((80, 24))?;
    terminal.shows(&[small[0], small[1], "kubectl drainplan explain --all"]).await?;
    ensure!(terminal.has_colours, "{}", terminal.rows().join("\n"));

    // The command in the view corrects one PDB.
    let shown = terminal
        .rows()
        .into_iter()
        .find_map(|row| Some(row.strip_prefix("    kubectl drainplan ")?.to_owned()));
    fix(&env, &shown.context("no command")?).await?;
    terminal.shows(&["1/6 pods"]).await?;
    fix(&env, &format!("doctor --fix -n {} {}", env.name, APPS.join(" "))).await?;
    ensure!(terminal.ends().await? == Some(0), "{}", terminal.rows().join("\n"));
    terminal
        .shows(&[&format!("node/{node} drained"), "Drained", "1 of 1 node done", "6 pods evicted"])
        .await?;
    ensure!(!terminal.rows().join("\n").contains("Budget"), "{}", terminal.rows().join("\n"));
    Ok(())
}

/// `status --watch` with `NO_COLOR` at 200×50 ends with each node's longest wait. Without a terminal it prints lines, and repeats nothing.
async fn status_has_a_live_view_or_lines(env: CaseEnv) -> Result<()> {
    let node = blocked_node(&env).await?;
    let mut spec = over(std::slice::from_ref(&node), "15m", "Uncordon");
    (spec["suspend"], spec["pods"]) = (json!(true), json!({"whenBlocked": "EvictOthers"}));
    let plan = env.plan("plan", spec).await?;
    let watch = ["status", &plan.name, "--watch"];
    let lines = start(env.installation.testbed.kubeconfig(), "alice", &watch)?;
    let mut terminal = Terminal::open(&env, (200, 50), &[("NO_COLOR", "1")], &watch)?;
    terminal.shows(&[&format!("{} is suspended", plan.name)]).await?;
    ensure!(run(&env, &["resume", &plan.name]).await?.status.success());
    let last = format!("PDB {}/web blocks", env.name);
    terminal.shows(&["is running: PDB", "0/6 pods", &last]).await?;
    for app in APPS {
        env.namespace.budgets().delete(app, &kube::api::DeleteParams::default()).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(terminal.ends().await? == Some(0) && !terminal.has_colours, "{}", terminal.rows().join("\n"));
    terminal.shows(&["has completed", "6 pods evicted"]).await?;

    let lines = text(&ended(lines).await?);
    let count = |part: &str| lines.matches(part).count();
    let explained = count(&format!("PDB {}/web (minAvailable 1 of 1)", env.name));
    ensure!(explained <= 1 && count("has completed") == 1 && !lines.contains('\u{1b}'), "{lines}");
    Ok(())
}
