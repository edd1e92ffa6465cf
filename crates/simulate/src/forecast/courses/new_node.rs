//! What the new nodes of a pool are like: like its newest node, in the zone of the node that they replace.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Labels, Node, Requirement, Taint, Text};
use foldhash::HashSet;
use jiff::{SignedDuration, Timestamp};

use crate::forecast::question::pool::{Pool, moving_pods, zone};
use crate::forecast::question::providers::Provider;
use crate::simulate::{Doubt, World};

/// A younger node may still lack the labels and devices that its DaemonSets add, so an older one of its kind counts instead.
const SETTLED: SignedDuration = SignedDuration::from_mins(15);
const HOSTNAME: &str = "kubernetes.io/hostname";
/// The labels whose value an upgrade can change.
const IMAGE_LABELS: [&str; 3] =
    ["eks.amazonaws.com/nodegroup-image", "kubernetes.azure.com/node-image-version", TEMPLATE_VERSION];
const INSTANCE_TYPE: &str = "node.kubernetes.io/instance-type";
/// The nodes of an EKS group with the same value of this label may each be of any of its instance types.
const TEMPLATE_VERSION: &str = "eks.amazonaws.com/sourceLaunchTemplateVersion";

/// The newest node of a pool, and what of it a person or chance may have decided.
pub struct Image<'q> {
    pub newest: &'q Node,
    /// The keys of its labels and its taints that not all nodes have, or have with a value that suits each pod.
    rare_labels: Vec<Text>,
    rare_taints: Vec<Taint>,
    /// The smallest and the largest node, if the group has several instance types.
    sizes: Option<[&'q Node; 2]>,
}

impl<'q> Image<'q> {
    /// Of nodes with the same age the smallest counts, so that their names decide nothing.
    pub fn of(cluster: &Cluster, pool: &Pool<'q>, now: Timestamp) -> Option<Self> {
        let size = |node: &Node| {
            (["cpu", "memory"].map(|name| node.allocatable.amount(name)), node.labels.iter().count())
        };
        let is_old = |node: &Node| node.created.is_none_or(|at| now.duration_since(at) >= SETTLED);
        let kind = |node: &'q Node| {
            (
                node.allocatable.amount("cpu"),
                node.labels.get(INSTANCE_TYPE),
                node.labels.get(TEMPLATE_VERSION),
            )
        };
        let known: BTreeSet<_> =
            pool.members.iter().filter(|node| is_old(node)).map(|node| kind(node)).collect();
        let is_telling = |node: &&'q Arc<Node>| is_old(node) || !known.contains(&kind(node));
        let members: Vec<&'q Arc<Node>> = pool.members.iter().copied().filter(is_telling).collect();
        let newest: &Node =
            members.iter().max_by_key(|node| (node.is_ready(), node.created, Reverse(size(node))))?;
        let new = newest.new_like(&newest.name);
        let placements = moving_pods(cluster, pool).filter_map(|(_, pod)| pod.placement.as_ref());
        let selectors =
            placements.flat_map(|of| of.terms.iter().map(|term| &term.labels).chain([&of.labels]));
        let wishes: HashSet<&Requirement> = selectors.flat_map(|selector| &selector.requirements).collect();
        let changed = Text::from("(new image)");
        let is_rare = |key: &&Text| {
            let mut values: BTreeSet<_> = members.iter().map(|node| node.labels.get(key)).collect();
            values.extend(IMAGE_LABELS.contains(&&***key).then_some(Some(&changed)));
            // No kubelet may give its node a role, so a person or another controller has.
            values.extend(key.starts_with("node-role.kubernetes.io/").then_some(None));
            let refuses_some = |wish: &&Requirement| {
                wish.key == **key
                    && !values
                        .iter()
                        .all(|value| wish.operator.holds(*value, |value| wish.values.contains(value)))
            };
            let has_own_value = is_of_zone(key) || ***key == *HOSTNAME;
            !has_own_value && values.len() > 1 && (values.contains(&None) || wishes.iter().any(refuses_some))
        };
        let is_peer = |node: &&Node| {
            Provider::of(node) == Some(Provider::Eks)
                && node.labels.get(TEMPLATE_VERSION) == newest.labels.get(TEMPLATE_VERSION)
        };
        let peers = members.iter().map(|node| &***node).filter(is_peer);
        let is_mixed =
            peers.clone().any(|node| node.labels.get(INSTANCE_TYPE) != newest.labels.get(INSTANCE_TYPE));
        let sizes = peers.clone().min_by_key(|node| size(node)).zip(peers.max_by_key(|node| size(node)));
        Some(Self {
            newest,
            sizes: if is_mixed { sizes.map(<[_; 2]>::from) } else { None },
            rare_labels: new.labels.iter().map(|(key, _)| key).filter(is_rare).cloned().collect(),
            rare_taints: new
                .taints
                .into_iter()
                .filter(|taint| members.iter().any(|it| !it.taints.contains(taint)))
                .collect(),
        })
    }

    /// Returns a new node in the zone of an old one.
    pub fn node(&self, world: &World, name: &Text, old: &Node) -> Node {
        let is_unlucky =
            !(self.rare_labels.is_empty() && self.rare_taints.is_empty() && self.sizes.is_none())
                && world.assumes(Doubt::NewNodes);
        let mut new = self.newest.new_like(name);
        match self.sizes {
            Some([smallest, _]) if is_unlucky => new.allocatable = smallest.allocatable.clone(),
            Some([_, largest]) if world.is_best_case() => new.allocatable = largest.allocatable.clone(),
            _ => {}
        }
        let in_zone = |(key, value): (&Text, &Text)| {
            let of_old = || {
                old.labels
                    .get(key)
                    .cloned()
                    .or_else(|| (**value == *zone(self.newest)).then(|| zone(old).into()))
            };
            (key.clone(), is_of_zone(key).then(of_old).flatten().unwrap_or_else(|| value.clone()))
        };
        let kept = new.labels.iter().filter(|(key, _)| !(is_unlucky && self.rare_labels.contains(key)));
        new.labels = Labels::new(kept.map(in_zone));
        new.taints.retain(|taint| is_unlucky || !self.rare_taints.contains(taint));
        new
    }
}

/// Clouds and storage drivers have labels of their own for the zone.
fn is_of_zone(key: &str) -> bool {
    key.rsplit('/').next().is_some_and(|name| name.contains("zone"))
}
