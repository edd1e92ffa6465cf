//! Runs an expression in a process of its own.
//!
//! The CEL crate cannot limit time or memory, and a short expression can ask for any amount of both. So the controller starts its own
//! program again, with limits. The two exchange lines of JSON: first the expression, then the schema of the kind, then pages of
//! a list. Each line gets a reply.

use std::io::{BufRead as _, Write as _};
use std::process::Stdio;

use anyhow::Context as _;
use drainplan_explain::memory::CheckAnswer;
use drainplan_model::api::CheckResult;
use drainplan_model::api::words::MAX_NAMES;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};
use tokio::sync::Semaphore;

use super::expression::Expression;
use super::schema::Schema;

/// The argument with which `drainplan-controller` calls [`serve`].
pub const ARGUMENT: &str = "evaluate-check";
const CPU_SECONDS: u64 = 5;
const MEGABYTES: u64 = 96;

/// Limits how many evaluators work at the same time. The others wait, and need little memory.
static BUSY: Semaphore = Semaphore::const_new(4);

/// What an expression says about the objects of a page.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Page {
    pub objects: usize,
    /// For how many of them it is not true.
    pub failing: usize,
    /// The first of these, each with the error if there is one.
    pub named: Vec<String>,
    /// The token for the next page; empty after the last one.
    pub next: String,
}

/// A process that evaluates one expression. It ends with this value.
pub(super) struct Evaluator {
    _process: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl Evaluator {
    /// Starts a process, and lets it compile the expression.
    pub async fn start(expression: &str) -> Result<Self, CheckAnswer> {
        let mut evaluator = Self::spawn().map_err(|error| cannot_start(&error))?;
        evaluator.prepare(&expression).await?;
        Ok(evaluator)
    }

    /// Compares the fields in the expression with those of the kind. This comes before the first page.
    pub async fn check_fields(&mut self, schema: &Schema) -> Result<(), CheckAnswer> {
        self.prepare(schema).await
    }

    /// Sends a line whose refusal makes the check invalid.
    async fn prepare(&mut self, value: &impl Serialize) -> Result<(), CheckAnswer> {
        let line = serde_json::to_vec(value).map_err(|error| cannot_start(&error.into()))?;
        self.exchange(line).await?.map(drop).map_err(|why| CheckAnswer::new(CheckResult::Invalid, why))
    }

    fn spawn() -> anyhow::Result<Self> {
        // This path is the running program, even if its file has been replaced.
        let program =
            if cfg!(target_os = "linux") { "/proc/self/exe".into() } else { std::env::current_exe()? };
        let mut command = Command::new(program);
        command.arg(ARGUMENT).env_clear().kill_on_drop(true);
        let mut process =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
        let (input, output) = process.stdin.take().zip(process.stdout.take()).context("no pipes")?;
        Ok(Self { _process: process, input, output: BufReader::new(output) })
    }

    /// Evaluates the expression for the objects in a response of the API server.
    pub async fn evaluate(&mut self, list: Vec<u8>) -> Result<Page, CheckAnswer> {
        self.exchange(list).await?.map_err(|why| CheckAnswer::new(CheckResult::Error, why))
    }

    async fn exchange(&mut self, mut line: Vec<u8>) -> Result<Result<Page, String>, CheckAnswer> {
        // In JSON a line break is the same as a space.
        line.iter_mut().filter(|byte| **byte == b'\n').for_each(|byte| *byte = b' ');
        line.push(b'\n');
        let _busy = BUSY.acquire().await;
        let reply = async {
            self.input.write_all(&line).await.ok()?;
            let mut reply = String::new();
            self.output.read_line(&mut reply).await.ok()?;
            serde_json::from_str(&reply).ok()
        };
        reply.await.ok_or_else(|| {
            let why = format!(
                "the expression was stopped: it needs more than {CPU_SECONDS} s of CPU time or {MEGABYTES} MB of memory, or has crashed"
            );
            CheckAnswer::new(CheckResult::Error, why)
        })
    }
}

fn cannot_start(error: &anyhow::Error) -> CheckAnswer {
    CheckAnswer::new(CheckResult::Error, format!("cannot start the evaluation: {error:#}"))
}

/// Is the other process: reads the standard input until it ends. The process must have no other thread.
///
/// # Errors
/// When the limits cannot be set, or a pipe is closed.
pub fn serve() -> anyhow::Result<()> {
    #[cfg(unix)]
    {
        use rlimit::Resource;
        Resource::CORE.set(0, 0)?;
        Resource::CPU.set(CPU_SECONDS, CPU_SECONDS)?;
        // Only Linux counts mapped memory.
        if cfg!(target_os = "linux") {
            Resource::DATA.set(MEGABYTES << 20, MEGABYTES << 20)?;
        }
    }
    let reply = |reply: Result<Page, String>| -> anyhow::Result<()> {
        Ok(writeln!(std::io::stdout(), "{}", serde_json::to_string(&reply)?)?)
    };
    let mut lines = std::io::stdin().lock().lines();
    let source: String = serde_json::from_str(&lines.next().context("no expression")??)?;
    let expression = match Expression::compile(&source) {
        Ok(expression) => expression,
        Err(why) => return reply(Err(why)),
    };
    reply(Ok(Page::default()))?;
    let schema: Schema = serde_json::from_str(&lines.next().context("no schema")??)?;
    if let Err(why) = expression.check_fields(&schema) {
        return reply(Err(why));
    }
    reply(Ok(Page::default()))?;
    for line in lines {
        // The error of the parser could quote a value.
        reply(evaluate(&expression, &line?).map_err(|_| "the API server's response is no list".to_owned()))?;
    }
    Ok(())
}

#[derive(Deserialize)]
struct List<'a> {
    #[serde(rename = "apiVersion")]
    api_version: Option<String>,
    kind: Option<String>,
    #[serde(default)]
    metadata: kube::core::ListMeta,
    #[serde(borrow)]
    items: Option<Vec<&'a RawValue>>,
}

