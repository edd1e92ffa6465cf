//! A client that inserts ten rows a second on one connection, and connects again after each error.

use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, BufStream};
use tokio::net::TcpStream;
use tokio::time::{Instant, MissedTickBehavior, sleep, timeout};

use crate::cluster::TIMEOUT;

/// The time between two writes.
const INTERVAL: Duration = Duration::from_millis(100);
/// A statement without an answer in this time has failed.
const PATIENCE: Duration = Duration::from_secs(2);
/// A longer pause between two acknowledged writes counts as time without writes.
const GAP: Duration = Duration::from_secs(1);

/// What the client has seen.
pub struct Writes {
    pub acknowledged: usize,
    /// The acknowledged rows that the database does not have in the end.
    pub lost: usize,
    pub promotions: u32,
    gaps: Vec<Duration>,
}

impl Writes {
    pub fn seconds_without(&self) -> f64 {
        self.gaps.iter().sum::<Duration>().as_secs_f64()
    }
}

impl fmt::Display for Writes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { acknowledged, lost, promotions, gaps } = self;
        write!(f, "{:.1} s without writes {gaps:.1?}, ", self.seconds_without())?;
        write!(f, "{lost} of {acknowledged} writes lost, promotions: {promotions}")
    }
}

/// Writes to the database at an address for as long as `work` takes.
pub async fn during<T>(address: &str, work: impl Future<Output = T>) -> Result<(T, Writes)> {
    let mut client = Client { address, connection: None };
    client.insist("drop table if exists writes; create table writes (id int)").await?;
    let first_timeline = client.timeline().await?;
    let mut times = vec![Instant::now()];
    let mut rows = Vec::new();
    let result = tokio::select! {
        result = work => result,
        () = client.write(&mut rows, &mut times) => bail!("the client has run out of row numbers"),
    };
    // A pause that outlasts the work counts in full.
    client.insist("insert into writes values (-1)").await?;
    times.push(Instant::now());

    let stored: BTreeSet<String> = client.insist("select id from writes").await?.into_iter().collect();
    let writes = Writes {
        acknowledged: rows.len(),
        lost: rows.iter().filter(|row| !stored.contains(&row.to_string())).count(),
        promotions: client.timeline().await? - first_timeline,
        gaps: times.windows(2).map(|pair| pair[1] - pair[0]).filter(|pause| *pause > GAP).collect(),
    };
    Ok((result, writes))
}

struct Client<'a> {
    address: &'a str,
    /// `None` after a statement that has failed or was cancelled.
    connection: Option<Connection>,
}

impl Client<'_> {
    /// Inserts rows, and records the number and the time of each acknowledged one.
    async fn write(&mut self, rows: &mut Vec<i32>, times: &mut Vec<Instant>) {
        let mut ticks = tokio::time::interval(INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        for row in 0..i32::MAX {
            ticks.tick().await;
            if self.query(&format!("insert into writes values ({row})")).await.is_ok() {
                rows.push(row);
                times.push(Instant::now());
            }
        }
    }

    /// Returns the number of PostgreSQL's timeline. Each promotion begins a new one.
    async fn timeline(&mut self) -> Result<u32> {
        let rows = self.insist("select left(pg_walfile_name(pg_current_wal_lsn()), 8)").await?;
        Ok(u32::from_str_radix(&rows[0], 16)?)
    }

    /// Repeats a statement until it succeeds.
    async fn insist(&mut self, statement: &str) -> Result<Vec<String>> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let result = self.query(statement).await;
            if result.is_ok() || Instant::now() > deadline {
                return result.with_context(|| format!("the database does not answer {statement:?}"));
            }
            sleep(INTERVAL).await;
        }
    }

    async fn query(&mut self, statement: &str) -> Result<Vec<String>> {
        let mut connection = match self.connection.take() {
            Some(connection) => connection,
            None => timeout(PATIENCE, Connection::open(self.address)).await??,
        };
        let rows = timeout(PATIENCE, connection.query(statement)).await??;
        self.connection = Some(connection);
        Ok(rows)
    }
}

/// A connection with PostgreSQL's simple query protocol, for a trusted user and results of one column.
struct Connection(BufStream<TcpStream>);

impl Connection {
    /// The version 3.0 of the protocol, and the parameters of the session.
    const STARTUP: &[u8] = b"\0\x03\0\0user\0app\0database\0app\0\0";
    const QUERY: u8 = b'Q';
    const ROW: u8 = b'D';
    const ERROR: u8 = b'E';
    const READY: u8 = b'Z';
    /// The length of a message includes its own four bytes.
    const LENGTH: usize = 4;
    /// A row begins with the number of columns and the length of the first one.
    const ROW_HEADER: usize = 6;

    async fn open(address: &str) -> Result<Self> {
        let mut connection = Self(BufStream::new(TcpStream::connect((address, 5432)).await?));
        connection.exchange(Self::STARTUP).await?;
        Ok(connection)
    }

    async fn query(&mut self, statement: &str) -> Result<Vec<String>> {
        self.0.write_u8(Self::QUERY).await?;
        self.exchange(format!("{statement}\0").as_bytes()).await
    }

    /// Sends a message, and returns the rows of the response when the server has committed.
    async fn exchange(&mut self, message: &[u8]) -> Result<Vec<String>> {
        self.0.write_u32(u32::try_from(Self::LENGTH + message.len())?).await?;
        self.0.write_all(message).await?;
        self.0.flush().await?;
        let mut rows = Vec::new();
        loop {
            let kind = self.0.read_u8().await?;
            let mut body = vec![0; usize::try_from(self.0.read_u32().await?)? - Self::LENGTH];
            self.0.read_exact(&mut body).await?;
            match kind {
                Self::ROW => rows.push(String::from_utf8(body.split_off(Self::ROW_HEADER))?),
                Self::ERROR => bail!("{}", String::from_utf8_lossy(&body).replace('\0', " ")),
                Self::READY => return Ok(rows),
                _ => {}
            }
        }
    }
}
