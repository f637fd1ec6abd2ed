//! Tests of the fast reader and the fast writer: the texts and values that they process, and those that they leave to
//! the general code. Other tests would not notice if they left too much, because the result is the same, only slower.

use super::forms::{TaggedEnum, VariantData, decode_tagged_enum, decode_unit_enum, read_tagged_enum, read_unit_enum};
use super::json::from_any_str;
use super::{Decode, Doc, FieldSource, NotCanonical, Reader, Record, WireError};
use super::{fast_writer, to_string};
use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::fmt::Debug;
use serde_core::ser::{Serialize, SerializeStruct, Serializer};

#[derive(Debug, PartialEq)]
struct Pair {
    first: i64,
    second: Option<bool>,
}

impl Record for Pair {
    const KEYS: &'static [&'static str] = &["first", "second"];

    fn from_fields_unchecked<S: FieldSource>(fields: &mut S) -> Result<Self, S::Error> {
        Ok(Self { first: fields.required("first")?, second: fields.optional("second")? })
    }
}

#[derive(Debug, PartialEq)]
struct Nothing;

impl Record for Nothing {
    const KEYS: &'static [&'static str] = &[];

    fn from_fields_unchecked<S: FieldSource>(_: &mut S) -> Result<Self, S::Error> {
        Ok(Self)
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Hue {
    Red,
    RedGreen,
}

const HUES: [(&str, Hue); 2] = [("red", Hue::Red), ("red-green", Hue::RedGreen)];

impl Decode for Hue {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        decode_unit_enum(doc, &HUES)
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        read_unit_enum(from, &HUES)
    }
}

#[derive(Debug, PartialEq)]
enum Tag {
    Pair(Pair),
    Hue(Hue),
}

impl TaggedEnum for Tag {
    const NAMES: &'static [&'static str] = &["Pair", "Hue"];

    fn from_variant<D: VariantData>(index: usize, data: D) -> Result<Self, D::Error> {
        if index == 0 { data.decode().map(Self::Pair) } else { data.decode().map(Self::Hue) }
    }
}

impl Decode for Tag {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        decode_tagged_enum(doc)
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        read_tagged_enum(from)
    }
}

/// Lists in lists.
#[derive(Debug, PartialEq)]
struct Nest(Vec<Self>);

impl Decode for Nest {
    fn decode(doc: Doc) -> Result<Self, WireError> {
        Vec::decode(doc).map(Self)
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
        from.list().map(Self)
    }
}

/// Reads a text with the fast reader. If that succeeds, the general decoder must return the same value.
fn read_canonical<T: Decode + Debug + PartialEq>(text: &str) -> Option<T> {
    let mut reader = Reader::new(text);
    let value = T::read(&mut reader).ok().filter(|_| reader.is_at_end());
    assert!(value.is_none() || from_any_str(text).ok() == value, "{text}");
    value
}

fn assert_canonical<T: Decode + Debug + PartialEq>(text: &str, value: T) {
    assert_eq!(read_canonical(text), Some(value), "{text}");
}

fn assert_not_canonical<T: Decode + Debug + PartialEq>(texts: &[&str]) {
    for text in texts {
        assert_eq!(read_canonical::<T>(text), None, "{text}");
    }
}

#[test]
fn base_values() {
    assert_canonical("true", true);
    assert_canonical("false", false);
    assert_not_canonical::<bool>(&["", "tru", "truefalse", "true ", " true", "1", "\"true\""]);
    for number in [0, 1, 9, 10, -1, -10, i64::MAX, i64::MIN] {
        assert_canonical(&format!("{number}"), number);
    }
    assert_not_canonical::<i64>(&[
        "",
        "-",
        "-0",
        "00",
        "01",
        "-01",
        "+1",
        "1.0",
        "1e3",
        "1 ",
        "9223372036854775808",
        "-9223372036854775809",
    ]);
    for text in ["", "a", "a b", "é", "{}[],:"] {
        assert_canonical(&format!("\"{text}\""), text.to_owned());
    }
    assert_not_canonical::<String>(&["", "\"", "a", "\"a", "a\"", "\"a\"b", "\"\\n\"", "\"\\u0041\"", "\"\n\""]);
}

#[test]
fn lists() {
    assert_canonical("[]", Vec::<i64>::new());
    assert_canonical("[1]", vec![1]);
    assert_canonical("[[1,2],[],[3]]", vec![vec![1, 2], Vec::new(), vec![3]]);
    assert_not_canonical::<Vec<i64>>(&["", "[", "]", "[1", "[1,]", "[,1]", "[1 ,2]", "[1;2]", "[]]", "[true]", "1"]);
}

