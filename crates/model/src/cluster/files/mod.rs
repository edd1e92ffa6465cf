//! The one reader of files for all commands. It takes what kubectl takes: YAML documents, JSON, and lists in either.
//!
//! | file | content |
//! | --- | --- |
//! | `text.rs` | from bytes to text |
//! | `documents.rs` | from text to JSON documents |
//! | `objects.rs` | from documents to objects |
//! | `nulls.rs` | keys without a value |
//! | `validation.rs` `mistyped.rs` | which objects are refused |
//! | `flaw.rs` `error.rs` | why, and where in the file |
//! | `custom_resources.rs` | the scales of custom resources |
//! | `webhooks.rs` | the pods that serve webhooks |

mod custom_resources;
mod documents;
mod error;
mod flaw;
mod mistyped;
mod nulls;
mod objects;
#[cfg(test)]
mod tests;
mod text;
mod validation;
mod webhooks;

use std::collections::{BTreeMap, BTreeSet};

use custom_resources::CustomResources;
pub use documents::yaml_documents;
use documents::{Document, Documents};
pub use error::FileError;
use flaw::Flaw;
use mistyped::mistyped;
use objects::{NO_OBJECT, Object, is_object};
use serde_json::Value;
use serde_json::value::RawValue;
pub use text::{read_text, text_of};
use webhooks::Webhooks;

use super::wire::DeviceObjects;
use super::{
    Autoscaler, Cluster, Devices, Dump, DumpedKind, Intermediaries, LoadBalancer, NodeClaim, NodePool,
    ObjectEvent, ObjectKind, PodKey, Quota, RevisionService, Text, Unread, WireObject,
};
use crate::api::{DrainPlan, IntOrPercent};

/// How many skipped objects are named.
const MAX_NAMED: usize = 20;

/// Collects the objects of files into a [`Cluster`].
#[derive(Debug)]
pub struct Files {
    cluster: Cluster,
    custom: CustomResources,
    devices: DeviceObjects,
    intermediaries: Intermediaries,
    webhooks: Webhooks,
    notes: Notes,
    /// The file and the uid of each budget, by namespace and name.
    budgets: BTreeMap<(String, String), (String, Option<String>)>,
    /// The kinds of all objects.
    kinds: BTreeSet<String>,
}

/// What the files contain beside the objects of the [`Cluster`].
#[derive(Debug, Default, PartialEq)]
pub struct Notes {
    /// How many objects of other kinds there are, by kind.
    pub other_kinds: BTreeMap<String, usize>,
    /// The first objects that cannot be read or look mistyped: file, object and reason.
    pub skipped: Vec<String>,
    /// How many more such objects there are.
    pub more_skipped: usize,
    /// Whether the caller refuses a file with such objects, instead of skipping them.
    pub refuses: bool,
    /// Folders that only their own tool can render, each as the command for that, such as `helm template shop`.
    pub unrendered: Vec<String>,
    /// The DrainPlans, as JSON.
    pub plans: Vec<String>,
    /// Present if `kubectl drainplan dump` has written a file.
    pub dump: Option<Box<Dump>>,
}

/// An object of a file, as it is written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Manifest {
    pub object: Value,
    pub file: String,
    /// The number of its document in the file.
    pub document: usize,
}

/// Which objects are read as manifests.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Accept {
    /// Those that the API server would accept.
    Valid,
    All,
}

impl Notes {
    /// Notes what cannot be read. Only the first messages are written.
    pub fn skip(&mut self, message: impl FnOnce() -> String) {
        if self.skipped.len() < MAX_NAMED {
            self.skipped.push(message());
        } else {
            self.more_skipped += 1;
        }
    }

    fn skip_object(&mut self, object: &Object<'_>, flaw: &Flaw) {
        let verb = if self.refuses { "refused" } else { "skipped" };
        self.skip(|| format!("{} is {verb}: {flaw}", object.describe(&flaw.field)));
    }
}

impl Default for Files {
    fn default() -> Self {
        Self {
            cluster: Cluster::without_budget_index(),
            custom: CustomResources::default(),
            devices: DeviceObjects::default(),
            intermediaries: Intermediaries::default(),
            webhooks: Webhooks::default(),
            notes: Notes::default(),
            budgets: BTreeMap::new(),
            kinds: BTreeSet::new(),
        }
    }
}

impl Files {
    /// Adds the objects of a text; `file` is its name in messages. Objects that cannot be read are skipped and noted.
    ///
    /// # Errors
    /// The text is neither YAML nor JSON, or it contains something other than objects.
    pub fn add_text(&mut self, file: &str, text: &str) -> Result<(), FileError> {
        for document in Documents::of(file, text) {
            let document = document?;
            if !is_object(&document.json) {
                let file = file.to_owned();
                let problem = NO_OBJECT.to_owned();
                return Err(FileError::Syntax { file, document: document.number, problem });
            }
            self.add_document(file, &document);
        }
        Ok(())
    }

