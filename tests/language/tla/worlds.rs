//! The exported module has the same states and steps as the interpreter, and violates the same rules.

use super::module::{Module, Worlds};
use super::{CONTAINER, LOOM_AGENT, inline, parsed, system};
use selvedge_spec::export;
use selvedge_spec::interpret::{apply, commands, first_worlds, step};
use selvedge_spec::ir::System;
use std::collections::BTreeSet;

/// Cranes that exchange loads. All reads see the values from before the step.
const CRANES: &str = r"context example.cranes {
    newtype Load(Int in -5..=5);
    record Order { load: Load?, urgent: Bool }
    error NoCrane { crane: Int }

    entity Crane {
        key crane: Int;
        load: Load;
        next: ref Crane?;
        order: Order?;
        states initial Idle, Lifting;
        move lift: Idle -> Lifting;
        move rest: Lifting -> Idle;
    }

    command Build(crane: Int, load: Load, broken: Bool) on Crane[crane] {
        refused when absent && input.broken => reject NoCrane;
        built   when absent                 => create, set { load };
        lifts   when in Idle && (self.order is some && self.order.urgent || !(some c in Crane: c in Lifting))
                => move lift, clear { order };
        stays   otherwise                   => keep;
    }
    command Hand(crane: Int) on Crane[crane] {
        missing when absent  => reject NoCrane;
        handed  when in Idle => move lift, clear { order },
            also each c in Crane: c in Lifting { move rest, set { next = input.crane, order = { load = self.load, urgent = true } } };
        swapped when self.next is some && Crane[self.next] in Idle
                => move rest, set { load = Crane[self.next].load }, also Crane[self.next] { move lift, set { load = self.load } };
        stays   otherwise    => keep;
    }
    bound few { Crane: {2, 3, 9}; load: {-5, 4}; broken: {false}; Hand.crane: {2, 9}; }
    RULES
}";

/// The worlds within a bound according to the interpreter.
fn interpreted(system: &System, bound: usize) -> Worlds {
    let first = first_worlds(system, &system.bounds[bound]);
    let mut steps = vec![(0, 0); system.commands.len()];
    let (mut seen, mut open) = (BTreeSet::from_iter(first.clone()), first);
    while let Some(world) = open.pop() {
        let mut ways = BTreeSet::new();
        for (command, input) in commands(system, &system.bounds[bound]) {
            let mut after = world.clone();
            apply(&mut after, &step(system, &world, command, &input).expect("every command is answered"));
            steps[command.0].0 += 1;
            if after != world && ways.insert((command.0, after.clone())) {
                steps[command.0].1 += 1;
            }
            if seen.insert(after.clone()) {
                open.push(after);
            }
        }
    }
    Worlds { count: seen.len(), steps }
}

/// The worlds within a bound according to the module, or the violated rule.
fn exported(system: &System, bound: usize, with_rules: bool) -> Result<Worlds, String> {
    let text = export::tla(system, bound, with_rules).expect("it can be exported");
    let tree = parsed(&text);
    Module::new(tree.root_node(), &text).explore()
}

/// Asserts that the module and the declaration have the same worlds and steps, and this number of worlds.
#[track_caller]
fn agree(system: &System, bound: &str, worlds: usize) {
    let bound = system.bounds.iter().position(|declared| declared.name.text == bound).expect("a bound");
    let found = interpreted(system, bound);
    assert_eq!(found.count, worlds);
    assert_eq!(exported(system, bound, true), Ok(found));
}

#[test]
fn rows_of_one_entity_that_name_each_other() {
    agree(&system(&CRANES.replace("RULES", "")), "few", 565);
}

/// Rows of two entities share keys. One of the entities has more keys, in another order.
#[test]
fn rows_that_share_an_identity() {
    let text = "context example.ships {
        entity Ship { key ship: Int; states initial Out, final Landed; move land: Out -> Landed; }
        entity Note { key note: Int; states initial final Kept; }
        command Sail(ship: Int) on Ship[ship] {
            sailed when absent                             => create;
            landed when in Out && Note[input.ship] is none => move land, also Note[input.ship] { create };
            stays  otherwise                               => keep;
        }
        bound two { Ship: {2, 3}; Note: {3, 1, 2}; }
    }";
    agree(&system(text), "two", 3 * 3);
}

/// Rows that exist from the start: in one world, or in several.
#[test]
fn first_rows() {
    let text = |start: &str| {
        system(&format!(
            "context example.lamps {{
                entity Lamp {{ key lamp: Int; level: Int; next: ref Lamp?; states initial Dark, Lit; move light: Dark -> Lit; move dim: Lit -> Dark; }}
                error NoLamp {{ lamp: Int }}
                command Push(lamp: Int) on Lamp[lamp] {{
                    missing when absent => reject NoLamp;
                    lit     when in Dark && (self.next is none || Lamp[self.next] in Dark) => move light, set {{ level = 3 }};
                    dark    when in Lit  => move dim;
                    stays   otherwise    => keep;
                }}
                bound three {{ Lamp: {{4, 5, 9}}; {start} }}
                always bright: all l in Lamp: l in Lit implies l.level >= 3;
            }}"
        ))
    };
    agree(&text("start { each Lamp in Dark { level = 0 }; Lamp[9] in Dark { level = 0, next = 9 } }"), "three", 27);
    agree(&text("start { Lamp[9] in Dark { level = 1, next = 4 }; Lamp[4] in Lit { level = 7 } }"), "three", 10);
    agree(&text("start { Lamp[5] in {Dark, Lit} { level = {3, 4}, next = {none, 5} } } start { }"), "three", 9);
}

