//! Advice from several workers, and the comparison of the orders for the controller.

use std::ops::ControlFlow;
use std::sync::Mutex;

use serde_json::{Value, json};

use super::{Objects, over};
use crate::forecast::{Progress, Question, Workers, expected_course, forecast, forecast_on};

/// Workers that only pretend to be many. They record the size of each batch, and the progress.
#[derive(Default)]
struct Recorder {
    count: usize,
    batches: Mutex<Vec<usize>>,
    said: Mutex<Vec<String>>,
}

impl Workers for Recorder {
    fn count(&self) -> usize {
        self.count
    }

    fn run(&self, jobs: usize, work: &(dyn Fn(usize) + Sync)) {
        self.batches.lock().unwrap().push(jobs);
        (0..jobs).for_each(work);
    }

    fn report(&self, progress: Progress) {
        self.said.lock().unwrap().push(progress.to_string());
    }
}

/// Four services with a pod on each of two neighbouring nodes. Their pods start in so many seconds.
fn fleet(startup: i64, pace: Value) -> Question {
    let nodes = ["a", "b", "c", "d", "e", "f", "g", "h"];
    let mut objects = Objects::nodes(&[&nodes[..], &["spare"]].concat());
    for (name, on) in ["api", "db", "mail", "web"].into_iter().zip(nodes.chunks(2)) {
        objects = objects.service(name, on, startup).budget(name, &json!({"maxUnavailable": 1}));
    }
    let mut spec = over(&nodes);
    spec["pace"] = pace;
    objects.ask(&spec)
}

#[test]
fn the_answer_does_not_depend_on_the_number_of_workers() {
    for pace in
        [json!({}), json!({"maxConcurrentNodes": 2}), json!({"order": "Fastest", "maxConcurrentNodes": 8})]
    {
        let question = fleet(100, pace);
        let alone = forecast(&question).unwrap();
        assert!(alone.enough_nodes.is_some(), "{alone:#?}");
        let batches = [1, 2, 8].map(|count| {
            let workers = Recorder { count, ..Recorder::default() };
            assert_eq!(forecast_on(&question, &workers, |_| ()).unwrap(), alone, "{count} workers");
            workers.batches.into_inner().unwrap()
        });
        assert!(batches[0][1..].iter().all(|size| *size == 1), "one worker does not guess: {batches:?}");
        assert!(batches[2].len() < batches[0].len(), "{batches:?}");
    }
}

#[test]
fn the_first_answer_comes_before_the_advice() {
    let (workers, mut first) = (Recorder { count: 2, ..Recorder::default() }, None);
    let whole = forecast_on(&fleet(100, json!({})), &workers, |answer| {
        first = Some((answer.clone(), std::mem::take(&mut *workers.said.lock().unwrap())));
    });
    let (whole, (first, before), after) =
        (whole.unwrap(), first.unwrap(), workers.said.into_inner().unwrap());
    assert_eq!((&first.nodes, first.ends_at, &first.slowest), (&whole.nodes, whole.ends_at, &whole.slowest));
    assert!(first.slowest.is_some() && first.faster_by.is_empty() && !whole.faster_by.is_empty());
    assert!(before.contains(&"simulating the plan: 3 of 8 nodes".to_owned()), "{before:?}");
    assert_eq!(before.last().unwrap(), "simulating the worst case");
    assert_eq!(after[0], "trying Fastest with 1 node and Fastest with 8 nodes");
}

#[test]
fn only_a_large_saving_of_the_fastest_order_is_worth_a_hint() {
    let saving = |question: &Question| {
        let (mut own, mut fastest) =
            (|_: &_, _: &_| ControlFlow::Continue(()), |_: &_, _: &_| ControlFlow::Continue(()));
        expected_course(question, &mut own, Some(&mut fastest)).unwrap().fastest_saves
    };
    let slow = fleet(100, json!({}));
    assert_eq!(saving(&slow).unwrap().seconds, forecast(&slow).unwrap().faster_by[0].seconds);
    assert_eq!(saving(&fleet(6, json!({}))), None, "less than a minute");

    let long_soak = fleet(100, json!({"soak": "80s"}));
    let answer = forecast(&long_soak).unwrap();
    assert!((60..answer.seconds.unwrap() / 5).contains(&answer.faster_by[0].seconds), "{answer:#?}");
    assert_eq!(saving(&long_soak), None, "less than a fifth");
}

#[test]
fn a_forecast_does_not_repeat_the_hint_of_the_status() {
    let mut question = fleet(100, json!({}));
    let status = json!({"phase": "Running", "startedAt": super::time(0), "warnings": [{"reason": "FasterOrder", "message": "old"}]});
    question.plans[0].status = serde_json::from_value(status).unwrap();
    assert_eq!(forecast(&question).unwrap().warnings, []);
}

