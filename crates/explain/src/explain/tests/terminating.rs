//! Terminating pods and namespaces.

use super::*;

fn terminating(at: Timestamp, grace_seconds: i64) -> World {
    World::new()
        .stateful_set("web", 1)
        .change("web-0", |pod| pod.deletion = Some(Deletion { at, grace_seconds, cut_short: true }))
}

#[test]
fn a_terminating_pod_has_its_grace_period() {
    let world = terminating(ago(-20), 30);
    world.waits(
        "web-0",
        Reason::Terminating,
        Outlook::WillClear,
        "Terminating, and should be gone by 2026-12-01T10:00:20Z (grace period 30 s).",
        "nothing to change: wait until its containers have ended",
    );
}

#[test]
fn overdue_begins_thirty_seconds_after_the_deletion_time() {
    let reason = |world: World| world.judge("web-0").wait.map(|wait| (wait.reason, wait.outlook));
    assert_eq!(reason(terminating(ago(29), 5)), Some((Reason::Terminating, Outlook::WillClear)));
    assert_eq!(reason(terminating(ago(30), 5)), Some((Reason::TerminatingOverdue, Outlook::MayClear)));
    assert_eq!(terminating(ago(29), 5).judge("web-0").changes_at, Some(ago(-1)));
    assert_eq!(terminating(ago(30), 5).judge("web-0").changes_at, None);
}

#[test]
fn an_overdue_pod_points_to_its_kubelet() {
    terminating(ago(600), 30).waits(
        "web-0",
        Reason::TerminatingOverdue,
        Outlook::MayClear,
        "Terminating, and overdue since 2026-12-01T09:50:30Z: the grace period of 30 s ended at \
         2026-12-01T09:50:00Z, and the kubelet of node-a has not confirmed that its containers have ended.",
        "check the kubelet and the container runtime of node-a: the containers of web-0 do not end",
    );
}

#[test]
fn finalizers_are_the_reason_once_the_grace_period_is_zero() {
    let with = |names: &[&str], grace| {
        let names: Vec<Text> = names.iter().map(|name| Text::from(*name)).collect();
        terminating(ago(600), grace).change("web-0", |pod| pod.finalizers = names.into())
    };
    let world = with(&["reports.example.dev/upload"], 0);
    world.waits(
        "web-0",
        Reason::FinalizerHolds,
        Outlook::MayClear,
        "Deleted at 2026-12-01T09:50:00Z with grace period 0, but the object is kept by finalizer \
         reports.example.dev/upload.",
        "find out why the controller of finalizer reports.example.dev/upload does not remove it; if its work is \
         done, remove it from metadata.finalizers of pod shop/web-0",
    );
    // While the grace period is not 0, containers may still run.
    let reason = with(&["reports.example.dev/upload"], 30).judge("web-0").wait.map(|wait| wait.reason);
    assert_eq!(reason, Some(Reason::TerminatingOverdue));
}

#[test]
fn the_job_controller_has_time_to_remove_its_finalizer() {
    let after = |seconds| {
        let world = terminating(ago(seconds), 0)
            .change("web-0", |pod| pod.finalizers = [drainplan_model::cluster::JOB_FINALIZER.into()].into());
        world.judge("web-0").wait.map(|wait| (wait.reason, wait.outlook))
    };
    assert_eq!(after(29), Some((Reason::Terminating, Outlook::WillClear)));
    assert_eq!(after(30), Some((Reason::FinalizerHolds, Outlook::MayClear)));
}

#[test]
fn a_silent_kubelet_is_the_reason() {
    let mut world = terminating(ago(-20), 30);
    world.cluster.apply_node(Node { name: "node-a".into(), ready: "Unknown".into(), ..Node::default() });
    world.waits(
        "web-0",
        Reason::KubeletUnreachable,
        Outlook::MayClear,
        "This pod should be gone by 2026-12-01T10:00:20Z, but the kubelet of node-a does not report (Ready is \
         Unknown), so nobody confirms that its containers have ended.",
        "bring node-a back; or, once the machine is confirmed to be off, give its node the taint node.kubernetes.io/out-of-service: \
         kubectl taint \
         node node-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
    );
}

#[test]
fn a_terminating_namespace_comes_before_other_reasons() {
    let with = |content_remaining: Option<&str>| {
        let mut world = World::new().stateful_set("web", 1);
        world.cluster.apply_namespace(Namespace {
            name: "shop".into(),
            terminating: true,
            content_remaining: content_remaining.map(Text::from),
            ..Namespace::default()
        });
        world
    };
    with(None).waits(
        "web-0",
        Reason::NamespaceTerminating,
        Outlook::WillClear,
        "Namespace shop is being deleted: the server refuses evictions in it (403), and the namespace controller \
         deletes this pod.",
        "nothing to change: wait until namespace shop is gone",
    );
    let remaining =
        "Some content in the namespace has finalizers remaining: x.example.dev in 1 resource instances";
    with(Some(remaining)).waits(
        "web-0",
        Reason::NamespaceTerminating,
        Outlook::MayClear,
        "Namespace shop is being deleted: the server refuses evictions in it (403), and the namespace controller, \
         which deletes its pods, reports a problem: “Some content in the namespace has finalizers remaining: \
         x.example.dev in 1 resource instances”.",
        "remove what blocks the deletion of namespace shop",
    );
    // Budgets do not matter in a terminating namespace.
    let world = with(None).budget("web", "maxUnavailable: 0");
    assert_eq!(world.judge("web-0").wait.map(|wait| wait.reason), Some(Reason::NamespaceTerminating));
    // Nor does the plan.
    let world =
        with(None).change("web-0", |pod| (pod.owner, pod.local_volumes) = (None, empty_dirs(&["tmp"])));
    assert_eq!(world.judge("web-0").wait.map(|wait| wait.reason), Some(Reason::NamespaceTerminating));
    // Once the pod itself is deleted, its reason is Terminating.
    let world = with(None).change("web-0", |pod| {
        pod.deletion = Some(Deletion { at: ago(-20), grace_seconds: 30, cut_short: true });
    });
    assert_eq!(world.judge("web-0").wait.map(|wait| wait.reason), Some(Reason::Terminating));
}
