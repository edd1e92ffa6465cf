//! Reads the cluster from the API server or from files.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use drainplan_model::api::words::list;
use drainplan_model::api::{DrainPlan, syntax};
use drainplan_model::cluster::Dump;
use drainplan_model::cluster::{self, Cluster, Files, Notes, ObjectKind};
use drainplan_planner::planner::Settings;
use drainplan_simulate::forecast::new_plan;
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::core::v1::Pod;
use kube::api::{Api, ListParams};
use kube::core::DeserializeGuard;

use super::folders;
use super::live::Live;
use super::plans::{self, Known};
use super::{bundle, controller_lease, dumped, kustomize, request_errors};
use crate::cli::args::{Global, Scope};
use crate::cli::terminal::output::warn;
use crate::cli::terminal::screen::Spinner;
use crate::controller::transport::connection::url_path::segment;
use crate::controller::transport::devices;

/// How to create a complete dump.
pub const DUMP: &str = "kubectl drainplan dump writes a complete file";

/// Returns warnings about kinds that the files lack although their objects refer to them. These objects may be deleted, or
/// may be missing in the dump.
pub fn missing(cluster: &Cluster) -> Vec<String> {
    let held: BTreeSet<&str> = cluster.workloads().map(|workload| workload.kind.name()).collect();
    let owners = cluster.pods().filter_map(|pod| pod.owner.as_deref());
    let owners = owners.chain(cluster.workloads().filter_map(|workload| workload.owner.as_deref()));
    let watched = ["ReplicaSet", "Deployment", "StatefulSet", "ReplicationController"];
    let absent: BTreeSet<&str> = owners
        .map(|owner| &*owner.kind)
        .filter(|kind| watched.contains(kind) && !held.contains(kind))
        .collect();
    let mut missing: Vec<String> = absent
        .iter()
        .map(|kind| format!("the files have pods of {kind}s but no {kind}: these {kind}s count as deleted"))
        .collect();
    if cluster.pods().next().is_none() {
        missing.push("the files have PDBs but no pods: the PDBs count as empty".to_owned());
    }
    missing
}

/// Returns warnings about skipped objects.
pub fn skipped(notes: &Notes) -> Vec<String> {
    let more =
        (notes.more_skipped > 0).then(|| format!("and {} more objects are skipped", notes.more_skipped));
    notes.skipped.iter().cloned().chain(more).collect()
}

/// Returns the name of a file for messages, and its text; - is the standard input.
pub fn read(path: &Path) -> anyhow::Result<(String, String)> {
    if path == Path::new("-") {
        let name = "standard input";
        return Ok((name.to_owned(), cluster::text_of(name, std::io::stdin().lock())?));
    }
    let is_archive = path.extension().is_some_and(|end| end == "gz" || end == "tgz");
    anyhow::ensure!(
        !is_archive,
        "{} is an archive: unpack it with tar -xzf, and name its folder",
        path.display()
    );
    let text = if kustomize::is_kustomization(path) {
        kustomize::render(path, "doctor")?
    } else {
        cluster::read_text(path)?
    };
    Ok((path.display().to_string(), text))
}

/// A source of objects.
pub enum Source {
    Live(Box<Live>),
    Files {
        cluster: Box<Cluster>,
        /// The DrainPlans, as JSON.
        plans: Vec<String>,
        /// What was skipped or is missing.
        warnings: Vec<String>,
        /// The kinds of objects that no command needs.
        other_kinds: Vec<String>,
        dump: Option<Box<Dump>>,
    },
}

impl Source {
    /// Connects to the cluster, or reads files that must have pods or budgets.
    pub async fn open(global: &Global) -> anyhow::Result<Self> {
        let mut source = Self::open_unchecked(global).await?;
        if let Self::Files { cluster, warnings, other_kinds, dump: None, .. } = &mut source {
            if cluster.pods().next().is_none() && cluster.budgets().next().is_none() {
                let only = if other_kinds.is_empty() {
                    String::new()
                } else {
                    format!(", only {}", other_kinds.join(", "))
                };
                anyhow::bail!("the files have no pods and no PDBs{only}; {DUMP}");
            }
            for missing in missing(cluster) {
                warn(&format!("{missing}; {DUMP}"));
                warnings.push(missing);
            }
        }
        Ok(source)
    }

