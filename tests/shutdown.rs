//! The controller ends on SIGTERM, whatever has become of its log.

use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

const UNREACHABLE: &str = r#"{"apiVersion": "v1", "kind": "Config", "current-context": "a",
    "clusters": [{"name": "a", "cluster": {"server": "http://127.0.0.1:1"}}],
    "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}], "users": [{"name": "a", "user": {}}]}"#;

#[test]
fn ends_when_nobody_reads_its_log() {
    let config = std::env::temp_dir().join(format!("drainplan-shutdown-{}", std::process::id()));
    std::fs::write(&config, UNREACHABLE).unwrap();
    let mut controller = Command::new(env!("CARGO_BIN_EXE_drainplan-controller"))
        .args(["--listen=127.0.0.1:0", "--log=info"])
        .env("KUBECONFIG", &config)
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut log = BufReader::new(controller.stderr.take().unwrap()).lines();
    assert!(log.any(|line| line.unwrap().contains("waiting for the API server")));
    drop(log);
    let kill = format!("kill {}", controller.id());
    assert!(Command::new("sh").args(["-c", &kill]).status().unwrap().success());
    let since = Instant::now();
    while controller.try_wait().unwrap().is_none() && since.elapsed() < Duration::from_mins(5) {
        std::thread::sleep(Duration::from_millis(50));
    }
    let ended = controller.try_wait().unwrap();
    let _ = controller.kill();
    std::fs::remove_file(config).unwrap();
    assert!(ended.is_some_and(|status| status.success()), "{ended:?}");
}
