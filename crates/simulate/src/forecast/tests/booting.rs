//! A forecast that begins while a machine boots.

use std::ops::ControlFlow;

use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::Node;
use serde_json::json;

use super::{NOW, ONE_REBOOT, reboots};
use crate::forecast::{Question, watch};

#[test]
fn a_node_that_has_booted_and_is_not_ready_does_not_boot_again() {
    let first = reboots(&json!({}), 1);
    let mut second = first.clone();
    watch(&first, &mut |world, _| {
        if world.now().duration_since(NOW).as_secs() < 200 {
            return ControlFlow::Continue(());
        }
        let plans = world.store().plans().map(|plan| DrainPlan::clone(plan)).collect();
        second =
            Question { cluster: world.store().cluster().clone(), plans, now: world.now(), ..first.clone() };
        ControlFlow::Break(())
    })
    .unwrap();
    let down = Node::clone(second.cluster.nodes().find(|node| node.unschedulable).unwrap());
    second.cluster.apply_node(Node { boot_id: "second".into(), ready: "False".into(), ..down });

    let answer = watch(&second, &mut |_, _| ControlFlow::Continue(())).unwrap();
    assert_eq!(answer.blocked_nodes(), 0, "{answer:#?}");
    assert!(answer.ends_at.unwrap().duration_since(second.now).as_secs() > 2 * ONE_REBOOT, "{answer:#?}");
}
