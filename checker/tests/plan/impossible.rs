//! Outcomes that are declared as impossible.

use super::{assert_rule, planned, with_items};
use crate::unbounded::support::{rule, shown};
use selvedge_engine::Options;
use selvedge_report::report::Extent;
use selvedge_report::verdict::Verdict::{Holds, Violated};
use selvedge_tests::need;

const LIBRARY: &str = "context library {
    entity Book { key id: Int; states initial final Here; }
    entity Loan { key id: Int; book: ref Book; states initial final Out; }
    command Buy(id: Int) on Book[id] { bought when absent => create; again otherwise => keep; }
    command Lend(id: Int, book: ref Book) on Loan[id] {
        lent when absent && Book[input.book] is some => create, set { book };
        lost when present && Book[self.book] is none => impossible;
        other otherwise => keep;
    }
    reach every outcome;
    ITEMS
}";

#[test]
fn an_outcome_that_never_answers_holds_and_needs_no_coverage() {
    assert_eq!(assert_rule(&with_items(LIBRARY, &["bound small {}"]), "Lend.lost", Holds).verdict, Holds);
}

#[test]
fn an_outcome_that_never_answers_is_proved_without_a_bound() {
    need!(Z3);

    let report = planned(&with_items(LIBRARY, &[]), &Options::default());
    let extent = report.scope("Lend.lost").map(|scope| scope.extent);
    assert_eq!((report.verdict, extent), (Holds, Some(Extent::Unbounded)), "{}", shown(&report));
    assert!(rule(&report, "Lend.lost").worlds_exercised > 0, "the check searches for a premise");
}

#[test]
fn an_outcome_that_answers_is_a_violation_also_without_a_row() {
    let burn = "command Burn(id: Int) on Book[id] { burnt when present => delete; gone otherwise => impossible; }";
    for rule in ["Lend.lost", "Burn.gone"] {
        assert_rule(&with_items(LIBRARY, &[burn]), rule, Violated);
    }
}
