//! The files that the agent exchanges with the container `machine`, whose script is in `manifests/components/reboot/daemon-set.yaml`.
//!
//! | file | writer | meaning |
//! | --- | --- | --- |
//! | `unknown` | prepare | The sentinel has not answered yet. The container `machine` removes the file. |
//! | `required` | machine | The machine needs a reboot. |
//! | `ordered` | agent | A reboot is ordered, so the locks of the machine matter. |
//! | `busy` | machine | No reboot may begin. The file says why, and is empty until the locks are checked. |
//! | `reboot` | agent | The reboot is recorded on the Node, and may begin. |
//! | `asked` | agent | A reboot is ordered, although the machine seems to need none. |
//! | `declined` | machine | The sentinel has said no since then. |
//! | `agent` | agent | The problem of the agent, which the readiness probe prints. Its age shows an agent that hangs. |

use std::io::{ErrorKind, Result};
use std::path::Path;

pub const UNKNOWN: &str = "unknown";
pub const REQUIRED: &str = "required";
pub const ORDERED: &str = "ordered";
pub const BUSY: &str = "busy";
pub const REBOOT: &str = "reboot";
pub const ASKED: &str = "asked";
pub const DECLINED: &str = "declined";
pub const PROBLEM: &str = "agent";
/// How many characters of `busy` are kept.
const MAX_REASON: usize = 400;

/// What the other container says about the machine.
#[derive(PartialEq, Eq)]
pub struct Host {
    pub has_answered: bool,
    pub needs_reboot: bool,
    pub has_declined: bool,
    pub busy: Option<String>,
}

impl Host {
    pub fn read(directory: &Path) -> Self {
        let busy = match std::fs::read(directory.join(BUSY)) {
            Ok(text) => {
                let lines = String::from_utf8_lossy(&text).lines().collect::<Vec<_>>().join("; ");
                Some(lines.chars().take(MAX_REASON).collect())
            }
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            Err(error) => Some(format!("the agent cannot read the file {BUSY}: {error}")),
        };
        Self {
            // This file is read first, because it is removed last.
            has_answered: !directory.join(UNKNOWN).exists(),
            needs_reboot: directory.join(REQUIRED).exists(),
            has_declined: directory.join(DECLINED).exists(),
            busy,
        }
    }
}

/// Creates or removes an empty file.
pub fn set(directory: &Path, name: &str, exists: bool) -> Result<()> {
    let path = directory.join(name);
    if exists {
        return std::fs::write(path, "");
    }
    std::fs::remove_file(path)
        .or_else(|error| if error.kind() == ErrorKind::NotFound { Ok(()) } else { Err(error) })
}

/// Replaces the file with the problem at once, so that no probe reads half of it.
pub fn report(directory: &Path, problem: &str) -> Result<()> {
    let new = directory.join(PROBLEM).with_extension("new");
    std::fs::write(&new, problem)?;
    std::fs::rename(new, directory.join(PROBLEM))
}
