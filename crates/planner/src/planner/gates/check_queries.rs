//! Asks for the results of checks and for the state of Job templates.

use std::sync::Arc;

use drainplan_explain::memory::{CheckAnswer, CheckQuery, ObjectsQuery, Sample};
use drainplan_model::api::{
    Check, CheckResult, CheckStatus, JobStep, NodeReason, PodSelector, RequirementOperator, after,
};
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::decision::request::Request;
use crate::planner::draft::findings::HookResults;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::seconds::as_stored;

/// The time between two queries while a plan works, and otherwise.
const OFTEN: SignedDuration = SignedDuration::from_secs(5);
const SELDOM: SignedDuration = SignedDuration::from_secs(30);
/// A slow query is repeated after ten times its duration, or after this time.
const LONGEST_PAUSE: SignedDuration = SignedDuration::from_secs(45);

/// The answers for a plan.
#[derive(Default)]
pub struct Answers {
    pub hooks: HookResults,
    /// The queries that are due.
    pub requests: Vec<Request>,
    /// The first error in `spec.checks`.
    pub invalid: Option<String>,
}

/// Reads the answers for a plan, and asks again where that is due.
pub fn answers(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Answers {
    let spec = &draft.plan.spec;
    let mut answers = Answers::default();
    if let Some(check) = spec.checks.iter().find(|check| check.duration() >= spec.checks_timeout().value()) {
        answers.invalid = Some(messages::check_too_long(check, &spec.checks_timeout()));
    }
    let is_working = draft.state.started_at.is_some() && draft.state.finished.is_none();
    let pause = if is_working && !spec.suspend && !draft.is_scheduled() { OFTEN } else { SELDOM };
    for check in &spec.checks {
        observe_check(draft, ctx, check, pause, &mut answers);
    }
    for (step, name) in JobStep::ALL.into_iter().filter_map(|step| Some((step, spec.job(step)?))) {
        observe_template(ctx, step, name, &mut answers);
    }
    answers
}

/// Says which expression is wrong, or which template that a further node needs. Nodes in progress go on first.
pub fn why_invalid(draft: &PlanDraft<'_>) -> Option<String> {
    let mut checks = draft.findings.hooks.checks.iter().map(|(status, _)| status);
    let check = checks.find(|status| status.result == CheckResult::Invalid);
    let check = check.map(|status| format!("check {}: {}", status.name, status.message));
    let has_more =
        || draft.state.finished.is_some() || draft.stands_by() || draft.pending_nodes().next().is_some();
    let template = &draft.findings.hooks.wrong_template;
    let why = check.or_else(|| if template.is_some() && has_more() { template.clone() } else { None });
    if why.is_some() && draft.state.in_progress().next().is_none() { why } else { None }
}

fn observe_check(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    check: &Check,
    pause: SignedDuration,
    answers: &mut Answers,
) {
    let Some(query) = query_of(check) else {
        // The schema refuses this, but a plan in a file has not passed the schema.
        answers.invalid.get_or_insert(messages::check_incomplete(&check.name));
        return;
    };
    let from = draft.state.checks_from.as_ref().copied();
    let passes_at = |sample: &Sample| {
        let is_passing = sample.verdict.result == CheckResult::Passing;
        if is_passing { from?.max(sample.since).checked_add(check.duration()).ok() } else { None }
    };
    let sample = ask(answers, ctx, query, pause, passes_at);
    let status = status_of(draft, check, sample.as_ref(), ctx.now);
    answers.hooks.checks.push((status, sample.filter(|sample| ctx.now < sample.outdated_at())));
}

fn observe_template(ctx: &Context<'_>, step: JobStep, name: &str, answers: &mut Answers) {
    // Somebody who has just created the template should not wait for half a minute.
    let query = CheckQuery::Template(name.to_owned());
    let is_usable =
        ctx.memory.probes.get(&query).is_some_and(|last| last.verdict.result == CheckResult::Passing);
    let sample = ask(answers, ctx, query, if is_usable { SELDOM } else { OFTEN }, |_| None);
    let why = match sample.as_ref().map(|sample| &sample.verdict) {
        Some(CheckAnswer { result: CheckResult::Passing, template, .. }) => {
            answers.hooks.templates.extend(template.clone().map(|template| (step, template)));
            return;
        }
        Some(CheckAnswer { result: CheckResult::Invalid, message, .. }) => {
            answers.hooks.wrong_template.get_or_insert_with(|| format!("{step}: {message}"));
            message
        }
        Some(CheckAnswer { message, .. }) => message,
        None => "it has not been read yet",
    };
    let message = format!("waits for the template {name} ({step}): {why}");
    answers.hooks.template.get_or_insert(Hold::new(
        NodeReason::AwaitingJob,
        Scope::Plan,
        Ends::Uncertain,
        message,
    ));
}

/// Returns the last answer to a query, and asks again after a pause, or at the time that `needed_at` returns.
fn ask(
    answers: &mut Answers,
    ctx: &Context<'_>,
    query: CheckQuery,
    pause: SignedDuration,
    needed_at: impl Fn(&Sample) -> Option<Timestamp>,
) -> Option<Sample> {
    if ctx.settings.assumes_checks_pass {
        let verdict = CheckAnswer::new(CheckResult::Passing, "assumed to pass");
        return Some(Sample {
            verdict,
            asked_at: ctx.now,
            answered_at: ctx.now,
            since: Timestamp::UNIX_EPOCH,
        });
    }
    let sample = ctx.memory.probes.get(&query).cloned();
    let due = sample.as_ref().map_or(ctx.now, |last| {
        let took = last.answered_at.duration_since(last.asked_at);
        let pause = took.saturating_mul(10).clamp(pause, LONGEST_PAUSE);
        let regular = after(last.asked_at, pause);
        ctx.wake(last.outdated_at());
        needed_at(last).filter(|at| *at > last.asked_at).map_or(regular, |at| at.min(regular))
    });
    ctx.wake(due);
    // The clock may have been set back.
    if due <= ctx.now || sample.as_ref().is_some_and(|last| last.asked_at > ctx.now) {
        answers.requests.push(Request::Probe { probe: Arc::new(query), at: ctx.now });
    }
    answers.hooks.lacks_answers |= sample.is_none();
    sample
}

fn status_of(draft: &PlanDraft<'_>, check: &Check, sample: Option<&Sample>, now: Timestamp) -> CheckStatus {
    let old =
        draft.plan.status.as_ref().filter(|old| old.observed_generation == draft.plan.metadata.generation);
    let old = old.and_then(|old| old.checks.iter().find(|old| old.name == check.name));
    let (result, since, message) = match sample {
        Some(last) if now >= last.outdated_at() => {
            (CheckResult::Outdated, last.outdated_at(), messages::check_outdated())
        }
        Some(last) => (last.verdict.result, last.since, last.verdict.message.clone()),
        // A new leader keeps a bad result until it knows better.
        None => match old.filter(|old| old.result != CheckResult::Passing) {
            Some(old) => return old.clone(),
            None => (CheckResult::Unknown, now, "it has not been evaluated yet".to_owned()),
        },
    };
    let earlier = old.filter(|old| old.result == result && result != CheckResult::Passing);
    // Another plan may have asked the same before.
    let since = since.max(draft.plan.metadata.creation_timestamp.as_ref().map_or(since, |created| created.0));
    let since = earlier.and_then(|old| old.since.clone()).or(Some(as_stored(since)));
    CheckStatus { name: check.name.clone(), result, since, message: messages::bounded(message, 512) }
}

fn query_of(check: &Check) -> Option<CheckQuery> {
    match (&check.objects, &check.expression, &check.query) {
        (None, None, Some(query)) => Some(CheckQuery::Query(query.clone())),
        (Some(objects), Some(expression), None) => Some(CheckQuery::Objects(ObjectsQuery {
            api_version: objects.api_version.clone(),
            kind: objects.kind.clone(),
            namespace: objects.namespace.clone(),
            name: objects.name.clone(),
            labels: objects.selector.as_ref().map_or_default(as_text),
            expression: expression.clone(),
        })),
        _ => None,
    }
}

/// Writes a selector as the API server reads it in a URL.
fn as_text(selector: &PodSelector) -> String {
    let labels = selector.match_labels.iter().map(|(key, value)| format!("{key}={value}"));
    let requirements = selector.match_expressions.iter().map(|requirement| {
        let key = &requirement.key;
        let values = requirement.values.join(",");
        match requirement.operator {
            RequirementOperator::In => format!("{key} in ({values})"),
            RequirementOperator::NotIn => format!("{key} notin ({values})"),
            RequirementOperator::Exists => key.clone(),
            RequirementOperator::DoesNotExist => format!("!{key}"),
        }
    });
    labels.chain(requirements).collect::<Vec<_>>().join(",")
}
