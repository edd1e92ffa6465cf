//! How fast any program could react: this one sends a request for each budget that has room again, and does nothing else.

use std::collections::HashMap;
use std::path::PathBuf;

use anyhow::Result;
use futures::TryStreamExt as _;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::runtime::watcher::{self, Event};
use kube::{Api, Client, Config, ResourceExt as _};

/// Starts it on a thread of its own, because the simulated kubelets keep the others busy. It ends with the API server.
pub fn start(kubeconfig: PathBuf) {
    std::thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        runtime.map(|runtime| runtime.block_on(run(kubeconfig)))
    });
}

async fn run(kubeconfig: PathBuf) -> Result<()> {
    let kubeconfig = Kubeconfig::read_from(kubeconfig)?;
    let config = Config::from_custom_kubeconfig(kubeconfig, &KubeConfigOptions::default()).await?;
    let client = Client::try_from(config)?;
    let mut room: HashMap<(String, String), i32> = HashMap::new();
    let budgets: Api<PodDisruptionBudget> = Api::all(client.clone());
    let mut events = std::pin::pin!(super::watch::events(budgets, watcher::Config::default()));
    while let Some(event) = events.try_next().await? {
        let (Event::InitApply(budget) | Event::Apply(budget)) = event else { continue };
        let (namespace, name) = (budget.namespace().unwrap_or_default(), budget.name_any());
        let now = budget.status.and_then(|status| status.disruptions_allowed).unwrap_or_default();
        if room.insert((namespace.clone(), name.clone()), now) == Some(0) && now > 0 {
            let budgets: Api<PodDisruptionBudget> = Api::namespaced(client.clone(), &namespace);
            tokio::spawn(async move { budgets.get_metadata(&name).await });
        }
    }
    Ok(())
}
