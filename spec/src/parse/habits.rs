//! Spellings from SQL and TypeScript.
//!
//! Where the grammar allows nothing else, the parser reads such a spelling as what its author meant. It reports an error
//! with the right form and goes on, so the same run also finds the errors behind it.

use super::cursor::Cursor;
use super::recovery::is_punct;
use super::{Parsed, Parser};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::ir::SpanId;
use proc_macro2::{Delimiter, Group, TokenTree};

impl Parser<'_> {
    /// Reports text that is read as if it had been edited. The node that contains it stays whole.
    pub(super) fn correct(&self, at: SpanId, message: impl Into<String>, right: &str, edits: Vec<Edit>) {
        self.corrections.set(self.corrections.get() + 1);
        self.sink.add(Diagnostic::new(Code::Syntax, at, message).help(format!("write `{right}`")).fix(edits));
    }

    /// Returns true if the declaration has a newtype of this name. `name(...)` is a conversion then.
    pub(super) fn has_newtype(&self, name: &str) -> bool {
        self.newtypes.borrow().contains(name)
    }

    /// The locations of the two brackets of a group.
    pub(super) fn brackets(&self, group: &Group) -> (SpanId, SpanId) {
        (self.spans.add(group.span_open()), self.spans.add(group.span_close()))
    }
}

impl Cursor<'_> {
    /// Consumes one of these words, in any case, and reads it as `right`.
    pub(super) fn take_foreign_word(&mut self, words: &[&str], right: &str) -> Option<SpanId> {
        let found = self.peek_any_word().filter(|found| words.iter().any(|word| word.eq_ignore_ascii_case(found)))?;
        let at = self.take_word(&found)?;
        self.correct_token(at, &found, right);
        Some(at)
    }

    /// Consumes this operator, and reads it as `right`.
    pub(super) fn take_foreign_punct(&mut self, punct: &str, right: &str) -> Option<SpanId> {
        let at = self.take_punct(punct)?;
        self.correct_token(at, punct, right);
        Some(at)
    }

    fn correct_token(&self, at: SpanId, found: &str, right: &str) {
        let message = format!("expected `{right}`, found `{found}`");
        self.parser().correct(at, message, right, vec![Edit::replace(at, at, right)]);
    }

    /// Consumes the `=` or the `:` between a field and its value.
    pub(super) fn take_assignment(&mut self) -> Option<SpanId> {
        self.take_punct("=").or_else(|| self.take_punct(":"))
    }

    /// Fails unless this is the end of the brackets around a key.
    pub(super) fn end_of_key(&self) -> Parsed<()> {
        if self.peek_comma() {
            let help = "a key of several values is a record: `Entity[Id { a = input.a, b = input.b }]`";
            return Err(self.expected("`]`").help(help).into());
        }
        self.end("`]`")
    }

    /// Returns true if a call such as `.len()` or `.sum::<u32>()` is next.
    pub(super) fn peek_method(&self) -> bool {
        let [TokenTree::Punct(dot), TokenTree::Ident(_), third, rest @ ..] = self.rest() else { return false };
        let has_types =
            matches!(rest, [second, open, ..] if is_punct(third, ':') && is_punct(second, ':') && is_punct(open, '<'));
        dot.as_char() == '.'
            && (has_types || matches!(third, TokenTree::Group(it) if it.delimiter() == Delimiter::Parenthesis))
    }

    /// Consumes a dot, unless it begins a method or a range.
    pub(super) fn take_dot_of_field(&mut self) -> bool {
        !self.peek_method() && !self.is_followed_by('.') && self.take_punct(".").is_some()
    }

    /// Consumes a call of one of these methods. Returns the location of its dot, and its arguments.
    pub(super) fn take_method(&mut self, names: &[&str]) -> Option<(SpanId, Group)> {
        let is_named = matches!(self.peek_second(), Some(TokenTree::Ident(name)) if names.iter().any(|it| name == it));
        if !is_named || !self.peek_method() {
            return None;
        }
        let dot = self.take_punct(".")?;
        self.next();
        Some((dot, self.take_group(Delimiter::Parenthesis)?))
    }

    /// Splits the rest of the sequence at each comma, and at each `;` in its place.
    pub(super) fn split_fields(&mut self) -> Vec<Self> {
        for token in self.rest() {
            if matches!(token, TokenTree::Punct(punct) if punct.as_char() == ';') {
                self.correct_token(self.parser().spans.add(token.span()), ";", ",");
            }
        }
        self.split_at(&[',', ';'])
    }
}
