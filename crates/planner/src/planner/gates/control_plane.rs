//! The members of the control plane. It keeps its majority only while at most one of them is unavailable.

use std::sync::Arc;

use drainplan_model::api::{Message, NodeReason, compose};
use drainplan_model::cluster::{Cluster, Node, Pod, PodPhase};
use jiff::{SignedDuration, Timestamp};

use super::{members, unavailable};
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance::request::WorkRequest;
use crate::planner::messages;
use crate::planner::order::upgrades::goes_first;
use crate::planner::stored::keepers;

/// So many healthy members keep a quorum, whatever happens to the others.
const QUORUM: usize = 3;
/// How long after the upgrade of a member the workers wait for the next one. Components of the control plane restart at that time.
const RECOVERY: SignedDuration = SignedDuration::from_mins(2);

/// Holds a member that must not go down now.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    if !ctx.mode.protects_cluster || !ctx.cluster.is_control_plane(&node.name) {
        return None;
    }
    let others = || ctx.cluster.control_plane_nodes().filter(|other| other.name != node.name);
    let unavailable =
        |other: &Arc<Node>| Some(messages::control_plane_at_risk(&other.name, &problem(draft, ctx, other)?));
    let (only, second_of_two) = match refused_outage(draft, ctx.cluster, node) {
        Some(Outage::OnlyMember(role)) => (Some(messages::only_control_plane(draft.name(), role)), None),
        Some(Outage::SecondOfTwo(other)) => {
            (None, Some(messages::two_etcd_members(draft.name(), &other.name)))
        }
        None => (None, None),
    };
    let is_any_held =
        ctx.cluster.control_plane_nodes().any(|member| ctx.taken.holders.contains_key(&member.name));
    let is_upcoming = is_any_held && only.is_none();
    let message = only
        .or_else(|| others().find_map(unavailable))
        .or_else(|| missing_members(draft, ctx, node))
        .or(second_of_two)?;
    let ends = Ends::by_itself_if(others().any(|other| ctx.will_be_released(&other.name)));
    let hold = Hold::new(NodeReason::ControlPlaneAtRisk, Scope::Node, ends, message);
    Some(Hold { is_upcoming, delays_workers: is_any_held || is_recovering(draft, ctx), ..hold })
}

