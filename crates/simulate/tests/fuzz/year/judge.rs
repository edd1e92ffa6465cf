//! The five promises over a year, the size of what drainplan stores, and its messages.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use drainplan_model::api::{DrainPlan, NodePhase, names};
use drainplan_model::cluster::{Claim, Node, Text};
use drainplan_planner::planner::{CordonedNode, Notice, selects};
use drainplan_simulate::simulate::TraceEvent;
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;

use super::fine::Fine;
use super::happenings::{DAY, DISK, Year};
use super::kernels::Flaw;
use super::rules::{
    BACKUP, BAD_UPDATE, BOUNDED, CONTENT, HEALTHY, LASTING, NEWS, REASON, RETURN, SERVICE, TURN,
};
use super::windows::is_for_reboots;
use crate::promises::is_sick;
use crate::verdict::{Verdict, hold, hold_unless};

/// The figures of all years together.
#[derive(Default)]
pub struct Figures {
    reboots: usize,
    messages: BTreeMap<&'static str, usize>,
    /// The longest waits without a message, of routine work and of a sick node.
    unpatched: SignedDuration,
    sick: SignedDuration,
    status_bytes: usize,
    annotation_bytes: usize,
}

/// A node that needs a plan.
struct Need {
    /// Since when neither a message nor a suspension excuses the wait.
    since: Timestamp,
    /// The budgets that a message has blamed for it.
    blamed: BTreeSet<String>,
}

pub struct Judge<'f> {
    figures: &'f mut Figures,
    pub fine: Fine,
    /// By plan and node.
    needs: BTreeMap<(String, Text), Need>,
    /// The blocking budgets that a message has named, each with the plan that has sent it.
    named: BTreeSet<(String, String)>,
    cordoned_since: BTreeMap<Text, Timestamp>,
    /// When each message was sent, without its times and the number of its run.
    sent: BTreeMap<String, Timestamp>,
    /// The plan that has last evicted a pod of the service without a budget, and when.
    evicted: Option<(String, Timestamp)>,
    /// The Jobs that the present drain of each node has evicted.
    cut_off: BTreeMap<Text, Text>,
}

impl<'f> Judge<'f> {
    pub fn new(figures: &'f mut Figures) -> Self {
        Self {
            figures,
            fine: Fine::default(),
            needs: BTreeMap::new(),
            named: BTreeSet::new(),
            cordoned_since: BTreeMap::new(),
            sent: BTreeMap::new(),
            evicted: None,
            cut_off: BTreeMap::new(),
        }
    }

    pub fn fact(&mut self, year: &Year, fact: &TraceEvent) -> Verdict {
        let cluster = year.world.store().cluster();
        self.fine.fact(year, fact);
        match fact {
            TraceEvent::RebootAsked { node } => self.ordered(year, node),
            TraceEvent::JobStarted { job, .. } => {
                self.ordered(year, cluster.node(&job.node).expect("a node"))
            }
            TraceEvent::NodePatched { before, after, .. } => self.patched(year, before, after),
            TraceEvent::Evicted { eviction, code: 201, .. } if eviction.pod.name.starts_with("backup") => {
                self.cut_off.insert(eviction.node.clone(), eviction.pod.name.clone());
                Ok(())
            }
            TraceEvent::Evicted { eviction, code: 201, .. } if eviction.pod.name.starts_with("web") => {
                let plan = cluster
                    .node(&eviction.node)
                    .and_then(|node| CordonedNode::of(node))
                    .map_or_default(|node| node.plan);
                let (now, has_pod) = (
                    year.world.now(),
                    year.world.pods_of("shop/web").iter().any(|pod| pod.ready && !pod.terminating()),
                );
                let other = self.evicted.replace((plan.clone(), now)).filter(|(other, at)| {
                    *other != plan && now.duration_since(*at).as_secs() < super::cluster::WEB_SECONDS
                });
                hold(SERVICE, has_pod || other.is_none(), || {
                    format!("{plan} evicts the last pod after {other:?}")
                })
            }
            _ => Ok(()),
        }
    }

