//! Kustomizations. The user's `kubectl kustomize` renders them, without plugins and without the network.

use std::collections::BTreeSet;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use serde_json::{Map, Value};

use crate::api::shell_word;
use crate::cluster::{read_text, text_of, yaml_documents};

const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// The fields that change no name, label or number of pods.
const HARMLESS: [&str; 9] = [
    "apiVersion",
    "kind",
    "metadata",
    "resources",
    "images",
    "commonAnnotations",
    "configMapGenerator",
    "secretGenerator",
    "generatorOptions",
];
const TIMEOUT: Duration = Duration::from_mins(1);
/// A proxy that nothing can listen on. Patches and generators may have URLs too.
const NO_NETWORK: &str = "http://127.0.0.1:0";

/// The kustomization of a folder.
pub(super) struct Kustomization {
    pub file: PathBuf,
    folder: PathBuf,
    /// `None` if the file cannot be read. kubectl then says why.
    fields: Option<Map<String, Value>>,
}

pub(super) fn is_kustomization(file: &Path) -> bool {
    NAMES.iter().any(|name| file.ends_with(name))
}

impl Kustomization {
    pub fn of(folder: &Path) -> Option<Self> {
        let file = NAMES.iter().map(|name| folder.join(name)).find(|file| file.is_file())?;
        let json = read_text(&file).ok().and_then(|text| yaml_documents(&text).next()?.ok());
        Some(Self {
            file,
            folder: folder.to_owned(),
            fields: json.and_then(|json| serde_json::from_str(&json).ok()),
        })
    }

    fn field(&self, name: &str) -> Option<&Value> {
        self.fields.as_ref()?.get(name)
    }

    /// Whether it is only a part of other kustomizations.
    pub fn is_component(&self) -> bool {
        self.field("kind").is_some_and(|kind| kind == "Component")
    }

    fn resources(&self) -> impl Iterator<Item = &str> {
        let lists =
            ["resources", "bases", "components"].into_iter().filter_map(|name| self.field(name)?.as_array());
        lists.flatten().filter_map(Value::as_str)
    }

    /// Returns its resources, if they are in its folder and are applied as they are written.
    pub fn plain_resources(&self) -> Option<Vec<PathBuf>> {
        if self.is_component() || !self.fields.as_ref()?.keys().all(|key| HARMLESS.contains(&key.as_str())) {
            return None;
        }
        let is_inside = |path: &str| {
            !path.contains("..") && Path::new(path).is_relative() && self.folder.join(path).exists()
        };
        self.resources().map(|path| is_inside(path).then(|| self.folder.join(path))).collect()
    }

    /// Returns itself, and all kustomizations that it includes.
    fn with_bases(self) -> Vec<Self> {
        let mut open = vec![self];
        let mut all = Vec::new();
        let mut seen = BTreeSet::new();
        while let Some(next) = open.pop() {
            if seen.insert(next.folder.canonicalize().ok()) {
                open.extend(next.resources().filter_map(|path| Self::of(&next.folder.join(path))));
                all.push(next);
            }
        }
        all
    }

    /// Returns the real paths of the files that go into it: resources, patches and other kustomizations.
    pub fn inputs(self) -> BTreeSet<PathBuf> {
        let own = self.file.canonicalize().ok();
        let mut inputs = Vec::new();
        for Self { file, folder, fields } in self.with_bases() {
            let mut values: Vec<&Value> = fields.iter().flat_map(Map::values).collect();
            while let Some(value) = values.pop() {
                match value {
                    // A generator may write KEY=FILE.
                    Value::String(text) => {
                        inputs.extend(text.rsplit('=').next().map(|path| folder.join(path)));
                    }
                    Value::Array(list) => values.extend(list),
                    Value::Object(fields) => values.extend(fields.values()),
                    _ => {}
                }
            }
            inputs.push(file);
        }
        inputs
            .iter()
            .filter_map(|path| path.canonicalize().ok())
            .filter(|path| Some(path) != own.as_ref())
            .collect()
    }

    /// Whether one of the kustomizations that it includes includes it again.
    pub fn is_circular(folder: &Path) -> bool {
        let real = folder.canonicalize().ok();
        let all = Self::of(folder).map(Self::with_bases).unwrap_or_default();
        all.iter().any(|base| base.resources().any(|path| base.folder.join(path).canonicalize().ok() == real))
    }
}

fn folder_of(file: &Path) -> &Path {
    file.parent().filter(|parent| parent.is_dir()).unwrap_or(Path::new("."))
}

/// Returns the command that renders a kustomization, if that needs the network or Helm.
pub(super) fn command_if_remote(file: &Path) -> Option<String> {
    if !is_kustomization(file) {
        return None;
    }
    let all = Kustomization::of(folder_of(file))?.with_bases();
    let name = folder_of(file).display().to_string();
    if all.iter().any(|base| base.field("helmCharts").is_some()) {
        Some(format!("kubectl kustomize --enable-helm {}", shell_word(&name)))
    } else if all
        .iter()
        .any(|base| base.resources().any(|path| is_address(path) && !base.folder.join(path).exists()))
    {
        Some(format!("kubectl kustomize {}", shell_word(&name)))
    } else {
        None
    }
}

/// Whether a resource begins with a scheme or a host. Any other missing resource is a mistake.
fn is_address(resource: &str) -> bool {
    resource.split_once('/').is_some_and(|(first, _)| !first.starts_with('.') && first.contains([':', '.']))
}

/// Returns the objects of a kustomization as YAML.
pub(super) fn render(file: &Path) -> anyhow::Result<String> {
    let folder = folder_of(file);
    run_kubectl(folder).map_err(|why| {
        let name = folder.display().to_string();
        anyhow::anyhow!("cannot render {name}: {why:#}; correct that, or render it yourself: kubectl kustomize {} | kubectl drainplan doctor --from -", shell_word(&name))
    })
}

fn run_kubectl(folder: &Path) -> anyhow::Result<String> {
    for base in Kustomization::of(folder).context("it has no kustomization")?.with_bases() {
        if let Some(remote) = base.resources().find(|path| !base.folder.join(path).exists()) {
            bail!("it includes {remote:?}, which is no local file or folder, and drainplan fetches nothing");
        }
    }
    let mut kubectl = Command::new("kubectl")
        .arg("kustomize")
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
