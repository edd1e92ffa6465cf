//! The judge of all cases: the health that the members of etcd report themselves.

use std::time::Duration;

use anyhow::{Result, bail};
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::time::{sleep, timeout};

use crate::cluster::TIMEOUT;
use crate::requests::get;

const PAUSE: Duration = Duration::from_millis(500);

/// Whether so many members answer that they are healthy.
async fn are_healthy(needed: usize, path: &'static str) -> bool {
    let answers: FuturesUnordered<_> =
        (1..=3).map(|member| get(format!("10.200.0.1{member}:2381"), path)).collect();
    answers.filter(|answer| std::future::ready(answer.is_ok())).take(needed).count().await == needed
}

/// Waits until all members have a leader.
pub async fn is_whole() -> Result<()> {
    let waiting = async {
        while !are_healthy(3, "/health").await {
            sleep(PAUSE).await;
        }
    };
    Ok(timeout(TIMEOUT, waiting).await?)
}

/// Fails as soon as fewer than two members work. The election after the reboot of their leader is no loss of the quorum.
pub async fn keeps_quorum(work: impl Future<Output = Result<()>>) -> Result<()> {
    let mut looks = 0;
    let judge = async {
        while are_healthy(2, "/health?serializable=true").await {
            looks += 1;
            sleep(PAUSE).await;
        }
    };
    tokio::select! {
        result = work => result?,
        () = judge => bail!("etcd has lost its quorum at {}", jiff::Timestamp::now()),
    }
    println!("  etcd had its quorum at each of {looks} looks");
    Ok(())
}
