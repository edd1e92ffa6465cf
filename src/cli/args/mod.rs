//! The command line: the commands, their flags, and their help.

pub mod connection;
pub mod drain;
mod forecast;
mod go_flags;
mod help;
pub mod import;
pub mod label_selector;
pub mod plan_flags;
pub mod timeout;
pub mod unblock;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Args, CommandFactory as _, Parser, Subcommand, ValueEnum};
use connection::Connection;
use drain::Drain;
pub use forecast::Forecast;
use go_flags::with_dashes;
use jiff::{SignedDuration, Span, SpanRelativeTo};
use label_selector::PodLabels;
use plan_flags::{Create, Reboot, Retry, existing_plan};

/// Drain Kubernetes nodes, and see which PodDisruptionBudget (PDB) blocks which pod.
#[derive(Debug, Parser)]
#[command(
    name = "kubectl-drainplan",
    bin_name = "kubectl drainplan",
    version,
    subcommand_precedence_over_arg = true,
    args_override_self = true,
    max_term_width = 100,
    after_help = help::PROGRAM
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
    /// Output format: table, json or yaml, also wide for nodes, explain and drain --dry-run, and html or markdown for forecast.
    #[arg(short, long, global = true, value_enum, default_value_t = Format::Table, hide_possible_values = true)]
    pub output: Format,
    /// Answer only for this namespace.
    ///
    /// The default is the namespace of the kubeconfig context.
    ///
    /// With --from, `doctor`, `forecast`, `dump`, `import`, `explain --all` and `explain node`, the default is all namespaces.
    #[arg(short, long, global = true, value_name = "NAME")]
    pub namespace: Option<String>,
    /// Read all namespaces.
    #[arg(short = 'A', long, global = true, conflicts_with = "namespace")]
    pub all_namespaces: bool,
    /// Read objects from YAML or JSON files or directories instead of a cluster. Use - for standard input.
    #[arg(long, global = true, value_name = "FILE", num_args = 1.., conflicts_with_all = ["kubeconfig", "context", "impersonate", "server", "cluster"], action = clap::ArgAction::Append)]
    pub from: Vec<PathBuf>,
    #[command(flatten)]
    pub connection: Connection,
}

/// An output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Table,
    /// A table with more columns. Only `nodes`, `explain` and `drain --dry-run` have this format.
    Wide,
    Json,
    Yaml,
    /// A web page. Only `forecast` has this format.
    Html,
    /// A report for teams. Only the forecast of an upgrade has this format.
    #[value(alias = "md")]
    Markdown,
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
    /// Drain nodes like `kubectl drain`, and show what each pod waits for.
    #[command(after_help = help::DRAIN)]
    Drain(Drain),
    /// Get a stuck drain or upgrade through: start the replacements of blocked pods first.
    #[command(after_help = help::UNBLOCK)]
    Unblock(unblock::Unblock),
    /// Drain and reboot nodes now, for example after a CVE.
    #[command(after_help = help::REBOOT)]
    Reboot(Box<Reboot>),
    /// Find the PodDisruptionBudgets that will block the next drain, and correct them with --fix.
    #[command(after_help = help::DOCTOR)]
    Doctor(Doctor),
    /// List PodDisruptionBudgets with their numbers and their problems.
    #[command(after_help = help::BUDGETS)]
    Budgets,
    /// Show why pods cannot be evicted now, whether waiting helps, and what to change.
    #[command(after_help = help::EXPLAIN)]
    Explain(Explain),
    /// Show the progress of all drains or of one DrainPlan, and what the pods wait for.
    #[command(after_help = help::STATUS)]
    Status(Status),
    /// Show which nodes are patched, and why the others are not.
    #[command(after_help = help::NODES)]
    Nodes(Nodes),
    /// Predict whether your provider's next upgrade succeeds, or when a DrainPlan will be done.
    #[command(after_help = help::FORECAST, mut_args = forecast::sorted)]
    Forecast(Box<Forecast>),
    /// Try out changes to PodDisruptionBudgets and DrainPlans in your browser.
    #[command(after_help = help::LAB)]
    Lab(Lab),
    /// Save what the other commands read from the cluster, for --from and the lab.
    #[command(after_help = help::DUMP)]
    Dump,
    /// Create a DrainPlan from flags. The controller then performs the drain.
    #[command(after_help = help::CREATE)]
    Create(Box<Create>),
    /// Create a new DrainPlan for the failed nodes of an earlier plan.
    #[command(after_help = help::RETRY)]
    Retry(Retry),
    /// List the DrainPlans of the cluster.
    #[command(after_help = help::LIST)]
    List,
    /// Suspend a DrainPlan, so that the plan starts no node and evicts no pod.
    #[command(after_help = help::SUSPEND)]
    Suspend {
        /// Name of the DrainPlan.
        #[arg(value_name = "PLAN", value_parser = existing_plan)]
        plan: String,
    },
    /// Continue a suspended DrainPlan, or accept the unhealthy nodes that have stalled it.
    #[command(after_help = help::RESUME)]
    Resume {
        /// Name of the DrainPlan.
        #[arg(value_name = "PLAN", value_parser = existing_plan)]
        plan: String,
        /// Accept the nodes that block the plan as they are. The command lists them, and asks first.
        #[arg(long)]
        accept: bool,
        /// Do not ask.
        #[arg(short, long)]
        yes: bool,
    },
    /// Show when the maintenance windows of a DrainPlan open and close.
    #[command(after_help = help::WINDOWS)]
    Windows(Windows),
    /// Remove all labels, annotations, taints and conditions of drainplan from the nodes.
    #[command(after_help = help::CLEAN_NODES)]
    CleanNodes(CleanNodes),
    /// Turn the settings of kured into values for the Helm chart.
    #[command(subcommand, after_help = help::IMPORT)]
    Import(Import),
    /// Print the CustomResourceDefinition of DrainPlan.
    #[command(after_help = help::CRD)]
    Crd,
    /// Print a script for shell completion.
    #[command(after_help = help::COMPLETION)]
    Completion {
        /// Use kubectl to complete `kubectl drainplan`, or the name of your shell to complete `kubectl-drainplan`.
        #[arg(value_enum)]
        shell: CompletionFor,
    },
    /// Print the versions and the commits of the plugin and the controller.
    #[command(after_help = help::VERSION)]
    Version {
        /// Print only the version of the plugin, which needs no cluster.
        #[arg(long)]
        client: bool,
    },
    /// List the flags that all commands take.
    #[command(after_help = help::OPTIONS)]
    Options,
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

