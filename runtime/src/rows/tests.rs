//! Tests of the index, which public methods do not show, and of the queries.

use super::queries::{collect, count, every, some, sum, unique};
use super::{END, FEW, Keyed, Rows, Slot};
use alloc::boxed::Box;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::vec::Vec;
use core::hash::{BuildHasher, Hash};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Number(u64);

impl Keyed for Number {
    type Key = u64;

    fn key(&self) -> &u64 {
        &self.0
    }
}

/// Compares the index with the slots.
fn check(rows: &Rows<Number>, known: &BTreeSet<u64>) {
    assert_eq!((rows.len(), rows.is_empty()), (known.len(), known.is_empty()));
    let mut listed = BTreeSet::new();
    for mut number in rows.buckets.iter().copied() {
        while number != END {
            assert!(listed.insert(number), "a slot is in one chain, once");
            number = rows.slots[number as usize].next;
        }
    }
    let filled = (0..).zip(&rows.slots).filter(|(_, entry)| entry.row.is_some()).map(|(number, _)| number);
    let filled: BTreeSet<u32> = if rows.slots.len() > FEW { filled.collect() } else { BTreeSet::new() };
    assert_eq!(listed, filled, "the index contains each occupied slot once");
    for key in 0..25 * FEW as u64 {
        assert_eq!(rows.contains_key(&key), known.contains(&key));
        assert_eq!(rows.get(&key).map(|row| row.0), known.get(&key).copied());
    }
}

#[test]
fn the_index_contains_each_row_once() {
    for most in [1, FEW as u64, FEW as u64 + 1, 25 * FEW as u64] {
        let (mut rows, mut known) = (Rows::new(), BTreeSet::new());
        for turn in 0..2_000_u64 {
            let key = turn.wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(23) % most;
            match turn % 7 {
                0..=3 => assert_eq!(rows.insert(Box::new(Number(key))).is_some(), !known.insert(key)),
                4 | 5 => assert_eq!(rows.remove(&key).is_some(), known.remove(&key)),
                _ => {
                    if let Some((slot, row)) = rows.take(&key) {
                        rows.restore(slot, row);
                    }
                }
            }
            check(&rows, &known);
        }
    }
}

/// Collections with different rows have different hashes and `Debug` output.
#[test]
fn different_rows_have_different_hashes() {
    let hash = |rows: &Rows<Number>| foldhash::fast::FixedState::default().hash_one(rows);
    let all: Vec<Rows<Number>> = (0..20)
        .map(|count| {
            let mut rows = Rows::default();
            (0..count).for_each(|key| drop(rows.insert(Box::new(Number(key)))));
            rows
        })
        .collect();
    let hashes: BTreeSet<u64> = all.iter().map(hash).collect();
    assert_eq!(hashes.len(), all.len());
    assert_eq!(format!("{:?}", all[2]), "[Number(0), Number(1)]");
}

#[test]
fn queries_read_all_rows() {
    let mut rows = Rows::default();
    let is_any = |_: &Number| true;
    assert!(every(&rows, |_| false) && !some(&rows, is_any) && unique(&rows, is_any, |row| &row.0));
    assert_eq!(
        (count(&rows, is_any), sum(&rows, is_any, |_| 1), collect(&rows, is_any, |row| row.0)),
        (0, 0, Vec::new())
    );
    for number in 1..=4 {
        rows.insert(Box::new(Number(number)));
    }
    let is_even = |row: &Number| row.0.is_multiple_of(2);
    assert!(every(&rows, |row| row.0 < 5) && !every(&rows, is_even));
    assert!(some(&rows, is_even) && !some(&rows, |row| row.0 > 4));
    assert_eq!((count(&rows, is_any), count(&rows, is_even)), (4, 2));
    assert_eq!(sum(&rows, is_even, |row| row.0.cast_signed()), 6);
    assert_eq!([i64::MAX, i64::MIN].map(|end| sum(&rows, is_any, |_| end)), [i64::MAX, i64::MIN]);
    // An intermediate sum exceeds 64 bits; the result does not.
    let far = |row: &Number| if row.0 > 2 { i64::MIN / 2 } else { i64::MAX };
    assert_eq!(sum(&rows, is_any, far), i64::MAX - 1);
    assert!(
        unique(&rows, is_any, |row| &row.0)
            && !unique(&rows, is_any, |_| &0)
            && unique(&rows, |row| row.0 == 1, |_| &0)
    );
    let mut taken = collect(&rows, is_even, |row| row.0);
    taken.sort_unstable();
    assert_eq!(taken, [2, 4]);
}

/// Slots are equal if their number and their generation are.
#[test]
fn slots_are_compared_by_number_and_generation() {
    let slots = [Slot::<Number>::new(0, 0), Slot::new(1, 0), Slot::new(0, 1)];
    let hash = |slot: Slot<Number>| foldhash::fast::FixedState::default().hash_one(slot);
    for (one, other) in slots.iter().flat_map(|one| slots.map(|other| (*one, other))) {
        let are_same = format!("{one:?}") == format!("{other:?}");
        assert_eq!((one == other, hash(one) == hash(other)), (are_same, are_same), "{one:?}, {other:?}");
    }
}
