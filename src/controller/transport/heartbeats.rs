//! Reads the node Leases of the control plane, and the endpoints of its API servers. A missing permission is no error.
//!
//! These are single reads and no watches: a read passes through etcd, so its answer is never old.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_explain::memory::{Heartbeat, Heartbeats};
use drainplan_model::cluster::{Cluster, Text};
use futures::future::join_all;
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::{Lease, LeaseSpec};
use k8s_openapi::api::discovery::v1::EndpointSlice;
use kube::{Api, Client};
use tokio::sync::watch;
use tokio::time::{Instant, timeout};

use super::call::{CallError, SLOW_ANSWER, with_timeout};
use super::clock::Clock;

/// The time between two readings while a plan is in progress, and while none is.
const BUSY_INTERVAL: Duration = Duration::from_secs(2);
const IDLE_INTERVAL: Duration = Duration::from_mins(1);
/// The Leases of further members count as unavailable.
const MAX_LEASES: usize = 16;

/// What the main loop wants to know.
#[derive(Default, Clone, PartialEq)]
pub struct Members {
    /// The addresses of each member that should run an API server, and none for the others.
    addresses: BTreeMap<Text, Box<[Text]>>,
    is_busy: bool,
}

impl Members {
    pub fn of(cluster: &Cluster, is_busy: bool) -> Self {
        let members = cluster.control_plane_nodes().map(|node| (node.name.clone(), node.addresses.clone()));
        Self { addresses: members.collect(), is_busy }
    }
}

/// The ends of the channels that the main loop has.
pub struct Link {
    pub members: watch::Sender<Members>,
    pub heartbeats: watch::Receiver<Heartbeats>,
}

/// Returns the link, and the task that reads until the link is dropped.
pub fn start(client: Client, clock: Clock) -> (Link, impl Future<Output = anyhow::Result<()>>) {
    let (members, mut wanted) = watch::channel(Members::default());
    let (report, heartbeats) = watch::channel(Heartbeats::default());
    let task = async move {
        let mut reader = Reader::default();
        loop {
            let members = wanted.borrow_and_update().clone();
            if members.addresses.len() > 1 {
                reader.read(&client, &clock, &members).await;
            }
            if *report.borrow() != reader.heartbeats {
                report.send_replace(reader.heartbeats.clone());
            }
            let interval = if members.is_busy { BUSY_INTERVAL } else { IDLE_INTERVAL };
            if let Ok(Err(_closed)) = timeout(interval, wanted.changed()).await {
                return Ok(());
            }
        }
    };
    (Link { members, heartbeats }, task)
}

#[derive(Default)]
struct Reader {
    heartbeats: Heartbeats,
    leases: BTreeMap<Text, SeenLease>,
    /// The members that were ever among the endpoints.
    servers: BTreeSet<Text>,
}

/// The time in a Lease is that of the kubelet's clock, so only its changes count.
struct SeenLease {
    spec: LeaseSpec,
    first_seen: Instant,
    last_asked: Timestamp,
}

impl Reader {
    async fn read(&mut self, client: &Client, clock: &Clock, members: &Members) {
        self.leases.retain(|name, _| members.addresses.contains_key(name));
        self.heartbeats.leases.retain(|name, _| members.addresses.contains_key(name));
        let leases = Api::<Lease>::namespaced(client.clone(), "kube-node-lease");
        let names = members.addresses.keys();
        let asked = clock.now();
        let reads = names.clone().take(MAX_LEASES).map(|name| with_timeout(SLOW_ANSWER, leases.get(name)));
        let mut answers = join_all(reads).await.into_iter();
        for name in names {
            match answers.next() {
                Some(Ok(lease)) => self.take_lease(name, lease.spec.unwrap_or_default(), asked),
                Some(Err(error)) if !is_refusal(&error) => {}
                _ => {
                    self.leases.remove(name);
                    self.heartbeats.leases.insert(name.clone(), Heartbeat::Unavailable);
                }
            }
        }
        let slices = Api::<EndpointSlice>::namespaced(client.clone(), "default");
        match with_timeout(SLOW_ANSWER, slices.get("kubernetes")).await {
            Ok(slice) => self.take_endpoints(members, &addresses_of(slice)),
            Err(error) if is_refusal(&error) => self.heartbeats.without_endpoint.clear(),
            Err(_) => {}
        }
    }

