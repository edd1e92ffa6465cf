//! The flags of `kubectl drain`, on nodes with a pod of each kind.

use With::{Cordon, Endless, Held, Nothing, Returning, Stuck, TwoBudgets};
use anyhow::Result;
use futures::FutureExt as _;
use harness::{CaseEnv, Template, is_ready, node_of, terminating};
use k8s_openapi::api::core::v1::Pod;
use kube::api::DeleteParams;
use serde_json::json;

use super::twin::Ends::{self, Fails, FailsUntouched, Succeeds};
use super::twin::{Twin, all, compare};
use crate::cases::fleet::label;

/// What else is the case on the nodes of a row.
#[derive(Clone, Copy, PartialEq, Eq)]
enum With {
    Nothing,
    /// The node is cordoned already.
    Cordon,
    /// A budget allows no eviction of the managed pod.
    Held,
    /// Two budgets select the managed pod.
    TwoBudgets,
    /// The managed pod tolerates the cordon, and fits no other node.
    Returning,
    /// A finalizer keeps a terminating pod.
    Stuck,
    /// The pod without a controller never ends.
    Endless,
}

/// `ALL` stands for the three flags that allow the eviction of all pods. Each node has the label `twin=NODE`.
const ROWS: &[(&str, With, Ends)] = &[
    ("NODE", Nothing, FailsUntouched),
    ("NODE --ignore-daemonsets", Nothing, FailsUntouched),
    ("NODE --ignore-daemonsets --force", Nothing, FailsUntouched),
    ("NODE ALL", Nothing, Succeeds),
    ("ALL NODE NODE", Cordon, Succeeds),
    ("node/NODE ALL", Nothing, Succeeds),
    ("NODE absent ALL", Nothing, Fails),
    ("pod/NODE ALL", Nothing, Fails),
    ("ALL", Nothing, Fails),
    ("NODE ALL --no-such-flag", Nothing, Fails),
    // Go's spellings.
    ("NODE --ignore-daemonsets=1 --force=T --delete-emptydir-data=True", Nothing, Succeeds),
    ("NODE ALL --force=false", Nothing, FailsUntouched),
    ("NODE --force=0 ALL --timeout=1ms --timeout=5m", Nothing, Succeeds),
    ("NODE ALL --force=yes", Nothing, Fails),
    ("NODE --ignore_daemonsets --force --delete_emptydir_data", Nothing, Succeeds),
    ("NODE ALL --selector= --pod-selector= --context= --namespace= --as= --kubeconfig=", Nothing, Succeeds),
    (
        "NODE ALL -n other --chunk-size=1 -v=2 --cache-dir=cache --disable-compression --match-server-version=false",
        Nothing,
        Succeeds,
    ),
    // Selectors.
    ("-l twin=NODE ALL", Nothing, Succeeds),
    ("--selector=twin·in·(NODE,other) ALL", Nothing, Succeeds),
    ("-l twin=none ALL", Nothing, Succeeds),
    ("NODE -l twin=NODE ALL", Nothing, Fails),
    ("NODE --pod-selector=kind=managed", Nothing, Succeeds),
    ("NODE ALL --pod-selector=kind·in·(managed,lone),kind!=lone", Nothing, Succeeds),
    ("NODE ALL --pod-selector=kind·near·lone", Nothing, Fails),
    // Times.
    ("NODE ALL --grace-period=1", Nothing, Succeeds),
    ("NODE ALL --grace-period 0", Nothing, Succeeds),
    ("NODE ALL --grace-period -5 --timeout 1.5h", Nothing, Succeeds),
    ("NODE ALL --timeout=300", Nothing, Fails),
    ("NODE ALL --timeout=15s", Held, Fails),
    ("NODE ALL --timeout=15s", Stuck, Fails),
    ("NODE ALL --skip-wait-for-delete-timeout=1", Stuck, Succeeds),
    ("NODE ALL --skip-wait-for-delete-timeout=20 --grace-period=1", Endless, Succeeds),
    // Dry runs.
    ("NODE ALL --dry-run=client", Nothing, Succeeds),
    ("NODE ALL --dry-run=server", Nothing, Succeeds),
    ("NODE ALL --dry-run=none", Nothing, Succeeds),
    ("NODE ALL --dry-run=perhaps", Nothing, Fails),
    // Budgets, and pods that come back.
    ("NODE ALL --disable-eviction", Held, Succeeds),
    ("NODE ALL --disable-eviction --dry-run=client", Held, Succeeds),
    ("NODE ALL --disable-eviction=false --timeout=15s", Held, Fails),
    ("NODE ALL", TwoBudgets, Fails),
    ("NODE ALL", Returning, Succeeds),
];