/// The tools whose settings can be imported.
#[derive(Debug, Subcommand)]
pub enum Import {
    /// Read the DaemonSet of kured or the values of its chart, and print Helm values with its behaviour.
    #[command(after_help = help::IMPORT)]
    Kured(import::Kured),
}

/// What a completion script is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum CompletionFor {
    Kubectl,
    Bash,
    Fish,
    Zsh,
}

/// Arguments of `clean-nodes`.
#[derive(Debug, Args)]
pub struct CleanNodes {
    /// Show what would be removed, and change nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// Do not ask for confirmation.
    #[arg(short, long)]
    pub yes: bool,
}

/// Arguments of `nodes`.
#[derive(Debug, Args)]
pub struct Nodes {
    /// Show only these nodes.
    #[arg(value_name = "NODE")]
    pub names: Vec<String>,
    /// Show only the nodes with these labels, such as pool=workers.
    #[arg(short = 'l', long, value_name = "SELECTOR")]
    pub selector: Option<PodLabels>,
    /// Show only the nodes that have needed a maintenance for this long, such as 14d, and exit with 3 if there is one.
    ///
    /// Where the need or its age is unknown, the time since the last successful maintenance counts, or else the age of the Node.
    #[arg(long, value_name = "DURATION", value_parser = age)]
    pub overdue: Option<SignedDuration>,
}

fn age(text: &str) -> Result<SignedDuration, &'static str> {
    let age = text.parse::<Span>().and_then(|span| span.to_duration(SpanRelativeTo::days_are_24_hours()));
    age.ok().filter(|age| !age.is_negative()).ok_or("write a time such as 14d, 2w or 36h")
}

/// Arguments of `lab`.
#[derive(Debug, Args)]
pub struct Lab {
    /// Serve the page on this port of 127.0.0.1. With 0, the command chooses a free port.
    #[arg(long, value_name = "PORT", default_value_t = 0)]
    pub port: u16,
}

