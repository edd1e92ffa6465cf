//! The steps from kured to drainplan. At no time do both reboot nodes.

use serde_json::json;

use super::find::{Kured, Store};
use super::flags::Origin;
use super::translate::CHAT_SECRET;
use super::values::Values;
use crate::api::words::{count, plural};
use crate::api::{ClusterFlags, Command, shell_word, visible_line};
use crate::cli::read::gitops::git_manager;
use crate::cli::terminal::table::lines_of;

/// What to do, and the lines to paste.
type Step = (String, Vec<String>);

pub fn text(kured: &Kured, values: &Values, flags: &ClusterFlags) -> String {
    let ClusterFlags { kubectl, helm } = flags;
    let install = |pause: &str| {
        format!(
            "helm upgrade --install drainplan oci://$REGISTRY/charts/drainplan --version $VERSION -n drainplan-system --create-namespace \
             --values drainplan-values.yaml{pause} --wait{helm}"
        )
    };
    let status = format!("kubectl drainplan status drainplan-reboot{kubectl}");
    let lost = match values.lost.len() {
        0 => "No setting is lost".to_owned(),
        lost => format!("{} {} lost", count(lost, "setting"), plural(lost, "is", "are")),
    };
    let mut steps: Vec<Step> = vec![
        (format!("Save the values as from-kured.yaml, and read their comments. {lost}."), Vec::new()),
        create_values_file(helm),
    ];
    steps.extend(values.chat.as_ref().map(|origin| copy_url(kured, origin, flags)));
    steps.push((
        "Install drainplan with its plan paused. REGISTRY and VERSION are those of make publish. Until kured is gone, \
         apply each change of your values with this command, because Helm resumes the plan without the --set.".into(),
        vec![install(" --set reboot.plan.spec.suspend=true")],
    ));
    if values.chat.is_some() {
        let test = format!(
            "kubectl exec -n drainplan-system deployment/drainplan-controller{kubectl} -- /drainplan-controller test-chat"
        );
        steps.push(("Send a test message.".into(), vec![test]));
    }
    steps.push(("Look at the windows and the rehearsal. Correct each line with ✗, which would block a node. The warnings about kured and the pause are expected, so do not resume yet.".into(), vec![format!("kubectl drainplan windows drainplan-reboot{kubectl}"), status.clone()]));
    steps.push((
        "Repeat this until it lists no node that kured has cordoned. Nothing would uncordon that node later."
            .into(),
        vec![format!("kubectl get nodes --field-selector spec.unschedulable=true{kubectl}")],
    ));
    steps.push(remove(kured, flags));
    steps.push((
        "Resume the plan. If a node needs a reboot and a window is open, its drain begins at once.".into(),
        vec![install(""), status],
    ));

    let mut text = "Nothing was changed. To move from kured to drainplan:\n".to_owned();
    for (number, (prose, commands)) in (1..).zip(steps) {
        text.extend(["\n", &format!("{number}. "), &lines_of(&prose, 76).join("\n   "), "\n"]);
        for command in commands {
            text.extend(["     ", &visible_line(&command), "\n"]);
        }
    }
    text + "\n"
}

/// Keeps the values that a user has, in a file or only in the release. Helm resets each value that the file lacks.
fn create_values_file(helm: &str) -> Step {
    let prose = "Create drainplan-values.yaml, unless you have it. This command saves the values of an installed drainplan. \
                 If Helm finds no release, the command copies from-kured.yaml. Otherwise merge that file into yours by hand, \
                 so that no key appears twice.";
    // After any other error of Helm there must be no file, or the next step would reset the values of the release.
    let get = format!("helm get values drainplan -n drainplan-system -o yaml{helm}");
    let command = format!(
        "test -e drainplan-values.yaml || {get} > drainplan-values.yaml \
         || {{ rm drainplan-values.yaml; case $({get} 2>&1) in \
         *'release: not found'*) cp from-kured.yaml drainplan-values.yaml;; *) false;; esac; }}"
    );
    (prose.into(), vec![command])
}

/// Copies the URL through a pipe, so that it appears on no screen and in no history.
fn copy_url(kured: &Kured, origin: &Origin, flags: &ClusterFlags) -> Step {
    let kubectl = &flags.kubectl;
    let get = |kind, name, output: String| {
        Command::on_object("get", kind, &kured.namespace, name).and(["-o", &output]).line(flags)
    };
    let read = match origin {
        Origin::Field { path, has_name } => {
            let field = get(
                "daemonset",
                &kured.name,
                format!("jsonpath={{.spec.template.spec.containers[{}].{path}}}", kured.index),
            );
            field.map(|command| command + if *has_name { " | cut -d= -f2-" } else { "" })
        }
        Origin::Key(Store { is_secret, name }, key) => {
            let (kind, decode) = if *is_secret { ("secret", " | base64decode") } else { ("configmap", "") };
            get(kind, name, format!("go-template={{{{index .data {}{decode}}}}}", json!(key)))
        }
        Origin::Mixed => None,
    };
    let create = |file| {
        format!(
            "kubectl create secret generic {CHAT_SECRET} -n drainplan-system --from-file=url={file}{kubectl}"
        )
    };
    let (prose, command) = match read {
        Some(read) => {
            ("Copy the URL of your chat into a Secret.", format!("{read} | {}", create("/dev/stdin")))
        }
        None => (
            "Save the URL of your chat as webhook-url.txt, and put it into a Secret.",
            create("webhook-url.txt"),
        ),
    };
    (prose.into(), vec![format!("kubectl create namespace drainplan-system{kubectl}"), command])
}

/// A DaemonSet that is only deleted comes back with the next run of its tool.
fn remove(kured: &Kured, flags: &ClusterFlags) -> Step {
    let object = json!({"metadata": kured.metadata});
    let of = |kind: &str, key: &str| object.get("metadata")?.get(kind)?.get(key)?.as_str();
    let on_kured = |verb| Command::on_object(verb, "daemonset", &kured.namespace, &kured.name);
    let wait = Vec::from_iter(on_kured("wait").and(["--for=delete", "--timeout=30m"]).line(flags));
    if let Some(manager) = git_manager(&object) {
        return (
            format!("Remove kured from git, where the {manager} has it, and wait until it is pruned."),
            wait,
        );
    }
    let is_own_chart = of("labels", "helm.sh/chart").is_some_and(|chart| chart.starts_with("kured-"));
    match of("annotations", "meta.helm.sh/release-name") {
        Some(release) if is_own_chart && release == "kured" => {
            let namespace = of("annotations", "meta.helm.sh/release-namespace").unwrap_or(&kured.namespace);
            let uninstall = format!("helm uninstall kured -n {} --wait{}", shell_word(namespace), flags.helm);
            ("Remove kured, also from any file or tool that would install it again.".into(), vec![uninstall])
        }
        // A parent chart has more than kured.
        Some(release) => (
            format!(
                "Remove kured from the Helm release {release}, or uninstall that release if it has nothing else."
            ),
            wait,
        ),
        None if is_own_chart => {
            ("Remove kured with the tool that applies its chart, such as Helm, Flux or Argo CD.".into(), wait)
        }
        None => (
            "Remove kured, also from any file or tool that would apply it again. Its roles, ServiceAccount and Secrets are then unused.".into(),
            Vec::from_iter(on_kured("delete").line(flags)),
        ),
    }
}
