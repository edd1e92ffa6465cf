//! What scrapes kured, and what uses its metric.

use std::collections::BTreeMap;

use drainplan_model::api::words::list;
use serde_json::{Value, json};

use super::find::Kured;
use super::values::Values;

const METRIC: &str = "kured_reboot_required";
const OUR_METRIC: &str = r#"group by (node) (drainplan_node_need_timestamp_seconds{work="Reboot"})"#;
/// The beginnings of labels that name kured or its installer. Prometheus selects a monitor by the others.
const OWN_LABELS: [&str; 6] = [
    "app.kubernetes.io/",
    "helm.sh/",
    "helm.toolkit.",
    "kustomize.toolkit.",
    "argocd.argoproj.io/",
    "heritage",
];

type Labels = BTreeMap<String, String>;

pub fn translate(kured: &Kured, values: &mut Values) {
    let services =
        || kured.neighbours("Service").filter(|it| selects(it.pointer("/spec/selector"), &pod_labels(kured)));
    let mut targets = vec![pod_labels(kured)];
    targets.extend(services().map(labels));
    let monitors = kured.neighbours("ServiceMonitor").chain(kured.neighbours("PodMonitor"));
    let mut monitors =
        monitors.filter(|it| targets.iter().any(|of| selects(it.pointer("/spec/selector/matchLabels"), of)));
    let monitor = monitors.next();
    if let Some(monitor) = monitor {
        let mut labels = labels(monitor);
        labels.retain(|key, value| {
            !value.contains("kured") && !OWN_LABELS.iter().any(|own| key.starts_with(own))
        });
        values.set("monitoring", json!({"podMonitor": true, "alerts": true}));
        values.set("monitoring.labels", Some(labels).filter(|labels| !labels.is_empty()));
    }
    let annotations = services().filter_map(|it| it.pointer("/metadata/annotations").cloned());
    let mut annotations = annotations.chain([json!(kured.pod_metadata.annotations)]);
    let is_annotated = annotations.any(|all| all.get("prometheus.io/scrape").is_some_and(|it| it == "true"));
    if is_annotated {
        values.set("podAnnotations", json!({"prometheus.io/scrape": "true", "prometheus.io/port": "8080"}));
    }
    if monitor.is_some() || is_annotated {
        values.differ(format!(
            "Prometheus now scrapes the controller. If it does not run in the namespace monitoring, let it in with networkPolicy.from. \
             The metric {METRIC} ends, and {OUR_METRIC} replaces it."
        ));
    } else {
        values.differ(format!(
            "The metric {METRIC} ends, and {OUR_METRIC} replaces it. monitoring.podMonitor and monitoring.alerts switch on metrics and alerts."
        ));
    }
    for rule in kured.neighbours("PrometheusRule") {
        let text = rule.get("spec").map_or_default(ToString::to_string);
        let name = kured.key_of(rule);
        if text.contains(METRIC) {
            values.lose(format!("PrometheusRule {name} uses {METRIC}, so it would never fire again. Use {OUR_METRIC}, or the alerts of monitoring.alerts."));
        } else if text.contains("kured") {
            values.lose(format!("PrometheusRule {name} mentions kured. Check it before you remove kured."));
        }
    }
    if !kured.unread.is_empty() {
        values.not_read(format!(
            "Not all objects of these kinds could be read, so it is not known whether they rely on kured or create its sentinel: {}.",
            list(&kured.unread)
        ));
    }
}

fn pod_labels(kured: &Kured) -> Labels {
    kured.pod_metadata.labels.clone().unwrap_or_default()
}

fn labels(object: &Value) -> Labels {
    object
        .pointer("/metadata/labels")
        .and_then(|it| serde_json::from_value(it.clone()).ok())
        .unwrap_or_default()
}

/// Whether a map asks for some labels, and these have them all.
fn selects(selector: Option<&Value>, labels: &Labels) -> bool {
    let wanted = selector.and_then(Value::as_object).filter(|wanted| !wanted.is_empty());
    wanted.is_some_and(|wanted| {
        wanted.iter().all(|(key, value)| labels.get(key).is_some_and(|own| value == own))
    })
}