#[test]
fn records_and_names() {
    assert_canonical(r#"{"first":1}"#, Pair { first: 1, second: None });
    assert_canonical(r#"{"first":1,"second":true}"#, Pair { first: 1, second: Some(true) });
    let left = [
        "{}",
        r#"{"first":1"#,
        r#"{"first":1,}"#,
        r#"{"first":1}}"#,
        r#"{"first":1;"second":true}"#,
        r#"{"second":true,"first":1}"#,
        r#"{"first":1,"first":1}"#,
        r#"{"first":1,"third":1}"#,
        r#"{"first":1,"second":null}"#,
        r#","first":1}"#,
        r#"{"first" :1}"#,
        r#"{"first":1{"second":true}"#,
        r#"{"firsts":1}"#,
        "[1]",
    ];
    assert_not_canonical::<Pair>(&left);
    assert_canonical("{}", Nothing);
    assert_not_canonical::<Nothing>(&["", "{", "}", "{}}", "{,}", r#"{"first":1}"#]);
    HUES.iter().for_each(|(name, hue)| assert_canonical(&format!("\"{name}\""), *hue));
    assert_not_canonical::<Hue>(&["", "red", "\"red", "\"re\"", "\"reds\"", "\"green\"", "\"Red\""]);
    assert_canonical(r#"{"Pair":{"first":1}}"#, Tag::Pair(Pair { first: 1, second: None }));
    assert_canonical(r#"{"Hue":"red-green"}"#, Tag::Hue(Hue::RedGreen));
    assert_not_canonical::<Tag>(&[
        "{}",
        r#"{"Hue":"red""#,
        r#"{"Hue":"red"}}"#,
        r#"{"Hue""red"}"#,
        r#"{"Hues":"red"}"#,
        r#""Hue":"red"}"#,
        r#"{"Hue":{"first":1}}"#,
    ]);
}

/// The fast reader accepts the same nesting depth as the general decoder. Siblings do not add to the depth.
#[test]
fn depth() {
    let nested = |depth| format!("{}{}", "[".repeat(depth), "]".repeat(depth));
    for (depth, is_read) in [(1, true), (126, true), (127, true), (128, false), (200, false)] {
        assert_eq!(read_canonical::<Nest>(&nested(depth)).is_some(), is_read, "{depth}");
        assert_eq!(from_any_str::<Nest>(&nested(depth)).is_ok(), is_read, "{depth}");
    }
    let many = |text: &str| format!("[{}]", vec![text; 300].join(","));
    assert_eq!(read_canonical::<Vec<Nest>>(&many("[[]]")).map(|all| all.len()), Some(300));
    assert_eq!(read_canonical::<Vec<Pair>>(&many(r#"{"first":1}"#)).map(|all| all.len()), Some(300));
    assert_eq!(read_canonical::<Vec<Tag>>(&many(r#"{"Hue":"red"}"#)).map(|all| all.len()), Some(300));
}

/// A struct with a field of this name.
struct WithField(&'static str);

impl Serialize for WithField {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut members = serializer.serialize_struct("WithField", 1)?;
        if !self.0.is_empty() {
            members.serialize_field(self.0, &true)?;
            members.serialize_field("next", "text")?;
        }
        members.end()
    }
}

/// Serializes as a newtype struct, which generated code never does.
impl Serialize for Hue {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_newtype_struct("Hue", "red")
    }
}

/// Returns true if the fast writer supports the value. In any case, the text must be the same as that of `serde_json`.
fn has_fast_path<T: Serialize>(value: &T) -> bool {
    let mut text = String::new();
    let expected = serde_json::to_string(value).expect("it encodes");
    assert_eq!(to_string(value).expect("it encodes"), expected);
    let is_supported = value.serialize(fast_writer::Writer(&mut text)).is_ok();
    assert!(!is_supported || text == expected, "{text} is not {expected}");
    is_supported
}

#[test]
fn the_fast_writer_supports_generated_types() {
    for character in (0..0x300).filter_map(char::from_u32) {
        assert!(has_fast_path(&format!("{character}")) && has_fast_path(&format!("a{character}b{character}")));
    }
    assert!([true, false].iter().all(has_fast_path));
    assert!([0_i64, 1, -1, 10, i64::MAX, i64::MIN].iter().all(has_fast_path));
    assert!(has_fast_path(&u8::MAX) && has_fast_path(&u32::MAX) && has_fast_path(&i32::MIN));
    assert!([vec![], vec![1_i64], vec![1, 2, 3]].iter().all(has_fast_path));
    assert!(has_fast_path(&vec![vec!["a"], vec![], vec!["b", "c"]]));
    assert!(has_fast_path(&WithField("")) && has_fast_path(&WithField("name")));
    // Generated types never serialize as these.
    assert!(!has_fast_path(&Some(1)) && !has_fast_path(&None::<bool>) && !has_fast_path(&Hue::Red));
    assert!(!has_fast_path(&1.5) && !has_fast_path(&'a'));
    assert!(!has_fast_path(&WithField("a\"b")));
}
