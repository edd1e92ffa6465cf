//! Which conditions a node gets, how often they are written, and how long a finalizer waits for them.

use drainplan_model::cluster::{Labels, ObjectEvent, ObjectKind, Taint, WireObject};
use drainplan_planner::reconciler::{ObservedPlan, PlanChange};

use super::*;
use crate::controller::transport::fake::{Connection, FakeApi, Mode};

const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

fn plan(name: &str, after_drain: &Value, nodes: &Value) -> Arc<DrainPlan> {
    let plan = json!({
        "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": name, "uid": format!("uid-{name}")},
        "spec": {"nodes": {"names": ["a"]}, "afterDrain": after_drain},
        "status": {"observedGeneration": 1, "nodes": nodes},
    });
    Arc::new(serde_json::from_value(plan).unwrap())
}

fn node(annotations: &[(&str, &str)]) -> Node {
    let annotations = annotations.iter().map(|(key, value)| (Text::from(*key), Text::from(*value)));
    Node { name: "a".into(), annotations: annotations.collect(), ..Node::default() }
}

fn names(node: &Node, plans: &[Arc<DrainPlan>]) -> Option<Vec<&'static str>> {
    wanted(node, plans).map(|(_, conditions)| conditions.into_iter().collect())
}

#[test]
fn conditions_follow_the_phases_of_a_node() {
    let reboot = [plan("p", &json!({"waitFor": "Reboot"}), &json!([]))];
    let rehearsal = [plan("p", &json!({"then": "Uncordon"}), &json!([]))];
    let claim = [(names::CLAIM, "p/uid-p/1/2027-01-15T08:00:00Z")];
    let mut next = node(&[]);
    next.taints = vec![Taint { key: names::PENDING_TAINT.into(), ..Taint::default() }];
    assert_eq!(names(&next, &reboot), Some(vec![PLANNED]));
    assert_eq!(names(&next, &rehearsal), Some(vec![]), "no maintenance follows");
    assert_eq!(names(&node(&claim), &reboot), Some(vec![DRAINING, PLANNED]));
    assert_eq!(names(&node(&claim), &rehearsal), Some(vec![DRAINING]));
    let mut empty = node(&claim);
    empty.labels = Labels::new([(names::STATE.into(), names::DRAINED.into())]);
    assert_eq!(names(&empty, &reboot), Some(vec![MAINTENANCE]), "a schedulable node is not drained");
    assert_eq!(names(&empty, &[]), Some(vec![]), "also if its plan is gone");
    empty.unschedulable = true;
    assert_eq!(names(&empty, &reboot), Some(vec![DRAINED, MAINTENANCE]));
    assert_eq!(names(&node(&[]), &reboot), Some(vec![]));
}

#[test]
fn a_stale_drained_of_another_program_goes_only_during_a_drain() {
    let mut stale = node(&[]);
    stale.maintenance = [(DRAINED.into(), false)].into();
    assert!(has(&stale, &Conditions::new()));
    let changes = changes(&stale, "p", &[DRAINING].into(), Timestamp::UNIX_EPOCH);
    assert!(changes.contains(&json!({"type": DRAINED, "$patch": "delete"})), "{changes:?}");
}

#[test]
fn a_node_that_stays_cordoned_is_drained_only_if_it_was_emptied() {
    let kept = Node { unschedulable: true, ..node(&[(names::KEPT_CORDONED, "p")]) };
    let then = json!({"then": "KeepCordoned"});
    let listed = |drained: Value| {
        let mut node = json!({"name": "a", "phase": "Done", "podsLeft": 0, "podsEvicted": 0});
        if !drained.is_null() {
            node["drainedAt"] = drained;
        }
        [plan("p", &then, &json!([node]))]
    };
    assert_eq!(names(&kept, &listed(json!("2027-01-15T08:00:00Z"))), Some(vec![DRAINED]));
    assert_eq!(names(&kept, &listed(Value::Null)), Some(vec![]), "its deadline came first");
    let mut orphan = kept.clone();
    orphan.maintenance = [(DRAINING.into(), true)].into();
    assert_eq!(names(&orphan, &[]), Some(vec![]), "the plan is gone, so nobody drains the node");
    orphan.maintenance = [(DRAINED.into(), true), (MAINTENANCE.into(), true)].into();
    assert_eq!(names(&orphan, &[]), Some(vec![DRAINED]));
}

