//! What `unblock` prints: one row for each workload.

use std::collections::{BTreeMap, BTreeSet};

use console::Style;
use drainplan_model::api::words::{capitalized, count, list, plural};
use drainplan_model::api::{Command, Remedy, visible_line};
use drainplan_planner::planner::{HelpedRestart, HelpedWorkload, remedies};

use crate::cli::show::problems::{Pen, text_of};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::table::padded;

pub const FOOTER: &str = "No workload or PDB is changed. Press Ctrl-C when the drains have ended.";
const DISCONNECTED: &str = "The API server does not answer. No move or restart begins or ends until it does, and the moving pods go on serving.";
const SAME_NAME: &str = "kubectl drain knows a pod only by its name. If it still tries to evict a restarted pod of a StatefulSet, its node is \
                         already empty: interrupt that drain, and run it again.";
const QUOTAS_UNREAD: &str = "The ResourceQuotas could not be listed, and a full one would refuse a replacement. \
                             manifests/plugin/unblock-role.yaml has the rights.";
/// Longer names push their row to the right.
const MAX_NAME: usize = 40;

/// How a workload does. The worst comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Mark {
    Blocked,
    /// Its pods are deleted.
    Costly,
    Unchecked,
    Waiting,
    Fine,
}

/// A workload in a few words.
#[derive(Clone, PartialEq)]
struct Row {
    mark: Mark,
    name: String,
    text: String,
    /// What would free a workload that stays blocked.
    remedy: Option<Remedy>,
}

impl Row {
    fn new(mark: Mark, workload: &HelpedWorkload, text: &str) -> Self {
        let name = visible_line(&format!("{}/{}", workload.namespace, workload.name)).into_owned();
        Self { mark, name, text: visible_line(text).into_owned(), remedy: remedies::restart(workload) }
    }

    /// Says what would happen in a drain.
    fn before(workload: &HelpedWorkload) -> Self {
        let (pods, budgets) = (count(workload.held_pods, "pod"), budgets(workload));
        let (mark, text) = match (&workload.obstacle, &workload.restart) {
            (Some(why), _) => {
                return Self::new(Mark::Blocked, workload, &format!("stays blocked by {budgets}: {why}"));
            }
            (None, Some(HelpedRestart { cause, cost, .. })) => (
                Mark::Costly,
                format!("restart of {pods} under {budgets}, one at a time, because {cause}; {cost}"),
            ),
            (None, None) if workload.deletes => (
                Mark::Costly,
                format!(
                    "deletion of {pods} after the replacement has started, because {budgets} can allow no eviction"
                ),
            ),
            (None, None) => (Mark::Fine, format!("{pods} under {budgets}")),
        };
        let paths = Vec::from_iter(&workload.empty_dirs);
        let volumes = if paths.is_empty() {
            String::new()
        } else {
            format!("; the emptyDir data in {} is lost", list(&paths))
        };
        Self::new(mark, workload, &(text + &volumes))
    }

    /// Says what happens now.
    fn during(workload: &HelpedWorkload) -> Self {
        let HelpedWorkload { extra_pods, ready_pods, allows_eviction, deletes, .. } = *workload;
        let (extra, held) = (count(extra_pods, "moving pod"), count(workload.held_pods, "pod"));
        let restarts = extra_pods == 0 && workload.restart.is_some();
        let (mark, text) = match (&workload.obstacle, &workload.delay) {
            (Some(_), _) if extra_pods == 0 => return Self::before(workload),
            (_, Some(why)) if restarts => {
                (Mark::Waiting, format!("{held} to restart; the next one waits, because {why}"))
            }
            _ if restarts => (Mark::Waiting, format!("{held} to restart")),
            (_, Some(why)) if extra_pods == 0 => (Mark::Waiting, format!("no replacement starts now: {why}")),
            _ if extra_pods == 0 => (Mark::Waiting, format!("{held} waiting")),
            _ if allows_eviction && !deletes => {
                (Mark::Fine, format!("{extra}; the PDB now allows an eviction"))
            }
            (_, Some(why)) if ready_pods == 0 => (Mark::Waiting, format!("{extra}; {why}")),
            _ if ready_pods == extra_pods && !deletes => (
                Mark::Waiting,
                format!(
                    "{extra}; {} Ready, but the PDB allows no eviction now",
                    count(ready_pods, "replacement")
                ),
            ),
            _ => (Mark::Waiting, format!("{extra}; {} Ready", count(ready_pods, "replacement"))),
        };
        Self::new(mark, workload, &text)
    }

