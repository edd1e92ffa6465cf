//! The container `machine` of the reboot component, which is root on its node.
//!
//! `decision` says what to do, and `rounds` does it once a second. `system` is the machine, which is read through `files` and `locks`
//! and changed only through `command` or one signal. `probe` shows the problems to the kubelet.

mod command;
mod decision;
mod files;
mod locks;
mod ostree;
mod probe;
mod rounds;
mod system;
#[cfg(test)]
mod tests;

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use rounds::Rounds;
use system::Linux;
pub use system::Settings;

use super::shared;

/// The volume that the agent has too.
const SHARED: &str = "/shared";
/// The volume that outlasts a restart of this container, but no reboot.
const STATE: &str = "/state";

/// What the DaemonSet runs besides the agent.
#[derive(clap::Subcommand)]
pub enum Task {
    /// Let a new agent wait for the first look at the machine
    Prepare,
    /// Tell the agent whether the machine needs a reboot, and reboot it when the agent asks for that
    Run(Settings),
    /// Print the problems of both containers, and exit with 1 if there is one
    Probe,
    /// Become a shell in the namespaces of the machine
    #[command(hide = true)]
    Enter { script: String },
}

impl Task {
    /// Runs the task. The process must have a single thread, because only then may it change its mount namespace.
    pub fn run(&self) -> anyhow::Result<ExitCode> {
        let (shared, state) = (Path::new(SHARED), Path::new(STATE));
        let unusable = || format!("cannot use {SHARED}; this command is for the DaemonSet drainplan-reboot");
        match self {
            Self::Prepare => prepare(shared).map(|()| ExitCode::SUCCESS).with_context(unusable),
            Self::Probe => Ok(probe::run(shared, state)),
            Self::Enter { script } => Ok(command::enter(script)),
            Self::Run(settings) => {
                let mut machine = Linux::new(settings, state)?;
                // A volume in memory has the sticky bit, with which the agent could not remove the file `declined`.
                std::fs::set_permissions(shared, Permissions::from_mode(0o777)).with_context(unusable)?;
                let mut rounds = Rounds::new(shared, state, settings.interval());
                loop {
                    if let Err(error) = rounds.next(&mut machine, Instant::now) {
                        tracing::warn!(%error, "cannot write to {SHARED} or {STATE}");
                    }
                    std::thread::sleep(Duration::from_secs(1));
                }
            }
        }
    }
}

fn prepare(directory: &Path) -> std::io::Result<()> {
    shared::set(directory, shared::BUSY, true)?;
    shared::set(directory, shared::UNKNOWN, true)
}
