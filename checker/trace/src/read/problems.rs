//! The wording of those problems with a line for which a verdict has advice.
//!
//! The public result keeps a problem only as text. So the code that recognises a text is here, with the code that
//! writes it.

use std::fmt::Display;

const NOT_A: &str = "it is not a ";

/// Says that a line does not fit the declaration: "it is not a row of Order: total: missing key".
pub(super) fn not_a(kind: &str, owner: impl Display, detail: impl Display) -> String {
    format!("{NOT_A}{kind} of {owner}: {detail}")
}

/// The reason why a line is unreadable.
pub(crate) enum LineProblem<'a> {
    /// A date has two readings, in the words of `dates::AMBIGUOUS`.
    AmbiguousDate,
    /// A row lacks this required field.
    MissingField(&'a str),
    /// The line does not fit the declaration in another way.
    Mismatch,
    Other,
}

impl<'a> LineProblem<'a> {
    pub(crate) fn of(text: &'a str) -> Self {
        if text.contains("`--date-order") {
            return Self::AmbiguousDate;
        }
        let Some(mismatch) = text.strip_prefix(NOT_A) else { return Self::Other };
        missing_field(mismatch).map_or(Self::Mismatch, Self::MissingField)
    }
}

/// Finds `total` in "row of Order: total: missing key". The last words are those of the decoder of rows.
fn missing_field(mismatch: &str) -> Option<&str> {
    let (_entity, field) = mismatch.strip_prefix("row of ")?.strip_suffix(": missing key")?.split_once(": ")?;
    Some(field)
}
