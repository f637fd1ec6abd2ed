//! Values of the Rust types in a declaration.
//!
//! They are compared, ordered and hashed by their JSON, whatever traits their type has. So the generated code agrees
//! with the checker and with a database, which see nothing else.

use crate::Json;
use crate::wire::probe::probe;
use crate::wire::{self, Doc, WireError};
use alloc::format;
use alloc::string::ToString;
use core::cmp::Ordering;
use core::fmt::{self, Debug};
use core::hash::{Hash, Hasher};
use serde_core::de::DeserializeOwned;
use serde_core::{Serialize, Serializer};
use serde_json::Value;

/// A type that a field can have.
#[diagnostic::on_unimplemented(
    message = "a field cannot have the Rust type `{Self}`",
    label = "it needs `Clone`, `Debug`, `Serialize`, `Deserialize`, `Send` and `Sync`",
    note = "derive them, or enable the feature `serde` of its crate; a typed row can `carry` any other value"
)]
pub trait FieldType: Sized {
    /// The functions of the type.
    const FUNCTIONS: Functions<Self>;
}

#[diagnostic::do_not_recommend]
impl<T: Clone + Debug + Serialize + DeserializeOwned + Send + Sync> FieldType for T {
    const FUNCTIONS: Functions<Self> = Functions {
        clone: T::clone,
        debug: T::fmt,
        to_json: wire::to_value,
        from_json: |json| T::deserialize(json).map_err(|error| WireError::new(error.to_string())),
        compare: |left, right| with_text(left, |left| with_text(right, |right| left.cmp(&right))),
        hash: |value, mut hasher| with_text(value, |text| text.hash(&mut hasher)),
    };
}

/// Calls a function with the text of a value. That allocates nothing for a type that writes a string from the stack.
fn with_text<T: Serialize, R>(value: &T, mut look: impl FnMut((bool, &str)) -> R) -> R {
    // The flag keeps the text "1" apart from the number 1.
    if let Some(Some(result)) = probe(value, |text| text.map(|text| look((true, text)))) {
        return result;
    }
    match wire::to_value(value).unwrap_or_default() {
        Value::String(text) => look((true, &text)),
        mut json => {
            json.sort_all_objects();
            look((false, &json.to_string()))
        }
    }
}

/// All that generated code needs of a Rust type. It asks for this once, so a missing trait gives one error.
pub struct Functions<T> {
    /// Clones a value.
    pub clone: fn(&T) -> T,
    /// Formats a value.
    pub debug: fn(&T, &mut fmt::Formatter<'_>) -> fmt::Result,
    /// Compares two values.
    pub compare: fn(&T, &T) -> Ordering,
    /// Hashes a value.
    pub hash: fn(&T, &mut dyn Hasher),
    to_json: fn(&T) -> Result<Value, WireError>,
    from_json: fn(&Value) -> Result<T, WireError>,
}

impl<T> Functions<T> {
    /// Checks that a value can be stored, and returns its JSON. `is_text` tells that its type is declared as a text.
    ///
    /// # Errors
    /// If its JSON is `null`, is no text although it should be, or is not read back as it was.
    pub fn check(&self, value: &T, is_text: bool) -> Result<Value, WireError> {
        let json = (self.to_json)(value)?;
        if json.is_null() || (is_text && !json.is_string()) {
            let expected = if is_text { "a text" } else { "a value that JSON can hold" };
            return Err(WireError::expected(expected, &Doc::from(&json)));
        }

        let again = (self.to_json)(&(self.from_json)(&json)?)?;
        if again == json { Ok(json) } else { Err(WireError::new(format!("{json} is read back as {again}"))) }
    }

    /// Decodes a value.
    ///
    /// # Errors
    /// If the type refuses it. A text must also be spelled as the type writes it, because databases compare spellings.
    pub fn decode(&self, doc: Doc, is_text: bool) -> Result<T, WireError> {
        let json = doc.into_value()?;
        let value = (self.from_json)(&json)?;
        let written = self.check(&value, is_text)?;
        if is_text && written != json {
            return Err(WireError::new(format!("expected the spelling {written}, found {json}")));
        }
        Ok(value)
    }

    /// Encodes a value as a text, or else as [`Json`].
    ///
    /// # Errors
    /// Those of the serializer.
    pub fn serialize<S: Serializer>(&self, value: &T, is_text: bool, serializer: S) -> Result<S::Ok, S::Error> {
        let json = (self.to_json)(value).map_err(serde_core::ser::Error::custom)?;
        if is_text { json.serialize(serializer) } else { Json(json).serialize(serializer) }
    }

    /// Writes the JSON of a value, and a text without its quotes.
    ///
    /// # Errors
    /// Those of the formatter.
    pub fn display(&self, value: &T, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.to_json)(value).unwrap_or_default() {
            Value::String(text) => f.pad(&text),
            json => f.pad(&json.to_string()),
        }
    }
}
