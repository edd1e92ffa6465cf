//! The `credentialPluginPolicy` in kubectl's file `kuberc`: which programs a kubeconfig may run.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use serde::Deserialize;

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct Preference {
    credential_plugin_policy: Option<String>,
    credential_plugin_allowlist: Option<Vec<Allowed>>,
}

#[derive(Deserialize)]
struct Allowed {
    /// The key of kubectl 1.35.
    name: Option<String>,
    command: Option<String>,
}

/// Fails if the policy forbids a program. The file is that of `--kuberc`, of `$KUBERC`, or the default one.
pub fn check(flag: Option<PathBuf>, default: Option<PathBuf>, program: &str) -> anyhow::Result<()> {
    let named = flag.or(std::env::var_os("KUBERC").filter(|file| !file.is_empty()).map(PathBuf::from));
    let is_disabled = std::env::var("KUBECTL_KUBERC").is_ok_and(|value| value.eq_ignore_ascii_case("false"));
    if is_disabled || named.as_deref() == Some(Path::new("off")) {
        return Ok(());
    }
    let Some(file) = named.or(default.filter(|file| file.exists())) else { return Ok(()) };
    let preferences = read(&file).with_context(|| format!("cannot read {}", file.display()))?;
    ensure!(
        preferences.iter().all(|preference| preference.allows(program)),
        "the credentialPluginPolicy in {} does not allow the credential plugin {program}",
        file.display()
    );
    Ok(())
}

fn read(file: &Path) -> anyhow::Result<Vec<Preference>> {
    Ok(serde_saphyr::from_multiple(&std::fs::read_to_string(file)?)?)
}

impl Preference {
    fn allows(&self, program: &str) -> bool {
        let entries = self.credential_plugin_allowlist.iter().flatten();
        let mut allowed = entries.filter_map(|entry| entry.command.as_deref().or(entry.name.as_deref()));
        match self.credential_plugin_policy.as_deref() {
            None | Some("" | "AllowAll") => true,
            Some("Allowlist") => allowed.any(|command| on_path(command) == on_path(program)),
            Some(_) => false,
        }
    }
}

fn on_path(program: &str) -> PathBuf {
    which::which(program).unwrap_or_else(|_| program.into())
}
