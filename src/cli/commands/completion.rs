//! Man pages and shell completion: a script for each shell, and the words for `kubectl drainplan`.
//!
//! kubectl asks a program named `kubectl_complete-drainplan` for the words of its plugin, in the form of the library cobra: one word a
//! line, and at last a number that says what the shell does with them.

use std::path::Path;

use anyhow::Context as _;
use clap::CommandFactory as _;
use clap_complete::Shell;
use k8s_openapi::api::core::v1::Node;
use kube::api::ListParams;
use kube::{Api, ResourceExt};

use crate::api::DrainPlan;
use crate::cli::args::Cli;
use crate::cli::args::connection::Connection;
use crate::cli::read::live::Live;
use crate::cli::terminal::output::Outcome;

/// Tells the shell not to offer the names of files.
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

/// Returns the words that may follow. The last one is the beginning of the word to complete.
pub async fn words(written: &[String]) -> Outcome {
    let (start, before) =
        written.split_last().map_or(("", written), |(last, before)| (last.as_str(), before));
    let mut command = Cli::command();
    let mut names = Vec::new();
    for word in before.iter().filter(|word| !word.starts_with('-')) {
        if let Some(next) = command.find_subcommand(word) {
            names.push(next.get_name().to_owned());
            command = next.clone();
        }
    }
    let mut words: Vec<String> = if start.starts_with('-') {
        let root = Cli::command();
        let global = root.get_arguments().filter(|argument| argument.is_global_set());
        let flags = command.get_arguments().chain(global).filter(|argument| !argument.is_hide_set());
        flags.filter_map(|argument| Some(format!("--{}", argument.get_long()?))).collect()
    } else {
        let subcommands = command.get_subcommands().filter(|command| !command.is_hide_set());
        subcommands.map(|command| command.get_name().to_owned()).collect()
    };
    if !start.starts_with('-') {
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        words.extend(objects(&names, &Connection::among(before)).await.unwrap_or_default());
    }
    words.retain(|word| word.starts_with(start));
    words.sort();
    words.dedup();
    Outcome::success(words.iter().flat_map(|word| [word.as_str(), "\n"]).chain([NO_FILES]).collect())
}

/// Returns the names of the objects that a command takes.
async fn objects(command: &[&str], flags: &Connection) -> anyhow::Result<Vec<String>> {
    let limit = ListParams::default().limit(500);
    Ok(match command {
        ["drain" | "reboot"] | ["explain", "node"] => {
            let nodes: Api<Node> = Api::all(Live::connect_to(flags).await?.once());
            nodes.list_metadata(&limit).await?.items.iter().map(ResourceExt::name_any).collect()
        }
        ["status" | "stop" | "resume" | "retry" | "forecast" | "windows"] => {
            let plans: Api<DrainPlan> = Api::all(Live::connect_to(flags).await?.once());
            plans.list_metadata(&limit).await?.items.iter().map(ResourceExt::name_any).collect()
        }
        _ => Vec::new(),
    })
}
