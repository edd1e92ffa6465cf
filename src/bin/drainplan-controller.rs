//! The program `drainplan-controller`.

use std::io::IsTerminal as _;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Context as _;
use clap::builder::NonEmptyStringValueParser;
use clap::{ArgAction, Parser, Subcommand, ValueEnum};
use drainplan::controller::connection::Access;
use drainplan::controller::error_text::sentence;
use drainplan::controller::lease::Identity;
use drainplan::controller::log::{VisibleFields, VisibleJson};
use drainplan::controller::reboot_agent::{self, RebootAgent};
use drainplan::controller::{self, ChatFormat, HookOptions, NodeMessages, NotifyOptions, OwnPod, evaluator};
use drainplan_model::api::{DurationOrZero, IntOrPercent, syntax};
use drainplan_model::cluster::Selector;
use tracing::instrument::WithSubscriber as _;
use tracing::subscriber::NoSubscriber;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::filter::LevelFilter;

const EXAMPLES: &str = "\
Examples:
  # Run in a pod, and let all plans together cordon at most 10% of the nodes.
  drainplan-controller --listen '[::]:8080' --max-cordoned-nodes 10%

  # Drain nothing, and send a chat message when the drain of another program is stuck.
  drainplan-controller --read-only --notify-url-file webhook-url.txt --cluster-name production";

const REBOOT_AGENT_EXAMPLES: &str = "\
Examples:
  # Run the agent for worker-1. The directory /shared is mounted from that machine.
  drainplan-controller reboot-agent --node worker-1 --directory /shared";

const TEST_CHAT_EXAMPLES: &str = "\
Examples:
  # Send the message from the pod of the controller.
  kubectl exec -n drainplan-system deployment/drainplan-controller -- /drainplan-controller test-chat";

