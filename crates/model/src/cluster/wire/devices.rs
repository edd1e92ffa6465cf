//! ResourceSlices and ResourceClaims as the API server sends them, and which of their devices can be counted.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash as _, Hasher as _};

use foldhash::{HashMap, HashSet};
use serde_json::Value;

use crate::cluster::devices::Devices;
use crate::cluster::labels::Text;
use crate::cluster::resources::{DEVICE_MARK, Resources};

/// An attribute with such a word in its name says which device this is, where it is, or which driver it has today.
const NOT_OF_KIND: [&str; 9] =
    ["uuid", "serial", "index", "minor", "pci", "numa", "address", "busid", "version"];

/// The driver and the name of a pool.
type Pool = (Text, Text);

/// The slices and claims of a cluster, by namespace and name.
#[derive(Debug, Default)]
pub struct DeviceObjects {
    slices: BTreeMap<(Text, Text), Slice>,
    claims: BTreeMap<(Text, Text), Claim>,
    /// The kinds that several nodes have had. A kind of only one node may be no kind, but an attribute that tells devices apart.
    common_kinds: BTreeSet<Text>,
}

#[derive(Debug)]
struct Slice {
    pool: Pool,
    generation: i64,
    node: Text,
    usable_devices: usize,
    /// The name and the kind of each device that one pod takes as a whole.
    devices: Vec<(Text, Text)>,
}

#[derive(Debug)]
struct Claim {
    /// The uids of the pods that use it.
    pods: Vec<Text>,
    devices: Vec<(Pool, Text)>,
    /// Whether any devices of the same kinds would do for a new pod.
    is_plain: bool,
}

impl DeviceObjects {
    pub const API_VERSION: &str = "resource.k8s.io/v1";
    pub const KINDS: [&str; 2] = ["ResourceSlice", "ResourceClaim"];

    /// Adds or replaces an object of one of the [`Self::KINDS`].
    pub fn apply(&mut self, kind: &str, object: &Value) {
        if kind == "ResourceSlice" {
            self.slices.insert(key(object), Slice::read(object));
        } else {
            self.claims.insert(key(object), Claim::read(object));
        }
    }

    /// Removes an object. Only claims have a namespace, so the kind does not matter.
    pub fn delete(&mut self, object: &Value) {
        self.slices.remove(&key(object));
        self.claims.remove(&key(object));
    }

    /// Counts the devices of each node and of each pod. Those of other claims are taken away from their nodes.
    #[must_use]
    pub fn count(&mut self) -> Devices {
        self.find_common_kinds();
        let mut devices = self.countable();
        let mut held: HashMap<&Text, Vec<&Text>> = HashMap::default();
        let mut uncountable_pods: HashSet<&Text> = HashSet::default();
        for claim in self.claims.values() {
            let kind_of = |(pool, name): &(Pool, Text)| devices.get(&(pool, name)).map(|(_, kind)| *kind);
            let kinds: Vec<&Text> = claim.devices.iter().filter_map(kind_of).collect();
            if !claim.is_plain || kinds.len() < claim.devices.len() {
                uncountable_pods.extend(&claim.pods);
            }
            for pod in &claim.pods {
                held.entry(pod).or_default().extend(&kinds);
            }
        }
        for pod in &uncountable_pods {
            held.insert(pod, Vec::new());
        }
        for claim in self.claims.values() {
            if claim.pods.iter().all(|pod| uncountable_pods.contains(pod)) {
                for (pool, name) in &claim.devices {
                    devices.remove(&(pool, name));
                }
            }
        }
        let mut offered: HashMap<&Text, Vec<&Text>> = HashMap::default();
        for (node, kind) in devices.into_values() {
            offered.entry(node).or_default().push(kind);
        }
        Devices {
            published: Some(self.published()),
            is_outdated: false,
            of_nodes: offered.into_iter().map(|(node, kinds)| (node.clone(), amounts(kinds))).collect(),
            of_pods: held.into_iter().map(|(pod, kinds)| (pod.clone(), amounts(kinds))).collect(),
        }
    }

    /// Returns the slices of nodes, without those that a newer generation of their pool replaces.
    fn current(&self) -> impl Iterator<Item = &Slice> {
        let mut newest: HashMap<&Pool, i64> = HashMap::default();
        for slice in self.slices.values() {
            let generation = newest.entry(&slice.pool).or_default();
            *generation = slice.generation.max(*generation);
        }
        self.slices
            .values()
            .filter(move |slice| !slice.node.is_empty() && newest.get(&slice.pool) == Some(&slice.generation))
    }

