//! Ordinary designs, most of them with a faulty twin: the plain check must pass those in `right` and fail those in `faulty`.
//!
//! `benches/scoreboard.sh` checks all of them, and measures the cost.

use crate::commands::support::run_in;
use selvedge_tests::need;
use std::path::Path;

/// The right designs that the check leaves incomplete.
const UNDECIDED: [&str; 6] = ["auction", "filter", "paused", "rentals", "ring_election", "warehouse"];

/// The designs that take more than about a second.
const SLOW_RIGHT: [&str; 10] =
    ["abort", "client_server", "gaps", "jobs", "lock_async", "owing", "quota", "relink", "ticket_lock", "waitlist"];
const SLOW_FAULTY: [&str; 5] = ["filter", "rentals", "rentals_bounded", "ring_election", "toy_consensus"];

fn assert_exit(folder: &str, left_out: &[&str], expected: i32) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/corpus").join(folder);
    let mut checked = 0;
    for entry in std::fs::read_dir(&folder).expect("the folder is there") {
        let file = entry.expect("it can be read").file_name().into_string().expect("a plain name");
        if !left_out.contains(&file.trim_end_matches(".life")) {
            let ran = run_in(&folder, &["check", "-q", "--threads", "1", "--fail-fast", &file]);
            assert_eq!(ran.exit, expected, "{file}: {}{}", ran.out, ran.err);
            checked += 1;
        }
    }
    assert!(checked >= 30, "only {checked} designs were checked");
}

#[test]
fn right_designs_pass() {
    need!(Z3);
    assert_exit("right", &[UNDECIDED.as_slice(), &SLOW_RIGHT].concat(), 0);
}

#[test]
fn faulty_designs_fail() {
    need!(Z3);
    assert_exit("faulty", &SLOW_FAULTY, 1);
}
