//! Numbers that have no type of their own: computed keys beyond the range of theirs, and computed constants.

use selvedge::wire;
use serde_json::{Value, json};

mod hall {
    selvedge::lifecycle! {
        context hall {
            const FEE = 50;
            newtype Cents(Int);
            record Place { line: i8, number: u8 }

            entity Seat { key id: u8; states initial final Taken; }
            entity Desk { key id: Place; states initial final Used; }
            // The outcome `logged` has a member `events` besides the one for the row.
            entity Events { key id: Int; states initial final Logged; }
            event Opened { id: Int }
            event Counted { id: Int }

            command Sit(id: u8) on Seat[id] {
                sat when absent => create;
                adjacent when Seat[input.id - 1] is some || Seat[input.id + 1] is some || Seat[255 + 1] is some => keep;
                alone otherwise => keep;
            }
            command Work(id: Place) on Desk[id] {
                sat when absent => create;
                adjacent when Desk[Place { line = input.id.line - 1, number = input.id.number }] is some
                    || Desk[Place { line = input.id.line, number = input.id.number + 1 }] is some => keep;
                alone otherwise => keep;
            }
            command Log(id: Int, paid: Cents) on Events[id] {
                logged when absent && input.paid == 2 * FEE => create, emit Opened, emit Counted;
                skipped otherwise => keep;
            }
        }
    }
}

/// Executes a command once for each input, and returns the last outcome.
fn last_outcome(command: &str, inputs: &[Value]) -> &'static str {
    let mut store = hall::HallStore::new();
    let commands = inputs.iter().map(|input| wire::from_value(&json!({command: input})).unwrap());
    commands.map(|command| store.execute(command).outcome.name()).fold("", |_, outcome| outcome)
}

#[test]
fn a_key_beyond_its_range_names_no_row() {
    let desk = |line: i8, number: u8| json!({"line": line, "number": number});
    for (command, end, next) in [
        ("Sit", json!(0), json!(1)),
        ("Sit", json!(255), json!(254)),
        ("Work", desk(-128, 7), desk(-127, 7)),
        ("Work", desk(7, 255), desk(7, 254)),
    ] {
        let [end, next] = [end, next].map(|id| json!({"id": id}));
        assert_eq!(last_outcome(command, &[end.clone(), end.clone()]), "alone", "{end}");
        assert_eq!(last_outcome(command, &[end, next.clone(), next]), "adjacent");
    }
}

#[test]
fn a_computed_constant_is_compared_with_a_newtype() {
    assert_eq!(last_outcome("Log", &[json!({"id": 1, "paid": 100})]), "logged");
    assert_eq!(last_outcome("Log", &[json!({"id": 1, "paid": 50})]), "skipped");
}

mod quota {
    selvedge::lifecycle! {
        machine Quota {
            const GIB = 1073741824;
            const KEEP = 30d;
            is_long: Bool = false;
            states initial Asked, final Granted;
            grant(is_paid: Bool): Asked -> Granted when input.is_paid && 4 * GIB > 1000 => set { is_long = KEEP + 1d > 7d };
        }
    }
}

#[test]
fn two_computed_constants_are_compared_beyond_32_bits() {
    let granted = quota::Quota::new().grant(true).expect("the guard holds");
    assert!(granted.is_long());
}
