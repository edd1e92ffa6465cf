//! Random nodes and pods, with everything that the model of the scheduler claims to know.

use drainplan_planner::reconciler::Random;
use serde_json::{Value, json};

/// The namespaces, with the value of their label `team`.
pub const NAMESPACES: [(&str, &str); 3] = [("one", "red"), ("two", "red"), ("three", "blue")];
/// Each namespace has a claim with the name of each zone, whose volume is in that zone.
pub const ZONES: [&str; 3] = ["east", "west", "north"];
/// The priority classes: name, value and preemption policy.
pub const CLASSES: [(&str, i32, &str); 3] =
    [("low", -10, "PreemptLowerPriority"), ("high", 100, "PreemptLowerPriority"), ("polite", 200, "Never")];

const APPS: [&str; 3] = ["web", "db", "cache"];
const HOSTNAME: &str = "kubernetes.io/hostname";
const CORDON: &str = "node.kubernetes.io/unschedulable";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Draws objects.
pub struct Draw(pub Random);

impl Draw {
    pub fn percent(&mut self, chance: u64) -> bool {
        self.0.below(100) < chance
    }

    pub fn pick<T: Clone>(&mut self, from: &[T]) -> T {
        from[usize::try_from(self.0.below(from.len() as u64)).unwrap_or(0)].clone()
    }

    /// Returns a value with a chance, and otherwise null.
    fn maybe(&mut self, chance: u64, value: impl FnOnce(&mut Self) -> Value) -> Value {
        if self.percent(chance) { value(self) } else { Value::Null }
    }

    /// Returns one value, or sometimes two.
    fn some(&mut self, value: impl Fn(&mut Self) -> Value) -> Value {
        (0..=u8::from(self.percent(20))).map(|_| value(self)).collect()
    }

    /// Returns a merge patch for a node.
    pub fn node(&mut self) -> Value {
        let labels = json!({
            "zone": self.maybe(90, |draw| json!(draw.pick(&ZONES))),
            "disk": self.maybe(70, |draw| json!(draw.pick(&["ssd", "hdd"]))),
            "cores": self.pick(&["2", "4", "8", "many"]),
        });
        json!({"metadata": {"labels": labels}, "spec": self.node_spec()})
    }

    /// Returns the cordon and the taints of a node.
    pub fn node_spec(&mut self) -> Value {
        let is_cordoned = self.percent(15);
        let taint = json!({"key": "only", "value": self.pick(&["a", "b"]), "effect": self.pick(&["NoSchedule", "NoSchedule", "PreferNoSchedule"])});
        let cordon = is_cordoned.then(|| json!({"key": CORDON, "effect": "NoSchedule"}));
        let taints: Value = self.percent(25).then_some(taint).into_iter().chain(cordon).collect();
        json!({"unschedulable": is_cordoned, "taints": taints})
    }

    pub fn allocatable(&mut self) -> Value {
        json!({"cpu": self.pick(&["1", "2", "3500m"]), "memory": self.pick(&["2Gi", "4Gi"]), "pods": self.pick(&["3", "6", "9"]),
            "example.com/gpu": self.pick(&["0", "0", "1"])})
    }

    /// Returns a pod for a cluster with these nodes.
    pub fn pod(&mut self, name: &str, nodes: &[String]) -> Value {
        let tolerations = [
            json!({"key": "only", "value": "a"}),
            json!({"key": "only", "operator": "Exists", "effect": "NoSchedule"}),
            json!({"key": "only", "operator": "Exists", "effect": "NoExecute"}),
            json!({"key": CORDON, "operator": "Exists"}),
        ];
        let spec = json!({
            "terminationGracePeriodSeconds": 0,
            "containers": [self.container("main")],
            "initContainers": self.maybe(15, |draw| {
                let mut container = draw.container("first");
                container["restartPolicy"] = draw.maybe(50, |_| json!("Always"));
                json!([container])
            }),
            "priorityClassName": self.maybe(40, |draw| json!(draw.pick(&CLASSES).0)),
            "nodeSelector": self.maybe(20, |draw| json!({"disk": draw.pick(&["ssd", "hdd"])})),
            "tolerations": self.maybe(35, |draw| draw.some(|draw| draw.pick(&tolerations))),
            "volumes": self.maybe(12, |draw| json!([{"name": "data", "persistentVolumeClaim": {"claimName": draw.pick(&ZONES)}}])),
            "affinity": {
                "nodeAffinity": self.maybe(25, |draw| json!({REQUIRED: {"nodeSelectorTerms": draw.some(|draw| draw.node_term(nodes))}})),
                "podAffinity": self.maybe(15, |draw| json!({REQUIRED: draw.some(Self::pod_term)})),
                "podAntiAffinity": self.maybe(25, |draw| json!({REQUIRED: draw.some(Self::pod_term)})),
            },
            "topologySpreadConstraints": self.maybe(45, |draw| {
                let keys = draw.pick(&[&["zone"][..], &["zone"], &[HOSTNAME], &["zone", "disk"]]);
                keys.iter().map(|key| draw.spread(key)).collect()
            }),
        });
        let labels = json!({"app": self.pick(&APPS), "version": self.pick(&["1", "2"])});
        let namespace = self.pick(&[0, 0, 0, 1, 2].map(|index| NAMESPACES[index].0));
        json!({"metadata": {"namespace": namespace, "name": name, "labels": labels}, "spec": spec})
    }

