//! The faster searches keep the rows that the pages of a view read from other entities.

use super::support::{changed, declared, generated, interpreted, rule, within};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;

mod shelves {
    selvedge::lifecycle!(file = "tests/engine/shelves.life");
}

const SHELVES: &str = include_str!("shelves.life");

#[test]
fn a_filter_on_other_rows_is_compared_with_and_without_symmetry() {
    for symmetry in [false, true] {
        let options = Options { symmetry, ..within("small", EngineChoice::Exact) };
        for (limit, verdict) in [("> 2", Verdict::Holds), ("> 3", Verdict::Violated)] {
            let report = generated::<shelves::ShelvesStore>(&declared(&changed(SHELVES, "> 2", limit)), &options);
            assert_eq!(rule(&report, "read_your_writes").verdict, verdict, "{limit}: {}", report.method);
        }
    }
}

#[test]
fn entities_that_only_pages_relate_are_one_group_in_generated_code() {
    let declaration = declared(&changed(SHELVES, "Shelf: 1; Book: 1;", "Shelf: 4; Book: 3;"));
    let options = within("small", EngineChoice::Exact);
    assert!(interpreted(&declaration, &options).method.starts_with("searched 2 groups"));

    let report = generated::<shelves::ShelvesStore>(&declaration, &options);
    assert!(!report.method.contains("groups"), "{}", report.method);
}
