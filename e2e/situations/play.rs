//! Plays one part of a situation on an empty control plane: its state at rest and its end, its later states, or its end
//! with another plan.

use std::collections::BTreeMap;
use std::sync::Arc;

use anyhow::Context as _;
use kube::ResourceExt as _;
use kube::api::DynamicObject;
use serde_json::{Map, Value};

use super::compare::{self, Answers};
use super::expect::{End, Expected, PodExpectation};
use super::plane::Plane;
use super::report::Report;
use super::world::World;
use super::{agreement, ask, clean, end, falsify, load, offline, steps, subject};

/// The expectations of a situation, and the file with its objects.
pub struct Situation {
    pub expect: Expected,
    /// The objects, by their wave.
    pub waves: BTreeMap<u32, Vec<DynamicObject>>,
}

/// A test: one part of a situation, for which all objects are created anew.
#[derive(Clone)]
pub struct Part {
    pub situation: Arc<Situation>,
    pub what: What,
}

/// The parts of a situation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum What {
    /// The state at rest, and the end of the plan.
    AtRest,
    /// The later states, one after the other.
    Later,
    /// The end of another plan.
    Variant(usize),
}

impl Situation {
    /// Returns the parts of the situation.
    pub fn parts(self: &Arc<Self>) -> Vec<Part> {
        let mut all = vec![What::AtRest];
        all.extend((!self.expect.later.is_empty()).then_some(What::Later));
        all.extend((0..self.expect.variants.len()).map(What::Variant));
        all.into_iter().map(|what| Part { situation: Arc::clone(self), what }).collect()
    }
}

impl Part {
    /// Returns the name of the test, such as `C01_at_rest`.
    pub fn title(&self) -> String {
        let id = &self.situation.expect.id;
        match self.what {
            What::AtRest => format!("{id}_at_rest"),
            What::Later => format!("{id}_later"),
            What::Variant(number) => format!("{id}_variant_{}", number + 1),
        }
    }

    /// Plays the part, then deletes everything.
    pub async fn play(&self, plane: &Plane) -> anyhow::Result<Report> {
        let mut world = World::new(plane);
        let mut report = Report::default();
        let played = self.play_in(&mut world, &mut report).await;
        clean::all(world).await.context("removing everything")?;
        played?;
        Ok(report)
    }

    /// Returns the plan of this part, its end, and the steps before it, if nobody interferes while it runs.
    pub fn undisturbed_plan(&self) -> Option<(&Map<String, Value>, &End, &[String])> {
        let expect = &self.situation.expect;
        match self.what {
            What::AtRest => Some((&expect.plan, expect.end.as_ref()?, &[])),
            What::Later => None,
            What::Variant(number) => {
                let variant = expect.variants.get(number).filter(|variant| variant.during.is_empty())?;
                Some((&variant.plan, &variant.end, &variant.before))
            }
        }
    }

    /// Compares the answers before the plan with its end, then deletes everything.
    pub async fn agree(&self, plane: &Plane) -> anyhow::Result<String> {
        let (expect, mut world) = (&self.situation.expect, World::new(plane));
        let (plan, end, before) = self.undisturbed_plan().context("the part has no plan")?;
        let checked = async {
            load::all(&mut world, self.situation.waves.clone(), expect).await?;
            steps::run(&mut world, &[&expect.before, before].concat()).await?;
            agreement::check(&world, expect, plan, end).await
        };
        let checked = checked.await;
        clean::all(world).await.context("removing everything")?;
        checked
    }

    async fn play_in(&self, world: &mut World<'_>, report: &mut Report) -> anyhow::Result<()> {
        let expect = &self.situation.expect;
        load::all(world, self.situation.waves.clone(), expect).await?;
        steps::run(world, &expect.before).await?;
        match self.what {
            What::AtRest => {
                state(world, "at rest", &expect.at_rest, report).await?;
                budgets(world, expect, report).await?;
                offline::compare(world, report).await?;
                if let Some(end) = &expect.end {
                    ends(world, expect, (&expect.plan, &[]), end, report).await?;
                }
            }
            What::Later => {
                for (number, later) in (1..).zip(&expect.later) {
                    let name = format!("later {number}");
                    steps::run(world, &later.steps).await.with_context(|| name.clone())?;
                    state(world, &name, &later.expect, report).await?;
                }
            }
            What::Variant(number) => {
                let variant = expect.variants.get(number).context("no such variant")?;
                steps::run(world, &variant.before).await?;
                ends(world, expect, (&variant.plan, &variant.during), &variant.end, report).await?;
            }
        }
        Ok(())
    }
}

/// Runs the commands in one state, and compares their output.
async fn state(
    world: &mut World<'_>,
    state: &str,
    expected: &[PodExpectation],
    report: &mut Report,
) -> anyhow::Result<()> {
    let mut answers = Answers { explained: BTreeMap::new(), pods: BTreeMap::new() };
    for expectation in expected {
        let manner = (expectation.subject.clone(), expectation.verify);
        if answers.explained.contains_key(&manner) {
            continue;
        }
        let kubeconfig = match &expectation.subject {
            Some(subject) => subject::kubeconfig(world, subject).await?,
            None => world.plane.testbed().simulator(),
        };
        answers.explained.insert(manner, ask::explain(&kubeconfig, expectation.verify).await?);
    }
    for pod in world.snapshot().await?.pods {
        let key = (pod.namespace().unwrap_or_default(), pod.name_any());
        answers.pods.insert(key, pod.metadata.deletion_timestamp.is_some());
    }
    for expectation in expected {
        let wrong = compare::pod(expectation, expected, &answers, &mut report.compared);
        let falsified = falsify::pod(expectation).into_iter();
        let again = falsified.map(|(what, changed)| {
            let name = &expectation.pod.name;
            (format!("{what} of {name}"), compare::pod(&changed, expected, &answers, &mut 0))
        });
        report.judge(state, wrong, again);
    }
    Ok(())
}

async fn budgets(world: &World<'_>, expect: &Expected, report: &mut Report) -> anyhow::Result<()> {
    if expect.budgets.is_empty() {
        return Ok(());
    }
    let answer = ask::budgets(&world.plane.testbed().simulator()).await?;
    for budget in &expect.budgets {
        let compare = |budget: &_, compared: &mut usize| {
            compare::budget(budget, &answer.budgets, world.controlled, compared)
        };
        let wrong = compare(budget, &mut report.compared);
        let again = falsify::budget(budget).into_iter();
        let name = &budget.name;
        let again = again.map(|(what, changed)| (format!("{what} of {name}"), compare(&changed, &mut 0)));
        report.judge("at rest", wrong, again);
    }
    Ok(())
}

/// Runs a plan to its end, and compares that.
async fn ends(
    world: &mut World<'_>,
    expect: &Expected,
    (plan, during): (&Map<String, Value>, &[String]),
    end: &End,
    report: &mut Report,
) -> anyhow::Result<()> {
    let ended = end::play(world, expect, plan, during, end).await?;
    let mut wrong = ended.differences(end, &mut report.compared);
    if !wrong.is_empty() {
        wrong.push(format!("last status: {}", ended.description));
    }
    let again = falsify::end(end).into_iter();
    let again = again.map(|(what, changed)| (what, ended.differences(&changed, &mut 0)));
    report.judge("end", wrong, again);
    Ok(())
}
