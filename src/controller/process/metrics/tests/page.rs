//! Generates the table of docs/reference/metrics.md. `make generate` writes it, and otherwise the test fails if it is out of date.

use std::collections::{BTreeMap, BTreeSet};

use super::*;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/reference/metrics.md");
const BEGIN: &str = "<!-- generated: metrics -->";
const END: &str = "<!-- end -->";

struct Described {
    kind: String,
    help: String,
    /// Labels have their values, except for those in [`FREE`].
    labels: BTreeMap<String, BTreeSet<String>>,
}

/// Labels without a fixed set of values.
const FREE: [&str; 15] = [
    "version",
    "reason",
    "outlook",
    "method",
    "code",
    "plan",
    "node",
    "namespace",
    "budget",
    "finding",
    "kernel",
    "kubelet",
    "work",
    "stage",
    "severity",
];

fn maintained_cluster() -> drainplan_model::cluster::Cluster {
    let record = serde_json::json!({"plan": "p", "claim": "", "routine": true, "spec": "", "timeout": "1h", "state": "Ended",
        "orderedAt": "2026-12-05T22:00:00Z", "earlierSuccess": "2026-11-05T22:00:00Z",
        "before": {"kernel": "", "kubelet": ""}, "baseline": {}});
    let mut node = drainplan_model::cluster::Node { name: "a".into(), ..Default::default() };
    node.annotations.insert(drainplan_model::api::names::MAINTENANCE.into(), record.to_string().into());
    node.labels = drainplan_model::cluster::Labels::new([(
        drainplan_model::api::names::REBOOT_REQUIRED.into(),
        "true".into(),
    )]);
    let mut cluster = drainplan_model::cluster::Cluster::default();
    cluster.apply_node(node);
    cluster
}

fn registered() -> BTreeMap<String, Described> {
    let metrics = Metrics::new();
    metrics.set_leader(true);
    let waits = Waits::from([(EXHAUSTED, 1)]);
    let mut plan = running("a", &[("web", "BudgetExhausted", ago(60))]);
    std::sync::Arc::make_mut(&mut plan).status.as_mut().unwrap().needs =
        Some(drainplan_model::api::Needs::default());
    metrics.set_plans(vec![plan, super::of_nodes::rebooting()], &HashMap::from_iter([("uid-a", &waits)]));
    let budget = BudgetKey { namespace: "shop".into(), name: "web".into() };
    metrics.set_held_nodes(
        vec![(budget.clone(), 1)],
        [(drainplan_model::api::Reason::BudgetNeverAllows, 1)].into(),
    );
    metrics.set_budget_problems(vec![(budget, Finding::NeverAllows)]);
    metrics.set_cordoned(vec![CordonedNode {
        name: "a".into(),
        reason: "KeptOut",
        plan: "p".into(),
        message: String::new(),
    }]);
    metrics.update_successes(&maintained_cluster(), None);
    metrics.api_request(&Method::OPTIONS, None, Duration::ZERO);
    let text = metrics.encode().unwrap();
    let (mut types, mut helps, mut described) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
    for line in text.lines() {
        if let Some(line) = line.strip_prefix("# TYPE ") {
            let (family, kind) = line.split_once(' ').unwrap();
            types.insert(family, kind);
        }
        helps.extend(line.strip_prefix("# HELP ").and_then(|line| line.split_once(' ')));
        if line.starts_with('#') {
            continue;
        }
        let Some((series, _)) = line.rsplit_once(' ') else { continue };
        let (sample, labels) = series.split_once('{').unwrap_or((series, ""));
        let family = |suffix: &str| sample.strip_suffix(suffix).filter(|family| types.contains_key(family));
        // The samples of a histogram are documented as one metric.
        let histogram = ["_bucket", "_sum", "_count"].iter().find_map(|suffix| family(suffix));
        let counter = ["_total", "_info"].iter().find_map(|suffix| family(suffix));
        let family = histogram.or(counter).unwrap_or(sample);
        let entry = described.entry(histogram.unwrap_or(sample).to_owned()).or_insert(Described {
            kind: types[family].to_owned(),
            help: helps[family].to_owned(),
            labels: BTreeMap::new(),
        });
        let labels = labels.trim_end_matches('}').split(',').filter_map(|label| label.split_once('='));
        for (label, value) in labels.filter(|(label, _)| *label != "le") {
            let values = entry.labels.entry(label.to_owned()).or_default();
            if !FREE.contains(&label) {
                values.insert(value.trim_matches('"').to_owned());
            }
        }
    }
    described
}

fn row(name: &str, Described { kind, help, labels }: &Described) -> String {
    let labels = labels.iter().map(|(label, values)| {
        let values: Vec<String> = values.iter().map(|value| format!("`{value}`")).collect();
        if values.is_empty() { format!("`{label}`") } else { format!("`{label}`: {}", values.join(" ")) }
    });
    format!("| `{name}` | {kind} | {} | {help} |\n", labels.collect::<Vec<_>>().join("; "))
}

#[test]
fn the_page_documents_every_metric() {
    let rows: Vec<String> = registered().iter().map(|(name, metric)| row(name, metric)).collect();
    assert!(rows.len() > 30, "{rows:?}");
    let page = std::fs::read_to_string(PAGE).unwrap();
    let (before, after) = (page.split_once(BEGIN).unwrap().0, page.split_once(END).unwrap().1);
    let header = "| metric | type | labels | meaning |\n| --- | --- | --- | --- |\n";
    let new = format!("{before}{BEGIN}\n\n{header}{}\n{END}{after}", rows.concat());
    if std::env::var_os("GENERATE").is_some() {
        std::fs::write(PAGE, new).unwrap();
    } else {
        assert!(page == new, "docs/reference/metrics.md is not what the code says: run make generate");
    }
}

#[test]
fn the_page_says_how_many_series_there_are() {
    let page = include_str!("../../../../../docs/reference/metrics.md");
    let series =
        |metrics: &Metrics| metrics.encode().unwrap().lines().filter(|line| !line.starts_with('#')).count();
    let metrics = Metrics::new();
    let at_the_start = series(&metrics);
    metrics.api_request(&Method::GET, Some(200), Duration::ZERO);
    // One series is of the counter by code, the others are of the histogram.
    let of_method = series(&metrics) - at_the_start - 1;
    let sentence =
        format!("{at_the_start} series at the start in any cluster, and {of_method} more for each method");
    assert!(page.contains(&sentence), "{sentence}");
}
