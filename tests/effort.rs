//! How many simulations and events the forecast of a mixed cluster takes. `make bench NAME=forecast` has the times.

#![allow(clippy::unwrap_used, reason = "a test says so by failing")]

#[allow(dead_code, reason = "the benchmark uses the rest")]
#[path = "../e2e/harness/mixed.rs"]
mod mixed;

use drainplan_model::cluster::Files;
use drainplan_simulate::forecast::upgrade::{Changes, Provider, UpgradeQuestion, forecast};
use drainplan_simulate::forecast::{Assumptions, OneByOne};
use mixed::Mixed;

/// Without `unblock` and with it: the expected case, the worst one, and up to four variations of it. Two more confirm the remedies.
const MAX_WHOLE_SIMULATIONS: u64 = 14;
/// The move of a pod has about 15 events.
const MAX_EVENTS_FOR_A_POD: u64 = 15 * MAX_WHOLE_SIMULATIONS;

#[test]
fn the_effort_of_a_forecast_does_not_grow_with_its_findings() {
    for (provider, trouble_in) in [(Provider::Eks, 20), (Provider::Karpenter, 20)] {
        let mut files = Files::default();
        let cluster = Mixed { pools: 1, trouble_in, load: 40, ..Mixed::usual(provider, 90) };
        files.add_text("mixed.json", &cluster.dump()).unwrap();
        let question = UpgradeQuestion {
            cluster: files.finish().0,
            now: mixed::TAKEN_AT.parse().unwrap(),
            provider: None,
            settings: Vec::new(),
            changes: Changes::default(),
            assumptions: Assumptions::default(),
        };
        let answer = forecast(&question, &OneByOne).unwrap();
        let is_bounded = answer.effort.whole_simulations <= MAX_WHOLE_SIMULATIONS
            && answer.effort.events <= MAX_EVENTS_FOR_A_POD * 90 * 30;
        assert!(is_bounded && !answer.passes, "{cluster:?}: {:?}", answer.effort);
    }
}
