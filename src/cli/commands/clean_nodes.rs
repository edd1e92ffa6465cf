//! `kubectl drainplan clean-nodes`: removes all that drainplan has left on the nodes, after drainplan itself was removed.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, bail, ensure};
use drainplan_model::api::names;
use drainplan_model::api::words::{count, list};
use k8s_openapi::api::core::v1::{Node, Pod, Taint};
use kube::api::{ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde::Serialize;
use serde_json::{Value, json};

use crate::cli::args::{CleanNodes, Global};
use crate::cli::read::live::{Live, USER_AGENT};
use crate::cli::read::request_errors;
use crate::cli::read::source::Source;
use crate::cli::terminal::output::{Exit, Outcome, confirm, say};
use crate::cli::terminal::screen::Spinner;
use crate::cli::terminal::table::{self, paragraph};
use crate::controller::command::unblock::hand_back_all;

/// The labels of the pods that write to nodes.
const PROGRAMS: &str = "app.kubernetes.io/name=drainplan";
/// The marks of other programs that a plan may have set.
const MARKS: [&str; 4] =
    [names::SCALE_DOWN_DISABLED, names::DO_NOT_DISRUPT, names::NO_REMEDIATION, names::NO_LOAD_BALANCERS];
/// How often a node is read again that somebody else has changed meanwhile.
const ATTEMPTS: usize = 5;

/// What a node has of drainplan. Scripts read its JSON, so its keys stay.
#[derive(Serialize)]
struct Remains {
    name: String,
    labels: Vec<String>,
    annotations: Vec<String>,
    taints: Vec<String>,
    conditions: Vec<String>,
    /// Only a person knows whether the machine can take pods, so a cordon stays.
    cordoned: bool,
}

impl Remains {
    fn on(node: &Node) -> Self {
        let conditions = node.status.iter().flat_map(|status| status.conditions.iter().flatten());
        let conditions =
            conditions.filter(|condition| condition.reason.as_deref() == Some(names::CONDITION_REASON));
        Self {
            name: node.name_any(),
            labels: our_keys(node, node.labels()),
            annotations: our_keys(node, node.annotations()),
            taints: taints(node)
                .map(|taint| taint.key.clone())
                .filter(|key| key.starts_with(names::PREFIX))
                .collect(),
            conditions: conditions.map(|condition| condition.type_.clone()).collect(),
            cordoned: node.spec.as_ref().is_some_and(|spec| spec.unschedulable == Some(true)),
        }
    }

    fn keys(&self) -> impl Iterator<Item = &str> {
        [&self.labels, &self.annotations, &self.taints, &self.conditions]
            .into_iter()
            .flatten()
            .map(String::as_str)
    }
}

fn taints(node: &Node) -> impl Iterator<Item = &Taint> {
    node.spec.iter().flat_map(|spec| spec.taints.iter().flatten())
}

fn our_keys(node: &Node, all: &BTreeMap<String, String>) -> Vec<String> {
    let listed: Vec<&str> =
        node.annotations().get(names::MARKS).map_or("", String::as_str).split(',').collect();
    let mut keys = Vec::new();
    for (key, value) in all {
        let is_hold = key == names::DO_NOT_DISRUPT && node.annotations().contains_key(names::HELD_BY);
        let is_our_mark =
            MARKS.contains(&key.as_str()) && (listed.contains(&key.as_str()) || is_hold) && value == "true";
        if is_our_mark || key.starts_with(names::PREFIX) {
            keys.push(key.clone());
        }
    }
    keys
}

pub async fn run(global: &Global, arguments: &CleanNodes) -> anyhow::Result<Outcome> {
    let source = Source::open(global).await?;
    let Source::Live(live) = &source else { bail!("clean-nodes needs a cluster: remove --from") };
    say(global.output, &live.context_line());
    if arguments.dry_run {
        say(
            global.output,
            "Without --dry-run, the command cleans no node while plans exist, or while the controller or an agent runs.\n",
        );
    } else {
        let plans = source
            .plans()
            .await?
            .context("you may not list DrainPlans, so it is not known whether one is at work")?;
        ensure!(
            plans.is_empty(),
            "plans need their marks on the nodes; delete them first: kubectl delete drainplans --all"
        );
        let pods = Api::<Pod>::all(live.reader())
            .list_metadata(&ListParams::default().labels(PROGRAMS).fields("status.phase=Running"))
            .await;
        let pods = pods.map_err(|error| request_errors::listing("pods", live.server(), error))?;
        if let Some(pod) = pods.iter().find(|pod| pod.metadata.deletion_timestamp.is_none()) {
            bail!(
                "pod {}/{} still uses these marks; uninstall drainplan first",
                pod.namespace().unwrap_or_default(),
                pod.name_any()
            );
        }
    }
    let api = Api::<Node>::all(live.reader());
    let nodes = api
        .list(&ListParams::default())
        .await
        .map_err(|error| request_errors::listing("nodes", live.server(), error))?;
    let all: Vec<Remains> =
        nodes.iter().map(Remains::on).filter(|remains| remains.keys().next().is_some()).collect();
    let moved = moved_pods(live).await?;
    let report = json!({"nodes": all, "movedPods": moved});
    if !moved.is_empty() {
        let found = format!("{} outside of a ReplicaSet: {}.", count(moved.len(), "moved pod"), list(&moved));
        say(global.output, &paragraph(&found, table::width()));
        if !arguments.dry_run
            && (arguments.yes || confirm("Hand them back? Each ReplicaSet then deletes its surplus pods.")?)
        {
            let _spinner = Spinner::start("handing the pods back");
            Box::pin(hand_back_all(live.target(), USER_AGENT)).await?;
            say(global.output, &format!("Handed {} back.\n", count(moved.len(), "pod")));
        }
    }
    if all.is_empty() {
        return Outcome::of(global.output, &report, Exit::Success, || {
            "The nodes have nothing of drainplan.\n".to_owned()
        });
    }
    let keys: BTreeSet<&str> = all.iter().flat_map(Remains::keys).collect();
    let found = format!(
        "Labels, annotations, taints and conditions on {}: {}.",
        count(all.len(), "node"),
        Vec::from_iter(keys).join(", ")
    );
    say(global.output, &paragraph(&found, table::width()));
    if arguments.dry_run
        || !(arguments.yes || confirm("Remove them, with the record of each node's maintenance?")?)
    {
        return Outcome::of(global.output, &report, Exit::Success, || "Nothing was changed.\n".to_owned());
    }
    let spinner = Spinner::start("cleaning the nodes");
    for Remains { name, .. } in &all {
        spinner.say(&format!("cleaning node {name}"));
        clean(&api, name)
            .await
            .with_context(|| format!("cannot clean node {name}; you can repeat the command"))?;
    }
    Outcome::of(global.output, &report, Exit::Success, || summary(&all))
}

/// Returns the pods that have left their ReplicaSet.
async fn moved_pods(live: &Live) -> anyhow::Result<Vec<String>> {
    let without_hash = ListParams::default().labels(&format!("!{}", names::TEMPLATE_HASH));
    let pods = Api::<Pod>::all(live.reader()).list_metadata(&without_hash).await;
    let pods = pods.map_err(|error| request_errors::listing("pods", live.server(), error))?;
    let moved = pods.iter().filter(|pod| {
        pod.annotations().contains_key(names::MOVE) && pod.metadata.deletion_timestamp.is_none()
    });
    Ok(moved.map(|pod| format!("{}/{}", pod.namespace().unwrap_or_default(), pod.name_any())).collect())
}

fn summary(all: &[Remains]) -> String {
    let mut text = format!("Cleaned {}.", count(all.len(), "node"));
    let cordoned: Vec<&String> =
        all.iter().filter(|remains| remains.cordoned).map(|remains| &remains.name).collect();
    if !cordoned.is_empty() {
        text.extend([
            " Still cordoned: ",
            &list(&cordoned),
            ". When such a machine is healthy, run kubectl uncordon NODE.",
        ]);
    }
    paragraph(&text, table::width())
}

async fn clean(api: &Api<Node>, name: &str) -> anyhow::Result<()> {
    let params =
        PatchParams { field_manager: Some(names::COMMAND_FIELD_MANAGER.into()), ..PatchParams::default() };
    for _ in 0..ATTEMPTS {
        let Some(node) = api.get_opt(name).await? else { return Ok(()) };
        let remains = Remains::on(&node);
        let other_taints: Vec<&Taint> =
            taints(&node).filter(|taint| !remains.taints.contains(&taint.key)).collect();
        let patch = json!({
            "metadata": {"resourceVersion": node.resource_version(), "labels": nulls(&remains.labels), "annotations": nulls(&remains.annotations)},
            "spec": {"taints": other_taints},
        });
        match api.patch(name, &params, &Patch::Merge(patch)).await {
            Err(kube::Error::Api(status)) if status.code == 409 => continue,
            result => result?,
        };
        if !remains.conditions.is_empty() {
            let conditions: Value =
                remains.conditions.iter().map(|kind| json!({"type": kind, "$patch": "delete"})).collect();
            api.patch_status(name, &params, &Patch::Strategic(json!({"status": {"conditions": conditions}})))
                .await?;
        }
        return Ok(());
    }
    bail!("another program keeps changing it")
}

fn nulls(keys: &[String]) -> Value {
    keys.iter().map(|key| (key, Value::Null)).collect()
}