#[test]
fn one_patch_sets_and_clears_conditions_and_leaves_those_of_others() {
    let mut node = node(&[]);
    node.maintenance = [(DRAINING.into(), true), (PLANNED.into(), false)].into();
    let patch = changes(&node, "p", &[DRAINED, PLANNED].into(), NOW);
    assert_eq!(patch.len(), 2, "{patch:?}");
    assert_eq!(
        (&patch[0]["type"], &patch[0]["message"]),
        (&json!(DRAINED), &json!("DrainPlan p has drained this node"))
    );
    assert_eq!(patch[1], json!({"type": DRAINING, "$patch": "delete"}));
    assert_eq!(changes(&node, "p", &[DRAINING].into(), NOW), Vec::<Value>::new());
}

/// A plan that has released node a, and a server that accepts patches without changing anything.
struct Released {
    api: FakeApi,
    connection: Connection,
    worker: ApiWorker,
    cluster: Cluster,
    plans: PlanStore,
    conditions: NodeConditions,
}

impl Released {
    /// The node still has `DrainInProgress`, with this status.
    fn new(status: &str) -> Self {
        let api = FakeApi::default();
        let condition = json!({"type": DRAINING, "status": status, "reason": names::CONDITION_REASON});
        let node = json!({"metadata": {"name": "a", "uid": "uid-a", "resourceVersion": "5"},
            "status": {"conditions": [condition]}});
        api.restore("/api/v1/nodes/a", node.clone());
        let mut cluster = Cluster::default();
        cluster.observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Node, &node.to_string())));
        let mut plan = DrainPlan::clone(&plan("p", &json!({"then": "Uncordon"}), &json!([])));
        plan.metadata.finalizers = Some(vec![names::FINALIZER.to_owned()]);
        let mut plans = PlanStore::default();
        plans.observe(PlanChange::Applied(ObservedPlan::Readable(Arc::new(plan))));
        let (client, connection) = api.client();
        let worker = ApiWorker::leading(client);
        Self { api, connection, worker, cluster, plans, conditions: NodeConditions::default() }
    }

    /// Does what the main loop does in a decision. Returns whether the finalizer is removed.
    fn decide(&mut self) -> bool {
        let requests = vec![Request::RemoveFinalizer(Box::default())];
        let mut decisions =
            [Decision { plan: "p".into(), uid: "uid-p".into(), status: None, requests, waits: None }];
        self.conditions.hold_finalizers(&mut decisions, &self.cluster, &self.plans);
        self.conditions.update(&self.cluster, &self.plans, &self.worker);
        !decisions[0].requests.is_empty()
    }

    /// Decides whenever the conditions ask for it, for an hour. Returns the second at which the finalizer was removed.
    async fn run(&mut self) -> Option<u64> {
        let (start, mut removed) = (Instant::now(), None);
        let decisions = async {
            loop {
                if self.decide() {
                    removed.get_or_insert(start.elapsed().as_secs());
                }
                self.conditions.changed().await;
            }
        };
        let _ = tokio::time::timeout(Duration::from_hours(1), decisions).await;
        removed
    }
}

#[tokio::test(start_paused = true)]
async fn the_finalizer_waits_until_the_watch_shows_the_cleared_condition() {
    // A webhook may have changed the status.
    for status in ["True", "Unknown"] {
        let mut released = Released::new(status);
        assert!(!released.decide() && !released.decide(), "{status}");
        released.conditions.changed().await;
        assert!(!released.decide());
        let node = json!({"metadata": {"name": "a", "uid": "uid-a", "resourceVersion": "6"}});
        released
            .cluster
            .observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Node, &node.to_string())));
        assert!(released.decide());
        assert_eq!(released.api.take_log(), ["PATCH /api/v1/nodes/a/status"]);
        assert!(released.conditions.last.is_empty());
    }
}

#[tokio::test(start_paused = true)]
async fn a_write_without_effect_is_sent_three_times() {
    let mut released = Released::new("True");
    assert_eq!(released.run().await, Some(30));
    assert_eq!(released.api.take_log().len(), 3);
}

#[tokio::test(start_paused = true)]
async fn the_finalizer_waits_a_minute_at_most_and_not_for_a_permission() {
    for (mode, second) in [(Mode::Refusing(403), 0), (Mode::Refusing(500), 60), (Mode::Silent, 60)] {
        let mut released = Released::new("True");
        released.connection.set(mode);
        assert_eq!(released.run().await, Some(second), "{mode:?}");
        released.connection.set(Mode::Serving);
        released.run().await;
        assert!(!released.api.take_log().is_empty(), "{mode:?}: the condition is never cleared");
    }
}