    /// Adds the objects of a file that was found in a folder, such as a support bundle. It may have them in a bare list, or have none.
    /// Returns whether it has content that is no Kubernetes object. What cannot be read is skipped and noted.
    pub fn add_found(&mut self, file: &str, text: &str) -> bool {
        let mut is_foreign = false;
        for document in Documents::of(file, text) {
            let Ok(document) = document.map_err(|error| self.notes.skip(|| error.to_string())) else {
                continue;
            };
            let items = serde_json::from_str::<Vec<&RawValue>>(&document.json).ok().map(|items| {
                items
                    .into_iter()
                    .map(|item| Document { written: "", json: item.get().into(), ..document })
                    .collect::<Vec<_>>()
            });
            for part in items.as_deref().unwrap_or(std::slice::from_ref(&document)) {
                objects::each(file, part, &mut |object, flaw| match flaw
                    .or_else(|| self.add_object(object).err())
                {
                    Some(_) if object.is_foreign() => {
                        is_foreign |= !matches!(object.json.trim(), "null" | "{}");
                    }
                    Some(flaw) => self.notes.skip_object(object, &flaw),
                    None => {}
                });
            }
        }
        is_foreign
    }

    /// Returns the notes so far, for what the caller has skipped itself.
    pub fn notes(&mut self) -> &mut Notes {
        &mut self.notes
    }

    /// Adds one object of a document, as JSON. If it cannot be read, it is skipped and noted.
    pub fn add_object_of(&mut self, file: &str, document: usize, json: &str) {
        self.add_document(file, &Document { number: document, line: 1, written: "", json: json.into() });
    }

    /// Returns the cluster that the files describe.
    #[must_use]
    pub fn finish(self) -> (Cluster, Notes) {
        let Self { mut cluster, custom, mut devices, mut intermediaries, webhooks, notes, kinds, .. } = self;
        cluster.index_budgets();
        for kind in ObjectKind::ALL {
            cluster.observe(ObjectEvent::ListCompleted(kind));
        }
        custom.record_scales(&mut cluster);
        let absent = DumpedKind::all().into_iter().filter(|kind| !kinds.contains(kind.kind));
        cluster.unread = Unread {
            kinds: notes.dump.iter().flat_map(|dump| dump.unread.keys()).cloned().collect(),
            objects: notes.skipped.clone(),
            absent_from_files: notes.dump.is_none().then(|| absent.map(|kind| kind.plural).collect()),
        };
        // Without the claims, each device would seem to be free.
        let has_devices = !cluster.unread.lacks("resourceslices") && !cluster.unread.lacks("resourceclaims");
        cluster.set_devices(if has_devices { devices.count() } else { Devices::default() });
        (intermediaries.webhooks, intermediaries.admission.webhooks) = webhooks.finish();
        cluster.set_intermediaries(intermediaries);
        if let Some(dump) = &notes.dump {
            cluster.server_version.clone_from(&dump.server_version);
            for (owner, scale) in &dump.scales {
                cluster.record_scale(owner.clone(), scale.clone());
            }
        } else {
            cluster.mark_owners_incomplete();
        }
        if cluster.node_count() == 0 || (notes.dump.is_none() && lacks_nodes(&cluster)) {
            cluster.mark_nodes_incomplete();
        }
        (cluster, notes)
    }

    fn add_document(&mut self, file: &str, document: &Document<'_>) {
        objects::each(file, document, &mut |object, flaw| {
            if let Some(flaw) = flaw.or_else(|| self.add_object(object).err()) {
                self.notes.skip_object(object, &flaw);
            }
        });
    }

    fn add_object(&mut self, object: &Object<'_>) -> Result<(), Flaw> {
        let Object { api_version, kind, json, .. } = object;
        if !self.kinds.contains(*kind) {
            self.kinds.insert((*kind).to_owned());
        }
        if let Some(decoded) = decode(object)? {
            let flaw = unreadable(object, &decoded);
            self.note_budget(object);
            // The cluster lists unreadable objects, as it does for an API server.
            self.cluster.observe(ObjectEvent::Applied(decoded));
            return flaw;
        }
        self.webhooks.add(kind, json);
        self.add_intermediary(object)?;
        if *kind == "DrainPlan" && api_version.starts_with("drainplan.dev/") {
            self.notes.plans.push(object.value()?.to_string());
        } else if (*api_version, *kind) == (Dump::API_VERSION, Dump::KIND) {
            let dump = serde_json::from_str(json);
            let dump: Dump = dump.map_err(|error| Flaw::of_decoder("", json, &error.to_string()))?;
            match &mut self.notes.dump {
                Some(earlier) => {
                    let overlaps = earlier.namespaces.is_empty() || dump.namespaces.is_empty();
                    earlier.add(dump);
                    if overlaps {
                        self.notes.skip(|| {
                            format!(
                                "{} is a second dump, perhaps of another cluster; name only one",
                                object.file
                            )
                        });
                    }
                }
                None => self.notes.dump = Some(Box::new(dump)),
            }
        } else if *api_version == DeviceObjects::API_VERSION && DeviceObjects::KINDS.contains(kind) {
            self.devices.apply(kind, &object.value()?);
        } else if (*api_version, *kind) == ("v1", "Service")
            && let Some(balancer) = serde_json::from_str(json).ok().and_then(|it| LoadBalancer::of(&it))
        {
            self.intermediaries.load_balancers.push(balancer);
        } else if !self
            .custom
            .add(api_version, kind, json)
            .map_err(|error| Flaw::of_decoder("", json, &error))?
        {
            *self.notes.other_kinds.entry((*kind).to_owned()).or_default() += 1;
        }
        Ok(())
    }

