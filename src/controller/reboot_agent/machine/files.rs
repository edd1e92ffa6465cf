//! The files of the machine, read from inside the container.

use std::fs::File;
use std::io::{ErrorKind, Read as _, Result};
use std::path::{Component, Path, PathBuf};

use rustix::fs::{Mode, OFlags};
use rustix::io::Errno;

/// Linux follows as many links in one path.
const MAX_LINKS: u32 = 40;
const MAX_TEXT: u64 = 64 * 1024;

/// The directory in which the container sees the root of the machine.
pub struct Root(pub PathBuf);

impl Root {
    /// Returns where the container finds a path of the machine. Linux would resolve a link such as `/var/run -> /run` in the
    /// container, and the flag against that needs a newer kernel than Red Hat 8 has.
    fn resolve(&self, path: &Path) -> Result<PathBuf> {
        let (mut done, mut rest, mut links) = (PathBuf::new(), path.to_owned(), 0);
        loop {
            let mut parts = rest.components();
            let Some(part) = parts.next() else { return Ok(self.0.join(done)) };
            let mut after = parts.as_path().to_owned();
            match part {
                Component::RootDir => done.clear(),
                Component::ParentDir => _ = done.pop(),
                Component::CurDir | Component::Prefix(_) => {}
                Component::Normal(name) => match self.0.join(&done).join(name).read_link() {
                    Ok(_) if links == MAX_LINKS => return Err(Errno::LOOP.into()),
                    Ok(target) => (after, links) = (target.join(after), links + 1),
                    Err(_) => done.push(name),
                },
            }
            rest = after;
        }
    }

    pub fn exists(&self, path: impl AsRef<Path>) -> Result<bool> {
        self.resolve(path.as_ref())?.try_exists()
    }

    /// Opens a file, if it exists.
    pub fn open(&self, path: impl AsRef<Path>) -> Result<Option<File>> {
        optional(open(&self.resolve(path.as_ref())?))
    }

    /// Returns the beginning of a file, if it exists.
    pub fn text(&self, path: impl AsRef<Path>) -> Result<Option<String>> {
        self.open(path)?.map(|file| beginning(&file, MAX_TEXT)).transpose()
    }

    /// Returns the paths in a directory, in order. A missing directory has none.
    pub fn list(&self, directory: &str) -> Result<Vec<PathBuf>> {
        let directory = Path::new(directory);
        let entries = optional(self.resolve(directory)?.read_dir())?.into_iter().flatten();
        let mut paths =
            entries.map(|entry| Ok(directory.join(entry?.file_name()))).collect::<Result<Vec<_>>>()?;
        paths.sort();
        Ok(paths)
    }
}

/// Opens a file for reading. It follows no link, and waits for no pipe.
pub fn open(path: &Path) -> Result<File> {
    let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
    Ok(rustix::fs::open(path, flags, Mode::empty())?.into())
}

pub fn beginning(file: &File, bytes: u64) -> Result<String> {
    let mut text = Vec::new();
    file.take(bytes).read_to_end(&mut text)?;
    Ok(String::from_utf8_lossy(&text).into_owned())
}

/// Returns the value of a line `KEY=value`, without its quotes.
pub fn setting<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    let value = text.lines().rev().find_map(|line| line.strip_prefix(key)?.strip_prefix('='))?.trim();
    Some(
        ['"', '\'']
            .into_iter()
            .find_map(|quote| value.strip_prefix(quote)?.strip_suffix(quote))
            .unwrap_or(value),
    )
}

fn optional<T>(result: Result<T>) -> Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}
