//! Terminating pods whose kubelet does not confirm their end.

use drainplan_model::cluster::Taint;

use super::*;

const TAINT: &str = "node.kubernetes.io/out-of-service";

/// web-0 is terminating on node-a, whose Ready condition and out-of-service taint are given.
fn terminating(ready: &str, tainted: bool, at: Timestamp) -> World {
    let mut world = World::new().stateful_set("web", 2);
    let taint = Taint { key: TAINT.into(), value: "nodeshutdown".into(), effect: "NoExecute".into() };
    let taints = if tainted { vec![taint] } else { vec![] };
    world.cluster.apply_node(Node { name: "node-a".into(), ready: ready.into(), taints, ..Node::default() });
    world
        .change("web-0", |pod| pod.deletion = Some(Deletion { at, grace_seconds: 30, cut_short: true }))
        .change("web-1", |pod| pod.node = Some("node-b".into()))
}

fn held_by(mut world: World, finalizer: &str) -> World {
    world = world.change("web-0", |pod| pod.finalizers = [Text::from(finalizer)].into());
    world
}

#[test]
fn pods_of_an_out_of_service_node_are_garbage_collected() {
    const WAIT: &str = "nothing to change: wait for the pod garbage collection; if it takes longer, check that \
                        kube-controller-manager runs";
    for ready in ["Unknown", "False"] {
        let message = format!(
            "This pod should be gone by 2026-12-01T10:00:20Z. Its node node-a is not Ready (Ready is {ready}) and \
             has the taint node.kubernetes.io/out-of-service, so the pod garbage collection of \
             kube-controller-manager marks the pod Failed and deletes it within 20 s."
        );
        let world = terminating(ready, true, ago(-20));
        world.waits("web-0", Reason::KubeletUnreachable, Outlook::WillClear, &message, WAIT);
        let kept = format!("{message} After that its finalizers still keep the object: example.com/backup.");
        held_by(world, "example.com/backup").waits(
            "web-0",
            Reason::KubeletUnreachable,
            Outlook::MayClear,
            &kept,
            "find out why the controller of finalizer example.com/backup does not remove it; if its work is done, \
             remove it from metadata.finalizers of pod shop/web-0",
        );
    }
}

#[test]
fn pods_of_a_deleted_node_are_garbage_collected() {
    let mut world = terminating("Unknown", false, ago(-20));
    world.cluster.delete_node("node-a");
    world.waits(
        "web-0",
        Reason::KubeletUnreachable,
        Outlook::WillClear,
        "This pod should be gone by 2026-12-01T10:00:20Z. Its node node-a does not exist any more, so the pod \
         garbage collection of kube-controller-manager marks the pod Failed and deletes it 40 to 80 s after the \
         node.",
        "nothing to change: wait for the pod garbage collection; if it takes longer, check that \
         kube-controller-manager runs",
    );
}

#[test]
fn the_out_of_service_taint_has_no_effect_on_a_ready_node() {
    let reason = |world: World| world.judge("web-0").wait.map(|wait| wait.reason);
    assert_eq!(reason(terminating("True", true, ago(-20))), Some(Reason::Terminating));
    terminating("True", true, ago(600)).waits(
        "web-0",
        Reason::TerminatingOverdue,
        Outlook::MayClear,
        "Terminating, and overdue since 2026-12-01T09:50:30Z: the grace period of 30 s ended at \
         2026-12-01T09:50:00Z, and the kubelet of node-a has not confirmed that its containers have ended. The taint \
         node.kubernetes.io/out-of-service of node-a has no effect while its kubelet reports (Ready is True).",
        "check the kubelet and the container runtime of node-a: the containers of web-0 do not end",
    );
}

#[test]
fn an_overdue_pod_without_a_node_is_garbage_collected() {
    terminating("True", false, ago(600)).change("web-0", |pod| pod.node = None).waits(
        "web-0",
        Reason::TerminatingOverdue,
        Outlook::MayClear,
        "Terminating, and overdue since 2026-12-01T09:50:30Z: the grace period of 30 s ended at \
         2026-12-01T09:50:00Z. The pod has no node, so the pod garbage collection of kube-controller-manager has to \
         delete it, which it tries every 20 s.",
        "check that kube-controller-manager runs",
    );
}

