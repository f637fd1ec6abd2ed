//! Differences that lie too deep for a random walk.

use super::{compare, parse};

#[test]
fn a_change_at_the_end_of_a_long_lifecycle_gets_an_example() {
    let old = include_str!("../corpus/right/rentals.life");
    let new = old.replace("OWNER_PERCENT = 80", "OWNER_PERCENT = 81");
    let [old, new] = [old, &new].map(|text| parse(text).expect("it is valid"));

    let changes = compare(&old, &new, false, 5_000).changes;
    let found = changes.iter().find(|change| change.breaking && change.what.contains("`CaptureSucceeded` in Settling"));
    assert!(found.and_then(|change| change.witness.as_ref()).is_some_and(|it| it.contains("PickUp")), "{changes:?}");
}
