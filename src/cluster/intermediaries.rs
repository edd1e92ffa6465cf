//! Programs that have a say when pods are replaced: admission webhooks, autoscalers and load balancers.

use std::collections::BTreeMap;

use k8s_openapi::api::core::v1::Service;

use super::{Operator, Pod, Requirement, Selector, Text};

/// The webhooks, autoscalers and load balancers of a cluster. They are empty where they may not be read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Intermediaries {
    pub webhooks: Vec<Webhook>,
    /// The names of HorizontalPodAutoscalers that scale down, by namespace and name of their Deployment.
    pub autoscalers: BTreeMap<(Text, Text), Text>,
    pub load_balancers: Vec<LocalLoadBalancer>,
}

/// An admission webhook that sees new pods or evictions, and that pods of the cluster serve.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Webhook {
    pub name: Text,
    /// The namespace and the selector of its Service.
    pub namespace: Text,
    pub servers: Selector,
}

/// A LoadBalancer Service with `externalTrafficPolicy: Local`. A node drops its requests as soon as the node has none of its pods.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LocalLoadBalancer {
    pub namespace: Text,
    pub name: Text,
    pub targets: Selector,
}

impl LocalLoadBalancer {
    /// Returns `None` for any other Service.
    #[must_use]
    pub fn of(service: &Service) -> Option<Self> {
        let spec = service.spec.as_ref()?;
        if spec.type_.as_deref() != Some("LoadBalancer")
            || spec.external_traffic_policy.as_deref() != Some("Local")
        {
            return None;
        }
        Some(Self {
            namespace: service.metadata.namespace.as_deref().unwrap_or("default").into(),
            name: service.metadata.name.as_deref()?.into(),
            targets: Selector::of_service(service)?,
        })
    }

    /// Whether a pod gets requests from it.
    #[must_use]
    pub fn sends_to(&self, pod: &Pod) -> bool {
        pod.ready
            && !pod.terminating()
            && pod.namespace == self.namespace
            && self.targets.matches(&pod.labels)
    }
}

impl Selector {
    /// Returns the selector of a Service, if it has one.
    pub(crate) fn of_service(service: &Service) -> Option<Self> {
        let labels = service.spec.as_ref()?.selector.as_ref().filter(|labels| !labels.is_empty())?;
        let requirements = labels.iter().map(|(key, value)| Requirement {
            key: key.as_str().into(),
            operator: Operator::In,
            values: vec![value.as_str().into()],
        });
        Some(Self { requirements: requirements.collect() })
    }
}
