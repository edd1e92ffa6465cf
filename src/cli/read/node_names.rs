//! Screens show nodes without their domain, so each command accepts such a name.

use anyhow::bail;
use drainplan_model::api::words::list;
use k8s_openapi::api::core::v1::Node;
use kube::api::ListParams;
use kube::{Api, ResourceExt};
use serde_json::{Value, json};

use super::live::Live;

/// Returns the one node that has this name, or this name and a domain. Without such a node, the name stays as it is.
pub fn whole<'n>(nodes: impl Iterator<Item = &'n str>, name: &'n str) -> anyhow::Result<&'n str> {
    let is_meant =
        |node: &&str| node.strip_prefix(name).is_some_and(|domain| domain.is_empty() || is_domain(domain));
    let meant: Vec<&str> = nodes.filter(is_meant).collect();
    match meant.as_slice() {
        [only] => Ok(only),
        _ if meant.is_empty() || meant.contains(&name) => Ok(name),
        _ => bail!("several nodes are called {name}: write one of {}", list(&meant)),
    }
}

/// The rest of an IP address is no domain.
fn is_domain(rest: &str) -> bool {
    rest.starts_with('.') && rest.contains(char::is_alphabetic)
}

/// Completes names with the nodes of a cluster. They stay as they are if the user may not list nodes.
pub async fn complete(live: &Live, names: &[String]) -> anyhow::Result<Vec<String>> {
    let Ok(all) = Api::<Node>::all(live.reader()).list_metadata(&ListParams::default()).await else {
        return Ok(names.to_vec());
    };
    let all: Vec<String> = all.items.iter().map(ResourceExt::name_any).collect();
    names.iter().map(|name| Ok(whole(all.iter().map(String::as_str), name)?.to_owned())).collect()
}

/// Completes `nodes.names` in a spec. A node that is named in two ways is listed once.
pub async fn complete_in(live: &Live, spec: &mut Value) -> anyhow::Result<()> {
    if let Some(field) = spec.pointer_mut("/nodes/names")
        && let Ok(names) = serde_json::from_value::<Vec<String>>(field.clone())
    {
        let mut names = complete(live, &names).await?;
        let mut seen = std::collections::BTreeSet::new();
        names.retain(|name| seen.insert(name.clone()));
        *field = json!(names);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_name_counts_if_it_is_unambiguous() {
        let nodes =
            ["a.example.com", "ab.example.com", "b", "b.example.com", "c.one.net", "c.two.net", "10.0.0.1"];
        for (name, meant) in
            [("a", "a.example.com"), ("b", "b"), ("c.one", "c.one.net"), ("10", "10"), ("x", "x")]
        {
            assert_eq!(whole(nodes.into_iter(), name).unwrap(), meant);
        }
        let error = whole(nodes.into_iter(), "c").unwrap_err().to_string();
        assert_eq!(error, "several nodes are called c: write one of c.one.net and c.two.net");
    }
}
