//! Records as keys: they are compared, referred to, taken apart and put together.

use super::{checked, count, found, parsed, untimed};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::declaration::Declaration;
use selvedge_spec::ir::System;
use selvedge_spec::print::Printer;
use selvedge_tests::generator::{Construct, Drawn, Outline};
use std::collections::BTreeSet;

#[test]
fn records_without_an_exact_comparison_are_refused() {
    let text = "context example.lamps {
        record Place { floor: Int, lit: Bool }
        record Key { tenant: String, place: Place }
        entity Lamp { key id: Key; states initial final Hung; }
        command Hang(id: Key, next: ref Lamp) on Lamp[id] {
            hung when absent && input.next == input.id => create;
            kept when absent || present => keep;
        }
    }";
    assert!(Declaration::parse("lamps.life", text, false).is_ok());

    let wide: String = (0..64).map(|index| format!("f{index}: Int, ")).collect();
    for (from, to, words) in [
        (
            "lit: Bool }",
            "lit: Bool, note: String? }",
            "`Place` cannot be compared, because its field `note` is optional",
        ),
        ("lit: Bool }", "lit: Bool, tags: List<Int> }", "because its field `tags` is a `List<Int>`"),
        ("lit: Bool }", "lit: Bool, note: Json }", "because its field `note` is a `Json`"),
        ("lit: Bool }", "lit: Bool, inner: Place }", "contains itself"),
        ("lit: Bool }", &format!("{wide}lit: Bool }}"), "has more than 64 fields"),
        (" == ", " < ", "has no order"),
    ] {
        let Err(error) = Declaration::parse("lamps.life", &text.replace(from, to), false) else {
            panic!("{to} is accepted")
        };
        assert!(error.message.contains(words), "{to}: {}", error.message);
    }
}

/// Replaces each key by a number. They have the order of the records, so both searches take their steps in one order.
fn with_numbers_as_keys(outline: &mut Outline) {
    let mut records = outline.entities[0].keys.clone();
    records.sort();
    let numbered = |text: &mut String| {
        for (index, record) in records.iter().enumerate() {
            *text = text.replace(record, &index.to_string());
        }
    };

    outline.entities.iter_mut().flat_map(|entity| &mut entity.keys).for_each(numbered);
    outline.bounds[0].starts.iter_mut().flatten().for_each(numbered);

    // The parts of the key stay declared, so that the other types keep their ids.
    for item in &mut outline.definitions {
        if item.starts_with("record Key") {
            "newtype Key(Int);".clone_into(item);
        } else if item.starts_with("record Place") || item.starts_with("newtype Tenant") {
            item.insert_str(0, "#[allow(unused_type, reason = \"the twin\")] ");
        }
    }
}

/// The rows that each command reads, and the text of each rule.
fn described(system: &System) -> Vec<String> {
    let reads = system.commands.iter().flat_map(|command| selvedge_spec::storage::reads(system, command));
    let rules = system.rules.iter().map(|rule| Printer::new(system).rule(&rule.body));
    reads.map(|read| format!("{read:?}")).chain(rules).collect()
}

/// The twin of a declaration has a number for each key, so it shares no code for records.
#[test]
fn records_compare_as_the_numbers_that_stand_for_them() {
    let generator = untimed()
        .with(Construct::RecordKeys)
        .with(Construct::RelatedRows)
        .with(Construct::References)
        .without(Construct::Tenants, "a number has no tenant")
        .without(Construct::DistinctKeys, "it reads the parts of keys");
    let has_record_key = |drawn: &Drawn| drawn.outline.entity("Lamp").key_type == "Key";
    // The twin is invalid if the declaration reads a part of a key.
    let with_twin = |drawn: Drawn| Some((drawn.edited(with_numbers_as_keys)?, drawn));

    let mut verdicts = BTreeSet::new();
    for (twin, drawn) in generator.declarations().filter(has_record_key).filter_map(with_twin).take(count() / 4) {
        let [records, numbers] = [&drawn, &twin].map(|it| checked(&parsed(it), EngineChoice::Walk, 1));
        verdicts.extend(records.rules.iter().filter(|rule| rule.name == "a").map(|rule| rule.verdict));

        assert_eq!((records.worlds, records.steps), (numbers.worlds, numbers.steps), "{drawn}");
        assert_eq!(found(&records)[1..], found(&numbers)[1..], "{drawn}");
        assert_eq!(described(&drawn.system), described(&twin.system), "{drawn}");
    }
    assert!(verdicts.len() >= 2, "declarations of all kinds are drawn: {verdicts:?}");
}
