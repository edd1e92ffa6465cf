//! What a chat message says, line by line: what has happened, the cause, the state of the plan, and the next steps.

use drainplan_model::api::words::{count, shorten};
use drainplan_model::api::{
    ClusterFlags, Command, DrainPlan, DrainPlanStatus, Problem, Wording, visible_line,
};
use drainplan_planner::planner::Notice;
use jiff::Timestamp;
use kube::ResourceExt as _;

/// The bytes of one text, and those of all problems together. Discord accepts 2,000 characters.
const MAX_TEXT: usize = 400;
const MAX_PROBLEMS: usize = 1200;

const CAUSE: &str = "Cause: ";

/// One line of a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Line {
    /// A label, which may be empty, and a text.
    Prose(&'static str, String),
    Command(String),
}

impl Line {
    fn prose(label: &'static str, text: &str) -> Self {
        Self::Prose(label, shorten(visible_line(text).into_owned(), MAX_TEXT))
    }

    fn command(command: &Command) -> Option<Self> {
        command.line(&ClusterFlags::default()).map(Self::Command)
    }

    fn len(&self) -> usize {
        let (Self::Prose(_, text) | Self::Command(text)) = self;
        text.len()
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChatMessage {
    pub title: String,
    pub lines: Vec<Line>,
    /// The text as it is, if it comes from a template of the user.
    pub template: Option<String>,
}

impl ChatMessage {
    /// Creates a message of one line.
    pub fn titled(title: &str) -> Self {
        Self { title: shorten(visible_line(title).into_owned(), MAX_TEXT), lines: Vec::new(), template: None }
    }

    /// Creates a message from a template of the user, which has the name of its node already.
    pub fn of_template(text: &str) -> Self {
        let line = text.lines().collect::<Vec<_>>().join(" ");
        Self { template: Some(text.to_owned()), ..Self::titled(&line) }
    }

    /// Puts a name before the title.
    pub fn prefixed(&self, name: Option<&str>) -> Self {
        match name {
            Some(name) => {
                Self { title: Self::titled(&format!("{name}: {}", self.title)).title, ..self.clone() }
            }
            None => self.clone(),
        }
    }

    /// Tells of a plan, in the time zone of its window.
    pub fn of_plan(plan: &DrainPlan, status: &DrainPlanStatus, notice: &Notice, now: Timestamp) -> Self {
        let name = plan.name_any();
        let wording = Wording::new(plan.spec.time_zone(), now).with_nodes_of(status);
        let looks_ahead = |it: &Problem| it.foreseen || it.impact_kind().is_some();
        let is_of_next_run = status.run_has_ended() && notice.problems.first().is_some_and(looks_ahead);
        let run = match status.run {
            Some(run) if !is_of_next_run => format!(", run {run},"),
            _ => String::new(),
        };
        let title = format!("DrainPlan {name}{run} {}", notice.verb);
        let mut message =
            Self::new(title, &notice.problems, &wording, &Command::drainplan(["status", &name, "--all"]));
        if notice.problems.first().is_some_and(|worst| worst.is_error() && !worst.foreseen) {
            let state = match (&status.needs, status.run_has_ended()) {
                (Some(needs), true) => Some(needs.counts().join(", ")),
                _ => status.node_counts.as_ref().map(ToString::to_string),
            };
            let at = usize::from(matches!(message.lines.first(), Some(Line::Prose(CAUSE, _))));
            message.lines.splice(at..at, state.map(|state| Line::prose("Now: ", &state)));
        }
        message
    }

    /// Lists as many problems as fit. `whole` shows the others.
    pub fn new(mut title: String, problems: &[Problem], wording: &Wording, whole: &Command) -> Self {
        let mut lines = Vec::new();
        for (number, problem) in problems.iter().enumerate() {
            let text =
                wording.text(&if number == 0 { problem.message.clone() } else { problem.to_message() });
            if number == 0 && !problem.summary.is_empty() {
                title.extend([": ", &wording.words(&problem.summary)]);
            }
            let label = if problem.is_error() { CAUSE } else { "" };
            let mut block = Vec::from_iter((!text.is_empty()).then(|| Line::prose(label, &text)));
            for remedy in &problem.message.remedies {
                block.push(Line::prose("Next: ", &wording.words(&remedy.text)));
                block.extend(remedy.command.as_ref().and_then(Line::command));
            }
            if !lines.is_empty() && lines.iter().chain(&block).map(Line::len).sum::<usize>() > MAX_PROBLEMS {
                lines.push(Line::prose(
                    "",
                    &format!("and {}", count(problems.len() - number, "more problem")),
                ));
                lines.extend(Line::command(whole));
                break;
            }
            lines.append(&mut block);
        }
        Self { lines, ..Self::titled(&title) }
    }
}
