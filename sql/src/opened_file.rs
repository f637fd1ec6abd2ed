//! Notices that the file of an `SQLite` database was deleted or replaced.

use crate::Error;
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::{fs, io};

/// The file that `SQLite` has opened. With a write-ahead log it goes on writing to one that was deleted or replaced.
#[derive(Debug)]
pub(crate) struct OpenedFile {
    path: String,
    inode: u64,
    log: String,
    /// The inode of the write-ahead log at the last check that has passed, or 0 if there was none.
    log_inode: AtomicU64,
}

impl OpenedFile {
    /// Returns `None` if the database is no file.
    pub(crate) async fn find<B: Backend>(connection: &mut B::Connection) -> Option<Self> {
        if B::DIALECT != Dialect::Sqlite {
            return None;
        }

        let select = "SELECT file FROM pragma_database_list WHERE name = 'main'";
        let path = B::fetch(connection, select.to_owned(), Vec::new()).await.ok()?.concat().pop()??;
        let log = format!("{path}-wal");
        let log_inode = inode(&log).unwrap_or_default().into();
        Some(Self { inode: inode(&path)?, path, log, log_inode })
    }

    /// Like [`check`](Self::check), for each command. Listing the open files would take longer than the command, so
    /// this does it only after an inode has changed: no other file can get that of a log which is still open.
    pub(crate) fn check_cheaply(&self) -> Result<(), Error> {
        let log_inode = inode(&self.log).unwrap_or_default();
        if inode(&self.path) != Some(self.inode) || log_inode != self.log_inode.load(Ordering::Relaxed) {
            self.check()?;
            self.log_inode.store(log_inode, Ordering::Relaxed);
        }
        Ok(())
    }

    pub(crate) fn check(&self) -> Result<(), Error> {
        let lost = if inode(&self.path) != Some(self.inode) {
            &self.path
        } else if is_open_and_deleted(&self.log) {
            &self.log
        } else {
            return Ok(());
        };

        let words = format!("the file `{lost}` was deleted, moved or replaced: restart the program");
        Err(Error::Refused(io::Error::other(words).into()))
    }
}

/// The write-ahead log comes and goes with the connections, so its inode says nothing. Only Linux lists the open files.
fn is_open_and_deleted(path: &str) -> bool {
    let deleted = PathBuf::from(format!("{path} (deleted)"));
    let mut open = fs::read_dir("/proc/self/fd").into_iter().flatten().flatten();
    open.any(|file| fs::read_link(file.path()).is_ok_and(|target| target == deleted))
}

fn inode(path: &str) -> Option<u64> {
    #[cfg(unix)]
    let number = |file| std::os::unix::fs::MetadataExt::ino(&file);
    // Windows lets nobody replace an open file.
    #[cfg(not(unix))]
    let number = |_| 0;

    fs::metadata(path).ok().map(number)
}
