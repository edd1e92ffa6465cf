//! The flags of `forecast`: those for the upgrade by a provider, those for a plan, and those for both.

use std::path::PathBuf;

use anyhow::ensure;
use clap::{Arg, Args, ValueEnum};
use drainplan_model::api::{DrainPlanSpec, IntOrPercent};
use drainplan_simulate::forecast::upgrade::{Changes, Choice, Provider, chosen};
use serde::Deserialize as _;
use serde_json::json;

use super::drain::node_limit;
use super::plan_flags::{SpecFlags, existing_plan};

const UPGRADE: &str = "The upgrade by a provider";
const BOTH: &str = "An upgrade or a DrainPlan";
const PLAN: &str = "A DrainPlan, which also takes the flags of create";

/// Arguments of `forecast`.
#[derive(Debug, Args)]
pub struct Forecast {
    /// Name of the DrainPlan. Without a plan or a selector, the command predicts the next upgrade of each node pool.
    #[arg(value_name = "PLAN", value_parser = existing_plan, conflicts_with_all = ["file", "spec"])]
    pub plan: Option<String>,
    /// Read the settings of the pools from the JSON of terraform show, aws, gcloud or az. Use - for standard input.
    ///
    /// With a plan of Terraform, only the pools whose nodes it replaces count for the exit status.
    #[arg(long, help_heading = UPGRADE, value_name = "FILE", num_args = 1.., action = clap::ArgAction::Append, conflicts_with_all = ["plan", "file", "max_cordoned_nodes"])]
    pub pools: Vec<PathBuf>,
    /// Accept the findings that this file lists. They do not change the exit status.
    #[arg(long, help_heading = UPGRADE, value_name = "FILE", conflicts_with_all = ["plan", "file"])]
    pub ignore: Option<PathBuf>,
    /// Assume that kubectl drainplan unblock runs during the upgrade, or a controller with the value unblockNamespaces.
    #[arg(long, help_heading = UPGRADE, conflicts_with_all = ["plan", "file"])]
    pub unblock: bool,
    /// Assume that kubectl drainplan unblock runs with --restart.
    #[arg(long, help_heading = UPGRADE, requires = "unblock")]
    pub restart: bool,
    /// Predict an upgrade by this provider [default: the one whose labels a node has].
    ///
    /// Then -l selects the nodes, and --timeout, --concurrency and --set pace.soak=DURATION replace the provider's defaults.
    #[arg(long, help_heading = UPGRADE, value_enum, ignore_case = true, value_name = "NAME", conflicts_with_all = ["plan", "file", "max_cordoned_nodes"])]
    provider: Option<ProviderName>,
    /// Follow this strategy of the provider. On EKS, surge is DEFAULT and in-place is MINIMAL.
    #[arg(long, help_heading = UPGRADE, value_enum, ignore_case = true, value_name = "NAME", requires = "provider")]
    strategy: Option<StrategyName>,
    /// Simulate the cluster as if these manifests were applied. You can repeat this flag.
    ///
    /// For example, the file can contain more nodes, a new workload, or a PodDisruptionBudget with a higher maxUnavailable.
    #[arg(long, help_heading = BOTH, value_name = "FILE")]
    pub with: Vec<PathBuf>,
    /// Assume that each pod takes this long to stop, such as 20s [default: from the pod's preStop pause plus 2s to its whole grace period].
    #[arg(long, help_heading = BOTH, value_name = "DURATION")]
    pub termination: Option<Estimate>,
    /// Assume that a new pod is Ready after this time, if the pods of its workload do not show their time [default: up to the limit of the startup probe, or 5m].
    #[arg(long, help_heading = BOTH, value_name = "DURATION")]
    pub startup: Option<Estimate>,
    /// Assume that a new node joins after this time, or that the maintenance of a plan's node takes this long, such as 3m.
    ///
    /// In an upgrade the default is 3m. For a plan it is the time that its finished nodes took, or 5m if no node is done.
    #[arg(long, help_heading = BOTH, value_name = "DURATION")]
    pub maintenance: Option<Estimate>,
    /// List all problems, and all workloads and Services on which there is an impact.
    #[arg(long, help_heading = BOTH)]
    pub all: bool,
    /// Read the DrainPlan from this file instead of the cluster. Use - for standard input.
    #[arg(short = 'f', long = "file", help_heading = PLAN, value_name = "FILE", conflicts_with = "spec")]
    pub file: Option<PathBuf>,
    /// Assume that the controller runs with this value of its flag --max-cordoned-nodes, such as 3 or 20% [default: its real value].
    #[arg(long, help_heading = PLAN, value_name = "NODES", value_parser = node_limit)]
    pub max_cordoned_nodes: Option<IntOrPercent>,
    #[command(flatten)]
    pub spec: SpecFlags,
}

