//! The controllers that create pods: Deployments, ReplicaSets, StatefulSets, Jobs, DaemonSets and custom ones.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::names;
use drainplan_model::cluster::{
    DaemonSet, Job, LocalKind, LocalVolume, Node, Operator, Ordinals, OwnerRef, Placement, Pod, PodPhase,
    PodTerm, Protection, Requirement, RestartPolicy, Running, Scale, Selector, Surge, Text, Toleration,
    Workload, WorkloadKind,
};
use jiff::Timestamp;

use super::admission;
use super::case::Doubt;
use super::components::{Owner, PodState, Roles, Seen};
use super::databases::with_role;
use super::operators::write_budget_of;
use super::owners::{is_migrated, remove_pod, role};
use super::setup::{MoveStrategy, OwnerKind, Template, WorkloadSetup, cpus, labels};
use super::state::{Event, WorldState};
use super::store::whole_second;

/// Creates a workload. Its controller creates the pods.
pub(super) fn add_workload(world: &mut WorldState, setup: WorkloadSetup) {
    let key = setup.key();
    world.store.put_namespace(&setup.namespace);
    let (reference, deployment) = create_owner(world, &setup);
    let has_no_controller = matches!(setup.kind, OwnerKind::Nobody | OwnerKind::Kubelet);
    let template = Arc::new(setup.template.clone());
    let replicas = setup.replicas;
    let operator = setup.operator;
    let roles = operator.filter(|it| it.moves == MoveStrategy::Role).map(|_| Roles::of_workload(&setup.name));
    let owner = Owner {
        setup,
        reference,
        deployment,
        template,
        created: 0,
        model: None,
        instances: Vec::new(),
        seen: Seen::default(),
        first_ordinal: 0,
        succeeded: BTreeSet::new(),
        failed: BTreeSet::new(),
    };
    world.owners.insert(key.clone(), owner);
    if has_no_controller {
        for _ in 0..replicas {
            create_pod(world, &key, None, None);
        }
    }
    if let Some(operator) = operator {
        world.operators.entry(key.clone()).or_default().roles = roles;
        write_budget_of(world, &key, operator.moves);
    }
}

fn create_owner(world: &mut WorldState, setup: &WorkloadSetup) -> (Option<Arc<OwnerRef>>, Option<Text>) {
    let (namespace, name): (Text, Text) = (setup.namespace.as_str().into(), setup.name.as_str().into());
    let uid = world.store.new_uid(&setup.name);
    let reference = |api_version: &str, kind: &str, name: &Text, uid: &Text| {
        Arc::new(OwnerRef {
            api_version: api_version.into(),
            kind: kind.into(),
            name: name.clone(),
            uid: uid.clone(),
        })
    };
    let workload = |kind: WorkloadKind, name: &Text, uid: &Text, owner: Option<Arc<OwnerRef>>| Workload {
        kind,
        namespace: namespace.clone(),
        name: name.clone(),
        uid: uid.clone(),
        replicas: setup.replicas,
        min_ready_seconds: 0,
        owner,
        template_labels: labels(&setup.template.labels),
        template_node: None,
        update_revision: None,
        replica_failure: None,
        ordinals: Ordinals {
            start: 0,
            rolls: false,
            parallel: setup.kind == OwnerKind::StatefulSet { parallel: true },
        },
        surge: Surge {
            max: if kind == WorkloadKind::Deployment { setup.max_surge } else { 0 },
            ..Surge::default()
        },
    };
    match setup.kind {
        OwnerKind::Deployment => {
            world.store.put_workload(workload(WorkloadKind::Deployment, &name, &uid, None));
            let owner = reference("apps/v1", "Deployment", &name, &uid);
            let set_name: Text = format!("{name}-5d4f").into();
            let set_uid = world.store.new_uid(&set_name);
            world.store.put_workload(workload(WorkloadKind::ReplicaSet, &set_name, &set_uid, Some(owner)));
            (Some(reference("apps/v1", "ReplicaSet", &set_name, &set_uid)), Some(uid))
        }
        OwnerKind::ReplicaSet => {
            world.store.put_workload(workload(WorkloadKind::ReplicaSet, &name, &uid, None));
            (Some(reference("apps/v1", "ReplicaSet", &name, &uid)), None)
        }
        OwnerKind::StatefulSet { .. } => {
            world.store.put_workload(workload(WorkloadKind::StatefulSet, &name, &uid, None));
            (Some(reference("apps/v1", "StatefulSet", &name, &uid)), None)
        }
        OwnerKind::Job => {
            let job = Job {
                retries_left: setup.template.retries,
                retries_per_index: None,
                namespace,
                name: name.clone(),
                uid: uid.clone(),
                finished: false,
                ttl_seconds: None,
                parallelism: setup.replicas,
            };
            world.store.put_job(job);
            (Some(reference("batch/v1", "Job", &name, &uid)), None)
        }
        OwnerKind::DaemonSet => {
            world.store.put_daemon_set(DaemonSet {
                namespace,
                name: name.clone(),
                uid: uid.clone(),
                ..DaemonSet::default()
            });
            (Some(reference("apps/v1", "DaemonSet", &name, &uid)), None)
        }
        OwnerKind::Custom { has_scale } => {
            let owner = reference("example.com/v1", "Fleet", &name, &uid);
            let scale = if has_scale {
                Scale::Replicas { uid: uid.clone(), replicas: setup.replicas }
            } else {
                Scale::NoScale(Scale::no_subresource("fleets.example.com").into())
            };
            world.store.put_scale(&uid, scale);
            (Some(owner), None)
        }
        OwnerKind::Nobody | OwnerKind::Kubelet => (None, None),
    }
}

