//! `kubectl drainplan status`.

mod health;
mod later_plan;
mod overview;

use std::time::Duration;

use anyhow::Context as _;
use drainplan_model::api::{DrainPlan, PlanPhase, WaitFor};
use kube::{Api, ResourceExt as _};
use tokio::time::{Instant, sleep};

use crate::cli::args::{Format, Global, Status};
use crate::cli::read::live::Live;
use crate::cli::read::source::Source;
use crate::cli::read::{controller_lease, plans};
use crate::cli::show::{plan_problems, plan_status};
use crate::cli::steps::follow::follow;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Outcome, say, warn};
use crate::cli::terminal::screen::Screen;

/// The shortest pause between two looks at the whole cluster.
const PAUSE: Duration = Duration::from_secs(5);

pub async fn run(global: &Global, arguments: &Status) -> anyhow::Result<Outcome> {
    let source = Source::open(global).await?;
    let plan = match (&source, &arguments.plan) {
        (Source::Live(live), None) if arguments.watch => {
            return Box::pin(watch(global, &source, live, arguments)).await;
        }
        (_, None) => return overview::run(global, &source).await,
        (Source::Live(live), Some(name)) => plans::get(live, name).await?,
        (Source::Files { .. }, Some(name)) => {
            let listed = source.plans().await?.context("the dump could not list the DrainPlans")?;
            let mut plans = plans::Known::readable(listed).plans.into_iter();
            plans
                .find(|plan| plan.name_any() == *name)
                .with_context(|| format!("--from has no DrainPlan {name}"))?
        }
    };
    Box::pin(of_plan(global, &source, plan, arguments)).await
}

/// Follows the one plan that is running. Otherwise it shows all drains again and again, until Ctrl-C.
async fn watch(global: &Global, source: &Source, live: &Live, arguments: &Status) -> anyhow::Result<Outcome> {
    let is_running =
        |plan: &DrainPlan| plan.status.as_ref().is_some_and(|it| it.phase == Some(PlanPhase::Running));
    // The overview says so if the plans are not known.
    let listed = plans::list(live).await?.into_iter().flatten();
    let running: Vec<DrainPlan> = listed.filter_map(|plan| plan.0.ok()).filter(is_running).collect();
    if let Ok([only]) = <[DrainPlan; 1]>::try_from(running) {
        return of_plan(global, source, only, arguments).await;
    }
    let mut shown = String::new();
    let mut screen = None;
    loop {
        let began = Instant::now();
        let outcome = overview::run(global, source).await?;
        screen = screen.or_else(|| Screen::open(global.output));
        if let Some(screen) = &mut screen {
            screen.draw(|(_, height)| outcome.text().lines().take(height).map(str::to_owned).collect());
        } else if shown != outcome.text() {
            outcome.text().clone_into(&mut shown);
            let gap = if global.output == Format::Yaml { "---\n" } else { "\n" };
            std::io::Write::write_all(&mut std::io::stdout(), format!("{shown}{gap}").as_bytes())?;
        }
        // A large cluster is read less often.
        sleep(PAUSE.max(began.elapsed() * 10)).await;
    }
}

/// Shows one plan, with or without `--watch`.
async fn of_plan(
    global: &Global,
    source: &Source,
    mut plan: DrainPlan,
    arguments: &Status,
) -> anyhow::Result<Outcome> {
    // Only a controller can finish the deletion of a plan.
    let is_over = plan.has_ended() && plan.metadata.deletion_timestamp.is_none();
    let live = if let Source::Live(live) = source { Some(live) } else { None };
    let lacks_leases = matches!(source, Source::Files { dump: None, .. });
    let leases = if is_over || lacks_leases { None } else { source.leases().await };
    let now = source.now();
    let problem = leases.as_deref().and_then(|leases| controller_lease::problem_of(leases, now));
    if let Some(why) = leases.as_deref().and_then(controller_lease::chat_problem) {
        warn(&Layout::new(global).line(&why));
    }
    if arguments.watch
        && let Some(live) = live
    {
        return follow(global, Api::all(live.once()), &plan, problem).await;
    }
    let problem = problem.or_else(|| plan_problems::overdue(&plan, now));
    let layout = Layout::new(global).at(now);
    let mut layout = if arguments.all { layout } else { layout.on_one_screen() };
    if global.output == Format::Table
        && let Some(news) = later_news(source, &mut plan, &layout).await
    {
        layout.height = layout.height.map(|height| height.saturating_sub(news.lines().count() + 1));
        say(global.output, &(news + "\n"));
    }
    let target = live.map(|live| live.target().describe());
    plan_status::format(global, &plan, problem.as_ref(), &layout, target.as_deref())
}

/// Says what another plan has done since the last run of this one. After a retry, the advice to retry is removed.
async fn later_news(source: &Source, plan: &mut DrainPlan, layout: &Layout) -> Option<String> {
    let phase = plan.status.as_ref()?.phase?;
    let awaits_reboots = phase == PlanPhase::Scheduled && plan.spec.wait_for() == WaitFor::Reboot;
    if !awaits_reboots && phase != PlanPhase::Failed {
        return None;
    }
    let all =
        plans::Known::of(source.plans().await, "it is not known whether a later plan has taken these nodes")
            .plans;
    let all = Vec::from_iter(&all);
    if awaits_reboots {
        let later = later_plan::reboot(&all, layout.now).filter(|later| later.uid() != plan.uid())?;
        return Some(later_plan::text(later, layout));
    }
    let retry = later_plan::retry(&all, plan)?;
    // The printed `retry --now` starts a retry that waits for its window.
    if later_plan::waits(retry) {
        return Some(later_plan::text(retry, layout));
    }
    for problem in &mut plan.status.as_mut()?.problems.as_mut()?.items {
        let is_retry = |words: &[String]| words.get(2).is_some_and(|verb| verb == "retry");
        problem
            .message
            .remedies
            .retain(|it| !it.command.as_ref().is_some_and(|command| is_retry(command.words())));
    }
    Some(later_plan::text(retry, layout))
}