/// Run the controller that drains Kubernetes nodes as DrainPlans describe.
///
/// If you give a flag twice, the controller uses the last value.
#[derive(Parser)]
#[command(
    name = "drainplan-controller",
    version,
    args_conflicts_with_subcommands = true,
    args_override_self = true,
    after_help = EXAMPLES
)]
struct Arguments {
    #[command(subcommand)]
    role: Option<Role>,
    /// The kubeconfig file. Default: $KUBECONFIG, ~/.kube/config, or the pod's service account
    #[arg(long, value_name = "FILE", global = true)]
    kubeconfig: Option<PathBuf>,
    /// The context of the kubeconfig. Default: its current context
    #[arg(long, value_name = "NAME", global = true)]
    context: Option<String>,
    /// Serve /livez, /readyz and /metrics on this address.
    ///
    /// In a pod, use [::]:8080, so that the kubelet and Prometheus can connect.
    ///
    /// That value covers all IPv6 and IPv4 addresses, and also works without IPv6. 0.0.0.0:8080 covers only IPv4.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:8080")]
    listen: SocketAddr,
    /// The namespace of the Lease for leader election. Only one replica, the leader, drains nodes
    #[arg(long, value_name = "NAMESPACE", env = "POD_NAMESPACE", default_value = "drainplan-system", value_parser = namespace)]
    lease_namespace: String,
    /// The name of the Lease for leader election
    #[arg(long, value_name = "NAME", default_value = "drainplan-controller", value_parser = object_name)]
    lease_name: String,
    /// The name of this replica in the Lease. Default: --pod-name, or the name of the host.
    ///
    /// Each replica needs its own name. The controller adds a random part to the name, to detect duplicates.
    ///
    /// A replica exits with an error when it detects another process with its name.
    ///
    /// After a crash, a restarted replica waits 15 s until its old Lease has expired.
    ///
    /// If you set --pod-name and do not set --identity, the replica waits only 4 s.
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    identity: Option<String>,
    /// The name of the pod that this replica runs in.
    ///
    /// When a plan drains the node of this pod, the plan evicts this pod last.
    ///
    /// If another replica is Ready on another node, that replica takes over and evicts this pod.
    #[arg(long, value_name = "NAME", env = "POD_NAME", value_parser = object_name)]
    pod_name: Option<String>,
    /// The namespace of the pod that this replica runs in. Default: --lease-namespace
    #[arg(long, value_name = "NAMESPACE", env = "POD_NAMESPACE", value_parser = namespace)]
    pod_namespace: Option<String>,
    /// Maximum number of nodes that all plans together keep cordoned: a number, or a percentage of all nodes.
    ///
    /// A percentage is rounded down, but allows at least 1 node: 10% of 25 nodes is 2 nodes. 100% means no limit.
    ///
    /// A node that a plan has left cordoned counts toward the limit until somebody uncordons the node.
    #[arg(long, value_name = "NODES", default_value = "100%", value_parser = cordoned_nodes)]
    max_cordoned_nodes: IntOrPercent,
    /// Maximum number of requests per second to the API server. A short burst may have twice as many requests.
    ///
    /// An eviction needs one or two requests. Watches and requests for the Lease do not count toward the limit.
    #[arg(long, value_name = "REQUESTS", default_value_t = 300, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    kube_api_qps: u32,
    /// How often to create a new Event on a PodDisruptionBudget (PDB) that would block the next drain.
    ///
    /// In between, the controller renews the Event so that it does not expire. PDBs get these Events even without a plan.
    ///
    /// 0s switches off these Events, the Events that announce a run to the teams, and the metrics drainplan_blocked_nodes,
    /// drainplan_budget_problems and drainplan_budget_held_nodes.
    #[arg(long, value_name = "DURATION", default_value = "24h")]
    budget_events: DurationOrZero,
    /// Report what blocks the drains of other programs, such as kubectl drain, Karpenter or a cloud provider.
    ///
    /// The reports are Events, metrics and chat messages. --explain-other-drains=false switches the reports off.
    #[arg(long, value_name = "BOOL", default_value_t = true, num_args = 0..=1, require_equals = true, default_missing_value = "true", action = ArgAction::Set)]
    explain_other_drains: bool,
    /// Start replacements first in the drains of other programs, in the namespaces with these labels, such as team=shop. * means all namespaces.
    ///
    /// The controller then does at all times what kubectl drainplan unblock does. It needs the component manifests/components/surge.
    #[arg(long, value_name = "SELECTOR", value_parser = namespaces, conflicts_with = "read_only")]
    unblock_namespaces: Option<Selector>,
    /// Report an error if nodes need a reboot, and no repeating plan for reboots exists.
    ///
    /// If you reboot only by hand, write --require-reboot-plan=false.
    #[arg(long, value_name = "BOOL", default_value_t = true, num_args = 0..=1, require_equals = true, default_missing_value = "true", action = ArgAction::Set)]
    require_reboot_plan: bool,
    /// Do not run DrainPlans. Only report the drains of other programs, and PodDisruptionBudgets that would block a drain.
    ///
    /// The controller then writes only Events and its Lease. It needs no RBAC right to evict a pod or to change a node.
    #[arg(long)]
    read_only: bool,
    /// The URL of Prometheus, for the queries in spec.checks. Example: `http://prometheus.monitoring:9090`
    ///
    /// The URL may have a path prefix and query parameters. The controller sends these parameters with each query.
    #[arg(long, value_name = "URL")]
    prometheus_url: Option<String>,
    /// A PEM file with the certificate authority (CA) of Prometheus. Default: the public CAs
    #[arg(long, value_name = "FILE", requires = "prometheus_url")]
    prometheus_ca_file: Option<PathBuf>,
    /// A file with a bearer token for Prometheus. The controller reads the file for each query
    #[arg(long, value_name = "FILE", requires = "prometheus_url")]
    prometheus_token_file: Option<PathBuf>,
    /// A file with the user name for basic authentication with Prometheus. The controller reads the file for each query
    #[arg(long, value_name = "FILE", requires = "prometheus_url")]
    prometheus_username_file: Option<PathBuf>,
    /// A file with the password for basic authentication with Prometheus. The controller reads the file for each query
    #[arg(long, value_name = "FILE", requires = "prometheus_url")]
    prometheus_password_file: Option<PathBuf>,
    /// The tenant of Mimir or Cortex. The controller sends this name in the header X-Scope-OrgID
    #[arg(long, value_name = "NAME", requires = "prometheus_url", value_parser = NonEmptyStringValueParser::new())]
    prometheus_tenant: Option<String>,
    /// The namespace for the Jobs of spec.jobs and for their CronJob templates. Without this flag, no plan can run a Job
    #[arg(long, value_name = "NAMESPACE", value_parser = namespace)]
    jobs_namespace: Option<String>,
    #[command(flatten)]
    chat: Chat,
    #[command(flatten)]
    node_messages: NodeMessages,
    /// The format of log lines
    #[arg(long, value_enum, default_value_t = LogFormat::Text, global = true)]
    log_format: LogFormat,
    /// The log filter, for example info or drainplan=debug
    #[arg(
        long,
        value_name = "FILTER",
        env = "RUST_LOG",
        global = true,
        default_value = "info,kube_client=off,kube_runtime=off"
    )]
    log: String,
}

