//! The cluster of a case, as a user has it: a shell with kubectl, helm and the plugin, and the pages of the manual.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, PlanPhase};
use harness::{PlanRun, Recorder, in_repository};
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::{Api, Client};
use serde_json::{Value, json};

pub const NODES: [&str; 3] = ["n1", "n2", "n3"];
/// How long anything may take on a busy machine.
pub const TIMEOUT: Duration = Duration::from_mins(4);
/// The files of the cluster; see `testbed`.
pub const STATE: &str = "/run/testbed";
/// Where the manual finds the chart. There is no registry here, so it is a file; `make test-install` has one.
pub const PUBLISHED_CHART: &str = "oci://$REGISTRY/charts/drainplan --version $VERSION";
pub const CHART: &str = "$PACKAGES/chart-$VERSION.tgz";
/// How each Helm command of the manual gets its values.
const VALUES_FLAG: &str = "--values drainplan-values.yaml";

pub struct Cluster {
    pub client: Client,
    packages: PathBuf,
}

impl Cluster {
    pub async fn connect(packages: PathBuf) -> Result<Self> {
        ensure!(
            packages.join("bin").exists(),
            "there are no packages in {}: run make test-nodes",
            packages.display()
        );
        Ok(Self { client: Client::try_default().await?, packages })
    }

    /// Returns the command that runs a script in the repository.
    pub fn bash(&self, script: &str) -> Result<Command> {
        let mut bash = Command::new("bash");
        bash.args(["-euo", "pipefail", "-c", script]).current_dir(in_repository(""));
        bash.env("PATH", format!("{}/bin:{}", self.packages.display(), std::env::var("PATH")?));
        bash.env("PACKAGES", &self.packages)
            .env("REGISTRY", "registry.example.com/platform")
            .env("VERSION", "0.1.0");
        Ok(bash)
    }

    /// Runs a script in the repository. Returns what it prints.
    pub async fn sh(&self, script: &str) -> Result<String> {
        let mut bash = self.bash(script)?;
        let output = tokio::task::spawn_blocking(move || bash.stdin(Stdio::null()).output()).await??;
        let [printed, complaint] = [&output.stdout, &output.stderr].map(|text| String::from_utf8_lossy(text));
        ensure!(
            output.status.success(),
            "{script}\nhas failed with {}:\n{printed}{complaint}",
            output.status
        );
        Ok(printed.trim().to_owned())
    }

    /// Starts a command that runs until the cluster ends. Its output goes to the log with this name.
    pub async fn launch(&self, log: &str, command: &str) -> Result<()> {
        self.sh(&format!("{command} &>>{STATE}/logs/{log}.log &")).await.map(drop)
    }

    pub async fn apply(&self, object: &Value) -> Result<()> {
        self.sh(&format!("kubectl apply --filename - <<'JSON'\n{object}\nJSON")).await.map(drop)
    }

    /// Fails unless a script prints this.
    pub async fn prints(&self, script: &str, expected: &str) -> Result<()> {
        let printed = self.sh(script).await?;
        ensure!(printed == expected, "{script} prints {printed:?}, not {expected:?}");
        Ok(())
    }

    /// Runs the commands of a chapter of the manual, with some texts replaced. Each of these texts must be there.
    /// Helm gets the file of [`save_values`].
    pub async fn follow(&self, page: &str, chapter: &str, replacements: &[(&str, &str)]) -> Result<String> {
        let text = std::fs::read_to_string(in_repository(page))?;
        let (_, rest) =
            text.split_once(&format!("\n## {chapter}\n")).with_context(|| format!("no chapter {chapter}"))?;
        let blocks = rest.split("\n## ").next().unwrap_or(rest).split("```console").skip(1);
        let lines =
            blocks.flat_map(|block| block.split("```").next().unwrap_or(block).lines().map(str::trim_start));
        let commands: Vec<&str> =
            lines.filter_map(|line| line.strip_prefix("$ ").or(line.strip_prefix("> "))).collect();
        ensure!(!commands.is_empty(), "{page} has no commands in the chapter {chapter}");
        let script = replaced(&commands.join("\n"), replacements)?
            .replace(PUBLISHED_CHART, CHART)
            .replace(VALUES_FLAG, &format!("--values '{}'", values_path()));
        self.sh(&script).await
    }

    /// Puts the image of a version on all nodes.
    pub async fn publish(&self, version: &str) -> Result<()> {
        self.sh(&format!("testbed import $REGISTRY/drainplan-controller $PACKAGES/image-{version}"))
            .await
            .map(drop)
    }

    /// Installs drainplan as the manual says, with more flags for Helm. Returns when both replicas are Ready.
    pub async fn install(&self, flags: &str) -> Result<()> {
        self.publish("0.1.0").await?;
        save_values("docs/start/install.md", &[])?;
        self.helm("0.1.0", flags).await
    }

