//! Random declarations with related rows: symmetry reduction finds what the walk finds. Every other declaration has
//! something that tells keys apart.

use crate::random::{count, found, parsed, untimed};
use crate::time::paths::replay_all;
use crate::unbounded::support::{checked, shown};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_tests::generator::outline::Sender;
use selvedge_tests::generator::{Construct, Drawn, Generator, Outline};
use std::collections::BTreeSet;

/// Larger declarations are left out.
const MAX_WORLDS: usize = 200;

/// The constructs in which keys are stored or sent, and so have to be renamed with the rows.
const WITH_KEYS: [&[Construct]; 7] = [
    &[Construct::References],
    &[Construct::References, Construct::Lists],
    &[Construct::References, Construct::Also, Construct::Optionals],
    &[Construct::RecordKeys],
    &[Construct::CommandsInFlight],
    &[Construct::Messages],
    &[Construct::Scalars],
];

/// Conditions that tell keys apart. A drawn declaration often has several, and then one that is overlooked goes unnoticed.
const BREAKERS: [&str; 8] = [
    "input.id != 2",
    "Lamp[1] is some",
    "Lamp[input.id + 1] is none",
    "sum(x.id for x in Lamp) != 1",
    "(some x in Lamp: x.id < input.id)",
    "(some x in Lamp: x.id == 2 && x in S1)",
    "(some x in Lamp: Lamp[x.id - 1] in S0)",
    "Lamp[2] in S0",
];

/// Adds a condition to the guard of the move `on`.
fn with_breaker(outline: &mut Outline, breaker: &str) {
    let outcomes = outline.commands.iter_mut().flat_map(|command| &mut command.outcomes);
    for guard in outcomes.filter(|outcome| outcome.name == "lit").filter_map(|outcome| outcome.guard.as_mut()) {
        *guard += &format!(" && {breaker}");
    }
}

/// Gives the bound two or three lamps, and room for few messages.
fn with_several_lamps(outline: &mut Outline) {
    let receivers = outline.commands.iter().filter(|command| matches!(command.sender, Sender::Message(_)));
    let room: Vec<_> = receivers.map(|command| (format!("{}.messages", command.name), "2".to_owned())).collect();
    let is_plain = room.is_empty() && outline.entities.len() == 1 && outline.entities[0].fields.len() == 1;

    let bound = &mut outline.bounds[0];
    bound.entries.extend(room);
    for (_, count) in bound.rows.iter_mut().filter(|(entity, _)| entity == "Lamp" || entity == "Remote") {
        *count = (*count).max(if is_plain { 3 } else { 2 });
    }
}

fn related() -> Generator {
    untimed()
        .with(Construct::RelatedRows)
        .without(Construct::Liveness, "it turns the reduction off")
        .without(Construct::Resettable, "it turns the reduction off")
        .without(Construct::Reads, "it turns the reduction off")
        .without(Construct::Until, "it turns the reduction off")
}

/// The declaration with several lamps, if it has few worlds. The cached search tells that quickly.
fn small(drawn: &Drawn) -> Option<(Drawn, Declaration)> {
    let drawn = drawn.edited(with_several_lamps)?;
    let limits = Limits { worlds: Some(MAX_WORLDS), ..Limits::default() };
    let report = checked(&parsed(&drawn), &Options { limits, threads: Some(1), ..Options::default() });

    (report.incomplete.is_none() && report.worlds >= 4).then_some((drawn, report.declaration))
}

/// Checks with the reduction, which must find what the walk finds.
fn compare(drawn: &Drawn, declaration: &Declaration) -> Report {
    let options = Options { threads: Some(1), ..Options::default() };
    let walk = checked(declaration, &Options { engine: EngineChoice::Walk, ..options.clone() });
    let report = checked(declaration, &Options { symmetry: true, ..options });

    assert_eq!(found(&report), found(&walk), "{drawn}\n{}{}", shown(&report), shown(&walk));
    report
}

#[test]
fn a_single_condition_tells_keys_apart() {
    let generator = related()
        .without(Construct::DistinctKeys, "the test adds exactly one such condition")
        .without(Construct::RecordKeys, "the conditions are about numbers");

    let mut declarations = generator.declarations();
    for breaker in BREAKERS.iter().cycle().take(count() / 8) {
        let broken = |drawn: Drawn| small(&drawn.edited(|outline| with_breaker(outline, breaker))?);
        let (drawn, declaration) = declarations.find_map(broken).expect("declarations do not end");

        let report = compare(&drawn, &declaration);
        assert!(report.method.contains("tells keys of `Lamp`"), "{drawn}\n{}", shown(&report));
    }
}

#[test]
fn symmetry_reduction_agrees_with_the_walk() {
    let alike = related().without(Construct::DistinctKeys, "the other half has it");
    let distinct = related().with(Construct::DistinctKeys);
    let [alike, distinct] =
        [alike, distinct].map(|half| half.declarations_with_each(&WITH_KEYS).filter_map(|it| small(&it)));

    let mut reduced = 0;
    let mut paths = 0;
    let mut constructs = BTreeSet::new();
    for (drawn, declaration) in alike.zip(distinct).flat_map(<[_; 2]>::from).take(count()) {
        let report = compare(&drawn, &declaration);
        if report.orbits.is_some_and(|classes| classes < report.worlds as u64) {
            reduced += 1;
            paths += replay_all(&report);
            constructs.extend(drawn.constructs);
        }
    }

    println!("{reduced} were reduced, {paths} paths replayed");
    assert!(reduced * 3 >= count() && paths > reduced);
    let missing: BTreeSet<_> = WITH_KEYS.concat().into_iter().filter(|it| !constructs.contains(it)).collect();
    assert!(missing.len() <= if count() < 500 { 2 } else { 0 }, "{missing:?}");
}
