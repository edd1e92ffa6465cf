//! Leader election by a Lease.
//!
//! All replicas watch the cluster; only the leader, which holds the Lease, changes anything. The leader renews the Lease
//! every 2 s. Another replica takes the Lease after it has not changed for 15 s.
//!
//! At no time two replicas are the leader, and no two clocks are compared. The leader stops 10 s after it *sent* its last
//! successful renewal, by its own clock. The others count 15 s from when they *saw* the last change, which is later.
//! Every write replaces the Lease at the resourceVersion that was read, so of two writes only one succeeds. The client
//! must not retry by itself, since a retried renewal is sent later than the leader assumes.
//!
//! One case is left: a machine that freezes between the check of the leadership and the request. So every request also
//! names the uid or the resourceVersion that its decision was based on.

use std::pin::pin;
use std::time::Duration;

use drainplan_model::api::names::CHAT_PROBLEM;
use drainplan_model::cluster::is_older_version;
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::{Lease, LeaseSpec};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{MicroTime, ObjectMeta};
use kube::api::PostParams;
use kube::{Api, Client};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, MissedTickBehavior, interval};
use tracing::{info, warn};

use crate::controller::process::health::Health;
use crate::controller::process::metrics::Metrics;
use crate::controller::runtime::leadership::{self, Leadership, ReleaseHandle};
use crate::controller::transport::call::{
    CallError, REQUEST_TIMEOUT, SLOW_ANSWER, with_timeout, write_result,
};

mod identity;

pub use identity::{DuplicateIdentity, Identity};

/// After this time without a change another replica may take the lease.
const LEASE_DURATION: Duration = Duration::from_secs(15);
/// How long the leader acts after it has sent a renewal.
const RENEW_DEADLINE: Duration = Duration::from_secs(10);
/// How often the leader renews the lease, and the others read it.
const RETRY_PERIOD: Duration = Duration::from_secs(2);
const _: () = assert!(
    RETRY_PERIOD.as_secs() < RENEW_DEADLINE.as_secs() && RENEW_DEADLINE.as_secs() < LEASE_DURATION.as_secs()
);

/// No request of a killed process arrives later than this: the server cancels waiting requests when their connection closes.
const LAST_REQUEST: Duration = Duration::from_millis(3500);
/// Timeout for the release of the lease at shutdown.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(3);
/// Timeout of a request while the server is fast.
const MIN_TIMEOUT: Duration = Duration::from_secs(4);
/// After so many renewals a holder is alive. A single one may have been sent before the holder ended.
const ALIVE_RENEWALS: u32 = 2;

/// Takes, renews and releases the lease.
pub struct Elector {
    leases: Api<Lease>,
    namespace: String,
    name: String,
    identity: Identity,
    metrics: Metrics,
    health: Health,
    leadership: watch::Sender<Leadership>,
    /// The annotations by which the leader tells the commands its flags.
    published: Vec<(String, String)>,
    /// Why chat messages do not arrive. The commands read that from the Lease too.
    chat_problem: watch::Receiver<Option<String>>,
    /// The lease after the last successful write. `None` makes the next attempt read it first.
    own_lease: Option<Lease>,
    /// Whether this process has ever held the lease.
    has_held: bool,
    /// How long the last write took, or the read before the next one if that was slower.
    write_time: Duration,
    /// The least timeout of a read. It grows, so that a server that is only slow can answer in the end.
    read_timeout: Duration,
    /// The lease of another holder as last read.
    observed: Option<ObservedLease>,
    last_version: String,
    /// How often etcd was restored from a snapshot.
    etcd_restores: watch::Sender<u32>,
    release_handle: ReleaseHandle,
    release_requests: mpsc::Receiver<oneshot::Sender<()>>,
}

struct ObservedLease {
    spec: LeaseSpec,
    unchanged_since: Instant,
    /// How often the holder has renewed it since the first read.
    renewals: u32,
}

