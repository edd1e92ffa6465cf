//! Pods that a drain leaves alone, and pods that the plan refuses to evict.

use drainplan_model::cluster::RestartPolicy;

use super::*;

fn mirror(pod: &mut Pod) {
    pod.mirror = true;
}

#[test]
fn daemon_set_mirror_and_finished_pods_are_left_alone() {
    let daemon = owner("apps/v1", "DaemonSet", "agent");
    let mut world = World::new()
        .pod("agent-x", Some(daemon.clone()))
        .pod("kube-proxy-node-a", Some(owner("v1", "Node", "node-a")))
        .change("kube-proxy-node-a", mirror)
        .pod("done", None)
        .change("done", |pod| pod.phase = PodPhase::Succeeded)
        .pod("failed", None)
        .change("failed", |pod| pod.phase = PodPhase::Failed);
    world.cluster.apply_daemon_set(DaemonSet {
        namespace: "shop".into(),
        name: daemon.name,
        uid: daemon.uid,
        ..Default::default()
    });
    for pod in ["agent-x", "kube-proxy-node-a", "done", "failed"] {
        let judgement = world.judge(pod);
        assert_eq!((judgement.treatment, judgement.wait), (Treatment::Ignore, None), "{pod}");
    }
}

#[test]
fn pods_without_a_controller_are_refused() {
    let mut world = World::new().pod("lone", None);
    world.waits(
        "lone",
        Reason::Unmanaged,
        Outlook::NeverClears,
        "This pod has no controller that would replace it, and the plan does not allow its loss.",
        "delete the pod by hand, run it by a Deployment or another controller, or add a rule for it with allow: [Unmanaged] to spec.pods.rules",
    );
    assert_eq!(world.judge("lone").treatment, Treatment::Refuse);
    assert_eq!(world.judge("lone").verdict.code, 201);
    world.policy.unmanaged = Some(Eviction::Evict);
    world.goes("lone");
}

#[test]
fn a_refused_pod_that_may_finish_may_clear() {
    let world =
        World::new().pod("lone", None).change("lone", |pod| pod.restart_policy = RestartPolicy::OnFailure);
    world.waits(
        "lone",
        Reason::Unmanaged,
        Outlook::MayClear,
        "This pod has no controller that would replace it, and the plan does not allow its loss. It may finish by itself.",
        "wait until the pod has finished, with a longer timeout if needed; otherwise delete the pod by hand, run it by a \
         Deployment or another controller, or add a rule for it with allow: [Unmanaged] to spec.pods.rules",
    );
}

#[test]
fn a_pod_whose_daemon_set_is_gone_is_unmanaged() {
    let world = World::new().pod("agent-x", Some(owner("apps/v1", "DaemonSet", "agent")));
    world.waits(
        "agent-x",
        Reason::Unmanaged,
        Outlook::NeverClears,
        "DaemonSet agent is gone, so nothing would replace this pod, and the plan does not allow its loss.",
        "delete the pod by hand, run it by a Deployment or another controller, or add a rule for it with allow: [Unmanaged] to spec.pods.rules",
    );
}

#[test]
fn a_pod_of_a_custom_daemon_set_stays_unless_a_rule_evicts_it() {
    let mut world = World::new().pod("agent-x", Some(owner("apps.kruise.io/v1alpha1", "DaemonSet", "agent")));
    assert_eq!(world.judge("agent-x").treatment, Treatment::Ignore);
    world.policy = serde_json::from_value(serde_json::json!({"rules": [{"action": "Evict"}]})).unwrap();
    world.goes("agent-x");
}

#[test]
fn pods_with_empty_dir_data_are_refused() {
    let mut world = World::new()
        .stateful_set("web", 1)
        .change("web-0", |pod| pod.local_volumes = empty_dirs(&["cache", "tmp"]));
    world.waits(
        "web-0",
        Reason::LocalData,
        Outlook::NeverClears,
        "An eviction deletes the data in this pod's emptyDir volumes cache (/cache) and tmp (/tmp). The plan does not allow that.",
        "if the pod may lose this data, add a rule for it with allow: [EmptyDir] to spec.pods.rules",
    );
    world.policy.empty_dir = Some(Eviction::Evict);
    world.goes("web-0");
}

