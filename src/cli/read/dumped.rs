//! Lets commands see as much of a dump as they would read from its cluster.

use drainplan_model::cluster::{Cluster, ObjectEvent, ObjectKind};
use drainplan_model::cluster::{Devices, Dump};

use crate::cli::args::Scope;
use crate::cli::terminal::output::{say_on_stderr, warn};

/// Says how old a dump is, and which namespaces it lacks.
pub fn introduce(dump: &Dump) {
    say_on_stderr(&format!("The dump shows the cluster at {:.0}.\n", dump.taken_at));
    if let Some(missing) = dump.missing_namespaces() {
        warn(&missing);
    }
}

/// Warns if a dump lacks one of these kinds.
pub fn warn_of_unread(dump: &Dump, kinds: &[ObjectKind]) {
    for why in kinds.iter().filter_map(|kind| dump.unread.get(kind.plural())) {
        warn(&format!("{why}; continuing without them"));
    }
}

/// Leaves out what `Live::read` does not list: the volumes, the devices, and the pods of other namespaces.
pub fn narrow(mut cluster: Cluster, dump: &Dump, scope: &Scope) -> Cluster {
    warn_of_unread(dump, &[ObjectKind::Node, ObjectKind::Namespace]);
    for kind in [ObjectKind::PersistentVolume, ObjectKind::VolumeAttachment] {
        cluster.observe(ObjectEvent::ListStarted(kind));
        cluster.observe(ObjectEvent::ListCompleted(kind));
    }
    cluster.set_devices(Devices::default());
    let others = cluster.pods().filter(|pod| !scope.contains(&pod.namespace)).map(|pod| pod.key());
    for key in others.collect::<Vec<_>>() {
        cluster.delete_pod(&key);
    }
    cluster
}