    fn container(&mut self, name: &str) -> Value {
        let gpus = self.maybe(5, |_| json!({"example.com/gpu": "1"}));
        let requests = json!({"cpu": self.pick(&["0", "100m", "500m", "1"]), "memory": self.pick(&["64Mi", "512Mi", "1.5Gi"])});
        let ports = self.maybe(20, |draw| {
            let port = if name == "main" { 80 } else { 81 };
            json!([{"containerPort": 80, "hostPort": port, "protocol": draw.pick(&["TCP", "TCP", "UDP"]),
                "hostIP": draw.pick(&["", "", "10.0.0.1", "10.0.0.2"])}])
        });
        json!({"name": name, "image": "any", "resources": {"requests": requests, "limits": gpus}, "ports": ports})
    }

    fn node_term(&mut self, nodes: &[String]) -> Value {
        let label = |key: &str, operator: &str, values: &[&str]| json!({"matchExpressions": [{"key": key, "operator": operator, "values": values}]});
        let (zone, operator, node) = (self.pick(&ZONES), self.pick(&["In", "NotIn"]), self.pick(nodes));
        let terms = [
            label("zone", operator, &[zone]),
            label("zone", operator, &[zone, "east"]),
            label("disk", self.pick(&["Exists", "DoesNotExist"]), &[]),
            label("cores", self.pick(&["Gt", "Lt"]), &["4"]),
            json!({"matchFields": [{"key": "metadata.name", "operator": operator, "values": [node]}]}),
            json!({}),
        ];
        self.pick(&terms)
    }

    fn selector(&mut self) -> Value {
        let app = self.pick(&APPS);
        match self.0.below(20) {
            0 => Value::Null,
            1 => json!({}),
            2..=9 => json!({"matchExpressions": [{"key": "app", "operator": "NotIn", "values": [app]}]}),
            _ => json!({"matchLabels": {"app": app}}),
        }
    }

    fn pod_term(&mut self) -> Value {
        json!({
            "labelSelector": self.selector(),
            "topologyKey": self.pick(&[HOSTNAME, HOSTNAME, "zone"]),
            "namespaces": self.maybe(20, |draw| json!([draw.pick(&NAMESPACES).0])),
            "namespaceSelector": self.maybe(30, |draw| {
                let team = draw.pick(&NAMESPACES).1;
                draw.pick(&[json!({}), json!({"matchLabels": {"team": team}})])
            }),
        })
    }

    fn spread(&mut self, key: &str) -> Value {
        let (selector, is_hard) = (self.selector(), self.percent(90));
        let policy = |draw: &mut Self| json!(draw.pick(&["Honor", "Ignore"]));
        json!({
            "topologyKey": key,
            "maxSkew": self.pick(&[1, 1, 1, 2]),
            "whenUnsatisfiable": if is_hard { "DoNotSchedule" } else { "ScheduleAnyway" },
            "matchLabelKeys": self.maybe(if selector.is_null() { 0 } else { 15 }, |_| json!(["version"])),
            "labelSelector": selector,
            "minDomains": self.maybe(if is_hard { 30 } else { 0 }, |draw| json!(draw.pick(&[2, 3, 4]))),
            "nodeAffinityPolicy": self.maybe(40, policy),
            "nodeTaintsPolicy": self.maybe(60, policy),
        })
    }
}