fn evaluate(expression: &Expression, list: &str) -> serde_json::Result<Page> {
    let List { api_version, kind, metadata, items } = serde_json::from_str(list)?;
    // The items of a built-in kind have neither field. Only their list does: a NodeList has Nodes.
    let kind = kind.as_deref().and_then(|kind| kind.strip_suffix("List"));
    let types = [("apiVersion", api_version.as_deref()), ("kind", kind)];
    let mut page = Page { next: metadata.continue_.unwrap_or_default(), ..Page::default() };
    for item in items.into_iter().flatten() {
        let mut fields: serde_json::Map<String, serde_json::Value> = serde_json::from_str(item.get())?;
        for (field, value) in types.into_iter().filter_map(|(field, value)| Some((field, value?))) {
            fields.entry(field).or_insert_with(|| value.into());
        }
        let object = serde_json::Value::Object(fields);
        let parts = ["/metadata/namespace", "/metadata/name"].map(|path| object.pointer(path)?.as_str());
        let name = parts.into_iter().flatten().collect::<Vec<_>>().join("/");
        page.objects += 1;
        let named = match expression.holds_for(object) {
            Ok(true) => continue,
            Ok(false) => name,
            Err(why) => format!("{name} ({why})"),
        };
        page.failing += 1;
        page.named.extend((page.failing <= MAX_NAMES).then_some(named));
    }
    Ok(page)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_object_has_its_kind_and_version() {
        let expression =
            Expression::compile("object.kind == 'Deployment' && object.apiVersion == 'apps/v1'").unwrap();
        for list in [
            r#"{"apiVersion": "apps/v1", "kind": "DeploymentList", "items": [{}]}"#,
            r#"{"apiVersion": "v1", "kind": "OtherList", "items": [{"apiVersion": "apps/v1", "kind": "Deployment"}]}"#,
        ] {
            let page = evaluate(&expression, list).unwrap();
            assert_eq!((page.objects, page.failing), (1, 0), "{list}: {page:?}");
        }
    }
}
