//! Waits until the API server applies roles, admission policies and webhooks.
//!
//! The server stores such a rule at once and applies it later, a policy up to a second later. No watch shows when. But it applies the
//! changes of each kind in their order. So when a new rule of a kind works, all earlier changes of that kind do.

use std::fmt::Debug;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::{Result, bail};
use k8s_openapi::api::authorization::v1::SubjectAccessReview;
use k8s_openapi::api::core::v1::ConfigMap;
use kube::api::{ApiResource, DeleteParams, DynamicObject, GroupVersionKind, PostParams};
use kube::{Api, Client};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::time::{Instant, sleep};

use super::TIMEOUT;

const POLL_INTERVAL: Duration = Duration::from_millis(50);
const RBAC: &str = "rbac.authorization.k8s.io";
const ADMISSION: &str = "admissionregistration.k8s.io";
const NAMESPACE: &str = "default";
const WEBHOOKS: [&str; 2] = ["ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"];
const POLICY: &str = "ValidatingAdmissionPolicy";

/// Waits until the server applies all roles, validating policies and webhooks that were created, changed or deleted so far.
pub async fn rules(client: Client) -> Result<()> {
    static CALLS: AtomicU32 = AtomicU32::new(0);
    let name = format!("in-effect-{}", CALLS.fetch_add(1, Ordering::Relaxed));
    // The address of the webhooks. The server never calls them.
    let unused = TcpListener::bind(("127.0.0.1", 0)).await?;
    let mut created = Vec::new();
    for (group, kind, fields) in markers(&name, &format!("https://{}/", unused.local_addr()?)) {
        let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(group, "v1", kind));
        let api: Api<DynamicObject> = if kind.starts_with("Role") {
            Api::namespaced_with(client.clone(), NAMESPACE, &resource)
        } else {
            Api::all_with(client.clone(), &resource)
        };
        api.create(&PostParams::default(), &DynamicObject::new(&name, &resource).data(fields)).await?;
        created.push(api);
    }

    let reviews: Api<SubjectAccessReview> = Api::all(client.clone());
    for verb in ["Role", "ClusterRole"] {
        let asked = json!({"namespace": NAMESPACE, "verb": verb, "resource": "markers"});
        let review = serde_json::from_value(json!({"spec": {"user": name, "resourceAttributes": asked}}))?;
        let params = PostParams::default();
        let is_allowed = |answer: &kube::Result<SubjectAccessReview>| {
            answer.as_ref().is_ok_and(|review| review.status.as_ref().is_some_and(|status| status.allowed))
        };
        until(verb, || reviews.create(&params, &review), is_allowed).await?;
    }
    let maps: Api<ConfigMap> = Api::namespaced(client, NAMESPACE);
    let dry_run = PostParams { dry_run: true, ..PostParams::default() };
    for kind in WEBHOOKS.into_iter().chain([POLICY]) {
        let map = serde_json::from_value(json!({"metadata": {"name": name, "labels": {&name: kind}}}))?;
        refusal("no such key: marker", || maps.create(&dry_run, &map)).await?;
    }

    for api in created.iter().rev() {
        api.delete(&name, &DeleteParams::default()).await?;
    }
    Ok(())
}

/// Repeats a request, which should be a dry run, until it is refused with these words. For a rule that also depends on
/// other objects, such as a quota or a policy with parameters.
pub async fn refusal<T: Debug, E: Debug, F>(words: &str, request: impl FnMut() -> F) -> Result<()>
where
    F: Future<Output = Result<T, E>>,
{
    let is_refused =
        |answer: &Result<T, E>| answer.as_ref().is_err_and(|error| format!("{error:?}").contains(words));
    until(&format!("the rule that says \"{words}\""), request, is_refused).await
}

/// Repeats a request until it is accepted. For a request that needs the new schema of a CRD.
pub async fn acceptance<F: Future<Output = Result<()>>>(request: impl FnMut() -> F) -> Result<()> {
    until("the new schema", request, Result::is_ok).await
}

async fn until<T: Debug, F: Future<Output = T>>(
    rule: &str,
    mut request: impl FnMut() -> F,
    is_applied: impl Fn(&T) -> bool,
) -> Result<()> {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        match request().await {
            answer if is_applied(&answer) => return Ok(()),
            answer if Instant::now() >= deadline => bail!("the server does not apply {rule}: {answer:?}"),
            _ => {}
        }
        sleep(POLL_INTERVAL).await;
    }
}

/// Returns one rule of each kind, with its group. They concern only a user with this name, and ConfigMaps with this label.
fn markers(name: &str, url: &str) -> Vec<(&'static str, &'static str, Value)> {
    let mut markers = Vec::new();
    for (role, binding) in [("Role", "RoleBinding"), ("ClusterRole", "ClusterRoleBinding")] {
        let rules = json!([{"apiGroups": [""], "resources": ["markers"], "verbs": [role]}]);
        markers.push((RBAC, role, json!({"rules": rules})));
        let user = json!({"apiGroup": RBAC, "kind": "User", "name": name});
        let role = json!({"apiGroup": RBAC, "kind": role, "name": name});
        markers.push((RBAC, binding, json!({"roleRef": role, "subjects": [user]})));
    }
    let rules = json!([{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}]);
    // An expression that fails refuses the request.
    let fails = "object.metadata.labels['marker'] == ''";
    for kind in WEBHOOKS {
        let webhook = json!({
            "name": "marker.example.dev", "admissionReviewVersions": ["v1"], "sideEffects": "None",
            "clientConfig": {"url": url}, "rules": rules, "objectSelector": {"matchLabels": {name: kind}},
            "matchConditions": [{"name": "fails", "expression": fails}],
        });
        markers.push((ADMISSION, kind, json!({"webhooks": [webhook]})));
    }
    let matches = json!({"resourceRules": rules, "objectSelector": {"matchLabels": {name: POLICY}}});
    let policy = json!({"matchConstraints": matches, "validations": [{"expression": fails}]});
    markers.push((ADMISSION, POLICY, json!({"spec": policy})));
    let binding = json!({"policyName": name, "validationActions": ["Deny"]});
    markers.push((ADMISSION, "ValidatingAdmissionPolicyBinding", json!({"spec": binding})));
    markers
}
