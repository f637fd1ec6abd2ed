//! Accepts JSON as people write it.

use jsonc_parser::ParseOptions;
use selvedge::wire::WireError;
use serde::de::DeserializeOwned;

/// JSON with comments, and with commas after the last item.
const SYNTAX: ParseOptions = ParseOptions {
    allow_comments: true,
    allow_trailing_commas: true,
    allow_loose_object_property_names: false,
    allow_missing_commas: false,
    allow_single_quoted_strings: false,
    allow_hexadecimal_numbers: false,
    allow_unary_plus_numbers: false,
    allow_bare_decimal_point_numbers: false,
    allow_non_finite_numbers: false,
    allow_extended_string_escapes: false,
};

/// Parses a text. Returns `None` if it has no value, or `null`.
pub(super) fn parse<T: DeserializeOwned>(text: &str) -> Result<Option<T>, WireError> {
    jsonc_parser::parse_to_serde_value(text, &SYNTAX).map_err(|error| WireError {
        place: Some((error.line_display(), error.column_display())),
        ..WireError::new(error.kind().to_string())
    })
}
