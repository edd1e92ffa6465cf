//! The controller, as a process on this machine.

use std::fs::File;
use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use tokio::time::Instant;

use super::TIMEOUT;

/// Interval between two checks of a process.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// Timeout for a response of its HTTP server.
const RESPONSE_TIMEOUT: Duration = Duration::from_mins(1);

/// The name in the controller's Lease.
pub const NAME: &str = "e2e";

/// A controller process. It is killed when this is dropped.
pub struct Controller {
    program: PathBuf,
    arguments: Vec<String>,
    environment: Vec<(String, String)>,
    address: SocketAddr,
    log: PathBuf,
    child: Mutex<Option<Child>>,
}

impl Controller {
    /// Prepares a controller that reaches the server through `kubeconfig` and has its Lease in `namespace`.
    pub fn new(program: PathBuf, kubeconfig: &Path, namespace: &str, log: PathBuf) -> Result<Self> {
        let arguments = [
            ("--kubeconfig", kubeconfig.display().to_string()),
            ("--lease-namespace", namespace.to_owned()),
            ("--lease-name", "drainplan-controller".to_owned()),
            // A controller in a pod starts only after its predecessor has ended, so it need not wait for the old Lease
            // to expire.
            ("--pod-name", NAME.to_owned()),
        ];
        let arguments = arguments.into_iter().flat_map(|(flag, value)| [flag.to_owned(), value]).collect();
        let environment = Vec::new();
        Ok(Self { program, arguments, environment, address: free()?, log, child: Mutex::new(None) })
    }

    /// Prepares a second process with the same arguments, but its own port and log.
    pub fn another(&self) -> Result<Self> {
        let (program, arguments) = (self.program.clone(), self.arguments.clone());
        let (environment, log) = (self.environment.clone(), self.log.with_extension("another.log"));
        Ok(Self { program, arguments, environment, address: free()?, log, child: Mutex::new(None) })
    }

    /// Prepares a second process that runs as this pod, with its own port and log.
    pub fn in_pod(&self, namespace: &str, name: &str) -> Result<Self> {
        let mut controller = self.another()?;
        let flag = controller.arguments.iter().position(|argument| argument == "--pod-name");
        let value = flag.and_then(|flag| controller.arguments.get_mut(flag + 1)).context("no --pod-name")?;
        name.clone_into(value);
        controller.arguments.extend(["--pod-namespace", namespace].map(str::to_owned));
        controller.log = self.log.with_extension(format!("{name}.log"));
        Ok(controller)
    }

    /// Prepares a second process with additional arguments, its own port and log.
    pub fn with(&self, more: &[&str]) -> Result<Self> {
        let mut controller = self.another()?;
        controller.arguments.extend(more.iter().map(|argument| (*argument).to_owned()));
        Ok(controller)
    }

    /// Prepares a second process with these environment variables, its own port and log.
    pub fn in_environment(&self, variables: &[(&str, &str)]) -> Result<Self> {
        let mut controller = self.another()?;
        let variables = variables.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        controller.environment.extend(variables);
        Ok(controller)
    }

    /// Starts the process and waits until it is ready.
    pub async fn start(&self) -> Result<()> {
        self.spawn()?;
        self.ready().await
    }

