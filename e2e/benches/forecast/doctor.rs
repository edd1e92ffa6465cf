//! `doctor --from` on one namespace with many PDBs.

use std::path::Path;

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use super::cpu::{compare, least_time};
use super::plugin::run;

const MAX_FOR_TEN_TIMES_THE_BUDGETS: f64 = 12.0;

pub fn measure(plugin: &Path) -> Result<bool> {
    let mut holds = true;
    for (kind, is_dump, required) in
        [("manifests", false, 1), ("a dump", true, 1), ("a dump, all blocking", true, 2)]
    {
        let [small, large] = [300, 3_000].map(|budgets| seconds(plugin, budgets, is_dump, required));
        let what = format!("doctor on {kind}, 3000 PDBs beside 300");
        holds &= compare(&what, large? / small?, MAX_FOR_TEN_TIMES_THE_BUDGETS);
    }
    Ok(holds)
}

/// Times a namespace in which each workload has two pods, a Service and a PDB.
fn seconds(plugin: &Path, budgets: usize, is_dump: bool, required: u8) -> Result<f64> {
    let items: Vec<Value> = (0..budgets).flat_map(|number| application(number, is_dump, required)).collect();
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("many-budgets.json");
    std::fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())?;
    let seconds = least_time(u32::try_from(3_000 / budgets)?, || {
        let has_found = run(plugin, &["doctor"], &file)?.has_found;
        ensure!(has_found == (required == 2), "doctor misjudges PDBs that require {required} of 2 pods");
        Ok(())
    })?;
    println!("{budgets} PDBs: {seconds:.3} s");
    Ok(seconds)
}

fn application(number: usize, is_dump: bool, required: u8) -> Vec<Value> {
    let name = format!("service-{number}");
    let labels = json!({"app": name, "app.kubernetes.io/instance": "shop"});
    let object = |api_version: &str, kind: &str, name: &str, spec: Value| {
        let uid = is_dump.then(|| format!("{kind}-{name}"));
        json!({"apiVersion": api_version, "kind": kind, "spec": spec,
            "metadata": {"namespace": "shop", "name": name, "uid": uid, "labels": labels}})
    };
    let containers = json!({"containers": [{"name": "main", "image": "registry.example.com/shop:1"}]});
    let template = json!({"metadata": {"labels": labels}, "spec": containers});
    let mut budget = object(
        "policy/v1",
        "PodDisruptionBudget",
        &name,
        json!({"minAvailable": required, "selector": {"matchLabels": labels}}),
    );
    let mut objects = vec![
        object("apps/v1", "StatefulSet", &name, json!({"replicas": 2, "template": template})),
        object("v1", "Service", &name, json!({"selector": labels})),
    ];
    if is_dump {
        for replica in 0..2 {
            let mut pod = object("v1", "Pod", &format!("{name}-{replica}"), containers.clone());
            let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": format!("StatefulSet-{name}"), "controller": true});
            json_patch::merge(
                &mut pod,
                &json!({"metadata": {"ownerReferences": [owner]}, "spec": {"nodeName": format!("node-{replica}")},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}),
            );
            objects.push(pod);
            let status = json!({"observedGeneration": 1, "expectedPods": 2, "currentHealthy": 2, "desiredHealthy": required, "disruptionsAllowed": 2 - required});
            json_patch::merge(&mut budget, &json!({"metadata": {"generation": 1}, "status": status}));
        }
    }
    objects.push(budget);
    objects
}
