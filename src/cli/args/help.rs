//! The order of the `--help` texts, and their explanations, examples and exit statuses. clap wraps them at the width of the terminal.

/// The commands that the first help describes. It only names the others.
const FIRST: [&str; 8] = ["status", "drain", "doctor", "explain", "forecast", "unblock", "nodes", "reboot"];
/// The global flags that decide what a command reads and prints. `options` has those for the connection.
const OF_COMMANDS: [&str; 4] = ["output", "namespace", "all_namespaces", "from"];
/// The commands whose help leaves those out too. `drain` is no longer than that of kubectl.
const WITHOUT_GLOBAL_FLAGS: [&str; 1] = ["drain"];

/// Shortens the first help, and puts the examples of each command before its flags. `asked` is the command whose help is wanted.
pub fn arranged(program: clap::Command, asked: Option<&str>) -> clap::Command {
    let shown =
        program.get_subcommands().filter(|command| !command.is_hide_set()).map(clap::Command::get_name);
    let others: Vec<&str> = shown.filter(|name| !FIRST.contains(name)).collect();
    let after = format!("More commands: {}\n\n{PROGRAM}", others.join(", "));
    let shows_global = asked.is_none_or(|name| !WITHOUT_GLOBAL_FLAGS.contains(&name));
    let place = |command: clap::Command| match FIRST.iter().position(|name| *name == command.get_name()) {
        Some(place) => command.display_order(place),
        None => command.hide(true),
    };
    examples_first(program)
        .mut_args(|flag| {
            let is_shown = shows_global && OF_COMMANDS.contains(&flag.get_id().as_str());
            flag.hide(!is_shown).long_help(None)
        })
        .mut_subcommands(place)
        .after_help(after)
        .help_template("{about}\n\n{usage-heading} {usage}\n\nCommands:\n{subcommands}{after-help}")
}

/// `--help` shows the first sentence about each flag, as `-h` does. `help COMMAND` shows all.
fn examples_first(command: clap::Command) -> clap::Command {
    let template = "{about}\n\n{usage-heading} {usage}{after-help}\n\n{all-args}\n\n\
                    All about these flags: kubectl drainplan help COMMAND\n\
                    More flags, such as --context: kubectl drainplan options";
    let help = clap::Arg::new("help").short('h').long("help").action(clap::ArgAction::HelpShort).hide(true);
    command.help_template(template).disable_help_flag(true).arg(help).mut_subcommands(examples_first)
}

pub const PROGRAM: &str = "\
Examples:
  # Find the PDBs that will block the next drain. This changes nothing.
  kubectl drainplan doctor

  # Drain a node, and see what each pod waits for.
  kubectl drainplan drain worker-1 --ignore-daemonsets

  # Find out why a drain, a node upgrade or a plan is stuck.
  kubectl drainplan status

Only reboot and the commands for DrainPlans need the controller. The exit status is 1 after an error, 2 for an invalid \
command line, and 3 if something is blocked. `kubectl drainplan COMMAND --help` explains a command.";

pub const DRAIN: &str = "\
This command takes the flags of `kubectl drain`, and needs no controller. \
The nodes stay cordoned unless you add --uncordon. Ctrl-C stops the evictions.

Examples:
  # Show what a drain would do, and change nothing.
  kubectl drainplan drain worker-1 --ignore-daemonsets --dry-run

  # Drain one node, and give up after 10 minutes.
  kubectl drainplan drain worker-1 --ignore-daemonsets --timeout 10m

  # Drain all nodes with the label pool=old, two nodes at a time.
  kubectl drainplan drain -l pool=old --ignore-daemonsets --concurrency 2

The exit status is 3 if a node was not drained.";

pub const REBOOT: &str = "\
The command needs the controller and its reboot component. It shows the blockers, the impact and the expected end, \
and asks once. Then it creates a DrainPlan, and follows it. Ctrl-C leaves the plan running. \
The windows and exclusions of other plans do not apply. With -l, cordoned nodes are skipped.

Examples:
  # Reboot the nodes that wait for this plan now, with its settings.
  kubectl drainplan reboot --plan drainplan-reboot

  # Reboot two nodes, one after the other.
  kubectl drainplan reboot worker-1 worker-2

  # Reboot the workers that have installed a new kernel, two at a time.
  kubectl drainplan reboot -l pool=workers --if-required --concurrency 2

  # Only show what that would cost.
  kubectl drainplan reboot -l pool=workers --dry-run

The exit status is 3 if a node is blocked or has failed, and after Ctrl-C.";

pub const DOCTOR: &str = "\
The PodDisruptionBudget (PDB) with the worst problem is listed first. The command reads all namespaces unless \
you select one with -n. Without --fix or --restore, the command changes nothing.

Examples:
  # Check all PDBs of the cluster.
  kubectl drainplan doctor

  # Correct the PDBs of the namespace shop. The command asks first.
  kubectl drainplan doctor --fix -n shop

  # Check the manifests in a directory, without a cluster.
  kubectl drainplan doctor --from manifests/

