//! The command line.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Args, CommandFactory as _, Parser, Subcommand, ValueEnum};

use super::connection_flags::Connection;
use super::drain::flags::{Drain, node_limit};
use super::go_flags::with_dashes;
use super::new_plan::flags::{Create, Retry, SpecFlags};
use crate::api::IntOrPercent;

/// Drain Kubernetes nodes, and see which PodDisruptionBudget blocks which pod.
///
/// Start with `kubectl drainplan drain NODE --ignore-daemonsets`, or find out first what would block it: `kubectl drainplan doctor`.
#[derive(Debug, Parser)]
#[command(
    name = "kubectl-drainplan",
    bin_name = "kubectl drainplan",
    version,
    subcommand_precedence_over_arg = true,
    args_override_self = true,
    after_help = "Exit status: 0 nothing is blocked, 1 error, 2 invalid usage, 3 blocked: a pod waits and time may not help, or a budget \
                  has a problem."
)]
pub struct Cli {
    #[command(flatten)]
    pub global: Global,
    #[command(subcommand)]
    pub command: Command,
}

/// Options of all commands.
#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "Global options")]
pub struct Global {
    /// Output format.
    #[arg(short, long, global = true, value_enum, default_value_t = Format::Table)]
    pub output: Format,
    /// Namespace to read [default: that of the context; all with --from, `doctor`, `explain --all` and `explain node`].
    #[arg(short, long, global = true, value_name = "NAME")]
    pub namespace: Option<String>,
    /// Read all namespaces.
    #[arg(short = 'A', long, global = true, conflicts_with = "namespace")]
    pub all_namespaces: bool,
    /// Read objects from YAML or JSON files and folders instead of a cluster; - reads the standard input.
    #[arg(long, global = true, value_name = "FILE", num_args = 1.., conflicts_with_all = ["kubeconfig", "context", "impersonate", "server", "cluster"], action = clap::ArgAction::Append)]
    pub from: Vec<PathBuf>,
    #[command(flatten)]
    pub connection: Connection,
}

/// An output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Table,
    Json,
    Yaml,
    /// A page with a timeline, only for `forecast`.
    Html,
}

/// The namespaces that a command reads.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Scope {
    All,
    One(String),
}

