//! Queries over all rows of an entity, which guards and multi-row commands call.

use super::{Keyed, Rows, sorted_by_key};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::hash::{BuildHasher, Hash};
use foldhash::fast::SeedableRandomState;

/// Returns true if every row satisfies the test.
pub fn every<R>(rows: &Rows<R>, test: impl Fn(&R) -> bool) -> bool {
    rows.values().all(test)
}

/// Returns true if some row satisfies the test.
pub fn some<R>(rows: &Rows<R>, test: impl Fn(&R) -> bool) -> bool {
    rows.values().any(test)
}

/// Counts the rows that satisfy the test.
pub fn count<R>(rows: &Rows<R>, test: impl Fn(&R) -> bool) -> i64 {
    i64::try_from(rows.values().filter(|row| test(row)).count()).unwrap_or(i64::MAX)
}

/// Adds up a value of the rows that satisfy the test. The sum saturates at the limits of `i64`; intermediate results do
/// not.
#[allow(clippy::missing_panics_doc, reason = "a clamped number fits")]
pub fn sum<R, N: Into<i128>>(rows: &Rows<R>, test: impl Fn(&R) -> bool, value: impl Fn(&R) -> N) -> i64 {
    let values = rows.values().filter(|row| test(row)).map(|row| value(row).into());
    let sum = values.sum::<i128>().clamp(i64::MIN.into(), i64::MAX.into());
    i64::try_from(sum).expect("clamped")
}

/// Returns an aggregate that a database has computed, or else computes it.
#[inline]
pub fn total(totals: &[Option<i64>], index: usize, compute: impl FnOnce() -> i64) -> i64 {
    totals.get(index).copied().flatten().unwrap_or_else(compute)
}

/// Iterates over the rows that the others lack, or have with other values.
pub fn unlike<'r, R: Keyed + PartialEq>(rows: &'r Rows<R>, others: &'r Rows<R>) -> impl Iterator<Item = &'r R> {
    rows.values().filter(|row| others.get(row.key()) != Some(row))
}

/// Returns true if the rows that satisfy the test all have different values.
///
/// Every generated type has a hash, but records, JSON and Rust types have no order.
pub fn unique<'r, R, T: Eq + Hash + 'r>(
    rows: &'r Rows<R>,
    test: impl Fn(&R) -> bool,
    value: impl Fn(&'r R) -> &'r T,
) -> bool {
    let hasher = SeedableRandomState::with_seed(0, rows.seed);
    let values = || rows.values().filter(|row| test(row)).map(&value);

    // A repeated hash nearly always means a repeated value, which ends the loop. So the inner search runs about once.
    let mut hashes = BTreeSet::new();
    values()
        .enumerate()
        .all(|(index, own)| hashes.insert(hasher.hash_one(own)) || values().take(index).all(|it| it != own))
}

/// Collects a value from each row that satisfies the test.
pub fn collect<R, T>(rows: &Rows<R>, test: impl Fn(&R) -> bool, value: impl Fn(&R) -> T) -> Vec<T> {
    rows.values().filter(|row| test(row)).map(value).collect()
}

/// The same as [`collect`], in the order of the keys.
pub fn collect_sorted<R: Keyed, T>(rows: &Rows<R>, test: impl Fn(&R) -> bool, value: impl Fn(&R) -> T) -> Vec<T> {
    let selected: Vec<&R> = rows.values().filter(|row| test(row)).collect();
    sorted_by_key(&selected).into_iter().map(value).collect()
}
