//! `kubectl drainplan explain`.

use std::collections::BTreeMap;
use std::sync::Arc;

use anyhow::Context as _;
use drainplan_explain::explain::{Explainer, Judgement, PodLoss, Wait};
use drainplan_explain::memory::Memory;
use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, Loss, Outlook, PodPolicy, Problem, Reason, Unbudgeted, compose,
};
use drainplan_model::cluster::{BudgetKey, Claim, Cluster, DrainSign, Node, Pod, PodKey};
use drainplan_planner::planner::{Settings, selects};

use crate::cli::args::{Explain, Format, Global, Scope, Which};
use crate::cli::read::plans::{self, Known};
use crate::cli::read::source::{Source, whole_name};
use crate::cli::show::explain_report::ExplainReport;
use crate::cli::show::plan_problems;
use crate::cli::show::problems::Pen;
use crate::cli::show::{explain_causes, explain_table, headline};
use crate::cli::steps::try_evictions;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};

pub async fn run(global: &Global, arguments: &Explain) -> anyhow::Result<Outcome> {
    let source = Source::open(global).await?;
    let mut selection = Selection::of(global, arguments, &source).await?;
    let cluster = source.read_with_volumes(&selection.scope()).await?;
    if let Selection::Node(name, _) = &mut selection {
        *name = whole_name(&cluster, name)?.to_owned();
    }
    let mut memory = Memory::default();
    let pods = selection.pods(&cluster)?;
    let mut verified = BTreeMap::new();
    if arguments.verify {
        let Source::Live(live) = &source else { anyhow::bail!("--verify needs a cluster: remove --from") };
        verified = try_evictions::all(live, &pods, &mut memory).await?;
    }
    // Plans only refine the answer.
    let Known { plans, gaps } =
        Known::of(source.plans().await, "the pods are judged without the rules of a plan");
    let knows_plans = gaps.is_empty() && (plans.is_empty() || cluster.node_count() > 0);
    let settings =
        if plans.is_empty() { Settings::default() } else { source.settings().await.unwrap_or_default() };
    let policies: BTreeMap<_, _> = cluster
        .nodes()
        .filter_map(|node| Some((&node.name, plan_of(&plans, node)?.spec.pod_policy())))
        .collect();
    let mut report = ExplainReport::judged_by(
        &cluster,
        &memory,
        &pods,
        verified,
        source.now(),
        &settings,
        |explainer, pod| {
            if let Some(policy) = pod.node.as_ref().and_then(|node| policies.get(node)) {
                return explainer.judge_with_node(pod, policy);
            }
            let mut judgement = without_plan(&cluster, explainer, pod, knows_plans);
            judgement.wait.iter_mut().for_each(|wait| explainer.offer_help(pod, wait));
            judgement
        },
    );
    let exit = if report.is_blocked() { Exit::Blocked } else { Exit::Success };
    let layout = &Layout::new(global).at(source.now());
    report.flags = layout.flags.clone();
    if let Selection::Node(name, _) = &selection {
        report.problems.extend(about_node(&plans, name).cloned());
    }
    let names = cluster.nodes().map(|node| &*node.name);
    let pen = &Pen { layout, wording: headline::with_windows(layout.wording(), &plans).with_nodes(names) };
    let is_one = matches!(&selection, Selection::Pod(key) if cluster.pod(key).is_some());
    Outcome::of(global.output, &report, exit, || {
        let pods = if is_one || global.output == Format::Wide {
            explain_table::text(&report, is_one, layout)
        } else {
            explain_causes::text(&report, pen)
        };
        pen.all(&report.problems) + &pods
    })
}

/// Returns the worst that a plan says about the node itself.
fn about_node<'p>(plans: &'p [DrainPlan], node: &str) -> Option<&'p Problem> {
    let statuses = plans.iter().filter(|plan| !plan.has_ended()).filter_map(|plan| plan.status.as_ref());
    let own =
        statuses.flat_map(DrainPlanStatus::problems).filter(|it| it.is_on(node) && it.pod_reason().is_none());
    own.min_by_key(|problem| problem.severity)
}

/// Returns the plan that holds a node. Otherwise it is one that will drain the node, the blocked ones first, unless another program does.
fn plan_of<'p>(plans: &'p [DrainPlan], node: &Node) -> Option<&'p DrainPlan> {
    if let Some(claim) = Claim::on(node) {
        return plans.iter().find(|plan| plan.metadata.uid.as_deref() == Some(claim.uid));
    }
    if DrainSign::on(node).is_some() {
        return None;
    }
    let coming = plans.iter().filter(|plan| !plan.has_ended() && selects(&plan.spec.nodes, node));
    coming.min_by_key(|plan| !plan_problems::is_blocked(plan))
}