    fn ordered(&mut self, year: &Year, node: &Node) -> Verdict {
        self.figures.reboots += 1;
        self.needs.retain(|(_, name), _| *name != node.name);
        let plan = Claim::on(node).and_then(|claim| year.world.store().plan(claim.plan));
        let cut_off = self.cut_off.remove(&node.name);
        let is_wrong = cut_off.is_some() && plan.is_some_and(|it| is_for_reboots(it));
        hold(BACKUP, !is_wrong, || format!("{cut_off:?} was evicted from {}", node.name))
    }

    fn patched(&mut self, year: &Year, before: &Node, after: &Node) -> Verdict {
        let change = || format!("{before:?} becomes {after:?}");
        let bytes = after.annotations.iter().map(|(key, value)| key.len() + value.len()).sum();
        self.figures.annotation_bytes = self.figures.annotation_bytes.max(bytes);
        hold(BOUNDED, bytes < 4 << 10, change)?;
        if !before.annotations.contains_key(names::ORDER) && after.annotations.contains_key(names::ORDER) {
            no_bad_kernel_shows(year, after)?;
        }
        let name = &*after.name;
        let is_damaged = year.kernels.hit.contains_key(name)
            || year.kernels.well_at.get(name).is_some_and(|at| year.world.now() < *at)
            || year.dead.contains(name)
            || year.power_cut.contains(name)
            || year.world.store().plans().any(|plan| is_sick(plan, after))
            || after.conditions.iter().any(|it| *it.kind == *DISK && &*it.status == "True")
            || year.broken.iter().any(|broken| broken.contains(name));
        if !has_failed(before) {
            hold_unless(HEALTHY, is_damaged, !has_failed(after), change)?;
        }
        if !before.unschedulable || after.unschedulable {
            return Ok(());
        }
        self.cordoned_since.remove(&after.name);
        self.cut_off.remove(&after.name);
        hold(RETURN, !year.broken.iter().any(|broken| broken.contains(&*after.name)), change)?;
        // A retry can boot another bad kernel, whose crash is still to come.
        let shows_bad_kernel = year.kernels.hit.get(name).is_some_and(|at| *at <= year.world.now());
        if has_failed(before) {
            hold(RETURN, !shows_bad_kernel, change)?;
        }
        Ok(())
    }

    pub fn message(&mut self, year: &Year, plan: &DrainPlan, notice: &Notice) -> Verdict {
        let (name, status, now) =
            (plan.name_any(), plan.status.as_ref().expect("a status"), year.world.now());
        *self.figures.messages.entry(notice.verb).or_default() += 1;
        let bytes = serde_json::to_vec(status).expect("JSON").len();
        self.figures.status_bytes = self.figures.status_bytes.max(bytes);
        hold(BOUNDED, bytes < 64 << 10, || format!("the status of {name} has {bytes} bytes"))?;
        hold(CONTENT, !notice.problems.is_empty(), || format!("{name} {}", notice.verb))?;

        for budget in year.blocked.keys() {
            if super::person::names_budget(notice, budget) {
                self.named.insert(((*budget).to_owned(), name.clone()));
            }
        }
        // A message can come before the next look has noticed the need that it explains.
        for node in year.world.store().cluster().nodes() {
            if !self.needs.contains_key(&(name.clone(), node.name.clone())) {
                self.look_at_need(year, plan, node)?;
            }
        }
        for ((_, node), need) in self.needs.iter_mut().filter(|((of, _), _)| *of == name) {
            let listed =
                status.nodes.iter().find(|listed| *listed.name == **node && listed.phase != NodePhase::Done);
            // To be left over by a run that has failed is no cause.
            let is_named = |name: &str| notice.problems.iter().any(|problem| problem.is_on(name));
            let has_cause = match notice.verb {
                "has started"
                | "has completed"
                | "has a warning about its next run"
                | "has a node back"
                | "has an unhealthy node"
                | "has lost a node" => false,
                "cannot drain a node" => is_named(node),
                "is stalled" | "is still stalled" if status.stalled_reason() != Some("AllBlocked") => {
                    // The message must name this node, or another one that holds it.
                    let cluster = year.world.store().cluster();
                    is_named(node)
                        || status.stopped_by.iter().any(|failed| is_named(&failed.name))
                        || cluster
                            .nodes()
                            .any(|it| is_named(&it.name) && (is_sick(plan, it) || it.unschedulable))
                }
                _ => listed.is_some(),
            };
            if has_cause {
                need.since = now;
                let budgets = listed.iter().flat_map(|node| &node.waiting).flat_map(|pod| &pod.budgets);
                need.blamed.extend(budgets.cloned());
            }
        }

        let identities: Vec<_> =
            notice.problems.iter().map(drainplan_model::api::Problem::identity).collect();
        // It is news that a stop no longer ends by itself.
        let ends: Vec<&String> = if notice.verb == "is stalled" {
            status.stopped_by.iter().map(|failed| &failed.ends_by).collect()
        } else {
            Vec::new()
        };
        let text = format!("{name} {}: {identities:?} {ends:?}", notice.verb);
        let has_done_work =
            status.run_has_ended() && status.node_counts.as_ref().is_some_and(|counts| counts.done > 0);
        if has_done_work && notice.verb == "has completed" {
            // Nodes can become due minutes apart, and the next run then has other nodes.
            self.sent.retain(|earlier, _| !earlier.starts_with(&format!("{name} has started")));
        }
        let before = self.sent.insert(text.clone(), now);
        let is_reminder = notice.verb == "has failed"
            && before.is_some_and(|before| now.as_second() - before.as_second() >= (DAY * 6).as_secs());
        let has_changed = before.is_some_and(|before| year.has_changed_for(&subjects(notice), before));
        hold_unless(NEWS, has_done_work || is_reminder || has_changed, before.is_none(), || {
            format!("after {before:?} again: {text}")
        })
    }

