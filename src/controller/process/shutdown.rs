//! The shutdown of the process: its signals, and the tasks that have to run until then.

use std::io;

use anyhow::anyhow;
use foldhash::HashMap;
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::{self, JoinSet};
use tokio_util::sync::CancellationToken;

/// Returns a token that SIGTERM, SIGINT and SIGHUP (the terminal is gone) cancel. A second signal ends the process at once.
pub fn on_signals() -> io::Result<CancellationToken> {
    let (mut terminate, mut interrupt) = (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
    let mut hang_up = signal(SignalKind::hangup())?;
    let shutdown = CancellationToken::new();
    let token = shutdown.clone();
    tokio::spawn(async move {
        let mut signals = 0;
        loop {
            let kind = tokio::select! {
                _ = terminate.recv() => SignalKind::terminate(),
                _ = interrupt.recv() => SignalKind::interrupt(),
                _ = hang_up.recv() => SignalKind::hangup(),
            };
            signals += 1;
            if signals > 1 {
                std::process::exit(128 + kind.as_raw_value());
            }
            tracing::info!("shutting down; a second signal ends the process at once");
            token.cancel();
        }
    });
    Ok(shutdown)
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