The exit status is 3 if a PDB blocks a drain now, or will block the next drain.";

pub const BUDGETS: &str = "\
The command shows the numbers in the status of each PodDisruptionBudget (PDB). It also computes these numbers \
from the pods, so that you can see whether a status is outdated.

Examples:
  # List the PDBs of all namespaces.
  kubectl drainplan budgets -A

  # Print all details of the PDBs in the namespace shop.
  kubectl drainplan budgets -n shop -o yaml";

pub const EXPLAIN: &str = "\
The command evicts nothing. It judges a pod by the spec.pods of the DrainPlan that holds or selects its node.

Examples:
  # Explain the pods of one node.
  kubectl drainplan explain worker-1

  # Explain one pod.
  kubectl drainplan explain shop/web-0

  # Explain all pods of the namespace shop.
  kubectl drainplan explain --all -n shop";

pub const EXPLAIN_NODE: &str = "\
Examples:
  # Show which pods would block a drain of worker-1.
  kubectl drainplan explain node worker-1

  # Also find out whether an admission webhook would deny an eviction.
  kubectl drainplan explain node worker-1 --verify";

pub const EXPLAIN_POD: &str = "\
Examples:
  # Both commands explain the pod web-0 in the namespace shop.
  kubectl drainplan explain pod shop/web-0
  kubectl drainplan explain pod web-0 -n shop";

pub const STATUS: &str = "\
The first line is the verdict. The problems follow, the worst first, each with its next step. \
Times are in your time zone, which TZ can change. \
The options -n and -A do not apply, because a DrainPlan has no namespace.

Examples:
  # Check the controller and all plans, and show the drains of other programs.
  kubectl drainplan status

  # Follow the plan kernel until it has ended.
  kubectl drainplan status kernel --watch

The exit status is 3 if a pod is blocked and waiting may not help, if a plan is stalled, has failed or \
would fail, or if no controller runs it. \
With --watch, the exit status is also 3 if the plan is deleted before it has ended.";

pub const NODES: &str = "\
NEEDED says for how long a node has needed a reboot, an upgrade or a repair. NEXT is the window in which a plan \
takes the node, or what prevents that. The last maintenance is stored on each Node, so it outlives its plan. \
It is unknown if no plan has maintained the node yet.

Examples:
  # Show the kernel and the last maintenance of each worker.
  kubectl drainplan nodes -l pool=workers

  # Also show the kubelet and the last failure.
  kubectl drainplan nodes -o wide

  # Fail if a node has waited for its maintenance for two weeks.
  kubectl drainplan nodes --overdue 14d

  # Save the state of all nodes for an audit.
  kubectl drainplan nodes -o json > nodes.json";

pub const FORECAST: &str = "\
The command changes nothing: it runs the upgrade or the plan on a simulated copy of the cluster. It names the \
PodDisruptionBudgets (PDBs) that block or cost the most time. For an upgrade, -n shows and counts only the problems of one namespace.

Examples for the upgrade by EKS, GKE, AKS or Karpenter:
  # Predict the next upgrade of each node pool.
  kubectl drainplan forecast

  # Check a plan of Terraform, and write a report for the teams.
  terraform show -json tfplan | kubectl drainplan forecast --pools - -o markdown > report.md

  # Answer for one team, and leave out the accepted findings.
  kubectl drainplan forecast -n shop --ignore accepted.yaml

  # Try another strategy for the pools of GKE.
  kubectl drainplan forecast --provider gke --strategy blue-green

Examples for a DrainPlan:
  # Predict a reboot of all workers, if each reboot takes 3 minutes.
  kubectl drainplan forecast -l pool=workers --wait-for Reboot --maintenance 3m

  # Predict how the existing plan kernel would go with a changed PDB.
  kubectl drainplan forecast kernel --with pdb.yaml

  # Write a web page with a timeline, for example for a change request.
  kubectl drainplan forecast -f plan.yaml -o html > forecast.html

The exit status is 0 only if the worst case succeeds too. It is 3 if the upgrade or the plan fails, may fail, loses data, \
deletes pods or leaves nodes, and if something that matters could not be read.";

pub const LAB: &str = "\
The command changes nothing: the page works on a simulated copy of the cluster. Only a browser on this machine \
can open the page. The options -o, -n and -A do not apply.

Examples:
  # Experiment with a copy of the current cluster.
  kubectl drainplan lab

  # Experiment with the output of `kubectl drainplan dump`.
  kubectl drainplan lab --from dump.json";

pub const DUMP: &str = "\
The command changes nothing, and prints JSON. A dump has only the fields that drainplan reads: names and labels, but no \
environment variables, commands or arguments of containers. The command names the kinds that you may not list.

Examples:
  # Save all namespaces.
  kubectl drainplan dump > dump.json

  # Examine the dump on any machine.
  kubectl drainplan doctor --from dump.json

  # Save one namespace. That is enough for doctor, budgets and explain.
  kubectl drainplan dump -n shop > shop.json";

