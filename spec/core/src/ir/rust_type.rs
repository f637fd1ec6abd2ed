//! Rust types in a declaration: `type OrderId = uuid::Uuid;`.
//!
//! Such a type is a newtype of `String` if it can be compared, and an external type otherwise. Its documentation ends
//! with a sentence that names the Rust type and its examples. [`TypeDef`] cannot gain a field, so tools read both from
//! that sentence. Their made-up values are then ones that the generated code accepts.

use super::text::number_of;
use super::{System, Type, TypeDef};
use std::fmt;

const BEFORE_PATH: &str = "The Rust type `";
const BEFORE_EXAMPLES: &str = "`, with values like `";
const BETWEEN_EXAMPLES: &str = "` or `";
const END: &str = "`.";

/// A type of the user's program. `Display` writes the sentence for its documentation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RustType<'a> {
    /// The type as Rust spells it.
    pub path: &'a str,
    /// At least one value, as canonical JSON without a backquote.
    pub examples: Vec<&'a str>,
}

impl<'a> RustType<'a> {
    /// The part of an example that stands for any five digits.
    pub const DIGITS: &'static str = "#####";

    /// Returns the Rust type that a declared type stands for.
    #[must_use]
    pub fn of_def(def: &'a TypeDef) -> Option<Self> {
        let sentence = def.docs.strip_suffix(END)?.rsplit('\n').next()?;
        let (path, examples) = sentence.strip_prefix(BEFORE_PATH)?.split_once(BEFORE_EXAMPLES)?;
        Some(Self { path, examples: examples.split(BETWEEN_EXAMPLES).collect() })
    }

    /// Returns the Rust type that the values of a type have.
    #[must_use]
    pub fn of(system: &'a System, ty: &Type) -> Option<Self> {
        if let Type::Ref(entity) = ty {
            return Self::of(system, system.identity(*entity));
        }
        let Type::Named(id) = ty else { return None };
        Self::of_def(system.type_def(*id))
    }

    /// Returns true if tools can make up many different values, as they must for a type that is compared.
    #[must_use]
    pub fn is_comparable(&self) -> bool {
        self.around_digits().is_some()
    }

    /// Turns a made-up text into a value. Texts that differ only in their last three digits stay different.
    #[must_use]
    pub fn fitted_text(&self, text: &str) -> String {
        let Some((before, after)) = self.around_digits() else { return text.to_owned() };

        let digits = text.strip_prefix(before).and_then(|rest| rest.strip_suffix(after)).unwrap_or_default();
        if digits.len() == Self::DIGITS.len() && digits.bytes().all(|digit| digit.is_ascii_digit()) {
            return text.to_owned();
        }
        // "a" becomes 20001, and no number has a leading zero, which some types would drop.
        format!("{before}{}{after}", 20_001 + number_of(text) - number_of("a"))
    }

    /// Turns a made-up JSON value into one of the examples.
    #[must_use]
    pub fn fitted_json(&self, json: &str) -> &'a str {
        let known = self.examples.iter().position(|example| *example == json);
        self.examples[known.unwrap_or(number_of(json) as usize % self.examples.len())]
    }

    fn around_digits(&self) -> Option<(&'a str, &'a str)> {
        let [example] = self.examples[..] else { return None };
        if example.contains('\\') {
            return None;
        }
        example.strip_prefix('"')?.strip_suffix('"')?.rsplit_once(Self::DIGITS)
    }
}

impl fmt::Display for RustType<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{BEFORE_PATH}{}{BEFORE_EXAMPLES}{}{END}", self.path, self.examples.join(BETWEEN_EXAMPLES))
    }
}
