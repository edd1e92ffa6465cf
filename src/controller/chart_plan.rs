//! `drainplan-controller apply-plan`: the Job of the chart that makes the plan `drainplan-reboot` follow the values of its release.

use std::time::Duration;

use anyhow::Context as _;
use drainplan_model::api::DrainPlan;
use k8s_openapi::api::rbac::v1::ClusterRole;
use kube::api::{ApiResource, DynamicObject, Patch, PatchParams};
use kube::{Api, Client, Resource as _, ResourceExt as _};

use super::transport::connection::{Access, Pings};

const USER_AGENT: &str = concat!("drainplan-chart/", env!("CARGO_PKG_VERSION"));
/// Helm itself also applies a plan that is an object of its release. With another name, the two would conflict.
const MANAGER: &str = "helm";
/// The CRD and the rights of the Job are only seconds old.
const ATTEMPTS: usize = 10;
const PAUSE: Duration = Duration::from_secs(1);

/// Applies a plan. With `owner`, Kubernetes deletes the plan together with the ClusterRole of that name.
pub async fn apply(access: &Access, manifest: &str, owner: Option<&str>) -> anyhow::Result<()> {
    let plan: DynamicObject = serde_json::from_str(manifest).context("the plan is no object in JSON")?;
    let client = access.connect(USER_AGENT, Pings::default(), None).await?;
    for _ in 1..ATTEMPTS {
        if apply_once(&client, plan.clone(), owner).await.is_ok() {
            return Ok(());
        }
        tokio::time::sleep(PAUSE).await;
    }
    apply_once(&client, plan, owner).await.context(
        "Helm has applied all values but those of the plan. Run helm rollback, or correct reboot.plan.spec in your values; \
         to remove a field that the chart sets, set it to null. The cause",
    )
}

async fn apply_once(client: &Client, mut plan: DynamicObject, owner: Option<&str>) -> anyhow::Result<()> {
    let plans = Api::<DynamicObject>::all_with(client.clone(), &ApiResource::erase::<DrainPlan>(&()));
    let name = plan.name_any();
    if let Some(owner) = owner {
        let role = Api::<ClusterRole>::all(client.clone()).get_metadata(owner).await?;
        plan.owner_references_mut().extend(role.owner_ref(&()));
    }
    if let Some(live) = plans.get_opt(&name).await? {
        anyhow::ensure!(
            live.metadata.deletion_timestamp.is_none(),
            "plan {name} is being deleted; repeat the command when the plan is gone"
        );
    }
    plans.patch(&name, &PatchParams::apply(MANAGER).force(), &Patch::Apply(&plan)).await?;
    Ok(())
}
