//! Reads a file that is still growing, across its rotations.
//!
//! A rotation renames `app.log.1` to `app.log.2` and `app.log` to `app.log.1`, and starts a new `app.log`. The *age* of
//! a file is the number at the end of its name, or 0 without one.

use selvedge_engine::__private::progress::Watch;
use std::fs::{self, File, Metadata};
use std::io::{self, Read, Seek};
use std::path::PathBuf;
use std::time::Duration;

/// The time between two looks at a file that has no new lines.
const PAUSE: Duration = Duration::from_millis(100);

/// A reader that waits at the end of its file. It ends when it is interrupted and has read everything.
pub struct Follower {
    /// The name of the newest file.
    pub path: PathBuf,
    /// The file that is being read.
    pub file: File,
    /// The request to end.
    pub watch: Watch,
}

impl Follower {
    /// The file with the lines after those of the open one, if that was rotated: `PATH.1` after `PATH.2`, else `PATH`.
    fn successor(&self) -> io::Result<Option<File>> {
        let current = identity(&self.file.metadata()?);
        let files = self.files_by_age();
        let next_age = match files.iter().position(|file| *file == Some(current)) {
            Some(0) => return Ok(None),
            Some(age) => age - 1,
            // The open file was deleted, or has got another kind of name.
            None => 0,
        };
        let next = match File::open(self.name(next_age)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            next => next?,
        };

        // If a rotation came in between, the wrong file may have been opened. The next call tries again.
        let is_unchanged = self.files_by_age() == files;
        Ok(is_unchanged.then_some(next))
    }

    /// The name of a file after this number of rotations.
    fn name(&self, age: usize) -> PathBuf {
        if age == 0 { self.path.clone() } else { self.path.with_added_extension(age.to_string()) }
    }

    /// The identity of the file of each age.
    fn files_by_age(&self) -> Vec<Option<FileIdentity>> {
        let identity_at = |age| fs::metadata(self.name(age)).ok().map(|metadata| identity(&metadata));
        // A rotation renames one file after the other, so one name can be missing.
        let ages = (0..usize::MAX).take_while(|age| identity_at(*age).or(identity_at(age + 1)).is_some());
        ages.map(identity_at).collect()
    }
}

impl Read for Follower {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            // Both come before the read, so that no line that was written before them is lost.
            let is_last = self.watch.is_interrupted();
            let successor = self.successor()?;
            let count = self.file.read(buffer)?;
            if count > 0 || buffer.is_empty() {
                return Ok(count);
            }
            match successor {
                Some(next) => self.file = next,
                // The file was truncated, as by a rotation that copies it.
                None if self.file.metadata()?.len() < self.file.stream_position()? => self.file.rewind()?,
                None if is_last => return Ok(0),
                None => std::thread::sleep(PAUSE),
            }
        }
    }
}

type FileIdentity = cfg_select! {
    unix => { u64 }
    _ => { Option<std::time::SystemTime> }
};

#[cfg(unix)]
fn identity(file: &Metadata) -> FileIdentity {
    std::os::unix::fs::MetadataExt::ino(file)
}

#[cfg(not(unix))]
fn identity(file: &Metadata) -> FileIdentity {
    file.created().ok()
}
