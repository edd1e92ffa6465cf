//! Where pods fit. `make case NAME="--slow kube_scheduler"` compares random pods with the real scheduler.

use drainplan_model::cluster::{Cluster, Files, Pod, Unmodelled};
use serde_json::{Value, json};

use super::*;

fn with(mut object: Value, more: &Value) -> Value {
    json_patch::merge(&mut object, more);
    object
}

fn pod(name: &str, spec: &Value) -> Value {
    let (namespace, name) = name.split_once('/').unwrap();
    let owner = json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "set", "uid": "set", "controller": true});
    json!({"apiVersion": "v1", "kind": "Pod", "spec": spec, "metadata": {"namespace": namespace, "name": name,
        "labels": {"app": name.split('-').next()}, "ownerReferences": [owner]}})
}

/// Returns these objects, and the nodes a, b and c with 2 CPUs in zones of their own. The node c is cordoned.
fn cluster(objects: &[Value]) -> Cluster {
    let node = |name: &str| {
        json!({"apiVersion": "v1", "kind": "Node", "spec": {"unschedulable": name == "c"},
            "metadata": {"name": name, "labels": {"zone": format!("z{name}"), "disks": name.as_bytes()[0].to_string(), "host": name}},
            "status": {"allocatable": {"cpu": "2"}, "conditions": [{"type": "Ready", "status": "True"}]}})
    };
    let team = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "other", "labels": {"team": "x"}}});
    let mut files = Files::default();
    for object in ["a", "b", "c"].map(node).iter().chain([&team]).chain(objects) {
        files.add_text("test.json", &object.to_string()).unwrap();
    }
    let (cluster, notes) = files.finish();
    assert_eq!(notes.skipped, [""; 0]);
    cluster
}

fn named<'c>(cluster: &'c Cluster, name: &str) -> &'c Pod {
    cluster.pods().find(|pod| &*pod.name == name).unwrap()
}

/// Returns what a function says about the nodes a and b, for a pod with this spec beside other objects.
fn ask<T>(
    spec: &Value,
    others: &[Value],
    about: impl Fn(&mut Fit<'_>, &drainplan_model::cluster::Node, &Load) -> T,
) -> [T; 2] {
    let (cluster, moves) = (cluster(&[others, &[pod("shop/web-new", spec)]].concat()), Moves::default());
    let mut fit =
        Fit::new(Scene { cluster: &cluster, moves: &moves, drained: None }, named(&cluster, "web-new"));
    ["a", "b"].map(|name| {
        about(&mut fit, cluster.node(name).unwrap(), &Load::of(cluster.pods_on(name).map(AsRef::as_ref)))
    })
}

fn misfits(spec: &Value, others: &[Value]) -> [Option<Misfit>; 2] {
    ask(spec, others, |fit, node, load| fit.misfit(node, load))
}

fn on(node: &str) -> Value {
    json!({"nodeName": node})
}

fn avoids(app: &str, more: &Value) -> Value {
    let term = with(json!({"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": "zone"}), more);
    json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}})
}

fn cpus(number: u8) -> Value {
    json!({"containers": [{"resources": {"requests": {"cpu": number}}}]})
}

#[test]
fn an_empty_spread_selector_counts_all_pods_from_kubernetes_1_38_on() {
    let spread = json!({"topologySpreadConstraints": [
        {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {}}]});
    let mut cluster = cluster(&[pod("shop/db-0", &on("a")), pod("shop/web-new", &spread)]);
    let moves = Moves::default();
    for (version, misfit) in [
        (Some("v1.37.2"), None),
        (Some("v1.38.0-eks-1a2b"), Some(Misfit::Spread)),
        (None, Some(Misfit::Spread)),
    ] {
        cluster.server_version = version.map(Into::into);
        let scene = Scene { cluster: &cluster, moves: &moves, drained: None };
        let load = Load::of(cluster.pods_on("a").map(AsRef::as_ref));
        let found = Fit::new(scene, named(&cluster, "web-new")).misfit(cluster.node("a").unwrap(), &load);
        assert_eq!(found, misfit, "{version:?}");
    }
}

#[test]
fn a_cordoned_zone_counts_unless_taints_are_honored() {
    let spread = |more: Value| {
        let constraint =
            json!({"maxSkew": 1, "topologyKey": "zone", "labelSelector": {"matchLabels": {"app": "web"}}});
        let others = [pod("shop/web-1", &on("a")), pod("shop/web-2", &on("b"))];
        misfits(&json!({"topologySpreadConstraints": [with(constraint, &more)]}), &others)
    };
    assert_eq!(spread(json!({})), [Some(Misfit::Spread); 2]);
    assert_eq!(spread(json!({"nodeTaintsPolicy": "Honor"})), [None; 2]);
    assert_eq!(spread(json!({"nodeTaintsPolicy": "Honor", "minDomains": 3})), [Some(Misfit::Spread); 2]);
}

