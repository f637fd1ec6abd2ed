//! Systems with several entities: references, conditions on other rows, and changes of several rows in one step.

mod lists;
mod mistakes;

use selvedge_spec::interpret::wire::{decode_value, encode_value};
use selvedge_spec::interpret::{Input, RowChange, Value, World, apply, command_count, inputs, step};
use selvedge_spec::ir::{CommandId, EntityId, System, Type, TypeId};
use selvedge_spec::print::Printer;
use selvedge_spec::{declare, source};

/// Versions with a switch operation and contexts.
const ROLL: &str = r#"
context example.roll {
    newtype Weight(Int in 1..=100);
    newtype Uid(String);
    newtype Name(String);

    entity Version {
        key uid: Uid;
        weight: Weight?;
        states initial Fresh, Active, final Retired;
        move activate: Fresh -> Active;
        move retire: Active -> Retired;
    }
    entity Context {
        key context: Uid;
        version: ref Version;
        states initial Live, final Cancelled;
        move cancel: Live -> Cancelled;
    }
    entity Operation {
        key operation: Uid;
        version: ref Version;
        states initial Queued, final Done;
        move settle: Queued -> Done;
    }
    error Taken { operation: Uid }
    error Unknown { version: Uid }
    error NotFresh { version: Uid }

    command Publish(version: Uid) on Version[version] {
        published when absent => create;
        stays otherwise       => keep;
    }
    command Switch(version: Uid, operation: Uid, weight: Weight, label: Name) on Version[version] {
        unknown   when absent                             => reject Unknown;
        taken     when Operation[input.operation] is some => reject Taken;
        not_fresh when elsewhere                          => reject NotFresh;
        switched  otherwise                               => move activate, set { weight },
            also Operation[input.operation] { create, set { version } },
            also each v in Version: v in {Active} && v.uid != input.version { move retire, clear { weight } },
            also each c in Context: c in {Live} && c.version != input.version { move cancel };
    }
    command Settle(operation: Uid) on Operation[operation] {
        settled when in {Queued} => move settle;
        unknown when absent      => reject Taken;
        stays   otherwise        => keep;
    }
    command Open(context: Uid, version: ref Version) on Context[context] {
        opened  when absent && Version[input.version] in {Active} => create, set { version };
        refused when absent                                       => reject Unknown;
        stays   otherwise                                         => keep;
    }
    view Versions of Version { rows all; order none; fresh read_your_writes; show all; }

    bound two { Version: 2; Context: 1; Operation: 2; operation: {"a", "b"}; weight: 1..=2; label: {"x"}; }
    always one_active: count(v in Version: v in {Active}) <= 1;
    always weighted: sum(v.weight for v in Version: v.weight is some) <= 100;
    always apart: unique(v.uid for v in Version);
    always known: all c in Context: Version[c.version] is some;
    always served: all c in Context: c in {Live} implies Version[c.version] in {Active};
    always all_weighed: count(v in Version: v in {Active} && v.weight is some) == count(v in Version: v in {Active});
}
"#;

fn declared(text: &str) -> Result<System, Vec<String>> {
    let declared = declare(source::tokens(text).expect("the text is made of tokens"));
    declared
        .into_valid()
        .map(|(system, _)| system)
        .map_err(|unsound| unsound.diagnostics.iter().map(|told| format!("{}: {}", told.code, told.message)).collect())
}

fn roll() -> System {
    declared(ROLL).unwrap_or_else(|problems| panic!("{problems:#?}"))
}

/// An entry of the bound for one command restricts the rows that it addresses. Without one, the command addresses all
/// rows.
#[test]
fn a_bound_entry_restricts_the_rows_of_its_command() {
    let named = |entry: &str| {
        let system = declared(&ROLL.replacen("weight: 1..=2;", &format!("weight: 1..=2; {entry}"), 1)).expect("sound");
        // `Publish` is the first declared command.
        let published = inputs(&system.bounds[0], CommandId(0)).count();
        (published, command_count(&system, &system.bounds[0]))
    };
    let (_, all) = named("");
    assert_eq!(named("Publish.version: {\"b\"};"), (1, all - 1));
    assert_eq!(named("Uid: {\"a\"};"), (2, all));
}

