//! The examples of README.md and docs/ on a real API server.

use std::fs;

use anyhow::{Result, ensure};
use harness::{CaseEnv, in_repository};
use serde_json::{Value, json};

use super::case::{Case, shared};
use super::spellings::plan;

pub fn cases() -> Vec<Case> {
    vec![shared!(accepts_each_example_of_the_manual)]
}

/// A page with one valid example, and with mistakes in the blocks at lines 4, 7 and 14.
const WRONG_PAGE: &str = "```yaml
spec: {pace: {soak: 5m}}
```
   ```yaml
   spec: {pace: {saok: 5m}}
   ```
```yaml
kind: CronJob
---
apiVersion: drainplan.dev/v1alpha1
kind: DrainPlan
metadata: {name: misspelled, lables: {}}
```
```yaml
spec: {pace:
```
";

/// The result of applying the examples of some pages.
#[derive(Debug, Default)]
struct Report {
    accepted: usize,
    /// Each problem begins with the page and the line of its block.
    problems: Vec<String>,
}

impl Report {
    /// Applies each example of a page, and records the results.
    async fn check(&mut self, env: &CaseEnv, name: &str, page: &str) -> Result<()> {
        for (line, block) in yaml_blocks(page) {
            let documents: Vec<Value> = serde_saphyr::from_multiple(&block).unwrap_or_else(|error| {
                self.problems.push(format!("{name}:{line}: invalid YAML: {error}"));
                Vec::new()
            });
            for document in documents {
                let Some(example) = into_plan(document) else { continue };
                match refusal(env, &example).await? {
                    Some(message) => self.problems.push(format!("{name}:{line}: {message}")),
                    None => self.accepted += 1,
                }
            }
        }
        Ok(())
    }
}

/// Returns the YAML blocks of a page, each with the line of its opening fence. A block in a list item loses its indentation.
fn yaml_blocks(page: &str) -> Vec<(usize, String)> {
    let mut blocks = Vec::new();
    let mut lines = page.lines().enumerate();
    while let Some((index, fence)) = lines.next() {
        let Some(indent) = fence.trim_end().strip_suffix("```yaml") else { continue };
        let rest = lines.by_ref().map(|(_, line)| line.strip_prefix(indent).unwrap_or(line));
        let block: Vec<&str> = rest.take_while(|line| line.trim() != "```").collect();
        blocks.push((index + 1, block.join("\n")));
    }
    blocks
}

/// Returns the plan that a document shows, if any. A fragment with `spec` as its only key gets the required fields that it lacks.
fn into_plan(mut document: Value) -> Option<Value> {
    if document.get("kind").and_then(Value::as_str) == Some("DrainPlan") {
        return Some(document);
    }
    let spec = document.as_object_mut().filter(|keys| keys.len() == 1)?.get_mut("spec")?;
    if let Some(fields) = spec.as_object_mut() {
        fields.entry("nodes").or_insert_with(|| json!({"selector": {"matchLabels": {"pool": "workers"}}}));
        fields.entry("afterDrain").or_insert_with(|| json!({"then": "Uncordon"}));
    }
    Some(plan("example", spec))
}

/// Creates a plan in a strict dry run. Returns the message of the server if it refuses the plan.
async fn refusal(env: &CaseEnv, example: &Value) -> Result<Option<String>> {
    let url = "/apis/drainplan.dev/v1alpha1/drainplans?dryRun=All&fieldValidation=Strict";
    let request = http::Request::post(url).header("Content-Type", "application/json");
    let (head, body) =
        env.client().send(request.body(serde_json::to_vec(example)?.into())?).await?.into_parts();
    let response: Value = serde_json::from_slice(&body.collect_bytes().await?)?;
    // Another case may have a plan of this name. The server notices that only after the validation.
    let is_valid = head.status.is_success() || head.status == http::StatusCode::CONFLICT;
    let message = response.get("message").and_then(Value::as_str).unwrap_or_default();
    Ok((!is_valid).then(|| message.to_owned()))
}

/// Returns the paths of the pages, relative to the repository.
fn pages() -> Result<Vec<String>> {
    let mut names = vec!["README.md".to_owned()];
    for folder in ["docs/start", "docs/guides", "docs/troubleshooting", "docs/reference"] {
        for entry in fs::read_dir(in_repository(folder))? {
            names.push(format!("{folder}/{}", entry?.file_name().to_string_lossy()));
        }
    }
    names.sort();
    Ok(names)
}

/// Returns the complete plans of the pages, each with its page and line.
pub(super) fn whole_plans() -> Result<Vec<(String, Value)>> {
    let mut plans = Vec::new();
    for name in pages()? {
        for (line, block) in yaml_blocks(&fs::read_to_string(in_repository(&name))?) {
            let documents: Vec<Value> = serde_saphyr::from_multiple(&block)?;
            plans.extend(
                documents
                    .into_iter()
                    .filter(|document| document["kind"] == "DrainPlan")
                    .map(|plan| (format!("{name}:{line}"), plan)),
            );
        }
    }
    Ok(plans)
}

/// The API server accepts each DrainPlan and each `spec:` fragment of README.md and docs/ in a strict dry run, and all their YAML blocks
/// can be parsed. A page with a misspelled field and with broken YAML is reported with its lines.
async fn accepts_each_example_of_the_manual(env: CaseEnv) -> Result<()> {
    let mut wrong = Report::default();
    wrong.check(&env, "wrong.md", WRONG_PAGE).await?;
    let expected = [
        ("wrong.md:4: ", "spec.pace.saok"),
        ("wrong.md:7: ", "metadata.lables"),
        ("wrong.md:14: ", "invalid YAML"),
    ];
    ensure!(wrong.accepted == 1 && wrong.problems.len() == expected.len(), "{wrong:#?}");
    for (problem, (place, cause)) in wrong.problems.iter().zip(expected) {
        ensure!(
            problem.starts_with(place) && problem.contains(cause),
            "expected {place}{cause}, but got {problem}"
        );
    }

    let mut manual = Report::default();
    for name in pages()? {
        let page = fs::read_to_string(in_repository(&name))?;
        manual.check(&env, &name, &page).await?;
    }
    ensure!(manual.problems.is_empty(), "wrong examples:\n{}", manual.problems.join("\n"));
    ensure!(manual.accepted > 20, "only {} examples", manual.accepted);
    Ok(())
}
