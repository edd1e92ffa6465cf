//! `kubectl drainplan lab`: the lab in a browser, with the present cluster.

use std::convert::Infallible;
use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::net::Ipv4Addr;
use std::ops::ControlFlow;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::Context as _;
use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, HOST, ORIGIN};
use axum::http::uri::Authority;
use axum::http::{HeaderMap, HeaderName, StatusCode};
use axum::middleware::{Next, from_fn};
use axum::response::{IntoResponse as _, Response};
use axum::routing::{get, post};
use drainplan_simulate::lab::{Loaded, answer};
use tokio::net::TcpListener;
use tokio::runtime::Handle;

use crate::cli::args::{self, Global};
use crate::cli::read::request_errors::sentence;
use crate::cli::read::source::{self, Source};
use crate::cli::terminal::output::{Outcome, warn};

/// The files of the page, with their types.
const FILES: &[(&str, &str, &str)] = &[
    ("icon.svg", "image/svg+xml", include_str!("../../../site/icon.svg")),
    ("style.css", "text/css", include_str!("../../../site/style.css")),
    ("forecast.css", "text/css", drainplan_simulate::forecast::STYLE),
    ("lab/lab.css", "text/css", include_str!("../../../site/lab/lab.css")),
    ("lab/lab.js", "text/javascript", include_str!("../../../site/lab/lab.js")),
    ("lab/cluster.js", "text/javascript", include_str!("../../../site/lab/cluster.js")),
    ("lab/dom.js", "text/javascript", include_str!("../../../site/lab/dom.js")),
    ("lab/drain.js", "text/javascript", include_str!("../../../site/lab/drain.js")),
    ("lab/link.js", "text/javascript", include_str!("../../../site/lab/link.js")),
    ("lab/planner.js", "text/javascript", include_str!("../../../site/lab/planner.js")),
    ("lab/playground.js", "text/javascript", include_str!("../../../site/lab/playground.js")),
    ("lab/presets.js", "text/javascript", include_str!("../../../site/lab/presets.js")),
    ("lab/scenario.js", "text/javascript", include_str!("../../../site/lab/scenario.js")),
];
const PAGE: &str = include_str!("../../../site/lab/index.html");
/// No other page may show this one.
const POLICY: &str = "frame-ancestors 'none'";

pub async fn run(global: &Global, arguments: &args::Lab) -> anyhow::Result<Outcome> {
    let source = Source::open(global).await?;
    let loaded = load(&source, source.describe(global)).await?;
    let nodes = loaded.cluster.node_count();
    let pods = loaded.cluster.pod_count_of_all();
    let lab = Arc::new(Lab {
        live: matches!(source, Source::Live(_)).then_some(source),
        loaded: Mutex::new(Arc::new(loaded)),
        is_new: AtomicBool::new(true),
    });
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, arguments.port)).await;
    let listener = listener
        .with_context(|| format!("cannot listen on port {}; choose another --port", arguments.port))?;
    // Other users and pages cannot guess the path, so they cannot read the cluster.
    let secret = || RandomState::new().build_hasher().finish();
    let path = format!("/{:016x}{:016x}", secret(), secret());
    let url = format!("http://{}{path}/lab/", listener.local_addr()?);
    println!("The lab with {nodes} nodes and {pods} pods of your cluster: {url}\nCtrl-C ends it.");
    open_browser(url);
    axum::serve(listener, Router::new().nest(&path, pages(lab)).layer(from_fn(refuse_other_sites))).await?;
    Ok(Outcome::success(String::new()))
}

async fn load(source: &Source, name: String) -> anyhow::Result<Loaded> {
    let cluster = source::for_forecast(source).await?;
    let known = source::plans_for_forecast(source).await?;
    let skipped = match source {
        Source::Live(_) => Vec::new(),
        Source::Files { warnings, .. } => warnings.clone(),
    };
    Ok(Loaded {
        cluster,
        plans: known.plans,
        settings: source.settings().await.unwrap_or_default(),
        taken_at: source.dump().map(|dump| dump.taken_at),
        name,
        warnings: [skipped, known.gaps.clone()].concat(),
        unread_plans: known.gaps,
    })
}

