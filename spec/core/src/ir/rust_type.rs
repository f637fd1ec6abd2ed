//! Rust types in a declaration: `type OrderId = uuid::Uuid;`.
//!
//! Such a type is a newtype of `String` if it can be compared, and an external type otherwise. Only the type itself
//! knows all its values. Tools know its examples, and everything about a [`KnownType`].

use super::known_type::KnownType;
use super::text::number_of;
use super::{System, Type};
use std::ops::RangeInclusive;

/// The numbers that [`RustType::fitted_text`] puts in place of [`RustType::DIGITS`]. None has a leading zero, which some
/// types would drop.
const MADE_UP_DIGITS: RangeInclusive<u32> = 19_904..=40_895;

/// A type of the user's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RustType {
    /// The type as Rust spells it.
    pub path: String,
    /// At least one value, as canonical JSON without a backquote.
    pub examples: Vec<String>,
    /// True if every value is known to have JSON.
    pub is_infallible: bool,
}

/// The values that a default, a conversion or a bound puts into a Rust type.
#[derive(Clone, Copy, Debug)]
pub enum Entering<'a> {
    /// One value, as canonical JSON.
    Json(&'a str),
    /// Any value of a Rust type, or of a type of the language if there is none.
    AnyOf(Option<&'a RustType>),
}

/// The answer to whether a Rust type accepts something. The worse answer is the greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Legality {
    /// It does.
    Legal,
    /// Only the type can tell. No proof may rest on this.
    Unknown,
    /// It does not.
    Illegal,
}

impl RustType {
    /// The part of an example in whose place tools put five digits.
    pub const DIGITS: &'static str = "#####";

    /// Returns the Rust type that the values of a type have.
    #[must_use]
    pub fn of<'a>(system: &'a System, ty: &Type) -> Option<&'a Self> {
        if let Type::Ref(entity) = ty {
            return Self::of(system, system.identity(*entity));
        }
        let Type::Named(id) = ty else { return None };
        system.type_def(*id).rust.as_ref()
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
        if self.digits_in(text).is_some() {
            return text.to_owned();
        }
        format!("{before}{}{after}", MADE_UP_DIGITS.start() + number_of(text))
    }

    /// Returns a value as JSON: the examples first, and then other values of a known type. Once these have run out, the
    /// examples repeat.
    #[must_use]
    pub fn nth_json(&self, index: usize) -> String {
        if self.is_comparable() {
            return format!("\"{}\"", self.fitted_text(&index.to_string()));
        }
        self.beyond_examples(index).unwrap_or_else(|| self.examples[index % self.examples.len()].clone())
    }

    /// Returns the value of a known type that the fewest other types accept, as JSON.
    #[must_use]
    pub fn extreme_json(&self) -> Option<&'static str> {
        self.known()?.extreme()
    }

    /// Decides whether the generated code can read what enters the type.
    #[must_use]
    pub fn legality(&self, entering: Entering<'_>) -> Legality {
        match entering {
            // A type that is compared accepts only one spelling of each value, and a type that is copied any.
            Entering::AnyOf(Some(other))
                if other.path == self.path && (other.is_comparable() || !self.is_comparable()) =>
            {
                Legality::Legal
            }
            // The wrapper refuses it, whatever the type says.
            Entering::Json("null") => Legality::Illegal,
            Entering::Json(json) if let Some(known) = self.known() => known.legality(json),
            // The author vouches for the examples, and each check of the generated code decodes them.
            Entering::Json(json) if self.is_example(json) => Legality::Legal,
            // Some values of another type may be illegal, but a database need not have them.
            Entering::AnyOf(_) | Entering::Json(_) => Legality::Unknown,
        }
    }

    /// Returns the type that the path names, unless an example shows that it means another.
    fn known(&self) -> Option<KnownType> {
        let known = KnownType::of_path(&self.path)?;
        let agrees = if self.is_comparable() {
            known.legality(&self.nth_json(0)) == Legality::Legal
        } else {
            self.examples.iter().all(|example| known.writes_like(example))
        };
        agrees.then_some(known)
    }

    fn beyond_examples(&self, index: usize) -> Option<String> {
        if index < self.examples.len() {
            return None;
        }

        // A value that is an example gives way to the one that this example has displaced, so all stay different.
        let known = self.known()?;
        let mut json = known.nth(index)?;
        while let Some(displaced) = self.examples.iter().position(|example| *example == json) {
            json = known.nth(displaced)?;
        }
        Some(json)
    }

    fn is_example(&self, json: &str) -> bool {
        if !self.is_comparable() {
            return self.examples.iter().any(|example| example == json);
        }
        // Other digits may be illegal, as 99999 is in the place of a port.
        let digits = unquoted(json).and_then(|text| self.digits_in(text));
        digits.is_some_and(|digits| MADE_UP_DIGITS.contains(&digits))
    }

    /// Returns the number that a text has in place of [`Self::DIGITS`].
    fn digits_in(&self, text: &str) -> Option<u32> {
        let (before, after) = self.around_digits()?;
        let digits = text.strip_prefix(before)?.strip_suffix(after)?;
        let is_number = digits.len() == Self::DIGITS.len() && digits.bytes().all(|digit| digit.is_ascii_digit());
        if is_number { digits.parse().ok() } else { None }
    }

    fn around_digits(&self) -> Option<(&str, &str)> {
        let [example] = &self.examples[..] else { return None };
        if example.contains('\\') {
            return None;
        }
        unquoted(example)?.rsplit_once(Self::DIGITS)
    }
}

/// Returns what a JSON string has between its quotes.
pub(super) fn unquoted(json: &str) -> Option<&str> {
    json.strip_prefix('"')?.strip_suffix('"')
}