    fn take_lease(&mut self, name: &Text, spec: LeaseSpec, asked: Timestamp) {
        if let Some(seen) = self.leases.get_mut(name).filter(|seen| seen.spec == spec) {
            seen.last_asked = asked;
            // A kubelet renews its Lease after a quarter of its duration.
            let duration =
                Duration::from_secs(spec.lease_duration_seconds.unwrap_or(40).unsigned_abs().into());
            if seen.first_seen.elapsed() > duration * 3 / 8 {
                self.heartbeats.leases.insert(name.clone(), Heartbeat::Overdue);
            }
            return;
        }
        let seen = SeenLease { spec, first_seen: Instant::now(), last_asked: asked };
        let heartbeat = match self.leases.insert(name.clone(), seen) {
            Some(earlier) => Heartbeat::After(earlier.last_asked),
            None => Heartbeat::Awaited,
        };
        self.heartbeats.leases.insert(name.clone(), heartbeat);
    }

    /// An API server renews its endpoint through etcd. Some clusters publish other addresses, such as that of a load balancer.
    fn take_endpoints(&mut self, members: &Members, endpoints: &[String]) {
        let mut present = BTreeSet::new();
        let mut all = BTreeSet::new();
        for (name, addresses) in members.addresses.iter().filter(|(_, addresses)| !addresses.is_empty()) {
            all.insert(name.clone());
            if addresses.iter().any(|address| endpoints.iter().any(|endpoint| **endpoint == **address)) {
                present.insert(name.clone());
            }
        }
        // A single address may move between the members. Several show a new controller that each member publishes its own.
        if present.len() > 1 {
            self.servers
                .extend(if present.len() == endpoints.len() { &all } else { &present }.iter().cloned());
        }
        self.servers.retain(|name| all.contains(name));
        self.heartbeats.without_endpoint = &self.servers - &present;
    }
}

fn addresses_of(slice: EndpointSlice) -> Vec<String> {
    slice.endpoints.into_iter().flatten().flat_map(|endpoint| endpoint.addresses).collect()
}

fn is_refusal(error: &CallError) -> bool {
    matches!(error.code(), Some(403 | 404))
}

#[cfg(test)]
mod tests {
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_renewal_counts_from_the_last_read_without_it() {
        let at = |second| Timestamp::from_second(second).unwrap();
        let mut reader = Reader::default();
        let reads = [
            (0, 9000, Heartbeat::Awaited),
            (8, 9000, Heartbeat::Awaited),
            (16, 9010, Heartbeat::After(at(8))),
            (24, 9010, Heartbeat::After(at(8))),
            (32, 9010, Heartbeat::Overdue),
            (40, 5, Heartbeat::After(at(32))),
        ];
        for (asked, renewed, expected) in reads {
            let spec = LeaseSpec { renew_time: Some(MicroTime(at(renewed))), ..LeaseSpec::default() };
            reader.take_lease(&"a".into(), spec, at(asked));
            assert_eq!(reader.heartbeats.leases["a"], expected, "{asked}");
            tokio::time::advance(Duration::from_secs(8)).await;
        }
    }

    /// Each letter is an address, and `a`, `b` and `c` are those of the members.
    #[test]
    fn a_member_is_missed_only_where_members_publish_their_addresses() {
        let addresses = ["a", "b", "c"].map(|name| (name.into(), [name.into()].into()));
        let members = Members { addresses: addresses.into(), is_busy: true };
        for (readings, missing) in [
            ("abc ab", "c"),
            ("ab", "c"),
            ("ab abc", ""),
            ("abx", ""),
            ("abx ax", "b"),
            ("x", ""),
            ("a b", ""),
        ] {
            let mut reader = Reader::default();
            for reading in readings.split(' ') {
                reader.take_endpoints(&members, &reading.chars().map(String::from).collect::<Vec<_>>());
            }
            let found: String = reader.heartbeats.without_endpoint.iter().map(|name| &**name).collect();
            assert_eq!(found, missing, "{readings}");
        }
    }
}
