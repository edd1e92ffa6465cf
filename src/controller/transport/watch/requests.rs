//! The requests of the watches.

use std::fmt::Display;
use std::str::FromStr;
use std::time::Duration;

use http::header::RETRY_AFTER;
use http::{Request, Response, StatusCode, Uri};
use kube::Client;
use kube::client::Body;
use tokio::time::{Instant, timeout};
use tower::service_fn;

use super::backoff::Backoff;
use crate::controller::transport::call::{REQUEST_TIMEOUT, SLOW_ANSWER};

/// The server ends each watch after this time.
pub const WATCH_SECONDS: u32 = 15;
/// The server ends a watch that began with a list after this time. By then the list has to be complete. A large list of pods
/// is no watch: for that the server allows a minute, like for every request.
const LIST_SECONDS: u32 = 600;
/// How long one page of a list is retried. After that the list starts again with its first page.
const PAGE_RETRIES: Duration = Duration::from_secs(30);

/// Returns a client for lists and watches, with a timeout for each kind of request.
pub fn client(client: &Client) -> Client {
    let client = client.clone();
    let service = service_fn(move |request: Request<Body>| {
        let client = client.clone();
        async move {
            let query = request.uri().query().unwrap_or_default();
            if query.contains("sendInitialEvents=true") {
                fail_after(REQUEST_TIMEOUT, client.send(streamed_list(request)?)).await
            } else if query.contains("watch=true") {
                // The server sends the headers before the first event.
                fail_after(SLOW_ANSWER, client.send(request)).await
            } else if query.contains("continue=") {
                next_page(&client, request).await
            } else {
                fail_after(REQUEST_TIMEOUT, client.send(request)).await
            }
        }
    });
    Client::new(service, "")
}

/// Changes the request of a watch that begins with a list. kube would accept an old list, and only allows it the time of
/// a watch.
fn streamed_list(request: Request<Body>) -> Result<Request<Body>, kube::Error> {
    with_parameter(with_parameter(request, "resourceVersion", "")?, "timeoutSeconds", LIST_SECONDS)
}

/// Returns the value of a parameter of the query.
pub fn parameter<T: FromStr>(uri: &Uri, name: &str) -> Option<T> {
    uri.query()?.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))?.parse().ok()
}

/// Replaces the value of a parameter of the query.
pub fn with_parameter(
    mut request: Request<Body>,
    name: &str,
    value: impl Display,
) -> Result<Request<Body>, kube::Error> {
    let old: String = parameter(request.uri(), name).unwrap_or_default();
    let uri = request.uri().to_string().replace(&format!("&{name}={old}"), &format!("&{name}={value}"));
    *request.uri_mut() = uri.parse::<Uri>().map_err(|error| kube::Error::HttpError(error.into()))?;
    Ok(request)
}

/// Returns an error if the response takes longer than `limit`.
async fn fail_after<T>(
    limit: Duration,
    request: impl Future<Output = Result<T, kube::Error>>,
) -> Result<T, kube::Error> {
    timeout(limit, request)
        .await
        .unwrap_or_else(|_| Err(kube::Error::Service(format!("no response within {limit:?}").into())))
}

/// Requests a later page of a list, and retries: after an error kube would start again with the first page.
async fn next_page(client: &Client, request: Request<Body>) -> Result<Response<Body>, kube::Error> {
    let (parts, _) = request.into_parts();
    let start = Instant::now();
    let mut backoff = Backoff::new();
    loop {
        let page = async {
            let response = client.send(Request::from_parts(parts.clone(), Body::empty())).await?;
            let (head, body) = response.into_parts();
            Ok(Response::from_parts(head, Body::from(body.collect_bytes().await?)))
        };
        let page = fail_after(REQUEST_TIMEOUT, page).await;
        let retry_after = match &page {
            Ok(response) if is_temporary(response.status()) => {
                let seconds = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok());
                Duration::from_secs(seconds.and_then(|seconds| seconds.parse().ok()).unwrap_or(0))
            }
            Ok(_) => return page,
            Err(_) => Duration::ZERO,
        };
        let wait = backoff.next().max(retry_after);
        if start.elapsed() + wait > PAGE_RETRIES {
            return page;
        }
        tokio::time::sleep(wait).await;
    }
}

fn is_temporary(status: StatusCode) -> bool {
    status == StatusCode::TOO_MANY_REQUESTS || status.is_server_error()
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};

    use drainplan_model::api::DrainPlan;
    use futures::StreamExt as _;
    use kube::Api;
    use kube::core::DeserializeGuard;
    use kube::runtime::watcher;

    use super::*;

    /// Three pages: the second one gets a 429 first, then a broken connection.
    #[tokio::test(start_paused = true)]
    async fn retries_a_failed_page_without_the_pages_before() {
        let pages = Arc::new(Mutex::new(Vec::new()));
        let log = Arc::clone(&pages);
        let server = service_fn(move |request: Request<Body>| {
            let query = request.uri().query().unwrap_or_default().to_owned();
            let page = query.split("continue=").nth(1).unwrap_or("1").chars().next().unwrap();
            log.lock().unwrap().push(page);
            let requests = log.lock().unwrap().len();
            async move {
                let next = match (page, requests) {
                    (_, 2) => return Ok(Response::builder().status(429).body(Body::empty()).unwrap()),
                    (_, 3) => return Err("connection reset"),
                    ('1', _) => "2",
                    ('2', _) => "3",
                    _ => "",
                };
                let list = serde_json::json!({
                    "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlanList", "items": [],
                    "metadata": {"resourceVersion": "7", "continue": next},
                });
                Ok(Response::new(Body::from(list.to_string().into_bytes())))
            }
        });
        let plans: Api<DeserializeGuard<DrainPlan>> = Api::all(client(&Client::new(server, "")));
        let mut events = watcher(plans, watcher::Config::default()).boxed();
        while !matches!(events.next().await.unwrap().unwrap(), watcher::Event::InitDone) {}
        assert_eq!(*pages.lock().unwrap(), ['1', '2', '2', '2', '3']);
    }
}