#[test]
fn anti_affinity_works_in_both_directions_and_across_namespaces() {
    let (none, refused) = (json!({}), [Some(Misfit::Affinity), None]);
    assert_eq!(misfits(&none, &[pod("shop/db", &with(on("a"), &avoids("web", &none)))]), refused);
    assert_eq!(misfits(&none, &[pod("other/db", &with(on("a"), &avoids("web", &none)))]), [None; 2]);
    let all = json!({"namespaceSelector": {}});
    assert_eq!(misfits(&none, &[pod("other/db", &with(on("a"), &avoids("web", &all)))]), refused);
    let team = json!({"namespaceSelector": {"matchLabels": {"team": "x"}}});
    assert_eq!(
        misfits(&avoids("db", &team), &[pod("other/db", &on("a")), pod("shop/db", &on("b"))]),
        refused
    );
}

#[test]
fn knows_host_ports_and_numbers_in_labels() {
    let port = |protocol: &str| json!({"containers": [{"ports": [{"hostPort": 80, "protocol": protocol}]}]});
    let others =
        [pod("shop/db", &with(on("a"), &port("TCP"))), pod("shop/dns", &with(on("b"), &port("UDP")))];
    assert_eq!(misfits(&port("TCP"), &others), [Some(Misfit::HostPort), None]);
    let terms = json!({"nodeSelectorTerms": [{}, {"matchExpressions": [{"key": "disks", "operator": "Gt", "values": ["97"]}]}]});
    let spec =
        json!({"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}});
    assert_eq!(misfits(&spec, &[]), [Some(Misfit::Selector), None]);
}

#[test]
fn preempts_as_few_and_as_low_pods_as_possible() {
    let of = |name, node, priority: i32| {
        pod(name, &with(with(on(node), &cpus(1)), &json!({"priority": priority})))
    };
    let others = [
        of("shop/low", "a", -5),
        of("shop/plain", "a", 0),
        of("shop/peer-1", "b", 10),
        of("shop/peer-2", "b", 10),
    ];
    let victims = |more: Value| {
        ask(&with(cpus(1), &more), &others, |fit, node, load| {
            Some(
                fit.preemption(node, load)?
                    .victims
                    .iter()
                    .map(|pod| pod.name.to_string())
                    .collect::<Vec<_>>(),
            )
        })
    };
    assert_eq!(victims(json!({"priority": 10})), [Some(vec!["low".to_owned()]), None]);
    assert_eq!(victims(json!({"priority": 10, "preemptionPolicy": "Never"})), [None, None]);
}

#[test]
fn finds_the_pods_that_have_nowhere_to_go() {
    let volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "local"}, "spec": {
        "claimRef": {"namespace": "shop", "name": "data-db"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "host", "operator": "In", "values": ["a"]}]}]}}}});
    let claim = json!({"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db"}}]});
    let cluster = cluster(&[
        volume,
        pod("shop/db", &with(on("a"), &claim)),
        pod("shop/zonal", &with(on("a"), &json!({"nodeSelector": {"zone": "za"}}))),
        pod("shop/web-1", &with(on("a"), &cpus(1))),
        pod("shop/web-2", &with(on("a"), &cpus(1))),
        pod("shop/web-3", &with(on("b"), &cpus(1))),
    ]);
    let (node, pods) =
        (cluster.node("a").unwrap(), ["db", "zonal", "web-1", "web-2"].map(|name| named(&cluster, name)));
    let left: Vec<&str> = without_other_node(&cluster, node, &pods).iter().map(|pod| &*pod.name).collect();
    assert_eq!(left, ["db", "zonal", "web-2"]);
    assert_eq!(pods.map(|pod| is_tied_to(&cluster, pod, node)), [true, false, false, false]);
}

fn volume(name: &str, claim: &str, more: &Value) -> Value {
    let spec = json!({"claimRef": {"namespace": "shop", "name": claim}});
    with(
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": spec}),
        more,
    )
}