#[derive(clap::Args)]
struct Chat {
    /// A file with the URL of the webhook of a chat, or with a URL of shoutrrr such as `discord://TOKEN@ID`.
    ///
    /// The controller sends a message when a plan starts, is blocked, stalls, fails or completes.
    ///
    /// The controller also sends a message when the drain of another program is stuck.
    #[arg(long, value_name = "FILE")]
    notify_url_file: Option<PathBuf>,
    /// The name of the cluster in chat messages
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    cluster_name: Option<String>,
    /// The format of chat messages. Default: the host of the URL decides, and an unknown host gets slack
    #[arg(long, value_name = "FORMAT")]
    notify_format: Option<ChatFormat>,
    /// A PEM file with the certificate authority (CA) of the chat. Default: the public CAs
    #[arg(long, value_name = "FILE")]
    notify_ca_file: Option<PathBuf>,
}

impl From<Chat> for NotifyOptions {
    fn from(chat: Chat) -> Self {
        Self {
            url_file: chat.notify_url_file,
            cluster_name: chat.cluster_name,
            format: chat.notify_format,
            ca_file: chat.notify_ca_file,
            nodes: NodeMessages::default(),
        }
    }
}

#[derive(Subcommand)]
enum Role {
    /// Label a node when its machine needs a reboot, and request the reboot when a plan has drained the node.
    ///
    /// The DaemonSet of manifests/components/reboot runs this command on each node.
    #[command(after_help = REBOOT_AGENT_EXAMPLES)]
    RebootAgent {
        /// The name of the node
        #[arg(long, value_name = "NAME", env = "NODE_NAME", value_parser = object_name)]
        node: String,
        /// The directory that the agent shares with the machine.
        ///
        /// The file `required` exists there while the machine needs a reboot. The agent creates the files `reboot` and `agent`.
        #[arg(long, value_name = "DIRECTORY")]
        directory: PathBuf,
    },
    /// Look at the machine of a node and reboot it, for the agent. The same DaemonSet runs these commands.
    #[cfg(target_os = "linux")]
    #[command(subcommand)]
    Machine(reboot_agent::machine::Task),
    /// Send a test message to the chat. Without --notify-url-file, use the flags of the controller in this container.
    #[command(after_help = TEST_CHAT_EXAMPLES)]
    TestChat(Chat),
    /// Hand all pods back to their ReplicaSets. A Job of the chart runs this command after the uninstall.
    #[command(hide = true)]
    HandBack,
    /// Apply the plan of the Helm chart. A Job of the chart runs this command.
    #[command(hide = true)]
    ApplyPlan {
        /// The plan, in JSON
        plan: String,
        /// The ClusterRole that owns the plan
        #[arg(long, value_name = "NAME", value_parser = object_name)]
        owner: Option<String>,
    },
}

