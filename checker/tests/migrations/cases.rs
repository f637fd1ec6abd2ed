//! One migration for each way in which a rule can break, each with a safe neighbour.

use super::{judge, options, printed};
use selvedge_checker::__private::migrate::MigrateOptions;
use selvedge_report::verdict::Exit;
use selvedge_tests::need;
use std::time::Duration;

/// Desks in rooms. A room has a number of places.
const ROOMS: &str = r#"context test.rooms @ "1" {
    newtype Places(Int in 0..=500);
    entity Room { key id: Int; places: Places; states initial final Open; }
    entity Desk { key id: Int; room: ref Room; states initial Offered, Taken; move take: Offered -> Taken; move leave: Taken -> Offered; }
    command Build(id: Int, places: Places) on Room[id] { built when absent => create, set { places }; known otherwise => keep; }
    command Offer(id: Int, room: ref Room) on Desk[id] { offered when absent => create, set { room }; known otherwise => keep; }
    command Use(id: Int) on Desk[id] {
        unknown when absent || Room[self.room] is none => keep;
        left when in Taken => move leave;
        taken when count(d in Desk: d.room == self.room && d in Taken) < Room[self.room].places => move take;
        full otherwise => keep;
    }
    always in_a_room: all d in Desk: d in Taken implies Room[d.room] is some;
    always fits: all r in Room: count(d in Desk: d.room == r.id && d in Taken) <= r.places;
}"#;

const LOCK: &str = r#"context test.lock @ "1" {
    entity Client { key id: Int; states initial Idle, Asking, Holding; move ask: Idle -> Asking; move get: Asking -> Holding; move free: Holding -> Idle; }
    command Step(id: Int) on Client[id] {
        added when absent => create;
        asks when in Idle => move ask;
        frees when in Holding => move free;
        gets when count(c in Client: c in Holding) < 1 => move get;
        waits otherwise => keep;
    }
    always few: count(c in Client: c in Holding) <= 1;
}"#;

pub(super) fn next(old: &str, edits: &[(&str, &str)]) -> String {
    edits.iter().fold(old.replace("@ \"1\"", "@ \"2\""), |text, (from, to)| {
        assert!(text.contains(from), "{from}");
        text.replace(from, to)
    })
}

#[track_caller]
pub(super) fn expect(old: &str, new: &str, options: &MigrateOptions, exit: Exit, words: &[&str]) {
    let judged = judge(old, new, options);
    let text = printed(&judged);
    assert!(judged.checklist.exit() == exit && words.iter().all(|it| text.contains(it)), "{text}");
}

pub(super) fn without_solver(words: &[&str]) -> MigrateOptions {
    let mut options = options(words);
    options.check.unbounded.solver = Some("no-such-solver".into());
    options
}

fn with_counter() -> String {
    let free = "Room[self.room].free";
    next(
        ROOMS,
        &[
            ("places: Places;", "places: Places; free: Places;"),
            ("set { places }", "set { places, free = input.places }"),
            ("move leave;", &format!("move leave, also Room[self.room] {{ set {{ free = min({free} + 1, 500) }} }};")),
            ("count(d in Desk: d.room == self.room && d in Taken) < Room[self.room].places", &format!("{free} > 0")),
            ("move take;", &format!("move take, also Room[self.room] {{ set {{ free = {free} - 1 }} }};")),
        ],
    )
}

#[test]
fn a_default_that_hides_old_rows_is_refused_with_a_path() {
    let path =
        ["rule `fits`: violated within a small bound", "old Use(", "before.sql changes Room[1] (free = 1)", "new Use("];
    expect(
        ROOMS,
        &with_counter(),
        &without_solver(&["offline", "default Room.free=self.places"]),
        Exit::Violated,
        &path,
    );
}

