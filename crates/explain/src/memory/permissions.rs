//! The permission to evict pods, as the API server reports it.

use std::collections::BTreeSet;

use drainplan_model::cluster::Text;
use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

/// How long a granted permission is valid. A denied one is valid until the next response.
const GRANTED_LIMIT: SignedDuration = SignedDuration::from_secs(10);

/// How many namespaces are checked at the same time.
const MAX_NAMESPACES: usize = 10;

/// Something that the controller needs a permission for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Right {
    /// Evict pods.
    Evict,
    /// Hand a pod to its Deployment, and back.
    Surge,
    /// Mark and delete pods, whatever their budgets say.
    Delete,
}

/// The permission to create `pods/eviction`, in a namespace or in the whole cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Permission {
    /// It is granted.
    Granted,
    /// It is denied.
    Denied {
        /// The user name of the controller; empty when it is unknown.
        user: Text,
        /// The reason of the authorizer; mostly empty.
        why: Text,
    },
    /// The check has failed. The responses to evictions will tell.
    Unanswered,
}

/// The known permissions. They may be granted in the whole cluster or in some namespaces.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Permissions {
    everywhere: Option<(Permission, Timestamp)>,
    namespaces: HashMap<Text, (Permission, Timestamp)>,
}

impl Permissions {
    /// Records the permission in a namespace, or in the whole cluster (`None`).
    pub fn record(&mut self, namespace: Option<Text>, permission: Permission, now: Timestamp) {
        match namespace {
            Some(namespace) => {
                self.namespaces.insert(namespace, (permission, now));
            }
            None => self.everywhere = Some((permission, now)),
        }
    }
    /// Returns the permission in a namespace; `None` when it is not known.
    #[must_use]
    pub fn of(&self, namespace: &str) -> Option<&Permission> {
        let everywhere = self.everywhere.as_ref().map(|(permission, _)| permission);
        match everywhere {
            Some(Permission::Granted) => everywhere,
            Some(Permission::Unanswered) => self.in_namespace(namespace).or(everywhere),
            Some(Permission::Denied { .. }) | None => self.in_namespace(namespace),
        }
    }
    /// Whether the permission in a namespace is denied.
    #[must_use]
    pub fn denied(&self, namespace: &str) -> bool {
        matches!(self.of(namespace), Some(Permission::Denied { .. }))
    }
    /// Returns the namespaces to check, where `None` is the whole cluster. Denied permissions are checked again, because
    /// they may be granted now.
    #[must_use]
    pub fn to_check<'a>(&self, namespaces: impl Iterator<Item = &'a Text>) -> Vec<Option<Text>> {
        if matches!(self.everywhere, Some((Permission::Granted | Permission::Unanswered, _))) {
            return Vec::new();
        }
        let namespaces: BTreeSet<&Text> = namespaces.collect();
        let mut candidates: Vec<(Option<Timestamp>, &Text)> = namespaces
            .into_iter()
            .filter_map(|namespace| match self.namespaces.get(namespace) {
                Some((Permission::Denied { .. }, at)) => Some((Some(*at), namespace)),
                Some(_) => None,
                None => Some((None, namespace)),
            })
            .collect();
        candidates.sort();
        if candidates.is_empty() {
            return Vec::new();
        }
        let oldest =
            candidates.into_iter().take(MAX_NAMESPACES).map(|(_, namespace)| Some(namespace.clone()));
        // Nobody has asked about the whole cluster yet, or the answer was no.
        let mut scopes = vec![None];
        if self.everywhere.is_some() {
            scopes.extend(oldest);
        }
        scopes
    }
    /// Forgets a granted permission after an eviction was refused without a cause: it may have been revoked.
    pub fn forget_granted(&mut self, namespace: &str) {
        let denied = |permission: &Permission| matches!(permission, Permission::Denied { .. });
        self.everywhere.take_if(|(permission, _)| !denied(permission));
        if self.namespaces.get(namespace).is_some_and(|(permission, _)| !denied(permission)) {
            self.namespaces.remove(namespace);
        }
    }
    /// Removes outdated permissions.
    pub fn expire(&mut self, now: Timestamp) {
        let old = |permission: &Permission, at: Timestamp| {
            !matches!(permission, Permission::Denied { .. })
                && at.saturating_add(GRANTED_LIMIT).is_ok_and(|until| until <= now)
        };
        self.everywhere.take_if(|(permission, at)| old(permission, *at));
        self.namespaces.retain(|_, (permission, at)| !old(permission, *at));
    }

    fn in_namespace(&self, namespace: &str) -> Option<&Permission> {
        self.namespaces.get(namespace).map(|(permission, _)| permission)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

    fn denied() -> Permission {
        Permission::Denied { user: "drainer".into(), why: Text::default() }
    }

    fn to_check(permissions: &Permissions, namespaces: &[&str]) -> Vec<Option<Text>> {
        let namespaces: Vec<Text> = namespaces.iter().map(|name| Text::from(*name)).collect();
        permissions.to_check(namespaces.iter())
    }

    #[test]
    fn checks_namespaces_when_the_cluster_is_denied() {
        let mut permissions = Permissions::default();
        assert_eq!(to_check(&permissions, &[]), []);
        assert_eq!(to_check(&permissions, &["shop", "ops"]), [None]);
        permissions.record(None, denied(), NOW);
        assert_eq!(permissions.of("shop"), None);
        assert_eq!(to_check(&permissions, &["ops", "shop"]), [None, Some("ops".into()), Some("shop".into())]);
        permissions.record(Some("shop".into()), Permission::Granted, NOW);
        permissions.record(Some("ops".into()), denied(), NOW);
        assert_eq!((permissions.of("shop"), permissions.denied("ops")), (Some(&Permission::Granted), true));
        // Denied permissions are checked again.
        assert_eq!(to_check(&permissions, &["ops", "shop"]), [None, Some("ops".into())]);
        permissions.record(None, Permission::Granted, NOW);
        assert!(!permissions.denied("ops"));
        assert_eq!(to_check(&permissions, &["ops", "shop"]), []);
    }

    #[test]
    fn keeps_denied_permissions_longer_than_granted_ones() {
        let mut permissions = Permissions::default();
        permissions.record(None, Permission::Granted, NOW);
        permissions.expire(NOW + SignedDuration::from_secs(9));
        assert_eq!(permissions.of("shop"), Some(&Permission::Granted));
        permissions.expire(NOW + SignedDuration::from_secs(10));
        assert_eq!(permissions.of("shop"), None);
        permissions.record(None, Permission::Unanswered, NOW);
        permissions.forget_granted("shop");
        assert_eq!(permissions.of("shop"), None);
        permissions.record(None, denied(), NOW);
        permissions.record(Some("shop".into()), denied(), NOW);
        permissions.forget_granted("shop");
        permissions.expire(NOW + SignedDuration::from_secs(3600));
        assert!(permissions.denied("shop"));
    }
}