#[derive(Clone, Copy, ValueEnum)]
enum LogFormat {
    Text,
    Json,
}

fn main() -> ExitCode {
    // An evaluator has little memory, so it starts no runtime with threads.
    let is_evaluator = std::env::args_os().nth(1).is_some_and(|first| first == evaluator::ARGUMENT);
    let result =
        if is_evaluator { evaluator::serve().map(|()| ExitCode::SUCCESS) } else { start(Arguments::parse()) };
    // Not returned from `main`, which would print a backtrace with RUST_BACKTRACE=1.
    match result {
        Ok(code) => code,
        Err(error) => {
            eprintln!("drainplan-controller: {}", sentence(&error));
            ExitCode::FAILURE
        }
    }
}

fn start(arguments: Arguments) -> anyhow::Result<ExitCode> {
    start_log(&arguments)?;
    #[cfg(target_os = "linux")]
    if let Some(Role::Machine(task)) = &arguments.role {
        return task.run();
    }
    run(arguments).map(|()| ExitCode::SUCCESS)
}

/// Limit of open files. A higher one slows down credential plugins that close every possible file.
const MAX_OPEN_FILES: u64 = 65_536;

#[tokio::main]
async fn run(arguments: Arguments) -> anyhow::Result<()> {
    // Containers often start with a limit of 1,024 open files, although more are allowed.
    if let Err(error) = rlimit::increase_nofile_limit(MAX_OPEN_FILES) {
        tracing::warn!(%error, "cannot raise the limit of open files");
    }
    let access = Access {
        kubeconfig: arguments.kubeconfig.clone(),
        context: arguments.context.clone(),
        ..Access::default()
    };
    match arguments.role {
        Some(Role::RebootAgent { node, directory }) => {
            return Box::pin(reboot_agent::run(RebootAgent { access, node, directory })).await;
        }
        Some(Role::HandBack) => {
            let target = access.target().await?;
            return Box::pin(controller::command::unblock::hand_back_all(&target, "drainplan-controller"))
                .await;
        }
        Some(Role::TestChat(chat)) => return test_chat(chat).await,
        Some(Role::ApplyPlan { plan, owner }) => {
            return Box::pin(controller::chart_plan::apply(&access, &plan, owner.as_deref())).await;
        }
        _ => {}
    }
    let options = controller::Options {
        access,
        listen: arguments.listen,
        identity: identity(&arguments),
        own_pod: own_pod(&arguments),
        lease_namespace: arguments.lease_namespace,
        lease_name: arguments.lease_name,
        max_cordoned_nodes: arguments.max_cordoned_nodes,
        budget_events: arguments.budget_events.value().unsigned_abs(),
        explains_other_drains: arguments.explain_other_drains,
        unblocked_namespaces: arguments.unblock_namespaces,
        requires_reboot_plan: arguments.require_reboot_plan && !arguments.read_only,
        is_read_only: arguments.read_only,
        kube_api_qps: arguments.kube_api_qps,
        notify: NotifyOptions { nodes: arguments.node_messages, ..arguments.chat.into() },
        outside: HookOptions {
            prometheus_url: arguments.prometheus_url,
            prometheus_ca_file: arguments.prometheus_ca_file,
            prometheus_token_file: arguments.prometheus_token_file,
            prometheus_username_file: arguments.prometheus_username_file,
            prometheus_password_file: arguments.prometheus_password_file,
            prometheus_tenant: arguments.prometheus_tenant,
            jobs_namespace: arguments.jobs_namespace,
        },
    };
    Box::pin(controller::run(options)).await
}