    /// Runs the Helm command of the manual for a version, with more flags. Returns when the controller is rolled out.
    pub async fn helm(&self, version: &str, flags: &str) -> Result<()> {
        let status = "status deployment/drainplan-controller";
        let more = [
            ("helm upgrade", &*format!("VERSION={version}; helm upgrade")),
            (VALUES_FLAG, &*format!("{VALUES_FLAG} {flags}")),
            (status, &*format!("{status} --timeout=3m")),
        ];
        self.follow("docs/start/install.md", "Install", &more).await.map(drop)
    }

    /// Creates the objects of `workloads.yaml` with these values of the label `app`.
    pub async fn create(&self, apps: &str) -> Result<()> {
        self.sh(&format!("kubectl create --filename e2e/nodes/workloads.yaml --selector 'app in ({apps})'"))
            .await
            .map(drop)
    }

    /// Creates these workloads, and waits until they are rolled out.
    pub async fn deploy(&self, apps: &str) -> Result<()> {
        self.create(apps).await?;
        self.rolled_out(apps).await
    }

    pub async fn rolled_out(&self, apps: &str) -> Result<()> {
        let status = format!(
            "kubectl rollout status deployments,statefulsets,daemonsets --selector 'app in ({apps})' --timeout=3m"
        );
        self.sh(&status).await.map(drop)
    }

    /// Creates these workloads with all their pods on one node.
    pub async fn deploy_on(&self, node: &str, apps: &str) -> Result<()> {
        let others = format!("--selector 'kubernetes.io/hostname != {node}'");
        self.sh(&format!("kubectl cordon {others}")).await?;
        self.deploy(apps).await?;
        self.sh(&format!("kubectl uncordon {others}")).await.map(drop)
    }

    pub async fn plan(&self, name: &str, spec: Value) -> Result<PlanRun> {
        PlanRun::create(self.client.clone(), name, spec).await
    }

    /// Runs a plan, which must complete and leave no mark on any node.
    pub async fn complete(&self, name: &str, spec: Value) -> Result<DrainPlanStatus> {
        let status = self.plan(name, spec).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
        self.nodes_are_clean().await?;
        Ok(status)
    }

    /// Waits until no node is cordoned, or has a label, an annotation or a taint of drainplan.
    pub async fn nodes_are_clean(&self) -> Result<()> {
        let nodes = Recorder::start(Api::<Node>::all(self.client.clone()), None).await?;
        let clean = nodes.until("all nodes are as before", TIMEOUT, |record| {
            match record
                .now
                .iter()
                .find(|(_, node)| harness::cordoned(node) || !harness::drainplan_keys(node).is_empty())
            {
                Some((name, node)) => {
                    harness::Check::NotYet(format!("{name}: {:?}", harness::drainplan_keys(node)))
                }
                None => harness::Check::Found(()),
            }
        });
        clean.await
    }

    pub async fn record_pods(&self, namespace: &str) -> Result<Recorder<Pod>> {
        Recorder::start(Api::namespaced(self.client.clone(), namespace), None).await
    }

    /// Writes the objects and the logs of the containers beside the other logs.
    pub async fn save_state(&self) {
        let script = format!(
            "cd {STATE}; for node in n?; do cp -r $node/log/pods logs/$node-pods; done
            kubectl get nodes,pods,pdb,events --all-namespaces --output wide >logs/objects.txt
            kubectl get pods,drainplans --all-namespaces --output yaml >logs/objects.yaml"
        );
        // The failure of the case says more than this one.
        let _ = self.sh(&format!("set +e; {script}")).await;
    }
}

/// Returns the spec of a plan that empties nodes and uncordons them.
pub fn over(nodes: &[&str]) -> Value {
    json!({"nodes": {"names": nodes}, "afterDrain": {"then": "Uncordon"}})
}

/// Returns the path of the values file. The testbed with a real machine has `WORK` in place of [`STATE`].
fn values_path() -> String {
    let folder = std::env::var("WORK").unwrap_or_else(|_| format!("{STATE}/tmp"));
    format!("{folder}/drainplan-values.yaml")
}

/// Saves the first values file of a page, with some texts replaced.
pub fn save_values(page: &str, replacements: &[(&str, &str)]) -> Result<()> {
    let text = std::fs::read_to_string(in_repository(page))?;
    let file = text.split("```").find_map(|block| block.strip_prefix("yaml\n# drainplan-values.yaml\n"));
    let file = file.with_context(|| format!("{page} has no values file"))?;
    Ok(std::fs::write(values_path(), replaced(file, replacements)?)?)
}

/// Replaces texts. Each of them must be there.
pub fn replaced(text: &str, replacements: &[(&str, &str)]) -> Result<String> {
    replacements.iter().try_fold(text.to_owned(), |text, (old, new)| {
        ensure!(text.contains(old), "{old:?} is not in {text}");
        Ok(text.replace(old, new))
    })
}
