//! Time in documents, diagrams and mutants.

use super::parsed;
use selvedge_checker::__private::mutants::{MutantResult, run};
use selvedge_report::verdict::Exit;
use selvedge_spec::docgen::{AnyState, Diagram, markdown};
use selvedge_spec::ir::EntityId;
use std::collections::BTreeSet;

const OFFERS: &str = "context shop.offers {
    const OPEN = 90s;
    entity Offer { key id: Int; ends: Timestamp; states initial Open, final Closed; move close: Open -> Closed; }
    command Make(id: Int) on Offer[id] { made when absent => create, set { ends = now + OPEN }; known otherwise => keep; }
    command Close(id: Int) on Offer[id] due self.ends when in Open { closed otherwise => move close; }
    bound one { Offer: 1; Close.delay: 2s; }
}";

#[test]
fn a_document_has_the_timers_the_durations_and_the_assumptions() {
    let page = markdown(&parsed(OFFERS).system);
    for words in ["A timer sends it: `due self.ends when self in {Open}`", "now + 90s", "Close.delay: 2s"] {
        assert!(page.contains(words), "{words} is not in {page}");
    }
}

#[test]
fn each_diagram_marks_the_moves_of_timers() {
    let system = parsed(OFFERS).system;
    let diagram = Diagram::new(&system, EntityId(0), AnyState::Once);
    for text in [diagram.mermaid(), diagram.dot(), diagram.svg()] {
        assert!(text.contains("closed when due") && !text.contains("made when due"), "{text}");
    }
}

#[test]
fn zones_kill_a_mutant_that_is_off_by_a_millisecond_and_call_none_equivalent() {
    let survey = |without: &[&str]| {
        let without: BTreeSet<_> = without.iter().map(|rule| (*rule).to_owned()).collect();
        run(&parsed(OFFERS), None, &without, 1).unwrap_or_else(|refused| panic!("{}", refused.message))
    };
    let all = survey(&[]);
    let text = selvedge_checker::__private::mutants::text(&all, true);
    for part in ["Make.made/ends=90001ms", "Make.made/ends=89999ms", "Close.not_due/<:<="] {
        let is_killed =
            all.cases.iter().any(|it| it.id.ends_with(part) && matches!(it.fate, MutantResult::Killed { .. }));
        assert!(is_killed, "{part}: {text}");
    }
    let crosses_rows = ["identity-skipped", "answer-for-another", "others-written"];
    let crossing: Vec<_> = all.cases.iter().filter(|it| crosses_rows.contains(&it.operator)).collect();
    assert!(crossing.len() >= 6 && crossing.iter().all(|it| matches!(it.fate, MutantResult::Killed { .. })), "{text}");
    assert_eq!(
        (all.exit(), all.count(|it| matches!(it, MutantResult::Equivalent(_)))),
        (Exit::Inconclusive, 0),
        "{text}"
    );
    assert_eq!(survey(&["effects_as_declared"]).exit(), Exit::Violated);
}