#[test]
#[ignore = "slow: needs many questions to Z3"]
fn a_default_computed_from_related_rows_is_proved() {
    need!(Z3);
    let default = "default Room.free=self.places - count(d in Desk: d.room == self.id && d in Taken)";
    expect(ROOMS, &with_counter(), &options(&["offline", default]), Exit::Holds, &["rule `fits`: proved"]);
    // Desks that are only offered can outnumber the places.
    let negative = default.replace(" && d in Taken", "");
    expect(
        ROOMS,
        &with_counter(),
        &options(&["offline", &negative]),
        Exit::Violated,
        &["the step fails on an illegal row"],
    );
}

/// The lock without its state `Asking`.
fn without_asking() -> String {
    let edits = [
        ("Asking, ", ""),
        ("move ask: Idle -> Asking; move get: Asking", "move get: Idle"),
        ("asks when in Idle => move ask;", ""),
    ];
    next(LOCK, &edits)
}

/// The options that merge `Asking` into another state.
fn merged(state: &str) -> [String; 2] {
    ["offline".to_owned(), format!("rename Client.Asking={state}")]
}

#[test]
fn a_merged_state_is_judged_by_the_rules_that_read_it() {
    let new = without_asking();
    expect(LOCK, &new, &options(&merged("Holding")), Exit::Violated, &["rule `few`: violated", "(Asking -> Holding)"]);
    let skipped = [&merged("Holding")[..], &["skip few".to_owned()]].concat();
    expect(LOCK, &new, &options(&skipped), Exit::Holds, &["holds: ", "(1 left out)", "rule `few`: left out"]);
}

#[test]
fn a_merge_that_keeps_a_rule_is_proved() {
    need!(Z3);
    expect(LOCK, &without_asking(), &options(&merged("Idle")), Exit::Holds, &["proved: ", "rule `few`: proved"]);
}

#[test]
fn renames_and_unrelated_changes_touch_no_rule() {
    need!(Z3);
    let new = next(
        ROOMS,
        &[
            ("Taken", "Occupied"),
            ("places", "seats"),
            ("room: ref Room;", "label: String?; room: ref Room;"),
            ("Offer(", "Offer(label: String?, "),
            ("set { room }", "set { label, room }"),
        ],
    );
    let options = options(&["offline", "rename Desk.Taken=Occupied", "rename Room.places=seats"]);
    expect(ROOMS, &new, &options, Exit::Holds, &["proved: ", "rule `fits`: as in the old version"]);
}

/// The lock for this many clients at once, with a bound that is smaller.
fn with_limit(limit: &str) -> String {
    LOCK.replace("< 1", &format!("< {limit}")).replace("<= 1;", &format!("<= {limit}; bound two {{ Client: 2; }}"))
}

#[test]
fn a_violation_beyond_the_bound_does_not_pass() {
    let old = with_limit("9");
    let new = next(&with_limit("8"), &[]);
    expect(&old, &new, &without_solver(&[]), Exit::Violated, &["violated in this run"]);
    let unproved = ["incomplete: ", "holds within the bound `two`", "Install Z3"];
    expect(&with_limit("8"), &next(&old, &[]), &without_solver(&[]), Exit::Inconclusive, &unproved);
    expect(&old, &new, &without_solver(&["bound two"]), Exit::Holds, &["holds within a bound"]);
    expect(&old, &next(&with_limit("2"), &[]), &without_solver(&[]), Exit::Violated, &["3 rows of each entity"]);
}

#[test]
fn induction_proves_a_higher_limit_and_no_lower_one() {
    need!(Z3);
    let old = with_limit("9");
    let new = next(&with_limit("8"), &[]);
    expect(&old, &new, &options(&[""]), Exit::Violated, &["violated in this run"]);
    expect(&with_limit("8"), &next(&old, &[]), &options(&[""]), Exit::Holds, &["rule `few`: proved"]);
}