    /// A kind stays common while the other nodes that have it reboot.
    fn find_common_kinds(&mut self) {
        let mut first_node = HashMap::default();
        let mut common = BTreeSet::new();
        for slice in self.current() {
            for (_, kind) in &slice.devices {
                if *first_node.entry(kind).or_insert(&slice.node) != &slice.node
                    || self.common_kinds.contains(kind)
                {
                    common.insert(kind.clone());
                }
            }
        }
        self.common_kinds = common;
    }

    /// Returns the node and the kind of each device.
    fn countable(&self) -> HashMap<(&Pool, &Text), (&Text, &Text)> {
        let mut devices = HashMap::default();
        for slice in self.current() {
            for (name, kind) in slice.devices.iter().filter(|(_, kind)| self.common_kinds.contains(kind)) {
                devices.insert((&slice.pool, name), (&slice.node, kind));
            }
        }
        devices
    }

    fn published(&self) -> HashMap<Text, Resources> {
        let mut drivers: HashMap<&Text, Vec<&Text>> = HashMap::default();
        for slice in self.current() {
            drivers
                .entry(&slice.node)
                .or_default()
                .extend(std::iter::repeat_n(&slice.pool.0, slice.usable_devices));
        }
        drivers.into_iter().map(|(node, drivers)| (node.clone(), amounts(drivers))).collect()
    }
}

impl Slice {
    fn read(object: &Value) -> Self {
        let driver = text(object, "/spec/driver");
        let mut usable: Vec<&Value> = list(object, "/spec/devices").iter().collect();
        // A driver taints a device that it has lost, and goes on publishing it.
        usable.retain(|device| list(device, "/taints").iter().all(|taint| text(taint, "/effect") == "None"));
        let whole = usable.iter().filter(|device| {
            !is_true(device, "/allowMultipleAllocations") && list(device, "/consumesCounters").is_empty()
        });
        Self {
            pool: (driver.into(), text(object, "/spec/pool/name").into()),
            generation: object.pointer("/spec/pool/generation").and_then(Value::as_i64).unwrap_or(0),
            node: text(object, "/spec/nodeName").into(),
            usable_devices: usable.len(),
            devices: whole.map(|device| (text(device, "/name").into(), kind_of(driver, device))).collect(),
        }
    }
}

/// Returns a name that devices share if they have the same driver, attributes and capacity.
fn kind_of(driver: &str, device: &Value) -> Text {
    let fields =
        ["attributes", "capacity"].into_iter().filter_map(|field| device.get(field)?.as_object()).flatten();
    let fields: BTreeSet<_> =
        fields.filter(|(name, _)| is_of_kind(name)).map(|(name, value)| (name, value.to_string())).collect();
    let mut hasher = fnv::FnvHasher::default();
    fields.hash(&mut hasher);
    format!("{driver}{DEVICE_MARK}{:x}", hasher.finish()).into()
}

/// Whether the name of an attribute, or an expression, tells only the kind of a device.
pub(crate) fn is_of_kind(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    !NOT_OF_KIND.iter().any(|word| text.contains(word))
}

impl Claim {
    fn read(object: &Value) -> Self {
        let pods: Vec<Text> =
            list(object, "/status/reservedFor").iter().map(|user| text(user, "/uid").into()).collect();
        // The claim of a template belongs to its pod. Any other claim keeps its devices for the next pod.
        let is_own = matches!(&*pods, [pod] if text(object, "/metadata/ownerReferences/0/uid") == &**pod);
        let results = list(object, "/status/allocation/devices/results")
            .iter()
            .filter(|result| !is_true(result, "/adminAccess"));
        let device = |result| {
            ((text(result, "/driver").into(), text(result, "/pool").into()), text(result, "/device").into())
        };
        Self {
            is_plain: is_own
                && list(object, "/spec/devices/constraints").is_empty()
                && list(object, "/spec/devices/requests").iter().all(asks_for_a_number),
            devices: results.map(device).collect(),
            pods,
        }
    }
}

