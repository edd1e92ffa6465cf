//! The replicas that 0ba36e99 and earlier releases have added for `pods.surge`. drainplan scales no Deployment, so a person takes them back.
//!
//! The field manager of `spec.replicas` says that a replica is such a one. Where a webhook removes field managers, only `status.surges` does.

use std::sync::Arc;

use drainplan_model::api::{Problem, SurgedDeployment, WarningReason};
use drainplan_model::cluster::{Cluster, Workload};

use crate::planner::messages;

/// Returns a warning for each of these Deployments that still has its replica.
pub fn problems(surges: &[SurgedDeployment], cluster: &Cluster) -> Vec<Problem> {
    let warning = |of: &Arc<Workload>| {
        Problem::warning(WarningReason::ExtraReplica, messages::extra_replica(of))
            .about([format!("Deployment {}/{}", of.namespace, of.name)])
    };
    surges.iter().filter_map(|surge| with_replica(cluster, surge)).map(warning).collect()
}

/// Returns the Deployment of an entry of the status, while it has the replica.
pub fn with_replica<'c>(cluster: &'c Cluster, surge: &SurgedDeployment) -> Option<&'c Arc<Workload>> {
    let may_be_ours = surge.failure.is_none() || surge.scaled;
    cluster.workload(&surge.uid).filter(|of| {
        of.surge.extra_replica
            || (may_be_ours && of.surge.unowned && of.replicas == surge.replicas.saturating_add(1))
    })
}
