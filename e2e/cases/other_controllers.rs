//! Clusters in which another controller has a say, and which `kubectl drain` empties. A plan and the command have to finish too.
//!
//! Each situation is played three times at once, each in a namespace and on a node of its own. The log has the three times.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::operators::{Behavior, FILE_SERVER, Operator, Pool};
use harness::{
    CaseEnv, Check, Custom, Recorder, Template, TestNamespace, Webhook, cordoned, ready_pods, terminating,
    uid,
};
use k8s_openapi::api::core::v1::{Node, Pod};
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::api::{DeleteParams, ListParams};
use serde_json::{Value, json};
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout};

use super::case::{Case, shared};
use super::drain_command::{run, text};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(finishes_where_a_webhook_is_the_budget),
        shared!(finishes_where_storage_waits_for_other_pods),
        shared!(finishes_where_an_operator_needs_longer),
        shared!(finishes_beside_a_custom_daemon_set),
    ]
}

/// Who drains a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum By {
    Plan,
    Command,
    Kubectl,
}

/// One of the three plays of a situation.
struct Play {
    env: CaseEnv,
    by: By,
    namespace: TestNamespace,
    node: String,
}

impl Play {
    /// Returns the three plays.
    async fn all(env: &CaseEnv) -> Result<Vec<Self>> {
        let mut plays = Vec::new();
        for (by, name) in [(By::Plan, "plan"), (By::Command, "command"), (By::Kubectl, "kubectl")] {
            let ([node], namespace) = (env.nodes([name], 110).await?, env.another_namespace(name).await?);
            plays.push(Self { env: env.clone(), by, namespace, node });
        }
        Ok(plays)
    }

    /// Returns a template for pods that run on the node, and later on its spare node.
    fn template(&self) -> Template {
        Template::new().only_on(&[&self.node, &format!("{}-spare", self.node)])
    }

    /// Adds the spare node, and drains the other one. `timeouts` are those of a plan.
    async fn drain(&self, timeouts: Value) -> Result<()> {
        let env = &self.env;
        env.nodes([&*format!("{:?}-spare", self.by).to_lowercase()], 110).await?;
        let start = Instant::now();
        match self.by {
            By::Plan => {
                let mut spec = over(std::slice::from_ref(&self.node), "15m", "KeepCordoned");
                json_patch::merge(
                    &mut spec,
                    &json!({"timeouts": timeouts, "pace": {"awaitReplacements": false, "awaitCapacity": false}}),
                );
                env.plan("plan", spec).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
            }
            By::Command => {
                let output = run(env, &["drain", &self.node, "--timeout=5m"]).await?;
                ensure!(output.status.success(), "{}", text(&output));
            }
            By::Kubectl => {
                drop(env.installation.testbed.kubectl(&["drain", &self.node, "--timeout=5m"]).await?);
            }
        }
        eprintln!("{}: {:?} has drained its node in {:.1?}", env.name, self.by, start.elapsed());
        Ok(())
    }
}

const fn kind(group: &'static str, kind: &'static str, plural: &'static str) -> Custom {
    Custom { group, kind, plural, scaled: false }
}

/// A webhook answers 429 while a pod is missing: a plan, the command and kubectl finish, and never two pods are missing.
async fn finishes_where_a_webhook_is_the_budget(env: CaseEnv) -> Result<()> {
    futures::future::try_join_all(Play::all(&env).await?.iter().map(with_a_webhook_as_budget)).await.map(drop)
}

/// As Grafana's zone budgets: the webhook answers 429 while a pod is missing.
async fn with_a_webhook_as_budget(play: &Play) -> Result<()> {
    const PODS: usize = 5;
    let (namespace, testbed) = (&play.namespace, &play.env.installation.testbed);
    namespace.deployment("ingester", PODS.try_into()?, &play.template().sim("ready-after", "3s")).await?;
    namespace.all_ready("ingester", PODS).await?;
    let (pods, last_allowed) = (namespace.pods(), Arc::new(Mutex::new(Value::Null)));
    let decide = move |request: Value| {
        let (pods, last_allowed) = (pods.clone(), Arc::clone(&last_allowed));
        async move {
            let mut last_allowed = last_allowed.lock().await;
            let pods = pods.list(&ListParams::default()).await.map_or_default(|list| list.items);
            let staying = pods.iter().filter(|pod| pod.metadata.name.as_deref() != last_allowed.as_str());
            let is_whole = ready_pods(staying, "ingester") == PODS;
            if is_whole {
                *last_allowed = request["name"].clone();
            }
            json!({"allowed": is_whole, "status": {"code": 429, "message": "1 pod is not ready in another zone"}})
        }
    };
    let webhook = Webhook::deciding(testbed, decide).await?;
    webhook.register(testbed, &namespace.name, None).await?;
    let watched = Recorder::start(namespace.pods(), None).await?;
    play.drain(json!({})).await?;
    let mut fewest = PODS;
    watched.with(|record| {
        record.replay(watched.listed(), |pods, _| {
            fewest = fewest.min(ready_pods(pods.values().map(AsRef::as_ref), "ingester"));
        });
    });
    ensure!(fewest == PODS - 1, "{:?}: {fewest} pods were Ready for a moment", play.by);
    Webhook::unregister(play.env.client(), &namespace.name).await
}

const MANAGERS: Custom = kind("shares.example.dev", "Manager", "managers");

/// A storage pod is released only when a pod without a claim is gone: all three finish.
async fn finishes_where_storage_waits_for_other_pods(env: CaseEnv) -> Result<()> {
    MANAGERS.define(env.client()).await?;
    futures::future::try_join_all(Play::all(&env).await?.iter().map(with_a_file_server)).await?;
    MANAGERS.delete_definition(env.client()).await
}

