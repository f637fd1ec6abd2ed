//! A fast reader for canonical text: keys in declared order, no whitespace, no escapes.
//!
//! This crate writes such text, and reading it needs no [`Doc`](super::Doc). If a text is not canonical, the general
//! decoder reads it again from the start. It accepts every correct text and reports errors. Tests check that both
//! decoders agree on canonical text.

use super::scan::plain_prefix;
use super::{Decode, FieldSource, Record, WireError};
use alloc::vec::Vec;

/// The text is not in canonical form. It can still be correct: the general decoder decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotCanonical;

impl From<WireError> for NotCanonical {
    fn from(_: WireError) -> Self {
        Self
    }
}

/// The nesting depth that the general decoder accepts.
pub(super) const MAX_DEPTH: u8 = 127;

/// A reader of canonical text.
#[derive(Debug)]
pub struct Reader<'t> {
    text: &'t str,
    /// The bytes that have not been read.
    rest: &'t [u8],
    depth: u8,
}

impl<'t> Reader<'t> {
    #[cfg(feature = "json")]
    pub(super) fn new(text: &'t str) -> Self {
        Self { text, rest: text.as_bytes(), depth: 0 }
    }

    #[cfg(feature = "json")]
    pub(super) fn is_at_end(&self) -> bool {
        self.rest.is_empty()
    }

    #[inline]
    fn skip_if(&mut self, byte: u8) -> bool {
        match self.rest {
            [first, rest @ ..] if *first == byte => {
                self.rest = rest;
                true
            }
            _ => false,
        }
    }

    #[inline]
    fn expect(&mut self, byte: u8) -> Result<(), NotCanonical> {
        if self.skip_if(byte) { Ok(()) } else { Err(NotCanonical) }
    }

    #[inline]
    fn enter(&mut self) -> Result<(), NotCanonical> {
        self.depth += 1;
        if self.depth > MAX_DEPTH { Err(NotCanonical) } else { Ok(()) }
    }

    /// Reads a string without escapes.
    ///
    /// # Errors
    /// If there is none here.
    #[inline]
    pub fn text(&mut self) -> Result<&'t str, NotCanonical> {
        self.expect(b'"')?;
        let length = plain_prefix(self.rest);
        let start = self.text.len() - self.rest.len();
        let text = self.text.get(start..start + length).ok_or(NotCanonical)?;
        self.rest = &self.rest[length..];
        self.expect(b'"')?;
        Ok(text)
    }

    /// Reads a 64-bit integer.
    ///
    /// # Errors
    /// If there is none here. The caller rejects a fraction or exponent, because it expects a comma or bracket next.
    #[inline]
    pub fn int(&mut self) -> Result<i64, NotCanonical> {
        let is_negative = self.skip_if(b'-');
        let count = self.rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let (digits, rest) = self.rest.split_at(count);
        // JSON has no leading zeros, and `-0` is not an integer.
        if digits.is_empty() || (digits[0] == b'0' && (count > 1 || is_negative)) {
            return Err(NotCanonical);
        }
        self.rest = rest;
        // Counts down, because `i64::MIN` has no positive counterpart.
        let subtract = |value: i64, digit: &u8| value.checked_mul(10)?.checked_sub(i64::from(digit - b'0'));
        let value = digits.iter().try_fold(0, subtract).ok_or(NotCanonical)?;
        if is_negative { Ok(value) } else { value.checked_neg().ok_or(NotCanonical) }
    }

    /// Reads `true` or `false`.
    ///
    /// # Errors
    /// If there is neither here.
    pub fn bool(&mut self) -> Result<bool, NotCanonical> {
        for (word, value) in [("true", true), ("false", false)] {
            if let Some(rest) = self.rest.strip_prefix(word.as_bytes()) {
                self.rest = rest;
                return Ok(value);
            }
        }
        Err(NotCanonical)
    }

    /// Reads a list.
    ///
    /// # Errors
    /// If there is none here, or an item is not canonical.
    pub fn list<T: Decode>(&mut self) -> Result<Vec<T>, NotCanonical> {
        self.expect(b'[')?;
        self.enter()?;
        let mut items = Vec::new();
        if !self.skip_if(b']') {
            loop {
                items.push(T::read(self)?);
                if !self.skip_if(b',') {
                    break;
                }
            }
            self.expect(b']')?;
        }
        self.depth -= 1;
        Ok(items)
    }

    /// Reads a struct.
    ///
    /// # Errors
    /// If there is none here, or a field is not canonical.
    #[inline]
    pub fn record<T: Record>(&mut self) -> Result<T, NotCanonical> {
        self.enter()?;
        let mut keys = Keys { reader: self, before: b'{' };
        let value = T::from_fields_unchecked(&mut keys)?;
        value.ensure_rules()?;
        if keys.before == b'{' {
            keys.reader.expect(b'{')?;
        }
        self.expect(b'}')?;
        self.depth -= 1;
        Ok(value)
    }

    /// Reads one of the names, and returns its index.
    #[inline]
    pub(super) fn name<'n>(&mut self, names: impl Iterator<Item = &'n str>) -> Result<usize, NotCanonical> {
        self.expect(b'"')?;
        let text = self.rest;
        let rest = |name: &str| match text.strip_prefix(name.as_bytes()) {
            Some([b'"', rest @ ..]) => Some(rest),
            _ => None,
        };
        let found = names.map(rest).enumerate().find_map(|(index, rest)| Some((index, rest?)));
        let (index, rest) = found.ok_or(NotCanonical)?;
        self.rest = rest;
        Ok(index)
    }

    /// Reads the start of a variant with data, up to the data, and returns the index of its name.
    #[inline]
    pub(super) fn begin_variant(&mut self, names: &[&str]) -> Result<usize, NotCanonical> {
        self.expect(b'{')?;
        self.enter()?;
        let index = self.name(names.iter().copied())?;
        self.expect(b':')?;
        Ok(index)
    }

    /// Reads the end of a variant with data.
    #[inline]
    pub(super) fn end_variant(&mut self) -> Result<(), NotCanonical> {
        self.depth -= 1;
        self.expect(b'}')
    }
}

/// The keys of a struct, in declared order.
struct Keys<'r, 't> {
    reader: &'r mut Reader<'t>,
    /// The byte in front of the next key: `{` or `,`.
    before: u8,
}

impl Keys<'_, '_> {
    /// Reads the key if it comes next, and returns whether it did.
    #[inline]
    fn skip_key(&mut self, name: &str) -> bool {
        let [before, b'"', rest @ ..] = self.reader.rest else { return false };
        match rest.strip_prefix(name.as_bytes()) {
            Some([b'"', b':', rest @ ..]) if *before == self.before => {
                self.reader.rest = rest;
                self.before = b',';
                true
            }
            _ => false,
        }
    }
}

impl FieldSource for Keys<'_, '_> {
    type Error = NotCanonical;

    #[inline]
    fn required<T: Decode>(&mut self, name: &'static str) -> Result<T, NotCanonical> {
        if self.skip_key(name) { T::read(self.reader) } else { Err(NotCanonical) }
    }

    #[inline]
    fn optional<T: Decode>(&mut self, name: &'static str) -> Result<Option<T>, NotCanonical> {
        if self.skip_key(name) { T::read(self.reader).map(Some) } else { Ok(None) }
    }
}
