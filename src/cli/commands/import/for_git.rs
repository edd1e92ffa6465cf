//! The values inside the HelmRelease or the Application of `manifests/`.

use crate::cli::args::import::{GitTool, Kured};

/// What the samples have in place of the user's registry.
pub const EXAMPLE_REGISTRY: &str = "registry.example.com/platform";
const EXAMPLE_VERSION: &str = ": 0.1.0\n";

/// Returns the sample of the wanted tool with these values, or only the values.
pub fn manifests(values: &str, wishes: &Kured) -> String {
    // The values are the last key of each sample.
    let (sample, key) = match wishes.tool {
        None => return values.to_owned(),
        Some(GitTool::Flux) => {
            (include_str!("../../../../manifests/flux/drainplan/release.yaml"), "  values:")
        }
        Some(GitTool::ArgoCd) => {
            (include_str!("../../../../manifests/argocd/drainplan.yaml"), "      valuesObject:")
        }
    };
    let head = sample.lines().skip_while(|line| line.starts_with('#')).take_while(|line| *line != key);
    let mut text = head
        .chain([key])
        .flat_map(|line| [line, "\n"])
        .collect::<String>()
        .replace(EXAMPLE_VERSION, concat!(": ", env!("CARGO_PKG_VERSION"), "\n"))
        .replace(EXAMPLE_REGISTRY, wishes.registry.as_deref().unwrap_or(EXAMPLE_REGISTRY));
    let indent = " ".repeat(key.len() - key.trim_start().len() + 2);
    text.extend(values.lines().flat_map(|line| [indent.as_str(), line, "\n"]));
    text
}
