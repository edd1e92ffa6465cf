//! Follows a plan, for `status --watch` and `reboot`: a live view on a terminal, and otherwise a line for each thing that happens.

use std::io::Write as _;
use std::time::Duration;

use anyhow::Context as _;
use drainplan_model::api::{DrainPlan, EventReason, Message, compose, visible};
use drainplan_planner::planner::{self, events_between};
use futures::StreamExt as _;
use jiff::{SignedDuration, Timestamp};
use kube::runtime::WatchStreamExt as _;
use kube::runtime::watcher::{self, Event, watcher};
use kube::{Api, ResourceExt as _};

use crate::cli::args::{Format, Global};
use crate::cli::read::controller_lease;
use crate::cli::read::request_errors::sentence;
use crate::cli::show::frame::Subject;
use crate::cli::show::plan_status;
use crate::cli::show::problem_lines::Waits;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Outcome, say, warn};
use crate::cli::terminal::screen::Screen;

/// How often the times in the view are renewed, and the size of the window is read.
const TICK: Duration = Duration::from_millis(250);

/// How often the view checks that a controller is running.
const LEASE_CHECK: Duration = Duration::from_secs(20);

/// A controller that runs gives a new plan its status within this time.
const FIRST_STATUS: SignedDuration = SignedDuration::from_secs(5);

/// Whether it is too early to wonder why a plan has no status.
fn is_brand_new(plan: &DrainPlan) -> bool {
    let has_status = plan.status.as_ref().is_some_and(|status| status.phase.is_some());
    !has_status
        && plan.creation_timestamp().is_some_and(|at| Timestamp::now().duration_since(at.0) < FIRST_STATUS)
}

/// What was shown so far.
struct Shown<'a> {
    global: &'a Global,
    layout: Layout,
    screen: Option<Screen>,
    plan: Option<DrainPlan>,
    /// Why no controller seems to be running.
    no_controller: Option<Message>,
    /// Why the watch is interrupted.
    interruption: Option<Message>,
    waits: Waits,
    last_document: String,
}

/// Shows the plan at every change until it has ended or is deleted. `problem` says why no controller seems to be running.
pub async fn follow(
    global: &Global,
    plans: Api<DrainPlan>,
    first: &DrainPlan,
    problem: Option<Message>,
) -> anyhow::Result<Outcome> {
    let name = first.name_any();
    let client = plans.clone().into_client();
    let only = watcher::Config::default().fields(&format!("metadata.name={name}"));
    let mut events = std::pin::pin!(watcher(plans, only).default_backoff());
    let screen = Screen::open(global.output);
    let mut shown = Shown {
        global,
        layout: Layout::new(global).on_one_screen(),
        screen,
        plan: None,
        no_controller: problem,
        interruption: None,
        waits: Waits::default(),
        last_document: String::new(),
    };
    if first.has_ended() {
        return shown.end(first);
    }
    let checks = futures::stream::repeat(client).then(|client| async {
        tokio::time::sleep(LEASE_CHECK).await;
        controller_lease::problem(client).await
    });
    let mut checks = std::pin::pin!(checks);
    let mut tick = tokio::time::interval(TICK);
    let mut exists = true;
    loop {
        let event = tokio::select! {
            event = events.next() => event.with_context(|| format!("the watch of plan {name} has ended"))?,
            Some(problem) = checks.next() => {
                shown.check_controller(problem);
                continue;
            }
            _ = tick.tick() => {
                shown.renew()?;
                continue;
            }
        };
        match event {
            // Another plan has got the name, perhaps while the watch was interrupted.
            Ok(Event::Apply(plan) | Event::InitApply(plan) | Event::Delete(plan))
                if plan.uid() != first.uid() =>
            {
                return Ok(shown.deleted(&name, "; another plan has its name now"));
            }
            Ok(Event::Apply(plan) | Event::InitApply(plan) | Event::Delete(plan)) if plan.has_ended() => {
                return shown.end(&plan);
            }
            Ok(Event::Apply(plan) | Event::InitApply(plan)) => {
                exists = true;
                shown.change(plan)?;
            }
            Ok(Event::Init) => exists = false,
            Ok(Event::InitDone) if exists => {}
            // The plan may also have been deleted while the watch was interrupted.
            Ok(Event::Delete(_) | Event::InitDone) => return Ok(shown.deleted(&name, "")),
            // The API server may be restarting. The watch starts again by itself.
            Err(error) => shown
                .interrupt(compose!("the watch of plan {name} is interrupted: {}", sentence(&error.into()))),
        }
    }
}

