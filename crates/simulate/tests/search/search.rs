//! The model for stateright, which visits each state once, the nearest first.

use std::fmt::Write as _;

use drainplan_planner::planner::has_drained_label;
use stateright::{Checker as _, Model, Property};

use crate::actions::{self, Action};
use crate::decisions::Planner;
use crate::promises;
use crate::setups::Setup;
use crate::state::{State, Target};

const PROMISES: &str = "promises";
/// More writes in a row, or more runs of a plan, are a loop.
const MAX_IMMEDIATE: usize = 50;
const MAX_RUNS: i32 = 8;

struct Search {
    setup: Setup,
    disturbances: u8,
    planner: Planner,
}

impl Model for Search {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let mut state = self.setup.start();
        self.planner.decide(&mut state);
        vec![state]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        actions.extend(actions::natural(&self.setup, state));
        actions.push(Action::Restart);
        if state.disturbances < self.disturbances {
            actions.extend(actions::disturbances(&self.setup, state));
        }
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let mut state = state.clone();
        actions::apply(&self.setup, &mut state, action);
        self.planner.decide(&mut state);
        for _ in 0..MAX_IMMEDIATE {
            let Some(write) = actions::immediate(&state) else { break };
            actions::apply(&self.setup, &mut state, write);
            self.planner.decide(&mut state);
        }
        let runs = state.plans.iter().flatten().filter_map(|plan| plan.status.as_ref()?.run).max();
        state.check("no plan goes in a loop", actions::immediate(&state).is_none() && runs <= Some(MAX_RUNS));
        if state.writes.is_empty() && actions::natural(&self.setup, &state).is_empty() {
            promises::at_rest(&self.setup, &mut state);
        }
        Some(state)
    }

    /// Once the last node has rightly got its order, a bad kernel cannot spread further.
    fn within_boundary(&self, state: &State) -> bool {
        state.broken.is_some() || !self.setup.kind.has_bad_kernel() || !has_drained_label(&state.nodes[1])
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always(PROMISES, |_, state: &State| state.broken.is_none())]
    }
}

/// Returns the number of states, or the broken promise in one line and then the way to it.
pub fn run(setup: Setup, disturbances: u8) -> Result<usize, String> {
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let checker = Search { setup, disturbances, planner: Planner::default() }
        .checker()
        .threads(threads)
        .spawn_bfs()
        .join();
    let Some(path) = checker.discovery(PROMISES) else { return Ok(checker.unique_state_count()) };
    let mut text = format!("broken: {}", path.last_state().broken.unwrap_or_default());
    for pair in path.into_vec().windows(2) {
        if let [(_, Some(action)), (state, _)] = pair {
            let _ = write!(text, "\n  {action:?} {}", result(*action, state));
        }
    }
    Err(text)
}

/// Describes the object that a write has changed.
fn result(action: Action, state: &State) -> String {
    match action {
        Action::Arrive(_, Target::Node(index)) => {
            let node = &state.nodes[index];
            let keys = node.annotations.keys().chain(node.labels.iter().map(|(key, _)| key));
            let marks: Vec<&str> = keys.filter_map(|key| key.strip_prefix("drainplan.dev/")).collect();
            format!("{}; {}", if node.unschedulable { "cordoned" } else { "schedulable" }, marks.join(" "))
        }
        Action::Arrive(_, Target::Status(index)) => {
            let nodes = state.plans[index]
                .iter()
                .filter_map(|plan| plan.status.as_ref())
                .flat_map(|status| &status.nodes);
            let nodes = nodes.map(|node| {
                format!("{} {:?} {}", node.name, node.phase, node.reason.as_deref().unwrap_or_default())
            });
            nodes.collect::<Vec<_>>().join(", ")
        }
        _ => String::new(),
    }
}
