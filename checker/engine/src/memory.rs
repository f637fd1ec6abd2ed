//! The memory use of this process, read from Linux's `/proc`. Without that, searches estimate their own.
//!
//! `memory-stats` knows neither the peak nor the limit, so only [`bytes_in_use`] could use it. For that, its `libc` would
//! add a CPU second to the first build of a test.

use selvedge_spec::interpret::{Row, Value, World};

/// Returns the largest resident size of this process so far, in bytes; 0 where it is unknown.
#[must_use]
pub fn peak_bytes() -> u64 {
    // The memory of WebAssembly never shrinks.
    #[cfg(target_arch = "wasm32")]
    return core::arch::wasm32::memory_size::<0>() as u64 * (64 << 10);
    #[cfg(not(target_arch = "wasm32"))]
    status("VmHWM:")
}

/// Returns the resident size of this process, in bytes; 0 where `/proc` does not exist.
#[must_use]
pub fn bytes_in_use() -> u64 {
    status("VmRSS:")
}

/// The address space that the program itself, its stacks and the reserves of the allocators take.
const RESERVED_BYTES: u64 = 320 << 20;

/// Returns the bytes that the process can allocate within its address limit (`ulimit -v`), if it has one and `/proc`
/// exists.
#[must_use]
pub fn addressable_bytes() -> Option<u64> {
    // It can address 4 GiB, of which some are taken.
    if cfg!(target_arch = "wasm32") {
        return Some(3 << 30);
    }

    let limits = std::fs::read_to_string("/proc/self/limits").ok()?;
    let line = limits.lines().find_map(|line| line.strip_prefix("Max address space"))?;
    let limit: u64 = line.split_whitespace().next()?.parse().ok()?;

    // The reserve could take all of a small limit.
    let least_share = limit / 8;
    Some(limit.saturating_sub(RESERVED_BYTES).max(least_share))
}

/// A rough size in bytes of one field, or of one element of a list, in all copies that a search keeps of it.
const BYTES_PER_VALUE: u64 = 64;

/// A row, and a world, each take about as much memory as this number of values.
const VALUES_PER_ROW: usize = 4;

/// The least and the most estimated bytes between two measurements, which cost a system call each.
const MIN_MEASUREMENT_INTERVAL: u64 = 256 << 10;
const MAX_MEASUREMENT_INTERVAL: u64 = 8 << 20;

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

fn estimated_bytes(world: &World) -> u64 {
    let values_of_rows = world.all_rows().map(|(_, row)| VALUES_PER_ROW + row.fields.len() + list_elements(row));
    let values = VALUES_PER_ROW + values_of_rows.sum::<usize>();
    values as u64 * BYTES_PER_VALUE
}

/// The growth of this process during a search that cannot compute the size of its worlds.
///
/// An estimate of that size decides only when to measure, so that large worlds are measured as often as small ones.
/// Without `/proc`, the estimate takes the place of the measurement.
#[derive(Debug, Default)]
pub(crate) struct MemoryGrowth {
    /// The resident size at the first measurement.
    start: Option<u64>,
    /// The growth until the last measurement.
    bytes: u64,
    /// The estimated growth since then.
    unmeasured: u64,
    /// The number of worlds in the estimate.
    worlds: u64,
}

impl MemoryGrowth {
    /// Notes that the search has `total_worlds` in all. Those found since the last call count as large as `recent`.
    pub(crate) fn add(&mut self, total_worlds: u64, recent: &World) {
        let found = total_worlds - self.worlds;
        self.worlds = total_worlds;
        if found > 0 {
            self.unmeasured += found * estimated_bytes(recent);
        }
    }

    /// Returns the number of worlds that were noted.
    pub(crate) fn worlds(&self) -> u64 {
        self.worlds
    }

    /// Measures the process if that is due, and returns true if it has grown by more than `limit` bytes.
    pub(crate) fn exceeds(&mut self, limit: u64) -> bool {
        let interval = (limit / 32).clamp(MIN_MEASUREMENT_INTERVAL, MAX_MEASUREMENT_INTERVAL);
        if self.unmeasured >= interval {
            self.note_resident_size(bytes_in_use());
        }
        self.bytes > limit
    }

    /// Notes the resident size, which is 0 if it is unknown.
    fn note_resident_size(&mut self, resident: u64) {
        if resident == 0 {
            self.bytes += self.unmeasured;
        } else {
            let start = *self.start.get_or_insert(resident);
            self.bytes = self.bytes.max(resident.saturating_sub(start));
        }
        self.unmeasured = 0;
    }
}

/// Reads one field of `/proc/self/status`, which counts in units of 1024 bytes.
fn status(field: &str) -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix(field));
    let kilobytes = line.and_then(|line| line.trim().trim_end_matches("kB").trim().parse::<u64>().ok());
    kilobytes.unwrap_or(0) * 1024
}

#[cfg(test)]
mod tests {
    use super::MemoryGrowth;

    #[test]
    fn the_estimate_counts_only_where_nothing_is_measured() {
        for (sizes, expected) in [([0, 0, 0], 300), ([50, 70, 60], 20)] {
            let mut growth = MemoryGrowth::default();
            for resident in sizes {
                growth.unmeasured += 100;
                growth.note_resident_size(resident);
            }
            assert!(growth.exceeds(expected - 1) && !growth.exceeds(expected), "{sizes:?}");
        }
    }
}
