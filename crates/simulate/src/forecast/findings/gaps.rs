//! What a forecast has found in the cluster, and cannot judge.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::scheduler::unmodelled;
use drainplan_model::api::words::count;
use drainplan_model::api::{DrainPlan, JobStep, Reason, condition};
use drainplan_model::cluster::{Cluster, Node, Pod, System, Unmodelled};
use drainplan_planner::planner::{is_predictable, selects};

use crate::forecast::answer::verdict::NotChecked;
use crate::forecast::courses::plan::Course;
use crate::simulate::NEW_NODE;

/// Returns the gaps of a plan's forecast.
pub fn of(cluster: &Cluster, plan: &DrainPlan, course: &Course) -> Vec<NotChecked> {
    let mut gaps = of_pods(cluster, cluster.nodes().filter(|node| selects(&plan.spec.nodes, node)));
    if gaps.iter().any(|gap| gap.reason == "ResourceClaims") {
        gaps.extend(missing_devices(cluster, plan));
    }
    gaps.extend(new_nodes(course.new_nodes).into_iter().chain(assumed_to_work(course)).chain(hooks(plan)));
    gaps
}

/// Returns the gaps for the pods of some nodes, and for those that wait for a node.
pub fn of_pods<'c>(cluster: &'c Cluster, nodes: impl Iterator<Item = &'c Arc<Node>>) -> Vec<NotChecked> {
    let pods = nodes
        .flat_map(|node| cluster.pods_on(&node.name))
        .chain(cluster.pods().filter(|pod| pod.node.is_none()));
    let mut found: BTreeMap<Gap, (usize, &Pod)> = BTreeMap::new();
    for pod in pods.filter(|pod| !pod.stays() && !pod.finished()) {
        for gap in gaps_of(cluster, pod) {
            let (count, first) = found.entry(gap).or_insert((0, pod));
            *count += 1;
            *first = std::cmp::min_by_key(*first, pod, |pod| pod.key());
        }
    }
    let describe = |((reason, one, several), (pods, first)): (Gap, (usize, &Pod))| {
        let name = format!("{}/{}", first.namespace, first.name);
        let who = if pods == 1 {
            format!("1 pod ({name}) {one}")
        } else {
            format!("{pods} pods ({name} and others) {several}")
        };
        NotChecked { reason, pods, message: format!("{who}, which this forecast cannot judge") }
    };
    found.into_iter().map(describe).collect()
}

/// Says what the forecast expects of an autoscaler.
pub fn new_nodes(nodes: usize) -> Option<NotChecked> {
    let message = format!(
        "this time depends on {} from the autoscaler; the forecast assumes that a node like an existing one is Ready after {} minutes",
        count(nodes, "new node"),
        NEW_NODE.as_secs() / 60
    );
    (nodes > 0).then_some(NotChecked { reason: "NewNodes", pods: 0, message })
}

/// Says which ResourceSlices the forecast lacks.
fn missing_devices(cluster: &Cluster, plan: &DrainPlan) -> Option<NotChecked> {
    const NONE_KNOWN: &str = "no devices are known; to count them, allow list and watch on resourceslices and \
        resourceclaims, also for kubectl drainplan dump";
    let message = match &cluster.devices().published {
        Some(published) if !published.is_empty() => {
            let rebooting = plan.status.as_ref()?.nodes.iter().find(|node| {
                let mut recorded = node.maintenance.iter().flat_map(|of| of.devices.keys());
                recorded.any(|name| !name.contains('/')) && !published.contains_key(node.name.as_str())
            })?;
            format!(
                "node {} lists no devices during its maintenance, so this forecast counts too few, and may be too late",
                rebooting.name
            )
        }
        _ => NONE_KNOWN.to_owned(),
    };
    Some(NotChecked { reason: "ResourceSlices", pods: 0, message })
}

/// The reason, and the words for one pod and for several.
type Gap = (&'static str, &'static str, &'static str);

fn gaps_of(cluster: &Cluster, pod: &Pod) -> impl Iterator<Item = Gap> {
    let unknown = unmodelled(cluster, pod).filter(|what| *what != Unmodelled::UnknownVolume);
    let is_counted = pod.has_counted_devices() && is_predictable(cluster, pod);
    let other_kinds = (
        "ResourceClaims",
        "may accept other kinds of devices than it has now",
        "may accept other kinds of devices than they have now",
    );
    let last_replica = (
        "LastReplicas",
        "may block its node for the last replica of a volume",
        "may block their nodes for the last replica of a volume",
    );
    let is_storage = System::per_node_resource(pod).is_some();
    unknown
        .map(|what| if is_counted { other_kinds } else { what.words() })
        .into_iter()
        .chain(is_storage.then_some(last_replica))
}

/// Returns the programs and permissions that the simulation takes for granted.
fn assumed_to_work(course: &Course) -> impl Iterator<Item = NotChecked> {
    let needs = [
        (
            Reason::AwaitingOperator,
            "Operators",
            "operators move pods of this plan; the forecast assumes that they react",
        ),
        (
            Reason::AwaitingSurge,
            "Surge",
            "replacements start first; the forecast assumes that the controller may patch pods",
        ),
        (
            Reason::AwaitingRestart,
            "Restart",
            "pods are restarted; the forecast assumes that the controller may delete pods",
        ),
    ];
    needs.into_iter().filter_map(|(awaited, reason, message)| {
        let pods = course.awaited.iter().filter(|(reason, ..)| *reason == awaited).count();
        (pods > 0).then(|| NotChecked { reason, pods, message: message.to_owned() })
    })
}

/// Returns what the simulation assumes about a suspension, checks and Jobs.
fn hooks(plan: &DrainPlan) -> impl Iterator<Item = NotChecked> {
    let checks = (
        "Checks",
        "the forecast assumes that all checks pass at once after each node; a preflight evaluates them",
    );
    let jobs = (
        "Jobs",
        "the forecast assumes that all Jobs succeed, and that those before and after the maintenance take no time",
    );
    let has_jobs = JobStep::ALL.into_iter().any(|step| plan.spec.job(step).is_some());
    let assumed =
        (!plan.spec.checks.is_empty()).then_some(checks).into_iter().chain(has_jobs.then_some(jobs));
    let assumed = assumed.map(|(reason, message)| (reason, message.to_owned()));
    let find = |type_, status| {
        let mut conditions = plan.status.iter().flat_map(|status| &status.conditions);
        conditions.find(|found| found.type_ == type_ && found.status == status)
    };
    let is_invalid =
        plan.status.as_ref().is_some_and(|status| status.stalled_reason() == Some("InvalidSpec"));
    let held = if !has_jobs && plan.spec.checks.is_empty() {
        None
    } else if is_invalid {
        find(condition::STALLED, "True")
    } else {
        find(condition::CHECKS_PASSED, "False")
    };
    let held = if plan.spec.suspend { Some("it is suspended") } else { held.map(|found| &*found.message) };
    let held = held.map(|why| {
        (
            "HeldNow",
            format!("the plan does not go on now, and this time counts only from when it does: {why}"),
        )
    });
    held.into_iter().chain(assumed).map(|(reason, message)| NotChecked { reason, pods: 0, message })
}
