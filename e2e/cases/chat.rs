//! A receiver of the controller's chat messages.

use std::net::SocketAddr;
use std::path::PathBuf;

use anyhow::{Context as _, Result};
use axum::Router;
use axum::http::StatusCode;
use axum::routing::post;
use harness::{CaseEnv, Controller};
use serde_json::Value;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::support::TIMEOUT;

/// The path of the webhook. The receiver never answers at any other one.
pub const SECRET: &str = "T0K3N-of-the-hook";

/// A receiver, and the file with its address.
pub struct Chat {
    pub address: SocketAddr,
    pub file: PathBuf,
    messages: watch::Receiver<Vec<String>>,
    _server: JoinSet<std::io::Result<()>>,
}

impl Chat {
    /// Starts a receiver, and replaces the controller by one that sends to it and has these flags too.
    pub async fn with_controller(env: &CaseEnv, flags: &[&str]) -> Result<(Self, Controller)> {
        let (received, messages) = watch::channel(Vec::<String>::new());
        let hook = post(async move |body: String| {
            let text = serde_json::from_str::<Value>(&body).ok().and_then(|json| as_shown(&json));
            received.send_modify(|all| all.push(text.unwrap_or(body)));
            StatusCode::OK
        });
        let routes = Router::new().route(&format!("/{SECRET}"), hook).fallback(std::future::pending::<()>);
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let address = listener.local_addr()?;
        let mut server = JoinSet::new();
        server.spawn(axum::serve(listener, routes).into_future());
        let file = env.installation.testbed.dir().join("url");
        std::fs::write(&file, format!("http://{address}/{SECRET}\r\n"))?;
        env.installation.kill_controller().await?;
        let url_file = format!("--notify-url-file={}", file.display());
        let controller = env.installation.controller.with(&[&[&*url_file], flags].concat())?;
        controller.start().await?;
        Ok((Self { address, file, messages, _server: server }, controller))
    }

    /// Waits for at least so many messages, and returns all.
    pub async fn has(&mut self, count: usize) -> Result<Vec<String>> {
        let enough = timeout(TIMEOUT, self.messages.wait_for(|all| all.len() >= count)).await;
        Ok(enough.context("too few messages")??.clone())
    }
}

/// Returns the lines of Slack's rich text.
fn as_shown(message: &Value) -> Option<String> {
    let line = |part: &Value| {
        part["elements"].as_array()?.iter().map(|run| run["text"].as_str()).collect::<Option<String>>()
    };
    let lines: Option<Vec<String>> =
        message.pointer("/blocks/0/elements")?.as_array()?.iter().map(line).collect();
    Some(lines?.join("\n"))
}