impl Scope {
    /// Whether a namespace is one of them.
    pub fn contains(&self, namespace: &str) -> bool {
        match self {
            Self::All => true,
            Self::One(name) => name == namespace,
        }
    }
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Empty nodes for maintenance, with the flags of `kubectl drain`, and say what each pod waits for. Needs no controller.
    #[command(after_help = "The nodes stay cordoned, as after `kubectl drain`. Ctrl-C stops the evictions. \
                      Exit status 3 also means that a node was not drained. -n and -A do not apply.")]
    Drain(Drain),
    /// Find the budgets that will block the next drain, the worst first, and correct them with --fix.
    #[command(
        after_help = "Here --from also takes a directory: it checks manifests without a cluster, and exits with 3 if a node with these pods could \
                      not be drained. All namespaces are read unless -n selects one."
    )]
    Doctor(Doctor),
    /// List PodDisruptionBudgets, their reported and recomputed numbers, and problems.
    Budgets,
    /// Show whether pods can be evicted now. If not, show why, whether waiting helps, and what to change. A DrainPlan may treat
    /// some pods differently (`spec.pods`).
    Explain(Explain),
    /// Show all drains in progress, whoever performs them, or the progress of one plan. Show what their pods wait for.
    #[command(
        after_help = "Exit status 3 also means that the plan has ended and some nodes were not drained, or with --watch that it was \
                      deleted before its end. -n and -A do not apply: a DrainPlan has no namespace."
    )]
    Status(Status),
    /// Say when a plan will be done, which budgets cost the most time, and what would make it faster.
    #[command(
        after_help = "Nothing is changed: the plan runs on a simulated copy of the cluster. -o html prints a page with a timeline, to attach to a \
                      change request. Exit status 3 also means that the plan does not fit its window. -n and -A do not apply."
    )]
    Forecast(Box<Forecast>),
    /// Open a page in the browser to play with budgets and plans, on a simulated copy of the cluster.
    #[command(
        after_help = "Nothing is changed. Only this machine can open the page. -o, -n and -A do not apply."
    )]
    Lab(Lab),
    /// Create a plan for the controller from flags.
    #[command(
        after_help = "Example: kubectl drainplan create kernel -l pool=workers --wait-for Reboot --dry-run -o yaml\n\
                      `forecast` takes the same flags. -n and -A do not apply."
    )]
    Create(Box<Create>),
    /// Create a new plan for the nodes that a plan has failed on, with the same spec.
    Retry(Retry),
    /// List the plans of the controller.
    List,
    /// Stop a plan: no more pods are evicted. Its nodes stay cordoned, and their deadlines go on.
    Stop {
        /// Name of the DrainPlan.
        #[arg(value_name = "PLAN")]
        plan: String,
    },
    /// Continue a plan that was stopped.
    Resume {
        /// Name of the DrainPlan.
        #[arg(value_name = "PLAN")]
        plan: String,
    },
    /// Show when the windows of a plan open and close, from its file and without a cluster.
    #[command(after_help = "Of the global options, only --output applies.")]
    Windows(Windows),
    /// Print the CustomResourceDefinition, for `kubectl apply --server-side -f -`.
    #[command(after_help = "The global options do not apply: the output is always YAML.")]
    Crd,
    /// Print a completion script.
    #[command(
        after_help = "For `kubectl drainplan`, put the script for kubectl on your PATH:\n  kubectl drainplan completion kubectl > \
                      ~/.local/bin/kubectl_complete-drainplan && chmod +x ~/.local/bin/kubectl_complete-drainplan"
    )]
    Completion {
        /// kubectl, or the shell in which you call kubectl-drainplan itself.
        #[arg(value_enum)]
        shell: CompletionFor,
    },
    /// Write the man pages into a directory, for packages.
    #[command(hide = true)]
    Man { directory: PathBuf },
    /// The words that may follow, for kubectl.
    #[command(name = "__complete", hide = true, disable_help_flag = true)]
    Complete {
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        words: Vec<String>,
    },
}

/// What a completion script is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum CompletionFor {
    Kubectl,
    Bash,
    Fish,
    Zsh,
}

/// Arguments of `lab`.
#[derive(Debug, Args)]
pub struct Lab {
    /// Port on 127.0.0.1; 0 is any free one.
    #[arg(long, value_name = "PORT", default_value_t = 0)]
    pub port: u16,
}

/// Arguments of `doctor`.
#[derive(Debug, Args)]
pub struct Doctor {
    /// Correct the budgets. Shows the changes, asks, and keeps the present budgets in a file.
    #[arg(long, conflicts_with = "from")]
    pub fix: bool,
    /// Make the changes of --fix without asking.
    #[arg(long, requires = "fix")]
    pub yes: bool,
    /// Take back the changes of --fix, with the file that it has written.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["fix", "from"])]
    pub restore: Option<PathBuf>,
    /// Exit with 3 also when a budget cannot be checked, for example because its pods are not in the files.
    #[arg(long, conflicts_with = "restore")]
    pub strict: bool,
}

/// Arguments of `forecast`.
#[derive(Debug, Args)]
pub struct Forecast {
    /// Name of the DrainPlan.
    #[arg(value_name = "PLAN", conflicts_with_all = ["file", "spec"])]
    pub plan: Option<String>,
    /// File with a DrainPlan that need not exist in the cluster; - reads the standard input.
    #[arg(short = 'f', long = "file", value_name = "FILE", conflicts_with = "spec")]
    pub file: Option<PathBuf>,
    /// Manifests to lay over the cluster first, such as a budget with another maxUnavailable, or more nodes. May be repeated.
    #[arg(long, value_name = "FILE")]
    pub with: Vec<PathBuf>,
    /// How long pods take to stop, such as 20s [default: their preStop pause and 2s].
    #[arg(long, value_name = "DURATION")]
    pub termination: Option<Estimate>,
    /// How long the maintenance of a node takes [default: as for the nodes that are done, or 5m].
    #[arg(long, value_name = "DURATION")]
    pub maintenance: Option<Estimate>,
    /// Assume that the controller runs with this value of its flag --max-cordoned-nodes, such as 3 or 20%.
    #[arg(long, value_name = "NODES", default_value = "100%", value_parser = node_limit)]
    pub max_cordoned_nodes: IntOrPercent,
    #[command(flatten)]
    pub spec: SpecFlags,
}

