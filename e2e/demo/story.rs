//! The nodes and workloads of the demo.

use anyhow::{Result, ensure};
use harness::{
    Installation, PlanRun, Recorder, Request, Template, TestNamespace, node_of, nodes, ready_pods, uid,
};
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::events::v1::Event;
use kube::{Api, Client};
use serde_json::{Map, Value, json};

use super::held::{HELD, Held, Load};
use super::screen::tell;

/// The plan, which is one of the samples.
pub const SAMPLE: &str = "manifests/samples/drain-each-node.yaml";
pub const PLAN: &str = "drain-each-node";
/// The nodes with pods of the shop, and the number of pods on each.
pub const WITH_SHOP: [&str; 4] = ["worker-1", "worker-4", "worker-8", "worker-9"];
pub const ON_EACH: u32 = 2;
/// The number of pods of the shop, and the time until one is Ready.
pub const REPLICAS: u32 = 8;
const READY_AFTER: &str = "2s";

/// The objects of the demo, and all their events.
pub struct Story {
    pub plan: PlanRun,
    pub shop: Recorder<Pod>,
    pub nodes: Recorder<Node>,
    pub events: Recorder<Event>,
    /// The uids of the shop's pods before the plan.
    pub originals: Vec<String>,
    /// The blocked pods, by workload.
    pub held: Vec<(&'static Held, Vec<Pod>)>,
}

impl Story {
    /// Creates everything. The workers have room only for their own pods. So every evicted pod moves once, to the
    /// spare node or to a drained worker.
    pub async fn load(installation: &Installation, load: Load) -> Result<Self> {
        let client = installation.client();
        let pool = |pool: &str| Map::from_iter([("pool".to_owned(), json!(pool))]);
        let shop = TestNamespace::create(client.clone(), "shop", Map::new()).await?;
        let originals = load_shop(client.clone(), &shop, &pool("workers"), load).await?;
        let mut held = Vec::new();
        for one in &HELD {
            held.push((one, one.load(client.clone(), &pool("workers"), load).await?));
        }
        nodes::create(client.clone(), &["spare".to_owned()], &pool("spare"), 110).await?;
        tell("-", "spare", "a node that is not in the plan");

        Ok(Self {
            shop: Recorder::start(shop.pods(), None).await?,
            nodes: Recorder::start(Api::all(client.clone()), None).await?,
            events: Recorder::start(Api::all(client.clone()), None).await?,
            plan: PlanRun::watch(client, PLAN).await?,
            originals,
            held,
        })
    }

    /// Whether the eviction is for a pod that existed before the plan.
    pub fn is_original(&self, eviction: &Request) -> bool {
        eviction.precondition().is_some_and(|uid| self.originals.iter().any(|original| original == uid))
    }

    /// Applies the sample, as a user would.
    pub async fn apply(installation: &Installation) -> Result<()> {
        let sample = harness::in_repository(SAMPLE);
        installation
            .testbed
            .kubectl(&["apply", "--server-side", "-f", &sample.display().to_string()])
            .await?;
        Ok(())
    }
}

/// Creates eight replicas, two on each of four workers, that are replaced slowly.
async fn load_shop(
    client: Client,
    shop: &TestNamespace,
    pool: &Map<String, Value>,
    load: Load,
) -> Result<Vec<String>> {
    let at_once = if load == Load::Lax { 2 } else { 1 };
    let told = format!("{REPLICAS} replicas, maxUnavailable: {at_once}, Ready {READY_AFTER} after a start");
    tell("shop/web", "worker-1, -4, -8, -9", &told);
    nodes::create(client, &WITH_SHOP.map(ToOwned::to_owned), pool, ON_EACH).await?;
    shop.budget("web", &["web"], json!({"maxUnavailable": at_once})).await?;
    shop.deployment("web", REPLICAS, &Template::new().sim("ready-after", READY_AFTER)).await?;
    let pods = shop.all_ready("web", usize::try_from(REPLICAS)?).await?;
    for worker in WITH_SHOP {
        let there = pods.iter().filter(|pod| node_of(pod) == worker).count();
        ensure!(
            there == usize::try_from(ON_EACH)?,
            "{there} pods of shop/web are on {worker}, not {ON_EACH}"
        );
    }
    shop.budget_allows("web", i32::try_from(REPLICAS)?, at_once).await?;
    Ok(pods.iter().map(uid).collect())
}

/// Returns the lowest number of Ready pods at any time.
pub fn fewest_ready(pods: &Recorder<Pod>, app: &str) -> usize {
    let mut fewest = usize::MAX;
    pods.with(|record| {
        record.replay(pods.listed(), |pods, _| {
            fewest = fewest.min(ready_pods(pods.values().map(AsRef::as_ref), app));
        });
    });
    fewest
}
