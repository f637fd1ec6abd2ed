//! Reads JSON into types that derive `Deserialize`, more strictly than `serde_json`.
//!
//! A struct must be a map, and an absent field must be left out: a list and `null` are errors. Each error has the path
//! to the wrong key or value. An error of type never quotes the value, which may be a secret.

mod mistake;
mod strict;

use selvedge::__private::Doc;
use selvedge::wire::{self, WireError};
use serde::de::DeserializeOwned;
use serde_json::Value;
use serde_path_to_error::Segment;
use std::borrow::Cow;
use strict::Strict;

/// Converts the content of a file to text: from UTF-8, or from UTF-16 if its byte order mark says so.
///
/// # Errors
/// If the bytes are invalid in that encoding.
pub fn text_of(bytes: &[u8]) -> Result<Cow<'_, str>, WireError> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    if is_malformed { Err(WireError::new("the file is no text in UTF-8: save it as such")) } else { Ok(text) }
}

/// Reads a JSON text.
///
/// # Errors
/// If the text is no JSON, or does not have the form of a `T`.
pub fn from_str<T: DeserializeOwned>(text: &str) -> Result<T, WireError> {
    read(wire::from_str(text)?)
}

/// Reads a JSON value.
///
/// # Errors
/// If the value does not have the form of a `T`.
pub fn from_value<T: DeserializeOwned>(value: &Value) -> Result<T, WireError> {
    read(Doc::from(value))
}

/// Reads a document. Unlike a [`Value`], that keeps the order of keys, and those that occur twice.
fn read<T: DeserializeOwned>(document: Doc) -> Result<T, WireError> {
    serde_path_to_error::deserialize(Strict(document)).map_err(|error| {
        let path = error.path().clone();
        path.iter().rev().fold(error.into_inner().0, |error, segment| match segment {
            Segment::Seq { index } => error.at_index(*index),
            Segment::Map { key } | Segment::Enum { variant: key } => error.under(key),
            Segment::Unknown => error,
        })
    })
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    #[derive(Debug, Deserialize, PartialEq)]
    #[serde(deny_unknown_fields)]
    struct Server {
        port: u16,
        name: Option<String>,
    }

    #[test]
    fn each_leniency_of_serde_is_an_error_with_a_path() {
        let read = super::from_str::<Vec<Server>>;
        assert_eq!(read(r#"[{"port":1}]"#), Ok(vec![Server { port: 1, name: None }]));

        for (text, expected) in [
            (r#"[[1,"a"]]"#, "at `[0]`: expected a map, found a list"),
            ("[{}]", "at `[0].port`: this key is missing"),
            (r#"[{"port":1,"port":1}]"#, "at `[0].port`: this key occurs twice"),
            (r#"[{"prt":1}]"#, "at `[0].prt`: unknown key \"prt\", did you mean `port`?"),
            (r#"[{"name":null}]"#, "at `[0].name`: expected a value, found null: leave an absent field out"),
            (r#"[{"port":"secret"}]"#, "at `[0].port`: expected an integer, found a text"),
            (r#"[{"port":-1}]"#, "at `[0].port`: -1 does not fit its 16 bits"),
            ("[] 1", "at line 1 column 4: trailing characters"),
        ] {
            assert_eq!(read(text).unwrap_err().to_string(), expected);
        }
    }
}
