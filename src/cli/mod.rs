//! The plugin `kubectl drainplan`. `docs/development/architecture.md` says which of its folders may import which.

mod args;
mod commands;
mod read;
mod show;
mod steps;
mod terminal;
#[cfg(test)]
mod tests;

use std::process::ExitCode;

use args::{Cli, Command, CompletionFor, Global};
use clap_complete::Shell;
use commands::{
    budgets, clean_nodes, completion, create, doctor, drain, dump, explain, forecast, import, lab, list,
    nodes, reboot, resume, retry, status, suspend, unblock, version, windows,
};
use read::request_errors;
use steps::status_of_node;
use terminal::output::{self, Outcome};

/// Returns the commands and their flags, for the manual.
#[must_use]
pub fn commands() -> clap::Command {
    <Cli as clap::CommandFactory>::command()
}

/// Reads a label selector as kubectl does, for the flags of the controller.
///
/// # Errors
/// Says how to write one.
pub fn selector(text: &str) -> Result<drainplan_model::cluster::Selector, String> {
    text.parse().map(|labels: args::label_selector::PodLabels| (&labels).into())
}

/// Runs the command line. Returns 0 for success, 1 for an error, 2 for invalid usage and 3 for blocked.
pub fn main() -> ExitCode {
    let cli = match args::parse(std::env::args_os()) {
        Ok(cli) => cli,
        Err(error) => {
            // An error on a closed output cannot be reported anywhere.
            let _ = error.print();
            return ExitCode::from(if error.use_stderr() { 2 } else { 0 });
        }
    };
    output::start_log(cli.global.connection.verbosity);
    match run(&cli.global, &cli.command) {
        Ok(outcome) => output::print(&outcome),
        Err(error) => {
            eprintln!("error: {}", drainplan_model::api::visible_line(&request_errors::sentence(&error)));
            ExitCode::from(1)
        }
    }
}

fn run(global: &Global, command: &Command) -> anyhow::Result<Outcome> {
    match command {
        Command::Crd => Ok(Outcome::success(serde_saphyr::to_string(&drainplan_model::api::crd())?)),
        Command::Windows(arguments) => wait_for(windows::run(global, arguments)),
        Command::Drain(arguments) => wait_for(drain::run(global, arguments)),
        Command::Unblock(arguments) => wait_for(unblock::run(global, arguments)),
        Command::Doctor(arguments) => wait_for(doctor::run(global, arguments)),
        Command::Forecast(arguments) => wait_for(forecast::run(global, arguments)),
        Command::Lab(arguments) => wait_for(lab::run(global, arguments)),
        Command::Dump => wait_for(dump::run(global)),
        Command::Create(arguments) => wait_for(create::run(global, arguments)),
        Command::Reboot(arguments) => wait_for(reboot::run(global, arguments)),
        Command::Retry(arguments) => wait_for(retry::run(global, arguments)),
        Command::Nodes(arguments) => wait_for(nodes::run(global, arguments)),
        Command::CleanNodes(arguments) => wait_for(clean_nodes::run(global, arguments)),
        Command::Import(args::Import::Kured(flags)) => wait_for(import::run(global, flags)),
        Command::List => wait_for(list::run(global)),
        Command::Suspend { plan } => wait_for(suspend::run(global, plan)),
        Command::Version { client } => wait_for(version::run(global, *client)),
        Command::Options => Ok(Outcome::success(args::options())),
        Command::Resume { plan, accept: true, yes } => wait_for(resume::accept::run(global, plan, *yes)),
        Command::Resume { plan, .. } => wait_for(resume::run(global, plan)),
        Command::Completion { shell } => Ok(match shell {
            CompletionFor::Kubectl => completion::kubectl_script(),
            CompletionFor::Bash => completion::script(Shell::Bash),
            CompletionFor::Fish => completion::script(Shell::Fish),
            CompletionFor::Zsh => completion::script(Shell::Zsh),
        }),
        Command::Man { directory } => completion::man_pages(directory),
        Command::Complete { words } => wait_for(async { Ok(completion::words(words).await) }),
        Command::Budgets => wait_for(budgets::run(global)),
        Command::Explain(arguments) => wait_for(explain::run(global, arguments)),
        Command::Status(arguments) => wait_for(async {
            let error = match Box::pin(status::run(global, arguments)).await {
                Ok(outcome) => return Ok(outcome),
                Err(error) => error,
            };
            match status_of_node::instead(global, arguments).await {
                Some(Command::Nodes(nodes)) => nodes::run(global, &nodes).await,
                Some(Command::Status(other)) => Box::pin(status::run(global, &other)).await,
                _ => Err(error),
            }
        }),
    }
}

/// Runs a command that sends requests.
fn wait_for(command: impl Future<Output = anyhow::Result<Outcome>>) -> anyhow::Result<Outcome> {
    tokio::runtime::Builder::new_multi_thread().enable_all().build()?.block_on(command)
}
