//! Recognizes objects that Flux or Argo CD applies from git. These tools take back changes that are made in the cluster.

use std::fmt;

use kube::core::ObjectMeta;
use serde_json::Value;

/// The object of a GitOps tool that applies another object, such as the Flux Kustomization `apps`.
pub struct GitManager<'a> {
    pub tool: &'static str,
    pub kind: &'static str,
    pub name: &'a str,
}

impl<'a> GitManager<'a> {
    /// The annotation of Argo CD that begins with the name of the application.
    pub const TRACKING_ID: &'static str = "argocd.argoproj.io/tracking-id";
    /// The annotation with the name of a release of Helm.
    pub const HELM_RELEASE: &'static str = "meta.helm.sh/release-name";

    /// Returns the manager of an object.
    #[must_use]
    pub fn of(object: &'a Value) -> Option<Self> {
        Self::by(|field, key| object.get("metadata")?.get(field)?.get(key)?.as_str())
    }

    /// Returns the manager of the object with this metadata.
    #[must_use]
    pub fn of_metadata(metadata: &'a ObjectMeta) -> Option<Self> {
        Self::by(|field, key| {
            let all = if field == "labels" { &metadata.labels } else { &metadata.annotations };
            all.as_ref()?.get(key).map(String::as_str)
        })
    }

    /// `manifests/gitops-warning.yaml` knows the same labels and annotations.
    fn by(metadata: impl Fn(&str, &str) -> Option<&'a str>) -> Option<Self> {
        if let Some(name) = metadata("labels", "kustomize.toolkit.fluxcd.io/name") {
            return Some(Self { tool: "Flux", kind: "Kustomization", name });
        }
        if let Some(name) = metadata("labels", "helm.toolkit.fluxcd.io/name") {
            return Some(Self { tool: "Flux", kind: "HelmRelease", name });
        }
        let name = match metadata("annotations", Self::TRACKING_ID) {
            Some(id) => id.split(':').next()?,
            None => metadata("labels", "argocd.argoproj.io/instance")?,
        };
        Some(Self { tool: "Argo CD", kind: "application", name })
    }
}

impl fmt::Display for GitManager<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} {} {}", self.tool, self.kind, self.name)
    }
}
