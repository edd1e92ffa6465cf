//! Empties a control plane for the next situation.

use anyhow::ensure;
use drainplan_model::api::DrainPlan;
use harness::in_effect;
use kube::api::{DeleteParams, ListParams};
use kube::{Api, ResourceExt as _};

use super::load::is_rule;
use super::plane::{MANAGER, ignore_missing};
use super::world::{Created, World};

/// Deletes everything that a situation has created, and waits until it no longer exists.
pub async fn all(world: World<'_>) -> anyhow::Result<()> {
    let World { plane, controlled, created, operators, .. } = world;
    for operator in operators {
        operator.stop().await?;
    }
    if !controlled {
        plane.testbed().component("start", MANAGER).await?;
    }
    ensure!(
        plane.controller().runs(),
        "the controller has ended; the end of its log:\n{}",
        plane.controller().log_tail(20)
    );
    let plans: Api<DrainPlan> = Api::all(plane.simulator.clone());
    for plan in plans.list(&ListParams::default()).await?.items {
        ignore_missing(plans.delete(&plan.name_any(), &DeleteParams::default()).await)?;
    }
    // The controller must uncordon the nodes before they are deleted.
    plane.gone("plans", |name| name.starts_with("DrainPlan ")).await?;
    // Owners are deleted before their pods. Otherwise they would create new ones.
    let (definitions, others): (Vec<&Created>, Vec<&Created>) =
        created.iter().rev().partition(|object| object.kind == "CustomResourceDefinition");
    for object in others {
        ignore_missing(object.api.delete(&object.name, &DeleteParams::background()).await)?;
    }
    plane.gone("all but definitions", |name| !name.starts_with("CustomResourceDefinition ")).await?;
    for object in definitions {
        ignore_missing(object.api.delete(&object.name, &DeleteParams::background()).await)?;
    }
    plane.gone("everything", |_| true).await?;
    if created.iter().any(|object| is_rule(&object.kind)) {
        in_effect::rules(plane.simulator.clone()).await?;
    }
    Ok(())
}