    fn lines(&self, width: usize, layout: &Layout) -> Vec<String> {
        let (sign, style) = match self.mark {
            Mark::Blocked => ("✗", Style::new().red()),
            Mark::Costly => ("!", Style::new().yellow()),
            Mark::Unchecked => ("?", Style::new().yellow()),
            Mark::Waiting => ("…", Style::new()),
            Mark::Fine => ("✓", Style::new()),
        };
        let pen = Pen { layout, wording: layout.wording() };
        let head = format!("{sign} {}  ", padded(&self.name, width));
        let mut lines = if head.chars().count() * 2 > layout.width {
            [vec![layout.paint(&style, head.trim_end())], pen.prose("    ", &style, &self.text)].concat()
        } else {
            pen.prose(&head, &style, &pen.wording.sentence(&self.text))
        };
        lines.extend(self.remedy.iter().flat_map(|remedy| pen.remedy(remedy)));
        lines
    }
}

fn budgets(workload: &HelpedWorkload) -> String {
    format!("{} {}", plural(workload.budgets.len(), "PDB", "PDBs"), list(&Vec::from_iter(&workload.budgets)))
}

/// Returns the lines of each row, the worst first.
fn table(mut rows: Vec<Row>, layout: &Layout) -> Vec<Vec<String>> {
    rows.sort_by_key(|row| row.mark);
    let width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or(0).min(MAX_NAME);
    rows.iter().map(|row| row.lines(width, layout)).collect()
}

fn prose(text: &str, layout: &Layout) -> Vec<String> {
    Pen { layout, wording: layout.wording() }.prose("", &Style::new(), text)
}

fn of_nodes(nodes: &[String]) -> String {
    if nodes.is_empty() {
        return "No node is cordoned or being drained now.".to_owned();
    }
    format!(
        "{} {} cordoned or being drained: {}.",
        count(nodes.len(), "node"),
        plural(nodes.len(), "is", "are"),
        list(nodes)
    )
}

/// Lists what the command would move and what it cannot, on any selected node.
pub fn preview(
    nodes: &[String],
    workloads: &[HelpedWorkload],
    quotas_unread: bool,
    layout: &Layout,
) -> String {
    let helped = workloads.iter().filter(|workload| workload.obstacle.is_none()).count();
    let mut restarted =
        workloads.iter().filter(|workload| workload.obstacle.is_none() && workload.restart.is_some());
    let restarts = restarted.clone().next().is_some();
    let can = if quotas_unread { "may" } else { "can" };
    let help = if restarts {
        format!("A move or a restart {can} free")
    } else {
        format!("A replacement {can} start first for")
    };
    let verdict = match workloads.len() {
        0 => "No PDB needs help with its pods as they are now.".to_owned(),
        all if all == helped => {
            format!("{help} {} that PDBs would block in a drain.", count(all, "workload"))
        }
        all => format!("{help} {helped} of {} that PDBs would block in a drain.", count(all, "workload")),
    };
    let mut lines = prose(&format!("{verdict} {}", of_nodes(nodes)), layout);
    if !workloads.is_empty() {
        lines.push(String::new());
        let row = |workload| match Row::before(workload) {
            row if quotas_unread && row.mark == Mark::Fine => Row { mark: Mark::Unchecked, ..row },
            row => row,
        };
        lines.extend(table(workloads.iter().map(row).collect(), layout).concat());
    }
    if quotas_unread {
        lines.extend(prose(QUOTAS_UNREAD, layout));
    }
    if restarted.any(|workload| *workload.kind == *"StatefulSet") {
        lines.extend(prose(SAME_NAME, layout));
    }
    if helped < workloads.len() {
        let pen = Pen { layout, wording: layout.wording() };
        let remedy = Remedy::run("see what to change for the blocked ones", Command::drainplan(["doctor"]));
        lines.extend(pen.remedy(&remedy));
    }
    text_of(&lines)
}