/// A duration such as `5s`.
#[derive(Debug, Clone, Copy)]
pub struct Estimate(pub std::time::Duration);

impl std::str::FromStr for Estimate {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let written = text.parse::<crate::api::PlanDuration>().map_err(|problem| problem.to_string())?;
        std::time::Duration::try_from(written.value()).map(Self).map_err(|problem| problem.to_string())
    }
}

/// Arguments of `status`.
#[derive(Debug, Args)]
pub struct Status {
    /// Name of the DrainPlan [default: all drains in progress, also those of other programs].
    #[arg(value_name = "PLAN")]
    pub plan: Option<String>,
    /// Follow the plan until it has ended: a live view on a terminal, and otherwise a line for each change.
    #[arg(short, long, requires = "plan")]
    pub watch: bool,
}

/// Arguments of `windows`.
#[derive(Debug, Args)]
pub struct Windows {
    /// File with the DrainPlan; - reads the standard input.
    #[arg(short = 'f', long = "file", value_name = "PLAN")]
    pub file: PathBuf,
    /// Time to start at, such as 2026-12-05T22:00:00Z [default: now].
    #[arg(long, value_name = "TIME")]
    pub at: Option<jiff::Timestamp>,
    /// Number of upcoming windows to list.
    #[arg(long, value_name = "N", default_value_t = 5)]
    pub next: usize,
}

/// Arguments of `explain`.
#[derive(Debug, Args)]
pub struct Explain {
    #[command(subcommand)]
    pub which: Option<Which>,
    /// Explain the pods of all namespaces, or with -n of one. Without a node or a pod, --all is required; -A is not enough.
    #[arg(long)]
    pub all: bool,
    /// Also send evictions to the API server as dry runs, to include admission webhooks and permissions. Nothing is evicted.
    #[arg(long, global = true, conflicts_with = "from")]
    pub verify: bool,
}

#[derive(Debug, Subcommand)]
pub enum Which {
    /// Explain the pods of a node; with -n only those of a namespace.
    Node {
        /// Name of the node.
        name: String,
    },
    /// Explain one pod.
    Pod {
        /// NAMESPACE/NAME, or a NAME in the namespace of -n or of the context.
        name: String,
    },
}

