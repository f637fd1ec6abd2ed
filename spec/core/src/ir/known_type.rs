//! The Rust types whose JSON is well known, so that tools can make up their values and judge others.

use super::rust_type::{Legality, unquoted};

/// The number of values that tools make up. An `f32` has a half after each smaller integer.
const MAX_VALUES: usize = 1 << 20;

/// The number of digits that every `Decimal` can have.
const DECIMAL_DIGITS: usize = 28;

/// The lengths of the parts of a UUID.
const UUID_PARTS: [usize; 5] = [8, 4, 4, 4, 12];

/// The number of bits in a `usize`. A declaration that has one is analysed and checked with each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PointerWidth {
    /// 32 bits.
    Narrow,
    /// 64 bits.
    #[default]
    Wide,
}

/// Returns the range of a Rust integer other than `i64`, which is `Int`.
#[must_use]
pub fn rust_integer_range(name: &str, width: PointerWidth) -> Option<(i128, i128)> {
    Some(match name {
        "u8" => (0, u8::MAX.into()),
        "u16" => (0, u16::MAX.into()),
        "u32" => (0, u32::MAX.into()),
        "usize" if width == PointerWidth::Narrow => (0, u32::MAX.into()),
        "u64" | "usize" => (0, u64::MAX.into()),
        "i8" => (i8::MIN.into(), i8::MAX.into()),
        "i16" => (i16::MIN.into(), i16::MAX.into()),
        "i32" => (i32::MIN.into(), i32::MAX.into()),
        _ => return None,
    })
}

/// A Rust type that tools recognise by its path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KnownType {
    /// `uuid::Uuid`
    Uuid,
    /// `rust_decimal::Decimal`
    Decimal,
    /// `f32`
    F32,
    /// `f64`
    F64,
    /// `u64`
    U64,
    /// `usize`
    Usize,
}

impl KnownType {
    /// Recognises a path.
    #[must_use]
    pub fn of_path(path: &str) -> Option<Self> {
        Some(match path.trim_start_matches("::") {
            "uuid::Uuid" => Self::Uuid,
            "rust_decimal::Decimal" => Self::Decimal,
            "f32" => Self::F32,
            "f64" => Self::F64,
            "u64" => Self::U64,
            "usize" => Self::Usize,
            _ => return None,
        })
    }

    /// Returns the examples for a declaration that gives none.
    #[must_use]
    pub fn examples(self) -> &'static [&'static str] {
        match self {
            Self::Uuid => &["\"00000000-0000-4000-8000-0000000#####\""],
            Self::Decimal => &["\"0.50\"", "\"-12\""],
            Self::F32 | Self::F64 => &["0.5", "-12.25"],
            Self::U64 | Self::Usize => &["1", "2"],
        }
    }

    /// Returns true if every value has JSON. A fraction can be infinite.
    #[must_use]
    pub fn is_infallible(self) -> bool {
        !matches!(self, Self::F32 | Self::F64)
    }

    /// Returns a different value for each index, as the type writes it, unless they have run out.
    pub(super) fn nth(self, index: usize) -> Option<String> {
        if index >= MAX_VALUES {
            return None;
        }

        let number = index + 1;
        Some(match self {
            Self::Uuid => format!("\"00000000-0000-4000-8000-{number:012}\""),
            Self::Decimal => format!("\"{number}.25\""),
            Self::F32 | Self::F64 => format!("{number}.5"),
            Self::U64 | Self::Usize => number.to_string(),
        })
    }

    pub(super) fn extreme(self) -> Option<&'static str> {
        match self {
            Self::U64 | Self::Usize => Some("18446744073709551615"),
            Self::Uuid | Self::Decimal | Self::F32 | Self::F64 => None,
        }
    }

    /// Returns true if an example of a type that is only copied has the form that this one is known to write.
    pub(super) fn writes_like(self, example: &str) -> bool {
        let is_legal = self.legality(example) != Legality::Illegal;
        match self {
            // As a copied value, a UUID is also read in other spellings.
            Self::Uuid => false,
            // A feature of its crate makes it write numbers.
            Self::Decimal => is_legal && unquoted(example).is_some(),
            Self::F32 | Self::F64 | Self::U64 | Self::Usize => is_legal,
        }
    }

    /// Judges canonical JSON.
    pub(super) fn legality(self, json: &str) -> Legality {
        let is_legal = match self {
            Self::Uuid => unquoted(json).is_some_and(is_uuid),
            Self::Decimal => return decimal_legality(json),
            Self::F32 => json.parse().is_ok_and(f32::is_finite),
            Self::F64 => json.parse().is_ok_and(f64::is_finite),
            // It depends on the width of the machine.
            Self::Usize if json.parse::<u64>().is_ok_and(|number| u32::try_from(number).is_err()) => {
                return Legality::Unknown;
            }
            Self::U64 | Self::Usize => json.parse::<u64>().is_ok(),
        };
        if is_legal { Legality::Legal } else { Legality::Illegal }
    }
}

/// Returns true for the only spelling that is read: with hyphens, and without capitals.
fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq(UUID_PARTS) && text.chars().all(|it| matches!(it, '0'..='9' | 'a'..='f' | '-'))
}

/// A `Decimal` reads texts and numbers. Beyond plain digits, it depends on its version what it makes of them.
fn decimal_legality(json: &str) -> Legality {
    let text = unquoted(json).unwrap_or(json);
    if json.starts_with(['[', '{']) || !text.contains(|it: char| it.is_ascii_digit()) {
        return Legality::Illegal;
    }

    let unsigned = text.strip_prefix('-').unwrap_or(text);
    let is_plain = unsigned.splitn(2, '.').all(|part| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit()));
    let digits = unsigned.bytes().filter(u8::is_ascii_digit).count();
    if is_plain && digits <= DECIMAL_DIGITS { Legality::Legal } else { Legality::Unknown }
}
