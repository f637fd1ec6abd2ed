//! The text of a cursor: a checksum and a position, in hexadecimal digits.
//!
//! The checksum detects mistakes, and is no secret. It need not be: a cursor only says where a page begins among the
//! rows that the request selects anyway, and it contains only what the last row has shown.

use alloc::string::String;
use alloc::vec::Vec;
use selvedge_arithmetic::fnv1a;
use serde_json::Value;

/// Writes a position, which is a JSON array. `context` identifies the view and its parameters.
pub(super) fn write(context: &str, position: &str) -> String {
    let bytes = checksum(context, position.as_bytes()).into_iter().chain(position.bytes());
    bytes.flat_map(|byte| [byte >> 4, byte & 15]).filter_map(|digit| char::from_digit(digit.into(), 16)).collect()
}

/// Reverses [`write`]. `None` for any other text, and for another context.
pub(super) fn read(context: &str, cursor: &str) -> Option<Vec<Value>> {
    let digit = |digit: u8| (0..).zip(b"0123456789abcdef").find(|(_, it)| **it == digit).map(|(value, _)| value);
    let byte = |pair: &[u8]| Some(digit(pair[0])? << 4 | digit(*pair.get(1)?)?);
    let bytes: Vec<u8> = cursor.as_bytes().chunks(2).map(byte).collect::<Option<_>>()?;
    let (sum, position) = bytes.split_first_chunk()?;
    (*sum == checksum(context, position)).then(|| serde_json::from_slice(position).ok())?
}

fn checksum(context: &str, position: &[u8]) -> [u8; 8] {
    fnv1a(context.bytes().chain(position.iter().copied())).to_be_bytes()
}
