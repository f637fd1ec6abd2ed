//! Crash injection: the host is killed at every write of a scripted workload and restarted, and its final state is
//! compared with a run without a crash. No request is lost or executed twice, and each key still refers to its
//! Operation (HA-09, HA-16, WD-55, WD-64).
//!
//! `benches/long.sh crashes` runs many of these tests.

mod disk;
mod process;
mod workload;

use crate::support::Hands;
use disk::Disk;
use fastrand::Rng;
use selvedge_host::{Entry, Host, Journal, MemoryJournal, Redb, Snapshot, Unwritten};
use selvedge_tests::scaled;
use serde_json::Value;
use std::num::NonZero;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;
use workload::{World, rows_that_stay};

/// The entries that a journal has confirmed as written.
type Written = Arc<Mutex<Vec<Entry>>>;

/// A journal that records the confirmed entries.
struct Counted<J> {
    journal: J,
    written: Written,
}

impl<J: Journal> Journal for Counted<J> {
    fn append(&mut self, entry: &Entry) -> Result<(), Unwritten> {
        self.journal.append(entry)?;
        self.written.lock().unwrap().push(entry.clone());
        Ok(())
    }

    fn checkpoint(&mut self, snapshot: &Snapshot) -> Result<(), Unwritten> {
        self.journal.checkpoint(snapshot)
    }

    fn snapshot(&self) -> Result<Option<Snapshot>, Unwritten> {
        self.journal.snapshot()
    }

    fn entries(&self) -> Result<Vec<Entry>, Unwritten> {
        self.journal.entries()
    }

    fn needs_snapshots(&self) -> bool {
        self.journal.needs_snapshots()
    }

    fn is_outdated(&self) -> bool {
        self.journal.is_outdated()
    }

    fn restore(&self, take: &mut dyn FnMut(Entry) -> Result<(), Unwritten>) -> Result<(), Unwritten> {
        self.journal.restore(take)
    }
}

/// Opens a host with a fixed random seed, and records the confirmed entries.
fn open<J: Journal>(journal: J, world: &World, written: &Written) -> Result<Host<Counted<J>, Hands>, Unwritten> {
    let mut host = Host::open(Counted { journal, written: written.clone() }, world.hands.clone())?;
    host.draw_with(Rng::with_seed(1));
    Ok(host)
}

/// A disk with an empty journal. A host's file gets its name only when it is a complete journal.
fn made(seed: u64) -> Disk {
    let disk = Disk::new(seed);
    drop(Redb::open_in(disk.clone()).unwrap());
    disk
}

/// The result of a run without a crash.
struct Reference {
    entries: Vec<Entry>,
    rows: Vec<(&'static str, Value)>,
    /// The number of writes.
    writes: u64,
}

impl Reference {
    fn new() -> Self {
        let (disk, mut world) = (made(0), World::default());
        let before = disk.writes();
        let written = Written::default();
        let mut host = open(Redb::open_in(disk.clone()).unwrap(), &world, &written).unwrap();
        world.play(&mut host).unwrap();
        let (rows, writes) = (rows_that_stay(&host), disk.writes() - before);
        let entries = written.lock().unwrap().clone();
        Self { entries, rows, writes }
    }

    /// Stops the workload at each of these writes in turn, counted from the last restart, and then completes it.
    fn survives(&self, seed: u64, stops: &[u64]) {
        let (disk, mut world) = (made(seed), World::default());
        for (crash, stop) in stops.iter().enumerate() {
            disk.stop_at(*stop);
            let written = Written::default();
            let journal = Redb::open_in(disk.clone());
            let ended = journal.and_then(|journal| open(journal, &world, &written));
            let ended = ended.is_ok_and(|mut host| world.play(&mut host).is_ok());
            disk.restart();
            if crash == 0 && !ended {
                self.holds(&disk, written.lock().unwrap().len(), &format!("seed {seed}, stopped at {stop}"));
            }
        }
        let mut host = open(Redb::open_in(disk).unwrap(), &world, &Arc::default()).unwrap();
        world.play(&mut host).unwrap();
        assert_eq!(rows_that_stay(&host), self.rows, "seed {seed}, stopped at {stops:?}");
        world.replays(&mut host);
    }

    /// After the first crash, the store contains all confirmed entries, and at most one more step.
    fn holds(&self, disk: &Disk, written: usize, run: &str) {
        let journal = Redb::open_in(disk.clone()).unwrap_or_else(|error| panic!("{error}: {run}"));
        let end = usize::try_from(journal.written()).unwrap();
        assert!((written..=written + 1).contains(&end), "{end} of {written} steps: {run}");
        let mut steps = MemoryJournal::default();
        self.entries[..end].iter().for_each(|entry| steps.append(entry).unwrap());
        let (found, expected) = (Host::open(journal, Hands::default()), Host::open(steps, Hands::default()).unwrap());
        let found = found.unwrap_or_else(|error| panic!("{error}: {run}"));
        assert_eq!(found.store(), expected.store(), "{run}");
    }

    /// Stops at each write in turn. Every other run stops a second time, at a random write.
    fn run(&self, seed: u64) {
        let mut rng = Rng::with_seed(seed);
        let stops = [seed % self.writes + 1, rng.u64(1..=self.writes)];
        self.survives(seed, &stops[..rng.usize(1..=2)]);
    }

    /// Executes this number of runs on all cores. The number of a run is its seed.
    fn runs(&self, runs: u64) {
        let next = AtomicU64::new(0);
        thread::scope(|scope| {
            for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
                scope.spawn(|| {
                    while let Some(seed) = Some(next.fetch_add(1, Ordering::Relaxed)).filter(|seed| *seed < runs) {
                        self.run(seed);
                    }
                });
            }
        });
    }
}

#[test]
fn ha_16_a_crash_at_any_point_loses_and_duplicates_nothing() {
    let reference = Reference::new();
    let runs = scaled(reference.writes);
    reference.runs(runs);
}
