//! The commands of `kubectl drainplan`.

mod accept;
mod args;
mod budgets;
mod clean_nodes;
mod completion;
mod connection_flags;
mod controller_lease;
mod doctor;
mod drain;
mod drains;
mod dry_run;
mod explain;
mod explain_report;
mod explain_table;
mod failure;
mod folders;
mod forecast;
mod forecast_text;
mod gitops;
mod go_flags;
mod health;
mod help;
mod import;
mod kustomize;
mod lab;
mod lists;
mod live;
mod new_plan;
mod nodes;
mod output;
mod plans;
mod source;
mod status;
mod table;
#[cfg(test)]
mod tests;
mod threads;
mod verify;
mod view;
mod waits;
mod watch;
mod windows;

use std::process::ExitCode;

use args::{Cli, Command, CompletionFor, Status};
use clap_complete::Shell;
use output::Outcome;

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
            eprintln!("error: {}", crate::api::visible_line(&failure::sentence(&error)));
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
        Command::Create(arguments) => wait_for(new_plan::create::run(global, arguments)),
        Command::Reboot(arguments) => wait_for(new_plan::reboot::run(global, arguments)),
        Command::Retry(arguments) => wait_for(new_plan::retry::run(global, arguments)),
        Command::Nodes(arguments) => wait_for(nodes::run(global, arguments)),
        Command::CleanNodes(arguments) => wait_for(clean_nodes::run(global, arguments)),
        Command::Import(args::Import::Kured { name }) => wait_for(import::run(global, name.as_deref())),
        Command::List => wait_for(plans::list(global)),
        Command::Stop { plan } => wait_for(plans::suspend(global, plan, true)),
        Command::Resume { plan, accept: true, yes } => wait_for(accept::run(global, plan, *yes)),
        Command::Resume { plan, .. } => wait_for(plans::suspend(global, plan, false)),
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
        Command::Status(arguments @ Status { plan: Some(plan), .. }) => {
            wait_for(watch::run(global, plan, arguments))
        }
        Command::Status(_) => wait_for(drains::run(global)),
    }
}

/// Runs a command that sends requests.
fn wait_for(command: impl Future<Output = anyhow::Result<Outcome>>) -> anyhow::Result<Outcome> {
    tokio::runtime::Builder::new_multi_thread().enable_all().build()?.block_on(command)
}
