//! What `doctor` says about the nodes that a provider replaces.

use std::collections::BTreeSet;

use drainplan_model::api::words::list;
use drainplan_model::cluster::Cluster;
use drainplan_simulate::forecast::upgrade::Provider;

/// Returns the sentence that leads to the forecast of an upgrade, if a provider replaces some nodes.
pub fn hint(cluster: &Cluster) -> Option<String> {
    let providers: BTreeSet<Provider> = cluster.nodes().filter_map(|node| Provider::of(node)).collect();
    let names: Vec<&str> = providers.into_iter().map(Provider::name).collect();
    (!names.is_empty()).then(|| {
        format!(
            "A PDB that is only slow can also stop an upgrade by {}. This command predicts the next one:",
            list(&names)
        )
    })
}
