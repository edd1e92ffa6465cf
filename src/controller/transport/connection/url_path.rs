//! Names in the paths of requests.
//!
//! kube puts names into a URL as they are, so `../x` or `x?y` would ask for another object. The API server does not check
//! every name: an owner reference may have any, and a PodDisruptionBudget almost any. Names of nodes, pods, namespaces and
//! workloads that the server has returned need no check.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// All characters but the unreserved ones of RFC 3986.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// A name that no object can have. The text is that of client-go, which budgets report too.
#[derive(Debug, thiserror::Error)]
#[error("invalid resource name {name:?}: [{}]", .problems.join(" "))]
pub struct InvalidName {
    name: String,
    problems: Vec<&'static str>,
}

/// Returns a name as one segment of a path.
///
/// # Errors
/// When no escape helps, because the server decodes a path before it splits it.
pub fn segment(name: &str) -> Result<String, InvalidName> {
    let rules = [
        (name.is_empty(), "may not be empty"),
        (name == ".", "may not be '.'"),
        (name == "..", "may not be '..'"),
        (name.contains('/'), "may not contain '/'"),
        (name.contains('%'), "may not contain '%'"),
    ];
    let problems: Vec<&str> =
        rules.iter().filter(|(is_broken, _)| *is_broken).map(|(_, rule)| *rule).collect();
    if problems.is_empty() {
        Ok(utf8_percent_encode(name, ESCAPED).to_string())
    } else {
        Err(InvalidName { name: name.to_owned(), problems })
    }
}

/// Whether an `apiVersion` can be part of a path: `v1`, or `example.com/v1`.
#[must_use]
pub fn is_api_version(api_version: &str) -> bool {
    api_version.splitn(2, '/').all(|part| segment(part).is_ok_and(|escaped| escaped == part))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_or_refuses_names() {
        assert_eq!(segment("ip-10-0-0-1.eu").unwrap(), "ip-10-0-0-1.eu");
        assert_eq!(segment("a?b#c d\u{1b}é").unwrap(), "a%3Fb%23c%20d%1B%C3%A9");
        for name in ["", ".", "..", "a/b", "%2e%2e"] {
            assert!(segment(name).is_err(), "{name}");
        }
        let error = segment("../a%").unwrap_err().to_string();
        assert_eq!(error, "invalid resource name \"../a%\": [may not contain '/' may not contain '%']");
    }

    #[test]
    fn knows_api_versions() {
        assert!(is_api_version("v1") && is_api_version("example.com/v1beta1"));
        for wrong in ["", "../v1", "a/..", "a/v1/namespaces", "a/v1?x", "a/"] {
            assert!(!is_api_version(wrong), "{wrong}");
        }
    }
}
