//! Reads how many pods an owner wants whose kind is not watched, in the same way as the disruption controller.

use drainplan_model::cluster::{OwnerRef, Scale, Text};
use kube::api::DynamicObject;
use kube::core::{GroupVersion, Status};
use kube::{Api, Client, discovery};
use serde_json::Value;

use super::connection::url_path;
use crate::controller::process::error_text::with_causes;

/// Reads the `scale` subresource of an owner (see `getScaleController` in `disruption.go`).
pub async fn read(client: &Client, namespace: &str, owner: &OwnerRef) -> Scale {
    match try_read(client, namespace, owner).await {
        Ok(scale) => scale,
        Err(kube::Error::Api(status)) => Scale::Unreadable(Text::from(status.message.as_str())),
        Err(error) => Scale::Unreadable(Text::from(with_causes(&error))),
    }
}

async fn try_read(client: &Client, namespace: &str, owner: &OwnerRef) -> Result<Scale, kube::Error> {
    let no_kind = || Scale::NoScale(Scale::no_kind(owner).into());
    if !url_path::is_api_version(&owner.api_version) {
        return Ok(no_kind());
    }
    let Ok(version) = owner.api_version.parse::<GroupVersion>() else { return Ok(no_kind()) };
    let (resource, capabilities) = match discovery::pinned_kind(client, &version.with_kind(&owner.kind)).await
    {
        Ok(found) => found,
        Err(kube::Error::Api(status)) if status.code == 404 => return Ok(no_kind()),
        Err(kube::Error::Discovery(_)) => return Ok(no_kind()),
        Err(error) => return Err(error),
    };
    let name = match url_path::segment(&owner.name) {
        Ok(name) => name,
        Err(invalid) => return Ok(Scale::NoScale(invalid.to_string().into())),
    };
    let objects: Api<DynamicObject> = Api::namespaced_with(client.clone(), namespace, &resource);
    match objects.get_subresource("scale", name).await {
        Ok(scale) => Ok(Scale::Replicas {
            uid: Text::from(scale.metadata.uid.as_deref().unwrap_or_default()),
            replicas: replicas(&scale.data),
        }),
        Err(kube::Error::Api(status)) if status.code == 404 => {
            let has_scale = capabilities
                .subresources
                .iter()
                .any(|(subresource, _)| subresource.plural.ends_with("scale"));
            let group_resource = match resource.group.as_str() {
                "" => resource.plural,
                group => format!("{}.{group}", resource.plural),
            };
            Ok(if has_scale {
                Scale::Gone
            } else {
                Scale::NoScale(Scale::no_subresource(&group_resource).into())
            })
        }
        // The server cannot compute a scale. The disruption controller reports this message, too.
        Err(kube::Error::Api(status)) if has_reason(&status) => {
            Ok(Scale::NoScale(Text::from(status.message.as_str())))
        }
        Err(error) => Err(error),
    }
}

fn has_reason(status: &Status) -> bool {
    status.code == 500 && !status.message.is_empty()
}

fn replicas(scale: &Value) -> i32 {
    let replicas = scale.pointer("/spec/replicas").and_then(Value::as_i64).unwrap_or(0);
    i32::try_from(replicas).unwrap_or(i32::MAX)
}
