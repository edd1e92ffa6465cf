//! Man pages and shell completion: a script for each shell, and the words for `kubectl drainplan`.
//!
//! kubectl asks a program named `kubectl_complete-drainplan` for the words of its plugin, in the form of the library cobra: one word a
//! line, and at last a number that says what the shell does with them.

use std::path::Path;

use anyhow::Context as _;
use clap::{Arg, CommandFactory as _};
use clap_complete::Shell;
use drainplan_model::api::{DrainPlan, visible_line};
use k8s_openapi::api::core::v1::{Namespace, Node};
use kube::api::{ListParams, ObjectMeta};
use kube::config::Kubeconfig;
use kube::{Api, Resource};
use serde::de::DeserializeOwned;

use crate::cli::args::Cli;
use crate::cli::args::connection::Connection;
use crate::cli::read::live::Live;
use crate::cli::terminal::output::Outcome;

/// These tell the shell whether to offer the names of files.
const FILES: &str = ":0\n";
const NO_FILES: &str = ":4\n";

/// Returns the completion script for a shell.
pub fn script(shell: Shell) -> Outcome {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "kubectl-drainplan", &mut script);
    Outcome::success(String::from_utf8_lossy(&script).into_owned())
}

/// Returns the program that kubectl asks for words. On Windows it is a batch file, `kubectl_complete-drainplan.cmd`.
pub fn kubectl_script() -> Outcome {
    let script = if cfg!(windows) {
        "@kubectl drainplan __complete %*\r\n"
    } else {
        "#!/bin/sh\nexec kubectl drainplan __complete \"$@\"\n"
    };
    Outcome::success(script.to_owned())
}

/// Writes a man page for each command.
pub fn man_pages(directory: &Path) -> anyhow::Result<Outcome> {
    clap_mangen::generate_to(Cli::command(), directory)
        .with_context(|| format!("cannot write man pages into {}", directory.display()))?;
    Ok(Outcome::success(String::new()))
}

/// What may stand at a place of the command line.
#[derive(Debug, PartialEq, Eq)]
enum Wanted {
    Words(Vec<String>),
    Files,
    Contexts,
    Namespaces,
    Nodes,
    NodeLabels,
    Plans,
}

/// Returns the words that may follow. The last one is the beginning of the word to complete.
pub async fn words(written: &[String]) -> Outcome {
    let mut written = written.to_vec();
    if let Some((flag, value)) =
        written.last().filter(|last| last.starts_with('-')).and_then(|last| last.split_once('='))
    {
        let parts = [flag.to_owned(), value.to_owned()];
        written.splice(written.len() - 1.., parts);
    }
    let (start, before) =
        written.split_last().map_or(("", &[][..]), |(last, before)| (last.as_str(), before));
    let mut words = Vec::new();
    for wanted in wanted(before, start) {
        if wanted == Wanted::Files {
            return Outcome::success(FILES.to_owned());
        }
        words.extend(names(wanted, &Connection::among(before)).await.unwrap_or_default());
    }
    words.retain(|word| word.starts_with(start) && visible_line(word) == *word);
    words.sort();
    words.dedup();
    Outcome::success(words.iter().flat_map(|word| [word.as_str(), "\n"]).chain([NO_FILES]).collect())
}

