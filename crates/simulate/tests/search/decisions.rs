//! Asks the real planner, and turns its requests into writes. Each decision begins with an empty memory, as after a restart.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use drainplan_explain::memory::{CheckAnswer, Heartbeat, JobView, Memory, Permission};
use drainplan_model::api::{CheckResult, DrainPlan, DrainPlanStatus, NodePhase, Problem, names};
use drainplan_model::cluster::{Claim, Cluster, Node, Pod, PodPhase, Running, Text};
use drainplan_planner::planner::{Cache, Decisions, JobAction, Plans, Request, Settings, decide};
use jiff::SignedDuration;
use kube::ResourceExt as _;

use crate::state::{Actor, COMMAND, Shared, State, Target, Write, digest};

/// So many decisions take about a gigabyte.
const MAX_DECISIONS: usize = 1_000_000;

type Writes = Vec<(Target, Write)>;

/// The decisions so far, by a digest of their input, and the plans that they have written. Many states share these.
#[derive(Default)]
pub struct Planner {
    decisions: Mutex<HashMap<u64, Arc<Writes>>>,
    plans: Mutex<HashMap<u64, Shared<DrainPlan>>>,
}

impl Planner {
    /// Lets the controller and the command decide. An earlier write to the same target stays on its way, however outdated it is.
    pub fn decide(&self, state: &mut State) {
        for (actor, own) in [(Actor::Controller, 0..COMMAND), (Actor::Command, COMMAND..COMMAND + 1)] {
            let runs = match actor {
                Actor::Controller => !state.controller_is_away,
                Actor::Command => state.plans[COMMAND].is_some(),
            };
            if !runs {
                continue;
            }
            let machines: Vec<_> =
                state.machines.iter().map(|machine| (machine.has_pod, machine.is_dead)).collect();
            let starting = nodes_being_written(state, actor);
            let key = digest(&(
                state.ticks,
                &state.nodes,
                &state.plans[own.clone()],
                &state.jobs,
                machines,
                &starting,
            ));
            let known = self.decisions.lock().expect("a lock").get(&key).cloned();
            let writes = known.unwrap_or_else(|| {
                let readable = state.plans[own].iter().flatten().map(|plan| Arc::clone(&plan.1)).collect();
                let plans = Plans { readable, nodes_being_written: starting, ..Plans::default() };
                let writes = Arc::new(self.writes(state, actor, ask(state, actor, &plans)));
                let mut decisions = self.decisions.lock().expect("a lock");
                if decisions.len() >= MAX_DECISIONS {
                    decisions.clear();
                }
                decisions.insert(key, Arc::clone(&writes));
                writes
            });
            for (target, write) in writes.iter() {
                if !is_overtaken_claim(state, write) {
                    state.writes.entry((actor, *target)).or_insert_with(|| write.clone());
                }
            }
        }
    }

    fn writes(&self, state: &State, actor: Actor, decisions: Decisions) -> Writes {
        let mut requests = decisions.cleanup;
        // Only evictions wait for the taints of the next nodes.
        if state.machines.iter().any(|machine| machine.has_pod)
            || state.nodes.iter().any(|node| !node.taints.is_empty())
        {
            requests.extend(decisions.taints);
        }
        let mut writes = Writes::new();
        for decision in decisions.plans {
            let mut plans =
                state.plans.iter().enumerate().filter_map(|(index, plan)| Some((index, plan.as_ref()?)));
            let (index, plan) = plans.find(|(_, plan)| plan.name_any() == decision.plan).expect("the plan");
            let status = decision.status.map(without_report);
            if status.is_some() && status != plan.status {
                writes.push((
                    Target::Status(index),
                    self.write(index, DrainPlan { status, ..DrainPlan::clone(plan) }),
                ));
            }
            for request in decision.requests {
                if matches!(request, Request::AddFinalizer(_) | Request::RemoveFinalizer(_)) {
                    let mut plan = DrainPlan::clone(plan);
                    plan.metadata.finalizers = matches!(request, Request::AddFinalizer(_))
                        .then(|| vec![names::FINALIZER.to_owned()]);
                    writes.push((Target::Finalizer(index), self.write(index, plan)));
                } else if !matches!(request, Request::MarkEnded { .. }) {
                    // No backup is restored here, so that annotation would only double the states.
                    requests.push(request);
                }
            }
        }
        writes.extend(requests.into_iter().filter_map(|request| write_of(state, actor, request)));
        writes
    }

    fn write(&self, index: usize, plan: DrainPlan) -> Write {
        let plan = Shared::new(plan);
        Write::Plan(index, self.plans.lock().expect("a lock").entry(digest(&plan)).or_insert(plan).clone())
    }
}

/// Whether `kubectl drainplan status` would show an error. The statuses of a state lack their problems.
pub fn reports_error(state: &State) -> bool {
    let readable = state.plans[..COMMAND].iter().flatten().map(|plan| Arc::clone(&plan.1)).collect();
    let decisions = ask(state, Actor::Controller, &Plans { readable, ..Plans::default() });
    let statuses = decisions.plans.iter().filter_map(|decision| decision.status.as_ref());
    statuses.flat_map(DrainPlanStatus::problems).any(Problem::is_error)
}

/// The reconciler sends no claim while it writes a status that gives the node up (`Reconciler::is_outdated`).
fn is_overtaken_claim(state: &State, write: &Write) -> bool {
    let Write::Node(index, node) = write else { return false };
    let (None, Some(claim)) = (Claim::on(&state.nodes[*index]), Claim::on(node)) else { return false };
    state.writes.values().any(|write| match write {
        Write::Plan(_, plan) if plan.name_any() == claim.plan => {
            let mut listed = plan.status.iter().flat_map(|status| &status.nodes);
            !listed.any(|listed| *listed.name == *node.name && listed.phase.is_in_progress())
        }
        _ => false,
    })
}

