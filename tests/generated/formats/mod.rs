//! Generated types in the formats of serde. `checker/tests/random/compiled.rs` does the same with random declarations.

mod round_trip;

pub(crate) use round_trip::assert_round_trips;
use selvedge::{Json, wire};
use serde_json::{Value, json};
use std::collections::BTreeMap;

selvedge::lifecycle! {
    context notes {
        newtype Id(Int in 0..=9);
        newtype Flag(Bool);
        enum Colour { Red, Blue }
        record Tree { children: List<Tree> }
        record Body {
            flag: Flag?, colour: Colour?, at: Timestamp?, pause: Duration?, words: Set<String>?, tree: Tree?,
            any: Json?, all: List<Json>?, a: u8?, b: u16?, c: u32?, d: i8?, e: i16?, f: i32?,
        }
        entity Note { key id: Id; body: Body; states initial final Kept; }
        event Written { id: Id, body: Body }
        error Exists {}
        command Write(id: Id, body: Body) on Note[id] {
            written when absent => create, set { body }, emit Written, emit Written;
            exists otherwise => reject Exists;
        }
    }
}

fn body(json: &Value) -> Body {
    wire::from_value(json).unwrap()
}

fn through_cbor(json: &Value) -> Result<Body, String> {
    let mut cbor = Vec::new();
    ciborium::into_writer(json, &mut cbor).unwrap();
    ciborium::from_reader(cbor.as_slice()).map_err(|error| error.to_string())
}

#[test]
fn every_kind_of_value_is_read_back_with_any_fields_absent() {
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..50 {
        let mut json = json!({
            "flag": true, "colour": "Blue", "at": "2026-01-01T00:00:00.5Z", "pause": -5, "words": ["", "é".repeat(3000)],
            "tree": { "children": [{ "children": [] }] }, "any": { "k": [null, u64::MAX, "x".repeat(5000)] },
            "all": [null, "1", 1, random.f64()],
            "a": u8::MAX, "b": u16::MAX, "c": u32::MAX, "d": i8::MIN, "e": i16::MIN, "f": i32::MIN,
        });
        json.as_object_mut().unwrap().retain(|_, _| random.bool());
        let command = Command::Write(Write { id: Id::MAX, body: body(&json) });

        let mut store = NoteStore::new();
        let replies = [store.execute(command.clone()), store.execute(command.clone())];
        assert_round_trips(&(command, replies, store.remove(&Id::MAX), Json(json)));
    }
}

#[test]
fn single_values_are_keys_of_maps() {
    let at = selvedge::Timestamp::from_millis(1);
    let inner = BTreeMap::from([(Colour::Red, BTreeMap::from([(at, 1)]))]);
    assert_round_trips(&BTreeMap::from([(Id::MAX, BTreeMap::from([(Flag::new(true), inner)]))]));
}

#[test]
fn every_format_is_as_strict_as_the_wire_format() {
    let wrong = [
        json!({ "a": 256 }),
        json!({ "a": "1" }),
        json!({ "a": 1.0 }),
        json!({ "at": null }),
        json!({ "z": 1 }),
        json!([]),
    ];
    for json in wrong {
        assert!(through_cbor(&json).is_err(), "{json}");
        assert!(serde_json::from_value::<Body>(json.clone()).is_err(), "{json}");
        assert!(rmp_serde::from_slice::<Body>(&rmp_serde::to_vec(&json).unwrap()).is_err(), "{json}");
    }
    assert!(bincode::deserialize::<Id>(&10_i64.to_le_bytes()).is_err());
}

#[test]
fn json_fields_that_are_plain_cbor_are_read() {
    let json = json!({ "any": { "k": [1, "a"] }, "all": ["1", null] });
    assert_eq!(through_cbor(&json), Ok(body(&json)));
}

#[test]
fn a_binary_format_refuses_to_write_null_in_an_optional_field() {
    let body = Body { any: Some(Json(Value::Null)), ..body(&json!({})) };
    assert!(bincode::serialize(&body).is_err() && rmp_serde::to_vec(&body).is_err());
}

#[test]
fn deep_nesting_is_refused_before_the_stack_overflows() {
    let level = postcard::to_vec(&(1_u8, "children", 1_u8)).unwrap();
    std::assert_matches!(
        postcard::from_bytes::<Tree>(&level.repeat(100_000)),
        Err(postcard::DeserializerError::Custom(_))
    );
}
