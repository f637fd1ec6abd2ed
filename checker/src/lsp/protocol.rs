//! The parts of the Language Server Protocol 3.17 that the server reads and writes.
//!
//! The crate `lsp-types` has all of them, but it is slow to compile, and it refuses addresses that editors really send,
//! such as a folder `[id]` without escapes. Here an address is any text, and returns to the editor as it came.

use serde::{Deserialize, Serialize};

/// A line and a column in units of UTF-16, both counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Position {
    pub(super) line: u32,
    pub(super) character: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Range {
    pub(super) start: Position,
    pub(super) end: Position,
}

#[derive(Serialize)]
pub(super) struct Location<'a> {
    pub(super) uri: &'a str,
    pub(super) range: Range,
}

#[derive(PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct TextEdit {
    pub(super) range: Range,
    pub(super) new_text: String,
}

/// The severity of a diagnostic that is an error.
pub(super) const ERROR: u8 = 1;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Diagnostic<'a> {
    pub(super) range: Range,
    pub(super) severity: u8,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) code: Option<&'static str>,
    pub(super) source: &'static str,
    pub(super) message: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) related_information: Vec<RelatedInformation<'a>>,
}

#[derive(Serialize)]
pub(super) struct RelatedInformation<'a> {
    pub(super) location: Location<'a>,
    pub(super) message: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct DocumentSymbol {
    pub(super) name: String,
    pub(super) detail: String,
    pub(super) kind: SymbolKind,
    pub(super) range: Range,
    pub(super) selection_range: Range,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) children: Vec<DocumentSymbol>,
}

/// The icon of a symbol.
#[derive(Clone, Copy, Serialize)]
pub(super) struct SymbolKind(u8);

impl SymbolKind {
    pub(super) const CLASS: Self = Self(5);
    pub(super) const METHOD: Self = Self(6);
    pub(super) const FIELD: Self = Self(8);
    pub(super) const ENUM: Self = Self(10);
    pub(super) const INTERFACE: Self = Self(11);
    pub(super) const FUNCTION: Self = Self(12);
    pub(super) const VARIABLE: Self = Self(13);
    pub(super) const CONSTANT: Self = Self(14);
    pub(super) const BOOLEAN: Self = Self(17);
    pub(super) const OBJECT: Self = Self(19);
    pub(super) const KEY: Self = Self(20);
    pub(super) const ENUM_MEMBER: Self = Self(22);
    pub(super) const STRUCT: Self = Self(23);
    pub(super) const EVENT: Self = Self(24);
    pub(super) const TYPE_PARAMETER: Self = Self(26);
}