#[test]
fn printed_declarations_are_valid() {
    let system = roll();
    let switch = &system.commands[1];
    let printer = Printer::new(&system).in_command(switch);
    let switched = printer.effects_in_full(&switch.outcomes[3]).join(", ");
    let text = ROLL.split("=> move activate").next().unwrap_or_default();
    let rest = ROLL.split("{ move cancel };").nth(1).unwrap_or_default();
    let again = declared(&format!("{text}=> {switched};{rest}")).unwrap_or_else(|problems| panic!("{problems:#?}"));
    let set_again = Printer::new(&again).in_command(&again.commands[1]).effects_in_full(&again.commands[1].outcomes[3]);
    assert_eq!(set_again.join(", "), switched);
    let rules = |system: &System| -> Vec<String> {
        system.rules.iter().map(|rule| Printer::new(system).rule(&rule.body)).collect()
    };
    assert_eq!(rules(&system)[0], "count(a in Version: a in {Active}) <= 1");
    assert_eq!(rules(&system)[2], "unique(a.uid for a in Version)");
    assert_eq!(rules(&system)[3], "all a in Context: Version[a.version] is some");
    assert_eq!(rules(&system)[4], "all a in Context: a in {Live} implies Version[a.version] in {Active}");
    assert!(rules(&system)[5].starts_with("count(a in Version: a in {Active} && a.weight is some) == "));
    assert_eq!(rules(&again), rules(&system));
}

/// Executes a command, which must be possible, and returns the outcome's name.
fn take<'s>(system: &'s System, world: &mut World, command: usize, input: &[Value]) -> &'s str {
    let input = Input(input.iter().cloned().map(Some).collect());
    let taken = step(system, world, CommandId(command), &input).expect("the step has a meaning");
    apply(world, &taken);
    system.commands[command].outcome(taken.outcome).name.as_str()
}

#[test]
fn one_step_changes_several_rows() {
    let system = roll();
    let text = Value::text;
    let mut world = World::empty(&system);
    let switch = |version: &str, operation: &str| [text(version), text(operation), Value::Int(9), text("x")];
    for version in ["v1", "v2"] {
        assert_eq!(take(&system, &mut world, 0, &[text(version)]), "published");
    }
    assert_eq!(take(&system, &mut world, 3, &[text("c"), text("v1")]), "refused");
    assert_eq!(take(&system, &mut world, 1, &switch("v1", "a")), "switched");
    assert_eq!(take(&system, &mut world, 3, &[text("c"), text("v1")]), "opened");
    assert_eq!(take(&system, &mut world, 1, &switch("v2", "a")), "taken");
    assert_eq!(take(&system, &mut world, 1, &switch("v2", "b")), "switched");
    let resting = |entity: usize, key: &str| {
        let row = world.row(EntityId(entity), &text(key)).expect("the row is there");
        (system.entities[entity].state(row.state).name.as_str(), row.fields.clone())
    };
    assert_eq!(resting(0, "v1"), ("Retired", vec![None]));
    assert_eq!(resting(0, "v2"), ("Active", vec![Some(Value::Int(9))]));
    assert_eq!(resting(1, "c"), ("Cancelled", vec![Some(text("v1"))]));
    assert_eq!(resting(2, "b"), ("Queued", vec![Some(text("v2"))]));
}

#[test]
fn a_step_lists_the_change_of_each_row() {
    let system = roll();
    let mut world = World::empty(&system);
    take(&system, &mut world, 0, &[Value::text("v1")]);
    let input = [Value::text("v1"), Value::text("a"), Value::Int(1), Value::text("x")];
    let taken = step(&system, &world, CommandId(1), &Input(input.into_iter().map(Some).collect())).expect("a meaning");
    let [operation] = &taken.others[..] else { panic!("one other row: {:?}", taken.others) };
    assert_eq!((operation.entity, operation.taken), (EntityId(2), None));
    assert!(matches!(&operation.change, RowChange::Created(row) if row.key == Value::text("a")));
}

#[test]
fn values_out_of_range_are_rejected() {
    let system = roll();
    let weight = Type::Named(TypeId(0));
    for (number, expected) in [(0, false), (1, true), (100, true), (101, false)] {
        let decoded = decode_value(&system, &weight, serde_json::json!(number));
        assert_eq!(decoded.is_ok(), expected, "{number}");
        let input = [Value::text("v"), Value::text("a"), Value::Int(number), Value::text("x")];
        let input = Input(input.into_iter().map(Some).collect());
        assert_eq!(step(&system, &World::empty(&system), CommandId(1), &input).is_ok(), expected, "{number}");
    }
}

#[test]
fn references_and_nested_values_respect_ranges() {
    let text = "context example.docks {
        newtype Berth(Int in 1..=3);
        entity Dock { key berth: Berth; states initial final Built; }
        record Plan { next: Berth? }
        entity Ship { key ship: Int; dock: ref Dock; states initial final Moored; }
        command Build(berth: Berth) on Dock[berth] { built when absent => create; stays otherwise => keep; }
        command Moor(ship: Int, dock: ref Dock, seen: List<Berth>, plan: Plan) on Ship[ship] {
            moored when absent => create, set { dock };
            stays otherwise => keep;
        }
    }";
    let system = declared(text).expect("it is sound");
    let moored = |dock, seen, plan| {
        let [ship, dock, seen, plan] = [1, dock, seen, plan].map(Value::Int);
        let input = [ship, dock, Value::List([seen].into()), Value::Record([Some(plan)].into())];
        step(&system, &World::empty(&system), CommandId(1), &Input(input.map(Some).into())).is_ok()
    };
    for (number, fits) in [(0, false), (1, true), (3, true), (4, false)] {
        assert_eq!([moored(number, 2, 2), moored(2, number, 2), moored(2, 2, number)], [fits; 3], "{number}");
    }
}

