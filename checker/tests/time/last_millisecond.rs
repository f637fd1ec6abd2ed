//! A stored `max` is never less than an operand, although the last millisecond of the range cannot be rounded up.

use crate::unbounded::support::{checked, declared, is_proved, shown, unbounded};
use selvedge::{Store, wire};
use selvedge_spec::interpret::{World, apply, step_at, wire as reference};
use selvedge_spec::ir::EntityId;
use selvedge_tests::need;
use serde_json::json;

#[allow(unreachable_pub, reason = "a declaration's items are public in the module where it stands")]
mod generated {
    selvedge::lifecycle!(file = "tests/time/later.life");
}

const LATER: &str = include_str!("later.life");

#[test]
fn the_later_of_two_instants_is_proved_not_to_go_back() {
    need!(Z3);
    let report = checked(&declared(LATER), &unbounded());
    assert!(is_proved(&report, "forward"), "{}", shown(&report));
}

#[test]
fn generated_code_and_interpreter_round_all_instants_but_the_last() {
    let system = declared(LATER).system;
    let instant = |fraction: &str| format!("9999-12-30T22:00:00.{fraction}Z");

    for [one, other, later] in
        [["9971", "5", "998"], ["9981", "999", "999"], ["9991", "5", "9991"], ["9991", "9992", "9992"]]
    {
        for fractions in [[one, other], [other, one]] {
            let mut store = generated::Sensors::default();
            let mut world = World::empty(&system);
            for fraction in fractions {
                let command = json!({"Report": {"id": 1, "at": instant(fraction)}});
                let _ = store.execute(wire::from_value(&command).unwrap());
                let (id, input) = reference::decode_command(&system, &command).unwrap();
                let step = step_at(&system, &world, id, &input, 0).unwrap();
                apply(&mut world, &step);
            }

            let (_, row) = &Store::rows(&store)[0];
            assert_eq!(row["seen"], instant(later));
            assert_eq!(world.rows(EntityId(0)).next(), reference::decode_row(&system, EntityId(0), row).ok().as_ref());
        }
    }
}