#[test]
fn a_silent_kubelet_blocks_the_replacement_of_a_stateful_sets_pod() {
    let numbers =
        "PDB shop/web (maxUnavailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1.";
    terminating("Unknown", false, ago(-20)).budget("web", "maxUnavailable: 1").waits(
        "web-1",
        Reason::BudgetExhausted,
        Outlook::MayClear,
        &format!(
            "{numbers} Being replaced or starting: web-0 on node-a (terminating, but the kubelet of node-a does not \
             report)."
        ),
        "bring node-a back; or, once the machine is confirmed to be off, give its node the taint node.kubernetes.io/out-of-service: \
         kubectl taint node node-a \
         node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
    );
    // Garbage collection deletes the pod, so time helps.
    let world = terminating("Unknown", true, ago(-20)).budget("web", "maxUnavailable: 1");
    let wait = world.judge("web-1").wait.unwrap();
    assert_eq!((wait.reason, wait.outlook), (Reason::BudgetExhausted, Outlook::WillClear));
    assert!(
        wait.message.to_string().contains("(terminating, deleted by pod garbage collection)"),
        "{}",
        wait.message
    );
    // With maxUnavailable 2 the budget still allows an eviction.
    let world = terminating("Unknown", false, ago(-20)).budget("web", "maxUnavailable: 2");
    assert_eq!(world.judge("web-1").wait, None);
}

#[test]
fn an_unready_pod_of_a_deleted_node_is_explained() {
    let mut world = terminating("True", false, ago(-20)).change("web-0", |pod| {
        pod.deletion = None;
        pod.ready = false;
    });
    world.cluster.delete_node("node-a");
    let wait = world.budget("web", "maxUnavailable: 1").judge("web-1").wait.unwrap();
    assert_eq!(wait.reason, Reason::BudgetUnhealthy);
    let told = "web-0 on node-a (its node is gone, so pod garbage collection deletes it)";
    assert!(wait.message.to_string().contains(told), "{}", wait.message);
}

fn budgeted(world: World) -> World {
    world.budget("web", "maxUnavailable: 1")
}

fn overdue() -> World {
    budgeted(terminating("True", false, ago(600)))
}

fn held_by_a_finalizer() -> World {
    let confirmed =
        |pod: &mut Pod| pod.deletion = Some(Deletion { at: ago(600), grace_seconds: 0, cut_short: true });
    budgeted(held_by(terminating("True", false, ago(600)), "example.com/hold").change("web-0", confirmed))
}

#[test]
fn a_stuck_pod_of_a_stateful_set_needs_more_than_time() {
    let head = "PDB shop/web (maxUnavailable 1 of 2) allows no eviction now: expected 2, healthy 1, desired 1. \
                Being replaced or starting: web-0 on node-a (terminating,";
    let perhaps = |world: World, fate: &str, remedy: &str| {
        let message = format!("{head} {fate}).");
        world.waits("web-1", Reason::BudgetExhausted, Outlook::MayClear, &message, remedy);
    };
    perhaps(
        overdue(),
        "overdue since 2026-12-01T09:50:30Z",
        "check the kubelet and the container runtime of node-a: the containers of web-0 do not end",
    );
    let finalizer = "kept by finalizer example.com/hold";
    let remove = "find out why the controller of finalizer example.com/hold does not remove it; if its work is done, \
                  remove it from metadata.finalizers of pod shop/web-0";
    perhaps(held_by_a_finalizer(), finalizer, remove);
    // Kubelets give terminating pods a final phase.
    perhaps(
        budgeted(held_by_a_finalizer().change("web-0", |pod| pod.phase = PodPhase::Succeeded)),
        finalizer,
        remove,
    );
    perhaps(budgeted(held_by(terminating("Unknown", true, ago(-20)), "example.com/hold")), finalizer, remove);
    // Before it is overdue, the pod only takes time.
    let world = budgeted(terminating("True", false, ago(-20)));
    let judgement = world.judge("web-1");
    assert_eq!(judgement.changes_at, Some(ago(-50)));
    assert_eq!(judgement.wait.map(|wait| wait.outlook), Some(Outlook::WillClear));
}

/// A Deployment replaces a pod while the old one is still terminating.
#[test]
fn an_overdue_pod_of_a_deployment_only_takes_time() {
    let world = World::new().deployment("web", 2);
    let going =
        |pod: &mut Pod| pod.deletion = Some(Deletion { at: ago(600), grace_seconds: 30, cut_short: true });
    let starts = |pod: &mut Pod| (pod.ready, pod.created) = (false, Some(ago(5)));
    let world = world.pod("web-7d-2", Some(owner("apps/v1", "ReplicaSet", "web-7d")));
    let world = world.change("web-7d-0", going).change("web-7d-2", starts).budget("web", "maxUnavailable: 1");
    let wait = world.judge("web-7d-1").wait.expect("it waits");
    assert_eq!((wait.reason, wait.outlook), (Reason::BudgetExhausted, Outlook::WillClear));
    let said = "web-7d-0 on node-a (terminating, overdue since 2026-12-01T09:50:30Z)";
    assert!(wait.message.to_string().contains(said), "{}", wait.message);
}
