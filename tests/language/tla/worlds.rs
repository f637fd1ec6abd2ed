//! The exported module has the same states and steps as the interpreter, and violates the same rules.

use super::module::{Module, Worlds};
use super::{CONTAINER, LOOM_AGENT, inline, parsed, system};
use selvedge_spec::export;
use selvedge_spec::interpret::{Value, apply, commands, first_worlds, step};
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

/// The worlds within a bound according to the interpreter. `None` if they have too many steps, or a row whose key
/// the bound lacks.
pub(super) fn interpreted(system: &System, bound: usize, most_steps: usize) -> Option<Worlds> {
    let first = first_worlds(system, &system.bounds[bound]);
    let mut steps = vec![(0, 0); system.commands.len()];
    let (mut seen, mut open) = (BTreeSet::from_iter(first.clone()), first);
    while let Some(world) = open.pop() {
        let keys = &system.bounds[bound].keys;
        let fits = world.all_rows().all(|(entity, row)| keys[entity.0].iter().any(|key| Value::from(key) == row.key));
        if !fits || steps.iter().map(|(count, _)| count).sum::<usize>() > most_steps {
            return None;
        }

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
    Some(Worlds { count: seen.len(), steps })
}

/// The worlds within a bound according to the module, or the violated rule.
pub(super) fn exported(system: &System, bound: usize, with_rules: bool) -> Result<Worlds, String> {
    let text = export::tla(system, bound, with_rules).expect("it can be exported");

    // The parser's time grows with the square of a line's length. The indentation keeps the rest within its conjunct.
    let broken = |line: &str| if line.len() > 300 { line.replace('(', "(\n        ") } else { line.to_owned() };
    let text: String = text.split_inclusive('\n').map(broken).collect();

    let tree = parsed(&text);
    Module::new(tree.root_node(), &text).explore()
}

/// Asserts that the module and the declaration have the same worlds and steps, and this number of worlds.
#[track_caller]
fn agree(system: &System, bound: &str, worlds: usize) {
    let bound = system.bounds.iter().position(|declared| declared.name.text == bound).expect("a bound");
    let found = interpreted(system, bound, usize::MAX).expect("there is no limit");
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

/// An order of one tenant gets a bill. Its key is built of the order's tenant and a stored number.
const BILLS: &str = r#"context example.bills {
    record Id { tenant: String, number: Int }
    newtype Factor(Int in 1..=1000000);
    entity Order { key id: Id; price: Factor; bill: Int; states initial final Placed; }
    entity Bill { key id: Id; total: Int; states initial final Sent; }
    command Place(id: Id, price: Factor, seats: Factor, bill: Int) on Order[id] {
        placed when absent => create, set { price, bill };
        billed when Bill[Id { tenant = self.id.tenant, number = self.bill }] is none
            => set { bill }, also Bill[Id { tenant = self.id.tenant, number = self.bill }] {
                create, set { total = Int(self.price) * Int(input.seats) / 2 }
            };
        kept otherwise => keep;
    }
    bound few {
        Order: {Id { tenant = "a", number = 1 }, Id { tenant = "b", number = 1 }};
        Bill: {Id { tenant = "b", number = 7 }, Id { tenant = "a", number = 7 }};
        price: {25}; seats: {2, 3}; bill: {7};
    }
    always own: all b in Bill: some o in Order: o.id.tenant == b.id.tenant && (b.total == 25 || b.total == 37);
}"#;

/// Each tenant has nothing, an order, or one of two bills. A total is never a factor, so the integers end.
#[test]
fn keys_of_several_parts_and_products() {
    agree(&system(BILLS), "few", 4 * 4);
}

#[test]
fn a_new_row_beyond_the_bound_is_reported_also_without_rules() {
    let beyond = system(&BILLS.replace("bill: {7}", "bill: {7, 8}"));
    assert_eq!(exported(&beyond, 0, false), Err("Place.billed creates a row beyond the bound".to_owned()));
}

#[test]
fn keys_with_elements() {
    for ty in ["List<Int>", "Set<Int>"] {
        let text = format!(
            "context example.keys {{
                entity Cell {{ key id: {ty}; states initial final Filled; }}
                command Put(id: {ty}) on Cell[id] {{
                    put when absent && 1 in input.id => create;
                    kept when absent || present => keep;
                }}
                bound few {{ Cell: {{[1], [2], [1, 2]}}; }}
            }}"
        );
        agree(&system(&text), "few", 2 * 2);
    }
}

/// With clocks, a lease cannot be renewed after it has ended.
const LEASE: &str = "context example.leases {
    entity Lease {
        key id: Int; ends: Timestamp;
        states initial Held, Ended, final Renewed; move end: Held -> Ended; move renew: Ended -> Renewed;
    }
    command Take(id: Int) on Lease[id] {
        taken when absent => create, set { ends = now + 5s };
        renewed when in Ended && now < self.ends => move renew;
        kept otherwise => keep;
    }
    command End(id: Int) on Lease[id] due self.ends when in Held { ended otherwise => move end; }
    bound one { Lease: 1; }
    always on_time: all l in Lease: l in Ended implies l.ends <= now;
    never renewed: some l in Lease: l in Renewed;
}";

#[test]
fn a_module_without_clocks_has_more_runs_and_says_so() {
    let lease = system(LEASE);
    assert_eq!(exported(&lease, 0, false).map(|worlds| worlds.count), Ok(4));
    assert_eq!(exported(&lease, 0, true), Err("renewed".to_owned()));

    let needs_clocks = system(
        &LEASE
            .replace("ends: Timestamp;", "ends: Timestamp; late: Bool?;")
            .replace("=> keep", "=> set { late = self.ends < now }"),
    );
    for export in [export::promela, export::murphi, export::tla] {
        let text = export(&lease, 0, true).expect("it can be exported");
        assert!(text.contains("but a violation may be") && text.contains("  on_time: reads time"), "{text}");

        let refusal = export(&needs_clocks, 0, true).expect_err("no constant stands for `late`").to_string();
        assert!(refusal.starts_with("Take.kept: ") && refusal.contains("an export has no clocks"), "{refusal}");
    }
}
