//! Decides which events and chat messages are due about the drains that others perform.

use std::collections::BTreeMap;
use std::time::Duration;

use drainplan_model::api::words::{count, list};
use drainplan_model::api::{Problem, Reason};
use drainplan_model::cluster::Cluster;
use drainplan_planner::other_drains::{Blocker, Stuck};
use drainplan_planner::planner::PlanEvent;
use foldhash::HashMap;
use k8s_openapi::api::core::v1::ObjectReference;

use super::events::{RENEWAL, Series};
use super::plan_events::reference_to;

/// How many events one round of the survey publishes or renews.
const MAX_EVENTS: usize = 20;
/// The shortest time between two messages. What begins meanwhile shares the next one.
const MESSAGE_PAUSE: Duration = Duration::from_mins(5);
/// A wait that has ended gets a new message only if it returns later than this.
const FORGET: Duration = Duration::from_mins(30);

/// What this process has told about the waits.
#[derive(Default)]
pub struct Told {
    /// The last write of an event, by the uid of its object and its reason.
    events: HashMap<(String, &'static str), (Duration, Series)>,
    /// When each wait that has had its message was last seen.
    messages: BTreeMap<(Blocker, Reason), Duration>,
    last_message: Option<Duration>,
}

impl Told {
    /// Returns the events to publish or to renew now. Each object has one for each reason.
    pub fn due_events(
        &mut self,
        cluster: &Cluster,
        stuck: &[Stuck],
        now: Duration,
    ) -> Vec<(ObjectReference, PlanEvent, Series)> {
        self.events.retain(|_, (at, _)| now < *at + 2 * RENEWAL);
        let mut due = Vec::new();
        // Each budget gets its event before any gets those on its pods. New events come before renewals.
        let mut all: Vec<_> = stuck.iter().flat_map(|stuck| stuck.events().enumerate()).collect();
        all.sort_by_key(|(rank, _)| *rank);
        for renews in [false, true] {
            for (_, event) in &all {
                if due.len() == MAX_EVENTS {
                    return due;
                }
                let Some(object) = reference_to(cluster, &event.subject) else { continue };
                let key = (object.uid.clone().unwrap_or_default(), event.reason);
                let last = self.events.get(&key).copied();
                if last.is_none_or(|(at, _)| renews && at + RENEWAL <= now) {
                    let series = Series::next(&(&key, &event.note), last.map(|(_, series)| series));
                    self.events.insert(key, (now, series));
                    due.push((object, event.clone(), series));
                }
            }
        }
        due
    }

    /// Returns the title and the problem of a message about the waits that have had none.
    pub fn due_message(&mut self, stuck: &[Stuck], now: Duration) -> Option<(String, Problem)> {
        let key = |stuck: &Stuck| Some((stuck.blocker.clone(), stuck.first.first()?.wait.reason));
        let mut new = Vec::new();
        for (key, stuck) in stuck.iter().filter_map(|stuck| Some((key(stuck)?, stuck))) {
            match self.messages.get_mut(&key) {
                Some(seen) => *seen = now,
                None => new.push((key, stuck)),
            }
        }
        self.messages.retain(|_, seen| now < *seen + FORGET);
        if self.last_message.is_some_and(|last| now < last + MESSAGE_PAUSE) {
            return None;
        }
        new.sort_by_key(|(_, stuck)| !stuck.is_lasting());
        let ((_, first), more) = new.split_first()?;
        let mut title = format!("A drain waits for {}", name(&first.blocker));
        if !more.is_empty() {
            let names: Vec<String> = more.iter().map(|(_, stuck)| name(&stuck.blocker)).collect();
            let budgets =
                more.iter().filter(|(_, stuck)| matches!(stuck.blocker, Blocker::Budget(_))).count();
            let kinds = [(budgets, "more PDB"), (more.len() - budgets, "more node")];
            let kinds = kinds.into_iter().filter(|(number, _)| *number > 0);
            let others = list(&kinds.map(|(number, kind)| count(number, kind)).collect::<Vec<_>>());
            title = format!(
                "{title}. Drains also wait for {others}: {}. kubectl drainplan status explains them",
                list(&names)
            );
        }
        let problem = first.problem()?;
        self.last_message = Some(now);
        self.messages.extend(new.into_iter().map(|(key, _)| (key, now)));
        Some((title, problem))
    }
}

fn name(blocker: &Blocker) -> String {
    match blocker {
        Blocker::Budget(budget) => format!("PDB {}/{}", budget.namespace, budget.name),
        Blocker::Node(node) => format!("pods on node {node}"),
    }
}

#[cfg(test)]
mod tests {
    use drainplan_planner::other_drains::fleet::{Fleet, taint};
    use serde_json::json;

