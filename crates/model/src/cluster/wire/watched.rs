//! The types of lists and watches, such as `Api<Watched<kinds::Pod>>`.

use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use kube::Resource;
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use super::WireObject;
use crate::cluster::ObjectKind;

/// A watched kind, as a type.
pub trait Kind: 'static {
    /// Whether its objects have a namespace.
    type Scope;
    /// The kind.
    const KIND: ObjectKind;
}

/// A type for each watched kind.
pub mod kinds {
    use kube::core::{ClusterResourceScope, NamespaceResourceScope};

    use super::{Kind, ObjectKind};

    macro_rules! kind {
        ($($name:ident, $scope:ty, $kind:ident;)*) => {$(
            #[doc = concat!("The kind ", stringify!($kind), ".")]
            #[derive(Debug, Clone, Copy)]
            pub struct $name;
            impl Kind for $name {
                type Scope = $scope;
                const KIND: ObjectKind = ObjectKind::$kind;
            }
        )*};
    }

    kind! {
        Node, ClusterResourceScope, Node;
        Namespace, ClusterResourceScope, Namespace;
        Pod, NamespaceResourceScope, Pod;
        PodDisruptionBudget, NamespaceResourceScope, PodDisruptionBudget;
        ReplicationController, NamespaceResourceScope, ReplicationController;
        ReplicaSet, NamespaceResourceScope, ReplicaSet;
        Deployment, NamespaceResourceScope, Deployment;
        StatefulSet, NamespaceResourceScope, StatefulSet;
        DaemonSet, NamespaceResourceScope, DaemonSet;
        Job, NamespaceResourceScope, Job;
        PersistentVolume, ClusterResourceScope, PersistentVolume;
        VolumeAttachment, ClusterResourceScope, VolumeAttachment;
    }
}

/// An object of a watched kind. One that cannot be read does not fail the list or the watch it comes in.
pub struct Watched<K> {
    /// Name, namespace, uid and resourceVersion.
    meta: ObjectMeta,
    object: WireObject,
    kind: PhantomData<fn() -> K>,
}

impl<K> Watched<K> {
    /// Returns the decoded object.
    #[must_use]
    pub fn into_object(self) -> WireObject {
        self.object
    }
}

impl<K> Clone for Watched<K> {
    fn clone(&self) -> Self {
        Self { meta: self.meta.clone(), object: self.object.clone(), kind: PhantomData }
    }
}

impl<K> fmt::Debug for Watched<K> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.object.fmt(formatter)
    }
}

impl<'de, K: Kind> Deserialize<'de> for Watched<K> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // The raw text of the object is read first, so that an error in it does not affect the objects after it.
        let json = <Box<RawValue>>::deserialize(deserializer)?;
        let object = WireObject::decode(K::KIND, json.get());
        let from = object.meta();
        let some = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        let meta = ObjectMeta {
            name: some(&from.name),
            namespace: some(&from.namespace),
            uid: some(&from.uid),
            resource_version: some(&from.resource_version),
            ..ObjectMeta::default()
        };
        Ok(Self { meta, object, kind: PhantomData })
    }
}

impl<K: Kind> Resource for Watched<K> {
    type DynamicType = ();
    type Scope = K::Scope;

    fn kind((): &()) -> Cow<'_, str> {
        K::KIND.name().into()
    }
    fn group((): &()) -> Cow<'_, str> {
        K::KIND.group().into()
    }
    fn version((): &()) -> Cow<'_, str> {
        "v1".into()
    }
    fn plural((): &()) -> Cow<'_, str> {
        K::KIND.plural().into()
    }
    fn meta(&self) -> &ObjectMeta {
        &self.meta
    }
    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.meta
    }
}
