//! Paths with time: in reports, in a replay, in the explorer, and on generated code.

use super::designs::FAULTS;
use super::{edited, example, parsed, report};
use crate::unbounded::support::{checked, shown};
use selvedge_engine::__private::interactive::SessionInput;
use selvedge_engine::__private::interactive::start_interpreted_session;
use selvedge_engine::__private::state_graph::{Action, Delivery};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_render::{github, html, json, junit, markdown, sarif};
use selvedge_report::report::Report;
use selvedge_spec::interpret;
use selvedge_systems::replay::{SavedPath, replay};
use std::sync::Arc;

/// Saves a report, replays each of its paths, and returns their number.
pub(crate) fn replay_all(report: &Report) -> usize {
    let saved = json(report.verdict, std::slice::from_ref(report));
    let rules = report.rules.iter().filter(|rule| rule.path.is_some());
    rules.clone().for_each(|rule| {
        let path = SavedPath::read(saved.as_bytes(), Some(&rule.name)).expect("the report has the path");
        let replayed = replay(&report.declaration, &path, |input| Ok(start_interpreted_session(input)));
        let is_safety = rule.loop_from.is_none() && !rule.kind.is_search();
        let breaks = replayed.steps.last().is_none_or(|step| step.breaks.iter().any(|it| it.starts_with(&rule.name)));
        assert!(!replayed.departs() && (breaks || !is_safety), "{:?} in {}", replayed.ends, shown(report));
    });
    rules.count()
}

#[test]
fn the_path_to_each_fault_can_be_replayed() {
    let faulty = FAULTS.map(|[name, mended, faulty, _]| edited(&example(name), mended, faulty));
    let valid = faulty.iter().filter_map(|text| Declaration::parse("faulty.life", text, false).ok());
    assert!(valid.map(|it| replay_all(&checked(&it, &Options::default()))).sum::<usize>() >= 12);
}

#[test]
fn every_format_shows_the_time_that_passes_and_the_assumptions() {
    let reports = [report(&edited(&example("visibility"), "TIMEOUT = 10s", "TIMEOUT = 20s"))];
    let verdict = reports[0].verdict;
    let formats = [json, markdown, html, sarif].map(|format| format(verdict, &reports));
    for text in formats.iter().chain(&[junit(&reports), github(&reports), shown(&reports[0])]) {
        assert!(text.contains("15 s pass") && text.contains("Kill fires at most 1s late"), "{text}");
    }
}

#[test]
fn a_session_waits_until_something_changes_and_no_longer_than_assumed() {
    const DAY: i64 = 86_400_000;
    let system = parsed(&example("grace")).lowered;
    let commands = interpret::commands(&system, &system.bounds[0]).collect();
    let input =
        SessionInput { system: Arc::clone(&system), commands, late: [0].into(), first: [].into(), bound: Some(0) };
    let session = start_interpreted_session(&input);
    let [validate, lapse] = [0, 1].map(|command| Action { command, way: Delivery::AtOnce });
    let waits = session.offered(&[validate]).into_iter().map(|it| it.action).filter(|it| it.way != Delivery::AtOnce);
    assert_eq!(waits.collect::<Vec<_>>(), [1_000, 14 * DAY, 14 * DAY + 3_600_000].map(Action::wait));
    assert_eq!(session.along(&[validate, Action::wait(15 * DAY)]).1.len(), 1);
    let tokens = selvedge_spec::source::tokens(&example("grace")).expect("tokens");
    let lapsed = selvedge_spec::parse_search_condition(tokens, "some l in Licence: l in Lapsed").expect("a condition");
    assert_eq!(session.nearest(&lapsed).path, Some(vec![validate, Action::wait(14 * DAY), lapse]));
}
