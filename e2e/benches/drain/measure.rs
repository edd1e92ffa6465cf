//! Duration and requests of a drain, from the server's audit log.

use std::collections::{BTreeMap, HashMap};

use anyhow::{Context as _, Result, ensure};
use harness::{Audit, Record, Request, node_of, uid};
use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use serde_json::Value;

use super::contender::Contender;
use super::workload::{SPACE, Workload};

/// One drain.
pub struct Measured {
    /// Seconds from the first request to the last response.
    pub wall: f64,
    pub accepted: usize,
    pub refused: usize,
    /// Accepted evictions per pod that was on the targets.
    pub per_pod: f64,
    /// Number of requests by verb.
    pub requests: BTreeMap<String, usize>,
    /// Reactions to budgets that allow an eviction again.
    pub reactions: Vec<Reaction>,
    /// How long the API server needed to write the status of a budget, each time, in milliseconds.
    pub writes: Vec<f64>,
}

/// The time from a status that allows an eviction to that eviction.
pub struct Reaction {
    /// Milliseconds from the server's response to the write of that status, until the server received the eviction.
    pub took: f64,
    /// The same since the request of that write, so including the time of the write.
    pub since_asked: f64,
    pub budget: String,
    /// Seconds since the start of the drain.
    pub at: f64,
}

/// A pod that was on a target.
struct Place {
    name: String,
    app: String,
    node: String,
    created: Timestamp,
}

/// Measures a drain that started at `began`. `pods` has all events of the pods since before that.
pub fn measure(
    contender: Contender,
    workload: &Workload,
    audit: &Audit,
    began: Timestamp,
    pods: &Record<Pod>,
) -> Result<Measured> {
    let all = audit.requests(|request| request.answered >= began)?;
    let ours: Vec<&Request> =
        all.iter().filter(|request| request.agent.starts_with(contender.agent())).collect();
    let (start, end) = span(contender, &all, &ours)?;
    let within = |request: &&Request| request.received >= start && request.received <= end;
    let evictions: Vec<&Request> = ours.iter().filter(|request| request.is_eviction()).copied().collect();
    let accepted = evictions.iter().filter(|request| request.code == 201).count();
    ensure_empty(workload, pods)?;
    let mut requests = BTreeMap::new();
    for request in ours.iter().copied().filter(within) {
        *requests.entry(request.verb.clone()).or_default() += 1;
    }
    let by_server =
        |it: &&Request| it.agent.starts_with("kube-controller-manager") && it.room_written().is_some();
    let writes = all.iter().filter(within).filter(by_server);
    Ok(Measured {
        writes: writes.map(|it| it.answered.duration_since(it.received).as_secs_f64() * 1000.0).collect(),
        wall: end.duration_since(start).as_secs_f64(),
        accepted,
        refused: evictions.len() - accepted,
        per_pod: ratio(accepted, usize::try_from(workload.pods())?),
        requests,
        reactions: reactions(workload, &all, &evictions, pods, start),
    })
}

/// Returns the start and end of a drain. With a command: its first request and its last response. With a plan: its
/// creation and the write of its last status.
fn span(contender: Contender, all: &[Request], ours: &[&Request]) -> Result<(Timestamp, Timestamp)> {
    match contender {
        Contender::KubectlEach | Contender::KubectlAll | Contender::Command => {
            let first = ours.iter().map(|request| request.received).min();
            let last = ours.iter().map(|request| request.answered).max();
            Ok((
                first.context("the command has sent no request")?,
                last.context("the command has sent no request")?,
            ))
        }
        Contender::PlanEach | Contender::PlanAll => {
            let of_plans = |request: &&Request| request.resource == "drainplans";
            let created =
                all.iter().filter(of_plans).find(|request| request.verb == "create" && request.code == 201);
            let written = ours.iter().copied().filter(of_plans);
            let ended =
                written.filter(|it| it.subresource == "status" && it.code == 200).map(|it| it.answered).max();
            let created = created.context("the plan's creation is not in the audit log")?;
            Ok((created.received, ended.context("the plan's end is not in the audit log")?))
        }
    }
}

/// Fails when a pod is left on a target.
fn ensure_empty(workload: &Workload, pods: &Record<Pod>) -> Result<()> {
    let targets = workload.target_names();
    let left = pods.now.values().filter(|pod| targets.iter().any(|target| target == node_of(pod)));
    let left: Vec<String> = left.map(|pod| format!("{} on {}", pod.name_any(), node_of(pod))).collect();
    ensure!(left.is_empty(), "it says that it is done, and these pods are left: {left:?}");
    Ok(())
}

