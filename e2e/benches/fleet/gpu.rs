//! Fleets with GPUs, whose pods get their GPUs in three ways.

#![allow(clippy::indexing_slicing, reason = "the objects are written here")]

use anyhow::Result;
use drainplan_planner::reconciler::Random;
use serde_json::{Value, json};

use crate::fleet::{Fleet, Service};
use crate::objects;
use crate::simulated::{harm, nights, read, times};

/// CPUs and GPUs. Common sizes stand several times.
const NODES: [(u32, u32); 6] = [(32, 0), (64, 2), (96, 2), (96, 4), (96, 8), (128, 8)];
const PODS: [(u32, u32); 10] =
    [(2, 0), (4, 0), (8, 0), (4, 1), (8, 1), (8, 1), (12, 1), (16, 1), (16, 2), (32, 4)];
const USED_PERCENT: u32 = 60;
const SEEDS: u64 = 10;
/// The highest time ÷ plain bound that passes.
const LIMIT: f64 = 1.3;
const DRIVER: &str = "gpu.example.com";

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Way {
    Plain,
    OtherScheduler,
    Claims,
}

/// Prints the table. Returns whether the limits hold.
pub fn compare(first_seed: u64) -> Result<bool> {
    println!("\n| nodes | GPU pods | `Fastest` ÷ plain bound | without room |\n| --- | --- | --- | --- |");
    let mut holds = true;
    for nodes in [60, 150] {
        let mut of_plain = None;
        for way in [Way::Plain, Way::OtherScheduler, Way::Claims] {
            let fleets = (0..SEEDS).map(|more| {
                let (fleet, objects) = draw(nodes, first_seed.wrapping_add(more), way);
                Ok((fleet, read(&objects)?))
            });
            let nights = nights(&fleets.collect::<Result<Vec<_>>>()?, nodes / 10, "Fastest")?;
            let [time, ..] = times(&nights);
            println!("| {nodes} | {way:?} | {time} | {} |", harm(&nights));
            let without_room: usize = nights.iter().map(|night| night.without_room).sum();
            holds &= without_room <= *of_plain.get_or_insert(without_room);
            holds &= nights.iter().all(|night| night.times[0] <= LIMIT && night.failed == 0);
        }
    }
    println!("\n{}", if holds { "All limits hold." } else { "MISSED" });
    Ok(holds)
}

/// A node, and what is free on it.
struct Machine {
    name: String,
    size: (u32, u32),
    cpus: u32,
    gpus: u32,
}

/// Returns a fleet and its objects. The way changes nothing else. Each pod goes to the emptiest node that it fits.
pub fn draw(nodes: u32, seed: u64, way: Way) -> (Fleet, Vec<Value>) {
    let (mut random, mut fleet) = (Random::new(seed), Fleet { nodes, services: Vec::new() });
    let mut machines = Vec::new();
    for name in fleet.node_names() {
        let size = pick(&mut random, &NODES);
        machines.push(Machine { name, size, cpus: size.0, gpus: size.1 });
    }
    let mut objects: Vec<Value> = machines.iter().flat_map(|machine| node(machine, way)).collect();
    while !is_full(&machines) {
        let ((cpus, gpus), number) = (pick(&mut random, &PODS), fleet.services.len());
        let (name, namespace) = (format!("model-{number}"), format!("team-{}", number % 20));
        let startup = pick(&mut random, &[10, 20, 40, 60]);
        let mut service = Service { name, is_stateful: false, replicas: 0, cpu: cpus * 1000, startup };
        for _ in 0..pick(&mut random, &[2, 2, 3, 4, 6]) {
            let fitting = machines.iter_mut().filter(|machine| machine.cpus >= cpus && machine.gpus >= gpus);
            let Some(machine) = fitting.max_by_key(|machine| (machine.cpus - cpus) * 1000 / machine.size.0)
            else {
                break;
            };
            machine.cpus -= cpus;
            machine.gpus -= gpus;
            objects.extend(with_gpus(
                objects::pod(&service, &namespace, service.replicas, &machine.name),
                machine,
                gpus,
                way,
            ));
            service.replicas += 1;
        }
        objects.extend(objects::owners(&service, &namespace));
        fleet.services.push(service);
    }
    (fleet, objects)
}

fn pick<T: Copy>(random: &mut Random, among: &[T]) -> T {
    among[usize::try_from(random.below(among.len() as u64)).unwrap_or(0)]
}

fn is_full(machines: &[Machine]) -> bool {
    let sum = |of: fn(&Machine) -> u32| machines.iter().map(of).sum::<u32>();
    sum(|it| it.cpus) * 100 <= sum(|it| it.size.0) * (100 - USED_PERCENT)
        || sum(|it| it.gpus) * 100 <= sum(|it| it.size.1) * (100 - USED_PERCENT)
}

fn node(Machine { name, cpus, gpus, .. }: &Machine, way: Way) -> Vec<Value> {
    let mut node = objects::node(name, 0);
    node["status"]["allocatable"]["cpu"] = json!(cpus);
    if way != Way::Claims {
        node["status"]["allocatable"]["example.com/gpu"] = json!(gpus);
        return vec![node];
    }
    let device = |number| json!({"name": format!("gpu-{number}"), "attributes": {"uuid": {"string": format!("{name}-{number}")}}});
    let spec = json!({"driver": DRIVER, "nodeName": name, "pool": {"name": name}, "devices": (0..*gpus).map(device).collect::<Value>()});
    vec![
        node,
        json!({"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": {"name": name}, "spec": spec}),
    ]
}

/// Gives a pod the GPUs that follow the free ones of its machine.
fn with_gpus(mut pod: Value, machine: &Machine, gpus: u32, way: Way) -> Vec<Value> {
    if gpus == 0 {
        return vec![pod];
    }
    if way == Way::OtherScheduler {
        pod["spec"]["schedulerName"] = json!("second");
    }
    if way != Way::Claims {
        pod["spec"]["containers"][0]["resources"]["requests"]["example.com/gpu"] = json!(gpus);
        return vec![pod];
    }
    pod["spec"]["resourceClaims"] = json!([{"name": "gpu", "resourceClaimTemplateName": "gpu"}]);
    let (name, namespace) = (&pod["metadata"]["name"], &pod["metadata"]["namespace"]);
    let result = |number| json!({"driver": DRIVER, "pool": machine.name, "device": format!("gpu-{}", machine.gpus + number)});
    let claim = json!({"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim",
        "metadata": {"namespace": namespace, "name": name, "ownerReferences": [{"apiVersion": "v1", "kind": "Pod", "name": name, "uid": name}]},
        "spec": {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu", "count": gpus}}]}},
        "status": {"reservedFor": [{"uid": name}], "allocation": {"devices": {"results": (0..gpus).map(result).collect::<Value>()}}}});
    vec![pod, claim]
}
