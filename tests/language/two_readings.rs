//! A text with two readings is refused, and the help spells out both.

use selvedge_spec::ir::System;
use selvedge_spec::print::Printer;
use selvedge_spec::storage::timer_view;
use selvedge_spec::{Analysis, examine, examine_without_lints, parse_row_condition, source};

/// The command `Go` has the outcomes `#` first.
const SHOP: &str = "context shop {
    entity Bill {
        key id: Int; total: Int; note: Int?; states initial Open, Held, final Paid;
        move pay: Open -> Paid; move hold: Open -> Held; move undo: Held -> Open;
    }
    event Charged { total: Int, note: Int? }
    command Add(id: Int, total: Int, note: Int) on Bill[id] {
        added when absent => create, set { total, note }, emit Charged;
        held when in Open && input.total == 0 => move hold;
        paid when in Open => move pay;
        undone when in Held => move undo;
        kept otherwise => keep;
    }
    command Go(id: Int, a: Int, b: u8) on Bill[id] {
        skipped when absent || input.a == input.id => keep;
        #
        kept otherwise => keep;
    }
}";

const METER: &str = "machine Meter {
    enum Mode { Fast, Slow }
    enum Gear { Slow, Fast }
    mode: Mode = Slow; gear: Gear = Slow; n: i8 = 0; sizes: Vec<u8> = []; flag: bool = false;
    states initial On, final Scrapped, final Off;
    shift(mode, gear, flag): On;
    scrap: On -> Scrapped;
    off: On -> Off;
    #
}";

fn examined(text: &str) -> Analysis {
    examine(source::tokens(text).unwrap(), true)
}

fn as_old_version(text: &str) -> System {
    let analysis = examine_without_lints(source::tokens(text).unwrap(), true);
    assert_eq!(analysis.diagnostics, [], "{text}");
    analysis.system.unwrap()
}

fn printed(system: &System) -> Vec<String> {
    let commands = system.commands.iter().map(|command| (command, Printer::new(system).in_command(command)));
    let outcomes = commands.flat_map(|(command, printer)| {
        command
            .outcomes
            .iter()
            .map(move |it| format!("{} {:?}", printer.guard(it.guard.as_ref()), printer.effects_in_full(it)))
    });
    outcomes.collect()
}

/// `old` is the meaning that releases have given to `unclear`. Each spelling replaces the `@` of `place`.
#[track_caller]
fn assert_two_readings(frame: &str, place: &str, unclear: &str, [old, other]: [&str; 2]) {
    let text = |spelling| frame.replace('#', place).replace('@', spelling);
    let problems = examined(&text(unclear)).diagnostics;
    let [problem] = &problems[..] else { panic!("{unclear}: {problems:?}") };
    let help = problem.help.as_deref().unwrap();
    assert!(problem.code.name() == "two_readings" && help.contains(old) && help.contains(other), "{problem:?}");

    for spelling in [old, other].into_iter().filter(|it| !it.is_empty()) {
        assert_eq!(examined(&text(spelling)).diagnostics, [], "{spelling}");
    }
    assert_eq!(printed(&as_old_version(&text(unclear))), printed(&as_old_version(&text(old))));
}

#[test]
fn an_event_says_which_value_of_a_written_field_it_carries() {
    for (place, old, other) in [
        ("cut when in Open => set { total = input.a }, emit @;", "total = self.total", "total = input.a"),
        ("cut when in Open => emit @, clear { note };", "note = self.note", "note = none"),
        (
            "cut when Bill[input.a] is some => keep, also Bill[input.a] { set { total = 1 }, emit @ };",
            "total = Bill[input.a].total",
            "total = 1",
        ),
        ("let total = input.a; cut when in Open => set { total }, emit @;", "total = self.total", "total"),
        ("let total = input.a; cut when total > 0 => keep, emit @;", "total = self.total", "total"),
    ] {
        let [old, other] = [old, other].map(|field| format!("Charged {{ {field} }}"));
        assert_two_readings(SHOP, place, "Charged", [&old, &other]);
    }

    let adding = SHOP.replace("a: Int, b", "a: Int, total: Int, b");
    let place = "cut when in Open => set { total = max(self.total, input.total) }, emit @;";
    let spellings = ["Charged { total = input.total }", "Charged { total = max(self.total, input.total) }"];
    assert_two_readings(&adding, place, "Charged", spellings);
}

#[test]
fn the_help_calls_each_row_by_its_written_name() {
    let place =
        "spread when input.b == 1 => keep, also each other in Bill: other.id != self.id { set { total = 1 }, emit @ };";
    assert_two_readings(SHOP, place, "Charged", ["Charged { total = other.total }", "Charged { total = 1 }"]);
}

