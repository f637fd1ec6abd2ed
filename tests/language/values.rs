//! The maker of values, and the test of what enters a Rust type.

use selvedge_spec::interpret::wire::{decode_value, encode_value};
use selvedge_spec::interpret::{Value, admits};
use selvedge_spec::ir::{Entering, Legality, RustType, System, Type};
use selvedge_spec::values::{different, doubts, legible, nth, sample, simplest};
use selvedge_spec::{declare_model, source};

const POINT: &str = r#"type T = geo::Point like { "x": 0.5 }, { "x": 2.0 };"#;
const SOCKET: &str = r#"type T = std::net::SocketAddr like "127.0.0.1:#####";"#;

/// Declares a machine with a field of the type `T`.
fn declared(types: &str) -> (System, Type) {
    let text = format!("machine M {{ {types} key id: Int; value: T; states initial final Made; }}");
    let analysis = declare_model(source::tokens(&text).expect("tokens"));
    let (system, _) = analysis.into_valid().unwrap_or_else(|it| panic!("{:?}\n{text}", it.diagnostics));
    let ty = system.entities[0].fields[0].ty.clone();
    (system, ty)
}

/// Types with their number of different values among 100, and true if the maker runs out of them.
const TYPES: [(&str, usize, bool); 17] = [
    ("newtype T(Int);", 100, false),
    ("newtype T(Int in -1..=1);", 3, false),
    ("newtype T(String in 1..=1);", 100, false),
    ("enum T { A, B }", 2, false),
    ("external T = \"other.T\";", 100, false),
    ("type T = u64;", 100, false),
    ("type T = u64 like 4, 3, 4, 1;", 100, false),
    ("type T = f32;", 100, false),
    ("type T = rust_decimal::Decimal;", 100, false),
    ("type T = uuid::Uuid;", 100, false),
    (SOCKET, 100, false),
    ("type Id = uuid::Uuid; record T { id: Id, at: Timestamp?, all: Set<Id> }", 100, false),
    ("record T { number: Int, children: List<T> }", 100, false),
    (POINT, 2, true),
    ("type P = geo::Point like 1, 1; record T { at: P }", 1, true),
    // The examples show that these paths do not mean what they usually do.
    ("type T = u64 like \"one\";", 1, true),
    ("type T = rust_decimal::Decimal like 0.5;", 1, true),
];

#[test]
fn a_number_beyond_64_bits_with_a_sign_is_no_int() {
    for types in ["newtype T(Int);", "record T { n: Int }"] {
        let (system, ty) = declared(types);
        let [low, high] = [i64::MIN, i64::MAX].map(i128::from);
        for (number, is_admitted) in [(low - 1, false), (low, true), (high, true), (high + 1, false)] {
            let number = Value::Int(number);
            let value = if types.starts_with("record") { Value::Record([Some(number)].into()) } else { number };
            assert_eq!(admits(&system, &ty, &value), is_admitted, "{types} {value:?}");
        }
    }
}

#[test]
fn every_made_value_is_legal() {
    for (types, ..) in TYPES {
        let (system, ty) = declared(types);
        let mut values = vec![simplest(&system, &ty), legible(&system, &ty)];
        for index in [0, 1, 2, 26, 1_000, 1 << 30] {
            values.push(nth(&system, &ty, index));
            values.push(sample(&system, &ty, index.try_into().expect("it is small")));
        }

        for value in values {
            assert!(admits(&system, &ty, &value), "{types} {value:?}");
            assert_eq!(doubts(&system, &ty, &value), [], "{types}");
            assert_eq!(decode_value(&system, &ty, encode_value(&system, &ty, &value)).ok(), Some(value), "{types}");
        }
    }
}

#[test]
fn the_maker_says_when_it_has_run_out() {
    for (types, count, has_run_out) in TYPES {
        let (system, ty) = declared(types);
        let supply = different(&system, &ty, 100);
        assert_eq!((supply.values.len(), supply.has_run_out), (count, has_run_out), "{types}");
        assert!(!different(&system, &ty, count).has_run_out, "{types}");
    }
}

#[test]
fn a_constant_is_legal_unknown_or_illegal() {
    let cases: [(&str, [&[&str]; 3]); 8] = [
        (
            "type T = uuid::Uuid;",
            [
                &[r#""67e55044-10b1-426f-9247-bb680e5fe0c8""#],
                &[],
                &[r#""unknown""#, r#""67E55044-10B1-426F-9247-BB680E5FE0C8""#, r#""67e5504410b1426f9247bb680e5fe0c8""#],
            ],
        ),
        ("type T = u64;", [&["0", "18446744073709551615"], &[], &["-1", "1.0", "\"1\"", "null"]]),
        ("type T = usize;", [&["4294967295"], &["4294967296"], &["-1"]]),
        ("type T = f32;", [&["0", "-1.5"], &[], &["1e39", "\"1\"", "true"]]),
        ("type T = f64;", [&["1e39"], &[], &["[1]"]]),
        (
            "type T = rust_decimal::Decimal;",
            [&["\"-0.10\"", "3"], &["\"1e5\"", "\"99999999999999999999999999999\""], &["\"free\"", "[1]", "true"]],
        ),
        (POINT, [&[r#"{"x":2.0}"#], &[r#"{"x":3.0}"#, "0"], &["null"]]),
        (SOCKET, [&["\"127.0.0.1:20001\""], &["\"127.0.0.1:99999\"", "\"127.0.0.1:00001\"", "\"a\""], &[]]),
    ];

    for (types, by_answer) in cases {
        let (system, ty) = declared(types);
        let rust = RustType::of(&system, &ty).expect("a Rust type");
        for (values, answer) in by_answer.into_iter().zip([Legality::Legal, Legality::Unknown, Legality::Illegal]) {
            for json in values {
                assert_eq!(rust.legality(Entering::Json(json)), answer, "{types} {json}");
            }
        }
    }
}
