//! Splits manifests that define the same objects several times, such as `prod/` and `staging/`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::ensure;
use drainplan_model::cluster::{Manifest, Notes};

use crate::cli::read::manifests::{self, has_pods};
use crate::cli::read::object_fields::kind;
use crate::cli::read::object_fields::text;

/// How many objects all environments may have together. Shared objects count for each of them.
const MAX_OBJECTS: usize = 500_000;

/// Objects that can be in one cluster.
pub struct Environment<'m> {
    /// The words of its paths that tell it from the others, such as `prod`; empty if there is only one.
    pub name: String,
    pub manifests: Vec<&'m Manifest>,
}

/// Returns the environments. Each has the files with its name in their path, and those that have the name of none.
pub fn split<'m>(manifests: &'m [Manifest], notes: &mut Notes) -> anyhow::Result<Vec<Environment<'m>>> {
    let mut open = vec![Environment { name: String::new(), manifests: without_repeats(manifests, notes) }];
    let mut done = Vec::new();
    let mut objects = 0;
    while let Some(environment) = open.pop() {
        let mut roots = roots(&environment.manifests);
        let mut by_name = by_name(&environment.manifests, &roots);
        if by_name.keys().filter(|name| !name.is_empty()).count() == 1 {
            // The words are the same, so the paths have to be the names.
            for (root, name) in &mut roots {
                *name = root.display().to_string();
            }
            by_name = self::by_name(&environment.manifests, &roots);
        }
        let shared = by_name.remove("").unwrap_or_default();
        if by_name.len() < 2 {
            done.push(environment);
            continue;
        }
        for (name, own) in by_name.into_iter().rev() {
            objects += shared.len() + own.len();
            ensure!(objects <= MAX_OBJECTS, "the files have too many environments; check them one by one");
            let name =
                if environment.name.is_empty() { name } else { format!("{}/{name}", environment.name) };
            open.push(Environment { name, manifests: [&shared[..], &own].concat() });
        }
    }
    note_lost_autoscalers(&done, notes);
    Ok(done)
}

/// Groups objects by the name of their environment. Shared ones have the empty name.
fn by_name<'m>(
    manifests: &[&'m Manifest],
    roots: &BTreeMap<PathBuf, String>,
) -> BTreeMap<String, Vec<&'m Manifest>> {
    let outermost = |path: &Path| path.ancestors().filter_map(|path| roots.get(path)).last();
    let names: BTreeSet<&String> = roots.keys().filter_map(|root| outermost(root)).collect();
    let files = || manifests.iter().map(|manifest| Path::new(&manifest.file));
    let common =
        files().next().and_then(|first| files().map(|file| common_length(first, file)).min()).unwrap_or(0);
    let mut by_name: BTreeMap<String, Vec<&Manifest>> = BTreeMap::new();
    for of_file in manifests.chunk_by(|one, two| one.file == two.file) {
        let Some(file) = of_file.first().map(|first| Path::new(&first.file)) else { continue };
        // `hpa-prod.yaml` belongs to `prod`, although no other file defines its objects.
        let below: PathBuf = file.components().skip(common).collect();
        let mut named = words(&below).into_iter().filter_map(|word| names.get(&word).copied());
        let name = outermost(file).or_else(|| named.next());
        by_name.entry(name.cloned().unwrap_or_default()).or_default().extend(of_file);
    }
    by_name
}

fn words(path: &Path) -> Vec<String> {
    let path = path.to_string_lossy();
    path.split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

fn common_length(one: &Path, two: &Path) -> usize {
    one.components().zip(two.components()).take_while(|(one, two)| one == two).count()
}

/// Notes autoscalers whose workload is only in other environments. They decide about its replicas in one of those.
fn note_lost_autoscalers(environments: &[Environment<'_>], notes: &mut Notes) {
    let mut all = BTreeSet::new();
    let mut is_found = BTreeMap::new();
    for Environment { manifests, .. } in environments {
        let workloads =
            manifests.iter().filter(|of| has_pods(&of.object)).map(|of| manifests::name(&of.object));
        let workloads: BTreeSet<_> = workloads.collect();
        for (file, target) in
            manifests.iter().filter_map(|of| Some((&of.file, manifests::scaled(&of.object)?.0)))
        {
            let is_here = workloads.contains(&target);
            *is_found.entry((file, target)).or_insert(false) |= is_here;
        }
        all.extend(workloads);
    }
    for ((file, (_, kind, name)), _) in
        is_found.iter().filter(|((_, target), found)| !**found && all.contains(target))
    {
        notes.skip(|| format!("{file} scales {kind} {name} in an environment that is unknown; check it together with its workload"));
    }
}

/// Returns kind, namespace and name of an object that decides about budgets.
fn identity(manifest: &Manifest) -> Option<[&str; 4]> {
    let object = &manifest.object;
    let counts = has_pods(object)
        || matches!(kind(object), "PodDisruptionBudget" | "Pod" | "HorizontalPodAutoscaler" | "ScaledObject");
    let (group, _) = text(object, "/apiVersion").split_once('/').unwrap_or_default();
    counts.then(|| [group, kind(object), text(object, "/metadata/namespace"), text(object, "/metadata/name")])
}

/// Leaves out objects that another dump has too, and those that their own file defines once more. As with kubectl, the last counts.
fn without_repeats<'m>(manifests: &'m [Manifest], notes: &mut Notes) -> Vec<&'m Manifest> {
    let mut seen: BTreeMap<_, &Manifest> = BTreeMap::new();
    let mut kept: Vec<&Manifest> = manifests.iter().rev().collect();
    kept.retain(|manifest| {
        let Some(identity @ [_, kind, namespace, name]) = identity(manifest) else { return true };
        let uid = text(&manifest.object, "/metadata/uid");
        let place = if uid.is_empty() { Path::new(&manifest.file) } else { Path::new(uid) };
        let later = *seen.entry((identity, place)).or_insert(manifest);
        if uid.is_empty() && later.object != manifest.object {
            notes.skip(|| {
                let file = &manifest.file;
                let first = manifest.document;
                let second = later.document;
                format!("{file} defines {kind} {namespace}/{name} twice (documents {first} and {second}); only the last is checked")
            });
        }
        std::ptr::eq(later, *manifest)
    });
    kept.reverse();
    kept
}

/// Returns where the paths of files part that define the same object, with the words in which they differ there.
fn roots(manifests: &[&Manifest]) -> BTreeMap<PathBuf, String> {
    let mut first: BTreeMap<_, &Path> = BTreeMap::new();
    let mut roots = BTreeMap::new();
    for (identity, file) in manifests.iter().filter_map(|of| Some((identity(of)?, Path::new(&of.file)))) {
        let other = *first.entry(identity).or_insert(file);
        if other == file {
            continue;
        }
        let root = |path: &Path| path.components().take(common_length(file, other) + 1).collect::<PathBuf>();
        let last = |root: &Path| words(Path::new(root.file_name().unwrap_or_default()));
        for (own, sibling) in [(root(file), root(other)), (root(other), root(file))] {
            let mut different = last(&own);
            let same = last(&sibling);
            different.retain(|word| !same.contains(word));
            let name = if different.is_empty() { own.display().to_string() } else { different.join("-") };
            roots.entry(own).or_insert(name);
        }
    }
    roots
}