/// Parses the command line, and checks what clap cannot.
pub fn parse(words: impl IntoIterator<Item = OsString>) -> Result<Cli, clap::Error> {
    let mut cli = Cli::try_parse_from(words.into_iter().map(with_dashes)).map_err(suggest)?;
    cli.global.namespace.take_if(|namespace| namespace.is_empty());
    if let Command::Explain(what) = &cli.command
        && what.all == what.which.is_some()
    {
        let problem = "write explain node NAME, explain pod NAMESPACE/NAME, or explain --all";
        return Err(Cli::command().error(ErrorKind::MissingRequiredArgument, problem));
    }
    if let Command::Explain(Explain { which: Some(Which::Pod { name }), .. }) = &cli.command {
        check_pod(name, &cli.global)?;
    }
    if cli.global.output == Format::Html && !matches!(cli.command, Command::Forecast(_)) {
        let problem = "only forecast prints a page: use -o json or -o yaml";
        return Err(Cli::command().error(ErrorKind::InvalidValue, problem));
    }
    if let Command::Drain(drain) = &cli.command {
        drain
            .check()
            .map_err(|problem| clap::Error::raw(ErrorKind::ArgumentConflict, format!("{problem}\n")))?;
    }
    if let Command::Create(create) = &cli.command {
        let wrong = |problem: anyhow::Error| format!("{}\n", crate::api::visible_line(&problem.to_string()));
        create
            .spec
            .to_spec(None)
            .map_err(|problem| clap::Error::raw(ErrorKind::ValueValidation, wrong(problem)))?;
    }
    let problem = match &cli.command {
        Command::Drain(_) => "drain needs a cluster: remove --from",
        Command::Status(Status { plan: Some(_), .. }) => {
            "status reads the plan from a cluster: remove --from"
        }
        Command::Windows(_) => "windows reads only the file of the plan: use -f FILE instead of --from",
        Command::Crd => "crd reads no objects: remove --from",
        Command::List
        | Command::Create(_)
        | Command::Retry(_)
        | Command::Stop { .. }
        | Command::Resume { .. } => "plans are in a cluster: remove --from",
        Command::Completion { .. } | Command::Man { .. } => "the command reads no objects: remove --from",
        Command::Budgets
        | Command::Status(_)
        | Command::Explain(_)
        | Command::Doctor(_)
        | Command::Forecast(_)
        | Command::Lab(_)
        | Command::Complete { .. } => return Ok(cli),
    };
    if !cli.global.from.is_empty() {
        return Err(Cli::command().error(ErrorKind::ArgumentConflict, problem));
    }
    Ok(cli)
}

/// Suggests the command for a word that people try.
fn suggest(error: clap::Error) -> clap::Error {
    let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidSubcommand) else { return error };
    let command = match word.as_str() {
        "get" | "ls" | "plans" | "drainplans" => "list",
        "describe" | "show" | "watch" | "progress" | "history" => "status PLAN",
        "pause" | "suspend" | "cancel" | "abort" | "halt" => "stop PLAN",
        "start" | "continue" | "unpause" | "unsuspend" => "resume PLAN",
        "check" | "lint" | "diagnose" | "validate" => "doctor",
        "fix" | "repair" => "doctor --fix",
        "why" | "blockers" => "explain node NODE",
        "pdb" | "pdbs" | "poddisruptionbudgets" => "budgets",
        "new" | "apply" | "add" => "create PLAN",
        "rerun" | "again" | "restart" => "retry PLAN",
        "evict" | "empty" => "drain NODE",
        "schedule" | "calendar" => "windows -f FILE",
        "eta" | "estimate" | "predict" | "simulate" | "plan" | "when" => "forecast PLAN",
        "cordon" | "uncordon" => "",
        _ => return error,
    };
    let problem = if command.is_empty() {
        format!("there is no command {word}: write kubectl {word} NODE")
    } else {
        format!("there is no command {word}: write kubectl drainplan {command}")
    };
    Cli::command().error(ErrorKind::InvalidSubcommand, problem)
}

/// Checks that the namespace of the pod is known.
fn check_pod(name: &str, global: &Global) -> Result<(), clap::Error> {
    let parts: Vec<&str> = name.split('/').collect();
    let (kind, problem) = match (parts.as_slice(), global.namespace.as_deref()) {
        ([namespace, pod], selected) if !namespace.is_empty() && !pod.is_empty() => match selected {
            Some(selected) if selected != *namespace => (
                ErrorKind::ArgumentConflict,
                format!(
                    "pod {name} is not in namespace {selected}: remove -n, or write only the name of the pod"
                ),
            ),
            _ => return Ok(()),
        },
        ([pod], selected) if !pod.is_empty() => {
            // Files have no default namespace, and -A selects none.
            if selected.is_some() || (global.from.is_empty() && !global.all_namespaces) {
                return Ok(());
            }
            let problem =
                format!("the namespace of pod {pod} is missing: write NAMESPACE/{pod}, or add -n NAMESPACE");
            (ErrorKind::MissingRequiredArgument, problem)
        }
        _ => (
            ErrorKind::ValueValidation,
            format!("{name} is not the name of a pod: write NAMESPACE/NAME, or NAME and -n NAMESPACE"),
        ),
    };
    Err(Cli::command().error(kind, problem))
}
