//! Paths from one of several first worlds: reported, replayed, written as a test, and chosen step by step. The system is
//! compiled, so that its rows are loaded as a service loads stored ones.

use super::ENGINES;
use crate::engine::support::check_generated_narrowly;
use selvedge_engine::__private::interactive::SessionInput;
use selvedge_engine::__private::state_graph::{Action, Delivery};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::random_testing::{Drive, drive};
use selvedge_engine::{GeneratedSystem, Options};
use selvedge_render::json;
use selvedge_report::report::{Report, RuleReport};
use selvedge_spec::interpret::{commands, first_worlds};
use selvedge_spec::{parse_search_condition, source};
use selvedge_systems::replay::{SavedPath, promoted, replay};

const TEXT: &str = include_str!("lamps.life");

mod lamps {
    selvedge::lifecycle!(file = "tests/known_answers/lamps.life");
}

const LAMPS: GeneratedSystem = GeneratedSystem::new::<lamps::Lamps>("lamps", "lamps.life", TEXT, "lamps::Lamps");

fn declaration() -> Declaration {
    LAMPS.declaration(false).unwrap_or_else(|refused| panic!("{}", refused.message))
}

fn rule<'r>(report: &'r Report, name: &str) -> &'r RuleReport {
    report.rules.iter().find(|rule| rule.name == name).expect("the rule is declared")
}

/// The oil of each lamp in the world in which the path to a rule starts, and the length of the path.
fn path(report: &Report, name: &str) -> (Vec<i64>, usize) {
    let rule = rule(report, name);
    let oil = rule.start.iter().map(|first| first.row["oil"].as_i64().expect("a number")).collect();
    (oil, rule.path.as_ref().expect("a path").len())
}

#[test]
fn every_engine_reports_the_world_in_which_a_path_starts() {
    for engine in ENGINES {
        let options = Options { engine, ..Options::default() };
        let report = check_generated_narrowly(&LAMPS, &declaration(), &options)
            .unwrap_or_else(|refused| panic!("{}", refused.message));
        // A lamp without oil stays dark, one with oil is dark or lit.
        assert_eq!(report.worlds, 3 * 3, "{engine:?}");
        assert_eq!(path(&report, "both"), (vec![1, 1], 2), "{engine:?}");
        assert_eq!(path(&report, "no_oil"), (vec![0, 0], 0), "{engine:?}");
        assert_eq!(path(&report, "shines"), (vec![0, 0], 0), "{engine:?}");
        assert_eq!(rule(&report, "shines").loop_from, Some(0), "{engine:?}");
        // Nobody deletes these lamps, so that the answer to a missing one is not expected.
        assert_eq!(report.coverage.outcomes.missing, Vec::<String>::new(), "{engine:?}");
    }
}

#[test]
fn a_saved_path_starts_in_the_same_world() {
    let declaration = declaration();
    let report = check_generated_narrowly(&LAMPS, &declaration, &Options::default())
        .unwrap_or_else(|refused| panic!("{}", refused.message));
    let text = json(report.verdict, std::slice::from_ref(&report));
    for name in ["both", "no_oil", "shines"] {
        let saved = SavedPath::read(text.as_bytes(), Some(name)).expect("it has a path");
        let replayed = replay(&declaration, &saved, |input| LAMPS.start_session(input));
        assert!(!replayed.departs(), "{name}: {replayed:?}");
        let test = promoted(&declaration, &saved, &replayed, LAMPS.store, name);
        let first = r#"("Lamp", r#"{"lamp":1,"oil":"#;
        assert_eq!(test.matches(first).count(), 2, "the first and the last rows: {test}");
        assert!(test.contains("Store::load_unchecked(&mut store, entity, &row)"), "{test}");
    }
    let moved =
        text.replace("\"entity\": \"Lamp\",\n              \"row\"", "\"entity\": \"Lantern\",\n              \"row\"");
    let saved = SavedPath::read(moved.as_bytes(), Some("both")).expect("it has a path");
    let replayed = replay(&declaration, &saved, |input| LAMPS.start_session(input));
    assert!(replayed.ends.as_ref().is_some_and(|why| why.contains("undeclared entity `Lantern`")), "{replayed:?}");
}

#[test]
fn a_session_begins_with_the_choice_of_a_first_world() {
    let system = declaration().lowered;
    let bound = &system.bounds[0];
    let input = SessionInput {
        bound: None,
        commands: commands(&system, bound).collect(),
        late: bound.late.as_slice().into(),
        first: first_worlds(&system, bound).into(),
        system: system.clone(),
    };
    let session = LAMPS.start_session(&input).expect("a session");
    let start = |command| Action { command, way: Delivery::Start };
    let push = |command| Action { command, way: Delivery::AtOnce };
    let offered: Vec<Action> = session.offered(&[]).iter().map(|preview| preview.action).collect();
    assert_eq!(offered, [0, 1, 2, 3].map(start));
    assert_eq!(session.offered(&[start(3)]).len(), 2, "each lamp can be pushed");
    let (_, steps) = session.along(&[start(3), push(0), push(1)]);
    let lit = steps.last().and_then(|step| step.rows_after()).map(|rows| rows.all_rows().count());
    assert_eq!((steps.len(), lit), (3, Some(2)));
    assert_eq!(session.along(&[start(4)]).1.len(), 0, "there is no fifth first world");
    assert_eq!(session.along(&[push(0)]).1.len(), 0, "a command needs a world");
    let tokens = source::tokens(TEXT).expect("tokens");
    let both = parse_search_condition(tokens, "all l in Lamp: l in Lit").expect("a condition");
    assert_eq!(session.nearest(&both).path, Some(vec![start(3), push(0), push(1)]));
}

#[test]
fn random_commands_begin_in_the_first_worlds() {
    let how = Drive { commands: 4_000, life: 10, bound: Some("any".to_owned()), ..Drive::default() };
    let driven = drive::<lamps::Lamps>(&declaration().system, &how).unwrap_or_else(|difference| panic!("{difference}"));
    let count = |outcome: &str| driven.outcomes.get(&("Push".to_owned(), outcome.to_owned())).copied().unwrap_or(0);
    assert!(count("lit") > 500 && count("empty") > 500 && count("missing") == 0, "{:?}", driven.outcomes);
}

#[test]
fn random_commands_without_a_life_never_begin_again() {
    let outcomes = |life| {
        let how = Drive { commands: 100, life, bound: Some("any".to_owned()), ..Drive::default() };
        drive::<lamps::Lamps>(&declaration().system, &how).unwrap_or_else(|difference| panic!("{difference}")).outcomes
    };
    assert_eq!(outcomes(0), outcomes(100));
}