#[test]
fn old_commands_can_break_a_rule_over_steps_only_online() {
    let old = LOCK
        .replace("waits otherwise => keep", "leaves otherwise => move leave")
        .replace("move free:", "move leave: Asking -> Idle; move free:");
    let rule = "never gives_up: step of Client: before in Asking && after in Idle; bound two { Client: 2; } always few";
    let new = next(LOCK, &[("always few", rule)]);
    expect(
        &old,
        &new,
        &without_solver(&["bound two"]),
        Exit::Violated,
        &["rule `gives_up`: violated", "old Step(id: 2): leaves"],
    );
    expect(
        &old,
        &new,
        &without_solver(&["bound two", "offline"]),
        Exit::Holds,
        &["rule `gives_up`: holds within the bound `two`"],
    );
}

#[test]
fn an_old_command_after_the_step_is_no_step() {
    let old = r#"context test.blink @ "1" {
        entity Lamp { key id: Int; states initial Off, On; move on: Off -> On; move off: On -> Off; }
        command Push(id: Int) on Lamp[id] { added when absent => create; lit when in Off => move on; dark otherwise => move off; }
        bound one { Lamp: 1; }
    }"#;
    let new = next(old, &[("bound", "always blinks: step of Lamp: before in On implies after in Off; bound")]);
    expect(old, &new, &without_solver(&["offline", "bound one"]), Exit::Holds, &[]);
}

#[test]
fn old_rows_must_make_progress() {
    let rule = "eventually freed under fair Step: all c in Client: c in Holding leads to c in Idle; always few";
    let old = LOCK.replace("always few", rule);
    let leases = [
        ("command Step", "entity Lease { key id: Int; states initial final Running; } command Step"),
        (
            "frees when in Holding => move free;",
            "frees when in Holding && Lease[input.id] is some => move free, also Lease[input.id] { delete };",
        ),
        ("gets when", "gets when in Asking && Lease[input.id] is none &&"),
        ("=> move get;", "=> move get, also Lease[input.id] { create };"),
    ];
    let stuck =
        ["rule `freed`: violated within a small bound (2 rows", "old Step(id: 1): gets", "nothing has to happen"];
    expect(&old, &next(&old, &leases), &without_solver(&[]), Exit::Violated, &stuck);
    let released = without_solver(&["offline", "rename Client.Holding=Idle", "skip few"]);
    let bound = "bound small { Client: 2; Lease: 2; }";
    let advice = ["`freed`: incomplete: it holds within a small bound", bound, "pass `--bound small`"];
    expect(&old, &next(&old, &leases), &released, Exit::Inconclusive, &advice);

    let bounded = next(&old, &leases).replace("always few", &format!("{bound} always few"));
    let limited = without_solver(&["offline", "rename Client.Holding=Idle", "skip few", "bound small"]);
    expect(&old, &bounded, &limited, Exit::Holds, &["rule `freed`: holds within the bound `small`"]);
}

#[test]
fn old_rows_must_be_able_to_return() {
    let bound = "bound two { Room: 1; Desk: 2; places: {0, 1}; } always in_a_room";
    let new = next(ROOMS, &[("move take:", "resettable; move take:"), ("always in_a_room", bound)]);
    let words = ["rule `rows_come_back`: holds within the bound `two`"];
    expect(ROOMS, &new, &without_solver(&["bound two"]), Exit::Holds, &words);
    let lenient = ROOMS.replace(
        "unknown when absent || Room",
        "early when in Offered && Room[self.room] is none => move take; unknown when absent || Room",
    );
    let stuck = new.replace(
        "command Build",
        "command Wreck(id: Int) on Room[id] { kept when absent || present => keep; } command Build",
    );
    let stuck = stuck.replace(
        "built when absent =>",
        "refused when absent && (some d in Desk: d.room == input.id) => keep; built when absent =>",
    );
    expect(&lenient, &stuck, &without_solver(&["offline"]), Exit::Violated, &["rule `rows_come_back`: violated"]);
}