/// Judges a pod for a drain with unknown flags. A budget blocks each of them, so it says more than an emptyDir.
fn without_plan(cluster: &Cluster, explainer: &Explainer<'_>, pod: &Pod, knows_plans: bool) -> Judgement {
    let judgement = explainer
        .judge_with_node(pod, &PodPolicy { unbudgeted: Some(Unbudgeted::AllAtOnce), ..PodPolicy::default() });
    let is_by_flag = |wait: &Wait| match wait.reason {
        Reason::AwaitingCompletion => cluster.job_that_fails_with(pod).is_some(),
        reason => matches!(reason, Reason::LocalData | Reason::Unmanaged),
    };
    if !judgement.wait.as_ref().is_some_and(is_by_flag) {
        return judgement;
    }
    let command = PodPolicy { is_command: true, ..PodPolicy::default() };
    let with_flags = PodPolicy::allowing(&[Loss::EmptyDir, Loss::NodeData, Loss::Unmanaged]);
    let forced = explainer.judge_with_node(pod, &PodPolicy { is_command: true, ..with_flags });
    let is_held = forced
        .wait
        .as_ref()
        .is_some_and(|wait| wait.reason.is_about_budgets() && wait.outlook != Outlook::WillClear);
    if is_held {
        return forced;
    }
    let mut judgement = explainer.judge(pod, &command);
    if let Some(wait) =
        judgement.wait.as_mut().filter(|wait| matches!(wait.reason, Reason::LocalData | Reason::Unmanaged))
    {
        let losses: Vec<Loss> = judgement.refused.iter().map(PodLoss::kind).collect();
        wait.remedy = format!("{} (in a DrainPlan: a rule with allow: {losses:?})", wait.remedy);
        if !knows_plans {
            wait.outlook = Outlook::MayClear;
            wait.message = compose!(
                "{} The DrainPlans for its node could not be read, and one of them may evict this pod.",
                wait.message
            );
        }
    }
    judgement
}

/// The pods to explain.
pub enum Selection {
    All(Scope),
    Node(String, Scope),
    Pod(PodKey),
}

impl Selection {
    async fn of(global: &Global, arguments: &Explain, source: &Source) -> anyhow::Result<Self> {
        let scope = global.namespace.clone().map_or(Scope::All, Scope::One);
        match &arguments.which {
            Some(Which::Node { name }) => Ok(Self::Node(name.clone(), scope)),
            Some(Which::Pod { name }) => {
                let (namespace, name) = match (name.split_once('/'), source.scope(global)) {
                    (Some((namespace, name)), _) => (namespace.to_owned(), name),
                    (None, Scope::One(namespace)) => (namespace, name.as_str()),
                    (None, Scope::All) => {
                        anyhow::bail!(
                            "the namespace of the pod is missing: write NAMESPACE/NAME, or add -n NAMESPACE"
                        )
                    }
                };
                Ok(Self::Pod(PodKey { namespace: namespace.into(), name: name.into() }))
            }
            None => match &arguments.name {
                Some(name) => Self::named(global, name, scope, source).await,
                None => Ok(Self::All(scope)),
            },
        }
    }

    /// Finds the node with this name, or else the pod.
    async fn named(global: &Global, name: &str, scope: Scope, source: &Source) -> anyhow::Result<Self> {
        // A user who may not list nodes can still mean a pod.
        let nodes = source.read_nodes().await.unwrap_or_default();
        if nodes.node(whole_name(&nodes, name)?).is_some() {
            return Ok(Self::Node(name.to_owned(), scope));
        }
        let mut namespaces = source.namespaces_with_pod(name, &scope).await?;
        match (namespaces.pop(), namespaces.is_empty()) {
            (Some(namespace), true) => {
                Ok(Self::Pod(PodKey { namespace: namespace.into(), name: name.into() }))
            }
            (Some(namespace), false) => {
                anyhow::bail!("several namespaces have a pod {name}: write one, as in {namespace}/{name}")
            }
            (None, _) => {
                let all = source.plans().await.ok().flatten().unwrap_or_default();
                let hint = plans::hint_for_name(all.iter().filter_map(|it| it.0.as_ref().ok()), name, global);
                anyhow::bail!("there is no node and no pod {name}{hint}")
            }
        }
    }

    /// Returns the namespaces to read. Budgets select pods of their own namespace only.
    fn scope(&self) -> Scope {
        match self {
            Self::All(scope) | Self::Node(_, scope) => scope.clone(),
            Self::Pod(key) => Scope::One(key.namespace.to_string()),
        }
    }

    /// Returns the pods, by namespace and name.
    pub fn pods(&self, cluster: &Cluster) -> anyhow::Result<Vec<Arc<Pod>>> {
        match self {
            Self::All(scope) => {
                let mut pods: Vec<_> =
                    cluster.pods().filter(|pod| scope.contains(&pod.namespace)).cloned().collect();
                pods.sort_by_key(|pod| pod.key());
                Ok(pods)
            }
            Self::Node(name, scope) => {
                let pods: Vec<_> =
                    cluster.pods_on(name).filter(|pod| scope.contains(&pod.namespace)).cloned().collect();
                if pods.is_empty() && cluster.node(name).is_none() {
                    // A user who selects a namespace may have no permission to list nodes.
                    anyhow::bail!(match scope {
                        Scope::All => format!("there is no node {name}; kubectl get nodes lists the nodes"),
                        Scope::One(namespace) => format!(
                            "namespace {namespace} has no pod on node {name}, and that node does not exist or cannot be read; \
                             kubectl get pods -n {namespace} -o wide lists the pods with their nodes"
                        ),
                    });
                }
                Ok(pods)
            }
            Self::Pod(key) if let Some(pod) = cluster.pod(key) => Ok(vec![Arc::clone(pod)]),
            // The column BLOCKED ON names a PDB in the same form as a pod.
            Self::Pod(PodKey { namespace, name }) => {
                let key = BudgetKey { namespace: namespace.clone(), name: name.clone() };
                let budget = cluster.budget(&key).with_context(|| {
                    format!(
                        "there is no pod {namespace}/{name}; kubectl get pods -n {namespace} lists the pods"
                    )
                })?;
                Ok(cluster.pods_selected_by(budget).cloned().collect())
            }
        }
    }
}
