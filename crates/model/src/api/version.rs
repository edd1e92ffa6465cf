//! Versions of kubelets, such as `v1.35.2` or `v1.35.2+k3s1`.

use std::fmt;

/// The version of a kubelet, or the one that a plan upgrades to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KubeletVersion<'a> {
    numbers: [u32; 3],
    /// What a distribution adds, such as `+k3s1` or `-eks-1a2b3c`. Only the revisions of k3s, RKE2 and k0s have an order.
    suffix: &'a str,
}

impl<'a> KubeletVersion<'a> {
    /// Reads a version. The `v` is optional.
    #[must_use]
    pub fn parse(text: &'a str) -> Option<Self> {
        let text = text.strip_prefix('v').unwrap_or(text);
        let (numbers, suffix) = text.split_at(text.find(['-', '+']).unwrap_or(text.len()));
        let mut parts = numbers.split('.').map(str::parse);
        let numbers = [parts.next()?.ok()?, parts.next()?.ok()?, parts.next()?.ok()?];
        let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-+.".contains(letter);
        (parts.next().is_none() && suffix.len() != 1 && suffix.chars().all(is_plain))
            .then_some(Self { numbers, suffix })
    }

    /// Whether a kubelet has this version. Without a suffix of its own, this version matches any suffix.
    ///
    /// The first character of a suffix does not count: the tag of an image has `-k3s1` where the kubelet reports `+k3s1`.
    #[must_use]
    pub fn matches(self, kubelet: &str) -> bool {
        KubeletVersion::parse(kubelet).is_some_and(|kubelet| {
            kubelet.numbers == self.numbers
                && (self.suffix.is_empty() || kubelet.suffix.get(1..) == self.suffix.get(1..))
        })
    }

    /// Whether a kubelet is newer than this version.
    #[must_use]
    pub fn is_older_than(self, kubelet: &str) -> bool {
        let Some(kubelet) = KubeletVersion::parse(kubelet) else { return false };
        let revisions = ["k3s", "rke2r", "k0s."]
            .into_iter()
            .find_map(|name| self.revision(name).zip(kubelet.revision(name)));
        let (own, other) = revisions.unwrap_or_default();
        (self.numbers, own) < (kubelet.numbers, other)
    }

    /// Returns the number after the name of a distribution: 3 for `+rke2r3`.
    fn revision(self, distribution: &str) -> Option<u32> {
        self.suffix.get(1..)?.strip_prefix(distribution)?.parse().ok()
    }

    /// Returns the first minor version that an upgrade of a kubelet would leave out, such as `v1.33`.
    #[must_use]
    pub fn skipped_minor(self, kubelet: &str) -> Option<String> {
        let [major, minor, _] = KubeletVersion::parse(kubelet)?.numbers;
        let next = minor.checked_add(1)?;
        (self.numbers > [major, next, u32::MAX]).then(|| format!("v{major}.{next}"))
    }

    /// Whether a kubelet needs no upgrade to this version.
    #[must_use]
    pub fn is_reached_by(self, kubelet: &str) -> bool {
        self.matches(kubelet) || self.is_older_than(kubelet)
    }

    /// Whether this version has a higher minor version than a kubelet.
    #[must_use]
    pub fn has_higher_minor_than(self, kubelet: &str) -> bool {
        let minor = |KubeletVersion { numbers: [major, minor, _], .. }| (major, minor);
        KubeletVersion::parse(kubelet).is_some_and(|kubelet| minor(self) > minor(kubelet))
    }
}

/// Writes it as a kubelet reports it, with the `v`.
impl fmt::Display for KubeletVersion<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.numbers;
        write!(f, "v{major}.{minor}.{patch}{}", self.suffix)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_suffix_counts_only_if_the_target_has_one() {
        for (target, kubelet, matches, is_newer) in [
            ("1.35.2", "v1.35.2", true, false),
            ("v1.35.2", "v1.35.2+k3s1", true, false),
            ("v1.35.2", "v1.35.2-eks-1a2b3c", true, false),
            ("v1.35.2+k3s1", "v1.35.2+k3s1", true, false),
            ("v1.35.2-k3s1", "v1.35.2+k3s1", true, false),
            ("v1.35.2+k3s2", "v1.35.2+k3s1", false, false),
            ("v1.35.2+k3s1", "v1.35.2", false, false),
            ("v1.35.2", "v1.35.20", false, true),
            ("v1.35.9", "v1.35.10", false, true),
            ("v1.35.2", "v1.9.30", false, false),
            ("v1.35.2", "", false, false),
            ("v1.35.2+rke2r1", "v1.35.2+rke2r3", false, true),
            ("v1.35.2-k3s9", "v1.35.2+k3s10", false, true),
            ("v1.35.3+rke2r1", "v1.35.2+rke2r3", false, false),
            ("v1.35.2-eks-1", "v1.35.2-eks-2", false, false),
        ] {
            let version = KubeletVersion::parse(target).unwrap();
            let found = (version.matches(kubelet), version.is_older_than(kubelet));
            assert_eq!(found, (matches, is_newer), "{target} {kubelet}");
        }
    }

    #[test]
    fn refuses_what_is_no_whole_version() {
        for text in ["", "v", "1.35", "1.35.x", "1.35.2.1", "1.35.2+", "V1.35.2", "1.35.2+k3s 1", "latest"] {
            assert_eq!(KubeletVersion::parse(text), None, "{text}");
        }
        assert_eq!(KubeletVersion::parse("1.35.2+k3s1").unwrap().to_string(), "v1.35.2+k3s1");
    }
}