/// As Longhorn: the storage pod is released only when a file server is gone, which has no claim.
async fn with_a_file_server(play: &Play) -> Result<()> {
    let (namespace, client) = (play.namespace.clone(), play.env.client());
    namespace.deployment(FILE_SERVER, 1, &play.template()).await?;
    namespace.all_ready(FILE_SERVER, 1).await?;
    let owner = MANAGERS.create(client.clone(), &namespace.name, "engine", json!({})).await?;
    let (template, manner) =
        (Template::new().only_on(&[&play.node]), Behavior::ReleaseNode(play.node.clone()));
    let pool = Pool { namespace, name: "engine".to_owned(), pods: 1, owner, template, manner };
    let operator = Operator::start(client, pool).await?;
    play.namespace.all_ready("engine", 1).await?;
    play.namespace.budget_allows("engine", 1, 0).await?;
    play.drain(json!({})).await?;
    operator.stop().await
}

const POOLS: Custom = kind("copies.example.dev", "Pool", "pools");

/// An operator needs a longer cordon than `timeouts.operator`: all three finish, the plan in its second try.
async fn finishes_where_an_operator_needs_longer(env: CaseEnv) -> Result<()> {
    POOLS.define(env.client()).await?;
    futures::future::try_join_all(Play::all(&env).await?.iter().map(with_a_slow_operator)).await?;
    POOLS.delete_definition(env.client()).await
}

/// The operator copies data while the node is cordoned, and begins anew after an uncordon. That takes longer than `timeouts.operator`.
async fn with_a_slow_operator(play: &Play) -> Result<()> {
    const COPYING: Duration = Duration::from_secs(11);
    let namespace = &play.namespace;
    let owner = POOLS.create(play.env.client(), &namespace.name, "data", json!({})).await?;
    let spec = json!({"minAvailable": 1, "selector": {"matchLabels": {"app": "data"}}});
    namespace
        .add::<PodDisruptionBudget>(
            json!({"metadata": {"name": "data", "ownerReferences": [owner]}, "spec": spec}),
        )
        .await?;
    namespace.stateful_set("data", 1, &play.template()).await?;
    namespace.all_ready("data", 1).await?;
    namespace.budget_allows("data", 1, 0).await?;
    let nodes = play.env.record_nodes().await?;
    let operator = async {
        loop {
            is_cordoned(&nodes, &play.node, true).await?;
            if timeout(COPYING, is_cordoned(&nodes, &play.node, false)).await.is_err() {
                namespace.budgets().delete("data", &DeleteParams::default()).await?;
                return anyhow::Ok(());
            }
        }
    };
    tokio::try_join!(operator, play.drain(json!({"operator": "8s", "node": "40s"}))).map(drop)
}

async fn is_cordoned(nodes: &Recorder<Node>, name: &str, wanted: bool) -> Result<()> {
    let found = |is_found| if is_found { Check::Found(()) } else { Check::NotYet("it is not".to_owned()) };
    let what = format!("the cordon of {name} is {wanted}");
    nodes
        .until(&what, TIMEOUT, |record| {
            found(record.now.get(name).is_some_and(|node| cordoned(node) == wanted))
        })
        .await
}

const DAEMON_SETS: Custom = kind("kruise.example.dev", "DaemonSet", "daemonsets");

/// A DaemonSet of another API group keeps a pod on the node: the plan leaves it, and both commands evict it once.
async fn finishes_beside_a_custom_daemon_set(env: CaseEnv) -> Result<()> {
    DAEMON_SETS.define(env.client()).await?;
    futures::future::try_join_all(Play::all(&env).await?.iter().map(with_a_custom_daemon_set)).await?;
    DAEMON_SETS.delete_definition(env.client()).await
}

/// As OpenKruise: the controller keeps a pod on the node, whether it is cordoned or not.
async fn with_a_custom_daemon_set(play: &Play) -> Result<()> {
    let namespace = &play.namespace;
    let owner = DAEMON_SETS.create(play.env.client(), &namespace.name, "agent", json!({})).await?;
    let template = Template::new().tolerates("node.kubernetes.io/unschedulable");
    let mut agent = template.json(&json!({"app": "agent"}), namespace.node_labels());
    let terms = json!([{"matchFields": [{"key": "metadata.name", "operator": "In", "values": [play.node]}]}]);
    let affinity = json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}});
    let more = json!({"metadata": {"generateName": "agent-", "ownerReferences": [owner]}, "spec": {"affinity": affinity}});
    json_patch::merge(&mut agent, &more);
    let first = namespace.add::<Pod>(agent.clone()).await?;
    namespace.deployment("web", 2, &play.template()).await?;
    namespace.all_ready("agent", 1).await?;
    namespace.all_ready("web", 2).await?;
    let controller = async {
        loop {
            namespace.pods_until("agent", "no pod", |pods| pods.iter().all(terminating)).await?;
            namespace.add::<Pod>(agent.clone()).await?;
        }
    };
    tokio::select! {
        failed = controller => return failed,
        drained = play.drain(json!({})) => drained?,
    }
    let evictions = play.env.audit().evictions(&namespace.name)?;
    let of_agent = evictions.iter().filter(|eviction| eviction.name.starts_with("agent-")).count();
    ensure!(of_agent == usize::from(play.by != By::Plan), "{:?}: {evictions:#?}", play.by);
    if play.by == By::Plan {
        let pods = namespace.all_ready("agent", 1).await?;
        ensure!(uid(pods.first().context("no pod")?) == uid(&first), "the pod of the DaemonSet was replaced");
    }
    Ok(())
}