#[test]
fn names_the_limit_of_the_controller_where_more_nodes_would_help() {
    let mut question = fleet(100, json!({"order": "Fastest", "maxConcurrentNodes": 8}));
    question.settings.max_cordoned_nodes = drainplan_model::api::IntOrPercent::Int(1);
    let advice = forecast(&question).unwrap().describe_pace().unwrap();
    assert!(advice.contains("allows 1 (maxCordonedNodes)") && !advice.contains("nothing"), "{advice}");
}

#[test]
fn the_advice_stops_at_its_bound_with_any_number_of_workers() {
    use crate::forecast::trials::changes::{MAX_WORK, Trial, Trials};
    let question = fleet(100, json!({}));
    let course = crate::forecast::courses::plan::run(&question, &question.plans[0]).unwrap();
    for count in [1, 8] {
        let workers = Recorder { count, ..Recorder::default() };
        let mut trials = Trials::new(&question, &question.plans[0], &course, &workers);
        trials.objects = MAX_WORK / 30;
        let wanted = [1, 2, 3].map(Trial::Fastest);
        trials.prepare(wanted.to_vec());
        assert_eq!(wanted.map(|trial| trials.get(&trial).is_some()), [true, true, false]);
        assert!(trials.has_stopped && workers.batches.lock().unwrap().iter().sum::<usize>() == 2);
    }
}

#[test]
fn a_guess_does_not_fail_a_plan_with_a_short_timeout() {
    let spec = json!({"nodes": {"names": ["a"]}, "timeouts": {"maintenance": "4m"}, "afterDrain": {"waitFor": "Reboot"}});
    let forecast = forecast(&Objects::nodes(&["a", "spare"]).ask(&spec)).unwrap();
    assert!(forecast.seconds.is_some_and(|seconds| (120..180).contains(&seconds)), "{forecast:#?}");
}

#[test]
fn no_number_of_nodes_is_tried_that_the_reboots_alone_rule_out() {
    let nodes = ["a", "b", "c", "d", "e", "f", "g", "h"];
    let mut spec = over(&nodes);
    spec["afterDrain"] = json!({"waitFor": "Reboot"});
    spec["pace"] = json!({"order": "Fastest", "canary": {"nodes": 0}});
    let workers = Recorder { count: 1, ..Recorder::default() };
    let answer =
        forecast_on(&Objects::nodes(&nodes).daemon_set("agent", &nodes, 1).ask(&spec), &workers, |_| ())
            .unwrap();
    assert_eq!(answer.faster_by[0].change, "pace.maxConcurrentNodes: 8");
    let mut tried = workers.said.into_inner().unwrap();
    tried.retain(|progress| progress.starts_with("trying"));
    assert_eq!(tried, ["trying 8 nodes at once"]);
}

#[test]
fn a_job_needs_no_reboot_component_and_has_its_canary() {
    for after_drain in [json!({"waitFor": "Reboot", "reboot": "Always"}), json!({"then": "Uncordon"})] {
        let spec = json!({"nodes": {"names": ["a", "b"]}, "pace": {"maxConcurrentNodes": 2},
            "jobs": {"maintenance": "update"}, "afterDrain": after_drain});
        let forecast = forecast(&Objects::nodes(&["a", "b", "spare"]).ask(&spec)).unwrap();
        let [first, second] = &forecast.nodes[..] else { panic!("{forecast:#?}") };
        assert!(forecast.blocked_nodes() == 0 && first.ends_at <= second.starts_at, "{forecast:#?}");
    }
}

#[test]
fn a_plan_that_fails_gets_no_trials_for_advice() {
    let objects = Objects::nodes(&["a", "b", "c", "spare"])
        .service("db", &["a"], 5)
        .budget("db", &json!({"maxUnavailable": 0}))
        .service("web", &["b", "b", "c"], 60)
        .budget("web", &json!({"maxUnavailable": 1}));
    let workers = Recorder { count: 2, ..Recorder::default() };
    let answer = forecast_on(&objects.ask(&over(&["a", "b", "c"])), &workers, |_| ()).unwrap();
    assert_eq!(*workers.batches.lock().unwrap(), [2], "only the expected case and the worst one");
    let [blocked] = Vec::from_iter(answer.nodes.iter().filter(|node| node.blocked))[..] else { panic!() };
    assert!(blocked.name == "a" && blocked.message.as_ref().unwrap().contains("shop/db"), "{blocked:?}");
    assert_eq!(answer.budgets[0].name, "web");
}