/// Sets a workload's scale.
#[cfg(any(test, feature = "faults"))]
pub(super) fn set_scale(world: &mut WorldState, workload: &str, replicas: i32) {
    let Some(owner) = world.owners.get_mut(workload) else { return };
    owner.setup.replicas = replicas;
    let uid = owner.deployment.clone().or_else(|| owner.reference.as_ref().map(|own| own.uid.clone()));
    let custom = owner.setup.kind == OwnerKind::Custom { has_scale: true };
    let Some(uid) = uid else { return };
    if custom {
        world.store.put_scale(&uid, Scale::Replicas { uid: uid.clone(), replicas });
    } else {
        world.store.edit_workload(&uid, |workload| {
            workload.replicas = replicas;
            workload.surge.extra_replica = false;
        });
    }
    super::owners::wake_owner(world, workload);
}

pub(super) fn sync_owner(world: &mut WorldState, key: &str) {
    world.owners_due.remove(key);
    if !world.manager_up {
        return;
    }
    let Some(owner) = world.owners.get(key) else { return };
    let kind = owner.setup.kind;
    let replicas = owner.setup.replicas;
    if !owner.instances.is_empty() {
        let missing = owner.instances.iter().filter(|pod| world.store.cluster().pod(&pod.key()).is_none());
        let names: Vec<Text> = missing.map(|pod| pod.name.clone()).collect();
        for name in names {
            create_pod(world, key, Some(&name), None);
        }
        return;
    }
    if let (Some(_), Some(reference)) = (&owner.deployment, &owner.reference)
        && world.store.cluster().workload(&reference.uid).is_some_and(|set| set.replicas != replicas)
    {
        let uid = reference.uid.clone();
        world.store.edit_workload(&uid, |set| set.replicas = replicas);
    }
    let pods = |world: &WorldState| Vec::from_iter(counted_pods(world, key).cloned());
    match kind {
        OwnerKind::Deployment | OwnerKind::ReplicaSet | OwnerKind::Custom { .. } => {
            #[cfg(any(test, feature = "faults"))]
            super::faults::shrink_old_sets(world, key);
            keep_count(world, key, replicas);
        }
        OwnerKind::StatefulSet { parallel } => keep_ordinals(world, key, &pods(world), replicas, parallel),
        OwnerKind::Job => keep_job(world, key, &pods(world), replicas),
        OwnerKind::DaemonSet => keep_on_nodes(world, key, &pods(world)),
        OwnerKind::Nobody | OwnerKind::Kubelet => {}
    }
}

/// Returns the pods that the controller of a workload counts.
fn counted_pods<'w>(world: &'w WorldState, key: &'w str) -> impl Iterator<Item = &'w Arc<Pod>> {
    let has_operator = world.operator_of(key).is_some();
    let owner = world.owners.get(key).and_then(|owner| owner.reference.as_ref());
    let pods = owner.into_iter().flat_map(|owner| world.store.cluster().pods_of(&owner.uid));
    pods.filter(move |pod| !has_operator || !is_migrated(world, key, pod))
}

/// Counts the active ones of these pods. The index has their number, unless an operator may be migrating some.
fn count_active_pods(world: &WorldState, key: &str) -> usize {
    if world.operator_of(key).is_some() {
        return counted_pods(world, key).filter(|pod| pod.is_active()).count();
    }
    let active = world.reference_of(key).map(|owner| world.store.cluster().count_pods_of(&owner.uid).active);
    active.and_then(|active| usize::try_from(active).ok()).unwrap_or(0)
}

