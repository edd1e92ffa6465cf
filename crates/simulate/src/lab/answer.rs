//! What the page gets.

use std::ops::ControlFlow;
use std::time::Duration;

use drainplan_model::cluster::{Cluster, only_plan};
use kube::ResourceExt;
use serde::Serialize;

use super::loaded::{Loaded, reduced};
use super::request::{File, Plan, Request, Want};
use super::sliders::{self, Slider};
use super::steps::{Recorder, Step};
use crate::forecast::upgrade::{self, Changes, Provider, UpgradeForecast, UpgradeQuestion};
use crate::forecast::{self, Assumptions, Forecast, OneByOne, Question, Verdict, markup, new_plan};

/// The forecast, and what the page needs to draw it.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    /// The forecast of a plan, or else that of an upgrade.
    pub forecast: Option<Forecast>,
    pub upgrade: Option<UpgradeForecast>,
    /// The forecast as HTML.
    pub html: String,
    /// The steps, if the page wants them.
    pub steps: Vec<Step>,
    pub sliders: Vec<Slider>,
    /// The commands that change the real budgets as the sliders do.
    pub patches: Vec<String>,
    /// Whether a provider replaces some nodes.
    pub has_provider: bool,
    /// The names of the plans in the files that have not ended.
    pub plans: Vec<String>,
    pub warnings: Vec<String>,
    /// The files for a link, if the page wants one.
    pub files: Vec<File>,
}

impl Answer {
    fn result(&self) -> Option<Verdict> {
        self.forecast.as_ref().map(|it| it.result).or(self.upgrade.as_ref().map(|it| it.result))
    }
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
    if request.files.is_empty()
        && let Some(loaded) = loaded
    {
        return about(request, loaded, go_on);
    }
    let answer = about(request, &Loaded::read(&request.files, request.now)?, go_on)?;
    if request.want != Want::Link {
        return Ok(answer);
    }
    let files: Vec<File> = request.files.iter().map(reduced).collect();
    let of_link = about(request, &Loaded::read(&files, request.now)?, go_on)?;
    if (of_link.result(), of_link.warnings.len()) != (answer.result(), answer.warnings.len()) {
        return Err("A link would show another result than these files. Drop a file from kubectl drainplan dump instead.".to_owned());
    }
    Ok(Answer { files, ..Answer::default() })
}

fn about(request: &Request, loaded: &Loaded, go_on: &dyn Fn() -> ControlFlow<()>) -> Result<Answer, String> {
    if loaded.cluster.nodes().next().is_none() {
        return Err(
            "There are no nodes to drain. kubectl drainplan dump writes a file with all that the lab needs."
                .to_owned(),
        );
    }
    let mut cluster = loaded.cluster.clone();
    let answer = Answer {
        patches: sliders::change(&mut cluster, &request.budgets, loaded.taken_at.unwrap_or(request.now)),
        has_provider: cluster.nodes().any(|node| Provider::of(node).is_some()),
        plans: loaded.plans.iter().filter(|plan| !plan.has_ended()).map(ResourceExt::name_any).collect(),
        warnings: loaded.warnings.clone(),
        ..Answer::default()
    };
    match &request.plan {
        Plan::UpgradeOr(_) if answer.has_provider => of_upgrade(request, loaded, cluster, answer),
        _ => of_plan(request, loaded, cluster, answer, go_on),
    }
}

fn of_upgrade(
    request: &Request,
    loaded: &Loaded,
    cluster: Cluster,
    answer: Answer,
) -> Result<Answer, String> {
    let question = UpgradeQuestion {
        cluster,
        now: loaded.taken_at.unwrap_or(request.now),
        provider: None,
        settings: Vec::new(),
        changes: Changes::default(),
        assumptions: Assumptions::default(),
    };
    let mut upgrade = upgrade::forecast(&question, &OneByOne).map_err(|error| error.to_string())?;
    upgrade.inputs.cluster.clone_from(&loaded.name);
    Ok(Answer {
        html: markup::html(&upgrade.document()),
        sliders: sliders::sliders(
            &loaded.cluster,
            sliders::of_upgrade(&upgrade),
            &request.budgets,
            question.now,
        ),
        upgrade: Some(upgrade),
        ..answer
    })
}

fn of_plan(
    request: &Request,
    loaded: &Loaded,
    mut cluster: Cluster,
    mut answer: Answer,
    go_on: &dyn Fn() -> ControlFlow<()>,
) -> Result<Answer, String> {
    let now = loaded.taken_at.unwrap_or(request.now);
    cluster.unread.objects.extend(loaded.unread_plans.iter().cloned());
    let mut plans = loaded.plans.clone();
    let plan = match &request.plan {
        Plan::Name(name) => name.clone(),
        Plan::Manifest(text) | Plan::UpgradeOr(text) => {
            let plan = new_plan(only_plan("the text", text).map_err(|error| error.to_string())?, now);
            let name = plan.name_any();
            plans.retain(|other| other.name_any() != name);
            plans.push(plan);
            name
        }
    };
    let question = Question {
        cluster,
        plans,
        plan,
        now,
        settings: loaded.settings.clone(),
        assumptions: Assumptions {
            startup: request.startup.map(|seconds| Duration::from_secs(seconds.into())),
            ..Assumptions::default()
        },
    };
    let forecast = match request.want {
        Want::Forecast | Want::Link => forecast::verdict(&question, go_on),
        Want::Savings => forecast::forecast(&question),
        Want::Steps => {
            let mut recorder = Recorder::new(&question.plan);
            let forecast = forecast::watch(&question, &mut |world, trace| {
                recorder.record(world, trace)?;
                go_on()
            });
            answer.steps = recorder.finish()?;
            forecast
        }
    };
    let forecast = forecast.map_err(|error| error.to_string())?;
    Ok(Answer {
        html: forecast::body(&forecast),
        sliders: sliders::sliders(&loaded.cluster, sliders::of_plan(&forecast), &request.budgets, now),
        forecast: Some(forecast),
        ..answer
    })
}
