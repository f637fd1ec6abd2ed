//! A simulated disk that fails at a chosen write. After a restart, it keeps a random part of the unsynced data, so it
//! simulates torn writes.

use fastrand::Rng;
use redb::{BackendError, StorageBackend};
use std::io::Error;
use std::sync::{Arc, Mutex, MutexGuard};

/// Shared by the host that uses the disk and the test that stops it.
#[derive(Clone, Debug)]
pub(crate) struct Disk(Arc<Mutex<Platter>>);

#[derive(Debug)]
struct Platter {
    synced: Vec<u8>,
    /// The content as the host reads it, with all unsynced writes.
    written: Vec<u8>,
    unsynced: Vec<Change>,
    /// The number of writes and syncs so far, and the number of the first one that fails.
    writes: u64,
    stop: u64,
    rng: Rng,
}

#[derive(Debug)]
enum Change {
    Bytes(usize, Vec<u8>),
    Length(usize),
}

impl Change {
    fn apply(&self, bytes: &mut Vec<u8>) {
        match self {
            Self::Bytes(start, data) => {
                bytes.resize(bytes.len().max(start + data.len()), 0);
                bytes[*start..start + data.len()].copy_from_slice(data);
            }
            Self::Length(length) => bytes.resize(*length, 0),
        }
    }
}

impl Disk {
    /// An empty disk that works.
    pub(crate) fn new(seed: u64) -> Self {
        Self(Arc::new(Mutex::new(Platter {
            synced: Vec::new(),
            written: Vec::new(),
            unsynced: Vec::new(),
            writes: 0,
            stop: u64::MAX,
            rng: Rng::with_seed(seed),
        })))
    }

    /// The number of writes and syncs so far.
    pub(crate) fn writes(&self) -> u64 {
        self.platter().writes
    }

    /// Makes all operations fail from this write on. Writes are counted from 1 and from this call.
    pub(crate) fn stop_at(&self, write: u64) {
        let mut platter = self.platter();
        platter.stop = platter.writes + write;
    }

    /// Makes the disk work again. The unsynced data is complete (the process was killed), or a random part of it is
    /// left (the power failed): each write is complete, torn or missing.
    pub(crate) fn restart(&self) {
        let mut guard = self.platter();
        let platter = &mut *guard;
        let power_failed = platter.rng.bool();
        for change in std::mem::take(&mut platter.unsynced) {
            let kept = match (change, platter.rng.u8(..3)) {
                (Change::Bytes(..), 0) if power_failed => continue,
                (Change::Bytes(start, data), 1) if power_failed => {
                    Change::Bytes(start, data[..platter.rng.usize(..data.len())].to_vec())
                }
                (change, _) => change,
            };
            kept.apply(&mut platter.synced);
        }
        platter.written = platter.synced.clone();
        platter.stop = u64::MAX;
    }

    fn platter(&self) -> MutexGuard<'_, Platter> {
        self.0.lock().unwrap()
    }
}

impl Platter {
    /// Counts a write, and returns an error if the disk has stopped.
    fn count(&mut self) -> Result<(), BackendError> {
        if self.writes >= self.stop {
            return Err(stopped());
        }
        self.writes += 1;
        if self.writes == self.stop { Err(stopped()) } else { Ok(()) }
    }

    fn change(&mut self, change: Change) -> Result<(), BackendError> {
        let done = self.count();
        // The write at which the disk stops may still have reached it.
        if done.is_ok() || self.writes == self.stop {
            change.apply(&mut self.written);
            self.unsynced.push(change);
        }
        done
    }
}

fn stopped() -> BackendError {
    Error::other("the disk stopped").into()
}

impl StorageBackend for Disk {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.platter().written.len() as u64)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let start = usize::try_from(offset).map_err(Error::other)?;
        let platter = self.platter();
        let bytes = platter.written.get(start..start + out.len()).ok_or_else(|| Error::other("beyond the end"))?;
        out.copy_from_slice(bytes);
        Ok(())
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        self.platter().change(Change::Length(usize::try_from(len).map_err(Error::other)?))
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        let mut guard = self.platter();
        guard.count()?;
        let platter = &mut *guard;
        std::mem::take(&mut platter.unsynced).iter().for_each(|change| change.apply(&mut platter.synced));
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        self.platter().change(Change::Bytes(usize::try_from(offset).map_err(Error::other)?, data.to_vec()))
    }
}
