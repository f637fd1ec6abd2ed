//! The memory use of this process, read from Linux's `/proc`.

use selvedge_spec::interpret::{Row, Value};

/// Returns the largest resident size of this process so far, in bytes; 0 where `/proc` does not exist.
#[must_use]
pub fn peak_bytes() -> u64 {
    status("VmHWM:")
}

/// Returns the resident size of this process, in bytes; 0 where `/proc` does not exist.
#[must_use]
pub fn bytes_in_use() -> u64 {
    status("VmRSS:")
}

/// The number of new worlds between two measurements of [`MemoryGrowth`].
const WORLDS_PER_MEASUREMENT: u64 = 1 << 13;

/// A world without lists takes about as much memory as this number of elements.
const ELEMENTS_PER_WORLD: u64 = 32;

/// Counts the elements of all lists and sets in a row. They are the only part of a row that can grow.
pub(crate) fn list_elements(row: &Row) -> usize {
    fn inside(value: &Value) -> usize {
        match value {
            Value::List(items) => items.len() + items.iter().map(inside).sum::<usize>(),
            Value::Record(fields) => fields.iter().flatten().map(inside).sum(),
            _ => 0,
        }
    }
    row.fields.iter().flatten().map(inside).sum()
}

/// The growth of this process during a search that cannot compute the size of its worlds.
#[derive(Debug, Default)]
pub(crate) struct MemoryGrowth {
    /// The resident size at the first measurement.
    start: Option<u64>,
    /// The number of worlds at the last measurement, and the growth until then.
    worlds: u64,
    bytes: u64,
    elements: u64,
}

impl MemoryGrowth {
    /// Notes a row of a world. Long lists make the measurements more frequent.
    pub(crate) fn add(&mut self, row: &Row) {
        self.elements += list_elements(row) as u64;
    }

    /// Returns true if the process has grown by more than `limit` bytes.
    pub(crate) fn exceeds(&mut self, worlds: u64, limit: u64) -> bool {
        let worlds = worlds + self.elements / ELEMENTS_PER_WORLD;
        if worlds >= self.worlds + WORLDS_PER_MEASUREMENT {
            let now = bytes_in_use();
            self.bytes = self.bytes.max(now.saturating_sub(*self.start.get_or_insert(now)));
            self.worlds = worlds;
        }
        self.bytes > limit
    }
}

/// Reads one field of `/proc/self/status`, which counts in units of 1024 bytes.
fn status(field: &str) -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix(field));
    let kilobytes = line.and_then(|line| line.trim().trim_end_matches("kB").trim().parse::<u64>().ok());
    kilobytes.unwrap_or(0) * 1024
}
