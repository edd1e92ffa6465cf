//! Sends the requests by which pods are moved and restarted.

use drainplan_model::cluster::{Cluster, ObjectEvent, Operator, Requirement, Selector, Watched, kinds};
use drainplan_planner::planner::{PodDeletion, PodPatch};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Pod;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, Preconditions};
use kube::core::{Expression, Status};
use kube::{Api, Client, ResourceExt as _};

/// Patches a pod as it is now, unless it has changed since the decision.
pub async fn patch_pod(client: &Client, patch: &PodPatch, manager: &str) -> Result<(), kube::Error> {
    let pods: Api<Pod> = Api::namespaced(client.clone(), &patch.pod.namespace);
    let present = pods.get_metadata(&patch.pod.name).await?;
    let change = patch.merge_patch(&present.metadata);
    let change = change.ok_or_else(|| conflict(&format!("pod {} has changed", patch.pod.name)))?;
    let params = PatchParams { field_manager: Some(manager.to_owned()), ..PatchParams::default() };
    pods.patch_metadata(&patch.pod.name, &params, &Patch::Merge(change)).await.map(drop)
}

/// Deletes exactly the pod that the decision was about, with its own grace period, if new lists of its siblings allow that.
pub async fn delete_pod(client: &Client, deletion: &PodDeletion) -> Result<(), kube::Error> {
    let pods: Api<Watched<kinds::Pod>> = Api::namespaced(client.clone(), &deletion.pod.namespace);
    let mut resource_version = None;
    for quorum in &deletion.quorums {
        let listed = pods.list(&ListParams::default().labels_from(&as_query(&quorum.selector))).await?;
        let own = listed.iter().find(|pod| pod.name_any() == *deletion.pod.name);
        resource_version = resource_version.or_else(|| own?.resource_version());
        let mut siblings = Cluster::new();
        for pod in listed {
            siblings.observe(ObjectEvent::Applied(pod.into_object()));
        }
        let siblings: Vec<_> = siblings.pods().map(AsRef::as_ref).collect();
        if !deletion.is_allowed_by(quorum, &siblings, Timestamp::now()) {
            return Err(conflict(&format!("the pods of PDB {} have changed", quorum.budget)));
        }
    }
    let preconditions = Some(Preconditions { uid: Some(deletion.uid.to_string()), resource_version });
    pods.delete(&deletion.pod.name, &DeleteParams { preconditions, ..DeleteParams::default() })
        .await
        .map(drop)
}

fn as_query(selector: &Selector) -> kube::core::Selector {
    let expression = |Requirement { key, operator, values }: &Requirement| {
        let (key, values) = (key.to_string(), values.iter().map(ToString::to_string).collect());
        match operator {
            Operator::In => Expression::In(key, values),
            Operator::NotIn => Expression::NotIn(key, values),
            Operator::Exists => Expression::Exists(key),
            Operator::DoesNotExist => Expression::DoesNotExist(key),
        }
    };
    selector.requirements.iter().map(expression).collect()
}

fn conflict(message: &str) -> kube::Error {
    kube::Error::Api(Status::failure(message, "Conflict").with_code(409).boxed())
}