/// Creates or deletes pods until the number is right. Terminating pods do not count.
fn keep_count(world: &mut WorldState, key: &str, replicas: i32) {
    let wanted = usize::try_from(replicas).unwrap_or(0);
    let present = count_active_pods(world, key);
    for _ in present..wanted {
        create_pod(world, key, None, None);
    }
    if present <= wanted {
        return;
    }
    let active = Vec::from_iter(counted_pods(world, key).filter(|pod| pod.is_active()).cloned());
    let mut order = Vec::from_iter(&active);
    // The order of `controller_utils.go: ActivePodsWithRanks`: the least advanced pod, the lowest cost, the most siblings on its node, the
    // shortest time in service.
    let siblings = |pod: &Pod| active.iter().filter(|other| other.node == pod.node).count();
    order.sort_by_cached_key(|pod| {
        let state = (pod.node.is_some(), pod.phase != PodPhase::Pending, pod.ready, pod.deletion_cost);
        (state, Reverse((siblings(pod), pod.running.ready_since, pod.created)), pod.name.clone())
    });
    for pod in order.into_iter().take(present - wanted) {
        remove_pod(world, pod);
    }
}

/// Creates the pods of a StatefulSet. A name can be used again when the old pod is gone.
fn keep_ordinals(world: &mut WorldState, key: &str, pods: &[Arc<Pod>], replicas: i32, parallel: bool) {
    let Some(owner) = world.owners.get(key) else { return };
    let name = owner.setup.name.clone();
    let first = owner.first_ordinal;
    let min_ready = world.store.cluster().min_ready_seconds(key);
    let by_name: foldhash::HashMap<&str, &Arc<Pod>> = pods.iter().map(|pod| (&*pod.name, pod)).collect();
    for ordinal in first..first + replicas {
        let pod_name = format!("{name}-{ordinal}");
        let Some(pod) = by_name.get(pod_name.as_str()) else {
            create_pod(world, key, Some(&pod_name), None);
            if parallel {
                continue;
            }
            return;
        };
        if pod.finished() && !pod.terminating() {
            remove_pod(world, pod);
        }
        if !parallel && (!pod.ready || pod.terminating()) {
            return;
        }
        let available_at = Timestamp::from_second(i64::from(pod.running.ready_since) + i64::from(min_ready));
        if let Ok(at) = available_at
            && !parallel
            && min_ready > 0
            && world.now < at
        {
            return world.at(at, Event::Owner(key.to_owned()));
        }
    }
    let beyond = |pod: &&Arc<Pod>| {
        let ordinal = pod.name.rsplit('-').next().and_then(|ordinal| ordinal.parse::<i32>().ok());
        ordinal.is_some_and(|ordinal| ordinal >= first + replicas) && !pod.terminating()
    };
    if let Some(last) = pods.iter().rfind(beyond) {
        remove_pod(world, last);
    }
}

/// Creates pods until enough have succeeded, or until too many were deleted before their end.
fn keep_job(world: &mut WorldState, key: &str, pods: &[Arc<Pod>], replicas: i32) {
    let Some(owner) = world.owners.get_mut(key) else { return };
    let known = owner.reference.as_ref().and_then(|own| world.store.cluster().job(&own.uid)).cloned();
    let mut retries_left = known.as_ref().and_then(|job| job.retries_left);
    let mut has_failed = false;
    for pod in pods {
        if pod.phase == PodPhase::Succeeded && !pod.terminating() {
            owner.succeeded.insert(pod.uid.clone());
        } else if pod.terminating() && !pod.finished_by_itself() && owner.failed.insert(pod.uid.clone()) {
            has_failed |= retries_left == Some(0);
            retries_left = retries_left.map(|left| left.saturating_sub(1));
        }
    }
    let succeeded = owner.succeeded.len();
    let wanted = usize::try_from(replicas).unwrap_or(0);
    let finished = has_failed || succeeded >= wanted || known.as_ref().is_some_and(|job| job.finished);
    let active = pods.iter().filter(|pod| !pod.terminating() && !pod.finished()).count();
    if !finished {
        for _ in succeeded + active..wanted {
            create_pod(world, key, None, None);
        }
    }
    if let Some(job) = known.filter(|job| (job.finished, job.retries_left) != (finished, retries_left)) {
        world.store.put_job(Job { finished, retries_left, ..job });
    }
}