#[test]
fn unmanaged_and_empty_dir_are_allowed_separately() {
    let mut world =
        World::new().pod("lone", None).change("lone", |pod| pod.local_volumes = empty_dirs(&["cache"]));
    assert_eq!(world.judge("lone").wait.map(|wait| wait.reason), Some(Reason::Unmanaged));
    world.policy.unmanaged = Some(Eviction::Evict);
    world.waits(
        "lone",
        Reason::LocalData,
        Outlook::NeverClears,
        "An eviction deletes the data in this pod's emptyDir volume cache (/cache). The plan does not allow that.",
        "if the pod may lose this data, add a rule for it with allow: [EmptyDir] to spec.pods.rules",
    );
    assert_eq!(world.judge("lone").treatment, Treatment::Refuse);
}

/// One change does not reveal the next problem.
#[test]
fn a_refused_pod_names_the_next_blocker_too() {
    let in_plan =
        "if the pod may lose this data, add a rule for it with allow: [EmptyDir] to spec.pods.rules";
    let remedy = |world: World| {
        let world = world.change("web-0", |pod| pod.local_volumes = empty_dirs(&["cache"]));
        let wait = world.judge("web-0").wait.expect("it waits");
        assert_eq!(wait.reason, Reason::LocalData);
        wait.remedy.strip_prefix(in_plan).expect("the plan comes first").to_owned()
    };
    let web = || World::new().stateful_set("web", 2);
    assert_eq!(remedy(web().budget("web", "maxUnavailable: 1")), "");
    assert_eq!(
        remedy(web().budget("web", "maxUnavailable: 0")),
        "; also in PDB shop/web write maxUnavailable: 1 instead of maxUnavailable: 0"
    );
    assert_eq!(
        remedy(web().budget("gold", "maxUnavailable: 1").budget("silver", "maxUnavailable: 1")),
        "; also keep one of shop/gold and shop/silver: delete the others, or exclude this pod from their selectors"
    );
    // The budget counts no pod, so a change of the plan alone would not help.
    let wait = World::new().pod("lone", None).budget("web", "maxUnavailable: 1").judge("lone").wait;
    assert_eq!(
        wait.map(|wait| wait.remedy).as_deref(),
        Some(
            "delete the pod by hand, run it by a Deployment or another controller, or add a rule for it with allow: [Unmanaged] to spec.pods.rules; also in PDB shop/web write minAvailable: 0 instead of maxUnavailable: 1"
        )
    );
}

#[test]
fn a_terminating_pod_is_not_refused() {
    let deletion = Deletion { at: ago(-20), grace_seconds: 30, cut_short: true };
    let world = World::new().pod("lone", None).change("lone", |pod| pod.deletion = Some(deletion));
    let judgement = world.judge("lone");
    assert_eq!(judgement.treatment, Treatment::Evict);
    assert_eq!(judgement.wait.map(|wait| wait.reason), Some(Reason::Terminating));
}

/// Kubelets give terminating pods a final phase when their containers have ended. The objects are deleted later, or never.
#[test]
fn a_terminating_pod_counts_until_it_is_gone() {
    let held = |seconds, cut_short| {
        let world = World::new().stateful_set("web", 2).change("web-0", |pod| {
            (pod.phase, pod.ready) = (PodPhase::Failed, false);
            pod.deletion = Some(Deletion { at: ago(seconds), grace_seconds: 0, cut_short });
            pod.finalizers = ["example.com/hold"].map(Text::from).into();
        });
        let judgement = world.judge("web-0");
        (judgement.treatment, judgement.wait.map(|wait| wait.reason))
    };
    assert_eq!(held(29, true), (Treatment::Evict, Some(Reason::Terminating)));
    assert_eq!(held(30, true), (Treatment::Evict, Some(Reason::FinalizerHolds)));
    assert_eq!(held(30, false), (Treatment::Ignore, None), "it had finished before");
}
