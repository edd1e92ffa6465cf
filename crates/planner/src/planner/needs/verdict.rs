//! May the plan take this node, and if not, why not? The answer follows from its signals, its record and the time.

use drainplan_model::api::{DrainPlanSpec, NeedState, NodeNeed, NodeSignal, after, names};
use drainplan_model::cluster::{Claim, Node};
use jiff::{SignedDuration, Timestamp};

use super::watched::WatchedNode;
use crate::planner::maintenance::record::{NodeRecord, reboot_required_since};
use crate::planner::messages;
use crate::planner::stored::keepers;
use crate::planner::stored::last_result::{Outcome, Record};
use crate::planner::stored::seconds::{as_stored, next_second};

/// The pause after a failed drain.
pub const RETRY: SignedDuration = SignedDuration::from_hours(1);
/// For so long after its return a node is not maintained again.
const DAY: SignedDuration = SignedDuration::from_hours(24);
/// For so long after its return a node may show its old signal: detectors need time to notice the repair.
const SETTLING: SignedDuration = SignedDuration::from_mins(5);

/// What all verdicts of a decision share.
pub struct Judge<'a> {
    pub spec: &'a DrainPlanSpec,
    /// The entries of `nodes.when`, as the status names them.
    pub causes: Vec<String>,
    /// The digests that count as the present spec.
    pub digests: Vec<String>,
    /// Since when nodes need maintenance that the status does not list.
    pub unlisted_since: Option<Timestamp>,
    pub now: Timestamp,
}

/// The answer for one node.
pub struct Verdict {
    pub state: NeedState,
    /// The index in `nodes.when`; `None` for the version, and for a node that is only kept out.
    pub signal: Option<usize>,
    pub transition: Option<Timestamp>,
    pub since: Timestamp,
    /// When the state ends by itself.
    pub until: Option<Timestamp>,
    /// Whether `since` decides when the node is taken. Only a status that lists the node remembers it.
    pub is_timed: bool,
    /// Whether `since` is the time of this decision.
    pub is_new: bool,
    /// A fault has come back after the maintenance.
    pub has_returned: bool,
    /// From when on it is worth a warning that the maintenance has not removed the label or kept the version.
    pub remains_at: Option<Timestamp>,
}

