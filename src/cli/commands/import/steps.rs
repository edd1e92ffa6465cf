//! The steps from kured to drainplan. Their order is safe, because the plan waits while kured runs.

use std::path::PathBuf;

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{ClusterFlags, Command, shell_word, visible_line};
use drainplan_model::cluster::GitManager;

use super::chat::SECRET;
use super::find::{Kured, Store};
use super::flags::Origin;
use super::for_git::EXAMPLE_REGISTRY;
use super::values::Values;
use crate::cli::args::import::{self, GitTool};
use crate::cli::terminal::table::lines_of;

/// What to do, and the lines to paste.
type Step = (String, Vec<String>);

/// The command line of this import.
pub struct Asked<'a> {
    pub wishes: &'a import::Kured,
    pub from: &'a [PathBuf],
    pub namespace: Option<&'a str>,
}

pub fn text(kured: &Kured, values: &Values, asked: &Asked<'_>, flags: &ClusterFlags) -> String {
    let manager = GitManager::of_metadata(&kured.metadata);
    let of_kured = manager.as_ref().map(|it| if it.tool == "Flux" { GitTool::Flux } else { GitTool::ArgoCd });
    let tool = asked.wishes.tool.or(of_kured);
    let status = format!("kubectl drainplan status drainplan-reboot{}", flags.kubectl);

    let mut steps = vec![save(values, tool, asked, flags)];
    steps.extend(values.chat.as_ref().map(|origin| store_url(kured, origin, tool, flags)));
    let (install, mut commands) = install(tool, flags);
    commands.push(status.clone());
    steps.push((format!("{install} The plan reboots nothing while kured runs. Correct each other line with ✗ in its status."), commands));
    let (remove, mut commands) = remove(kured, manager.as_ref(), flags);
    commands.push(status);
    let keep = values.keep.as_ref().map_or_default(|writer| format!(" But {writer} must stay."));
    steps.push((
        format!("Wait until kured has no node cordoned. {remove}{keep} If a node needs a reboot and a window is open, its drain then begins. The status names any node that kured has left cordoned."),
        commands,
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

fn save(values: &Values, tool: Option<GitTool>, asked: &Asked<'_>, flags: &ClusterFlags) -> Step {
    let lost = losses(values);
    let Some(tool) = tool else {
        let prose = format!(
            "Save the values as from-kured.yaml, and read their comments. {lost} Copy the file to drainplan-values.yaml. If you have \
             that file already, merge the two by hand, so that no key appears twice."
        );
        return (prose, vec!["cp -n from-kured.yaml drainplan-values.yaml".to_owned()]);
    };
    let (name, kind) =
        if tool == GitTool::Flux { ("flux", "HelmRelease") } else { ("argocd", "Application") };
    if asked.wishes.tool.is_some() {
        let registry = if asked.wishes.registry.is_none() {
            format!(" Replace {EXAMPLE_REGISTRY} by your registry.")
        } else {
            String::new()
        };
        return (
            format!("Save the {kind} as drainplan.yaml, and read its comments. {lost}{registry}"),
            Vec::new(),
        );
    }
    let prose = format!(
        "kured comes from git, so put drainplan there too. Print its {kind}, and read the comments. {lost}"
    );
    let again = again(asked).and(["--for", name]).line(flags);
    (prose, Vec::from_iter(again.map(|line| line + " --registry $REGISTRY > drainplan.yaml")))
}

/// Says how complete the values are.
fn losses(values: &Values) -> String {
    let settings =
        |number: usize, one, many| format!("{} {}", count(number, "setting"), plural(number, one, many));
    let mut sentences = Vec::new();
    match (values.lost.len(), values.not_read.len()) {
        (0, 0) => sentences.push("No setting is lost.".to_owned()),
        (lost, not_read) => {
            sentences.extend((lost > 0).then(|| format!("{} lost.", settings(lost, "is", "are"))));
            sentences
                .extend((not_read > 0).then(|| format!("{} not read.", settings(not_read, "was", "were"))));
        }
    }
    if !values.left_out.is_empty() {
        sentences.push(format!(
            "kured does not run on {}, and drainplan will not either.",
            list(&values.left_out)
        ));
    }
    sentences.join(" ")
}

/// Returns the same import.
fn again(Asked { wishes, from, namespace }: &Asked<'_>) -> Command {
    let mut command = Command::drainplan(["import", "kured"]).and(wishes.name.as_deref());
    for path in *from {
        command = command.and(["--from", &path.to_string_lossy()]);
    }
    let flags = [("-n", *namespace), ("--time-zone", wishes.time_zone.as_deref())];
    command.and(flags.into_iter().filter_map(|(flag, value)| Some([flag, value?])).flatten())
}

/// The URL goes through a file, so that it appears in no history.
fn store_url(kured: &Kured, origin: &Origin, tool: Option<GitTool>, flags: &ClusterFlags) -> Step {
    let place = match origin {
        Origin::DaemonSet => format!("in {}", kured.source),
        Origin::Key(Store { is_secret, name }, key) => {
            format!(
                "in {} {}/{name}, under {key}",
                if *is_secret { "Secret" } else { "ConfigMap" },
                kured.namespace
            )
        }
        Origin::Mixed => "in its variables".to_owned(),
    };
    if tool.is_some() {
        let prose = format!(
            "Add the Secret {SECRET} in the namespace drainplan-system, in the way in which you keep secrets. Its key url is the URL \
             of your chat, which kured has {place}."
        );
        return (prose, Vec::new());
    }
    let kubectl = &flags.kubectl;
    let commands = vec![
        format!("kubectl create namespace drainplan-system{kubectl}"),
        format!(
            "kubectl create secret generic {SECRET} -n drainplan-system --from-file=url=webhook-url.txt{kubectl}"
        ),
    ];
    (
        format!(
            "Save the URL of your chat as webhook-url.txt, and put it into a Secret. kured has it {place}."
        ),
        commands,
    )
}

fn install(tool: Option<GitTool>, flags: &ClusterFlags) -> Step {
    match tool {
        Some(GitTool::Flux) => ("Commit drainplan.yaml into a folder that Flux applies, and wait for that.".into(), Vec::new()),
        Some(GitTool::ArgoCd) => ("Commit drainplan.yaml beside your other Applications, and wait for its sync. Argo CD also needs our health script (docs/guides/git.md).".into(), Vec::new()),
        // An installed drainplan may have values that no file has.
        None => (
            "Install drainplan, with the REGISTRY and the VERSION of your packages.".into(),
            vec![format!(
                "helm upgrade --install drainplan oci://$REGISTRY/charts/drainplan --version $VERSION -n drainplan-system \
                 --create-namespace --reset-then-reuse-values --values drainplan-values.yaml --wait{}",
                flags.helm
            )],
        ),
    }
}

/// A DaemonSet that is only deleted comes back with the next run of its tool.
fn remove(kured: &Kured, manager: Option<&GitManager<'_>>, flags: &ClusterFlags) -> Step {
    if let Some(GitManager { tool, kind, name }) = manager {
        return (
            format!(
                "Remove kured from git, where the {tool} {kind} {name} has it, and let {tool} delete its DaemonSet."
            ),
            Vec::new(),
        );
    }
    let annotation = |key| kured.metadata.annotations.as_ref()?.get(key).map(String::as_str);
    let chart = kured.metadata.labels.as_ref().and_then(|labels| labels.get("helm.sh/chart"));
    let is_own_chart = chart.is_some_and(|chart| chart.starts_with("kured-"));
    match annotation("meta.helm.sh/release-name") {
        Some("kured") if is_own_chart => {
            let namespace = annotation("meta.helm.sh/release-namespace").unwrap_or(&kured.namespace);
            let uninstall = format!("helm uninstall kured -n {} --wait{}", shell_word(namespace), flags.helm);
            ("Remove kured, also from any file or tool that would install it again.".into(), vec![uninstall])
        }
        // A parent chart has more than kured.
        Some(release) => (
            format!("Remove kured from the Helm release {release}, or uninstall that release if it has nothing else."),
            Vec::new(),
        ),
        None if is_own_chart => {
            ("Remove kured with the tool that applies its chart, such as Helm, Flux or Argo CD.".into(), Vec::new())
        }
        None => (
            "Remove kured, also from any file or tool that would apply it again. Its roles, ServiceAccount and Secrets are then unused.".into(),
            Vec::from_iter(Command::on_object("delete", "daemonset", &kured.namespace, &kured.name).line(flags)),
        ),
    }
}