#[test]
fn names_what_it_does_not_know() {
    let only = |key: &str, value: &str| {
        let term = json!({"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]});
        json!({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}})
    };
    let labelled = json!({"metadata": {"labels": {"topology.kubernetes.io/zone": "za"}}});
    let volumes = [
        volume("zonal", "zonal", &with(only("zone", "za"), &labelled)),
        volume("retained", "zonal", &json!({"status": {"phase": "Released"}})),
        volume("labelled", "labelled", &labelled),
        volume("local", "web-local", &only("host", "a")),
        volume("remote", "web-remote", &only("zone", "za")),
    ];
    let claim =
        |name: &str| json!({"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]});
    let source = |name: &str, kind: &str| json!({"volumes": [{"name": name, kind: {}}]});
    let container = |container: Value| json!({"containers": [container]});
    let requests = |name: &str| container(json!({"resources": {"requests": {name: 1}}}));
    let restarts = |action: &str| container(json!({"restartPolicyRules": [{"action": action}]}));
    for (spec, expected) in [
        (json!({"schedulerName": "default-scheduler", "hostNetwork": true}), None),
        (json!({"schedulerName": "volcano"}), Some(Unmodelled::OtherScheduler)),
        (json!({"schedulerName": "volcano", "schedulingGroup": {}}), Some(Unmodelled::Group)),
        (json!({"resourceClaims": [{"name": "gpu"}]}), Some(Unmodelled::ResourceClaims)),
        (requests("example.com/gpu"), Some(Unmodelled::Devices)),
        (requests("example.com/plugin"), None),
        (requests("memory"), None),
        (source("disk", "rbd"), Some(Unmodelled::InlineDisk)),
        (source("disk", "vsphereVolume"), Some(Unmodelled::InlineDisk)),
        (source("share", "nfs"), None),
        (json!({"hostNetwork": true, "hostUsers": false}), Some(Unmodelled::NodeFeature)),
        (restarts("RestartAllContainers"), Some(Unmodelled::NodeFeature)),
        (restarts("Restart"), None),
        (json!({"podNetwork": "Isolated"}), Some(Unmodelled::NodeFeature)),
        (json!({"resources": {"limits": {"pids": "500"}}}), Some(Unmodelled::NodeFeature)),
        (json!({"securityContext": {"seccompProfile": {"type": "OCI"}}}), Some(Unmodelled::NodeFeature)),
        (json!({"securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}}), None),
        (container(json!({"hostCgroupNamespace": true})), Some(Unmodelled::NodeFeature)),
        (
            container(json!({"securityContext": {"cgroupOptions": {"mountMode": "ReadWrite"}}})),
            Some(Unmodelled::NodeFeature),
        ),
        (
            json!({"volumes": [{"name": "a", "projected": {"sources": [{"podCertificate": {"keyType": "MLDSA65"}}]}}]}),
            Some(Unmodelled::NodeFeature),
        ),
        (
            container(json!({"volumeMounts": [{"bindMountOptions": ["noexec"]}]})),
            Some(Unmodelled::NodeFeature),
        ),
        (claim("zonal"), None),
        (claim("labelled"), Some(Unmodelled::VolumeZone)),
        (claim("unbound"), Some(Unmodelled::UnknownVolume)),
        (source("local", "ephemeral"), Some(Unmodelled::StorageCapacity)),
        (source("remote", "ephemeral"), None),
    ] {
        let mut cluster = cluster(&[&volumes[..], &[pod("shop/web", &with(on("a"), &spec))]].concat());
        let allocatable = drainplan_model::cluster::Resources::new([("example.com/plugin".into(), 1000)]);
        cluster.apply_node(drainplan_model::cluster::Node {
            allocatable,
            ..(**cluster.node("a").unwrap()).clone()
        });
        assert_eq!(unmodelled(&cluster, named(&cluster, "web")), expected, "{spec}");
    }
}

#[test]
fn in_tree_disks_count_for_their_csi_driver() {
    let cluster = cluster(&[
        volume("old", "old", &json!({"spec": {"awsElasticBlockStore": {"volumeID": "1"}}})),
        volume("new", "new", &json!({"spec": {"csi": {"driver": "ebs.csi.aws.com"}}})),
    ]);
    let drivers: Vec<_> = cluster.volumes.persistent().map(|volume| volume.driver.as_deref()).collect();
    assert_eq!(drivers, [Some("ebs.csi.aws.com"); 2]);
}

#[test]
fn a_label_or_an_annotation_makes_a_gang() {
    for (scheduler, metadata) in [
        ("other", json!({"labels": {"scheduling.x-k8s.io/pod-group": "a"}})),
        ("other", json!({"annotations": {"scheduling.k8s.io/group-name": "a"}})),
        ("default-scheduler", json!({"labels": {"kueue.x-k8s.io/pod-group-name": "a"}})),
    ] {
        let pod = json!({"metadata": metadata, "spec": {"schedulerName": scheduler}});
        assert_eq!(
            drainplan_model::cluster::placement_of(&pod.to_string()).unwrap().unmodelled,
            Some(Unmodelled::Group)
        );
    }
}

#[test]
fn a_pod_holds_its_old_requests_until_it_has_shrunk() {
    use drainplan_model::cluster::{ObjectEvent, ObjectKind, WireObject};
    let mut cluster = Cluster::new();
    for (held, expected) in [("3", 3000), ("1", 1000)] {
        let pod = json!({"metadata": {"namespace": "shop", "name": "web", "uid": "1", "generation": 2},
            "spec": {"nodeName": "a", "containers": [{"resources": {"requests": {"cpu": "1"}}}]},
            "status": {"containerStatuses": [{"state": {"running": {}}, "resources": {"requests": {"cpu": held}}}]}});
        cluster.observe(ObjectEvent::Listed(WireObject::decode(ObjectKind::Pod, &pod.to_string())));
        assert_eq!(named(&cluster, "web").placement.as_ref().unwrap().requests.amount("cpu"), expected);
    }
}
