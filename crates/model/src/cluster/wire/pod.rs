//! Pods as the API server sends them.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;
use serde::de::IgnoredAny;
use smol_str::{SmolStr, format_smolstr};

use super::host_paths::HostPath;
use super::lifecycle::{Probe, short_seconds};
use super::meta::{
    Condition, GANGS, INDEX_FAILURES, MIRROR, Meta, SAFE_TO_EVICT, SAFE_VOLUMES, condition, or_default, time,
};
use super::node_features::{Projected, SecurityContext};
use super::placement::{Affinity, Wanted, WireSpread, WireToleration};
use super::resources::{Amounts, ContainerSpec, Required, host_ports, requests, specified};
use super::{go_duration, sidecars};
use crate::api::names;
use crate::cluster::interner::Interner;
use crate::cluster::{
    ContainerTrouble, Deletion, LocalKind, LocalVolume, Move, Pod, PodPhase, Protection, RestartPolicy,
    Running, Start, Text, Unmodelled,
};

/// The grace period of a pod whose spec has none.
const DEFAULT_GRACE_SECONDS: i64 = 30;
/// How far the clock of a node may be behind the one of the API server. Both write times into a pod.
const CLOCK_DIFFERENCE: SignedDuration = SignedDuration::from_secs(5);

/// A pod. A field that is added here has to be added to `controller/transport/protobuf/fields.rs` too, and to the end-to-end case `reads_pods_alike_from_protobuf_and_json`.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WirePod {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: Spec,
    #[serde(deserialize_with = "or_default")]
    status: Status,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Spec {
    #[serde(deserialize_with = "or_default")]
    node_name: SmolStr,
    #[serde(deserialize_with = "or_default")]
    restart_policy: SmolStr,
    #[serde(deserialize_with = "or_default")]
    volumes: Vec<Volume>,
    #[serde(deserialize_with = "or_default")]
    node_selector: BTreeMap<SmolStr, SmolStr>,
    #[serde(deserialize_with = "or_default")]
    affinity: Affinity,
    #[serde(deserialize_with = "or_default")]
    tolerations: Vec<WireToleration>,
    #[serde(deserialize_with = "or_default")]
    topology_spread_constraints: Vec<WireSpread>,
    #[serde(deserialize_with = "or_default")]
    init_containers: Vec<ContainerSpec>,
    #[serde(deserialize_with = "or_default")]
    containers: Vec<ContainerSpec>,
    #[serde(deserialize_with = "or_default")]
    resources: Required,
    #[serde(deserialize_with = "or_default")]
    overhead: Amounts,
    #[serde(deserialize_with = "or_default")]
    eviction_responders: Vec<Responder>,
    termination_grace_period_seconds: Option<i64>,
    #[serde(deserialize_with = "or_default")]
    priority: i32,
    #[serde(deserialize_with = "or_default")]
    preemption_policy: SmolStr,
    #[serde(deserialize_with = "or_default")]
    scheduler_name: SmolStr,
    #[serde(deserialize_with = "or_default")]
    resource_claims: Vec<IgnoredAny>,
    #[serde(deserialize_with = "or_default")]
    scheduling_gates: Vec<IgnoredAny>,
    scheduling_group: Option<IgnoredAny>,
    #[serde(deserialize_with = "or_default")]
    host_network: bool,
    host_users: Option<bool>,
    #[serde(deserialize_with = "or_default")]
    pod_network: SmolStr,
    #[serde(deserialize_with = "or_default")]
    security_context: SecurityContext,
}