#[test]
fn a_reference_is_encoded_as_the_key() {
    let system = roll();
    let (reference, uid) = (Type::Ref(EntityId(0)), Value::text("v1"));
    let json = encode_value(&system, &reference, &uid);
    assert_eq!(json, serde_json::json!("v1"));
    assert_eq!(decode_value(&system, &reference, &json), Ok(uid));
    assert!(decode_value(&system, &reference, serde_json::json!(1)).is_err());
}

const BOXES: &str = r"
context example.boxes {
    entity Box { key name: Int; weight: Int; states initial Full, final Empty; move unpack: Full -> Empty; }
    error NoBox { name: Int }
    command Put(name: Int, weight: Int) on Box[name] {
        put   when absent => create, set { weight };
        stays otherwise   => keep;
    }
    command Unpack(name: Int) on Box[name] {
        missing  when absent  => reject NoBox;
        unpacked when in Full => move unpack;
        again    otherwise    => keep;
    }
    command Ask(name: Int, amount: Int) on Box[name] {
        missing when absent                 => reject NoBox;
        below   when AMOUNT < input.amount  => keep;
        at      when AMOUNT == input.amount => keep;
        above   otherwise                   => keep;
    }
    bound one { Box: 1; weight: {1}; amount: {1}; }
}
";

/// The result of a condition that compares a value of these boxes with a number, evaluated on the first box.
fn compared(amount: &str, boxes: &[i64], with: i64) -> String {
    let system = declared(&BOXES.replace("AMOUNT", amount)).expect("it is sound");
    let mut world = World::empty(&system);
    for (name, weight) in (0..).zip(boxes) {
        take(&system, &mut world, 0, &[Value::Int(name), Value::Int((*weight).into())]);
    }
    take(&system, &mut world, 2, &[Value::Int(0), Value::Int(with.into())]).to_owned()
}

#[test]
fn rows_are_counted_and_summed_up() {
    let (all, few) = ("sum(b.weight for b in Box)", "sum(b.weight for b in Box: b.weight < 5)");
    let count = "count(b in Box: b.weight < 5)";
    for (amount, boxes, found) in [
        (all, &[3][..], 3),
        (all, &[3, 4], 7),
        (all, &[5, -5], 0),
        (all, &[-5, -6, 2], -9),
        (few, &[9], 0),
        (few, &[9, 4, 1], 5),
        (count, &[9], 0),
        (count, &[9, 4, 1], 2),
        // Only the final sum is limited to the range of an integer, not the intermediate ones.
        (all, &[i64::MAX, 1, -1], i64::MAX),
        (all, &[i64::MAX, 1, -3], i64::MAX - 2),
        (all, &[i64::MAX, 5], i64::MAX),
        (all, &[i64::MIN, -5], i64::MIN),
    ] {
        assert_eq!(compared(amount, boxes, found), "at", "{amount} {boxes:?}");
        if let Some(more) = found.checked_add(1) {
            assert_eq!(compared(amount, boxes, more), "below", "{amount} {boxes:?}");
        }
        if let Some(less) = found.checked_sub(1) {
            assert_eq!(compared(amount, boxes, less), "above", "{amount} {boxes:?}");
        }
    }
}

#[test]
fn conditions_on_other_rows_are_printed_as_declared() {
    for guard in [
        "Operation[input.operation] is some",
        "!(Operation[input.operation] is none)",
        "!(Operation[input.operation] is none) && !(Operation[input.operation] in {Done})",
        "(Operation[input.operation] is some) || Operation[input.operation] in {Queued, Done}",
    ] {
        let asked = format!("taken     when {guard} => reject Taken;");
        let text = ROLL.replace("taken     when Operation[input.operation] is some => reject Taken;", &asked);
        let text = text.replace(
            "not_fresh when elsewhere ",
            "done when Operation[input.operation] is some => reject Taken; not_fresh when elsewhere ",
        );
        let declared = declare(source::tokens(&text).expect("tokens"));
        let system = declared.system.expect("it can be read");
        let command = &system.commands[1];
        let printed = Printer::new(&system).in_command(command).guard(command.outcomes[1].guard.as_ref());
        assert_eq!(printed.replace(['(', ')'], ""), guard.replace(['(', ')'], ""));
        assert_eq!(printed.contains("!("), guard.contains("!("), "{printed}");
    }
}
