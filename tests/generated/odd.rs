//! Declarations that few would write, and that `lint` accepts. Their code has to compile and work all the same.

use selvedge::{Store, wire};

#[allow(non_camel_case_types, non_snake_case)]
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