#[test]
fn compiled_systems() {
    agree(&inline(LOOM_AGENT), "times", 115);
    agree(&inline(CONTAINER), "s", 137);
}

#[test]
fn systems_of_several_entities() {
    agree(&system(include_str!("../../../checker/tests/engine/roll.life")), "two", 84);
    agree(&system(include_str!("../../../checker/tests/engine/hall.life")), "small", 978);
}

/// Rules that hold because they do not apply to the rows or steps that would violate them.
const SOUND: &str = r"
    always one_more: all a in Crane: all b in Crane:
        a.crane == b.crane || sum(c.load for c in Crane: c.crane != a.crane && c.crane != b.crane) <= 4;
    always handed: step of Crane by Hand.handed: after in Lifting;
    always known: step of Crane: after.next is some implies basis.next is some;
    always alone: step of Crane by Hand.handed: all c in Crane: c in Lifting implies c.crane == after.crane;
    always relieved: step of Crane: before in Lifting && after in Idle implies some c in Crane: c in Lifting;
    always lifts: step of Crane by Build.lifts: before in Idle && after in Lifting && input.load != 0;
";

/// Violated rules with the reported names.
const BROKEN: [(&str, &str); 15] = [
    ("always few: count(c in Crane: c in Lifting) < 2;", "few"),
    ("never light: sum(c.load for c in Crane: c.crane != 3) == -10;", "light"),
    ("always all_differ: unique(c.load for c in Crane: c in Idle);", "all_differ"),
    ("always told: unique(c.load for c in Crane: some d in Crane: d.crane == 9 && c.crane != 9);", "told"),
    ("never led: some c in Crane: c.next is some && Crane[c.next] in Lifting && c.crane == 2;", "led"),
    ("always lower: all a in Crane: some b in Crane: a.crane < b.crane || a.crane == 9;", "lower"),
    ("always joined: all c in Crane: c in Idle && (c.load == 4 || c.load == -5);", "joined"),
    // Only a row that the command does not address violates it.
    ("always known: step of Crane: after.next is some implies before.next is some;", "known"),
    (
        "always alone: step of Crane: after in Lifting implies all c in Crane: c.crane == after.crane || c in Idle;",
        "alone",
    ),
    ("always nothing: false;", "nothing"),
    ("always gone: step of Crane: basis is gone;", "gone"),
    ("never swaps: step of Crane by Hand.swapped: before.load != after.load;", "swaps"),
    ("never given: step of Crane by Build: input.load == 4 && before.load == -5;", "given"),
    ("always all_wait: step of Crane by Hand: after in Lifting implies all c in Crane: c in Idle;", "all_wait"),
    ("always follows: step of Crane: after.next is some implies Crane[after.next] in Lifting;", "follows"),
];

#[test]
fn a_module_breaks_the_rules_that_the_declaration_breaks() {
    let found = |rules: &str, with_rules| exported(&system(&CRANES.replace("RULES", rules)), 0, with_rules);
    let without = found("", true);
    assert_eq!(found(SOUND, true), without);
    for (rule, name) in BROKEN {
        assert_eq!(found(rule, true), Err(name.to_owned()), "{rule}");
    }
    assert_eq!(found(&BROKEN.map(|(rule, _)| rule).concat(), false), without);
}

#[test]
fn lists_and_sets() {
    agree(&system(include_str!("../../../examples/lifecycles/printer.life")), "small", 366);
    agree(&system(include_str!("../../../examples/lifecycles/review.life")), "small", 196);
}

/// Each of three rows is absent or has one of two values. The third row needs two others that differ.
#[test]
fn unique_compares_whole_records_and_lists() {
    for (ty, value) in [
        ("Int", "input.n"),
        ("Pair", "{ a = 1, b = input.n }"),
        ("List<Int>", "[1, input.n]"),
        ("Set<Int>", "[input.n]"),
    ] {
        let record = if ty == "Pair" { "record Pair { a: Int, b: Int }" } else { "" };
        let text = format!(
            "context example.values {{
                {record}
                entity Cell {{ key id: Int; value: {ty}; states initial final Filled; }}
                command Put(id: Int, n: Int) on Cell[id] {{
                    put when absent && unique(c.value for c in Cell) => create, set {{ value = {value} }};
                    refused when absent => keep;
                    kept otherwise => keep;
                }}
                bound few {{ Cell: 3; n: 1..=2; }}
            }}"
        );
        agree(&system(&text), "few", 3 * 3 * 3 - 2);
    }
}
