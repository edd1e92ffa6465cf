//! Why a file says nothing about pools.

const COMMANDS: &str = "write it with one of these: terraform show -json PLAN; aws eks describe-nodegroup --output json; \
                        gcloud container node-pools list --format json; az aks nodepool list --output json";

/// Why a file says nothing about pools. No message repeats a part of the file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PoolFileError {
    #[error("is no valid JSON at line {0}; {COMMANDS}")]
    NoJson(usize),
    #[error("has no settings of node pools; {COMMANDS}")]
    NoPools,
    #[error(
        "has only the names of node groups; write a file for each with aws eks describe-nodegroup --output json"
    )]
    OnlyNames,
    #[error(
        "is Terraform's own file or log; write its JSON with terraform show -json PLAN, or without PLAN for the state"
    )]
    OfTerraform,
    #[error("is a plan that Terraform could not complete; correct the errors of terraform plan first")]
    FailedPlan,
    #[error(
        "has no aws_eks_node_group, and no cluster or node pool of GKE or AKS; name the plan or the state that has your node pools"
    )]
    OtherResources,
}
