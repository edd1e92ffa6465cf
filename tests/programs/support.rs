//! A directory for each test, a server that records requests, and the programs.

use std::io::{BufRead as _, BufReader, Read};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use axum::http::{HeaderMap, StatusCode, Uri};
use serde_json::{Value, json};
use tokio::runtime::Runtime;

pub const PLUGIN: &str = env!("CARGO_BIN_EXE_kubectl-drainplan");
pub const CONTROLLER: &str = env!("CARGO_BIN_EXE_drainplan-controller");
/// The arguments of the two roles of `CONTROLLER`.
pub const ROLES: [&[&str]; 2] = [&["--listen=127.0.0.1:0"], &["reboot-agent", "--node=a", "--directory=."]];
const TIMEOUT: Duration = Duration::from_mins(1);

/// The working and home directory of the programs.
pub struct Home(pub PathBuf);

impl Home {
    pub fn new(name: &str) -> Self {
        let path = std::env::temp_dir().join(format!("drainplan-{name}-{}", std::process::id()));
        std::fs::create_dir_all(path.join(".kube")).unwrap();
        Self(path)
    }

    pub fn write(&self, file: &str, text: &(impl ToString + ?Sized)) {
        std::fs::write(self.0.join(file), text.to_string()).unwrap();
    }

    /// Returns a command that inherits no environment.
    pub fn command(&self, program: &str, arguments: &[&str]) -> Command {
        let mut command = Command::new(program);
        command.args(arguments).current_dir(&self.0).env_clear().env("HOME", &self.0).stdin(Stdio::null());
        command
    }

    /// Runs the kubectl plugin to its end.
    pub fn plugin(&self, arguments: &[&str]) -> Ended {
        Ended::of(&mut self.command(PLUGIN, arguments))
    }
}

impl Drop for Home {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

#[derive(Debug)]
pub struct Ended {
    pub code: Option<i32>,
    pub stdout: String,
    pub stderr: String,
}

impl Ended {
    pub fn of(command: &mut Command) -> Self {
        let output = command.output().unwrap();
        let text = |bytes| String::from_utf8(bytes).unwrap();
        Self { code: output.status.code(), stdout: text(output.stdout), stderr: text(output.stderr) }
    }

    #[track_caller]
    pub fn fails_with(&self, message: &str) {
        assert!(self.code == Some(1) && self.stderr.contains(message), "{message}: {self:#?}");
    }
}

/// A program that runs until this is dropped.
pub struct Running {
    child: Child,
    lines: Receiver<String>,
}

impl Running {
    pub fn start(command: &mut Command) -> Self {
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        let (sender, lines) = channel();
        let outputs: [Box<dyn Read + Send>; 2] =
            [Box::new(child.stdout.take().unwrap()), Box::new(child.stderr.take().unwrap())];
        for output in outputs {
            let mut lines = BufReader::new(output).lines().map_while(Result::ok);
            let sender = sender.clone();
            std::thread::spawn(move || lines.try_for_each(|line| sender.send(line)));
        }
        Self { child, lines }
    }

    /// Returns the output up to the end of the next line with this text.
    #[track_caller]
    pub fn until(&self, text: &str) -> String {
        let (mut output, start) = (String::new(), std::time::Instant::now());
        while !output.contains(text) {
            let line = self.lines.recv_timeout(TIMEOUT.saturating_sub(start.elapsed()));
            assert!(line.is_ok(), "no line has {text:?}:\n{output}");
            output.extend([line.unwrap(), "\n".to_owned()]);
        }
        output
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[derive(Debug)]
pub struct Request {
    pub path: String,
    pub token: String,
}

/// A server on 127.0.0.1.
pub struct Server {
    pub url: String,
    pub requests: Receiver<Request>,
    _runtime: Runtime,
}

impl Server {
    pub fn start(answer: impl Fn(&Request) -> (u16, Value) + Clone + Send + Sync + 'static) -> Self {
        let (runtime, (sender, requests)) = (Runtime::new().unwrap(), channel());
        let listener = runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0")).unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let respond = move |uri: Uri, headers: HeaderMap| {
            let token = headers.get("authorization").map_or("", |value| value.to_str().unwrap());
            let request = Request { path: uri.path().to_owned(), token: token.replace("Bearer ", "") };
            let (code, body) = answer(&request);
            let _ = sender.send(request);
            std::future::ready((StatusCode::from_u16(code).unwrap(), body.to_string()))
        };
        runtime.spawn(axum::serve(listener, axum::Router::new().fallback(respond)).into_future());
        Self { url, requests, _runtime: runtime }
    }

    /// Starts a server that has no objects.
    pub fn empty() -> Self {
        Self::start(|request| match request.path.rsplit('/').next() {
            Some(plural) if plural.ends_with('s') => (200, list(&[])),
            _ => status(404, "not found"),
        })
    }

    /// Waits for the next request.
    pub fn next(&self) -> Request {
        self.requests.recv_timeout(TIMEOUT).unwrap()
    }

    /// Returns the paths of the requests since the last call.
    pub fn paths(&self) -> Vec<String> {
        self.requests.try_iter().map(|request| request.path).collect()
    }
}

pub fn list(items: &[Value]) -> Value {
    json!({"apiVersion": "v1", "kind": "List", "metadata": {"resourceVersion": "1"}, "items": items})
}

pub fn status(code: u16, message: &str) -> (u16, Value) {
    let reason = if code == 404 { "NotFound" } else { "Other" };
    (code, json!({"kind": "Status", "status": "Failure", "code": code, "reason": reason, "message": message}))
}

/// Returns a kubeconfig with a context, a cluster and a user for each name, server and token. The first one is current.
pub fn kubeconfig(contexts: &[(&str, &str, &str)]) -> Value {
    let each = |entry: fn(&str, &str, &str) -> Value| {
        contexts.iter().map(|(name, server, token)| entry(name, server, token)).collect::<Vec<_>>()
    };
    json!({
        "apiVersion": "v1", "kind": "Config", "current-context": contexts[0].0,
        "contexts": each(|name, _, _| json!({"name": name, "context": {"cluster": name, "user": name}})),
        "clusters": each(|name, server, _| json!({"name": name, "cluster": {"server": server}})),
        "users": each(|name, _, token| json!({"name": name, "user": {"token": token}})),
    })
}

/// Starts `kubectl drainplan lab`. Returns also the address and the path of its page.
pub fn lab(home: &Home, arguments: &[&str]) -> (Running, String, String) {
    let lab = Running::start(home.command(PLUGIN, &["lab"]).args(arguments));
    let said = lab.until("http://");
    let url = said.trim_end().rsplit_once("http://").unwrap().1;
    let (address, path) = url.split_at(url.find('/').unwrap());
    (lab, address.to_owned(), path.to_owned())
}

/// Sends a request with exactly these headers, and returns the response.
pub fn http(address: &str, method_and_path: &str, headers: &str) -> String {
    use std::io::Write as _;
    let mut stream = std::net::TcpStream::connect(address).unwrap();
    let request = format!("{method_and_path} HTTP/1.1\r\n{headers}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).unwrap();
    std::io::read_to_string(stream).unwrap()
}
