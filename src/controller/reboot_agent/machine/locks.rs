//! What would a reboot interrupt? Whatever cannot be checked delays the reboot too.

use std::fs::File;
use std::io::Result;
use std::os::unix::fs::MetadataExt as _;

use rustix::fs::{major, minor};
use rustix::process::{FlockType, Pid, fcntl_getlk};

use super::files::{Root, setting};

const PACKAGE_LOCKS: [&str; 5] = [
    "/var/lib/dpkg/lock-frontend",
    "/var/lib/dpkg/lock",
    "/run/unattended-upgrades.lock",
    "/var/lib/rpm/.rpm.lock",
    "/usr/lib/sysimage/rpm/.rpm.lock",
];

/// zypper starts rpm for each package, so only this file shows its whole transaction.
const ZYPPER: &str = "/run/zypp.pid";

pub fn held(root: &Root) -> Vec<String> {
    let holders = PACKAGE_LOCKS.into_iter().map(|path| (path, holder(root, path)));
    let packages =
        holders.chain([(ZYPPER, named_process(root, ZYPPER))]).filter_map(|(path, holder)| match holder {
            Ok(holder) => Some(format!("{} holds {path}", program(holder?))),
            Err(error) => Some(format!("cannot check the lock {path}: {error}")),
        });
    let inhibitors =
        inhibitors(root).unwrap_or_else(|error| vec![format!("listing the inhibitors has failed: {error}")]);
    packages.chain(inhibitors).collect()
}

/// Returns the process that has locked a file for writing. It takes no lock itself, because that could make apt fail.
fn holder(root: &Root, path: &str) -> Result<Option<i32>> {
    let Some(file) = root.open(path)? else { return Ok(None) };
    match fcntl_getlk(&file, &FlockType::ReadLock.into())? {
        Some(lock) => Ok(Some(Pid::as_raw(lock.pid))),
        None => flock_holder(&file),
    }
}

/// Finds a lock of `flock`, which scripts take, and about which `fcntl` knows nothing.
fn flock_holder(file: &File) -> Result<Option<i32>> {
    let file = file.metadata()?;
    let wanted = format!("{:02x}:{:02x}:{}", major(file.dev()), minor(file.dev()), file.ino());
    Ok(std::fs::read_to_string("/proc/locks")?.lines().find_map(|line| {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [_, "FLOCK", _, "WRITE", process, file, ..] if file == wanted => process.parse().ok(),
            _ => None,
        }
    }))
}

/// Returns the process whose ID is in a file, if it still runs.
fn named_process(root: &Root, path: &str) -> Result<Option<i32>> {
    let Some(process) = root.text(path)?.and_then(|text| text.trim().parse::<i32>().ok()) else {
        return Ok(None);
    };
    Ok(std::fs::exists(format!("/proc/{process}"))?.then_some(process))
}

fn program(process: i32) -> String {
    let name = std::fs::read_to_string(format!("/proc/{process}/comm"));
    name.as_deref().map_or("a program", str::trim).to_owned()
}

/// Returns the blocking inhibitors, which the signal ignores, and root's `systemctl reboot` before systemd 257.
fn inhibitors(root: &Root) -> Result<Vec<String>> {
    let mut found = Vec::new();
    for path in root.list("/run/systemd/inhibit")? {
        // Beside the file of an inhibitor lie its pipe, and files that are still being written.
        let is_inhibitor =
            path.file_name().is_some_and(|name| name.as_encoded_bytes().iter().all(u8::is_ascii_digit));
        if is_inhibitor
            && let Some(text) = root.text(&path)?
            && may_block(&text)
        {
            let [who, why] = ["WHO", "WHY"].map(|key| setting(&text, key).unwrap_or("unknown"));
            found.push(format!("systemd has a blocking inhibitor: \"{who}\" \"{why}\""));
        }
    }
    Ok(found)
}

/// systemd does not promise the format of these files, so only a known harmless inhibitor is passed.
fn may_block(inhibitor: &str) -> bool {
    setting(inhibitor, "MODE").is_none_or(|mode| !mode.starts_with("delay"))
        && setting(inhibitor, "WHAT").is_none_or(|what| what.contains("shutdown"))
}