/// Gives each flag of `create` its place in the help, and words that fit an upgrade too.
pub fn sorted(flag: Arg) -> Arg {
    let help = match flag.get_id().as_str() {
        _ if flag.get_help_heading().is_none_or(|heading| [UPGRADE, BOTH, PLAN].contains(&heading)) => {
            return flag;
        }
        "selector" => {
            "Select the nodes with these labels. Without --provider or --pools, they are those of a new DrainPlan"
        }
        "nodes" => "Select these nodes",
        "concurrency" => "Drain this many nodes at once: a number, or a percentage such as 25%",
        "timeout" => "Give the drain of each node this limit, such as 30m",
        "force" => {
            "Force the upgrade past the PDBs, as EKS and AKS can. For a plan, also evict pods without a controller"
        }
        "set" => {
            "Set a field of the plan that these flags describe. An upgrade takes only pace.soak=DURATION, the wait after each drain"
        }
        _ => return flag.help_heading(PLAN).hide_short_help(true),
    };
    flag.help_heading(BOTH).help(help).long_help(None)
}

/// A duration such as `5s`.
#[derive(Debug, Clone, Copy)]
pub struct Estimate(pub std::time::Duration);

impl std::str::FromStr for Estimate {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let written =
            text.parse::<drainplan_model::api::PlanDuration>().map_err(|problem| problem.to_string())?;
        std::time::Duration::try_from(written.value()).map(Self).map_err(|problem| problem.to_string())
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum ProviderName {
    #[value(alias = "aws")]
    Eks,
    Gke,
    Aks,
    Karpenter,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum StrategyName {
    #[value(alias = "default")]
    Surge,
    #[value(alias = "minimal")]
    InPlace,
    #[value(alias = "blue_green")]
    BlueGreen,
}

impl Forecast {
    pub fn provider(&self) -> Option<Provider> {
        self.provider.map(|name| match name {
            ProviderName::Eks => Provider::Eks,
            ProviderName::Gke => Provider::Gke,
            ProviderName::Aks => Provider::Aks,
            ProviderName::Karpenter => Provider::Karpenter,
        })
    }

    /// Whether the other flags are about an upgrade, and not about a new plan.
    pub fn names_upgrade(&self) -> bool {
        self.provider.is_some() || !self.pools.is_empty()
    }

    /// Returns what the flags change in the upgrade by a provider. Flags that only a plan has are an error.
    pub fn to_upgrade_changes(&self) -> anyhow::Result<Changes> {
        let mut written = self.spec.to_spec(Some("Uncordon"))?;
        let spec = DrainPlanSpec::deserialize(&written)?;
        let usable = json!({"nodes": {"names": null, "selector": null}, "timeouts": {"node": null},
            "pace": {"maxConcurrentNodes": null, "soak": null, "order": null}});
        let forces = written.get("pods") == Some(&json!({"unmanaged": "Evict"}));
        if forces {
            json_patch::merge(&mut written, &json!({"pods": null}));
        }
        json_patch::merge(&mut written, &usable);
        ensure!(
            written == json!({"nodes": {}, "timeouts": {}, "pace": {}, "afterDrain": {"then": "Uncordon"}})
                && !self.spec.has_order(),
            "a provider follows no plan: its upgrade takes only -l, --nodes, --timeout, --concurrency, --force and --set pace.soak=DURATION"
        );
        let strategy = self.strategy.map(|name| match name {
            StrategyName::Surge => Choice::Surge,
            StrategyName::InPlace => Choice::InPlace,
            StrategyName::BlueGreen => Choice::BlueGreen,
        });
        if let Some((provider, choice)) = self.provider().zip(strategy) {
            ensure!(
                chosen(provider, choice).is_some(),
                "{} has no such strategy: remove --strategy",
                provider.name()
            );
        }
        let pace = spec.pace.unwrap_or_default();
        Ok(Changes {
            nodes: self.spec.has_nodes().then_some(spec.nodes),
            strategy,
            forces,
            concurrency: pace.max_concurrent_nodes,
            timeout: spec.timeouts.and_then(|timeouts| timeouts.node).map(|time| time.value().unsigned_abs()),
            pause: pace.soak.map(|time| time.value().unsigned_abs()),
            unblocks: self.unblock,
            restarts: self.restart,
            ..Changes::default()
        })
    }
}