fn nodes_being_written(state: &State, actor: Actor) -> Vec<(String, Text)> {
    let mut nodes = Vec::new();
    for ((by, _), write) in &state.writes {
        if let Write::Plan(_, plan) = write
            && *by == actor
        {
            let listed = plan.status.iter().flat_map(|status| &status.nodes);
            nodes.extend(
                listed
                    .filter(|node| node.phase.is_in_progress())
                    .map(|node| (plan.name_any(), node.name.as_str().into())),
            );
        }
    }
    nodes
}

/// Decides, and answers the requests that only read at once.
fn ask(state: &State, actor: Actor, plans: &Plans) -> Decisions {
    let (now, mut cluster, mut memory) = (state.now(), Cluster::new(), Memory::default());
    for (node, machine) in state.nodes.iter().zip(&state.machines) {
        cluster.apply_node(Node::clone(node));
        let renewed = if machine.is_dead { jiff::Timestamp::MIN } else { jiff::Timestamp::MAX };
        memory.heartbeats.get_or_insert_default().leases.insert(node.name.clone(), Heartbeat::After(renewed));
        if machine.has_static_pod {
            cluster.apply_pod(static_pod(node));
        }
        if machine.has_pod {
            let (name, node) = (node.name.clone(), Some(node.name.clone()));
            cluster.apply_pod(Pod {
                uid: name.clone(),
                name,
                node,
                phase: PodPhase::Running,
                ready: true,
                ..Pod::default()
            });
        }
    }
    memory.permissions.record(None, Permission::Granted, now);
    for (name, view) in &state.jobs {
        memory.jobs.record(name.clone(), JobView::clone(view), now - SignedDuration::from_mins(1));
    }
    let settings = Settings { is_command: actor == Actor::Command, rehearses: false, ..Settings::default() };
    loop {
        let decisions = decide(plans, &cluster, &memory, now, &settings, &mut Cache::default());
        let mut has_answers = false;
        for request in decisions.plans.iter().flat_map(|decision| &decision.requests) {
            match request {
                Request::ListPods { node, since } => {
                    memory.evictions.check_empty(node.clone(), *since);
                    memory.evictions.confirm_empty(node, *since);
                }
                Request::Probe { probe, at } => {
                    let answer = CheckAnswer {
                        template: Some(Arc::default()),
                        ..CheckAnswer::new(CheckResult::Passing, "")
                    };
                    memory.probes.record(Arc::clone(probe), answer, *at, now);
                }
                _ => continue,
            }
            has_answers = true;
        }
        if !has_answers {
            return decisions;
        }
    }
}

/// Returns a pod that has a new container in each boot.
fn static_pod(node: &Node) -> Pod {
    let since = u32::try_from(node.boot_id.len()).expect("few boots");
    Pod {
        uid: "static".into(),
        name: "static".into(),
        node: Some(node.name.clone()),
        mirror: true,
        phase: PodPhase::Running,
        ready: node.is_ready(),
        running: Running { since, ready_since: since },
        ..Pod::default()
    }
}

fn write_of(state: &State, actor: Actor, request: Request) -> Option<(Target, Write)> {
    let index = |name: &Text| state.nodes.iter().position(|node| node.name == *name).expect("the node");
    Some(match request {
        Request::PatchNode { node, patch, .. } => {
            assert_eq!(patch[0]["path"], "/metadata/resourceVersion");
            let manager =
                if actor == Actor::Command { names::COMMAND_FIELD_MANAGER } else { names::FIELD_MANAGER };
            let patched = state.nodes[index(&node)].patched(&patch, manager).expect("a valid patch");
            (Target::Node(index(&node)), Write::Node(index(&node), Shared::new(patched)))
        }
        Request::Evict(eviction) => (Target::Pod(index(&eviction.node)), Write::Evict(index(&eviction.node))),
        Request::Job(request) => {
            let view = match request.action {
                JobAction::Create => JobView::Created {
                    namespace: "jobs".into(),
                    uid: request.job.name.clone(),
                    is_on_node: true,
                },
                JobAction::Run | JobAction::Withdraw => JobView::Succeeded,
                JobAction::Settle => JobView::Settled,
            };
            (Target::Job, Write::Job(request.job.name, Shared::new(view)))
        }
        _ => return None,
    })
}

/// Removes what neither the planner nor the agent reads back, so that a new sentence is no new state.
fn without_report(mut status: DrainPlanStatus) -> DrainPlanStatus {
    (status.conditions, status.warnings, status.waiting_for, status.blocked_on, status.problems) =
        Default::default();
    (status.notes.run_problems, status.columns) = Default::default();
    (status.node_counts, status.pod_counts, status.progress, status.earlier_runs) = Default::default();
    // No search lasts for `timeouts.idle`.
    (status.idle_since, status.suspended_at, status.notes.maintained) = Default::default();
    status.nodes.retain(|node| node.phase != NodePhase::Pending);
    for node in &mut status.nodes {
        (node.message, node.message_parts, node.update, node.stage, node.waiting) = Default::default();
        if node.phase.is_in_progress() {
            node.reason = None;
        }
    }
    if let Some(last) = &mut status.last_run {
        last.message.clear();
    }
    // Every signal counts at once, so the times of the list decide nothing.
    if let Some(needs) = &mut status.needs {
        (needs.nodes, needs.oldest_since, needs.needed, needs.kept_out) = Default::default();
    }
    status
}
