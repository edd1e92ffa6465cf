//! With the arguments of the Deployment, the controller answers probes in each kind of network that a pod may have.
//!
//! Each controller runs in a network namespace of its own, which needs no root.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;

use serde_json::Value;

use super::Test;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
const TEMPORARY: &str = env!("CARGO_TARGET_TMPDIR");
const UNSHARE: [&str; 3] = ["--user", "--map-root-user", "--net"];
const IPV4: &str = "127.0.0.1:8080";
const IPV6: &str = "[::1]:8080";
const UNREACHABLE: &str = r#"{"apiVersion": "v1", "kind": "Config", "current-context": "a",
    "clusters": [{"name": "a", "cluster": {"server": "http://127.0.0.1:1"}}],
    "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}], "users": [{"name": "a", "user": {}}]}"#;

/// The program of `listen/network.c`, and a kubeconfig.
static FILES: LazyLock<(PathBuf, PathBuf)> = LazyLock::new(|| {
    let (program, config) = (Path::new(TEMPORARY).join("network"), Path::new(TEMPORARY).join("unreachable"));
    let source = Path::new(ROOT).join("tests/listen/network.c");
    assert!(Command::new("cc").arg(source).arg("-o").arg(&program).status().unwrap().success());
    std::fs::write(&config, UNREACHABLE).unwrap();
    (program, config)
});

pub const TESTS: &[Test] = &[
    ("serves_both_families_whatever_bindv6only_says", serves_both_families_whatever_bindv6only_says),
    ("serves_ipv4_where_ipv6_is_switched_off", serves_ipv4_where_ipv6_is_switched_off),
    ("the_last_value_of_a_flag_counts", the_last_value_of_a_flag_counts),
];

/// Returns why this machine cannot run the tests.
pub fn obstacle() -> Option<String> {
    let probe = ["sh", "-c", "echo 0 >/proc/sys/net/ipv6/bindv6only"];
    let why = match Command::new("unshare").args(UNSHARE).args(probe).output() {
        Ok(tried) if tried.status.success() => return None,
        Ok(tried) => String::from_utf8_lossy(&tried.stderr).trim().to_owned(),
        Err(error) => format!("unshare: {error}"),
    };
    Some(format!(
        "these tests need user namespaces with IPv6 ({why}). On Ubuntu, allow them with \
         sysctl kernel.apparmor_restrict_unprivileged_userns=0"
    ))
}

/// A controller in its network. It is killed when this is dropped.
struct Pod {
    process: Child,
    /// Its log until it listens.
    log: Vec<String>,
}

impl Pod {
    /// Starts the controller after a shell command has set up its network.
    fn start(setup: &str, network: &[&str], extra_args: &[&str]) -> Self {
        let deployment = std::fs::read_to_string(Path::new(ROOT).join("manifests/deployment.yaml")).unwrap();
        let deployment: Value = serde_saphyr::from_str(&deployment).unwrap();
        let args = deployment["spec"]["template"]["spec"]["containers"][0]["args"].as_array().unwrap();
        let mut process = Command::new("unshare")
            .args(UNSHARE)
            .args(["sh", "-c", &format!("{setup} && exec \"$@\""), "sh"])
            .arg(&FILES.0)
            .args(network)
            .arg(env!("CARGO_BIN_EXE_drainplan-controller"))
            .args(args.iter().map(|argument| argument.as_str().unwrap()))
            .args(extra_args)
            .env("KUBECONFIG", &FILES.1)
            .env_remove("RUST_LOG")
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let lines = BufReader::new(process.stderr.take().unwrap()).lines().map(Result::unwrap);
        let log = lines.take_while(|line| !line.contains("waiting for the API server")).collect();
        Self { process, log }
    }

    /// Whether the probe for liveness and the metrics are served on this address.
    fn serves(&self, address: &str) -> bool {
        let mut curl = Command::new("nsenter");
        curl.args(["--user", "--net", "--preserve-credentials", "--target", &self.process.id().to_string()]);
        curl.args(["curl", "--silent", "--globoff", "--noproxy", "*", "--max-time", "30"]);
        let output = curl.args(["livez", "metrics"].map(|path| format!("http://{address}/{path}"))).output();
        let answers = String::from_utf8(output.unwrap().stdout).unwrap();
        answers.starts_with("ok\n") && answers.contains("\ndrainplan_leader 0\n")
    }
}

impl Drop for Pod {
    fn drop(&mut self) {
        let _ = self.process.kill().and_then(|()| self.process.wait());
    }
}

fn serves_both_families_whatever_bindv6only_says() {
    for value in [0, 1] {
        let pod = Pod::start(&format!("echo {value} >/proc/sys/net/ipv6/bindv6only"), &[], &[]);
        assert_eq!((pod.serves(IPV4), pod.serves(IPV6)), (true, true), "bindv6only={value}: {:?}", pod.log);
    }
}

fn serves_ipv4_where_ipv6_is_switched_off() {
    let by_sysctl = "echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6";
    for (setup, network) in [(by_sysctl, [].as_slice()), ("true", &["--no-ipv6"])] {
        let pod = Pod::start(setup, network, &[]);
        assert_eq!((pod.serves(IPV4), pod.serves(IPV6)), (true, false), "{setup} {network:?}: {:?}", pod.log);
    }
}

/// The chart appends `extraArgs` to the arguments of the Deployment, and to its own.
fn the_last_value_of_a_flag_counts() {
    let of_chart = ["--max-cordoned-nodes=20%", "--log=error"];
    let extra = ["--listen=0.0.0.0:9090", "--log-format=text", "--max-cordoned-nodes=3", "--log=info"];
    let pod = Pod::start("true", &[], &[of_chart.as_slice(), &extra].concat());
    let served = ["127.0.0.1:9090", "[::1]:9090", IPV4].map(|address| pod.serves(address));
    assert_eq!(served, [true, false, false], "{:?}", pod.log);
    assert!(pod.log[0].contains(" INFO ") && !pod.log[0].starts_with('{'), "{:?}", pod.log);
}