    /// Starts the process.
    pub fn spawn(&self) -> Result<()> {
        let log = File::options().create(true).append(true).open(&self.log)?;
        // Linux may divide the CPU among sessions. Each component of a control plane has its own, so on a busy machine all
        // controllers in this one would starve. setsid keeps the process ID.
        let mut command = Command::new("setsid");
        command.arg(&self.program).args(&self.arguments).args(["--listen", &self.address.to_string()]);
        command.envs(self.environment.iter().map(|(name, value)| (name, value)));
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log);
        let child = command.spawn().with_context(|| format!("cannot start {}", self.program.display()))?;
        if self.held().replace(child).is_some() {
            bail!("the controller was started twice");
        }
        Ok(())
    }

    /// Waits until the process is ready.
    pub async fn ready(&self) -> Result<()> {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            if let Some(status) = self.ended()? {
                bail!("the controller ended with {status}; the end of its log:\n{}", self.log_tail(20));
            }
            match self.get("/readyz").await {
                Ok(answer) if answer.starts_with("HTTP/1.1 200") => return Ok(()),
                _ if Instant::now() < deadline => tokio::time::sleep(POLL_INTERVAL).await,
                last => bail!(
                    "the controller is not ready after {} s, /readyz says {last:?}; the end of its log:\n{}",
                    TIMEOUT.as_secs(),
                    self.log_tail(20)
                ),
            }
        }
    }

    /// Waits until the response to a GET contains `part`.
    pub async fn says(&self, path: &str, part: &str, within: Duration) -> Result<()> {
        self.answers(path, &format!("\"{part}\""), within, |answer| answer.contains(part)).await?;
        Ok(())
    }

    /// Waits until a response to a GET is as wanted, and returns it.
    pub async fn answers(
        &self,
        path: &str,
        what: &str,
        within: Duration,
        wanted: impl Fn(&str) -> bool,
    ) -> Result<String> {
        let deadline = Instant::now() + within;
        loop {
            match self.get(path).await {
                Ok(answer) if wanted(&answer) => return Ok(answer),
                _ if Instant::now() < deadline => tokio::time::sleep(POLL_INTERVAL).await,
                last => bail!("{path} has not said {what} for {} s: {last:?}", within.as_secs()),
            }
        }
    }

    /// Kills the process with SIGKILL, so that it cannot clean up.
    pub fn kill(&self) -> Result<()> {
        let mut child = self.held().take().context("the controller does not run")?;
        child.kill()?;
        child.wait()?;
        Ok(())
    }

    /// Sends SIGTERM, as a kubelet does.
    pub fn terminate(&self) -> Result<()> {
        let pid = self.held().as_ref().context("the controller does not run")?.id();
        let asked = Command::new("sh").args(["-c", &format!("kill -TERM {pid}")]).status()?;
        if !asked.success() {
            bail!("the controller, process {pid}, cannot be asked to end: {asked}");
        }
        Ok(())
    }

    /// Waits until the process has ended, and returns its exit status.
    pub async fn ends(&self, within: Duration) -> Result<ExitStatus> {
        let deadline = Instant::now() + within;
        loop {
            match self.ended()? {
                Some(status) => return Ok(status),
                None if Instant::now() < deadline => tokio::time::sleep(POLL_INTERVAL).await,
                None => bail!("the controller still runs after {} s", within.as_secs()),
            }
        }
    }

    /// Returns the id of the process.
    pub fn process(&self) -> Result<u32> {
        self.held().as_ref().map(Child::id).context("the controller does not run")
    }

    /// Whether the process runs.
    pub fn runs(&self) -> bool {
        self.held().is_some() && matches!(self.ended(), Ok(None))
    }

    /// Returns the last lines of the log.
    pub fn log_tail(&self, lines: usize) -> String {
        let log = std::fs::read_to_string(&self.log).unwrap_or_default();
        let all: Vec<&str> = log.lines().collect();
        all.get(all.len().saturating_sub(lines)..).unwrap_or_default().join("\n")
    }

    fn ended(&self) -> Result<Option<ExitStatus>> {
        match self.held().as_mut() {
            Some(child) => Ok(child.try_wait()?),
            None => Ok(None),
        }
    }

    fn held(&self) -> std::sync::MutexGuard<'_, Option<Child>> {
        self.child.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the address of its metrics and probes.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns the response to a GET.
    pub async fn get(&self, path: &str) -> Result<String> {
        let address = self.address;
        let request = format!("GET {path} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n");
        tokio::task::spawn_blocking(move || {
            let mut stream = TcpStream::connect_timeout(&address, RESPONSE_TIMEOUT)?;
            stream.set_read_timeout(Some(RESPONSE_TIMEOUT))?;
            stream.write_all(request.as_bytes())?;
            let mut answer = String::new();
            stream.read_to_string(&mut answer)?;
            Ok(answer)
        })
        .await?
    }
}

/// Returns a free port. If another process takes it meanwhile, the controller reports that.
fn free() -> Result<SocketAddr> {
    Ok(TcpListener::bind(("127.0.0.1", 0))?.local_addr()?)
}

impl Drop for Controller {
    fn drop(&mut self) {
        if let Some(mut child) = self.held().take() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}