fn namespaces(text: &str) -> Result<Selector, String> {
    match text.trim() {
        "*" => Ok(Selector::default()),
        "" => Err("write * for all namespaces, or labels such as team=shop".to_owned()),
        labels => drainplan::cli::selector(labels),
    }
}

async fn test_chat(mut chat: Chat) -> anyhow::Result<()> {
    let mut nodes = NodeMessages::default();
    if chat.notify_url_file.is_none() {
        // In its container the controller is the first process.
        let command = std::fs::read_to_string("/proc/1/cmdline").unwrap_or_default();
        if let Ok(controller) = Arguments::try_parse_from(command.split_terminator('\0')) {
            chat = Chat {
                notify_url_file: controller.chat.notify_url_file,
                cluster_name: chat.cluster_name.or(controller.chat.cluster_name),
                notify_format: chat.notify_format.or(controller.chat.notify_format),
                notify_ca_file: chat.notify_ca_file.or(controller.chat.notify_ca_file),
            };
            nodes = controller.node_messages;
        }
    }
    // The log of a library could show the address.
    NotifyOptions { nodes, ..chat.into() }.send_test().with_subscriber(NoSubscriber::default()).await?;
    println!("The webhook has accepted the message. Check that your chat shows it.");
    Ok(())
}

fn identity(arguments: &Arguments) -> Identity {
    match (&arguments.identity, &arguments.pod_name) {
        (Some(name), _) => Identity::named(name),
        (None, Some(pod)) => Identity::of_pod(pod),
        (None, None) => Identity::of_host(&host_name()),
    }
}

fn own_pod(arguments: &Arguments) -> Option<OwnPod> {
    let name = arguments.pod_name.clone()?;
    let namespace = arguments.pod_namespace.as_ref().unwrap_or(&arguments.lease_namespace).clone();
    Some(OwnPod { namespace, name })
}

fn namespace(name: &str) -> Result<String, &'static str> {
    const RULE: &str = "a namespace has up to 63 lowercase letters, digits and dashes, with a letter or digit at both ends; example: drainplan-system";
    syntax::is_dns_label(name).then(|| name.to_owned()).ok_or(RULE)
}

fn object_name(name: &str) -> Result<String, &'static str> {
    const RULE: &str = "a name has up to 253 lowercase letters, digits, dashes and dots, with a letter or digit at both ends; example: drainplan-controller";
    syntax::is_subdomain(name).then(|| name.to_owned()).ok_or(RULE)
}

fn cordoned_nodes(text: &str) -> Result<IntOrPercent, String> {
    if text.trim_end_matches('%').parse() == Ok(0) {
        return Err("must be above zero; to stop a plan, set spec.suspend: true".to_owned());
    }
    text.parse()
}

fn host_name() -> String {
    let name = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap_or_default();
    if name.trim().is_empty() { "drainplan".to_owned() } else { name.trim().to_owned() }
}

fn start_log(arguments: &Arguments) -> anyhow::Result<()> {
    // The filter would take any other word for a target, and log nothing.
    let is_valid = |part: &&str| part.contains('=') || part.trim().parse::<LevelFilter>().is_ok();
    if let Some(word) = arguments.log.split(',').find(|part| !is_valid(part)) {
        anyhow::bail!(
            "--log: {word:?} is not a level: write error, warn, info, debug or trace, or drainplan=debug"
        );
    }
    let filter = EnvFilter::try_new(&arguments.log)
        .with_context(|| format!("{:?} is not a log filter; example: info", arguments.log))?;
    // If nobody reads the log any more, the report of that would fail, too, and end the task that listens for signals.
    let log = tracing_subscriber::fmt()
        .log_internal_errors(false)
        .with_env_filter(filter)
        .with_writer(std::io::stderr)
        .with_ansi(std::io::stderr().is_terminal());
    match arguments.log_format {
        LogFormat::Text => log.fmt_fields(VisibleFields).init(),
        LogFormat::Json => log.json().with_writer(|| VisibleJson).init(),
    }
    Ok(())
}
