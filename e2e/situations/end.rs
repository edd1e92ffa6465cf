//! Runs a plan over the nodes of a situation, and records everything until its end.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::Context as _;
use drainplan_model::api::{DrainPlanStatus, PlanPhase};
use harness::{Check, PlanRun, Recorder, Request, TIMEOUT, cordoned, describe_status, uid};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::api::ListParams;
use kube::{Api, ResourceExt};
use serde_json::{Map, Value, json};

use super::ended::{self, Ended, Said};
use super::expect::{End, Expected};
use super::steps;
use super::world::{World, node_of};

/// Timeout for a plan.
const PLAN_TIMEOUT: Duration = Duration::from_mins(10);
/// A `timeouts.node` that no plan of a situation reaches.
const LONG: &str = "15m";

/// Returns the spec: the defaults in the README of the situations, changed by the situation. A plan that must complete has more
/// time, because the disruption controller may count a replaced StatefulSet pod as evicted for two minutes.
/// A plan that must touch no node has less: it only waits for its deadline.
pub fn spec(nodes: &[String], plan: &Map<String, Value>, during: &[String], end: &End) -> Value {
    let is_untouched = |node| end.nodes.get(node).is_some_and(|node| node.touched == Some(false));
    let timeout = match end.plan {
        Some(PlanPhase::Completed) => LONG,
        _ if during.is_empty() && nodes.iter().all(is_untouched) => "10s",
        _ => "30s",
    };
    let mut spec = json!({
        "nodes": {"names": nodes},
        "timeouts": {"node": timeout},
        "afterDrain": {"waitFor": "Nothing", "then": "Uncordon"},
    });
    merge(&mut spec, &Value::Object(plan.clone()));
    spec
}

fn merge(into: &mut Value, from: &Value) {
    match (into, from) {
        (Value::Object(into), Value::Object(from)) => {
            for (key, value) in from {
                merge(into.entry(key).or_insert(Value::Null), value);
            }
        }
        (into, from) => *into = from.clone(),
    }
}

/// Creates the plan, runs the steps, and waits for its end. Returns how it ended.
pub async fn play(
    world: &mut World<'_>,
    expect: &Expected,
    plan: &Map<String, Value>,
    during: &[String],
    end: &End,
) -> anyhow::Result<Ended> {
    let client = world.plane.testbed().client();
    let pods = Recorder::<Pod>::start(Api::all(client.clone()), None).await?;
    let nodes = Recorder::<Node>::start(Api::all(client.clone()), None).await?;
    let on_node = |pod: &Pod| node_of(pod).is_some_and(|node| expect.nodes.contains(node));
    let there: Vec<Pod> = pods
        .with(|record| record.now.values().filter(|pod| on_node(pod)).map(|pod| Pod::clone(pod)).collect());

    let began = Timestamp::now();
    let mut spec = spec(&expect.nodes, plan, during, end);
    let timeouts = json!({"timeouts": spec["timeouts"]});
    let is_postponed = end.plan == Some(PlanPhase::Failed) && !plan.contains_key("timeouts");
    if is_postponed {
        spec["timeouts"]["node"] = json!(LONG);
    }
    let run = PlanRun::create(client.clone(), &expect.id.to_lowercase(), spec).await?;
    if !during.is_empty() {
        let judged = |status: &DrainPlanStatus| {
            if status.nodes.is_empty() { Check::NotYet(describe_status(status)) } else { Check::Found(()) }
        };
        run.until("has judged the nodes", PLAN_TIMEOUT, judged).await.with_context(|| log(world))?;
        steps::run(world, during).await.context("while the plan runs")?;
    }
    if is_postponed {
        is_stuck(&run, &pods, &there, end).await.with_context(|| log(world))?;
        run.change(timeouts).await?;
    }
    let ends = |status: &DrainPlanStatus| match &status.finished_at {
        Some(_) => Check::Found(status.clone()),
        None => Check::NotYet(describe_status(status)),
    };
    let status = run.until("ends", PLAN_TIMEOUT, ends).await.with_context(|| log(world))?;
    run.holds_nothing(TIMEOUT).await.with_context(|| log(world))?;

    let now = Api::<Pod>::all(client.clone()).list(&ListParams::default()).await?;
    let uids: BTreeSet<String> = now.items.iter().map(uid).collect();
    let namespaces: BTreeSet<String> = there.iter().filter_map(ResourceExt::namespace).collect();
    let ours =
        world.plane.audit().requests(|request| request.received >= began && request.is_from_controller())?;
    let mut ended_nodes = BTreeMap::new();
    for name in &expect.nodes {
        let node = Api::<Node>::all(client.clone()).get_opt(name).await?;
        let phase = status.nodes.iter().find(|node| node.name == *name).map(|node| node.phase);
        let of_node = there.iter().filter(|pod| node_of(pod) == Some(name));
        let touched = touched(&nodes, name, &of_node.collect::<Vec<_>>(), &ours);
        let cordoned = node.as_ref().map(cordoned);
        ended_nodes.insert(name.clone(), ended::Node { phase, cordoned, touched });
    }
    let names: BTreeSet<String> = pods.with(|record| {
        let seen = record.events.iter().map(|seen| &seen.object);
        let seen = seen.filter(|pod| pod.namespace().is_some_and(|it| namespaces.contains(&it)));
        seen.map(|pod| pod.name_any()).collect()
    });
    let allowed = plan.get("pods").and_then(|pods| pods.get("gracePeriodSeconds"));
    let mut broken = improper(&ours, allowed, |uid| {
        pods.with(|record| {
            let mut seen = record.events.iter().map(|seen| &seen.object);
            seen.any(|pod| pod.metadata.uid.as_deref() == Some(uid) && on_node(pod))
        })
    });
    broken.extend(unseen(&status, &nodes, &ours));
    let at_rest = |pod: &Pod| ended::Pod { name: pod.name_any(), gone: !uids.contains(&uid(pod)) };
    Ok(Ended {
        plan: status.phase,
        nodes: ended_nodes,
        pods: there.iter().map(at_rest).collect(),
        said: said(&run.statuses()),
        names: names.into_iter().collect(),
        evictions: ours.iter().filter(|request| request.is_eviction() && request.code == 201).count(),
        broken,
        description: describe_status(&status),
    })
}

