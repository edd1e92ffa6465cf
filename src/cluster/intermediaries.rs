//! Programs that have a say when pods are replaced: admission webhooks and autoscalers.

use std::collections::BTreeMap;

use super::{Selector, Text};

/// The webhooks and autoscalers of a cluster. Both are empty where they may not be read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Intermediaries {
    pub webhooks: Vec<Webhook>,
    /// The names of HorizontalPodAutoscalers that scale down, by namespace and name of their Deployment.
    pub autoscalers: BTreeMap<(Text, Text), Text>,
}

/// An admission webhook that sees new pods or evictions, and that pods of the cluster serve.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Webhook {
    pub name: Text,
    /// The namespace and the selector of its Service.
    pub namespace: Text,
    pub servers: Selector,
}
