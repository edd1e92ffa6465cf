//! The signature of a replica in the lease.

use std::hash::{BuildHasher, Hasher};

/// How a process signs the lease: `<name>_<random>`. Another process with the same name, or the same process after a
/// restart, has another signature.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Identity {
    signature: String,
    /// The name, if no other running process may have it.
    unique_name: Option<String>,
    /// Whether an earlier process of this name has ended for sure.
    predecessor_has_ended: bool,
}

impl Identity {
    /// Returns an identity for a host, where several controllers may run.
    #[must_use]
    pub fn of_host(host: &str) -> Self {
        Self { signature: signature(host), unique_name: None, predecessor_has_ended: false }
    }

    /// Returns an identity for a name that only this process should have (`--identity`).
    #[must_use]
    pub fn named(name: &str) -> Self {
        Self { signature: signature(name), unique_name: Some(name.to_owned()), predecessor_has_ended: false }
    }

    /// Returns an identity for a pod. The kubelet starts a container again only after the earlier one has ended.
    #[must_use]
    pub fn of_pod(pod: &str) -> Self {
        Self { predecessor_has_ended: true, ..Self::named(pod) }
    }

    #[must_use]
    pub fn signature(&self) -> &str {
        &self.signature
    }

    /// Whether `holder` is an earlier process of this name that has ended for sure.
    pub(super) fn has_replaced(&self, holder: &str) -> bool {
        self.predecessor_has_ended && self.has_same_name(holder)
    }

    /// Whether `holder` is another process with the name that only this process should have.
    pub(super) fn has_same_name(&self, holder: &str) -> bool {
        let name = holder.rsplit_once('_').map(|(name, _)| name);
        self.unique_name.is_some() && self.unique_name.as_deref() == name && holder != self.signature
    }
}

fn signature(name: &str) -> String {
    let random = std::hash::RandomState::new().build_hasher().finish();
    format!("{name}_{random:016x}")
}

/// Another running process has the same name.
#[derive(Debug, thiserror::Error, PartialEq, Eq)]
#[error(
    "another process uses the identity {name}: it holds the lease {lease} as {holder}; \
     give each replica its own --identity"
)]
pub struct DuplicateIdentity {
    name: String,
    lease: String,
    holder: String,
}

impl DuplicateIdentity {
    pub(super) fn new(identity: &Identity, lease: String, holder: String) -> Self {
        Self { name: identity.unique_name.clone().unwrap_or_default(), lease, holder }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_processes_may_share_a_name_but_no_signature() {
        let a = Identity::named("a_1");
        let b = Identity::named("a_1");
        assert_ne!(a.signature(), b.signature());
        assert!(a.has_same_name(b.signature()) && !a.has_same_name(a.signature()));
        for stranger in [Identity::named("a"), Identity::named("a_1_2"), Identity::named("b")] {
            assert!(!a.has_same_name(stranger.signature()), "{stranger:?}");
        }
        assert!(!a.has_same_name("a_1") && !a.has_same_name(""));
        let host = Identity::of_host("a_1");
        assert!(
            !host.has_same_name(a.signature()) && !host.has_same_name(Identity::of_host("a_1").signature())
        );
    }
}
