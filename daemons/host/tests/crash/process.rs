//! The same test with a real file, and with a process that really ends during a write.

use super::workload::{World, rows_that_stay};
use super::{Reference, open};
use redb::backends::FileBackend;
use redb::{BackendError, StorageBackend};
use selvedge_host::Redb;
use std::fs::File;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Environment variables for the child process: its file, and the write at which it ends.
const FILE: &str = "SELVEDGE_HOST_FILE";
const STOP: &str = "SELVEDGE_HOST_STOP";

/// A file that ends its process at a chosen write.
#[derive(Debug)]
struct Deadly {
    file: FileBackend,
    left: AtomicU64,
}

impl Deadly {
    fn open(path: &Path, stop: u64) -> Self {
        let file = File::options().read(true).write(true).create(true).truncate(false).open(path).unwrap();
        Self { file: FileBackend::new(file), left: AtomicU64::new(stop) }
    }

    fn count(&self) {
        if self.left.fetch_sub(1, Ordering::Relaxed) == 1 {
            std::process::abort();
        }
    }
}

impl StorageBackend for Deadly {
    fn len(&self) -> Result<u64, BackendError> {
        self.file.len()
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        self.file.read(offset, out)
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        self.count();
        self.file.set_len(len)
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        self.count();
        self.file.sync_data()
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        self.count();
        self.file.write(offset, data)
    }
}

/// Runs the workload on a file. As a child process of the next test, it ends at a chosen write; otherwise it runs to
/// the end.
#[test]
fn child() {
    let directory = tempfile::tempdir().unwrap();
    let path = std::env::var_os(FILE).map_or(directory.path().join("journal"), Into::into);
    let stop = std::env::var(STOP).map_or(u64::MAX, |stop| stop.parse().unwrap());
    let mut world = World::default();
    world.tells = std::env::var_os(FILE).is_some();
    let journal = Redb::open_in(Deadly::open(&path, stop)).unwrap();
    let mut host = open(journal, &world, &Arc::default()).unwrap();
    world.play(&mut host).unwrap();
    world.replays(&mut host);
}

#[test]
fn ha_16_a_killed_process_loses_and_duplicates_nothing() {
    let reference = Reference::new();
    let directory = tempfile::tempdir().unwrap();
    for share in 1..=8 {
        let path = directory.path().join(share.to_string());
        drop(Redb::open(&path).unwrap());
        let child = Command::new(std::env::current_exe().unwrap())
            .args(["--exact", "crash::process::child", "--nocapture"])
            .env(FILE, &path)
            .env(STOP, (reference.writes * share / 9).to_string())
            .output()
            .unwrap();
        assert!(!child.status.success(), "it was to end in the midst of a write");
        let mut world = World::read(&String::from_utf8(child.stdout).unwrap());
        let mut host = open(Redb::open(&path).unwrap(), &world, &Arc::default()).unwrap();
        world.play(&mut host).unwrap();
        assert_eq!(rows_that_stay(&host), reference.rows, "stopped at the share {share}");
        world.replays(&mut host);
    }
}

#[test]
fn a_partly_created_journal_is_created_again() {
    let directory = tempfile::tempdir().unwrap();
    let path = directory.path().join("journal");
    std::fs::write(directory.path().join("journal.new"), "redb, torn").unwrap();
    let mut world = World::default();
    world.play(&mut open(Redb::open(&path).unwrap(), &world, &Arc::default()).unwrap()).unwrap();
    assert!(!directory.path().join("journal.new").exists());
    // A file that is no journal stays unchanged.
    std::fs::write(&path, "somebody's letter").unwrap();
    assert!(Redb::open(&path).is_err());
    assert_eq!(std::fs::read(&path).unwrap(), b"somebody's letter");
}
