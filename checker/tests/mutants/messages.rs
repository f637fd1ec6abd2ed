//! Mutants of a service with messages and a system around it.

use selvedge_checker::__private::mutants::{MutantResult, Survey, run, text};
use selvedge_engine::declaration::Declaration;
use std::collections::BTreeSet;

const PRINTS: &str = r#"#[allow(events_rebuild_rows, reason = "the events only notify")]
context shop.prints {
    entity Job { key id: Int; states initial Sent, final Done; move finish: Sent -> Done; }
    event Asked { id: Int, pages: Int }
    command Send(id: Int) on Job[id] { sent when absent => create, emit Asked { pages = 2 }; known otherwise => keep; }
    command Finish(id: Int, pages: Int) on Job[id] from Printed {
        done when in Sent && input.pages > 0 => move finish;
        late when absent || present => keep;
    }
    outside printer {
        entity Sheet { key id: Int; states initial final Out; }
        event Printed { id: Int, pages: Int }
        command Print(id: Int, pages: Int) on Sheet[id] from Asked {
            printed when absent => create, emit Printed;
            known otherwise => keep;
        }
    }
    bound one { Job: 1; Sheet: 1; }
}"#;

fn survey(source: &str) -> Survey {
    let declaration = Declaration::parse("prints.life", source, false).unwrap_or_else(|no| panic!("{}", no.message));
    run(&declaration, None, &BTreeSet::new(), 1).unwrap_or_else(|refused| panic!("{}", refused.message))
}

fn fate<'s>(survey: &'s Survey, id: &str) -> &'s MutantResult {
    let case = survey.cases.iter().find(|case| case.id.starts_with(id));
    &case.unwrap_or_else(|| panic!("no `{id}` in {}", text(survey, true))).fate
}

#[test]
fn a_fault_of_a_receiver_shows_only_with_the_messages_that_are_sent() {
    let survey = survey(PRINTS);
    let report = text(&survey, true);

    // The path goes through the printer.
    assert!(
        matches!(fate(&survey, "effect-dropped:Finish.done"), MutantResult::Killed { path_length: Some(3), .. }),
        "{report}"
    );
    assert!(
        matches!(fate(&survey, "event-dropped:Send.sent"), MutantResult::Killed { path_length: Some(1), .. }),
        "{report}"
    );
    assert!(matches!(fate(&survey, "identity-skipped:Finish"), MutantResult::Killed { .. }), "{report}");
    // No message has 0 pages.
    assert!(matches!(fate(&survey, "comparison-changed:Finish.done/>:>="), MutantResult::Equivalent(_)), "{report}");
    assert!(
        !report.contains("Print.") && survey.count(|it| matches!(it, MutantResult::Survived { .. })) == 0,
        "{report}"
    );
}

#[test]
fn no_mutant_is_equivalent_if_a_message_does_not_fit_into_the_bound() {
    let survey = survey(&PRINTS.replace("Sheet: 1;", "Sheet: {7};"));
    assert_eq!(survey.count(|it| matches!(it, MutantResult::Equivalent(_))), 0, "{}", text(&survey, true));
}

#[test]
fn faults_are_found_with_messages_and_time_together() {
    let timed = PRINTS
        .replace("id: Int; states initial Sent", "id: Int; until: Timestamp; states initial Sent")
        .replace("create, emit Asked", "create, set { until = now + 1min }, emit Asked")
        .replace("input.pages > 0", "now < self.until");
    let survey = survey(&timed);

    for id in ["comparison-changed:Finish.done/<:<=", "effect-dropped:Finish.done", "identity-skipped:Finish"] {
        assert!(matches!(fate(&survey, id), MutantResult::Killed { .. }), "{id}: {}", text(&survey, true));
    }
}