    /// Checks what takes time to go wrong.
    pub fn look(&mut self, year: &Year) -> Verdict {
        if let Some(broken) = year.broken.as_ref().filter(|broken| !broken.is_empty()) {
            hold(BAD_UPDATE, broken.len() == 1, || format!("{broken:?}"))?;
        }
        self.named.retain(|(budget, _)| year.blocked.contains_key(budget.as_str()));
        self.fine.look(year)?;
        let store = year.world.store();
        self.needs.retain(|(plan, _), _| store.plan(plan).is_some());
        for node in store.cluster().nodes() {
            self.look_at_cordon(year, node)?;
            for plan in store.plans() {
                self.look_at_need(year, plan, node)?;
            }
        }
        Ok(())
    }

    /// The person is told of each cordon that stays, so only the budget of a pod on that node can make one last.
    fn look_at_cordon(&mut self, year: &Year, node: &Node) -> Verdict {
        hold(REASON, !node.unschedulable || CordonedNode::of(node).is_some(), || format!("{node:?}"))?;
        if !node.unschedulable {
            self.cordoned_since.remove(&node.name);
            return Ok(());
        }
        let now = year.world.now();
        let since = self.cordoned_since.entry(node.name.clone()).or_insert(now);
        let mut pods = year.world.store().cluster().pods_on(&node.name);
        let is_blocked = pods.any(|pod| year.blocked.keys().any(|workload| pod.name.starts_with(workload)));
        hold_unless(LASTING, is_blocked, now < *since + DAY * 9, || {
            format!("cordoned since {since}: {node:?}")
        })?;
        if is_blocked {
            *since = now;
        }
        Ok(())
    }