impl Judge<'_> {
    /// Whether the spec has changed since the maintenance of a node has failed.
    fn is_corrected(&self, record: &Record) -> bool {
        record.result == Outcome::MaintenanceFailed && !self.digests.contains(&record.spec)
    }

    /// Returns the record that follows from what a person or a detector has done, if that is another one.
    pub fn next_record(&self, watched: &WatchedNode) -> Option<Record> {
        let record = watched.record.as_ref()?;
        let result = if watched.has_fault { Outcome::Uncordoned } else { Outcome::UncordonedAndCleared };
        match record.result {
            Outcome::KeptOut | Outcome::MaintenanceFailed if !is_kept(watched) => {
                Some(Record::new(result, as_stored(self.now).0))
            }
            Outcome::Uncordoned if !watched.has_fault => Some(Record::new(result, record.at)),
            _ => None,
        }
    }

    /// Judges a node. `listed` is its entry in the status.
    pub fn of(&self, watched: &WatchedNode, listed: Option<&NodeNeed>) -> Option<Verdict> {
        let next = self.next_record(watched);
        let record = next.as_ref().or(watched.record.as_ref());
        let mut need = self.most_urgent(watched, record, listed);
        if let Some(record) = record {
            let is_corrected = self.is_corrected(record);
            if need.is_none() && is_corrected && self.spec.reboots_if_required() {
                // The failed reboot has removed the label. The reboot component then declines, and the node is only checked.
                need = Some(Verdict::new(NeedState::Due, None, record.at));
            }
            // After a correction of the spec, the node whose maintenance has failed is tried again. So is the drain of a sick node.
            let is_retried = need.is_some() && (is_corrected || (record.undrained && watched.has_fault));
            if is_kept(watched) && !is_retried {
                return Some(Verdict::new(NeedState::KeptOut, need.and_then(|need| need.signal), record.at));
            }
        }
        let mut need = need?;
        if need.state == NeedState::Due && self.spec.is_standing() {
            if watched.is_skipped {
                need.state = NeedState::CordonedByOther;
            } else if is_dead(&watched.node) {
                need.state = NeedState::NotReady;
            }
        }
        Some(need)
    }

    /// Judges each signal of a node, and returns the one that is due first.
    fn most_urgent(
        &self,
        watched: &WatchedNode,
        record: Option<&Record>,
        listed: Option<&NodeNeed>,
    ) -> Option<Verdict> {
        if !watched.has_cause {
            return None;
        }
        if self.spec.nodes.when.is_empty() {
            return Some(self.of_signal(watched, None, None, record, listed));
        }
        watched
            .signals
            .iter()
            .map(|(index, transition)| self.of_signal(watched, Some(*index), *transition, record, listed))
            .min_by_key(Verdict::rank)
    }

    /// Returns the cause of a need as the status has it.
    pub fn cause(&self, watched: &WatchedNode, signal: Option<usize>) -> String {
        match signal.and_then(|index| self.causes.get(index)) {
            Some(cause) => cause.clone(),
            None if watched.has_cause => messages::lacks_version(&watched.node.kubelet_version),
            None => String::new(),
        }
    }

    fn of_signal(
        &self,
        watched: &WatchedNode,
        signal: Option<usize>,
        transition: Option<Timestamp>,
        record: Option<&Record>,
        listed: Option<&NodeNeed>,
    ) -> Verdict {
        let entry = signal.and_then(|index| self.spec.nodes.when.get(index));
        let is_fault = entry.is_some_and(NodeSignal::is_fault);
        let wait = entry.map_or_default(NodeSignal::duration);
        let is_timed = is_fault || !wait.is_zero();
        let known = if let Some(listed) = listed
            && is_same_need(listed, &self.cause(watched, signal), transition)
        {
            Some(listed.since.0)
        } else if is_timed {
            None
        } else {
            self.stored_since(&watched.node, entry, listed).or(self.unlisted_since)
        };
        let repaired_at = if is_fault { record.and_then(|record| record.back) } else { None };
        let mut since = known.unwrap_or(next_second(self.now).0);
        if let Some(earliest) = watched.node.created.max(repaired_at) {
            since = since.max(earliest);
        }
        let has_returned = repaired_at.is_some_and(|repaired| since < after(repaired, DAY));
        let wait = if has_returned { wait.max(SETTLING) } else { wait };
        // A run takes no node that seems to be created after its start.
        let ripe_at = if wait.is_zero() { watched.node.created } else { Some(after(since, wait)) };
        let ripe_at = ripe_at.max(entry.and_then(|signal| self.settled_at(&watched.node, signal)));
        let mut verdict = Verdict {
            transition,
            is_timed,
            is_new: known.is_none(),
            has_returned,
            ..Verdict::new(NeedState::Due, signal, since)
        };
        if let Some(at) = ripe_at.filter(|at| self.now < *at) {
            verdict.state = NeedState::Observed;
            verdict.until = Some(at);
        }
        match record {
            Some(record) => self.after_last_result(verdict, record, is_fault),
            None => verdict,
        }
    }

    /// Returns from when on a label counts again, if the work of another plan may have removed its cause. drainplan's own labels never
    /// outlast their cause, and a fault does not wait.
    fn settled_at(&self, node: &Node, signal: &NodeSignal) -> Option<Timestamp> {
        if signal.label.as_ref()?.starts_with(names::PREFIX) {
            return None;
        }
        let work = NodeRecord::on(node).ok()?.filter(|work| !self.digests.contains(&work.spec))?;
        Some(after(work.finished_at?, SETTLING))
    }

    /// Returns the age of a need as the Node has it, so that neither a failure nor a new plan makes the need younger.
    fn stored_since(
        &self,
        node: &Node,
        signal: Option<&NodeSignal>,
        listed: Option<&NodeNeed>,
    ) -> Option<Timestamp> {
        let mut since = None;
        if signal.is_some_and(|signal| signal.label.as_deref() == Some(names::REBOOT_REQUIRED)) {
            since = reboot_required_since(node);
        } else if signal.is_some_and(|signal| signal.label.as_deref() == Some(names::REPLACEMENT_REQUIRED)) {
            since = node.replacement_required_since();
        }
        if since.is_none() && listed.is_some_and(|listed| listed.state == NeedState::KeptOut) {
            since = NodeRecord::on(node).ok()??.needed_since;
        }
        since.filter(|since| *since <= self.now).map(|since| as_stored(since).0)
    }

    /// Delays a need for what the plan has last done with the node.
    fn after_last_result(&self, mut verdict: Verdict, record: &Record, is_fault: bool) -> Verdict {
        let is_same_work = self.spec.target_version().is_none_or(|target| target.matches(&record.version));
        // A record keeps the time of the last maintenance, also when a drain fails weeks later.
        let recently_back = record.back.filter(|back| self.now < after(*back, DAY));
        let remains = if !is_fault && is_same_work { recently_back } else { None };
        let (state, until) = match record.result {
            Outcome::Uncordoned if is_fault => {
                return Verdict { state: NeedState::UncordonedByHand, until: None, ..verdict };
            }
            Outcome::Uncordoned | Outcome::UncordonedAndCleared if !is_fault => {
                (NeedState::UncordonedByHand, Some(after(record.at, DAY)))
            }
            // A new spec may be the remedy. A result without a spec counts for each.
            Outcome::DrainFailed | Outcome::KeptOut
                if record.spec.is_empty() || self.digests.contains(&record.spec) =>
            {
                (NeedState::AwaitingRetry, Some(after(record.at, pause_after(record))))
            }
            _ => (NeedState::AwaitingRetry, remains.map(|back| after(back, DAY))),
        };
        if until.is_some_and(|until| self.now < until) && until > verdict.until {
            verdict.state = state;
            verdict.until = until;
            verdict.remains_at = remains.map(|back| after(back, SETTLING));
        }
        verdict
    }
}

