//! Requests of users during a drain.

use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::task::JoinSet;

use super::cluster::{Cluster, TIMEOUT, over};

/// The time between two requests to a Service.
const INTERVAL: Duration = Duration::from_millis(50);
/// A request without an answer in this time has failed.
const PATIENCE: Duration = Duration::from_secs(10);

/// What became of the requests to a Service.
pub struct Answers {
    sent: usize,
    failures: Vec<String>,
}

impl Answers {
    /// Prints the numbers, and fails if a request has failed.
    pub fn none_failed(&self, during: &str) -> Result<()> {
        self.print(during);
        ensure!(self.sent > 0, "no request was sent during {during}");
        ensure!(
            self.failures.is_empty(),
            "of {} requests during {during} these failed: {:#?}",
            self.sent,
            self.failures
        );
        Ok(())
    }

    pub fn print(&self, during: &str) {
        println!("  {} of {} requests failed during {during}", self.failures.len(), self.sent);
    }
}

/// Sends requests to a Service for as long as `work` takes: each on a new connection, and without retries.
pub async fn during<T>(
    cluster: &Cluster,
    service: &str,
    work: impl Future<Output = Result<T>>,
) -> Result<(T, Answers)> {
    let address = cluster
        .sh(&format!("kubectl get service {service} --output jsonpath={{.spec.clusterIP}}:80"))
        .await?;
    let mut ticks = tokio::time::interval(INTERVAL);
    let reachable = async {
        while get(address.clone(), "/hostname").await.is_err() {
            ticks.tick().await;
        }
    };
    ensure!(tokio::time::timeout(TIMEOUT, reachable).await.is_ok(), "Service {service} never answers");

    let (mut work, mut requests) = (std::pin::pin!(work), JoinSet::new());
    ticks.reset();
    let result = loop {
        tokio::select! {
            result = &mut work => break result?,
            _ = ticks.tick() => drop(requests.spawn(get(address.clone(), "/hostname"))),
        }
    };
    let sent = requests.len();
    Ok((
        result,
        Answers { sent, failures: requests.join_all().await.into_iter().filter_map(Result::err).collect() },
    ))
}

/// Sends one GET on a new connection.
pub async fn get(address: String, path: &str) -> Result<(), String> {
    send(&address, &format!("GET {path} HTTP/1.0\r\n\r\n")).await.map(drop)
}

/// Sends one POST on a new connection, and returns the body of the answer.
pub async fn post(address: &str, path: &str, body: &Value) -> Result<Value, String> {
    let body = body.to_string();
    let request = format!("POST {path} HTTP/1.0\r\nContent-Length: {}\r\n\r\n{body}", body.len());
    let answer = send(address, &request).await?;
    let (_, body) = answer.split_once("\r\n\r\n").unwrap_or_default();
    serde_json::from_str(body).map_err(|error| format!("{error} in {answer:?}"))
}

async fn send(address: &str, request: &str) -> Result<String, String> {
    let sent = jiff::Timestamp::now();
    let exchange = async {
        let (mut stream, mut answer) = (TcpStream::connect(address).await?, String::new());
        stream.write_all(request.as_bytes()).await?;
        stream.read_to_string(&mut answer).await?;
        ensure!(answer.contains(" 200 OK"), "the answer is {answer:?}");
        Ok(answer)
    };
    let answered = tokio::time::timeout(PATIENCE, exchange).await.unwrap_or_else(|late| Err(late.into()));
    answered.map_err(|error| format!("{sent}: {error}"))
}

pub async fn surge_and_drain_lose_no_request(cluster: &Cluster) -> Result<()> {
    cluster.install("--set components.surge=true").await?;
    cluster.deploy_on("n1", "single").await?;
    let mut spec = over(&["n1"]);
    spec["pods"] = json!({"surge": "WhenBlocked"});
    let (status, answers) = Box::pin(during(cluster, "single", cluster.complete("surge", spec))).await?;
    ensure!(status.nodes[0].pods_evicted >= 1, "nothing was moved: {status:#?}");
    answers.none_failed("a surge")?;
    let place = "kubectl get pods --selector app=single --field-selector spec.nodeName=n1 --output name";
    cluster.prints(place, "").await?;
    cluster.prints("kubectl get deployment single --output jsonpath={.spec.replicas}", "1").await?;
    cluster.sh("kubectl delete deployment,pdb,service single").await?;

    cluster.deploy_on("n1", "single").await?;
    let helped = "kubectl-drainplan unblock --yes & helper=$!
        kubectl drain n1 --ignore-daemonsets --timeout=4m && drained=0 || drained=$?
        kill -TERM $helper && wait $helper && exit $drained";
    let (_, answers) = during(cluster, "single", cluster.sh(helped)).await?;
    answers.none_failed("kubectl drain beside unblock")?;
    cluster.prints(place, "").await?;
    cluster.sh("kubectl uncordon n1 && kubectl delete deployment,pdb,service single").await?;

    cluster.deploy_on("n1", "web,abrupt").await?;
    // The exit code of doctor is 0 although it has a remark.
    let report: Value = serde_json::from_str(&cluster.sh("kubectl drainplan doctor -o json").await?)?;
    let remark = json!({"namespace": "default", "kind": "Deployment", "name": "abrupt", "remark": "NoPreStopPause", "services": ["abrupt"]});
    ensure!(
        report["findings"] == json!([]) && report["remarks"] == json!([remark]),
        "doctor reports {report:#}"
    );

    let drain = cluster.sh("kubectl drainplan drain n1 --ignore-daemonsets --timeout=4m");
    let ((_, paused), abrupt) = during(cluster, "abrupt", during(cluster, "web", drain)).await?;
    // Chance decides how many of these fail.
    abrupt.print("the same drain, for pods without a pause");
    paused.none_failed("kubectl drainplan drain")?;
    cluster.prints("kubectl get pods --field-selector spec.nodeName=n1 --output name", "").await
}
