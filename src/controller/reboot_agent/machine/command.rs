//! Runs a command on the machine, with a deadline.

use std::convert::Infallible;
use std::fs::File;
use std::io::Result;
use std::os::fd::AsFd as _;
use std::os::unix::fs::FileExt as _;
use std::os::unix::process::{CommandExt as _, ExitStatusExt as _};
use std::path::PathBuf;
use std::process::{Child, Command, ExitCode, Stdio};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use rustix::process::{Pid, Signal, kill_process_group};
use rustix::thread::move_into_link_name_space;

/// NixOS has its programs in the last directory.
const PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/run/current-system/sw/bin";
/// How many bytes at the end of the output are kept.
const TAIL: u64 = 300;

#[derive(Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The exit code, and the end of the output.
    Exited(i32, String),
    /// The command still runs after its deadline.
    Hangs,
}

/// Runs one script at a time.
pub struct Shell {
    /// The program and the arguments that come before a script.
    pub program: (&'static str, &'static [&'static str]),
    pub deadline: Duration,
    /// Where the output is kept while a script runs.
    pub directory: PathBuf,
    pub hanging: Option<Child>,
}

impl Shell {
    /// Starts this program again for each script, because the probe must find the container in its own namespaces.
    pub fn on_machine(directory: PathBuf, deadline: Duration) -> Self {
        Self { program: ("/proc/self/exe", &["machine", "enter", "--"]), deadline, directory, hanging: None }
    }

    /// Runs a script, unless the last one still hangs.
    pub fn run(&mut self, script: &str) -> Outcome {
        self.try_run(script).unwrap_or_else(|error| Outcome::Exited(CANNOT_RUN.into(), error.to_string()))
    }

    fn try_run(&mut self, script: &str) -> Result<Outcome> {
        if let Some(child) = &mut self.hanging
            && child.try_wait()?.is_none()
        {
            return Ok(Outcome::Hangs);
        }
        self.hanging = None;
        // A pipe would stay open while a process of the script lives on in the background.
        let output = tempfile::tempfile_in(&self.directory)?;
        let mut command = Command::new(self.program.0);
        command.args(self.program.1).arg(script).process_group(0);
        let mut child =
            command.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output.try_clone()?).spawn()?;
        let began = Instant::now();
        while began.elapsed() < self.deadline {
            if let Some(status) = child.try_wait()? {
                let code = status.code().unwrap_or(128 + status.signal().unwrap_or_default());
                return Ok(Outcome::Exited(code, tail(&output).unwrap_or_default()));
            }
            std::thread::sleep(Duration::from_millis(20));
        }
        self.hanging = Some(child);
        Ok(Outcome::Hangs)
    }

    /// Ends the script that hangs, with all that it has started.
    pub fn kill(&self) {
        if let Some(child) = &self.hanging
            && let Err(error) = kill_process_group(Pid::from_child(child), Signal::KILL)
        {
            tracing::warn!(%error, "cannot end a command that hangs");
        }
    }
}

fn tail(output: &File) -> Result<String> {
    let length = output.metadata()?.len();
    let mut text = vec![0; usize::try_from(length.min(TAIL)).unwrap_or_default()];
    output.read_exact_at(&mut text, length.saturating_sub(TAIL))?;
    Ok(String::from_utf8_lossy(&text).trim().to_owned())
}

/// The exit code of a script that could not start. A sentinel command means "no" by 1.
const CANNOT_RUN: u8 = 126;

/// Replaces this process by the shell of the machine. It returns only after a failure.
pub fn enter(script: &str) -> ExitCode {
    let Err(error) = become_shell(script);
    eprintln!("{error:#}");
    CANNOT_RUN.into()
}

fn become_shell(script: &str) -> anyhow::Result<Infallible> {
    for name in ["ipc", "uts", "net", "mnt"] {
        let path = format!("/proc/1/ns/{name}");
        let namespace = File::open(&path).with_context(|| format!("cannot open {path}"))?;
        move_into_link_name_space(namespace.as_fd(), None).with_context(|| format!("cannot enter {path}"))?;
    }
    Err(Command::new("/bin/sh").args(["-c", script]).env("PATH", PATH).exec()).context("cannot run /bin/sh")
}
