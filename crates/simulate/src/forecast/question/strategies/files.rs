//! Reads the pools of a file, and tells by its keys which tool has written it.

use jiff::Timestamp;
use serde_json::value::RawValue;

use super::error::PoolFileError;
use super::settings::{Keys, PoolSettings};
use super::{aks, eks, gke, terraform};

/// Returns the pools of a text with one JSON value, or with several in a row.
pub fn read_pools(text: &str, now: Timestamp) -> Result<Vec<PoolSettings>, PoolFileError> {
    let mut pools = Vec::new();
    let no_json = |error: serde_json::Error| PoolFileError::NoJson(error.line());
    for value in serde_json::Deserializer::from_str(text.trim_start_matches('\u{feff}')).into_iter() {
        let value: &RawValue = value.map_err(no_json)?;
        for item in serde_json::from_str::<Vec<&RawValue>>(value.get()).unwrap_or_else(|_| vec![value]) {
            pools.extend(match terraform::read(item, now) {
                Some(of_terraform) => of_terraform?,
                None => of_object(Keys(&serde_json::from_str(item.get()).map_err(no_json)?), now)?,
            });
        }
    }
    if pools.is_empty() { Err(PoolFileError::NoPools) } else { Ok(pools) }
}

fn of_object(object: Keys<'_>, now: Timestamp) -> Result<Vec<PoolSettings>, PoolFileError> {
    let has = |path: &str| object.at(path).is_set();
    let pools = if has("lineage") || has("@module") {
        return Err(PoolFileError::OfTerraform);
    } else if object.0.get("nodegroups").is_some() {
        return Err(PoolFileError::OnlyNames);
    } else if has("nodegroup") || has("nodegroupName") {
        let group = if has("nodegroup") { object.at("nodegroup") } else { object };
        vec![eks::read(group)]
    } else if has("agentPoolProfiles") {
        let gaps = Vec::from_iter(aks::gap_of_cluster(object, now));
        object
            .at("agentPoolProfiles")
            .items()
            .map(|pool| PoolSettings { gaps: gaps.clone(), ..aks::read(pool) })
            .collect()
    } else if has("vmSize") || has("virtualMachinesProfile") {
        vec![aks::read(object)]
    } else if has("nodePools") {
        object.at("nodePools").items().map(gke::read).collect()
    } else if has("config.machineType") {
        vec![gke::read(object)]
    } else {
        Vec::new()
    };
    if pools.is_empty() || pools.iter().any(|pool| pool.name.is_empty()) {
        Err(PoolFileError::NoPools)
    } else {
        Ok(pools)
    }
}
