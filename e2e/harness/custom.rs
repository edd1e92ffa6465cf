//! Custom resource definitions for tests.

use std::time::Duration;

use anyhow::{Context as _, Result};
use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
use kube::api::{ApiResource, DeleteParams, DynamicObject, GroupVersionKind, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::TIMEOUT;

/// Interval between two attempts. No watch shows when the server serves a kind.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// A kind of custom resource, in version v1 of its group.
#[derive(Clone, Copy)]
pub struct Custom {
    pub group: &'static str,
    pub kind: &'static str,
    pub plural: &'static str,
    /// Whether the kind has the scale subresource.
    pub scaled: bool,
}

impl Custom {
    fn definition(&self) -> String {
        format!("{}.{}", self.plural, self.group)
    }

    /// Creates the definition.
    pub async fn define(&self, client: Client) -> Result<()> {
        let subresources = if self.scaled {
            json!({"scale": {"specReplicasPath": ".spec.replicas", "statusReplicasPath": ".status.replicas"}})
        } else {
            json!({})
        };
        let schema = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
        let definition = json!({
            "metadata": {"name": self.definition()},
            "spec": {
                "group": self.group,
                "scope": "Namespaced",
                "names": {"kind": self.kind, "plural": self.plural, "singular": self.kind.to_lowercase()},
                "versions": [{
                    "name": "v1",
                    "served": true,
                    "storage": true,
                    "schema": {"openAPIV3Schema": schema},
                    "subresources": subresources,
                }],
            },
        });
        let definitions: Api<CustomResourceDefinition> = Api::all(client);
        definitions.create(&PostParams::default(), &serde_json::from_value(definition)?).await?;
        Ok(())
    }

    /// Deletes the definition and all objects of the kind.
    pub async fn delete_definition(&self, client: Client) -> Result<()> {
        let definitions: Api<CustomResourceDefinition> = Api::all(client);
        definitions.delete(&self.definition(), &DeleteParams::default()).await?;
        Ok(())
    }

    /// Creates an object. Returns the owner reference for pods that it controls.
    pub async fn create(&self, client: Client, namespace: &str, name: &str, spec: Value) -> Result<Value> {
        let kind = GroupVersionKind::gvk(self.group, "v1", self.kind);
        let resource = ApiResource::from_gvk_with_plural(&kind, self.plural);
        let objects: Api<DynamicObject> = Api::namespaced_with(client, namespace, &resource);
        let object = json!({
            "apiVersion": kind.api_version(), "kind": kind.kind, "metadata": {"name": name}, "spec": spec,
        });
        let object: DynamicObject = serde_json::from_value(object)?;
        let deadline = Instant::now() + TIMEOUT;
        let created = loop {
            match objects.create(&PostParams::default(), &object).await {
                Ok(created) => break created,
                // The server does not serve the kind yet.
                Err(kube::Error::Api(status)) if status.code == 404 && Instant::now() < deadline => {
                    sleep(POLL_INTERVAL).await;
                }
                Err(error) => {
                    return Err(error).with_context(|| format!("cannot create {} {name}", self.kind));
                }
            }
        };
        Ok(json!({
            "apiVersion": kind.api_version(), "kind": kind.kind, "name": name,
            "uid": created.uid().context("an object without a uid")?, "controller": true,
        }))
    }
}