/// Arguments of `doctor`.
#[derive(Debug, Args)]
pub struct Doctor {
    /// Look only at these PodDisruptionBudgets, each as NAME or NAMESPACE/NAME.
    #[arg(value_name = "PDB", conflicts_with_all = ["from", "restore"])]
    pub names: Vec<String>,
    /// Correct the PodDisruptionBudgets.
    ///
    /// The command shows the changes, asks for confirmation, and saves a backup file for --restore.
    #[arg(long, conflicts_with = "from")]
    pub fix: bool,
    /// Make the changes of --fix without asking.
    ///
    /// If the correction of a PodDisruptionBudget lets the only pod of a workload go down, you must also name that PodDisruptionBudget.
    #[arg(short, long, requires = "fix")]
    pub yes: bool,
    /// Undo the changes of --fix. FILE is the backup file that --fix has written.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["fix", "from"])]
    pub restore: Option<PathBuf>,
    /// Also exit with 3 if a PodDisruptionBudget cannot be checked, for example because its pods are not in the files.
    #[arg(long, conflicts_with = "restore")]
    pub strict: bool,
    /// Accept the findings that this file lists. They do not change the exit status, and --fix leaves them alone.
    #[arg(long, value_name = "FILE", conflicts_with = "restore")]
    pub ignore: Option<PathBuf>,
}

/// Arguments of `status`.
#[derive(Debug, Args)]
pub struct Status {
    /// Name of a DrainPlan or of a node. Without a name, the command shows all drains, including those of other programs.
    #[arg(value_name = "NAME", value_parser = existing_plan)]
    pub plan: Option<String>,
    /// Follow the plan until it has ended. Without a name, follow the one plan that is running, or else all drains.
    ///
    /// In a terminal, the command shows a live view. Otherwise the command prints one line for each change.
    #[arg(short, long, conflicts_with = "from")]
    pub watch: bool,
    /// Show all details and the whole history of the plan, even if they do not fit on the screen.
    #[arg(long, requires = "plan")]
    pub all: bool,
}

/// Arguments of `windows`.
#[derive(Debug, Args)]
pub struct Windows {
    /// Name of the DrainPlan in the cluster.
    #[arg(value_name = "PLAN", value_parser = existing_plan, required_unless_present = "file", conflicts_with = "file")]
    pub plan: Option<String>,
    /// Read the DrainPlan from this file instead. Use - for standard input.
    #[arg(short = 'f', long = "file", value_name = "FILE")]
    pub file: Option<PathBuf>,
    /// List the windows from this time on, such as 2026-12-05T22:00:00Z [default: now].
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
    /// Name of a node or of a pod, or NAMESPACE/NAME of a pod or of a PDB.
    pub name: Option<String>,
    /// Explain all pods of the cluster, or all pods of the namespace that -n selects.
    ///
    /// This flag is required if you name no node and no pod. The option -A does not replace this flag.
    #[arg(long)]
    pub all: bool,
    /// Also send the evictions as dry runs, to test admission webhooks and your RBAC rights. No pod is evicted.
    #[arg(long, global = true, conflicts_with = "from")]
    pub verify: bool,
}

#[derive(Debug, Subcommand)]
pub enum Which {
    /// Explain the pods of one node. Add -n to see only the pods of one namespace.
    #[command(after_help = help::EXPLAIN_NODE)]
    Node {
        /// Name of the node.
        name: String,
    },
    /// Explain one pod.
    #[command(after_help = help::EXPLAIN_POD)]
    Pod {
        /// The pod, as NAMESPACE/NAME. If you write only NAME, the namespace comes from -n or from the kubeconfig context.
        name: String,
    },
}