/// Two nodes with the same pods for each of 41 command lines, one for `kubectl drain` and one for `kubectl drainplan drain`: exit state,
/// cordon, pods left and the lines for scripts are the same.
pub async fn drains_as_kubectl_drain_does(env: CaseEnv) -> Result<()> {
    env.namespace.daemon_set("agent", &Template::new().label("kind", "daemon")).await?;
    let mut rows = Vec::new();
    for (row, (line, with, ends)) in ROWS.iter().copied().enumerate() {
        rows.push((line.to_owned(), play(&env, row, line, with, ends).boxed()));
    }
    all(rows).await
}

async fn play(env: &CaseEnv, row: usize, line: &str, with: With, ends: Ends) -> Result<()> {
    let line = line.replace("ALL", "--ignore-daemonsets --force --delete-emptydir-data");
    let twins = Twin::pair(env, row, &line).await?;
    tokio::try_join!(fill(env, &twins[0].node, with), fill(env, &twins[1].node, with))?;
    compare(env, &twins, ends).await
}

/// Creates one pod of each kind on a node.
async fn fill(env: &CaseEnv, node: &str, with: With) -> Result<()> {
    let namespace = &env.namespace;
    let on = |kind: &str| Template::new().only_on(&[node]).label("kind", kind);
    let name = |kind: &str| format!("{kind}-{node}");
    label(env, node, "twin", Some(node)).await?;
    let managed = if with == Returning {
        on("managed").tolerates("node.kubernetes.io/unschedulable")
    } else {
        on("managed")
    };
    namespace.deployment(&name("managed"), 1, &managed).await?;
    let lone = if with == Endless { on("lone").sim("terminate", "never") } else { on("lone") };
    namespace.pod(&name("lone"), &lone).await?;
    namespace.pod(&name("data"), &on("data").empty_dir("cache")).await?;
    namespace.pod(&name("finished"), &on("finished").never_restarted().sim("complete-after", "0s")).await?;
    for kind in ["managed", "lone", "data"] {
        namespace.all_ready(&name(kind), 1).await?;
    }
    let has_finished =
        |pod: &Pod| pod.status.as_ref().is_some_and(|status| status.phase.as_deref() == Some("Succeeded"));
    namespace.pods_until(&name("finished"), "finished", |pods| pods.iter().any(has_finished)).await?;
    namespace
        .pods_until("agent", "a pod on the node", |pods| {
            pods.iter().any(|pod| node_of(pod) == node && is_ready(pod))
        })
        .await?;
    match with {
        Cordon => env.set_cordon(node, true).await?,
        Held | TwoBudgets => {
            if with == TwoBudgets {
                namespace.budget(&name("second"), &[&name("managed")], json!({"maxUnavailable": 1})).await?;
            }
            namespace.budget(&name("managed"), &[&name("managed")], json!({"maxUnavailable": 0})).await?;
            namespace.budget_allows(&name("managed"), 1, 0).await?;
        }
        Stuck => {
            namespace.pod(&name("stuck"), &on("stuck").finalizer("example.dev/keep")).await?;
            namespace.all_ready(&name("stuck"), 1).await?;
            namespace.pods().delete(&name("stuck"), &DeleteParams::default().grace_period(0)).await?;
            namespace.pods_until(&name("stuck"), "terminating", |pods| pods.iter().any(terminating)).await?;
        }
        Nothing | Returning | Endless => {}
    }
    Ok(())
}
