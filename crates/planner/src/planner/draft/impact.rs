//! What a run costs even if it succeeds.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::Problem;
use drainplan_model::cluster::Text;

use crate::planner::messages::impact::{self, Outage};

/// The objects that suffer, by what happens to them.
#[derive(Debug, Clone, Default)]
pub struct Impact {
    outages: BTreeMap<String, Outage>,
    /// Whether the pods of some node do not fit on the others. Only then does [`Outage::LittleRoom`] count.
    pub lacks_room: bool,
    pub lost_work: BTreeSet<String>,
    pub load_balancers: BTreeSet<String>,
    pub unchecked_systems: BTreeSet<String>,
    pub sharing_members: BTreeSet<String>,
    pub awaiting_new_nodes: BTreeSet<String>,
    pub preempted: BTreeSet<String>,
    pub not_recreated: BTreeSet<String>,
    pub leaving_data: BTreeSet<String>,
    /// The workloads whose emptyDir volumes are deleted, with the mount paths.
    pub deleted_data: BTreeMap<String, BTreeSet<Text>>,
    /// The workloads whose pods are restarted, with what that costs.
    pub restarted: BTreeMap<String, String>,
    /// The workloads whose pods are deleted at the deadline of their node.
    pub deleted: BTreeSet<String>,
}

impl Impact {
    /// Adds the outage of a workload. The most certain cause stays.
    pub fn insert_outage(&mut self, workload: String, why: Outage) {
        let known = self.outages.entry(workload).or_insert(why);
        *known = why.min(*known);
    }

    /// Adds the impact of another node.
    pub fn add(&mut self, other: Self) {
        for (workload, why) in other.outages {
            self.insert_outage(workload, why);
        }
        self.lacks_room |= other.lacks_room;
        self.lost_work.extend(other.lost_work);
        self.load_balancers.extend(other.load_balancers);
        self.unchecked_systems.extend(other.unchecked_systems);
        self.sharing_members.extend(other.sharing_members);
        self.awaiting_new_nodes.extend(other.awaiting_new_nodes);
        self.preempted.extend(other.preempted);
        self.not_recreated.extend(other.not_recreated);
        self.leaving_data.extend(other.leaving_data);
        self.restarted.extend(other.restarted);
        self.deleted.extend(other.deleted);
        for (workload, paths) in other.deleted_data {
            self.deleted_data.entry(workload).or_default().extend(paths);
        }
    }

    /// Returns one problem for each kind and remedy, with all its objects.
    pub fn problems(&self) -> Vec<Problem> {
        let mut outages = self.outages.clone();
        outages.retain(|_, why| self.lacks_room || *why != Outage::LittleRoom);
        let any = |names: &BTreeSet<String>| (!names.is_empty()).then(|| names.iter().cloned().collect());
        let worst = [
            any(&self.leaving_data).map(impact::data_left_behind),
            any(&self.unchecked_systems).map(impact::checks_missing),
            any(&self.not_recreated).map(impact::pods_not_recreated),
        ];
        let others = [
            any(&self.deleted).map(impact::pods_deleted),
            impact::pods_restarted(&self.restarted),
            impact::data_deleted(&self.deleted_data),
            any(&self.preempted).map(impact::pods_preempted),
            any(&self.lost_work).map(impact::work_lost),
            any(&self.load_balancers).map(impact::load_balancer_targets),
            any(&self.sharing_members).map(impact::members_share_node),
            any(&self.awaiting_new_nodes).map(impact::needs_new_nodes),
        ];
        let outages = impact::workloads_down(&outages);
        worst.into_iter().flatten().chain(outages).chain(others.into_iter().flatten()).collect()
    }
}
