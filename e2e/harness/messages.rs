//! Compares messages about waiting pods with the rows of `reasons.yaml`.

use std::collections::BTreeSet;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, bail, ensure};
use drainplan_model::api::{NodeStatus, WaitingPod};
use serde_json::Value;
use tokio::time::{Instant, sleep};

use super::rows::{self, Explain, Row, Said};
use super::{CaseEnv, PlanRun, TIMEOUT, program};

/// Interval between two calls of `explain`.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

fn add(to: &Mutex<BTreeSet<String>>, row: &str) {
    to.lock().unwrap_or_else(PoisonError::into_inner).insert(row.to_owned());
}

fn has(set: &Mutex<BTreeSet<String>>, row: &str) -> bool {
    set.lock().unwrap_or_else(PoisonError::into_inner).contains(row)
}

fn row(name: &str) -> Result<Row> {
    let mut all = rows::all().map_err(|error| anyhow!(error))?;
    all.remove(name).with_context(|| format!("e2e/reasons.yaml has no row {name}"))
}

impl CaseEnv {
    /// Compares the status of a waiting pod with a row.
    pub fn says(&self, name: &str, waiting: &WaitingPod) -> Result<()> {
        self.compare(&row(name)?, waiting)
    }

    /// Does the same for a node that has failed, and a row whose remedy is a change of the spec.
    pub fn says_for_next_plan(&self, name: &str, waiting: &WaitingPod) -> Result<()> {
        let row = row(name)?;
        let remedy =
            format!("{}; once the node has failed, only a new plan or the next run takes it", row.remedy);
        self.compare(&Row { remedy, ..row }, waiting)
    }

    fn compare(&self, row: &Row, waiting: &WaitingPod) -> Result<()> {
        row.compare_or_update(&self.of_status(waiting))
            .map_err(|error| anyhow!("{}: {error}", waiting.pod))?;
        let has_remedy =
            waiting.remedy.as_ref().is_some_and(|remedy| waiting.message.ends_with(&format!(". {remedy}")));
        ensure!(
            has_remedy && waiting.remedy_kind == Some(row.kind),
            "{} is of the kind {:?}: {waiting:?}",
            row.name,
            row.kind
        );
        add(&self.compared.status, &row.name);
        Ok(())
    }

    /// Waits until any status of the plan shows the message of a row, for a pod whose name begins with `pod`.
    pub async fn shows(&self, name: &str, plan: &PlanRun, pod: &str) -> Result<(NodeStatus, WaitingPod)> {
        self.shows_in(name, plan, &self.name, pod).await
    }

    /// Does the same for a pod in another namespace.
    pub async fn shows_in(
        &self,
        name: &str,
        plan: &PlanRun,
        namespace: &str,
        pod: &str,
    ) -> Result<(NodeStatus, WaitingPod)> {
        let row = row(name)?;
        let differences = Mutex::new(BTreeSet::new());
        let wanted = |_: &NodeStatus, waiting: &WaitingPod| {
            if waiting.namespace != namespace || !waiting.pod.starts_with(pod) {
                return false;
            }
            match row.differs(&self.of_status(waiting)) {
                Some(difference) => {
                    add(&differences, &format!("{}: {difference}", waiting.pod));
                    false
                }
                None => true,
            }
        };
        let found = plan.shows_waiting(name, TIMEOUT, wanted).await;
        let found = found.with_context(|| {
            let seen = differences.lock().unwrap_or_else(PoisonError::into_inner);
            format!("row {name} was never shown: {}", seen.iter().cloned().collect::<Vec<_>>().join("\n"))
        })?;
        self.says(name, &found.1)?;
        Ok(found)
    }

