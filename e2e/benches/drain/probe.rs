//! Measures one disruption on an idle cluster: from the response to an eviction until the budget allows the next one.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use harness::{Audit, Check, Recorder, TestNamespace, allowed, nodes};
use k8s_openapi::api::apps::v1::{Deployment, StatefulSet};
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{DeleteParams, EvictParams};
use kube::{Api, Client, ResourceExt as _};
use tokio::time::{interval, timeout};

use super::report::median;
use super::workload::{Kind, Service, pool};

/// The namespace of the measured service.
const SPACE: &str = "probe";
/// Number of evictions.
const EVICTIONS: usize = 5;
const TIMEOUT: Duration = Duration::from_mins(1);
/// Interval between two reads of the audit log.
const LOG: Duration = Duration::from_millis(50);

/// Evicts five pods of a separate service, one after the other. Returns the median time in seconds, from the audit
/// log. Removes the service.
pub async fn cycle(client: &Client, audit: &Audit, like: &Service) -> Result<f64> {
    // One more pod fits, for the replacement of a terminating one.
    nodes::create(client.clone(), &[SPACE.to_owned()], &pool(SPACE), like.replicas + 1).await?;
    let namespace = TestNamespace::create(client.clone(), SPACE, pool(SPACE)).await?;
    like.create(&namespace).await?;
    let (.., room) = like.budget.clone().context("a service without a budget has no cycle")?;
    let room = i32::try_from(room)?;
    namespace.budget_allows(&like.name, i32::try_from(like.replicas)?, room).await?;
    for _ in 0..EVICTIONS {
        evict_one(&namespace, like, room).await?;
    }

    let took =
        timeout(TIMEOUT, logged(audit, room)).await.context("the audit log lacks evictions or room")??;
    remove(client, &namespace, like).await?;
    Ok(median(&took))
}

/// Returns the time of each eviction. The audit log may be later than a watch, so this waits for its last line.
async fn logged(audit: &Audit, room: i32) -> Result<Vec<f64>> {
    let mut look = interval(LOG);
    loop {
        look.tick().await;
        let requests = audit.requests(|request| request.namespace == SPACE)?;
        let evictions = requests.iter().filter(|request| request.is_eviction() && request.code == 201);
        let took = evictions.filter_map(|eviction| {
            let back = requests.iter().find(|request| {
                request.received > eviction.answered && request.room_written() >= Some(room)
            })?;
            Some(back.answered.duration_since(eviction.answered).as_secs_f64())
        });
        let took: Vec<f64> = took.collect();
        if took.len() >= EVICTIONS {
            ensure!(
                took.len() == EVICTIONS,
                "{} evictions are in the audit log, not {EVICTIONS}",
                took.len()
            );
            return Ok(took);
        }
    }
}

/// Evicts a Ready pod and waits until the budget allows as many evictions as before.
async fn evict_one(namespace: &TestNamespace, service: &Service, room: i32) -> Result<()> {
    let pods = namespace.all_ready(&service.name, usize::try_from(service.replicas)?).await?;
    let pod = pods.first().context("there is no pod to evict")?.name_any();
    let budgets: Recorder<PodDisruptionBudget> = Recorder::start(namespace.budgets(), None).await?;
    namespace.pods().evict(&pod, &EvictParams::default()).await?;
    budgets
        .until("the budget's room is back", TIMEOUT, |record| {
            let seen = record.events.iter().skip(budgets.listed()).filter_map(|seen| allowed(&seen.object));
            let mut after = seen.skip_while(|allowed| *allowed >= room);
            if after.next().is_some() && after.any(|allowed| allowed >= room) {
                Check::Found(())
            } else {
                Check::NotYet(format!("{} events", record.events.len()))
            }
        })
        .await
}

async fn remove(client: &Client, namespace: &TestNamespace, service: &Service) -> Result<()> {
    let parameters = DeleteParams::background();
    match service.kind {
        Kind::Deployment => {
            Api::<Deployment>::namespaced(client.clone(), SPACE).delete(&service.name, &parameters).await?;
        }
        Kind::StatefulSet => {
            Api::<StatefulSet>::namespaced(client.clone(), SPACE).delete(&service.name, &parameters).await?;
        }
    }
    let pods: Recorder<Pod> = Recorder::start(namespace.pods(), None).await?;
    pods.until("the probed pods are gone", TIMEOUT, |record| match record.now.len() {
        0 => Check::Found(()),
        left => Check::NotYet(format!("{left} pods are left")),
    })
    .await?;
    Api::<Node>::all(client.clone()).delete(SPACE, &DeleteParams::default()).await?;
    Ok(())
}