/// Why the API server does not work while one member is down.
pub enum Outage<'a> {
    /// No other node has this role.
    OnlyMember(&'static str),
    /// Only this other node runs etcd. The majority of two is two, so neither is spare.
    SecondOfTwo(&'a Node),
}

impl<'a> Outage<'a> {
    /// Returns the outage that the maintenance of `node` causes, also while all other `members` are healthy.
    pub fn without(node: &Node, members: &[&'a Node], runs_etcd: impl Fn(&Node) -> bool) -> Option<Self> {
        let others = || members.iter().copied().filter(|other| other.name != node.name);
        if node.has_api_role() && !others().any(Node::has_api_role) {
            return Some(Self::OnlyMember("control-plane"));
        }
        if !runs_etcd(node) {
            return None;
        }
        let other_etcd: Vec<&Node> = others().filter(|other| runs_etcd(other)).take(2).collect();
        match other_etcd[..] {
            [] => Some(Self::OnlyMember("etcd")),
            [other] => Some(Self::SecondOfTwo(other)),
            _ => None,
        }
    }
}

/// Returns the outage that the plan would cause without its owner's consent.
fn refused_outage<'a>(draft: &PlanDraft<'_>, cluster: &'a Cluster, node: &Node) -> Option<Outage<'a>> {
    if draft.plan.spec.allows_control_plane_outage() {
        return None;
    }
    let members: Vec<&Node> = cluster.control_plane_nodes().map(Arc::as_ref).collect();
    Outage::without(node, &members, |member| runs_etcd(cluster, member))
}

/// k3s and RKE2 give the nodes of etcd a role. kubeadm, kOps and OpenShift only run a static pod, such as `etcd-NODE`.
fn runs_etcd(cluster: &Cluster, node: &Node) -> bool {
    node.has_etcd_role() || runs(cluster, node, "etcd")
}

/// Returns why a member is unavailable.
fn problem(draft: &PlanDraft<'_>, ctx: &Context<'_>, member: &Node) -> Option<Message> {
    if ctx.found.abandoned_requests.contains(&member.name)
        && let Some(request) = WorkRequest::on(member)
    {
        return Some(compose!("may go down for an earlier request until {}", request.deadline));
    }
    if let Some(holder) = ctx.taken.holders.get(&member.name) {
        let state = if holder.uid == draft.uid() {
            "in progress".to_owned()
        } else {
            messages::held_by(&holder.name, holder.is_command)
        };
        return Some(compose!("is {state}"));
    }
    if let Some(pod) = unavailable::upgrading_pod(ctx.cluster, member) {
        return Some(compose!(
            "is in progress: system-upgrade-controller runs pod {}/{} there",
            pod.namespace,
            pod.name
        ));
    }
    if !member.is_ready() {
        return Some("is not Ready".into());
    }
    if let Some(problem) = members::hidden_problem(ctx, member) {
        return Some(problem.into());
    }
    if let Some(pod) = static_pods(ctx.cluster, member).find(|pod| !pod.ready) {
        return Some(compose!("has a problem: {}", ctx.explainer.not_ready(pod)));
    }
    if keepers::is_left(member) {
        return Some(messages::member_left_cordoned(&member.name));
    }
    incomplete_new_member(draft, ctx, member).or_else(|| missing_component(draft, ctx.cluster, member))
}

/// Names a static pod of etcd or of the API server that only this member lacks. Its manifest may have been moved away.
fn missing_component(draft: &PlanDraft<'_>, cluster: &Cluster, member: &Node) -> Option<Message> {
    let peers: Vec<_> = cluster
        .control_plane_nodes()
        .filter(|other| other.name != member.name && is_alike(member, other) && is_alike(other, member))
        .collect();
    if peers.len() < 2 || draft.plan.spec.allows_control_plane_outage() {
        return None;
    }
    for component in ["etcd", "kube-apiserver"] {
        if !runs(cluster, member, component) && peers.iter().all(|peer| runs(cluster, peer, component)) {
            return Some(compose!(
                "lacks the static pod of {component} that the others have (if that is intended, set pace.allowControlPlaneOutage)"
            ));
        }
    }
    None
}

/// Whether a node has a static pod such as `COMPONENT-NODE`.
fn runs(cluster: &Cluster, node: &Node, component: &str) -> bool {
    static_pods(cluster, node)
        .any(|pod| pod.name.strip_prefix(component).is_some_and(|rest| rest.starts_with('-')))
}

/// The Node of a new member is Ready before all its static pods exist.
fn incomplete_new_member(draft: &PlanDraft<'_>, ctx: &Context<'_>, member: &Node) -> Option<Message> {
    let started = draft.state.started_at?;
    let is_new = |node: &Node| node.created.is_some_and(|created| created > started);
    if !is_new(member) {
        return None;
    }
    let older = ctx.cluster.control_plane_nodes().filter(|other| !is_new(other) && is_alike(other, member));
    let expected = older.map(|other| static_pods(ctx.cluster, other).count()).min()?;
    let has = static_pods(ctx.cluster, member).count();
    (has < expected).then(|| compose!("is new and has {has} of {expected} static pods"))
}

/// Any tenant can create a pod with the annotation of a mirror pod. No kubelet starts such a pod, so it never gets a status.
fn static_pods<'a>(cluster: &'a Cluster, node: &'a Node) -> impl Iterator<Item = &'a Arc<Pod>> {
    let is_real = |pod: &Pod| {
        let has_waiting_container = pod.trouble.as_ref().is_some_and(|trouble| trouble.waiting.is_some());
        &*pod.namespace == "kube-system" || pod.phase != PodPhase::Pending || has_waiting_container
    };
    cluster.pods_on(&node.name).filter(move |pod| pod.mirror && !pod.finished() && is_real(pod))
}

/// Whether a member has all roles of another one.
fn is_alike(member: &Node, other: &Node) -> bool {
    (member.has_api_role() || !other.has_api_role()) && (member.has_etcd_role() || !other.has_etcd_role())
}

/// The Node of a member was deleted, and none has joined in its place. All other members are healthy.
fn missing_members(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Message> {
    let before = usize::try_from(ctx.found.control_plane_members).unwrap_or(0);
    let now = ctx.cluster.control_plane_nodes().count();
    if now >= before {
        return None;
    }
    let stays =
        |member: &&Arc<Node>| !draft.targets.selection.contains(&member.name) && is_alike(member, node);
    let may_return = ctx.taken.going_down.iter().any(|name| ctx.cluster.node(name).is_none());
    let is_safe = !may_return && ctx.cluster.control_plane_nodes().filter(stays).count() >= QUORUM;
    (!is_safe).then(|| messages::members_missing(now, before).into())
}

/// Whether the components of the control plane may still be restarting after an upgrade.
pub fn is_recovering(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    recovered_at(draft, ctx).is_some_and(|at| ctx.waits_until(at))
}

/// Returns when the control plane has had its time to recover from the last upgrade.
fn recovered_at(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Timestamp> {
    let members =
        ctx.cluster.control_plane_nodes().filter(|member| goes_first(&draft.plan.spec, ctx, &member.name));
    let states = members.filter_map(|member| draft.state.nodes.get(&member.name));
    let done = states.filter(|state| state.was_done()).filter_map(|state| state.finished_at);
    done.max()?.checked_add(RECOVERY).ok()
}