/// Waits until a plan that must fail lacks only its deadline: it has shown the expected reasons, and moved the expected pods.
async fn is_stuck(run: &PlanRun, pods: &Recorder<Pod>, there: &[Pod], end: &End) -> anyhow::Result<()> {
    for reason in end.reasons.as_deref().unwrap_or_default() {
        run.shows_waiting(reason, TIMEOUT, |_, pod| pod.reason == *reason).await?;
    }
    let expected = i32::try_from(end.evictions.unwrap_or(0))?;
    let has_evicted =
        |status: &DrainPlanStatus| status.pod_counts.as_ref().map_or(0, |counts| counts.evicted) >= expected;
    run.shows(&format!("{expected} evicted pods"), TIMEOUT, has_evicted).await?;
    let moves = |pod: &&Pod| {
        ended::entry_of(end, &pod.name_any())
            .is_some_and(|entry| end.moved.iter().flatten().any(|moved| moved == entry))
    };
    let moved: BTreeSet<String> = there.iter().filter(moves).map(uid).collect();
    pods.until("the moved pods are gone", TIMEOUT, |record| {
        match record.now.values().find(|pod| moved.contains(&uid(&***pod))) {
            Some(pod) => Check::NotYet(format!("{} exists", pod.name_any())),
            None => Check::Found(()),
        }
    })
    .await
}

/// Returns every message about a waiting pod once.
fn said(statuses: &[DrainPlanStatus]) -> Vec<Said> {
    let waiting = statuses.iter().flat_map(|status| &status.nodes).flat_map(|node| &node.waiting);
    let all: BTreeSet<(&str, &str, &str)> =
        waiting.map(|pod| (pod.pod.as_str(), pod.reason.as_str(), pod.message.as_str())).collect();
    let owned = |(pod, reason, message): (&str, &str, &str)| Said {
        pod: pod.to_owned(),
        reason: reason.to_owned(),
        message: message.to_owned(),
    };
    all.into_iter().map(owned).collect()
}

/// Returns wrong evictions: without the pod's uid, sent twice, for a pod on another node, or with another grace period
/// than the plan's.
fn improper(ours: &[Request], grace: Option<&Value>, on_nodes: impl Fn(&str) -> bool) -> Vec<String> {
    let mut accepted = BTreeSet::new();
    let mut wrong = Vec::new();
    for request in ours.iter().filter(|request| request.is_eviction()) {
        let uid = request.precondition();
        let asked = request.body.pointer("/deleteOptions/gracePeriodSeconds").filter(|it| !it.is_null());
        let flaw = match uid {
            None => Some("without a uid"),
            Some(uid) if !on_nodes(uid) => Some("of a pod on no node of the plan"),
            Some(uid) if request.code == 201 && !accepted.insert(uid) => Some("accepted a second time"),
            Some(_) if asked != grace => Some("with another grace period"),
            Some(_) => None,
        };
        wrong.extend(flaw.map(|flaw| format!("an eviction {flaw}: {}", request.line())));
    }
    wrong
}

/// Returns started nodes that neither the watch nor the audit log shows as touched. If these records had gaps, they
/// could not prove that other nodes were left alone.
fn unseen(status: &DrainPlanStatus, watched: &Recorder<Node>, ours: &[Request]) -> Vec<String> {
    let started = status.nodes.iter().filter(|node| node.started_at.is_some());
    let unseen = started.filter(|node| {
        let on = watched.with(|record| {
            let mut of_node = record.events.iter().map(|seen| &seen.object);
            of_node.any(|seen| seen.name_any() == node.name && cordoned(seen))
        });
        !on || !ours.iter().any(|request| writes(request, &node.name))
    });
    unseen.map(|node| format!("{} was started, and was not seen being cordoned", node.name)).collect()
}

/// Returns everything that was done to a node: cordons, writes, and evictions of its pods. The watch shows cordons by
/// anybody; the audit log shows all requests of the controller, including refused ones.
fn touched(watched: &Recorder<Node>, name: &str, pods: &[&Pod], ours: &[Request]) -> Vec<String> {
    let mut all: Vec<String> = watched.with(|record| {
        let of_node = record.events.iter().filter(|seen| seen.object.name_any() == name);
        let states: Vec<bool> = of_node.map(|seen| cordoned(&seen.object)).collect();
        let became = states.windows(2).any(|pair| matches!(pair, [false, true]));
        became.then(|| "it was cordoned".to_owned()).into_iter().collect()
    });
    let uids: BTreeSet<String> = pods.iter().map(|pod| uid(*pod)).collect();
    let evicts = |request: &Request| {
        request.is_eviction() && request.precondition().is_some_and(|uid| uids.contains(uid))
    };
    let done = ours.iter().filter(|request| writes(request, name) || evicts(request));
    all.extend(done.map(Request::line));
    all
}

/// Whether a request changes the node.
fn writes(request: &Request, node: &str) -> bool {
    let changes = ["create", "update", "patch", "delete"].contains(&request.verb.as_str());
    changes && request.resource == "nodes" && request.name == node
}

fn log(world: &World<'_>) -> String {
    format!("the end of the controller's log:\n{}", world.plane.controller().log_tail(30))
}
