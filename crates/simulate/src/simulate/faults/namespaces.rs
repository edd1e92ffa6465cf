//! The namespaces of scenarios.

/// Whether a plan may delete the pods of a new namespace. Fuzz runs put some workloads into `back`, so that they see both answers.
pub fn allows_deletion(namespace: &str) -> bool {
    namespace != "back"
}
