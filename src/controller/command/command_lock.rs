//! Tells whether an earlier `drain` has ended without releasing its nodes.
//!
//! A running drain holds a lock on an empty file that is named after its uid. The kernel releases the lock however the process
//! ends. Only such a file without a lock proves that the drain has ended. A process ID proves nothing: it has another meaning
//! on each machine and in each container. Without the proof a drain counts as alive until its claims expire.

use std::fs::File;
use std::path::PathBuf;

/// The lock of a running drain. Its file stays when this is dropped.
pub struct CommandLock {
    _file: File,
    path: PathBuf,
}

impl CommandLock {
    /// Takes the lock. Returns `None` if the temporary directory does not allow it; the drain works all the same.
    pub fn take(uid: &str) -> Option<Self> {
        let path = path(uid)?;
        let file = File::create_new(&path).ok()?;
        let is_locked = file.try_lock().is_ok();
        let lock = Self { _file: file, path };
        if is_locked {
            return Some(lock);
        }
        lock.remove();
        None
    }

    /// Removes the file, when no claim of the drain is left.
    pub fn remove(self) {
        // A file that stays does no harm.
        let _ = std::fs::remove_file(&self.path);
    }
}

/// Whether the drain with this uid has certainly ended.
pub fn has_ended(uid: &str) -> bool {
    // A shared lock, so that two commands can ask at the same time.
    path(uid).and_then(|path| File::open(path).ok()).is_some_and(|file| file.try_lock_shared().is_ok())
}

/// Returns the file of a drain. The uid may come from an annotation, so it is checked.
fn path(uid: &str) -> Option<PathBuf> {
    let is_valid = uid.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    is_valid.then(|| std::env::temp_dir().join(format!("drainplan-{uid}.lock")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_released_lock_proves_the_end() {
        let uid = format!("{}-test", std::process::id());
        assert!(!has_ended(&uid), "a drain on another machine has no file here");
        let lock = CommandLock::take(&uid).unwrap();
        assert!(!has_ended(&uid));
        drop(lock);
        assert!(has_ended(&uid));
        std::fs::remove_file(path(&uid).unwrap()).unwrap();

        CommandLock::take(&uid).unwrap().remove();
        assert!(!path(&uid).unwrap().exists());
        assert_eq!(path("../x"), None);
    }
}