impl Shown<'_> {
    fn is_lines(&self) -> bool {
        self.screen.is_none() && self.global.output == Format::Table
    }

    /// Returns why the plan may not be up to date.
    fn problem(&self) -> Option<&Message> {
        self.interruption.as_ref().or(self.no_controller.as_ref())
    }

    /// Prints a new problem, unless the live view shows it.
    fn announce(&self, problem: Option<&Message>, before: Option<&Message>) {
        if self.screen.is_none()
            && problem != before
            && let Some(why) = problem
        {
            warn(&self.layout.line(why));
        }
    }

    fn interrupt(&mut self, why: Message) {
        self.announce(Some(&why), self.interruption.as_ref());
        self.interruption = Some(why);
    }

    /// Takes in why no controller seems to be running, or that one does.
    fn check_controller(&mut self, problem: Option<Message>) {
        self.announce(problem.as_ref(), self.no_controller.as_ref());
        self.no_controller = problem;
    }

    fn change(&mut self, plan: DrainPlan) -> anyhow::Result<()> {
        // A later change shows that a controller is running.
        self.no_controller.take_if(|_| self.plan.is_some());
        self.interruption = None;
        if self.is_lines() && self.plan.is_none() && self.problem().is_none() && is_brand_new(&plan) {
            print(&format!("{} waits for the controller\n", plan.name_any()))?;
        } else if self.screen.is_none() && (self.plan.is_none() || !self.is_lines()) {
            let outcome = plan_status::format(self.global, &plan, self.problem(), &self.layout, None)?;
            self.print_document(outcome.text())?;
            // The table has explained these.
            if let Some(status) = &plan.status {
                let subject = Subject { plan: Some(&plan), status, doubt: None, is_interrupted: false };
                self.waits.explain_new(status, Timestamp::MAX, &subject.pen(&self.layout));
                self.waits.explain_others(status, &subject.pen(&self.layout));
            }
        } else if self.is_lines() {
            self.print_events(&plan)?;
        }
        self.plan = Some(plan);
        self.renew()
    }

    /// Shows what time alone has changed.
    fn renew(&mut self) -> anyhow::Result<()> {
        let (Some(plan), now) = (&self.plan, Timestamp::now()) else { return Ok(()) };
        let none = drainplan_model::api::DrainPlanStatus::default();
        let status = plan.status.as_ref().unwrap_or(&none);
        let problem = self.problem().cloned().or_else(|| crate::cli::show::plan_problems::overdue(plan, now));
        let subject = Subject { plan: Some(plan), status, doubt: problem.as_ref(), is_interrupted: false };
        self.layout.now = now;
        if let Some(screen) = &mut self.screen {
            screen.draw(|size| subject.draw_live(&self.layout.live(size, now)));
        } else if self.is_lines() {
            let pen = &subject.pen(&self.layout);
            print(&(self.waits.explain_new(status, now, pen) + &self.waits.explain_others(status, pen)))?;
        }
        Ok(())
    }

    /// Prints the events of the plan, as the controller publishes them. Problems, phases and the end have lines of their own.
    fn print_events(&self, plan: &DrainPlan) -> anyhow::Result<()> {
        let Some(new) = &mut plan.status.clone() else { return Ok(()) };
        for node in &mut new.nodes {
            if let Some(parts) = node.message_parts.take() {
                node.message = Some(self.layout.line(&parts));
            }
        }
        let old = self.plan.as_ref().and_then(|old| old.status.as_ref());
        let events = events_between(&plan.name_any(), old, new).into_iter().filter(|event| {
            let is_end = new.finished_at.is_some() && ["Completed", "Failed"].contains(&event.reason);
            let is_problem = event.severity == planner::Severity::Warning
                && event.reason != EventReason::NodeFailed.as_str();
            let has_own_line = is_problem || ["Running", "Suspended"].contains(&event.reason);
            event.subject == planner::Subject::Plan && !has_own_line && !is_end
        });
        let has_new_phase = new.finished_at.is_none() && old.and_then(|old| old.phase) != new.phase;
        let phase = if has_new_phase { new.phase } else { None };
        let phase = phase.map(|phase| format!("{} is {phase:?}", plan.name_any()));
        print(
            &phase
                .into_iter()
                .chain(events.map(|event| self.layout.wording().sentence(&event.note)))
                .map(|line| line + "\n")
                .collect::<String>(),
        )
    }

    fn print_document(&mut self, text: &str) -> anyhow::Result<()> {
        if self.last_document != text {
            text.clone_into(&mut self.last_document);
            print(&format!("{}{text}", if self.global.output == Format::Yaml { "---\n" } else { "" }))?;
        }
        Ok(())
    }

    /// Replaces the view by the news that the plan is gone. A script must not go on as if the nodes were drained.
    fn deleted(self, name: &str, more: &str) -> Outcome {
        drop(self.screen);
        say(self.global.output, &format!("plan {name} was deleted before it was seen to end{more}\n"));
        Outcome::blocked()
    }

    /// Replaces the view by the status of the ended plan.
    fn end(mut self, plan: &DrainPlan) -> anyhow::Result<Outcome> {
        if self.is_lines() && self.plan.is_some() {
            self.print_events(plan)?;
            print("\n")?;
        }
        self.screen = None;
        let outcome = plan_status::format(self.global, plan, None, &self.layout, None)?;
        self.print_document(outcome.text())?;
        Ok(outcome.printed())
    }
}

fn print(text: &str) -> anyhow::Result<()> {
    let mut out = std::io::stdout().lock();
    out.write_all(visible(text).as_bytes()).and_then(|()| out.flush()).context("cannot write the status")
}