impl Elector {
    /// Returns an elector for the Lease `namespace/name`, which it creates if needed. `client` must not retry.
    #[must_use]
    pub fn new(
        client: Client,
        namespace: &str,
        name: &str,
        identity: Identity,
        health: Health,
        metrics: Metrics,
    ) -> (Self, watch::Receiver<Leadership>) {
        let (leadership, receiver) = watch::channel(Leadership::default());
        let (release, release_requests) = mpsc::channel(1);
        let elector = Self {
            leases: Api::namespaced(client, namespace),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            identity,
            metrics,
            health,
            leadership,
            published: Vec::new(),
            chat_problem: watch::channel(None).1,
            own_lease: None,
            has_held: false,
            write_time: Duration::ZERO,
            read_timeout: MIN_TIMEOUT,
            observed: None,
            last_version: String::new(),
            etcd_restores: watch::Sender::new(0),
            release_handle: ReleaseHandle(release),
            release_requests,
        };
        (elector, receiver)
    }

    /// Lets each write of the lease set these annotations.
    #[must_use]
    pub fn publishing(self, published: Vec<(String, String)>) -> Self {
        Self { published, ..self }
    }

    pub(crate) fn reporting_chat(self, chat_problem: watch::Receiver<Option<String>>) -> Self {
        Self { chat_problem, ..self }
    }

    #[must_use]
    pub fn release_handle(&self) -> ReleaseHandle {
        self.release_handle.clone()
    }

    /// Returns how often etcd was restored from a snapshot. After a restore resourceVersions are lower than before, and the
    /// server sends nothing on watches that continue from a higher one. The lease shows it first: it is read or written
    /// every 2 s.
    #[must_use]
    pub fn etcd_restores(&self) -> watch::Receiver<u32> {
        self.etcd_restores.subscribe()
    }

    /// Holds the lease whenever possible until `stop`, and then releases it. `stop` has to come after the last request of
    /// this replica, because another replica may act from then on.
    ///
    /// # Errors
    /// When another running process has the same name. This replica is not the leader then.
    pub async fn run(self, stop: impl Future<Output = ()>) -> Result<(), DuplicateIdentity> {
        let expiry = leadership::expire(self.leadership.clone(), self.metrics.clone(), self.path());
        tokio::select! {
            result = self.hold_until(stop) => result,
            () = expiry => Ok(()),
        }
    }

