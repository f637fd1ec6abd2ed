//! The spelling of the parts of a machine, which generated code quotes.

use super::parts::after_attributes;
use crate::parse::cursor::Cursor;
use proc_macro2::{Delimiter, LineColumn, Span, TokenTree};
use std::collections::BTreeSet;

/// Returns a part on one line, without its attributes and comments.
pub(super) fn written(part: &Cursor<'_>) -> String {
    let mut line = OneLine::default();
    after_attributes(part.rest()).iter().for_each(|token| line.add(token));
    line.text
}

#[derive(Default)]
struct OneLine {
    text: String,
    /// The end of the last token.
    end: Option<LineColumn>,
}

impl OneLine {
    fn add(&mut self, token: &TokenTree) {
        let TokenTree::Group(group) = token else { return self.add_text(&token.to_string(), token.span()) };
        let [open, close] = match group.delimiter() {
            Delimiter::Parenthesis => ["(", ")"],
            Delimiter::Brace => ["{", "}"],
            Delimiter::Bracket => ["[", "]"],
            Delimiter::None => ["", ""],
        };
        self.add_text(open, group.span_open());
        group.stream().into_iter().for_each(|inner| self.add(&inner));
        self.add_text(close, group.span_close());
    }

    fn add_text(&mut self, text: &str, span: Span) {
        // Tokens that another macro has made can all have one location.
        let joins_words = self.text.ends_with(char::is_alphanumeric) && text.starts_with(char::is_alphanumeric);
        if joins_words || self.end.is_some_and(|end| end != span.start()) {
            self.text.push(' ');
        }
        self.text.push_str(text);
        self.end = Some(span.end());
    }
}

/// Collects the literals such as `b'a'`.
pub(super) fn byte_literals(tokens: &[TokenTree]) -> BTreeSet<u8> {
    let mut bytes = BTreeSet::new();
    let mut open = tokens.to_vec();
    while let Some(token) = open.pop() {
        match token {
            TokenTree::Group(group) => open.extend(group.stream()),
            TokenTree::Literal(literal) if literal.to_string().starts_with("b'") => {
                if let syn::Lit::Byte(byte) = syn::Lit::new(literal) {
                    bytes.insert(byte.value());
                }
            }
            _ => {}
        }
    }
    bytes
}