    fn add_intermediary(&mut self, object: &Object<'_>) -> Result<(), Flaw> {
        let known = &mut self.intermediaries;
        let is_of_karpenter = object.api_version.starts_with(NodeClaim::GROUP);
        match object.kind {
            kind if Autoscaler::is_kind(kind) => {
                known.autoscalers.extend(Autoscaler::of_json(&object.value()?));
            }
            NodeClaim::KIND if is_of_karpenter => known.node_claims.extend(NodeClaim::of(&object.value()?)),
            NodePool::KIND if is_of_karpenter => known.node_pools.extend(NodePool::of(&object.value()?)),
            "Service" => {
                let service = serde_json::from_str(&object.json).ok();
                known.revision_services.extend(service.as_ref().and_then(RevisionService::of));
            }
            "ResourceQuota" => known.admission.quotas.extend(Quota::of(&object.value()?)),
            "PersistentVolumeClaim"
                if object.value()?.pointer("/metadata/deletionTimestamp").is_some_and(Value::is_string) =>
            {
                let objects::Metadata { namespace, name, .. } = &object.metadata;
                let [namespace, name] =
                    [namespace, name].map(|text| text.as_deref().unwrap_or_default().into());
                known.admission.deleted_claims.insert(PodKey { namespace, name });
            }
            _ => {}
        }
        Ok(())
    }

    /// Notes when a budget replaces another one with its name, as that of another cluster would.
    fn note_budget(&mut self, object: &Object<'_>) {
        if object.kind != ObjectKind::PodDisruptionBudget.name() {
            return;
        }
        let objects::Metadata { namespace, name, uid, .. } = object.metadata.clone();
        let key = (namespace.unwrap_or_default(), name.unwrap_or_default());
        if let Some((file, earlier)) = self.budgets.insert(key, (object.file.to_owned(), uid.clone()))
            && (uid.is_none() || uid != earlier)
        {
            self.notes
                .skip(|| format!("{} replaces the budget with this name in {file}", object.describe(&[])));
        }
    }
}

/// Checks an object, and decodes it if a [`Cluster`] has such objects.
fn decode(object: &Object<'_>) -> Result<Option<WireObject>, Flaw> {
    validation::check(object)?;
    let Some(kind) = ObjectKind::of(object.api_version, object.kind) else {
        let problem = mistyped(object.api_version, object.kind, object.has_items);
        return problem.map_or(Ok(None), |problem| Err(Flaw::at("", problem)));
    };
    if object.metadata.name.as_ref().is_none_or(String::is_empty) {
        return Err(Flaw::at("", "it has no metadata.name; add it"));
    }
    Ok(Some(WireObject::decode(kind, &object.json)))
}

fn unreadable(object: &Object<'_>, decoded: &WireObject) -> Result<(), Flaw> {
    decoded.decode_error().map_or(Ok(()), |message| Err(Flaw::of_decoder("", &object.json, message)))
}

/// Returns the objects of a text, and notes those that cannot be read. Documents that are no Kubernetes objects are left out:
/// folders with manifests have other files too.
pub fn manifests(file: &str, text: &str, accept: Accept, notes: &mut Notes) -> Vec<Manifest> {
    read_objects(file, text, notes, |object| {
        if accept == Accept::Valid {
            validate(object)?;
        }
        Ok(Manifest { object: object.value()?, file: file.to_owned(), document: object.document.number })
    })
}

/// Returns the objects of a text that are valid after `adapt` has changed them, each with the result of `adapt`.
pub fn adapted_manifests<T>(
    file: &str,
    text: &str,
    notes: &mut Notes,
    adapt: impl Fn(&mut Value) -> T,
) -> Vec<(Manifest, T)> {
    read_objects(file, text, notes, |object| {
        let mut value = object.value()?;
        let result = adapt(&mut value);
        validate(&object.with_value(&value))?;
        Ok((Manifest { object: value, file: file.to_owned(), document: object.document.number }, result))
    })
}