/// Refuses requests of other sites. A browser names the site in `Origin`, or in `Host` if its name resolves to this machine.
async fn refuse_other_sites(request: Request, next: Next) -> Response {
    if is_from_the_lab(request.headers()) {
        return next.run(request).await;
    }
    (StatusCode::FORBIDDEN, "the lab answers only its own page, at 127.0.0.1 or localhost\n").into_response()
}

fn is_from_the_lab(headers: &HeaderMap) -> bool {
    let host = headers.get(HOST).and_then(|host| host.to_str().ok()?.parse::<Authority>().ok());
    // A tunnel such as `ssh -L` may have another port.
    let host = host.filter(|host| matches!(host.host(), "127.0.0.1" | "localhost" | "[::1]"));
    host.is_some_and(|host| headers.get_all(ORIGIN).iter().all(|origin| *origin == format!("http://{host}")))
}

/// What the page is about.
struct Lab {
    /// The cluster that was selected at the start. Files are not read again.
    live: Option<Source>,
    loaded: Mutex<Arc<Loaded>>,
    /// Nobody has opened the page since the cluster was read.
    is_new: AtomicBool,
}

impl Lab {
    fn loaded(&self) -> MutexGuard<'_, Arc<Loaded>> {
        self.loaded.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads the cluster again. If that fails, the page stays as it was.
    async fn read_again(self: Arc<Self>) {
        let reading = tokio::task::spawn_blocking(move || {
            let Some(source) = &self.live else { return };
            let name = self.loaded().name.clone();
            match Handle::current().block_on(load(source, name)) {
                Ok(loaded) => *self.loaded() = Arc::new(loaded),
                Err(error) => {
                    warn(&format!("the lab still shows the cluster as it was: {}", sentence(&error)));
                }
            }
        });
        // A panic was printed.
        let _ = reading.await;
    }
}

type Headers = [(HeaderName, &'static str); 3];

fn headers(kind: &'static str) -> Headers {
    [(CONTENT_TYPE, kind), (CACHE_CONTROL, "no-store"), (CONTENT_SECURITY_POLICY, POLICY)]
}

/// Returns the page, its files, and the answers to its requests.
fn pages(lab: Arc<Lab>) -> Router {
    let mut router = Router::new().route("/lab/", get(page)).route("/lab/answer", post(respond));
    for (name, kind, text) in FILES {
        router = router.route(&format!("/{name}"), get(move || async move { (headers(kind), *text) }));
    }
    router.layer(DefaultBodyLimit::disable()).with_state(lab)
}

/// Returns the page. Each time it is loaded again, it shows the present cluster.
async fn page(State(lab): State<Arc<Lab>>) -> (Headers, String) {
    if !lab.is_new.swap(false, Ordering::Relaxed) {
        lab.read_again().await;
    }
    (headers("text/html; charset=utf-8"), PAGE.replace("data-planner=\"browser\"", "data-planner=\"local\""))
}

async fn respond(State(lab): State<Arc<Lab>>, request: String) -> Result<String, Infallible> {
    /// Ends a simulation when nobody waits for its answer any more.
    struct Stop(Arc<AtomicBool>);
    impl Drop for Stop {
        fn drop(&mut self) {
            self.0.store(true, Ordering::Relaxed);
        }
    }
    let loaded = Arc::clone(&lab.loaded());
    let stop = Stop(Arc::default());
    let stopped = Arc::clone(&stop.0);
    let go_on = move || {
        if stopped.load(Ordering::Relaxed) { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    };
    let answered = tokio::task::spawn_blocking(move || answer(&request, Some(&loaded), &go_on)).await;
    Ok(answered.unwrap_or_else(|error| serde_json::json!({ "failure": error.to_string() }).to_string()))
}

/// Opens the page if there is a desktop. It does not matter if that fails: the address was printed.
fn open_browser(url: String) {
    let has = |name: &str| std::env::var_os(name).is_some();
    if cfg!(any(target_os = "macos", windows)) || has("DISPLAY") || has("WAYLAND_DISPLAY") {
        // The lab must answer while the browser starts.
        std::thread::spawn(move || open::that_detached(url));
    }
}
