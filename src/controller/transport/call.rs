//! One call to the API server, with a timeout.

use std::time::Duration;

use crate::controller::process::error_text::with_causes;
use crate::controller::process::metrics::WriteResult;

/// Timeout of a request. The API server ends each request after 60 s, admission webhooks included. A broken connection
/// is noticed long before, by pings.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(65);
/// How long an answer of a slow API server may take. Only a longer wait is an outage.
pub const SLOW_ANSWER: Duration = Duration::from_secs(15);

/// Why a call has no result.
#[derive(Debug, thiserror::Error)]
pub enum CallError {
    /// The server may have carried out the request.
    #[error("the API server did not answer within {0:?}")]
    Timeout(Duration),
    #[error("not sent: lease lost, or --kube-api-qps exceeded")]
    NotSent,
    /// The server may have carried out the request.
    #[error("abandoned before the API server answered: lease lost")]
    LeaseLost,
    #[error("{}", with_causes(&**.0))]
    Kube(#[source] Box<kube::Error>),
}

/// Sends a request and waits for the response until `timeout`. With a timeout of zero nothing is sent.
pub async fn with_timeout<T>(
    timeout: Duration,
    request: impl Future<Output = Result<T, kube::Error>>,
) -> Result<T, CallError> {
    if timeout.is_zero() {
        return Err(CallError::NotSent);
    }
    match tokio::time::timeout(timeout, request).await {
        Ok(response) => response.map_err(|error| CallError::Kube(Box::new(error))),
        Err(_) => Err(CallError::Timeout(timeout)),
    }
}

impl CallError {
    /// Returns the HTTP status code of the response, if there was one.
    #[must_use]
    pub fn code(&self) -> Option<u16> {
        match self {
            Self::Kube(error) => match &**error {
                kube::Error::Api(status) => Some(status.code),
                _ => None,
            },
            Self::Timeout(_) | Self::NotSent | Self::LeaseLost => None,
        }
    }

    fn write_result(&self) -> WriteResult {
        match self {
            Self::Timeout(_) | Self::LeaseLost => WriteResult::Timeout,
            Self::Kube(_) if self.code() == Some(409) => WriteResult::Conflict,
            Self::Kube(_) | Self::NotSent => WriteResult::Failed,
        }
    }
}

/// Returns the label that metrics count a write under.
pub fn write_result<T>(response: &Result<T, CallError>) -> WriteResult {
    response.as_ref().map_or_else(CallError::write_result, |_| WriteResult::Ok)
}

#[cfg(test)]
mod tests {
    use k8s_openapi::api::core::v1::Node;
    use kube::{Api, Client, Config};

    use super::*;
    use crate::controller::transport::fake::{FakeApi, Mode};

    const TIMEOUT: Duration = Duration::from_secs(30);

    #[tokio::test]
    async fn quotes_the_message_and_code_of_the_server() {
        let (client, connection) = FakeApi::default().client();
        connection.set(Mode::Refusing(403));
        let error = with_timeout(TIMEOUT, Api::<Node>::all(client).get("a")).await.unwrap_err();
        assert_eq!(error.to_string(), "out of order (403)");
        assert_eq!((error.code(), error.write_result()), (Some(403), WriteResult::Failed));
    }

    #[tokio::test]
    async fn names_the_root_cause_of_a_failed_connection() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        drop(listener);
        let mut config = Config::new(format!("http://{address}").parse().unwrap());
        config.default_retry = false;
        let client = Client::try_from(config).unwrap();
        let error = with_timeout(TIMEOUT, Api::<Node>::all(client).get("a")).await.unwrap_err();
        assert!(error.to_string().contains("Connection refused"), "{error}");
        assert_eq!((error.code(), error.write_result()), (None, WriteResult::Failed));
    }

    #[tokio::test(start_paused = true)]
    async fn gives_up_after_the_timeout() {
        let (client, connection) = FakeApi::default().client();
        connection.set(Mode::Silent);
        let error = with_timeout(TIMEOUT, Api::<Node>::all(client).get("a")).await.unwrap_err();
        assert_eq!(error.to_string(), "the API server did not answer within 30s");
        assert_eq!((error.code(), error.write_result()), (None, WriteResult::Timeout));
    }

    #[tokio::test]
    async fn sends_nothing_with_a_timeout_of_zero() {
        let api = FakeApi::default();
        let error =
            with_timeout(Duration::ZERO, Api::<Node>::all(api.client().0).get("a")).await.unwrap_err();
        assert!(matches!(error, CallError::NotSent), "{error}");
        tokio::task::yield_now().await;
        assert_eq!(api.take_log(), Vec::<String>::new());
    }
}
