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

use args::{Cli, Command, CompletionFor};
use clap_complete::Shell;
use commands::{
    budgets, clean_nodes, completion, create, doctor, drain, explain, forecast, import, lab, list, nodes,
    reboot, resume, retry, status, stop, windows,
};
use read::request_errors;
use terminal::output::{self, Outcome};

/// Returns the commands and their flags, for the manual.
#[must_use]
pub fn commands() -> clap::Command {
    <Cli as clap::CommandFactory>::command()
}

/// Runs the command line. Returns 0 for success, 1 for an error, 2 for invalid usage and 3 for blocked.
#[must_use]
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
    match run(&cli) {
        Ok(outcome) => output::print(&outcome),
        Err(error) => {
            eprintln!("error: {}", crate::api::visible_line(&request_errors::sentence(&error)));
            ExitCode::from(1)
        }
    }
}

fn run(cli: &Cli) -> anyhow::Result<Outcome> {
    let global = &cli.global;
    match &cli.command {
        Command::Crd => Ok(Outcome::success(serde_saphyr::to_string(&crate::api::crd())?)),
        Command::Windows(arguments) => wait_for(windows::run(global, arguments)),
        Command::Drain(arguments) => wait_for(drain::run(global, arguments)),
        Command::Doctor(arguments) => wait_for(doctor::run(global, arguments)),
        Command::Forecast(arguments) => wait_for(forecast::run(global, arguments)),
        Command::Lab(arguments) => wait_for(lab::run(global, arguments)),
        Command::Create(arguments) => wait_for(create::run(global, arguments)),
        Command::Reboot(arguments) => wait_for(reboot::run(global, arguments)),
        Command::Retry(arguments) => wait_for(retry::run(global, arguments)),
        Command::Nodes(arguments) => wait_for(nodes::run(global, arguments)),
        Command::CleanNodes(arguments) => wait_for(clean_nodes::run(global, arguments)),
        Command::Import(args::Import::Kured(flags)) => wait_for(import::run(global, flags)),
        Command::List => wait_for(list::run(global)),
        Command::Stop { plan } => wait_for(stop::run(global, plan)),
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
        Command::Status(arguments) => wait_for(status::run(global, arguments)),
    }
}

/// Runs a command that sends requests.
fn wait_for(command: impl Future<Output = anyhow::Result<Outcome>>) -> anyhow::Result<Outcome> {
    tokio::runtime::Builder::new_multi_thread().enable_all().build()?.block_on(command)
}