fn wanted(before: &[String], start: &str) -> Vec<Wanted> {
    let mut command = Cli::command();
    command.build();
    let (mut path, mut open_flag) = (Vec::new(), None);
    for word in before {
        if open_flag.take().is_some() {
            continue;
        }
        if let Some(next) = command.find_subcommand(word) {
            path.push(next.get_name().to_owned());
            command = next.clone();
        } else {
            let is_written = |flag: &&Arg| {
                flag.get_long().is_some_and(|long| *word == format!("--{long}"))
                    || flag.get_short().is_some_and(|short| *word == format!("-{short}"))
            };
            let needs_value = |flag: &&Arg| flag.get_action().takes_values() && !flag.is_require_equals_set();
            open_flag = command.get_arguments().find(is_written).filter(needs_value).cloned();
        }
    }
    if let Some(flag) = open_flag {
        return vec![value_of(&flag)];
    }
    if start.starts_with('-') {
        let flags = command.get_arguments().filter(|flag| !flag.is_hide_set());
        return vec![Wanted::Words(
            flags.filter_map(|flag| Some(format!("--{}", flag.get_long()?))).collect(),
        )];
    }
    let commands =
        command.get_subcommands().filter(|command| !command.is_hide_set() && command.get_name() != "help");
    let mut all = vec![Wanted::Words(commands.map(|command| command.get_name().to_owned()).collect())];
    let path: Vec<&str> = path.iter().map(String::as_str).collect();
    all.extend(match path.as_slice() {
        ["drain" | "reboot" | "nodes" | "explain"] | ["explain", "node"] => Some(Wanted::Nodes),
        ["status" | "suspend" | "resume" | "retry" | "forecast" | "windows"] => Some(Wanted::Plans),
        _ => command.get_positionals().next().map(value_of),
    });
    all
}

fn value_of(flag: &Arg) -> Wanted {
    match (flag.get_long(), flag.get_value_names()) {
        (Some("context"), _) => Wanted::Contexts,
        (Some("namespace"), _) => Wanted::Namespaces,
        (Some("selector"), _) => Wanted::NodeLabels,
        (Some("nodes"), _) => Wanted::Nodes,
        (Some("plan"), _) => Wanted::Plans,
        (_, Some([name])) if name == "FILE" => Wanted::Files,
        _ => {
            let values = flag.get_possible_values().into_iter().filter(|value| !value.is_hide_set());
            Wanted::Words(values.map(|value| value.get_name().to_owned()).collect())
        }
    }
}

async fn names(wanted: Wanted, flags: &Connection) -> anyhow::Result<Vec<String>> {
    let names = |all: Vec<ObjectMeta>| all.into_iter().filter_map(|object| object.name).collect();
    Ok(match wanted {
        Wanted::Words(words) => words,
        Wanted::Files => Vec::new(),
        Wanted::Contexts => {
            let file = flags.access().kubeconfig.map_or_else(Kubeconfig::read, Kubeconfig::read_from)?;
            file.contexts.into_iter().map(|context| context.name).collect()
        }
        Wanted::Namespaces => names(list::<Namespace>(flags).await?),
        Wanted::Nodes => names(list::<Node>(flags).await?),
        Wanted::Plans => names(list::<DrainPlan>(flags).await?),
        Wanted::NodeLabels => {
            let labels =
                list::<Node>(flags).await?.into_iter().flat_map(|node| node.labels.unwrap_or_default());
            labels.map(|(key, value)| format!("{key}={value}")).collect()
        }
    })
}

/// Returns the metadata of the first objects of a kind.
async fn list<K>(flags: &Connection) -> anyhow::Result<Vec<ObjectMeta>>
where
    K: Resource<DynamicType = ()> + Clone + DeserializeOwned + std::fmt::Debug,
{
    let api = Api::<K>::all(Live::connect_to(flags).await?.once());
    Ok(api
        .list_metadata(&ListParams::default().limit(500))
        .await?
        .into_iter()
        .map(|it| it.metadata)
        .collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_place_gets_its_kind_of_name() {
        for (line, expected) in [
            ("reboot", Wanted::Nodes),
            ("reboot --plan", Wanted::Plans),
            ("reboot --plan weekly", Wanted::Nodes),
            ("reboot -l", Wanted::NodeLabels),
            ("status --context", Wanted::Contexts),
            ("--context drain suspend", Wanted::Plans),
            ("doctor -n", Wanted::Namespaces),
            ("forecast -f", Wanted::Files),
            ("drain --force", Wanted::Nodes),
            ("drain --timeout", Wanted::Words(Vec::new())),
            ("import kured --for", Wanted::Words(vec!["flux".into(), "argocd".into()])),
        ] {
            let before: Vec<String> = line.split(' ').map(str::to_owned).collect();
            assert_eq!(wanted(&before, "").pop(), Some(expected), "{line}");
        }
    }
}