    /// Waits until `kubectl drainplan explain` prints the message of a row for the pod.
    pub async fn explains(&self, name: &str, namespace: &str, pod: &str) -> Result<()> {
        let row = row(name)?;
        let verify = row.explain == Explain::Verify;
        let deadline = Instant::now() + TIMEOUT;
        loop {
            let said = self.explain(namespace, pod, verify).await?;
            match row.compare_or_update(&said) {
                Ok(()) => break,
                Err(_) if Instant::now() < deadline => sleep(POLL_INTERVAL).await,
                Err(error) => bail!("explain of {pod}: {error}"),
            }
        }
        add(&self.compared.explain, name);
        Ok(())
    }

    /// Waits for the message in a status of the plan, and then in `explain`.
    pub async fn shows_and_explains(
        &self,
        name: &str,
        plan: &PlanRun,
        pod: &str,
    ) -> Result<(NodeStatus, WaitingPod)> {
        let found = self.shows(name, plan, pod).await?;
        self.explains(name, &found.1.namespace, &found.1.pod).await?;
        Ok(found)
    }

    /// Fails when a row names this case, but was not compared in it.
    pub fn ensure_all_compared(&self, case: &str) -> Result<()> {
        let all = rows::all().map_err(|error| anyhow!(error))?;
        let mut missing = Vec::new();
        for (name, row) in all.iter().filter(|(_, row)| row.case.as_deref() == Some(case)) {
            if !has(&self.compared.status, name) {
                missing.push(format!("{name} in a status"));
            }
            let asked = matches!(row.explain, Explain::Same | Explain::Verify);
            if asked && !has(&self.compared.explain, name) {
                missing.push(format!("{name} by explain"));
            }
        }
        if missing.is_empty() {
            return Ok(());
        }
        bail!("e2e/reasons.yaml names this case for rows that it has not met: {}", missing.join(", "))
    }

    fn of_status(&self, waiting: &WaitingPod) -> Said {
        Said {
            reason: waiting.reason.clone(),
            outlook: format!("{:?}", waiting.outlook),
            budgets: waiting.budgets.clone(),
            message: self.with_row_names(&waiting.namespace, &waiting.message),
            remedy: None,
        }
    }

    /// Replaces the names of this case by those in the rows: namespace `shop`, nodes `node-…`.
    fn with_row_names(&self, namespace: &str, text: &str) -> String {
        let text = if namespace == self.name { text.to_owned() } else { text.replace(namespace, "shop") };
        text.replace(&format!("{}-", self.name), "node-").replace(&self.name, "shop")
    }

    async fn explain(&self, namespace: &str, pod: &str, verify: bool) -> Result<Said> {
        let asked = format!("{namespace}/{pod}");
        let mut command = Command::new(program("kubectl-drainplan")?);
        command.args(["explain", "pod", &asked, "-o", "json", "--kubeconfig"]);
        command.arg(self.installation.testbed.kubeconfig());
        if verify {
            command.arg("--verify");
        }
        let output = tokio::task::spawn_blocking(move || command.output()).await??;
        let complaint = String::from_utf8_lossy(&output.stderr).into_owned();
        let answer: Value = serde_json::from_slice(&output.stdout)
            .with_context(|| format!("explain {asked}: {complaint}"))?;
        let of = |field: &str| answer.pointer(&format!("/pods/0/{field}")).cloned().unwrap_or_default();
        let text = |field: &str| of(field).as_str().map(str::to_owned);
        // A row has the remedy under a plan. Once no plan has the node, `explain` offers `unblock` before it.
        let (remedy, offer) =
            (text("remedy").unwrap_or_default(), format!("{}, or ", drainplan_explain::explain::UNBLOCK));
        Ok(Said {
            reason: text("reason").unwrap_or_else(|| "nothing".to_owned()),
            outlook: text("outlook").unwrap_or_default(),
            budgets: serde_json::from_value(of("eviction/budgets"))?,
            message: self.with_row_names(namespace, &text("message").unwrap_or_default()),
            remedy: Some(self.with_row_names(namespace, remedy.strip_prefix(&offer).unwrap_or(&remedy))),
        })
    }
}
