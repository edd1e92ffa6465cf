//! Finds the pods that serve admission webhooks, from the configurations and the Services of files.

use std::collections::BTreeMap;

use k8s_openapi::api::admissionregistration::v1::{
    MutatingWebhookConfiguration, ValidatingWebhookConfiguration,
};
use k8s_openapi::api::core::v1::Service;
use kube::ResourceExt as _;

use crate::cluster::{Selector, Webhook};

#[derive(Debug, Default)]
pub(super) struct Webhooks {
    mutating: Vec<MutatingWebhookConfiguration>,
    validating: Vec<ValidatingWebhookConfiguration>,
    /// The selectors of the Services, by namespace and name.
    selectors: BTreeMap<(String, String), Selector>,
}

impl Webhooks {
    /// Adds an object if it is a valid configuration of webhooks or a Service.
    pub(super) fn add(&mut self, kind: &str, json: &str) {
        match kind {
            "MutatingWebhookConfiguration" => {
                self.mutating.extend(serde_json::from_str::<MutatingWebhookConfiguration>(json).ok());
            }
            "ValidatingWebhookConfiguration" => {
                self.validating.extend(serde_json::from_str::<ValidatingWebhookConfiguration>(json).ok());
            }
            "Service" => {
                let Ok(service) = serde_json::from_str::<Service>(json) else { return };
                let key = (service.namespace().unwrap_or_default(), service.name_any());
                self.selectors.extend(Selector::of_service(&service).map(|selector| (key, selector)));
            }
            _ => {}
        }
    }

    pub(super) fn finish(mut self) -> Vec<Webhook> {
        let served =
            Webhook::services(self.mutating, self.validating).into_iter().filter_map(|(key, name)| {
                let servers = self.selectors.remove(&key)?;
                Some(Webhook { name: name.into(), namespace: key.0.into(), servers })
            });
        served.collect()
    }
}
