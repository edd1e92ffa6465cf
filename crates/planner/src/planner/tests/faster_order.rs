//! The hint that the fastest order would end sooner.

use drainplan_explain::memory::{ExpectedCourse, Saving};

use super::*;
use crate::planner::{Severity, events_between};

/// Decides with this result of a simulation, and returns the events about the order.
fn step(world: &mut World, run: i32, seconds: i64) -> Vec<(Severity, String)> {
    let fastest_saves = Some(Saving { run, seconds, remaining: 3600 });
    world
        .memory
        .expected
        .insert("uid-p".into(), ExpectedCourse { fastest_saves, ..ExpectedCourse::default() });
    let before = world.status_of("p");
    world.step();
    let events = events_between("p", before.as_ref(), world.status("p")).into_iter();
    events.filter(|event| event.reason == "FasterOrder").map(|event| (event.severity, event.note)).collect()
}

#[test]
fn a_run_by_name_says_once_what_the_fastest_order_saves() {
    let world = World::new().node("a").node("b").service("web", &["a", "b"], None);
    let mut world = world.plan("p", &over(&["a", "b"], &json!({})));
    for _ in 0..3 {
        assert_eq!(step(&mut world, 7, 1380), [], "that is the saving of another run");
    }
    let hint = "with pace.order: Fastest the plan would save 23m of the remaining 1h; you can set that field while the plan runs";
    assert_eq!(step(&mut world, 1, 1380), [(Severity::Normal, hint.to_owned())]);
    assert!(super::fastest::ready_message(&world).contains(hint));

    // A new leader has no forecast at first, and then another one.
    world.memory.expected.clear();
    world.step();
    assert_eq!(step(&mut world, 1, 900), []);
    assert_eq!(
        world.status("p").warnings.iter().map(|warning| &*warning.message).collect::<Vec<_>>(),
        [hint]
    );

    world.edit_plan("p", |plan| {
        plan.spec.pace.get_or_insert_default().order = Some(drainplan_model::api::NodeOrder::Fastest);
    });
    assert_eq!(step(&mut world, 1, 900), []);
    assert_eq!(world.status("p").warnings, []);
}
