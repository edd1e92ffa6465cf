//! Recognizes objects that Flux or Argo CD applies from git. These tools take back changes that are made in the cluster.

use serde_json::Value;

/// The object of a GitOps tool that applies another object, such as the Flux Kustomization `apps`.
pub struct GitManager<'a> {
    pub tool: &'static str,
    pub kind: &'static str,
    pub name: &'a str,
}

impl<'a> GitManager<'a> {
    /// Returns the manager of an object. `manifests/gitops-warning.yaml` knows the same labels and annotations.
    pub fn of(object: &'a Value) -> Option<Self> {
        if let Some(name) = metadata(object, "labels", "kustomize.toolkit.fluxcd.io/name") {
            return Some(Self { tool: "Flux", kind: "Kustomization", name });
        }
        if let Some(name) = metadata(object, "labels", "helm.toolkit.fluxcd.io/name") {
            return Some(Self { tool: "Flux", kind: "HelmRelease", name });
        }
        let name = match metadata(object, "annotations", "argocd.argoproj.io/tracking-id") {
            Some(id) => id.split(':').next()?,
            None => metadata(object, "labels", "argocd.argoproj.io/instance")?,
        };
        Some(Self { tool: "Argo CD", kind: "application", name })
    }
}

/// Returns the value of a label or an annotation.
fn metadata<'a>(object: &'a Value, field: &str, key: &str) -> Option<&'a str> {
    object.get("metadata")?.get(field)?.get(key)?.as_str()
}

/// Returns what applies an object from git.
pub fn git_manager(object: &Value) -> Option<String> {
    let GitManager { tool, kind, name } = GitManager::of(object)?;
    Some(format!("{tool} {kind} {name}"))
}
