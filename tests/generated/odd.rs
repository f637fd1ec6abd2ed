//! Declarations that few would write, and that `lint` accepts. Their code has to compile and work all the same.

use selvedge::{Store, wire};

#[allow(non_camel_case_types, non_snake_case, clippy::used_underscore_items)]
mod names {
    selvedge::lifecycle! {
        context names {
            enum Column { NAMES, ALL }
            entity Login { key id: Int; column: Column; states initial Open, final _2FA; move confirm: Open -> _2FA; }
            command Begin(id: Int, column: Column) on Login[id] {
                _1 when absent => create, set { column };
                _2 when in Open => move confirm;
                _3 otherwise => keep;
            }
        }
    }
}

/// Each type has the name of a variable of the expansion.
#[allow(non_camel_case_types)]
mod variables {
    selvedge::lifecycle! {
        context variables {
            #[derive(Default)]
            newtype left(Int);
            newtype right(Int in 0..=9);
            newtype inner(String in 1..=9);
            newtype value(String);
            newtype row0(Int);
            newtype now(Duration in 1s..=9s);
            type address = std::net::Ipv4Addr like "10.0.0.1", "10.0.0.2";
            entity Pair { key id: value; left: left; right: right; inner: inner?; row0: row0?; now: now?; at: address?; states initial final Made; }
            command Make(id: value, left: left, right: right, inner: inner, at: address) on Pair[id] {
                made when absent && (all p in Pair: p.right != input.right) => create, set { left, right, inner, at, now = 2s };
                more when in Made && self.right < 9 => set { right = self.right + 1, left = 3, row0 = 4 };
                refused otherwise => keep;
            }
        }
    }
}

mod nothing {
    selvedge::lifecycle! { context nothing {} }
}

mod lamps {
    selvedge::lifecycle! {
        context lamps {
            record Place { room: Int, is_upstairs: Bool }
            entity Lamp { key place: Place; states initial final Hung; }
            command Hang(place: Place) on Lamp[place] {
                hung when absent && Lamp[Place { room = input.place.room, is_upstairs = true }] is none => create;
                refused otherwise => keep;
            }
        }
    }
}

#[test]
fn a_name_can_have_a_digit_after_its_underscore() {
    let mut store = names::LoginStore::new();
    for _ in 0..2 {
        let _ = store.execute(names::Begin { id: 1, column: names::Column::NAMES }.into());
    }

    let (_, row) = &store.rows()[0];
    assert_eq!([&row["state"], &row["column"]], ["_2FA", "NAMES"]);
    assert_eq!(wire::from_str::<names::Column>("\"NAMES\"").expect("a variant"), names::Column::NAMES);
}

#[test]
fn a_newtype_can_have_the_name_of_a_variable() {
    let command = r#"{"Make":{"id":"a","left":1,"right":2,"inner":"b","at":"10.0.0.1"}}"#;
    let mut store = variables::PairStore::new();
    for _ in 0..2 {
        let _ = store.execute(wire::from_str(command).expect("a command"));
    }

    let (_, row) = &store.rows()[0];
    assert_eq!([&row["left"], &row["right"], &row["row0"]], [3, 3, 4]);
    assert_eq!(format!("{:?}", variables::left::default()), "left(0)");
}

#[test]
fn a_context_can_be_empty() {
    let store = nothing::NothingStore::new();
    assert!(store.is_empty());
    assert_eq!(store.len(), 0);
}

#[test]
fn a_key_can_be_built_of_a_boolean_constant() {
    let mut store = lamps::LampStore::new();
    for is_upstairs in [true, false] {
        let _ = store.execute(lamps::Hang { place: lamps::Place { room: 1, is_upstairs } }.into());
    }
    assert_eq!(store.len(), 1);
}

mod cast {
    selvedge::lifecycle! {
        context cast {
            actor director;
            #[derive(Default, Default)]
            record Actor { age: Int }
            entity Part { key id: Int; player: Actor; states initial final Given; }
            command Give(id: Int, player: Actor) on Part[id] by director {
                given when absent => create, set { player };
                known otherwise => keep;
            }
        }
    }
}

#[test]
fn a_derive_applies_once_and_only_to_the_declared_type_of_its_name() {
    assert_eq!(cast::Actor::default().age, 0);
}
