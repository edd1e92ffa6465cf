//! Programs that have a say when pods are replaced: admission webhooks, autoscalers and load balancers.

use std::collections::BTreeMap;

use k8s_openapi::api::admissionregistration::v1::{
    MutatingWebhookConfiguration, RuleWithOperations, ValidatingWebhookConfiguration, WebhookClientConfig,
};
use k8s_openapi::api::core::v1::Service;

use super::{Admission, Autoscalers, NodeClaim, NodePool, Operator, Pod, Requirement, Selector, Text};
use crate::api::names;

/// The webhooks, autoscalers and load balancers of a cluster. They are empty where they may not be read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Intermediaries {
    pub webhooks: Vec<Webhook>,
    pub autoscalers: Autoscalers,
    pub load_balancers: Vec<LoadBalancer>,
    pub revision_services: Vec<RevisionService>,
    /// Karpenter's claims, by the names of their nodes. Only a forecast reads them.
    pub node_claims: BTreeMap<Text, NodeClaim>,
    /// Karpenter's pools, by name. Only a forecast reads them.
    pub node_pools: BTreeMap<Text, NodePool>,
    pub admission: Admission,
}

/// An admission webhook that sees new pods or evictions, and that pods of the cluster serve.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Webhook {
    pub name: Text,
    /// The namespace and the selector of its Service.
    pub namespace: Text,
    pub servers: Selector,
}

impl Webhook {
    /// Returns the names of the webhooks that see new pods or evictions, by namespace and name of their Service.
    #[must_use]
    pub fn services(
        mutating: Vec<MutatingWebhookConfiguration>,
        validating: Vec<ValidatingWebhookConfiguration>,
    ) -> BTreeMap<(String, String), String> {
        let mutating = mutating.into_iter().filter_map(|configuration| configuration.webhooks).flatten();
        let validating = validating.into_iter().filter_map(|configuration| configuration.webhooks).flatten();
        mutating
            .filter_map(|webhook| service(webhook.name, &webhook.rules?, webhook.client_config))
            .chain(
                validating
                    .filter_map(|webhook| service(webhook.name, &webhook.rules?, webhook.client_config)),
            )
            .collect()
    }
}

/// Returns namespace and name of a webhook's Service, with the name of the webhook, if it sees new pods or evictions.
fn service(
    name: String,
    rules: &[RuleWithOperations],
    client: WebhookClientConfig,
) -> Option<((String, String), String)> {
    let has = |list: &Option<Vec<String>>, wanted: &[&str]| {
        list.iter().flatten().any(|value| value == "*" || wanted.contains(&value.as_str()))
    };
    let sees_pods = |rule: &RuleWithOperations| {
        has(&rule.api_groups, &[""])
            && has(&rule.operations, &["CREATE"])
            && has(&rule.resources, &["pods", "pods/eviction", "pods/*", "*/*"])
    };
    let service = client.service?;
    if !rules.iter().any(sees_pods) {
        return None;
    }
    Some(((service.namespace, service.name), name))
}

/// A Service whose load balancer sends requests to nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoadBalancer {
    pub namespace: Text,
    pub name: Text,
    /// Its pods, with `externalTrafficPolicy: Local`. A node then drops the requests as soon as it has none of these pods.
    /// Otherwise each node is a target, and passes the requests on.
    pub local_targets: Option<Selector>,
}

impl LoadBalancer {
    /// Returns `None` for any other Service.
    #[must_use]
    pub fn of(service: &Service) -> Option<Self> {
        let spec = service.spec.as_ref().filter(|spec| spec.type_.as_deref() == Some("LoadBalancer"))?;
        let local_targets = if spec.external_traffic_policy.as_deref() == Some("Local") {
            Some(Selector::of_service(service)?)
        } else if spec.allocate_load_balancer_node_ports == Some(false) {
            return None;
        } else {
            None
        };
        Some(Self {
            namespace: service.metadata.namespace.as_deref().unwrap_or("default").into(),
            name: service.metadata.name.as_deref()?.into(),
            local_targets,
        })
    }

    /// Whether a pod makes its node a target.
    #[must_use]
    pub fn sends_to(&self, pod: &Pod) -> bool {
        pod.ready
            && !pod.terminating()
            && pod.namespace == self.namespace
            && self.local_targets.as_ref().is_some_and(|targets| targets.matches(&pod.labels))
    }
}

/// A Service that selects the pods of one ReplicaSet, by their `pod-template-hash`.
///
/// On a live cluster, `explain` and `status` do not read these Services, so they may advise `unblock` in vain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RevisionService {
    pub namespace: Text,
    pub name: Text,
    pub selector: Selector,
}

impl RevisionService {
    /// Returns `None` for any other Service.
    #[must_use]
    pub fn of(service: &Service) -> Option<Self> {
        Some(Self {
            namespace: service.metadata.namespace.as_deref().unwrap_or("default").into(),
            name: service.metadata.name.as_deref()?.into(),
            selector: Selector::of_service(service).filter(Selector::reads_template_hash)?,
        })
    }
}

impl Selector {
    /// Whether it asks for the label that a pod loses when it leaves its ReplicaSet.
    #[must_use]
    pub fn reads_template_hash(&self) -> bool {
        self.requirements.iter().any(|requirement| *requirement.key == *names::TEMPLATE_HASH)
    }

    /// Returns the selector of a Service, if it has one.
    #[must_use]
    pub fn of_service(service: &Service) -> Option<Self> {
        let labels = service.spec.as_ref()?.selector.as_ref().filter(|labels| !labels.is_empty())?;
        let requirements = labels.iter().map(|(key, value)| Requirement {
            key: key.as_str().into(),
            operator: Operator::In,
            values: vec![value.as_str().into()],
        });
        Some(Self { requirements: requirements.collect() })
    }
}
