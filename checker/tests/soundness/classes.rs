//! Random declarations with related rows: symmetry reduction finds what the walk finds. Every other declaration has
//! something that tells keys apart.

use crate::random::{count, found, parsed, untimed};
use crate::time::paths::replay_all;
use crate::unbounded::support::{checked, shown};
use selvedge_engine::check::{EngineChoice, Options};
use selvedge_engine::limits::Limits;
use selvedge_tests::generator::outline::Sender;
use selvedge_tests::generator::{Construct, Drawn, Outline};
use std::collections::BTreeSet;

/// Larger declarations are left out.
const MOST_WORLDS: usize = 200;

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

#[test]
fn symmetry_reduction_agrees_with_the_walk() {
    let related = untimed()
        .with(Construct::RelatedRows)
        .without(Construct::Liveness, "it turns the reduction off")
        .without(Construct::Resettable, "it turns the reduction off")
        .without(Construct::Reads, "it turns the reduction off");
    let alike = related.clone().without(Construct::DistinctKeys, "the other half has it");
    let distinct = related.with(Construct::DistinctKeys);

    let options = Options { threads: Some(1), ..Options::default() };
    let limited = Options { limits: Limits { worlds: Some(MOST_WORLDS), ..Limits::default() }, ..options.clone() };
    // The cached search tells quickly whether a declaration is too large.
    let small = |drawn: Drawn| {
        let drawn = drawn.edited(with_several_lamps)?;
        let report = checked(&parsed(&drawn), &limited);
        (report.incomplete.is_none() && report.worlds >= 4).then_some((drawn, report.declaration))
    };
    let [alike, distinct] = [alike, distinct].map(|half| half.declarations_with_each(&WITH_KEYS).filter_map(small));

    let mut reduced = 0;
    let mut paths = 0;
    let mut constructs = BTreeSet::new();
    for (drawn, declaration) in alike.zip(distinct).flat_map(<[_; 2]>::from).take(count()) {
        let walk = checked(&declaration, &Options { engine: EngineChoice::Walk, ..options.clone() });
        let report = checked(&declaration, &Options { symmetry: true, ..options.clone() });
        assert_eq!(found(&report), found(&walk), "{drawn}\n{}{}", shown(&report), shown(&walk));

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