#[test]
fn a_new_initial_state_leaves_old_rows_where_they_are() {
    let edits = [
        ("initial Idle,", "initial Joining, Idle,"),
        ("move ask:", "move join: Joining -> Idle; move ask:"),
        ("asks when", "joins when in Joining => move join; asks when"),
        ("always few", "never twins: count(c in Client: c in Idle) > 1; always few"),
    ];
    let path = ["1. old Step(id: 1): added", "2. old Step(id: 2): added", "3. before.sql changes no row\n"];
    expect(LOCK, &next(LOCK, &edits), &without_solver(&["offline"]), Exit::Violated, &path);
}

#[test]
fn records_and_variants_are_matched_by_name() {
    let old = r#"context test.tags @ "1" {
        enum Colour { Red, Green }
        record Tag { colour: Colour, size: Int }
        entity Item { key id: Int; tag: Tag; states initial final Kept; }
        command Add(id: Int, tag: Tag) on Item[id] {
            added when absent && (input.tag.colour == Green || (all i in Item: i.tag.colour != Red)) => create, set { tag };
            stays when absent || present => keep;
        }
        always one_red: count(i in Item: i.tag.colour == Red) <= 1;
    }"#;
    let edits = [
        ("Red, Green", "Green, Red"),
        ("colour: Colour, size: Int", "size: Int, colour: Hue"),
        ("enum Colour", "enum Hue"),
    ];
    let new = next(old, &edits);
    expect(old, &new, &without_solver(&[]), Exit::Holds, &["as in the old version"]);
    let swapped = new.replace("== Green", "== X").replace("= Red", "= Green").replace("== X", "== Red");
    expect(old, &swapped, &without_solver(&[]), Exit::Violated, &[r#""colour":"Green""#]);
}

#[test]
fn a_held_back_state_is_judged_as_if_it_were_written() {
    let frozen = [
        ("Holding;", "Holding, Frozen; move freeze: Holding -> Frozen; move thaw: Frozen -> Holding;"),
        ("gets when", "thaws when in Frozen => move thaw; gets when"),
        (
            "always few",
            "bound two { Client: 2; } command Freeze(id: Int) on Client[id] { frozen when in Holding => move freeze; no when absent || present => keep; } always few",
        ),
    ];
    let new = next(LOCK, &frozen[1..]).replacen(frozen[0].0, frozen[0].1, 1);
    expect(LOCK, &new, &without_solver(&[]), Exit::Violated, &["cannot run at once", "help: pass `--hold-back`"]);
    let held = without_solver(&["hold back", "bound two"]);
    expect(LOCK, &new, &held, Exit::Violated, &["rule `few`: violated", "new Freeze("]);
    // Old code does not count frozen clients, but it has stopped before there is one.
    let counted = new.replace("c in Holding) < 1", "c in {Holding, Frozen}) < 1");
    expect(LOCK, &counted, &held, Exit::Holds, &["refused until after.sql: Client in `Frozen`"]);
}

#[test]
fn limits_leave_rules_incomplete() {
    need!(Z3);
    let new = next(LOCK, &[("<= 1", "<= 2")]);
    let mut late = options(&[""]);
    late.check.limits.time = Some(Duration::ZERO);
    expect(LOCK, &new, &late, Exit::Inconclusive, &["incomplete", "the time limit was reached"]);
    let interrupted = options(&[""]);
    interrupted.check.watch.interrupt();
    expect(LOCK, &new, &interrupted, Exit::Inconclusive, &["incomplete", "interrupted"]);
    expect(
        LOCK,
        &new,
        &without_solver(&["offline", "unproved"]),
        Exit::Holds,
        &["(1 left out)", "rule `few`: left out"],
    );
}

const METERS: &str = r#"context test.meters @ "1" {
    entity Site { key id: Int; states initial final Known; }
    entity Meter { key id: Int; value: Int; site: ref Site; states initial Open, final Closed; move close: Open -> Closed; }
    command Read(id: Int, value: Int, site: ref Site) on Meter[id] {
        added when absent => create, set { value, site };
        read when in Open => set { value };
        late otherwise => keep;
    }
    command Close(id: Int) on Meter[id] { closed when in Open => move close; stays when absent || present => keep; }
    command Add(id: Int) on Site[id] { added when absent => create; known otherwise => keep; }
    bound two { Meter: 1; Site: 1; value: {1, 2}; }
}"#;