/// The eviction responder of Kubernetes itself, which only calls the Eviction API.
const PLAIN_EVICTOR: &str = "imperative-eviction.k8s.io/evictor";

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Responder {
    #[serde(deserialize_with = "or_default")]
    name: SmolStr,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Volume {
    name: SmolStr,
    empty_dir: Option<IgnoredAny>,
    host_path: Option<HostPath>,
    persistent_volume_claim: Option<ClaimSource>,
    ephemeral: Option<IgnoredAny>,
    #[serde(deserialize_with = "or_default")]
    projected: Projected,
    aws_elastic_block_store: Option<IgnoredAny>,
    azure_disk: Option<IgnoredAny>,
    cinder: Option<IgnoredAny>,
    fc: Option<Disk>,
    gce_persistent_disk: Option<Disk>,
    iscsi: Option<Disk>,
    #[serde(rename = "portworxVolume")]
    portworx: Option<IgnoredAny>,
    rbd: Option<Disk>,
    #[serde(rename = "vsphereVolume")]
    vsphere: Option<IgnoredAny>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct ClaimSource {
    #[serde(deserialize_with = "or_default")]
    claim_name: SmolStr,
    #[serde(deserialize_with = "or_default")]
    read_only: bool,
}

/// A disk that several nodes can read at the same time.
#[derive(Debug, Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Disk {
    #[serde(deserialize_with = "or_default")]
    read_only: bool,
}

impl Spec {
    fn all_containers(&self) -> impl Iterator<Item = &ContainerSpec> {
        self.init_containers.iter().chain(&self.containers)
    }

    /// Returns the emptyDir and `hostPath` volumes that can hold data.
    fn local_volumes(&self, metadata: &Meta, interner: &mut Interner) -> Vec<LocalVolume> {
        let annotation = |key: &str| metadata.annotations.kept.get(key).map_or("", SmolStr::as_str);
        let local = |volume: &Volume| {
            let mut mounts = self.all_containers().flat_map(|container| container.mounts_of(&volume.name));
            let (kind, path) = if let Some(host_path) = &volume.host_path {
                (LocalKind::HostPath, mounts.find_map(|mount| host_path.with_data(mount))?)
            } else {
                volume.empty_dir?;
                let is_safe = annotation(SAFE_TO_EVICT) == "true"
                    || annotation(SAFE_VOLUMES).split(',').any(|safe| safe.trim() == volume.name);
                let paths: BTreeSet<&str> = mounts.map(|mount| mount.path.as_str()).collect();
                if sidecars::is_injected(&volume.name, paths.iter().copied()) {
                    return None;
                }
                let kind = if is_safe { LocalKind::SafeEmptyDir } else { LocalKind::EmptyDir };
                (kind, Vec::from_iter(paths).join(", "))
            };
            Some(LocalVolume { name: interner.text(&volume.name), path: interner.text(&path), kind })
        };
        self.volumes.iter().filter_map(local).collect()
    }

    /// The two features that a plan can predict come last, so that they hide no other.
    fn unmodelled(&self, metadata: &Meta) -> Option<Unmodelled> {
        let has_other_scheduler = !matches!(self.scheduler_name.as_str(), "" | "default-scheduler");
        let has_claims = !self.resource_claims.is_empty();
        let is_in_gang = GANGS
            .iter()
            .any(|key| metadata.labels.contains_key(*key) || metadata.annotations.kept.contains_key(*key));
        let needs_feature = (self.host_network && self.host_users == Some(false))
            || self.pod_network == "Isolated"
            || self.resources.limits.pids.is_some()
            || self.security_context.needs_node_feature()
            || self.volumes.iter().any(|volume| volume.projected.needs_node_feature())
            || self.all_containers().any(ContainerSpec::needs_node_feature);
        let features = [
            (!self.scheduling_gates.is_empty(), Unmodelled::Gates),
            (self.scheduling_group.is_some() || is_in_gang, Unmodelled::Group),
            (self.volumes.iter().any(Volume::is_disk), Unmodelled::InlineDisk),
            (needs_feature, Unmodelled::NodeFeature),
            (has_claims, Unmodelled::ResourceClaims),
            (has_other_scheduler, Unmodelled::OtherScheduler),
        ];
        features.into_iter().find_map(|(is_used, feature)| is_used.then_some(feature))
    }
}

impl Volume {
    /// Whether it names a disk that the scheduler looks at (`volumerestrictions`, `nodevolumelimits`).
    fn is_disk(&self) -> bool {
        self.is_disk_for_one_node()
            || [self.gce_persistent_disk, self.iscsi, self.rbd].iter().any(Option::is_some)
    }

    fn is_disk_for_one_node(&self) -> bool {
        [self.aws_elastic_block_store, self.azure_disk, self.cinder, self.portworx, self.vsphere]
            .iter()
            .any(Option::is_some)
    }

    /// Whether it names a disk that no other node can use while the pod runs.
    fn is_exclusive_disk(&self) -> bool {
        let mut readable = [self.fc, self.gce_persistent_disk, self.iscsi, self.rbd].into_iter().flatten();
        self.is_disk_for_one_node() || readable.any(|disk| !disk.read_only)
    }

    fn is_read_only_claim(&self) -> bool {
        self.persistent_volume_claim.as_ref().is_some_and(|source| source.read_only)
    }

    /// Returns the name of its claim. The claim of an ephemeral volume is named after the pod
    /// (`k8s.io/component-helpers/storage/ephemeral: VolumeClaimName`).
    fn claim(&self, pod: &str) -> Option<SmolStr> {
        let named = self.persistent_volume_claim.as_ref().map(|source| source.claim_name.clone());
        named.or_else(|| self.ephemeral.as_ref().map(|_| format_smolstr!("{pod}-{}", self.name)))
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Status {
    #[serde(deserialize_with = "or_default")]
    phase: SmolStr,
    #[serde(deserialize_with = "time")]
    start_time: Option<Timestamp>,
    #[serde(deserialize_with = "or_default")]
    conditions: Vec<Condition>,
    #[serde(deserialize_with = "or_default")]
    init_container_statuses: Vec<Container>,
    #[serde(deserialize_with = "or_default")]
    container_statuses: Vec<Container>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Container {
    #[serde(deserialize_with = "or_default")]
    restart_count: i32,
    #[serde(deserialize_with = "or_default")]
    state: ContainerState,
    #[serde(deserialize_with = "or_default")]
    last_state: ContainerState,
    #[serde(deserialize_with = "or_default")]
    resources: Required,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct ContainerState {
    waiting: Option<Waiting>,
    running: Option<WireRunning>,
    terminated: Option<Terminated>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct WireRunning {
    #[serde(deserialize_with = "time")]
    started_at: Option<Timestamp>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Terminated {
    #[serde(deserialize_with = "time")]
    started_at: Option<Timestamp>,
    #[serde(deserialize_with = "time")]
    finished_at: Option<Timestamp>,
}

impl Status {
    fn all_containers(&self) -> impl Iterator<Item = &Container> {
        self.init_container_statuses.iter().chain(&self.container_statuses)
    }

    /// Returns the latest start of a running container.
    fn started(&self) -> Option<Timestamp> {
        self.all_containers().filter_map(|container| container.state.running.as_ref()?.started_at).max()
    }

    /// Returns since when a condition is True.
    fn true_since(&self, kind: &str) -> Option<Timestamp> {
        condition(&self.conditions, kind).filter(|found| found.status == "True")?.since
    }

    fn shows_eviction(&self) -> bool {
        let disruption = condition(&self.conditions, "DisruptionTarget");
        disruption.is_some_and(|found| found.status == "True" && found.reason == "EvictionByEvictionAPI")
    }

    fn running(&self) -> Running {
        let [since, ready_since] =
            [self.started(), self.true_since("Ready")].map(|time| time.map_or(0, Running::seconds));
        Running { since, ready_since }
    }
}

impl Terminated {
    /// Returns for how many seconds the container ran. One that could not start has begun in 1970.
    fn seconds(&self) -> Option<i64> {
        let (start, end) = self.started_at.zip(self.finished_at)?;
        Some(if start.as_second() > 0 { end.duration_since(start).as_secs() } else { 0 })
    }
}

impl Container {
    /// Whether the container had surely ended at the given time of the API server.
    fn had_ended(&self, at: Timestamp) -> bool {
        let finished = self.state.terminated.as_ref().and_then(|terminated| terminated.finished_at);
        finished.is_some_and(|finished| at.duration_since(finished) > CLOCK_DIFFERENCE)
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct Waiting {
    #[serde(deserialize_with = "or_default")]
    reason: SmolStr,
}

impl WirePod {
    /// Converts it into a [`Pod`], which shares unchanged strings with `known`, its last state.
    pub(crate) fn into_pod(self, interner: &mut Interner, known: Option<&Pod>) -> Pod {
        let Self { metadata, spec, status } = self;
        let ready = condition(&status.conditions, "Ready").is_some_and(|found| found.status == "True");
        let scheduled = condition(&status.conditions, "PodScheduled");
        let unschedulable =
            scheduled.filter(|found| found.status == "False" && found.reason == "Unschedulable");
        let labels = known.map(|known| &known.labels).filter(|known| known.equal(&metadata.labels));
        let labels = labels.map_or_else(|| metadata.labels(interner), Clone::clone);
        let uid = known.map(|known| &known.uid).filter(|known| ***known == *metadata.uid);
        let node = known.and_then(|known| known.node.as_ref()).filter(|known| ***known == *spec.node_name);
        let (startup_seconds, start) = match known.filter(|known| uid.is_some() && known.start.is_some()) {
            // Ready may have been lost for a while since then.
            Some(known) => (known.startup_seconds, known.start),
            None => start(&spec, &status).unzip(),
        };
        let pre_stop = spec.all_containers().map(|container| container.lifecycle.pre_stop()).max();
        let startup_probes = spec.all_containers().filter_map(|container| container.startup_probe);
        let startup_limit = startup_probes.map(Probe::limit).max().unwrap_or(0);
        let probes =
            spec.all_containers().flat_map(|container| [container.startup_probe, container.readiness_probe]);
        let startup_delay = probes.flatten().map(Probe::delay).max().unwrap_or(0);
        let specified = specified(spec.all_containers(), &spec.resources);
        let generation = metadata.generation;
        // After a change of the spec, the status says how far a resize has come.
        let is_unchanged =
            |known: &&Pod| known.node.is_some() && known.generation == generation && generation <= 1;
        let local_volumes = spec.local_volumes(&metadata, interner);
        let placement = if uid.is_some()
            && let Some(known) = known.filter(is_unchanged)
        {
            known.placement.clone()
        } else {
            let mut requests =
                requests(&spec.containers, &spec.init_containers, &spec.resources, &spec.overhead);
            if generation > 1 {
                let running = status.all_containers().filter(|container| container.state.running.is_some());
                requests.hold(running.map(|container| &container.resources));
            }
            let wanted = Wanted {
                ports: host_ports(&spec.containers, &spec.init_containers, interner),
                priority: spec.priority,
                never_preempts: spec.preemption_policy == "Never",
                unmodelled: spec.unmodelled(&metadata),
                node_selector: spec.node_selector,
                affinity: spec.affinity,
                tolerations: &spec.tolerations,
                spread: spec.topology_spread_constraints,
                requests: requests.read(interner),
            };
            wanted.read(&labels, interner)
        };
        let ephemeral = spec.volumes.iter().filter(|volume| volume.ephemeral.is_some()).count();
        let read_only = spec.volumes.iter().filter(|volume| volume.is_read_only_claim()).count();
        let failures = metadata.annotations.kept.get(INDEX_FAILURES);
        let cost = metadata.annotations.kept.get(names::DELETION_COST);
        Pod {
            namespace: known
                .map_or_else(|| interner.text(&metadata.namespace), |known| known.namespace.clone()),
            name: known.map_or_else(|| metadata.name.as_str().into(), |known| known.name.clone()),
            name_is_generated: metadata.has_generated_name(),
            uid: uid.map_or_else(|| metadata.uid("Pod"), Clone::clone),
            created: metadata.creation_timestamp,
            generation,
            labels,
            node: match node {
                Some(known) => Some(known.clone()),
                None => (!spec.node_name.is_empty()).then(|| interner.text(&spec.node_name)),
            },
            placement,
            protection: protection(&metadata, &spec.eviction_responders, status.start_time, interner),
            phase: phase(&status.phase),
            ready,
            startup_seconds,
            start,
            startup_limit,
            startup_delay,
            running: status.running(),
            pre_stop: pre_stop.unwrap_or_default(),
            grace_seconds: seconds(spec.termination_grace_period_seconds.unwrap_or(DEFAULT_GRACE_SECONDS)),
            owner: metadata.controller(interner, known.and_then(|known| known.owner.as_ref())),
            deletion: deletion(&metadata, &status),
            was_evicted: status.shows_eviction(),
            restart_mark: restart_mark(&metadata),
            finalizers: texts(metadata.finalizers.iter(), interner),
            mirror: metadata.annotations.kept.contains_key(MIRROR),
            deletion_cost: cost.and_then(|cost| cost.parse().ok()).unwrap_or(0),
            moving: moving(&metadata),
            local_volumes: interner.volumes(local_volumes),
            index_failures: failures.and_then(|count| count.parse().ok()).unwrap_or(0),
            claims: claims(&metadata.name, &spec.volumes, known),
            read_only_claims: u8::try_from(read_only).unwrap_or(u8::MAX),
            has_exclusive_disk: spec.volumes.iter().any(Volume::is_exclusive_disk),
            ephemeral_claims: u8::try_from(ephemeral).unwrap_or(u8::MAX),
            specified,
            restart_policy: restart_policy(&spec.restart_policy),
            trouble: trouble(&status, interner),
            unschedulable: unschedulable.map(|found| interner.text(&found.message)),
        }
    }
}

fn deletion(metadata: &Meta, status: &Status) -> Option<Deletion> {
    let grace_seconds = metadata.deletion_grace_period_seconds.unwrap_or_default();
    let deletion = Deletion { at: metadata.deletion_timestamp?, grace_seconds, cut_short: false };
    let was_running = |container: &Container| !container.had_ended(deletion.requested_at());
    Some(Deletion { cut_short: status.container_statuses.iter().any(was_running), ..deletion })
}

fn moving(metadata: &Meta) -> Option<Box<Move>> {
    Move::parse(metadata.annotations.kept.get(names::MOVE)?, &metadata.uid).map(Box::new)
}

fn restart_mark(metadata: &Meta) -> Option<u32> {
    Some(metadata.annotations.kept.get(names::RESTART)?.parse().map_or(0, Running::seconds))
}

/// Limits a grace period. Kubernetes accepts any number, and treats a negative one as 1.
fn seconds(grace: i64) -> u32 {
    if grace < 0 { 1 } else { u32::try_from(grace).unwrap_or(u32::MAX) }
}

/// Returns how many seconds the pod took to be Ready, and what shows whether that is true. `None` if the status does not show it.
fn start(spec: &Spec, status: &Status) -> Option<(u16, Start)> {
    let ready = status.true_since("Ready")?;
    let scheduled = status.true_since("PodScheduled")?;
    let started = status.started();
    let has_restarted = status.all_containers().any(|container| container.restart_count > 0);
    let running = || status.all_containers().filter(|container| container.state.running.is_some());
    // The restart of a sidecar renews Ready, and shows nothing about the other containers.
    if running().any(|it| it.restart_count > 0) && running().any(|it| it.restart_count == 0) {
        return None;
    }
    let restarted = started.filter(|started| has_restarted && *started <= ready);
    // A restart of a container skips the init containers, which a new pod runs.
    let of_init =
        status.init_container_statuses.iter().filter_map(|it| it.state.terminated.as_ref()?.seconds());
    let skipped = restarted.map_or(0, |_| of_init.fold(0, i64::saturating_add));
    let from = restarted.unwrap_or(scheduled);
    let until = |time: Timestamp| {
        short_seconds(time.min(ready).duration_since(from).as_secs().saturating_add(skipped))
    };
    let probes = || spec.all_containers().filter_map(|container| container.readiness_probe);
    let least = started.map_or(0, until).saturating_add(probes().map(Probe::delay).max().unwrap_or(0));
    Some((until(ready), Start::new(ready, least, probes().map(Probe::period).max().unwrap_or(0))))
}

/// Returns what asks tools not to move the pod for the longest time. Other values of the annotations mean nothing to these tools.
fn protection(
    metadata: &Meta,
    responders: &[Responder],
    since: Option<Timestamp>,
    interner: &mut Interner,
) -> Option<Box<Protection>> {
    let written = |key: &'static str| Some((key, metadata.annotations.kept.get(key)?.as_str()));
    let responder = responders.iter().map(|it| it.name.as_str()).find(|name| *name != PLAIN_EVICTOR);
    let of_karpenter = written(names::DO_NOT_DISRUPT);
    let for_karpenter = of_karpenter.and_then(|(_, value)| match value {
        "true" => Some(SignedDuration::MAX),
        _ => go_duration::parse(value).filter(SignedDuration::is_positive),
    });
    let (annotation, value, lasts) = match (of_karpenter, written(SAFE_TO_EVICT), responder) {
        (Some((key, value @ "true")), ..) | (_, Some((key, value @ "false")), _) => (key, value, None),
        (.., Some(name)) => (Protection::RESPONDERS, name, None),
        (_, Some((key, value @ Protection::ON_COMPLETION)), _) => (key, value, None),
        (Some((key, value)), ..) => (key, value, Some(for_karpenter?)),
        _ => return None,
    };
    let annotation = interner.text(annotation);
    let value = interner.text(value);
    Some(Box::new(Protection { annotation, value, lasts, for_karpenter, since }))
}

fn texts<'a>(texts: impl Iterator<Item = &'a SmolStr>, interner: &mut Interner) -> Box<[Text]> {
    texts.map(|text| interner.text(text)).collect()
}

/// Returns the names of the claims, which do not change: first the read-only ones, and last those of ephemeral volumes.
fn claims(pod: &str, volumes: &[Volume], known: Option<&Pod>) -> Box<[Text]> {
    let mut volumes: Vec<&Volume> = volumes.iter().collect();
    volumes.sort_by_key(|volume| (volume.ephemeral.is_some(), !volume.is_read_only_claim()));
    let claims: Vec<SmolStr> = volumes.into_iter().filter_map(|volume| volume.claim(pod)).collect();
    match known {
        Some(known) if known.claims.iter().map(AsRef::as_ref).eq(claims.iter().map(SmolStr::as_str)) => {
            known.claims.clone()
        }
        _ => claims.iter().map(|claim| claim.as_str().into()).collect(),
    }
}

/// Parses a phase. A new pod is Pending; budgets treat an unknown phase like Running.
fn phase(text: &str) -> PodPhase {
    match text {
        "" | "Pending" => PodPhase::Pending,
        "Running" => PodPhase::Running,
        "Succeeded" => PodPhase::Succeeded,
        "Failed" => PodPhase::Failed,
        _ => PodPhase::Unknown,
    }
}

fn restart_policy(text: &str) -> RestartPolicy {
    match text {
        "Never" => RestartPolicy::Never,
        "OnFailure" => RestartPolicy::OnFailure,
        _ => RestartPolicy::Always,
    }
}

fn trouble(status: &Status, interner: &mut Interner) -> Option<Box<ContainerTrouble>> {
    let containers = || status.all_containers();
    let restarts = containers().map(|container| container.restart_count).max().unwrap_or_default();
    let waiting = || {
        containers().filter_map(|container| container.state.waiting.as_ref()).map(|waiting| &*waiting.reason)
    };
    // A failing container tells more than one that is starting.
    let reason = waiting().find(|reason| ContainerTrouble::is_failure(reason)).or_else(|| waiting().next());
    // The first init container has this reason where another container is being created.
    let has_begun = containers().any(|container| container.state.waiting.is_none());
    let reason = reason.map(|reason| {
        if reason == "PodInitializing" && !has_begun { ContainerTrouble::CREATING } else { reason }
    });
    let unready = condition(&status.conditions, "Ready").filter(|ready| ready.status != "True");
    let unready_since = unready.and_then(|ready| ready.since);
    (restarts > 0 || reason.is_some() || unready_since.is_some()).then(|| {
        let waiting = reason.filter(|reason| !reason.is_empty()).map(|reason| interner.text(reason));
        let restarted = containers().filter(|container| container.restart_count > 0);
        let latest =
            restarted.max_by_key(|container| container.state.running.as_ref().map(|it| it.started_at));
        let previous_run = latest.and_then(|container| container.last_state.terminated.as_ref()?.seconds());
        Box::new(ContainerTrouble { restarts, waiting, unready_since, previous_run })
    })
}