    use super::*;

    /// Lets rounds pass. Returns the kinds of the objects of each round's events, and the titles of the messages.
    fn run(fleet: &mut Fleet, told: &mut Told, minutes: u64) -> (Vec<Vec<String>>, Vec<String>) {
        let mut events = Vec::new();
        let mut messages = Vec::new();
        for _ in 0..6 * minutes {
            fleet.after(10);
            let due = told.due_events(&fleet.cluster, &fleet.stuck, fleet.now);
            events.push(due.into_iter().map(|(object, ..)| object.kind.unwrap()).collect::<Vec<_>>());
            messages.extend(told.due_message(&fleet.stuck, fleet.now).map(|(title, _)| title));
        }
        events.retain(|round| !round.is_empty());
        (events, messages)
    }

    #[test]
    fn a_node_that_stays_stuck_has_one_message_and_events_that_never_expire() {
        let mut fleet = Fleet::default();
        let mut told = Told::default();
        fleet.node("a", &taint("karpenter.sh/disrupted")).held("db", "a");
        let (events, messages) = run(&mut fleet, &mut told, 24 * 60);
        assert_eq!(events, vec![["PodDisruptionBudget", "Node", "Pod"]; 24 * 3]);
        assert_eq!(messages, ["A drain waits for PDB shop/db"]);
        assert!(told.events.values().all(|(_, series)| series.count == 24 * 3), "each is one event object");

        // An autoscaler gives up, and tries again.
        for (pause, expected) in [(10, 0), (31, 1)] {
            fleet.node("a", &json!({}));
            assert_eq!(run(&mut fleet, &mut told, pause), (vec![], vec![]));
            fleet.node("a", &taint("karpenter.sh/disrupted"));
            assert_eq!(run(&mut fleet, &mut told, 1).1.len(), expected);
        }
    }

    #[test]
    fn many_budgets_take_turns_and_share_messages() {
        let mut fleet = Fleet::default();
        let mut told = Told::default();
        fleet.node("a", &taint("karpenter.sh/disrupted"));
        for number in 10..40 {
            fleet.held(&format!("app{number}"), "a");
        }
        let (events, messages) = run(&mut fleet, &mut told, 1);
        assert_eq!(events.iter().map(Vec::len).collect::<Vec<_>>(), [20, 20, 20, 1]);
        assert_eq!(events[0], ["PodDisruptionBudget"; 20]);
        let title = "A drain waits for PDB shop/app10. Drains also wait for 29 more PDBs: PDB shop/app11, ";
        assert!(messages.len() == 1 && messages[0].starts_with(title), "{messages:?}");
        fleet.held("late", "a");
        assert_eq!(run(&mut fleet, &mut told, 3).1, [""; 0]);
        assert_eq!(run(&mut fleet, &mut told, 2).1, ["A drain waits for PDB shop/late"]);
    }

    #[test]
    fn a_message_counts_budgets_and_nodes() {
        let mut fleet = Fleet::default();
        fleet.node("a", &taint("karpenter.sh/disrupted")).held("db", "a").held("web", "a");
        run(&mut fleet, &mut Told::default(), 1);
        let mut stuck = fleet.stuck.clone();
        stuck.push(stuck[0].clone());
        stuck[2].blocker = Blocker::Node("b".into());
        let (title, _) = Told::default().due_message(&stuck, fleet.now).unwrap();
        let more = "Drains also wait for 1 more PDB and 1 more node: PDB shop/web and pods on node b.";
        assert!(title.contains(more), "{title}");
    }
}
