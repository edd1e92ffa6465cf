//! What a forecast loses by deciding only at ticks.

use super::*;

/// The last bystander makes the cluster large enough for ticks.
#[test]
fn ticks_change_the_end_by_at_most_three_percent() {
    let nodes = ["a", "b", "c", "d", "e", "f"];
    let seconds = |pods: usize| {
        let question = Objects::nodes(&["a", "b", "c", "d", "e", "f", "spare", "full"])
            .daemon_set("agent", &nodes, 5)
            .service("web", &nodes.repeat(2), 20)
            .budget("web", &json!({"maxUnavailable": 1}))
            .service("bystander", &vec!["full"; pods - 3 * nodes.len()], 1)
            .ask(&json!({"nodes": {"names": nodes}, "afterDrain": {"waitFor": "Reboot"}}));
        let first = watch(&question, &mut |_, _| std::ops::ControlFlow::Continue(()));
        first.unwrap().seconds.unwrap()
    };
    let exact = seconds(resolution::MANY_PODS - 1);
    let with_ticks = seconds(resolution::MANY_PODS);
    assert!((with_ticks - exact).abs() * 100 <= exact * 3, "{with_ticks} s instead of {exact} s");
}
