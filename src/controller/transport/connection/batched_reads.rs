//! Reads the connection of the watches in batches while no plan is in progress.
//!
//! Waking up for a changed pod costs more CPU time than reading it. All watches share the connection, so a new plan
//! arrives together with the changes before it.

use std::io::{IoSlice, Result};
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use hyper_util::client::legacy::connect::{Connected, Connection};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

/// The pause after a batch. Changes wait in the buffer of the socket meanwhile.
const PAUSE: Duration = Duration::from_millis(50);
/// So many bytes may fill this buffer. Then a pause would hold up the API server, for example during a list.
const LARGE_BATCH: usize = 64 * 1024;

/// Whether no plan is in progress.
pub type IsIdle = watch::Receiver<bool>;

/// A connection that pauses after it has read all that has arrived.
pub struct BatchedReads<T> {
    connection: T,
    /// `None` if it never pauses.
    is_idle: Option<IsIdle>,
    batch_bytes: usize,
    no_pause_before: Instant,
    pause: Option<Pin<Box<tokio::time::Sleep>>>,
}

impl<T> BatchedReads<T> {
    pub fn new(connection: T, is_idle: Option<IsIdle>) -> Self {
        Self { connection, is_idle, batch_bytes: 0, no_pause_before: Instant::now(), pause: None }
    }
}

impl<T: AsyncRead + Unpin> AsyncRead for BatchedReads<T> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<Result<()>> {
        if !self.is_idle.as_ref().is_some_and(|is_idle| *is_idle.borrow()) {
            return Pin::new(&mut self.connection).poll_read(cx, buffer);
        }
        if let Some(pause) = &mut self.pause {
            ready!(pause.as_mut().poll(cx));
            self.pause = None;
        }
        let before = buffer.filled().len();
        let now = Instant::now();
        let read = Pin::new(&mut self.connection).poll_read(cx, buffer);
        self.batch_bytes += buffer.filled().len() - before;
        if self.batch_bytes >= LARGE_BATCH {
            self.batch_bytes = 0;
            self.no_pause_before = now + PAUSE;
        } else if read.is_pending() && self.batch_bytes > 0 && now >= self.no_pause_before {
            self.batch_bytes = 0;
            self.pause = Some(Box::pin(sleep_until(now + PAUSE)));
        }
        read
    }
}

impl<T: AsyncWrite + Unpin> AsyncWrite for BatchedReads<T> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<Result<usize>> {
        Pin::new(&mut self.connection).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        parts: &[IoSlice<'_>],
    ) -> Poll<Result<usize>> {
        Pin::new(&mut self.connection).poll_write_vectored(cx, parts)
    }

    fn is_write_vectored(&self) -> bool {
        self.connection.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Result<()>> {
        Pin::new(&mut self.connection).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Result<()>> {
        Pin::new(&mut self.connection).poll_shutdown(cx)
    }
}

impl<T: Connection> Connection for BatchedReads<T> {
    fn connected(&self) -> Connected {
        self.connection.connected()
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, duplex};

    use super::*;

    /// Returns when messages of this size are read that are sent after 0, 10, 20 and 500 ms.
    async fn read_at(bytes: usize, is_idle: bool) -> Vec<u128> {
        let start = Instant::now();
        let (mut server, client) = duplex(LARGE_BATCH);
        tokio::spawn(async move {
            for at in [0, 10, 20, 500] {
                sleep_until(start + Duration::from_millis(at)).await;
                server.write_all(&vec![0; bytes]).await.unwrap();
            }
        });
        let mut client = BatchedReads::new(client, Some(watch::channel(is_idle).1));
        let mut times = Vec::new();
        while client.read_exact(&mut vec![0; bytes]).await.is_ok() {
            times.push(start.elapsed().as_millis());
        }
        times
    }

    #[tokio::test(start_paused = true)]
    async fn pauses_only_while_no_plan_is_in_progress() {
        assert_eq!(read_at(5_000, true).await, [0, 50, 50, 500]);
        assert_eq!(read_at(5_000, false).await, [0, 10, 20, 500]);
    }

    #[tokio::test(start_paused = true)]
    async fn does_not_pause_after_a_large_batch() {
        assert_eq!(read_at(1_000_000, true).await, [0, 10, 20, 500]);
    }
}