    fn look_at_need(&mut self, year: &Year, plan: &DrainPlan, node: &Node) -> Verdict {
        let (spec, now, key) = (&plan.spec, year.world.now(), (plan.name_any(), node.name.clone()));
        let is_empty = || node.unschedulable && year.is_empty(&node.name);
        let is_needed = match spec.target_version() {
            Some(target) => !target.is_reached_by(&node.kubelet_version),
            None if spec.nodes.watches_faults() => is_sick(plan, node),
            None => {
                year.unpatched.contains(&*node.name)
                    && (node.is_ready() || node.labels.get(names::REBOOT_REQUIRED).is_some())
            }
        };
        // A plan that keeps a node out answers for it.
        let is_kept_by_other = node.annotations.get(names::KEPT_CORDONED).is_some_and(|by| **by != *key.0);
        if !is_needed || is_empty() || !selects(&spec.nodes, node) {
            self.needs.remove(&key);
            return Ok(());
        }
        let need = self.needs.entry(key).or_insert(Need { since: now, blamed: BTreeSet::new() });
        // A plan names a budget once. A node that needs maintenance later has its explanation when the status names that budget.
        let is_named = |budget: &String| self.named.contains(&(budget.clone(), plan.name_any()));
        let mut nodes = plan.status.iter().flat_map(|status| &status.nodes);
        if let Some(listed) = nodes.find(|listed| *listed.name == *node.name) {
            let budgets = listed.waiting.iter().flat_map(|pod| &pod.budgets);
            need.blamed.extend(budgets.filter(|budget| is_named(budget)).cloned());
        }
        let is_reported = |budget: &String| year.blocked.get(budget.as_str()) == Some(&true);
        if spec.suspend || is_kept_by_other || need.blamed.iter().any(is_reported) {
            need.since = now;
        }
        let waited = now.duration_since(need.since);
        let longest =
            if spec.nodes.watches_faults() { &mut self.figures.sick } else { &mut self.figures.unpatched };
        *longest = waited.max(*longest);
        // A node may miss one weekly window, for example while it is repaired.
        let limit = if spec.windows.is_empty() { DAY * 3 } else { DAY * 15 };
        hold(TURN, waited <= limit, || {
            let status = plan.status.as_ref().map(|status| &status.conditions[0].message);
            format!("{} has needed {} since {}: {status:?}", node.name, plan.name_any(), need.since)
        })
    }
}

/// Returns what a message is about: the nodes and objects that have a problem, and those on which the reader must act.
fn subjects(notice: &Notice) -> String {
    let of_problems = notice.problems.iter().flat_map(|problem| {
        let remedies = problem.message.remedies.iter().map(|remedy| &remedy.text);
        problem.nodes.iter().chain(&problem.objects).chain(remedies)
    });
    of_problems.cloned().collect::<Vec<_>>().join(" ")
}

/// Whether a node was left cordoned for a failure. A suspension leaves a node without a result.
fn has_failed(node: &Node) -> bool {
    node.annotations.contains_key(names::LEFT_CORDONED)
        && !node.annotations.get(names::CORDON_DETAILS).is_some_and(|details| details.contains("unfinished"))
}

/// Checks the order for a node that does not have the bad kernel. A machine that is still in maintenance only uses its slot.
fn no_bad_kernel_shows(year: &Year, node: &Node) -> Verdict {
    let store = year.world.store();
    let plan = store.plan(Claim::on(node).expect("a claim").plan).expect("a plan");
    if year.kernels.hit.contains_key(&*node.name) {
        return Ok(());
    }
    // Kubernetes shows a dead machine as Ready for a while.
    let lag = SignedDuration::from_secs(if year.kernels.flaw == Some(Flaw::NoBoot) { 60 } else { 2 });
    let shown = year.kernels.hit.iter().filter(|(_, at)| **at + lag < year.world.now());
    let shown = shown.filter_map(|(name, _)| store.cluster().node(name));
    for broken in shown.filter(|it| selects(&plan.spec.nodes, it)) {
        // A sick machine that breaks during its repair shows nothing about the kernel, and stops only the plan for that fault.
        let was_repair = year.kernels.repaired.contains(&*broken.name);
        let has_slots = plan.spec.max_concurrent_nodes(usize::MAX) > 1
            || Claim::on(broken).is_some_and(|it| it.plan != plan.name_any());
        let uses_slot = has_slots && broken.annotations.contains_key(names::ORDER) && !has_failed(broken);
        hold_unless(BAD_UPDATE, is_sick(plan, node) || was_repair || uses_slot, false, || {
            format!("{} gets an order after {broken:?}", node.name)
        })?;
    }
    Ok(())
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "reboots and upgrades: {}", self.reboots)?;
        writeln!(f, "messages: {} {:?}", self.messages.values().sum::<usize>(), self.messages)?;
        writeln!(
            f,
            "longest time without a message: {} h unpatched, {} h sick",
            self.unpatched.as_hours(),
            self.sick.as_hours()
        )?;
        write!(
            f,
            "most bytes: {} in a status, {} in the annotations of a node",
            self.status_bytes, self.annotation_bytes
        )
    }
}
