//! Runs `kubectl kustomize`.

use std::io::Read as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use drainplan_model::api::shell_word;
use drainplan_model::cluster::text_of;

use super::kustomization::{Kustomization, folder_of};

const TIMEOUT: Duration = Duration::from_mins(1);
/// A proxy that nothing can listen on. The files of transformers may have URLs too.
const NO_NETWORK: &str = "http://127.0.0.1:0";

/// Returns the objects of a kustomization as YAML. An error advises to pipe them into `command`.
pub fn render(file: &Path, command: &str) -> anyhow::Result<String> {
    let folder = folder_of(file);
    render_whole(folder).map_err(|why| {
        let name = folder.display().to_string();
        anyhow::anyhow!("cannot render {name}: {why:#}; correct that, or render it yourself: kubectl kustomize {} | kubectl drainplan {command} --from -", shell_word(&name))
    })
}

fn render_whole(folder: &Path) -> anyhow::Result<String> {
    for base in Kustomization::of(folder).context("it has no kustomization")?.with_bases() {
        if let Some(external) = base.external.first() {
            bail!("it includes {external}, and drainplan renders only local files");
        }
        base.check_paths()?;
    }
    run(folder)
}

/// Renders a folder whose paths are checked.
pub(super) fn run(folder: &Path) -> anyhow::Result<String> {
    let mut kubectl = Command::new("kubectl")
        // As in Flux, a kustomization may list files outside its folder.
        .args(["kustomize", "--load-restrictor=LoadRestrictionsNone"])
        .arg(folder.canonicalize()?)
        // A kuberc may switch plugins on.
        .envs([
            ("KUBERC", "off"),
            ("GIT_ALLOW_PROTOCOL", "none"),
            ("HTTP_PROXY", NO_NETWORK),
            ("HTTPS_PROXY", NO_NETWORK),
        ])
        .env_remove("NO_PROXY")
        .env_remove("no_proxy")
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .context("cannot run kubectl")?;
    let (out, errors) = kubectl.stdout.take().zip(kubectl.stderr.take()).context("kubectl has no output")?;
    let errors =
        std::thread::spawn(move || std::io::read_to_string(errors.take(1 << 20)).unwrap_or_default());
    let (sender, rendered) = std::sync::mpsc::channel();
    std::thread::spawn(move || drop(sender.send(text_of("the output of kubectl", out))));
    let text = rendered.recv_timeout(TIMEOUT);
    if text.is_err() {
        kubectl.kill()?;
    }
    let status = kubectl.wait()?;
    let text = text.with_context(|| format!("kubectl takes more than {} s", TIMEOUT.as_secs()))?;
    let errors = errors.join().unwrap_or_default();
    ensure!(
        status.success(),
        "{}",
        errors.lines().filter(|line| !line.starts_with('#')).take(3).collect::<Vec<_>>().join(" ")
    );
    Ok(text?)
}