    /// Connects to the cluster, or reads files with any objects.
    pub async fn open_unchecked(global: &Global) -> anyhow::Result<Self> {
        if global.from.is_empty() {
            return Ok(Self::Live(Box::new(Live::connect(global).await?)));
        }
        let mut files = Files::default();
        let mut of_folders = Notes::default();
        let paths = folders::files(&global.from, &mut of_folders)?;
        anyhow::ensure!(of_folders.skipped.is_empty(), "{}", skipped(&of_folders).join("; "));
        if let Some(command) = of_folders.unrendered.first() {
            anyhow::bail!("the files have a Helm chart: pipe the output of {command} into --from -");
        }
        let _spinner = Spinner::start("reading the files");
        let mut found = bundle::Found::default();
        for path in &paths {
            if global.from.contains(path) || kustomize::is_kustomization(path) {
                let (name, text) = read(path)?;
                files.add_text(&name, &text)?;
            } else {
                found.add(&mut files, path);
            }
        }
        let (mut cluster, notes) = files.finish();
        let mut warnings = skipped(&notes);
        let missing = found.missing_namespaces(&cluster);
        cluster.unread.objects.extend(missing.clone());
        warnings.extend(missing.into_iter().chain(found.describe()));
        for warning in &warnings {
            warn(warning);
        }
        if let Some(dump) = &notes.dump {
            dumped::introduce(dump);
        }
        Ok(Self::Files {
            cluster: Box::new(cluster),
            plans: notes.plans,
            warnings,
            other_kinds: notes.other_kinds.into_keys().collect(),
            dump: notes.dump,
        })
    }

    /// Returns the selected namespaces. The default is the context's namespace in a cluster, and everything in files.
    pub fn scope(&self, global: &Global) -> Scope {
        match (&global.namespace, global.all_namespaces, self) {
            (Some(namespace), _, _) => Scope::One(namespace.clone()),
            (None, false, Self::Live(live)) => Scope::One(live.default_namespace().to_owned()),
            (None, _, _) => Scope::All,
        }
    }

    /// Names the context, or the files.
    pub fn describe(&self, global: &Global) -> String {
        match self {
            Self::Live(live) => live.context_line().trim_end().to_owned(),
            Self::Files { .. } => list(&file_names(&global.from)),
        }
    }

    /// Returns the record of the dump among the files.
    pub fn dump(&self) -> Option<&Dump> {
        match self {
            Self::Live(_) => None,
            Self::Files { dump, .. } => dump.as_deref(),
        }
    }

    /// Whether these are files without a dump. An object that they lack may still exist.
    pub fn may_lack_objects(&self) -> bool {
        matches!(self, Self::Files { dump: None, .. })
    }

    /// Returns the time at which the objects were as they are read.
    pub fn now(&self) -> Timestamp {
        self.dump().map_or_else(Timestamp::now, |dump| dump.taken_at)
    }

    /// Fails for the dump of single namespaces.
    pub fn ensure_all_namespaces(&self) -> anyhow::Result<()> {
        anyhow::ensure!(
            self.dump().is_none_or(|dump| dump.namespaces.is_empty()),
            "this command needs all namespaces: run kubectl drainplan dump without -n"
        );
        Ok(())
    }

    /// Returns the Leases of controllers; `None` if they may not be listed.
    pub async fn leases(&self) -> Option<Vec<Lease>> {
        match self {
            Self::Live(live) => controller_lease::read(live.once()).await,
            Self::Files { dump: Some(dump), .. } => (!dump.lacks("leases")).then(|| dump.leases.clone()),
            Self::Files { dump: None, .. } => Some(Vec::new()),
        }
    }

    /// Returns the settings of the controller, or their defaults; `None` if they may not be read.
    pub async fn settings(&self) -> Option<Settings> {
        Some(Settings::of_leases(&self.leases().await?))
    }

    /// Returns the plans, or `None` if they may not be listed. A cluster without the controller has none.
    pub async fn plans(&self) -> anyhow::Result<Option<Vec<DeserializeGuard<DrainPlan>>>> {
        match self {
            Self::Live(live) => plans::list(live).await,
            Self::Files { plans, dump: Some(dump), .. } if plans.is_empty() && dump.lacks("drainplans") => {
                Ok(None)
            }
            Self::Files { plans, .. } => {
                Ok(Some(plans.iter().map(|json| serde_json::from_str(json)).collect::<Result<_, _>>()?))
            }
        }
    }

    /// Reads a cluster of which only the nodes are needed.
    pub async fn read_nodes(&self) -> anyhow::Result<Cluster> {
        match self {
            Self::Live(live) => live.read_nodes().await,
            Self::Files { cluster, .. } => Ok(Cluster::clone(cluster)),
        }
    }

