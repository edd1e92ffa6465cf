//! The rest of kured's pod. Each variable, mount and container is translated elsewhere, is known to be harmless, or is named here.

use std::path::Path;

use drainplan_model::api::words::list;
use k8s_openapi::api::core::v1::VolumeMount;

use super::find::Kured;
use super::flags::Flags;
use super::sentinel;
use super::values::Values;
use super::window::LOCAL_TIME;

/// These only tune kured's own process. `window` reads the time zone.
const HARMLESS_VARIABLES: [&str; 5] = ["TZ", "GOMAXPROCS", "GOMEMLIMIT", "GOGC", "GODEBUG"];
const HARMLESS_MOUNTS: [&str; 5] = [
    LOCAL_TIME,
    "/etc/timezone",
    "/usr/share/zoneinfo",
    "/tmp",
    "/var/run/secrets/kubernetes.io/serviceaccount",
];
const PRIVATE_CA: &str = "For a private CA, set notifications.ca or prometheus.ca.";

pub fn translate(kured: &Kured, flags: &Flags, values: &mut Values) {
    let pod = &kured.pod;
    values.set("reboot.priorityClassName", pod.priority_class_name.as_ref().filter(|name| !name.is_empty()));
    variables(flags, values);
    for mount in kured.container.volume_mounts.iter().flatten().filter(|it| !is_known(kured, flags, it)) {
        let path = &mount.mount_path;
        let advice = if path.contains("cert") || path.contains("/ssl") || path.contains("/pki") {
            PRIVATE_CA
        } else {
            "Commands run on the machine itself, and see only its files."
        };
        values.lose(format!("The mount {path} ends with kured's pod. {advice}"));
    }
    let containers = pod.containers.iter().chain(pod.init_containers.iter().flatten());
    for container in containers.filter(|it| it.name != kured.container.name) {
        values.lose(format!(
            "The container {} ends with kured's pod. If it installs updates or creates the sentinel, move it into a DaemonSet of its own.",
            container.name
        ));
    }
    if kured.container.lifecycle.is_some() {
        values.lose("The lifecycle hooks of kured's container end with its pod.");
    }
    if pod.host_network == Some(true) || pod.host_aliases.is_some() || pod.dns_config.is_some() {
        values.differ("hostNetwork, hostAliases or dnsConfig: drainplan's pods use the network and the DNS of the cluster, also for the chat, for Prometheus and in commands.");
    }
    for (store, _) in kured.whole_stores().filter(|(store, _)| !kured.stores.contains_key(store)) {
        values.not_read(format!(
            "envFrom: {} could not be read, so its variables are missing here.",
            store.name
        ));
    }
}

/// Names the variables, but never their values.
fn variables(flags: &Flags, values: &mut Values) {
    let (mut proxy, mut ca, mut others) = (Vec::new(), Vec::new(), Vec::new());
    for name in flags.other_variables().filter(|name| !HARMLESS_VARIABLES.contains(&name.as_str())) {
        match name.to_ascii_uppercase().as_str() {
            "HTTPS_PROXY" | "HTTP_PROXY" | "NO_PROXY" => proxy.push(name),
            "SSL_CERT_FILE" | "SSL_CERT_DIR" => ca.push(name),
            _ => others.push(name),
        }
    }
    if !proxy.is_empty() {
        values.lose(format!(
            "{}: a proxy may have a password, so it is not printed. Set proxy.url or proxy.secret, and proxy.noProxy, yourself.",
            list(&proxy)
        ));
    }
    if !ca.is_empty() {
        values.lose(format!("{}: drainplan reads no such variable. {PRIVATE_CA}", list(&ca)));
    }
    for name in others {
        values.lose(format!("The variable {name} ends with kured's pod. If one of your commands reads it, write its value into that command."));
    }
}

/// Whether a mount only shows the sentinel, or means nothing for drainplan. kured's chart mounts `/sentinel` also beside a command.
fn is_known(kured: &Kured, flags: &Flags, mount: &VolumeMount) -> bool {
    let path = mount.mount_path.trim_end_matches('/');
    let is_of_machine =
        kured.pod.volumes.iter().flatten().any(|it| it.name == mount.name && it.host_path.is_some());
    let has_sentinel = path == "/sentinel" || Path::new(sentinel::file(flags)).starts_with(path);
    (is_of_machine && has_sentinel) || HARMLESS_MOUNTS.contains(&path)
}
