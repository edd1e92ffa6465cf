//! Metrics of each node: what it runs, what it needs, and when it was last maintained.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use drainplan_model::api::{DrainPlan, names};
use drainplan_model::cluster::{Cluster, Node, Text};
use drainplan_planner::planner::{Audit, last_success};
use jiff::Timestamp;
use prometheus_client::encoding::{DescriptorEncoder, EncodeMetric as _};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Unit;

/// How many characters of a version a label has.
const MAX_VERSION: usize = 48;

/// The nodes as the leader has last seen them, each with the end of its last successful maintenance.
#[derive(Debug, Clone, Default)]
pub struct Nodes(BTreeMap<Text, (Arc<Node>, Option<Timestamp>)>);

impl Nodes {
    /// Reads the nodes that have changed after the change with this number, or all nodes.
    pub fn update(&mut self, cluster: &Cluster, since: Option<u64>) {
        let names: Vec<&Text> =
            if let Some(changed) = since.and_then(|since| cluster.nodes_changed_since(since)) {
                changed.collect()
            } else {
                self.0.clear();
                cluster.nodes().map(|node| &node.name).collect()
            };
        for name in names {
            let known = self.0.remove(name);
            let Some(node) = cluster.node(name) else { continue };
            let record = node.annotations.get(names::MAINTENANCE);
            let known = known.filter(|(old, _)| old.annotations.get(names::MAINTENANCE) == record);
            let success = known.map_or_else(|| last_success(node), |(_, success)| success);
            self.0.insert(name.clone(), (Arc::clone(node), success));
        }
    }

    pub fn encode(
        &self,
        plans: &[Arc<DrainPlan>],
        now: Timestamp,
        encoder: &mut DescriptorEncoder<'_>,
    ) -> fmt::Result {
        let seconds = Some(&Unit::Seconds);
        let help = "When the last successful maintenance of a node has ended. The series outlives its plan.";
        let mut family =
            encoder.encode_descriptor("node_last_success_timestamp", help, seconds, MetricType::Gauge)?;
        for (name, (_, success)) in &self.0 {
            let Some(at) = success else { continue };
            ConstGauge::new(at.as_second()).encode(family.encode_family(&[("node", &**name)])?)?;
        }

        let help = "The value is 1 for each node, with the versions of its kernel and its kubelet.";
        let mut family = encoder.encode_descriptor("node_versions", help, None, MetricType::Gauge)?;
        for (name, (node, _)) in &self.0 {
            let (kernel, kubelet) = (version(&node.kernel_version), version(&node.kubelet_version));
            let labels = [("node", &**name), ("kernel", kernel), ("kubelet", kubelet)];
            ConstGauge::new(1_i64).encode(family.encode_family(&labels)?)?;
        }

        let help = "Since when a node has needed a maintenance, or NaN if that is unknown. The work is a value of afterDrain.waitFor.";
        let mut family =
            encoder.encode_descriptor("node_need_timestamp", help, seconds, MetricType::Gauge)?;
        let audit = Audit::of_needs(plans.iter().map(AsRef::as_ref), now);
        for (name, (node, _)) in &self.0 {
            let Some(need) = audit.need(node) else { continue };
            let work = format!("{:?}", need.work);
            let labels = [("node", &**name), ("work", &work), ("plan", need.plan.unwrap_or_default())];
            match need.since {
                Some(since) => ConstGauge::new(since.as_second()).encode(family.encode_family(&labels)?)?,
                None => ConstGauge::new(f64::NAN).encode(family.encode_family(&labels)?)?,
            }
        }
        Ok(())
    }
}

/// Returns a version up to its first character that would need an escape. A kubelet may report any text.
fn version(reported: &str) -> &str {
    let is_plain = |byte: &u8| byte.is_ascii_graphic() && !b"\"\\".contains(byte);
    let plain = reported.bytes().take(MAX_VERSION).take_while(is_plain).count();
    reported.get(..plain).unwrap_or_default()
}
