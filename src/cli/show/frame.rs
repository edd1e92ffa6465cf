//! One picture of a plan or a drain: the verdict, the nodes, and the problems. `status` and the live view both draw it.

use console::Style;
use drainplan_model::api::words::count;
use drainplan_model::api::{
    Command, DrainPlan, DrainPlanStatus, Message, NodeReason, PlanPhase, Problem, WarningReason, compose,
};
use kube::ResourceExt as _;

use super::plan_problems;
use super::problems::{Pen, mark};
use super::{headline, impact, node_rows};
use crate::cli::terminal::layout::Layout;

/// The lines that the nodes keep beside many problems: a header, two rows, the number of the others, and a gap.
const LEAST_NODES: usize = 5;

/// What a frame shows.
pub struct Subject<'a> {
    /// `None` for `drain`.
    pub plan: Option<&'a DrainPlan>,
    pub status: &'a DrainPlanStatus,
    /// Why the status may be out of date.
    pub doubt: Option<&'a Message>,
    /// Whether the user has ended the drain.
    pub is_interrupted: bool,
}

impl Subject<'_> {
    pub fn pen<'l>(&self, layout: &'l Layout) -> Pen<'l> {
        Pen {
            layout,
            wording: headline::with_windows(layout.wording(), self.plan).with_nodes_of(self.status),
        }
    }

    /// Returns the picture. Only the steps of the worst problem may exceed the height of the layout.
    pub fn draw(&self, pen: &Pen<'_>) -> Vec<String> {
        let layout = pen.layout;
        let (mut lines, problems) = self.head(pen);
        let room = layout.height.unwrap_or(usize::MAX).saturating_sub(layout.rows(&lines));
        // Between two runs, the nodes matter as a result, or because one of them is in trouble.
        let is_history = self.status.ended_run().is_some()
            && !headline::shows_result(self.status)
            && self.status.nodes.iter().all(|node| node_rows::trouble(self.status, node).is_none());
        let table = |room| {
            if is_history {
                Vec::new()
            } else {
                node_rows::table(pen, self.plan.map(|plan| &plan.spec), self.status, room)
            }
        };
        let for_nodes = if table(LEAST_NODES).is_empty() { 0 } else { LEAST_NODES };
        let problems = self.problems(pen, &problems, room.saturating_sub(for_nodes + 1));
        let nodes = table(room.saturating_sub(layout.rows(&problems) + 2));
        for part in [nodes, problems].into_iter().filter(|part| !part.is_empty()) {
            lines.push(String::new());
            lines.extend(part);
        }
        lines
    }

    /// Returns the picture for a live view, which cannot redraw what has left the window.
    pub fn draw_live(&self, layout: &Layout) -> Vec<String> {
        let mut lines = self.draw(&self.pen(layout));
        while layout.height.is_some_and(|height| layout.rows(&lines) > height) {
            lines.pop();
        }
        lines
    }

    /// Returns the verdict with the numbers, and the problems without the summary that the verdict has.
    pub fn head(&self, pen: &Pen<'_>) -> (Vec<String>, Vec<Problem>) {
        let mut problems = match self.plan {
            Some(plan) => impact::in_one_line(plan, plan_problems::of_plan(plan, pen.wording.now)),
            None => self.status.problems().to_vec(),
        };
        let awaits_window = problems.iter().any(|it| it.has(NodeReason::AwaitingWindow));
        // After a failed run, the verdict is about that run. The causes follow, each with its nodes.
        let has_failed = self.status.stall().is_none()
            && headline::last_run(self.status).is_some_and(|last| last.phase == PlanPhase::Failed);
        problems.retain(|it| !(has_failed && it.has(WarningReason::NodesWouldBlock)));
        let worst = problems.iter_mut().find(|it| it.is_trouble());
        let is_troubled = worst.is_some() || self.doubt.is_some();
        let style = match &worst {
            _ if self.doubt.is_some() => Style::new().red(),
            Some(worst) => mark(worst.severity).1,
            None if has_failed => Style::new().yellow(),
            None => Style::new().green(),
        };
        let mut title = match (self.plan, self.status.phase) {
            (Some(plan), _) => headline::of_plan(plan, self.status, worst.as_deref(), &pen.wording),
            (None, Some(PlanPhase::Completed)) => "Drained".to_owned(),
            (None, Some(PlanPhase::Failed)) => "Not drained".to_owned(),
            (None, _) if self.is_interrupted => "Interrupted".to_owned(),
            (None, _) => "Draining".to_owned(),
        };
        // No problem is the cause of a suspension.
        let names_cause = !has_failed && self.status.phase != Some(PlanPhase::Suspended);
        if let Some(worst) = worst.filter(|worst| !worst.summary.is_empty() && names_cause) {
            title.extend([": ", &pen.wording.words(&std::mem::take(&mut worst.summary))]);
        }
        problems.retain(|problem| !problem.summary.is_empty() || !problem.message.is_empty());
        problems.splice(
            ..0,
            self.doubt.map(|why| Problem::error("Outdated", compose!("this view may be old. {}", why))),
        );
        let mut lines = pen.prose("", &style.bold(), &title);
        let mut facts = headline::facts(self.plan, self.status, &pen.wording);
        // The problem has the time of the window already.
        let waiting = if awaits_window { None } else { self.plan };
        if !is_troubled && !self.is_interrupted {
            facts.extend(headline::outlook(waiting, self.status, &pen.wording));
        } else if headline::last_run(self.status).is_some() && self.status.stall().is_none() {
            facts.extend(waiting.and_then(|plan| headline::next_start(plan, self.status, &pen.wording)));
        }
        let mut rows: Vec<String> = Vec::new();
        for fact in facts {
            match rows.last_mut().filter(|row| row.chars().count() + 3 + fact.len() <= pen.layout.width) {
                Some(row) => row.extend([" · ", &fact]),
                None => rows.push(fact),
            }
        }
        lines.extend(rows.iter().flat_map(|row| pen.prose("", &Style::new().dim(), row)));
        (lines, problems)
    }

    /// Fits the problems into so many rows. A shortened list ends with the command for the whole one.
    pub fn problems(&self, pen: &Pen<'_>, problems: &[Problem], room: usize) -> Vec<String> {
        let omitted =
            self.status.problems.as_ref().and_then(|all| usize::try_from(all.omitted).ok()).unwrap_or(0);
        let whole = pen.fit(problems, room);
        if whole.is_whole && omitted == 0 {
            return whole.lines;
        }
        let command = match self.plan {
            Some(plan) if !whole.is_whole => Command::drainplan(["status", &plan.name_any(), "--all"]),
            _ => Command::drainplan(["explain", "--all"]),
        };
        let last_line = |more: usize| {
            let what = if more == 0 {
                "· details".to_owned()
            } else {
                format!("· {}", count(more, "more problem"))
            };
            let command = command.line(&pen.layout.flags).unwrap_or_default();
            format!("{}: {command}", pen.layout.paint(&Style::new().dim(), &what))
        };
        let longest = pen.layout.rows(&[last_line(problems.len() + omitted)]);
        let mut fitted = pen.fit(problems, room.saturating_sub(longest));
        fitted.lines.push(last_line(fitted.hidden + omitted));
        fitted.lines
    }
}
