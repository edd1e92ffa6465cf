//! The forecast of an upgrade as a report, with one section for each namespace.

use std::collections::BTreeMap;

use drainplan_model::api::words::capitalized;
use drainplan_model::api::{ClusterFlags, Wording};

use super::markup::{Block, Step};
use super::outline::Outline;
use crate::forecast::answer::objects::PoolProblem;
use crate::forecast::answer::upgrade::{PoolForecast, UpgradeForecast, UpgradeInputs};

/// Returns what comes before the sentences of a problem of a pool.
type Lead = fn(&str, &PoolProblem) -> String;

const IN_GIT: &str =
    "If the object comes from git or from a chart, change it there, because the next sync reverts a patch.";

impl UpgradeForecast {
    /// Returns the verdict, the pools, the problems by namespace, and what is assumed. Other people read it, so its commands select no cluster.
    #[must_use]
    pub fn document(&self) -> Vec<Block> {
        let row = |pool: &PoolForecast| {
            vec![
                format!("{}{}", pool.mark(), pool.name),
                pool.how(),
                pool.nodes.len().to_string(),
                pool.takes(),
                pool.outcome(),
            ]
        };
        let mut blocks = vec![
            Block::Title(self.headline()),
            Block::Note(self.origin()),
            Block::Table(
                &["Pool", "Provider", "Nodes", "Takes", "Result"],
                self.pools.iter().map(row).collect(),
            ),
        ];
        blocks.extend(self.notes().into_iter().map(Block::Note));

        let Outline { errors, doubts, unread, costs } = self.outline(false);
        // The sections keep the order of their worst problems.
        let mut sections: BTreeMap<Option<String>, (usize, Vec<Block>)> = BTreeMap::new();
        let leads: [(_, Lead); 4] = [
            (errors, |pool, error| lead(pool, error, Some(effect(error)))),
            (doubts, |pool, doubt| lead(pool, doubt, Some("may block the upgrade"))),
            (unread, |_, _| "Not checked:".to_owned()),
            (costs, |pool, cost| lead(pool, cost, None)),
        ];
        let wording = Wording::new(None, self.now);
        for (rank, (problems, lead)) in leads.into_iter().enumerate() {
            for (pool, problem) in problems {
                let section = sections.entry(problem.object.namespace.clone()).or_insert((rank, Vec::new()));
                section.1.push(of_problem(lead(&pool.name, &problem), &problem, &wording));
            }
        }
        let mut sections = Vec::from_iter(sections);
        sections.sort_by_key(|(namespace, (rank, _))| (namespace.is_some(), *rank));
        for (namespace, (_, problems)) in sections {
            blocks.push(Block::Heading(
                namespace.map_or("The node pools".to_owned(), |name| format!("Namespace {name}")),
            ));
            blocks.extend(problems);
        }
        blocks.push(Block::Heading("What the forecast assumes".to_owned()));
        blocks.extend(self.assumptions().into_iter().map(Block::Note));
        blocks
    }

    fn origin(&self) -> String {
        let UpgradeInputs { cluster, pools, with, flags } = &self.inputs;
        let mut sentences = vec![format!(
            "The forecast is for the cluster of {cluster} at {}.",
            self.now.strftime("%Y-%m-%d %H:%M UTC")
        )];
        sentences.extend(
            (!pools.is_empty()).then(|| format!("The settings of the pools are from {}.", pools.join(", "))),
        );
        sentences.extend(with.iter().map(|file| format!("It assumes that {file} is applied (--with).")));
        sentences.extend((!flags.is_empty()).then(|| format!("It was made with {}.", flags.join(" "))));
        sentences.join(" ")
    }
}

/// `verb` says what the object does to the upgrade, unless the summary of its problem does.
fn lead(pool: &str, problem: &PoolProblem, verb: Option<&str>) -> String {
    match verb.filter(|_| problem.object.namespace.is_some()) {
        _ if !problem.summary.is_empty() => format!("Pool {pool}: {}.", problem.summary),
        Some(verb) => format!("{} {verb} of pool {pool}.", problem.object),
        None => format!("Pool {pool}:"),
    }
}

fn effect(error: &PoolProblem) -> &'static str {
    if error.has("NotDrained") { "loses pods in the upgrade" } else { "blocks the upgrade" }
}

fn of_problem(lead: String, problem: &PoolProblem, wording: &Wording) -> Block {
    let sentence = |text: &str| format!("{}.", capitalized(text.trim_end_matches('.')));
    let steps = problem.message.remedies.iter().enumerate().map(|(place, remedy)| {
        // Each remedy is enough by itself.
        let or = if place == 0 || remedy.text.starts_with("or ") { "" } else { "or " };
        let text = format!("{or}{}", remedy.text);
        let command = remedy.command.as_ref().and_then(|command| command.line(&ClusterFlags::default()));
        let text = if command.is_some() { format!("{}:", capitalized(&text)) } else { sentence(&text) };
        Step { text, command }
    });
    let mut commands = problem.message.remedies.iter().filter_map(|remedy| remedy.command.as_ref());
    let is_patched = commands.any(|command| command.words().get(1).is_some_and(|verb| verb == "patch"));
    let in_git = is_patched.then(|| Step { text: IN_GIT.to_owned(), command: None });
    Block::Problem {
        is_error: problem.is_error(),
        lead,
        text: sentence(&wording.text(&problem.message)),
        steps: steps.chain(in_git).collect(),
    }
}
