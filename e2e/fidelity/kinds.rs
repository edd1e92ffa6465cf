//! Twelve kinds of clusters, drawn from a seed. Their pods take seconds to start and to stop, as real ones do.

use drainplan_model::cluster::Amount;
use drainplan_planner::reconciler::Random;
use drainplan_simulate::simulate::{Delay, OwnerKind, WorkloadSetup};
use serde_json::json;

use super::drains::{Drain, app, finished_job, max_unavailable, min_available, of_kind};

/// The grace period of all pods of the testbed, which these pods use up.
const GRACE: u64 = 5000;
const NODES: [&str; 4] = ["a", "b", "c", "d"];

type Kind = (&'static str, fn(&mut Draw) -> Drain);

/// All kinds.
pub const KINDS: [Kind; 12] = [
    ("one service", one_service),
    ("two services", two_services),
    ("percentages", percentages),
    ("minAvailable", min_available_of_service),
    ("stateful", stateful),
    ("no budget", no_budget),
    ("blocked singleton", blocked_singleton),
    ("overlapping budgets", overlapping_budgets),
    ("several nodes at once", several_at_once),
    ("one pod per node", one_per_node),
    ("finished jobs", finished_jobs),
    ("soak", soak),
];

/// Draws the numbers of a cluster.
pub struct Draw(pub Random);

impl Draw {
    fn between(&mut self, least: u64, most: u64) -> u64 {
        least + self.0.below(most - least + 1)
    }

    fn nodes(&mut self) -> &'static [&'static str] {
        let count = usize::try_from(self.between(2, 4)).unwrap_or(2);
        NODES.get(..count).unwrap_or(&NODES)
    }

    /// Returns a service with some pods for each node. They are Ready after 4 to 10 s.
    fn service(&mut self, name: &str, nodes: &[&str], per_node: i32) -> WorkloadSetup {
        let ready = self.between(4000, 10_000);
        let replicas = i32::try_from(nodes.len()).unwrap_or(1) * per_node;
        slow(app(name, replicas, ready))
    }
}

fn slow(mut workload: WorkloadSetup) -> WorkloadSetup {
    workload.template.terminates = Delay::millis(GRACE);
    workload
}

fn drain(name: &str) -> Drain {
    Drain::new(name, "2m", "Uncordon")
}

fn one_service(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let web = draw.service("web", nodes, 2);
    drain("one service").on(nodes, vec![web]).budget("web", &["web"], max_unavailable(1)).roomy()
}

fn two_services(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let services = vec![draw.service("web", nodes, 1), draw.service("api", nodes, 2)];
    drain("two services")
        .on(nodes, services)
        .budget("web", &["web"], max_unavailable(1))
        .budget("api", &["api"], max_unavailable(1))
        .roomy()
}

fn percentages(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let web = draw.service("web", nodes, 3);
    let percent = draw.between(15, 50);
    drain("percentages")
        .on(nodes, vec![web])
        .budget("web", &["web"], |budget| {
            budget.max_unavailable = Some(Amount::Text(format!("{percent}%").into()));
        })
        .roomy()
}

fn min_available_of_service(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let web = draw.service("web", nodes, 2);
    let available = web.replicas - i32::try_from(draw.between(1, 2)).unwrap_or(1);
    drain("minAvailable").on(nodes, vec![web]).budget("web", &["web"], min_available(available)).roomy()
}

fn stateful(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let db = of_kind(OwnerKind::StatefulSet { parallel: true }, draw.service("db", nodes, 1));
    drain("stateful").on(nodes, vec![db]).budget("db", &["db"], max_unavailable(1)).roomy()
}

fn no_budget(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let web = draw.service("web", nodes, 3);
    drain("no budget").on(nodes, vec![web]).roomy()
}

fn blocked_singleton(draw: &mut Draw) -> Drain {
    let web = draw.service("web", &["a", "b"], 2);
    let singleton = draw.service("queue", &["c"], 1);
    Drain::new("blocked singleton", "40s", "Uncordon")
        .on(&["a", "b"], vec![web])
        .on(&["c"], vec![singleton])
        .budget("web", &["web"], max_unavailable(1))
        .budget("queue", &["queue"], min_available(1))
        .roomy()
}

fn overlapping_budgets(draw: &mut Draw) -> Drain {
    let web = draw.service("web", &["a", "b"], 2);
    let two = draw.service("thumbs", &["c"], 2);
    Drain::new("overlapping budgets", "40s", "Uncordon")
        .on(&["a", "b"], vec![web])
        .on(&["c"], vec![two])
        .budget("web", &["web"], max_unavailable(1))
        .budget("gold", &["thumbs"], max_unavailable(1))
        .budget("silver", &["thumbs", "other"], min_available(1))
        .roomy()
}

fn several_at_once(draw: &mut Draw) -> Drain {
    let services = vec![draw.service("web", &NODES, 1), draw.service("api", &NODES, 1)];
    let nodes = draw.between(2, 3);
    drain("several nodes at once")
        .on(&NODES, services)
        .budget("web", &["web"], max_unavailable(1))
        .budget("api", &["api"], max_unavailable(1))
        .roomy()
        .with("pace", json!({"maxConcurrentNodes": nodes}))
}

fn one_per_node(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let mut web = draw.service("web", nodes, 1);
    web.template.spread = true;
    drain("one pod per node").on(nodes, vec![web]).budget("web", &["web"], max_unavailable(1)).roomy()
}

fn finished_jobs(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let web = draw.service("web", nodes, 2);
    drain("finished jobs")
        .on(nodes, vec![finished_job("report"), web])
        .budget("web", &["web"], max_unavailable(1))
        .roomy()
}

fn soak(draw: &mut Draw) -> Drain {
    let nodes = draw.nodes();
    let web = draw.service("web", nodes, 2);
    let soak = format!("{}s", draw.between(5, 15));
    drain("soak")
        .on(nodes, vec![web])
        .budget("web", &["web"], max_unavailable(2))
        .roomy()
        .with("pace", json!({"soak": soak}))
}
