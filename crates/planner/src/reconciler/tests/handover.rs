//! The lease is handed over before the controller's own pod is evicted.

use super::*;

/// What is decided when only the own pod is left on a node, and something else could be evicted.
fn hand_over() -> Decisions {
    let hand_over = Request::HandOverLease { pod: "uid-own".into() };
    let requests = vec![Request::Evict(eviction()), hand_over];
    let decision = Decision { plan: "p".into(), uid: "uid-p".into(), status: None, requests, waits: None };
    Decisions { plans: vec![decision], ..Decisions::default() }
}

#[test]
fn finishes_requests_before_the_lease_is_handed_over() {
    let mut reconciler = leading();
    let requests = turn(&mut reconciler, at(5));
    let write = write_of(&requests);
    reconciler.follow(hand_over(), Duration::ZERO, at(10));
    assert!(reconciler.take_requests().is_empty(), "an answer is still to come");
    reconciler.conclude(refused(&write), at(20));
    reconciler.follow(hand_over(), Duration::ZERO, at(30));
    assert!(reconciler.take_requests().is_empty(), "the report had to wait, and is written first");
    reconciler.follow(hand_over(), Duration::ZERO, at(35));
    assert!(matches!(reconciler.take_requests().as_slice(), [Request::HandOverLease { .. }]));
    assert!(reconciler.memory().evictions.was_handed_over("uid-own"));
    assert!(reconciler.decide(true, at(40)).is_none(), "the lease is as good as gone");
    reconciler.conclude(Outcome::HandedOver, at(50));
    assert!(reconciler.decide(false, at(60)).is_none());
    // It comes back, and whoever acts reads first what the other has written.
    assert!(reconciler.decide(true, at(20_000)).is_none());
    assert!(matches!(reconciler.take_requests().as_slice(), [Request::ListPlans]));
}

#[test]
fn gives_up_a_handover_after_a_slow_request() {
    let mut reconciler = leading();
    let requests = turn(&mut reconciler, at(5));
    write_of(&requests);
    reconciler.follow(hand_over(), Duration::ZERO, at(10));
    assert!(reconciler.take_requests().is_empty() && reconciler.decide_at() <= at(5010).steady);
    reconciler.follow(hand_over(), Duration::ZERO, at(5009));
    assert!(reconciler.take_requests().is_empty());
    reconciler.follow(hand_over(), Duration::ZERO, at(5010));
    assert!(
        matches!(reconciler.take_requests().as_slice(), [Request::Evict(_)]),
        "the rest of the decision is followed"
    );
    assert!(reconciler.memory().evictions.was_handed_over("uid-own"), "and the own pod is evicted next");
}

#[test]
fn writes_statuses_before_the_lease_is_handed_over() {
    let mut reconciler = leading();
    let first = write_of(&turn(&mut reconciler, at(5)));
    let mut written = plan(8, false);
    written.status = Some(first.status.clone());
    let (counted, events) = (first.counted.clone(), vec![]);
    let result = Ok(Arc::new(written));
    reconciler.conclude(Outcome::Status { uid: "uid-p".into(), counted, events, result }, at(10));
    let with = |message: &str| {
        let mut status = first.status.clone();
        status.blocked_on = Some(message.to_owned());
        let mut decisions = hand_over();
        decisions.plans[0].status = Some(status);
        decisions
    };
    reconciler.follow(
        Decisions {
            plans: vec![Decision { requests: vec![], ..with("x").plans[0].clone() }],
            ..Decisions::default()
        },
        Duration::ZERO,
        at(20),
    );
    assert!(reconciler.take_requests().is_empty(), "it is too soon after the last one");
    reconciler.follow(with("x"), Duration::ZERO, at(30));
    write_of(&reconciler.take_requests());
}
