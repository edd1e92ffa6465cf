//! Reads DrainPlans from the API server.

use anyhow::Context as _;
use drainplan_model::api::{DrainPlan, DrainPlanSpec};
use jiff::Timestamp;
use kube::Api;
use kube::api::{ApiResource, DynamicObject, ListParams};
use kube::core::DeserializeGuard;
use serde_json::Value;

use super::live::Live;
use super::request_errors::sentence;
use crate::cli::args::Global;
use crate::cli::terminal::output::warn;
use crate::controller::transport::connection::url_path::segment;

/// Lists the plans; `None` if the user may not do that. A cluster without their CustomResourceDefinition has none.
pub async fn list(live: &Live) -> anyhow::Result<Option<Vec<DeserializeGuard<DrainPlan>>>> {
    match Api::all(live.reader()).list(&ListParams::default()).await {
        Ok(plans) => Ok(Some(plans.items)),
        Err(kube::Error::Api(status)) if status.code == 404 => Ok(Some(Vec::new())),
        Err(kube::Error::Api(status)) if status.code == 403 => Ok(None),
        Err(error) => Err(anyhow::Error::new(error).context("cannot list the plans")),
    }
}

/// The plans that are known, for a command that can go on without the others.
pub struct Known {
    pub plans: Vec<DrainPlan>,
    /// Why plans may be missing, and what that means.
    pub gaps: Vec<String>,
}

impl Known {
    /// Takes the result of a list, and warns of each gap. `consequence` says what the command cannot do without the plans.
    pub fn of(listed: anyhow::Result<Option<Vec<DeserializeGuard<DrainPlan>>>>, consequence: &str) -> Self {
        let gap = match listed {
            Ok(Some(listed)) => return Self::readable(listed),
            Ok(None) => format!("you may not list DrainPlans, so {consequence}"),
            Err(error) => format!("{}, so {consequence}", sentence(&error)),
        };
        warn(&gap);
        Self { plans: Vec::new(), gaps: vec![gap] }
    }

    /// Keeps the plans that can be read, and warns of the others.
    pub fn readable(listed: Vec<DeserializeGuard<DrainPlan>>) -> Self {
        let mut known = Self { plans: Vec::new(), gaps: Vec::new() };
        for plan in listed {
            match plan.0 {
                Ok(plan) => known.plans.push(plan),
                Err(invalid) => {
                    let gap = format!(
                        "plan {} is left out: {}",
                        invalid.metadata.name.unwrap_or_default(),
                        invalid.error
                    );
                    warn(&gap);
                    known.gaps.push(gap);
                }
            }
        }
        known
    }
}

/// Reads one plan.
pub async fn get(live: &Live, name: &str) -> anyhow::Result<DrainPlan> {
    Api::all(live.once()).get(segment(name)?).await.map_err(|error| missing(name, error))
}

/// Reads a plan, and its spec as it is written, but with the present names.
pub async fn get_as_written(live: &Live, name: &str) -> anyhow::Result<(DrainPlan, Value)> {
    let stored = as_json(live).get(segment(name)?).await.map_err(|error| missing(name, error))?;
    let mut spec = stored.data.get("spec").cloned().unwrap_or_default();
    let plan: DrainPlan = stored.try_parse().with_context(|| format!("cannot read plan {name}"))?;
    drainplan_model::api::migration::respell(&mut spec, &plan.spec);
    Ok((plan, spec))
}

/// Returns the plans as JSON. A copy of a spec then keeps the fields that this program does not know.
pub fn as_json(live: &Live) -> Api<DynamicObject> {
    Api::all_with(live.once(), &ApiResource::erase::<DrainPlan>(&()))
}

/// Says why a plan cannot be read. An empty name stands for the list of all plans.
pub fn missing(name: &str, error: kube::Error) -> anyhow::Error {
    match &error {
        kube::Error::Api(status)
            if status.code == 404 && status.reason == "NotFound" && status.details.is_some() =>
        {
            anyhow::anyhow!("there is no DrainPlan {name}; kubectl get drainplans lists the plans")
        }
        kube::Error::Api(status) if status.code == 404 => anyhow::anyhow!(
            "this cluster has no DrainPlans, because the controller is not installed (docs/start/install.md). `kubectl drainplan drain NODE` \
             needs no controller"
        ),
        _ if name.is_empty() => anyhow::Error::new(error).context("cannot list the plans"),
        _ => anyhow::Error::new(error).context(format!("cannot read DrainPlan {name}")),
    }
}

/// Names the right command if a user has given the name of a plan for that of a node. Otherwise the text is empty.
pub fn hint_for_name<'p>(
    plans: impl IntoIterator<Item = &'p DrainPlan>,
    name: &str,
    global: &Global,
) -> String {
    if plans.into_iter().any(|plan| plan.metadata.name.as_deref() == Some(name)) {
        let flags = global.connection.cluster_flags();
        format!(", but a DrainPlan: write kubectl drainplan status {name}{flags}")
    } else {
        String::new()
    }
}

/// Returns the end of an exclusion that is in force.
pub fn excluded_until(spec: &DrainPlanSpec, now: Timestamp) -> Option<Timestamp> {
    spec.exclusions.iter().filter(|it| it.start.0 <= now && now < it.end.0).map(|it| it.end.0).max()
}