#[test]
fn a_rule_about_one_command_judges_its_old_version_too() {
    need!(Z3);
    let mended = ("read when in Open", "read when in Open && input.value >= self.value");
    let with = |rule: &str| next(METERS, &[mended, ("bound two", &format!("{rule}; bound two"))]);
    for rule in [
        "always rises: step of Meter by Read: after.value >= before.value",
        "never rises: step of Meter by Read.read: input.value < before.value",
    ] {
        // Z3 must not prove what a bound with one value cannot refute.
        for bound in ["{1, 2}", "{1}"] {
            let [old, new] = [METERS, &with(rule)].map(|text| text.replace("{1, 2}", bound));
            expect(&old, &new, &options(&[] as &[&str]), Exit::Violated, &["rule `rises`: violated", "old Read("]);
        }
        expect(METERS, &with(rule), &without_solver(&["bound two", "offline"]), Exit::Holds, &[]);
    }
    let kept = with("always stores: step of Meter by Read.read: after.value == input.value");
    expect(METERS, &kept, &without_solver(&["bound two"]), Exit::Holds, &[]);
    let reordered = kept.replace("value: Int, site: ref Site)", "site: ref Site, value: Int)");
    expect(METERS, &reordered, &without_solver(&["bound two"]), Exit::Inconclusive, &["the old `Read` has"]);
}

#[test]
fn old_rows_have_the_values_of_the_new_bound_too() {
    let rule = "eventually ends under fair Close: all m in Meter: m in Open leads to m in Closed; bound two";
    let edits = [
        ("closed when in Open", "closed when in Open && self.value.rem_euclid(7) != 0"),
        (
            "added when absent => create, set",
            "big when absent && input.value.rem_euclid(7) == 0 => keep; added when absent => create, set",
        ),
        ("read when in Open", "read when in Open && input.value.rem_euclid(7) != 0"),
        ("bound two", rule),
        ("{1, 2}", "{1, 7}"),
    ];
    let new = next(METERS, &edits);
    expect(METERS, &new, &without_solver(&["offline"]), Exit::Violated, &["rule `ends`: violated", "value: 7"]);
}

#[test]
fn a_reference_to_another_entity_is_not_the_same_column() {
    let new = next(METERS, &[("ref Site", "ref Meter")]);
    let words = "`Meter.site` was stored as `ref Site` and is read as `ref Meter`";
    expect(METERS, &new, &without_solver(&["offline"]), Exit::Inconclusive, &[words]);
    let compared =
        selvedge_checker::__private::diff::compare(&super::declare(METERS).system, &super::declare(&new).system);
    assert_eq!(compared.exit(), Exit::Inconclusive);
}

#[test]
fn no_option_lets_a_false_rule_pass_as_untouched() {
    for within in ["", "within two"] {
        let text = format!(
            "context hall {{
                entity Guest {{ key id: Int; states initial final Here; }}
                command Enter(id: Int) on Guest[id] {{ came when absent => create; again otherwise => keep; }}
                always alone {within}: count(guest in Guest) <= 1;
                bound one {{ Guest: 1; }}
                bound two {{ Guest: 2; }}
            }}"
        );
        for word in ["offline", "bound two"] {
            let mut options = options(&[word]);
            options.check.unbounded.solver = Some("./no-solver".into());
            for (time, exit) in [(None, Exit::Violated), (Some(Duration::ZERO), Exit::Inconclusive)] {
                options.check.limits.time = time;
                let judged = judge(&text, &text.replace("hall", "hall @ \"2\""), &options);
                assert_eq!(judged.checklist.exit(), exit, "{within}, {word}: {}", printed(&judged));
            }
        }
    }
}