/// Parses the command line, and checks what clap cannot.
pub fn parse(words: impl IntoIterator<Item = OsString>) -> Result<Cli, clap::Error> {
    let words: Vec<OsString> = words.into_iter().map(with_dashes).collect();
    let mut cli = Cli::try_parse_from(&words)
        .map_err(|error| arranged_help(&words, &error).unwrap_or_else(|| suggest(error)))?;
    cli.global.namespace.take_if(|namespace| namespace.is_empty());
    if let Command::Explain(what) = &mut cli.command {
        if usize::from(what.all) + usize::from(what.which.is_some()) + usize::from(what.name.is_some()) != 1 {
            let problem = "write explain NODE, explain NAMESPACE/POD, or explain --all";
            return Err(Cli::command().error(ErrorKind::MissingRequiredArgument, problem));
        }
        if let Some(name) = what.name.take_if(|name| name.contains('/')) {
            what.which = Some(match name.split_once('/') {
                Some(("node" | "nodes", name)) => Which::Node { name: name.to_owned() },
                Some(("pod" | "pods" | "pdb", name)) => Which::Pod { name: name.to_owned() },
                _ => Which::Pod { name },
            });
        }
    }
    if let Command::Explain(Explain { which: Some(Which::Pod { name }), .. }) = &cli.command {
        check_pod(name, &cli.global)?;
    }
    if matches!(cli.global.output, Format::Html | Format::Markdown)
        && !matches!(cli.command, Command::Forecast(_))
    {
        let problem = "only forecast prints a page or Markdown: use -o json or -o yaml";
        return Err(Cli::command().error(ErrorKind::InvalidValue, problem));
    }
    if cli.global.output == Format::Yaml && matches!(cli.command, Command::Dump) {
        return Err(Cli::command().error(ErrorKind::InvalidValue, "a dump is always JSON: remove -o"));
    }
    let has_wide = match &cli.command {
        Command::Drain(drain) => drain.dry_run != drain::DryRun::None,
        other => matches!(other, Command::Nodes(_) | Command::Explain(_)),
    };
    if cli.global.output == Format::Wide && !has_wide {
        let problem = "only nodes, explain and drain --dry-run have more columns: use -o json or -o yaml";
        return Err(Cli::command().error(ErrorKind::InvalidValue, problem));
    }
    if let Command::Drain(drain) = &cli.command {
        drain
            .check()
            .map_err(|problem| clap::Error::raw(ErrorKind::ArgumentConflict, format!("{problem}\n")))?;
    }
    let wrong_spec = match &cli.command {
        Command::Create(create) => create.spec.to_spec(None).err(),
        Command::Reboot(reboot) if reboot.plan.is_none() => reboot.to_spec().err(),
        Command::Forecast(forecast) if forecast.names_upgrade() => forecast.to_upgrade_changes().err(),
        _ => None,
    };
    if let Some(problem) = wrong_spec {
        let problem = format!("{}\n", drainplan_model::api::visible_line(&problem.to_string()));
        return Err(clap::Error::raw(ErrorKind::ValueValidation, problem));
    }
    let problem = match &cli.command {
        Command::Drain(_) => "drain needs a cluster: remove --from",
        Command::Status(Status { plan: Some(_), watch: true, .. }) => {
            "status --watch needs a cluster: remove --from"
        }
        Command::Windows(_) => "windows reads only the file of the plan: use -f FILE instead of --from",
        Command::CleanNodes(_) => "clean-nodes needs a cluster: remove --from",
        Command::Unblock(unblock::Unblock { dry_run: false, .. }) => {
            "unblock needs a cluster: remove --from, or add --dry-run"
        }
        Command::Dump => "dump needs a cluster: remove --from",
        Command::Crd => "crd reads no objects: remove --from",
        Command::List
        | Command::Create(_)
        | Command::Reboot(_)
        | Command::Retry(_)
        | Command::Suspend { .. }
        | Command::Resume { .. } => "plans are in a cluster: remove --from",
        Command::Completion { .. } | Command::Man { .. } | Command::Version { .. } | Command::Options => {
            "the command reads no objects: remove --from"
        }
        Command::Budgets
        | Command::Nodes(_)
        | Command::Status(_)
        | Command::Explain(_)
        | Command::Unblock(_)
        | Command::Doctor(_)
        | Command::Forecast(_)
        | Command::Lab(_)
        | Command::Import(_)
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
        "stop" | "pause" | "cancel" | "abort" | "halt" => "suspend PLAN",
        "start" | "continue" | "unpause" | "unsuspend" => "resume PLAN",
        "check" | "lint" | "diagnose" | "validate" => "doctor",
        "fix" | "repair" => "doctor --fix",
        "why" | "blockers" => "explain NODE",
        "pdb" | "pdbs" | "poddisruptionbudgets" => "budgets",
        "new" | "apply" | "add" => "create PLAN",
        "export" | "save" | "snapshot" => "dump",
        "migrate" | "kured" => "import kured",
        "rerun" | "again" => "retry PLAN",
        "run" | "trigger" => "reboot --plan PLAN",
        "restart" | "patch" => "reboot NODE",
        "node" | "audit" | "report" | "patched" => "nodes",
        "evict" | "empty" => "drain NODE",
        "schedule" | "calendar" => "windows PLAN",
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

/// Returns the help that was asked for, in its form for a terminal.
fn arranged_help(words: &[OsString], error: &clap::Error) -> Option<clap::Error> {
    if !matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand) {
        return None;
    }
    for_terminal(words.get(1).and_then(|word| word.to_str())).try_get_matches_from(words).err()
}

/// Returns the commands for the help of one of them.
pub fn for_terminal(asked: Option<&str>) -> clap::Command {
    help::arranged(Cli::command(), asked)
}

/// Returns the help about the flags of all commands.
pub fn options() -> String {
    let mut flags = Cli::command().help_template("All commands take these flags:\n\n{options}");
    flags = flags.mut_args(|flag| flag.help_heading(None).hide_short_help(false));
    flags.render_help().to_string()
}
