//! The commands that the demo types, with their output.

use std::process::{ExitStatus, Stdio};

use anyhow::{Context as _, Result, bail, ensure};
use futures::StreamExt as _;
use futures::stream::{self, BoxStream};
use harness::{TIMEOUT, Testbed};
use tokio::io::{AsyncBufReadExt as _, AsyncRead, BufReader};
use tokio::process::{Child, Command};
use tokio::time::timeout;

use super::screen::{say, typed};

/// Runs `kubectl drainplan`, which must end with this exit code. Prints and returns its output.
pub async fn plugin(testbed: &Testbed, arguments: &str, code: i32) -> Result<String> {
    let output = kubectl(testbed, &format!("drainplan {arguments}"))?.output().await?;
    let printed = String::from_utf8([output.stderr, output.stdout].concat())?;
    say!("{}\n", printed.trim_end());
    ensure!(output.status.code() == Some(code), "{arguments} has ended with {}, not {code}", output.status);
    Ok(printed)
}

/// Prints a command of kubectl, and prepares it. kubectl finds the plugin that was built together with the demo.
fn kubectl(testbed: &Testbed, arguments: &str) -> Result<Command> {
    typed(&format!("kubectl {arguments}"));
    let plugin = harness::program("kubectl-drainplan")?;
    let mut command = Command::new(testbed.dir().join("bin/kubectl"));
    command.env("PATH", plugin.parent().context("the plugin is in no directory")?);
    // `doctor --fix` writes its backup to the working directory.
    command.args(arguments.split(' ')).current_dir(testbed.dir()).env("KUBECONFIG", testbed.kubeconfig());
    command.stdin(Stdio::null()).kill_on_drop(true);
    Ok(command)
}

/// A command of kubectl that runs beside others. It is killed when this is dropped.
pub struct Running {
    name: &'static str,
    child: Child,
    lines: BoxStream<'static, String>,
}

impl Running {
    /// Starts the command. Each line of its output gets the name as a prefix.
    pub fn start(testbed: &Testbed, name: &'static str, arguments: &str) -> Result<Self> {
        let mut child = kubectl(testbed, arguments)?.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let (stdout, stderr) = child.stdout.take().zip(child.stderr.take()).context("no output to read")?;
        Ok(Self { name, child, lines: stream::select(lines(stdout), lines(stderr)).boxed() })
    }

    /// Prints and returns the next line. Returns `None` at the end of the output.
    async fn next_line(&mut self) -> Option<String> {
        let line = self.lines.next().await?;
        say!("{}", format!("  {:<7} │ {line}", self.name).trim_end());
        Some(line)
    }

    /// Prints the output up to the first line with this text.
    pub async fn says(&mut self, text: &str) -> Result<()> {
        let name = self.name;
        let said = timeout(TIMEOUT, async {
            while let Some(line) = self.next_line().await {
                if line.contains(text) {
                    return Ok(());
                }
            }
            bail!("{name} has ended without saying \"{text}\"")
        });
        said.await.with_context(|| format!("{name} does not say \"{text}\""))?
    }

    /// Prints the output while the work is done.
    pub async fn during<T>(&mut self, work: impl Future<Output = Result<T>>) -> Result<T> {
        tokio::select! {
            done = work => done,
            ended = self.rest() => bail!("{} has ended too early, with {}", self.name, ended?),
        }
    }

    /// Prints the rest of the output. The command must succeed.
    pub async fn succeeds(mut self) -> Result<()> {
        let name = self.name;
        let ended = timeout(TIMEOUT, self.rest()).await.with_context(|| format!("{name} does not end"))??;
        ensure!(ended.success(), "{name} has ended with {ended}");
        Ok(())
    }

    /// Presses Ctrl-C. The command must succeed.
    pub async fn interrupt(self) -> Result<()> {
        let id = self.child.id().with_context(|| format!("{} has ended", self.name))?;
        say!("^C");
        Command::new("sh").args(["-c", &format!("kill -INT {id}")]).status().await?;
        self.succeeds().await
    }

    async fn rest(&mut self) -> Result<ExitStatus> {
        while self.next_line().await.is_some() {}
        Ok(self.child.wait().await?)
    }
}

fn lines(output: impl AsyncRead + Send + Unpin + 'static) -> BoxStream<'static, String> {
    let lines = BufReader::new(output).lines();
    stream::unfold(lines, async |mut lines| Some((lines.next_line().await.ok()??, lines))).boxed()
}
