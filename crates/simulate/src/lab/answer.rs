//! What the page gets.

use std::ops::ControlFlow;

use jiff::Timestamp;
use kube::ResourceExt;
use serde::Serialize;

use super::request::{Change, File, Plan, Request, Want};
use super::steps::{Recorder, Step};
use crate::api::DrainPlan;
use crate::cluster::{BudgetKey, Cluster, Files, only_plan};
use crate::forecast::{self, Assumptions, Forecast, Question, Unavailable, new_plan};
use crate::planner::Settings;

/// How many of the budgets that only cost time get a slider. Each budget that blocks a node gets one.
const MAX_SLOW_SLIDERS: usize = 5;

/// A cluster, and the plans in it.
#[derive(Debug, Clone, Default)]
pub struct Loaded {
    pub cluster: Cluster,
    pub plans: Vec<DrainPlan>,
    /// Objects that were skipped, and why.
    pub warnings: Vec<String>,
}

/// The forecast, and what the page needs to draw it.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    pub forecast: Forecast,
    /// The forecast as HTML, with a timeline.
    pub html: String,
    /// The steps, if the page wants them.
    pub steps: Vec<Step>,
    pub sliders: Vec<Slider>,
    /// The names of the plans in the files that have not ended.
    pub plans: Vec<String>,
    pub warnings: Vec<String>,
}

/// A budget that blocks a node or costs time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Slider {
    pub namespace: String,
    pub name: String,
    /// How many pods the budget expects.
    pub pods: i32,
    /// How many of them may be unavailable at once.
    pub unavailable: i32,
    /// The field that says so, such as `maxUnavailable: 1`.
    pub written: String,
}

/// Answers a request, both as JSON. A request without files is about the loaded cluster. `go_on` may end the simulation
/// when nobody needs the answer any more.
#[must_use]
pub fn answer(request: &str, loaded: Option<&Loaded>, go_on: &dyn Fn() -> ControlFlow<()>) -> String {
    #[derive(Serialize)]
    struct Failure {
        error: String,
    }
    let answered = serde_json::from_str::<Request>(request)
        .map_err(|error| format!("the page sent an invalid request: {error}; load it again"))
        .and_then(|request| respond(&request, loaded, go_on))
        .and_then(|answer| serde_json::to_string(&answer).map_err(|error| error.to_string()));
    answered.unwrap_or_else(|error| serde_json::to_string(&Failure { error }).unwrap_or_default())
}

fn respond(
    request: &Request,
    loaded: Option<&Loaded>,
    go_on: &dyn Fn() -> ControlFlow<()>,
) -> Result<Answer, String> {
    let read;
    let loaded = if let Some(loaded) = loaded.filter(|_| request.files.is_empty()) {
        loaded
    } else {
        read = Loaded::read(&request.files)?;
        &read
    };
    let Loaded { cluster, plans, warnings } = loaded;
    if cluster.nodes().next().is_none() {
        return Err(
            "There are no nodes to drain. kubectl drainplan dump writes a file with all that the lab needs."
                .to_owned(),
        );
    }
    let mut cluster = cluster.clone();
    let mut plans = plans.clone();
    let names = plans.iter().filter(|plan| !plan.has_ended()).map(ResourceExt::name_any).collect();
    let name = match &request.plan {
        Plan::Name(name) => name.clone(),
        Plan::Manifest(text) => {
            let plan = new_plan(only_plan("the text", text).map_err(|error| error.to_string())?, request.now);
            let name = plan.name_any();
            plans.retain(|other| other.name_any() != name);
            plans.push(plan);
            name
        }
    };
    change(&mut cluster, &request.budgets, request.now);
    let question = Question {
        cluster,
        plans,
        plan: name,
        now: request.now,
        settings: Settings::default(),
        assumptions: Assumptions::default(),
    };
    let mut steps = Vec::new();
    let forecast = match request.want {
        Want::Forecast => forecast::watch(&question, &mut |_, _| go_on()),
        Want::Savings => forecast::forecast(&question),
        Want::Steps => {
            let mut recorder = Recorder::new(&question.plan);
            let forecast = forecast::watch(&question, &mut |world, trace| {
                recorder.record(world, trace)?;
                go_on()
            });
            steps = recorder.finish()?;
            forecast
        }
    };
    let forecast = forecast.map_err(|error| error.to_string())?;
    let sliders =
        adjustable(&forecast).into_iter().filter_map(|(namespace, name)| slider(&question, namespace, name));
    Ok(Answer {
        html: forecast::body(&forecast),
        sliders: sliders.collect(),
        forecast,
        steps,
        plans: names,
        warnings: warnings.clone(),
    })
}

/// Returns the budgets that get a slider, by namespace and name.
fn adjustable(forecast: &Forecast) -> Vec<(&str, &str)> {
    // A budget that a blocked node still waits for at its end matters more than one that costs time.
    let blocked = forecast.nodes.iter().filter(|node| node.blocked).flat_map(|node| {
        let end = node.waits.iter().map(|wait| wait.until).max();
        node.waits.iter().filter(move |wait| Some(wait.until) == end)
    });
    let blocking = blocked.filter_map(|wait| wait.budget.as_deref()?.split_once('/'));
    let slow = forecast.budgets.iter().map(|budget| (&*budget.namespace, &*budget.name));
    let mut seen = std::collections::BTreeSet::new();
    let mut budgets: Vec<(&str, &str)> = blocking.filter(|budget| seen.insert(*budget)).collect();
    budgets.extend(slow.filter(|budget| seen.insert(*budget)).take(MAX_SLOW_SLIDERS));
    budgets
}

impl Loaded {
    fn read(read: &[File]) -> Result<Self, String> {
        let mut files = Files::default();
        for file in read {
            files.add_text(&file.name, &file.text).map_err(|error| error.to_string())?;
        }
        let (cluster, notes) = files.finish();
        let plans = notes.plans.iter().map(|json| serde_json::from_str(json));
        let plans =
            plans.collect::<Result<_, _>>().map_err(|error| format!("a DrainPlan is invalid: {error}"))?;
        let mut warnings = notes.skipped;
        if let Some(dump) = notes.dump {
            if let Some(missing) = dump.missing_namespaces() {
                return Err(format!("a forecast needs all namespaces, but {missing}"));
            }
            warnings.extend(dump.missing_kinds());
        }
        Ok(Self { cluster, plans, warnings })
    }
}

/// Changes budgets. One that no longer exists is left out.
fn change(cluster: &mut Cluster, changes: &[Change], now: Timestamp) {
    for Change { namespace, name, unavailable } in changes {
        let Some(budget) = cluster.budget(&key(namespace, name)).cloned() else { continue };
        if let Some(present) = Unavailable::of(cluster, &budget, now) {
            cluster.apply_budget(present.allow(&budget, *unavailable).1);
        }
    }
}

fn slider(question: &Question, namespace: &str, name: &str) -> Option<Slider> {
    let budget = question.cluster.budget(&key(namespace, name))?;
    let unavailable = Unavailable::of(&question.cluster, budget, question.now)?;
    Some(Slider {
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        pods: unavailable.pods,
        unavailable: unavailable.allowed,
        written: unavailable.allow(budget, unavailable.allowed).0,
    })
}

fn key(namespace: &str, name: &str) -> BudgetKey {
    BudgetKey { namespace: namespace.into(), name: name.into() }
}