impl Verdict {
    /// Returns a key that is smallest for the most urgent verdict.
    fn rank(&self) -> (bool, Timestamp, bool, Timestamp) {
        (self.state != NeedState::Due, self.until.unwrap_or(Timestamp::MAX), !self.has_returned, self.since)
    }

    fn new(state: NeedState, signal: Option<usize>, since: Timestamp) -> Self {
        Self {
            state,
            signal,
            transition: None,
            since,
            until: None,
            is_timed: false,
            is_new: false,
            has_returned: false,
            remains_at: None,
        }
    }
}

/// Returns the pause after a failed drain. A withdrawn request has moved all pods in vain, so each further one doubles the pause.
fn pause_after(record: &Record) -> SignedDuration {
    RETRY.saturating_mul(2_i32.saturating_pow(record.withdrawn.saturating_sub(1).into())).min(DAY)
}

/// Whether a node is not Ready, although no plan reboots it.
fn is_dead(node: &Node) -> bool {
    !node.is_ready() && Claim::on(node).is_none()
}

/// Whether the plan has left the node cordoned, and nobody has uncordoned it. The record is written before the claim ends.
fn is_kept(WatchedNode { node, record, .. }: &WatchedNode) -> bool {
    record.as_ref().is_some_and(|record| record.result.keeps_out())
        && (keepers::is_cordoned(node) || Claim::on(node).is_some())
}

/// Whether the status lists the node for this cause, without a break since.
fn is_same_need(listed: &NodeNeed, cause: &str, transition: Option<Timestamp>) -> bool {
    listed.state != NeedState::KeptOut
        && listed.transition.as_ref().map(|at| at.0) == transition
        && listed.cause == cause
}