/// Finds each write of a status that allows an eviction while a pod of the budget waits on a node in progress, and the
/// next eviction of such a pod.
fn reactions(
    workload: &Workload,
    all: &[Request],
    evictions: &[&Request],
    pods: &Record<Pod>,
    start: Timestamp,
) -> Vec<Reaction> {
    let places = places(pods);
    let cordoned = cordons(workload, all);
    let gone: HashMap<&str, Timestamp> = evictions
        .iter()
        .filter(|eviction| eviction.code == 201)
        .filter_map(|eviction| Some((pod_of(eviction, &places)?, eviction.received)))
        .collect();
    let mut took = Vec::new();
    // A second write before that eviction does not count.
    let mut taken: HashMap<&str, Timestamp> = HashMap::new();
    let mut written: Vec<&Request> =
        all.iter().filter(|it| it.namespace == SPACE && it.room_written() >= Some(1)).collect();
    written.sort_by_key(|write| write.received);
    for write in written {
        let at = write.received;
        // Times of pods are whole seconds.
        let there = |place: &Place| place.created + SignedDuration::from_secs(2) < at;
        let waits = places.iter().any(|(pod, place)| {
            place.app == write.name
                && there(place)
                && cordoned.get(place.node.as_str()).is_some_and(|since| *since < at)
                && gone.get(pod.as_str()).is_some_and(|gone| *gone > at)
        });
        // An eviction that was already sent uses what this write allows.
        let on_its_way = evictions
            .iter()
            .filter(|eviction| eviction.code == 201 && eviction.received < at && eviction.answered > at)
            .filter(|eviction| is_of(eviction, &places, &write.name))
            .count();
        let room = write.room_written().and_then(|room| usize::try_from(room).ok()).unwrap_or_default();
        if !waits || room <= on_its_way || taken.get(write.name.as_str()).is_some_and(|until| *until > at) {
            continue;
        }
        let next = evictions
            .iter()
            .filter(|eviction| eviction.received > at && is_of(eviction, &places, &write.name))
            .map(|eviction| eviction.received)
            .min();
        if let Some(next) = next {
            taken.insert(&write.name, next);
            let millis = |since: Timestamp| next.duration_since(since).as_secs_f64() * 1000.0;
            took.push(Reaction {
                // The watch may be faster than the response.
                took: millis(write.answered).max(0.0),
                since_asked: millis(at),
                budget: write.name.clone(),
                at: at.duration_since(start).as_secs_f64(),
            });
        }
    }
    took
}

/// Returns every pod with a node, by uid.
fn places(pods: &Record<Pod>) -> HashMap<String, Place> {
    let bound = pods.events.iter().map(|seen| &seen.object).filter(|pod| !node_of(pod).is_empty());
    bound
        .filter_map(|pod| {
            let place = Place {
                name: pod.name_any(),
                app: pod.labels().get("app")?.clone(),
                node: node_of(pod).to_owned(),
                created: pod.creation_timestamp()?.0,
            };
            Some((uid(&**pod), place))
        })
        .collect()
}

/// Returns the pod of an eviction, by its uid, or by its name and the time.
fn pod_of<'a>(eviction: &Request, places: &'a HashMap<String, Place>) -> Option<&'a str> {
    if let Some(uid) = eviction.precondition() {
        return places.get_key_value(uid).map(|(uid, _)| uid.as_str());
    }
    let named =
        places.iter().filter(|(_, place)| place.name == eviction.name && place.created <= eviction.received);
    named.max_by_key(|(_, place)| place.created).map(|(uid, _)| uid.as_str())
}

fn is_of(eviction: &Request, places: &HashMap<String, Place>, app: &str) -> bool {
    pod_of(eviction, places).and_then(|pod| places.get(pod)).is_some_and(|place| place.app == app)
}

/// Returns when each target was cordoned.
fn cordons<'a>(workload: &Workload, all: &'a [Request]) -> HashMap<&'a str, Timestamp> {
    let targets = workload.target_names();
    let writes = all.iter().filter(|request| {
        request.resource == "nodes"
            && request.code == 200
            && targets.contains(&request.name)
            && cordons_node(request)
    });
    let mut since: HashMap<&str, Timestamp> = HashMap::new();
    for write in writes {
        let first = since.entry(&write.name).or_insert(write.answered);
        *first = write.answered.min(*first);
    }
    since
}

/// Whether a merge patch or JSON patch cordons a node.
fn cordons_node(request: &Request) -> bool {
    let merged = request.body.pointer("/spec/unschedulable").and_then(Value::as_bool);
    let operations = request.body.as_array().into_iter().flatten();
    let sets = |operation: &Value| operation["path"] == "/spec/unschedulable" && operation["value"] == true;
    merged == Some(true) || operations.into_iter().any(sets)
}

/// Counts are small.
#[allow(clippy::cast_precision_loss)]
pub fn ratio(part: usize, whole: usize) -> f64 {
    part as f64 / whole as f64
}
