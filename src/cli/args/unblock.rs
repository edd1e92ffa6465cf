//! The flags of `unblock`.

use clap::Args;

use super::label_selector::PodLabels;
use super::timeout::Timeout;

/// Arguments of `unblock`.
#[derive(Debug, Args)]
#[allow(clippy::struct_excessive_bools, reason = "each is a flag")]
pub struct Unblock {
    /// Help only on the nodes with these labels, such as pool=workers.
    #[arg(short = 'l', long, value_name = "SELECTOR")]
    pub selector: Option<PodLabels>,
    /// The time that the drain of one node may take [default: that of the node's provider, or 15m].
    ///
    /// A PDB that needs more than half of this time for the pods of one node gets help too. With 0s, only those get help that can
    /// never allow an eviction.
    #[arg(long, value_name = "DURATION")]
    pub timeout: Option<Timeout>,
    /// Also restart the pods that cannot run twice: delete them one at a time, while the other pods of their PDBs are available.
    ///
    /// This applies only in namespaces with the label drainplan.dev/allow-delete=true.
    #[arg(long)]
    pub restart: bool,
    /// Also have pods with emptyDir volumes deleted or restarted, where no eviction can succeed.
    #[arg(long)]
    pub delete_emptydir_data: bool,
    /// List the workloads, and change nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// Do not ask for confirmation.
    #[arg(short, long)]
    pub yes: bool,
}
