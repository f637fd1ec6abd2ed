//! Texts of limited length. A character is a Unicode scalar value, as in JSON Schema, `PostgreSQL` and `SQLite`.

use super::{IntRange, Literal, System, Type, TypeId};

/// The first of the 20,992 ideographs that stand for texts which are too long.
const FIRST_IDEOGRAPH: u32 = 0x4e00;

impl System {
    /// The numbers of characters that a text of this type can have, if the type limits them.
    #[must_use]
    pub fn text_length(&self, ty: &Type) -> Option<IntRange> {
        match ty {
            Type::Ref(entity) => self.text_length(self.identity(*entity)),
            Type::Named(id) => self.type_def(*id).length(),
            _ => None,
        }
    }
}

/// A range as the lengths that a text can have.
pub trait Lengths: Sized {
    /// The lengths of a text without a limit.
    const ANY_LENGTH: Self;

    /// The number of characters in a text.
    #[must_use]
    fn length_of(text: &str) -> i128;

    /// Returns true if the range contains the length of a text.
    #[must_use]
    fn admits(self, text: &str) -> bool;

    /// Gives a made-up text one of these lengths. Texts that differ only in their last three digits stay different.
    #[must_use]
    fn fitted(self, text: &str) -> String;

    /// The lengths of this range that are nearest to those just outside another. If both are inside, all are.
    #[must_use]
    fn probes_of(self, other: Self) -> [Self; 2];
}

impl Lengths for IntRange {
    const ANY_LENGTH: Self = Self { low: 0, high: IntRange::INT.high };

    fn length_of(text: &str) -> i128 {
        text.chars().count() as i128
    }

    fn admits(self, text: &str) -> bool {
        self.contains(Self::length_of(text))
    }

    fn fitted(self, text: &str) -> String {
        let mut fitted = text.to_owned();
        if Self::length_of(text) > self.high {
            fitted = char::from_u32(FIRST_IDEOGRAPH + number_of(text)).into_iter().filter(|_| self.high > 0).collect();
        }

        fitted.extend((Self::length_of(&fitted)..self.low).map(|_| '.'));
        fitted
    }

    fn probes_of(self, other: Self) -> [Self; 2] {
        let above = if other.high < Self::ANY_LENGTH.high { other.high + 1 } else { self.low };
        [above, other.low - 1].map(|length| length.clamp(self.low, self.high)).map(|low| Self { low, high: low })
    }
}

/// Hashes a made-up text to a number below 20,992.
pub(super) fn number_of(text: &str) -> u32 {
    text.chars().fold(0, |number, letter| (number * 31 + u32::from(letter)) % 20_992)
}

/// Makes a constant of a newtype from one that a tool has made up for its base type.
#[must_use]
pub fn made_up(system: &System, id: TypeId, base: Literal) -> Literal {
    let base = match (system.type_def(id).length(), base) {
        (Some(length), Literal::Text(text)) => Literal::Text(length.fitted(&text)),
        (_, Literal::Text(text)) if let Some(rust) = &system.type_def(id).rust => {
            Literal::Text(rust.fitted_text(&text))
        }
        (_, base) => base,
    };
    Literal::Newtype(id, Box::new(base))
}