/// Names the workloads that get no help, because an operator is expected to move their pods.
pub fn left_to_operators(workloads: &BTreeSet<String>, layout: &Layout) -> String {
    if workloads.is_empty() {
        return String::new();
    }
    let text = format!(
        "The pods of {} are left to their operators, and a drain waits until those have moved them.",
        list(&Vec::from_iter(workloads))
    );
    text_of(&prose(&visible_line(&text), layout))
}

/// Says to what the user agrees. More workloads than the listed ones may need help later.
pub fn consequences(restarts: bool, layout: &Layout) -> String {
    let moves = "Until Ctrl-C, replacements start first on each selected node that is being emptied, also for workloads that block \
                 later. Where no eviction can succeed, the ReplicaSet then deletes the old pod.";
    let others = " Pods that cannot run twice are deleted one at a time, in each namespace that allows it.";
    let when =
        " A cordoned node counts as soon as it has no pod that could be evicted, even if nobody drains it.";
    text_of(&prose(&[moves, if restarts { others } else { "" }, when].concat(), layout))
}

/// Returns the live view while nothing is known about the workloads.
pub fn disconnected(layout: &Layout) -> Vec<String> {
    Pen { layout, wording: layout.wording() }.prose("✗ ", &Style::new().red(), DISCONNECTED)
}

/// Returns the live view.
pub fn frame(nodes: &[String], workloads: &[HelpedWorkload], layout: &Layout) -> Vec<String> {
    let mut lines = prose(&of_nodes(nodes), layout);
    let footer = prose(FOOTER, layout);
    let room = layout.height.unwrap_or(usize::MAX).saturating_sub(footer.len() + 2);
    let rows = table(workloads.iter().map(Row::during).collect(), layout);
    lines.extend(rows.first().map(|_| String::new()));
    for (shown, row) in rows.iter().enumerate() {
        if lines.len() + row.len() > room {
            lines.push(format!("  and {}", count(rows.len() - shown, "more workload")));
            break;
        }
        lines.extend_from_slice(row);
    }
    [lines, vec![String::new()], footer].concat()
}

/// Returns a line that stays.
pub fn note(text: &str, layout: &Layout) -> String {
    text_of(&prose(&capitalized(&visible_line(text)), &Layout { width: usize::MAX, ..layout.clone() }))
}

/// The rows that a pipeline has seen, by name.
#[derive(Default)]
pub struct Told(BTreeMap<String, Row>);

impl Told {
    /// Returns the line about a lost API server. All rows follow again when it is back.
    pub fn disconnected(&mut self, layout: &Layout) -> String {
        self.0.values_mut().for_each(|row| row.text.clear());
        text_of(&disconnected(&Layout { width: usize::MAX, ..layout.clone() }))
    }

    /// Returns one line for each row that has changed.
    pub fn changes(&mut self, workloads: &[HelpedWorkload], layout: &Layout) -> String {
        let layout = &Layout { width: usize::MAX, ..layout.clone() };
        let present = workloads.iter().map(Row::during).map(|row| (row.name.clone(), row)).collect();
        let before = std::mem::replace(&mut self.0, present);
        let changed = self.0.values().filter(|row| before.get(&row.name) != Some(row)).cloned();
        let ended = before.keys().filter(|name| !self.0.contains_key(*name));
        let ended = ended.map(|name| Row {
            mark: Mark::Fine,
            name: name.clone(),
            text: "needs no more help".to_owned(),
            remedy: None,
        });
        text_of(&changed.chain(ended).flat_map(|row| row.lines(0, layout)).collect::<Vec<_>>())
    }
}