#[test]
fn a_constant_says_how_it_rounds_a_negative_dividend() {
    let frame =
        SHOP.replace('#', "met when input.a == K && input.b == 0 => keep;").replace("entity", "const K = #; entity");
    assert_two_readings(&frame, "@", "-7 / 2", ["(-7).div_euclid(2)", "-3"]);
    assert_two_readings(&frame, "@", "-7 % 5", ["(-7).rem_euclid(5)", "-2"]);
    assert_eq!(examined(&frame.replace('#', "7 / 2 - 7 % 5")).diagnostics, []);
}

#[test]
fn a_condition_beside_an_old_declaration_has_one_reading() {
    let old = source::tokens(&SHOP.replace('#', "halved when input.a / 2 == 1 => keep;")).unwrap();
    let help = |text| Some(parse_row_condition(old.clone(), "Bill", text).err()?[0].help.clone().unwrap());

    assert!(help("self.total / 2 == 1").unwrap().contains("`self.total.div_euclid(2)`"));
    assert!(help("!self.total == 0").unwrap().contains("`!(self.total == 0)`"));
    assert_eq!(help("self.total.div_euclid(2) == 1"), None);
    assert_eq!(help("self.total >= 0 && self.total / 2 == 1"), None);
}

#[test]
fn a_test_in_also_names_its_row() {
    let place = "gone when Bill[input.a] is some => keep, also Bill[input.a] when @ Open { delete };";
    assert_two_readings(SHOP, place, "in", ["self in", "Bill[input.a] in"]);
}

#[test]
fn any_does_not_leave_a_final_state() {
    let problems = |from: &str| examined(&METER.replace('#', &format!("kill: {from} -> Off;"))).diagnostics;
    let help = problems("any").remove(0).help.unwrap();
    for states in ["{On, Scrapped, Off}", "{On, Off}"] {
        assert!(help.contains(states) && problems(states).is_empty(), "{help}");
    }
    assert_eq!(examined(&METER.replace('#', "touch: any => set { n = 1 };")).diagnostics, []);
}

#[test]
fn a_variant_belongs_to_the_enum_that_it_names() {
    for place in ["go: On => set { mode = @ };", "go: On when self.mode == @;", "go: On when matches!(self.mode, @);"] {
        assert_two_readings(METER, place, "Gear::Fast", ["Mode::Fast", ""]);
    }
    assert_two_readings(METER, "other: Mode = @;", "Gear::Fast", ["Mode::Fast", ""]);
}

#[test]
fn no_number_is_negated() {
    for number in ["self.n", "(self.n + 1)", "self.n.abs()"] {
        let problems = examined(&METER.replace('#', &format!("go: On when !{number} == 0;"))).diagnostics;
        assert!(matches!(&problems[..], [only] if only.code.name() == "two_readings"), "{number}: {problems:?}");
    }
    assert_two_readings(METER, "go: On when @;", "!self.n < 0", ["!(self.n < 0)", ""]);

    for guard in ["!self.flag == true", "!matches!(self.n, 1) && self.n < 5", "!self.sizes.is_empty() && self.n < 5"] {
        assert_eq!(examined(&METER.replace('#', &format!("go: On when {guard};"))).diagnostics, [], "{guard}");
    }
}

#[test]
fn a_dividend_that_can_be_negative_says_how_it_rounds() {
    for place in ["go(v: i8): On => set { n = @ };", "go(v: i8): On when @ == 1;"] {
        assert_two_readings(METER, place, "v / 2", ["input.v.div_euclid(2)", "input.v.wrapping_div(2)"]);
        assert_two_readings(
            METER,
            place,
            "(v - 1) % 5",
            ["(input.v - 1).rem_euclid(5)", "(input.v - 1).wrapping_rem(5)"],
        );
    }

    for (guard, is_clear) in [
        ("b / 2", true),
        ("(b - 1) / 2", false),
        ("b > 0 && (b - 1) / 2", true),
        ("v >= 0 && v % 2", true),
        ("v >= -1 && v % 2", false),
        ("v < 0 || v % 2", true),
        ("v >= self.n && (v - self.n) / 2", true),
        ("v <= self.n && (v - self.n) / 2", false),
        ("v.abs() / 2", true),
        ("v.rem_euclid(5) / 2", true),
        ("self.sizes.len() % 2", true),
        ("sum(x for x in self.sizes) / 2", true),
        ("all x in self.sizes: x / 2", true),
    ] {
        let problems = examined(&METER.replace('#', &format!("go(v: i8, b: u8): On when {guard} == 1;"))).diagnostics;
        assert_eq!(problems.len(), usize::from(!is_clear), "{guard}: {problems:?}");
    }
}

/// Databases have views of this name.
#[test]
fn the_view_of_a_timer_keeps_its_name_when_its_division_says_how_it_rounds() {
    let text = "machine Bell { at: Timestamp; pause: Duration; states initial Set, final Rung;
        ring: Set -> Rung due self.at + self.pause.div_euclid(2); }";
    let system = examined(text).system.unwrap();
    assert_eq!(
        system.commands.iter().find_map(|command| timer_view(&system, command)).unwrap(),
        "selvedge_due_ring_ce827cf5"
    );
}
