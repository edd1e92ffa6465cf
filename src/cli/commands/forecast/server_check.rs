//! Asks the API server whether it would accept manifests. Nothing is changed.

use anyhow::{Context as _, bail};
use drainplan_model::api::names::COMMAND_FIELD_MANAGER;
use drainplan_model::cluster::Manifest;
use kube::api::{DynamicObject, Patch, PatchParams, ValidationDirective};
use kube::core::GroupVersionKind;
use kube::discovery::{self, Scope};
use kube::{Api, ResourceExt as _};
use serde::Deserialize as _;

use crate::cli::read::live::Live;
use crate::controller::transport::connection::url_path::{is_api_version, segment};

/// The name of the objects in question, so that existing ones do not matter.
const NAME: &str = "drainplan-dry-run";

/// The API server reports unknown fields as an internal error.
const UNKNOWN_FIELD: &str = "field not declared in schema";

/// Fails if the API server refuses an object. Objects of unknown kinds, and those that the user may not create, count as accepted.
pub async fn check(live: &Live, manifests: &[Manifest]) -> anyhow::Result<()> {
    for Manifest { object, file, .. } in manifests {
        let Ok(mut object) = DynamicObject::deserialize(object) else { continue };
        let kind = object.types.as_ref().and_then(|types| GroupVersionKind::try_from(types).ok());
        let Some(kind) = kind.filter(|kind| is_api_version(&kind.api_version())) else { continue };
        let Ok((resource, capabilities)) = discovery::pinned_kind(&live.once(), &kind).await else {
            continue;
        };
        let namespace = object.metadata.namespace.take().unwrap_or_default();
        let name = object.name_any();
        let place = || format!("{file}: {} {name}", kind.kind);
        let api: Api<DynamicObject> = if capabilities.scope == Scope::Namespaced {
            Api::namespaced_with(live.once(), segment(&namespace).with_context(place)?, &resource)
        } else {
            Api::all_with(live.once(), &resource)
        };
        // The manifest of a workload may have only its number of replicas.
        let asked = if kind.group == "apps" { name.clone() } else { NAME.to_owned() };
        object.metadata.name = Some(asked.clone());
        object.metadata.managed_fields = None;
        object.metadata.uid = None;
        object.metadata.resource_version = None;
        let params = PatchParams {
            dry_run: true,
            force: true,
            field_manager: Some(COMMAND_FIELD_MANAGER.into()),
            field_validation: Some(ValidationDirective::Strict),
        };
        if let Err(kube::Error::Api(status)) =
            api.patch(segment(&asked).with_context(place)?, &params, &Patch::Apply(&object)).await
            && (matches!(status.code, 400 | 422) || status.message.contains(UNKNOWN_FIELD))
        {
            let why = status.message.replace(NAME, &name);
            bail!("{file}: the API server refuses {} {name}: {why}", kind.kind);
        }
    }
    Ok(())
}