/// Creates one pod on every node, even if it is cordoned.
fn keep_on_nodes(world: &mut WorldState, key: &str, pods: &[Arc<Pod>]) {
    let nodes: Vec<Arc<Node>> = world.store.cluster().nodes().cloned().collect();
    let desired = i32::try_from(nodes.len()).unwrap_or(i32::MAX);
    let set = world.reference_of(key).and_then(|set| world.store.cluster().daemon_set(&set.uid).cloned());
    if let Some(set) = set.filter(|set| set.desired != desired) {
        world.store.put_daemon_set(DaemonSet { desired, ..set });
    }
    for node in nodes {
        if !pods.iter().any(|pod| pod.node.as_ref() == Some(&node.name)) {
            create_pod(world, key, None, Some(node.name.clone()));
        }
    }
    #[cfg(any(test, feature = "faults"))]
    super::faults::replace_old_pods(world, key);
}

fn create_pod(world: &mut WorldState, key: &str, name: Option<&str>, node: Option<Text>) {
    #[cfg(any(test, feature = "faults"))]
    if super::faults::refuses_new_pod(world, key) {
        return;
    }
    let now = world.now;
    let Some(owner) = world.owners.get_mut(key) else { return };
    let placed = usize::try_from(owner.created).ok().and_then(|number| owner.setup.placed.get(number));
    let node = node.or_else(|| placed.map(|node| Text::from(node.as_str())));
    owner.created += 1;
    let template = Arc::clone(&owner.template);
    let of = owner.reference.as_ref().map_or(owner.setup.name.as_str(), |reference| &reference.name);
    let drawn = name.is_none();
    let name = match (name, &owner.model) {
        (Some(name), _) => name.to_owned(),
        // A user would look for a pod with a real name in the cluster that was copied.
        (None, Some(_)) => format!("{of} (new pod {})", owner.created),
        (None, None) => format!("{of}-{:03}", owner.created),
    };
    let is_job = owner.setup.kind == OwnerKind::Job;
    let job = is_job.then(|| owner.setup.name.clone());
    let instance = owner.instances.iter().find(|pod| *pod.name == name).or(owner.seen.members.get(&*name));
    if let Some(model) = instance.or(owner.model.as_ref()) {
        let pod = like(model, &name, world.store.new_uid(&name), now);
        return add_copied_pod(world, key, pod, template);
    }
    let template = tied_template(&owner.setup, &template, &name).map_or(template, Arc::new);
    let pod = Pod {
        namespace: owner.setup.namespace.as_str().into(),
        name: name.as_str().into(),
        name_is_generated: drawn,
        uid: world.store.new_uid(&name),
        created: Some(whole_second(now)),
        generation: 1,
        labels: labels(&template.labels).with(names::JOB_NAME, job.as_deref()),
        node,
        phase: PodPhase::Pending,
        ready: false,
        startup_seconds: None,
        start: None,
        startup_limit: 0,
        startup_delay: 0,
        running: Running::default(),
        pre_stop: drainplan_model::cluster::PreStop::None,
        index_failures: 0,
        grace_seconds: u32::try_from(template.grace_seconds).unwrap_or(0),
        owner: owner.reference.clone(),
        deletion: None,
        was_evicted: false,
        restart_mark: None,
        read_only_claims: 0,
        has_exclusive_disk: false,
        placement: Some(Arc::new(placement(&template))),
        protection: template.protected.then(|| Box::new(do_not_disrupt())),
        finalizers: template.finalizer.iter().map(|_| Text::from("example.com/hold")).collect(),
        mirror: owner.setup.kind == OwnerKind::Kubelet,
        deletion_cost: 0,
        moving: None,
        claims: (0..template.claims).map(|number| format!("data-{number}-{name}").into()).collect(),
        ephemeral_claims: 0,
        specified: drainplan_model::cluster::Specified::default(),
        local_volumes: local_volumes(&template),
        restart_policy: if is_job { RestartPolicy::Never } else { RestartPolicy::Always },
        trouble: None,
        unschedulable: None,
    };
    add_pod(world, key, pod, template);
}

fn do_not_disrupt() -> Protection {
    Protection {
        annotation: names::DO_NOT_DISRUPT.into(),
        value: "true".into(),
        lasts: None,
        for_karpenter: Some(jiff::SignedDuration::MAX),
        since: None,
    }
}

fn local_volumes(template: &Template) -> Arc<[LocalVolume]> {
    let scratch = template.empty_dir.then(|| LocalVolume::named("scratch", LocalKind::EmptyDir));
    let data = template.host_data.then(|| LocalVolume::named("data", LocalKind::HostPath));
    scratch.into_iter().chain(data).collect()
}

