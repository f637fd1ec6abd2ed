//! A fast serializer for generated types: structs, lists, integers, Booleans and strings. `serde_json` writes all other
//! values, and both write the same text.

use super::scan::plain_prefix;
use super::unsupported::{Unsupported, unsupported};
use alloc::string::String;
use serde_core::ser::{Impossible, Serialize, SerializeSeq, SerializeStruct, Serializer};

/// Appends JSON to a string.
pub(super) struct Writer<'t>(pub(super) &'t mut String);

impl Writer<'_> {
    #[inline]
    fn text(&mut self, text: &str) {
        self.0.push('"');
        if plain_prefix(text.as_bytes()) == text.len() {
            self.0.push_str(text);
        } else {
            self.escaped(text);
        }
        self.0.push('"');
    }

    #[cold]
    fn escaped(&mut self, mut rest: &str) {
        loop {
            let (plain, special) = rest.split_at(plain_prefix(rest.as_bytes()));
            self.0.push_str(plain);
            let Some(character) = special.chars().next() else { break };
            self.escape(character);
            rest = &special[1..];
        }
    }

    fn escape(&mut self, character: char) {
        let short = match character {
            '"' => "\\\"",
            '\\' => "\\\\",
            '\u{8}' => "\\b",
            '\u{c}' => "\\f",
            '\n' => "\\n",
            '\r' => "\\r",
            '\t' => "\\t",
            _ => {
                let digit = |nibble: u32| char::from_digit(nibble, 16).unwrap_or('0');
                self.0.push_str("\\u00");
                self.0.push(digit(character as u32 >> 4));
                return self.0.push(digit(character as u32 & 15));
            }
        };
        self.0.push_str(short);
    }
}

macro_rules! as_i64 {
    ($($method:ident($type:ty);)*) => {
        $(fn $method(self, value: $type) -> Result<(), Unsupported> { self.serialize_i64(value.into()) })*
    };
}

impl<'t> Serializer for Writer<'t> {
    type Ok = ();
    type Error = Unsupported;
    type SerializeSeq = Items<'t>;
    type SerializeStruct = FieldWriter<'t>;
    type SerializeTuple = Impossible<(), Unsupported>;
    type SerializeTupleStruct = Impossible<(), Unsupported>;
    type SerializeTupleVariant = Impossible<(), Unsupported>;
    type SerializeMap = Impossible<(), Unsupported>;
    type SerializeStructVariant = Impossible<(), Unsupported>;

    fn serialize_bool(self, value: bool) -> Result<(), Unsupported> {
        self.0.push_str(if value { "true" } else { "false" });
        Ok(())
    }

    fn serialize_i64(self, value: i64) -> Result<(), Unsupported> {
        self.0.push_str(itoa::Buffer::new().format(value));
        Ok(())
    }

    as_i64! {
        serialize_u8(u8);
        serialize_u16(u16);
        serialize_u32(u32);
        serialize_i8(i8);
        serialize_i16(i16);
        serialize_i32(i32);
    }

    fn serialize_str(mut self, value: &str) -> Result<(), Unsupported> {
        self.text(value);
        Ok(())
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Items<'t>, Unsupported> {
        self.0.push('[');
        Ok(Items { text: self.0, is_first: true })
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<FieldWriter<'t>, Unsupported> {
        Ok(FieldWriter { text: self.0, is_first: true })
    }

    fn serialize_some<T: Serialize + ?Sized>(self, _: &T) -> Result<(), Unsupported> {
        Err(Unsupported)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, _: &T) -> Result<(), Unsupported> {
        Err(Unsupported)
    }

    #[inline]
    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        name: &'static str,
        content: &T,
    ) -> Result<(), Unsupported> {
        let mut map = FieldWriter { text: self.0, is_first: true };
        map.serialize_field(name, content)?;
        map.end()
    }

    unsupported! {
        serialize_u64(u64) -> ();
        serialize_f32(f32) -> ();
        serialize_f64(f64) -> ();
        serialize_char(char) -> ();
        serialize_bytes(&[u8]) -> ();
        serialize_none() -> ();
        serialize_unit() -> ();
        serialize_unit_struct(&'static str) -> ();
        serialize_unit_variant(&'static str, u32, &'static str) -> ();
        serialize_tuple(usize) -> Self::SerializeTuple;
        serialize_tuple_struct(&'static str, usize) -> Self::SerializeTupleStruct;
        serialize_tuple_variant(&'static str, u32, &'static str, usize) -> Self::SerializeTupleVariant;
        serialize_map(Option<usize>) -> Self::SerializeMap;
        serialize_struct_variant(&'static str, u32, &'static str, usize) -> Self::SerializeStructVariant;
    }
}

/// Writes the items of a list.
pub(super) struct Items<'t> {
    text: &'t mut String,
    is_first: bool,
}

impl SerializeSeq for Items<'_> {
    type Ok = ();
    type Error = Unsupported;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Unsupported> {
        if !core::mem::take(&mut self.is_first) {
            self.text.push(',');
        }
        value.serialize(Writer(self.text))
    }

    fn end(self) -> Result<(), Unsupported> {
        self.text.push(']');
        Ok(())
    }
}

/// Writes the fields of a struct.
pub(super) struct FieldWriter<'t> {
    text: &'t mut String,
    is_first: bool,
}

impl SerializeStruct for FieldWriter<'_> {
    type Ok = ();
    type Error = Unsupported;

    #[inline(always)]
    #[allow(clippy::inline_always, reason = "the compiler then evaluates the check of each constant key")]
    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Result<(), Unsupported> {
        // Generated keys need no escape. Keys of other structs may.
        if plain_prefix(key.as_bytes()) != key.len() {
            return Err(Unsupported);
        }
        self.text.push_str(if core::mem::take(&mut self.is_first) { "{\"" } else { ",\"" });
        self.text.push_str(key);
        self.text.push_str("\":");
        value.serialize(Writer(self.text))
    }

    #[inline]
    fn end(self) -> Result<(), Unsupported> {
        self.text.push_str(if self.is_first { "{}" } else { "}" });
        Ok(())
    }
}
