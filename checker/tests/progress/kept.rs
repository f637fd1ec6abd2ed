//! A rank in the proof file saves the search for one, and is checked like any other.

use super::{COPY, options};
use crate::plan::laws::with_kept_proofs;
use crate::plan::without_solver;
use crate::unbounded::support::{declared, is_proved, shown};
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::declaration::with_proof_text;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;
use std::cell::RefCell;

fn with_file(text: &str, proof_file: &str, options: &Options) -> Report {
    CheckPlan::new()
        .check_interpreted(&with_proof_text(declared(text), proof_file), options)
        .expect("it can be checked")
}

#[test]
fn a_rank_is_kept_and_proved_again() {
    need!(Z3);
    let (_, file) = with_kept_proofs(COPY[0], &options());
    assert!(file.contains("rank ends: state, |size - done|;"), "{file}");

    let again = with_file(COPY[0], &file, &options());
    assert!(is_proved(&again, "ends") && !shown(&again).contains("--keep-proofs"), "{}", shown(&again));
    assert_eq!(with_file(COPY[1], &file, &options()).verdict, Verdict::Violated);

    let unproved = with_file(COPY[0], &file, &without_solver());
    assert_eq!(unproved.verdict, Verdict::Incomplete, "{}", shown(&unproved));
    assert!(shown(&unproved).contains("Next: install Z3"), "{}", shown(&unproved));
}

#[test]
fn the_proof_file_of_release_0_1_2_is_read_whole() {
    need!(Z3);
    let declaration = include_str!("../../../tests/stored/samples/afe964bd/copy.life");
    let file = include_str!("../../../tests/stored/samples/afe964bd/copy.proof");
    let report = with_file(declaration, file, &options());
    let notes = &report.unbounded.as_ref().expect("the declaration has no bound").notes;
    assert!(is_proved(&report, "ends") && notes.is_empty(), "{}", shown(&report));

    // Without a solver, the line `proved: ends;` makes the check fail.
    assert_eq!(with_file(declaration, file, &without_solver()).verdict, Verdict::Incomplete);
}

#[test]
fn a_false_rank_proves_nothing() {
    need!(Z3);
    for rank in ["state", "state, done", "state, size - done", "state, nonsense"] {
        let file = format!("rank ends: {rank};");
        assert_eq!(with_file(COPY[1], &file, &options()).verdict, Verdict::Violated, "{rank}");
    }

    let report = with_file(COPY[0], "rank ends: state, done;", &options());
    assert!(is_proved(&report, "ends"), "{}", shown(&report));
    assert!(shown(&report).contains(":1: this rank does not prove its rule"), "{}", shown(&report));
}

#[test]
fn a_damaged_rank_is_named() {
    for (file, problem) in
        [("rank other: state;", "no `eventually` rule is called `other`"), ("rank ends: state", "expected `rank name:")]
    {
        let report = with_file(COPY[0], file, &without_solver());
        assert!(shown(&report).contains(problem), "{}", shown(&report));
    }
}

/// A check of some rules rewrites only their entries.
#[test]
fn a_partial_check_keeps_a_rank_with_any_spacing() {
    let only = ["facts_hold".to_owned()];
    for rank in ["rank ends: state, done;", "rank\tends: state, done;", "rank  ends:state,done;"] {
        let written = RefCell::new(String::new());
        let keeper = |text: &str| text.clone_into(&mut written.borrow_mut());
        let plan = CheckPlan::new().only_rules(&only).keeping_proofs(&keeper);
        plan.check_interpreted(&with_proof_text(declared(COPY[0]), rank), &without_solver())
            .expect("it can be checked");
        assert!(written.borrow().contains(rank), "{}", written.borrow());
    }
}
