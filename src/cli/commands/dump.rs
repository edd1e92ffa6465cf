//! `kubectl drainplan dump`: writes what the other commands read, for `--from`.
//!
//! The output is one JSON value that the last line closes. So no command can read the output of a dump that has failed.

use std::io::{BufWriter, IsTerminal as _, Write};

use anyhow::Context as _;
use drainplan_explain::budget::only_scale_tells;
use drainplan_model::api::visible_json;
use drainplan_model::cluster::{Cluster, ObjectEvent, ObjectKind, WireObject};
use drainplan_model::cluster::{Dump, DumpedKind, Need};
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::{Lease, LeaseSpec};
use k8s_openapi::api::core::v1::Namespace;
use kube::Api;
use kube::core::ObjectMeta;
use serde_json::{Value, json};

use crate::cli::args::Global;
use crate::cli::read::live::Live;
use crate::cli::read::object_fields::text;
use crate::cli::read::pages::Pages;
use crate::cli::read::{controller_lease, request_errors};
use crate::cli::terminal::output::{Outcome, warn};
use crate::cli::terminal::screen::Spinner;
use crate::controller::VERSION;
use crate::controller::transport::connection::url_path::segment;

const UNWRITABLE: &str = "cannot write the dump";

pub async fn run(global: &Global) -> anyhow::Result<Outcome> {
    let live = Live::connect(global).await?;
    let namespace =
        global.namespace.as_deref().map(segment).transpose().context("cannot read the namespace")?;
    // A user who may not read the namespace can still dump it.
    if let Some(name) = namespace
        && let Ok(None) = Api::<Namespace>::all(live.once()).get_metadata_opt(name).await
    {
        anyhow::bail!("there is no namespace {name}; kubectl get namespaces lists them");
    }
    let mut writer = Writer {
        live: &live,
        namespace,
        out: BufWriter::new(std::io::stdout()),
        scaled: Cluster::new(),
        dump: Dump {
            written_by: VERSION.to_owned(),
            namespaces: global.namespace.iter().cloned().collect(),
            ..Dump::default()
        },
    };
    let spinner = (!std::io::stdout().is_terminal()).then(|| Spinner::start("dumping the cluster"));
    let written = writer.all().await;
    drop(spinner);
    written.context("the dump has failed")?;
    if let Some(missing) = writer.dump.missing_kinds() {
        warn(&missing);
    }
    Ok(Outcome::success(String::new()))
}

/// A dump in progress.
struct Writer<'l, W> {
    live: &'l Live,
    namespace: Option<&'l str>,
    out: W,
    /// The budgets, and the pods of custom resources. They tell which scales to read.
    scaled: Cluster,
    dump: Dump,
}

impl<W: Write> Writer<'_, W> {
    async fn all(&mut self) -> anyhow::Result<()> {
        writeln!(self.out, r#"{{"apiVersion":"v1","kind":"List","items":["#).context(UNWRITABLE)?;
        for kind in DumpedKind::all() {
            self.list(&kind).await?;
        }
        self.complete_record().await;
        let mut record = json!({"apiVersion": Dump::API_VERSION, "kind": Dump::KIND});
        json_patch::merge(&mut record, &serde_json::to_value(&self.dump)?);
        writeln!(self.out, "{}\n]}}", visible_json(&record.to_string())).context(UNWRITABLE)?;
        self.out.flush().context(UNWRITABLE)
    }

    /// Writes all objects of a kind, or records that the API server gives none of them.
    async fn list(&mut self, kind: &DumpedKind) -> anyhow::Result<()> {
        let server = self.live.server();
        let explained = |error| request_errors::listing(kind.plural, server, error);
        let is_optional =
            kind.need == Need::Optional || (kind.need == Need::ForAllNamespaces && self.namespace.is_some());
        let mut pages = Pages::of(self.live.reader(), kind, self.namespace);
        let mut page = match pages.next().await {
            // The cluster does not have this kind.
            Err(kube::Error::Api(status)) if is_optional && status.code == 404 => None,
            Err(kube::Error::Api(status)) if is_optional && status.code != 401 => {
                self.lack(kind.plural, &format!("{} ({})", status.message, status.code));
                None
            }
            page => page.map_err(explained)?,
        };
        while let Some(items) = page {
            for item in items {
                let object =
                    kind.reduce(item.get()).with_context(|| format!("cannot read {}", kind.plural))?;
                self.write(kind, &object)?;
            }
            page = pages.next().await.map_err(explained)?;
        }
        Ok(())
    }

    fn write(&mut self, kind: &DumpedKind, object: &Value) -> anyhow::Result<()> {
        let json = object.to_string();
        match ObjectKind::of(&kind.api_version, kind.kind) {
            Some(ObjectKind::Pod) if !has_custom_owner(object) => {}
            Some(kind @ (ObjectKind::Pod | ObjectKind::PodDisruptionBudget)) => {
                self.scaled.observe(ObjectEvent::Applied(WireObject::decode(kind, &json)));
            }
            _ => {}
        }
        writeln!(self.out, "{},", visible_json(&json)).context(UNWRITABLE)
    }

    fn lack(&mut self, plural: &str, why: &str) {
        self.dump.unread.insert(plural.to_owned(), format!("the dump could not list {plural}: {why}"));
    }

    /// Reads what is no list of objects.
    async fn complete_record(&mut self) {
        self.live.read_scales(&mut self.scaled).await;
        let owners = self.scaled.pods().filter_map(|pod| pod.owner.as_deref());
        self.dump.scales = owners
            .filter_map(|owner| Some((owner.uid.clone(), self.scaled.scale(&owner.uid)?.clone())))
            .collect();
        self.dump.server_version = self.live.read_version().await;
        match controller_lease::read(self.live.reader()).await {
            Some(leases) => self.dump.leases = leases.into_iter().map(read_fields).collect(),
            None => self.lack("leases", "the API server has not given them"),
        }
        self.dump.taken_at = Timestamp::now();
    }
}

fn has_custom_owner(pod: &Value) -> bool {
    let owners = pod.pointer("/metadata/ownerReferences").and_then(Value::as_array);
    owners
        .into_iter()
        .flatten()
        .any(|owner| only_scale_tells(text(owner, "/apiVersion"), text(owner, "/kind")))
}

/// Returns the fields of a Lease that commands read.
fn read_fields(lease: Lease) -> Lease {
    let ObjectMeta { namespace, name, mut annotations, .. } = lease.metadata;
    if let Some(annotations) = &mut annotations {
        annotations.retain(|key, _| key.starts_with("drainplan.dev/"));
    }
    let LeaseSpec { renew_time, lease_duration_seconds, .. } = lease.spec.unwrap_or_default();
    Lease {
        metadata: ObjectMeta { namespace, name, annotations, ..ObjectMeta::default() },
        spec: Some(LeaseSpec { renew_time, lease_duration_seconds, ..LeaseSpec::default() }),
    }
}
