//! The order in which the end-to-end tests get their control planes.

use harness::schedule::Need::{Alone, Empty, Own, Shared};
use harness::schedule::{Need, Schedule};

/// The tests are named by their position.
fn schedule(max_planes: usize, needs: &[Need]) -> Schedule<usize> {
    Schedule::new(max_planes, needs.iter().copied().zip(0..).collect())
}

#[test]
fn the_longest_tests_get_the_control_planes() {
    let mut tests = schedule(3, &[Own, Alone, Empty, Alone, Empty, Own]);
    assert_eq!(tests.start(), [(0, 1), (1, 2), (2, 3)]);
    assert_eq!(tests.start(), []);
    tests.finish(3, true);
    assert_eq!(tests.start(), [(4, 3)], "an empty control plane stays empty while tests need one");
}

#[test]
fn four_tests_share_a_control_plane_and_one_that_runs_alone_waits_for_all() {
    let mut tests = schedule(1, &[Shared, Alone, Shared, Shared, Shared, Shared]);
    assert_eq!(tests.start(), [(0, 1), (2, 1), (3, 1), (4, 1)]);
    for expected in [vec![(5, 1)], vec![], vec![], vec![], vec![(1, 1)]] {
        tests.finish(1, true);
        assert_eq!(tests.start(), expected);
    }
}

#[test]
fn only_one_control_plane_is_shared() {
    let mut tests = schedule(3, &[Shared, Shared, Shared, Shared, Shared, Empty]);
    assert_eq!(tests.start(), [(0, 1), (1, 1), (2, 1), (3, 1), (5, 2)]);
    tests.finish(2, true);
    assert_eq!(tests.start(), []);
    tests.finish(1, true);
    assert_eq!(tests.start(), [(4, 1)]);
}

#[test]
fn a_control_plane_passes_on_only_to_tests_that_can_bear_its_past() {
    let reused =
        [(Empty, Empty), (Empty, Shared), (Empty, Alone), (Shared, Shared), (Shared, Alone), (Alone, Alone)];
    for first in [Empty, Shared, Alone, Own] {
        for second in [Empty, Shared, Alone, Own] {
            let mut tests = schedule(1, &[first, second]);
            let mut started = tests.start();
            tests.finish(1, true);
            started.extend(tests.start());
            let plane = if reused.contains(&(first, second)) { 1 } else { 2 };
            assert_eq!(started, [(0, 1), (1, plane)], "{second:?} after {first:?}");
        }
    }
}

#[test]
fn a_control_plane_is_given_up_after_a_failure_and_at_the_end() {
    let mut tests = schedule(1, &[Alone, Alone]);
    assert_eq!(tests.start(), [(0, 1)]);
    tests.finish(1, false);
    assert_eq!(tests.start(), [(1, 2)]);
    assert_eq!((tests.need_of(1), tests.need_of(2)), (None, Some(Alone)));
    tests.finish(2, true);
    assert_eq!(tests.start(), []);
    assert_eq!(tests.need_of(2), None);
}
