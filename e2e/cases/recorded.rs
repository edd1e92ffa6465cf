//! Puts the recorded objects of a release on a cluster.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result};
use jiff::{SignedDuration, Timestamp};
use kube::api::{ApiResource, DynamicObject, Patch, PatchParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Value, json};

/// Creates recorded objects, owners first. They get new UIDs. Each plan starts now, because it ignores younger nodes. Nodes whose
/// names end with "-new" join afterwards.
pub async fn restore(client: &Client, objects: &[Value]) -> Result<BTreeMap<String, Value>> {
    let is_new_node = |object: &&Value| {
        object["kind"] == "Node"
            && object["metadata"]["name"].as_str().is_some_and(|name| name.ends_with("-new"))
    };
    let (new_nodes, objects): (Vec<&Value>, Vec<&Value>) = objects.iter().partition(is_new_node);
    let mut uids = BTreeMap::new();
    for object in &objects {
        create(client, object, &mut uids).await?;
    }
    // A plan and its first node have the same name. The names of further nodes add a number to it, such as "-2".
    let now = Timestamp::now().as_second();
    let since_start = |object: &Value| {
        // The Jobs belong to the plan `job`. With their old times Kubernetes would remove those that have ended.
        let name = if object["kind"] == "Job" { "job" } else { object["metadata"]["name"].as_str()? };
        let name =
            name.rsplit_once('-').filter(|(_, end)| end.parse::<u8>().is_ok()).map_or(name, |(plan, _)| plan);
        let plan =
            objects.iter().find(|plan| plan["kind"] == "DrainPlan" && plan["metadata"]["name"] == name)?;
        let started: Timestamp = plan["status"]["startedAt"].as_str()?.parse().ok()?;
        Some(SignedDuration::from_secs(now - started.as_second()))
    };

    let (params, mut plans) = (PatchParams::default(), BTreeMap::new());
    for object in objects.iter().map(|object| moved(object, &uids, since_start(object).unwrap_or_default())) {
        let (api, metadata) = (api(client, &object)?, &object["metadata"]);
        let name = metadata["name"].as_str().context("an object without a name")?;
        if object["kind"] == "DrainPlan" || object["kind"] == "Job" {
            api.patch_status(name, &params, &Patch::Merge(json!({"status": object["status"]}))).await?;
        }
        if object["kind"] == "DrainPlan" {
            plans.insert(name.to_owned(), object.clone());
        }
        // Field managers come last, because each other write changes them. They say who has cordoned a node or added a replica.
        for field in ["annotations", "managedFields"] {
            api.patch(name, &params, &Patch::Merge(json!({"metadata": {field: metadata[field]}}))).await?;
        }
    }
    // A node is new only if it was created in a later second than the start of its plan.
    for node in new_nodes {
        let left = Timestamp::now().duration_until(Timestamp::from_second(now + 1)?);
        tokio::time::sleep(left.try_into().unwrap_or_default()).await;
        create(client, node, &mut uids).await?;
    }
    Ok(plans)
}

/// Creates an object, and adds its new UID to `uids`.
async fn create(client: &Client, object: &Value, uids: &mut BTreeMap<String, String>) -> Result<()> {
    let mut object: DynamicObject = serde_json::from_value(moved(object, uids, SignedDuration::ZERO))?;
    let uid = object.metadata.uid.take().context("an object without a UID")?;
    (object.metadata.resource_version, object.metadata.managed_fields) = (None, None);
    if object.types.as_ref().is_some_and(|types| types.kind == "Job") {
        // The API server makes the selector from the new UID.
        let labels = json!({"controller-uid": null, "batch.kubernetes.io/controller-uid": null});
        let generated = json!({"spec": {"selector": null, "template": {"metadata": {"labels": labels}}}});
        json_patch::merge(&mut object.data, &generated);
    }
    let created = api(client, &serde_json::to_value(&object)?)?.create(&PostParams::default(), &object).await;
    let created = created.with_context(|| format!("creating {}", object.name_any()))?;
    uids.insert(uid, created.uid().unwrap_or_default());
    Ok(())
}

/// Replaces UIDs and moves times, also between the slashes of a claim and in the JSON of an annotation.
fn moved(value: &Value, uids: &BTreeMap<String, String>, by: SignedDuration) -> Value {
    let part = |part: &str| match part.parse::<Timestamp>() {
        Ok(time) => (time + by).to_string(),
        Err(_) => uids.get(part).map_or(part, String::as_str).to_owned(),
    };
    match value {
        Value::String(text) if let Ok(inner @ Value::Object(_)) = serde_json::from_str(text) => {
            moved(&inner, uids, by).to_string().into()
        }
        Value::String(text) => text.split('/').map(part).collect::<Vec<_>>().join("/").into(),
        Value::Array(items) => items.iter().map(|item| moved(item, uids, by)).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(name, field)| (name.clone(), moved(field, uids, by))).collect()
        }
        other => other.clone(),
    }
}

/// Returns the API of an object, without types: they would change its spelling.
pub fn api(client: &Client, object: &Value) -> Result<Api<DynamicObject>> {
    let object: DynamicObject = serde_json::from_value(object.clone())?;
    let resource =
        ApiResource::from_gvk(&object.types.as_ref().context("an object without a kind")?.try_into()?);
    Ok(match object.namespace() {
        Some(namespace) => Api::namespaced_with(client.clone(), &namespace, &resource),
        None => Api::all_with(client.clone(), &resource),
    })
}