fn validate(object: &Object<'_>) -> Result<(), Flaw> {
    decode(object)?.map_or(Ok(()), |decoded| unreadable(object, &decoded))
}

fn read_objects<T>(
    file: &str,
    text: &str,
    notes: &mut Notes,
    read: impl Fn(&Object<'_>) -> Result<T, Flaw>,
) -> Vec<T> {
    let mut manifests = Vec::new();
    for document in Documents::of(file, text) {
        match document {
            Ok(document) => objects::each(file, &document, &mut |object, flaw| match flaw
                .map_or_else(|| read(object), Err)
            {
                Ok(manifest) => manifests.push(manifest),
                Err(_) if object.is_foreign() => {}
                Err(flaw) => notes.skip_object(object, &flaw),
            }),
            Err(error) => notes.skip(|| error.to_string()),
        }
    }
    manifests
}

/// Returns the only DrainPlan of a text; `file` is its name in messages. Other objects are ignored.
///
/// # Errors
/// The text cannot be read, has no DrainPlan or several, or an invalid one. `kubectl apply` refuses unknown fields too.
pub fn only_plan(file: &str, text: &str) -> Result<DrainPlan, FileError> {
    let mut files = Files::default();
    files.add_text(file, text)?;
    let file = file.to_owned();
    match files.notes.plans.as_slice() {
        [json] => {
            let documents = Documents::of(&file, text).flatten();
            if let Some(problem) =
                documents.filter(|it| it.json.contains("\"DrainPlan\"")).find_map(|it| it.duplicate_key())
            {
                return Err(FileError::InvalidPlan { file, problem: serde::de::Error::custom(problem) });
            }
            let mut fields = Vec::new();
            let mut note = |path: serde_ignored::Path<'_>| {
                let path = path.to_string().replace(".?", "");
                if path.starts_with("spec.") {
                    fields.push(path);
                }
            };
            match serde_ignored::deserialize(&mut serde_json::Deserializer::from_str(json), &mut note) {
                Ok(plan) if fields.is_empty() => match wrong_amount(&plan) {
                    Some(problem) => {
                        Err(FileError::InvalidPlan { file, problem: serde::de::Error::custom(problem) })
                    }
                    None => Ok(plan),
                },
                Ok(_) => Err(FileError::UnknownFields { file, fields }),
                Err(problem) => {
                    // The position in the error is one in the JSON that the file was converted to.
                    let Flaw { field, problem } = Flaw::of_decoder("", json, &problem.to_string());
                    let has_own_lines = text.contains('\n') && !text.contains("\n---");
                    let line = if has_own_lines { flaw::line_of(text, &field) } else { None };
                    let line = line.map_or_default(|line| format!("line {line}, "));
                    // A rule about several fields names them itself.
                    let place =
                        if field.is_empty() { String::new() } else { format!("{line}{}: ", field.join(".")) };
                    let problem = serde::de::Error::custom(format!("{place}{problem}"));
                    Err(FileError::InvalidPlan { file, problem })
                }
            }
        }
        [] => Err(FileError::NoPlan { file }),
        several => Err(FileError::SeveralPlans { file, count: several.len() }),
    }
}

/// Names a number of nodes that the API server would refuse. Its type takes any text.
fn wrong_amount(DrainPlan { spec, .. }: &DrainPlan) -> Option<String> {
    let pace = spec.pace.as_ref();
    let amounts = [
        ("pace.maxConcurrentNodes", pace.and_then(|pace| pace.max_concurrent_nodes.as_ref())),
        ("pace.maxUnhealthyNodes", pace.and_then(|pace| pace.max_unhealthy_nodes.as_ref())),
        ("nodes.maxSignalled", spec.nodes.max_signalled.as_ref()),
        ("maxFailedNodes", spec.max_failed_nodes.as_ref()),
    ];
    let is_valid = |amount: &IntOrPercent| match amount {
        IntOrPercent::Int(number) => *number >= 0,
        IntOrPercent::Percent(text) => text.parse().as_ref() == Ok(amount),
    };
    let (field, _) =
        amounts.into_iter().find(|(_, amount)| amount.is_some_and(|amount| !is_valid(amount)))?;
    Some(format!(
        "spec.{field} must be a number of nodes, such as 2, or a percentage up to 100%, such as 25%"
    ))
}

/// Whether the files lack nodes that pods run on. Terminating and finished pods may outlive their node.
fn lacks_nodes(cluster: &Cluster) -> bool {
    let unknown = |name: &Text| cluster.node(name).is_none();
    let mut staying = cluster.pods().filter(|pod| !pod.terminating() && !pod.finished());
    staying.any(|pod| pod.node.as_ref().is_some_and(unknown))
}
