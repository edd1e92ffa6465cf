//! The emptyDir volumes that the sidecars of service meshes bring. They have sockets, certificates and settings, which each new pod gets anew.

/// Their names and mount paths. Both must match, because any pod may give a volume with data such a name.
const VOLUMES: [(&str, &str); 7] = [
    // Istio
    ("credential-socket", "/var/run/secrets/credential-uds"),
    ("istio-data", "/var/lib/istio/data"),
    ("istio-envoy", "/etc/istio/proxy"),
    ("workload-certs", "/var/run/secrets/workload-spiffe-credentials"),
    ("workload-socket", "/var/run/secrets/workload-spiffe-uds"),
    // Linkerd
    ("linkerd-identity-end-entity", "/var/run/linkerd/identity/end-entity"),
    ("linkerd-proxy-init-xtables-lock", "/run"),
];

/// Whether an emptyDir volume with these mount paths belongs to a sidecar.
pub(super) fn is_injected<'p>(name: &str, mut paths: impl Iterator<Item = &'p str>) -> bool {
    let known = VOLUMES.iter().find(|(known, _)| *known == name);
    known.is_some_and(|(_, known)| paths.all(|path| path.trim_end_matches('/') == *known))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::cluster::{Cluster, ObjectEvent, ObjectKind, WireObject};

    #[test]
    fn only_the_name_and_the_path_together_show_a_sidecar() {
        for (name, path, has_data) in [
            ("istio-envoy", "/etc/istio/proxy", false),
            ("linkerd-identity-end-entity", "/var/run/linkerd/identity/end-entity/", false),
            ("istio-data", "/data", true),
            ("state", "/run", true),
        ] {
            let pod = json!({"metadata": {"namespace": "shop", "name": "web", "uid": "1"}, "spec": {
                "volumes": [{"name": name, "emptyDir": {}}], "containers": [{"volumeMounts": [{"name": name, "mountPath": path}]}]}});
            let mut cluster = Cluster::new();
            cluster.observe(ObjectEvent::Applied(WireObject::decode(ObjectKind::Pod, &pod.to_string())));
            assert_eq!(cluster.pods().next().unwrap().empty_dirs().count(), usize::from(has_data), "{name}");
        }
    }
}
