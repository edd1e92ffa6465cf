//! The upgrade of a node group: `forecast` predicts that it fails, and `unblock` gets it through. Neither needs the controller.

use anyhow::Result;
use harness::{Recorder, Template, TestNamespace, Testbed, node_of, nodes};
use k8s_openapi::api::core::v1::Pod;
use serde_json::{Map, json};

use super::commands::{self, Running};
use super::screen::{judge, say, tell};
use super::story::fewest_ready;

/// Each zone has one old node, and gets one new node.
const ZONES: [&str; 2] = ["eu-west-1a", "eu-west-1b"];
const OLD_NODES: [&str; 2] = ["ip-10-0-1-10", "ip-10-0-2-10"];
const NEW_NODES: [&str; 2] = ["ip-10-0-1-20", "ip-10-0-2-20"];
pub const NAMESPACE: &str = "payments";
const APP: &str = "api";
/// One pod for each old node, and the PDB requires them all.
const REPLICAS: usize = OLD_NODES.len();

const PREDICTED: &str = "the forecast says that the upgrade fails, and that it succeeds with unblock";
const UPGRADED: &str =
    "both nodes were replaced, always with both replicas Ready, and no Deployment or PDB was changed";

/// Nodes with the label of EKS, and a workload whose PDB allows no eviction.
pub struct NodeGroup<'a> {
    testbed: &'a Testbed,
    namespace: TestNamespace,
    pods: Recorder<Pod>,
}

impl<'a> NodeGroup<'a> {
    /// Creates the old nodes and the workload.
    pub async fn load(testbed: &'a Testbed) -> Result<Self> {
        let told = format!("{REPLICAS} replicas, minAvailable: {REPLICAS}");
        tell(&format!("{NAMESPACE}/{APP}"), "node group general", &told);
        add_nodes(testbed, OLD_NODES).await?;
        let namespace = TestNamespace::create(testbed.client(), NAMESPACE, Map::new()).await?;
        namespace.budget(APP, &[APP], json!({"minAvailable": REPLICAS})).await?;
        let template = Template::new().apart().sim("ready-after", "2s");
        namespace.deployment(APP, u32::try_from(REPLICAS)?, &template).await?;
        namespace.all_ready(APP, REPLICAS).await?;
        namespace.budget_allows(APP, i32::try_from(REPLICAS)?, 0).await?;
        let pods = Recorder::start(namespace.pods(), None).await?;
        Ok(Self { testbed, namespace, pods })
    }

    /// Shows the forecast. Returns whether it has the expected verdict.
    pub async fn forecast(&self) -> Result<bool> {
        let printed = commands::plugin(self.testbed, "forecast", 3).await?;
        let missing = ["fails at the first node", "succeeds with unblock", "PDB payments/api"]
            .into_iter()
            .filter(|part| !printed.contains(part));
        let wrong: Vec<String> = missing.map(|part| format!("it does not say \"{part}\"")).collect();
        Ok(judge(PREDICTED, &wrong))
    }

    /// Follows the steps that AWS documents, without their pauses. Returns whether the workload came through untouched.
    pub async fn upgrade(&self) -> Result<bool> {
        let specs = self.specs().await?;
        say!("  EKS adds a new node in each zone, and cordons the old nodes");
        add_nodes(self.testbed, NEW_NODES).await?;
        let [first, second] = OLD_NODES;
        self.testbed.kubectl(&["cordon", first, second]).await?;
        let mut drain = self.drain(first)?;
        drain.says("would violate the pod's disruption budget").await?;
        say!(
            "  The upgrade is stuck, as predicted. After 15 minutes, EKS would fail with PodEvictionFailure.\n"
        );

        let mut unblock = Running::start(self.testbed, "unblock", "drainplan unblock --yes")?;
        unblock.says("Press Ctrl-C").await?;
        let rest = async {
            drain.succeeds().await?;
            self.delete(first).await?;
            self.drain(second)?.succeeds().await?;
            self.delete(second).await
        };
        unblock.during(rest).await?;
        unblock.interrupt().await?;

        let mut wrong = Vec::new();
        let pods = self.namespace.all_ready(APP, REPLICAS).await?;
        let left = pods.iter().map(node_of).filter(|node| !NEW_NODES.contains(node));
        wrong.extend(left.map(|node| format!("a pod is on {node}")));
        let fewest = fewest_ready(&self.pods, APP);
        if fewest < REPLICAS {
            wrong.push(format!("only {fewest} of {REPLICAS} pods were Ready"));
        }
        if self.specs().await? != specs {
            wrong.push("the Deployment or its PDB has changed".to_owned());
        }
        Ok(judge(UPGRADED, &wrong))
    }

    /// Deletes the workload and the nodes, which would give the pods of later stages room.
    pub async fn remove(self) -> Result<()> {
        self.testbed
            .kubectl(&["delete", "pdb,deployment", APP, "-n", NAMESPACE, "--cascade=foreground"])
            .await?;
        self.testbed.kubectl(&[&["delete", "node"], &NEW_NODES[..]].concat()).await.map(drop)
    }

    fn drain(&self, node: &str) -> Result<Running> {
        Running::start(self.testbed, "drain", &format!("drain {node}"))
    }

    async fn delete(&self, node: &str) -> Result<()> {
        say!("  EKS deletes the old node {node}");
        self.testbed.kubectl(&["delete", "node", node]).await.map(drop)
    }

    /// Returns the generations and the specs of the Deployment and the PDB.
    async fn specs(&self) -> Result<String> {
        let fields = "--output=jsonpath={.items[*].metadata.generation} {.items[*].spec}";
        self.testbed.kubectl(&["get", "deployment,pdb", "-n", NAMESPACE, fields]).await
    }
}

async fn add_nodes(testbed: &Testbed, names: [&str; 2]) -> Result<()> {
    for (name, zone) in names.into_iter().zip(ZONES) {
        let labels = [("eks.amazonaws.com/nodegroup", "general"), ("topology.kubernetes.io/zone", zone)];
        let labels = labels.into_iter().map(|(key, value)| (key.to_owned(), json!(value))).collect();
        nodes::create(testbed.client(), &[name.to_owned()], &labels, 110).await?;
    }
    Ok(())
}
