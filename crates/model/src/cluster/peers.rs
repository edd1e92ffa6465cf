//! What shows that another program reboots or upgrades machines: kured, and system-upgrade-controller.

use super::node::KURED;
use super::pod::Pod;

/// system-upgrade-controller gives this label to the pods of its Jobs, and its own pod has it too.
const UPGRADE_CONTROLLER: &str = "upgrade.cattle.io/controller";

/// Whether a container runs kured. `words` are its command and its arguments. A name says nothing, because helpers of kured are
/// named after it.
pub fn runs_kured<'w>(image: &str, words: impl IntoIterator<Item = &'w str>) -> bool {
    let repository = image.rsplit('/').next().and_then(|last| last.split([':', '@']).next());
    let mut words = words.into_iter().flat_map(str::split_whitespace).enumerate();
    repository == Some(KURED)
        || words.any(|(at, word)| word.ends_with("bin/kured") || (at == 0 && is_kured(word)))
}

/// Whether a path names the program kured.
#[must_use]
pub fn is_kured(path: &str) -> bool {
    path.rsplit('/').next() == Some(KURED)
}

impl Pod {
    /// Whether system-upgrade-controller works on the machine with this pod.
    #[must_use]
    pub fn upgrades_its_machine(&self) -> bool {
        self.owner.as_ref().is_some_and(|owner| &*owner.kind == "Job" && !owner.is_custom())
            && self.labels.get(UPGRADE_CONTROLLER).is_some()
            && !self.finished()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kured_is_known_by_its_image_or_its_program() {
        for (image, words, expected) in [
            ("ghcr.io/kubereboot/kured:1.20.0", &[][..], true),
            ("mirror:5000/kured@sha256:1", &["sh"], true),
            ("mirror/reboots:1", &["/usr/bin/kured", "--period=1m"], true),
            ("mirror/reboots:1", &["/kured"], true),
            ("mirror/reboots:1", &["sh", "-c", "exec /usr/bin/kured --period=1m"], true),
            ("kured/busybox", &["sh", "-c", "touch /var/run/kured"], false),
            ("mirror/kured-exporter:1", &["--for", "kured"], false),
        ] {
            assert_eq!(runs_kured(image, words.iter().copied()), expected, "{image} {words:?}");
        }
    }
}