/// Returns the template for a pod of a StatefulSet that is tied to its node.
fn tied_template(setup: &WorkloadSetup, template: &Template, name: &str) -> Option<Template> {
    if !template.tied {
        return None;
    }
    let (_, ordinal) = name.rsplit_once('-')?;
    let host = setup.placed.get(ordinal.parse::<usize>().ok()?)?;
    let mut tied = template.clone();
    tied.labels.push(("host".to_owned(), host.clone()));
    tied.node_selector = Some(("kubernetes.io/hostname".to_owned(), host.clone()));
    Some(tied)
}

fn add_pod(world: &mut WorldState, key: &str, mut pod: Pod, template: Arc<Template>) {
    pod.labels = with_role(world, key, pod.labels);
    world.count_step();
    world.pods.insert(pod.uid.clone(), PodState::new(template, Some(key.to_owned())));
    #[cfg(any(test, feature = "faults"))]
    super::faults::spoil_new_pod(world, key, &mut pod);
    world.store.put_pod(pod);
}

/// Adds a pod of a workload that was copied from a real cluster, unless the API server refuses it.
fn add_copied_pod(world: &mut WorldState, key: &str, mut pod: Pod, template: Arc<Template>) {
    pod.node = world.store.cluster().workload(key).and_then(|workload| workload.template_node.clone());
    if !admission::admits(world, key, &pod) {
        return;
    }
    let uid = pod.uid.clone();
    let seen = world.owners.get(key).map(|owner| &owner.seen);
    let broken = seen.map_or(&[][..], |seen| &seen.broken);
    let is_failing =
        |pod: &&Arc<Pod>| !pod.terminating() && world.pods.get(&pod.uid).is_some_and(|it| it.failing);
    let is_broken = !broken.is_empty()
        && (seen.is_some_and(|seen| seen.breaks_new_pods)
            || world.store.cluster().pods_of(key).filter(is_failing).count() < broken.len())
        && world.assumes(Doubt::BrokenReplacement);
    pod.trouble = if is_broken { broken.first().and_then(|broken| broken.trouble.clone()) } else { None };
    add_pod(world, key, pod, template);
    if let Some(state) = world.pods.get_mut(&uid) {
        state.failing |= is_broken;
    }
}

/// Returns a new pod like the model.
fn like(model: &Pod, name: &str, uid: Text, now: Timestamp) -> Pod {
    // The claims of a StatefulSet's pod end with its name.
    let claim = |claim: &Text| match claim.strip_suffix(&*model.name) {
        Some(prefix) => Text::from(format!("{prefix}{name}")),
        None => claim.clone(),
    };
    Pod {
        name: name.into(),
        uid,
        created: Some(whole_second(now)),
        node: None,
        phase: PodPhase::Pending,
        ready: false,
        running: Running::default(),
        deletion: None,
        was_evicted: false,
        restart_mark: None,
        trouble: None,
        unschedulable: None,
        deletion_cost: 0,
        protection: model
            .protection
            .as_ref()
            .map(|of| Box::new(Protection { since: Some(now), ..Protection::clone(of) })),
        claims: model.lasting_claims().map(|key| claim(&key.name)).collect(),
        ephemeral_claims: 0,
        ..model.clone()
    }
}

/// Returns the placement that the pod's spec describes.
fn placement(template: &Template) -> Placement {
    let one_of = |key: &str, values: &[&str]| Requirement {
        key: key.into(),
        operator: Operator::In,
        values: values.iter().map(|value| Text::from(*value)).collect(),
    };
    let labels = template.node_selector.iter().map(|(key, value)| one_of(key, &[value]));
    let app = template.labels.iter().find(|(key, _)| key == "app").map_or("", |(_, app)| app);
    let siblings = PodTerm {
        pods: Selector { requirements: vec![one_of("app", &[app, &role(app)])] },
        topology_key: "kubernetes.io/hostname".into(),
        ..PodTerm::default()
    };
    let cordon = Toleration {
        key: "node.kubernetes.io/unschedulable".into(),
        exists: true,
        effect: "NoSchedule".into(),
        ..Toleration::default()
    };
    Placement {
        labels: Selector { requirements: labels.collect() },
        terms: Vec::new(),
        tolerations: template.tolerates_cordon.then_some(cordon).into_iter().collect(),
        requests: cpus(template.requests),
        priority: template.priority,
        apart: template.spread.then_some(siblings).into_iter().collect(),
        ..Placement::default()
    }
}