    /// Returns the namespaces that have a pod with this name. A user who may not look in all of them looks in the one of the context.
    pub async fn namespaces_with_pod(&self, name: &str, scope: &Scope) -> anyhow::Result<Vec<String>> {
        let live = match self {
            Self::Live(live) => live,
            Self::Files { cluster, .. } => {
                let pods = cluster.pods().filter(|pod| *pod.name == *name && scope.contains(&pod.namespace));
                return Ok(pods.map(|pod| pod.namespace.to_string()).collect());
            }
        };
        if !syntax::is_subdomain(name) {
            return Ok(Vec::new());
        }
        let named = ListParams::default().fields(&format!("metadata.name={name}"));
        let within = async |namespace: &str| {
            Api::<Pod>::namespaced(live.once(), segment(namespace)?)
                .list_metadata(&named)
                .await
                .context("cannot list the pods")
        };
        let pods = match scope {
            Scope::One(namespace) => within(namespace).await?,
            Scope::All => match Api::<Pod>::all(live.once()).list_metadata(&named).await {
                Ok(pods) => pods,
                Err(_) => within(live.default_namespace()).await?,
            },
        };
        Ok(pods.into_iter().filter_map(|pod| pod.metadata.namespace).collect())
    }

    /// Reads the objects of the namespaces.
    pub async fn read(&self, scope: &Scope) -> anyhow::Result<Cluster> {
        match self {
            Self::Live(live) => live.read(scope).await,
            Self::Files { cluster, dump: Some(dump), .. } => {
                Ok(dumped::narrow(Cluster::clone(cluster), dump, scope))
            }
            Self::Files { cluster, .. } => Ok(Cluster::clone(cluster)),
        }
    }

    /// Reads the objects of the namespaces, and the volumes, which may tie pods to their nodes.
    pub async fn read_with_volumes(&self, scope: &Scope) -> anyhow::Result<Cluster> {
        let mut cluster = self.read(scope).await?;
        match self {
            Self::Live(live) => live.read_placement(&mut cluster).await?,
            Self::Files { cluster: whole, .. } => cluster.volumes = whole.volumes.clone(),
        }
        Ok(cluster)
    }
}

/// Returns the names of files without their folders, which mean nothing to the readers of a report.
pub fn file_names(paths: &[PathBuf]) -> Vec<String> {
    paths.iter().map(|path| path.file_name().unwrap_or(path.as_os_str()).display().to_string()).collect()
}

/// Completes the name of a node that a screen has shown without its domain.
pub fn whole_name<'a>(cluster: &'a Cluster, name: &'a str) -> anyhow::Result<&'a str> {
    super::node_names::whole(cluster.nodes().map(|node| &*node.name), name)
}

/// Reads a cluster with all that a forecast needs.
pub async fn for_forecast(source: &Source) -> anyhow::Result<Cluster> {
    source.ensure_all_namespaces()?;
    match source {
        Source::Live(live) => {
            let mut cluster = match live.read(&Scope::All).await {
                Err(error) if request_errors::is_forbidden(&error) => anyhow::bail!(
                    "a forecast simulates all namespaces, whatever -n says, and you may not read them ({}). Ask for the ClusterRole \
                     drainplan-forecast, or for a dump to use with --from",
                    error.root_cause()
                ),
                read => read?,
            };
            live.read_placement(&mut cluster).await?;
            cluster.set_devices(devices::read(&live.once()).await);
            live.read_intermediaries(&mut cluster).await;
            Ok(cluster)
        }
        Source::Files { cluster, dump, .. } => {
            if let Some(dump) = dump {
                dumped::warn_of_unread(dump, &[ObjectKind::PersistentVolume, ObjectKind::VolumeAttachment]);
            }
            Ok(Cluster::clone(cluster))
        }
    }
}

/// Reads the plans that a forecast simulates, and warns of those that it cannot.
pub async fn plans_for_forecast(source: &Source) -> anyhow::Result<Known> {
    if let Source::Files { plans, dump: None, .. } = source {
        let plans = plans.iter().map(|json| serde_json::from_str(json));
        let mut plans: Vec<DrainPlan> =
            plans.collect::<Result<_, _>>().context("--from has an invalid DrainPlan")?;
        // A manifest was never created.
        for plan in plans.iter_mut().filter(|plan| plan.metadata.uid.is_none()) {
            *plan = new_plan(plan.clone(), source.now());
        }
        return Ok(Known { plans, gaps: Vec::new() });
    }
    Ok(Known::of(source.plans().await, "the forecast ignores other plans, which may reserve these nodes"))
}
