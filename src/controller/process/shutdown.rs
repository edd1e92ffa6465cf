//! The shutdown of the process: its signals, and the tasks that have to run until then.

use std::io;

use anyhow::anyhow;
use foldhash::HashMap;
#[cfg(unix)]
use tokio::signal::unix::{self, SignalKind};
#[cfg(windows)]
use tokio::signal::windows;
use tokio::task::{self, JoinSet};
use tokio_util::sync::CancellationToken;

/// The number of SIGHUP.
const HANG_UP: i32 = 1;

/// Returns a token that a signal cancels. A second signal ends the process at once, unless it is SIGHUP.
pub fn on_signals() -> io::Result<CancellationToken> {
    on_signals_with(|| ())
}

/// Does the same, and calls `last_words` before a second signal ends the process.
pub fn on_signals_with(last_words: impl FnOnce() + Send + 'static) -> io::Result<CancellationToken> {
    let mut signals = Signals::listen()?;
    let shutdown = CancellationToken::new();
    let token = shutdown.clone();
    tokio::spawn(async move {
        signals.next().await;
        tracing::info!("shutting down; a second signal ends the process at once");
        token.cancel();
        loop {
            let signal = signals.next().await;
            // Both the kernel and the shell report that the terminal is gone.
            if signal != HANG_UP {
                last_words();
                std::process::exit(128 + signal);
            }
        }
    });
    Ok(shutdown)
}

/// SIGTERM, SIGINT and SIGHUP (the terminal is gone).
#[cfg(unix)]
struct Signals {
    terminate: unix::Signal,
    interrupt: unix::Signal,
    hang_up: unix::Signal,
}

#[cfg(unix)]
impl Signals {
    fn listen() -> io::Result<Self> {
        Ok(Self {
            terminate: unix::signal(SignalKind::terminate())?,
            interrupt: unix::signal(SignalKind::interrupt())?,
            hang_up: unix::signal(SignalKind::hangup())?,
        })
    }

    /// Waits for a signal, and returns its number.
    async fn next(&mut self) -> i32 {
        let kind = tokio::select! {
            _ = self.terminate.recv() => SignalKind::terminate(),
            _ = self.interrupt.recv() => SignalKind::interrupt(),
            _ = self.hang_up.recv() => SignalKind::hangup(),
        };
        kind.as_raw_value()
    }
}

/// Ctrl-C, Ctrl-Break, and the closing of the console. A closed console leaves the process 5 s.
#[cfg(windows)]
struct Signals {
    interrupt: windows::CtrlC,
    ctrl_break: windows::CtrlBreak,
    close: windows::CtrlClose,
}

#[cfg(windows)]
impl Signals {
    fn listen() -> io::Result<Self> {
        Ok(Self {
            interrupt: windows::ctrl_c()?,
            ctrl_break: windows::ctrl_break()?,
            close: windows::ctrl_close()?,
        })
    }

    /// Waits for a signal, and returns the number of SIGINT or SIGHUP, so that exit codes are the same on all systems.
    async fn next(&mut self) -> i32 {
        tokio::select! {
            _ = self.interrupt.recv() => 2,
            _ = self.ctrl_break.recv() => 2,
            _ = self.close.recv() => 1,
        }
    }
}

/// The tasks that run as long as the process. The end of one is an error until the process shuts down: without a watch,
/// for example, the others would go on with an old view of the cluster.
#[derive(Default)]
pub struct BackgroundTasks {
    tasks: JoinSet<anyhow::Result<()>>,
    /// The names of the tasks that still run, or whose result has not been read yet.
    names: HashMap<task::Id, String>,
}

impl BackgroundTasks {
    pub fn spawn(
        &mut self,
        name: impl Into<String>,
        task: impl Future<Output = anyhow::Result<()>> + Send + 'static,
    ) {
        self.names.insert(self.tasks.spawn(task).id(), name.into());
    }

    /// Waits until any task has ended, and returns the reason.
    pub async fn unexpected_end(&mut self) -> anyhow::Error {
        match self.next_end().await {
            Some((name, Ok(()))) => anyhow!("{name} ended unexpectedly"),
            Some((_, Err(error))) => error,
            None => std::future::pending().await,
        }
    }

    /// Waits for the shutdown. Fails if a task ends before it.
    pub async fn run_until(&mut self, shutdown: &CancellationToken) -> anyhow::Result<()> {
        tokio::select! {
            biased;
            // A task on another thread can notice the shutdown, and end, before this task notices it.
            Some((name, result)) = self.next_end() => {
                result?;
                anyhow::ensure!(shutdown.is_cancelled(), "{name} ended unexpectedly");
            }
            () = shutdown.cancelled() => {}
        }
        Ok(())
    }

    /// Waits until the task `name` has ended. Returns the first error of the tasks that end meanwhile.
    pub async fn finish(&mut self, name: &str) -> anyhow::Result<()> {
        let mut result = Ok(());
        while self.names.values().any(|running| running == name) {
            let Some((_, ended)) = self.next_end().await else { break };
            result = result.and(ended);
        }
        result
    }

    async fn next_end(&mut self) -> Option<(String, anyhow::Result<()>)> {
        let (id, result) = match self.tasks.join_next_with_id().await? {
            Ok((id, result)) => (id, Ok(result)),
            Err(panic) => (panic.id(), Err(panic)),
        };
        let name = self.names.remove(&id).unwrap_or_default();
        let result = result.unwrap_or_else(|panic| Err(anyhow!("{name} ended abnormally: {panic}")));
        Some((name, result))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn names_the_task_that_ended_unexpectedly() {
        let mut tasks = BackgroundTasks::default();
        tasks.spawn("the watch of nodes", async { Ok(()) });
        assert_eq!(tasks.unexpected_end().await.to_string(), "the watch of nodes ended unexpectedly");
        tasks.spawn("the lease", async { Err(anyhow!("it is gone")) });
        assert_eq!(tasks.unexpected_end().await.to_string(), "it is gone");
        tasks.spawn("the loop", async { panic!("a bug") });
        let error = tasks.unexpected_end().await.to_string();
        assert!(error.starts_with("the loop ended abnormally: ") && error.contains("a bug"), "{error}");
    }

    #[tokio::test]
    async fn a_task_may_end_only_after_the_shutdown_has_begun() {
        let mut tasks = BackgroundTasks::default();
        let shutdown = CancellationToken::new();
        tasks.spawn("the server", async { Ok(()) });
        assert_eq!(
            tasks.run_until(&shutdown).await.unwrap_err().to_string(),
            "the server ended unexpectedly"
        );
        let signal = shutdown.clone();
        tasks.spawn("the server", async move {
            signal.cancel();
            Ok(())
        });
        tasks.run_until(&shutdown).await.unwrap();
    }

    #[tokio::test]
    async fn finish_waits_for_one_task_and_keeps_errors_of_others() {
        let mut tasks = BackgroundTasks::default();
        tasks.spawn("the server", std::future::pending());
        tasks.spawn("the loop", async { Ok(()) });
        tasks.finish("the loop").await.unwrap();
        tasks.finish("the loop").await.unwrap();
        let lease_ended = CancellationToken::new();
        let guard = lease_ended.clone().drop_guard();
        tasks.spawn("the lease", async {
            let _guard = guard;
            Err(anyhow!("it is gone"))
        });
        tasks.spawn("the loop", async move {
            lease_ended.cancelled().await;
            Ok(())
        });
        assert_eq!(tasks.finish("the loop").await.unwrap_err().to_string(), "it is gone");
    }
}