pub const CREATE: &str = "\
`kubectl drainplan forecast` takes the same flags for the plan, and predicts how long the plan will take. \
The options -n and -A do not apply.

Examples:
  # Only print a plan that drains each worker and waits for its reboot.
  kubectl drainplan create kernel -l pool=workers --wait-for Reboot --set maxFailedNodes=1 --dry-run -o yaml

  # Drain two nodes and leave them cordoned. Give up at the first failure.
  kubectl drainplan create retire --nodes worker-1,worker-2 --then KeepCordoned --set maxFailedNodes=0";

pub const RETRY: &str = "\
The new plan copies the spec of the old plan. Use --set to change a field.

Examples:
  # Create the plan kernel-retry for the failed nodes of the plan kernel.
  kubectl drainplan retry kernel

  # Do not wait for the next window.
  kubectl drainplan retry kernel --now

  # Include the nodes that were never started, and give each node 30 minutes.
  kubectl drainplan retry kernel --unstarted --set timeouts.node=30m";

pub const LIST: &str = "\
Examples:
  # Show one line for each plan.
  kubectl drainplan list";

pub const SUSPEND: &str = "\
The command sets spec.suspend to true. The plan evicts no pod and orders no maintenance, but a reboot that has \
begun goes on. A node that reaches its deadline during the suspension is Pending again, and has not failed.

Examples:
  # Suspend the plan kernel, until you resume it.
  kubectl drainplan suspend kernel";

pub const RESUME: &str = "\
Examples:
  # Let the plan kernel start nodes and evict pods again.
  kubectl drainplan resume kernel

  # Go on although maintained nodes are unhealthy, or were rolled back.
  kubectl drainplan resume kernel --accept";

pub const WINDOWS: &str = "\
With -f, the command needs no cluster.

Examples:
  # List the next five windows of the plan weekly-reboots.
  kubectl drainplan windows weekly-reboots

  # List the first three windows of the year 2027.
  kubectl drainplan windows -f plan.yaml --at 2027-01-01T00:00:00Z --next 3";

pub const UNBLOCK: &str = "\
Run this command while somebody else drains nodes: a provider, Karpenter or `kubectl drain`. It needs no controller. \
It hands a blocked pod from its ReplicaSet to its Deployment, so that a replacement starts and the PDB allows the eviction. \
Where no eviction can succeed, it has the ReplicaSet delete the old pod. \
It changes no node, workload or PDB. It runs until Ctrl-C, and then hands its pods back.

Examples:
  # List the workloads that it would help, and those that stay blocked.
  kubectl drainplan unblock --dry-run

  # Help in all namespaces until Ctrl-C. The command asks first.
  kubectl drainplan unblock

  # Also restart StatefulSets, one pod at a time, in the namespaces that allow it.
  kubectl drainplan unblock --restart

  # Help one team on the nodes of one pool.
  kubectl drainplan unblock -n shop -l pool=workers --yes

With --dry-run, the exit status is 3 if a workload stays blocked.";

pub const CLEAN_NODES: &str = "\
Run this command after you have deleted all plans and uninstalled drainplan. It refuses to run earlier. \
It also hands all moved pods back to their ReplicaSets. \
It uncordons no node, because a cordoned machine may be broken or about to reboot.

Examples:
  # Remove what drainplan has left on the nodes. The command asks first.
  kubectl drainplan clean-nodes";

pub const IMPORT: &str = "\
The command changes nothing, and prints no secret. Comments in the values name each setting that differs, is lost, or \
deletes data. The steps for the move go to the standard error.

Examples:
  # Find kured in any namespace, and save the values.
  kubectl drainplan import kured > from-kured.yaml

  # Print a HelmRelease for Flux. For Argo CD, write --for argocd.
  kubectl drainplan import kured --for flux --registry ghcr.io/OWNER > drainplan.yaml

  # Read a HelmRelease, an Application, values or manifests from git.
  kubectl drainplan import kured --from apps/kured/ > from-kured.yaml";

pub const CRD: &str = "\
The output is always YAML. The global options do not apply.

Examples:
  # Install or update the CustomResourceDefinition.
  kubectl drainplan crd | kubectl apply --server-side --force-conflicts -f -";

pub const COMPLETION: &str = "\
Examples:
  # Set up completion for kubectl. The directory must be on your PATH.
  kubectl drainplan completion kubectl > ~/.local/bin/kubectl_complete-drainplan
  chmod +x ~/.local/bin/kubectl_complete-drainplan

  # Set up completion for `kubectl-drainplan` in the current bash session.
  source <(kubectl-drainplan completion bash)";

pub const VERSION: &str = "\
Examples:
  # Show which build of drainplan the cluster runs.
  kubectl drainplan version";

pub const OPTIONS: &str = "\
Examples:
  # List the flags that select a cluster and a user.
  kubectl drainplan options";
