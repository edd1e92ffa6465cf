//! The strategies of each provider, with their sources, and the settings of a pool that choose among them.
//!
//! | file | content |
//! | --- | --- |
//! | `eks.rs` `gke.rs` `aks.rs` `karpenter.rs` | the strategies of one provider, and the keys that it has for them |
//! | `files.rs` `error.rs` | the output of the providers' commands, and files of other kinds |
//! | `terraform.rs` | a state or a plan of Terraform, and what a plan does to a pool |
//! | `settings.rs` | the keys of one pool in such a file |

mod aks;
mod eks;
mod error;
mod files;
mod gke;
mod karpenter;
mod settings;
mod terraform;
#[cfg(test)]
mod tests;

use drainplan_model::cluster::Node;
pub use error::PoolFileError;
pub use files::read_pools;
pub use settings::{LONGEST, Planned, PoolSettings, SHRINKS};

use super::providers::Provider;
use super::strategy::Strategy;

/// A strategy that the command line chooses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Choice {
    /// New nodes come first.
    Surge,
    /// No new node comes first.
    InPlace,
    BlueGreen,
}

/// Returns the default of a provider.
pub fn default(provider: Provider) -> Strategy {
    match provider {
        Provider::Eks => eks::default(),
        Provider::Gke => gke::surge(1, 0),
        Provider::Aks => aks::surge(),
        Provider::Karpenter => karpenter::drift(),
    }
}

/// Returns a strategy with its default numbers; `None` if the provider does not have it.
#[must_use]
pub fn chosen(provider: Provider, choice: Choice) -> Option<Strategy> {
    match (provider, choice) {
        (Provider::Karpenter, _) | (Provider::Eks, Choice::BlueGreen) => None,
        (_, Choice::Surge) => Some(default(provider)),
        (Provider::Eks, Choice::InPlace) => Some(eks::minimal()),
        (Provider::Gke, Choice::InPlace) => Some(gke::surge(0, 1)),
        (Provider::Aks, Choice::InPlace) => Some(aks::in_place()),
        (Provider::Gke, Choice::BlueGreen) => Some(gke::blue_green()),
        (Provider::Aks, Choice::BlueGreen) => Some(aks::blue_green()),
    }
}

/// Returns a strategy as the provider follows it in a forced upgrade.
pub fn forced(provider: Provider, strategy: Strategy) -> Strategy {
    match provider {
        Provider::Eks => eks::forced(strategy),
        Provider::Aks => aks::forced(strategy),
        Provider::Gke | Provider::Karpenter => strategy,
    }
}

/// Returns a strategy as the provider follows it for machines of this kind.
pub fn for_node(provider: Provider, strategy: Strategy, node: &Node) -> Strategy {
    match provider {
        Provider::Gke => gke::for_node(strategy, node),
        Provider::Aks => aks::for_node(strategy, node),
        Provider::Eks | Provider::Karpenter => strategy,
    }
}