fn asks_for_a_number(request: &Value) -> bool {
    request.get("exactly").is_some_and(|exactly| {
        text(exactly, "/allocationMode") != "All"
            && !is_true(exactly, "/adminAccess")
            && list(exactly, "/selectors")
                .iter()
                .all(|selector| is_of_kind(text(selector, "/cel/expression")))
    })
}

fn amounts(kinds: Vec<&Text>) -> Resources {
    let mut amounts: BTreeMap<Text, i64> = BTreeMap::new();
    for kind in kinds {
        *amounts.entry(kind.clone()).or_default() += 1000;
    }
    Resources::new(amounts)
}

fn key(object: &Value) -> (Text, Text) {
    (text(object, "/metadata/namespace").into(), text(object, "/metadata/name").into())
}

fn text<'v>(object: &'v Value, path: &str) -> &'v str {
    object.pointer(path).and_then(Value::as_str).unwrap_or_default()
}

fn list<'v>(object: &'v Value, path: &str) -> &'v [Value] {
    object.pointer(path).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

fn is_true(object: &Value, path: &str) -> bool {
    object.pointer(path) == Some(&Value::Bool(true))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Two nodes have two GPUs each, and a pod has one of node a. Returns how many are counted for that node, and for the pod.
    fn counted(of_device: &Value, of_claim: &Value) -> (i64, i64) {
        let mut objects = DeviceObjects::default();
        for (node, generation) in [("a", 1), ("a", 2), ("b", 1)] {
            let mut devices = [0, generation].map(|number| {
                json!({"name": format!("gpu-{number}"), "attributes": {"uuid": {"string": format!("{node}{number}")}, "model": {"string": "x"}}})
            });
            if node == "a" {
                json_patch::merge(&mut devices[0], of_device);
            }
            let spec = json!({"driver": "d", "nodeName": node, "pool": {"name": node, "generation": generation}, "devices": devices});
            objects.apply(
                "ResourceSlice",
                &json!({"metadata": {"name": format!("{node}{generation}")}, "spec": spec}),
            );
        }
        let mut claim = json!({"metadata": {"namespace": "ml", "name": "c", "ownerReferences": [{"uid": "p"}]},
            "spec": {"devices": {"requests": [{"exactly": {}}]}},
            "status": {"reservedFor": [{"uid": "p"}], "allocation": {"devices": {"results": [{"driver": "d", "pool": "a", "device": "gpu-0"}]}}}});
        json_patch::merge(&mut claim, of_claim);
        objects.apply("ResourceClaim", &claim);
        let devices = objects.count();
        let is_lost = of_device.pointer("/taints/0/effect").is_some_and(|effect| effect != "None");
        assert_eq!(devices.published.as_ref().unwrap()["a"].amount("d"), if is_lost { 1000 } else { 2000 });
        objects.delete(&json!({"metadata": {"name": "b1"}}));
        assert_eq!(objects.count().of_pods, devices.of_pods, "while the other node reboots");
        let sum = |amounts: &Resources| amounts.iter().map(|(_, amount)| amount / 1000).sum();
        (sum(&devices.of_nodes["a"]), sum(&devices.of_pods["p"]))
    }

    #[test]
    fn counts_only_whole_devices_of_plain_claims() {
        let asks = |request: Value| json!({"spec": {"devices": {"requests": [request]}}});
        let selects =
            |expression| asks(json!({"exactly": {"selectors": [{"cel": {"expression": expression}}]}}));
        assert_eq!(counted(&json!({}), &selects("device.attributes['d'].model == 'x'")), (2, 1));
        for device in [
            json!({"allowMultipleAllocations": true}),
            json!({"consumesCounters": [{}]}),
            json!({"taints": [{"effect": "NoSchedule"}]}),
            json!({"attributes": {"model": {"string": "only here"}}}),
        ] {
            assert_eq!(counted(&device, &json!({})), (1, 0), "{device}");
        }
        for claim in [
            json!({"metadata": {"ownerReferences": null}}),
            json!({"status": {"reservedFor": [{"uid": "p"}, {"uid": "q"}]}}),
            json!({"spec": {"devices": {"constraints": [{}]}}}),
            asks(json!({"firstAvailable": []})),
            asks(json!({"exactly": {"allocationMode": "All"}})),
            selects("device.attributes['d'].index == 0"),
        ] {
            assert_eq!(counted(&json!({}), &claim), (1, 0), "{claim}");
        }
    }
}