    async fn hold_until(mut self, stop: impl Future<Output = ()>) -> Result<(), DuplicateIdentity> {
        let mut stop = pin!(stop);
        let mut tick = interval(RETRY_PERIOD);
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                biased;
                () = &mut stop => break,
                Some(done) = self.release_requests.recv() => {
                    self.release().await;
                    // Time for another replica to take the lease.
                    tick.reset_after(LEASE_DURATION);
                    let _ = done.send(());
                }
                _ = tick.tick() => {
                    let was_leader = self.leadership.borrow().until.is_some();
                    // A slow request does not delay the shutdown.
                    tokio::select! {
                        biased;
                        () = &mut stop => break,
                        () = self.attempt() => {}
                    }
                    if let Some(error) = self.duplicate_identity() {
                        self.announce(Leadership::default());
                        return Err(error);
                    }
                    if was_leader && self.leadership.borrow().holder.is_none() {
                        tick.reset_immediately();
                    }
                }
            }
        }
        self.release().await;
        Ok(())
    }

    /// Tries once to take or renew the lease, and reports a failure.
    async fn attempt(&mut self) {
        let result = self.take_or_follow().await;
        let lease = self.path();
        let is_unusable =
            |error: &&CallError| error.code() != Some(409) && self.leadership.borrow().holder.is_none();
        self.health.set_lease_error(result.as_ref().err().filter(is_unusable).map(|error| {
            let remedy = match error.code() {
                Some(404) => "; create the namespace, or name another with --lease-namespace",
                Some(403) => "; apply the Role and RoleBinding of manifests/",
                _ => "",
            };
            format!("cannot use the lease {lease}: {error}{remedy}")
        }));
        let Err(error) = result else { return };
        if error.code() == Some(409) {
            // Another client has changed the lease. The next attempt reads who holds it now.
            info!("the lease {lease} was changed by another client; reading it again");
            self.announce(Leadership::default());
            return;
        }
        let left = self.leadership.borrow().time_left();
        let consequence =
            left.map_or(String::new(), |left| format!("; this replica stops being the leader in {left:.1?}"));
        warn!(
            "cannot read or renew the lease {lease}: {error}; next attempt in {RETRY_PERIOD:?}{consequence}"
        );
    }

    /// Takes or renews the lease if it is free, expired or held by this process. Otherwise notes the holder.
    async fn take_or_follow(&mut self) -> Result<(), CallError> {
        let began = Instant::now();
        let lease = match self.own_lease.take() {
            Some(lease) => Some(lease),
            None => self.read().await?,
        };
        let holder =
            lease.as_ref().and_then(|lease| lease.spec.as_ref()?.holder_identity.clone()).unwrap_or_default();
        if holder.is_empty() || holder == self.identity.signature() || self.has_expired(&holder) {
            self.write_time = self.write_time.max(began.elapsed());
            self.write(lease).await
        } else {
            self.follow(holder);
            Ok(())
        }
    }

    fn follow(&self, holder: String) {
        if self.leadership.borrow().holder.as_ref() != Some(&holder) {
            let lease = self.path();
            if self.identity.has_same_name(&holder) {
                info!(
                    "the lease {lease} is held by {holder}, which has the name of this replica; \
                     taking the lease if it is not renewed"
                );
            } else {
                info!("the lease {lease} is held by {holder}; this replica is on standby");
            }
        }
        self.announce(Leadership { holder: Some(holder), until: None });
    }

    /// Reads the lease, and notes when it last changed by this replica's own clock.
    async fn read(&mut self) -> Result<Option<Lease>, CallError> {
        let sent = Instant::now();
        let response =
            with_timeout(self.timeout().max(self.read_timeout), self.leases.get_opt(&self.name)).await;
        self.read_timeout = (sent.elapsed().min(self.read_timeout) * 2).clamp(MIN_TIMEOUT, SLOW_ANSWER);
        let lease = response?;
        self.check_version(lease.as_ref());
        let spec = lease.as_ref().and_then(|lease| lease.spec.clone()).unwrap_or_default();
        let renewals = match &self.observed {
            Some(observed) if observed.spec == spec => return Ok(lease),
            Some(observed) if observed.spec.holder_identity == spec.holder_identity => {
                observed.renewals.saturating_add(1)
            }
            _ => 0,
        };
        self.observed = Some(ObservedLease { spec, unchanged_since: Instant::now(), renewals });
        Ok(lease)
    }

    /// Notices a restore of etcd by a lower resourceVersion.
    fn check_version(&mut self, lease: Option<&Lease>) {
        let Some(version) = lease.and_then(|lease| lease.metadata.resource_version.clone()) else { return };
        if is_older_version(&version, &self.last_version) {
            warn!(
                "resourceVersions went back from {} to {version}, as after a restore of etcd; listing everything again",
                self.last_version
            );
            self.etcd_restores.send_modify(|count| *count = count.wrapping_add(1));
        }
        self.last_version = version;
    }

    /// Whether another holder's lease has not changed for the duration that it names. After a restart in a pod the earlier
    /// process has ended for sure, and the lease is taken once no request of that process can still arrive.
    fn has_expired(&self, holder: &str) -> bool {
        self.observed.as_ref().is_some_and(|observed| {
            let seconds =
                observed.spec.lease_duration_seconds.and_then(|seconds| u64::try_from(seconds).ok());
            let duration = seconds.map_or(LEASE_DURATION, Duration::from_secs);
            let is_dead = self.identity.has_replaced(holder);
            observed.unchanged_since.elapsed() >= if is_dead { LAST_REQUEST.min(duration) } else { duration }
        })
    }

    /// Returns an error if another running process has the same name: it renews the lease, or has taken it from this one.
    fn duplicate_identity(&self) -> Option<DuplicateIdentity> {
        let holder = self.leadership.borrow().holder.clone()?;
        let is_renewed = self.observed.as_ref().is_some_and(|observed| observed.renewals >= ALIVE_RENEWALS);
        ((self.has_held || is_renewed) && self.identity.has_same_name(&holder))
            .then(|| DuplicateIdentity::new(&self.identity, self.path(), holder))
    }

    /// Returns `namespace/name` of the lease.
    fn path(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }

    /// Returns the timeout of a request: twice the time of the last write, so that a slow server can answer in the end.
    fn timeout(&self) -> Duration {
        (self.write_time * 2).clamp(MIN_TIMEOUT, REQUEST_TIMEOUT)
    }

    /// Takes or renews the lease. The time as the leader counts from the moment the request is sent.
    async fn write(&mut self, lease: Option<Lease>) -> Result<(), CallError> {
        let sent = Instant::now();
        // With slow writes, for example because of an admission webhook, the lease lasts longer by twice their time.
        let extra = Duration::from_secs((self.write_time * 2).as_secs());
        let until = sent + RENEW_DEADLINE + extra;
        // The other replicas may count from this write even if its response is lost.
        self.shorten_leadership(until);
        let now = MicroTime(Timestamp::now());
        let mut spec = lease.as_ref().and_then(|lease| lease.spec.clone()).unwrap_or_default();
        if spec.holder_identity.as_deref() != Some(self.identity.signature()) {
            spec.lease_transitions = Some(spec.lease_transitions.map_or(0, |times| times.saturating_add(1)));
            spec.acquire_time = Some(now.clone());
        }
        spec.holder_identity = Some(self.identity.signature().to_owned());
        spec.lease_duration_seconds = i32::try_from((LEASE_DURATION + extra).as_secs()).ok();
        spec.renew_time = Some(now);
        let response = self.put(lease, spec, self.timeout()).await;
        if matches!(response, Ok(_) | Err(CallError::Timeout(_))) {
            self.write_time = sent.elapsed();
        }
        let written = response?;
        self.check_version(Some(&written));
        if self.leadership.borrow().until.is_none() {
            info!("holds the lease {} as {}", self.path(), self.identity.signature());
        }
        self.own_lease = Some(written);
        self.has_held = true;
        self.announce(Leadership { holder: Some(self.identity.signature().to_owned()), until: Some(until) });
        Ok(())
    }

    async fn put(
        &self,
        lease: Option<Lease>,
        spec: LeaseSpec,
        timeout: Duration,
    ) -> Result<Lease, CallError> {
        let params = PostParams::default();
        let exists = lease.is_some();
        let mut metadata = lease.map_or_else(
            || ObjectMeta { name: Some(self.name.clone()), ..ObjectMeta::default() },
            |lease| lease.metadata,
        );
        metadata
            .labels
            .get_or_insert_default()
            .insert(drainplan_model::api::names::CONTROLLER_LEASE.to_owned(), "true".to_owned());
        let annotations = metadata.annotations.get_or_insert_default();
        annotations.extend(self.published.iter().cloned());
        annotations.remove(CHAT_PROBLEM);
        annotations.extend(self.chat_problem.borrow().clone().map(|why| (CHAT_PROBLEM.to_owned(), why)));
        let lease = Lease { metadata, spec: Some(spec) };
        let response = if exists {
            with_timeout(timeout, self.leases.replace(&self.name, &params, &lease)).await
        } else {
            with_timeout(timeout, self.leases.create(&params, &lease)).await
        };
        self.metrics.lease_write(write_result(&response));
        response
    }

    fn shorten_leadership(&self, latest: Instant) {
        self.leadership.send_if_modified(|current| {
            let is_later = current.until.is_some_and(|until| until > latest);
            if is_later {
                current.until = Some(latest);
            }
            is_later
        });
    }

    async fn release(&mut self) {
        self.announce(Leadership::default());
        match self.clear_holder().await {
            Ok(true) => info!("released the lease {}", self.path()),
            Ok(false) => {}
            Err(error) => warn!(
                "cannot release the lease {}: {error}; another replica can take it in {LEASE_DURATION:?}",
                self.path()
            ),
        }
    }

    /// Removes the holder from the lease if it is this process. Returns whether it was.
    async fn clear_holder(&mut self) -> Result<bool, CallError> {
        let lease = match self.own_lease.take() {
            Some(lease) => Some(lease),
            // The server may have accepted the last renewal without a response.
            None => self.read().await?,
        };
        let Some(mut spec) = lease.as_ref().and_then(|lease| lease.spec.clone()) else { return Ok(false) };
        if spec.holder_identity.as_deref() != Some(self.identity.signature()) {
            return Ok(false);
        }
        spec.holder_identity = None;
        spec.renew_time = Some(MicroTime(Timestamp::now()));
        // As client-go does, for candidates that only look at the duration.
        spec.lease_duration_seconds = Some(1);
        self.put(lease, spec, RELEASE_TIMEOUT).await.map(|_| true)
    }

    fn announce(&self, leadership: Leadership) {
        self.metrics.set_leader(leadership.is_leader());
        self.leadership.send_if_modified(|current| {
            let is_modified = *current != leadership;
            *current = leadership;
            is_modified
        });
    }
}

#[cfg(test)]
mod tests;
