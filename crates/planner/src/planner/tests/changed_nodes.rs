//! A node is back only if its pods could run there again.

use drainplan_model::cluster::{NodeTerm, PersistentVolume, Placement, Taint};

use super::bad_updates::weekly_spec;
use super::machines::*;
use super::*;

const NODES: [&str; 3] = ["a", "b", "c"];

fn selecting(key: &str, operator: Operator, values: &[&str]) -> Selector {
    let values = values.iter().map(|value| Text::from(*value)).collect();
    Selector { requirements: vec![Requirement { key: key.into(), operator, values }] }
}

/// All nodes have the label `disk=ssd`, and a pod with this placement. They need a reboot, and `a` has its request.
fn with_placement(placement: Placement, prepare: impl FnOnce(&mut World)) -> World {
    let spec = weekly_spec(&all_at_once(&json!({"pace": {"awaitReplacements": false}})));
    let mut world = fleet(&NODES, "Reboot", &spec).service("web", &NODES, None);
    let placement = Some(Arc::new(placement));
    for (number, name) in NODES.into_iter().enumerate() {
        world.add_label(name, "disk", "ssd");
        world.add_label(name, "rack", "7");
        world.label_for_reboot(name);
        world.set_pod(&format!("web-{number}"), |pod| pod.placement.clone_from(&placement));
    }
    prepare(&mut world);
    world.run(None);
    world
}

fn on_ssd() -> World {
    let labels = selecting("disk", Operator::In, &["ssd", "nvme"]);
    with_placement(Placement { labels, ..Placement::default() }, |_| {})
}

type Change = fn(&mut Node);

const LOSSES: [(Change, &str); 4] = [
    (|node| node.labels = node.labels.with("disk", None), "lacks the label disk"),
    (|node| node.labels = node.labels.with("disk", Some("hdd")), "lacks the label disk"),
    (|node| node.taints.push(taint("unprepared", "NoExecute")), "has the taint unprepared"),
    (|node| node.pressure = Box::new(["DiskPressure".into()]), "has the condition DiskPressure"),
];

fn taint(key: &str, effect: &str) -> Taint {
    Taint { key: key.into(), value: Text::default(), effect: effect.into() }
}

fn returns_changed(world: &mut World, node: &str, change: Change) {
    assert!(world.announced(node), "{}", world.awaited_by("p"));
    world.set_node(node, change);
    world.boot(node, "6.2");
    world.after(10);
    world.after(30);
}

#[test]
fn a_node_that_returns_changed_stops_the_plan() {
    for (change, said) in LOSSES {
        let mut world = on_ssd();
        returns_changed(&mut world, "a", change);
        world.after(120);
        assert!(world.errors().contains(said), "{said}: {}", world.errors());
        world.after(1200);
        world.after(3600);
        world.assert_stopped();
    }
}

#[test]
fn a_node_that_registers_anew_is_compared_with_the_old_one() {
    let mut world = on_ssd();
    world.cluster.delete_node("a");
    world.after(30);
    world.join("a");
    world.boot("a", "6.2");
    world.after(1200);
    world.assert_stopped();
    world.change("a", |node| node.labels = node.labels.with("disk", Some("ssd")));
    world.after(600);
    world.after(600);
    assert!(!world.cordoned("a") && world.announced("b"), "{}", world.awaited_by("p"));
}

#[test]
fn a_change_that_keeps_no_pod_away_does_not_count() {
    let changes: [Change; 7] = [
        |node| node.labels = node.labels.with("rack", None),
        |node| node.labels = node.labels.with("disk", Some("nvme")),
        |node| node.taints.push(taint("busy", "PreferNoSchedule")),
        |node| node.taints.push(taint("node.kubernetes.io/unschedulable", "NoSchedule")),
        |node| node.taints.push(taint("ToBeDeletedByClusterAutoscaler", "NoSchedule")),
        |node| node.taints.push(taint("karpenter.sh/disrupted", "NoSchedule")),
        |_| {},
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let mut world = on_ssd();
        returns_changed(&mut world, "a", change);
        assert!(world.announced("b"), "{number}: {}", world.awaited_by("p"));
    }
}

#[test]
fn what_the_node_had_before_does_not_count() {
    let mut world = with_placement(Placement::default(), |world| {
        world.add_taint("a", "dedicated");
        world.set_node("a", |node| node.pressure = Box::new(["DiskPressure".into()]));
        world.change_spec(|spec| {
            spec.pace.as_mut().unwrap().max_unhealthy_nodes = serde_json::from_value(json!(1)).ok();
        });
    });
    returns_changed(&mut world, "a", |_| {});
    assert!(world.announced("b"), "{}", world.awaited_by("p"));
}

#[test]
fn an_affinity_and_a_volume_select_labels_too() {
    let term = |key| NodeTerm { labels: selecting(key, Operator::Exists, &[]), ..NodeTerm::default() };
    let by_terms = |keys: &[&'static str]| {
        let terms = keys.iter().copied().map(term).collect();
        with_placement(Placement { terms, ..Placement::default() }, |_| {})
    };
    let by_volume = with_placement(Placement::default(), |world| {
        let volume = PersistentVolume { nodes: vec![term("disk")], ..super::capacity::claim(world, "web-0") };
        world.cluster.volumes.add(volume);
    });
    for (mut world, is_back) in
        [(by_terms(&["disk", "gpu"]), false), (by_terms(&["disk", "rack"]), true), (by_volume, false)]
    {
        returns_changed(&mut world, "a", LOSSES[0].0);
        assert_eq!(world.announced("b"), is_back);
    }
}

#[test]
fn only_pressure_counts_during_the_watch() {
    for (change, said) in LOSSES {
        let mut world = on_ssd();
        world.boot("a", "6.2");
        world.after(10);
        world.change("a", change);
        world.after(120);
        assert_eq!(world.errors().contains(said), said.contains("Pressure"), "{}", world.errors());
    }
}

#[test]
fn an_acceptance_covers_the_same_loss_on_the_other_nodes() {
    for ((change, said), waited) in LOSSES.into_iter().zip([60, 1200, 60, 1200]) {
        let mut world = on_ssd();
        world.change_spec(|spec| {
            spec.pace.as_mut().unwrap().max_unhealthy_nodes = serde_json::from_value(json!(3)).ok();
        });
        returns_changed(&mut world, "a", change);
        world.after(waited);
        let [(_, effect)] = world.accept_all().try_into().unwrap();
        assert!(effect.contains("the same loss on the other nodes"), "{effect}");
        returns_changed(&mut world, "b", change);
        returns_changed(&mut world, "c", |node| node.taints.push(taint("other", "NoSchedule")));
        assert_eq!(world.in_progress(), ["c"], "{said}");
    }
}
